//! A lenient parser for maps, lists and records as printed by Python, Go, Java, Erlang, Rust, JavaScript,
//! Ruby, Scala, Clojure, Haskell, TLA+ and others.
//!
//! These notations differ in their brackets, quotes, item separators and key-value separators. The parser
//! accepts all of them at once, and skips type names before brackets.

use std::fmt;

/// An element of a map, list or record that a program printed to its log, such as `a: 1` in `{a: 1, b: 2}`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Item {
    /// A name, string or number, and whether it was quoted.
    Word(String, bool),
    /// A key and its value.
    Pair(String, Box<Self>),
    /// A bracketed sequence of items.
    Group(Vec<Self>),
}

/// Maximum nesting depth of brackets.
const MAX_DEPTH: usize = 50;

/// The separators between a key and its value, longest first.
const KEY_VALUE_SEPARATORS: [&str; 7] = ["|->", "=>", "->", ":>", ":=", "=", ":"];

impl Item {
    /// Returns the text of a `Word`, or `None` for other items.
    fn word(&self) -> Option<&str> {
        if let Self::Word(word, _) = self { Some(word) } else { None }
    }
}

/// Formats the item in a JSON-like syntax that this module can parse again.
impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Word(word, false) => f.write_str(word),
            Self::Word(word, true) => write!(f, "{word:?}"),
            Self::Pair(name, value) => write!(f, "{name:?}: {value}"),
            Self::Group(items) => {
                f.write_str("{")?;
                for (index, item) in items.iter().enumerate() {
                    write!(f, "{}{item}", if index > 0 { ", " } else { "" })?;
                }
                f.write_str("}")
            }
        }
    }
}

/// Parses a value as a program would print it, such as `{a: 1, b: [2, 3]}`. If the whole text is one
/// bracketed group, returns the items inside.
///
/// # Errors
/// Returns an error message without a source location.
pub(crate) fn read(text: &str) -> Result<Vec<Item>, String> {
    inside(Reader { text, at: 0, is_edn: false })
}

/// Parses Clojure's EDN leniently, for extracting names and labels. EDN has no key-value separator, so
/// `[:r :x [1]]` has three items.
///
/// # Errors
/// Fails in the same cases as [`read`].
pub(crate) fn read_edn(text: &str) -> Result<Vec<Item>, String> {
    inside(Reader { text, at: 0, is_edn: true })
}

fn inside(mut reader: Reader<'_>) -> Result<Vec<Item>, String> {
    let mut items = reader.items(None, 0)?;
    match items.as_mut_slice() {
        [Item::Group(inside)] => Ok(std::mem::take(inside)),
        _ => Ok(items),
    }
}

/// Returns the length of the Erlang process ID, such as `<0.85.0>`, at the start of `text`.
fn pid_length(text: &str) -> Option<usize> {
    let inside = text.strip_prefix('<')?;
    let end = inside.find('>')?;
    let is_it = inside[..end].split('.').count() == 3
        && inside[..end].bytes().all(|it| it == b'.' || it.is_ascii_digit());
    is_it.then_some(end + 2)
}

fn is_name_of_type(item: &Item) -> bool {
    matches!(item, Item::Word(word, false) if word.starts_with(char::is_alphabetic))
}

/// Returns whether a word could be the type name before a bracketed value.
fn is_type(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && word.chars().all(char::is_alphanumeric)
}

struct Reader<'a> {
    text: &'a str,
    at: usize,
    /// Whether the input is EDN, which has neither key-value separators nor type names before brackets.
    is_edn: bool,
}

impl<'a> Reader<'a> {
    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn skip_blanks(&mut self) {
        self.at += self.rest().len() - self.rest().trim_start().len();
    }

    fn take(&mut self, token: &str) -> bool {
        let is_next = self.rest().starts_with(token);
        self.at += if is_next { token.len() } else { 0 };
        is_next
    }

