//! The Lab's selector for the clock whose timestamps are drawn.

use lightcone_words::say;

use crate::logic::queries;
use crate::logic::queries::controls::Choices;
use crate::{Model, Msg, Panel, ViewMsg};

const STAMPS: &str = "stamps";
/// The clocks that a protocol or a drawing offers without *Tools*.
const BASIC_CLOCKS: [&str; 3] = ["lamport", "vector", "wall"];

/// Returns the options of the clock selector. The first has an empty value, and hides timestamps.
pub fn choices(model: &Model) -> Choices {
    let mut clocks = queries::header(model).clocks;
    if model.features().has_few_controls && !model.page().is_open(Panel::Tools) {
        clocks.options.retain(|(id, _)| BASIC_CLOCKS.contains(&id.as_str()) || *id == clocks.chosen);
    }
    clocks.options.insert(0, (String::new(), say!("lab.no-stamps").to_owned()));
    if !model.view.overlays.contains(&STAMPS) {
        clocks.chosen.clear();
    }
    clocks
}

/// Shows the timestamps for `value`, which is one of the options from [`choices`].
pub fn choose(model: &mut Model, value: String) {
    if model.view.overlays.contains(&STAMPS) == value.is_empty() {
        model.update(Msg::Look(ViewMsg::Overlay(STAMPS, !value.is_empty())));
    }
    model.update(Msg::Clock(value));
}

/// Returns a notice that explains why timestamps are missing or skip numbers, if they do. `is_crowded` means
/// that some did not fit in the diagram.
pub fn remark(model: &Model, is_crowded: bool) -> String {
    if !model.view.overlays.contains(&STAMPS) {
        return String::new();
    }
    if model.page().is_open(Panel::World) || model.instrument().is_some() {
        return say!("lab.stamps-on-lanes").to_owned();
    }
    let skips = super::camera::is_plain(model) && matches!(model.view.clock.as_str(), "lamport" | "vector");
    let remarks = [skips.then(|| say!("lab.stamps-skip")), is_crowded.then(|| say!("lab.stamps-crowded"))];
    remarks.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
