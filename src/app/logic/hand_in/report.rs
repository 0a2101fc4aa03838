//! Presents the results of grading: figures, remarks and CSV files.

mod assignment;
mod csv;
pub mod doubts;
pub(super) mod first_answers;
pub mod module_report;
pub(super) mod program_shape;
pub mod remarks;
pub mod roster;
pub mod students;
mod table;
pub(super) mod task_names;
pub(super) mod task_runs;
