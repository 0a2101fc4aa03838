//! The stored forms of a learner's work: the evidence for each kind of task, the backup and the SCORM record.

pub mod backup;
pub(super) mod challenge_evidence;
pub(crate) mod evidence;
pub mod fixes;
pub mod identity;
pub(crate) mod numerals;
pub(crate) mod pasted_html;
pub mod problems;
pub(crate) mod puzzles;
pub(crate) mod recorded_task;
pub mod records;
mod scorm_packing;
pub(crate) mod task;

use super::HandIn;
