//! Keeps what the open task locks out of reach, whether a menu, a key or a host page asks for it.

use lightcone_course::protocols::task::{Breach, FaultKind, MAX_ACTIONS, ProtocolTask, Role};
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::sim::Act;
use lightcone_words::say;

use super::{current, locks, panel};
use crate::logic::lab::effect;
use crate::logic::lab::protocol::{self, edits};
use crate::state::lab::edit::{Edit, When};
use crate::state::lab::task::open;
use crate::state::msg::lesson::BeatMsg;
use crate::state::session::schedule::{repairs, target_of};
use crate::{LessonMsg, Model, Msg, NetworkMsg, PageMsg, Panel};

/// The panels that change the settings, or search for faults.
const LOCKED_PANELS: [Panel; 4] = [Panel::Assumptions, Panel::Presets, Panel::Palette, Panel::Matrix];

pub(super) fn close_panels(model: &mut Model) {
    for panel in LOCKED_PANELS {
        model.page.set(panel, false);
    }
}

pub(super) fn intercept(model: &mut Model, msg: Msg) -> Option<Msg> {
    let why = match msg {
        Msg::Guide(msg) => return of_lesson(model, msg).map(Msg::Guide),
        Msg::Dial(ref name, _) if locks(model, name) => say!("protocol-task.locked-setting").to_owned(),
        Msg::Assume(..) | Msg::Preset(..) | Msg::Seed(_) | Msg::FromNowOn(_) => {
            say!("protocol-task.locked-setting").to_owned()
        }
        Msg::Order(..) | Msg::Branch(..) | Msg::Choose(_) | Msg::Compare(_) | Msg::Quiz(_) | Msg::Hand(_) => {
            say!("protocol-task.unavailable").to_owned()
        }
        Msg::Page(PageMsg::Open(panel) | PageMsg::Toggle(panel)) if LOCKED_PANELS.contains(&panel) => {
            return None;
        }
        // Refuse a drag before it moves anything.
        Msg::Network(NetworkMsg::Delay(name, by)) if !super::allows(model, &Act::Delay(name, by)) => {
            explain(current(model)?, &Breach::Kind(FaultKind::Delay))
        }
        // Applied directly, these would discard the run's later actions.
        Msg::Act(act @ (Act::Drop(_) | Act::Delay(..) | Act::Duplicate(_))) => {
            return edit(model, &Edit::Message(act));
        }
        Msg::Act(Act::Deliver(name)) | Msg::DeliverNow(name) => {
            return edit(model, &Edit::DeliverFirst(name));
        }
        Msg::Act(act) => return edit(model, &Edit::Act(When::Now, act)),
        Msg::Reset => {
            model.finish_rerun();
            protocol::intercept(model, Msg::Reset);
            return None;
        }
        other => return Some(other),
    };
    model.announce(why);
    effect::record_status(model);
    None
}

fn edit(model: &mut Model, edit: &Edit) -> Option<Msg> {
    model.finish_rerun();
    edits::apply(model, edit);
    None
}

/// Closes the task if `msg` leads away from it, and drops the messages that only other kinds of step understand.
fn of_lesson(model: &mut Model, msg: LessonMsg) -> Option<LessonMsg> {
    let (here, steps) = (model.guide().step, model.guide().steps().len());
    let step = match msg {
        LessonMsg::Calm(_) | LessonMsg::Beat(BeatMsg::Enable) => return Some(msg),
        LessonMsg::Show(false) => {
            model.resume(scenes::OPENING);
            model.lesson.show(false);
            return Some(msg);
        }
        LessonMsg::Step(step) | LessonMsg::Visit(step) => step,
        LessonMsg::Advance => here + 1,
        LessonMsg::Beat(BeatMsg::Back) => here.saturating_sub(1),
        _ => here,
    };
    if step.min(steps.saturating_sub(1)) == here {
        return None;
    }
    let lesson = std::mem::take(&mut model.lesson);
    model.resume(scenes::OPENING);
    model.lesson = lesson;
    model.lesson.show(true);
    // The next step must not expect to find this one's run on screen.
    model.lesson.ask(String::new());
    Some(msg)
}

pub(super) fn refusal(model: &Model, run: &RunSpec) -> Option<String> {
    let open = open(model)?;
    let faults = open.task.faults(run);
    if faults.put_off > 0 && faults.put_off > open.task.faults(&open.run).put_off {
        return Some(say!("protocol-task.put-off").to_owned());
    }
    Some(explain(&open.task, &faults.breach?))
}

pub(super) fn explain(task: &ProtocolTask, breach: &Breach) -> String {
    match breach {
        Breach::Setup | Breach::Setting(_) => say!("protocol-task.locked-setting").to_owned(),
        Breach::Kind(_) | Breach::Action => say!("protocol-task.not-allowed", rules = panel::allowed(task)),
        Breach::StartingFault => say!("protocol-task.locked-fault").to_owned(),
        Breach::TooLong => say!("protocol-task.too-long", most = MAX_ACTIONS),
    }
}

pub(super) fn allows(model: &Model, edit: &Edit) -> bool {
    let Some(open) = open(model) else { return true };
    let has_kind = |kind| open.task.kinds.contains(&kind);
    let mut actions = open.run.tape.actions().iter().map(|action| &action.act).zip(&open.roles);
    match edit {
        Edit::Act(_, act) | Edit::Message(act) => match FaultKind::of(act) {
            Some(kind) => has_kind(kind),
            None if matches!(act, Act::Order { .. }) => true,
            None if matches!(act, Act::Timeout(_)) => open.task.has_menus,
            None => actions.any(|(fault, role)| *role != Role::Given && repairs(act, fault)),
        },
        Edit::SetClock(..) => has_kind(FaultKind::Clock),
        Edit::DeliverFirst(_) => has_kind(FaultKind::Reorder),
        Edit::Restore(name) => !actions.any(|(act, role)| {
            *role == Role::Given && target_of(&mut act.clone()).is_some_and(|it| it == name)
        }),
        Edit::Remove(index) => open.roles.get(*index) != Some(&Role::Given),
    }
}
