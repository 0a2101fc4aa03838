//! Generates metadata for search engines and link previews: Open Graph tags, links to the lesson index, and
//! the sitemap.
//!
//! The release build creates a static page for each built-in lesson under [`FOLDER`]. [`update`] derives
//! everything else from the site's files.

use std::str::FromStr;

use lightcone_words::markup::escape;

use crate::files::{Files, short_hash};
use crate::{INDEX, LESSONS, PackResult};

/// The folder of static lesson pages. It contains `ID/index.html` and `ID/picture.png` for each lesson, the
/// lesson index `index.html`, and the front page's `picture.png`.
pub const FOLDER: &str = "learn/";

const PICTURE: &str = "picture.png";
const SITEMAP: &str = "sitemap.xml";

/// HTML comments that delimit generated content, so that a teacher's own tags or sitemap are left untouched.
const MARKS: [&str; 2] = ["<!-- previews -->\n", "<!-- /previews -->\n"];

/// The HTML tag that marks the lesson index page as generated, rather than written by a teacher. A generated
/// index has one lesson per line.
const LIST_MARK: &str = "<meta name=\"lightcone-lessons\">";

/// The text that opens the HTML link to the lesson index page. Not every site has that page, so the link is
/// hidden until [`update`] sets its URL.
const LIST_LINK: &str = "<a data-learn ";

/// The URL at which a site is hosted, with a trailing slash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BaseUrl(String);

impl FromStr for BaseUrl {
    type Err = String;

    fn from_str(text: &str) -> PackResult<Self> {
        let refused = |why: &str| {
            Err(format!("{why}; write the address of the site's folder, such as https://example.org/course/"))
        };
        let Some(rest) = ["https://", "http://"].iter().find_map(|scheme| text.strip_prefix(scheme)) else {
            return refused("the address does not begin with https:// or http://");
        };
        let is_plain = |it: char| it.is_ascii_alphanumeric() || "-._~!$&'()*+,;=:@/%".contains(it);
        match rest.chars().find(|it| !is_plain(*it)) {
            Some('?' | '#') => return refused("the address contains `?` or `#`"),
            Some(other) => return refused(&format!("the address contains {other:?}, which needs encoding")),
            None => {}
        }
        let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
        let (host, port) = authority.split_once(':').unwrap_or((authority, "80"));
        let is_host =
            !host.is_empty() && host.chars().all(|it| it.is_ascii_alphanumeric() || "-._".contains(it));
        if !is_host || port.parse::<u16>().is_err() {
            return refused(&format!("{authority:?} is not a valid host"));
        }
        if path.ends_with(".html") {
            return refused("the address names a file");
        }
        Ok(Self(format!("{}/", text.trim_end_matches('/'))))
    }
}

/// Removes the static pages of replaced or edited lessons, and regenerates the preview tags and index links
/// of all other pages.
///
/// With a `base` URL, the tags use absolute URLs and a sitemap is added. Without one, any previous base URL
/// is removed.
///
/// # Errors
/// Fails if a page is not UTF-8 or has no head.
pub fn update(site: &mut Files, base: Option<&BaseUrl>) -> PackResult {
    let ids = keep_current_pages(site);
    let has_list = keep_current_list(site, &ids);
    let mut folders = vec![String::new()];
    folders.extend(has_list.then(|| FOLDER.to_owned()));
    folders.extend(ids.iter().map(|id| format!("{FOLDER}{id}/")));
    for folder in &folders {
        let name = format!("{folder}{INDEX}");
        let to_list = has_list.then_some(if folder.is_empty() { FOLDER } else { "../" });
        let page = with_list_link(&without_tags(&site.text(&name)?), to_list);
        let (head, rest) =
            page.split_once("</head>").ok_or_else(|| format!("the site's {name} has no `</head>`"))?;
        let picture = if folder.is_empty() { format!("{FOLDER}{PICTURE}") } else { PICTURE.to_owned() };
        let picture = site.0.contains_key(&format!("{folder}{picture}")).then_some(picture);
        let address = base.map(|BaseUrl(base)| escape(base) + folder);
        let mut tags = tags(head, address.as_deref(), picture.as_deref(), folder.is_empty());
        if folder.is_empty() && !ids.is_empty() {
            // *Share* reads this list, so that it never requests a missing page.
            tags += &format!("<meta name=\"lightcone-learn\" content=\"{}\">\n", escape(&ids.join(" ")));
        }
        if folder.is_empty() && has_list {
            // The app reads this tag, because it replaces the body that contains the original link.
            tags += &format!("<link rel=\"index\" href=\"{FOLDER}\">\n");
        }
        site.put(&name, format!("{head}{}{tags}{}</head>{rest}", MARKS[0], MARKS[1]));
    }
    match base {
        Some(base) => site.put(SITEMAP, sitemap(base, &folders)),
        None if site.text(SITEMAP).is_ok_and(|it| it.contains(MARKS[0])) => drop(site.0.remove(SITEMAP)),
        None => {}
    }
    Ok(())
}

