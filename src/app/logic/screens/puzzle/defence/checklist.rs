//! The side panel of round 3: the checklist, the explanation of the verdict, and the system model for a
//! written fix.

use lightcone_course::puzzle::{FixVerdict, FixVerifier, describe_variation, has_handler_failed};
use lightcone_exercises::SourceError;
use lightcone_words::say;

use super::Part;
use crate::logic::screens::puzzle::{Game, Next};

impl Game {
    /// Returns whether the run that shows the fix working or failing has finished playing.
    fn is_verdict_shown(&self) -> bool {
        let is_price = self.defence.as_ref().is_some_and(|defence| defence.part == Part::Price);
        is_price || matches!(self.next(), Some(Next::Price | Next::Onward | Next::Change))
    }

    /// Returns the requirements for a fix, each with whether it is met, or `None` until that is known and
    /// shown.
    pub fn checklist(&self) -> Vec<(String, Option<bool>)> {
        let Some((spec, defence)) = self.spec.as_ref().zip(self.defence.as_ref()) else { return Vec::new() };
        let items = match defence.verifier.as_ref().filter(|_| self.is_verdict_shown()) {
            Some(verifier) => verifier.checklist(),
            None => FixVerifier::new(spec, "").checklist(),
        };
        let mut has_failed = self.is_verdict_shown()
            && matches!(defence.verdict, Some(FixVerdict::Broken(_) | FixVerdict::Missed(_)));
        let marked = |(item, has_passed): (String, bool)| {
            (item, (has_passed || std::mem::take(&mut has_failed)).then_some(has_passed))
        };
        let mut items = Vec::from_iter(items.into_iter().map(marked));
        // One search checks all assertions. Attribute its failure to the one whose text appears in the
        // message.
        if spec.check_words.len() > 1 && spec.check_words.iter().all(|words| !words.is_empty()) {
            let (all, harm) =
                (items[0].1, self.board().failed_assertion().map(|harm| harm.what).unwrap_or_default());
            let own = |(check, words): (&String, &String)| {
                (check.clone(), all.filter(|has_passed| *has_passed || harm.contains(words)))
            };
            items.splice(..1, spec.guards.checks.iter().zip(&spec.check_words).map(own));
        }
        items
    }

    /// Returns the lesson's HTML explanation of why the chosen fix works or fails. Returns `None` until the
    /// result has been shown, or if the result contradicts the explanation.
    pub fn defence_reason(&self) -> Option<&str> {
        let holds = match self.defence.as_ref()?.verdict.as_ref().filter(|_| self.is_verdict_shown())? {
            FixVerdict::Holds(_) => true,
            FixVerdict::Broken(_) | FixVerdict::Missed(_) => false,
            FixVerdict::Undecided(_) | FixVerdict::Refused(_) => return None,
        };
        self.authored().filter(|fix| fix.is_sound == holds).map(|fix| fix.why.as_str())
    }

    /// Returns an HTML description of the chosen fix's drawback, once the fix has been shown to work. Returns
    /// `None` if the puzzle demonstrates the drawback with a run instead.
    pub fn price(&self) -> Option<&str> {
        let fix = self.authored().filter(|fix| self.is_victory() && fix.price_run.is_empty())?;
        Some(fix.price.as_str()).filter(|price| !price.is_empty())
    }

    /// Describes the system model: what a written fix may and may not rely on, one sentence per item.
    pub fn model(&self) -> Vec<String> {
        let Some(spec) = &self.spec else { return Vec::new() };
        let handlers =
            if spec.budget.restarts > 0 { say!("duel.model.restarts") } else { say!("duel.model.handlers") };
        let common = [handlers, say!("duel.model.time")].map(str::to_owned);
        let own = spec.model.iter().map(|(_, sentence)| sentence.clone());
        common.into_iter().chain(own).chain(describe_variation(spec)).collect()
    }

    /// Returns an error that points to a line of the player's own fix, if there is one.
    pub fn mistake(&self) -> Option<SourceError> {
        let defence = self.defence.as_ref()?;
        let at = |line: u32, what: &str| SourceError {
            line,
            column: 1,
            what: what.to_owned(),
            help: String::new(),
        };
        let line = defence.verifier.as_ref().and_then(FixVerifier::line);
        match defence.verdict.as_ref()? {
            FixVerdict::Refused(mistake) => Some(mistake.clone()),
            FixVerdict::Broken(_) if has_handler_failed(self.board()) => self.board().failed_assertion(),
            FixVerdict::Undecided(_) => Some(at(line?, say!("duel.outside-model"))),
            FixVerdict::Missed(_) if let Some(line) = line => Some(at(line, say!("duel.expiry"))),
            FixVerdict::Broken(_) | FixVerdict::Missed(_)
                if defence.is_writing && self.is_verdict_shown() =>
            {
                let spec = self.spec.as_ref()?;
                let lines =
                    (1..).zip(self.own()?.lines()).filter(|(_, line)| !spec.given.text.contains(line.trim()));
                lines.into_iter().find_map(|(number, line)| {
                    let code = line.split("//").next()?.to_lowercase();
                    let (_, sentence) =
                        spec.model.iter().find(|(signs, _)| signs.iter().any(|it| code.contains(it)))?;
                    Some(at(number, sentence))
                })
            }
            FixVerdict::Holds(_) | FixVerdict::Broken(_) | FixVerdict::Missed(_) => None,
        }
    }
}
