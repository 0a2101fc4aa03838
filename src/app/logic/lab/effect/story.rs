//! Words what one fault has done to a run: its setting and the messages that it affected.

use std::collections::BTreeMap;

use lightcone_course::protocols::{Cost, Property};
use lightcone_course::scenes::Verdict;
use lightcone_diagram::words::{carried, is_replayed, original, rough};
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId};
use lightcone_engine::sim::{Engine, FateUnit, Outcome, Unit};
use lightcone_faults::{fates, ids};
use lightcone_words::say;

use super::impact::{self, Harm, Impact};
use super::owner::{self, Rule, RuleKind};
use crate::logic::lab::fit::DAY;

/// Maximum number of characters quoted from a message's label.
const MAX_LABEL: usize = 28;
/// One cent, in millionths of a euro.
const CENT: u64 = 10_000;

/// The effects of one fault up to the moment on screen.
pub(crate) struct Story<'a> {
    engine: &'a Engine,
    fault: &'a str,
    impacts: Vec<Impact<'a>>,
    first: Option<Impact<'a>>,
    /// How many of the messages that the story counts have no arrow in the diagram.
    hidden: usize,
    /// How many of the messages on the bill have no arrow in the diagram.
    hidden_on_bill: usize,
}

impl<'a> Story<'a> {
    /// Reads the story of `fault`. `hidden` lists the labels that the diagram leaves out.
    pub(super) fn of(engine: &'a Engine, fault: &'a str, hidden: &[String]) -> Self {
        let impacts = impact::impacts(engine.trace(), fault);
        Self {
            engine,
            fault,
            first: impact::first(engine.trace(), hidden, &impacts),
            impacts,
            hidden: 0,
            hidden_on_bill: 0,
        }
    }

    /// Omits the delays of the messages in flight, whose arrival the user may still choose.
    pub(super) fn omit_pending_delays(&mut self, hidden: &[String]) {
        let trace = self.engine.trace();
        self.impacts.retain(|it| it.harm < Harm::Queued || trace.first_arrival(it.message).is_some());
        self.first = impact::first(trace, hidden, &self.impacts);
    }

    /// Makes the story say how many of its messages are hidden. `is_drawn` accepts the events of the others.
    pub(super) fn count_hidden(&mut self, is_drawn: &dyn Fn(EventId) -> bool) {
        let charged = self.charges().into_keys().filter_map(|it| self.engine.trace().sent(it));
        self.hidden_on_bill = charged.filter(|sent| !is_drawn(*sent)).count();
        let Some(first) = self.first else { return };
        let others = self.impacts.iter().filter(|it| it.harm == first.harm && it.message != first.message);
        let sends = others.filter_map(|it| self.engine.trace().sent(it.message));
        self.hidden = sends.filter(|sent| !is_drawn(*sent)).count();
    }

