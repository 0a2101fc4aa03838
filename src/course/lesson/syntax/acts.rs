//! Parses a lesson's interventions (acts), such as `at 2 s crash S1` or `drop send "ack" at B`, and records
//! them on the run's tape.

use lightcone_engine::base::{Duration, NodeId, TrueTime, WallReading};
use lightcone_engine::sim::{Act, Action, Engine, NodeStatus};

use super::block::{BlockError, NO_LINE};
use super::expressions::Reader;
use super::quantity::{parse_duration, time};
use super::treason;
use crate::lesson::{Pick, ShownRun, Task, Until};
use crate::scenes::by_hand::{self, LinkChange};
use crate::scenes::{RunSpec, Scene};

/// The manual controls that a lesson's `by hand` key accepts, in addition to the scene's own commands.
const CONTROLS: [&str; 4] = ["timeout", "crash", "pause", "cut"];

const FORMS: &str = "write `at 1 s` and then `timeout A`, `crash A`, `restart A`, `pause A`, `resume A`, `cut A from B`, \
 `cut A to B`, `isolate A`, `partition A, B`, `join A, B`, `heal`, `heal A`, `heal A from B`, or a \
 command such as `write 3 at A`";

/// The end of the error for an action on a message that is never sent.
pub(super) const NOTHING_SENT: &str = "sends nothing in this run, so nothing can be dropped or delayed";

/// An intervention or link change to apply at a given time.
#[derive(Clone)]
enum Move {
    Act(Act),
    Links(LinkChange),
}

/// A timed intervention, with the line of the lesson block that specifies it.
struct Timed {
    index: usize,
    at: TrueTime,
    what: Move,
}

/// An intervention that directly follows the turn of an event, with the line that specifies it.
#[derive(Clone)]
struct Anchored {
    index: usize,
    event: Pick,
    what: Move,
}

/// Returns whether the value of a `set` line is an intervention rather than a parameter assignment.
pub(in crate::lesson) fn is_act(set: &str) -> bool {
    ["at ", "after ", "drop ", "delay ", "duplicate "].iter().any(|word| set.starts_with(word))
        || treason::is_traitor_setting(set)
}

/// Parses interventions and adds them to `run`. Each is given as its line offset and its text.
pub(in crate::lesson) fn add(run: &mut RunSpec, acts: &[(usize, &str)]) -> Result<(), BlockError> {
    add_after_inherited(run, Vec::new(), Vec::new(), acts)
}

/// Repeats the interventions of the run `own`, such as crashes and dropped messages, in `run`. They keep
/// their times and target messages, and impossible ones are skipped. Then parses and adds the new
/// interventions in `acts`.
pub(in crate::lesson) fn repeat(
    own: &RunSpec,
    run: &mut RunSpec,
    acts: &[(usize, &str)],
) -> Result<(), BlockError> {
    let (mut engine, mut timed, mut on_messages) = (own.start(), Vec::new(), Vec::new());
    for Action { act, after_turn } in own.tape.actions().iter().filter(|action| !action.act.is_treason()) {
        match act {
            Act::Idle(_) => {}
            Act::Drop(_) | Act::Delay(..) | Act::Duplicate(_) => on_messages.push((NO_LINE, act.clone())),
            _ => {
                while engine.turns() < *after_turn && engine.step().is_ok() {}
                timed.push(Timed { index: NO_LINE, at: engine.now(), what: Move::Act(act.clone()) });
            }
        }
    }
    run.tape = own.tape.treason();
    add_after_inherited(run, timed, on_messages, acts)
}

