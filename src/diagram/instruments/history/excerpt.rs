//! Chooses the operations that are shown, and finds the gap that rules out every order.

use lightcone_analysis::history::{Action, History, Level, Operation, Value};
use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::NoteKind;

use crate::instruments::Input;
use crate::operations::{Clash, Operations};
use crate::view::View;

/// The distance between two neighbouring calls or answers, in the units of a point's position.
pub(super) const SLOT: i64 = 100;
/// An excerpt grows to so many operations, on a phone to half as many, and to so many clients and keys.
const MAX_BARS: usize = 10;
const MAX_CLIENTS: usize = 4;
const MAX_KEYS: usize = 2;
/// So many operations of a witness are shown, the latest ones.
const MAX_BLAMED: usize = 6;

/// An operation on show.
pub(super) struct Bar {
    pub(super) client: NodeId,
    /// Its place in [`Excerpt::keys`].
    pub(super) key: usize,
    /// `None` for a read without an answer, which has no point.
    pub(super) action: Option<Action>,
    /// The instant of its call in the history, which names its handle.
    pub(super) call: u32,
    /// The positions of its call, its answer and its point.
    pub(super) from: i64,
    pub(super) to: Option<i64>,
    pub(super) point: i64,
    /// Its place in the checker's order, if there is one and it is needed there.
    pub(super) rank: Option<u32>,
    pub(super) transaction: Option<u32>,
    /// Whether it belongs to the checker's witness.
    pub(super) is_blamed: bool,
}

/// The write of `new` must take effect by `from`, and after `to` if `old` is to be read there.
pub(super) struct Gap {
    pub(super) from: i64,
    pub(super) to: i64,
    pub(super) new: Value,
    pub(super) old: Value,
    /// Whether the bound at `from` is the answer to a read, and not to the write itself.
    pub(super) is_read: bool,
}

/// Some operations of a history, in the order of their calls.
pub(super) struct Excerpt<'a> {
    pub(super) history: &'a History,
    pub(super) bars: Vec<Bar>,
    pub(super) keys: Vec<&'a str>,
    /// The position of the right edge.
    pub(super) end: i64,
    /// For each key the writes that are not shown, and may precede what is.
    pub(super) hidden: Vec<Vec<Action>>,
    /// Whether operations of the step's window were left out for lack of room.
    pub(super) is_cut_short: bool,
    /// What a register holds at first.
    pub(super) initial: &'a str,
    pub(super) is_refuted: bool,
    pub(super) gap: Option<Gap>,
}

impl<'a> Excerpt<'a> {
    pub(super) fn of(input: &Input<'a>) -> Self {
        let operations = input.source.index.operations(input.source.trace);
        let (history, all) = (&operations.history, operations.history.operations());
        let clash =
            operations.clash(input.source, &View { level: Level::Linearizable, ..input.view.clone() });
        let blamed = clash.map_or(&[][..], |clash| &clash.blamed);
        let (chosen, is_cut_short) = choose(input, operations, blamed);
        let pending = if is_cut_short { Vec::new() } else { pending_reads(input, history) };
        let ends = chosen.iter().flat_map(|&it| [Some(all[it].call), all[it].answer]).flatten();
        let mut instants: Vec<u32> = ends.chain(pending.iter().map(|it| it.0)).collect();
        instants.order();
        let position = |instant| instants.binary_search(&instant).ok().map(|nth| SLOT * (nth as i64 + 1));
        let mut keys: Vec<&str> = Vec::new();
        let mut bar = |(call, client, key): (u32, NodeId, &'a str)| {
            let known = keys.iter().position(|known| *known == key);
            keys.extend(known.is_none().then_some(key));
            let (key, from) = (known.unwrap_or(keys.len() - 1), position(call).unwrap_or(0));
            let (action, to, rank, transaction) = (None, None, None, None);
            Bar { client, key, action, call, from, to, point: from, rank, transaction, is_blamed: false }
        };
        let key_of = |it: &Operation| history.keys()[it.key as usize].as_str();
        let of_operation = |&place: &usize| Bar {
            action: Some(all[place].action),
            to: all[place].answer.and_then(position),
            rank: operations.places[place].map(|(rank, _)| rank),
            transaction: all[place].transaction,
            is_blamed: blamed.contains(&place),
            ..bar((all[place].call, history.node(place), key_of(&all[place])))
        };
        let mut bars: Vec<Bar> = chosen.iter().map(of_operation).collect();
        bars.extend(pending.iter().copied().map(bar));
        bars.order_by_key(|bar| bar.call);
        let hidden = |key: &&str| {
            let earlier = all.iter().enumerate().take_while(|(_, it)| Some(&it.call) < instants.last());
            let writes =
                earlier.filter(|(at, it)| it.action.writes() && key_of(it) == *key && !chosen.contains(at));
            writes.map(|(_, it)| it.action).collect()
        };
        Self {
            history,
            bars,
            hidden: keys.iter().map(hidden).collect(),
            keys,
            end: SLOT * (instants.len() as i64 + 1),
            is_cut_short,
            initial: initial(input, history),
            is_refuted: clash.is_some(),
            gap: clash.and_then(|clash| gap(operations, clash, &position)),
        }
    }

