//! Describes timestamps: each clock's value for an event, how it was computed, and how often the clock
//! misorders events.
//!
//! Must not depend on where they are shown.

use lightcone_analysis::derivation::{self, Decided, Derivation, HybridRule};
use lightcone_analysis::dots::{Dot, Dots};
use lightcone_analysis::quiz::Question;
use lightcone_analysis::stamps::can_be_told;
use lightcone_analysis::{EventStamps, Stamps, judgement};
use lightcone_engine::base::{EventId, NodeId, WallReading};
use lightcone_engine::clocks::{self, ClockEntry, Guarantee, LamportStamp, VectorStamp};
use lightcone_words::say;

use super::second::Cause;
use super::words::event_name;
use crate::Model;
use crate::logic::lab::{dots, lane_order};
use crate::state::titles;

/// The IDs of the clocks that count only a diagram's dots, if it has them.
const DOT_CLOCKS: [&str; 2] = ["lamport", "vector"];
/// The precision of the wall-clock timestamps beside a diagram's dots, in nanoseconds.
const MILLISECOND: i64 = 1_000_000;

/// One clock's timestamp for an event, and how it was computed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StampRow {
    /// The clock's display name.
    pub clock: &'static str,
    /// The formatted timestamp.
    pub stamp: String,
    /// An explanation of how the timestamp was computed.
    pub how: String,
    /// The events from which the timestamp was derived, each with its contribution.
    pub from: Vec<Cause>,
}

/// Formats the selected clock's timestamp for `event`.
pub fn stamp(model: &Model, event: EventId) -> String {
    stamp_among(model, dots::of(model).as_deref(), &lane_order::of(model), event)
}

/// Like [`stamp`], but counts only `dots`, if given. An event without a dot then has no Lamport or vector
/// timestamp, and wall-clock readings are rounded to milliseconds. A dot's vector follows the order of `lanes`.
pub(crate) fn stamp_among(model: &Model, dots: Option<&Dots>, lanes: &[NodeId], event: EventId) -> String {
    // In a quiz, hide the timestamp being asked for, and those derived from it, which the next question may
    // ask for.
    if let Some((Question::Number(asked, _), given)) = model.quiz()
        && (*asked == event && given.is_none() || model.causality().before(*asked, event))
    {
        return String::new();
    }
    let Some(clock) = clocks::find(&model.view.clock) else { return String::new() };
    let stamps =
        if Stamps::must_read_for(clock) { model.session.stamps() } else { model.session.stamps_so_far() };
    let stamps = stamps.at(model.trace(), model.causality(), event);
    match dots {
        Some(dots) if DOT_CLOCKS.contains(&clock.id) => {
            dots.get(event).map_or_else(String::new, |dot| dot_stamp(clock, &stamps, dot, lanes))
        }
        Some(_) if clock.id == "wall" => {
            let wall = WallReading((stamps.wall.0 + MILLISECOND / 2).div_euclid(MILLISECOND) * MILLISECOND);
            (clock.label)(&EventStamps { wall, ..stamps }.as_clocks())
        }
        _ => (clock.label)(&stamps.as_clocks()),
    }
}

/// Formats the Lamport or vector timestamp of `dot`. `stamps` supplies the other clocks, which are not read.
fn dot_stamp(clock: &ClockEntry, stamps: &EventStamps, dot: &Dot, lanes: &[NodeId]) -> String {
    let (lamport, vector) =
        (LamportStamp(dot.lamport), VectorStamp(lane_order::arranged(&dot.vector, lanes).as_slice().into()));
    (clock.label)(&EventStamps { lamport, vector, ..stamps.clone() }.as_clocks())
}

