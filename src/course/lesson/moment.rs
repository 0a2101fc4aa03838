//! Reads the lines that say what a step runs and how it is looked at.

use lightcone_analysis::quiz::Kind;
use lightcone_engine::base::{Duration, Seed, TrueTime};
use lightcone_engine::clocks;
use lightcone_engine::sim::{Act, BadSetting, Dial, FaultEntry, Settings, Unit};
use lightcone_faults as faults;

use super::aids::{self, Aids};
use super::design::DesignLine;
use super::nearest::{self, Known};
use super::range::DialRange;
use super::reader::Reader;
use super::sanitize::{inline, marked};
use super::source::Legible;
use super::{Along, Look, Moment, Said, Staging, StepCaption, Until, acts, staging};
use crate::scenes::board::{self, Board};
use crate::scenes::{self, RunSpec, Scene, every_order, plots};

/// Why a line was refused: how many lines below the first it stands, and what to do.
pub(super) type Bad = (usize, String);

/// The place of a mistake that is about the whole block. It is reported at the first line.
pub(super) const NO_LINE: usize = usize::MAX;

/// What can be changed beside a step's text.
const MAX_CONTROLS: usize = 2;

/// The keys that a block can hold.
const KEYS: &str = "scene, set, asked at, before, until, as, along, window, lanes, cards, picture, spotlight, caption if, only, without, select, about, ring, harm, cut, clock, board, search, finds, searches, quiz, chart, \
                    fuse, mark, outcome, twin, \
                    proof, skew, line, tally, pick, drag, odds, button, beat, lost at, controls, range, by hand, tap, strip, absent, flip, answer, solved by, hint, miss, shows, otherwise";

/// A line of a block: how many lines below the first it stands, its key and its value.
pub(super) type Line<'t> = (usize, &'t str, &'t str);

pub(super) fn keys() -> Vec<Known> {
    nearest::plain(&KEYS.split(", ").collect::<Vec<_>>())
}

/// Splits a block into its `key: value` lines.
pub(super) fn lines(block: &str) -> Result<Vec<Line<'_>>, Bad> {
    let (lines, bad) = lines_and_mistakes(block);
    bad.into_iter().next().map_or(Ok(lines), Err)
}

/// The `key: value` lines of a block, and the mistake of each other line.
pub(super) fn lines_and_mistakes(block: &str) -> (Vec<Line<'_>>, Vec<Bad>) {
    let (mut lines, mut bad) = (Vec::new(), Vec::new());
    for (place, line) in block.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty()) {
        match split_key(line) {
            Some((key, value)) => lines.push((place, key.trim(), value.trim())),
            None => bad.push((
                place,
                format!("{line:?} is no setting of the run; write `key: value` with one of {KEYS}"),
            )),
        }
    }
    (lines, bad)
}

/// Splits a line at its first colon outside quotes, since a caption's condition may name a label that has one.
pub(super) fn split_key(line: &str) -> Option<(&str, &str)> {
    let mut is_quoted = false;
    let outside = line.split_once(|letter: char| {
        is_quoted ^= matches!(letter, '"' | '“' | '”');
        letter == ':' && !is_quoted
    });
    outside.or_else(|| line.split_once(':'))
}

