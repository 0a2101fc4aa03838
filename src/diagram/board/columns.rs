//! Positions the stops on the time axis: first the played moves, then the endpoints of the withheld messages.

use super::labels::Label;
use super::{BoardView, Lanes, MoveEffect, Origin, Sent, Stamps};
use crate::shape::Point;

/// Minimum distance in pixels between two markers on one lane, so that each can be tapped.
const MIN_APART: f64 = 26.0;
/// Distance in pixels between the receiver's timeline and the end of an arrow whose message never arrives.
/// The marker for a duplication is drawn at the same distance from the sender's timeline.
const LANE_OFFSET: f64 = 24.0;
/// Spacing in pixels between the arrow tails when one event sends several messages. Messages that could
/// overtake each other use `overtaking_space` if that is wider.
const FAN: f64 = 9.0;

/// Limits on the distance between adjacent columns, in pixels.
struct Pitches {
    max: u32,
    /// The minimum column distance at which every label has its own space.
    comfortable: u32,
    /// The minimum column distance while the game is in progress.
    tight: u32,
    /// The minimum column distance once the game is over.
    min: u32,
}

const HORIZONTAL: Pitches = Pitches { max: 110, comfortable: 44, tight: 24, min: 8 };
const VERTICAL: Pitches = Pitches { max: 50, comfortable: 26, tight: 26, min: 20 };

/// The positions of the run's start and of its moves on the time axis.
pub(super) struct Columns<'v> {
    view: &'v BoardView,
    lanes: Lanes,
    /// The distinct messages in the picture, each with its receiver's lane.
    messages: Vec<(Sent, usize)>,
    /// The length in pixels that each column's labels need along the time axis. Entry 0 is for the start of
    /// the run. The played moves follow, and then the undelivered messages that caused the failure.
    label_lengths: Vec<f64>,
    /// For each column, the number of its sent messages that could overtake another. A message counts if an
    /// earlier one from the same column uses the same link. Entry 0 is for the start of the run.
    races: Vec<f64>,
    pitch: f64,
    /// The position of each column on the time axis, in pixels. Entry 0 is the start of the run. The played
    /// moves follow, and then the undelivered messages that caused the failure.
    pub(super) times: Vec<f64>,
    /// The time-axis position up to which the last label may extend.
    pub(super) end: f64,
}

impl<'v> Columns<'v> {
    /// Lays out the columns as close together as possible while every label has its own space.
    pub(super) fn new(view: &'v BoardView, lanes: Lanes, labels: &[Label]) -> Self {
        let mut label_lengths = vec![0.0_f64; view.stops().count() + 1];
        let (mut races, mut messages) = (label_lengths.clone(), Vec::<(Sent, usize)>::new());
        for label in labels {
            let (need, (width, height)) = (&mut label_lengths[label.at.moves], label.size());
            *need = match lanes.is_vertical {
                true if label.at.moves == 0 => 2.0 * height,
                true => *need + height + 4.0,
                false => need.max(width + 4.0),
            };
        }
        for (sent, lane) in view.messages().filter(|(sent, _)| sent.copied_in.is_none()) {
            if !messages.contains(&(sent, lane)) {
                let is_race = messages.iter().any(|(other, to)| (other.origin, *to) == (sent.origin, lane));
                races[sent.origin.moves] += f64::from(is_race);
                messages.push((sent, lane));
            }
        }
        let mut columns =
            Self { view, lanes, messages, label_lengths, races, pitch: 0.0, times: Vec::new(), end: 0.0 };
        columns.space(columns.pitches().comfortable);
        columns
    }

    fn pitches(&self) -> Pitches {
        if self.lanes.is_vertical { VERTICAL } else { HORIZONTAL }
    }

    /// Adjusts the column spacing to fill `room` pixels. The columns overflow if they cannot fit.
    pub(super) fn fit(&mut self, room: f64) {
        let Pitches { max, comfortable, tight, min } = self.pitches();
        let min = match self.view.stamps {
            Stamps::Hidden if self.view.is_over => min,
            Stamps::Hidden => tight,
            Stamps::Lamport | Stamps::Vector => comfortable,
        };
        for pitch in (min..=max).rev().step_by(2).chain([comfortable]) {
            self.space(pitch);
            if self.end <= room {
                return;
            }
        }
    }

    /// Returns whether the columns are so close together that some labels may not fit.
    pub(super) fn is_crowded(&self) -> bool {
        self.pitch < f64::from(self.pitches().tight)
    }

