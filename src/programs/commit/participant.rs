//! A participant of a commit, which may reach the decision with a majority of the others, as in Paxos.

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use super::items::vote;
use super::{DECISION_TIMEOUT, Doubt, FIRST_TERM, IN_DOUBT, Matter, PROPOSE, Say, outcome};
use crate::fenced_store::{Keeper, Records, Version};
use crate::round::{Round, majority};

/// The key under which an acceptor stores the proposed decision.
const DECISION: char = 'd';

/// A participant's persistent state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct PersistentState {
    vote: Option<bool>,
    decided: Option<bool>,
    keeper: Keeper<bool>,
}

/// A node that votes in a two-phase commit or takes part in consensus.
#[derive(Clone, Debug, Serialize)]
pub struct Participant {
    coordinator: Option<NodeId>,
    others: Vec<NodeId>,
    can: bool,
    doubt: Doubt,
    patience: Duration,
    notes: PersistentState,
    /// The promises collected for the current term, each with the value that its sender had accepted.
    votes: Round<Option<(Version, bool)>>,
    kept: Round<()>,
    /// This node's own Paxos proposal. It is used only if no reply to the prepare request reports an already
    /// accepted value.
    proposes: bool,
    /// The value that this participant sends in the accept requests of its current term.
    writes: bool,
    /// The highest term reported in a rejection.
    refused: u32,
    matter: Matter,
    /// Whether each participant uses its own disjoint set of Paxos ballot numbers. It never changes, so it is
    /// left out when the node's state is hashed.
    #[serde(skip)]
    has_unique_ballots: bool,
    #[serde(skip)]
    recovers: bool,
    #[serde(skip)]
    acknowledges: bool,
    #[serde(skip)]
    refuses_after_abort: bool,
}

impl Participant {
    /// Creates a participant that votes yes if `can` is true. If no decision arrives within the timeout
    /// `timeout`, it follows the strategy `doubt`.
    pub fn new(coordinator: NodeId, others: Vec<NodeId>, can: bool, doubt: Doubt, timeout: Duration) -> Self {
        let notes = PersistentState::default();
        let (votes, kept) = (Round::new(0, usize::MAX), Round::new(0, usize::MAX));
        let coordinator = Some(coordinator);
        Self {
            coordinator,
            others,
            can,
            doubt,
            patience: timeout,
            notes,
            votes,
            kept,
            proposes: false,
            writes: false,
            refused: 0,
            matter: Matter::Go,
            has_unique_ballots: true,
            recovers: false,
            acknowledges: false,
            refuses_after_abort: false,
        }
    }

    /// Creates a node that reaches consensus with `others` without a coordinator. `proposes` is its preferred
    /// value. It proposes when commanded to, or after waiting at least `timeout` for a decision.
    pub fn member(others: Vec<NodeId>, proposes: bool, timeout: Duration, matter: Matter) -> Self {
        let member = Self::new(NodeId(0), others, true, Doubt::Settle, timeout);
        Self { coordinator: None, proposes, matter, ..member }
    }

    /// Sets whether ballot numbers are unique, as in Paxos: each of n members with consecutive IDs uses every
    /// n-th number. Otherwise two members may pick the same number, and at most one gets a majority of
    /// promises for it.
    #[must_use]
    pub fn with_unique_ballots(self, has_unique_ballots: bool) -> Self {
        Self { has_unique_ballots, ..self }
    }

    /// Sets whether the participant aborts if no *prepare* arrives, and asks for the decision after a restart.
    /// With [`Doubt::AskOthers`], it then also asks the coordinator, and repeats its query until it decides.
    #[must_use]
    pub fn with_recovery(self, recovers: bool) -> Self {
        Self { recovers, ..self }
    }

    /// Sets whether the participant acknowledges each decision that it receives from the coordinator.
    #[must_use]
    pub fn with_acknowledgements(self, acknowledges: bool) -> Self {
        Self { acknowledges, ..self }
    }

    /// Sets whether the participant votes no if it has learned of an abort before *prepare* arrives.
    #[must_use]
    pub fn with_no_after_abort(self, refuses_after_abort: bool) -> Self {
        Self { refuses_after_abort, ..self }
    }

