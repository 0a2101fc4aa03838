//! The inputs that determine a run: scene, seed, settings and tape. They are validated on construction, so
//! every `RunSpec` can be run.

use std::sync::Arc;

use lightcone_engine::base::{Duration, Seed};
use lightcone_engine::clocks::ClockSpec;
use lightcone_engine::sim::{Act, BadSetting, Dial, Engine, FaultSetting, ScriptStep, Settings, Setup, Tape};
use lightcone_faults as faults;
use lightcone_words::say;

use super::algorithm::{self, Text};
use super::drawing::Plan;
use super::notes::NotedRun;
use super::sandbox::workload::workload_plan;
use super::sandbox::{Source, node_count};
use super::{Dials, Evidence, Finding, Scene, Stage, debris, given_disks, on_board, protocol_dials, struck};

/// Everything needed to reproduce a run: the scene, seed, settings and recorded interventions.
#[derive(Clone, Debug)]
pub struct RunSpec {
    /// The scene to run.
    pub scene: &'static Scene,
    /// The random seed.
    pub seed: Seed,
    /// The overrides of the scene's default settings. Every value has been validated.
    settings: Settings,
    /// The user's interventions, each with the turn at which it applies.
    #[doc(hidden)]
    pub tape: Tape,
    /// The learner's program in a sandbox run. `None` if no program was set, and for other scenes.
    pub(super) program: Option<Arc<Source>>,
    /// The user's drawing, if the scene runs one.
    pub(super) drawing: Option<Arc<Plan>>,
    /// The algorithm in pseudocode, if the scene runs one.
    pub(super) algorithm: Option<Arc<dyn Text>>,
    /// The notes that were last set, which may belong to earlier inputs.
    pub(super) noted: Option<Arc<NotedRun>>,
}

impl RunSpec {
    /// Returns the scene's default run.
    pub fn of(scene: &'static Scene) -> Self {
        Self {
            scene,
            seed: scene.seed,
            settings: Settings::default(),
            tape: Tape::default(),
            program: None,
            drawing: None,
            algorithm: None,
            noted: None,
        }
    }

    /// Returns a run of the same scene and program, with the default seed and settings and no interventions.
    #[must_use]
    pub fn anew(&self) -> Self {
        Self {
            program: self.program.clone(),
            drawing: self.drawing.clone(),
            algorithm: self.algorithm.clone(),
            ..Self::of(self.scene)
        }
    }

    /// Returns the overrides of the scene's default settings.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the effective settings: the scene's defaults with the overrides applied.
    pub fn all_settings(&self) -> Settings {
        let mut all = Settings::default();
        for entry in faults::ALL {
            all.assume.insert(entry.id.to_owned(), !self.scene.breaks.contains(&entry.id));
            for dial in entry.dials {
                all.dials.insert(format!("{}.{}", entry.id, dial.id), dial.default);
            }
        }
        for dial in self.scene.dials {
            all.dials.insert(format!("{}.{}", self.scene.id, dial.id), dial.default);
        }
        for (dial, value) in self.scene.turns {
            all.dials.insert((*dial).to_owned(), *value);
        }
        all.overlaid(&self.settings)
    }

