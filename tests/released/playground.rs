//! The playground's links, and the ids of the dares that a browser stores.

use lightcone::app::Link;
use lightcone::app::play::{Dares, Playground};
use lightcone::app::route::{PlayRoute, Route};
use lightcone::scenes::shop::Dare;

use crate::fixture::{lines_since, split};

/// The playground refuses a link whose run has changed, or that its switches cannot show.
#[test]
fn links_open_in_the_playground_with_their_switches_and_order() {
    for line in lines_since("d223fa9d", "play-links.txt") {
        let [address, order, hash] = split(&line);
        let Route::Play(PlayRoute { run: Some(run), .. }) = Route::parse(address, &|_| None) else {
            panic!("{address} leads to no run of the playground");
        };
        let mut playground = Playground::new(Dares::restore(""), false);
        assert!(playground.open_link(&Link::parse(&run).expect("a link")), "{address}");
        let open = playground.open_order().map_or_else(|| "none".to_owned(), |it| it.number.to_string());
        assert_eq!([open, playground.link().hash], [order, hash], "{address}");
    }
}

#[test]
fn dares_keep_their_ids() {
    for id in lines_since("d223fa9d", "dares.txt") {
        assert!(Dare::ALL.iter().any(|dare| dare.id() == id), "{id} is gone");
    }
}
