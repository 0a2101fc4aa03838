//! Repeats the open protocol's run with some faults removed, which is the evidence for every cause and cost that
//! the Lab states.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::{Act, Settings};
use lightcone_faults::ids::LATENCY;

use crate::Model;
use crate::logic::lab::{defence, fit, protocol, settings};
use crate::state::lab::effect::Variant;
use crate::state::lab::ending::Ending;
use crate::state::page::Dials;

/// The most faults with which a pinned run is repeated. Each needs a simulation, which there only chooses a label.
const MAX_PINNED_FAULTS: usize = 2;

/// Returns how `variant` of the run ends, or `None` unless a protocol is shown at its end. A pinned run with many
/// faults has no variants, and a variant that should keep the user's actions must suffer them all.
pub(super) fn ending(model: &Model, variant: Variant) -> Option<Ending> {
    let open = model.protocol.as_ref().filter(|_| protocol::is_at_end(model))?;
    if open.is_pinned && added_faults(model).len() > MAX_PINNED_FAULTS {
        return None;
    }
    let revision = model.revision();
    let mut known = open.baselines.0.borrow_mut();
    known.retain(|it| it.0 == revision);
    if let Some((_, _, ending)) = known.iter().find(|it| it.1 == variant) {
        return Some(ending.clone());
    }
    open.count_pass();
    let ending = simulate(model, variant)?;
    known.push((revision, variant, ending.clone()));
    Some(ending)
}

fn simulate(model: &Model, variant: Variant) -> Option<Ending> {
    let mut run = model.spec();
    let mut settings = run.settings().clone();
    let start = fit::start(model);
    let (fault, is_held) = match variant {
        Variant::All => {
            return Some(Ending::of(protocol::current(model)?, &run, model.engine(), protocol::end(model)?));
        }
        Variant::Without(LATENCY) if has_unusual_latency(model) => {
            restore(&mut settings, &start, LATENCY);
            (LATENCY, false)
        }
        Variant::Without(fault) => (fault, true),
        Variant::Undefended(fault) => {
            defence::remove(&mut settings, fault);
            (fault, false)
        }
        Variant::Only(fault) => {
            for other in added_faults(model).into_iter().filter(|it| *it != fault) {
                restore(&mut settings, &start, other);
            }
            run.set(settings).ok()?;
            return without_actions(model, run);
        }
        Variant::NoActions => return without_actions(model, run),
    };
    run.set(settings).ok()?;
    fit::with_bench(model, fault, |bench| bench.run(&run, is_held, &Dials::new()))
        .filter(|trial| trial.has_same_faults)?
        .ending
}

fn without_actions(model: &Model, mut run: RunSpec) -> Option<Ending> {
    let protocol = protocol::current(model)?;
    run.tape = if protocol::empty::is_on(model) {
        // The user's commands are the workload, without which there is nothing to compare.
        let mut schedule = model.schedule();
        schedule.interventions.retain(|it| matches!(it.act, Act::Order { .. } | Act::Timeout(_)));
        schedule.record(&run).tape
    } else {
        protocol.run.spec.tape.clone()
    };
    let end = protocol.end(&run);
    Some(Ending::of(protocol, &run, protocol::record_until(&run, end).engine(), end))
}

/// Returns whether the user has acted on the run, or enabled any fault besides `fault`.
pub(super) fn has_other_changes(model: &Model, fault: &str) -> bool {
    model.spec().tape != fit::start(model).tape || added_faults(model).iter().any(|it| *it != fault)
}

/// Returns the network faults that the user has enabled. Unusual latency comes last.
pub(super) fn added_faults(model: &Model) -> Vec<&'static str> {
    let start = fit::start(model);
    let is_added =
        |id: &&str| fit::is_adjustable(model, id) && fit::is_held(&start, id) && super::is_enabled(model, id);
    let enabled = lightcone_faults::ALL.iter().map(|entry| entry.id).filter(is_added);
    enabled.chain(has_unusual_latency(model).then_some(LATENCY)).collect()
}

/// Returns whether the user has changed the latency of the open protocol's healthy run, such as by adding jitter.
/// The effect is then measured against the usual latency, rather than against none.
fn has_unusual_latency(model: &Model) -> bool {
    let Some(protocol) = protocol::current(model) else { return false };
    let (run, start) = (model.session.spec(), &protocol.run.spec);
    let (now, usual) = (run.all_settings(), start.all_settings());
    let dials = lightcone_faults::find(LATENCY).map_or(&[][..], |entry| entry.dials);
    settings::is_normal_latency(model, LATENCY)
        && super::is_enabled(model, LATENCY)
        && dials.iter().any(|dial| now.dial(LATENCY, dial) != usual.dial(LATENCY, dial))
}

/// Gives the switch and the dials of `fault` the values that they have in `start`.
fn restore(settings: &mut Settings, start: &RunSpec, fault: &str) {
    let is_own = |name: &str| name.split('.').next() == Some(fault);
    settings.assume.insert(fault.to_owned(), fit::is_held(start, fault));
    settings.dials.retain(|name, _| !is_own(name));
    settings.dials.extend(start.settings().dials.clone().into_iter().filter(|(name, _)| is_own(name)));
}
