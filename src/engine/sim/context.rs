//! What a program may know and do in one turn, and the commands that come of it.
//!
//! Must not know the true time, any fault or any scene.

use std::cell::Cell;
use std::collections::BTreeMap;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Codec;
use super::agent::{Pose, Posing};
use super::note::{Call, NoteKind, Remark};
use super::packet::Class;
use super::tape::MessageRef;
use super::tape::planned::{Disruption, Planned, in_force};
use super::word::{Label, Word};
use crate::base::{Cause, Chance, Draw, Duration, MonotonicReading, NodeId, TrueTime, WallReading};
use crate::clocks::Oscillator;

/// Names a timer of one node, as a word and a number. Setting a timer that is set already moves it.
#[derive(Clone, Debug, Eq, PartialOrd, Ord, Serialize)]
pub struct TimerId {
    /// What it is for; the diagram shows it.
    pub name: Word,
    /// Which one of that name.
    pub nth: u32,
}

impl PartialEq for TimerId {
    /// The numbers first: they differ more often, and are compared in no time.
    #[inline]
    fn eq(&self, other: &Self) -> bool {
        self.nth == other.nth && self.name == other.name
    }
}

impl TimerId {
    /// The timer of this name and number. One whose name is made at run time is written with its fields.
    pub const fn new(name: &'static str, nth: u32) -> Self {
        Self { name: Word::new(name), nth }
    }
}

/// Names a message that reached a node, for [`Context::about`]. A program may keep it, on the disk too.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Received(pub(crate) Option<MessageRef>);

/// What a program may know and do in one turn.
pub struct Context<'a> {
    pub(crate) me: NodeId,
    pub(crate) local: Local<'a>,
    pub(crate) disk: &'a BTreeMap<Word, Vec<u8>>,
    pub(crate) codec: Codec,
    pub(crate) version: u16,
    pub(crate) draws: &'a mut u64,
    pub(crate) calls: &'a mut u32,
    pub(crate) chance: Chance,
    pub(crate) treason: &'a [Planned],
    pub(crate) outbox: &'a mut Outbox,
}

