//! The Lab's *Undo*, and `Model::change_run`, which records every change that it can revert.

pub(crate) mod stored;

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_words::say;

use super::protocol;
use super::rules::panel;
pub(crate) use crate::state::lab::undo::ChangeKind;
use crate::state::lab::undo::UndoEntry;
use crate::state::session::StableSelection;
use crate::state::session::playback::MAX_SYNC_TURNS;
use crate::{Model, Msg, Pace, Until};

/// Maximum number of changes that can be undone.
const MAX_CHANGES: usize = 100;

impl UndoEntry {
    /// Captures the current run for undoing. Returns `None` outside the Lab.
    fn of(model: &Model, kind: ChangeKind) -> Option<Self> {
        (!model.is_guided()).then(|| Self {
            lesson: lesson_of(model).to_owned(),
            run: model.spec(),
            position: model.position(),
            instant: (!is_at_end(model)).then(|| model.shown_now()),
            kind,
            title: None,
        })
    }
}

/// Returns the ID of the run's lesson, which is empty for a protocol or a drawing.
fn lesson_of(model: &Model) -> &'static str {
    if model.features().is_standalone { "" } else { model.lesson_id() }
}

impl Model {
    /// Calls `change`, and makes everything that it does to the run and its title one undo step. If both stay the
    /// same, there is no step. Calls may be nested, and `change` may replace the whole model.
    pub(crate) fn change_run<T>(&mut self, kind: ChangeKind, change: impl FnOnce(&mut Self) -> T) -> T {
        // Nested calls record their entries on a temporary stack, which is then discarded.
        let mut stack = std::mem::take(&mut self.undo);
        let mut earlier = match kind {
            ChangeKind::Adjustment if stack.is_open => stack.entries.pop(),
            _ => UndoEntry::of(self, kind),
        };
        if let Some(detour) = stack.detour.take()
            && let Some(entry) = &mut earlier
            && entry.position == detour.to
        {
            (entry.position, entry.instant) = (detour.from, Some(detour.instant));
        }
        let title = self.page.title.clone();
        let result = change(self);
        if let Some(entry) = &mut earlier
            && title != self.page.title
        {
            entry.title = Some(title);
        }
        // *Undo* cannot return to another drawing, unless only its answers differ.
        let before_answer = self.protocol.as_ref().and_then(|open| open.before_answer.as_ref());
        let is_other = |plan: Option<&_>| {
            plan != self.session.spec().drawing() && (plan.is_none() || plan != before_answer)
        };
        if earlier.as_ref().is_some_and(|it| is_other(it.run.drawing())) {
            earlier = None;
            stack.clear();
        }
        earlier.take_if(|it| it.title.is_none() && self.session.is_run_of(&it.run));
        stack.is_open = earlier.is_some();
        stack.entries.extend(earlier);
        if stack.entries.len() > MAX_CHANGES {
            stack.entries.remove(0);
        }
        self.undo = stack;
        result
    }
}

/// Applies one movement of a drag. All movements until [`end_drag`] or another message are one undo step.
pub fn drag(model: &mut Model, msg: Msg) {
    model.undo.is_dragging = true;
    model.dispatch(msg);
    model.undo.is_dragging = false;
}

/// Makes the next [`drag`] a new undo step.
pub fn end_drag(model: &mut Model) {
    model.undo.close_step();
}

/// Drops the newest undo step if its change has been reverted in another way.
pub(crate) fn forget_reverted(model: &mut Model) {
    model.undo.entries.pop_if(|it| model.session.is_run_of(&it.run));
    model.undo.is_open = false;
}

/// Returns whether there is a change to undo.
pub fn is_possible(model: &Model) -> bool {
    model.undo.entries.last().is_some_and(|it| it.lesson == lesson_of(model))
}

/// Undoes the last change and keeps the displayed time. Undoing a restart, or any change to a protocol, restores
/// the position from before it.
pub fn undo(model: &mut Model) {
    let Some(earlier) = is_possible(model).then(|| model.undo.entries.pop()).flatten() else { return };
    let shown = model.shown_now();
    // The panel is where rules are struck, so it stays to show the rule come back.
    let keeps_panel = panel::is_shown(model) && earlier.run.struck() != model.session.spec().struck();
    model.update(Msg::Pause);
    let is_at_start = model.position().turn == 0;
    let instant = match earlier.kind == ChangeKind::Restart && is_at_start {
        _ if model.features().is_previewed => earlier.instant,
        true => earlier.instant,
        false => (!is_at_end(model)).then_some(shown),
    };
    if earlier.run.seed != model.session.spec().seed {
        model.view.selection = crate::Selection::Nothing;
    }
    let selection = StableSelection::of(model.trace(), model.view.selection);
    model.view.second = None;
    model.session.cancel_rerun();
    if let Some(plan) = earlier.run.drawing() {
        protocol::revise_drawing(model, plan);
    }
    model.load_run(&earlier.run);
    if let Some(title) = earlier.title {
        model.page.title = title;
    }
    match instant {
        None => run_to_end(model),
        Some(_) if instant == earlier.instant => model.seek(earlier.position),
        Some(_) if is_at_start => {}
        Some(instant) => model.run_up_to(instant),
    }
    model.session.rest_at(instant.or_else(|| protocol::end(model)).unwrap_or(TrueTime::ZERO));
    protocol::update_ghost(model);
    model.view.selection = selection.find(model.trace());
    if model.pace == Pace::Still {
        model.step_kind().run_changed(model);
    }
    model.sync_compared_runs();
    model.announce(say!("lab.undone"));
    super::effect::record_status(model);
    super::rules::predict::reopen(model);
    if keeps_panel {
        panel::open(model);
    }
}

/// Returns whether the run has ended or halted, or the open protocol has stopped.
pub fn is_at_end(model: &Model) -> bool {
    model.session.is_over() || model.engine().halt().is_some() || protocol::is_at_end(model)
}

/// Seeks to the end of the run. A long run is completed over the following ticks.
pub(super) fn run_to_end(model: &mut Model) {
    if model.features().is_previewed {
        return protocol::show_outcome(model);
    }
    model.run_until(Until::End);
    model.tick(Duration::ZERO, MAX_SYNC_TURNS);
}
