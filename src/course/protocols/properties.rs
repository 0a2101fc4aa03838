//! Evaluates a protocol's properties at one moment of a run.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Engine, Word};
use lightcone_words::{fill, say, translate};

use super::checks::{self, Check, FindLandmarks, PropertyState};
use super::conditions::{self, Condition};
use super::ending::Ending;
use super::news::News;
use super::{Protocol, translated};
use crate::scenes::{Claim, Evidence, RunSpec, Scene, Verdict};

/// A property and its verdict at one moment. Its texts are translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Property {
    /// The ID of the check or claim that decides the property.
    pub id: Word,
    /// The standard term, such as "Agreement".
    pub name: Word,
    /// The property as a sentence.
    pub says: Word,
    /// The verdict. A safety property holds until it is violated, and a missed deadline is `Broken(None)`.
    pub verdict: Verdict,
    /// Whether the verdict is `Broken` only because a deadline was missed. That is not a violation, since no
    /// finite run can show that something never happens.
    pub is_blocked: bool,
    /// The name of the property that a defence has preserved although this one is violated, if any. The
    /// violation is then harmless.
    pub preserved: Option<Word>,
    /// A clause without a full stop, such as "Lyra is still waiting". Empty if the property holds.
    pub detail: String,
    /// The nodes that `detail` is about.
    pub nodes: Vec<NodeId>,
}

impl Property {
    /// Returns whether something wrong has happened, as opposed to nothing happening in time.
    pub const fn is_violated(&self) -> bool {
        matches!(self.verdict, Verdict::Broken(_)) && !self.is_blocked
    }

    /// Returns whether the property is violated, but a defence has prevented the harm.
    pub const fn is_harmless(&self) -> bool {
        self.preserved.is_some()
    }

    /// Returns whether the property is violated, and no defence has prevented the harm.
    pub const fn is_harmful(&self) -> bool {
        self.is_violated() && !self.is_harmless()
    }
}

