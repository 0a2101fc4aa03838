//! A scene's entry in the catalogue, and the types of its optional extras. Nothing here depends on the catalogue.

pub(crate) mod board;
pub(crate) mod conversations;
pub(crate) mod every_order;
pub(crate) mod measured;

use lightcone_analysis::plots::Plot;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Engine, Trace};

use super::{Dials, Evidence, RunSpec, Scene};
use board::Board;
use conversations::ConversationPlan;
use every_order::EveryOrder;
use measured::Measured;

type WithProgram = fn(RunSpec, &str) -> Result<RunSpec, lightcone_exercises::Mistake>;

/// A scene and its extras: `Entry { score: Some(score), ..Entry::of(&SCENE) }`.
///
/// The extras are no fields of [`Scene`], because users build that struct and a new field would break their code.
#[derive(Debug)]
pub struct Entry {
    /// The scene.
    pub scene: &'static Scene,
    /// The names and icons under which its nodes are shown.
    pub cast: &'static [lightcone_engine::sim::Member],
    /// Captions of broken claims.
    pub breaches: &'static [Breach],
    /// The Lab's captions of further claims.
    pub(crate) harms: &'static [super::harms::Harm],
    /// Tables that are measured by runs.
    pub boards: &'static [&'static Board],
    /// The claim that an exhaustive search can prove.
    pub every_order: Option<&'static EveryOrder>,
    /// For a scene without a lesson of its own, the id of the lesson whose steps run it.
    pub(crate) lesson: Option<&'static str>,
    /// What went wrong in a counterexample that this search found.
    pub(crate) counterexample: fn(&Trace) -> Option<String>,
    /// The search by conversations, where there are too many orders to try all.
    pub(crate) conversations: Option<&'static ConversationPlan>,
    /// Tells a run in sentences.
    pub(crate) narration: fn(&Evidence<'_>) -> Vec<Line>,
    /// The orders that a learner can give by hand, with the number 0: each one's word, and the words of its button.
    pub(crate) orders: &'static [(&'static str, &'static str)],
    /// Plots of one run.
    pub(crate) plots: Plots,
    /// The instruments that the Lab offers, each written as after `picture:`. A step's bare `picture: logs` takes its settings
    /// from here.
    pub(crate) instruments: &'static [&'static str],
    /// Numbers that a lesson can quote.
    pub(crate) figures: &'static [Figure],
    /// The status line of a game against the scene.
    pub(crate) score: Option<fn(&Engine) -> String>,
    /// The nodes whose programs lie at these dials.
    pub(crate) liars: fn(Dials<'_>) -> Vec<NodeId>,
    /// The id of a dial that the others override at these settings.
    pub(crate) overridden: fn(Dials<'_>) -> Option<&'static str>,
    /// Gives a run of the scene a learner's program.
    pub(crate) with_program: Option<WithProgram>,
    /// Starts measuring the plots of many runs.
    pub(crate) measured: Option<fn() -> Box<dyn Measured>>,
}

impl Entry {
    /// A scene without extras.
    pub(super) const fn of(scene: &'static Scene) -> Self {
        Self {
            scene,
            cast: &[],
            breaches: &[],
            harms: &[],
            boards: &[],
            every_order: None,
            lesson: None,
            counterexample: |_| None,
            conversations: None,
            narration: |_| Vec::new(),
            orders: &[],
            plots: Plots { ids: &[], make: |_| Vec::new() },
            instruments: &[],
            figures: &[],
            score: None,
            liars: |_| Vec::new(),
            overridden: |_| None,
            with_program: None,
            measured: None,
        }
    }
}

/// A sentence of a run's narration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The event that it tells of.
    pub event: EventId,
    /// The sentence.
    pub text: String,
}

/// A scene's plots of one run.
#[derive(Debug)]
pub(crate) struct Plots {
    /// Their ids, in order, so that a lesson can be checked without a run.
    pub ids: &'static [&'static str],
    /// Computes them.
    pub make: fn(&Trace) -> Vec<Plot>,
}

/// A figure's name, and its value in a run so far: `None` while there is nothing to count.
pub(crate) type Figure = (&'static str, fn(&Evidence<'_>) -> Option<u32>);

/// The caption of a broken claim.
#[derive(Clone, Copy, Debug)]
pub struct Breach {
    /// The ids of the scene and the claim: `thruster.burns-once`. It is also the name of the caption's text.
    pub name: &'static str,
    /// The caption.
    pub says: &'static str,
    /// Whether the event repeats an earlier one of its node, which the picture then marks too.
    pub is_again: bool,
}

/// The [`Breach`] of a name in `words.txt`: `breach!("audit.adds-up")`, `breach!("thruster.burns-once", again)`.
macro_rules! breach {
    ($name:literal) => {
        $crate::scenes::extras::Breach { name: $name, says: lightcone_words::say!($name), is_again: false }
    };
    ($name:literal, again) => {
        $crate::scenes::extras::Breach { is_again: true, ..breach!($name) }
    };
}
pub(super) use breach;
