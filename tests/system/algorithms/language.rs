//! Tests what the language's constructs do, and that version 1 stays as it is.

use expect_test::expect_file;
use lightcone_course::protocols::algorithm::{Algorithm, EXAMPLE, SUMMARY};
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Act, EventKind, Settings};
use proptest::prelude::*;

use super::{edited, read, samples, text};
use crate::seeds::proptest_config;

/// Lists the announcements of a run, each with its node and time. `acts` follow its start.
fn announced(text: &str, acts: &[Act]) -> Vec<String> {
    let mut engine = read(text).run.spec.start();
    acts.iter().for_each(|act| engine.act(act).unwrap());
    while engine.step().is_ok() {}
    assert_eq!(engine.halt().map(|it| &it.1.sentence), None);
    let trace = engine.trace();
    let own = trace.events().filter(|it| trace.kind(*it) == EventKind::Decide);
    own.map(|it| format!("{} {} {}", trace.at(it).0 / 1_000_000, trace.name(trace.node(it)), trace.label(it)))
        .collect()
}

fn hash(run: &RunSpec) -> String {
    let protocol = lightcone_course::protocols::of_own_work(run).unwrap();
    protocol.outcome(run).engine().trace().hash().short()
}

#[test]
fn expressions_have_their_documented_values() {
    for (expression, value) in [
        ("1 + 2 * 3 - 7 / 2", "4"),
        ("-7 mod 3", "2"),
        ("{3, 1, 2} - {2} + {9}", "{1, 3, 9}"),
        ("{1, 2} * {2, 3}", "{2}"),
        ("[5, 6, 7][2..9] + [8]", "[6, 7, 8]"),
        ("[5][2]", "none"),
        ("(2, A) < (2, B) and none < 0", "true"),
        ("{p: number(p) for p in Node}[B]", "2"),
        ("(term: 1, value: \"x\").value", "x"),
        ("[i * i for i in 1..4 if i ≠ 2]", "[1, 9, 16]"),
        ("(all i in {}: false) and not (any i in 1..3: i > 3)", "true"),
        ("max({}) if size(others) = 1 else 0", "none"),
        ("sum([1, 2]) + last([3, 4]) + min(7, 5)", "12"),
    ] {
        let text = format!("role Node: A, B\n  on start if self = A: announce Is(v: {expression})");
        assert_eq!(announced(&text, &[]), [format!("0 A Is {value}")], "{expression}");
    }
}

#[test]
fn a_step_runs_the_first_handler_that_applies_and_then_each_when() {
    let text = "role Node: A, B
  var n = 0
  on start if self = A: send Go(1) to B; send Go(5) to B; set timer late(7) to 30
  on Go(k) if k = 1: n ← 1
  on Go(k): announce Other(k); reply Back
  on Back: stop timer late(8)
  on timer late(k): announce Late(k)
  when n in 1..2: announce Count(n); n ← n + 1";
    assert_eq!(announced(text, &[]), ["10 B Count 1", "10 B Count 2", "10 B Other 5", "30 A Late 7"]);
}

#[test]
fn only_a_disk_variable_survives_a_crash_that_the_others_detect() {
    let text = "role Node: A, B
  disk kept = 0
  var lost = 0
  on start if self = A: kept ← kept + 1; lost ← lost + 1; announce Has(kept, lost)
  on crash(p): announce Down(p)";
    let a = NodeId(0);
    assert_eq!(announced(text, &[Act::Crash(a), Act::Restart(a)]), ["0 A Has 1, 1", "0 A Has 2, 1"]);
    assert_eq!(announced(text, &[Act::Crash(a), Act::Wipe(a)]), ["0 A Has 1, 1", "0 A Has 1, 1"]);
    let (time, what) = announced(text, &[Act::Crash(a)])[1]
        .split_once(' ')
        .map(|it| (it.0.parse::<u32>(), it.1.to_owned()))
        .unwrap();
    assert!(time.unwrap() > 40 && what == "B Down A");
}

