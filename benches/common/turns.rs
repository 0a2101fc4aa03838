//! Timing helpers. Compared workloads run alternately, so that background load affects both equally.

use std::time::Duration;

/// Number of times that each of two compared workloads is timed.
const ROUNDS: usize = 60;

/// Makes the allocator retain freed memory, so that benchmarks do not measure the cost of fresh pages. That
/// cost exceeds the measured work and depends on allocation sizes.
///
/// Freeing one large block is enough, because glibc returns memory to the system only beyond twice the
/// largest block ever freed.
pub fn keep_memory() {
    drop(std::hint::black_box(vec![1_u8; 31 << 20]));
}

/// Measures how long `work` takes.
#[expect(clippy::disallowed_types, reason = "to measure time is what a benchmark is for")]
pub fn time<T>(work: impl FnOnce() -> T) -> Duration {
    let start = std::time::Instant::now();
    std::hint::black_box(work());
    start.elapsed()
}

/// Times two workloads and prints the ratio `it / base` as a Markdown table row.
///
/// Uses the fastest round of each. On a shared machine, the mean and even the median mostly reflect other
/// load, whereas an undisturbed round is reproducible.
pub fn compare<A, B>(what: &str, bar: &str, mut base: impl FnMut() -> A, mut it: impl FnMut() -> B) {
    let (mut base_least, mut it_least) = (Duration::MAX, Duration::MAX);
    for _ in 0..ROUNDS {
        base_least = base_least.min(time(&mut base));
        it_least = it_least.min(time(&mut it));
    }
    row(what, &format!("{:.2}", it_least.as_secs_f64() / base_least.as_secs_f64()), bar);
}

/// Prints a row of a Markdown table.
#[expect(clippy::print_stdout, reason = "it is what a benchmark is for")]
pub fn row(what: &str, measured: &str, bar: &str) {
    println!("| {what} | {measured} | {bar} |");
}
