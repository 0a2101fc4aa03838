//! The results of a graded exam: the score, the problem kinds to revise, each missed problem ready for
//! correction, and the correct answers collapsed.

use lightcone_analysis::practice::Kind;
use lightcone_app::practice::credit::Credit;
use lightcone_app::practice::exam::{Mark, Sitting};
use lightcone_app::practice::{Address, Attempt, Feedback, entry_points};
use lightcone_app::titles;
use lightcone_course::lesson::FIRST_STEP;

use super::{ExamScreen, print, setup, title};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::screens::practice::{problem, solved, to_kind};
use crate::shell::host::Host;

/// Describes a problem's grade, or the number of parts earned if the answer is partly correct.
pub(super) fn says(mark: Mark, credit: Credit) -> String {
    match mark {
        Mark::Right => say!("exam.right"),
        _ if credit.earned > 0 => return say!("exam.parts", n = credit.earned, all = credit.parts),
        Mark::Wrong => say!("exam.wrong"),
        Mark::Unfinished => say!("exam.unfinished"),
        Mark::Blank => say!("exam.blank"),
    }
    .to_owned()
}

pub(super) fn view(host: Host, desk: ExamScreen) -> El {
    let (exam, sitting) = (desk.exam.get_value(), desk.sitting.get_untracked());
    let [mut marks, mut repeat, mut boards, mut right] = [const { Vec::new() }; 4];
    let mut hundredths = 0;
    for (index, (address, problem)) in exam.addresses().zip(desk.problems.get_value()).enumerate() {
        let (mark, attempt) = sitting.mark(index, &problem);
        let credit = Credit::of(&problem, &attempt.answer);
        hundredths += credit.hundredths();
        let line = |tag| {
            let verdict = el("b").class(if mark == Mark::Right { "is-right" } else { "is-wrong" });
            el(tag).text(&desk.label(index)).text(" ").child(verdict.text(&says(mark, credit)))
        };
        marks.push(line("li"));
        if mark == Mark::Right {
            right.push(folded(host, address, line("summary").class("exam-kind"), attempt));
        } else {
            repeat.push(to_kind(address.kind).text(address.kind.title()));
            let note = (credit.follow_on > 0 && credit.earned > 0)
                .then(|| el("small").text(&say!("exam.follow-on", n = credit.follow_on)));
            boards.push(marked(host, address, Some(line("p").class("exam-kind").maybe(note)), mark, attempt));
        }
    }
    let all = marks.len();
    let points = format!("{}.{:02}", hundredths / 100, hundredths % 100);
    let partial = (hundredths > 100 * right.len()).then(|| el("h2").text(&say!("exam.partial", points, all)));
    let advice = match repeat.is_empty() {
        true => el("p").class("practice-rule").text(say!("exam.all-right")),
        false => el("p").class("exam-repeat").child(el("span").text(say!("exam.repeat"))).children(repeat),
    };
    let anew = move || {
        if permit(Replacement::RetakeExam) {
            desk.go(0);
            desk.change(|sitting| *sitting = desk.exam.with_value(|exam| Sitting::read("", exam)));
        }
    };
    let ways = [
        button("", move || setup::begin(exam.clone())).text(say!("exam.another")),
        button("link", anew).text(say!("exam.anew")),
        print(),
    ];
    let score = el("div").class("practice-chooser exam-score").children([
        desk.breadcrumb(),
        el("div").child(title().text(&say!("exam.score", n = right.len(), all))).maybe(partial),
        advice,
        el("ol").children(marks),
        el("div").class("row").children(ways),
    ]);
    let below = (!boards.is_empty()).then(|| el("p").class("practice-rule").text(say!("exam.below")));
    el("div").class("exam-result").child(score.maybe(below)).children(boards).children(right)
}

/// Builds a collapsed section for a correct answer. Its content is built when it is first expanded.
fn folded(host: Host, address: Address, summary: El, attempt: Attempt) -> El {
    let was_opened = RwSignal::new(false);
    el("details")
        .class("exam-right")
        .on("toggle", move |_: web_sys::Event| was_opened.set(true))
        .child(summary)
        .shows_if(
            move || was_opened.get(),
            move || vec![marked(host, address, None, Mark::Right, attempt.clone())],
        )
}

/// Builds the view of a graded problem, showing the solution if it was left blank. Correcting it here does
/// not change the grade.
fn marked(host: Host, address: Address, kind: Option<El>, mark: Mark, mut attempt: Attempt) -> El {
    // The drawing problem has only a few levels, and seeing a solution forfeits one for good.
    if mark == Mark::Blank && address.kind != Kind::Construct {
        attempt.toggle(Feedback::Key);
    }
    let head = el("div").class("practice-head").maybe(kind).children([
        el("h2").text(&attempt.problem.heading()),
        el("p").class("practice-rule").text(attempt.problem.rule()),
    ]);
    let lesson = entry_points::kinds().find(|(kind, _)| *kind == address.kind && !host.is_embedded);
    let lesson = lesson.and_then(|(_, drill)| host.course.get_untracked().find(drill.lessons.first()?));
    let lesson = lesson.map(|topic| {
        let link = el("a").attr("href", &format!("#{}/{FIRST_STEP}", topic.id));
        link.text(&say!("exam.lesson", lesson = titles::term(topic)))
    });
    let attempt = RwSignal::new(attempt);
    let board = problem::board(attempt, None, true, Some(solved::watch(address, attempt, || ())), None);
    el("section").class("practice").children([head, board, el("div").class("practice-more").maybe(lesson)])
}
