//! Agencies: the organisations that own a scene's nodes. A link belongs to the owner of its sending node.
//!
//! Must not depend on what an owner can do.

use std::borrow::Cow;

use crate::base::NodeId;

/// The organisations (agencies) that own a scene's nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Agencies {
    names: Vec<&'static str>,
    /// For each node, the index of its owner in `names`.
    owners: Vec<u8>,
}

impl Agencies {
    /// Creates agencies with the given names. `owner` maps each node to an index into `names`.
    ///
    /// # Panics
    /// Panics if an index is out of range, which is a bug in the scene.
    pub fn new(names: &[&'static str], nodes: usize, owner: impl Fn(NodeId) -> usize) -> Self {
        let owner = |node| {
            let place = owner(node);
            assert!(place < names.len(), "{node} belongs to an agency that has no name");
            place as u8
        };
        Self { names: names.to_vec(), owners: NodeId::first(nodes).map(owner).collect() }
    }

    /// Creates two agencies that each own half of the nodes. This is the default for scenes that declare no
    /// owners.
    pub fn halves(nodes: usize) -> Self {
        let first = nodes.div_ceil(2);
        Self::new(&["Agency 1", "Agency 2"], nodes, |node| usize::from(node.index() >= first))
    }

    /// Returns these agencies or, if there are none, two agencies that each own half of the nodes.
    pub fn or_halves(&self, nodes: usize) -> Cow<'_, Self> {
        if self.names.is_empty() { Cow::Owned(Self::halves(nodes)) } else { Cow::Borrowed(self) }
    }

    /// Returns the number of agencies.
    pub fn len(&self) -> usize {
        self.names.len()
    }

    /// Returns whether the scene declares no agencies.
    pub fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    /// Returns the name of the agency with the given index, or an empty string if there is none.
    pub fn name(&self, index: usize) -> &'static str {
        self.names.get(index).copied().unwrap_or_default()
    }

    /// Returns the index of the agency that owns `node`, or `None` if the node is not part of the scene.
    pub fn owner(&self, node: NodeId) -> Option<usize> {
        self.owners.get(node.index()).map(|&place| place.into())
    }

    /// Returns the nodes owned by the agency with the given index.
    pub fn nodes(&self, index: usize) -> impl Iterator<Item = NodeId> + '_ {
        NodeId::first(self.owners.len()).filter(move |node| usize::from(self.owners[node.index()]) == index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_are_split_evenly_between_two_owners_by_default() {
        let halves = Agencies::default().or_halves(5).into_owned();
        let of = |place| halves.nodes(place).map(|node| node.0).collect::<Vec<_>>();
        assert_eq!((of(0), of(1)), (vec![0, 1, 2], vec![3, 4]));
        assert_eq!((halves.owner(NodeId(3)), halves.owner(NodeId(5))), (Some(1), None));
        assert_eq!((halves.len(), halves.name(1)), (2, "Agency 2"));
    }
}
