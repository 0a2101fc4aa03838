//! The definition of a board: a table of settings against settings, each cell of which is measured by runs.

use crate::scenes::Evidence;

/// A table that is measured by runs.
#[derive(Debug)]
pub struct Board {
    /// The name by which a lesson asks for it: `troubles`.
    pub id: &'static str,
    /// The scene whose runs are made, by its id.
    pub scene: &'static str,
    /// The table's caption: a question to which yes is the good answer.
    pub says: &'static str,
    /// What each cell says, where its column says nothing else.
    pub asks: &'static [Ask],
    /// How many runs each cell has, of the seeds from 0 on.
    pub runs: u64,
    /// From top to bottom.
    pub rows: &'static [Line],
    /// From left to right.
    pub columns: &'static [Line],
}

/// A row or a column: its heading and its settings.
#[derive(Debug)]
pub struct Line {
    /// The heading.
    pub title: &'static str,
    /// What the heading stands for, in a sentence; empty where it says enough by itself.
    pub means: &'static str,
    /// The settings, as a lesson's `set` has them: `ghost.length = 9.3 s`, `crashes = broken`.
    pub sets: &'static [&'static str],
    /// What the cells of this column say; what the board asks, if there is nothing.
    pub asks: &'static [Ask],
}

/// What a cell says. A claim gets ✓ if no run fails it and ✗ otherwise, then its verb, or yes or no if that is empty.
#[derive(Clone, Copy, Debug)]
pub enum Ask {
    /// A claim that no run should break, and a plural verb for breaking it: "✗ disagree", "✓ don't disagree".
    Breaks(&'static str, &'static str),
    /// A claim that every run should make true, and a plural verb for doing so: "✓ finish", "✗ don't finish".
    Holds(&'static str, &'static str),
    /// What the run of the scene's own seed says at its end, as in "2 / 42 ms".
    Reads(fn(&Evidence<'_>) -> String),
    /// A claim that is counted for [`Self::Sums`] alone.
    Counts(&'static str),
    /// What the counts of its row come to, as in "PA/EC".
    Sums(fn(Counted<'_>) -> String),
    /// In this row, theory rules out the last claim's tick. If no run fails, the cell has ✗, these words and this reason.
    #[doc(hidden)]
    RuledOut(usize, &'static str, &'static str),
    /// In this row, the last claim's tick holds only under this condition, which is shown with it.
    #[doc(hidden)]
    Provided(usize, &'static str),
}

/// In how many runs of a column a claim held, and how many there were so far.
pub type Counted<'a> = &'a dyn Fn(usize, &str) -> (u64, u64);

impl Line {
    /// A heading and its settings.
    pub const fn new(title: &'static str, sets: &'static [&'static str]) -> Self {
        Self { title, means: "", sets, asks: &[] }
    }

    /// The same with a sentence that explains the heading.
    #[must_use]
    pub const fn meaning(self, means: &'static str) -> Self {
        Self { means, ..self }
    }

    /// The same for a column whose cells say something of their own.
    #[must_use]
    pub const fn asking(self, asks: &'static [Ask]) -> Self {
        Self { asks, ..self }
    }
}

impl Board {
    /// All cells, as row and column, row by row.
    pub fn cells(&self) -> impl Iterator<Item = (usize, usize)> + use<> {
        let columns = self.columns.len();
        (0..self.rows.len() * columns).map(move |nth| (nth / columns, nth % columns))
    }

    /// What the cells of a column say.
    pub fn asks(&self, column: usize) -> &'static [Ask] {
        match self.columns[column].asks {
            [] => self.asks,
            own => own,
        }
    }
}
