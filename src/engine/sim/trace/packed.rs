//! Serialises an imported log's trace, table by table, for transfer from the web worker to the page.
//!
//! This is not a file format. Both ends run the same build, so rows are not checked for consistency.

use super::{EventTable, FateTable, LogData, MessageTable, Trace, TurnTable};
use crate::sim::codec::Codec;
use crate::sim::packing::take;

/// Generates `pack` and `unpack` from one list of fields. Adding a field to `Trace` without listing it here
/// is a compile error.
macro_rules! packed {
    ($($field:ident),*; $($table:ident: $type:ty),*) => {
        impl Trace {
            /// Serialises the trace of an imported log and appends it to `bytes`.
            ///
            /// # Panics
            /// Panics on the trace of a simulated run, whose clocks would be lost.
            #[doc(hidden)]
            pub fn pack(&self, bytes: &mut Vec<u8>) {
                let Self { names, $($field,)* $($table,)* foreign, cast: _, is_verbatim: _, readings: _, logs: _, branches: _, commanded: _, end_failure: _ } = self;
                foreign.as_ref().expect("only logs are packed").pack(bytes);
                Codec::Compact.encode(names, bytes);
                $(Codec::Compact.encode($field, bytes);)*
                $($table.pack(bytes);)*
            }

            /// Deserialises a trace written by [`Self::pack`] from the front of `bytes`. Returns `None` if
            /// the input is truncated.
            #[doc(hidden)]
            pub fn unpack(bytes: &mut &[u8]) -> Option<Self> {
                let foreign = Some(Box::new(LogData::unpack(bytes)?));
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
