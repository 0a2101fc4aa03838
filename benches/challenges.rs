//! Measures how long each solution in `tests/challenges` takes to judge, on one thread and on all cores.
//!
//! Run `cargo bench --bench challenges` in this folder. The method is in `docs/development/performance.md`.

mod common {
    #[expect(dead_code, reason = "it compares nothing")]
    pub mod turns;
}

use std::path::Path;
use std::time::Duration;

use common::turns::{keep_memory, row, time};
use lightcone_course::challenge::{SubmissionResult, WORKLOADS, submit};
use lightcone_course::scenes::{RunSpec, sandbox};

/// Number of times that each solution is submitted. The fastest time is reported.
const ROUNDS: usize = 3;

fn main() {
    keep_memory();
    for workload in &WORKLOADS {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/challenges").join(workload.name);
        let files = lightcone_pack::files::list_folder(folder)
            .expect("the solutions")
            .map(|file| file.expect("a file").path());
        let (right, wrong): (Vec<_>, Vec<_>) =
            files.map(|file| measure(&file)).partition(|it| it.1 == "right");
        for (all, what, bar) in [(right, "passes", "15 s"), (wrong, "is refuted, as the slowest", "2 s")] {
            let ([one, several], name) = all.into_iter().max().expect("a text");
            let times = format!("{:.2} s and {:.2} s", one.as_secs_f64(), several.as_secs_f64());
            row(&format!("`{}/{name}` {what}", workload.name), &times, &format!("at most {bar} in the page"));
        }
    }
}

fn measure(file: &Path) -> ([Duration; 2], String) {
    let name = file.file_stem().expect("a name").to_string_lossy().into_owned();
    let text = std::fs::read_to_string(file).expect("a text");
    let base = RunSpec::of(&sandbox::SCENE).with_program(&text).expect("a valid header");
    let once = |threads| {
        time(|| assert_eq!(matches!(submit(&base, threads), SubmissionResult::Passed(_)), name == "right"))
    };
    let times = [Some(1), None].map(|threads| (0..ROUNDS).map(|_| once(threads)).min().expect("a round"));
    (times, name)
}
