//! Reads Maelstrom messages from node logs, from Maelstrom's own log, or from its SVG diagram.
//!
//! # What it does
//! Reads three sources:
//!
//! - node logs, opened together, with lines such as `Received {"src":"c1","dest":"n1","body":{…}}`;
//! - the `:send` and `:recv` lines that `--log-net-send` and `--log-net-recv` add to `jepsen.log`;
//! - `messages.svg`, in which each send and receive has its own step.
//!
//! # What to look for
//! Node logs lack the sends and receives of clients and of Maelstrom's services; the other two sources
//! include them. The diagram omits lost messages.
//!
//! # Sources
//! Maelstrom, "Protocol": a message is identified by its sender and the `msg_id` or `in_reply_to` in its
//! body; `net.clj` and `net/viz.clj`, which number each message.

use lightcone_formats::{BadLog, Options};
use serde_json::Value;

use super::guess::vector_clock_lines;
use crate::graph::links::Role;
use crate::log::Log;
use crate::text::literal_parser::{self, Item};
use crate::text::{Part, Text, lines_in, phrase, times};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "maelstrom",
    title: "Messages of Maelstrom",
    doc: lightcone_engine::module_doc!("maelstrom.rs"),
    recognise,
    read,
};

/// Number of lines sampled to recognise the format.
const LINES_TRIED: usize = 1_000;

/// The send or receive of a Maelstrom message.
struct MessageEvent {
    role: Role,
    from: String,
    to: String,
    what: String,
    /// The ID that distinguishes the message from others between the same nodes.
    id: String,
    stated: Option<i64>,
}

fn recognise(text: &Text<'_>) -> bool {
    is_svg(text)
        || Part::whole(text).lines().take(LINES_TRIED).any(|(_, line)| MessageEvent::of(line).is_some())
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let mut log = Log::default();
    if is_svg(text) {
        parse_svg(text.whole()).iter().try_for_each(|(_, line, end)| end.add_to(&mut log, *line))?;
        return Ok(vec![Source::Log(Box::new(log))]);
    }
    for (number, line) in Part::whole(text).lines() {
        match MessageEvent::of(line) {
            Some(end) => end.add_to(&mut log, number)?,
            None => log.unread.add(number, None),
        }
    }
    Ok(vec![Source::Log(Box::new(log))])
}

impl MessageEvent {
    fn add_to(&self, log: &mut Log, line: u32) -> Result<(), BadLog> {
        let Self { role, from, to, what, id, stated } = self;
        let (host, peer) = if *role == Role::Sends { (from, to) } else { (to, from) };
        let event = log.events.len();
        log.add(line, host, what, *stated, |_, _| Ok(()))?;
        if log.events.len() > event {
            log.events[event].peer = Some(log.hosts.intern(peer));
            log.links.add(event, *role, &["message", from, to, id]);
        }
        Ok(())
    }

    fn of(line: &str) -> Option<Self> {
        Self::of_node(line).or_else(|| Self::of_network(line))
    }

    /// Parses a node log line such as `Sent {"src":"n1","dest":"n2","body":{…}}`, with an optional leading
    /// timestamp.
    fn of_node(line: &str) -> Option<Self> {
        let (before, message) = line.split_once('{')?;
        let (time, verb) = before.trim_end().rsplit_once(' ').unwrap_or(("", before.trim_end()));
        // Maelstrom itself logs each node's stdin and stdout.
        let piped = before.split(' ').find_map(|word| match word {
            "stdin" => Some(Role::Receives),
            "stdout" => Some(Role::Sends),
            _ => None,
        });
        let role = phrase::verb(&verb.to_lowercase()).or(piped)?;
        let message = message.trim_end().strip_suffix('}')?;
        let (from, to, body) = if message.trim_start().starts_with('"') {
            let mut whole: Value = serde_json::from_str(&format!("{{{message}}}")).ok()?;
            let end = |name: &str| whole[name].as_str().map(str::to_owned);
            (end("src")?, end("dest")?, whole["body"].take())
        } else {
            // Go prints `{c1 n1 {"type":"echo"}}`.
            let mut parts = message.splitn(3, ' ');
            let (from, to) = (parts.next()?.to_owned(), parts.next()?.to_owned());
            (from, to, serde_json::from_str(parts.next()?).ok()?)
        };
        let what = body["type"].as_str().unwrap_or("message").to_owned();
        let id = format!("{} {} {what}", body["msg_id"], body["in_reply_to"]);
        body.is_object().then_some(Self { role, from, to, what, id, stated: times::parse_timestamp(time) })
    }

