//! The results panel of the playground's day challenge, with the scores and a link to share.

use lightcone_app::play::day::{BEST, Ending};
use lightcone_app::play::{PlayMsg, Playground};

use super::{Play, bar, stage};
use crate::kit::el::{El, button, el};
use crate::kit::words::say;

/// Adds a score panel to `stage`, the playground's main area. The panel is visible while the final challenge,
/// a simulated day of shop orders, is at its end.
pub(super) fn add_to(stage: El, play: Play) -> El {
    let ending = play.part(Playground::ending);
    stage.shows(move || Vec::from_iter(ending.get().map(|ending| panel(play, ending))))
}

fn panel(play: Play, Ending { score, record, to_beat }: Ending) -> El {
    let scores = [
        (Some(score), say!("playground.day.score")),
        (Some(BEST), say!("playground.day.best")),
        (Some(record), say!("playground.day.record")),
        (to_beat, say!("playground.day.to-beat")),
    ];
    let scores = scores.into_iter().filter_map(|(score, name)| {
        Some(el("li").child(el("b").text(&score?.to_string())).child(el("span").text(name)))
    });
    let share = move || play.host.share(say!("share.day"), play.fragment());
    let again = move || {
        play.send(PlayMsg::BeginDay(None));
        stage::focus(bar::TOGGLE);
    };
    el("div").class("play-ending").children([
        el("ul").children(scores),
        el("div").children([
            button(if record < BEST { "primary" } else { "" }, again).text(say!("playground.day.other")),
            button("", share).text(say!("playground.day.copy")),
        ]),
        el("p").text(say!("playground.day.link")),
    ])
}
