//! Turns a built site, and optionally a teacher's course, into one HTML file, a SCORM package or a zip.
//!
//! `cargo xtask dist`, `lightcone pack` and the page's worker `packer` all call [`pack`]. It needs no tool: the site's build has
//! put the bundled scripts and the SCORM launch page into the site's [`kit::FILE`].

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

pub mod archive;
pub mod files;
pub mod html;
pub mod kit;
pub mod placeholders;
pub mod previews;
mod scorm;
mod single;
#[cfg(test)]
mod tests;

use files::Files;
use kit::Kit;
use previews::BaseUrl;

/// A result, or one sentence on what went wrong and what to do about it.
type Done<T = ()> = Result<T, String>;

const INDEX: &str = "index.html";
const LIST: &str = "course.txt";
const LESSONS: &str = "lessons/";

/// Makes `www/start.js` open the course map in place of the front page.
const OPENS_ON_MAP: &str = "<meta name=\"lightcone-course\">";

/// A kind of download.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// One HTML file that opens without a server.
    Html,
    /// A SCORM 1.2 package.
    Scorm,
    /// The site's folder, for a web server.
    Zip,
}

/// A teacher's course. The caller has read and checked it.
#[derive(Clone, Debug, Default)]
pub struct Course {
    /// Its title, as plain text.
    pub title: String,
    /// The text of its `course.txt`, which names lessons by their ids.
    pub list: String,
    /// The id and text of each lesson that is not built in, or that replaces a built-in one.
    pub lessons: Vec<(String, String)>,
}

/// The content of a download. Equal inputs give equal bytes.
///
/// `modified` dates a zip's files, in Unix time. Web servers derive their cache validators from it, so a later zip needs a later one.
/// `base` is the address at which a [`Format::Zip`] will be hosted. Only that format has the pages of [`previews`].
///
/// # Errors
/// When `site` is no complete built site, a lesson's id is none, or the site was built without what the format needs.
pub fn pack(
    mut site: Files,
    course: Option<&Course>,
    format: Format,
    modified: u32,
    base: Option<&BaseUrl>,
) -> Done<Vec<u8>> {
    let mut kit = Kit::read(&site)?;
    // A server would send the compressed copy of a text in place of its edit.
    let is_code = |name: &str| [".wasm", ".js", ".css"].iter().any(|end| name.ends_with(end));
    let is_wanted_copy = |original| format == Format::Zip && is_code(original);
    let copies = site.0.keys().filter(|name| original(name).is_some_and(|it| !is_wanted_copy(it)));
    for copy in copies.cloned().collect::<Vec<_>>() {
        site.0.remove(&copy);
    }
    let is_hosted = format == Format::Zip;
    site.0.retain(|name, _| is_hosted || !name.starts_with(previews::FOLDER));
    // The list gains added files such as translations. Added lessons stay out, so that no later course inherits them.
    let is_listed = |name: &String| !name.starts_with(LESSONS) || kit.files.contains(name);
    let listed = site.0.keys().filter(|name| original(name).is_none() && is_listed(name));
    kit.files = listed.cloned().collect();
    if let Some(course) = course {
        add(&mut site, &mut kit, course)?;
    }
    previews::update(&mut site, base.filter(|_| is_hosted))?;
    kit.files.retain(|name| site.0.contains_key(name));
    site.put(kit::FILE, kit.write());
    match format {
        Format::Html => single::html(&site, &kit).map(String::into_bytes),
        Format::Scorm => archive::dated_zip(
            &scorm::package(site, &kit, course.map(|it| it.title.as_str()))?,
            &[],
            modified,
        ),
        Format::Zip => archive::dated_zip(&site, &[], modified),
    }
}

/// Makes `course` the site's course. Built-in lessons stay, since lessons link to each other.
fn add(site: &mut Files, kit: &mut Kit, course: &Course) -> Done {
    // A translated list would replace the new one.
    kit.files.retain(|name| !name.ends_with(&format!("/{LIST}")));
    site.0.retain(|name, _| kit.files.iter().any(|kept| kept == original(name).unwrap_or(name)));
    // A lesson of an earlier course may have replaced one.
    for place in placeholders::places().filter(|place| kit.files.contains(place)) {
        site.put(&place, placeholders::CONTENT.to_owned());
    }
    for (id, text) in &course.lessons {
        if id.is_empty() || !id.chars().all(|it| it.is_alphanumeric() || it == '-') {
            return Err(format!("{id:?} is not a valid lesson id; use letters, digits and hyphens"));
        }
        site.put(&format!("{LESSONS}{id}.md"), text.clone());
    }
    site.put(LIST, course.list.clone());
    let page = html::with_title(&site.text(INDEX)?, &course.title).replace(&format!("\n{OPENS_ON_MAP}"), "");
    site.put(INDEX, html::put_into_head(&page, OPENS_ON_MAP).ok_or("the site's index.html has no `<head>`")?);
    Ok(())
}

/// The name of the file that `name` is a compressed copy of.
fn original(name: &str) -> Option<&str> {
    name.strip_suffix(".br").or_else(|| name.strip_suffix(".gz"))
}
