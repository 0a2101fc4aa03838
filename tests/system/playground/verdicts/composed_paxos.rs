//! Tests Paxos in composed runs: from an empty start, with five acceptors, and with lost or edited disks.

use lightcone_app::Msg;
use lightcone_app::picture::PictureCache;
use lightcone_course::protocols;
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_diagram::{Theme, svg};
use lightcone_engine::base::NodeId;

use super::headlines::{Ended, visit};

const EMPTY: &str = "protocol.workload = empty";
const ROME_IS_CHOSEN: &str = "A majority accepted Rome in ballot 1, so Rome is chosen.";

/// An acceptor's promised ballot, accepted ballot and value, which is 1 for Rome and 2 for Oslo.
type Disk = [u64; 3];

fn ended(set: &str) -> Ended {
    Ended::try_new("paxos", set).unwrap_or_else(|why| panic!("{set}: {why}"))
}

/// Returns the dials that give these disks to the acceptors, in order.
fn dials(disks: &[Disk]) -> Vec<(String, String)> {
    let mut dials = Vec::new();
    for (node, disk) in ["Vega", "Lyra", "Orion", "Draco", "Hydra"].into_iter().zip(disks) {
        for (field, value) in ["promised", "accepted", "value"].into_iter().zip(disk) {
            dials.push((format!("start.{node}.{field}"), value.to_string()));
        }
    }
    dials.push(("paxos.acceptors".to_owned(), disks.len().to_string()));
    dials
}

fn run_from(disks: &[Disk]) -> RunSpec {
    let dials = dials(disks);
    let dials = Vec::from_iter(dials.iter().map(|(name, value)| (name.as_str(), value.as_str())));
    protocols::load("paxos").unwrap().run.spec.clone().with_dials(&dials).unwrap()
}

fn ended_from(disks: &[Disk], set: &str) -> Ended {
    let dials = Vec::from_iter(dials(disks).iter().map(|(name, value)| format!("{name} = {value}")));
    ended(&format!("{}; {set}", dials.join("; ")))
}

#[test]
fn scenarios_mark_each_choice_once() {
    for (scenario, marks) in [
        ("bo-adopts-rome", &["Rome is chosen"][..]),
        ("promises-ignored", &["Oslo is chosen", "Rome is chosen"]),
    ] {
        let model = visit(&format!("#home/paxos/scenario={scenario}"));
        let stage = PictureCache::default().stage(&model, &model.lab_view((1096.0, 420.0)), 0.0);
        let mut labels = Vec::from_iter(stage.picture.labels.iter().map(|it| it.text.as_str()));
        labels.retain(|it| it.ends_with("is chosen"));
        labels.sort_unstable();
        assert_eq!(labels, marks, "{scenario}");
    }
}

#[test]
fn proposer_of_an_empty_run_waits_until_it_is_told_to_propose() {
    let idle = ended(&format!("{EMPTY}; at 1 s crash Bo; at 2 s restart Bo; at 5 s crash Vega"));
    assert_eq!((idle.count("Prepare"), idle.properties[1].verdict), (0, Verdict::Undecided));
    assert_eq!(idle.text(), "no running proposer has proposed yet");

    let alone = ended(&format!("{EMPTY}; at 0.1 s propose at Ann"));
    assert_eq!((alone.count("wants Oslo"), alone.text().as_str()), (0, ROME_IS_CHOSEN));

    let restarted =
        ended(&format!("{EMPTY}; at 0.1 s propose at Bo; at 0.2 s crash Bo; at 0.4 s restart Bo"));
    assert_eq!(restarted.text(), "A majority accepted Oslo in ballot 4, so Oslo is chosen.");
}

#[test]
fn proposer_can_time_out_only_while_it_waits() {
    let protocol = protocols::load("paxos").unwrap();
    let labels = |set: &str| {
        Vec::from_iter(protocol.offers(&ended(set).engine, NodeId(0)).into_iter().map(|it| it.label))
    };
    assert_eq!(labels(EMPTY), ["Propose Rome"]);
    assert_eq!(labels("at 0 s crash Vega; at 0 s crash Lyra"), ["Propose Rome", "Time out"]);
    let forced = ended(&format!("{EMPTY}; at 0.1 s propose at Ann; at 0.11 s timeout Ann"));
    // Each of the six copies is sent and received.
    assert_eq!((forced.count("Prepare"), forced.text().as_str()), (12, ROME_IS_CHOSEN));
}

#[test]
fn five_acceptors_survive_two_crashes_but_not_three() {
    let two = "paxos.acceptors = 5; at 0 s crash Vega; at 0 s crash Hydra";
    assert_eq!(ended(two).count("learns Rome"), 2);
    assert_eq!(
        ended(&format!("{two}; at 0 s crash Draco")).text(),
        "Ann cannot reach a majority (3 of 5 acceptors), because Vega, Draco and Hydra crashed"
    );
}

#[test]
fn picture_has_the_acceptors_of_the_run() {
    for (choice, acceptors) in [(0, 3), (1, 5)] {
        let mut model = visit("#home/paxos/view=picture");
        model.dispatch(Msg::Dial("paxos.acceptors".to_owned(), choice));
        let picture = PictureCache::default().instrument(&model, (1096.0, 420.0)).unwrap().unwrap();
        let text = svg::write(&picture.drawing, Theme::Light);
        let names = ["Vega", "Lyra", "Orion", "Draco", "Hydra"];
        assert_eq!(names.iter().filter(|name| text.contains(**name)).count(), acceptors);
    }
}

