//! Reads the events of a Chrome trace: slices and instants on threads, and flows, which are the only source
//! of causality between threads.
//!
//! Sources: Chromium's "Trace Event Format"; for flows by `bind_id`, `MaybeAddFlow` in Perfetto's JSON
//! importer.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use super::{Expander, elements, members, quoted, text};

/// Nanoseconds in a microsecond.
const MICRO: f64 = 1e3;

const NO_FLOWS: &str = "it holds no flow events (`\"ph\":\"s\"` and `\"f\"`, or slices with `flow_out`), which are the only \
 record of what one thread caused in another; record them as well";

/// A (process ID, thread ID) pair.
type Thread = (Option<String>, Option<String>);

/// A Chrome trace event, as (key, raw JSON value) pairs.
struct Event<'a>(Vec<(Cow<'a, str>, &'a str)>);

impl<'a> Event<'a> {
    fn of(object: &'a str) -> Self {
        Self(members(object))
    }

    fn raw(&self, name: &str) -> Option<&'a str> {
        self.0.iter().find(|(it, _)| it == name).map(|(_, value)| *value)
    }

    fn text(&self, name: &str) -> Option<String> {
        text(self.raw(name)?)
    }

    fn nanos(&self, name: &str) -> Option<i64> {
        Some((self.text(name)?.parse::<f64>().ok()? * MICRO) as i64)
    }

    fn thread(&self) -> Thread {
        (self.text("pid"), self.text("tid"))
    }

    /// Returns a key for the flow that this event belongs to. A flow is Chrome's term for a causal arrow
    /// between threads. The key combines the category, name, scope and ID, plus the process if the ID is
    /// local to it.
    fn flow(&self) -> Option<String> {
        let id = match self.raw("id2").map(Self::of) {
            Some(id) => id
                .text("global")
                .or_else(|| Some(format!("{} of {}", id.text("local")?, self.text("pid")?)))?,
            None => self.text("id")?,
        };
        let parts = ["cat", "name", "scope"].map(|part| self.text(part).unwrap_or_default());
        Some(format!("{} {id}", parts.join(" ").trim_end()).trim_start().to_owned())
    }

    /// Returns a key for the causal arrow (flow) that is attached to this event by its `bind_id`, if any.
    /// `direction` is `flow_in` for an incoming arrow or `flow_out` for an outgoing one.
    fn bound(&self, direction: &str) -> Option<String> {
        let id = self.text("bind_id").filter(|_| matches!(self.raw(direction), Some("true" | "1")))?;
        Some(format!("bind_id {id}"))
    }
}

/// The results of a first pass over a Chrome trace: the thread names, and the end time of each interval of
/// work (slice).
#[derive(Default)]
struct Index {
    /// Thread names. A process's name is stored under the thread ID `None`.
    names: BTreeMap<Thread, String>,
    /// The threads of each process.
    threads: BTreeMap<Option<String>, BTreeSet<Option<String>>>,
    /// The end time of each `B` (begin) event, by event index. `closing` holds the indices of the matching
    /// `E` events.
    ends: BTreeMap<usize, i64>,
    closing: BTreeSet<usize>,
}

impl Index {
    fn of(events: &[&str]) -> Self {
        let mut index = Self::default();
        let mut open: BTreeMap<Thread, Vec<usize>> = BTreeMap::new();
        for (nth, event) in events.iter().map(|piece| Event::of(piece)).enumerate() {
            let (pid, tid) = event.thread();
            match event.text("ph").as_deref() {
                Some("M") => {
                    let thread = match event.text("name").as_deref() {
                        Some("process_name") => (pid, None),
                        Some("thread_name") => (pid, tid),
                        _ => continue,
                    };
                    let name = event.raw("args").and_then(|args| Event::of(args).text("name"));
                    index.names.extend(name.map(|name| (thread, name)));
                    continue;
                }
                Some("B") => open.entry(event.thread()).or_default().push(nth),
                Some("E") => {
                    if let Some((begin, at)) =
                        open.get_mut(&event.thread()).and_then(Vec::pop).zip(event.nanos("ts"))
                    {
                        index.ends.insert(begin, at);
                        index.closing.insert(nth);
                    }
                }
                _ => {}
            }
            index.threads.entry(pid).or_default().insert(tid);
        }
        index.disambiguate_names();
        index
    }

