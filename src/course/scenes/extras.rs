//! A scene's catalogue entry, and the types of its optional features. Nothing here depends on the catalogue.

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

type WithProgram = fn(RunSpec, &str) -> Result<RunSpec, lightcone_exercises::SourceError>;

/// A catalogue entry: a scene with its optional features, written as
/// `Entry { score: Some(score), ..Entry::of(&SCENE) }`.
///
/// The features are not fields of [`Scene`], because users construct that struct and a new field would break
/// their code.
#[derive(Debug)]
pub struct Entry {
    /// The scene that this catalogue entry describes.
    pub scene: &'static Scene,
    /// The display names and icons of the scene's nodes.
    pub cast: &'static [lightcone_engine::sim::Member],
    /// Whether the nodes keep their clock errors even while clocks are assumed to be accurate.
    pub(crate) has_skewed_clocks: bool,
    /// The captions shown in the diagram when a claim is violated.
    pub breaches: &'static [Breach],
    /// Additional captions that describe a failed run, for claims that have none in `breaches`. They appear
    /// only on the page for free experiments (the Lab).
    pub(crate) harms: &'static [super::harms::Harm],
    /// The scene's result tables, whose cells are measured by running it with different settings.
    pub boards: &'static [&'static Board],
    /// The claim that an exhaustive search can prove.
    pub every_order: Option<&'static EveryOrder>,
    /// The ID of the lesson in which this scene appears. `None` means the lesson with the same ID as the
    /// scene.
    pub(crate) lesson: Option<&'static str>,
    /// Explains what went wrong in a counterexample found by the exhaustive search.
    pub(crate) counterexample: fn(&Trace) -> Option<String>,
    /// A coarser search over whole message exchanges, for scenes with too many interleavings to try them all.
    pub(crate) conversations: Option<&'static ConversationPlan>,
    /// Narrates a run as a list of sentences.
    pub(crate) narration: fn(&Evidence<'_>) -> Vec<Line>,
    /// The commands that a learner can give to nodes, as `(command name, button label)` pairs. Their numeric
    /// argument is 0.
    pub(crate) orders: &'static [(&'static str, &'static str)],
    /// The plots that the scene computes from a single run.
    pub(crate) plots: Plots,
    /// The specialised state views (instruments), such as a log view, that the Lab page offers for this
    /// scene. Each is written like the value of a lesson's `picture:` key. They also supply the settings for
    /// a lesson step that only names a view, as in `picture: logs`.
    pub(crate) instruments: &'static [&'static str],
    /// Named metrics of a run that a lesson can quote.
    pub(crate) figures: &'static [NamedMetric],
    /// Returns the status line for a scene that the learner plays as a game.
    pub(crate) score: Option<fn(&Engine) -> String>,
    /// Returns the nodes that behave as Byzantine under the given dial values.
    pub(crate) liars: fn(Dials<'_>) -> Vec<NodeId>,
    /// Returns the ID of a dial that has no effect, because the values of the other dials override it.
    pub(crate) overridden: fn(Dials<'_>) -> Option<&'static str>,
    /// Returns the greatest value of one of the scene's dials that the values of the others allow.
    pub(crate) most: fn(Dials<'_>, &lightcone_engine::sim::Dial) -> i64,
    /// One of the scene's dials whose choices, except the first, each strike out the safeguard with that ID.
    pub(crate) strikes: Option<&'static super::DialOf<&'static str>>,
    /// The disks that the user can edit before a run.
    pub(crate) disks: Option<&'static super::given_disks::Disks>,
    /// Installs a learner's program, drawing or algorithm in a run. `None` if the scene takes none.
    pub(crate) with_program: Option<WithProgram>,
    /// Starts an incremental measurement for the plots that aggregate many runs.
    pub(crate) measured: Option<fn() -> Box<dyn Measured>>,
}

impl Entry {
    /// Creates an entry for `scene` with no optional features.
    pub(super) const fn of(scene: &'static Scene) -> Self {
        Self {
            scene,
            cast: &[],
            has_skewed_clocks: false,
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
            most: |_, dial| dial.most,
            strikes: None,
            disks: None,
            with_program: None,
            measured: None,
        }
    }
}

/// A sentence of a run's narration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The event that the sentence describes.
    pub event: EventId,
    /// The text of the sentence.
    pub text: String,
}

/// The plots that a scene computes from a single run.
#[derive(Debug)]
pub(crate) struct Plots {
    /// The IDs of the plots, in order. They allow a lesson to be validated without running the scene.
    pub ids: &'static [&'static str],
    /// Computes the plots from a trace.
    pub make: fn(&Trace) -> Vec<Plot>,
}

/// A metric's name, and a function that computes its current value. The function returns `None` while there
/// is no data.
pub(crate) type NamedMetric = (&'static str, fn(&Evidence<'_>) -> Option<u32>);

/// The caption shown when a claim is violated.
#[derive(Clone, Copy, Debug)]
pub struct Breach {
    /// The scene and claim IDs, as in `thruster.burns-once`. This is also the caption's translation key.
    pub name: &'static str,
    /// The caption's text.
    pub says: &'static str,
    /// Whether the violation is that a node did something twice, such as executing a command again. If so,
    /// the diagram marks both occurrences.
    pub is_again: bool,
}

/// Creates a [`Breach`] from its key in `words.txt`, as in `breach!("audit.adds-up")` or
/// `breach!("thruster.burns-once", again)`.
macro_rules! breach {
    ($name:literal) => {
        $crate::scenes::extras::Breach { name: $name, says: lightcone_words::say!($name), is_again: false }
    };
    ($name:literal, again) => {
        $crate::scenes::extras::Breach { is_again: true, ..breach!($name) }
    };
}
pub(super) use breach;
