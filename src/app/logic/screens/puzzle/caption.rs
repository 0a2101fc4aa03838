//! The texts of a game: the caption above the board, and descriptions of moves.

use lightcone_course::board::{Column, Move, MoveKind};
use lightcone_course::explore::solver::Verdict;
use lightcone_course::scenes::sandbox::Review;
use lightcone_engine::base::NodeId;
use lightcone_words::say;

use super::{FixStatus, Game, Next, Phase, Proof, Round};

/// The caption shown above a game's board.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// The caption's first sentence.
    pub lead: String,
    /// Plain text that follows the first sentence. May be empty.
    pub text: String,
    /// HTML from the lesson that follows the first sentence. May be empty.
    pub html: String,
    /// The state of the game, which determines the caption's colour.
    pub mood: Mood,
}

/// The state of the game that a [`Caption`] reports, which determines its colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mood {
    /// The game is in progress.
    #[default]
    Plain,
    /// The program has failed, but this is not a win for the player.
    Harm,
    /// The player has won by making the program fail.
    Won,
    /// The search has found no way to make the program fail.
    Safe,
}

pub(super) fn plain(lead: impl Into<String>, text: impl Into<String>) -> Caption {
    Caption { lead: lead.into(), text: text.into(), ..Caption::default() }
}

impl Game {
    /// Returns the caption of a fix that holds. It opens with what the fix achieves in the puzzle's story,
    /// unless a limit that the search had to add must come first.
    pub(super) fn of_proof(&self, proof: &Proof) -> Caption {
        let fixed = self.spec.as_ref().map_or("", |spec| spec.fixed.as_str());
        let caption = if fixed.is_empty() || proof.is_limited {
            plain(&proof.lead, &proof.bounds)
        } else {
            plain(fixed, format!("{} {}", proof.lead, proof.bounds))
        };
        Caption { mood: Mood::Safe, ..caption }
    }

    /// Returns the caption to show above the board.
    pub fn caption(&self) -> Caption {
        if let Some(caption) = self.of_free_play() {
            return caption;
        }
        let columns = self.board().columns();
        if let Some(column) = self.selected.and_then(|column| columns.get(column)) {
            let is_event = !matches!(column.made, Move::Lose(_) | Move::Copy(_));
            let text = match self.next() {
                Some(Next::Rewind(_)) => say!("duel.may-rewind"),
                _ if is_event => say!("puzzle.cones"),
                _ => "",
            };
            return plain(self.describe_move(column), text);
        }
        if let Some(defence) = &self.defence {
            return self.of_defence(defence);
        }
        if let Some(harm) = self.board().failed_assertion() {
            let mood = if self.phase == Phase::Playing { Mood::Won } else { Mood::Harm };
            if let Some(lead) = self.board().close().sentence() {
                return Caption { mood, ..plain(lead, harm.what) };
            }
            let lead = match (self.phase, self.fix(), &self.spec) {
                (Phase::Continuation, ..) => say!("puzzle.fails-later"),
                (Phase::Replay, ..) if !self.order_fits => say!("puzzle.nearest-breaks"),
                (Phase::Replay, ..) => say!("puzzle.same-order"),
                (_, Some(_), _) if self.duel.is_win_shared && self.duel.is_resumed => {
                    say!("puzzle.shared-breaks-fix")
                }
                (Phase::Playing, None, Some(_)) if self.duel.is_win_shared => say!("puzzle.shared-found"),
                _ if self.round() == Round::Patch => say!("duel.patch-broken"),
                (_, Some(_), _) => say!("puzzle.cure-broken"),
                (Phase::Playing, None, Some(_)) => say!("puzzle.found"),
                _ => say!("puzzle.halted"),
            };
            return Caption { mood, ..plain(lead, harm.what) };
        }
        match self.phase {
            Phase::Healthy => {
                let html = self.spec.as_ref().map(|spec| spec.healthy.clone()).unwrap_or_default();
                Caption { html, ..plain(say!("puzzle.healthy"), "") }
            }
            Phase::Replay => self.of_replay(),
            Phase::Playing => self.of_play(),
            Phase::Continuation => plain(say!("puzzle.goes-on"), self.describe_last_move()),
        }
    }

    pub(super) fn describe_last_move(&self) -> String {
        self.board().columns().last().map(|column| self.describe_move(column)).unwrap_or_default()
    }

    fn of_replay(&self) -> Caption {
        let unharmed = if self.order_fits { say!("puzzle.survives") } else { say!("puzzle.nearest") };
        match self.fix().and_then(|fix| self.fix_status(fix)) {
            _ if self.is_running() && self.round() == Round::Patch => {
                let patch =
                    self.spec.as_ref().zip(self.fix()).map(|(spec, fix)| spec.fixes[fix].patch.clone());
                Caption { html: patch.unwrap_or_default(), ..plain(say!("duel.patch-replay"), "") }
            }
            Some(FixStatus::Open | FixStatus::OtherOrder) if self.round() == Round::Patch => {
                plain(say!("duel.patch-stops"), say!("duel.another-breaks"))
            }
            _ if self.is_running() => plain(say!("puzzle.replay"), self.describe_last_move()),
            None => plain(unharmed, say!("puzzle.searching-all")),
            Some(FixStatus::Unproven(why)) => plain(unharmed, why),
            Some(FixStatus::Holds(proof)) => self.of_proof(proof),
            Some(FixStatus::Refuted(why)) => plain(unharmed, say!("puzzle.yet-fails", why)),
            Some(FixStatus::Open | FixStatus::OtherOrder | FixStatus::SameOrder) => {
                plain(unharmed, say!("puzzle.another-order"))
            }
        }
    }

