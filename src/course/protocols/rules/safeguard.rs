//! The rules that a user can strike out: their declarations, and the settings that strike and restore them.
//!
//! # Declaring a safeguard
//!
//! In `rules.txt`, these lines go below the handler or procedure that has the words:
//!
//! ```text
//! safeguard own-release: if token ≠ currentToken: ignore | lease-one-holder | Ignore an old release
//! would own-release: {node} obeys this release. With the rule intact, it would have ignored it, because …
//! ```
//!
//! - `safeguard ID: WORDS | PROPERTY | TITLE` declares the safeguard, and marks its words in each line of the
//!   handler that has them. The title states the rule as a command, in at most 36 characters. *What if…*
//!   keeps the order of these lines.
//! - `safeguard ID: WORDS` marks further words, here or in another handler.
//! - `would ID: TEXT` is the whole sentence of a step that reaches a marked line and overrules the safeguard.
//!   Say what the node does, and what it would have done. Handlers without such a line use the first one.
//!
//! A declaration can have further fields:
//!
//! - `with DIAL = VALUE`: a companion setting, which striking sets too, unless the user has chosen its value.
//!   There may be several.
//! - `by DIAL = A or B instead of C`: an existing setting strikes the rule, so it has no dial and no call in
//!   the program. Striking chooses `A`, and restoring `C`. If the setting holds another rule too, write
//!   `A or B instead of C or D`, which pairs `A` with `C` and `B` with `D`. The words are only crossed out,
//!   so the pseudocode must already be true of that setting.
//! - `by quorum sizes`: the same for a combination of dials from the `TABLE` of a `checks.rs`. This one is
//!   the quorum store's R and W, which strike the rule whenever R + W ≤ N. Striking and restoring choose the
//!   nearest sizes.
//!
//! # The struck line
//!
//! `save «holder and »currentToken` strikes only the words between the marks, and `«askedAt => clock» + 10 s`
//! also replaces them. The line that remains is what the panel evaluates and the sweep checks:
//!
//! - A branch whose whole test is struck is never taken. If a part of a test remains, it is evaluated alone.
//!   A test in words then needs `test ID if without.ID = on: …`.
//! - A struck statement or call does not run. A restart may lose each variable that the struck words of a
//!   line with `save` name.
//! - Any other sentence that the strike makes false needs a case, as in
//!   `says start if without.save-fence = on: …`. `line` and `only` accept the dial too.
//! - So does a choice, as in `choice held if without.expire = on: …`. Branches with the same text are offered
//!   as one.

use lightcone_engine::sim::Word;
use lightcone_words::{say, translate};

use super::{Handler, Line, Mark, Rules, is_set};
use crate::lesson::read_setting;
use crate::protocols::checks;
use crate::scenes::{RunSpec, struck};

const FORM: &str = "write `safeguard ID: WORDS | PROPERTY | TITLE`, optionally followed by `| with DIAL = VALUE` or \
                    `| by DIAL = VALUE instead of VALUE`";

