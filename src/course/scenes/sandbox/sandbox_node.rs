//! The node that runs a learner's program. It stores the program's state as bytes, and calls the interpreter
//! to run each handler.

use std::sync::Arc;

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Card, Class, Context, Face, Incoming, Item, Order, Program, TimerId};
use lightcone_exercises::sandbox::{
    Bytes, Call, EffectKind, Failure, HandlerCall, Input, Label, Reply, Request, RowKind,
};
use serde::{Serialize, Serializer};

use super::faces::{ByzantineState, HandlerRole, SECOND_FACE, face_of};
use super::interpreter::{ask, outcome};
use super::source::Source;

/// The storage key under which a node's `disk` field is persisted.
pub(super) const DISK: &str = "disk";

/// The number of nanoseconds in a millisecond. A learner's program reads its clocks in milliseconds.
pub(super) const MS: i64 = 1_000_000;

/// The upper bound of the random offset given to a node's clocks when a workload is running, in milliseconds.
const MAX_OFFSET: u64 = 1_000;

/// A simulated node that runs the learner's program in the interpreter.
#[derive(Clone)]
pub(crate) struct SandboxNode {
    pub(super) source: Arc<Source>,
    /// The node's state, serialised in the interpreter's format.
    pub(super) state: Bytes,
    /// The state that the node last wrote to disk. A search uses it to check assertions after a crash.
    pub(super) disk: Bytes,
    /// A summary of the most recent handler call, or `None` before the node has started.
    pub(super) last: Option<LastCall>,
    /// The offsets of the monotonic and wall clocks, in milliseconds. With a workload they are chosen at
    /// random on each start; otherwise they are 0.
    offsets: [i64; 2],
    /// The second program instance of a Byzantine node, or `None` for an honest node. `state` belongs to the
    /// first instance.
    pub(super) second_face: Option<ByzantineState>,
}

/// A summary of a handler call, which the monitor uses to report failures and enforce limits.
#[derive(Clone, Default)]
pub(super) struct LastCall {
    /// The first source line of the handler, or 0 if no handler ran.
    pub(super) first_line: u32,
    /// The source line of the handler's last send or timer command, or its first line if it issued neither.
    pub(super) last_line: u32,
    pub(super) steps: u64,
    pub(super) failure: Option<Box<Failure>>,
}

impl LastCall {
    /// Returns the source line of the failure, if the call failed with an arithmetic overflow.
    pub(super) fn overflow(&self) -> Option<u32> {
        let mistake = &self.failure.as_ref()?.mistake;
        let is_of_integer =
            mistake.what.starts_with("attempt to ") && mistake.what.ends_with(" with overflow");
        (is_of_integer || mistake.what.starts_with("overflow when ")).then_some(mistake.line)
    }
}

/// Returns the state that the node has persisted under `key`, or empty bytes if there is none.
pub(super) fn stored(key: &str, cx: &Context<'_>) -> Bytes {
    Bytes::new(&cx.disk::<Vec<u8>>(key).unwrap_or_default())
}

impl SandboxNode {
    pub(super) fn new(source: Arc<Source>) -> Self {
        Self {
            source,
            state: Bytes::default(),
            disk: Bytes::default(),
            last: None,
            offsets: [0; 2],
            second_face: None,
        }
    }

    /// Passes `input` to the learner's program. Returns `false` if the input is a message that cannot be
    /// decoded. If a Byzantine node sent the message or set the timer, `face` says which of its two program
    /// copies did so.
    fn handle(&mut self, input: Input, face: Option<Face>, cx: &mut Context<'_>) -> bool {
        let sides = self.source.sides(&mut cx.treason());
        match sides {
            Some(sides) => self.handle_among_traitors(input, face, sides, cx),
            None => self.run(input, HandlerRole::PLAIN, cx),
        }
    }

    /// Runs a handler and executes its commands. Returns `false` if the input message could not be decoded.
    pub(super) fn run(&mut self, input: Input, part: HandlerRole, cx: &mut Context<'_>) -> bool {
        let (me, nodes, state) = (cx.me().0, self.source.nodes.len() as u16, self.state.clone());
        let mut call =
            HandlerCall { me, nodes, state, input, now: 0, wall: 0, seed: 0, traitor: part.traitor() };
        if self.source.reads_clock {
            let [now, wall] = self.offsets;
            call.now = (cx.monotonic().0 / MS as u64) as i64 + now;
            call.wall = cx.wall().0.div_euclid(MS) + wall;
        }
        if self.source.draws {
            call.seed = cx.chance("random").bits();
        }
        let outcome = outcome(&self.source.text, Call::Handler(call));
        if let Some(state) = outcome.new_state() {
            self.state = state.clone();
        }
        let first_line = outcome.first_line();
        let mut last_line = first_line;
        for effect in outcome.effects {
            if matches!(effect.kind, EffectKind::Send { .. } | EffectKind::Timer { .. }) {
                last_line = effect.line;
            }
            if let EffectKind::Disk(state) = &effect.kind {
                self.disk = state.clone();
            }
            execute(effect.kind, part, cx);
        }
        let steps = outcome.steps + outcome.lie_steps;
        self.last = Some(LastCall { first_line, last_line, steps, failure: outcome.failure });
        !outcome.is_rejected
    }