#[test]
fn violation_names_what_the_wiped_acceptor_forgot() {
    // Only Lyra is in reach of both proposers.
    let split =
        format!("{EMPTY}; at 0 s cut Ann from Orion; at 0 s cut Bo from Vega; at 0.1 s propose at Ann");
    for (set, clause) in [
        (
            "at 0.6 s crash Lyra; at 0.7 s wipe Lyra; at 0.8 s propose at Bo",
            "Rome was chosen in ballot 1, and Oslo in ballot 2, because Lyra lost its disk, and forgot that it had \
             accepted Rome",
        ),
        (
            "at 0.2 s propose at Bo; at 0.33 s crash Lyra; at 0.36 s wipe Lyra",
            "Rome was chosen in ballot 1, and Oslo in ballot 2, because Lyra lost its disk, and forgot its promise \
             for ballot 2",
        ),
    ] {
        let ended = ended(&format!("{split}; {set}"));
        assert_eq!((ended.text().as_str(), ended.properties[0].detail.as_str()), (clause, clause));
        assert!(
            !self::ended(&format!("{split}; {}", set.replace("wipe", "restart"))).violates("paxos-agreement")
        );
    }
}

#[test]
fn wipe_is_not_blamed_for_a_careless_proposer() {
    assert_eq!(
        ended("at 0 s careless at Bo; at 0.55 s crash Lyra; at 0.58 s wipe Lyra").text(),
        "Rome was chosen in ballot 1, and Oslo in ballot 2, because Bo ignored the value that the promises reported"
    );
}

#[test]
fn proposer_is_blamed_only_for_the_struck_rule_that_makes_it_ignore_a_value() {
    let choices = "Rome was chosen in ballot 1, and Oslo in ballot 2";
    assert_eq!(
        ended("without.adopt = on").text(),
        format!("{choices}, because Bo ignored the value that the promises reported")
    );
    // Lyra's promise reports Rome, but arrives after Bo has picked his value.
    assert_eq!(ended("without.majority = on; drop send \"Accept\" at Ann").text(), choices);
}

#[test]
fn given_acceptances_count_and_proposers_start_above_them() {
    let disks = [[4, 4, 2], [6, 4, 2], [0, 0, 1]];
    let ended = ended_from(&disks, &format!("{EMPTY}; at 0.1 s propose at Ann"));
    assert_eq!(ended.engine.memory(NodeId(0)).unwrap()["disk"]["ballot"], 7);
    assert_eq!(
        ended.text(),
        "Ann wanted Rome, but adopted Oslo because a promise reported it. Oslo is chosen."
    );
    assert!(protocols::load("paxos").unwrap().landmarks(&run_from(&disks), &ended.engine).is_empty());

    let wiped = "at 0 s crash Vega; at 0 s crash Lyra; at 0.05 s wipe Lyra";
    assert_eq!(
        ended_from(&disks, wiped).text(),
        "Oslo was chosen in ballot 4, and Rome in ballot 7, because Lyra lost its disk, and forgot that it had \
         accepted Oslo"
    );
    assert_eq!(
        ended_from(&[[1, 1, 1], [2, 1, 1], [2, 2, 2]], "at 0 s crash Vega").text(),
        "Rome was chosen in ballot 1, and Oslo in ballot 3, because the run started from an impossible state, in \
         which Orion had accepted Oslo in ballot 2"
    );
}

#[test]
fn impossible_start_names_its_rule() {
    let protocol = protocols::load("paxos").unwrap();
    let rule = |disks: &[Disk]| protocol.impossible_start(&run_from(disks)).unwrap_or_default();
    assert_eq!(rule(&[[2, 1, 1], [2, 2, 1], [0, 0, 2]]), "");
    assert_eq!(rule(&[[1, 1, 1], [2, 0, 1], [2, 2, 2]]), "");
    assert_eq!(
        rule(&[[2, 0, 1], [1, 2, 1], [2, 0, 1]]),
        "An acceptor's promise is never below its accepted ballot, but Lyra has accepted ballot 2 without promising it."
    );
    assert_eq!(
        rule(&[[3, 3, 1], [3, 0, 1], [3, 3, 2]]),
        "Each ballot has only one value, but ballot 3 has both Rome and Oslo."
    );
    assert_eq!(
        rule(&[[2, 2, 2], [3, 0, 1], [1, 0, 1], [0, 0, 1], [0, 0, 1]]),
        "A ballot is accepted only after a majority has promised it, but fewer than 3 acceptors have promised ballot \
         2 or a higher one."
    );
    assert_eq!(
        rule(&[[1, 1, 1], [2, 1, 1], [2, 2, 2]]),
        "Once a value is chosen, every higher ballot repeats it, but Rome was chosen in ballot 1, and Orion has \
         accepted Oslo in ballot 2."
    );
}

#[test]
#[ignore = "slow"]
fn only_an_impossible_start_leads_to_two_choices() {
    let protocol = protocols::load("paxos").unwrap();
    let states = [[2, 0, 1], [2, 1, 1], [2, 1, 2], [2, 2, 1], [2, 2, 2]];
    let mut violations = 0;
    for index in 0..125 {
        let disks = [1, 5, 25].map(|place| states[index / place % 5]);
        let run = run_from(&disks);
        let outcome = protocol.outcome(&run);
        if outcome.properties[0].is_violated() {
            let cause = protocol.explanation(&outcome.properties[0], &run, outcome.engine()).unwrap();
            assert!(
                cause.contains("impossible state") && protocol.impossible_start(&run).is_some(),
                "{disks:?}"
            );
            violations += 1;
        }
    }
    assert!(violations > 0);
}
