//! Extracts the sandbox's *What can I write?* reference from the manual, so that the two cannot diverge.

use std::fs;

use crate::{TaskResult, shell};

/// Path of the sandbox reference in the built site.
pub const REFERENCE: &str = "reference.md";

/// The manual sections that make up the sandbox reference, in order, as (file, heading).
const SECTIONS: [(&str, &str); 4] = [
    ("docs/reference/sandbox.md", "## What you write"),
    ("docs/reference/sandbox.md", "## The header"),
    ("docs/reference/sandbox.md", "## Workloads"),
    ("docs/reference/exercises.md", "## The Rust subset"),
];

/// Assembles the sandbox reference as Markdown.
///
/// # Errors
/// Fails if a manual page cannot be read or lacks its section.
pub fn reference() -> TaskResult<String> {
    let mut all = String::new();
    for (path, heading) in SECTIONS {
        let manual = fs::read_to_string(shell::root().join(path))
            .map_err(|why| format!("cannot read {path}: {why}"))?;
        all += &section(&manual, heading).ok_or_else(|| {
            format!(
                "{path} has no section `{heading}`, which the page shows. See xtask/src/page/reference.rs."
            )
        })?;
    }
    Ok(without_links(&all))
}

/// Extracts the Markdown section from `heading` up to the next level-2 heading.
fn section(manual: &str, heading: &str) -> Option<String> {
    let mut lines = manual.lines().skip_while(|line| *line != heading);
    let first = format!("\n{}\n", lines.next()?);
    Some(lines.take_while(|line| !line.starts_with("## ")).fold(first, |text, line| text + line + "\n"))
}

/// Replaces Markdown links with their text, because the excerpt does not include their targets.
fn without_links(markdown: &str) -> String {
    let (mut plain, mut opened, mut is_code) = (String::new(), None, false);
    let mut letters = markdown.chars().peekable();
    while let Some(letter) = letters.next() {
        is_code ^= letter == '`';
        match (letter, opened) {
            ('[', _) if !is_code => opened = Some(plain.len()),
            (']', Some(bracket)) if !is_code && letters.peek() == Some(&'(') => {
                plain.remove(bracket);
                opened = None;
                letters.find(|letter| *letter == ')');
                continue;
            }
            _ => {}
        }
        plain.push(letter);
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_section_ends_at_the_next_heading_of_its_level() {
        let manual = "# A\n## B\none\n### C\ntwo\n## D\nthree\n";
        assert_eq!(section(manual, "## B").unwrap(), "\n## B\none\n### C\ntwo\n");
        assert_eq!(section(manual, "## C"), None);
    }

    #[test]
    fn links_are_replaced_by_their_text_outside_code() {
        let text = "a [`#[test]`](b.md#c), `f[0](x)` and [1] [d](#e)";
        assert_eq!(without_links(text), "a `#[test]`, `f[0](x)` and [1] d");
    }

    /// Checks that the manual's table of `net` members matches the definition of `Net`. The editor's
    /// autocompletion is built from that table.
    #[test]
    fn documented_net_members_match_the_source() {
        let reference = reference().unwrap();
        let rows = reference.lines().skip_while(|line| !line.starts_with("| `net` |")).skip(2);
        let cells = String::from_iter(rows.map_while(|row| row.split('|').nth(1)));
        let listed =
            Vec::from_iter(cells.split('`').skip(1).step_by(2).filter_map(|it| it.split(['(', ':']).next()));
        assert!(listed.contains(&"send") && listed.contains(&"me"), "{listed:?}");
        let net = fs::read_to_string(shell::root().join("src/exercises/net.txt")).unwrap();
        for name in &listed {
            assert!(
                net.contains(&format!(" {name}: ")) || net.contains(&format!("fn {name}")),
                "`Net` has no `{name}`"
            );
        }
        let methods = net.lines().skip_while(|line| *line != "impl Net {").take_while(|line| *line != "}");
        for name in methods.filter_map(|line| line.strip_prefix("    fn ")?.split(['(', '<']).next()) {
            assert!(listed.contains(&name), "the table of `net` in docs/reference/sandbox.md lacks `{name}`");
        }
    }
}
