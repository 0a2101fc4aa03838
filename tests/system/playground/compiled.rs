//! Tests that NTP, gossip, the CRDT and Paxos behave like the sandbox programs that they were, and that the stored runs
//! of those programs are converted.

use std::assert_matches;
use std::sync::Arc;

use lightcone_app::lab::{address, disks, protocol, rules, safeguards, settings, undo};
use lightcone_app::route::Route;
use lightcone_app::{Link, Model, Msg, restore, save, saved_program};
use lightcone_course::lesson::Outline;
use lightcone_course::protocols::{self, catalogue};
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::base::{Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Act, Codec, Ended, Engine, Incoming, NodeCard, Recording, Widget};

pub(crate) const IDS: [&str; 4] = ["ntp", "gossip", "crdt", "paxos"];

/// The names of all timers and commands, and one that no protocol knows.
const COMMANDS: &str = "poll reply publish round add resend propose retry send careless hasty unknown";

const CARELESS: &str = "at 0 s careless at Bo";

const END: TrueTime = TrueTime(6_000_000_000);

/// Returns the sandbox program that the protocol `id` was, if it was one.
pub(crate) fn source(id: &str) -> Option<String> {
    let examples = Outline::of(include_str!("former_programs.md")).programs;
    examples.into_iter().find(|text| protocols::heading(id).is_some_and(|it| it.has_program(text)))
}

/// Returns the inputs of a protocol's `run` on the interpreter.
pub(crate) fn interpreted(run: &RunSpec) -> RunSpec {
    let inputs = RunSpec::new("sandbox", Some(run.seed), run.settings().clone(), run.tape.clone()).unwrap();
    inputs.with_program(&source(run.scene.id).unwrap()).unwrap()
}

/// Returns a protocol's run with the extra settings and actions of the line `set`.
fn run_with(id: &str, set: &str) -> RunSpec {
    let file = catalogue::ENTRIES.replace("\nuntil:", &format!("\nset: {set}\nuntil:"));
    protocols::parse(file.leak(), id, None).unwrap_or_else(|why| panic!("{set}: {why}")).run.spec.clone()
}

/// Opens Paxos at the end of a run in which Bo is given the command `careless`, as in links of earlier releases.
pub(crate) fn careless_paxos() -> Model {
    let link = address::link_to_end(&protocols::load("paxos").unwrap(), run_with("paxos", CARELESS));
    visit(&format!("#home/paxos/{}", link.write().trim_start_matches('#')))
}

/// A seeded source of random numbers.
struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) as usize % end
    }
}

/// Returns the nodes' cards, without the flags of the mistakes that a proposer of Paxos does not make. Only the
/// interpreter shows those.
fn cards(engine: &Engine) -> Vec<NodeCard> {
    let mut cards = engine.cards(engine.now());
    for card in &mut cards {
        card.rows.retain(|row| {
            !matches!(&*row.label, "ignores_values" | "is_hasty")
                || matches!(&row.widget, Widget::Value(item) if item.text == "true")
        });
    }
    cards
}

/// Runs both versions in step until [`END`], and compares all that the Lab shows of them. `act` can add an action
/// after each turn.
fn assert_same(run: &RunSpec, name: &str, mut act: impl FnMut(&Engine) -> Option<Act>) {
    let (mut compiled, mut former) = (run.start(), interpreted(run).start());
    while compiled.now() < END {
        let has_stepped = compiled.step().is_ok();
        assert_eq!(former.step().is_ok(), has_stepped, "{name}");
        if !has_stepped {
            break;
        }
        if let Some(act) = act(&compiled) {
            assert_eq!(compiled.act(&act).is_ok(), former.act(&act).is_ok(), "{name}");
        }
        if compiled.turns() % 8 == 0 {
            let state = |engine: &Engine| {
                let nodes = NodeId::first(engine.setup().nodes.len());
                (Vec::from_iter(nodes.map(|node| engine.memory(node))), cards(engine))
            };
            assert_eq!(state(&compiled), state(&former), "{name}, turn {}", compiled.turns());
        }
    }
    let labels = |engine: &Engine| {
        let trace = engine.trace();
        let chip = |message| engine.chip(message, trace.payload(message));
        (
            Vec::from_iter(trace.events().map(|it| trace.label(it))),
            Vec::from_iter(trace.message_ids().map(chip)),
        )
    };
    assert_eq!(labels(&compiled), labels(&former), "{name}");
    assert_eq!(compiled.trace().hash(), former.trace().hash(), "{name}");
}

