//! Reads a protocol's `rules.txt`, which holds the pseudocode that the rule panel shows.
//!
//! ```text
//! role: Acceptor | Vega, Lyra, Orion
//! state: promised = disk.promised
//!
//! definitions:
//!   promised: on disk, and at first 0
//!
//! on Prepare(n) from p:  [prepare]
//!   if n ≥ promised: promise(n)  [promise]
//!   else: reply Nack(promised)  [nack]
//! says promise: {node} promises ballot {n}, because its disk holds no higher promise.
//! says nack: {node} refuses ballot {n}, because it has promised {promised}.
//! choice promise: Promises
//! choice nack: Refuses
//! says promise if n = promised: {node} repeats its promise for ballot {n}.
//!
//! procedure promise(n):
//!   promised ← n; save promised; reply Promise(n)
//! ```
//!
//! # Pseudocode
//!
//! A *handler* begins with `on`, and has at most eight lines, indented by two spaces for each level. Each
//! `on`, `if`, `elif` and `else` ends with two spaces and an ID. Any other line runs whenever it is reached,
//! and needs an ID only if a key below refers to it. A handler ends early at a line that ends in `return`,
//! as in `ignore; return`.
//!
//! A *procedure* has the same form, without an ID of its own. A call must be the last statement of its line.
//! The procedure's lines count as the caller's, so the program records only their branches.
//!
//! `definitions` are lines of the form `NAME, NAME: MEANING`, which *All rules* shows. Define initial
//! values, what is on disk, and every name that a test uses.
//!
//! A test consists of flags (`voted`, `not voted`) and comparisons, joined by `and` and `or`. The operators
//! are `=`, `≠`, `<`, `≤`, `>`, `≥`, `∈` and `∉`. An operand is a recorded name, a number, a sum of two of
//! these, or a word such as `none`.
//!
//! # Keys of a role
//!
//! - `role: NAME | NODES` begins the rules of the nodes with these IDs.
//! - `state: NAME = PATH` is a variable to show before and after a step. `PATH` is a field of the program's
//!   state. It ends in `?` for a list that is omitted while empty, and `?KEY` is a key that a map may lack.
//!   `MAP.*.PATH` pairs each node of a map with a field of its entry. Add `as node`, `as nodes`, `as count`,
//!   `as tuple`, `as keys` (of a map) or `as variant` (of an enum), or two words for a flag, as in
//!   `as commit/abort`. A final `if set` hides a flag while it is false.
//! - `state: NAME = card ROW` reads a row of the node's card instead. `card ROW of peers` pairs each other
//!   node with its cell of a vector.
//!
//! # Keys of the handler above
//!
//! - `shows: NAME, NAME` limits the handler to these variables. Four fit in the panel.
//! - `title: TEXT` is its heading. The default is "NODE receives MESSAGE". It must not reveal the branch.
//! - `says ID: TEXT` says what the node does, and why. The panel uses the lowest line taken that has a
//!   sentence. Sentences and titles can use recorded names, `{node}` and `{from}`.
//! - `choice ID: TEXT` offers the branch in *Predict*. A call must take at most one such branch.
//! - `given: NAME, NAME` lists further variables or recorded values that *Predict* shows, because they
//!   decide the branch. Record them on entry.
//! - `only ID: DIAL = A | B` offers the choice only with these settings.
//! - `test ID: TEST` is the test to evaluate, if the pseudocode states it in words.
//! - `line ID if CASE: TEXT` replaces the line in a special case, such as a deliberate bug. `says`, `choice`
//!   and `test` take a case too. `CASE` joins tests and settings (`DIAL = A | B`) with `and`, and the first
//!   that applies is used. Write these below the line's other keys. `elif never:` is a test that a bug
//!   omits.
//! - `safeguard` and `would` declare a rule that can be struck out, as `safeguard.rs` describes.

use super::{Condition, Handler, Line, LineKind, Role, Rules, StateField, procedures, safeguard};

