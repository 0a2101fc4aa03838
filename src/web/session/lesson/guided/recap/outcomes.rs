//! The module's final screen. It lists each learning outcome with a check mark or a step to revisit, based on
//! the learner's first answers to the closing questions.

use lightcone_app::next::PathItem;
use lightcone_app::next::path::{self, OUTCOMES, Outcome};
use lightcone_app::route::{Form, Route};
use lightcone_app::{Model, titles};
use lightcone_course::lesson::syllabus::{self, ENDING, Recap};
use lightcone_course::lesson::{FIRST_STEP, StagedLesson};
use lightcone_words::translate;
use wasm_bindgen_futures::spawn_local;

use crate::kit::dom;
use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::shell::{address, library, next};

/// For each learning outcome, whether the learner's first answer was correct, or `None` if unanswered.
type Marks = [Option<bool>; OUTCOMES.len()];

/// Builds the screen that shows which learning outcomes the learner has achieved. `text` goes beside the
/// button to continue. A learner who has not seen the closing questions is redirected to them.
pub(super) fn view(page: Page, title: El, text: El) -> El {
    let has_come = |model: &Model| {
        let guide = model.guide();
        guide.progress.has_work(ENDING.id) || model.lesson_id() == ENDING.id && guide.step > 0
    };
    let main = el("main").class("course-main recap ending");
    if !page.read(has_come) {
        let first = Route::step(ENDING.id, FIRST_STEP, Form::Guided).to_fragment();
        dom::when_settled(move || _ = window().location().replace(&address::full_url(&first)));
        return main.child(title);
    }
    let marks = RwSignal::new(None);
    spawn_local(async move {
        let lesson = library::load(ENDING.id).await;
        // The screen may be gone by now.
        let _ = marks.try_set(Some(lesson.map(|lesson| page.read(|model| marks_of(model, &lesson)))));
    });
    let marked = move || match marks.get() {
        None => vec![el("p").text(say!("lesson.loading"))],
        Some(Err(why)) => vec![el("p").text(&say!("lesson.failed", why))],
        Some(Ok(marks)) => list(marks),
    };
    let onward = next::after(page.host, Some(PathItem::Recap(Recap::ENDING)));
    let further = path::parts().pop().filter(|part| part.items.contains(&onward.item));
    let button =
        further.map_or_else(|| onward.button(page.host), |it| onward.named_button(page.host, it.title()));
    main.child(title)
        .child(el("div").shows(marked))
        .child(super::super::points::of_course(page))
        .child(el("div").class("ending-ways").children([button, text]))
}

fn marks_of(model: &Model, lesson: &StagedLesson) -> Marks {
    OUTCOMES.each_ref().map(|outcome| outcome.is_met(&model.guide().progress, lesson))
}

fn list(marks: Marks) -> Vec<El> {
    let n = marks.iter().filter(|mark| **mark == Some(true)).count();
    let says = if n == marks.len() {
        say!("ending.all").to_owned()
    } else {
        say!("ending.some", n, all = marks.len())
    };
    let rows = OUTCOMES.iter().zip(marks).map(|(outcome, mark)| row(outcome, mark));
    vec![el("p").class("ending-says").text(&says), el("ol").class("ending-outcomes").children(rows)]
}

fn row(outcome: &Outcome, mark: Option<bool>) -> El {
    let link = |lesson, step| el("a").attr("href", &Route::step(lesson, step, Form::Guided).to_fragment());
    let lesson = syllabus::find(outcome.lesson).map_or("", titles::term);
    let (class, result) = match mark {
        Some(true) => ("is-met", el("span").text(say!("ending.met"))),
        Some(false) => ("", link(outcome.lesson, outcome.step).text(&say!("ending.revisit", lesson))),
        None => ("", link(ENDING.id, outcome.question).text(say!("ending.unanswered"))),
    };
    el("li").class(class).child(el("b").text(translate(outcome.says))).child(result)
}
