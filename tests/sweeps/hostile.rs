//! Property tests that feed random and mutated data to the untrusted inputs of a run: command-line arguments
//! and links.
//!
//! Every input must either parse to a valid value or be rejected with a one-sentence error, without panicking
//! or using unbounded resources. `fuzz/` tests the same entry points for longer.

mod plans;

use std::sync::{Arc, LazyLock};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_app::{Link, Model, Msg, figure};
use lightcone_cli as cli;
use lightcone_course::scenes::{self, Scene};
use lightcone_diagram::Theme;
use lightcone_engine::base::{Duration, NodeId, WallReading};
use lightcone_engine::sim::{Act, Action, Ended, Engine, MessageRef, Tape};
use lightcone_faults as faults;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;

/// Two valid links for each scene: one at its start, and one after many kinds of user action.
static LINKS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let links = |scene: &'static Scene| {
        let mut model = Model::new(scene);
        let start = model.link().write();
        apply_user_acts(&mut model);
        [start, model.link().write()]
    };
    scenes::ALL.iter().flat_map(|scene| links(scene)).collect()
});

/// Applies a wide range of user actions, one per step. An action that is not currently possible only produces
/// a notice.
fn apply_user_acts(model: &mut Model) {
    let on_messages: [fn(MessageRef) -> Act; 5] =
        [Act::Duplicate, |name| Act::Delay(name, Duration::millis(3)), Act::Deliver, Act::Choose, Act::Drop];
    for make in on_messages {
        model.dispatch(Msg::Step);
        let act = model.engine().in_flight().first().map(|packet| make(packet.name));
        act.into_iter().for_each(|act| model.dispatch(Msg::Act(act)));
    }
    let (a, b) = (NodeId(0), NodeId(1));
    let others = [
        Act::Assume { fault: "reliable".to_owned(), held: false },
        Act::Turn { fault: "reliable".to_owned(), dial: "loss".to_owned(), value: 300_000 },
        Act::ChooseTimer(a),
        Act::SetClock(b, WallReading(-1_000_000)),
        Act::SetSpeed(a, Duration::millis(1)),
        Act::Cut { from: a, to: b, one_way: true },
        Act::Heal { from: a, to: b },
        Act::Partition { group: vec![a], one_way: false },
        Act::Pause(b),
        Act::Resume(b),
        Act::Join { group: vec![a] },
        Act::CrashAfter(b, 1),
        Act::Crash(a),
        Act::Restart(a),
        Act::Only { fault: "reliable".to_owned(), packets: Vec::new(), deeds: vec![0] },
    ];
    for act in others {
        model.dispatch(Msg::Step);
        model.dispatch(Msg::Act(act));
    }
}

/// Valid command-line tokens, so that random argument lists get past the first stage of parsing.
static WORDS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let fixed = "list run claims --json --seed --turns --until-idle --assume --dial --seeds --link --help 0 7 -1 \
                 18446744073709551615 0..3 3..0 .. = reliable=true reliable.loss=70000 #v1:";
    let mut words: Vec<String> = fixed.split_whitespace().map(str::to_owned).collect();
    words.extend(scenes::ALL.iter().map(|scene| scene.id.to_owned()));
    for entry in faults::ALL {
        words.push(format!("{}=false", entry.id));
        words.extend(entry.dials.iter().map(|dial| format!("{}.{}={}", entry.id, dial.id, dial.most)));
    }
    words.extend(LINKS.iter().cloned());
    words
});

/// Generates valid `run` commands that each stop after a few turns.
fn valid_command() -> impl Strategy<Value = Vec<String>> {
    let scene = (0..scenes::ALL.len()).prop_map(|index| scenes::ALL[index]);
    (scene, any::<u64>(), 0..9_u8, any::<[Index; 3]>()).prop_map(|(scene, seed, form, [one, two, value])| {
        let mut words = vec!["run".to_owned(), "--turns".to_owned(), "3".to_owned()];
        if form == 0 {
            words.extend(["--link".to_owned(), one.get(&LINKS).clone()]);
            return words;
        }
        words.extend([scene.id.to_owned(), "--seed".to_owned(), seed.to_string()]);
        let fault = one.get(faults::ALL);
        words.extend(["--assume".to_owned(), format!("{}={}", fault.id, form % 2 == 0)]);
        let dial = two.get(fault.dials);
        let span = usize::try_from(dial.most - dial.least).unwrap_or(usize::MAX).saturating_add(1);
        let value = dial.least + value.index(span) as i64;
        words.extend(["--dial".to_owned(), format!("{}.{}={value}", fault.id, dial.id)]);
        if form > 4 {
            words.push(if form > 6 { "--json" } else { "--text" }.to_owned());
        }
        words
    })
}

