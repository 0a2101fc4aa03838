//! Text descriptions of diagram elements, for both screen readers and visible labels.
//!
//! Both are generated here so that they agree. Must not depend on where anything is drawn.

use lightcone_analysis::dots::Dots;
use lightcone_analysis::{Relation, partial};
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, TrueTime, WallReading};
use lightcone_engine::sim::{Engine, EventKind, FateEntry, FaultSetting, Trace, defence_fates};
use lightcone_words::{say, translate};

use crate::defended::{self, Rejection};
use crate::kit::chip;
use crate::look::is_left_out;
use crate::source::Source;
use crate::theme::Tone;
use crate::view::{Sight, View, ViewAs};

/// Returns an event's short name: its node and its sequence number on that node, such as `A · 3`.
pub fn event_name(trace: &Trace, event: EventId) -> String {
    format!("{} · {}", trace.shown_name(trace.node(event)), trace.own_count(event))
}

/// Like [`event_name`], but numbers only the node's `dots` if given, and otherwise the events that are not `hidden`. Any
/// other event has no number.
pub fn dot_name(trace: &Trace, dots: Option<&Dots>, hidden: &[String], event: EventId) -> String {
    let node = trace.shown_name(trace.node(event));
    match dots.map(|dots| dots.get(event)) {
        None if hidden.is_empty() => event_name(trace, event),
        None if !is_left_out(trace, hidden, event) => {
            let lane = std::iter::successors(Some(event), |it| trace.previous(*it));
            format!("{node} · {}", lane.filter(|it| !is_left_out(trace, hidden, *it)).count())
        }
        Some(Some(dot)) => format!("{node} · {}", dot.number()),
        None | Some(None) => say!("event.hidden-name", node),
    }
}

/// Returns the messages sent by the event `send`. Only a multicast in a figure or an imported log has
/// several, and their IDs are consecutive.
pub(crate) fn sent_at(trace: &Trace, send: EventId) -> impl Iterator<Item = MessageId> {
    let first = trace.message(send).filter(|_| trace.kind(send) == EventKind::Send);
    std::iter::successors(first, move |message| {
        let is_own = |next: &MessageId| next.index() < trace.messages() && trace.sent(*next) == Some(send);
        Some(MessageId(message.0 + 1)).filter(|next| trace.is_of_log() && is_own(next))
    })
}

/// Describes an event without naming its node, such as `sends “pull 31” to S23`.
pub fn what_happened(trace: &Trace, event: EventId) -> String {
    let label = trace.spoken_label(event);
    let quoted = if label.is_empty() { String::new() } else { format!(" “{label}”") };
    let other = |node: fn(&Trace, MessageId) -> NodeId| {
        if trace.is_with_outside(event) || partial::borders_missing_send(trace, event) {
            let is_send = trace.kind(event) == EventKind::Send;
            return if is_send { say!("event.outside") } else { say!("event.unknown-sender") };
        }
        trace.message(event).map_or(say!("event.nobody"), |message| trace.shown_name(node(trace, message)))
    };
    let is_no_send = trace.kind(event) == EventKind::Send && partial::borders_missing_send(trace, event);
    match if is_no_send { EventKind::Local } else { trace.kind(event) } {
        EventKind::Local if label.is_empty() => say!("event.local").to_owned(),
        EventKind::Local => say!("event.does", quoted),
        EventKind::Send if sent_at(trace, event).nth(1).is_some() => {
            let receivers = sent_at(trace, event).map(|message| trace.shown_name(trace.receiver(message)));
            say!("event.sends", quoted, node = Vec::from_iter(receivers).join(", "))
        }
        EventKind::Send => say!("event.sends", quoted, node = other(Trace::receiver)),
        EventKind::Receive => {
            let copy = trace.message(event).map(|it| which_copy(trace, it, trace.received_copy(event)));
            let copy = copy.unwrap_or_default();
            say!("event.receives", quoted, node = other(Trace::sender), copy)
        }
        EventKind::Timer => say!("event.timer", quoted),
        EventKind::Decide => say!("event.decides", quoted),
        EventKind::Write => say!("event.writes", quoted),
        EventKind::Crash => say!("event.crashes").to_owned(),
        EventKind::Restart => say!("event.restarts").to_owned(),
        EventKind::Pause => say!("event.pauses").to_owned(),
        EventKind::Resume => say!("event.resumes").to_owned(),
        EventKind::ClockStep => say!("event.clock-step").to_owned(),
    }
}

