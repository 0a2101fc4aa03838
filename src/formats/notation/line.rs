//! One line of the notation, read from left to right.
//!
//! Must not know which lanes there are, nor what stands on other lines.

mod arrows;
mod lettering;

use std::ops::Range;

use lightcone_engine::sim::EventKind;

use super::Wrong;

/// The longest that a message may take or that nothing happens, in instants.
pub(super) const MAX_INSTANTS: u32 = 1_000;

/// How many copies of a message may arrive.
const MAX_COPIES: usize = 8;

/// Behind how many signs of a label a statement is looked for.
const MAX_SIGNS: usize = 8;

/// The advice for what follows a text in quotes.
const INSIDE_QUOTES: &str = "put all of the text between one pair of quotes";

/// What a node may do beside sending, and the words for it.
pub(super) const VERBS: [(&str, EventKind); 8] = [
    ("does", EventKind::Local),
    ("decides", EventKind::Decide),
    ("writes", EventKind::Write),
    ("timer", EventKind::Timer),
    ("crashes", EventKind::Crash),
    ("restarts", EventKind::Restart),
    ("pauses", EventKind::Pause),
    ("resumes", EventKind::Resume),
];

/// What a line says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Line {
    Nothing,
    Title(String),
    Lanes(Vec<Word>),
    Pinned,
    Wait(u32),
    Deeds(Vec<Deed>),
    /// A cut's name, and lanes with their counts of events.
    Cut(Word, Vec<(Word, usize)>),
}

/// A word and the letter on its line at which it begins, counted from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Word {
    pub(super) text: String,
    pub(super) column: usize,
}

/// Something that a lane does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Deed {
    pub(super) lane: Word,
    /// The name of its event.
    pub(super) name: Option<Word>,
    /// Its letters on the line.
    pub(super) span: Range<usize>,
    /// What the lane's clock shows, as it is written.
    pub(super) reading: String,
    pub(super) what: What,
    pub(super) text: String,
    pub(super) spelling: Spelling,
}

/// What tells a statement from a line that only looks like one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Spelling {
    /// Whether it is a word, a colon and a label, as a heading is too.
    pub(super) is_bare: bool,
    /// The column of its label, if that has no quotes.
    pub(super) label: Option<usize>,
}

/// What is done, with the receivers by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum What {
    Event(EventKind),
    Message(Message),
    /// A message from somewhere that has no lane.
    FromOutside,
    /// A message to somewhere that has no lane.
    ToOutside,
    /// About something that was named before: a message, or a stretch of time.
    Named(Verb, Word),
}

/// A message, perhaps to several.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Message {
    /// Each receiver, and how long each copy to it takes; none if it is lost, or if a later line says when it arrives.
    pub(super) to: Vec<(Word, Vec<u32>)>,
    /// What the clock of each receiver shows then, if it is said.
    pub(super) readings: Vec<String>,
    /// By which name a later line says when it arrives.
    pub(super) name: Option<Word>,
    /// For each receiver, the names of its receives.
    pub(super) receives: Vec<Vec<Option<Word>>>,
    /// How many of the first receivers it reaches. To the others it is lost.
    pub(super) reached: usize,
    pub(super) by: String,
    /// After how many instants it is lost, if that is said.
    pub(super) after: Option<u32>,
}

/// What is done with something that has a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verb {
    /// A message arrives.
    Receives,
    /// A message that arrived before is handed on.
    Delivers,
    /// A stretch of time begins.
    Begins,
    /// It ends.
    Ends,
}

/// The words for what is done with something that has a name.
const NAMED: [(&str, Verb); 4] = [
    ("receives", Verb::Receives),
    ("delivers", Verb::Delivers),
    ("begins", Verb::Begins),
    ("ends", Verb::Ends),
];

/// Whether a word may follow a lane.
pub(super) fn is_verb(word: &str) -> bool {
    let verbs = VERBS.iter().map(|(verb, _)| verb);
    verbs.chain(NAMED.iter().map(|(verb, _)| verb)).any(|verb| verb.eq_ignore_ascii_case(word))
}

/// Reads a line, and counts the letters before its comment. Before anything has happened, `lanes:` is no lane.
pub(super) fn read(text: &str, is_head: bool) -> Result<(Line, usize), Wrong> {
    // Word processors and phones type quotes of their own.
    let letters = text.chars().map(|letter| match letter {
        '“' | '”' | '„' => '"',
        '\u{a0}' => ' ',
        letter => letter,
    });
    let mut reader = Reader::new(letters);
    // PlantUML's frame, and comments as programs have them.
    let is_left_out = ["@start", "@end", "//", "%"].iter().any(|sign| text.trim_start().starts_with(sign));
    reader.skip_bullet();
    let start = reader.at;
    let line = match is_left_out || reader.is_at_end() {
        true => Line::Nothing,
        // A lane may be named `cut`, so its statements come first.
        false => reader.line(is_head).or_else(|wrong| reader.cut(start).unwrap_or(Err(wrong)))?,
    };
    Ok((line, reader.at))
}

