//! Builds a run from a scene ID and the settings in `set` lines.

use lightcone_engine::base::Seed;
use lightcone_engine::sim::{BadSetting, Dial, FaultEntry, Settings};
use lightcone_faults as faults;

use super::acts;
use super::block::BlockError;
use super::quantity::parse_dial_value;
use super::suggestions::{self, Candidate};
use crate::scenes::board::Board;
use crate::scenes::{self, RunSpec, Scene, given_disks};

pub(in crate::lesson) fn named_scene(id: &str) -> Result<&'static Scene, String> {
    scenes::find(id).ok_or_else(|| {
        let known = Vec::from_iter(scenes::HEADINGS.iter().map(|it| (it.id.to_owned(), it.title.to_owned())));
        format!("there is no simulation {id:?}; {}", suggestions::advice(id, &known))
    })
}

pub(in crate::lesson) fn scene_ids() -> String {
    scenes::HEADINGS.iter().map(|scene| scene.id).collect::<Vec<_>>().join(", ")
}

// This is defined here because a board's settings use the syntax of a step's `set` lines.
impl Board {
    /// Returns the run for one cell of this settings table, with the scene's default seed.
    ///
    /// # Errors
    /// Fails if a setting is not valid for the scene.
    pub fn run(&self, row: usize, column: usize) -> Result<RunSpec, BadSetting> {
        let scene = scenes::find(self.scene)
            .ok_or_else(|| BadSetting(format!("there is no simulation {:?}", self.scene)))?;
        let sets = self.rows[row].sets.iter().chain(self.columns[column].sets);
        run(&RunSpec::of(scene), &sets.map(|set| (0, *set)).collect::<Vec<_>>())
            .map_err(|(_, why)| BadSetting(why))
    }
}

/// Builds a run from the valid settings in `sets`. Invalid ones are removed from `sets`, and their errors are
/// appended to `bad`.
pub(in crate::lesson) fn run_of_readable(
    own: &RunSpec,
    sets: &mut Vec<(usize, &str)>,
    bad: &mut Vec<BlockError>,
) -> RunSpec {
    sets.retain(|set| acts::is_act(set.1) || partial_run(own, &[*set]).map_err(|it| bad.push(it)).is_ok());
    // An intervention may depend on the others, so they are validated together.
    while !sets.is_empty() {
        match run(own, sets) {
            Ok(run) => return run,
            Err(mistake) => {
                let first = sets[0].0;
                let line = if sets.iter().any(|set| set.0 == mistake.0) { mistake.0 } else { first };
                sets.retain(|set| set.0 != line);
                bad.push(mistake);
            }
        }
    }
    own.anew()
}

/// Builds a new run of the same scene as the run `own`. Each entry of `sets` is a line offset and either a
/// setting, such as `seed = 7`, or an intervention (see [`acts`]).
pub(crate) fn run(own: &RunSpec, sets: &[(usize, &str)]) -> Result<RunSpec, BlockError> {
    let run = partial_run(own, sets)?;
    check_limits(&run, sets)?;
    Ok(run)
}

/// Applies [`RunSpec::check_limits`], and reports its error at the entry of `sets` that has the dial.
pub(in crate::lesson) fn check_limits(run: &RunSpec, sets: &[(usize, &str)]) -> Result<(), BlockError> {
    run.check_limits().map_err(|BadSetting(why)| {
        let is_named =
            |set: &&(usize, &str)| set.1.split_once('=').is_some_and(|it| why.contains(it.0.trim()));
        (sets.iter().rfind(is_named).or(sets.last()).map_or(0, |set| set.0), why)
    })
}

