//! Tests the interleaving search against a search that uses the full engine, and by replaying its
//! counterexamples.

use std::assert_matches;
use std::collections::{BTreeSet, VecDeque};

use lightcone_engine::sim::{Choice, Settings};
use lightcone_programs::commit::Participant;
use lightcone_programs::thruster::Thruster;

use super::*;
use crate::explore::search::{Outcome, Search};
use crate::scenes::{RunSpec, Verdict};

fn spec(scene: &str, dials: &[(&str, i64)]) -> RunSpec {
    let dials = dials.iter().map(|(name, value)| ((*name).to_owned(), *value)).collect();
    let held = lightcone_faults::ALL.iter().map(|fault| (fault.id.to_owned(), true)).collect();
    let settings = Settings { assume: held, dials };
    RunSpec::new(scene, None, settings, Tape::default()).expect("settings that fit")
}

/// Counts the states that the full engine reaches when any message, timer or script step may come next.
/// States are compared by the same data that the interleaving search uses.
fn reached_by_runs(spec: &RunSpec) -> usize {
    let state = |engine: &Engine, steps: usize| {
        let nodes = NodeId::first(engine.setup().nodes.len());
        let timers =
            |node| engine.timers(node).map(|(name, nth, _)| (name.to_owned(), nth)).collect::<BTreeSet<_>>();
        let payload = |packet: lightcone_engine::sim::InFlight| {
            (packet.name.from, packet.name.to, engine.trace().payload(packet.message).to_vec())
        };
        let mut messages: Vec<_> = engine.in_flight().into_iter().map(payload).collect();
        messages.sort();
        let nodes: Vec<_> =
            nodes.map(|node| (engine.memory(node).map(|it| it.to_string()), timers(node))).collect();
        (nodes, messages, steps)
    };
    let start = spec.start();
    let mut seen = BTreeSet::from([state(&start, 0)]);
    let mut open = VecDeque::from([(start, 0)]);
    while let Some((engine, steps)) = open.pop_front() {
        let choices = engine.choices().into_iter().map(|choice| match choice {
            Choice::Message(name) => Act::Choose(name),
            Choice::Timer(node) => Act::ChooseTimer(node),
        });
        for act in choices.chain([Act::ChooseScript]) {
            let (mut next, steps) = (engine.clone(), steps + usize::from(act == Act::ChooseScript));
            if next.act(&act).is_ok() && next.step().is_ok() && seen.insert(state(&next, steps)) {
                open.push_back((next, steps));
            }
        }
    }
    seen.len()
}

#[test]
fn search_visits_the_same_number_of_states_as_the_full_simulator() {
    for (scene, dials) in
        [("crossed-letters", &[][..]), ("thruster", &[("thruster.commands", 1), ("thruster.lost", 1)])]
    {
        let spec = spec(scene, dials);
        let orders = Orders::new(spec.setup(), Powers::default());
        let mut search = Search::new(&orders, |_| false, 1_000_000);
        assert_eq!(search.run(), Outcome::Complete);
        assert_eq!(search.states(), reached_by_runs(&spec), "{scene}");
        assert!(search.states() > 10, "{scene}");
    }
}

#[test]
fn counterexample_found_by_the_search_can_be_replayed_in_the_simulator() {
    let one = [("thruster.commands", 1), ("thruster.lost", 1)];
    let burns_twice = |orders: &Orders, moment: &Moment| {
        orders
            .node(moment, NodeId(1))
            .program::<Thruster>()
            .expect("a thruster")
            .is_some_and(|satellite| satellite.burns() > 1)
    };
    let mut spec = spec("thruster", &one);
    for powers in [Powers::default(), Powers { losses: 1, crashes: 0 }] {
        let orders = Orders::new(spec.setup(), powers);
        let outcome = Search::new(&orders, |moment| burns_twice(&orders, moment), 1_000_000).run();
        let Outcome::Bad(way) = outcome else { panic!("{outcome:?}") };
        // The steps are the command, its arrival, the timeout, the backoff and the arrival of the retry.
        assert_eq!(way.len(), 5, "{way:?}");
        spec.tape = orders.tape(&way).expect("it can come so in time");
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        let found = spec.findings(&engine, true);
        let finding = found.iter().find(|finding| finding.claim.id == "burns-once").expect("a claim");
        assert_matches!(finding.verdict, Verdict::Broken(_), "{:?}", finding.verdict);
    }
    // With persisted idempotency keys, the thruster burns at most once despite losses and crashes between
    // turns.
    let keys = self::spec("thruster", &[one[0], one[1], ("thruster.remedy", 1)]);
    let orders = Orders::new(keys.setup(), Powers { losses: 2, crashes: 2 });
    let mut search = Search::new(&orders, |moment| burns_twice(&orders, moment), 1_000_000);
    assert_eq!(search.run(), Outcome::Complete);
    assert!(search.states() > 1_000, "{}", search.states());
    assert_eq!(orders.doubts().len(), 1, "its pauses are drawn: {:?}", orders.doubts());
}

/// Checks that a message that a program declares obsolete has no effect, and stays obsolete in all later
/// states.
#[test]
fn delivering_an_obsolete_message_never_has_an_effect() {
    let dials = [("thruster.commands", 2), ("thruster.lost", 1), ("thruster.remedy", 4)];
    let orders = Orders::new(spec("thruster", &dials).setup(), Powers { losses: 1, crashes: 1 });
    assert!(check_obsolete_messages(&orders, "thruster") > 100);
    let searched = crate::scenes::CATALOGUE.iter().filter_map(|entry| entry.every_order).map(|claim| {
        let run = claim.run(&spec(claim.scene, &[])).expect("its settings fit");
        check_obsolete_messages(
            &Orders::new(run.setup(), Powers { losses: claim.losses, crashes: claim.crashes }),
            claim.scene,
        )
    });
    assert!(searched.sum::<usize>() > 100);
}

