//! The playground's playback controls, menu and keyboard shortcuts. The timeline and other inspection
//! controls appear only while it is paused.

use lightcone_app::Dialog;
use lightcone_app::play::{PlayMsg, Playground, SPEEDS, labels};
use lightcone_engine::base::{Duration, TrueTime};
use web_sys::{Event, KeyboardEvent};

use super::{Play, stage};
use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::icons::{BACK, STEP, icon_button};
use crate::kit::keys::{self, Command, Place};
use crate::kit::menu::{Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::host::Request;

/// The element ID of the play/pause button.
pub(super) const TOGGLE: &str = "play-toggle";
/// The step size of the timeline slider.
const NOTCH: Duration = Duration::millis(200);

pub(super) fn bar(play: Play) -> El {
    let is_playing = play.part(Playground::is_playing);
    let send = |msg: PlayMsg| move || play.send(msg);
    let toggle = button("", send(PlayMsg::Toggle)).attr("id", TOGGLE).text_by(move || {
        if is_playing.get() { say!("transport.pause") } else { say!("playground.play") }.to_owned()
    });
    let is_touched = play.part(Playground::is_touched);
    let when_paused = |control: El| control.has_by("hidden", move || is_playing.get());
    el("div")
        .class("play-bar")
        .class_by("is-paused", move || !is_playing.get())
        .attrs(&[("role", "group"), ("aria-label", say!("run.playback"))])
        .children([
            toggle,
            icon_button(
                "icon",
                say!("run.back"),
                say!("transport.step-back-key"),
                BACK,
                send(PlayMsg::StepBack),
            ),
            icon_button("icon", say!("run.step"), say!("transport.step-key"), STEP, send(PlayMsg::Step)),
            when_paused(timeline(play)),
            when_paused(speed(play)),
            when_paused(button("is-wide", move || share(play)).text(say!("top.share"))),
            when_paused(button("is-widest", move || to_lab(play)).text(say!("playground.lab"))),
            when_paused(
                button("is-short", move || to_lab(play))
                    .attr("title", say!("playground.lab"))
                    .text(say!("top.lab")),
            ),
            button("play-reset", send(PlayMsg::Reset))
                .has_by("hidden", move || !is_touched.get())
                .text(say!("playground.reset")),
        ])
        .shows(move || menu(play).to_vec())
}

fn timeline(play: Play) -> El {
    let notches = play.part(|state| [state.round().now(), state.round().furthest()].map(|at| at.0 / NOTCH.0));
    let slider = el("input").attrs(&[("type", "range"), ("aria-label", say!("transport.timeline"))]);
    let track = slider.clone();
    follow(move || {
        let [now, furthest] = notches.get();
        // Set the maximum first, because the browser clamps the value to it.
        let time = labels::seconds(Duration(now * NOTCH.0));
        let track = track.clone().attrs(&[("max", &furthest.to_string()), ("aria-valuetext", &time)]);
        let _ = js_sys::Reflect::set(track.raw(), &"value".into(), &now.to_string().into());
        dom::set_style(track.raw(), "--v", &(now as f64 / furthest.max(1) as f64).to_string());
    });
    slider.on("input", move |event: Event| {
        if let Ok(notch) = event_target_value(&event).parse::<u32>() {
            play.send(PlayMsg::Seek(TrueTime(u64::from(notch) * NOTCH.0)));
        }
    })
}

fn speed(play: Play) -> El {
    let option = |speed: u64| {
        el("option").attr("value", &speed.to_string()).text(&format!("{}×", speed as f64 / 100.0))
    };
    el("select")
        .attr("aria-label", say!("transport.speed"))
        .children(SPEEDS.map(option))
        .prop_by("value", move || play.read(Playground::speed).to_string())
        .on("change", move |event: Event| {
            if let Ok(speed) = event_target_value(&event).parse() {
                play.send(PlayMsg::Speed(speed));
            }
        })
}

fn menu(play: Play) -> [El; 2] {
    let is_lecture = play.is_lecture();
    let lecture = if is_lecture { say!("lecture.leave") } else { say!("top.lecture") };
    let items = vec![
        Item::new(say!("playground.lab"), move || to_lab(play)),
        Item::new(say!("share.open"), move || share(play)),
        Item::new(lecture, move || play.set_lecture(!is_lecture)),
        Item::new(say!("playground.reset"), move || play.send(PlayMsg::Reset)),
    ];
    let opener = button("icon", || {}).attr("aria-label", say!("playground.menu")).text("⋯");
    menu_button(opener, say!("playground.menu"), items)
}

fn to_lab(play: Play) {
    crate::shell::navigation::continue_in_lab(play.host, play.read(Playground::lab_link).write());
}

fn share(play: Play) {
    play.host.share(say!("share.shop"), play.fragment());
}

pub(super) fn on_key(play: Play, event: &KeyboardEvent) {
    let exists = |selector| document().query_selector(selector).is_ok_and(|found| found.is_some());
    if !play.is_shown() || exists("dialog[open], :popover-open") {
        return;
    }
    let is_lecture = untrack(|| play.is_lecture());
    let command = |place| keys::command(place, event, play.host.has_single_keys.get_untracked());
    let of_lecture = || command(Place::Lecture).filter(|_| is_lecture && !exists(":is(input, select):focus"));
    match command(Place::Anywhere).or_else(of_lecture) {
        Some(Command::Step) => play.send(PlayMsg::Step),
        Some(Command::StepBack | Command::PreviousStep) => play.send(PlayMsg::StepBack),
        Some(Command::RunOrPause | Command::Advance) => play.send(PlayMsg::Toggle),
        Some(Command::Reset) => play.send(PlayMsg::Seek(TrueTime::ZERO)),
        Some(Command::ToEnd) => play.send(PlayMsg::Seek(play.read(|state| state.round().furthest()))),
        Some(Command::Help) => play.host.request(Request::Dialog(Dialog::Help)),
        Some(Command::Close) if play.read(|state| state.open_order().is_some()) => stage::close(play),
        Some(Command::Close) if is_lecture => play.set_lecture(false),
        _ => return,
    }
    event.prevent_default();
}
