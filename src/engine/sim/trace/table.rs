//! Columnar tables for the trace's events, messages, turns and fate entries.
//!
//! Each chunk holds the same range of rows for every column, as one array per column. A column can thus be
//! scanned contiguously, while appending a row needs only one chunk look-up. Must not depend on what the
//! values mean.

use super::EventKind;
use crate::sim::codec::Codec;
use crate::sim::column::BytesAt;
use crate::sim::packet::{FateUnit, Outcome};
use crate::sim::packing::{Packed, take};

/// The number of rows per chunk. It is a power of two so that indexing is a shift and a mask.
pub(super) const ROWS: usize = 1 << 10;

impl Packed for bool {}
impl Packed for BytesAt {}
impl Packed for Codec {}
impl Packed for EventKind {}
impl Packed for FateUnit {}
impl Packed for Outcome {}

macro_rules! table {
    ($(#[$doc:meta])* $table:ident, $chunk:ident, $row:ident { $($field:ident: $type:ty = $blank:expr,)* }) => {
        /// The values of a new row.
        #[derive(Clone, Copy, Debug)]
        pub(super) struct $row {
            $(pub(super) $field: $type,)*
        }

        /// A block of `ROWS` rows, stored as one array per column.
        #[derive(Clone, Debug)]
        pub(super) struct $chunk {
            $(pub(super) $field: [$type; ROWS],)*
        }

        $(#[$doc])*
        #[derive(Clone, Debug, Default)]
        pub(super) struct $table {
            chunks: Vec<Box<$chunk>>,
            length: usize,
        }

        impl $table {
            /// Returns the number of rows.
            #[inline]
            pub(super) fn len(&self) -> usize {
                self.length
            }

            /// Adds a row at the end.
            #[inline]
            pub(super) fn push(&mut self, row: $row) {
                let (chunk, place) = (self.length / ROWS, self.length % ROWS);
                if chunk == self.chunks.len() {
                    self.grow();
                }
                let chunk = &mut *self.chunks[chunk];
                $(chunk.$field[place] = row.$field;)*
                self.length += 1;
            }

            #[cold]
            fn grow(&mut self) {
                self.chunks.push(Box::new($chunk { $($field: [$blank; ROWS],)* }));
            }

            /// Removes all rows from index `length` on. The memory is kept, because the next branch or run is
            /// usually about the same size.
            pub(super) fn truncate(&mut self, length: usize) {
                self.length = self.length.min(length);
            }

            /// Serialises the table and appends it to `bytes`.
            pub(super) fn pack(&self, bytes: &mut Vec<u8>) {
                Codec::Compact.encode(&self.length, bytes);
                for (chunk, first) in self.chunks.iter().zip((0..self.length).step_by(ROWS)) {
                    let rows = ROWS.min(self.length - first);
                    $(Packed::pack(&chunk.$field[..rows], bytes);)*
                }
            }

            /// Deserialises a table written by [`Self::pack`] from the front of `bytes`.
            pub(super) fn unpack(bytes: &mut &[u8]) -> Option<Self> {
                let mut all = Self { chunks: Vec::new(), length: take(bytes)? };
                for first in (0..all.length).step_by(ROWS) {
                    all.grow();
                    let (chunk, rows) = (all.chunks.last_mut()?, ROWS.min(all.length - first));
                    $(Packed::unpack(&mut chunk.$field[..rows], bytes)?;)*
                }
                Some(all)
            }

            /// Returns the memory used by the rows in bytes, including spare capacity in the last chunk.
            pub(super) fn memory(&self) -> usize {
                self.length.div_ceil(ROWS) * size_of::<$chunk>()
            }

            $(
                /// Returns this column's value in `row`, which must be less than the table's length.
                #[inline]
                pub(super) fn $field(&self, row: usize) -> $type {
                    debug_assert!(row < self.length, "row {row} is out of bounds for length {}", self.length);
                    self.chunks[row / ROWS].$field[row % ROWS]
                }
            )*
        }
    };
}

table! {
    /// A table with one row per event.
    EventTable, EventChunk, EventRow {
        at: u64 = 0,
        message: u32 = 0,
        label: u32 = 0,
        number: u32 = 0,
        previous: u32 = 0,
        own: u32 = 0,
        node: u16 = 0,
        kind: EventKind = EventKind::Local,
    }
}

table! {
    /// A table with one row per message.
    MessageTable, MessageChunk, MessageRow {
        nth: u32 = 0,
        sent: u32 = 0,
        payload: BytesAt = BytesAt::START,
        length: u32 = 0,
        received: u32 = 0,
        last_fate: u32 = 0,
        from: u16 = 0,
        to: u16 = 0,
        codec: Codec = Codec::Compact,
        is_retry: bool = false,
        is_reply: bool = false,
    }
}

table! {
    /// A table with one row per engine step (turn). A row holds the step's time and its first event, or the
    /// next event if the step has none.
    TurnTable, TurnChunk, TurnRow {
        at: u64 = 0,
        first: u32 = 0,
    }
}

table! {
    /// A table of what happened to messages in transit, with one row per delay, loss or other effect.
    /// `before` is the index of the previous row for the same message.
    FateTable, FateChunk, FateRow {
        at: u64 = 0,
        size: u64 = 0,
        message: u32 = 0,
        before: u32 = 0,
        fault: u32 = 0,
        effect: u32 = 0,
        link: u32 = 0,
        copy: u16 = 0,
        hop: u16 = 0,
        unit: FateUnit = FateUnit::None,
        outcome: Outcome = Outcome::Onward,
    }
}

impl MessageTable {
    /// Sets a message's first receive event.
    #[inline]
    pub(super) fn set_received(&mut self, row: usize, event: u32) {
        self.chunks[row / ROWS].received[row % ROWS] = event;
    }

    /// Marks a message as a retry.
    #[inline]
    pub(super) fn set_retry(&mut self, row: usize) {
        self.chunks[row / ROWS].is_retry[row % ROWS] = true;
    }

    /// Marks a message as a reply.
    #[inline]
    pub(super) fn set_reply(&mut self, row: usize) {
        self.chunks[row / ROWS].is_reply[row % ROWS] = true;
    }

    /// Makes `fate` the index of the latest entry in a message's transit history (delays, losses and so on).
    /// Returns the previous index.
    #[inline]
    pub(super) fn add_fate(&mut self, row: usize, fate: u32) -> u32 {
        std::mem::replace(&mut self.chunks[row / ROWS].last_fate[row % ROWS], fate)
    }

    /// Rolls back a message's transit history (delays, losses and so on), so that the entry with the index
    /// `fate` is its latest again.
    #[inline]
    pub(super) fn set_last_fate(&mut self, row: usize, fate: u32) {
        self.chunks[row / ROWS].last_fate[row % ROWS] = fate;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn truncating_a_multi_chunk_table_preserves_the_remaining_rows() {
        let row = |n: u32| TurnRow { at: n.into(), first: n + 1 };
        let mut table = TurnTable::default();
        (0..3 * ROWS as u32 + 7).for_each(|n| table.push(row(n)));
        let last = 2 * ROWS + 1;
        table.truncate(last);
        table.push(row(9));
        assert_eq!((table.len(), table.at(last), table.first(last)), (last + 1, 9, 10));
        assert!((0..last).all(|n| (table.at(n), table.first(n)) == (n as u64, n as u32 + 1)));
    }
}
