//! The API through which a program observes its node and issues commands during one turn.
//!
//! Must not expose true time, or depend on any fault or scene.

use std::any::Any;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Arc;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Codec;
use super::agent::{Posing, SpoofedRoute};
use super::note::{Call, NoteCommand, NoteKind};
use super::packet::Class;
use super::rule::{OVERRULED, Rule, RuleValue};
use super::tape::MessageRef;
use super::tape::planned::{PlannedFault, PlannedFaultKind, in_force};
use super::word::{Label, Word};
use crate::base::{Cause, Chance, Draw, Duration, MonotonicReading, NodeId, TrueTime, WallReading};
use crate::clocks::Oscillator;

/// The ID of a timer on one node, consisting of a name and a number. Setting a running timer reschedules it.
#[derive(Clone, Debug, Eq, PartialOrd, Ord, Serialize)]
pub struct TimerId {
    /// The timer's name, which the diagram shows.
    pub name: Word,
    /// A number that distinguishes timers with the same name.
    pub nth: u32,
}

impl PartialEq for TimerId {
    /// Compares the numbers before the names, because they differ more often and are cheaper to compare.
    #[inline]
    fn eq(&self, other: &Self) -> bool {
        self.nth == other.nth && self.name == other.name
    }
}

impl TimerId {
    /// Creates a timer ID with a static name. For a name built at run time, use a struct literal.
    pub const fn new(name: &'static str, nth: u32) -> Self {
        Self { name: Word::new(name), nth }
    }
}

/// A handle to a received message, for use with `Context::about`. A program may store it, even on disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Received(pub(crate) Option<MessageRef>);

/// A value that a program has [published](Context::publish).
pub type Published = Arc<dyn Any + Send + Sync>;

/// A program's interface to its node during one handler call (turn): clocks, disk, timers and the network.
pub struct Context<'a> {
    pub(crate) me: NodeId,
    pub(crate) local: LocalClock<'a>,
    pub(crate) disk: &'a BTreeMap<Word, Vec<u8>>,
    pub(crate) codec: Codec,
    pub(crate) version: u16,
    pub(crate) draws: &'a mut u64,
    pub(crate) calls: &'a mut u32,
    pub(crate) chance: Chance,
    pub(crate) treason: &'a [PlannedFault],
    pub(crate) struck: &'a [String],
    pub(crate) overruled: &'a mut u32,
    pub(crate) outbox: &'a mut Outbox,
}

