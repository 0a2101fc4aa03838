//! The messages with which a learner works through a lesson.

use lightcone_course::scenes::by_hand::LinkChange;
use lightcone_engine::base::{EventId, NodeId, Seed, TrueTime};

/// A learner's action in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonMsg {
    /// Shows the lesson if `true`, or the Lab if `false`.
    Show(bool),
    /// Enables or disables reduced motion, which skips animations.
    Calm(bool),
    /// Goes to the step with this zero-based index.
    Step(usize),
    /// Selects the answer with this index.
    Choose(usize),
    /// Submits the selected answer, or runs the step's task.
    Commit,
    /// Answers the question by picking this event in the diagram.
    Pick(EventId),
    /// Replays the current step.
    Again,
    /// Shows the run for a cell of the step's settings table.
    Cell(CellRun),
    /// Goes to the sentence with this zero-based index in a counterexample's narration.
    Sentence(usize),
    /// Seeks to this time, which the user has pointed at in the chart.
    Look(TrueTime),
    /// In lecture mode, reveals the step's answer without choosing one, or goes to the next step if it is
    /// already answered.
    Advance,
    /// Goes to the sentence with this zero-based index in the full narration of a program's run.
    Story(usize),
    /// Goes to the step with this zero-based index, and restores the state in which the learner left it.
    Visit(usize),
    /// Navigates the beats, the animations that introduce a step.
    Beat(BeatMsg),
    /// Replaces a wrong answer with the correct one, and plays the correct answer's run if it differs.
    Correct,
    /// Skips the rest of the playback that follows a wrong answer, and records the correct answer instead.
    SkipWrong,
}

/// A message that navigates the beats (introductory animations) of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BeatMsg {
    /// Makes each lesson step start with its introductory animations (beats). They are off by default,
    /// because code that drives the model expects a step to start at its task.
    Enable,
    /// Plays the introductory animation (beat) with this zero-based index.
    Go(usize),
    /// Plays the next introductory animation (beat). After the last one, shows the lesson step's task. If a
    /// part of the current caption is still held back, skips to the end of the current animation instead.
    Next,
    /// Plays the previous introductory animation (beat). If there is none, returns to the previous lesson
    /// step.
    Back,
    /// Skips the remaining introductory animations (beats) and shows the lesson step's task.
    Skip,
}

/// A command from the controls with which the learner operates a run manually. Simple interventions use
/// [`Msg::Act`](super::Msg::Act) instead.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum HandMsg {
    /// Selects the node on which the controls act.
    Choose(NodeId),
    /// Cuts or heals links.
    Links(LinkChange),
    /// Seeks to this time and pauses.
    GoTo(TrueTime),
    /// Restarts the run with the same settings and no interventions.
    Again,
    /// The user tapped this node. Selects it and applies the action that the lesson step assigns to taps.
    Tap(NodeId),
    /// Clears the node selection.
    Deselect,
    /// Heals all links, and restarts or resumes all nodes.
    MendAll,
    /// Fires the election timers of all servers at once.
    TimeOutAll,
}

/// A message that starts, answers or ends a quiz.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Quizzing {
    /// Starts a quiz about these events, or asks its next question.
    Ask(Vec<EventId>),
    /// Gives the answer with this zero-based index.
    Answer(usize),
    /// Ends the quiz.
    End,
}

/// Identifies a run by its seed and its cell in a lesson's table that compares simulation settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CellRun {
    /// The cell's row.
    pub row: usize,
    /// The cell's column.
    pub column: usize,
    /// The random seed, or `None` for the scene's default.
    pub seed: Option<Seed>,
}
