//! Commits together or not at all: a coordinator asks everyone, and says *go* when all have said yes.
//!
//! # What it does
//! The coordinator asks each participant whether it can. Who says yes is in doubt from then on: it can neither go nor stay by
//! itself until it hears the decision. When none comes, it waits, asks the others, gives up alone, or settles it: it gets the
//! votes of a majority under a new term, learns what they hold, and writes that again, or *stay* if they hold nothing. Where
//! participants can settle it, the coordinator says *go* only after a majority holds it.
//!
//! # The assumption it breaks
//! *Nodes don't crash*: who has collected all answers will tell what they were.
//!
//! # What to look for
//! The stretch *in doubt* on a lane, and how it ends.
//!
//! # Sources
//! J. Gray, *Notes on Data Base Operating Systems* (1978), for two-phase commit. J. Gray and L. Lamport, *Consensus on
//! Transaction Commit* (2006): a commit whose decision a majority keeps blocks nobody, and two-phase commit is the same with no
//! failure borne.

mod card;

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId, Word};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::fenced_store::{Keeper, Records, Version};
use crate::round::{Round, majority};

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "commit",
    title: "Commit by a coordinator",
    effect: "goes together with all others, or not at all",
    doc: lightcone_engine::module_doc!("commit.rs"),
};

/// The order to the coordinator to ask everyone.
pub const BEGIN: &str = "begin";

/// The order to a member to propose its value.
pub const PROPOSE: &str = "propose";

/// What is settled. It is one call, whatever it is called: write this unless something is there, and tell me what is there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Matter {
    /// Whether all go: a commit.
    Go,
    /// Who may write: a lock.
    Lock,
    /// Who leads: an election.
    Leader,
    /// Who takes part: the next list of members.
    Members,
}

impl Matter {
    /// The two values that are proposed, P3's and P1's: as they are written, and as they stand beside a decision.
    pub const fn values(self) -> [[&'static str; 2]; 2] {
        match self {
            Self::Go => [["stay", "stays"], ["go", "goes"]],
            Self::Lock => [["P3", "P3 may write"], ["P1", "P1 may write"]],
            Self::Leader => [["P3", "P3 leads"], ["P1", "P1 leads"]],
            Self::Members => [["without P2", "P2 is out"], ["with P4", "P4 is in"]],
        }
    }

    fn written(self, value: bool) -> &'static str {
        self.values()[usize::from(value)][0]
    }

    fn decided(self, value: bool) -> &'static str {
        self.values()[usize::from(value)][1]
    }
}

/// What lasts while a participant has said yes and knows no decision.
pub const IN_DOUBT: &str = "in doubt";

const DOUBT: TimerId = TimerId::new("timeout", 0);

/// Under which name a keeper holds the decision, and the term that is the coordinator's alone.
const DECISION: char = 'd';
const FIRST_TERM: u32 = 1;

/// What a participant does when it is in doubt for too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Doubt {
    /// It waits for the coordinator.
    Wait,
    /// It asks the others whether they know more.
    AskOthers,
    /// It stays.
    GiveUp,
    /// It settles it with a majority.
    Settle,
}

/// What they say to one another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Say {
    /// Can you go?
    Can,
    /// Yes, or no.
    Vote(bool),
    /// So it is decided.
    Decided(bool),
    /// Do you know the decision?
    Known,
    /// I don't.
    Unknown,
    /// Give me your vote for this term, and tell me what you hold.
    Ask(u32),
    /// You have it, and this is what I hold.
    Holds(u32, Option<(Version, bool)>),
    /// Hold this.
    Keep(Version, bool),
    /// I hold what was written in this term.
    Kept(u32),
    /// I have promised this term to someone.
    Refused(u32),
}

impl Say {
    fn send(&self, to: NodeId, matter: Matter, cx: &mut Context<'_>) {
        if matches!(self, Self::Vote(_) | Self::Unknown | Self::Holds(..) | Self::Kept(_) | Self::Refused(_))
        {
            cx.reply();
        }
        cx.send(to, self.label(matter), self);
    }

