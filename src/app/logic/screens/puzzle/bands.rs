//! Computes the bands that a puzzle draws along its lanes. A band spans the moves during which a card row
//! keeps one value.

use lightcone_diagram::board::{Band, Row};
use lightcone_engine::sim::{NodeCard, Widget};
use lightcone_words::say;

use super::Game;

/// Returns the text of the row named `label` in a node's state panel (card), or `None` if there is no such
/// row. An empty collection gives an empty string.
pub(super) fn value_of(card: &NodeCard, label: &str) -> Option<String> {
    let widget = &card.rows.iter().find(|row| row.label == *label)?.widget;
    let is_empty = match widget {
        Widget::Value(value) => return Some(value.text.clone()),
        Widget::Keys(keys) => keys.iter().all(Option::is_none),
        Widget::Queue(items) => items.is_empty(),
        _ => false,
    };
    let row = Row { label: String::new(), widget: widget.clone(), is_lit: false };
    Some(if is_empty { String::new() } else { row.says() })
}

impl Game {
    pub(super) fn bands(&self) -> Vec<Band> {
        let down = self.defence.as_ref().map_or(&[][..], |defence| &defence.down);
        let mut bands = Vec::from_iter(down.iter().map(|lane| Band {
            lane: *lane,
            text: say!("puzzle.down").to_owned(),
            is_down: true,
            ..Band::default()
        }));
        for own in self.version().iter().flat_map(|it| &it.bands).filter(|it| !down.contains(&it.node)) {
            let mut open: Option<Band> = None;
            for (moves, position) in self.played.positions().iter().enumerate() {
                let value = position.cards.get(own.node).and_then(|card| value_of(card, &own.row));
                let text = value.and_then(|value| own.text(&value));
                if open.as_ref().map(|band| &band.text) != text.as_ref() {
                    let (to, is_replaced) = (Some(moves), text.is_some());
                    bands.extend(open.take().map(|band| Band { to, is_replaced, ..band }));
                    open = text.map(|text| Band { lane: own.node, from: moves, text, ..Band::default() });
                }
            }
            bands.extend(open);
        }
        bands
    }
}