/// Returns the Lamport or vector timestamp of the dot of `why.event`, with the dots that it comes from.
fn dot_row(model: &Model, dots: &Dots, clock: &'static ClockEntry, why: &Derivation) -> StampRow {
    let title = titles::clock(clock);
    let Some(dot) = dots.get(why.event) else {
        let how = say!("stamps.hidden").to_owned();
        return StampRow { clock: title, stamp: "–".to_owned(), how, from: Vec::new() };
    };
    let [previous, sender] = [dot.previous, dot.sender].map(|index| index.map(|index| &dots.all()[index]));
    let how = match (previous, sender) {
        (None, None) => say!("stamps.the-first-event-here").to_owned(),
        (_, None) if clock.id == "vector" => say!("stamps.dot-vector").to_owned(),
        _ if clock.id == "vector" => say!("stamps.dot-vector-merged").to_owned(),
        (Some(own), None) => say!("stamps.one-more-than-own", before = own.lamport),
        (None, Some(sender)) => say!("stamps.one-more-than-brought", before = sender.lamport),
        (Some(own), Some(sender)) => {
            say!("stamps.one-more-than-the-larger", own = own.lamport, brought = sender.lamport)
        }
    };
    let lanes = lane_order::of(model);
    let source = |cause: &Dot| {
        from(model, cause.first, say!("stamps.of-dot", stamp = dot_stamp(clock, &why.stamps, cause, &lanes)))
    };
    let from = previous.into_iter().chain(sender).map(source).collect();
    StampRow { clock: title, stamp: dot_stamp(clock, &why.stamps, dot, &lanes), how, from }
}

/// Returns every clock's timestamp for `event`, in catalogue order.
pub(crate) fn stamps(model: &Model, event: EventId) -> Vec<StampRow> {
    let why = Derivation::of(model.trace(), model.causality(), &model.session.stamps(), event);
    let stated = model.trace().stated_clocks(event);
    let is_stated = |id: &str| match id {
        "lamport" => stated.is_some_and(|stated| stated.lamport.is_some()),
        "vector" => stated.is_some_and(|stated| !stated.vector.is_empty()),
        _ => false,
    };
    let row = |clock: &'static ClockEntry| StampRow {
        clock: titles::clock(clock),
        stamp: (clock.label)(&why.stamps.as_clocks()),
        from: match clock.id {
            id if is_stated(id) => Vec::new(),
            "lamport" => lamport_from(model, &why),
            "vector" => vector_from(model, &why),
            "hybrid" => hybrid_from(model, &why),
            _ => Vec::new(),
        },
        how: match clock.id {
            id if is_stated(id) => say!("stamps.as-the-log-states").to_owned(),
            "lamport" => lamport(&why),
            "vector" => vector(model, &why),
            "hybrid" => hybrid(model, &why),
            _ => titles::clock_line(clock).to_owned(),
        },
    };
    let dots = dots::of(model);
    let counted_row = |clock: &'static ClockEntry| match &dots {
        Some(dots) if DOT_CLOCKS.contains(&clock.id) => dot_row(model, dots, clock, &why),
        _ => row(clock),
    };
    clocks::ALL.iter().filter(|clock| can_be_told(clock, model.trace())).map(counted_row).collect()
}

/// Explains how the Lamport timestamp of `event` was computed.
pub(crate) fn how_lamport(model: &Model, event: EventId) -> String {
    lamport(&Derivation::of(model.trace(), model.causality(), &model.session.stamps(), event))
}

fn lamport(why: &Derivation) -> String {
    if let (Some(before), Some(heard)) = (&why.before, &why.received) {
        let (own, brought) = (before.stamps.lamport.0, heard.stamps.lamport.0);
        return say!("stamps.one-more-than-the-larger", own, brought);
    }
    let before = why.lamport_before().0;
    match why.lamport {
        Decided::First => say!("stamps.the-first-event-here").to_owned(),
        Decided::Before => say!("stamps.one-more-than-own", before),
        Decided::Message => say!("stamps.one-more-than-brought", before),
    }
}

fn vector(model: &Model, why: &Derivation) -> String {
    let rose = why.vector.iter().filter(|entry| entry.since == why.event);
    let entry = |entry: &derivation::Entry| {
        let name = model.shown_name(entry.node);
        match entry.told_by {
            None => say!("stamps.this-event", name, count = entry.count),
            Some(send) => say!("stamps.told-by", name, count = entry.count, send = event_name(model, send)),
        }
    };
    let risen: Vec<String> = rose.map(entry).collect();
    let kept = why.vector.len() - risen.len();
    let rest = if kept > 0 { say!("stamps.as-before", kept) } else { String::new() };
    format!("{}{rest}", risen.join("; "))
}

fn from(model: &Model, event: EventId, how: String) -> Cause {
    Cause { event, name: event_name(model, event), how }
}

