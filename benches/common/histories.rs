//! Generates EDN histories of a simulated linearizable store, optionally with a single stale read.

use std::fmt::Write;

/// The mix of client operations in a generated history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// Reads and writes, where every written value is unique.
    Unique,
    /// Reads and writes that use only five distinct values.
    FewValues,
    /// Reads, string appends, and occasional writes.
    Appends,
}

#[derive(Clone, Copy, Debug)]
pub struct Shape {
    pub workload: Workload,
    pub operations: usize,
    pub clients: usize,
    pub keys: usize,
}

/// A client operation in progress. It takes effect when the generator next picks its client, and returns when
/// that client is picked again.
#[derive(Clone)]
struct Call {
    function: &'static str,
    key: usize,
    value: String,
    has_effect: bool,
}

impl Shape {
    /// Generates the history in EDN format. The final two operations write to the last key and read it back.
    /// If `is_stale` is set, that read returns the old value.
    pub fn history(self, is_stale: bool) -> String {
        let mut seed = 7_u64;
        let mut below = |limit: usize| {
            seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (seed >> 33) as usize % limit
        };
        let mut text = String::new();
        let mut entry = |client: usize, kind: &str, function: &str, key: usize, value: &str| {
            writeln!(
                text,
                "{{:process {client}, :type :{kind}, :f :{function}, :key {key}, :value \"{value}\"}}"
            )
            .expect("memory");
        };
        let (mut held, mut open) = (vec![String::new(); self.keys], vec![None::<Call>; self.clients]);
        let mut called = 2;
        while called < self.operations || open.iter().any(Option::is_some) {
            let client = below(self.clients);
            open[client] = match open[client].take() {
                None if called == self.operations => None,
                None => {
                    called += 1;
                    let (function, value) = match (self.workload, below(10)) {
                        (_, 0..5) => ("read", String::new()),
                        (Workload::FewValues, _) => ("write", below(5).to_string()),
                        (Workload::Appends, 5..9) => ("append", format!("({called})")),
                        _ => ("write", format!("({called})")),
                    };
                    let call = Call { function, key: below(self.keys), value, has_effect: false };
                    entry(client, "invoke", function, call.key, &call.value);
                    Some(call)
                }
                Some(call) if call.has_effect => {
                    entry(client, "ok", call.function, call.key, &call.value);
                    None
                }
                Some(mut call) => {
                    match call.function {
                        "read" => call.value.clone_from(&held[call.key]),
                        "write" => held[call.key].clone_from(&call.value),
                        _ => held[call.key] += &call.value,
                    }
                    Some(Call { has_effect: true, ..call })
                }
            };
        }
        let key = self.keys - 1;
        let (function, after) = match self.workload {
            Workload::Appends => ("append", held[key].clone() + "last"),
            Workload::Unique | Workload::FewValues => ("write", "last".to_owned()),
        };
        entry(0, "invoke", function, key, "last");
        entry(0, "ok", function, key, "last");
        entry(1, "invoke", "read", key, "");
        entry(1, "ok", "read", key, if is_stale { &held[key] } else { &after });
        text
    }
}
