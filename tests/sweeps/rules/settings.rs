//! Runs with crashes and pauses under each choice of each setting that the Lab offers.

use std::collections::BTreeSet;

use lightcone_app::Model;
use lightcone_app::lab::{protocol, settings};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::Act;

use super::runs::generator;

/// The time at which these runs end.
pub(super) const END: TrueTime = TrueTime(5_000_000_000);

/// Lists each dial of *Setup* and each of the protocol's settings with every other choice, or with its extremes.
/// `exceptions` are lines of the form `except: DIAL = CHOICE`.
fn choices(model: &Model, exceptions: &[&str]) -> BTreeSet<(String, String)> {
    let (run, offered) = (model.spec(), settings::offered(model));
    let lesson_dials = &protocol::current(model).unwrap().lesson_dials;
    let of_scene = run.scene.dials.iter().map(|dial| format!("{}.{}", run.scene.id, dial.id));
    let of_setup = of_scene.filter(|name| !lesson_dials.contains(&name.as_str()));
    let mut choices = BTreeSet::new();
    for name in of_setup.chain(offered.iter().map(|it| it.name.to_owned())) {
        let (owner, dial) = run.find_dial(&name).unwrap();
        let values = match offered.iter().find(|it| it.name == name) {
            _ if !dial.choices.is_empty() => Vec::from_iter(dial.least..=dial.most),
            Some(setting) => setting.choices.iter().map(|it| it.0).collect(),
            None => vec![dial.least, dial.most],
        };
        for value in values.into_iter().filter(|it| *it != run.settings().dial(owner, dial)) {
            let value = dial.write(value);
            if !exceptions.contains(&format!("except: {name} = {value}").as_str()) {
                choices.insert((name.clone(), value));
            }
        }
    }
    choices
}

/// Returns `count` runs for each choice, with their descriptions. All but the first two add a second choice.
pub(super) fn runs(model: &Model, exceptions: &[&str], count: u64) -> Vec<(RunSpec, String)> {
    let (choices, mut runs) = (Vec::from_iter(choices(model, exceptions)), Vec::new());
    for (index, choice) in (0..).zip(&choices) {
        for nth in 0..count {
            let mut below = generator(index * 100 + nth);
            let second = (nth > 1).then(|| &choices[below(choices.len())]);
            let dials = Vec::from_iter(second.into_iter().chain([choice]).map(|it| (&*it.0, &*it.1)));
            let run = model.spec().with_dials(&dials).unwrap();
            runs.push((with_outages(run, &mut below), format!("{dials:?}, run {nth}")));
        }
    }
    runs
}

/// Crashes or pauses random nodes, and brings each back at the next or a later action.
pub(super) fn with_outages(mut run: RunSpec, below: &mut impl FnMut(usize) -> usize) -> RunSpec {
    let mut engine = run.start();
    let (nodes, mut at) = (engine.setup().nodes.len(), TrueTime::ZERO);
    let mut repairs = Vec::new();
    while at < END {
        at = at + Duration::millis(50 + below(700) as u64);
        while engine.next_at().is_some_and(|next| next <= at) && engine.step().is_ok() {}
        let node = NodeId(below(nodes) as u16);
        let (outage, repair) = match below(3) {
            0 => (Act::Pause(node), Act::Resume(node)),
            _ => (Act::Crash(node), Act::Restart(node)),
        };
        if repairs.len() > below(2) {
            // It fails only if the node has changed since, as when a paused node has crashed.
            engine.act(&repairs.remove(0)).ok();
        } else if engine.act(&outage).is_ok() {
            repairs.push(repair);
        }
    }
    run.tape = engine.tape().clone();
    run
}
