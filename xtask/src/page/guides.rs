//! Converts the manual for display in the page under `#teach/guide`, by adding heading IDs and rewriting
//! links to in-page routes.

use std::collections::BTreeMap;
use std::fs;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;

use crate::{Done, shell};

/// The manual pages listed on the *Teach* screen, in order. All pages that they link to are included in the
/// site too.
const LISTED: [&str; 14] = [
    "lessons",
    "lesson-reference",
    "teaching",
    "publishing",
    "play",
    "step",
    "lab",
    "draw",
    "practice",
    "grading",
    "challenges",
    "install",
    "languages",
    "sandbox",
];

/// The redirect table for manual sections that have moved.
const MOVED: &str = include_str!("moved_sections.txt");

/// Returns the converted manual pages and their index, keyed by path in the built site.
///
/// # Errors
/// Fails if a linked file cannot be read.
pub fn guides() -> Done<BTreeMap<String, String>> {
    let listed = LISTED.map(|name| format!("{name}.md"));
    let listed: Vec<String> =
        listed.into_iter().filter(|it| shell::root().join("docs").join(it).is_file()).collect();
    let (mut all, mut wanted) = (BTreeMap::new(), listed.clone());
    while let Some(path) = wanted.pop() {
        if all.contains_key(&place(&path)) {
            continue;
        }
        let text = String::from_utf8_lossy(&read(&path)?).into_owned();
        // Store pictures as Base64 text, which every package format can hold.
        for picture in text.lines().filter_map(picture) {
            all.insert(format!("guides/{picture}.txt"), BASE64_STANDARD.encode(read(picture)?));
        }
        let title = format!("# {}\n\n", path.trim_start_matches("../"));
        let guide = if !path.ends_with(".md") || path.starts_with("../examples/") {
            format!("{title}`````\n{text}`````\n")
        } else {
            (if text.starts_with("# ") { String::new() } else { title }) + &linked(&text, &path, &mut wanted)
        };
        all.insert(place(&path), guide);
    }
    let row = |path: &String| {
        let title = all[&place(path)].lines().next().unwrap_or_default().trim_start_matches("# ");
        format!("- [{title}](#teach/guide/{})\n", name(path))
    };
    let index = listed.iter().map(row).collect();
    all.insert("guides/index.md".to_owned(), index);
    all.insert("guides/moved.txt".to_owned(), MOVED.to_owned());
    Ok(all)
}

fn read(path: &str) -> Done<Vec<u8>> {
    fs::read(shell::root().join("docs").join(path))
        .map_err(|why| format!("cannot read docs/{path}, which the manual links to: {why}"))
}

/// Returns the image path if `line` is a Markdown WebP image.
fn picture(line: &str) -> Option<&str> {
    line.strip_prefix("![")?.split_once("](")?.1.strip_suffix(')').filter(|path| path.ends_with(".webp"))
}

/// Converts a file's path relative to `docs` into its name in guide URLs.
fn name(path: &str) -> String {
    slug(
        &path
            .trim_start_matches("../")
            .trim_start_matches("www/")
            .trim_end_matches(".md")
            .replace(['/', '.'], "-"),
    )
}

fn place(path: &str) -> String {
    format!("guides/{}.md", name(path))
}

/// Returns a GitHub-style anchor for a heading, restricted to the characters allowed in the page's routes.
fn slug(heading: &str) -> String {
    let letters = heading.trim().to_lowercase().replace(' ', "-");
    letters.chars().filter(|it| it.is_ascii_alphanumeric() || *it == '-').collect()
}

/// Adds heading IDs to a manual page and rewrites its links to in-page routes. Appends the linked files to
/// `wanted`.
fn linked(markdown: &str, own: &str, wanted: &mut Vec<String>) -> String {
    let (mut guide, mut fence) = (String::new(), 0);
    for line in markdown.lines() {
        let ticks = line.trim_start().chars().take_while(|it| *it == '`').count();
        let is_code = fence > 0 || ticks >= 3;
        if ticks >= 3.max(fence) {
            fence = if fence == 0 { ticks } else { 0 };
        }
        if is_code || picture(line).is_some() {
            guide += line;
        } else if line.starts_with("##") {
            guide += &format!("{line} {{#{}}}", slug(line.trim_start_matches('#')));
        } else {
            guide += &with_addresses(line, own, wanted);
        }
        guide.push('\n');
    }
    guide
}

fn with_addresses(line: &str, own: &str, wanted: &mut Vec<String>) -> String {
    let mut pieces = line.split("](");
    let mut done = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let is_code = done.matches('`').count() % 2 == 1;
        done += "](";
        let Some((target, rest)) = piece.split_once(')').filter(|it| !is_code && !it.0.contains("://"))
        else {
            done += piece;
            continue;
        };
        let (path, section) = target.split_once('#').unwrap_or((target, ""));
        let path = if path.is_empty() { own } else { path };
        wanted.push(path.to_owned());
        let address = format!("#teach/guide/{}/{}", name(path), slug(section));
        done += &format!("{}){rest}", address.trim_end_matches('/'));
    }
    done
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_and_links_are_rewritten_outside_code() {
        let code = "````\n```\n## A [b](c.md)\n```\n````\n`[d](#e)` [f](https://g.org/)\n";
        let mut wanted = Vec::new();
        assert_eq!(linked(code, "own.md", &mut wanted), code);
        assert_eq!(
            linked("## A `run`'s keys\n[a](#b), [`c`](../www/d.md)\n", "own.md", &mut wanted),
            "## A `run`'s keys {#a-runs-keys}\n[a](#teach/guide/own/b), [`c`](#teach/guide/d)\n"
        );
        assert_eq!(wanted, ["own.md", "../www/d.md"]);
    }

    #[test]
    fn site_includes_every_manual_page() {
        let all = guides().unwrap();
        for entry in fs::read_dir(shell::root().join("docs")).unwrap() {
            let file = entry.unwrap().file_name().into_string().unwrap();
            assert!(!file.ends_with(".md") || all.contains_key(&place(&file)), "no guide links to {file}");
        }
    }

    #[test]
    fn every_guide_link_targets_an_existing_heading() {
        let all = guides().unwrap();
        let teach = crate::page::texts::source("teach.md").unwrap();
        let links = all.values().chain([&teach]).flat_map(|text| text.split("](#teach/guide/").skip(1));
        let links: Vec<&str> = links.filter_map(|rest| rest.split(')').next()).collect();
        assert!(links.len() > 100, "{} links", links.len());
        let moved = MOVED.lines().skip(1).map(|line| line.split_once(' ').expect(line).1);
        for link in links.into_iter().chain(moved) {
            let (name, section) = link.split_once('/').unwrap_or((link, ""));
            let guide = all.get(&format!("guides/{name}.md")).unwrap_or_else(|| panic!("{link}"));
            assert!(section.is_empty() || guide.contains(&format!(" {{#{section}}}\n")), "{link}");
        }
    }
}
