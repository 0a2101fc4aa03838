//! Keeps the stored work on a teacher's own lessons apart from that of other sites on the same host.
//!
//! A browser has one storage for a whole host, and two of its courses may both have a `homework.md`. The keys of
//! such a lesson therefore start with the site's *scope*, such as `site/week-3/#`. Work on built-in lessons is
//! shared by the host. Scopes exist only in storage: the rest of the page, and hand-ins, use plain lesson IDs.

use lightcone_analysis::practice::Kind;
use lightcone_course::lesson::syllabus::List;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;

use crate::CLUSTER;
use crate::logic::hand_in::derived_lessons;
use crate::logic::storage::keys::{
    EVIDENCE, FIRST_ANSWER, IS_CHALLENGE, Key, LAST_LESSON, OPENED_ON, OWN_LESSON, PROGRAM, PROGRESS,
    RESTORED, TAB_EDITOR, TAB_UNFINISHED, UNFINISHED, VERSION,
};

/// The last character of a scope. It occurs neither in a URL's path nor in an ID.
const END: &str = "#";

/// A function that reads a stored value by its name, which includes any scope.
pub type Read<'a> = &'a dyn Fn(&str) -> Option<String>;

/// A site on a host. The default has no scope, and leaves all keys and values unchanged.
#[derive(Clone, Debug, Default)]
pub struct Site {
    scope: String,
    /// The lessons that the site's `course.txt` lists by file name, which may replace built-in ones.
    files: Vec<&'static str>,
    /// The lessons that were dropped on the page.
    dropped: Vec<String>,
}

impl Site {
    /// Creates the site whose page has the URL path `path`, and whose `course.txt` is `list`.
    pub fn new(path: &str, list: &List) -> Self {
        // A server offers one page under several spellings, such as `/one/`, `/one/index` and `/one//index.html`.
        let path = path.replace("%7E", "~").replace("%7e", "~").replace("//", "/");
        let page = path.trim_suffix(".html");
        let page = page.strip_suffix("index").filter(|folder| folder.ends_with('/')).unwrap_or(page);
        let files = list.entries.iter().filter(|entry| entry.is_file).map(|entry| entry.id).collect();
        Self { scope: ["site", page, END].concat(), files, dropped: Vec::new() }
    }

    /// Returns the start of the names under which this site stores its own lessons' work.
    pub fn scope(&self) -> &str {
        &self.scope
    }

    /// Records whether a dropped file provides `lesson`.
    pub fn set_dropped(&mut self, lesson: &str, is_dropped: bool) {
        self.dropped.retain(|id| id != lesson);
        if is_dropped {
            self.dropped.push(lesson.to_owned());
        }
    }

    /// Returns whether the site has its own file for `lesson`, or for the lesson from which it is derived.
    pub fn has_file(&self, lesson: &str) -> bool {
        let source = derived_lessons::source(lesson).unwrap_or(lesson);
        self.files.iter().any(|id| *id == lesson || *id == source)
    }

    /// Returns whether `lesson` is a teacher's own, so that this site stores its work separately.
    pub fn owns(&self, lesson: &str) -> bool {
        if self.scope.is_empty() || lesson.is_empty() || lesson.contains(END) {
            return false;
        }
        !is_built_in(lesson) || self.has_file(lesson) || self.dropped.iter().any(|id| id == lesson)
    }

    /// Returns the name under which `key` is stored.
    pub fn name(&self, key: &Key) -> String {
        let is_own = key.id_in(&OWN_LESSON).is_some() || lesson_of(key).is_some_and(|id| self.owns(&id));
        if is_own { self.scoped(&key.name()) } else { key.name() }
    }

