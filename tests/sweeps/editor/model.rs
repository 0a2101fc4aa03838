//! Model-based test that applies random edits to both a figure's source and a simple reference model.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_analysis::lettered;
use lightcone_formats::notation::source::{Arm, Document, Edit, End, Slot};

use super::figures::{Dice, document};
use crate::seeds::is_extended;

/// Names and labels that need quoting in some positions, or that look like keywords of the figure notation.
const TEXTS: [&str; 14] =
    ["a", "P", "x y", "wait", "1.", "a & b", "# no", "é[1]", "a->b", "cut", "m1", "lanes", "as", "<b>: 2"];

fn event(document: &Document, name: &str) -> usize {
    let trace = &document.figure().trace;
    trace.events().position(|event| lettered::name(trace, event) == name).expect(name)
}

/// A reference model of a figure, in which lanes and events are identified by name.
#[derive(Clone, Debug, Default, PartialEq)]
struct Model {
    lanes: Vec<String>,
    /// The lane and time slot of each event, keyed by event name.
    events: BTreeMap<String, (String, u32)>,
    /// A map from each receive event to its send event.
    senders: BTreeMap<String, String>,
    /// Lost messages, as `(send event, destination lane)` pairs.
    losses: BTreeSet<(String, String)>,
}

impl Model {
    fn of(document: &Document) -> Self {
        let trace = &document.figure().trace;
        let name = |event| lettered::name(trace, event).to_owned();
        let mut model = Self { lanes: trace.names().to_vec(), ..Self::default() };
        for event in trace.events() {
            let at = lettered::column(trace.at(event));
            assert_eq!(at.fract(), 0.0, "{}", document.source());
            model.events.insert(name(event), (trace.name(trace.node(event)).to_owned(), at as u32));
            model.senders.extend(trace.cause_elsewhere(event).map(|send| (name(event), name(send))));
        }
        for message in trace.message_ids().filter(|&message| trace.first_arrival(message).is_none()) {
            let lane = trace.name(trace.receiver(message)).to_owned();
            model.losses.insert((name(trace.sent(message).expect("a send")), lane));
        }
        model
    }

    fn is_possible(&self) -> bool {
        let mut arrows = Vec::from_iter(self.losses.iter().map(|(send, lane)| (send, lane)));
        arrows.extend(self.senders.iter().map(|(receive, send)| (send, &self.events[receive].0)));
        !self.lanes.is_empty()
            && BTreeSet::from_iter(&self.lanes).len() == self.lanes.len()
            && BTreeSet::from_iter(self.events.values()).len() == self.events.len()
            && BTreeSet::from_iter(&arrows).len() == arrows.len()
            && arrows.iter().all(|&(send, lane)| self.events[send].0 != *lane)
            && self.senders.iter().all(|(receive, send)| self.events[send].1 < self.events[receive].1)
    }

    fn is_local(&self, event: &String) -> bool {
        self.senders.iter().all(|(receive, send)| receive != event && send != event)
            && self.losses.iter().all(|(send, _)| send != event)
    }

    fn drop_loose_ends(&mut self) {
        self.events.retain(|_, (lane, _)| self.lanes.contains(lane));
        self.senders
            .retain(|receive, send| self.events.contains_key(receive) && self.events.contains_key(send));
        self.losses.retain(|(send, lane)| self.events.contains_key(send) && self.lanes.contains(lane));
    }

    fn rename(&mut self, event: impl Fn(&String) -> String, lane: impl Fn(&String) -> String) {
        self.lanes = self.lanes.iter().map(&lane).collect();
        self.events = self.events.iter().map(|(name, (own, at))| (event(name), (lane(own), *at))).collect();
        self.senders = self.senders.iter().map(|(receive, send)| (event(receive), event(send))).collect();
        self.losses = self.losses.iter().map(|(send, to)| (event(send), lane(to))).collect();
    }

