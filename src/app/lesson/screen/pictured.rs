//! What stands with the lanes beside a lesson's step, or before them: the chart of a rate, and the tally of a count.
//!
//! Both are counted in the run on screen, up to now. Must not know how they are painted.

use lightcone_analysis::plots::{Line, Plot};
use lightcone_course::scenes::{Evidence, plots};
use lightcone_diagram::chart::{Chart, ChartView, Stretch, chart, stretches};
use lightcone_words::say;

use crate::Model;
use crate::lesson::Phase;
use crate::view::ViewAs;

/// A chart that is the picture of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charted {
    /// Its lines so far.
    pub plot: Plot,
    /// The same lines of the step's `before` run, once the step is answered.
    pub before: Vec<Line>,
    /// What was the case for a while.
    pub stretches: Vec<Stretch>,
    /// The present.
    pub now: u64,
    /// How far its second axis goes at least.
    pub most: u64,
}

/// The chart of the present step, if it has one. No node can count what others do.
pub fn charted(model: &Model) -> Option<Charted> {
    if !model.guide().is_shown || model.view.view_as != ViewAs::Outside {
        return None;
    }
    let look = &model.pictured_moment()?.look;
    let id = look.chart.as_ref()?;
    let mut plot =
        plots::of(model.scene().id, model.trace()).into_iter().find(|plot| plot.id == id)?.translated();
    let before = model.guide().camera.chart_before.clone().filter(|_| model.guide().phase != Phase::Asked);
    plot.end = plot.end.max(look.window.map_or(model.engine().setup().horizon, |(_, to)| to).0);
    Some(Charted {
        before: before.map(|plot| plot.translated().lines).unwrap_or_default(),
        stretches: stretches(model.trace(), &look.without),
        now: model.shown_now().0,
        // Before the answer the axis would tell how far it goes.
        most: if model.guide().phase == Phase::Asked { 0 } else { model.guide().most },
        plot,
    })
}

/// Whether an open question asks how the chart's lines go on.
pub fn is_chart_asked(model: &Model) -> bool {
    model.guide().asks() && crate::picture::question::is_framed(model)
}

impl Charted {
    /// The chart in a box of so many pixels.
    pub fn chart(&self, width: f64, height: f64) -> Chart {
        let Self { plot, before, stretches, now, most } = self;
        chart(
            plot,
            ChartView { now: Some(*now), most: *most, stretches, before, ..ChartView::new(width, height) },
        )
    }

    /// What it shows now, for speech: each line's last value and its highest, and what was the case.
    pub fn says(&self) -> String {
        let counts = self.plot.y.counts;
        let line = |line: &Line| {
            let most = line.points.iter().map(|point| point.1).max()?;
            let last = line.points.last()?.1;
            Some(say!(
                "pictured.now-at-most",
                name = line.name,
                last = counts.show(last),
                most = counts.show(most)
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

/// What the present step counts below the lanes: names and numbers. What the eyes of a node can't count is a question mark.
pub fn tally(model: &Model) -> Vec<(String, String)> {
    let Some(moment) = model.pictured_moment().filter(|_| model.guide().is_shown) else { return Vec::new() };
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
    moment.look.tally.iter().map(row).collect()
}
