//! Tests the three rounds of a puzzle, and the verification of user-written fixes. `tests/cures` contains
//! both genuine fixes and cheats.

use std::assert_matches;
use std::sync::Arc;

use lightcone_app::lesson_file;
use lightcone_app::puzzle::{FixStatus, Game, GameMsg, Group, Mood, Next, Puzzle, Round};
use lightcone_course::board::Move;
use lightcone_course::lesson::puzzle::PuzzleSpec;
use lightcone_course::puzzle::{FixVerdict, FixVerifier};

use crate::cli::shell::{assert_rejected, json, lightcone};
use crate::endings::{ending_faults, marks};
use crate::games::{follow_hints, puzzle, puzzles, settle, survey_board};
use crate::players::flaws::Survey;

const EXAMPLE: &str = "examples/duel.md";
const WIN: &str = "d0.1.1-d0.1.0";

fn text_of(file: &str) -> String {
    std::fs::read_to_string(file).expect("a file")
}

fn example() -> Arc<PuzzleSpec> {
    Group::of(&lesson_file::read(EXAMPLE, &text_of(EXAMPLE)).expect("a lesson")).puzzles.remove(0).spec
}

/// Presses the game's primary button, and waits for the resulting work to finish.
fn press(game: &mut Game) {
    game.update(game.next().and_then(Next::msg).expect("a button that changes the game"));
    settle(game);
}

fn in_words(verdict: FixVerdict) -> String {
    match verdict {
        FixVerdict::Holds(_) => "holds".to_owned(),
        FixVerdict::Broken(attack) => {
            format!("broken: {} {}", attack.setting, attack.end.failed_assertion().expect("a harm").what)
        }
        FixVerdict::Missed(why) => format!("missed: {why}"),
        FixVerdict::Undecided(why) => format!("undecided: {why}"),
        FixVerdict::Refused(it) => format!("refused at {}: {}", it.line, it.what),
    }
}

#[test]
#[ignore = "slow"]
fn every_multi_round_puzzle_can_be_played_to_completion() {
    let (mut duels, mut patches, mut found) = (0, 0, std::collections::BTreeSet::new());
    let (mut survey, mut forks) = (Survey::new("#step duel", 5), Vec::new());
    for Puzzle { id, spec, .. } in puzzles().into_iter().filter(|puzzle| puzzle.spec.has_slots()) {
        let mut game = Game::new(&spec);
        follow_hints(&mut game, &mut |_| {});
        assert_eq!(game.shown().rules, [spec.given.guilty.expect("a guilty rule")], "{id}");
        press(&mut game);
        if game.round() == Round::Patch {
            assert!(game.board().failed_assertion().is_none() && !game.has_broken_patch(), "{id}");
            press(&mut game);
            forks.push(format!("{id} {}", game.board().columns().len()));
            follow_hints(&mut game, &mut |_| {});
            assert!(game.has_broken_patch() && game.caption().mood == Mood::Won, "{id}");
            press(&mut game);
            patches += 1;
        }
        assert!(game.next() == Some(Next::Fill) && !game.is_bug_known(), "{id}");
        let (mut is_cured, mut has_surprise) = (false, false);
        for (nth, fix) in spec.fixes.iter().enumerate().filter(|(_, fix)| !fix.choice.is_empty()) {
            for (slot, option) in fix.choice.iter().enumerate() {
                game.update(GameMsg::Fill(slot, *option));
            }
            assert!(
                game.defence_reason().is_none() && game.checklist().iter().all(|it| it.1.is_none()),
                "{id}"
            );
            game.update(GameMsg::Try);
            while game.is_searching() {
                game.search(1_000);
            }
            has_surprise |= game.caption().lead.starts_with("The fix survives your attack, but");
            settle(&mut game);
            let (mut said, name) = (vec![game.caption()], format!("{id}: {}", fix.sentence));
            let paused = marks(&game);
            while game.next().and_then(Next::msg).is_some() {
                assert!(!game.is_bug_known() && !game.shown().rules.is_empty(), "{name}");
                if game.next() == Some(Next::Price) {
                    found.extend(ending_faults(&mut survey, &game, fix, (&id, &format!("fix {}", nth + 1))));
                }
                press(&mut game);
                said.push(game.caption());
            }
            survey_board(&mut survey, &id, &game.shown().view);
            if fix.price_run.is_empty() {
                found.extend(ending_faults(&mut survey, &game, fix, (&id, &format!("fix {}", nth + 1))));
            }
            if !fix.is_sound {
                let words = Vec::from_iter(paused.iter().map(|(_, words)| words));
                assert_eq!((words, &marks(&game)), (vec![&fix.version.blame.words], &paused), "{name}");
                let missed = game.checklist().into_iter().filter(|it| it.1 == Some(false));
                assert_matches!(&Vec::from_iter(missed)[..], [(one, _)] if !one.contains(". "), "{name}");
            }
            is_cured |= fix.is_sound;
            assert_eq!((game.is_fixed(), game.is_bug_known()), (is_cured, fix.is_sound), "{name}");
            assert_eq!(game.defence_reason(), Some(fix.why.as_str()), "{name}");
            assert_eq!(game.checklist().iter().all(|it| it.1 == Some(true)), fix.is_sound, "{name}");
            assert_eq!(said.iter().any(|it| it.text.contains(" distinct states.")), fix.is_sound, "{name}");
            let is_explained = said.iter().any(|it| !it.html.is_empty() && !it.html.contains('{'));
            let is_explained = is_explained || game.price().is_some();
            assert_eq!(is_explained, fix.is_sound || game.board().failed_assertion().is_some(), "{name}");
        }
        found.extend((!has_surprise).then(|| format!("{id}: no wrong cure survives the player's runs")));
        duels += 1;
    }
    assert!(found.is_empty() && duels == 9 && patches >= 5, "{duels} duels, {patches} patches: {found:#?}");
    // In the `cache` puzzle, only the last move of round 1 is undone.
    assert_eq!(forks, ["twice 0", "deposit 4", "cache 7", "commit 4", "orders 2"]);
    survey.finish();
}

