//! What a cure must do besides keeping the assertions: the blocks `goal`, `variation` and `cheat`.

use super::PuzzleSpec;
use super::keys::{keys_and_diff, node, nodes, quotes, split, unknown_key};
use crate::board::Budget;
use crate::lesson::block::{Bad, list};

const GOAL: [&str; 9] = ["say", "else", "reach", "ends", "always ends", "never", "after", "without", "moves"];

/// The guards of a puzzle. Texts are plain.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Guards {
    /// The assertions in words.
    pub checks: Vec<String>,
    /// Parts of lines that a cure must keep.
    pub locked: Vec<String>,
    /// The goals.
    pub goals: Vec<Goal>,
    /// Other inputs, under which all is searched again.
    pub variation: Option<Variation>,
    /// Programs that must be refused, each with the line of its block.
    pub cheats: Vec<(usize, String)>,
}

/// A state that some run must reach, that every run must end in, or that none may reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// Its line in the checklist.
    pub sentence: String,
    /// What is said if it is missed.
    pub missed: String,
    /// What it demands of its condition.
    pub demand: Demand,
    /// An expression over `nodes`.
    pub condition: String,
    /// For [`Demand::Never`]: the condition counts only once this one has been true.
    pub after: Option<String>,
    /// The nodes that run no handler.
    pub without: Vec<usize>,
    /// The moves of its search.
    pub budget: Budget,
    /// The line of its block.
    pub line: usize,
}

impl Goal {
    /// Its expressions over `nodes`.
    pub fn conditions(&self) -> impl Iterator<Item = &String> {
        self.after.iter().chain([&self.condition])
    }
}

/// When a goal's condition must be true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demand {
    /// In some state of some run.
    Reach,
    /// At the end of some run.
    End,
    /// In no run.
    Never,
    /// At the end of every run.
    EveryEnd,
}

impl Demand {
    /// Whether one run is enough to meet it. Otherwise one is enough to refute it.
    pub fn needs_one_run(self) -> bool {
        matches!(self, Self::Reach | Self::End)
    }
}

/// Other inputs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variation {
    /// Its line in the checklist.
    pub sentence: String,
    /// Parts of lines, and what replaces each.
    pub replaced: Vec<(String, String)>,
    /// The line of its block.
    pub line: usize,
}

/// Calls `read` with the key and value of each line.
fn each_key(block: &str, read: &mut dyn FnMut(&str, &str) -> Result<(), String>) -> Result<(), Bad> {
    block.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()).try_for_each(|(place, line)| {
        let (key, value) = split(line);
        read(&key, value).map_err(|why| (place, why))
    })
}

impl PuzzleSpec {
    /// Reads a `goal` block at a line.
    pub(in crate::lesson) fn add_goal(&mut self, block: &str, line: usize) -> Result<(), Bad> {
        let nodes = nodes(&self.given.text)?;
        let (mut sentence, mut missed) = (String::new(), String::new());
        let (mut demands, mut without, mut after) = (Vec::new(), Vec::new(), None);
        let mut budget = Budget { losses: 0, copies: 0, restarts: 0, ..self.budget };
        each_key(block, &mut |key, value| {
            let condition = value.trim_matches('`').to_owned();
            match key {
                "say" => value.clone_into(&mut sentence),
                "else" => value.clone_into(&mut missed),
                "reach" => demands.push((Demand::Reach, condition)),
                "ends" => demands.push((Demand::End, condition)),
                "always ends" => demands.push((Demand::EveryEnd, condition)),
                "after" => after = Some(condition),
                "never" => demands.push((Demand::Never, condition)),
                "without" => {
                    without = list(value).iter().map(|it| node(it, &nodes)).collect::<Result<_, _>>()?;
                }
                "moves" => budget = Budget::read(value, &nodes)?,
                _ => return Err(unknown_key(key, &GOAL)),
            }
            Ok(())
        })?;
        let is_whole = demands.len() == 1 && !sentence.is_empty() && !missed.is_empty();
        let Some((demand, condition)) = demands.pop().filter(|_| is_whole) else {
            return Err((
                0,
                "a goal needs `say:`, `else:`, and one of `reach:`, `ends:`, `always ends:` and `never:`"
                    .to_owned(),
            ));
        };
        if after.is_some() && demand != Demand::Never {
            return Err((0, "`after:` can only be used with `never:`; leave it out".to_owned()));
        }
        self.guards.goals.push(Goal { sentence, missed, demand, condition, after, without, budget, line });
        Ok(())
    }

    /// Reads a `variation` block at a line, after the goals.
    pub(in crate::lesson) fn add_variation(&mut self, block: &str, line: usize) -> Result<(), Bad> {
        if self.guards.variation.is_some() {
            return Err((0, "a puzzle can have only one variation; merge the two blocks".to_owned()));
        }
        let mut variation = Variation { line, ..Variation::default() };
        let is_known = |old: &str| {
            self.given.text.contains(old)
                || self.guards.goals.iter().flat_map(Goal::conditions).any(|it| it.contains(old))
        };
        each_key(block, &mut |key, value| {
            match (key, &quotes(value).0[..]) {
                ("say", _) => value.clone_into(&mut variation.sentence),
                ("replace", [old, new]) if !old.is_empty() && is_known(old) => {
                    variation.replaced.push((old.clone(), new.clone()));
                }
                ("replace", [old, _]) => {
                    return Err(format!(
                        "neither the program nor a goal has `{old}`; copy a part of one line"
                    ));
                }
                ("replace", _) => return Err("write the old and the new code, each in backticks".to_owned()),
                _ => return Err(unknown_key(key, &["say", "replace"])),
            }
            Ok(())
        })?;
        if variation.sentence.is_empty() || variation.replaced.is_empty() {
            return Err((0, "a variation needs `say:` and `replace:`".to_owned()));
        }
        self.guards.variation = Some(variation);
        Ok(())
    }

    /// Reads a `cheat` block at a line. Its `say` is for the file's readers.
    pub(in crate::lesson) fn add_cheat(&mut self, block: &str, line: usize) -> Result<(), Bad> {
        let (keys, text, _) = keys_and_diff(block, &self.given.text)?;
        each_key(&keys.join("\n"), &mut |key, _| {
            if key == "say" { Ok(()) } else { Err(unknown_key(key, &["say"])) }
        })?;
        self.guards.cheats.push((line, text));
        Ok(())
    }
}
