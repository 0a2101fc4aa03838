//! The kinds of run that a session can hold, and how they differ.
//!
//! To vary its behaviour, shared code calls a method of `RunKind` or reads the [`Features`]. Code that serves only
//! one kind gets that kind's data from [`protocol::current`] or [`drawing::current`], or asks [`debris::is_shown`].
//! Code that has a run but no model, such as a link's, examines the `RunSpec`.

use lightcone_course::lesson::PictureSpec;
use lightcone_course::protocols::{Command, Heading, Protocol, Setting};
use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::sim::Act;
use lightcone_words::translate;

use super::{actions, claims, debris, drawing, loaded, protocol};
use crate::logic::lesson::protocol_task;
use crate::logic::queries::Caption;
use crate::state::session::schedule::Schedule;
use crate::{Model, Msg};

/// The kind of a session's run.
#[derive(Clone, Copy)]
pub(crate) enum RunKind<'a> {
    /// An ordinary scene, or the program of a lesson or the sandbox.
    Scene,
    /// The Lab's opening scene.
    Satellites,
    /// A classic protocol, or an algorithm in pseudocode.
    Protocol(&'a Protocol),
    /// The user's drawing, with the properties and settings that every drawing has.
    Drawing(&'a Protocol, &'a Plan),
}

/// The options by which the kinds of run differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Features {
    /// Neither a lesson nor the sandbox decides how the run is shown.
    pub is_standalone: bool,
    /// The Lab simulates the whole run ahead, frames the picture for it, and stops it at a known end. The run
    /// can go on from there.
    pub is_previewed: bool,
    /// The diagram groups events into dots, which the user compares and edits through their menus.
    pub has_dots: bool,
    /// The Lab shows properties and a headline instead of the scene's claims.
    pub has_properties: bool,
    /// Only the basic clocks and views are offered until *Tools* is open.
    pub has_few_controls: bool,
    /// The run has an address with a title and a view, and can be presented.
    pub has_address: bool,
    /// The run's name is enough for an address, which needs no link until the user changes something.
    pub has_named_address: bool,
    /// The user can order the run by hand, start it empty, and set it as a task.
    pub is_composable: bool,
    /// The diagram hides routine events until the user asks for them.
    pub hides_routine: bool,
    /// The nodes follow rules, which explain each dot.
    pub has_rules: bool,
    /// The run follows a drawing. Its messages take their drawn times, and the sentences compare it with the
    /// drawing instead of telling what a fault did.
    pub follows_drawing: bool,
    /// The run has a picture of its own, which shows the whole run.
    pub has_own_picture: bool,
    /// The run is a lesson step's task, which locks the switches and most settings.
    pub is_task: bool,
}

impl Features {
    const SCENE: Self = Self {
        is_standalone: false,
        is_previewed: false,
        has_dots: false,
        has_properties: false,
        has_few_controls: false,
        has_address: false,
        has_named_address: false,
        is_composable: false,
        hides_routine: false,
        has_rules: false,
        follows_drawing: false,
        has_own_picture: false,
        is_task: false,
    };
    const SATELLITES: Self = Self { has_own_picture: true, ..Self::SCENE };
    const PROTOCOL: Self = Self {
        is_standalone: true,
        is_previewed: true,
        has_dots: true,
        has_properties: true,
        has_few_controls: true,
        has_address: true,
        has_named_address: true,
        is_composable: true,
        hides_routine: true,
        has_rules: true,
        ..Self::SCENE
    };
    const TASK: Self = Self {
        has_address: false,
        has_named_address: false,
        is_composable: false,
        is_task: true,
        ..Self::PROTOCOL
    };
    const ALGORITHM: Self = Self { has_named_address: false, ..Self::PROTOCOL };
    const DRAWING: Self = Self {
        has_named_address: false,
        is_composable: false,
        hides_routine: false,
        has_rules: false,
        follows_drawing: true,
        ..Self::PROTOCOL
    };
}

