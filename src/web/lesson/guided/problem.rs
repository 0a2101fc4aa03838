//! The stage of a step that is a problem, and before a personal one the form that asks who the learner is.

use std::cell::Cell;
use std::rc::Rc;

use lightcone_analysis::practice::{Answer, Kind, Property, Task};
use lightcone_app::hand_in::problems::Learner;
use lightcone_app::problem_step::{self, Posed};
use lightcone_app::{LessonMsg, Msg, Phase};
use lightcone_course::lesson::practice::{Origin, ProblemSpec};

use crate::el::{El, button, el};
use crate::hand_in::identity;
use crate::memo::Memo;
use crate::page::Page;
use crate::practice::problem::{self, Embedded, OnChecked};
use crate::prelude::*;
use crate::words::say;

/// The stage. It is hidden while the step shows a run or a figure.
pub fn stage(page: Page) -> El {
    let is_shown = page.part(problem_step::hides_run);
    let step =
        page.part(|model| Some((model.lesson_id(), model.guide().step, problem_step::spec(model)?.clone())));
    // The name is taken when its form is sent or the dialog closes, and not with each key.
    let (sent, has_dialog) = (RwSignal::new(()), page.part(|model| model.dialog.is_some()));
    let learners = Memo::new(move || {
        sent.track();
        has_dialog.get();
        let is_personal = step.with(|step| step.as_ref().is_some_and(|(.., spec)| spec.is_personal()));
        let (name, number) = identity::get();
        (is_personal && !page.is_embedded && !page.is_lecture()).then(|| Learner::all(&name, &number))
    });
    el("div").class("step-problem").has_by("hidden", move || !is_shown.get()).shows(move || {
        step.with(|_| ());
        let learners = learners.get();
        untrack(|| {
            if learners.as_ref().is_some_and(Vec::is_empty) {
                return vec![who(sent)];
            }
            match page.read(|model| problem_step::posed(model, &learners.unwrap_or_default())) {
                Some(Ok(posed)) => board(page, posed),
                Some(Err(why)) => vec![el("p").class("field-error").text(&say!("lesson.failed", why))],
                None => Vec::new(),
            }
        })
    })
}

/// In the Lab, whose stage shows the scene: the way to the problem.
pub fn way_back(page: Page) -> El {
    let is_problem = page.part(|model| problem_step::spec(model).is_some());
    let open =
        move || vec![button("primary", move || super::show(page, true)).text(say!("problem-step.open"))];
    el("div").shows_if(move || is_problem.get(), open)
}

fn who(sent: RwSignal<()>) -> El {
    el("div")
        .class("problem-who")
        .child(el("h2").text(say!("problem-step.who")))
        .child(el("p").text(say!("problem-step.why")))
        .child(identity::form(say!("problem-step.begin"), move || sent.set(())))
}

fn board(page: Page, posed: Posed) -> Vec<El> {
    // The marking takes the caption's place, and an author cannot name what a generated problem asks.
    let is_drawn = page.read(|model| {
        matches!(problem_step::spec(model), Some(ProblemSpec { origin: Origin::Drawn { .. }, .. }))
    });
    let is_restated = !is_drawn && posed.problem.kind() == Kind::Relation;
    let task = is_restated.then(|| el("b").text(&posed.problem.instruction()).text(" "));
    // These involve neither clocks nor delivery, which the rule is about.
    let has_rule = !matches!(
        posed.problem.task,
        Task::Construct(Property::Concurrent | Property::Relay | Property::OneChain)
    );
    let rule = el("p").maybe(task).text(if has_rule { posed.problem.rule() } else { "" });
    let (step, was_answered) =
        page.read(|model| (model.guide().step, model.guide().phase == Phase::Answered));
    let was_solved = was_answered && posed.answer.is_some();
    // After a change of name the step is open again, and must not show the new problem's key.
    if was_answered && !was_solved {
        page.send(Msg::Guide(LessonMsg::Step(step)));
    }
    let (is_own, has_erred) = (Rc::new(Cell::new(was_solved)), RwSignal::new(false));
    let is_answered = page.part(|model| model.guide().phase == Phase::Answered);
    let (own, solved) = (posed.clone(), Rc::clone(&is_own));
    let on_checked: OnChecked = Rc::new(move |answer: &Answer, is_right: bool| {
        if is_right {
            solved.set(true);
            page.change(|model| problem_step::submit(model, &own, answer));
        } else {
            has_erred.set(true);
        }
    });
    let shows_key = Memo::new(move || is_answered.get() && !is_own.replace(false));
    let view = move || {
        let stored = || posed.answer.clone().filter(|_| !page.is_lecture());
        let answer = if shows_key.get() { Some(posed.problem.key()) } else { stored() };
        let (problem, on_checked) = (posed.problem.clone(), Rc::clone(&on_checked));
        vec![untrack(|| problem::view(page, Embedded { problem, answer, offers_key: false, on_checked }))]
    };
    let give_up = button("link", move || page.send(Msg::Guide(LessonMsg::Advance)))
        .has_by("hidden", move || !has_erred.get() || is_answered.get())
        .text(say!("lesson.show-solution"));
    vec![
        el("div").class("problem-place").shows(view),
        el("div").class("problem-foot").child(rule).child(give_up),
    ]
}
