//! What a run is a function of: scene, seed, settings and tape. A `RunSpec` that exists can be run.

use std::sync::Arc;

use lightcone_engine::base::Seed;
use lightcone_engine::clocks::ClockSpec;
use lightcone_engine::sim::{Act, BadSetting, Dial, Engine, FaultSetting, ScriptStep, Settings, Setup, Tape};
use lightcone_faults as faults;
use lightcone_words::say;

use super::sandbox::workload::timetable;
use super::sandbox::{Source, node_count};
use super::{Dials, Evidence, Finding, Scene, Stage, debris, on_board};

/// A run that can be repeated.
#[derive(Clone, Debug)]
pub struct RunSpec {
    /// The scene.
    pub scene: &'static Scene,
    /// What chance grows from.
    pub seed: Seed,
    /// What was set differently from the scene's own settings. Every value has been checked.
    settings: Settings,
    /// What a hand does and when.
    pub tape: Tape,
    /// The learner's text, in a run of the sandbox that has one of its own.
    pub(super) program: Option<Arc<Source>>,
}

impl RunSpec {
    /// The scene's own run.
    pub fn of(scene: &'static Scene) -> Self {
        Self { scene, seed: scene.seed, settings: Settings::default(), tape: Tape::default(), program: None }
    }

    /// The scene's own run with the same program: seed, settings and tape are as at first.
    #[must_use]
    pub fn anew(&self) -> Self {
        Self { program: self.program.clone(), ..Self::of(self.scene) }
    }

    /// What was set differently from the scene's own settings.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The settings in force: the scene's own and what was set differently.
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

    /// Where the scene's own dials stand.
    pub fn dials(&self) -> Dials<'_> {
        Dials { scene: self.scene, settings: &self.settings, program: self.program.as_ref() }
    }

    /// The id of a dial of the scene that has no effect, since another overrides it.
    #[doc(hidden)]
    pub fn overridden_dial(&self) -> Option<&'static str> {
        (super::entry(self.scene.id)?.overridden)(self.dials())
    }

    /// The same run with dials at other values, each by its name and as a person writes it: `[("cascade.load", "3")]`.
    ///
    /// # Errors
    /// When there is no such dial, or the value is none of it.
    pub fn with_dials(mut self, dials: &[(&str, &str)]) -> Result<Self, BadSetting> {
        for (name, value) in dials {
            let (owner, dial) = self.find_dial(name)?;
            let value = super::parse_dial(dial, owner, value)?;
            self.settings.dials.insert((*name).to_owned(), value);
        }
        Ok(self)
    }

    /// Whether an assumption is held at the start.
    fn is_held(&self, fault: &str) -> bool {
        let own = !self.scene.breaks.contains(&fault);
        self.settings.assume.get(fault).copied().unwrap_or(own)
    }

    /// Replaces the settings.
    ///
    /// # Errors
    /// When one does not fit; then nothing has changed.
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
            dial.parse(owner, &value.to_string())?;
        }
        self.settings = settings;
        Ok(())
    }

    /// The dial of this name, `owner.dial`, and its owner.
    ///
    /// # Errors
    /// When there is none; the message lists what there is.
    pub fn find_dial<'n>(&self, name: &'n str) -> Result<(&'n str, &'static Dial), BadSetting> {
        let unknown = || {
            let of_faults =
                faults::ALL.iter().flat_map(|e| e.dials.iter().map(move |d| format!("{}.{}", e.id, d.id)));
            let own = self.scene.dials.iter().map(|d| format!("{}.{}", self.scene.id, d.id));
            let names: Vec<String> = own.chain(of_faults).collect();
            BadSetting(say!("refused.unknown-dial", name = format_args!("{name:?}"), ids = names.join(", ")))
        };
        let (owner, id) = name.split_once('.').ok_or_else(unknown)?;
        if self.scene.id == super::sandbox::SCENE.id && timetable::is_dial(name) {
            return Ok((owner, &timetable::DIAL));
        }
        if self.scene.id == super::sandbox::SCENE.id && name == node_count::NAME {
            return Ok((owner, &node_count::DIAL));
        }
        if self.scene.id == debris::ID && debris::plan::ends(name).is_some() {
            return Ok((owner, &debris::plan::SEND));
        }
        if name == on_board::NAME {
            return Ok((owner, &on_board::DIAL));
        }
        let dials = if owner == self.scene.id {
            self.scene.dials
        } else {
            faults::find(owner).ok_or_else(unknown)?.dials
        };
        let dial = dials.iter().find(|dial| dial.id == id).ok_or_else(unknown)?;
        Ok((owner, dial))
    }

    /// What the engine starts from.
    pub fn setup(&self) -> Setup {
        let Stage { mut nodes, topology, spawn, mut script, horizon, stay_least, limits } =
            (self.scene.stage)(self.dials());
        if let Some(entry) = super::entry(self.scene.id) {
            script.cast(entry.cast);
        }
        // A scene may have clocks that are off, or set them; where clocks are assumed to be accurate, they are. The skews
        // that a learner's text asks for stay.
        if self.is_held("clocks") && self.program.is_none() {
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

    /// The run at its start, with its tape ahead.
    pub fn start(&self) -> Engine {
        Engine::with_tape(Arc::new(self.setup()), self.tape.clone(), false)
    }

    /// What a run of this says of the scene's claims.
    pub fn findings(&self, engine: &Engine, is_over: bool) -> Vec<Finding> {
        let evidence = Evidence::new(engine, self, is_over);
        let find = |claim: &'static super::Claim| Finding { claim, verdict: (claim.check)(&evidence) };
        self.scene.claims.iter().map(find).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::ALL;

    #[test]
    fn a_run_starts_where_all_settings_say() {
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
