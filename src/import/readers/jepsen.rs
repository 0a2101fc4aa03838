//! Reads Jepsen histories: client invocations and their responses.
//!
//! # What it does
//! Reads operations as EDN, as JSON or from Jepsen's log output. Each process becomes a lane, and an
//! operation lasts from its invocation to its response. An operation that ends with `:fail` did not take
//! effect. One that ends with `:info`, or has no response, stays open and may have taken effect. Registers
//! and key-value stores are supported, with `read`, `write`, `cas`, `append`, `delete` and transactions of
//! these. Other operations are displayed without interpretation.
//!
//! # What to look for
//! Overlapping operations may have taken effect in either order. Others took effect in the order of the
//! history.
//!
//! # Sources
//! jepsen-io/history, `README.md`; jepsen-io/jepsen, `independent.clj`, for keys embedded in the value.

mod caveats;
mod edn;
mod entries;
mod operations;
mod pairing;
mod placement;
mod step;
pub(crate) mod textbook;
mod versions;

use std::collections::BTreeMap;

use lightcone_engine::base::{NodeId, TrueTime, WallReading};
use lightcone_engine::sim::{EventKind, ForeignEvent, Trace};
use lightcone_formats::{BadLog, Execution, LOG_STEP, Options, Unread};

use crate::graph::links::NO_MESSAGES;
use crate::limits::{self, MAX_HOSTS};
use crate::text::Text;
use crate::{Format, Source};
use caveats::{Caveats, UnusedFields};
pub use caveats::{NOT_UNDERSTOOD, NOT_USED};
use entries::Entry;
use step::{Kind, Step};

pub(crate) const ENTRY: Format = Format {
    id: "jepsen",
    title: "History of Jepsen",
    doc: lightcone_engine::module_doc!("jepsen.rs"),
    recognise,
    read,
};

/// The warning for a history that has responses but no invocations.
pub const NO_CALLS: &str =
    "the calls are missing, so it is unknown which operation had ended before another began";

/// The warning for a history that starts with a response, and so lacks its beginning.
pub const NO_BEGINNING: &str = "the history has no beginning, so the initial values of its keys are unknown; give them with \
     --initial";

/// The diagnostic for a history whose reads return collections, although each write has a single value.
pub const SEVERAL_READ: &str = "this read found several values, but each write has one: the data is a set, a list or a queue, but \
 only registers and key-value stores can be judged";

/// Maximum number of invocations and responses in a history. A response without an invocation counts as both.
const MAX_ENTRIES: usize = 1_000_000;

/// Maximum total number of elements in a history's keys and values.
const MAX_ELEMENTS: usize = 5_000_000;
/// Maximum total size in bytes of a history's keys, values, process names and operation names.
const MAX_VALUE_BYTES: usize = 1 << 26;

fn recognise(text: &Text<'_>) -> bool {
    entries::has_maps(text.whole()) || entries::is_log(text.whole())
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let mut caveats = Caveats::default();
    let Entries { mut steps, mut bad, other, fields } = match entries::has_maps(text.whole()) {
        true => Entries::of(entries::maps(text.whole()), Some(&mut caveats))?,
        false => Entries::of(entries::lines(text.whole()), None)?,
    };
    pairing::put_in_order(&mut steps, &mut caveats);
    pairing::name_processes(&mut steps, &mut caveats);
    let first_line = steps.first().map_or(1, |step| step.line);
    let mut clients = steps.iter().filter(|step| step.is_of_client()).peekable();
    if clients.peek().is_some_and(|first| first.kind != Kind::Invoke) {
        if clients.any(|step| step.kind == Kind::Invoke) {
            pairing::add_first_calls(&mut steps);
            caveats.add(first_line, NO_BEGINNING.to_owned());
        } else {
            let mut size = Size::default();
            steps.iter().flat_map(|step| [step; 2]).try_for_each(|step| size.add(step))?;
            steps = pairing::with_calls(&steps);
            caveats.add(first_line, NO_CALLS.to_owned());
        }
    }
    let mut trace = events(&steps)?;
    let calls = pairing::pair(&steps, &mut bad, &mut caveats);
    operations::extract_keys(&mut steps, &calls, &mut caveats);
    versions::assign_versions(&mut steps, &calls);
    operations::add_notes(&mut trace, &steps, &calls, &mut caveats);
    let has_key = |step: &Step| !step.key.is_nil() || step.is(step::Function::Transaction);
    fields.report(steps.iter().any(has_key), &mut caveats);

    let mut read = Execution::drawn(trace);
    if read.trace.names().len() > 1 {
        read.remarks.gaps.add(first_line, Some(NO_MESSAGES.to_owned()));
    }
    caveats.into_gaps(&mut read.remarks.gaps);
    // Only the first unparsed lines are kept, so give malformed entries priority.
    bad.append(&other);
    bad.sort();
    read.remarks.unread = bad;
    Ok(vec![Source::Run(Box::new(read))])
}

