//! Tracks which instrument (a specialised view of one kind of state) is shown and which are offered, and
//! turns drags of their handles into messages.

use lightcone_course::lesson::ShownRun;
use lightcone_course::scenes;
use lightcone_diagram::Hit;
use lightcone_diagram::instruments::{self, DialState, Effect, InstrumentKind, InstrumentSpec};
use lightcone_engine::base::Duration;
use lightcone_engine::sim::NodeCard;

use crate::logic::queries::subject::Subject;
pub use crate::state::msg::view::InstrumentMsg;
use crate::state::page::instrument::InstrumentState;
use crate::state::titles;
use crate::{Model, Msg, NetworkMsg, Panel, ViewAs};

/// The maximum number of nodes in a run for the specialised views (instruments) to read node state. In larger
/// runs they get none.
const MAX_NODES: usize = 100;

/// A timeline of client calls. It is the default specialised view (instrument) for a program that has a
/// client workload.
static CALLS: InstrumentSpec = InstrumentSpec::of(InstrumentKind::History);

/// Returns the message to send when a drag handle with this `effect` is set to `value`.
pub fn message(effect: &Effect, value: i64) -> Msg {
    match effect {
        Effect::Dial(name) => Msg::Dial(name.clone(), value),
        Effect::Delay(name) => Msg::Network(NetworkMsg::Delay(*name, Duration(value.max(0).unsigned_abs()))),
        Effect::View(name) => Msg::Instrument(InstrumentMsg::Move(name.clone(), value)),
    }
}

/// Returns whether the panel with a message's fields is open. The panel also lets the user drop the message.
pub fn shows_fields(model: &Model) -> bool {
    matches!(model.page.instrument.pointed, Some(Hit::Message(..)))
}

/// Returns whether the user is experimenting freely with a cluster, and has selected the view that draws its
/// servers as discs.
pub(crate) fn shows_free_cluster(model: &Model) -> bool {
    model.guide().is_cluster() && model.instrument().is_some_and(|spec| spec.kind == InstrumentKind::Cluster)
}

impl Model {
    /// Returns the displayed instrument, if any. There is none in a node's view, because it would reveal what
    /// that node cannot know.
    pub fn instrument(&self) -> Option<&InstrumentSpec> {
        let state = &self.page.instrument;
        let chosen = state.chosen.as_ref().filter(|it| it.1 == Subject::of(self).name()).map(|it| &it.0);
        let spec = chosen.or_else(|| self.workload().filter(|_| !state.has_chosen_lanes).map(|_| &CALLS))?;
        let is_covered =
            [Panel::World, Panel::Table, Panel::Measures].iter().any(|it| self.page.is_open(*it));
        (!is_covered && self.can_show_instruments()).then_some(spec)
    }

    /// Returns the specialised views (instruments) that the user can select. A lesson step offers only its
    /// own view. The cluster playground also offers those that its scene declares. The Lab screen offers
    /// every view that suits the run, but a protocol offers only its lesson's view until *Tools* is open.
    pub fn offered_instruments(&self) -> Vec<InstrumentSpec> {
        if !self.can_show_instruments() {
            return Vec::new();
        }
        if self.workload().is_some() {
            return vec![CALLS.clone()];
        }
        let is_own = |shown: &ShownRun| shown.spec.scene.id == self.scene().id;
        let subject = Subject::of(self);
        let is_step = subject.can_run() && self.pictured_run().is_some_and(is_own);
        let of_step = self.guide().picture().filter(|_| is_step).and_then(|it| it.instrument.clone());
        let of_step = self.run_kind().picture().map_or(of_step, |picture| picture.instrument.clone());
        if self.features().has_few_controls && !self.page.is_open(Panel::Tools) {
            return of_step.into_iter().collect();
        }
        let declared = || subject.scene().map(scenes::instruments).unwrap_or_default();
        if self.guide().is_shown && subject.has_steps() {
            return of_step
                .into_iter()
                .chain(self.guide().is_cluster().then(declared).into_iter().flatten())
                .collect();
        }
        let declared = declared();
        let cards = self.declared_cards();
        let offer = |kind| {
            let given = of_step.iter().chain(&declared).find(|spec| spec.kind == kind).cloned();
            given.or_else(|| instruments::fits(kind, self.trace(), &cards).then(|| InstrumentSpec::of(kind)))
        };
        InstrumentKind::ALL.into_iter().filter_map(offer).collect()
    }