/// Reads the lines of a `run` block, except its facts, which may refer to the step's answers, and what is about its program.
/// `own` is the lesson's run without settings. A line that cannot be read is left out, and its mistake goes to `bad`.
pub(super) fn moment(
    own: RunSpec,
    lines: &[Line<'_>],
    is_mended: bool,
    bad: &mut Vec<Bad>,
) -> Result<(Moment, Staging), Bad> {
    let own = match lines.iter().find(|(_, key, id)| *key == "scene" && *id != own.scene.id) {
        Some(&(place, _, id)) => RunSpec::of(named_scene(id).map_err(|why| (place, why))?),
        None => own,
    };
    let scene = own.scene;
    // A line without a key, or with a wrong one, may be any that seems to be missing.
    let has_keyless = !bad.is_empty();
    let is_unknown =
        |key: &str| !KEYS.split(", ").any(|it| it == key) && Legible::without(key) == Legible::Labels;
    let is_unsure = || has_keyless || lines.iter().any(|line| is_unknown(line.1));
    // Everything else is read against the run that is set.
    let mut sets: Vec<(usize, &str)> = lines
        .iter()
        .filter(|(_, key, _)| *key == "set")
        .flat_map(|&(place, _, value)| value.split(';').map(move |set| (place, set.trim())))
        .collect();
    let run = run_of_readable(&own, &mut sets, bad);
    let reader = Reader::new(&run);
    let is_goal = is_mended || lines.iter().any(|(_, key, _)| *key == "solved by");
    let (mut until, mut staging) = (None, Staging::default());
    let mut moment = Moment {
        run: run.clone(),
        asked_at: None,
        before: None,
        until: Until::End,
        look: Look::default(),
        picks: Vec::new(),
        drag: None,
        solution: None,
        tried: Vec::new(),
        miss: Said::default(),
        button: None,
        beat: None,
        lost_at: None,
        controls: Vec::new(),
        flips: Vec::new(),
        board: None,
        search: None,
        quiz: Vec::new(),
        shows: Vec::new(),
    };
    let mut read = |&(place, key, value): &Line<'_>, bad: &mut Vec<Bad>| {
        let at = |why: String| (place, why);
        match key {
            "scene" | "set" | "line" => {}
            "asked at" => moment.asked_at = Some(reader.until(value).map_err(at)?),
            "until" => until = Some(reader.until(value).map_err(at)?),
            "as" => moment.look.view_as = Some(reader.names.node_id(value).map_err(at)?),
            "cards" => {
                let cards = value.split(';').map(str::trim).filter(|part| !part.is_empty());
                let cards = cards.map(|part| staging::card(&run, &reader.names, part));
                staging.cards = cards.filter_map(|card| card.map_err(|why| bad.push(at(why))).ok()).collect();
            }
            "picture" if matches!(value, "world" | "lanes") => staging.is_world = value == "world",
            "picture" => {
                staging.instrument = Some(staging::instrument(&run, &reader.names, value).map_err(at)?);
            }
            "spotlight" => staging.spotlight.push(reader.pick(value).map_err(at)?),
            _ if key.split(' ').next() == Some("caption") => {
                staging.captions.push(StepCaption::read(&reader, key, value).map_err(at)?);
            }
            "along" if value == "true time" => staging.is_true_scale = true,
            "along" => moment.look.along = along(value).map_err(at)?,
            "window" => moment.look.window = Some(window(value).map_err(at)?),
            "lanes" => {
                let lanes = list(value).into_iter().map(|lane| reader.names.node_id(&lane));
                moment.look.lanes = lanes.filter_map(|id| id.map_err(|why| bad.push(at(why))).ok()).collect();
            }
            "only" if value == "conversation" => moment.look.only_conversation = true,
            "only" => return Err(at(format!("{value:?} can't be shown alone; write `only: conversation`"))),
            "without" => moment.look.without = list(value).iter().map(|it| reader.names.hidden(it)).collect(),
            "proof" if value == "hidden" => moment.look.hides_proof = true,
            "skew" if value == "shown" => moment.look.shows_skew = true,
            "select" => moment.look.select = Some(reader.pick(value).map_err(at)?),
            "ring" => moment.look.rings.push(reader.ring(value).map_err(at)?),
            "harm" => staging.harms.push(reader.ring(value).map_err(at)?),
            "about" => match reader.names.node(value) {
                Ok(node) => staging.asked_nodes.push(node),
                Err(why) => {
                    let is_event = value.contains(['"', '“']) || value.contains(" at ");
                    let pick = reader.pick(value).map_err(|own| at(if is_event { own } else { why }))?;
                    staging.asked_events.push(pick);
                }
            },
            "cut" => moment.look.cut = Some(reader.names.label(value)),
            "clock" => {
                let ids = || clocks::ALL.iter().map(|clock| clock.id).collect::<Vec<_>>().join(", ");
                let found = clocks::find(value).ok_or_else(|| {
                    at(format!("{value:?} is no clock; choose one of {}, or leave the line out", ids()))
                })?;
                moment.look.clock = Some(found.id);
            }
            "board" => {
                let ids = || board::of(scene.id).iter().map(|board| board.id).collect::<Vec<_>>().join(", ");
                let found = board::find(scene.id, value)
                    .ok_or_else(|| at(format!("{value:?} is no board of the scene; it has: {}", ids())))?;
                moment.board = Some(found);
            }
            "search" | "finds" | "searches" if !scene.is_searchable() => {
                return Err(at(format!("the scene {} cannot be searched; leave the line out", scene.id)));
            }
            "search" => {
                moment.search = every_order::of(scene);
                staging.has_search = true;
                match moment.search {
                    _ if value == "any" => {}
                    Some(orders) if orders.claim != value => {
                        return Err(at(format!("{value:?} is not searched; write {} or any", orders.claim)));
                    }
                    _ => _ = reader.claim(value).map_err(at)?,
                }
            }
            "finds" if is_goal => return Err(at("a step has `finds` or `solved by`, not both".to_owned())),
            "finds" => staging.finds = Some(run_with(&own, &sets, (place, value))?.settings().clone()),
            "searches" if find_dial(&run, value).map_err(at)?.choices.is_empty() => {
                return Err(at(format!("{value} has no choices to make rows of; name a dial that has")));
            }
            "searches" => staging.searches = Some(value.to_owned()),
            _ if aids::keyword(key).is_some() => {}
            "quiz" => moment.quiz = quiz(value).map_err(at)?,
            "chart" => moment.look.chart = Some(chart(scene, value).map_err(at)?),
            "tally" => moment.look.tally.push(reader.tally(value).map_err(at)?),
            "pick" => moment.picks.push(reader.pick(value).map_err(at)?),
            "drag" => moment.drag = Some(reader.drag(&run, value).map_err(at)?),
            "before" => moment.before = Some(run_with(&own, &sets, (place, value))?),
            "solved by" => moment.solution = Some(run_with(&own, &sets, (place, value))?),
            "hint" if is_goal || is_unsure() => staging.hints.push(inline(&marked(value))),
            "hint" => return Err(at("only a goal has hints; add `solved by:`".to_owned())),
            "otherwise" if is_mended => {}
            "otherwise" => {
                return Err(at("only a step with a `mend` block has `otherwise`; use `miss:`".to_owned()));
            }
            "miss" => moment.miss = reader.sentence(value).map_err(at)?,
            "button" => moment.button = Some(value.to_owned()),
            "odds" => moment.look.odds = Some(reader.claim(value).map_err(at)?),
            "beat" => moment.beat = Some(reader.pick(value).map_err(at)?),
            "lost at" => moment.lost_at = Some(reader.pick(value).map_err(at)?),
            "controls" => moment.controls = controls(&run, value).map_err(at)?,
            "by hand" => staging.by_hand = acts::controls(scene, list(value)).map_err(at)?,
            "tap" => {
                let is_offered =
                    |line: &Line<'_>| line.1 == "by hand" && list(line.2).iter().any(|word| word == value);
                if !lines.iter().any(is_offered) {
                    return Err(at(format!("the step has no hand control {value:?}; add it to `by hand:`")));
                }
                staging.tap = Some(value.to_owned());
            }
            "range" => staging.ranges.push(DialRange::read(&run, value).map_err(at)?),
            "absent" => staging.absent.extend(super::beats::absent(&run, &reader.names, value).map_err(at)?),
            "strip" if matches!(value, "lanes" | "none") => staging.has_strip = value == "lanes",
            "strip" => return Err(at("write `strip: lanes` or `strip: none`".to_owned())),
            "flip" => moment.flips.push(reader.flip(value).map_err(at)?),
            _ if key.split(' ').next() == Some("shows") => {}
            _ if let Some(nth) = key.strip_prefix("answer ") => {
                let (nth, word) = nth.split_once(' ').unwrap_or((nth, ""));
                let nth: usize = nth.parse().ok().filter(|nth| *nth > 0).ok_or_else(|| {
                    at(format!("{key:?} is no answer; write `answer 2:` for the second one"))
                })?;
                match word {
                    "" => moment.tried.push((nth - 1, run_with(&own, &sets, (place, value))?)),
                    _ if lines.iter().all(|line| line.1 != format!("answer {nth}")) => {
                        return Err(at(format!(
                            "this answer has no run of its own; add `answer {nth}:` with its settings"
                        )));
                    }
                    _ => staging.designs.push(DesignLine::read(&reader, nth - 1, word, value).map_err(at)?),
                }
            }
            "proof" | "skew" => return Err(at("write `proof: hidden` or `skew: shown`".to_owned())),
            _ => return Err(at(format!("{key:?} is no key of a run; {}", nearest::advice(key, &keys())))),
        }
        Ok(())
    };
    for line in lines {
        let mistake = read(line, bad).err();
        bad.extend(mistake);
    }
    if lines.iter().all(|line| line.1 != "until") && !is_unsure() {
        let way_out = "add `until:` with a claim (`until: burns-once breaks`), an event (`until: 1st \"alarm\" at G`), a time or `the end`";
        bad.push((NO_LINE, format!("the run has no moment to go to; {way_out}")));
    }
    moment.until = until.unwrap_or(Until::End);
    staging.aids = Aids::read(&reader, (&moment, &staging), lines, bad);
    staging.has_strip |= lines.iter().all(|line| line.1 != "strip") && is_done_on_lanes(&moment);
    Ok((moment, staging))
}

