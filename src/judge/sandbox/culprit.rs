//! Finds the node that a failed `at_end` is about.
//!
//! If the failing assertion read one node, it is that one. Otherwise it is one of the last two that were read, provided that the
//! failure follows its state when two nodes are swapped. That holds for a loop that stops at a bad node, and not for a sum or a
//! comparison of two fixed nodes.

use lightcone_interpreter::{Program, Value};

use super::protocol::Function;

/// `args` are those of the check, each with an item a node. `None` if the check passes, or its failure singles out no node.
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