    fn label(&self, matter: Matter) -> Word {
        match self {
            Self::Can => "can you?",
            Self::Vote(true) => "yes",
            Self::Vote(false) => "no",
            Self::Decided(value) => matter.written(*value),
            Self::Known => "do you know?",
            Self::Unknown => "I don't know",
            Self::Ask(_) => "your vote?",
            Self::Holds(..) => "you have it",
            Self::Keep(_, value) => return format!("keep: {}", matter.written(*value)).into(),
            Self::Kept(_) => "kept",
            Self::Refused(_) => "refused",
        }
        .into()
    }
}

fn tell(to: NodeId, say: &Say, cx: &mut Context<'_>) {
    say.send(to, Matter::Go, cx);
}

/// Who asks everyone, and decides.
#[derive(Clone, Debug, Serialize)]
pub struct Coordinator {
    participants: Vec<NodeId>,
    doubt: Doubt,
    votes: Round<bool>,
    kept: Round<()>,
    decided: Option<bool>,
    /// How long it waits for the votes; `None` for ever. It never changes, so digests leave it out.
    #[serde(skip)]
    patience: Option<Duration>,
}

impl Coordinator {
    /// The coordinator of these participants, who do this when they are in doubt.
    pub fn new(participants: Vec<NodeId>, doubt: Doubt) -> Self {
        let (all, enough) = (participants.len(), majority(participants.len()));
        let (votes, kept) = (Round::new(0, all), Round::new(FIRST_TERM, enough));
        Self { participants, doubt, votes, kept, decided: None, patience: None }
    }

    /// Says after how long it aborts if a vote is missing.
    #[doc(hidden)]
    #[must_use]
    pub fn with_patience(self, patience: Option<Duration>) -> Self {
        Self { patience, ..self }
    }

    /// Writes the decision down, and tells everyone. P2 is the first to hear it.
    fn decide(&mut self, goes: bool, cx: &mut Context<'_>) {
        if self.decided.replace(goes).is_none() {
            cx.persist("decision", &goes);
            self.tell_decision(goes, cx);
        }
    }

    fn tell_decision(&self, goes: bool, cx: &mut Context<'_>) {
        let all = self.participants.len();
        for nth in 1..=all {
            tell(self.participants[nth % all], &Say::Decided(goes), cx);
        }
        cx.decide(Matter::Go.decided(goes));
    }
}

impl Actor for Coordinator {
    type Message = Say;

    fn card(&self, card: &mut Card) {
        self.fill(card);
    }