/// Parses the interventions in `acts` and adds them to `run`. They are added after `timed` and `on_messages`,
/// which hold interventions copied from another run. Copied interventions have no source line, so their
/// failures are not reported.
fn add_after_inherited(
    run: &mut RunSpec,
    mut timed: Vec<Timed>,
    mut on_messages: Vec<(usize, Act)>,
    acts: &[(usize, &str)],
) -> Result<(), BlockError> {
    if acts.is_empty() && timed.is_empty() && on_messages.is_empty() {
        return Ok(());
    }
    let reader = Reader::new(run);
    let acts = treason::add(run, &reader, acts)?;
    for &(index, text) in acts.iter().filter(|(_, text)| text.starts_with("at ")) {
        let (at, what) = read(&reader, text).map_err(|why| (index, why))?;
        timed.insert(timed.partition_point(|other| other.at <= at), Timed { index, at, what });
    }
    let mut anchored = Vec::new();
    for &(index, text) in &acts {
        if let Some(rest) = text.strip_prefix("after ") {
            let (event, what) = read_anchored(&reader, rest).map_err(|why| (index, why))?;
            anchored.push(Anchored { index, event, what });
        }
    }
    let bare = run.clone();
    // Each message is looked up in the run with the preceding acts applied. A timed act may be impossible
    // until all acts are known, so its error is deferred.
    let mut refused = record(run, &bare, &timed, &anchored, &on_messages);
    for &(index, text) in
        acts.iter().filter(|(_, text)| !text.starts_with("at ") && !text.starts_with("after "))
    {
        let act = on_message(run, &reader, text).map_err(|why| refused.take().unwrap_or((index, why)))?;
        on_messages.push((index, act));
        refused = record(run, &bare, &timed, &anchored, &on_messages);
    }
    refused.map_or(Ok(()), Err)
}

/// Parses an intervention of the form `drop SEND`, `duplicate SEND` or `delay SEND by LENGTH`.
fn on_message(run: &RunSpec, reader: &Reader, text: &str) -> Result<Act, String> {
    let (verb, rest) = text.split_once(' ').unwrap_or_default();
    let delay: Option<(&str, Duration)> = rest
        .rsplit_once(" by ")
        .and_then(|(send, by)| Some((send, parse_duration(by)?)))
        .filter(|_| verb == "delay");
    if verb == "delay" && delay.is_none() {
        return Err(format!("{rest:?} has no duration; end it with `by 300 ms`"));
    }
    let send = delay.map_or(rest, |(send, _)| send);
    let name = Until::Event(reader.pick(send)?).reach(run).and_then(|sent| {
        let trace = sent.engine.trace();
        Some(trace.message_ref(trace.message(sent.event?)?, 0))
    });
    let name = name.ok_or_else(|| format!("{send:?} {NOTHING_SENT}"))?;
    Ok(match delay {
        Some((_, by)) => Act::Delay(name, by),
        None if verb == "duplicate" => Act::Duplicate(name),
        None => Act::Drop(name),
    })
}

/// Splits an intervention's text into tokens. A node's name is one token, even if it contains spaces.
fn words_of(reader: &Reader, text: &str) -> Vec<String> {
    let all: Vec<&str> = text.split([' ', ',']).filter(|word| !word.is_empty()).collect();
    let (mut words, mut rest) = (Vec::new(), &all[..]);
    while !rest.is_empty() {
        let (word, after) = rest.split_at(reader.names.length_of_node(rest));
        words.push(word.join(" "));
        rest = after;
    }
    words
}

fn read(reader: &Reader, text: &str) -> Result<(TrueTime, Move), String> {
    let words = words_of(reader, text);
    let words: Vec<&str> = words.iter().skip(1).map(String::as_str).collect();
    let no_act = || format!("{text:?} is not an action; {FORMS}");
    let (at, words) = match &words[..] {
        [length, rest @ ..] if parse_duration(length).is_some() => (time(length)?, rest),
        [number, unit, rest @ ..] => (time(&format!("{number} {unit}"))?, rest),
        _ => return Err(no_act()),
    };
    Ok((at, read_move(reader, words, text)?))
}

/// Parses `EVENT then ACTION`, which follows the word `after`.
fn read_anchored(reader: &Reader, text: &str) -> Result<(Pick, Move), String> {
    let (event, action) = text
        .split_once(" then ")
        .ok_or("write `after EVENT then ACTION`, as in `after send at A then crash A`")?;
    let words = words_of(reader, action);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    Ok((reader.pick(event)?, read_move(reader, &words, action)?))
}