#[test]
fn healthy_runs_and_scenarios_equal_the_interpreted_ones() {
    for id in IDS {
        let protocol = protocols::load(id).unwrap();
        assert_eq!(protocol.run.spec.program(), None, "{id}");
        assert_same(&protocol.run.spec, id, |_| None);
        for scenario in protocol.scenarios() {
            // The interpreter has no safeguards.
            let run = protocol.scenario_run(&scenario.id).unwrap();
            if run.struck().is_empty() {
                assert_same(&run, &scenario.id, |_| None);
            }
        }
    }
    assert_same(&run_with("paxos", CARELESS), "careless", |_| None);
}

fn random_act(engine: &Engine, random: &mut Random) -> Option<Act> {
    let node = NodeId(random.below(engine.setup().nodes.len()) as u16);
    let command = COMMANDS.split(' ').nth(random.below(12))?;
    let packets = engine.in_flight();
    let message = packets.get(random.below(packets.len() + 1)).map(|it| it.name);
    Some(match random.below(40) {
        0 => Act::Crash(node),
        1 | 2 => Act::CrashAfter(node, random.below(6) as u16),
        3..=8 => Act::Restart(node),
        9 => Act::Pause(node),
        10..=13 => Act::Resume(node),
        14 | 15 => Act::Order { node, what: command.to_owned(), number: 0 },
        16 => Act::Timeout(node),
        17 => Act::Drop(message?),
        18 => Act::Duplicate(message?),
        19 => Act::Deliver(message?),
        20 => Act::Delay(message?, Duration::millis(random.below(900) as u64)),
        _ => return None,
    })
}

#[test]
#[ignore = "slow"]
fn runs_with_random_actions_equal_the_interpreted_ones() {
    for id in IDS {
        let mut run = protocols::load(id).unwrap().run.spec.clone();
        for seed in 0..25 {
            run.seed = Seed(seed);
            let mut random = Random(seed);
            assert_same(&run, &format!("{id}, seed {seed}"), |engine| random_act(engine, &mut random));
        }
    }
}

/// A hasty proposer issues the most commands in one handler, and a crash can follow any of them.
#[test]
fn a_crash_within_a_handler_keeps_the_same_effects() {
    let duel = protocols::load("paxos").unwrap().scenario_run("duel").unwrap();
    for commands in 0..8 {
        assert_same(&duel, &format!("{commands} commands"), |engine| {
            let trace = engine.trace();
            let refusals = trace.events().filter(|event| trace.label_word(*event) == "Nack");
            (refusals.count() == 1).then_some(Act::CrashAfter(NodeId(0), commands))
        });
    }
}

#[test]
#[ignore = "slow"]
fn runs_under_every_fault_equal_the_interpreted_ones() {
    let strong = [
        "reliable = broken; reliable.corrupt = 50%; reliable.checksum = off",
        "secure = broken; secure.taps = 10000; secure.tamper = 50%",
        "liars = broken; liars.liars = 6; liars.lies = 30%",
        "topology = broken; protocol.routing = quickest; protocol.return-delay = 300 ms",
    ];
    let faults = lightcone_faults::ALL.iter().map(|fault| format!("{} = broken", fault.id));
    for set in faults.chain(strong.map(str::to_owned)) {
        for id in IDS {
            let mut run = run_with(id, &set);
            for seed in 0..3 {
                run.seed = Seed(seed);
                assert_same(&run, &format!("{id}, seed {seed}; {set}"), |_| None);
            }
        }
    }
}

#[test]
fn payloads_with_a_flipped_bit_are_read_alike() {
    for id in IDS {
        let run = protocols::load(id).unwrap().run.spec.clone();
        let programs = [&run, &interpreted(&run)].map(|it| (it.setup().spawn)(NodeId(0)));
        let mut engine = run.start();
        while engine.trace().message_ids().count() < 20 && engine.step().is_ok() {}
        for message in engine.trace().message_ids() {
            let payload = engine.trace().payload(message);
            for bit in 0..8 * payload.len() {
                let mut bytes = payload.to_vec();
                bytes[bit / 8] ^= 1 << (bit % 8);
                let read = programs.each_ref().map(|it| it.explain(&Incoming::new(&bytes, Codec::Compact)));
                assert_eq!(read[0], read[1], "{id}: {bytes:?}");
            }
        }
    }
}

/// Returns the address that an earlier release gave to the first `turns` turns of `run`, and their trace hash.
fn former_address(run: &RunSpec, turns: u64) -> (String, String) {
    let protocol = protocols::load(run.scene.id).unwrap();
    let spec = interpreted(run);
    let mut recording = Recording::with_tape(Arc::new(spec.setup()), spec.tape.clone());
    while recording.engine().turns() < turns && recording.step().is_ok() {}
    let (position, hash) = (recording.position(), recording.engine().trace().hash().short());
    let view = address::link_to_end(&protocol, protocol.run.spec.clone()).view;
    let link = Link { spec, position, view, format: lightcone_app::FORMAT, hash: hash.clone() };
    (format!("#home/{}/{}", run.scene.id, link.write().trim_start_matches('#')), hash)
}

