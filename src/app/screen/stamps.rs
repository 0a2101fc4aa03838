//! Stamps in words: what each clock says of an event, how it came to that, and how often it is wrong.
//!
//! Must not know where it is shown.

use lightcone_analysis::derivation::{self, Decided, Derivation, HybridRule};
use lightcone_analysis::quiz::Question;
use lightcone_analysis::stamps::can_be_told;
use lightcone_analysis::{Stamps, judgement};
use lightcone_engine::base::EventId;
use lightcone_engine::clocks::{self, Guarantee};
use lightcone_words::say;

use super::inspector::Cause;
use super::words::event_name;
use crate::{Model, titles};

/// A stamp, and how it came about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StampRow {
    /// The clock.
    pub clock: &'static str,
    /// The stamp.
    pub stamp: String,
    /// How it was computed.
    pub how: String,
    /// The events that it comes from, each with what it gave.
    pub from: Vec<Cause>,
}

/// The stamp of the chosen clock at an event.
pub fn stamp(model: &Model, event: EventId) -> String {
    // Neither the number that is asked for nor one that was counted on from it: the next question may ask for that.
    if let Some((Question::Number(asked, _), given)) = model.quiz()
        && (*asked == event && given.is_none() || model.causality().before(*asked, event))
    {
        return String::new();
    }
    let Some(clock) = clocks::find(&model.view.clock) else { return String::new() };
    let stamps =
        if Stamps::must_read_for(clock) { model.session.stamps() } else { model.session.stamps_so_far() };
    (clock.label)(&stamps.at(model.trace(), model.causality(), event).as_clocks())
}

/// What every clock says of an event, in the order of their catalogue.
pub(super) fn stamps(model: &Model, event: EventId) -> Vec<StampRow> {
    let why = Derivation::of(model.trace(), model.causality(), &model.session.stamps(), event);
    let stated = model.trace().stated_clocks(event);
    let is_stated = |id: &str| match id {
        "lamport" => stated.is_some_and(|stated| stated.lamport.is_some()),
        "vector" => stated.is_some_and(|stated| !stated.vector.is_empty()),
        _ => false,
    };
    let row = |clock: &'static clocks::ClockEntry| StampRow {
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
    clocks::ALL.iter().filter(|clock| can_be_told(clock, model.trace())).map(row).collect()
}

/// How Lamport's clock came to the number of an event.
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

/// The causes whose stamps were held against one another, the larger first.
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

/// Entry by entry, the event that raised it: the last one of its node that is known, and who told of it.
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

/// How often a clock was wrong, held against the arrows themselves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialRow {
    /// The clock's id.
    pub id: &'static str,
    /// The clock.
    pub clock: &'static str,
    /// How many pairs of cause and effect were judged.
    pub judged: u64,
    /// How many of them it does not put in their order, measured by what it promises.
    pub wrong: u64,
    /// Of how many of them it says nothing: it can't tell, and that is not the same as being right.
    pub untold: u64,
    /// How many pairs it puts in an order although neither could have caused the other; `None` where the run is
    /// too long to try all pairs.
    pub invented: Option<u64>,
    /// The first cause and effect that it got wrong.
    pub first: Option<(EventId, EventId)>,
}

/// Tries every clock on the run so far. It takes a while in a long run, so ask when the run stands still.
pub fn trial(model: &Model) -> Vec<TrialRow> {
    let row = |judged: judgement::Judgement| {
        let invented = judged.pairs.map(|pairs| pairs.invented);
        // What it invents is counted by itself.
        let promised = match judged.clock.guarantee {
            Guarantee::CausesExactly => invented.unwrap_or(0),
            Guarantee::CausesComeFirst | Guarantee::WithinBounds | Guarantee::Nothing => 0,
        };
        let tally = judged.pairs.unwrap_or(judged.arrows);
        // Where a clock promises an order, saying nothing is wrong, and counted there.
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
