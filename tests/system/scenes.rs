//! Tests of the scenes: the consistency of the catalogue, the verdicts of each scene's claims at its default
//! seed, and the golden runs. `tests/sweeps/claims.rs` checks the claims with many seeds.
//!
//! `UPDATE_EXPECT=1 cargo test --test system -- --include-ignored scenes` rewrites the golden files.
//! Review the resulting diff.

mod audit;
mod boards;
mod calls;
mod card_rows;
mod clocks;
mod delivery_order;
mod fallacies;
mod load;
mod notes;
mod phone_call;
mod protocol_cards;
mod silence;
mod stopwatch;
mod stores;

use std::assert_matches;
use std::collections::BTreeSet;
use std::fmt::Write as _;

use expect_test::expect_file;
use lightcone_analysis::Causality;
use lightcone_course::scenes::history::local_history;
use lightcone_course::scenes::{self, RunSpec, Scene, Verdict};
use lightcone_engine::base::{Doc, Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Act, Action, Ended, Engine, EventKind, NodeStatus, Settings, Tape, Trace};
use lightcone_faults as faults;

/// Maximum number of a run's events that are listed in its golden file.
const GOLDEN_EVENTS: usize = 60;

/// Runs a scene to its end. `dials` sets parameters of the scene or of faults, as (`owner.dial`, value)
/// pairs.
fn run(scene: &str, seed: Option<u64>, dials: &[(&str, i64)]) -> (RunSpec, Engine) {
    let settings = Settings {
        dials: dials.iter().map(|(name, value)| ((*name).to_owned(), *value)).collect(),
        ..Settings::default()
    };
    finish(RunSpec::new(scene, seed.map(Seed), settings, Tape::default()).expect("settings that fit"))
}

fn finish(spec: RunSpec) -> (RunSpec, Engine) {
    let mut engine = spec.start();
    let ended = loop {
        if let Err(ended) = engine.step() {
            break ended;
        }
    };
    assert_matches!(ended, Ended::Idle | Ended::Horizon, "{}: {ended}", spec.scene.id);
    (spec, engine)
}

/// Returns the final verdicts of the scene's claims, one character each: `+` for holds, `-` for violated and
/// `?` for undecided.
fn verdicts((spec, engine): &(RunSpec, Engine)) -> String {
    let sign = |verdict| match verdict {
        Verdict::Holds => '+',
        Verdict::Broken(_) => '-',
        Verdict::Undecided => '?',
    };
    spec.findings(engine, true).into_iter().map(|finding| sign(finding.verdict)).collect()
}

#[test]
fn scenes_are_sorted_by_topic() {
    assert!(scenes::ALL.is_sorted_by_key(|scene| scene.question), "a group's scenes stand together");
}

#[test]
fn every_scene_has_valid_metadata() {
    for scene in scenes::ALL {
        let id = scene.id;
        assert!(
            std::ptr::eq(scenes::find(id).expect("it is in the catalogue"), *scene),
            "{id} is twice there"
        );
        let doc = Doc::parse(scene.doc);
        let headings: Vec<&str> = doc.sections.iter().map(|(heading, _)| heading.as_str()).collect();
        assert_eq!(
            headings,
            ["What it does", "The assumption it breaks", "What to look for", "Sources"],
            "{id}"
        );
        assert!(lightcone_engine::clocks::find(scene.clock).is_some(), "{id}: clock {}", scene.clock);
        assert!(scene.breaks.iter().all(|fault| faults::find(fault).is_some()), "{id}: {:?}", scene.breaks);
        assert!(scene.lanes.iter().all(|lane| scene.node_named(lane).is_some()), "{id}: {:?}", scene.lanes);
        let claims = scene.claim_ids();
        assert_eq!(claims.iter().collect::<BTreeSet<_>>().len(), claims.len(), "{id}: {claims:?}");
        let own = scene.dials.iter().map(|dial| (format!("{id}.{}", dial.id), dial.default));
        let turned = scene.turns.iter().map(|(name, value)| ((*name).to_owned(), *value));
        let dials = own.chain(turned).collect();
        let settings = Settings { dials, ..Settings::default() };
        RunSpec::new(id, None, settings, Tape::default()).expect("dials and turns that fit");
    }
}

#[test]
fn every_scene_builds_with_extreme_parameter_values() {
    for scene in scenes::ALL {
        for dial in scene.dials {
            let choices = 0..dial.choices.len() as i64;
            for value in [dial.least, dial.most].into_iter().chain(choices) {
                let dials = [(format!("{}.{}", scene.id, dial.id), value)].into();
                let settings = Settings { dials, ..Settings::default() };
                let spec =
                    RunSpec::new(scene.id, None, settings, Tape::default()).expect("a value of the dial");
                let stage = (scene.stage)(spec.dials());
                assert_eq!(stage.nodes.len(), stage.topology.places.len(), "{} {}", scene.id, dial.id);
            }
        }
    }
}

#[test]
fn default_runs_match_their_golden_files() {
    for scene in scenes::ALL {
        let (_, engine) = finish(RunSpec::of(scene));
        let path = format!("{}/tests/golden/{}.txt", env!("CARGO_MANIFEST_DIR"), scene.id);
        expect_file![path].assert_eq(&shown(scene, engine.trace()));
    }
}

#[test]
fn two_sends_are_concurrent_if_each_happens_before_the_other_message_arrives() {
    assert_eq!(verdicts(&run("crossed-letters", None, &[])), "++++++++");
    // The one-way latency is 40 ms plus up to 1 ms of jitter, so a letter written 39 ms later is sent before
    // the first arrives.
    let later = |by: i64| run("crossed-letters", None, &[("crossed-letters.later", by)]);
    assert_eq!(verdicts(&later(39_000_000)), "++++++++");
    assert_eq!(verdicts(&later(42_000_000)), "---+++-+");
    assert_eq!(verdicts(&later(0)), "++++++++", "at one instant");
    let settings = Settings { assume: [("latency".to_owned(), true)].into(), ..Settings::default() };
    let held = RunSpec::new("crossed-letters", None, settings, Tape::default()).expect("there is latency");
    assert_eq!(verdicts(&finish(held)), "---+++-+", "without latency nothing crosses");
}

/// Formats a run for its golden file: the first events, the event and message counts, and the trace hash.
fn shown(scene: &Scene, trace: &Trace) -> String {
    let mut text = format!("{} · seed {}\n\n", scene.id, scene.seed.0);
    for event in trace.events().take(GOLDEN_EVENTS) {
        writeln!(text, "{}", line(trace, event)).expect("a string takes all");
    }
    let (events, messages) = (trace.len(), trace.messages());
    write!(text, "\n{events} events, {messages} messages\n{}\n", trace.hash()).expect("a string takes all");
    text
}

fn line(trace: &Trace, event: EventId) -> String {
    let other = trace.message(event).map(|message| match trace.kind(event) {
        EventKind::Send => format!(" {message} → {}", trace.name(trace.receiver(message))),
        _ => format!(" {message} ← {}", trace.name(trace.sender(message))),
    });
    format!(
        "{event} {} {} {} {}{}",
        trace.at(event),
        trace.name(trace.node(event)),
        trace.kind(event).name(),
        trace.label(event),
        other.unwrap_or_default()
    )
}

#[test]
fn every_exhaustive_search_states_its_bounds() {
    for search in scenes::CATALOGUE.iter().filter_map(|entry| entry.every_order) {
        assert!(!search.within.trim().is_empty(), "{}", search.scene);
    }
}
