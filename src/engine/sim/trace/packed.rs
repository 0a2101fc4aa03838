//! The trace of a log as bytes and back, table by table: the way from the worker that read it to the page.
//!
//! It is no format for files. Both ends are of the same build, so rows are not checked against one another.

use super::{EventTable, FateTable, Foreign, MessageTable, Trace, TurnTable};
use crate::sim::codec::Codec;
use crate::sim::packing::take;

/// Names the fields once for both directions. A field that is added to the trace and not here does not compile.
macro_rules! packed {
    ($($field:ident),*; $($table:ident: $type:ty),*) => {
        impl Trace {
            /// Appends the trace of a log to `bytes`.
            ///
            /// # Panics
            /// For the trace of a run, whose clocks would be lost.
            pub fn pack(&self, bytes: &mut Vec<u8>) {
                let Self { names, $($field,)* $($table,)* foreign, cast: _, is_verbatim: _, readings: _, logs: _, branches: _, end_failure: _ } = self;
                foreign.as_ref().expect("only logs are packed").pack(bytes);
                Codec::Compact.encode(names, bytes);
                $(Codec::Compact.encode($field, bytes);)*
                $($table.pack(bytes);)*
            }

            /// Takes what [`Self::pack`] wrote from the front of `bytes`; `None` if it is cut off.
            pub fn unpack(bytes: &mut &[u8]) -> Option<Self> {
                let foreign = Some(Box::new(Foreign::unpack(bytes)?));
                let empty = Self::of_log(take(bytes)?);
                Some(Self { $($field: take(bytes)?,)* $($table: <$type>::unpack(bytes)?,)* foreign, ..empty })
            }
        }
    };
}

packed!(
    words, mark, bytes, copies, spans, span_ends, ended_as, notes, open_notes, last_of;
    events: EventTable, messages: MessageTable, fates: FateTable, turns: TurnTable
);