/// A property, and the way to decide it.
#[derive(Debug)]
pub(super) struct PropertySpec {
    pub(super) id: Word,
    name: Word,
    says: Word,
    source: Source,
    /// Whether the property goes without saying, and is therefore listed only once it is violated.
    pub(super) is_implicit: bool,
    /// The labels of the messages whose loss can violate the property.
    pub(super) needs: Vec<&'static str>,
    /// A sentence about the assumption behind the property.
    pub(super) note: Option<&'static str>,
    pub(super) note_conditions: Vec<Condition>,
    /// The IDs of the properties that make a violation harmless while they hold, each with the conditions under
    /// which a defence protects it.
    pub(super) harmless_if: Vec<(&'static str, Vec<Condition>)>,
    /// The sentences that say what the defence did.
    pub(super) saved: Vec<News>,
    pub(super) landmarks: Option<FindLandmarks>,
}

#[derive(Debug)]
pub(super) enum Source {
    Check(Check),
    /// The property with this index in the run's own text.
    Written(usize, &'static Written),
    /// A claim of the scene, and the clause that describes its failure.
    Claim(&'static Claim, &'static str),
}

/// The functions that decide one kind of [`Source::Written`].
#[derive(Debug)]
pub(super) struct Written {
    pub check: fn(&Evidence<'_>, usize) -> PropertyState,
    /// A quicker test of [`PropertyState::is_open`], or `None` if the property is never open.
    pub is_open: Option<fn(&Evidence<'_>, usize) -> bool>,
}

impl PropertySpec {
    /// Creates a property that has the ID and sentence of `claim`, and is decided by `check`.
    pub(super) fn new(claim: &Claim, name: &'static str, check: Check) -> Self {
        Self::with_source([claim.id, name, claim.says].map(Word::new), Source::Check(check))
    }

    pub(super) fn with_source([id, name, says]: [Word; 3], source: Source) -> Self {
        Self {
            id,
            name,
            says,
            source,
            is_implicit: false,
            needs: Vec::new(),
            note: None,
            note_conditions: Vec::new(),
            harmless_if: Vec::new(),
            saved: Vec::new(),
            landmarks: None,
        }
    }

    pub(super) fn read(scene: &Scene, fields: &[&'static str]) -> Result<Self, String> {
        let source = match *fields {
            [id, _, _] => checks::find(checks::PROPERTIES, id).map(Source::Check),
            [id, _, _, failure] => scene.claim(id).map(|claim| Source::Claim(claim, failure)),
            _ => None,
        };
        let source = source.ok_or_else(|| {
            format!(
                "write `property: CLAIM | name | sentence | failure` with one of {}, or `property: CHECK | \
                 name | sentence` with one of {}",
                scene.claim_ids().join(", "),
                checks::listed(checks::PROPERTIES),
            )
        })?;
        let landmarks = checks::find(checks::LANDMARKS, fields[0]);
        Ok(Self { landmarks, ..Self::with_source([fields[0], fields[1], fields[2]].map(Word::new), source) })
    }

    pub(super) fn outcome(&self, run: &Evidence<'_>) -> PropertyState {
        match self.source {
            Source::Check(check) => run.checked(check).unwrap_or_else(|wrong| {
                PropertyState::Unknown(say!("property.wrong-program", node = run.trace().shown_name(wrong.0)))
            }),
            Source::Claim(claim, failure) => claim_outcome(claim, translate(failure), run),
            Source::Written(index, kind) => (kind.check)(run, index),
        }
    }

    /// Returns whether the run has to continue for the property to be decided.
    pub(super) fn is_open(&self, run: &Evidence<'_>) -> bool {
        match self.source {
            Source::Written(index, kind) => kind.is_open.is_some_and(|is_open| is_open(run, index)),
            Source::Check(_) | Source::Claim(..) => self.outcome(run).is_open(),
        }
    }

    /// Returns whether [`Self::is_open`] can ever be true.
    pub(super) const fn can_be_open(&self) -> bool {
        !matches!(self.source, Source::Written(_, Written { is_open: None, .. }))
    }
}

/// Checks a scene's claim. Most claims stay undecided until the run is over, so this also asks what the
/// verdict would be if the run ended now.
fn claim_outcome(claim: &Claim, failure: &str, run: &Evidence<'_>) -> PropertyState {
    let describe = |event: Option<_>| {
        let nodes = Vec::from_iter(event.map(|event| run.trace().node(event)));
        (fill(failure, &[("node", &checks::names(run, &nodes))]), nodes)
    };
    match claim.verdict(&Evidence::new(run.engine, run.spec, true)) {
        Verdict::Holds => PropertyState::Holds,
        Verdict::Undecided => PropertyState::Unknown(String::new()),
        Verdict::Broken(event) => {
            let (detail, nodes) = describe(event);
            match claim.verdict(run) {
                Verdict::Broken(_) => PropertyState::Violated(event, detail, nodes),
                Verdict::Holds | Verdict::Undecided => PropertyState::Pending(detail, nodes),
            }
        }
    }
}

impl Protocol {
    /// Returns the English name and the ID of each property.
    pub fn property_names(&self) -> Vec<(&Word, &Word)> {
        self.properties.iter().map(|spec| (&spec.name, &spec.id)).collect()
    }

    /// Returns the translated name of the property `id`, or else `id` itself.
    pub fn property_name<'a>(&'a self, id: &'a str) -> &'a str {
        self.properties.iter().find(|it| it.id == id).map_or(id, |it| translate(&it.name))
    }

    /// Returns whether the property `other` describes the harm that a violation of the property `id` can do.
    pub fn is_harm_of(&self, id: &str, other: &str) -> bool {
        self.properties.iter().any(|spec| spec.id == id && spec.harmless_if.iter().any(|it| it.0 == other))
    }

    /// Returns the labels of the messages whose loss can violate `property`, if the protocol lists any.
    pub fn needed_messages(&self, property: &str) -> &[&'static str] {
        self.properties.iter().find(|it| it.id == property).map_or(&[], |it| &it.needs)
    }

    /// Returns the translated sentence that explains why a network fault can violate `property` in `run`.
    pub fn note(&self, property: &str, run: &RunSpec, engine: &Engine) -> Option<&'static str> {
        let spec = self.properties.iter().find(|it| it.id == property)?;
        conditions::test(&spec.note_conditions, &Evidence::new(engine, run, true))?;
        spec.note.map(translate)
    }

    /// Evaluates the properties in the engine's current state. `is_over` says whether the moment on screen is
    /// at or after [`Self::end`]. A pending property then fails, but only if the run has reached its deadline.
    pub fn properties(&self, run: &RunSpec, engine: &Engine, is_over: bool) -> Vec<Property> {
        let mut all = self.all_properties(run, engine, is_over);
        all.retain(|it| {
            it.is_violated() || self.properties.iter().all(|spec| !spec.is_implicit || spec.id != it.id)
        });
        all
    }

    /// Like [`Self::properties`], but with those that go without saying even while they hold.
    pub fn all_properties(&self, run: &RunSpec, engine: &Engine, is_over: bool) -> Vec<Property> {
        let evidence = Evidence::new(engine, run, is_over && matches!(self.ending, Ending::RunsOut(_)));
        let states = Vec::from_iter(self.properties.iter().map(|spec| spec.outcome(&evidence)));
        let is_waiting = is_over && engine.halt().is_none() && states.iter().any(PropertyState::is_open);
        let (is_overdue, missed) = match &self.ending {
            Ending::Settles(settling) if is_waiting => {
                let missed = settling.missed_deadline(run, engine);
                (missed.is_some(), missed)
            }
            _ => (is_waiting, None),
        };
        let evaluate = |(spec, state): (&PropertySpec, PropertyState)| {
            let is_blocked = is_overdue && matches!(state, PropertyState::Pending(..));
            let (verdict, detail, nodes) = match state {
                PropertyState::Holds => (Verdict::Holds, String::new(), Vec::new()),
                PropertyState::Unknown(detail) => (Verdict::Undecided, detail, Vec::new()),
                PropertyState::Pending(detail, nodes) | PropertyState::Wrong(detail, nodes)
                    if let Some(deadline) = missed =>
                {
                    (Verdict::Broken(None), say!("property.deadline", detail, deadline), nodes)
                }
                PropertyState::Pending(detail, nodes) | PropertyState::Wrong(detail, nodes) => {
                    (Verdict::Undecided, detail, nodes)
                }
                PropertyState::Violated(event, detail, nodes) => (Verdict::Broken(event), detail, nodes),
            };
            Property {
                id: spec.id.clone(),
                name: translated(&spec.name),
                says: translated(&spec.says),
                verdict,
                is_blocked,
                preserved: None,
                detail,
                nodes,
            }
        };
        let mut all = Vec::from_iter(self.properties.iter().zip(states).map(evaluate));
        for (index, spec) in self.properties.iter().enumerate() {
            if all[index].is_violated() {
                let mut defended =
                    spec.harmless_if.iter().filter(|(_, all)| conditions::test(all, &evidence).is_some());
                let holding = |id: &str| all.iter().find(|it| it.id == id && it.verdict == Verdict::Holds);
                all[index].preserved = defended.find_map(|(id, _)| holding(id)).map(|it| it.name.clone());
            }
        }
        all
    }
}
