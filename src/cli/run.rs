//! The `run` command, which simulates one run and prints or exports the result.
//!
//! Must not depend on any particular scene.

mod algorithm;
mod protocol;

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use lightcone_app::lab::address::{self, AddressedRun};
use lightcone_app::link::NO_HASH;
use lightcone_app::route::Route;
use lightcone_app::{FORMAT, Link, View, export, figure};
use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::{Finding, RunSpec, Verdict, sandbox};
use lightcone_diagram::Theme;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Ended, Engine, MessageState, Position};
use lightcone_formats::shiviz_file;

use self::protocol::ProtocolReport;
use crate::{CliError, Status, say};

const CAN_CONTINUE: &str = "The run can continue.";

/// The validated arguments of `run`.
#[derive(Debug)]
pub(crate) struct RunCommand {
    pub(crate) spec: RunSpec,
    /// The state saved in the shared link, or the end of a protocol's run. `None` for a scene or a program.
    pub(crate) shared: Option<Shared>,
    pub(crate) until: Until,
    pub(crate) output: Output,
    /// Path of the user's sandbox program, or `None` without `--program`.
    pub(crate) program: Option<PathBuf>,
}

/// The position in the run, trace hash and view saved in a shared link.
#[derive(Debug)]
pub(crate) struct Shared {
    position: Position,
    hash: String,
    format: u16,
    view: View,
    /// The time that the address shows, if the position does not determine it.
    time: Option<TrueTime>,
    /// The protocol that the link's address names, if any.
    protocol: Option<ProtocolReport>,
}

impl Shared {
    /// Parses a link, or the address of a protocol or a running drawing. Also returns the run.
    pub(crate) fn read(text: &str) -> Result<(RunSpec, Self), String> {
        let (link, time, protocol) = match Route::protocol_in(text) {
            Some(route) => {
                let AddressedRun { link, protocol } = address::resolve(&route)?;
                let report = protocol.map(|protocol| ProtocolReport::new(protocol, &link.spec, route.title));
                (link, route.time, report)
            }
            None => (Link::parse(text).map_err(|bad| bad.to_string())?, None, None),
        };
        let Link { spec, position, hash, format, view } = link;
        Ok((spec, Self { position, hash, format, view, time, protocol }))
    }

    /// Describes the end of a protocol's run, as its address would.
    pub(crate) fn of_protocol(protocol: Arc<Protocol>, run: &RunSpec) -> Self {
        let Link { position, hash, format, view, .. } = address::link_to_end(&protocol, run.clone());
        Self {
            position,
            hash,
            format,
            view,
            time: None,
            protocol: Some(ProtocolReport::new(protocol, run, String::new())),
        }
    }

    /// Says so if the run has gone on past the shared moment, at which the page may show other verdicts. A scene's
    /// link to its start shares only the settings.
    fn report_overrun(&self, engine: &Engine, err: &mut dyn Write) {
        let (shared, last) = (self.position.turn, engine.turns());
        if shared < last && (shared > 0 || self.protocol.is_some()) {
            let advice = format!("pass --turns {shared} to stop there");
            say(
                err,
                &format!("the link shows step {shared}, but these results are for step {last}; {advice}"),
            );
        } else if let Some(time) = self.time {
            say(err, &format!("the link shows the run at {time}, but these results are for its end"));
        }
    }
}

/// The condition for stopping a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Until {
    /// Stop when the scene ends.
    End,
    /// Stop after this many turns (simulation steps). Recorded user actions that directly follow the last
    /// turn are still applied.
    Turns(u64),
    /// Stop when no events are pending.
    Idle,
}

impl Until {
    /// Returns the maximum number of turns to simulate.
    fn turns(self) -> u64 {
        match self {
            Self::End | Self::Idle => u64::MAX,
            Self::Turns(turns) => turns,
        }
    }
}

/// The output format of `run`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Output {
    /// A short human-readable summary.
    Summary,
    /// The whole run as one JSON object.
    Json,
    /// A text diagram for the terminal.
    Text,
    /// An SVG space-time diagram, with its output path, width in pixels and colour theme.
    Svg(PathBuf, f64, Theme),
    /// A ShiViz log of the events and their vector clocks, written to this path.
    Shiviz(PathBuf),
    /// A Mermaid sequence diagram, written to this path.
    Mermaid(PathBuf),
}

impl RunCommand {
    /// Returns whether the run is that of a protocol or a running drawing.
    pub(crate) fn is_of_protocol(&self) -> bool {
        self.shared.as_ref().is_some_and(|shared| shared.protocol.is_some())
    }

