//! Tests of boards and puzzles: the solver agrees with the engine, the built-in puzzles meet their design
//! rules, and the linter rejects invalid puzzles.

use std::assert_matches;
use std::sync::Arc;

use lightcone_app::picture::PictureCache;
use lightcone_app::puzzle::Game;
use lightcone_app::puzzle::free::{self, FreePlay};
use lightcone_app::{Link, Model, lesson_file, screen};
use lightcone_course::board::{Board, Budget, Move, MoveKind};
use lightcone_course::explore::solver::{Solver, Verdict};
use lightcone_course::lesson::puzzle::PuzzleSpec;
use lightcone_course::puzzle::{self, SearchedProgram};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::{Cause, Chance, NodeId, Seed};
use lightcone_engine::sim::Icon;

const GROUPS: [&str; 5] = ["messages", "data", "leaders", "agreement", "finale"];

/// A program that exercises the solver's edge cases: disk state, a timer, identical messages and a message to
/// the sender itself. It can fail in four ways: in `always`, after a crash, in `at_end` and in a handler.
const EDGE_CASE_PROGRAM: &str = "// nodes: A, B, C
#[derive(Clone, Copy)]
enum Message { Add(u8), Own }
#[derive(Default)]
struct Node { disk: u8, sum: u8 }
impl Node {
    fn start(&mut self, net: &mut Net) {
        if net.me == 0 {
            for add in [1, 2, 1] { net.send(1, Message::Add(add)); }
            net.timer(\"own\", 9000);
        }
    }
    fn timer(&mut self, name: &str, net: &mut Net) { net.send(0, Message::Own); }
    fn message(&mut self, from: usize, message: Message, net: &mut Net) {
        match message {
            Message::Own => net.send(2, Message::Add(3)),
            Message::Add(add) => {
                assert!(self.sum + add != 7);
                (self.sum, self.disk) = (self.sum + add, add);
            }
        }
    }
}
fn always(nodes: &[Node], up: &[bool]) {
    assert!(up[1] || nodes[1].disk != 2 || nodes[2].sum == 0);
    assert!(nodes[2].sum != 6);
}
fn at_end(nodes: &[Node]) { assert!(nodes[1].disk != 2); }
";

fn board(text: &str, moves: &str) -> Board {
    let run = RunSpec::of(&sandbox::SCENE).with_program(text).expect("a header");
    Board::new(&run, Budget::read(moves, run.start().trace().names()).expect("a budget"))
}

fn awkward_boards() -> [Board; 2] {
    let moves = "lose 1, copy 1, restart 1, ring 2";
    [board(EDGE_CASE_PROGRAM, moves), board(&format!("// links: fifo\n{EDGE_CASE_PROGRAM}"), moves)]
}

fn group(name: &str) -> Vec<(String, PuzzleSpec)> {
    let file = format!("www/lessons/puzzles-{name}.md");
    let lesson =
        lesson_file::read(&file, &std::fs::read_to_string(&file).expect("a file")).expect("a lesson");
    lesson
        .steps
        .iter()
        .map(|step| (step.id.clone(), PuzzleSpec::clone(step.task.puzzle().expect("a puzzle"))))
        .collect()
}

/// Plays `games` random games on the engine, and asserts after each move that the solver reports the same
/// failure status and available moves. Returns the ids of the claims that the games violated.
fn assert_solver_matches_engine(start: &Board, games: usize) -> Vec<&'static str> {
    let solver = Solver::new(start).expect("a plain program");
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let (mut draw, mut claims) = (Chance::new(Seed(7), "test").draw("move", cause), Vec::new());
    let sorted = |moves: &[Move]| {
        let mut words: Vec<String> = moves.iter().map(|it| Move::write(&[*it])).collect();
        words.sort();
        words
    };
    for _ in 0..games {
        let mut game = start.clone();
        loop {
            let (moves, offers) = (Move::write(&game.moves()), game.legal_moves());
            let (is_broken, searched) = solver.view(&game).unwrap_or_else(|| panic!("not followed: {moves}"));
            assert_eq!(
                (is_broken, sorted(&searched)),
                (game.failed_assertion().is_some(), sorted(&offers)),
                "{moves}"
            );
            let Some(offer) = offers.get(draw.below(offers.len().max(1) as u64) as usize) else { break };
            game.play(*offer).expect("it is offered");
        }
        claims.extend(game.engine().halt().map(|(_, halt)| halt.claim));
    }
    claims
}

