//! Determines the effect of each call on each key, and records the effects as notes in the trace.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Note, NoteKind, Trace};
use serde_json::Value as Json;

use super::SEVERAL_READ;
use super::caveats::Caveats;
use super::edn::Edn;
use super::pairing::Call;
use super::step::{Function, Kind, Step, micro_operation};

/// The key name used for operations that specify no key.
const ONLY_KEY: &str = "register";

/// Splits a step's `:value` into a key and a value. Accepts `[key value]`, `[key [old new]]` and
/// `[key old new]`.
fn split(step: &Step) -> Option<(Edn, Edn)> {
    match (step.function?, step.value.items()) {
        (_, [key, ..]) if key.is_nil() || key.is_collection() => None,
        (Function::Cas, [key, old, new]) => Some((key.clone(), Edn::pair(old.clone(), new.clone()))),
        (Function::Cas, [_, change]) if change.items().len() != 2 => None,
        (_, [key, value]) => Some((key.clone(), value.clone())),
        _ => None,
    }
}

/// Returns whether `call` invokes a read with `:value nil`. If the history stores keys as `[key value]`, such
/// a read's key appears only in its response.
fn is_bare_read(call: &Step) -> bool {
    call.is(Function::Read) && call.value.is_nil()
}

/// Returns whether the history's `:value` fields hold `[key value]` pairs rather than plain values.
///
/// This is ambiguous if only writes and responses have pairs, since a single register could be storing pairs.
/// A warning then states which interpretation was chosen.
fn has_keys_in_values(steps: &[Step], calls: &[Call], caveats: &mut Caveats) -> bool {
    let is_plain =
        |step: &Step| matches!(step.function, Some(Function::Read | Function::Write | Function::Cas));
    let (mut pairs, mut bare_read, mut is_stated, mut finds_nil) = (Vec::new(), None, false, false);
    for &Call { call, answer } in calls.iter().filter(|it| is_plain(&steps[it.call])) {
        let (call, ok) = (&steps[call], answer.map(|it| &steps[it]).filter(|it| it.kind == Kind::Ok));
        if !call.key.is_nil() || ok.is_some_and(|ok| is_bare_read(call) && !ok.key.is_nil()) {
            return false;
        }
        if is_bare_read(call) {
            bare_read = bare_read.or(Some(call.line));
            finds_nil |= ok.is_some_and(|ok| ok.value.is_nil());
        } else {
            is_stated |= !call.is(Function::Write);
        }
        if let Some(step) = if is_bare_read(call) { ok.filter(|ok| !ok.value.is_nil()) } else { Some(call) } {
            let Some(pair) = split(step) else { return false };
            pairs.push(pair);
        }
    }
    let Some(line) = bare_read.filter(|_| !is_stated) else { return !pairs.is_empty() };
    let keys: BTreeSet<&Edn> = pairs.iter().map(|(key, _)| key).collect();
    if keys.len() < 2 {
        // Both interpretations give the same verdict, unless the key was read before it was written.
        return !finds_nil && pairs.iter().any(|(_, value)| value.is_nil());
    }
    // A number that is paired with only one value may be that value's version or timestamp.
    let are_names = keys.iter().all(|key| matches!(key, Edn::Keyword(_) | Edn::Text(_) | Edn::Other(_)));
    let are_keys = !finds_nil && (are_names || pairs.iter().collect::<BTreeSet<_>>().len() > keys.len());
    caveats.warn(
        line,
        match are_keys {
            true => {
                "the pairs as values of one register; each counts as [key value]. If they are values, give all entries \
                 the same :key"
            }
            false => {
                "the first of each pair as a key, since this read is called without one; all count as \
                 values of one register. If they are [key value], call each read with [key nil]"
            }
        },
    );
    are_keys
}

