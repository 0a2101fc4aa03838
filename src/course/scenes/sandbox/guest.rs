//! The program that runs a learner's text: it keeps the node's state as bytes, and has the interpreter run each handler.

use std::sync::Arc;

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Card, Class, Context, Face, Incoming, Item, Program, TimerId};
use lightcone_exercises::sandbox::{
    Bytes, Call, EffectKind, Failure, HandlerCall, Input, Label, Reply, Request, RowKind,
};
use serde::{Serialize, Serializer};

use super::faces::{Part, SECOND_FACE, Twin, face_of};
use super::interpreter::{ask, outcome};
use super::source::Source;

/// The key under which the field `disk` is written.
pub(super) const DISK: &str = "disk";

/// Nanoseconds in a millisecond, the unit of a learner's clocks.
pub(super) const MS: i64 = 1_000_000;

/// The bound of a clock's offset under a workload, in ms.
const MAX_OFFSET: u64 = 1_000;

/// A node of the sandbox.
#[derive(Clone)]
pub(crate) struct Guest {
    pub(super) source: Arc<Source>,
    /// In the interpreter's format.
    pub(super) state: Bytes,
    /// What it last wrote to its disk, for the checks of a search.
    pub(super) disk: Bytes,
    /// Its last call; `None` before it has started.
    pub(super) last: Option<LastCall>,
    /// How many ms its monotonic and its wall clock are ahead in this life. Only a workload draws them.
    offsets: [i64; 2],
    /// If it is a traitor, its second face; `state` is then that of the first.
    pub(super) twin: Option<Twin>,
}

/// What the monitor needs to know of a handler's call.
#[derive(Clone, Default)]
pub(super) struct LastCall {
    /// That of the handler; 0 if none ran.
    pub(super) first_line: u32,
    /// The line of the last message or timer, or else the handler's first.
    pub(super) last_line: u32,
    pub(super) steps: u64,
    pub(super) failure: Option<Box<Failure>>,
}

impl LastCall {
    /// The line at which a number overflowed, if the call failed so.
    pub(super) fn overflow(&self) -> Option<u32> {
        let mistake = &self.failure.as_ref()?.mistake;
        let is_of_integer =
            mistake.what.starts_with("attempt to ") && mistake.what.ends_with(" with overflow");
        (is_of_integer || mistake.what.starts_with("overflow when ")).then_some(mistake.line)
    }
}

/// The state that a node has written under this key; empty if there is none.
pub(super) fn stored(key: &str, cx: &Context<'_>) -> Bytes {
    Bytes::new(&cx.disk::<Vec<u8>>(key).unwrap_or_default())
}

impl Guest {
    pub(super) fn new(source: Arc<Source>) -> Self {
        Self {
            source,
            state: Bytes::default(),
            disk: Bytes::default(),
            last: None,
            offsets: [0; 2],
            twin: None,
        }
    }

    /// Takes an input; `false` if its message made no sense. `face` is the one that sent the message or set the timer.
    fn handle(&mut self, input: Input, face: Option<Face>, cx: &mut Context<'_>) -> bool {
        let sides = self.source.sides(&mut cx.treason());
        match sides {
            Some(sides) => self.handle_among_traitors(input, face, sides, cx),
            None => self.run(input, Part::PLAIN, cx),
        }
    }

    /// Runs a handler and carries out its commands; `false` if its message made no sense.
    pub(super) fn run(&mut self, input: Input, part: Part, cx: &mut Context<'_>) -> bool {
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
            carry_out(effect.kind, part, cx);
        }
        let steps = outcome.steps + outcome.lie_steps;
        self.last = Some(LastCall { first_line, last_line, steps, failure: outcome.failure });
        !outcome.is_rejected
    }

    /// Declares a row for each field of a state.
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

    /// A message in the interpreter's format, and the face that sent it.
    fn opened(&self, sent: &Incoming<'_>) -> Option<(Bytes, Option<Face>)> {
        let bytes: Vec<u8> = sent.read()?;
        let (message, face) = self.source.opened(&bytes);
        Some((Bytes::new(message), face))
    }

    /// The state or message of a request as JSON.
    fn json(&self, request: &Request) -> Option<serde_json::Value> {
        match ask(&self.source.text, request) {
            Reply::Show { json, .. } | Reply::Describe { json, .. } => parsed(&json),
            _ => None,
        }
    }
}

