//! Parses a vector clock from text. Accepts the host-to-count JSON object of ShiViz, GoVector and TSViz, and
//! common languages' output for a map, a list of pairs, or a list with one position per host.
//!
//! The JSON form has a dedicated parser, since it makes up most of a log's bytes. Must not depend on where
//! the text comes from.

use std::borrow::Cow;

use super::literal_parser::{self, Item};
use crate::log::{Entry, Hosts};

/// Parses a vector clock such as `{"a":1, "b":2}`, and appends its non-zero entries to `out`.
///
/// # Errors
/// Returns an error message without a source location.
pub(crate) fn read(text: &str, hosts: &mut Hosts, out: &mut Vec<Entry>) -> Result<(), String> {
    let (text, first) = (text.trim(), out.len());
    if read_plain(text, hosts, out) || read_list(text, hosts, out) {
        return Ok(());
    }
    out.truncate(first);
    read_any(text, hosts, out)
}

/// Maximum number of decimal digits that always fit in a `u32`.
const MAX_DIGITS: usize = 9;

/// Parses the most common clock syntax in a single pass, and returns whether it succeeded. This is the hot
/// path of an import.
///
/// Accepts a map with quoted names, no escapes, counts of up to `MAX_DIGITS` digits, and spaces only before a
/// name or count.
fn read_plain(text: &str, hosts: &mut Hosts, out: &mut Vec<Entry>) -> bool {
    let bytes = text.as_bytes();
    let mut at = 1;
    if bytes.first() != Some(&b'{') {
        return false;
    }
    loop {
        while bytes.get(at) == Some(&b' ') {
            at += 1;
        }
        let Some(quote @ (b'"' | b'\'')) = bytes.get(at) else { return false };
        let from = at + 1;
        at = from;
        loop {
            match bytes.get(at) {
                Some(end) if end == quote => break,
                Some(b'\\') | None => return false,
                Some(_) => at += 1,
            }
        }
        let name = &text[from..at];
        if bytes.get(at + 1) != Some(&b':') {
            return false;
        }
        at += 2;
        while bytes.get(at) == Some(&b' ') {
            at += 1;
        }
        let (digits, mut count) = (at, 0_u32);
        while let Some(digit @ b'0'..=b'9') = bytes.get(at) {
            count = count.wrapping_mul(10).wrapping_add(u32::from(digit - b'0'));
            at += 1;
        }
        if !(1..=MAX_DIGITS).contains(&(at - digits)) {
            return false;
        }
        let host = hosts.intern(name);
        if count > 0 {
            out.push(Entry { host, count });
        }
        match bytes.get(at) {
            Some(b',') => at += 1,
            Some(b'}') => return at + 1 == bytes.len(),
            _ => return false,
        }
    }
}

/// Parses a list-style clock such as `[1, 0, 3]`, and returns whether it succeeded.
fn read_list(text: &str, hosts: &mut Hosts, out: &mut Vec<Entry>) -> bool {
    let Some(inside) = text.strip_circumfix('[', ']') else { return false };
    let counts = || inside.split(',').map(|count| count.trim_start_matches(' '));
    if !counts().all(|count| is_number(count) && count.len() <= MAX_DIGITS) {
        return false;
    }
    for (index, count) in counts().enumerate() {
        let (host, count) = (hosts.numbered(index), count.parse().unwrap_or_default());
        out.extend((count > 0).then_some(Entry { host, count }));
    }
    true
}

/// Length limit in bytes for a vector clock whose semicolons are rewritten to commas before parsing. It
/// bounds the cost, since parsing is attempted at every bracket in a line.
const SHORT: usize = 1 << 10;