/// The greatest number of lines in a handler, so that it fits in the panel.
const MAX_LINES: usize = 8;

/// The keyword of a list of definitions, which may have any length.
const DEFINITIONS: &str = "definitions";

/// Parses a rules file.
///
/// # Errors
/// Fails if the file is invalid. The message gives the line.
pub fn parse(file: &'static str) -> Result<Rules, String> {
    let mut rules = Rules::default();
    for (number, line) in (1..).zip(file.lines()) {
        if !line.trim().is_empty() && !line.starts_with('#') {
            read_line(&mut rules, line).map_err(|why| format!("line {number}: {why}"))?;
        }
    }
    if rules.roles.is_empty() {
        return Err("the file has no rules; begin it with `role: NAME | NODES`".to_owned());
    }
    for role in &mut rules.roles {
        procedures::expand(role)?;
    }
    safeguard::complete(&mut rules)?;
    Ok(rules)
}

fn read_line(rules: &mut Rules, line: &'static str) -> Result<(), String> {
    if let Some(value) = line.strip_prefix("role: ") {
        let (title, nodes) = value.split_once(" | ").ok_or("write `role: NAME | NODES`")?;
        let nodes = nodes.split(',').map(str::trim).collect();
        rules.roles.push(Role { title, nodes, state: Vec::new(), handlers: Vec::new() });
        return Ok(());
    }
    let role = rules.roles.last_mut().ok_or("move this line below a `role:` line")?;
    if let Some(value) = line.strip_prefix("state: ") {
        role.state.push(StateField::parse(value)?);
        return Ok(());
    }
    if line.starts_with("on ") || line.starts_with("procedure ") || line.starts_with(DEFINITIONS) {
        let first = pseudocode(line)?;
        if line.starts_with("on ") && first.id.is_none_or(|id| role.handler(id).is_some()) {
            return Err("end the line with an `[ID]` that no other handler of this role has".to_owned());
        }
        role.handlers.push(Handler { lines: vec![first], title: None, shows: None, given: Vec::new() });
        return Ok(());
    }
    let handler = role.handlers.last_mut().ok_or("move this line below a line that begins with `on`")?;
    if let Some(text) = line.strip_prefix("safeguard ") {
        rules.safeguards.extend(safeguard::read(role.title, handler, text)?);
        return Ok(());
    }
    if let Some(text) = line.strip_prefix("would ") {
        return safeguard::read_sentence(handler, text);
    }
    if let Some(names) = line.strip_prefix("given: ") {
        handler.given.extend(names.split(", "));
        return Ok(());
    }
    if let Some(names) = line.strip_prefix("shows: ") {
        let names = Vec::from_iter(names.split(", "));
        if let Some(name) = names.iter().find(|name| role.state.iter().all(|field| field.name != **name)) {
            return Err(format!("the role has no line `state: {name} = …`"));
        }
        handler.shows = Some(names);
        return Ok(());
    }
    if line.starts_with(' ') { add_line(handler, pseudocode(line)?) } else { describe(handler, line) }
}

fn pseudocode(line: &'static str) -> Result<Line, String> {
    let depth = (line.len() - line.trim_start().len()) / 2;
    // Two spaces separate the ID from pseudocode that ends in an index, such as `log[i]`.
    let (text, id) = match line.trim().strip_suffix(']').and_then(|rest| rest.rsplit_once("  [")) {
        Some((text, id)) => (text.trim_end(), Some(id)),
        None => (line.trim(), None),
    };
    statement(text, depth, id)
}

