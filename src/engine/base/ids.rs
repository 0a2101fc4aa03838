//! Newtype IDs for nodes, events, messages, links and spans, with readable `Display` output.
//!
//! Must not depend on the types that they identify.

use std::fmt;

use serde::{Deserialize, Serialize};

macro_rules! id {
    ($(#[$doc:meta])* $name:ident, $inner:ty, $prefix:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub struct $name(pub $inner);

        impl $name {
            /// Returns this ID as a `usize` index.
            pub const fn index(self) -> usize {
                self.0 as usize
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, concat!($prefix, "{}"), self.0)
            }
        }
    };
}

id!(
    /// The ID of a node: its index in the scene's list of nodes.
    NodeId,
    u16,
    "node "
);
id!(
    /// The ID of an event: its index in the trace. All causes of an event have smaller IDs.
    EventId,
    u32,
    "e"
);
id!(
    /// The ID of a message, which is one send to one receiver. IDs are assigned in sending order.
    MessageId,
    u32,
    "m"
);
id!(
    /// The ID of a directed link: its index in the topology's list of links.
    LinkId,
    u32,
    "link "
);
id!(
    /// The ID of a span (a time interval, such as that of a partition): its index in the trace's list of
    /// spans.
    SpanId,
    u32,
    "span "
);

impl NodeId {
    /// Returns the IDs of the first `n` nodes, in order.
    pub fn first(n: usize) -> impl DoubleEndedIterator<Item = Self> + Clone {
        (0..n).map(|i| Self(i as u16))
    }
}
