//! Round 3 in words.

use lightcone_course::puzzle::{Attack, Ruling};
use lightcone_words::say;

use super::{Defence, Part};
use crate::puzzle::caption::plain;
use crate::puzzle::{Caption, Game, Mood, Next};

impl Game {
    pub(in crate::puzzle) fn of_defence(&self, defence: &Defence) -> Caption {
        match &defence.ruling {
            None if self.is_refereeing() => plain(say!("duel.searching"), ""),
            None => match self.board().harm() {
                Some(harm) => plain(say!("duel.to-prevent"), harm.what),
                None => plain(say!("duel.ready"), say!("duel.will-search")),
            },
            Some(Ruling::Holds(proof)) => self.of_victory(defence.part, proof),
            Some(Ruling::Broken(attack)) => self.of_attack(defence.part, attack),
            Some(Ruling::Missed(why)) => plain(why, say!("duel.plain-run")),
            Some(Ruling::Undecided(why)) => plain(say!("duel.undecided"), why),
            Some(Ruling::Refused(mistake)) => plain(say!("duel.refused"), &mistake.what),
        }
    }

    fn of_victory(&self, part: Part, proof: &str) -> Caption {
        let safe = |lead: &str, text: &str| Caption { mood: Mood::Safe, ..plain(lead, text) };
        match part {
            Part::Price => {
                let html = self.authored().map(|cure| cure.price.clone()).unwrap_or_default();
                Caption { html, ..plain(say!("duel.price"), "") }
            }
            Part::Replay(0) if self.is_running() => plain(say!("puzzle.replay"), self.last_told()),
            _ if self.is_running() => plain(say!("duel.second-replay"), self.last_told()),
            _ if self.next() == Some(Next::SecondRun) => safe(say!("duel.first-stopped"), ""),
            _ => safe(say!("puzzle.holds"), proof),
        }
    }

    fn of_attack(&self, part: Part, attack: &Attack) -> Caption {
        let (board, is_surprise) = (self.board(), matches!(part, Part::Attack { is_surprise: true, .. }));
        let lead = if is_surprise { say!("duel.surprise") } else { say!("duel.attack") };
        if self.is_running() {
            return plain(lead, [attack.setting.as_str(), &self.last_told()].join(" ").trim());
        }
        let node = board.columns().last().and_then(|column| column.node).map_or("", |node| self.name(node));
        let unknown = self.authored().filter(|_| matches!(part, Part::Attack { guilty: Some(_), .. }));
        let node = node.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;");
        let html = unknown.map(|cure| cure.unknown.replace("{node}", &node) + " ").unwrap_or_default();
        let lead = if is_surprise || board.harm().is_none() { lead } else { say!("duel.broken") };
        let lead = [lead, &attack.setting].join(" ");
        let Some(harm) = board.harm() else { return Caption { html, ..plain(lead.trim(), "") } };
        let text = [harm.what, board.close().sentence().unwrap_or_default()].join(" ");
        Caption { html, mood: Mood::Harm, ..plain(lead.trim(), text.trim()) }
    }
}