/// Parses a vector clock in any supported syntax, or explains why the text is not one.
fn read_any(text: &str, hosts: &mut Hosts, out: &mut Vec<Entry>) -> Result<(), String> {
    if is_number(text) {
        return Err(format!(
            "the clock is the single number {text}, like a Lamport clock, which does not determine causal order"
        ));
    }
    if text.is_empty() {
        return Err(no_clock(text));
    }
    let mut plain = without_escapes(list_in(text));
    // `[|1; 0|]` is an OCaml array, and `a:1;b:0` is a map.
    if text.len() < SHORT && text.contains(';') && (text.starts_with("[|") || text.contains([':', '='])) {
        plain = Cow::Owned(with_commas(&plain.replace("[|", "[").replace("|]", "]")));
    }
    let items = literal_parser::read(&plain)?;
    if square(&items) == Some(Square::Matrix) {
        return Err(format!("the clock is {MATRIX}"));
    }
    let counts = counts(&items, 0).unwrap_or_else(|| Err(no_clock(text)))?;
    for (name, count) in counts {
        let count = parse_count(count)?;
        let host = match name {
            Name::Of(name) => hosts.intern(name),
            Name::Place(place) => hosts.numbered(place),
        };
        if count > 0 {
            out.push(Entry { host, count });
        }
    }
    Ok(())
}

/// The error text for a matrix clock, with a suggested workaround.
pub(crate) const MATRIX: &str = "a matrix, and matrix clocks are not supported; print the row of the event's own host, which is its \
 vector clock";

/// What a square array of numbers in a log may be: certainly a matrix, or possibly a vector clock written as
/// pairs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Square {
    Matrix,
    /// A 2×2 array, which may also be two (host, count) pairs.
    MatrixOrPairs,
}

/// Classifies bracketed text as a square array of numbers, or returns `None` if it is not one.
pub(crate) fn square_of(text: &str) -> Option<Square> {
    square(&literal_parser::read(text).ok()?)
}

fn square(items: &[Item]) -> Option<Square> {
    let firsts = items.iter().map(|item| {
        let Item::Group(row) = item else { return None };
        let is_row = row.len() == items.len() && row.iter().all(|it| word(it).is_some_and(is_number));
        word(row.first().filter(|_| is_row)?)
    });
    match firsts.collect::<Option<Vec<_>>>()?[..] {
        [] | [_] => None,
        [one, other] if one != other => Some(Square::MatrixOrPairs),
        _ => Some(Square::Matrix),
    }
}

/// Extracts the list from a call such as `VectorClock([1, 0])`, so that it is not mistaken for a pair.
/// Returns other text unchanged.
fn list_in(text: &str) -> &str {
    let inside = text.strip_suffix(')').and_then(|it| it.split_once('('));
    let list = inside.map(|(_, it)| it.trim()).filter(|it| it.starts_with('[') && it.ends_with(']'));
    list.filter(|it| it.matches(['[', '(', '{', '"']).count() == 1).unwrap_or(text)
}

/// Replaces semicolons with commas, except inside quoted names.
fn with_commas(text: &str) -> String {
    let (mut is_quoted, mut is_escaped) = (false, false);
    let signs = text.chars().map(|sign| {
        is_quoted ^= sign == '"' && !is_escaped;
        is_escaped = sign == '\\' && !is_escaped;
        if sign == ';' && !is_quoted { ',' } else { sign }
    });
    signs.collect()
}

/// The key of a vector clock entry: a host name or a list position.
enum Name<'a> {
    Of(&'a str),
    Place(usize),
}

type Counts<'a> = Result<Vec<(Name<'a>, &'a str)>, String>;

/// Maximum number of wrappers, such as type constructors, around a vector clock.
const MAX_AROUND: usize = 4;

