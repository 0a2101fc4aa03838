//! Parses one entry in the format of `protocol.txt`. `docs/development/protocol.md` has a complete example.
//!
//! The first line is `[ID]`. It repeats the folder's name, which names the protocol in addresses and on the
//! command line. Each further line is `key: value`, or a comment that begins with `#`.
//!
//! # Required keys
//!
//! - `title`, `summary`: the standard name, and one sentence for the gallery's card.
//! - `lesson`: the ID of the built-in lesson that explains the protocol. Each links to the other.
//! - `scene`: the simulation to run.
//! - `until`: the earliest end of a run. Choose the time of the script's last command.
//! - `deadline`: the time allowed for a pending property, from the start or from the user's last action.
//! - `property: CHECK | name | sentence`: at most three. A claim of the scene can take the place of a check,
//!   and needs a fourth field: a clause that describes its failure.
//!
//! A built-in protocol also needs `role`, `band`, `news`, `headline` and `scenario` lines. Other modules
//! describe these keys and further ones:
//!
//! - `lanes.rs`: `role`, `band` and the other annotations of the lanes.
//! - `news.rs`: `news`, `headline`, `saved` and `value`.
//! - `scenarios.rs`: `scenario`, `do`, `step`, `row` and `expect`.
//! - `composing.rs`: the keys that fill a node's menu.
//! - `aim.rs`: the keys that guide faults and the search.
//!
//! # The run
//!
//! The lesson parser reads the keys of a `run` block, such as `set`, `picture`, `without` and `along`.
//!
//! - `set` gives the healthy start. Commands must still work after the run, so set `protocol.length` to at
//!   least 60 s.
//! - `set: protocol.recovery = on` enables the timeouts and recovery that a lesson's simulation omits, if it
//!   reads `Dials::has_recovery`. Name that omission in `RunSpec::title_with_omission`.
//! - `spotlight: write "record"` keeps these disk writes or local events in view.
//! - `without: repeated borrow` hides the retries of a message that has already arrived, unless they have a
//!   visible effect.
//! - In a picture's `stores` and `seats`, `M4?` names a node that only some settings add.
//!
//! # Keys that describe the preceding property
//!
//! - `needs`: the labels of the messages on which it depends. If several messages are lost or damaged, the
//!   Lab prefers to name one of these.
//! - `note`: a sentence for the caption when a network fault or an action on a message makes it fail. Further
//!   fields are conditions, such as `DIAL = value`, that restrict the note.
//! - `harmless if`: another property. While that one holds, a violation is harmless. Further fields are
//!   conditions that name the settings which enable the defence. Repeat the line for other settings.
//!
//! # Other keys
//!
//! - `watch`: the minimum time for which a run continues after a crash, restart, pause, partition or heal.
//! - `watch pause`: a longer `watch` for a pause.
//! - `background`: the labels of periodic messages. A run ends once no property is pending and no other
//!   message is in flight.
//! - `label once`: the labels of local events, such as `stored`, that are printed only for the first of a
//!   series on a lane.
//! - `setting: DIAL | title | value = label | value = label`: a setting and the choices to offer. At most
//!   four.
//! - `locked in tasks`: a setting that no task unlocks, because released task links predate it.
//! - `lesson dials`: the simulation's dials that *Setup* omits, because they script the lesson's failure or
//!   have no effect in the protocol.
//! - `more cards`: a setting that adds nodes or rows, and the `cards` of those nodes, as in
//!   `raft.nodes = 5 | S4 term, log`.
//! - `command`: the label and action of a command that tasks offer, as in `Publish | publish at Vega`. In
//!   `write NEXT at A`, `NEXT` is a new value each time. `label | pause A | label to resume` pauses a node.
//! - `endless`, without a value: the nodes never run out of work, so a fault's cost omits the number of
//!   messages.
//! - `cluster screen`, without a value: the properties link to `#cluster`.

use std::sync::Arc;

use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Settings, Tape};

use super::commands::CommandSpec;
use super::composing::Composing;
use super::conditions::Condition;
use super::ending::{Ending, Settling};
use super::headings::{self, Entry, Line};
use super::news::{News, Placeholder};
use super::properties::PropertySpec;
use super::scenarios::ScenarioSpec;
use super::{Aim, Heading, Lanes, Protocol, Setting};
use crate::lesson::{Reader, Until, parse_duration, read_run, read_setting};
use crate::scenes::RunSpec;

