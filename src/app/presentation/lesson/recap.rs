//! Recaps, which review several lessons with prose, questions, and each lesson's final picture and sentence.
//!
//! In a recap file, a `pictures` block has one `LESSON: Question?` line per lesson. The rest is plain
//! Markdown.

use lightcone_course::lesson::syllabus::{self, Topic};
use lightcone_course::lesson::{CLAIM, Lesson};
use lightcone_diagram::{Theme, svg};

use crate::presentation::picture::{PictureCache, figure};
use crate::presentation::screen;
use crate::{LessonMsg, Model, Msg, Panel};

/// A section of a recap file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Section {
    /// Markdown text.
    Prose(String),
    /// Lessons to illustrate, each with a review question in plain text.
    Pictures(Vec<(&'static Topic, String)>),
}

/// Parses a recap file. Lines of a `pictures` block that do not name a built-in lesson are ignored.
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

/// Removes the pictures of lessons that `has_lesson` rejects. Prose other than the introduction is kept only
/// if pictures still follow it, because it introduces or links to further lessons.
pub fn assigned(sections: Vec<Section>, has_lesson: &dyn Fn(&str) -> bool) -> Vec<Section> {
    let (mut kept, mut pending) = (Vec::new(), None);
    for section in sections {
        match section {
            Section::Prose(_) if kept.is_empty() => kept.push(section),
            Section::Prose(_) => pending = Some(section),
            Section::Pictures(mut all) => {
                all.retain(|(topic, _)| has_lesson(topic.id));
                if !all.is_empty() {
                    kept.extend(pending.take());
                    kept.push(Section::Pictures(all));
                }
            }
        }
    }
    kept
}

/// A lesson's last step, loaded in a separate model so that the learner's progress is unaffected.
pub struct Ending(Model);

impl Ending {
    /// Runs a lesson's last step.
    pub fn of(lesson: Lesson) -> Self {
        let last = lesson.steps.len().saturating_sub(1);
        let mut model = Model::new(lesson.scene);
        model.update(Msg::Guide(LessonMsg::Show(true)));
        model.update(Msg::Guide(LessonMsg::Calm(true)));
        model.begin_lesson(lesson, Some(last));
        Self(model)
    }

    /// Returns the lesson's closing sentence as safe HTML. This is the text of its last step, up to the
    /// summary's claim if there is one.
    pub fn sentence(&self) -> &str {
        let text = self.0.guide().present().map_or("", |step| &step.text.body);
        text.split_once(CLAIM).map_or(text, |(sentence, _)| sentence)
    }

    /// Draws the lesson's final picture as SVG, at `size` pixels and in the web page's colours.
    pub fn picture(&self, size: (f64, f64), is_vertical: bool) -> String {
        let model = &self.0;
        let drawing = match screen::charted(model) {
            _ if model.guide().figure().is_some() => None,
            // A recap card has no space for the lanes below the instrument.
            _ if model.instrument().is_some() => {
                PictureCache::still().instrument(model, size).and_then(Result::ok).map(|it| it.drawing)
            }
            Some(charted) => Some(charted.chart(size.0, size.1).draw()),
            None => model.page().is_open(Panel::World).then(|| model.world(&model.world_view(size)).draw()),
        };
        drawing.map_or_else(|| figure::of_lesson(model, size, is_vertical), |it| svg::write(&it, Theme::Page))
    }
}
