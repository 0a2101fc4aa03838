//! The runs on which the rules are checked: scenarios, directed runs, each setting's runs, and random runs with faults
//! and actions.

use std::sync::Arc;

use lightcone_app::lab::protocol::edits;
use lightcone_app::lab::rules::Replay;
use lightcone_app::lab::{address, dots, fit, protocol, settings};
use lightcone_app::{Model, Msg};
use lightcone_course::protocols;
use lightcone_course::protocols::rules::{ReviewedRun, Rules};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, MessageId, TrueTime};

use super::audit::Audit;

const SWITCHES: [&str; 8] = [
    "reliable",
    "latency",
    "bandwidth",
    "secure",
    "topology",
    "administrator",
    "transport-cost",
    "homogeneous",
];

/// Checks the rules of the protocol `id` on all its runs. `seeds` is the number of series of random runs.
pub(crate) fn audit(id: &str, rules: &'static Rules, seeds: u64) -> Audit {
    let mut audit = Audit::default();
    let mut check = |run: RunSpec, end: TrueTime, name: &str| {
        let mut engine = run.start();
        while engine.now() <= end && engine.step().is_ok() {}
        match Replay::of(Arc::new(rules), run, Arc::new(engine.trace().clone())) {
            Some(replay) => audit.check(rules, &replay, name),
            None => audit.fault("the replay has another hash".to_owned(), name),
        }
    };
    let protocol = protocols::load(id).unwrap();
    check(protocol.run.spec.clone(), protocol.end(&protocol.run.spec), "the healthy run");
    let file = protocols::catalogue::ENTRIES;
    let entry = file.split("\n[").find(|entry| entry.starts_with(&format!("{id}]"))).unwrap();
    let lines = super::read(id, "sweep.txt").lines().filter(|it| !it.is_empty() && !it.starts_with('#'));
    let (exceptions, directed): (Vec<_>, Vec<_>) = lines.partition(|it| it.starts_with("except: "));
    for set in directed {
        let text = format!("[{entry}").replace("\nuntil:", &format!("\nset: {set}\nuntil:"));
        let changed = protocols::parse(text.leak(), id, None).unwrap_or_else(|why| panic!("{set}: {why}"));
        check(changed.run.spec.clone(), changed.end(&changed.run.spec), set);
    }
    for name in entry.lines().filter_map(|line| line.strip_prefix("scenario: ")?.split(' ').next()) {
        let model = visit(&format!("#home/{id}/scenario={name}"));
        check(model.spec(), protocol::end(&model).unwrap(), name);
    }
    for seed in 0..seeds {
        random_runs(id, seed, &mut check);
        let composed = crate::composed::composed_run(&protocol, seed);
        let end = protocol.end(&composed);
        check(composed, end, &format!("the composed run of seed {seed}"));
    }
    let model = visit(&format!("#home/{id}"));
    for (run, name) in super::settings::runs(&model, &exceptions, seeds / 6) {
        check(run, super::settings::END, &name);
    }
    for (index, safeguard) in (0..).zip(&rules.safeguards) {
        let name = &safeguard.id;
        // Another test reports a missing or invalid run.
        if let Ok(reviewed) =
            ReviewedRun::parse(super::read(id, "safeguards.txt"), &protocol, rules, safeguard)
        {
            let end = protocol.end(&reviewed.scenario.run);
            check(reviewed.scenario.run, end, &format!("the reviewed run of {name}"));
        }
        let struck = safeguard.strike(&protocol.run.spec).unwrap_or_else(|why| panic!("{name}: {why}"));
        for nth in 0..(seeds / 6).max(2) {
            let run = super::settings::with_outages(struck.clone(), &mut generator(index * 100 + nth));
            check(run, super::settings::END, &format!("run {nth} without {name}"));
        }
    }
    audit
}

/// Returns a seeded generator of numbers below a bound.
pub(crate) fn generator(seed: u64) -> impl FnMut(usize) -> usize {
    let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    move |bound| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % bound.max(1)
    }
}

pub(crate) fn visit(hash: &str) -> Model {
    let mut model = Model::new(lightcone_course::scenes::OPENING);
    let Some(route) = lightcone_app::route::Route::protocol_in(hash) else { panic!("{hash}") };
    address::open(&mut model, &route).unwrap();
    model
}

/// Chooses random settings, turns off a switch in two series of three, and then adds four actions, one at a time.
fn random_runs(id: &str, seed: u64, check: &mut impl FnMut(RunSpec, TrueTime, &str)) {
    let mut below = generator(seed);
    let mut model = visit(&format!("#home/{id}"));
    for setting in settings::offered(&model) {
        model.dispatch(Msg::Dial(setting.name.to_owned(), setting.choices[below(setting.choices.len())].0));
    }
    if let Some(switch) = SWITCHES.get(seed as usize % 12) {
        fit::flip(&mut model, switch, false);
    }
    for nth in 0..5 {
        model.dispatch(Msg::ToEnd);
        while model.is_moving() {
            model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 10_000 });
        }
        check(model.spec(), protocol::end(&model).unwrap(), &format!("seed {seed}, after {nth} actions"));
        let (trace, is_drawn) = (model.trace(), dots::drawn_events(&model));
        let shown = Vec::from_iter(trace.events().filter(|event| is_drawn(*event)));
        let offers = match (below(2), trace.message_ids().count()) {
            (0, all @ 1..) => edits::of_message(&model, trace.message_ref(MessageId(below(all) as u32), 0)),
            _ => shown.get(below(shown.len())).map_or(Vec::new(), |event| edits::of_dot(&model, *event)),
        };
        if let Some(edit) = offers.get(below(offers.len())).and_then(|offer| offer.edit.clone()) {
            edits::apply(&mut model, &edit);
        }
    }
}
