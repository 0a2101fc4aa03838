//! The reactive handle to a [`Game`]. It also drives the game's playback, and runs its searches in short time
//! slices.

use std::rc::Rc;
use std::time::Duration;

use lightcone_app::puzzle::{Game, GameMsg, GameView, Phase};
use lightcone_course::board::Move;
use lightcone_course::lesson::puzzle::PuzzleSpec;
use wasm_bindgen_futures::spawn_local;

use crate::kit::dom::{self, REDUCED_MOTION};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::kit::{drafts, interpreter, panic};

/// Delay between moves when the fault-free run is played.
const HEALTHY_PACE: Duration = Duration::from_millis(1_300);
/// Delay between moves in a replay.
const REPLAY_PACE: Duration = Duration::from_millis(700);
/// Maximum time in milliseconds that a puzzle's state-space search runs before yielding to the browser.
const SLICE: f64 = 25.0;
/// Number of states searched between two checks of the time.
const STATES: usize = 8;

/// A callback that receives the moves that made the puzzle's original program fail, and whether a hint was
/// used.
pub(super) type OnWin = Rc<dyn Fn(&[Move], bool)>;

/// Callbacks and options supplied by the screen that hosts a puzzle board.
#[derive(Clone, Default)]
pub(crate) struct Hooks {
    /// Called after a winning move.
    pub on_win: Option<OnWin>,
    /// Called instead of giving a hint. To allow the hint, the callback sends [`GameMsg::Hint`].
    pub on_hint: Option<Rc<dyn Fn(GameHandle)>>,
    /// Whether the puzzle is embedded in a lesson. If so, its advanced controls (choose timestamps, show the
    /// program, open the full simulator) are grouped in one menu.
    pub is_in_lesson: bool,
    /// The editor ID under which drafts of the learner's own fix are saved.
    pub draft_id: String,
}

/// A reactive handle to a puzzle game. Copies of this handle share state.
#[derive(Clone, Copy)]
pub(crate) struct GameHandle {
    game: StoredValue<Game, LocalStorage>,
    hooks: StoredValue<Hooks, LocalStorage>,
    changes: RwSignal<u32>,
    has_timer: StoredValue<bool>,
    has_slice: StoredValue<bool>,
    pub(super) shown: Memo<GameView>,
}

/// Prepares all of a puzzle's programs to run in the interpreter. Must be called before creating a [`Game`].
///
/// # Errors
///
/// Returns the reason why a program cannot run, as a sentence without a full stop.
pub(crate) async fn admit(spec: &PuzzleSpec) -> Result<(), String> {
    for version in spec.fixes.iter().map(|fix| &fix.version).chain([&spec.given]) {
        for text in version.noted.iter().chain([&version.text]) {
            interpreter::admit(text).await?;
        }
    }
    Ok(())
}

/// Sets the initial text when the learner starts writing their own bug fix. Uses their latest saved draft, or
/// else the puzzle's original program.
fn load_draft(game: &mut Game, editor_id: &str) {
    if let Some(spec) = game.spec().filter(|_| game.is_writing() && game.own().is_none()) {
        let text = drafts::last(editor_id).unwrap_or_else(|| spec.given.text.clone());
        game.set_own(&text);
    }
}

/// Returns the source of the bug fix that the puzzle is about to test, if `interpreter::admit` has yet to
/// approve it for running on this thread.
fn unadmitted(game: &Game) -> Option<String> {
    game.program_to_search().filter(|text| !interpreter::is_admitted(text)).map(str::to_owned)
}

impl GameHandle {
    /// Creates a handle to `game`, which lives as long as the calling view.
    pub(crate) fn new(mut game: Game, hooks: Hooks) -> Self {
        game.set_calm(dom::matches(REDUCED_MOTION));
        if let Some(new) = game.own() {
            permit(Replacement::OpenProgram { editor_id: &hooks.draft_id, new });
        }
        load_draft(&mut game, &hooks.draft_id);
        let (game, changes) = (StoredValue::new_local(game), RwSignal::new(0));
        let shown = Memo::new(move || {
            changes.track();
            game.with_value(Game::shown)
        });
        let (has_timer, has_slice) = (StoredValue::new(false), StoredValue::new(false));
        let table = Self { game, hooks: StoredValue::new_local(hooks), changes, has_timer, has_slice, shown };
        table.advance();
        table
    }