/// Whether the learner has to tap or drag an event or a message.
fn is_done_on_lanes(moment: &Moment) -> bool {
    let is_on_message =
        moment.solving_actions().iter().any(|action| matches!(action.act, Act::Drop(_) | Act::Delay(..)));
    is_on_message || !moment.picks.is_empty() || moment.drag.is_some() || moment.beat.is_some()
}

pub(super) fn named_scene(id: &str) -> Result<&'static Scene, String> {
    scenes::find(id).ok_or_else(|| {
        let known = Vec::from_iter(scenes::ALL.iter().map(|it| (it.id.to_owned(), it.title.to_owned())));
        format!("there is no scene {id:?}; {}", nearest::advice(id, &known))
    })
}

pub(super) fn scene_ids() -> String {
    scenes::ALL.iter().map(|scene| scene.id).collect::<Vec<_>>().join(", ")
}

// Here, because a board's settings are written like a step's `set` lines.
impl Board {
    /// The run of a cell, at the scene's own seed.
    ///
    /// # Errors
    /// When a setting does not fit the scene.
    pub fn run(&self, row: usize, column: usize) -> Result<RunSpec, BadSetting> {
        let scene = scenes::find(self.scene)
            .ok_or_else(|| BadSetting(format!("there is no scene {:?}", self.scene)))?;
        let sets = self.rows[row].sets.iter().chain(self.columns[column].sets);
        run(&RunSpec::of(scene), &sets.map(|set| (0, *set)).collect::<Vec<_>>())
            .map_err(|(_, why)| BadSetting(why))
    }
}

