//! Round 3 of a puzzle, in which the player assembles a fix from options or writes one. Verifies the fix and
//! plays the runs that demonstrate the verdict.

mod caption;
mod checklist;

use lightcone_course::board::{Board, Move};
use lightcone_course::lesson::puzzle::{OfferedFix, Version};
use lightcone_course::puzzle::{Attack, FixVerdict, FixVerifier, Replay, guilty_move, healthy, replayed};

use super::bands::value_of;
use super::played::Played;
use super::{Game, Next, Phase};

/// Maximum number of moves played to show that a fix misses a goal even without faults. A limit is needed
/// because the run may be endless.
const MAX_SHOWN: usize = 16;

/// The state of round 3, in which the player proposes a fix.
pub(super) struct Defence {
    /// The game in which the player made the original program fail (round 1).
    pub(super) won: Board,
    /// The rule texts and display settings for the program being shown.
    pub(super) version: Version,
    pub(super) is_writing: bool,
    /// The searches that verify the fix, or `None` while it is still a draft.
    verifier: Option<FixVerifier>,
    /// The source code of the fix, in the form that is searched.
    text: String,
    pub(super) verdict: Option<FixVerdict>,
    part: Part,
    /// The index of the move blamed for the fix's failure. Set only for the puzzle's predefined fixes.
    pub(super) guilty: Option<usize>,
    /// The indices of the nodes that are down throughout the run on the board.
    pub(super) down: Vec<usize>,
}

impl Defence {
    pub(super) fn shows_replay(&self) -> bool {
        self.part == Part::Replay
    }
}

/// The run being displayed to demonstrate whether the player's fix works.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    /// Nothing is being demonstrated, or the fix is shown running without faults.
    Plain,
    /// A run in which the fix fails. It pauses at the move to blame if the puzzle explains that move.
    /// `is_surprise` means that the player's own earlier attacks do not break the fix.
    Attack { is_surprise: bool },
    /// The rest of the run that breaks the fix, up to the failure.
    Harm,
    /// The player's round 1 win, replayed on the fix.
    Replay,
    /// The run that demonstrates the fix's drawback.
    Price,
}

impl Game {
    /// Starts a new, unverified draft of the player's fix, discarding any previous verdict. `is_writing`
    /// selects writing code instead of choosing from options.
    pub(super) fn draft(&mut self, is_writing: bool) {
        let Some((spec, won)) = self.spec.clone().zip(self.won().cloned()) else { return };
        let is_writing = is_writing && spec.has_guards();
        let (version, down) = match self.defence.take() {
            // Keep the last failing run visible next to the editor.
            Some(old) if is_writing && old.is_writing => (old.version, old.down),
            _ => {
                let fix = self.assembled().filter(|_| !is_writing);
                self.played = Played::of(&if fix.is_some() { spec.board(fix) } else { won.clone() });
                (spec.version(fix).clone(), Vec::new())
            }
        };
        let (verifier, text, verdict, guilty) = Default::default();
        let part = Part::Plain;
        self.defence =
            Some(Defence { won, version, is_writing, verifier, text, verdict, part, guilty, down });
        self.fix = None;
        self.searches.stop_fix();
        self.enter(Phase::Replay, Vec::new());
    }

    pub(super) fn fill(&mut self, slot: usize, option: usize) {
        if let Some(chosen) = self.duel.choice.get_mut(slot) {
            *chosen = Some(option);
            self.draft(false);
        }
    }

    /// Sets the source code of the player's own fix.
    pub fn set_own(&mut self, text: &str) {
        if self.duel.own.as_deref() != Some(text) {
            self.duel.own = Some(text.to_owned());
            self.draft(true);
        }
    }

    /// Returns the source code of the player's own fix, if they have written one.
    pub fn own(&self) -> Option<&str> {
        self.duel.own.as_deref()
    }

    /// Returns whether the game is in round 3, where the player proposes a fix instead of making moves.
    pub fn is_defending(&self) -> bool {
        self.defence.is_some()
    }

    /// Returns whether the player is writing a fix instead of assembling one from options.
    pub fn is_writing(&self) -> bool {
        self.defence.as_ref().is_some_and(|defence| defence.is_writing)
    }

    /// Returns the index of the option chosen for one slot of the fix.
    pub fn option(&self, slot: usize) -> Option<usize> {
        *self.duel.choice.get(slot)?
    }

    /// Returns the index of the fix that matches the chosen options, once all slots are filled.
    pub(super) fn assembled(&self) -> Option<usize> {
        let choice: Vec<usize> = self.duel.choice.iter().copied().collect::<Option<_>>()?;
        self.spec.as_ref()?.fixes.iter().position(|fix| !choice.is_empty() && fix.choice == choice)
    }

    /// Returns the predefined fix that matches the options the player has chosen. Returns `None` while the
    /// player is writing code instead.
    fn authored(&self) -> Option<&OfferedFix> {
        self.spec.as_ref()?.fixes.get(self.assembled().filter(|_| !self.is_writing())?)
    }

