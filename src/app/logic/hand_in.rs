//! The hand-in: a text file with a learner's name, progress, evidence of that progress, and programs.
//! `docs/development/hand-in-format.md` describes the format.
//!
//! A hand-in is untrusted input. [`Gradebook`] checks its evidence against the lessons, and ignores the
//! results that it claims.

pub(crate) mod format;
pub(crate) mod grading;
mod migrate;
pub mod module;
pub mod points;
mod report;
pub mod weights;

use lightcone_course::lesson::syllabus::{Course, ModuleMarker};
use lightcone_words::say;

use self::format::backup::Backup;
use self::format::records::Records;
pub use self::format::{backup, fixes, identity, problems, records};
pub(crate) use self::format::{evidence, pasted_html, puzzles};
pub use self::grading::challenges::{Draft, Submission};
use self::grading::courses::NamedCourse;
pub use self::grading::gradebook::{Gradebook, Mark, Outcome, Row};
pub use self::grading::{courses, derived_lessons, driver, file_discovery, problem_set_copies};
pub use self::migrate::{added_lessons, earlier_editions, faulty_question};
pub use self::report::first_answers::{First, Tally};
pub use self::report::task_runs::TaskRun;
pub use self::report::{doubts, module_report, remarks, roster, students};
use crate::Progress;
pub use crate::state::stored::challenge_evidence::Best;
pub use crate::state::stored::editions;
pub use crate::state::stored::task::{Program, Task};

/// The file name suffix of a hand-in.
pub const EXTENSION: &str = ".hand-in.txt";

/// The maximum size of a hand-in, in bytes. Work on the whole course needs about a hundredth of this.
pub const MAX_BYTES: usize = 2 << 20;

/// The maximum length of a name or student number, in characters.
pub const MAX_NAME: usize = 100;

/// The maximum length of each list in a hand-in, such as its lessons or a lesson's steps.
const MAX_ITEMS: usize = 1_000;

/// The keyword that starts every hand-in file.
pub const HEAD: &str = "lightcone-hand-in";

/// The maximum length of a course title, in characters.
const MAX_TITLE: usize = 200;

/// The supported format versions. Version 2 adds the student number and first answers; version 3 adds the
/// course and lesson editions; version 4 adds the module, its records and one exercise.
const VERSIONS: [&str; 4] = ["1", "2", "3", "4"];
/// The format version of every file that is written.
const VERSION: &str = VERSIONS[VERSIONS.len() - 1];
const MODULE: &str = "module";
const RECORD: &str = "record";
const COURSE: &str = "course";
const EDITION: &str = "edition";
const SINCE: &str = "since";
const RESTORED: &str = "restored";
const NAME: &str = "name";
const NUMBER: &str = "number";
const FIRST: &str = "first ";
const LESSON: &str = "lesson";
const STEP: &str = "-";
const PROGRAM: &str = "program";
const PASSED: &str = "passed";
const DRAFT: &str = "draft";
const TEXT: &str = "text";
const END: &str = "end";

/// A learner's work, as submitted to a teacher.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct HandIn {
    /// The name that the learner typed.
    pub name: String,
    /// The student number that the learner typed; may be empty.
    pub student_number: String,
    /// The learner's results in all lessons, with the evidence needed to verify them.
    pub progress: Progress,
    /// The learner's code for each exercise that was started.
    pub programs: Vec<Program>,
    /// The editor contents of each challenge in which the learner typed something.
    pub drafts: Vec<Draft>,
    /// The course in which the hand-in was saved, if recorded.
    pub course: Option<NamedCourse>,
    /// The learner names in any other hand-in files from which this learner restored work.
    pub restored_from: Vec<String>,
    /// The learner's ungraded work in a backup file, and only their results outside lessons in a hand-in.
    pub backup: Backup,
    /// The edition and parts of the module that were assigned. `None` for a course without a module marker, and
    /// in files older than version 4.
    pub module: Option<ModuleMarker>,
    /// The evidence for the module's tasks outside lessons.
    pub records: Records,
}

/// Returns whether `text` starts with the header of a hand-in file.
pub fn is_hand_in(text: &str) -> bool {
    text.trim_start().starts_with(HEAD)
}

/// Removes the options from a grader's `message`, which names the remedies of both the page and the command line.
pub fn without_options(message: &str) -> String {
    const END: &str = " on the command line";
    let mut text = message.to_owned();
    for (start, close) in [(" (--", ")"), (", or pass ", "")] {
        while let Some((before, rest)) = text.split_once(&[END, close].concat())
            && let Some((kept, _)) = before.rsplit_once(start)
        {
            text = [kept, rest].concat();
        }
    }
    text
}

