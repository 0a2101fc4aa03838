//! Two-phase commit: three satellites have voted to swap places, and the coordinator crashes.
//!
//! # What it does
//! C sends *prepare* to P1, P2 and P3, which must all commit or all abort. The dial `crash` selects the point
//! in the protocol at which C crashes, and `returns` whether it restarts. `doubt` selects what a participant
//! does if it has voted yes and receives no decision.
//!
//! # The assumption it breaks
//! *Nodes don't crash*, and hence that the outcome is settled once all have voted yes.
//!
//! # What to look for
//! The *in doubt* interval on each lane. A participant that waits may wait for ever, and one that aborts
//! after a timeout may contradict another that has committed. With Paxos, a majority finishes without C.
//!
//! # Sources
//! J. Gray and L. Lamport, *Consensus on Transaction Commit* (2006): two-phase commit blocks when its
//! coordinator fails, whereas commit by consensus does not while a majority is up. That locks, elections and
//! membership also need consensus: M. Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 9,
//! "Fault-Tolerant Consensus".

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Act, EventKind, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::commit::{BEGIN, Coordinator, Doubt, IN_DOUBT, Matter, PROPOSE, Participant};
use lightcone_words::say;

use super::models::BALLOTS;
use crate::scenes::dials::choices;
use crate::scenes::extras::board::{Ask, Board, Line};
use crate::scenes::extras::every_order::EveryOrder;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::harms::harm;
use crate::scenes::{Claim, DialOf, Dials, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene about a coordinator crash in two-phase commit.
pub(crate) static SCENE: Scene = Scene {
    id: "in-doubt",
    number: "3.8",
    question: Question::Decides,
    title: say!("scene.in-doubt"),
    effect: say!("scene.in-doubt.effect"),
    doc: lightcone_engine::module_doc!("in_doubt.rs"),
    epoch: None,
    seed: Seed(38),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[DOUBT.dial, CRASH.dial, RETURNS.dial, THIRD.dial, MATTER.dial, OVERDUE.dial, BALLOTS.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("C", "Coordinator").labels(&[
            ("stay", "abort"),
            ("kept", "accepted"),
            ("refused", "rejected"),
            ("notes", "writes to disk"),
        ]),
        Member::new("P1", "Vega").job(say!("job.participant")),
        Member::new("P2", "Lyra").job(say!("job.participant")),
        Member::new("P3", "Orion").job(say!("job.participant")),
    ],
    breaches: &[breach!("in-doubt.together")],
    boards: &[&BOARD],
    every_order: Some(&ORDERS),
    harms: &[harm!("harm.in-doubt.no-doubt")],
    ..Entry::of(&SCENE)
};

const DOUBT: DialOf<Doubt> = choices!(
    "doubt",
    say!("dial.in-doubt.doubt"),
    say!("dial.in-doubt.doubt.effect"),
    [
        ("wait", say!("dial.in-doubt.doubt.wait"), Doubt::Wait),
        ("ask", say!("dial.in-doubt.doubt.ask"), Doubt::AskOthers),
        ("give-up", say!("dial.in-doubt.doubt.give-up"), Doubt::GiveUp),
        ("settle", say!("dial.in-doubt.doubt.settle"), Doubt::Settle),
    ],
    "wait",
);

/// The point in two-phase commit at which the coordinator crashes: before sending *prepare*, on receiving the
/// last vote, or while deciding. With `Deciding(n)`, it completes `n` operations, such as sends, before it
/// crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Crash {
    Never,
    BeforeAsking,
    WithVotes,
    Deciding(u16),
}

const CRASH: DialOf<Crash> = choices!(
    "crash",
    say!("dial.in-doubt.crash"),
    say!("dial.in-doubt.crash.effect"),
    [
        ("never", say!("dial.in-doubt.crash.never"), Crash::Never),
        ("before-asking", say!("dial.in-doubt.crash.before-asking"), Crash::BeforeAsking),
        ("with-the-votes", say!("dial.in-doubt.crash.with-the-votes"), Crash::WithVotes),
        ("decided", say!("dial.in-doubt.crash.decided"), Crash::Deciding(1)),
        ("told-one", say!("dial.in-doubt.crash.told-one"), Crash::Deciding(2)),
        ("told-all", say!("dial.in-doubt.crash.told-all"), Crash::Deciding(4)),
    ],
    "with-the-votes",
);

