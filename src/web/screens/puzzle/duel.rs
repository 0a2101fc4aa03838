//! The panel beside a puzzle board after the bug is found: the rounds, the patch (an incomplete fix), the
//! controls for assembling or choosing a fix, and the bug's name.

use lightcone_app::puzzle::{FixStatus, Game, GameMsg, Round};
use lightcone_course::lesson::puzzle::{OfferedFix, PuzzleSpec};
use web_sys::MouseEvent;

use super::{GameHandle, bar};
use crate::kit::double_tap::FirstTap;
use crate::kit::el::{El, button, el};
use crate::kit::words::say;

fn name(round: Round) -> &'static str {
    match round {
        Round::Break => say!("rounds.break"),
        Round::Patch => say!("rounds.patch"),
        Round::Fix => say!("rounds.fix"),
    }
}

/// Builds a button for each round of the puzzle, or returns `None` unless it has several.
pub(super) fn rounds(table: GameHandle) -> Option<El> {
    let all = table.read(Game::rounds);
    let round = |round: Round| {
        let open = move || {
            if table.read(|game| game.round() != round || round == Round::Patch) {
                table.send(GameMsg::Round(round));
            }
        };
        let own = button("", open)
            .attr_by("aria-current", move || (table.get(Game::round) == round).then(|| "step".to_owned()))
            .flag_by("aria-disabled", move || {
                round != Round::Break && table.get(|game| game.won().is_none())
            });
        el("li").child(own.text(name(round)))
    };
    (all.len() > 1).then(|| {
        el("ol")
            .class("duel-rounds")
            .attr("aria-label", say!("rounds.all"))
            .children(all.into_iter().map(round))
    })
}

/// Builds the side panel's content for one stage (round) of a puzzle: the learner's task, and an explanation
/// of the bug.
///
/// If `is_folded` is true or the puzzle has several rounds, the bug's name stays collapsed while it would be
/// a spoiler.
pub(super) fn text(table: GameHandle, round: Round, is_folded: bool) -> Vec<El> {
    let Some(spec) = table.read(|game| game.spec().cloned()) else { return Vec::new() };
    let has_rounds = !table.read(Game::rounds).is_empty();
    let task = match (round, spec.patch()) {
        (Round::Patch, Some(nth)) => Some(patch(table, nth, &spec.fixes[nth])),
        (Round::Break, _) if has_rounds => None,
        _ => {
            let write = button("duel-write", move || table.send(GameMsg::Write)).text(say!("rounds.write"));
            let offer = if spec.has_slots() { slots(table, &spec) } else { fixes(table, &spec) };
            Some(offer.maybe((spec.has_guards() && spec.round.is_none()).then_some(write)))
        }
    };
    match is_folded || has_rounds {
        true => task.into_iter().chain([folded(table, &spec)]).collect(),
        false => [bug(&spec, el("div"))].into_iter().chain(task).collect(),
    }
}

fn bug(spec: &PuzzleSpec, prose: El) -> El {
    let name = (!spec.result.is_empty()).then(|| el("h2").html(&spec.result));
    el("div").class("game-bug").maybe(name).child(prose.class("game-prose").html(&spec.answer))
}

/// Builds a spoiler section that names and explains the puzzle's bug. It starts collapsed, because it would
/// give away the fix. While the learner is still filling in the blanks of a fix, expanding it shows only the
/// name.
pub(super) fn folded(table: GameHandle, spec: &PuzzleSpec) -> El {
    let has_slots = spec.has_slots();
    let prose = el("div")
        .has_by("hidden", move || has_slots && !table.get(|game| game.is_bug_known() || game.is_fixed()));
    el("details")
        .class("game-fold")
        .has_by("open", move || table.get(Game::is_bug_known))
        .children([el("summary").text(say!("puzzles.bug-name")), bug(spec, prose)])
}

/// Builds a status paragraph that shows the lesson HTML returned by `html`, and is hidden while there is
/// none.
pub(super) fn note(table: GameHandle, class: &str, html: impl Fn(&Game) -> Option<&str> + 'static) -> El {
    let html = table.part(move |game| html(game).unwrap_or_default().to_owned());
    el("p").class(class).attr("role", "status").prop_by("innerHTML", move || html.get())
}

/// Builds a note that quotes the faulty protocol rule while the puzzle shows how a proposed fix fails. The
/// quote is needed because the full list of rules may be off screen.
pub(super) fn rule(table: GameHandle, class: &str) -> El {
    note(table, class, |game| {
        let version = game.version().filter(|_| game.is_fix_on_board() && !game.is_defended())?;
        Some(&version.rules.get(version.guilty?)?.sentence)
    })
    .attr("data-guilty", say!("rounds.guilty"))
}

fn patch(table: GameHandle, nth: usize, fix: &OfferedFix) -> El {
    let why = note(table, "duel-why", move |game| {
        game.reason(nth).filter(|_| game.board().failed_assertion().is_some())
    });
    el("div").class("duel-patch").children([el("p").html(&fix.patch), why])
}

