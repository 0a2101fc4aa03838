//! The titles of catalogue entries as the page shows them.
//!
//! An entry holds its English text. A line in the texts that were [loaded](lightcone_words::load) replaces it. The line's
//! name is made of the entry's ids, as in its package's `words.txt`.
//!
//! ```
//! # mod lightcone {
//! #     pub use lightcone_app as app;
//! #     pub use lightcone_course::scenes;
//! # }
//! use lightcone::app::{Model, screen, titles};
//!
//! // The page has loaded German texts for `scene.thruster` and `fault.reliable`.
//! # lightcone_words::load("scene.thruster: Zwei Zündungen\nfault.reliable: Das Netz ist zuverlässig".to_owned());
//! let scene = lightcone::scenes::find("thruster").unwrap();
//! let model = Model::new(scene);
//! assert_eq!(model.title(), "Zwei Zündungen");
//! assert!(screen::assumptions(&model).iter().any(|row| row.name == "Das Netz ist zuverlässig"));
//! assert_eq!(titles::scene_effect(scene), scene.effect);
//! ```

use std::fmt::Arguments;

use lightcone_course::lesson::syllabus::{self, Part, Topic};
use lightcone_course::scenes::{self, Claim, Scene};
use lightcone_engine::clocks::ClockEntry;
use lightcone_engine::sim::{Dial, DialChoice, FaultEntry};
use lightcone_faults::presets::Preset;
use lightcone_words::translate;

fn look_up(name: Arguments<'_>, english: &'static str) -> &'static str {
    lightcone_words::loaded(&name.to_string()).unwrap_or_else(|| translate(english))
}

/// `scene.ID`: a scene's title.
pub fn scene(scene: &Scene) -> &'static str {
    look_up(format_args!("scene.{}", scene.id), scene.title)
}

/// `scene.ID.effect`: what a scene shows.
pub fn scene_effect(scene: &Scene) -> &'static str {
    look_up(format_args!("scene.{}.effect", scene.id), scene.effect)
}

/// `term.ID`: the field's term for what a lesson teaches.
pub fn term(topic: &Topic) -> &'static str {
    look_up(format_args!("term.{}", topic.id), topic.term)
}

/// The title of a built-in lesson: `title.ID`, or that of the scene with its id. Another lesson has none.
pub fn lesson(topic: &Topic) -> Option<&'static str> {
    let built_in = syllabus::find(topic.id).filter(|it| it.term == topic.term)?;
    let title = built_in.title()?;
    let is_of_scene = scenes::heading(topic.id).is_some_and(|it| it.title == title);
    Some(look_up(format_args!("{}.{}", if is_of_scene { "scene" } else { "title" }, topic.id), title))
}

/// `part.ID`: the title of a part of the course.
pub fn part(part: &Part) -> &'static str {
    look_up(format_args!("part.{}", part.id), part.title)
}

/// `fault.ID`: the assumption that a fault breaks.
pub fn fault(fault: &FaultEntry) -> &'static str {
    look_up(format_args!("fault.{}", fault.id), fault.assumption)
}

/// `fault.ID.effect`: what a fault does.
pub fn fault_effect(fault: &FaultEntry) -> &'static str {
    look_up(format_args!("fault.{}.effect", fault.id), fault.effect)
}

/// `clock.ID`: a clock's title.
pub fn clock(clock: &ClockEntry) -> &'static str {
    look_up(format_args!("clock.{}", clock.id), clock.title)
}

/// `clock.ID.line`: a clock's description.
pub fn clock_line(clock: &ClockEntry) -> &'static str {
    look_up(format_args!("clock.{}.line", clock.id), clock.line)
}

/// `dial.OWNER.ID`: the title of a scene's or a fault's dial.
pub fn dial(owner: &str, dial: &Dial) -> &'static str {
    look_up(format_args!("dial.{owner}.{}", dial.id), dial.title)
}

/// `dial.OWNER.ID.effect`: what a dial does.
pub fn dial_effect(owner: &str, dial: &Dial) -> &'static str {
    look_up(format_args!("dial.{owner}.{}.effect", dial.id), dial.effect)
}

/// `dial.OWNER.DIAL.ID`: the title of a choice of the dial named `OWNER.DIAL`.
pub fn choice(dial: &str, choice: &DialChoice) -> &'static str {
    look_up(format_args!("dial.{dial}.{}", choice.id), choice.title)
}

/// `claim.SCENE.ID`: what a claim says.
pub fn claim(scene: &str, claim: &Claim) -> &'static str {
    look_up(format_args!("claim.{scene}.{}", claim.id), claim.says)
}

/// `preset.ID`: a preset's title.
pub fn preset(preset: &Preset) -> &'static str {
    look_up(format_args!("preset.{}", preset.id), preset.title)
}

/// `preset.ID.story`: a preset's story.
pub fn preset_story(preset: &Preset) -> &'static str {
    look_up(format_args!("preset.{}.story", preset.id), preset.story)
}

/// `judge.ID`: an exercise's title.
pub fn exercise(id: &str, english: &'static str) -> &'static str {
    look_up(format_args!("judge.{id}"), english)
}

/// A dial's value with its unit, or the title of the choice.
pub fn dial_value(owner: &str, dial: &Dial, value: i64) -> String {
    match usize::try_from(value).ok().and_then(|place| dial.choices.get(place)) {
        Some(chosen) => choice(&format!("{owner}.{}", dial.id), chosen).to_owned(),
        None => dial.show(value),
    }
}
