//! *What can go wrong?*: the questions about an imported diagram, with their answers.
//!
//! It is in the split point `extras`.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use lightcone_app::Msg;
use lightcone_app::lab::drawing::review::{self, Kind, List, Question, Status};
use lightcone_app::lab::drawing::{answers, assumptions};
use lightcone_course::lesson::FIRST_STEP;
use lightcone_course::scenes::drawing::{DEDUPLICATE_DIAL, Plan};

use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, double_tap};
use crate::session::page::Page;
use crate::shell::address;

/// The state that the rows share.
#[derive(Clone, Copy)]
struct Panel {
    page: Page,
    plan: Memo<Option<Arc<Plan>>>,
    rows: RwSignal<Vec<Question>>,
    has_more: RwSignal<bool>,
    /// The key of the question that shows its answers.
    opened: RwSignal<String>,
}

pub(super) fn panel(page: Page, plan: Memo<Option<Arc<Plan>>>) -> El {
    let panel = Panel {
        page,
        plan,
        rows: RwSignal::new(Vec::new()),
        has_more: RwSignal::new(false),
        opened: RwSignal::new(String::new()),
    };
    let list = Rc::new(RefCell::new(None));
    panel.follow_diagram(Rc::clone(&list));
    let is_open = RwSignal::new(false);
    let toggle = button("findings-toggle", move || is_open.set(!is_open.get_untracked()))
        .flag_by("aria-expanded", move || is_open.get())
        .text(say!("review.title"));
    let has_rows = Memo::new(move || panel.rows.with(|all| !all.is_empty()));
    let introduction = el("p")
        .text_by(move || if has_rows.get() { say!("review.caveat") } else { say!("review.none") }.to_owned());
    let rows =
        el("ol").each(move || panel.rows.get(), |question| question.key.clone(), move |it| panel.row(it));
    let raw_rows = rows.raw().clone();
    let unfold = move || {
        let Some(list) = &mut *list.borrow_mut() else { return };
        let first = list.first_folded().unwrap_or_default();
        list.unfold();
        panel.show(list);
        // The button may disappear, and would take the focus with it.
        let rows = raw_rows.clone();
        dom::when_settled(move || {
            if let Ok(Some(row)) = rows.query_selector(&format!("li:nth-child({}) > .finding", first + 1)) {
                dom::focus(&row);
            }
        });
    };
    let more = button("findings-more", unfold).has_by("hidden", move || !panel.has_more.get());
    let problems = move || {
        let problems = plan.get().map(|plan| answers::problems(&plan)).unwrap_or_default();
        problems.iter().map(|text| el("p").class("findings-problem").text(text)).collect()
    };
    let body = el("div").class("findings-body").shows(problems).children([
        introduction,
        rows,
        more.text(say!("review.more")),
    ]);
    el("section")
        .class("findings")
        .class_by("is-open", move || is_open.get())
        .attr("aria-label", say!("review.title"))
        .children([el("h2").text(say!("review.title")), toggle, body])
}

impl Panel {
    fn show(self, list: &mut List) {
        self.rows.set(list.rows());
        self.has_more.set(list.first_folded().is_some());
    }

    /// Returns the row whose run is open, if any.
    fn played(self) -> Option<Question> {
        let is_shown = |question: &&Question| self.page.read(|model| review::is_shown(model, question));
        self.rows.with_untracked(|all| all.iter().find(is_shown).cloned())
    }

    /// Keeps `list` and the rows up to date.
    fn follow_diagram(self, list: Rc<RefCell<Option<List>>>) {
        let flipped = self.page.part(assumptions::flipped);
        let mut earlier = None::<Arc<Plan>>;
        follow(move || {
            let (Some(plan), flipped) = (self.plan.get(), flipped.get()) else { return };
            let mut list = list.borrow_mut();
            let list = list.get_or_insert_with(|| List::new(&plan, flipped));
            // A question's run may flip a switch, which must not change the list under the user's finger.
            let flipped = if self.played().is_some() { list.flipped() } else { flipped };
            list.update(&plan, flipped);
            // A link or a reload can open with a question's run.
            let is_other = earlier.replace(Arc::clone(&plan)).is_none_or(|it| it.steps != plan.steps);
            let played = if is_other { self.page.read(|model| list.show_played(model)) } else { None };
            self.show(list);
            if let Some(question) = played {
                self.opened.set(question.key.clone());
                dom::when_settled(move || self.page.change(|model| review::adopt(model, &question)));
            }
        });
    }

