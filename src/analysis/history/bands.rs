//! A linearizability test that can be drawn, for a register whose writes all have distinct values.
//!
//! For each value, take its write and all reads that returned it. Let *f* be their earliest reply and *s*
//! their latest call. If *f* precedes *s*, the register must have held the value throughout the interval from
//! *f* to *s*: a *whole* band. Otherwise, it held the value at some instant between *s* and *f*. The history
//! is linearizable exactly when no read completed before its write was called, no two whole bands overlap,
//! and no other band lies within a whole one.
//!
//! Source: P. Gibbons and E. Korach, "Testing Shared Memories", SIAM Journal on Computing 26 (1997).

use std::collections::BTreeMap;

use lightcone_engine::base::Sort;
use lightcone_words::{say, translated};

use super::{Action, History, Operation, Value};

/// A value, and the time interval in which the register must have held it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// The value that the register held.
    pub value: Value,
    /// The operation that wrote the value, or `None` for the initial value.
    pub write: Option<usize>,
    /// The operations that read the value.
    pub reads: Vec<usize>,
    /// Whether the register held the value throughout the interval, rather than just at some instant in it.
    pub is_whole: bool,
    /// The call or reply that starts the interval, as `(logical time, operation)`. `None` means the start of
    /// the history.
    pub from: Option<(u32, usize)>,
    /// The call or reply that ends the interval, as `(logical time, operation)`.
    pub to: (u32, usize),
}

impl Band {
    fn start(&self) -> Option<u32> {
        self.from.map(|(instant, _)| instant)
    }

    /// Returns the operations that determine the interval's ends. Both may be the same operation.
    pub fn ends(&self) -> impl Iterator<Item = usize> {
        self.from.map(|(_, operation)| operation).into_iter().chain([self.to.1])
    }
}

/// A reason why a register's history is not linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contradiction {
    /// The read with this index returned a value that no client had begun to write.
    Early(usize),
    /// The register would have held two values at once. The fields are the indices of the values' time
    /// intervals (bands). The second value must have been held throughout its interval.
    Both(usize, usize),
}

/// The intervals in which a register held each of its values, and any contradictions between them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bands {
    /// The index of the register's key.
    pub key: u32,
    /// The time interval (band) in which the register held each value, sorted by start time.
    pub all: Vec<Band>,
    /// The evidence that the register is not linearizable, or empty if it is. Starts with the first read of a
    /// value not yet written, if any. Then come the conflicts between values' intervals, in time order.
    pub contradictions: Vec<Contradiction>,
}

impl Bands {
    /// Returns the logical time interval in which the register would have held two values, or `None` for
    /// another kind of contradiction.
    pub fn span(&self, contradiction: Contradiction) -> Option<(u32, u32)> {
        let Contradiction::Both(one, other) = contradiction else { return None };
        let (one, other) = (&self.all[one], &self.all[other]);
        Some((one.start().max(other.start()).unwrap_or(0), one.to.0.min(other.to.0)))
    }
}

impl History {
    /// Computes the interval in which `key` held each of its values. Returns `None` unless the key has only
    /// reads and writes, and no value is written twice.
    pub fn bands(&self, key: u32) -> Option<Bands> {
        let mut bands: BTreeMap<Value, (Option<usize>, Vec<usize>)> = BTreeMap::new();
        let initial = self.initial().0;
        bands.insert(initial, (None, Vec::new()));
        let own = || self.operations.iter().enumerate().filter(|(_, operation)| operation.key == key);
        for (place, operation) in own() {
            match operation.action {
                Action::Write(value) => {
                    if bands.insert(value, (Some(place), Vec::new())).is_some() {
                        return None;
                    }
                }
                Action::Read(_) => {}
                Action::Swap(..) | Action::Refused(_) | Action::Append(_) => return None,
            }
        }
        let mut early = None;
        for (place, operation) in own() {
            let Action::Read(value) = operation.action else { continue };
            let is_before =
                |write: usize| operation.answer.is_some_and(|answer| answer < self.operations[write].call);
            match bands.get_mut(&value) {
                Some((write, reads)) if !write.is_some_and(is_before) => reads.push(place),
                _ => early = early.or(Some(Contradiction::Early(place))),
            }
        }
        let band = |(value, (write, reads))| self.band(value, write, reads);
        let mut all: Vec<Band> = bands.into_iter().filter_map(band).collect();
        all.order_by_key(|band| (band.start(), band.to));
        let contradictions = early.into_iter().chain(overlaps(&all)).collect();
        Some(Bands { key, all, contradictions })
    }

    /// Computes the time interval (band) in which the register must have held `value`. Returns `None` if no
    /// client can have observed the value.
    fn band(&self, value: Value, write: Option<usize>, reads: Vec<usize>) -> Option<Band> {
        let operations = || write.iter().chain(&reads).copied();
        let answers = operations().filter_map(|it| Some((self.operations[it].answer?, it)));
        let first = answers.min().filter(|_| write.is_some());
        let last = operations().map(|it| (self.operations[it].call, it)).max()?;
        let is_whole = write.is_none() || first? < last;
        let (from, to) = if is_whole { (first, last) } else { (Some(last), first?) };
        Some(Band { value, write, reads, is_whole, from, to })
    }

