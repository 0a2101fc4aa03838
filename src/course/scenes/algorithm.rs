//! An algorithm in pseudocode, run on the simulator.
//!
//! # What it does
//! Each node follows the handlers of its role in a text that the run carries.
//!
//! # The assumption it breaks
//! None. Every message takes the text's usual delay, until the user or a search adds a fault.
//!
//! # What to look for
//! The properties that the text states.
//!
//! # Sources
//! C. Cachin, R. Guerraoui and L. Rodrigues, *Introduction to Reliable and Secure Distributed Programming* (2011), for
//! algorithms as event handlers.

use std::any::Any;
use std::fmt::Debug;
use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::late;
use lightcone_engine::sim::{
    Context, Dial, Incoming, Limits, NodeSpec, Program, Role, Routing, Script, Topology,
};
use lightcone_exercises::SourceError;
use lightcone_pseudocode::limits::MAX_BYTES;
use lightcone_pseudocode::{Algorithm, StrikeKind, VERSION};
use lightcone_words::say;

use super::catalogue::promises;
use super::extras::Entry;
use super::protocol_dials::OFF_OR_ON;
use super::{Dials, Evidence, RunSpec, Scene, Stage, Verdict, struck};

/// The ID of the scene, and of its entry in the Lab.
pub const ID: &str = "algorithm";

const PERCENT: i64 = 10_000;
const MILLISECOND: i64 = 1_000_000;

/// Maximum number of events in a run.
const MAX_EVENTS: usize = 20_000;

/// The scene that runs an algorithm. Links depend on its fault settings, so they belong to the language's version.
pub static SCENE: Scene = Scene {
    title: say!("scene.algorithm"),
    effect: say!("scene.algorithm.effect"),
    doc: lightcone_engine::module_doc!("algorithm.rs"),
    breaks: &["latency"],
    // The faults' defaults rarely affect a run of a few hundred milliseconds.
    turns: &[
        ("latency.jitter", 0),
        ("latency.tail", 0),
        ("reliable.loss", 15 * PERCENT),
        ("reliable.duplicate", 15 * PERCENT),
        ("reliable.lag", 40 * MILLISECOND),
        ("bandwidth.capacity", 2_000),
        ("secure.replay", 40 * PERCENT),
        ("topology.every", 60 * MILLISECOND),
        ("topology.ttl", 200 * MILLISECOND),
        ("administrator.window", 150 * MILLISECOND),
        ("administrator.maintenance", 40 * MILLISECOND),
        ("administrator.gap", 0),
        ("administrator.reach", 1),
        ("transport-cost.message", 2 * MILLISECOND),
    ],
    ..Scene::new(ID, stage)
};

pub(super) static ENTRY: Entry =
    Entry { lesson: Some("sandbox"), with_program: Some(with_stored_text), ..Entry::of(&SCENE) };

/// A text that has been checked. Runs hold it through this trait, so that only the code which reads one links the language.
pub(super) trait Text: Any + Debug + Send + Sync {
    /// Returns the text in the form that [`stored`] gives it.
    fn stored(&self) -> &str;

    fn stage(&self, struck: &[String]) -> Stage;
}

#[derive(Debug)]
struct Checked {
    stored: String,
    algorithm: Arc<Algorithm>,
}

impl Text for Checked {
    fn stored(&self) -> &str {
        &self.stored
    }

    fn stage(&self, struck: &[String]) -> Stage {
        let (algorithm, mut script) = (&self.algorithm, Script::default());
        let mut topology = Topology::mesh(algorithm.nodes.len(), algorithm.header.delay);
        topology.routing = Routing::DirectOnly;
        Stage {
            nodes: algorithm.nodes.iter().map(|name| NodeSpec::new(name.as_str(), Role::Server)).collect(),
            topology,
            spawn: algorithm.stage(struck, &mut script),
            script,
            horizon: TrueTime::ZERO + Duration::secs(24 * 60 * 60),
            stay_least: Duration::ZERO,
            limits: Limits { events: MAX_EVENTS, ..Limits::default() },
        }
    }
}

late! {
    const READ: Late<fn(RunSpec, &str) -> Result<RunSpec, SourceError>> = read;
    pub fn provide;
}

/// Returns a text as links and tasks store it: the language's version on one line, and then `source`. If the text is an
/// edit of an `original`, that follows, and the first line also has the length of `source`.
pub fn stored(source: &str, original: Option<&str>) -> String {
    match original {
        Some(original) => format!("{VERSION} {}\n{source}{original}", source.len()),
        None => format!("{VERSION}\n{source}"),
    }
}

/// Splits a [`stored`] text into its version, its source and its original.
fn parts(stored: &str) -> (&str, &str, Option<&str>) {
    let (head, text) = stored.split_once('\n').unwrap_or((stored, ""));
    let edit = head.split_once(' ').and_then(|(version, length)| {
        let (source, original) = text.split_at_checked(length.parse().ok()?)?;
        Some((version, source, Some(original).filter(|it| it.len() <= MAX_BYTES)))
    });
    edit.unwrap_or((head, text, None))
}