    pub(crate) fn execute(self, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, CliError> {
        let mut engine = self.spec.start();
        let protocol = self.shared.as_ref().and_then(|shared| shared.protocol.as_ref());
        let until = protocol.map_or(self.until, |protocol| protocol.limit(self.until, err));
        let compared =
            self.shared.as_ref().map_or(Ok(false), |shared| compare(&mut engine, shared, until, err));
        // A run that ends before the link's position also counts as different from the shared run.
        let link_differs = !matches!(compared, Ok(false));
        let ended = compared.and_then(|_| go(&mut engine, until)).err();
        if let Some(Ended::Refused(sentence)) = ended {
            return Err(CliError::Refused(sentence));
        }
        let left = engine.tape().actions().len() - engine.actions_done();
        if left > 0 && ended.is_some() {
            say(err, &format!("the run ends before {left} of the recorded actions are applied"));
        }
        if let (Some(shared), Until::End, Output::Summary) = (&self.shared, self.until, &self.output) {
            shared.report_overrun(&engine, err);
        }
        let is_over = ended.as_ref().is_some_and(Ended::is_over);
        let findings = self.spec.findings(&engine, is_over);
        match &self.output {
            Output::Summary if let Some(protocol) = protocol => {
                protocol.write_summary(&self.link(&engine), &engine, out)?;
            }
            Output::Json if let Some(protocol) = protocol => {
                let mut object = Vec::new();
                self.write_json(&engine, &findings, link_differs, &mut object)?;
                protocol.write_json(&object, &self.spec, &engine, out)?;
            }
            Output::Summary => {
                summary(&self.spec, &engine, ended.as_ref(), &findings, out)?;
                writeln!(out, "link {}", self.link(&engine).write())?;
            }
            Output::Json => self.write_json(&engine, &findings, link_differs, out)?,
            Output::Text if let Some(report) = protocol.filter(|_| self.spec.algorithm().is_some()) => {
                out.write_all(
                    algorithm::diagram(&report.protocol, &self.spec, &engine, &self.view(&engine)).as_bytes(),
                )?;
            }
            Output::Text => out.write_all(figure::text(&engine, &self.view(&engine)).as_bytes())?,
            &Output::Svg(ref file, width, theme) => {
                let view = self.view(&engine);
                let broken = figure::broken(self.spec.scene, &findings, &engine);
                let title = protocol.map_or_else(|| title(&self.spec), |it| it.name().to_owned());
                let figure = figure::svg(&title, &engine, &view, &broken, (width, theme));
                write_file("--svg", file, figure.as_bytes())?;
            }
            Output::Shiviz(file) => {
                let mut text = Vec::new();
                shiviz_file::write(engine.trace(), &mut text)?;
                write_file("--shiviz", file, &text)?;
            }
            Output::Mermaid(file) => crate::files::write_mermaid(file, engine.trace())?,
        }
        if let Some((file, (_, failure))) = self.program.as_ref().zip(sandbox::failure(&engine)) {
            say(err, &crate::program::located(file, &failure));
            return Ok(Status::Failed);
        }
        Ok(status(until, engine.turns(), ended.as_ref(), err))
    }
}

impl RunCommand {
    fn write_json(
        &self,
        engine: &Engine,
        findings: &[Finding],
        link_differs: bool,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        match link_differs {
            true => export::write_changed_link_json(&self.spec, engine, findings, out),
            false => export::write_json(&self.spec, engine, findings, out),
        }
    }

    /// Returns a shareable link to the run's current position.
    fn link(&self, engine: &Engine) -> Link {
        Link {
            spec: self.spec.clone(),
            position: Position { turn: engine.turns(), actions: engine.actions_done() },
            view: self.view(engine),
            format: FORMAT,
            hash: engine.trace().hash().short(),
        }
    }

