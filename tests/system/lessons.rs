//! Tests of the lessons. The `laws` module lists the invariants that every lesson must satisfy, and `walk`
//! steps through the lessons to check them. This file runs the linter, the golden-file comparison and the
//! course-wide tests.
//!
//! `tests/golden/lessons` records what each step shows, including the numbers computed from its run. To
//! regenerate these files for review, run
//! `UPDATE_EXPECT=1 cargo test --test system -- --include-ignored lessons`.
//!
//! Set `LIGHTCONE_LESSONS=thruster,ghost` to check only those lessons. In that case, skip the tests whose
//! names start with `of_the_course`, which cover the whole course.

mod aids;
mod answers;
mod camera;
mod captions;
mod causes;
mod commit_marks;
mod consistency;
mod endings;
mod evidence;
mod fairness;
mod flow;
mod form;
mod frames;
mod grammar;
mod guessing;
mod hands;
mod ink;
mod laws;
mod leads;
mod leftovers;
mod limits;
mod links;
mod morals;
mod networks;
mod numbers;
mod orientation;
mod pacing;
mod paper;
pub mod pictures;
mod points;
mod puzzles;
mod rules;
mod spotlight;
mod truth;
mod walk;

pub use crate::players::learner::{network_msg, wait};

use std::collections::BTreeSet;
use std::fmt::Write as _;

use expect_test::expect_file;
use lightcone_app::hand_in::editions::RELEASES;
use lightcone_app::lesson_file;

use crate::players::learner::kept_lessons;
use lightcone_course::lesson::syllabus::Topic;
use lightcone_course::lesson::{Choice, Lesson, Step, Until, syllabus};
use lightcone_course::scenes::{self, Evidence};
use lightcone_engine::sim::Act;
use lightcone_faults::{defences, fates};
use lightcone_programs::commit::Matter;

/// Returns the lessons listed in the `LIGHTCONE_LESSONS` environment variable, or all lessons in course order
/// if it is unset.
fn chosen_topics() -> Vec<&'static Topic> {
    let Ok(ids) = std::env::var("LIGHTCONE_LESSONS") else { return syllabus::topics().collect() };
    let find =
        |id| syllabus::find(id).unwrap_or_else(|| panic!("LIGHTCONE_LESSONS: there is no lesson {id:?}"));
    ids.split(',').map(find).collect()
}

/// Returns all puzzle sets, or none if the `LIGHTCONE_LESSONS` environment variable is set.
fn chosen_puzzles() -> Vec<&'static Topic> {
    syllabus::puzzle_sets::ALL.iter().filter(|_| std::env::var("LIGHTCONE_LESSONS").is_err()).collect()
}

pub fn chosen_lessons() -> impl Iterator<Item = (&'static Topic, Lesson)> {
    chosen_topics().into_iter().map(|topic| (topic, crate::course::lesson(topic.id)))
}

/// Panics with all the failure messages in `failed`, unless the list is empty.
#[track_caller]
fn report(failed: &[String]) {
    assert!(failed.is_empty(), "\n{}", failed.join("\n"));
}

#[test]
fn every_scene_has_a_lesson_and_every_lesson_is_in_the_syllabus() {
    let files = lightcone_pack::files::list_folder("www/lessons").expect("the lessons").count();
    assert_eq!(
        files,
        syllabus::topics().chain(syllabus::standalone_lessons()).count(),
        "each lesson stands in the syllabus"
    );
    for scene in scenes::ALL {
        assert!(syllabus::find(scene.lesson_id()).is_some(), "{} has no lesson", scene.id);
    }
}