    /// Returns the decision (`true` to commit, `false` to abort), or `None` if the participant is undecided.
    pub fn decided(&self) -> Option<bool> {
        self.notes.decided
    }

    /// Returns the term of this participant's latest proposal, or 0 if it has made none.
    pub fn tried(&self) -> u32 {
        self.votes.number
    }

    /// Records the entry into the handler `id`, with the variables that the handlers test.
    fn record(&self, id: &'static str, cx: &mut Context<'_>) {
        let (vote, decision) = (self.notes.vote, self.notes.decided.map(outcome));
        rule!(
            cx,
            id,
            vote,
            decision,
            canCommit = self.can,
            policy = self.doubt.name(),
            coordinator = self.coordinator
        );
    }

    /// Persists any state changes, and only then sends the outgoing messages in `says`.
    fn end_turn(&mut self, before: &PersistentState, says: &[(NodeId, Say)], cx: &mut Context<'_>) {
        let is_doubtful = |notes: &PersistentState| notes.vote == Some(true) && notes.decided.is_none();
        let votes_yes = before.vote.is_none() && self.notes.vote == Some(true);
        if self.notes != *before && (!votes_yes || cx.keeps("log-vote")) {
            cx.persist("notes", &self.notes);
        }
        for (to, say) in says {
            say.send(*to, self.matter, cx);
        }
        match (is_doubtful(before), is_doubtful(&self.notes)) {
            (false, true) => {
                cx.begin(IN_DOUBT, None);
                self.wait(cx);
            }
            (true, false) => cx.end(IN_DOUBT, None),
            (true, true) | (false, false) => {}
        }
        if let Some(goes) = self.notes.decided.filter(|_| before.decided.is_none()) {
            cx.cancel_timer(DECISION_TIMEOUT);
            cx.decide(self.matter.decision_label(goes));
        }
    }

    /// Starts the timeout for the decision. With [`Doubt::Settle`] it adds a random delay, so that the
    /// participants do not all propose at once.
    fn wait(&self, cx: &mut Context<'_>) {
        let more = match self.doubt {
            Doubt::Settle => Duration(cx.chance("wait").below(self.patience.0)),
            Doubt::Wait | Doubt::AskOthers | Doubt::GiveUp => Duration::ZERO,
        };
        cx.set_timer(DECISION_TIMEOUT, self.patience + more);
    }

    /// Handles a timeout according to the participant's [`Doubt`] strategy.
    fn handle_timeout(&mut self, cx: &mut Context<'_>) {
        let (before, me, mut says) = (self.notes.clone(), cx.me(), Vec::new());
        // A timer that expired during a pause may fire after the decision that would have cancelled it.
        let is_late = before.decided.is_some();
        self.record(if is_late { "late" } else { "timeout" }, cx);
        match self.doubt {
            _ if self.recovers && self.notes.vote.is_none() => {
                rule!(cx, "unvoted");
                if is_late || cx.keeps("no-after-abort") {
                    self.notes.vote = Some(false);
                }
                self.decide(false);
            }
            Doubt::Wait | Doubt::GiveUp if is_late => return,
            Doubt::Wait => {
                rule!(cx, "block");
                return;
            }
            Doubt::AskOthers if self.recovers => {
                rule!(cx, "ask");
                says.extend(self.coordinator.iter().chain(&self.others).map(|node| (*node, Say::Known)));
            }
            Doubt::AskOthers => says.extend(self.others.iter().map(|other| (*other, Say::Known))),
            Doubt::GiveUp => {
                rule!(cx, "give-up");
                self.decide(false);
            }
            Doubt::Settle => self.send_prepare(me, &mut says),
        }
        self.end_turn(&before, &says, cx);
        if self.notes.decided.is_none() && (self.recovers || self.doubt == Doubt::Settle) {
            self.wait(cx);
        }
    }

    fn decide(&mut self, goes: bool) {
        self.notes.decided.get_or_insert(goes);
    }

