//! The world view of the run on screen, for the Lab and for a lesson's step.

use lightcone_course::scenes::shop;
use lightcone_diagram::network::{self, Agency, NetworkState, NetworkView, World, WorldView};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{InFlight, NodeStatus};

use crate::lab::{claims, continued};
use crate::subject::Subject;
use crate::{Model, Pace, Selection, ViewAs, screen, shop_world};

/// A picture narrower than so many pixels has room for the rows of so many cards.
const NARROW: f64 = 480.0;
const MAX_NARROW_CARDS: usize = 5;

impl Model {
    /// How the world is looked at in a picture of this width and height, in pixels.
    pub fn world_view(&self, (width, height): (f64, f64)) -> WorldView {
        let mut view = WorldView::new(NetworkView {
            selection: self.view.selection,
            view_as: self.view.view_as,
            asked_of: (self.guide().asks() && self.is_asking()).then(|| self.view.drawn_lanes()),
            ..NetworkView::new(width.max(1.0), height.max(1.0))
        });
        if !self.guide().is_shown && !continued::is_as_left(self) {
            view.named.extend(match self.view.selection {
                Selection::Node(node) => Some(node),
                Selection::Event(event) if event.index() < self.trace().len() => {
                    Some(self.trace().node(event))
                }
                _ => None,
            });
            // A map names no satellite, so the caption's would not be found.
            if self.engine().topology().constellation.is_some() && view.named.is_empty() {
                let caption = screen::caption(self);
                if caption.is_failure {
                    view.named = super::cast::named_in(&caption.text, self.trace());
                }
            }
            return view;
        }
        let picks = self.guide().staging().map_or(&[][..], |staging| &staging.cards);
        let is_named = |node: &NodeId| picks.iter().any(|(id, _)| id == self.name(*node));
        view.named = NodeId::first(self.trace().nodes()).filter(is_named).collect();
        view.is_named_only =
            !view.named.is_empty() && width < NARROW && self.trace().nodes() > MAX_NARROW_CARDS;
        view.without = self.left_out().to_vec();
        let is_absent = |node: &NodeId| continued::absent(self).iter().any(|id| id == self.name(*node));
        view.absent = NodeId::first(self.trace().nodes()).filter(is_absent).collect();
        if self.is_by_hand() {
            view.network.selection = screen::acted_on(self).map_or(Selection::Nothing, Selection::Node);
        }
        view
    }

    /// The world at the instant that is shown.
    pub fn world(&self, view: &WorldView) -> World {
        // With reduced motion, chips stay where the last turn left them until the run stands still.
        let glides = !self.lesson.is_calm() || self.pace == Pace::Still;
        let tells_all = view.network.view_as == ViewAs::Outside && view.network.asked_of.is_none();
        if tells_all && Subject::of(self).scene().is_some_and(|scene| scene.id == shop::SCENE.id) {
            let now = self.engine().now();
            return shop_world::in_session(
                self.engine(),
                if glides { self.shown_now().max(now) } else { now },
                view,
            );
        }
        let mut state = NetworkState::of(self.engine());
        let agency = |row: screen::AgencyRow| Agency {
            name: row.name.to_owned(),
            nodes: row.nodes,
            is_yours: row.is_yours,
        };
        state.agencies = screen::agencies(self).into_iter().map(agency).collect();
        if glides {
            let ahead = self.shown_now().since(self.engine().now());
            // A loss at a node that is down is no turn, so the engine still has the packet.
            state.in_flight.retain(|packet| {
                !has_landed(packet, ahead) || self.engine().status(packet.name.to) != NodeStatus::Down
            });
            state.in_flight.iter_mut().for_each(|packet| glide(packet, ahead));
        }
        let mut staging = self.staging();
        let mut marks = self.broken();
        // A switch harms its victim whether or not that solves the goal.
        if self.is_asking() && self.guide().kind().is_goal() && self.names_faults() && !self.is_advancing() {
            marks.extend(crate::figure::broken(self.scene(), claims::findings(self), self.engine()));
        }
        for broken in marks.iter().filter(|it| {
            it.is_failure() && it.event.index() < self.trace().len() && !view.without.contains(&it.says)
        }) {
            let (node, is_of_all) =
                (self.trace().node(broken.event), self.trace().is_of_all_nodes(broken.event));
            for place in 0..staging.cards.len() {
                let own = staging.cards[place].node;
                staging.cards[place].is_broken |=
                    if is_of_all { staging.is_victim(own) } else { own == node };
            }
        }
        let mut world = network::world(&state.source(self.engine()), view, &staging);
        for node in crate::picture::question::asked_nodes(self, self.trace()) {
            world.ask_about(self.shown_name(node));
        }
        world
    }
}

/// Whether a packet has reached its receiver in the time since the last turn.
pub(crate) fn has_landed(packet: &InFlight, ahead: Duration) -> bool {
    packet.is_last_hop && packet.held_by.is_none() && packet.remaining < ahead
}

/// Moves a packet on by the time since the last turn.
fn glide(packet: &mut InFlight, ahead: Duration) {
    let (left, passed) = (packet.remaining.0, ahead.0.min(packet.remaining.0));
    let rest = u128::from(1_000_u16.saturating_sub(packet.progress));
    packet.progress += (rest * u128::from(passed)).checked_div(u128::from(left)).unwrap_or(0) as u16;
    packet.remaining = Duration(left - passed);
}