#[test]
fn of_the_course_correct_answers_cannot_be_guessed_from_position_or_length() {
    let (mut asked, mut first, mut last, mut longest) = (0, 0, 0, 0);
    for (_, lesson) in chosen_lessons() {
        for step in lesson.steps.iter().filter(|step| !step.text.choices.is_empty()) {
            let index = step.text.choices.iter().position(|choice| choice.is_right).expect("one is right");
            let length = |choice: &Choice| choice.text.chars().count();
            asked += 1;
            first += usize::from(index == 0);
            last += usize::from(index + 1 == step.text.choices.len());
            let others = step.text.choices.iter().filter(|choice| !choice.is_right).map(length);
            longest += usize::from(others.max() < Some(length(&step.text.choices[index])));
        }
    }
    // With two or three choices per question, about 40% would be expected by chance.
    for (what, count) in [("last", last), ("longest", longest)] {
        assert!(count * 100 <= asked * 60, "of {asked} right answers {count} are the {what} one");
    }
    assert!(first * 100 >= asked * 20, "of {asked} right answers {first} stand first");
}

#[test]
#[ignore = "slow"]
fn every_lesson_passes_the_linter_without_a_warning() {
    let lint = |topic: &Topic| {
        let file = format!("www/lessons/{}.md", topic.id);
        lesson_file::lint(&file, &std::fs::read_to_string(&file).expect("a lesson"))
    };
    let failed =
        chosen_topics().into_iter().chain(chosen_puzzles()).map(lint).filter(|it| !it.problems.is_empty());
    report(&failed.map(|it| it.to_string()).collect::<Vec<_>>());
}

#[test]
#[ignore = "slow"]
fn of_the_course_label_catalogue_matches_the_labels_in_use() {
    let mut words = BTreeSet::new();
    // Include the released lessons, because teachers keep copies of them.
    let released = RELEASES.into_iter().flat_map(kept_lessons).map(|name| crate::course::lesson(&name));
    let mut played = Vec::new();
    // The catalogue may also reword the rows of nodes' cards, but need not list them.
    let mut rows = BTreeSet::new();
    for lesson in chosen_lessons().map(|(_, lesson)| lesson).chain(released) {
        for step in &lesson.steps {
            let Some(shown) = &step.run else { continue };
            let tried = step.task.tried().iter().map(|(_, run)| run);
            let runs = tried.chain([&shown.spec]).chain(step.task.solution()).chain(&shown.before);
            // The labels of a sandbox program are written by its author and displayed verbatim.
            for run in runs.filter(|run| run.program().is_none()) {
                // Many steps and editions use the same run, so simulate each run only once.
                let key = (run.scene.id, run.seed, run.settings().clone(), run.tape.clone());
                if played.contains(&key) {
                    continue;
                }
                played.push(key);
                let reached = Until::End.reach(run).expect("every run ends");
                let trace = reached.engine.trace();
                let labels = trace.events().map(|event| trace.label_word(event));
                let notes = trace.notes().filter(|note| !note.kind.is_operation()).map(|note| note.words);
                let own: BTreeSet<&str> =
                    labels.chain(notes).chain(trace.fates().map(|it| it.effect)).collect();
                words.extend(own.into_iter().map(str::to_owned));
                let cards = reached.engine.cards(reached.engine.now());
                rows.extend(cards.into_iter().flat_map(|card| card.rows).map(|row| row.label.to_string()));
            }
        }
    }
    // These labels appear when the learner changes a control in the `in-doubt` lesson.
    for [written, decided] in
        [Matter::Lock, Matter::Leader, Matter::Members].into_iter().flat_map(Matter::values)
    {
        words.extend([written.to_owned(), format!("keep: {written}"), decided.to_owned()]);
    }
    // The clients of the free-play Raft cluster use these labels.
    words.extend(["not leader", "sequence"].map(str::to_owned));
    // A sandbox program with `// links: fifo` has this effect.
    words.insert("kept in order".to_owned());
    // The Lab's defences have these effects, and so does the attack that a tag stops.
    let defences = defences::ALL.iter().flat_map(|menu| menu.defences);
    let effects = defences.flat_map(|defence| defence.action.iter().chain(defence.cost)).copied();
    let others = [fates::ACKNOWLEDGEMENT_LOST, fates::TOO_LATE, fates::CLOSED, fates::TAMPERED];
    rows.extend(effects.chain(others).map(str::to_owned));
    let catalogue = include_str!("../../src/engine/labels.txt");
    let name = |word: &str| format!("\n{}: ", word.replace(':', ";"));
    let entries = catalogue.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    // This table also has the labels that only lessons of past releases showed.
    let by_scene = include_str!("../../src/course/lesson/names/by_scene.txt").split(['|', '\n']);
    rows.extend(by_scene.map(|word| word.trim_start_matches('~').to_owned()));
    let unused = entries.filter(|line| !words.union(&rows).any(|word| line.starts_with(&name(word)[1..])));
    assert_eq!(unused.collect::<Vec<_>>(), [""; 0], "no lesson's run has these");
    // Released translations store this label under its key in `stage.txt`.
    words.remove("write 3, token");
    words.retain(|word| !word.is_empty() && !catalogue.contains(&name(word)));
    let lines: String = words.iter().map(|word| name(word) + word).collect();
    assert!(lines.is_empty(), "add to src/engine/labels.txt:{lines}");
}

