//! Which instrument is shown, which ones are offered, and the messages of their handles.

use std::collections::BTreeMap;

use lightcone_course::scenes;
use lightcone_diagram::Hit;
use lightcone_diagram::instruments::{self, DialState, Effect, InstrumentKind, InstrumentSpec};
use lightcone_engine::base::Duration;
use lightcone_engine::sim::NodeCard;

use crate::subject::Subject;
use crate::{Model, Msg, NetworkMsg, Panel, ViewAs, titles};

/// With more nodes than this no instrument reads the cards.
const MAX_NODES: usize = 100;

/// What a workload shows unless the learner has chosen otherwise.
static CALLS: InstrumentSpec = InstrumentSpec::of(InstrumentKind::History);

/// A change of how an instrument is looked at. The run stays as it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InstrumentMsg {
    /// Show this instrument, or the lanes alone.
    Show(Option<InstrumentKind>),
    /// Move a handle that changes only the view.
    Move(String, i64),
    /// Point at something, which stops time, or let go of it.
    Point(Option<Hit>),
}

/// The instrument's part of the page's state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct InstrumentState {
    /// The instrument, and the subject for which it was chosen.
    chosen: Option<(InstrumentSpec, String)>,
    /// Whether the learner has chosen the lanes alone.
    has_chosen_lanes: bool,
    pub(crate) positions: BTreeMap<String, i64>,
    pub(crate) pointed: Option<Hit>,
}

/// The message that gives a handle a value.
pub fn message(effect: &Effect, value: i64) -> Msg {
    match effect {
        Effect::Dial(name) => Msg::Dial(name.clone(), value),
        Effect::Delay(name) => Msg::Network(NetworkMsg::Delay(*name, Duration(value.max(0).unsigned_abs()))),
        Effect::View(name) => Msg::Instrument(InstrumentMsg::Move(name.clone(), value)),
    }
}

/// Whether a message's fields are open. They offer to lose it.
pub fn shows_fields(model: &Model) -> bool {
    matches!(model.page.instrument.pointed, Some(Hit::Message(..)))
}

/// Whether the free cluster is on screen in its own picture.
pub(crate) fn shows_free_cluster(model: &Model) -> bool {
    model.guide().is_cluster() && model.instrument().is_some_and(|spec| spec.kind == InstrumentKind::Cluster)
}

impl Model {
    /// The instrument on screen. None is shown through a node's eyes, since it would tell what the node cannot know.
    #[doc(hidden)]
    pub fn instrument(&self) -> Option<&InstrumentSpec> {
        let state = &self.page.instrument;
        let chosen = state.chosen.as_ref().filter(|it| it.1 == Subject::of(self).name()).map(|it| &it.0);
        let spec = chosen.or_else(|| self.workload().filter(|_| !state.has_chosen_lanes).map(|_| &CALLS))?;
        let is_covered =
            [Panel::World, Panel::Table, Panel::Measures].iter().any(|it| self.page.is_open(*it));
        (!is_covered && self.can_show_instruments()).then_some(spec)
    }

    /// The instruments that can be chosen: beside a step its own, in the free cluster also the scene's, and in the Lab all that fit the run.
    #[doc(hidden)]
    pub fn offered_instruments(&self) -> Vec<InstrumentSpec> {
        if !self.can_show_instruments() {
            return Vec::new();
        }
        if self.workload().is_some() {
            return vec![CALLS.clone()];
        }
        let is_own = |moment: &lightcone_course::lesson::Moment| moment.run.scene.id == self.scene().id;
        let subject = Subject::of(self);
        let is_step = subject.can_run() && self.pictured_moment().is_some_and(is_own);
        let of_step = self.guide().staging().filter(|_| is_step).and_then(|it| it.instrument.clone());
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

    /// Shows an instrument with its handles at their first places, or the lanes alone.
    pub(crate) fn show_instrument(&mut self, spec: Option<InstrumentSpec>) {
        let chosen = spec.map(|spec| (spec, Subject::of(self).name().to_owned()));
        self.page.instrument = InstrumentState { chosen, ..InstrumentState::default() };
    }

    /// With the Lab's tools, a narrow link shows its queue. The next switch leads back to the lanes, where its own harm is.
    pub(crate) fn follow_switch(&mut self, fault: &str, is_held: bool) {
        if self.is_guided() {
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

    /// Every row that the programs declare at the present.
    pub(crate) fn declared_cards(&self) -> Vec<NodeCard> {
        let engine = Subject::of(self).engine().filter(|_| self.trace().nodes() <= MAX_NODES);
        engine.map(|engine| engine.cards(self.shown_now())).unwrap_or_default()
    }

    /// A dial of the run. Beside a step only its `controls` can be moved, so that a handle allows no more than the step does.
    pub(crate) fn dial_state(&self, name: &str) -> Option<DialState> {
        let spec = self.spec();
        let (owner, dial) = spec.find_dial(name).ok().filter(|_| Subject::of(self).can_run())?;
        let value = spec.all_settings().dial(owner, dial);
        let is_control = self.present_moment().is_some_and(|it| it.controls.iter().any(|own| own == name));
        Some(DialState {
            title: titles::dial(owner, dial).to_owned(),
            value,
            shown: titles::dial_value(owner, dial, value),
            range: self
                .guide()
                .range(name)
                .map_or((dial.least, dial.most), |range| (range.least, range.most)),
            is_movable: !self.guide().is_shown || is_control && !self.has_open_question(),
        })
    }

    /// Whether a step's question, or one of a quiz, waits for its answer.
    pub(crate) fn has_open_question(&self) -> bool {
        self.is_asking() && self.guide().asks() || self.open_question().is_some()
    }

    fn can_show_instruments(&self) -> bool {
        self.view.view_as == ViewAs::Outside && self.others().is_empty() && self.open_question().is_none()
    }
}
