//! The inspector, which shows the details of the selected event, message or node.
//!
//! Each part updates separately, so that a button keeps the focus while the run plays. Must not depend on how
//! the details are computed.

mod message;
mod node;

use lightcone_app::screen::{self, Cause, EventView, Inspector, StampRow};
use lightcone_app::subject::Subject;
use lightcone_app::{Msg, Selection, Until, ViewAs, ViewMsg};
use lightcone_engine::base::EventId;

use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::pictures::menus::Menus;

/// Builds the inspector's details tab.
pub(crate) fn inspector(page: Page, menus: Menus) -> El {
    let part = page.slow_part(screen::inspector);
    // Rebuild everything only when the selection or the observer changes.
    let frame = Memo::new(move || {
        let nothing = part.with(|part| match part {
            Inspector::Empty(says) => Some(says.clone()),
            Inspector::Event(_) | Inspector::Message(_) | Inspector::Node(_) => None,
        });
        page.read(|model| (model.view.selection, model.view.view_as, nothing))
    });
    el("div").class("inspector-body").shows(move || {
        let (selection, view_as, nothing) = frame.get();
        if let Some(says) = nothing {
            return vec![el("p").class("empty").text(&says)];
        }
        match selection {
            Selection::Event(event) => of_event(page, event, view_as, part),
            Selection::Message(_) => message::of_message(part),
            Selection::Node(node) => node::of_node(page, menus, node, part),
            Selection::Nothing => Vec::new(),
        }
    })
}

fn of_event(page: Page, event: EventId, view_as: ViewAs, part: Memo<Inspector>) -> Vec<El> {
    let Some(first) = part.with_untracked(|part| event_of(part).cloned()) else { return Vec::new() };
    let (kind, node, name) = page.read(|model| {
        let node = model.trace().node(event);
        (model.trace().kind(event), node, model.shown_name(node).to_owned())
    });
    let until = Until::Event(Some(kind), Some(node));
    let actions = el("div").class("row");
    let actions = if page.read(|model| !Subject::of(model).can_run()) {
        actions.child(button("", move || page.reveal(event)).text(say!("inspector.show-in-the-diagram")))
    } else {
        actions.child(button("", move || page.send(Msg::GoTo(event))).text(say!("inspector.go-here"))).child(
            button("", move || page.send(Msg::Until(until.clone())))
                .text(say!("inspector.run-until-like-this")),
        )
    };
    let actions = actions.child(
        button("", move || page.send(Msg::Look(ViewMsg::Second(Some(event)))))
            .attr("title", say!("inspector.hold-this-event-and"))
            .text(say!("inspector.compare-with-another")),
    );
    let mut parts = vec![
        title(&first, &name),
        actions,
        event_comparison(page),
        causes(page, say!("inspector.caused-by"), say!("inspector.nothing-it-is-the"), part, |event| {
            &event.causes
        }),
        causes(page, say!("inspector.leads-to"), say!("inspector.nothing-yet"), part, |event| &event.effects),
        readings(view_as, &name, part),
        stamps(page, part),
        message::of_event(part),
    ];
    if let Some(line) = &first.line {
        parts.insert(1, el("p").class("muted small").text(line));
    }
    parts
}

pub(crate) fn event_of(part: &Inspector) -> Option<&EventView> {
    match part {
        Inspector::Event(event) => Some(event),
        Inspector::Empty(_) | Inspector::Message(_) | Inspector::Node(_) => None,
    }
}

/// Builds the heading with the event's name and description, without repeating the node's name.
fn title(event: &EventView, node: &str) -> El {
    let rest = match event.sentence.strip_prefix(node).and_then(|rest| rest.strip_prefix(' ')) {
        Some(rest) => format!(" {rest}"),
        None => format!(": {}", event.sentence),
    };
    el("h2").class("inspector-title").child(el("span").class("mono").text(&event.name)).text(&rest)
}

