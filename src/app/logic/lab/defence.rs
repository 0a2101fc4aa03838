//! The defence that the user can choose under each switch that they have turned off, in a protocol or a drawing.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, MessageId};
use lightcone_engine::sim::{Settings, Tape, Trace};
use lightcone_faults::defences::{self, DEFENCE_DIAL, Defence, TIMEOUT_DIAL};
use lightcone_faults::ids;
use lightcone_words::{say, translate};

use super::{fit, protocol};
use crate::Model;
use crate::logic::queries::controls::Choices;
use crate::state::session::Change;

/// The shortest timeout, for a run whose messages take no time.
const MIN_TIMEOUT: Duration = Duration::millis(10);

/// The row of defences or advice under one switch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The translated advice for a fallacy that has no defence, or `None` if there is a menu.
    pub remedy: Option<&'static str>,
    /// The address of the page that teaches the defences or the remedy.
    pub why: &'static str,
}

/// Returns the row under the switch of `fault`, or `None` unless the user has turned that switch off.
pub fn row(model: &Model, fault: &str) -> Option<Row> {
    let (menu, start) = (defences::of(fault)?, &protocol::current(model)?.run.spec);
    let is_turned_off = fit::is_held(start, fault) && !fit::is_held(model.session.spec(), fault);
    is_turned_off.then(|| Row { remedy: menu.remedy.map(translate), why: menu.why })
}

/// Returns the menu of defences against `fault`. Each option's value is that of the dial.
pub fn choices(model: &Model, fault: &str) -> Choices {
    let all = defences::of(fault).map_or(&[][..], |menu| menu.defences);
    let titles = [say!("defence.unused")].into_iter().chain(all.iter().map(|it| translate(it.title)));
    Choices {
        options: titles.enumerate().map(|(value, title)| (value.to_string(), title.to_owned())).collect(),
        chosen: value(model.session.spec(), fault).to_string(),
    }
}

fn dial(fault: &str, id: &str) -> String {
    format!("{fault}.{id}")
}

fn value(run: &RunSpec, fault: &str) -> i64 {
    run.settings().dials.get(&dial(fault, DEFENCE_DIAL)).copied().unwrap_or(0)
}

/// Returns the defence against `fault` that is at work in `run`, if any.
pub fn chosen(run: &RunSpec, fault: &str) -> Option<&'static Defence> {
    if fit::is_held(run, fault) { None } else { defences::of(fault)?.chosen(value(run, fault)) }
}

/// Removes the defence against `fault` from `settings`.
pub(super) fn remove(settings: &mut Settings, fault: &str) {
    settings.dials.remove(&dial(fault, DEFENCE_DIAL));
    settings.dials.remove(&dial(fault, TIMEOUT_DIAL));
}

/// Repeats the run with the defence that has the dial value `value`, as one change that *Undo* reverts. The fault
/// keeps its strength.
pub fn choose(model: &mut Model, fault: &str, value: i64) {
    let (Some(menu), Some(_)) = (defences::of(fault), row(model, fault)) else { return };
    let mut run = model.spec();
    let mut settings = run.settings().clone();
    remove(&mut settings, fault);
    let name = match menu.chosen(value) {
        Some(defence) => {
            settings.dials.insert(dial(fault, DEFENCE_DIAL), value);
            translate(defence.title)
        }
        None => say!("defence.unused"),
    };
    if run.set(settings).is_err() {
        return;
    }
    fit_timeouts(&mut run);
    // With the value in its name, each choice is an undo step of its own.
    let dial = Some(format!("{}={value}", dial(fault, DEFENCE_DIAL)));
    model.rerun(
        run.settings().clone(),
        Change { says: say!("defence.chosen", name), fault: Some(menu.fault), dial },
    );
}

/// Gives each defence in `run` that has no timeout one that suits the run's messages.
pub fn fit_timeouts(run: &mut RunSpec) {
    let names = defences::ALL
        .iter()
        .filter(|menu| chosen(run, menu.fault).is_some())
        .map(|menu| dial(menu.fault, TIMEOUT_DIAL));
    let missing = Vec::from_iter(
        names.filter(|name| run.find_dial(name).is_ok() && !run.settings().dials.contains_key(name)),
    );
    if missing.is_empty() {
        return;
    }
    let timeout = Duration(longest_healthy_flight(run).0 / 2 * 5).max(MIN_TIMEOUT);
    let mut settings = run.settings().clone();
    settings.dials.extend(missing.into_iter().map(|name| (name, timeout.0 as i64)));
    // A timeout beyond the dial's range leaves the default in place.
    let _ = run.set(settings);
}

/// Returns the longest time that a message takes in the opening of `run`, without actions or faults other than latency.
fn longest_healthy_flight(run: &RunSpec) -> Duration {
    let (mut healthy, mut settings) = (run.clone(), run.settings().clone());
    settings.assume.retain(|fault, _| fault == ids::LATENCY);
    healthy.tape = Tape::default();
    if healthy.set(settings).is_err() {
        return Duration::ZERO;
    }
    let mut engine = healthy.start();
    while engine.turns() < fit::trial::MAX_TURNS && engine.step().is_ok() {}
    let trace = engine.trace();
    trace.message_ids().filter_map(|message| flight(trace, message)).max().unwrap_or(Duration::ZERO)
}

fn flight(trace: &Trace, message: MessageId) -> Option<Duration> {
    Some(trace.at(trace.first_arrival(message)?).since(trace.at(trace.sent(message)?)))
}
