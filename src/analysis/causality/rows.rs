//! Compressed storage for the vector timestamps (*rows*) of one node's receive events.
//!
//! Rows are grouped into blocks. A block stores its first row in full, with 4 bytes per count, and every row
//! as differences from that one, with 1, 2 or 4 bytes each. Reading one count thus takes two independent
//! loads and no scan.
//!
//! All rows of a node use the same width, so a row's address needs no look-up. If a difference does not fit,
//! the block is ended early by padding it with copies of its last row. If that happens often, all rows are
//! rewritten with a larger width, which happens at most twice per node. So a long partition costs one block,
//! and a node whose neighbour is a hundred times busier gets wider rows.
//!
//! Must not depend on what is counted.

use lightcone_engine::sim::Column;

/// The number of rows (vector timestamps) per block. Each row is stored as differences from its block's first
/// row. In larger blocks, the differences would outgrow a byte.
const BLOCK: usize = 32;

/// The number of rows (vector timestamps) per allocated chunk. Chunks are large so that the list of chunks
/// fits in the L1 cache.
const CHUNK: usize = 1_024;

/// Limits padding to one in `COPIES` rows. Padding ends a block early, which keeps the stored differences
/// small. Beyond this limit, the differences get more bytes instead.
const COPIES: usize = 8;

/// The metadata of one stored vector timestamp (row). Rows are numbered from 1. Row 0 stands for the initial,
/// all-zero timestamp.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Head {
    /// The one-based position of the row's receive event on its node.
    pub(super) own: u32,
    /// The sum of the vector timestamp's entries.
    pub(super) sum: u32,
    /// The number of events in the longest causal chain that ends at the receive event with this timestamp.
    pub(super) height: u32,
}

/// The compressed vector timestamps of one node's receive events.
#[derive(Clone, Debug)]
pub(super) struct Rows {
    nodes: usize,
    /// The number of bytes per stored difference: 1, 2 or 4.
    width: usize,
    /// The number of padding rows. Padding repeats a block's last row so that a new block can start early.
    copies: usize,
    heads: Column<Head>,
    chunks: Vec<Chunk>,
}

#[derive(Clone, Debug, Default)]
struct Chunk {
    /// The first vector timestamp of each block, in full. The rest of the block is stored relative to it.
    bases: Vec<u32>,
    /// The vector timestamps, stored as little-endian differences from the first timestamp of their block.
    differences: Vec<u8>,
}

impl Rows {
    /// Creates an empty store for rows of `nodes` counts each.
    pub(super) fn new(nodes: usize) -> Self {
        Self { nodes, width: 1, copies: 0, heads: Column::default(), chunks: Vec::new() }
    }

    /// Returns the number of rows, including padding.
    pub(super) fn len(&self) -> u32 {
        self.heads.len() as u32
    }

    /// Returns the metadata of the one-based row `number`, or all zeros for row 0.
    #[inline]
    pub(super) fn head(&self, number: u32) -> Head {
        match number.checked_sub(1) {
            Some(place) => self.heads.get(place as usize),
            None => Head::default(),
        }
    }

    /// Returns the entry for `node` in the vector timestamp stored as row `number`.
    #[inline]
    pub(super) fn count(&self, number: u32, node: usize) -> u32 {
        let Some(place) = number.checked_sub(1) else { return 0 };
        let (chunk, row) = (&self.chunks[place as usize / CHUNK], place as usize % CHUNK);
        chunk.bases[row / BLOCK * self.nodes + node] + self.difference(chunk, row, node)
    }

    /// Returns the stored difference for `node` in the vector timestamp `row`. It is relative to the first
    /// timestamp of the same block.
    #[inline]
    fn difference(&self, chunk: &Chunk, row: usize, node: usize) -> u32 {
        let at = row * self.nodes + node;
        match self.width {
            1 => chunk.differences[at].into(),
            width => read(&chunk.differences[at * width..][..width]),
        }
    }

    /// Returns whether the vector timestamp stored as row `number` has an entry of at least `min` for `node`.
    #[inline]
    pub(super) fn reaches(&self, number: u32, node: usize, min: u32) -> bool {
        let Some(place) = number.checked_sub(1) else { return false };
        let (chunk, row) = (&self.chunks[place as usize / CHUNK], place as usize % CHUNK);
        // For two distant events, the block's base row usually decides the query.
        let base = chunk.bases[row / BLOCK * self.nodes + node];
        base >= min || self.difference(chunk, row, node) >= min - base
    }

