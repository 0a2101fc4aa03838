//! The view settings of a run: observer, clock, lanes, axis and selection.
//!
//! The view is stored in links but never affects the run. Must not depend on how the run is drawn.

pub(crate) mod finder;
pub(crate) mod history;

use lightcone_analysis::Frontier;
use lightcone_diagram::overlays;
use lightcone_engine::base::{EventId, NodeId};

use crate::state::comparing::spec::Beside;
use lightcone_course::scenes::{Scene, debris};
pub(crate) use lightcone_diagram::Look;
pub use lightcone_diagram::{Axis, Selection, Sight, ViewAs};

/// The ID of each diagram overlay, and whether it is on by default.
///
/// This is copied from the overlay catalogue at compile time. Using the catalogue at run time would add all
/// the drawing code to the release page's initial download.
pub(crate) static OVERLAYS: &[(&str, bool)] = &{
    let (mut all, mut place) = ([("", false); overlays::ALL.len()], 0);
    while place < all.len() {
        all[place] = (overlays::ALL[place].id, overlays::ALL[place].is_usual);
        place += 1;
    }
    all
};

/// The settings that determine how a run is displayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct View {
    /// The observer from whose point of view the run is shown.
    pub view_as: ViewAs,
    /// The ID of the clock whose timestamps label the events.
    pub clock: String,
    /// The quantity shown on the diagram's time axis.
    pub axis: Axis,
    /// The selected event, message or node, which the inspector shows.
    pub selection: Selection,
    /// The lanes to show, in order. An empty list shows all nodes in their default order.
    pub lanes: Vec<NodeId>,
    /// Layout options for the lanes and the time axis.
    pub look: Look,
    /// The cut that is drawn on the diagram, if any. A cut divides each node's events into those before it
    /// and those after it.
    pub cut: Option<Frontier>,
    /// The IDs of the enabled overlays, in catalogue order.
    pub overlays: Vec<&'static str>,
    /// A second event to compare with the selected one.
    pub second: Option<EventId>,
    /// The runs being compared with the current one.
    pub beside: Beside,
}

impl Default for View {
    fn default() -> Self {
        Self {
            view_as: ViewAs::default(),
            clock: String::new(),
            axis: Axis::default(),
            selection: Selection::default(),
            lanes: Vec::new(),
            look: Look::default(),
            cut: None,
            overlays: OVERLAYS.iter().filter(|(_, is_usual)| *is_usual).map(|(id, _)| *id).collect(),
            second: None,
            beside: Beside::default(),
        }
    }
}

impl View {
    /// Returns a scene's initial view with the given lanes. Timestamps are shown if the scene is about
    /// clocks.
    pub(crate) fn first(scene: &Scene, lanes: Vec<NodeId>) -> Self {
        let mut view = Self { clock: scene.clock.to_owned(), lanes, ..Self::default() };
        // The debris scene starts with the message arrows alone.
        view.show_overlay("stamps", scene.is_about_clocks() && scene.id != debris::ID);
        view
    }

    /// Returns the nodes whose lanes are drawn, in order. An empty list means all nodes.
    ///
    /// When the run is viewed from one node's perspective, that node is always included. When comparing what
    /// it saw in several runs, it is the only one, since the other lanes would be empty.
    pub fn drawn_lanes(&self) -> Vec<NodeId> {
        match self.view_as {
            ViewAs::Node(own, Sight::Saw) if !self.beside.rivals.is_empty() => vec![own],
            ViewAs::Node(own, _) if !self.lanes.is_empty() && !self.lanes.contains(&own) => {
                std::iter::once(own).chain(self.lanes.iter().copied()).collect()
            }
            ViewAs::Node(..) | ViewAs::Outside => self.lanes.clone(),
        }
    }

    /// Returns the layout options to draw with. Grouping and filtering are turned off when comparing what one
    /// node saw in several runs, because only one lane is drawn.
    pub fn drawn_look(&self) -> Look {
        match self.view_as {
            ViewAs::Node(_, Sight::Saw) if !self.beside.rivals.is_empty() => {
                Look { talks_with: None, groups: Vec::new(), ..self.look }
            }
            ViewAs::Node(..) | ViewAs::Outside => self.look.clone(),
        }
    }

    /// Turns an overlay on or off.
    pub(crate) fn show_overlay(&mut self, id: &str, is_on: bool) {
        let is_shown = |other: &&str| if *other == id { is_on } else { self.overlays.contains(other) };
        self.overlays = OVERLAYS.iter().map(|(id, _)| *id).filter(is_shown).collect();
    }

    /// Updates the view after the node count has changed from `before` to `nodes`, as it can when a fault is
    /// toggled. New nodes are shown, and references to removed nodes are cleared.
    pub(crate) fn follow_nodes(&mut self, before: usize, nodes: usize) {
        if !self.lanes.is_empty() {
            self.lanes.retain(|lane| lane.index() < nodes);
            let came = NodeId::first(nodes).skip(before).filter(|node| !self.lanes.contains(node));
            let came: Vec<NodeId> = came.collect();
            self.lanes.extend(came);
        }
        if let ViewAs::Node(node, _) = self.view_as
            && node.index() >= nodes
        {
            self.view_as = ViewAs::Outside;
        }
        if let Selection::Node(node) = self.selection
            && node.index() >= nodes
        {
            self.selection = Selection::Nothing;
        }
    }
}

/// Returns the initial view of `scene`.
pub(crate) fn view_of(scene: &'static Scene) -> View {
    let lanes = scene.lanes.iter().filter_map(|name| scene.node_named(name)).collect();
    View::first(scene, lanes)
}

/// Default width of an exported figure, in pixels. It fits a slide with margins.
pub const WIDTH: f64 = 1_200.0;
