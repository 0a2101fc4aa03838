//! A board with the history that its picture needs: the node cards after each move, and the inbox slot of
//! each message and timer.

use lightcone_course::board::{Board, FailureEnding, Move, MoveKind};
use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::NodeCard;

/// A board and all of its positions since the start.
pub(super) struct Played {
    board: Board,
    positions: Vec<Position>,
}

#[derive(Default)]
pub(super) struct Position {
    pub(super) cards: Vec<NodeCard>,
    pub(super) seats: Vec<Seat>,
}

/// An item shown in a node's inbox, with its position there. The item is a pending message, timer or scripted
/// action.
#[derive(Clone, Copy)]
pub(super) struct Seat {
    /// The move that delivers or triggers this item.
    pub(super) taken_by: Move,
    pub(super) lane: usize,
    pub(super) index: usize,
    pub(super) is_new: bool,
}

impl Position {
    /// Computes the node states and inbox layout after the last move on `board`. Pending items keep their
    /// places. A place that was just vacated stays empty, so that a double tap does not make two moves.
    fn after(&self, board: &Board) -> Self {
        let engine = board.engine();
        let timers = NodeId::first(engine.setup().nodes.len()).filter(|node| board.timer(*node).is_some());
        let messages = board.waiting().into_iter().map(|message| Move::Deliver(message.name));
        let script = board.legal_moves().into_iter().filter(|offer| offer.kind() == MoveKind::Script);
        let last = board.columns().last().map(|column| column.made);
        let mut seats: Vec<Seat> = Vec::new();
        for taken_by in timers.map(Move::Ring).chain(messages).chain(script) {
            let lane = taken_by.node().or_else(|| board.cue()?.node).map_or(0, NodeId::index);
            // Script steps reuse their slot, since they are meant to be tapped repeatedly.
            let is_kept = |seat: &&Seat| {
                (seat.taken_by, seat.lane) == (taken_by, lane)
                    && (last != Some(taken_by) || taken_by == Move::Script)
            };
            let is_free = |place: &usize| {
                self.seats.iter().chain(&seats).all(|it| (it.lane, it.index) != (lane, *place))
            };
            let seat = match self.seats.iter().find(is_kept) {
                Some(seat) => Seat { is_new: false, ..*seat },
                None => {
                    Seat { taken_by, lane, index: (0..).find(is_free).unwrap_or(0), is_new: last.is_some() }
                }
            };
            seats.push(seat);
        }
        seats.order_by_key(|seat| (seat.lane, seat.index));
        Self { cards: engine.cards(engine.now()), seats }
    }
}

impl Played {
    pub(super) fn of(board: &Board) -> Self {
        let start = Board::new(&board.run(), board.budget());
        let mut played = Self { positions: vec![Position::default().after(&start)], board: start };
        // Cannot fail, because these moves were played on the same board.
        let _ = board.moves().into_iter().try_for_each(|made| played.play(made));
        played
    }

    pub(super) fn play(&mut self, made: Move) -> Result<(), String> {
        self.board.play(made)?;
        self.positions.push(self.now().after(&self.board));
        Ok(())
    }

    pub(super) fn undo(&mut self) {
        self.board.undo();
        self.positions.truncate(self.board.columns().len() + 1);
    }

    pub(super) fn lift_limits(&mut self) {
        self.board.lift_limits();
    }

    pub(super) fn end(&mut self, close: FailureEnding) {
        self.board.end(close);
    }

    pub(super) fn rewind(&mut self) {
        self.board = Board::new(&self.board.run(), self.board.budget());
        self.positions.truncate(1);
    }

    pub(super) fn board(&self) -> &Board {
        &self.board
    }

    pub(super) fn now(&self) -> &Position {
        &self.positions[self.positions.len() - 1]
    }

    /// Returns all positions from the start to the current one.
    pub(super) fn positions(&self) -> &[Position] {
        &self.positions
    }

    /// Returns the position before the last move.
    pub(super) fn before(&self) -> Option<&Position> {
        self.positions.iter().nth_back(1)
    }
}
