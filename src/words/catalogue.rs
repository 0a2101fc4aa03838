//! A hash table of strings that is built and queried at compile time.

/// A catalogue entry, as (key, text).
type Entry = (&'static str, &'static str);

/// A package's user-facing strings, indexed by key. Created with [`catalogue!`](crate::catalogue!).
#[derive(Clone, Copy, Debug)]
pub struct Catalogue(#[doc(hidden)] pub &'static [Option<Entry>]);

/// Builds a [`Catalogue`] from the contents of a string file. A duplicate key is a compile error.
#[macro_export]
macro_rules! catalogue {
    ($file:expr) => {{
        const FILE: &str = $file;
        $crate::Catalogue(&const { $crate::Catalogue::table::<{ $crate::Catalogue::slots(FILE) }>(FILE) })
    }};
}

impl Catalogue {
    /// Returns the string with the key `name`, if any.
    pub const fn find(self, name: &str) -> Option<&'static str> {
        match self.0[slot(self.0, name)] {
            Some((_, text)) => Some(text),
            None => None,
        }
    }

    /// Returns the string with the key `name`, for use in constants.
    ///
    /// # Panics
    /// If the key does not exist. In a constant, this is a compile error.
    pub const fn text(self, name: &str) -> &'static str {
        self.find(name).expect("the package's `words.txt` has no text of this name")
    }

    /// Returns the hash table size for a string file. Lines average over 40 bytes, so the table stays sparse.
    #[doc(hidden)]
    pub const fn slots(file: &str) -> usize {
        file.len() / 16 + 16
    }

    #[doc(hidden)]
    pub const fn table<const SLOTS: usize>(mut file: &'static str) -> [Option<Entry>; SLOTS] {
        let (mut table, mut free) = ([None; SLOTS], SLOTS);
        while !file.is_empty() {
            let (line, rest) = split(file, b'\n');
            file = rest;
            let (name, text) = split(split(line, b'\r').0, b':');
            if let ([first, ..], [b' ', ..]) = (name.as_bytes(), text.as_bytes())
                && *first != b'#'
            {
                let at = slot(&table, name);
                assert!(table[at].is_none(), "a name stands twice in `words.txt`");
                table[at] = Some((name, text.split_at(1).1));
                free -= 1;
                assert!(free > 0, "the table is full: raise `Catalogue::slots`");
            }
        }
        table
    }

    #[doc(hidden)]
    pub const fn copy<const LENGTH: usize>(text: &[u8]) -> [u8; LENGTH] {
        *text.first_chunk().expect("the length is the text's own")
    }

    #[doc(hidden)]
    pub const fn as_str(copy: &[u8]) -> &str {
        match std::str::from_utf8(copy) {
            Ok(text) => text,
            Err(_) => panic!("a copy of a text is UTF-8"),
        }
    }
}

/// Finds the slot that holds the key `name`, or the empty slot where it would go, by linear probing.
const fn slot(table: &[Option<Entry>], name: &str) -> usize {
    let mut at = crate::fnv::hash32(name.as_bytes()) as usize % table.len();
    while let Some((there, _)) = table[at]
        && !is_equal(there.as_bytes(), name.as_bytes())
    {
        at = (at + 1) % table.len();
    }
    at
}

const fn is_equal(mut one: &[u8], mut other: &[u8]) -> bool {
    while let ([a, more @ ..], [b, rest @ ..]) = (one, other)
        && *a == *b
    {
        (one, other) = (more, rest);
    }
    one.is_empty() && other.is_empty()
}

/// Splits `text` at the first `separator`. If there is none, the second part is empty.
const fn split(text: &str, separator: u8) -> (&str, &str) {
    let mut rest = text.as_bytes();
    while let [byte, more @ ..] = rest {
        if *byte == separator {
            let (before, after) = text.split_at(text.len() - rest.len());
            return (before, after.split_at(1).1);
        }
        rest = more;
    }
    (text, "")
}
