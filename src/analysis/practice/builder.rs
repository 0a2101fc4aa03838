//! Builds a run event by event, and chooses columns in which no arrow runs through an event.

use lightcone_engine::base::Sort;

use crate::lettered::{Event, Message, Run};

/// How many columns an event may give way.
const MAX_SHIFT: u32 = 4;

/// The most columns that an arrow may take for each lane that it crosses. A flatter one grazes its neighbours.
const MAX_SLOPE: u32 = 5;

/// The most columns of a message to its own sender, whose bend has to clear the events between.
const MAX_LOOP: u32 = 3;

pub(super) struct Builder {
    /// Its events are in the order in which they were added.
    run: Run,
}

impl Builder {
    pub fn new(lanes: usize) -> Self {
        let lanes = (0..lanes).map(|lane| name("PQRSTUVW", lane)).collect();
        Self { run: Run { lanes, events: Vec::new(), messages: Vec::new(), cuts: Vec::new() } }
    }

    /// Adds an event at least `delay` columns later than it could be. It may receive a send's message, with a label.
    pub fn add(&mut self, lane: usize, receives: Option<(usize, &str)>, delay: u32) -> usize {
        let events = &self.run.events;
        let causes =
            events.iter().filter(|event| event.lane == lane).chain(receives.map(|(send, _)| &events[send]));
        let earliest = causes.map(|cause| cause.at + 1).max().unwrap_or(0) + delay;
        let event = self.put(lane, earliest, receives);
        while self.has_collision() && self.run.events[event].at < earliest + MAX_SHIFT {
            self.run.events[event].at += 1;
        }
        event
    }

    /// Adds an event in a given column.
    pub fn put(&mut self, lane: usize, at: u32, receives: Option<(usize, &str)>) -> usize {
        let to = self.run.events.len();
        self.run.events.push(Event { name: String::new(), lane, at });
        self.run.messages.extend(receives.map(|(from, label)| Message { from, to, label: label.to_owned() }));
        to
    }

    /// Whether an arrow crosses a lane less than a column from an event, or half a column if the arrow is steep.
    fn has_collision(&self) -> bool {
        self.run.messages.iter().any(|message| {
            let (from, to) = (&self.run.events[message.from], &self.run.events[message.to]);
            let (lanes, columns) = (from.lane.abs_diff(to.lane) as u32, to.at - from.at);
            let crossed = from.lane.min(to.lane) + 1..from.lane.max(to.lane);
            self.run.events.iter().filter(|event| crossed.contains(&event.lane)).any(|event| {
                // In columns times `lanes`, which keeps the crossing whole.
                let crossing = from.at * lanes + columns * from.lane.abs_diff(event.lane) as u32;
                let distance = crossing.abs_diff(event.at * lanes);
                if columns < lanes { 2 * distance < lanes } else { distance < lanes }
            })
        })
    }

    /// The run, if it is easy to read, has a message on every lane, and fits into so many columns with none empty.
    pub fn finish_within(self, columns: u32) -> Option<Run> {
        let Run { lanes, events, messages, .. } = &self.run;
        let ends = || messages.iter().map(|message| (&events[message.from], &events[message.to]));
        let is_good = events.iter().all(|event| event.at < columns)
            && (0..lanes.len()).all(|lane| ends().any(|(from, to)| from.lane == lane || to.lane == lane))
            && ends().all(|(from, to)| {
                to.at - from.at <= MAX_LOOP.max(MAX_SLOPE * from.lane.abs_diff(to.lane) as u32)
            })
            && events
                .iter()
                .all(|event| event.at == 0 || events.iter().any(|other| other.at + 1 == event.at))
            && !self.has_collision();
        is_good.then(|| self.finish())
    }

    /// The run, sorted by columns and lettered lane by lane.
    pub fn finish(self) -> Run {
        let mut run = self.run;
        let mut order: Vec<usize> = (0..run.events.len()).collect();
        order.order_by_key(|&event| (run.events[event].lane, event));
        for (place, &event) in order.iter().enumerate() {
            // Without l and o, which look like digits.
            run.events[event].name = name("abcdefghijkmnpqrstuvwxyz", place);
        }
        order.order_by_key(|&event| (run.events[event].at, event));
        let mut places = vec![0; order.len()];
        for (place, &event) in order.iter().enumerate() {
            places[event] = place;
        }
        run.events = order.iter().map(|&event| run.events[event].clone()).collect();
        for message in &mut run.messages {
            (message.from, message.to) = (places[message.from], places[message.to]);
        }
        run.messages.order_by_key(|message| message.to);
        run
    }
}

/// A letter, with a number once all are used.
fn name(letters: &str, place: usize) -> String {
    let (round, letter) = (place / letters.len(), &letters[place % letters.len()..][..1]);
    if round == 0 { letter.to_owned() } else { format!("{letter}{}", round + 1) }
}
