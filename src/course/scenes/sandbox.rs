//! A protocol that a learner wrote in Rust, run by the interpreter on every node.
//!
//! # What it does
//! The program defines a `Message`, a `Node` with its handlers, and assertions about all nodes. Its header
//! comments set the nodes, the delays and the length of the run. In the default program, a client asks a
//! server for three additions and repeats each request until it is confirmed.
//!
//! # The assumption it breaks
//! Whichever the learner's protocol makes. The default program assumes that a request arrives only once.
//!
//! # What to look for
//! The event at which an assertion fails, and the lost, late or duplicated message in its causal past.
//!
//! # Sources
//! L. Lamport, *Proving the Correctness of Multiprocess Programs* (1977), for safety and liveness, which
//! `always` and `at_end` check on one run.

pub mod calm;
mod checked;
pub(crate) mod code;
mod coverage;
mod faces;
mod fault_names;
mod header;
mod inputs;
mod interpreter;
pub(crate) mod isolated;
mod monitor;
pub mod node_count;
mod origin;
mod review;
mod sandbox_node;
mod source;
pub(crate) mod story;
mod traitors;
pub mod turns;
pub(crate) mod workload;

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, Seed, TrueTime};
use lightcone_engine::sim::{Engine, Limits, Member, NodeSpec, Role, Script, Topology};
use lightcone_exercises::SourceError;
use lightcone_exercises::sandbox::{Reply, Request, own_part};
use lightcone_exercises::workload::appended;
use lightcone_words::say;

pub use checked::checked_rows;
pub use coverage::Coverage;
pub use interpreter::{Interpreter, install};
pub use origin::{Origin, origin};
pub use review::Review;
pub(crate) use source::{CRASH_STOP, PARTITIONS, Source};
pub use story::{Ending, Sentence, Story, story, strip_assert_boilerplate};
pub use traitors::describe_faces;
pub(crate) use traitors::{ByzantineConfig, treason_for, with_treason};

use super::extras::{Entry, breach};
use super::{Claim, Dials, Evidence, Question, RunSpec, STEADY, Scene, Scope, Stage, Verdict};
pub(crate) use monitor::HANDLERS;
pub use monitor::is_stuck;
use monitor::{ALWAYS, AT_END};
use sandbox_node::{MS, SandboxNode};
use workload::referee::{LIVENESS_CLAIM, RULE};
pub use workload::referee::{awaits_workload_rules, provide_workload_rules};
use workload::workload_plan;

/// The source of the sandbox's default program.
pub const DEFAULT: &str = include_str!("sandbox/default.txt");

/// The ID of the scene.
pub const ID: &str = "sandbox";

const SEED: Seed = Seed(1);

/// The sandbox scene, which runs a learner's program on every node.
pub static SCENE: Scene = Scene {
    id: ID,
    number: "3.5",
    question: Question::Promised,
    title: say!("scene.sandbox"),
    effect: say!("scene.sandbox.effect"),
    doc: lightcone_engine::module_doc!("sandbox.rs"),
    epoch: None,
    seed: SEED,
    breaks: &["latency"],
    turns: STEADY,
    dials: &[],
    stage,
    claims: &[
        Claim {
            id: ALWAYS,
            says: say!("claim.sandbox.always"),
            scope: Scope::ThisRun,
            check: |run| Verdict::unless(halted_by(run, ALWAYS)),
        },
        Claim {
            id: AT_END,
            says: say!("claim.sandbox.at-end"),
            scope: Scope::ThisRun,
            check: |run| {
                Verdict::in_the_end(run.is_over && run.engine.halt().is_none(), halted_by(run, AT_END))
            },
        },
        Claim {
            id: HANDLERS,
            says: say!("claim.sandbox.handlers"),
            scope: Scope::ThisRun,
            check: |run| Verdict::unless(halted_by(run, HANDLERS)),
        },
    ],
    clock: "lamport",
    lanes: &[],
};

/// The sandbox scene for programs with a workload. It adds the workload's safety and liveness claims.
pub(super) static WITH_WORKLOAD: Scene = Scene {
    claims: &[
        SCENE.claims[0],
        SCENE.claims[1],
        SCENE.claims[2],
        Claim {
            id: RULE,
            says: say!("claim.sandbox.rule"),
            scope: Scope::ThisRun,
            check: |run| Verdict::unless(halted_by(run, RULE)),
        },
        Claim {
            id: LIVENESS_CLAIM,
            says: say!("claim.sandbox.owed"),
            scope: Scope::ThisRun,
            check: |run| {
                Verdict::in_the_end(
                    run.is_over && run.engine.halt().is_none(),
                    halted_by(run, LIVENESS_CLAIM),
                )
            },
        },
    ],
    ..SCENE
};

pub(super) static ENTRY: Entry = Entry { narration: story::lines, ..FEATURES };

/// The entry for the puzzles, which narrate nothing and so need not download that code.
pub(super) static WITHOUT_NARRATION: Entry = FEATURES;

const FEATURES: Entry = Entry {
    with_program: Some(RunSpec::with_program),
    cast: &[Member::new("Client", "Client"), Member::new("Server", "Server")],
    lesson: Some("paxos"),
    breaches: &[
        breach!("sandbox.always"),
        breach!("sandbox.at-end"),
        breach!("sandbox.handlers"),
        breach!("sandbox.rule"),
        breach!("sandbox.owed"),
    ],
    ..Entry::of(&SCENE)
};

