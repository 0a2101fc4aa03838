//! Tests changing assumptions and dials in a session: before and during a run, with several agencies
//! (administrators), and with invalid values.

use lightcone_engine::sim::Settings;

use super::*;

#[test]
fn toggling_a_fault_applies_to_the_whole_run_by_default() {
    let mut model = letters();
    model.dispatch(Msg::Assume("latency".into(), true));
    assert!(model.engine().tape().actions().is_empty());
    assert!(screen::assumptions(&model).iter().any(|a| a.id == "latency" && a.is_held));
    model.dispatch(Msg::Assume("latency".into(), false));
    assert_eq!(hash(&model), hash(&letters()), "back to the scene's own settings");
    model.dispatch(Msg::Step);
    model.dispatch(Msg::Assume("latency".into(), true));
    assert!(model.engine().tape().actions().is_empty());
    assert_eq!(model.spec().settings().assume.get("latency"), Some(&true));
    model.dispatch(Msg::Assume("latency".into(), false));
    model.dispatch(Msg::FromNowOn(true));
    model.dispatch(Msg::Assume("latency".into(), true));
    assert_eq!(model.engine().tape().actions().len(), 1);
    assert!(screen::assumptions(&model).iter().any(|a| a.id == "latency" && a.is_held));
}

/// Returns a session of the `crossed-letters` scene that has run to its end.
fn ended() -> Model {
    let mut model = letters();
    model.dispatch(Msg::ToEnd);
    settle(&mut model);
    model
}

#[test]
fn changing_a_parameter_recomputes_the_run_from_the_start() {
    let mut model = ended();
    let before = hash(&model);
    model.dispatch(Msg::Dial("crossed-letters.later".into(), 60_000_000));
    assert_eq!(model.ghost().map(|(ghost, _)| ghost.hash().to_string()), Some(before.clone()));
    let mut fresh = letters();
    fresh.dispatch(Msg::Dial("crossed-letters.later".into(), 60_000_000));
    fresh.dispatch(Msg::ToEnd);
    settle(&mut fresh);
    assert_eq!(hash(&model), hash(&fresh), "the run is as if it had been so from the start");
    // Consecutive adjustments of one dial count as one change, so the ghost (the previous run) is still the
    // run from before the first adjustment.
    model.dispatch(Msg::Dial("crossed-letters.later".into(), 70_000_000));
    assert_eq!(model.ghost().map(|(ghost, _)| ghost.hash().to_string()), Some(before.clone()));
    assert_eq!(screen::branches(&model).len(), 2, "and one branch of the history");
    model.dispatch(Msg::Dial("crossed-letters.later".into(), 3_000_000));
    assert_eq!(hash(&model), before, "turned back, the run is as before");
}

#[test]
fn changing_settings_mid_run_keeps_the_displayed_time() {
    // Skip the sandbox: without latency its default program finishes immediately, and a finished run stays at
    // its end.
    for scene in scenes::ALL.iter().filter(|scene| scene.id != "sandbox") {
        let mut model = crate::lab::with_tools(scene);
        steps(&mut model, 3);
        assert!(model.engine().ended().is_none(), "{} is longer", scene.id);
        let now = model.shown_now();
        for fault in ["reliable", "latency"] {
            let is_held = model.engine().fault(fault).expect("a fault").0;
            model.dispatch(Msg::Assume(fault.to_owned(), !is_held));
            settle(&mut model);
            assert!(model.engine().now() <= now, "{}: {} after {now}", scene.id, model.engine().now());
            assert_eq!(model.shown_now(), now, "{}", scene.id);
            model.dispatch(Msg::Assume(fault.to_owned(), is_held));
            settle(&mut model);
        }
        let mut alone = crate::lab::with_tools(scene);
        while alone.engine().now() <= now && alone.engine().ended().is_none() {
            alone.dispatch(Msg::Step);
        }
        if alone.engine().now() > now {
            alone.dispatch(Msg::StepBack);
        }
        assert_eq!(hash(&model), hash(&alone), "{}: switched back, it is as before", scene.id);
    }
}

#[test]
fn changing_a_parameter_preserves_the_selected_event_and_manual_faults() {
    let mut model = crossing();
    let letter = screen::in_flight(&model)[1].clone();
    assert_eq!(letter.name.from, BOB);
    let sent = model.trace().sent(letter.message).expect("his letter");
    model.dispatch(Msg::Select(Selection::Event(sent)));
    model.dispatch(Msg::Act(Act::Drop(letter.name)));
    model.dispatch(Msg::ToEnd);
    settle(&mut model);
    // With this delay Bob receives Alice's letter first, so sending his own is no longer his first event.
    model.dispatch(Msg::Dial("crossed-letters.later".into(), 60_000_000));
    let Selection::Event(found) = model.view.selection else { panic!("{:?}", model.view.selection) };
    assert_eq!(model.trace().message(found).map(|m| model.trace().message_ref(m, 0)), Some(letter.name));
    let message = model.trace().message(found).expect("a letter");
    assert_eq!(model.trace().state(message), MessageState::Lost, "{}", model.status());
    assert!(!model.status().contains("could not be repeated in the changed run"), "{}", model.status());
}

