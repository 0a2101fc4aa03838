//! Reads JSON logs: an array of objects, an object that contains such an array, or a sequence of objects.
//!
//! # What it does
//! Reads each object as an event, with the same fields as in newline-delimited JSON.
//!
//! # What to look for
//! The array may be in any member, including a nested one. The first member with events is read, and later
//! ones are reported as skipped.
//!
//! # Sources
//! RFC 8259.

use std::borrow::Cow;

use lightcone_formats::{BadLog, Fields, Options};
use serde_json::value::RawValue;

use super::rows::{self, FieldRoles};
use crate::limits::{self, MAX_EVENTS};
use crate::text::Text;
use crate::text::members::{Lines, bad_json, each_element, each_member};
use crate::{Format, Source};

pub(crate) const ENTRY: Format =
    Format { id: "json", title: "JSON", doc: lightcone_engine::module_doc!("json.rs"), recognise, read };

/// Maximum JSON nesting depth searched for events.
const MAX_DEPTH: usize = 8;

/// Number of objects checked to decide whether an array holds events, since the first may be atypical.
const OBJECTS_TRIED: usize = 8;

/// Returns whether the text starts like a JSON object or array of objects. Truncated JSON also matches, so
/// that the reader can report where it ends.
fn recognise(text: &Text<'_>) -> bool {
    let text = text.whole().trim_start();
    let inside = text.strip_prefix('[').map(|rest| rest.trim_start().trim_start_matches('[').trim_start());
    let object = inside.unwrap_or(text).strip_prefix('{');
    object.is_some_and(|rest| rest.trim_start().starts_with(['"', '}']))
        && !text.lines().next().is_some_and(has_trailing_text)
}

/// Returns whether a line has non-JSON text after a JSON value, as in `{"a":1} sends`.
fn has_trailing_text(line: &str) -> bool {
    let mut values = serde_json::Deserializer::from_str(line).into_iter::<&RawValue>();
    values.next().is_some_and(|value| value.is_ok()) && values.next().is_some_and(|value| value.is_err())
}

