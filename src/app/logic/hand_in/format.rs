//! The stored forms of a learner's work: the evidence for each kind of task, the backup and the SCORM record.

pub mod backup;
pub(crate) mod evidence;
pub mod fixes;
pub mod identity;
pub(crate) mod numerals;
pub(crate) mod pasted_html;
pub mod problems;
pub(crate) mod puzzles;
pub mod records;
mod scorm_packing;

use super::HandIn;