    /// Applies a random, possibly invalid change to the model, and returns the equivalent `Edit` of
    /// `document`.
    fn change(&mut self, dice: &mut Dice, document: &Document) -> Option<Edit> {
        let slot = Slot { lane: dice.below(self.lanes.len()), instant: dice.below(12) as u32 };
        let (lane, text) = (self.lanes[slot.lane].clone(), TEXTS[dice.below(TEXTS.len())].to_owned());
        if self.events.len() < dice.below(22) {
            let name = ('a'..='z').map(String::from).find(|name| !self.events.contains_key(name))?;
            self.events.insert(name, (lane, slot.instant));
            return Some(Edit::Add(slot));
        }
        let mut any = || self.events.keys().nth(dice.below(self.events.len())).cloned();
        let (one, other) = (any()?, any()?);
        let (first, second, send) =
            (event(document, &one), event(document, &other), self.senders.get(&one).cloned());
        let renamed = |old: &String, name: &String| if name == old { text.clone() } else { name.clone() };
        Some(match dice.below(26) {
            0..=2 => self.events.insert(one, (lane, slot.instant)).map(|_| Edit::Move(first, slot))?,
            3 => self.events.remove(&one).map(|_| Edit::Delete(first))?,
            4 if !self.events.contains_key(&text) => {
                self.rename(|name| renamed(&one, name), String::clone);
                Edit::Rename(first, text)
            }
            5 => Edit::Label(first, text),
            6 => self.senders.remove(&one).map(|_| Edit::Unsend(Arm::To(first)))?,
            7 => {
                let (lane, instant) = self.events.remove(&one)?;
                let slot = Slot { lane: self.lanes.iter().position(|name| *name == lane)?, instant };
                self.losses.insert((send?, lane));
                Edit::Head(Arm::To(first), End::Lost(slot))
            }
            8 | 9 if self.is_local(&other) => {
                self.senders.remove(&one);
                self.senders.insert(other, send?);
                Edit::Head(Arm::To(first), End::Event(second))
            }
            10 | 11 if !self.senders.contains_key(&other) => {
                self.senders.insert(one, other).map(|_| Edit::Tail(Arm::To(first), End::Event(second)))?
            }
            12 => {
                let from = self.events[&one].1;
                self.events.values_mut().for_each(|(_, at)| *at += u32::from(*at >= from));
                Edit::MakeRoom(first)
            }
            13 if self.lanes.len() < 4 => {
                self.lanes.push(('P'..).map(String::from).find(|name| !self.lanes.contains(name))?);
                Edit::AddLane
            }
            13 => {
                self.lanes.remove(slot.lane);
                Edit::DeleteLane(slot.lane)
            }
            14 => {
                self.rename(String::clone, |name| renamed(&lane, name));
                Edit::RenameLane(slot.lane, text)
            }
            15 => {
                let to = dice.below(self.lanes.len());
                self.lanes.remove(slot.lane);
                self.lanes.insert(to, lane);
                Edit::MoveLane(slot.lane, to)
            }
            _ if send.is_none() && self.is_local(&other) => {
                self.senders.insert(other, one);
                Edit::Send(End::Event(first), End::Event(second))
            }
            _ => return None,
        })
    }
}

/// Maps each event, identified by `(name, lane, time)`, to whether it lies inside the figure's first cut.
fn inside(document: &Document) -> BTreeMap<(String, String, u64), bool> {
    let trace = &document.figure().trace;
    let entry = |event| {
        let node = trace.node(event);
        let key = (lettered::name(trace, event).to_owned(), trace.name(node).to_owned(), trace.at(event).0);
        (key, trace.own_count(event) as usize <= document.cuts()[0].counts[node.index()])
    };
    trace.events().map(entry).collect()
}

#[test]
fn randomly_edited_diagram_matches_the_reference_model() {
    let start = "# note1\nlanes P, Q, R # note2\npinned\nP [a] -> Q as m1: hi & R [b] #note3\nwait 3 # note4\n\
                 // note5\nQ [c] receives m1   # note6\ncut C: P 1, R 1 # note7\n";
    let mut made = BTreeMap::<String, [usize; 2]>::new();
    let has_every_edit = |made: &BTreeMap<String, [usize; 2]>| {
        made.len() == 14
            && made.values().all(|[done, _]| *done >= 10)
            && ["Add", "Move", "Send", "Head", "Tail"].iter().all(|kind| made[*kind][1] >= 10)
    };
    for seed in 0..100 {
        if seed >= 20 && !is_extended() && has_every_edit(&made) {
            break;
        }
        let (mut dice, mut document) = (Dice::new(seed), document(start));
        let mut model = Model::of(&document);
        for _ in 0..120 {
            let mut next = model.clone();
            let Some(edit) = next.change(&mut dice, &document) else { continue };
            next.drop_loose_ends();
            let (edited, context) =
                (document.edited(&edit), format!("{edit:?}(seed {seed}) on\n{}", document.source()));
            assert_eq!(edited.is_ok(), next.is_possible(), "{context}{:?}", edited.err());
            made.entry(context.split('(').next().unwrap().to_owned()).or_default()
                [usize::from(edited.is_err())] += 1;
            let Ok((edited, subject)) = edited else { continue };
            assert_eq!(Model::of(&edited), next, "{context}");
            assert!(
                (1..=7).all(|nth| edited.source().matches(&format!("note{nth}")).count() == 1),
                "{context}"
            );
            let trace = &edited.figure().trace;
            assert!(trace.events().all(|event| !trace.label(event).contains("note")), "{context}");
            let before = inside(&document);
            assert!(
                inside(&edited).iter().all(|(key, now)| before.get(key).is_none_or(|was| was == now)),
                "{context}"
            );
            if let Edit::Label(_, text) = &edit {
                assert_eq!(edited.label(subject.unwrap()), text, "{context}");
            }
            (document, model) = (edited, next);
        }
    }
    assert!(has_every_edit(&made), "{made:?}");
}