/// A name as a line has to spell it: in quotes, unless it is read whole without them.
pub(super) fn spelt(name: &str) -> String {
    let mut reader = Reader::new(name.chars());
    if reader.name().is_ok_and(|word| word.text == name) { name.to_owned() } else { format!("\"{name}\"") }
}

/// The statement with which a text begins, if any.
pub(super) fn statement(text: &str) -> Option<Deed> {
    Reader::new(text.chars()).deed().ok()
}

/// The statements that a label has behind `;`, `&`, `,` or `|`, each with that sign and the number of letters before the sign.
pub(super) fn statements_in(label: &str) -> impl Iterator<Item = (usize, char, Deed)> {
    let signs = label.char_indices().enumerate().filter(|(_, (_, sign))| ";&,|".contains(*sign));
    signs.take(MAX_SIGNS).filter_map(move |(before, (at, sign))| {
        let mut reader = Reader::new(label[at + 1..].chars());
        let deed = reader.deed().ok()?;
        (reader.has_text || reader.peek().is_none_or(|it| ";&".contains(it))).then_some((before, sign, deed))
    })
}

struct Reader {
    letters: Vec<char>,
    at: usize,
    /// Whether the last deed had a colon.
    has_text: bool,
    /// The column of its label, if that has no quotes.
    label: Option<usize>,
}

impl Reader {
    fn new(letters: impl Iterator<Item = char>) -> Self {
        Self { letters: letters.collect(), at: 0, has_text: false, label: None }
    }

    fn line(&mut self, is_head: bool) -> Result<Line, Wrong> {
        if is_head && self.take_heading("title") || self.take_word("title") {
            return Ok(Line::Title(self.text_to_end()?));
        }
        let (line, advice) = if is_head && self.take_heading("lanes") || self.take_word("lanes") {
            (
                Line::Lanes(self.names()?),
                "put commas between the lanes, and a name with other signs in quotes",
            )
        } else if self.take_word("wait") {
            (Line::Wait(if self.is_at_end() { 1 } else { self.number()? }), "`wait` takes a number alone")
        } else if self.take_last_word("pinned") {
            return Ok(Line::Pinned);
        } else {
            let mut deeds = vec![self.deed()?];
            while self.take("&") {
                deeds.push(self.deed()?);
            }
            let advice = match deeds.last() {
                // Only a text in quotes ends before its line does.
                Some(_) if self.has_text => INSIDE_QUOTES,
                Some(Deed { what: What::Named(Verb::Begins | Verb::Ends, _), .. }) => {
                    "put a name of several words in quotes, as in `a begins \"hard work\"`"
                }
                _ => "put text behind a `:`",
            };
            (Line::Deeds(deeds), advice)
        };
        self.end(advice).map(|()| line)
    }

    fn column(&self) -> usize {
        self.at + 1
    }

    fn peek(&mut self) -> Option<char> {
        while self.letters.get(self.at).is_some_and(|it| it.is_whitespace()) {
            self.at += 1;
        }
        self.letters.get(self.at).copied()
    }

    /// The line may be one of a list: `- a -> b`, `1. a -> b`.
    fn skip_bullet(&mut self) {
        let is_sign = self.peek().is_some_and(|it| "-*•".contains(it));
        let digits = self.letters[self.at..].iter().take_while(|it| it.is_ascii_digit()).count();
        let behind = self.at + if is_sign { 0 } else { digits };
        let is_bullet = is_sign || digits > 0 && matches!(self.letters.get(behind), Some('.' | ')'));
        if is_bullet && self.letters.get(behind + 1) == Some(&' ') {
            self.at = behind + 2;
        }
    }

    /// Whether nothing or a comment is left.
    fn is_at_end(&mut self) -> bool {
        self.peek().is_none_or(|it| it == '#')
    }

    fn take(&mut self, token: &str) -> bool {
        self.peek();
        let is_next =
            token.chars().enumerate().all(|(place, it)| self.letters.get(self.at + place) == Some(&it));
        self.at += if is_next { token.chars().count() } else { 0 };
        is_next
    }

