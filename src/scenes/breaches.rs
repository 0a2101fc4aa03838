//! The claims of which the picture says in a few words where they break. The words stand in the catalogue, by the same names.
//!
//! A claim that is missing here is broken without a word in the picture; the page's list of findings has them all. Must not
//! know how it is drawn.

use super::{Finding, Scene, Verdict};
use crate::base::EventId;
use crate::sim::Trace;
use crate::words::text;

/// A claim whose breach has words.
#[derive(Clone, Copy, Debug)]
pub struct Breach {
    /// The scene and the claim, by their ids: `thruster.burns-once`. It is the name of the words as well.
    pub name: &'static str,
    /// The words.
    pub says: &'static str,
    /// Whether it contradicts the event before in which the same node did the same.
    pub is_again: bool,
}

const fn breach(name: &'static str) -> Breach {
    Breach { name, says: text(name), is_again: false }
}

const fn again(name: &'static str) -> Breach {
    Breach { is_again: true, ..breach(name) }
}

/// All of them, in teaching order.
pub static ALL: &[Breach] = &[
    breach("telemetry.none-carried-out"),
    breach("timeouts.trusted-before"),
    breach("timeouts.settles"),
    breach("addresses.a-after-second-move"),
    breach("addresses.b-after-first-move"),
    breach("versions.noted-as-meant"),
    breach("calls.naive-ends"),
    breach("fallacies.gets-everything"),
    again("fallacies.pays-once"),
    breach("code-review.gets-everything"),
    again("code-review.pays-once"),
    breach("code-review.comes-at-once"),
    again("thruster.burns-once"),
    breach("thruster.all-done"),
    again("delivery.applied-once"),
    breach("real-causes.no-false-takeover"),
    breach("real-causes.never-both-off"),
    breach("circuit.none-late"),
    breach("herd.spread-out"),
    breach("two-generals.both-or-neither"),
    breach("stopwatch.never-negative"),
    breach("stopwatch.faster-way"),
    breach("stopwatch.gives-up-in-time"),
    breach("stopwatch.dates-agree"),
    breach("last-write-wins.causes-kept"),
    breach("last-write-wins.unseen-kept"),
    breach("inquiry.could-not-know"),
    breach("phone-call.in-order"),
    breach("ghost.none-lost"),
    breach("clock-sync.wall-order"),
    breach("antarctica.no-order-undone"),
    breach("antarctica.leader-stays"),
    breach("deposed.no-stale-read"),
    breach("two-questions.all-answered"),
    breach("two-questions.linearizable"),
    breach("two-questions.writes-kept"),
    breach("promises.monotonic-reads"),
    breach("promises.linearizable"),
    breach("models.honest"),
    breach("models.agree"),
    breach("traitor.obeyed"),
    breach("traitor.same"),
    breach("in-doubt.together"),
    breach("vendor.linearizable"),
    breach("answer-first.causes-first"),
    breach("answer-first.waits-briefly"),
    breach("audit.adds-up"),
    breach("clock-sync.lamport-order"),
];

/// An event that breaks a claim, the one that it contradicts, and what is said of them.
pub type Broken = (EventId, Option<EventId>, &'static str);

/// The events of a run that break a claim and have words here, each once.
pub fn broken(scene: &Scene, findings: &[Finding], trace: &Trace) -> Vec<Broken> {
    let mut all: Vec<Broken> = Vec::new();
    for finding in findings {
        let Verdict::Broken(Some(event)) = finding.verdict else { continue };
        let is_it = |breach: &&Breach| breach.name.split_once('.') == Some((scene.id, finding.claim.id));
        if let Some(breach) = ALL.iter().find(is_it)
            && all.iter().all(|(other, _, _)| *other != event)
        {
            all.push((event, before(trace, event).filter(|_| breach.is_again), breach.says));
        }
    }
    all
}

/// The last event before this one in which its node did the same.
fn before(trace: &Trace, event: EventId) -> Option<EventId> {
    let same =
        |event| (trace.node(event), trace.kind(event), trace.label_word(event), trace.label_number(event));
    let earlier = std::iter::successors(trace.previous(event), |&event| trace.previous(event));
    earlier.into_iter().find(|&other| same(other) == same(event))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::{RunSpec, find};

    #[test]
    fn every_breach_is_of_a_claim() {
        for breach in ALL {
            let (scene, claim) = breach.name.split_once('.').expect("a scene and its claim");
            assert!(find(scene).expect("a scene").claim(claim).is_some(), "{breach:?}");
        }
    }

    #[test]
    fn the_second_burn_stands_against_the_first() {
        let spec = RunSpec::of(find("thruster").expect("a scene"));
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        let found = broken(spec.scene, &spec.findings(&engine, true), engine.trace());
        let [(event, Some(against), says)] = found[..] else { panic!("{found:?}") };
        assert_eq!(says, "one command, two burns");
        let label = |event| engine.trace().label(event);
        assert_eq!((label(event), label(against)), ("burned 1".to_owned(), "burned 1".to_owned()));
        assert!(against < event);
    }
}
