//! Encodes a run, position and view in a URL fragment, and decodes them.
//!
//! A link is `#v2:` followed by a CRC-32 and the deflated fields, in base64url without padding. The wire
//! format has its own types, so that internal changes cannot break old links by accident. Fields and variants
//! may only be appended.
//!
//! Links are untrusted input: parsing yields either a valid run or an error with a reason. Must not depend on
//! where links are shown.

pub(crate) mod compiled;
mod dial_value;
pub(crate) mod former_defaults;
mod punctuation;
mod runs;
mod tail;
pub(crate) mod text;

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use serde::{Deserialize, Serialize};

use self::dial_value::{DialValue, LinkSettings, Named};
pub(crate) use self::former_defaults::apply_first_defaults;
pub use self::punctuation::without_punctuation;
pub(crate) use self::tail::{pack_with_view, unpack_with_view};
use crate::FORMAT;
use crate::state::view::{Axis, Selection, Sight, View, ViewAs};
use lightcone_course::scenes::{RunSpec, algorithm, drawing, sandbox};
use lightcone_engine::base::{EventId, MessageId, NodeId, Seed};
use lightcone_engine::sim::{Action, Codec, Position, Tape};
use lightcone_words::say;

/// The prefix of every link in the current version.
pub const PREFIX: &str = "#v2:";

/// The prefix of version 1 links, which remain readable but are no longer written.
const V1_PREFIX: &str = "v1:";

/// Maximum length of a link, in bytes. Browsers and messengers truncate longer ones.
pub(crate) const MAX_LENGTH: usize = 64 * 1024;

/// Maximum decompressed size of a link, in bytes, so that a small link cannot exhaust memory.
const MAX_INFLATED: usize = 1 << 20;

/// Maximum turn number that a link may refer to, which matches the longest run.
const MAX_TURN: u64 = 10_000_000;

/// The placeholder hash of a link made without a trace hash, such as the one offered after a crash.
pub const NO_HASH: &str = "00000000";

/// The contents of a shareable link: a run, a position in it and a view.
#[derive(Clone, Debug)]
pub struct Link {
    /// The specification of the run.
    pub spec: RunSpec,
    /// The position in the run.
    pub position: Position,
    /// The view settings.
    pub view: View,
    /// The format version with which the link was made. See [`FORMAT`].
    pub format: u16,
    /// The leading hex digits of the trace hash at `position`, or [`NO_HASH`].
    pub hash: String,
}

/// An error from parsing a link. Its message explains the problem and what to do about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadLink {
    /// The text does not start with a link prefix. Holds its first few characters.
    Unknown(String),
    /// The link uses a newer version or feature than this page supports. The string names it.
    Newer(String),
    /// The link exceeds the maximum length. Holds its actual length in bytes.
    TooLong(usize),
    /// The link is truncated or corrupted. The string describes the defect.
    Damaged(&'static str),
    /// The link is well formed, but describes an invalid run or view. The string gives the reason.
    Impossible(String),
}

impl fmt::Display for BadLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown(start)
                if start == "task" || start.starts_with(crate::logic::address::task_link::PREFIX) =>
            {
                write!(f, "{}.", say!("set-task.damaged"))
            }
            Self::Unknown(start) => {
                let (start, prefix) = (format!("{start:?}"), format!("{PREFIX:?}"));
                write!(f, "{} {}", say!("link.unknown", start, prefix), say!("link.copy-the-whole-address"))
            }
            Self::Newer(version) => f.write_str(&say!("link.newer", version = format!("{version:?}"))),
            Self::TooLong(length) => f.write_str(&say!("link.too-long", length, most = MAX_LENGTH)),
            Self::Damaged(what) => f.write_str(&say!("link.damaged", what)),
            Self::Impossible(what) => f.write_str(&say!("link.impossible", what)),
        }
    }
}

impl std::error::Error for BadLink {}

