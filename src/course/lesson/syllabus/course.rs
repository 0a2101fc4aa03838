//! The course that the page shows: the built-in one or that of a `course.txt`, followed by the lessons that were dropped.

use lightcone_words::controls::printable;
use lightcone_words::say;

use super::{PARTS, Part, Recap, Topic};
use crate::lesson::{Outline, Problem, id_of, is_file_name};

/// What begins the line of a list's title.
const TITLE: &str = "title:";

/// The longest title in characters: the limit of a SCORM manifest.
const MAX_TITLE: usize = 200;

/// The lessons of a course, in order and in parts.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Course {
    /// Its parts.
    pub parts: &'static [Part],
    /// Whether a list chose its lessons. Such a course has no module and no recaps.
    pub is_listed: bool,
    /// The title that its list gives, or nothing.
    #[doc(hidden)]
    pub title: &'static str,
    /// The outlines of its listed and dropped lessons.
    outlines: &'static [(&'static str, Outline)],
}

impl Default for Course {
    fn default() -> Self {
        Self { parts: PARTS, is_listed: false, title: "", outlines: &[] }
    }
}

impl PartialEq for Course {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.parts, other.parts)
    }
}

/// A `course.txt`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct List {
    /// Its lessons; none for the built-in course.
    pub entries: Vec<Listed>,
    /// The lines that were left out, and why.
    pub problems: Vec<Problem>,
    /// Its title, or nothing.
    #[doc(hidden)]
    pub title: String,
}

/// A lesson in a list.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Listed {
    /// Its line, counted from 1.
    pub line: usize,
    /// Its id.
    pub id: &'static str,
    /// The name of its file in the folder of lessons.
    pub file: String,
    /// The title of its part; empty before the first one.
    pub part: String,
}

impl List {
    /// The name of the file.
    pub const FILE: &'static str = "course.txt";

    /// Reads a list: an id or a file name a line, `[Title]` before a part, `title: TEXT`, and comments behind `#`.
    pub fn parse(text: &str) -> Self {
        let (mut list, mut part) = (Self::default(), "");
        for (line, text) in (1..).zip(text.lines()) {
            let key = text.trim_start().split_at_checked(TITLE.len());
            if let Some((_, title)) = key.filter(|(key, _)| key.eq_ignore_ascii_case(TITLE)) {
                if list.title.is_empty() {
                    list.title = printable(title.trim()).chars().take(MAX_TITLE).collect();
                } else {
                    let why = "the course already has a title; leave one out, or write `[A part]`";
                    list.problems.push(Problem::error(line, why.to_owned()));
                }
                continue;
            }
            // A part's title may hold a `#`.
            let title = text.find(']').unwrap_or(0);
            let text = text[title..].find(" #").map_or(text, |at| &text[..title + at]).trim();
            if text.is_empty() || text.starts_with('#') {
                continue;
            }
            if let Some(title) = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
                part = title.trim();
                continue;
            }
            let name = ["lessons/", "lessons\\"].iter().find_map(|it| text.strip_prefix(it)).unwrap_or(text);
            let id = id_of(name);
            if name.contains(['/', '\\', '[', '<']) {
                let why = format!(
                    "{text:?} is not a lesson; write an id, the name of a file in `lessons`, or `[A \
                     part]`"
                );
                list.problems.push(Problem::error(line, why));
            } else if let Some(first) = list.entries.iter().find(|entry| entry.id == id) {
                let why = format!("{id} is already listed on line {}; leave one out", first.line);
                list.problems.push(Problem::error(line, why));
            } else {
                let file = if is_file_name(name) { name.to_owned() } else { format!("{id}.md") };
                list.entries.push(Listed { line, id, file, part: part.to_owned() });
            }
        }
        list
    }

    /// The text of a list whose lessons are in files named by their ids.
    #[doc(hidden)]
    pub fn write(&self) -> String {
        let (mut text, mut part) = (format!("{TITLE} {}\n", self.title), "");
        for entry in &self.entries {
            if std::mem::replace(&mut part, &entry.part) != entry.part {
                text.extend(["[", part, "]\n"]);
            }
            text.extend([entry.id, "\n"]);
        }
        text
    }
}