    fn of_play(&self) -> Caption {
        let board = self.board();
        if let Some(made) =
            self.hint().filter(|made| self.tool == MoveKind::Deliver || self.tool == made.kind())
        {
            return plain(say!("puzzle.hint"), say!("puzzle.hint-move", order = self.move_label(made)));
        }
        match self.tool {
            MoveKind::Lose => return plain(say!("puzzle.pick-loss"), ""),
            MoveKind::Copy => return plain(say!("puzzle.pick-copy"), say!("puzzle.both-wait")),
            MoveKind::Restart => return plain(say!("puzzle.pick-restart"), ""),
            MoveKind::Deliver | MoveKind::Ring | MoveKind::Script => {}
        }
        if let Some(idea) = self.idea().filter(|_| self.hints.is_idea_shown) {
            return Caption { html: idea.to_owned(), ..plain(say!("puzzle.hint"), "") };
        }
        if let Some(moves) = self.way_back() {
            let told = self.describe_move(&board.columns()[moves]);
            return plain(say!("puzzle.no-win"), say!("duel.last-chance", number = moves + 1, told));
        } else if self.is_dead_end() {
            return plain(say!("puzzle.no-win"), say!("puzzle.way-out"));
        }
        let is_fork =
            self.round() == Round::Patch && !self.is_fresh && self.duel.shared.starts_with(&board.moves());
        if is_fork
            && !board.columns().is_empty()
            && self.searches.position_verdict().is_none()
            && !self.searches.is_searching_position()
        {
            return plain(say!("duel.find-other"), say!("duel.from-fork"));
        }
        let Some(last) = board.columns().last() else {
            let is_open = self.fix().and_then(|fix| self.fix_status(fix)) == Some(&FixStatus::Open);
            return self.of_position().unwrap_or_else(|| match is_open {
                true if self.round() == Round::Patch => {
                    plain(say!("duel.find-other"), say!("puzzle.nothing-arrives"))
                }
                true => plain(say!("puzzle.find-other"), say!("puzzle.nothing-arrives")),
                false => plain(say!("puzzle.network"), say!("puzzle.nothing-arrives")),
            });
        };
        self.of_position().unwrap_or_else(|| match board.legal_moves().is_empty() {
            true => plain(self.describe_move(last), say!("puzzle.no-moves")),
            false => plain(self.describe_move(last), last.notes.join("; ")),
        })
    }

    fn of_position(&self) -> Option<Caption> {
        if self.searches.is_searching_hint() {
            return Some(plain(say!("puzzle.searching"), ""));
        }
        let (found, is_puzzle) = (self.searches.position_verdict()?, self.spec.is_some());
        let way_out =
            if is_puzzle && !self.board().columns().is_empty() { say!("puzzle.take-back") } else { "" };
        match found.verdict {
            Verdict::Breakable(_) => None,
            Verdict::Safe if is_puzzle && found.is_game_safe => Some(plain(say!("puzzle.safe"), way_out)),
            Verdict::Safe if let Some(says) = Review::of(&self.board().run()).empty_search() => {
                Some(plain(says, ""))
            }
            Verdict::Safe => {
                let proof = Proof::of(found.is_limited, &found.sentence, say!("puzzle.holds-from-here"));
                Some(plain(proof.lead, proof.bounds))
            }
            _ if is_puzzle && self.fix.is_none() && found.is_game_safe => {
                Some(plain(say!("puzzle.no-win"), way_out))
            }
            _ => Some(plain(say!("puzzle.no-hint"), &found.sentence)),
        }
    }

    pub(super) fn name(&self, node: NodeId) -> &str {
        self.board().engine().trace().shown_name(node)
    }

    /// Describes a move that has been played, in one sentence.
    pub(super) fn describe_move(&self, column: &Column) -> String {
        let (text, node) = (self.in_words(&column.label), column.node.map_or("", |node| self.name(node)));
        let from = column.made.message().map_or("", |name| self.name(name.from));
        match column.made {
            Move::Deliver(_) => say!("puzzle.delivered", node, text, from),
            Move::Lose(_) => say!("puzzle.lost", node, text, from),
            Move::Copy(_) => say!("puzzle.copied", node, text, from),
            Move::Ring(_) => say!("puzzle.rang", node, text),
            Move::Restart(_) => say!("puzzle.restarted", node),
            Move::Script => say!("puzzle.scripted", text),
        }
    }

    /// Returns the button label for an available move.
    pub(super) fn move_label(&self, made: Move) -> String {
        let message = self.board().waiting().into_iter().find(|it| Some(it.name) == made.message());
        let (text, from) =
            message.map_or_else(Default::default, |it| (self.in_words(&it.text), self.name(it.name.from)));
        let node = made.node().map_or("", |node| self.name(node));
        match made {
            Move::Deliver(_) => say!("puzzle.deliver", node, text, from),
            Move::Lose(_) => say!("puzzle.lose", node, text, from),
            Move::Copy(_) => say!("puzzle.copy", node, text, from),
            Move::Ring(at) => say!("puzzle.ring", node, text = self.board().timer(at).unwrap_or_default()),
            Move::Restart(_) => say!("puzzle.restart", node),
            Move::Script => {
                say!("puzzle.run-script", text = self.board().cue().map(|cue| cue.label).unwrap_or_default())
            }
        }
    }
}
