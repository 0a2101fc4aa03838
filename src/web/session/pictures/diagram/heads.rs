//! The two rows of controls above the Lab's diagram.

use lightcone_app::screen::{self, Inspector};
use lightcone_app::{Axis, Model, Msg, PageMsg, Panel, Selection, ViewAs};
use lightcone_diagram::View;
use lightcone_words::translate;

use super::{Diagram, cutting, lanes, search};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;

impl Diagram {
    /// Builds the first toolbar: the title, the axis selector, and the search, cut, lanes and table buttons.
    pub(super) fn head(self) -> El {
        let axis = self.page.part(|model| (drawn_axis(model), model.view.view_as != ViewAs::Outside));
        let is_timeless = self.page.part(|model| model.trace().is_timeless());
        let segment = |(value, name): (Axis, &'static str)| {
            let input = el("input")
                .attrs(&[("type", "radio"), ("name", "axis")])
                .prop_if("checked", move || axis.get().0 == value)
                // A node cannot observe true time.
                .has_by("disabled", move || axis.get().1 && value == Axis::TrueTime)
                .on("change", move |_: web_sys::Event| self.page.send(Msg::Axis(value)));
            let label = move || match value {
                Axis::TrueTime if is_timeless.get() => say!("diagram.axis-order").to_owned(),
                _ => translate(name).to_owned(),
            };
            el("label").child(input).child(el("span").text_by(label))
        };
        let axes = el("fieldset").class("segments").attr("aria-label", say!("diagram.horizontal-axis"));
        let table = button("chip", move || self.page.arrange(PageMsg::Toggle(Panel::Table)))
            .attr("title", say!("diagram.picture-or-table-key"))
            .flag_by("aria-pressed", move || self.page.is_table.get());
        let chips = el("div")
            .class("chips")
            .child(axes.children(Axis::ALL.map(segment)))
            .child(el("span").class("divider"))
            .child(search::opener())
            .child(cutting::opener())
            .child(lanes::opener())
            .child(table.text(say!("diagram.table")));
        // The titles have similar widths, because a longer one would push the buttons onto another row.
        let title = move || match self.page.is_measures.get() {
            true => say!("diagram.measures").to_owned(),
            false => say!("lab.view-diagram").to_owned(),
        };
        el("div").class("pane-head").child(el("h2").text_by(title)).child(chips)
    }

    /// Builds the second toolbar: the selected event with the sizes of its causal past and future, and the
    /// zoom controls.
    pub(super) fn second_head(self) -> El {
        let selected = self.page.slow_part(|model| {
            if !matches!(model.view.selection, Selection::Event(_)) {
                return None;
            }
            match screen::inspector(model) {
                Inspector::Event(event) => Some((event.name, event.cones)),
                Inspector::Empty(_) | Inspector::Message(_) | Inspector::Node(_) => None,
            }
        });
        let says = el("span").class("muted").shows(move || match selected.get() {
            None => vec![el("span").text(say!("diagram.choose-an-event-to"))],
            Some((name, (past, future, concurrent))) => {
                let counts = format!(" · {}", say!("diagram.counts", past, future, concurrent));
                vec![
                    el("span").text(say!("diagram.selected")).text(" "),
                    el("b").class("mono").text(&name),
                    el("span").text(&counts),
                ]
            }
        });
        let follows = button("chip", move || self.flip_following())
            .attr("title", say!("diagram.stay-with-the-present"))
            .flag_by("aria-pressed", move || self.is_following.get());
        let zoom = |name: &str, title: &str, sign: &str, factor: f64| {
            button("chip icon", move || self.zoom(factor))
                .attrs(&[("aria-label", name), ("title", title)])
                .text(sign)
        };
        let ways = el("div")
            .class("chips zoom-bar")
            .has_by("hidden", move || self.page.is_table.get() || self.page.is_measures.get())
            .child(zoom(say!("diagram.zoom-out"), say!("diagram.zoom-out-key"), "−", 2.0))
            .child(zoom(say!("diagram.zoom-in"), say!("diagram.zoom-in-key"), "+", 0.5))
            .child(
                button("chip", move || self.fit())
                    .attr("title", say!("diagram.show-the-whole-run-key"))
                    .text(say!("diagram.fit")),
            )
            .child(follows.text(say!("diagram.follow")));
        let measures = button("chip", move || self.page.arrange(PageMsg::Toggle(Panel::Measures)))
            .attr("title", say!("diagram.measures-key"))
            .flag_by("aria-pressed", move || self.page.is_measures.get());
        el("div")
            .class("pane-head second")
            .child(says)
            .child(ways)
            .child(measures.text(say!("diagram.measures")))
    }
}

/// Returns the axis that is actually drawn. A node cannot observe true time, so its view uses wall clocks
/// instead.
fn drawn_axis(model: &Model) -> Axis {
    let view = View { axis: model.view.axis, view_as: model.view.view_as, ..View::new(1.0, 1.0) };
    view.drawn_axis()
}
