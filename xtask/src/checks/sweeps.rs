//! The long native runs, which a plain `cargo test` leaves out: `tests/sweeps`, and the ignored unit tests.

use super::native::{SWEEPS, cargo_test};
use super::parts::Size;
use super::report::counted;
use crate::Done;
use crate::counts::Counts;

/// The tests that submit the challenges' programs. In the full size they take as long as all others, and are a part of their own.
const CHALLENGES: &str = "challenges::";

/// All of them in the small size, and in the full size all but [`challenges`].
pub fn common(size: Size) -> Done<Counts> {
    let skipped: &[&str] = if size == Size::All { &["--skip", CHALLENGES] } else { &[] };
    Ok(run(&["--test", SWEEPS], skipped, size)? + run(&["--tests"], &["--ignored"], size)?)
}

/// The submissions of the challenges' programs.
pub fn challenges(size: Size) -> Done<Counts> {
    run(&["--test", SWEEPS], &[CHALLENGES], size)
}

fn run(targets: &[&str], filter: &[&str], size: Size) -> Done<Counts> {
    let mut cargo = cargo_test();
    cargo.arg("--no-fail-fast").args(targets).arg("--").args(filter).envs([size.variable()]);
    counted(&mut cargo, Counts::read_filtered_cargo)
}
