//! Two nodes write to each other before either letter arrives: the simplest example of concurrency.
//!
//! # What it does
//! Alice writes to Bob. A little later, before reading anything, Bob writes to Alice. Each answers the letter
//! that arrives. The dial sets how much later Bob writes.
//!
//! # The assumption it breaks
//! Latency is zero. Without delay, Bob would have Alice's letter before he starts writing, and "first" would
//! be well defined.
//!
//! # What to look for
//! The arrows cross. Neither letter is in the other's causal past, although one was written earlier in true
//! time. Each answer is in the causal future of both letters.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System", the definition of
//! "happened before" and of concurrent events.

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Dial, EventKind, Icon, Limits, Member, NodeSpec, Place, Role, Script, Topology};
use lightcone_programs::letters::{ANSWER, LETTER, WRITE, Writer};
use lightcone_words::say;

use crate::scenes::extras::Entry;
use crate::scenes::harms::harm;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene about two concurrent messages.
pub(crate) static SCENE: Scene = Scene {
    id: "crossed-letters",
    number: "2.3",
    question: Question::StartHere,
    title: say!("scene.crossed-letters"),
    effect: say!("scene.crossed-letters.effect"),
    doc: lightcone_engine::module_doc!("crossed_letters.rs"),
    epoch: None,
    seed: Seed(7),
    breaks: &["latency"],
    turns: &[("latency.tail", 0)],
    dials: &[LATER.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &["bob", "alice"],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("alice", "Alice").job(say!("job.on-earth")),
        Member::new("bob", "Bob").icon(Icon::Astronaut).job(say!("job.in-orbit")),
    ],
    harms: &[harm!("harm.crossed-letters.both-answered")],
    ..Entry::of(&SCENE)
};

const LATER: DialOf<Duration> = DialOf::time(Dial::nanos(
    "later",
    say!("dial.crossed-letters.later"),
    say!("dial.crossed-letters.later.effect"),
    (0, 200_000_000),
    3_000_000,
));

const ALICE: NodeId = NodeId(0);
const BOB: NodeId = NodeId(1);

/// The one-way latency between Alice and Bob, equivalent to about 8,000 km of optical fibre.
const LATENCY: Duration = Duration::millis(40);

