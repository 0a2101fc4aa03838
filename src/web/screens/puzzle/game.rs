//! A board beside its rules, its program, and after a win the bug's name and the cures.

use lightcone_app::puzzle::{Game, GameMsg, Phase, Stamps, Trial};
use lightcone_course::lesson::puzzle::{Cure, Rule};
use web_sys::Event;

use super::{Table, stage};
use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::address;
use crate::shell::host::{Host, Request};

/// Where text and board stand in one column.
const NARROW: &str = "(max-width: 900px)";

/// Fills a heading with a puzzle's goal, given as HTML, or with that of the cure that is being played.
pub fn goal(heading: El, table: Table, given: String) -> El {
    let goal = table.part(move |game| game.goal().unwrap_or(&given).to_owned());
    heading.prop_by("innerHTML", move || goal.get())
}

/// The whole game below a heading. `text` is a lesson's HTML, and `onward` the button that leaves a solved puzzle.
///
/// With that button the game is one of the ladder, where the bug's name is folded until a cure has had its verdict.
pub fn view(host: Host, table: Table, head: El, text: &str, onward: Option<El>) -> El {
    let has_program = RwSignal::new(false);
    let is_won = table.part(|game| game.won().is_some());
    let is_begun = table.part(|game| game.phase() == Phase::Playing && !game.board().columns().is_empty());
    let is_folded = onward.is_some();
    let ending = move || match bug(table) {
        Some(bug) if is_folded => vec![cures(table), folded(table, bug)],
        bug => bug.into_iter().chain([cures(table)]).collect(),
    };

    let introduction = el("div").class("game-prose").html(text).has_by("hidden", move || is_won.get());
    let text = el("div")
        .class("game-text")
        .attrs(&[("tabindex", "0"), ("role", "region"), ("aria-label", say!("puzzles.about"))])
        .shows_if(move || has_program.get(), move || vec![program(table)])
        .child(introduction)
        .shows_if(move || is_won.get(), ending)
        .child(el("h2").text(say!("puzzles.rules")).has_by("hidden", move || !is_won.get()))
        .child(rules(table));
    follow_subject(table, &text, has_program);
    let text = with_cues(table, text, has_program);
    let stage = stage::view(table, onward);
    // A frame or a lecture has no page that could scroll.
    let has_page = !host.is_embedded && !host.is_lecture() && !crate::kit::frame::is_framed();
    let is_ending = table.part(move |game| {
        has_page && game.won().is_some() && (game.phase() == Phase::Replay || game.board().harm().is_some())
    });
    follow_ending(table, &stage, is_ending);
    let side = el("div").class("game-side").children([head, text, more(host, table, has_program)]);
    el("div")
        .class("game")
        .class_by("has-program", move || has_program.get())
        .class_by("is-begun", move || is_begun.get())
        .class_by("is-won", move || is_won.get())
        .class_by("is-ending", move || is_ending.get())
        .children([side, stage])
}

/// In one column, brings the board into sight from its caption whenever an ending or a replay begins or ends.
fn follow_ending(table: Table, stage: &El, is_ending: Memo<bool>) {
    let (stage, mut was_ending) = (stage.raw().clone(), false);
    let state = table.part(|game| (game.cure(), game.is_running()));
    follow(move || {
        state.get();
        let is_ending = is_ending.get();
        if (std::mem::replace(&mut was_ending, is_ending) || is_ending) && dom::matches(NARROW) {
            let top = if is_ending { stage.first_element_child() } else { stage.parent_element() };
            dom::reveal(stage.clone());
            top.into_iter().for_each(dom::reveal);
        }
    });
}

/// Marks the ends of a scrolling text behind which there is more.
fn with_cues(table: Table, text: El, has_program: RwSignal<bool>) -> El {
    let (own, size, hidden) = (text.raw().clone(), dom::size_of(&text), RwSignal::new((false, false)));
    let measure = move || {
        let above = f64::from(own.scroll_top());
        let below = f64::from(own.scroll_height() - own.client_height()) - above;
        hidden.try_set((above > 8.0, below > 12.0));
    };
    let on_scroll = measure.clone();
    follow(move || {
        table.get(|_| (size.get(), has_program.get()));
        dom::when_settled(measure.clone());
    });
    text.attr("data-more", say!("puzzles.more-text"))
        .class_by("has-above", move || hidden.get().0)
        .class_by("has-below", move || hidden.get().1)
        .on("scroll", move |_: Event| on_scroll())
}

