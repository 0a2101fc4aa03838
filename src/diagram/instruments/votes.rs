//! The `votes` instrument. Each honest node has a row that shows the messages sent to it, with one slot
//! ("seat") per sender.
//!
//! An honest sender's slots have the same colour in every row, whereas a traitor's may differ.

mod brief;
mod paint;
mod read;

use lightcone_words::say;

use self::read::{Column, Poll, Voter};
use super::pen::Pen;
use super::{Input, Instrument, TextTable};

const OPTIONS: [&str; 7] = ["quorum", "result", "single", "any", "note", "brief", "titles"];

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    input.spec.check_options(&OPTIONS)?;
    let (poll, mut pen) = (Poll::read(input)?, Pen::new(input.view));
    let targets = paint::all(&mut pen, &poll, input);
    let description = say!("votes.description", nodes = poll.voters.len());
    Ok(Instrument {
        drawing: pen.finish(say!("instrument.votes"), description),
        handles: Vec::new(),
        targets,
        text_table: text_table(&poll, input),
        strip: 0.0,
    })
}

fn text_table(poll: &Poll<'_>, input: &Input<'_>) -> TextTable {
    let row = |voter: &Voter<'_>| {
        let cell = |column: &Column| {
            let own = column.to(voter.card.node);
            let votes = own.map(|vote| {
                vote.with_fate(say!("votes.from", from = vote.sender(input), value = vote.value.text))
            });
            votes.chain(column.tally(voter).map(|tally| tally.text)).collect::<Vec<_>>().join("; ")
        };
        let result = voter.result.map(|item| voter.with_basis(&item.text));
        [voter.card.name.clone()].into_iter().chain(poll.columns.iter().map(cell)).chain(result).collect()
    };
    let titles = poll.columns.iter().map(|column| match column.view {
        Some(view) => say!("votes.column", kind = column.title, view),
        None => column.title.clone(),
    });
    let head =
        [say!("votes.node").to_owned()].into_iter().chain(titles).chain(poll.result.map(str::to_owned));
    TextTable { head: head.collect(), rows: poll.voters.iter().map(row).collect() }
}
