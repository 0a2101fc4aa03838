//! The grading report: the results in the module, the class's first answers, and the lesson points.

use std::cell::Cell;
use std::sync::Arc;

use lightcone_app::hand_in::courses::GradedCourse;
use lightcone_app::hand_in::module_report::meaning_of_points;
use lightcone_app::hand_in::weights::Grade;
use lightcone_app::hand_in::{Gradebook, Outcome, Row, Task, without_options};
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use super::{class, field, gradebook, module_table};
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::page::grading::Report;
use crate::session::teach::hand_in::{self, Against};
use crate::shell::address;
use crate::shell::library::lent;

/// The number of skipped files up to which their names are shown at once.
const VISIBLE_SKIPPED: usize = 5;

/// The grade of each file under the teacher's current choices. Only a student's counted file has one.
#[derive(Clone, Copy)]
pub(super) struct Grades(Memo<Vec<Option<Grade>>>);

impl Grades {
    /// Builds the table cell with the grade of the file at `index`.
    pub(super) fn cell(self, index: usize) -> El {
        let grade = move || self.0.with(|grades| grades.get(index).copied().flatten());
        el("td").text_by(move || grade().map_or_else(|| "–".to_owned(), |grade| grade.to_string()))
    }
}

/// The texts that are shown with one file, besides its results.
pub(super) struct Notes {
    /// The gradebook's warnings.
    pub warnings: Vec<String>,
    /// The remarks, with the most significant first.
    pub remarks: Vec<String>,
}

/// Builds the report.
pub(super) fn results(page: Page, Report { book, other, is_for_task, .. }: &Report) -> Vec<El> {
    let regrade = other.as_ref().map(|(scope, label)| {
        let (files, scope) = (Arc::clone(book), *scope);
        button("regrade", move || {
            spawn_local(hand_in::grade_book(page, files.ungraded(), Against::Scope(scope)));
        })
        .text(label)
    });
    let download = |name: &'static str, csv: fn(&Gradebook) -> String| {
        let book = Arc::clone(book);
        once(button("", move || dom::download(name, gradebook::CSV, &csv(&book))))
    };
    let has_module = book.rows().iter().any(|row| row.module().is_some());
    let save_module =
        has_module.then(|| download("module-marks.csv", Gradebook::module_csv).text(say!("report.save")));
    let save = download("grades.csv", Gradebook::csv).text(say!("hand-in.save-csv"));
    let about = if has_module { say!("report.save-about") } else { say!("report.save-about-points") };
    let marks = el("section").class("detailed-marks").children([
        el("b").text(say!("report.marks")),
        el("p").class("muted small").text(about),
        el("div").class("row").maybe(save_module).child(save),
    ]);
    let skipped = (!book.skipped().is_empty()).then(|| {
        let files = el("ul").children(book.skipped().iter().map(|file| el("li").text(file)));
        let summary = el("summary").text(&say!("hand-in.skipped", n = book.skipped().len()));
        let details = el("details").class("skipped muted small").child(summary).child(files);
        if book.skipped().len() <= VISIBLE_SKIPPED { details.attr("open", "") } else { details }
    });
    let actions = [
        el("p").class("small").text(&without_options(&book.describe_assignment().unwrap_or_default())),
        el("div").class("row").maybe(regrade),
    ];
    let task = (*is_for_task || book.has_own_tasks()).then(|| task_form(page, book));
    let actions = actions.into_iter().chain(task);
    let exports = [gradebook::section(book, page.gradebook_settings), learners(page, book)];
    let rest = [marks].into_iter().chain(class::first_answers(book));
    earlier_batch(page, book).into_iter().chain(actions).chain(skipped).chain(exports).chain(rest).collect()
}