impl Model {
    pub(crate) fn run_kind(&self) -> RunKind<'_> {
        match (protocol::current(self), drawing::current(self)) {
            (Some(protocol), Some(plan)) => RunKind::Drawing(protocol, plan),
            (Some(protocol), None) => RunKind::Protocol(protocol),
            (None, _) if self.scene().id == scenes::debris::ID => RunKind::Satellites,
            (None, _) => RunKind::Scene,
        }
    }

    /// Returns the options of the kind of run that is open.
    pub fn features(&self) -> Features {
        match self.run_kind() {
            RunKind::Scene => Features::SCENE,
            RunKind::Satellites => Features::SATELLITES,
            RunKind::Protocol(_) if protocol_task::open(self).is_some() => Features::TASK,
            RunKind::Protocol(_) if self.session.spec().algorithm_text().is_some() => Features::ALGORITHM,
            RunKind::Protocol(_) => Features::PROTOCOL,
            RunKind::Drawing(..) => Features::DRAWING,
        }
    }

    /// Returns the user's actions, to apply them to a changed run. They stay with their events if the whole run is
    /// known, and otherwise keep their times.
    pub(crate) fn schedule(&self) -> Schedule {
        protocol::schedule(self).unwrap_or_else(|| self.session.timed_schedule())
    }

    /// Returns the ID, title and lesson of a run that stands alone.
    pub fn run_heading(&self) -> Option<Heading> {
        self.run_kind().definition().map(|it| it.heading)
    }
}

impl<'a> RunKind<'a> {
    /// Returns the start, properties and settings of a run that stands alone.
    const fn definition(self) -> Option<&'a Protocol> {
        match self {
            Self::Scene | Self::Satellites => None,
            Self::Protocol(protocol) | Self::Drawing(protocol, _) => Some(protocol),
        }
    }

    /// Returns the run's own title, if it is not that of its scene.
    pub(crate) fn title(self) -> Option<&'a str> {
        match self {
            Self::Drawing(_, plan) if !plan.title.is_empty() => Some(&plan.title),
            _ => self.definition().map(|it| translate(&it.title)),
        }
    }

    /// Returns the run as it is before the user changes anything, unless that is its scene's default.
    pub(crate) fn start(self) -> Option<&'a RunSpec> {
        self.definition().map(|it| &it.run.spec)
    }

    /// Returns the run's own picture options, which replace those of a lesson step.
    pub(crate) fn picture(self) -> Option<&'a PictureSpec> {
        self.definition().map(|it| &it.run.picture)
    }

    /// Returns the labels of the run's routine events, unless a lesson step decides what is hidden.
    pub(crate) fn routine_labels(self) -> Option<&'a [String]> {
        self.definition().map(|it| &it.run.picture.without[..])
    }

    /// Returns the settings that are shown without *Tools*.
    pub(crate) fn settings(self) -> &'a [Setting] {
        self.definition().map_or(&[], |it| &it.settings)
    }

    /// Returns the run's own commands, such as *Write*.
    pub(crate) fn commands(self, model: &Model) -> Vec<Command> {
        self.definition().map(|it| it.commands(model.engine())).unwrap_or_default()
    }
}

/// Handles a message to which the kind of run gives its own meaning, and returns any other.
pub(crate) fn intercept(model: &mut Model, msg: Msg) -> Option<Msg> {
    if model.features().has_rules {
        super::rules::panel::observe(model, &msg);
    }
    match model.run_kind() {
        RunKind::Scene => Some(msg),
        RunKind::Satellites => debris::intercept(model, msg),
        RunKind::Protocol(_) | RunKind::Drawing(..) => match loaded::PROTOCOLS.get() {
            Ok(protocols) => (protocols.intercept)(model, msg),
            Err(_) => Some(msg),
        },
    }
}

/// Applies `acts` at the displayed time, as one undo step.
pub(super) fn apply(model: &mut Model, acts: &[Act]) {
    match model.run_kind() {
        RunKind::Scene | RunKind::Satellites => actions::apply_to_scene(model, acts),
        RunKind::Protocol(_) | RunKind::Drawing(..) => {
            if let Ok(protocols) = loaded::PROTOCOLS.get() {
                (protocols.act)(model, acts);
            }
        }
    }
}

/// Returns the headline that reports the outcome of the run so far, if it has one.
pub(crate) fn outcome(model: &Model) -> Option<Caption> {
    match model.run_kind() {
        RunKind::Scene | RunKind::Satellites => claims::outcome(model),
        RunKind::Drawing(..) => (loaded::EFFECTS.get().ok()?.headline_of_drawing)(model),
        RunKind::Protocol(_) => {
            let mut caption = (loaded::PROTOCOLS.get().ok()?.caption)(model)?;
            caption.text.extend(
                loaded::EFFECTS
                    .get()
                    .ok()
                    .and_then(|it| (it.note)(model))
                    .into_iter()
                    .flat_map(|note| [" ", note]),
            );
            Some(caption)
        }
    }
}

impl Model {
    /// Returns whether the page uses the lesson layout instead of the Lab layout.
    pub fn is_guided(&self) -> bool {
        self.guide().is_shown || self.page.is_embedded() && !self.features().is_task
    }
}