    /// Names the message that bears most directly on a failed property. It prefers one whose arrival is the
    /// violation, then one of the `needed` labels, then a delayed one that had not arrived by the violation, and
    /// then one to or from a node that the failure is about.
    pub(super) fn focus(&mut self, property: &Property, needed: &[&str], hidden: &[String]) {
        let Some(first) = self.first else { return };
        let trace = self.engine.trace();
        let violation = if let Verdict::Broken(event) = property.verdict { event } else { None };
        let is_delay = first.harm >= Harm::Queued;
        let rank = |it: &Impact<'_>| {
            let is_needed =
                trace.sent(it.message).is_some_and(|sent| needed.contains(&trace.label_word(sent)));
            let is_trigger = violation.is_some_and(|event| {
                trace
                    .arrivals(it.message)
                    .iter()
                    .any(|arrival| trace.turn_of(*arrival) == trace.turn_of(event))
            });
            let is_overdue =
                violation.is_some_and(|event| trace.first_arrival(it.message).is_none_or(|it| it > event));
            (
                !self.precedes(it.message, property),
                !impact::is_drawn(trace, hidden, it.message),
                is_delay || !is_trigger,
                !is_needed,
                !(is_delay && is_overdue),
                !self.involves(it.message, &property.nodes),
            )
        };
        self.first = self.impacts.iter().copied().filter(|it| it.harm == first.harm).min_by_key(rank);
    }

    /// Names the lost message that a delayed `result` most likely waited for: the last one sent to its node
    /// beforehand, or else the last one sent by that node. Only messages that the diagram draws are considered.
    pub(super) fn focus_on_result(&mut self, result: Cost, hidden: &[String]) {
        let trace = self.engine.trace();
        let is_relevant = |it: &&Impact<'_>| {
            it.harm == Harm::Lost
                && self.involves(it.message, &[result.node])
                && trace.sent(it.message).is_some_and(|sent| trace.at(sent) < result.time)
                && impact::is_drawn(trace, hidden, it.message)
        };
        let relevant = self.impacts.iter().filter(is_relevant);
        let last = relevant.max_by_key(|it| (trace.receiver(it.message) == result.node, it.message));
        self.first = last.copied().or(self.first);
    }

    /// Names `message`, if the fault has affected it.
    pub(super) fn focus_on(&mut self, message: MessageId) {
        self.first = self.impacts.iter().copied().find(|it| it.message == message).or(self.first);
    }

    /// Returns the affected messages, if each of them was lost or unreadable.
    pub(super) fn missed(&self) -> Option<Vec<MessageId>> {
        self.impacts.iter().map(|it| (it.harm <= Harm::Unreadable).then_some(it.message)).collect()
    }

    fn involves(&self, message: MessageId, nodes: &[NodeId]) -> bool {
        let trace = self.engine.trace();
        nodes.contains(&trace.sender(message)) || nodes.contains(&trace.receiver(message))
    }

    /// Returns whether the named message was altered.
    pub(super) fn is_altered(&self) -> bool {
        self.first.is_some_and(|it| it.harm == Harm::Altered)
    }

    /// Returns whether the fault has altered or invented any message. A replay is neither.
    pub(super) fn has_false_message(&self) -> bool {
        let is_invented =
            |it: &Impact<'_>| it.harm == Harm::Forged && !is_replayed(self.engine.trace(), it.message);
        self.impacts.iter().any(|it| it.harm == Harm::Altered || is_invented(it))
    }

    /// Returns the message that the story names.
    pub(super) fn message(&self) -> Option<MessageId> {
        self.first.map(|it| it.message)
    }

    /// Returns the value of one of the fault's dials, as a number and as text.
    fn dial(&self, id: &str) -> Option<(i64, String)> {
        let dials = lightcone_faults::find(self.fault)?.dials.iter();
        let (dial, value) = dials.zip(self.engine.fault(self.fault)?.1).find(|(dial, _)| dial.id == id)?;
        let shown = dial.show(*value);
        Some((*value, if dial.unit == Unit::Share { shown.replace(' ', "") } else { shown }))
    }

    /// Describes the setting that affected the named message or, until there is one, the fault's main setting.
    /// Returns `None` for effects that only the user's own dials produce, such as bursts of loss.
    pub(super) fn setting(&self) -> Option<String> {
        let value = |id| self.dial(id).map_or(0, |(value, _)| value);
        let shown = |id| self.dial(id).map(|(_, shown)| shown).unwrap_or_default();
        let node = |id| {
            let index = u16::try_from(value(id) - 1).unwrap_or(u16::MAX);
            self.engine.trace().shown_name(NodeId(index))
        };
        let is_cause = |effect: &str| self.first.is_some_and(|it| it.effect == effect);
        if let Some(Rule { owner: agency, kind }) = self.first.and_then(|it| self.rule(it)) {
            return Some(match kind {
                RuleKind::Filter(word) => {
                    say!("effect.rule.filter", agency, word = shortened(word.to_owned()))
                }
                RuleKind::RateLimit => say!("effect.rule.rate", agency),
                RuleKind::Maintenance => say!("effect.rule.maintenance", agency, time = shown("maintenance")),
            });
        }
        let acts = |id, effect| value(id) > 0 && (self.first.is_none() || is_cause(effect));
        Some(match self.fault {
            ids::RELIABLE if acts("loss", fates::LOSS) => say!("effect.set.loss", share = shown("loss")),
            ids::RELIABLE if acts("nth", fates::LOSS) => say!("effect.set.one-loss").to_owned(),
            ids::LATENCY => say!("effect.set.latency").to_owned(),
            ids::BANDWIDTH if value("background") > 0 => {
                say!("effect.set.shared-links", rate = shown("capacity"))
            }
            ids::BANDWIDTH => say!("effect.set.capacity", rate = shown("capacity")),
            ids::SECURE if acts("tamper", fates::TAMPERED) => {
                say!("effect.set.tamper", share = shown("tamper"))
            }
            ids::SECURE if acts("nth", fates::TAMPERED) => say!("effect.set.one-altered").to_owned(),
            ids::SECURE if acts("replay", fates::POSES_AS) && value("inject") == 0 => {
                say!("effect.set.replay", time = shown("again"))
            }
            ids::TOPOLOGY if acts("mover", fates::STALE_ADDRESS) && value("ttl") == DAY => {
                say!("effect.set.mover-for-a-day", node = node("mover"))
            }
            ids::TOPOLOGY if acts("mover", fates::STALE_ADDRESS) => {
                say!("effect.set.mover", node = node("mover"), time = shown("ttl"))
            }
            ids::TOPOLOGY => say!("effect.set.movers").to_owned(),
            ids::ADMINISTRATOR if acts("filter", fates::FILTERED) => say!("effect.set.filter").to_owned(),
            ids::ADMINISTRATOR if acts("maintenance", fates::PARTITION) => {
                say!("effect.set.maintenance", time = shown("maintenance"))
            }
            ids::ADMINISTRATOR if acts("rate", fates::RATE_LIMIT) => {
                say!("effect.set.rate", n = value("rate"))
            }
            ids::TRANSPORT_COST => say!("effect.set.cost", time = rough(self.processor_time()?)),
            ids::HOMOGENEOUS if acts("upgraded", fates::GARBLED) => {
                say!("effect.set.encoding", node = node("upgraded"))
            }
            ids::HOMOGENEOUS if is_cause(fates::GARBLED) => return None,
            ids::HOMOGENEOUS if value("narrow-delay") > 0 && !is_cause(fates::PROCESSOR) => {
                say!("effect.set.slow-links", time = shown("narrow-delay"))
            }
            ids::HOMOGENEOUS if value("slow-work") > 0 => {
                say!("effect.set.slow-nodes", time = shown("slow-work"))
            }
            _ => return None,
        })
    }

    /// Returns the agency's rule that had this impact, if the story is about administrators.
    fn rule(&self, impact: Impact<'_>) -> Option<Rule<'a>> {
        owner::rule(self.engine, impact.message).filter(|_| self.fault == ids::ADMINISTRATOR)
    }

    /// Counts the different rules that have rejected messages.
    fn rules(&self) -> usize {
        let mut rules = Vec::new();
        for rule in self.impacts.iter().filter_map(|it| self.rule(*it)) {
            if !rules.contains(&rule) {
                rules.push(rule);
            }
        }
        rules.len()
    }

    /// Returns the fixed time that sending or receiving a message takes, if the story is about transport cost.
    fn processor_time(&self) -> Option<Duration> {
        let (time, slowness) = (self.dial("message")?.0, self.dial("slowness")?.0);
        Some(Duration((time.saturating_mul(slowness) / 1_000).unsigned_abs()))
    }

    /// Returns what the fault has charged for each message, in millionths of a euro.
    fn charges(&self) -> BTreeMap<MessageId, u64> {
        let mut charges = BTreeMap::new();
        for entry in self.engine.trace().fates() {
            if entry.fault == self.fault && entry.unit == FateUnit::MicroEuros {
                *charges.entry(entry.message).or_default() += entry.size;
            }
        }
        charges
    }

    /// Says what the messages have cost in money and processor time, without a full stop. Returns `None` if
    /// either is negligible.
    pub(super) fn bill(&self) -> Option<String> {
        let time = self.processor_time().filter(|it| *it >= impact::MIN_DELAY)?;
        let charges = self.charges();
        let cents = Some((charges.values().sum::<u64>() + CENT / 2) / CENT).filter(|it| *it > 0)?;
        let price = format!("{}.{:02}", cents / 100, cents % 100);
        let bill = match (charges.len(), self.hidden_on_bill) {
            (1, _) => say!("effect.bill-for-one", price),
            (n, 0) => say!("effect.bill", n, price),
            (n, hidden) => say!("effect.bill-with-hidden", n, hidden, price),
        };
        Some(say!("effect.bill-and-time", bill, time = rough(time)))
    }

    /// Returns the label with which the altered `message` arrived, if it was readable and differs from the original.
    fn altered_label(&self, message: MessageId) -> Option<String> {
        let trace = self.engine.trace();
        let arrived = self.engine.chip(message, trace.received_payload(trace.first_arrival(message)?)?)?;
        let is_readable = trace.fate(message).iter().all(|it| it.effect != fates::GARBLED);
        (is_readable && arrived.text != carried(self.engine, message)).then(|| shortened(arrived.text))
    }

    /// Returns a clause that gives the bill, or else says what happened to the named message and to how many others.
    pub(super) fn event(&self) -> Option<String> {
        if let Some(bill) = self.bill() {
            return Some(bill);
        }
        let first = self.first?;
        let trace = self.engine.trace();
        let alike = || self.impacts.iter().filter(|it| it.harm == first.harm);
        let n = alike().count() - 1;
        let time = rounded(alike().map(|it| it.delay).max()?);
        let time = if n == 0 { time } else { say!("effect.up-to", time) };
        let is_replay = first.harm == Harm::Forged && is_replayed(trace, first.message);
        let labelled = if is_replay { original(trace, first.message) } else { first.message };
        let label = shortened(carried(self.engine, labelled));
        let to = trace.shown_name(trace.receiver(first.message));
        let from = trace.shown_name(trace.sender(first.message));
        // Either end may be the one with the foreign encoding.
        let message = match first.harm {
            _ if label.is_empty() => say!("effect.unlabelled", from, to),
            Harm::Unreadable => say!("effect.message-between", label, from, to),
            _ => say!("effect.message", label, to),
        };
        let what = match (n, self.hidden) {
            (0, _) => message,
            (1, 0) => say!("effect.message-and-another", message),
            (1, _) => say!("effect.message-and-hidden-one", message),
            (_, 0) => say!("effect.message-and-others", message, n),
            (_, hidden) if hidden == n => say!("effect.message-and-hidden-ones", message, n),
            (_, hidden) => say!("effect.message-and-some-hidden", message, n, hidden),
        };
        let how = match first.harm {
            Harm::Lost if self.fault == ids::ADMINISTRATOR => match self.rules() {
                0 | 1 => say!("effect.how.blocked").to_owned(),
                n => say!("effect.how.blocked-by-rules", n),
            },
            Harm::Lost => say!("effect.how.lost").to_owned(),
            Harm::Unreadable => say!("effect.how.unreadable").to_owned(),
            Harm::Altered => match self.altered_label(first.message).filter(|_| n == 0) {
                Some(label) => say!("effect.how.changed-to", label),
                None => say!("effect.how.altered").to_owned(),
            },
            Harm::Forged if is_replay => say!("effect.how.replayed").to_owned(),
            Harm::Forged => say!("effect.how.forged").to_owned(),
            Harm::Duplicated => say!("effect.how.duplicated").to_owned(),
            Harm::Queued => say!("effect.how.queued", time),
            // The cost of jitter is measured against the usual latency, which this delay includes.
            Harm::Delayed if self.fault == ids::LATENCY => say!("effect.how.travelled", time),
            Harm::Delayed => say!("effect.how.delayed", time),
        };
        Some(if n == 0 { say!("effect.was", what, how) } else { say!("effect.were", what, how) })
    }

    /// Explains the lost messages that a crash or a partition caused, if the fault has lost messages too. The
    /// picture would otherwise show more losses than the story counts.
    pub(super) fn other_losses(&self) -> Option<String> {
        self.first.filter(|it| it.harm == Harm::Lost)?;
        let trace = self.engine.trace();
        trace.fates().filter(|it| it.outcome == Outcome::Lost).find_map(|it| match it.fault {
            fates::CRASH => {
                Some(say!("effect.also-crash", node = trace.shown_name(trace.receiver(it.message))))
            }
            fates::PARTITION | fates::CUT => Some(say!("effect.also-partition").to_owned()),
            _ => None,
        })
    }

    /// Says what has happened to the messages, or why nothing has.
    pub(super) fn so_far(&self, is_over: bool) -> String {
        if let Some(what) = self.event() {
            return say!("caption.sentence", what);
        }
        let trace = self.engine.trace();
        let owners = self.engine.topology().agencies();
        let is_internal = |it| owners.owner(trace.sender(it)) == owners.owner(trace.receiver(it));
        let reason = if !is_over {
            say!("effect.none-yet")
        } else if trace.message_ids().all(|it| trace.sender(it) == trace.receiver(it)) {
            say!("effect.no-traffic")
        } else if self.fault == ids::ADMINISTRATOR && trace.message_ids().all(is_internal) {
            say!("effect.no-border")
        } else {
            say!("effect.all-spared")
        };
        reason.to_owned()
    }

    /// Returns whether the messages that the story counts are all that the fault affected.
    pub(super) fn is_complete(&self) -> bool {
        let kind = |it: &Impact<'_>| it.harm.min(Harm::Queued);
        self.first.is_some_and(|first| self.impacts.iter().all(|it| kind(it) == kind(&first)))
    }

    /// Returns whether the story is complete, and the named message was sent before `property` was violated.
    pub(super) fn explains(&self, property: &Property) -> bool {
        let is_earlier = self.first.is_some_and(|it| self.precedes(it.message, property));
        is_earlier && !property.detail.is_empty() && self.is_complete()
    }

    fn precedes(&self, message: MessageId, property: &Property) -> bool {
        match property.verdict {
            Verdict::Broken(Some(event)) => self.engine.trace().sent(message) <= Some(event),
            _ => true,
        }
    }
}

fn shortened(mut label: String) -> String {
    if let Some((end, _)) = label.char_indices().nth(MAX_LABEL) {
        label.replace_range(end.., "…");
    }
    label
}

/// Formats a duration, rounded to three significant digits.
pub(super) fn rounded(duration: Duration) -> String {
    let unit = 10_u64.pow(duration.0.max(1).ilog10().saturating_sub(2));
    rough(Duration(duration.0.saturating_add(unit / 2)))
}
