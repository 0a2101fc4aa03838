//! An exercise's task and code field, and the switch between a link's code and the learner's own.

use lightcone_app::exercise::{CodeOrigin, Editor};
use web_sys::MouseEvent;

use super::OpenExercise;
use crate::kit::code_field::{self, CodeField};
use crate::kit::dom;
use crate::kit::el::{El, button, el, follow, with_inline_code};
use crate::kit::prelude::*;
use crate::kit::words::say;

/// The media query for windows that have room for either the task or a usable editor. `write.css` has the same.
const NARROW: &str = "(width < 1000px) or (height < 600px)";

/// The name of the macro that marks a gap in the starter code.
const GAP_MACRO: &str = "todo";

impl OpenExercise {
    /// Builds the two buttons that switch the editor between the code from a shared link and the learner's
    /// own code, and the offer to adopt the former.
    pub(super) fn choice(self) -> El {
        let one = |which: CodeOrigin, words: &str| {
            let show = move || self.change(&|editor, _| editor.show(which));
            button("chip", show).flag_by("aria-pressed", move || self.origin.get() == which).text(words)
        };
        let mine = one(CodeOrigin::Mine, say!("write.mine"));
        let focused = mine.clone();
        let adopt = button("link", move || {
            self.change(&Editor::adopt);
            focused.focus();
        });
        let offer = el("span")
            .class("muted small")
            .has_by("hidden", move || self.origin.get() == CodeOrigin::Mine)
            .text(say!("write.not-counted"))
            .text(" ")
            .child(adopt.text(say!("write.adopt")));
        el("div").class("row").children([one(CodeOrigin::Linked, say!("write.linked")), mine, offer])
    }

    /// Builds the paragraph that describes the exercise's task.
    pub(super) fn task(self) -> El {
        el("p").shows(move || {
            self.task.with(|task| task.as_ref().map_or_else(Vec::new, |task| with_inline_code(&task.task)))
        })
    }

    /// Builds the button that folds and unfolds the task in a narrow window.
    pub(super) fn task_toggle(self) -> El {
        button("link task-toggle", move || self.is_task_folded.update(|is_folded| *is_folded = !*is_folded))
            .flag_by("aria-expanded", move || !self.is_task_folded.get())
            .text(say!("write.task"))
    }

    /// Gives the editor the task's room, because the learner has started to work in it.
    fn fold_task(self) {
        if dom::matches(NARROW) && !self.is_task_folded.get_untracked() {
            self.is_task_folded.set(true);
            if let Some(dialog) = dom::by_id("write") {
                dialog.set_scroll_top(0);
            }
        }
    }

    pub(super) fn code_field(self) -> El {
        let editor = CodeField {
            text: self.text,
            mistakes: Box::new(move || self.status.with(|status| Vec::from_iter(status.mistake().cloned()))),
            marked: Box::new(Vec::new),
            is_read_only: false,
            on_input: Box::new(move |text| {
                self.fold_task();
                self.change(&|editor, storage| editor.edit(text.clone(), storage));
            }),
            on_run: Box::new(move || self.judge_now()),
        }
        .view()
        .attr("data-exercise", "")
        // Folding on focus would move the code before the tap has placed the caret.
        .on("click", move |_: MouseEvent| self.fold_task());
        let own = editor.clone();
        follow(move || {
            // The task arrives together with the code. Later edits must not scroll the editor.
            self.task.track();
            let fields = self.text.with_untracked(|text| struct_lines(text));
            if dom::matches(NARROW) && !fields.is_empty() {
                // There is no room for both the fields and the first gap, and the task refers to the fields.
                code_field::scroll_to_lines(&own, fields);
            } else if let Some(line) = self.text.with_untracked(|text| first_gap(text)) {
                // The line above the gap is usually the function's signature.
                code_field::scroll_to_lines(&own, vec![line - 1, line]);
            }
        });
        editor
    }
}

/// Returns the one-based number of the first line that still has a gap, ignoring line comments.
fn first_gap(text: &str) -> Option<u32> {
    let call = format!("{GAP_MACRO}!");
    let has_gap = |line: &str| line.split("//").next().is_some_and(|code| code.contains(&call));
    u32::try_from(text.lines().position(has_gap)? + 1).ok()
}

/// Returns the one-based numbers of the lines that declare the structs, with their fields.
fn struct_lines(text: &str) -> Vec<u32> {
    let (mut lines, mut is_inside) = (Vec::new(), false);
    for (number, line) in (1..).zip(text.lines()) {
        is_inside = line.starts_with("struct ") || is_inside && !line.starts_with('}');
        if is_inside {
            lines.push(number);
        }
    }
    lines
}
