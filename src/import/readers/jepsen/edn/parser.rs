//! A linear-time parser for one value in EDN, JSON, or the object notation that Python and JavaScript print.
//!
//! It also accepts the extensions that Clojure prints in histories: ratios, `##Inf`, `#'var`, `#"regex"`,
//! `#:ns{…}` and `#<object>`.

use super::Edn;
use crate::text::times;

/// Maximum nesting depth of a value.
const MAX_DEPTH: usize = 64;

/// Maximum number of elements that one parser reads.
const MAX_ELEMENTS: usize = 1_000_000;

/// Maximum length of a float, in characters, that stays distinct from others after a JSON round trip.
const MAX_SHORT_FLOAT: usize = 15;

/// A parsed value or a syntax error message. [`Parser::at`] gives the position of the error.
type Parsed<T> = Result<T, String>;

pub(in super::super) struct Parser<'a> {
    text: &'a str,
    /// The offset of the next byte to read.
    pub(in super::super) at: usize,
    is_json: bool,
    elements: usize,
}

impl<'a> Parser<'a> {
    /// Creates an EDN parser that starts at byte offset `at`.
    pub(in super::super) const fn new(text: &'a str, at: usize) -> Self {
        Self { text, at, is_json: false, elements: 0 }
    }

    /// Parses the map at the current position: as JSON if a colon follows its first key, and otherwise as
    /// EDN.
    pub(in super::super) fn map_of_either(&mut self) -> Parsed<Edn> {
        let mut probe = Self { is_json: true, ..Self::new(self.text, self.at + 1) };
        probe.skip_blanks();
        let is_name = probe.rest().starts_with(|it: char| it.is_alphabetic() || "\"'_".contains(it));
        self.is_json = is_name && probe.key(1).is_ok();
        self.value()
    }

    pub(in super::super) fn value(&mut self) -> Parsed<Edn> {
        self.element(0)
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn take(&mut self, token: &str) -> bool {
        let is_next = self.rest().starts_with(token);
        self.at += if is_next { token.len() } else { 0 };
        is_next
    }

    /// Skips whitespace, commas and comments.
    fn skip_blanks(&mut self) {
        loop {
            let rest = self.rest().trim_start_matches(|it: char| it.is_whitespace() || it == ',');
            self.at = self.text.len() - rest.len();
            if self.is_json || !rest.starts_with(';') {
                return;
            }
            self.at += rest.find('\n').unwrap_or(rest.len());
        }
    }

    /// Skips whitespace, comments and elements discarded with `#_`.
    fn skip(&mut self, depth: usize) -> Parsed<()> {
        self.skip_blanks();
        while !self.is_json && self.take("#_") {
            self.element(depth + 1)?;
            self.skip_blanks();
        }
        Ok(())
    }

    fn element(&mut self, depth: usize) -> Parsed<Edn> {
        self.elements += 1;
        if depth > MAX_DEPTH {
            return Err(format!(
                "values nest more than {MAX_DEPTH} deep, which is the limit; a bracket may be left open"
            ));
        }
        if self.elements > MAX_ELEMENTS {
            return Err(format!("an entry has more than {MAX_ELEMENTS} elements, which is the limit"));
        }
        self.skip(depth)?;
        let Some(first) = self.rest().chars().next() else {
            return Err("the text ends inside a value".to_owned());
        };
        if let Some(close) = [("[", "]"), ("(", ")")].into_iter().find(|it| self.take(it.0)).map(|it| it.1) {
            return self.elements_until(close, depth).map(Edn::List);
        }
        match first {
            '{' => self.map(None, depth),
            '"' => self.string('"').map(Edn::Text),
            '\'' if self.is_json => self.string('\'').map(Edn::Text),
            '#' if !self.is_json => self.dispatch(depth),
            '\\' if !self.is_json => self.character(),
            _ => match self.token(false) {
                "" => Err(format!("expected a value, found `{first}`")),
                token => Ok(self.atom(token)),
            },
        }
    }

    /// Consumes the closing bracket if it comes next, and returns whether it did.
    fn is_closed(&mut self, close: &str, depth: usize) -> Parsed<bool> {
        self.skip(depth)?;
        if self.rest().is_empty() {
            return Err(format!("the text ends before the closing `{close}`"));
        }
        Ok(self.take(close))
    }

    fn elements_until(&mut self, close: &str, depth: usize) -> Parsed<Vec<Edn>> {
        let mut items = Vec::new();
        while !self.is_closed(close, depth)? {
            items.push(self.element(depth + 1)?);
        }
        items.shrink_to_fit();
        Ok(items)
    }

    /// Parses a map, applying `namespace` to keyword keys that have no namespace.
    fn map(&mut self, namespace: Option<&str>, depth: usize) -> Parsed<Edn> {
        self.take("{");
        let mut pairs = Vec::new();
        while !self.is_closed("}", depth)? {
            let key = match (self.key(depth + 1)?, namespace) {
                (Edn::Keyword(name), Some(space)) if !name.contains('/') => {
                    Edn::Keyword(format!("{space}/{name}").into())
                }
                (key, _) => key,
            };
            pairs.push((key, self.element(depth + 1)?));
        }
        pairs.sort();
        if let Some(twice) = pairs.windows(2).find(|it| it[0].0 == it[1].0) {
            let key: String = twice[0].0.to_string().chars().take(40).collect();
            return Err(format!("a map has the key {key} twice"));
        }
        pairs.shrink_to_fit();
        Ok(Edn::Map(pairs))
    }

    /// Parses a map key and, in JSON, the colon after it.
    fn key(&mut self, depth: usize) -> Parsed<Edn> {
        if !self.is_json {
            return self.element(depth);
        }
        let key = match self.token(true) {
            "" => self.element(depth)?,
            name => Edn::Text(name.into()),
        };
        self.skip_blanks();
        let has_sign = [":", "=>", "="].into_iter().any(|sign| self.take(sign));
        if has_sign { Ok(key) } else { Err("a name has no `:` after it".to_owned()) }
    }

    /// Consumes and returns the characters up to the next delimiter.
    fn token(&mut self, is_key: bool) -> &'a str {
        let ends = |it: char| {
            it.is_whitespace()
                || matches!(it, ',' | '(' | ')' | '[' | ']' | '{' | '}' | '"' | ';')
                || is_key && matches!(it, ':' | '=' | '\'')
        };
        let rest = self.rest();
        let token = &rest[..rest.find(ends).unwrap_or(rest.len())];
        self.at += token.len();
        token
    }