#[test]
#[ignore = "slow"]
fn solver_agrees_with_the_simulator_on_random_games() {
    let [plain, fifo] = awkward_boards();
    let claims =
        [assert_solver_matches_engine(&plain, 200), assert_solver_matches_engine(&fifo, 100)].concat();
    for claim in ["always", "at-end", "handlers"] {
        assert!(claims.contains(&claim), "no game breaks {claim}");
    }
    for (_, spec) in GROUPS.into_iter().flat_map(group) {
        assert_solver_matches_engine(&spec.board(None), 6);
        for fix in 0..spec.fixes.len() {
            let is_broken = !assert_solver_matches_engine(&spec.board(Some(fix)), 2).is_empty();
            assert!(!(is_broken && spec.fixes[fix].is_sound), "{}", spec.title);
        }
    }
}

/// Returns the minimum number of further moves that make the program fail, found by trying every sequence on
/// the engine. Returns `None` if no sequence of up to `max` moves does.
fn fewest(board: &Board, max: usize) -> Option<usize> {
    if board.failed_assertion().is_some() {
        return Some(0);
    }
    let rest = max.checked_sub(1)?;
    let after = |offer: Move| {
        let mut next = board.clone();
        next.play(offer).expect("it is offered");
        Some(fewest(&next, rest)? + 1)
    };
    board.legal_moves().into_iter().filter_map(after).min()
}

#[test]
#[ignore = "slow"]
fn solver_finds_the_shortest_solution_from_a_game_in_progress() {
    let (mut safe, mut breakable) = (0, 0);
    for text in [EDGE_CASE_PROGRAM.to_owned(), format!("// links: fifo\n{EDGE_CASE_PROGRAM}")] {
        let start = board(&text, "restart 1 B");
        let solver = Solver::new(&start).expect("a plain program");
        for first in start.legal_moves() {
            let one = start.after(&[first]).expect("it is offered");
            for second in one.legal_moves() {
                let two = start.after(&[first, second]).expect("it is offered");
                let found = match solver.search(&two).run() {
                    Verdict::Breakable(way) => Some(way.len()),
                    Verdict::Safe => None,
                    other => panic!("{other:?}"),
                };
                // No game has more than seven moves.
                assert_eq!(found, fewest(&two, 5), "{}", Move::write(&[first, second]));
                *if found.is_some() { &mut breakable } else { &mut safe } += 1;
            }
        }
    }
    assert!(safe > 0 && breakable > 0, "{safe} safe, {breakable} breakable");
}

#[test]
fn solver_proves_nothing_if_the_program_uses_time_or_randomness() {
    let verdict = |handler: &str| {
        let text = format!(
            "// nodes: 2\nenum Message {{ Hi }}\n#[derive(Default)]\nstruct Node {{ n: u64 }}\nimpl Node {{\n\
             fn start(&mut self, net: &mut Net) {{ if net.me == 0 {{ net.timer(\"a\", 5); }} }}\n\
             fn message(&mut self, from: usize, message: Message, net: &mut Net) {{}}\n\
             fn timer(&mut self, name: &str, net: &mut Net) {{ {handler} }}\n}}\n\
             fn always(nodes: &[Node]) {{ assert!(nodes[1].n == 0); }}\n"
        );
        SearchedProgram::of(board(&text, "ring 3")).expect("a plain program").verdict
    };
    assert_eq!(verdict("self.n += 1;"), Verdict::Safe);
    for handler in ["self.n = net.now;", "self.n = net.random(9) as u64;"] {
        assert_matches!(verdict(handler), Verdict::Unproven(_), "{handler}");
    }
    assert!(Solver::new(&board(&format!("// calm: 1 s\n{EDGE_CASE_PROGRAM}"), "")).is_err());
}