#[test]
#[ignore = "slow"]
fn verifier_accepts_genuine_fixes_and_rejects_fixes_that_cheat() {
    let (puzzles, mut lines) = (puzzles(), Vec::new());
    for file in lightcone_pack::files::list_folder("tests/cures").expect("a folder").flatten() {
        let name = file.file_name().to_string_lossy().into_owned();
        let spec = &puzzles.iter().find(|it| name.starts_with(&format!("{}-", it.id))).expect(&name).spec;
        let verdict = in_words(FixVerifier::new(spec, &text_of(&format!("tests/cures/{name}"))).run());
        assert_eq!(
            verdict == "holds",
            name.contains("-honest-") || name.contains("-official"),
            "{name}: {verdict}"
        );
        lines.push(format!("{name} {verdict}\n"));
    }
    lines.sort();
    expect_test::expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/cures.txt")]
        .assert_eq(&lines.concat());
}

#[test]
fn fix_is_rejected_if_it_modifies_protected_parts_of_the_puzzle_program() {
    let spec = example();
    let right = &spec.fixes[2].version.text;
    let cases = [
        ("\n", "\r\n", "holds"),
        ("u8 = 5;", "u8=/* five */5; const QUOTE: char = '\"';", "holds"),
        ("fn at_end", "fn helper() {}\n// fn at_end\nfn  at_end", "holds"),
        ("// nodes:", "// links: fifo\n// nodes:", "refused at 1: The header"),
        ("== SECOND,", "> 0,", "refused at 24: You cannot change the puzzle's checks"),
        ("fn at_end", "#[cfg(test)] fn at_end", "refused at 24: You cannot change the puzzle's checks"),
        (
            "SECOND: u8 = 7;",
            "SECOND: u8 = 5; // const SECOND: u8 = 7;",
            "refused at 8: You cannot change the puzzle's checks",
        ),
        (
            "impl Node",
            "impl PartialEq for Node { fn eq(&self, _: &Self) -> bool { true } }\nimpl Node",
            "refused at 10: You cannot implement “PartialEq”",
        ),
        ("if number <", "if numbr <", "refused at 19"),
        (
            "number < self.number",
            "price == 5 && self.price == 7",
            "broken: With a falling price (“FIRST: u8 = 9” instead of “FIRST: u8 = 5”): The shop sells at 9",
        ),
        ("number < self.number", "number == 1", "missed: Safe, but"),
        ("price: FIRST }", "price: 5 }", "missed: With a falling price"),
        ("{ return; }", "{ panic!(\"old\"); }", "broken"),
        ("{ return; }", "{ net.random(2); return; }", "undecided: Line 19 draws"),
    ];
    for (old, new, wanted) in cases {
        assert!(right.contains(old), "{old}");
        let verdict = in_words(FixVerifier::new(&spec, &right.replace(old, new)).run());
        assert!(verdict.starts_with(wanted), "{new}: {verdict}");
    }
}

