//! The key `matrix`, which lays a question's answers out as the cells of a table.

use super::syntax::block::list;

/// The plain-text headings of a table whose cells hold a question's answer choices, row by row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerMatrix {
    /// The row headings, from top to bottom.
    pub rows: Vec<String>,
    /// The column headings, from left to right.
    pub columns: Vec<String>,
}

impl AnswerMatrix {
    /// Parses table headings of the form `ROW, ROW; COLUMN, COLUMN`.
    pub(super) fn read(text: &str) -> Result<Self, String> {
        let (rows, columns) = text.split_once(';').unwrap_or_default();
        let matrix = Self { rows: list(rows), columns: list(columns) };
        if matrix.cells() == 0 || columns.contains(';') {
            return Err("a matrix needs its headings; write `matrix: ROW, ROW; COLUMN, COLUMN`".to_owned());
        }
        Ok(matrix)
    }

    /// Returns the number of cells, each of which holds one answer choice.
    pub fn cells(&self) -> usize {
        self.rows.len() * self.columns.len()
    }
}
