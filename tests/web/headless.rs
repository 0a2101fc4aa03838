//! Every scene, fault, clock and program of the sandbox, and the class for scripts, without a page: each a test of its own in the browser, equal
//! to its native run over several seeds.
//!
//! `tests/golden/headless.txt` has a line for each, with the hashes of the native runs. It is written from the catalogues by
//! `UPDATE_EXPECT=1 cargo test --test web`, and the native test here fails when it is not what they give.
//!
//! `own_scene.rs` does the same for a scene outside the catalogue.

use lightcone::analysis::fold;
use lightcone::base::Seed;
use lightcone::scenes::RunSpec;
use lightcone::sim::{Engine, Settings, Tape};
use sha2::{Digest as _, Sha256};

#[cfg(target_arch = "wasm32")]
use lightcone::web::script as api;

/// The seeds of each run.
const SEEDS: std::ops::Range<u64> = 0..3;

/// The scene in which faults and clocks are tried: each of them has something to do in it.
const SCENE: &str = "telemetry";

/// How many turns of it are taken.
const TURNS: u32 = 1_500;

/// A scene at a seed, as far as it goes or for so many turns.
fn run(scene: &str, seed: u64, settings: Settings, turns: u32) -> Engine {
    let spec = RunSpec::new(scene, Some(Seed(seed)), settings, Tape::default());
    take_turns(&spec.expect("a scene and its settings"), turns)
}

fn take_turns(spec: &RunSpec, turns: u32) -> Engine {
    crate::install_interpreter();
    let mut engine = spec.start();
    let mut taken = 0;
    while taken < turns && engine.step().is_ok() {
        taken += 1;
    }
    engine
}

/// The beginnings of the trace hashes of all seeds.
fn hashes(of: impl Fn(u64) -> String) -> String {
    SEEDS.map(|seed| of(seed)[..16].to_owned()).collect::<Vec<_>>().join(" ")
}

fn scene(id: &str) -> String {
    hashes(|seed| run(id, seed, Settings::default(), u32::MAX).trace().hash().to_string())
}

/// A program of the sandbox under faults.
fn program(text: &str) -> String {
    hashes(|seed| {
        let mut run = crate::texts::stormy(text);
        run.seed = Seed(seed);
        take_turns(&run, u32::MAX).trace().hash().to_string()
    })
}

/// Every version of a lesson's programs.
fn lesson(markdown: &str) -> String {
    crate::install_interpreter();
    crate::texts::of_lesson(markdown).iter().map(|text| program(text)).collect::<Vec<_>>().join(", ")
}

/// A fault alone is let in: all others are held off.
fn fault(id: &str) -> String {
    let assume = lightcone::faults::ALL.iter().map(|fault| (fault.id.to_owned(), fault.id != id)).collect();
    let settings = Settings { assume, ..Settings::default() };
    hashes(|seed| run(SCENE, seed, settings.clone(), TURNS).trace().hash().to_string())
}

/// What a clock shows beside each event.
fn clock(id: &str) -> String {
    let clock = lightcone::clocks::find(id).expect("a clock");
    hashes(|seed| {
        let engine = run(SCENE, seed, Settings::default(), TURNS);
        let mut sum = Sha256::new();
        for stamps in fold::run_all(engine.trace()) {
            sum.update((clock.label)(&stamps.as_clocks()));
        }
        sum.finalize().iter().map(|byte| format!("{byte:02x}")).collect()
    })
}

/// The run of a scene as a course page's script drives it.
fn script(id: &str) -> String {
    #[cfg(target_arch = "wasm32")]
    return hashes(|seed| {
        let run = api::Lightcone::new(&id.into(), Some(seed.to_string().into()), None);
        let mut run = run.expect("a scene");
        while run.step(Some(1_000.0)).ok() == Some(1_000) {}
        run.trace_hash()
    });
    #[cfg(not(target_arch = "wasm32"))]
    scene(id)
}

/// Makes a test of each line of the list.
#[cfg(target_arch = "wasm32")]
macro_rules! each {
    ($($name:ident = $what:ident($id:expr) $hashes:literal;)*) => {
        $(
            #[wasm_bindgen_test::wasm_bindgen_test]
            fn $name() {
                assert_eq!($what($id), $hashes, "not what the native program gives");
            }
        )*
    };
}
#[cfg(target_arch = "wasm32")]
include!("../golden/headless.txt");

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use super::*;
    use lightcone::{clocks, faults, scenes};

    #[test]
    fn the_list_is_that_of_the_catalogues_and_their_runs() {
        let mut list = "// Written by `UPDATE_EXPECT=1 cargo test --test web`.\neach! {\n".to_owned();
        let mut add = |what: &str, id: &str, hashes: String| {
            let name = id.replace('-', "_");
            list += &format!("    {what}_{name} = {what}(\"{id}\") \"{hashes}\";\n");
        };
        for scene in scenes::ALL {
            add("scene", scene.id, super::scene(scene.id));
        }
        let without = fault("none");
        for entry in faults::ALL {
            let with = fault(entry.id);
            assert_ne!(with, without, "{} has nothing to do in {SCENE}", entry.id);
            add("fault", entry.id, with);
        }
        for entry in clocks::ALL {
            add("clock", entry.id, clock(entry.id));
        }
        add("script", scenes::OPENING.id, script(scenes::OPENING.id));
        let mut add_file = |what: &str, path: &str, hashes: String| {
            let name = path.replace(['-', '/', '.'], "_");
            list += &format!("    {name} = {what}(include_str!(\"../../{path}\")) \"{hashes}\";\n");
        };
        for path in [
            "examples/lock.txt",
            "src/course/scenes/sandbox/default.txt",
            "tests/system/sandbox/detector.txt",
            "tests/system/sandbox/floats.txt",
        ] {
            add_file("program", path, program(&std::fs::read_to_string(path).expect("a program")));
        }
        for (path, markdown) in crate::texts::lessons() {
            add_file("lesson", &path, lesson(&markdown));
        }
        list += "}\n";
        expect_test::expect_file!["../golden/headless.txt"].assert_eq(&list);
    }
}
