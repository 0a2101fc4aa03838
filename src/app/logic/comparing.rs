//! Handles the messages for comparing the current run with up to five others: branches, runs with other seeds
//! or settings, linked runs, or executions in a log.
//!
//! The compared runs are listed in the view, so that they are part of links and can be undone.
//! `ComparedRuns` executes them, except for a [pinned](crate::lab::pin) run.

mod sources;

use std::sync::Arc;

use crate::Panel;
use crate::logic::queries;
use crate::logic::queries::subject::Subject;
use crate::state::comparing::run::ComparedRun;
pub(crate) use crate::state::comparing::run::rewind;
pub(crate) use crate::state::comparing::spec::{Beside, ComparedRunSource, ComparedRunSpec, MAX_BESIDE};
use crate::state::comparing::spec::{CompareTarget, PINNED};
use crate::state::model::Model;
use crate::state::msg::view::Comparing;
use crate::state::session::playback::Pace;
use crate::state::view::{Axis, Selection, View, ViewAs};
use lightcone_analysis::{Comparison, Standing};
use lightcone_diagram::Look;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

/// Returns the time axis for showing runs side by side. An outside observer gets the causal axis, which
/// aligns equal events across runs. From a single node's perspective, only its wall clock is available.
const fn axis_beside(view_as: ViewAs) -> Axis {
    match view_as {
        ViewAs::Outside => Axis::Causal,
        ViewAs::Node(..) => Axis::Wall,
    }
}

impl Model {
    /// Switches the perspective to that of an outside observer or a single node. If runs are being compared
    /// on the default time axis, also switches to the new perspective's default axis.
    pub(crate) fn view_as(&mut self, view_as: ViewAs) {
        let before = std::mem::replace(&mut self.view.view_as, view_as);
        if !self.others().is_empty() && self.view.axis == axis_beside(before) {
            self.view.axis = axis_beside(view_as);
        }
        self.announce(queries::whose_view(self));
    }

    /// Returns the runs being compared with the current one, in order.
    pub fn others(&self) -> &[ComparedRun] {
        self.compared.all()
    }

    /// Returns the pinned run, if any. It needs a protocol or a drawing whose time runs rightwards, and is otherwise
    /// one of the [`others`](Self::others).
    pub(crate) fn pinned(&self) -> Option<&Arc<ComparedRunSpec>> {
        let [only] = &self.view.beside.rivals[..] else { return None };
        (only.name == PINNED && self.protocol.is_some() && !self.view.look.is_vertical).then_some(only)
    }

    /// Returns the comparison between the current run (on the left) and the compared run with this index.
    /// Long runs are compared incrementally on each tick, so this is `None` until that has finished.
    pub fn comparison(&self, index: usize) -> Option<&Comparison> {
        self.compared.comparison(index, self.trace())
    }

    /// Returns whether the runs are short enough to be compared immediately, even during playback.
    pub fn are_short(&self) -> bool {
        self.compared.are_short(self.trace())
    }

    /// Returns whether playback is paused and an incremental comparison of long runs is unfinished.
    pub fn is_comparing(&self) -> bool {
        self.pace == Pace::Still && self.compared.is_pending(self.trace())
    }

    /// Performs one slice of the incremental comparison of long runs.
    pub(crate) fn advance_comparison(&mut self) {
        let is_done = self.compared.compare_slice(self.session.trace());
        if is_done && !self.is_comparing() && self.status.text() == self.comparing_status() {
            self.announce(queries::compared(self));
        }
    }

    /// Returns the status message shown while long runs are being compared.
    fn comparing_status(&self) -> String {
        let names: Vec<&str> = self.others().iter().map(ComparedRun::name).collect();
        say!("comparing.comparing-this-run-with", names = names.join(", "))
    }

    /// Returns the status message for the comparison: its result, or that it is still in progress.
    fn comparison_status(&self) -> String {
        if self.is_comparing() { self.comparing_status() } else { queries::compared(self) }
    }

