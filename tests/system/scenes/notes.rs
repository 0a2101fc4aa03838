//! Tests notes: the spans, beliefs and operations that programs record alongside their events. Notes do not
//! change a run, and they follow its rewinds, branches and crashes.

use std::sync::Arc;

use lightcone_engine::sim::{
    Call, Context, Incoming, Note, NoteKind, Order, Overheard, Position, Program, Received, Recording, Setup,
    TimerId,
};
use serde::Serialize;

use super::*;

/// A wrapper that adds annotations (notes) to the trace around each handler call of another program. It
/// records time spans, the node's beliefs, and client operations.
#[derive(Clone, Serialize)]
struct Talkative {
    #[serde(skip)]
    program: Box<dyn Program>,
    turns: u32,
    call: Option<Call>,
    /// Whether each received message is followed, in the node's next turn, by a local event labelled
    /// `delivers`.
    delivers: bool,
    kept: Option<Received>,
}

impl Talkative {
    fn turn(&mut self, cx: &mut Context<'_>, work: impl FnOnce(&mut dyn Program, &mut Context<'_>)) {
        self.turns += 1;
        cx.end("works on turn", self.turns - 1);
        cx.begin("works on turn", self.turns);
        if self.turns.is_multiple_of(3) {
            cx.believe("third turn", None);
        }
        if let Some(received) = self.kept.take() {
            cx.about(received).local("delivers");
        }
        work(self.program.as_mut(), cx);
        if self.turns % 3 == 1 {
            cx.doubt("third turn", None);
        }
        match self.call.take() {
            Some(call) => cx.answer(call, self.turns),
            None => self.call = Some(cx.call(NoteKind::Read, "x", None)),
        }
    }
}

impl Program for Talkative {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.turn(cx, |program, cx| program.start(cx));
    }

    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        self.turn(cx, |program, cx| program.message(from, incoming, cx));
        self.kept = self.delivers.then_some(incoming.received());
    }

    fn overhear(&mut self, overheard: &Overheard<'_>, cx: &mut Context<'_>) {
        self.turn(cx, |program, cx| program.overhear(overheard, cx));
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.turn(cx, |program, cx| program.timer(timer, cx));
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        self.turn(cx, |program, cx| program.order(order, cx));
    }

    fn forge(&self, sent: &Incoming<'_>, lie: &mut lightcone_engine::base::Draw) -> Option<Vec<u8>> {
        self.program.forge(sent, lie)
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        self.program.explain(incoming)
    }
}

/// Returns the setup of `scene` with every program wrapped in `Talkative`, so that it records notes.
fn talkative(scene: &'static Scene, delivers: bool) -> Arc<Setup> {
    let mut setup = RunSpec::of(scene).setup();
    let spawn = Arc::clone(&setup.spawn);
    setup.spawn = Arc::new(move |node| {
        Box::new(Talkative { program: spawn(node), turns: 0, call: None, delivers, kept: None })
    });
    Arc::new(setup)
}

#[test]
fn recording_annotations_does_not_change_the_trace_hash() {
    for scene in scenes::ALL {
        let plain = finish(RunSpec::of(scene)).1;
        let mut engine = Engine::new(talkative(scene, false));
        while engine.step().is_ok() {}
        assert_eq!(engine.trace().hash(), plain.trace().hash(), "{}", scene.id);
        let notes: Vec<Note<'_>> = engine.trace().notes().collect();
        let count = |kind| notes.iter().filter(|note| note.kind == kind).count();
        assert!(
            count(NoteKind::Stretch) >= count(NoteKind::Read) && count(NoteKind::Read) > 0,
            "{}",
            scene.id
        );
        for note in notes {
            let is_down = engine.status(note.node) == NodeStatus::Down;
            assert!(!is_down || note.kind.is_operation() || note.to.is_some(), "{note:?} outlives a crash");
            let events = [(note.began, Some(note.from)), (note.ended, note.to)];
            for (event, at) in events.into_iter().filter_map(|(event, at)| Some((event?, at))) {
                let there = (engine.trace().node(event), Some(engine.trace().at(event)));
                assert_eq!(there, (note.node, at), "{note:?}");
            }
        }
    }
}

#[test]
fn annotations_after_a_rewind_match_those_of_a_fresh_run() {
    // In this scene a node crashes and restarts.
    let setup = talkative(scenes::find("thruster").expect("a scene"), false);
    let notes = |engine: &Engine| engine.trace().notes().map(|note| format!("{note:?}")).collect::<Vec<_>>();
    let fresh = |tape: &Tape, turns: u64| {
        let mut engine = Engine::with_tape(Arc::clone(&setup), tape.clone(), false);
        while engine.turns() < turns && engine.step().is_ok() {}
        notes(&engine)
    };
    let mut recording = Recording::new(Arc::clone(&setup));
    while recording.step().is_ok() {}
    let turns = recording.engine().turns();
    assert!(turns > 10, "{turns}");
    for turn in [turns, 3, turns / 2, 0, turns - 1] {
        recording.seek(Position { turn, actions: 0 }).expect("it was there");
        assert_eq!(notes(recording.engine()), fresh(&Tape::default(), turn), "after {turn} of {turns} turns");
    }
    let parting = turns / 2;
    recording.seek(Position { turn: parting, actions: 0 }).expect("it was there");
    let is_up = |node: &NodeId| recording.engine().status(*node) == NodeStatus::Up;
    let node = NodeId::first(setup.nodes.len()).find(is_up).expect("somebody runs");
    recording.act(&Act::Crash(node)).expect("it is up");
    while recording.step().is_ok() {}
    let branch = recording.engine();
    assert_eq!(notes(branch), fresh(branch.tape(), branch.turns()));
    let lasts = |note: Note<'_>| note.node == node && note.to.is_none() && !note.kind.is_operation();
    assert!(!branch.trace().notes().any(lasts), "its memory is gone");
}

#[test]
fn deferred_delivery_event_refers_to_the_message_that_was_received() {
    let mut engine = Engine::new(talkative(scenes::find("crossed-letters").expect("a scene"), true));
    while engine.step().is_ok() {}
    let trace = engine.trace();
    let delivered: Vec<EventId> =
        trace.events().filter(|&event| trace.label_word(event) == "delivers").collect();
    assert!(!delivered.is_empty());
    for event in delivered {
        let received = trace.message(event).and_then(|message| trace.first_arrival(message));
        let received = received.expect("a message that arrived");
        assert!(received < event && trace.node(received) == trace.node(event));
        assert_eq!(trace.causes(event).count(), 1, "it is no second receive");
    }
}
