//! The class `Lightcone`, by which another page's script drives a run: open a scene or a link, step, go back, act,
//! and read events and messages as plain objects.
//!
//! It has a run of its own and knows nothing of the page; loading the module into a document without the page's
//! `boot` element draws nothing. Rows have the fields of the exported JSON (see
//! [`trace_json`]). What cannot be done throws an `Error` whose message says place, value
//! and way out, and changes nothing.
//!
//! ```js
//! import init, { Lightcone } from "./lightcone.js";
//! await init();
//! const run = new Lightcone("crossed-letters");
//! run.step(4);
//! for (const event of run.events()) console.log(event.label, event.lamport);
//! ```

mod acts;
mod types;

use std::sync::Arc;

use lightcone_app::link::NO_HASH;
use lightcone_app::{FORMAT, Link, View, figure};
use lightcone_course::scenes::{self, RunSpec, Verdict};
use lightcone_diagram::{Theme, svg};
use lightcone_engine::sim::{Ended, Position, Recording, Settings, Tape};
use lightcone_formats::trace_json;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

/// A run that a script drives.
#[wasm_bindgen]
pub struct Lightcone {
    spec: RunSpec,
    view: View,
    run: Recording,
    link_differs: bool,
}

#[wasm_bindgen]
impl Lightcone {
    /// Opens a scene by its id or by the address of its lesson, or a shared link at its turn. A scene stands at its start;
    /// its seed is its own unless one is given, as a decimal string. `dials` turns the scene's own and those of faults, by their
    /// ids: `{ "thruster.commands": 1 }`.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "string")] scene_or_link: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "string | number")] seed: Option<JsValue>,
        #[wasm_bindgen(unchecked_optional_param_type = "Record<string, number>")] dials: Option<JsValue>,
    ) -> Result<Lightcone, JsError> {
        let Some(scene_or_link) = scene_or_link.as_string() else {
            let says = "a run is opened by the id of a scene or by a link, both as strings; `Lightcone.scenes()` has the ids";
            return Err(JsError::new(says));
        };
        // The address of a lesson's step names its scene.
        let place = scene_or_link.rsplit_once('#').map(|(_, place)| place);
        let lesson = place.and_then(|place| scenes::find(place.split('/').next().unwrap_or(place)));
        if place.is_some() && lesson.is_none() {
            return Self::of_link(&scene_or_link);
        }
        let scene = lesson.map_or(scene_or_link.as_str(), |scene| scene.id);
        // A number is what a script writes first, and as good as its digits.
        let digits = |seed: JsValue| seed.as_string().or_else(|| seed.as_f64().map(|seed| seed.to_string()));
        let seed = seed.filter(|seed| !seed.is_null() && !seed.is_undefined());
        let seed = seed.map(|seed| digits(seed).unwrap_or_default());
        let seed = seed.map(|text| text.trim().parse().map(lightcone_engine::base::Seed).map_err(|_| text));
        let seed = seed.transpose().map_err(|text| {
            JsError::new(&format!("the seed {text:?} is no whole number; give one from 0 to {}", u64::MAX))
        })?;
        let dials: Option<_> = serde_wasm_bindgen::from_value(dials.unwrap_or_default()).map_err(|_| {
            JsError::new("dials are whole numbers by their ids, as in { \"thruster.commands\": 1 }")
        })?;
        let settings = Settings { dials: dials.unwrap_or_default(), ..Settings::default() };
        let spec = RunSpec::new(scene, seed, settings, Tape::default())?;
        refuse_sandbox(&spec)?;
        let view = View { clock: spec.scene.clock.to_owned(), ..View::default() };
        Ok(Self { run: Recording::new(Arc::new(spec.setup())), spec, view, link_differs: false })
    }

    fn of_link(link: &str) -> Result<Lightcone, JsError> {
        let link = Link::parse(link)?;
        refuse_sandbox(&link.spec)?;
        let mut run = Recording::with_tape(Arc::new(link.spec.setup()), link.spec.tape.clone());
        run.seek(link.position).map_err(refused)?;
        let link_differs = link.hash != NO_HASH && link.hash != run.engine().trace().hash().short();
        Ok(Self { run, spec: link.spec, view: link.view, link_differs })
    }

    /// The scenes that can be opened: `id`, `number`, `title` and `effect` of each.
    pub fn scenes() -> Result<types::Scenes, JsError> {
        #[derive(Serialize)]
        struct Row {
            id: &'static str,
            number: &'static str,
            title: &'static str,
            effect: &'static str,
        }
        let row = |scene: &&'static scenes::Scene| Row {
            id: scene.id,
            number: scene.number,
            title: scene.title,
            effect: scene.effect,
        };
        plain(
            &scenes::ALL
                .iter()
                .filter(|scene| scene.id != scenes::sandbox::SCENE.id)
                .map(row)
                .collect::<Vec<_>>(),
        )
    }

    /// Takes one turn, or as many as asked for, with the actions of the tape in between. Returns how many were
    /// taken: fewer than asked for where the run ends, and `ended` then says why.
    pub fn step(&mut self, turns: Option<f64>) -> Result<u32, JsError> {
        let turns = whole(turns.unwrap_or(1.0))?;
        Ok((0..turns).take_while(|_| self.run.step().is_ok()).count() as u32)
    }

    /// Goes back one turn, or as many as asked for; to the start at most.
    #[wasm_bindgen(js_name = stepBack)]
    pub fn step_back(&mut self, turns: Option<f64>) -> Result<(), JsError> {
        let turn = self.run.position().turn.saturating_sub(whole(turns.unwrap_or(1.0))?.into());
        self.go(turn)
    }

    /// Goes to a turn, back or forth. Actions before it are carried out.
    pub fn seek(&mut self, turn: f64) -> Result<(), JsError> {
        self.go(whole(turn)?.into())
    }

    /// The space-time diagram of what has happened, as the text of an SVG file.
    pub fn svg(&self) -> String {
        let (scene, engine) = (self.spec.scene, self.run.engine());
        let broken = figure::broken(scene, &self.spec.findings(engine, false), engine);
        let drawing = figure::drawing(scene.title, engine, &self.view, &broken, figure::WIDTH);
        svg::write(&drawing, Theme::Light)
    }

    fn go(&mut self, turn: u64) -> Result<(), JsError> {
        let actions = self.run.engine().tape().actions();
        let actions = actions.partition_point(|action| action.after_turn < turn);
        let here = self.run.position();
        let reached = self.run.seek(Position { turn, actions });
        if reached.is_err() {
            // What throws changes nothing.
            let _ = self.run.seek(here);
        }
        reached.map_err(refused)
    }

    /// Does something by hand, where the run stands, and puts it on the tape. What was recorded behind here is
    /// forgotten.
    pub fn act(&mut self, act: types::Act) -> Result<(), JsError> {
        let act = acts::read(&act.into()).map_err(|why| JsError::new(&why))?;
        self.run.act(&act).map_err(|why| JsError::new(&why))
    }

    /// How many turns were taken.
    #[wasm_bindgen(getter)]
    pub fn turn(&self) -> f64 {
        self.run.position().turn as f64
    }

    /// The true time in nanoseconds since the scene's epoch.
    #[wasm_bindgen(getter, js_name = trueNs)]
    pub fn true_ns(&self) -> f64 {
        self.run.engine().now().0 as f64
    }

    /// Why there is no further turn, in a sentence; `undefined` while there may be one.
    #[wasm_bindgen(getter)]
    pub fn ended(&self) -> Option<String> {
        self.run.engine().ended().map(ToString::to_string)
    }

    /// SHA-256 of all that was recorded, as 64 hexadecimal digits. Equal runs have equal hashes.
    #[wasm_bindgen(getter, js_name = traceHash)]
    pub fn trace_hash(&self) -> String {
        self.run.engine().trace().hash().to_string()
    }

    /// The part of a link behind the page's address, `#` included, that opens this run at this turn.
    #[wasm_bindgen(getter)]
    pub fn link(&self) -> String {
        let mut spec = self.spec.clone();
        spec.tape = self.run.engine().tape().clone();
        let hash = self.run.engine().trace().hash().short();
        Link { spec, position: self.run.position(), view: self.view.clone(), format: FORMAT, hash }.write()
    }

    /// Whether the link that this was opened from now gives another run than the one that was shared.
    #[wasm_bindgen(getter, js_name = linkDiffers)]
    pub fn link_differs(&self) -> bool {
        self.link_differs
    }

    /// The nodes: `id` and `name` of each.
    pub fn nodes(&self) -> Result<types::Nodes, JsError> {
        plain(&trace_json::nodes(self.run.engine().trace()))
    }

    /// The events so far, from the one at place `first` on.
    pub fn events(&self, first: Option<u32>) -> Result<types::Events, JsError> {
        plain(&trace_json::events(self.run.engine().trace(), first.unwrap_or(0) as usize))
    }

    /// The messages so far, from the one at place `first` on, each with its fate.
    pub fn messages(&self, first: Option<u32>) -> Result<types::Messages, JsError> {
        plain(&trace_json::messages(self.run.engine().trace(), first.unwrap_or(0) as usize))
    }

    /// The copies of messages that are in flight, by the names that `act` takes.
    #[wasm_bindgen(js_name = inFlight)]
    pub fn in_flight(&self) -> Result<types::Refs, JsError> {
        let packets = self.run.engine().in_flight();
        plain(&packets.iter().map(|packet| packet.name).collect::<Vec<_>>())
    }

    /// What the run says of the scene's claims.
    pub fn claims(&self) -> Result<types::Claims, JsError> {
        #[derive(Serialize)]
        struct Row {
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
            Row { id: finding.claim.id, says: finding.claim.says, holds, event }
        });
        plain(&rows.collect::<Vec<_>>())
    }
}

/// The interpreter is loaded by the page, and not by this class.
fn refuse_sandbox(spec: &RunSpec) -> Result<(), JsError> {
    let says = "a run of the sandbox needs the interpreter, which this class does not have; open the link in the page or in a frame, or give it to `lightcone run --link`";
    spec.program().map_or(Ok(()), |_| Err(JsError::new(says)))
}

/// A value as a plain object: no maps, no big integers, `null` where there is nothing.
fn plain<T: JsCast>(value: &impl Serialize) -> Result<T, JsError> {
    let made = value.serialize(&Serializer::json_compatible())?;
    Ok(made.unchecked_into())
}

/// A count that a script gave.
fn whole(count: f64) -> Result<u32, JsError> {
    if count.fract() == 0.0 && (0.0..=f64::from(u32::MAX)).contains(&count) {
        return Ok(count as u32);
    }
    Err(JsError::new(&format!("{count} is no number of turns; give a whole number that is not below 0")))
}

#[expect(clippy::needless_pass_by_value, reason = "it is mapped over results")]
fn refused(ended: Ended) -> JsError {
    JsError::new(&ended.to_string())
}
