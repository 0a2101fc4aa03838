//! A text notation for space-time diagrams: a dozen lines for a slide or an exercise.
//!
//! ```text
//! title Crossed letters
//! lanes alice, bob, carol
//!
//! alice -> bob: dear Bob & bob -> alice: dear Alice
//! bob: wonders
//! alice -> carol +3: a parcel
//! alice -> carol: a note that overtakes it
//! carol -x bob by storm: never seen
//! ```
//!
//! A line is an instant, and time goes down the file. A message arrives before the next line unless it says that it
//! takes longer, so that it slants; what stands on one line happens at once, so that messages cross; `+3` is late and
//! overtaken, `-x` is lost. The whole is told on the page `notation.md`. What comes out is a trace like that of a run. Must
//! not know how it is drawn.

mod foreign;
mod lay;
mod line;
mod misread;
mod names;
mod outline;
#[doc(hidden)]
pub mod sequence;
#[doc(hidden)]
pub mod source;
#[cfg(test)]
mod tests;

use std::fmt;
use std::ops::Range;

pub use lay::{INSTANT, READING};
use lightcone_analysis::lettered::Cut;
use lightcone_engine::sim::{EventKind, Trace};
use line::{Line, Verb};
#[doc(hidden)]
pub use outline::{Part, outline};
use serde::{Deserialize, Serialize};

/// How many lanes a figure may have.
#[doc(hidden)]
pub const MAX_LANES: usize = 64;

/// How many lines a text may have.
#[doc(hidden)]
pub const MAX_LINES: usize = 5_000;

/// How many events a figure may have.
#[doc(hidden)]
pub const MAX_EVENTS: usize = 20_000;

/// How many mistakes are told.
const MAX_MISTAKES: usize = 20;

/// A figure that was described.
#[derive(Clone, Debug)]
pub struct Figure {
    /// What it is called; empty if it has no title.
    pub title: String,
    /// What happens in it.
    pub trace: Trace,
}

/// Something in a text that is not understood.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mistake {
    /// The line, counted from 1.
    pub line: u32,
    /// The letter on that line, counted from 1.
    pub column: u32,
    /// What is wrong and what to write instead.
    pub says: String,
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.says)
    }
}

/// Reads a text.
///
/// # Errors
/// Its mistakes in order, at most the first twenty.
///
/// # Example
/// ```
/// # mod lightcone {
/// #     pub use lightcone_analysis as analysis;
/// #     pub use lightcone_engine::base;
/// #     pub use lightcone_formats as formats;
/// # }
/// use lightcone::analysis::{Causality, Relation};
/// use lightcone::base::EventId;
/// use lightcone::formats::notation;
///
/// let figure = notation::read("a -> b: hello & b -> a: hello\na: waves").expect("two lines");
/// assert_eq!((figure.trace.len(), figure.trace.messages()), (5, 2));
/// let causality = Causality::of(&figure.trace);
/// assert_eq!(causality.relation(EventId(0), EventId(1)), Relation::Concurrent);
///
/// let mistakes = notation::read("lanes a, b\na -> c: hello").expect_err("there is no c");
/// assert_eq!((mistakes[0].line, mistakes[0].column), (2, 6));
/// ```
pub fn read(text: &str) -> Result<Figure, Vec<Mistake>> {
    Ok(lay::lay(&parse(text)?).map_err(|mistake| vec![mistake])?.0)
}

fn parse(text: &str) -> Result<Script, Vec<Mistake>> {
    let mut script = Script::default();
    let mut mistakes = Vec::new();
    for (line, text) in (1..).zip(text.lines()) {
        let read = match line {
            0..=MAX_LINES => script.take(line as u32, text).map_err(|wrong| foreign::advise(text, wrong)),
            _ => Err((1, format!("there are more than {MAX_LINES} lines; split it into two figures"))),
        };
        if let Err((column, says)) = read {
            mistakes.push(Mistake { line: line as u32, column: column as u32, says });
        }
        if mistakes.len() >= MAX_MISTAKES || line > MAX_LINES {
            break;
        }
    }
    // Lanes on which nothing happens are a figure: one to draw on.
    if mistakes.is_empty() && script.deeds.is_empty() && script.lanes.is_empty() {
        let says = "nothing happens; write a line such as `alice -> bob: hello`".to_owned();
        mistakes.push(Mistake { line: 1, column: 1, says });
    }
    if mistakes.is_empty() {
        mistakes.extend(misread::first(&script));
    }
    if !mistakes.is_empty() {
        return Err(foreign::whole_diagram(text).map_or(mistakes, |mistake| vec![mistake]));
    }
    script.resolve_cuts().map_err(|mistake| vec![mistake])?;
    Ok(script)
}

