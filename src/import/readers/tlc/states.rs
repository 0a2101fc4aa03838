//! Parses the states of an error trace from any output format of TLC and related tools.
//!
//! Must not depend on the meaning of the variables.

use std::borrow::Cow;

use lightcone_formats::BadLog;
use serde_json::Value;
use serde_json::value::RawValue;

use crate::text::literal_parser::{self, Item};
use crate::text::members::{self, Lines, bad_json, each_element, each_member, string};
use crate::text::{Part, Text};

/// One state of a TLA+ error trace, with its values as text.
#[derive(Clone, Debug, Default)]
pub(super) struct State<'a> {
    pub(super) line: u32,
    /// The 1-based position of the state in its execution, which TLA+ calls a behaviour.
    pub(super) number: u32,
    pub(super) action: Cow<'a, str>,
    /// The line number, name and value of each variable.
    pub(super) variables: Vec<(u32, Cow<'a, str>, Cow<'a, str>)>,
}

/// The output format of a TLA+ error trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    Printed,
    /// Text copied from the TLA+ Toolbox: `<<[_TEAction |-> …], …>>`.
    Copied,
    Dumped,
    Itf,
}

fn form(text: &Text<'_>) -> Option<Form> {
    let (whole, head) = (text.whole().trim_start(), text.head());
    if whole.starts_with('{') {
        let is_dumped =
            head.contains("\"counterexample\"") || (head.contains("\"state\"") && head.contains("[[1,"));
        let is_itf = head.contains("\"#meta\"") || (head.contains("\"vars\"") && head.contains("\"states\""));
        return is_dumped.then_some(Form::Dumped).or(is_itf.then_some(Form::Itf));
    }
    if whole.starts_with("<<") && head.contains("|->") {
        return Some(Form::Copied);
    }
    let mut lines = Part::whole(text).lines().map(|(_, line)| line).peekable();
    while let Some(line) = lines.next() {
        let is_variable =
            |next: &&str| next.starts_with("/\\ ") || next.split(" = ").next().is_some_and(is_name);
        if state_number(line).is_some()
            && (line.starts_with("State ") || lines.peek().is_some_and(is_variable))
        {
            return Some(Form::Printed);
        }
    }
    None
}

pub(super) fn recognise(text: &Text<'_>) -> bool {
    form(text).is_some()
}

/// Detects the format of an error trace and parses its states.
pub(super) fn read<'a>(text: &'a Text<'_>) -> Result<Vec<State<'a>>, BadLog> {
    match form(text) {
        Some(Form::Copied) => copied(text.whole()),
        Some(Form::Dumped) => dumped(text.whole()),
        Some(Form::Itf) => itf(text.whole()),
        Some(Form::Printed) | None => Ok(printed_states(text)),
    }
}

fn printed_states<'a>(text: &'a Text<'_>) -> Vec<State<'a>> {
    let mut states: Vec<State<'a>> = Vec::new();
    let mut is_open = false;
    for (line, text) in Part::whole(text).lines() {
        if let Some((number, action)) = state_number(text) {
            states.push(State { line, number, action: action.into(), variables: Vec::new() });
            is_open = true;
        } else if text.trim().is_empty() || text.starts_with("@!@!@") {
            is_open = false;
        } else if let Some(state) = states.last_mut().filter(|_| is_open) {
            take(state, line, text);
        }
    }
    states
}

/// Parses the state number and action name from a header such as
/// `State 2: <SendMsg line 118, col 3 to line 128, col 32 of module M>`. The output of `-tool` omits `State`.
fn state_number(line: &str) -> Option<(u32, &str)> {
    let (number, action) = line.trim_prefix("State ").split_once(": ")?;
    let action = action.strip_prefix('<')?.trim_end().strip_suffix('>')?;
    Some((number.parse().ok()?, action.split(" line ").next().unwrap_or(action)))
}

fn is_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|it| it.is_alphanumeric() || it == '_')
}

/// Adds a line to a state, either as a new variable or as a continuation of the previous value.
fn take<'a>(state: &mut State<'a>, line: u32, text: &'a str) {
    let variable = text.trim_prefix("/\\ ").split_once(" = ");
    match variable.filter(|(name, _)| is_name(name)) {
        Some((name, value)) => state.variables.push((line, name.into(), value.trim().into())),
        None => {
            if let Some((_, _, value)) = state.variables.last_mut() {
                let value = value.to_mut();
                value.push(' ');
                value.push_str(text.trim());
            }
        }
    }
}

/// Parses a trace copied from the TLA+ Toolbox, which is a sequence of records.
fn copied(text: &str) -> Result<Vec<State<'static>>, BadLog> {
    let records = literal_parser::read(text)
        .map_err(|why| BadLog(format!("the trace is not in the format that the Toolbox copies: {why}")))?;
    let mut lines = text.match_indices("_TEAction").scan((0, 1), |(from, line), (at, _)| {
        *line += crate::text::lines_in(&text[*from..at]);
        *from = at;
        Some(*line)
    });
    let mut states = Vec::new();
    for record in records {
        let Item::Group(variables) = record else { continue };
        let line = lines.next().unwrap_or(1);
        let mut state = State { line, number: states.len() as u32 + 1, ..State::default() };
        for variable in variables {
            let Item::Pair(name, value) = variable else { continue };
            match *value {
                Item::Group(about) if name == "_TEAction" => {
                    let name = about.into_iter().find_map(|it| match it {
                        Item::Pair(name, value) if name == "name" => Some(value.to_string()),
                        Item::Pair(..) | Item::Word(..) | Item::Group(_) => None,
                    });
                    state.action = name.unwrap_or_default().trim_matches('"').to_owned().into();
                }
                value => state.variables.push((line, name.into(), value.to_string().into())),
            }
        }
        states.push(state);
    }
    Ok(states)
}

