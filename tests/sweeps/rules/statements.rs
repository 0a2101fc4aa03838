//! Reads what a line of pseudocode claims to do, from the words that a student sees.

use lightcone_course::protocols::rules::Line;

/// An effect that a statement claims.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Claim {
    /// `NAME ← VALUE`. The value is `None` if the statement assigns to an entry, or to several names.
    Assign(Vec<&'static str>, Option<&'static str>),
    /// `add ITEM to NAME`, with the item.
    Add(Vec<&'static str>, &'static str),
    /// `append … to NAME`.
    Append(Vec<&'static str>),
    /// `remove … from NAME`.
    Remove(Vec<&'static str>),
    /// `clear NAME` or `forget NAME`.
    Clear(Vec<&'static str>),
    /// `read NAME from disk`.
    Read(Vec<&'static str>),
    /// `save NAME`.
    Save(Vec<&'static str>),
    /// `send`, `resend`, `broadcast` or `reply`, with the names of the message. Without a name, it is any message.
    Send { names: Vec<&'static str>, is_reply: bool },
    /// `set NAME timer`, or the same with `reset`, `start` or `restart`.
    SetTimer(&'static str),
    /// `ignore`, which changes nothing at all.
    Ignore,
    /// `… is undefined`, which allows any effect after a message was corrupted.
    Undefined,
}

/// One of a line's statements, which semicolons separate.
pub(super) struct Statement {
    pub(super) text: &'static str,
    pub(super) claim: Claim,
    /// The test after `, if`, if there is one.
    pub(super) guard: Option<&'static str>,
    /// Whether the statement may have no effect, because it says `any`, `each` or `unless`.
    pub(super) is_optional: bool,
}

impl Claim {
    /// Returns the words among which are the variables that the statement changes.
    pub(super) fn targets(&self) -> &[&'static str] {
        match self {
            Self::Assign(names, _)
            | Self::Add(names, _)
            | Self::Append(names)
            | Self::Remove(names)
            | Self::Clear(names)
            | Self::Read(names) => names,
            Self::Save(_) | Self::Send { .. } | Self::SetTimer(_) | Self::Ignore | Self::Undefined => &[],
        }
    }
}

/// Returns the statements of `line` that claim an effect.
pub(super) fn of(line: &Line) -> impl Iterator<Item = Statement> {
    line.action().split("; ").filter_map(|text| {
        let body = if text.starts_with("for each ") { text.split_once(": ")?.1 } else { text };
        let (body, guard) = body.split_once(", if ").map_or((body, None), |(body, test)| (body, Some(test)));
        let is_optional = words(body).any(|word| matches!(word, "any" | "each" | "unless"));
        Some(Statement { text, claim: claim(body)?, guard, is_optional })
    })
}

/// Splits `text` into names and numbers.
pub(super) fn words(text: &'static str) -> impl Iterator<Item = &'static str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Returns the words of `text` that are in no brackets.
fn outer_words(text: &'static str) -> Vec<&'static str> {
    let (mut depth, mut outer) = (0, Vec::new());
    for part in text.split_inclusive(['(', ')', '[', ']']) {
        if depth == 0 {
            outer.extend(words(part));
        }
        depth += i32::from(part.ends_with(['(', '['])) - i32::from(part.ends_with([')', ']']));
    }
    outer
}

fn claim(text: &'static str) -> Option<Claim> {
    if let Some((left, value)) = text.split_once(" ← ") {
        let is_whole = left.chars().all(char::is_alphanumeric);
        return Some(Claim::Assign(outer_words(left), is_whole.then_some(value)));
    }
    let all = outer_words(text);
    let (&verb, rest) = all.split_first()?;
    let after = |word: &str| rest.iter().copied().skip_while(|it| *it != word).collect();
    Some(match verb {
        _ if rest.first() == Some(&"nothing") => return None,
        "add" => Claim::Add(after("to"), rest.first()?),
        "append" => Claim::Append(after("to")),
        "remove" => Claim::Remove(after("from")),
        "clear" | "forget" => Claim::Clear(rest.to_vec()),
        "read" if rest.contains(&"disk") => Claim::Read(rest.to_vec()),
        "save" => Claim::Save(rest.to_vec()),
        "send" | "resend" | "broadcast" | "reply" => {
            let names = rest.iter().copied().filter(|word| word.starts_with(char::is_uppercase)).collect();
            Claim::Send { names, is_reply: verb == "reply" }
        }
        "set" | "reset" | "start" | "restart" => {
            let before = &rest[..rest.iter().position(|word| *word == "timer")?];
            Claim::SetTimer(before.last().filter(|word| !matches!(**word, "the" | "its")).unwrap_or(&""))
        }
        "ignore" => Claim::Ignore,
        _ if rest.last() == Some(&"undefined") => Claim::Undefined,
        _ => return None,
    })
}
