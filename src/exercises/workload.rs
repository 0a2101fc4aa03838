//! The types that the header line `// workload: NAME` adds to a sandbox program, and the packets exchanged by
//! the workload's clients and the nodes.

use std::borrow::Cow;
use std::fmt;

use crate::sandbox::NET;

/// Source template appended after [`NET`], with placeholders for a workload's request and response variants.
const TYPES: &str = include_str!("workload.txt");

/// The prefix of every client packet. No serialised `Message` starts with these bytes, because they would be
/// an invalid variant index.
const MARK: [u8; 3] = [0xff; 3];

/// A variant of a workload's `Request` or `Answer` enum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "each is named as in a learner's text")]
pub enum Variant {
    Deposit,
    /// A client's request for an ID, written `Request::Id` in the learner's code. It has a different name
    /// here to avoid a clash with the response `Answer::Id`.
    AskId,
    Post,
    Add,
    Write,
    Swap,
    Read,
    Balance,
    Id,
    Posts,
    Total,
    Value,
    Done,
    Refused,
}

use Variant::{
    Add, AskId, Balance, Deposit, Done, Id, Post, Posts, Read, Refused, Swap, Total, Value, Write,
};

/// The name and field types of each `Variant` as Rust source, in declaration order.
const VARIANTS: [(Variant, &str, &str); 14] = [
    (Deposit, "Deposit", "(u64)"),
    (AskId, "Id", ""),
    (Post, "Post", "(u64)"),
    (Add, "Add", "(i64)"),
    (Write, "Write", "(u64)"),
    (Swap, "Swap", "(u64, u64)"),
    (Read, "Read", ""),
    (Balance, "Balance", "(u64)"),
    (Id, "Id", "(u64)"),
    (Posts, "Posts", "(Vec<u64>)"),
    (Total, "Total", "(i64)"),
    (Value, "Value", "(u64)"),
    (Done, "Done", ""),
    (Refused, "Refused", ""),
];

impl Variant {
    /// Returns the variant's name as it appears in a learner's program.
    pub const fn name(self) -> &'static str {
        VARIANTS[self as usize].1
    }
}

/// The client interface of a workload: the requests that nodes must handle and the responses that they may
/// send.
#[derive(Debug)]
pub struct Api {
    /// The workload's name in the `// workload:` header line.
    pub name: &'static str,
    /// Number of clients that send requests.
    pub clients: usize,
    /// The variants of the workload's `Request` enum. The first is a mutating operation.
    pub requests: &'static [Variant],
    /// The variants of the workload's `Answer` enum.
    pub answers: &'static [Variant],
}

/// The client interfaces of all workloads, from easiest to hardest.
pub static APIS: [Api; 7] = [
    Api { name: "once", clients: 2, requests: &[Deposit], answers: &[Balance] },
    Api { name: "ids", clients: 3, requests: &[AskId], answers: &[Id] },
    Api { name: "broadcast", clients: 3, requests: &[Post, Read], answers: &[Done, Posts] },
    Api { name: "counter", clients: 3, requests: &[Add, Read], answers: &[Done, Total] },
    Api { name: "chat", clients: 3, requests: &[Post, Read], answers: &[Done, Posts] },
    Api { name: "register", clients: 3, requests: &[Write, Read], answers: &[Done, Value] },
    Api { name: "cas", clients: 3, requests: &[Swap, Read], answers: &[Done, Refused, Value] },
];