/// Removes the static pages whose source lesson has changed since they were generated. Returns the IDs of the
/// remaining generated pages.
fn keep_current_pages(site: &mut Files) -> Vec<String> {
    let id = |name: &String| Some(name.strip_circumfix(FOLDER, INDEX)?.strip_suffix('/')?.to_owned());
    let mut ids = Vec::from_iter(site.0.keys().filter_map(id));
    ids.retain(|id| {
        let folder = format!("{FOLDER}{id}/");
        let page = site.text(&format!("{folder}{INDEX}")).unwrap_or_default();
        // A page without the hash is a teacher's own.
        let Some(hash) = meta(&page, "lightcone-lesson") else { return false };
        // A puzzle's page names the lesson that contains the puzzle.
        let lesson = meta(&page, "lightcone-part-of").unwrap_or(id);
        // The glossary's page names its source file.
        let source =
            meta(&page, "lightcone-source").map_or_else(|| format!("{LESSONS}{lesson}.md"), str::to_owned);
        let is_current = site.0.get(&source).is_some_and(|it| short_hash(it) == hash);
        if !is_current {
            site.0.retain(|name, _| !name.starts_with(&folder));
        }
        is_current
    });
    ids
}

/// Removes the lessons that are not in `ids` from the generated index page. Deletes the page if `ids` is
/// empty. Returns whether the site still has a generated index.
fn keep_current_list(site: &mut Files, ids: &[String]) -> bool {
    let name = format!("{FOLDER}{INDEX}");
    let Some(list) = site.text(&name).ok().filter(|it| it.contains(LIST_MARK)) else { return false };
    if ids.is_empty() {
        site.0.remove(&name);
        return false;
    }
    let is_kept = |line: &&str| {
        between(line, "<li class=\"learn-entry\"><a href=\"", "/\"")
            .is_none_or(|id| ids.iter().any(|it| it == id))
    };
    site.put(&name, list.split_inclusive('\n').filter(is_kept).collect());
    true
}

/// Points the lesson index link in `page` at `address`, or hides the link if `address` is `None`.
fn with_list_link(page: &str, address: Option<&str>) -> String {
    let Some(old) = between(page, LIST_LINK, ">") else { return page.to_owned() };
    let new = address.map_or_else(|| "hidden".to_owned(), |address| format!("href=\"{address}\""));
    page.replace(&format!("{LIST_LINK}{old}>"), &format!("{LIST_LINK}{new}>"))
}

/// Builds a page's link preview (Open Graph) tags from the title and description in `head`. `address` is the
/// page's URL, already escaped. `picture` is the path of the preview image, relative to that URL.
fn tags(head: &str, address: Option<&str>, picture: Option<&str>, is_front: bool) -> String {
    let title = between(head, "<title>", "</title>").unwrap_or_default();
    let image = picture.map(|picture| format!("{}{picture}", address.unwrap_or_default()));
    let properties = [
        ("type", Some("website")),
        ("title", Some(title)),
        ("description", meta(head, "description")),
        // Previews link to `og:url`, which on the front page would drop the step or assignment from a shared
        // link.
        ("url", address.filter(|_| !is_front)),
        ("image", image.as_deref()),
        ("image:width", picture.and(Some("1200"))),
        ("image:height", picture.and(Some("630"))),
    ];
    let property = |(name, content): (&str, Option<&str>)| {
        Some(format!("<meta property=\"og:{name}\" content=\"{}\">\n", content?))
    };
    let card = picture.map(|_| "<meta name=\"twitter:card\" content=\"summary_large_image\">\n".to_owned());
    let canonical = address.map(|address| format!("<link rel=\"canonical\" href=\"{address}\">\n"));
    properties.into_iter().filter_map(property).chain(card).chain(canonical).collect()
}

fn sitemap(BaseUrl(base): &BaseUrl, folders: &[String]) -> String {
    let entry = |folder: &String| format!("<url><loc>{}</loc></url>\n", escape(&format!("{base}{folder}")));
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{}\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{}</urlset>\n",
        MARKS[0],
        folders.iter().map(entry).collect::<String>()
    )
}

fn without_tags(page: &str) -> String {
    // An editor may have changed the line endings.
    let [start, end] = MARKS.map(str::trim_end);
    let parts = page.split_once(start).and_then(|(before, rest)| Some((before, rest.split_once(end)?.1)));
    parts.map_or_else(|| page.to_owned(), |(before, after)| format!("{before}{}", after.trim_start()))
}

/// Returns the `content` attribute of the `meta` element called `name`, without unescaping it.
fn meta<'t>(html: &'t str, name: &str) -> Option<&'t str> {
    between(html, &format!("<meta name=\"{name}\" content=\""), "\"")
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}
