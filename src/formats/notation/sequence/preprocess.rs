//! Runs the common part of PlantUML's preprocessor: variables, macros and simple conditions. Included files
//! are not read, and loops are not repeated.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::calls::{Call, library_statement, split_outside_quotes, unquoted};
use super::{Mistake, first_word, is_among, mistake};

/// The maximum depth of macros that call macros.
const MAX_DEPTH: usize = 20;

/// Expansion may produce this many bytes per byte of input, in addition to [`FREE_BYTES`].
const MAX_GROWTH: usize = 50;
const FREE_BYTES: usize = 20_000;
/// The most bytes that any input may produce. The largest one needs twice its size without any macro.
const MAX_BUDGET: usize = 3 * super::MAX_BYTES;
/// The most bytes that are charged for looking for the end of a call.
const SCAN_COST: usize = 20;

/// Replaces a condition that has been evaluated, so that the parser still reports it as left out.
const PLACEHOLDER: &str = "!pragma";

/// Expands the variables and macros in `lines`. The lines of a macro's body get the number of its call.
pub(super) fn expand(lines: &[(u32, String)]) -> Result<Vec<(u32, String)>, Mistake> {
    let size: usize = lines.iter().map(|(_, line)| line.len()).sum();
    let budget = MAX_BUDGET.min(FREE_BYTES + MAX_GROWTH * size);
    let mut preprocessor = Preprocessor { budget, ..Preprocessor::default() };
    preprocessor.run(lines, 0).map_err(|says| mistake(preprocessor.line, says))
}

struct Macro {
    /// Each parameter's name and default value.
    parameters: Vec<(String, String)>,
    body: Vec<(u32, String)>,
}

/// The state of an open `!if`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Conditional {
    /// No branch has applied yet.
    Searching,
    Taking,
    Finished,
    /// The value of the condition is unknown, so the parser offers the branches as a choice.
    Undecided,
    /// A later branch of an undecided conditional. It must not overwrite the variables of the first.
    UndecidedElse,
}

#[derive(Default)]
struct Preprocessor {
    variables: BTreeMap<String, String>,
    macros: BTreeMap<String, Rc<Macro>>,
    has_include: bool,
    has_c4_sequence: bool,
    /// The number of the input line that is being expanded.
    line: u32,
    /// The number of bytes that expansion may still produce.
    budget: usize,
}

impl Preprocessor {
    /// Expands the diagram's lines, or a macro's body if `depth` is positive.
    fn run(&mut self, lines: &[(u32, String)], depth: usize) -> Result<Vec<(u32, String)>, String> {
        let (mut out, mut open, mut rest) = (Vec::new(), Vec::<Conditional>::new(), lines);
        while let [(number, line), later @ ..] = rest {
            rest = later;
            self.line = if depth == 0 { *number } else { self.line };
            self.spend(line.len() + 1)?;
            let (word, argument) = line.strip_prefix('!').map_or(("", ""), first_word);
            let word = word.to_ascii_lowercase();
            if is_among(&word, "if ifdef ifndef elseif else endif") {
                let shown = self.conditional(&mut open, (&word, argument.trim()), depth)?;
                out.extend(shown.map(|shown| (self.line, shown)));
            } else if is_skipping(&open) {
                // The line is in a branch whose condition is false.
            } else if word == "return" {
                out.push((self.line, self.value(argument, depth)?));
                break;
            } else if let Some(directive) = line.strip_prefix('!') {
                if open.last() != Some(&Conditional::UndecidedElse) || !self.is_redefinition(directive) {
                    self.define(directive, &mut rest, depth)?;
                }
                let is_loop = is_among(&word, "while endwhile foreach endfor");
                out.extend((depth == 0 || is_loop).then(|| (self.line, line.clone())));
            } else {
                out.extend(self.statement(line, depth)?);
            }
        }
        Ok(out)
    }

    fn spend(&mut self, bytes: usize) -> Result<(), String> {
        let says = "the variables and macros expand to too much text; write out what they stand for";
        self.budget = self.budget.checked_sub(bytes).ok_or(says)?;
        Ok(())
    }

    /// Handles `!if`, `!else` and their relatives, and returns the line that the parser should see, if any.
    fn conditional(
        &mut self,
        open: &mut Vec<Conditional>,
        (word, condition): (&str, &str),
        depth: usize,
    ) -> Result<Option<String>, String> {
        use Conditional::{Finished, Searching, Taking, Undecided, UndecidedElse};
        let first = if is_skipping(open) { Finished } else { Searching };
        let before = if word.starts_with("if") { Some(first) } else { open.pop() };
        let (state, shown) = match (before, word) {
            (None, _) | (Some(Undecided | UndecidedElse), "endif") => (None, Some(word)),
            (_, "endif") => (None, None),
            (Some(Undecided | UndecidedElse), _) => (Some(UndecidedElse), Some(word)),
            (Some(Taking | Finished), _) => (Some(Finished), None),
            (Some(Searching), _) => match self.holds(word, condition, depth)? {
                Some(false) => (Some(Searching), None),
                None if depth == 0 => (Some(Undecided), Some(word.trim_start_matches("else"))),
                _ => (Some(Taking), None),
            },
        };
        open.extend(state);
        let placeholder = (depth == 0).then(|| PLACEHOLDER.to_owned());
        Ok(shown.map(|word| format!("!{word} {condition}").trim_end().to_owned()).or(placeholder))
    }

