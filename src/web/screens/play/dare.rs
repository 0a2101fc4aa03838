//! The headline above the playground. It shows the current dare (a short challenge) with a menu of all dares,
//! or a returning user's next activity.

use lightcone_app::next::PathItem;
use lightcone_app::play::{DareCard, Dares, PlayMsg, Playground, Repair};
use lightcone_app::route::PlayRoute;
use lightcone_app::shell::Screen;
use lightcone_course::scenes::shop::Dare;
use web_sys::MouseEvent;

use super::{Play, stage};
use crate::kit::double_tap;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::restores;
use crate::kit::words::say;
use crate::shell::next::{self, Next};

/// The element ID of the button that opens the menu of playground challenges (dares).
const LIST: &str = "play-dares";

/// The state of the welcome message that tells a returning user what to do next. It is not shown if the next
/// activity is one of the playground's own challenges (dares).
#[derive(Clone, Copy)]
pub(super) struct Welcome {
    /// The suggested activity, or `None` while the greeting is hidden.
    pub shown: Memo<Option<Next>>,
    /// Whether the welcome message has been dismissed. That happens when the user picks a challenge (dare) or
    /// changes the simulation.
    is_dismissed: RwSignal<bool>,
}

pub(super) fn welcome(play: Play, is_touched: Memo<bool>) -> Welcome {
    let is_dismissed = RwSignal::new(false);
    follow(move || {
        if is_touched.get() {
            is_dismissed.set(true);
        }
    });
    let next = Memo::new(move || {
        restores::track();
        crate::kit::storage::track_other_tabs();
        let names_dare = matches!(play.host.screen(), Screen::Play(PlayRoute { run: Some(run), .. })
            if Dares::index_in(&run).is_some());
        let is_wanted = !play.is_lecture() && !names_dare && next::is_later_visit(play.host);
        is_wanted.then(|| next::after(play.host, None)).filter(|next| !matches!(next.item, PathItem::Dare(_)))
    });
    let mut is_first = true;
    follow(move || {
        restores::track();
        // Restored work makes the visitor a returning learner, even if they have just played.
        if !std::mem::take(&mut is_first) {
            is_dismissed.set(false);
        }
    });
    let shown = Memo::new(move || next.get().filter(|_| !is_dismissed.get()));
    Welcome { shown, is_dismissed }
}

/// Builds the two alternative banners above the playground: a welcome for returning users, and a description
/// of the current challenge (dare). Only one is visible at a time.
pub(super) fn headlines(play: Play, Welcome { shown, is_dismissed }: Welcome) -> [El; 2] {
    let greeting = move |next: Next| {
        let [stay, list] = dares(play, is_dismissed, button("link", || {}).text(say!("front.stay")));
        vec![
            el("h2").text(say!("front.welcome")),
            el("p").text(&say!("lesson.next-is", what = next.title)),
            el("div").maybe(next::to_lab()).child(stay),
            list,
            next.continue_button(play.host),
        ]
    };
    let greeting = el("section")
        .class("play-dare")
        .has_by("hidden", move || shown.with(Option::is_none))
        .shows(move || shown.get().map(greeting).unwrap_or_default());
    [greeting, card(play, is_dismissed).has_by("hidden", move || shown.with(Option::is_some))]
}

/// Builds the buttons shown after the user completes a playground challenge (dare).
///
/// They normally lead to the next item in the recommended course order. If challenges remain, only the next
/// challenge is offered in three cases: in an embedded page, in lecture mode, or when the user is not
/// following that order. A user who has only broken the shop is first offered its repair.
fn continue_buttons(play: Play, dare: Option<Dare>, are_all_met: bool, can_repair: bool) -> Vec<El> {
    let host = play.host;
    let is_done = |dare| untrack(|| next::is_done(host, PathItem::Dare(dare)));
    // The third dare is not on the learning path, which resumes after the second.
    let rejoins_path = dare == Some(Dare::SurviveLoss) && is_done(Dare::PayTwice);
    let ended = if rejoins_path { Some(Dare::PayTwice) } else { dare }.map(PathItem::Dare);
    let to_dare = |class, msg| {
        let show = move || {
            play.send(msg);
            stage::focus(LIST);
        };
        double_tap::once(button(class, show)).text(say!("playground.next-dare"))
    };
    let repair = move || {
        play.change(Playground::begin_repair);
        stage::focus(LIST);
    };
    let is_on_path = host.course.get().is_listed || ended.is_some_and(|ended| next::is_on_path(host, ended));
    if !are_all_met && (host.is_embedded || play.is_lecture() || !is_on_path) {
        return vec![to_dare("primary", PlayMsg::NextDare)];
    }
    match next::after(host, ended) {
        Next { item: PathItem::Dare(dare), .. } => vec![to_dare("primary", PlayMsg::ShowDare(dare as usize))],
        next if are_all_met => vec![next.button(host)],
        next if can_repair && !is_done(Dare::SurviveLoss) => vec![
            skip_repair(play, next),
            double_tap::once(button("primary", repair)).text(say!("playground.repair")),
        ],
        next => vec![to_dare("link", PlayMsg::NextDare), next.button(host)],
    }
}

