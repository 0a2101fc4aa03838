//! The playground's screen, which is also the front page. `www/index.html` holds the same layout for the time before the
//! program runs.
//!
//! It has a run of its own, so the visitor's session stays as it is.

mod bar;
mod dare;
mod ending;
mod orders;
mod pictures;
mod pitch;
mod stage;
mod switches;

use std::cell::LazyCell;

use lightcone_app::Link;
use lightcone_app::play::{Dares, PlayMsg, Playground, day};
use lightcone_app::route::{PlayRoute, Route};
use lightcone_app::shell::Screen;
use lightcone_engine::base::Duration;
use web_sys::KeyboardEvent;

use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::press::Press;
use crate::kit::{dom, panic, restores, storage};
use crate::shell::address;
use crate::shell::host::Host;

/// The stored setting with the dares that were met, and the day's record.
const DARES: &str = "dares";

/// The handle on the playground, whose run outlasts a visit to another screen. Copies are the same.
#[derive(Clone, Copy)]
pub struct Play {
    host: Host,
    state: StoredValue<LazyCell<Playground>, LocalStorage>,
    changes: RwSignal<u32>,
    colours: ReadSignal<u32>,
    is_looping: StoredValue<bool>,
    press: Press,
}

impl Play {
    /// To be called once.
    pub fn new(host: Host) -> Self {
        let start: fn() -> Playground = || {
            Playground::new(
                Dares::restore(&storage::setting(DARES).unwrap_or_default()),
                !dom::matches(dom::CALM),
            )
        };
        let play = Self {
            host,
            state: StoredValue::new_local(LazyCell::new(start)),
            changes: RwSignal::new(0),
            colours: host.colour_changes(),
            is_looping: StoredValue::new(false),
            press: Press::new(),
        };
        play.press.watch(".play-world", || {});
        dom::listen::<web_sys::Event>(&document(), "visibilitychange", move |_| play.wake());
        dom::listen(&document(), "keydown", move |event: KeyboardEvent| bar::on_key(play, &event));
        follow(move || {
            if let Screen::Play(PlayRoute { run: Some(run), .. }) = host.screen() {
                untrack(|| play.open_link(&run));
            }
        });
        play
    }

    /// The Lab takes a link that the playground cannot show, and explains a damaged one.
    fn open_link(self, run: &str) {
        if let Some(to_beat) = day::read(run) {
            return self.send(PlayMsg::BeginDay(to_beat));
        }
        let is_open =
            Link::parse(run).is_ok_and(|link| self.change(|state| state.open_link(&link)) == Some(true));
        if !is_open {
            let _ = window().location().replace(&address::whole(&format!("#{run}")));
        }
    }

    fn is_shown(self) -> bool {
        untrack(|| self.host.screen().is_playground())
    }

    fn is_lecture(self) -> bool {
        matches!(self.host.screen(), Screen::Play(PlayRoute { is_lecture: true, .. }))
    }

    fn set_lecture(self, is_lecture: bool) {
        self.host.show(Screen::Play(PlayRoute { run: None, is_lecture }));
    }

    /// The fragment that opens the playground on the run shown, or on the day with the visitor's record.
    fn fragment(self) -> String {
        let link =
            self.read(
                |state| {
                    if state.is_day() { day::write(state.dares().record()) } else { state.link().write() }
                },
            );
        Route::Play(PlayRoute { run: Some(link.trim_start_matches('#').to_owned()), is_lecture: false })
            .to_fragment()
    }

    fn send(self, msg: PlayMsg) {
        self.change(|state| state.update(msg));
        self.wake();
    }

    fn change<T>(self, change: impl FnOnce(&mut Playground) -> T) -> Option<T> {
        let result = self.state.try_update_value(|state| change(state));
        self.changes.update(|count| *count = count.wrapping_add(1));
        result
    }

    fn read<T>(self, of: impl FnOnce(&Playground) -> T) -> T {
        self.state.with_value(|state| of(state))
    }

    /// A value that follows the playground, and is passed on only where it differs.
    fn part<T: PartialEq>(self, of: impl Fn(&Playground) -> T + 'static) -> Memo<T> {
        Memo::new(move || {
            self.changes.track();
            self.read(&of)
        })
    }

    fn is_moving(self) -> bool {
        !panic::is_dead() && !document().hidden() && self.is_shown() && self.read(Playground::is_playing)
    }

    /// Asks for the next frame, while the run plays and is seen.
    fn wake(self) {
        self.request_frame(dom::now_millis());
    }

    fn request_frame(self, since: f64) {
        if self.is_looping.get_value() || !self.is_moving() {
            return;
        }
        self.is_looping.set_value(true);
        request_animation_frame(move || {
            self.is_looping.set_value(false);
            if self.is_moving() {
                let now = dom::now_millis();
                let passed = Duration::nanos(((now - since).clamp(0.0, dom::FRAME_GAP) * 1e6) as u64);
                if !self.press.is_down() {
                    self.change(|state| state.update(PlayMsg::Tick(passed)));
                }
                self.request_frame(now);
            }
        });
    }
}

/// The screen, within the frame that holds the header.
pub fn view(play: Play, frame: El) -> El {
    // A session that played on unseen would take the time of these frames.
    if play.host.is_session_playing() {
        dom::when_settled(move || play.host.pause_session());
    }
    play.wake();
    follow(move || {
        restores::track();
        untrack(|| play.change(|state| state.merge_dares(&storage::setting(DARES).unwrap_or_default())));
    });
    let met = play.part(|state| state.dares().store());
    follow(move || met.with(|met| store_dares(met)));
    let is_open = play.part(|state| state.open_order().is_some());
    let is_touched = play.part(Playground::is_touched);
    let (is_day, is_over) = (play.part(Playground::is_day), play.part(|state| state.ending().is_some()));
    let welcome = dare::welcome(play, is_touched);
    // Only the first dare needs no defence.
    let needs_defences = play.part(|state| state.dares().card(state.ledger()).number > 1);
    let has_defences =
        Memo::new(move || is_touched.get() || needs_defences.get() && welcome.shown.with(Option::is_none));
    let main = el("main")
        .class("play-main")
        .class_by("has-order", move || is_open.get())
        .class_by("has-defences", move || has_defences.get())
        .class_by("is-touched", move || is_touched.get())
        .class_by("is-day", move || is_day.get())
        .class_by("is-over", move || is_over.get())
        .child(pitch::pitch(play.host))
        .children(dare::headlines(play, welcome))
        .children(switches::panels(play, has_defences))
        .child(stage::stage(play, is_open))
        .child(pitch::ways(play.host, welcome));
    frame
        .class(if play.host.is_embedded { "playground is-framed" } else { "playground" })
        .class_by("is-projected", move || play.is_lecture())
        .child(main)
}

/// Adds to what is stored, since another tab may have met other dares.
fn store_dares(met: &str) {
    let mut stored = storage::setting(DARES).unwrap_or_default();
    for id in met.split_whitespace() {
        if stored.split_whitespace().all(|known| known != id) {
            stored = format!("{stored} {id}");
            storage::set_setting(DARES, stored.trim());
        }
    }
}

/// A link to another screen. A frame has no way back, so there it opens a tab.
fn link_to(host: Host, fragment: &str) -> El {
    address::link(host.is_embedded, fragment)
}
