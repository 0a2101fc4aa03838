//! Draws a model's instrument, a specialised view of one kind of state. See [`PictureCache::instrument`].

use lightcone_diagram::instruments::{self, Input, Instrument, InstrumentKind};
use lightcone_diagram::shape::Drawing;
use lightcone_diagram::{Axis, Stage, View};

use super::PictureCache;
use crate::Model;
use crate::logic::lab::{camera, instrument};
use crate::logic::lesson::{self, open_question, pacing};
use crate::logic::queries::subject::Subject;
use crate::presentation::screen;

impl PictureCache {
    /// Draws the model's instrument at `size` pixels. Returns `None` if no instrument is shown, and an error
    /// if its options are invalid for the run.
    pub fn instrument(&mut self, model: &Model, size: (f64, f64)) -> Option<Result<Instrument, String>> {
        let mut drawn = self.twins(model, size).or_else(|| self.single(model, size))?;
        if let Some(drawn) = drawn.as_mut().ok().filter(|_| !self.is_still) {
            let is_pinned = pacing::keeps_labels(model);
            let has_tapped = is_pinned && pacing::added_acts(model) > 0;
            let centres = super::badges::add(model, drawn, if has_tapped { &self.pins.badges } else { &[] });
            if is_pinned {
                self.pins.badges = centres;
            }
        }
        Some(drawn)
    }

    fn single(&mut self, model: &Model, size: (f64, f64)) -> Option<Result<Instrument, String>> {
        let spec = model.instrument()?;
        let mut view = view_of(model, size);
        view.speaks = !model.is_moving();
        if !model.trace().is_timeless() {
            view.axis = Axis::TrueTime;
        }
        if instrument::shows_free_cluster(model) {
            view.without.clear();
        }
        if spec.kind == InstrumentKind::History && model.workload().is_some() {
            return Some(Ok(self.calls(model, view)));
        }
        self.follow(model, &view);
        // The other instruments choose their own part of the run, such as the latest exchange.
        if model.features().is_previewed && matches!(spec.kind, InstrumentKind::Roles | InstrumentKind::Waits)
        {
            view.window = self.framed(model, &view).window;
            view.is_brief = true;
        }
        // A protocol offers its diagram separately, so its lesson's picture gets the whole stage.
        let has_strip = model.guide().has_strip() && !model.features().is_standalone;
        let state = &model.page().instrument;
        let pinned =
            (!self.is_still && pacing::keeps_labels(model)).then(|| self.pins.positions(model, size));
        let drawn = self.with_source(model, None, |source| {
            instruments::draw(&Input {
                spec,
                source,
                view: &view,
                engine: Subject::of(model).engine(),
                cards: &model.declared_cards(),
                absent: camera::absent(model),
                seats: &lesson::reserved_lanes(model),
                is_in_seconds: model.guide().is_in_seconds(),
                dial: &|name| model.dial_state(name),
                positions: pinned.as_ref().unwrap_or(&state.positions),
                taps: &screen::node_taps(model),
                pointed: state.pointed,
                is_asking: model.has_open_question() || open_question::is_at_stake_in_lab(model),
                is_network: model.is_network(),
                is_stepped: model.guide().stepped_to == Some(model.position()) && !model.is_moving(),
            })
            .map(|drawn| super::question::framed(model, model.trace(), drawn))
            .map(|drawn| if has_strip { drawn } else { Instrument { strip: 0.0, ..drawn } })
        });
        if let (Some(_), Ok(drawn)) = (pinned, &drawn) {
            self.pins.record(model, drawn);
        }
        Some(drawn)
    }

    /// Draws a workload's client calls. The layout covers the whole run, so that it does not shift during
    /// playback.
    fn calls(&mut self, model: &Model, mut view: View) -> Instrument {
        let is_over = model.session.is_over() || model.engine().halt().is_some();
        let ended = if is_over {
            view.now = None;
            model.engine()
        } else {
            self.ended.take_if(|(revision, _)| *revision != model.revision());
            let play = || {
                let mut engine = model.spec().start();
                while engine.step().is_ok() {}
                (model.revision(), engine)
            };
            &self.ended.get_or_insert_with(play).1
        };
        instruments::calls::draw(ended, &model.pictured_calls(ended), &view)
    }

    /// Draws the current specialised view (instrument) with a small space-time diagram (strip) below it. The
    /// result is one picture of the given size, for printing and export.
    pub fn instrument_with_strip(&mut self, model: &Model, size: (f64, f64)) -> Option<Drawing> {
        Some(match self.instrument_and_strip(model, size)? {
            (instrument, Some(lanes)) => instruments::stacked(instrument.drawing, lanes.draw()),
            (instrument, None) => instrument.drawing,
        })
    }

    /// Lays out the instrument and its strip, if it has one, so that together they have the given size.
    pub(super) fn instrument_and_strip(
        &mut self,
        model: &Model,
        (width, height): (f64, f64),
    ) -> Option<(Instrument, Option<Stage>)> {
        let whole = self.instrument(model, (width, height))?.ok()?;
        if whole.strip <= 0.0 {
            return Some((whole, None));
        }
        let strip = (height * whole.strip).round();
        let instrument = self.instrument(model, (width, height - strip))?.ok()?;
        Some((instrument, Some(self.stage(model, &view_of(model, (width, strip)), 0.0))))
    }
}

fn view_of(model: &Model, size: (f64, f64)) -> View {
    if model.is_guided() { model.lesson_view(size, false) } else { model.lab_view(size) }
}
