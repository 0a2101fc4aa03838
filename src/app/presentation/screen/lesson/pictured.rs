//! View-models of a step's chart and counters.
//!
//! Both are computed from the current run, up to the displayed time. Must not depend on how they are drawn.

use lightcone_analysis::plots::{Line, Plot};
use lightcone_course::scenes::{Evidence, plots};
use lightcone_diagram::chart::{Chart, ChartView, Stretch, chart, stretches};
use lightcone_words::say;

use crate::Model;
use crate::logic::lesson::Phase;
use crate::presentation::picture::question;
use crate::state::view::ViewAs;

/// The view-model of a chart that is a step's main picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charted {
    /// The chart's data up to the current time.
    pub plot: Plot,
    /// The chart lines of the baseline run in a before-and-after comparison. Empty until the learner has
    /// answered.
    pub before: Vec<Line>,
    /// Labelled time intervals to mark on the chart, such as outages.
    pub stretches: Vec<Stretch>,
    /// The current simulation time, in nanoseconds.
    pub now: u64,
    /// A value that the y-axis must reach, even if the data so far is lower.
    pub most: u64,
}

/// Returns the current step's chart, if any. There is none in a single node's view, since a node cannot
/// observe the others.
pub fn charted(model: &Model) -> Option<Charted> {
    if !model.guide().is_shown || model.view.view_as != ViewAs::Outside {
        return None;
    }
    let look = &model.pictured_run()?.picture;
    let id = look.chart.as_ref()?;
    let mut plot =
        plots::of(model.scene().id, model.trace()).into_iter().find(|plot| plot.id == id)?.translated();
    let before = model.guide().camera.chart_before.clone().filter(|_| model.guide().phase != Phase::Asked);
    plot.end = plot.end.max(look.window.map_or(model.engine().setup().horizon, |(_, to)| to).0);
    Some(Charted {
        before: before.map(|plot| plot.translated().lines).unwrap_or_default(),
        stretches: stretches(model.trace(), &look.without),
        now: model.shown_now().0,
        // Before the answer, the axis would reveal how high the lines rise.
        most: if model.guide().phase == Phase::Asked { 0 } else { model.guide().max },
        plot,
    })
}

/// Returns whether the learner is currently being asked to predict how the chart continues.
pub fn is_chart_asked(model: &Model) -> bool {
    model.guide().asks() && question::is_framed(model)
}

impl Charted {
    /// Lays out the chart at the given size in pixels.
    pub fn chart(&self, width: f64, height: f64) -> Chart {
        let Self { plot, before, stretches, now, most: max } = self;
        chart(
            plot,
            ChartView { now: Some(*now), most: *max, stretches, before, ..ChartView::new(width, height) },
        )
    }

    /// Describes the chart for screen readers: each line's latest and highest values, and the marked
    /// intervals.
    pub fn says(&self) -> String {
        let counts = self.plot.y.counts;
        let line = |line: &Line| {
            let max = line.points.iter().map(|point| point.1).max()?;
            let last = line.points.last()?.1;
            Some(say!(
                "pictured.now-at-most",
                name = line.name,
                last = counts.show(last),
                most = counts.show(max)
            ))
        };
        let time = |at: u64| lightcone_engine::base::Duration(at).to_string();
        let stretch = |stretch: &Stretch| match stretch.to {
            Some(to) => {
                say!("pictured.from-to", stretch = stretch.says, from = time(stretch.from), to = time(to))
            }
            None => say!("pictured.since", stretch = stretch.says, from = time(stretch.from)),
        };
        let told: Vec<String> =
            self.plot.lines.iter().filter_map(line).chain(self.stretches.iter().map(stretch)).collect();
        match told.is_empty() {
            true => self.plot.says.to_owned(),
            false => format!("{} {}.", self.plot.says, told.join("; ")),
        }
    }
}

/// Returns the counters shown below the lanes, as (name, value) pairs. In a node's view, values that the node
/// cannot know are shown as "?".
pub fn tally(model: &Model) -> Vec<(String, String)> {
    let Some(shown) = model.pictured_run().filter(|_| model.guide().is_shown) else { return Vec::new() };
    let spec = model.spec();
    let evidence = Evidence::new(model.engine(), &spec, model.engine().next_at().is_none());
    let row = |(name, measure): &(String, lightcone_course::lesson::Measure)| {
        let is_known = match model.view.view_as {
            ViewAs::Outside => true,
            ViewAs::Node(own, _) => measure.is_own(own),
        };
        let value = match is_known {
            true => measure.read(&evidence).map_or_else(|| "–".to_owned(), |value| value.to_string()),
            false => "?".to_owned(),
        };
        (name.clone(), value)
    };
    shown.picture.tally.iter().map(row).collect()
}