    fn chip(&self, sent: &Say) -> Option<Item> {
        sent.chip(Matter::Go)
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        self.decided = cx.disk("decision");
        let has_asked = cx.disk::<bool>("asked").is_some();
        match self.decided {
            Some(goes) => self.tell_decision(goes, cx),
            None if !has_asked => {}
            // Others may have settled it.
            None if self.doubt == Doubt::Settle => {
                self.participants.iter().for_each(|to| tell(*to, &Say::Known, cx));
            }
            None => self.decide(false, cx),
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what.as_str() == BEGIN && cx.disk::<bool>("asked").is_none() {
            cx.persist("asked", &true);
            self.participants.iter().for_each(|to| tell(*to, &Say::Can, cx));
            if let Some(patience) = self.patience {
                cx.set_timer(DOUBT, patience);
            }
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        if self.votes.answers().len() < self.participants.len() {
            self.decide(false, cx);
        }
    }

    fn message(&mut self, from: NodeId, message: Say, cx: &mut Context<'_>) {
        match message {
            Say::Vote(false) => self.decide(false, cx),
            Say::Vote(true) if self.decided.is_none() && self.votes.hear(0, from, true) => match self.doubt {
                Doubt::Settle => {
                    let version = Version { term: FIRST_TERM, nth: 1, writer: cx.me() };
                    self.participants.iter().for_each(|to| tell(*to, &Say::Keep(version, true), cx));
                }
                Doubt::Wait | Doubt::AskOthers | Doubt::GiveUp => self.decide(true, cx),
            },
            Say::Kept(term) if self.decided.is_none() && self.kept.hear(term, from, ()) => {
                self.decide(true, cx);
            }
            Say::Decided(goes) => self.decide(goes, cx),
            _ => {}
        }
    }

    fn is_past(&self, message: &Say) -> bool {
        self.decided.is_some() || !matches!(message, Say::Vote(_) | Say::Kept(_) | Say::Decided(_))
    }
}

/// What a participant has on its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Notes {
    vote: Option<bool>,
    decided: Option<bool>,
    keeper: Keeper<bool>,
}

/// Who is asked.
#[derive(Clone, Debug, Serialize)]
pub struct Participant {
    coordinator: Option<NodeId>,
    others: Vec<NodeId>,
    can: bool,
    doubt: Doubt,
    patience: Duration,
    notes: Notes,
    /// The votes that it collects for a term, with what was held, and who keeps what it then wrote.
    votes: Round<Option<(Version, bool)>>,
    kept: Round<()>,
    /// What it writes where nothing is held.
    proposes: bool,
    /// What it writes in its term.
    writes: bool,
    /// The highest term that it was refused for.
    refused: u32,
    matter: Matter,
    /// Whether it uses only ballots that no other participant uses. It never changes, so digests leave it out.
    #[serde(skip)]
    has_unique_ballots: bool,
}

impl Participant {
    /// A participant that can go or can't, and does this when it was in doubt for so long.
    pub fn new(
        coordinator: NodeId,
        others: Vec<NodeId>,
        can: bool,
        doubt: Doubt,
        patience: Duration,
    ) -> Self {
        let notes = Notes::default();
        let (votes, kept) = (Round::new(0, usize::MAX), Round::new(0, usize::MAX));
        let coordinator = Some(coordinator);
        Self {
            coordinator,
            others,
            can,
            doubt,
            patience,
            notes,
            votes,
            kept,
            proposes: false,
            writes: false,
            refused: 0,
            matter: Matter::Go,
            has_unique_ballots: false,
        }
    }

    /// One of several without a coordinator, who settle among themselves which value it is to be. It proposes its own when it is
    /// told to begin, or has waited for so long.
    pub fn member(others: Vec<NodeId>, proposes: bool, patience: Duration, matter: Matter) -> Self {
        let member = Self::new(NodeId(0), others, true, Doubt::Settle, patience);
        Self { coordinator: None, proposes, matter, ..member }
    }

    /// The same with ballots as in Paxos: of n members with consecutive ids, each uses every n-th number. Otherwise two may pick
    /// the same number, and only one of them gets a majority's promises for it.
    #[doc(hidden)]
    #[must_use]
    pub fn with_unique_ballots(self, has_unique_ballots: bool) -> Self {
        Self { has_unique_ballots, ..self }
    }

    /// What it has decided: to go, or to stay.
    pub fn decided(&self) -> Option<bool> {
        self.notes.decided
    }

    /// The term under which it last tried to settle it; 0 if it never did.
    pub fn tried(&self) -> u32 {
        self.votes.number
    }

    /// Writes down what has changed before anybody hears of it, then tells it.
    fn end_turn(&mut self, before: &Notes, says: &[(NodeId, Say)], cx: &mut Context<'_>) {
        let is_doubtful = |notes: &Notes| notes.vote == Some(true) && notes.decided.is_none();
        if self.notes != *before {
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
            cx.cancel_timer(DOUBT);
            cx.decide(self.matter.decided(goes));
        }
    }

    /// Waits as long as its patience lasts. Who settles it waits a little longer by chance, so that not all try at once.
    fn wait(&self, cx: &mut Context<'_>) {
        let more = match self.doubt {
            Doubt::Settle => Duration(cx.chance("wait").below(self.patience.0)),
            Doubt::Wait | Doubt::AskOthers | Doubt::GiveUp => Duration::ZERO,
        };
        cx.set_timer(DOUBT, self.patience + more);
    }

