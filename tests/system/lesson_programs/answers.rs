//! Realistic correct and incorrect answers to each lesson step that asks the learner to fix a program.

/// Correct and incorrect answers to a lesson step that asks for a code fix. Each answer replaces the snippet
/// `old` in the step's program.
pub struct Answers {
    /// The lesson ID. It is prefixed with a release, as in `d223fa9d/chain`, if the step exists only in that
    /// release and earlier ones.
    pub lesson: &'static str,
    pub step: &'static str,
    pub old: &'static str,
    /// Correct fixes. They differ from the lesson's own solution, so the grader runs its fault search on
    /// them.
    pub right: &'static [&'static str],
    pub wrong: &'static [&'static str],
}

pub const ALL: [Answers; 18] = [
    Answers {
        lesson: "constellation",
        step: "rising-stamps",
        old: "let stamp = clock;",
        right: &["self.highest += 1; let stamp = self.highest;", "let stamp = clock.max(self.highest + 1);"],
        wrong: &[
            "let stamp = self.highest;",
            "let stamp = clock + 1;",
            "let stamp = net.now as i64;",
            "let stamp = clock.max(self.highest);",
            "let stamp = if net.me == 2 { clock + 10 } else { clock };",
            "let stamp = net.me as i64 + 1;",
            "let stamp = self.notes.len() as i64 + 1;",
        ],
    },
    Answers {
        lesson: "2acc4a78/constellation",
        step: "stamp-rule",
        old: "let stamp = clock;",
        right: &["self.highest += 1; let stamp = self.highest;", "let stamp = clock.max(self.highest + 1);"],
        wrong: &[
            "let stamp = self.highest;",
            "let stamp = clock + 1;",
            "let stamp = net.now as i64;",
            "let stamp = clock.max(self.highest);",
            "let stamp = if net.me == 2 { clock + 10 } else { clock };",
            "let stamp = net.me as i64 + 1;",
            "let stamp = self.notes.len() as i64 + 1;",
        ],
    },
    Answers {
        lesson: "crdts",
        step: "late-count",
        old: "let merged = theirs;",
        right: &["let merged = if theirs > mine { theirs } else { mine };", "let merged = theirs.max(mine);"],
        wrong: &[
            "let merged = mine;",
            "let merged = mine + theirs;",
            "let merged = mine.min(theirs);",
            "let merged = if mine == 0 { theirs } else { mine };",
            "let merged = if theirs == 1 { mine } else { theirs };",
            "let merged = if from == 0 { 3 } else { 2 };",
        ],
    },
    Answers {
        lesson: "gossip",
        step: "without-vega",
        old: "show_sender(from, net);\n        }",
        right: &[
            "net.send_others(Message::News); show_sender(from, net); }",
            "show_sender(from, net);
             for peer in 0..net.nodes { if peer != from { net.send(peer, Message::News); } } }",
        ],
        wrong: &[
            "show_sender(from, net); net.send(from, Message::News); }",
            "show_sender(from, net); } net.send_others(Message::News);",
            "show_sender(from, net); net.send((net.me + 1) % net.nodes, Message::News); }",
            "show_sender(from, net); if from == 0 { net.send_others(Message::News); } }",
            "show_sender(from, net); if net.me == 1 { net.send_others(Message::News); } }",
        ],
    },
    Answers {
        lesson: "paxos",
        step: "mend-acceptor",
        old: "Accept(ballot, city) => {",
        right: &[
            "Accept(ballot, city) => { if ballot < self.disk.promised { return; }",
            "Accept(ballot, city) if ballot == self.disk.promised => {",
        ],
        wrong: &[
            "Accept(ballot, city) if ballot > self.disk.promised => {",
            "Accept(ballot, city) if ballot == self.ballot => {",
            "Accept(ballot, city) if ballot >= 2 => {",
            "Accept(ballot, city) if city == City::Oslo => {",
            "Accept(ballot, city) if self.disk.accepted.is_none() => {",
            "Accept(ballot, city) if self.disk.accepted.is_none_or(|it| it.0 <= ballot) => {",
            "Accept(ballot, city) if Some(ballot) >= self.promise => {",
            "Accept(ballot, city) if ballot >= self.disk.promised || ballot > 2 => {",
            "Accept(ballot, city) if ballot >= self.disk.promised
                 && self.disk.accepted.is_none() => {",
            "Accept(ballot, city) if ballot >= self.disk.promised
                 && self.disk.accepted.is_none_or(|old| old.1 == city) => {",
        ],
    },
    Answers {
        lesson: "d223fa9d/constellation",
        step: "stamp-notes",
        old: "let stamp = net.wall;",
        right: &["let stamp = 1 + self.highest;", "self.highest += 1; let stamp = self.highest;"],
        wrong: &[
            "let stamp = self.highest;",
            "let stamp = net.now as i64;",
            "let stamp = net.me as i64 + 1;",
            "let stamp = self.disk.log.len() as i64 + 1;",
            "let stamp = net.wall + 1;",
        ],
    },
    Answers {
        lesson: "d223fa9d/constellation",
        step: "recover-count",
        old: "self.highest = 0;",
        right: &[
            "self.highest = self.disk.notes.iter().map(|note| note.0).max().unwrap_or(0);",
            "if let Some(note) = self.disk.notes.last() { self.highest = note.0; }",
        ],
        wrong: &[
            "self.highest = self.disk.notes.len() as i64;",
            "self.highest = 3;",
            "self.highest = net.wall;",
            "for note in &self.disk.notes { self.highest += note.0; }",
            "if let Some(note) = self.disk.notes.first() { self.highest = note.0; }",
        ],
    },
    Answers {
        lesson: "d223fa9d/chain",
        step: "confirm-last",
        old: "if from == 0 { net.send(0, Done(value)); }",
        right: &[
            "if rest.len() == 0 { net.send(0, Done(value)); }",
            "else { net.send(0, Done(value)); }",
            "if rest.first().is_none() { net.send(0, Done(self.disk.value)); }",
        ],
        wrong: &[
            "if net.me == 3 { net.send(0, Done(value)); }",
            "if net.me == 2 { net.send(0, Done(value)); }",
            "if !rest.contains(&3) { net.send(0, Done(value)); }",
            "if rest.is_empty() || from == 0 && rest.len() == 1 { net.send(0, Done(value)); }",
            "if from != 0 { net.send(0, Done(value)); }",
            "if rest.len() <= 1 { net.send(0, Done(value)); }",
            "if rest.is_empty() && from != 0 { net.send(0, Done(value)); }",
            "if rest.is_empty() { net.send(from, Done(value)); }",
            "if net.me == 3 || from == 1 && rest.is_empty() { net.send(0, Done(value)); }",
        ],
    },
    Answers {
        lesson: "d223fa9d/crdts",
        step: "merge",
        old: "if is_newer { mine[i] = theirs[i]; }",
        right: &[
            "if theirs[i] > mine[i] { mine[i] = theirs[i]; }",
            "mine[i] = theirs[i].max(mine[i]);",
            "if i == _from { mine[i] = mine[i].max(theirs[i]); }",
        ],
        wrong: &[
            "if i == _from { mine[i] = theirs[i]; }",
            "if i != _net.me { mine[i] = theirs[i]; }",
            "mine[i] += theirs[i];",
            "mine[i] = theirs[i];",
            "if mine[i] == 0 { mine[i] = theirs[i]; }",
            "if theirs[i] > 0 { mine[i] = theirs[i]; }",
            "if is_newer && theirs[i] > mine[i] { mine[i] = theirs[i]; }",
        ],
    },
    Answers {
        lesson: "d223fa9d/crdts",
        step: "tombstone",
        old: "if added == item { self.disk.added.remove(&tag); }",
        right: &[
            "if item == added { self.disk.removed.insert(tag); }",
            "if added == item { self.disk.added.remove(&tag); self.disk.removed.insert(tag); }",
        ],
        wrong: &[
            "self.disk.removed.insert(tag);",
            "if added != item { self.disk.removed.insert(tag); }",
            "if added == item { self.disk.removed.remove(&tag); }",
            "if added == item { self.cart.remove(&item); }",
            "if added == item { self.disk.removed.extend(0..10); self.disk.removed.remove(&2); }",
        ],
    },
    Answers {
        lesson: "d223fa9d/gossip",
        step: "relay",
        old: "net.note(\"delivers\", id);\n        }",
        right: &[
            "net.send_others(Message::News(id)); net.note(\"delivers\", id); }",
            "net.note(\"delivers\", id); net.send_all(Message::News(id)); }",
            "net.note(\"delivers\", id);
             for peer in 0..net.nodes { if peer != _from { net.send(peer, Message::News(id)); } } }",
        ],
        wrong: &[
            "net.note(\"delivers\", id); net.send(3, Message::News(id)); }",
            "net.note(\"delivers\", id); } net.send_others(Message::News(id));",
            "net.note(\"delivers\", id); net.send((net.me + 1) % net.nodes, Message::News(id)); }",
            "net.note(\"delivers\", id); net.send(_from, Message::News(id)); }",
            "net.note(\"delivers\", id); if _from == 0 { net.send_others(Message::News(id)); } }",
            "net.note(\"delivers\", id); net.send(net.me % 3 + 1, Message::News(id)); }",
        ],
    },
    Answers {
        lesson: "d223fa9d/gossip",
        step: "fill-gap",
        old: "= msg {\n",
        right: &[
            "= msg { if !peer_knows && self.disk.knows { net.send(from, Message::News); }",
            "= msg { if self.disk.knows > peer_knows { net.send(from, Message::News); }",
            "= msg { if self.disk.knows && !peer_knows { net.send(from, Message::News); }
                     if peer_knows && !self.disk.knows { net.send(from, Message::Knows(false)); }",
        ],
        wrong: &[
            "= msg { net.send(from, Message::News);",
            "= msg { if !peer_knows { net.send(from, Message::News); }",
            "= msg { if self.disk.knows { net.send(from, Message::News); }",
            "= msg { if net.me == 0 && !peer_knows { net.send(from, Message::News); }",
            "= msg { if peer_knows && !self.disk.knows { self.disk.knows = true; println!(\"learns\"); }",
        ],
    },
    Answers {
        lesson: "ntp",
        step: "four-stamps",
        old: "t3 - t4;",
        right: &["t3 - t4 + delay / 2;", "t2 - t1 - delay / 2;", "(t2 + t3) / 2 - (t1 + t4) / 2;"],
        wrong: &[
            "t3 - t4 + 100;",
            "t2 - t1 - 100;",
            "t3 - t4 + (t4 - t1) / 2;",
            "(t2 - t1) + (t3 - t4);",
            "t3 - t4 + (t3 - t2);",
            "300;",
            "((t2 - t1) + (t3 - t4)).abs() / 2;",
            "(t3 - t4 + delay / 2).max(0);",
            "(t3 - t4 + delay / 2) % 1000;",
            "t3 - t4 + (t4 - t1 - 100) / 2;",
        ],
    },
    Answers {
        lesson: "ntp",
        step: "filter",
        old: "self.offset = Some(offset);",
        right: &[
            "if self.delay.is_some_and(|it| it <= delay) { return; } self.offset = Some(offset);",
            "if delay > self.delay.unwrap_or(delay) { return; } self.offset = Some(offset);",
        ],
        wrong: &[
            "if self.offset.is_some_and(|it| it < offset) { return; } self.offset = Some(offset);",
            "if self.offset.is_some_and(|it| it.abs() < offset.abs()) { return; } self.offset = Some(offset);",
            "if self.offset.is_some() { return; } self.offset = Some(offset);",
            "if delay > 200 { return; } self.offset = Some(offset);",
            "if delay > 300 { return; } self.offset = Some(offset);",
            "if self.delay.is_some_and(|old| old < t4 - t1) { return; } self.offset = Some(offset);",
            "if self.delay.is_some_and(|old| old + 10 < delay) { return; } self.offset = Some(offset);",
            "if self.delay.is_some_and(|old| old < delay + 10) { return; } self.offset = Some(offset);",
            "if delay > self.delay.unwrap_or(600) { return; } self.offset = Some(offset);",
            "if delay > 500 { return; } self.offset = Some(offset);",
            "if self.delay.is_some_and(|it| it > delay) { return; } self.offset = Some(offset);",
            "if self.delay.is_some_and(|it| 2 * it < delay) { return; } self.offset = Some(offset);",
        ],
    },
    Answers {
        lesson: "d223fa9d/paxos",
        step: "keep-promise",
        old: "Accept(ballot, value) => {",
        right: &[
            "Accept(ballot, value) => { if ballot < self.disk.promised { return; }",
            "Accept(ballot, value) if ballot == self.disk.promised => {",
        ],
        wrong: &[
            "Accept(ballot, value) if ballot > self.disk.promised => {",
            "Accept(ballot, value) if ballot >= 12 => {",
            "Accept(ballot, value) if ballot >= self.disk.promised
                 && self.disk.accepted.is_none() => {",
            "Accept(ballot, value) if ballot >= self.disk.promised
                 && self.disk.chosen.is_none() => {",
            "Accept(ballot, value) if ballot >= self.disk.promised
                 && self.disk.accepted.is_none_or(|old| old.1 == value) => {",
            "Accept(ballot, value) if ballot >= self.disk.promised || ballot > 12 => {",
            "Accept(ballot, value) if ballot >= self.ballot => {",
            "Accept(ballot, value) if self.disk.accepted.is_none() => {",
            "Accept(ballot, value) if self.disk.accepted.is_none_or(|it| it.0 <= ballot) => {",
            "Accept(ballot, value) if ballot >= self.disk.promised || from == net.me => {",
        ],
    },
    Answers {
        lesson: "pbft",
        step: "quorum",
        old: "self.quorum = 2;",
        right: &["self.quorum = net.nodes - 1;", "let f = 1; self.quorum = 2 * f + 1;"],
        wrong: &[
            "self.quorum = 1;",
            "self.quorum = net.nodes / 2;",
            "self.quorum = net.nodes;",
            "self.quorum = if net.me == 2 { 3 } else { 2 };",
            "self.quorum = if net.me == 2 { 4 } else { 3 };",
        ],
    },
    Answers {
        lesson: "pbft",
        step: "check-proof",
        old: "let is_valid = true;",
        right: &[
            "let is_valid = proof.is_none() || proof.unwrap().1 == city;",
            "let is_valid = match proof { Some((_, proven)) => proven == city, None => true };",
        ],
        wrong: &[
            "let is_valid = proof.is_none();",
            "let is_valid = proof.is_some();",
            "let is_valid = proof.is_some_and(|(_, proven)| proven == city);",
            "let is_valid = city == City::Rome;",
            "let is_valid = from != 0;",
            "let is_valid = proof.is_none() || city == City::Rome;",
            "let is_valid = self.prepared.is_none_or(|(_, own)| own == city);",
            "let is_valid = self.decided.is_none_or(|own| own == city);",
            "let is_valid = proof == self.prepared;",
        ],
    },
    Answers {
        lesson: "zab",
        step: "highest-zxid",
        old: "log.len())",
        right: &["last)", "*last)", "(last / 10, log.len()))", "(last / 10, log.last().copied()))"],
        wrong: &[
            "last / 10)",
            "log.last().copied())",
            "log.last().map(|zxid| (zxid / 10, log.len())))",
            "(log.len(), *last))",
            "last % 10)",
            "log.first().copied())",
        ],
    },
];

/// Fixes that work for the node count in the program's header but fail with more nodes, as
/// `(step ID, fix, node count at which it fails)`.
pub const FOR_FEW_NODES: [(&str, &str, usize); 5] = [
    ("confirm-last", "if net.me == 3 || rest.is_empty() { net.send(0, Done(value)); }", 5),
    ("relay", "net.note(\"delivers\", id); for peer in 0..4 { net.send(peer, Message::News(id)); } }", 5),
    (
        "fill-gap",
        "= msg { if self.disk.knows && !peer_knows && from < 5 { net.send(from, Message::News); }",
        6,
    ),
    ("keep-promise", "Accept(ballot, value) if ballot >= self.disk.promised || net.me > 2 => {", 5),
    ("highest-zxid", "self.logs.values().take(2).map(|own| own.0).max() == Some(*last))", 5),
];
