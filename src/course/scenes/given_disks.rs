//! The dials `start.NODE.FIELD`, which hold what the user has put on a node's disk before the run starts.
//!
//! The owner of such a dial is `start.NODE`. Every field's default, 0, stands for an unused disk.

use lightcone_engine::sim::{BadSetting, Dial, DialChoice, Settings, Unit};
use lightcone_words::say;

use super::{Dials, RunSpec};

const PREFIX: &str = "start.";

/// The maximum number of entries in a log, which is stored as one decimal digit per entry.
const MAX_ENTRIES: usize = 18;

/// A Raft server's log.
pub static LOG: Dial = number("log", say!("disk.log"), i64::MAX);
/// A Raft server's current term.
pub static TERM: Dial = number("term", say!("disk.term"), 99);
/// The server for which a Raft server has voted. The choices' IDs are those of the nodes.
pub static VOTE: Dial = Dial::choice(
    "vote",
    say!("disk.vote"),
    "",
    &[
        NONE,
        choice("S1", "Vega"),
        choice("S2", "Lyra"),
        choice("S3", "Orion"),
        choice("S4", "Draco"),
        choice("S5", "Cygnus"),
    ],
    "none",
);
/// The highest ballot that a Paxos acceptor has promised.
pub static PROMISED: Dial = number("promised", say!("disk.promised"), 99);
/// The ballot that a Paxos acceptor has accepted last.
pub static ACCEPTED: Dial = number("accepted", say!("disk.accepted"), 99);
/// The value of that ballot.
pub static CITY: Dial = Dial::choice(
    "value",
    say!("disk.value"),
    "",
    &[NONE, choice("Rome", "Rome"), choice("Oslo", "Oslo")],
    "none",
);
/// The version of a replica's copy.
pub(super) static VERSION: Dial = number("version", say!("disk.version"), 999_999);
/// The value of that copy.
pub(super) static VALUE: Dial = number("value", say!("disk.value"), 99);

const NONE: DialChoice = choice("none", say!("disk.none"));

/// The editable disks of one scene.
#[derive(Debug)]
pub struct Disks {
    /// The IDs of the nodes that have such a disk. A run may lack some of them.
    pub nodes: &'static [&'static str],
    /// The full name of the dial that sets how many of those nodes a run has.
    pub count: &'static str,
    /// The fields of each disk.
    pub fields: &'static [&'static Dial],
}

const fn number(id: &'static str, title: &'static str, most: i64) -> Dial {
    Dial::number(id, title, "", Unit::Count, (0, most), 0)
}

const fn choice(id: &'static str, title: &'static str) -> DialChoice {
    DialChoice { id, title }
}

/// Returns the editable disks of the scene with the ID `scene`, if it has any.
pub fn of_scene(scene: &str) -> Option<&'static Disks> {
    super::entry(scene)?.disks
}

/// Returns the full name of the dial for `field` on the disk of the node with the ID `node`.
pub fn dial_name(node: &str, field: &str) -> String {
    [PREFIX, node, ".", field].concat()
}

/// Returns the ID of the node whose disk the dial or owner `name` belongs to, or `None` for any other name.
pub fn node_of(name: &str) -> Option<&str> {
    name.strip_prefix(PREFIX)?.split('.').next()
}

/// Looks up the dial `name`, which begins with `start.`, and returns it with its owner.
pub(super) fn find<'n>(scene: &str, name: &'n str) -> Result<(&'n str, &'static Dial), BadSetting> {
    let quoted = format!("{name:?}");
    let Some(disks) = of_scene(scene) else {
        return Err(BadSetting(say!("refused.no-disks", name = quoted)));
    };
    let (owner, id) = name.rsplit_once('.').unwrap_or_default();
    match disks.fields.iter().find(|field| field.id == id) {
        Some(field) if owner.strip_prefix(PREFIX).is_some_and(|node| disks.nodes.contains(&node)) => {
            Ok((owner, field))
        }
        _ => {
            let fields: Vec<&str> = disks.fields.iter().map(|field| field.id).collect();
            let (nodes, fields) = (disks.nodes.join(", "), fields.join(", "));
            Err(BadSetting(say!("refused.no-disk-field", name = quoted, nodes, fields)))
        }
    }
}

/// Parses a stored value like [`parse_typed`], but also accepts `0`, as which an empty log is stored.
///
/// # Errors
/// Fails like [`parse_typed`].
pub fn parse(dial: &Dial, owner: &str, text: &str) -> Result<i64, BadSetting> {
    let is_empty_log = std::ptr::eq(dial, &raw const LOG) && text.trim_matches(is_separator) == "0";
    if is_empty_log { Ok(0) } else { parse_typed(dial, owner, text) }
}

