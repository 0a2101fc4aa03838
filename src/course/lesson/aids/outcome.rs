//! The `outcome` key, which displays a result of the run: a measured value compared with a target, or a text
//! shown under conditions.

use std::cmp::Ordering;

use lightcone_engine::base::{Duration, NodeId, TrueTime};

use crate::lesson::measure::Part;
use crate::lesson::syntax::expressions::Reader;
use crate::lesson::syntax::suggestions;
use crate::lesson::{Fact, Measure, Said, Value, caption};
use crate::scenes::Evidence;

const OPTIONS: [&str; 7] = ["icon", "should be", "at most", "at least", "good", "bad", "too few"];

/// A target for a measured value, with the acceptable results of comparing against it. For example,
/// `[Less, Equal]` means "at most the target".
type Target = (Measure, &'static [Ordering]);

/// A parsed `outcome` or `outcome if` line, which defines a result to display.
#[derive(Clone, Debug, Default)]
pub struct OutcomeSpec {
    /// The text before the colon in the lesson line: `outcome`, or `outcome if` with its conditions.
    key: String,
    pub(in crate::lesson) conditions: Vec<Fact>,
    /// The expression whose value is displayed. `None` for an `outcome if` line, which displays a text
    /// instead.
    measure: Option<Measure>,
    /// The singular and plural forms of the outcome's label.
    words: [Said; 2],
    icon: Option<&'static str>,
    target: Option<Target>,
    good: Option<Said>,
    bad: Option<Said>,
    too_few: Option<Said>,
}

/// The displayed value and verdict of a lesson's outcome at one point in time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// The formatted number with its unit, or the text of a conditional outcome.
    pub value: String,
    /// The label that says what the value measures.
    pub words: String,
    /// The lesson's explanation of the verdict. May be empty.
    pub note: String,
    /// Whether the outcome is good, or `None` if there is no verdict yet.
    pub is_good: Option<bool>,
    /// Icons that illustrate a count against its target, as (icon name, `[correct, missing, surplus]`).
    pub icons: Option<(&'static str, [usize; 3])>,
}

impl OutcomeSpec {
    pub(super) fn read(reader: &Reader, key: &str, text: &str) -> Result<Self, String> {
        let mut parts = text.split(';').map(str::trim).filter(|part| !part.is_empty());
        let (mut spec, first) =
            (Self { key: key.to_owned(), ..Self::default() }, parts.next().unwrap_or_default());
        let words = match key.strip_prefix("outcome if ") {
            Some(conditions) if !first.is_empty() => {
                let conditions = conditions.split(';').map(|fact| caption::condition(reader, fact.trim()));
                spec.conditions = conditions.collect::<Result<_, _>>()?;
                first.to_owned()
            }
            None if key == "outcome" => {
                let (words, measure) = reader.tally(first)?;
                spec.measure = Some(measure);
                words
            }
            _ => return Err("write `outcome: WORDS = MEASURE` or `outcome if FACT: WORDS`".to_owned()),
        };
        let (one, many) = words.split_once('|').unwrap_or((&words, &words));
        spec.words = [reader.template(one.trim())?, reader.template(many.trim())?];
        for part in parts {
            let (name, value) = part.split_once('=').unwrap_or((part, ""));
            spec.read_option(reader, name.trim(), value.trim())?;
        }
        match (&spec.measure, &spec.target) {
            (Some(_), None) if spec.good.is_some() || spec.bad.is_some() || spec.too_few.is_some() => {
                Err("the outcome has no target value; add `should be`, `at most` or `at least`".to_owned())
            }
            (None, target) if target.is_some() || spec.good.is_some() && spec.bad.is_some() => {
                Err("`outcome if` takes no target; end it with either `good` or `bad`".to_owned())
            }
            _ => Ok(spec),
        }
    }

    fn read_option(&mut self, reader: &Reader, name: &str, value: &str) -> Result<(), String> {
        use Ordering::{Equal, Greater, Less};
        match name {
            "icon" => self.icon = Some(super::icon(value)?),
            "should be" | "at most" | "at least" if self.target.is_some() => {
                return Err(format!("an outcome can have only one target; leave out `{name}`"));
            }
            "should be" => self.target = Some((reader.measure(value)?, &[Equal])),
            "at most" => self.target = Some((reader.measure(value)?, &[Less, Equal])),
            "at least" => self.target = Some((reader.measure(value)?, &[Greater, Equal])),
            "good" => self.good = Some(reader.template(value)?),
            "bad" => self.bad = Some(reader.template(value)?),
            "too few" => self.too_few = Some(reader.template(value)?),
            _ => {
                let advice = suggestions::advice(name, &suggestions::plain(&OPTIONS));
                return Err(format!("{name:?} is not an option of an outcome; {advice}"));
            }
        }
        Ok(())
    }

    pub(super) fn is_conditional(&self) -> bool {
        self.measure.is_none()
    }

    /// Returns everything except the wording, for comparing two outcomes. The tuple is (key, measure, target,
    /// whether this is an `outcome if` line marked as good).
    pub(super) fn rule(&self) -> (&str, Option<&Measure>, Option<&Target>, bool) {
        (&self.key, self.measure.as_ref(), self.target.as_ref(), self.is_conditional() && self.good.is_some())
    }

    /// Iterates over the outcome's measure and its target, where present.
    pub(in crate::lesson) fn measures(&self) -> impl Iterator<Item = &Measure> {
        self.measure.iter().chain(self.target.iter().map(|(target, _)| target))
    }

    /// Returns whether `node` could compute this outcome from its own local information.
    pub fn is_known_to(&self, node: NodeId) -> bool {
        !self.is_conditional() && self.measures().all(|measure| measure.is_own(node))
    }

    /// Returns the plural form of this result's label, for use while the value must stay hidden. Returns an
    /// empty string for an `outcome if` line.
    pub fn plural(&self, run: &Evidence<'_>, now: TrueTime) -> String {
        if self.is_conditional() { String::new() } else { text(&self.words[1], run, now) }
    }

    /// Evaluates this result on `run`, or returns `None` if one of its conditions fails.
    ///
    /// Until `is_final`, the value may still rise. It is then marked as bad if it is already too high, and
    /// otherwise left unjudged.
    pub(in crate::lesson) fn reading(
        &self,
        run: &Evidence<'_>,
        now: TrueTime,
        is_final: bool,
    ) -> Option<Reading> {
        let note = |said: Option<&Said>| said.map(|said| text(said, run, now)).unwrap_or_default();
        let Some(measure) = &self.measure else {
            let verdict = self.good.as_ref().or(self.bad.as_ref());
            return self.conditions.iter().all(|fact| fact.is_shown(run)).then(|| Reading {
                value: text(&self.words[0], run, now),
                words: String::new(),
                note: note(verdict),
                is_good: verdict.map(|_| self.good.is_some()),
                icons: self.icon.map(|icon| (icon, [1, 0, 0])),
            });
        };
        let value = value_so_far(measure, run, now);
        let target = self.target.as_ref().and_then(|(target, _)| value_so_far(target, run, now));
        let way = value.as_ref().zip(target.as_ref()).and_then(|(value, target)| value.compare(target));
        let fault = way.filter(|way| self.target.as_ref().is_some_and(|(_, good)| !good.contains(way)));
        let (is_good, said) = match fault {
            Some(Ordering::Greater) => (Some(false), self.bad.as_ref()),
            _ if !is_final || way.is_none() => (None, None),
            Some(_) => (Some(false), self.too_few.as_ref().or(self.bad.as_ref())),
            None => (Some(true), self.good.as_ref()),
        };
        let counts = match (&value, target.filter(|_| fault.is_some())) {
            (&Some(Value::Number(has)), Some(Value::Number(wants))) => {
                [has.min(wants), wants - has, has - wants]
            }
            (&Some(Value::Number(has)), _) => [has, 0.0, 0.0],
            _ => [1.0, 0.0, 0.0],
        };
        Some(Reading {
            words: text(&self.words[usize::from(value != Some(Value::Number(1.0)))], run, now),
            value: shown(value),
            note: note(said),
            is_good,
            icons: self.icon.map(|icon| (icon, counts.map(|count| usize::from(count as u16)))),
        })
    }
}

/// Evaluates `measure`, counting an unfinished time span up to `now`.
fn value_so_far(measure: &Measure, run: &Evidence<'_>, now: TrueTime) -> Option<Value> {
    let (Measure::Span(from, to), trace) = (measure, run.trace()) else { return measure.read(run) };
    let [from, to] = [from, to].map(|pick| pick.find(trace).map_or(now, |event| trace.at(event)));
    Some(Value::Length(Duration(to.0.saturating_sub(from.0))))
}

fn shown(value: Option<Value>) -> String {
    match value {
        Some(Value::Length(Duration::ZERO)) => "0 s".to_owned(),
        Some(value) => value.to_string(),
        None => "–".to_owned(),
    }
}

fn text(template: &Said, run: &Evidence<'_>, now: TrueTime) -> String {
    let part = |part: &Part| match part {
        Part::Html(text) => text.clone(),
        Part::Number(measure) => shown(value_so_far(measure, run, now)),
    };
    template.0.iter().map(part).collect()
}
