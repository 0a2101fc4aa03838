//! A teacher's task, and the lesson text that states it.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_course::protocols::rules::Safeguard;
use lightcone_course::protocols::task::{FaultKind, Objective};
use lightcone_course::protocols::{Property, Protocol};
use lightcone_engine::sim::{Codec, Tape};
use lightcone_words::{say, translate};

use super::{STEP, code, struck, texts};

/// Everything that a student is told about a task. It holds no solution.
#[derive(Clone, Debug)]
pub struct TaskSpec {
    pub(super) protocol: Arc<Protocol>,
    /// The version of the protocol's healthy start.
    pub(super) version: u32,
    pub(super) property: Property,
    pub(super) objective: Objective,
    /// The given run's differences from the healthy start, each as `NAME = VALUE`.
    pub(super) settings: Vec<String>,
    /// Whether the student may change the protocol's settings.
    pub(super) is_unlocked: bool,
    /// Whether the student may use every command and timeout in the nodes' menus.
    pub(super) has_menus: bool,
    /// Whether only a failure that the struck rules cause counts.
    pub(super) needs_strike: bool,
    /// The actions of the given run.
    pub(super) given: Tape,
    /// The kinds of fault that the student may add.
    pub kinds: Vec<FaultKind>,
    /// The greatest number of faults that a solution may have.
    pub target: u8,
}

impl TaskSpec {
    /// Returns the task's ID, or `None` if the task does not fit in one.
    pub fn id(&self) -> Option<String> {
        code::write(self)
    }

    /// Returns the [packed](texts) text of the task's algorithm, if it has one.
    pub fn packed_text(&self) -> Option<String> {
        Some(texts::pack(&texts::stored(&self.protocol)?))
    }

    /// Returns the goal in a few words, such as "Violate Linearizability", with the rules that are struck out.
    pub fn goal(&self) -> String {
        struck::goal_without(&self.bare_goal(), &struck::by_settings(&self.protocol, &self.settings))
    }

    /// Returns the struck rules that the lesson names and locks. A task in format 1 has none, because released links
    /// must keep their lessons.
    fn stated_rules(&self) -> Vec<Safeguard> {
        if code::format(self) == code::LISTED_SETTINGS {
            return Vec::new();
        }
        struck::by_settings(&self.protocol, &self.settings)
    }

    fn bare_goal(&self) -> String {
        let name = self.property.name.clone();
        match self.objective {
            Objective::Violate => say!("set-task.violate", name),
            Objective::Block => say!("set-task.block", name),
            Objective::Restore => say!("set-task.restore", name),
        }
    }

    /// Returns a name for the task's lesson file. Its stem becomes the lesson's ID, so different tasks get different names.
    pub fn file_name(&self) -> String {
        let blocks = self.run_block() + self.protocol.run.spec.algorithm_text().unwrap_or_default();
        format!("{}-task-{}.md", self.protocol.heading.id, code::checksum(&blocks))
    }

    /// Returns the task as a lesson. A `question` that is not empty replaces the step's standard heading.
    pub fn lesson_text(&self, question: &str) -> String {
        let rules = self.stated_rules();
        let goal = struck::goal_without(&self.bare_goal(), &rules);
        let title = say!("set-task.lesson-title", protocol = translate(&self.protocol.title), goal);
        let mut text = say!("set-task.property", name = self.property.name, says = self.property.says);
        if let Some(sentence) = struck::sentence(&rules) {
            text.extend(["\n\n", &sentence]);
        }
        let (title, goal) = match self.protocol.run.spec.algorithm_text() {
            // Its names and comments are the teacher's text, and not Markdown.
            Some(source) => {
                let longest = source.split(|it| it != '`').map(str::len).max().unwrap_or(0);
                let fence = "`".repeat(longest.max(2) + 1);
                text = format!("{}\n\n{fence}algo\n{}\n{fence}", escaped(&text), source.trim_end());
                (as_markdown(&title), as_markdown(&goal))
            }
            None => (title, goal),
        };
        let heading = if question.is_empty() { goal } else { as_markdown(question) };
        lesson(&title, &heading, &text, &self.run_block())
    }

    fn run_block(&self) -> String {
        let verdict = match self.objective {
            Objective::Violate => "breaks",
            Objective::Block => "is blocked",
            Objective::Restore => "holds",
        };
        let mut lines = vec![format!("protocol: {} version {}", self.protocol.heading.id, self.version)];
        lines.extend(self.settings.iter().map(|setting| format!("set: {setting}")));
        if !self.given.actions().is_empty() {
            lines.push(format!("recorded: {}", URL_SAFE_NO_PAD.encode(self.given_bytes())));
        }
        if self.is_unlocked {
            let mut names = Vec::from_iter(self.protocol.settings.iter().map(|it| it.name));
            let rules = self.stated_rules();
            names.retain(|name| {
                !self.protocol.locked_settings.contains(name) && !struck::locks(&self.protocol, &rules, name)
            });
            if !names.is_empty() {
                lines.push(format!("controls: {}", names.join(", ")));
            }
        }
        lines.push(format!("shows: {} {verdict}", self.property.id));
        lines.extend(self.needs_strike.then(|| "cause: strike".to_owned()));
        lines.extend(self.has_menus.then(|| "commands: all".to_owned()));
        let kinds = Vec::from_iter(self.kinds.iter().map(|kind| kind.id())).join(", ");
        lines.push(match self.target {
            1.. if !kinds.is_empty() => format!("faults: at most {} of {kinds}", self.target),
            _ => "faults: none".to_owned(),
        });
        lines.join("\n")
    }

    /// Serialises the given actions. The result is empty if there are none.
    pub(super) fn given_bytes(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        if !self.given.actions().is_empty() {
            Codec::Compact.encode(&self.given.actions(), &mut bytes);
        }
        bytes
    }
}

/// Returns the text of a lesson whose only step has the `run` block with these `lines`.
pub(super) fn lesson(title: &str, heading: &str, text: &str, lines: &str) -> String {
    format!("# {title}\n\n## {heading} {{#{STEP}}}\n\n{text}\n\n```run\n{lines}\n```\n")
}

/// Escapes a line of plain text. Braces become parentheses, because a lesson would read them as a measure or an ID.
fn as_markdown(text: &str) -> String {
    escaped(&text.replace('{', "(").replace('}', ")"))
}

fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if "\\`*_[]<>&#~$".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}
