//! Measures a failure detector's quality: how often it suspects a live node, and how long it takes to detect
//! a crash.
//!
//! A suspicion is an event whose label has a given text and the suspect's node number. The trace's outages
//! show which nodes were really down. A paused node is alive, so suspecting it is a false alarm. The metrics
//! are the mistakes and the detection time of Chen, Toueg and Aguilera, *On the Quality of Service of Failure
//! Detectors* (2002), section 2.
//!
//! Must not depend on the detector's algorithm.

use lightcone_engine::base::{Duration, EventId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{SpanKind, Trace};

/// The node that runs a failure detector, and the labels of the detector's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Watchman {
    /// The node that runs the failure detector.
    pub node: NodeId,
    /// The label of the events that start a suspicion.
    pub suspects: &'static str,
    /// The label of the events that end a suspicion.
    pub trusts: &'static str,
}

/// A period during which a failure detector suspected a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alarm {
    /// The event that starts the suspicion.
    pub event: EventId,
    /// The suspected node.
    pub of: NodeId,
    /// The event that ends the suspicion, or `None` if it has not ended.
    pub end: Option<EventId>,
    /// Whether the suspected node was alive when the suspicion began.
    pub is_false: bool,
}

/// A permanent crash, with the time that the failure detector took to notice it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Death {
    /// The crashed node.
    pub of: NodeId,
    /// The time of the crash.
    pub at: TrueTime,
    /// The time from the crash to the start of the final suspicion, or zero if that began earlier. `None` if
    /// the crash has not been detected.
    pub noticed_after: Option<Duration>,
}

/// Returns all suspicions that a failure detector raised, in order.
pub fn alarms(trace: &Trace, watchman: Watchman) -> Vec<Alarm> {
    let outages: Vec<_> = trace.spans().filter(|span| span.kind == SpanKind::Outage).collect();
    let is_alive = |node: NodeId, at: TrueTime| {
        !outages
            .iter()
            .any(|span| span.nodes.contains(&node) && span.from <= at && span.to.is_none_or(|end| at < end))
    };
    let mut alarms: Vec<Alarm> = Vec::new();
    for event in trace.events().filter(|&event| trace.node(event) == watchman.node) {
        let word = trace.label_word(event);
        let number = trace.label_number(event).and_then(|number| u16::try_from(number).ok());
        let Some(of) = number.map(NodeId) else { continue };
        if word == watchman.suspects {
            let is_false = is_alive(of, trace.at(event));
            alarms.push(Alarm { event, of, end: None, is_false });
        } else if word == watchman.trusts
            && let Some(alarm) = alarms.iter_mut().rev().find(|alarm| alarm.of == of)
        {
            alarm.end = Some(event);
        }
    }
    alarms
}

/// Returns the nodes that are down at the end of the trace, other than the detector's own, sorted by crash
/// time.
pub fn deaths(trace: &Trace, watchman: Watchman) -> Vec<Death> {
    let alarms = alarms(trace, watchman);
    let lasts = trace.spans().filter(|span| span.kind == SpanKind::Outage && span.to.is_none());
    let death = |of: NodeId, at: TrueTime| {
        let noticed = alarms.iter().rev().find(|alarm| alarm.of == of).filter(|alarm| alarm.end.is_none());
        Death { of, at, noticed_after: noticed.map(|alarm| trace.at(alarm.event).since(at)) }
    };
    let mut deaths: Vec<Death> = lasts
        .filter_map(|span| span.nodes.first().map(|&of| death(of, span.from)))
        .filter(|death| death.of != watchman.node)
        .collect();
    deaths.order_by_key(|death| (death.at, death.of));
    deaths
}

/// A failure detector's results, accumulated over many runs with one setting of its parameter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Point {
    /// The value of the failure detector's tuning parameter, such as its timeout.
    pub dial: i64,
    /// The number of runs accumulated.
    pub runs: u32,
    /// The number of suspicions of live nodes.
    pub false_alarms: u64,
    /// The number of permanent crashes.
    pub deaths: u64,
    /// The number of crashes that were still undetected at the end of their run.
    pub unnoticed: u64,
    /// The total detection time. An undetected crash counts until the end of its run.
    pub delay: Duration,
}

impl Point {
    /// Creates empty statistics for a failure detector whose tuning parameter is set to `dial`.
    pub fn new(dial: i64) -> Self {
        Self { dial, ..Self::default() }
    }

    /// Adds the results of a run that lasted until `end`. False alarms before `since` are ignored, to exclude
    /// the detector's warm-up.
    pub fn add(&mut self, trace: &Trace, watchman: Watchman, since: TrueTime, end: TrueTime) {
        self.runs += 1;
        let counts = |alarm: &&Alarm| alarm.is_false && trace.at(alarm.event) >= since;
        self.false_alarms += alarms(trace, watchman).iter().filter(counts).count() as u64;
        for death in deaths(trace, watchman) {
            self.deaths += 1;
            self.unnoticed += u64::from(death.noticed_after.is_none());
            let delay = death.noticed_after.unwrap_or_else(|| end.since(death.at));
            self.delay = Duration(self.delay.0.saturating_add(delay.0));
        }
    }

    /// Returns the mean number of false alarms per run.
    pub fn alarms_mean(&self) -> f64 {
        self.false_alarms as f64 / f64::from(self.runs.max(1))
    }

    /// Returns the mean time to detect a crash.
    pub fn delay_mean(&self) -> Duration {
        Duration(self.delay.0 / self.deaths.max(1))
    }
}

/// Estimates the number of false alarms per run when the mean detection time is `delay`. Interpolates
/// linearly between the points of `curve`, and returns `None` outside their range.
///
/// Such a curve is measured by varying the detector's timeout, since a longer timeout delays detection.
pub fn alarms_at(curve: &[Point], delay: Duration) -> Option<f64> {
    let mut sorted: Vec<&Point> = curve.iter().collect();
    sorted.order_by_key(|point| point.delay_mean());
    sorted.windows(2).find_map(|pair| {
        let (from, to) = (pair[0].delay_mean(), pair[1].delay_mean());
        if delay < from || delay > to || from == to {
            return None;
        }
        let share = (delay - from).0 as f64 / (to - from).0 as f64;
        Some(pair[0].alarms_mean() + share * (pair[1].alarms_mean() - pair[0].alarms_mean()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn false_alarms_are_interpolated_linearly_between_points() {
        let point = |alarms: u64, millis: u64| Point {
            runs: 10,
            false_alarms: alarms,
            deaths: 2,
            delay: Duration::millis(2 * millis),
            ..Point::new(0)
        };
        let curve = [point(0, 900), point(40, 100), point(20, 500)];
        assert_eq!(alarms_at(&curve, Duration::millis(100)), Some(4.0));
        assert_eq!(alarms_at(&curve, Duration::millis(300)), Some(3.0));
        assert_eq!(alarms_at(&curve, Duration::millis(700)), Some(1.0));
        assert_eq!(alarms_at(&curve, Duration::millis(99)), None);
        assert_eq!(alarms_at(&curve, Duration::millis(901)), None);
    }
}