/// Extracts the (key, count) entries from a list, a map or a wrapper around one. Returns `None` for anything
/// else.
fn counts(items: &[Item], depth: usize) -> Option<Counts<'_>> {
    if items.is_empty() {
        return Some(Ok(Vec::new()));
    }
    let all = |one: fn(&Item) -> Option<(&str, &str)>| items.iter().map(one).collect::<Option<Vec<_>>>();
    // `{'a': 1}`, `map[a:1]`, `(a :> 1)`; or pairs: `[{a,1}]`, `[["a", 1]]`, `[{key: "a", value: 1}]`.
    if let Some(pairs) = all(pair).or_else(|| all(grouped)) {
        return Some(Ok(pairs.into_iter().map(|(name, count)| (Name::Of(name), count)).collect()));
    }
    if let Some(words) = items.iter().map(word).collect::<Option<Vec<_>>>() {
        // `[1, 0, 0]`, or NumPy's `[1. 0. 0.]`.
        let words: Vec<&str> = words.into_iter().map(without_point).collect();
        if words.iter().all(|word| is_number(word)) {
            return Some(Ok((0..).map(Name::Place).zip(words).collect()));
        }
        // `{:a 1, :b 2}`.
        let is_map =
            words.len().is_multiple_of(2) && words.iter().skip(1).step_by(2).all(|word| is_number(word));
        return is_map
            .then(|| Ok(words.as_chunks().0.iter().map(|&[name, count]| (Name::Of(name), count)).collect()));
    }
    // `VectorClock { counts: {"a": 1} }`, `defaultdict(<class 'int'>, {'a': 1})`.
    match items.last() {
        Some(Item::Group(inside)) if depth < MAX_AROUND && !inside.is_empty() => counts(inside, depth + 1),
        Some(Item::Pair(_, value)) if depth < MAX_AROUND && items.len() == 1 => match &**value {
            Item::Group(inside) if !inside.is_empty() => counts(inside, depth + 1),
            Item::Group(_) | Item::Word(..) | Item::Pair(..) => None,
        },
        _ => None,
    }
}

fn word(item: &Item) -> Option<&str> {
    if let Item::Word(text, _) = item { Some(text) } else { None }
}

/// Returns the key and value of a `key: value` item with a scalar value.
fn pair(item: &Item) -> Option<(&str, &str)> {
    match item {
        Item::Pair(name, value) => match &**value {
            Item::Word(count, _) => Some((name, count)),
            Item::Pair(..) | Item::Group(_) => None,
        },
        Item::Word(..) | Item::Group(_) => None,
    }
}

