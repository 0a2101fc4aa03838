//! The table that leads the grading report: each learner's results in the module.

use std::sync::Arc;

use lightcone_app::hand_in::module_report::{ADDED, ActivityResult, Metric, ModuleReport, PartResult, Score};
use lightcone_app::hand_in::{First, Gradebook, Row};
use lightcone_app::next::path::{self, LearningOutcome, OUTCOMES};
use lightcone_engine::base::Sort;
use lightcone_words::translate;

use super::class::bar;
use super::report::{Grades, Notes, lazy_details, work};
use crate::kit::el::{El, el};
use crate::kit::words::say;

/// A column of results.
#[derive(Clone, Copy)]
enum Column {
    Metric(Metric),
    /// The tasks completed in the part with this ID.
    Part(&'static str),
    /// The learning outcome whose question has this ID.
    Outcome(&'static str),
}

/// Builds the table and the explanation of its metrics. Returns `None` if no course includes the module.
pub(super) fn section(book: &Arc<Gradebook>, notes: &[Notes], grades: Grades) -> Option<El> {
    let reports: Vec<&ModuleReport> = book.rows().iter().filter_map(Row::module).collect();
    if reports.is_empty() {
        return None;
    }
    let columns = columns(&reports);
    let meanings = columns.iter().filter_map(|(column, title)| match column {
        Column::Metric(metric) => Some(el("li").child(el("b").text(title).text(": ")).text(metric.meaning())),
        _ => None,
    });
    let heading = |title: &str| el("th").attr("scope", "col").text(title);
    let headings = el("tr")
        .child(heading(say!("hand-in.learner")))
        .child(heading(say!("gradebook.grade")).class("of-figure"))
        .children(columns.iter().map(|(column, title)| heading(title).class(column.class())));
    let mut order = Vec::from_iter(book.rows().iter().map(|row| row.name().to_lowercase()).zip(0..));
    order.order();
    let learners = order.into_iter().map(|(_, index)| {
        let grade =
            grades.cell(index).class("of-figure of-grade").attr("data-label", say!("gradebook.grade"));
        learner(book, index, grade, &notes[index], &columns)
    });
    let table = el("table").class("module-grades").child(el("thead").child(headings)).children(learners);
    Some(
        el("section")
            .class("module-report")
            .child(el("ul").class("meanings").children(meanings))
            .child(table),
    )
}

/// Returns the columns that apply to at least one learner, with their headings.
fn columns(reports: &[&ModuleReport]) -> Vec<(Column, &'static str)> {
    let mut all = Vec::new();
    for metric in Metric::ALL {
        if metric == Metric::FirstTry || reports.iter().any(|report| report.score(metric).of > 0) {
            all.push((Column::Metric(metric), metric.title()));
        }
        if metric == Metric::Tasks {
            let mut parts = path::module();
            parts.retain(|part| reports.iter().any(|report| report.part_score(part.id).of > 0));
            all.extend(parts.iter().map(|part| (Column::Part(part.id), part.title())));
            let added = reports.iter().flat_map(|report| &report.parts).find(|part| part.id == ADDED);
            all.extend(added.map(|part| (Column::Part(ADDED), part.title)));
        }
    }
    if reports.iter().any(|report| !report.outcomes.is_empty()) {
        let names = [
            say!("report.outcome.fallacy"),
            say!("report.outcome.clock"),
            say!("report.outcome.stamps"),
            say!("report.outcome.pacelc"),
            say!("report.outcome.claim"),
        ];
        all.extend(OUTCOMES.iter().map(|outcome| Column::Outcome(outcome.question)).zip(names));
    }
    all
}

impl Column {
    fn class(self) -> &'static str {
        match self {
            Self::Metric(_) => "of-figure",
            Self::Part(_) => "of-part",
            Self::Outcome(_) => "of-outcome",
        }
    }

    fn cell(self, report: &ModuleReport) -> El {
        let cell = el("td").class(self.class());
        match self {
            Self::Metric(metric) => {
                let Score { count, of } = report.score(metric);
                cell.text(&report.score(metric).to_string())
                    .maybe((of > 0).then(|| bar(&[("is-right", count)], of)))
                    .child(el("small").text(&report.note(metric)))
            }
            Self::Part(id) => cell.text(&report.part_score(id).to_string()),
            Self::Outcome(question) => {
                let result = report.outcomes.iter().find(|(outcome, _)| outcome.question == question);
                cell.maybe(result.map(|(outcome, first)| outcome_symbol(report, outcome, *first)))
            }
        }
    }
}

fn outcome_symbol(report: &ModuleReport, outcome: &LearningOutcome, first: Option<First>) -> El {
    let (class, symbol) = match first {
        _ if report.is_met(outcome, first) => ("is-right", "✓"),
        Some(First::Right | First::Wrong | First::Shown) => ("is-wrong", "✗"),
        Some(First::Unknown) => ("muted", "?"),
        None => ("muted", "–"),
    };
    let label = report.outcome_verdict(outcome, first);
    el("span").class(class).attrs(&[("role", "img"), ("aria-label", label), ("title", label)]).text(symbol)
}

/// Builds a learner's two rows: the metrics, and the details or the reason why there are none.
fn learner(book: &Arc<Gradebook>, index: usize, grade: El, notes: &Notes, columns: &[(Column, &str)]) -> El {
    let row = &book.rows()[index];
    let name = Some(row.name()).filter(|name| !name.is_empty()).unwrap_or_else(|| row.file.clone());
    let name =
        el("th").attr("scope", "row").text(&name).text(" ").child(el("small").text(&row.student_number()));
    let cells = row.module().into_iter().flat_map(|report| {
        columns.iter().map(move |(column, title)| column.cell(report).attr("data-label", title))
    });
    let problem = Some(book.describe_problem(row)).filter(|why| !why.is_empty());
    let details = match row.module() {
        Some(report) => {
            let graded = Arc::clone(book);
            let remarks = notes.remarks.clone();
            Some(lazy_details(summary(report, &notes.remarks), move || {
                details(&graded.rows()[index], &remarks)
            }))
        }
        None => row.hand_in.is_ok().then(|| el("p").class("muted").text(say!("report.no-module"))),
    };
    let warnings = notes.warnings.iter().filter(|_| row.module().is_some());
    let below = el("td")
        .attr("colspan", &(columns.len() + 2).to_string())
        .maybe(problem.map(|why| el("p").class("field-error").text(&why)))
        .children(warnings.map(|warning| el("p").class("grade-warning").text(warning)))
        .maybe(details);
    el("tbody").child(el("tr").child(name).child(grade).children(cells)).child(el("tr").child(below))
}

fn summary(report: &ModuleReport, remarks: &[String]) -> El {
    let mut summary = el("summary").text(&say!("report.details", tasks = report.describe_incomplete()));
    if let Some(first) = remarks.first() {
        summary = summary
            .text(" · ")
            .text(&say!("report.remarks", n = remarks.len()))
            .child(el("small").text(first));
    }
    summary
}

fn details(row: &Row, remarks: &[String]) -> Vec<El> {
    let Some(report) = row.module() else { return Vec::new() };
    let source = [row.file.clone(), row.course_title()].join(" · ");
    let outcomes = report.outcomes.iter().map(|(outcome, first)| {
        el("li")
            .text(translate(outcome.says))
            .text(": ")
            .child(el("b").text(report.outcome_verdict(outcome, *first)))
    });
    let results = [
        el("p").class("muted").text(source.trim_end_matches(" · ")),
        el("ul").children(outcomes),
        el("div").class("by-part").children(report.parts.iter().map(part)),
    ];
    results.into_iter().chain(remarks.iter().map(|remark| el("p").text(remark))).chain(work(row)).collect()
}

fn part(part: &PartResult) -> El {
    let activity = |activity: &ActivityResult| {
        let findings = el("ul").children(activity.findings().iter().map(|line| el("li").text(line)));
        let Score { count, of } = activity.score();
        el("li").class(if count == of { "is-complete" } else { "" }).text(&activity.summary()).child(findings)
    };
    el("div").child(el("b").text(part.title)).child(el("ul").children(part.activities.iter().map(activity)))
}
