//! The agencies that own the nodes when there is more than one administrator.
//!
//! Must not depend on how they are drawn.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;
use lightcone_words::{say, translate};

use crate::Model;

/// The view-model of an agency, an organisation that administers some of the nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgencyRow {
    /// The agency's name.
    pub name: &'static str,
    /// The nodes that the agency administers.
    pub nodes: Vec<NodeId>,
    /// The software version that the agency's nodes run.
    pub version: u16,
    /// How far this organisation's reference clock is ahead of true simulation time, in nanoseconds.
    pub ahead: i64,
    /// Whether this is the one agency on whose nodes the learner may act. If they may act on all, none is marked.
    pub is_yours: bool,
}

/// Returns the agencies in order. Empty if there is only one administrator.
pub fn agencies(model: &Model) -> Vec<AgencyRow> {
    let engine = model.engine();
    let Some((false, dials)) = engine.fault("administrator") else { return Vec::new() };
    let yours = dials.first().map_or(0, |dial| dial - 1);
    let reach = lightcone_faults::find("administrator")
        .and_then(|fault| fault.dials.iter().position(|dial| dial.id == "reach"));
    let reaches_all = reach.is_some_and(|index| dials[index] != 0);
    let agencies = engine.topology().agencies();
    let row = |index: usize| {
        let nodes: Vec<NodeId> = agencies.nodes(index).collect();
        let first = nodes.first().copied();
        AgencyRow {
            name: translate(agencies.name(index)),
            version: first.map_or(1, |node| engine.version(node)),
            ahead: first.map_or(0, |node| engine.time_source(node)),
            is_yours: !reaches_all && index as i64 == yours,
            nodes,
        }
    };
    (0..agencies.len()).map(row).collect()
}

/// Explains why `act` is not allowed under multiple administrators, and what to do instead. Returns `None` if
/// it is allowed or there is only one administrator.
pub fn refusal(model: &Model, act: &Act) -> Option<String> {
    let Some((false, _)) = model.engine().fault("administrator") else { return None };
    model.engine().check(act).err()
}

/// Describes the agency that owns `node`, or returns `None` if there is only one administrator.
pub(crate) fn agency_of(model: &Model, node: NodeId) -> Option<String> {
    let row = agencies(model).into_iter().find(|agency| agency.nodes.contains(&node))?;
    let yours = if row.is_yours { say!("topology.is-yours") } else { "" };
    Some(say!("agencies.version", name = row.name, yours, version = row.version))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Msg;
    use lightcone_course::scenes;
    use lightcone_engine::base::Duration;

    #[test]
    fn user_cannot_act_on_a_node_that_belongs_to_another_administrator() {
        let mut model = Model::new(scenes::find("last-write-wins").expect("a scene"));
        let nodes: Vec<NodeId> = NodeId::first(model.trace().nodes()).collect();
        let touch = |node: NodeId| Act::SetSpeed(node, Duration::ZERO);
        assert!(
            agencies(&model).is_empty() && nodes.iter().all(|node| refusal(&model, &touch(*node)).is_none())
        );
        model.update(Msg::Assume("administrator".to_owned(), false));
        let rows = agencies(&model);
        assert!(rows.iter().filter(|row| row.is_yours).count() == 1 && rows.len() > 1, "{rows:?}");
        for row in &rows {
            for node in &row.nodes {
                let refused = refusal(&model, &touch(*node));
                assert_eq!(refused.is_none(), row.is_yours, "{}: {refused:?}", model.shown_name(*node));
                let own = rows.iter().find(|row| row.is_yours).map_or("", |row| row.name);
                assert!(refused.is_none_or(|why| why.contains(row.name) && why.contains(own)), "{row:?}");
            }
        }
        let owned: usize = rows.iter().map(|row| row.nodes.len()).sum();
        assert_eq!(owned, nodes.len(), "every node is somebody's");

        model.update(Msg::Dial("administrator.reach".to_owned(), 1));
        assert!(agencies(&model).iter().all(|row| !row.is_yours), "no agency is singled out");
    }
}