fn halted_by(run: &Evidence<'_>, claim: &str) -> Option<EventId> {
    run.engine.halt().filter(|(_, halt)| halt.claim == claim).map(|(event, _)| event)
}

fn stage(dials: Dials<'_>) -> Stage {
    let source = source(dials);
    if let Some(workload) = source.workload {
        return workload::stage(source, workload, dials);
    }
    let node = |(place, name): (usize, &String)| {
        let mut node =
            NodeSpec::new(name, if name.starts_with("Client") { Role::Client } else { Role::Server });
        node.clock.offset_ns = source.skews.get(place).map_or(0, |skew| i64::from(*skew) * MS);
        node
    };
    let mut script = Script::default();
    script.verbatim().monitor(source.clone());
    if source.is_fifo {
        script.fifo();
    }
    if let Some(at) = source.calm {
        calm::schedule(&mut script, at, lightcone_faults::ALL);
    }
    Stage {
        nodes: source.nodes.iter().enumerate().map(node).collect(),
        topology: dials.routed(topology(&source)),
        script,
        horizon: TrueTime::ZERO + source.ends,
        stay_least: Duration::millis(20),
        limits: Limits::default(),
        spawn: Arc::new(move |_| Box::new(SandboxNode::new(Arc::clone(&source)))),
    }
}

/// Builds a full mesh with the delays of the program's header.
fn topology(source: &Source) -> Topology {
    let mut topology = Topology::mesh(source.nodes.len(), source.delay);
    for link in &source.links {
        topology.connect(*link);
    }
    topology
}

/// Returns the program of a sandbox run, adjusted for any override of the node count.
pub(crate) fn source(dials: Dials<'_>) -> Arc<Source> {
    let default = || Arc::new(Source::read(DEFAULT).expect("the default text has a valid header"));
    let source = dials.program.map_or_else(default, Arc::clone);
    node_count::enlarged(&source, dials.settings).map_or(source, Arc::new)
}

impl RunSpec {
    /// Returns the program's source code, or `None` if this is not a sandbox run.
    pub fn program(&self) -> Option<&str> {
        (self.scene.id == SCENE.id).then(|| self.program.as_ref().map_or(DEFAULT, |source| &source.text))
    }

    /// Replaces the program of a sandbox run. A run of any other scene is first replaced by the default
    /// sandbox run. Only the header comments are parsed, so no interpreter is needed; use [`check`] to
    /// validate the code.
    ///
    /// # Errors
    /// Fails if the source is too long or a header comment is invalid.
    #[doc(hidden)]
    pub fn with_program(self, text: &str) -> Result<Self, SourceError> {
        let mut run = if self.scene.id == SCENE.id { self } else { Self::of(&SCENE) };
        let source = Source::read(text)?;
        run.scene = if source.workload.is_some() { &WITH_WORKLOAD } else { &SCENE };
        // The calls and faults planned for one workload do not apply to a program without that workload.
        let name = |it: &workload::Workload| it.name;
        let is_submitted = run.settings().dials.keys().any(|dial| workload_plan::is_dial(dial));
        if is_submitted && run.workload().is_some_and(|old| Some(old.name) != source.workload.map(name)) {
            run = run.anew();
        }
        // The node count dial is hidden, so it must not override a header that lists different nodes.
        if node_count::is_set(&run) && run.program.as_ref().is_some_and(|old| old.nodes != source.nodes) {
            run = run.anew();
        }
        run.program = Some(Arc::new(source));
        Ok(run)
    }
}

/// Validates a program as a run would, checking its header, types, borrows and signatures.
///
/// # Errors
/// Returns the first error in the program.
pub fn check(text: &str) -> Result<(), SourceError> {
    let source = Source::read(text)?;
    match interpreter::ask(&source.text, &Request::Read { has_traitors: source.traitors.is_some() }) {
        Reply::Refused(failure) => Err(failure.mistake),
        _ => Ok(()),
    }
}

impl Source {
    /// Returns the labels of the variants of the program's `Message` enum.
    pub(crate) fn kinds(&self) -> Vec<String> {
        match interpreter::ask(&self.text, &Request::Kinds) {
            Reply::Kinds { labels, .. } => labels,
            _ => Vec::new(),
        }
    }

    /// Returns whether a `faults` line in the program's header explicitly lists the fault `id`.
    pub(crate) fn names_fault(&self, id: &str) -> bool {
        self.header.iter().any(|(key, _)| key == "faults") && self.faults.contains(&id)
    }
}

/// Returns the program's effective header lines as `(key, value)` pairs, or `None` if the header is invalid.
pub(crate) fn header(text: &str) -> Option<Vec<(String, String)>> {
    Some(Source::read(text).ok()?.header)
}

/// Returns the event at which a sandbox run failed, with the source line and error message.
pub fn failure(run: &Engine) -> Option<(EventId, SourceError)> {
    let (event, halt) = run.halt()?;
    let what = halt.label.split_once(": ").filter(|_| halt.line > 0).map_or(&*halt.label, |(_, what)| what);
    let what = if [RULE, LIVENESS_CLAIM].contains(&halt.claim) { &halt.sentence } else { what };
    Some((event, SourceError { line: halt.line, column: 1, what: what.to_owned(), help: String::new() }))
}

/// Converts a program into a file that `rustc` can compile, by appending `Net` and, if needed, an empty
/// `main`. The sandbox also accepts the result.
pub fn standalone(text: &str) -> String {
    let text = own_part(text).trim_end();
    [text, "\n\n", &appended(text), if text.contains("fn main(") { "" } else { "\nfn main() {}\n" }].concat()
}
