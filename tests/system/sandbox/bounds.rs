//! Tests that programs which are invalid, never terminate or would exhaust memory stop with an error message
//! and a line number.

use std::assert_matches;

use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Ended, Settings};

use super::{COUNTER, PAXOS, finish, spec, verdicts};

/// Builds a program from handler bodies. `start` is on line 6, `timer` on line 7, `message` on line 8, and
/// the extra items in `rest` on line 10.
fn text(start: &str, timer: &str, message: &str, rest: &str) -> String {
    format!(
        "// ends: 60 s
        #[derive(Clone)] enum Message {{ Ping, Many(Vec<u64>) }}
        #[derive(Default)]
        struct Node {{ count: u64, log: Vec<u64> }}
        impl Node {{
            fn start(&mut self, net: &mut Net) {{ {start} }}
            fn timer(&mut self, name: &str, net: &mut Net) {{ {timer} }}
            fn message(&mut self, from: usize, message: Message, net: &mut Net) {{ {message} }}
        }}
        {rest}"
    )
}

#[test]
#[ignore = "slow"]
fn exceeding_a_resource_limit_halts_the_run_with_an_error_and_line_number() {
    let (tick, ping) = ("net.timer(\"tick\", 1);", "net.send_all(Message::Ping);");
    let busy = "for i in 0..9000 { self.count += i; } net.timer(name, 1);";
    let cases = [
        (text("loop {}", "", "", ""), 6, "100000 steps"),
        (text("down(0);", "", "", "fn down(n: u64) -> u64 { down(n + 1) + 1 }"), 10, "recurses more than"),
        (text(ping, "", ping, ""), 8, "10,000 events"),
        (text(tick, "net.timer(name, 0);", "", ""), 7, "10,000 events"),
        (text("for _ in 0..500 { net.send(0, Message::Ping); }", "", "", ""), 6, "limit of 200 actions"),
        (text("net.send(0, Message::Many(vec![7; 9000]));", "", "", ""), 6, "8000 bytes"),
        (text(tick, "self.log.extend(0..100); net.timer(name, 1);", "", ""), 7, "its largest field is `log`"),
        (text(tick, busy, "", ""), 7, "10,000,000 interpreter steps"),
        (text("", "", "", "fn always(_: &[Node]) { loop {} }"), 10, "100000 steps"),
        (text("net.send(3, Message::Ping);", "", "", ""), 6, "there is no node 3"),
        (text("let mut it = (0..3).skip(0); loop { it = it.skip(0); }", "", "", ""), 6, "are nested"),
        (text("let mut it = (0..3).skip(0); loop { it = it.cycle(); }", "", "", ""), 6, "100000 steps"),
        (text("net.random(0);", "", "", ""), 6, "no number is below 0"),
        (text("self.count -= 1;", "", "", ""), 6, "overflow"),
        (text("net.timer(\"a\\nb\", 1);", "", "", ""), 6, "timer's name"),
    ];
    for (text, line, words) in cases {
        let run = spec(&text);
        let engine = finish(&run);
        let Some(Ended::Halted(sentence)) = engine.ended() else { panic!("{words}: {:?}", engine.ended()) };
        assert!(
            sentence.contains(words) && sentence.contains(&format!("line {line}:")),
            "{words}: {sentence}"
        );
        assert_eq!(verdicts(&run, &engine), "+?-", "{words}");
        assert!(engine.trace().len() < 10_300 && engine.monitored() < 10_300_000, "{words}");
    }
}

#[test]
fn invalid_program_is_rejected_with_a_line_number() {
    let good = text("", "", "", "");
    let cases = [
        (text("let a: u8 = true;", "", "", ""), 6, "mismatched types"),
        (text("", "", "", "struct List { next: Option<Box<List>> }"), 10, "contains itself"),
        (text("", "", "", "fn always(nodes: Vec<Node>) {}"), 10, "fn always(nodes: &[Node])"),
        (text("", "", "", "fn alway(nodes: &[Node]) { assert!(nodes.is_empty()); }"), 10, "never called"),
        (good.replace("from: usize", "from: u64"), 8, "from: usize"),
        (good.replace("#[derive(Default)]", ""), 4, "derive(Default)"),
        (good.replace("fn start", "fn begin"), 4, "Node::start"),
        (good.replace("Many(Vec<u64>)", "Many(&'static [u64])"), 2, "cannot be stored or sent"),
        (good.replace("count: u64", "count: [[[u8; 32]; 32]; 32]"), 0, "`Node::default()` is larger than"),
        (String::new(), 0, "enum Message"),
    ];
    for (text, line, words) in cases {
        let mistake = sandbox::check(&text).expect_err(words);
        assert!(
            mistake.line == line && format!("{} {}", mistake.what, mistake.help).contains(words),
            "{mistake:?}"
        );
        assert_matches!(finish(&spec(&text)).ended(), Some(Ended::Halted(_)), "{words}");
    }
}

