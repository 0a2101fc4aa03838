//! Measures single-threaded consistency checking, from parsing to verdict, on the histories in
//! `tests/histories` and on generated ones.
//!
//! Run `cargo bench --bench histories` in this folder. The method is in `docs/development/performance.md`.

mod common {
    pub mod histories;
    #[expect(dead_code, reason = "two things that take turns are another benchmark's")]
    pub mod turns;
}

use common::histories::{Shape, Workload};
use common::turns::{row, time};
use lightcone_analysis::history::{Budget, Checker, History, Level};
use lightcone_formats::Options;
use lightcone_import::import;

/// Number of repetitions of each measurement. The fastest is reported.
const ROUNDS: usize = 10;

/// An operation on a parsed history whose run time is measured.
type Judge<'a> = &'a dyn Fn(&History) -> usize;

fn read(text: &[u8]) -> History {
    History::of(&import(text, &Options::default()).expect("a history").executions[0].trace)
}

/// Runs `work` repeatedly and returns its fastest time in milliseconds.
fn fastest<T>(work: impl Fn() -> T) -> f64 {
    (0..ROUNDS).map(|_| time(&work)).min().unwrap_or_default().as_secs_f64() * 1e3
}

/// Returns the milliseconds needed to parse a history and check only linearizability, as `check --only` does.
fn only(text: &str, is_stale: bool) -> f64 {
    fastest(|| {
        let history = read(text.as_bytes());
        let verdict =
            Checker::new(&history).verdict(Level::Linearizable, &mut Budget::new(Budget::MAX_VERDICT));
        assert_eq!((verdict.is_kept(), verdict.is_broken()), (!is_stale, is_stale));
    })
}

fn generated() {
    for (workload, name) in [
        (Workload::Unique, "unique values"),
        (Workload::FewValues, "five values"),
        (Workload::Appends, "appends"),
    ] {
        let long = Shape { workload, operations: 10_000, clients: 5, keys: 1 }.history(true);
        row(
            &format!("10,000 operations, {name}, broken"),
            &format!("{:.1} ms", only(&long, true)),
            "1,000 ms",
        );
        if workload == Workload::Unique {
            let took = only(&format!("[{}]", long.replace('\n', " ")), true);
            row("the same on one line", &format!("{took:.1} ms"), "1,000 ms");
        }
        let wide = Shape { workload, operations: 2_000, clients: 50, keys: 10 };
        let [good, stale] = [false, true].map(|is_stale| only(&wide.history(is_stale), is_stale));
        row(&format!("50 clients, 10 keys, {name}, good"), &format!("{good:.1} ms"), "");
        row("the same with one stale read", &format!("{stale:.1} ms"), "its twin + 100 ms");
    }
}

fn main() {
    recorded();
    generated();
}

fn recorded() {
    for folder in ["etcd", "kv"] {
        let path = format!("{}/../tests/histories/{folder}", env!("CARGO_MANIFEST_DIR"));
        let files = lightcone_pack::files::list_folder(path).expect("the histories");
        let texts: Vec<Vec<u8>> =
            files.map(|file| std::fs::read(file.expect("a file").path()).expect("its text")).collect();
        let ways: [(&str, Judge<'_>); 3] = [
            ("read", &|history| history.operations().len()),
            ("linearizable or not", &|history| usize::from(history.judge(Level::Linearizable).is_kept())),
            ("all levels", &|history| history.judge_all().len()),
        ];
        for (what, judge) in ways {
            let min = fastest(|| texts.iter().map(|text| judge(&read(text))).sum::<usize>());
            let bar = if folder == "etcd" { "100 ms" } else { "" };
            let took = format!("{min:.1} ms");
            row(&format!("{folder}, {} histories, {what}", texts.len()), &took, bar);
        }
    }
}