/// Parses the output of `-dumpTrace json`:
/// `{"counterexample": {"state": [[1, {…}], …], "action": [[[1, {…}], {"name": …}, [2, {…}]], …]}}`.
fn dumped(text: &str) -> Result<Vec<State<'_>>, BadLog> {
    let bad = |broken: members::JsonError| BadLog(broken.to_string());
    let mut inside = text.trim();
    let mut parts = ["", ""];
    for _ in 0..2 {
        let mut next = None;
        each_member(inside, |name, value| {
            match &*name {
                "counterexample" => next = Some(value),
                "state" => parts[0] = value,
                "action" => parts[1] = value,
                _ => {}
            }
            Ok(())
        })
        .map_err(bad)?;
        match next {
            Some(next) => inside = next,
            None => break,
        }
    }
    let mut lines = Lines::of(text);
    let mut states: Vec<State<'_>> = Vec::new();
    let mut add = |element| -> Result<(), String> {
        let (number, variables): (u32, &RawValue) =
            serde_json::from_str(element).map_err(|error| error.to_string())?;
        let line = lines.of_piece(element);
        let mut state = State { line, number, ..State::default() };
        let done = each_member(variables.get(), |name, value| {
            state.variables.push((line, name.into_owned().into(), value.to_owned().into()));
            Ok(())
        });
        states.push(state);
        done.map_err(|broken| broken.to_string())
    };
    each_element(parts[0], &mut add).map_err(bad)?;
    // The states are dumped as an unordered set.
    states.sort_by_key(|state| state.number);
    let _no_actions = each_element(parts[1], |step| {
        let (_, action, to): (&RawValue, &RawValue, &RawValue) =
            serde_json::from_str(step).map_err(|error| error.to_string())?;
        let (number, _): (u32, &RawValue) =
            serde_json::from_str(to.get()).map_err(|error| error.to_string())?;
        let mut label = String::new();
        let mut process = String::new();
        let _no_record = each_member(action.get(), |name, value| {
            match &*name {
                "name" => label = string(value).unwrap_or_default().into_owned(),
                "context" | "parameters" | "parameter" => process = first_value(value),
                _ => {}
            }
            Ok(())
        });
        if let Ok(index) = states.binary_search_by_key(&number, |state| state.number) {
            states[index].action =
                if process.is_empty() { label.into() } else { format!("{label}({process})").into() };
        }
        Ok(())
    });
    Ok(states)
}

/// Returns the first value of a JSON object if it is a scalar, and otherwise an empty string.
fn first_value(object: &str) -> String {
    let mut found = String::new();
    let _no_object = each_member(object, |_, value| {
        found = members::scalar(value).unwrap_or_default().into_owned();
        Err(String::new())
    });
    found
}

/// Parses an ITF trace from Apalache or Quint. Its values have type tags, as in
/// `{"#map": [["a", {"#bigint": "1"}]]}`.
fn itf(text: &str) -> Result<Vec<State<'static>>, BadLog> {
    #[derive(serde::Deserialize)]
    struct Trace<'a> {
        #[serde(borrow)]
        states: Vec<&'a RawValue>,
    }
    let trace: Trace<'_> = serde_json::from_str(text).map_err(|error| bad_json(&error))?;
    let mut lines = Lines::of(text);
    let mut states = Vec::new();
    for (piece, number) in trace.states.iter().zip(1..) {
        let line = lines.of_piece(piece.get());
        let mut state = State { line, number, ..State::default() };
        let variables: serde_json::Map<String, Value> =
            serde_json::from_str(piece.get()).map_err(|error| bad_json(&error))?;
        for (name, value) in variables.into_iter().filter(|(name, _)| name != "#meta") {
            let value = to_tla(&value);
            // Quint and Apalache do not record actions, but a variable may name them.
            let plain = name.replace(['_', ':'], "").to_lowercase();
            if ["action", "actiontaken", "mbtactiontaken", "lastaction", "step"].contains(&&*plain) {
                state.action = value.trim_matches('"').to_owned().into();
            }
            state.variables.push((line, name.into(), value.into()));
        }
        if state.action.is_empty() {
            state.action = format!("step {}", number - 1).into();
        }
        states.push(state);
    }
    Ok(states)
}

/// Formats an ITF value in TLA+ syntax.
fn to_tla(value: &Value) -> String {
    let all = |values: &[Value], between: &str| values.iter().map(to_tla).collect::<Vec<_>>().join(between);
    match value {
        Value::Array(values) => format!("<<{}>>", all(values, ", ")),
        Value::Object(fields) => {
            let tagged = |tag: &str| fields.get(tag);
            if let Some(Value::String(digits)) = tagged("#bigint") {
                return digits.clone();
            }
            if let Some(Value::Array(values)) = tagged("#tup") {
                return format!("<<{}>>", all(values, ", "));
            }
            if let Some(Value::Array(values)) = tagged("#set") {
                return format!("{{{}}}", all(values, ", "));
            }
            if let Some(Value::Array(pairs)) = tagged("#map") {
                let pair =
                    |pair: &Value| Some(format!("{} :> {}", to_tla(pair.get(0)?), to_tla(pair.get(1)?)));
                let pairs: Vec<String> = pairs.iter().filter_map(pair).collect();
                return format!("({})", pairs.join(" @@ "));
            }
            let fields: Vec<String> =
                fields.iter().map(|(name, value)| format!("{name} |-> {}", to_tla(value))).collect();
            format!("[{}]", fields.join(", "))
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.to_string(),
    }
}