impl Link {
    /// Serialises the link, including its prefix.
    pub fn write(&self) -> String {
        let packed = pack_with_view::<_, Named>(&Fields::<Named>::of(self), &self.view, &self.spec);
        format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(packed))
    }

    /// Parses a link from a URL fragment or a full URL.
    ///
    /// # Errors
    /// Fails if `text` is not a link, or describes an invalid run or view.
    pub fn parse(text: &str) -> Result<Self, BadLink> {
        let text = without_punctuation(text.trim());
        if text.len() > MAX_LENGTH {
            return Err(BadLink::TooLong(text.len()));
        }
        let behind = text.split_once('#').map_or(text, |(_, behind)| behind);
        if let Some(body) = behind.strip_prefix(V1_PREFIX) {
            let mut link = Self::unpack::<i64>(body)?;
            apply_first_defaults(&mut link.spec, &mut link.view);
            return Ok(link);
        }
        match (behind.strip_prefix(&PREFIX[1..]), behind.split_once(':')) {
            (Some(body), _) => Self::unpack::<Named>(body),
            (None, Some((version, _))) if is_version(version) => Err(BadLink::Newer(version.to_owned())),
            (None, _) => Err(BadLink::Unknown(behind.chars().take(12).collect())),
        }
    }

    fn unpack<D: DialValue>(body: &str) -> Result<Self, BadLink> {
        let packed = URL_SAFE_NO_PAD
            .decode(body)
            .map_err(|_| BadLink::Damaged(say!("link.it-has-characters-that")))?;
        let (fields, further) = unpack_with_view::<Fields<D>, D>(&packed)?;
        let mut link = fields.check()?;
        further.check(&mut link.view, &mut link.spec)?;
        // Compared branches belong to the session that created the link, not to the one that opens it.
        link.view.beside.rename_linked_branches();
        Ok(link)
    }
}

pub(crate) fn is_version(text: &str) -> bool {
    text.strip_prefix('v')
        .is_some_and(|n| !n.is_empty() && n.len() < 6 && n.bytes().all(|b| b.is_ascii_digit()))
}

/// CRC-32 of IEEE 802.3, as in gzip. Links are short, so it needs no table.
const CHECKSUM: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC);

/// Serialises and deflates `value`, and prepends a checksum that detects added, removed or changed bytes.
pub(crate) fn pack<T: Serialize>(value: &T) -> Vec<u8> {
    let mut fields = Vec::new();
    Codec::Compact.encode(value, &mut fields);
    let deflated = miniz_oxide::deflate::compress_to_vec(&fields, 9);
    let mut packed = CHECKSUM.checksum(&deflated).to_le_bytes().to_vec();
    packed.extend(deflated);
    packed
}

/// Verifies, inflates and deserialises untrusted bytes produced by `pack`.
pub(crate) fn unpack<T: serde::de::DeserializeOwned>(packed: &[u8]) -> Result<T, BadLink> {
    let (checksum, deflated) =
        packed.split_first_chunk::<4>().ok_or(BadLink::Damaged(say!("link.it-is-too-short")))?;
    if CHECKSUM.checksum(deflated) != u32::from_le_bytes(*checksum) {
        return Err(BadLink::Damaged(say!("link.part-of-it-is")));
    }
    let fields = miniz_oxide::inflate::decompress_to_vec_with_limit(deflated, MAX_INFLATED)
        .map_err(|_| BadLink::Damaged(say!("link.it-cannot-be-inflated")))?;
    Codec::Compact.decode(&fields).ok_or(BadLink::Damaged(say!("link.its-fields-make-no")))
}

/// The serialised fields of a link. New fields must be appended, with a new version prefix. `D` is the
/// version's representation of a dial value.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Fields<D = i64> {
    format: u16,
    /// The scene's ID. A newline and the run's [text](RunSpec::text) may follow.
    pub(crate) scene: String,
    seed: u64,
    set: LinkSettings<D>,
    tape: Vec<Action>,
    turn: u64,
    actions: u32,
    hash: u32,
    view_as: Option<(u16, bool)>,
    clock: String,
    axis: u8,
    selection: Option<(u8, u32)>,
    lanes: Vec<u16>,
}

#[expect(private_bounds, reason = "the versions are known here alone")]
impl<D: DialValue> Fields<D> {
    pub(crate) fn of(link: &Link) -> Self {
        let view = &link.view;
        Self {
            format: link.format,
            scene: match link.spec.text() {
                Some(text) => [link.spec.scene.id, "\n", text].concat(),
                None => link.spec.scene.id.to_owned(),
            },
            seed: link.spec.seed.0,
            set: LinkSettings::of(&link.spec),
            tape: link.spec.tape.actions().to_vec(),
            turn: link.position.turn,
            actions: link.position.actions as u32,
            hash: u32::from_str_radix(&link.hash, 16).unwrap_or(0),
            view_as: match view.view_as {
                ViewAs::Outside => None,
                ViewAs::Node(node, sight) => Some((node.0, sight == Sight::CouldKnow)),
            },
            clock: view.clock.clone(),
            axis: axis_number(view.axis),
            selection: match view.selection {
                Selection::Nothing => None,
                Selection::Event(event) => Some((0, event.0)),
                Selection::Message(message) => Some((1, message.0)),
                Selection::Node(node) => Some((2, node.0.into())),
            },
            lanes: view.lanes.iter().map(|lane| lane.0).collect(),
        }
    }