    /// The first and the last position of a bar's point.
    pub(super) fn range(&self, bar: &Bar) -> (i64, i64) {
        (bar.from + 1, bar.to.unwrap_or(self.end) - 1)
    }
}

/// The interval in which the register would need two values: the new one is confirmed, and the old one is yet to be read.
fn gap(operations: &Operations, clash: &Clash, position: &dyn Fn(u32) -> Option<i64>) -> Option<Gap> {
    let [old, new] = operations.both(clash)?;
    let (answer, first) = if new.is_whole { new.from? } else { new.to };
    Some(Gap {
        from: position(answer)?,
        to: position(old.to.0)?,
        new: new.value,
        old: old.value,
        is_read: new.write != Some(first),
    })
}

/// A simulated register begins at 0, which a history knows only once somebody has read it.
fn initial<'a>(input: &Input<'_>, history: &'a History) -> &'a str {
    let mut found = history.operations().iter().filter_map(|it| it.action.found());
    let is_unread = !input.trace().is_of_log() && found.all(|it| !matches!(history.text(it), "" | "0"));
    if is_unread { "0" } else { history.text(history.initial().0) }
}

fn is_in_window(input: &Input<'_>, history: &History, call: u32, answer: Option<u32>) -> bool {
    let Some(window) = input.view.window.filter(|_| !input.trace().is_timeless()) else { return true };
    let at = |instant| history.moment(instant).map_or(0.0, |moment| moment.at.0 as f64);
    at(call) <= window.to && answer.is_none_or(|answer| window.from <= at(answer))
}

/// The operations of the window, ascending. Of too many, the neighbours of the selected one, else of the witness, else the last.
fn choose(input: &Input<'_>, operations: &Operations, blamed: &[usize]) -> (Vec<usize>, bool) {
    let (history, all) = (&operations.history, operations.history.operations());
    let mut near: Vec<usize> =
        (0..all.len()).filter(|&it| is_in_window(input, history, all[it].call, all[it].answer)).collect();
    let count = near.len();
    let is_selected = |instant| {
        input
            .view
            .selected_event()
            .is_some_and(|it| history.moment(instant).is_some_and(|at| at.event == Some(it)))
    };
    let selected =
        near.iter().find(|&&it| is_selected(all[it].call) || all[it].answer.is_some_and(is_selected));
    let mut chosen = if selected.is_none_or(|it| blamed.contains(it)) { blamed.to_vec() } else { Vec::new() };
    chosen.order();
    chosen.dedup();
    chosen.drain(..chosen.len().saturating_sub(MAX_BLAMED));
    let Some(&anchor) = chosen.last().or(selected).or(near.last()) else { return (chosen, false) };
    if history.keys().len() > MAX_KEYS {
        near.retain(|&it| all[it].key == all[anchor].key);
    }
    // A stretch of the checker's order can be explained by itself, which a stretch of the calls cannot.
    let has_order = operations.places.iter().any(Option::is_some);
    let place = |it: usize| match operations.places[it] {
        Some((rank, _)) => rank as usize,
        None => it + if has_order { all.len() } else { 0 },
    };
    let is_short = near.len() <= MAX_BARS / 2;
    near.order_by_key(|&it| place(it).abs_diff(place(anchor)));
    let most = if input.is_narrow() { MAX_BARS / 2 } else { MAX_BARS };
    for next in near {
        let mut clients: Vec<u16> = chosen.iter().chain([&next]).map(|&it| all[it].client).collect();
        clients.order();
        clients.dedup();
        if !chosen.contains(&next) {
            if chosen.len() >= most || clients.len() > MAX_CLIENTS && !is_short {
                break;
            }
            chosen.push(next);
        }
    }
    if !has_order {
        let sources: Vec<usize> = chosen.iter().filter_map(|&read| source(all, read)).collect();
        chosen.extend(sources);
    }
    chosen.order();
    chosen.dedup();
    let is_cut_short = chosen.len() < count;
    (chosen, is_cut_short)
}

/// The last write that a read can have its value from.
fn source(all: &[Operation], read: usize) -> Option<usize> {
    let Operation { key, action, answer, .. } = all[read];
    let (found, answer) = (action.found()?, answer?);
    all.iter().rposition(|it| it.key == key && it.call < answer && it.action.stored() == Some(found))
}

/// The reads that their clients still wait for, each with the instant of its call. A history leaves them out.
fn pending_reads<'a>(input: &Input<'a>, history: &History) -> Vec<(u32, NodeId, &'a str)> {
    let (mut seen, mut pending) = (Vec::new(), Vec::new());
    for note in input.source.trace.notes().rev().filter(|note| note.kind.is_operation()).take(MAX_BARS) {
        if !seen.contains(&note.node) && note.kind == NoteKind::Read && note.to.is_none() {
            let mut moments = (0..).map_while(|instant| history.moment(instant));
            let call = moments.position(|it| (it.at, it.event) == (note.from, note.began));
            let call = call.map(|it| it as u32).filter(|&call| is_in_window(input, history, call, None));
            pending.extend(call.map(|call| (call, note.node, note.words)));
        }
        seen.push(note.node);
    }
    pending
}