#[test]
fn intervention_that_cannot_be_replayed_is_reported() {
    let mut model = crossing();
    steps(&mut model, 2);
    let answer = screen::in_flight(&model)[0].clone();
    assert_eq!(answer.name.nth, 1, "the letters have been read");
    model.dispatch(Msg::Act(Act::Drop(answer.name)));
    model.dispatch(Msg::Preset(
        "All is lost".into(),
        Settings {
            assume: [("reliable".to_owned(), false)].into(),
            dials: [("reliable.loss".to_owned(), 1_000_000)].into(),
        },
    ));
    assert!(
        model.status().contains("could not be repeated in the changed run: message number 2"),
        "{}",
        model.status()
    );
}

#[test]
fn status_explains_when_toggling_a_fault_has_no_effect() {
    for entry in lightcone_faults::ALL {
        let mut model = ended();
        let is_held = model.engine().fault(entry.id).expect("a fault").0;
        model.dispatch(Msg::Assume(entry.id.into(), !is_held));
        let says_why = model.status().contains("makes no difference: ");
        assert_eq!(says_why, model.ghost().is_none(), "{}: {}", entry.id, model.status());
    }
}

#[test]
fn reset_restores_the_scene_defaults() {
    let mut model = crossing();
    model.dispatch(Msg::Act(Act::Crash(BOB)));
    model.dispatch(Msg::Assume("latency".into(), true));
    model.dispatch(Msg::Seed("8".into()));
    model.dispatch(Msg::Reset);
    assert_eq!((model.position(), hash(&model)), (Position::default(), hash(&letters())));
    let mut model = crossing();
    model.dispatch(Msg::Act(Act::Crash(BOB)));
    model.dispatch(Msg::Reset);
    assert!(model.engine().tape().actions().is_empty());
    assert_eq!(screen::branches(&model).len(), 2, "what was done is kept");
    model.dispatch(Msg::ToEnd);
    settle(&mut model);
    assert_eq!(hash(&model), hash(&ended()));
}

#[test]
fn enabling_the_security_fault_adds_an_attacker_node() {
    let mut model = Model::new(scenes::find("telemetry").expect("a scene"));
    let nodes = model.trace().nodes();
    let eve = NodeId(nodes as u16);
    steps(&mut model, 20);
    model.dispatch(Msg::FromNowOn(true));
    model.dispatch(Msg::Assume("secure".into(), false));
    assert_eq!((model.trace().nodes(), model.view.lanes.last()), (nodes + 1, Some(&eve)));
    model.dispatch(Msg::Select(Selection::Node(eve)));
    steps(&mut model, 200);
    let Inspector::Node(seen) = screen::inspector(&model) else { panic!("the attacker was selected") };
    assert_eq!((seen.name.as_str(), seen.what.as_str()), ("attacker", "attacker"));
    assert!(seen.memory.is_some_and(|memory| memory.contains("\"learned\"")), "what it has learned is shown");
    model.dispatch(Msg::ViewAs(ViewAs::Node(eve, Sight::Saw)));
    let heard = screen::visible_events(&model).find(|&e| model.trace().kind(e) == EventKind::Receive);
    model.dispatch(Msg::Select(Selection::Event(heard.expect("it has overheard something"))));
    let Inspector::Event(event) = screen::inspector(&model) else { panic!("it sees its own events") };
    assert!(event.message.is_some_and(|message| message.decoded.is_some()), "and what it overheard");
    model.dispatch(Msg::Select(Selection::Node(eve)));
    model.dispatch(Msg::Seek(10));
    assert_eq!((model.view.view_as, model.view.selection), (ViewAs::Outside, Selection::Nothing));
    assert!(model.trace().nodes() == nodes && !model.view.lanes.contains(&eve));
}

#[test]
fn node_owners_are_shown_while_there_is_more_than_one_administrator() {
    let mut model = Model::new(scenes::find("telemetry").expect("a scene"));
    assert!(screen::agencies(&model).is_empty());
    model.dispatch(Msg::Assume("administrator".into(), false));
    let rows = screen::agencies(&model);
    assert_eq!(
        rows.iter().map(|row| (row.is_yours, row.version)).collect::<Vec<_>>(),
        [(true, 1), (false, 1)]
    );
    assert_eq!(rows[1].ahead, 18_000_000_000);
    assert_eq!(rows.iter().map(|row| row.nodes.len()).sum::<usize>(), model.trace().nodes());
    let foreign = rows[1].nodes[0];
    model.dispatch(Msg::Step);
    model.dispatch(Msg::Act(Act::Crash(foreign)));
    assert!(
        model.status().contains(rows[1].name) && model.status().contains(rows[0].name),
        "{}",
        model.status()
    );
    model.dispatch(Msg::Select(Selection::Node(foreign)));
    let Inspector::Node(seen) = screen::inspector(&model) else { panic!("a node was selected") };
    assert!(
        seen.now.iter().any(|(name, value)| *name == "agency (organisation)" && value.contains(rows[1].name))
    );
}

#[test]
fn invalid_parameter_or_seed_is_rejected_with_a_message() {
    let mut model = letters();
    model.dispatch(Msg::Dial("reliable.loss".into(), -1));
    assert!(model.status().contains("reliable.loss") && model.status().contains("-1"), "{}", model.status());
    model.dispatch(Msg::Dial("reliable.colour".into(), 1));
    assert!(model.status().contains("no setting"), "{}", model.status());
    model.dispatch(Msg::Seed("seven".into()));
    assert!(model.status().contains("seven"), "{}", model.status());
    assert_eq!(hash(&model), hash(&letters()));
}
