//! Builds test traces from a short textual script.
//!
//! Nodes are letters, times are in milliseconds, and a message takes 10 ms by default. Steps are separated by
//! commas:
//!
//! - `1 a>b`: at 1 ms, a sends to b.
//! - `2 b`: b has a local event.
//! - `15 b>a 30`: the message takes 30 ms.
//! - `3 a>b lost`, `3 a>b twice`: the message is lost, or delivered twice.
//! - `4 a begin 1`, `9 a end 1`: a local event with a label and a number.
//!
//! Must not depend on what is being tested.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Seed, TrueTime};
use lightcone_engine::clocks::ClockSpec;
use lightcone_engine::sim::{
    Act, Context, Engine, Incoming, Limits, MessageRef, NodeSpec, Order, Program, Role, Script, Setup,
    Topology, Trace,
};
use serde::Serialize;

/// A test program that only executes the script's commands.
#[derive(Clone, Serialize)]
struct ScriptedNode;

impl Program for ScriptedNode {
    fn message(&mut self, _: NodeId, _: &Incoming<'_>, _: &mut Context<'_>) {}

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match order.what.as_str() {
            "send" => cx.send(NodeId(order.number as u16), "letter", &()),
            _ if order.number > 0 => cx.local_nth(&order.what, order.number as u32),
            _ => cx.local(&order.what),
        }
    }

    fn explain(&self, _: &Incoming<'_>) -> Option<serde_json::Value> {
        None
    }
}

/// Creates an engine with `nodes` nodes for the script `text`, without running it. Node `n`'s wall clock is
/// ahead by `ahead_ms[n]`, or accurate if there is no such entry.
pub(crate) fn engine(nodes: usize, ahead_ms: &[i64], text: &str) -> Engine {
    let mut script = Script::default();
    let mut sent = BTreeMap::new();
    for step in text.split(',').map(str::trim).filter(|step| !step.is_empty()) {
        let mut words = step.split(' ');
        let mut word = || words.next().unwrap_or_default();
        let at = Duration::millis(word().parse().expect("a time in ms"));
        let node = |name: &str| NodeId(u16::from(name.as_bytes()[0] - b'a'));
        let who = word();
        let Some((from, to)) = who.split_once('>').map(|(from, to)| (node(from), node(to))) else {
            let (what, number) = (word(), word().parse().unwrap_or(0));
            script.order(
                at,
                node(who),
                ["begin", "end"].into_iter().find(|it| *it == what).unwrap_or("local"),
                number,
            );
            continue;
        };
        let nth = sent.entry((from, to)).or_insert(0);
        let letter = MessageRef { from, to, nth: *nth, copy: 0 };
        *nth += 1;
        // Steps at the same instant run in script order, all before the message arrives.
        script.order(at, from, "send", to.0.into());
        let mut delay = 10_000;
        match word() {
            "" => {}
            "lost" => drop(script.act(at, Act::Drop(letter))),
            "twice" => drop(script.act(at, Act::Duplicate(letter))),
            ms => delay = 1_000 * ms.parse::<u64>().expect("a delay in ms"),
        }
        script.act(at, Act::Delay(letter, Duration::micros(delay - 1)));
    }
    let spec = |node: NodeId| {
        let mut spec = NodeSpec::new(char::from(b'a' + node.0 as u8).to_string(), Role::Server);
        let ahead = ahead_ms.get(node.index()).copied().unwrap_or(0);
        spec.clock = ClockSpec { offset_ns: ahead * 1_000_000, ..ClockSpec::default() };
        spec
    };
    Engine::new(Arc::new(Setup {
        nodes: NodeId::first(nodes).map(spec).collect(),
        topology: Topology::mesh(nodes, Duration::millis(10)),
        spawn: Arc::new(|_| Box::new(ScriptedNode)),
        script,
        seed: Seed(1),
        faults: Vec::new(),
        horizon: TrueTime::ZERO + Duration::secs(3_600),
        stay_least: Duration::ZERO,
        limits: Limits::default(),
    }))
}

/// Runs the script `text` to its end and returns the trace.
pub(crate) fn trace(nodes: usize, ahead_ms: &[i64], text: &str) -> Trace {
    let mut engine = engine(nodes, ahead_ms, text);
    while engine.step().is_ok() {}
    engine.trace().clone()
}