/// Delivers obsolete messages to explored node states, and asserts that they have no effect. Returns the
/// number of deliveries checked.
fn check_obsolete_messages(orders: &Orders, scene: &str) -> usize {
    let _ = Search::new(orders, |_| false, 20_000).run();
    let tables = &mut *orders.tables.borrow_mut();
    // If replies carry round numbers, check only the pairs that the search encountered, because a reply
    // cannot precede its request.
    let met = tables.past.clone();
    let mut checked = 0;
    for (index, met) in met.iter().enumerate() {
        for message in
            (0..tables.messages.len() as u32).filter(|it| scene == "thruster" || met.contains(&(*it, true)))
        {
            let node = Arc::clone(&tables.nodes[index]);
            if tables.messages[message as usize].to != node.id() || !tables.is_past(index as u32, message) {
                continue;
            }
            let turn = node.message(&tables.messages[message as usize]);
            assert!(turn.sent.is_empty() && turn.node.state() == node.state(), "{scene}: {message}");
            for (input, end) in tables.turns[index].clone() {
                let next = tables.turn_results[end as usize].0;
                let is_alive = tables.nodes[next as usize].is_up();
                assert!(
                    !is_alive || tables.is_past(next, message),
                    "{scene}: {input:?} brings {message} back"
                );
            }
            checked += 1;
        }
    }
    checked
}

/// Returns whether one participant has committed while another has aborted.
fn participants_disagree(orders: &Orders, moment: &Moment) -> bool {
    let participant = |node| orders.node(moment, NodeId(node));
    let decided = [1, 2, 3]
        .map(|node| participant(node).program().expect("a participant").and_then(Participant::decided));
    decided.contains(&Some(true)) && decided.contains(&Some(false))
}

/// The state space of an atomic commit in which all participants have voted yes and then decide by consensus.
/// Each participant times out at most once, to keep the term numbers bounded.
struct Settling<'o> {
    orders: &'o Orders,
    /// The highest ID of a participant that may time out.
    last: u16,
    /// Whether the coordinator is treated as crashed once all participants have voted.
    is_gone: bool,
}

impl System for Settling<'_> {
    type State = Moment;
    type Choice = Step;

    fn start(&self) -> Moment {
        self.orders.start()
    }

    fn choices(&self, state: &Moment, choices: &mut Vec<Step>) {
        self.orders.choices(state, choices);
        let node = |id| self.orders.node(state, NodeId(id));
        let tried = |id| node(id).program().expect("a participant").map_or(0, Participant::tried);
        let has_voted = |id| {
            node(id).timers().len() > 0
                || node(id)
                    .program()
                    .expect("a participant")
                    .is_some_and(|it: &Participant| it.decided().is_some())
        };
        if ![1, 2, 3].into_iter().all(has_voted) {
            return choices.truncate(1);
        }
        let (is_gone, tables) = (self.is_gone || !node(0).is_up(), self.orders.tables.borrow());
        choices.retain(|choice| match choice {
            Step::Timer(id, _) => id.0 <= self.last && tried(id.0) == 0,
            // The coordinator never restarts, so messages to it are lost.
            Step::Deliver(message) => !is_gone || tables.messages[*message as usize].to != NodeId(0),
            _ => true,
        });
    }

    fn next(&self, state: &Moment, choice: &Step) -> Moment {
        self.orders.next(state, choice)
    }

    fn digest(&self, state: &Moment) -> u64 {
        self.orders.digest(state)
    }
}

/// Checks agreement in two cases: the coordinator is gone and two participants propose concurrently, or it
/// may crash at any time while one proposes. The combined case has 13,324,493 states and takes two minutes,
/// so it runs only if `LIGHTCONE_ALL_ORDERS` is set.
#[test]
fn participants_never_disagree_when_the_commit_is_decided_by_consensus() {
    let long = std::env::var_os("LIGHTCONE_ALL_ORDERS").map(|_| (4, 2, false));
    for (crash, last, is_gone) in [(2, 2, true), (4, 1, false)].into_iter().chain(long) {
        let spec = spec("in-doubt", &[("in-doubt.doubt", 3), ("in-doubt.crash", crash)]);
        let orders = Orders::new(spec.setup(), Powers::default());
        let settling = Settling { orders: &orders, last, is_gone };
        let mut search = Search::new(settling, |moment| participants_disagree(&orders, moment), 20_000_000);
        assert_eq!(search.run(), Outcome::Complete, "{crash}, {} states", search.states());
    }
}

/// Checks that participants disagree only if one aborts unilaterally. The coordinator may crash permanently
/// at any time after requesting votes, having sent its decision to none or only some of them.
#[test]
fn only_unilateral_abort_makes_participants_disagree() {
    for (doubt, crash, parts) in [(0, 2, false), (0, 4, false), (1, 2, false), (1, 4, false), (2, 4, true)] {
        let spec = spec("in-doubt", &[("in-doubt.doubt", doubt), ("in-doubt.crash", crash)]);
        let orders = Orders::new(spec.setup(), Powers::default());
        let mut search = Search::new(&orders, |moment| participants_disagree(&orders, moment), 400_000);
        match search.run() {
            Outcome::Bad(way) => assert!(parts, "{doubt}: {way:?}"),
            outcome => {
                assert_eq!((outcome, parts), (Outcome::Complete, false), "{doubt}, {}", search.states());
            }
        }
    }
}