    /// Explains in a sentence or two why a register is not linearizable. `when` formats a logical time, and
    /// `who` names a client.
    pub fn explain(
        &self,
        bands: &Bands,
        contradiction: Contradiction,
        when: impl Fn(u32) -> String,
        who: impl Fn(u16) -> String,
    ) -> String {
        let did = |operation: usize| {
            let did = if matches!(self.operations[operation].action, Action::Write(_)) {
                translated!("bands.wrote")
            } else {
                translated!("bands.read")
            };
            format!("{} {did}", who(self.operations[operation].client))
        };
        let (part, whole) = match contradiction {
            Contradiction::Early(read) => {
                let value = match self.operations[read].action {
                    Action::Read(value) if !self.text(value).is_empty() => self.text(value),
                    _ => translated!("bands.nothing"),
                };
                let answer = self.operations[read].answer.map(&when).unwrap_or_default();
                return say!("bands.early", did = did(read), value, answer);
            }
            Contradiction::Both(part, whole) => (&bands.all[part], &bands.all[whole]),
        };
        // These statements would hold for a store with a single copy of the record, which this one evidently
        // is not.
        let held = |band: &Band| {
            let value = if band.value == Value::NOTHING {
                translated!("bands.nothing")
            } else {
                self.text(band.value)
            };
            let (to, last) = band.to;
            // A value that a read returned must have lasted at least until that read began.
            let began = |operation: usize| match self.operations[operation].action {
                Action::Write(_) => say!("bands.did-it", did = did(operation)),
                _ => say!("bands.began", client = who(self.operations[operation].client)),
            };
            match band.from {
                None => say!("bands.until", value, to = when(to), began = began(last)),
                Some((from, _)) if !band.is_whole => {
                    say!("bands.between", value, from = when(from), to = when(to), did = did(last))
                }
                Some((from, first)) => {
                    let from = say!("bands.since", from = when(from), did = did(first));
                    say!("bands.throughout", value, from, to = when(to), began = began(last))
                }
            }
        };
        let record = match &*self.keys {
            [_] => translated!("bands.record").to_owned(),
            keys => say!("bands.record-of", key = keys[bands.key as usize]),
        };
        // If the overlap is too short to show in the formatted times, name its instant explicitly.
        let moment = bands.span(contradiction).map(|(from, to)| (when(from), when(to)));
        let at = moment.filter(|(from, to)| from == to).map_or(String::new(), |(at, _)| say!("bands.at", at));
        say!("bands.both", record, whole = held(whole), part = held(part), at)
    }
}

impl History {
    /// Describes a linearizability violation in one line, phrased as a stale read. Returns `None` unless
    /// `contradiction` is a conflict between the time intervals (bands) of two values.
    pub fn explain_briefly(
        &self,
        bands: &Bands,
        contradiction: Contradiction,
        who: impl Fn(u16) -> String,
    ) -> Option<String> {
        let Contradiction::Both(part, whole) = contradiction else { return None };
        let (part, whole) = (&bands.all[part], &bands.all[whole]);
        let text =
            |value| if value == Value::NOTHING { translated!("bands.nothing") } else { self.text(value) };
        let key = match &*self.keys {
            [_] => String::new(),
            keys => format!("{} = ", keys[bands.key as usize]),
        };
        // The whole band starts first, and ends at a read that was called after the first reply with the
        // other value.
        let ((_, read), (_, first)) = (whole.to, if part.is_whole { part.from? } else { part.to });
        let Operation { action, client, .. } = self.operations[first];
        let did = if matches!(action, Action::Write(_)) {
            translated!("bands.had-written")
        } else {
            translated!("bands.had-read")
        };
        let (reader, other) = (who(self.operations[read].client), who(client));
        let (old, new) = (text(whole.value), text(part.value));
        Some(say!("bands.stale", reader, key, old, other, did, new))
    }
}

/// Finds pairs of time intervals (bands) that would make the register hold two values at once.
///
/// A band is *whole* if its value was held throughout. It conflicts with a whole band that it overlaps, and
/// with any other band that it encloses. Each band is paired only with the latest earlier whole band that
/// conflicts with it.
fn overlaps(all: &[Band]) -> impl Iterator<Item = Contradiction> + '_ {
    all.iter().enumerate().filter_map(|(index, band)| {
        let end = Some(band.to.0);
        let is_against = |other: &Band| {
            let (from, to) = (other.start(), Some(other.to.0));
            other.is_whole
                && match band.is_whole {
                    true => band.start() < to.min(end),
                    false => from < band.start() && end < to,
                }
        };
        Some(Contradiction::Both(index, all[..index].iter().rposition(is_against)?))
    })
}
