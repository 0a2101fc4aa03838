//! The mock exam: its address, a learner's stored answers, and their marks.

use lightcone_analysis::practice::{Kind, Problem, Size};
use lightcone_words::say;

use super::{Address, Attempt};

/// The kinds of an address that names none. Addresses depend on this list, so it never changes.
const STANDARD: [Kind; 11] = [
    Kind::Lamport,
    Kind::Vector,
    Kind::Relation,
    Kind::Arrows,
    Kind::Cut,
    Kind::Snapshot,
    Kind::Broadcast,
    Kind::Holdback,
    Kind::History,
    Kind::RaftLogs,
    Kind::Construct,
];

/// The first word of a stored sitting, and the word for a problem without an answer.
const OPEN: &str = "open";
const MARKED: &str = "marked";
const NO_ANSWER: &str = "?";

/// One problem of each kind, all with the same size and seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exam {
    /// The seed.
    pub seed: u64,
    /// The size.
    pub size: Size,
    /// The kinds, in the order of the problems.
    pub kinds: Vec<Kind>,
}

impl Exam {
    /// Reads `SEED[/SIZE][/KIND,KIND…]`. The size may also come last.
    ///
    /// # Errors
    /// The part that is wrong, and what to write instead.
    pub fn parse(path: &str) -> Result<Self, String> {
        let mut parts = path.split('/').filter(|part| !part.is_empty());
        let part = parts.next().unwrap_or_default();
        let seed = part.parse().map_err(|_| say!("exam.no-seed", part))?;
        let (mut size, mut kinds) = (None, Vec::new());
        for part in parts {
            match Size::named(part) {
                Some(named) if size.is_none() => size = Some(named),
                None if kinds.is_empty() => kinds = read_kinds(part)?,
                _ => return Err(say!("exam.surplus", part)),
            }
        }
        let kinds = if kinds.is_empty() { STANDARD.to_vec() } else { kinds };
        Ok(Self { seed, size: size.unwrap_or_default(), kinds })
    }

    /// The part of the fragment behind `#practice/exam/`, in its shortest form.
    pub fn path(&self) -> String {
        let size = (self.size != Size::default()).then(|| self.size.id().to_owned());
        let kinds = (self.kinds != STANDARD).then(|| ids(&self.kinds, ","));
        Vec::from_iter([Some(self.seed.to_string()), size, kinds].into_iter().flatten()).join("/")
    }

    /// Its problems.
    pub fn addresses(&self) -> impl Iterator<Item = Address> {
        self.kinds.iter().map(|&kind| Address { kind, size: self.size, seed: self.seed })
    }
}

fn ids(kinds: &[Kind], separator: &str) -> String {
    Vec::from_iter(kinds.iter().map(|kind| kind.id())).join(separator)
}

fn read_kinds(list: &str) -> Result<Vec<Kind>, String> {
    let mut kinds = Vec::new();
    for part in list.split(',').map(str::trim).filter(|part| !part.is_empty()) {
        let kind =
            Kind::named(part).ok_or_else(|| say!("exam.no-kind", part, all = ids(&Kind::KNOWN, ", ")))?;
        if kinds.contains(&kind) {
            return Err(say!("exam.twice", part));
        }
        kinds.push(kind);
    }
    Ok(kinds)
}

/// How a problem of an exam was answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Right.
    Right,
    /// With a mistake.
    Wrong,
    /// In part, without a mistake so far.
    Unfinished,
    /// Not at all.
    Blank,
}

/// A learner's answers to an exam, by the places of its problems.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sitting {
    /// Whether it is marked, after which no answer changes.
    pub is_marked: bool,
    answers: Vec<String>,
}

impl Sitting {
    /// Reads the stored form: `open` or `marked`, and a word for each problem. Any other text is a sitting without answers.
    pub fn read(text: &str, exam: &Exam) -> Self {
        let mut words = text.split_whitespace();
        let is_marked = words.next() == Some(MARKED);
        let answers = exam.kinds.iter().map(|_| words.next().unwrap_or(NO_ANSWER).to_owned()).collect();
        Self { is_marked, answers }
    }

    /// The stored form.
    pub fn write(&self) -> String {
        [if self.is_marked { MARKED } else { OPEN }, &self.answers.join(" ")].join(" ")
    }

    /// Whether a problem has an answer, whole or not.
    pub fn has_answer(&self, place: usize) -> bool {
        self.answers.get(place).is_some_and(|answer| answer != NO_ANSWER)
    }

    /// Takes over an attempt's answer, unless the sitting is marked.
    pub fn keep(&mut self, place: usize, attempt: &Attempt) {
        if let Some(answer) = self.answers.get_mut(place).filter(|_| !self.is_marked) {
            let text = attempt.answer.to_text();
            *answer = if text == attempt.problem.blank().to_text() { NO_ANSWER.to_owned() } else { text };
        }
    }

    /// Fills its blanks from another browser's sitting, unless it is marked. It becomes marked if it then equals a marked one.
    pub(crate) fn merge(&mut self, other: &Self) {
        if self.is_marked {
            return;
        }
        for (own, theirs) in self.answers.iter_mut().zip(&other.answers).filter(|(own, _)| *own == NO_ANSWER)
        {
            own.clone_from(theirs);
        }
        self.is_marked = other.is_marked && self.answers == other.answers;
    }

    /// The attempt at the problem of this place, as it was left.
    pub fn attempt(&self, place: usize, problem: &Problem) -> Attempt {
        let mut attempt = Attempt::new(problem.clone());
        if let Some(answer) = self.answers.get(place).and_then(|text| problem.read_answer(text)) {
            attempt.set_answer(answer);
        }
        attempt
    }

    /// Its mark, and the attempt with its first mistake on show.
    pub fn mark(&self, place: usize, problem: &Problem) -> (Mark, Attempt) {
        let mut attempt = self.attempt(place, problem);
        attempt.check();
        let mark = match attempt.verdict() {
            Some(true) => Mark::Right,
            _ if !self.has_answer(place) => Mark::Blank,
            Some(false) => Mark::Wrong,
            None => Mark::Unfinished,
        };
        (mark, attempt)
    }
}