fn stage(dials: Dials<'_>) -> Stage {
    let later = dials.get(LATER);
    let place = |x: f64| Place::Fixed { x, y: 0.5 };
    let mut topology = Topology::unlinked(vec![place(0.2), place(0.8)]);
    topology.join(ALICE, BOB, LATENCY);
    let mut script = Script::default();
    let first = Duration::millis(10);
    script.order(first, ALICE, WRITE, BOB.0.into());
    script.order(first + later, BOB, WRITE, ALICE.0.into());
    Stage {
        nodes: ["alice", "bob"].map(|name| NodeSpec::new(name, Role::Client)).to_vec(),
        topology,
        spawn: Arc::new(|_| Box::new(Writer::default())),
        script,
        horizon: TrueTime::ZERO + Duration::secs(2),
        stay_least: Duration::millis(20),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 8] = [
    Claim {
        id: "concurrent",
        says: say!("claim.crossed-letters.concurrent"),
        scope: Scope::ThisRun,
        check: |run| match letters(run) {
            (Some(a), Some(b)) if run.are_concurrent(a, b) => Verdict::Holds,
            (Some(a), Some(b)) => Verdict::Broken(Some(a.max(b))),
            _ => Verdict::Undecided,
        },
    },
    Claim {
        id: "both-on-their-way",
        says: say!("claim.crossed-letters.both-on-their-way"),
        scope: Scope::ThisRun,
        check: |run| match letters(run) {
            (Some(a), Some(b)) => {
                let is_early = |letter| {
                    arrival(run, letter).filter(|&read| run.trace().at(read) < run.trace().at(a.max(b)))
                };
                Verdict::unless(is_early(a).or(is_early(b)))
            }
            _ => Verdict::Undecided,
        },
    },
    Claim {
        id: "same-lamport",
        says: say!("claim.crossed-letters.same-lamport"),
        scope: Scope::ThisRun,
        check: |run| match letters(run) {
            (Some(a), Some(b)) => {
                let larger = [a, b].into_iter().find(|&letter| run.causality().lamport(letter) != 1);
                Verdict::unless(larger)
            }
            _ => Verdict::Undecided,
        },
    },
    Claim {
        id: "answer-after-letter",
        says: say!("claim.crossed-letters.answer-after-letter"),
        scope: Scope::EveryRun,
        check: |run| {
            let stray = |&answer: &EventId| {
                let trace = run.trace();
                let letter = |event: &EventId| {
                    trace.node(*event) != trace.node(answer) && run.is_before(*event, answer)
                };
                // An answer corrupted in transit may be parsed as a letter. The reply to it then answers no
                // real letter.
                let is_misread = trace.previous(answer).is_some_and(|read| trace.label_word(read) == ANSWER);
                !is_misread && !sends(run, LETTER).any(|event| letter(&event))
            };
            Verdict::unless(sends(run, ANSWER).find(stray))
        },
    },
    Claim {
        id: "both-answered",
        says: say!("claim.crossed-letters.both-answered"),
        scope: Scope::ThisRun,
        check: |run| {
            let is_read = |answer| arrival(run, answer).is_some();
            Verdict::once(sends(run, ANSWER).filter(|&answer| is_read(answer)).count() == 2)
        },
    },
    Claim {
        id: "cause-is-smaller",
        says: say!("claim.crossed-letters.cause-is-smaller"),
        scope: Scope::EveryRun,
        check: |run| Verdict::unless(first_effect_matching(run, |cause, effect| cause.0 >= effect.0)),
    },
    Claim {
        id: "smaller-is-no-cause",
        says: say!("claim.crossed-letters.smaller-is-no-cause"),
        scope: Scope::ThisRun,
        check: |run| {
            let reading = letters(run).1.and_then(|letter| arrival(run, letter));
            let answer = sends(run, ANSWER).find(|&answer| run.trace().node(answer) == BOB);
            match reading.zip(answer) {
                Some((reading, answer)) => {
                    let numbers = [reading, answer].map(|event| run.causality().lamport(event));
                    let is_so = numbers == [2, 3] && run.are_concurrent(reading, answer);
                    Verdict::unless((!is_so).then_some(reading.max(answer)))
                }
                None => Verdict::Undecided,
            }
        },
    },
    Claim {
        id: "sorted-by-number",
        says: say!("claim.crossed-letters.sorted-by-number"),
        scope: Scope::EveryRun,
        check: |run| Verdict::unless(first_effect_matching(run, |cause, effect| cause >= effect)),
    },
];

/// Searches the pairs of events in which one (the cause) happened before the other (the effect). Returns the
/// first effect for which `is_so(cause, effect)` is true. Each event is passed as
/// `(Lamport timestamp, node)`.
fn first_effect_matching(
    run: &Evidence<'_>,
    is_so: impl Fn((u64, NodeId), (u64, NodeId)) -> bool,
) -> Option<EventId> {
    let place = |event| (run.causality().lamport(event), run.trace().node(event));
    let has_one = |&effect: &EventId| {
        let before = run.trace().events().take(effect.index());
        before.into_iter().any(|cause| run.is_before(cause, effect) && is_so(place(cause), place(effect)))
    };
    run.trace().events().find(has_one)
}

/// Returns the send events of Alice's and Bob's letters. Each is `None` until that letter is sent.
fn letters(run: &Evidence<'_>) -> (Option<EventId>, Option<EventId>) {
    let by = |writer| sends(run, LETTER).find(|&event| run.trace().node(event) == writer);
    (by(ALICE), by(BOB))
}

/// Returns all send events labelled `label`.
fn sends<'a>(run: &Evidence<'a>, label: &'static str) -> impl Iterator<Item = EventId> + use<'a> {
    let trace = run.trace();
    let is_one =
        move |&event: &EventId| trace.kind(event) == EventKind::Send && trace.label_word(event) == label;
    trace.events().filter(is_one)
}

/// Returns the first receive event of the message sent at `send`.
fn arrival(run: &Evidence<'_>, send: EventId) -> Option<EventId> {
    run.trace().message(send).and_then(|message| run.trace().first_arrival(message))
}