/// Moves keys from `[key value]` pairs into each step's `key`, if the history uses that convention.
pub(super) fn extract_keys(steps: &mut [Step], calls: &[Call], caveats: &mut Caveats) {
    if !has_keys_in_values(steps, calls, caveats) {
        return;
    }
    for &Call { call, answer } in calls {
        if steps[call].function.is_none_or(|it| it == Function::Transaction) {
            continue;
        }
        if is_bare_read(&steps[call]) {
            let Some(ok) = answer.filter(|&it| steps[it].kind == Kind::Ok) else { continue };
            match split(&steps[ok]) {
                Some((key, value)) => (steps[call].key, steps[ok].value) = (key, value),
                None => caveats.refuse(
                    steps[call].line,
                    "neither this read nor its answer has a key; call it with [key nil]",
                ),
            }
            continue;
        }
        let Some((key, value)) = split(&steps[call]) else {
            caveats.refuse(
                steps[call].line,
                "this value is not a [key value] pair, unlike the values of the other calls",
            );
            continue;
        };
        if let Some(answer) = answer.map(|it| &mut steps[it]) {
            match split(answer).filter(|(own, _)| *own == key) {
                Some((_, value)) => answer.value = value,
                None if answer.kind == Kind::Ok && answer.is(Function::Read) && !answer.value.is_nil() => {
                    caveats
                        .refuse(answer.line, "this value is not a [key value] pair with the key of its call");
                }
                None => {}
            }
        }
        (steps[call].key, steps[call].value) = (key, value);
    }
}

/// The effect of an operation on one key.
struct Effect<'a> {
    function: Function,
    key: &'a Edn,
    value: &'a Edn,
}

/// An invocation and its response, if any.
struct Operation<'a> {
    call: &'a Step,
    answer: Option<&'a Step>,
}

impl<'a> Operation<'a> {
    fn ok(&self) -> Option<&'a Step> {
        self.answer.filter(|answer| answer.kind == Kind::Ok)
    }

    /// Returns the operation's effect on each key, or `None` if its function is unknown or its value has the
    /// wrong shape.
    fn effects(&self) -> Option<Vec<Effect<'a>>> {
        let (call, function) = (self.call, self.call.function?);
        let is_told = matches!(function, Function::Read | Function::Transaction) || !call.has_value;
        let value = &self.ok().filter(|_| is_told).unwrap_or(call).value;
        let key = &self.answer.filter(|_| call.key.is_nil()).unwrap_or(call).key;
        let effect = |(function, key, value): (Function, &'a Edn, &'a Edn)| {
            (function != Function::Cas || value.items().len() == 2).then_some(Effect { function, key, value })
        };
        match value {
            _ if function != Function::Transaction => Some(vec![effect((function, key, value))?]),
            Edn::List(parts) => parts.iter().map(|part| effect(micro_operation(part)?)).collect(),
            _ => None,
        }
    }

    /// Checks the operation's invocation and response for data that is missing, ambiguous or would be
    /// ignored, such as a write without a `:value`. Adds any problems to `caveats`.
    fn check(&self, caveats: &mut Caveats) {
        let (call, ok) = (self.call, self.ok());
        let other = ok.filter(|ok| ok.has_value && call.has_value && ok.value != call.value);
        match call.function {
            None => {}
            Some(Function::Transaction) if !call.key.is_nil() => {
                caveats.refuse(call.line, "this transaction has a :key; name the key in each of its parts");
            }
            Some(Function::Transaction) => {}
            Some(Function::Read)
                if other.is_some() && call.value.is_collection() && call.value.size().0 > 1
                    || matches!(call.value.items(), [_, value] if value.is_nil()) =>
            {
                let why = "this read is called with a value, which may hold its key; give each entry a :key, or \
                           [key value] as its value";
                caveats.refuse(call.line, why);
            }
            Some(Function::Read) => {}
            Some(Function::Delete) if call.key.is_nil() && !call.value.is_nil() => {
                caveats.refuse(call.line, "this delete has a value and no key; give each entry a :key");
            }
            Some(Function::Write | Function::Append)
                if !call.has_value && !ok.is_some_and(|ok| ok.has_value) =>
            {
                caveats.refuse(call.line, "this entry has no :value; state what is written as :value");
            }
            Some(function) => match other.filter(|ok| !ok.value.is_nil()) {
                Some(ok) if function == Function::Cas && ok.value == Edn::Literal("false".into()) => {
                    caveats.refuse(
                        ok.line,
                        "this cas is :ok with the value false; one that did not happen is a :fail",
                    );
                }
                Some(ok) => {
                    caveats.warn(
                        ok.line,
                        "the value in the answer to a write; the value in its call is used instead",
                    );
                }
                None => {}
            },
        }
    }
}

