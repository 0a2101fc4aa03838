//! View-models of a step's manual controls: the actions on the selected node, and the state of its links.

use lightcone_course::scenes::by_hand;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, NoteKind};
use lightcone_words::say;

use crate::logic::lesson::hand_actions::{
    HandButton, acted_on, actions, has_node_buttons, links, neighbours, node_button, repairs, timeouts,
};
use crate::{HandMsg, Model, Msg};

/// Returns the entries of the menu that a tap on a server of the free cluster opens.
pub fn server_actions(model: &Model, node: NodeId) -> Vec<HandButton> {
    actions(model, node, model.engine().status(node))
}

/// Returns the label of each enabled button that is drawn on a node.
pub(crate) fn node_taps(model: &Model) -> Vec<(NodeId, String)> {
    if !has_node_buttons(model) {
        return Vec::new();
    }
    NodeId::first(model.engine().setup().nodes.len())
        .filter_map(|node| Some((node, node_button(model, node).filter(|button| button.msg.is_some())?.text)))
        .collect()
}

/// Returns a button for each link of the selected node, and one that heals all links. With `one_way`, the
/// link buttons affect only outgoing messages.
pub fn hand_links(model: &Model, one_way: bool) -> Vec<HandButton> {
    let (node, is_cut) = (model.hand_node(), by_hand::cut_links(model.engine()));
    let button = |other: NodeId| {
        let (name, there, back) = (model.shown_name(other), is_cut(node, other), is_cut(other, node));
        let text = match (there, back) {
            (true, false) => say!("hand.cut-to", name),
            (false, true) => say!("hand.cut-from", name),
            _ => name.to_owned(),
        };
        let cuts = !(there || back && !one_way);
        HandButton { text, msg: Some(links(&[node], &[other], cuts, one_way)), is_cut: Some(there || back) }
    };
    let nodes = || NodeId::first(model.engine().setup().nodes.len());
    let msg = nodes().any(|from| nodes().any(|to| is_cut(from, to))).then(|| links(&[], &[], false, false));
    let heal = HandButton { text: say!("hand.heal-all").to_owned(), msg, is_cut: None };
    if acted_on(model).is_none() {
        return vec![heal];
    }
    neighbours(model, node).map(button).chain([heal]).collect()
}

/// Returns the main buttons of the cluster playground. The first three write to, crash and isolate the
/// leader. If several nodes claim to lead, the one with the highest term is used.
pub fn cluster_actions(model: &Model) -> Vec<HandButton> {
    let (engine, is_cut) = (model.engine(), by_hand::cut_links(model.engine()));
    let leading = model.trace().notes().filter(|it| it.kind == NoteKind::Stretch && it.to.is_none());
    let leader =
        leading.filter(|it| it.words.starts_with("lead")).max_by_key(|it| it.number).map(|it| it.node);
    let act = |act: Option<Act>| act.filter(|act| engine.check(act).is_ok()).map(Msg::Act);
    let is_linked = |node: &NodeId| {
        let mut others = NodeId::first(engine.setup().nodes.len()).filter(|other| other != node);
        others.any(|other| !(is_cut(*node, other) && is_cut(other, *node)))
    };
    let write = leader.map(|node| Act::Order { node, what: "write".to_owned(), number: 0 });
    let buttons = [
        (say!("hand.write"), act(write)),
        (say!("hand.crash-leader"), act(leader.map(Act::Crash))),
        (say!("hand.isolate-leader"), leader.filter(is_linked).map(|node| links(&[node], &[], true, false))),
        (say!("hand.time-out-all"), (!timeouts(model).is_empty()).then_some(Msg::Hand(HandMsg::TimeOutAll))),
        (say!("hand.mend-all"), (!repairs(model).is_empty()).then_some(Msg::Hand(HandMsg::MendAll))),
    ];
    buttons.map(|(text, msg)| HandButton { text: text.to_owned(), msg, is_cut: None }).into()
}