    /// Parses items up to the closing bracket `close`, or to the end of the input if it is `None`.
    fn items(&mut self, close: Option<&str>, depth: usize) -> Result<Vec<Item>, String> {
        if depth > MAX_DEPTH {
            return Err("brackets are nested too deeply".to_owned());
        }
        let mut found: Vec<Item> = Vec::new();
        // Whether the last item may be a key, and whether it may be a type name before brackets.
        let (mut is_open, mut is_type) = (false, false);
        loop {
            self.skip_blanks();
            if self.rest().is_empty() {
                return match close {
                    None => Ok(found),
                    Some(close) => Err(format!("the clock ends before the closing `{close}`")),
                };
            }
            if close.is_some_and(|close| self.take(close)) {
                return Ok(found);
            }
            if self.take(",") || self.take("@@") || (matches!(close, Some("]" | ")" | "⟩")) && self.take(";"))
            {
                (is_open, is_type) = (false, false);
                continue;
            }
            if is_open
                && KEY_VALUE_SEPARATORS.into_iter().any(|between| self.take(between))
                && let Some(name) = found.pop()
            {
                let name = match name {
                    Item::Word(name, _) => name,
                    // `[a] => 1`, as PHP prints it.
                    Item::Group(inside) if matches!(inside.as_slice(), [Item::Word(..)]) => {
                        inside.iter().filter_map(Item::word).collect()
                    }
                    name => name.to_string(),
                };
                let value = self.value(depth)?;
                found.push(Item::Pair(name, Box::new(value)));
                (is_open, is_type) = (false, false);
                continue;
            }
            let item = self.item(depth)?;
            if is_type && matches!(item, Item::Group(_)) {
                // `Map(2) {…}`, `VectorClock {…}`.
                let kind = found.pop();
                // `np.int64(1)`
                if let (Some(Item::Word(kind, _)), Item::Group(inside)) = (kind, &item)
                    && kind.starts_with("np.")
                    && let [number @ Item::Word(..)] = inside.as_slice()
                {
                    found.push(number.clone());
                    (is_open, is_type) = (false, false);
                    continue;
                }
            } else {
                is_type = !self.is_edn && is_name_of_type(&item);
            }
            is_open = !self.is_edn && !matches!(item, Item::Pair(..));
            found.push(item);
        }
    }

    /// Parses the value after a key, skipping any type name before brackets.
    fn value(&mut self, depth: usize) -> Result<Item, String> {
        self.skip_blanks();
        let value = self.item(depth)?;
        let before = self.at;
        self.skip_blanks();
        if is_name_of_type(&value) && self.rest().starts_with(['{', '(', '[', '<']) {
            let inside = self.item(depth)?;
            // `map[string]int{"a": 1}`
            let length = self.rest().find(|it: char| !it.is_alphanumeric()).unwrap_or_default();
            let is_map = length > 0 && self.rest()[length..].starts_with('{');
            self.at += if is_map { length } else { 0 };
            return if is_map { self.item(depth) } else { Ok(inside) };
        }
        self.at = before;
        Ok(value)
    }

    fn item(&mut self, depth: usize) -> Result<Item, String> {
        if self.is_edn
            && self.rest().strip_prefix('#').is_some_and(|rest| rest.starts_with(char::is_alphabetic))
        {
            return self.tagged(depth);
        }
        // Erlang's maps are `#{…}` and Elixir's `%{…}`.
        if self.rest().starts_with("#{") || self.rest().starts_with("%{") {
            self.at += 1;
        }
        if self.rest().starts_with("#PID<") {
            self.take("#PID");
        }
        if let Some(length) = pid_length(self.rest()) {
            let name = &self.rest()[1..length - 1];
            self.at += length;
            return Ok(Item::Word(name.to_owned(), true));
        }
        for (open, close) in [("<<", ">>"), ("{", "}"), ("[", "]"), ("(", ")"), ("<", ">"), ("⟨", "⟩")] {
            if self.take(open) {
                let items = self.items(Some(close), depth + 1)?;
                // Erlang's binary strings are written `<<"a">>`.
                return Ok(match <[Item; 1]>::try_from(items) {
                    Ok([Item::Word(word, true)]) if open == "<<" => Item::Word(word, true),
                    Ok([one]) => Item::Group(vec![one]),
                    Err(items) => Item::Group(items),
                });
            }
        }
        match self.rest().chars().next() {
            Some(quote @ ('"' | '\'' | '`')) => self.quoted(quote).map(|text| Item::Word(text, true)),
            _ => self.bare(),
        }
    }