/// A mutation of a list of arguments, characters or bytes.
#[derive(Clone, Debug)]
enum Change<T> {
    Remove(Index),
    Double(Index),
    Swap(Index, Index),
    Put(Index, T),
    Cut(Index),
}

fn change<T: std::fmt::Debug + Clone + 'static>(
    item: impl Strategy<Value = T> + 'static,
) -> impl Strategy<Value = Change<T>> {
    prop_oneof![
        any::<Index>().prop_map(Change::Remove),
        any::<Index>().prop_map(Change::Double),
        any::<[Index; 2]>().prop_map(|[one, other]| Change::Swap(one, other)),
        (any::<Index>(), item).prop_map(|(place, item)| Change::Put(place, item)),
        any::<Index>().prop_map(Change::Cut),
    ]
}

fn apply<T: Clone>(items: &mut Vec<T>, change: &Change<T>) {
    let at = |index: &Index| index.index(items.len().max(1));
    match change {
        _ if items.is_empty() => {}
        Change::Remove(index) => drop(items.remove(at(index))),
        Change::Double(index) => items.insert(at(index), items[at(index)].clone()),
        Change::Swap(one, other) => {
            let (one, other) = (at(one), at(other));
            items.swap(one, other);
        }
        Change::Put(index, item) => {
            let index = at(index);
            items[index] = item.clone();
        }
        Change::Cut(index) => {
            let index = at(index);
            items.truncate(index);
        }
    }
}

/// Generates an `Act` with arbitrary field values, biased towards boundary values.
fn hostile_act() -> impl Strategy<Value = Act> {
    let node = prop_oneof![(0..3_u16).boxed(), any::<u16>().boxed()].prop_map(NodeId);
    let edge = prop_oneof![
        0..5_u64,
        any::<u64>(),
        (0..64_u32).prop_map(|bit| 1 << bit),
        Just(1_000_000_000_000_000_000),
        Just(u64::MAX),
    ];
    let name = (node.clone(), node.clone(), 0..3_u32, 0..2_u16)
        .prop_map(|(from, to, nth, copy)| MessageRef { from, to, nth, copy });
    let names = vec(name.clone(), 0..4);
    let fault = any::<Index>().prop_map(|place| place.get(faults::ALL));
    let word = "[a-z-]{0,8}";
    let group = vec(node.clone(), 0..4);
    let two = (node.clone(), node.clone());
    prop_oneof![
        (fault.clone(), any::<bool>())
            .prop_map(|(fault, held)| Act::Assume { fault: fault.id.to_owned(), held }),
        (word, any::<bool>()).prop_map(|(fault, held)| Act::Assume { fault, held }),
        (fault, any::<Index>(), edge.clone()).prop_map(|(fault, dial, value)| {
            let dial = dial.get(fault.dials).id.to_owned();
            Act::Turn { fault: fault.id.to_owned(), dial, value: value.cast_signed() }
        }),
        name.clone().prop_map(Act::Deliver),
        name.clone().prop_map(Act::Drop),
        name.clone().prop_map(Act::Duplicate),
        (name.clone(), edge.clone()).prop_map(|(name, by)| Act::Delay(name, Duration(by))),
        name.clone().prop_map(Act::Choose),
        node.clone().prop_map(Act::ChooseTimer),
        node.clone().prop_map(Act::Timeout),
        (node.clone(), "(write|send|.{0,50})", edge.clone()).prop_map(|(node, what, number)| Act::Order {
            node,
            what,
            number
        }),
        edge.clone().prop_map(|at| Act::Idle(lightcone_engine::base::TrueTime(at))),
        node.clone().prop_map(Act::Crash),
        (node.clone(), any::<u16>()).prop_map(|(node, commands)| Act::CrashAfter(node, commands)),
        node.clone().prop_map(Act::Restart),
        node.clone().prop_map(Act::Pause),
        node.clone().prop_map(Act::Resume),
        (node.clone(), edge.clone())
            .prop_map(|(node, reading)| Act::SetClock(node, WallReading(reading.cast_signed()))),
        (node, edge).prop_map(|(node, cost)| Act::SetSpeed(node, Duration(cost))),
        (two.clone(), any::<bool>()).prop_map(|((from, to), one_way)| Act::Cut { from, to, one_way }),
        two.prop_map(|(from, to)| Act::Heal { from, to }),
        (group.clone(), any::<bool>()).prop_map(|(group, one_way)| Act::Partition { group, one_way }),
        group.prop_map(|group| Act::Join { group }),
        (any::<Index>(), names, vec(0..9_u32, 0..4)).prop_map(|(fault, packets, actions)| {
            Act::Only { fault: fault.get(faults::ALL).id.to_owned(), packets, deeds: actions }
        }),
    ]
}

