//! The Step screen: the ordered list of puzzles (the ladder), and the board on which one of them is played.
//!
//! The board is a reusable component. Load the game's programs with [`admit`], create a [`GameHandle`], and
//! display it with [`game::view`], or with [`stage::view`] to omit the rules.

mod bar;
mod closing;
mod duel;
pub(crate) mod free;
pub(crate) mod game;
mod ladder;
mod own;
mod share;
pub(crate) mod stage;
mod table;

use std::cell::Cell;
use std::rc::Rc;

use lightcone_app::next::PathItem;
use lightcone_app::practice::entry_points::PUZZLES;
use lightcone_app::puzzle::assigned::solution_key;
use lightcone_app::puzzle::free::ID as FREE;
use lightcone_app::puzzle::ladder::{END, Ladder};
use lightcone_app::puzzle::marks::fix_storage_key;
use lightcone_app::puzzle::{Address, Game, GameMsg, Group, Puzzle, Round};
use lightcone_app::route::Route;
use lightcone_app::shell::Screen;
use lightcone_app::storage_keys::PUZZLE_MOVES;
use lightcone_course::lesson::puzzle::StepRound;
use lightcone_course::lesson::syllabus::puzzle_sets;
use wasm_bindgen_futures::spawn_local;

pub(crate) use self::table::{GameHandle, Hooks, admit};
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, interpreter, storage};
use crate::shell::host::Host;
use crate::shell::{address, library, next};

/// The content shown below the list of puzzles.
#[derive(Clone)]
enum Content {
    Loading,
    Failed(String),
    /// An open puzzle, the encoded moves to resume from, and an error message (possibly empty) about the URL
    /// or loading.
    Open(Puzzle, String, String),
    Free(free::Content),
    /// The summary shown after the last puzzle.
    End,
}

#[derive(Clone, Copy)]
struct Step {
    host: Host,
    ladder: RwSignal<Ladder>,
    /// Whether all puzzle files have loaded.
    is_loaded: StoredValue<bool>,
    content: RwSignal<Content>,
    /// The puzzle address that is currently shown or loading.
    current_address: StoredValue<Option<Address>>,
    /// A counter that increases when a round is won, so that views refresh.
    wins: RwSignal<u32>,
}

/// Builds the Step screen, excluding the header.
pub(crate) fn view(host: Host) -> El {
    let step = Step {
        host,
        ladder: RwSignal::new(Ladder::default()),
        is_loaded: StoredValue::new(false),
        content: RwSignal::new(Content::Loading),
        current_address: StoredValue::new(None),
        wins: RwSignal::new(0),
    };
    follow(move || {
        if let Screen::Step(address) = host.screen()
            && step.current_address.with_value(|own| own.as_ref() != Some(&address))
        {
            step.open(address);
        }
    });
    follow(move || {
        step.wins.track();
        host.puzzle.set(step.content.with(|it| match it {
            Content::Open(puzzle, ..) => Some((puzzle.id.clone(), ladder::marks(puzzle).best.is_some())),
            _ => None,
        }));
    });
    // Other tabs also write to storage whenever their run changes, which must not rebuild the ladder.
    let stored_marks = Memo::new(move || {
        storage::track_other_tabs();
        step.ladder.with(|it| Vec::from_iter(it.main().chain(it.side()).map(ladder::marks)))
    });
    let ladder = move || {
        stored_marks.with(|_| ());
        let current = step.content.with(|it| match it {
            Content::Open(puzzle, ..) => puzzle.id.clone(),
            Content::Free(_) => FREE.to_owned(),
            Content::End => END.to_owned(),
            Content::Loading | Content::Failed(_) => String::new(),
        });
        step.wins.track();
        step.ladder.with(|it| Vec::from_iter((!it.sittings.is_empty()).then(|| ladder::view(it, &current))))
    };
    el("main").class("puzzles").shows(ladder).shows(move || {
        let content = step.content.get();
        vec![untrack(|| step.show(content))]
    })
}

fn fragment(id: &str) -> String {
    address::of(&Route::Step(Address { puzzle: id.to_owned(), game: String::new() }))
}

