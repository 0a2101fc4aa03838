//! The simulator: nodes run programs, a network carries their packets, and a trace records what happens.
//!
//! A run is fully determined by its [`Setup`], which includes the seed, and its [`Tape`]. The engine advances
//! in steps called *turns*.
//!
//! | Items | Purpose |
//! |---|---|
//! | [`Program`], [`Actor`], [`Context`] | The code that runs on a node, and the API available to it |
//! | [`Card`], [`Widget`], [`Member`] | How a node's state and name are displayed |
//! | [`NodeSpec`], [`Topology`], [`Script`], [`Dial`] | The parts of a scene (a simulated system) |
//! | [`Fault`], [`Effects`], [`Defences`] | The interface through which faults act on packets and nodes |
//! | [`Engine`] | Takes the next entry from the [`Queue`], executes it and records it |
//! | [`Trace`] | The record of a run: events, messages and their hop-by-hop histories (*fates*) |
//! | [`Tape`], [`Act`] | The user's interventions, each with its turn |
//! | [`Recording`] | Seeks to any turn, using checkpoints |
//! | [`IsolatedNode`] | One node without network or time, for exhaustive search |
//!
//! The submodules have no import cycles. Concrete faults, programs and scenes are in other packages.

mod agencies;
mod agent;
mod card;
mod cast;
mod codec;
mod column;
mod context;
mod defences;
mod dial;
mod effects;
mod engine;
mod fault;
mod isolated_node;
mod monitor;
mod network;
mod node;
mod note;
mod packet;
mod packing;
mod program;
mod queue;
mod recording;
mod rule;
mod script;
#[cfg(count_steps)]
mod step_count;
mod tape;
mod topology;
mod trace;
mod word;

pub use agencies::Agencies;
pub use agent::{Disguise, Overheard, Posing};
pub use card::Face;
pub use card::{Card, EntryState, Item, LogEntry, Row, Widget};
pub use cast::{Icon, Member};
pub use codec::{Codec, FRAME_BYTES};
pub use column::Column;
pub use context::{Context, Published, Received, TimerId};
pub use defences::{Defences, fates as defence_fates};
pub use dial::{BadSetting, Dial, DialChoice, Settings, Unit};
pub use effects::Effects;
pub use engine::{Ended, Engine, FaultSetting, HandlerRecord, Limits, NodeCard, Setup, StateDigest, Turn};
pub use fault::{
    Agent, Fault, FaultEntry, FaultKind, FaultObject, Gauge, Hop, Release, Stage, Work, WorkKind, World,
    WorldActs,
};
pub use isolated_node::{IsolatedNode, Sent, Turn as IsolatedTurn};
pub use monitor::{Halt, Monitor, Observed};
pub use network::{Choice, InFlight};
pub use node::{NodeSpec, NodeStatus, Role};
pub use note::{Call, Note, NoteKind};
pub use packet::{Class, FateEntry, FateUnit, Outcome};
pub use program::{Actor, Incoming, Order, Program, ProgramObject, Spawn, WrongProgram};
pub use queue::Queue;
pub use recording::{Position, Recording};
pub use rule::{OVERRULED, Rule, RuleValue};
pub use script::{Script, ScriptStep};
pub use tape::planned::{PlannedFault, PlannedFaultKind};
pub use tape::{Act, Action, MessageRef, RESTART_WITHOUT_DISK, Tape};
pub use topology::{Link, Place, Routing, Topology, orbit};
pub use trace::{
    EventKind, ForeignEvent, ForeignMessage, LogLine, Mark, MessageState, Span, SpanKind, StatedClocks,
    Trace, TraceHash,
};
pub use word::Word;