/// Checks that `args` either parse or are rejected with a single-line error message.
fn check(args: &[String]) -> Result<(), TestCaseError> {
    let args = std::iter::once("lightcone".to_owned()).chain(args.iter().cloned());
    if let Err(sentence) = cli::check(args) {
        prop_assert!(!sentence.is_empty() && !sentence.contains('\n'), "{sentence:?}");
    }
    Ok(())
}

/// Returns a link's serialised fields by decoding base64, skipping the checksum and decompressing.
fn decode_link(link: &str) -> Vec<u8> {
    let body = link.strip_prefix("#v2:").expect("it is a link");
    let packed = URL_SAFE_NO_PAD.decode(body).expect("it is a link");
    miniz_oxide::inflate::decompress_to_vec(&packed[4..]).expect("it is a link")
}

/// Encodes serialised fields as a link with a valid checksum, so that malformed fields reach the
/// deserialiser.
fn encode_link(fields: &[u8]) -> String {
    let deflated = miniz_oxide::deflate::compress_to_vec(fields, 9);
    let mut packed = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&deflated).to_le_bytes().to_vec();
    packed.extend(deflated);
    format!("#v2:{}", URL_SAFE_NO_PAD.encode(packed))
}

/// The number of turns to simulate for a parsed link: enough to apply all its actions, but not to finish
/// every scene.
const TURNS: u64 = 40;

/// Parses a link and, if it is valid, checks that it round-trips, runs and renders.
fn follow(text: &str) -> Result<(), TestCaseError> {
    let link = match Link::parse(text) {
        Ok(link) => link,
        Err(bad) => {
            prop_assert!(bad.to_string().len() > 20);
            return Ok(());
        }
    };
    let again = Link::parse(&link.write());
    prop_assert_eq!(again.map(|link| link.write()), Ok(link.write()));
    let mut engine = link.spec.start();
    while engine.turns() < TURNS {
        match engine.step() {
            Ok(_) => {}
            Err(Ended::Refused(sentence)) => {
                prop_assert!(sentence.contains("at action"), "{sentence}");
                break;
            }
            Err(Ended::Idle | Ended::Horizon | Ended::Limit(_) | Ended::Halted(_)) => break,
        }
    }
    drop(link.spec.findings(&engine, false));
    prop_assert!(
        figure::svg("hostile", &engine, &link.view, &[], (figure::WIDTH, Theme::Dark)).ends_with("</svg>\n")
    );
    prop_assert!(figure::text(&engine, &link.view).contains("true time"));
    let trace = engine.trace();
    prop_assert!(trace.events().all(|event| trace.wall(event).0.unsigned_abs() <= 1 << 53));
    prop_assert!(trace.fates().all(|entry| entry.size <= 1 << 53));
    Ok(())
}

/// Checks that `text` is rejected as a link with a descriptive error message.
fn refuse(text: &str) -> Result<(), TestCaseError> {
    let bad = Link::parse(text).err().map(|bad| bad.to_string());
    prop_assert!(bad.is_some_and(|sentence| sentence.len() > 20), "{text:?} is not refused in a sentence");
    Ok(())
}

#[test]
fn valid_sample_links_round_trip_through_the_parser() {
    for link in LINKS.iter() {
        assert_eq!(encode_link(&decode_link(link)), *link, "the tests know how a link is packed");
        assert!(refuse(link).is_err(), "a link does not pass for random text");
        let read = Link::parse(link).expect("the model wrote it");
        assert_eq!(read.write(), *link);
    }
    let longest =
        LINKS.iter().map(|link| Link::parse(link).expect("it is valid").spec.tape.actions().len()).max();
    assert!(longest > Some(10), "the tapes hold most kinds of deeds: {longest:?}");
}