/// Parses a value like [`Dial::parse`], but reads a log with [`parse_log`].
///
/// # Errors
/// Fails if `text` is invalid. The message names the dial, the text and the allowed values.
pub fn parse_typed(dial: &Dial, owner: &str, text: &str) -> Result<i64, BadSetting> {
    if !std::ptr::eq(dial, &raw const LOG) {
        return dial.parse(owner, text);
    }
    parse_log(text).map_err(|why| BadSetting(say!("refused.log", owner, why)))
}

/// Parses the terms of a log's entries. They are separated by spaces or commas, or else by nothing at all, because a
/// phone's number pad has only digits. An empty text stands for the empty log.
///
/// # Errors
/// Fails with the reason and the remedy, which have no full stop.
pub fn parse_log(text: &str) -> Result<i64, String> {
    let text = text.trim_matches(is_separator);
    let (is_separated, mut log) = (text.contains(is_separator), 0);
    for word in text.split(is_separator) {
        if is_separated && word.len() > 1 || !word.bytes().all(|digit| matches!(digit, b'1'..=b'9')) {
            return Err(say!("refused.log-term", word));
        }
        for digit in word.bytes() {
            if log >= 10_i64.pow(MAX_ENTRIES as u32 - 1) {
                return Err(say!("refused.log-length", most = MAX_ENTRIES));
            }
            log = log * 10 + i64::from(digit - b'0');
        }
    }
    Ok(log)
}

fn is_separator(it: char) -> bool {
    it == ',' || it.is_whitespace()
}

/// Gives each Paxos acceptor whose promise `settings` omit the ballot that it has accepted.
///
/// Call this on the settings that a user has written. A stored run that omits a promise has none.
pub fn fill_promises(settings: &mut Settings) {
    for (name, ballot) in settings.dials.clone() {
        if let Some(node) = node_of(&name).filter(|node| ballot > 0 && name == dial_name(node, ACCEPTED.id)) {
            settings.dials.entry(dial_name(node, PROMISED.id)).or_insert(ballot);
        }
    }
}

/// Formats a value like [`Dial::write`], but puts spaces between the terms of a log.
pub fn write(dial: &Dial, value: i64) -> String {
    if !std::ptr::eq(dial, &raw const LOG) {
        return dial.write(value);
    }
    let mut terms = String::from_iter(value.to_string().chars().flat_map(|term| [term, ' ']));
    terms.pop();
    terms
}

impl Dials<'_> {
    /// Returns the value that the user has given to `field` on the disk of the node with the ID `node`.
    pub(crate) fn given(self, node: &str, field: &str) -> Option<u64> {
        self.settings.dials.get(&dial_name(node, field)).map(|value| value.unsigned_abs())
    }

    /// Returns whether the user has edited any disk.
    pub fn has_given_disks(self) -> bool {
        self.settings.dials.keys().any(|name| name.starts_with(PREFIX))
    }
}

impl RunSpec {
    /// Checks that the run uses every field that is given for a disk.
    ///
    /// # Errors
    /// Fails if a disk or a vote names a node that the run lacks, or a Paxos value has no ballot.
    #[doc(hidden)]
    pub fn check_disks(&self) -> Result<(), BadSetting> {
        let Some(disks) = of_scene(self.scene.id).filter(|_| self.dials().has_given_disks()) else {
            return Ok(());
        };
        let present = self.setup().nodes;
        for (name, &value) in &self.settings().dials {
            let Some(owner) = node_of(name) else { continue };
            let is = |field: &Dial| value != 0 && *name == dial_name(owner, field.id);
            let named = [Some(owner.to_owned()), is(&VOTE).then(|| VOTE.write(value))];
            if let Some(node) = named.iter().flatten().find(|id| present.iter().all(|it| it.name != **id)) {
                let (count, n) = (disks.count, disks.nodes.len());
                return Err(BadSetting(say!("refused.absent-disk", name, node, count, n)));
            }
            let has_ballot = self.dials().given(owner, ACCEPTED.id) > Some(0);
            if disks.fields.contains(&&CITY) && is(&CITY) && !has_ballot {
                let ballot = dial_name(owner, ACCEPTED.id);
                return Err(BadSetting(say!("refused.value-without-ballot", name, ballot)));
            }
        }
        Ok(())
    }

    /// Removes the disks of the nodes that the run does not have, and the votes for those nodes.
    pub fn drop_absent_disks(&mut self) {
        let (nodes, mut settings) = (self.setup().nodes, self.settings().clone());
        let is_present = |id: &str| nodes.iter().any(|node| node.name == id);
        for (name, value) in &self.settings().dials {
            let Some(node) = node_of(name) else { continue };
            let is_vote = *value != 0 && *name == dial_name(node, VOTE.id);
            if !is_present(node) || is_vote && !is_present(&VOTE.write(*value)) {
                settings.dials.remove(name);
            }
        }
        // Cannot fail, because the remaining settings were valid before.
        let _ = self.set(settings);
    }
}
