//! The routes to what a model shows.

use super::{Form, LessonRoute, Route};
use crate::Model;
use crate::logic::lab::address;
use crate::logic::queries::subject::Subject;

impl Route {
    /// Returns the route to the sandbox or the current lesson step. In the cluster playground, the route also
    /// encodes the run while it is paused.
    pub fn of_model(model: &Model, form: Form) -> Self {
        if let Subject::Sandbox { .. } = Subject::of(model) {
            return Self::Sandbox(if form == Form::Lab { form } else { Form::Guided });
        }
        let has_run = model.guide().is_cluster() && model.is_by_hand() && !model.is_moving();
        Self::of_step(model, has_run.then(|| model.link_unhashed().write()).as_deref(), form)
    }

    /// Returns a route that reproduces the current run. If the learner is driving the run within a lesson
    /// step, the route opens that step. Otherwise it is a standalone link.
    pub fn of_run(model: &Model) -> Self {
        let link = model.link().write();
        let is_played = model.beat().is_some() || model.is_by_hand() && Subject::of(model).has_steps();
        if is_played { Self::of_step(model, Some(&link), Form::Guided) } else { Self::Link(link) }
    }

    /// Returns a link to the current run and position, outside any lesson. It names the open protocol, if any.
    pub fn of_link(model: &Model) -> Self {
        address::with_link(model).map_or_else(|| Self::Link(model.link().write()), Self::Protocol)
    }

    fn of_step(model: &Model, link: Option<&str>, form: Form) -> Self {
        let step = Some(model.guide().step_id().to_owned());
        let run = link.map(|link| link.trim_start_matches('#').to_owned());
        Self::Lesson(LessonRoute { id: model.lesson_id(), step, run, form })
    }
}