    /// Adds a row to `card` for each field of `state`.
    fn rows(&self, state: &Bytes, card: &mut Card) {
        let Reply::Show { json, rows } = ask(&self.source.text, &Request::Show(state.clone())) else {
            return;
        };
        let values = self.source.values();
        if card.is_down() {
            let disk = parsed(&json).and_then(|fields| fields.get(DISK).cloned()).unwrap_or_default();
            let fields = disk.as_object().into_iter().flat_map(|fields| fields.keys().cloned());
            card.on_disk(fields.chain([DISK.to_owned()]));
        }
        for row in rows {
            let items = || row.cells.iter().map(|cell| values.item(cell)).collect::<Vec<_>>();
            match row.kind {
                RowKind::Value => card.value(row.label, values.item(&row.cells.concat())),
                RowKind::Vector => {
                    card.vector(row.label, row.cells.iter().filter_map(|cell| cell.parse().ok()), None);
                }
                RowKind::Keys => card.keys(row.label, items(), 1),
                RowKind::Queue => card.queue(row.label, items()),
            }
        }
    }

    /// Decodes a payload into the interpreter's message bytes and the Byzantine program instance that sent
    /// it, if any.
    fn decode(&self, sent: &Incoming<'_>) -> Option<(Bytes, Option<Face>)> {
        let bytes: Vec<u8> = sent.read()?;
        let (message, face) = self.source.split_face_tag(&bytes);
        Some((Bytes::new(message), face))
    }

    /// Asks the interpreter to convert the state or message in `request` to JSON.
    fn json(&self, request: &Request) -> Option<serde_json::Value> {
        match ask(&self.source.text, request) {
            Reply::Show { json, .. } | Reply::Describe { json, .. } => parsed(&json),
            _ => None,
        }
    }
}

fn execute(effect: EffectKind, part: HandlerRole, cx: &mut Context<'_>) {
    match effect {
        EffectKind::Disk(state) => cx.persist(part.disk(), &&*state),
        EffectKind::Send { to, label, message } => {
            cx.send_as(Class::Ordinary, NodeId(to), label.word, label.number, &part.with_face_tag(&message));
        }
        EffectKind::Note(Label { word, number: Some(number) }) => cx.local_nth(part.label(word), number),
        EffectKind::Note(Label { word, number: None }) | EffectKind::Print(word) => {
            cx.local(part.label(word));
        }
        EffectKind::Timer { name, ms: Some(ms) } => {
            cx.set_timer(part.timer(name), Duration::millis(ms.into()));
        }
        EffectKind::Timer { name, ms: None } => cx.cancel_timer(part.timer(name)),
    }
}

impl Program for SandboxNode {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.state = stored(DISK, cx);
        self.disk = self.state.clone();
        // Randomise the clocks, or a solution could order writes using perfectly synchronised time.
        if self.source.workload.is_some() {
            let mut draw = cx.chance("offsets");
            self.offsets = self.offsets.map(|_| draw.below(MAX_OFFSET) as i64);
        }
        self.handle(Input::Start, None, cx);
    }

    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        // An undecodable payload becomes an empty message, which the interpreter always rejects.
        let (message, face) = self.decode(incoming).unwrap_or_default();
        if !self.handle(Input::Message { from: from.0, message }, face, cx) {
            incoming.reject();
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.handle(Input::Timer(String::from(&*timer.name)), face_of(timer.nth), cx);
    }

    /// Calls the program's `timer` handler with the command's name. Pending timers are not affected.
    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        // The engine records no event for a command, but the debugger needs one for each handler call.
        cx.local(order.what.clone());
        self.handle(Input::Timer(String::from(&*order.what)), Some(Face::First), cx);
    }

    fn card(&self, card: &mut Card) {
        self.rows(&self.state, card);
        if let Some(twin) = &self.second_face {
            card.second_face();
            self.rows(&twin.state, card);
        }
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        let (message, face) = self.decode(sent)?;
        let Reply::Describe { chip, .. } = ask(&self.source.text, &Request::Describe(message)) else {
            return None;
        };
        let mut item = self.source.values().item(&chip);
        item.face = face;
        Some(item)
    }

    fn forge(&self, sent: &Incoming<'_>, lie: &mut Draw) -> Option<Vec<u8>> {
        let request = Request::Forge { random: lie.bits() as u16, message: self.decode(sent)?.0 };
        let Reply::Forge(forged) = ask(&self.source.text, &request) else { return None };
        sent.altered(|bytes: &mut Vec<u8>| {
            let signature = &bytes[self.source.split_face_tag(bytes).0.len()..];
            *bytes = [&*forged, signature].concat();
            Some(())
        })
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        self.json(&Request::Describe(self.decode(incoming)?.0))
    }
}

/// Serialises the state of the learner's program. Human-readable formats get the fields of its `Node` struct.
/// Binary formats, used for hashing and searching, get the raw state, or a marker if the last handler failed.
impl Serialize for SandboxNode {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match serializer.is_human_readable() {
            true => {
                let fields = |state: &Bytes| self.json(&Request::Show(state.clone())).unwrap_or_default();
                let mut all = fields(&self.state);
                if let Some((all, twin)) = all.as_object_mut().zip(self.second_face.as_ref()) {
                    all.insert(SECOND_FACE.to_owned(), fields(&twin.state));
                }
                all.serialize(serializer)
            }
            // A search may continue past a branch that overflows, so overflows must differ from other
            // failures. No valid state starts with this byte.
            false if let Some(line) = self.last.as_ref().and_then(LastCall::overflow) => {
                serializer.serialize_bytes(&[&[u8::MAX][..], &line.to_le_bytes()].concat())
            }
            false if self.last.as_ref().is_some_and(|call| call.failure.is_some()) => {
                serializer.serialize_unit()
            }
            false => match &self.second_face {
                Some(twin) => serializer.serialize_bytes(&[&self.state[..], &twin.state].concat()),
                None => serializer.serialize_bytes(&self.state),
            },
        }
    }
}

fn parsed(json: &str) -> Option<serde_json::Value> {
    serde_json::from_slice(json.as_bytes()).ok()
}
