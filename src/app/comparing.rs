//! Routes the comparison with up to five other runs: branches, other seeds, settings or links, or executions of a log.
//!
//! The view names them, so that they are in the link and can be undone. [`ComparedRuns`] runs them.

mod run;
mod runs;
mod spec;

pub use self::run::ComparedRun;
pub(crate) use self::run::rewind;
pub(crate) use self::runs::ComparedRuns;
pub use self::spec::{Beside, CompareTarget, ComparedRunSource, ComparedRunSpec, MAX_BESIDE};
use crate::model::Model;
use crate::playback::Pace;
use crate::screen;
use crate::subject::Subject;
use crate::view::{Axis, Selection, View, ViewAs};
use lightcone_analysis::{Comparison, Standing};
use lightcone_diagram::Look;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

/// What the learner does with other runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Comparing {
    /// Show this run, or these, beside the present one and those that stand there.
    With(CompareTarget),
    /// Select an event of the run at this place, and what it is in the present one.
    Select(usize, EventId),
    /// Put the run at this place away.
    Drop(usize),
    /// Show the present run alone again.
    Stop,
}

/// Along causes, what is the same in all runs stands at the same place; but a node has nothing but its clock.
const fn axis_beside(view_as: ViewAs) -> Axis {
    match view_as {
        ViewAs::Outside => Axis::Causal,
        ViewAs::Node(..) => Axis::Wall,
    }
}

impl Model {
    /// Looks with other eyes. Where runs stand side by side, these have an axis of their own.
    pub(crate) fn view_as(&mut self, view_as: ViewAs) {
        let before = std::mem::replace(&mut self.view.view_as, view_as);
        if !self.others().is_empty() && self.view.axis == axis_beside(before) {
            self.view.axis = axis_beside(view_as);
        }
        self.status = screen::whose_view(self);
    }

    /// The runs beside the present one, in order.
    pub fn others(&self) -> &[ComparedRun] {
        self.compared.all()
    }

    /// How the present run (the left one) and the one at this place stand to one another. Long runs are compared while
    /// the model takes ticks, and till then there is nothing to say.
    pub fn comparison(&self, place: usize) -> Option<&Comparison> {
        self.compared.comparison(place, self.trace())
    }

    /// Whether the runs are so short that they are compared at once, and even while they play.
    pub fn are_short(&self) -> bool {
        self.compared.are_short(self.trace())
    }

    /// Whether long runs stand still and are not compared yet.
    pub fn is_comparing(&self) -> bool {
        self.pace == Pace::Still && self.compared.is_pending(self.trace())
    }

    /// Compares long runs for a while.
    fn go_on_comparing(&mut self) {
        let is_done = self.compared.compare_slice(self.session.trace());
        if is_done && !self.is_comparing() && self.status == self.compares() {
            self.status = screen::compared(self);
        }
    }

    /// What is said while long runs are compared.
    fn compares(&self) -> String {
        let names: Vec<&str> = self.others().iter().map(ComparedRun::name).collect();
        say!("comparing.comparing-this-run-with", names = names.join(", "))
    }

    /// What is said of the runs that are compared: how they stand to one another, or that it is being found out.
    fn says_compared(&self) -> String {
        if self.is_comparing() { self.compares() } else { screen::compared(self) }
    }

    /// The present view, said of the run at this place: its nodes by their names, its events by what they are there.
    pub fn other_view(&self, place: usize) -> Option<View> {
        let (other, comparison) = (self.others().get(place)?, self.comparison(place)?);
        let names = other.trace().names();
        let node = |node: NodeId| {
            let place = names.iter().position(|name| name == self.name(node))?;
            Some(NodeId(place as u16))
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
                Ok(sources) => self.compare_with(sources),
                Err(why) => self.status = format!("{} {why}", say!("comparing.refused")),
            },
            Comparing::Select(place, there) => self.select_there(place, there),
            Comparing::Drop(place) if self.others().len() > 1 => {
                if place < self.others().len() {
                    let gone = self.view.beside.rivals.remove(place);
                    self.status = say!("comparing.is-put-away", name = gone.name);
                }
            }
            Comparing::Drop(_) | Comparing::Stop => {
                if self.others().is_empty() {
                    return;
                }
                let beside = std::mem::take(&mut self.view.beside);
                if self.view.axis == axis_beside(self.view.view_as) {
                    self.view.axis = beside.axis;
                }
                self.status = say!("comparing.one-run-is-shown").to_owned();
            }
        }
    }

    fn compare_with(&mut self, sources: Vec<(String, ComparedRunSource)>) {
        self.update(crate::Msg::Pause);
        if self.view.beside.rivals.is_empty() {
            self.view.beside.axis = self.view.axis;
        }
        let is_full = self.view.beside.rivals.len() >= MAX_BESIDE;
        let mut has_come = false;
        for (name, run) in sources {
            has_come |= self.view.beside.add(name, run);
        }
        if !has_come && is_full {
            self.status = format!(
                "{} {}",
                say!("comparing.refused"),
                say!("comparing.no-room", count = MAX_BESIDE + 1)
            );
            return;
        }
        self.view.axis = axis_beside(self.view.view_as);
        self.set_beside();
        self.status = self.says_compared();
    }

    /// Makes the compared runs those that the view names.
    pub(crate) fn set_beside(&mut self) {
        if self.compared.set(&mut self.view.beside.rivals, &self.session, self.log.as_mut()) {
            self.keep_up();
        }
    }

    /// Selects an event of another run: in both, if it happened in both.
    fn select_there(&mut self, place: usize, there: EventId) {
        let standing = self.comparison(place).map(|comparison| comparison.right(there));
        match standing {
            Some(Standing::Same(here) | Standing::Alike(here)) => {
                self.update(crate::Msg::Select(Selection::Event(here)));
            }
            Some(Standing::Unique) => {
                self.view.selection = Selection::Nothing;
                self.compared.select(place, there);
                self.status = screen::comparison(self, place)
                    .and_then(|comparison| comparison.chosen)
                    .unwrap_or_default();
            }
            None => {}
        }
    }

    /// Has the compared runs follow the present one. Executions of a log stand still.
    pub(crate) fn keep_up(&mut self) {
        if Subject::of(self).can_run() {
            self.compared.keep_up(&self.session);
        }
    }

    /// Has them follow while they are behind, and compares them when they have come.
    pub(crate) fn catch_up(&mut self) {
        if self.compared.is_behind() {
            self.keep_up();
            if !self.compared.is_behind() {
                self.status = self.says_compared();
            }
        } else if self.is_comparing() {
            self.go_on_comparing();
        }
    }
}
