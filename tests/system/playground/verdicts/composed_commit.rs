//! Tests two-phase commit in composed runs: from an empty start, with forced timeouts, and with lost disks.

use lightcone_course::protocols;
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::NodeId;

use super::headlines::Ended;

const EMPTY: &str = "protocol.workload = empty";

fn ended(set: &str) -> Ended {
    Ended::try_new("two-phase-commit", set).unwrap_or_else(|why| panic!("{set}: {why}"))
}

#[test]
fn termination_waits_only_after_begin() {
    let idle = ended(EMPTY);
    assert_eq!((idle.count("stays"), idle.properties[2].verdict), (0, Verdict::Undecided));
    assert_eq!(idle.text(), "the transaction has not begun");
    let begun = ended(&format!("{EMPTY}; at 0.1 s begin at C"));
    assert_eq!(begun.text(), "Every participant voted yes, so the transaction commits.");
}

#[test]
fn coordinator_can_begin_again_only_without_its_disk() {
    let protocol = protocols::load("two-phase-commit").unwrap();
    let labels =
        |set| Vec::from_iter(protocol.offers(&ended(set).engine, NodeId(0)).into_iter().map(|it| it.label));
    assert_eq!(labels(EMPTY), ["Begin"]);
    assert!(!labels("at 1 s crash C; at 1.1 s restart C").contains(&"Begin".to_owned()));
    assert_eq!(labels("at 1 s crash C; at 1.1 s wipe C"), ["Begin"]);
}

#[test]
fn forced_timeouts_abort_safely() {
    assert_eq!(
        ended("at 0.21 s timeout C").text(),
        "The transaction aborts, because the coordinator timed out waiting for a vote: the timeout was forced to \
         expire."
    );
    let late = ended("delay send \"can you?\" at C by 0.7 s").text();
    assert!(late.ends_with("Coordinator's “prepare” to Vega was late."), "{late}");
    assert_eq!(ended("at 0.1 s timeout P2").text(), "The transaction aborts, because Lyra voted no.");
}

#[test]
fn headlines_name_what_a_struck_safeguard_allowed() {
    for (set, headline) in [
        (
            "without.log-vote = on; at 0.3 s crash P1; at 0.4 s crash C; at 0.5 s restart P1",
            "Vega aborted while Coordinator committed, because Vega had not logged its yes vote, and forgot it in a \
             crash",
        ),
        (
            "without.log-decision = on; at 0.5 s crash C; at 0.6 s restart C",
            "Coordinator committed and later aborted, because it had not logged its first decision, and forgot it in \
             a crash",
        ),
        (
            "without.no-after-abort = on; at 0.1 s timeout P2",
            "Lyra aborted while Coordinator committed, because Lyra voted yes after it had aborted",
        ),
        (
            "without.abort-on-restart = on; at 0.3 s crash C; at 0.5 s restart C",
            "the coordinator has restarted but not decided, and Vega, Lyra and Orion voted yes and cannot decide alone",
        ),
    ] {
        assert_eq!(ended(set).text(), headline, "{set}");
    }
}

#[test]
fn headlines_name_what_a_wiped_node_forgot() {
    for (set, headline) in [
        (
            "at 0.5 s crash C; at 0.6 s wipe C; at 0.7 s begin at C; at 0.71 s timeout C",
            "Coordinator committed and later aborted, because it lost its disk, and forgot its first decision",
        ),
        (
            "at 0.21 s timeout C; at 0.5 s crash C; at 0.6 s wipe C; at 0.7 s begin at C",
            "Coordinator aborted and later committed, because it lost its disk, and forgot its first decision",
        ),
        (
            "at 0.365 s crash C; at 0.5 s wipe C",
            "the coordinator lost its disk and forgot the transaction, and Vega, Lyra and Orion voted yes and \
             cannot decide alone",
        ),
        (
            "at 0.6 s crash P1; at 0.7 s wipe P1",
            "Vega aborted while Coordinator committed, because Vega lost its disk, and forgot that it had voted yes",
        ),
        (
            "in-doubt.doubt = give-up; at 0.6 s crash P1; at 0.7 s wipe P1",
            "Vega aborted while Coordinator committed, because Vega lost its disk, and forgot that it had voted yes",
        ),
        (
            "at 0.05 s timeout P1; at 0.1 s crash P1; at 0.15 s wipe P1",
            "Vega aborted while Coordinator committed, because Vega lost its disk, forgot that it had aborted, and \
             voted yes",
        ),
        (
            "in-doubt.doubt = ask; at 0.3 s crash C; at 0.4 s crash P1; at 0.5 s wipe P1",
            "The transaction aborts, because Vega lost its disk, and forgot that it had voted yes. A participant \
             told those that asked.",
        ),
    ] {
        assert_eq!(ended(set).text(), headline, "{set}");
    }
}
