//! Parses the lines of `puzzle` and `cure` blocks.

use super::{Card, ICONS, OfferedFix, PICTURES, PuzzleSpec, Rule, Slots, StepRound, Version};
use crate::board::{Budget, Move};
use crate::lesson::program;
use crate::lesson::sanitize::{inline, marked};
use crate::lesson::syntax::block::{BlockError, list};
use crate::lesson::syntax::suggestions;
use crate::scenes::sandbox::Source;

const PUZZLE: [&str; 21] = [
    "title", "moves", "par", "healthy", "rule", "card", "harm", "idea", "guilty", "story", "lesson", "slots",
    "check", "locked", "round", "message", "picture", "good", "band", "model", "fixed",
];
const FIX: [&str; 19] = [
    "say",
    "holds",
    "fails",
    "goal",
    "rule",
    "card",
    "harm",
    "idea",
    "guilty",
    "choice",
    "hidden",
    "patch",
    "unknown",
    "price",
    "price run",
    "blame",
    "effect",
    "good",
    "band",
];

impl PuzzleSpec {
    /// Parses a `puzzle` block for the program `text`.
    pub(in crate::lesson) fn read(block: &str, text: &str) -> Result<Self, BlockError> {
        let nodes = nodes(text)?;
        let given = Version {
            text: text.to_owned(),
            cards: vec![Card::default(); nodes.len()],
            ..Version::default()
        };
        let mut spec = Self { given, round: StepRound::of_block(block)?, ..Self::default() };
        for (index, line) in block.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
            spec.set(line, &nodes).map_err(|why| (index, why))?;
        }
        spec.given.check_guilty(block)?;
        Ok(spec)
    }

    fn set(&mut self, line: &str, nodes: &[String]) -> Result<(), String> {
        let (key, value) = split(line);
        match key.as_str() {
            "title" => value.clone_into(&mut self.title),
            "fixed" => value.clone_into(&mut self.fixed),
            "round" => {}
            "healthy" => self.healthy = html(value),
            "story" => self.story = html(value),
            "lesson" => value.trim_start_matches('#').clone_into(&mut self.lesson),
            "slots" => self.slots = Slots::read(value)?,
            "check" => {
                // If the whole value is quoted code, use it as the description, with no fragment to identify
                // its assertion.
                let (words, sentence) = self.given.quoted(value).unwrap_or((Vec::new(), value));
                self.check_words.push(words.concat());
                self.guards.checks.push(sentence.to_owned());
            }
            "picture" => {
                let found = PICTURES.into_iter().find(|known| *known == value);
                let why = || format!("{value:?} is not a picture; {}", advice(value, &PICTURES));
                self.picture = Some(found.ok_or_else(why)?);
            }
            "model" => match quotes(value) {
                (_, "") => {
                    return Err("the description is missing; write it after the quoted code".to_owned());
                }
                (signs, sentence) => self.model.push((signs, sentence.to_owned())),
            },
            "locked" => match quotes(value) {
                (quotes, "") => self.guards.locked.extend(quotes),
                _ => return Err("write each locked part of a line in backticks".to_owned()),
            },
            "message" => match quotes(value) {
                (labels, shown) if labels.len() == 1 && !shown.is_empty() => {
                    self.messages.push((labels.concat(), shown.to_owned()));
                }
                _ => return Err("write a label in backticks, followed by the text to show for it".to_owned()),
            },
            "moves" => self.budget = Budget::read(value, nodes)?,
            "par" => {
                let par = value
                    .parse()
                    .map_err(|_| format!("{value:?} is not a valid par; write a number of moves"))?;
                self.par = Some(par);
            }
            "rule" => {
                let rule = self.given.rule(value)?;
                self.given.rules.push(rule);
            }
            _ => self.given.set_presentation_key(&key, value, nodes, &PUZZLE)?,
        }
        Ok(())
    }

    /// Parses and adds the candidate fix whose block starts at `line`. The block consists of keys, a blank
    /// line and a diff.
    pub(in crate::lesson) fn add_fix(&mut self, block: &str, line: usize) -> Result<(), BlockError> {
        let (keys, text, changed) = keys_and_diff(block, &self.given.text)?;
        let nodes = nodes(&text).map_err(|(_, why)| (keys.len(), why))?;
        if nodes.len() != self.given.cards.len() {
            return Err((
                keys.len(),
                "a fix must keep the puzzle's nodes; leave `// nodes:` as it is".to_owned(),
            ));
        }
        let new_line = |(number, _): &(u32, u32)| text.lines().nth(*number as usize - 1);
        let new_lines = changed.iter().filter_map(new_line).map(|line| line.trim().to_owned());
        let new_lines: Vec<String> = new_lines.filter(|line| line.contains(char::is_alphanumeric)).collect();
        let version = Version { text, noted: None, guilty: None, idea: String::new(), ..self.given.clone() };
        let mut fix = OfferedFix { version, line, ..OfferedFix::default() };
        for (index, line) in keys.iter().enumerate() {
            fix.set(line, self, &nodes).map_err(|why| (index, why))?;
        }
        if fix.sentence.is_empty() && !fix.choice.is_empty() {
            fix.sentence = html(&self.slots.sentence(&fix.choice));
        }
        if fix.sentence.is_empty() || !keys.iter().any(|line| ["holds", "fails"].contains(&&*split(line).0)) {
            return Err((
                0,
                "a fix must begin with `say:` and its sentence, and `holds:` or `fails:` with the reason"
                    .to_owned(),
            ));
        }
        let version = &mut fix.version;
        if version.rules.iter().all(|rule| !rule.is_changed) {
            version.rules.push(Rule { sentence: fix.sentence.clone(), is_changed: true, quotes: new_lines });
        }
        version.check_guilty(block)?;
        version.guilty = version.guilty.or(version.rules.iter().position(|rule| rule.is_changed));
        fix.is_hidden |= self.has_slots() && fix.choice.is_empty();
        self.fixes.push(fix);
        Ok(())
    }

    /// Returns the display text for a message label, if one of the puzzle's `message` patterns matches it.
    pub fn reworded(&self, label: &str) -> Option<String> {
        self.messages.iter().find_map(|(pattern, shown)| {
            (pattern.split(' ').count() == label.split(' ').count()).then_some(())?;
            pattern.split(' ').zip(label.split(' ')).try_fold(shown.clone(), |shown, (wanted, word)| {
                if wanted.starts_with('{') {
                    Some(shown.replace(wanted, word))
                } else {
                    (wanted == word).then_some(shown)
                }
            })
        })
    }

    /// Checks that a fix is defined for every way to complete the puzzle's fill-in-the-blanks sentence
    /// (`slots`). `block` is the text of the `puzzle` block, used to locate the error.
    pub(in crate::lesson) fn check_slots(&self, block: &str) -> Result<(), BlockError> {
        let is_open =
            |choice: &Vec<usize>| self.has_slots() && self.fixes.iter().all(|fix| fix.choice != *choice);
        self.slots.choices().into_iter().find(is_open).map_or(Ok(()), |choice| {
            let sentence = self.slots.sentence(&choice);
            Err((
                index_of("slots", block),
                format!("no fix matches {sentence:?}; add one with that `choice:`"),
            ))
        })
    }
}

