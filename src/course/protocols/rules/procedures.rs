//! Copies each procedure into the handlers that call it, so that a step is one path through one list of lines.

use super::{Handler, Line, Role};

/// The greatest nesting of a procedure's lines, which only recursion reaches.
const MAX_CALL_DEPTH: usize = 32;

/// Inserts the lines of a procedure after each line of a handler that ends by calling it.
pub(super) fn expand(role: &mut Role) -> Result<(), String> {
    for index in 0..role.handlers.len() {
        if !role.handlers[index].id().is_empty() {
            let mut lines = Vec::new();
            copy(role, &role.handlers[index], 0, &mut lines)?;
            role.handlers[index].lines = lines;
        }
    }
    Ok(())
}

fn copy(role: &Role, handler: &Handler, call_depth: usize, lines: &mut Vec<Line>) -> Result<(), String> {
    if call_depth > MAX_CALL_DEPTH {
        return Err(format!("`{}` calls itself", handler.lines[0].text));
    }
    for line in &handler.lines {
        let mut copied = Line { call_depth, ..line.clone() };
        for variant in &mut copied.variants {
            variant.call_depth = call_depth;
        }
        lines.push(copied);
        if let Some(procedure) = role.procedure(line.action().rsplit("; ").next().unwrap_or_default()) {
            copy(role, procedure, call_depth + line.depth + 1, lines)?;
        }
    }
    Ok(())
}

impl Role {
    /// Returns the procedure that `statement` calls, if it is a call such as `stepDown()`.
    pub fn procedure(&self, statement: &str) -> Option<&Handler> {
        let head = format!("procedure {}(", statement.split_once('(')?.0);
        self.handlers.iter().find(|it| it.lines[0].text.starts_with(&head))
    }
}
