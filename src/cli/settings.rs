//! The options that choose a run's settings, and warnings about settings that are valid but probably do not
//! do what the user meant.

use std::cell::{LazyCell, RefCell};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use lightcone_course::explore::searcher::random_faults::Attempts;
use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::clocks::ClockSpec;
use lightcone_engine::sim::{Act, Dial, ScriptStep, Unit};

use crate::{CliError, names, protocols, values};

/// Number of a random search's runs that are inspected to find the faults that it enables. It enables each
/// in at least one run of eight on average.
const ATTEMPTS_INSPECTED: u64 = 128;

/// Options shared by `run`, `sweep` and `search` that select the faults, dial values and program.
#[derive(Debug, clap::Args)]
pub(crate) struct SettingArgs {
    /// Start from a fault preset, such as github-2012; --assume and --dial override its settings
    #[arg(long, value_name = "ID")]
    preset: Option<String>,
    /// Turn an assumption on or off, such as reliable=off or reliable=false; turning an assumption off injects its fault
    #[arg(long, value_name = "ID=on|off")]
    assume: Vec<String>,
    /// Change a setting (dial) of a simulation or a fault, such as reliable.loss=7% or latency.jitter=40ms;
    /// without a unit, a duration is in nanoseconds, and a probability is in millionths and must be 0 or
    /// above 100
    #[arg(long, value_name = "ID.DIAL=VALUE")]
    dial: Vec<String>,
    /// Run the protocol in this Rust file in the sandbox, instead of a built-in simulation
    #[arg(long, value_name = "FILE", conflicts_with = "scene")]
    pub(crate) program: Option<PathBuf>,
}

impl SettingArgs {
    pub(crate) fn spec(&self, scene: Option<&str>, seed: Option<&str>) -> Result<RunSpec, CliError> {
        let spec = self.applied_to(names::scene_run(scene.unwrap_or(sandbox::SCENE.id))?, seed)?;
        crate::program::apply(self.program.as_deref(), spec)
    }

    /// Returns the run of the protocol or scene `name`, and the protocol if it is one.
    pub(crate) fn protocol_or_scene(
        &self,
        name: Option<&str>,
        seed: Option<&str>,
    ) -> Result<(RunSpec, Option<Arc<Protocol>>), CliError> {
        match protocols::find(name)? {
            Some(protocol) => {
                let run = self.applied_to(protocol.run.spec.clone(), seed)?;
                protocols::check_strikes(&protocol, &run)?;
                Ok((run, Some(protocol)))
            }
            None => Ok((self.spec(name, seed)?, None)),
        }
    }

    fn applied_to(&self, start: RunSpec, seed: Option<&str>) -> Result<RunSpec, CliError> {
        let mut spec = values::with_options(start, seed, self.preset.as_deref(), &self.assume, &self.dial)?;
        lightcone_app::lab::defence::fit_timeouts(&mut spec);
        Ok(spec)
    }

    /// Returns the warnings for a command that simulates `spec` as it is.
    pub(crate) fn run_warnings(&self, spec: &RunSpec) -> Vec<String> {
        let mut warnings = self.fault_warnings(std::iter::once(spec.clone()));
        warnings.extend(self.dial_warnings(spec));
        warnings
    }

    /// Returns the warnings for a search that starts from `spec`.
    pub(crate) fn search_warnings(&self, spec: &RunSpec) -> Vec<String> {
        let mut warnings = if spec.program().is_some() && spec.workload().is_none() {
            let attempts = LazyCell::new(|| Attempts::new(spec));
            self.fault_warnings((0..ATTEMPTS_INSPECTED).map(|nth| attempts.run(nth)))
        } else {
            // The clock errors that a scene sets up itself apply in its search too.
            let assumed =
                self.assume.iter().filter(|it| spec.program().is_some() || !it.starts_with("clocks="));
            let options = (self.preset.iter().map(|id| format!("--preset {id}")))
                .chain(assumed.map(|text| format!("--assume {text}")))
                .chain(self.fault_dials().map(|(_, name)| format!("--dial {name}")));
            options
                .map(|it| format!("{it} has no effect, because this search chooses its own faults"))
                .collect()
        };
        warnings.extend(self.dial_warnings(spec));
        warnings
    }

