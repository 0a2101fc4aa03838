//! The actions that a learner can take on nodes and links by hand.

use lightcone_course::scenes::by_hand::{self, LinkChange};
use lightcone_diagram::instruments::InstrumentKind;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, NodeStatus, Role};
use lightcone_words::{say, translate};

use crate::{HandMsg, Model, Msg};

/// A button of the manual controls.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct HandButton {
    /// The button's label.
    pub text: String,
    /// The message that the button sends, or `None` if it is disabled.
    pub msg: Option<Msg>,
    /// Whether the button's link is cut in either direction. `None` if the button is not for a link.
    pub is_cut: Option<bool>,
}

pub(crate) fn links(from: &[NodeId], to: &[NodeId], cuts: bool, one_way: bool) -> Msg {
    Msg::Hand(HandMsg::Links(LinkChange { from: from.to_vec(), to: to.to_vec(), cuts, one_way }))
}

pub(crate) fn neighbours(model: &Model, node: NodeId) -> impl Iterator<Item = NodeId> {
    let is_linked = move |other: &NodeId| by_hand::are_linked(model.engine(), node, *other);
    NodeId::first(model.engine().setup().nodes.len()).filter(is_linked)
}

/// Returns the node on which the controls act. In a goal step, this is `None` until the learner selects one.
pub fn acted_on(model: &Model) -> Option<NodeId> {
    model.chosen_node().or_else(|| (!model.guide().task().is_goal()).then(|| model.hand_node()))
}

/// Returns the button that tapping a node triggers. If the lesson step has several manual controls, it
/// designates one of them for taps.
pub fn tap_action(model: &Model) -> Option<HandButton> {
    if has_node_buttons(model) {
        return node_button(model, model.hand_node());
    }
    let index = model.by_hand_controls().iter().position(|word| Some(word) == tap_word(model))?;
    hand_actions(model).into_iter().nth(index)
}

fn tap_word(model: &Model) -> Option<&String> {
    let (words, named) = (model.by_hand_controls(), model.guide().task().by_hand()?.tap.as_ref());
    words.iter().find(|word| words.len() == 1 || Some(*word) == named)
}

/// Disables `button` until a node is selected.
fn once_chosen(model: &Model, button: HandButton) -> HandButton {
    HandButton { msg: acted_on(model).and(button.msg), ..button }
}

/// Returns a button for each manual control, such as `crash` or `cut`, that the lesson file lists for the
/// current step.
pub fn hand_actions(model: &Model) -> Vec<HandButton> {
    let status = acted_on(model).map_or(NodeStatus::Up, |node| model.engine().status(node));
    actions(model, model.hand_node(), status).into_iter().map(|button| once_chosen(model, button)).collect()
}

pub(crate) fn actions(model: &Model, node: NodeId, status: NodeStatus) -> Vec<HandButton> {
    let others = Vec::from_iter(neighbours(model, node));
    let button = |word: &String| match word.as_str() {
        "cut" => isolation(model, node, &others),
        _ => action(model, node, status, word),
    };
    model.by_hand_controls().iter().map(button).collect()
}

/// Returns the button that disconnects `node` from `others`, or reconnects it.
fn isolation(model: &Model, node: NodeId, others: &[NodeId]) -> HandButton {
    let is_cut = by_hand::cut_links(model.engine());
    let cuts = !others.iter().all(|&other| is_cut(node, other) && is_cut(other, node));
    let text = if cuts { say!("hand.isolate") } else { say!("hand.reconnect") }.to_owned();
    HandButton { text, msg: Some(links(&[node], others, cuts, false)), is_cut: None }
}

/// Returns the button for the control named `word`, which may be any control except `cut`.
fn action(model: &Model, node: NodeId, status: NodeStatus, word: &str) -> HandButton {
    let (text, act) = match (word, status) {
        ("timeout", _) => (say!("hand.timeout"), Act::Timeout(node)),
        ("crash", NodeStatus::Down) => (say!("hand.restart"), Act::Restart(node)),
        ("crash", _) => (say!("hand.crash"), Act::Crash(node)),
        ("pause", NodeStatus::Paused) => (say!("hand.resume"), Act::Resume(node)),
        ("pause", _) => (say!("hand.pause"), Act::Pause(node)),
        _ => {
            let order = by_hand::orders(model.scene()).iter().find(|(own, _)| *own == word);
            (
                order.map_or("", |(_, text)| translate(text)),
                Act::Order { node, what: word.to_owned(), number: 0 },
            )
        }
    };
    HandButton {
        text: text.to_owned(),
        msg: model.engine().check(&act).is_ok().then_some(Msg::Act(act)),
        is_cut: None,
    }
}

/// Returns whether the picture has a button on each node, instead of controls below it.
pub fn has_node_buttons(model: &Model) -> bool {
    model.instrument().is_some_and(|spec| spec.kind == InstrumentKind::Cluster) && tap_word(model).is_some()
}

/// Returns the button drawn on `node`, if any. On a client, it sends the lesson step's request, and is absent
/// while a reply is outstanding. On a server, it performs the step's tap action. If that action isolates the
/// server, its clients stay connected.
pub(crate) fn node_button(model: &Model, node: NodeId) -> Option<HandButton> {
    let (nodes, status) = (&model.engine().setup().nodes, model.engine().status(node));
    let is_server = |node: &NodeId| nodes.get(node.index()).is_some_and(|spec| spec.role != Role::Client);
    let mut open = model.trace().notes().filter(|note| note.node == node && note.to.is_none());
    if !is_server(&node) {
        let mut orders = by_hand::orders(model.scene()).iter().map(|(word, _)| *word);
        let order = orders.find(|order| model.by_hand_controls().iter().any(|word| word == order))?;
        return open.next().is_none().then(|| action(model, node, status, order));
    }
    let others: Vec<NodeId> =
        NodeId::first(nodes.len()).filter(|other| *other != node && is_server(other)).collect();
    match tap_word(model)?.as_str() {
        "cut" => Some(isolation(model, node, &others)),
        // A leader has no election timeout.
        "timeout" if open.any(|note| note.words.starts_with("leads")) => None,
        word => Some(action(model, node, status, word)),
    }
}

/// Returns the actions that force an election timeout on every running server except leaders.
pub(crate) fn timeouts(model: &Model) -> Vec<Act> {
    let (engine, open) = (model.engine(), || model.trace().notes().filter(|note| note.to.is_none()));
    let follows = |node: &NodeId| {
        engine.setup().nodes[node.index()].role != Role::Client
            && engine.status(*node) == NodeStatus::Up
            && !open().any(|note| note.node == *node && note.words.starts_with("leads"))
    };
    let acts = NodeId::first(engine.setup().nodes.len()).filter(follows).map(Act::Timeout);
    acts.filter(|act| engine.check(act).is_ok()).collect()
}

/// Returns the actions that reconnect all links, restart all crashed nodes and resume all paused ones.
pub(crate) fn repairs(model: &Model) -> Vec<Act> {
    let engine = model.engine();
    let mut acts = LinkChange { from: Vec::new(), to: Vec::new(), cuts: false, one_way: false }.acts(engine);
    acts.extend(NodeId::first(engine.setup().nodes.len()).filter_map(|node| match engine.status(node) {
        NodeStatus::Up => None,
        NodeStatus::Paused => Some(Act::Resume(node)),
        NodeStatus::Down => Some(Act::Restart(node)),
    }));
    acts
}
