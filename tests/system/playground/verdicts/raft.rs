//! Tests Raft's verdicts and headlines in composed runs: elections by hand, edited disks and lost disks.

use lightcone_course::protocols::{self, Property};
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::base::{Cause, Chance, NodeId, Seed};
use lightcone_engine::sim::Act;
use lightcone_programs::raft::Server;

use super::headlines::Ended;

const RUNS: u64 = 100;

const EMPTY: &str = "protocol.workload = empty; raft.elections = by-hand";

/// The top row of Figure 7 of the Raft paper, and the followers (a), (b), (d) and (e).
const FIGURE_7: &str = "7:1114455666 7:111445566 7:1114 7:111445566677 7:1114444";

/// Returns the settings for disks that are written as `TERM:LOG` or `TERM:LOG:VOTE`, one for each server.
fn disks(servers: &str) -> String {
    let mut sets = vec![format!("raft.nodes = {}", servers.split(' ').count())];
    for (server, nth) in servers.split(' ').zip(1..) {
        let fields = ["term", "log", "vote"].iter().zip(server.split(':'));
        sets.extend(fields.map(|(field, value)| format!("start.S{nth}.{field} = {value}")));
    }
    sets.join("; ")
}

fn prepared(set: &str) -> Ended {
    Ended::try_new("raft", set).unwrap_or_else(|why| panic!("{set}: {why}"))
}

fn empty(set: &str) -> Ended {
    prepared(&format!("{EMPTY}; {set}"))
}

fn spec(set: &str) -> RunSpec {
    let dials = Vec::from_iter(set.split("; ").map(|it| it.split_once(" = ").unwrap()));
    protocols::load("raft").unwrap().run.spec.clone().with_dials(&dials).unwrap()
}

/// Returns the term of a server and those of its entries.
fn terms(ended: &Ended, server: u16) -> (u32, String) {
    let server = ended.engine.program::<Server>(NodeId(server)).unwrap();
    (server.term(), server.log().iter().map(|entry| entry.term.to_string()).collect())
}

#[track_caller]
fn assert_progress(ended: &Ended, verdict: Verdict, text: &str) {
    assert_eq!((ended.properties[2].verdict, ended.text().as_str()), (verdict, text));
}

#[test]
fn empty_run_awaits_a_first_timeout_even_with_a_waiting_client() {
    for set in ["seed = 1", "at 100 ms write 1 at C1; at 9 s crash S2; at 9 s crash S3"] {
        assert_progress(
            &empty(set),
            Verdict::Undecided,
            "no server has timed out yet, so there is no leader",
        );
    }
}

#[test]
fn client_finds_whichever_server_wins() {
    let ended = empty("raft.nodes = 5; at 100 ms timeout S4; at 1 s write 1 at C1");
    assert_progress(&ended, Verdict::Holds, "Draco leads, and the write x=1 is committed.");
    assert_eq!(empty("at 100 ms write 1 at C1; at 1 s timeout S3").count("wrote"), 1);
}

#[test]
fn progress_is_blocked_only_if_no_timeout_could_help() {
    let crash = "at 100 ms timeout S1; at 1 s crash S1";
    let waits = "there is no leader, and the next election begins only when you make a server time out";
    assert_progress(&empty(crash), Verdict::Undecided, waits);
    let blocked = "no server can reach a majority (2 of 3) to win an election, because Vega and Lyra crashed";
    assert_progress(&empty(&format!("{crash}; at 1 s crash S2")), Verdict::Broken(None), blocked);
}

#[test]
fn only_a_server_that_does_not_lead_can_time_out() {
    let (protocol, ended) = (protocols::load("raft").unwrap(), empty("at 100 ms timeout S1"));
    let acts =
        |node| Vec::from_iter(protocol.offers(&ended.engine, NodeId(node)).into_iter().map(|it| it.act));
    assert_eq!([acts(0), acts(1)], [vec![], vec![Act::Timeout(NodeId(1))]]);
    assert_eq!(acts(3), [Act::Order { node: NodeId(3), what: "write".to_owned(), number: 1 }]);
}

#[test]
fn split_vote_names_each_candidates_voters_and_ends_with_the_next_timeout() {
    let split = "raft.nodes = 5; at 0 s crash S5; at 0 s cut S2 to S3; at 0 s cut S1 to S4; at 100 ms timeout S1; \
                 at 100 ms timeout S2";
    assert_progress(
        &empty(split),
        Verdict::Undecided,
        "the vote in term 1 is split, and a leader needs 3 votes. Vega got 2, from itself and Orion. Lyra got 2, \
         from itself and Draco",
    );
    assert_progress(
        &empty(&format!("{split}; at 1 s heal; at 1 s timeout S3")),
        Verdict::Holds,
        "Orion leads term 2, with votes from itself, Vega, Lyra and Draco. No answer has come from Cygnus.",
    );
}

