//! The course that the page shows: either the built-in course or one defined by a `course.txt`, followed by
//! any lesson files dropped onto the page.

use lightcone_words::controls::printable;
use lightcone_words::say;

use super::{ModuleMarker, PARTS, Part, Recap, Topic};
use crate::lesson::{Outline, Problem, id_of, is_file_name};

/// The prefix of the title line in a `course.txt`.
const TITLE: &str = "title:";

/// The prefix of the line with the [`ModuleMarker`].
const MODULE: &str = "module:";

/// The prefix of the line with the teacher's sentence for the Lab task above it.
const NOTE: &str = "note:";

/// The prefix of the line with the packed algorithm of the Lab task above it.
const TEXT: &str = "text:";

/// The maximum length of a course title in characters, as limited by SCORM manifests.
const MAX_TITLE: usize = 200;

/// An ordered list of lessons, grouped into parts.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Course {
    /// The course's parts, in order.
    pub parts: &'static [Part],
    /// Whether the lessons come from a `course.txt`. Such a course has no core module and no recaps, unless
    /// the file has a `module:` line.
    pub is_listed: bool,
    /// The title given in `course.txt`, or an empty string.
    pub title: &'static str,
    /// The module marker given in `course.txt`. See also [`Self::effective_module`].
    pub module: Option<ModuleMarker>,
    /// The ID and outline of each lesson listed in `course.txt` or dropped onto the page.
    outlines: &'static [(&'static str, Outline)],
}

impl Default for Course {
    fn default() -> Self {
        Self { parts: PARTS, is_listed: false, title: "", module: None, outlines: &[] }
    }
}

impl PartialEq for Course {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.parts, other.parts)
    }
}

/// A parsed `course.txt`, the file that lists the lessons of a custom course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct List {
    /// The listed lessons. An empty list selects the built-in course.
    pub entries: Vec<Listed>,
    /// An error for each line that the parser rejected.
    pub problems: Vec<Problem>,
    /// The course title, or an empty string if there is none.
    pub title: String,
    /// The parts of the built-in module that the course includes, or `None` if it has only its lessons.
    pub module: Option<ModuleMarker>,
}

/// One lesson entry in a `course.txt`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Listed {
    /// The entry's 1-based line number.
    pub line: usize,
    /// The lesson's ID.
    pub id: &'static str,
    /// The lesson's file name within the lessons folder.
    pub file: String,
    /// Whether the entry is a file name, which marks the lesson as the teacher's own even if its ID is built in.
    pub is_file: bool,
    /// The title of the part that contains the lesson. Empty if no part heading precedes the entry.
    pub part: String,
    /// The teacher's sentence for a Lab task, or an empty string.
    pub note: String,
    /// The packed text of a Lab task's algorithm, or an empty string.
    pub text: String,
}

impl List {
    /// The file name of a course list.
    pub const FILE: &'static str = "course.txt";

    /// The maximum length of a [note](Listed::note), in characters.
    pub const MAX_NOTE: usize = 200;

    /// Parses a `course.txt`. Each line is a lesson ID, a file name, a `[Title]` that starts a part,
    /// `title: TEXT`, `note: TEXT`, `text: CODE` or `module: EDITION PARTS`. A `#` starts a comment.
    pub fn parse(text: &str) -> Self {
        let (mut list, mut part) = (Self::default(), "");
        let mut module_line = None;
        for (line, text) in (1..).zip(text.lines()) {
            if let Some(title) = value_of(TITLE, text) {
                if list.title.is_empty() {
                    list.title = printable(title.trim()).chars().take(MAX_TITLE).collect();
                } else {
                    let why = "the course already has a title; leave one out, or write `[A part]`";
                    list.problems.push(Problem::error(line, why.to_owned()));
                }
                continue;
            }
            if let Some(note) = value_of(NOTE, text).map(str::trim) {
                match list.entries.last_mut() {
                    Some(Listed { line: task, note: first, .. }) if !first.is_empty() => {
                        let why = format!(
                            "the task on line {task} already has a note; join the two, or leave one out"
                        );
                        list.problems.push(Problem::error(line, why));
                    }
                    Some(entry)
                        if entry.id.starts_with("task-") && note.chars().count() <= Self::MAX_NOTE =>
                    {
                        entry.note = note.to_owned();
                    }
                    _ => {
                        let why = "write a note of at most 200 characters, below a Lab task";
                        list.problems.push(Problem::error(line, why.to_owned()));
                    }
                }
                continue;
            }
            if let Some(packed) = value_of(TEXT, text) {
                match list.entries.last_mut().filter(|it| it.id.starts_with("task-") && it.text.is_empty()) {
                    Some(entry) => packed.trim().clone_into(&mut entry.text),
                    None => {
                        let why = "put one `text:` line below the Lab task that runs it";
                        list.problems.push(Problem::error(line, why.to_owned()));
                    }
                }
                continue;
            }
            // A `#` inside a part's title does not start a comment.
            let title = text.find(']').unwrap_or(0);
            let text = text[title..].find(" #").map_or(text, |at| &text[..title + at]).trim();
            if text.is_empty() || text.starts_with('#') {
                continue;
            }
            if let Some(marker) = value_of(MODULE, text).filter(|_| !is_file_name(text)) {
                let parsed = match module_line {
                    Some(first) => Err(format!("the module is already named on line {first}; leave one out")),
                    None => ModuleMarker::parse(marker),
                };
                match parsed {
                    Ok(marker) => (list.module, module_line) = (Some(marker), Some(line)),
                    Err(why) => list.problems.push(Problem::error(line, why)),
                }
                continue;
            }
            if let Some(title) = text.strip_circumfix('[', ']') {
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
                let is_file = is_file_name(name);
                let file = if is_file { name.to_owned() } else { format!("{id}.md") };
                list.entries.push(Listed {
                    line,
                    id,
                    file,
                    is_file,
                    part: part.to_owned(),
                    note: String::new(),
                    text: String::new(),
                });
            }
        }
        if let Some(line) = module_line.filter(|_| list.entries.is_empty()) {
            let why = "the course names the module but lists no lesson; list at least one";
            list.problems.push(Problem::error(line, why.to_owned()));
            list.module = None;
        }
        list
    }

