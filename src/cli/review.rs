//! The `review` command, which asks what can go wrong in the sequence diagrams of a file.

use std::io::{self, Write};
use std::num::NonZero;
use std::path::PathBuf;
use std::sync::Arc;

use lightcone_analysis::outline::Outline;
use lightcone_app::editor::{Stamps, marks};
use lightcone_app::lab::address;
use lightcone_app::lab::drawing::review::{self, FIRST_SHOWN, Question};
use lightcone_app::lab::drawing::{self, answers, assumptions};
use lightcone_app::{Model, Msg};
use lightcone_course::lesson::FIRST_STEP;
use lightcone_course::scenes;
use lightcone_course::scenes::drawing::sequence::Flipped;
use lightcone_course::scenes::drawing::{MAX_EVENTS, MAX_LANES, MAX_SOURCE, Plan};
use lightcone_formats::notation::sequence::{self, Diagram};
use lightcone_formats::notation::{self, Figure};
use lightcone_import::Text;
use serde::Serialize;

use crate::import::read_file;
use crate::{CliError, Status, counted, say};

/// The arguments of `review`.
#[derive(Debug, clap::Args)]
pub(crate) struct ReviewCommand {
    /// A Mermaid or PlantUML sequence diagram, or a Markdown file with such diagrams
    file: PathBuf,
    /// Take the branch with this label, or branch N of the block on that line; may be repeated
    #[arg(long, value_name = "LABEL|LINE=N")]
    branch: Vec<String>,
    /// Address of the Lightcone page, which is put before every link
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
    site: String,
    /// Print every question in full, and not only the first three open ones
    #[arg(long)]
    all: bool,
    /// Print all the questions as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct DiagramReport {
    line: u32,
    name: String,
    branches: Vec<BranchReport>,
    assumptions: Vec<AssumptionReport>,
    findings: Vec<FindingReport>,
    warnings: Vec<String>,
}

#[derive(Serialize)]
struct BranchReport {
    line: u32,
    options: Vec<String>,
    /// The option that is taken, counted from 1.
    taken: usize,
}

#[derive(Serialize)]
struct AssumptionReport {
    line: u32,
    text: String,
    on: bool,
}

#[derive(Serialize)]
struct FindingReport {
    kind: String,
    status: &'static str,
    title: String,
    text: String,
    lines: Vec<u32>,
    relies_on: &'static str,
    fix: &'static str,
    lesson: String,
    link: String,
    /// The comment that gives each of the four answers.
    answers: Vec<String>,
    #[serde(skip)]
    answer: Option<String>,
    #[serde(skip)]
    is_folded: bool,
}

