//! Tests free play, in which the user picks every move, on all scenes of up to five nodes and all kinds of
//! program, including its URLs.

use lightcone_app::puzzle::free::{self, FreePlay, goals};
use lightcone_app::puzzle::{Address, Game, GameMsg, Mood};
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg};
use lightcone_course::board::{Board, Budget, MAX_MOVES, Move, MoveKind};
use lightcone_course::puzzle::assertions;
use lightcone_course::scenes::{self, RunSpec, sandbox};
use lightcone_engine::base::{Cause, Chance, Draw, NodeId, Seed};
use lightcone_engine::sim::{EventKind, MessageRef, Settings};
use lightcone_faults as faults;

fn scene(id: &str) -> RunSpec {
    RunSpec::of(scenes::find(id).expect("a scene"))
}

fn program(text: &str) -> RunSpec {
    RunSpec::of(&sandbox::SCENE).with_program(text).expect("a header")
}

fn released(name: &str) -> RunSpec {
    program(
        &std::fs::read_to_string(format!("tests/released/data/448f7403/programs/{name}.txt"))
            .expect("a file"),
    )
}

fn with_all_faults(mut run: RunSpec) -> RunSpec {
    let assume = faults::ALL.iter().map(|fault| (fault.id.to_owned(), false)).collect();
    run.set(Settings { assume, ..run.settings().clone() }).expect("known faults");
    run
}

/// Opens a free-play game after round-tripping `address` through its URL fragment, as the page does.
fn open(address: Address) -> (FreePlay, Game) {
    let Route::Step(address) = Route::parse(&Route::Step(address).to_fragment(), &|_| None) else {
        panic!("no Step")
    };
    let play = FreePlay::read(&address.game).expect("it is offered");
    let (game, problem) = play.game();
    assert_eq!(problem, None);
    (play, game)
}

fn waiting(board: &Board) -> Vec<MessageRef> {
    board.waiting().iter().map(|message| message.name).collect()
}

/// Plays a move, and asserts that the column that it adds to the game's diagram contains only the events
/// caused by that move.
fn play_and_check(board: &mut Board, made: Move, at: &str) {
    let (before, cue) = (waiting(board), board.cue());
    let timer = made.node().and_then(|node| board.timer(node));
    board.play(made).unwrap_or_else(|why| panic!("{at}: {why}"));
    let at = format!("{at}/{}", Move::write(&board.moves()));
    let (column, trace, after) =
        (&board.columns()[board.columns().len() - 1], board.engine().trace(), waiting(board));
    let halt = board.engine().halt().map(|(event, _)| event);
    let events = Vec::from_iter(trace.events_from(column.events.start).filter(|event| Some(*event) != halt));
    let is_own =
        |kind| matches!(kind, EventKind::Send | EventKind::Write | EventKind::Local | EventKind::Decide);
    let inputs = Vec::from_iter(events.iter().map(|event| trace.kind(*event)).filter(|kind| !is_own(*kind)));
    let allowed: &[&[EventKind]] = match made {
        Move::Deliver(_) => &[&[EventKind::Receive]],
        Move::Ring(_) => &[&[EventKind::Timer]],
        Move::Restart(_) if halt.is_some() => &[&[EventKind::Crash], &[EventKind::Crash, EventKind::Restart]],
        Move::Restart(_) => &[&[EventKind::Crash, EventKind::Restart]],
        Move::Lose(_) | Move::Copy(_) => &[&[]],
        Move::Script => &[&[], &[EventKind::ClockStep]],
    };
    assert!(allowed.contains(&&inputs[..]), "{at}: {inputs:?}");
    assert!(events.iter().all(|event| Some(trace.node(*event)) == column.node), "{at}: another node acts");
    match made {
        Move::Deliver(name) => {
            let message = trace.message(events[0]).expect("a message");
            assert_eq!(trace.message_ref(message, trace.received_copy(events[0])), name, "{at}");
        }
        Move::Ring(_) => {
            assert_eq!(timer.as_deref(), Some(trace.spoken(trace.label_word(events[0]))), "{at}");
        }
        Move::Script => {
            assert_eq!(
                cue.map(|cue| (cue.node, cue.label)),
                Some((column.node, column.label.clone())),
                "{at}"
            );
            assert!(!column.label.is_empty(), "{at}");
        }
        Move::Lose(_) | Move::Copy(_) | Move::Restart(_) => {}
    }
    let sends = events.iter().filter(|event| trace.kind(**event) == EventKind::Send);
    let sent = sends.filter_map(|event| Some(trace.message_ref(trace.message(*event)?, 0)));
    let gone = Vec::from_iter(before.into_iter().chain(sent).filter(|name| !after.contains(name)));
    assert_eq!(gone, Vec::from_iter(made.message().filter(|_| made.kind() != MoveKind::Copy)), "{at}");
}

