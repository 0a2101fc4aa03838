//! The Lab's menu: scenes and lessons, grouped by the parts of the course.

use lightcone_course::lesson::syllabus::{self, Part, Topic};
use lightcone_course::scenes;
use lightcone_words::say;

use crate::subject::Subject;
use crate::{Model, screen, titles};

/// IDs of the scenes in the short menu.
const FEATURED: [&str; 6] = ["debris", "clock-sync", "telemetry", "logical-clocks", "shop", "thruster"];
/// IDs of the scenes listed directly after the featured ones, even if a lesson uses them.
const FREE_PLAY: [&str; 2] = ["switches", "sandbox"];

/// A menu group: its heading, and the ID and name of each entry.
pub type Group = (&'static str, Vec<(String, String)>);

/// Returns the groups of the full menu.
pub fn groups(model: &Model) -> Vec<Group> {
    let mut rest = screen::header(model).scenes.options;
    // A legacy scene is listed only while a link has put it on screen.
    let is_listed = |id: &str| !scenes::is_legacy(id) || id == chosen(model) && lesson(id).is_none();
    rest.retain(|(id, _)| {
        !FEATURED.contains(&id.as_str()) && !FREE_PLAY.contains(&id.as_str()) && is_listed(id)
    });
    let of_part = |part: &Part| {
        let mut entries = Vec::new();
        for topic in part.topics {
            entries.extend(lesson(topic.id).map(|_| (topic.id.to_owned(), titles::term(topic).to_owned())));
            entries.extend(rest.extract_if(.., |(id, _)| {
                scenes::find(id).is_some_and(|scene| scene.lesson_id() == topic.id)
            }));
        }
        (titles::part(part), entries)
    };
    let mut groups: Vec<Group> = syllabus::PARTS.iter().map(of_part).collect();
    let free = FREE_PLAY.into_iter().filter_map(scenes::find);
    let free = free.map(|scene| (scene.id.to_owned(), titles::scene(scene).to_owned()));
    groups.insert(0, (say!("controls.free-play"), free.chain(rest).collect()));
    groups.insert(0, featured());
    groups
}

/// Returns the short menu, which lists the featured scenes and the current entry.
pub fn short(model: &Model) -> Group {
    let (heading, mut entries) = featured();
    if !FEATURED.contains(&chosen(model)) {
        entries.push((chosen(model).to_owned(), title(model).to_owned()));
    }
    (heading, entries)
}

fn featured() -> Group {
    let scenes = FEATURED.into_iter().filter_map(scenes::find);
    (say!("lab.featured"), scenes.map(|scene| (scene.id.to_owned(), name(scene).to_owned())).collect())
}

fn name(scene: &'static scenes::Scene) -> &'static str {
    match scene.id {
        "clock-sync" => say!("lab.four-satellites"),
        "telemetry" => say!("lab.all-satellites"),
        _ => titles::scene(scene),
    }
}

/// Returns the title of the current scene or log. A lesson's program is named after the lesson.
pub fn title(model: &Model) -> &str {
    match Subject::of(model).scene() {
        Some(scene) => shown_lesson(model).map_or_else(|| name(scene), titles::term),
        None => model.title(),
    }
}

/// Returns the ID of the selected menu entry.
pub fn chosen(model: &Model) -> &'static str {
    match Subject::of(model) {
        Subject::Log { .. } => screen::LOG,
        Subject::Scene { .. } | Subject::Sandbox { .. } => {
            shown_lesson(model).map_or(model.scene().id, |topic| topic.id)
        }
    }
}

/// Returns the lesson that is selected in the menu, if any. The `debris` scene has a separate entry from its
/// lesson, so showing that scene does not select the lesson.
fn shown_lesson(model: &Model) -> Option<&'static Topic> {
    lesson(model.lesson_id()).filter(|_| model.scene().id != scenes::debris::ID || is_loading(model))
}

/// Returns whether the selected entry is still waiting for its lesson, which defines the run, to load.
pub fn is_loading(model: &Model) -> bool {
    model.page.opening == Some(model.lesson_id()) && !model.has_lesson()
}

/// Returns the lesson `id` if it has its own menu entry. It has none if the menu lists the lesson's scene
/// instead.
pub(crate) fn lesson(id: &str) -> Option<&'static Topic> {
    let mut own = scenes::HEADINGS.iter().filter(|scene| scene.id == id || scene.lesson_id == id);
    let has_scene = scenes::heading(id).is_some() && own.any(|scene| !scenes::is_legacy(scene.id));
    syllabus::topics().find(|topic| topic.id == id && !has_scene)
}
