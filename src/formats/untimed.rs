//! A history that states only the order within each process. The order between the lanes of its trace means nothing.

use crate::Remarks;

/// The remark that marks such a history.
pub const REMARK: &str = "linearizability needs the times of calls and answers, and this history has none";

/// Whether these are the remarks on such a history.
pub fn is_marked(remarks: &Remarks) -> bool {
    remarks.gaps.lines.first().is_some_and(|(_, why)| why.as_deref() == Some(REMARK))
}
