//! The active translation. If none is installed, look-ups return the English text.
//!
//! Compiled-in strings have no key at run time, so they are looked up by their English text. The translation
//! is thread-local: the page has a single thread, and tests for different languages can run in parallel.

use std::borrow::Cow;
use std::cell::Cell;
use std::collections::BTreeMap;

use crate::{controls, entries, fill};

#[derive(Default)]
struct Translation {
    by_name: BTreeMap<&'static str, &'static str>,
    /// Maps each English string to its translation. If several keys share an English string, this holds the
    /// translation of the first.
    by_english: BTreeMap<&'static str, &'static str>,
    /// Additional translations for keys that share an English string, as (hash of the key, English,
    /// translation).
    variants: Vec<(u16, &'static str, &'static str)>,
}

thread_local! {
    static IN_USE: Cell<Option<&'static Translation>> = const { Cell::new(None) };
}

/// Installs a translation for the current thread. Both arguments are the contents of string files, whose
/// entries are matched by key.
///
/// A string stays in English if its translation is missing, is blank, or has different [`placeholders`].
///
/// ```
/// use lightcone_words::{install_translation, translate};
///
/// install_translation("a: Step\nb: Step {n}", "a: Schritt\nb: Schritt {nr}");
/// assert_eq!([translate("Step"), translate("Step {n}")], ["Schritt", "Step {n}"]);
/// ```
pub fn install_translation(english: &str, translated: &str) {
    let mut own = BTreeMap::new();
    for (name, text) in entries(translated.trim_start_matches('\u{feff}')) {
        own.insert(name, text);
    }
    let mut all = Translation::default();
    for (name, english) in entries(english.to_owned().leak()) {
        let is_usable = |text: &&&str| !text.trim().is_empty() && has_placeholders_of(text, english);
        let Some(text) = own.get(name).filter(is_usable) else { continue };
        let text = &*without_markup(text).leak();
        all.by_name.insert(name, text);
        match all.by_english.get(english) {
            None => drop(all.by_english.insert(english, text)),
            Some(first) if *first != text => all.variants.push((tag(name), english, text)),
            Some(_) => {}
        }
    }
    IN_USE.set(Some(Box::leak(Box::new(all))));
}

/// Replaces each `<` that could open an HTML tag with its full-width form, so that translations can be
/// inserted into HTML without escaping.
fn without_markup(text: &str) -> String {
    let mut plain = String::new();
    for (nth, piece) in controls::printable(text).split('<').enumerate() {
        if nth > 0 {
            plain.push(if piece.starts_with([' ', '=']) { '<' } else { '＜' });
        }
        plain.push_str(piece);
    }
    plain
}

/// Returns the names of the `{name}` placeholders in `text`, in order.
pub fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    text.split('{').skip(1).filter_map(|piece| Some(piece.split_once('}')?.0))
}

/// Returns whether two strings use the same set of placeholders.
pub fn has_placeholders_of(text: &str, english: &str) -> bool {
    let covers = |one, other| placeholders(one).all(|name| placeholders(other).any(|it| it == name));
    covers(text, english) && covers(english, text)
}

/// Translates a built-in English string, or returns it unchanged if it has no translation. Do not use this on
/// user input.
pub fn translate(english: &str) -> &str {
    IN_USE.get().and_then(|all| all.by_english.get(english)).map_or(english, |text| text)
}

/// Translates an already formatted string. Works like [`translate`], but also looks up `part 2 of 3` as
/// `part {1} of {2}`.
pub fn translate_formatted(english: &str) -> Cow<'_, str> {
    let Some(all) = IN_USE.get() else { return Cow::Borrowed(english) };
    if let Some(text) = all.by_english.get(english) {
        return Cow::Borrowed(text);
    }
    let (pattern, numbers) = numbers_as_placeholders(english);
    all.by_english.get(pattern.as_str()).map_or(Cow::Borrowed(english), |text| fill(text, &numbers).into())
}

/// Replaces the first four numbers in `text` with `{1}` to `{4}`. Returns the resulting template and the
/// placeholders' values.
pub fn numbers_as_placeholders(mut text: &str) -> (String, Vec<(&str, &str)>) {
    let (mut pattern, mut numbers) = (String::new(), Vec::new());
    for name in ["1", "2", "3", "4"] {
        let Some(start) = text.bytes().position(|byte| byte.is_ascii_digit()) else { break };
        let length = text[start..].bytes().take_while(u8::is_ascii_digit).count();
        pattern.extend([&text[..start], "{", name, "}"]);
        numbers.push((name, &text[start..start + length]));
        text = &text[start + length..];
    }
    (pattern + text, numbers)
}

/// Runs `make` with translation disabled, to produce strings that are stored or sent.
pub fn in_english<T>(make: impl FnOnce() -> T) -> T {
    let translation = IN_USE.take();
    let made = make();
    IN_USE.set(translation);
    made
}

pub(crate) fn by_name(name: &str) -> Option<&'static str> {
    IN_USE.get()?.by_name.get(name).copied()
}

/// Translates a string like [`translate`], using the [`tag`] of its key to distinguish keys with the same
/// English text.
#[doc(hidden)]
#[inline(never)]
pub fn translate_tagged(english: &'static str, tag: u16) -> &'static str {
    let variant = IN_USE.get().and_then(|all| all.variants.iter().find(|it| it.0 == tag && it.1 == english));
    variant.map_or_else(|| translate(english), |it| it.2)
}

/// Returns a 13-bit hash of a key, to distinguish keys with the same English text. The hash takes two bytes
/// in WebAssembly, whereas the key would take about twenty.
#[doc(hidden)]
pub const fn tag(name: &str) -> u16 {
    (crate::fnv::hash32(name.as_bytes()) >> 19) as u16
}
