//! A live figure of a protocol's scenario. It plays from one key event to the next, and shows their captions.

use lightcone_course::lesson::chapter::Control;
use lightcone_course::scenes;
use lightcone_engine::base::Duration;
use lightcone_words::{say, translate};

use super::{ControlView, FigureMsg, FigureView};
use crate::logic::address::route::{ProtocolRoute, ProtocolRun, Route};
use crate::logic::lab::{address, protocol, scenario};
use crate::logic::queries::Caption;
use crate::presentation::picture::PictureCache;
use crate::{LessonMsg, Model, Msg, Selection};

/// More real time than playback takes to reach the next key event. Only there does a pause have a caption.
const UNTIL_KEY_EVENT: Duration = Duration::secs(60);

/// The scenario of a live figure.
pub(super) struct LiveScenario {
    model: Model,
    cache: PictureCache,
    control: Option<ControlView>,
    /// The addresses of the scenarios that the reader can choose.
    routes: Vec<ProtocolRoute>,
    /// The indices of the initial and the current scenario in `routes`.
    initial: usize,
    chosen: usize,
}

impl LiveScenario {
    /// Returns `None` unless `fragment` is the address of a scenario.
    pub(super) fn new(fragment: &str, control: Option<&Control>) -> Option<Self> {
        let Route::Protocol(route) = Route::parse(fragment, &|_| None) else { return None };
        let Some(ProtocolRun::Scenario(own)) = &route.run else { return None };
        let offered = address::check(&route).ok()?.scenarios();
        let ids = match control {
            Some(Control::Scenarios(ids)) if ids.contains(own) => &ids[..],
            _ => std::slice::from_ref(own),
        };
        let headings =
            Vec::from_iter(ids.iter().filter_map(|id| offered.iter().find(|it| it.id == id.as_str())));
        let routes = headings
            .iter()
            .map(|it| ProtocolRoute { run: Some(ProtocolRun::Scenario(it.id.to_string())), ..route.clone() });
        let names = headings.iter().map(|it| translate(&it.name).to_owned());
        let initial = headings.iter().position(|it| it.id == own.as_str())?;
        let mut model = Model::new(scenes::OPENING);
        model.update(Msg::Guide(LessonMsg::Calm(true)));
        let mut live = Self {
            model,
            cache: PictureCache::still(),
            control: (headings.len() > 1).then(|| ControlView::Scenarios((0..).zip(names).collect())),
            routes: routes.collect(),
            initial,
            chosen: initial,
        };
        live.open(initial);
        Some(live)
    }

    pub(super) fn control(&self) -> Option<&ControlView> {
        self.control.as_ref()
    }

    /// Shows the scenario with the given index at its first key event.
    fn open(&mut self, index: usize) {
        let Some(route) = self.routes.get(index) else { return };
        if address::open(&mut self.model, route).is_ok() {
            self.chosen = index;
            self.cache = PictureCache::still();
        }
    }

    pub(super) fn update(&mut self, msg: &FigureMsg) {
        match *msg {
            FigureMsg::Play if !protocol::is_at_verdict(&self.model) => self.play_on(),
            FigureMsg::Play | FigureMsg::Replay => {
                protocol::stop_after(&mut self.model, 0);
                self.play_on();
            }
            FigureMsg::Pause => self.tick(UNTIL_KEY_EVENT),
            FigureMsg::Tick(passed) => self.tick(passed),
            FigureMsg::Seek(fraction) => {
                let turns = scenario::key_turns(&self.model);
                match turns.get((fraction * turns.len() as f64).round() as usize) {
                    Some(&turn) => protocol::stop_after(&mut self.model, turn),
                    None => {
                        protocol::stop_after(&mut self.model, 0);
                        protocol::show_verdict(&mut self.model);
                    }
                }
            }
            FigureMsg::Set(value) => self.open(usize::try_from(value).unwrap_or(usize::MAX)),
            FigureMsg::Select(event) => {
                self.tick(UNTIL_KEY_EVENT);
                let event = event.filter(|it| it.index() < self.model.trace().len());
                self.model.view.selection = event.map_or(Selection::Nothing, Selection::Event);
            }
            FigureMsg::Reset => self.open(self.initial),
            FigureMsg::Drag(..) => {}
        }
        if matches!(msg, FigureMsg::Play | FigureMsg::Replay | FigureMsg::Seek(_)) {
            self.model.view.selection = Selection::Nothing;
        }
        if protocol::is_at_verdict(&self.model) {
            // The cache remembers where labels were, so the last frame would depend on the way to it.
            self.cache = PictureCache::still();
        }
    }

    fn tick(&mut self, passed: Duration) {
        self.model.dispatch(Msg::Tick { passed, turns_most: u32::MAX });
    }

    /// Plays up to the next key event, or else to the verdict.
    fn play_on(&mut self) {
        let here = self.model.position().turn;
        let next = scenario::key_turns(&self.model).into_iter().find(|turn| *turn > here);
        protocol::play_on_to(&mut self.model, next);
    }

    pub(super) fn view(&mut self, size: (f64, f64), is_phone: bool) -> FigureView {
        let model = &self.model;
        let turns = scenario::key_turns(model);
        let reached = turns.iter().rposition(|turn| *turn <= model.position().turn).unwrap_or(0);
        let is_at_end = protocol::is_at_verdict(model);
        FigureView {
            picture: self.cache.interactive(model, size, is_phone),
            value: self.chosen as i64,
            progress: Some(if is_at_end { 1.0 } else { reached as f64 / turns.len().max(1) as f64 }),
            key_events: turns.len(),
            time: super::format_time(model.shown_now(), protocol::end(model).unwrap_or_default()),
            is_playing: model.is_moving(),
            selected: super::selected(model),
            narration: narration(model),
            is_blocked: is_at_end && protocol::is_blocked(model),
            address: self.routes.get(self.chosen).map(ProtocolRoute::to_fragment),
        }
    }
}

/// Returns the Lab's caption. A figure has no list of properties, so a passing verdict names them.
fn narration(model: &Model) -> Option<Caption> {
    let mut caption = protocol::caption(model)?;
    if let Some(news) = caption.text.strip_suffix(say!("protocol.all-hold")) {
        let names =
            Vec::from_iter(protocol::properties(model).iter().map(|it| translate(&it.name))).join(", ");
        caption.text = format!("{news}{}", say!("protocol.these-hold", names));
    }
    Some(caption)
}
