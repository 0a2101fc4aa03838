//! Links to the text in an editor when it is not the running program, usually because it has an error.

use lightcone_engine::sim::Tape;
use lightcone_exercises::SourceError;

use crate::Model;
use crate::logic::queries;

/// The line that a link puts above a program whose header is invalid. A link's program needs a valid header,
/// and comments below a line of code are not a header.
const INVALID_HEADER: &str = "compile_error!(\"invalid-header\");\n";

/// Returns a link that opens `text` in the sandbox, with the seed and settings of the current run. Returns
/// `None` if `text` is the running program, so that the run's own link serves.
///
/// # Errors
/// Fails if the text is too long for a program.
pub fn link(model: &Model, text: &str) -> Result<Option<String>, SourceError> {
    let run = model.spec();
    let with = |text: &str| run.clone().with_program(text);
    let mut linked = with(text).or_else(|_| with(&[INVALID_HEADER, text].concat()))?;
    if linked.program() == run.program() {
        return Ok(None);
    }
    // The actions refer to the messages of another program.
    linked.tape = Tape::default();
    Ok(Some(queries::run_link(linked)))
}

/// Returns the text that the editor shows for `program`, which may come from a [`link`].
pub fn text_of(program: &str) -> &str {
    program.trim_prefix(INVALID_HEADER)
}
