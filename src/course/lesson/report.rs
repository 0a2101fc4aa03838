//! Diagnostics for a lesson file. The command line and the page show the same report.

use std::fmt;

use super::BadLesson;

/// An error or warning about a line of a lesson file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Problem {
    /// The 1-based line number, or 0 if the problem concerns the whole file.
    pub line: usize,
    /// A message that describes the problem and how to correct it.
    pub text: String,
    /// Whether this is an error, which would block or misinform a learner, rather than a warning.
    pub is_error: bool,
}

impl Problem {
    /// Creates an error at `line`.
    pub const fn error(line: usize, text: String) -> Self {
        Self { line, text, is_error: true }
    }

    /// Creates a warning at `line`.
    pub const fn warning(line: usize, text: String) -> Self {
        Self { line, text, is_error: false }
    }

    pub(super) fn to_error(&self, name: &str) -> BadLesson {
        BadLesson(match self.line {
            0 => format!("{name}: {}", self.text),
            line => format!("{name}, line {line}: {}", self.text),
        })
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        write!(f, "{}: {}", if self.is_error { "error" } else { "warning" }, self.text)
    }
}

/// The errors and warnings found in one lesson file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// The name of the lesson file.
    pub name: String,
    /// The errors and warnings, sorted by line.
    pub problems: Vec<Problem>,
}

impl Report {
    /// Creates an empty report for the file `name`.
    pub fn new(name: &str) -> Self {
        Self { name: name.to_owned(), problems: Vec::new() }
    }

    /// Inserts a problem in line order, unless it is a duplicate.
    pub fn add(&mut self, problem: Problem) {
        if !self.problems.contains(&problem) {
            self.problems.insert(self.problems.partition_point(|it| it.line <= problem.line), problem);
        }
    }

    /// Returns whether the report contains any errors, as opposed to only warnings.
    pub fn has_errors(&self) -> bool {
        self.problems.iter().any(|problem| problem.is_error)
    }

    /// Returns a one-line summary with the file name and the numbers of errors and warnings.
    pub fn summary(&self) -> String {
        let count = |is_error: bool, word: &str| {
            let count = self.problems.iter().filter(|problem| problem.is_error == is_error).count();
            format!("{count} {word}{}", if count == 1 { "" } else { "s" })
        };
        match self.problems.len() {
            0 => format!("{}: no problems", self.name),
            _ => format!("{}: {}, {}", self.name, count(true, "error"), count(false, "warning")),
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for problem in &self.problems {
            writeln!(f, "{}{} {problem}", self.name, if problem.line > 0 { ',' } else { ':' })?;
        }
        writeln!(f, "{}", self.summary())
    }
}
