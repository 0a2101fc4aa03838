//! Evaluates the expressions of PlantUML's preprocessor: integers, strings, JSON, operators and the built-in
//! functions that depend only on their arguments.

use std::cmp::Ordering;
use std::fmt;

use super::calls::{Call, find_outside_quotes, split_outside_quotes, unquoted};
use super::is_among;
use super::preprocess::split_name;

/// The maximum number of parentheses and signs around a value.
const MAX_NESTING: usize = 20;

/// The binary operators, from the lowest precedence to the highest.
const OPERATORS: [&str; 6] = ["||", "&&", "== !=", "<= >= < >", "+ -", "* /"];

/// The value of an expression or a variable.
#[derive(Clone)]
pub(super) enum Value {
    Number(i64),
    /// A string, or the source of a JSON array or object.
    Text(String),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Text(text) => f.write_str(text),
        }
    }
}

impl Value {
    /// Converts a JSON value, or text that stands for itself.
    pub(super) fn of(text: &str) -> Self {
        match text.trim().parse::<i64>() {
            Ok(number) if number.to_string() == text.trim() => Self::Number(number),
            _ => Self::Text(unquoted(text).to_owned()),
        }
    }

    pub(super) fn of_bool(is_true: bool) -> Self {
        Self::Number(is_true.into())
    }

    pub(super) fn is_true(&self) -> bool {
        match self {
            Self::Number(number) => *number != 0,
            Self::Text(text) => !text.is_empty(),
        }
    }

    /// Returns the number of bytes that copying the value costs.
    pub(super) fn size(&self) -> usize {
        if let Self::Text(text) = self { text.len() + 1 } else { 1 }
    }

    /// Returns the sources of the entries, if the value is JSON in the given brackets.
    fn entries(&self, [open, close]: [char; 2]) -> Option<Vec<&str>> {
        let Self::Text(text) = self else { return None };
        let mut entries = split_outside_quotes(text.strip_circumfix(open, close)?, ',');
        entries.pop_if(|last| last.is_empty());
        Some(entries)
    }

    /// Returns the items of a JSON array, or the keys of an object.
    pub(super) fn items(&self) -> Option<Vec<Self>> {
        match self.entries(['{', '}']) {
            Some(members) => {
                members.iter().map(|it| Some(Self::of(&it[..find_outside_quotes(it, ':')?]))).collect()
            }
            None => Some(self.entries(['[', ']'])?.into_iter().map(Self::of).collect()),
        }
    }

    /// Returns the member of a JSON object, or the item of an array, that has this name or index.
    fn part(&self, key: &Self) -> Option<Self> {
        match key {
            Self::Number(index) => {
                Some(Self::of(self.entries(['[', ']'])?.get(usize::try_from(*index).ok()?)?))
            }
            Self::Text(key) => self.entries(['{', '}'])?.into_iter().find_map(|entry| {
                let (name, value) = entry.split_at(find_outside_quotes(entry, ':')?);
                (unquoted(name) == key).then(|| Self::of(&value[1..]))
            }),
        }
    }
}

/// The variables and macros to which an expression can refer.
pub(super) trait Scope {
    /// Returns the value of a variable, or `None` if it is unknown.
    fn variable(&mut self, name: &str) -> Option<Value>;

    /// Returns the result of a call, or `None` if it is unknown.
    fn result(&mut self, call: &Call<'_>) -> Option<Value>;
}

/// Returns the value of `text`, or `None` if it is malformed or depends on something unknown.
pub(super) fn evaluate(text: &str, scope: &mut dyn Scope) -> Option<Value> {
    let mut reader = Reader { rest: text, scope, nesting: 0 };
    reader.operation(0).filter(|_| reader.rest.trim().is_empty())
}

/// Applies the accesses such as `.name` and `[0]` at the start of `rest` to a JSON value, and returns the
/// result with the remaining text.
pub(super) fn access<'t>(mut value: Value, mut rest: &'t str, scope: &mut dyn Scope) -> (Value, &'t str) {
    loop {
        let step = if let Some(behind) = rest.strip_prefix('.') {
            let (name, behind) = split_name(behind);
            Some((Value::Text(name.to_owned()), behind))
        } else if let Some(inside) = rest.strip_prefix('[') {
            let (key, behind) = split_name(inside);
            let key = if key.starts_with('$') { scope.variable(key) } else { Some(Value::of(key)) };
            key.zip(behind.strip_prefix(']'))
        } else {
            None
        };
        let Some((part, behind)) = step.and_then(|(key, behind)| Some((value.part(&key)?, behind))) else {
            return (value, rest);
        };
        (value, rest) = (part, behind);
    }
}

struct Reader<'t, 's> {
    rest: &'t str,
    scope: &'s mut dyn Scope,
    nesting: usize,
}

impl Reader<'_, '_> {
    fn take(&mut self, sign: &str) -> bool {
        let behind = self.rest.trim_start().strip_prefix(sign);
        self.rest = behind.unwrap_or(self.rest);
        behind.is_some()
    }