    /// Parses a tagged Clojure value such as `#app.Point{:x 1}`. A record keeps its tag, which distinguishes
    /// it from other records.
    fn tagged(&mut self, depth: usize) -> Result<Item, String> {
        if depth > MAX_DEPTH {
            return Err("types are nested too deeply".to_owned());
        }
        let tag = self.bare()?;
        self.skip_blanks();
        let is_record = self.rest().starts_with('{');
        Ok(match self.item(depth + 1)? {
            Item::Group(items) if is_record => Item::Group([vec![tag], items].concat()),
            value => value,
        })
    }

    fn quoted(&mut self, quote: char) -> Result<String, String> {
        let rest = &self.rest()[1..];
        let mut is_escaped = false;
        for (at, letter) in rest.char_indices() {
            match letter {
                _ if is_escaped => is_escaped = false,
                '\\' => is_escaped = true,
                _ if letter == quote => {
                    let inside = &rest[..at];
                    self.at += at + 2;
                    if !inside.contains('\\') {
                        return Ok(inside.to_owned());
                    }
                    // JSON has no `\'` escape. Split at escaped backslashes first, since a quote may follow
                    // one.
                    let pieces: Vec<_> = inside.split(r"\\").map(|it| it.replace(r"\'", "'")).collect();
                    return serde_json::from_str(&format!("\"{}\"", pieces.join(r"\\"))).map_err(|_| {
                        format!("the name {quote}{inside}{quote} in the clock has an unknown escape")
                    });
                }
                _ => {}
            }
        }
        Err(format!("a name in the clock has no closing `{quote}`"))
    }

    /// Parses an unquoted word, or a key and value joined by a colon, such as `a:1` or `10.0.0.1:80:1`.
    fn bare(&mut self) -> Result<Item, String> {
        // Clojure keywords and Ruby symbols start with a colon, and are never type names.
        let rest = self.rest().trim_prefix(':');
        let is_keyword = rest.len() < self.rest().len();
        self.at = self.text.len() - rest.len();
        let ends = |(at, letter): (usize, char)| {
            letter.is_whitespace()
                || ",;{}[]()<>\"'`=|⟨⟩".contains(letter)
                || ["->", ":>", "@@", ":="].iter().any(|sign| rest[at..].starts_with(sign))
        };
        let length = rest.char_indices().find(|&it| ends(it)).map_or(rest.len(), |(at, _)| at);
        let word = &rest[..length];
        if word.is_empty() {
            let found: String = self.rest().chars().take(12).collect();
            return Err(format!("expected a name or a number in the clock, found {found:?}"));
        }
        self.at += length;
        // `10.0.0.1:5000=1`
        let is_name = self.rest().starts_with(['=', '→']) || self.rest().starts_with("->");
        match word.rsplit_once(':').filter(|_| !self.is_edn && !is_name) {
            None => Ok(Item::Word(word.to_owned(), is_keyword)),
            // The value follows, possibly after its type: `Clock:map[a:1]`.
            Some((name, kind))
                if kind.is_empty() || is_type(kind) && self.rest().starts_with(['[', '{', '(']) =>
            {
                self.at -= kind.len() + 1;
                Ok(Item::Word(name.to_owned(), false))
            }
            Some((name, value)) => {
                Ok(Item::Pair(name.to_owned(), Box::new(Item::Word(value.to_owned(), false))))
            }
        }
    }
}
