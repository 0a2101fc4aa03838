//! Decides which hand-in counts for each student on a roster.
//!
//! The student number selects a student, and the name or the teacher must confirm it. Where a wrong grade is
//! possible, the student gets none, because a missing grade is noticed and a wrong one is not.

use lightcone_words::controls::printable;
use lightcone_words::say;

use super::{Roster, is_points_row, names};
use crate::logic::hand_in::format::identity::{Identity, Likeness, Spelling};
use crate::logic::hand_in::format::numerals;
use crate::logic::hand_in::report::students::Student;
use crate::logic::hand_in::{Gradebook, Row};

/// The teacher's decision on a doubtful match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// The hand-in belongs to the student whose number it has.
    Confirmed,
    /// The hand-in is somebody else's.
    Rejected,
}

/// The decisions on doubtful matches, each with the index of a file in [`Gradebook::rows`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decisions(Vec<(usize, Decision)>);

impl Decisions {
    /// Returns whether nothing has been decided.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the decision on the match of one student's `files`, if any.
    pub fn on(&self, files: &[usize]) -> Option<Decision> {
        self.0.iter().find(|(file, _)| files.contains(file)).map(|(_, decision)| *decision)
    }

    /// Decides the match of one student's `files`, in place of any earlier decision.
    pub fn decide(&mut self, files: &[usize], decision: Decision) {
        self.0.retain(|(file, _)| !files.contains(file));
        self.0.extend(files.iter().map(|file| (*file, decision)));
    }

    /// Adds the `earlier` decisions, which were made in the book `from`, on the files that the book `to` also has.
    pub fn carry_over(&mut self, earlier: &Self, from: &Gradebook, to: &Gradebook) {
        let moved =
            |&(file, decision): &(usize, Decision)| Some((to.position_of(from.rows().get(file)?)?, decision));
        self.0.extend(earlier.0.iter().filter_map(moved));
    }
}

/// A student on the roster.
pub(super) struct Entry {
    /// The index in [`Roster::rows`].
    pub(super) row: usize,
    /// The name and first identifier, for messages.
    pub(super) identity: Identity,
    name: Spelling,
    /// Each of the student's identifiers, normalised and in the form of [`numerals::student_number`].
    numbers: Vec<(Spelling, String)>,
}

/// A hand-in with the result of looking it up on the roster.
pub(super) struct Lookup<'a> {
    pub(super) student: &'a Student,
    /// The student's best file.
    pub(super) file: &'a Row,
    spelling: Spelling,
    /// The indices of the entries that have the hand-in's number.
    pub(super) numbered: Vec<usize>,
    /// Whether the hand-in belongs to the only one of those entries.
    pub(super) verdict: Verdict,
}

/// Whether a hand-in belongs to the student whose number it has.
#[derive(PartialEq, Eq)]
pub(super) enum Verdict {
    /// The name confirms the number.
    Certain,
    /// The name neither confirms nor contradicts the number, like a nickname or a name in another script.
    Doubtful,
    /// The match was doubtful, and the teacher has decided it.
    Decided(Decision),
    /// The hand-in belongs to no student, for this reason.
    Unmatched(String),
}

/// The result of matching the hand-ins to one student on the roster.
pub(super) enum Finding<'a> {
    /// The file `counted` gives the grade, and the student's files `unused` do not.
    Graded { counted: &'a Lookup<'a>, unused: Vec<&'a Lookup<'a>> },
    /// The file `matched` is the student's, but the unmatched file `better` may be their later work.
    Superseded { matched: &'a Lookup<'a>, better: &'a Lookup<'a> },
    /// This unmatched file has the student's number.
    SameNumber(&'a Lookup<'a>),
    /// This unmatched file has a name like the student's.
    SimilarName(&'a Lookup<'a>),
    /// No file leads to the student.
    Missing,
}