    /// Evaluates the operators from the precedence `level` upwards.
    fn operation(&mut self, level: usize) -> Option<Value> {
        let Some(signs) = OPERATORS.get(level) else { return self.operand() };
        let mut value = self.operation(level + 1)?;
        while let Some(sign) = signs.split(' ').find(|sign| self.take(sign)) {
            value = apply(value, sign, &self.operation(level + 1)?)?;
        }
        Some(value)
    }

    fn operand(&mut self) -> Option<Value> {
        self.nesting = Some(self.nesting + 1).filter(|nesting| *nesting <= MAX_NESTING)?;
        let value = if self.take("(") {
            self.operation(0).filter(|_| self.take(")"))
        } else if self.take("-") {
            apply(Value::Number(0), "-", &self.operand()?)
        } else {
            self.simple()
        };
        self.nesting -= 1;
        value
    }

    /// Evaluates a literal, a variable or a call.
    fn simple(&mut self) -> Option<Value> {
        let text = self.rest.trim_start();
        let (value, behind) = match text.chars().next()? {
            mark @ ('"' | '\'') => {
                let (inside, behind) = text[1..].split_once(mark)?;
                (Value::Text(inside.to_owned()), behind)
            }
            open @ ('[' | '{') => {
                let end = find_outside_quotes(&text[1..], if open == '[' { ']' } else { '}' })? + 2;
                (Value::Text(text[..end].to_owned()), &text[end..])
            }
            _ if let Some(call) = Call::of(text) => (self.scope.result(&call)?, call.rest),
            _ => match split_name(text) {
                ("", _) => return None,
                (name, behind) if let Ok(number) = name.parse() => (Value::Number(number), behind),
                (name, behind) => (self.scope.variable(name)?, behind),
            },
        };
        let (value, rest) = access(value, behind, self.scope);
        self.rest = rest;
        Some(value)
    }
}

fn apply(left: Value, sign: &str, right: &Value) -> Option<Value> {
    let order = match (&left, sign, right) {
        (_, "||", _) => return Some(Value::of_bool(left.is_true() || right.is_true())),
        (_, "&&", _) => return Some(Value::of_bool(left.is_true() && right.is_true())),
        (Value::Number(left), "+", Value::Number(right)) => {
            return left.checked_add(*right).map(Value::Number);
        }
        (Value::Number(left), "-", Value::Number(right)) => {
            return left.checked_sub(*right).map(Value::Number);
        }
        (Value::Number(left), "*", Value::Number(right)) => {
            return left.checked_mul(*right).map(Value::Number);
        }
        (Value::Number(left), "/", Value::Number(right)) => {
            return left.checked_div(*right).map(Value::Number);
        }
        (_, "+", _) => {
            let text = if let Value::Text(text) = left { text } else { left.to_string() };
            return Some(Value::Text(text + &right.to_string()));
        }
        (_, "-" | "*" | "/", _) => return None,
        (Value::Number(left), _, Value::Number(right)) => left.cmp(right),
        _ => left.to_string().cmp(&right.to_string()),
    };
    let accepted = match order {
        Ordering::Less => "< <= !=",
        Ordering::Equal => "== <= >=",
        Ordering::Greater => "> >= !=",
    };
    Some(Value::of_bool(is_among(sign, accepted)))
}

/// Returns the result of a built-in function such as `%strlen`, or `None` if it is not supported.
pub(super) fn built_in(name: &str, arguments: &[Value]) -> Option<Value> {
    let text = |index: usize| arguments.get(index).map(Value::to_string);
    let count = |index: usize| text(index)?.parse::<usize>().ok();
    let number = |count: usize| Value::Number(count as i64);
    Some(match name {
        "%true" | "%false" => Value::of_bool(name == "%true"),
        "%not" => Value::of_bool(!arguments.first()?.is_true()),
        "%n" | "%newline" | "%breakline" => Value::Text(r"\n".to_owned()),
        "%string" => Value::Text(text(0)?),
        "%intval" => Value::Number(text(0)?.parse().ok()?),
        "%upper" => Value::Text(text(0).filter(|it| it.is_ascii())?.to_ascii_uppercase()),
        "%lower" => Value::Text(text(0)?.to_lowercase()),
        "%strlen" => number(text(0)?.chars().count()),
        "%size" => number(arguments.first()?.items()?.len()),
        "%substr" => {
            Value::Text(text(0)?.chars().skip(count(1)?).take(count(2).unwrap_or(usize::MAX)).collect())
        }
        "%splitstr" => {
            let (whole, separator) = (text(0)?, text(1).filter(|it| it.chars().count() == 1)?);
            let parts = Vec::from_iter(whole.split(separator.as_str()).filter(|part| !part.is_empty()));
            Value::Text(format!("[\"{}\"]", parts.join("\",\"")))
        }
        _ => return None,
    })
}