/// Keeps in sight what the game is about: the rule or line that ran, the bug's name, or a cure's verdict.
fn follow_subject(table: Table, text: &El, has_program: RwSignal<bool>) {
    let text = text.raw().clone();
    let subject = table.part(|game| {
        let is_over = game.board().harm().is_some();
        let has_moves = !game.board().columns().is_empty();
        // Each is brought into sight in turn.
        let selectors: &[&str] = match game.cure() {
            None if is_over => &[".game-bug, .game-cures"],
            Some(cure) if game.trial(cure).is_some() && !game.can_hint() => &[".game-cure.is-current"],
            None if !has_moves => &[".game-prose"],
            _ => &[".game-rules", ".is-changed", ".is-lit"],
        };
        (selectors, game.cure(), game.board().columns().len())
    });
    let lines = Memo::new(move || table.shown.with(|shown| shown.lines.clone()));
    follow(move || {
        lines.with(|_| ());
        let (text, selectors) =
            (text.clone(), if has_program.get() { &[".is-lit"] } else { subject.get().0 });
        dom::when_settled(move || {
            for subject in selectors.iter().filter_map(|selector| text.query_selector(selector).ok()?) {
                dom::reveal_within(".game-text", &subject);
            }
        });
    });
}

fn rules(table: Table) -> El {
    let rules = table.part(|game| game.version().map(|version| version.rules.clone()).unwrap_or_default());
    el("ul").class("game-rules").attr("aria-label", say!("puzzles.rules")).shows(move || {
        let rule = |(nth, rule): (usize, Rule)| {
            let is_lit = move || table.shown.with(|shown| shown.rules.contains(&nth));
            el("li")
                .class(if rule.is_changed { "is-changed" } else { "" })
                .class_by("is-lit", is_lit)
                .flag_by("aria-current", is_lit)
                .maybe(rule.is_changed.then(|| el("b").text(say!("puzzles.cure")).text(" ")))
                .child(el("span").html(&rule.sentence))
        };
        rules.get().into_iter().enumerate().map(rule).collect()
    })
}

fn program(table: Table) -> El {
    let text = table.part(|game| game.board().run().program().unwrap_or_default().to_owned());
    el("pre").class("game-program").shows(move || {
        let line = |(number, line): (u32, &str)| {
            let has_run = move || table.shown.with(|shown| shown.lines.contains(&number));
            let own = el("code").class_by("is-lit", has_run).text(line.trim_start()).text("\n");
            dom::set_style(own.raw(), "--depth", &(line.len() - line.trim_start().len()).to_string());
            own
        };
        text.with(|text| (1..).zip(text.lines()).map(line).collect())
    })
}

fn bug(table: Table) -> Option<El> {
    let spec = table.read(|game| game.spec().cloned())?;
    let name = (!spec.result.is_empty()).then(|| el("h2").html(&spec.result));
    Some(el("div").class("game-bug").maybe(name).child(el("div").class("game-prose").html(&spec.answer)))
}

/// The bug's name and prose would give the cure away.
fn folded(table: Table, bug: El) -> El {
    let is_open = table.part(|game| {
        let cures = game.spec().map_or(0, |spec| spec.cures.len());
        cures == 0 || (0..cures).any(|cure| game.trial(cure).is_some())
    });
    el("details")
        .class("game-fold")
        .attr_by("open", move || is_open.get().then(String::new))
        .children([el("summary").text(say!("puzzles.bug-name")), bug])
}