/// The refusal of a sequence diagram of Mermaid, where only a figure's source is read.
#[doc(hidden)]
pub const MERMAID: &str =
    "this is a Mermaid diagram; paste it into Draw, which rewrites it as a figure's source, and use that";

/// The line on which a sequence diagram of Mermaid begins. Comments and front matter may stand above it.
#[doc(hidden)]
pub fn mermaid_line(text: &str) -> Option<u32> {
    const MAX_ABOVE: u32 = 50;
    (1..=MAX_ABOVE)
        .zip(text.lines())
        .find(|(_, line)| line.trim().trim_end_matches(';') == "sequenceDiagram")
        .map(|(at, _)| at)
}

/// Whether a text can be nothing but a figure, so that its mistakes are to be told: it has a title, names its lanes, or sends what
/// a later line receives.
pub fn is_meant(text: &str) -> bool {
    let heads = ["title", "lanes"];
    let is_head = |line: &str| {
        let word = line.split([' ', ':']).next().unwrap_or_default();
        heads.iter().any(|head| head.eq_ignore_ascii_case(word)) && line.len() > word.len()
    };
    let is_named = |line: &str| {
        let said = line.split(": ").next().unwrap_or_default();
        said.split_once("->").is_some_and(|(_, to)| to.contains(" as "))
    };
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.next().is_some_and(|first| is_head(first) || is_named(first))
        || lines.any(|line| is_named(line) || is_head(line) && line.starts_with("lanes"))
}

/// What a text says, line by line.
#[derive(Clone, Debug, Default)]
struct Script {
    title: String,
    lanes: Vec<String>,
    /// Whether the lanes were listed, so that no others may come.
    is_closed: bool,
    /// Whether events stay on their lines even where a message passes through them.
    is_pinned: bool,
    deeds: Vec<Deed>,
    /// The instant of the next line.
    now: u32,
    events: usize,
    names: names::Names,
    cuts: Vec<Cut>,
    /// Each line without its statements, its instant, and the letter at which its comment begins.
    lines: Vec<(Line, u32, usize)>,
}

/// Something that is done at an instant, and where it is written.
#[derive(Clone, Debug)]
struct Deed {
    instant: u32,
    lane: usize,
    /// What the lane's clock shows, as it is written.
    reading: String,
    what: What,
    text: String,
    /// The name of its event; may be empty.
    name: String,
    line: u32,
    column: u32,
    span: Range<usize>,
    spelling: line::Spelling,
}

/// What is done.
#[derive(Clone, Debug, PartialEq, Eq)]
enum What {
    /// An event that only its lane sees.
    Event(EventKind),
    /// A message.
    Message(Message),
    /// A message that comes from somewhere without a lane, or goes there.
    FromOutside,
    ToOutside,
    /// About a message or a stretch of time that has a name.
    Named(Verb, String),
}

/// A message to some lanes. Each copy arrives so many instants later. To a lane without copies it is lost, by what is
/// named, or a later line says when it arrives.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Message {
    to: Vec<(usize, Vec<u32>)>,
    name: Option<String>,
    /// What the clock of each receiver shows then, if it is said.
    readings: Vec<String>,
    /// For each receiver, the names of its receives.
    receives: Vec<Vec<String>>,
    /// How many of the first receivers it reaches.
    reached: usize,
    /// Whether `name` is that of the send, and was not given by `as`.
    is_named_by_send: bool,
    by: String,
    /// After how many instants it is lost, if that is said.
    after: Option<u32>,
}

impl Message {
    /// The name of the event at which a copy arrives.
    fn receive(&self, lane: usize, copy: u16) -> Option<&String> {
        self.receives.get(self.to.iter().position(|(to, _)| *to == lane)?)?.get(usize::from(copy))
    }

