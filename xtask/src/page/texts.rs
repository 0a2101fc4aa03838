//! Collects the text files that the page fetches at run time, from `www` and from the faults' module
//! documentation.

use std::fs;

use lightcone_pack::placeholders;
use lightcone_words::markup::escape;

use super::catalogue::{CATALOGUE, catalogue};
use super::files::Files;
use super::reference::{REFERENCE, reference};
use crate::{TaskResult, shell};

/// Path of the lesson that a new session opens.
pub const OPENING_LESSON: &str = "lessons/crossed-letters.md";

/// Path of the file with the page's UI strings.
pub const WORDS: &str = "words/en.txt";

/// Adds all text content, such as lessons, guides and UI strings, to the site.
///
/// # Errors
/// Fails if a source file cannot be read.
pub fn put_all(files: &mut Files) -> TaskResult {
    for text in [names("lessons")?, names("chapters")?, names("recaps")?, names("examples")?].concat() {
        files.put(&text, source(&text)?);
    }
    for place in placeholders::paths() {
        files.put(&place, placeholders::CONTENT.to_owned());
    }
    put_editions(files)?;
    for (id, text) in about_faults()? {
        files.put(&format!("faults/{id}.md"), text);
    }
    for text in
        ["course.txt", "glossary.md", "notation.md", "matrix.txt", "teach.md", "topics.txt", "icon.svg"]
    {
        files.put(text, source(text)?);
    }
    files.put(CATALOGUE, catalogue()?);
    super::guides::guides()?.into_iter().for_each(|(place, guide)| files.put(&place, guide));
    files.put(REFERENCE, reference()?);
    files.put(WORDS, without_comments(&source(WORDS)?));
    Ok(())
}

/// Adds the archived lessons to the site, so that old work can be graded.
fn put_editions(files: &mut Files) -> TaskResult {
    // Skip stray files, such as those left by a file manager.
    for release in names("editions")?.iter().filter(|name| !name.contains('.')) {
        for name in names(release)?.iter().filter(|name| name.ends_with(".md")) {
            files.put(name, source(name)?);
        }
    }
    Ok(())
}

/// Replaces placeholders such as `{front.title}` in `html` with the front page's strings and pictures.
///
/// # Errors
/// Fails if a source file cannot be read.
pub fn with_opening(html: &str) -> TaskResult<String> {
    let mut html = html.to_owned();
    for (name, text) in catalogue()?.lines().filter_map(|line| line.split_once(": ")) {
        html = html.replace(&format!("{{{name}}}"), &escape(text));
    }
    for picture in ["opening.svg", "opening-tall.svg"] {
        html = html.replace(&format!("{{{picture}}}"), &source(picture)?);
    }
    Ok(html)
}

/// Reads the text file `name` under `www`.
///
/// # Errors
/// Fails if the file cannot be read.
pub fn source(name: &str) -> TaskResult<String> {
    fs::read_to_string(shell::root().join("www").join(name))
        .map_err(|why| format!("cannot read www/{name}: {why}"))
}

/// Lists the entries of a folder under `www`, as paths relative to `www`.
fn names(folder: &str) -> TaskResult<Vec<String>> {
    let entries = lightcone_pack::files::list_folder(shell::root().join("www").join(folder))
        .map_err(|why| format!("cannot read www/{folder}: {why}"))?;
    Ok(entries.flatten().map(|entry| format!("{folder}/{}", entry.file_name().to_string_lossy())).collect())
}

/// Extracts the description of each fault from its module documentation, as (fault ID, Markdown).
fn about_faults() -> TaskResult<Vec<(String, String)>> {
    let cannot = |why| format!("cannot read src/faults: {why}");
    let mut found = Vec::new();
    for entry in lightcone_pack::files::list_folder(shell::root().join("src/faults")).map_err(cannot)? {
        let path = entry.map_err(cannot)?.path();
        let name = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".rs"));
        if let Some(name) = name.filter(|name| !["lib", "build"].contains(name)) {
            found.push((name.replace('_', "-"), sections(&fs::read_to_string(&path).map_err(cannot)?)));
        }
    }
    // Helper modules have no sections, and are not faults.
    found.retain(|(_, text)| !text.is_empty());
    Ok(found)
}

/// Extracts a Rust file's module documentation, starting at its first heading.
fn sections(rust: &str) -> String {
    let comment = rust.lines().map_while(|line| line.strip_prefix("//!"));
    let lines = comment.map(|line| line.trim_prefix(' '));
    lines.skip_while(|line| !line.starts_with("# ")).fold(String::new(), |text, line| text + line + "\n")
}

/// Removes comments and blank lines from a string file.
fn without_comments(words: &str) -> String {
    let entries = words.lines().filter(|line| !line.starts_with('#') && !line.trim().is_empty());
    entries.fold(String::new(), |text, line| text + line + "\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extracted_module_documentation_starts_at_the_first_heading() {
        let rust =
            "//! Loses packets.\n//!\n//! # What it does\n//!\n//! It *loses*.\n\nuse x;\n//! # Not this\n";
        assert_eq!(sections(rust), "# What it does\n\nIt *loses*.\n");
    }

    #[test]
    fn stripping_comments_preserves_spaces_in_strings() {
        assert_eq!(without_comments("# Note: x\n\na.b: No. #1 \n\nc:  and\n"), "a.b: No. #1 \nc:  and\n");
    }

    #[test]
    fn site_includes_the_text_files_that_are_fetched_at_run_time() {
        let mut files = Files::default();
        put_all(&mut files).expect("the sources are there");
        assert!(files.0.contains_key(WORDS) && files.0.contains_key(OPENING_LESSON));
        assert!(files.0.keys().any(|name| name.starts_with("faults/")));
        for (name, text) in files.0.iter().filter(|(name, _)| name.starts_with("faults/")) {
            assert!(text.starts_with(b"# What it does\n"), "{name} does not explain a fault");
        }
        assert!(!files.0.contains_key("faults/lib.md"));
        assert!(files.0.contains_key("editions/9f2a4489/fallacies.md"));
        assert!(files.0.contains_key("editions/60d23731/five-outcomes.md"));
        assert!(files.0.contains_key("examples/gossip.md"));
    }
}
