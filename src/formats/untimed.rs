//! Marks untimed histories, which specify only the order within each process. In their traces, the order of
//! events on different lanes is meaningless.

use crate::Remarks;

/// The diagnostic that marks a history as having no timing information.
pub const REMARK: &str = "linearizability needs the times of calls and answers, and this history has none";

/// Returns whether the import diagnostics mark the history as having no timing information.
pub fn is_marked(remarks: &Remarks) -> bool {
    remarks.gaps.lines.first().is_some_and(|(_, why)| why.as_deref() == Some(REMARK))
}
