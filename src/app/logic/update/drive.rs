//! Advances a run automatically, one slice at a time: playback, running until a condition, and seeking to a
//! distant position.
//!
//! The caller limits the number of turns per slice, so that the page stays responsive.

use lightcone_course::scenes;
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::{Ended, Position};
use lightcone_words::say;

use crate::logic::address::link::{Link, NO_HASH};
use crate::logic::lab::pacing;
use crate::logic::queries;
use crate::state::model::Model;
use crate::state::session::playback::{Journey, Pace, SeekReason};
use crate::state::session::until::{Until, is_any_broken};
use crate::state::titles;
use crate::state::view::Selection;
use crate::{FORMAT, Msg};

/// The number of turns between claim checks when running until a claim is violated.
const CLAIMS_EVERY: u64 = 32;

/// The maximum number of new turns that a seek simulates immediately. Longer seeks are split into slices.
const MAX_IMMEDIATE_TURNS: u64 = 2_048;

/// Maximum number of events replayed when opening a shared link, which could otherwise request hours of work.
/// At this limit, about ten times the longest scene, the replay pauses and the user is notified.
const MAX_EVENTS: usize = 100_000;

impl Journey {
    const fn is_of_link(&self) -> bool {
        matches!(self.why, SeekReason::Link(_))
    }
}

impl Model {
    /// Returns whether the model has ongoing playback or background work, and so needs more ticks.
    pub fn is_moving(&self) -> bool {
        self.pace != Pace::Still
            || self.session.is_rerunning()
            || self.compared.is_behind()
            || self.is_comparing()
    }

    /// Returns whether the displayed run is advancing. Unlike `is_moving`, this is `false` while a paused run
    /// is being recomputed in the background, for example during a drag.
    pub(crate) fn is_advancing(&self) -> bool {
        self.is_moving() && !(self.pace == Pace::Still && self.session.is_rerunning())
    }

    /// Returns whether the model is computing a rerun or comparison in the background. Ticks then do not
    /// advance the displayed run, so the page may send as many as fit into a frame.
    pub fn works_unseen(&self) -> bool {
        self.session.is_rerunning() || self.is_comparing()
    }

    /// Opens a link by replaying its run. A long replay continues over the following ticks.
    ///
    /// A hash mismatch, or a tape that cannot be replayed to its end, produces only a notice, because the
    /// session is still useful.
    pub fn opening(link: Link) -> Self {
        let mut model = Self::of(link.spec, link.view);
        if link.format < FORMAT {
            model.notice(say!("drive.other-format", theirs = link.format, format = FORMAT));
        }
        model.go(link.position, SeekReason::Link(link.hash));
        model
    }

    /// Opens a link like [`Model::opening`], but completes the replay before returning, however long it
    /// takes.
    pub fn open(link: Link) -> Self {
        let mut model = Self::opening(link);
        while let Pace::Towards(journey) = model.pace.clone() {
            model.tick_towards(journey, u32::MAX);
        }
        model
    }

    /// Seeks to a position in the current branch. The seek is incremental if the target is far beyond the
    /// recorded turns.
    pub(crate) fn go(&mut self, to: Position, why: SeekReason) {
        self.pace = Pace::Still;
        let recorded = self.trace().kept_turns().max(self.position().turn);
        if to.turn <= recorded + MAX_IMMEDIATE_TURNS {
            let reached = self.wind(|run| run.seek(to));
            return self.arrive(&why, reached);
        }
        if self.position().turn < recorded {
            // Seeking within the recorded turns is fast, so do that immediately.
            let _ = self.wind(|run| run.seek(Position { turn: recorded, actions: 0 }));
        }
        self.announce(say!("drive.on-the-way-to", turn = to.turn));
        self.pace = Pace::Towards(Journey { to, why });
    }

    fn tick_towards(&mut self, journey: Journey, max_turns: u32) {
        let reached = self.wind(|run| {
            (0..max_turns).find_map(|_| {
                if run.position().turn >= journey.to.turn {
                    Some(run.seek(journey.to))
                } else {
                    run.step().err().map(Err)
                }
            })
        });
        match reached {
            Some(reached) => self.arrive(&journey.why, reached),
            None => self.pace = Pace::Towards(journey),
        }
    }

    /// Finishes a seek that reached its target or the end of the run, and updates the status message.
    fn arrive(&mut self, why: &SeekReason, reached: Result<(), Ended>) {
        self.pace = Pace::Still;
        let happened = queries::last_turn(self);
        self.announce(match why {
            SeekReason::Turn => happened,
            SeekReason::Link(_) => say!("drive.the-link-is-open", happened),
            SeekReason::Session => say!("drive.where-you-left-it", happened),
            SeekReason::Branch(branch) => say!("drive.branch", branch = branch.0 + 1, happened),
        });
        match (why, reached) {
            (SeekReason::Link(_), Err(ended)) => {
                self.notice(say!("drive.the-run-ends-before", ended));
            }
            (SeekReason::Turn | SeekReason::Session | SeekReason::Branch(_), Err(ended)) => {
                self.announce(ended.to_string());
            }
            (SeekReason::Link(hash), Ok(())) if *hash != NO_HASH && self.trace().hash().short() != *hash => {
                self.notice(say!("drive.this-run-differs-from").to_owned());
            }
            (_, Ok(())) => {}
        }
        self.note_stop();
    }

