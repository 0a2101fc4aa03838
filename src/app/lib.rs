//! The state of Lightcone's web page, independent of any browser: a [`Model`], the messages that change it,
//! and a view-model.
//!
//! The page sends a [`Msg`] to [`Model::dispatch`], and renders the plain data that the functions in
//! [`screen`] return. Native tests drive the model in the same way. Nothing here reads a clock: [`Msg::Tick`]
//! reports how much time has passed.
//!
//! # Floors
//!
//! Each folder is a floor, and may use only itself and the floors below it. This also holds for the methods of
//! `Model`, which every floor defines. `tests/system/layers/app_floors.rs` checks both.
//!
//! | Floor | Module | Contents |
//! |---|---|---|
//! | `presentation` | [`screen`] | view-models and captions |
//! | | [`picture`], [`export`] | a model's picture; files made from a run |
//! | | `lesson`, `lab`, `course` | worksheets, chapters, the linter and the views of single features |
//! | `logic` | `update` | routes each message, and plays, changes and repeats the run |
//! | | `lesson`, `lab`, `sandbox`, `comparing`, `imported_log` | the behaviour of each feature |
//! | | `queries` | facts and sentences that the presentation needs too |
//! | | `address`, `storage` | URLs and links; stored sessions and keys |
//! | | [`hand_in`] | a learner's work as a file, and its grading |
//! | | `screens` | the screens that keep their own state: [`play`], [`editor`], [`practice`] and [`puzzle`] |
//! | `state` | `model`, `msg` | `Model` and `Msg` |
//! | | `session` | the run, its [`History`], its analyses and its playback |
//! | | `view`, `page` | how the run is shown; the open panels and tabs |
//! | | `lesson`, `lab`, `sandbox`, `comparing`, `imported_log` | the state of each feature |
//! | | `stored` | the stored forms of a learner's work |
//!
//! The floors are private. This file re-exports their items by feature, so that other packages need not know on
//! which floor an item is.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod logic;
mod presentation;
mod state;

pub use logic::address::link::{BadLink, Link};
pub use logic::address::{link, route, shell, sketch, task_link};
pub use logic::hand_in;
pub use logic::imported_log::{log_counts, log_view};
pub use logic::lab::{instrument, matrix};
pub use logic::lesson::{
    beats, drag, next, open_question, pacing, pending_fix, problem_file, problem_step, protocol_task,
    provide_step_kinds, puzzle_step, restore_attempt, restore_solution, right_answer, save_attempt,
};
pub use logic::queries::{badge, subject};
pub use logic::sandbox::{survived, unrun};
pub use logic::screens::play::shop_world;
pub use logic::screens::{editor, exercise, play, puzzle};
pub use logic::storage::saved::{
    BadSession, has_saved_algorithm, restore, restore_first_release, save, saved_program,
};
pub use logic::storage::{keys as storage_keys, site};
pub use logic::update::finder::{Found, found};
pub use logic::update::network::{badge_of, tap_loses};
pub use presentation::course::{planning, tiles};
pub use presentation::lesson::{chapter, explanation, paper, recap};
pub use presentation::picture::aids;
#[doc(inline)]
pub use presentation::picture::staging::StagingCache;
#[doc(inline)]
pub use presentation::picture::{figure, judged, log_figure};
pub use presentation::split_points;
pub use presentation::{export, picture, screen};
pub use state::comparing::run::ComparedRun;
pub use state::comparing::spec::{Beside, CompareTarget, ComparedRunSource, ComparedRunSpec, MAX_BESIDE};
pub use state::imported_log::file::{ErrorRow, LogFile, LogView};
pub use state::lesson::cluster::{CLUSTER, CLUSTER_LESSON};
pub use state::lesson::progress::{Progress, Way};
pub use state::lesson::quiz::Quiz;
pub use state::lesson::{Guide, Phase, Told};
pub use state::model::{Dialog, Model, Notice};
pub use state::msg::lesson::{CellRun, HandMsg, LessonMsg, Quizzing};
pub use state::msg::view::{Comparing, Find, ViewMsg};
pub use state::msg::{Msg, NetworkMsg};
pub use state::page::{Drawer, PageMsg, PageState, Panel, Tab};
pub use state::session::counterexample::Counterexample;
pub use state::session::history::{Branch, BranchId, History};
pub use state::session::playback::{Journey, Pace, Speed};
pub use state::session::until::{Compare, Until};
pub use state::session::{Revision, message_named};
pub use state::stored::version::FORMAT;
pub use state::titles;
pub use state::view::{Axis, Selection, Sight, View, ViewAs};

/// The debugger for sandbox programs, which maps the selection to a turn and steps between turns.
pub mod debugger {
    pub use crate::logic::sandbox::debugger::*;
    pub use crate::presentation::screen::debugger::{
        CodeMarks, DebuggerView, FieldRow, Invitation, Row, invitation, marks, view,
    };
}

/// The logic of the Lab, the page with all controls: its menu, claims, viewport and playback speed, and
/// changes to its run.
pub mod lab {
    pub use crate::logic::lab::*;
    pub use crate::presentation::lab::{opening, written};

    /// The interaction logic of the Lab's first scene, `debris`: toggling faults, stepping and adding messages.
    /// The learner earns a *tick* (a check mark) for each fault that they overcome.
    pub mod debris {
        pub use crate::logic::lab::debris::*;
        pub use crate::presentation::lab::debris::caption::caption;
        pub use crate::presentation::lab::debris::card::{Card, card};
        pub use crate::presentation::lab::debris::picture::{picture, poster};
    }
}

/// Parses and lints lesson files.
pub mod lesson_file {
    pub use crate::logic::lesson::file::*;
    pub use crate::presentation::lesson::lint::{lint, lint_with};
}

/// The Practice screen: the address of a generated problem, a learner's attempt at it, and its pictures for
/// screen and paper.
pub mod practice {
    pub use crate::logic::screens::practice::*;
    pub use crate::presentation::course::room;
}

/// Submits a program to its workload's test runs, in the sandbox or a challenge, and keeps a failing run on
/// screen while the program is edited.
pub mod submission {
    pub use crate::logic::sandbox::submission::*;
    pub use crate::presentation::picture::submission::picture;
    pub use crate::presentation::screen::submission::{ScoreMetric, SubmissionStatus, SubmissionView, view};
}

/// The UI strings of this package, which `say!` looks up.
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::translated as plain_text;

/// The compiled-in UI strings of `lightcone-web`. They are defined here because the native library needs them
/// too, and that package is empty in native builds.
pub const WEB_WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("web_words.txt"));