const RETURNS: DialOf<bool> = choices!(
    "returns",
    say!("dial.in-doubt.returns"),
    say!("dial.in-doubt.returns.effect"),
    [
        ("never", say!("dial.in-doubt.returns.never"), false),
        ("after-20-s", say!("dial.in-doubt.returns.after-20-s"), true)
    ],
    "never",
);

const THIRD: DialOf<bool> = choices!(
    "third",
    say!("dial.in-doubt.third"),
    say!("dial.in-doubt.third.effect"),
    [("yes", say!("dial.in-doubt.third.yes"), true), ("no", say!("dial.in-doubt.third.no"), false)],
    "yes"
);

/// The parameter (dial) that replaces two-phase commit with consensus. The value is the subject to agree on,
/// such as a lock or a leader; participants P1 and P3 make conflicting proposals. With `None`, the
/// coordinator runs the commit protocol as usual.
const MATTER: DialOf<Option<Matter>> = choices!(
    "matter",
    say!("dial.in-doubt.matter"),
    say!("dial.in-doubt.matter.effect"),
    [
        ("of-c", say!("dial.in-doubt.matter.of-c"), None),
        ("commit", say!("dial.in-doubt.matter.commit"), Some(Matter::Go)),
        ("lock", say!("dial.in-doubt.matter.lock"), Some(Matter::Lock)),
        ("election", say!("dial.in-doubt.matter.election"), Some(Matter::Leader)),
        ("members", say!("dial.in-doubt.matter.members"), Some(Matter::Members)),
    ],
    "of-c"
);

/// The dial for the coordinator's vote timeout. `None` waits for ever.
const OVERDUE: DialOf<Option<Duration>> = choices!(
    "overdue",
    say!("dial.in-doubt.overdue"),
    say!("dial.in-doubt.overdue.effect"),
    [
        ("waits", say!("dial.in-doubt.overdue.waits"), None),
        ("aborts", say!("dial.in-doubt.overdue.aborts"), Some(Duration::millis(400))),
    ],
    "waits"
);

const C: NodeId = NodeId(0);
const PARTICIPANTS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

/// The one-way latency from the coordinator to each participant.
const COORDINATOR_LATENCIES: [Duration; 3] =
    [Duration::millis(60), Duration::millis(70), Duration::millis(80)];
/// The one-way latency between participants.
const BETWEEN: Duration = Duration::millis(50);

/// The time at which participant P3 makes a competing consensus proposal. By then, participant P2 has
/// accepted the first proposal, which P1 made at [`BEGINS`].
const FOLLOWS: Duration = Duration::millis(330);

/// The time at which the coordinator sends *prepare*.
const BEGINS: Duration = Duration::millis(200);
const TIMEOUT: Duration = Duration::millis(600);
const MAX_DOUBT: Duration = Duration::secs(2);

fn stage(dials: Dials<'_>) -> Stage {
    let (doubt, third, matter) = (dials.get(DOUBT), dials.get(THIRD), dials.get(MATTER));
    let (overdue, is_unique) = (dials.get(OVERDUE), dials.get(BALLOTS));
    let recovers = dials.has_recovery();
    let resends = dials.resends_decision();
    let refuses = recovers && doubt != Doubt::Settle && !dials.allows_late_yes();
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        if node == C {
            return Box::new(
                Coordinator::new(PARTICIPANTS.to_vec(), doubt)
                    .with_timeout(overdue)
                    .with_recovery(recovers)
                    .with_resending(resends),
            );
        }
        let others = PARTICIPANTS.into_iter().filter(|other| *other != node).collect();
        if let Some(matter) = matter {
            let member = Participant::member(others, node == PARTICIPANTS[0], TIMEOUT, matter);
            return Box::new(member.with_unique_ballots(is_unique));
        }
        Box::new(
            Participant::new(C, others, node != PARTICIPANTS[2] || third, doubt, TIMEOUT)
                .with_unique_ballots(is_unique)
                .with_recovery(recovers)
                .with_acknowledgements(resends)
                .with_no_after_abort(refuses),
        )
    };
    let places = [(0.5, 0.12), (0.12, 0.8), (0.5, 0.88), (0.88, 0.8)].map(|(x, y)| Place::Fixed { x, y });
    let mut topology = Topology::unlinked(places.to_vec());
    for (place, (to, way)) in PARTICIPANTS.into_iter().zip(COORDINATOR_LATENCIES).enumerate() {
        topology.join(C, to, way);
        PARTICIPANTS[place + 1..].iter().for_each(|other| topology.join(to, *other, BETWEEN));
    }
    Stage {
        nodes: ["C", "P1", "P2", "P3"].map(|name| NodeSpec::new(name, Role::Satellite)).to_vec(),
        topology,
        spawn: Arc::new(spawn),
        script: match matter {
            None => script(dials.get(CRASH), dials.get(RETURNS), doubt),
            Some(_) => calls(),
        },
        horizon: TrueTime::ZERO + Duration::secs(25),
        stay_least: Duration::millis(1),
        limits: Limits::default(),
    }
}

