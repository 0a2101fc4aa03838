//! The state of Lightcone's web page, independent of any browser: a [`Model`], the messages that change it,
//! and a view-model.
//!
//! The page sends a [`Msg`] to [`Model::dispatch`], and renders the plain data that the functions in
//! [`screen`] return. Native tests drive the model in the same way. Nothing here reads a clock: [`Msg::Tick`]
//! reports how much time has passed.
//!
//! # Parts
//!
//! Each part owns its state. `Model` holds the parts and the [`View`], and routes messages between them.
//!
//! | part | state | routed in |
//! |---|---|---|
//! | `session` | the run, its [`History`] and its analyses | `update`, `update::{drive, rerun, presets}` |
//! | `lesson` | the [`Guide`], the kind of its current step, and the [`Quiz`] | the same module |
//! | `comparing::runs` | each [`ComparedRun`] | `comparing` |
//! | `imported_log::state` | the executions in a [`LogFile`] | `imported_log` |
//! | `page_state` | the open panels and tabs: [`PageState`] | `update` |
//! | `sandbox::submission` | a program's submission to a workload, and its failing run | the same module |
//! | `sandbox::debugger` | the turns of a program's run, and the selected turn | the same module |
//! | `update::view_changes`, `update::finder` | undo for view changes, and the search | the same modules |
//!
//! The session's analyses are causality, timestamps and claim verdicts. It also holds the ghost (an
//! alternative future of the run) and the state of a rerun.
//!
//! # Other modules
//!
//! | module | purpose |
//! |---|---|
//! | [`link`], `saved` | encode a run as a link, and a session as stored text |
//! | `storage_keys` | the table of all keys in the browser's storage |
//! | `site` | separates the stored work on teachers' own lessons by site |
//! | `route`, `shell` | the page's URLs and screens |
//! | `next` | the learning path, and the learner's next item on it |
//! | `play` | the playground, which has its own run |
//! | `badge` | the icon that shows what tapping a message does |
//! | `subject` | what a session shows: a scene, the sandbox or a log |
//! | `lab` | the Lab's menu, claims and playback speed |
//! | `picture` | builds a model's picture; has [`figure`], [`log_figure`] and, for exercises, [`judged`] |
//! | [`export`] | exports a run to files |
//! | `sandbox` | a program's source, a narrated counterexample, and a faulty run that the program survived |
//! | [`lesson_file`] | parses and lints a lesson file |
//! | [`paper`], [`planning`] | a lesson as a worksheet with an answer key; a map from topics to lessons |
//! | `editor` | the Draw screen, which turns gestures into edits of a figure's source |
//! | [`exercise`] | the editor of a programming exercise: its code, what is saved, and the credit |
//! | `practice` | a practice problem, a learner's attempt at it, and its pictures |
//! | `puzzle` | the Step screen: a move-by-move game with hints and fixes |
//! | [`sketch`] | links to figures |
//! | [`matrix`] | computes the fault matrix in separate tasks |
//! | [`hand_in`] | a learner's work as a file, and its grading |
//! | [`titles`] | the titles of catalogue entries, or their translations |

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

pub mod aids;
pub mod badge;
mod card_rows;
mod comparing;
mod dispatch;
pub mod editor;
pub mod exercise;
pub mod export;
pub mod hand_in;
mod history;
mod imported_log;
pub mod instrument;
pub mod lab;
mod lesson;
pub mod link;
pub mod matrix;
mod model;
mod msg;
pub mod next;
mod page_state;
pub mod picture;
pub mod planning;
pub mod play;
mod playback;
pub mod practice;
mod presenter;
pub mod puzzle;
mod queries;
pub mod route;
mod sandbox;
mod saved;
pub mod screen;
mod session;
pub mod shell;
pub mod site;
pub mod sketch;
pub mod split_points;
pub mod storage_keys;
pub mod subject;
pub mod task_link;
pub mod tiles;
pub mod titles;
mod until;
mod update;
mod version;
mod view;

pub use comparing::{
    Beside, CompareTarget, ComparedRun, ComparedRunSource, ComparedRunSpec, Comparing, MAX_BESIDE,
};
pub use history::{Branch, BranchId, History};
pub use imported_log::{ErrorRow, LogFile, LogView, log_counts, log_view};
pub use lesson::{
    CLUSTER, CLUSTER_LESSON, CellRun, Guide, HandMsg, LessonMsg, Phase, Progress, Quiz, Quizzing, Told, Way,
    file as lesson_file, paper,
};
pub use lesson::{
    beats, chapter, drag, explanation, open_question, pacing, pending_fix, problem_file, problem_step,
    protocol_task, provide_step_kinds, puzzle_step, recap, restore_attempt, restore_solution, right_answer,
    save_attempt,
};
pub use link::{BadLink, Link};
pub use model::{Dialog, Model, Notice};
pub use page_state::{Drawer, PageMsg, PageState, Panel, Tab};
pub use picture::shop_world;
#[doc(inline)]
pub use picture::{figure, judged, log_figure, staging::StagingCache};
pub use playback::{Journey, Pace, Speed};
pub use sandbox::counterexample::Counterexample;
pub use sandbox::{debugger, submission, survived, unrun};
pub use saved::{BadSession, restore, restore_first_release, save, saved_program};
pub use session::{Revision, message_named};
pub use until::{Compare, Until};
pub use update::Msg;
pub use update::finder::{Find, Found, found};
pub use update::network::NetworkMsg;
pub use update::network::{badge_of, tap_loses};
pub use update::view_changes::ViewMsg;
pub use version::FORMAT;
pub use view::{Axis, Selection, Sight, View, ViewAs};

/// The UI strings of this package, which `say!` looks up.
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::translated as plain_text;

/// The compiled-in UI strings of `lightcone-web`. They are defined here because the native library needs them
/// too, and that package is empty in native builds.
pub const WEB_WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("web_words.txt"));