/// Builds a run like [`run`], but does not compare the settings with each other, because more may follow.
pub(in crate::lesson) fn partial_run(own: &RunSpec, sets: &[(usize, &str)]) -> Result<RunSpec, BlockError> {
    let (mut settings, mut seed) = (Settings::default(), None);
    let mut done = Vec::new();
    for &(place, set) in sets {
        let at = |why: String| (place, why);
        if acts::is_act(set) {
            done.push((place, set));
            continue;
        }
        let (name, value) =
            set.split_once('=').map(|(name, value)| (name.trim(), value.trim())).ok_or_else(|| {
                at(format!(
                    "{set:?} is not a setting; write `name = value`, such as `reliable = held` or `seed = \
                     7`"
                ))
            })?;
        if value.contains('=') {
            return Err(at(format!("{set:?} contains several settings; put `;` between them")));
        } else if name == "seed" {
            let number =
                value.parse().map_err(|_| at(format!("{value:?} is not a seed; write a whole number")))?;
            seed = Some(Seed(number));
        } else {
            check_setting(own, name).map_err(at)?;
            read_setting(own, name, value, &mut settings).map_err(at)?;
        }
    }
    let last = sets.last().map_or(0, |(place, _)| *place);
    own.add_companions(&mut settings);
    let mut run = own.anew();
    run.seed = seed.unwrap_or(run.seed);
    given_disks::fill_promises(&mut settings);
    run.set(settings).map_err(|bad| (last, bad.0))?;
    acts::add(&mut run, &done)?;
    Ok(run)
}

/// Parses the value of a dial or assumption in the syntax of a `set` line, and adds it to `settings`.
///
/// # Errors
/// Fails if `run` has no such dial, or the value is invalid. An assumption's name is checked later, by
/// [`RunSpec::set`].
pub fn read_setting(run: &RunSpec, name: &str, value: &str, settings: &mut Settings) -> Result<(), String> {
    if name.contains('.') {
        let (owner, dial) = run.find_dial(name).map_err(|bad| bad.0)?;
        settings.dials.insert(name.to_owned(), parse_dial_value(dial, owner, value)?);
        return Ok(());
    }
    let is_held = match value {
        "held" => true,
        "broken" => false,
        _ => return Err(format!("an assumption is `held` or `broken`, not {value:?}")),
    };
    settings.assume.insert(name.to_owned(), is_held);
    Ok(())
}

/// Builds a run from `sets` plus one line of additional settings, such as
/// `reliable = held; latency = broken`.
pub(in crate::lesson) fn run_with(
    own: &RunSpec,
    sets: &[(usize, &str)],
    (place, more): (usize, &str),
) -> Result<RunSpec, BlockError> {
    let more = more.split(';').map(|set| (place, set.trim()));
    run(own, &sets.iter().copied().chain(more).collect::<Vec<_>>())
}

pub(in crate::lesson) fn assumption(id: &str) -> Result<&'static FaultEntry, String> {
    faults::find(id).ok_or_else(|| {
        format!("there is no assumption {id:?}; {}", suggestions::advice(id, &known_assumptions()))
    })
}

fn known_assumptions() -> Vec<Candidate> {
    faults::ALL.iter().map(|fault| (fault.id.to_owned(), fault.assumption.to_owned())).collect()
}

/// Returns the full name of every parameter (dial) as a suggestion candidate, with its short ID and its title
/// as aliases.
fn known_dials(run: &RunSpec) -> Vec<Candidate> {
    let of_faults = faults::ALL.iter().map(|fault| (fault.id, fault.dials));
    let mut known = Vec::new();
    for (owner, dials) in [(run.scene.id, run.scene.dials)].into_iter().chain(of_faults) {
        for dial in dials {
            known.extend([dial.id, dial.title].map(|text| (format!("{owner}.{}", dial.id), text.to_owned())));
        }
    }
    known
}

pub(in crate::lesson) fn find_dial(run: &RunSpec, name: &str) -> Result<&'static Dial, String> {
    run.find_dial(name).map(|it| it.1).map_err(|bad| {
        if given_disks::node_of(name).or(scenes::struck::safeguard_of(name)).is_some() {
            return bad.0;
        }
        suggestions::guess(name, &known_dials(run))
            .map_or(bad.0, |guess| format!("there is no setting {name:?}; {guess}"))
    })
}

/// Returns an error with suggestions unless `name` is a known parameter (dial) or assumption.
pub(in crate::lesson) fn check_setting(run: &RunSpec, name: &str) -> Result<(), String> {
    if name.contains('.') {
        return find_dial(run, name).map(drop);
    }
    assumption(name).map(drop).map_err(|why| {
        let guess = suggestions::guess(name, &[known_assumptions(), known_dials(run)].concat());
        guess.map_or(why, |guess| format!("there is no setting or assumption {name:?}; {guess}"))
    })
}