    /// Returns the view settings, such as the selection, for drawing the compared run `index`. They are
    /// derived from the main run's settings by mapping nodes by name and events to their counterparts.
    pub fn other_view(&self, index: usize) -> Option<View> {
        let (other, comparison) = (self.others().get(index)?, self.comparison(index)?);
        let names = other.trace().names();
        let node = |node: NodeId| {
            let index = names.iter().position(|name| name == self.name(node))?;
            Some(NodeId(index as u16))
        };
        let event = |event: EventId| match comparison.left(event) {
            Standing::Same(there) | Standing::Alike(there) => Some(there),
            Standing::Unique => None,
        };
        let drawn = self.view.drawn_look();
        let Look { talks_with, groups, .. } = &drawn;
        let groups = groups.iter().map(|group| group.iter().filter_map(|id| node(*id)).collect());
        let selection = match self.view.selection {
            _ if other.chosen().is_some() => Selection::Nothing,
            Selection::Event(here) => event(here).map_or(Selection::Nothing, Selection::Event),
            Selection::Node(here) => node(here).map_or(Selection::Nothing, Selection::Node),
            Selection::Message(here) => {
                let sent = self.trace().sent(here).and_then(event);
                let there = sent.and_then(|sent| other.trace().message(sent));
                there.map_or(Selection::Nothing, Selection::Message)
            }
            Selection::Nothing => Selection::Nothing,
        };
        Some(View {
            view_as: match self.view.view_as {
                ViewAs::Node(id, sight) => node(id).map_or(ViewAs::Outside, |id| ViewAs::Node(id, sight)),
                ViewAs::Outside => ViewAs::Outside,
            },
            lanes: self.view.drawn_lanes().into_iter().filter_map(node).collect(),
            look: Look { talks_with: talks_with.and_then(node), groups: groups.collect(), ..drawn },
            selection: other.chosen().map_or(selection, Selection::Event),
            second: self.view.second.and_then(event),
            cut: None,
            beside: Beside::default(),
            ..self.view.clone()
        })
    }

    pub(crate) fn compare(&mut self, change: Comparing) {
        match change {
            Comparing::With(target) => match self.sources_of(&target) {
                Ok(sources) => {
                    if target == CompareTarget::Current || self.pinned().is_some() {
                        self.stop_comparing();
                    }
                    self.compare_with(sources);
                }
                Err(why) => self.announce(format!("{} {why}", say!("comparing.refused"))),
            },
            Comparing::Select(place, there) => self.select_there(place, there),
            Comparing::Drop(place) if self.others().len() > 1 => {
                if place < self.others().len() {
                    let gone = self.view.beside.rivals.remove(place);
                    self.announce(say!("comparing.is-put-away", name = gone.name));
                }
            }
            Comparing::Drop(_) | Comparing::Stop => self.stop_comparing(),
        }
    }

    fn stop_comparing(&mut self) {
        let was_pinned = self.pinned().is_some();
        let beside = std::mem::take(&mut self.view.beside);
        if beside.rivals.is_empty() {
            return;
        }
        if !was_pinned && self.view.axis == axis_beside(self.view.view_as) {
            self.view.axis = beside.axis;
        }
        self.announce(say!("comparing.one-run-is-shown"));
    }

    fn compare_with(&mut self, sources: Vec<(String, ComparedRunSource)>) {
        if self.view.beside.rivals.is_empty() {
            self.view.beside.axis = self.view.axis;
        }
        let is_full = self.view.beside.rivals.len() >= MAX_BESIDE;
        let mut has_come = false;
        for (name, run) in sources {
            has_come |= self.view.beside.add(name, run);
        }
        if !has_come && is_full {
            self.announce(format!(
                "{} {}",
                say!("comparing.refused"),
                say!("comparing.no-room", count = MAX_BESIDE + 1)
            ));
            return;
        }
        if self.pinned().is_some() {
            for panel in [Panel::World, Panel::Table, Panel::Measures] {
                self.page.set(panel, false);
            }
            self.announce(say!("pin.done"));
            return;
        }
        self.update(crate::Msg::Pause);
        self.view.axis = axis_beside(self.view.view_as);
        self.sync_compared_runs();
        self.announce(self.comparison_status());
    }

    /// Updates the set of compared runs to match the list in the view.
    pub(crate) fn sync_compared_runs(&mut self) {
        if self.pinned().is_some() {
            self.compared.clear(None);
        } else if self.compared.set(&mut self.view.beside.rivals, &self.session, self.log.as_mut()) {
            self.keep_up();
        }
    }

    /// Selects an event in a compared run, and also in the current run if it has a counterpart there.
    fn select_there(&mut self, index: usize, there: EventId) {
        let standing = self.comparison(index).map(|comparison| comparison.right(there));
        match standing {
            Some(Standing::Same(here) | Standing::Alike(here)) => {
                self.update(crate::Msg::Select(Selection::Event(here)));
            }
            Some(Standing::Unique) => {
                self.view.selection = Selection::Nothing;
                self.compared.select(index, there);
                self.announce(
                    queries::comparison(self, index)
                        .and_then(|comparison| comparison.chosen)
                        .unwrap_or_default(),
                );
            }
            None => {}
        }
    }

    /// Moves the compared runs towards the current run's time. Executions from an imported log do not move.
    pub(crate) fn keep_up(&mut self) {
        if Subject::of(self).can_run() {
            self.compared.keep_up(&self.session);
        }
    }

    /// Continues advancing any compared runs that lag behind, and compares them once they have caught up.
    pub(crate) fn catch_up(&mut self) {
        if self.compared.is_behind() {
            self.keep_up();
            if !self.compared.is_behind() {
                self.announce(self.comparison_status());
            }
        } else if self.is_comparing() {
            self.advance_comparison();
        }
    }
}