/// The run of those `sets` that can be read. The others are removed, and their mistakes go to `bad`.
fn run_of_readable(own: &RunSpec, sets: &mut Vec<(usize, &str)>, bad: &mut Vec<Bad>) -> RunSpec {
    sets.retain(|set| acts::is_act(set.1) || run(own, &[*set]).map_err(|it| bad.push(it)).is_ok());
    // An act may depend on the others, so acts are tried together.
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

/// The scene's run with these settings, and with what a hand does in it: see [`acts`].
pub(super) fn run(own: &RunSpec, sets: &[(usize, &str)]) -> Result<RunSpec, Bad> {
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
                    "{set:?} sets nothing; write `name = value`, such as `reliable = held` or `seed = 7`"
                ))
            })?;
        if value.contains('=') {
            return Err(at(format!("{set:?} holds several settings; put `;` between them")));
        } else if name == "seed" {
            let number =
                value.parse().map_err(|_| at(format!("{value:?} is no seed; write a whole number")))?;
            seed = Some(Seed(number));
        } else {
            check_setting(own, name).map_err(at)?;
            read_setting(own, name, value, &mut settings).map_err(at)?;
        }
    }
    let last = sets.last().map_or(0, |(place, _)| *place);
    let mut run = own.anew();
    run.seed = seed.unwrap_or(run.seed);
    run.set(settings).map_err(|bad| (last, bad.0))?;
    acts::add(&mut run, &done)?;
    Ok(run)
}