#[test]
fn votes_for_a_candidate_that_has_crashed_come_too_late() {
    let ended = empty("at 100 ms timeout S1; at 110 ms crash S1; at 115 ms restart S1");
    let late = "Vega got its majority for term 1 too late, having crashed or stepped down";
    assert_progress(&ended, Verdict::Undecided, late);
}

#[test]
fn figure_7_elects_the_top_row_against_the_most_up_to_date_log() {
    let ended = empty(&format!("{}; at 100 ms timeout S1", disks(FIGURE_7)));
    assert_progress(
        &ended,
        Verdict::Holds,
        "Vega leads term 8, with votes from itself, Lyra, Orion and Cygnus. Draco refused, because Vega's log was \
         less up to date.",
    );
    for server in 0..5 {
        assert_eq!(terms(&ended, server), (8, "11144556668".to_owned()));
    }
}

#[test]
fn figure_7_refuses_a_candidate_whose_log_is_behind() {
    assert_progress(
        &empty(&format!("{}; at 100 ms timeout S5", disks(FIGURE_7))),
        Verdict::Undecided,
        "Cygnus got 2 of the 3 votes that it needs in term 8, from itself and Orion. Vega, Lyra and Draco refused, \
         because Cygnus's log was less up to date",
    );
}

#[test]
fn refusals_name_an_edited_vote_a_later_term_and_a_trusted_leader() {
    assert_eq!(
        empty(&format!("{}; at 100 ms timeout S1", disks("1:0 2:0:3 3:0"))).text(),
        "Vega got 1 of the 2 votes that it needs in term 2, from itself. Lyra refused, having already voted for Orion. \
         Orion refused, having already reached term 3"
    );
    assert_eq!(
        empty("raft.pre-vote = on; at 100 ms timeout S1; at 1 s timeout S2").text(),
        "Vega still leads: Lyra got 1 of the 2 pre-votes that it needs to start term 2, from itself. Vega and Orion \
         refused, still trusting a leader."
    );
}

#[test]
fn wiped_voter_elects_two_leaders_in_one_term() {
    let run = |repair| {
        empty(&format!(
            "at 0 s isolate S3; at 100 ms timeout S1; at 200 ms heal; at 200 ms isolate S1; at 210 ms crash S2; \
             at 220 ms {repair} S2; at 230 ms timeout S3"
        ))
    };
    assert!(run("wipe").violates("election-safety") && !run("restart").violates("election-safety"));
    assert_eq!(
        run("wipe").text(),
        "Vega and Orion both won term 1, because Lyra restarted without a disk, forgot its vote for Vega, and voted again"
    );
}

#[test]
fn wiped_follower_loses_a_committed_entry() {
    let run = |repair| {
        prepared(&format!(
            "at 300 ms isolate S3; at 700 ms crash S1; at 700 ms crash S2; at 710 ms {repair} S2; at 720 ms heal; \
             at 730 ms timeout S3"
        ))
    };
    assert!(run("wipe").violates("state-machine-safety") && !run("restart").violates("state-machine-safety"));
    assert_eq!(
        run("wipe").text(),
        "Lyra lost the committed entry 2 by restarting without a disk, so Orion applied another there. Orion now leads \
         without the acknowledged write x=1"
    );
}

#[test]
fn wiped_follower_copies_the_log_again_and_starts_no_early_election() {
    let ended = prepared("at 1 s crash S3; at 1.1 s wipe S3");
    assert_eq!(
        ended.text(),
        "Vega leads. Orion restarted without a disk, and has copied the leader's whole log."
    );
    let ended = prepared("at 700 ms timeout S2; at 961 ms crash S1; at 962 ms wipe S1");
    assert_eq!((ended.count("leads"), ended.count("refused")), (2, 0));
}

#[test]
fn server_that_wins_its_own_term_again_is_one_leader_but_has_lost_the_write() {
    let wipes = ["S1", "S2", "S3"].map(|it| format!("at 1 s crash {it}; at 1 s wipe {it}")).join("; ");
    let ended = empty(&format!("at 100 ms timeout S1; at 300 ms write 1 at C1; {wipes}; at 2 s timeout S1"));
    assert_eq!(
        ended.text(),
        "Vega leads without the acknowledged write x=1, after Vega, Lyra and Orion restarted without a disk. No server \
         has applied another entry in its place yet."
    );
}

#[test]
fn leader_is_not_deposed_by_a_term_that_everyone_has_forgotten() {
    let wipes = ["S1", "S2", "S3"].map(|it| format!("at 1 s crash {it}; at 1 s wipe {it}")).join("; ");
    let ended = empty(&format!("at 100 ms timeout S1; at 500 ms timeout S2; {wipes}; at 2 s timeout S1"));
    assert_progress(&ended, Verdict::Holds, "Vega leads term 1, with votes from itself, Lyra and Orion.");
}