    /// Serialises the list as a `course.txt`, assuming that each lesson's file is named after its ID.
    pub fn write(&self) -> String {
        let (mut text, mut part) = (format!("{TITLE} {}\n", self.title), "");
        text.extend(self.module.map(|marker| format!("{MODULE} {marker}\n")));
        for entry in &self.entries {
            if std::mem::replace(&mut part, &entry.part) != entry.part {
                text.extend(["[", part, "]\n"]);
            }
            text.extend([entry.id, "\n"]);
            for (key, value) in [(NOTE, &entry.note), (TEXT, &entry.text)] {
                if !value.is_empty() {
                    text.extend([key, " ", value, "\n"]);
                }
            }
        }
        text
    }

    /// Returns the packed algorithms of the list's Lab tasks.
    pub fn texts(&self) -> Vec<String> {
        self.entries.iter().map(|entry| entry.text.clone()).filter(|text| !text.is_empty()).collect()
    }
}

/// Returns the rest of `line` if it starts with `key`, ignoring case and indentation.
fn value_of<'a>(key: &str, line: &'a str) -> Option<&'a str> {
    let (start, value) = line.trim_start().split_at_checked(key.len())?;
    start.eq_ignore_ascii_case(key).then_some(value)
}

impl Course {
    /// Builds a course from `list`, with the `dropped` lessons as its last part. `outline` returns a lesson's
    /// outline, if its source is available.
    ///
    /// This leaks memory, because lessons are identified by `'static` references. Call it only when a file
    /// has changed.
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
        Self {
            parts: parts.leak(),
            is_listed,
            title: list.title.clone().leak(),
            module: list.module.filter(|_| is_listed),
            outlines: outlines.leak(),
        }
    }

    /// Returns the parts of the module that the course includes: all for the built-in course, and otherwise
    /// those that its marker names. Returns `None` for a list without a marker.
    pub fn effective_module(self) -> Option<ModuleMarker> {
        if self.is_listed { self.module } else { Some(ModuleMarker::whole(ModuleMarker::CURRENT_EDITION)) }
    }

    /// Returns whether the course is an assignment, that is, defined by a `course.txt` with a title. An
    /// assignment's map, points and hand-ins cover only the listed lessons and parts of the module.
    pub fn is_assignment(self) -> bool {
        self.is_listed && !self.title.is_empty()
    }

    /// Returns the outline of a lesson listed in `course.txt` or dropped onto the page, if its source was
    /// found.
    pub fn outline(self, id: &str) -> Option<&'static Outline> {
        self.outlines.iter().find(|(known, _)| *known == id).map(|(_, outline)| outline)
    }

    /// Returns whether the exercise `id` belongs to the course. An assignment includes only the exercises
    /// that its lessons link to and those of its parts of the module; other courses include all.
    pub fn has_exercise(self, id: &str) -> bool {
        let mut outlines = self.topics().filter_map(|topic| self.outline(topic.id));
        !self.is_assignment()
            || self.module.is_some_and(|marker| marker.has_exercise(id))
            || outlines.any(|outline| outline.exercises.iter().any(|it| it == id))
    }

    /// Returns the course's lessons in order. A dropped file that replaces an existing lesson is not listed
    /// twice.
    pub fn topics(self) -> impl Iterator<Item = &'static Topic> {
        self.all().filter(move |topic| self.find(topic.id).is_some_and(|first| std::ptr::eq(first, *topic)))
    }

    fn all(self) -> impl Iterator<Item = &'static Topic> {
        let parts = self.parts.iter().filter(move |part| !self.is_assignment() || part.id != Part::DROPPED);
        parts.flat_map(|part| part.topics)
    }

    /// Looks up a lesson of the course by ID.
    pub fn find(self, id: &str) -> Option<&'static Topic> {
        self.all().find(|topic| topic.id == id)
    }

    /// Returns the recap page to show after the lesson `id`, if any.
    pub fn recap(self, id: &str) -> Option<Recap> {
        let ends_module =
            id == super::ENDING.id && self.module.is_some_and(|it| it.has_part(ModuleMarker::PROJECT));
        super::find(id).filter(|_| !self.is_listed || ends_module)?.recap()
    }

    /// Returns the lesson that follows `id`. The recommended learning path, the extra practice lessons and
    /// the remaining lessons each form a separate sequence. If `id` is a challenge that this course does not
    /// list, returns the next harder challenge.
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
    /// Creates the syllabus entry for a lesson loaded from a file. The entry's subject (`term`) is normally
    /// the lesson's title. If both the ID and the title match a built-in lesson, that lesson's subject is
    /// used instead.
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
