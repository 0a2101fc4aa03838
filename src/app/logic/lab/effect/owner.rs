//! Finds the agency whose rule has rejected a message.

use lightcone_engine::base::MessageId;
use lightcone_engine::sim::{Engine, Outcome, SpanKind};
use lightcone_faults::{fates, ids};
use lightcone_words::translate;

/// One agency's firewall rule, rate limit or maintenance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rule<'a> {
    /// The translated name of the agency.
    pub owner: &'static str,
    pub kind: RuleKind<'a>,
}

/// The traffic that an administrator's rule rejects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RuleKind<'a> {
    /// The messages of one type, which is translated.
    Filter(&'a str),
    RateLimit,
    Maintenance,
}

/// Returns the rule that first rejected `message`, if any did.
pub(crate) fn rule(engine: &Engine, message: MessageId) -> Option<Rule<'_>> {
    let (trace, topology) = (engine.trace(), engine.topology());
    let fate = trace.fate(message);
    let entry = fate.iter().find(|it| it.fault == ids::ADMINISTRATOR && it.outcome == Outcome::Lost)?;
    let agencies = topology.agencies();
    let receiver = entry.link.and_then(|link| topology.links.get(link.index())).map(|link| link.to);
    let (node, kind) = match entry.effect {
        fates::FILTERED => {
            let word = lightcone_engine::label(trace.label_word(trace.sent(message)?));
            (receiver?, RuleKind::Filter(translate(word)))
        }
        fates::RATE_LIMIT => (receiver?, RuleKind::RateLimit),
        // Maintenance closes a border in both directions, so its owner may be the sender's agency.
        _ => {
            let is_agency =
                |nodes: &[_]| (0..agencies.len()).any(|it| agencies.nodes(it).eq(nodes.iter().copied()));
            let closure = trace.spans().find(|it| {
                let is_open = it.from <= entry.at && it.to.is_none_or(|to| entry.at <= to);
                let separates =
                    it.nodes.contains(&trace.sender(message)) != it.nodes.contains(&trace.receiver(message));
                it.kind == SpanKind::Partition && is_open && separates && is_agency(&it.nodes)
            })?;
            (*closure.nodes.first()?, RuleKind::Maintenance)
        }
    };
    Some(Rule { owner: translate(agencies.name(agencies.owner(node)?)), kind })
}
