//! The settings to try for each fault, scaled to the run without that fault.
//!
//! A link does not say that its dials were fitted, so they are recognised by being a candidate. Stored links to
//! protocols hold the candidates without an [`Aim`], so those must not change.

use lightcone_course::protocols::Aim;
use lightcone_engine::base::MessageId;
use lightcone_engine::sim::{FRAME_BYTES, Trace};
use lightcone_faults::ids;

use super::trial::{opening, span};
use crate::logic::lab::effect::impact::is_drawn;
use crate::state::page::Dials;

const PERCENT: i64 = 10_000;
const MILLISECOND: i64 = 1_000_000;
const SECOND: i64 = 1_000 * MILLISECOND;
/// An interval so long that a periodic fault does not recur.
pub(crate) const DAY: i64 = 86_400 * SECOND;

/// One setting of a fault.
pub(super) struct Candidate {
    pub dials: Dials,
    /// Whether to try this only if no earlier candidate shows the fault. A harsh enough network makes any
    /// protocol miss its deadline, which says nothing about the protocol.
    pub is_fallback: bool,
}

/// A message at which a fault can be aimed.
#[derive(Clone, Copy, PartialEq)]
struct Target {
    /// The message's number in the run, from 1.
    number: i64,
    /// The recipient's number, from 1.
    node: i64,
    /// The send time in nanoseconds.
    sent: i64,
}

