//! Distinguishes vector clocks from other printed lists and maps, such as `neighbours [1, 2]` and
//! `store {"x": 1}`.
//!
//! # The idea
//! List-style clocks have one position per host, and map-style clocks have an entry for the host that logs
//! them. If at least two thirds of the candidates follow this pattern, the rest are not clocks. Must not
//! depend on which word names the host.

use std::collections::{BTreeMap, BTreeSet};

use super::line::Line;
use super::way::ClockLine;

/// A filter that tells a log's vector clocks from its other lists and maps, such as `neighbours [1, 2]`. It
/// checks the length of a list and the keys of a map.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ClockShape {
    /// The length of list-style clocks, or `None` to accept any length.
    indices: Option<usize>,
    /// A map-style clock must have an entry for one of these hosts. If empty, any map is accepted.
    hosts: BTreeSet<String>,
}

impl ClockShape {
    /// Infers the usual length or keys of the apparent vector clocks in `sample`, so that other lists and
    /// maps can be filtered out. Returns `None` if they all agree already, or if fewer than two thirds do.
    pub(super) fn of(sample: &[ClockLine<'_>]) -> Option<Self> {
        let clocks = || sample.iter().flat_map(|sighted| &sighted.line.clocks);
        let is_most = |some: usize, all: usize| some < all && some * 3 >= all * 2;
        let mut lengths: BTreeMap<usize, usize> = BTreeMap::new();
        clocks()
            .filter(|clock| clock.list_len > 0)
            .for_each(|clock| *lengths.entry(clock.list_len).or_default() += 1);
        let lists = lengths.values().sum();
        let usual = lengths.into_iter().max_by_key(|(_, count)| *count);
        let indices = usual.filter(|(_, count)| is_most(*count, lists)).map(|(indices, _)| indices);
        let named = |sighted: &ClockLine<'_>| {
            let stamped = sighted.line.stamped(false, true)?;
            stamped.find_host_word().filter(|(.., is_whole)| *is_whole).map(|(_, name, _)| name.to_owned())
        };
        let mut hosts: BTreeSet<String> = sample.iter().filter_map(named).collect();
        let maps = || clocks().filter(|clock| clock.list_len == 0);
        let own = maps().filter(|clock| clock.names.iter().any(|name| hosts.contains(name))).count();
        if !is_most(own, maps().count()) {
            hosts.clear();
        }
        (indices.is_some() || !hosts.is_empty()).then_some(Self { indices, hosts })
    }

    /// Returns the line with only the clocks that have this shape, or `None` if none remain.
    pub(super) fn filter_clocks<'a>(&self, line: &Line<'a>) -> Option<Line<'a>> {
        let mut line = line.clone();
        line.clocks.retain(|clock| match clock.list_len {
            0 => self.hosts.is_empty() || clock.names.iter().any(|name| self.hosts.contains(name)),
            places => self.indices.is_none_or(|usual| usual == places),
        });
        (!line.clocks.is_empty()).then_some(line)
    }
}
