//! The `logs` instrument. It shows replicated logs, with a row for each server and a column for each index.

pub(super) mod given;
mod grid;
mod marks;
mod rows;
mod state;
mod traffic;

use lightcone_engine::sim::{EntryState, LogEntry, NodeCard, Trace, Widget};
use lightcone_words::say;

use self::grid::Grid;
use self::state::{Cluster, Server};
use super::pen::Pen;
use super::{Action, Input, Instrument, Target, TextTable};
use crate::stage::widgets;

const OPTIONS: [&str; 10] =
    ["progress", "votes", "term", "entry", "committed", "leader", "value", "fields", "commits", "stamps"];

pub(super) fn fits(_: &Trace, cards: &[NodeCard]) -> bool {
    state::first_log(cards).is_some()
}

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    input.spec.check_options(&OPTIONS)?;
    let cluster = Cluster::read(input)?;
    let (grid, mut pen) = (Grid::new(input, &cluster), Pen::new(input.view));
    rows::draw(&mut pen, &grid, &cluster, input);
    marks::draw(&mut pen, &grid, &cluster, input);
    let target = |server: &Server<'_>| {
        let log = log(server, grid.first);
        let state = [server.card.name.clone(), server.state(false), server.vote(false)];
        let state: Vec<String> = state.into_iter().filter(|it| !it.is_empty()).collect();
        Some(Target {
            action: Action::Node(server.card.node),
            name: format!("{}. {}: {log}.", state.join(", "), say!("logs.log")),
            area: grid.head(grid.row(server.card.node)?),
        })
    };
    let mut targets: Vec<Target> = cluster.servers.iter().filter_map(target).collect();
    targets.extend(cluster.clients.iter().filter_map(|card| {
        let area = grid.head(grid.row(card.node)?);
        Some(Target { action: Action::Node(card.node), name: card.name.clone(), area })
    }));
    targets.extend(traffic::draw(&mut pen, &grid, input));
    let (servers, entries) = (cluster.servers.len(), cluster.longest());
    let description = match cluster.committed {
        Some(committed) => say!("logs.description-committed", servers, entries, committed),
        None => say!("logs.description", servers, entries),
    };
    Ok(Instrument {
        drawing: pen.finish(say!("instrument.logs"), description),
        handles: Vec::new(),
        targets,
        text_table: text_table(&cluster, input),
        strip: if input.is_narrow() { 0.0 } else { 0.17 },
    })
}

/// Formats a server's log entries from index `first` onwards.
fn log(server: &Server<'_>, first: usize) -> String {
    let entries = server.log.iter().filter(|(place, _)| *place >= first).map(|(_, entry)| entry);
    if server.has_terms {
        return widgets::says(&Widget::Log(entries.cloned().collect()));
    }
    let entries = entries.filter(|entry| entry.state != EntryState::Overwritten);
    let item = |entry: &LogEntry| match entry.state {
        EntryState::Stored => format!("{} ({})", entry.command, say!("logs.uncommitted")).into(),
        _ => entry.command.clone().into(),
    };
    widgets::says(&Widget::Queue(entries.map(item).collect()))
}

fn text_table(cluster: &Cluster<'_>, input: &Input<'_>) -> TextTable {
    let head = [
        say!("logs.server"),
        say!("logs.state"),
        input.spec.option("term").unwrap_or(say!("logs.term")),
        say!("logs.vote"),
        say!("logs.log"),
        say!("logs.match-index"),
        say!("logs.next-index"),
    ];
    let number = |number: Option<usize>| number.map(|it| it.to_string()).unwrap_or_default();
    let row = |server: &Server<'_>| {
        vec![
            server.card.name.clone(),
            server.state(false),
            number(server.term.map(|term| term as usize)),
            server.vote(false),
            log(server, 0),
            number(server.progress.map(|it| it.0)),
            number(server.progress.map(|it| it.1)),
        ]
    };
    let mut twin =
        TextTable { head: head.map(str::to_owned).into(), rows: cluster.servers.iter().map(row).collect() };
    if cluster.servers.iter().all(|server| !server.has_terms) {
        // For a plain list, remove the empty Raft-specific columns.
        for column in (0..head.len()).rev() {
            if twin.rows.iter().all(|row| row[column].is_empty()) && column > 1 {
                twin.rows.iter_mut().chain([&mut twin.head]).for_each(|row| _ = row.remove(column));
            }
        }
    }
    twin
}