/// A rule of a protocol that can be struck out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Safeguard {
    /// The ID in the dial `without.ID`, and in addresses.
    pub id: Word,
    /// The rule as a short command in English, such as "Store the vote". Pass it to `translate`.
    pub title: Word,
    /// The title of the role whose rules declare the safeguard.
    pub role: Word,
    /// The ID of the property that fails without the rule, or an empty string if that is not known.
    pub property: Word,
    /// The comment on the rule's line in an algorithm, or an empty string.
    pub reason: Word,
    /// The dials and values without which striking the rule has no effect.
    pub companions: Vec<(&'static str, &'static str)>,
    /// The setting that strikes the rule, or `None` if `without.ID` does.
    setting: Option<Setting>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Setting {
    Dial {
        dial: &'static str,
        /// The values that leave the rule out.
        struck: Vec<&'static str>,
        /// The values that keep the rule. Each differs only in this rule from the value at its index in `struck`.
        restored: Vec<&'static str>,
    },
    /// The name of one of the [`checks::COMBINATIONS`].
    Combination(&'static str),
}

impl Safeguard {
    /// Creates a safeguard that its dial `without.ID` strikes.
    pub(in crate::protocols) fn new([id, title, role, property]: [Word; 4]) -> Self {
        Self { id, title, role, property, reason: Word::default(), companions: Vec::new(), setting: None }
    }

    fn combination(&self) -> Option<&'static checks::Combination> {
        let Some(Setting::Combination(name)) = self.setting else { return None };
        checks::find(checks::COMBINATIONS, name)
    }

    /// Returns the dials and values of the rule's combination that strike it or restore it.
    fn combined_dials(&self, run: &RunSpec, is_struck: bool) -> Vec<(String, &'static str)> {
        self.combination().map_or_else(Vec::new, |it| (it.dials)(run, is_struck))
    }

    fn parse(id: &'static str, role: &'static str, fields: &[&'static str]) -> Option<Self> {
        let &[property, title, ref options @ ..] = fields else { return None };
        let mut safeguard = Self::new([id, title, role, property].map(Word::new));
        for option in options {
            if let Some(companion) = option.strip_prefix("with ") {
                safeguard.companions.push(companion.split_once(" = ")?);
            } else if let Some(name) = option.strip_prefix("by ").filter(|it| !it.contains(" = ")) {
                safeguard.setting = Some(Setting::Combination(name));
                safeguard.combination()?;
            } else {
                let (dial, values) = option.strip_prefix("by ")?.split_once(" = ")?;
                let (struck, restored) = values.split_once(" instead of ")?;
                let [struck, restored] = [struck, restored].map(|it| Vec::from_iter(it.split(" or ")));
                if restored.len() > struck.len() {
                    return None;
                }
                safeguard.setting = Some(Setting::Dial { dial, struck, restored });
            }
        }
        Some(safeguard)
    }

    /// Returns the name of the existing dial that strikes the rule, or `None` if `without.ID` does.
    pub fn setting(&self) -> Option<&'static str> {
        Some(match self.setting.as_ref()? {
            Setting::Dial { dial, .. } => dial,
            Setting::Combination(_) => self.combination()?.dial,
        })
    }

    /// Returns the translated name of a run that has or lacks the rule, such as "Without “Store the vote”".
    pub fn run_name(&self, is_struck: bool) -> String {
        let title = translate(&self.title);
        if is_struck { say!("rules.without", title) } else { say!("rules.with", title) }
    }

    /// Returns whether `run` leaves the rule out.
    pub fn is_struck(&self, run: &RunSpec) -> bool {
        match &self.setting {
            Some(Setting::Dial { dial, struck, .. }) => {
                struck.iter().any(|it| is_set(run, dial, it) == Ok(true))
            }
            Some(Setting::Combination(_)) => self.combination().is_some_and(|it| (it.is_struck)(run)),
            None => run.struck().iter().any(|id| self.id == id.as_str()),
        }
    }

    /// Returns the dials and values that strike the rule in `run`, beginning with its companions.
    pub(super) fn strikes(&self, run: &RunSpec) -> Vec<(String, &'static str)> {
        let mut all = Vec::from_iter(self.companions.iter().map(|it| (it.0.to_owned(), it.1)));
        match &self.setting {
            Some(Setting::Dial { dial, struck, restored }) => {
                all.push(((*dial).to_owned(), pair(run, dial, struck, restored).0));
            }
            Some(Setting::Combination(_)) => all.extend(self.combined_dials(run, true)),
            None => all.push((struck::dial_name(&self.id), "on")),
        }
        all
    }

    /// Returns `run` with the rule struck out and its companions set. The tape is unchanged.
    ///
    /// # Errors
    /// Fails if the rules file names a setting or a value that `run` does not have.
    pub fn strike(&self, run: &RunSpec) -> Result<RunSpec, String> {
        self.strike_after(run, run)
    }

    /// Like [`Self::strike`], but keeps each companion that the user has changed since the run `start`.
    ///
    /// # Errors
    /// Fails like [`Self::strike`].
    pub fn strike_after(&self, start: &RunSpec, run: &RunSpec) -> Result<RunSpec, String> {
        let mut dials = self.strikes(run);
        dials.retain(|(name, _)| {
            self.companions.iter().all(|it| it.0 != name) || start.has_same_dial(run, name)
        });
        with_dials(run, &dials)
    }

    /// Returns `run` with the rule in force. The companions and the tape are unchanged.
    ///
    /// # Errors
    /// Fails like [`Self::strike`].
    pub fn restore(&self, run: &RunSpec) -> Result<RunSpec, String> {
        match &self.setting {
            Some(Setting::Dial { dial, struck, restored }) => {
                with_dials(run, &[((*dial).to_owned(), pair(run, dial, struck, restored).1)])
            }
            Some(Setting::Combination(_)) => with_dials(run, &self.combined_dials(run, false)),
            None => Ok(run.with_safeguard(&self.id)),
        }
    }
}