impl OfferedFix {
    fn set(&mut self, line: &str, spec: &PuzzleSpec, nodes: &[String]) -> Result<(), String> {
        let (key, value) = split(line);
        match key.as_str() {
            "say" => self.sentence = html(value),
            "goal" => self.goal = html(value),
            "holds" | "fails" => (self.is_sound, self.why) = (key == "holds", html(value)),
            "unknown" => self.unknown = html(value),
            "blame" => self.version.blame = self.version.mark(value, nodes)?,
            "effect" => self.version.effect = self.version.mark(value, nodes)?,
            "price" => self.price = html(value),
            "price run" => {
                self.price_run =
                    Move::read(value).ok_or("these moves cannot be read; copy them from a game's address")?;
            }
            "hidden" if ["yes", "no"].contains(&value) => self.is_hidden = value == "yes",
            "hidden" => return Err("write `hidden: yes`, or leave this line out".to_owned()),
            "patch" if spec.patch().is_some() => {
                return Err("a puzzle can have only one patch; leave this line out".to_owned());
            }
            "patch" => self.patch = html(value),
            "choice" => {
                self.choice = spec.slots.choice(value)?;
                if let Some(other) = spec.fixes.iter().find(|other| other.choice == self.choice) {
                    return Err(format!(
                        "the fix at line {} already has this choice; name another",
                        other.line
                    ));
                }
            }
            _ if let Some(number) = key.strip_prefix("rule") => {
                self.version.change_rule(number.trim(), value)?;
            }
            _ => self.version.set_presentation_key(&key, value, nodes, &FIX)?,
        }
        Ok(())
    }
}

impl Version {
    fn rule(&self, value: &str) -> Result<Rule, String> {
        let (quotes, sentence) = self.quoted(value)?;
        Ok(Rule { sentence: html(sentence), is_changed: false, quotes })
    }

    /// Replaces the rule with the given 1-based number, or adds a rule if `number` is empty.
    fn change_rule(&mut self, number: &str, value: &str) -> Result<(), String> {
        let (rule, count) = (Rule { is_changed: true, ..self.rule(value)? }, self.rules.len());
        match number.parse::<usize>().ok().and_then(|nth| self.rules.get_mut(nth.checked_sub(1)?)) {
            Some(old) => *old = rule,
            None if number.is_empty() => self.rules.push(rule),
            None => return Err(format!("there is no rule {number}; the puzzle has {count}")),
        }
        Ok(())
    }

