//! Tests view options (lanes, axis and cuts) and the event search. View changes are stored in links and saved
//! sessions, and can be undone.

use lightcone_analysis::{Frontier, Relation};
use lightcone_app::{
    Find, Link, Model, Msg, Selection, Sight, View, ViewAs, ViewMsg, found, restore, save, screen,
};
use lightcone_course::scenes;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;

fn model() -> Model {
    let mut model = Model::new(scenes::find("telemetry").expect("it exists"));
    for _ in 0..60 {
        model.dispatch(Msg::Step);
    }
    model
}

fn look(model: &mut Model, change: ViewMsg) {
    model.dispatch(Msg::Look(change));
}

/// Returns a model whose layout options, cut, overlays and selection all differ from the defaults.
fn arranged() -> Model {
    let mut model = model();
    look(&mut model, ViewMsg::FoldIdle(true));
    look(&mut model, ViewMsg::Vertical(true));
    look(&mut model, ViewMsg::CollapseLocal(true));
    look(&mut model, ViewMsg::TalksWith(Some(NodeId(2))));
    look(&mut model, ViewMsg::Group(true));
    look(&mut model, ViewMsg::MoveLane(NodeId(0), 1));
    look(&mut model, ViewMsg::CutAt(EventId(20)));
    look(&mut model, ViewMsg::Overlay("skew", true));
    look(&mut model, ViewMsg::Overlay("now", false));
    model.dispatch(Msg::Select(Selection::Event(EventId(9))));
    look(&mut model, ViewMsg::Second(Some(EventId(3))));
    model
}

#[test]
fn view_options_are_stored_in_links_and_saved_sessions() {
    let model = arranged();
    let plain = View {
        look: View::default().look,
        cut: None,
        overlays: View::default().overlays,
        ..model.view.clone()
    };
    assert_ne!(plain, model.view);
    let opened = Link::parse(&model.link().write()).expect("the page made it");
    assert_eq!(opened.view, model.view);
    let restored = restore(&save(&model)).expect("the page saved it");
    assert_eq!(restored.view, model.view);
}

#[test]
fn reverting_view_options_restores_the_original_link() {
    let mut model = model();
    let before = model.link().write();
    look(&mut model, ViewMsg::Vertical(true));
    assert_ne!(model.link().write(), before);
    look(&mut model, ViewMsg::Vertical(false));
    assert_eq!(model.link().write(), before);
    look(&mut model, ViewMsg::Overlay("skew", true));
    assert_ne!(model.link().write(), before);
    look(&mut model, ViewMsg::Overlay("skew", false));
    assert_eq!(model.link().write(), before);
}

#[test]
fn overlay_changes_are_stored_in_links_and_can_be_undone() {
    let mut model = model();
    let usual = model.view.overlays.clone();
    look(&mut model, ViewMsg::Overlay("skew", true));
    look(&mut model, ViewMsg::Overlay("lost", false));
    assert!(model.view.overlays.contains(&"skew") && !model.view.overlays.contains(&"lost"));
    let opened = Link::parse(&model.link().write()).expect("the page made it");
    assert_eq!(opened.view, model.view);
    look(&mut model, ViewMsg::Undo);
    look(&mut model, ViewMsg::Undo);
    assert_eq!(model.view.overlays, usual);
    look(&mut model, ViewMsg::Redo);
    assert!(model.view.overlays.contains(&"skew") && model.view.overlays.contains(&"lost"));
}

#[test]
fn selecting_two_events_shows_how_they_are_causally_related() {
    let mut model = model();
    let (trace, causality) = (model.trace(), model.causality());
    let pairs = trace.events().flat_map(|one| trace.events().map(move |other| (one, other)));
    // Find one pair of events for each relation, directly from the causality analysis.
    let expected: Vec<_> = [Relation::Before, Relation::After, Relation::Concurrent]
        .map(|relation| {
            let is_it = |pair: &(EventId, EventId)| causality.relation(pair.0, pair.1) == relation;
            (pairs.clone().find(is_it).expect("the run has such a pair"), relation)
        })
        .to_vec();
    for ((second, selected), relation) in expected {
        model.dispatch(Msg::Select(Selection::Event(selected)));
        look(&mut model, ViewMsg::Second(Some(second)));
        let view = screen::second(&model).expect("both are there");
        assert_eq!(view.relation, relation, "{}", view.says);
        assert_eq!(view.says, model.status());
        let steps: Vec<EventId> = view.chain.iter().map(|cause| cause.event).collect();
        let is_step = |pair: &[EventId]| model.trace().causes(pair[1]).any(|cause| cause == pair[0]);
        assert!(steps.windows(2).all(is_step), "every step is a cause: {steps:?}");
        assert_eq!(steps.is_empty(), relation == Relation::Concurrent);
    }
    look(&mut model, ViewMsg::Second(None));
    assert_eq!(screen::second(&model), None);
}

#[test]
fn view_changes_can_be_undone_and_redone_one_by_one() {
    let mut model = model();
    let start = model.view.clone();
    let mut seen = vec![start.clone()];
    let changes = [
        Msg::Look(ViewMsg::FoldIdle(true)),
        Msg::Look(ViewMsg::CutNow),
        Msg::Look(ViewMsg::MoveCut(NodeId(1), -1)),
        Msg::Lanes(vec![NodeId(3), NodeId(1)]),
        Msg::Axis(lightcone_app::Axis::Lamport),
    ];
    for change in changes {
        model.dispatch(change);
        seen.push(model.view.clone());
    }
    model.dispatch(Msg::Axis(lightcone_app::Axis::Lamport));
    for view in seen.iter().rev().skip(1) {
        look(&mut model, ViewMsg::Undo);
        assert_eq!(model.view, *view, "what changed nothing is no step back");
    }
    assert_eq!(model.can_undo(), (false, true));
    look(&mut model, ViewMsg::Undo);
    assert_eq!(model.view, start, "there is nothing before the start");
    for view in &seen[1..] {
        look(&mut model, ViewMsg::Redo);
        assert_eq!(model.view, *view);
    }
    look(&mut model, ViewMsg::Undo);
    look(&mut model, ViewMsg::NoCut);
    assert!(!model.can_undo().1, "another change forgets what was taken back");
}