    /// Iterates over the name and the unparsed value of each `--dial`.
    fn dials(&self) -> impl Iterator<Item = (&str, &str)> {
        self.dial.iter().filter_map(|text| text.split_once('='))
    }

    /// Iterates over the fault and the full name of each `--dial` that belongs to a fault.
    fn fault_dials(&self) -> impl Iterator<Item = (&str, &str)> {
        self.dials().filter_map(|(name, _)| Some((lightcone_faults::find(name.split_once('.')?.0)?.id, name)))
    }

    /// Warns about the dials of faults that none of `runs` enables, and about assumptions that do not stay on.
    fn fault_warnings(&self, runs: impl Iterator<Item = RunSpec>) -> Vec<String> {
        let enabled = LazyCell::new(|| BTreeSet::from_iter(runs.flat_map(|run| enabled_faults(&run))));
        let unused = self.fault_dials().filter(|(fault, _)| !enabled.contains(*fault)).map(|(fault, name)| {
            format!("--dial {name} has no effect while the assumption {fault} is on; use --assume {fault}=false")
        });
        let held = self
            .assume
            .iter()
            .filter_map(|it| it.split_once('='))
            .filter(|it| ["on", "true"].contains(&it.1));
        let overruled = held.filter(|(fault, _)| enabled.contains(*fault)).map(|(fault, value)| {
            format!("--assume {fault}={value} is overridden, because this simulation or search injects the fault itself")
        });
        unused.chain(overruled).collect()
    }

    /// Warns about forgotten units, and about dials of the scene that other settings override.
    fn dial_warnings(&self, spec: &RunSpec) -> Vec<String> {
        let mut warnings = Vec::new();
        for (name, text) in self.dials() {
            let Ok((owner, dial)) = spec.find_dial(name) else { continue };
            warnings.extend(missing_unit(name, dial, text));
            if owner != spec.scene.id {
                continue;
            }
            if spec.overridden_dial() == Some(dial.id) {
                warnings.push(format!(
                    "--dial {name} has no effect, because another setting overrides it; see `lightcone list {owner}`"
                ));
            } else if sets_ignored_clock_error(spec, name) {
                warnings.push(format!(
                    "--dial {name} has no effect on the clocks while the assumption clocks is on; use --assume clocks=false"
                ));
            }
        }
        warnings
    }
}

/// Returns the IDs of the faults that are enabled at the start of `run`, or later by its script.
fn enabled_faults(run: &RunSpec) -> Vec<String> {
    let mut setup = run.setup();
    let at_start = setup.faults.iter().filter(|fault| !fault.is_held).map(|fault| fault.entry.id.to_owned());
    let enabled = RefCell::new(Vec::from_iter(at_start));
    // A script shows its steps only to `retain`.
    setup.script.retain(|step| {
        if let ScriptStep::Act(Act::Assume { fault, held: false }) = step {
            enabled.borrow_mut().push(fault.clone());
        }
        true
    });
    enabled.into_inner()
}

/// Returns whether the scene's dial `name` gives a clock an error although clocks are assumed to be accurate.
fn sets_ignored_clock_error(spec: &RunSpec, name: &str) -> bool {
    let mut settings = spec.settings().clone();
    settings.dials.remove(name);
    let mut without = spec.clone();
    let nodes = |run: &RunSpec| (run.scene.stage)(run.dials()).nodes;
    spec.all_settings().assume["clocks"]
        && without.set(settings).is_ok()
        && nodes(spec)
            .iter()
            .zip(&nodes(&without))
            .any(|(one, other)| ![other.clock, ClockSpec::default()].contains(&one.clock))
}

/// Warns about a plain number that is implausibly small in the dial's unit: below 1%, 1 ms or a factor of 0.1.
fn missing_unit(name: &str, dial: &Dial, text: &str) -> Option<String> {
    let value: i64 = text.parse().ok()?;
    let (unit, remedy) = match (dial.unit, value.unsigned_abs()) {
        (Unit::Share, 101..10_000) => ("millionths", "for a percentage, add %".to_owned()),
        (Unit::Nanos, 1..1_000_000) => ("nanoseconds", format!("add a unit, as in {value}ms")),
        (Unit::Thousandths, 1..100) => ("thousandths", format!("for {value}, write {value}000")),
        _ => return None,
    };
    Some(format!(
        "--dial {name}={text} means {}, because a plain number counts {unit}; {remedy}",
        dial.show(value)
    ))
}