/// Parses an action without its time, such as `crash A`. An error message quotes `text`.
fn read_move(reader: &Reader, words: &[&str], text: &str) -> Result<Move, String> {
    let no_act = || format!("{text:?} is not an action; {FORMS}");
    let nodes =
        |names: &[&str]| names.iter().map(|name| reader.node(name)).collect::<Result<Vec<NodeId>, _>>();
    let links = |from: &[&str], to: &[&str], cuts: bool, one_way: bool| -> Result<Move, String> {
        Ok(Move::Links(LinkChange { from: nodes(from)?, to: nodes(to)?, cuts, one_way }))
    };
    let act = match *words {
        ["timeout", node] => Act::Timeout(reader.node(node)?),
        ["crash", node] => Act::Crash(reader.node(node)?),
        ["restart", node] => Act::Restart(reader.node(node)?),
        ["wipe", node] => Act::Wipe(reader.node(node)?),
        ["pause", node] => Act::Pause(reader.node(node)?),
        ["resume", node] => Act::Resume(reader.node(node)?),
        ["set", "clock", node, "to", ref reading @ ..] => {
            let reading = i64::try_from(time(&reading.join(" "))?.0).map_err(|_| no_act())?;
            Act::SetClock(reader.node(node)?, WallReading(reading))
        }
        [verb @ ("cut" | "heal"), from, way @ ("from" | "to"), _, ..] => {
            return links(&[from], &words[3..], verb == "cut", way == "to");
        }
        ["isolate" | "partition", _, ..] => return links(&words[1..], &[], true, false),
        ["heal" | "join", ..] => return links(&words[1..], &[], false, false),
        [what, ref number @ .., "at", node]
            if number.len() < 2 && !CONTROLS.contains(&what) && !matches!(what, "restart" | "resume") =>
        {
            let number = number.first().map_or(Ok(0), |number| number.parse()).map_err(|_| no_act())?;
            Act::Order { node: reader.node(node)?, what: what.to_owned(), number }
        }
        _ => return Err(no_act()),
    };
    Ok(Move::Act(act))
}

/// Simulates the run `bare` with the given interventions, and stores the log of applied interventions in
/// `run.tape`. Returns an error for the first intervention that could not be applied, if any.
fn record(
    run: &mut RunSpec,
    bare: &RunSpec,
    timed: &[Timed],
    anchored: &[Anchored],
    on_messages: &[(usize, Act)],
) -> Option<BlockError> {
    let mut recorder = Recorder {
        engine: bare.start(),
        waiting: on_messages.to_vec(),
        anchored: anchored.to_vec(),
        refused: None,
    };
    recorder.act_on_messages();
    let mut refused = None;
    for timed in timed {
        if let Err(why) = recorder.execute(timed)
            && timed.index != NO_LINE
        {
            refused = refused.or(Some((timed.index, format!("at {}: {why}", timed.at.since_epoch()))));
        }
    }
    while !(recorder.waiting.is_empty() && recorder.anchored.is_empty()) && recorder.step() {}
    run.tape = recorder.engine.tape().clone();
    let lost = "this message is never in flight, so it cannot be dropped or delayed";
    let unreached = recorder.anchored.first().map(|it| (it.index, "this event never occurs".to_owned()));
    refused.or(recorder.refused).or(unreached).or_else(|| {
        recorder
            .waiting
            .iter()
            .find(|(place, _)| *place != NO_LINE)
            .map(|(place, _)| (*place, lost.to_owned()))
    })
}

/// Executes a run, and applies each intervention on a message as soon as that message is sent.
#[derive(Clone)]
struct Recorder {
    engine: Engine,
    waiting: Vec<(usize, Act)>,
    /// The interventions whose event has not occurred yet.
    anchored: Vec<Anchored>,
    /// The error of the first anchored intervention that could not be applied.
    refused: Option<BlockError>,
}

impl Recorder {
    fn act_on_messages(&mut self) {
        self.waiting.retain(|(_, act)| self.engine.act(act).is_err());
    }

