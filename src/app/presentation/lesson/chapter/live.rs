//! A chapter's live figure: a solved lesson step, a protocol's scenario or a diagram, which the reader can
//! play, rewind and change.
//!
//! Each figure has a private [`Model`], which cannot reach the browser's storage, so it changes no progress.

mod control;
mod diagram;
mod run;
mod scenario;

use lightcone_course::lesson::chapter::{ChapterFigure, FigureSource};
use lightcone_course::lesson::{Lesson, Task};
use lightcone_diagram::Drawing;
use lightcone_diagram::instruments::Effect;
use lightcone_engine::base::{Duration, EventId, TrueTime};
use lightcone_engine::sim::Trace;

pub use self::control::ControlView;
use self::diagram::LiveDiagram;
use self::run::LiveRun;
use self::scenario::LiveScenario;
use crate::logic::queries::Caption;
use crate::presentation::picture::Interactive;
use crate::state::msg::lesson::BeatMsg;
use crate::{LessonMsg, Model, Msg, Selection};

/// An input to a live figure.
#[derive(Clone, Debug, PartialEq)]
pub enum FigureMsg {
    /// Plays from the current position, or from the start if the figure is at its end. A scenario pauses at
    /// its next key event.
    Play,
    /// Plays from the start, quickly, to show how the result of a change comes about.
    Replay,
    /// Pauses playback. A scenario first skips to its next key event.
    Pause,
    /// Advances playback by the real time that has passed.
    Tick(Duration),
    /// Pauses at this fraction of the playback, from 0 to 1.
    Seek(f64),
    /// Sets the value of the figure's control, and shows the result.
    Set(i64),
    /// Moves a handle in the picture to a value, and shows the result.
    Drag(Effect, i64),
    /// Shows an event's causal past and future, or no event's.
    Select(Option<EventId>),
    /// Restores the first frame.
    Reset,
}

/// The view-model of a live figure.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FigureView {
    /// The picture, with only the handles that belong to the figure's control.
    pub picture: Interactive,
    /// The control's value.
    pub value: i64,
    /// The fraction of the playback that has passed, or `None` if there is nothing to play.
    pub progress: Option<f64>,
    /// The number of a scenario's key events, or 0. They and the end are then the only positions of a seek.
    pub key_events: usize,
    /// The displayed simulation time, formatted.
    pub time: String,
    /// Whether the figure is playing.
    pub is_playing: bool,
    /// The event whose past and future are shown, if any.
    pub selected: Option<EventId>,
    /// The caption of a scenario's key event, or the headline at its end.
    pub narration: Option<Caption>,
    /// Whether the failure that `narration` reports is a blocked property, and not a violated one.
    pub is_blocked: bool,
    /// The address of the displayed scenario in the Lab.
    pub address: Option<String>,
}

/// A figure that can be played and changed.
pub struct LiveFigure {
    content: Content,
    size: (f64, f64),
    is_phone: bool,
}

enum Content {
    Run(Box<LiveRun>),
    Scenario(Box<LiveScenario>),
    Diagram(Box<LiveDiagram>),
}

impl LiveFigure {
    fn new(content: Content, figure: &ChapterFigure, is_phone: bool) -> Self {
        Self { content, size: super::size(figure, is_phone), is_phone }
    }

    /// Solves the figure's step. Returns `None` if the lesson has no such step, or if the step is a puzzle or a
    /// practice problem without a space-time diagram.
    pub fn of_step(lesson: &Lesson, figure: &ChapterFigure, is_phone: bool) -> Option<Self> {
        let index = super::index_of(lesson, figure)?;
        if matches!(lesson.steps[index].task, Task::Puzzle(_) | Task::Problem(_) | Task::Figure(_)) {
            let diagram = LiveDiagram::of_step(lesson, index, super::size(figure, is_phone).0)?;
            return Some(Self::new(Content::Diagram(Box::new(diagram)), figure, is_phone));
        }
        let mut model = Model::new(lesson.scene);
        model.update(Msg::Guide(LessonMsg::Show(true)));
        model.update(Msg::Guide(LessonMsg::Calm(true)));
        model.begin_lesson(control::with_range(lesson, index, figure.control.as_ref()), Some(index));
        if lesson.steps.get(index)?.run.is_some() {
            model.update(Msg::Guide(LessonMsg::Beat(BeatMsg::Skip)));
            model.play_to_result();
        }
        Some(Self::new(Content::Run(Box::new(LiveRun::new(model, figure))), figure, is_phone))
    }

    /// Opens the figure's scenario. Returns `None` if there is no such scenario.
    pub fn of_scenario(figure: &ChapterFigure, is_phone: bool) -> Option<Self> {
        let FigureSource::Scenario(address) = &figure.source else { return None };
        let scenario = LiveScenario::new(address, figure.control.as_ref())?;
        Some(Self::new(Content::Scenario(Box::new(scenario)), figure, is_phone))
    }

    /// Shows `trace`, which has been parsed from the figure's notation.
    pub fn of_diagram(trace: Trace, figure: &ChapterFigure, is_phone: bool) -> Self {
        Self::new(Content::Diagram(Box::new(LiveDiagram::of_trace(trace))), figure, is_phone)
    }

    /// Returns the figure's control, or `None` if it has none or the declared one does not apply.
    pub fn control(&self) -> Option<&ControlView> {
        match &self.content {
            Content::Run(run) => run.control(),
            Content::Scenario(scenario) => scenario.control(),
            Content::Diagram(_) => None,
        }
    }

    /// Applies an input. One that does not apply to this figure is ignored.
    pub fn update(&mut self, msg: FigureMsg) {
        match &mut self.content {
            Content::Run(run) => run.update(msg),
            Content::Scenario(scenario) => scenario.update(&msg),
            Content::Diagram(diagram) => diagram.update(&msg),
        }
    }

    /// Draws the figure in its current state.
    pub fn view(&mut self) -> FigureView {
        match &mut self.content {
            Content::Run(run) => run.view(self.size, self.is_phone),
            Content::Scenario(scenario) => scenario.view(self.size, self.is_phone),
            Content::Diagram(diagram) => diagram.view(self.size, self.is_phone),
        }
    }

    /// Draws the last frame of an unchanged figure, for a printout, and returns to the first.
    pub fn last_frame(&mut self) -> Drawing {
        self.update(FigureMsg::Seek(1.0));
        let drawing = self.view().picture.drawing;
        self.update(FigureMsg::Reset);
        drawing
    }
}

/// Formats the time `now`, in milliseconds if the run's `end` is within a second.
fn format_time(now: TrueTime, end: TrueTime) -> String {
    let tenths = now.0 / 100_000;
    if end.since_epoch() < Duration::secs(1) {
        format!("{}.{} ms", tenths / 10, tenths % 10)
    } else {
        format!("{}.{:03} s", tenths / 10_000, tenths / 10 % 1_000)
    }
}

fn selected(model: &Model) -> Option<EventId> {
    if let Selection::Event(event) = model.view.selection { Some(event) } else { None }
}
