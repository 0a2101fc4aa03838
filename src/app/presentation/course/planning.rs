//! Maps syllabus topics and book chapters to lessons, as listed in `www/topics.txt`.

use lightcone_course::lesson::syllabus::{self, Topic};

/// A syllabus topic with its book chapter and lessons.
#[derive(Debug)]
#[non_exhaustive]
pub struct Row<'t> {
    /// The topic's name, as it would appear in a syllabus.
    pub topic: &'t str,
    /// The number and title of the chapter in the book's second edition. Empty if the book does not cover the
    /// topic.
    pub chapter: &'t str,
    /// The chapter number in the book's first edition. Empty if there is none.
    pub first_edition: &'t str,
    /// The lessons that cover the topic, in order.
    pub lessons: Vec<&'static Topic>,
}

impl Row<'_> {
    /// Returns the total duration of the topic's lessons in minutes, each rounded as on the course map.
    pub fn minutes(&self) -> usize {
        self.lessons.iter().map(|lesson| syllabus::minutes([*lesson])).sum()
    }
}

/// Parses lines of the form `topic | chapter | first edition | ids`. Ignores comments, malformed lines and
/// unknown lesson IDs.
pub fn rows(text: &str) -> impl Iterator<Item = Row<'_>> {
    text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let mut cells = line.split('|').map(str::trim);
        let (topic, chapter, first_edition) = (cells.next()?, cells.next()?, cells.next()?);
        let lessons = cells.next()?.split_whitespace().filter_map(syllabus::find).collect();
        Some(Row { topic, chapter, first_edition, lessons })
    })
}
