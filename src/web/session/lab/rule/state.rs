//! A node's variables in the rule panel.

use lightcone_app::lab::rules::StateChange;

use super::code::spoken;
use crate::kit::el::{El, el};
use crate::kit::words::say;

/// Builds a list of variables, each given by its name and value.
pub(crate) fn values<'a>(rows: impl Iterator<Item = (&'a str, &'a str)>) -> El {
    el("dl").class("rule-state").children(rows.map(|(name, it)| row(name, el("dd").child(value(it)))))
}

/// Builds a list of variables with their values before and after a step.
pub(super) fn changes(state: &[StateChange]) -> El {
    el("dl").class("rule-state").children(state.iter().map(change))
}

fn change(change: &StateChange) -> El {
    let before = el("dd").child(value(&change.before)).text(" ");
    if change.before == change.after {
        return row(&change.name, before.child(el("i").text(say!("rule.unchanged"))))
            .class("rule-variable is-unchanged");
    }
    let arrow = el("span").attr("aria-hidden", "true").text("→ ");
    let after = value(&change.after).class("rule-value is-new");
    row(&change.name, before.children([spoken(say!("rule.becomes")), arrow, after]))
}

fn row(name: &str, values: El) -> El {
    el("div").class("rule-variable").child(el("dt").text(name)).child(values)
}

fn value(text: &str) -> El {
    el("span").class("rule-value").text(text)
}