fn cures(table: Table) -> El {
    let all = table.read(|game| game.spec().map(|spec| spec.cures.clone()).unwrap_or_default());
    let cure = |(nth, cure): (usize, &Cure)| {
        let trial = table.part(move |game| game.trial(nth).cloned());
        let verdict = move || match trial.get() {
            None => "",
            Some(Trial::SameOrder) => say!("puzzles.same-order"),
            Some(Trial::Open) => say!("puzzles.open"),
            Some(Trial::OtherOrder) => say!("puzzles.other-order"),
            Some(Trial::LongRun) => say!("puzzles.long-run"),
            Some(Trial::Holds(_)) => say!("puzzles.holds"),
            Some(Trial::Unproven(_)) => say!("puzzles.unproven"),
        };
        let reason = table.part(move |game| game.reason(nth).unwrap_or_default().to_owned());
        let is_current = move || table.get(Game::cure) == Some(nth);
        let choose = button("", move || table.send(GameMsg::Cure(nth))).flag_by("aria-pressed", is_current);
        let told = el("p")
            .child(el("b").text_by(move || verdict().to_owned()))
            .text(" ")
            .child(el("span").prop_by("innerHTML", move || reason.get()));
        el("li")
            .class("game-cure")
            .class_by("is-current", is_current)
            .class_by("is-tried", move || trial.with(Option::is_some))
            .class_by("is-sound", move || trial.with(|trial| matches!(trial, Some(Trial::Holds(_)))))
            .children([
                choose.html(&cure.sentence),
                told.has_by("hidden", move || trial.with(Option::is_none)),
            ])
    };
    let heading = (!all.is_empty()).then(|| el("h2").text(say!("puzzles.which-cure")));
    el("div").class("game-cures").maybe(heading).child(el("ul").children(all.iter().enumerate().map(cure)))
}

/// The program, the healthy run, the Lab and the stamps.
fn more(host: Host, table: Table, has_program: RwSignal<bool>) -> El {
    let is_cure = move || table.get(Game::cure).is_some();
    // One button, so that it keeps the focus.
    let back =
        button("link", move || table.send(if untrack(is_cure) { GameMsg::Given } else { GameMsg::Watch }))
            .text_by(move || {
                if is_cure() { say!("puzzles.no-cure") } else { say!("puzzles.healthy") }.to_owned()
            })
            .has_by("hidden", move || !is_cure() && !table.get(Game::has_healthy_run));
    let to_lab = move || {
        let fragment = table.read(Game::link).write();
        if host.is_embedded {
            let _ = window().open_with_url(&(address::base() + &fragment));
        } else {
            host.request(Request::LinkInLab(fragment));
        }
    };
    if table.is_in_lesson() {
        let text = move || if has_program.get() { say!("puzzles.rules") } else { say!("puzzles.program") };
        let items = move || {
            let mut items =
                vec![Item::new(text(), move || has_program.update(|has| *has = !*has)), Item::Line];
            items.extend(all_stamps().map(|(stamps, name)| Item::Choose {
                name: name.to_owned(),
                is_chosen: Box::new(move || table.get(Game::stamps) == stamps),
                then: Box::new(move || table.send(GameMsg::Stamps(stamps))),
            }));
            items.extend([Item::Line, Item::new(say!("puzzles.to-lab"), to_lab)]);
            items
        };
        let name = say!("puzzles.tools");
        let tools = menu::renewed_menu(button("link", || {}).text(name), name, Box::new(items));
        return el("div").class("game-more").child(back).children(tools);
    }
    let program = button("link", move || has_program.update(|has| *has = !*has))
        .flag_by("aria-pressed", move || has_program.get())
        .text(say!("puzzles.program"));
    el("div")
        .class("game-more")
        .maybe(table.read(|game| game.board().run().program().is_some()).then_some(program))
        .children([back, button("link", to_lab).text(say!("puzzles.to-lab")), stamps(table)])
}

fn all_stamps() -> [(Stamps, &'static str); 3] {
    [
        (Stamps::Hidden, say!("puzzles.no-stamps")),
        (Stamps::Lamport, say!("puzzles.lamport")),
        (Stamps::Vector, say!("puzzles.vector")),
    ]
}

/// The choice of stamps.
pub fn stamps(table: Table) -> El {
    let all = all_stamps();
    let choose = move |event: Event| {
        let chosen = all.iter().find(|(_, name)| *name == event_target_value(&event));
        chosen.into_iter().for_each(|(stamps, _)| table.send(GameMsg::Stamps(*stamps)));
    };
    let option = |(stamps, name): (Stamps, &str)| {
        el("option")
            .attr("value", name)
            .text(name)
            .prop_if("selected", move || table.get(Game::stamps) == stamps)
    };
    el("select").attr("aria-label", say!("puzzles.stamps")).children(all.map(option)).on("change", choose)
}
