//! The runs offered in free play, each with a goal and a description of its rules.

use lightcone_course::protocols::{self, Heading};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_words::english;

use crate::logic::queries::cast;

/// A run offered in free play, with its goal and rules in English.
pub struct Listed {
    /// The ID of the scene to run.
    pub scene: &'static str,
    /// The ID of the claim that the player has to violate.
    pub claim: &'static str,
    /// The task description shown to the player.
    pub goal: &'static str,
    /// The short headline drawn when the goal is reached.
    pub reached: &'static str,
    /// The sentence shown when the goal is reached.
    pub ending: &'static str,
    /// Whether reaching the goal is a failure of the protocol.
    pub is_harm: bool,
    /// Sentences that describe how the nodes behave.
    pub rules: &'static [&'static str],
}

/// The runs offered in free play, easiest first and the sandbox's program last. A test wins each of them.
pub static LISTED: [Listed; 6] = [
    Listed {
        scene: "thruster",
        claim: "burns-once",
        goal: english!("free.thruster.goal"),
        reached: english!("free.thruster.reached"),
        ending: english!("free.thruster.ending"),
        is_harm: true,
        rules: &[
            english!("free.thruster.rule-1"),
            english!("free.thruster.rule-2"),
            english!("free.thruster.rule-3"),
        ],
    },
    Listed {
        scene: "answer-first",
        claim: "causes-first",
        goal: english!("free.answer-first.goal"),
        reached: english!("free.answer-first.reached"),
        ending: english!("free.answer-first.ending"),
        is_harm: true,
        rules: &[
            english!("free.answer-first.rule-1"),
            english!("free.answer-first.rule-2"),
            english!("free.answer-first.rule-3"),
        ],
    },
    Listed {
        scene: "two-generals",
        claim: "both-or-neither",
        goal: english!("free.two-generals.goal"),
        reached: english!("free.two-generals.reached"),
        ending: english!("free.two-generals.ending"),
        is_harm: true,
        rules: &[english!("free.two-generals.rule-1"), english!("free.two-generals.rule-2")],
    },
    Listed {
        scene: "raft",
        claim: "stable-leader",
        goal: english!("free.raft.goal"),
        reached: english!("free.raft.reached"),
        ending: english!("free.raft.ending"),
        is_harm: false,
        rules: &[english!("free.raft.rule-1"), english!("free.raft.rule-2"), english!("free.raft.rule-3")],
    },
    Listed {
        scene: "ghost",
        claim: "one-writes",
        goal: english!("free.ghost.goal"),
        reached: english!("free.ghost.reached"),
        ending: english!("free.ghost.ending"),
        is_harm: true,
        rules: &[
            english!("free.ghost.rule-1"),
            english!("free.ghost.rule-2"),
            english!("free.ghost.rule-3"),
            english!("free.ghost.rule-4"),
        ],
    },
    Listed {
        scene: "sandbox",
        claim: "always",
        goal: english!("free.sandbox.goal"),
        // The program's failed assertion provides these texts.
        reached: "",
        ending: "",
        is_harm: true,
        rules: &[english!("free.sandbox.rule-1"), english!("free.sandbox.rule-2")],
    },
];

/// Returns the entry of `LISTED` for the scene of `run`. Returns `None` if the program or the scene's
/// parameters have been changed.
pub fn listed(run: &RunSpec) -> Option<&'static Listed> {
    let is_changed = run.settings().dials.keys().any(|name| name.split('.').next() == Some(run.scene.id))
        || run.program().is_some_and(|text| text != sandbox::DEFAULT);
    LISTED.iter().find(|listed| listed.scene == run.scene.id && !is_changed)
}

/// Returns the Lab's protocol whose program `run` has, if any. Stored addresses hold such programs, followed by
/// comments that describe the nodes' cards.
pub fn protocol_of(run: &RunSpec) -> Option<&'static Heading> {
    let text = cast::strip(run.program()?);
    protocols::headings().iter().find(|heading| heading.has_program(&text))
}
