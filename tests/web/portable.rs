//! Tests values that must be equal natively and in the browser. Each test runs on both platforms with the
//! same expected value.
//!
//! Runs are deterministic, so a link created in a browser must reproduce its run on the command line.

use lightcone_course::challenge::{self, SubmissionResult};
use lightcone_engine::base::{Cause, Chance, NodeId, Seed};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test;

/// Hashes 100,000 exponential and Pareto samples. Logarithms and powers are the likeliest to differ between
/// native code and WebAssembly: the standard library's differ on 3 to 10 % of inputs.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn random_distributions_are_bit_identical_natively_and_in_wasm() {
    let chance = Chance::new(Seed(7), "portable");
    let fold = (0..50_000).fold(0_u64, |fold, nth| {
        let mut draw = chance.draw("test", Cause { from: NodeId(0), to: NodeId(1), nth, copy: 0, hop: 0 });
        let (light, heavy) = (draw.exponential(1 << 50), draw.pareto(1 << 30, 1_300, 1 << 60));
        (fold.rotate_left(7) ^ light).wrapping_mul(0x0100_0000_01b3).wrapping_add(heavy)
    });
    assert_eq!(fold, 10_461_565_890_430_930_315);
}

/// Judges sample challenge solutions, and compares the outcomes with the same golden file on both platforms.
/// They must agree, because a solution that passed in the browser is later graded on the command line.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test, ignore = "slow")]
fn submission_has_the_same_outcome_natively_and_in_wasm() {
    crate::install_interpreter();
    let texts = [
        include_str!("../challenges/once/right.txt"),
        include_str!("../challenges/chat/right.txt"),
        include_str!("../challenges/counter/wrong-no-disk.txt"),
        include_str!("../challenges/register/wrong-no-disk.txt"),
        include_str!("../challenges/cas/wrong-leader-reads-alone.txt"),
    ];
    let outcomes = texts.map(|text| match challenge::submit(&crate::texts::spec(text), Some(1)) {
        SubmissionResult::Passed(pass) => pass.score.to_string(),
        SubmissionResult::Failed(failure) => {
            let mut engine = failure.run.start();
            while engine.step().is_ok() {}
            format!("run {}, {}", failure.number, engine.trace().hash().short())
        }
    });
    let told = outcomes.join("\n") + "\n";
    #[cfg(not(target_arch = "wasm32"))]
    expect_test::expect_file!["../golden/workloads/portable.txt"].assert_eq(&told);
    #[cfg(target_arch = "wasm32")]
    assert_eq!(told, include_str!("../golden/workloads/portable.txt"));
}

/// Runs an algorithm in pseudocode whose timers are random, and compares it with the native tests' golden file.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn algorithm_has_the_same_run_natively_and_in_wasm() {
    use lightcone_course::protocols::{algorithm, catalogue};

    for (name, text) in catalogue::TEXTS {
        let protocol = algorithm::read(text).expect("a valid text");
        let hash = protocol.outcome(&protocol.run.spec).engine().trace().hash().short();
        assert!(
            include_str!("../golden/algorithms.txt").contains(&format!("{name} {hash} ")),
            "{name} {hash}"
        );
    }
}
