//! The inspector's view of a node: its status, memory, disk, timers and log, and the actions that the user
//! can apply to it.
//!
//! Must not depend on the node's program.

use lightcone_app::lab::protocol::edits::When;
use lightcone_app::screen::{Belief, Inspector, NodeView};
use lightcone_app::subject::Subject;
use lightcone_app::{Msg, Sight, ViewAs};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, NodeStatus};

use super::{section, values};
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::pictures::menus::{Menus, Prompt};

/// Builds the inspector's view of the selected node.
pub(super) fn of_node(page: Page, menus: Menus, node: NodeId, part: Memo<Inspector>) -> Vec<El> {
    let Some(first) = part.with_untracked(|part| node_of(part).cloned()) else { return Vec::new() };
    let status = Memo::new(move || part.with(|part| node_of(part).map(|node| node.status)));
    let title = el("h2")
        .class("inspector-title")
        .child(el("span").class("mono").text(&first.name))
        .text(&format!(" · {}", first.what));
    vec![
        title,
        action_buttons(page, menus, node, &first.name, status),
        part_of(say!("node.now"), part, |node| node.now.clone(), |now| values(&now)),
        part_of(
            say!("node.what-the-attacker-has"),
            part,
            |node| node.learned.clone(),
            |says| sentences(&says),
        ),
        beliefs(page, part),
        part_of(
            say!("node.memory-lost-in-a"),
            part,
            |node| node.memory.iter().cloned().collect(),
            |memory| text(&memory),
        ),
        part_of(
            say!("node.disk-kept-in-a"),
            part,
            |node| node.disk.clone(),
            |disk| {
                let entry = |(key, bytes): &(String, usize)| match *bytes {
                    1 => say!("node.disk-entry-one-byte", key),
                    _ => say!("node.disk-entry", key, bytes),
                };
                text(&disk.iter().map(entry).collect::<Vec<_>>())
            },
        ),
        part_of(
            say!("node.timers"),
            part,
            |node| node.timers.clone(),
            |timers| text(&timers.iter().map(|(name, left)| say!("node.in", name, left)).collect::<Vec<_>>()),
        ),
        part_of(say!("node.log"), part, |node| node.log.clone(), |log| lines(&log)),
    ]
}

fn node_of(part: &Inspector) -> Option<&NodeView> {
    match part {
        Inspector::Node(node) => Some(node),
        Inspector::Empty(_) | Inspector::Event(_) | Inspector::Message(_) => None,
    }
}

fn part_of<T>(
    heading: &str,
    part: Memo<Inspector>,
    select: fn(&NodeView) -> Vec<T>,
    show: fn(Vec<T>) -> El,
) -> El
where
    T: Clone + PartialEq + Send + Sync + 'static,
{
    let rows = Memo::new(move || part.with(|part| node_of(part).map(select).unwrap_or_default()));
    section(heading.to_owned(), move || rows.get(), show)
}

/// Builds a table that compares the node's beliefs with the truth. From a node's perspective, the truth is
/// hidden until the user asks for it.
fn beliefs(page: Page, part: Memo<Inspector>) -> El {
    let is_asked = RwSignal::new(false);
    let is_outside = page.part(|model| model.view.view_as == ViewAs::Outside);
    let shows = move || is_outside.get() || is_asked.get();
    let rows = Memo::new(move || {
        part.with(|part| node_of(part).map(|node| node.beliefs.clone()).unwrap_or_default())
    });
    el("div").shows(move || {
        let is_told = shows();
        let row = |belief: &Belief| {
            let so = is_told.then(|| el("td").text(&belief.so));
            el("tr")
                .child(el("th").attr("scope", "row").text(&belief.about))
                .child(el("td").text(&belief.believes))
                .maybe(so)
        };
        let head = |name: &str| el("th").attr("scope", "col").text(name);
        let heads = el("tr").child(head(say!("node.of"))).child(head(say!("node.it-can-believe")));
        let heads = heads.maybe(is_told.then(|| head(say!("node.what-is-so"))));
        let table = el("table")
            .class("beliefs")
            .child(el("thead").child(heads))
            .child(el("tbody").children(rows.get().iter().map(row)));
        let ask = button("", move || is_asked.update(|is_asked| *is_asked = !*is_asked))
            .flag_by("aria-pressed", move || is_asked.get())
            .text(say!("node.show-what-is-so"));
        let ask = (!is_outside.get()).then_some(ask);
        vec![el("h3").text(say!("node.what-it-believes-beside")), table].into_iter().chain(ask).collect()
    })
}

fn text(lines: &[String]) -> El {
    el("pre").class("decoded").text(&lines.join("\n"))
}

fn sentences(lines: &[String]) -> El {
    el("ul").class("learned").children(lines.iter().map(|line| el("li").text(line)))
}

/// Builds a list of a node's log lines, newest first. Each entry of `log` is a formatted time and a text.
fn lines(log: &[(String, String)]) -> El {
    let line =
        |(time, text): &(String, String)| el("li").child(el("time").text(time)).child(el("span").text(text));
    el("ol").class("log").children(log.iter().rev().map(line))
}

/// Builds the node's action buttons. Opposite actions, such as crash and restart, share a button so that it
/// keeps the focus.
fn action_buttons(
    page: Page,
    menus: Menus,
    node: NodeId,
    name: &str,
    status: Memo<Option<NodeStatus>>,
) -> El {
    let view_as = button("", move || page.send(Msg::ViewAs(ViewAs::Node(node, Sight::Saw))))
        .text(&say!("node.view-as", name));
    if page.read(|model| !Subject::of(model).can_run()) {
        return el("div").class("row").child(view_as);
    }
    let is = move |wanted: NodeStatus| status.get() == Some(wanted);
    let either = |is_so: bool, yes: &str, no: &str| if is_so { yes } else { no }.to_owned();
    let crash = button("", move || {
        page.send(Msg::Act(if is(NodeStatus::Down) { Act::Restart(node) } else { Act::Crash(node) }));
    });
    let pause = button("", move || {
        page.send(Msg::Act(if is(NodeStatus::Paused) { Act::Resume(node) } else { Act::Pause(node) }));
    });
    el("div")
        .class("row")
        .child(button("", move || page.send(Msg::StepNode(node))).text(say!("node.step-this-node")))
        .child(crash.text_by(move || either(is(NodeStatus::Down), say!("node.restart"), say!("node.crash"))))
        .child(
            pause
                .text_by(move || either(is(NodeStatus::Paused), say!("node.resume"), say!("node.pause")))
                .has_by("disabled", move || is(NodeStatus::Down)),
        )
        .child(
            button("", move || menus.ask(Prompt::Clock(node, When::Now))).text(say!("node.set-clock-dialog")),
        )
        .child(view_as)
}