    pub(super) fn try_defence(&mut self) {
        self.draft(self.is_writing());
        let Some(spec) = &self.spec else { return };
        let own = self.is_writing().then(|| self.own().unwrap_or(&spec.given.text));
        let text = own.or(self.authored().map(|fix| fix.version.text.as_str()));
        let verifier = text.map(|text| FixVerifier::new(spec, text));
        if let Some((defence, verifier)) = self.defence.as_mut().zip(verifier) {
            verifier.program().unwrap_or_default().clone_into(&mut defence.text);
            defence.verifier = Some(verifier);
        }
    }

    /// Returns whether the round 3 fix is currently being verified.
    pub fn is_refereeing(&self) -> bool {
        self.defence.as_ref().is_some_and(|defence| defence.verifier.is_some() && defence.verdict.is_none())
    }

    /// Returns the source code of the fix that the next [`Self::search`] will run, so that the page can
    /// approve its execution first.
    pub fn program_to_search(&self) -> Option<&str> {
        let of_defence =
            self.defence.as_ref().filter(|_| self.is_refereeing()).and_then(|it| it.verifier.as_ref());
        of_defence.or(self.searches.fix_verifier())?.program()
    }

    /// Ends the search as undecided if it is waiting for `program`, which cannot be run for the reason `why`.
    pub fn give_up(&mut self, program: &str, why: String) {
        match self.fix() {
            _ if self.program_to_search() != Some(program) => {}
            Some(_) => self.searches.give_up_fix(why),
            None => self.show_verdict(FixVerdict::Undecided(why)),
        }
    }

    /// Advances the verification of the fix. Returns whether the checklist or verdict has changed.
    pub(super) fn advance_defence(&mut self, states: usize) -> bool {
        let Some(verifier) = self.defence.as_mut().and_then(|it| it.verifier.as_mut()) else { return true };
        let passed = verifier.passed();
        let Some(verdict) = verifier.advance(states) else { return verifier.passed() != passed };
        self.show_verdict(verdict);
        true
    }

    fn show_verdict(&mut self, verdict: FixVerdict) {
        let Some(defence) = &mut self.defence else { return };
        defence.verdict = Some(verdict.clone());
        let has_failed = matches!(verdict, FixVerdict::Broken(_) | FixVerdict::Missed(_));
        defence.down =
            defence.verifier.iter().filter(|_| has_failed).flat_map(FixVerifier::down).copied().collect();
        match verdict {
            FixVerdict::Holds(_) => self.show_replay(),
            FixVerdict::Broken(attack) => self.show_attack(&attack),
            FixVerdict::Missed(_) => {
                // Use the program with which the goal was checked, in which a node may be down.
                defence
                    .verifier
                    .iter()
                    .filter_map(FixVerifier::program)
                    .for_each(|it| it.clone_into(&mut defence.text));
                self.show(Part::Plain, &|start| healthy(start).moves().into_iter().take(MAX_SHOWN).collect());
            }
            FixVerdict::Undecided(_) | FixVerdict::Refused(_) => {
                // Clear the board, since a run of an earlier version would be mistaken for this one's.
                let (won, given) = (defence.won.clone(), self.spec.as_ref().map(|spec| spec.given.clone()));
                self.set_board(Part::Plain, &won, given.unwrap_or_default());
            }
        }
    }

    /// Returns the player's winning games from rounds 1 and 2.
    fn wins(&self) -> Vec<&Board> {
        self.won().into_iter().chain(&self.duel.patch_win).collect()
    }

    fn start_of_fix(&self) -> Option<Board> {
        Some(self.spec.as_ref()?.board_of(&self.defence.as_ref()?.text))
    }

    /// Starts an automatic run of the fixed program. `moves` is given the initial position and returns the
    /// moves to play.
    fn show(&mut self, part: Part, moves: &dyn Fn(&Board) -> Vec<Move>) {
        let Some(start) = self.start_of_fix() else { return };
        let moves = moves(&start);
        self.set_board(part, &start, self.version_on(&start.after(&moves).unwrap_or_else(|_| start.clone())));
        self.enter(Phase::Replay, moves);
    }

    fn set_board(&mut self, part: Part, start: &Board, version: Version) {
        self.played = Played::of(start);
        if let Some(defence) = &mut self.defence {
            (defence.part, defence.version) = (part, version);
        }
    }

    fn show_replay(&mut self) {
        let Some(replay) = self.won().zip(self.start_of_fix()).map(|(won, start)| Replay::of(won, &start))
        else {
            return;
        };
        self.order_end = replay.order_end;
        self.show(Part::Replay, &|_| replay.end.moves());
    }

    fn show_attack(&mut self, attack: &Attack) {
        let version = self.version_on(&attack.end);
        let guilty = self.authored().and_then(|_| guilty_move(&version, &attack.end));
        let pause = guilty.filter(|_| self.authored().is_some_and(|fix| !fix.unknown.is_empty()));
        // A replay counts as harmless only if it has ended.
        let survives = |end: Board| end.failed_assertion().is_none() && end.is_quiet();
        // The win of round 2 may be from an earlier visit.
        let is_patch = self.authored().is_some_and(|fix| !fix.patch.is_empty());
        let is_surprise = !is_patch
            && self
                .start_of_fix()
                .is_some_and(|start| self.wins().iter().all(|win| survives(replayed(win, &start).0)));
        self.set_board(Part::Attack { is_surprise }, &attack.start, version);
        self.defence.iter_mut().for_each(|defence| defence.guilty = guilty);
        self.played.lift_limits();
        let mut moves = attack.end.moves();
        moves.truncate(pause.map_or(usize::MAX, |guilty| guilty + 1));
        self.enter(Phase::Replay, moves);
    }