proptest! {
    #![proptest_config(crate::seeds::proptest_config())]

    #[test]
    fn random_command_line_arguments_never_cause_a_panic(args in vec("\\PC{0,12}", 0..6)) {
        check(&args)?;
    }

    #[test]
    fn random_sequences_of_known_command_line_words_never_cause_a_panic(places in vec(any::<Index>(), 0..9)) {
        check(&places.iter().map(|place| place.get(&WORDS).clone()).collect::<Vec<_>>())?;
    }

    #[test]
    fn valid_commands_always_produce_output(args in valid_command()) {
        let args = std::iter::once("lightcone".to_owned()).chain(args);
        let (mut out, mut err) = (Vec::new(), Vec::new());
        let status = cli::answer(&[], args, &mut out, &mut err);
        let err = String::from_utf8_lossy(&err);
        // Faults can violate the assertion in the sandbox's default program, which `run` reports with status
        // 1.
        prop_assert_eq!(status, u8::from(err.contains(": added twice.")), "{}", err);
        prop_assert!(!out.is_empty());
    }

    #[test]
    fn randomly_edited_argument_lists_never_cause_a_panic(
        args in valid_command(),
        changes in vec(change(any::<Index>()), 1..4),
    ) {
        let mut args = args;
        for change in changes {
            let change = match change {
                Change::Put(place, word) => Change::Put(place, word.get(&WORDS).clone()),
                Change::Remove(place) => Change::Remove(place),
                Change::Double(place) => Change::Double(place),
                Change::Swap(one, other) => Change::Swap(one, other),
                Change::Cut(place) => Change::Cut(place),
            };
            apply(&mut args, &change);
        }
        check(&args)?;
    }

    #[test]
    fn arguments_with_corrupted_characters_never_cause_a_panic(
        args in valid_command(),
        word in any::<Index>(),
        changes in vec(change(any::<char>()), 1..4),
    ) {
        let mut args = args;
        let word = word.index(args.len());
        let mut letters: Vec<char> = args[word].chars().collect();
        changes.iter().for_each(|change| apply(&mut letters, change));
        args[word] = letters.into_iter().collect();
        check(&args)?;
    }

    #[test]
    fn link_parser_rejects_random_text(text in "\\PC{0,40}", bytes in vec(any::<u8>(), 0..200)) {
        refuse(&text)?;
        for prefix in ["#v1:", "#v2:", "#v3:"] {
            refuse(&format!("{prefix}{text}"))?;
            refuse(&format!("{prefix}{}", URL_SAFE_NO_PAD.encode(&bytes)))?;
        }
    }

    #[test]
    fn opening_a_link_with_arbitrary_user_actions_never_panics(
        scene in any::<Index>(),
        acts in vec((0..3_u64, hostile_act()), 1..12),
    ) {
        let scene = *scene.get::<&Scene>(scenes::ALL);
        let mut turn = 0;
        let place = |(turns, act)| {
            turn += turns;
            Action { after_turn: turn, act }
        };
        let tape = Tape::new(acts.into_iter().map(place).collect()).expect("turns never go back");
        let mut link = Model::new(scene).link();
        link.spec.tape = tape;
        follow(&link.write())?;
        // A rejected action ends a link's run, so run again in lenient mode to exercise the later actions
        // too.
        let mut engine = Engine::with_tape(Arc::new(link.spec.setup()), link.spec.tape, true);
        while engine.turns() < TURNS && engine.step().is_ok() {}
    }

    #[test]
    fn opening_a_link_with_a_random_payload_never_panics(fields in vec(any::<u8>(), 0..200)) {
        follow(&encode_link(&fields))?;
    }

    #[test]
    fn opening_a_link_with_corrupted_characters_never_panics(link in any::<Index>(), changes in vec(change(any::<char>()), 1..4)) {
        let mut letters: Vec<char> = link.get(&LINKS).chars().collect();
        changes.iter().for_each(|change| apply(&mut letters, change));
        follow(&letters.into_iter().collect::<String>())?;
    }

    #[test]
    fn opening_a_link_with_a_corrupted_payload_never_panics(link in any::<Index>(), changes in vec(change(any::<u8>()), 1..4)) {
        let mut fields = decode_link(link.get::<String>(&LINKS));
        changes.iter().for_each(|change| apply(&mut fields, change));
        follow(&encode_link(&fields))?;
    }
}

#[test]
fn message_delays_and_clock_values_beyond_50_days_are_rejected() {
    let max = Duration::secs(50 * 24 * 60 * 60);
    let mut model = Model::new(scenes::find("crossed-letters").expect("the smallest scene"));
    while model.engine().in_flight().is_empty() {
        model.dispatch(Msg::Step);
    }
    let name = model.engine().in_flight()[0].name;
    let refused = |model: &Model, act: &Act| model.engine().check(act).expect_err("it is too much");
    for (max, more) in [
        (Act::Delay(name, max), Act::Delay(name, Duration(max.0 + 1))),
        (
            Act::SetClock(NodeId(0), WallReading(-max.0.cast_signed())),
            Act::SetClock(NodeId(0), WallReading(-max.0.cast_signed() - 1)),
        ),
    ] {
        assert!(refused(&model, &more).contains("4320000 s"), "the way out is named");
        model.dispatch(Msg::Act(max));
    }
    while model.engine().ended().is_none() {
        model.dispatch(Msg::Step);
    }
    assert_eq!(model.engine().actions_done(), 2);
    let link = model.link().write();
    assert!(follow(&link).is_ok(), "{link}");
}

#[test]
fn link_that_contains_a_decompression_bomb_is_rejected() {
    let fields = vec![0; 64 << 20];
    let link = encode_link(&fields);
    assert!(link.len() < 100_000, "64 MiB in {} characters", link.len());
    let short = link.len() <= 64 << 10;
    let refused = Link::parse(&link).expect_err("it is far too large").to_string();
    assert!(refused.contains(if short { "damaged" } else { "characters" }), "{refused}");
}