#[test]
fn edited_and_preset_disks_survive_a_crash_but_not_a_wipe() {
    for (start, log) in [(disks("2:112 2:1 2:1"), "112"), ("raft.logs = uneven".to_owned(), "111")] {
        let after = |repair| terms(&empty(&format!("{start}; at 1 s crash S1; at 2 s {repair} S1")), 0);
        assert_eq!([after("restart"), after("wipe")], [(2, log.to_owned()), (0, String::new())]);
    }
}

#[test]
fn edited_disk_is_on_the_card_at_time_zero() {
    let card = spec(&disks("3:123456789999999999:2 3:0 3:0")).start().card_of(NodeId(0));
    let rows = format!("{:?}", card.rows);
    assert!(rows.contains("3 · follower") && rows.contains("Lyra"), "{rows}");
    assert_eq!(rows.matches("x=9").count(), 10);
}

#[test]
fn impossible_disks_get_the_rule_that_they_break() {
    const UNELECTABLE: &str = "Lyra's entry 2 has term 3, but that term's leader could not have won 2 votes. All but 1 of \
         the servers have a more up-to-date log than it had, or cannot have voted for it in that term.";
    let protocol = protocols::load("raft").unwrap();
    for (servers, expected) in [
        (FIGURE_7, ""),
        ("3:12 3:12 3:1 3:1 3:13:5", ""),
        (
            "3:1 3:1321 3:1",
            "Terms never fall along a log, but Lyra's entry 3 has term 2, after an entry of term 3.",
        ),
        ("2:1 2:1 1:12", "but Orion is in term 1, and its entry 2 has term 2."),
        ("3:113 3:123 3:1", "but Vega and Lyra share entry 3 (term 3), and differ at index 2."),
        ("2:112 2:12 2:1", "but term 2 begins at index 2 in Lyra's log, and at index 3 in Vega's."),
        ("1:1 2:12 1:1", "but Lyra's entry 2 has term 2, which no server other than Lyra has reached."),
        ("2:0:3 1:0 1:0", "but Vega has voted for Orion in term 2, and Orion is in term 1."),
        ("3:122 3:13 3:122", UNELECTABLE),
        ("4:122 3:13 3:122", UNELECTABLE),
        ("3:1:1 3:13 3:1:1", UNELECTABLE),
        ("3:122 3:13 3:1", ""),
        // Vega has won term 4, and sent its log to Orion.
        ("4:122 3:13 4:122", ""),
    ] {
        let sentence = protocol.impossible_start(&spec(&disks(servers))).unwrap_or_default();
        assert!(
            sentence.ends_with(expected) && sentence.is_empty() == expected.is_empty(),
            "{servers}: {sentence}"
        );
    }
}

#[test]
fn violation_after_an_impossible_start_names_the_start() {
    assert_eq!(
        empty(&format!("{}; at 100 ms timeout S1", disks("3:113 3:123 3:113"))).text(),
        "entry 2 was committed as x=1 (term 1), but Lyra applied x=2 (term 2), because the run began with logs that \
         Raft cannot produce"
    );
}

#[test]
fn disk_of_an_absent_server_and_a_vote_for_it_are_ignored() {
    let run = spec("start.S5.log = 1; start.S1.term = 1; start.S1.vote = 5");
    assert!(!format!("{:?}", run.start().card_of(NodeId(0)).rows).contains("Cygnus"));
    assert_eq!(protocols::load("raft").unwrap().impossible_start(&run), None);
}

#[test]
#[ignore = "slow"]
fn every_violation_after_random_disks_and_elections_has_a_cause() {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    for seed in 0..RUNS {
        let mut draw = Chance::new(Seed(seed), "test").draw("disks", cause);
        let logs = ["0", "1", "11", "12", "122", "13", "113", "123", "21"];
        let servers = [(); 3]
            .map(|()| format!("{}:{}:{}", draw.between(1, 4), logs[draw.below(9) as usize], draw.below(4)));
        let mut set = if seed % 2 == 0 { disks(&servers.join(" ")) } else { "seed = 1".to_owned() };
        let mut at = 0;
        for nth in 1..12 {
            let node = 1 + draw.below(3);
            at += [1, 15, 30, 100][draw.below(4) as usize];
            let act = match draw.below(6) {
                0 | 1 => format!("crash S{node}; at {at} ms wipe S{node}"),
                2 => format!("write {nth} at C1"),
                _ => format!("timeout S{node}"),
            };
            set = format!("{set}; at {at} ms {act}");
        }
        let ended = empty(&set);
        let (text, is_violated) = (ended.text(), ended.properties.iter().any(Property::is_violated));
        assert!(!is_violated || text.contains("because") || text.contains("without a disk"), "{set}: {text}");
        assert!(!ended.properties[2].is_blocked || is_violated, "{set}: {text}");
    }
}
