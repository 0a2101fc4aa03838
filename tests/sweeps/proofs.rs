//! Differential test of the exhaustive solver against a naive enumeration on the engine, using small random
//! programs with timers, loops and `at_end` checks.
//!
//! The enumeration shares only [`Board`] with the solver. It compares states as text, lets the engine finish
//! each game, and evaluates `at_end` in Rust.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use lightcone_course::board::{Board, Budget, FailureEnding, Move};
use lightcone_course::explore::solver::{Solver, Verdict};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::{Cause, Chance, Draw, NodeId, Seed};
use lightcone_engine::sim::Engine;

use crate::seeds::is_extended;

/// The number of states beyond which the enumeration gives up.
const MAX_STATES: usize = 300;
/// The maximum number of turns to simulate after a game's last move.
const MAX_TURNS: usize = 120;

struct Program {
    text: String,
    moves: &'static str,
    /// The node that the program's `at_end` check inspects, and the state value that it forbids.
    at_end: (NodeId, u64),
}

impl Program {
    fn has_at_end(&self) -> bool {
        self.text.contains("at_end")
    }
}

fn pick<T: Copy>(draw: &mut Draw, all: &[T]) -> T {
    all[draw.below(all.len() as u64) as usize]
}

/// Generates the source of a random event handler with up to three statements. It sends at most one message,
/// so only timer handlers can increase the number of messages in flight.
fn body(draw: &mut Draw, me: usize) -> String {
    let mut body = String::new();
    if draw.below(2) == 0 {
        body += &format!("self.s = {}; ", draw.below(3));
    }
    if draw.below(3) == 0 {
        body += &format!("net.send({}, Message::M({})); ", 1 - me, draw.below(2));
    }
    let name = pick(draw, &["a", "a", "b"]);
    match draw.below(5) {
        0 | 1 => body + &format!("net.timer({name:?}, {});", pick(draw, &[70, 250, 330, 500])),
        2 => body + &format!("net.cancel({name:?});"),
        _ => body,
    }
}

fn program(draw: &mut Draw) -> Program {
    let mut arms = |inputs: [&str; 2]| {
        let cases =
            (0..2).flat_map(|me| inputs.map(|input| (me, input))).flat_map(|it| [(it, "0"), (it, "_")]);
        cases
            .map(|((me, input), s)| format!("({me}, {input}, {s}) => {{ {} }}\n", body(draw, me)))
            .collect::<String>()
    };
    let (messages, timers) = (arms(["0", "1"]), arms(["\"a\"", "\"b\""]));
    let (first, second) = (body(draw, 0), body(draw, 1));
    // State 3 is unreachable, and stands for no `at_end`. The solver then makes fewer passes, so one pass
    // cannot mask a bug in another.
    let at_end = (NodeId(draw.below(2) as u16), draw.below(5).min(3));
    let check =
        format!("fn at_end(nodes: &[Node]) {{ assert!(nodes[{}].s != {}); }}", at_end.0.index(), at_end.1);
    let always = format!("nodes[0].s != {} || nodes[1].s != {}", 1 + draw.below(3), 1 + draw.below(2));
    let text = format!(
        "// nodes: 2\n// ends: 60 s\n{}#[derive(Clone, Copy)]\nenum Message {{ M(u8) }}\n#[derive(Default)]\nstruct Node {{ s: u8 }}\n\
         impl Node {{\nfn start(&mut self, net: &mut Net) {{\n\
         if net.me == 0 {{ net.send(1, Message::M(0)); net.timer(\"b\", 410); {first} }} else {{ {second} }} }}\n\
         fn message(&mut self, from: usize, message: Message, net: &mut Net) {{\nlet Message::M(m) = message;\n\
         match (net.me, m, self.s) {{\n{messages}_ => {{}} }} }}\n\
         fn timer(&mut self, name: &str, net: &mut Net) {{\nmatch (net.me, name, self.s) {{\n{timers}_ => {{}} }} }}\n}}\n\
         fn always(nodes: &[Node]) {{ assert!({always}); }}\n{}\n",
        pick(draw, &["", "", "// links: fifo\n"]),
        if at_end.1 < 3 { &check } else { "" }
    );
    let moves = [
        "ring 3",
        "ring 3, lose 1",
        "ring 2, copy 1",
        "ring 2, restart 1",
        "deliver 2, ring 2",
        "deliver 4, ring 4",
        "",
        "lose 1",
    ];
    Program { text, moves: pick(draw, &moves), at_end }
}

fn board(text: &str, moves: &str) -> Board {
    let run = RunSpec::of(&sandbox::SCENE).with_program(text).expect("a header");
    Board::new(&run, Budget::read(moves, run.start().trace().names()).expect("a budget"))
}

/// Returns a string that identifies the engine's state: the node states, and the pending timers and packets
/// with their remaining times.
fn state(engine: &Engine) -> String {
    let nodes = NodeId::first(2).map(|node| (engine.memory(node), Vec::from_iter(engine.timers(node))));
    let packets = engine.in_flight().into_iter();
    let packets = packets.map(|it| (it.name.to, engine.trace().payload(it.message), it.remaining));
    format!("{:?} {:?}", Vec::from_iter(nodes), Vec::from_iter(packets))
}