fn heading(text: &str) -> El {
    let heading = el("h1").attr("tabindex", "-1").text(text);
    dom::start_at(heading.raw());
    heading
}

fn alert(problem: &str) -> Option<El> {
    (!problem.is_empty()).then(|| el("p").class("game-problem").attr("role", "alert").text(problem))
}

/// Explains that a win with a hint does not complete the task, and offers to play the first round again.
fn replay_offer(table: GameHandle) -> El {
    let again = move || {
        table.send(GameMsg::Round(Round::Break));
        table.send(GameMsg::Start);
    };
    el("p")
        .class("game-problem")
        .text(say!("tasks.hint-costs"))
        .text(" ")
        .child(button("link", again).text(say!("tasks.play-again")))
}

impl Step {
    fn open(self, address: Address) {
        self.current_address.set_value(Some(address.clone()));
        spawn_local(async move {
            let content = self.load(&address).await.unwrap_or_else(Content::Failed);
            // The user may have opened another puzzle or screen in the meantime.
            if self.current_address.try_get_value().flatten() == Some(address) {
                self.content.set(content);
            }
        });
    }

    async fn load(self, address: &Address) -> Result<Content, String> {
        let mut problem = String::new();
        if self.is_loaded.try_get_value() == Some(false) {
            let mut groups = Vec::new();
            for set in &puzzle_sets::ALL {
                match library::load(set.id).await {
                    Ok(lesson) => groups.push(Group::of(&lesson)),
                    Err(why) => problem = say!("puzzles.not-loaded", why),
                }
            }
            self.is_loaded.try_set_value(problem.is_empty());
            self.ladder.try_set(Ladder::new(groups));
        }
        if address.puzzle == FREE {
            return free::load(&address.game).await.map(Content::Free);
        }
        let ladder = self.ladder.try_get_untracked().unwrap_or_default();
        let Some(first) = ladder.main().chain(ladder.side()).next() else { return Err(problem) };
        let (named, unfinished) = (ladder.find(&address.puzzle), ladder.unfinished(&storage::setting));
        // If some puzzles failed to load, the fallback below could pick the wrong one.
        if named.is_none() && !problem.is_empty() {
            return Err(problem);
        }
        if address.puzzle == END || address.puzzle.is_empty() && unfinished.is_none() {
            return Ok(Content::End);
        }
        if named.is_none() && !address.puzzle.is_empty() {
            problem = say!("puzzles.unknown", id = address.puzzle);
        }
        let puzzle = named.or(unfinished).unwrap_or(first);
        admit(&puzzle.spec).await.map_err(|why| say!("puzzles.not-loaded", why))?;
        Ok(Content::Open(puzzle.clone(), named.map(|_| address.game.clone()).unwrap_or_default(), problem))
    }

    fn show(self, content: Content) -> El {
        let waiting = || el("div").class("puzzles-waiting").child(el("h1").text(say!("top.step")));
        match content {
            Content::Loading => waiting().child(el("p").attr("role", "status").text(say!("puzzles.loading"))),
            Content::Failed(why) => {
                let again = move || {
                    interpreter::forget_failure();
                    self.content.set(Content::Loading);
                    self.open(self.current_address.get_value().unwrap_or_default());
                };
                let why = el("p").attr("role", "alert").text(&why);
                waiting().child(why).child(button("primary", again).text(say!("puzzles.retry")))
            }
            Content::Free(content) => free::view(self, content),
            Content::End => self.ladder.with(|ladder| closing::view(self.host, ladder)),
            Content::Open(puzzle, moves, problem) => self.play(&puzzle, &moves, problem),
        }
    }

