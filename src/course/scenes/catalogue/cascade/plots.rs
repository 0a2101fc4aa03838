//! The plots of one run: goodput, the length of the queues, response times, and running totals.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_analysis::plots::{Axis, Form, Line, Plot, Quantity};
use lightcone_analysis::series::counts;
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::backend::WORK;
use lightcone_programs::crowd::{ASK, BUSY, GAVE_UP, SERVED};
use lightcone_words::say;

use super::{FRONT, LAST};

pub(super) fn plots(trace: &Trace) -> Vec<Plot> {
    vec![goodput(trace), queues(trace), responses(trace), totals(trace)]
}

/// Plots the number of requests served and attempts made in each completed second.
pub(in crate::scenes) fn goodput(trace: &Trace) -> Plot {
    const SECOND: Duration = Duration::secs(1);
    let line = |name: &str, kind: EventKind, word: &str| {
        let is_it = |event| trace.kind(event) == kind && trace.label_word(event) == word;
        let over = (trace.now().0 / SECOND.0) as usize;
        let points = counts(trace, SECOND, is_it).into_iter().take(over).enumerate();
        let points = points.map(|(second, count)| (second as u64 * SECOND.0, u64::from(count))).collect();
        Line { name: name.to_owned(), points }
    };
    Plot {
        id: "served",
        title: say!("plot.served"),
        says: say!("plot.served.says"),
        x: Axis::TIME,
        y: Axis::linear(say!("plot.each-second"), Quantity::Count),
        form: Form::Steps,
        lines: vec![
            line(say!("plot.served-line"), EventKind::Decide, SERVED),
            line(say!("plot.attempts-line"), EventKind::Send, ASK),
        ],
        end: trace.now().0,
    }
}

/// Plots the length of the front end's queue, and the number of requests that clients hold back, if they ever
/// do.
fn queues(trace: &Trace) -> Plot {
    let mut lines = vec![Line { name: say!("plot.at-the-front").to_owned(), points: front_queue(trace) }];
    let points = held_back(trace);
    if points.iter().any(|point| point.1 > 0) {
        lines.push(Line { name: say!("plot.held-back").to_owned(), points });
    }
    Plot {
        id: "backlog",
        title: say!("plot.waiting"),
        says: say!("plot.waiting.says"),
        x: Axis::TIME,
        y: Axis::linear(say!("plot.waiting-axis"), Quantity::Count),
        form: Form::Steps,
        lines,
        end: trace.now().0,
    }
}

/// Appends a point, replacing the last one if it has the same time.
fn put(points: &mut Vec<(u64, u64)>, at: u64, value: u64) {
    points.pop_if(|last| last.0 == at);
    points.push((at, value));
}

/// Returns the number of attempts waiting for a slot in the front end's pool, as a `(time, count)` point per
/// change.
pub(super) fn front_queue(trace: &Trace) -> Vec<(u64, u64)> {
    let (mut points, mut length) = (vec![(0, 0)], 0_u64);
    for event in trace.events().filter(|&event| trace.node(event) == FRONT) {
        length = match (trace.kind(event), trace.label_word(event)) {
            (EventKind::Receive, ASK) => length + 1,
            (EventKind::Send, WORK | BUSY) => length.saturating_sub(1),
            (EventKind::Crash, _) => 0,
            _ => continue,
        };
        put(&mut points, trace.at(event).0, length);
    }
    points
}

/// Returns the number of requests that clients have created but neither sent nor abandoned, as a
/// `(time, count)` point per change.
fn held_back(trace: &Trace) -> Vec<(u64, u64)> {
    let (mut points, mut held) = (vec![(0, 0)], BTreeSet::new());
    let mut made = BTreeMap::new();
    for event in trace.events() {
        let (node, at) = (trace.node(event), trace.at(event));
        match (trace.kind(event), trace.label_word(event)) {
            _ if makes_request(trace, event) => {
                let request = made.entry(node).or_insert(0_u32);
                *request += 1;
                held.insert((node, Some(*request)));
            }
            (EventKind::Send, ASK) | (EventKind::Decide, GAVE_UP) => {
                held.remove(&(node, trace.label_number(event)));
            }
            (EventKind::Crash, _) => {
                made.remove(&node);
                held.retain(|request| request.0 != node);
            }
            _ => continue,
        }
        put(&mut points, at.0, held.len() as u64);
    }
    points
}

