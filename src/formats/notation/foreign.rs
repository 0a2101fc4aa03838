//! Error advice for PlantUML and Mermaid syntax in a figure's source. Whole diagrams are translated by
//! [`super::sequence`].

use super::{LineError, MERMAID, Mistake, mermaid_line};

/// Groups of PlantUML and Mermaid keywords, each with advice on what to write instead.
const KEYWORDS: [(&str, &str); 5] = [
    (
        "participant actor boundary control entity database collections queue",
        "list all lanes on one line, as in `lanes a, b`",
    ),
    ("activate deactivate", "write `a begins work` and `a ends work`"),
    ("note hnote rnote", "write `a: text`"),
    ("alt else opt loop par break critical group rect end", "a figure shows one run, so leave the line out"),
    ("autonumber skinparam hide box newpage", "leave the line out"),
];

/// Replaces an error's message with more specific advice if `line` looks like PlantUML or Mermaid.
pub(super) fn advise(line: &str, (column, says): LineError) -> LineError {
    let statement = line.split(':').next().unwrap_or_default();
    let mut words = statement.split_whitespace();
    let first = words.next().unwrap_or_default().to_lowercase();
    // A lane may have the same name as a keyword.
    let is_lane = statement.contains(['>', '→', '[', '@', '<'])
        || statement.contains(" -x")
        || words.next().map_or(statement.len() < line.len(), super::line::is_verb);
    let keyword = KEYWORDS.iter().find(|(words, _)| !is_lane && words.split(' ').any(|word| word == first));
    let says = match keyword {
        Some((_, advice)) => format!("`{first}` is a PlantUML or Mermaid keyword; {advice}"),
        None if statement.contains(">(") => {
            "this is how PlantUML and Mermaid delay a message; write `a -> b +2: hello` for one that \
             takes two lines"
                .to_owned()
        }
        None if statement.contains("<-") || statement.contains('←') => {
            "an arrow can only point to the right; write the sender first, as in `a -> b`".to_owned()
        }
        None => says,
    };
    (column, says)
}

/// Returns an error if `text` is a Mermaid or PlantUML diagram rather than the figure notation. This one
/// error is reported instead of the parse errors of the individual lines.
pub(super) fn whole_diagram(text: &str) -> Option<Mistake> {
    let plantuml = || (1..).zip(text.lines()).find(|(_, line)| line.trim_start().starts_with("@startuml"));
    let (line, says) = match mermaid_line(text) {
        Some(line) => (line, MERMAID.to_owned()),
        None => (plantuml()?.0, MERMAID.replace("Mermaid", "PlantUML")),
    };
    Some(Mistake { line, column: 1, says })
}
