//! Grades hand-ins that were dropped or chosen: goals between two frames, mends and programs in workers.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::time::Duration;

use lightcone_app::Dialog;
use lightcone_app::hand_in::{EXTENSION, Gradebook, MAX_BYTES, is_hand_in};
use lightcone_course::lesson::{Moment, StagedLesson};
use lightcone_exercises::{Answer, Ask, Verdict};
use web_sys::File;

use crate::exercise::judging;
use crate::lesson::library;
use crate::matrix::mend;
use crate::page::Page;
use crate::prelude::*;
use crate::sandbox::interpreter;
use crate::words::say;
use crate::{drops, texts};

/// How far the hand-ins are graded.
#[derive(Clone)]
pub enum Grading {
    /// There are none.
    Idle,
    /// What is being checked, or why grading has stopped.
    Status(String),
    /// The results.
    Done(Gradebook),
}

thread_local! {
    /// Counts the drops, so that a later one ends the grading of the one before.
    static DROPS: Cell<u32> = const { Cell::new(0) };
}

/// Whether one of the files is a hand-in. Mail and platforms rename files, so the text decides too.
pub async fn is_among(files: &[File]) -> bool {
    for file in files.iter().filter(|file| file.name().to_ascii_lowercase().ends_with(".txt")) {
        if file.name().ends_with(EXTENSION) || read(file).await.is_some_and(|text| is_hand_in(&text)) {
            return true;
        }
    }
    false
}

async fn read(file: &File) -> Option<String> {
    if file.size() <= MAX_BYTES as f64 { drops::text(file).await } else { None }
}

/// Grades files against the course, and shows the results.
pub async fn grade(page: Page, files: Vec<File>) {
    let mine = DROPS.get().wrapping_add(1);
    DROPS.set(mine);
    page.open(Dialog::HandIn);
    page.grading.set(Grading::Status(String::new()));
    // `None` once the dialog is closed or has other files.
    let show = move |state: Grading| {
        let is_wanted = DROPS.get() == mine && page.grading.with_untracked(|it| !matches!(it, Grading::Idle));
        is_wanted.then(|| page.grading.set(state))
    };
    check(files, &show).await;
}

async fn check(files: Vec<File>, show: &dyn Fn(Grading) -> Option<()>) -> Option<()> {
    let mut book = Gradebook::default();
    for file in files {
        let text = read(&file).await;
        book.add(file.name(), text.ok_or_else(|| say!("hand-in.unread").to_owned()));
    }
    for id in library::course().await.topics().map(|topic| topic.id) {
        show(Grading::Status(say!("hand-in.checking", id)))?;
        match library::load(id).await {
            Ok(lesson) => {
                // A mended text that the worker cannot read in time is not run, and fails its goal.
                for text in book.mended_texts(&lesson) {
                    let _ = interpreter::admit(&text).await;
                }
                let passes = search_mends(&lesson, book.mends(&lesson)).await;
                book.grade_lesson_with(&lesson, &|place, text| {
                    passes.get(&(place, text.to_owned())).copied()
                });
            }
            // Without the lesson every total would be wrong.
            Err(why) => return show(Grading::Status(say!("hand-in.no-lesson", why))),
        }
        texts::rest(Duration::ZERO).await;
    }
    let mut verdicts = Vec::new();
    for (exercise, text) in book.programs() {
        show(Grading::Status(say!("hand-in.checking", id = exercise)))?;
        verdicts.push(match judging::ask(&Ask { exercise, text: Some(text) }).await {
            Ok(Answer::Judged(report)) => Some(matches!(report.verdict, Verdict::Kept { .. })),
            _ => None,
        });
    }
    book.grade_programs(&verdicts);
    show(Grading::Done(book))
}

/// Whether each mend passes the search, by the place of its step and its text. A failed worker leaves its mends out.
async fn search_mends(lesson: &StagedLesson, mends: Vec<(usize, String)>) -> BTreeMap<(usize, String), bool> {
    let mut all = BTreeMap::new();
    for (place, step) in lesson.lesson.steps.iter().enumerate() {
        let Some(solution) = step.moment.as_ref().and_then(Moment::own_mend) else { continue };
        let own = mends.iter().filter(|(at, text)| *at == place && interpreter::is_admitted(text));
        let texts: Vec<String> = own.map(|(_, text)| text.clone()).collect();
        if !texts.is_empty() {
            let passes = mend::passes(solution, &texts).await.unwrap_or_default();
            all.extend(texts.into_iter().map(|text| (place, text)).zip(passes));
        }
    }
    all
}