/// Builds the form that grades the files against the task that the teacher assigned by its link.
fn task_form(page: Page, book: &Arc<Gradebook>) -> El {
    let (settings, book, problem) = (page.gradebook_settings, Arc::clone(book), RwSignal::new(None));
    let grade = move |event: Event| {
        event.prevent_default();
        match settings.with_untracked(|settings| GradedCourse::of_task(&settings.task_link)) {
            Ok(task) => spawn_local(hand_in::grade_book(page, book.ungraded(), Against::Task(task))),
            Err(why) => problem.set(Some(say!("report.bad-task", why))),
        }
    };
    let link = gradebook::text_input(settings, |settings| &mut settings.task_link);
    let submit = el("button").attr("type", "submit").text(say!("report.grade-task"));
    el("form")
        .class("task-link")
        .on("submit", grade)
        .child(el("div").class("row").children([field(say!("report.task-link"), link), submit]))
        .shows(move || problem.get().iter().map(|why| gradebook::error(why)).collect())
}

/// Says that these hand-ins have replaced others, and offers to grade both batches together.
fn earlier_batch(page: Page, book: &Arc<Gradebook>) -> Option<El> {
    let earlier =
        page.gradebook_settings.with_untracked(|it| Some(Arc::clone(&it.earlier.as_ref()?.report)))?;
    let n = earlier.book.rows().iter().filter(|row| !book.has_file(row)).count();
    let book = Arc::clone(book);
    let add = move || {
        lent::add_earlier(&earlier.lent);
        let joined = book.joined_with(&earlier.book);
        // The open report has other indices, and must not show these choices.
        page.gradebook_settings.try_update_untracked(|settings| settings.include_earlier(&joined));
        spawn_local(hand_in::grade_book(page, joined, Against::Usual));
    };
    (n > 0).then(|| {
        el("div")
            .class("row")
            .child(el("span").class("small").text(&say!("report.replaced", n)))
            .child(button("", add).text(say!("report.add-earlier")))
    })
}

/// Builds the tables of learners. They are rebuilt only if the teacher's choices make another file count.
fn learners(page: Page, book: &Arc<Gradebook>) -> El {
    let graded = Arc::clone(book);
    let policy = Memo::new(move || page.gradebook_settings.with(|settings| settings.policy(&graded).ok()));
    let graded = Arc::clone(book);
    let warnings = Memo::new(move || graded.warnings(&policy.get().unwrap_or_default()));
    let graded = Arc::clone(book);
    let grades = Grades(Memo::new(move || {
        let mut grades = vec![None; graded.rows().len()];
        for student in policy.get().map(|policy| graded.students(&policy)).unwrap_or_default() {
            grades[student.row] = student.grade;
        }
        grades
    }));
    let (book, remarks) = (Arc::clone(book), book.remarks());
    el("div").class("learners").shows(move || {
        let notes = warnings.get().into_iter().zip(remarks.iter().cloned());
        let notes = Vec::from_iter(notes.map(|(warnings, remarks)| Notes { warnings, remarks }));
        untrack(|| tables(&book, &notes, grades))
    })
}

fn tables(book: &Arc<Gradebook>, notes: &[Notes], grades: Grades) -> Vec<El> {
    let meaning = el("p").class("muted small").text(meaning_of_points());
    let Some(module) = module_table::section(book, notes, grades) else {
        return vec![points_table(book, notes, Some(grades)), meaning];
    };
    let meaning = meaning.text(" ").text(say!("report.points-differ"));
    let mut points = el("details").class("lesson-points").children([
        el("summary").text(say!("report.points")),
        meaning,
        points_table(book, notes, None),
    ]);
    if book.rows().iter().any(|row| row.hand_in.is_ok() && row.module().is_none()) {
        points = points.attr("open", "");
    }
    vec![module, points]
}

/// Builds a `details` element whose content is built when it is first opened, to keep a large class quick.
pub(super) fn lazy_details(summary: El, content: impl Fn() -> Vec<El> + 'static) -> El {
    let details = el("details").child(summary);
    let unfilled = Cell::new(Some(details.clone()));
    details.on("toggle", move |_: Event| _ = unfilled.take().map(|details| details.children(content())))
}

