//! What a session shows: a scene, the sandbox's program, or an imported log.

use lightcone_course::scenes::{Scene, sandbox};
use lightcone_engine::sim::Engine;

use crate::Model;

/// What a session shows. Below a log, [`Model::scene`] and [`Model::engine`] are placeholders, so that variant has neither.
#[derive(Clone, Copy)]
pub enum Subject<'a> {
    /// A built-in scene, or the program of a lesson.
    Scene {
        /// What is run.
        scene: &'static Scene,
        /// The run.
        engine: &'a Engine,
    },
    /// The learner's own program, outside any lesson.
    Sandbox {
        /// Its source.
        program: &'a str,
        /// The run.
        engine: &'a Engine,
    },
    /// An imported log, or a figure that was opened as a run.
    Log {
        /// Its file's name, as a rule.
        title: &'a str,
        /// The name of its format.
        format: &'a str,
    },
}

impl<'a> Subject<'a> {
    /// What a model shows.
    pub fn of(model: &'a Model) -> Self {
        if let Some(log) = &model.log {
            return Self::Log { title: log.title(), format: log.format() };
        }
        let (spec, engine) = (model.session.spec(), model.engine());
        match spec.program() {
            Some(program) if model.lesson.id().is_none_or(|id| id == sandbox::SCENE.id) => {
                Self::Sandbox { program, engine }
            }
            _ => Self::Scene { scene: spec.scene, engine },
        }
    }

    /// The scene that is run.
    pub fn scene(self) -> Option<&'static Scene> {
        match self {
            Self::Scene { scene, .. } => Some(scene),
            Self::Sandbox { .. } => Some(&sandbox::SCENE),
            Self::Log { .. } => None,
        }
    }

    /// The simulator, which knows more than the trace: the nodes' states and the messages' contents.
    pub fn engine(self) -> Option<&'a Engine> {
        match self {
            Self::Scene { engine, .. } | Self::Sandbox { engine, .. } => Some(engine),
            Self::Log { .. } => None,
        }
    }

    /// Whether it can be stepped, and run again with other settings.
    pub fn can_run(self) -> bool {
        self.engine().is_some()
    }

    /// Whether a lesson's steps go with it.
    pub fn has_steps(self) -> bool {
        match self {
            Self::Scene { .. } => true,
            Self::Sandbox { .. } | Self::Log { .. } => false,
        }
    }

    /// The program, if it is the learner's own.
    pub fn own_program(self) -> Option<&'a str> {
        match self {
            Self::Sandbox { program, .. } => Some(program),
            Self::Scene { .. } | Self::Log { .. } => None,
        }
    }

    /// The scene's id, or the log's title.
    pub(crate) fn name(self) -> &'a str {
        match self {
            Self::Scene { scene, .. } => scene.id,
            Self::Sandbox { .. } => sandbox::SCENE.id,
            Self::Log { title, .. } => title,
        }
    }

    /// When the scene begins, in seconds of its day, if it says so. A log has its own times.
    pub(crate) fn epoch(self) -> Option<u64> {
        self.scene()?.epoch
    }
}
