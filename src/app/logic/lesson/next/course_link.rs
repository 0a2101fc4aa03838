//! Reads a teacher's course from the query of a link. `www/maker.js` writes these links.

use lightcone_course::lesson::Problem;
use lightcone_course::lesson::syllabus::{List, ModuleMarker};
use lightcone_words::controls::printable;
use lightcone_words::say;

use crate::logic::address::route::decoded;
use crate::logic::hand_in::derived_lessons;

/// The default title of a course whose link specifies none.
const UNTITLED: &str = "Lightcone";

/// Parses a lesson list from a URL query such as `?title=Week+3&module=2,time&part=Time&lessons=ntp,ghost`.
/// An invalid module marker and lessons that are not built in are reported as problems. Returns `None` if
/// the query describes no course.
pub fn parse(query: &str) -> Option<List> {
    let (mut text, mut marker) = (String::new(), None);
    for (key, value) in query.split(['?', '&']).filter_map(|pair| pair.split_once('=')) {
        let value = decoded(&value.replace('+', " "));
        let value = printable(&value);
        match key {
            "title" => text.extend(["title:", &value, "\n"]),
            "module" if marker.is_none() => marker = Some(ModuleMarker::parse(&value)),
            "part" => text.extend(["[", &value, "]\n"]),
            "lessons" => text.extend([&value.replace(',', "\n"), "\n"]),
            _ => {}
        }
    }
    let mut list = List::parse(&text);
    let mut problems = Vec::new();
    list.entries.retain(|entry| {
        let is_built_in = derived_lessons::is_built_in(entry.id);
        problems.extend((!is_built_in).then(|| say!("own.not-built-in", id = entry.id)));
        is_built_in
    });
    match (marker, list.entries.is_empty()) {
        (Some(Ok(marker)), false) => list.module = Some(marker),
        (Some(Ok(_)), true) => problems.push(say!("own.link-cut").to_owned()),
        (Some(Err(why)), false) => problems.push(say!("own.bad-module", why)),
        // A learning platform may add a `module` parameter of its own to the site's address.
        (Some(Err(_)), true) | (None, _) => {}
    }
    list.problems = problems.into_iter().map(|why| Problem::error(0, why)).collect();
    if list.title.is_empty() {
        UNTITLED.clone_into(&mut list.title);
    }
    (!list.entries.is_empty() || !list.problems.is_empty()).then_some(list)
}