    /// Evaluates the condition of a branch, or returns `None` if its value is unknown.
    fn holds(&mut self, word: &str, condition: &str, depth: usize) -> Result<Option<bool>, String> {
        let condition = condition.strip_prefix('(').and_then(|it| it.strip_suffix(')')).unwrap_or(condition);
        if word == "else" {
            return Ok(Some(true));
        } else if word.ends_with("def") {
            // An included file or the command line may define the name.
            return Ok(self.is_defined(condition).then_some(word == "ifdef"));
        } else if condition.contains(['&', '|', '<', '>']) {
            return Ok(None);
        }
        let (left, right, is_equal) = match (condition.split_once("=="), condition.split_once("!=")) {
            (Some((left, right)), _) => (left, right, true),
            (_, Some((left, right))) => (left, right, false),
            _ => (condition, "0", false),
        };
        let (left, right) = (self.value(left, depth)?, self.value(right, depth)?);
        let is_known = !left.contains(['$', '%']) && !right.contains(['$', '%']);
        Ok(is_known.then_some((left == right) == is_equal))
    }

    fn is_defined(&self, name: &str) -> bool {
        self.variables.contains_key(name) || self.macros.contains_key(name)
    }

    fn is_redefinition(&self, directive: &str) -> bool {
        self.variables.contains_key(split_name(without_keywords(directive, "define global local")).0)
    }

    /// Records what `directive` defines. The body of a macro is consumed from `rest`.
    fn define(&mut self, directive: &str, rest: &mut &[(u32, String)], depth: usize) -> Result<(), String> {
        let directive = without_keywords(directive, "unquoted final global local");
        let (word, argument) = split_name(directive);
        let (word, argument) = (word.to_ascii_lowercase(), argument.trim());
        let (name, behind) = split_name(argument);
        if word.starts_with("include") || word == "import" || word == "theme" {
            self.has_include = true;
            self.has_c4_sequence |= argument.to_ascii_lowercase().contains("c4_sequence");
        } else if word == "undef" {
            self.variables.remove(name);
            self.macros.remove(name);
        } else if word == "define" && !behind.starts_with('(') {
            let value = self.substitute(behind.trim(), depth)?;
            self.variables.insert(name.to_owned(), value);
        } else if is_among(&word, "define definelong procedure function") {
            let (arguments, behind) =
                Call::of(argument).map_or((Vec::new(), ""), |it| (it.arguments, it.rest));
            let body = match behind.trim() {
                line if word == "define" || !line.is_empty() => vec![(self.line, line.to_owned())],
                _ => take_body(rest, &word)?,
            };
            let parameter = |text: &str| {
                let (name, default) = text.split_once('=').unwrap_or((text, ""));
                (name.trim().to_owned(), unquoted(default).to_owned())
            };
            let parameters = arguments.into_iter().map(parameter).collect();
            self.macros.insert(name.to_owned(), Rc::new(Macro { parameters, body }));
        } else if let Some(expression) = argument.trim_start_matches('?').strip_prefix('=') {
            let name = split_name(directive).0;
            if expression.ends_with(['{', '[']) {
                skip_json(rest);
            } else if !argument.starts_with('?') || !self.is_defined(name) {
                let value = self.value(expression, depth)?;
                self.variables.insert(name.to_owned(), value);
            }
        }
        Ok(())
    }

    /// Expands a line that is not a directive. A call of a procedure can give several lines.
    fn statement(&mut self, line: &str, depth: usize) -> Result<Vec<(u32, String)>, String> {
        let call = Call::of(line).filter(|it| it.rest.trim().is_empty());
        if let Some(called) = self.macros.get(call.as_ref().map_or(line, |it| it.name)).cloned() {
            return self.call(&called, &call.map(|it| it.arguments).unwrap_or_default(), depth);
        }
        let known =
            call.filter(|_| self.has_include).and_then(|it| library_statement(&it, self.has_c4_sequence));
        Ok(vec![(self.line, self.substitute(known.as_deref().unwrap_or(line), depth)?.trim().to_owned())])
    }

