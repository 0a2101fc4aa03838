//! The page's screens, and the header entries that lead to them.
//!
//! The [`Model`] is the state of only one screen, the session, and does not depend on the others.

use lightcone_course::lesson::syllabus::{self, Recap, Topic};

use crate::Model;
use crate::logic::address::route::{ChapterRoute, Form, PlayRoute, Route, TeachRoute};
pub use crate::logic::lesson::{fill_lab, open_switches};
use crate::logic::queries::subject::Subject;
use crate::logic::screens::practice::Address;

/// The screen shown below the page's header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The front page, which shows the playground.
    Front,
    /// The playground at its own URL, `#play`.
    Play(PlayRoute),
    /// The course map.
    Course,
    /// The recap of a part of the course.
    Recap(Recap),
    /// The chapter of a part of the course.
    Chapter(ChapterRoute),
    /// The list of coding challenges.
    Challenges,
    /// A page for teachers.
    Teach(TeachRoute),
    /// The figure editor.
    Draw {
        /// The figure's source text, if the editor was opened from a link and the figure has not been edited
        /// since.
        linked: Option<String>,
        /// The screen to which *Close* returns.
        behind: Box<Self>,
    },
    /// A generated practice problem, or the Practice page if `None`.
    Practice(Option<Address>),
    /// A mock exam, or the page for choosing one. Holds the part of the URL after `#practice/exam/`.
    Exam(String),
    /// The puzzle screen.
    Step(crate::logic::screens::puzzle::Address),
    /// The model's scene, program or log (its [`Subject`]), in the given layout.
    Session(Form),
}

/// A navigation entry in the page's header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// The front page with the shop game. Its entry is the logo.
    Front,
    /// The course map, lessons, chapters and recaps.
    Course,
    /// The Lab, which shows a run with all controls.
    Lab,
    /// The figure editor.
    Draw,
    /// The puzzles in which the learner acts as the network.
    Puzzles,
    /// The practice problems, the Rust exercises, the challenges and the sandbox.
    Exercises,
    /// The pages for teachers.
    Teach,
}

impl Section {
    /// The sections that the header lists after the logo, in order.
    pub const LISTED: [Self; 6] =
        [Self::Course, Self::Lab, Self::Draw, Self::Puzzles, Self::Exercises, Self::Teach];
}

impl Screen {
    /// Returns the session screen in the model's current layout. An imported log always uses the Lab.
    pub fn session(model: &Model) -> Self {
        Self::Session(match Subject::of(model) {
            Subject::Scene { .. } | Subject::Sandbox { .. } if model.is_guided() => Form::Guided,
            Subject::Scene { .. } | Subject::Sandbox { .. } | Subject::Log { .. } => Form::Lab,
        })
    }

    /// Returns the screen to switch to if `model` has entered or left the Lab, or `None` if this screen is
    /// still the right one.
    pub fn corrected(&self, model: &Model) -> Option<Self> {
        Some(Self::session(model)).filter(|session| self.is_session() && !self.shares_view_with(session))
    }

    /// Returns the figure editor's screen, which returns to this screen when closed.
    #[must_use]
    pub fn draw(&self, linked: Option<String>) -> Self {
        Self::Draw { linked, behind: Box::new(self.without_draw().clone()) }
    }

    /// If this screen is the figure editor, returns the screen from which it was opened. Otherwise returns
    /// `self`.
    pub fn without_draw(&self) -> &Self {
        if let Self::Draw { behind, .. } = self { behind } else { self }
    }

    /// Returns whether this screen displays the `Model`.
    pub fn is_session(&self) -> bool {
        matches!(self, Self::Session(_))
    }

    /// Returns whether this screen shows the playground.
    pub fn is_playground(&self) -> bool {
        matches!(self, Self::Front | Self::Play(_))
    }

    /// Returns whether this screen's DOM elements can be reused for `next`. Course pages are always rebuilt,
    /// because they read the browser's storage only when created.
    pub fn shares_view_with(&self, next: &Self) -> bool {
        match self {
            Self::Front | Self::Play(_) => next.is_playground(),
            Self::Session(Form::Lab) | Self::Practice(_) | Self::Exam(_) => self == next,
            Self::Session(Form::Guided | Form::Lecture) => {
                matches!(next, Self::Session(Form::Guided | Form::Lecture))
            }
            Self::Draw { .. } => matches!(next, Self::Draw { .. }),
            Self::Chapter(own) => matches!(next, Self::Chapter(next) if next.id == own.id),
            Self::Step(_) => matches!(next, Self::Step(_)),
            Self::Course | Self::Recap(_) | Self::Challenges | Self::Teach(_) => false,
        }
    }

    /// Returns this screen's route, or `None` for the session, whose route comes from [`Route::of_model`].
    pub fn route(&self) -> Option<Route> {
        match self {
            Self::Front => Some(Route::Front),
            Self::Play(route) => Some(Route::Play(route.clone())),
            Self::Course => Some(Route::Course(None)),
            Self::Recap(recap) => Some(Route::Course(Some(*recap))),
            Self::Chapter(route) => Some(Route::Chapter(route.clone())),
            Self::Challenges => Some(Route::Challenges),
            Self::Teach(teaching) => Some(Route::Teach(teaching.clone())),
            Self::Draw { linked, .. } => Some(Route::Draw(linked.clone())),
            Self::Practice(address) => Some(Route::Practice(*address)),
            Self::Exam(path) => Some(Route::Exam(path.clone())),
            Self::Step(address) => Some(Route::Step(address.clone())),
            Self::Session(_) => None,
        }
    }

    /// Returns the header entry to highlight for this screen.
    pub fn section(&self, model: &Model) -> Section {
        let is_challenge = || syllabus::find(model.lesson_id()).is_some_and(Topic::is_challenge);
        match self {
            Self::Front | Self::Play(_) => Section::Front,
            Self::Course | Self::Recap(_) | Self::Chapter(_) => Section::Course,
            Self::Teach(_) => Section::Teach,
            Self::Draw { .. } => Section::Draw,
            Self::Practice(_) | Self::Exam(_) | Self::Challenges => Section::Exercises,
            Self::Step(_) => Section::Puzzles,
            Self::Session(Form::Lab) => Section::Lab,
            Self::Session(Form::Guided | Form::Lecture) => match Subject::of(model) {
                Subject::Scene { .. } if !is_challenge() => Section::Course,
                Subject::Scene { .. } | Subject::Sandbox { .. } => Section::Exercises,
                Subject::Log { .. } => Section::Lab,
            },
        }
    }
}
