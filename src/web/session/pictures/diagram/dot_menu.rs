//! Opens the menu of a tapped dot in a protocol.

use lightcone_app::lab::dots;
use lightcone_app::{Model, Selection};
use lightcone_diagram::Picture;
use lightcone_engine::base::EventId;

use super::Diagram;
use crate::kit::dom;
use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::session::pictures::menus::Target;

impl Diagram {
    /// Opens the menu of the selected dot. It lies outside the lanes, so that the cones and all other dots stay
    /// visible.
    pub(super) fn offer_dot(self, takes_focus: bool) {
        let Some((target, event)) = self.page.read(offered) else { return };
        let Some(dot) = self.window_position(event) else { return };
        let visible = if self.is_scrolling() { self.body } else { self.stage };
        let stage = visible.with_value(|it| it.raw().get_bounding_client_rect());
        self.menus.open_row(target, dot, stage, takes_focus);
    }

    /// Installs an effect that keeps an open menu at its dot when the picture is resized, as it is for the rule panel.
    pub(super) fn keep_menu_at_dot(self) {
        follow(move || {
            self.size.track();
            if let Ok(Some(menu)) = document().query_selector(".menu.is-row:popover-open") {
                let has_focus = menu.matches(":focus-within") == Ok(true);
                // The picture is repainted first, and may be gone by then.
                dom::when_settled(move || _ = self.stage.try_with_value(|_| self.offer_dot(has_focus)));
            }
        });
    }

    fn window_position(self, event: EventId) -> Option<(f64, f64)> {
        let place = |picture: &Picture| {
            picture.dots.iter().find(|dot| dot.event == event).map(|dot| picture.frame.turned(dot.at))
        };
        let at = self.picture(place).flatten()?;
        self.stage.with_value(|stage| {
            let (corner, scale) = (stage.raw().get_bounding_client_rect(), dom::display_scale(stage.raw()));
            Some((corner.left() + at.x * scale, corner.top() + at.y * scale))
        })
    }
}

fn offered(model: &Model) -> Option<(Target, EventId)> {
    let Selection::Event(event) = model.view.selection else { return None };
    let is_offered = dots::are_shown(model) && model.is_network() && event.index() < model.trace().len();
    is_offered.then(|| (Target::Event(model.trace().node(event), event), event))
}