    /// Returns the name of the key that is stored as `name`, or `None` if this site does not use that entry.
    pub fn key_name<'n>(&self, name: &'n str) -> Option<&'n str> {
        let plain = name.trim_prefix(&self.scope);
        (self.name(&Key::parse(plain)?) == name).then_some(plain)
    }

    /// Returns the text to store for `value`. A few keys that the host shares name lessons in their values, and
    /// the own lessons among those get the scope.
    pub fn encode(&self, key: &Key, value: &str) -> String {
        map_lessons(key, value, &|id| match self.is_own_reference(key, id) {
            true => self.scoped(id),
            false => id.trim_prefix(END).to_owned(),
        })
    }

    /// Reverses [`Site::encode`]. A reference to another site's lesson keeps its scope, and so matches no lesson.
    pub fn decode(&self, key: &Key, stored: &str) -> String {
        map_lessons(key, stored, &|id| match id.strip_prefix(&self.scope) {
            Some(own) => own.to_owned(),
            // The program was written for another lesson with this ID, or this site has a copy of it.
            None if key.id_in(&PROGRAM).is_some() && self.is_own_reference(key, id) => [END, id].concat(),
            None => id.to_owned(),
        })
    }

    /// Returns the entry that records that this site has opened a built-in lesson, if `key` is that lesson's
    /// progress and the entry has to change. Call it before storing the progress.
    pub fn note_opened(&self, key: &Key, read: Read<'_>) -> Option<(Key, String)> {
        let lesson = key.id_in(&PROGRESS)?;
        if self.scope.is_empty() || self.owns(lesson) {
            return None;
        }
        let entry = OPENED_ON.of(lesson);
        let sites = match read(&entry.name()) {
            Some(sites) if self.is_among(&sites) => return None,
            Some(sites) => sites + " " + &self.scope,
            // The progress predates scopes, so it may come from any site.
            None if read(&key.name()).is_some() => return None,
            None => self.scope.clone(),
        };
        Some((entry, sites))
    }

    /// Finds this site's dropped lessons among the stored `names`, and returns the entries to copy into its scope,
    /// as names and values. They are the lessons and the work that were stored without a scope. The originals must
    /// stay, because any other site of the host may have written them.
    pub fn inherit(&mut self, names: &[String], read: Read<'_>) -> Vec<(String, String)> {
        for name in names {
            if let Some(id) = name.trim_prefix(&self.scope).strip_prefix(OWN_LESSON.row.prefix()) {
                self.set_dropped(id, true);
            }
        }
        let mut copies = Vec::new();
        for name in names {
            let Some(key) = Key::parse(name) else { continue };
            if let Some(id) = key.id_in(&PROGRAM) {
                let value = read(name).unwrap_or_default();
                let editor = value.split('\n').nth(1).unwrap_or_default();
                if lesson_of_editor(editor).is_some_and(|lesson| self.inherits(lesson, read)) {
                    // Programs share one list, so the unscoped one moves to another ID.
                    let (scoped, id) = (self.encode(&key, &value), [id, "-", &self.scope].concat());
                    copies.extend([(PROGRAM.of(&id).name(), value), (name.clone(), scoped)]);
                }
                continue;
            }
            let is_due = match key.id_in(&OWN_LESSON) {
                Some(_) => read(&self.scoped(name)).is_none(),
                None => lesson_of(&key).is_some_and(|lesson| self.inherits(&lesson, read)),
            };
            if is_due {
                copies.extend(read(name).map(|value| (self.scoped(name), value)));
            }
        }
        copies
    }

    /// Returns whether the unscoped work on `lesson` may be this site's, and has not been copied yet.
    fn inherits(&self, lesson: &str, read: Read<'_>) -> bool {
        let progress = PROGRESS.of(lesson).name();
        if !self.owns(lesson) || read(&progress).is_none() || read(&self.scoped(&progress)).is_some() {
            return false;
        }
        // A teacher who starts to edit a built-in lesson keeps the work that learners did on this site.
        read(&OPENED_ON.of(lesson).name()).is_none_or(|sites| self.has_file(lesson) && self.is_among(&sites))
    }

    fn is_among(&self, sites: &str) -> bool {
        sites.split(' ').any(|site| site == self.scope)
    }

    fn scoped(&self, name: &str) -> String {
        [&self.scope, name].concat()
    }

    /// Returns whether `id`, which occurs in the value of `key`, refers to one of this site's own lessons.
    fn is_own_reference(&self, key: &Key, id: &str) -> bool {
        if key.id_in(&PROGRAM).is_some() {
            return lesson_of_editor(id).is_some_and(|lesson| self.owns(lesson));
        }
        // The restored work also includes exercises and records, which the host shares.
        let is_exercise = *key != LAST_LESSON && lightcone_exercises::TITLES.iter().any(|it| it.0 == id);
        !is_exercise && !id.contains('/') && self.owns(id)
    }
}

/// Returns whether every site has a lesson with this ID.
pub fn is_built_in(lesson: &str) -> bool {
    lesson == CLUSTER || derived_lessons::is_built_in(lesson)
}

/// Returns the ID of the lesson whose work `key` holds, if any.
fn lesson_of(key: &Key) -> Option<String> {
    if let Some(version) = key.id_in(&VERSION) {
        return lesson_of(&Key::parse(version.rsplit_once('/')?.0)?);
    }
    if let Some(editor) = key.id_in(&TAB_EDITOR) {
        return lesson_of_editor(editor).map(str::to_owned);
    }
    if let Some(path) = key.id_in(&UNFINISHED).or_else(|| key.id_in(&TAB_UNFINISHED)) {
        let (first, rest) = path.split_once('/')?;
        // A practice problem's path is its kind and its seed.
        let is_practice = Kind::named(first).is_some() && rest.starts_with(|it: char| it.is_ascii_digit());
        return (!is_practice).then(|| first.to_owned());
    }
    let id = [&PROGRESS, &EVIDENCE, &FIRST_ANSWER, &IS_CHALLENGE].into_iter().find_map(|it| key.id_in(it))?;
    id.split('/').next().map(str::to_owned)
}

/// Returns the lesson of an editor whose ID is `LESSON/STEP`, and has no scope.
fn lesson_of_editor(editor: &str) -> Option<&str> {
    let (first, rest) = editor.split_once('/')?;
    let is_puzzle = first == "step" && SinglePuzzle::all().any(|single| single.puzzle == rest);
    (!is_puzzle && !editor.contains(END) && !rest.contains('/')).then_some(first)
}

/// Applies `map` to each part of the value of `key` that may refer to a lesson.
fn map_lessons(key: &Key, value: &str, map: &dyn Fn(&str) -> String) -> String {
    if *key == LAST_LESSON || key.id_in(&RESTORED).is_some() {
        return Vec::from_iter(value.split(' ').map(map)).join(" ");
    }
    if key.id_in(&PROGRAM).is_some()
        && let Some((time, rest)) = value.split_once('\n')
        && let Some((editor, text)) = rest.split_once('\n')
    {
        return [time, &map(editor), text].join("\n");
    }
    value.to_owned()
}