#[test]
fn illegal_moves_are_rejected_without_changing_the_game() {
    let [start, fifo] = awkward_boards();
    let after = |board: &Board, moves| board.after(&Move::read(moves).expect(moves));
    for moves in
        ["l0.1.0-l0.1.1", "c0.1.0-c0.1.0", "r1-r2", "d0.1.0-d0.1.0", "t1", "t0-l0.0.0", "d9.9.0", "r9", "s"]
    {
        assert!(after(&start, moves).is_err(), "{moves}");
    }
    assert!(after(&start, "d0.1.1").is_ok() && after(&fifo, "d0.1.1").is_err());
    assert!(after(&board(EDGE_CASE_PROGRAM, "restart 1 B"), "r0").is_err());
    let mut game = after(&start, "c0.1.0-d0.1.0.1-r1").expect("offered moves");
    let before = game.run().tape;
    assert!(game.play(Move::Restart(NodeId(0))).is_err() && game.run().tape == before);
    game.undo();
    assert_eq!(
        (Move::write(&game.moves()).as_str(), game.remaining_budget().restarts),
        ("c0.1.0-d0.1.0.1", 1)
    );
    for text in ["d", "d0.1", "x0.1.2", "t", "t0.1", "é1", "t0--t0", "d0.1.99999"] {
        assert_eq!(Move::read(text), None, "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn built_in_puzzles_are_solvable_and_not_too_easy() {
    let (mut ids, mut hard, mut long) = (Vec::new(), 0, 0);
    for name in GROUPS {
        let mut is_hard = false;
        for (id, spec) in group(name) {
            let given = SearchedProgram::of(spec.board(None)).expect(&id);
            let won = given.shortest().expect(&id);
            let par = won.columns().len();
            is_hard = par >= 5 && given.solver.random_wins(1_000) <= 200;
            (hard, long) = (hard + usize::from(is_hard), long + usize::from(par >= 10));
            assert!(!ids.contains(&id) && !spec.title.is_empty() && spec.answer.contains("<a href"), "{id}");
            let offered = Vec::from_iter(spec.fixes.iter().filter(|fix| !fix.is_hidden));
            assert!(offered.len() >= 2 && offered.iter().any(|fix| !fix.is_sound), "{id}");
            assert!(spec.given.guilty.is_some() && !spec.given.idea.is_empty(), "{id}");
            for (index, column) in won.columns().iter().enumerate() {
                let is_lit = !spec.given.rules_that_ran(&won.lines(index)).is_empty();
                assert!(
                    is_lit || matches!(column.made.kind(), MoveKind::Lose | MoveKind::Copy),
                    "{id}: move {index}"
                );
            }
            // A link to the won game reproduces the same failing run.
            let link = Link { spec: won.run(), ..Model::new(&sandbox::SCENE).link() }.write();
            let mut engine = Link::parse(&link).expect(&id).spec.start();
            while engine.step().is_ok() {}
            assert_eq!(engine.trace().hash(), won.engine().trace().hash(), "{id}");
            // Replaying the winning moves on the unchanged program gives the same moves.
            let (replay, fits) = puzzle::replayed(&won, &given.start);
            assert_eq!((replay.moves(), fits), (won.moves(), true), "{id}");
            for fix in 0..spec.fixes.len() {
                let (replay, _) = puzzle::replayed(&won, &spec.board(Some(fix)));
                assert!(
                    replay.failed_assertion().is_some() || replay.waiting().is_empty(),
                    "{id}: cure {fix}"
                );
            }
            ids.push(id);
        }
        assert!(is_hard, "the last puzzle of {name} is easy");
    }
    assert!(ids.len() >= 16 && hard >= 10 && long >= 4, "{} puzzles, {hard} hard, {long} long", ids.len());
}

#[test]
fn final_puzzle_cannot_be_solved_without_all_three_kinds_of_fault() {
    let (_, spec) = group("finale").remove(0);
    for moves in ["copy 1, restart 1 Oven", "lose 1, restart 1 Oven", "lose 1, copy 1"] {
        let examined = SearchedProgram::of(board(&spec.given.text, moves)).expect("a plain program");
        assert_eq!(examined.verdict, Verdict::Safe, "{moves}");
    }
}

#[test]
#[ignore = "slow"]
fn linter_reports_invalid_puzzles_at_the_right_line() {
    let text = std::fs::read_to_string("examples/puzzle.md").expect("the example");
    assert_eq!(lesson_file::lint("p.md", &text).problems, []);
    // Each case is (text to replace, replacement, part of the reported line, part of the error message).
    let cases = [
        ("par: 2", "par: 3", "par: 3", "write `par: 2`"),
        ("par: 2\n", "", "```puzzle", "write `par: 2`"),
        ("par: 2", "pra: 2", "pra: 2", "par"),
        ("copy 1", "copy many", "moves:", "is not a budget"),
        ("copy 1", "restart 1 Bob", "moves:", "no node \"Bob\""),
        ("copy 1", "deliver 1", "```puzzle", "no order of events breaks the program"),
        ("fails: The old", "holds: The old", "```cure", "Found a failing run of 3 moves"),
        ("holds: The new", "fails: The new", "```cure", "no run breaks this fix"),
        ("holds: The new", "hold: The new", "hold: The new", "holds"),
        ("+ // links: fifo", "+ // calm: 1 s", "```cure", "has a `workload`"),
        ("+ // links: fifo", "+ fn", "```cure", "of the changed program"),
        ("`self.price = price`", "`self.cost`", "rule:", "does not contain"),
        ("(shop) = price", "(shop) = cost", "```puzzle", "no row \"cost\""),
        ("(shop)", "(mall)", "card: Shop", "is not an icon"),
        ("price < self.price", "price > 9", "```cause", "marks no move"),
        ("Price(5)", "Price(net.now as u8)", "```puzzle", "neither clocks"),
        ("= message;", "= message;\nassert!(price == 5);", "```puzzle", "a handler fails"),
        ("nodes[1].price == 7,", "nodes[1].price == 5,", "```cure", "breaks this fix"),
        ("### Reordering", "```run\nuntil: the end\n```", "```run", "cannot also have this `run`"),
    ];
    for (old, new, line, words) in cases {
        assert!(text.contains(old), "{old}");
        let changed = text.replacen(old, new, 1);
        let report = lesson_file::lint("p.md", &changed);
        let is_it = |problem: &lightcone_course::lesson::Problem| {
            problem.text.contains(words)
                && changed.lines().nth(problem.line - 1).is_some_and(|it| it.contains(line))
        };
        assert!(report.problems.iter().any(is_it), "{new}: {report}");
    }
}

/// Wins a puzzle with the shortest move sequence and opens that run in the Lab. Returns the game and the
/// Lab's model.
fn lab_after_win(spec: PuzzleSpec) -> (Game, Model) {
    let won = SearchedProgram::of(spec.board(None)).expect("a search").shortest().expect("a win");
    let mut game = Game::new(&Arc::new(spec));
    game.resume(&Move::write(&won.moves())).expect("its moves");
    let lab = Model::open(Link::parse(&game.link().write()).expect("a link"));
    (game, lab)
}

#[test]
#[ignore = "slow"]
fn solved_puzzle_shows_the_same_failure_when_opened_in_the_simulator() {
    for (id, spec) in group("messages").into_iter().chain(group("data")) {
        let (game, lab) = lab_after_win(spec);
        let (board, harm) = (game.shown().view, game.board().failed_assertion().expect("a harm").what);
        assert!(lab.notices.is_empty(), "{id}");
        assert_eq!(screen::caption(&lab).text.trim_end_matches('.'), harm.trim_end_matches('.'), "{id}");
        assert!(!screen::last_turn(&lab).contains("line "), "{id}");

        let mut cache = PictureCache::default();
        let stage = cache.stage(&lab, &lightcone_diagram::View::new(1000.0, 600.0), 0.0);
        for (own, card) in board.cards.iter().zip(&stage.cards) {
            assert_eq!(own.rows.len(), card.view.rows.len(), "{id}: {}", own.name);
            assert_eq!(own.emblem == "woman", card.view.icon == Icon::Woman, "{id}: {}", own.name);
        }
        if id == "cache" {
            assert_eq!(Some(&lab.broken()[0].says), board.harm.as_ref());
            let harmed = stage.cards.iter().filter(|card| card.view.is_broken);
            assert_eq!(Vec::from_iter(harmed.map(|card| card.view.name.as_str())), ["Cache", "Store"]);
        }
        let light = cache.spotlight().expect("a spotlight");
        assert_eq!(light.messages.len(), game.board().engine().trace().messages(), "{id}");
        for column in board.columns.iter().filter(|column| !column.cause.is_empty()) {
            assert!(light.tags.values().any(|tag| column.cause.contains(tag)), "{id}: {}", column.cause);
        }

        let address = free::address_after(&lab.spec(), lab.trace());
        let (again, _) = FreePlay::read(&address.game).expect("free play").game();
        assert_eq!(again.board().failed_assertion().map(|it| it.what), Some(harm), "{id}");
        let emblems =
            |cards: &[lightcone_diagram::board::Card]| Vec::from_iter(cards.iter().map(|it| it.emblem));
        assert_eq!(emblems(&again.shown().view.cards), emblems(&board.cards), "{id}");
    }
}
