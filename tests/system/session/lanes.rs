//! Tests dragging, grouping and hiding lanes, and their effect on the event table. Also tests the inspector's
//! timestamp origins and its comparison of a node's beliefs with the facts.

use std::collections::BTreeSet;

use lightcone_app::screen::{self, Inspector};
use lightcone_app::{Model, Msg, Selection, Sight, ViewAs, ViewMsg};
use lightcone_course::scenes;
use lightcone_engine::base::{EventId, NodeId, WallReading};
use lightcone_engine::sim::{Act, EventKind};

use super::{ALICE, BOB, letters, steps};

fn look(model: &mut Model, change: ViewMsg) {
    model.dispatch(Msg::Look(change));
}

fn telemetry() -> Model {
    let mut model = Model::new(scenes::find("telemetry").expect("it exists"));
    model.dispatch(Msg::Lanes(Vec::new()));
    steps(&mut model, 60);
    model
}

#[test]
fn dragging_a_lane_past_several_others_is_one_undo_step() {
    let mut model = telemetry();
    let all: Vec<NodeId> = NodeId::first(model.trace().nodes()).collect();
    for onto in 1..all.len() {
        look(&mut model, ViewMsg::DragLane(all[0], all[onto]));
    }
    let mut expected = all[1..].to_vec();
    expected.push(all[0]);
    assert_eq!(model.view.lanes, expected);
    look(&mut model, ViewMsg::Undo);
    assert_eq!(model.view.lanes, Vec::new(), "one step back");
    look(&mut model, ViewMsg::DragLane(NodeId(999), all[1]));
    assert_eq!(model.view.lanes, Vec::new(), "there is no such lane");
}

#[test]
fn lanes_can_be_grouped_and_ungrouped() {
    let mut model = telemetry();
    let [a, b, c] = [0, 1, 2].map(NodeId);
    look(&mut model, ViewMsg::Join(b, a));
    look(&mut model, ViewMsg::Join(c, a));
    assert_eq!(model.view.look.groups, [vec![a, b, c]]);
    look(&mut model, ViewMsg::Join(a, a));
    assert_eq!(model.view.look.groups, [vec![a, b, c]]);
    look(&mut model, ViewMsg::Part(b));
    assert_eq!(model.view.look.groups, [vec![a, c]]);
    look(&mut model, ViewMsg::Part(a));
    assert!(model.view.look.groups.is_empty(), "a band of one is none");
    look(&mut model, ViewMsg::Undo);
    assert_eq!(model.view.look.groups, [vec![a, c]]);
}

#[test]
fn hiding_and_then_showing_a_lane_restores_its_position() {
    let mut model = telemetry();
    let all: Vec<NodeId> = NodeId::first(model.trace().nodes()).collect();
    model.dispatch(Msg::Lane(all[1], false));
    assert!(!model.view.lanes.contains(&all[1]));
    model.dispatch(Msg::Lane(all[1], true));
    assert_eq!(model.view.lanes, all);
    for node in &all {
        model.dispatch(Msg::Lane(*node, false));
    }
    assert_eq!(model.view.lanes, [all[all.len() - 1]]);
    assert!(model.status().contains("lane is the only one shown"), "{}", model.status());
}

#[test]
fn event_table_lists_only_events_of_visible_lanes() {
    let mut model = telemetry();
    let all = model.trace().len();
    assert_eq!((screen::events(&model, 0, all).all, screen::events(&model, 0, all).hidden), (all, 0));
    let check = |model: &Model, lanes: &BTreeSet<NodeId>| {
        let table = screen::events(model, 0, all);
        let expected: Vec<EventId> =
            model.trace().events().filter(|event| lanes.contains(&model.trace().node(*event))).collect();
        let listed: Vec<EventId> = table.rows.iter().map(|row| row.event).collect();
        assert_eq!(listed, expected);
        assert_eq!((table.all, table.hidden), (expected.len(), all - expected.len()));
        assert!(table.hidden > 0, "something is hidden");
    };
    let two = BTreeSet::from([NodeId(0), NodeId(2)]);
    model.dispatch(Msg::Lanes(two.iter().copied().collect()));
    check(&model, &two);
    model.dispatch(Msg::Lanes(Vec::new()));
    let one = NodeId(0);
    look(&mut model, ViewMsg::TalksWith(Some(one)));
    let mut talks = BTreeSet::from([one]);
    for message in model.trace().message_ids() {
        let ends = [model.trace().sender(message), model.trace().receiver(message)];
        if ends.contains(&one) {
            talks.extend(ends);
        }
    }
    if talks.len() < model.trace().nodes() {
        check(&model, &talks);
    }
    model.dispatch(Msg::ViewAs(ViewAs::Node(NodeId(2), Sight::Saw)));
    look(&mut model, ViewMsg::TalksWith(None));
    model.dispatch(Msg::Lanes(vec![one]));
    let table = screen::events(&model, 0, all);
    let trace = model.trace();
    let own: Vec<EventId> = trace.events().filter(|event| trace.node(*event) == NodeId(2)).collect();
    let listed: Vec<EventId> = table.rows.iter().map(|row| row.event).collect();
    assert_eq!(listed, own, "nothing of that lane is known, and whoever looks has a lane");
}