#[test]
#[ignore = "slow"]
fn lesson_transcripts_match_the_golden_files() {
    for (topic, lesson) in chosen_lessons() {
        let mut told = format!("{}\n", lesson.title);
        for step in &lesson.steps {
            describe_step(&mut told, step);
        }
        let root = std::env::current_dir().expect("tests run in the repository");
        expect_file![root.join(format!("tests/golden/lessons/{}.txt", topic.id))].assert_eq(&told);
    }
}

/// Appends a transcript of a lesson step, as a learner sees it, to the golden-file output.
fn describe_step(output: &mut String, step: &Step) {
    let mut line = |text: &str| writeln!(output, "{text}").expect("a string takes all");
    line(&format!("\n#{} {}", step.id, step.text.heading));
    for beat in step.beats.iter() {
        let shown = beat.run().expect("a beat has a run");
        let sentence = shown.reach().map(|reached| beat.step.text.result.html(&reached.evidence(shown)));
        line(&format!("  · {}", sentence.unwrap_or_default()));
    }
    if !step.text.body.is_empty() {
        line(&format!("  {}", step.text.body));
    }
    let Some(shown) = &step.run else { return };
    let run = step.task.solution().unwrap_or(&shown.spec);
    // The browser tests read these lines to solve the goal.
    for action in step.task.solving_actions(shown) {
        let (Act::Drop(it) | Act::Delay(it, _)) = action.act else { continue };
        let verb = if matches!(action.act, Act::Drop(_)) { "tap" } else { "drag" };
        line(&format!("  {verb} message-{}-{}-{}-{}", it.from.0, it.to.0, it.nth, it.copy));
    }
    let Some(reached) = shown.until.reach(run) else { return };
    let evidence = Evidence::new(&reached.engine, run, reached.is_over);
    for (nth, choice) in step.text.choices.iter().enumerate() {
        let sign = if choice.is_right { '●' } else { '○' };
        let own = step.task.question().and_then(|it| it.run_of_answer(shown, nth));
        let reply = own.and_then(|own| Some(choice.reply.html(&own.reach()?.evidence(&own))));
        let reply = reply.unwrap_or_else(|| choice.reply.html(&evidence));
        line(&format!("  {sign} {}{}{reply}", choice.text, if reply.is_empty() { "" } else { " → " }));
    }
    if let Some(asked) = shown.reach_question() {
        line(&format!("  asked at {}", asked.engine.now()));
    }
    let trace = reached.engine.trace();
    let event = reached.event.map_or_else(String::new, |event| {
        format!(": {} {} at {}", trace.kind(event).name(), trace.label(event), trace.name(trace.node(event)))
    });
    line(&format!("  decided at {}, turn {}{event}", reached.engine.now(), reached.engine.turns()));
    if !step.text.result.is_empty() {
        line(&format!("  ### {}", step.text.result.html(&evidence)));
    }
    if let Some(repair) = &step.text.repair {
        line(&format!("  {repair}"));
    }
    if !step.text.answer.is_empty() {
        line(&format!("  {}", step.text.answer.html(&evidence)));
    }
}