    /// Returns this participant's vote, and casts it if it has not yet voted.
    fn cast_vote(&mut self, cx: &mut Context<'_>) -> bool {
        self.record("prepare", cx);
        if let Some(vote) = self.notes.vote {
            rule!(cx, "repeat");
            return vote;
        }
        let has_aborted = self.refuses_after_abort && self.notes.decided == Some(false);
        let vote = self.can && !cx.guard("no-after-abort", has_aborted);
        self.notes.vote = Some(vote);
        rule!(cx, if vote { "yes" } else { "no" });
        if self.notes.decided.is_none() {
            if vote {
                rule!(cx, "doubt");
            } else {
                rule!(cx, "abort");
                self.decide(false);
            }
        }
        vote
    }

    /// Returns the reply to a node that asks for the decision.
    fn answer_query(&mut self, from: NodeId, cx: &mut Context<'_>) -> Say {
        self.record("request", cx);
        // A participant that has not voted can still vote no, which aborts the commit.
        if self.notes.vote.is_none() && Some(from) != self.coordinator {
            rule!(cx, "unvoted");
            self.notes.vote = Some(false);
        }
        if let Some(goes) = self.notes.decided {
            rule!(cx, "tell");
            Say::Decided(goes)
        } else if self.notes.vote == Some(false) {
            rule!(cx, "refuse", vote = self.notes.vote);
            self.decide(false);
            Say::Decided(false)
        } else {
            rule!(cx, "unknown");
            Say::Unknown
        }
    }

    /// Starts a term higher than any seen so far, and requests a promise from every participant, beginning
    /// with this one.
    fn send_prepare(&mut self, me: NodeId, says: &mut Vec<(NodeId, Say)>) {
        let mut term = self.notes.keeper.term().max(self.refused).max(FIRST_TERM) + 1;
        if self.has_unique_ballots {
            let all = self.others.len() as u32 + 1;
            term += (u32::from(me.0) + 1 + all - term % all) % all;
        }
        self.votes = Round::new(term, majority(self.others.len() + 1));
        let held = self.notes.keeper.ask(term, me).ok().and_then(accepted_value);
        self.votes.hear(term, me, held);
        says.extend(self.others.iter().map(|other| (*other, Say::Ask(term))));
    }

    /// Sends accept requests once a majority has promised. They carry the newest value reported in the
    /// promises, or else this participant's own proposal.
    fn send_accept(&mut self, me: NodeId, says: &mut Vec<(NodeId, Say)>) {
        let newest = self.votes.answers().values().flatten().max_by_key(|(version, _)| *version);
        self.writes = newest.map_or(self.proposes, |(_, goes)| *goes);
        let version = Version { term: self.votes.number, nth: 1, writer: me };
        self.kept = Round::new(version.term, majority(self.others.len() + 1));
        if self.notes.keeper.keep(DECISION, version, self.writes).is_ok() {
            self.kept.hear(version.term, me, ());
        }
        says.extend(self.others.iter().map(|other| (*other, Say::Keep(version, self.writes))));
    }
}

fn accepted_value(records: &Records<bool>) -> Option<(Version, bool)> {
    records.get(&DECISION).copied()
}

impl Actor for Participant {
    type Message = Say;

    fn card(&self, card: &mut Card) {
        let (matter, all) = (self.matter, self.others.len() + 1);
        match self.coordinator {
            Some(_) => card.maybe("vote", self.notes.vote.map(vote)),
            None => card.value("proposes", matter.item(self.proposes)),
        }
        if self.doubt == Doubt::Settle {
            let accepted = accepted_value(self.notes.keeper.held()).map(|(version, value)| {
                Item::new(format!("#{} {}", version.term, matter.item(value).text)).coloured(value.into())
            });
            card.maybe("accepted", accepted);
        }
        card.maybe("decision", self.notes.decided.map(|value| matter.item(value)));
        if self.doubt != Doubt::Wait {
            card.timer("timeout", &DECISION_TIMEOUT);
        }
        if self.doubt == Doubt::Settle {
            let ballot = self.notes.keeper.term();
            card.maybe("ballot", (ballot > 0).then(|| Item::new(format!("#{ballot}")).coloured(ballot)));
            card.tally("promises", self.votes.answers().len(), all, majority(all));
            card.tally("accepts", self.kept.answers().len(), all, majority(all));
        }
    }