    fn row(self, question: RwSignal<Question>) -> El {
        let Self { page, plan, opened, .. } = self;
        let key = question.with_untracked(|it| it.key.clone());
        let is_opened = Memo::new(move || opened.with(|it| *it == key));
        let status =
            Memo::new(move || plan.get().map_or(Status::Open, |plan| question.with(|it| it.status(&plan))));
        let play = move |click: web_sys::MouseEvent| {
            // The first tap moves the list, so the second of a double tap would land on another question.
            if double_tap::is_second(&click) {
                return;
            }
            let question = question.get_untracked();
            page.act(|model| review::play(model, &question));
            opened.set(question.key);
            dom::when_settled(|| {
                // In a narrow window, the open list pushes the diagram out of view. The last part matters most.
                for part in [".finding-advice", ".lab-stage", ".finding[aria-expanded=true]"] {
                    if let Ok(Some(part)) = document().query_selector(part) {
                        dom::reveal(part);
                    }
                }
            });
        };
        let answer = move || self.answer_text(question, status.get());
        let opener = el("button")
            .class("finding")
            .attr("type", "button")
            .on("click", play)
            .flag_by("aria-expanded", move || is_opened.get())
            .child(el("b").text_by(move || question.with(|it| it.title.clone())))
            .text(" ")
            .child(el("span").class("finding-answer").text_by(answer));
        el("li")
            .attr_by("data-status", move || Some(status.get().id().to_owned()))
            .child(opener)
            .shows_if(move || is_opened.get(), move || vec![self.details(question, status)])
    }

    fn answer_text(self, question: RwSignal<Question>, status: Status) -> String {
        self.plan.get().and_then(|plan| question.with(|it| it.answer_text(status, &plan))).unwrap_or_default()
    }

    /// Builds the answers, the usual fix and the lesson of an opened question.
    fn details(self, question: RwSignal<Question>, status: Memo<Status>) -> El {
        let page = self.page;
        let answers = Status::ANSWERS.map(|answer| {
            let choose = move |click: web_sys::MouseEvent| {
                // The second of a double tap would withdraw the answer, or give one that was not meant.
                if !double_tap::is_second(&click) {
                    let new = if untrack(|| status.get()) == answer { Status::Open } else { answer };
                    page.act(|model| review::answer(model, &question.get_untracked(), new));
                }
            };
            el("button")
                .attr("type", "button")
                .on("click", choose)
                .flag_by("aria-pressed", move || status.get() == answer)
                .text_by(move || self.answer_text(question, answer))
        });
        let answers = el("div")
            .class("finding-answers")
            .attrs(&[("role", "group"), ("aria-label", say!("review.answers"))])
            .children(answers);
        let kind = question.with_untracked(|it| it.kind);
        let has_run = move || question.with(Question::has_run);
        let lesson = address::link(page.is_embedded, &format!("#{}/{FIRST_STEP}", kind.lesson()));
        let fix = el("p")
            .text(&say!("review.fix", fix = kind.fix()))
            .text(" ")
            .child(lesson.text(say!("review.lesson")));
        let no_run = el("p").text_by(move || question.with(|it| it.text.clone()));
        el("div")
            .class("finding-advice")
            .children([answers, fix.has_by("hidden", move || !has_run()), no_run.has_by("hidden", has_run)])
            .maybe((kind == Kind::HappensTwice).then(|| defence(page, question)))
    }
}

/// Builds the button that turns duplicate detection on and off while the run of `question` is open.
fn defence(page: Page, question: RwSignal<Question>) -> El {
    let is_shown = page.slow_part(move |model| question.with(|it| review::is_shown(model, it)));
    let is_detecting = page.part(|model| model.settings().dials.get(DEDUPLICATE_DIAL) == Some(&1));
    let toggle =
        move || page.send(Msg::Dial(DEDUPLICATE_DIAL.to_owned(), (!is_detecting.get_untracked()).into()));
    button("", toggle).has_by("hidden", move || !is_shown.get()).text_by(move || {
        if is_detecting.get() { say!("review.try-without") } else { say!("review.try") }.to_owned()
    })
}
