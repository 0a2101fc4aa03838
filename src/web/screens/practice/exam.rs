//! The mock exam. It shows one problem at a time, and saves the answers in browser storage that all tabs
//! share.

pub(crate) mod paper;
mod result;
mod setup;

use lightcone_analysis::practice::Problem;
use lightcone_app::practice::Address;
use lightcone_app::practice::exam::{Exam, Mark, Sitting};
use lightcone_app::route::Route;
use lightcone_app::storage_keys::{EXAM_ANSWERS, EXAM_POSITION, LATEST_EXAM};

use super::{problem, solved};
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, storage};
use crate::shell::address;
use crate::shell::host::Host;

/// The state of the mock exam screen. Copies of this handle share state.
#[derive(Clone, Copy)]
struct ExamScreen {
    exam: StoredValue<Exam>,
    problems: StoredValue<Vec<Problem>>,
    sitting: RwSignal<Sitting>,
    /// The index of the displayed problem. One past the last problem is the page for finishing the exam.
    at: RwSignal<usize>,
}

/// Builds a link to the exam at `path`, or to the exam setup page if `path` is empty.
pub(crate) fn link(path: &str) -> El {
    el("a").attr("href", &address::of(&Route::Exam(path.to_owned())))
}

/// Builds the mock exam screen, excluding the header, and the sheets that replace it when the page is
/// printed.
pub(crate) fn view(host: Host, path: &str) -> Vec<El> {
    let exam = match Exam::parse(path) {
        Ok(exam) => exam,
        Err(why) => return vec![setup::view((!path.is_empty()).then_some(why))],
    };
    let at = storage::setting(&EXAM_POSITION.of(&exam.path())).and_then(|at| at.parse().ok()).unwrap_or(0);
    let desk = ExamScreen {
        problems: StoredValue::new(exam.addresses().map(Address::problem).collect()),
        sitting: RwSignal::new(stored(&exam)),
        at: RwSignal::new(exam.kinds.len().min(at)),
        exam: StoredValue::new(exam),
    };
    let (replaced, is_marked) = (RwSignal::new(()), Memo::new(move || desk.sitting.with(|it| it.is_marked)));
    follow(move || {
        storage::track_other_tabs();
        let sitting = desk.exam.with_value(stored);
        if desk.sitting.with_untracked(|known| *known != sitting) {
            desk.sitting.set(sitting);
            replaced.set(());
        }
    });
    let main = el("main").class("exam").shows(move || {
        replaced.track();
        let at = (!is_marked.get()).then(|| desk.at.get());
        vec![untrack(|| at.map_or_else(|| result::view(host, desk), |at| desk.open(at)))]
    });
    vec![main, paper::view(desk)]
}

fn stored(exam: &Exam) -> Sitting {
    Sitting::read(&storage::setting(&EXAM_ANSWERS.of(&exam.path())).unwrap_or_default(), exam)
}

/// Returns an exam's display name, such as "Mock exam 7".
fn name(exam: &Exam) -> String {
    say!("exam.name", seed = exam.seed)
}

fn title() -> El {
    let title = el("h1").attr("tabindex", "-1");
    dom::start_at(title.raw());
    title
}

fn print() -> El {
    button("link", || drop(window().print())).text(say!("exam.print"))
}

impl ExamScreen {
    /// Applies `change` to the exam's saved answers. They are reloaded first, because another tab may have
    /// modified them.
    fn change(self, change: impl FnOnce(&mut Sitting)) {
        let exam = self.exam.get_value();
        let mut sitting = stored(&exam);
        change(&mut sitting);
        storage::set_setting(&EXAM_ANSWERS.of(&exam.path()), &sitting.write());
        storage::set_setting(&LATEST_EXAM, &exam.path());
        self.sitting.set(sitting);
    }

    fn go(self, to: usize) {
        storage::set_setting(&EXAM_POSITION.of(&self.exam.with_value(Exam::path)), &to.to_string());
        self.at.set(to);
    }