    fn check_guilty(&self, block: &str) -> Result<(), BlockError> {
        let count = self.rules.len();
        self.guilty.filter(|rule| *rule >= count).map_or(Ok(()), |rule| {
            Err((index_of("guilty", block), format!("there is no rule {}; the puzzle has {count}", rule + 1)))
        })
    }

    /// Parses a presentation key that both puzzles and their fixes accept. `known` lists the block's valid
    /// keys, for error messages.
    fn set_presentation_key(
        &mut self,
        key: &str,
        value: &str,
        nodes: &[String],
        known: &[&str],
    ) -> Result<(), String> {
        match key {
            "idea" => self.idea = html(value),
            "good" => value.clone_into(&mut self.good),
            "band" => self.set_bands(value, nodes)?,
            "guilty" => {
                let rule = value.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
                self.guilty =
                    Some(rule.ok_or_else(|| format!("{value:?} is not a rule; write its number, from 1"))?);
            }
            "harm" => {
                let (quotes, large) = self.quoted(value)?;
                self.harms.push((quotes.concat(), large.to_owned()));
            }
            "card" => {
                let (whose, rows) = value.split_once('=').unwrap_or((value, ""));
                let (names, icon) = whose.split_once('(').unwrap_or((whose, ""));
                let icon = icon.trim().trim_end_matches(')');
                let found = ICONS.into_iter().find(|known| *known == icon);
                if found.is_none() && !icon.is_empty() {
                    return Err(format!("{icon:?} is not an icon; {}", advice(icon, &ICONS)));
                }
                for name in list(names) {
                    let card = &mut self.cards[node(&name, nodes)?];
                    *card = Card { icon: found.or(card.icon), rows: Some(list(rows)) };
                }
            }
            _ => return Err(unknown_key(key, known)),
        }
        Ok(())
    }

    /// Splits `value` into its leading backtick-quoted code fragments and the remaining text. Fails if a
    /// fragment is not in the program, or no text follows.
    pub(super) fn quoted<'v>(&self, value: &'v str) -> Result<(Vec<String>, &'v str), String> {
        let (quotes, value) = quotes(value);
        if let Some(quote) =
            quotes.iter().find(|quote| quote.is_empty() || !self.text.contains(quote.as_str()))
        {
            return Err(format!("the program does not contain `{quote}`; copy a part of one line"));
        }
        match value.is_empty() {
            true => Err("the description is missing; write it after the quoted code".to_owned()),
            false => Ok((quotes, value)),
        }
    }
}

/// Parses a block that consists of `key: value` lines, a blank line and a diff against the program `given`.
/// Returns `(key lines, patched program, ranges of added lines)`.
pub(super) fn keys_and_diff<'b>(
    block: &'b str,
    given: &str,
) -> Result<(Vec<&'b str>, String, Vec<program::Lines>), BlockError> {
    let keys: Vec<&str> = block.lines().take_while(|line| !line.trim().is_empty()).collect();
    let diff: Vec<&str> = block.lines().skip(keys.len()).collect();
    if diff.is_empty() {
        return Err((
            0,
            "the block changes nothing; below its keys, leave a line empty and write a diff".to_owned(),
        ));
    }
    let (text, changed) =
        program::apply_diff(given, &diff.join("\n")).map_err(|(place, why)| (keys.len() + place, why))?;
    Ok((keys, text, changed))
}

/// Splits `value` into its leading backtick-quoted fragments and the remaining text.
pub(super) fn quotes(mut value: &str) -> (Vec<String>, &str) {
    let mut quotes = Vec::new();
    while let Some((quote, rest)) = value.strip_prefix('`').and_then(|it| it.split_once('`')) {
        quotes.push(quote.to_owned());
        value = rest.trim_start();
    }
    (quotes, value)
}

fn index_of(key: &str, block: &str) -> usize {
    block.lines().position(|line| split(line).0 == key).unwrap_or(0)
}

fn advice(word: &str, known: &[&str]) -> String {
    suggestions::advice(word, &suggestions::plain(known))
}

pub(super) fn unknown_key(key: &str, known: &[&str]) -> String {
    format!("{key:?} is not a key of this block; {}", advice(key, known))
}

pub(super) fn node(name: &str, nodes: &[String]) -> Result<usize, String> {
    let index = nodes.iter().position(|node| node == name);
    index.ok_or_else(|| format!("there is no node {name:?}; choose one of {}", nodes.join(", ")))
}

pub(super) fn nodes(text: &str) -> Result<Vec<String>, BlockError> {
    Source::read(text).map(|source| source.nodes).map_err(|it| (0, format!("{}; {}", it.what, it.help)))
}

pub(super) fn split(line: &str) -> (String, &str) {
    let (key, value) = line.split_once(':').unwrap_or((line, ""));
    (key.trim().to_lowercase(), value.trim())
}

fn html(text: &str) -> String {
    inline(&marked(text))
}