    /// Validates the fields and converts them to a `Link`.
    pub(crate) fn check(self) -> Result<Link, BadLink> {
        if self.format > FORMAT {
            return Err(BadLink::Newer(say!("link.format", format = self.format)));
        }
        let tape = read_tape(self.tape)?;
        let (scene, program) = match self.scene.split_once('\n') {
            Some((scene, program)) if [sandbox::SCENE.id, drawing::ID, algorithm::ID].contains(&scene) => {
                (scene, Some(program))
            }
            _ => (&*self.scene, None),
        };
        let (settings, defaults) = self.set.read(scene)?;
        let impossible = |what: String| BadLink::Impossible(what);
        let mut spec = RunSpec::new(scene, Some(Seed(self.seed)), settings, tape)
            .map_err(|bad| impossible(format!("{bad}.")))?;
        if let Some(program) = program {
            let program = lightcone_course::protocols::with_current_names(program);
            spec = spec.with_linked_program(&program).map_err(|mistake| impossible(mistake.what + "."))?;
        }
        defaults.apply(&mut spec);
        spec.check_limits().map_err(|bad| impossible(format!("{bad}.")))?;
        let nodes = spec.setup().nodes_most();
        let node = |id: u16| match usize::from(id) < nodes {
            true => Ok(NodeId(id)),
            false => Err(impossible(say!("link.its-view-names-node", id, scene, nodes))),
        };
        let max = spec.tape.actions().last().map_or(0, |action| action.after_turn).max(self.turn);
        if max > MAX_TURN {
            return Err(impossible(say!("link.turn-too-late", most = max, turn_most = MAX_TURN)));
        }
        if lightcone_engine::clocks::find(&self.clock).is_none() {
            return Err(impossible(say!("link.no-such-clock", clock = format!("{:?}", self.clock))));
        }
        let view = View {
            view_as: match self.view_as {
                None => ViewAs::Outside,
                Some((id, could)) => {
                    ViewAs::Node(node(id)?, if could { Sight::CouldKnow } else { Sight::Saw })
                }
            },
            axis: read_axis(self.axis)?,
            selection: match self.selection {
                None => Selection::Nothing,
                Some((0, event)) => Selection::Event(EventId(event)),
                Some((1, message)) => Selection::Message(MessageId(message)),
                Some((2, id)) => Selection::Node(node(u16::try_from(id).unwrap_or(u16::MAX))?),
                Some((kind, _)) => return Err(impossible(say!("link.it-selects-something-of", kind))),
            },
            lanes: self.lanes.into_iter().map(node).collect::<Result<_, _>>()?,
            clock: self.clock,
            ..View::default()
        };
        let position = Position { turn: self.turn, actions: self.actions as usize };
        if position.actions > spec.tape.actions().len() {
            return Err(impossible(say!("link.it-stands-behind-the").to_owned()));
        }
        Ok(Link { spec, position, view, format: self.format, hash: format!("{:08x}", self.hash) })
    }
}

fn read_tape(actions: Vec<Action>) -> Result<Tape, BadLink> {
    Tape::new(actions).map_err(|why| BadLink::Impossible(format!("{why}.")))
}

const fn axis_number(axis: Axis) -> u8 {
    match axis {
        Axis::TrueTime => 0,
        Axis::Causal => 1,
        Axis::Lamport => 2,
        Axis::Wall => 3,
    }
}

fn read_axis(number: u8) -> Result<Axis, BadLink> {
    match number {
        0 => Ok(Axis::TrueTime),
        1 => Ok(Axis::Causal),
        2 => Ok(Axis::Lamport),
        3 => Ok(Axis::Wall),
        other => Err(BadLink::Impossible(say!("link.it-names-an-axis", other))),
    }
}