#[test]
fn dragging_a_cut_handle_is_one_undo_step() {
    let mut model = model();
    look(&mut model, ViewMsg::CutNow);
    let before = model.view.clone();
    (1..5).for_each(|inside| look(&mut model, ViewMsg::SetCut(NodeId(1), inside)));
    look(&mut model, ViewMsg::SetCut(NodeId(2), 1));
    look(&mut model, ViewMsg::Undo);
    look(&mut model, ViewMsg::Undo);
    assert_eq!(model.view, before);
}

#[test]
fn undoing_a_view_change_keeps_the_selection() {
    let mut model = model();
    look(&mut model, ViewMsg::Vertical(true));
    model.dispatch(Msg::Select(Selection::Event(EventId(3))));
    look(&mut model, ViewMsg::Undo);
    assert_eq!((model.view.look.is_vertical, model.view.selection), (false, Selection::Event(EventId(3))));
}

#[test]
fn inconsistent_cut_can_be_extended_to_a_consistent_cut() {
    let mut model = model();
    assert_eq!(screen::cut(&model), None);
    let trace = model.trace();
    let receive = trace.events().find(|event| trace.kind(*event) == EventKind::Receive).expect("one arrived");
    let (node, own) = (trace.node(receive), trace.own_count(receive));
    let message = trace.message(receive).expect("a receive has a message");
    let broken = screen::message_name(&model, message);
    look(&mut model, ViewMsg::SetCut(node, own));
    let cut = screen::cut(&model).expect("it was made");
    assert!(!cut.is_consistent && cut.says.starts_with("The cut is inconsistent:"), "{} {broken}", cut.says);
    assert_eq!(model.status(), cut.says, "it is read aloud");
    look(&mut model, ViewMsg::ExtendCut);
    let cut = screen::cut(&model).expect("it was made");
    assert!(cut.is_consistent);
    let expected = Frontier::of_past(model.causality(), receive);
    assert_eq!(model.view.cut.as_ref(), Some(&expected), "the receive's causal past");
    assert_eq!(cut.lanes[node.index()].inside, own);
}

#[test]
fn out_of_range_view_options_in_a_link_are_rejected_or_clamped() {
    let mut model = arranged();
    model.view.look.talks_with = Some(NodeId(60_000));
    let refused = Link::parse(&model.link().write()).expect_err("there is no such node").to_string();
    assert!(refused.contains("60000"), "{refused}");
    let mut model = arranged();
    model.view.cut = Some(Frontier::of_counts(vec![u32::MAX; 5]));
    let link = Link::parse(&model.link().write()).expect("it is cut to the run");
    assert!(screen::cut(&Model::open(link)).is_some_and(|cut| cut.is_consistent || !cut.says.is_empty()));
    model.view.cut = Some(Frontier::of_counts(vec![1; 5_000]));
    assert!(Link::parse(&model.link().write()).is_err());
}

#[test]
fn event_search_cycles_through_all_matches() {
    let mut model = model();
    model.dispatch(Msg::Find(Find::Text("kind:receive".to_owned())));
    let trace = model.trace();
    let all: Vec<EventId> = trace.events().filter(|e| trace.kind(*e) == EventKind::Receive).collect();
    assert_eq!((found(&model).count, found(&model).at), (all.len(), None));
    for (index, event) in all.iter().enumerate() {
        model.dispatch(Msg::Find(Find::Next));
        assert_eq!(model.view.selection, Selection::Event(*event));
        assert_eq!(found(&model).at, Some(index + 1));
    }
    model.dispatch(Msg::Find(Find::Next));
    assert_eq!(model.view.selection, Selection::Event(all[0]), "behind the last comes the first");
    model.dispatch(Msg::Find(Find::Previous));
    assert_eq!(model.view.selection, Selection::Event(all[all.len() - 1]));
    model.dispatch(Msg::Find(Find::Text("knid:receive".to_owned())));
    assert!(found(&model).problem.is_some_and(|problem| problem.contains("knid")));
    let before = model.view.selection;
    model.dispatch(Msg::Find(Find::Next));
    assert_eq!(model.view.selection, before, "nothing is looked for");
    model.dispatch(Msg::Find(Find::Text("shape:request-reply".to_owned())));
    assert!(found(&model).says.contains("match"));
}

#[test]
fn event_search_in_a_node_view_matches_only_visible_events() {
    let mut model = model();
    let everything = |model: &mut Model| {
        model.dispatch(Msg::Find(Find::Text("kind:receive".to_owned())));
        found(model).count
    };
    let outside = everything(&mut model);
    let mut all = 0;
    for node in NodeId::first(model.trace().nodes()) {
        model.dispatch(Msg::ViewAs(ViewAs::Node(node, Sight::Saw)));
        let trace = model.trace();
        let own: Vec<EventId> = trace
            .events()
            .filter(|event| trace.kind(*event) == EventKind::Receive && trace.node(*event) == node)
            .collect();
        assert_eq!(everything(&mut model), own.len(), "{node:?}");
        model.dispatch(Msg::Select(Selection::Nothing));
        for event in &own {
            model.dispatch(Msg::Find(Find::Next));
            assert_eq!(model.view.selection, Selection::Event(*event));
        }
        all += own.len();
    }
    assert_eq!(all, outside, "each receive is somebody's");
}
