//! What a session shows: a scene, the sandbox's program, or an imported log.

use lightcone_course::scenes::{Scene, sandbox};
use lightcone_engine::sim::Engine;

use crate::Model;

/// What a session shows: a scene, the sandbox's program or an imported log.
///
/// For a log, [`Model::scene`] and [`Model::engine`] are placeholders, so that variant exposes neither.
#[derive(Clone, Copy)]
pub enum Subject<'a> {
    /// A built-in scene, or the program of a lesson or a classic protocol.
    Scene {
        /// The scene being simulated.
        scene: &'static Scene,
        /// The engine that simulates the scene.
        engine: &'a Engine,
    },
    /// The learner's own program, outside any lesson.
    Sandbox {
        /// The program's source code.
        program: &'a str,
        /// The engine that simulates the program.
        engine: &'a Engine,
    },
    /// An imported log, or a figure that was opened as a run.
    Log {
        /// The log's title, which is usually its file name.
        title: &'a str,
        /// The name of the log's format.
        format: &'a str,
    },
}

impl<'a> Subject<'a> {
    /// Returns what `model` currently shows.
    pub fn of(model: &'a Model) -> Self {
        if let Some(log) = &model.log {
            return Self::Log { title: log.title(), format: log.format() };
        }
        let (spec, engine) = (model.session.spec(), model.engine());
        match spec.program() {
            Some(program)
                if !model.features().is_standalone
                    && model.lesson.id().is_none_or(|id| id == sandbox::SCENE.id) =>
            {
                Self::Sandbox { program, engine }
            }
            _ => Self::Scene { scene: spec.scene, engine },
        }
    }

    /// Returns the scene being simulated, or `None` for an imported log.
    pub fn scene(self) -> Option<&'static Scene> {
        match self {
            Self::Scene { scene, .. } => Some(scene),
            Self::Sandbox { .. } => Some(&sandbox::SCENE),
            Self::Log { .. } => None,
        }
    }

    /// Returns the engine, or `None` for an imported log. Unlike the trace, it knows the nodes' states and
    /// the messages' contents.
    pub fn engine(self) -> Option<&'a Engine> {
        match self {
            Self::Scene { engine, .. } | Self::Sandbox { engine, .. } => Some(engine),
            Self::Log { .. } => None,
        }
    }

    /// Returns whether this is a simulation, which can be stepped and rerun with other settings.
    pub fn can_run(self) -> bool {
        self.engine().is_some()
    }

    /// Returns whether this subject can have lesson steps, which is true only of a scene.
    pub fn has_steps(self) -> bool {
        match self {
            Self::Scene { .. } => true,
            Self::Sandbox { .. } | Self::Log { .. } => false,
        }
    }

    /// Returns the source code of the sandbox's program, or `None` outside the sandbox.
    pub fn own_program(self) -> Option<&'a str> {
        match self {
            Self::Sandbox { program, .. } => Some(program),
            Self::Scene { .. } | Self::Log { .. } => None,
        }
    }

    /// Returns the scene's ID or the log's title.
    pub(crate) fn name(self) -> &'a str {
        match self {
            Self::Scene { scene, .. } => scene.id,
            Self::Sandbox { .. } => sandbox::SCENE.id,
            Self::Log { title, .. } => title,
        }
    }

    /// Returns the scene's start time in seconds since midnight, if it defines one. A log has its own times.
    pub(crate) fn epoch(self) -> Option<u64> {
        self.scene()?.epoch
    }
}
