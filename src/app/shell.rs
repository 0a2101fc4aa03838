//! Which screen the page shows, and which entry of the header leads to it.
//!
//! The [`Model`] is the state of one screen, the session, and knows nothing of the others.

use lightcone_course::lesson::syllabus::{self, Recap, Topic};

use crate::Model;
pub use crate::lesson::{fill_lab, open_switches};
use crate::practice::Address;
use crate::route::{Form, PlayRoute, Route, Teaching};
use crate::subject::Subject;

/// What stands below the header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The playground as the front page.
    Front,
    /// The playground at its own address.
    Play(PlayRoute),
    /// The course map.
    Course,
    /// The recap of a part of the course.
    Recap(Recap),
    /// The ladder of challenges.
    Challenges,
    /// A page for teachers.
    Teach(Teaching),
    /// The editor of figures.
    Draw {
        /// The source that a link brought, until it is edited.
        linked: Option<String>,
        /// The screen to which *Close* leads back.
        behind: Box<Self>,
    },
    /// A generated problem, or the choice of a kind.
    Practice(Option<Address>),
    /// The mock exam of this path, or the choice of one.
    Exam(String),
    /// The puzzles.
    Step(crate::puzzle::Address),
    /// The model's [`Subject`], in one of its layouts.
    Session(Form),
}

/// An entry of the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// The playground.
    Play,
    /// The puzzles in which the learner is the network.
    Step,
    /// The map, the lessons and the recaps.
    Course,
    /// The editor of figures.
    Draw,
    /// The generated problems.
    Practice,
    /// The sandbox and the challenges.
    Code,
    /// The session with all controls.
    Lab,
    /// The pages for teachers.
    Teach,
}

impl Section {
    /// All, in the header's order.
    pub const ALL: [Self; 8] = [
        Self::Play,
        Self::Step,
        Self::Draw,
        Self::Lab,
        Self::Course,
        Self::Practice,
        Self::Code,
        Self::Teach,
    ];
}

impl Screen {
    /// A model's session, in the form that the model is in. Only the Lab can show a log.
    pub fn session(model: &Model) -> Self {
        Self::Session(match Subject::of(model) {
            Subject::Scene { .. } | Subject::Sandbox { .. } if model.is_guided() => Form::Guided,
            Subject::Scene { .. } | Subject::Sandbox { .. } | Subject::Log { .. } => Form::Lab,
        })
    }

    /// The screen that has to replace this one, if the model has gone into the Lab or out of it.
    pub fn corrected(&self, model: &Model) -> Option<Self> {
        Some(Self::session(model)).filter(|session| self.is_session() && !self.shares_view_with(session))
    }

    /// Draw, opened from this screen.
    #[must_use]
    pub fn draw(&self, linked: Option<String>) -> Self {
        Self::Draw { linked, behind: Box::new(self.without_draw().clone()) }
    }

    /// This screen, or for Draw the one that it was opened from.
    pub fn without_draw(&self) -> &Self {
        if let Self::Draw { behind, .. } = self { behind } else { self }
    }

    /// Whether it shows the model.
    pub fn is_session(&self) -> bool {
        matches!(self, Self::Session(_))
    }

    /// Whether it shows the playground.
    pub fn is_playground(&self) -> bool {
        matches!(self, Self::Front | Self::Play(_))
    }

    /// Whether its elements stay when `next` is shown. The course's pages read the storage once, so they are built again.
    pub fn shares_view_with(&self, next: &Self) -> bool {
        match self {
            Self::Front | Self::Play(_) => next.is_playground(),
            Self::Session(Form::Lab) | Self::Practice(_) | Self::Exam(_) => self == next,
            Self::Session(Form::Guided | Form::Lecture) => {
                matches!(next, Self::Session(Form::Guided | Form::Lecture))
            }
            Self::Draw { .. } => matches!(next, Self::Draw { .. }),
            Self::Step(_) => matches!(next, Self::Step(_)),
            Self::Course | Self::Recap(_) | Self::Challenges | Self::Teach(_) => false,
        }
    }

    /// Its address. That of a session follows the model: see [`Route::of_model`].
    pub fn route(&self) -> Option<Route> {
        match self {
            Self::Front => Some(Route::Front),
            Self::Play(route) => Some(Route::Play(route.clone())),
            Self::Course => Some(Route::Course(None)),
            Self::Recap(recap) => Some(Route::Course(Some(*recap))),
            Self::Challenges => Some(Route::Challenges),
            Self::Teach(teaching) => Some(Route::Teach(teaching.clone())),
            Self::Draw { linked, .. } => Some(Route::Draw(linked.clone())),
            Self::Practice(address) => Some(Route::Practice(*address)),
            Self::Exam(path) => Some(Route::Exam(path.clone())),
            Self::Step(address) => Some(Route::Step(address.clone())),
            Self::Session(_) => None,
        }
    }

    /// The entry that the header marks.
    pub fn section(&self, model: &Model) -> Section {
        let is_challenge = || syllabus::find(model.lesson_id()).is_some_and(Topic::is_challenge);
        match self {
            Self::Front | Self::Play(_) => Section::Play,
            Self::Course | Self::Recap(_) => Section::Course,
            Self::Challenges => Section::Code,
            Self::Teach(_) => Section::Teach,
            Self::Draw { .. } => Section::Draw,
            Self::Practice(_) | Self::Exam(_) => Section::Practice,
            Self::Step(_) => Section::Step,
            Self::Session(Form::Lab) => Section::Lab,
            Self::Session(Form::Guided | Form::Lecture) => match Subject::of(model) {
                Subject::Scene { .. } if !is_challenge() => Section::Course,
                Subject::Scene { .. } | Subject::Sandbox { .. } => Section::Code,
                Subject::Log { .. } => Section::Lab,
            },
        }
    }
}
