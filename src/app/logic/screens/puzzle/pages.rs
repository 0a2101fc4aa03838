//! Splits the messages of an overflowing inbox into pages. Timers and script steps are always visible.

use lightcone_course::board::Move;
use lightcone_diagram::board::Waiting;
use lightcone_words::say;

use super::played::Seat;
use super::{Game, GameMsg, GameView, Spot, Target};

/// Number of slots in an inbox in free play. In a puzzle, inboxes grow as needed.
const SEATS: usize = 6;

/// The button that shows the next page of an overflowing inbox.
pub(super) struct PageButton {
    lane: usize,
    /// The number of messages on other pages.
    hidden: usize,
    /// The zero-based index of the current page.
    page: usize,
    pages: usize,
}

impl Game {
    /// Returns the visible inbox items, and a paging button for each overflowing inbox. Both are empty once
    /// the game ends, to leave space for the run.
    pub(super) fn visible_seats(&self) -> (Vec<Seat>, Vec<PageButton>) {
        let (mut seats, mut more) = (Vec::new(), Vec::new());
        if self.board().failed_assertion().is_some() || self.reached_goal().is_some() {
            return (seats, more);
        }
        for inbox in self.played.now().seats.chunk_by(|one, other| one.lane == other.lane) {
            if self.spec.is_some() || inbox.iter().all(|seat| seat.index < SEATS) {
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
                let page = hinted.map_or(chosen, |index| index / room);
                messages = messages.into_iter().skip(page * room).take(room).collect();
                more.push(PageButton { lane, hidden: all - messages.len(), page, pages });
            }
            shown.append(&mut messages);
            seats.extend(shown.into_iter().enumerate().map(|(index, seat)| Seat { index, ..seat }));
        }
        (seats, more)
    }
}

impl PageButton {
    /// Adds the paging button to the inbox in `shown`.
    pub(super) fn add_to(&self, shown: &mut GameView) {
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
            slot: SEATS - 1,
            sent: None,
            is_timer: false,
            text: say!("free.more", hidden),
            remark: say!("free.page", page = page + 1, pages),
            is_new: false,
            is_ready: true,
        });
    }
}