fn visit(address: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    address::open(&mut model, &Route::protocol_in(address).unwrap()).unwrap();
    model
}

#[test]
fn a_stored_address_opens_on_the_compiled_program_with_its_run_and_rules() {
    for id in IDS {
        let (address, hash) = former_address(&run_with(id, "reliable = broken; topology = broken"), 12);
        let model = visit(&address);
        assert_eq!((model.program(), model.trace().hash().short()), (None, hash), "{id}");
        assert!(model.notices.is_empty() && rules::replay(&model).is_some(), "{id}");
        let resolved = address::resolve(&Route::protocol_in(&address).unwrap()).unwrap();
        assert!(resolved.protocol.is_some() && resolved.link.spec.program().is_none(), "{id}");

        // Without the protocol's name, the link is the sandbox's.
        let link = Link::parse(address.rsplit('/').next().unwrap()).unwrap();
        assert_eq!(restore(&save(&Model::open(link))).unwrap().program(), source(id).as_deref());
    }
}

/// Returns the protocol on the interpreter, which is how a link opens if the compiled program misses its hash.
fn on_interpreter(id: &str) -> Model {
    let protocol = protocols::load(id).unwrap();
    let link = address::link_to_end(&protocol, interpreted(&protocol.run.spec));
    let link = Link { hash: "12345678".to_owned(), ..link }.write();
    visit(&format!("#home/{id}/{}", link.trim_start_matches('#')))
}

#[test]
fn a_stored_session_is_converted_with_its_branches_and_undo_steps() {
    for id in IDS {
        let mut model = on_interpreter(id);
        assert_eq!(model.program(), source(id).as_deref());
        let healthy = model.trace().hash();
        model.dispatch(Msg::Act(Act::Crash(NodeId(1))));
        let session = save(&model);
        assert_eq!(saved_program(&session), None, "{id}");
        let mut restored = restore(&session).unwrap();
        assert_eq!(protocol::current(&restored).map(|it| it.heading.id), Some(id));
        assert_eq!(restored.program(), None);
        for model in [&mut model, &mut restored] {
            undo::undo(model);
            assert_eq!(model.trace().hash(), healthy, "{id}");
        }
    }
}

#[test]
fn a_run_on_the_interpreter_can_be_reset_and_restored_by_undo() {
    let mut model = on_interpreter("paxos");
    model.dispatch(Msg::Reset);
    assert!(protocol::is_unchanged(&model) && model.program().is_none());
    undo::undo(&mut model);
    assert_eq!(model.program(), source("paxos").as_deref());
    assert_eq!(protocol::properties(&model).len(), 2);
}

#[test]
fn a_run_on_the_interpreter_offers_only_what_its_program_obeys() {
    let offers = |model: &Model| {
        let has_count = settings::offered(model).iter().any(|it| it.name == "paxos.acceptors");
        [has_count, protocol::empty::is_offered(model), disks::form(model).is_some()]
    };
    let mut model = on_interpreter("paxos");
    assert_eq!((offers(&model), settings::offered(&model).len()), ([false; 3], 1));
    safeguards::flip(&mut model, "adopt");
    assert!(model.notices.iter().any(|it| it.text.ends_with("Reset it to strike out a rule.")));
    model.dispatch(Msg::Reset);
    assert_eq!(offers(&model), [true; 3]);
}

/// The interpreter ends a flood with an event of its own, which the compiled programs do not record.
#[test]
#[ignore = "slow"]
fn a_flood_ends_at_the_event_limit_and_its_stored_run_stays_on_the_interpreter() {
    let mut run = protocols::load("gossip").unwrap().run.spec.clone();
    let mut engine = run.start();
    engine.step().unwrap();
    while engine.trace().len() < 10_000 {
        engine.act(&Act::Order { node: NodeId(0), what: "publish".to_owned(), number: 0 }).unwrap();
        engine.step().unwrap();
    }
    assert_matches!(engine.step(), Err(Ended::Limit(_)));
    run.tape = engine.tape().clone();
    let is_converted = |turns| {
        let (address, _) = former_address(&run, turns);
        Link::parse_of_protocol(address.rsplit('/').next().unwrap()).unwrap().spec.program().is_none()
    };
    assert!(is_converted(100) && !is_converted(u64::MAX));
}
