//! The large world, for scenes of a few nodes: discs, wide pipes, and each fallacy as a thing on them.
//!
//! The faults are read from the engine and the fates. What only a scene knows comes as a [`Dressing`].
//! The instrument `cluster` seats the same discs, pipes and messages for a protocol.
//!
//! | module | job |
//! |---|---|
//! | `seats` | where the nodes stand, and how large they are |
//! | `pipe` | the shape of a link |
//! | `signs` | the faults, on and beside the pipes |
//! | `traffic` | where each message is |
//! | `ornaments` | what a dressing puts on the nodes |
//! | `legible` | what gives way to a text |
//! | `paint`, `glyphs` | chips, tags and small symbols as shapes |

mod glyphs;
mod legible;
mod ornaments;
mod paint;
mod pipe;
pub(super) mod seats;
mod signs;
mod traffic;

use lightcone_engine::base::{Duration, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, Icon, NodeCard};

pub use self::glyphs::Glyph;
pub(crate) use self::glyphs::{coins, inked, snail};
pub(crate) use self::pipe::Pipe;
use super::{NetworkState, Sheet, World, WorldView};
use crate::shape::{Figure, Font};
use crate::stage::{CardView, Staging};
use crate::theme::Tone;

/// What a scene that plays in true time adds to the picture.
pub struct Dressing<'a> {
    /// The instant that is drawn, between the last turn and the next.
    pub now: TrueTime,
    /// How much longer than its flight a message is drawn, so that one without latency is seen.
    pub crossing: Duration,
    /// The icon of each of the scene's nodes.
    pub icons: &'a [Icon],
    /// The face of people: sad below zero, glad above.
    pub mood: i8,
    /// How a message looks.
    pub cargo: &'a dyn Fn(MessageId) -> Option<Cargo>,
    /// The node whose link is the bottleneck while bandwidth is finite.
    pub narrow_at: NodeId,
    /// The node that changes its address.
    pub mover: Option<Mover>,
    /// The node that has another format.
    pub foreigner: Option<NodeId>,
    /// What transport has cost so far, in cents.
    pub bill: u64,
    /// The defences that nodes wear.
    pub badges: Vec<(NodeId, Glyph)>,
    /// What has just happened at nodes, the newest first.
    pub popups: Vec<Popup>,
    /// The timeouts that run.
    pub fuses: Vec<Fuse>,
}

/// How a message looks.
#[derive(Clone, Debug, PartialEq)]
pub struct Cargo {
    /// Its label.
    pub text: String,
    /// Its colour.
    pub tone: Tone,
    /// Its outline.
    pub packing: Packing,
    /// Whether it is in the other format.
    pub is_foreign: bool,
    /// The defences that it carries.
    pub badges: Vec<Glyph>,
    /// What it costs.
    pub price: Option<String>,
}

/// The outline of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Packing {
    /// A filled chip.
    Chip,
    /// A hollow chip.
    Reply,
    /// Two chips in one.
    Batch,
    /// A large box.
    Parcel,
    /// A small box.
    SmallParcel,
}

/// A node that moves between two places.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mover {
    /// The node.
    pub node: NodeId,
    /// Where it is, from -1 for the upper place to 1 for the lower.
    pub place: f64,
    /// Where its neighbours believe that it is, likewise.
    pub believed: f64,
}

/// A remark that rises from a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Popup {
    /// The node.
    pub node: NodeId,
    /// What it says.
    pub text: String,
    /// The same as a symbol.
    pub glyph: Glyph,
    /// Its colour.
    pub tone: Tone,
    /// How much of its time is over, from 0 to 1.
    pub age: f64,
}

/// A timeout that burns down below a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Fuse {
    /// The node.
    pub node: NodeId,
    /// The number of what it waits for.
    pub number: u32,
    /// The whole wait.
    pub length: Duration,
    /// What is left of it.
    pub left: Duration,
}

/// The figures of the large world besides nodes and walls, each list from the lowest to the uppermost.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Layers {
    pub below_nodes: Vec<Figure>,
    pub above_nodes: Vec<Figure>,
}

/// The world of a run in a scene's dressing. Its nodes have no rows.
pub fn dressed(engine: &Engine, view: &WorldView, dressing: &Dressing<'_>) -> World {
    let card = |node: NodeId| {
        let mut card = NodeCard::named(node, engine.trace().shown_name(node));
        card.icon = dressing.icons.get(node.index()).copied().unwrap_or(Icon::Attacker);
        card.status = engine.status(node);
        let mut view = CardView::of(card, &[]);
        view.mood = dressing.mood;
        view
    };
    let cards = NodeId::first(engine.trace().nodes()).map(card).collect();
    let staging = Staging { cards, engine: Some(engine), ..Staging::default() };
    super::lay_out(&NetworkState::of(engine).source(engine), view, &staging, Some(dressing))
}

impl Sheet<'_> {
    /// Everything between and on the nodes, once they and their links are laid.
    pub(super) fn lay_large(&mut self) {
        self.lay_pipes();
        self.lay_signs();
        self.lay_ornaments();
        // No node can see what is under way.
        if self.is_outside() {
            self.lay_traffic();
        }
        if self.dressing.is_some() {
            self.lay_popups();
            self.keep_legible();
        }
    }

    /// The font of chips and tags.
    fn font(&self) -> Font {
        Font::bold(7.0 + 0.155 * self.plan.radius())
    }

    fn room(&self) -> (f64, f64) {
        (self.view.width, self.view.height)
    }
}
