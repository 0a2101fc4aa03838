//! Which item wrote the version that each read found, and the edges and gaps that follow directly.
//!
//! A read of a register tells its source if only one item ends with that value. A read of a list tells the order of all
//! its appends, if the key is only appended to and no two items begin with the same element. Other reads tell nothing.

use std::collections::{BTreeMap, BTreeSet};

use super::Gap;
use super::graph::{Edge, Graph};
use crate::history::constraints::{Item, Step};
use crate::history::{Action, Budget, ELEMENT, History, Value};

/// The work charged for each step, and how many bytes of a list count as one unit.
const STEP_COST: usize = 60;
const BYTES_PER_UNIT: usize = 16;

/// The items that contradict each other.
type Blamed = Vec<u32>;

/// What the writes of a key allow to infer.
enum Kind<'a> {
    /// With the items that end with each value.
    Register(BTreeMap<Value, Vec<u32>>),
    List(List<'a>),
    Opaque,
}

#[derive(Default)]
struct List<'a> {
    /// By its first element each item that appends, and all that it appends.
    appends: BTreeMap<String, (u32, String)>,
    /// The longest version that was read, without the initial value, and its reader.
    longest: (&'a str, u32),
    /// The items that made it, each with the length of the list behind its appends.
    chain: Vec<(usize, u32)>,
    /// The length of each version that was read, and its reader.
    reads: Vec<(usize, u32)>,
}

pub(super) struct Versions<'a> {
    items: &'a [Item],
    history: &'a History,
    initial: Value,
    kinds: Vec<Kind<'a>>,
    /// For each key the items that write it, ascending.
    writers: Vec<Vec<u32>>,
    /// For each optional item that must have happened, the item that read from it.
    promoters: BTreeMap<u32, u32>,
    /// The readers of each version of a register, by key and source; `None` is the initial value.
    readers: BTreeMap<(u32, Option<u32>), Vec<u32>>,
}

impl Kind<'_> {
    /// Of a key with these writes, each with its item.
    fn of(writes: &[(u32, Action)], history: &History) -> Self {
        let by_item = || writes.chunk_by(|one, next| one.0 == next.0);
        if writes.iter().all(|(_, action)| action.stored().is_some()) {
            let mut sources: BTreeMap<Value, Vec<u32>> = BTreeMap::new();
            for &(item, action) in by_item().filter_map(<[_]>::last) {
                action.stored().into_iter().for_each(|value| sources.entry(value).or_default().push(item));
            }
            return Self::Register(sources);
        }
        let mut list = List::default();
        for own in by_item() {
            let text = |it: &(u32, Action)| match it.1 {
                Action::Append(more) => Some(history.text(more)).filter(|text| text.ends_with(ELEMENT)),
                _ => None,
            };
            let Some(all) = own.iter().map(text).collect::<Option<String>>() else { return Self::Opaque };
            if list.appends.insert(first_element(&all).to_owned(), (own[0].0, all)).is_some() {
                return Self::Opaque;
            }
        }
        Self::List(list)
    }
}

fn first_element(list: &str) -> &str {
    list.split_inclusive(ELEMENT).next().unwrap_or_default()
}

impl<'a> List<'a> {
    /// Notes a read, and returns the items that it adds to the chain.
    fn read(&mut self, found: &'a str, reader: u32) -> Result<Vec<u32>, Blamed> {
        let (longest, known) = (self.longest.0, self.chain.len());
        if !longest.starts_with(found) {
            let mut rest = found.strip_prefix(longest).ok_or_else(|| vec![reader, self.longest.1])?;
            while !rest.is_empty() {
                let (writer, all) = self.appends.get(first_element(rest)).ok_or_else(|| vec![reader])?;
                rest = rest.strip_prefix(all.as_str()).ok_or_else(|| vec![reader])?;
                self.chain.push((found.len() - rest.len(), *writer));
            }
            self.longest = (found, reader);
        }
        if !found.is_empty() && self.chain.binary_search_by_key(&found.len(), |it| it.0).is_err() {
            return Err(vec![reader]);
        }
        self.reads.push((found.len(), reader));
        Ok(self.chain[known..].iter().map(|it| it.1).collect())
    }
}

