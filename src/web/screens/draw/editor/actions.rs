//! The action menu beside the editor's selection, and its text field for a name or label.

use lightcone_app::editor::{Action, Editor};
use lightcone_diagram::event_diagram::Target;
use lightcone_diagram::shape::Point;
use web_sys::{Event, HtmlInputElement, KeyboardEvent};

use super::Editing;
use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::screens::draw::surface::put;

/// Distance from the selection to the menu's centre, in pixels. It is large enough to clear the lane's
/// timestamps.
const DISTANCE: f64 = 80.0;

impl Editing {
    pub(super) fn actions(self) -> El {
        let titled =
            |editor: &Editor| Vec::from_iter(editor.actions().iter().map(|&it| (it, editor.title(it))));
        let actions = Memo::new(move || self.editor.with(titled));
        let item = move |&(action, title): &(Action, &str)| {
            button("", move || self.begin(action)).attr("aria-keyshortcuts", action.keys()[0]).text(title)
        };
        let menu = el("div")
            .class("draw-actions")
            .attrs(&[("role", "group"), ("aria-label", say!("figure.selection"))])
            .has_by("hidden", move || actions.get().is_empty())
            .shows(move || match self.text_action.get() {
                Some(action) => vec![self.field(action)],
                None => actions.get().iter().map(item).collect(),
            });
        let own = menu.clone();
        follow(move || put(&own, self.menu_point().unwrap_or_default()));
        menu
    }

    /// Returns the menu's position: below the selection, or above it near the bottom edge. It leaves an
    /// arrow's ends uncovered, because they can be dragged.
    fn menu_point(self) -> Option<Point> {
        let (target, layout) = (self.editor.with(Editor::selected)?, self.surface.layout()?);
        let at = layout.anchor(target)?;
        let course = match target {
            Target::Arrow(arrow) => layout.course(layout.figure.arrows.get(arrow)?),
            _ => [at; 3],
        };
        let [below, above] = [DISTANCE, -DISTANCE].map(|by| {
            let covered = course.iter().find(|end| (end.y - at.y - by).abs() < 0.6 * DISTANCE);
            covered.unwrap_or(&at).y + by
        });
        let margin = 0.3 * DISTANCE;
        let y = if below + margin > layout.size().1 { above.max(margin) } else { below };
        Some(Point::new(self.surface.clamp_to_visible(at.x, 280.0), y))
    }

    pub(super) fn begin(self, action: Action) {
        if self.editor.with_untracked(|editor| editor.text(action).is_some()) {
            self.text_action.set(Some(action));
        } else if let Some(from) = self.editor.try_update(|editor| editor.pick_up(action)).flatten() {
            self.surface.pick_up(from);
        } else {
            self.editor.update(|editor| _ = editor.act(action, ""));
            self.surface.focus();
        }
    }

    fn field(self, action: Action) -> El {
        let text = self.editor.with_untracked(|editor| editor.text(action).unwrap_or_default().to_owned());
        let field = el("input").attrs(&[
            ("type", "text"),
            ("value", &text),
            ("aria-label", self.editor.with_untracked(|editor| editor.title(action))),
            ("maxlength", "80"),
            ("autocapitalize", "off"),
            ("autocomplete", "off"),
            ("enterkeyhint", "done"),
        ]);
        let Some(input) = field.cast::<HtmlInputElement>() else { return field };
        let own = input.clone();
        queue_microtask(move || {
            dom::focus(&own);
            own.select();
        });
        // The field stays open if the name is rejected.
        let commit = move || {
            let is_open = self.text_action.try_get_untracked().flatten().is_some();
            let is_done =
                is_open && self.editor.try_update(|editor| editor.act(action, &input.value())) == Some(true);
            if is_done {
                self.text_action.set(None);
            }
            is_done
        };
        let on_blur = commit.clone();
        field.on("blur", move |_: Event| _ = on_blur()).on("keydown", move |event: KeyboardEvent| {
            event.stop_propagation();
            if !dom::is_composing(&event) && (event.key() == "Escape" || event.key() == "Enter" && commit()) {
                event.prevent_default();
                self.text_action.set(None);
                self.surface.focus();
            }
        })
    }
}
