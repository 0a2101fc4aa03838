//! The program that runs a learner's text: it keeps the node's state as bytes, and has the interpreter run each handler.

use std::sync::Arc;

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Card, Class, Context, Incoming, Item, Program, TimerId};
use lightcone_exercises::Mistake;
use lightcone_exercises::sandbox::{LIE, Record, Tag};
use serde::{Serialize, Serializer};

use super::faces::{Part, SECOND_FACE, Twin};
use super::interpreter::{ask, mistake};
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
    pub(super) state: Vec<u8>,
    /// Its last call; `None` before it has started.
    pub(super) last: Option<Arc<Call>>,
    /// How many ms its monotonic and its wall clock are ahead in this life. Only a workload draws them.
    offsets: [i64; 2],
    /// If it is a traitor, its second face; `state` is then that of the first.
    pub(super) twin: Option<Twin>,
}

/// What a call of a handler did.
#[derive(Default)]
pub(super) struct Call {
    /// The handler's name; empty if none ran.
    pub(super) function: String,
    /// Its first and last line.
    pub(super) lines: (u32, u32),
    pub(super) steps: u64,
    /// The line that made each event, or 0.
    pub(super) events: Vec<u32>,
    /// The line of the last message or timer, or else the handler's first.
    pub(super) last_line: u32,
    pub(super) failure: Option<Mistake>,
    /// Whether that failure is an exceeded limit, and no panic.
    pub(super) is_at_limit: bool,
}

impl Guest {
    pub(super) fn new(source: Arc<Source>) -> Self {
        Self { source, state: Vec::new(), last: None, offsets: [0; 2], twin: None }
    }

    /// Takes an input; `false` if its message made no sense.
    fn handle(&mut self, call: Record<'_>, cx: &mut Context<'_>) -> bool {
        let sides = self.source.sides(&mut cx.treason());
        match sides {
            Some(sides) => self.handle_among_traitors(call, sides, cx),
            None => self.run(call, Part::PLAIN, cx),
        }
    }

    /// Runs a handler and carries out its commands; `false` if its message made no sense.
    pub(super) fn run(&mut self, mut call: Record<'_>, part: Part, cx: &mut Context<'_>) -> bool {
        let mut clock = Record::of(Tag::Clock);
        if self.source.reads_clock {
            let [now, wall] = self.offsets;
            clock.numbers =
                [(cx.monotonic().0 / MS as u64) as i64 + now, cx.wall().0.div_euclid(MS) + wall, 0];
        }
        if self.source.draws {
            clock.numbers[2] = cx.chance("random").bits().cast_signed();
        }
        (call.numbers[0], call.numbers[1]) = (cx.me().0.into(), self.source.nodes.len() as i64);
        let state = Record { numbers: part.numbers(), ..self.state_record() };
        let reply = ask(&self.source.text, &[state, clock, call]);
        let (mut done, mut is_understood) = (Call::default(), true);
        for record in Record::all(&reply) {
            let [line, second, third] = record.numbers;
            let (line, word, number) = (line as u32, || record.text.to_owned(), u32::try_from(second).ok());
            match (record.tag, number) {
                (Tag::Function, _) if record.text == LIE => {
                    done.steps += third as u64;
                    continue;
                }
                (Tag::Function, _) => {
                    (done.function, done.lines, done.steps) = (word(), (line, second as u32), third as u64);
                }
                (Tag::State, _) => record.bytes.clone_into(&mut self.state),
                (Tag::Disk, _) => cx.persist(part.disk(), &record.bytes),
                (Tag::Send, _) => {
                    cx.send_as(
                        Class::Ordinary,
                        NodeId(third as u16),
                        word(),
                        number,
                        &part.signed(record.bytes),
                    );
                }
                (Tag::Note, Some(number)) => cx.local_nth(part.label(word()), number),
                (Tag::Note | Tag::Printed, _) => cx.local(part.label(word())),
                (Tag::SetTimer, Some(ms)) => cx.set_timer(part.timer(word()), Duration::millis(ms.into())),
                (Tag::SetTimer, None) => cx.cancel_timer(part.timer(word())),
                (Tag::Rejected, _) => is_understood = false,
                (tag, _) => (done.failure, done.is_at_limit) = (mistake(&record), tag == Tag::Stopped),
            }
            if matches!(record.tag, Tag::Disk | Tag::Send | Tag::Note | Tag::Printed) {
                done.events.push(line);
            }
            if matches!(record.tag, Tag::Function | Tag::Send | Tag::SetTimer) {
                done.last_line = line;
            }
        }
        self.last = Some(Arc::new(done));
        is_understood
    }

