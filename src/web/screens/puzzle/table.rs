//! The page's handle on a [`Game`]. It also runs the game's clock, and its searches in slices.

use std::rc::Rc;
use std::time::Duration;

use lightcone_app::puzzle::{Game, GameMsg, Phase, Shown};
use lightcone_course::board::Move;
use lightcone_course::lesson::puzzle::PuzzleSpec;
use wasm_bindgen_futures::spawn_local;

use crate::kit::dom::{self, CALM};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{drafts, interpreter, panic};

/// The time between two moves of the healthy run, and of a replay.
const HEALTHY_PACE: Duration = Duration::from_millis(1_300);
const REPLAY_PACE: Duration = Duration::from_millis(700);
/// How long a search may hold the page, in milliseconds, and after how many states it looks at the clock.
const SLICE: f64 = 25.0;
const STATES: usize = 8;

/// Is called with the moves that have broken the given program, and whether a hint has helped.
pub type OnWin = Rc<dyn Fn(&[Move], bool)>;

/// What the screen around a board wants to know.
#[derive(Clone, Default)]
pub struct Hooks {
    /// Is called after a winning move.
    pub on_win: Option<OnWin>,
    /// Is called in place of giving a hint. It sends [`GameMsg::Hint`] if the hint is to be given.
    pub on_hint: Option<Rc<dyn Fn(Table)>>,
    /// Whether the game is a lesson's step, where stamps, the program and the Lab share one menu.
    pub is_in_lesson: bool,
    /// Where the drafts of an own cure are stored.
    pub place: String,
}

/// A game on the page. Copies are the same game.
#[derive(Clone, Copy)]
pub struct Table {
    game: StoredValue<Game, LocalStorage>,
    hooks: StoredValue<Hooks, LocalStorage>,
    changes: RwSignal<u32>,
    has_timer: StoredValue<bool>,
    has_slice: StoredValue<bool>,
    pub(super) shown: Memo<Shown>,
}

/// Loads the interpreter for all programs of a puzzle. A [`Game`] needs that first.
///
/// # Errors
/// Why one cannot run, in a sentence without its end.
pub async fn admit(spec: &PuzzleSpec) -> Result<(), String> {
    for version in spec.cures.iter().map(|cure| &cure.version).chain([&spec.given]) {
        for text in version.noted.iter().chain([&version.text]) {
            interpreter::admit(text).await?;
        }
    }
    Ok(())
}

/// Gives an editor that has just been opened its text.
fn load_draft(game: &mut Game, place: &str) {
    if let Some(spec) = game.spec().filter(|_| game.is_writing() && game.own().is_none()) {
        let text = drafts::last(place).unwrap_or_else(|| spec.given.text.clone());
        game.set_own(&text);
    }
}

/// The program that the search waits for.
fn unadmitted(game: &Game) -> Option<String> {
    game.program_to_search().filter(|text| !interpreter::is_admitted(text)).map(str::to_owned)
}

impl Table {
    /// The table lives as long as the view that creates it.
    pub fn new(mut game: Game, hooks: Hooks) -> Self {
        game.set_calm(dom::matches(CALM));
        game.own().into_iter().for_each(|text| drafts::open(&hooks.place, text));
        load_draft(&mut game, &hooks.place);
        let (game, changes) = (StoredValue::new_local(game), RwSignal::new(0));
        let shown = Memo::new(move || {
            changes.track();
            game.with_value(Game::shown)
        });
        let (has_timer, has_slice) = (StoredValue::new(false), StoredValue::new(false));
        let table = Self { game, hooks: StoredValue::new_local(hooks), changes, has_timer, has_slice, shown };
        table.go_on();
        table
    }

    /// Applies a message, and updates the page.
    pub fn send(self, msg: GameMsg) {
        let won = self.game.try_update_value(|game| {
            game.set_calm(dom::matches(CALM));
            let won = game.update(msg);
            load_draft(game, &self.place());
            won
        });
        let Some(won) = won else { return };
        self.changed();
        if let Some((moves, on_win)) = won.zip(self.hooks.get_value().on_win) {
            on_win(&moves, self.read(Game::is_helped));
        }
    }

    /// The same for a change that has no message.
    pub fn change(self, change: impl FnOnce(&mut Game)) {
        if self.game.try_update_value(change).is_some() {
            self.changed();
        }
    }

    pub(super) fn place(self) -> String {
        self.hooks.with_value(|hooks| hooks.place.clone())
    }

    /// Gives a hint, or leaves that to `on_hint`.
    pub(super) fn ask_for_hint(self) {
        match self.hooks.get_value().on_hint {
            Some(on_hint) if self.read(Game::can_hint) => on_hint(self),
            _ => self.send(GameMsg::Hint),
        }
    }

    pub(super) fn is_in_lesson(self) -> bool {
        self.hooks.with_value(|hooks| hooks.is_in_lesson)
    }

    /// Reads the game once.
    pub fn read<T>(self, of: impl FnOnce(&Game) -> T) -> T {
        self.game.with_value(of)
    }

    /// Reads the game; the calling effect runs again with each change.
    pub fn get<T>(self, of: impl FnOnce(&Game) -> T) -> T {
        self.changes.track();
        self.read(of)
    }

    /// A part of the game that is passed on only where it differs.
    pub fn part<T: PartialEq>(self, of: impl Fn(&Game) -> T + 'static) -> Memo<T> {
        Memo::new(move || self.get(&of))
    }

    fn changed(self) {
        self.changes.update(|changes| *changes = changes.wrapping_add(1));
        self.go_on();
    }

    fn go_on(self) {
        if self.read(Game::is_running) {
            let pace = match self.read(|game| (game.phase(), game.board().columns().len())) {
                // The player reads the goal first.
                (Phase::Healthy, 0) => 2 * HEALTHY_PACE,
                (Phase::Healthy, _) => HEALTHY_PACE,
                (Phase::Playing | Phase::Replay | Phase::Continuation, _) => REPLAY_PACE,
            };
            self.later(self.has_timer, pace, |game| {
                game.tick();
                true
            });
        }
        if let Some(text) = self.read(unadmitted) {
            self.admit_later(text);
        } else if self.read(Game::is_searching) {
            self.later(self.has_slice, Duration::ZERO, |game| {
                if unadmitted(game).is_some() {
                    return false;
                }
                let end = dom::now_millis() + SLICE;
                std::iter::from_fn(|| (dom::now_millis() < end).then(|| game.search(STATES)))
                    .any(|has_ended| has_ended)
            });
        }
    }

    /// Loads a program in place of the next slice, so that the search waits for it.
    fn admit_later(self, text: String) {
        if self.has_slice.get_value() {
            return;
        }
        self.has_slice.set_value(true);
        spawn_local(async move {
            let admitted = interpreter::admit(&text).await;
            interpreter::forget_failure();
            self.has_slice.try_set_value(false);
            self.change(|game| {
                if let Err(why) = admitted {
                    game.give_up(&text, say!("rounds.not-run", why));
                }
            });
        });
    }

    /// Schedules work, unless it is scheduled already. The work returns whether the page must be updated.
    fn later(self, is_due: StoredValue<bool>, after: Duration, work: fn(&mut Game) -> bool) {
        if is_due.get_value() {
            return;
        }
        is_due.set_value(true);
        let then = move || {
            let Some(has_changed) = (!panic::is_dead()).then(|| self.game.try_update_value(work)).flatten()
            else {
                return;
            };
            is_due.set_value(false);
            if has_changed { self.changed() } else { self.go_on() }
        };
        set_timeout(then, after);
    }
}
