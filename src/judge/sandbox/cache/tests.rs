//! A thread that has answered other requests gives the reply of one that has answered none.

use lightcone_exercises::sandbox::{Record, Tag};

use crate::sandbox::answer;

/// `fail` and `flood` change the node and then fail. `always` fails for some nodes, and for some skews.
const TEXT: &str = r#"
#[derive(Clone)]
enum Message { Hello }
#[derive(Default)]
struct Node { seen: BTreeMap<u64, Option<i8>>, disk: Vec<u64> }
impl Node {
    fn start(&mut self, net: &mut Net) {}
    fn message(&mut self, from: usize, message: Message, net: &mut Net) {}
    fn timer(&mut self, name: &str, net: &mut Net) {
        if name == "idle" { return; }
        self.seen.insert(net.now, Some(-1));
        if name == "see" { return; }
        self.disk.push(net.now);
        assert!(name != "fail");
        if name == "flood" { for _ in 0..201 { net.send(0, Message::Hello); } }
    }
}
fn always(nodes: &[Node], skews: &[i64]) {
    println!("{:?} {:?}", nodes[0].seen, nodes[1].disk);
    assert!(nodes[0].disk.len() != 2 && skews[0] == 0);
}
"#;

fn state(bytes: &[u8], skew: i64) -> Record<'_> {
    Record { bytes, numbers: [skew, 0, 0], ..Record::of(Tag::State) }
}

/// Requests with the replies that this thread gave: two nodes that run, fail, crash and are rewound.
fn walk(text: &str) -> Vec<(Vec<u8>, Vec<u8>)> {
    let mut asked = Vec::new();
    let mut ask = |records: &[Record<'_>]| {
        let mut request = Vec::new();
        records.iter().for_each(|record| record.write(&mut request));
        let reply = answer(text, &request);
        asked.push((request, reply.clone()));
        reply
    };
    let (mut states, mut disks, mut past) = ([vec![], vec![]], [vec![], vec![]], Vec::new());
    let moves =
        "idle idle see write fail idle flood idle rewind write write skew idle crash see rewind fail see";
    let moves = [0, 1].into_iter().flat_map(|node| moves.split(' ').map(move |name| (node, name)));
    for (now, (node, name)) in (0..).zip(moves) {
        past.push(states.clone());
        match name {
            "rewind" => states = past[past.len() - 6].clone(),
            "crash" => states[node].clone_from(&disks[node]),
            "skew" => {}
            _ => {
                let clock = Record { numbers: [now, 0, 0], ..Record::of(Tag::Clock) };
                let call = Record { text: name, numbers: [node as i64, 2, 0], ..Record::of(Tag::Timer) };
                for record in Record::all(&ask(&[state(&states[node], 0), clock, call])) {
                    match record.tag {
                        Tag::State => states[node] = record.bytes.to_vec(),
                        Tag::Disk => disks[node] = record.bytes.to_vec(),
                        _ => {}
                    }
                }
            }
        }
        ask(&[state(&states[0], (name == "skew").into()), state(&states[1], 0), Record::of(Tag::Always)]);
    }
    asked
}

#[test]
fn cached_and_uncached_replies_are_equal() {
    // The same bytes are another node in the second text. Keys of the third are of a kind that is always decoded.
    let signed = TEXT.replace("Vec<u64>", "Vec<i64>").replace("push(net.now)", "push(net.now as i64)");
    let pairs =
        TEXT.replace("Map<u64,", "Map<(u64, bool),").replace("insert(net.now,", "insert((net.now, true),");
    for text in [TEXT, &signed, &pairs] {
        let walked = walk(text);
        let has = |tag| walked.iter().any(|(_, reply)| Record::all(reply).iter().any(|it| it.tag == tag));
        assert!([Tag::State, Tag::Disk, Tag::Printed, Tag::Panicked, Tag::Stopped].into_iter().all(has));
        std::thread::scope(|scope| {
            for (nth, (request, reply)) in walked.iter().enumerate() {
                let uncached = scope.spawn(|| answer(text, request)).join().expect("a reply");
                assert_eq!(Record::all(reply), Record::all(&uncached), "request {nth}");
            }
            // Threads that share the requests, each in an order of its own.
            for stride in 1..4 {
                let walked = &walked;
                scope.spawn(move || {
                    for (request, reply) in walked.iter().rev().step_by(stride).chain(walked) {
                        assert_eq!(answer(text, request), *reply);
                    }
                });
            }
        });
    }
}
