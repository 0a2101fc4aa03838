//! Plays lessons. Holds the learner's state, the step kinds and their view-models, and loads and prints
//! lesson files.
//!
//! | Module | Responsibility |
//! |---|---|
//! | `state`, `progress` | the current step and its phase; progress in all lessons |
//! | `flow` | entering a step, and behaviour shared by all step kinds |
//! | `hidden_facts` | what an unanswered step's picture hides, and whether another view shows it |
//! | `open_question` | keeping the result hidden until a question is answered |
//! | `tidying` | clearing state left by the previous screen |
//! | `beats`, `replay` | the beats (short animations) before a step's task; playback after a change |
//! | `kinds` | one struct for each kind of step |
//! | `protocol_task` | a step that runs a protocol in the Lab's view |
//! | `scene`, `lab` | switching between a lesson's scenes; opening a lesson in the Lab |
//! | `frame`, `plan` | the visible time range of a run, and its playback |
//! | `feedback`, `credit`, `drag`, `flips` | a step's texts, grading evidence, drag point and switch labels |
//! | `explanation`, `sentences` | the part of an explanation that is shown at first; splitting HTML into sentences |
//! | `pacing` | keeping words and targets in step with the picture |
//! | `cell`, `counterexample`, `quizzing` | a table cell's run, a search result and a quiz within a step |
//! | `pending_fix` | a fix whose verification may continue after its step is left |
//! | `screen` | the view-models |
//! | `file`, `paper`, `problem_file` | parsing and linting; printing; generating a one-problem lesson |
//! | `chapter` | the figures of a chapter, and the chapter of a lesson |
//! | `recap` | recap files, and the picture with which a lesson ends |
//! | `kind_queries` | public methods of `Model` that forward to the step's kind |

pub mod beats;
mod cell;
pub mod chapter;
mod cluster;
mod counterexample;
mod credit;
pub mod drag;
pub mod explanation;
mod feedback;
pub mod file;
mod flips;
mod flow;
pub(crate) mod frame;
pub(crate) mod hand_actions;
mod hidden_facts;
mod html;
mod kind_queries;
pub(crate) mod kinds;
mod lab;
mod lint;
pub mod open_question;
pub mod pacing;
pub mod paper;
pub mod pending_fix;
mod plan;
pub mod problem_file;
mod progress;
pub mod protocol_task;
mod quizzing;
pub mod recap;
pub(crate) mod replay;
mod scene;
pub(crate) mod screen;
mod sentences;
pub(crate) mod state;
pub(crate) mod step_view;
pub(crate) mod tidying;

pub use cluster::{CLUSTER, CLUSTER_LESSON};
pub use feedback::right_answer;
pub use flow::visits::{restore_attempt, restore_solution, save_attempt};
pub(crate) use frame::reserved_lanes;
pub(crate) use hidden_facts::hides_program;
pub(crate) use html::plain;
pub use kinds::problem as problem_step;
pub use kinds::provide_step_kinds;
pub use kinds::puzzle as puzzle_step;
pub use lab::{choose, fill_lab, open_debris, open_switches};
pub(crate) use plan::Playing;
pub use progress::{Progress, Way};
pub(crate) use state::LessonState;
use state::Stop;
pub use state::{Guide, Phase, Quiz, Told};

pub use crate::msg::lesson::{CellRun, HandMsg, LessonMsg, Quizzing};
