//! What reading a log costs, compared with an ordinary log of the same size.
//!
//! The work is done inside `regex`, `memchr` and `serde_json`, which have no counters. So the measure is the thread's
//! processor time, which leaves out waiting for a core, divided by that for an ordinary log, which cancels the speed of
//! the machine and of the build.

use std::sync::LazyLock;

use cpu_time::ThreadTime;
use lightcone::formats::{Options, import};

/// How many times the cost of an ordinary log of the same size any input may have. The dearest that is linear, one
/// line of 100,000 clocks, costs about 25 times as much.
pub const MAX_FACTOR: f64 = 100.0;

/// Inputs count as at least this large, since compiling an expression has a cost of its own.
const MIN_BYTES: usize = 256 << 10;

/// Seconds of processor time for one byte of an ordinary log.
static UNIT: LazyLock<f64> = LazyLock::new(|| {
    let pair = |nth| format!("a {{\"a\":{nth}}}\nsends\nb {{\"a\":{nth},\"b\":{nth}}}\nreceives\n");
    let log: String = (1..=10_000).map(pair).collect();
    let start = ThreadTime::now();
    assert_eq!(import(log.as_bytes(), &Options::default()).expect("a log").executions[0].trace.len(), 20_000);
    start.elapsed().as_secs_f64() / log.len() as f64
});

/// Does `work` on an input of this size, and fails if it costs far more than an ordinary log of that size.
pub fn bounded<T>(bytes: usize, work: impl FnOnce() -> T) -> T {
    let (done, factor) = measured(bytes.max(MIN_BYTES), work);
    assert!(factor <= MAX_FACTOR, "{bytes} bytes cost {factor:.0} times as much as an ordinary log");
    done
}

/// The result of `work`, and its cost divided by that of an ordinary log of this size.
pub fn measured<T>(bytes: usize, work: impl FnOnce() -> T) -> (T, f64) {
    let ordinary = *UNIT * bytes as f64;
    let start = ThreadTime::now();
    (work(), start.elapsed().as_secs_f64() / ordinary)
}