/// The contents of a Jepsen history, split into valid invocations and responses (`steps`), malformed entries
/// and other text.
#[derive(Default)]
struct Entries {
    steps: Vec<Step>,
    bad: Unread,
    other: Unread,
    fields: UnusedFields,
}

impl Entries {
    /// Sorts the items of a Jepsen history into valid entries, malformed entries and other text. If `caveats`
    /// is given, other text adds a warning to it. Pass `None` for Jepsen's log output, where such text is
    /// expected.
    fn of(all: impl Iterator<Item = (u32, Entry)>, caveats: Option<&mut Caveats>) -> Result<Self, BadLog> {
        let (mut entries, mut size, mut first_text) = (Self::default(), Size::default(), None);
        for (line, entry) in all {
            match entry {
                Entry::Step(step, unused) => {
                    size.add(&step)?;
                    if step.is_of_client() {
                        entries.fields.add(&step, unused);
                    }
                    entries.steps.push(step);
                }
                Entry::Bad(why) => {
                    size.count(line)?;
                    entries.bad.add(line, Some(why));
                }
                Entry::Text => {
                    first_text = first_text.or(Some(line));
                    entries.other.add(line, None);
                }
                Entry::Prefix => first_text = first_text.or(Some(line)),
            }
        }
        if let Some((caveats, line)) = caveats.zip(first_text) {
            caveats.warn(line, "the text outside the maps");
        }
        Ok(entries)
    }
}

/// Running totals of a history's size, which are checked against the limits.
#[derive(Default)]
struct Size {
    entries: usize,
    elements: usize,
    bytes: usize,
}

impl Size {
    fn add(&mut self, step: &Step) -> Result<(), BadLog> {
        for (elements, bytes) in
            [&step.key, &step.value].into_iter().filter(|it| !it.is_nil()).map(edn::Edn::size)
        {
            self.elements += elements;
            self.bytes += bytes;
        }
        self.bytes += step.process.len() + step.function_name.len();
        self.count(step.line)
    }

    fn count(&mut self, line: u32) -> Result<(), BadLog> {
        self.entries += 1;
        limits::check(self.entries, MAX_ENTRIES, "calls and answers")
            .and_then(|()| limits::check(self.elements, MAX_ELEMENTS, "elements in keys and values"))
            .and_then(|()| limits::check(self.bytes, MAX_VALUE_BYTES, "bytes in keys and values"))
            .map_err(|bad| BadLog(format!("line {line}: {bad}")))
    }
}

/// Builds a trace with one node per Jepsen process, and one event for each invocation or response in `steps`.
fn events(steps: &[Step]) -> Result<Trace, BadLog> {
    let (mut names, mut lanes) = (Vec::new(), BTreeMap::new());
    for step in steps {
        lanes.entry(step.process.as_str()).or_insert_with(|| {
            names.push(step.process.clone());
            NodeId(names.len() as u16 - 1)
        });
        limits::check(names.len(), MAX_HOSTS, "processes or operations without a :process")?;
    }
    let has_times = steps.iter().all(|step| step.time.is_some());
    let (mut trace, mut now) = (Trace::of_log(names), 0);
    for (index, step) in steps.iter().enumerate() {
        now = step.time.filter(|_| has_times).unwrap_or(index as u64 * LOG_STEP).max(now);
        let event = ForeignEvent {
            kind: EventKind::Local,
            node: lanes[step.process.as_str()],
            at: TrueTime(now),
            wall: has_times.then_some(WallReading(now as i64)),
            line: step.line,
            text: &step.says(),
            is_suspect: false,
            copy: 0,
        };
        trace.add_event(&event, &[], None);
    }
    Ok(trace)
}
