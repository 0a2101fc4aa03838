//! Converts the manual for display in the page under `#teach/guide`, by adding heading IDs and rewriting
//! links to in-page routes.

use std::collections::BTreeMap;
use std::fs;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;

use crate::{TaskResult, shell};

/// The manual pages listed on the *Teach* screen, in order. All pages that they link to are included in the
/// site too.
const LISTED: [&str; 14] = [
    "docs/guide/getting-started.md",
    "docs/guide/concepts.md",
    "docs/guide/switches.md",
    "docs/guide/algorithms.md",
    "docs/guide/screens.md",
    "docs/guide/running-a-diagram.md",
    "docs/guide/courses.md",
    "docs/guide/embedding.md",
    "docs/guide/grading.md",
    "docs/guide/lessons.md",
    "docs/guide/protocols.md",
    "docs/guide/library.md",
    "docs/reference/lesson-format.md",
    "docs/README.md",
];

/// Overrides for the URL names of manual pages, as (path, name). A page normally uses its file name. It needs
/// an override if that name is taken, or if an earlier release used another one.
const ADDRESS_NAMES: [(&str, &str); 3] = [
    ("docs/README.md", "manual"),
    ("docs/guide/grading.md", "grading-guide"),
    ("docs/reference/lesson-format.md", "lesson-reference"),
];

/// The manual's table of contents.
const CONTENTS: &str = "docs/README.md";

/// The redirect table for manual sections that have moved.
const MOVED: &str = include_str!("moved_sections.txt");

/// Returns the converted manual pages and their index, keyed by path in the built site.
///
/// # Errors
/// Fails if a linked file cannot be read.
pub fn guides() -> TaskResult<BTreeMap<String, String>> {
    build(&LISTED)
}

/// Converts the `listed` manual pages, and every file that they link to, for display in the app. Paths are
/// relative to the repository.
fn build(listed: &[&str]) -> TaskResult<BTreeMap<String, String>> {
    let (mut all, mut sources) = (BTreeMap::new(), BTreeMap::new());
    let mut wanted = Vec::from_iter(listed.iter().map(|&path| path.to_owned()));
    while let Some(path) = wanted.pop() {
        match sources.insert(name(&path), path.clone()) {
            Some(other) if other == path => continue,
            Some(other) => {
                return Err(format!("{path} and {other} have the same address; add one to ADDRESS_NAMES"));
            }
            None => {}
        }
        let text = String::from_utf8_lossy_owned(read(&path)?);
        // Store pictures as Base64 text, which every package format can hold.
        for picture in text.lines().filter_map(picture) {
            let bytes = read(&resolve(&path, picture))?;
            all.insert(format!("guides/pictures/{}.txt", file_name(picture)), BASE64_STANDARD.encode(bytes));
        }
        let title = format!("# {path}\n\n");
        let guide = if !path.ends_with(".md") || path.starts_with("examples/") {
            format!("{title}`````\n{text}`````\n")
        } else {
            (if text.starts_with("# ") { String::new() } else { title }) + &linked(&text, &path, &mut wanted)
        };
        all.insert(output_path(&path), guide);
    }
    let row = |path: &&str| {
        let title = all[&output_path(path)].lines().next().unwrap_or_default().trim_start_matches("# ");
        format!("- [{title}](#teach/guide/{})\n", name(path))
    };
    let index = listed.iter().map(row).collect();
    all.insert("guides/index.md".to_owned(), index);
    if let Some(pages) = all.get(&output_path(CONTENTS)).map(|contents| page_list(contents)) {
        all.insert("guides/pages.md".to_owned(), pages);
    }
    all.insert("guides/moved.txt".to_owned(), MOVED.to_owned());
    Ok(all)
}

/// Reduces the converted table of contents to its headings, and to the link that starts each table row.
fn page_list(contents: &str) -> String {
    let entry = |line: &str| {
        if line.starts_with("##") {
            Some(format!("\n{}\n\n", line.split_once(" {#")?.0))
        } else {
            Some(format!("- [{}\n", line.strip_prefix("| [")?.split_once(" |")?.0))
        }
    };
    contents.lines().filter_map(entry).collect()
}

fn read(path: &str) -> TaskResult<Vec<u8>> {
    fs::read(shell::root().join(path))
        .map_err(|why| format!("cannot read {path}, which the manual needs: {why}"))
}

