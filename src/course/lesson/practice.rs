//! A step that is a problem of the practice kinds, as its `problem` block states it.
//!
//! Must not know the notation: the author's figure stays source here.

use lightcone_analysis::practice::{Kind, Size};

use super::block::Bad;
use super::{Step, nearest};

/// What begins the `exercise` of such a step. Users build [`Step`], so it can get no field for this.
const MARK: &str = "problem ";

const KEYS: [&str; 4] = ["kind", "size", "seed", "ask"];

/// A problem as its step states it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProblemSpec {
    /// What the learner does.
    pub kind: Kind,
    /// Where its figure comes from.
    pub origin: Origin,
    /// The heading once it is solved, as HTML; may be empty.
    pub result: String,
    /// What is said then, as HTML; may be empty.
    pub answer: String,
}

/// Where a problem's figure comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// It is generated for each learner.
    Personal(Size),
    /// It is generated from this seed.
    Seeded(Size, u64),
    /// The author drew it.
    Drawn {
        /// The figure in its notation, or a history, or logs.
        source: String,
        /// What is asked about it; may be empty.
        ask: String,
    },
}

impl ProblemSpec {
    /// Reads a `problem` block, with the source of the step's figure if it has one.
    pub(super) fn read(block: &str, figure: Option<String>) -> Result<Self, Bad> {
        let (mut kind, mut size, mut seed, mut ask) = (None, Size::default(), None, String::new());
        let (kinds, mut seen) = (Kind::KNOWN.map(Kind::id), Vec::new());
        for (place, line) in block.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
            let (key, value) = line.split_once(':').unwrap_or((line, ""));
            let (key, value) = (key.trim().to_lowercase(), value.trim());
            let unknown = |word: &str, what: &str, known: &[&str]| {
                (
                    place,
                    format!(
                        "{word:?} is not a known {what}; {}",
                        nearest::advice(word, &nearest::plain(known))
                    ),
                )
            };
            match (key.as_str(), figure.is_some()) {
                _ if seen.contains(&key) => {
                    return Err((place, format!("`{key}` appears twice; leave one out")));
                }
                ("kind", _) => {
                    let named = Kind::named(&value.to_lowercase());
                    kind = Some(named.ok_or_else(|| unknown(value, "kind of problem", &kinds))?);
                }
                ("size", false) => {
                    let named = Size::named(&value.to_lowercase());
                    size = named.ok_or_else(|| unknown(value, "size", &Size::ALL.map(Size::id)))?;
                }
                ("seed", false) => {
                    let why = || (place, format!("{value:?} is not a seed; write a whole number"));
                    seed = Some(value.parse().map_err(|_| why())?);
                }
                ("ask", true) => value.clone_into(&mut ask),
                ("size" | "seed", true) => {
                    return Err((
                        place,
                        format!("a problem on your own figure takes no {key}; leave the line out"),
                    ));
                }
                ("ask", false) => {
                    return Err((place, "`ask` needs a figure of your own; add a `figure` block".to_owned()));
                }
                (_, false) if kind.is_some_and(|it: Kind| !it.has_figure()) => {
                    let (_, why) = unknown(&key, "key of a problem", &KEYS);
                    return Err((
                        place,
                        format!("your own logs or history go into a `figure` block, and {why}"),
                    ));
                }
                _ => return Err(unknown(&key, "key of a problem", &KEYS)),
            }
            seen.push(key);
        }
        let no_kind =
            || (0, format!("the problem has no kind; write `kind:` with one of {}", kinds.join(", ")));
        let origin = match (figure, seed) {
            (Some(source), _) => Origin::Drawn { source, ask },
            (None, Some(seed)) => Origin::Seeded(size, seed),
            (None, None) => Origin::Personal(size),
        };
        Ok(Self { kind: kind.ok_or_else(no_kind)?, origin, result: String::new(), answer: String::new() })
    }

    /// Whether each learner gets another one.
    pub fn is_personal(&self) -> bool {
        matches!(self.origin, Origin::Personal(_))
    }

    /// The `exercise` of its step. Hand-ins store a checksum of it, so its form must not change.
    pub(super) fn exercise(&self) -> String {
        let origin = match &self.origin {
            Origin::Personal(size) => size.id().to_owned(),
            Origin::Seeded(size, seed) => format!("{} {seed}", size.id()),
            Origin::Drawn { source, ask } => {
                [ask.as_str()].into_iter().chain(source.split_whitespace()).collect()
            }
        };
        format!("{MARK}{} {origin}", self.kind.id())
    }
}

/// Whether a step is a problem. Its [`ProblemSpec`] is in its staging.
pub fn is_problem(step: &Step) -> bool {
    step.exercise.as_ref().is_some_and(|exercise| exercise.starts_with(MARK))
}