    /// Appends the ID to names shared by several processes, or by several threads of one process, such as
    /// `Renderer` or `ThreadPoolWorker`.
    fn disambiguate_names(&mut self) {
        let key = |(pid, tid): &Thread, name: &str| (tid.as_ref().map(|_| pid.clone()), name.to_owned());
        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        self.names.iter().for_each(|(thread, name)| *counts.entry(key(thread, name)).or_default() += 1);
        for (thread, name) in &mut self.names {
            if counts[&key(thread, name)] > 1 {
                *name = format!("{name} {}", thread.1.as_deref().or(thread.0.as_deref()).unwrap_or_default());
            }
        }
    }

    /// Returns the host name for a thread: the process name, plus the thread name if the process has several
    /// threads.
    fn host(&self, thread: &Thread) -> String {
        let (pid, tid) = thread;
        let process = self.names.get(&(pid.clone(), None)).or(pid.as_ref()).cloned().unwrap_or_default();
        match tid.as_ref().filter(|_| self.threads.get(pid).is_some_and(|all| all.len() > 1)) {
            Some(tid) => format!("{process} {}", self.names.get(thread).unwrap_or(tid)),
            None => process,
        }
    }
}

impl Expander<'_> {
    /// Converts a Chrome trace to one JSON object per event. Fails if the trace has no flows, which are
    /// Chrome's causal arrows between threads.
    pub(super) fn chrome(&mut self, value: &str) -> Result<(), &'static str> {
        let events = elements(Event::of(value).raw("traceEvents").unwrap_or(value));
        let index = Index::of(&events);
        let (mut has_flows, mut phases) = (false, BTreeSet::new());
        for (nth, piece) in events.into_iter().enumerate() {
            let event = Event::of(piece);
            let phase = event.text("ph").unwrap_or_default();
            if phase == "M" || event.0.is_empty() || index.closing.contains(&nth) {
                continue;
            }
            let Some(at) = event.nanos("ts") else {
                self.leave_out(piece, || "the event has no time `ts`".to_owned());
                continue;
            };
            let common = [
                ("host", quoted(&index.host(&event.thread()))),
                ("label", quoted(&event.text("name").unwrap_or_default())),
                ("time", at.to_string()),
            ];
            let add = |out: &mut Self, more: &[(&str, &str)]| {
                let common = common.iter().map(|(name, value)| (*name, value.as_str()));
                let all: Vec<_> = common
                    .chain(more.iter().copied())
                    .map(|(name, value)| (name.into(), value.into()))
                    .collect();
                out.add(piece, &all);
            };
            match (&*phase, event.flow().map(|flow| quoted(&flow))) {
                ("s", Some(flow)) => {
                    add(self, &[("sent", &flow)]);
                    has_flows = true;
                }
                ("t", Some(flow)) => add(self, &[("received", &flow), ("sent", &flow)]),
                ("f", Some(flow)) => add(self, &[("received", &flow)]),
                ("s" | "t" | "f", None) => self.leave_out(piece, || "the flow event has no `id` or `id2`".to_owned()),
                ("X" | "B" | "i" | "I", _) => {
                    let end = event.nanos("dur").map(|lasts| at.saturating_add(lasts));
                    let end = index.ends.get(&nth).copied().or(end).map_or_else(String::new, |end| end.to_string());
                    event.bound("flow_in").iter().for_each(|flow| add(self, &[("received", &quoted(flow))]));
                    add(self, &[("id", &quoted(&format!("slice {nth}"))), ("end", &end)]);
                    if let Some(flow) = event.bound("flow_out") {
                        add(self, &[("sent", &quoted(&flow))]);
                        has_flows = true;
                    }
                }
                ("E", _) => self.leave_out(piece, || "the slice that ends here has no beginning".to_owned()),
                _ if phases.insert(phase.clone()) => self.leave_out(piece, || {
                    format!("events of the phase {phase:?} are not read, here and below; slices, instants and flows are")
                }),
                _ => {}
            }
        }
        if has_flows { Ok(()) } else { Err(NO_FLOWS) }
    }
}