impl Lookup<'_> {
    /// Returns why the hand-in was not matched, or `None` if it was.
    pub(super) fn why_unmatched(&self) -> Option<&str> {
        match &self.verdict {
            Verdict::Certain | Verdict::Decided(Decision::Confirmed) => None,
            Verdict::Decided(Decision::Rejected) => Some(say!("roster.rejected")),
            Verdict::Doubtful => Some(say!("roster.unconfirmed")),
            Verdict::Unmatched(why) => Some(why),
        }
    }

    /// Returns the index of the entry that the hand-in was matched to.
    fn entry(&self) -> Option<usize> {
        if matches!(self.verdict, Verdict::Certain | Verdict::Decided(Decision::Confirmed)) {
            self.numbered.first().copied()
        } else {
            None
        }
    }
}

impl Roster {
    pub(super) fn entries(&self) -> Vec<Entry> {
        let mut entries = Vec::new();
        // Canvas has rows for the assignments' maximum points and posting policies.
        for (row, cells) in self.rows.iter().enumerate().filter(|(_, cells)| !is_points_row(cells)) {
            let name = self.name_in(cells);
            let mut numbers = Vec::from_iter(self.numbers.iter().map(|at| cells[*at].as_str()));
            numbers.retain(|number| !number.is_empty());
            if name.trim().is_empty() && numbers.is_empty() {
                continue;
            }
            let identity = Identity { name, number: numbers.first().copied().unwrap_or_default().to_owned() };
            let numbers =
                numbers.iter().map(|number| (number_spelling(number), numerals::student_number(number)));
            entries.push(Entry { row, name: identity.spelling(), identity, numbers: numbers.collect() });
        }
        entries
    }

    /// Looks up a student's hand-in by its number. A name alone never matches.
    pub(super) fn look_up<'a>(
        &self,
        entries: &[Entry],
        book: &'a Gradebook,
        student: &'a Student,
        decisions: &Decisions,
    ) -> Lookup<'a> {
        let file = &book.rows()[student.row];
        let (spelling, number) = (file.spelling(), numerals::student_number(&file.student_number()));
        let those = |fits: &dyn Fn(&Entry) -> bool| {
            Vec::from_iter((0..entries.len()).filter(|index| fits(&entries[*index])))
        };
        let mut numbered = those(&|entry| entry.numbers.iter().any(|(_, known)| *known == number));
        if numbered.is_empty() {
            // Spreadsheets and students drop leading zeros, so a similar number counts if the name confirms it.
            numbered = those(&|entry| {
                entry.numbers.iter().any(|(known, _)| spelling.has_number_of(known))
                    && names::fit(&spelling, &entry.name)
            });
        }
        let verdict = match (&file.hand_in, &numbered[..]) {
            (Err(why), _) => Verdict::Unmatched(why.clone()),
            (_, []) if number.is_empty() => Verdict::Unmatched(say!("student.no-number").to_owned()),
            (_, []) => Verdict::Unmatched(match self.column_with_number(entries, &spelling) {
                Some(heading) => say!("roster.unsearched-number", heading = printable(heading)),
                None => say!("roster.unknown-number").to_owned(),
            }),
            (_, [index]) => match check_name(&spelling, &entries[*index], entries) {
                Verdict::Doubtful => {
                    decisions.on(&Vec::from_iter(student.files())).map_or(Verdict::Doubtful, Verdict::Decided)
                }
                verdict => verdict,
            },
            _ => Verdict::Unmatched(say!("roster.repeated-number").to_owned()),
        };
        Lookup { student, file, spelling, numbered, verdict }
    }

    /// Returns the heading of a column that has the hand-in's number in a row with the hand-in's name.
    fn column_with_number(&self, entries: &[Entry], own: &Spelling) -> Option<&str> {
        let mut named = entries.iter().filter(|entry| names::fit(own, &entry.name));
        let has_number = |cell: &String| own.has_number_of(&number_spelling(cell));
        let index = named.find_map(|entry| self.rows[entry.row].iter().position(has_number))?;
        Some(&self.headings[index])
    }
}

