//! The test of an `if` or `elif`, restated with the values that a handler recorded.

use lightcone_engine::sim::RuleValue;
use lightcone_words::translate;

use super::Values;

/// Each operator with its negation.
const OPERATORS: [(&str, &str); 8] =
    [("=", "≠"), ("≠", "="), ("<", "≥"), ("≥", "<"), (">", "≤"), ("≤", ">"), ("∈", "∉"), ("∉", "∈")];

/// Comparisons and flags, joined by `and` and `or`. `and` binds more tightly.
#[derive(Clone, Copy, Debug)]
pub struct Condition {
    /// The test, as the file states it.
    pub text: &'static str,
    /// Whether numbers are shown with their names, because the pseudocode does not make clear which is which.
    names_values: bool,
}

/// The result of a test, with a true statement that decides it, such as `1 < 2`.
pub(super) struct Finding {
    pub holds: bool,
    pub reason: String,
}

impl Condition {
    /// Creates a test that the pseudocode states in these words.
    pub(super) fn stated(text: &'static str) -> Self {
        Self { text, names_values: text.contains(" and ") || text.contains(" or ") }
    }

    /// Creates a test that the pseudocode states in other words.
    pub(super) const fn paraphrased(text: &'static str) -> Self {
        Self { text, names_values: true }
    }

    /// Evaluates the test. Returns `None` if a value that it needs was not recorded.
    pub(super) fn evaluate(self, values: &Values<'_>) -> Option<Finding> {
        let all = |text: &str| {
            first_with(false, text.split(" and ").map(|part| simple(part.trim(), values, self.names_values)))
        };
        first_with(true, self.text.split(" or ").map(all))
    }
}

/// Returns the first finding whose result is `decisive`, or else all the findings as one.
fn first_with(decisive: bool, findings: impl Iterator<Item = Option<Finding>>) -> Option<Finding> {
    let mut reasons = Vec::new();
    for finding in findings {
        let finding = finding?;
        if finding.holds == decisive {
            return Some(finding);
        }
        if !reasons.contains(&finding.reason) {
            reasons.push(finding.reason);
        }
    }
    Some(Finding { holds: !decisive, reason: reasons.join(", ") })
}

/// Evaluates `NAME`, `not NAME` or `A OPERATOR B`.
fn simple(text: &str, values: &Values<'_>, names_values: bool) -> Option<Finding> {
    let split = |&(operator, negation): &(&'static str, &'static str)| {
        text.split_once(&format!(" {operator} ")).map(|(left, right)| (left, operator, negation, right))
    };
    let Some((name, operator, negation, other)) = OPERATORS.iter().find_map(split) else {
        let name = text.trim_start_matches("not ");
        let value = values.get(name)?;
        let is_set = !matches!(value, RuleValue::None | RuleValue::Flag(false));
        return Some(Finding {
            holds: is_set == (name == text),
            reason: format!("{name} = {}", values.show(value)),
        });
    };
    let left = operand(name, values)?;
    let Some(right) = operand(other, values) else {
        // The right side is a word such as `none` or `leader`. Naming the left side says more than `none = none`.
        let is_equal = values.show(&left) == translate(other);
        let reason = format!("{name} = {}", values.show(&left));
        return matches!(operator, "=" | "≠")
            .then_some(Finding { holds: is_equal == (operator == "="), reason });
    };
    let holds = match (operator, &right) {
        ("=", _) => left == right,
        ("≠", _) => left != right,
        ("<", _) => left < right,
        ("≥", _) => left >= right,
        (">", _) => left > right,
        ("≤", _) => left <= right,
        (_, RuleValue::List(items)) => items.contains(&left) == (operator == "∈"),
        _ => return None,
    };
    let relation = if holds { operator } else { negation };
    let shown = |name: &str, value: &RuleValue| match values.show(value) {
        text if !names_values || text == name => text,
        text if text.starts_with(['(', '[']) => format!("{name} {text}"),
        text => format!("{name} ({text})"),
    };
    Some(Finding { holds, reason: format!("{} {relation} {}", shown(name, &left), shown(other, &right)) })
}

/// Evaluates a number, a name, or the sum of two of these.
fn operand(text: &str, values: &Values<'_>) -> Option<RuleValue> {
    if let Some((first, second)) = text.split_once(" + ") {
        return match (operand(first, values)?, operand(second, values)?) {
            (RuleValue::Number(first), RuleValue::Number(second)) => {
                Some(first.saturating_add(second).into())
            }
            _ => None,
        };
    }
    text.parse().ok().map(RuleValue::Number).or_else(|| values.get(text).cloned())
}
