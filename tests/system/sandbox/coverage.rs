//! Tests that a search without a failure names the handlers that never ran.

use serde_json::{Value, json};

use super::programs::folder;

/// A ring election in which nobody recognises its own number, so that nobody is elected.
const RING: &str = r#"// faults: none
#[derive(Clone)]
enum Message { Candidate(usize), Elected(usize) }
#[derive(Default)]
struct Node { leader: Option<usize> }
impl Node {
    fn start(&mut self, net: &mut Net) { net.send((net.me + 1) % net.nodes, Message::Candidate(net.me)); }
    fn timer(&mut self, _name: &str, net: &mut Net) { net.send_others(Message::Elected(net.me)); }
    fn message(&mut self, _from: usize, message: Message, net: &mut Net) {
        match message {
            Message::Candidate(id) if id > net.me => net.send((net.me + 1) % net.nodes, message),
            Message::Candidate(id) if id == net.nodes => net.timer("announce", 10),
            Message::Candidate(_) => {}
            Message::Elected(id) => self.leader = Some(id),
        }
    }
}
fn always(nodes: &[Node]) { assert!(nodes.iter().all(|it| it.leader.unwrap_or(2) == 2), "wrong leader"); }
"#;

fn report(name: &str, text: &str, options: &[&str]) -> Value {
    let file = folder("coverage").join(name);
    std::fs::write(&file, text).expect("a file");
    let search = ["lightcone", "search", "--json", "--program", file.to_str().expect("UTF-8")];
    let (mut out, mut err) = (Vec::new(), Vec::new());
    lightcone_cli::answer(&[], [&search[..], options].concat(), &mut out, &mut err);
    serde_json::from_slice(&out).unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&err)))
}

#[test]
fn both_searches_name_the_handlers_that_never_ran() {
    for options in [&[][..], &["--orders"]] {
        let idle = report("idle.txt", RING, options);
        assert_eq!(idle["never_ran"], json!(["Message::Elected", "timer"]), "{idle}");
        let says = idle["says"].as_str().expect("a sentence");
        assert!(says.ends_with("has not tested them: Message::Elected and timer."), "{says}");

        let working = report("working.txt", &RING.replace("id == net.nodes", "id == net.me"), options);
        assert_eq!(working["never_ran"], json!([]), "{working}");
        assert!(!working["says"].as_str().expect("a sentence").contains("never ran"), "{working}");
    }
}