    fn decide(&mut self, goes: bool) {
        self.notes.decided.get_or_insert(goes);
    }

    /// Asks everyone for the vote of a term that nobody has had, itself first.
    fn settle(&mut self, me: NodeId, says: &mut Vec<(NodeId, Say)>) {
        let mut term = self.notes.keeper.term().max(self.refused).max(FIRST_TERM) + 1;
        if self.has_unique_ballots {
            let all = self.others.len() as u32 + 1;
            term += (u32::from(me.0) + 1 + all - term % all) % all;
        }
        self.votes = Round::new(term, majority(self.others.len() + 1));
        let held = self.notes.keeper.ask(term, me).ok().and_then(held);
        self.votes.hear(term, me, held);
        says.extend(self.others.iter().map(|other| (*other, Say::Ask(term))));
    }

    /// It has the votes: what the newest of them holds is written again, and *stay* if none holds anything.
    fn write(&mut self, me: NodeId, says: &mut Vec<(NodeId, Say)>) {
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

fn held(records: &Records<bool>) -> Option<(Version, bool)> {
    records.get(&DECISION).copied()
}

impl Actor for Participant {
    type Message = Say;

    fn card(&self, card: &mut Card) {
        self.fill(card);
    }

    fn chip(&self, sent: &Say) -> Option<Item> {
        sent.chip(self.matter)
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        self.notes = cx.disk("notes").unwrap_or_default();
        if self.coordinator.is_none() {
            self.notes.vote = Some(true);
        }
        if self.notes.vote == Some(true) && self.notes.decided.is_none() {
            cx.begin(IN_DOUBT, None);
            self.wait(cx);
        }
    }

    fn message(&mut self, from: NodeId, message: Say, cx: &mut Context<'_>) {
        let (before, me, mut says) = (self.notes.clone(), cx.me(), Vec::new());
        match message {
            Say::Can => {
                let vote = *self.notes.vote.get_or_insert(self.can);
                if !vote {
                    self.decide(false);
                }
                says.push((from, Say::Vote(vote)));
            }
            Say::Decided(goes) => self.decide(goes),
            Say::Known => {
                // Who has not voted can still say no, and then all stay.
                if self.notes.vote.is_none() && Some(from) != self.coordinator {
                    self.notes.vote = Some(false);
                    self.decide(false);
                }
                says.push((from, self.notes.decided.map_or(Say::Unknown, Say::Decided)));
            }
            Say::Ask(term) => says.push((
                from,
                match self.notes.keeper.ask(term, from) {
                    Ok(records) => Say::Holds(term, held(records)),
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
                    self.write(me, &mut says);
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
            Say::Vote(_) | Say::Unknown => {}
        }
        self.end_turn(&before, &says, cx);
    }

    fn is_past(&self, message: &Say) -> bool {
        match message {
            Say::Vote(_) | Say::Unknown => true,
            Say::Decided(_) => self.notes.decided.is_some(),
            Say::Holds(term, _) => *term != self.votes.number || self.votes.is_enough(),
            Say::Kept(term) => *term != self.kept.number || self.kept.is_enough(),
            Say::Refused(term) => *term <= self.refused,
            Say::Can | Say::Known | Say::Ask(_) | Say::Keep(..) => false,
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what.as_str() == PROPOSE {
            self.lose_patience(cx);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.lose_patience(cx);
    }

    /// Says the contrary of what it holds or was decided, to some.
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

impl Participant {
    /// Does what it does in doubt.
    fn lose_patience(&mut self, cx: &mut Context<'_>) {
        let (before, me, mut says) = (self.notes.clone(), cx.me(), Vec::new());
        match self.doubt {
            Doubt::Wait => return,
            Doubt::AskOthers => says.extend(self.others.iter().map(|other| (*other, Say::Known))),
            Doubt::GiveUp => self.decide(false),
            Doubt::Settle => self.settle(me, &mut says),
        }
        self.end_turn(&before, &says, cx);
        if self.notes.decided.is_none() && self.doubt == Doubt::Settle {
            self.wait(cx);
        }
    }
}