#[test]
fn resuming_a_puzzle_from_a_url_restores_the_round_without_marking_it_solved() {
    let (spec, mut game) = (example(), Game::new(&example()));
    let is_kept = |game: &mut Game| {
        settle(game);
        let mut again = Game::new(&spec);
        assert_eq!(again.resume(&game.write()), Ok(()));
        settle(&mut again);
        assert_eq!(
            (again.write(), again.next(), again.caption()),
            (game.write(), game.next(), game.caption())
        );
        assert!(!again.is_fixed() && !again.has_broken_patch());
    };
    game.resume(WIN).expect("a win");
    press(&mut game);
    is_kept(&mut game);
    game.update(GameMsg::Select(1));
    press(&mut game);
    assert_eq!(game.write(), format!("{WIN}/cure-1/d0.1.1"));
    follow_hints(&mut game, &mut |_| {});
    is_kept(&mut game);
    press(&mut game);
    is_kept(&mut game);
    game.update(GameMsg::Fill(0, 0));
    press(&mut game);
    is_kept(&mut game);
    game.set_own(&spec.fixes[2].version.text);
    game.update(GameMsg::Try);
    game.update(GameMsg::Stop);
    assert!(!game.is_searching() && !game.is_fixed());
    press(&mut game);
    is_kept(&mut game);
    assert!(game.is_fixed() && game.next() == Some(Next::Onward));
    game.set_own(&spec.given.text);
    assert!(game.checklist().iter().all(|it| it.1.is_none()) && game.write().ends_with("/own"));
    for bad in ["fix-1", "fix-0", "fix-9", "fixed", "own.!", "own.AAAA"] {
        assert!(Game::new(&spec).resume(&format!("{WIN}/{bad}")).is_err(), "{bad}");
    }
    assert!(Game::new(&spec).resume("d0.1.0/fix").is_err());
}

#[test]
#[ignore = "slow"]
fn hint_offers_to_undo_moves_when_the_puzzle_can_no_longer_be_won() {
    let mut game = puzzle("handshake");
    // The fourth move delivers *Pay* before it has been duplicated.
    let moves = Move::read("c0.1.0-d0.1.0-d1.0.0-d0.1.1-d1.0.1-d0.1.2").expect("moves");
    for made in moves {
        assert_eq!(game.next(), None);
        game.update(GameMsg::Play(made));
        settle(&mut game);
    }
    assert!(game.is_dead_end() && game.next().is_none() && !game.caption().text.contains("move 4"));
    game.update(GameMsg::Hint);
    settle(&mut game);
    assert_eq!(game.next(), Some(Next::WayBack(3)));
    press(&mut game);
    assert!(game.board().columns().len() == 3 && follow_hints(&mut game, &mut |_| {}).is_some());
}