/// Builds the section that compares a second event with the selected one, with the chain of events that
/// proves their relation.
fn event_comparison(page: Page) -> El {
    let part = page.slow_part(screen::second);
    el("div").shows(move || {
        let Some(second) = part.get() else { return Vec::new() };
        let step = |cause: &Cause| {
            let event = cause.event;
            let link = button("link mono", move || page.send(Msg::Select(Selection::Event(event))));
            el("li").child(link.text(&cause.name)).child(el("span").class("muted").text(&cause.how))
        };
        let away = button("", move || page.send(Msg::Look(ViewMsg::Second(None))));
        vec![
            el("h3").text(&say!("inspector.held-against", name = second.name)),
            el("p").text(&second.says),
            el("ol").class("causes").children(second.chain.iter().map(step)),
            el("div").class("row").child(away.text(say!("inspector.let-it-go"))),
        ]
    })
}

/// Builds a list of links to events, each with its relation to the selected event.
fn causes(
    page: Page,
    heading: &str,
    none: &'static str,
    part: Memo<Inspector>,
    select: fn(&EventView) -> &Vec<Cause>,
) -> El {
    let all = Memo::new(move || part.with(|part| event_of(part).map(select).cloned().unwrap_or_default()));
    let one = move |cause: RwSignal<Cause>| {
        let event = cause.with_untracked(|cause| cause.event);
        let link = button("link mono", move || page.send(Msg::Select(Selection::Event(event))));
        el("li")
            .child(link.text_by(move || cause.with(|cause| cause.name.clone())))
            .child(el("span").class("muted").text_by(move || cause.with(|cause| cause.how.clone())))
    };
    el("div")
        .class("is-tool")
        .child(el("h3").text(heading))
        .shows_if(move || all.with(Vec::is_empty), move || vec![el("p").class("muted small").text(none)])
        .child(el("ul").class("causes").has_by("hidden", move || all.with(Vec::is_empty)).each(
            move || all.get(),
            |cause| cause.event,
            one,
        ))
}

fn readings(view_as: ViewAs, node: &str, part: Memo<Inspector>) -> El {
    let heading = match view_as {
        ViewAs::Outside => say!("inspector.readings-at", node),
        ViewAs::Node(..) => say!("inspector.readings-of-s-clock", node),
    };
    let rows = Memo::new(move || {
        part.with(|part| event_of(part).map(|event| event.readings.clone()).unwrap_or_default())
    });
    section(heading, move || rows.get(), |rows| values(&rows))
}

fn stamps(page: Page, part: Memo<Inspector>) -> El {
    let rows = Memo::new(move || {
        part.with(|part| event_of(part).map(|event| event.stamps.clone()).unwrap_or_default())
    });
    let step = move |cause: &Cause| {
        let event = cause.event;
        let link = button("link mono", move || page.send(Msg::Select(Selection::Event(event))));
        el("li").child(link.text(&cause.name)).child(el("span").class("muted").text(&cause.how))
    };
    let from = move |row: &StampRow| {
        let list = || el("ul").class("causes").children(row.from.iter().map(step));
        (!row.from.is_empty()).then(|| el("dd").class("how").child(list()))
    };
    let row = move |row: &StampRow| {
        el("div")
            .child(el("dt").text(row.clock))
            .child(el("dd").text(&row.stamp))
            .child(el("dd").class("how").text(&row.how))
            .maybe(from(row))
    };
    section(
        say!("inspector.stamps-and-how-each").to_owned(),
        move || rows.get(),
        move |rows| el("dl").class("stamps").children(rows.iter().map(row)),
    )
}

/// Builds a section with a heading and content. The section is empty while `rows` returns nothing.
pub(crate) fn section<T>(
    heading: String,
    rows: impl Fn() -> Vec<T> + 'static,
    show: impl Fn(Vec<T>) -> El + 'static,
) -> El
where
    T: 'static,
{
    el("div").shows(move || {
        let rows = rows();
        if rows.is_empty() { Vec::new() } else { vec![el("h3").text(&heading), show(rows)] }
    })
}

/// Builds a description list from name and value pairs.
pub(crate) fn values(rows: &[(&'static str, String)]) -> El {
    let row =
        |(name, value): &(&'static str, String)| [el("dt").text(name), el("dd").class("mono").text(value)];
    el("dl").class("values").children(rows.iter().flat_map(row))
}