    fn call(
        &mut self,
        called: &Macro,
        arguments: &[&str],
        depth: usize,
    ) -> Result<Vec<(u32, String)>, String> {
        if depth >= MAX_DEPTH {
            return Err(format!(
                "macros are nested more than {MAX_DEPTH} deep; write out what they stand for"
            ));
        }
        let mut values = Vec::new();
        for (index, (name, default)) in called.parameters.iter().enumerate() {
            self.spend(name.len() + default.len() + arguments.len() + 1)?;
            let named =
                arguments.iter().find_map(|it| it.strip_prefix(name.as_str())?.trim().strip_prefix('='));
            let is_named = |it: &&str| it.starts_with('$') && split_name(it).1.trim().starts_with('=');
            values.push(match named.or(arguments.get(index).copied().filter(|it| !is_named(it))) {
                Some(argument) => self.value(argument, depth + 1)?,
                None => default.clone(),
            });
        }
        let bound = called.parameters.iter().zip(values);
        let hidden = Vec::from_iter(
            bound.map(|((name, _), value)| (name, self.variables.insert(name.clone(), value))),
        );
        let lines = self.run(&called.body, depth + 1);
        for (name, value) in hidden {
            match value {
                Some(value) => self.variables.insert(name.clone(), value),
                None => self.variables.remove(name),
            };
        }
        lines
    }

    /// Evaluates strings, numbers, variables and calls that are joined by `+`.
    fn value(&mut self, expression: &str, depth: usize) -> Result<String, String> {
        let (mut text, mut sum) = (String::new(), Some(0_i64));
        for term in split_outside_quotes(expression, '+') {
            let is_string = unquoted(term).len() < term.len();
            let value = match term {
                "%true()" => "1".to_owned(),
                "%false()" => "0".to_owned(),
                _ if is_string => unquoted(term).to_owned(),
                _ => self.substitute(term, depth)?,
            };
            sum = sum.filter(|_| !is_string).and_then(|sum| sum.checked_add(value.parse().ok()?));
            text += &value;
        }
        Ok(sum.map_or(text, |sum| sum.to_string()))
    }

    /// Replaces the variables and calls in `text`.
    fn substitute(&mut self, text: &str, depth: usize) -> Result<String, String> {
        let (mut out, mut rest) = (String::new(), text);
        while let Some(first) = rest.chars().next() {
            // The letter of an escape such as `\n` is not part of the next name.
            let sign = if rest.starts_with(r"\n") { 2 } else { first.len_utf8() };
            let (name, behind) =
                Some(split_name(rest)).filter(|it| !it.0.is_empty()).unwrap_or(rest.split_at(sign));
            if behind.starts_with('(') {
                self.spend(SCAN_COST.min(behind.len()))?;
            }
            let (replacement, behind) = match (self.variables.get(name), Call::of(rest)) {
                (Some(value), _) => (value.clone(), behind),
                (_, Some(call)) if let Some(called) = self.macros.get(name).cloned() => {
                    let lines = self.call(&called, &call.arguments, depth)?;
                    (Vec::from_iter(lines.into_iter().map(|(_, line)| line)).join(" "), call.rest)
                }
                (_, Some(call)) if is_among(name, "%n %newline %breakline") => (r"\n".to_owned(), call.rest),
                // The parser removes this sprite, and reports it as styling.
                (_, Some(call)) if call.is_icon(self.has_include && !out.is_empty()) => {
                    (" <$icon> ".to_owned(), call.rest)
                }
                _ => (name.to_owned(), behind),
            };
            self.spend(replacement.len())?;
            out += &replacement;
            rest = behind;
        }
        Ok(out)
    }
}

fn is_skipping(open: &[Conditional]) -> bool {
    matches!(open.last(), Some(Conditional::Searching | Conditional::Finished))
}

/// Splits `text` after the name of a variable or macro, such as `$colour`, `RED` or `%newline`.
pub(super) fn split_name(text: &str) -> (&str, &str) {
    let sign = usize::from(text.starts_with(['$', '%']));
    text.split_at(sign + first_word(&text[sign..]).0.len())
}

fn without_keywords<'t>(mut text: &'t str, keywords: &str) -> &'t str {
    while let Some((_, rest)) = text.split_once(' ').filter(|(word, _)| is_among(word, keywords)) {
        text = rest.trim_start();
    }
    text
}

/// Consumes the lines up to `!endKIND`, and returns those before it.
fn take_body(rest: &mut &[(u32, String)], kind: &str) -> Result<Vec<(u32, String)>, String> {
    let closing = format!("!end{kind}");
    let is_closing = |(_, line): &(u32, String)| line.replace(' ', "").eq_ignore_ascii_case(&closing);
    let end = rest.iter().position(is_closing);
    let end = end.ok_or_else(|| format!("“!{kind}” is not closed; add `{closing}` below it"))?;
    let body = rest[..end].to_vec();
    *rest = &rest[end + 1..];
    Ok(body)
}

/// Consumes the remaining lines of a JSON value whose first bracket is open.
fn skip_json(rest: &mut &[(u32, String)]) {
    let mut depth = 1;
    while let Some(((_, line), later)) = rest.split_first().filter(|_| depth > 0) {
        depth = (depth + line.matches(['{', '[']).count()).saturating_sub(line.matches(['}', ']']).count());
        *rest = later;
    }
}
