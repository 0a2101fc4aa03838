//! The stored forms of a learner's work, which progress and grading share.

pub(crate) mod challenge_evidence;
pub mod editions;
pub(crate) mod evidence;
pub(crate) mod recorded_task;
pub(crate) mod task;
pub(crate) mod version;
