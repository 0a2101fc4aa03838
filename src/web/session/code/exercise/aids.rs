//! The aids of an exercise: its hints, its solution, and the buttons that restore other versions of the code.

use lightcone_app::exercise::{Editor, address};
use web_sys::MouseEvent;

use super::{Browser, OpenExercise, name};
use crate::kit::el::{El, button, el, with_inline_code};
use crate::kit::icons::{CLOSE, icon_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, double_tap, storage};
use crate::session::browser::routes::project_item;
use crate::session::code::project;

/// The element ID of the button that reveals the hints and the solution.
const HINT_BUTTON: &str = "write-hint";

impl OpenExercise {
    /// Builds the buttons and the note below the editor.
    pub(super) fn aids(self) -> El {
        el("div")
            .class("aids")
            .child(self.buttons().maybe(project_item(&self.id()).map(|_| project::button())))
            .shows_if(move || self.is_confirming.get() && self.is_at_stake(), move || self.confirmation())
            .child(el("p").class("muted small").children(with_inline_code(say!("write.known"))))
    }

    /// Builds the list of the hints revealed so far, with a button that closes it.
    pub(super) fn hints(self) -> El {
        let one = |(index, hint): (usize, &String)| {
            el("p")
                .child(el("b").text(&say!("write.hint-number", n = index + 1)))
                .children(with_inline_code(&format!(" {hint}")))
        };
        let shown = move || {
            let hints =
                self.task.with(|task| task.as_ref().map(|task| task.hints.clone())).unwrap_or_default();
            hints.iter().take(self.hints.get()).enumerate().map(one).collect()
        };
        let warning = || vec![el("p").class("solution-costs").text(say!("write.solution-costs"))];
        let is_next = move || !self.has_more_hints() && self.is_at_stake();
        let list =
            el("div").class("hints").attr("aria-live", "polite").shows(shown).shows_if(is_next, warning);
        let close = move || {
            self.are_hints_closed.set(true);
            focus_hint_button();
        };
        let label = say!("write.hide-hints");
        el("div")
            .class("hint-panel")
            .has_by("hidden", move || self.are_hints_closed.get())
            .child(list)
            .shows_if(
                move || self.hints.get() > 0,
                move || vec![icon_button("icon quiet", label, label, CLOSE, close)],
            )
    }

    fn has_more_hints(self) -> bool {
        self.task.with(|task| task.as_ref().is_none_or(|task| self.hints.get() < task.hints.len()))
    }

    /// Returns whether revealing the solution would cost the learner the credit for this exercise.
    fn is_at_stake(self) -> bool {
        self.page.solved.track();
        self.editor.with_untracked(|editor| editor.is_at_stake(&Browser(self.saved)))
    }

    /// Builds the button that reveals the next hint and finally the solution. It is a single button so that
    /// it keeps focus.
    fn hint_button(self) -> El {
        let show = move |click: MouseEvent| {
            if self.are_hints_closed.get_untracked() {
                self.are_hints_closed.set(false);
            } else if untrack(|| self.has_more_hints()) {
                self.hints.update(|hints| *hints += usize::from(self.task.with_untracked(Option::is_some)));
            } else if untrack(|| self.is_at_stake()) {
                self.hint_tap.note(&click);
                self.is_confirming.set(true);
            } else if !double_tap::is_repeat(&click) {
                self.show_solution();
            }
        };
        let words = move || match (self.has_more_hints(), self.hints.get()) {
            _ if self.are_hints_closed.get() => say!("write.show-hints"),
            (true, 0) => say!("write.hint"),
            (true, _) => say!("write.another-hint"),
            (false, _) => say!("write.solution"),
        };
        button("", || {}).attr("id", HINT_BUTTON).on("click", show).text_by(move || words().to_owned())
    }

    /// Builds the question that the learner must confirm before a solution costs them the credit.
    fn confirmation(self) -> Vec<El> {
        let answer = move |class: &str, name: &str, is_yes: bool| {
            let close = move |click: MouseEvent| {
                // The button may have appeared under the pointer between the two clicks of a double click.
                if double_tap::is_repeat(&click) || self.hint_tap.is_repeated_by(&click) {
                    return;
                }
                self.is_confirming.set(false);
                focus_hint_button();
                if is_yes {
                    self.show_solution();
                }
            };
            button(class, || {}).on("click", close).text(name)
        };
        let cancel = answer("primary", say!("write.keep-trying"), false);
        let focused = cancel.clone();
        dom::when_settled(move || focused.focus());
        let question = say!("write.solution-asks");
        let answers = [cancel, answer("", say!("write.solution-confirm"), true)];
        let group = el("div").class("solution-asks").attrs(&[("role", "group"), ("aria-label", question)]);
        vec![group.child(el("p").text(question)).child(el("div").class("row").children(answers))]
    }

    fn show_solution(self) {
        self.change(&Editor::show_solution);
        self.hints.notify();
    }

    fn has_passing_version(self) -> bool {
        storage::track_results();
        self.editor.with(|editor| editor.passing_version(&Browser(self.saved)).is_some())
    }

    fn restore_passing_version(self) {
        self.change(&Editor::restore_passing_version);
        focus_hint_button();
    }

    fn buttons(self) -> El {
        let start_over = move || self.change(&Editor::start_over);
        let undo = move || self.change(&Editor::undo);
        let share = move || {
            let id = self.id();
            self.page.host.share(name(&id), address::link(&id, &self.text.get_untracked()));
        };
        let given = move || self.task.with(|task| task.as_ref().map(|task| task.given.clone()));
        el("div")
            .class("row")
            .child(self.hint_button())
            .child(
                button("quiet", start_over)
                    .has_by("disabled", move || self.text.with(|text| Some(text) == given().as_ref()))
                    .text(say!("write.over")),
            )
            .shows_if(
                move || self.editor.with(|editor| editor.previous(&Browser(self.saved)).is_some()),
                move || vec![double_tap::once(button("quiet", undo)).text(say!("write.back"))],
            )
            .shows_if(
                move || self.has_passing_version(),
                move || {
                    // *Restore my code* appears in this button's place.
                    let restore = double_tap::once(button("quiet", move || self.restore_passing_version()));
                    vec![restore.text(say!("write.passing"))]
                },
            )
            .child(button("quiet", share).text(say!("write.share")))
    }
}

fn focus_hint_button() {
    if let Some(button) = dom::by_id(HINT_BUTTON) {
        dom::focus(&button);
    }
}
