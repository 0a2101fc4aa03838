//! What the simulator and the interpreter exchange in the sandbox, where they may be two WebAssembly modules.
//!
//! Each [`Request`] gets one [`Reply`]. Natively they are passed as they are, and between modules encoded with postcard.

mod reply;
mod request;
mod wire;

pub use reply::{
    Change, Effect, EffectKind, Entry, Failure, FieldText, Label, Lines, Outcome, Reply, Row, RowKind,
    Skipped,
};
pub use request::{Call, HandlerCall, Input, NodeView, Request, Traitor};
pub use wire::Bytes;

/// The Rust that is appended to a learner's text. Its first line marks where the text ends.
pub const NET: &str = include_str!("net.txt");

/// The function that rewrites what a traitor's second face sends.
#[doc(hidden)]
pub const LIE: &str = "lie";

/// How long a text may be, in bytes.
pub const MAX_TEXT: usize = 32_000;

/// The learner's part of a text that may have been downloaded with [`NET`] appended.
pub fn own_part(text: &str) -> &str {
    let mark = NET.lines().next().unwrap_or(NET);
    text.find(mark).map_or(text, |end| &text[..end])
}
