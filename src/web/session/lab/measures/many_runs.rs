//! Plots that aggregate many runs, for the scenes that define them. They are measured incrementally, on
//! request.
//!
//! Control returns to the browser between batches. Must not depend on what is measured.

use std::rc::Rc;

use lightcone_analysis::plots::Plot;
use lightcone_course::explore::measured::{self, Measured};
use lightcone_diagram::{Theme, svg};

use super::{drawn, frame};
use crate::kit::el::{El, button, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

type Measuring = RwSignal<Box<dyn Measured>, LocalStorage>;

/// Builds a card for each of the current scene's plots that aggregate many runs.
pub(super) fn cards(page: Page) -> Vec<El> {
    let scene = page.read(|model| model.scene().id);
    let Some(nothing) = measured::of(scene) else { return Vec::new() };
    let plots = nothing.plots();
    let measured = RwSignal::new_local(nothing);
    let is_working = RwSignal::new(false);
    let card = |(place, first): (usize, &Plot)| {
        let first = first.clone().translated();
        let otherwise = first.clone();
        let plot =
            move || measured.with(|measured| measured.plots().into_iter().nth(place).map(Plot::translated));
        let plot = move || plot().unwrap_or_else(|| otherwise.clone());
        let picture = el("div").class("chart").attr("aria-hidden", "true");
        let (shown, painted) = (picture.raw().clone(), plot.clone());
        follow(move || {
            let plot = painted();
            let is_begun = plot.lines.iter().any(|line| !line.points.is_empty());
            let picture = is_begun.then(|| svg::write(&drawn(&plot, None).draw(), Theme::Page));
            shown.set_inner_html(&picture.unwrap_or_default());
        });
        frame(page, &first, Rc::new(plot), vec![picture, controls(scene, measured, is_working)])
    };
    plots.iter().enumerate().map(card).collect()
}

/// Builds the button that starts or stops collecting data. All of the scene's multi-run plots share one
/// measurement, so the button affects them all.
fn controls(scene: &'static str, measured: Measuring, is_working: RwSignal<bool>) -> El {
    let begin = move || {
        is_working.update(|is_working| *is_working = !*is_working);
        if is_working.get_untracked() {
            if measured.with_untracked(|measured| measured.is_done())
                && let Some(nothing) = measured::of(scene)
            {
                measured.set(nothing);
            }
            advance(measured, is_working);
        }
    };
    let says = move || {
        let (done, all) = measured.with(|measured| measured.progress());
        match (is_working.get(), done) {
            (_, done) if done == all => say!("many-runs.measure-anew").to_owned(),
            (true, _) => say!("many-runs.stop-of", done, all),
            (false, 0) => say!("many-runs.measure").to_owned(),
            (false, _) => say!("many-runs.go-on-of", done, all),
        }
    };
    el("div").class("measure-controls").child(button("", begin).text_by(says))
}

/// Measures one batch, and schedules the next after yielding to the browser.
fn advance(measured: Measuring, is_working: RwSignal<bool>) {
    if !is_working.try_get_untracked().unwrap_or(false) {
        return;
    }
    let is_done = measured.try_update(|measured| {
        measured.measure_next();
        measured.is_done()
    });
    match is_done {
        Some(false) => {
            set_timeout(move || advance(measured, is_working), std::time::Duration::from_millis(1));
        }
        Some(true) | None => drop(is_working.try_set(false)),
    }
}
