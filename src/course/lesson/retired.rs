//! Steps that the built-in lessons no longer have: retired ones, moved ones, and mend goals whose task has been replaced.
//! Right answers to a replaced goal keep their points.

use super::keeps_checks;
use super::reader::Reader;
use crate::scenes::{Evidence, RunSpec, sandbox};

const LIST: &str = include_str!("retired_steps.txt");

/// The ids of a lesson and of one of its steps.
pub type Address = (&'static str, &'static str);

/// The former and the present address of each step in the list's lines with this arrow.
fn listed(arrow: &'static str) -> impl Iterator<Item = (Address, Address)> {
    LIST.lines().filter(|line| !line.starts_with('#')).filter_map(move |line| {
        let (from, to) = line.split_once(arrow)?;
        Some((from.split_once('/')?, to.split_once('/')?))
    })
}

/// The address of each retired step, and that of the step to which it leads.
#[doc(hidden)]
pub fn steps() -> impl Iterator<Item = (Address, Address)> {
    listed(" -> ")
}

/// The former and the present address of each step that has moved to another lesson.
#[doc(hidden)]
pub fn moves() -> impl Iterator<Item = (Address, Address)> {
    listed(" => ")
}

/// The address under which earlier work on a step is stored, if the step has moved or replaces a goal.
#[doc(hidden)]
pub fn former_address(lesson: &str, step: &str) -> Option<Address> {
    let moved = || moves().find(|(_, to)| *to == (lesson, step)).map(|(from, _)| from);
    replaced_by(lesson, step).map(|goal| (goal.lesson, goal.id)).or_else(moved)
}

/// The names under which progress may hold a step: its id and its released number.
#[doc(hidden)]
pub fn names(step: Address) -> impl Iterator<Item = String> {
    std::iter::once(step.1.to_owned()).chain(super::ids::released_number(step).map(|it| it.to_string()))
}

/// A goal that no lesson has any more.
#[derive(Debug, PartialEq, Eq)]
pub struct Retired {
    lesson: &'static str,
    /// Its id.
    pub id: &'static str,
    /// The id of the step that replaces it. Once that is retired too, the newest edition with it grades both.
    pub(super) successor: &'static str,
    /// The header and the checks of its program.
    kept: &'static str,
    /// The facts that hold for a right answer.
    facts: &'static [&'static str],
    /// An edit after which a right answer still shows one of `edited_facts`.
    edit: (&'static str, &'static str),
    edited_facts: &'static [&'static str],
}

static ALL: [Retired; 1] = [
    // The task was to remove the limit of rounds. No run outlasts a high limit, so the edit makes the count pass it at once.
    Retired {
        lesson: "gossip",
        id: "anti-entropy",
        successor: "fill-gap",
        kept: r#"// nodes: Vega, Lyra, Orion, Draco, Hydra
            // calm: 2 s
            // ends: 5 s
            fn at_end(nodes: &[Node]) {
                let all_know = nodes.iter().all(|node| node.disk.knows);
                assert!(all_know, "the news has died out");
            }"#,
        facts: &["at-end holds if at 0 s isolate Vega; at 3 s heal", "count \"learns\" >= 4 if seed = 7"],
        edit: ("self.rounds += 1;", "self.rounds += 1_000_000_000_001;"),
        edited_facts: &[
            "count send from 3 s to 5 s > 0 if at 0 s isolate Vega",
            // The pause may grow with the count.
            "count send from 3 s to 5 s > 0 if at 0 s isolate Vega; at 4 s timeout Vega",
        ],
    },
];

/// The goal that a step of a lesson has replaced, if it has.
pub fn replaced_by(lesson: &str, step: &str) -> Option<&'static Retired> {
    of_lesson(lesson).find(|goal| goal.successor == step)
}

pub(super) fn of_lesson(lesson: &str) -> impl Iterator<Item = &'static Retired> {
    ALL.iter().filter(move |goal| goal.lesson == lesson)
}

impl Retired {
    /// Whether a text is an answer to this goal, right or wrong.
    pub fn is_answered_by(&self, text: &str) -> bool {
        keeps_checks(self.kept, text)
    }

    /// The second text that judging an answer runs.
    pub fn edited(&self, text: &str) -> String {
        text.replace(self.edit.0, self.edit.1)
    }

    /// Whether an answer is right.
    pub fn is_solved_by(&self, text: &str) -> bool {
        let edited = self.edited(text);
        self.facts.iter().all(|fact| shows(text, fact))
            && self.edited_facts.iter().any(|fact| shows(&edited, fact))
    }
}

/// Whether a fact with `if` holds for a text. It does not if one of its acts is impossible.
fn shows(text: &str, fact: &str) -> bool {
    RunSpec::of(&sandbox::SCENE).with_program(text).is_ok_and(|run| {
        let fact = Reader::new(&run).fact(fact);
        fact.is_ok_and(|fact| fact.is_shown(&Evidence::new(&run.start(), &run, false)))
    })
}