/// Returns the values of `dial` without and with a rule: the pair that has the value in `run`, or else the first.
fn pair<'v>(run: &RunSpec, dial: &str, struck: &[&'v str], restored: &[&'v str]) -> (&'v str, &'v str) {
    let has = |value| is_set(run, dial, value) == Ok(true);
    let index = (0..restored.len()).find(|it| has(struck[*it]) || has(restored[*it])).unwrap_or(0);
    (struck[index], restored[index])
}

fn with_dials(run: &RunSpec, dials: &[(String, &str)]) -> Result<RunSpec, String> {
    let (mut changed, mut settings) = (run.clone(), run.settings().clone());
    for (name, value) in dials {
        if !is_set(run, name, value)? {
            read_setting(run, name, value, &mut settings)?;
        }
    }
    changed.set(settings).map_err(|bad| bad.0)?;
    Ok(changed)
}

/// Reads the text after `safeguard `, which marks words of `handler`. Returns the safeguard if the line declares it.
pub(super) fn read(
    role: &'static str,
    handler: &mut Handler,
    text: &'static str,
) -> Result<Option<Safeguard>, String> {
    let (id, value) = text.split_once(": ").ok_or(FORM)?;
    let fields = Vec::from_iter(value.split(" | "));
    let (mark, mut is_found) = (Mark::parse(id, fields[0]), false);
    for line in &mut handler.lines {
        if line.variants.iter().chain([&*line]).any(|it| mark.range(it.text).is_some()) {
            line.variants.iter_mut().for_each(|variant| variant.marks.push(mark.clone()));
            line.marks.push(mark.clone());
            is_found = true;
        }
    }
    if !is_found || mark.words.is_empty() {
        return Err(format!("no line of the handler above has the words {:?}", fields[0]));
    }
    if fields.len() == 1 { Ok(None) } else { Ok(Some(Safeguard::parse(id, role, &fields[1..]).ok_or(FORM)?)) }
}

/// Reads the text after `would `, which is a sentence for the marked lines of `handler`.
pub(super) fn read_sentence(handler: &mut Handler, text: &'static str) -> Result<(), String> {
    let (id, sentence) = text.split_once(": ").ok_or("write `would ID: TEXT`")?;
    let mut is_found = false;
    for mark in handler.lines.iter_mut().flat_map(|line| &mut line.marks).filter(|it| it.safeguard == id) {
        mark.would = Some(sentence);
        is_found = true;
    }
    if is_found {
        Ok(())
    } else {
        Err(format!("move this line below `safeguard {id}: …` of the same handler"))
    }
}

/// Checks that each mark's safeguard is declared once, shares its first sentence, and derives the struck lines.
pub(super) fn complete(rules: &mut Rules) -> Result<(), String> {
    let handlers = rules.roles.iter_mut().flat_map(|role| &mut role.handlers);
    let mut lines: Vec<&mut Line> = handlers.flat_map(|handler| &mut handler.lines).collect();
    let marks = Vec::from_iter(lines.iter().flat_map(|line| &line.marks).map(|it| (it.safeguard, it.would)));
    for line in &mut lines {
        for mark in &mut line.marks {
            let id = mark.safeguard;
            if rules.safeguards.iter().filter(|it| it.id == id).count() != 1 {
                return Err(format!("declare the safeguard {id} exactly once; {FORM}"));
            }
            mark.would = mark.would.or_else(|| marks.iter().filter(|it| it.0 == id).find_map(|it| it.1));
        }
        line.derive_struck_forms();
    }
    Ok(())
}
