//! Parses a `run` block that names a protocol. Everything can be written by its ID, or as the Lab shows it in English.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_engine::sim::{Codec, Settings, Tape, Word};

use super::block::{BlockError, Line, list};
use super::expressions::Reader;
use super::suggestions::{self, Candidate};
use super::{acts, settings};
use crate::lesson::Names;
use crate::lesson::sanitize::{inline, marked};
use crate::protocols::task::{FaultKind, MAX_ACTIONS, Objective, ProtocolTask};
use crate::protocols::{self, Protocol, Setting, record_until};
use crate::scenes::{RunSpec, algorithm, given_disks, sandbox};

/// The keys, of which the first three may appear only once.
const KEYS: [&str; 10] =
    ["protocol", "faults", "recorded", "shows", "set", "controls", "commands", "cause", "hint", "solved by"];

/// The words that released lessons have for a setting and its choice, with their successors.
const RENAMED: [(&str, &str); 2] = [("Write-back", "ABD rules"), ("On (ABD)", "Both")];

const VERSION: &str = " version ";
const SHOWS_FORM: &str = "write a property and then `breaks`, `is blocked` or `holds`";
const FAULTS_FORM: &str = "write `faults: at most 2 of lose, crash`, or `faults: none`";

/// Parses the block of a step's task. `own` is the lesson's latest algorithm. Returns all the block's errors if it has any.
pub(in crate::lesson) fn read(
    lines: &[Line<'_>],
    own: Option<&Arc<Protocol>>,
) -> Result<ProtocolTask, Vec<BlockError>> {
    let mut bad = misplaced_keys(lines);
    let first = |key: &str| lines.iter().find(|line| line.1 == key).map(|&(place, _, value)| (place, value));
    let Some((place, name)) = first("protocol") else {
        let place = first("faults").unwrap_or_default().0;
        bad.push((place, "`faults:` needs a protocol; add a line such as `protocol: Paxos`".to_owned()));
        bad.truncate(1);
        return Err(bad);
    };
    let protocol = protocol(name, own).map_err(|why| vec![(place, why)])?;
    if let Some(text) = protocol.run.spec.program() {
        // In the page, this asks for the interpreter, so that the task can run as soon as it is parsed.
        sandbox::check(text).map_err(|bad| vec![(place, bad.what)])?;
    }
    let mut task =
        ProtocolTask::new(Arc::clone(&protocol), protocol.run.spec.clone(), "", Objective::Violate);
    // An unknown key may be the missing one.
    for (key, form) in [("shows", SHOWS_FORM), ("faults", FAULTS_FORM)] {
        if first(key).is_none() && lines.iter().all(|line| KEYS.contains(&line.1)) {
            bad.push((place, format!("the task has no `{key}:` line; {form}")));
        }
    }
    match run(&protocol, lines, &["set"]) {
        Ok(start) => {
            task.start = start;
            let solution = first("solved by").map(|_| run(&protocol, lines, &["set", "solved by"]));
            task.solution = solution.and_then(|it| it.map_err(|mistake| bad.push(mistake)).ok());
        }
        Err(mistake) => bad.push(mistake),
    }
    for &(place, key, value) in lines {
        let result = match key {
            "shows" if first(key) != Some((place, value)) => {
                Reader::new(&task.start).fact(value).map(|fact| task.facts.push(fact))
            }
            "shows" => objective(&protocol, value).map(|it| (task.property, task.objective) = it),
            "faults" => faults(value).map(|it| (task.target, task.kinds) = it),
            "controls" => list(value).iter().try_for_each(|name| {
                task.unlocked.push(setting(&protocol, name)?.name);
                Ok(())
            }),
            "commands" => sole_value(key, value, "all").map(|()| task.has_menus = true),
            "cause" => sole_value(key, value, "strike").map(|()| task.needs_strike = true),
            "hint" => {
                task.hints.push(inline(&marked(value)));
                Ok(())
            }
            _ => Ok(()),
        };
        bad.extend(result.err().map(|why| (place, why)));
    }
    if bad.is_empty() { Ok(task) } else { Err(bad) }
}

fn sole_value(key: &str, value: &str, sole: &str) -> Result<(), String> {
    if value.eq_ignore_ascii_case(sole) {
        return Ok(());
    }
    Err(format!("{value:?} is not a value of `{key}:`; write `{key}: {sole}`, or remove the line"))
}

fn misplaced_keys(lines: &[Line<'_>]) -> Vec<BlockError> {
    let mut bad = Vec::new();
    for (index, &(place, key, _)) in lines.iter().enumerate() {
        if !KEYS.contains(&key) {
            let advice = suggestions::advice(key, &suggestions::plain(&KEYS));
            bad.push((place, format!("a task on a protocol has no key {key:?}; {advice}")));
        } else if KEYS[..3].contains(&key) && lines[..index].iter().any(|line| line.1 == key) {
            bad.push((place, format!("a task has only one `{key}:` line; remove this one")));
        }
    }
    bad
}

/// Returns the index of the candidate whose name or alias is `name`, in any case. `what` says what is looked for.
fn find(what: &str, name: &str, known: &[Candidate]) -> Result<usize, String> {
    let name = name.trim().trim_matches(['"', '“', '”']);
    let name = RENAMED.iter().find(|it| it.0.eq_ignore_ascii_case(name)).map_or(name, |it| it.1);
    let place =
        known.iter().position(|it| it.0.eq_ignore_ascii_case(name) || it.1.eq_ignore_ascii_case(name));
    place.ok_or_else(|| format!("there is no {what} {name:?}; {}", suggestions::advice(name, known)))
}

fn candidate(name: &str, alias: &str) -> Candidate {
    (name.to_owned(), alias.to_owned())
}

/// Parses `NAME` or `NAME version N`.
fn protocol(text: &str, own: Option<&Arc<Protocol>>) -> Result<Arc<Protocol>, String> {
    let (name, version) = text.split_once(VERSION).unwrap_or((text, "1"));
    let version = version.parse().map_err(|_| format!("{version:?} is not a version; write `version 1`"))?;
    if name.eq_ignore_ascii_case(algorithm::ID) {
        // This refuses the version of a later release.
        protocols::load_start(algorithm::ID, version)?;
        return own
            .cloned()
            .ok_or_else(|| "there is no algorithm yet; put its text in an `algo` block".to_owned());
    }
    let all = protocols::headings();
    let index = find("protocol", name, &Vec::from_iter(all.iter().map(|it| candidate(it.title, it.id))))?;
    protocols::load_start(all[index].id, version)
}

fn objective(protocol: &Protocol, text: &str) -> Result<(Word, Objective), String> {
    let endings =
        [(" breaks", Objective::Violate), (" is blocked", Objective::Block), (" holds", Objective::Restore)];
    let found = endings.into_iter().find_map(|(ending, it)| Some((text.strip_suffix(ending)?, it)));
    let all = protocol.property_names();
    let (name, objective) =
        found.ok_or_else(|| format!("{text:?} is not a goal; {SHOWS_FORM}, as in `{} breaks`", all[0].0))?;
    let index = find("property", name, &Vec::from_iter(all.iter().map(|it| candidate(it.0, it.1))))?;
    Ok((all[index].1.clone(), objective))
}

fn faults(text: &str) -> Result<(usize, Vec<FaultKind>), String> {
    if text == "none" {
        return Ok((0, Vec::new()));
    }
    let parts = text.strip_prefix("at most ").and_then(|rest| rest.split_once(" of "));
    let (number, names) = parts.ok_or_else(|| format!("{text:?} is not a limit on faults; {FAULTS_FORM}"))?;
    let target = number.trim().parse().ok().filter(|number| *number <= MAX_ACTIONS).ok_or_else(|| {
        format!("{number:?} is not a number of faults; write a whole number up to {MAX_ACTIONS}")
    })?;
    let known = FaultKind::ALL.map(|kind| match kind {
        FaultKind::Reorder => candidate(kind.id(), "Deliver first"),
        FaultKind::Clock => candidate(kind.id(), "Set clock"),
        _ => candidate(kind.id(), kind.id()),
    });
    let mut named = Vec::new();
    for name in names.split(',') {
        named.push(FaultKind::ALL[find("kind of fault", name, &known)?]);
    }
    Ok((target, FaultKind::ALL.into_iter().filter(|kind| named.contains(kind)).collect()))
}

fn setting<'p>(protocol: &'p Protocol, name: &str) -> Result<&'p Setting, String> {
    let known = Vec::from_iter(protocol.settings.iter().map(|it| candidate(it.title, it.name)));
    Ok(&protocol.settings[find("setting", name, &known)?])
}

