//! All that is about a lesson: the learner's state, the kinds of step, their view-models, and lessons as files and on paper.
//!
//! | module | job |
//! |---|---|
//! | `state`, `progress` | the step and its phase; what is done in all lessons |
//! | `flow` | entering a step, and what all kinds share |
//! | `tidying` | putting away what the screen before has left |
//! | `beats`, `replay` | the beats before a step's task, and the playback of a change |
//! | `kinds` | one struct for each kind of step |
//! | `scene`, `lab` | a lesson's scenes, and a lesson in the Lab |
//! | `frame`, `plan` | the stretch of a run that is shown, and its playback |
//! | `telling`, `credit`, `drag`, `flips` | a step's texts, its evidence, the point of a drag, and the labels of its switches |
//! | `cell`, `counterexample`, `quizzing` | a board's run, a search's result and a quiz, within a step |
//! | `pending_fix` | a fix whose search may outlast its step |
//! | `screen` | the view-models |
//! | `file`, `paper`, `problem_file` | reading, linting and printing; writing a lesson of one problem |
//! | `recap` | a recap's file, and the picture with which a lesson ends |
//! | `released` | public methods of `Model` that forward to the step's kind |

#[doc(hidden)]
pub mod beats;
mod cell;
mod counterexample;
mod credit;
#[doc(hidden)]
pub mod drag;
pub mod file;
mod flips;
mod flow;
mod frame;
mod kinds;
mod lab;
pub mod paper;
#[doc(hidden)]
pub mod pending_fix;
mod plan;
#[doc(hidden)]
pub mod problem_file;
mod progress;
mod quizzing;
#[doc(hidden)]
pub mod recap;
mod released;
pub(crate) mod replay;
mod scene;
pub(crate) mod screen;
mod state;
mod telling;
pub(crate) mod tidying;

pub use cell::CellRun;
pub use flow::LessonMsg;
pub use frame::Playing;
pub(crate) use frame::seats;
pub(crate) use kinds::ByHand;
pub use kinds::HandMsg;
#[doc(hidden)]
pub use kinds::problem as problem_step;
#[doc(hidden)]
pub use kinds::puzzle as puzzle_step;
pub use lab::{choose, fill_lab, open_debris, open_switches};
pub use progress::{Progress, Way};
pub use quizzing::Quizzing;
pub(crate) use state::LessonState;
use state::Stop;
pub use state::{Guide, Phase, Quiz, Told};
#[doc(hidden)]
pub use telling::right_answer;
pub(crate) use telling::{plain, verdict};

/// The id under which the free cluster is opened like a lesson. It has no progress.
pub const CLUSTER: &str = "cluster";

/// The free cluster as a lesson of one step.
pub const CLUSTER_LESSON: &str = include_str!("lesson/cluster.txt");