impl HandIn {
    /// Serialises the hand-in to its file format.
    pub fn write(&self) -> String {
        let mut text = String::new();
        let mut line = |words: &[&str]| text += &(words.join(" ").trim_end().to_owned() + "\n");
        line(&[NAME, &lightcone_words::controls::printable(self.name.trim())]);
        if !self.student_number.trim().is_empty() {
            line(&[NUMBER, &lightcone_words::controls::printable(self.student_number.trim())]);
        }
        for name in self.restored_from_others() {
            line(&[RESTORED, &lightcone_words::controls::printable(name)]);
        }
        if let Some(course) = &self.course {
            line(&[COURSE, &lightcone_words::controls::printable(&course.title)]);
            course.lessons.iter().for_each(|(id, fingerprint)| line(&[EDITION, id, fingerprint]));
        }
        for lesson in self.progress.lessons() {
            let steps = self.progress.records(lesson);
            let first = |id: &str| self.progress.first_answer(lesson, id);
            // An unfinished step can still have evidence, which records that a hint was used.
            let is_blank = |id: &str| first(id).is_empty() && self.progress.evidence(lesson, id).is_empty();
            if steps.iter().all(|step| !step.is_done && is_blank(&step.id))
                && self.progress.way(lesson).at == 0
            {
                continue;
            }
            line(&[LESSON, lesson]);
            for step in steps {
                let mut words = [STEP, &step.word(), self.progress.evidence(lesson, &step.id)].join(" ");
                // A teacher may have turned a question into a goal.
                let is_run = evidence::kind(self.progress.evidence(lesson, &step.id)) == evidence::RUN;
                if !first(&step.id).is_empty() && !is_run {
                    words = [words.trim_end(), " ", FIRST, first(&step.id)].concat();
                }
                line(&[&words]);
            }
            if let Some(release) = self.progress.stored_origin(lesson) {
                line(&[SINCE, release]);
            }
        }
        for program in &self.programs {
            let flags = [(program.is_solved, evidence::SOLVED), (program.is_shown, evidence::SHOWN)];
            let mut words = vec![PROGRAM, program.exercise.as_str()];
            words.extend(flags.into_iter().filter_map(|(is_set, flag)| is_set.then_some(flag)));
            line(&words);
            for (name, code) in [(PASSED, &program.passed), (DRAFT, &program.draft)] {
                if !code.is_empty() {
                    line(&[name]);
                    code.split('\n').for_each(|code| line(&["|", code]));
                }
            }
        }
        for draft in &self.drafts {
            line(&[TEXT, &draft.head()]);
            draft.text.split('\n').for_each(|code| line(&["|", code]));
        }
        if let Some(module) = self.module {
            line(&[MODULE, &module.to_string()]);
        }
        self.records.all().for_each(|(key, evidence)| line(&[RECORD, key, evidence]));
        line(&[END]);
        [HEAD, " ", VERSION, "\n", &text, &self.backup.write()].concat()
    }

    /// Removes the work that is not part of `course`. Does nothing unless the course is a teacher's
    /// assignment.
    pub fn keep_only(&mut self, course: Course) {
        let is_kept = |lesson: &str| !course.is_assignment() || course.find(lesson).is_some();
        self.progress.retain(&is_kept);
        self.drafts.retain(|draft| is_kept(&draft.lesson));
        self.programs.retain(|program| course.has_exercise(&program.exercise));
    }

    /// Parses a hand-in file. Text after `end` that is not a backup, such as an email signature, is ignored.
    ///
    /// # Errors
    /// Fails if the text is not a hand-in, is truncated or has a damaged line. The message gives the location
    /// and a suggestion, without a final full stop.
    pub fn read(text: &str) -> Result<Self, String> {
        let mut lines = (1_usize..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty());
        let version = match lines.next().map(|(_, line)| first_word(line)) {
            Some((HEAD, version)) if VERSIONS.contains(&version) => version,
            Some((HEAD, version)) if version.parse::<u16>().is_ok() => {
                return Err(say!("hand-in.newer", version));
            }
            _ => return Err(say!("hand-in.unknown", head = HEAD)),
        };
        let (mut reader, mut rest) = (Reader::default(), Vec::new());
        for (number, line) in lines {
            rest.extend(reader.has_ended.then_some(line));
            // A second header or `end` after the first `end` means that some work would be silently dropped.
            let is_damaged = match reader.has_ended {
                true => line == END || first_word(line).0 == HEAD,
                false => reader.line(line).is_none(),
            };
            if is_damaged {
                let start: String = line.chars().take(30).collect();
                return Err(say!("hand-in.damaged", number, start = format!("{start:?}")));
            }
        }
        reader.hand_in.backup = Backup::read(&rest);
        if VERSIONS[..2].contains(&version) {
            faulty_question::credit(&mut reader.hand_in.progress);
        }
        if reader.has_ended { Ok(reader.hand_in) } else { Err(say!("hand-in.cut-off").to_owned()) }
    }
}

fn first_word(line: &str) -> (&str, &str) {
    line.split_once(char::is_whitespace).map_or((line, ""), |(word, rest)| (word, rest.trim_start()))
}

