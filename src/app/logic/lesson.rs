//! Plays lessons. Holds the step kinds, and loads lesson files.
//!
//! | Module | Responsibility |
//! |---|---|
//! | `flow` | entering a step, and behaviour shared by all step kinds |
//! | `hidden_facts` | what an unanswered step's picture hides, and whether another view shows it |
//! | `open_question` | keeping the result hidden until a question is answered |
//! | `tidying` | clearing state left by the previous screen |
//! | `beats`, `replay` | the beats (short animations) before a step's task; playback after a change |
//! | `kinds` | one struct for each kind of step |
//! | `protocol_task` | a step that runs a protocol in the Lab's view |
//! | `scene`, `lab` | switching between a lesson's scenes; opening a lesson in the Lab |
//! | `frame` | the visible time range of a run, and its playback |
//! | `feedback`, `credit`, `drag`, `flips` | a step's texts, grading evidence, drag point and switch labels |
//! | `sentences` | splitting HTML into sentences |
//! | `pacing` | keeping words and targets in step with the picture |
//! | `cell`, `counterexample`, `quizzing` | a table cell's run, a search result and a quiz within a step |
//! | `pending_fix` | a fix whose verification may continue after its step is left |
//! | `step_view`, `hand_actions` | what a step asks and tells; the actions that it offers |
//! | `file`, `problem_file` | parsing; generating a one-problem lesson |
//! | `next` | the learning path, and the learner's next item on it |
//! | `kind_queries` | public methods of `Model` that forward to the step's kind |

pub mod beats;
pub(crate) mod cell;
mod counterexample;
mod credit;
pub mod drag;
mod feedback;
pub(crate) mod file;
mod flips;
mod flow;
pub(crate) mod frame;
pub(crate) mod hand_actions;
mod hidden_facts;
mod html;
mod kind_queries;
pub(crate) mod kinds;
mod lab;
pub mod next;
pub mod open_question;
pub mod pacing;
pub mod pending_fix;
pub mod problem_file;
pub mod protocol_task;
mod quizzing;
pub(crate) mod replay;
mod scene;
pub(crate) mod sentences;
pub(crate) mod step_view;
pub(crate) mod tidying;

pub(crate) use crate::state::lesson::Phase;
pub(crate) use crate::state::lesson::plan::Playing;
use crate::state::lesson::progress::Progress;
pub(crate) use crate::state::lesson::progress::Way;
use crate::state::lesson::{Stop, Told};
pub use feedback::right_answer;
pub use flow::visits::{restore_attempt, restore_solution, save_attempt};
pub(crate) use frame::reserved_lanes;
pub(crate) use hidden_facts::hides_program;
pub(crate) use html::plain;
pub use kinds::problem as problem_step;
pub use kinds::provide_step_kinds;
pub use kinds::puzzle as puzzle_step;
pub use lab::{choose, fill_lab, open_debris, open_switches};
