//! The state of the page, without a browser: a [`Model`], the messages that change it, and a view-model.
//!
//! The page sends a [`Msg`] to [`Model::update`] and paints the plain data that the functions of [`screen`] return. Tests do
//! the same natively. Nothing here reads a clock: [`Msg::Tick`] says how much time has passed.
//!
//! # Parts
//!
//! Each part owns its state. `Model` holds the parts and the [`View`], and routes messages between them.
//!
//! | part | state | routed in |
//! |---|---|---|
//! | `session` | the run, its [`History`], causality, stamps, findings, ghost and rerun | `update`, `drive`, `rerun`, `presets` |
//! | `lesson` | the [`Guide`], its step's kind, and the [`Quiz`] | the same module |
//! | `comparing::runs` | each [`ComparedRun`] | `comparing` |
//! | `imported_log::state` | the executions of a [`LogFile`] | `imported_log` |
//! | `page_state` | the open panels and tabs: [`PageState`] | `update` |
//! | `sandbox::submission` | the submission of a text with a workload, and the run that refuted it | the same module |
//! | `sandbox::debugger` | the turns of a program's run, and the one that was stepped to | the same module |
//! | `looks`, `finder` | undo for the view, and the search | the same modules |
//!
//! # Other modules
//!
//! | module | job |
//! |---|---|
//! | [`link`], `saved` | a run as a link, and a session as stored text |
//! | `route`, `shell` | the page's addresses, and its screens |
//! | `next` | the path, and the next thing to do on it |
//! | `play` | the playground, which has a run of its own |
//! | `badge` | the sign for what a tap on a message does |
//! | `subject` | what a session shows: a scene, the sandbox or a log |
//! | `lab` | the Lab's menu, claims and pace |
//! | `picture` | the way from a model to its picture; it holds [`figure`], [`log_figure`] and, for exercises, [`judged`] |
//! | [`export`] | the files of a run |
//! | `sandbox` | a program's text, a counterexample with its narration, and a run with faults that the program has passed |
//! | [`lesson_file`] | reading and linting a lesson's file |
//! | [`paper`], [`planning`] | a lesson as a worksheet and its key, and the table from topics to lessons |
//! | `editor` | Draw: gestures as edits of a figure's source |
//! | `practice` | a problem, a learner's attempt at it, and its pictures |
//! | `puzzle` | Step: a game on a board, with hints and cures |
//! | [`sketch`] | links to figures |
//! | `legacy` | deprecated items |
//! | [`matrix`] | the work of the fault matrix, split into tasks |
//! | [`hand_in`] | a learner's work as a file, and its grading |
//! | [`titles`] | titles of catalogue entries, or their translations |

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod acting;
#[doc(hidden)]
pub mod aids;
#[doc(hidden)]
pub mod badge;
mod card_rows;
mod comparing;
mod drive;
#[doc(hidden)]
pub mod editor;
pub mod export;
mod finder;
pub mod hand_in;
mod history;
mod imported_log;
#[doc(hidden)]
pub mod instrument;
#[doc(hidden)]
pub mod lab;
mod legacy;
mod lesson;
pub mod link;
mod looks;
pub mod matrix;
mod model;
mod network;
#[doc(hidden)]
pub mod next;
mod page_state;
#[doc(hidden)]
pub mod picture;
pub mod planning;
#[doc(hidden)]
pub mod play;
mod playback;
#[doc(hidden)]
pub mod practice;
mod presets;
#[doc(hidden)]
pub mod puzzle;
mod rerun;
#[doc(hidden)]
pub mod route;
mod sandbox;
mod saved;
pub mod screen;
mod session;
#[doc(hidden)]
pub mod shell;
pub mod sketch;
#[doc(hidden)]
pub mod subject;
#[doc(hidden)]
pub mod tiles;
pub mod titles;
mod until;
mod update;
mod view;

pub use comparing::{
    Beside, CompareTarget, ComparedRun, ComparedRunSource, ComparedRunSpec, Comparing, MAX_BESIDE,
};
pub use drive::Journey;
pub use finder::{Find, Found, found};
pub use history::{Branch, BranchId, History};
pub use imported_log::{ErrorRow, LogFile, LogView, log_counts, log_view};
#[expect(deprecated, reason = "this is its released path")]
pub use legacy::card::card;
pub use lesson::{
    CLUSTER, CLUSTER_LESSON, CellRun, Guide, HandMsg, LessonMsg, Phase, Progress, Quiz, Quizzing, Told, Way,
    file as lesson_file, paper,
};
#[doc(hidden)]
pub use lesson::{beats, drag, pending_fix, problem_file, problem_step, puzzle_step, recap, right_answer};
pub use link::{BadLink, Link};
pub use looks::ViewMsg;
pub use model::{Dialog, Model, Notice};
pub use network::NetworkMsg;
#[doc(hidden)]
pub use network::{badge_of, message_named, tap_loses};
pub use page_state::{Drawer, PageMsg, PageState, Panel, Tab};
#[doc(hidden)]
pub use picture::shop_world;
#[doc(inline)]
pub use picture::{figure, judged, log_figure, staging::StagingCache};
pub use playback::{Pace, Speed};
pub use sandbox::counterexample::Counterexample;
#[doc(hidden)]
pub use sandbox::{debugger, submission, survived};
pub use saved::{BadSession, restore, restore_first_release, save};
pub use until::{Compare, Until};
pub use update::Msg;
pub use view::{Axis, Selection, Sight, View, ViewAs};

/// The texts of this package, for `say!`.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::translated as plain_text;

/// The version of the engine's rules and of the trace encoding, written into links and exported runs. A link of an
/// older format opens with a warning, and one of a newer format is refused.
///
/// It does not rise when a single scene changes: the trace hash in a link reveals that.
pub const FORMAT: u16 = 1;

/// The compiled-in texts of `lightcone-web`. They are here because the native library has them too, and that package is empty there.
#[doc(hidden)]
pub const WEB_WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("web_words.txt"));
