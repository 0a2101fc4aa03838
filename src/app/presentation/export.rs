//! Exports a session's run or imported log to a file. The JSON format is the same as the command line's.
//!
//! Must not depend on where the file is written.

use std::io::{self, Write as _};

use lightcone_course::scenes::sandbox::Review;
use lightcone_course::scenes::{Finding, RunSpec, Verdict};
use lightcone_engine::sim::Engine;
use lightcone_formats::trace_json::{self, ClaimRow, Record};
use lightcone_formats::{Execution, mermaid, shiviz_file};
use lightcone_words::controls::Escaping;

pub use crate::presentation::picture::export::{SLIDE, file_stem, picture};
use crate::{FORMAT, Model};

/// Exports the run up to the current position, or the displayed log, as one line of JSON.
pub fn json(model: &Model) -> String {
    let mut out = Vec::new();
    // Writing to a `Vec` cannot fail.
    let _ = match model.record() {
        Some(record) => trace_json::write_record(&record, &mut out),
        None => write_json(&model.spec(), model.engine(), model.findings(), &mut out),
    };
    String::from_utf8(out).unwrap_or_default()
}

/// Exports the displayed trace in ShiViz's log format.
pub fn shiviz(model: &Model) -> String {
    let mut out = Vec::new();
    let _ = shiviz_file::write(model.trace(), &mut out);
    String::from_utf8(out).unwrap_or_default()
}

/// Exports the displayed trace as a Mermaid sequence diagram. Returns `None` if that would change
/// happens-before.
pub fn mermaid(model: &Model) -> Option<String> {
    let mut out = Vec::new();
    let _ = mermaid::Diagram::of(model.trace())?.write(&mut out);
    String::from_utf8(out).ok()
}

/// Writes a run as a single-line JSON object in the [`trace_json`] format. A sandbox run also includes its
/// source code as `"program"`.
///
/// # Errors
/// Returns any error from writing to `out`.
pub fn write_json(
    spec: &RunSpec,
    engine: &Engine,
    findings: &[Finding],
    mut out: impl io::Write,
) -> io::Result<()> {
    let write = |out: &mut dyn io::Write| with_run(spec, engine, findings, |run| trace_json::write(run, out));
    let Some(program) = spec.program() else { return write(&mut out) };
    let mut object = Vec::new();
    write(&mut object)?;
    out.write_all(object.trim_suffix(b"}\n"))?;
    writeln!(Escaping(out), ",\"program\":{}}}", serde_json::Value::from(program))
}

/// Like [`write_json`], but adds `"link_differs": true`. Use it for a link that no longer reproduces the run
/// that was shared.
///
/// # Errors
/// Returns any error from writing to `out`.
pub fn write_changed_link_json(
    spec: &RunSpec,
    engine: &Engine,
    findings: &[Finding],
    mut out: impl io::Write,
) -> io::Result<()> {
    #[derive(serde::Serialize)]
    struct Changed<'a> {
        #[serde(flatten)]
        run: &'a trace_json::Run<'a>,
        link_differs: bool,
        #[serde(skip_serializing_if = "Option::is_none")]
        program: Option<&'a str>,
    }
    with_run(spec, engine, findings, |run| {
        serde_json::to_writer(&mut out, &Changed { run, link_differs: true, program: spec.program() })?;
        out.write_all(b"\n")
    })
}

fn with_run(
    spec: &RunSpec,
    engine: &Engine,
    findings: &[Finding],
    write: impl FnOnce(&trace_json::Run<'_>) -> io::Result<()>,
) -> io::Result<()> {
    let review = Review::of(spec);
    let claims: Vec<ClaimRow<'_>> = findings.iter().map(|finding| claim_row(finding, &review)).collect();
    let settings = spec.all_settings();
    let run = trace_json::Run {
        format: FORMAT,
        scene: spec.scene.id,
        seed: spec.seed,
        settings: &settings,
        tape: engine.tape(),
        links: &engine.topology().links,
        trace: engine.trace(),
        claims: &claims,
    };
    write(&run)
}

/// Writes a log's execution or a figure in the same JSON format as a simulated run.
///
/// # Errors
/// Returns any error from writing to `out`.
pub fn write_log_json(execution: &Execution, out: impl io::Write) -> io::Result<()> {
    trace_json::write_record(&Record::of(FORMAT, execution), out)
}

fn claim_row(finding: &Finding, review: &Review) -> ClaimRow<'static> {
    let (holds, event) = match review.verdict(finding) {
        Verdict::Holds => (Some(true), None),
        Verdict::Broken(event) => (Some(false), event),
        Verdict::Undecided => (None, None),
    };
    let claim = finding.claim;
    ClaimRow { id: claim.id, says: claim.says, scope: claim.scope.word(), holds, event }
}
