//! The *Write my own* panel, in which the learner edits a puzzle's program. It highlights the lines executed
//! in the board's run.

use lightcone_app::debugger::CodeMarks;
use lightcone_app::puzzle::{Game, GameMsg, Round};

use super::{GameHandle, bar, duel};
use crate::kit::code_field::{self, CodeField};
use crate::kit::drafts;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;

pub(super) fn view(table: GameHandle) -> Vec<El> {
    let Some(spec) = table.read(|game| game.spec().cloned()) else { return Vec::new() };
    let first = table.read(|game| game.own().unwrap_or(&spec.given.text).to_owned());
    let (guilty, text) = (spec.given.faulty_rule_lines(&first), RwSignal::new(first.clone()));
    let typed = move |typed: String| {
        drafts::keep(&table.editor_id(), &typed);
        table.change(|game| game.set_own(&typed));
        text.set(typed);
    };
    // In a lecture, showing the solution replaces the text.
    let held = table.part(|game| game.own().map(str::to_owned));
    follow(move || {
        if let Some(held) = held.get().filter(|held| text.with_untracked(|text| text != held)) {
            text.set(held);
        }
    });
    let mistake = table.part(Game::mistake);
    let is_given = table.part(|game| game.spec().is_some_and(|spec| game.own() == Some(&spec.given.text)));
    let marks =
        Vec::from_iter(spec.given.faulty_rule_lines(&spec.given.text).into_iter().map(|line| (line, line)));
    let editor = CodeField {
        text,
        mistakes: Box::new(move || mistake.get().into_iter().filter(|it| it.line > 0).collect()),
        marked: Box::new(move || if is_given.get() { marks.clone() } else { Vec::new() }),
        is_read_only: false,
        on_input: Box::new(typed),
        on_run: Box::new(move || table.send(GameMsg::Try)),
    }
    .view();
    let unchanged =
        first.lines().zip(spec.given.text.lines()).take_while(|(own, given)| own == given).count();
    code_field::scroll(&editor, guilty.first().copied().unwrap_or(unchanged as u32 + 1));
    let ran = Memo::new(move || match table.get(Game::is_fix_on_board) {
        true => table.shown.with(|shown| shown.lines.clone()),
        false => Vec::new(),
    });
    let own = editor.clone();
    follow(move || {
        code_field::mark_run(&own, &CodeMarks { ran: ran.get(), ..CodeMarks::default() });
        let wrong = mistake.get().filter(|it| it.line > 0).map(|it| vec![it.line]);
        code_field::scroll_to_lines(&own, wrong.unwrap_or_else(|| ran.get()));
    });
    let problem = el("p").class("duel-mistake").attr("role", "alert").shows(move || {
        let Some(it) = mistake.get() else { return Vec::new() };
        let what = if it.line > 0 { say!("rounds.at-line", line = it.line, what = it.what) } else { it.what };
        vec![el("b").text(&what), el("span").text(&it.help)]
    });
    let given = spec.given.text.clone();
    let open = move |new: String| {
        permit(Replacement::OpenProgram { editor_id: &table.editor_id(), new: &new });
        table.change(|game| game.set_own(&new));
        text.set(new);
    };
    let reset = move || {
        let back = drafts::newest(&table.editor_id()).filter(|_| is_given.get_untracked());
        open(back.map_or_else(|| given.clone(), |draft| draft.text));
    };
    // One button both resets and restores, so an accidental click is undone by clicking again.
    let reset = button("link", reset)
        .text_by(move || {
            if is_given.get() { say!("rounds.my-text") } else { say!("rounds.reset") }.to_owned()
        })
        .has_by("hidden", move || is_given.get() && drafts::newest(&table.editor_id()).is_none());
    let back = button("link", move || table.send(GameMsg::Round(Round::Fix))).text(say!("rounds.offered"));
    let model = table.read(Game::model).into_iter().map(|sentence| el("li").text(&sentence));
    let model = el("ul").class("duel-model").attr("aria-label", say!("rounds.model")).children(model);
    let ways = el("p")
        .class("duel-ways")
        .children([el("span").text(say!("rounds.locked")), reset])
        .shows(drafts::others(table.editor_id(), text, open))
        .maybe(spec.round.is_none().then_some(back));
    vec![
        el("div").class("duel-own").attr("tabindex", "-1").children([
            model,
            editor,
            problem,
            bar::primary(table, "duel-try"),
            duel::checklist(table),
            ways,
        ]),
        duel::folded(table, &spec),
    ]
}
