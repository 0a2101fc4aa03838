//! A recap: its file, which holds prose and questions, and the picture and sentence with which each lesson ends.
//!
//! A block marked `pictures` has a line `LESSON: Question?` for each lesson. A file without one is plain Markdown.

use lightcone_course::lesson::syllabus::{self, Topic};
use lightcone_course::lesson::{FOLD, StagedLesson};
use lightcone_diagram::{Theme, svg};

use crate::picture::PictureCache;
use crate::{LessonMsg, Model, Msg, Panel, figure, screen};

/// A stretch of a recap's file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Section {
    /// Markdown.
    Prose(String),
    /// Lessons, each with its question as plain text.
    Pictures(Vec<(&'static Topic, String)>),
}

/// Reads a recap's file. A line of a block that names no built-in lesson is left out.
pub fn read(text: &str) -> Vec<Section> {
    let mut sections = vec![Section::Prose(String::new())];
    for line in text.lines() {
        match (sections.last_mut(), line.trim()) {
            (Some(Section::Prose(_)), "```pictures") => sections.push(Section::Pictures(Vec::new())),
            (Some(Section::Prose(prose)), _) => prose.extend([line, "\n"]),
            (Some(Section::Pictures(all)), line) if line != "```" => {
                let (id, question) = line.split_once(':').unwrap_or_default();
                all.extend(syllabus::find(id.trim()).map(|topic| (topic, question.trim().to_owned())));
            }
            _ => sections.push(Section::Prose(String::new())),
        }
    }
    sections
}

/// A lesson at its last step, in a model of its own, so that no progress changes.
pub struct Ending(Model);

impl Ending {
    /// Runs a lesson's last step.
    pub fn of(lesson: StagedLesson) -> Self {
        let last = lesson.lesson.steps.len().saturating_sub(1);
        let mut model = Model::new(lesson.scene);
        model.update(Msg::Guide(LessonMsg::Show(true)));
        model.update(Msg::Guide(LessonMsg::Calm(true)));
        model.begin_lesson(lesson, Some(last));
        Self(model)
    }

    /// Its sentence, as safe HTML. A lesson that folds no card gives the whole text of the step.
    pub fn sentence(&self) -> &str {
        let text = self.0.guide().present().map_or("", |step| &step.text);
        text.split_once(FOLD).map_or(text, |(sentence, _)| sentence)
    }

    /// Its picture in a box of so many pixels, as SVG in the colours of the page.
    pub fn picture(&self, size: (f64, f64), is_vertical: bool) -> String {
        let model = &self.0;
        let drawing = match screen::charted(model) {
            _ if model.guide().figure().is_some() => None,
            // A card has no room for the strip of lanes.
            _ if model.instrument().is_some() => {
                PictureCache::still().instrument(model, size).and_then(Result::ok).map(|it| it.drawing)
            }
            Some(charted) => Some(charted.chart(size.0, size.1).draw()),
            None => model.page().is_open(Panel::World).then(|| model.world(&model.world_view(size)).draw()),
        };
        drawing.map_or_else(|| figure::of_lesson(model, size, is_vertical), |it| svg::write(&it, Theme::Page))
    }
}
