//! Runs a text twice on a traitor: as two faces with one name, and with their own state, disk, timers and random numbers.
//!
//! In a text with traitors every message ends in a byte that names the face which sent it. Only traitors and the picture read it.

use std::borrow::Cow;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Context, Face, Item, TimerId};
use lightcone_exercises::sandbox::{Bytes, Input, Reply, Request, Traitor};

use super::guest::{DISK, Guest, LastCall, stored};
use super::interpreter::ask;
use super::source::Source;
use super::traitors::Sides;

/// The second face's name in labels, which stay English, and the key of its memory.
pub(super) const SECOND_FACE: &str = "second face";
const FIRST_FACE: &str = "first face";

const SECOND_DISK: &str = "disk of second face";

/// What a traitor has besides the state of its first face.
#[derive(Clone, Default)]
pub(super) struct Twin {
    /// The state of the second.
    pub(super) state: Bytes,
    /// How many messages and timers it has had since it started. The story matches calls and events by it.
    inputs: u32,
}

/// As whom a handler runs.
#[derive(Clone, Copy)]
pub(super) struct Part {
    has_traitors: bool,
    face: Option<Face>,
    /// A bit for each node that the face does not send to.
    muted: u64,
    inputs: u32,
}

/// The names of the values that a text with traitors agrees on.
pub(super) struct Values(Vec<String>);

/// A face as a number in messages and timers; 0 stands for an honest node.
fn number(face: Option<Face>) -> u8 {
    face.map_or(0, |face| face as u8 + 1)
}

/// The inverse of [`number`].
pub(super) fn face_of(number: u32) -> Option<Face> {
    match number {
        1 => Some(Face::First),
        2 => Some(Face::Second),
        _ => None,
    }
}

impl Part {
    /// A node of a text without traitors.
    pub(super) const PLAIN: Self = Self { has_traitors: false, face: None, muted: 0, inputs: 0 };

    pub(super) fn traitor(self) -> Option<Traitor> {
        self.face.map(|face| Traitor {
            is_second: face == Face::Second,
            muted: self.muted,
            inputs: self.inputs,
        })
    }

    pub(super) fn disk(self) -> &'static str {
        if self.face == Some(Face::Second) { SECOND_DISK } else { DISK }
    }

    pub(super) fn timer(self, name: String) -> TimerId {
        TimerId { name: name.into(), nth: number(self.face).into() }
    }

    /// A face's notes name it, so that nobody takes them for those of an honest node.
    pub(super) fn label(self, word: String) -> String {
        match self.face {
            Some(face) => format!("{}: {word}", [FIRST_FACE, SECOND_FACE][face as usize]),
            None => word,
        }
    }

    /// A message as it is sent.
    pub(super) fn signed(self, message: &[u8]) -> Cow<'_, [u8]> {
        if self.has_traitors { [message, &[number(self.face)]].concat().into() } else { message.into() }
    }
}

impl Source {
    /// The inverse of [`Part::signed`].
    pub(super) fn opened<'m>(&self, sent: &'m [u8]) -> (&'m [u8], Option<Face>) {
        match sent.split_last().filter(|_| self.traitors.is_some()) {
            Some((face, message)) => (message, face_of((*face).into())),
            None => (sent, None),
        }
    }

    /// None without traitors, where messages have the colour of their number or their sender.
    pub(super) fn values(&self) -> Values {
        match self.traitors.as_ref().map(|_| ask(&self.text, &Request::Kinds)) {
            Some(Reply::Kinds { values, .. }) => Values(values),
            _ => Values(Vec::new()),
        }
    }
}

impl Values {
    /// A chip or a cell, in the colour of the first value that it names.
    pub(super) fn item(&self, text: &str) -> Item {
        let mut words = text.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
        let mut item = Item::new(text);
        item.colour = words.find_map(|word| Some(self.0.iter().position(|value| value == word)? as u32 + 1));
        item
    }
}

impl Guest {
    /// Gives an input to an honest node, or to the faces of a traitor that it is for: none, one or both.
    pub(super) fn handle_among_traitors(
        &mut self,
        input: Input,
        signer: Option<Face>,
        sides: Sides,
        cx: &mut Context<'_>,
    ) -> bool {
        if !sides.is_traitor(cx.me()) {
            return self.run(input, Part { has_traitors: true, ..Part::PLAIN }, cx);
        }
        let mut twin = self.twin.take().unwrap_or_default();
        match input {
            Input::Start => twin.state = stored(SECOND_DISK, cx),
            _ => twin.inputs += 1,
        }
        let is_addressed = |face: &Face| match input {
            Input::Start => true,
            Input::Message { from, .. } if !sides.is_traitor(NodeId(from)) => {
                sides.reaches(*face, NodeId(from))
            }
            _ => signer == Some(*face),
        };
        let (mut all, mut is_understood) = (LastCall::default(), true);
        for face in [Face::First, Face::Second].into_iter().filter(is_addressed) {
            let strangers = NodeId::first(self.source.nodes.len()).filter(|it| !sides.reaches(face, *it));
            let muted = strangers.map(|node| 1 << node.0).sum();
            let part = Part { has_traitors: true, face: Some(face), muted, inputs: twin.inputs };
            let mut swap = |state: &mut Bytes| {
                if face == Face::Second {
                    std::mem::swap(state, &mut twin.state);
                }
            };
            swap(&mut self.state);
            is_understood &= self.run(input.clone(), part, cx);
            swap(&mut self.state);
            let own = self.last.take().unwrap_or_default();
            all = LastCall { steps: all.steps + own.steps, ..own };
            if all.failure.is_some() {
                break;
            }
        }
        (self.twin, self.last) = (Some(twin), Some(all));
        is_understood
    }
}
