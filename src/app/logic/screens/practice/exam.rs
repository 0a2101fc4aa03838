//! The mock exam: its address, a learner's stored answers, and their grading.

use lightcone_analysis::practice::{Kind, Problem, Size};
use lightcone_words::say;

use super::{Address, Attempt};

/// The problem kinds of an exam whose address lists none. Existing links depend on this list, so it must not
/// change.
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

/// The token that marks a stored exam attempt as not yet graded.
const OPEN: &str = "open";
/// The token that marks a stored exam attempt as graded.
const MARKED: &str = "marked";
/// The placeholder for a missing answer in a stored exam attempt.
const NO_ANSWER: &str = "?";

/// A mock exam with one problem of each listed kind, all generated with the same size and seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exam {
    /// The seed from which the problems are generated.
    pub seed: u64,
    /// The size of the problems.
    pub size: Size,
    /// The kind of each problem, in order.
    pub kinds: Vec<Kind>,
}

impl Exam {
    /// Parses `SEED[/SIZE][/KIND,KIND…]`. The size may also come last.
    ///
    /// # Errors
    /// Returns a message that names the invalid part and says what to write instead.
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

    /// Returns the part of the URL fragment after `#practice/exam/`, omitting defaults.
    pub fn path(&self) -> String {
        let size = (self.size != Size::default()).then(|| self.size.id().to_owned());
        let kinds = (self.kinds != STANDARD).then(|| ids(&self.kinds, ","));
        Vec::from_iter([Some(self.seed.to_string()), size, kinds].into_iter().flatten()).join("/")
    }

    /// Returns the addresses of the exam's problems.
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
            Kind::named(part).ok_or_else(|| say!("exam.no-kind", part, all = ids(&Kind::ALL, ", ")))?;
        if kinds.contains(&kind) {
            return Err(say!("exam.twice", part));
        }
        kinds.push(kind);
    }
    Ok(kinds)
}

/// The result for one problem of an exam.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The answer is correct.
    Right,
    /// The answer has a mistake.
    Wrong,
    /// The answer is incomplete, but has no mistake so far.
    Unfinished,
    /// The problem was not answered.
    Blank,
}

/// A learner's answers to an exam, indexed by problem.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sitting {
    /// Whether the exam has been graded, after which answers cannot change.
    pub is_marked: bool,
    answers: Vec<String>,
}

impl Sitting {
    /// Parses the stored form: `open` or `marked`, then one token per problem. Tokens are not validated:
    /// any first token but `marked` means open, and a problem without a token is unanswered.
    pub fn read(text: &str, exam: &Exam) -> Self {
        let mut words = text.split_whitespace();
        let is_marked = words.next() == Some(MARKED);
        let answers = exam.kinds.iter().map(|_| words.next().unwrap_or(NO_ANSWER).to_owned()).collect();
        Self { is_marked, answers }
    }

    /// Serialises the exam's status and answers for storage.
    pub fn write(&self) -> String {
        [if self.is_marked { MARKED } else { OPEN }, &self.answers.join(" ")].join(" ")
    }

    /// Returns whether the problem with the given index has an answer, even an incomplete one.
    pub fn has_answer(&self, index: usize) -> bool {
        self.answers.get(index).is_some_and(|answer| answer != NO_ANSWER)
    }

    /// Stores the answer from `attempt`, unless the exam has been graded.
    pub fn keep(&mut self, index: usize, attempt: &Attempt) {
        if let Some(answer) = self.answers.get_mut(index).filter(|_| !self.is_marked) {
            let text = attempt.answer.to_text();
            *answer = if text == attempt.problem.blank().to_text() { NO_ANSWER.to_owned() } else { text };
        }
    }

    /// Fills in missing answers from another browser, unless this exam is already graded. It becomes graded
    /// if `other` is graded and the answers then match.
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

    /// Restores the learner's attempt at the problem with the given index.
    pub fn attempt(&self, index: usize, problem: &Problem) -> Attempt {
        let mut attempt = Attempt::new(problem.clone());
        if let Some(answer) = self.answers.get(index).and_then(|text| problem.read_answer(text)) {
            attempt.restore(answer);
        }
        attempt
    }

    /// Grades one problem. Returns the result, and the attempt with its first mistake highlighted.
    pub fn mark(&self, index: usize, problem: &Problem) -> (Mark, Attempt) {
        let mut attempt = self.attempt(index, problem);
        attempt.check();
        let mark = match attempt.verdict() {
            Some(true) => Mark::Right,
            _ if !self.has_answer(index) => Mark::Blank,
            Some(false) => Mark::Wrong,
            None => Mark::Unfinished,
        };
        (mark, attempt)
    }
}