    /// Returns the numbered title of a problem, such as "2. Vector clocks".
    fn label(self, index: usize) -> String {
        format!("{}. {}", index + 1, self.exam.with_value(|exam| exam.kinds[index].title()))
    }

    /// Builds the breadcrumb: a link back to Practice, followed by the exam's name.
    fn breadcrumb(self) -> El {
        let practice = super::link(None).text(say!("practise.title"));
        el("p").class("practice-place").child(practice).text(" · ").text(&self.exam.with_value(name))
    }

    /// Builds the page for the problem with index `at`, or the finishing page if `at` is past the last
    /// problem.
    fn open(self, at: usize) -> El {
        let head = el("div").class("practice-head").child(self.breadcrumb()).child(self.tabs(at));
        let (head, board) = match self.problems.with_value(|all| all.get(at).cloned()) {
            Some(problem) => (
                head.child(el("p").class("exam-kind").text(&self.label(at)))
                    .child(title().text(&problem.heading()))
                    .child(el("p").class("practice-rule").text(problem.rule())),
                self.board(at, &problem),
            ),
            None => (head.child(title().text(say!("exam.finish"))), self.end(at)),
        };
        el("div").class("practice").children([head, board])
    }

    fn tabs(self, at: usize) -> El {
        let tab = |index: usize| {
            button("", move || self.go(index))
                .attr("aria-current", if index == at { "true" } else { "false" })
        };
        let to_problem = |index: usize| {
            let has_answer = move || self.sitting.with(|sitting| sitting.has_answer(index));
            let says = move || {
                let problem = self.label(index);
                Some(if has_answer() { say!("exam.answered", problem) } else { problem })
            };
            let tab = tab(index).text(&(index + 1).to_string()).class_by("is-answered", has_answer);
            tab.attr_by("aria-label", says).attr_by("title", says)
        };
        let all = self.problems.with_value(Vec::len);
        el("nav")
            .class("exam-tabs")
            .attr("aria-label", say!("exam.problems"))
            .children((0..all).map(to_problem))
            .child(tab(all).text(say!("exam.finish")))
    }

    fn board(self, index: usize, problem: &Problem) -> El {
        let attempt = self.sitting.with_untracked(|sitting| sitting.attempt(index, problem));
        let (mut known, attempt) = (attempt.answer.clone(), RwSignal::new(attempt));
        follow(move || {
            attempt.with(|attempt| {
                if attempt.answer != known {
                    known = attempt.answer.clone();
                    self.change(|sitting| sitting.keep(index, attempt));
                }
            });
        });
        let next = once(button("primary", move || self.go(index + 1))).text(say!("practise.next"));
        problem::board(attempt, None, false, None, Some(next))
    }

    /// Builds the exam's finishing page: the unanswered problems, and buttons to grade the exam and to print
    /// it with its answer key.
    fn end(self, all: usize) -> El {
        let sitting = self.sitting.get_untracked();
        let to_problem = |place| button("", move || self.go(place)).text(&self.label(place));
        let blanks = Vec::from_iter((0..all).filter(|&place| !sitting.has_answer(place)).map(to_problem));
        let says = if blanks.is_empty() { say!("exam.no-blanks") } else { say!("exam.blanks") };
        el("div").class("problem exam-end").children([
            el("h2").text(says),
            el("div").class("row").children(blanks),
            el("p").text(say!("exam.is-final")),
            el("div")
                .class("exam-ways")
                .children([once(button("primary", move || self.mark())).text(say!("exam.mark")), print()]),
        ])
    }

    fn mark(self) {
        self.change(|sitting| sitting.is_marked = true);
        let (exam, sitting) = (self.exam.get_value(), self.sitting.get_untracked());
        for (index, (address, problem)) in exam.addresses().zip(self.problems.get_value()).enumerate() {
            let (mark, attempt) = sitting.mark(index, &problem);
            // A blank is no attempt, and so no mistake.
            if mark != Mark::Blank {
                solved::record(address, (mark == Mark::Right).then_some(&attempt.answer));
            }
        }
    }
}
