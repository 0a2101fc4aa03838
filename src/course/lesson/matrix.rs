//! The key `matrix`, which lays a question's answers out as the cells of a table.

use super::block::list;

/// The headings around a question's answers, which fill the cells row by row. They are plain text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerMatrix {
    /// From top to bottom.
    pub rows: Vec<String>,
    /// From left to right.
    pub columns: Vec<String>,
}

impl AnswerMatrix {
    /// Reads `ROW, ROW; COLUMN, COLUMN`.
    pub(super) fn read(text: &str) -> Result<Self, String> {
        let (rows, columns) = text.split_once(';').unwrap_or_default();
        let matrix = Self { rows: list(rows), columns: list(columns) };
        if matrix.cells() == 0 || columns.contains(';') {
            return Err("a matrix needs its headings; write `matrix: ROW, ROW; COLUMN, COLUMN`".to_owned());
        }
        Ok(matrix)
    }

    /// How many answers it holds.
    pub fn cells(&self) -> usize {
        self.rows.len() * self.columns.len()
    }
}