    /// Applies a message to the game and updates the page.
    pub(crate) fn send(self, msg: GameMsg) {
        let won = self.game.try_update_value(|game| {
            game.set_calm(dom::matches(REDUCED_MOTION));
            let won = game.update(msg);
            load_draft(game, &self.editor_id());
            won
        });
        let Some(won) = won else { return };
        self.changed();
        if let Some((moves, on_win)) = won.zip(self.hooks.get_value().on_win) {
            on_win(&moves, self.read(Game::is_helped));
        }
    }

    /// Modifies the game directly and updates the page. Use it for changes that have no `GameMsg`.
    pub(crate) fn change(self, change: impl FnOnce(&mut Game)) {
        if self.game.try_update_value(change).is_some() {
            self.changed();
        }
    }

    pub(super) fn editor_id(self) -> String {
        self.hooks.with_value(|hooks| hooks.draft_id.clone())
    }

    /// Gives a hint, or delegates to the `on_hint` hook if there is one.
    pub(super) fn ask_for_hint(self) {
        match self.hooks.get_value().on_hint {
            Some(on_hint) if self.read(Game::can_hint) => on_hint(self),
            _ => self.send(GameMsg::Hint),
        }
    }

    pub(super) fn is_in_lesson(self) -> bool {
        self.hooks.with_value(|hooks| hooks.is_in_lesson)
    }

    /// Reads the game without subscribing to changes.
    pub(crate) fn read<T>(self, select: impl FnOnce(&Game) -> T) -> T {
        self.game.with_value(select)
    }

    /// Reads the game and subscribes the current effect to every change.
    pub(crate) fn get<T>(self, select: impl FnOnce(&Game) -> T) -> T {
        self.changes.track();
        self.read(select)
    }

    /// Returns a memo of a value derived from the game. It notifies readers only when the value changes.
    pub(crate) fn part<T: PartialEq>(self, select: impl Fn(&Game) -> T + 'static) -> Memo<T> {
        Memo::new(move || self.get(&select))
    }

    fn changed(self) {
        self.changes.update(|changes| *changes = changes.wrapping_add(1));
        self.advance();
    }

    fn advance(self) {
        if self.read(Game::is_running) {
            let pace = match self.read(|game| (game.phase(), game.board().columns().len())) {
                // Give the player time to read the goal first.
                (Phase::Healthy, 0) => 2 * HEALTHY_PACE,
                (Phase::Healthy, _) => HEALTHY_PACE,
                (Phase::Playing | Phase::Replay | Phase::Continuation, _) => REPLAY_PACE,
            };
            self.schedule(self.has_timer, pace, |game| {
                game.tick();
                true
            });
        }
        if let Some(text) = self.read(unadmitted) {
            self.admit_later(text);
        } else if self.read(Game::is_searching) {
            self.schedule(self.has_slice, Duration::ZERO, |game| {
                if unadmitted(game).is_some() {
                    return false;
                }
                let end = dom::now_millis() + SLICE;
                std::iter::from_fn(|| (dom::now_millis() < end).then(|| game.search(STATES)))
                    .any(|has_ended| has_ended)
            });
        }
    }

    /// Has the interpreter load and approve the program `text` in the background. The puzzle's state-space
    /// search pauses until that has finished.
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

    /// Schedules `work` after a delay, unless `is_due` shows that it is already scheduled. `work` returns
    /// whether the page needs updating.
    fn schedule(self, is_due: StoredValue<bool>, after: Duration, work: fn(&mut Game) -> bool) {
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
            if has_changed { self.changed() } else { self.advance() }
        };
        set_timeout(then, after);
    }
}
