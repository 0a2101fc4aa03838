//! The instrument `cluster`: the large world's discs, pipes and messages, seated for a protocol and with its state beside them.
//!
//! The rows of the cards choose the protocol: a log means Raft, and a decision two-phase commit. With `seats` the lesson
//! says what to show.

mod board;
mod commit;
mod custom;
mod detour;
mod raft;
mod seats;
mod traffic;

use lightcone_engine::sim::Widget;
use lightcone_words::say;

use super::{Input, Instrument};

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    if input.spec.option("seats").is_some() {
        return custom::draw(input);
    }
    input.spec.check_options(&["leaders"])?;
    let nodes = || input.cards.iter().map(|card| card.node);
    let servers = nodes().take_while(|node| matches!(input.row(*node, "log"), Some(Widget::Log(_)))).count();
    if servers > 0 {
        return Ok(raft::draw(input, servers));
    }
    let coordinator = nodes().find(|node| input.row(*node, commit::VOTES).is_some());
    coordinator.map(|node| commit::draw(input, node)).ok_or_else(|| say!("protocol.unknown").to_owned())
}