fn script(crash: Crash, returns: bool, doubt: Doubt) -> Script {
    let mut script = Script::default();
    // The last vote arrives one round trip after *prepare*. If a majority must store the decision, that adds
    // a round trip to the second-nearest participant.
    let last_vote = BEGINS + Duration(2 * COORDINATOR_LATENCIES[2].0);
    let decision =
        if doubt == Doubt::Settle { last_vote + Duration(2 * COORDINATOR_LATENCIES[1].0) } else { last_vote };
    let right_before = |at: Duration| Duration(at.0 - Duration::millis(5).0);
    let crashes = match crash {
        Crash::Never => None,
        Crash::BeforeAsking => Some((right_before(BEGINS), 0)),
        Crash::WithVotes => Some((right_before(last_vote), 0)),
        Crash::Deciding(commands) => Some((right_before(decision), commands)),
    };
    if let Some((at, commands)) = crashes {
        script.act(at, Act::CrashAfter(C, commands));
        if returns {
            script.act(at + Duration::secs(20), Act::Restart(C));
        }
    }
    script.order(BEGINS, C, BEGIN, 0);
    script
}

/// Builds a script in which participants P1 and P3 each propose a value, in quick succession.
fn calls() -> Script {
    let mut script = Script::default();
    script.order(BEGINS, PARTICIPANTS[0], PROPOSE, 0).order(FOLLOWS, PARTICIPANTS[2], PROPOSE, 0);
    script
}

/// An exhaustive search of message orderings for a run in which one participant commits and another aborts.
/// The scene's `crash` parameter determines when the coordinator crashes.
static ORDERS: EveryOrder = EveryOrder {
    scene: "in-doubt",
    claim: "together",
    sets: &[("in-doubt.returns", "never")],
    needs: &[("in-doubt.matter", "of-c")],
    losses: 0,
    crashes: 0,
    loses_patience: |_| Ok(true),
    within: say!("orders.in-doubt"),
    notes: None,
    is_broken: |nodes, _| {
        let mut decided = Vec::new();
        for node in PARTICIPANTS {
            decided.extend(nodes[node.index()].program()?.and_then(Participant::decided));
        }
        Ok(decided.contains(&true) && decided.contains(&false))
    },
};