    fn state_record(&self) -> Record<'_> {
        Record { bytes: &self.state, ..Record::of(Tag::State) }
    }

    fn shown(&self, state: &[u8]) -> Vec<u8> {
        ask(&self.source.text, &[Record { bytes: state, ..Record::of(Tag::State) }, Record::of(Tag::Show)])
    }

    /// Declares a row for each field of a state.
    fn rows(&self, state: &[u8], card: &mut Card) {
        let (shown, values) = (self.shown(state), self.source.values());
        if card.is_down() {
            let disk = json(&shown).and_then(|fields| fields.get(DISK).cloned()).unwrap_or_default();
            let fields = disk.as_object().into_iter().flat_map(|fields| fields.keys().cloned());
            card.on_disk(fields.chain([DISK.to_owned()]));
        }
        for row in Record::all(&shown) {
            let (label, cells) = (row.text.to_owned(), std::str::from_utf8(row.bytes).unwrap_or_default());
            let items = || cells.lines().map(|cell| values.item(cell)).collect::<Vec<_>>();
            match row.tag {
                Tag::Value => card.value(label, values.item(cells)),
                Tag::Vector => card.vector(label, cells.lines().filter_map(|cell| cell.parse().ok()), None),
                Tag::Keys => card.keys(label, items(), 1),
                Tag::Queue => card.queue(label, items()),
                _ => {}
            }
        }
    }

    fn ask_of_message(&self, message: &Incoming<'_>, tag: Tag, number: i64) -> Option<Vec<u8>> {
        let bytes: Vec<u8> = message.read()?;
        let (bytes, _) = self.source.opened(&bytes);
        Some(ask(&self.source.text, &[Record { tag, text: "", bytes, numbers: [number, 0, 0] }]))
    }
}

impl Program for Guest {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.state = cx.disk(DISK).unwrap_or_default();
        // A clock that all nodes share would put their writes in order.
        if self.source.workload.is_some() {
            let mut draw = cx.chance("offsets");
            self.offsets = self.offsets.map(|_| draw.below(MAX_OFFSET) as i64);
        }
        self.handle(Record::of(Tag::Start), cx);
    }

    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        // No message is empty, so the interpreter rejects what the codec cannot read.
        let bytes: Vec<u8> = incoming.read().unwrap_or_default();
        let call = Record { bytes: &bytes, numbers: [0, 0, from.0.into()], ..Record::of(Tag::Message) };
        if !self.handle(call, cx) {
            incoming.reject();
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.handle(
            Record { text: &timer.name, numbers: [0, 0, timer.nth.into()], ..Record::of(Tag::Timer) },
            cx,
        );
    }

    fn card(&self, card: &mut Card) {
        self.rows(&self.state, card);
        if let Some(twin) = &self.twin {
            card.second_face();
            self.rows(&twin.state, card);
        }
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        let mut item =
            self.source.values().item(find(&self.ask_of_message(sent, Tag::Describe, 0)?, Tag::Value)?.text);
        item.face = self.source.opened(&sent.read::<Vec<u8>>()?).1;
        Some(item)
    }

    fn forge(&self, sent: &Incoming<'_>, lie: &mut Draw) -> Option<Vec<u8>> {
        let reply = self.ask_of_message(sent, Tag::Forge, lie.bits().cast_signed())?;
        sent.altered(|bytes: &mut Vec<u8>| {
            let signature = &bytes[self.source.opened(bytes).0.len()..];
            *bytes = [find(&reply, Tag::Send)?.bytes, signature].concat();
            Some(())
        })
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        json(&self.ask_of_message(incoming, Tag::Describe, 0)?)
    }
}

/// People see the fields of `Node`; digests and searches compare the bytes, and whether the handler failed.
impl Serialize for Guest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match serializer.is_human_readable() {
            true => {
                let fields = |state: &[u8]| json(&self.shown(state)).unwrap_or_default();
                let mut all = fields(&self.state);
                if let Some((all, twin)) = all.as_object_mut().zip(self.twin.as_ref()) {
                    all.insert(SECOND_FACE.to_owned(), fields(&twin.state));
                }
                all.serialize(serializer)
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

fn find(reply: &[u8], tag: Tag) -> Option<Record<'_>> {
    Record::all(reply).into_iter().find(|record| record.tag == tag)
}

fn json(reply: &[u8]) -> Option<serde_json::Value> {
    serde_json::from_slice(find(reply, Tag::Json)?.text.as_bytes()).ok()
}