impl<'a> Versions<'a> {
    pub(super) fn new(
        items: &'a [Item],
        keys: usize,
        history: &'a History,
        initial: Value,
        budget: &mut Budget<'_>,
    ) -> Self {
        budget.spend(items.iter().map(|item| STEP_COST * item.steps.len()).sum());
        let mut writes = vec![Vec::new(); keys];
        for (item, own) in (0..).zip(items) {
            for step in own.steps.iter().filter(|step| step.action.writes() && (step.key as usize) < keys) {
                writes[step.key as usize].push((item, step.action));
            }
        }
        let writers = |writes: &Vec<(u32, Action)>| {
            writes.chunk_by(|one, next| one.0 == next.0).map(|own| own[0].0).collect()
        };
        Self {
            items,
            history,
            initial,
            kinds: writes.iter().map(|writes| Kind::of(writes, history)).collect(),
            writers: writes.iter().map(writers).collect(),
            promoters: BTreeMap::new(),
            readers: BTreeMap::new(),
        }
    }

    /// Whether a node stands in every valid order.
    pub(super) fn is_needed(&self, node: u32) -> bool {
        self.items.get(node as usize).is_none_or(|it| !it.is_free) || self.promoters.contains_key(&node)
    }

    fn needed_writers(&self, key: usize) -> impl Iterator<Item = u32> {
        self.writers[key].iter().copied().filter(|&writer| self.is_needed(writer))
    }

    /// For each needed item the keys that it writes.
    pub(super) fn written_keys(&self) -> Vec<Vec<u32>> {
        let mut written = vec![Vec::new(); self.items.len()];
        for key in 0..self.writers.len() {
            self.needed_writers(key).for_each(|writer| written[writer as usize].push(key as u32));
        }
        written
    }

    /// The items among these nodes, and the readers that make the optional ones needed.
    pub(super) fn with_readers(&self, nodes: Vec<u32>) -> Blamed {
        let mut all = BTreeSet::new();
        for node in nodes.into_iter().filter(|&node| (node as usize) < self.items.len()) {
            let mut next = Some(node);
            while let Some(item) = next.filter(|&item| all.insert(item)) {
                next = self.promoters.get(&item).copied();
            }
        }
        all.into_iter().collect()
    }

    /// Finds the sources of the reads of all needed items, which are then needed too.
    pub(super) fn follow_reads(&mut self, budget: &mut Budget<'_>) -> Result<(), Blamed> {
        let mut open: Vec<u32> =
            (0..self.items.len() as u32).rev().filter(|&it| self.is_needed(it)).collect();
        while let Some(reader) = open.pop() {
            // What the item itself has written to each key so far.
            let mut own: BTreeMap<u32, Vec<Action>> = BTreeMap::new();
            for &Step { key, action } in &self.items[reader as usize].steps {
                if let Some(found) = action.found() {
                    budget.spend(self.history.text(found).len() / BYTES_PER_UNIT);
                    let written = own.get(&key).map_or(&[][..], Vec::as_slice);
                    for source in self.read(reader, key, found, written)? {
                        if !self.is_needed(source) {
                            self.promoters.insert(source, reader);
                            open.push(source);
                        }
                    }
                }
                if action.writes() {
                    own.entry(key).or_default().push(action);
                }
            }
        }
        Ok(())
    }