/// Builds the protocol's healthy run with the settings and actions of the lines that have one of `keys`.
fn run(protocol: &Protocol, lines: &[Line<'_>], keys: &[&str]) -> Result<RunSpec, BlockError> {
    let mut run = protocol.run.spec.clone();
    let mut actions: Vec<(usize, String)> = Vec::new();
    let (mut sets, mut written) = (Vec::new(), Settings::default());
    // *Set as task* names the version, and writes the settings of the teacher's run exactly.
    let is_stored = lines.iter().any(|line| line.1 == "protocol" && line.2.contains(VERSION));
    for &(place, key, value) in keys.iter().flat_map(|key| lines.iter().filter(move |line| line.1 == *key)) {
        for set in value.split(';').map(str::trim) {
            if let Some(send) = set.strip_prefix("lose ") {
                actions.push((place, format!("drop {send}")));
            } else if acts::is_act(set) {
                let command = protocol.spell_command(&run.start(), set, actions.len() as u64, key == "set");
                actions.push((place, command.unwrap_or_else(|| set.to_owned())));
            } else {
                let changed = read_setting(protocol, set, &mut run).map_err(|why| (place, why))?;
                written = written.overlaid(&changed);
                if !is_stored {
                    run.add_companions(&mut written);
                }
                run.set(run.settings().overlaid(&written)).map_err(|bad| (place, bad.0))?;
                sets.push((place, set));
            }
        }
    }
    if !is_stored {
        let mut filled = run.settings().clone();
        given_disks::fill_promises(&mut filled);
        run.set(filled).map_err(|bad| (0, bad.0))?;
    }
    settings::check_limits(&run, &sets)?;
    if let Some(&(place, _, text)) = lines.iter().find(|line| line.1 == "recorded") {
        if let Some((place, _)) = actions.first() {
            return Err((
                *place,
                "a task with `recorded:` can have no other actions; remove these".to_owned(),
            ));
        }
        let why = "the recorded actions are damaged; save the task from the Lab again";
        run.tape = recorded(text).ok_or_else(|| (place, why.to_owned()))?;
    }
    let actions = Vec::from_iter(actions.iter().map(|(place, text)| (*place, text.as_str())));
    match acts::add(&mut run, &actions) {
        Ok(()) => Ok(run),
        Err((place, why)) if why.ends_with(acts::NOTHING_SENT) => {
            let labels = Names::of(&run).sent_labels(record_until(&run, protocol.end(&run)).engine());
            Err((place, format!("{why}; the run's messages are {labels}")))
        }
        Err(mistake) => Err(mistake),
    }
}

fn recorded(text: &str) -> Option<Tape> {
    Tape::new(Codec::Compact.decode(&URL_SAFE_NO_PAD.decode(text).ok()?)?).ok()
}

/// Parses `NAME = VALUE`, which is one of the protocol's settings or anything that another step can `set`. A seed is
/// applied to `run`.
fn read_setting(protocol: &Protocol, text: &str, run: &mut RunSpec) -> Result<Settings, String> {
    let (name, value) = text.split_once('=').map_or((text, ""), |(name, value)| (name.trim(), value.trim()));
    let mut changed = Settings::default();
    match setting(protocol, name) {
        Ok(own) if own.name != name => {
            let valid = own.choices.iter().take_while(|it| it.0 <= run.most(own.name));
            let labels = Vec::from_iter(valid.map(|it| candidate(it.1, it.1)));
            changed.dials.insert(own.name.to_owned(), own.choices[find("choice", value, &labels)?].0);
        }
        // Only a title has capitals, apart from the node in the name of a disk's field.
        Err(why)
            if name.contains(char::is_uppercase)
                && given_disks::node_of(name).is_none()
                && !value.is_empty() =>
        {
            return Err(why);
        }
        _ => {
            let alone = settings::partial_run(run, &[(0, text)]).map_err(|(_, why)| why)?;
            changed.clone_from(alone.settings());
            changed.dials.retain(|dial, _| dial == name);
            if name == "seed" {
                run.seed = alone.seed;
            }
        }
    }
    Ok(changed)
}
