//! Finds the assertions in a program's source code.

use lightcone_exercises::sandbox::own_part;

use crate::scenes::sandbox::code::Code;

const MACROS: [&str; 5] = ["assert", "assert_eq", "assert_ne", "panic", "unreachable"];

/// Returns each assertion in `program` as its starting line number and its source joined into one line.
pub fn of(program: &str) -> Vec<(u32, String)> {
    let code = Code::of(own_part(program));
    let assertion = |at: usize| {
        let [name, "!", rest @ ..] = &code.tokens[at..] else { return None };
        let mut depth = 0;
        let end = MACROS.contains(name).then_some(rest)?.iter().position(|token| {
            depth +=
                i32::from(matches!(*token, "{" | "(" | "[")) - i32::from(matches!(*token, "}" | ")" | "]"));
            depth == 0
        })?;
        Some((code.line(at), Vec::from_iter(code.source(&(at..at + end + 3)).split_whitespace()).join(" ")))
    };
    (0..code.tokens.len()).filter_map(assertion).collect()
}
