//! The metrics panel: totals, plots over time, and round-trip times with the effect of a timeout.
//!
//! Must not depend on how plots are drawn.

use lightcone_analysis::measures::{Flows, plots};
use lightcone_analysis::plots::{Plot, Quantity};
use lightcone_analysis::series::quantile;
use lightcone_analysis::trips::{self, Trip};
use lightcone_course::scenes;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_words::say;

use crate::Model;
use crate::state::view::ViewAs;

/// The metrics of a run up to the current position.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Measures {
    /// A text to show instead of the metrics, explaining why they are unavailable. `None` if they are
    /// available.
    pub hidden: Option<String>,
    /// Totals for the run, as (name, value).
    pub figures: Vec<(&'static str, String)>,
    /// The scene's own plots, followed by those that every run has.
    pub plots: Vec<Plot>,
    /// The kinds of request in the run, as (label, number of requests that got a reply).
    pub words: Vec<(String, usize)>,
    /// All requests, with their replies if any.
    pub trips: Vec<Trip>,
    /// The simulation time at which the metrics were computed.
    pub now: TrueTime,
}

/// Computes the metrics of the current run. They are hidden when the run is viewed from one node's
/// perspective, since no single node could measure them.
pub fn measures(model: &Model) -> Measures {
    if let ViewAs::Node(node, _) = model.view.view_as {
        let name = model.shown_name(node);
        let why = say!("measures.hidden-cannot-count-what", name);
        return Measures { hidden: Some(why), ..Measures::default() };
    }
    let trace = model.trace();
    if trace.messages() == 0 {
        let why = say!("measures.no-message-has-been").to_owned();
        return Measures { hidden: Some(why), ..Measures::default() };
    }
    let trips = trips::trips(trace);
    let flows = Flows::of(trace, &trips);
    let mut all = scenes::plots::of(model.scene().id, trace);
    all.extend(plots(trace, &model.engine().topology().links, &flows));
    let all = all.into_iter().map(Plot::translated).collect();
    let mut words: Vec<(String, usize)> = Vec::new();
    for trip in &trips {
        let answered = usize::from(trip.answer.is_some());
        match words.iter_mut().find(|(word, _)| *word == trip.word) {
            Some((_, count)) => *count += answered,
            None => words.push((trip.word.clone(), answered)),
        }
    }
    Measures { hidden: None, figures: figures(&flows), plots: all, words, trips, now: trace.now() }
}

fn figures(flows: &Flows) -> Vec<(&'static str, String)> {
    let sum = |counts: &[u64]| counts.iter().sum::<u64>().to_string();
    let mut figures = vec![
        (say!("measures.sent"), sum(&flows.sent)),
        (say!("measures.arrived"), sum(&flows.arrived)),
        (say!("measures.lost"), sum(&flows.lost)),
        (say!("measures.retries"), sum(&flows.repeated)),
        (say!("measures.duplicates"), sum(&flows.doubled)),
        (say!("measures.payload"), Quantity::Bytes.show(flows.bytes.iter().sum())),
    ];
    if let Some(messages) = flows.messages_per_answer() {
        figures.push((
            say!("measures.questions-answered"),
            say!("measures.of", answered = sum(&flows.answered), asked = sum(&flows.asked)),
        ));
        figures.push((say!("measures.messages-for-each-answer"), Quantity::Hundredths.show(messages)));
    }
    figures
}

impl Measures {
    /// Returns the requests labelled `word`, or all requests if `word` is empty.
    pub fn of_word<'m>(&'m self, word: &'m str) -> impl Iterator<Item = &'m Trip> {
        self.trips.iter().filter(move |trip| word.is_empty() || trip.word == word)
    }

    /// Returns a histogram of the round-trip times of the requests labelled `word`.
    pub fn histogram(&self, word: &str) -> Plot {
        trips::histogram(self.of_word(word)).translated()
    }

    /// Returns a suggested initial timeout, which is the 90th percentile of the round-trip times.
    pub fn first_timeout(&self, word: &str) -> Duration {
        let took: Vec<Duration> = self.of_word(word).filter_map(Trip::took).collect();
        quantile(&took, 900_000).unwrap_or(Duration::millis(100))
    }

    /// Describes how the requests labelled `word` would have fared under `timeout`.
    pub fn timeout_says(&self, word: &str, timeout: Duration) -> String {
        let found = trips::outcomes(self.of_word(word), timeout, self.now);
        let plural = |count: u64, one: &'static str, many: &'static str| if count == 1 { one } else { many };
        say!(
            "measures.with-a-timeout-of",
            timeout,
            in_time = found.in_time,
            count = found.false_alarms,
            alarms = plural(found.false_alarms, say!("word.false-alarm"), say!("word.false-alarms")),
            noticed = found.noticed,
            missed = found.missed
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Msg, Sight};
    use lightcone_engine::base::NodeId;

    #[test]
    fn metrics_appear_once_a_message_has_been_sent() {
        let mut model = Model::new(scenes::find("telemetry").expect("a scene"));
        assert!(measures(&model).hidden.is_some_and(|why| why.contains("No message")));
        (0..200).for_each(|_| model.update(Msg::Step));
        let found = measures(&model);
        assert_eq!(found.hidden, None);
        let figure = |name: &str| {
            found.figures.iter().find(|(known, _)| *known == name).map(|(_, value)| value.clone())
        };
        assert_eq!(figure("sent"), Some(model.trace().messages().to_string()));
        assert!(
            found.words.iter().any(|(word, answered)| word == "pull" && *answered > 5),
            "{:?}",
            found.words
        );
        let all = found.histogram("").lines[0].points.iter().map(|point| point.1).sum::<u64>();
        let by_word = found.words.iter().map(|(_, answered)| *answered as u64).sum::<u64>();
        assert_eq!(all, by_word);
        let timeout = found.first_timeout("pull");
        assert!(found.timeout_says("pull", timeout).starts_with(&format!("With a timeout of {timeout}, ")));
        model.update(Msg::ViewAs(ViewAs::Node(NodeId(50), Sight::Saw)));
        assert!(measures(&model).hidden.is_some_and(|why| why.starts_with("The metrics are hidden, ")));
    }
}
