//! The text panel of a lesson step: a question with its answer choices, and afterwards the explanation of the
//! run.

use lightcone_app::badge::Badge;
use lightcone_app::explanation::{Explanation, Summary};
use lightcone_app::screen::{self, Outcome, StepView};
use lightcone_app::{Dialog, LessonMsg, Msg, Phase, open_question, pacing};
use lightcone_course::lesson::sanitize::with_units_joined;
use lightcone_course::lesson::syllabus::ENDING;
use lightcone_course::lesson::{DRAWS, Task};
use lightcone_diagram::{Theme, Tone};

use super::{ballot, challenge, explanation, hints, matrix, onward, orders, terms};
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, interpreter};
use crate::session::code::{exercise, sandbox};
use crate::session::lab::switches;
use crate::session::page::Page;

/// Builds the text panel of the current lesson step.
pub(super) fn step(page: Page) -> El {
    // In the Lab, the surrounding panel already has this label.
    let around = match page.is_guided.get_untracked() {
        true => el("section").class("say").attr("aria-label", say!("lesson.name")),
        false => el("div").class("say"),
    };
    // An iframe opened from a link to an exact state shows only what happened at that point.
    if page.is_embedded && !page.opened_from.get_untracked().is_empty() {
        let status = page.spoken_part(lightcone_app::Model::status);
        let title = page.read(|model| model.title().to_owned());
        return around
            .child(el("h1").text(&title))
            .child(el("p").class("prose").text_by(move || status.get()));
    }
    let (views, around) = (Views::of(page), around.attr("data-cue", say!("lesson.below")));
    with_foot(page, views, terms::with_tooltip(around), with_inputs(page, views, text_section(page, views)))
}

/// Builds the question and its text, which go above the stage in the one-column layout.
pub(super) fn above_stage(page: Page) -> El {
    let around = el("section").class("say is-above").attr("aria-label", say!("lesson.name"));
    terms::with_tooltip(around).child(text_section(page, Views::of(page)))
}

/// Builds the answers, controls and navigation, which go below the stage in the one-column layout.
pub(super) fn below_stage(page: Page) -> El {
    let views = Views::of(page);
    let inputs = with_inputs(page, views, el("div").class("step"));
    let around = el("div").class("say is-below").attr("data-cue", say!("lesson.below"));
    with_foot(page, views, terms::with_tooltip_id(around, "term-meaning-below"), inputs)
}

#[derive(Clone, Copy)]
struct Views {
    whole: Memo<Option<StepView>>,
    /// The step's display data, excluding which answer is selected. Views that track this are not rebuilt
    /// when an answer is selected, so they keep typed text and the focus.
    shown: Memo<Option<StepView>>,
}

impl Views {
    fn of(page: Page) -> Self {
        let whole = page.part(screen::step);
        let shown =
            Memo::new(move || whole.with(|view| view.clone().map(|view| StepView { chosen: None, ..view })));
        Self { whole, shown }
    }
}

/// Builds the text of a lesson step. It shows the question at first, and the explanation once the learner has
/// answered.
fn text_section(page: Page, Views { shown, .. }: Views) -> El {
    // Lectures and embedded pages have no hand-in.
    let uncounted =
        page.part(move |model| model.why_uncounted().filter(|_| !page.is_embedded && !page.is_lecture()));
    let step = el("div")
        .class("step")
        .shows(move || shown.get().map_or_else(|| waiting(page), |step| heading_and_prose(page, &step)))
        .shows(move || uncounted.get().iter().map(|why| el("p").class("muted small").text(why)).collect());
    scroll_to_what_is_new(page, &step);
    // Answering removes the answer buttons, so a keyboard user would lose the focus.
    let answered = page.part(|model| model.guide().chosen.filter(|_| model.guide().phase == Phase::Answered));
    follow(move || {
        if answered.get().is_some() {
            dom::when_settled(|| {
                if document().active_element().is_none_or(|at| at.local_name() == "body") {
                    focus_heading();
                }
            });
        }
    });
    step
}