impl Api {
    /// Returns the workload named by the first valid `// workload:` line among a program's leading comments,
    /// imports and attributes.
    pub fn of(text: &str) -> Option<&'static Self> {
        let is_opening =
            |line: &&str| line.is_empty() || ["//", "use ", "#!"].iter().any(|it| line.starts_with(it));
        let mut lines = text.trim_start_matches('\u{feff}').lines().map(str::trim).take_while(is_opening);
        lines.find_map(|line| {
            let (key, name) = line.strip_prefix("//")?.trim_start_matches(['/', '!']).split_once(':')?;
            let is_key = key.trim().eq_ignore_ascii_case("workload");
            APIS.iter().find(|api| is_key && api.name.eq_ignore_ascii_case(name.trim()))
        })
    }

    /// Returns the Rust source of this workload's `Call`, `Request`, `Answer` and `Net::answer`.
    pub fn rust(&self) -> String {
        let written = |variant: &Variant| [variant.name(), VARIANTS[*variant as usize].2].concat();
        let listed = |variants: &[Variant]| variants.iter().map(written).collect::<Vec<_>>().join(", ");
        TYPES.replace("REQUESTS", &listed(self.requests)).replace("ANSWERS", &listed(self.answers))
    }
}

/// Returns the source code to append to a sandbox program: [`NET`], plus the types of its workload if it has
/// one.
pub fn appended(text: &str) -> Cow<'static, str> {
    let Some(api) = Api::of(text) else { return NET.into() };
    (with_answers(NET) + &api.rust()).into()
}

/// Returns the Rust source `net` with an `Answer` variant added to its `NetCommand` enum. The insertion point
/// is found without matching a line ending, because a checkout may use CRLF.
fn with_answers(net: &str) -> String {
    const LAST_VARIANT: &str = "Note(&'static str, u64),";
    net.replacen(LAST_VARIANT, &format!("{LAST_VARIANT}\n    Answer(Call, Answer),"), 1)
}

/// A client's request or a node's response, as sent over the simulated network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Packet {
    /// The number of the client call to which the packet belongs.
    pub number: u64,
    /// The kind of request or response.
    pub variant: Variant,
    /// The variant's fields, or the elements of its list. An `i64` is stored as its bit pattern.
    pub values: Vec<u64>,
}

impl Packet {
    /// Serialises the packet as a message payload.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = MARK.to_vec();
        bytes.push(self.variant as u8);
        bytes.extend([&self.number].into_iter().chain(&self.values).flat_map(|it| it.to_le_bytes()));
        bytes
    }

    /// Parses a payload. Returns `None` if it is not a packet or has the wrong number of values for its
    /// variant.
    pub fn read(bytes: &[u8]) -> Option<Self> {
        let (variant, numbers) = bytes.strip_prefix(&MARK)?.split_first()?;
        let variant = VARIANTS.get(usize::from(*variant))?.0;
        let mut numbers = numbers.chunks(8).map(|it| it.try_into().ok().map(u64::from_le_bytes));
        let (number, values) = (numbers.next()??, numbers.collect::<Option<Vec<u64>>>()?);
        let fields = match variant {
            AskId | Read | Done | Refused => 0,
            Swap => 2,
            Posts => values.len(),
            _ => 1,
        };
        (values.len() == fields).then_some(Self { number, variant, values })
    }

    /// Returns the value at the given index, interpreted as signed where the variant requires it, or 0 if
    /// there is none.
    pub fn value(&self, index: usize) -> i128 {
        let bits = self.values.get(index).copied().unwrap_or(0);
        if matches!(self.variant, Add | Total) { bits.cast_signed().into() } else { bits.into() }
    }
}

/// Formats the packet like an enum variant, for example `Swap(0, 7)`.
impl fmt::Display for Packet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let values: Vec<String> = (0..self.values.len()).map(|place| self.value(place).to_string()).collect();
        let (name, values) = (self.variant.name(), values.join(", "));
        match self.variant {
            Posts => write!(f, "{name}([{values}])"),
            _ if values.is_empty() => f.write_str(name),
            _ => write!(f, "{name}({values})"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answer_variant_is_inserted_into_source_code_with_lf_or_crlf_line_endings() {
        for line_end in ["\n", "\r\n"] {
            let net = with_answers(&Vec::from_iter(NET.lines()).join(line_end));
            let lines = net.lines().skip_while(|line| *line != "enum NetCommand {");
            assert_eq!(lines.take_while(|line| *line != "}").last(), Some("    Answer(Call, Answer),"));
        }
    }
}