#[test]
fn a_command_takes_words_nodes_and_numbers() {
    let text = "run: at 5 ms pay Rome B 7 at A
role Node: A, B
  on command pay(city in [\"Rome\"], payee in Node, amount):
    announce Paid(city, isNode: payee in Node, twice: 2 * amount)";
    assert_eq!(announced(text, &[]), ["5 A Paid Rome, true, 14"]);
}

#[test]
fn any_keyboard_gives_the_same_run_and_the_same_strikes() {
    let plain = text("paxos");
    let strikes = |text: &str| Vec::from_iter(read(text).safeguards().iter().map(|it| it.id.clone()));
    for typed in [
        plain.replace('←', "<-").replace('≤', "<=").replace('≠', "!="),
        plain.replace("\n  ", "\n\t").replace("\t    ", "\t\t\t").replace("\t  ", "\t\t"),
        format!("\u{feff}{}", plain.replace('\n', "\r\n")),
        plain.replace("  ", "\u{a0}\u{a0}").replace(" = ", "\u{a0}= "),
        plain.replace(" \"", " “").replace("[\"", "[“").replace('"', "”"),
    ] {
        assert_eq!(
            (hash(&read(&typed).run.spec), strikes(&typed)),
            (hash(&read(plain).run.spec), strikes(plain))
        );
    }
    let text = "role Узел: Аня, 明\n  var größe = 1\n  on start if self = Аня: announce Размер(größe)";
    assert_eq!(announced(text, &[]), ["0 Аня Размер 1"]);
}

#[test]
fn a_strike_keeps_its_id_when_other_lines_change() {
    let strikes = |text: &str| {
        Vec::from_iter(read(text).safeguards().iter().map(|it| (it.id.clone(), it.title.clone())))
    };
    let longer = edited(
        text("paxos"),
        "  on Prepare(b):\n",
        "  var seen = 0\n  on Prepare(b):\n    seen ← seen + 1\n",
    );
    let (before, after) = (strikes(text("paxos")), strikes(&longer));
    assert!(before.len() + 1 == after.len() && before.iter().all(|it| after.contains(it)));
    for kind in [".false", ".true", ".drop", ".skip", ".volatile"] {
        assert!(before.iter().any(|it| it.0.ends_with(kind)), "{kind}");
    }
}

#[test]
fn an_error_is_a_verdict_at_its_step() {
    let protocol =
        read("role Node: A, B\n  on start if self = A: send Go(0) to B\n  on Go(n): announce Is(v: 1 / n)");
    let outcome = protocol.outcome(&protocol.run.spec);
    let [error] = &outcome.properties[..] else { panic!("{:?}", outcome.properties) };
    let Verdict::Broken(Some(event)) = error.verdict else { panic!("{error:?}") };
    assert!(error.id == Algorithm::ERROR && error.detail.starts_with("line 3, column "), "{}", error.detail);
    assert_eq!(outcome.engine().trace().at(event), TrueTime(10_000_000));
}

#[test]
fn linearizability_is_a_built_in_property() {
    let register = |reads_from: &str| {
        let protocol = read(&format!(
            "run: write 1 at Ann; at 100 ms read at Ann
role Client: Ann
  on command write(v): send Write(beginWrite(\"x\", v), v) to A
  on command read: send Read(beginRead(\"x\")) to {reads_from}
  on Written(operation): endOperation(operation)
  on Value(operation, v): endOperation(operation, v)
role Server: A, B
  var x = none
  on Write(operation, v): x ← v; reply Written(operation)
  on Read(operation): reply Value(operation, x)
always linearizable"
        ));
        protocol.outcome(&protocol.run.spec).properties.swap_remove(0)
    };
    assert!(register("A").verdict == Verdict::Holds && register("B").is_violated());
    assert!(
        register("B").detail.ends_with(": write 1 at Ann, read nothing at Ann"),
        "{}",
        register("B").detail
    );
}

/// Stored texts name version 1, so none of these runs may change.
#[test]
fn version_1_gives_the_same_runs() {
    let mut lines = String::new();
    for (name, text) in samples().into_iter().chain([("example", EXAMPLE), ("summary", SUMMARY)]) {
        let protocol = read(text);
        let (mut run, outcome) = (protocol.run.spec.clone(), protocol.outcome(&protocol.run.spec));
        assert!(
            outcome.properties.iter().all(|it| it.verdict == Verdict::Holds),
            "{name}: {:?}",
            outcome.properties
        );
        let mut settings = Settings::default();
        settings.assume.insert("reliable".to_owned(), false);
        run.set(settings).unwrap();
        let last = &protocol.safeguards().last().unwrap().id;
        lines += &[name, &hash(&protocol.run.spec), &hash(&run), last, "\n"].join(" ").replace(" \n", "\n");
    }
    expect_file!["../../golden/algorithms.txt"].assert_eq(&lines);
}

proptest! {
    #![proptest_config(proptest_config())]

    /// Exchanges, repeats and deletes words of the samples.
    #[test]
    fn a_damaged_text_runs_or_is_refused_at_a_place(sample in 0..17_usize, edits in prop::collection::vec(any::<[u16; 2]>(), 1..4)) {
        let mut words = Vec::from_iter(samples()[sample].1.split_inclusive([' ', '\n', '(', ')', ',']));
        for [at, from] in edits {
            let (at, from) = (usize::from(at) % words.len(), usize::from(from) % (words.len() + 40));
            words[at] = words.get(from).copied().unwrap_or("");
        }
        let text = words.concat();
        match lightcone_course::protocols::algorithm::read(&text) {
            Ok(protocol) => {
                let mut engine = protocol.run.spec.start();
                while engine.turns() < 200 && engine.step().is_ok() {}
                prop_assert!(engine.halt().is_none_or(|(_, halt)| halt.line > 0));
                protocol.properties(&protocol.run.spec, &engine, false);
            }
            Err(error) => {
                prop_assert!((1..=text.lines().count()).contains(&(error.line as usize)), "{error}");
                prop_assert!(error.column > 0 && !error.remedy.is_empty(), "{error}");
            }
        }
    }
}