    fn atom(&self, token: &str) -> Edn {
        match token {
            "nil" | "null" => Edn::Nil,
            "true" | "false" => Edn::Literal(token.into()),
            "None" if self.is_json => Edn::Nil,
            "True" | "False" if self.is_json => Edn::Literal(token.to_lowercase().into()),
            _ => match token.strip_prefix(':') {
                Some(name) => Edn::Keyword(name.into()),
                None => number(token, self.is_json).unwrap_or_else(|| Edn::Other(token.into())),
            },
        }
    }

    /// Parses an element that starts with `#`, such as a set or tagged value.
    fn dispatch(&mut self, depth: usize) -> Parsed<Edn> {
        self.take("#");
        let spelt = if self.take("{") {
            let mut items = self.elements_until("}", depth)?;
            items.sort();
            items.dedup();
            let list = Edn::List(items).to_string();
            format!("#{{{}}}", &list[1..list.len() - 1])
        } else if self.take(":") {
            let namespace = self.token(false);
            self.skip_blanks();
            return self.map(Some(namespace), depth);
        } else if self.rest().starts_with('"') {
            format!("#\"{}\"", self.quoted('"')?)
        } else if self.rest().starts_with('<') {
            let end = self.rest().find(['>', '\n']).map_or(self.text.len(), |end| self.at + end + 1);
            format!("#{}", &self.text[std::mem::replace(&mut self.at, end)..end])
        } else if self.rest().starts_with(['#', '\'']) {
            format!("#{}", self.token(false))
        } else {
            match (self.token(false), self.element(depth + 1)?) {
                ("uuid", Edn::Text(id)) => format!("#uuid {}", Edn::Text(id.to_lowercase().into())),
                ("inst", Edn::Text(time)) => match times::parse_timestamp(&time) {
                    Some(nanoseconds) => format!("#inst {nanoseconds}"),
                    None => format!("#inst {}", Edn::Text(time)),
                },
                (tag, value) => format!("#{tag} {value}"),
            }
        };
        Ok(Edn::Other(spelt.into()))
    }