    /// What the clock of a receiver shows.
    fn reading(&self, lane: usize) -> Option<&String> {
        self.readings.get(self.to.iter().position(|(to, _)| *to == lane)?)
    }
}

/// Where on a line something is wrong, counted from 1, and what.
type Wrong = (usize, String);

impl Script {
    fn take(&mut self, number: u32, text: &str) -> Result<(), Wrong> {
        let ((mut line, comment), instant) = (line::read(text, self.deeds.is_empty())?, self.now);
        match &mut line {
            Line::Nothing | Line::Cut(..) => {}
            Line::Title(title) => self.title.clone_from(title),
            Line::Lanes(names) => self.name_lanes(names.clone())?,
            Line::Pinned => self.is_pinned = true,
            Line::Wait(instants) => self.now += *instants,
            Line::Deeds(deeds) => {
                for deed in deeds.drain(..) {
                    self.add(number, deed)?;
                }
                self.now += 1;
            }
        }
        self.lines.push((line, instant, comment));
        Ok(())
    }

    fn name_lanes(&mut self, names: Vec<line::Word>) -> Result<(), Wrong> {
        if self.is_closed || !self.deeds.is_empty() {
            return Err((1, "the lanes can be listed only once, before anything happens".to_owned()));
        }
        for word in names {
            if self.lanes.contains(&word.text) {
                return Err((word.column, format!("the lane {:?} is listed twice", word.text)));
            }
            self.add_lane(&word)?;
        }
        self.is_closed = true;
        Ok(())
    }

    fn add_lane(&mut self, word: &line::Word) -> Result<usize, Wrong> {
        if self.lanes.len() >= MAX_LANES {
            return Err((
                word.column,
                format!("there are more than {MAX_LANES} lanes; split it into two figures"),
            ));
        }
        self.lanes.push(word.text.clone());
        Ok(self.lanes.len() - 1)
    }

    fn lane(&mut self, word: &line::Word) -> Result<usize, Wrong> {
        if let Some(place) = self.lanes.iter().position(|lane| *lane == word.text) {
            return Ok(place);
        }
        if self.is_closed {
            let lanes = self.lanes.join(", ");
            return Err((word.column, format!("there is no lane {:?}; choose one of {lanes}", word.text)));
        }
        self.add_lane(word)
    }

    fn add(&mut self, number: u32, deed: line::Deed) -> Result<(), Wrong> {
        let lane = self.lane(&deed.lane)?;
        self.note_names(lane, &deed)?;
        let text_of = |word: Option<line::Word>| word.map(|word| word.text).unwrap_or_default();
        let what = match deed.what {
            line::What::Event(kind) => What::Event(kind),
            line::What::Message(line::Message { to, readings, name, receives, reached, by, after }) => {
                let mut lanes: Vec<(usize, Vec<u32>)> = Vec::new();
                for (word, copies) in to {
                    let receiver = self.lane(&word)?;
                    if lanes.iter().any(|(lane, _)| *lane == receiver) {
                        return Err((word.column, format!("{:?} is named twice", word.text)));
                    }
                    lanes.push((receiver, copies));
                }
                let name = name.map(|name| name.text);
                let receives =
                    receives.into_iter().map(|names| names.into_iter().map(text_of).collect()).collect();
                What::Message(Message {
                    to: lanes,
                    readings,
                    name,
                    receives,
                    reached,
                    is_named_by_send: false,
                    by,
                    after,
                })
            }
            line::What::FromOutside => What::FromOutside,
            line::What::ToOutside => What::ToOutside,
            line::What::Named(verb, name) => What::Named(verb, name.text),
        };
        self.events += match &what {
            What::Message(message) => 1 + message.to.iter().map(|(_, copies)| copies.len()).sum::<usize>(),
            What::Event(_) | What::FromOutside | What::ToOutside | What::Named(..) => 1,
        };
        if self.events > MAX_EVENTS {
            return Err((1, format!("there are more than {MAX_EVENTS} events; split it into two figures")));
        }
        let column = deed.lane.column as u32;
        let (instant, name, reading, text) = (self.now, text_of(deed.name), deed.reading, deed.text);
        self.deeds.push(Deed {
            instant,
            lane,
            reading,
            what,
            text,
            name,
            line: number,
            column,
            span: deed.span,
            spelling: deed.spelling,
        });
        Ok(())
    }
}