    pub(crate) fn go_to_end(&mut self) {
        self.pace = Pace::Still;
        let (kept, here) = (self.trace().kept_turns(), self.position().turn);
        if here < kept {
            self.seek(Position { turn: kept, actions: self.engine().tape().actions().len() });
            self.announce(queries::last_turn(self));
            self.note_stop();
        } else {
            self.run_until(Until::End);
        }
    }

    pub(crate) fn run_until(&mut self, until: Until) {
        let says = until.says(|node| self.shown_name(node).to_owned());
        self.pace = Pace::Until(until);
        self.announce(say!("drive.running-until", says));
    }

    pub(crate) fn tick(&mut self, passed: Duration, max_turns: u32) {
        if self.session.is_rerunning() {
            return self.advance_rerun(max_turns);
        }
        match self.pace.clone() {
            Pace::Still => self.catch_up(),
            Pace::Playing(shown) if self.step_kind().tick(self, shown, passed) => {}
            Pace::Playing(shown) if pacing::is_by_events(self) => {
                if let Err(ended) = pacing::tick(self, shown, passed, max_turns) {
                    self.end(&ended);
                }
            }
            Pace::Playing(shown) => {
                let until = Pace::after(shown, passed, self.speed);
                self.pace = Pace::Playing(until);
                for _ in 0..max_turns {
                    if !self.session.has_action_here() && self.engine().next_at().is_none_or(|at| at > until)
                    {
                        // Nothing is due yet. If nothing is left at all, fall through so that `advance`
                        // reports the end.
                        if self.engine().next_at().is_some() {
                            return;
                        }
                    }
                    if let Err(ended) = self.advance() {
                        return self.end(&ended);
                    }
                }
                // The turn limit was reached, so hold the displayed time back until the run catches up.
                self.pace = Pace::Playing(self.engine().now().max(shown));
            }
            Pace::Until(until) => self.tick_until(&until, max_turns),
            Pace::Planned(playing) => self.tick_planned(playing, passed),
            Pace::Towards(journey) if self.trace().len() >= MAX_EVENTS && journey.is_of_link() => {
                self.pace = Pace::Still;
                self.notice(say!(
                    "drive.this-link-leads-to",
                    turn = journey.to.turn,
                    events = self.trace().len(),
                    here = self.position().turn
                ));
                self.announce(queries::last_turn(self));
                self.note_stop();
            }
            Pace::Towards(journey) => self.tick_towards(journey, max_turns),
        }
    }

    fn tick_until(&mut self, until: &Until, max_turns: u32) {
        for _ in 0..max_turns {
            let first = EventId(self.trace().len() as u32);
            if let Err(ended) = self.advance() {
                if until.is_about_claims() && self.is_claim_broken() {
                    return self.find_broken();
                }
                if *until != Until::End {
                    let says = until.says(|node| self.shown_name(node).to_owned());
                    self.pace = Pace::Still;
                    self.announce(say!("drive.it-did-not-come", ended, says));
                    return self.note_stop();
                }
                return self.end(&ended);
            }
            if until.is_about_claims() {
                if self.position().turn.is_multiple_of(CLAIMS_EVERY) && self.is_claim_broken() {
                    return self.find_broken();
                }
            } else if let Some(event) = until.met(self.engine(), self.causality(), first) {
                self.pace = Pace::Still;
                self.announce(queries::last_turn(self));
                self.view.selection = Selection::Event(event);
                return self.note_stop();
            }
        }
    }

    fn is_claim_broken(&self) -> bool {
        is_any_broken(self.findings().iter().map(|finding| finding.verdict))
    }

    /// Rewinds to find the recent turn in which a claim was first violated, and selects the offending event.
    fn find_broken(&mut self) {
        self.pace = Pace::Still;
        let end = self.position().turn;
        self.update(Msg::Seek(end.saturating_sub(CLAIMS_EVERY + 1)));
        while !self.is_claim_broken() && self.position().turn < end && self.advance().is_ok() {}
        let broken = self.findings().iter().find_map(|finding| match finding.verdict {
            scenes::Verdict::Broken(event) => Some((titles::claim(self.scene().id, finding.claim), event)),
            scenes::Verdict::Holds | scenes::Verdict::Undecided => None,
        });
        if let Some((says, event)) = broken {
            self.announce(say!("drive.broken", says));
            self.view.selection = event.map_or(Selection::Nothing, Selection::Event);
        }
        self.note_stop();
    }

    fn end(&mut self, ended: &Ended) {
        self.pace = Pace::Still;
        if !self.guide().is_shown {
            self.step_kind().run_changed(self);
        }
        self.announce(ended.to_string());
        self.note_stop();
    }
}
