//! Determines whether a lesson step's picture hides facts of its run, and whether another view is on screen.
//!
//! Hiding is an option of one picture, so any other view of the same run may show what that picture omits.

use lightcone_analysis::instrument::{InstrumentKind, InstrumentSpec};
use lightcone_course::lesson::{PictureSpec, Task};

use crate::logic::lab::continued;
use crate::logic::queries::subject::Subject;
use crate::{Model, Panel, Phase};

/// The picture of an unanswered step that hides facts of its run.
#[derive(Clone, Copy)]
pub(super) struct HidingPicture<'a> {
    spec: &'a PictureSpec,
}

impl<'a> HidingPicture<'a> {
    /// Returns the picture of the current step or of its introduction, if it still hides something.
    pub(crate) fn of(model: &'a Model) -> Option<Self> {
        let guide = model.guide();
        let picture = Self { spec: &model.present_run()?.picture };
        let step = guide.lesson(model.lesson_id())?.steps.get(guide.step)?;
        let is_open = guide.is_in_beats() || guide.phase == Phase::Asked;
        let hides = if step.text.choices.is_empty() {
            // A task omits details only to stay readable, and another view may help to solve it.
            guide.task().is_goal() && (picture.spec.view_as.is_some() || picture.conceals_events())
        } else {
            (guide.is_in_beats() || matches!(guide.task(), Task::Question(_))) && picture.omits_anything()
        };
        // These choose their own picture.
        let is_replaced =
            model.shows_search_result() || model.workload().is_some() || model.open_question().is_some();
        (is_open && hides && !is_replaced && Subject::of(model).has_steps()).then_some(picture)
    }

    fn omits_anything(self) -> bool {
        self.spec.instrument.is_some()
            || self.spec.view_as.is_some()
            || self.spec.only_conversation
            || !self.spec.without.is_empty()
            || !self.spec.absent.is_empty()
    }

    /// Returns the instrument that the step displays. A node's view replaces it until the answer.
    fn instrument(self) -> Option<&'a InstrumentSpec> {
        self.spec.instrument.as_ref().filter(|_| self.spec.view_as.is_none())
    }

    /// Returns whether the instrument hides the state of some nodes, which they have from the start of the run.
    pub(super) fn conceals_state(self) -> bool {
        self.instrument().is_some_and(|spec| spec.option("eyes").or(spec.option("eyes asked")).is_some())
    }

    /// Returns whether the instrument deliberately hides messages or their fate.
    pub(super) fn conceals_events(self) -> bool {
        let hides_messages = |spec: &InstrumentSpec| match spec.kind {
            InstrumentKind::Stamps => !self.spec.has_strip,
            _ => matches!(spec.option("causes"), Some("hidden" | "answered")),
        };
        self.conceals_state() || self.instrument().is_some_and(hides_messages)
    }

    /// Returns whether the stage shows a different kind of picture, or a different node's view.
    pub(super) fn is_replaced(self, model: &Model) -> bool {
        let is_open = |panel| model.page.is_open(panel);
        let has_other_eyes = model.view.view_as != model.view_of_node(self.spec.view_as.as_deref());
        model.instrument().map(|spec| spec.kind) != self.instrument().map(|spec| spec.kind)
            || is_open(Panel::World) != self.spec.is_world
            || is_open(Panel::Table)
            || is_open(Panel::Measures)
            || has_other_eyes
    }

    /// Returns whether the Lab shows more than the step did, even with the same kind of picture.
    pub(super) fn is_extended_by_lab(self, model: &Model) -> bool {
        // Rewinding to before the step's picture begins only reviews the run.
        let is_rewound = model.guide().frame.is_some_and(|(from, _)| model.shown_now() < from);
        let has_own_diagram = !continued::pictures_step(model) && !is_rewound;
        !model.guide().is_shown && (model.page.is_open(Panel::Inspector) || has_own_diagram)
    }
}

/// Returns whether a step keeps its program from the reader, because the program only drives the picture. Such a step
/// marks no source line, and has the `seats` option or `program` among its `absent` parts.
pub(crate) fn hides_program(picture: &PictureSpec, absent: &[String]) -> bool {
    picture.first_line.is_none()
        && (picture.instrument.as_ref().is_some_and(|it| it.option("seats").is_some())
            || absent.iter().any(|part| part == "program"))
}

/// Puts the step's own picture back on the stage.
pub(super) fn restore_picture(model: &mut Model) {
    let Some(HidingPicture { spec }) = HidingPicture::of(model) else { return };
    let (is_world, instrument) = (spec.is_world, spec.instrument.clone());
    model.view.view_as = model.view_of_node(spec.view_as.as_deref());
    super::tidying::close_covering_panels(model);
    model.page.set(Panel::World, is_world);
    model.show_instrument(instrument);
}
