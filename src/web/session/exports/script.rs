//! The class `Lightcone`, by which another page's script drives a run: open a scene or a link, step, go back, act,
//! and read events and messages as plain objects.
//!
//! It has a run of its own and knows nothing of the page; loading the module into a document without the page's
//! `boot` element draws nothing. Rows have the fields of the exported JSON (see
//! [`lightcone_formats::trace_json`]). What cannot be done throws an `Error` whose message says place, value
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
mod run;
mod types;

use wasm_bindgen::prelude::*;

use self::run::{Driven, Run};
use crate::kit::split::{SplitPoint, provide_all_scenes, split};

split! { session:
    fn open(scene_or_link: &JsValue, seed: Option<JsValue>, dials: Option<JsValue>) -> Result<Box<dyn Run>, JsError> {
        Ok(Box::new(Driven::open(scene_or_link, seed, dials)?))
    }
}

split! { session:
    fn scenes() -> Result<types::Scenes, JsError> {
        run::scenes()
    }
}

/// On the page itself the module runs before the class's code is linked, and calling that would trap.
fn require_init() -> Result<(), JsError> {
    let refusal = || JsError::new("Lightcone is not loaded; await init() first");
    SplitPoint::Session.is_linked().then_some(()).ok_or_else(refusal)
}

/// A run that a script drives.
#[wasm_bindgen]
pub struct Lightcone(Box<dyn Run>);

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
        require_init()?;
        provide_all_scenes();
        open(scene_or_link, seed, dials).map(Self)
    }

    /// The scenes that can be opened: `id`, `number`, `title` and `effect` of each.
    pub fn scenes() -> Result<types::Scenes, JsError> {
        require_init()?;
        scenes()
    }

    /// Takes one turn, or as many as asked for, with the actions of the tape in between. Returns how many were
    /// taken: fewer than asked for where the run ends, and `ended` then says why.
    pub fn step(&mut self, turns: Option<f64>) -> Result<u32, JsError> {
        self.0.step(turns)
    }

    /// Goes back one turn, or as many as asked for; to the start at most.
    #[wasm_bindgen(js_name = stepBack)]
    pub fn step_back(&mut self, turns: Option<f64>) -> Result<(), JsError> {
        self.0.step_back(turns)
    }

    /// Goes to a turn, back or forth. Actions before it are carried out.
    pub fn seek(&mut self, turn: f64) -> Result<(), JsError> {
        self.0.seek(turn)
    }

    /// The space-time diagram of what has happened, as the text of an SVG file.
    pub fn svg(&self) -> String {
        self.0.svg()
    }

    /// Does something by hand, where the run stands, and puts it on the tape. What was recorded behind here is
    /// forgotten.
    pub fn act(&mut self, act: types::Act) -> Result<(), JsError> {
        self.0.act(act)
    }

    /// How many turns were taken.
    #[wasm_bindgen(getter)]
    pub fn turn(&self) -> f64 {
        self.0.turn()
    }

    /// The true time in nanoseconds since the scene's epoch.
    #[wasm_bindgen(getter, js_name = trueNs)]
    pub fn true_ns(&self) -> f64 {
        self.0.true_ns()
    }

    /// Why there is no further turn, in a sentence; `undefined` while there may be one.
    #[wasm_bindgen(getter)]
    pub fn ended(&self) -> Option<String> {
        self.0.ended()
    }

    /// SHA-256 of all that was recorded, as 64 hexadecimal digits. Equal runs have equal hashes.
    #[wasm_bindgen(getter, js_name = traceHash)]
    pub fn trace_hash(&self) -> String {
        self.0.trace_hash()
    }

    /// The part of a link behind the page's address, `#` included, that opens this run at this turn.
    #[wasm_bindgen(getter)]
    pub fn link(&self) -> String {
        self.0.link()
    }

    /// Whether the link that this was opened from now gives another run than the one that was shared.
    #[wasm_bindgen(getter, js_name = linkDiffers)]
    pub fn link_differs(&self) -> bool {
        self.0.link_differs()
    }

    /// The nodes: `id` and `name` of each.
    pub fn nodes(&self) -> Result<types::Nodes, JsError> {
        self.0.nodes()
    }

    /// The events so far, from the one at place `first` on.
    pub fn events(&self, first: Option<u32>) -> Result<types::Events, JsError> {
        self.0.events(first)
    }

    /// The messages so far, from the one at place `first` on, each with its fate.
    pub fn messages(&self, first: Option<u32>) -> Result<types::Messages, JsError> {
        self.0.messages(first)
    }

    /// The copies of messages that are in flight, by the names that `act` takes.
    #[wasm_bindgen(js_name = inFlight)]
    pub fn in_flight(&self) -> Result<types::Refs, JsError> {
        self.0.in_flight()
    }

    /// What the run says of the scene's claims.
    pub fn claims(&self) -> Result<types::Claims, JsError> {
        self.0.claims()
    }
}