/// Lets a puzzle game run on without player moves, and returns whether it ends in failure. Failure means that
/// a check fails, or that the run loops through a state in which `node` has the value `forbidden`. Returns
/// `None` if the run neither finishes nor repeats in time.
fn ends_badly(game: &Board, (node, forbidden): (NodeId, u64)) -> Option<bool> {
    let (mut engine, mut seen, mut fails) = (game.engine().clone(), BTreeMap::new(), Vec::new());
    for turn in 0..MAX_TURNS {
        if engine.step().is_err() {
            return (engine.choices().is_empty() || engine.halt().is_some()).then(|| engine.halt().is_some());
        }
        fails.push(engine.memory(node).expect("it is up")["s"] == forbidden);
        if let Some(before) = seen.insert(state(&engine), turn) {
            return Some(fails[before..].contains(&true));
        }
    }
    None
}

#[derive(Debug)]
enum OracleVerdict {
    /// The player can make one of the program's checks fail. Holds the minimum number of moves needed.
    Broken(usize),
    BrokenLater,
    Safe,
}

fn enumerate(start: &Board, program: &Program) -> Option<OracleVerdict> {
    let (mut open, mut seen, mut all) = (VecDeque::from([start.clone()]), BTreeSet::new(), Vec::new());
    while let Some(game) = open.pop_front() {
        if game.failed_assertion().is_some() {
            return Some(OracleVerdict::Broken(game.columns().len()));
        }
        for offer in game.legal_moves() {
            let mut next = game.clone();
            next.play(offer).expect("it is offered");
            let timers = Vec::from_iter(NodeId::first(2).map(|node| next.timer(node)));
            if seen.insert(format!(
                "{} {timers:?} {:?} {}",
                state(next.engine()),
                next.remaining_budget(),
                next.failed_assertion().is_some()
            )) {
                open.push_back(next);
            }
        }
        all.push(game);
        if seen.len() > MAX_STATES {
            return None;
        }
    }
    let mut opinion = Some(OracleVerdict::Safe);
    for game in all.iter().filter(|_| program.has_at_end()) {
        match ends_badly(game, program.at_end) {
            Some(true) => return Some(OracleVerdict::BrokenLater),
            Some(false) => {}
            None => opinion = None,
        }
    }
    opinion
}

/// Plays random moves from `start`. If `solver` is given, asserts before each move that it agrees with the
/// board on the legal moves.
fn random_game(start: &Board, solver: Option<&Solver>, draw: &mut Draw) -> Board {
    let mut game = start.clone();
    for _ in 0..draw.below(16) {
        let offers = game.legal_moves();
        if let Some(solver) = solver {
            let words = |moves: &[Move]| BTreeSet::from_iter(moves.iter().map(|it| Move::write(&[*it])));
            let view = solver.view(&game).map(|(is_broken, moves)| (is_broken, words(&moves)));
            assert_eq!(
                view,
                Some((game.failed_assertion().is_some(), words(&offers))),
                "{}",
                Move::write(&game.moves())
            );
        }
        if !offers.is_empty() {
            game.play(pick(draw, &offers)).expect("it is offered");
        }
    }
    game
}

#[test]
fn exhaustive_solver_agrees_with_naive_enumeration_on_random_programs() {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    let has_every_kind = |counts: &BTreeMap<&str, usize>| {
        let kinds = ["broken", "endless", "broken later", "proved", "proved endless"];
        kinds.into_iter().all(|kind| counts.get(kind).is_some_and(|count| *count >= 2))
            && counts.get("too large").is_none_or(|count| 4 * count < counts.values().sum())
    };
    for seed in 0..if crate::size::is_all() { 3_000 } else { 250 } {
        if seed >= 50 && !is_extended() && has_every_kind(&counts) {
            break;
        }
        let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
        let draw = &mut Chance::new(Seed(seed), "proofs").draw("program", cause);
        let program = program(draw);
        let (start, case) = (
            board(&program.text, program.moves),
            format!("seed {seed}, “{}”:\n{}", program.moves, program.text),
        );
        let solver = Solver::new(&start).expect("a plain program");
        let mut solving = solver.search(&start);
        let verdict = solving.run();
        random_game(&start, Some(&solver), draw);
        let kind = match (enumerate(&start, &program), &verdict) {
            (Some(OracleVerdict::Broken(fewest)), Verdict::Breakable(way)) if way.len() == fewest => "broken",
            (Some(OracleVerdict::BrokenLater), Verdict::BreakableLater(run)) => {
                if run.close != FailureEnding::Halt { "endless" } else { "broken later" }
            }
            (Some(OracleVerdict::Safe), Verdict::Safe) => {
                if solving.sentence(&verdict).contains("Some runs never end") {
                    "proved endless"
                } else {
                    "proved"
                }
            }
            // The enumeration only tries the board's own delays.
            (Some(OracleVerdict::Safe), Verdict::Unproven(why))
                if why.contains("timers fire in a different order") =>
            {
                "other delays"
            }
            (None, _) => "too large",
            (opinion, _) => panic!("{opinion:?} against {verdict:?}, {case}"),
        };
        *counts.entry(kind).or_default() += 1;
        if verdict == Verdict::Safe {
            let bounded = Board::new(&start.run(), solving.budget());
            for delay in ["", "", "", "// delay: 10 ms\n", "// delay: 390 ms\n"] {
                let other =
                    Board::new(&board(&format!("{delay}{}", program.text), "").run(), bounded.budget());
                let game = random_game(&other, None, draw);
                // A proof covers any delays during the game, but only the header's delays after the last
                // move.
                let is_broken = game.failed_assertion().is_some()
                    || delay.is_empty()
                        && program.has_at_end()
                        && ends_badly(&game, program.at_end) == Some(true);
                assert!(!is_broken, "{delay}{} breaks the proof of {case}", Move::write(&game.moves()));
            }
        }
    }
    assert!(has_every_kind(&counts), "{counts:?}");
}