    /// Decompresses the vector timestamp stored as row `number` into `counts`.
    pub(super) fn fill(&self, number: u32, counts: &mut [u32]) {
        let Some(place) = number.checked_sub(1) else { return counts.fill(0) };
        let (chunk, row) = (&self.chunks[place as usize / CHUNK], place as usize % CHUNK);
        let bases = &chunk.bases[row / BLOCK * self.nodes..][..self.nodes];
        let stride = self.nodes * self.width;
        let differences = &chunk.differences[row * stride..][..stride];
        if self.width == 1 {
            for ((count, base), difference) in counts.iter_mut().zip(bases).zip(differences) {
                *count = base + u32::from(*difference);
            }
        } else {
            let differences = differences.chunks_exact(self.width).map(read);
            for ((count, base), difference) in counts.iter_mut().zip(bases).zip(differences) {
                *count = base + difference;
            }
        }
    }

    /// Returns how many vector timestamps were stored before the node's event at position `own`.
    pub(super) fn before(&self, own: u32) -> u32 {
        self.search(|number| self.head(number).own < own)
    }

    /// Finds the first vector timestamp whose entry for `node` is at least `min`. Returns the position of its
    /// receive event, or `None` if there is no such timestamp.
    pub(super) fn first_with(&self, node: usize, min: u32) -> Option<u32> {
        let before = self.search(|number| self.count(number, node) < min);
        (before < self.len()).then(|| self.head(before + 1).own)
    }

    /// Returns the number of leading rows that satisfy `is_before`, by binary search. The rows must be
    /// partitioned by it.
    fn search(&self, is_before: impl Fn(u32) -> bool) -> u32 {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = low.midpoint(high);
            if is_before(middle + 1) { low = middle + 1 } else { high = middle }
        }
        low
    }

    /// Appends a row. No count may be smaller than in the previous row.
    pub(super) fn push(&mut self, counts: &[u32], head: Head) {
        let begun = self.heads.len() % BLOCK;
        if begun > 0 {
            let width = self.width_for(counts);
            if width > self.width {
                let missing = BLOCK - begun;
                if self.copies + missing <= self.heads.len() / COPIES {
                    self.end_block(missing);
                } else {
                    self.widen(width);
                }
            }
        }
        self.append(counts, head);
    }

    /// Returns how many bytes per entry (1, 2 or 4) are needed to store `counts` as differences from the
    /// current block's first row.
    fn width_for(&self, counts: &[u32]) -> usize {
        let Some(chunk) = self.chunks.last() else { return 1 };
        let bases = &chunk.bases[chunk.bases.len() - self.nodes..];
        match counts.iter().zip(bases).map(|(count, base)| count - base).max().unwrap_or(0) {
            0..0x100 => 1,
            0x100..0x1_0000 => 2,
            0x1_0000.. => 4,
        }
    }

    fn append(&mut self, counts: &[u32], head: Head) {
        let row = self.heads.len() % CHUNK;
        if row == 0 {
            if let Some(full) = self.chunks.last_mut() {
                full.shrink();
            }
            self.chunks.push(Chunk::default());
        }
        if let Some(chunk) = self.chunks.last_mut() {
            if row.is_multiple_of(BLOCK) {
                chunk.bases.extend_from_slice(counts);
            }
            let bases = &chunk.bases[chunk.bases.len() - self.nodes..];
            let differences = counts.iter().zip(bases).map(|(count, base)| count - base);
            match self.width {
                1 => chunk.differences.extend(differences.map(|it| it as u8)),
                2 => chunk.differences.extend(differences.flat_map(|it| (it as u16).to_le_bytes())),
                _ => chunk.differences.extend(differences.flat_map(u32::to_le_bytes)),
            }
        }
        self.heads.push(head);
    }

    /// Pads the current block with `missing` copies of its last row.
    fn end_block(&mut self, missing: usize) {
        let mut counts = vec![0; self.nodes];
        let (last, head) = (self.len(), self.head(self.len()));
        self.fill(last, &mut counts);
        for _ in 0..missing {
            self.append(&counts, head);
        }
        self.copies += missing;
    }

    /// Re-encodes all differences with `width` bytes each.
    fn widen(&mut self, width: usize) {
        for chunk in &mut self.chunks {
            let rows = chunk.differences.chunks_exact(self.width).map(read);
            chunk.differences = rows.flat_map(|it| it.to_le_bytes().into_iter().take(width)).collect();
            chunk.shrink();
        }
        self.width = width;
    }

    /// Keeps only the first `length` rows.
    pub(super) fn truncate(&mut self, length: u32) {
        let length = length as usize;
        self.heads.truncate(length);
        self.chunks.truncate(length.div_ceil(CHUNK));
        if !length.is_multiple_of(CHUNK)
            && let Some(chunk) = self.chunks.last_mut()
        {
            chunk.bases.truncate((length % CHUNK).div_ceil(BLOCK) * self.nodes);
            chunk.differences.truncate(length % CHUNK * self.nodes * self.width);
        }
    }

    /// Returns the memory used by the rows, in bytes.
    pub(super) fn memory(&self) -> usize {
        let of_chunk = |chunk: &Chunk| chunk.bases.capacity() * 4 + chunk.differences.capacity();
        let chunks: usize = self.chunks.iter().map(of_chunk).sum();
        self.heads.memory() + self.chunks.capacity() * size_of::<Chunk>() + chunks
    }
}