/// Returns the name and count of a bracketed pair, such as `["a", 1]`.
fn grouped(item: &Item) -> Option<(&str, &str)> {
    let Item::Group(parts) = item else { return None };
    let (name, count) = match parts.as_slice() {
        [Item::Word(name, _), Item::Word(count, _)] => (name.as_str(), count.as_str()),
        // Riak stores the time of the last increment with each count: `{a,{1,63478633519}}`.
        [Item::Word(name, _), Item::Group(inside)] => match inside.as_slice() {
            [Item::Word(count, _), Item::Word(when, _)] if is_number(when) => (name.as_str(), count.as_str()),
            _ => return None,
        },
        [one @ Item::Pair(..), other @ Item::Pair(..)] => {
            let (name, count) = (pair(one)?.1, pair(other)?.1);
            (!is_number(name)).then_some((name, count))?
        }
        _ => return None,
    };
    is_number(count).then_some((name, count))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn without_point(text: &str) -> &str {
    let whole = text.strip_suffix(".0").or_else(|| text.strip_suffix('.'));
    whole.filter(|it| is_number(it)).unwrap_or(text)
}

fn parse_count(text: &str) -> Result<u32, String> {
    // Go's `%#v` prints unsigned numbers in hexadecimal.
    let hex = text.strip_prefix("0x").and_then(|digits| u32::from_str_radix(digits, 16).ok());
    if let Some(count) = hex.filter(|&count| count < u32::MAX) {
        return Ok(count);
    }
    let text = without_point(text);
    if !is_number(text) {
        return Err(format!("expected a non-negative whole number in the clock, found {:?}", start_of(text)));
    }
    // `u32::MAX` is reserved as a sentinel.
    let fits = text.parse().ok().filter(|&count| count < u32::MAX);
    fits.ok_or_else(|| format!("the clock counts {text} events, but the limit is {}", u32::MAX - 1))
}

fn no_clock(text: &str) -> String {
    format!("{:?} is not a vector clock; expected the form {{\"a\":1, \"b\":2}} or [1, 2]", start_of(text))
}

fn start_of(text: &str) -> String {
    text.chars().take(40).collect()
}

/// Unescapes the quotes in a clock that TLC printed inside a string.
fn without_escapes(text: &str) -> Cow<'_, str> {
    let inside = text.strip_prefix('{').map_or("", str::trim_start);
    match inside.starts_with("\\\"") {
        true => Cow::Owned(text.replace("\\\"", "\"")),
        false => Cow::Borrowed(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expected: Result<&str, &str>) {
        let (mut hosts, mut entries) = (Hosts::default(), Vec::new());
        let done = read(text, &mut hosts, &mut entries);
        let shown: Vec<String> =
            entries.iter().map(|entry| format!("{} {}", hosts.name(entry.host), entry.count)).collect();
        match (done, expected) {
            (Ok(()), Ok(expected)) => assert_eq!(shown.join(", "), expected, "{text}"),
            (Err(why), Err(expected)) => assert!(why.contains(expected), "{text}: {why}"),
            (done, expected) => panic!("{text}: {done:?}, {expected:?}"),
        }
    }

    #[test]
    fn vector_clocks_are_parsed_from_json_objects() {
        check("{}", Ok(""));
        check("{\"a\":1}", Ok("a 1"));
        check(" { \"a\" : 1 ,\t\"b\":0, \"c d\":17 } ", Ok("a 1, c d 17"));
        check("{\"\\u00e9\\\"\":3}", Ok("é\" 3"));
        check("{\\\"n1\\\":1,\\\"n2\\\":2}", Ok("n1 1, n2 2"));
        check("{\"a\":4294967294}", Ok("a 4294967294"));
        check("{\"c;l\\\\x\":1}", Ok("c;l\\x 1"));
    }

    #[test]
    fn fast_clock_parser_agrees_with_the_general_parser() {
        let (mut plain, all) = (0, 4_usize.pow(6));
        for number in 0..all {
            // Try every combination of these six parts. Most are not valid clocks.
            const PARTS: [[&str; 4]; 6] = [
                ["{", " {", "{ ", "{,"],
                ["\"a\"", "\"\"", "\"\\u00e9\"", "a"],
                [":", ": ", " :", "::"],
                ["7", "0", "", "1234567890"],
                [",\"b\":12", ", \"b\": 3", ",\"b\":99999999999", ",\"a\":1x"],
                ["}", " }", "},", "}\t"],
            ];
            let part =
                |(place, parts): (usize, &[&'static str; 4])| parts[number / 4_usize.pow(place as u32) % 4];
            let text: String = PARTS.iter().enumerate().map(part).collect();
            let read_by = |read: fn(&str, &mut Hosts, &mut Vec<Entry>) -> Result<(), String>| {
                let (mut hosts, mut entries) = (Hosts::default(), Vec::new());
                let done = read(&text, &mut hosts, &mut entries);
                let names: Vec<String> =
                    entries.iter().map(|entry| hosts.name(entry.host).to_owned()).collect();
                done.map(|()| (names, entries))
            };
            assert_eq!(
                read_by(read),
                read_by(|text, hosts, out| read_any(text.trim(), hosts, out)),
                "{text}"
            );
            plain += usize::from(read_plain(text.trim(), &mut Hosts::default(), &mut Vec::new()));
        }
        assert!(plain > 50, "{plain} of {all} are plain");
    }

    #[test]
    fn vector_clocks_are_parsed_as_printed_by_common_programming_languages() {
        for text in [
            "{'A': 1, 'n 2': 17}", // Python
            "OrderedDict([('A', 1), ('n 2', 17)])",
            "OrderedDict({'A': 1, 'n 2': 17})",
            "defaultdict(<class 'int'>, {'A': 1, 'n 2': 17})",
            "Counter({'n 2': 17, 'A': 1})",
            "VectorClock(clock={'A': 1, 'n 2': 17})",
            "[{'A',1},{<<\"n 2\">>,17}]", // Erlang
            "#{'A' => 1,<<\"n 2\">> => 17}",
            "%{:A => 1, \"n 2\" => 17}", // Elixir
            "[A: 1, \"n 2\": 17]",
            "VectorClock { counts: {\"A\": 1, \"n 2\": 17} }", // Rust
            "VectorClock({\"A\": 1, \"n 2\": 17})",
            "[(\"A\", 1), (\"n 2\", 17)]",
            "Map(2) { 'A' => 1, 'n 2' => 17 }", // JavaScript
            "{ A: 1, 'n 2': 17 }",
            "{\"A\"=>1, \"n 2\"=>17}",           // Ruby
            "{:A 1, \"n 2\" 17}",                // Clojure
            "fromList [(\"A\",1),(\"n 2\",17)]", // Haskell
            "map [(\"A\", 1); (\"n 2\", 17)]",   // F#
            "Map(A -> 1, \"n 2\" -> 17)",        // Scala
            "[\"A\": 1, \"n 2\": 17]",           // Swift
            "(A :> 1 @@ \"n 2\" :> 17)",         // TLA+
            "[A |-> 1, \"n 2\" |-> 17]",
            "[[\"A\",1],[\"n 2\",17]]", // JSON
            "[{\"node\":\"A\",\"count\":1},{\"node\":\"n 2\",\"count\":17}]",
        ] {
            let expected = if text.starts_with("Counter") { "n 2 17, A 1" } else { "A 1, n 2 17" };
            check(text, Ok(expected));
        }
        check("map[a:1 10.0.0.1:80:2]", Ok("a 1, 10.0.0.1:80 2")); // Go
        check("{a=1, b-2=2}", Ok("a 1, b-2 2")); // Java
        check("[{<0.85.0>,1},{<0.9.0>,2}]", Ok("0.85.0 1, 0.9.0 2")); // Erlang
        check("a:1, b:2", Ok("a 1, b 2"));
        for text in [
            "[1, 0, 3]",
            "[1 0 3]",
            "[1. 0. 3.]",
            "(1, 0, 3)",
            "<1, 0, 3>",
            "<<1, 0, 3>>",
            "array([1, 0, 3])",
            "1,0,3",
        ] {
            check(text, Ok("place 1 1, place 3 3"));
        }
        check("[1; 0; 3]", Ok("place 1 1, place 3 3"));
        check("[]", Ok(""));
    }

    #[test]
    fn invalid_clocks_are_rejected_with_an_explanation() {
        check("", Err("is not a vector clock"));
        check("7", Err("like a Lamport clock"));
        check("soon", Err("is not a vector clock"));
        check("<1;0>", Err("expected a name or a number"));
        check("{\"a\":-1}", Err("a non-negative whole number"));
        check("{\"a\":1.5}", Err("a non-negative whole number"));
        check("{\"a\":1e3}", Err("a non-negative whole number"));
        check("{\"a\":4294967295}", Err("the limit is 4294967294"));
        check("{\"a\":99999999999999999999}", Err("the limit is"));
        check("{\"a\":{\"b\":1},\"c\":2}", Err("is not a vector clock"));
        check("{\"a\":1", Err("ends before the closing"));
        check("{\"a", Err("no closing"));
        check("{\"a\\", Err("no closing"));
        check("{\"\\x\":1}", Err("an unknown escape"));
        check("{\"a\":1}}", Err("expected a name or a number"));
    }
}