fn carry_out(effect: EffectKind, part: Part, cx: &mut Context<'_>) {
    match effect {
        EffectKind::Disk(state) => cx.persist(part.disk(), &&*state),
        EffectKind::Send { to, label, message } => {
            cx.send_as(Class::Ordinary, NodeId(to), label.word, label.number, &part.signed(&message));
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

impl Program for Guest {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.state = stored(DISK, cx);
        self.disk = self.state.clone();
        // A clock that all nodes share would put their writes in order.
        if self.source.workload.is_some() {
            let mut draw = cx.chance("offsets");
            self.offsets = self.offsets.map(|_| draw.below(MAX_OFFSET) as i64);
        }
        self.handle(Input::Start, None, cx);
    }

    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        // No message is empty, so the interpreter rejects what the codec cannot read.
        let (message, face) = self.opened(incoming).unwrap_or_default();
        if !self.handle(Input::Message { from: from.0, message }, face, cx) {
            incoming.reject();
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.handle(Input::Timer(String::from(&*timer.name)), face_of(timer.nth), cx);
    }

    fn card(&self, card: &mut Card) {
        self.rows(&self.state, card);
        if let Some(twin) = &self.twin {
            card.second_face();
            self.rows(&twin.state, card);
        }
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        let (message, face) = self.opened(sent)?;
        let Reply::Describe { chip, .. } = ask(&self.source.text, &Request::Describe(message)) else {
            return None;
        };
        let mut item = self.source.values().item(&chip);
        item.face = face;
        Some(item)
    }

    fn forge(&self, sent: &Incoming<'_>, lie: &mut Draw) -> Option<Vec<u8>> {
        let request = Request::Forge { random: lie.bits() as u16, message: self.opened(sent)?.0 };
        let Reply::Forge(forged) = ask(&self.source.text, &request) else { return None };
        sent.altered(|bytes: &mut Vec<u8>| {
            let signature = &bytes[self.source.opened(bytes).0.len()..];
            *bytes = [&*forged, signature].concat();
            Some(())
        })
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        self.json(&Request::Describe(self.opened(incoming)?.0))
    }
}

/// People see the fields of `Node`; digests and searches compare the bytes, and whether the handler failed.
impl Serialize for Guest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match serializer.is_human_readable() {
            true => {
                let fields = |state: &Bytes| self.json(&Request::Show(state.clone())).unwrap_or_default();
                let mut all = fields(&self.state);
                if let Some((all, twin)) = all.as_object_mut().zip(self.twin.as_ref()) {
                    all.insert(SECOND_FACE.to_owned(), fields(&twin.state));
                }
                all.serialize(serializer)
            }
            // A search may go on beside an overflow, so that must differ from other failures. No state begins with this byte.
            false if let Some(line) = self.last.as_ref().and_then(LastCall::overflow) => {
                serializer.serialize_bytes(&[&[u8::MAX][..], &line.to_le_bytes()].concat())
            }
            false if self.last.as_ref().is_some_and(|call| call.failure.is_some()) => {
                serializer.serialize_unit()
            }
            false => match &self.twin {
                Some(twin) => serializer.serialize_bytes(&[&self.state[..], &twin.state].concat()),
                None => serializer.serialize_bytes(&self.state),
            },
        }
    }
}

fn parsed(json: &str) -> Option<serde_json::Value> {
    serde_json::from_slice(json.as_bytes()).ok()
}
