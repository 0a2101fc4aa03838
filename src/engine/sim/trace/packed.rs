//! The trace of a log as bytes and back, table by table: the way from the worker that read it to the page.
//!
//! It is no format for files. Both ends are of the same build, so rows are not checked against one another.

use serde::de::DeserializeOwned;

use super::Trace;
use crate::sim::codec::Codec;

/// Names the fields once for both directions. A field that is added to the trace and not here does not compile.
macro_rules! packed {
    ($($field:ident),*) => {
        impl Trace {
            /// Appends the trace of a log to `bytes`.
            ///
            /// # Panics
            /// For the trace of a run, whose clocks would be lost.
            pub fn pack(&self, bytes: &mut Vec<u8>) {
                assert!(self.is_of_log(), "only logs are packed");
                let Self { names, $($field,)* readings: _, logs: _, branches: _ } = self;
                Codec::Compact.encode(names, bytes);
                $(Codec::Compact.encode($field, bytes);)*
            }

            /// Takes what [`Self::pack`] wrote from the front of `bytes`; `None` if it is cut off.
            pub fn unpack(bytes: &mut &[u8]) -> Option<Self> {
                let empty = Self::of_log(take(bytes)?);
                Some(Self { $($field: take(bytes)?,)* ..empty })
            }
        }
    };
}

packed!(
    words, mark, events, messages, bytes, fates, copies, spans, span_ends, ended_as, notes, open_notes,
    turns, last_of, foreign
);

fn take<T: DeserializeOwned>(bytes: &mut &[u8]) -> Option<T> {
    let (value, rest) = postcard::take_from_bytes(bytes).ok()?;
    *bytes = rest;
    Some(value)
}