fn slots(table: GameHandle, spec: &PuzzleSpec) -> El {
    let mut sentence = el("div").class("duel-sentence").child(el("b").text(say!("rounds.assemble")));
    // On a phone, the button below the slots disappears when tapped, and a slot moves under the finger.
    let tried = FirstTap::new();
    for (slot, (before, options)) in spec.slots.slots.iter().enumerate() {
        let option = |(option, words): (usize, &String)| {
            let fill = move |click: MouseEvent| {
                if !tried.is_repeated_by(&click) {
                    table.send(GameMsg::Fill(slot, option));
                }
            };
            button("", || {})
                .on("click", fill)
                .flag_by("aria-pressed", move || table.get(|game| game.option(slot)) == Some(option))
                .text(words)
        };
        let group = el("div")
            .class("duel-slot")
            .class_by("is-empty", move || table.get(|game| game.option(slot)).is_none())
            .attrs(&[("role", "group"), ("aria-label", &say!("rounds.slot", number = slot + 1))]);
        sentence =
            sentence.maybe(words(before)).child(group.children(options.iter().enumerate().map(option)));
    }
    let why = note(table, "duel-why", |game| game.defence_reason().or_else(|| game.reason(game.fix()?)));
    el("div").class("game-cures").children([
        sentence.maybe(words(&spec.slots.end)),
        bar::primary(table, "duel-try").on("click", move |click: MouseEvent| tried.note(&click)),
        rule(table, "duel-blamed"),
        why,
        note(table, "duel-price", Game::price).attr("data-lead", say!("rounds.its-price")),
        checklist(table),
    ])
}

/// Builds a fixed piece of the fill-in-the-blanks sentence with which the learner describes a bug fix.
/// Leading punctuation is removed, because each piece gets its own line. Returns `None` if no text remains.
fn words(text: &str) -> Option<El> {
    let text = text.trim_start_matches([',', '.', ' ']);
    (!text.is_empty()).then(|| el("p").text(text))
}

/// Builds the checklist of requirements for the learner's bug fix, each marked as met, failed or not yet
/// checked.
pub(super) fn checklist(table: GameHandle) -> El {
    let items = table.part(Game::checklist);
    let item = |(item, has_passed): (String, Option<bool>)| {
        let (class, state) = match has_passed {
            Some(true) => ("is-met", say!("rounds.met")),
            Some(false) => ("is-missed", say!("rounds.missed")),
            None => ("", say!("rounds.unchecked")),
        };
        // Show the status of a failed item, or the requirement alone would read as a description of the run.
        let shown = if has_passed == Some(false) { "" } else { "visually-hidden" };
        el("li").class(class).child(el("span").class(shown).text(state).text(" ")).text(&item)
    };
    el("ul")
        .class("duel-checks")
        .attr("aria-label", say!("rounds.checklist"))
        .shows(move || items.get().into_iter().map(item).collect())
}

fn fixes(table: GameHandle, spec: &PuzzleSpec) -> El {
    let all = Vec::from_iter(
        spec.fixes
            .iter()
            .enumerate()
            .filter(|(nth, fix)| !fix.is_hidden || table.read(Game::fix) == Some(*nth)),
    );
    let fix = |(nth, fix): (usize, &OfferedFix)| {
        let status = table.part(move |game| game.fix_status(nth).cloned());
        let verdict = move || match status.get() {
            None => "",
            Some(FixStatus::SameOrder) => say!("puzzles.same-order"),
            Some(FixStatus::Open) => say!("puzzles.open"),
            Some(FixStatus::OtherOrder) => say!("puzzles.other-order"),
            Some(FixStatus::Refuted(_)) => say!("puzzles.refuted"),
            Some(FixStatus::Holds(_)) => say!("puzzles.holds"),
            Some(FixStatus::Unproven(_)) => say!("puzzles.unproven"),
        };
        let reason = table.part(move |game| game.reason(nth).unwrap_or_default().to_owned());
        let is_current = move || table.get(Game::fix) == Some(nth);
        let choose = button("", move || table.send(GameMsg::Cure(nth))).flag_by("aria-pressed", is_current);
        let told = el("p")
            .child(el("b").text_by(move || verdict().to_owned()))
            .text(" ")
            .child(el("span").prop_by("innerHTML", move || reason.get()));
        el("li")
            .class("game-cure")
            .class_by("is-current", is_current)
            .class_by("is-tried", move || status.with(Option::is_some))
            .class_by("is-sound", move || status.with(|status| matches!(status, Some(FixStatus::Holds(_)))))
            .children([
                choose.html(&fix.sentence),
                told.has_by("hidden", move || status.with(Option::is_none)),
            ])
    };
    let heading = (!all.is_empty()).then(|| el("h2").text(say!("puzzles.which-cure")));
    el("div").class("game-cures").maybe(heading).child(el("ul").children(all.into_iter().map(fix)))
}
