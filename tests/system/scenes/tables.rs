//! Tests that the deprecated `ALL` tables of boards, searches and captions, which are derived from the scene
//! catalogue, are complete and keep their released order.

#![expect(deprecated, reason = "the tables are what is tested")]

use lightcone::scenes::{CATALOGUE, board, breaches, every_order};

#[test]
fn deprecated_public_lists_keep_the_order_of_previous_releases() {
    let boards = [
        "ghost",
        "antarctica",
        "undecided",
        "models",
        "in-doubt",
        "two-questions",
        "two-questions",
        "promises",
    ];
    let scenes = board::ALL.iter().map(|board| board.scene).filter(|scene| boards.contains(scene));
    assert_eq!(scenes.collect::<Vec<_>>(), boards);
    let searches: Vec<_> = every_order::ALL.iter().map(|search| search.scene).collect();
    assert_eq!(searches[..6], ["answer-first", "ghost", "antarctica", "promises", "undecided", "in-doubt"]);
}

#[test]
fn deprecated_caption_list_contains_every_caption_exactly_once() {
    let mut listed: Vec<_> = breaches::ALL.iter().map(|breach| breach.name).collect();
    let released = ["telemetry.none-carried-out", "calls.naive-ends", "clock-sync.lamport-order"];
    assert_eq!([listed[0], listed[6], listed[47]], released);
    let mut all: Vec<_> =
        CATALOGUE.iter().flat_map(|entry| entry.breaches).map(|breach| breach.name).collect();
    listed.sort_unstable();
    all.sort_unstable();
    assert_eq!(listed, all);
}
