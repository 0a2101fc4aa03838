//! Serialises the tape of user interventions as flat JSON objects.
//!
//! Each row has `after_turn`, `act` and the act's parameters. The row types are separate from the
//! simulator's, so that internal changes cannot alter the export by accident. Must not depend on how acts are
//! applied.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Action, MessageRef, PlannedFault, PlannedFaultKind, Tape};
use serde::Serialize;

/// The JSON form of an action, such as
/// `{"after_turn":3,"act":"drop","message":{"from":0,"to":1,"nth":0,"copy":0}}`.
#[derive(Serialize)]
pub(super) struct ActionRow<'a> {
    after_turn: u64,
    #[serde(flatten)]
    act: ActRow<'a>,
}

#[derive(Serialize)]
#[serde(tag = "act", rename_all = "kebab-case")]
enum ActRow<'a> {
    Assume {
        fault: &'a str,
        held: bool,
    },
    Turn {
        fault: &'a str,
        dial: &'a str,
        value: i64,
    },
    Deliver {
        message: MessageRef,
    },
    Drop {
        message: MessageRef,
    },
    Duplicate {
        message: MessageRef,
    },
    Delay {
        message: MessageRef,
        by_ns: u64,
    },
    Choose {
        message: MessageRef,
    },
    ChooseTimer {
        node: NodeId,
    },
    ChooseScript,
    End,
    Crash {
        node: NodeId,
    },
    CrashAfter {
        node: NodeId,
        commands: u16,
    },
    Restart {
        node: NodeId,
    },
    Wipe {
        node: NodeId,
    },
    Pause {
        node: NodeId,
    },
    Resume {
        node: NodeId,
    },
    SetClock {
        node: NodeId,
        wall_ns: i64,
    },
    SetSpeed {
        node: NodeId,
        input_ns: u64,
    },
    Cut {
        from: NodeId,
        to: NodeId,
        one_way: bool,
    },
    Heal {
        from: NodeId,
        to: NodeId,
    },
    Partition {
        group: &'a [NodeId],
        one_way: bool,
    },
    Join {
        group: &'a [NodeId],
    },
    Wait {
        until_ns: u64,
    },
    Idle {
        at_ns: u64,
    },
    Order {
        node: NodeId,
        what: &'a str,
        number: u64,
    },
    Timeout {
        node: NodeId,
    },
    Only {
        fault: &'a str,
        messages: &'a [MessageRef],
        deeds: &'a [u32],
    },
    Plan {
        from_ns: u64,
        until_ns: u64,
        #[serde(flatten)]
        fault: FaultRow<'a>,
    },
}

#[derive(Serialize)]
#[serde(tag = "fault", rename_all = "kebab-case")]
enum FaultRow<'a> {
    Isolate { node: NodeId, one_way: bool },
    Cut { from: NodeId, to: NodeId },
    Ambush { after_ns: u64 },
    Slow { kind: &'a str, least_ns: u64, most_ns: u64 },
    Stragglers { most_ns: u64 },
    Late { message: MessageRef, by_ns: u64 },
    Crash { node: NodeId, sends: Option<u16>, down_ns: Option<u64> },
    Traitor { nth: u16, node: NodeId },
    Faces { node: NodeId, first: bool, second: bool },
}

impl<'a> From<&'a PlannedFaultKind> for FaultRow<'a> {
    fn from(fault: &'a PlannedFaultKind) -> Self {
        match *fault {
            PlannedFaultKind::Isolate { node, one_way } => Self::Isolate { node, one_way },
            PlannedFaultKind::Cut { from, to } => Self::Cut { from, to },
            PlannedFaultKind::Ambush { after } => Self::Ambush { after_ns: after.0 },
            PlannedFaultKind::Slow { ref kind, least: min, most: max } => {
                Self::Slow { kind, least_ns: min.0, most_ns: max.0 }
            }
            PlannedFaultKind::Stragglers { most: max } => Self::Stragglers { most_ns: max.0 },
            PlannedFaultKind::Late { message, by } => Self::Late { message, by_ns: by.0 },
            PlannedFaultKind::Crash { node, sends, down } => {
                Self::Crash { node, sends, down_ns: down.map(|it| it.0) }
            }
            PlannedFaultKind::Traitor { nth, node } => Self::Traitor { nth, node },
            PlannedFaultKind::Faces { node, first, second } => Self::Faces { node, first, second },
        }
    }
}

/// Converts a run's recorded interventions to JSON rows, in order.
pub(super) fn rows(tape: &Tape) -> Vec<ActionRow<'_>> {
    tape.actions().iter().map(ActionRow::from).collect()
}

impl<'a> From<&'a Action> for ActionRow<'a> {
    fn from(action: &'a Action) -> Self {
        Self { after_turn: action.after_turn, act: (&action.act).into() }
    }
}

impl<'a> From<&'a Act> for ActRow<'a> {
    fn from(act: &'a Act) -> Self {
        match act {
            Act::Assume { fault, held } => Self::Assume { fault, held: *held },
            Act::Turn { fault, dial, value } => Self::Turn { fault, dial, value: *value },
            Act::Deliver(message) => Self::Deliver { message: *message },
            Act::Drop(message) => Self::Drop { message: *message },
            Act::Duplicate(message) => Self::Duplicate { message: *message },
            Act::Delay(message, by) => Self::Delay { message: *message, by_ns: by.0 },
            Act::Choose(message) => Self::Choose { message: *message },
            Act::ChooseTimer(node) => Self::ChooseTimer { node: *node },
            Act::ChooseScript => Self::ChooseScript,
            Act::End => Self::End,
            Act::Crash(node) => Self::Crash { node: *node },
            Act::CrashAfter(node, commands) => Self::CrashAfter { node: *node, commands: *commands },
            Act::Restart(node) => Self::Restart { node: *node },
            Act::Wipe(node) => Self::Wipe { node: *node },
            Act::Pause(node) => Self::Pause { node: *node },
            Act::Resume(node) => Self::Resume { node: *node },
            Act::SetClock(node, reading) => Self::SetClock { node: *node, wall_ns: reading.0 },
            Act::SetSpeed(node, cost) => Self::SetSpeed { node: *node, input_ns: cost.0 },
            Act::Cut { from, to, one_way } => Self::Cut { from: *from, to: *to, one_way: *one_way },
            Act::Heal { from, to } => Self::Heal { from: *from, to: *to },
            Act::Partition { group, one_way } => Self::Partition { group, one_way: *one_way },
            Act::Join { group } => Self::Join { group },
            Act::Wait(until) => Self::Wait { until_ns: until.0 },
            Act::ByHand => Self::Wait { until_ns: 0 },
            Act::Idle(at) => Self::Idle { at_ns: at.0 },
            Act::Order { node, what, number } => Self::Order { node: *node, what, number: *number },
            Act::Timeout(node) => Self::Timeout { node: *node },
            Act::Only { fault, packets, deeds: actions } => {
                Self::Only { fault, messages: packets, deeds: actions }
            }
            Act::Plan(PlannedFault { from, until, fault }) => {
                Self::Plan { from_ns: from.0, until_ns: until.0, fault: fault.into() }
            }
        }
    }
}
