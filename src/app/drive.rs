//! How a run moves by itself: playing, running until something, and going to a far place, a slice at a time.
//!
//! The caller limits the turns of a slice, so that the page stays responsive.

use lightcone_course::scenes;
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::{Ended, Position};
use lightcone_words::say;

use crate::history::BranchId;
use crate::lab::pacing;
use crate::link::{Link, NO_HASH};
use crate::model::Model;
use crate::playback::Pace;
use crate::until::{Until, is_any_broken};
use crate::view::Selection;
use crate::{FORMAT, Msg, screen, titles};

/// After how many turns the claims are looked at again while running until one is broken.
const CLAIMS_EVERY: u64 = 32;

/// How many turns that were never taken are taken at once. A place behind them is gone to in slices.
const NEAR: u64 = 2_048;

/// So many events a link's run may have on the way to its place before somebody is asked: some ten times as many as the
/// longest scene's. A link can ask for hours of work.
const MAX_EVENTS: usize = 100_000;

/// The way to a far place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Journey {
    /// The place.
    pub to: Position,
    /// Why it is gone to.
    pub(crate) why: Why,
}

/// Why a place is gone to: what is said there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Why {
    /// It was asked for.
    Turn,
    /// A link stands there, where the run had a hash.
    Link(String),
    /// The session stood there when it was left.
    Session,
    /// A branch had come so far.
    Branch(BranchId),
}

impl Journey {
    const fn is_of_link(&self) -> bool {
        matches!(self.why, Why::Link(_))
    }
}

impl Model {
    /// Whether the model wants further ticks.
    pub fn is_moving(&self) -> bool {
        self.pace != Pace::Still
            || self.session.is_rerunning()
            || self.compared.is_behind()
            || self.is_comparing()
    }

    /// Whether the run on screen moves. It stands while a rerun is computed, as under a dragged handle.
    pub(crate) fn is_advancing(&self) -> bool {
        self.is_moving() && !(self.pace == Pace::Still && self.session.is_rerunning())
    }

    /// Whether a tick moves something on although the run stands where it stood: a frame may have as many as fit.
    pub fn works_unseen(&self) -> bool {
        self.session.is_rerunning() || self.is_comparing()
    }

    /// Opens a link. A long replay continues over the next ticks.
    ///
    /// The run is replayed. A hash that differs, or a tape that can't be followed to its end, is said in a
    /// notice: the session is still worth seeing.
    pub fn opening(link: Link) -> Self {
        let mut model = Self::of(link.spec, link.view);
        if link.format < FORMAT {
            model.notice(say!("drive.other-format", theirs = link.format, format = FORMAT));
        }
        model.go(link.position, Why::Link(link.hash));
        model
    }

    /// A session that stands where a link says: [`Model::opening`], however long it takes.
    pub fn open(link: Link) -> Self {
        let mut model = Self::opening(link);
        while let Pace::Towards(journey) = model.pace.clone() {
            model.tick_towards(journey, u32::MAX);
        }
        model
    }