impl Context<'_> {
    /// The node that the program runs on.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Which version of its software the node runs: 1, unless someone has installed another.
    pub fn version(&self) -> u16 {
        self.version
    }

    /// What the node's time-of-day clock shows in this turn. It may have gone backward since the last one.
    pub fn wall(&self) -> WallReading {
        self.outbox.has_read_clock.set(true);
        self.local.clock.wall(self.local.at)
    }

    /// What the node's monotonic clock shows in this turn. Only differences mean anything, and only here.
    pub fn monotonic(&self) -> MonotonicReading {
        self.outbox.has_read_clock.set(true);
        self.local.clock.monotonic(self.local.at)
    }

    /// What was last written to the disk under `key`.
    pub fn disk<V: DeserializeOwned>(&self, key: &str) -> Option<V> {
        Codec::Compact.decode(self.disk.get(key)?)
    }

    /// What the tape says of traitors for this turn, in its order.
    #[doc(hidden)]
    pub fn treason(&self) -> impl Iterator<Item = &Disruption> {
        in_force(self.treason, self.local.at)
    }

    /// A stream of chance of the program's own, a new one at each call.
    pub fn chance(&mut self, purpose: &str) -> Draw {
        let cause = Cause { from: self.me, to: self.me, nth: *self.draws, copy: 0, hop: 0 };
        *self.draws += 1;
        self.chance.draw(purpose, cause)
    }

    /// A number by which others tell what the program asks in this life from what it asked before a crash. Programs may only
    /// compare it. Which number it is then decides nothing, so that a search of all orders need follow one alone.
    pub fn nonce(&mut self, purpose: &str) -> u64 {
        self.outbox.nonces += 1;
        self.chance(purpose).bits()
    }

    /// Says of the message that is sent next that it is a retry: it says again what was sent before and was not
    /// answered, perhaps in other bytes. Meters count it as one; to the network it is a message like any other.
    pub fn again(&mut self, is_again: bool) -> &mut Self {
        self.outbox.is_again = is_again;
        self
    }

    /// Says of the message that is sent next that it answers a request: `cx.reply().send(from, "done", &Done)`. Its
    /// arrow is dashed; the run is the same without it.
    pub fn reply(&mut self) -> &mut Self {
        self.outbox.is_reply = true;
        self
    }

    /// Sends a message. `label` is the word that stands beside it in the diagram.
    pub fn send<M: Serialize>(&mut self, to: NodeId, label: impl Into<Word>, message: &M) {
        self.send_labelled(to, Class::Ordinary, Label { word: label.into(), number: None }, message);
    }

    /// Sends a message whose label has a number, such as `pull 31`.
    pub fn send_nth<M: Serialize>(&mut self, to: NodeId, label: impl Into<Word>, number: u32, message: &M) {
        self.send_labelled(to, Class::Ordinary, Label { word: label.into(), number: Some(number) }, message);
    }

    /// Sends a message that matters more or less than most. Whether a link goes by that is up to the link.
    pub fn send_as<M: Serialize>(
        &mut self,
        class: Class,
        to: NodeId,
        label: impl Into<Word>,
        number: Option<u32>,
        message: &M,
    ) {
        self.send_labelled(to, class, Label { word: label.into(), number }, message);
    }

    #[inline]
    fn send_labelled<M: Serialize>(&mut self, to: NodeId, class: Class, label: Label, message: &M) {
        let start = self.outbox.bytes.len() as u32;
        self.codec.encode(message, &mut self.outbox.bytes);
        let end = self.outbox.bytes.len() as u32;
        let is_again = std::mem::take(&mut self.outbox.is_again);
        let is_reply = std::mem::take(&mut self.outbox.is_reply);
        // Written in place: `push` would build it on the stack and copy it, which stalls the processor.
        self.outbox.commands.extend(std::iter::once_with(|| Command::Send {
            to,
            class,
            label,
            is_again,
            is_reply,
            start,
            end,
        }));
    }

    /// Looks a node's address up anew, where addresses grow old: from here on, what this node sends to it goes to where
    /// it is now, until it moves. It takes no time and is no event.
    pub fn look_up(&mut self, node: NodeId) {
        self.outbox.commands.push(Command::LookUp(node));
    }

    /// Sends a message in the name of someone else. Agents alone can, as they sit on the line: the message of
    /// anyone else bears the address that it comes from.
    pub fn pose(&mut self, posing: &Posing<'_>) {
        let start = self.outbox.bytes.len() as u32;
        self.outbox.bytes.extend_from_slice(posing.bytes);
        let end = self.outbox.bytes.len() as u32;
        let pose = Pose { as_node: posing.as_node, at: posing.at, to: posing.to };
        self.outbox.commands.push(Command::Pose { pose, label: posing.label.0.clone(), start, end });
    }

    /// Sets a timer that runs out after this much time of the node's own monotonic clock.
    pub fn set_timer(&mut self, timer: TimerId, after: Duration) {
        self.outbox.commands.push(Command::SetTimer { timer, after });
    }

    /// Cancels a timer, if it is set.
    pub fn cancel_timer(&mut self, timer: TimerId) {
        self.outbox.commands.push(Command::CancelTimer(timer));
    }

    /// Writes a value to the disk, which a crash does not lose. It is an event of its own.
    pub fn persist<V: Serialize>(&mut self, key: impl Into<Word>, value: &V) {
        self.do_persist(Label { word: key.into(), number: None }, value);
    }

    /// The same with a number that stands beside the event. The key is the same without it.
    pub fn persist_nth<V: Serialize>(&mut self, key: impl Into<Word>, number: u32, value: &V) {
        self.do_persist(Label { word: key.into(), number: Some(number) }, value);
    }

    fn do_persist<V: Serialize>(&mut self, label: Label, value: &V) {
        let start = self.outbox.bytes.len() as u32;
        Codec::Compact.encode(value, &mut self.outbox.bytes);
        let end = self.outbox.bytes.len() as u32;
        self.outbox.commands.push(Command::Persist { label, start, end });
    }

    /// Does something that only this node sees, such as firing a thruster. It is an event of its own.
    pub fn local(&mut self, label: impl Into<Word>) {
        self.do_local(Label { word: label.into(), number: None });
    }

    /// Does something that only this node sees, with a number.
    pub fn local_nth(&mut self, label: impl Into<Word>, number: u32) {
        self.do_local(Label { word: label.into(), number: Some(number) });
    }

    fn do_local(&mut self, label: Label) {
        let about = self.outbox.about.take();
        self.outbox.commands.push(Command::Local(label, about));
    }

    /// Decides something for good. It is an event of its own.
    pub fn decide(&mut self, label: impl Into<Word>) {
        self.do_decide(Label { word: label.into(), number: None });
    }

    /// Decides something for good, with a number.
    pub fn decide_nth(&mut self, label: impl Into<Word>, number: u32) {
        self.do_decide(Label { word: label.into(), number: Some(number) });
    }

    fn do_decide(&mut self, label: Label) {
        let about = self.outbox.about.take();
        self.outbox.commands.push(Command::Decide(label, about));
    }

    /// The message that reached the node in this turn, for [`Self::about`], now or later.
    pub fn received(&self) -> Received {
        self.outbox.received
    }

    /// Says of what the node does or decides next that it is about a message which reached it, now or earlier: a message
    /// that was held back is delivered with `cx.about(received).local("delivers")`.
    pub fn about(&mut self, message: Received) -> &mut Self {
        self.outbox.about = message.0;
        self
    }

    /// From now on the node holds or does something for a while: `cx.begin("holds the lease", 33)`. It is drawn on the
    /// node's lane until [`Self::end`] or a crash. A pause does not end it. What lasts already goes on.
    ///
    /// Words with `{}` in them name the node of that number, here as in labels: `cx.believe("suspects {}", 2)`.
    ///
    /// Like [`Self::believe`] and [`Self::call`] it is a note and no event: the run is the same without it.
    pub fn begin(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(Remark::Begin(NoteKind::Stretch, Label { word: words.into(), number: number.into() }));
    }

    /// What [`Self::begin`] began is over; without a number, all that began with these words.
    pub fn end(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(Remark::End(NoteKind::Stretch, Label { word: words.into(), number: number.into() }));
    }

    /// From now on the node believes something, true or not: `cx.believe("leader is", 2)`. It does so until
    /// [`Self::doubt`] or a crash.
    pub fn believe(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(Remark::Begin(NoteKind::Belief, Label { word: words.into(), number: number.into() }));
    }

    /// The node no longer believes something; without a number, nothing that it believed in these words.
    pub fn doubt(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(Remark::End(NoteKind::Belief, Label { word: words.into(), number: number.into() }));
    }

    /// A client calls an operation on `key`: [`NoteKind::Write`] with the value, or [`NoteKind::Read`] with `None`. Keep
    /// what this gives for [`Self::answer`]. An operation that is never answered stays open: it may take effect at any
    /// later time, or never.
    ///
    /// # Example
    /// ```
    /// # use lightcone_engine::sim::{Call, Context, NoteKind};
    /// # fn turn(cx: &mut Context<'_>) -> Call {
    /// let write = cx.call(NoteKind::Write, "x", 3);
    /// # write }
    /// # fn later(cx: &mut Context<'_>, write: Call, read: Call) {
    /// cx.answer(write, None); // A write returns no value.
    /// cx.answer(read, 3); // The value that was read.
    /// # }
    /// ```
    pub fn call(&mut self, kind: NoteKind, key: impl Into<Word>, value: impl Into<Option<u32>>) -> Call {
        debug_assert!(kind.is_operation(), "`kind` must be an operation, such as a read or a write");
        let call = Call { nth: *self.calls };
        *self.calls += 1;
        self.remark(Remark::Call(call, kind, Label { word: key.into(), number: value.into() }));
        call
    }

    /// An operation was answered; a read with the value that was found.
    pub fn answer(&mut self, call: Call, value: impl Into<Option<u32>>) {
        self.remark(Remark::Answer(call, value.into()));
    }

    /// [`Self::call`] for a compare-and-swap.
    #[doc(hidden)]
    pub fn call_swap(&mut self, key: impl Into<Word>, old: u64, new: u64) -> Call {
        let call = Call { nth: *self.calls };
        *self.calls += 1;
        self.remark(Remark::Swap(call, key.into(), Box::new([old, new])));
        call
    }

    /// An operation was answered that it did not happen.
    #[doc(hidden)]
    pub fn refused(&mut self, call: Call) {
        self.remark(Remark::Refuse(call));
    }

    fn remark(&mut self, remark: Remark) {
        self.outbox.commands.push(Command::Remark(remark));
    }

    /// Writes a line to the node's log. That is no event.
    pub fn log(&mut self, line: &str) {
        let start = self.outbox.bytes.len() as u32;
        self.outbox.bytes.extend_from_slice(line.as_bytes());
        let end = self.outbox.bytes.len() as u32;
        self.outbox.commands.push(Command::Log { start, end });
    }
}

