//! Tests that the flags of `.cargo/optimised.toml` keep the project's own run-time checks.

use std::hint::black_box;

#[test]
#[should_panic(expected = "is checked")]
fn tests_run_with_debug_assertions() {
    debug_assert!(black_box(false), "is checked");
}

#[test]
#[should_panic(expected = "attempt to add with overflow")]
fn tests_run_with_overflow_checks() {
    black_box(black_box(u8::MAX) + 1);
}
