//! The implementation of the JavaScript class `Lightcone`.

use std::sync::Arc;

use lightcone_app::lab::address;
use lightcone_app::link::NO_HASH;
use lightcone_app::route::{ProtocolRoute, Route};
use lightcone_app::{FORMAT, Link, View, figure};
use lightcone_course::scenes::{self, RunSpec, Verdict};
use lightcone_diagram::{Theme, svg};
use lightcone_engine::sim::{Ended, Position, Recording, Settings, Tape};
use lightcone_formats::trace_json;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

use super::{acts, types};

const NEEDS_INTERPRETER: &str = "a run of the sandbox needs the interpreter, which this class does not have; open the link in the page or in a frame, or give it to `lightcone run --link`";

/// The methods of the JavaScript class `Lightcone`, which documents them.
///
/// The exports call through this trait because any code that an export references directly ends up in the
/// release page's main module.
pub(super) trait Run {
    fn step(&mut self, turns: Option<f64>) -> Result<u32, JsError>;
    fn step_back(&mut self, turns: Option<f64>) -> Result<(), JsError>;
    fn seek(&mut self, turn: f64) -> Result<(), JsError>;
    fn svg(&self) -> String;
    fn act(&mut self, act: types::Act) -> Result<(), JsError>;
    fn turn(&self) -> f64;
    fn true_ns(&self) -> f64;
    fn ended(&self) -> Option<String>;
    fn trace_hash(&self) -> String;
    fn link(&self) -> String;
    fn link_differs(&self) -> bool;
    fn nodes(&self) -> Result<types::Nodes, JsError>;
    fn events(&self, first: Option<u32>) -> Result<types::Events, JsError>;
    fn messages(&self, first: Option<u32>) -> Result<types::Messages, JsError>;
    fn in_flight(&self) -> Result<types::Refs, JsError>;
    fn claims(&self) -> Result<types::Claims, JsError>;
}

/// The state of one instance of the JavaScript class `Lightcone`.
pub(super) struct ScriptedRun {
    spec: RunSpec,
    view: View,
    run: Recording,
    link_differs: bool,
}

impl ScriptedRun {
    /// Opens a scene, a shared link or a protocol's address. See [`super::Lightcone::new`].
    pub(super) fn open(
        scene_or_link: &JsValue,
        seed: Option<JsValue>,
        dials: Option<JsValue>,
    ) -> Result<Self, JsError> {
        let Some(scene_or_link) = scene_or_link.as_string() else {
            let says = "to open a run, pass the id of a scene or a link as a string; `Lightcone.scenes()` lists the ids";
            return Err(JsError::new(says));
        };
        // The address of a lesson step starts with the id of its scene.
        let place = scene_or_link.rsplit_once('#').map(|(_, place)| place);
        let lesson = place.and_then(|place| scenes::find(place.split('/').next().unwrap_or(place)));
        if let Some(route) = Route::protocol_in(&scene_or_link) {
            return Self::of_link(protocol_link(&route)?);
        }
        if place.is_some() && lesson.is_none() {
            return Self::of_link(Link::parse(&scene_or_link)?);
        }
        let scene = lesson.map_or(scene_or_link.as_str(), |scene| scene.id);
        // Script authors are likely to pass a number, so treat it like its decimal string.
        let digits = |seed: JsValue| seed.as_string().or_else(|| seed.as_f64().map(|seed| seed.to_string()));
        let seed = seed.filter(|seed| !seed.is_null() && !seed.is_undefined());
        let seed = seed.map(|seed| digits(seed).unwrap_or_default());
        let seed = seed.map(|text| text.trim().parse().map(lightcone_engine::base::Seed).map_err(|_| text));
        let seed = seed.transpose().map_err(|text| {
            JsError::new(&format!("the seed {text:?} is not a whole number; give one from 0 to {}", u64::MAX))
        })?;
        let dials: Option<_> = serde_wasm_bindgen::from_value(dials.unwrap_or_default()).map_err(|_| {
            JsError::new(
                "dials must be an object that maps ids to whole numbers, as in { \"thruster.commands\": 1 }",
            )
        })?;
        let mut settings = Settings { dials: dials.unwrap_or_default(), ..Settings::default() };
        scenes::given_disks::fill_promises(&mut settings);
        let spec = RunSpec::new(scene, seed, settings, Tape::default())?;
        spec.check_limits()?;
        refuse_sandbox(&spec)?;
        let view = View { clock: spec.scene.clock.to_owned(), ..View::default() };
        Ok(Self { run: Recording::new(Arc::new(spec.setup())), spec, view, link_differs: false })
    }

    fn of_link(link: Link) -> Result<Self, JsError> {
        refuse_sandbox(&link.spec)?;
        let mut run = Recording::with_tape(Arc::new(link.spec.setup()), link.spec.tape.clone());
        run.seek(link.position).map_err(refused)?;
        let link_differs = link.hash != NO_HASH && link.hash != run.engine().trace().hash().short();
        Ok(Self { run, spec: link.spec, view: link.view, link_differs })
    }

    fn go(&mut self, turn: u64) -> Result<(), JsError> {
        let actions = self.run.engine().tape().actions();
        let actions = actions.partition_point(|action| action.after_turn < turn);
        let here = self.run.position();
        let reached = self.run.seek(Position { turn, actions });
        if reached.is_err() {
            // A call that throws must leave the run unchanged.
            let _ = self.run.seek(here);
        }
        reached.map_err(refused)
    }
}