    fn character(&mut self) -> Parsed<Edn> {
        self.take("\\");
        let start = self.at;
        let first = self.rest().chars().next().ok_or("the text ends after `\\`")?;
        self.at += first.len_utf8();
        if first.is_alphabetic() {
            self.token(false);
        }
        let letter = match &self.text[start..self.at] {
            "newline" => '\n',
            "return" => '\r',
            "space" => ' ',
            "tab" => '\t',
            "backspace" => '\u{8}',
            "formfeed" => '\u{c}',
            name if name.len() == first.len_utf8() => first,
            name => {
                let code = name.strip_prefix('u').and_then(|hex| u32::from_str_radix(hex, 16).ok());
                code.and_then(char::from_u32).ok_or("a `\\` is followed by an unknown character")?
            }
        };
        let spelt = if letter.is_alphanumeric() {
            format!("\\{letter}")
        } else {
            format!("\\u{:04x}", letter as u32)
        };
        Ok(Edn::Other(spelt.into()))
    }

    /// Consumes a quoted string and returns its contents, without processing escapes.
    fn quoted(&mut self, quote: char) -> Parsed<&'a str> {
        let (rest, mut is_escaped) = (&self.rest()[1..], false);
        let end = rest.bytes().position(|byte| {
            let is_end = !is_escaped && byte == quote as u8;
            is_escaped = !is_escaped && byte == b'\\';
            is_end
        });
        self.at = end.map_or(self.text.len(), |end| self.at + end + 2);
        end.map(|end| &rest[..end]).ok_or_else(|| format!("a string has no closing `{quote}`"))
    }

    fn string(&mut self, quote: char) -> Parsed<Box<str>> {
        let raw = self.quoted(quote)?;
        if !raw.contains('\\') {
            return Ok(raw.into());
        }
        // Collect UTF-16 units, since `\u` escapes may form surrogate pairs.
        let (mut units, mut letters) = (Vec::new(), raw.chars());
        while let Some(letter) = letters.next() {
            let letter = match (letter == '\\').then(|| letters.next()).flatten() {
                None => letter,
                Some('n') => '\n',
                Some('t') => '\t',
                Some('r') => '\r',
                Some('b') => '\u{8}',
                Some('f') => '\u{c}',
                Some(same @ ('"' | '\'' | '\\' | '/')) => same,
                Some('u') => {
                    let hex: String = letters.by_ref().take(4).collect();
                    units.push(
                        u16::from_str_radix(&hex, 16).map_err(|_| "`\\u` needs four hexadecimal digits")?,
                    );
                    continue;
                }
                Some(other) => {
                    return Err(format!("a string has the unknown escape `\\{}`", other.escape_debug()));
                }
            };
            units.extend_from_slice(letter.encode_utf16(&mut [0; 2]));
        }
        String::from_utf16(&units)
            .map(Into::into)
            .map_err(|_| "a string has half of a surrogate pair".to_owned())
    }
}

/// Parses and normalises a number. JSON has one numeric type, whereas EDN distinguishes integers, floats and
/// exact decimals (`M`).
fn number(token: &str, is_json: bool) -> Option<Edn> {
    if let Ok(number) = token.parse() {
        return Some(Edn::Int(number));
    }
    let plain = token.trim_suffix(['N', 'M']);
    let (sign, unsigned) = plain.strip_prefix('-').map_or(("", plain.trim_prefix('+')), |it| ("-", it));
    let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    if whole.is_empty() || !whole.bytes().chain(fraction.bytes()).all(|it| it.is_ascii_digit()) {
        return None;
    }
    // The value is `digits` times ten to the power of `exponent`.
    let all = format!("{whole}{fraction}");
    let zeros = all.len() - all.trim_end_matches('0').len();
    let exponent = i64::from(exponent.parse::<i32>().ok()?) - fraction.len() as i64 + zeros as i64;
    let (sign, digits, exponent) = match all.trim_matches('0') {
        "" => ("", "0", 0),
        digits => (sign, digits, exponent),
    };
    let is_integer = (0..=zeros as i64 + 20).contains(&exponent);
    let exact = match is_integer {
        true => format!("{sign}{digits}{}", "0".repeat(exponent as usize)),
        false => format!("{sign}{digits}e{exponent}"),
    };
    if token.ends_with('M') {
        return Some(Edn::Other(format!("{exact}M").into()));
    }
    if is_integer && (is_json || whole == unsigned) {
        return Some(exact.parse().map_or_else(|_| Edn::Other(exact.into()), Edn::Int));
    }
    let float = exact.parse::<f64>().ok()?;
    let spelt = format!("{float:?}").into_boxed_str();
    Some(if float.is_finite() && spelt.len() <= MAX_SHORT_FLOAT {
        Edn::Literal(spelt)
    } else {
        Edn::Other(spelt)
    })
}