    /// A word that stands alone, with a blank or the end behind it. A lane may be named like it, if a sign follows.
    fn take_word(&mut self, word: &str) -> bool {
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
    fn take_last_word(&mut self, word: &str) -> bool {
        let before = self.at;
        let is_it = self.take_word(word) && self.is_at_end();
        self.at = if is_it { self.at } else { before };
        is_it
    }

    /// A word with a colon that begins a line and says what follows: `lanes: a, b`, `Title: so`.
    fn take_heading(&mut self, word: &str) -> bool {
        self.peek();
        let rest: String = self.letters[self.at..].iter().collect();
        let is_it = rest.get(..word.len()).is_some_and(|it| it.eq_ignore_ascii_case(word))
            && rest[word.len()..].starts_with(':');
        self.at += if is_it { word.len() + 1 } else { 0 };
        is_it
    }

    fn end(&mut self, advice: &str) -> Result<(), Wrong> {
        if self.is_at_end() {
            return Ok(());
        }
        let rest: String = self.letters[self.at..].iter().take(20).collect();
        Err((self.column(), format!("{rest:?} is not understood here; {advice}")))
    }

    /// A name: letters, digits, `_`, `-`, `.`, `'` and `*`, or anything in quotes.
    fn name(&mut self) -> Result<Word, Wrong> {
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

    fn names(&mut self) -> Result<Vec<Word>, Wrong> {
        let mut names = vec![self.name()?];
        // Commas are welcome, and blanks do.
        while self.take(",") || self.peek().is_some_and(|it| it.is_alphanumeric() || it == '"') {
            names.push(self.name()?);
        }
        Ok(names)
    }

    /// Names with commas between, each with what its clock shows and the times of its copies: what follows without a comma is
    /// no name.
    fn receivers(&mut self, mut message: Message, arrives: bool) -> Result<Message, Wrong> {
        loop {
            let name = self.name()?;
            message.reached += usize::from(arrives);
            message.receives.push(self.event_names()?);
            message.readings.push(if arrives && self.take("@") { self.reading()? } else { String::new() });
            message.to.push((name, self.times(arrives)?));
            if !self.take(",") {
                return Ok(message);
            }
        }
    }

    fn quoted(&mut self) -> Result<String, Wrong> {
        let column = self.column();
        self.at += 1;
        let from = self.at;
        match self.letters[from..].iter().position(|it| *it == '"') {
            Some(length) => {
                self.at = from + length + 1;
                Ok(self.letters[from..from + length].iter().collect())
            }
            None => Err((column, "a quote is not closed; put another `\"` behind it".to_owned())),
        }
    }

    fn number(&mut self) -> Result<u32, Wrong> {
        self.peek();
        let (from, column) = (self.at, self.column());
        while self.letters.get(self.at).is_some_and(char::is_ascii_digit) {
            self.at += 1;
        }
        let digits: String = self.letters[from..self.at].iter().collect();
        let number = digits.parse().ok().filter(|number| (1..=MAX_INSTANTS).contains(number));
        number
            .ok_or_else(|| (column, format!("a number of lines from 1 to {MAX_INSTANTS} should stand here")))
    }

    fn deed(&mut self) -> Result<Deed, Wrong> {
        self.peek();
        let start = self.at;
        if self.take_arrow() {
            let (lane, name) = (self.name()?, self.event_name()?);
            let text = self.text_behind_colon()?.unwrap_or_default();
            return Ok(Deed {
                lane,
                name,
                span: start..self.at,
                reading: String::new(),
                what: What::FromOutside,
                text,
                spelling: Spelling { is_bare: false, label: self.label },
            });
        }
        let (lane, name) = (self.name()?, self.event_name()?);
        let reading = if self.take("@") { self.reading()? } else { String::new() };
        let is_bare =
            self.peek() == Some(':') && self.letters[start] != '"' && name.is_none() && reading.is_empty();
        let what = if self.take_arrow() {
            self.skip_activation();
            match self.peek() {
                None | Some(':' | '&' | '#') => What::ToOutside,
                Some(_) => self.message(true)?,
            }
        } else if self.take("-x") || self.take("--x") {
            self.message(false)?
        } else if self.peek() == Some(':')
            || ((name.is_some() || !reading.is_empty()) && (self.is_at_end() || self.peek() == Some('&')))
        {
            What::Event(EventKind::Local)
        } else {
            self.verb()?
        };
        // A message with a name and no words is called by it.
        let label = match &what {
            What::Message(Message { name: Some(name), .. }) => name.text.clone(),
            _ => String::new(),
        };
        let text = self.text_behind_colon()?.unwrap_or(label);
        let spelling = Spelling { is_bare, label: self.label };
        Ok(Deed { lane, name, span: start..self.at, reading, what, text, spelling })
    }

    /// What a clock shows, up to a blank; a colon at its end begins the text, and a comma the next receiver.
    fn reading(&mut self) -> Result<String, Wrong> {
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
                "behind `@` stands what the clock shows, such as `@10:05` or `@17`".to_owned(),
            ));
        }
        Ok(self.letters[from..self.at].iter().collect())
    }

    fn verb(&mut self) -> Result<What, Wrong> {
        let column = self.column();
        let from = self.at;
        while self.letters.get(self.at).is_some_and(|it| it.is_alphabetic()) {
            self.at += 1;
        }
        let word = self.letters[from..self.at].iter().collect::<String>().to_lowercase();
        if let Some((_, verb)) = NAMED.iter().find(|(verb, _)| *verb == word) {
            if self.is_at_end() || matches!(self.peek(), Some(':' | '&')) {
                let (what, example) = match verb {
                    Verb::Receives | Verb::Delivers => ("the name that `as` gave a message", "m1"),
                    Verb::Begins | Verb::Ends => ("the name of a stretch of time", "\"hard work\""),
                };
                let says = format!("behind `{word}` comes {what}, without a `:`, as in `a {word} {example}`");
                return Err((self.column(), says));
            }
            return Ok(What::Named(*verb, self.name()?));
        }
        VERBS.iter().find(|(verb, _)| *verb == word).map(|(_, kind)| What::Event(*kind)).ok_or_else(|| {
            let verbs: Vec<&str> =
                VERBS.iter().map(|(verb, _)| *verb).chain(NAMED.iter().map(|(verb, _)| *verb)).collect();
            let says = format!("behind a lane comes `->`, `-x`, `:` or one of {}", verbs.join(", "));
            (column, says)
        })
    }

    /// How long each copy to a receiver takes.
    fn times(&mut self, arrives: bool) -> Result<Vec<u32>, Wrong> {
        let mut copies = Vec::new();
        while self.peek() == Some('+') {
            let column = self.column();
            self.at += 1;
            if !arrives {
                return Err((
                    column,
                    "what is lost takes no time; leave the number out, or write `->`".to_owned(),
                ));
            }
            copies.push(self.number()?);
            if copies.len() > MAX_COPIES {
                return Err((column, format!("more than {MAX_COPIES} copies arrive; leave some out")));
            }
        }
        Ok(copies)
    }

    /// Receivers, how long each copy takes, by which name it is received, and what lost it when.
    fn message(&mut self, arrives: bool) -> Result<What, Wrong> {
        let mut message = self.receivers(Message::default(), arrives)?;
        if arrives && self.take_word("as") {
            message.name = Some(self.name()?);
        }
        for (_, copies) in &mut message.to {
            if copies.is_empty() && arrives && message.name.is_none() {
                copies.push(1);
            }
        }
        if arrives && self.take("-x") {
            message = self.receivers(message, false)?;
        }
        let arrives = message.reached == message.to.len();
        if self.take_word("by") {
            if arrives {
                return Err((self.column() - 2, "only what is lost (`-x`) is lost by something".to_owned()));
            }
            message.by = self.name()?.text;
        }
        if self.take_word("after") {
            if arrives {
                let says =
                    "`after` is for what is lost (`-x`); write `+3` for a message that takes three lines";
                return Err((self.column() - "after".len(), says.to_owned()));
            }
            message.after = Some(self.number()?);
        }
        Ok(What::Message(message))
    }

    fn text_behind_colon(&mut self) -> Result<Option<String>, Wrong> {
        self.has_text = self.take(":");
        self.label = (self.has_text && self.peek() != Some('"')).then(|| self.column());
        self.has_text.then(|| self.text()).transpose()
    }

    /// What stands behind a colon, up to the next deed, a comment or the end.
    fn text(&mut self) -> Result<String, Wrong> {
        if self.peek() == Some('"') {
            return self.quoted();
        }
        let from = self.at;
        while let Some(&letter) = self.letters.get(self.at) {
            let is_blank = |it: Option<&char>| it.is_none_or(|it| it.is_whitespace());
            // `#7` is a text, and `# so` a comment; so `AT&T`, and `a: x & b: y`.
            let is_alone = is_blank(self.letters.get(self.at + 1)) && is_blank(self.letters.get(self.at - 1));
            if is_alone && matches!(letter, '&' | '#') {
                break;
            }
            self.at += 1;
        }
        let text: String = self.letters[from..self.at].iter().collect();
        Ok(text.trim().to_owned())
    }

    /// The rest of the line as a text; `&` is a letter there.
    fn text_to_end(&mut self) -> Result<String, Wrong> {
        if self.peek() == Some('"') {
            let text = self.quoted()?;
            return self.end(INSIDE_QUOTES).map(|()| text);
        }
        let rest: String = self.letters[self.at..].iter().collect();
        Ok(rest.split(" #").next().unwrap_or_default().trim().to_owned())
    }
}