#[derive(Default)]
struct Reader<'t> {
    hand_in: HandIn,
    /// The ID of the lesson being parsed, and the IDs of its steps with their status markers.
    pub(crate) lesson: Option<(&'t str, Vec<&'t str>)>,
    /// The keyword of the code block being parsed, and whether the block has any lines yet.
    code: Option<(&'t str, bool)>,
    has_ended: bool,
}

impl<'t> Reader<'t> {
    /// Parses one line. Returns `None` if the line is invalid at this position.
    fn line(&mut self, line: &'t str) -> Option<()> {
        let HandIn {
            name,
            student_number,
            progress,
            programs,
            drafts,
            course,
            restored_from,
            module,
            records,
            ..
        } = &mut self.hand_in;
        if let Some(code) = line.strip_prefix('|') {
            let (which, has_line) = self.code.as_mut()?;
            let text = match *which {
                TEXT => &mut drafts.last_mut()?.text,
                PASSED => &mut programs.last_mut()?.passed,
                _ => &mut programs.last_mut()?.draft,
            };
            text.extend(std::mem::replace(has_line, true).then_some('\n'));
            *text += code.trim_prefix(' ');
            return Some(());
        }
        let (word, rest) = first_word(line);
        if word == STEP {
            let ((lesson, steps), (step, evidence)) = (self.lesson.as_mut()?, first_word(rest));
            let id = step.trim_matches(['>', '+', '!']);
            steps.push(step);
            let (evidence, first) = match evidence::kind(evidence) {
                // Do not split a run's evidence, since one of its settings may also end in `first`.
                evidence::RUN => None,
                _ => evidence.split_once(FIRST),
            }
            .unwrap_or((evidence, ""));
            let (evidence, first) = (evidence.trim_end(), first.trim_start());
            progress.set_first_answer(lesson, id, first);
            (progress.first_answer(lesson, id) == first).then_some(())?;
            progress.set_evidence(lesson, id, evidence);
            return (is_id(id) && evidence::is_well_formed(evidence) && steps.len() <= MAX_ITEMS)
                .then_some(());
        }
        if let Some((lesson, steps)) = self.lesson.take() {
            progress.restore(lesson, &steps.join(" "));
            if word == SINCE {
                progress.set_stored_origin(lesson, rest);
                return Some(());
            }
        }
        self.code = None;
        match (word, rest) {
            (NAME, _) if name.is_empty() => *name = rest.chars().take(MAX_NAME).collect(),
            (NUMBER, _) if student_number.is_empty() => {
                *student_number = rest.chars().take(MAX_NAME).collect();
            }
            (RESTORED, _) if restored_from.len() < MAX_ITEMS => {
                restored_from.push(rest.chars().take(MAX_NAME).collect());
            }
            (COURSE, _) if course.is_none() => {
                *course =
                    Some(NamedCourse { title: rest.chars().take(MAX_TITLE).collect(), lessons: Vec::new() });
            }
            (EDITION, _) => {
                let (lessons, (id, fingerprint)) = (&mut course.as_mut()?.lessons, first_word(rest));
                let is_new = lessons.len() < MAX_ITEMS && lessons.iter().all(|(other, _)| other != id);
                (is_new && is_id(id) && (fingerprint.is_empty() || is_id(fingerprint))).then_some(())?;
                lessons.push((id.to_owned(), fingerprint.to_owned()));
            }
            (LESSON, id) if is_id(id) && progress.lessons().count() < MAX_ITEMS => {
                self.lesson = progress.lessons().all(|other| other != id).then(|| (id, Vec::new()));
                self.lesson.as_ref()?;
            }
            (PROGRAM, _) => {
                let (id, flags) = first_word(rest);
                let is_known = lightcone_exercises::TITLES.iter().any(|(known, _)| *known == id);
                (is_known && programs.iter().all(|other| other.exercise != id)).then_some(())?;
                let (is_solved, is_shown) =
                    (flags.contains(evidence::SOLVED), flags.contains(evidence::SHOWN));
                programs.push(Program { exercise: id.to_owned(), is_solved, is_shown, ..Program::default() });
            }
            (PASSED | DRAFT, "") => self.code = Some((word, false)),
            (TEXT, head) if drafts.len() < MAX_ITEMS => {
                drafts.push(Draft::of_head(head)?);
                self.code = Some((word, false));
            }
            (MODULE, marker) if module.is_none() => *module = Some(ModuleMarker::parse(marker).ok()?),
            (RECORD, _) => {
                let (key, evidence) = first_word(rest);
                (records.get(key).is_empty() && records.offer(key, evidence)).then_some(())?;
            }
            (END, "") => self.has_ended = true,
            _ => return None,
        }
        Some(())
    }
}

/// Returns whether `word` is a valid lesson or step ID. IDs are restricted because they become keys in the
/// browser's storage.
fn is_id(word: &str) -> bool {
    (1..=250).contains(&word.len()) && word.chars().all(|it| it.is_alphanumeric() || it == '-')
}