impl Course {
    /// The course of a list, with the dropped lessons as its last part. `outline` tells what is known of a lesson's text.
    ///
    /// Its memory is never freed, since lessons are named by `'static` references: make one only when a file has changed.
    pub fn new(list: &List, dropped: &[&'static str], outline: &dyn Fn(&str) -> Option<Outline>) -> Self {
        let mut outlines = Vec::new();
        let mut topic = |id: &'static str| {
            let outline = outline(id);
            outlines.extend(outline.clone().map(|it| (id, it)));
            Topic::of_file(id, outline)
        };
        let is_listed = !list.entries.is_empty();
        let mut parts = if is_listed { Vec::new() } else { PARTS.to_vec() };
        for entries in list.entries.chunk_by(|one, other| one.part == other.part) {
            let title =
                if entries[0].part.is_empty() { say!("part.listed") } else { entries[0].part.clone().leak() };
            let topics: Vec<Topic> = entries.iter().map(|entry| topic(entry.id)).collect();
            parts.push(Part { id: "", title, topics: topics.leak() });
        }
        if !dropped.is_empty() {
            let topics: Vec<Topic> = dropped.iter().map(|id| topic(id)).collect();
            parts.push(Part { id: Part::DROPPED, title: say!("part.dropped"), topics: topics.leak() });
        }
        Self { parts: parts.leak(), is_listed, title: list.title.clone().leak(), outlines: outlines.leak() }
    }

    /// Whether its list has a title. Then its map, points and hand-ins hold the listed lessons and nothing else.
    #[doc(hidden)]
    pub fn is_assignment(self) -> bool {
        self.is_listed && !self.title.is_empty()
    }

    /// The outline of a listed or dropped lesson whose text was found.
    #[doc(hidden)]
    pub fn outline(self, id: &str) -> Option<&'static Outline> {
        self.outlines.iter().find(|(known, _)| *known == id).map(|(_, outline)| outline)
    }

    /// Whether work on this exercise belongs to the course. An assignment has those that its lessons lead to.
    #[doc(hidden)]
    pub fn has_exercise(self, id: &str) -> bool {
        let mut outlines = self.topics().filter_map(|topic| self.outline(topic.id));
        !self.is_assignment() || outlines.any(|outline| outline.exercises.iter().any(|it| it == id))
    }

    /// All lessons, in order. A dropped lesson that replaces one of the course is counted once.
    pub fn topics(self) -> impl Iterator<Item = &'static Topic> {
        self.all().filter(move |topic| self.find(topic.id).is_some_and(|first| std::ptr::eq(first, *topic)))
    }

    fn all(self) -> impl Iterator<Item = &'static Topic> {
        let parts = self.parts.iter().filter(move |part| !self.is_assignment() || part.id != Part::DROPPED);
        parts.flat_map(|part| part.topics)
    }

    /// The entry of the lesson of this id.
    pub fn find(self, id: &str) -> Option<&'static Topic> {
        self.all().find(|topic| topic.id == id)
    }

    /// The recap that follows a lesson.
    pub fn recap(self, id: &str) -> Option<Recap> {
        super::find(id).filter(|_| !self.is_listed)?.recap()
    }

    /// The lesson after this one: the next on the path, on the shelf, or among the others, whichever has this one.
    /// A challenge outside the course leads up the ladder.
    pub fn following(self, id: &str) -> Option<&'static Topic> {
        let is_on_path = |topic: &Topic| !self.is_listed && super::path_lessons().any(|it| it.id == topic.id);
        if super::find(id).is_some_and(is_on_path) {
            return super::path_lessons().skip_while(|topic| topic.id != id).nth(1);
        }
        let Some(own) = self.find(id) else { return super::challenges().skip_while(|it| it.id != id).nth(1) };
        let mut later = self.topics().skip_while(|topic| topic.id != id).skip(1);
        later.find(|topic| topic.is_shelved == own.is_shelved && !is_on_path(topic))
    }
}

impl Topic {
    /// The entry of a listed or dropped lesson. One with the title of the built-in lesson keeps the syllabus's term.
    fn of_file(id: &'static str, outline: Option<Outline>) -> Self {
        let built_in = super::find(id);
        let term = built_in.map_or(id, |topic| topic.term);
        let Some(Outline { title, steps, terms, .. }) = outline else {
            return super::extra(id, term);
        };
        let is_built_in = built_in.and_then(Self::title) == Some(title.as_str());
        let term = if is_built_in || title.is_empty() { term } else { title.leak() };
        let contents = [vec![steps.to_string()], terms].concat().join("|");
        Self { contents: Some(contents.leak()), ..super::extra(id, term) }
    }
}