/// Returns the completion time of each served request and its latency since the first attempt, in
/// nanoseconds.
pub(super) fn response_times(trace: &Trace) -> Vec<(u64, u64)> {
    let (mut points, mut asked) = (Vec::new(), BTreeMap::new());
    for event in trace.events() {
        let (request, at) = ((trace.node(event), trace.label_number(event)), trace.at(event).0);
        match (trace.kind(event), trace.label_word(event)) {
            (EventKind::Send, ASK) => {
                asked.entry(request).or_insert(at);
            }
            (EventKind::Decide, SERVED) => points.extend(asked.remove(&request).map(|from| (at, at - from))),
            _ => {}
        }
    }
    points
}

fn responses(trace: &Trace) -> Plot {
    Plot {
        id: "responses",
        title: say!("plot.responses"),
        says: say!("plot.responses.says"),
        x: Axis::TIME,
        y: Axis::linear(say!("plot.response-time"), Quantity::Nanos),
        form: Form::Steps,
        lines: vec![Line { name: say!("plot.served-requests").to_owned(), points: response_times(trace) }],
        end: trace.now().0,
    }
}

/// Plots the cumulative numbers of requests created and served. A mitigation is scored by their final values.
fn totals(trace: &Trace) -> Plot {
    let line = |name: &str, is_it: &dyn Fn(EventId) -> bool| {
        let mut points = vec![(0, 0)];
        for (count, event) in (1..).zip(trace.events().filter(|&event| is_it(event))) {
            put(&mut points, trace.at(event).0, count);
        }
        Line { name: name.to_owned(), points }
    };
    let is_served = |event| (trace.kind(event), trace.label_word(event)) == (EventKind::Decide, SERVED);
    Plot {
        id: "totals",
        title: say!("plot.totals"),
        says: say!("plot.totals.says"),
        x: Axis::TIME,
        y: Axis::linear(say!("plot.totals-axis"), Quantity::Count),
        form: Form::Steps,
        lines: vec![
            line(say!("plot.served-line"), &is_served),
            line(say!("plot.made-line"), &|event| makes_request(trace, event)),
        ],
        end: trace.now().0,
    }
}

/// Returns whether a client group creates a new request at `event`. It need not send the request immediately.
fn makes_request(trace: &Trace, event: EventId) -> bool {
    (trace.kind(event), trace.label_word(event)) == (EventKind::Timer, "next")
        && trace.at(event).since_epoch() < LAST
}

#[cfg(test)]
mod tests {
    use lightcone_analysis::series::times;
    use lightcone_engine::sim::{Settings, Tape};
    use lightcone_programs::crowd::Crowd;
    use lightcone_programs::front::Front;

    use super::*;
    use crate::scenes::cascade::CROWDS;
    use crate::scenes::{Evidence, RunSpec};

    #[test]
    fn plotted_queue_lengths_match_the_node_state_under_every_mitigation() {
        let mut most_held = 0;
        for remedy in 0..7 {
            let mut settings = Settings::default();
            settings.dials.insert("cascade.remedy".to_owned(), remedy);
            let spec = RunSpec::new("cascade", None, settings, Tape::default()).expect("a remedy");
            let mut engine = spec.start();
            while engine.now().since_epoch() < Duration::secs(14) && engine.step().is_ok() {}
            let (run, trace) = (Evidence::new(&engine, &spec, false), engine.trace());
            let front = serde_json::json!(run.state::<Front>(FRONT));
            let waiting = front["waiting"].as_array().expect("a queue").len() as u64;
            assert_eq!(front_queue(trace).last().map(|point| point.1), Some(waiting), "remedy {remedy}");
            let unsent = |crowd| {
                let crowd = serde_json::json!(run.state::<Crowd>(crowd));
                let open = crowd["open"].as_array().expect("requests");
                open.iter().filter(|request| request["attempts"] == 0).count() as u64
            };
            let held: u64 = CROWDS.into_iter().map(unsent).sum();
            assert_eq!(held_back(trace).last().map(|point| point.1), Some(held), "remedy {remedy}");
            most_held = most_held.max(held);
            let last = |line: usize| totals(trace).lines[line].points.last().map_or(0, |point| point.1);
            assert_eq!(last(0), response_times(trace).len() as u64, "remedy {remedy}");
            assert!(last(1) >= last(0) + held, "remedy {remedy}");
            let all: u64 = times(trace, ASK, SERVED).into_values().flatten().map(|time| time.0).sum();
            assert_eq!(response_times(trace).iter().map(|point| point.1).sum::<u64>(), all);
        }
        assert!(most_held > 0, "backpressure holds requests back");
    }
}