    /// Goes to a place of the present branch: at once, or in slices if that is far beyond all that was recorded.
    pub(crate) fn go(&mut self, to: Position, why: Why) {
        self.pace = Pace::Still;
        let recorded = self.trace().kept_turns().max(self.position().turn);
        if to.turn <= recorded + NEAR {
            let reached = self.wind(|run| run.seek(to));
            return self.arrive(&why, reached);
        }
        if self.position().turn < recorded {
            // So far the way is short.
            let _ = self.wind(|run| run.seek(Position { turn: recorded, actions: 0 }));
        }
        self.status = say!("drive.on-the-way-to", turn = to.turn);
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

    /// A place has been reached, or the run ends before it.
    fn arrive(&mut self, why: &Why, reached: Result<(), Ended>) {
        self.pace = Pace::Still;
        let happened = screen::last_turn(self);
        self.status = match why {
            Why::Turn => happened,
            Why::Link(_) => say!("drive.the-link-is-open", happened),
            Why::Session => say!("drive.where-you-left-it", happened),
            Why::Branch(branch) => say!("drive.branch", branch = branch.0 + 1, happened),
        };
        match (why, reached) {
            (Why::Link(_), Err(ended)) => {
                self.notice(say!("drive.the-run-ends-before", ended));
            }
            (Why::Turn | Why::Session | Why::Branch(_), Err(ended)) => self.status = ended.to_string(),
            (Why::Link(hash), Ok(())) if *hash != NO_HASH && self.trace().hash().short() != *hash => {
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
            self.status = screen::last_turn(self);
            self.note_stop();
        } else {
            self.run_until(Until::End);
        }
    }

    pub(crate) fn run_until(&mut self, until: Until) {
        let says = until.says(|node| self.shown_name(node).to_owned());
        self.pace = Pace::Until(until);
        self.status = say!("drive.running-until", says);
    }

    pub(crate) fn tick(&mut self, passed: Duration, turns_most: u32) {
        if self.session.is_rerunning() {
            return self.advance_rerun(turns_most);
        }
        match self.pace.clone() {
            Pace::Still => self.catch_up(),
            Pace::Playing(shown) if self.step_kind().tick(self, shown, passed) => {}
            Pace::Playing(shown) if pacing::is_by_events(self) => {
                if let Err(ended) = pacing::tick(self, shown, passed, turns_most) {
                    self.end(&ended);
                }
            }
            Pace::Playing(shown) => {
                let until = Pace::after(shown, passed, self.speed);
                self.pace = Pace::Playing(until);
                for _ in 0..turns_most {
                    if !self.session.has_action_here() && self.engine().next_at().is_none_or(|at| at > until)
                    {
                        // Nothing is due yet. Where nothing is left, the next attempt says so.
                        if self.engine().next_at().is_some() {
                            return;
                        }
                    }
                    if let Err(ended) = self.advance() {
                        return self.end(&ended);
                    }
                }
                // There was more to do than may be done at once: what is shown waits for the run.
                self.pace = Pace::Playing(self.engine().now().max(shown));
            }
            Pace::Until(until) => self.tick_until(&until, turns_most),
            Pace::Planned(playing) => self.tick_planned(playing, passed),
            Pace::Towards(journey) if self.trace().len() >= MAX_EVENTS && journey.is_of_link() => {
                self.pace = Pace::Still;
                self.notice(say!(
                    "drive.this-link-leads-to",
                    turn = journey.to.turn,
                    events = self.trace().len(),
                    here = self.position().turn
                ));
                self.status = screen::last_turn(self);
                self.note_stop();
            }
            Pace::Towards(journey) => self.tick_towards(journey, turns_most),
        }
    }

    fn tick_until(&mut self, until: &Until, turns_most: u32) {
        for _ in 0..turns_most {
            let first = EventId(self.trace().len() as u32);
            if let Err(ended) = self.advance() {
                if until.is_about_claims() && self.is_claim_broken() {
                    return self.find_broken();
                }
                if *until != Until::End {
                    let says = until.says(|node| self.shown_name(node).to_owned());
                    self.pace = Pace::Still;
                    self.status = say!("drive.it-did-not-come", ended, says);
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
                self.status = screen::last_turn(self);
                self.view.selection = Selection::Event(event);
                return self.note_stop();
            }
        }
    }

    fn is_claim_broken(&self) -> bool {
        is_any_broken(self.findings().iter().map(|finding| finding.verdict))
    }

    /// A claim was broken in one of the last turns: goes back and finds in which.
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
            self.status = say!("drive.broken", says);
            self.view.selection = event.map_or(Selection::Nothing, Selection::Event);
        }
        self.note_stop();
    }

    fn end(&mut self, ended: &Ended) {
        self.pace = Pace::Still;
        if !self.guide().is_shown {
            self.step_kind().run_changed(self);
        }
        self.status = ended.to_string();
        self.note_stop();
    }
}
