//! How mends are graded: by facts and the fixed search, for today's goals and for one that was replaced.

use std::fmt::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone::app::hand_in::{Gradebook, Outcome};
use lightcone::app::{Progress, lesson_file};
use lightcone::explore::searcher::mend;
use lightcone::scenes::lesson::{Fact, Moment, StagedLesson, syllabus};
use lightcone::scenes::{RunSpec, sandbox};
use lightcone::sim::{Codec, Engine, EventKind};
use sha2::{Digest, Sha256};

use super::{LESSON, RIGHT, SEARCH_REFUTES, WRONG, answers};
use crate::course::{lesson, place};

pub(super) fn goal<'l>(lesson: &'l StagedLesson, step: &str) -> &'l Moment {
    lesson.lesson.steps[lesson.ids.place(step).expect("a step")].moment.as_ref().expect("a run")
}

/// The evidence that the page records for a text.
pub(super) fn evidence(goal: &Moment, text: &str) -> String {
    assert_eq!(sandbox::check(text), Ok(()), "{text}");
    let mut acts = Vec::new();
    Codec::Compact.encode(&goal.run.rewritten(text).expect("a header").tape.actions(), &mut acts);
    let text = miniz_oxide::deflate::compress_to_vec(text.as_bytes(), 1);
    format!("run acts={} text={}", URL_SAFE_NO_PAD.encode(acts), URL_SAFE_NO_PAD.encode(text))
}

pub(super) fn grade(lesson: &StagedLesson, step: &str, evidence: &str) -> Outcome {
    let mut book = Gradebook::default();
    let file = format!("lightcone-hand-in 1\nname Ada\nlesson {}\n- {step}+ {evidence}\nend\n", lesson.id);
    book.add("ada.txt".to_owned(), Ok(file));
    book.grade_lesson(lesson);
    book.rows()[0].marks[0].outcome
}

/// The result of the step's text with `new` in place of `old`.
fn grade_edit(lesson: &StagedLesson, step: &str, old: &str, new: &str) -> Outcome {
    let goal = goal(lesson, step);
    let given = goal.run.program().expect("a program");
    assert_eq!(given.matches(old).count(), 1, "{old}");
    grade(lesson, step, &evidence(goal, &given.replace(old, new)))
}

#[test]
fn every_mend_goal_has_two_right_and_three_wrong_answers() {
    let mut goals = Vec::new();
    for topic in syllabus::topics() {
        let text = std::fs::read_to_string(format!("www/lessons/{}.md", topic.id)).expect("a lesson");
        goals.extend(text.matches("```mend").map(|_| topic.id));
    }
    let mut answered = answers::ALL.map(|it| it.lesson);
    goals.sort_unstable();
    answered.sort_unstable();
    assert_eq!(goals, answered);
    assert!(answers::ALL.iter().all(|it| it.right.len() >= 2 && it.wrong.len() >= 3));
}

fn misgraded(expected: Outcome, list: fn(&answers::Answers) -> &'static [&'static str]) -> Vec<&'static str> {
    let mut misgraded = Vec::new();
    for answers in &answers::ALL {
        let staged = lesson(answers.lesson);
        let is_off = |new: &&str| grade_edit(&staged, answers.step, answers.old, new) != expected;
        misgraded.extend(list(answers).iter().copied().filter(is_off));
    }
    misgraded
}

#[test]
fn right_answers_earn_the_point() {
    assert_eq!(misgraded(Outcome::Passed, |it| it.right), [""; 0]);
}

#[test]
fn wrong_answers_earn_no_point() {
    assert_eq!(misgraded(Outcome::Failed, |it| it.wrong), [""; 0]);
}

/// A set-up that cannot be read, or that the lesson's own fix fails, would be left out silently.
#[test]
fn every_goal_has_set_ups_and_each_is_in_force() {
    let list = include_str!("../../../src/course/lesson/setups.txt");
    let mut unused = Vec::new();
    for answers in &answers::ALL {
        let (staged, address) = (lesson(answers.lesson), format!("{}/{}", answers.lesson, answers.step));
        let file = std::fs::read_to_string(format!("www/lessons/{}.md", answers.lesson)).expect("a lesson");
        let replies = &staged.staging[staged.ids.place(answers.step).expect("a step")].otherwise;
        let facts = goal(&staged, answers.step).shows.iter().filter(|fact| matches!(fact, Fact::If(..)));
        assert_eq!(facts.count(), replies.len(), "{address}");
        let section = list.split("\n\n").find(|section| section.starts_with(&address)).expect("set-ups");
        for line in section.lines().skip(1).filter(|line| !file.contains(&format!("shows: {line}\n"))) {
            let quote = match line.split_once(" if ").expect("a set-up").1 {
                "reliable = held" => "Nothing is lost or late here.".to_owned(),
                acts => format!("here: {}.", acts.replace("sandbox.", "")),
            };
            if !replies.iter().any(|reply| reply.replace("&quot;", "\"").contains(&quote)) {
                unused.push(line);
            }
        }
    }
    assert_eq!(unused, [""; 0]);
}