    /// Returns the values of the scene's dials in this run.
    pub fn dials(&self) -> Dials<'_> {
        Dials {
            scene: self.scene,
            settings: &self.settings,
            program: self.program.as_ref(),
            drawing: self.drawing.as_ref(),
            algorithm: self.algorithm.as_deref(),
        }
    }

    /// Returns the ID of a dial that has no effect in this run, because another dial overrides it.
    #[doc(hidden)]
    pub fn overridden_dial(&self) -> Option<&'static str> {
        (super::entry(self.scene.id)?.overridden)(self.dials())
    }

    /// Returns the greatest value of the dial `name` that the other dials allow. For example, a quorum cannot exceed
    /// the number of replicas.
    #[doc(hidden)]
    pub fn most(&self, name: &str) -> i64 {
        match (self.find_dial(name), super::entry(self.scene.id)) {
            (Ok((owner, dial)), Some(entry)) if owner == self.scene.id => (entry.most)(self.dials(), dial),
            _ => i64::MAX,
        }
    }

    /// Checks that no dial exceeds its [greatest value](Self::most). Call it once all settings are in place.
    ///
    /// # Errors
    /// Fails with the dial, its value and the limit.
    #[doc(hidden)]
    pub fn check_limits(&self) -> Result<(), BadSetting> {
        for (name, &value) in &self.settings.dials {
            let most = self.most(name);
            if value > most {
                let dial = self.find_dial(name)?.1;
                let (value, most) = (dial.write(value), dial.write(most));
                return Err(BadSetting(say!("refused.quorum-size", name, value, most)));
            }
        }
        Ok(())
    }

    /// Lowers each dial that exceeds its [greatest value](Self::most).
    #[doc(hidden)]
    pub fn clamp_dials(&mut self) {
        let mut dials = self.settings.dials.clone();
        for (name, value) in &mut dials {
            *value = self.most(name).min(*value);
        }
        self.settings.dials = dials;
    }

    /// Sets dials from `(name, value)` pairs, as in `[("cascade.load", "3")]`. A value is the ID of a choice,
    /// or an integer without a unit. Probabilities are in millionths.
    ///
    /// # Errors
    /// Fails if a dial does not exist or its value is invalid.
    pub fn with_dials(mut self, dials: &[(&str, &str)]) -> Result<Self, BadSetting> {
        for (name, value) in dials {
            let (owner, dial) = self.find_dial(name)?;
            let value = given_disks::parse(dial, owner, value)?;
            self.settings.dials.insert((*name).to_owned(), value);
        }
        if dials.iter().any(|(name, _)| given_disks::node_of(name).is_some()) {
            given_disks::fill_promises(&mut self.settings);
        }
        Ok(self)
    }

    /// Returns whether `fault` is disabled (its assumption is held) at the start of the run.
    fn is_held(&self, fault: &str) -> bool {
        let own = !self.scene.breaks.contains(&fault);
        self.settings.assume.get(fault).copied().unwrap_or(own)
    }

    /// Replaces the overrides of the scene's default settings.
    ///
    /// # Errors
    /// Fails if any setting is invalid, leaving the run unchanged.
    pub fn set(&mut self, settings: Settings) -> Result<(), BadSetting> {
        for id in settings.assume.keys() {
            if faults::find(id).is_none() {
                let ids: Vec<&str> = faults::ALL.iter().map(|entry| entry.id).collect();
                let ids = ids.join(", ");
                return Err(BadSetting(say!("refused.no-assumption", id = format_args!("{id:?}"), ids)));
            }
        }
        for (name, value) in &settings.dials {
            let (owner, dial) = self.find_dial(name)?;
            given_disks::parse(dial, owner, &value.to_string())?;
        }
        self.settings = settings;
        Ok(())
    }

    /// Looks up a dial by its full name, `owner.dial`. Returns the owner (a scene, a fault or a disk) and the dial.
    ///
    /// # Errors
    /// Fails if there is no such dial. The message lists the available dials.
    pub fn find_dial<'n>(&self, name: &'n str) -> Result<(&'n str, &'static Dial), BadSetting> {
        let unknown = || {
            let of_faults =
                faults::ALL.iter().flat_map(|e| e.dials.iter().map(move |d| format!("{}.{}", e.id, d.id)));
            let own = self.scene.dials.iter().map(|d| format!("{}.{}", self.scene.id, d.id));
            let names: Vec<String> = own.chain(of_faults).collect();
            BadSetting(say!("refused.unknown-dial", name = format_args!("{name:?}"), ids = names.join(", ")))
        };
        let (owner, id) = name.split_once('.').ok_or_else(unknown)?;
        if self.scene.id == super::sandbox::SCENE.id && workload_plan::is_dial(name) {
            return Ok((owner, &workload_plan::DIAL));
        }
        if self.scene.id == super::sandbox::SCENE.id && name == node_count::NAME {
            return Ok((owner, &node_count::DIAL));
        }
        if self.scene.id == debris::ID && debris::plan::parse_endpoints(name).is_some() {
            return Ok((owner, &debris::plan::SEND));
        }
        if given_disks::node_of(name).is_some() {
            return given_disks::find(self.scene.id, name);
        }
        if owner == struck::OWNER && self.scene.id == algorithm::ID {
            let unknown = || BadSetting(say!("refused.no-strike", name = format_args!("{name:?}")));
            return algorithm::find_strike(name).ok_or_else(unknown);
        }
        if owner == struck::OWNER {
            return Ok((owner, (struck::FIND.get().map_err(|_| unknown())?.dial)(self.scene.id, id)?));
        }
        if name == on_board::NAME {
            return Ok((owner, &on_board::DIAL));
        }
        let dials = if owner == self.scene.id {
            self.scene.dials
        } else if owner == protocol_dials::OWNER {
            protocol_dials::ALL
        } else {
            faults::find(owner).ok_or_else(unknown)?.dials
        };
        let dial = dials.iter().find(|dial| dial.id == id).ok_or_else(unknown)?;
        Ok((owner, dial))
    }

    /// Builds the engine's initial configuration for this run.
    #[doc(hidden)]
    pub fn setup(&self) -> Setup {
        let Stage { mut nodes, topology, spawn, mut script, horizon, mut stay_least, limits } =
            (self.scene.stage)(self.dials());
        let horizon = horizon.max(self.dials().min_horizon());
        let mut keeps_skews = self.program.is_some();
        if let Some(entry) = super::entry(self.scene.id) {
            script.cast(entry.cast);
            keeps_skews |= entry.has_skewed_clocks;
        }
        script.strike(self.struck());
        if self.dials().is_empty_run() {
            script.retain(|step| !matches!(step, ScriptStep::Order(..)));
            // Time stands still while the user holds the run, so a postponed repair would not happen.
            stay_least = Duration::ZERO;
        }
        // If clocks are assumed to be accurate, remove the scene's clock errors and adjustments. Skews
        // requested by a learner's program are kept.
        if self.is_held("clocks") && !keeps_skews {
            nodes.iter_mut().for_each(|node| node.clock = ClockSpec::default());
            script.retain(|step| !matches!(step, ScriptStep::Act(Act::SetClock(..))));
        }
        let fault = |entry: &'static lightcone_engine::sim::FaultEntry| FaultSetting {
            entry,
            is_held: self.is_held(entry.id),
            dials: entry.dials.iter().map(|dial| self.dials().value(entry.id, dial)).collect(),
        };
        let (seed, faults) = (self.seed, faults::ALL.iter().map(fault).collect());
        on_board::adapt(
            self,
            Setup { nodes, topology, spawn, script, seed, faults, horizon, stay_least, limits },
        )
    }

    /// Creates an engine at the start of the run. It replays the recorded interventions as it advances.
    pub fn start(&self) -> Engine {
        Engine::with_tape(Arc::new(self.setup()), self.tape.clone(), false)
    }

    /// Checks each of the scene's claims against the run in `engine`.
    pub fn findings(&self, engine: &Engine, is_over: bool) -> Vec<Finding> {
        let evidence = Evidence::new(engine, self, is_over);
        let find = |claim: &'static super::Claim| Finding { claim, verdict: claim.verdict(&evidence) };
        self.scene.claims.iter().map(find).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::ALL;

    #[test]
    fn engine_setup_uses_the_scene_defaults_merged_with_overrides() {
        let mut over = Settings::default();
        over.assume.insert("reliable".to_owned(), false);
        over.dials.insert("latency.tail".to_owned(), 123_456);
        for scene in ALL {
            for settings in [Settings::default(), over.clone()] {
                let spec =
                    RunSpec::new(scene.id, None, settings, Tape::default()).expect("settings that fit");
                let (all, setup) = (spec.all_settings(), spec.setup());
                for fault in &setup.faults {
                    assert_eq!(fault.is_held, all.assume[fault.entry.id], "{}", fault.entry.id);
                    let dials = fault.entry.dials.iter().map(|dial| all.dial(fault.entry.id, dial));
                    assert_eq!(fault.dials, dials.collect::<Vec<_>>(), "{} {}", scene.id, fault.entry.id);
                }
                for dial in scene.dials {
                    assert_eq!(
                        spec.dials().value(scene.id, dial),
                        all.dial(scene.id, dial),
                        "{} {}",
                        scene.id,
                        dial.id
                    );
                }
            }
        }
    }
}
