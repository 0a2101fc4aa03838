//! A lesson step's visual aids outside the canvas: the band of outcomes, and the handles of the timeout
//! indicators.

use lightcone_app::aids::RestCache;
use lightcone_diagram::aids::{self, outcome};
use lightcone_diagram::{Theme, svg};

use super::Diagram;
use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;

/// The unscaled height of the row that shows a step's outcomes above the picture, in pixels. In a taller
/// container, as in a lecture, the row is magnified.
const NATURAL_HEIGHT: f64 = 88.0;

impl Diagram {
    /// Builds the row above the picture that shows the outcomes of a lesson step's run. It is hidden if there
    /// are none to show.
    pub(crate) fn outcomes(self) -> El {
        let (page, cache) = (self.page, StoredValue::new_local(RestCache::default()));
        let outcomes = page.part(move |model| {
            page.is_world.track();
            cache.try_update_value(|cache| cache.band(model)).flatten()
        });
        let paper = el("div").attr("aria-hidden", "true");
        let (size, own) = (dom::size_of(&paper), paper.clone());
        follow(move || {
            let (width, height) = size.get();
            let larger = (height / NATURAL_HEIGHT).max(1.0);
            let band = outcomes.get().filter(|_| width.min(height) >= 1.0);
            let band = band.map(|outcomes| outcome::band(&outcomes, (width / larger, height / larger)));
            own.raw().set_inner_html(&band.map(|band| svg::write(&band, Theme::Page)).unwrap_or_default());
        });
        let text = el("p")
            .class("visually-hidden")
            .text_by(move || outcome::describe(&outcomes.get().unwrap_or_default()));
        el("div")
            .class("stage-outcomes")
            .has_by("hidden", move || outcomes.with(Option::is_none))
            .child(paper)
            .child(text)
    }

    /// Builds the drag handles at the ends of the timeout indicators on the lanes.
    pub(crate) fn fuse_handles(self) -> El {
        let handles = move || {
            self.painted.track();
            self.kept
                .with_value(|kept| kept.stage.as_ref().map(|stage| aids::handles(stage).to_vec()))
                .unwrap_or_default()
        };
        el("div").class("fuse-handles").each(
            handles,
            |handle| handle.effect.clone(),
            move |row| self.handle(row),
        )
    }
}
