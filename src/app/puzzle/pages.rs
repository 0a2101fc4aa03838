//! A full inbox shows its messages page by page. Timers and the script stay in sight.

use lightcone_course::board::Move;
use lightcone_diagram::board::Waiting;
use lightcone_words::say;

use super::played::Seat;
use super::{Game, GameMsg, Shown, Spot, Target};

/// How many seats an inbox has in free play. A puzzle's has as many as it needs.
const SEATS: usize = 6;

/// The seat that turns an inbox's page.
pub(super) struct More {
    lane: usize,
    /// How many messages are on other pages.
    hidden: usize,
    /// The page that is shown, from 0.
    page: usize,
    pages: usize,
}

impl Game {
    /// The seats that are shown, and one more for each inbox that has other pages. At an ending the run needs their room.
    pub(super) fn seats_in_sight(&self) -> (Vec<Seat>, Vec<More>) {
        let (mut seats, mut more) = (Vec::new(), Vec::new());
        if self.board().harm().is_some() || self.reached_goal().is_some() {
            return (seats, more);
        }
        for inbox in self.played.now().seats.chunk_by(|one, other| one.lane == other.lane) {
            if self.spec.is_some() || inbox.iter().all(|seat| seat.place < SEATS) {
                seats.extend(inbox);
                continue;
            }
            let (mut messages, mut shown): (Vec<Seat>, Vec<Seat>) =
                inbox.iter().partition(|seat| seat.taken_by.message().is_some());
            if inbox.len() > SEATS {
                let (lane, room, all) = (inbox[0].lane, SEATS - 1 - shown.len(), messages.len());
                let hinted = self.hint().and_then(Move::message).map(Move::Deliver);
                let hinted = messages.iter().position(|seat| Some(seat.taken_by) == hinted);
                let pages = all.div_ceil(room);
                let chosen = self.pages.get(&lane).map_or(0, |page| (pages - 1).min(*page));
                let page = hinted.map_or(chosen, |place| place / room);
                messages = messages.into_iter().skip(page * room).take(room).collect();
                more.push(More { lane, hidden: all - messages.len(), page, pages });
            }
            shown.append(&mut messages);
            seats.extend(shown.into_iter().enumerate().map(|(place, seat)| Seat { place, ..seat }));
        }
        (seats, more)
    }
}

impl More {
    /// Adds its seat and its button.
    pub(super) fn add_to(&self, shown: &mut Shown) {
        let Self { lane, hidden, page, pages } = *self;
        shown.targets.push(Target {
            spot: Spot::Waiting(shown.view.waiting.len()),
            key: format!("more-{lane}"),
            name: say!("free.show-more", hidden, node = shown.view.cards[lane].name),
            msg: Some(GameMsg::Page(lane, (page + 1) % pages)),
            is_hinted: false,
        });
        shown.view.waiting.push(Waiting {
            lane,
            seat: SEATS - 1,
            sent: None,
            is_timer: false,
            text: say!("free.more", hidden),
            remark: say!("free.page", page = page + 1, pages),
            is_new: false,
            is_ready: true,
        });
    }
}
