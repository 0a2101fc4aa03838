//! The captions of round 3, in which the player's fix is verified.

use lightcone_course::puzzle::{Attack, FixVerdict};
use lightcone_words::markup::escape;
use lightcone_words::say;

use super::{Defence, Part};
use crate::logic::screens::puzzle::caption::plain;
use crate::logic::screens::puzzle::{Caption, Game, Mood, Proof};

impl Game {
    pub(in crate::logic::screens::puzzle) fn of_defence(&self, defence: &Defence) -> Caption {
        match &defence.verdict {
            None if self.is_refereeing() => plain(say!("duel.searching"), ""),
            None => match self.board().failed_assertion() {
                Some(harm) => plain(say!("duel.to-prevent"), harm.what),
                None => plain(say!("duel.ready"), say!("duel.will-search")),
            },
            Some(FixVerdict::Holds(proof)) => self.of_victory(defence, proof),
            Some(FixVerdict::Broken(attack)) => self.of_attack(defence, attack),
            Some(FixVerdict::Missed(why)) => plain(why, say!("duel.plain-run")),
            Some(FixVerdict::Undecided(why)) => plain(say!("duel.undecided"), why),
            Some(FixVerdict::Refused(mistake)) => plain(say!("duel.refused"), &mistake.what),
        }
    }

    fn of_victory(&self, defence: &Defence, bounds: &str) -> Caption {
        match (defence.part, &defence.verifier) {
            (Part::Price, _) => {
                let html = self.authored().map(|fix| fix.price.clone()).unwrap_or_default();
                Caption { html, ..plain(say!("duel.price"), "") }
            }
            (_, Some(verifier)) if !self.is_running() => self.of_proof(&Proof::of_fix(verifier, bounds)),
            _ => plain(say!("puzzle.replay"), self.describe_last_move()),
        }
    }

    fn of_attack(&self, defence: &Defence, attack: &Attack) -> Caption {
        let part = defence.part;
        let (board, is_surprise) = (self.board(), matches!(part, Part::Attack { is_surprise: true }));
        let lead = if is_surprise { say!("duel.surprise") } else { say!("duel.attack") };
        if self.is_running() {
            return plain(lead, [attack.setting.as_str(), &self.describe_last_move()].join(" ").trim());
        }
        let node = board.columns().last().and_then(|column| column.node).map_or("", |node| self.name(node));
        let unknown =
            self.authored().filter(|_| matches!(part, Part::Attack { .. }) && defence.guilty.is_some());
        let html = unknown.map(|fix| fix.unknown.replace("{node}", &escape(node)) + " ").unwrap_or_default();
        let lead = if is_surprise || board.failed_assertion().is_none() { lead } else { say!("duel.broken") };
        let lead = [lead, &attack.setting].join(" ");
        let Some(harm) = board.failed_assertion() else { return Caption { html, ..plain(lead.trim(), "") } };
        let text = [harm.what, board.close().sentence().unwrap_or_default()].join(" ");
        Caption { html, mood: Mood::Harm, ..plain(lead.trim(), text.trim()) }
    }
}
