//! A conditional write: a command is executed only if the satellite is in the state that its sender expected.
//!
//! The number of burns so far serves as the version in a compare-and-set. A duplicate or late command finds a
//! different version, and has no effect. Must not depend on how a command is executed.
//!
//! # Sources
//! Compare and swap: M. Herlihy, *Wait-Free Synchronization* (1991). Preconditions on a version: RFC 9110,
//! section 13.1.1.

/// Checks a command's precondition. Commands are numbered from 1, so command `key` may run only if the number
/// of thruster firings so far, `burns`, is `key - 1`.
pub(super) const fn holds(burns: u32, key: u32) -> bool {
    burns == key.saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn conditional_write_ignores_duplicate_and_out_of_order_commands() {
        let mut burns = 0;
        let carried_out: Vec<u32> = [1, 1, 3, 2, 1, 2, 3, 3]
            .into_iter()
            .filter(|&key| {
                let is_due = holds(burns, key);
                burns += u32::from(is_due);
                is_due
            })
            .collect();
        assert_eq!(carried_out, [1, 2, 3]);
    }
}