    /// Notes a read behind the reader's own writes of its key, and returns items that must have happened for it.
    fn read(&mut self, reader: u32, key: u32, found: Value, own: &[Action]) -> Result<Vec<u32>, Blamed> {
        let history = self.history;
        match (self.kinds.get_mut(key as usize), own.last()) {
            (None | Some(Kind::Opaque), _) => Ok(Vec::new()),
            (Some(Kind::Register(_)), Some(last)) if last.stored() == Some(found) => Ok(Vec::new()),
            (Some(Kind::Register(_)), Some(_)) => Err(vec![reader]),
            (Some(Kind::Register(sources)), None) => {
                let others = sources.get(&found).into_iter().flatten().filter(|&&it| it != reader);
                let mut sources = others.copied().map(Some).chain((found == self.initial).then_some(None));
                let source = sources.next().ok_or_else(|| vec![reader])?;
                if sources.next().is_some() {
                    return Ok(Vec::new());
                }
                self.readers.entry((key, source)).or_default().push(reader);
                Ok(source.into_iter().collect())
            }
            (Some(Kind::List(list)), _) => {
                let without = |text: &'a str, own: &Action| match *own {
                    Action::Append(more) => text.strip_suffix(history.text(more)),
                    _ => None,
                };
                let external = own.iter().rev().try_fold(history.text(found), without);
                let appended = external.and_then(|text| text.strip_prefix(history.text(self.initial)));
                list.read(appended.ok_or_else(|| vec![reader])?, reader)
            }
        }
    }

    /// Adds the edges that the reads show, and returns the gaps of each key.
    pub(super) fn add_edges(&self, graph: &mut Graph) -> Vec<Vec<Gap>> {
        let keys = self.kinds.len();
        let mut gaps = vec![Vec::new(); keys];
        for (&(key, source), readers) in &self.readers {
            gaps[key as usize].extend(self.add_version(key as usize, source, readers, None, graph));
        }
        for (key, kind) in self.kinds.iter().enumerate() {
            if let Kind::List(list) = kind {
                gaps[key].extend(self.add_list(key, list, graph));
            }
        }
        // An item that takes a lock is followed by its commit, and nobody else commits to that key in between.
        for (from, item) in (0..).zip(self.items) {
            for step in item.steps.iter().filter(|step| matches!(step.action, Action::Swap(..))) {
                if let Some(key) = (step.key as usize).checked_sub(keys) {
                    gaps[key].push(Gap { from, to: from + 1 });
                }
            }
        }
        gaps
    }

    /// Adds the edges of a list, and returns the gap behind its longest version if that was read.
    fn add_list(&self, key: usize, list: &List<'_>, graph: &mut Graph) -> Option<Gap> {
        let mut reads = list.reads.clone();
        reads.sort_unstable();
        let (mut later, mut length, mut source) = (reads.as_slice(), 0, None);
        for &(end, writer) in &list.chain {
            let readers = take_readers(&mut later, length);
            // The shortest read that shows the writer is the easiest to follow in a witness.
            let next = Edge { reader: later.first().map(|it| it.1), ..Edge::new(0, writer) };
            graph.edges.extend(source.map(|from| Edge { from, ..next }));
            self.add_version(key, source, &readers, Some(next), graph);
            (length, source) = (end, Some(writer));
        }
        if let Some(last) = source {
            let shown: BTreeSet<u32> = list.chain.iter().map(|it| it.1).collect();
            let unread = self.needed_writers(key).filter(|writer| !shown.contains(writer));
            graph.edges.extend(unread.map(|to| Edge { reader: Some(list.longest.1), ..Edge::new(last, to) }));
        }
        self.add_version(key, source, &take_readers(&mut later, length), None, graph)
    }

    /// Puts the readers of a version behind its source and before the next write, which `next` leads to if it is known.
    /// Returns the gap that remains to be closed.
    fn add_version(
        &self,
        key: usize,
        source: Option<u32>,
        readers: &[u32],
        next: Option<Edge>,
        graph: &mut Graph,
    ) -> Option<Gap> {
        graph.edges.extend(readers.iter().filter_map(|&reader| Some(Edge::new(source?, reader))));
        let updater = readers.iter().find(|reader| self.writers[key].binary_search(reader).is_ok());
        // One node stands for the end of the version, so that the edges stay linear in number.
        let end = match (next, updater, readers) {
            (Some(next), ..) => next,
            (_, _, []) => return None,
            (_, Some(&end), _) | (_, _, &[end]) => Edge::new(0, end),
            _ => Edge::new(0, graph.add_junction()),
        };
        graph.edges.extend(readers.iter().filter(|&&it| it != end.to).map(|&from| Edge { from, ..end }));
        match (next, source) {
            (Some(_), _) => None,
            (None, Some(from)) => Some(Gap { from, to: end.to }),
            (None, None) => {
                let others = self.needed_writers(key).filter(|&writer| writer != end.to);
                graph.edges.extend(others.map(|writer| Edge::new(end.to, writer)));
                None
            }
        }
    }
}

/// Removes the reads of one length from the front of sorted ones, and returns their readers.
fn take_readers(reads: &mut &[(usize, u32)], length: usize) -> Vec<u32> {
    let (own, later) = reads.split_at(reads.partition_point(|it| it.0 <= length));
    *reads = later;
    own.iter().map(|it| it.1).collect()
}