/// Adds a dial of `run` or an assumption to `settings`, written as in a `set` line.
///
/// # Errors
/// When there is no such dial, or the value does not fit. [`RunSpec::set`] checks an assumption's name.
pub fn read_setting(run: &RunSpec, name: &str, value: &str, settings: &mut Settings) -> Result<(), String> {
    if name.contains('.') {
        let (owner, dial) = run.find_dial(name).map_err(|bad| bad.0)?;
        settings.dials.insert(name.to_owned(), value_of(dial, owner, value)?);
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

/// The run with a line of further settings, `reliable = held; latency = broken`.
fn run_with(own: &RunSpec, sets: &[(usize, &str)], (place, more): (usize, &str)) -> Result<RunSpec, Bad> {
    let more = more.split(';').map(|set| (place, set.trim()));
    run(own, &sets.iter().copied().chain(more).collect::<Vec<_>>())
}

/// Where a dial is to stand, as people write it: `4 ms`, `7 %`, `1.5`, the name of a choice.
pub(super) fn value_of(dial: &Dial, owner: &str, text: &str) -> Result<i64, String> {
    let scaled = match dial.unit {
        Unit::Nanos => {
            let (sign, length) = text.strip_prefix(['-', '−']).map_or((1, text), |length| (-1, length));
            length_of(length).and_then(|length| i64::try_from(length.0).ok()).map(|length| sign * length)
        }
        Unit::Share => text.strip_suffix('%').and_then(|number| scaled(number.trim(), 10_000)),
        Unit::Thousandths => scaled(text, 1_000),
        _ => None,
    };
    let text = scaled.map_or_else(|| text.to_owned(), |value| value.to_string());
    scenes::parse_dial(dial, owner, &text).map_err(|bad| bad.0)
}

/// A decimal number times `unit`, if that is whole.
pub(super) fn scaled(text: &str, unit: u64) -> Option<i64> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    if whole.is_empty()
        || part.len() > 9
        || !whole.bytes().chain(part.bytes()).all(|byte| byte.is_ascii_digit())
    {
        return None;
    }
    let scale = 10_u64.pow(u32::try_from(part.len()).ok()?);
    let digits: u64 = [whole, part].concat().parse().ok()?;
    let value = digits.checked_mul(unit)?;
    (value % scale == 0).then(|| i64::try_from(value / scale).ok())?
}

/// A length of time such as `1.5 s`.
pub(super) fn length_of(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at(text.find(|it: char| !it.is_ascii_digit() && it != '.')?);
    let unit = match unit.trim_start() {
        "ns" => 1,
        "µs" | "μs" | "us" => 1_000,
        "ms" => 1_000_000,
        "s" => 1_000_000_000,
        _ => return None,
    };
    scaled(number, unit).and_then(|length| u64::try_from(length).ok()).map(Duration)
}

pub(super) fn time(text: &str) -> Result<TrueTime, String> {
    let length = length_of(text.trim());
    length
        .map(|length| TrueTime::ZERO + length)
        .ok_or_else(|| format!("{text:?} is no time; write `1.5 s` or `20 ms`"))
}

fn window(text: &str) -> Result<(TrueTime, TrueTime), String> {
    let why = || format!("{text:?} is no stretch of time; write `0.9 s to 1.2 s`");
    let (from, to) = text.split_once(" to ").ok_or_else(why)?;
    let (from, to) = (time(from)?, time(to)?);
    if from < to { Ok((from, to)) } else { Err(why()) }
}

fn along(text: &str) -> Result<Along, String> {
    match text {
        "time" => Ok(Along::Time),
        "causes" => Ok(Along::Causes),
        "wall clocks" => Ok(Along::WallClocks),
        _ => {
            Err(format!("nothing runs along {text:?}; choose `time`, `true time`, `causes` or `wall clocks`"))
        }
    }
}

fn chart(scene: &Scene, id: &str) -> Result<String, String> {
    let known = plots::ids(scene.id);
    known.contains(&id).then(|| id.to_owned()).ok_or_else(|| {
        let known = if known.is_empty() { "it has none yet".to_owned() } else { known.join(", ") };
        format!(
            "the scene has no chart {id:?} ({known}); add one to `plots` of the `ENTRY` in the scene's file"
        )
    })
}

/// `relation 5, cut 3`: so many questions of each kind, one kind after the other.
fn quiz(text: &str) -> Result<Vec<Kind>, String> {
    let mut kinds = Vec::new();
    for part in list(text) {
        let (name, count) = part.split_once(' ').unwrap_or((&part, "1"));
        let asked = Kind::named(name).zip(count.parse().ok().filter(|count| (1..=20).contains(count)));
        let (kind, count) = asked.ok_or_else(|| {
            let names = Kind::ALL.map(|(_, name)| name).join(", ");
            format!("{part:?} can't be asked; write `relation 5`, with one of {names} and a number up to 20")
        })?;
        kinds.extend(std::iter::repeat_n(kind, count));
    }
    Ok(kinds)
}

fn list(text: &str) -> Vec<String> {
    text.split(',').map(|name| name.trim().to_owned()).filter(|name| !name.is_empty()).collect()
}

pub(super) fn assumption(id: &str) -> Result<&'static FaultEntry, String> {
    faults::find(id).ok_or_else(|| {
        format!("there is no assumption {id:?}; {}", nearest::advice(id, &known_assumptions()))
    })
}

