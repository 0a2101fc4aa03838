//! Looks for the words of `vocabulary.txt` in a label.

const FILE: &str = include_str!("vocabulary.txt");

/// A list of words that suggest what a label means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keywords {
    /// The line changes nothing.
    Read,
    /// The line is a write that is harmless to repeat.
    Idempotent,
    /// The sender does not wait for the message to be handled.
    OneWay,
    /// A majority of replies is enough.
    Majority,
    /// The line detects duplicates.
    DuplicateCheck,
    /// The lane is a message broker.
    Broker,
    /// The line starts a transaction.
    Transaction,
}

impl Keywords {
    const fn key(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Idempotent => "idempotent",
            Self::OneWay => "one-way",
            Self::Majority => "majority",
            Self::DuplicateCheck => "duplicate-check",
            Self::Broker => "broker",
            Self::Transaction => "transaction",
        }
    }

    /// Returns whether `text` contains one of the words.
    pub fn occur_in(self, text: &str) -> bool {
        let words = spaced_words(text);
        let list = lightcone_words::entries(FILE).find(|(key, _)| *key == self.key());
        let (_, list) = list.expect("the file has every list");
        list.split(", ").any(|entry| match entry.strip_suffix('*') {
            Some(stem) => words.contains(&format!(" {stem}")),
            None => words.contains(&format!(" {entry} ")),
        })
    }
}

/// Returns the English words of `text` in lower case, with a space before and after each.
fn spaced_words(text: &str) -> String {
    let mut words = String::from(" ");
    let mut previous = ' ';
    for letter in text.chars().chain([' ']) {
        let starts_word = previous.is_ascii_lowercase() && letter.is_ascii_uppercase();
        if (starts_word || !letter.is_ascii_alphabetic()) && !words.ends_with(' ') {
            words.push(' ');
        }
        if letter.is_ascii_alphabetic() {
            words.push(letter.to_ascii_lowercase());
        }
        previous = letter;
    }
    words
}
