//! Counts simulated steps for the limits in `tests/budget.txt`. Only the optimised build of the tests has this
//! module.

use std::cell::Cell;
use std::io::Write as _;
use std::{env, fs, thread};

/// A thread's count, which is appended to the file in `LIGHTCONE_STEPS` when the thread ends.
struct Count {
    /// The thread's name. The test harness names a thread after its test.
    name: String,
    steps: Cell<u64>,
}

thread_local! {
    static COUNT: Count =
        Count { name: thread::current().name().unwrap_or("threads of a search").to_owned(), steps: Cell::new(0) };
}

/// Counts one step.
pub(super) fn add() {
    COUNT.with(|count| count.steps.update(|steps| steps + 1));
}

impl Drop for Count {
    fn drop(&mut self) {
        let Some(path) = env::var_os("LIGHTCONE_STEPS") else { return };
        let line = format!("{}\t{}\n", self.name, self.steps.get());
        // xtask creates the file, and fails if it stays empty.
        let file = fs::File::options().append(true).open(path);
        let _reported_by_xtask = file.and_then(|mut file| file.write_all(line.as_bytes()));
    }
}