impl Context<'_> {
    /// Returns the ID of the node that the program runs on.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Returns the node's software version, which is 1 unless another has been installed.
    pub fn version(&self) -> u16 {
        self.version
    }

    /// Reads the node's time-of-day clock, which may have gone backward since the previous handler call.
    pub fn wall(&self) -> WallReading {
        self.outbox.has_read_clock.set(true);
        self.local.clock.wall(self.local.at)
    }

    /// Reads the node's monotonic clock. Only differences between readings on the same node are meaningful.
    pub fn monotonic(&self) -> MonotonicReading {
        self.outbox.has_read_clock.set(true);
        self.local.clock.monotonic(self.local.at)
    }

    /// Returns the value last written to disk under `key`, or `None` if it is missing or cannot be decoded as
    /// a `V`.
    pub fn disk<V: DeserializeOwned>(&self, key: &str) -> Option<V> {
        Codec::Compact.decode(self.disk.get(key)?)
    }

    /// Returns the run's scheduled Byzantine behaviours that are active now, in the order in which they were
    /// recorded. The list is the same on every node.
    #[doc(hidden)]
    pub fn treason(&self) -> impl Iterator<Item = &PlannedFaultKind> {
        in_force(self.treason, self.local.at)
    }

    /// Returns whether the safeguard `id` intervenes: `applies`, unless the user has struck the safeguard out.
    ///
    /// An explained run records each overruling as the rule [`OVERRULED`], with the value `safeguard`.
    #[doc(hidden)]
    pub fn guard(&mut self, id: &str, applies: bool) -> bool {
        if !applies || !self.is_struck(id) {
            return applies;
        }
        *self.overruled += 1;
        self.record_rule(Word::new(OVERRULED), &[("safeguard", id.into())]);
        false
    }

    /// Returns whether to take the step `id`, which is a safeguard that always applies.
    #[doc(hidden)]
    pub fn keeps(&mut self, id: &str) -> bool {
        self.guard(id, true)
    }

    /// Returns whether the safeguard `id` is struck out, without counting an overruling.
    #[doc(hidden)]
    pub fn is_struck(&self, id: &str) -> bool {
        self.struck.iter().any(|it| it == id)
    }

    /// Returns a new deterministic random stream. Each call returns a different stream.
    pub fn chance(&mut self, purpose: &str) -> Draw {
        let cause = Cause { from: self.me, to: self.me, nth: *self.draws, copy: 0, hop: 0 };
        *self.draws += 1;
        self.chance.draw(purpose, cause)
    }

    /// Returns a random nonce, which distinguishes the program's current requests from those it made before a
    /// crash.
    ///
    /// Programs must use nonces only to compare them with each other. The actual value then has no effect, so
    /// an exhaustive search of a program's runs needs to try only one value.
    pub fn nonce(&mut self, purpose: &str) -> u64 {
        self.outbox.nonces += 1;
        self.chance(purpose).bits()
    }

    /// Sets whether the next message sent is a retry of an unanswered one, possibly with a different payload.
    /// Metrics count it as a retry, but the network treats it like any other message.
    pub fn again(&mut self, is_again: bool) -> &mut Self {
        self.outbox.is_again = is_again;
        self
    }

    /// Marks the next message sent as a reply: `cx.reply().send(from, "done", &Done)`. Its arrow is drawn
    /// dashed, and the run is otherwise unaffected.
    pub fn reply(&mut self) -> &mut Self {
        self.outbox.is_reply = true;
        self
    }

    /// Fixes the travel times of the next message sent, to which faults may add. One copy is sent for each
    /// time, so an empty list loses the message. Has no effect on a message to the sender itself.
    #[doc(hidden)]
    pub fn travel_times(&mut self, times: &[Duration]) -> &mut Self {
        self.outbox.travel_times.push(times.into());
        self.outbox.next_travel = u16::try_from(self.outbox.travel_times.len() - 1).ok();
        self
    }

    /// Sends a message. `label` is shown next to it in the diagram.
    pub fn send<M: Serialize>(&mut self, to: NodeId, label: impl Into<Word>, message: &M) {
        self.send_labelled(to, Class::Ordinary, Label { word: label.into(), number: None }, message);
    }

    /// Sends a message whose label has a number, such as `pull 31`.
    pub fn send_nth<M: Serialize>(&mut self, to: NodeId, label: impl Into<Word>, number: u32, message: &M) {
        self.send_labelled(to, Class::Ordinary, Label { word: label.into(), number: Some(number) }, message);
    }

    /// Sends a message with the given priority class. Links may ignore the class.
    #[doc(hidden)]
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
        let travel = self.outbox.next_travel.take();
        // Construct the command in place. `push` would build it on the stack and copy it, which stalls the
        // processor.
        self.outbox.commands.extend(std::iter::once_with(|| Command::Send {
            to,
            class,
            label,
            is_again,
            is_reply,
            travel,
            start,
            end,
        }));
    }

    /// Refreshes this node's cached address of `node`, for runs in which addresses can become stale. The new
    /// address is valid until `node` moves again. The look-up takes no time and records no event.
    pub fn look_up(&mut self, node: NodeId) {
        self.outbox.commands.push(Command::LookUp(node));
    }

    /// Sends a message with a spoofed sender. Only a node added by a fault (an agent), such as an attacker on
    /// a link, can do this. If any other node calls it, nothing happens.
    #[doc(hidden)]
    pub fn pose(&mut self, posing: &Posing<'_>) {
        let start = self.outbox.bytes.len() as u32;
        self.outbox.bytes.extend_from_slice(posing.bytes);
        let end = self.outbox.bytes.len() as u32;
        let pose =
            SpoofedRoute { as_node: posing.as_node, at: posing.at, to: posing.to, original: posing.label.1 };
        self.outbox.commands.push(Command::Pose { pose, label: posing.label.0.clone(), start, end });
    }

    /// Gives another node an order without a message, so that a script can span several nodes. That node
    /// handles it within the current turn unless it is down, and can only set and cancel timers in response.
    /// A cue records no event, no fault affects it, and it adds nothing to happens-before.
    #[doc(hidden)]
    pub fn cue(&mut self, to: NodeId, what: &'static str, number: u32) {
        self.outbox.commands.push(Command::Cue { to, what, number });
    }

    /// Sets a timer that expires once `after` has elapsed on the node's monotonic clock.
    pub fn set_timer(&mut self, timer: TimerId, after: Duration) {
        self.outbox.commands.push(Command::SetTimer { timer, after });
    }

    /// Cancels a timer, if it is set.
    pub fn cancel_timer(&mut self, timer: TimerId) {
        self.outbox.commands.push(Command::CancelTimer(timer));
    }

    /// Writes a value to the node's disk, where it survives crashes, and records a write event.
    pub fn persist<V: Serialize>(&mut self, key: impl Into<Word>, value: &V) {
        self.do_persist(Label { word: key.into(), number: None }, value);
    }

    /// Writes a value to disk like `persist`, and adds `number` to the event's label. The number is not part
    /// of the key.
    pub fn persist_nth<V: Serialize>(&mut self, key: impl Into<Word>, number: u32, value: &V) {
        self.do_persist(Label { word: key.into(), number: Some(number) }, value);
    }

    fn do_persist<V: Serialize>(&mut self, label: Label, value: &V) {
        let start = self.outbox.bytes.len() as u32;
        Codec::Compact.encode(value, &mut self.outbox.bytes);
        let end = self.outbox.bytes.len() as u32;
        self.outbox.commands.push(Command::Persist { label, start, end });
    }

    /// Records a local event, such as firing a thruster.
    pub fn local(&mut self, label: impl Into<Word>) {
        self.do_local(Label { word: label.into(), number: None });
    }

    /// Records a local event whose label includes a number.
    pub fn local_nth(&mut self, label: impl Into<Word>, number: u32) {
        self.do_local(Label { word: label.into(), number: Some(number) });
    }

    fn do_local(&mut self, label: Label) {
        let about = self.outbox.about.take();
        self.outbox.commands.push(Command::Local(label, about));
    }

    /// Records an event for an irrevocable decision.
    pub fn decide(&mut self, label: impl Into<Word>) {
        self.do_decide(Label { word: label.into(), number: None });
    }

    /// Records an event for an irrevocable decision, with a number in its label.
    pub fn decide_nth(&mut self, label: impl Into<Word>, number: u32) {
        self.do_decide(Label { word: label.into(), number: Some(number) });
    }

    fn do_decide(&mut self, label: Label) {
        let about = self.outbox.about.take();
        self.outbox.commands.push(Command::Decide(label, about));
    }

    /// Passes `value` to the run's [monitor](super::Monitor), and to the record of an explained run. It goes with
    /// the command before it, so a crash within the handler loses both or neither.
    #[doc(hidden)]
    pub fn publish(&mut self, value: Published) {
        self.outbox.commands.push(Command::Publish(self.outbox.published.len() as u32));
        self.outbox.published.push(value);
    }

    /// Returns a handle to the message that is being handled. It can be passed to [`Self::about`] now or in a
    /// later handler call.
    #[doc(hidden)]
    pub fn received(&self) -> Received {
        self.outbox.received
    }

    /// Links the node's next local or decision event to a message that it has received. For example,
    /// `cx.about(received).local("delivers")` records the delivery of a buffered message.
    #[doc(hidden)]
    pub fn about(&mut self, message: Received) -> &mut Self {
        self.outbox.about = message.0;
        self
    }

    /// Starts a labelled span on the node's lane, as in `cx.begin("holds the lease", 33)`.
    ///
    /// The span lasts until [`Self::end`] or a crash, and continues through a pause. Starting a span that is
    /// already open has no effect. As in other labels, `{}` is replaced by the name of the node with that
    /// number: `cx.believe("suspects {}", 2)`.
    ///
    /// Like [`Self::believe`], this records a note rather than an event, and does not affect the run.
    pub fn begin(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(NoteCommand::Begin(
            NoteKind::Stretch,
            Label { word: words.into(), number: number.into() },
        ));
    }

    /// Ends a span started by [`Self::begin`]. If `number` is `None`, ends all spans labelled `words`.
    pub fn end(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(NoteCommand::End(NoteKind::Stretch, Label { word: words.into(), number: number.into() }));
    }

    /// Records that the node now holds a belief, which may be false: `cx.believe("leader is", 2)`. The belief
    /// lasts until [`Self::doubt`] or a crash.
    pub fn believe(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(NoteCommand::Begin(
            NoteKind::Belief,
            Label { word: words.into(), number: number.into() },
        ));
    }

    /// Records that the node no longer holds a belief. If `number` is `None`, ends all beliefs labelled
    /// `words`.
    pub fn doubt(&mut self, words: impl Into<Word>, number: impl Into<Option<u32>>) {
        self.remark(NoteCommand::End(NoteKind::Belief, Label { word: words.into(), number: number.into() }));
    }

    /// Records the start of a client operation on `key`, and returns a handle for [`Self::answer`].
    ///
    /// Pass [`NoteKind::Write`] with the value, or [`NoteKind::Read`] with `None`. An operation that is never
    /// answered stays open: it may take effect at any later time, or never.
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
    #[doc(hidden)]
    pub fn call(&mut self, kind: NoteKind, key: impl Into<Word>, value: impl Into<Option<u32>>) -> Call {
        debug_assert!(kind.is_operation(), "`kind` must be an operation, such as a read or a write");
        let call = Call { nth: *self.calls };
        *self.calls += 1;
        self.remark(NoteCommand::Call(call, kind, Label { word: key.into(), number: value.into() }));
        call
    }

    /// Records that a client operation completed. For a read, `value` is the result.
    #[doc(hidden)]
    pub fn answer(&mut self, call: Call, value: impl Into<Option<u32>>) {
        self.remark(NoteCommand::Answer(call, value.into()));
    }

    /// Records the start of a compare-and-swap operation, like [`Self::call`].
    #[doc(hidden)]
    pub fn call_swap(&mut self, key: impl Into<Word>, old: u64, new: u64) -> Call {
        let call = Call { nth: *self.calls };
        *self.calls += 1;
        self.remark(NoteCommand::Swap(call, key.into(), Box::new([old, new])));
        call
    }

    /// Records that a client operation failed without taking effect.
    #[doc(hidden)]
    pub fn refused(&mut self, call: Call) {
        self.remark(NoteCommand::Refuse(call));
    }

    /// Returns whether the run is being [explained](super::Engine::explaining).
    #[doc(hidden)]
    #[inline]
    pub fn is_explaining(&self) -> bool {
        self.outbox.rules.is_some()
    }

    /// Records a branch of the handler's pseudocode. Call it through [`rule!`](crate::rule).
    #[doc(hidden)]
    #[cold]
    pub fn rule(&mut self, id: impl Into<Word>, values: &[(&str, RuleValue)]) {
        self.record_rule(id.into(), values);
    }

    fn record_rule(&mut self, id: Word, values: &[(&str, RuleValue)]) {
        if let Some(rules) = &mut self.outbox.rules {
            let values = values.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
            rules.push(Rule { id, values, command: self.outbox.commands.len() });
        }
    }

    fn remark(&mut self, remark: NoteCommand) {
        self.outbox.commands.push(Command::Remark(remark));
    }

    /// Writes a line to the node's log, without recording an event.
    pub fn log(&mut self, line: &str) {
        let start = self.outbox.bytes.len() as u32;
        self.outbox.bytes.extend_from_slice(line.as_bytes());
        let end = self.outbox.bytes.len() as u32;
        self.outbox.commands.push(Command::Log { start, end });
    }
}