    fn play(self, puzzle: &Puzzle, moves: &str, problem: String) -> El {
        let mut game = Game::new(&puzzle.spec);
        let problem = game.resume(moves).err().unwrap_or(problem);
        let marks = ladder::marks(puzzle);
        if let Some(stored) = storage::setting(&PUZZLE_MOVES.of(&puzzle.id)).filter(|_| moves.is_empty()) {
            // Replay the stored moves to check them, because the puzzle may have changed since.
            let mut won = Game::new(&puzzle.spec);
            if won.resume(&stored).is_ok() && won.won().is_some() {
                game = won;
            }
        }
        if !moves.is_empty() && marks.best.is_none() {
            game.set_shared();
        }
        if game.won().is_some() && marks.best.is_some_and(|(is_helped, _)| is_helped) {
            game.set_helped();
        }
        let (own, is_won) = (puzzle.clone(), game.won().is_some());
        let on_win = move |moves: &[_], is_helped: bool| {
            ladder::record(&own, is_helped, moves);
            self.wins.update(|wins| *wins += 1);
        };
        let has_patch_hint = Rc::new(Cell::new(false));
        let noted = Rc::clone(&has_patch_hint);
        let on_hint = move |table: GameHandle| {
            noted.set(noted.get() || table.read(Game::round) == Round::Patch);
            table.send(GameMsg::Hint);
        };
        let table = GameHandle::new(
            game,
            Hooks {
                on_win: Some(Rc::new(on_win)),
                on_hint: Some(Rc::new(on_hint)),
                draft_id: fix_storage_key(&puzzle.id),
                ..Hooks::default()
            },
        );
        match marks.unfinished().filter(|_| moves.is_empty()) {
            Some(Round::Break) => table.send(GameMsg::Watch),
            Some(round) if is_won => table.send(GameMsg::Round(round)),
            _ => {}
        }
        for (round, is_won) in
            [(Round::Patch, table.part(Game::has_broken_patch)), (Round::Fix, table.part(Game::is_fixed))]
        {
            let id = puzzle.id.clone();
            follow(move || {
                if is_won.get() {
                    ladder::record_round(&id, round, "1");
                    self.wins.update(|wins| *wins += 1);
                }
            });
        }
        // A course that assigns the puzzle credits these solutions. As in its lesson, a hint forfeits the round.
        let (id, later_win) = (puzzle.id.clone(), table.part(Game::later_win));
        follow(move || {
            if let Some((round, evidence)) = later_win.get()
                && !(round == StepRound::Patch && has_patch_hint.get())
            {
                storage::set_setting(&solution_key(&id, round), &evidence);
            }
        });
        let (id, written) = (puzzle.id.clone(), table.part(Game::write));
        follow(move || {
            let address = Address { puzzle: id.clone(), game: written.get() };
            self.current_address.set_value(Some(address.clone()));
            self.host.show(Screen::Step(address));
        });
        let title = game::goal(el("h1").attr("tabindex", "-1"), table, puzzle.goal.clone());
        dom::start_at(title.raw());
        let (place, next) = self.ladder.with_untracked(|it| {
            (ladder::position_label(it, puzzle), it.after(&puzzle.id).map(str::to_owned))
        });
        let (own, is_task) =
            (puzzle.clone(), ladder::is_on_path(&puzzle.id) || ladder::is_assigned(&puzzle.id));
        let has_won = table.part(|game| game.won().is_some());
        let needs_replay = move || {
            self.wins.track();
            is_task && has_won.get() && ladder::marks(&own).best.is_some_and(|(is_helped, _)| is_helped)
        };
        let head = el("div")
            .class("game-head")
            .child(el("p").class("game-place").text(&place))
            .child(title)
            .maybe(alert(&problem))
            .shows_if(needs_replay, move || vec![replay_offer(table)]);
        let own = PUZZLES.iter().find(|drill| drill.id == puzzle.id).map(|drill| PathItem::Puzzle(drill.id));
        let onward = match next.filter(|_| !own.is_some_and(next::has_led_to)) {
            Some(next) => {
                let name = if next == END { say!("puzzle-ladder.to-end") } else { say!("puzzles.next") };
                once(button("", move || address::go(&fragment(&next)))).text(name)
            }
            None => next::after(self.host, own).plain_button(self.host),
        };
        let story = &puzzle.spec.story;
        let story = (!story.is_empty()).then(|| el("div").class("game-story").html(story).raw().outer_html());
        game::view(self.host, table, head, &(story.unwrap_or_default() + &puzzle.text), Some(onward))
    }
}
