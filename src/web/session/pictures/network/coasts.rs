//! The map's coastlines, which are loaded when a map is first shown.

use lightcone_diagram::shape::Point;

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::texts;
use crate::session::page::Page;

/// The rings of `coasts.txt`; none until it has come.
pub(super) fn coasts(page: Page) -> RwSignal<Vec<Vec<Point>>> {
    let coasts = RwSignal::new(Vec::new());
    let is_map = page.part(|model| model.engine().topology().constellation.is_some());
    follow(move || {
        if is_map.get() {
            wasm_bindgen_futures::spawn_local(async move {
                let text = texts::fetch("coasts.txt").await.unwrap_or_default();
                let rings =
                    text.lines().filter_map(|line| line.split(' ').map(point).collect::<Option<Vec<_>>>());
                let _ = coasts.try_set(rings.collect());
            });
        }
    });
    coasts
}

fn point(text: &str) -> Option<Point> {
    let (east, north) = text.split_once(',')?;
    Some(Point::new(east.parse::<i32>().ok()?.into(), north.parse::<i32>().ok()?.into()))
}