fn with_stored_text(run: RunSpec, stored: &str) -> Result<RunSpec, SourceError> {
    READ.get().map_err(|_| refusal(say!("refused.algorithm-not-loaded", id = ID)))?(run, stored)
}

fn read(run: RunSpec, stored: &str) -> Result<RunSpec, SourceError> {
    let (version, text, original) = parts(stored);
    if version.parse() != Ok(VERSION) {
        return Err(refusal(say!("refused.algorithm-version", known = VERSION)));
    }
    let algorithm = Algorithm::parse(text).map_err(|why| refusal(say!("refused.algorithm", why)))?;
    Ok(run.with_algorithm(algorithm, original))
}

const fn refusal(what: String) -> SourceError {
    SourceError { line: 1, column: 1, what, help: String::new() }
}

/// The program of the scene's only node while a run has no text.
#[derive(Clone, serde::Serialize)]
struct Idle;

impl Program for Idle {
    fn message(&mut self, _: NodeId, _: &Incoming<'_>, _: &mut Context<'_>) {}

    fn explain(&self, _: &Incoming<'_>) -> Option<serde_json::Value> {
        None
    }
}

fn stage(dials: Dials<'_>) -> Stage {
    let Some(text) = dials.algorithm else {
        return Stage::new(vec![NodeSpec::new("A", Role::Server)], Topology::mesh(1, Duration::ZERO), |_| {
            Idle
        });
    };
    let on = dials.settings.dials.iter().filter(|(_, value)| **value != 0);
    text.stage(&Vec::from_iter(on.filter_map(|(name, _)| Some(struck::safeguard_of(name)?.to_owned()))))
}

/// Looks up the dial `without.RULE.KIND`, whose owner is `without.RULE`. The text may lack the rule, so that a strike
/// outlasts an edit that takes its line away for a while.
pub(super) fn find_strike(name: &str) -> Option<(&str, &'static Dial)> {
    const fn dial(kind: StrikeKind) -> Dial {
        Dial::choice(kind.id(), say!("dial.without"), "", OFF_OR_ON, "off")
    }
    static ALL: [Dial; 5] = {
        use StrikeKind::{Drop, False, Skip, True, Volatile};
        [dial(False), dial(True), dial(Drop), dial(Skip), dial(Volatile)]
    };
    let (owner, kind) = name.rsplit_once('.')?;
    Some((owner, ALL.iter().find(|it| it.id == kind)?))
}

/// Checks whether the operations that the nodes have recorded so far are linearizable.
pub(crate) fn linearizability(run: &Evidence<'_>) -> Verdict {
    promises::check_level(run, lightcone_analysis::history::Level::Linearizable)
}

impl RunSpec {
    /// Returns this run with another text, which may be an edit of an `original`. A run of any other scene is first
    /// replaced by this scene's.
    #[must_use]
    #[doc(hidden)]
    pub fn with_algorithm(self, algorithm: Algorithm, original: Option<&str>) -> Self {
        let mut run = if self.scene.id == ID { self } else { Self::of(&SCENE) };
        let stored = stored(algorithm.source(), original);
        run.algorithm = Some(Arc::new(Checked { stored, algorithm: Arc::new(algorithm) }));
        run
    }

    /// Returns this run of an algorithm with the text `source`, if that is valid. This does not link the language.
    #[doc(hidden)]
    pub fn with_algorithm_text(self, source: &str) -> Option<Self> {
        with_stored_text(self, &stored(source, None)).ok()
    }

    /// Returns whether `other` has the same scene, and the same program, drawing or algorithm.
    #[doc(hidden)]
    pub fn has_same_source(&self, other: &Self) -> bool {
        (self.scene.id, self.program(), self.drawing(), self.algorithm_text())
            == (other.scene.id, other.program(), other.drawing(), other.algorithm_text())
    }

    /// Returns the algorithm that this run simulates, or `None` for any other scene.
    #[doc(hidden)]
    pub fn algorithm(&self) -> Option<&Arc<Algorithm>> {
        let text: &dyn Any = self.algorithm.as_deref()?;
        text.downcast_ref::<Checked>().map(|it| &it.algorithm)
    }

    /// Returns the text of the run's algorithm. Unlike [`Self::algorithm`], this does not link the language.
    #[doc(hidden)]
    pub fn algorithm_text(&self) -> Option<&str> {
        Some(parts(self.algorithm.as_ref()?.stored()).1)
    }

    /// Returns the text of which the run's algorithm is an edit, if it is one. That text has not been checked.
    #[doc(hidden)]
    pub fn original_text(&self) -> Option<&str> {
        parts(self.algorithm.as_ref()?.stored()).2
    }

    /// Returns the run's program, drawing or algorithm as a link stores it, if it has one.
    #[doc(hidden)]
    pub fn text(&self) -> Option<&str> {
        match (&self.drawing, &self.algorithm) {
            (Some(plan), _) => Some(plan.encoded()),
            (None, Some(text)) => Some(text.stored()),
            (None, None) => self.program(),
        }
    }
}
