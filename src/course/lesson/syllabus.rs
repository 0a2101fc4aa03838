//! The syllabus: the list of built-in lessons in three parts, each under the field's term, the module, and the shelf.
//!
//! `syllabus/contents.txt` holds each lesson's number of steps and its italic terms, so that the course map needs no lesson
//! file. A test writes it from the lessons.

mod challenges;
mod course;
#[doc(hidden)]
pub mod problem_sets;
#[doc(hidden)]
pub mod puzzle_sets;
#[doc(hidden)]
pub mod single_puzzles;

#[doc(hidden)]
pub use challenges::{challenges, challenges_after};
pub use course::{Course, List, Listed};

use lightcone_engine::base::{Duration, WallReading};
use lightcone_engine::sim::{EntryState, Icon, Item, LogEntry, Widget};
use lightcone_words::{say, translated};

use crate::scenes;

/// A line for each lesson: its id, its number of steps and its terms, separated by `|`.
const CONTENTS: &str = include_str!("syllabus/contents.txt");

/// A part of the course.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Part {
    /// The name by which its title is translated.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// Its lessons, in order.
    pub topics: &'static [Topic],
}

impl Part {
    /// The id of the part that holds the lessons which were dropped on the page.
    pub const DROPPED: &'static str = "dropped";
}

/// A lesson's entry in the syllabus.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Topic {
    /// The id of the lesson.
    pub id: &'static str,
    /// The field's term for what it teaches.
    pub term: &'static str,
    /// Whether it is one of the module's lessons.
    pub is_core: bool,
    /// Whether it stands on the shelf for more practice.
    is_shelved: bool,
    /// Its title, where that is not the title of a scene with its id.
    title: Option<&'static str>,
    /// Its number of steps and its terms, where they come from a file and not from `CONTENTS`.
    contents: Option<&'static str>,
}

const fn core(id: &'static str, term: &'static str) -> Topic {
    Topic { id, term, is_core: true, is_shelved: false, title: None, contents: None }
}

const fn extra(id: &'static str, term: &'static str) -> Topic {
    Topic { is_core: false, ..core(id, term) }
}

const fn shelved(id: &'static str, term: &'static str) -> Topic {
    Topic { is_shelved: true, ..extra(id, term) }
}

/// The parts, in order.
pub static PARTS: &[Part] = &[
    Part {
        id: "networks",
        title: say!("part.networks"),
        topics: &[
            core("fallacies", say!("term.fallacies")),
            shelved("local-and-remote", say!("term.local-and-remote")),
            core("telemetry", say!("term.telemetry")),
            extra("six-worlds", say!("term.six-worlds")),
            extra("calls", say!("term.calls")),
            extra("code-reading", say!("term.code-reading")),
            core("code-review", say!("term.code-review")),
            core("thruster", say!("term.thruster")),
            extra("timeouts", say!("term.timeouts")),
            extra("delivery", say!("term.delivery")),
            extra("gossip", say!("term.gossip")).titled(say!("title.gossip")),
            extra("two-generals", say!("term.two-generals")),
            shelved("heartbeats", say!("term.heartbeats")),
            extra("batch", say!("term.batch")),
            shelved("addresses", say!("term.addresses")),
            shelved("versions", say!("term.versions")),
            shelved("circuit", say!("term.circuit")),
            extra("real-causes", say!("term.real-causes")),
            extra("herd", say!("term.herd")),
            extra("cascade", say!("term.cascade")),
            shelved("chaos-day", say!("term.chaos-day")),
        ],
    },
    Part {
        id: "time",
        title: say!("part.time"),
        topics: &[
            core("crossed-letters", say!("term.crossed-letters")),
            core("stopwatch", say!("term.stopwatch")),
            core("last-write-wins", say!("term.last-write-wins")),
            extra("ntp", say!("term.ntp")).titled(say!("title.ntp")),
            extra("inquiry", say!("term.inquiry")),
            extra("phone-call", say!("term.phone-call")),
            core("clock-sync", say!("term.clock-sync")),
            extra("answer-first", say!("term.answer-first")),
            extra("crdts", say!("term.crdts")).titled(say!("title.crdts")),
            extra("audit", say!("term.audit")),
            core("constellation", say!("term.constellation")).titled(say!("title.constellation")),
        ],
    },
    Part {
        id: "agreement",
        title: say!("part.agreement"),
        topics: &[
            extra("ghost", say!("term.ghost")),
            core("antarctica", say!("term.antarctica")),
            extra("raft", say!("term.raft")),
            extra("raft-votes", say!("term.raft-votes")).titled(say!("title.raft-votes")),
            extra("raft-commit", say!("term.raft-commit")).titled(say!("title.raft-commit")),
            extra("raft-bugs", say!("term.raft-bugs")).titled(say!("title.raft-bugs")),
            extra("raft-partial", say!("term.raft-partial")).titled(say!("title.raft-partial")),
            extra("deposed", say!("term.deposed")),
            extra("undecided", say!("term.undecided")),
            extra("paxos", say!("term.paxos")).titled(say!("title.paxos")),
            extra("zab", say!("term.zab")).titled(say!("title.zab")),
            extra("models", say!("term.models")),
            extra("traitor", say!("term.traitor")),
            shelved("pbft", say!("term.pbft")).titled(say!("title.pbft")),
            extra("in-doubt", say!("term.in-doubt")),
            core("two-questions", say!("term.two-questions")),
            extra("promises", say!("term.promises")),
            extra("chain", say!("term.chain")).titled(say!("title.chain")),
            core("vendor", say!("term.vendor")),
        ],
    },
];

