//! Builds the World view of the current run, for the Lab and for lesson steps.

use lightcone_course::scenes::shop;
use lightcone_diagram::network::{self, Agency, NetworkPicture, NetworkState, NetworkView};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{InFlight, NodeStatus};

use crate::logic::lab::{claims, continued};
use crate::logic::lesson::kinds::by_hand::timeline::has_landed;
use crate::logic::queries::cast;
use crate::logic::queries::subject::Subject;
use crate::logic::screens::play::shop_world;
use crate::presentation::picture::{figure, question};
use crate::presentation::screen;
use crate::{Model, Pace, Selection, ViewAs};

/// Width in pixels below which a picture counts as narrow.
const NARROW: f64 = 480.0;
/// Maximum number of nodes whose state a narrow picture can show.
const MAX_NARROW_CARDS: usize = 5;

impl Model {
    /// Returns the World view's settings for a picture of the given size in pixels.
    pub fn world_view(&self, (width, height): (f64, f64)) -> NetworkView {
        let mut view = NetworkView {
            selection: self.view.selection,
            view_as: self.view.view_as,
            asked_of: (self.guide().asks() && self.is_asking()).then(|| self.view.drawn_lanes()),
            ..NetworkView::new(width.max(1.0), height.max(1.0))
        };
        if !self.guide().is_shown && !continued::is_as_left(self) {
            if self.features().is_standalone {
                view.without = self.hidden_labels().to_vec();
            }
            view.named.extend(match self.view.selection {
                Selection::Node(node) => Some(node),
                Selection::Event(event) if event.index() < self.trace().len() => {
                    Some(self.trace().node(event))
                }
                _ => None,
            });
            // The map does not label satellites by default, so label those that the caption mentions.
            if self.engine().topology().constellation.is_some() && view.named.is_empty() {
                let caption = screen::caption(self);
                if caption.is_failure {
                    view.named = cast::named_in(&caption.text, self.trace());
                }
            }
            return view;
        }
        let picks = self.guide().picture().map_or(&[][..], |picture| &picture.cards);
        let is_named = |node: &NodeId| picks.iter().any(|(id, _)| id == self.name(*node));
        view.named = NodeId::first(self.trace().nodes()).filter(is_named).collect();
        view.is_named_only =
            !view.named.is_empty() && width < NARROW && self.trace().nodes() > MAX_NARROW_CARDS;
        view.without = self.hidden_labels().to_vec();
        let is_absent = |node: &NodeId| continued::absent(self).iter().any(|id| id == self.name(*node));
        view.absent = NodeId::first(self.trace().nodes()).filter(is_absent).collect();
        if self.is_by_hand() {
            view.selection = screen::acted_on(self).map_or(Selection::Nothing, Selection::Node);
        }
        view
    }

    /// Lays out the World view at the displayed time.
    pub fn world(&self, view: &NetworkView) -> NetworkPicture {
        // With reduced motion, messages are not moved between turns until playback stops.
        let glides = !self.lesson.reduces_motion() || self.pace == Pace::Still;
        let tells_all = view.view_as == ViewAs::Outside && view.asked_of.is_none();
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
            // A loss at a crashed node takes no turn, so the engine still has the packet.
            state.in_flight.retain(|packet| {
                !has_landed(packet, ahead) || self.engine().status(packet.name.to) != NodeStatus::Down
            });
            state.in_flight.iter_mut().for_each(|packet| glide(packet, ahead));
        }
        let mut staging = self.staging();
        let mut marks = self.broken();
        // Show the failure caused by a switch, whether or not it solves the goal.
        if self.is_asking() && self.guide().task().is_goal() && self.names_faults() && !self.is_advancing() {
            marks.extend(figure::broken(self.scene(), claims::findings(self), self.engine()));
        }
        for broken in marks.iter().filter(|it| {
            it.is_failure() && it.event.index() < self.trace().len() && !view.without.contains(&it.says)
        }) {
            let (node, is_of_all) =
                (self.trace().node(broken.event), self.trace().is_of_all_nodes(broken.event));
            for index in 0..staging.cards.len() {
                let own = staging.cards[index].node;
                staging.cards[index].is_broken |=
                    if is_of_all { staging.is_victim(own) } else { own == node };
            }
        }
        let mut world = network::picture(&state.source(self.engine()), view, &staging);
        for node in question::asked_nodes(self, self.trace()) {
            world.ask_about(self.shown_name(node));
        }
        world
    }
}

/// Moves a packet along its link, so that it is animated smoothly between engine steps. `ahead` is the time
/// since the last step.
fn glide(packet: &mut InFlight, ahead: Duration) {
    let (left, passed) = (packet.remaining.0, ahead.0.min(packet.remaining.0));
    let rest = u128::from(1_000_u16.saturating_sub(packet.progress));
    packet.progress += (rest * u128::from(passed)).checked_div(u128::from(left)).unwrap_or(0) as u16;
    packet.remaining = Duration(left - passed);
}