    fn chip(&self, sent: &Say) -> Option<Item> {
        sent.chip(self.matter)
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        self.notes = cx.disk("notes").unwrap_or_default();
        if self.coordinator.is_none() {
            self.notes.vote = Some(true);
        }
        self.record("start", cx);
        if self.notes.decided.is_some() {
            rule!(cx, "done");
        } else if self.notes.vote == Some(true) {
            rule!(cx, "recover");
            cx.begin(IN_DOUBT, None);
            self.wait(cx);
            if let Some(coordinator) = self.coordinator.filter(|_| self.recovers) {
                Say::Known.send(coordinator, self.matter, cx);
            }
        } else if self.recovers {
            rule!(cx, "idle");
            cx.set_timer(DECISION_TIMEOUT, self.patience + self.patience);
        }
    }

    fn message(&mut self, from: NodeId, message: Say, cx: &mut Context<'_>) {
        let (before, me, mut says) = (self.notes.clone(), cx.me(), Vec::new());
        if !matches!(message, Say::Can | Say::Decided(_) | Say::Known | Say::Unknown) {
            rule!(cx, "other");
        }
        match message {
            Say::Can => says.push((from, Say::Vote(self.cast_vote(cx)))),
            Say::Decided(goes) => {
                rule!(cx, "decision", outcome = outcome(goes));
                self.record("decision", cx);
                if self.notes.decided.is_some() {
                    rule!(cx, "keep");
                } else {
                    rule!(cx, outcome(goes));
                    self.decide(goes);
                }
                if self.acknowledges && Some(from) == self.coordinator {
                    rule!(cx, "ack");
                    says.push((from, Say::ACK));
                }
            }
            Say::Known => says.push((from, self.answer_query(from, cx))),
            Say::Unknown => rule!(cx, "no-news"),
            Say::Ask(term) => says.push((
                from,
                match self.notes.keeper.ask(term, from) {
                    Ok(records) => Say::Holds(term, accepted_value(records)),
                    Err(refused) => Say::Refused(refused.term),
                },
            )),
            Say::Keep(version, goes) => says.push((
                from,
                match self.notes.keeper.keep(DECISION, version, goes) {
                    Ok(()) => Say::Kept(version.term),
                    Err(refused) => Say::Refused(refused.term),
                },
            )),
            Say::Holds(term, held) => {
                if !self.votes.is_enough() && self.votes.hear(term, from, held) {
                    self.send_accept(me, &mut says);
                }
            }
            Say::Kept(term) => {
                if !self.kept.is_enough() && self.kept.hear(term, from, ()) {
                    self.decide(self.writes);
                    let all = self.others.iter().chain(&self.coordinator);
                    says.extend(all.map(|other| (*other, Say::Decided(self.writes))));
                }
            }
            Say::Refused(term) => self.refused = self.refused.max(term),
            Say::Vote(_) => {}
        }
        self.end_turn(&before, &says, cx);
    }

    fn is_past(&self, message: &Say) -> bool {
        match message {
            Say::Vote(_) | Say::Unknown => true,
            Say::Decided(_) => self.notes.decided.is_some() && !self.acknowledges,
            Say::Holds(term, _) => *term != self.votes.number || self.votes.is_enough(),
            Say::Kept(term) => *term != self.kept.number || self.kept.is_enough(),
            Say::Refused(term) => *term <= self.refused,
            Say::Can | Say::Known | Say::Ask(_) | Say::Keep(..) => false,
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what.as_str() == PROPOSE {
            self.handle_timeout(cx);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.handle_timeout(cx);
    }

    /// Simulates a Byzantine participant by flipping the value in a message with probability 1/2.
    fn forge(&self, sent: &mut Say, lie: &mut Draw) -> Option<()> {
        match sent {
            Say::Decided(goes) | Say::Vote(goes) | Say::Keep(_, goes) | Say::Holds(_, Some((_, goes))) => {
                *goes ^= lie.below(2) == 1;
                Some(())
            }
            _ => None,
        }
    }
}