/// Returns the events from which a Lamport timestamp was computed: the node's previous event and, for a
/// receive, the send. The one with the larger timestamp comes first.
fn lamport_from(model: &Model, why: &Derivation) -> Vec<Cause> {
    let (first, then) = match why.lamport {
        Decided::Message => (&why.received, &why.before),
        Decided::First | Decided::Before => (&why.before, &why.received),
    };
    let says = |cause: &derivation::Cause, what: &str| {
        from(model, cause.event, say!("stamps.stamp", lamport = cause.stamps.lamport, what))
    };
    let larger = first.iter().map(|cause| says(cause, say!("stamps.and-one-more")));
    larger.chain(then.iter().map(|cause| says(cause, say!("stamps.which-is-no-more")))).collect()
}

/// Explains each entry of an event's vector clock. An explanation names the latest known event of the entry's
/// node, and the message that brought that knowledge.
fn vector_from(model: &Model, why: &Derivation) -> Vec<Cause> {
    let entry = |entry: &derivation::Entry| {
        let (name, count) = (model.shown_name(entry.node), entry.count);
        let how = match entry.told_by {
            None => say!("stamps.gives-its-this-event", name, count),
            Some(send) if send == entry.last => {
                say!("stamps.gives-its-known-here", name, count, since = event_name(model, entry.since))
            }
            Some(send) => say!(
                "stamps.gives-its-told-by",
                name,
                count,
                send = event_name(model, send),
                since = event_name(model, entry.since)
            ),
        };
        from(model, entry.last, how)
    };
    why.vector.iter().map(entry).collect()
}

fn hybrid_from(model: &Model, why: &Derivation) -> Vec<Cause> {
    let cause = match why.hybrid.rule {
        HybridRule::OwnClock => return Vec::new(),
        HybridRule::Before => &why.before,
        HybridRule::Message => &why.received,
    };
    let counter = cause.iter().map(|cause| {
        let hybrid = cause.stamps.hybrid;
        from(model, cause.event, say!("stamps.its-counter-stood-at", logical = hybrid.logical))
    });
    counter.chain([from(model, why.hybrid.source, say!("stamps.its-wall-clock-gave").to_owned())]).collect()
}

fn hybrid(model: &Model, why: &Derivation) -> String {
    let source = event_name(model, why.hybrid.source);
    match why.hybrid.rule {
        HybridRule::OwnClock => say!("stamps.the-own-wall-clock").to_owned(),
        HybridRule::Before => say!("stamps.the-reading-of-is", source),
        HybridRule::Message => {
            say!("stamps.the-message-brought-the", source)
        }
    }
}

/// How accurately a clock orders events, compared with the actual happened-before relation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialRow {
    /// The clock's id.
    pub id: &'static str,
    /// The clock's display name.
    pub clock: &'static str,
    /// The number of cause and effect pairs that were checked.
    pub judged: u64,
    /// The number of (cause, effect) pairs that the clock orders incorrectly. What counts as incorrect
    /// depends on the clock's guarantee.
    pub wrong: u64,
    /// The number of (cause, effect) pairs whose order the clock cannot determine. These do not count as
    /// correct.
    pub untold: u64,
    /// The number of concurrent pairs that the clock orders anyway, or `None` if the run is too long to check
    /// all pairs.
    pub invented: Option<u64>,
    /// The first (cause, effect) pair that the clock misorders.
    pub first: Option<(EventId, EventId)>,
}

/// Checks every clock against the causal order of the run so far. This is slow for long runs, so call it only
/// while paused.
pub fn trial(model: &Model) -> Vec<TrialRow> {
    let row = |judged: judgement::Judgement| {
        let invented = judged.pairs.map(|pairs| pairs.invented);
        // Ordered concurrent pairs are reported separately, so exclude them from the violations.
        let promised = match judged.clock.guarantee {
            Guarantee::CausesExactly => invented.unwrap_or(0),
            Guarantee::CausesComeFirst | Guarantee::WithinBounds | Guarantee::Nothing => 0,
        };
        let tally = judged.pairs.unwrap_or(judged.arrows);
        // If a clock guarantees an ordering, an unordered pair already counts as a violation.
        let untold = match judged.clock.guarantee {
            Guarantee::Nothing | Guarantee::WithinBounds => tally.untold + tally.tied,
            Guarantee::CausesComeFirst | Guarantee::CausesExactly => 0,
        };
        TrialRow {
            id: judged.clock.id,
            clock: titles::clock(judged.clock),
            judged: tally.causal,
            wrong: judged.violations() - promised,
            untold,
            invented,
            first: judged.first,
        }
    };
    let judged = judgement::of(model.trace(), model.causality()).into_iter();
    judged.filter(|judged| can_be_told(judged.clock, model.trace())).map(row).collect()
}