/// Checks each operation, and reports ambiguities that appear only across the whole history.
fn check_all<'a>(all: impl Iterator<Item = Operation<'a>>, caveats: &mut Caveats) {
    let (mut has_appends, mut writes_collections, mut has_key) = (false, false, false);
    let (mut list_read, mut set_read, mut keyless) = (None, None, None);
    let mut read_arguments = BTreeMap::new();
    for operation in all {
        operation.check(caveats);
        let (call, ok) = (operation.call, operation.ok());
        if call.is(Function::Read) && !call.value.is_nil() && ok.is_some_and(|ok| ok.value != call.value) {
            read_arguments.entry(&call.value).or_insert(call.line);
        }
        for Effect { function, key, value } in operation.effects().unwrap_or_default() {
            has_key |= !key.is_nil();
            let counts = function != Function::Read || ok.is_some();
            keyless = keyless.or((key.is_nil() && counts).then_some(call.line));
            let line = ok.map(|ok| ok.line);
            match function {
                Function::Read if value.is_unordered() => set_read = set_read.or(line),
                Function::Read if !value.items().is_empty() && call.is(function) => {
                    list_read = list_read.or(line);
                }
                Function::Append => has_appends = true,
                Function::Write => writes_collections |= value.is_collection(),
                Function::Cas => writes_collections |= value.items().iter().any(Edn::is_collection),
                _ => {}
            }
        }
    }
    if let Some(line) = set_read.or(list_read.filter(|_| !has_appends)).filter(|_| !writes_collections) {
        caveats.add(line, SEVERAL_READ.to_owned());
    }
    if let Some(line) = keyless.filter(|_| has_key) {
        caveats.warn(
            line,
            "the keys of other entries for this one, which has none; it is treated as a separate register",
        );
    }
    if let Some(&line) = read_arguments.values().min().filter(|_| read_arguments.len() > 1) {
        match has_key {
            true => caveats.warn(line, "the values that reads are called with"),
            false => caveats.refuse(line, "reads are called with values, which may be keys; give each entry a :key, or call them with nil"),
        }
    }
}

/// Formats a Jepsen history's EDN keys and values as text for the trace, ensuring that different values never
/// get the same text.
#[derive(Default)]
struct NoteFormatter<'a> {
    keys: BTreeMap<&'a Edn, String>,
    key_names: BTreeSet<String>,
    /// The text of EDN values that have no JSON equivalent and are therefore encoded as strings.
    foreign: BTreeSet<String>,
}

impl<'a> NoteFormatter<'a> {
    fn key(&mut self, key: &'a Edn) -> &str {
        self.keys.entry(key).or_insert_with(|| {
            let mut name = if key.is_nil() { ONLY_KEY.to_owned() } else { key.shown() };
            if name.is_empty() || self.key_names.contains(&name) {
                name = key.to_string();
            }
            while !self.key_names.insert(name.clone()) {
                name.push('\'');
            }
            name
        })
    }

    fn add_foreign(&mut self, value: &Edn) {
        match value {
            Edn::Keyword(_) | Edn::Other(_) | Edn::Map(_) => drop(self.foreign.insert(value.to_string())),
            _ => value.items().iter().for_each(|item| self.add_foreign(item)),
        }
    }