/// An effect requested by a program. The engine executes commands in order after the handler returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Command {
    /// Sends a message whose payload is the range `start..end` of the outbox's bytes. `travel` is an
    /// index into the outbox's `travel_times`.
    Send {
        to: NodeId,
        class: Class,
        label: Label,
        is_again: bool,
        is_reply: bool,
        travel: Option<u16>,
        start: u32,
        end: u32,
    },
    /// Sets a timer that expires once `after` has elapsed on the node's monotonic clock.
    SetTimer { timer: TimerId, after: Duration },
    /// Cancels a timer, if it is set.
    CancelTimer(TimerId),
    /// Refreshes the cached address of a node.
    LookUp(NodeId),
    /// Gives another node an order within the current turn.
    Cue { to: NodeId, what: &'static str, number: u32 },
    /// Writes the range `start..end` of the outbox's bytes to disk, with the label's text as the key.
    Persist { label: Label, start: u32, end: u32 },
    /// Records a local event, optionally linked to a received message.
    Local(Label, Option<MessageRef>),
    /// Records an irrevocable decision, optionally linked to a received message.
    Decide(Label, Option<MessageRef>),
    /// Sends the range `start..end` of the outbox's bytes with a spoofed sender.
    Pose { pose: SpoofedRoute, label: Label, start: u32, end: u32 },
    /// Writes the range `start..end` of the outbox's bytes to the node's log.
    Log { start: u32, end: u32 },
    /// Records a span, belief or client operation in the trace.
    Remark(NoteCommand),
    /// Passes the value with this index in the outbox's `published` to the monitor.
    Publish(u32),
}

