//! Turns a protocol's cards back to the moment on screen, and chooses the cards and rows that a small picture keeps.
//!
//! A sentence is about the row that its scenario or its key event's label names, or else about the one that its node
//! changed last. That row is kept first, on every card that has it. Only a log that the user has typed precedes it.

use std::cmp::Reverse;

use lightcone_diagram::words::without_margin;
use lightcone_diagram::{CardView, EventFilter, RowView, Staging};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Engine, NodeStatus, Widget};
use lightcone_words::{say, translate_formatted};

use crate::Model;
use crate::logic::lab::moment::{Moment, advance, engine_after};
use crate::presentation::picture::staging::picking;

/// A change to one row of a card.
struct Change {
    /// The length of the trace just after the change.
    events: usize,
    node: NodeId,
    row: usize,
}

/// The history of the cards in one run, which is replayed only as far as it has been shown.
pub(super) struct Cards {
    replay: Engine,
    /// The cards as of the replay's latest visible event.
    latest: Vec<CardView>,
    changes: Vec<Change>,
    /// The earlier event whose cards were shown last, with the length of the trace after it, and those cards.
    earlier: Option<(EventId, usize, Vec<CardView>)>,
}

impl Cards {
    pub(super) fn new(model: &Model) -> Self {
        let replay = model.spec().start();
        Self { latest: cards_of(model, &replay), replay, changes: Vec::new(), earlier: None }
    }

    /// Turns the cards of `staging` back to a selected dot or to the violation, and ranks their rows. `subjects` are
    /// the nodes that the headline is about.
    pub(super) fn stage(
        &mut self,
        model: &Model,
        filter: &EventFilter,
        mut subjects: Vec<NodeId>,
        staging: &mut Staging<'_>,
    ) {
        let mut events = model.trace().len();
        let moment = Moment::of(model);
        let key = if let Moment::Key(key) = &moment { Some(key) } else { None };
        let named = key.and_then(|key| key.row.clone());
        if let Some((node, _)) = named {
            subjects.retain(|other| *other != node);
            subjects.insert(0, node);
        }
        if let Moment::Selected(selected) = moment {
            (events, staging.cards) = self.at(model, selected);
            staging.cards_note = say!("cards.at-dot").to_owned();
            subjects = vec![model.trace().node(selected)];
        } else if let Moment::Violation(violation) = moment {
            let (then, cards) = self.at(model, violation);
            if cards.iter().zip(&staging.cards).any(|(then, now)| changed_rows(then, now).next().is_some()) {
                (events, staging.cards) = (then, cards);
                staging.cards_note = say!("cards.at-time", at = without_margin(model.trace().at(violation)));
            }
        }
        self.replay_to(model, filter, events);
        let key_label = key.map_or("", |key| &key.label);
        let subject = subjects.first().and_then(|node| staging.cards.get(node.index()));
        let topic = subject.and_then(|card| {
            let key = |&(index, row): &(usize, &RowView)| {
                (key_label.split(' ').all(|word| word != row.label), self.staleness(card.node, index, events))
            };
            Some(card.rows.iter().enumerate().min_by_key(key)?.1.label.clone())
        });
        let named = named.map(|(_, row)| translate_formatted(lightcone_engine::label(&row)).into_owned());
        let topic = named.or(topic);
        let has_given_disks = model.session.spec().dials().has_given_disks();
        for card in &mut staging.cards {
            let key = |index: usize| {
                (
                    !(has_given_disks && matches!(card.rows[index].widget, Widget::Log(_))),
                    Some(&card.rows[index].label) != topic.as_ref(),
                    self.staleness(card.node, index, events),
                    index,
                )
            };
            let keys = Vec::from_iter((0..card.rows.len()).map(key));
            for (row, own) in card.rows.iter_mut().zip(&keys) {
                row.rank = keys.iter().filter(|other| *other < own).count();
            }
        }
        staging.subjects = subjects;
    }

    /// Returns the length of the trace after the step that contains `event`, and the cards at that point.
    fn at(&mut self, model: &Model, event: EventId) -> (usize, Vec<CardView>) {
        self.earlier.take_if(|(known, ..)| *known != event);
        let (_, events, cards) = self.earlier.get_or_insert_with(|| {
            let engine = engine_after(model, event);
            (event, engine.trace().len(), cards_of(model, &engine))
        });
        (*events, cards.clone())
    }

    fn replay_to(&mut self, model: &Model, filter: &EventFilter, events: usize) {
        loop {
            let before = self.replay.trace().len();
            if before >= events || !advance(&mut self.replay) {
                return;
            }
            let trace = self.replay.trace();
            if trace.events_from(before).all(|event| filter.hides(event)) {
                continue;
            }
            let cards = cards_of(model, &self.replay);
            // A crash empties the rows that are not on disk, but it is the others that matter then.
            for (old, new) in self.latest.iter().zip(&cards).filter(|(_, new)| new.status != NodeStatus::Down)
            {
                let change = |row| Change { events: trace.len(), node: new.node, row };
                self.changes.extend(changed_rows(old, new).map(change));
            }
            self.latest = cards;
        }
    }

    /// Returns a key that is lowest for the row that changed last within the first `events` events. Of rows that
    /// changed together, it is lowest for the one that changes least often, such as a decision beside its tally.
    fn staleness(&self, node: NodeId, row: usize, events: usize) -> (Reverse<usize>, usize) {
        let own = self.changes.iter().filter(|it| (it.node, it.row) == (node, row) && it.events <= events);
        own.fold((Reverse(0), 0), |(_, count), change| (Reverse(change.events), count + 1))
    }
}

fn cards_of(model: &Model, engine: &Engine) -> Vec<CardView> {
    picking(model, engine, engine.now()).cards
}

/// Iterates over the indices of the rows that differ, except for clocks and timers, which change all the time.
fn changed_rows<'a>(old: &'a CardView, new: &'a CardView) -> impl Iterator<Item = usize> + 'a {
    (0..old.rows.len().min(new.rows.len())).filter(|index| {
        let widget = &new.rows[*index].widget;
        *widget != old.rows[*index].widget && !matches!(widget, Widget::Clock(_) | Widget::Timer(_))
    })
}