type Values = Vec<(&'static str, i64)>;

/// The candidates of one fault.
#[derive(Default)]
struct Plan {
    /// The values that every candidate starts from. They disable the fault's other effects.
    common: Values,
    preferred: Vec<Values>,
    fallbacks: Vec<Values>,
}

/// Returns the candidates for `fault` in order of preference. `base` is the run without the fault, and `hidden`
/// lists the labels that its diagram leaves out. Only a protocol or a drawing has an `aim`.
pub(super) fn of(
    fault: &str,
    base: &Trace,
    hidden: &[String],
    is_drawing: bool,
    aim: Option<&Aim>,
) -> Vec<Candidate> {
    // A rate of loss needs no messages to be scaled to, so it also suits an empty run.
    let is_scalable = base.messages() > 0 || fault == ids::RELIABLE && aim.is_some();
    let Some(entry) = lightcone_faults::find(fault).filter(|_| is_scalable) else {
        return Vec::new();
    };
    let span = span(base).0.min(DAY.unsigned_abs()) as i64;
    // A run without latency may last only microseconds.
    let scale = if span < MILLISECOND { 300 * MILLISECOND } else { span };
    let targets = targets(base, hidden, aim);
    let Plan { common, preferred, fallbacks } = match fault {
        ids::RELIABLE => reliable(&targets, aim.and_then(|it| it.message_to_lose(base))),
        ids::LATENCY if is_drawing => overtaking(scale),
        ids::LATENCY => latency(scale),
        ids::BANDWIDTH => bandwidth(scale, base, is_drawing),
        ids::SECURE => secure(scale, aim.and_then(|it| it.message_to_alter(base))),
        ids::TOPOLOGY => topology(scale, &targets, aim.is_some()),
        ids::ADMINISTRATOR => administrator(scale, &targets, aim.is_some()),
        ids::TRANSPORT_COST => transport_cost(scale, aim.is_some()),
        ids::HOMOGENEOUS => homogeneous(scale, &targets),
        _ => Plan::default(),
    };
    let clamped = |&(id, value): &(&str, i64)| {
        let dial = entry.dials.iter().find(|dial| dial.id == id)?;
        Some((format!("{fault}.{id}"), value.clamp(dial.least, dial.most)))
    };
    let mut all: Vec<Candidate> = Vec::new();
    for (index, values) in preferred.iter().chain(&fallbacks).enumerate() {
        let mut dials = Dials::new();
        dials.extend(common.iter().chain(values).filter_map(clamped));
        if all.iter().all(|known| known.dials != dials) {
            all.push(Candidate { dials, is_fallback: index >= preferred.len() });
        }
    }
    all
}

/// Picks a few messages of the opening, starting near the middle so that the protocol is under way.
fn targets(base: &Trace, hidden: &[String], aim: Option<&Aim>) -> Vec<Target> {
    let mut messages: Vec<MessageId> = opening(base).filter(|it| is_drawn(base, hidden, *it)).collect();
    messages.retain(|it| aim.is_none_or(|aim| !aim.involves_client(base, *it)));
    if messages.is_empty() {
        messages.extend(opening(base));
    }
    let target = |eighths: usize| {
        let message = *messages.get(messages.len() * eighths / 8)?;
        Some(Target {
            number: number(message),
            node: i64::from(base.receiver(message).0) + 1,
            sent: base.at(base.sent(message)?).0.min(DAY.unsigned_abs()) as i64,
        })
    };
    [3, 4, 7, 6, 5, 2, 1, 0].into_iter().filter_map(target).collect()
}

/// Returns the value by which a dial selects `message`.
fn number(message: MessageId) -> i64 {
    i64::from(message.0) + 1
}

/// Rounds down to two significant digits, so that the value is easy to read out.
fn round(value: i64) -> i64 {
    let unit = 10_i64.pow(value.max(1).ilog10().saturating_sub(1));
    value / unit * unit
}

fn reliable(targets: &[Target], decisive: Option<MessageId>) -> Plan {
    let lose = |number| vec![("loss", 0), ("nth", number)];
    let decisive = decisive.map(|it| lose(number(it)));
    let rate = |percent| vec![("loss", percent * PERCENT)];
    // The earliest message is the most likely to keep its number when a setting adds traffic.
    let earliest = targets.iter().min_by_key(|it| it.number);
    let single = earliest.into_iter().chain(targets).map(|it| lose(it.number));
    Plan {
        common: vec![("duplicate", 0), ("reorder", 0), ("corrupt", 0)],
        preferred: decisive.into_iter().chain([20, 30, 10].map(rate)).chain(single).collect(),
        fallbacks: [45, 60].map(rate).into(),
    }
}

fn latency(scale: i64) -> Plan {
    let delay = |part: i64| vec![("extra", round(scale / part / 2)), ("jitter", round(scale / part))];
    Plan { common: vec![("tail", 0)], preferred: vec![delay(16)], fallbacks: [8, 4].map(delay).into() }
}

/// Delays only some messages, because even jitter rarely reorders the few messages of a drawing.
fn overtaking(scale: i64) -> Plan {
    let tail = |percent| vec![("tail", percent * PERCENT), ("jitter", 0)];
    let jitter = |shape| vec![("tail", 0), ("shape", shape), ("jitter", round(scale))];
    Plan {
        common: vec![("tail-least", round(scale * 2 / 3)), ("tail-shape", 5_000)],
        preferred: (1..10).map(|tenths| tail(10 * tenths)).chain([2, 1].map(jitter)).collect(),
        fallbacks: Vec::new(),
    }
}

fn bandwidth(scale: i64, base: &Trace, is_drawing: bool) -> Plan {
    let bytes: usize = opening(base).map(|it| base.payload(it).len() + FRAME_BYTES).sum();
    let frame = (bytes / opening(base).count().max(1)) as i64;
    // Other traffic occupies a link for up to `scale / part`, and a typical frame for a tenth of that.
    let link = |part: i64| {
        let background = round(10 * frame);
        let capacity = (8 * background * part).saturating_mul(SECOND) / scale;
        vec![("capacity", round(capacity)), ("background", background)]
    };
    let mut fallbacks = Vec::from([8, 2, 16].map(link));
    if is_drawing {
        // On a drawing's own slow links, messages queue behind each other, which can reorder its events.
        fallbacks.extend([frame, 2 * frame].map(|bytes| vec![("background", bytes)]));
    }
    Plan { common: Vec::new(), preferred: vec![link(4)], fallbacks }
}

fn secure(scale: i64, decisive: Option<(MessageId, u8)>) -> Plan {
    let tamper = |percent| vec![("tamper", percent * PERCENT)];
    let replay = |percent| {
        vec![("eavesdrop", percent * PERCENT), ("replay", 100 * PERCENT), ("again", round(scale / 8))]
    };
    let mut preferred = vec![replay(20), replay(40)];
    preferred.extend(decisive.map(|(message, byte)| vec![("nth", number(message)), ("byte", byte.into())]));
    preferred.extend([tamper(10), tamper(20), replay(70), tamper(40)]);
    Plan {
        common: vec![("taps", 10_000), ("delay", 0), ("inject", 0), ("eavesdrop", 0), ("tamper", 0)],
        preferred,
        fallbacks: vec![tamper(70), replay(100)],
    }
}

fn topology(scale: i64, targets: &[Target], has_defence: bool) -> Plan {
    let aim = |it: &Target| {
        let after = round(it.sent - 1).max(0);
        // A cache that expires soon would repair itself before service discovery could.
        let ttl = if has_defence { DAY } else { round(2 * (it.sent - after) + scale / 5) };
        vec![("mover", it.node), ("after", after), ("ttl", ttl)]
    };
    Plan {
        common: vec![("handover", 0), ("every", DAY)],
        preferred: targets.iter().map(aim).collect(),
        fallbacks: Vec::new(),
    }
}

fn administrator(scale: i64, targets: &[Target], has_defence: bool) -> Plan {
    let filter = |percent| vec![("filter", percent * PERCENT)];
    let limit = |burst| vec![("rate", 1), ("burst", burst)];
    // The first of two organisations closes its border after a third of the window.
    let close = |it: &Target| {
        vec![("window", 3 * (it.sent - MILLISECOND)), ("maintenance", round((scale / 5).min(it.sent)))]
    };
    // The second agency admits only the first few messages. Unlike maintenance, that rule can be lifted.
    let quota = |burst| vec![("rate", 1), ("stricter", 0), ("burst", burst)];
    let mut fallbacks = if has_defence { vec![quota(2), quota(1)] } else { Vec::new() };
    fallbacks.extend(targets.iter().map(close));
    Plan {
        // The defaults would also shift clocks, and refuse the user's actions on half of the nodes.
        common: vec![("gap", 0), ("reach", 1), ("maintenance", 0), ("rollout", DAY)],
        preferred: vec![filter(30), filter(15), filter(45), filter(60), filter(80), limit(2), limit(1)],
        fallbacks,
    }
}

fn transport_cost(scale: i64, has_bill: bool) -> Plan {
    // A slowness of 100 extends the range of `message`, which ends at one second.
    let cost = |part: i64| vec![("message", round(scale / part) / 100)];
    let mut common = vec![("slowness", 100_000)];
    if has_bill {
        // The shop's tariff. At the default prices, a short run costs less than a cent.
        common.extend([("frame-price", 41_000), ("price", 100_000)]);
    }
    Plan { common, preferred: vec![cost(24)], fallbacks: [48, 12, 6].map(cost).into() }
}

fn homogeneous(scale: i64, targets: &[Target]) -> Plan {
    let links = |percent| vec![("narrow", percent * PERCENT), ("narrow-delay", round(scale / 5))];
    let nodes = |percent| vec![("slow", percent * PERCENT), ("slow-work", round(scale / 12))];
    let encodings = targets.iter().map(|it| vec![("upgraded", it.node), ("readers", 1)]);
    Plan {
        common: vec![
            ("codecs", 0),
            ("narrow-capacity", 1_000_000_000),
            ("narrow-delay", 0),
            ("slow-work", 0),
            ("fast-work", 0),
        ],
        preferred: [30, 60].map(links).into_iter().chain(encodings).collect(),
        fallbacks: [30, 60].map(nodes).into(),
    }
}