    fn space(&mut self, pitch: u32) {
        let (is_vertical, pitch) = (self.lanes.is_vertical, f64::from(pitch));
        let share = ((pitch - 16.0) / (f64::from(self.pitches().comfortable) - 16.0)).clamp(0.0, 1.0);
        let mut time = match is_vertical {
            true => self.label_lengths[0] + if self.view.is_over { 42.0 } else { 20.0 },
            false => self.label_lengths[0] / 2.0 + 22.0,
        };
        // For each lane, the position of its last marker and the end of that marker's labels.
        let mut ends = vec![(time, time + self.label_lengths[0] / 2.0); self.lanes.count];
        (self.pitch, self.times, self.end) = (pitch, vec![time], time + pitch / 2.0);
        for (before, (lane, _)) in self.view.stops().enumerate() {
            let lane = self.copied_from(before).unwrap_or(lane);
            let (need, (mark, label)) = (share * self.label_lengths[before + 1], ends[lane]);
            let step = if before > self.view.columns.len() { pitch.min(16.0) } else { pitch };
            // An outer lane has no space beside it, so its labels go between its markers.
            let is_outer = is_vertical && self.lanes.count > 3 && (lane == 0 || lane + 1 == self.lanes.count);
            let apart = MIN_APART * (1.0 + share * f64::from(is_outer));
            let soonest = (time + step + self.overtaking_space(before)).max(mark + apart);
            time = soonest.max(if is_vertical { self.end + 10.0 } else { label + need / 2.0 });
            ends[lane] = (time, time + if is_vertical { need - 10.0 } else { need / 2.0 });
            self.end = self.end.max(ends[lane].1);
            self.times.push(time);
        }
        let widest = self.label_lengths.iter().copied().fold(0.0, f64::max);
        self.end = self.end.max(widest + 4.0).max(time + 18.0 + self.overtaking_space(self.times.len() - 1));
    }

    /// Returns the extra space, in pixels, to leave after column number `moves`. It separates messages sent
    /// on the same link, so that their arrows visibly cross if one overtakes another.
    fn overtaking_space(&self, moves: usize) -> f64 {
        self.races[moves].min(2.0) * self.pitch
    }

    pub(super) fn point(&self, at: Origin) -> Point {
        self.lanes.on(at.lane, self.times[at.moves])
    }

    /// Returns the sender's lane if column `nth` duplicates a message.
    fn copied_from(&self, nth: usize) -> Option<usize> {
        let MoveEffect::Copy(sent) = self.view.columns.get(nth)?.effect else { return None };
        Some(sent.origin.lane)
    }

    fn mark(&self, nth: usize, (lane, sent): (usize, Option<Sent>)) -> Point {
        let is_event = self.view.columns.get(nth).is_some_and(|column| column.effect.is_event());
        let short = sent
            .filter(|_| !is_event)
            .map_or(0.0, |it| if it.origin.lane < lane { -LANE_OFFSET } else { LANE_OFFSET });
        let across = match self.copied_from(nth) {
            Some(sender) => self.lanes.across(sender) - short,
            None => self.lanes.across(lane) + short,
        };
        self.lanes.at(self.times[nth + 1], across)
    }

    /// Returns the position of the marker for each played move, followed by one for each undelivered message
    /// that caused the failure.
    pub(super) fn marks(&self) -> Vec<Point> {
        self.view.stops().enumerate().map(|(nth, stop)| self.mark(nth, stop)).collect()
    }

    /// Returns the point at which a message's arrow starts. If one event sends several messages, their tails
    /// are spread out in send order between that event and the next column. A duplicate's arrow starts at the
    /// move that created it.
    pub(super) fn departure(&self, sent: Sent) -> Point {
        if let Some((nth, column)) = sent.copied_in.and_then(|nth| Some((nth, self.view.columns.get(nth)?))) {
            return self.mark(nth, (column.lane, column.effect.sent()));
        }
        // If pending messages left at separate points, their lines would cross on the way to the inbox slots.
        if self.view.stops().all(|(_, other)| other.is_none_or(|it| it.origin != sent.origin)) {
            return self.point(sent.origin);
        }
        let Origin { lane, moves } = sent.origin;
        let all = || self.messages.iter().filter(|(other, _)| other.origin == sent.origin);
        let room = self.times.get(moves + 1).unwrap_or(&self.end) - self.times[moves];
        let further = all().count().max(2) as f64 - 1.0;
        let spread = (FAN * further).min(0.4 * room).max(self.overtaking_space(moves));
        let earlier = all().filter(|(other, _)| other.number < sent.number).count();
        self.lanes.on(lane, self.times[moves] + spread * earlier as f64 / further)
    }

    /// Returns the arrow tails that do not start at their send event's dot, as `(send event, tail position)`.
    /// Tails are shifted along the timeline when one event sends several messages.
    pub(super) fn later_departures(&self) -> impl Iterator<Item = (Origin, Point)> {
        let all = self.messages.iter().map(|(sent, _)| (sent.origin, self.departure(*sent)));
        all.filter(|(origin, at)| *at != self.point(*origin))
    }
}