impl Chunk {
    fn shrink(&mut self) {
        self.bases.shrink_to_fit();
        self.differences.shrink_to_fit();
    }
}

/// Decodes a little-endian integer of 1, 2 or 4 bytes.
#[inline]
fn read(bytes: &[u8]) -> u32 {
    match *bytes {
        [a] => a.into(),
        [a, b] => u16::from_le_bytes([a, b]).into(),
        [a, b, c, d] => u32::from_le_bytes([a, b, c, d]),
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Stores 2,000 two-entry vector timestamps and checks queries on them. The first entry grows by `step`
    /// each time, and by an extra `jump` every 90th time. The second entry is constant.
    fn check(step: u32, jump: u32) {
        let mut rows = Rows::new(2);
        let count = |n: u32| 7 + n * step + n / 90 * jump;
        let all: Vec<[u32; 2]> = (0..2_000).map(|n| [count(n), 9]).collect();
        let mut numbers = Vec::new();
        for (n, counts) in (0..).zip(&all) {
            rows.push(counts, Head { own: 10 * n + 1, sum: counts[0] + 9, height: n });
            numbers.push(rows.len());
        }
        let mut counts = [1, 1];
        rows.fill(0, &mut counts);
        assert_eq!((counts, rows.count(0, 1)), ([0, 0], 0), "before the first row nothing is known");
        for (n, &number) in numbers.iter().enumerate() {
            rows.fill(number, &mut counts);
            assert_eq!(counts, all[n], "row {number} in steps of {step} and {jump}");
            assert_eq!([rows.count(number, 0), rows.count(number, 1)], all[n]);
            assert_eq!(rows.head(number).height as usize, n);
        }
        assert_eq!(rows.first_with(0, count(1_400)), Some(14_001));
        assert_eq!(rows.first_with(1, 10), None);
        assert_eq!(rows.head(rows.before(14_002)).own, 14_001);
        assert_eq!([rows.before(1), rows.before(2)], [0, 1]);
        rows.truncate(rows.before(14_002));
        rows.push(&[u32::MAX, 10], Head::default());
        let (last, kept) = (rows.len(), numbers[1_400]);
        assert_eq!(
            [rows.count(kept, 0), rows.count(last, 0), rows.count(last, 1)],
            [all[1_400][0], u32::MAX, 10]
        );
    }

    #[test]
    fn stored_rows_read_back_unchanged_for_small_and_large_deltas() {
        for step in [1, 50, 3_000, 1_000_000] {
            check(step, 0);
            check(step, 20_000);
        }
    }

    #[test]
    fn delta_encoding_widens_only_when_large_deltas_are_frequent() {
        let width_after = |jumps_every: u32| {
            let mut rows = Rows::new(1);
            (0..5_000).for_each(|n: u32| rows.push(&[n + n / jumps_every * 1_000], Head::default()));
            (rows.width, rows.len())
        };
        assert_eq!(width_after(6_000), (1, 5_000));
        assert_eq!(width_after(1_000).0, 1);
        assert!((5_001..5_200).contains(&width_after(1_000).1), "a few copies");
        assert_eq!(width_after(10).0, 2);
    }
}
