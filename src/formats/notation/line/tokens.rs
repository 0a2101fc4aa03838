//! Reads signs, keywords, names and numbers.

use super::{MAX_INSTANTS, Reader, Word, Wrong};

impl Reader {
    pub(super) fn column(&self) -> usize {
        self.at + 1
    }

    pub(super) fn peek(&mut self) -> Option<char> {
        while self.letters.get(self.at).is_some_and(|it| it.is_whitespace()) {
            self.at += 1;
        }
        self.letters.get(self.at).copied()
    }

    /// The line may be one of a list: `- a -> b`, `1. a -> b`.
    pub(super) fn skip_bullet(&mut self) {
        let is_sign = self.peek().is_some_and(|it| "-*•".contains(it));
        let digits = self.letters[self.at..].iter().take_while(|it| it.is_ascii_digit()).count();
        let behind = self.at + if is_sign { 0 } else { digits };
        let is_bullet = is_sign || digits > 0 && matches!(self.letters.get(behind), Some('.' | ')'));
        if is_bullet && self.letters.get(behind + 1) == Some(&' ') {
            self.at = behind + 2;
        }
    }

    /// Whether nothing or a comment is left.
    pub(super) fn is_at_end(&mut self) -> bool {
        self.peek().is_none_or(|it| it == '#')
    }

    pub(super) fn take(&mut self, token: &str) -> bool {
        self.peek();
        let is_next =
            token.chars().enumerate().all(|(place, it)| self.letters.get(self.at + place) == Some(&it));
        self.at += if is_next { token.chars().count() } else { 0 };
        is_next
    }

    /// A word that stands alone, with a blank or the end behind it. A lane may be named like it, if a sign follows.
    pub(super) fn take_word(&mut self, word: &str) -> bool {
        let before = self.at;
        let is_alone = |it: Option<&char>| it.is_none_or(|it| it.is_whitespace());
        self.peek();
        // Phones begin a line with a capital by themselves.
        let next: String = self.letters[self.at..].iter().take(word.len()).collect();
        if next.eq_ignore_ascii_case(word) && is_alone(self.letters.get(self.at + word.len())) {
            self.at += word.len();
            let rest: String = self.letters[self.at..].iter().collect();
            let rest = rest.trim_start();
            if !rest.starts_with("->") && !rest.starts_with("-x") {
                return true;
            }
        }
        self.at = before;
        false
    }

    /// A word with nothing behind it. A lane may be named like it.
    pub(super) fn take_last_word(&mut self, word: &str) -> bool {
        let before = self.at;
        let is_it = self.take_word(word) && self.is_at_end();
        self.at = if is_it { self.at } else { before };
        is_it
    }

    /// A word with a colon that begins a line and says what follows: `lanes: a, b`, `Title: so`.
    pub(super) fn take_heading(&mut self, word: &str) -> bool {
        self.peek();
        let rest: String = self.letters[self.at..].iter().collect();
        let is_it = rest.get(..word.len()).is_some_and(|it| it.eq_ignore_ascii_case(word))
            && rest[word.len()..].starts_with(':');
        self.at += if is_it { word.len() + 1 } else { 0 };
        is_it
    }

    pub(super) fn end(&mut self, advice: &str) -> Result<(), Wrong> {
        if self.is_at_end() {
            return Ok(());
        }
        let rest: String = self.letters[self.at..].iter().take(20).collect();
        Err((self.column(), format!("{rest:?} is not understood here; {advice}")))
    }

    /// A name: letters, digits, `_`, `-`, `.`, `'` and `*`, or anything in quotes.
    pub(super) fn name(&mut self) -> Result<Word, Wrong> {
        let found = self.peek();
        let column = self.column();
        let text = match found {
            Some('"') => self.quoted()?,
            _ => {
                let from = self.at;
                while let Some(&letter) = self.letters.get(self.at) {
                    if self.is_at_arrow() || !(letter.is_alphanumeric() || "_-.'*".contains(letter)) {
                        break;
                    }
                    self.at += 1;
                }
                self.letters[from..self.at].iter().collect()
            }
        };
        if text.trim().is_empty() {
            return Err((
                column,
                "a lane's name is missing; write letters and digits, or put it in quotes".to_owned(),
            ));
        }
        Ok(Word { text, column })
    }

    pub(super) fn names(&mut self) -> Result<Vec<Word>, Wrong> {
        let mut names = vec![self.name()?];
        // Commas are welcome, and blanks do.
        while self.take(",") || self.peek().is_some_and(|it| it.is_alphanumeric() || it == '"') {
            names.push(self.name()?);
        }
        Ok(names)
    }

    pub(super) fn quoted(&mut self) -> Result<String, Wrong> {
        let column = self.column();
        self.at += 1;
        let from = self.at;
        match self.letters[from..].iter().position(|it| *it == '"') {
            Some(length) => {
                self.at = from + length + 1;
                Ok(self.letters[from..from + length].iter().collect())
            }
            None => Err((column, "a quote is not closed; add the closing `\"`".to_owned())),
        }
    }

    pub(super) fn number(&mut self) -> Result<u32, Wrong> {
        self.peek();
        let (from, column) = (self.at, self.column());
        while self.letters.get(self.at).is_some_and(char::is_ascii_digit) {
            self.at += 1;
        }
        let digits: String = self.letters[from..self.at].iter().collect();
        let number = digits.parse().ok().filter(|number| (1..=MAX_INSTANTS).contains(number));
        number.ok_or_else(|| (column, format!("expected a number of lines from 1 to {MAX_INSTANTS}")))
    }

    /// What a clock shows, up to a blank; a colon at its end begins the text, and a comma the next receiver.
    pub(super) fn reading(&mut self) -> Result<String, Wrong> {
        let (from, column) = (self.at, self.column());
        while self.letters.get(self.at).is_some_and(|it| !it.is_whitespace()) {
            self.at += 1;
        }
        while self.at > from && matches!(self.letters[self.at - 1], ':' | ',') {
            self.at -= 1;
        }
        if self.at == from {
            return Err((
                column,
                "`@` must be followed by a clock reading, such as `@10:05` or `@17`".to_owned(),
            ));
        }
        Ok(self.letters[from..self.at].iter().collect())
    }
}
