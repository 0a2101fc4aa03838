//! Finds where a program reads a clock or draws a random number. A search over interleavings does not vary
//! these inputs.

use lightcone_exercises::sandbox::{Reply, Request};

use super::code::Code;
use super::{Source, interpreter};

impl Source {
    /// Returns the source line that reads a clock and the line that draws a random number, if any. Values
    /// that are only printed do not count.
    pub(crate) fn input_lines(&self) -> (Option<u32>, Option<u32>) {
        let (reads_clock, draws) = match interpreter::ask(&self.text, &Request::Inputs) {
            Reply::Inputs { reads_clock, draws } => (reads_clock, draws),
            _ => (self.reads_clock, self.draws),
        };
        let line = |is_used: bool, names| is_used.then(|| first_use(&Code::of(&self.text), names)).flatten();
        (line(reads_clock, ["now", "wall"]), line(draws, ["random", "seed"]))
    }

    /// Returns whether the program reads a clock, and whether it draws random numbers.
    pub(crate) fn inputs(&self) -> (bool, bool) {
        let (clock, chance) = self.input_lines();
        (clock.is_some(), chance.is_some())
    }
}

/// Returns the number of the first line in `code` that uses one of the identifiers in `names`. Uses that only
/// print the value are ignored. An occurrence after `net.` is preferred, because a bare name may be an
/// unrelated variable.
fn first_use(code: &Code<'_>, names: [&str; 2]) -> Option<u32> {
    let tokens = &code.tokens;
    let printed =
        Vec::from_iter(code.find("println!(").into_iter().map(|head| head.end..plain_end(tokens, head.end)));
    let is_use = |at: &usize| names.contains(&tokens[*at]) && !printed.iter().any(|it| it.contains(at));
    let uses = (0..tokens.len()).filter(is_use);
    uses.min_by_key(|at| !tokens[..*at].ends_with(&["net", "."])).map(|at| code.line(at))
}

/// Scans macro arguments that begin at token `start`, and returns the index of the closing parenthesis.
/// Returns `start` instead if the arguments might have side effects, for example through a function call.
fn plain_end(tokens: &[&str], start: usize) -> usize {
    let mut depth = 0;
    for (at, token) in tokens.iter().enumerate().skip(start) {
        let before = tokens[at - 1];
        let is_call =
            before != "random" && before.ends_with(|it: char| it.is_alphanumeric() || "_>)!".contains(it));
        match *token {
            ")" if depth == 0 => return at,
            ")" => depth -= 1,
            "(" if !is_call || tokens.get(at + 1) == Some(&")") && before == "len" => depth += 1,
            "(" | "{" | "=" | "?" | "return" | "break" | "continue" => break,
            _ => {}
        }
    }
    start
}