/// Builds a link to each of the learner's runs of a protocol, and a collapsed listing of each program.
pub(super) fn work(row: &Row) -> Vec<El> {
    // A new tab keeps the report open.
    let link = |(text, fragment): (String, String)| {
        let address = address::in_new_tab(&fragment);
        el("p").child(
            el("a").attrs(&[("href", &address), ("target", "_blank"), ("rel", "noopener")]).text(&text),
        )
    };
    let listing = |(heading, lines): (String, Vec<String>)| {
        let parts = [el("summary").text(&heading), el("pre").text(&lines.join("\n"))];
        el("details").class("student-code").children(parts)
    };
    let runs = row.task_runs().into_iter();
    let links = runs.map(|(heading, run)| link((heading, lightcone_app::lab::address::of_task_run(run))));
    links.chain(row.code().into_iter().map(listing)).collect()
}

/// Builds the table of lesson points, with a column for the `grades` unless the module's table shows them.
fn points_table(book: &Arc<Gradebook>, notes: &[Notes], grades: Option<Grades>) -> El {
    let mut totals = book.rows().iter().filter(|row| row.hand_in.is_ok()).map(Row::max_points);
    let total = totals.next().filter(|first| totals.all(|other| other == *first));
    let points =
        total.map_or_else(|| say!("hand-in.own-points").to_owned(), |all| say!("hand-in.points", all));
    let titles = [say!("hand-in.learner"), &points]
        .into_iter()
        .chain(book.has_challenges().then(|| say!("ladder.title")))
        .chain([say!("hand-in.programs"), say!("hand-in.unverified")])
        .chain(grades.map(|_| say!("gradebook.grade")));
    let titles = el("tr").children(titles.map(|title| el("th").attr("scope", "col").text(title)));
    let rows = notes.iter().enumerate().map(|(index, notes)| {
        row(book, index, notes, total.is_none())
            .maybe(grades.map(|grades| grades.cell(index).class("of-grade")))
    });
    let rows = el("tbody").children(rows);
    el("table").class("grades").child(el("thead").child(titles)).child(rows)
}

fn row(book: &Arc<Gradebook>, index: usize, notes: &Notes, shows_total: bool) -> El {
    let row = &book.rows()[index];
    let problem = Some(book.describe_problem(row)).filter(|why| !why.is_empty());
    let graded = Arc::clone(book);
    let marks = move || {
        let row = &graded.rows()[index];
        let marks = el("ul").children(row.describe_results(&|_| true).iter().map(|it| el("li").text(it)));
        [marks].into_iter().chain(work(row)).collect()
    };
    // The module's table already shows the warnings of its learners.
    let warnings = notes.warnings.iter().filter(|_| row.module().is_none());
    let file = match row.marks.is_empty() && row.submissions.is_empty() {
        true => el("div").text(&row.file),
        false => lazy_details(el("summary").text(&row.file), marks),
    };
    let learner = el("td")
        .child(el("b").text(&row.name()))
        .text(&[" ", &row.student_number()].concat())
        .child(el("div").class("small").text(&row.course_title()))
        .child(file.class("muted small"))
        .maybe(problem.map(|why| el("p").class("field-error").text(&why)))
        .children(warnings.map(|warning| el("p").class("small grade-warning").text(warning)))
        .children(notes.remarks.iter().map(|remark| el("p").class("small").text(remark)))
        .children(row.written_fixes().map(|(heading, diff)| written_fix(&heading, diff)));
    let (n, all) = (row.points(), row.max_points());
    let points = if shows_total { say!("hand-in.points-of", n, all) } else { n.to_string() };
    let challenges =
        row.submissions.iter().filter(|submission| submission.outcome == Outcome::Passed).count();
    let counts = book
        .has_challenges()
        .then_some(challenges)
        .into_iter()
        .chain([row.passed(Task::Program), row.with(Outcome::Unverified)]);
    let cell = |text: &str| el("td").text(if row.hand_in.is_ok() { text } else { "–" });
    el("tr").child(learner).child(cell(&points)).children(counts.map(|count| cell(&count.to_string())))
}

fn written_fix(heading: &str, diff: &[String]) -> El {
    let line = |line: &String| match line.chars().next() {
        Some('+') => el("ins").text(line),
        Some('-') => el("del").text(line),
        _ => el("span").text(line),
    };
    el("details")
        .class("written-cure small")
        .children([el("summary").text(heading), el("pre").children(diff.iter().map(line))])
}
