//! Grades sample answers to the course's "fix the program" goals, and pins the search that grading depends
//! on.

#[path = "../system/lesson_programs/answers.rs"]
pub mod answers;
#[path = "../system/lesson_programs/hand_ins.rs"]
pub mod hand_ins;

use std::fmt::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_app::hand_in::Outcome;
use lightcone_app::screen;
use lightcone_course::explore::searcher::mend::{self, MendSearch};
use lightcone_course::lesson::Lesson;
use lightcone_course::scenes::{RunSpec, sandbox};
use sha2::{Digest, Sha256};

use crate::memo::Memo;
use crate::players::learner::lesson;
use crate::seeds::first_unless_extended;
use answers::Answers;
use hand_ins::{book, edited, evidence, goal, reference_fix};

/// Grades each program in `texts` as an answer to the given lesson `step`. All are graded together, so that
/// the counterexample search runs at most once on the lesson's reference solution.
pub fn grades(lesson: &Lesson, step: &str, texts: &[String]) -> Vec<Outcome> {
    // Cache the results, because most goals use the same search in every edition.
    static PASSES: Memo<bool> = Memo::new();
    let goal = goal(lesson, step);
    let solution = reference_fix(lesson, step);
    let (search, link) = (MendSearch::new(solution), screen::run_link(solution.clone()));
    let passes = |text: &str| PASSES.get(format!("{link}\n{text}"), || search.refute(text).is_none());
    let mut book = book(lesson, step, texts.iter().map(|text| evidence(goal, text)));
    book.grade_lesson_with(lesson, &|_, text| Some(passes(text)));
    book.rows().iter().map(|row| row.marks[0].outcome).collect()
}

fn assert_graded(name: &str, answers: &Answers, right: &[&str], wrong: &[&str]) {
    let lesson = lesson(name);
    let edit = |new: &&str| edited(goal(&lesson, answers.step), answers.old, new);
    let texts: Vec<String> = right.iter().chain(wrong).map(edit).collect();
    let grades = grades(&lesson, answers.step, &texts);
    for (nth, new) in right.iter().chain(wrong).enumerate() {
        let expected = if nth < right.len() { Outcome::Passed } else { Outcome::Failed };
        assert_eq!(grades[nth], expected, "{name}/{}: {new}", answers.step);
    }
}

#[test]
fn grader_accepts_only_the_correct_program_fixes() {
    for answers in &answers::ALL {
        // Accepting a fix takes a whole search, whereas rejecting one stops at the first counterexample.
        let right = Vec::from_iter(first_unless_extended(1, answers.right.iter().copied()));
        assert_graded(answers.lesson, answers, &right, answers.wrong);
    }
}

#[test]
fn program_fixes_get_the_same_grades_in_older_lesson_versions() {
    let lessons = ["d223fa9d/chain", "d223fa9d/crdts", "ntp", "d223fa9d/paxos", "zab"];
    for answers in answers::ALL.iter().filter(|it| lessons.contains(&it.lesson)) {
        assert_graded(
            &format!("released/{}", lesson(answers.lesson).id),
            answers,
            &answers.right[..1],
            answers.wrong,
        );
    }
}

#[test]
fn fix_that_fails_only_in_a_larger_cluster_fails_grading() {
    for (step, fix, _) in answers::FOR_FEW_NODES {
        let answers = answers::ALL.iter().find(|answers| answers.step == step).expect("a goal");
        assert_graded(answers.lesson, answers, &[], &[fix]);
    }
}

/// Pins the runs against which a learner's fix is tested, because changing them could change grades. If this
/// test fails after tuning another search, give that search its own fault mix or budget instead.
#[test]
fn simulation_runs_used_for_grading_match_the_recorded_snapshot() {
    const PINGS: &str = "
        #[derive(Clone)]
        enum Message { Ping }
        #[derive(Default)]
        struct Node { pings: u64 }
        impl Node {
            fn start(&mut self, net: &mut Net) { net.timer(\"ping\", 300); }
            fn timer(&mut self, name: &str, net: &mut Net) {
                net.send_others(Message::Ping);
                net.timer(name, 700);
            }
            fn message(&mut self, _from: usize, _msg: Message, _net: &mut Net) { self.pings += 1; }
        }";
    let all = "// calm: 2 s\n// faults: reliable, latency, bandwidth, secure, topology, administrator, \
               transport-cost, homogeneous, clocks, pauses, crashes, liars";
    let summary = |header: &str| {
        let run = RunSpec::of(&sandbox::SCENE).with_program(&format!("{header}{PINGS}")).expect("a header");
        let mut all = String::new();
        for (run, ended) in mend::runs(&run) {
            let (settings, end) = (run.settings(), ended.now().0);
            write!(all, "{} {:?} {:?} ", run.seed.0, settings.assume, settings.dials).expect("a string");
            writeln!(all, "{} {} {end}", ended.turns(), ended.trace().len()).expect("a string");
        }
        (all.lines().count(), URL_SAFE_NO_PAD.encode(&Sha256::digest(&all)[..12]))
    };
    let pinned = [(730, "7-MC-1iKtBN5c6_E"), (676, "mNHMFAdNaraJ6FtT"), (476, "n3Yy1mFKyGtkxdlO")];
    assert_eq!(
        ["", "// faults: crashes", all].map(summary),
        pinned.map(|(runs, sum)| (runs, sum.to_owned()))
    );
}