#[test]
fn the_set_ups_also_judge_an_earlier_edition() {
    let mut misgraded = Vec::new();
    for id in ["chain", "crdts", "ntp", "paxos", "zab"] {
        let path = format!("www/editions/9f2a4489/{id}.md");
        let staged =
            lesson_file::read(&path, &std::fs::read_to_string(&path).expect("a file")).expect("a lesson");
        for answers in answers::ALL.iter().filter(|answers| answers.lesson == id) {
            for (list, expected) in [(&answers.right[..1], Outcome::Passed), (answers.wrong, Outcome::Failed)]
            {
                let is_off = |new: &&str| grade_edit(&staged, answers.step, answers.old, new) != expected;
                misgraded.extend(list.iter().copied().filter(is_off));
            }
        }
    }
    assert_eq!(misgraded, [""; 0]);
}

#[test]
fn a_teachers_lesson_with_the_same_ids_is_not_held_to_set_ups_that_its_fix_fails() {
    let staged =
        lesson_file::read("chain.md", &LESSON.replace("{#mend}", "{#confirm-last}")).expect("a lesson");
    assert_eq!(grade_edit(&staged, "confirm-last", WRONG, RIGHT), Outcome::Passed);
}

#[test]
fn the_facts_alone_judge_where_the_lessons_own_mend_fails_the_search() {
    let sound = lesson_file::read("counter.md", LESSON).expect("a lesson");
    assert_eq!(grade_edit(&sound, "mend", WRONG, SEARCH_REFUTES), Outcome::Failed);

    let text = LESSON.replace(RIGHT, &format!("{SEARCH_REFUTES} // the lesson's"));
    let unsound = lesson_file::read("counter.md", &text).expect("a lesson");
    assert_eq!(grade_edit(&unsound, "mend", WRONG, SEARCH_REFUTES), Outcome::Passed);
    assert_eq!(grade_edit(&unsound, "mend", WRONG, "self.count += 2;"), Outcome::Failed);
    let line = text.lines().position(|line| line == "```mend").expect("a block") + 1;
    let report = lesson_file::lint("counter.md", &text).to_string();
    let warning =
        format!("line {line}: warning: this fix fails under random faults (line 30: counted twice)");
    assert!(report.contains(&warning), "{report}");
}

/// Points depend on these runs. If this fails, give the search that needs the change a mixture or a budget of its own.
#[test]
fn the_search_makes_the_same_runs_for_good() {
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
    let pinned = [(730, "7-MC-1iKtBN5c6_E"), (676, "mNHMFAdNaraJ6FtT"), (476, "QbGJJVjOLGyPoJfc")];
    assert_eq!(
        ["", "// faults: crashes", all].map(summary),
        pinned.map(|(runs, sum)| (runs, sum.to_owned()))
    );
}

#[test]
fn answers_to_the_former_gossip_goal_keep_their_point_if_they_are_right() {
    const LIMIT: &str = "if self.rounds < 2 { net.timer(\"round\", 300); }";
    let staged = lesson("gossip");
    // The step before the goal still runs the text that the goal began with.
    let before = goal(&staged, "die-out");
    let graded = |new: &str| {
        let text = before.run.program().expect("a program").replace(LIMIT, new);
        grade(&staged, "anti-entropy", &evidence(before, &text))
    };
    let right = [
        "net.timer(\"round\", 300);",
        "if true { net.timer(\"round\", 200); }",
        "if self.rounds > 0 { net.timer(\"round\", 300); }",
        "net.timer(\"round\", 200 + self.rounds);",
    ];
    assert_eq!(right.map(graded), [Outcome::Passed; 4]);
    let limits = ["2", "20", "100", "1_000_000"].map(|limit| graded(&LIMIT.replace('2', limit)));
    assert_eq!(limits, [Outcome::Failed; 4]);
}

#[test]
fn the_former_gossip_goal_leads_to_its_successor_with_its_progress() {
    let staged = lesson("gossip");
    assert_eq!(staged.ids.nearest("anti-entropy"), Some(place("gossip", "fill-gap")));
    let mut stored = Progress::default();
    stored.restore("gossip", "left-out relay cost doubling die-out >anti-entropy+ summary");
    stored.set_evidence("gossip", "anti-entropy", "run text=AA");
    let mut model = crate::course::opening(&staged);
    model.remember(stored);
    model.begin_lesson(staged, None);
    let progress = &model.guide().progress;
    assert_eq!(
        (model.guide().step_id(), progress.evidence("gossip", "fill-gap")),
        ("fill-gap", "run text=AA")
    );
    assert!(progress.has_point("gossip", "fill-gap"));
}

#[test]
fn a_mend_that_passes_is_told_the_faults_of_its_search_and_a_failing_text_is_not() {
    let chain = lesson("chain");
    let goal = goal(&chain, "confirm-last");
    let solution = goal.own_mend().expect("a mend");
    let crashes = |(_, ended): (_, Engine)| {
        ended.trace().events().filter(|&it| ended.trace().kind(it) == EventKind::Crash).count()
    };
    let all: Vec<usize> = mend::runs(solution).map(crashes).collect();
    let says = mend::survived(solution).expect("it passes");
    assert!(says.starts_with(&format!("Your program survived {} runs with ", all.len())), "{says}");
    assert!(says.contains(&format!("crashes ({})", all.iter().sum::<usize>())), "{says}");
    assert_eq!(mend::survived(&goal.run), None);
}