    fn step(&mut self) -> bool {
        let has_stepped = self.engine.step().is_ok();
        self.act_on_messages();
        while let Some(due) = self.anchored.iter().position(|it| it.event.find(self.engine.trace()).is_some())
        {
            let Anchored { index, what, .. } = self.anchored.remove(due);
            if let Err(why) = self.apply(&what) {
                self.refused.get_or_insert((index, why));
            }
        }
        has_stepped
    }

    /// Executes all turns up to and including the time `at`, as would happen before a learner intervenes at
    /// that time.
    fn run_to(&mut self, at: TrueTime) -> Result<(), String> {
        let end = self.engine.setup().horizon;
        if at > end {
            return Err(format!("the run ends at {}; act earlier", end.since_epoch()));
        }
        if self.engine.now() < at {
            self.engine.act(&Act::Idle(at))?;
        }
        while self.engine.now() < at && self.step() {}
        while self.engine.next_at().is_some_and(|next| next <= at) {
            // The next entry may be a cancelled timer, in which case the next real turn can be later than
            // `at`.
            let mut ahead = self.clone();
            if !ahead.step() || ahead.engine.now() > at {
                break;
            }
            *self = ahead;
        }
        Ok(())
    }

    fn execute(&mut self, timed: &Timed) -> Result<(), String> {
        self.run_to(timed.at)?;
        self.apply(&timed.what)
    }

    fn apply(&mut self, what: &Move) -> Result<(), String> {
        let acts = match what {
            Move::Act(act) => vec![act.clone()],
            Move::Links(change) => change.acts(&self.engine),
        };
        if acts.is_empty() {
            return Err("this action changes no link; check which links are cut at that time".to_owned());
        }
        for act in &acts {
            self.engine.act(act)?;
            if matches!(act, Act::Order { node, .. } | Act::Timeout(node) if self.engine.status(*node) == NodeStatus::Up)
            {
                self.step();
            }
            self.act_on_messages();
        }
        Ok(())
    }
}

/// Validates the control names listed under a lesson's `by hand` key.
pub(in crate::lesson) fn controls(scene: &Scene, words: Vec<String>) -> Result<Vec<String>, String> {
    let known: Vec<&str> = by_hand::orders(scene).iter().map(|(word, _)| *word).chain(CONTROLS).collect();
    match words.iter().find(|word| !known.contains(&word.as_str())) {
        Some(word) => Err(format!("{word:?} cannot be done by hand here; choose from {}", known.join(", "))),
        None => Ok(words),
    }
}

/// Explains why a learner cannot reproduce a goal's solution with the task's manual controls. Returns
/// `None` if the learner can.
pub(in crate::lesson) fn why_not_by_hand(shown: &ShownRun, task: &Task) -> Option<String> {
    let offered = task.hand_actions();
    let mut is_timed = false;
    for action in task.solving_actions(shown) {
        let word = match &action.act {
            Act::Order { what, number: 1.., .. } => {
                return Some(format!("the learner's button cannot pass a number; write `{what} at …`"));
            }
            Act::Drop(_) | Act::Delay(..) if !offered.is_empty() => {
                return Some(
                    "a goal with `by hand` is solved by settings and timed actions; use `cut`".to_owned(),
                );
            }
            act if act.is_treason() => {
                return Some("the learner cannot choose traitors or faces; move this to `set`".to_owned());
            }
            Act::Order { what, .. } => what,
            Act::Timeout(_) => "timeout",
            Act::Crash(_) | Act::Restart(_) | Act::Wipe(_) => "crash",
            Act::Pause(_) | Act::Resume(_) => "pause",
            Act::Cut { .. } | Act::Heal { .. } | Act::Partition { .. } | Act::Join { .. } => "cut",
            _ => continue,
        };
        if !offered.iter().any(|it| it == word) {
            return Some(format!("the learner cannot do this; add `{word}` to a `by hand:` line"));
        }
        is_timed = true;
    }
    let is_later = task.solution()?.tape.actions().starts_with(shown.spec.tape.actions());
    (is_timed && !is_later)
        .then(|| "the learner's action would replace the later actions of `set`; act after them".to_owned())
}