const REQUIRED_KEYS: [&str; 6] = ["title", "summary", "lesson", "scene", "deadline", "property"];
const OPTIONAL_KEYS: &[&str] = &[
    "needs",
    "note",
    "headline",
    "harmless if",
    "saved",
    "watch",
    "watch pause",
    "background",
    "label once",
    "setting",
    "lesson dials",
    "locked in tasks",
    "endless",
    "cluster screen",
    "command",
    "more cards",
    "news",
    "value",
    "scenario",
    "do",
    "step",
    "row",
    "expect",
];

const NO_PROPERTY: &str = "this line describes a property; move it below a `property:` line";

const NO_SCENARIO: &str = "this line describes a scenario; move it below a `scenario:` line";

const MAX_PROPERTIES: usize = 3;
const MAX_SETTINGS: usize = 4;

/// Parses the entry `id` of a text in the format of `protocol.txt`. `program` is a sandbox program to run
/// instead of the entry's scene.
///
/// # Errors
/// Fails if the entry is missing or invalid. The message gives the line.
pub fn parse(file: &'static str, id: &str, program: Option<&str>) -> Result<Arc<Protocol>, String> {
    let entry = headings::entry(file, id)
        .ok_or_else(|| format!("there is no protocol {id:?}; begin its entry with `[{id}]`"))?;
    protocol(entry.heading(), &entry, program).map(Arc::new)
}

const FILE_NAME: &str = "protocol.txt, ";

/// Prefixes an error message with its place in the protocol file.
fn located(line: usize, why: &str) -> String {
    format!("{FILE_NAME}line {line}: {why}")
}

pub(super) fn protocol(heading: Heading, entry: &Entry, program: Option<&str>) -> Result<Protocol, String> {
    let error = |line: Option<usize>, why: &str| located(line.unwrap_or(1), why);
    if let Some(key) = REQUIRED_KEYS.iter().find(|key| entry.value(key).is_empty()) {
        return Err(error(None, &format!("the protocol has no {key}; add a `{key}:` line")));
    }
    let id = entry.value("scene");
    // Unlike a lesson, a protocol can name an unlisted scene.
    let mut base =
        RunSpec::new(id, None, Settings::default(), Tape::default()).map_err(|bad| error(None, &bad.0))?;
    if let Some(source) = program {
        base = base.with_program(source).map_err(|bad| error(None, &bad.what))?;
    }
    let mut run_lines = entry.lines.clone();
    run_lines.retain(|(_, key, _)| {
        ![&REQUIRED_KEYS[..], OPTIONAL_KEYS, &Lanes::KEYS, &Aim::KEYS, &Composing::KEYS]
            .iter()
            .any(|keys| keys.contains(key))
    });
    let run = read_run(base, &run_lines).map_err(|(line, why)| error(line, &why))?;
    let Until::Time(earliest_end) = run.until else {
        return Err(error(None, "a protocol's `until` is a time; write `until: 2 s`"));
    };
    let mut protocol = Protocol::new(heading, run, Ending::Settles(settling(entry, earliest_end)?));
    let reader = Reader::new(&protocol.run.spec);
    for &line in &entry.lines {
        read_line(&mut protocol, entry, &reader, line).map_err(|why| located(line.0, &why))?;
    }
    Ok(protocol)
}

fn settling(entry: &Entry, earliest_end: TrueTime) -> Result<Settling, String> {
    let mut settling = Settling { earliest_end, ..Settling::default() };
    for &(line, key, value) in &entry.lines {
        let field = match key {
            "deadline" => &mut settling.deadline,
            "watch" => &mut settling.watch,
            "watch pause" => &mut settling.watch_pause,
            _ => continue,
        };
        let error = || located(line, &format!("{value:?} is not a duration; write `2 s`"));
        *field = parse_duration(value).ok_or_else(error)?;
    }
    Ok(settling)
}

