//! The view in which a practice problem is solved: caption, picture and buttons. The Practice screen and
//! lessons both use it.

use std::rc::Rc;

use lightcone_analysis::practice::{Answer, Kind, Problem, Property, Task};
use lightcone_app::editor::{Editor, Stamps};
use lightcone_app::practice::{Attempt, Feedback};
use lightcone_diagram::event_diagram::{EventDiagram, Target};
use lightcone_formats::notation::source::{from_run, to_run};

use super::{sheet, stamps, unfinished};
use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::split::{SplitPoint, split};
use crate::kit::versions::SavedText;
use crate::kit::words::say;
use crate::screens::draw::editor;
use crate::screens::draw::surface::{Behaviour, Surface, put};

/// A callback that receives each graded answer and whether it is correct. It is not called for incomplete
/// answers.
pub(crate) type OnChecked = Rc<dyn Fn(&Answer, bool)>;

/// The configuration of a practice problem that is embedded in a lesson step.
pub(crate) struct Embedded {
    pub problem: Problem,
    /// A previously saved answer, if any, which is shown already graded.
    pub answer: Option<Answer>,
    /// The storage name for the unfinished answer, or `None` to not save it.
    pub name: Option<String>,
    pub offers_key: bool,
    pub on_checked: OnChecked,
}

/// Builds the view of a practice problem for a lesson step.
pub(crate) fn view(embedded: Embedded) -> El {
    let Embedded { problem, answer, name, offers_key, on_checked } = embedded;
    let (attempt, saved) = match (answer, name) {
        (None, Some(name)) => {
            let (attempt, saved) = unfinished::resume(problem, &name);
            follow(move || {
                // The step's evidence holds a right answer from here on.
                if attempt.with(Attempt::verdict) == Some(true) {
                    saved.forget();
                }
            });
            (attempt, Some(saved))
        }
        (answer, _) => {
            let mut attempt = Attempt::new(problem);
            if let Some(answer) = answer {
                attempt.restore(answer);
                attempt.check();
            }
            (RwSignal::new(attempt), None)
        }
    };
    board(attempt, saved, offers_key, Some(on_checked), None)
}

/// Builds a read-only view of a problem with its solution.
pub(crate) fn solved(problem: Problem, caption: &str) -> El {
    let says = match problem.key() {
        Answer::Stamps(_) => String::new(),
        Answer::Run(_) => problem.instruction(),
        _ => [problem.instruction(), say!("problem-step.key", key = problem.key_text())].join(" "),
    };
    let mut attempt = Attempt::new(problem);
    attempt.toggle(Feedback::Key);
    let attempt = RwSignal::new(attempt);
    let caption = el("p").class("problem-caption").attr("role", "status").child(el("b").text(caption));
    let check: Rc<dyn Fn()> = Rc::new(|| ());
    el("div").class("problem is-sibling").child(caption.text(" ").text(&says)).child(picture(attempt, &check))
}