/// Returns what follows a message's name to identify one of its copies: `, resent`, `, copy 2` or nothing.
pub fn which_copy(trace: &Trace, message: MessageId, copy: u16) -> String {
    match defended::resend_label(trace, message, copy) {
        Some(label) => format!(", {label}"),
        None if copy == 0 => String::new(),
        None => say!("arrow.and-copy", copy),
    }
}

/// Describes an event for screen readers: its node, kind, message, timestamp, time and relation to the
/// selected event.
pub fn event(source: &Source<'_>, view: &View, event: EventId, relation: Option<Relation>) -> String {
    let opening = format!("{} {}", event_name(source.trace, event), what_happened(source.trace, event));
    with_details(source, view, opening, event, relation)
}

/// Appends the timestamp, time and relation of `event` to `text`, which says what happened.
pub(crate) fn with_details(
    source: &Source<'_>,
    view: &View,
    mut text: String,
    event: EventId,
    relation: Option<Relation>,
) -> String {
    let trace = source.trace;
    // A timestamp counts hidden events too, so a lesson that hides some gives it only where it is drawn.
    if let Some(stamps) = source.stamps.filter(|_| view.hidden_by_lesson().is_empty() || view.shows("stamps"))
    {
        text += &format!("; {} {}", stamps.title, (stamps.of)(event));
    }
    text += &match view.view_as {
        _ if !trace.has_time(event) => String::new(),
        ViewAs::Outside => say!("event.at", time = moment(trace, trace.at(event))),
        ViewAs::Node(..) => say!("event.clock-shows", time = wall(trace.wall(event))),
    };
    if trace.is_suspect(event) {
        text += say!("event.suspect");
    }
    match relation {
        None => {}
        Some(Relation::Same) => text += say!("event.selected"),
        Some(Relation::Before) => text += say!("event.in-past"),
        Some(Relation::After) => text += say!("event.in-future"),
        Some(Relation::Concurrent) => text += say!("event.concurrent"),
    }
    text
}

/// Returns the standard caption for a diagram shown from the point of view of the node `name`.
pub fn whose_view(name: &str, sight: Sight) -> String {
    match sight {
        Sight::Saw => say!("caption.saw", name),
        Sight::CouldKnow => say!("caption.could-know", name),
    }
}

/// Describes a message with its sender and receiver, such as `“pull 31” from G2 to S23`.
pub fn message(trace: &Trace, message: MessageId) -> String {
    let lacks_send = partial::lacks_send(trace, message);
    let sent = trace.sent(message).filter(|_| !lacks_send);
    let end = sent.or(trace.first_arrival(message));
    let label = end.map_or_else(String::new, |event| trace.spoken_label(event));
    let ends = match end.filter(|&end| lacks_send || trace.is_with_outside(end)) {
        Some(_) if sent.is_some() => {
            say!("arrow.to-outside", from = trace.shown_name(trace.sender(message)))
        }
        Some(_) => say!("arrow.from-outside", to = trace.shown_name(trace.receiver(message))),
        None => {
            say!(
                "arrow.ends",
                from = trace.shown_name(trace.sender(message)),
                to = trace.shown_name(trace.receiver(message))
            )
        }
    };
    if label.is_empty() { say!("arrow.unnamed", ends) } else { format!("“{label}” {ends}") }
}

/// Returns whether `message` was sent by an attacker, that is, a node added by a fault.
pub(crate) fn is_from_attacker(engine: &Engine, message: MessageId) -> bool {
    let trace = engine.trace();
    !trace.is_of_log()
        && trace.sent(message).is_some_and(|sent| trace.node(sent).index() >= engine.setup().nodes.len())
}

/// Returns whether an attacker's message is a replay. It must be an exact copy of an earlier message, and
/// must have been sent when a timer expired. The second condition rules out a forgery that happens to be
/// identical.
pub fn is_replayed(trace: &Trace, message: MessageId) -> bool {
    let trigger = trace.sent(message).and_then(|sent| trace.previous(sent));
    let is_timer = |event| trace.kind(event) == EventKind::Timer;
    // A drawing's run records no timers, so there the copy alone decides.
    trigger.is_some_and(|event| is_timer(event) || !trace.events().any(is_timer))
        && (0..message.0)
            .rev()
            .take(1_000)
            .any(|other| trace.payload(MessageId(other)) == trace.payload(message))
}

