//! A live figure whose space-time diagram is not simulated. The reader can only select its events.

use std::sync::Arc;

use lightcone_analysis::Causality;
use lightcone_course::lesson::{Figure, Lesson};
use lightcone_diagram::event_diagram::Layout;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;

use super::{FigureMsg, FigureView};
use crate::logic::hand_in::format::problems::Learner;
use crate::logic::hand_in::problems;
use crate::logic::screens::practice;
use crate::presentation::picture::{Interactive, log_figure};

/// A diagram and its selected event.
pub(super) struct LiveDiagram {
    source: Source,
    selected: Option<EventId>,
}

enum Source {
    /// A diagram written in the figure notation.
    Figure(Arc<Figure>),
    /// The solution of a practice problem.
    Problem(Box<Layout>, Causality),
}

impl LiveDiagram {
    /// Returns `None` unless the step at `index` has such a diagram. `width` is in pixels.
    pub(super) fn of_step(lesson: &Lesson, index: usize, width: f64) -> Option<Self> {
        let Some(spec) = lesson.steps.get(index)?.task.problem() else {
            let figure = lesson.steps[index].task.figure()?;
            return Some(Self { source: Source::Figure(Arc::clone(figure)), selected: figure.select });
        };
        let step = &lesson.steps[index].id;
        let problem = problems::pose(spec, (lesson.id, step), Learner::of_variant(0)).ok()?;
        let (layout, causality) = practice::key_layout(&problem, width)?;
        Some(Self { source: Source::Problem(Box::new(layout), causality), selected: None })
    }

    pub(super) fn of_trace(trace: Trace) -> Self {
        Self { source: Source::Figure(Arc::new(Figure::plain(trace))), selected: None }
    }

    pub(super) fn update(&mut self, msg: &FigureMsg) {
        let (events, initial) = match &self.source {
            Source::Figure(figure) => (figure.trace.len(), figure.select),
            Source::Problem(layout, _) => (layout.figure.events.len(), None),
        };
        match msg {
            FigureMsg::Select(event) => self.selected = event.filter(|it| it.index() < events),
            FigureMsg::Reset => self.selected = initial,
            _ => {}
        }
    }

    pub(super) fn view(&self, size: (f64, f64), is_phone: bool) -> FigureView {
        let picture = match (&self.source, self.selected) {
            (Source::Figure(figure), selected) => {
                log_figure::interactive(&figure.trace, size, is_phone, figure.clock, selected)
            }
            (Source::Problem(layout, _), None) => Interactive::of_layout(layout),
            (Source::Problem(layout, causality), Some(event)) => {
                let mut layout = Layout::clone(layout);
                // The solution's colours would be mistaken for those of the past and future.
                layout.figure.events.iter_mut().for_each(|dot| (dot.tone, dot.ring) = (None, None));
                layout.figure.select(causality, event.index());
                Interactive::of_layout(&layout)
            }
        };
        FigureView { picture, selected: self.selected, ..FigureView::default() }
    }
}