/// All lessons, in order.
pub fn topics() -> impl Iterator<Item = &'static Topic> {
    PARTS.iter().flat_map(|part| part.topics)
}

/// The ids of the module's lessons, in order. [`PARTS`] keeps its own order, which is that of a report's columns.
const MODULE: &str = "fallacies telemetry thruster code-review stopwatch crossed-letters clock-sync last-write-wins \
                      antarctica two-questions vendor constellation";

/// The ids of the lessons that follow the module on the path.
const FURTHER: &str = "real-causes ghost raft in-doubt";

/// The module's ending: a question for each outcome.
#[doc(hidden)]
pub static ENDING: Topic = Topic {
    contents: Some("5"),
    ..extra("five-outcomes", say!("term.five-outcomes")).titled(say!("title.five-outcomes"))
};

/// The module's lessons, in order.
pub fn core_path() -> impl Iterator<Item = &'static Topic> {
    MODULE.split(' ').filter_map(find)
}

/// The lessons of *Going further*, in order.
#[doc(hidden)]
pub fn going_further() -> impl Iterator<Item = &'static Topic> {
    FURTHER.split(' ').filter_map(find)
}

/// The lessons of the whole path, in order: the module, its ending, and *Going further*.
#[doc(hidden)]
pub fn path_lessons() -> impl Iterator<Item = &'static Topic> {
    core_path().chain([&ENDING]).chain(going_further())
}

/// The built-in lessons that belong to no part: challenges, problem sets, puzzles and the module's ending.
#[doc(hidden)]
pub fn beside_course() -> impl Iterator<Item = &'static Topic> {
    challenges().chain(problem_sets::all()).chain(&puzzle_sets::ALL).chain([&ENDING])
}

/// The entry of the built-in lesson, challenge, problem set or set of puzzles of this id.
pub fn find(id: &str) -> Option<&'static Topic> {
    topics().chain(beside_course()).find(|topic| topic.id == id)
}

/// An estimate of how long these lessons take, in minutes: one and a half for each step that is no challenge, problem or puzzle.
pub fn minutes<'t>(topics: impl IntoIterator<Item = &'t Topic>) -> usize {
    topics.into_iter().map(Topic::half_minutes).sum::<usize>().div_ceil(2)
}

/// A page between lessons: the recap of a part, or the module's outcomes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recap {
    /// The place of its part; `None` for the ending.
    part: Option<usize>,
}

impl Recap {
    /// The module's outcomes.
    pub const ENDING: Self = Self { part: None };

