//! A step's visual aids as they are written: fuses, marks, a deadline, ribbons, outcomes and twins.

mod fuse;
mod outcome;
mod twins;

use std::sync::Arc;

use lightcone_engine::base::TrueTime;

pub use self::fuse::{Fuse, FuseSpec};
pub use self::outcome::{OutcomeSpec, Reading};
pub use self::twins::Twins;
use super::block::{Bad, Line};
use super::reader::Reader;
use super::{Along, Moment, Pick, Staging, Until, nearest};
use crate::scenes::Evidence;

/// The icons of marks and outcomes.
pub const ICONS: [&str; 9] =
    ["coin", "parcel", "flame", "crown", "padlock", "key", "file", "person", "satellite"];

/// More outcomes than these do not fit on a phone.
const MAX_OUTCOMES: usize = 3;

/// The aids of one step.
#[derive(Clone, Debug, Default)]
pub struct Aids {
    /// The lines as they are written.
    source: Vec<String>,
    /// The timeouts that are drawn as bars.
    pub fuses: Vec<FuseSpec>,
    /// Icons, each with the events at which it stands.
    pub marks: Vec<(&'static str, Pick)>,
    /// An instant that is drawn as a line across the lanes.
    pub deadline: Option<TrueTime>,
    /// Whether each message is as wide as its transmission takes.
    pub has_ribbons: bool,
    /// The `outcome` and `outcome if` lines.
    pub outcomes: Vec<OutcomeSpec>,
    /// The second run, and the titles of both.
    pub twins: Option<Arc<Twins>>,
}

// Measures hold floats, which have no `Eq`.
impl PartialEq for Aids {
    fn eq(&self, other: &Self) -> bool {
        self.source == other.source
    }
}

impl Eq for Aids {}

/// The first word of a key, if it is that of an aid.
pub(super) fn keyword(key: &str) -> Option<&str> {
    key.split(' ').next().filter(|word| {
        matches!(*word, "twin" | "outcome") || matches!(key, "fuse" | "mark" | "deadline" | "messages")
    })
}

impl Aids {
    /// Reads the aids of a block whose other lines are read. Mistakes go to `bad`.
    pub(super) fn read(
        reader: &Reader,
        (moment, staging): (&Moment, &Staging),
        lines: &[Line<'_>],
        bad: &mut Vec<Bad>,
    ) -> Self {
        let (mut aids, mut twins) = (Self::default(), Vec::new());
        for &(place, key, value) in lines {
            let read = match keyword(key) {
                None => continue,
                Some("fuse" | "mark" | "deadline") if moment.look.along == Along::Causes => {
                    Err(format!("a {key} needs a time axis; leave out `along: causes`"))
                }
                Some("fuse") => FuseSpec::read(reader, &moment.run, value).map(|fuse| aids.fuses.push(fuse)),
                Some("mark") => mark(reader, value).map(|mark| aids.marks.push(mark)),
                Some("deadline") => deadline(reader, value).map(|at| aids.deadline = Some(at)),
                Some("messages") if value == "ribbons" => {
                    aids.has_ribbons = true;
                    Ok(())
                }
                Some("messages") => Err(format!("messages cannot be {value:?}; write `messages: ribbons`")),
                Some("outcome") => {
                    OutcomeSpec::read(reader, key, value).and_then(|spec| aids.add_outcome(spec))
                }
                Some(_) => {
                    twins.push((place, key, value));
                    Ok(())
                }
            };
            aids.source.push(format!("{key}: {value}"));
            bad.extend(read.err().map(|why| (place, why)));
        }
        match twins.first() {
            Some(&(place, ..)) if staging.is_world || moment.look.chart.is_some() => {
                bad.push((
                    place,
                    "twin runs can only show lanes or an instrument; leave out `picture: world` and \
                     `chart`"
                        .to_owned(),
                ));
            }
            Some(_) => {
                aids.twins = Twins::read(moment, &twins).map_err(|why| bad.push(why)).ok().map(Arc::new);
            }
            None => {}
        }
        aids
    }

    fn add_outcome(&mut self, outcome: OutcomeSpec) -> Result<(), String> {
        self.outcomes.push(outcome);
        if self.outcome_count() > MAX_OUTCOMES {
            self.outcomes.pop();
            return Err(format!(
                "a step can have at most {MAX_OUTCOMES} outcomes; use `tally` for the others"
            ));
        }
        Ok(())
    }

    /// Whether any of them is drawn on the lanes.
    pub fn are_on_lanes(&self) -> bool {
        !self.fuses.is_empty() || !self.marks.is_empty() || self.deadline.is_some() || self.has_ribbons
    }

    /// How many outcomes are shown at most.
    pub fn outcome_count(&self) -> usize {
        let conditional = self.outcomes.iter().filter(|spec| spec.is_conditional()).count();
        self.outcomes.len() - conditional.saturating_sub(1)
    }

    /// The outcomes of a run. Of the `outcome if` lines only the first that holds is read.
    pub fn readings(
        &self,
        run: &Evidence<'_>,
        now: TrueTime,
        is_final: bool,
    ) -> Vec<(&OutcomeSpec, Reading)> {
        let mut has_conditional = false;
        let all = self.outcomes.iter().filter_map(|spec| Some((spec, spec.reading(run, now, is_final)?)));
        all.filter(|(spec, _)| !(spec.is_conditional() && std::mem::replace(&mut has_conditional, true)))
            .collect()
    }

    /// Whether the two differ at most in their words, as a translation may.
    pub fn is_translation_of(&self, original: &Self) -> bool {
        (&self.fuses, &self.marks) == (&original.fuses, &original.marks)
            && (self.deadline, self.has_ribbons) == (original.deadline, original.has_ribbons)
            && self.twins.as_deref().map(Twins::difference)
                == original.twins.as_deref().map(Twins::difference)
            && self.outcomes.iter().map(OutcomeSpec::rule).eq(original.outcomes.iter().map(OutcomeSpec::rule))
    }
}

fn deadline(reader: &Reader, text: &str) -> Result<TrueTime, String> {
    match reader.until(text) {
        Ok(Until::Time(at)) => Ok(at),
        _ => Err(format!("{text:?} is not a time; write `deadline: 4 s`")),
    }
}

/// `ICON = EVENT`.
fn mark(reader: &Reader, text: &str) -> Result<(&'static str, Pick), String> {
    let (name, event) = text
        .split_once('=')
        .ok_or_else(|| format!("{text:?} is not a valid `mark`; write `coin = \"charged\" at bank`"))?;
    Ok((icon(name.trim())?, reader.pick(event.trim())?))
}

fn icon(name: &str) -> Result<&'static str, String> {
    let unknown = || format!("there is no icon {name:?}; {}", nearest::advice(name, &nearest::plain(&ICONS)));
    ICONS.into_iter().find(|icon| *icon == name).ok_or_else(unknown)
}