    /// Returns the view saved in the shared link, or else the scene's default view.
    fn view(&self, engine: &Engine) -> View {
        let first = || figure::first_view(self.spec.scene, engine);
        self.shared.as_ref().map_or_else(first, |shared| shared.view.clone())
    }
}

/// Returns the title of a scene's run, which says what a simplified protocol omits.
pub(crate) fn title(run: &RunSpec) -> String {
    run.title_with_omission(run.scene.title)
}

/// Writes `text` to `file`. Errors name the command-line `option`.
pub(crate) fn write_file(option: &str, file: &Path, text: &[u8]) -> Result<(), CliError> {
    crate::files::stream_file(option, file, |out| out.write_all(text))
}

/// Advances the engine until the stopping condition is met or the run ends.
fn go(engine: &mut Engine, until: Until) -> Result<(), Ended> {
    while engine.turns() < until.turns() {
        engine.step()?;
    }
    while engine.follow_tape()? {}
    Ok(())
}

/// Replays the run to the position saved in a shared link, and checks the trace hash there. On a mismatch,
/// prints a warning and returns `true`. The check is skipped if `until` stops the run earlier.
fn compare(engine: &mut Engine, shared: &Shared, until: Until, err: &mut dyn Write) -> Result<bool, Ended> {
    if shared.format < FORMAT {
        let then = shared.format;
        say(
            err,
            &format!(
                "the link was made with format {then}, but this release uses {FORMAT}, so the run may differ"
            ),
        );
    }
    let Position { turn, actions } = shared.position;
    if turn > until.turns() {
        return Ok(false);
    }
    while engine.turns() < turn {
        if let Err(ended) = engine.step() {
            if !matches!(ended, Ended::Refused(_)) {
                say(err, &format!("the run ends before step {turn}, where the link was made"));
            }
            return Err(ended);
        }
    }
    while engine.actions_done() < actions && engine.follow_tape()? {}
    let (then, now) = (&shared.hash, engine.trace().hash().short());
    let differs = then != NO_HASH && *then != now;
    if differs {
        say(
            err,
            &format!("at step {turn} the run differs from what was shared: hash {now} instead of {then}"),
        );
    }
    Ok(differs)
}

/// Returns the command's status, and prints the reason if the run did not stop where requested.
fn status(until: Until, turns: u64, ended: Option<&Ended>, err: &mut dyn Write) -> Status {
    match (until, ended) {
        (_, None) | (Until::End, Some(Ended::Idle | Ended::Horizon)) | (Until::Idle, Some(Ended::Idle)) => {
            Status::Done
        }
        (Until::Turns(_), Some(ended @ (Ended::Idle | Ended::Horizon))) => {
            say(err, &format!("the run has only {turns} steps: {ended}"));
            Status::Done
        }
        (Until::Idle, Some(ended @ Ended::Horizon)) => {
            say(err, &format!("after {turns} steps the run is still not idle: {ended}"));
            Status::Failed
        }
        (_, Some(ended @ (Ended::Limit(_) | Ended::Refused(_) | Ended::Halted(_)))) => {
            say(err, &ended.to_string());
            Status::Failed
        }
    }
}

/// Prints the run's faults, length, size and trace hash. `why` says why it has stopped.
fn write_totals(spec: &RunSpec, engine: &Engine, why: &str, out: &mut dyn Write) -> io::Result<()> {
    let trace = engine.trace();
    let states = |state| trace.message_ids().filter(|&message| trace.state(message) == state).count();
    let [arrived, lost, in_flight] =
        [MessageState::Arrived, MessageState::Lost, MessageState::InFlight].map(states);
    let settings = spec.all_settings();
    let broken: Vec<&str> =
        settings.assume.iter().filter(|(_, held)| !**held).map(|(id, _)| id.as_str()).collect();
    let broken = if broken.is_empty() { "none".to_owned() } else { broken.join(", ") };
    writeln!(out, "assumptions turned off: {broken}")?;
    let now = Duration(trace.now().0);
    writeln!(out, "{} in {now}. {why}", crate::counted(engine.turns(), "step", "steps"))?;
    writeln!(
        out,
        "{} at {}; {}: {arrived} arrived, {lost} lost, {in_flight} in flight",
        crate::counted(trace.len(), "event", "events"),
        crate::counted(trace.nodes(), "node", "nodes"),
        crate::counted(trace.messages(), "message", "messages")
    )?;
    writeln!(out, "trace hash {}", trace.hash())
}

fn summary(
    spec: &RunSpec,
    engine: &Engine,
    ended: Option<&Ended>,
    findings: &[Finding],
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "{} ({}), seed {}", title(spec), spec.scene.id, spec.seed.0)?;
    write_totals(spec, engine, &ended.map_or_else(|| CAN_CONTINUE.to_owned(), ToString::to_string), out)?;
    let review = sandbox::Review::of(spec);
    for finding in findings {
        let verdict = match finding.verdict {
            Verdict::Holds | Verdict::Undecided if !review.checks(finding.claim.id) => {
                "not checked:".to_owned()
            }
            Verdict::Holds => "holds:".to_owned(),
            Verdict::Broken(Some(event)) => format!("violated at {event}:"),
            Verdict::Broken(None) => "violated:".to_owned(),
            Verdict::Undecided => "undecided:".to_owned(),
        };
        writeln!(out, "{verdict} {}", finding.claim.says)?;
    }
    Ok(())
}