/// What a program asks for. Commands are carried out in their order, after the program has returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Command {
    /// Send the bytes from `start` to `end` of the outbox.
    Send { to: NodeId, class: Class, label: Label, is_again: bool, is_reply: bool, start: u32, end: u32 },
    /// Set a timer that runs out after this much time of the node's own monotonic clock.
    SetTimer { timer: TimerId, after: Duration },
    /// Cancel a timer, if it is set.
    CancelTimer(TimerId),
    /// Look the address of a node up anew.
    LookUp(NodeId),
    /// Write the bytes from `start` to `end` of the outbox to the disk, under the label's word as key.
    Persist { label: Label, start: u32, end: u32 },
    /// Do something that only this node sees.
    Local(Label, Option<MessageRef>),
    /// Decide something for good.
    Decide(Label, Option<MessageRef>),
    /// Send the bytes from `start` to `end` of the outbox in the name of someone else.
    Pose { pose: Pose, label: Label, start: u32, end: u32 },
    /// Write the text from `start` to `end` of the outbox to the node's log.
    Log { start: u32, end: u32 },
    /// Note something in the trace.
    Remark(Remark),
}

/// The commands of one turn and the bytes that they carry. Kept and reused, so that a turn allocates nothing.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outbox {
    pub(crate) commands: Vec<Command>,
    pub(crate) bytes: Vec<u8>,
    /// Whether what is sent next was said to be a retry.
    is_again: bool,
    /// Whether what is sent next was said to be an answer.
    is_reply: bool,
    /// The message that an actor has in hand.
    pub(super) received: Received,
    /// What the next local event was said to be about.
    about: Option<MessageRef>,
    /// Whether the program has looked at a clock.
    pub(crate) has_read_clock: Cell<bool>,
    /// How many of the turn's draws were for numbers that are only compared.
    pub(crate) nonces: u64,
}

impl Outbox {
    pub(crate) fn clear(&mut self) {
        self.commands.clear();
        self.bytes.clear();
        self.is_again = false;
        self.is_reply = false;
        self.received = Received::default();
        self.about = None;
        self.has_read_clock.set(false);
        self.nonces = 0;
    }

    /// How many of the commands are carried out by a node that crashes after `count` of them. Notes do not count, so
    /// that a program which says more of itself crashes at the same place.
    pub(crate) fn up_to(&self, count: u16) -> usize {
        let counted = self.commands.iter().enumerate().filter(|(_, it)| !matches!(it, Command::Remark(_)));
        counted.map(|(place, _)| place).nth(count.into()).unwrap_or(self.commands.len())
    }
}

/// A node's clock at the instant of a turn. Programs read it through their context and get readings alone.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Local<'a> {
    pub(crate) clock: &'a Oscillator,
    pub(crate) at: TrueTime,
}
