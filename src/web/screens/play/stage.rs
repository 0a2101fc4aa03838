//! Assembles the playground's main area, including its caption and the actions that go with the caption.

use lightcone_app::play::{Caption, Mood, PlayMsg, Playground, labels};
use lightcone_app::titles;
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes::shop::Defence;

use super::{Play, bar, ending, link_to, orders, pictures};
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::menu::{Item, menu_button};
use crate::kit::words::say;

/// The element ID of the button that closes the detail view of a purchase in the simulated shop.
const BACK: &str = "play-back";

pub(super) fn stage(play: Play, is_open: Memo<bool>) -> El {
    let caption = play.part(Playground::caption);
    let (row, tiles) = orders::tiles(play);
    let remark = play.part(move |state| tiles.with(|tiles| state.remark(tiles)));
    let stage = el("section")
        .class("play-stage")
        .attr("aria-label", say!("playground.stage"))
        .children([sentence(play, caption, remark, is_open), pictures::world(play)]);
    ending::add_to(stage, play)
        .child(row)
        .child(
            pictures::lanes(play, is_open)
                .shows_if(move || !is_open.get(), move || vec![replay_button(play, caption).class("link")]),
        )
        .shows_if(move || is_open.get(), move || vec![actions(play, caption)])
        .child(bar::bar(play))
}

/// Opens the detail view of a shop order and moves focus to it.
pub(super) fn open(play: Play, number: u32) {
    play.send(PlayMsg::Open(number));
    focus(BACK);
}

/// Closes the detail view of a purchase. Moves focus to the play button, because the view's own controls
/// disappear.
pub(super) fn close(play: Play) {
    play.send(PlayMsg::Close);
    focus(bar::TOGGLE);
}

pub(super) fn focus(id: &'static str) {
    dom::when_settled(move || {
        if let Some(control) = dom::by_id(id) {
            dom::focus(&control);
        }
    });
}

/// Builds the caption that narrates the playground's simulation: a main sentence, related buttons and an
/// optional `remark`. During playback, a screen reader announces only the main sentence.
fn sentence(play: Play, caption: Memo<Caption>, remark: Memo<Option<String>>, is_open: Memo<bool>) -> El {
    let mood = move || match caption.with(|caption| caption.mood) {
        Mood::Good => "good",
        Mood::Neutral => "neutral",
        Mood::Warning => "warning",
        Mood::Bad => "bad",
    };
    let why = button("play-why", move || {
        caption.get_untracked().order.into_iter().for_each(|number| open(play, number));
    })
    .has_by("hidden", move || {
        is_open.get() || caption.with(|caption| caption.order.is_none() || caption.mood == Mood::Neutral)
    })
    .text(say!("playground.why"));
    let lose = move || {
        if let Some(message) = caption.get_untracked().sent {
            play.send(PlayMsg::Lose(message));
            focus(bar::TOGGLE);
        }
    };
    let lose = button("danger", lose)
        .has_by("hidden", move || caption.with(|caption| caption.sent.is_none()))
        .text(say!("playground.lose"));
    let text = el("p")
        .attr("role", "status")
        .attr_by("data-mood", move || Some(mood().to_owned()))
        .text_by(move || caption.get().text);
    let remark = el("p").class("play-remark").text_by(move || remark.get().unwrap_or_default());
    el("div").class("play-caption").children([text, why, lose, remark])
}

fn actions(play: Play, caption: Memo<Caption>) -> El {
    let lesson = Memo::new(move || caption.with(|caption| caption.lesson));
    let to_lesson = move |id: &str| {
        let term = titles::term(syllabus::find(id)?);
        Some(link_to(play.host, &format!("#{id}")).text(&say!("playground.lesson", term)))
    };
    el("div")
        .class("play-actions")
        .child(button("", move || close(play)).attr("id", BACK).text(say!("playground.back")))
        .child(replay_button(play, caption))
        .children(replay_menu(play, caption))
        .shows(move || lesson.get().and_then(to_lesson).into_iter().collect())
}

/// Builds a button that replays the failed purchase described in the caption. The replay enables the
/// protective measure (defence) that counters the failure, such as retrying.
fn replay_button(play: Play, caption: Memo<Caption>) -> El {
    let fix = move || {
        if let Caption { order: Some(number), remedy: Some(defence), .. } = caption.get_untracked() {
            replay(play, number, defence);
        }
    };
    let remedy = move || caption.with(|caption| caption.remedy);
    let name = |defence| say!("playground.again", defence = labels::defence(defence).0);
    button("", fix)
        .has_by("hidden", move || remedy().is_none())
        .text_by(move || remedy().map(name).unwrap_or_default())
}

/// Builds a menu for replaying the open purchase with a protective measure (defence) of the user's choice. It
/// is shown while the caption withholds which measure would help.
fn replay_menu(play: Play, caption: Memo<Caption>) -> [El; 2] {
    let used = play.part(|state| state.open_order().map(|order| (order.number, order.switches)));
    let item = |defence: Defence| {
        Item::while_true(
            move || used.get().is_some_and(|(_, switches)| !switches.has(defence)),
            labels::defence(defence).0,
            move || used.get_untracked().into_iter().for_each(|(number, _)| replay(play, number, defence)),
        )
    };
    let opener = button("", || {})
        .has_by("hidden", move || !caption.with(|caption| caption.hides_remedy))
        .text(say!("playground.again-with-any"));
    menu_button(opener, say!("playground.again-with-any"), Defence::ALL.map(item).into())
}

fn replay(play: Play, number: u32, defence: Defence) {
    open(play, number);
    play.send(PlayMsg::Again(defence));
}