fn number_spelling(number: &str) -> Spelling {
    Identity { name: String::new(), number: number.to_owned() }.spelling()
}

/// Returns the rows of the students whose names match `name` most closely.
pub(super) fn closest_rows(name: &Spelling, entries: &[Entry]) -> Vec<usize> {
    let likeness = |entry: &Entry| name.likeness(&entry.name);
    let best = entries.iter().map(likeness).max().unwrap_or(Likeness::Different);
    entries.iter().filter(|entry| likeness(entry) == best).map(|entry| entry.row).collect()
}

/// Judges whether a hand-in with the name `own` belongs to `entry`, whose number it has.
fn check_name(own: &Spelling, entry: &Entry, entries: &[Entry]) -> Verdict {
    let mut others = entries.iter().filter(|other| other.row != entry.row).map(|other| &other.name);
    if own.has_name_of(&entry.name) {
        let likeness = own.likeness(&entry.name);
        let has_closer = others.any(|other| own.likeness(other) > likeness);
        return if has_closer { Verdict::Doubtful } else { Verdict::Certain };
    }
    if names::fit(own, &entry.name) && !others.clone().any(|other| own.has_name_of(other)) {
        let is_ambiguous = others.any(|other| names::fit(own, other));
        return if is_ambiguous { Verdict::Doubtful } else { Verdict::Certain };
    }
    let (shared, name) = (names::shared_words(own, &entry.name), entry.identity.says());
    if others.any(|other| names::fit(own, other) || shared > 0 && names::shared_words(own, other) > shared) {
        Verdict::Unmatched(say!("roster.foreign-number", name))
    } else if names::contradict(own, &entry.name) {
        Verdict::Unmatched(say!("roster.contradicting-name", name))
    } else {
        Verdict::Doubtful
    }
}

/// Returns what `lookups` mean for the entry with the given index.
pub(super) fn finding<'a>(index: usize, entries: &[Entry], lookups: &'a [Lookup<'a>]) -> Finding<'a> {
    let name = &entries[index].name;
    let mut own = Vec::from_iter(lookups.iter().filter(|it| it.entry() == Some(index)));
    let is_rejected =
        |it: &Lookup<'_>| it.verdict == Verdict::Decided(Decision::Rejected) && it.numbered == [index];
    let mut unmatched = lookups.iter().filter(|it| it.entry().is_none() && !is_rejected(it));
    let Some(best) = (0..own.len()).rev().max_by_key(|at| own[*at].student.rank) else {
        if let Some(lookup) = unmatched.clone().find(|it| it.numbered.contains(&index)) {
            return Finding::SameNumber(lookup);
        }
        let likeness =
            |it: &Lookup<'_>| (names::fit(&it.spelling, name), names::shared_words(&it.spelling, name));
        let closest = unmatched.map(|it| (likeness(it), it)).max_by_key(|(likeness, _)| *likeness);
        return match closest {
            Some(((false, 0), _)) | None => Finding::Missing,
            Some((_, lookup)) => Finding::SimilarName(lookup),
        };
    };
    let may_be_own = |it: &Lookup<'_>| {
        let is_named_exactly = || entries.iter().any(|entry| it.spelling.has_name_of(&entry.name));
        // By confirming one of two doubtful matches, the teacher has rejected the other.
        it.verdict == Verdict::Doubtful && it.numbered == [index] && own[best].verdict == Verdict::Certain
            || it.spelling.has_name_of(name)
            || own.iter().any(|file| it.spelling.has_name_of(&file.spelling))
            || names::fit(&it.spelling, name) && !is_named_exactly()
    };
    // A hand-in does not record when it was saved, but a student's later file has a better grade.
    match unmatched.find(|it| may_be_own(it) && it.student.rank > own[best].student.rank) {
        Some(better) => Finding::Superseded { matched: own[best], better },
        None => Finding::Graded { counted: own.remove(best), unused: own },
    }
}