fn skip_repair(play: Play, next: Next) -> El {
    double_tap::once(button("link", move || next.go(play.host))).text(say!("playground.skip-repair"))
}

fn card(play: Play, stays: RwSignal<bool>) -> El {
    // A repair takes the place of the dare that led to it.
    let repair = play.part(Playground::repair);
    let card = play.part(|state| {
        let card = state.dares().card(state.ledger());
        match state.repair() {
            Some(repair) => DareCard { is_met: repair.is_done(), progress: (0, 1), ..card },
            None => card,
        }
    });
    let hinted = RwSignal::new(None);
    // The hint is hidden again when the dare changes or is completed.
    let state = move || card.with(|card| (card.number, card.is_met));
    let has_hint = move || hinted.get() == Some(state());
    let challenge = play.part(Playground::challenge);
    let heading = move || match card.get() {
        card if card.is_met && repair.get().is_some() => say!("playground.repair-done").to_owned(),
        _ if repair.get().is_some() => say!("playground.repair-title").to_owned(),
        card if card.are_all_met => say!("playground.dares-met").to_owned(),
        card if card.is_met => say!("playground.dare-met", number = card.number),
        card => say!("playground.dare", number = card.number, count = Dares::COUNT),
    };
    let progress = move || match card.with(|card| (card.is_met, card.progress)) {
        (false, (done @ 1.., of)) => format!("{done}/{of}"),
        _ => String::new(),
    };
    let score = play.part(Playground::running_score);
    let text = move || match score.get() {
        Some(score) => say!("playground.day.running", score),
        None if let Some(repair) = repair.get() => repair.text(),
        None => challenge.get().unwrap_or_else(|| card.with(DareCard::text)),
    };
    let hint = button("link", move || hinted.set(untrack(|| (!has_hint()).then(state))))
        .flag_by("aria-pressed", has_hint)
        .has_by("hidden", move || state().1)
        .text(say!("playground.hint"));
    let met = Memo::new(move || card.with(|card| card.is_met.then_some((card.dare, card.are_all_met))));
    let hint_text = move || repair.get().map_or_else(|| card.with(DareCard::hint), |it| it.hint().to_owned());
    let can_repair = play.part(Playground::can_repair);
    let is_repairing = play.part(|state| state.repair().map(Repair::is_done) == Some(false));
    let is_day = play.part(Playground::is_day);
    // Use one button for all phases of the day challenge, so that it keeps focus.
    let onward = play.part(|state| match (state.is_day(), state.ending()) {
        (false, _) => (PlayMsg::BeginDay(None), say!("playground.day.start")),
        (true, None) => (PlayMsg::EndDay, say!("playground.day.skip")),
        (true, Some(_)) => (PlayMsg::BeginDay(None), say!("playground.day.again")),
    });
    let onward = button("", || {})
        .class_by("primary", move || !state().1 && !is_day.get())
        // The second click of a double click would trigger the button's next action.
        .on("click", move |click: MouseEvent| {
            if !double_tap::is_repeat(&click) {
                play.send(onward.get_untracked().0);
            }
        })
        .has_by("hidden", move || card.with(|card| card.dare.is_some()))
        .text_by(move || onward.get().1.to_owned());
    let opener = button("link", || {}).attr("id", LIST).text_by(heading);
    let [opener, list] = dares(play, stays, opener);
    let others = el("div").child(el("b").text_by(progress)).child(hint).shows(move || {
        if is_repairing.get() {
            return vec![skip_repair(play, next::after(play.host, Some(PathItem::Dare(Dare::PayTwice))))];
        }
        Vec::from_iter(
            next::to_lab().filter(|_| !play.host.is_embedded && !play.is_lecture() && met.get().is_none()),
        )
    });
    el("section")
        .class("play-dare")
        .class_by("is-met", move || state().1)
        .class_by("has-hint", has_hint)
        .children([
            el("h2").attr("aria-live", "polite").child(opener),
            list,
            el("p")
                .attr("aria-live", "polite")
                .child(el("span").text_by(text))
                .shows(move || Vec::from_iter(has_hint().then(|| el("small").text(&hint_text())))),
            others,
            onward,
        ])
        .shows(move || {
            met.get()
                .map(|(dare, are_all_met)| continue_buttons(play, dare, are_all_met, can_repair.get()))
                .unwrap_or_default()
        })
}

/// Attaches a menu of all playground challenges (dares) to the button `opener`, and returns both. Choosing a
/// challenge sets `stays`, which dismisses the welcome message.
fn dares(play: Play, stays: RwSignal<bool>, opener: El) -> [El; 2] {
    let item = move |(index, (text, is_met)): (usize, (String, bool))| {
        let name = format!("{}. {text}{}", index + 1, if is_met { " ✓" } else { "" });
        Item::new(name, move || {
            play.send(PlayMsg::ShowDare(index));
            stays.set(true);
            stage::focus(LIST);
        })
    };
    let items = move || play.read(|state| state.dares().list()).into_iter().enumerate().map(item).collect();
    menu::dynamic_menu(opener, say!("playground.dares"), Box::new(items))
}