    fn json(&self, value: &Edn) -> Json {
        match value {
            Edn::Nil => Json::Null,
            Edn::Int(number) => (*number).into(),
            Edn::Literal(text) => serde_json::from_str(text).unwrap_or_default(),
            Edn::List(items) => items.iter().map(|item| self.json(item)).collect(),
            Edn::Keyword(_) | Edn::Other(_) | Edn::Map(_) => value.to_string().into(),
            Edn::Text(text) => {
                // Add a pair of quotes to a string that collides with an EDN-only value, even if it is
                // already quoted.
                let mut inner = std::iter::successors(Some(&**text), |it| it.strip_circumfix('"', '"'));
                if inner.any(|it| self.foreign.contains(it)) {
                    format!("\"{text}\"")
                } else {
                    text.to_string()
                }
                .into()
            }
        }
    }
}

/// Records each client call in the trace as one or more labelled time intervals (notes). History entry
/// `steps[i]` must correspond to event `i` of the trace.
pub(super) fn add_notes(trace: &mut Trace, steps: &[Step], calls: &[Call], caveats: &mut Caveats) {
    let operation = |it: &Call| Operation { call: &steps[it.call], answer: it.answer.map(|it| &steps[it]) };
    check_all(calls.iter().map(operation), caveats);
    let mut spelling = NoteFormatter::default();
    for effect in calls.iter().filter_map(|it| operation(it).effects()).flatten() {
        spelling.add_foreign(effect.value);
    }
    let has_transactions = calls.iter().any(|it| steps[it.call].is(Function::Transaction));
    for places in calls {
        let operation @ Operation { call, answer } = operation(places);
        let (began, ended) = (EventId(places.call as u32), places.answer.map(|it| EventId(it as u32)));
        let failure = answer.filter(|answer| answer.kind == Kind::Fail);
        let base = Note {
            is_refused: failure.is_some(),
            began: Some(began),
            ended,
            ..Note::new(NoteKind::Stretch, trace.node(began), trace.at(began), ended.map(|it| trace.at(it)))
        };
        let effects = operation.effects();
        let is_known = effects.is_some();
        // A failed cas counts as a read only if it is outside a transaction and has no error or changed
        // value.
        let has_cause =
            failure.is_some_and(|it| it.has_error || it.value != call.value || !call.is(Function::Cas));
        let Some(effects) =
            effects.filter(|all| !has_cause || all.iter().all(|it| it.function != Function::Cas))
        else {
            let words = format!("{}{}", if base.is_refused { "failed: " } else { "" }, trace.label(began));
            trace.add_note(&Note { words: &words, is_refused: base.is_refused && is_known, ..base });
            continue;
        };
        // If there are transactions, wrap single operations too, or they would join a transaction that is
        // still open.
        if has_transactions {
            trace.add_note(&Note { words: "transaction", is_refused: false, ..base });
        }
        for Effect { function, key, value } in effects {
            let (kind, value) = match (function, spelling.json(value)) {
                (Function::Read, value) => (NoteKind::Read, value),
                (Function::Cas, value) => (NoteKind::Cas, value),
                (Function::Delete, _) => (NoteKind::Write, Json::Null),
                // In a transaction, an append adds one list element, even if that is a string or list.
                (Function::Append, value) if call.is(Function::Transaction) && !value.is_number() => {
                    (NoteKind::Append, Json::Array(vec![value]))
                }
                (Function::Append, value) => (NoteKind::Append, value),
                (Function::Write | Function::Transaction, value) => (NoteKind::Write, value),
            };
            let number = value.as_u64().and_then(|it| u32::try_from(it).ok());
            let value = if number.is_some() || value.is_null() { String::new() } else { value.to_string() };
            trace.add_note(&Note { kind, words: spelling.key(key), number, value: &value, ..base });
        }
    }
}
