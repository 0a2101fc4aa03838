//! A table that tests six stores against four consistency models.

use lightcone_words::say;

use crate::scenes::extras::board::{Ask, Board, Line};

/// A table of which consistency models each store violates.
pub(super) static BOARD: Board = Board {
    id: "ladder",
    scene: "promises",
    says: say!("board.promises"),
    asks: &[Ask::Breaks("linearizable", "")],
    runs: 40,
    rows: &[
        Line::new(
            say!("board.promises.each-member-in-turn"),
            &[TWO, "promises.store = own-member", "promises.clients = change"],
        )
        .meaning(say!("board.promises.each-member-in-turn.means")),
        Line::new(say!("board.promises.own-member"), &[TWO, "promises.store = own-member"])
            .meaning(say!("board.promises.own-member.means")),
        Line::new(say!("board.promises.newest-of-two"), &[TWO, "promises.store = newest-of-two"])
            .meaning(say!("board.promises.newest-of-two.means")),
        Line::new(say!("board.promises.own-causal-order"), &[TWO, "promises.store = causal"])
            .meaning(say!("board.promises.own-causal-order.means")),
        Line::new(say!("board.promises.one-leader-writes"), &[TWO, "promises.store = leader"])
            .meaning(say!("board.promises.one-leader-writes.means")),
        Line::new(say!("board.promises.and-told-to-two"), &[TWO, "promises.store = told"])
            .meaning(say!("board.promises.and-told-to-two.means")),
    ],
    columns: &[
        Line::new(say!("board.promises.linearizable"), LONG_TAIL_SETTINGS)
            .meaning(say!("board.promises.linearizable.means")),
        Line::new(say!("board.promises.sequential"), LONG_TAIL_SETTINGS)
            .meaning(say!("board.promises.sequential.means"))
            .asking(&[Ask::Breaks("sequential", "")]),
        Line::new(say!("board.promises.causal"), LONG_TAIL_SETTINGS)
            .meaning(say!("board.promises.causal.means"))
            .asking(&[Ask::Breaks("causal", "")]),
        Line::new(say!("board.promises.read-your-writes"), LONG_TAIL_SETTINGS)
            .meaning(say!("board.promises.read-your-writes.means"))
            .asking(&[Ask::Breaks("read-your-writes", "")]),
    ],
};

/// Settings that delay many messages without losing any, so that reads can observe a partly replicated write.
const LONG_TAIL_SETTINGS: &[&str] = &["latency.tail = 30 %", "latency.tail-least = 100 ms"];
const TWO: &str = "promises.work = two-records";