/// Builds the interactive view of a problem. `onward` is appended to its button bar. If `on_checked` is
/// `None`, as in an exam, it offers no grading or hints.
pub(super) fn board(
    attempt: RwSignal<Attempt>,
    saved: Option<SavedText>,
    offers_key: bool,
    on_checked: Option<OnChecked>,
    onward: Option<El>,
) -> El {
    let is_marking = on_checked.is_some();
    let check: Rc<dyn Fn()> = Rc::new(move || {
        let Some(on_checked) = &on_checked else { return };
        attempt.update(Attempt::check);
        let marked = attempt.get_untracked();
        if let Some(is_right) = marked.verdict() {
            on_checked(&marked.answer, is_right);
        }
    });
    let Attempt { problem, answer, .. } = attempt.get_untracked();
    let verdict = move || attempt.with(Attempt::verdict);
    let caption = el("p")
        .class("problem-caption")
        .attr("role", "status")
        .text_by(move || attempt.with(Attempt::caption));
    let board = el("div")
        .class("problem")
        .class_by("is-right", move || verdict() == Some(true))
        .class_by("is-wrong", move || verdict() == Some(false))
        .child(caption);
    let source = RwSignal::new(String::new());
    let board = match (&problem.task, &answer) {
        (Task::Construct(property), Answer::Run(run)) => {
            source.set(from_run(run));
            let (shows_key, check) =
                (move || attempt.with(|attempt| attempt.feedback == Feedback::Key), check.clone());
            let property = *property;
            let editor =
                move || vec![drawing(attempt, source, property, is_marking).has_by("hidden", shows_key)];
            board
                .shows_if(|| SplitPoint::Draw.request(), editor)
                .shows_if(shows_key, move || vec![picture(attempt, &check)])
        }
        _ => board.child(picture(attempt, &check)),
    };
    let (kind, hint) = (problem.kind(), Feedback::Note(problem.hint().to_owned()));
    let clear = move || {
        let text = attempt.with_untracked(|it| it.answer.to_text());
        let is_permitted = match saved {
            _ if text == problem.blank().to_text() => true,
            Some(saved) => permit(Replacement::ClearAnswer(&saved.key(), &text)),
            // Outside an exam, this is a copy of an answer that has been marked and stored.
            None => is_marking || permit(Replacement::ClearExamAnswer),
        };
        if !is_permitted {
            return;
        }
        attempt.set(Attempt::new(problem.clone()));
        source.set(from_run(&problem.run));
    };
    // A phone has space for only one of Clear and Undo. The editor has its own Undo.
    let take_back = if matches!(answer, Answer::Stamps(_) | Answer::Run(_)) {
        button("", clear).text(say!("practice.clear"))
    } else {
        button("", move || attempt.update(Attempt::undo))
            .has_by("disabled", move || !attempt.with(Attempt::can_undo))
            .text(say!("practice.undo"))
    };
    let actions = el("div")
        .class("problem-actions")
        .maybe(is_marking.then(|| {
            button("", move || check())
                .class_by("primary", move || verdict() != Some(true))
                .text(say!("practice.check"))
        }))
        .maybe(is_marking.then(|| toggle(attempt, hint).text(say!("practice.hint"))))
        .maybe(offers_key.then(|| toggle(attempt, Feedback::Key).text(say!("practice.answer"))))
        .child(take_back)
        .maybe(onward);
    let show = move |text: String| {
        let Some(answer) = attempt.with_untracked(|it| it.problem.read_answer(&text)) else { return };
        if let Answer::Run(run) = &answer {
            source.set(from_run(run));
        }
        attempt.update(|it| it.set_answer(answer));
    };
    let mut bar = el("div").class("problem-bar");
    if let Some(saved) = saved {
        bar = bar.shows(saved.view(Rc::new(show)));
    }
    board.child(bar.maybe(questions(attempt, kind)).child(actions))
}

fn toggle(attempt: RwSignal<Attempt>, feedback: Feedback) -> El {
    let own = feedback.clone();
    button("", move || attempt.update(|attempt| attempt.toggle(own.clone())))
        .flag_by("aria-pressed", move || attempt.with(|attempt| attempt.feedback == feedback))
}

/// Builds the buttons for a problem's yes/no questions, or returns `None` if it has none.
fn questions(attempt: RwSignal<Attempt>, kind: Kind) -> Option<El> {
    let choice = |question: usize, verdict: bool, name: &str| {
        button("", move || attempt.update(|attempt| attempt.judge(question, verdict)))
            .flag_by("aria-pressed", move || {
                attempt.with(|attempt| attempt.judged(question) == Some(verdict))
            })
            .text(name)
    };
    let group = |name: &str| el("div").attrs(&[("role", "group"), ("aria-label", name)]);
    let order = |(question, title): (usize, &str)| {
        let choices =
            [choice(question, true, say!("practice.yes")), choice(question, false, say!("practice.no"))];
        group(title).child(el("b").text(title)).children(choices)
    };
    let groups = match kind {
        Kind::Cut => {
            let choices = [
                choice(0, true, say!("practice.consistent")),
                choice(0, false, say!("practice.inconsistent")),
            ];
            vec![
                group(say!("practice.given-cut"))
                    .child(el("b").text(say!("practice.given-cut")))
                    .children(choices),
            ]
        }
        _ => {
            let unasked = usize::from(attempt.with_untracked(|attempt| attempt.problem.is_untimed()));
            kind.questions()?.into_iter().enumerate().skip(unasked).map(order).collect()
        }
    };
    Some(el("div").class("problem-questions").children(groups))
}

