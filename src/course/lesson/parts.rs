//! What a lesson is made of, as plain data. Must not know how it was written down.

use std::fmt;

use lightcone_analysis::quiz::Kind;
use lightcone_engine::base::TrueTime;

use super::measure::{Fact, Measure, Pick, Said};
use crate::scenes::RunSpec;
use crate::scenes::board::Board;
use crate::scenes::every_order::EveryOrder;

/// The exercise of a step in which the learner draws a run by hand.
pub const DRAWS: &str = "figure";

/// A lesson: steps that are shown one at a time beside the picture of a run.
#[derive(Clone, Debug)]
pub struct Lesson {
    /// Its title, as plain text.
    pub title: String,
    /// Its steps in order; there is at least one.
    pub steps: Vec<Step>,
}

/// A step: a question or a point, and the moment of a run that answers or shows it.
#[derive(Clone, Debug)]
pub struct Step {
    /// The question or the point, as HTML without a paragraph around it.
    pub heading: String,
    /// What stands under it, as HTML; may be empty.
    pub text: String,
    /// What can be answered, exactly one of it right; none where the step asks nothing.
    pub choices: Vec<Choice>,
    /// What is run and how it is looked at. A step without one goes on with the picture of the step before.
    pub moment: Option<Moment>,
    /// The exercise in which the learner writes what the step is about, by its id, or [`DRAWS`]. In a step with a
    /// `problem` block it is `problem`, followed by a description.
    pub exercise: Option<String>,
    /// What takes the heading's place once the run has come to the moment; may be empty.
    pub result: Said,
    /// What is said then; may be empty.
    pub answer: Said,
}

/// An answer that can be chosen.
#[derive(Clone, Debug)]
pub struct Choice {
    /// The answer, as HTML without a paragraph around it.
    pub text: String,
    /// Whether it is the right one.
    pub is_right: bool,
    /// What is said to whoever chose it, before the step's own answer; may be empty.
    pub reply: Said,
}

/// The moment that a step is about: a run, how far it goes, and how it is looked at.
#[derive(Clone, Debug)]
pub struct Moment {
    /// The run from its start, with the scene's own settings where the step names no others.
    pub run: RunSpec,
    /// Where the run stands while the step asks; `None` for its beginning.
    pub asked_at: Option<Until>,
    /// Another run, which is shown while the step asks: how it goes where nothing is amiss, or what is known so far.
    pub before: Option<RunSpec>,
    /// What decides the step: the run goes on to here.
    pub until: Until,
    /// How the run is looked at.
    pub look: Look,
    /// The events by which the first choices can be given in the picture, in their order.
    pub picks: Vec<Pick>,
    /// An event that can be dragged along its lane, and the dial that it turns.
    pub drag: Option<(Pick, String)>,
    /// Where the learner has something to find out: a run that comes to `until`, which the step's own does not.
    pub solution: Option<RunSpec>,
    /// The runs of answers that have one of their own, by the answers' places: whoever gives such an answer sees what it
    /// says tried out.
    pub tried: Vec<(usize, RunSpec)>,
    /// What is said to whoever has changed something and not found it yet; may be empty.
    pub miss: Said,
    /// The words of the button that runs it, where the step is a task and not a question.
    pub button: Option<String>,
    /// Where the learner plays the network: the button takes the run to the next event like this one, and in between
    /// messages can be held back.
    pub beat: Option<Pick>,
    /// The event at which whoever plays has lost, and begins again.
    pub lost_at: Option<Pick>,
    /// What can be changed beside the text, at most two: an assumption (`reliable`) or a dial (`thruster.remedy`).
    pub controls: Vec<String>,
    /// Assumptions whose switches stand in sight, with what is said of each when it is broken: what it lets in, and which
    /// habit in code took the contrary for granted. Several can be broken at once.
    pub flips: Vec<(&'static str, Said)>,
    /// The table that stands above the picture.
    pub board: Option<&'static Board>,
    /// The claim that can be searched for an order that breaks it.
    pub search: Option<&'static EveryOrder>,
    /// What is asked about the run once the step's moment has come, question after question.
    pub quiz: Vec<Kind>,
    /// What must be true at the moment for the marked answer to be right. Tests hold it.
    pub shows: Vec<Fact>,
}

/// How far a run goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Until {
    /// Until a claim of the scene is decided.
    Claim {
        /// Its id.
        claim: &'static str,
        /// Whether it must hold; it must be broken otherwise.
        holds: bool,
    },
    /// Until an event.
    Event(Pick),
    /// Until nothing is left to happen before this time.
    Time(TrueTime),
    /// To its end.
    End,
}

/// What runs along the picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Along {
    /// True time.
    #[default]
    Time,
    /// The longest chain of causes: equal steps, no times.
    Causes,
    /// What each node's wall clock showed.
    WallClocks,
}

/// How the moment is looked at. What it leaves open is as the page finds best.
#[derive(Clone, Debug, Default)]
pub struct Look {
    /// The node through whose eyes the question is asked. The answer shows the whole run again; a step that asks
    /// nothing keeps the node's view.
    pub view_as: Option<String>,
    /// What runs along the picture.
    pub along: Along,
    /// From when to when; `None` frames the run up to the moment.
    pub window: Option<(TrueTime, TrueTime)>,
    /// The lanes, in order, by the names of their nodes; those of the scene if there are none.
    pub lanes: Vec<String>,
    /// Whether only what the lanes say to one another is shown, and what they decide: not their talks with nodes that
    /// have no lane.
    pub only_conversation: bool,
    /// The words of messages and events that are left out.
    pub without: Vec<String>,
    /// Whether the proof that a history is not linearizable is left out, where the step is about something else.
    pub hides_proof: bool,
    /// Whether the answer says at each lane how far its clock is off.
    pub shows_skew: bool,
    /// The event that is selected, with its causes and effects; none where this is `None`. The event that decides the
    /// step is marked in any case.
    pub select: Option<Pick>,
    /// The events that are ringed once the step is answered, each with a few words.
    pub rings: Vec<(Pick, String)>,
    /// A cut is drawn right before the turn in which each node first has an event of this word.
    pub cut: Option<String>,
    /// The clock whose stamps stand beside the events, by its id; `None` for no stamps.
    pub clock: Option<&'static str>,
    /// The claim whose odds stand below the lanes once the step is answered, by its id.
    pub odds: Option<&'static str>,
    /// The chart that is the picture where the point is a rate, by its id; what the nodes say to one another just now stands
    /// below it.
    pub chart: Option<String>,
    /// What is counted below the picture, where the point is a count: names and measures.
    pub tally: Vec<(String, Measure)>,
}

/// Why a text is no lesson: place and way out in one sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadLesson(pub String);

impl fmt::Display for BadLesson {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for BadLesson {}