impl ReviewCommand {
    pub(crate) fn execute(self, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, CliError> {
        let name = self.file.display();
        let bytes = read_file(&self.file)?;
        let refused = |bad: lightcone_formats::BadLog| CliError::Refused(format!("{name}: {bad}"));
        let text = Text::of_bytes(&bytes).map_err(refused)?;
        text.check_encoding().map_err(refused)?;
        let branches = sequence::parse_branches(text.whole(), &self.branch).map_err(CliError::Refused)?;
        let mut reports = Vec::new();
        let mut errors = Vec::new();
        let diagrams = sequence::read_with(text.whole(), &branches);
        let converted = diagrams.is_empty().then(|| self.converted_report(text.whole())).flatten();
        for report in diagrams.iter().map(|diagram| self.diagram_report(diagram)).chain(converted) {
            match report {
                Ok(report) => reports.push(report),
                Err(own) => errors.extend(own.into_iter().map(|error| format!("{name}: {error}"))),
            }
        }
        if reports.is_empty() && errors.is_empty() {
            errors.push(format!("{name}: {NO_DIAGRAM}"));
        }
        if self.json && !reports.is_empty() {
            serde_json::to_writer(&mut *out, &serde_json::json!({ "diagrams": reports }))
                .map_err(io::Error::from)?;
            writeln!(out)?;
        } else {
            for report in &reports {
                write_report(&name.to_string(), report, out)?;
            }
        }
        let Some(last) = errors.pop() else { return Ok(Status::Done) };
        out.flush()?;
        errors.iter().for_each(|error| say(err, error));
        Err(CliError::Refused(last))
    }

    /// Reviews a sequence diagram that Draw has converted to the figure notation, if `text` is one.
    fn converted_report(&self, text: &str) -> Option<Result<DiagramReport, Vec<String>>> {
        let figure = notation::read(text).ok()?;
        let outline = marks::outline(text, &figure.trace)?;
        Some(self.report(&figure, &outline, 1, &figure.title))
    }

    fn diagram_report(&self, diagram: &Diagram) -> Result<DiagramReport, Vec<String>> {
        let figure = diagram.figure().map_err(|all| Vec::from_iter(all.iter().map(ToString::to_string)))?;
        let outline =
            diagram.outline().ok_or_else(|| vec![format!("line {}: {NO_DIAGRAM}", diagram.line)])?;
        self.report(&figure, &outline, diagram.line, &diagram.name)
    }

    /// Reviews the diagram that is called `name` and begins on `line`.
    fn report(
        &self,
        figure: &Figure,
        outline: &Outline,
        line: u32,
        name: &str,
    ) -> Result<DiagramReport, Vec<String>> {
        let error = |what: &str| vec![format!("line {line}: {what}")];
        let open = || {
            let mut model = Model::new(scenes::OPENING);
            drawing::run_imported(&mut model, figure, outline, Stamps::None).map(|()| model)
        };
        let model = open().map_err(|_| {
            error(&format!(
                "the diagram has {}, {} and {}; it can be reviewed with 1 to {MAX_EVENTS} events, up to \
                 {MAX_LANES} lanes and up to {MAX_SOURCE} bytes",
                counted(figure.trace.len(), "event", "events"),
                counted(figure.trace.nodes(), "lane", "lanes"),
                counted(outline.text.len(), "byte", "bytes"),
            ))
        })?;
        let plan = Arc::clone(drawing::current(&model).expect("the diagram has just been opened"));
        let sequence = plan.sequence().expect("the diagram is imported");
        let branches = sequence.choices.iter().map(|choice| BranchReport {
            line: choice.line,
            options: assumptions::options(choice),
            taken: choice.taken + 1,
        });
        let assumptions = sequence.switches.iter().enumerate().map(|(index, switch)| AssumptionReport {
            line: sequence.lines[switch.line].number,
            text: sequence.assumption(index, &plan),
            on: switch.starts_on,
        });
        let questions = Vec::from_iter(review::questions(&plan, Flipped::default()));
        let mut findings = self.finding_reports(&plan, &questions);
        let mut linked = Vec::from_iter(findings.iter_mut().zip(&questions).filter(|(it, _)| !it.is_folded));
        // A link takes several times as long as its question, and a large diagram has hundreds.
        let share = linked.len().div_ceil(std::thread::available_parallelism().map_or(1, NonZero::get));
        std::thread::scope(|scope| {
            for share in linked.chunks_mut(share.max(MIN_LINKS_PER_THREAD)) {
                scope.spawn(|| {
                    let mut model = open().expect("the diagram has been opened before");
                    for (finding, question) in share {
                        finding.link = self.link(&mut model, question);
                    }
                });
            }
        });
        Ok(DiagramReport {
            line,
            name: name.to_owned(),
            branches: branches.collect(),
            assumptions: assumptions.collect(),
            findings,
            warnings: answers::problems(&plan),
        })
    }

    fn site(&self) -> &str {
        self.site.split('#').next().unwrap_or_default()
    }

    /// Reports the `questions` without their links.
    fn finding_reports(&self, plan: &Plan, questions: &[Question]) -> Vec<FindingReport> {
        use review::Status::{CanHappen, Open};
        let sign = answers::sign(plan.sequence().map_or("", |it| &it.text));
        let mut open = 0;
        let report = |question: &Question| {
            let status = question.status(plan);
            open += usize::from(status == Open);
            let records = review::Status::ANSWERS.into_iter().filter_map(|it| question.record(it, plan));
            FindingReport {
                kind: question.kind.heading().id.to_string(),
                status: status.id(),
                title: question.title.clone(),
                text: question.text.clone(),
                lines: question.lines.clone(),
                relies_on: question.assumption,
                fix: question.kind.fix(),
                lesson: format!("{}#{}/{FIRST_STEP}", self.site(), question.kind.lesson()),
                link: String::new(),
                answers: records.map(|it| format!("{sign} {}", it.comment())).collect(),
                answer: question.answer_text(status, plan),
                is_folded: !(self.all
                    || self.json
                    || status == CanHappen
                    || status == Open && open <= FIRST_SHOWN),
            }
        };
        questions.iter().map(report).collect()
    }

    fn link(&self, model: &mut Model, question: &Question) -> String {
        review::play(model, question);
        model.dispatch(Msg::ToEnd);
        format!("{}{}", self.site(), address::with_link(model).expect("a diagram is open").to_fragment())
    }
}

/// The fewest links for which it pays to open the diagram in another thread.
const MIN_LINKS_PER_THREAD: usize = 8;

const NO_DIAGRAM: &str =
    "there is no Mermaid or PlantUML sequence diagram; begin one with `sequenceDiagram` or `@startuml`";

fn write_report(file: &str, report: &DiagramReport, out: &mut dyn Write) -> io::Result<()> {
    let name = if report.name.is_empty() { "sequence diagram" } else { &report.name };
    writeln!(out, "{file}:{}: {name}", report.line)?;
    for BranchReport { line, options, taken } in &report.branches {
        let others = (1..).zip(options).filter(|(number, _)| number != taken);
        let others = Vec::from_iter(others.map(|(number, option)| format!("{line}={number} for “{option}”")));
        writeln!(out, "  Branch, line {line}: {} (--branch {})", options[taken - 1], others.join(", "))?;
    }
    for AssumptionReport { line, text, on } in &report.assumptions {
        writeln!(out, "  {}, line {line}: {text}", if *on { "Assumed" } else { "Not assumed" })?;
    }
    for warning in &report.warnings {
        writeln!(out, "  Warning: {warning}")?;
    }
    if report.findings.is_empty() {
        writeln!(
            out,
            "\nNo question. That does not make the design safe: only single faults that repeat, \
             interrupt, reorder or lose work are tried."
        )?;
    } else {
        writeln!(out, "\nWhat can go wrong? A diagram does not show every defence, so only you can answer.")?;
    }
    let numbered = || (1..).zip(&report.findings);
    for (number, finding) in numbered().filter(|(_, it)| !it.is_folded) {
        writeln!(out, "\n{}\n   {}", heading(number, finding), finding.text)?;
        writeln!(out, "   Relies on: {}\n   Usual fix: {}", finding.relies_on, finding.fix)?;
        writeln!(out, "   Lesson: {}\n   Run: {}", finding.lesson, finding.link)?;
        if finding.answer.is_none() {
            writeln!(out, "   To answer, add one of these lines to the diagram:")?;
            writeln!(out, "     {}", finding.answers.join("\n     "))?;
        }
    }
    if report.findings.iter().any(|it| it.is_folded) {
        writeln!(out, "\nMore questions (--all prints them in full):")?;
    }
    for (number, finding) in numbered().filter(|(_, it)| it.is_folded) {
        writeln!(out, "{}", heading(number, finding))?;
    }
    writeln!(out)
}

/// Returns the numbered question with its line numbers, and its answer if it has one.
fn heading(number: usize, finding: &FindingReport) -> String {
    let lines = Vec::from_iter(finding.lines.iter().map(u32::to_string)).join(", ");
    let noun = if finding.lines.len() == 1 { "line" } else { "lines" };
    let answer = finding.answer.as_ref().map(|it| format!("\n   Answer: {it}")).unwrap_or_default();
    format!("{number}. {} ({noun} {lines}){answer}", finding.title)
}
