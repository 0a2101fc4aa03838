//! The cluster playground, which is implemented as a lesson.

/// The lesson ID under which the free-play cluster is opened. No progress is recorded for it.
pub const CLUSTER: &str = "cluster";

/// The source text of the cluster playground, in which the user experiments without a task. It is written as
/// a lesson with one step.
pub const CLUSTER_LESSON: &str = include_str!("cluster.txt");