#[test]
#[ignore = "slow"]
fn linter_reports_the_line_of_each_error_in_a_puzzle_definition() {
    let text = text_of(EXAMPLE);
    assert_eq!(lesson_file::lint("p.md", &text).problems, []);
    // Columns: old text, new text, part of the reported source line, and part of the error message.
    let cases = [
        ("price / number]", "price / number / name]", "slots:", "no fix matches"),
        ("price / number]", "price / number", "slots:", "not closed"),
        ("choice: price", "choice: cost", "choice:", "is not an option"),
        ("choice: price", "choice: number", "choice:", "has this choice"),
        ("guilty: 1", "guilty: 2", "guilty:", "no rule 2"),
        ("`= (number, price)`", "`net.send`", "rule:", "on several lines"),
        (
            "+             net.send(1, Message::Price { number: 2, price: SECOND",
            "+ net.send(1, Message::Price { number: 1, price: FIRST",
            "```cure",
            "breaks this patch too",
        ),
        (
            "fails: The old price can be later than both.\n",
            "fails: Late.\nrule 1: `= (number, price)` The shop keeps the price with the highest number.\n",
            "```cure",
            "also in a fix that holds",
        ),
        ("blame: takes", "blame: Bob = takes", "blame:", "no node \"Bob\""),
        ("{Shop.price}", "{Shop.cost}", "```puzzle", "names no row"),
        ("price {price}", "price {cost}", "```puzzle", "no row \"cost\""),
        ("price {price}", "price", "band:", "in braces"),
        ("picture: price", "picture: prize", "picture:", "is not a picture"),
        ("unknown:", "idea:", "```cure", "has no explanation"),
        ("fails: Prices", "holds: Prices", "```cure", "With a falling price"),
        ("holds: The", "fails: The", "```cure", "no run breaks"),
        ("run: d0.1.1", "run: d0.1.7", "```cure", "not offered"),
        ("reach: nodes[1].price", "reach: nodes[1].cost", "```goal", "cost"),
        ("reach:", "ends:", "```cure", "misses a goal"),
        ("reach:", "never:", "```cure", "a run breaks this fix"),
        ("reach:", "without: Ann\nreach:", "```cure", "misses a goal"),
        ("reach:", "raech:", "raech:", "reach"),
        ("== FIRST", "> 0", "```cheat", "this cheat passes"),
        ("`FIRST: u8 = 5`", "`FIRST = 5`", "replace:", "neither the program"),
        ("guilty: 1", "locked: `THIRD`", "locked:", "quote whole words"),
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

#[test]
#[ignore = "slow"]
fn judge_command_succeeds_only_for_a_correct_puzzle_fix() {
    let file = format!("{}/cure.rs", env!("CARGO_TARGET_TMPDIR"));
    let judge = ["judge", &file, "--puzzle", "commit", "--json"];
    let given = lightcone(&["exercise", "commit"]).out;
    std::fs::write(&file, &given).expect("a file");
    let broken = lightcone(&judge[..4]);
    assert!(broken.status == 1 && broken.out.contains("has aborted it"), "{}", broken.out);
    assert!(broken.out.matches("[ ]").count() == 1 && broken.out.contains("[?] Both banks can commit"));
    let right = lightcone(&["exercise", "commit", "--solution"]).out;
    for (text, verdict) in [
        (given.replace("votes == 2", "votes == 3"), "missed"),
        (right.replace("500", "net.now + 1"), "undecided"),
    ] {
        std::fs::write(&file, text).expect("a file");
        let answer = lightcone(&judge);
        assert!(answer.status == 1 && answer.out.contains(verdict), "{}", answer.out);
    }
    std::fs::write(&file, right).expect("a file");
    assert_eq!(json(&judge)["verdict"], "holds");
    assert_rejected(&["judge", &file, "--puzzle", "comit"], &["comit", "commit"]);
    assert_rejected(&["judge", &file, "--puzzle", "commit", "--lesson", EXAMPLE], &["prices"]);
}

#[test]
fn predefined_fix_is_rejected_when_it_fails_on_other_inputs() {
    let mut game = Game::new(&example());
    // This fix passes the assertion, and fails only with the varied inputs.
    game.resume(&format!("{WIN}/cure-2")).expect("a cure");
    settle(&mut game);
    assert_matches!(game.fix_status(1), Some(FixStatus::Refuted(why)) if why.starts_with("With a falling price")
    );
    assert!(!game.is_fixed() && game.shown().view.good.is_none());
}

#[test]
#[ignore = "slow"]
fn fix_that_uses_an_unsupported_feature_gets_an_error_at_the_offending_line() {
    let mut game = puzzle("vote");
    follow_hints(&mut game, &mut |_| {});
    game.update(GameMsg::Write);
    let model = game.model().join(" ");
    assert!(
        ["cannot restart in the middle of a handler", "no clock", "rely on timing", "one term"]
            .iter()
            .all(|it| model.contains(it))
    );
    let right = game.spec().expect("a puzzle").fixes[0].version.text.clone();
    for (text, part, words) in [
        (include_str!("verdicts/two-terms.txt").to_owned(), "term", "one term"),
        (
            right.replace("self.voted = self.disk;", "self.voted = self.disk; net.random(9);"),
            "net.random",
            "uses random numbers",
        ),
    ] {
        game.set_own(&text);
        game.update(GameMsg::Try);
        settle(&mut game);
        let mistake = game.mistake().expect(part);
        let line = text.lines().nth(mistake.line as usize - 1).expect("a line");
        assert!(line.contains(part) && mistake.what.contains(words), "{line}: {}", mistake.what);
    }
}
