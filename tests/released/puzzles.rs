//! Step: the addresses of games, whose moves a browser also stores, and the budgets of `search --orders`.

use lightcone::app::puzzle::free::FreePlay;
use lightcone::app::puzzle::{Address, Game, Group};
use lightcone::app::route::Route;
use lightcone::scenes::lesson::syllabus::puzzle_sets;

use crate::fixture::{lines_since, run_with, split};
use crate::lessons::built_in;

fn address(fragment: &str) -> Address {
    let Route::Step(address) = Route::parse(fragment, &|_| None) else {
        panic!("{fragment} leads to no game")
    };
    address
}

#[test]
fn a_win_keeps_its_star_and_a_cure_its_number_and_the_moves_that_break_it() {
    let ladder = Vec::from_iter(puzzle_sets::ALL.iter().flat_map(|set| Group::of(built_in(set.id)).puzzles));
    for line in lines_since("9f7210a0", "games.txt") {
        let [fragment, released] = split(&line);
        let Address { puzzle, game: moves } = address(fragment);
        let spec =
            &ladder.iter().find(|it| it.id == puzzle).unwrap_or_else(|| panic!("{puzzle} is gone")).spec;
        let mut game = Game::new(spec);
        assert_eq!((game.resume(&moves), game.won().is_some()), (Ok(()), true), "{fragment}");
        let now = match (game.cure().map(|cure| spec.cures[cure].is_sound), game.board().harm().is_some()) {
            (None, _) if game.has_star() => "par",
            (Some(true), false) => "holds",
            (Some(false), true) => "fails",
            _ => "something else",
        };
        assert_eq!(now, released, "{fragment}");
    }
}

#[test]
fn a_game_of_free_play_opens_with_all_its_moves() {
    for fragment in lines_since("9f7210a0", "free-play.txt") {
        let released = address(&fragment);
        let free = FreePlay::read(&released.game).expect("a run");
        let (game, problem) = free.game();
        assert_eq!((free.address(&game), problem), (released, None));
    }
}

#[test]
fn a_search_of_all_orders_keeps_its_budgets_and_its_status() {
    for line in lines_since("9f7210a0", "orders.txt") {
        let [status, program, budget] = split(&line);
        let output = run_with(["search", "--program", program, "--orders", "--moves", budget]);
        assert_eq!(output.status.to_string(), status, "{line}: {}", output.stderr);
    }
}