impl Run for ScriptedRun {
    fn step(&mut self, turns: Option<f64>) -> Result<u32, JsError> {
        let turns = turn_count(turns.unwrap_or(1.0))?;
        Ok((0..turns).take_while(|_| self.run.step().is_ok()).count() as u32)
    }

    fn step_back(&mut self, turns: Option<f64>) -> Result<(), JsError> {
        let turn = self.run.position().turn.saturating_sub(turn_count(turns.unwrap_or(1.0))?.into());
        self.go(turn)
    }

    fn seek(&mut self, turn: f64) -> Result<(), JsError> {
        self.go(turn_count(turn)?.into())
    }

    fn svg(&self) -> String {
        let (scene, engine) = (self.spec.scene, self.run.engine());
        let broken = figure::broken(scene, &self.spec.findings(engine, false), engine);
        let drawing = figure::drawing(scene.title, engine, &self.view, &broken, figure::WIDTH);
        svg::write(&drawing, Theme::Light)
    }

    fn act(&mut self, act: types::Act) -> Result<(), JsError> {
        let act = acts::read(&act.into()).map_err(|why| JsError::new(&why))?;
        self.run.act(&act).map_err(|why| JsError::new(&why))
    }

    fn turn(&self) -> f64 {
        self.run.position().turn as f64
    }

    fn true_ns(&self) -> f64 {
        self.run.engine().now().0 as f64
    }

    fn ended(&self) -> Option<String> {
        self.run.engine().ended().map(ToString::to_string)
    }

    fn trace_hash(&self) -> String {
        self.run.engine().trace().hash().to_string()
    }

    fn link(&self) -> String {
        let mut spec = self.spec.clone();
        spec.tape = self.run.engine().tape().clone();
        let hash = self.run.engine().trace().hash().short();
        Link { spec, position: self.run.position(), view: self.view.clone(), format: FORMAT, hash }.write()
    }

    fn link_differs(&self) -> bool {
        self.link_differs
    }

    fn nodes(&self) -> Result<types::Nodes, JsError> {
        to_js(&trace_json::nodes(self.run.engine().trace()))
    }

    fn events(&self, first: Option<u32>) -> Result<types::Events, JsError> {
        to_js(&trace_json::events(self.run.engine().trace(), first.unwrap_or(0) as usize))
    }

    fn messages(&self, first: Option<u32>) -> Result<types::Messages, JsError> {
        to_js(&trace_json::messages(self.run.engine().trace(), first.unwrap_or(0) as usize))
    }

    fn in_flight(&self) -> Result<types::Refs, JsError> {
        let packets = self.run.engine().in_flight();
        to_js(&packets.iter().map(|packet| packet.name).collect::<Vec<_>>())
    }

    fn claims(&self) -> Result<types::Claims, JsError> {
        #[derive(Serialize)]
        struct ClaimJson {
            id: &'static str,
            says: &'static str,
            holds: Option<bool>,
            event: Option<lightcone_engine::base::EventId>,
        }
        let is_over = self.run.engine().ended().is_some_and(Ended::is_over);
        let findings = self.spec.findings(self.run.engine(), is_over).into_iter();
        let rows = findings.map(|finding| {
            let (holds, event) = match finding.verdict {
                Verdict::Holds => (Some(true), None),
                Verdict::Broken(event) => (Some(false), event),
                Verdict::Undecided => (None, None),
            };
            ClaimJson { id: finding.claim.id, says: finding.claim.says, holds, event }
        });
        to_js(&rows.collect::<Vec<_>>())
    }
}

/// Returns a JavaScript array that describes every scene except the sandbox.
pub(super) fn scenes() -> Result<types::Scenes, JsError> {
    #[derive(Serialize)]
    struct SceneJson {
        id: &'static str,
        number: &'static str,
        title: &'static str,
        effect: &'static str,
    }
    let row = |scene: &&'static scenes::Scene| SceneJson {
        id: scene.id,
        number: scene.number,
        title: scene.title,
        effect: scene.effect,
    };
    to_js(
        &scenes::ALL
            .iter()
            .filter(|scene| scene.id != scenes::sandbox::SCENE.id)
            .map(row)
            .collect::<Vec<_>>(),
    )
}

/// Returns the run that a protocol's address describes.
fn protocol_link(route: &ProtocolRoute) -> Result<Link, JsError> {
    address::resolve(route).map(|run| run.link).map_err(|why| JsError::new(&why))
}

/// Returns an error if `spec` has a sandbox program. Such a run needs the interpreter, which only the page
/// loads.
fn refuse_sandbox(spec: &RunSpec) -> Result<(), JsError> {
    spec.program().map_or(Ok(()), |_| Err(JsError::new(NEEDS_INTERPRETER)))
}

/// Serialises `value` to a JSON-compatible JavaScript value: no `Map` or `BigInt`, and `null` for `None`.
fn to_js<T: JsCast>(value: &impl Serialize) -> Result<T, JsError> {
    let made = value.serialize(&Serializer::json_compatible())?;
    Ok(made.unchecked_into())
}

/// Converts a turn count from JavaScript to `u32`, or returns an error if it is fractional or out of range.
fn turn_count(count: f64) -> Result<u32, JsError> {
    if count.fract() == 0.0 && (0.0..=f64::from(u32::MAX)).contains(&count) {
        return Ok(count as u32);
    }
    Err(JsError::new(&format!("{count} is not a number of turns; give a non-negative whole number")))
}

#[expect(clippy::needless_pass_by_value, reason = "it is mapped over results")]
fn refused(ended: Ended) -> JsError {
    JsError::new(&ended.to_string())
}