/// Checks the links on an event's timestamps in the inspector. A vector clock entry with the value n must
/// link to the nth event of that entry's node. Every linked cause must be in the selected event's causal
/// past.
#[test]
fn each_timestamp_entry_links_to_the_event_that_incremented_it() {
    let mut model = telemetry();
    let events: Vec<EventId> = model.trace().events().collect();
    let mut told = 0;
    for event in events {
        model.dispatch(Msg::Select(Selection::Event(event)));
        let Inspector::Event(view) = screen::inspector(&model) else { panic!("an event is selected") };
        let (trace, causality) = (model.trace(), model.causality());
        let row =
            |clock: &str| view.stamps.iter().find(|row| row.clock == clock).expect("a row for each clock");
        let vector = causality.vector(event);
        let expected: BTreeSet<EventId> = NodeId::first(trace.nodes())
            .filter(|node| vector[node.index()] > 0)
            .map(|node| {
                trace.events().filter(|e| trace.node(*e) == node).nth(vector[node.index()] as usize - 1)
            })
            .map(|found| found.expect("it happened"))
            .collect();
        let title = |id: &str| lightcone_engine::clocks::find(id).expect("a clock").title;
        let led: BTreeSet<EventId> = row(title("vector")).from.iter().map(|cause| cause.event).collect();
        assert_eq!(led, expected);
        let causes: Vec<EventId> = trace.causes(event).collect();
        let lamport = &row(title("lamport")).from;
        assert!(lamport.iter().all(|cause| causes.contains(&cause.event)));
        assert_eq!(lamport.is_empty(), causes.is_empty());
        if let Some(first) = lamport.first() {
            assert_eq!(
                causality.lamport(first.event) + 1,
                causality.lamport(event),
                "the larger comes first"
            );
        }
        for cause in row(title("hybrid")).from.iter().chain(&row(title("vector")).from) {
            assert!(cause.event == event || causality.before(cause.event, event));
        }
        told += expected.len();
    }
    assert!(told > 100, "{told} entries");
}

#[test]
fn inspector_compares_what_a_node_believes_with_the_actual_state() {
    let mut model = letters();
    steps(&mut model, 2);
    let letter = model.engine().in_flight().into_iter().find(|flight| flight.name.from == ALICE);
    model.dispatch(Msg::Act(Act::Drop(letter.expect("alice has written").name)));
    model.dispatch(Msg::Act(Act::Crash(BOB)));
    steps(&mut model, 4);
    model.dispatch(Msg::Select(Selection::Node(ALICE)));
    let Inspector::Node(alice) = screen::inspector(&model) else { panic!("a node is selected") };
    let of = |about: &str| alice.beliefs.iter().find(|belief| belief.about == about);
    let letter = of("“letter” to Bob").expect("her letter");
    assert_eq!(
        (letter.believes.as_str(), letter.so.as_str()),
        ("does not know whether the message arrived", "lost")
    );
    let bob = of("Bob").expect("bob wrote to her");
    assert!(bob.believes.starts_with("knows of events up to and including “Bob · 1"), "{bob:?}");
    assert!(bob.so.ends_with("the node is down"), "{bob:?}");
    assert!(of("current time").is_some());
    let heard = model
        .trace()
        .events()
        .any(|e| model.trace().node(e) == ALICE && model.trace().kind(e) == EventKind::Receive);
    assert!(heard, "or she knew nothing of him");
}

