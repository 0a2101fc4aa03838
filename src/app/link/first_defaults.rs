//! Dial defaults that have changed since the first release.
//!
//! Links and saved sessions omit dials with default values, so those from the first release must be read with
//! that release's defaults.

use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Settings;

use crate::comparing::ComparedRunSource;
use crate::view::View;

/// The changed defaults, as (scene ID, dial, default in the first release).
const DEFAULTS: [(&str, &str, i64); 1] = [("cascade", "cascade.load", 10)];

/// Fills in unset parameters with the defaults of the app's first release, which that release's links rely
/// on. Applies to `spec` and to the runs that `view` compares with it.
pub(crate) fn apply_first_defaults(spec: &mut RunSpec, view: &mut View) {
    for (_, dial, value) in DEFAULTS.into_iter().filter(|(scene, _, _)| *scene == spec.scene.id) {
        let first = Settings { dials: [(dial.to_owned(), value)].into(), ..Settings::default() };
        spec.set(first.overlaid(spec.settings())).expect("the range of a dial does not shrink");
        for rival in &mut view.beside.rivals {
            if let ComparedRunSource::Scene { settings, .. } = &mut Arc::make_mut(rival).of {
                *settings = first.overlaid(settings);
            }
        }
    }
}