static CLAIMS: [Claim; 3] = [
    Claim {
        id: "together",
        says: say!("claim.in-doubt.together"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, first_disagreement(run.trace())),
    },
    Claim {
        id: "no-doubt",
        says: say!("claim.in-doubt.no-doubt"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let mut doubts = trace.notes().filter(|note| note.words == IN_DOUBT);
            // A participant that is still in doubt when the run ends would stay so for ever.
            let is_long = doubts.any(|note| match note.to {
                None if run.is_over => true,
                to => to.unwrap_or(trace.now()).since(note.from) > MAX_DOUBT,
            });
            match (is_long, run.is_over) {
                (true, _) => Verdict::Broken(None),
                (false, true) => Verdict::Holds,
                (false, false) => Verdict::Undecided,
            }
        },
    },
    Claim {
        id: "settled-together",
        says: say!("claim.in-doubt.settled-together"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(DOUBT) {
            Doubt::Settle => {
                let forged = run.first_forged();
                Verdict::unless(
                    first_disagreement(run.trace())
                        .filter(|event| forged.is_none_or(|forged| *event < forged)),
                )
            }
            Doubt::Wait | Doubt::AskOthers | Doubt::GiveUp => Verdict::Holds,
        },
    },
];

/// Returns the first decision that differs from an earlier one.
fn first_disagreement(trace: &Trace) -> Option<EventId> {
    let mut decisions = trace.events().filter(|event| trace.kind(*event) == EventKind::Decide);
    let first = decisions.next()?;
    decisions.find(|event| trace.label_word(*event) != trace.label_word(first))
}

/// A table of the outcomes of each participant timeout strategy, for different coordinator crashes.
static BOARD: Board = Board {
    id: "doubts",
    scene: "in-doubt",
    says: say!("board.in-doubt"),
    asks: &[
        Ask::Breaks("together", say!("board.in-doubt.part")),
        Ask::Breaks("no-doubt", say!("board.in-doubt.in-doubt-for-over-2-s")),
    ],
    runs: 20,
    rows: &[
        Line::new(say!("board.in-doubt.wait-for-c"), &["in-doubt.doubt = wait"])
            .meaning(say!("board.in-doubt.wait-for-c.means")),
        Line::new(say!("board.in-doubt.ask-the-others"), &["in-doubt.doubt = ask"])
            .meaning(say!("board.in-doubt.ask-the-others.means")),
        Line::new(say!("board.in-doubt.give-up-alone"), &["in-doubt.doubt = give-up"])
            .meaning(say!("board.in-doubt.give-up-alone.means")),
        Line::new(say!("board.in-doubt.settle-it-by-majority"), &["in-doubt.doubt = settle"])
            .meaning(say!("board.in-doubt.settle-it-by-majority.means")),
    ],
    columns: &[
        Line::new(say!("board.in-doubt.with-the-votes"), &["in-doubt.crash = with-the-votes"])
            .meaning(say!("board.in-doubt.with-the-votes.means")),
        Line::new(say!("board.in-doubt.after-telling-p2"), &["in-doubt.crash = told-one"])
            .meaning(say!("board.in-doubt.after-telling-p2.means")),
        Line::new(
            say!("board.in-doubt.with-the-votes-and-p3-said-no"),
            &["in-doubt.crash = with-the-votes", "in-doubt.third = no"],
        )
        .meaning(say!("board.in-doubt.with-the-votes-and-p3-said-no.means")),
    ],
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::RunSpec;

    fn spec(doubt: &str, crash: &str, more: &[(&str, &str)]) -> RunSpec {
        let dials = [("in-doubt.doubt", doubt), ("in-doubt.crash", crash)];
        let dials: Vec<_> = dials.into_iter().chain(more.iter().copied()).collect();
        RunSpec::of(&SCENE).with_dials(&dials).expect("values of the dials")
    }

    /// Runs `spec` and returns each participant's final state as one character: `g` if it committed ("goes"),
    /// `s` if it aborted ("stays"), `?` if it is in doubt, or `-` if it never voted.
    fn done(spec: &RunSpec) -> String {
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        let trace = engine.trace();
        let one = |node: NodeId| {
            let decides =
                |event: &EventId| trace.node(*event) == node && trace.kind(*event) == EventKind::Decide;
            match trace.events().rfind(decides).map(|event| trace.label_word(event)) {
                Some(word) => word.chars().next().unwrap_or('?'),
                None if trace.notes().any(|note| note.node == node && note.to.is_none()) => '?',
                None => '-',
            }
        };
        PARTICIPANTS.map(one).iter().collect()
    }

    #[test]
    fn coordinator_with_a_timeout_commits_when_all_participants_vote_yes() {
        for doubt in ["wait", "settle"] {
            assert_eq!(done(&spec(doubt, "never", &[("in-doubt.overdue", "aborts")])), "ggg", "{doubt}");
        }
    }

    #[test]
    fn commit_outcome_after_a_coordinator_crash_depends_on_the_timeout_strategy() {
        let no = &[("in-doubt.third", "no")][..];
        let back = &[("in-doubt.returns", "after-20-s")][..];
        let cases = [
            ("before-asking", &[][..], ["---", "---", "---", "---"]),
            ("with-the-votes", &[], ["???", "???", "sss", "sss"]),
            ("with-the-votes", no, ["??s", "sss", "sss", "sss"]),
            ("told-one", &[], ["?g?", "ggg", "sgs", "ggg"]),
            ("told-all", &[], ["ggg", "ggg", "ggg", "ggg"]),
            ("with-the-votes", back, ["sss", "sss", "sss", "sss"]),
            ("decided", back, ["ggg", "ggg", "sss", "ggg"]),
        ];
        for (crash, more, expected) in cases {
            let seen = ["wait", "ask", "give-up", "settle"].map(|doubt| done(&spec(doubt, crash, more)));
            assert_eq!(seen, expected, "{crash} {more:?}");
        }
    }
}
