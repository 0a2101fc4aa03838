//! A step that is a puzzle, as its blocks state it: a program to break by moves, and cures for it.
//!
//! Must not run it.

mod guards;
pub(super) mod keys;
mod rounds;
mod slots;
mod staging;

pub use self::guards::{Demand, Goal, Guards, Variation};
pub use self::rounds::StepRound;
pub use self::slots::Slots;
pub use self::staging::{Band, Mark};
use super::Step;
use crate::board::{Board, Budget, Move};
use crate::scenes::sandbox::turns::Lines;
use crate::scenes::{RunSpec, sandbox};

/// What begins the `exercise` of such a step. Users build [`Step`], so it can get no field for this.
const MARK: &str = "puzzle ";

/// The pictures that a card may have.
pub const ICONS: [&str; 17] = [
    "server",
    "woman",
    "man",
    "astronaut",
    "shop",
    "bank",
    "store",
    "cache",
    "lock",
    "satellite",
    "station",
    "tent",
    "cart",
    "oven",
    "door",
    "van",
    "photo",
];

/// The large pictures of an outcome. Each has a form for the harm, and one for the good outcome.
pub const PICTURES: [&str; 11] =
    ["oven", "bread", "door", "van", "photo", "chat", "payment", "transfer", "purse", "price", "crown"];

/// A puzzle. Its goal is the step's heading, and the step's text introduces it. Texts are HTML unless stated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PuzzleSpec {
    /// Its short name, as plain text; may be empty.
    pub title: String,
    /// The moves that it allows.
    pub budget: Budget,
    /// The fewest moves that win. The linter checks it.
    pub par: Option<usize>,
    /// If not empty, the puzzle opens with a healthy run, of which this is said.
    pub healthy: String,
    /// The program to break.
    pub given: Version,
    /// The cures to choose from.
    pub cures: Vec<Cure>,
    /// The bug's usual name, shown once it is found.
    pub result: String,
    /// What is said then.
    pub answer: String,
    /// A line that leads to it from the puzzle before; may be empty.
    pub story: String,
    /// The bug's lesson, as `ID` or `ID/STEP`; may be empty.
    pub lesson: String,
    /// The sentence from which a cure is assembled.
    pub slots: Slots,
    /// What a cure must do besides keeping the assertions.
    pub guards: Guards,
    /// The one round that its step has. Without one it has all, and its point is for the first.
    pub round: Option<StepRound>,
    /// Whether the next step is a later round.
    pub has_next_round: bool,
    /// Labels of messages, each with the plain text that is shown for it. A word in braces stands for any word.
    pub messages: Vec<(String, String)>,
    /// One of [`PICTURES`]; `None` for that of its cards.
    pub picture: Option<&'static str>,
    /// For each of [`Guards::checks`], words of its assertion's message; may be empty.
    pub check_words: Vec<String>,
    /// What a written cure may not assume, as plain text, each with parts of lines that suggest that it does.
    pub model: Vec<(Vec<String>, String)>,
}

/// A puzzle's program, or that of a cure, with how it is shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Version {
    /// The program.
    pub text: String,
    /// The same with the `cause` block applied, if it has one that fits.
    pub noted: Option<String>,
    /// Its rules in words.
    pub rules: Vec<Rule>,
    /// A card for each node.
    pub cards: Vec<Card>,
    /// Words of an assertion's message, which may be empty, and the plain text that is drawn large for it.
    pub harms: Vec<(String, String)>,
    /// The index of the rule that lets the harm happen.
    pub guilty: Option<usize>,
    /// The first hint; may be empty.
    pub idea: String,
    /// The move that a cure's failure is blamed on.
    pub blame: Mark,
    /// The later move at which that does harm. Without words there is none.
    pub effect: Mark,
    /// The states that are drawn along the lanes.
    pub bands: Vec<Band>,
    /// The plain text that is drawn large once a cure holds; may be empty. See [`Self::good_with`].
    pub good: String,
}

/// A sentence about the program.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rule {
    /// The sentence.
    pub sentence: String,
    /// Whether a cure has added or reworded it.
    pub is_changed: bool,
    /// Parts of lines that carry it out.
    quotes: Vec<String>,
}

/// What a node's card shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    /// One of [`ICONS`]; `None` for that of its role.
    pub icon: Option<&'static str>,
    /// The labels of its rows; `None` for all.
    pub rows: Option<Vec<String>>,
}

/// A change that is offered once the program is broken.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cure {
    /// What it changes.
    pub sentence: String,
    /// Whether its author says that no order breaks it. The linter checks that, and the page searches.
    pub is_sound: bool,
    /// Why it holds or fails.
    pub why: String,
    /// What replaces the step's heading while the cure is played; may be empty.
    pub goal: String,
    /// The changed program. Its last rule is the sentence, unless the cure rewords rules.
    pub version: Version,
    /// The line of its block.
    pub line: usize,
    /// Its option in each slot; empty if the slots do not give it.
    pub choice: Vec<usize>,
    /// Whether only an address leads to it.
    pub is_hidden: bool,
    /// If not empty, it is round 2, which opens with this.
    pub patch: String,
    /// What the node at the guilty rule could not know, with `{node}` for its name; may be empty.
    pub unknown: String,
    /// What it costs although it holds; may be empty.
    pub price: String,
    /// The moves that show this.
    pub price_run: Vec<Move>,
}