/// Picks a random legal move. Faults are chosen only one time in six, so that the game makes progress.
fn any_move(board: &Board, draw: &mut Draw) -> Option<Move> {
    let is_fault = |offer: &Move| matches!(offer.kind(), MoveKind::Lose | MoveKind::Copy | MoveKind::Restart);
    let (faults, others): (Vec<Move>, Vec<Move>) = board.legal_moves().into_iter().partition(is_fault);
    let offers = if draw.below(6) == 0 { faults } else { others };
    offers.get(draw.below(offers.len().max(1) as u64) as usize).copied()
}

fn check_game(run: &RunSpec, name: &str, moves: usize) {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let mut draw = Chance::new(Seed(3), "test").draw("move", cause);
    let (play, start) = open(free::address(run));
    let mut board = start.board().clone();
    assert!(!board.is_quiet(), "{name} has nothing to tap");
    assert_eq!(board.waiting().len(), board.engine().trace().messages(), "{name}");
    for _ in 0..moves {
        if let Some(made) = any_move(&board, &mut draw) {
            play_and_check(&mut board, made, name);
        }
    }
    let (_, game) = open(play.address(&Game::bare(&board)));
    assert_eq!(game.board().columns(), board.columns(), "{name}");
    assert_eq!(game.shown().columns.len(), board.columns().len(), "{name}");
    assert!(!game.caption().lead.is_empty(), "{name}");
    let mut lab = Model::new(scenes::OPENING);
    lab.dispatch(Msg::Open(game.link().write()));
    assert_eq!(lab.trace().hash(), board.engine().trace().hash(), "{name}");
    assert!(lab.dialog.is_none() && lab.caveat.is_empty(), "{name}");
}