fn known_assumptions() -> Vec<Known> {
    faults::ALL.iter().map(|fault| (fault.id.to_owned(), fault.assumption.to_owned())).collect()
}

/// Each dial by its name, with its own id and with its title.
fn known_dials(run: &RunSpec) -> Vec<Known> {
    let of_faults = faults::ALL.iter().map(|fault| (fault.id, fault.dials));
    let mut known = Vec::new();
    for (owner, dials) in [(run.scene.id, run.scene.dials)].into_iter().chain(of_faults) {
        for dial in dials {
            known.extend([dial.id, dial.title].map(|text| (format!("{owner}.{}", dial.id), text.to_owned())));
        }
    }
    known
}

pub(super) fn find_dial(run: &RunSpec, name: &str) -> Result<&'static Dial, String> {
    run.find_dial(name).map(|it| it.1).map_err(|bad| {
        nearest::guess(name, &known_dials(run))
            .map_or(bad.0, |guess| format!("there is no dial {name:?}; {guess}"))
    })
}

/// Refuses a name that is neither a dial nor an assumption.
fn check_setting(run: &RunSpec, name: &str) -> Result<(), String> {
    if name.contains('.') {
        return find_dial(run, name).map(drop);
    }
    assumption(name).map(drop).map_err(|why| {
        let guess = nearest::guess(name, &[known_assumptions(), known_dials(run)].concat());
        guess.map_or(why, |guess| format!("there is no dial or assumption {name:?}; {guess}"))
    })
}

fn controls(run: &RunSpec, text: &str) -> Result<Vec<String>, String> {
    let names = list(text);
    names.iter().try_for_each(|name| check_setting(run, name))?;
    let is_few = names.len() <= MAX_CONTROLS;
    is_few.then_some(names).ok_or_else(|| "a step has two controls at most; make two steps of it".to_owned())
}
