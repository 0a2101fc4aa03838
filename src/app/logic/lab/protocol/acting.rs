//! Adds actions to the open protocol's run or removes them, and shows the result.

use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, NodeStatus};
use lightcone_words::say;

use super::controls::{is_question_due, pause, play_consequences};
use super::{
    empty, hold, is_at_end, is_at_verdict, properties, report, schedule, timeline, update_ghost, with_source,
};
use crate::logic::lab::effect;
use crate::logic::lab::rules::predict;
use crate::logic::lab::undo::ChangeKind;
use crate::logic::lesson::protocol_task;
use crate::state::lab::predict::Question;
use crate::state::lab::protocol::current;
use crate::state::session::schedule::by_hand::{has_own_turn, is_marked};
use crate::state::session::schedule::{Recorded, Schedule};
use crate::{Model, Selection};

/// Applies `acts` at the displayed time as one change. Plays their consequences, unless the user is stepping
/// through the run or ordering it by hand.
pub(crate) fn apply(model: &mut Model, acts: &[Act]) {
    let Some(first) = acts.first() else { return };
    let is_by_hand = hold::is_by_hand(model, first);
    let is_stepping = is_by_hand || !model.is_moving() && !is_at_verdict(model);
    pause(model);
    let shown = model.shown_now();
    let is_over = shown >= model.engine().setup().horizon || model.engine().halt().is_some();
    let refusal = model.engine().check(first).err().map(|why| say!("update.that-cannot-be-done", why));
    if let Some(why) = refusal.or_else(|| is_over.then(|| say!("protocol.out-of-time").to_owned())) {
        model.announce(why);
        return effect::record_status(model);
    }
    let had_finished = is_at_end(model) && properties(model).iter().all(|it| it.verdict == Verdict::Holds);
    let overdue = properties(model).into_iter().find(|it| it.verdict == Verdict::Broken(None));
    let Some(recorded) = record_at(model, shown, acts, is_by_hand) else { return };
    if !load(model, &recorded, None) {
        return;
    }
    if !is_by_hand {
        model.session.rest_at(shown);
    }
    if matches!(first, Act::Heal { .. } | Act::Join { .. }) && acts.len() > 1 {
        model.announce(say!("did.reconnect-all", at = model.shown_now().since_epoch()));
    }
    // The action moves the deadline, so the verdict alone would forget the outage.
    if let Some(property) = overdue
        && model.session.spec().drawing().is_none()
    {
        model.status.append(&say!("protocol.was-overdue", name = property.name));
    }
    if had_finished && matches!(first, Act::Crash(_) | Act::Partition { .. }) && is_inert(model) {
        model.status.append(say!("protocol.already-finished"));
    }
    effect::record_status(model);
    // A question about a step that the user has not chosen must wait.
    let is_waiting = timeline(model).and_then(|it| it.hold).is_some_and(|it| it.position == model.position());
    if !is_stepping || is_question_due(model) && !is_waiting {
        play_consequences(model);
    }
}

/// Records the run with `acts` added at the time `shown`.
fn record_at(model: &Model, shown: TrueTime, acts: &[Act], is_by_hand: bool) -> Option<(RunSpec, Recorded)> {
    let (mut schedule, here) = (schedule(model)?, model.position());
    let done = schedule.interventions.partition_point(|it| it.index < Some(here.actions));
    for (index, act) in (done..).zip(acts) {
        if let Act::Deliver(name) = act {
            schedule.forget_delivery(*name);
        }
        let index = index.min(schedule.interventions.len());
        with_source(model, |source| match is_by_hand {
            true => schedule.insert_by_hand(source, index, (act.clone(), here.turn, shown)),
            false => schedule.interventions.insert(index, source.at_time(act.clone(), here.turn, shown)),
        })?;
    }
    Some(schedule.record_edit(model.spec()))
}

/// Replaces the run's actions as one undo step, and plays on from the new action or from `removed_after`, the turn
/// that a removed one followed. A held run stays held, and an empty run stays paused.
pub(super) fn replace_actions(model: &mut Model, schedule: &Schedule, removed_after: Option<u64>) {
    let (was_held, mut schedule) = (hold::is_held(model), schedule.clone());
    let command = schedule.interventions.iter().position(|it| {
        it.index.is_none()
            && matches!(it.act, Act::Order { .. } | Act::Timeout(_))
            && hold::is_by_hand(model, &it.act)
    });
    if let Some(place) = command {
        let new = schedule.interventions.remove(place);
        with_source(model, |source| schedule.insert_by_hand(source, place, (new.act, new.turn, new.at)));
    }
    if !load(model, &schedule.record_edit(model.spec()), removed_after) {
        return;
    }
    if was_held && command.is_none() {
        hold::go_to_hold(model);
    }
    effect::record_status(model);
    if !was_held && command.is_none() && !empty::is_users(model) {
        play_consequences(model);
    }
}

/// Loads the recorded `run`, moves to the change, and describes it. Returns `false`, and only says why, if the
/// change was refused.
fn load(model: &mut Model, (run, recorded): &(RunSpec, Recorded), removed_after: Option<u64>) -> bool {
    let missing = recorded.missing.join(" ");
    if recorded.added.is_none() && removed_after.is_none() {
        model.announce(if missing.is_empty() { say!("effect.none").to_owned() } else { missing });
        effect::record_status(model);
        return false;
    }
    if let Some(why) = protocol_task::refusal(model, run) {
        model.announce(why);
        effect::record_status(model);
        return false;
    }
    model.view.selection = Selection::Nothing;
    model.view.second = None;
    model.change_run(ChangeKind::Edit, |model| model.load_run(run));
    update_ghost(model);
    protocol_task::judge(model);
    if let Some((position, act)) = &recorded.added {
        model.seek(*position);
        let is_by_hand = is_marked(run.tape.actions(), position.actions - 1);
        model.announce(if is_by_hand {
            report::action_by_hand(model, act)
        } else {
            report::action(model, act)
        });
        // A restart runs its handler at once, so its question comes before it.
        let is_own = |it: &Question| {
            (it.before.turn, it.turn, it.before.actions + 1)
                == (position.turn, position.turn, position.actions)
        };
        if let Some(question) = predict::all(model).iter().copied().find(is_own) {
            model.seek(question.before);
        }
        // The node handles a command in a turn of its own.
        let is_command = matches!(act, Act::Order { node, .. } | Act::Timeout(node) if model.engine().status(*node) == NodeStatus::Up);
        if (is_command || is_by_hand && has_own_turn(act)) && !is_question_due(model) {
            let _ = model.advance();
        }
    } else if let Some((timeline, turn)) = timeline(model).zip(removed_after) {
        model.seek(timeline.after(turn).min(timeline.last()));
        model.announce(say!("edits.removed"));
    }
    model.session.rest_at(TrueTime::ZERO);
    if !missing.is_empty() {
        model.status.append(&missing);
    }
    true
}

/// Returns whether nothing more will happen, and no command can give the protocol new work.
fn is_inert(model: &Model) -> bool {
    current(model).is_some_and(|protocol| protocol.commands(model.engine()).is_empty())
        && timeline(model)
            .is_some_and(|it| it.stops(false).iter().all(|(turn, _)| *turn <= model.position().turn))
}
