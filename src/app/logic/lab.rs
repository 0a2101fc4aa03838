//! The logic of the Lab, the page with all controls: its menu, claims, viewport and playback speed, and
//! changes to its run.

pub mod actions;
pub mod address;
pub mod algorithm;
pub(crate) mod camera;
pub mod claims;
pub mod clock;
pub mod continued;
pub(crate) mod debris;
pub mod defence;
pub mod disks;
pub mod dots;
pub mod drawing;
pub mod effect;
pub mod fit;
pub mod forecast;
pub mod instrument;
pub mod kind;
pub(crate) mod lane_order;
pub mod loaded;
pub mod matrix;
pub mod menu;
pub mod moment;
pub mod node_menu;
pub mod pacing;
pub mod partition;
pub mod pin;
pub mod protocol;
pub mod rules;
pub mod safeguards;
pub mod scenario;
pub mod search;
pub mod settings;
pub mod undo;

pub use crate::logic::lesson::choose;