fn read(text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = text.whole();
    let mut search = Search {
        names: FieldRoles::of(&options.fields),
        found: Vec::new(),
        hosts: Vec::new(),
        closest: Vec::new(),
        skipped: Vec::new(),
    };
    let mut is_cut_off = false;
    for value in serde_json::Deserializer::from_str(whole).into_iter::<&RawValue>() {
        let value = match value {
            Ok(value) => value.get(),
            // Read the complete elements of a truncated array.
            Err(error)
                if error.is_eof() && search.found.is_empty() && whole.trim_start().starts_with('[') =>
            {
                let _cut_off = each_element(whole, |part| {
                    search.found.extend(part.starts_with('{').then_some(part));
                    Ok(())
                });
                is_cut_off = true;
                if search.found.is_empty() {
                    return Err(bad_json(&error));
                }
                break;
            }
            Err(error) => return Err(bad_json(&error)),
        };
        limits::check(search.found.len(), MAX_EVENTS, "objects")?;
        if !search.take(value, 0) {
            // Keep the most likely objects, so that diagnostics refer to them.
            let closest = std::mem::take(&mut search.closest);
            search.found.extend(if closest.is_empty() { vec![value] } else { closest });
        }
    }
    limits::check(search.found.len(), MAX_EVENTS, "objects")?;
    let first = search.found.first().copied();
    let mut lines = Lines::of(whole);
    let placed: Vec<(u32, Cow<'_, str>)> = search
        .found
        .into_iter()
        .map(|piece| (lines.of_piece(piece), piece))
        .map(|(line, piece)| {
            match search
                .hosts
                .iter()
                .find(|(list, _)| list.as_bytes().as_ptr_range().contains(&piece.as_ptr()))
            {
                Some((_, host)) => (line, Cow::Owned(rows::with_host(piece, host))),
                None => (line, Cow::Borrowed(piece)),
            }
        })
        .collect();
    let objects = placed.iter().map(|(line, object)| (*line, &**object));
    let mut sources = rows::read(objects, &options.fields)?;
    if let Some(last) = sources.last_mut().filter(|_| is_cut_off) {
        last.unread().add(text.lines(), Some("the file ends here, in the middle of a list".to_owned()));
    }
    let Some(unread) = sources.last_mut().map(Source::unread) else { return Ok(sources) };
    let mut lines = Lines::of(whole);
    for part in search.skipped {
        unread.add_by(lines.of_piece(part), || {
            "this member holds events too, but only the first such member is read; join the lists, or save each as a file"
                .to_owned()
        });
    }
    let inside = first.and_then(advice_inside);
    let is_holder = inside.is_some();
    let hostless = first.filter(|first| !rows::has_host(first, &mut search.names));
    if let Some(advice) = inside.or_else(|| advice_around(whole, hostless?, 0))
        && let Some((_, Some(why))) = unread.lines.first_mut().filter(|(line, _)| *line == placed[0].0)
    {
        *why = if is_holder { advice } else { format!("{why}; {advice}") };
    }
    Ok(sources)
}

/// Returns advice for the user on flattening JSON whose events are grouped in nested objects, such as one
/// object per process. `event` is a slice of the document `value`. Returns `None` if it is not in an array
/// inside such an object.
fn advice_around(value: &str, event: &str, depth: usize) -> Option<String> {
    let holds =
        |part: &str| part.as_bytes().as_ptr_range().contains(&event.as_ptr()) && part.len() > event.len();
    let (mut inner, mut field) = (None, None);
    let _no_object = each_member(value, |name, part| {
        if holds(part) {
            inner = Some((name, part));
        } else if !part.starts_with(['{', '[']) {
            field.get_or_insert(name);
        }
        Ok(())
    });
    let _no_list = each_element(value, |part| {
        inner = inner.take().or(holds(part).then_some((Cow::Borrowed(""), part)));
        Ok(())
    });
    let (list, part) = inner.filter(|_| depth < MAX_DEPTH)?;
    advice_around(part, event, depth + 1).or_else(|| {
        let field = field.filter(|_| depth > 0 && part.starts_with('['))?;
        Some(advice_to_flatten(&list, &field))
    })
}

/// Returns advice for the user on flattening JSON in which `object` was mistaken for an event. Returns `None`
/// unless `object` contains an array of the real events, which lack a host of their own.
fn advice_inside(object: &str) -> Option<String> {
    let fields = Fields::default();
    let mut names = FieldRoles::of(&fields);
    let (mut list, mut field) = (None, None);
    let _no_object = each_member(object, |name, part| {
        let mut first = None;
        let _no_list = each_element(part, |element| {
            first.get_or_insert(element);
            Ok(())
        });
        if first.is_some_and(|first| rows::is_event(&rows::with_host(first, "?"), &mut names)) {
            list.get_or_insert(name);
        } else if !part.starts_with(['{', '[']) {
            field.get_or_insert(name);
        }
        Ok(())
    });
    Some(advice_to_flatten(&list?, &field?))
}

fn advice_to_flatten(list: &str, field: &str) -> String {
    format!(
        "the events in {list:?} do not inherit the fields of the object around them, and `--fields` cannot reach those; if \
         {field:?} is the host, copy it into each event and read the result: \
         jq -c '.. | objects | select(has({list:?})) | .[{list:?}][] + {{host: .[{field:?}]}}'"
    )
}

/// A recursive search for event objects in a JSON value.
struct Search<'a, 'n> {
    names: FieldRoles<'n>,
    found: Vec<&'a str>,
    /// Per-host event arrays, as (raw JSON array, host name) pairs.
    hosts: Vec<(&'a str, String)>,
    /// The longest array of objects in which no event was recognised, kept for diagnostics.
    closest: Vec<&'a str>,
    /// The raw JSON of object members that hold events but were ignored. Only an object's first member with
    /// events is read.
    skipped: Vec<&'a str>,
}

impl<'a> Search<'a, '_> {
    /// Collects events from an object with one array per host, such as `{"P0": [{…}], "P1": [{…}]}`. Returns
    /// whether the object has that shape.
    fn take_by_host(&mut self, value: &'a str) -> bool {
        let (mut lists, mut events, mut is_it) = (Vec::new(), Vec::new(), true);
        let _no_object = each_member(value, |name, list| {
            let before = events.len();
            let _no_list = each_element(list, |event| {
                events.push(event);
                Ok(())
            });
            // Check only the first element of each array.
            is_it &= events.get(before).is_none_or(|first| {
                !rows::has_host(first, &mut self.names)
                    && rows::is_event(&rows::with_host(first, &name), &mut self.names)
            });
            lists.push((list, name.into_owned()));
            Ok(())
        });
        is_it &= lists.len() > 1 && !events.is_empty() && lists.iter().all(|(list, _)| list.starts_with('['));
        if is_it {
            self.found.extend(events);
            self.hosts.extend(lists);
        }
        is_it
    }

    /// Collects the events in a JSON value, and returns whether there were any.
    fn take(&mut self, value: &'a str, depth: usize) -> bool {
        let is_object = value.starts_with('{');
        if depth > MAX_DEPTH || is_object && rows::is_event(value, &mut self.names) {
            self.found.extend((depth <= MAX_DEPTH).then_some(value));
            return depth <= MAX_DEPTH;
        }
        if is_object && depth == 0 && self.take_by_host(value) {
            return true;
        }
        let mut parts = Vec::new();
        let _no_parts = match is_object {
            true => each_member(value, |_, part| {
                parts.extend(part.starts_with(['{', '[']).then_some(part));
                Ok(())
            }),
            false => each_element(value, |part| {
                parts.push(part);
                Ok(())
            }),
        };
        let objects = || parts.iter().copied().filter(|part| part.starts_with('{'));
        // A few objects are enough to classify the rest.
        if objects().take(OBJECTS_TRIED).any(|part| rows::is_event(part, &mut self.names)) {
            self.found.extend(if is_object { objects().collect() } else { parts });
            return true;
        }
        if !is_object && objects().count() > self.closest.len() {
            self.closest = objects().collect();
        }
        // Combine all nested arrays of an array, but use only the first member of an object that has events.
        let mut has_any = false;
        for part in parts {
            let before = (self.found.len(), self.skipped.len());
            let has_events = self.take(part, depth + 1);
            if has_events && has_any && is_object {
                self.found.truncate(before.0);
                self.skipped.truncate(before.1);
                self.skipped.push(part);
            }
            has_any |= has_events;
            if self.found.len() > MAX_EVENTS {
                break;
            }
        }
        has_any
    }
}
