//! The properties, settings and end of a user's drawing.

use std::sync::Arc;

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Engine, EventKind};
use lightcone_words::say;

use super::checks::{Check, PropertyState};
use super::ending::Ending;
use super::properties::PropertySpec;
use super::{Heading, Protocol, Setting};
use crate::lesson::ShownRun;
use crate::scenes::drawing::{self, Plan, compare};
use crate::scenes::{Evidence, RunSpec};

pub(super) static HEADING: Heading = Heading {
    id: drawing::ID,
    title: say!("scene.drawing"),
    summary: say!("drawing.summary"),
    lesson: drawing::LESSON,
};

/// The time that the diagram shows after the last event or action.
const MARGIN: Duration = Duration::millis(60);
/// The time without events after which a run has ended, in addition to the longest timeout.
const SILENCE: Duration = Duration::secs(5);
/// The maximum number of turns that are simulated to find the end of a run.
const MAX_TURNS: u64 = 30_000;

/// Returns the protocol that runs `plan`.
pub fn of_drawing(plan: &Arc<Plan>) -> Arc<Protocol> {
    let mut run = ShownRun::of(RunSpec::of_drawing(Arc::clone(plan)));
    run.picture.clock = lightcone_engine::clocks::find(&plan.clock).map(|clock| clock.id);
    let checks: [(&str, Check); 3] = [
        (say!("drawing.complete"), complete),
        (say!("drawing.once"), once),
        (say!("drawing.in-order"), in_order),
    ];
    let properties = drawing::SCENE.claims.iter().zip(checks);
    let setting = |name, title, off, on| Setting { name, title, choices: vec![(0, off), (1, on)] };
    Arc::new(Protocol {
        settings: vec![
            setting(
                drawing::RETRY_DIAL,
                say!("dial.drawing.retry"),
                say!("dial.drawing.retry.off"),
                say!("dial.drawing.retry.on"),
            ),
            setting(
                drawing::DEDUPLICATE_DIAL,
                say!("dial.drawing.deduplicate"),
                say!("dial.drawing.deduplicate.off"),
                say!("dial.drawing.deduplicate.on"),
            ),
        ],
        properties: properties.map(|(claim, (name, check))| PropertySpec::new(claim, name, check)).collect(),
        ..Protocol::new(HEADING, run, Ending::RunsOut(Arc::clone(plan)))
    })
}

/// Returns the time just after the last step, action or message of a drawing's run. A drawing has no
/// deadline, and a periodic fault would keep the simulation going. The time includes the whole drawing, so
/// that the diagram has room for the messages that were never sent.
pub(super) fn end(plan: &Plan, run: &RunSpec) -> TrueTime {
    let mut engine = Engine::with_tape(Arc::new(run.setup()), run.tape.clone(), true);
    let last_action = run.tape.actions().iter().rfind(|it| !it.act.is_timing());
    let action_turn = last_action.map_or(0, |it| it.after_turn);
    let silence = plan.duration() + plan.duration() + SILENCE;
    let mut last = TrueTime::ZERO + plan.duration();
    while engine.turns() < MAX_TURNS {
        let seen = engine.trace().len();
        let was_sending = !engine.in_flight().is_empty();
        if engine.step().is_err() {
            break;
        }
        let trace = engine.trace();
        let is_step = |event| {
            matches!(
                trace.kind(event),
                EventKind::Send | EventKind::Receive | EventKind::Local | EventKind::Decide
            )
        };
        // A message that reaches a crashed node leaves no event.
        let has_landed = was_sending && engine.in_flight().is_empty();
        if engine.turns() <= action_turn || has_landed || trace.events_from(seen).any(is_step) {
            last = last.max(engine.now());
        } else if !was_sending && engine.now() > last + silence {
            break;
        }
    }
    last + MARGIN
}

fn complete(run: &Evidence<'_>) -> PropertyState {
    let comparison = compare(run);
    let missing = comparison.missing();
    let all = comparison.steps().count();
    let mut nodes = Vec::from_iter(missing.iter().map(|it| comparison.plan.steps[*it].lane));
    nodes.sort_unstable();
    nodes.dedup();
    match missing.len() {
        0 => PropertyState::Holds,
        n if run.is_over => PropertyState::Violated(None, say!("drawing.missing", n, all), nodes),
        n => PropertyState::Unknown(say!("drawing.so-far", n = all - n, all)),
    }
}

fn once(run: &Evidence<'_>) -> PropertyState {
    let comparison = compare(run);
    comparison.first_repetition().map_or(PropertyState::Holds, |(step, event)| {
        let detail =
            say!("drawing.repeated", n = comparison.repeated().len(), all = comparison.steps().count());
        let mut nodes = vec![comparison.plan.steps[step].lane];
        for step in comparison.repeated_work() {
            let lane = comparison.plan.steps[step].lane;
            if !nodes.contains(&lane) {
                nodes.push(lane);
            }
        }
        PropertyState::Violated(Some(event), detail, nodes)
    })
}

fn in_order(run: &Evidence<'_>) -> PropertyState {
    let swaps = compare(run).swaps();
    let nodes = Vec::from_iter(swaps.iter().map(|swap| run.trace().node(swap.event)));
    swaps.first().map_or(PropertyState::Holds, |swap| {
        let detail = say!("drawing.reordered", names = super::checks::names(run, &nodes));
        PropertyState::Violated(Some(swap.event), detail, nodes.clone())
    })
}