impl PuzzleSpec {
    /// A new game on the given program, or on that of a cure.
    pub fn board(&self, cure: Option<usize>) -> Board {
        self.board_of(&self.version(cure).text)
    }

    /// The given program, or that of a cure.
    pub fn version(&self, cure: Option<usize>) -> &Version {
        cure.and_then(|cure| self.cures.get(cure)).map_or(&self.given, |cure| &cure.version)
    }

    /// The cure that is round 2.
    pub fn patch(&self) -> Option<usize> {
        self.cures.iter().position(|cure| !cure.patch.is_empty())
    }

    /// Whether its cures are assembled from slots.
    pub fn has_slots(&self) -> bool {
        !self.slots.slots.is_empty()
    }

    /// Whether it can judge a learner's own cure.
    pub fn has_guards(&self) -> bool {
        !self.guards.goals.is_empty() || self.guards.variation.is_some()
    }

    /// A new game on a learner's own cure.
    pub fn board_of(&self, text: &str) -> Board {
        Board::new(&run_of(text), self.budget)
    }

    /// The `exercise` of its step. Hand-ins store a checksum of it, so its form must not change.
    pub(super) fn exercise(&self) -> String {
        let Budget { deliveries, rings, losses, copies, restarts, restartable } = self.budget;
        let program: String = self.given.text.split_whitespace().collect();
        format!("{MARK}{deliveries:?} {rings:?} {losses} {copies} {restarts} {restartable} {program}")
    }
}

impl Version {
    /// The places of the rules whose code ran.
    pub fn rules_that_ran(&self, lines: &Lines) -> Vec<usize> {
        (0..self.rules.len()).filter(|rule| self.has_run(&self.rules[*rule].quotes, lines)).collect()
    }

    /// Whether the code ran that a mark quotes, or else the guilty rule.
    pub(crate) fn has_run_marked(&self, mark: &Mark, lines: &Lines) -> bool {
        let of_rule = self.guilty.map_or(&[][..], |rule| &self.rules[rule].quotes);
        self.has_run(if mark.quotes.is_empty() { of_rule } else { &mark.quotes }, lines)
    }

    fn has_run(&self, quotes: &[String], lines: &Lines) -> bool {
        let mut ran = (1..).zip(self.text.lines()).filter(|(number, _)| lines.ran.contains(number));
        ran.any(|(number, line)| {
            let mut found = quotes.iter().flat_map(|quote| line.match_indices(quote.as_str()));
            found.any(|(at, quote)| {
                // Of `if stale { return; }`, the condition runs either way. So the last word decides.
                let words = line[..at + quote.len()].trim_end_matches(|it: char| !it.is_alphanumeric());
                let column = words.chars().count() as u32;
                !lines.skipped.iter().any(|it| it.line == number && it.columns.contains(&column))
            })
        })
    }

    /// The same for a learner's cure. Its one rule has no words, and is the new lines and the guilty ones.
    #[must_use]
    pub fn rewritten(&self, text: &str) -> Self {
        let is_new = |line: &&str| line.contains(char::is_alphanumeric) && !self.text.contains(line);
        let mut quotes = Vec::from_iter(text.lines().map(str::trim).filter(is_new).map(str::to_owned));
        quotes.extend(self.guilty.iter().flat_map(|rule| self.rules[*rule].quotes.clone()));
        let rules = vec![Rule { quotes, ..Rule::default() }];
        Self { text: text.to_owned(), noted: None, rules, guilty: Some(0), ..self.clone() }
    }

    /// The lines of a text that carry out the guilty rule.
    pub fn guilty_lines(&self, text: &str) -> Vec<u32> {
        let quotes = self.guilty.map_or(&[][..], |rule| &self.rules[rule].quotes);
        let lines =
            (1..).zip(text.lines()).filter(|(_, line)| quotes.iter().any(|it| line.contains(it.as_str())));
        lines.map(|(number, _)| number).collect()
    }

    /// The quotes of rules that stand on several lines, so that each of those lights the rule.
    pub(crate) fn ambiguous_quotes(&self) -> impl Iterator<Item = &String> {
        let quotes = self.rules.iter().flat_map(|rule| &rule.quotes);
        quotes.filter(|quote| self.text.lines().filter(|line| line.contains(quote.as_str())).count() > 1)
    }

    /// What is drawn large for the message of a failed assertion.
    pub fn large(&self, message: &str) -> Option<&str> {
        let fitting = self.harms.iter().filter(|(words, _)| message.contains(words.as_str()));
        fitting.max_by_key(|(words, _)| words.len()).map(|(_, large)| large.as_str())
    }
}

/// The run of a text whose header the reader has checked.
pub(crate) fn run_of(text: &str) -> RunSpec {
    let own = RunSpec::of(&sandbox::SCENE);
    own.clone().with_program(text).unwrap_or(own)
}

/// Whether a step is a puzzle. Its [`PuzzleSpec`] is in its staging.
pub fn is_puzzle(step: &Step) -> bool {
    step.exercise.as_ref().is_some_and(|exercise| exercise.starts_with(MARK))
}