fn picture(attempt: RwSignal<Attempt>, check: &Rc<dyn Fn()>) -> El {
    if !attempt.with_untracked(|attempt| attempt.problem.kind().has_figure()) {
        return sheet::view(attempt);
    }
    let surface = Surface::new(Behaviour {
        figure: Box::new(move || attempt.with(Attempt::figure)),
        can_drag: Box::new(move |from| attempt.with_untracked(|attempt| attempt.can_drag(from))),
        downward_width: Box::new(|_| None),
        on_gesture: Box::new(move |gesture| attempt.update(|attempt| attempt.apply(gesture))),
    });
    let frame = surface.view([
        stamps::fields(attempt, surface, check),
        stamps::working(attempt, surface),
        mistake_anchor(attempt, surface),
        el("span")
            .class("visually-hidden")
            .attr("aria-live", "polite")
            .text_by(move || attempt.with(Attempt::selection)),
    ]);
    // Make the container as tall as the figure, so that no event is hidden below its edge.
    let (size, own) = (dom::size_of(&frame), frame.clone());
    follow(move || {
        let (width, _) = size.get();
        if width > 0.0 {
            let min = attempt.with_untracked(|attempt| attempt.min_height(width.floor()));
            dom::set_style(own.raw(), "--least", &format!("{}px", min + 1.0));
        }
    });
    frame
}

/// Builds an invisible element that scrolls the location of each new mistake into view.
fn mistake_anchor(attempt: RwSignal<Attempt>, surface: Surface) -> El {
    let spot = el("div").class("problem-spot");
    let event = Memo::new(move || {
        attempt.with(|attempt| {
            attempt.mistake().and_then(|mistake| mistake.events.first().or(mistake.evidence.first()).copied())
        })
    });
    let own = spot.clone();
    follow(move || {
        let layout = untrack(|| surface.layout());
        let at = event.get().zip(layout).and_then(|(event, layout)| layout.anchor(Target::Event(event)));
        put(&own, at.unwrap_or_default());
        if at.is_some() {
            dom::reveal(own.raw().clone());
        }
    });
    spot
}

/// Builds the diagram editor in which the learner draws a run that has `property`. If `has_aids` is true, the
/// editor can show timestamps and an event's causal past and future.
fn drawing(attempt: RwSignal<Attempt>, source: RwSignal<String>, property: Property, has_aids: bool) -> El {
    // Skip the initial source, because setting it again would clear the grading of a saved answer.
    let mut known = source.get_untracked();
    follow(move || {
        let now = source.get();
        if now != known
            && let Ok(run) = to_run(&now)
        {
            attempt.update(|attempt| attempt.set_answer(Answer::Run(run)));
        }
        known = now;
    });
    let stamps = match property.topic() {
        Kind::Lamport => Stamps::Lamport,
        Kind::Vector => Stamps::Vector,
        _ => Stamps::None,
    };
    let decorate = move |figure: &mut EventDiagram| attempt.with(|attempt| attempt.show_marking(figure));
    loaded_editor(source, has_aids.then_some(stamps), Box::new(decorate))
}

type Decorate = Box<dyn Fn(&mut EventDiagram)>;

split! { draw:
    /// Builds Draw's editor, which has aids only if it is given `stamps`.
    fn loaded_editor(source: RwSignal<String>, stamps: Option<Stamps>, decorate: Decorate) -> El {
        let first = source.get_untracked();
        let editor = match stamps {
            Some(stamps) => Editor::new(&first, stamps),
            None => Editor::unaided(&first),
        };
        editor::embedded(source, editor, decorate)
    }
}
