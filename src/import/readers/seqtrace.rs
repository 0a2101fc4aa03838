//! Reads messages between Erlang processes, as reported by `seq_trace`.
//!
//! # What it does
//! Reads tuples such as `{seq_trace,0,{send,{0,1},<0.85.0>,<0.88.0>,ping}}`. Also reads the output of the
//! example tracer in Erlang's manual: `0:<0.85.0> Sent {0,1} TO <0.88.0> WITH`, with the message on the next
//! line. A send and its receive have the same pair of serial numbers.
//!
//! # What to look for
//! Only the consequences of one initial message are traced, and only in processes whose flags enable tracing.
//!
//! # Sources
//! Erlang/OTP, kernel, `seq_trace`: "Trace Messages Sent to the System Tracer" and "Example".

use lightcone_formats::{BadLog, Options};

use crate::graph::links::Role;
use crate::log::Log;
use crate::text::{Part, Text};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "seqtrace",
    title: "Sequential trace of Erlang",
    doc: lightcone_engine::module_doc!("seqtrace.rs"),
    recognise,
    read,
};

/// Number of lines sampled to recognise the format.
const LINES_TRIED: usize = 100;

/// The event types of Erlang's `seq_trace`. Each has its tag in the raw tuple format, the word that the
/// example tracer in Erlang's manual prints for it, and whether it is a send, a receive or neither.
const ACTIONS: [(&str, &str, Option<Role>); 3] = [
    ("send", "Sent", Some(Role::Sends)),
    ("receive", "Received", Some(Role::Receives)),
    ("print", "Info", None),
];

/// One `seq_trace` event: a send, receive or print.
struct Step<'a> {
    role: Option<Role>,
    /// The label that identifies this event's trace in Erlang's `seq_trace`. Together with `serial`, which
    /// holds the previous and current serial numbers, it identifies a message.
    label: &'a str,
    serial: &'a str,
    from: &'a str,
    to: &'a str,
    /// The message text, if it is on the same line.
    text: Option<&'a str>,
    stated: Option<i64>,
}

fn recognise(text: &Text<'_>) -> bool {
    Part::whole(text).lines().take(LINES_TRIED).any(|(_, line)| Step::of(line).is_some())
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let mut log = Log::default();
    let mut lines = Part::whole(text).lines().peekable();
    while let Some((number, line)) = lines.next() {
        let Some(step) = Step::of(line) else {
            if !line.trim().is_empty() {
                log.unread.add(number, None);
            }
            continue;
        };
        let next = || lines.next_if(|(_, next)| Step::of(next).is_none()).map(|(_, next)| next.trim());
        let text = step.text.or_else(next).unwrap_or_default();
        let (host, peer) =
            if step.role == Some(Role::Receives) { (step.to, step.from) } else { (step.from, step.to) };
        let event = log.events.len();
        log.add(number, host, text, step.stated, |_, _| Ok(()))?;
        if let Some(role) = step.role.filter(|_| log.events.len() > event) {
            log.events[event].peer = Some(log.hosts.intern(peer));
            log.links.add(event, role, &["message", step.label, step.serial]);
        }
    }
    Ok(vec![Source::Log(Box::new(log))])
}

impl<'a> Step<'a> {
    fn of(line: &'a str) -> Option<Self> {
        match line.split_once("{seq_trace,") {
            Some((_, rest)) => Self::of_tuple(rest),
            None => Self::of_words(line),
        }
    }

    /// Parses the rest of a `seq_trace` tuple, such as `0,{send,{0,1},<0.85.0>,<0.88.0>,ping}}`, with an
    /// optional trailing timestamp.
    fn of_tuple(text: &'a str) -> Option<Self> {
        let (label, rest) = text.split_once(",{")?;
        let (action, rest) = rest.split_once(",{")?;
        let (_, _, role) = ACTIONS.into_iter().find(|(name, ..)| *name == action.trim_matches('\''))?;
        let (serial, rest) = rest.split_once("},")?;
        let (from, rest) = rest.split_once(',')?;
        let (to, rest) = rest.split_once(',')?;
        let mut depth = 0;
        let end = rest.find(|letter| {
            depth += i32::from("{[(".contains(letter)) - i32::from("}])".contains(letter));
            depth < 0
        })?;
        let stated = rest[end..].strip_prefix("},{").and_then(time);
        Some(Self { role, label, serial, from, to, text: Some(&rest[..end]), stated })
    }

    /// Parses a tracer output line such as `0:<0.85.0> Sent {0,1} TO <0.88.0> WITH`.
    fn of_words(line: &'a str) -> Option<Self> {
        let mut words = line.split_whitespace();
        let (label, host) = words.next()?.split_once(':')?;
        let action = words.next()?;
        let (_, _, role) = ACTIONS.into_iter().find(|(_, name, _)| *name == action)?;
        let serial = words.next()?.strip_circumfix('{', '}')?;
        let peer = words.next().filter(|word| ["TO", "FROM"].contains(word)).and_then(|_| words.next());
        let (is_last, peer) = (line.trim_end().ends_with("WITH"), peer.unwrap_or_default());
        let (from, to) = if role == Some(Role::Receives) { (peer, host) } else { (host, peer) };
        is_last.then_some(Self { role, label, serial, from, to, text: None, stated: None })
    }
}

/// Converts an Erlang timestamp such as `1700,1,100}}` (megaseconds, seconds, microseconds) to nanoseconds.
fn time(text: &str) -> Option<i64> {
    let numbers: Option<Vec<i64>> =
        text.trim_end_matches(['}', '.', ' ']).split(',').map(|it| it.parse().ok()).collect();
    let [millions, seconds, micros] = numbers?.try_into().ok()?;
    i64::checked_mul(millions, 1_000_000)?
        .checked_add(seconds)?
        .checked_mul(1_000_000)?
        .checked_add(micros)?
        .checked_mul(1_000)
}
