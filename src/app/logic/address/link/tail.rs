//! Optional view settings that extend the first version of the link format.
//!
//! Up to five sections follow the version 1 fields: the layout and cut, the overlays, the comparison runs, the run's notes,
//! and the algorithm of a pinned run. Trailing sections with default values are omitted, so links that do not need them are unchanged.
//! Must not depend on the preceding fields.

use lightcone_analysis::Frontier;
use lightcone_course::scenes::{Notes, RunSpec};
use lightcone_diagram::Look;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::dial_value::DialValue;
use super::runs::Runs;
use super::{BadLink, pack, unpack};
use crate::state::view::{OVERLAYS, View};

/// Bit flag for a time axis on which idle periods are compressed.
const FOLDS: u8 = 1;
/// Flag: the time axis is vertical.
const VERTICAL: u8 = 2;
/// Flag: consecutive local events are collapsed into blocks.
const COLLAPSES: u8 = 4;

/// Serialises `value`, the main part of a link or saved session, followed by any optional view sections.
#[expect(private_bounds, reason = "the versions are known to links alone")]
pub(crate) fn pack_with_view<T: Serialize, D: DialValue>(value: &T, view: &View, spec: &RunSpec) -> Vec<u8> {
    let (tail, marks) = (Tail::of(view), Marks::of(view));
    if let Some(text) = view.beside.rivals.first().and_then(|it| it.of.other_text(spec)) {
        let notes = spec.notes().cloned().unwrap_or_default();
        pack(&(value, tail, marks, Runs::<D>::of(&view.beside, spec), notes, text))
    } else if let Some(notes) = spec.notes() {
        pack(&(value, tail, marks, Runs::<D>::of(&view.beside, spec), notes))
    } else if !view.beside.rivals.is_empty() {
        pack(&(value, tail, marks, Runs::<D>::of(&view.beside, spec)))
    } else if marks != Marks::default() {
        pack(&(value, tail, marks))
    } else if tail != Tail::default() {
        pack(&(value, tail))
    } else {
        pack(value)
    }
}

/// Deserialises the output of `pack_with_view`. Decoding rejects trailing bytes, so the possible section
/// layouts cannot be confused.
#[expect(private_bounds, reason = "the versions are known to links alone")]
pub(crate) fn unpack_with_view<T: DeserializeOwned, D: DialValue>(
    packed: &[u8],
) -> Result<(T, ViewSections<D>), BadLink> {
    let why = match unpack::<T>(packed) {
        Ok(value) => return Ok((value, ViewSections::default())),
        Err(why) => why,
    };
    if let Ok((value, tail)) = unpack::<(T, Tail)>(packed) {
        return Ok((value, ViewSections(tail, Marks::default(), Runs::default(), Notes::default(), None)));
    }
    if let Ok((value, tail, marks)) = unpack::<(T, Tail, Marks)>(packed) {
        return Ok((value, ViewSections(tail, marks, Runs::default(), Notes::default(), None)));
    }
    if let Ok((value, tail, marks, runs)) = unpack::<(T, Tail, Marks, Runs<D>)>(packed) {
        return Ok((value, ViewSections(tail, marks, runs, Notes::default(), None)));
    }
    if let Ok((value, tail, marks, runs, notes)) = unpack::<(T, Tail, Marks, Runs<D>, Notes)>(packed) {
        return Ok((value, ViewSections(tail, marks, runs, notes, None)));
    }
    let (value, tail, marks, runs, notes, text) =
        unpack::<(T, Tail, Marks, Runs<D>, Notes, String)>(packed).map_err(|_| why)?;
    Ok((value, ViewSections(tail, marks, runs, notes, Some(text))))
}

/// The optional view sections that follow the version 1 fields of a link or saved session.
#[derive(Clone, Debug, Default)]
pub(crate) struct ViewSections<D>(Tail, Marks, Runs<D>, Notes, Option<String>);

#[expect(private_bounds, reason = "the versions are known to links alone")]
impl<D: DialValue> ViewSections<D> {
    /// Validates the optional view sections and applies them to `view` and `spec`.
    pub(crate) fn check(self, view: &mut View, spec: &mut RunSpec) -> Result<(), BadLink> {
        spec.set_notes(self.3);
        self.0.check(view, spec.setup().nodes_most())?;
        self.1.check(view)?;
        self.2.check(view, spec, self.4)
    }
}

/// The link section that stores non-default overlays and the second selected event.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Marks {
    overlays: Vec<(String, bool)>,
    second: Option<u32>,
}

impl Marks {
    fn of(view: &View) -> Self {
        let unusual = |&(id, is_usual): &(&'static str, bool)| {
            let is_on = view.overlays.contains(&id);
            (is_on != is_usual).then(|| (id.to_owned(), is_on))
        };
        let overlays = OVERLAYS.iter().filter_map(unusual).collect();
        Self { overlays, second: view.second.map(|event| event.0) }
    }

    fn check(self, view: &mut View) -> Result<(), BadLink> {
        for (id, is_on) in self.overlays {
            if OVERLAYS.iter().all(|(known, _)| *known != id) {
                return Err(BadLink::Newer(say!("link.newer-marks", id)));
            }
            view.show_overlay(&id, is_on);
        }
        view.second = self.second.map(EventId);
        Ok(())
    }
}

/// The link section that stores the layout options and the cut. New data must be appended after it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Tail {
    flags: u8,
    talks_with: Option<u16>,
    groups: Vec<Vec<u16>>,
    cut: Option<Vec<u32>>,
}

impl Tail {
    fn of(view: &View) -> Self {
        let Look { folds_idle, is_vertical, collapses_local, talks_with, groups } = &view.look;
        let flag = |is_on: &bool, flag: u8| if *is_on { flag } else { 0 };
        Self {
            flags: flag(folds_idle, FOLDS) | flag(is_vertical, VERTICAL) | flag(collapses_local, COLLAPSES),
            talks_with: talks_with.map(|node| node.0),
            groups: groups.iter().map(|group| group.iter().map(|node| node.0).collect()).collect(),
            cut: view.cut.as_ref().map(|cut| cut.counts().to_vec()),
        }
    }

    /// Validates the layout and cut for a run with `nodes` nodes, and applies them to `view`.
    fn check(self, view: &mut View, nodes: usize) -> Result<(), BadLink> {
        let node = |id: u16| match usize::from(id) < nodes {
            true => Ok(NodeId(id)),
            false => Err(BadLink::Impossible(say!("link.no-such-node", id, nodes))),
        };
        if self.flags > FOLDS | VERTICAL | COLLAPSES {
            return Err(BadLink::Newer(say!("link.newer-view", flags = self.flags)));
        }
        let group = |group: Vec<u16>| group.into_iter().map(node).collect::<Result<Vec<_>, _>>();
        view.look = Look {
            folds_idle: self.flags & FOLDS != 0,
            is_vertical: self.flags & VERTICAL != 0,
            collapses_local: self.flags & COLLAPSES != 0,
            talks_with: self.talks_with.map(node).transpose()?,
            groups: self.groups.into_iter().map(group).collect::<Result<_, _>>()?,
        };
        view.cut = match self.cut {
            Some(counts) if counts.len() > nodes => {
                let lanes = counts.len();
                return Err(BadLink::Impossible(say!("link.bad-cut", lanes, nodes)));
            }
            counts => counts.map(Frontier::of_counts),
        };
        Ok(())
    }
}
