//! Connects the chapters to the lessons: draws a chapter's figures, and finds a lesson's chapter.

mod live;

use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::chapter::{ChapterFigure, IDS};
use lightcone_course::lesson::syllabus::PARTS;

pub use self::live::{ControlView, FigureMsg, FigureView, LiveFigure};
use super::paper;
use crate::logic::address::route::ChapterRoute;
use crate::logic::lesson::next::{PathItem, path};

/// A picture's width on a laptop, in pixels.
const WIDTH: f64 = 800.0;
/// A picture's size on a phone, in pixels. `www/style/chapter.css` reserves space in the same proportions.
const NARROW: (f64, f64) = (378.0, 384.0);
/// The greatest height that a picture takes on a laptop, in pixels. With its controls, it stays within 420.
const HEIGHT: u32 = 376;
/// The limits of the height that a chapter may choose. A picture above [`HEIGHT`] is scaled down.
const HEIGHTS: (u32, u32) = (160, 520);

/// The lessons that the chapters of further reading discuss, by chapter. Other lessons belong to the chapter of
/// their part of the course.
pub const FURTHER_READING: [(&str, &[&str]); 2] = [
    ("broadcast", &["gossip", "answer-first", "audit", "crdts"]),
    (
        "consensus",
        &[
            "chain",
            "undecided",
            "paxos",
            "raft",
            "raft-votes",
            "raft-commit",
            "raft-bugs",
            "deposed",
            "in-doubt",
            "traitor",
            "pbft",
        ],
    ),
];

/// Draws a step that cannot be a [`LiveFigure`], such as a puzzle, as SVG. Returns `None` if the lesson has no
/// such step, which can happen when a teacher has replaced the lesson.
pub fn still_picture(lesson: &Lesson, figure: &ChapterFigure, is_phone: bool) -> Option<String> {
    paper::note(lesson, index_of(lesson, figure)?, size(figure, is_phone)).map(|note| note.picture)
}

fn index_of(lesson: &Lesson, figure: &ChapterFigure) -> Option<usize> {
    let step = &figure.step()?.step;
    lesson.steps.iter().position(|it| it.id == *step)
}

/// Returns the size in pixels at which a figure's picture is laid out.
pub fn size(figure: &ChapterFigure, is_phone: bool) -> (f64, f64) {
    if is_phone {
        return NARROW;
    }
    let height = f64::from(figure.height.unwrap_or(HEIGHT).clamp(HEIGHTS.0, HEIGHTS.1));
    ((WIDTH * height / f64::from(HEIGHT)).max(WIDTH).round(), height)
}

/// Returns the route to the place where a chapter discusses the lesson `id`, or `None` if the lesson's part
/// of the course has no chapter.
pub fn of_lesson(id: &'static str) -> Option<ChapterRoute> {
    if let Some((chapter, _)) = FURTHER_READING.iter().find(|(_, lessons)| lessons.contains(&id)) {
        return ChapterRoute::new(chapter, id);
    }
    let on_path = path::parts().into_iter().filter(|part| part.items.contains(&PathItem::Lesson(id)));
    let in_syllabus = PARTS.iter().filter(|part| part.topics.iter().any(|topic| topic.id == id));
    let mut parts = on_path.map(|part| part.id).chain(in_syllabus.map(|part| part.id));
    ChapterRoute::new(parts.find(|part| IDS.contains(part))?, id)
}
