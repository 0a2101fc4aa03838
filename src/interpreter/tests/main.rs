//! Differential tests against `rustc`. Each input file is both compiled into this test and interpreted.
//! Results must be identical for the same arguments, including panics and their messages.
//!
//! These tests link the optimised library, because its call depth limit assumes the stack usage of optimised
//! code.

#![cfg(not(target_arch = "wasm32"))]
#![allow(unreachable_pub, reason = "a binary exports nothing")]

mod coverage;
mod differences;
mod fuzz;
#[expect(clippy::all, clippy::iter_over_hash_type, reason = "written as learners write")]
mod hashes;
mod limits;
#[expect(clippy::all, clippy::cloned_instead_of_copied, reason = "written as learners write")]
mod lists;
#[expect(clippy::all, clippy::pedantic, reason = "written as learners write")]
mod measures;
mod newer;
mod numbers;
#[expect(clippy::all, clippy::pedantic, reason = "written as learners write")]
mod orders;
mod printing;
#[expect(clippy::all, reason = "written as learners write")]
mod shapes;
#[path = "../../../tests/sweeps/size.rs"]
mod size;
#[expect(clippy::all, clippy::pedantic, reason = "written as learners write")]
mod texts;
mod valid;
#[expect(clippy::all, clippy::cloned_instead_of_copied, reason = "written as learners write")]
mod walks;

use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe, catch_unwind};
use std::sync::Once;

use lightcone_interpreter::{Program, Recorder, Value};

type Function = fn(u64, u64) -> Vec<u64>;

/// A function's return value or its panic message.
type Answer = Result<Vec<u64>, String>;

thread_local! {
    /// Whether to suppress panic messages. Set while the compiled version of a function under test runs.
    static IS_QUIET: Cell<bool> = const { Cell::new(false) };
}

fn compiled(function: Function, a: u64, b: u64) -> Answer {
    IS_QUIET.set(true);
    let done = catch_unwind(AssertUnwindSafe(|| function(a, b)));
    IS_QUIET.set(false);
    done.map_err(|panic| {
        let words = panic.downcast_ref::<String>().cloned();
        words.or_else(|| panic.downcast_ref::<&str>().map(ToString::to_string)).unwrap_or_default()
    })
}

fn interpreted(program: &Program, name: &str, a: u64, b: u64) -> Answer {
    match program.call(name, None, &mut [Value::Int(a.into()), Value::Int(b.into())]) {
        Ok(value) => Ok(value.parts().iter().map(|part| part.number().expect("a number")).collect()),
        Err(fault) => Err(fault.what),
    }
}

fn check(text: &str, functions: &[(&str, Function)]) {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let shown = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            if !IS_QUIET.get() {
                shown(info);
            }
        }));
    });
    let program = Program::read(text).unwrap_or_else(|fault| panic!("{}", fault.show(text)));
    program.demand("").expect("nothing is demanded");
    let recorder = Recorder::read(text).expect("it was read before");
    for (name, _) in functions {
        for args in [[0, 1], [3, 2], [9, 16]] {
            coverage::assert_same_call(&program, &recorder, name, &args.map(Value::Int));
        }
    }
    let values =
        [0, 1, 2, 3, 4, 5, 7, 8, 9, 16, 31, 63, 64, 100, 255, 256, u64::MAX / 2, u64::MAX - 1, u64::MAX];
    let mut different = Vec::new();
    for (name, function) in functions {
        for a in values {
            for b in values {
                let (one, other) = (compiled(*function, a, b), interpreted(&program, name, a, b));
                if one != other && different.len() < 20 {
                    different.push(format!("{name}({a}, {b}): compiled {one:?}, interpreted {other:?}"));
                }
            }
        }
    }
    assert!(different.is_empty(), "\n{}", different.join("\n"));
}

macro_rules! agree {
    ($($file:ident: $($function:ident)*;)*) => {
        $(#[test]
        fn $file() {
            let functions: &[(&str, Function)] = &[$((stringify!($function), $file::$function)),*];
            check(include_str!(concat!(stringify!($file), ".rs")), functions);
        })*
    };
}

agree! {
    texts: built searched keyed formatted converted sliced;
    measures: floats powers singles durations backoff;
    orders: written partial heaps ranged;
    hashes: walked entries captures merged;
    numbers: signs kinds wrapped checked shifts casts methods inferred named shadowed signed conversions constants bits;
    lists: late build change cut sorted queues maps sets slices from_lent copies compared nested panics arrays measured kept hashed early;
    walks: chains closures folds flats searched ends captured moved lazily loops labels sums peeked collected functions given spread ranges visited lent parted late wide;
    shapes: structs enums patterns guards options results lent ordered generics traits tuples defaults recursion boxes within based rests told within_one tried given_by_trait;
}

/// Checks the error for each program in `refused.txt`. Invalid Rust must get the same message as from
/// `rustc`, and an unsupported feature must be named. In that file, `→` introduces the expected help text.
#[test]
#[ignore = "slow"]
fn compile_errors_for_invalid_programs_match_the_recorded_messages() {
    let mut different = Vec::new();
    for part in include_str!("refused.txt").split("//// ").skip(1) {
        let (expected, text) = part.split_once('\n').expect("the words have a line");
        let told = Program::read(text).map_or_else(
            |fault| {
                if expected.contains(" → ") {
                    format!("{fault} → {}", fault.help)
                } else {
                    fault.to_string()
                }
            },
            |_| "accepted".to_owned(),
        );
        if told != expected {
            different.push(format!("expected {expected}\n   found {told}\n{text}"));
        }
    }
    assert!(different.is_empty(), "\n{}", different.join("\n"));
}
