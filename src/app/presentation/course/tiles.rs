//! Tiles on the map of a teacher's course, for built-in lessons that have no scene to take a picture from.

use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_course::lesson::syllabus::{Topic, problem_sets};
use lightcone_diagram::{Drawing, named_emblem};
use lightcone_engine::sim::{Item, Widget};
use lightcone_words::say;

use crate::logic::address::task_link;
use crate::logic::hand_in::grading::derived_lessons::{round_name, source};
use crate::logic::screens::practice::entry_points::{Drill, PUZZLES};
use crate::state::titles;

/// The definitions of lesson thumbnails (tiles), one per line. A line has a lesson ID, an icon name, and a
/// row of cells to draw below the icon. `_` is an empty cell, and equal cells share a colour.
const TILES: &str = include_str!("tiles.txt");

/// Draws the tile of the lesson `id` at `size` pixels, if it has one.
pub fn picture(id: &str, size: (f64, f64)) -> Option<Drawing> {
    let id = match SinglePuzzle::find(id) {
        Some(_) => id.rsplit_once('-')?.0,
        None if task_link::is_task(id) => "task",
        None => source(id).unwrap_or(id),
    };
    let (icon, keys) =
        TILES.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(' '))?.split_once(' ')?;
    let key = |text: &str| {
        let (colour, _) = (1..).zip(keys.split(' ')).find(|(_, first)| *first == text && text != "_")?;
        Some(Item::new(text).coloured(colour))
    };
    Some(named_emblem(icon, &Widget::Keys(keys.split(' ').map(key).collect()), size))
}

/// Returns a puzzle's title.
pub fn puzzle_title(single: SinglePuzzle) -> &'static str {
    PUZZLES.iter().find(|drill| drill.id == single.puzzle).map_or(single.puzzle, Drill::says)
}

/// Returns the subtitle for a lesson on the course map. Depending on the lesson, it lists a puzzle's rounds,
/// lists several puzzles, or counts the problems. The default is the lesson's title.
pub fn subtitle(topic: &Topic) -> String {
    let title = titles::lesson(topic).unwrap_or_default();
    let puzzles = Vec::from_iter(SinglePuzzle::all().filter(|it| it.set.id == topic.id).map(puzzle_title));
    match SinglePuzzle::find(topic.id) {
        Some(single) => Vec::from_iter(single.rounds().iter().copied().map(round_name)).join(" · "),
        None if problem_sets::has(source(topic.id).unwrap_or(topic.id)) => {
            say!("tile.problems", n = topic.steps())
        }
        // A teacher's file may replace a set of puzzles.
        None if puzzles.is_empty() || title.is_empty() => title.to_owned(),
        None => puzzles.join(" · "),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use lightcone_course::lesson::syllabus::{self, single_puzzles::SinglePuzzle};
    use lightcone_diagram::{Theme, svg};

    #[test]
    fn each_lesson_without_a_scene_has_a_distinct_tile_image() {
        let topics = syllabus::topics().chain(syllabus::standalone_lessons());
        let bare =
            topics.filter(|it| it.emblem().is_none() && lightcone_course::scenes::find(it.id).is_none());
        let mut seen = BTreeSet::new();
        for id in bare.map(|topic| topic.id).chain(SinglePuzzle::all().map(SinglePuzzle::id)) {
            let picture = super::picture(id, (128.0, 92.0)).unwrap_or_else(|| panic!("{id} has no tile"));
            assert!(seen.insert(svg::write(&picture, Theme::Light)), "{id} has the tile of another");
        }
        assert!(
            syllabus::standalone_lessons()
                .filter(|it| !it.is_challenge())
                .all(|it| super::subtitle(it) != it.term)
        );
    }
}