/// Returns the first message with the same receiver and payload as `replay`. Only that original has the label
/// that its sender gave it.
pub fn original(trace: &Trace, replay: MessageId) -> MessageId {
    let content = |it| (trace.receiver(it), trace.payload(it));
    trace.message_ids().find(|it| content(*it) == content(replay)).unwrap_or(replay)
}

/// Returns the text to show on a message: its program's description of the payload, or else its label.
pub fn carried(engine: &Engine, message: MessageId) -> String {
    let trace = engine.trace();
    let label =
        || trace.sent(message).or(trace.first_arrival(message)).map(|event| trace.spoken_label(event));
    // A lying node sends a different payload from the one that its program chose.
    let is_lie = || trace.fate(message).iter().any(|entry| entry.effect == "lie");
    let lie =
        trace.first_arrival(message).and_then(|event| trace.received_payload(event)).filter(|_| is_lie());
    engine
        .chip(message, lie.unwrap_or_else(|| trace.payload(message)))
        .map(|item| item.text)
        .or_else(label)
        .unwrap_or_default()
}

/// Returns the text for a message that was altered before its `arrival`, such as `abort, altered`. Returns `None` if it
/// arrived as it was sent, or if its sender lied.
pub fn altered(engine: &Engine, arrival: EventId) -> Option<String> {
    let trace = engine.trace();
    let (message, payload) = (trace.message(arrival)?, trace.received_payload(arrival)?);
    if payload == trace.payload(message) || trace.fate(message).iter().any(|entry| entry.effect == "lie") {
        return None;
    }
    let text = match engine.chip(message, payload) {
        Some(item) => item.text,
        None => without_number(&carried(engine, message)).to_owned(),
    };
    let remark = say!("arrow.altered-label");
    Some(if text.is_empty() { remark.to_owned() } else { format!("{text}, {remark}") })
}

/// Removes the number from the label of an altered message, because another one may have arrived.
pub(crate) fn without_number(label: &str) -> &str {
    match label.rsplit_once(' ') {
        Some((word, number)) if number.bytes().all(|it| it.is_ascii_digit()) => word,
        _ => label,
    }
}

/// Describes why a message was lost, such as `lost: the network is not reliable`.
pub fn loss(faults: &[FaultSetting], entry: &FateEntry) -> String {
    if let Some(rejection) = Rejection::of(entry) {
        return say!("rejection.because", reason = rejection.reason());
    }
    match (entry.fault, entry.effect) {
        (_, defence_fates::CLOSED) => say!("loss.closed").to_owned(),
        ("hand" | "script", _) => say!("arrow.lost").to_owned(),
        ("network", _) => say!("loss.no-route").to_owned(),
        ("cut", _) => say!("loss.cut").to_owned(),
        ("partition", _) => say!("loss.partition").to_owned(),
        ("topology", "stale address") => say!("loss.stale-address").to_owned(),
        ("administrator", "partition") => say!("loss.firewall").to_owned(),
        ("administrator", _) => say!("loss.blocked").to_owned(),
        ("crash", _) => say!("loss.crash").to_owned(),
        // A figure that gives no reason for the loss.
        ("", _) => say!("arrow.lost").to_owned(),
        (fault, _) => match faults.iter().find(|setting| setting.entry.id == fault) {
            Some(setting) => say!("loss.by-fault", fault = denied(translate(setting.entry.assumption))),
            None => say!("loss.by-fault", fault),
        },
    }
}

/// Negates an assumption, giving for example `the network is not reliable` or `the process is paused`.
pub fn denied(assumption: &str) -> String {
    let turned = say!("loss.opposites")
        .split(", ")
        .filter_map(|pair| pair.split_once(" > "))
        .map(|(from, to)| (format!(" {from} "), format!(" {to} ")))
        .find(|(from, _)| assumption.contains(from))
        .map_or_else(|| say!("loss.not", assumption), |(from, to)| assumption.replacen(&from, &to, 1));
    let mut letters = turned.chars();
    letters.next().map_or_else(String::new, |first| first.to_lowercase().chain(letters).collect())
}

/// Formats a simulator time with full precision.
pub fn exact(at: TrueTime) -> String {
    format_exact(at.0)
}

/// Returns `at` without the margin by which the Lab separates an action from an event at a round time. It acts a
/// microsecond before the event, or a nanosecond after a run's deadline.
pub const fn without_margin(at: TrueTime) -> TrueTime {
    const ROUND: u64 = Duration::micros(100).0;
    match at.0 % ROUND {
        _ if at.0 < ROUND => at,
        1 => TrueTime(at.0 - 1),
        rest if rest + Duration::MICROSECOND.0 == ROUND => TrueTime(at.0.saturating_add(ROUND - rest)),
        _ => at,
    }
}