#[test]
#[ignore = "slow"]
fn manually_played_moves_can_be_replayed_in_the_simulator_for_every_small_scene() {
    let all = Vec::from_iter(
        scenes::CATALOGUE
            .iter()
            .map(|entry| entry.scene)
            .filter(|it| it.id != sandbox::SCENE.id && FreePlay::read(it.id).is_ok()),
    );
    assert!(all.len() > 30);
    for scene in all {
        check_game(&RunSpec::of(scene), scene.id, 60);
        check_game(&with_all_faults(RunSpec::of(scene)), &format!("{} with faults", scene.id), 20);
        for dial in scene.dials {
            for value in [dial.least, dial.most].map(|value| dial.write(value)) {
                let name = format!("{}.{}", scene.id, dial.id);
                let run = RunSpec::of(scene).with_dials(&[(&name, &value)]).expect("within its range");
                let Ok(play) = FreePlay::read(&free::address(&run).game) else { continue };
                let (mut board, at) = (play.game().0.board().clone(), format!("{name}={value}"));
                for nth in 0..12 {
                    let offers = board.legal_moves();
                    let script = offers.iter().find(|offer| nth % 2 == 0 && **offer == Move::Script);
                    script
                        .or(offers.first())
                        .into_iter()
                        .for_each(|made| play_and_check(&mut board, *made, &at));
                }
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_kind_of_user_program_can_be_played_move_by_move() {
    let calm = program(&format!("// calm: 300 ms\n{}", sandbox::DEFAULT));
    check_game(&with_all_faults(calm.clone()), "calm", 30);
    for name in ["pbft", "pbft-named-fifo", "once", "broadcast", "register"] {
        check_game(&with_all_faults(released(name)), name, 120);
    }
    let mut board = open(free::address(&calm)).1.board().clone();
    while let Some(made) = board.legal_moves().into_iter().find(|offer| offer.kind() == MoveKind::Deliver) {
        play_and_check(&mut board, made, "calm");
    }
    assert!(board.is_quiet() && board.failed_assertion().is_none(), "`calm` takes no move");
}

#[test]
fn following_the_hints_makes_the_default_program_fail_an_assertion() {
    let (game, problem) = FreePlay::read("sandbox/t0-d0.1.0-d0.1.1").expect("a scene").game();
    assert!(problem.is_none() && game.shown().view.harm.is_some());
    let mut game = FreePlay::read("sandbox").expect("a scene").game().0;
    for _ in 0..3 {
        game.update(GameMsg::Hint);
        while !game.search(100) {}
        game.hint().into_iter().for_each(|made| _ = game.update(GameMsg::Play(made)));
    }
    assert!(game.board().failed_assertion().is_some());
    assert!(!open(free::address(&scene("raft"))).1.has_hints());
}

#[test]
fn every_message_in_a_full_inbox_is_reachable_through_pagination() {
    let mut game = open(free::address(&scene("heartbeats"))).1;
    while let Some(made) =
        game.board().legal_moves().into_iter().rfind(|offer| offer.kind() == MoveKind::Ring)
    {
        game.update(GameMsg::Play(made));
    }
    assert_eq!(game.board().columns().len(), MAX_MOVES);
    assert!(game.caption().text.contains("Open the run in the Lab"));
    game.update(GameMsg::Undo);
    let mut unseen = waiting(game.board());
    for _ in 0..unseen.len() {
        let shown = game.shown();
        assert!(shown.view.waiting.iter().all(|it| it.slot < 6));
        for msg in shown.targets.iter().filter_map(|target| target.msg) {
            match msg {
                GameMsg::Play(made) => unseen.retain(|name| Move::Deliver(*name) != made),
                turn => _ = game.update(turn),
            }
        }
        if unseen.is_empty() {
            break;
        }
    }
    assert!(game.board().waiting().len() > 50 && unseen.is_empty());
}

#[test]
fn caption_reports_a_failure_when_a_move_violates_a_checked_property() {
    let mood = |game: &str| FreePlay::read(game).expect("a scene").game().0.caption().mood;
    // With a non-default dial, the run has no predefined goal.
    let run = free::address(&scene("thruster").with_dials(&[("thruster.window", "1")]).expect("a dial")).game;
    assert_eq!(mood(&format!("{run}/s-c0.1.0-d0.1.0")), Mood::Plain);
    assert_eq!(mood(&format!("{run}/s-c0.1.0-d0.1.0-d0.1.0.1")), Mood::Harm);
}

#[test]
fn every_predefined_goal_is_reachable_in_a_few_moves() {
    let wins = [
        "thruster/s-c0.1.0-d0.1.0-d0.1.0.1",
        "answer-first/s-d0.1.0-d1.2.0",
        "two-generals/s-d0.1.0-s-s",
        "raft/t0-d0.1.0-d0.2.0-d1.0.0-d2.0.0-t1-d1.3.0-d1.4.0-d3.1.0-d4.1.0",
        "ghost/s-d1.0.0-d0.1.0-s-d1.3.0-d3.1.0-t1-t1-t0-s-d2.0.0-d1.3.1",
        "sandbox/t0-d0.1.0-d0.1.1",
    ];
    assert_eq!(wins.len(), goals::LISTED.len());
    for (listed, win) in goals::LISTED.iter().zip(wins) {
        let (play, mut game) = open(Address { puzzle: free::ID.to_owned(), game: win.to_owned() });
        assert_eq!(goals::listed(&play.run).map(|it| it.goal), Some(listed.goal));
        assert_eq!(game.caption().mood, Mood::Won, "{win}");
        game.update(GameMsg::Undo);
        assert_eq!(game.caption().mood, Mood::Plain, "{win}");
    }
}

#[test]
fn move_budget_round_trips_through_the_game_url() {
    let budget = Budget { losses: 1, rings: Some(2), ..Budget::default() };
    let play = FreePlay::read("sandbox/t0-c0.1.0-d0.1.0").expect("a scene");
    let address = play.address_within(budget, &play.game().0);
    assert_eq!(address.game, "sandbox/lose-1,copy-0,restart-0,ring-2/t0");
    let (within, game) = open(address.clone());
    assert_eq!((within.address(&game), game.board().budget()), (address, budget));
    assert_eq!(within.address_within(play.budget, &game).game, "sandbox/t0");

    let right = sandbox::DEFAULT.replace("self.total += 1;", "self.total = self.total.max(nth);");
    let (play, game) = open(free::address(&program(&right)));
    let mut game = open(play.address_within(budget, &game)).1;
    game.update(GameMsg::Hint);
    while !game.search(100) {}
    let caption = game.caption();
    assert!(
        caption.lead.contains("no sequence of moves leads to a failure")
            && caption.text.contains("1 lost message"),
        "{caption:?}"
    );
}

#[test]
fn assertion_scanner_ignores_comments_and_string_literals() {
    let text =
        "// assert!(a)\nf(\"assert!(é)\", '\"'); /* panic!() */\nassert_eq!(f(a),\n  b, \"\\\")\"); assert!(";
    assert_eq!(assertions::of(text), [(3, r#"assert_eq!(f(a), b, "\")")"#.to_owned())]);
}

#[test]
fn invalid_game_url_gives_a_descriptive_error() {
    let why = |game: &str| FreePlay::read(game).expect_err("it is refused");
    assert!(why("telemetry").contains("up to 5 nodes, but this one has 60"));
    assert!(why("nowhere/s").contains("“nowhere”"));
    for budget in ["lose-100", "ring-x/s", "lose", "lose-1,deliver-2", "restart-1-Vega"] {
        assert!(why(&format!("thruster/{budget}")).contains("fault limit"), "{budget}");
    }
    assert!(!why("v2:AAAA/s").is_empty());
    let (game, problem) = FreePlay::read("thruster/s-d1.0.7").expect("a scene").game();
    assert!(game.board().columns().len() == 1 && problem.is_some_and(|why| why.contains("Move 2")));
}

#[test]
fn manual_play_starts_from_the_current_state_of_an_unfinished_simulation() {
    let mut lab = Model::new(scenes::find("crossed-letters").expect("a scene"));
    let arrived =
        |trace: &lightcone_engine::sim::Trace| trace.message_ids().flat_map(|it| trace.arrivals(it)).count();
    let board = |lab: &Model| open(free::address_after(&lab.spec(), lab.trace())).1.board().clone();
    while arrived(lab.trace()) == 0 {
        lab.dispatch(Msg::Step);
    }
    assert_eq!(
        (arrived(board(&lab).engine().trace()), board(&lab).waiting().len()),
        (1, lab.engine().in_flight().len())
    );
    (0..50).for_each(|_| lab.dispatch(Msg::Step));
    assert!(board(&lab).columns().is_empty());
}

#[test]
fn address_of_a_protocols_program_opens_under_the_protocols_name() {
    for id in crate::playground::compiled::IDS {
        let mut model = Model::new(scenes::OPENING);
        model.open_sandbox();
        model.run_program(&crate::playground::compiled::source(id).expect("a program"), true);
        let run = lightcone_app::lab::continued::with_cast(&model);
        let (play, _) = open(free::address_after(&run, model.trace()));
        assert_eq!(goals::protocol_of(&play.run).map(|it| it.id), Some(id));
    }
}
