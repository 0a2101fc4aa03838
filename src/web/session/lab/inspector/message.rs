//! The inspector's view of a message: its payload bytes and its path through the network.
//!
//! Must not depend on what a payload means.

use std::fmt::Write;

use lightcone_app::screen::{Inspector, Journey, MessageView};
use lightcone_engine::base::Duration;
use lightcone_engine::sim::{MessageState, Outcome};

use super::{event_of, section};
use crate::kit::el::{El, el};
use crate::kit::memo::Memo;
use crate::kit::words::say;

/// The number of bytes per line of the hex dump.
const BYTES_PER_LINE: usize = 8;

/// Builds the inspector's view of the selected message.
pub(super) fn of_message(part: Memo<Inspector>) -> Vec<El> {
    let message = Memo::new(move || {
        part.with(|part| match part {
            Inspector::Message(message) => Some((**message).clone()),
            Inspector::Empty(_) | Inspector::Event(_) | Inspector::Node(_) => None,
        })
    });
    let Some(first) = message.get_untracked() else { return Vec::new() };
    let state = move || {
        message.with(|message| message.as_ref().map_or("", |message| state(message.state)).to_owned())
    };
    let name = |name: &str| el("dt").text(name);
    let ends = el("dl")
        .class("values")
        .children([name(say!("message.from-row")), el("dd").class("mono").text(&first.from)])
        .children([name(say!("message.to-row")), el("dd").class("mono").text(&first.to)])
        .children([name(say!("inspector.state-row")), el("dd").text_by(state)]);
    vec![el("h2").class("inspector-title").text(&first.name), ends, parts(message)]
}

/// Builds the details of the message that the selected event sent or received, if any.
pub(super) fn of_event(part: Memo<Inspector>) -> El {
    parts(Memo::new(move || part.with(|part| event_of(part).and_then(|event| event.message.clone()))))
}

fn state(state: Option<MessageState>) -> &'static str {
    match state {
        None => say!("message.sent-what-became-of"),
        Some(MessageState::InFlight) => say!("message.on-its-way"),
        Some(MessageState::Arrived) => say!("message.is-arrived"),
        Some(MessageState::Lost) => say!("message.is-lost"),
    }
}

fn parts(message: Memo<Option<MessageView>>) -> El {
    let bytes = Memo::new(move || message.with(|message| message.as_ref().map(Bytes::of)));
    let journey = Memo::new(move || {
        message.with(|message| message.as_ref().map(|message| message.journey.clone()).unwrap_or_default())
    });
    let journey =
        section(say!("message.its-journey").to_owned(), move || journey.get(), |steps| journey_list(&steps));
    let time = Memo::new(move || {
        message.with(|message| message.as_ref().map(|message| message.time.clone()).unwrap_or_default())
    });
    let time =
        section(say!("message.where-its-time-went").to_owned(), move || time.get(), |rows| spent(&rows));
    el("div").shows(move || bytes.get().as_ref().map(payload).unwrap_or_default()).child(time).child(journey)
}

fn spent(rows: &[(String, Duration)]) -> El {
    let row = |(name, time): &(String, Duration)| {
        [el("dt").text(name), el("dd").class("mono").text(&time.to_string())]
    };
    el("dl").class("values").children(rows.iter().flat_map(row))
}

/// The payload details of a message. They do not change while the message is in flight.
#[derive(Clone, Debug, PartialEq)]
struct Bytes {
    codec: Option<&'static str>,
    decoded: Option<String>,
    bytes: Vec<u8>,
    flipped: Vec<usize>,
}

impl Bytes {
    fn of(message: &MessageView) -> Self {
        Self {
            codec: message.codec,
            decoded: message.decoded.clone(),
            bytes: message.bytes.clone(),
            flipped: message.flipped.clone(),
        }
    }
}

fn payload(message: &Bytes) -> Vec<El> {
    let heading = match (message.bytes.len(), message.codec) {
        (0, None) => return Vec::new(),
        (_, None) => say!("message.payload-in-hexadecimal").to_owned(),
        (1, Some(codec)) => say!("message.message-1-byte", codec),
        (length, Some(codec)) => say!("message.message-bytes", length, codec),
    };
    let decoded = message.codec.map(|_| match &message.decoded {
        Some(text) => el("pre").class("decoded").text(text),
        None => el("p").class("muted small").text(say!("message.no-program-at-its")),
    });
    let flipped = match message.flipped.len() {
        0 => None,
        1 => Some(say!("message.one-byte-is-not").to_owned()),
        count => Some(say!("message.bytes-are-not-as", count)),
    };
    let hex = el("pre")
        .class("hex")
        .attrs(&[("tabindex", "0"), ("aria-label", say!("message.payload-in-hexadecimal"))]);
    let part = el("div")
        .child(el("h3").text(&heading))
        .maybe(decoded)
        .maybe(flipped.map(|says| el("p").class("small").text(&says)))
        .child(hex_dump(hex, &message.bytes, &message.flipped));
    vec![part]
}

/// Appends a hex dump of `bytes` to `hex`, with offsets and ASCII, and highlights the bytes at the `flipped`
/// indices.
fn hex_dump(mut hex: El, bytes: &[u8], flipped: &[usize]) -> El {
    for (number, line) in bytes.chunks(BYTES_PER_LINE).enumerate() {
        let start = number * BYTES_PER_LINE;
        hex = hex.child(el("span").class("at").text(&format!("{start:02x}")));
        let mut plain = String::from("  ");
        for (place, byte) in (start..).zip(line) {
            if flipped.binary_search(&place).is_ok() {
                hex = hex.text(&std::mem::take(&mut plain)).child(el("mark").text(&format!("{byte:02x}")));
                plain.push(' ');
            } else {
                let _ = write!(plain, "{byte:02x} ");
            }
        }
        let _ = writeln!(
            plain,
            "{:width$} {}",
            "",
            printable_ascii(line),
            width = (BYTES_PER_LINE - line.len()) * 3
        );
        hex = hex.text(&plain);
    }
    hex
}

/// Renders `bytes` as ASCII, with a dot for each unprintable byte.
fn printable_ascii(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| if matches!(byte, 0x20..0x7f) { char::from(*byte) } else { '·' }).collect()
}

fn journey_list(steps: &[Journey]) -> El {
    let row = |(place, step): (usize, &Journey)| {
        let class = match (step.outcome, place) {
            (Outcome::Lost, _) => "lost",
            (Outcome::Onward | Outcome::Copied | Outcome::Joined, 0) => "sent",
            (Outcome::Onward | Outcome::Copied | Outcome::Joined, _) => "",
        };
        let place = el("span")
            .class("where")
            .child(el("span").text(&step.place))
            .child(el("span").class("mono").text(&step.time));
        let did = el("span").class("did").child(el("b").text(&step.who)).text(&format!(" {}", step.what));
        el("li").class(class).child(place).child(did)
    };
    el("ol").class("journey").children(steps.iter().enumerate().map(row))
}