    /// Parses a network log line such as
    /// `… maelstrom.net :send #maelstrom.net.message.Message{:id 3, :src "n1", :dest "n2", :body {…}}`.
    fn of_network(line: &str) -> Option<Self> {
        let (before, _) = line.split_once("{:id ").filter(|(_, rest)| rest.contains(":dest "))?;
        let role = |word: &str| match word {
            ":send" => Some(Role::Sends),
            ":recv" => Some(Role::Receives),
            _ => None,
        };
        let role = before.split([' ', ',', '\t']).rev().find_map(role)?;
        let message = &line[before.len()..];
        let items = literal_parser::read_edn(&message[..vector_clock_lines::closing(message)?]).ok()?;
        let text = |name| field(&items, name).map(word);
        // Use the time in `{:type :send, :time 12, :message …}`, or else the line's leading timestamp.
        let time =
            before.split_once(":time ").map(|(_, rest)| rest.split([',', ' ']).next().unwrap_or_default());
        let stated = time.and_then(times::parse_timestamp);
        let logged = || {
            before.split(['[', ']', '{']).filter(|part| part.contains(':')).find_map(times::parse_timestamp)
        };
        Some(Self {
            role,
            from: text("src")?,
            to: text("dest")?,
            what: kind(field(&items, "body")?),
            id: text("id")?,
            stated: stated.or_else(logged),
        })
    }
}

/// Looks up a key in a Clojure map.
fn field<'a>(items: &'a [Item], name: &str) -> Option<&'a Item> {
    let is_it = |item: &Item| matches!(item, Item::Word(word, _) if word == name);
    items.as_chunks().0.iter().find(|[key, _]| is_it(key)).map(|[_, value]| value)
}

fn word(item: &Item) -> String {
    if let Item::Word(word, _) = item { word.clone() } else { item.to_string() }
}

/// Returns the `type` field of a message body, or `"message"` if there is none.
fn kind(body: &Item) -> String {
    let items = if let Item::Group(items) = body { items.as_slice() } else { &[] };
    field(items, "type").map_or_else(|| "message".to_owned(), word)
}

/// Returns whether the text is Maelstrom's SVG diagram, recognised by the ID of its arrowhead marker.
fn is_svg(text: &Text<'_>) -> bool {
    text.head().contains("<svg") && text.head().contains("id=\"ahead\"")
}

/// Extracts the sends and receives from Maelstrom's SVG as (step, line number, event), sorted by step. Each
/// arrow is drawn horizontally and rotated about its start, so its end is computed from its position, length
/// and angle.
fn parse_svg(svg: &str) -> Vec<(i64, u32, MessageEvent)> {
    /// The height of one time step in Maelstrom's diagram, in SVG units.
    const STEP: f64 = 20.0;
    /// The position of the first time step in Maelstrom's diagram, in multiples of [`STEP`].
    const FIRST: f64 = 1.5;
    /// The amount by which a drawn arrow is shorter than the distance between its endpoints.
    const HEAD: f64 = 4.0;
    let (mut ends, mut line, mut at) = (Vec::new(), 1, 0);
    for (nth, (index, _)) in svg.match_indices("\"translate(").enumerate() {
        line += lines_in(&svg[at..index]);
        at = index;
        let rest = &svg[index..];
        let behind = |sign: &str, end: &str| rest.split_once(sign)?.1.split_once(end).map(|(found, _)| found);
        let number = |text: Option<&str>| text?.split(' ').next_back()?.parse::<f64>().ok();
        let arrow =
            [behind("translate(", ")"), behind("rotate(", ")"), behind(" width=\"", "\"")].map(number);
        let title = behind("<title", "</title>").and_then(|title| title.split_once('>'));
        let ([Some(from_y), Some(angle), Some(width)], Some((_, title))) = (arrow, title) else { continue };
        let Some(((from, to), body)) = title.split_once('{').and_then(|(ends, _)| {
            Some((ends.split_once('→')?, literal_parser::read_edn(&title[ends.len()..]).ok()?))
        }) else {
            continue;
        };
        let to_y = from_y + (width + HEAD) * libm::sin(angle.to_radians());
        for (role, y) in [(Role::Sends, from_y), (Role::Receives, to_y)] {
            let [from, to] = [from, to].map(|name| name.trim().to_owned());
            let (what, id) = (kind(&Item::Group(body.clone())), nth.to_string());
            let step = (y / STEP - FIRST).round() as i64;
            ends.push((step, line, MessageEvent { role, from, to, what, id, stated: None }));
        }
    }
    ends.sort_by_key(|(step, ..)| *step);
    ends
}