/// The commands, such as sends, that a program issued in one handler call, with their payloads. The buffers
/// are reused between calls to avoid allocation.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outbox {
    pub(crate) commands: Vec<Command>,
    pub(crate) bytes: Vec<u8>,
    /// Whether the next message sent is marked as a retry.
    is_again: bool,
    /// Whether the next message sent is marked as a reply.
    is_reply: bool,
    /// The lists that were passed to [`Context::travel_times`].
    pub(crate) travel_times: Vec<Box<[Duration]>>,
    /// The index in `travel_times` that applies to the next message sent.
    next_travel: Option<u16>,
    /// The message that the program is currently handling.
    pub(super) received: Received,
    /// The received message to link to the next local event, if any.
    about: Option<MessageRef>,
    /// Whether the program has read a clock during the current handler call.
    pub(crate) has_read_clock: Cell<bool>,
    /// The number of nonces generated during the current handler call. Each uses a random stream, but does
    /// not count as a random choice by the program.
    pub(crate) nonces: u64,
    /// The values that were passed to [`Context::publish`].
    pub(crate) published: Vec<Published>,
    /// The branches taken during the current handler call, or `None` unless the run is being explained.
    pub(crate) rules: Option<Vec<Rule>>,
}

impl Outbox {
    pub(crate) fn clear(&mut self) {
        self.commands.clear();
        self.bytes.clear();
        self.is_again = false;
        self.is_reply = false;
        self.travel_times.clear();
        self.published.clear();
        self.next_travel = None;
        self.received = Received::default();
        self.about = None;
        self.has_read_clock.set(false);
        self.nonces = 0;
    }

    /// Returns how many entries of `commands` are executed if the node crashes after `count` commands.
    ///
    /// Trace annotations (`Command::Remark`) are not counted in `count`, so adding one to a program does not
    /// move its crash point.
    pub(crate) fn commands_before_crash(&self, count: u16) -> usize {
        let is_counted = |it: &Command| !matches!(it, Command::Remark(_) | Command::Publish(_));
        let counted = self.commands.iter().enumerate().filter(|(_, it)| is_counted(it));
        counted.map(|(place, _)| place).nth(count.into()).unwrap_or(self.commands.len())
    }
}

/// A node's clock, together with the simulator's true time at the current handler call. Programs see only the
/// resulting readings.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LocalClock<'a> {
    pub(crate) clock: &'a Oscillator,
    pub(crate) at: TrueTime,
}
