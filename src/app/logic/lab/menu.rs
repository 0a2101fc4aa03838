//! The Lab's gallery: a card for each protocol, and a menu of the other scenes and lessons in course order.

use lightcone_course::lesson::Task;
use lightcone_course::lesson::syllabus::{self, Part, Topic};
use lightcone_course::{protocols, scenes};
use lightcone_words::{say, translate};

use crate::Model;
use crate::logic::address::route::{ProtocolRoute, Route, RuleMode};
use crate::logic::queries;
use crate::logic::queries::controls::LOG;
use crate::logic::queries::subject::Subject;
use crate::state::titles;

/// IDs of the scenes in the menu's first group.
const FEATURED: [&str; 3] = ["clock-sync", "telemetry", "logical-clocks"];
/// IDs of the scenes listed directly after the featured ones, even if a lesson uses them.
const UNGUIDED: [&str; 1] = ["sandbox"];
/// IDs of the scenes and lessons that the menu omits, because a card or the front page shows the same system.
pub const REPEATS: &[&str] = &[
    "thruster",
    "failover",
    "answer-first",
    "audit",
    "ghost",
    "two-questions",
    "in-doubt",
    "raft",
    "raft-votes",
    "raft-commit",
    "raft-bugs",
    "raft-partial",
    "ntp",
    "gossip",
    "crdts",
    "paxos",
    "debris",
    "shop",
    "switches",
];
/// The lessons' steps whose program is wrong on purpose, apart from those that ask the learner to fix or break it.
pub const FLAWED_STEPS: &[(&str, &[&str])] = &[
    ("chain", &["lose-seven"]),
    ("code-reading", &["power-cut", "endless", "length"]),
    ("delivery", &["crash", "commit-first"]),
    ("five-outcomes", &["fallacy", "claim"]),
    ("promises", &["back-in-time", "no-wait"]),
];

/// The value of [`chosen`] while a protocol is open. The protocol's own ID may also be that of a scene.
const PROTOCOL: &str = "protocol";

/// An entry of the gallery that has a thumbnail and an [`address`].
pub struct Card {
    /// The ID of the protocol or scene.
    pub id: &'static str,
    /// The name, which is also the Lab's title once the card is chosen.
    pub title: &'static str,
    /// A one-line description.
    pub summary: &'static str,
    /// Whether the Lab is showing this entry.
    pub is_current: bool,
}

/// A menu group: its heading, and the ID and name of each entry.
pub type Group = (&'static str, Vec<(String, String)>);

/// Returns the groups of the menu.
pub fn groups(model: &Model) -> Vec<Group> {
    let mut rest = queries::header(model).scenes.options;
    // A legacy scene is listed only while a link has put it on screen.
    let is_listed = |id: &str| !scenes::is_legacy(id) || id == chosen(model) && lesson(id).is_none();
    rest.retain(|(id, _)| {
        !FEATURED.contains(&id.as_str()) && !UNGUIDED.contains(&id.as_str()) && is_listed(id)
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
    let unguided = UNGUIDED.into_iter().filter_map(scenes::find);
    let unguided = unguided.map(|scene| (scene.id.to_owned(), name(scene).to_owned()));
    groups.insert(0, (say!("controls.free-play"), unguided.chain(rest).collect()));
    groups.insert(0, featured());
    for (_, entries) in &mut groups {
        entries.retain(|(id, _)| !REPEATS.contains(&id.as_str()));
    }
    groups.retain(|(_, entries)| !entries.is_empty());
    groups
}

/// Returns the gallery's cards: the user's drawing and algorithm, the satellites and the protocols.
pub fn cards(model: &Model) -> Vec<Card> {
    let satellites = Card {
        id: scenes::debris::ID,
        title: name(&scenes::debris::SCENE),
        summary: say!("lab.satellites-summary"),
        is_current: chosen(model) == scenes::debris::ID,
    };
    let current = model.run_heading().map(|heading| heading.id);
    let card = |heading: &protocols::Heading| Card {
        id: heading.id,
        title: translate(heading.title),
        summary: translate(heading.summary),
        is_current: current == Some(heading.id),
    };
    let own =
        [scenes::drawing::ID, scenes::algorithm::ID].into_iter().filter_map(protocols::heading).map(card);
    own.chain([satellites]).chain(protocols::headings().iter().map(card)).collect()
}

/// Returns the URL fragment that opens the card `id`.
pub fn address(id: &str) -> String {
    match id {
        scenes::drawing::ID => Route::Draw(None).to_fragment(),
        scenes::algorithm::ID => {
            ProtocolRoute { rule: RuleMode::Edit, ..ProtocolRoute::bare(id) }.to_fragment()
        }
        _ => ProtocolRoute::bare(id).to_fragment(),
    }
}

fn featured() -> Group {
    let scenes = FEATURED.into_iter().filter_map(scenes::find);
    (say!("lab.featured"), scenes.map(|scene| (scene.id.to_owned(), name(scene).to_owned())).collect())
}

fn name(scene: &'static scenes::Scene) -> &'static str {
    match scene.id {
        "clock-sync" => say!("lab.four-satellites"),
        "telemetry" => say!("lab.all-satellites"),
        "switches" => say!("lab.shop"),
        "debris" | "shop" | "thruster" => titles::scene(scene),
        id if FEATURED.contains(&id) || UNGUIDED.contains(&id) => titles::scene(scene),
        // The menu lists a lesson's main scene under the lesson's topic.
        id if id == scene.lesson_id() => {
            syllabus::find(id).map_or_else(|| titles::scene(scene), titles::term)
        }
        _ => titles::scene(scene),
    }
}

/// Returns the title of the current protocol, scene or log. A lesson's program is named after the lesson.
pub fn title(model: &Model) -> String {
    match Subject::of(model).scene() {
        Some(scene) if !model.features().is_standalone => {
            let name = shown_lesson(model).map_or_else(|| name(scene), titles::term);
            let title = model.session.spec().title_with_omission(name);
            if is_flawed(model) { say!("lab.flawed", title) } else { title }
        }
        _ => model.title().to_owned(),
    }
}

/// Returns whether the run has a bug that a lesson has put there on purpose.
fn is_flawed(model: &Model) -> bool {
    let Some(program) = model.program() else {
        return !model.session.spec().struck().is_empty();
    };
    let Some(lesson) = model.guide().lesson(model.lesson_id()) else { return false };
    let listed = FLAWED_STEPS.iter().find(|it| it.0 == model.lesson_id()).map_or(&[][..], |it| it.1);
    lesson.steps.iter().any(|step| {
        let is_about_flaw =
            matches!(step.task, Task::Mend(_) | Task::Puzzle(_)) || listed.contains(&step.id.as_str());
        is_about_flaw && step.run.as_ref().is_some_and(|run| run.spec.program() == Some(program))
    })
}

/// Returns the ID of the selected menu entry.
pub fn chosen(model: &Model) -> &'static str {
    match Subject::of(model) {
        Subject::Log { .. } => LOG,
        _ if model.features().is_standalone => PROTOCOL,
        Subject::Scene { .. } | Subject::Sandbox { .. } => {
            shown_lesson(model).map_or(model.scene().id, |topic| topic.id)
        }
    }
}

/// Returns the lesson that is selected in the menu, if any. The `debris` scene has a separate entry from its
/// lesson, so showing that scene does not select the lesson.
fn shown_lesson(model: &Model) -> Option<&'static Topic> {
    lesson(model.lesson_id()).filter(|_| !model.features().has_own_picture || is_loading(model))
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