/// Appends the step's interactive parts to `step`: controls, hints and answer buttons.
fn with_inputs(page: Page, Views { whole: view, shown }: Views, step: El) -> El {
    // Do not rebuild the controls when the text changes, because the user may be operating them.
    let flips = page.part(|model| screen::flips(model).len());
    let controls = Memo::new(move || {
        view.with(|view| view.as_ref().map(|view| (view.step, flips.get(), view.controls.clone())))
    });
    let place = page.part(|model| (model.has_lesson(), model.lesson_id(), model.guide().step));
    let hints = move || {
        place.with(|_| ());
        untrack(|| {
            challenge::conditions(page)
                .into_iter()
                .chain(hints::hints(page))
                .chain(crate::session::lesson::ways::of_step(page))
                .chain(challenge::offer(page))
                .collect()
        })
    };
    let has_badges = page.part(lightcone_app::tap_loses);
    step.shows_if(move || has_badges.get(), || vec![badge_key()])
        .child(score(page))
        .shows(move || controls.get().map(|(_, _, names)| step_controls(page, &names)).unwrap_or_default())
        .shows(move || shown.get().and_then(|step| summary_fold(page, &step)).into_iter().collect())
        .shows(hints)
        // The Lab's lesson panel places the search and the quiz itself.
        .maybe(page.is_guided.get_untracked().then(|| orders::search(page)))
        .maybe(page.is_guided.get_untracked().then(|| crate::session::lesson::quiz::quiz(page)))
        .shows(move || shown.get().map(|step| offers(page, &step, view)).unwrap_or_default())
        .shows(super::points::at_end(page))
}

/// Builds the legend for the badges on messages. It is hidden from screen readers, because each message
/// describes its own badge.
fn badge_key() -> El {
    let entry = |(badge, says): (Badge, &str)| el("span").attr("data-sign", badge.sign()).text(says);
    let entries = [(Badge::Lose, say!("stage.key-lose")), (Badge::BringBack, say!("stage.key-bring-back"))];
    el("p").class("badge-key").attr("aria-hidden", "true").children(entries.map(entry))
}

/// Appends `step`, its program editor and the navigation footer to `around`.
fn with_foot(page: Page, Views { shown, .. }: Views, around: El, step: El) -> El {
    around
        .child(step)
        .shows(sandbox::of_step(page))
        .shows(move || shown.get().iter().map(|step| onward::step_footer(page, step)).collect())
}

/// Installs an effect that scrolls new step content to its beginning, wherever the user had scrolled to.
fn scroll_to_what_is_new(page: Page, step: &El) {
    let place = page.part(|model| {
        let guide = model.guide();
        (model.lesson_id(), guide.step, guide.phase, guide.chosen.is_some())
    });
    let own = step.raw().clone();
    let mut before = None;
    follow(move || {
        let (lesson, step, phase, is_chosen) = place.get();
        let is_new = before.replace((lesson, step)) != Some((lesson, step));
        let own = own.clone();
        let focused = document().active_element();
        let is_won_by_button = phase != Phase::Asked && focused.is_some_and(|it| it.tag_name() == "BUTTON");
        // Scrolling forces a layout, so wait until all updates are done.
        dom::when_settled(move || {
            own.set_scroll_top(0);
            // On a phone the window itself scrolls. It must not move when the step is answered by dragging a
            // dial.
            if page.is_guided.get_untracked()
                && (is_new || is_chosen || is_won_by_button || phase == Phase::Playing)
            {
                let top = if phase == Phase::Playing && !is_new { scroll_for_stage() } else { None };
                window().scroll_to_with_x_and_y(0.0, top.unwrap_or(0.0));
            }
        });
    });
}

/// Returns the scroll position at which the stage's bottom edge is just above the Back and Next buttons.
fn scroll_for_stage() -> Option<f64> {
    let bounds = |selector| Some(document().query_selector(selector).ok()??.get_bounding_client_rect());
    let free = window().inner_height().ok()?.as_f64()? - bounds(".is-below .step-ways")?.height();
    Some(window().scroll_y().ok()? + bounds(".guided-stage")?.bottom() - free)
}

/// Builds a step's empty heading. It takes the focus if the link or button that led here is gone.
pub(super) fn new_heading() -> El {
    dom::when_focus_is_lost(|lost, _| match lost.matches(".of-message") {
        // The picture restores the focus of its messages once they have stopped moving.
        Ok(true) => None,
        _ => dom::by_id("step-heading"),
    });
    el("h1").attrs(&[("id", "step-heading"), ("tabindex", "-1")])
}

pub(super) fn focus_heading() {
    if let Some(heading) = dom::by_id("step-heading") {
        dom::focus(&heading);
    }
}

/// Builds the score of a learner who is playing the role of the network, with a button to share it.
pub(crate) fn score(page: Page) -> El {
    let score = page.slow_part(screen::score);
    el("div").class("score").shows(move || {
        let Some(score) = score.get() else { return Vec::new() };
        let says = el("p").attr("role", "status").text(&score);
        vec![says, button("quiet", move || page.open(Dialog::Share)).text(say!("play.score"))]
    })
}