    /// Shows an instrument with its handles reset, or only the space-time diagram if `spec` is `None`.
    pub(crate) fn show_instrument(&mut self, spec: Option<InstrumentSpec>) {
        let chosen = spec.map(|spec| (spec, Subject::of(self).name().to_owned()));
        self.page.instrument = InstrumentState { chosen, ..InstrumentState::default() };
    }

    /// Picks a suitable view after the user toggles `fault` on the Lab screen. `is_held` means that the fault
    /// is now off. Enabling the bandwidth fault shows the queue view, if the Tools panel is open. The next
    /// toggle returns to the space-time diagram, where its effect is visible.
    pub(crate) fn follow_switch(&mut self, fault: &str, is_held: bool) {
        if self.is_guided() || self.features().has_few_controls {
            return;
        }
        let queue = InstrumentSpec::of(InstrumentKind::Queue);
        if fault == "bandwidth" && !is_held {
            if self.instrument().is_none()
                && self.page.is_open(Panel::Tools)
                && instruments::fits(queue.kind, self.trace(), &self.declared_cards())
            {
                self.show_instrument(Some(queue));
            }
        } else if self.instrument() == Some(&queue) {
            self.show_instrument(None);
        }
    }

    pub(crate) fn update_instrument(&mut self, msg: InstrumentMsg) {
        match msg {
            InstrumentMsg::Show(kind) => {
                let spec = self.offered_instruments().into_iter().find(|spec| Some(spec.kind) == kind);
                for panel in [Panel::World, Panel::Table, Panel::Measures] {
                    self.page.set(panel, false);
                }
                self.show_instrument(spec);
                self.page.instrument.has_chosen_lanes = kind.is_none();
            }
            InstrumentMsg::Move(name, value) => _ = self.page.instrument.positions.insert(name, value),
            InstrumentMsg::Point(hit) => self.page.instrument.pointed = hit,
        }
    }

    /// Returns each node's state panel (card) at the displayed time, with all the fields that the node's
    /// program declares.
    pub(crate) fn declared_cards(&self) -> Vec<NodeCard> {
        let engine = Subject::of(self).engine().filter(|_| self.trace().nodes() <= MAX_NODES);
        engine.map(|engine| engine.cards(self.shown_now())).unwrap_or_default()
    }

    /// Returns the value and range of the parameter `name`, for drawing its drag handle. During a lesson
    /// step, the handle can move only if the step lists the parameter in its `controls`, so that dragging
    /// cannot bypass the step's restrictions.
    pub(crate) fn dial_state(&self, name: &str) -> Option<DialState> {
        let spec = self.spec();
        let (owner, dial) = spec.find_dial(name).ok().filter(|_| Subject::of(self).can_run())?;
        let value = spec.all_settings().dial(owner, dial);
        let is_control =
            self.present_run().is_some_and(|it| it.controls.settings.iter().any(|own| own == name));
        Some(DialState {
            title: titles::dial(owner, dial).to_owned(),
            value,
            shown: titles::dial_value(owner, dial, value),
            range: self.guide().range(name).map_or((dial.least, dial.most), |range| (range.min, range.max)),
            is_movable: !self.guide().is_shown || is_control && !self.has_open_question(),
        })
    }

    /// Returns whether a lesson or quiz question is waiting for an answer.
    pub(crate) fn has_open_question(&self) -> bool {
        self.is_asking() && self.guide().asks() || self.open_question().is_some()
    }

    fn can_show_instruments(&self) -> bool {
        self.view.view_as == ViewAs::Outside
            && self.view.beside.rivals.is_empty()
            && self.open_question().is_none()
    }
}