#[test]
fn sender_knows_that_a_message_arrived_only_if_the_receipt_is_in_its_causal_past() {
    let mut model = Model::new(scenes::find("thruster").expect("it exists"));
    let (mut believed, mut doubted) = (0, 0);
    for _ in 0..60 {
        model.dispatch(Msg::Step);
        for node in NodeId::first(model.trace().nodes()) {
            model.dispatch(Msg::Select(Selection::Node(node)));
            let Inspector::Node(inspected) = screen::inspector(&model) else { panic!("a node is selected") };
            let told = inspected.beliefs.iter().filter(|belief| {
                ["arrived", "lost", "in flight"].contains(&belief.so.as_str())
                    && belief.about.contains(" to ")
            });
            let trace = model.trace();
            let sends =
                trace.events().rev().filter(|&e| trace.node(e) == node && trace.kind(e) == EventKind::Send);
            for (belief, sent) in told.zip(sends) {
                // Compute the node's causal past without clocks, by walking back along lanes and messages.
                let mut heard: BTreeSet<EventId> = BTreeSet::new();
                let mut open: Vec<EventId> = trace.events().filter(|&e| trace.node(e) == node).collect();
                while let Some(event) = open.pop() {
                    if heard.insert(event) {
                        open.extend(trace.cause_elsewhere(event));
                        open.extend(
                            trace.events().filter(|&e| trace.node(e) == trace.node(event) && e < event),
                        );
                    }
                }
                let arrived = trace
                    .message(sent)
                    .is_some_and(|it| trace.arrivals(it).iter().any(|e| heard.contains(e)));
                assert_eq!(
                    belief.believes.starts_with("knows that the message arrived"),
                    arrived,
                    "{belief:?} at turn {}",
                    model.position().turn
                );
                *if arrived { &mut believed } else { &mut doubted } += 1;
            }
        }
    }
    assert!(believed > 20 && doubted > 20, "{believed} and {doubted}");
}

#[test]
fn viewing_as_a_node_hides_faults_that_the_node_cannot_observe() {
    let mut model = Model::new(scenes::find("clock-sync").expect("it exists"));
    steps(&mut model, 30);
    let nodes: Vec<NodeId> = NodeId::first(model.trace().nodes()).collect();
    for &node in &nodes {
        model.dispatch(Msg::Act(Act::Pause(node)));
    }
    steps(&mut model, 3);
    for &node in &nodes {
        model.dispatch(Msg::Act(Act::Resume(node)));
        model.dispatch(Msg::Act(Act::Crash(node)));
        model.dispatch(Msg::Act(Act::Restart(node)));
        model.dispatch(Msg::Act(Act::SetClock(node, WallReading(0))));
    }
    steps(&mut model, 60);
    let kind = |model: &Model, event: EventId| model.trace().kind(event);
    let is_pause = |model: &Model, event: EventId| {
        use EventKind::{ClockStep, Crash, Pause, Resume};
        matches!(kind(model, event), Pause | Resume | Crash | ClockStep)
    };
    let outside = screen::visible_events(&model).filter(|&event| is_pause(&model, event)).count();
    assert!(outside >= 4 * nodes.len(), "{outside} are there to be seen from outside");
    for sight in [Sight::Saw, Sight::CouldKnow] {
        model.dispatch(Msg::ViewAs(ViewAs::Node(nodes[0], sight)));
        let seen: Vec<EventId> = screen::visible_events(&model).collect();
        assert!(!seen.is_empty() && seen.iter().all(|&event| !is_pause(&model, event)), "{sight:?}");
        assert!(
            seen.iter().any(|&event| kind(&model, event) == EventKind::Restart),
            "it is told of its start"
        );
        assert_eq!(screen::visible_count(&model), seen.len(), "{sight:?}");
        model.dispatch(Msg::Lanes(vec![nodes[0]]));
        assert_eq!(screen::listed_count(&model), screen::listed_events(&model).count(), "{sight:?}");
        model.dispatch(Msg::Lanes(Vec::new()));
        let middle = seen[seen.len() / 2];
        model.dispatch(Msg::Select(Selection::Event(middle)));
        let Inspector::Event(shown) = screen::inspector(&model) else { panic!("an event was selected") };
        let (causality, trace) = (model.causality(), model.trace());
        let past = seen.iter().filter(|&&event| event != middle && causality.before(event, middle)).count();
        let future = seen.iter().filter(|&&event| event != middle && causality.before(middle, event)).count();
        assert_eq!(shown.cones, (past, future, seen.len() - past - future - 1), "{sight:?} {}", trace.len());
    }
}