    /// The recaps of the parts in order, then the ending.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..PARTS.len()).map(|part| Self { part: Some(part) }).chain([Self::ENDING])
    }

    /// Its name in an address, and that of its file.
    pub fn id(self) -> &'static str {
        self.part().map_or("ending", |part| part.id)
    }

    /// The part that it recaps.
    pub fn part(self) -> Option<&'static Part> {
        PARTS.get(self.part?)
    }

    /// The lessons that it looks back on: its part's lessons of the module, then the others beside the shelf.
    #[doc(hidden)]
    pub fn topics(self) -> Vec<&'static Topic> {
        let own = self.part().map_or(&[][..], |part| part.topics);
        let others = own.iter().filter(|topic| !topic.is_core && !topic.is_shelved);
        core_path().filter(|topic| own.contains(topic)).chain(others).collect()
    }

    /// The first lesson of the next part.
    pub fn following(self) -> Option<&'static Topic> {
        PARTS.get(self.part? + 1)?.topics.first()
    }
}

impl Topic {
    /// Gives a title to a lesson that has no scene of its own.
    const fn titled(self, title: &'static str) -> Self {
        Self { title: Some(title), ..self }
    }

    /// The title of a built-in lesson, in English.
    pub fn title(&self) -> Option<&'static str> {
        self.title.or_else(|| Some(scenes::heading(self.id)?.title))
    }

    /// Whether it stands on the map's shelf for more practice, which *Next* passes over.
    #[doc(hidden)]
    pub fn is_shelved(&self) -> bool {
        self.is_shelved
    }

    /// Whether it is a lesson of the module, its ending, or one of *Going further*.
    #[doc(hidden)]
    pub fn is_on_path(&self) -> bool {
        path_lessons().any(|topic| topic == self)
    }

    /// The recap after this lesson, if it is the last that the recap looks back on, or the module's ending.
    pub fn recap(&self) -> Option<Recap> {
        let of_part = || Recap::all().find(|recap| recap.topics().last() == Some(&self));
        if *self == ENDING { Some(Recap::ENDING) } else { of_part() }
    }

    /// How many steps the lesson has.
    pub fn steps(&self) -> usize {
        self.contents().next().and_then(|steps| steps.parse().ok()).unwrap_or(0)
    }

    /// The terms that the lesson sets in italics.
    pub fn terms(&self) -> impl Iterator<Item = &'static str> {
        self.contents().skip(1)
    }

    /// The icon and the widget on the tile of a challenge, and of some lessons. They show a state before the lesson's surprise.
    pub fn emblem(&self) -> Option<(Icon, Widget)> {
        let key = |text: &str, colour| Some(Item::new(text).coloured(colour));
        Some(match self.id {
            "fallacies" => (Icon::Shop, Widget::Keys(vec![key("1", 1), key("2", 2), key("3", 3)])),
            "thruster" => (Icon::Satellite, Widget::Count { count: 1, are_flames: true }),
            "real-causes" => (
                Icon::Server,
                Widget::Keys(vec![key(translated!("tile.on"), 1), key(translated!("tile.on"), 2)]),
            ),
            "crossed-letters" => (Icon::Woman, Widget::Keys(vec![key("Alice", 1), key("Bob", 2)])),
            "last-write-wins" => (Icon::Station, Widget::Clock(WallReading(3_000_000_000))),
            "clock-sync" => (Icon::Satellite, Widget::Vector { cells: vec![1, 3, 1], own: Some(1) }),
            "ghost" => (Icon::Server, Widget::Timer(Some((Duration::secs(7), Duration::secs(10))))),
            "raft" => {
                let entry = |term, state| LogEntry { term, command: format!("x={term}"), state };
                (
                    Icon::Satellite,
                    Widget::Log(vec![entry(1, EntryState::Committed), entry(2, EntryState::Stored)]),
                )
            }
            "in-doubt" => (
                Icon::Station,
                Widget::Keys(vec![key(translated!("tile.yes"), 2), key(translated!("tile.yes"), 2), None]),
            ),
            "two-questions" => (Icon::Server, Widget::Keys(vec![key("x=1", 1), key("x=?", 2)])),
            id => return challenges::emblem(id),
        })
    }

    fn contents(&self) -> impl Iterator<Item = &'static str> + use<> {
        let line = CONTENTS.lines().find_map(|line| line.strip_prefix(self.id)?.strip_prefix('|'));
        self.contents.or(line).into_iter().flat_map(|line| line.split('|'))
    }
}