/// Formats a time of `trace` for a description: exactly, but [`without_margin`] unless it comes from a log.
pub(crate) fn moment(trace: &Trace, at: TrueTime) -> String {
    exact(if trace.is_of_log() { at } else { without_margin(at) })
}

/// Formats a wall-clock reading with full precision.
pub fn wall(reading: WallReading) -> String {
    let sign = if reading.0 < 0 { "−" } else { "" };
    format!("{sign}{}", format_exact(reading.0.unsigned_abs()))
}

/// Formats a signed clock offset to three significant digits, such as `−1.7 s`.
pub fn rough_difference(nanos: i64) -> String {
    let sign = if nanos < 0 { "−" } else { "+" };
    format!("{sign}{}", rough(Duration(nanos.unsigned_abs())))
}

/// Formats a duration truncated to three significant digits, such as `26.4 ms`, so that it fits in a label.
pub fn rough(length: Duration) -> String {
    Duration(truncate_digits(length, 1_000)).to_string()
}

/// Formats a duration with three significant digits, or as many more as are needed to distinguish it from
/// `others`, such as `2.302 s`.
pub(crate) fn rough_among(length: Duration, others: &[Duration]) -> String {
    let is_told = |max: &u64| {
        others
            .iter()
            .all(|other| *other == length || truncate_digits(*other, *max) != truncate_digits(length, *max))
    };
    let max = std::iter::successors(Some(1_000_u64), |max| max.checked_mul(10)).find(is_told);
    match max {
        None | Some(1_000) => rough(length),
        Some(max) => format_exact(truncate_digits(length, max)),
    }
}

/// Rounds a duration down to a few significant digits, and returns it in nanoseconds. The kept digits form a
/// number below `max`, so 1,000 keeps three.
fn truncate_digits(length: Duration, max: u64) -> u64 {
    let mut unit = 1;
    while length.0 / unit >= max {
        unit *= 10;
    }
    length.0 / unit * unit
}

/// Formats nanoseconds exactly, with decimals in groups of three, such as `1.002 000 5 s`. `Duration` itself
/// shows only three decimals.
fn format_exact(nanos: u64) -> String {
    let (unit, digits, name) = match nanos {
        0..1_000 => return format!("{nanos} ns"),
        1_000..1_000_000 => (1_000, 3, "µs"),
        1_000_000..1_000_000_000 => (1_000_000, 6, "ms"),
        1_000_000_000.. => (1_000_000_000, 9, "s"),
    };
    let rest = format!("{:0digits$}", nanos % unit);
    let rest = rest.trim_end_matches('0');
    let groups: Vec<&str> = (0..rest.len()).step_by(3).map(|at| &rest[at..rest.len().min(at + 3)]).collect();
    let point = if groups.is_empty() { "" } else { "." };
    format!("{}{point}{} {name}", nanos / unit, groups.join(" "))
}

impl Tone {
    /// Returns the colour of a message's label.
    pub fn of_message(engine: &Engine, message: MessageId) -> Self {
        let item = engine.chip(message, engine.trace().payload(message));
        chip::tone(engine.trace(), message, item.as_ref(), is_from_attacker(engine, message))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn negating_an_assumption_produces_a_grammatical_sentence() {
        let cases = [
            ("The network is reliable", "the network is not reliable"),
            ("Topology doesn't change", "topology does change"),
            ("Clocks are accurate", "clocks are not accurate"),
            ("The process is not paused", "the process is paused"),
            ("Nodes don't crash", "nodes do crash"),
            ("There is one administrator", "there is more than one administrator"),
        ];
        for (assumption, opposite) in cases {
            assert_eq!(denied(assumption), opposite);
        }
    }

    #[test]
    fn exact_times_are_printed_with_all_significant_digits() {
        let shown = [0, 7, 1_500, 26_400_000_000, 1_002_000_500].map(|n| exact(TrueTime(n)));
        assert_eq!(shown, ["0 ns", "7 ns", "1.5 µs", "26.4 s", "1.002 000 5 s"]);
        assert_eq!(wall(WallReading(-1_500)), "−1.5 µs");
        assert_eq!(rough_difference(-1_700_000_001), "−1.7 s");
        assert_eq!(rough(Duration(26_435_999)), "26.4 ms");
    }
}
