//! Finds the node that is responsible for a failed `at_end` check.
//!
//! If the failing assertion read only one node, that node is responsible. Otherwise it is one of the last two
//! nodes read, provided that the failure moves with its state when it is swapped with another node. This
//! holds for a loop that stops at a bad node, but not for a sum or a comparison of two fixed nodes.

use lightcone_interpreter::{Program, Value};

use super::protocol::Function;

/// Returns the index of the node that makes `check` fail, or `None` if the check passes or no single node is
/// responsible. Each of `args` is a list with one element per node.
pub(super) fn find(program: &Program, check: Function, args: &[Value]) -> Option<u16> {
    let fail_swapped = |one: u16, other: u16| {
        let mut args = args.to_vec();
        for arg in &mut args {
            if let Value::List(items) = arg {
                items.swap(one.into(), other.into());
            }
        }
        program.reads_before_failure(check.path, &mut args)
    };
    let nodes = u16::try_from(args[0].parts().len()).ok().filter(|nodes| *nodes > 0)?;
    let (line, read) = fail_swapped(0, 0)?;
    if let [only, None] = read {
        return only;
    }
    (0..read.len()).find_map(|nth| {
        let follows = |node: u16, other: u16| {
            other != node
                && fail_swapped(node, other).is_some_and(|(at, read)| at == line && read[nth] == Some(other))
        };
        read[nth].filter(|node| (0..nodes).any(|other| follows(*node, other)))
    })
}
