//! Translated titles and descriptions of scenes, faults, clocks and other catalogue entries.
//!
//! Each entry holds its English text, which a [loaded](lightcone_words::load) translation overrides.
//! Translation keys are built from the entry's IDs, as in its package's `words.txt`.
//!
//! ```
//! use lightcone_app::{Model, screen, titles};
//!
//! // The page has loaded German texts for `scene.thruster` and `fault.reliable`.
//! # lightcone_words::load("scene.thruster: Zwei Zündungen\nfault.reliable: Das Netz ist zuverlässig".to_owned());
//! let scene = lightcone_course::scenes::find("thruster").unwrap();
//! let model = Model::new(scene);
//! assert_eq!(model.title(), "Zwei Zündungen");
//! assert!(screen::assumptions(&model).iter().any(|row| row.name == "Das Netz ist zuverlässig"));
//! assert_eq!(titles::scene_effect(scene), scene.effect);
//! ```

use std::fmt::Arguments;

use lightcone_course::lesson::syllabus::{self, Part, Topic};
use lightcone_course::scenes::{self, Claim, Heading, Scene};
use lightcone_engine::clocks::ClockEntry;
use lightcone_engine::sim::{Dial, DialChoice, FaultEntry};
use lightcone_faults::presets::Preset;
use lightcone_words::{say, translate};

/// Shortens an automatic name to at most `max` characters. It is cut after a whole word where possible, and then
/// ends in an ellipsis.
pub fn shortened(name: &str, max: usize) -> String {
    let name = name.trim();
    let Some((end, _)) = name.char_indices().nth(max) else { return name.to_owned() };
    let mut characters = name[..end].chars();
    characters.next_back();
    // A very long word is cut too, or little of the name would remain.
    let kept = match name[..end].rsplit_once(' ') {
        Some((words, _)) if 2 * words.len() >= end => words,
        _ => characters.as_str(),
    };
    [kept.trim_end_matches([' ', ',', ':', ';']), "…"].concat()
}

fn look_up(name: Arguments<'_>, english: &'static str) -> &'static str {
    lightcone_words::loaded(&name.to_string()).unwrap_or_else(|| translate(english))
}

/// Returns a scene's title (translation key `scene.ID`).
pub fn scene(scene: &Scene) -> &'static str {
    look_up(format_args!("scene.{}", scene.id), scene.title)
}

/// Returns the same title as [`scene`], without needing the scene's code.
pub(crate) fn heading(scene: &Heading) -> &'static str {
    look_up(format_args!("scene.{}", scene.id), scene.title)
}

/// Returns a summary of what a scene demonstrates (translation key `scene.ID.effect`).
pub fn scene_effect(scene: &Scene) -> &'static str {
    look_up(format_args!("scene.{}.effect", scene.id), scene.effect)
}

/// Returns the technical term for a lesson's topic (translation key `term.ID`).
pub fn term(topic: &Topic) -> &'static str {
    look_up(format_args!("term.{}", topic.id), topic.term)
}

/// Returns a built-in lesson's title, or `None` for other lessons. The translation key is `title.ID`, or
/// `scene.ID` if the lesson shares its scene's title.
pub fn lesson(topic: &Topic) -> Option<&'static str> {
    let built_in = syllabus::find(topic.id).filter(|it| it.term == topic.term)?;
    let title = built_in.title()?;
    let is_of_scene = scenes::heading(topic.id).is_some_and(|it| it.title == title);
    Some(look_up(format_args!("{}.{}", if is_of_scene { "scene" } else { "title" }, topic.id), title))
}

/// Returns the title of a part of the course (translation key `part.ID`).
pub fn part(part: &Part) -> &'static str {
    look_up(format_args!("part.{}", part.id), part.title)
}

/// Returns the assumption that a fault breaks (translation key `fault.ID`).
pub fn fault(fault: &FaultEntry) -> &'static str {
    look_up(format_args!("fault.{}", fault.id), fault.assumption)
}

/// Returns a description of a fault's effect (translation key `fault.ID.effect`).
pub fn fault_effect(fault: &FaultEntry) -> &'static str {
    look_up(format_args!("fault.{}.effect", fault.id), fault.effect)
}

/// Returns a clock's title (translation key `clock.ID`).
pub fn clock(clock: &ClockEntry) -> &'static str {
    look_up(format_args!("clock.{}", clock.id), clock.title)
}

/// Returns a clock's one-line description (translation key `clock.ID.line`).
pub fn clock_line(clock: &ClockEntry) -> &'static str {
    look_up(format_args!("clock.{}.line", clock.id), clock.line)
}

/// Returns the title of a scene's or fault's dial (translation key `dial.OWNER.ID`).
pub fn dial(owner: &str, dial: &Dial) -> &'static str {
    look_up(format_args!("dial.{owner}.{}", dial.id), dial.title)
}

/// Returns a description of a dial's effect (translation key `dial.OWNER.ID.effect`).
pub fn dial_effect(owner: &str, dial: &Dial) -> &'static str {
    look_up(format_args!("dial.{owner}.{}.effect", dial.id), dial.effect)
}

/// Returns the title of a choice of the dial named `OWNER.DIAL` (translation key `dial.OWNER.DIAL.ID`).
pub fn choice(dial: &str, choice: &DialChoice) -> &'static str {
    look_up(format_args!("dial.{dial}.{}", choice.id), choice.title)
}

/// Returns a claim's text (translation key `claim.SCENE.ID`).
pub fn claim(scene: &str, claim: &Claim) -> &'static str {
    look_up(format_args!("claim.{scene}.{}", claim.id), claim.says)
}

/// Returns a preset's title (translation key `preset.ID`).
pub fn preset(preset: &Preset) -> &'static str {
    look_up(format_args!("preset.{}", preset.id), preset.title)
}

/// Returns a description of the incident that a preset recreates (translation key `preset.ID.story`).
pub fn preset_story(preset: &Preset) -> &'static str {
    look_up(format_args!("preset.{}.story", preset.id), preset.story)
}

/// Returns an exercise's title (translation key `judge.ID`).
pub fn exercise(id: &str, english: &'static str) -> &'static str {
    look_up(format_args!("judge.{id}"), english)
}

/// Formats a dial's value with its unit, or as the title of the selected choice.
pub fn dial_value(owner: &str, dial: &Dial, value: i64) -> String {
    match usize::try_from(value).ok().and_then(|place| dial.choices.get(place)) {
        Some(chosen) => choice(&format!("{owner}.{}", dial.id), chosen).to_owned(),
        None => dial.show(value),
    }
}

/// Joins names as in `Vega, Lyra and Orion`.
pub(crate) fn listed(names: &[&str]) -> String {
    match names {
        [] | [_] => names.concat(),
        [others @ .., last] => say!("stormy.and", others = others.join(", "), last),
    }
}