fn statement(text: &'static str, depth: usize, id: Option<&'static str>) -> Result<Line, String> {
    let (keyword, rest) = text.split_once([' ', ':']).unwrap_or_default();
    let kind = match keyword {
        _ if depth == 0 => LineKind::On,
        "if" => LineKind::If,
        "elif" => LineKind::Elif,
        "else" => LineKind::Else,
        _ => LineKind::Do,
    };
    if kind != LineKind::Do && !(text.contains(':') && (id.is_some() || depth == 0)) {
        return Err(format!("write `{keyword} …:`, and end the line with two spaces and an `[ID]`"));
    }
    let condition = match kind {
        LineKind::If | LineKind::Elif if !rest.starts_with("never:") => {
            rest.split(':').next().map(Condition::stated)
        }
        _ => None,
    };
    let (marks, struck_forms, pieces, sentence, choice, only, variants, case) = Default::default();
    let (call_depth, kept) = (0, text);
    Ok(Line {
        depth,
        call_depth,
        kind,
        text,
        kept,
        marks,
        struck_forms,
        pieces,
        id,
        condition,
        sentence,
        choice,
        only,
        variants,
        case,
    })
}

fn add_line(handler: &mut Handler, line: Line) -> Result<(), String> {
    let index = handler.lines.len();
    if index == MAX_LINES && !handler.lines[0].text.starts_with(DEFINITIONS) {
        return Err(format!("a handler has at most {MAX_LINES} lines; move some to a procedure"));
    }
    if line.id.is_some() && handler.lines.iter().any(|other| other.id == line.id) {
        return Err("another line of this handler has the same ID; rename one".to_owned());
    }
    if !(1..=handler.lines[index - 1].depth + 1).contains(&line.depth) {
        return Err("indent each level by two spaces".to_owned());
    }
    let continues = matches!(line.kind, LineKind::Elif | LineKind::Else);
    handler.lines.push(line);
    if continues && handler.previous_test(index).is_none() {
        return Err(
            "this line continues no test; put it below an `if` or `elif` of the same depth".to_owned()
        );
    }
    Ok(())
}

/// Reads `title: TEXT`, `KEY ID: VALUE` or `KEY ID if CASE: VALUE`.
fn describe(handler: &mut Handler, text: &'static str) -> Result<(), String> {
    let (head, value) =
        text.split_once(": ").ok_or("write `KEY ID: VALUE`, or indent a line of pseudocode")?;
    if head == "title" {
        handler.title = Some(value);
        return Ok(());
    }
    let (head, case) = head.split_once(" if ").map_or((head, None), |(head, case)| (head, Some(case)));
    let (key, id) = head.split_once(' ').unwrap_or((head, ""));
    let line = handler.lines.iter_mut().find(|line| line.id == Some(id));
    let mut line =
        line.ok_or_else(|| format!("the handler above has no line `[{id}]`; write `KEY ID: VALUE`"))?;
    if case.is_some() {
        let index = line.variants.iter().position(|it| it.case == case).unwrap_or(line.variants.len());
        if index == line.variants.len() {
            let variant = Line { case, variants: Vec::new(), ..line.clone() };
            line.variants.push(variant);
        }
        line = &mut line.variants[index];
    } else if !line.variants.is_empty() {
        return Err("move this line above those with `if`, which start as copies".to_owned());
    }
    match key {
        "line" if case.is_some() => {
            let other = statement(value, line.depth, line.id)?;
            if other.kind != line.kind {
                return Err("begin with the keyword of the line that this one replaces".to_owned());
            }
            (line.text, line.kept, line.condition) = (value, value, other.condition);
        }
        "says" => line.sentence = Some(value),
        "choice" if case.is_some() && line.choice.is_none() => {
            return Err(format!("write `choice {id}: TEXT` above this line"));
        }
        "choice" => line.choice = Some(value),
        "test" if line.condition.is_some() => line.condition = Some(Condition::paraphrased(value)),
        "only" => {
            let (dial, values) = value.split_once(" = ").ok_or("write `only ID: DIAL = VALUE | VALUE`")?;
            line.only.push((dial, values.split('|').map(str::trim).collect()));
        }
        _ => {
            return Err(format!(
                "unknown key {key:?}; use `says`, `choice`, `only`, `test` for a test, or `line` with a case"
            ));
        }
    }
    Ok(())
}