    /// Returns the rule texts and display settings for a run of the player's fix. The lesson's texts describe
    /// its own programs, so those that may not apply are removed.
    fn version_on(&self, board: &Board) -> Version {
        let text = board.run().program().unwrap_or_default().to_owned();
        let mut version = match (self.authored(), &self.spec) {
            (Some(fix), _) if fix.version.text == text => return fix.version.clone(),
            (Some(fix), _) => fix.version.clone(),
            (None, Some(spec)) => {
                let mut own = spec.given.rewritten(&text);
                let (given, all) = (self.won().map(row_labels).unwrap_or_default(), row_labels(board));
                let added = Vec::from_iter(all.into_iter().filter(|label| !given.contains(label)));
                for rows in own.cards.iter_mut().filter_map(|card| card.rows.as_mut()) {
                    rows.extend(added.iter().cloned());
                }
                own.band_first_change(&added, &|node, row| has_changed(board, node, row));
                own
            }
            (None, None) => Version::default(),
        };
        let harm = |board: &Board| board.failed_assertion().map(|harm| harm.what);
        let is_known = self.won().and_then(harm) == harm(board);
        let is_given =
            |harm: &(String, String)| self.spec.as_ref().is_some_and(|spec| spec.given.harms.contains(harm));
        version.harms.retain(|harm| is_known || !harm.0.is_empty() || !is_given(harm));
        Version { text, noted: None, ..version }
    }

    fn attack(&self) -> Option<&Attack> {
        if let FixVerdict::Broken(attack) = self.defence.as_ref()?.verdict.as_ref()? {
            Some(attack)
        } else {
            None
        }
    }

    /// Runs the program's `at_end` check once the counterexample to the fix has been played in full. This is
    /// how an endless run is made to show its failure.
    pub(super) fn end_attack(&mut self) {
        if let Some(run) =
            self.attack().map(|it| &it.run).filter(|run| run.length() == self.board().columns().len())
        {
            let close = run.close;
            self.played.end(close);
        }
    }

    pub(super) fn advance(&mut self) {
        match self.next() {
            Some(Next::Harm) => {
                let rest = self.attack().map(|it| it.end.moves().split_off(self.board().columns().len()));
                self.defence.iter_mut().for_each(|defence| defence.part = Part::Harm);
                self.enter(Phase::Replay, rest.unwrap_or_default());
            }
            Some(Next::Price) => {
                let moves = self.authored().map(|fix| fix.price_run.clone()).unwrap_or_default();
                self.show(Part::Price, &|_| moves.clone());
            }
            _ => {}
        }
    }

    pub(super) fn next_in(&self, defence: &Defence) -> Next {
        let has_slots = self.spec.as_ref().is_some_and(|spec| spec.has_slots());
        match (&defence.verdict, defence.part) {
            _ if self.is_running() || self.is_refereeing() => Next::Wait,
            (None, _) if defence.is_writing || self.assembled().is_some() => Next::Try,
            (None, _) if has_slots => Next::Fill,
            (None, _) => Next::Cure,
            (Some(FixVerdict::Broken(attack)), _) if self.board().columns().len() < attack.run.length() => {
                Next::Harm
            }
            (_, Part::Replay) if self.authored().is_some_and(|fix| !fix.price_run.is_empty()) => Next::Price,
            (Some(FixVerdict::Holds(_)), _) => Next::Onward,
            (Some(_), _) => Next::Change,
        }
    }

    /// Returns whether the round 3 fix has been verified to hold.
    pub fn is_defended(&self) -> bool {
        self.defence.as_ref().is_some_and(|defence| matches!(defence.verdict, Some(FixVerdict::Holds(_))))
    }

    /// Returns whether the board shows a run of the current version of the fix.
    pub fn is_fix_on_board(&self) -> bool {
        let verdict = self.defence.as_ref().and_then(|defence| defence.verdict.as_ref());
        matches!(verdict, Some(FixVerdict::Holds(_) | FixVerdict::Broken(_) | FixVerdict::Missed(_)))
    }
}

fn row_labels(board: &Board) -> Vec<String> {
    let cards = board.engine().cards(board.engine().now());
    cards.iter().take(1).flat_map(|card| &card.rows).map(|row| row.label.to_string()).collect()
}

/// Returns whether a node's card row changed its value at any point during `game`.
fn has_changed(game: &Board, node: usize, row: &str) -> bool {
    let played = Played::of(game);
    let mut values =
        played.positions().iter().map(|it| it.cards.get(node).and_then(|card| value_of(card, row)));
    let first = values.next();
    values.any(|value| Some(value) != first)
}
