//! One entry of a history: an invocation or response, parsed from a map or a line of Jepsen's log.

use super::edn::{Edn, Parser};
use crate::text::times;

/// The pseudo field name used to report unused text after the value in a log line.
const TRAILING: &str = "(after the value)";

/// The `:type` of a Jepsen history entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Invoke,
    Ok,
    /// The operation did not take effect.
    Fail,
    /// The outcome is unknown: the operation may have taken effect, or may still do so.
    Info,
}

impl Kind {
    pub(super) fn named(name: &str) -> Option<Self> {
        [Self::Invoke, Self::Ok, Self::Fail, Self::Info].into_iter().find(|kind| kind.name() == name)
    }

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Invoke => "invoke",
            Self::Ok => "ok",
            Self::Fail => "fail",
            Self::Info => "info",
        }
    }
}

/// The operation types that the consistency checker supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Function {
    Read,
    Write,
    Cas,
    Append,
    Delete,
    Transaction,
}

impl Function {
    pub(super) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "read" | "get" | "r" => Self::Read,
            "write" | "put" | "w" | "set" => Self::Write,
            "cas" | "cas!" | "compare-and-set" | "compare-and-swap" => Self::Cas,
            "append" => Self::Append,
            "delete" => Self::Delete,
            "txn" | "transaction" => Self::Transaction,
            _ => return None,
        })
    }
}

#[derive(Clone, Debug)]
pub(super) struct Step {
    pub(super) line: u32,
    /// The name of the process, or an empty string if the entry has none.
    pub(super) process: String,
    pub(super) kind: Kind,
    /// The operation name from the `:f` field. `function` is its parsed form, if supported.
    pub(super) function_name: Box<str>,
    pub(super) function: Option<Function>,
    pub(super) key: Edn,
    pub(super) value: Edn,
    /// Whether the entry has a `:value` field, even if that is nil.
    pub(super) has_value: bool,
    pub(super) has_error: bool,
    pub(super) index: Option<u64>,
    pub(super) time: Option<u64>,
}

/// Parses one operation of a transaction, such as `[:r x 1]`, into function, key and value. A read or delete
/// may omit the value.
pub(super) fn micro_operation(part: &Edn) -> Option<(Function, &Edn, &Edn)> {
    const NIL: &Edn = &Edn::Nil;
    let (Edn::Keyword(name) | Edn::Text(name) | Edn::Other(name), rest) = part.items().split_first()? else {
        return None;
    };
    match (Function::named(name.trim_start_matches(':'))?, rest) {
        (Function::Transaction, _) => None,
        (function @ (Function::Read | Function::Delete), [key]) => Some((function, key, NIL)),
        (function, [key, value]) => Some((function, key, value)),
        _ => None,
    }
}

impl Step {
    pub(super) fn new(line: u32, kind: Kind) -> Self {
        Self {
            line,
            process: String::new(),
            kind,
            function_name: Box::default(),
            function: None,
            key: Edn::Nil,
            value: Edn::Nil,
            has_value: false,
            has_error: false,
            index: None,
            time: None,
        }
    }

    /// Converts an EDN map to a history entry. Also returns the map's unrecognised fields. Returns `None` if
    /// `:type` is missing, or if a client's entry does not name its operation.
    pub(super) fn of_map(line: u32, map: Edn) -> Option<(Self, Vec<(String, Edn)>)> {
        let Edn::Map(fields) = map else { return None };
        let (mut step, mut kind, mut unused) = (Self::new(line, Kind::Info), None, Vec::new());
        let word = |value: &Edn| value.shown().trim_start_matches(':').to_owned();
        for (name, value) in fields {
            match (name.shown().as_str(), value) {
                ("value", value) => (step.value, step.has_value) = (value, true),
                (_, Edn::Nil) => {}
                ("process", value) => step.process = word(&value),
                ("type", value) => kind = Kind::named(&word(&value)),
                ("f", value) => step.function_name = word(&value).into(),
                ("key", value) => step.key = value,
                ("error" | "exception", _) => step.has_error = true,
                ("index", value) if let Ok(index) = value.shown().parse() => step.index = Some(index),
                ("time", value) if let Some(time @ 0..) = times::parse_timestamp(&value.shown()) => {
                    step.time = Some(time as u64);
                }
                (name, value) => unused.push((name.to_owned(), value)),
            }
        }
        step.kind = kind?;
        step.find_function();
        (!step.function_name.is_empty() || !step.is_of_client()).then_some((step, unused))
    }

    /// Parses a log line such as `INFO  jepsen.util - 4 :invoke :cas [1 2]` into a step and its unused
    /// fields. Words may be separated by tabs or spaces.
    pub(super) fn of_line(line: u32, text: &str) -> Option<(Self, Vec<(String, Edn)>)> {
        let mut words = text.split_whitespace();
        let mut process = words.next()?;
        let kind = loop {
            let word = words.next()?;
            match word.strip_prefix(':').and_then(Kind::named) {
                Some(kind) => break kind,
                None => process = word,
            }
        };
        // `{:process 0 :type :invoke` is a map.
        let does = words.next().filter(|_| !process.ends_with(":type"))?;
        let rest = text[text.substr_range(does)?.end..].trim();
        let mut parser = Parser::new(rest, 0);
        let mut step = Self {
            process: process.trim_start_matches(':').to_owned(),
            function_name: does.strip_prefix(':')?.into(),
            value: if rest.is_empty() { Edn::Nil } else { parser.value().ok()? },
            has_value: !rest.is_empty(),
            ..Self::new(line, kind)
        };
        step.has_error = parser.at < rest.len();
        step.find_function();
        let is_unused = step.has_error && matches!(kind, Kind::Invoke | Kind::Ok);
        Some((step, is_unused.then(|| (TRAILING.to_owned(), Edn::Nil)).into_iter().collect()))
    }

    /// Determines the operation's type and stores it in `function`. A transaction is also recognised by the
    /// shape of its `:value`, because its `:f` may be missing or misleading, as in
    /// `:f :read, :value [[:r 1 nil]]`.
    fn find_function(&mut self) {
        let parts = self.value.items();
        let has_parts = !parts.is_empty() && parts.iter().all(|part| micro_operation(part).is_some());
        if has_parts && matches!(&*self.function_name, "" | "read" | "write") {
            self.function_name = "txn".into();
        }
        self.function = Function::named(&self.function_name);
    }

    /// Returns whether the step belongs to a client rather than the nemesis, Jepsen's fault injector.
    pub(super) fn is_of_client(&self) -> bool {
        self.process != "nemesis"
    }

    pub(super) fn is(&self, function: Function) -> bool {
        self.function == Some(function)
    }

    /// Returns the event label, such as `write 3` for an invocation or `ok: write 3` for its response.
    pub(super) fn says(&self) -> String {
        let mut says =
            if self.kind == Kind::Invoke { String::new() } else { format!("{}: ", self.kind.name()) };
        says += &self.function_name;
        for part in [&self.key, &self.value].into_iter().filter(|it| !it.is_nil()) {
            says.push(' ');
            says += &part.shown();
        }
        says.trim().to_owned()
    }
}