/// Resolves a relative `link` in the file `from` to a path in the repository.
fn resolve(from: &str, link: &str) -> String {
    let mut parts = Vec::from_iter(from.split('/'));
    parts.pop();
    for part in link.split('/') {
        if part == ".." && parts.last().is_some_and(|last| *last != "..") {
            parts.pop();
        } else if part != "." {
            parts.push(part);
        }
    }
    parts.join("/")
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// Returns the image path if `line` is a Markdown WebP image.
fn picture(line: &str) -> Option<&str> {
    line.strip_prefix("![")?.split_once("](")?.1.strip_suffix(')').filter(|path| path.ends_with(".webp"))
}

/// Returns the name that identifies a manual page in URLs. It omits the page's folder within the manual, so
/// moving a page breaks no link.
fn name(path: &str) -> String {
    if let Some(&(_, name)) = ADDRESS_NAMES.iter().find(|(file, _)| *file == path) {
        return name.to_owned();
    }
    let short = if path.starts_with("docs/") { file_name(path) } else { path.trim_start_matches("www/") };
    slug(&short.trim_end_matches(".md").replace(['/', '.'], "-"))
}

fn output_path(path: &str) -> String {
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
        if is_code {
            guide += line;
        } else if let Some(path) = picture(line) {
            guide += &line.replace(path, &format!("pictures/{}", file_name(path)));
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
        let path = if path.is_empty() { own.to_owned() } else { resolve(own, path) };
        let address = format!("#teach/guide/{}/{}", name(&path), slug(section));
        wanted.push(path);
        done += &format!("{}){rest}", address.trim_end_matches('/'));
    }
    done
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_and_links_are_rewritten_except_inside_code() {
        let code = "````\n```\n## A [b](c.md)\n```\n````\n`[d](#e)` [f](https://g.org/)\n";
        let mut wanted = Vec::new();
        assert_eq!(linked(code, "docs/own.md", &mut wanted), code);
        assert_eq!(
            linked("## A `run`'s keys\n[a](#b), [`c`](../www/d.md)\n", "docs/own.md", &mut wanted),
            "## A `run`'s keys {#a-runs-keys}\n[a](#teach/guide/own/b), [`c`](#teach/guide/d)\n"
        );
        assert_eq!(wanted, ["docs/own.md", "www/d.md"]);
    }

    #[test]
    fn site_includes_every_manual_page() {
        let all = guides().unwrap();
        for folder in ["docs", "docs/guide", "docs/reference", "docs/development"] {
            for entry in lightcone_pack::files::list_folder(shell::root().join(folder)).unwrap() {
                let file = format!("{folder}/{}", entry.unwrap().file_name().display());
                assert!(
                    !file.ends_with(".md") || all.contains_key(&output_path(&file)),
                    "no guide links to {file}"
                );
                let link = format!("(#teach/guide/{})", name(&file));
                assert!(
                    !file.ends_with(".md") || file == CONTENTS || all["guides/pages.md"].contains(&link),
                    "{CONTENTS} does not list {file}"
                );
                assert!(folder != "docs/guide" || LISTED.contains(&file.as_str()), "{file} is not listed");
            }
        }
    }

    #[test]
    fn a_missing_guide_fails_the_build() {
        let error = build(&["docs/guide/missing.md"]).unwrap_err();
        assert!(error.starts_with("cannot read docs/guide/missing.md"), "{error}");
    }

    #[test]
    fn two_guides_with_the_same_url_fail_the_build() {
        let error = build(&["docs/guide/cli.md", "docs/reference/cli.md"]).unwrap_err();
        assert!(error.contains("have the same address"), "{error}");
    }

    #[test]
    fn image_links_in_guides_match_the_paths_of_the_bundled_images() {
        let all = guides().unwrap();
        assert!(all["guides/lab.md"].contains("](pictures/lab.webp)\n"));
        assert!(all.contains_key("guides/pictures/lab.webp.txt"));
    }

    #[test]
    fn guide_urls_from_previous_releases_still_resolve() {
        let all = guides().unwrap();
        let moved = BTreeMap::from_iter(MOVED.lines().skip(1).filter_map(|line| line.split_once(' ')));
        let mut broken = Vec::new();
        for line in include_str!("released_guides.txt").lines().skip(1) {
            let (name, sections) = line.split_once(' ').unwrap_or((line, ""));
            // The page follows a redirect only after it has loaded the guide of the old address.
            broken.extend((!exists(&all, name)).then(|| name.to_owned()));
            let addresses = sections.split_whitespace().map(|section| format!("{name}/{section}"));
            broken.extend(
                addresses.filter(|old| !exists(&all, moved.get(old.as_str()).unwrap_or(&old.as_str()))),
            );
        }
        assert!(broken.is_empty(), "restore these, or redirect them in moved_sections.txt: {broken:?}");
    }

    /// Returns whether `address`, a guide's name with an optional `/section`, exists in the built guides.
    fn exists(all: &BTreeMap<String, String>, address: &str) -> bool {
        let (name, section) = address.split_once('/').unwrap_or((address, ""));
        all.get(&format!("guides/{name}.md"))
            .is_some_and(|guide| section.is_empty() || guide.contains(&format!(" {{#{section}}}\n")))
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
            assert!(exists(&all, link), "{link}");
        }
    }
}