/// Builds the placeholder for a lesson that is still loading or has failed to load.
fn waiting(page: Page) -> Vec<El> {
    let heading = el("h1").text(&page.read(|model| super::term(model).to_owned()));
    match page.lesson_failed.get() {
        Some(why) => {
            // Without its text, a task has no simulation of its own to show.
            let is_task = page.read(|model| model.lesson_id().starts_with(lightcone_app::task_link::PREFIX));
            let lab =
                (!is_task).then(|| button("", move || super::show(page, false)).text(say!("lesson.to-lab")));
            let again = move || {
                interpreter::forget_failure();
                super::reload(page);
            };
            let ways = el("div").class("row").child(button("", again).text(say!("write.again"))).maybe(lab);
            vec![heading, el("p").text(&say!("lesson.failed", why)), ways]
        }
        None => vec![heading, el("p").class("muted").text(say!("lesson.loading"))],
    }
}

/// Builds the step's heading and text, with the feedback once it has been answered.
fn heading_and_prose(page: Page, step: &StepView) -> Vec<El> {
    let heading = new_heading().html(&with_units_joined(&step.heading));
    let has_result =
        step.phase == Phase::Answered && page.read(|model| !matches!(model.guide().task(), Task::Text));
    let prose = |class, html: &str| (!html.is_empty()).then(|| terms::prose(page, class, html.to_owned()));
    let explained = page.read(|model| Explanation::of_step(model, step));
    let feedback = explained.feedback.clone();
    let (text, key_idea) = match Summary::of(&step.text) {
        Some(summary) => {
            let is_ending = page.read(|model| model.guide().is_ending());
            let text = prose(if is_ending { "prose moral" } else { "prose" }, summary.prose);
            (text, Some(explanation::key_idea(page, summary)))
        }
        None if has_result => (explanation::of_step(page, step, explained), None),
        None => (prose("prose", &step.text), None),
    };
    let outcome = outcome(page, step, &feedback).or_else(|| {
        let is_goal = page.read(|model| model.guide().task().is_goal());
        (is_goal && step.phase == Phase::Answered || page.read(lightcone_app::Model::has_solved_search))
            .then(|| el("p").class("reached").text(say!("lesson.reached")))
    });
    [
        Some(crumb(page)),
        super::path::cast(page),
        Some(heading),
        ballot::result(page, step),
        outcome,
        text,
        key_idea,
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Builds the line above the heading: the lesson's topic, and whether an answer would count as the first try.
fn crumb(page: Page) -> El {
    let note = page.part(open_question::note);
    let is_final_test = page.read(|model| model.lesson_id() == ENDING.id);
    // The final test's note names the lesson itself.
    let is_named = move || is_final_test && note.get().is_some();
    let topic = el("span").class("topic-name").text(&page.read(|model| super::term(model).to_owned()));
    el("p")
        .class("crumb")
        .class_by("has-note", move || note.get().is_some())
        .child(topic.has_by("hidden", is_named))
        .shows(move || Vec::from_iter(note.get().map(|note| el("span").class("first-try").text(note))))
}

/// Builds a summary's collapsed assumptions and sources. In the one-column layout, they go below the picture.
fn summary_fold(page: Page, step: &StepView) -> Option<El> {
    let fold = Summary::of(&step.text)?.fold;
    (!fold.is_empty()).then(|| terms::prose(page, "prose", fold.to_owned()))
}

/// Builds the verdict on the learner's answer: what they chose, whether it was correct and, if not, the
/// `feedback` on it and the correct answer.
fn outcome(page: Page, step: &StepView, feedback: &str) -> Option<El> {
    // A lecture marks the correct answer in its list of answers instead.
    let right = page.read(lightcone_app::right_answer).filter(|_| !page.is_lecture());
    let right = right.map(|html| ["<span class=\"right-answer\">", &html, "</span>"].concat());
    let Some(Outcome { said, is_right, verdict, .. }) = &step.outcome else {
        return right.map(|html| terms::prose(page, "said is-right", html));
    };
    let said = said.strip_circumfix(['"', '“'], ['"', '”']).unwrap_or(said);
    let said = said.replace('“', "‘").replace('”', "’");
    let said = say!("lesson.said", what = said.trim_end_matches('.'));
    let right = right.unwrap_or_default();
    let html = format!("{said} <b>{verdict}</b> <div class=\"run-in\">{feedback}</div> {right}");
    Some(terms::prose(page, if *is_right { "said is-right" } else { "said" }, html))
}

/// Builds the elements that follow a step's text: the answer buttons, and a button that opens the step's
/// exercise if it has one.
fn offers(page: Page, step: &StepView, view: Memo<Option<StepView>>) -> Vec<El> {
    let exercise = step.exercise.clone().map(|id| {
        let draws = id == DRAWS;
        let open = move || if draws { page.host.open_draw(None) } else { exercise::open(page, &id) };
        let says = if draws { say!("figure.open") } else { say!("write.open-this") };
        let class = if super::path::is_on_path(page) { "link" } else { "primary" };
        el("div").class("row").child(button(class, open).text(says))
    });
    std::iter::once(answers(page, step, view)).chain(exercise).collect()
}

/// Builds the answer buttons, each of which runs the step, or a single run button if the step has no
/// question.
fn answers(page: Page, step: &StepView, view: Memo<Option<StepView>>) -> El {
    let commit = move || page.send(Msg::Guide(LessonMsg::Commit));
    let is_pending = page.part(pacing::is_question_pending);
    let choice = |(nth, html): (usize, &String)| {
        // Until the picture is ready, a tap only completes it.
        let answer = move || {
            if page.read(pacing::is_question_pending) {
                page.change(pacing::finish_playback);
            } else {
                page.send(Msg::Guide(LessonMsg::Choose(nth)));
                commit();
            }
        };
        once(button("answer", answer))
            .attr_by("aria-disabled", move || is_pending.get().then(|| "true".to_owned()))
            .attr("value", &nth.to_string())
            .class_by("is-chosen", move || {
                view.with(|view| view.as_ref().and_then(|it| it.chosen)) == Some(nth)
            })
            .has_by("disabled", move || {
                view.with(|view| view.as_ref().is_none_or(|view| view.phase == Phase::Playing))
            })
            .child(el("span").html(html))
    };
    let group = (!step.choices.is_empty()).then(|| {
        let group = el("fieldset").attr("aria-labelledby", "step-heading");
        let numbered = step.choices.iter().enumerate().collect();
        let buttons = page.read(|model| screen::in_display_order(model, numbered)).into_iter().map(choice);
        match matrix::of_step(page) {
            Some(headings) => group.child(matrix::table(&headings, buttons)),
            None => group.children(buttons),
        }
    });
    let placed = matrix::result(page, step);
    // Once the step is done, Next is the main button.
    let class = if step.next.is_some() { "" } else { "primary" };
    let run = step.button.as_ref().map(|name| el("div").class("row").child(button(class, commit).text(name)));
    el("div").class("answers").maybe(group).maybe(ballot::picks(page, step)).maybe(placed).maybe(run)
}

/// Builds a lesson step's controls and their feedback. The controls are the dials or switches in `names` (at
/// most two), or the switches for the assumptions that the step teaches.
fn step_controls(page: Page, names: &[String]) -> Vec<El> {
    let rows: Vec<El> = names.iter().filter_map(|name| switches::named_control(page, name)).collect();
    let controls = (!rows.is_empty()).then(|| el("div").class("controls").children(rows));
    let miss = page.part(pacing::feedback);
    let says = move || miss.with(|miss| (!miss.is_empty()).then(|| el("p").html(miss)).into_iter().collect());
    let says = el("div").class("miss").attr("aria-live", "polite").shows(says);
    // An invisible copy of the feedback reserves its room, so that the picture does not shrink when it appears.
    let expected = page.part(pacing::expected_feedback);
    let says = says.attr_by("data-expected", move || Some(expected.get()).filter(|text| !text.is_empty()));
    // The Lab shows the caveat in its status line, and the lesson's own feedback takes precedence.
    let caveat = page.part(|model| {
        if model.caveat.is_empty() && screen::is_told_of_another_run(model) {
            return say!("lesson.changed").to_owned();
        }
        let is_said = model.guide().is_shown && screen::miss(model).is_empty();
        if is_said { model.caveat.clone() } else { String::new() }
    });
    let caveat = el("p").class("caveat").text_by(move || caveat.get());
    controls.into_iter().chain(flips(page)).chain([says, caveat]).collect()
}

/// Builds the assumption switches that a step teaches, each with a description of its effect while broken.
fn flips(page: Page) -> Option<El> {
    let all = page.part(screen::flips);
    let count = all.with_untracked(Vec::len);
    let coloured = move |id: &str, part: El| {
        let tone = page.read(|model| Tone::of_fault(&model.engine().setup().faults, id));
        dom::set_style(part.raw(), "--lost", Theme::Page.colour(tone));
        part
    };
    let one = |index: usize| {
        let (id, name) = all.with_untracked(|all| (all[index].id, all[index].name));
        let is_held = move || all.with(|all| all.get(index).is_none_or(|row| row.is_held));
        let flip = move || page.send(Msg::Assume(id.to_owned(), !untrack(is_held)));
        let says = Memo::new(move || all.with(|all| all.get(index).map(|row| row.says.clone())));
        let says =
            move || says.get().iter().filter(|it| !it.is_empty()).map(|it| el("div").html(it)).collect();
        let told = el("div").class("let-in-told").attr("aria-live", "polite").shows(says);
        let was_tried = std::cell::Cell::new(false);
        let is_tried = move || {
            was_tried.set(!is_held() || was_tried.get());
            was_tried.get()
        };
        [
            coloured(id, switches::switch(name, is_held, flip).class_by("is-tried", is_tried)),
            coloured(id, told),
        ]
    };
    (count > 0).then(|| el("div").class("flips").children((0..count).flat_map(one)))
}