#[test]
fn arguments_of_a_send_call_may_borrow_the_network_handle() {
    let next = "fn next(net: &Net) -> usize { (net.me + 1) % net.nodes }";
    let text = text("net.send(next(net), Message::Many(vec![]));", "", "", next);
    assert_eq!(sandbox::check(&text), Ok(()));
    let engine = finish(&spec(&text));
    let trace = engine.trace();
    assert!(trace.messages() > 1 && trace.message_ids().all(|it| trace.sender(it) != trace.receiver(it)));
}

#[test]
fn invalid_header_is_rejected_with_a_line_number_and_help_text() {
    let lines = [
        "nodes: 1",
        "nodes: 8",
        "node: 4",
        "nodes: A, A",
        "nodes: <b>, B",
        "nodes:",
        "ends: 61 s",
        "ends: soon",
        "calm: 0 ms",
        "delay: N0 to N3 5 ms",
        "delay: 5",
        "skew: 1, 2, 3, 4",
        "skew: 99999999999",
        "faults: gremlins",
    ];
    for line in lines {
        let mistake = RunSpec::of(&sandbox::SCENE)
            .with_program(&format!("// Note: a title\n// {line}\n"))
            .expect_err(line);
        assert!(mistake.line == 2 && mistake.help.contains('`'), "{line}: {mistake:?}");
    }
    assert!(sandbox::check(&" ".repeat(32_001)).expect_err("too long").what.contains("32000"));
}

#[test]
#[ignore = "slow"]
fn corrupted_messages_reach_handlers_only_as_valid_values() {
    let sets =
        "#[derive(Clone)] enum Message { Some(BTreeSet<u8>, BTreeMap<i8, bool>, &'static str, [u8; 2]) }
        #[derive(Default)] struct Node { got: u64 }
        impl Node {
            fn start(&mut self, net: &mut Net) { net.timer(\"send\", 20); }
            fn timer(&mut self, name: &str, net: &mut Net) {
                let map = [(-1, true), (1, false)].into_iter().collect();
                net.send_others(Message::Some((1..4).collect(), map, \"é\", [255, 0]));
                net.timer(name, 20);
            }
            fn message(&mut self, from: usize, message: Message, net: &mut Net) {
                let Message::Some(set, map, _, pair) = message;
                assert!(from < net.nodes && pair.len() == 2 && pair[0] as u64 <= 255);
                assert!(set.iter().zip(set.iter().skip(1)).all(|(a, b)| a < b));
                assert!(map.keys().zip(map.keys().skip(1)).all(|(a, b)| a < b));
            }
        }";
    let (mut rejected, mut changed) = (0, 0);
    for (text, seed) in
        [sets, PAXOS, COUNTER].into_iter().flat_map(|text| (0..6).map(move |seed| (text, seed)))
    {
        let mut run = spec(text);
        let assume = lightcone_faults::ALL.iter().map(|fault| (fault.id.to_owned(), false)).collect();
        run.set(Settings { assume, ..Settings::default() }).expect("all faults");
        run = run.with_dials(&[("reliable.corrupt", "600000"), ("reliable.checksum", "off")]).expect("dials");
        run.seed = Seed(seed);
        let engine = finish(&run);
        let trace = engine.trace();
        assert!(text != sets || engine.halt().is_none(), "{:?}", engine.halt());
        rejected += trace.fates().filter(|fate| fate.effect == "garbled").count();
        for event in trace.events() {
            let Some((message, bytes)) = trace.message(event).zip(trace.received_payload(event)) else {
                continue;
            };
            changed += usize::from(bytes != trace.payload(message) && engine.chip(message, bytes).is_some());
        }
    }
    assert!(rejected > 100 && changed > 100, "{rejected} rejected, {changed} changed");
}