fn read_line(protocol: &mut Protocol, entry: &Entry, reader: &Reader, line: Line) -> Result<(), String> {
    let (_, key, value) = line;
    let run = &protocol.run.spec;
    let fields = Vec::from_iter(value.split('|').map(str::trim));
    match key {
        "background" => protocol.background.extend(value.split(',').map(str::trim)),
        "label once" => protocol.labelled_once.extend(value.split(',').map(str::trim)),
        "command" => protocol.commands.push(CommandSpec::read(run, &fields)?),
        "property" if protocol.properties.len() == MAX_PROPERTIES => {
            return Err(format!("a protocol shows at most {MAX_PROPERTIES} properties; remove one"));
        }
        "property" => protocol.properties.push(PropertySpec::read(run.scene, &fields)?),
        "needs" => {
            protocol.properties.last_mut().ok_or(NO_PROPERTY)?.needs.extend(value.split(',').map(str::trim));
        }
        "note" => {
            let property = protocol.properties.last_mut().ok_or(NO_PROPERTY)?;
            property.note = Some(fields[0]);
            for condition in &fields[1..] {
                property.note_conditions.push(Condition::read(reader, run, condition)?);
            }
        }
        "harmless if" => {
            let is_named = |it: &Line| it.1 == "property" && it.2.split(" | ").next() == Some(fields[0]);
            if !entry.lines.iter().any(is_named) {
                return Err(format!("{:?} is not one of this protocol's properties", fields[0]));
            }
            let conditions =
                fields[1..].iter().map(|it| Condition::read(reader, run, it)).collect::<Result<_, _>>()?;
            protocol.properties.last_mut().ok_or(NO_PROPERTY)?.harmless_if.push((fields[0], conditions));
        }
        "saved" => {
            let property = protocol.properties.last_mut().ok_or(NO_PROPERTY)?;
            property.saved.push(News::read(reader, run, Some(property.id.clone()), &fields)?);
        }
        "headline" => {
            let property = protocol.properties.last().ok_or(NO_PROPERTY)?.id.clone();
            protocol.news.push(News::read(reader, run, Some(property), &fields)?);
        }
        "news" => protocol.news.push(News::read(reader, run, None, &fields)?),
        "value" => protocol.placeholders.push(Placeholder::read(reader, value)?),
        "scenario" => {
            let mut scenario = ScenarioSpec::read(value, FILE_NAME)?;
            entry.lines.iter().filter(|line| line.1 == "set").for_each(|&line| scenario.push(line));
            protocol.scenarios.push(scenario);
        }
        "do" | "step" | "row" | "expect" => protocol.scenarios.last_mut().ok_or(NO_SCENARIO)?.push(line),
        "more cards" => {
            let &[set, cards] = &fields[..] else {
                return Err("write `more cards: DIAL = value | cards`".to_owned());
            };
            let lines = [(0, "set", set), (0, "cards", cards), (0, "until", "0 s")];
            let more = read_run(run.anew(), &lines).map_err(|(_, why)| why)?;
            protocol.run.picture.cards.extend(more.picture.cards);
        }
        "lesson dials" => {
            for name in value.split(',').map(str::trim) {
                run.find_dial(name).map_err(|bad| bad.0)?;
                protocol.lesson_dials.push(name);
            }
        }
        "locked in tasks" => {
            run.find_dial(value).map_err(|bad| bad.0)?;
            protocol.locked_settings.push(value);
        }
        "endless" => protocol.is_endless = true,
        "cluster screen" => protocol.has_cluster_screen = true,
        "controls" => return Err("write a `setting:` line for each control".to_owned()),
        "setting" if protocol.settings.len() == MAX_SETTINGS => {
            return Err(format!("a protocol shows at most {MAX_SETTINGS} settings; remove one"));
        }
        "setting" => {
            let setting = setting(run, &fields)?;
            protocol.run.controls.settings.push(setting.name.to_owned());
            protocol.settings.push(setting);
        }
        _ if Lanes::KEYS.contains(&key) => protocol.lanes.read((run, reader), key, value)?,
        _ if Composing::KEYS.contains(&key) => protocol.composing.read((run, reader), key, &fields)?,
        _ if Aim::KEYS.contains(&key) => protocol.aim.read((run, reader), key, value)?,
        _ => {}
    }
    Ok(())
}

fn setting(run: &RunSpec, fields: &[&'static str]) -> Result<Setting, String> {
    const FORM: &str = "write `setting: DIAL | title | value = label | value = label`";
    let &[name, title, _, _, ..] = fields else { return Err(FORM.to_owned()) };
    let mut choices = Vec::new();
    for &choice in &fields[2..] {
        let (value, label) = choice.split_once(" = ").unwrap_or((choice, choice));
        let mut settings = Settings::default();
        read_setting(run, name, value, &mut settings)?;
        choices.push((*settings.dials.get(name).ok_or(FORM)?, label));
    }
    Ok(Setting { name, title, choices })
}
