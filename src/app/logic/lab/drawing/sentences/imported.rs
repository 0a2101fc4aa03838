//! The sentences and the headline for an imported diagram, which name effects and the guesses that matter.

use lightcone_course::scenes::drawing::StepKind;
use lightcone_course::scenes::drawing::sequence::{Line, Role, Sequence};
use lightcone_words::say;

use super::{Narrator, Sentence, plain};
use crate::Selection;
use crate::logic::queries::Caption;
use crate::state::titles;

fn line_of(sequence: &Sequence, step: usize) -> Option<&Line> {
    sequence.line_of(step).map(|index| &sequence.lines[index])
}

impl Narrator<'_> {
    /// Returns whether everything that `step` waits for has happened.
    fn is_enabled(&self, sequence: &Sequence, step: usize) -> bool {
        let Some(line) = line_of(sequence, step) else { return true };
        if line.step != step {
            return self.has_happened(line.step);
        }
        let has_majority =
            |group: &Vec<usize>| 2 * group.iter().filter(|it| self.has_happened(**it)).count() >= group.len();
        sequence.waits(line, self.flipped).all(|wait| self.has_happened(wait.step))
            && line.majorities.iter().all(has_majority)
    }

    /// Returns `root` and those of `candidates`, which are in ascending order, that wait for it directly or
    /// through each other.
    fn held_up_by(&self, root: usize, candidates: &[usize]) -> Vec<usize> {
        let mut held = vec![root];
        for &step in candidates.iter().filter(|it| **it > root) {
            if self.awaited(step).iter().any(|it| held.contains(it)) {
                held.push(step);
            }
        }
        held
    }

    /// Returns the first of the `held` steps that waits for the others only by a guess, and states the guesses
    /// that hold up any of them.
    fn guesses(&self, sequence: &Sequence, held: &[usize]) -> Option<(usize, String)> {
        let mut first = None;
        let mut switches = Vec::new();
        for line in sequence.lines.iter().filter(|line| held.contains(&line.step)) {
            let waits = sequence.waits(line, self.flipped).filter(|it| held.contains(&it.step));
            let Some(guessed) = waits.map(|wait| wait.switch).collect::<Option<Vec<usize>>>() else {
                continue;
            };
            for switch in guessed {
                first = first.or(Some(line.step));
                if !switches.contains(&switch) {
                    switches.push(switch);
                }
            }
        }
        let clause = |index: usize| Some(sequence.assumption(*switches.get(index)?, self.run.plan));
        let guesses = match clause(1) {
            Some(second) => say!("drawing.and-that", first = clause(0)?, second),
            None => clause(0)?,
        };
        Some((first?, guesses))
    }

    /// Appends the guesses by which a delay of the arrow `cause` holds up `step`.
    pub(super) fn with_assumptions_between(
        &self,
        cause: usize,
        step: usize,
        mut sentence: Sentence,
    ) -> Sentence {
        let plan = self.run.plan;
        let (Some(sequence), Some(&root)) = (plan.sequence(), plan.arrows[cause].receives.first()) else {
            return sentence;
        };
        let needed = sequence.prerequisites(step, self.flipped);
        let between = Vec::from_iter((0..=step).filter(|it| needed[*it]));
        if let Some((_, assumption)) = self.guesses(sequence, &self.held_up_by(root, &between)) {
            sentence.text += &format!(" {}", say!("drawing.assumes", assumption));
        }
        sentence
    }

    /// Returns the most telling effect that ends in one of `steps`.
    fn effect_among<'s>(sequence: &'s Sequence, steps: &[usize]) -> Option<&'s Line> {
        let mut effects = Vec::from_iter((0..sequence.lines.len()).flat_map(|line| sequence.effects(line)));
        effects.retain(|line| steps.contains(&sequence.lines[*line].end()));
        sequence.most_telling(effects).first().map(|line| &sequence.lines[*line])
    }

    /// Explains each missing step that does not merely follow from another missing step.
    pub(super) fn missing_in(&self, sequence: &Sequence, is_over: bool, retries: bool) -> Vec<Sentence> {
        let missing = self.run.missing();
        let mut sentences = Vec::new();
        for &root in missing.iter().filter(|it| self.is_enabled(sequence, **it)) {
            let held = self.held_up_by(root, &missing);
            let sentence = match self.loss(root) {
                Some(cause) if is_over => Some(cause.leading_to(&self.consequence(sequence, &held))),
                Some(cause) => Some(plain(&cause.clause, Selection::Message(cause.message))),
                None if is_over => self.stopped(root, &say!("drawing.it-never", what = self.action(root))),
                None => None,
            };
            let Some(mut sentence) = sentence else { continue };
            if let Some((step, assumption)) = self.guesses(sequence, &held).filter(|_| is_over) {
                let is_named =
                    held.get(1) == Some(&step) && matches!(sentence.subject, Selection::Message(_));
                let remark = match is_named {
                    true => say!("drawing.assumes", assumption),
                    false => say!(
                        "drawing.also-held",
                        node = self.node_of(step),
                        what = self.action(step),
                        assumption
                    ),
                };
                sentence.text += &format!(" {remark}");
            }
            let subject = sentence.subject;
            // A crash stops every handler of its node, but is named once.
            if sentences.iter().all(|it: &Sentence| it.subject != subject) {
                sentences.push(sentence);
            }
            if let Some(arrow) = self.run.plan.received_by(root).filter(|_| is_over && retries)
                && !self.is_loss_noticed(&held)
            {
                let from = self.node(self.run.plan.send_of(arrow).lane);
                let text = self
                    .reply_drawn_as_lost(arrow)
                    .unwrap_or_else(|| say!("drawing.unnoticed", what = self.message(arrow), from));
                sentences.push(Sentence { text, subject });
            }
        }
        sentences
    }

    /// Returns whether some request stays unanswered if the `held` steps do not happen.
    fn is_loss_noticed(&self, held: &[usize]) -> bool {
        (0..self.run.plan.arrows.len()).any(|arrow| self.answer(arrow).is_some_and(|it| held.contains(&it)))
    }

    /// Says what follows from a lost message, whose receive is the first of the `held` steps.
    fn consequence(&self, sequence: &Sequence, held: &[usize]) -> String {
        let node = self.node_of(held[0]);
        if let Some(&next) = held.get(1) {
            return say!("drawing.never", node = self.node_of(next), what = self.action(next));
        }
        if self.is_outvoted(sequence, held[0]) {
            return say!("drawing.went-on", node);
        }
        let request = line_of(sequence, held[0]).and_then(|line| line.request);
        let mut effects = request.map(|it| sequence.effects(it)).unwrap_or_default();
        effects.retain(|it| self.has_happened(sequence.lines[*it].end()));
        match sequence.most_telling(effects).first().map(|it| &sequence.lines[*it]) {
            Some(effect) => {
                say!(
                    "drawing.cannot-tell",
                    node,
                    what = self.event(effect.end()),
                    place = self.node(effect.to)
                )
            }
            None => say!("drawing.never-got-it", node),
        }
    }

    /// Returns whether a step that counts `arrival` towards a majority has happened.
    fn is_outvoted(&self, sequence: &Sequence, arrival: usize) -> bool {
        let counts_it = |line: &Line| line.majorities.iter().any(|group| group.contains(&arrival));
        sequence.lines.iter().any(|line| counts_it(line) && self.has_happened(line.step))
    }

    /// Returns the most telling step that the duplicate arrival `receive` has repeated, and says what it has repeated.
    fn repetition(&self, sequence: &Sequence, receive: usize) -> Option<(usize, String)> {
        let index = sequence.line_of(receive)?;
        let mut effects = sequence.effects(index);
        let all = self.run.repeated();
        effects.retain(|it| {
            let step = sequence.lines[*it].end();
            all.contains(&step) && self.is_repeated_by(step, receive)
        });
        let effects = sequence.most_telling(effects);
        let Some((&first, others)) = effects.split_first() else {
            let (node, times) = (self.node_of(receive), self.times(receive));
            return (sequence.lines[index].role == Role::Request)
                .then(|| (receive, say!("drawing.handled", node, what = self.step(receive), times)));
        };
        let step = sequence.lines[first].end();
        let repeated = self.happened_again(step);
        let others = Vec::from_iter(others.iter().map(|it| self.located(&sequence.lines[*it])));
        if others.is_empty() {
            return Some((step, repeated));
        }
        let others = titles::listed(&Vec::from_iter(others.iter().map(String::as_str)));
        Some((step, say!("drawing.also-repeated", repeated, others)))
    }

    fn located(&self, effect: &Line) -> String {
        say!("review.at", what = self.event(effect.end()), node = self.node(effect.to))
    }

    /// Returns an effect on another lane that a handler has caused before it should have caused `missing`.
    fn done_before<'s>(&self, sequence: &'s Sequence, missing: &Line) -> Option<&'s Line> {
        let lines = &sequence.lines;
        for call in std::iter::successors(Some(missing), |line| line.handles.map(|it| &lines[it])) {
            let earlier = sequence.handler(call.handles?).filter(|(_, line)| line.step < call.step);
            let mut effects = earlier.flat_map(|(index, _)| sequence.effects(index)).map(|it| &lines[it]);
            if let Some(done) = effects.find(|it| it.to != missing.to && self.has_happened(it.end())) {
                return Some(done);
            }
        }
        None
    }

    /// Says that `effect` has happened again, and names a later effect on its lane that it has thus followed.
    fn overwriting(&self, sequence: &Sequence, effect: usize) -> String {
        let (line, events) = (&sequence.lines[effect], &self.run.occurrences);
        let repeated = self.happened_again(line.end());
        let is_followed = |other: &&Line| {
            other.to == line.to
                && matches!(events[other.end()][..], [only] if Some(&only) < events[line.end()].last())
        };
        let later = (effect + 1..sequence.lines.len()).filter(|it| sequence.effects(*it) == [*it]);
        match later.map(|it| &sequence.lines[it]).find(is_followed) {
            Some(other) => say!("drawing.again-after", repeated, other = self.event(other.end())),
            None => repeated,
        }
    }

    /// Explains each duplicate that was not detected, by the effects that it repeats.
    pub(super) fn repeated_in(&self, sequence: &Sequence) -> Vec<Sentence> {
        let repeated = self.run.repeated();
        let mut sentences = Vec::new();
        for (receive, cause) in self.duplicates() {
            if !repeated.contains(&receive) {
                continue;
            }
            sentences.push(match self.repetition(sequence, receive) {
                Some((step, effect)) => self.as_a_result(receive, &cause, step, &effect),
                None => {
                    self.with_forgetting(receive, plain(&cause.clause, Selection::Message(cause.message)))
                }
            });
        }
        sentences
    }

    /// Returns the headline of a finished run that differs from the diagram in more than its timing.
    pub(super) fn news(&self, sequence: &Sequence) -> Option<Caption> {
        let caption =
            |what: String, is_failure| Some(Caption { text: say!("caption.sentence", what), is_failure });
        if let Some(effect) = self.run.repeated_effects(0..sequence.lines.len()).first() {
            return caption(self.overwriting(sequence, *effect), true);
        }
        let missing = self.run.missing();
        let outvoted = Vec::from_iter(missing.iter().filter(|it| self.is_outvoted(sequence, **it)));
        let is_dispensable = |step: &usize| {
            outvoted.iter().any(|it| sequence.prerequisites(**it, self.flipped).get(*step) == Some(&true))
        };
        if let Some(arrival) = outvoted.first().filter(|_| missing.iter().all(is_dispensable)) {
            return caption(
                say!("drawing.majority", node = self.node_of(**arrival), what = self.step(**arrival)),
                false,
            );
        }
        if let Some(effect) = Self::effect_among(sequence, &missing) {
            let (what, node) = (self.event(effect.end()), self.node(effect.to));
            let omission = say!("drawing.never-happened", what, node);
            let Some(done) = self.done_before(sequence, effect) else { return caption(omission, true) };
            let (what, node) = (self.event(done.end()), self.node(done.to));
            return caption(say!("drawing.although", omission, what, node), true);
        }
        if let Some(&last) = missing.last() {
            return caption(say!("drawing.never", node = self.node_of(last), what = self.action(last)), true);
        }
        if let Some((step, _)) = self.run.first_repetition() {
            return match self.run.plan.steps[step].kind {
                StepKind::Send | StepKind::Receive => caption(self.did_again(step), true),
                _ => caption(self.happened_again(step), true),
            };
        }
        caption(self.swapped(*self.run.swaps().first()?), true)
    }
}
