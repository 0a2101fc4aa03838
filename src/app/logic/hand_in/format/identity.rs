//! A learner's name and student number, with matching that tolerates different spellings.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_engine::base::Sort;
use lightcone_words::controls::printable;

use super::numerals;
use crate::logic::hand_in::{HandIn, MAX_NAME};

/// Comma-separated groups, each with a letter followed by its accented or final forms.
const ACCENTED_LETTERS: &str = "aàáâãäåāăąæạảấầẩẫậắằẳẵặ,cçćĉċč,dďđð,eèéêëēĕėęěẹẻẽếềểễệ,gĝğġģ,hĥħ,iìíîïĩīĭįıỉị,jĵ,kķ,lĺļľł,nñńņň,\
    oòóôõöøōŏőœơọỏốồổỗộớờởỡợ,rŕŗř,sśŝşšș,tţťț,uùúûüũūŭůűųưụủứừửữự,wŵ,yýÿŷỳỵỷỹ,zźżž,\
    αά,εέ,ηή,ιίϊΐ,οό,υύϋΰ,ωώ,σς,её,ий";

/// A learner's name and student number, as typed. Either may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The learner's name.
    pub name: String,
    /// The learner's student number.
    pub number: String,
}

impl Identity {
    /// Returns the name and student number on a hand-in.
    pub fn of(work: &HandIn) -> Self {
        Self { name: work.name.clone(), number: work.student_number.clone() }
    }

    /// Formats the name and student number on one line.
    pub fn says(&self) -> String {
        let parts = [self.name.trim(), self.number.trim()].into_iter().filter(|part| !part.is_empty());
        printable(&Vec::from_iter(parts).join(", ")).into_owned()
    }

    /// Returns the identity that a browser with this one has after restoring a file by `restored`. A missing name or
    /// number is taken from the file only if the other is the same in both, so that two people are never mixed.
    #[must_use]
    pub fn completed_from(&self, restored: &Self) -> Self {
        let mut own = self.clone();
        match [&self.name, &self.number].map(|part| part.trim().is_empty()) {
            [true, true] => own.clone_from(restored),
            [true, false]
                if numerals::student_number(&self.number) == numerals::student_number(&restored.number) =>
            {
                own.name.clone_from(&restored.name);
            }
            [false, true] if self.spelling().likeness(&restored.spelling()) >= Likeness::Reordered => {
                own.number.clone_from(&restored.number);
            }
            _ => {}
        }
        own
    }

    /// Encodes the name and student number as a single Base64 token.
    pub(crate) fn write(&self) -> String {
        URL_SAFE_NO_PAD.encode([self.name.trim(), "\n", self.number.trim()].concat())
    }

    pub(crate) fn read(word: &str) -> Option<Self> {
        let text = String::from_utf8(URL_SAFE_NO_PAD.decode(word).ok()?).ok()?;
        let parts: [&str; 2] = text.split_once('\n')?.into();
        let [name, number] = parts.map(|part| part.chars().take(MAX_NAME).collect());
        Some(Self { name, number })
    }

    /// Returns the normalised name and number.
    pub(crate) fn spelling(&self) -> Spelling {
        let split = |number: String| {
            let number = number.replace(|sign: char| !sign.is_alphanumeric(), "");
            let (letters, rest) = number.split_at(number.find(char::is_numeric).unwrap_or(0));
            [rest.trim_start_matches('0').to_owned(), letters.to_owned()]
        };
        let name = self.name.to_lowercase();
        let (family, given) = name.split_once(',').unwrap_or(("", &name));
        let in_order = [given, " ", family].concat();
        Spelling {
            name: words(&self.name),
            in_order: split_words(&in_order).join(" "),
            reordered: sorted_words(&name).join(" "),
            unaccented: sorted_words(&without_accents(&name).replace(['\'', '’'], "")),
            numbers: [numerals::to_ascii(&self.number), numerals::student_number(&self.number)].map(split),
            typed: [&self.name, &self.number]
                .map(|it| Vec::from_iter(it.to_lowercase().split_whitespace()).join(" ")),
        }
    }

    pub(crate) fn has_name_of(&self, other: &Self) -> bool {
        is_alike(&words(&self.name), &words(&other.name))
    }

    pub(crate) fn has_number_of(&self, other: &Self) -> bool {
        self.spelling().has_number_like(&other.spelling())
    }
}

/// How closely two names match, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Likeness {
    /// The names do not [match](Spelling::has_name_of).
    Different,
    /// They match only if `ue` may be `u`, or initials may be omitted.
    Loose,
    /// They have the same words apart from accents.
    Unaccented,
    /// They have the same words in a different order.
    Reordered,
    /// They differ at most in case and punctuation. A family name before a comma counts as last.
    Exact,
}

/// An [`Identity`] in a form that is quick to compare with a whole class.
pub(crate) struct Spelling {
    /// The name's full words, and its initials.
    name: [String; 2],
    /// The name's words in lower case, with the family name last.
    in_order: String,
    /// The name's words in lower case, sorted.
    reordered: String,
    /// The name's words in lower case and without accents, sorted.
    unaccented: Vec<String>,
    /// Two readings of the number, because `12.000` may mean 12000 or 12. Each is the number without its letter
    /// prefix, and that prefix.
    numbers: [[String; 2]; 2],
    /// The name and the number, with only case and spacing normalised.
    typed: [String; 2],
}

impl Spelling {
    /// Returns whether the two names match, ignoring case, punctuation, word order, accents, `oe` for `ö`,
    /// and initials that only one has.
    pub(crate) fn has_name_of(&self, other: &Self) -> bool {
        self.has_typed(other, 0) || is_alike(&self.name, &other.name)
    }

    /// Returns how closely the two names match.
    pub(crate) fn likeness(&self, other: &Self) -> Likeness {
        if self.in_order.is_empty() {
            if self.has_typed(other, 0) { Likeness::Exact } else { Likeness::Different }
        } else if self.in_order == other.in_order {
            Likeness::Exact
        } else if self.reordered == other.reordered {
            Likeness::Reordered
        } else if self.unaccented == other.unaccented {
            Likeness::Unaccented
        } else if self.has_name_of(other) {
            Likeness::Loose
        } else {
            Likeness::Different
        }
    }

    /// Returns whether the two student numbers match, ignoring case, punctuation, the script of their digits, a
    /// spreadsheet's notation, leading zeros, and a letter prefix that only one has.
    pub(crate) fn has_number_of(&self, other: &Self) -> bool {
        self.has_typed(other, 1) || self.has_number_like(other)
    }

    fn has_number_like(&self, other: &Self) -> bool {
        self.numbers.iter().any(|own| other.numbers.iter().any(|number| is_alike(own, number)))
    }

    /// Like [`Self::has_name_of`], but one name may also lack some words of the other, such as a middle name.
    pub(crate) fn may_have_name_of(&self, other: &Self) -> bool {
        let is_within = |short: &Self, long: &Self| {
            let words = || long.name.iter().flat_map(|words| words.split(' '));
            !short.name[0].is_empty()
                && short.name[0].split(' ').all(|word| words().any(|it| it == word))
                && short.name[1].split(' ').all(|initial| words().any(|it| it.starts_with(initial)))
        };
        self.has_name_of(other) || is_within(self, other) || is_within(other, self)
    }

    /// Returns whether the names and the numbers match. If neither has a number, the names must be typed alike.
    pub(crate) fn is_same_student(&self, other: &Self) -> bool {
        match self.typed[1].is_empty() && other.typed[1].is_empty() {
            true => self.has_typed(other, 0),
            false => self.has_number_of(other) && self.is_namesake_of(other),
        }
    }

    /// Like [`Self::has_name_of`], but `ue` may be `u` only if one of the names has an umlaut.
    pub(crate) fn is_namesake_of(&self, other: &Self) -> bool {
        self.has_name_of(other) && !self.differs_in_letters(other)
    }

    /// Returns whether the names' full words differ although neither has an umlaut, as `Yue` and `Yu` do.
    fn differs_in_letters(&self, other: &Self) -> bool {
        let [own, others] = [self, other].map(|name| name.unaccented.iter().filter(|word| word.len() > 1));
        self.reordered.is_ascii() && other.reordered.is_ascii() && own.ne(others)
    }

    /// Returns whether the numbers match and the names fit, or the names match and a number is missing.
    pub(crate) fn may_be(&self, other: &Self) -> bool {
        match self.typed[1].is_empty() || other.typed[1].is_empty() {
            true => self.has_name_of(other),
            false => self.has_number_of(other) && self.may_have_name_of(other),
        }
    }

    /// Returns the name's normalised words, without Latin initials.
    pub(crate) fn words(&self) -> impl Iterator<Item = &str> {
        self.name[0].split(' ').filter(|word| !word.is_empty())
    }

    /// Returns the name's letters, including its initials.
    pub(crate) fn letters(&self) -> impl Iterator<Item = char> {
        self.name.iter().flat_map(|words| words.chars()).filter(|sign| sign.is_alphabetic())
    }

    fn has_typed(&self, other: &Self, index: usize) -> bool {
        !self.typed[index].is_empty() && self.typed[index] == other.typed[index]
    }
}

/// Compares two `[main, optional]` pairs. The main parts must be equal and non-empty; the optional parts must
/// be equal if both are present.
fn is_alike([main, optional]: &[String; 2], other: &[String; 2]) -> bool {
    !main.is_empty()
        && *main == other[0]
        && (optional.is_empty() || other[1].is_empty() || *optional == other[1])
}

/// Removes the accents from a name in lower case.
fn without_accents(name: &str) -> String {
    let bare = |letter: char| {
        let forms = ACCENTED_LETTERS.split(',').find(|forms| forms.contains(letter));
        forms.and_then(|forms| forms.chars().next()).unwrap_or(letter)
    };
    String::from_iter(name.chars().filter(|sign| !is_combining(*sign)).map(bare)).replace('ß', "ss")
}

fn is_combining(sign: char) -> bool {
    ('\u{300}'..='\u{36f}').contains(&sign)
}

fn split_words(name: &str) -> Vec<String> {
    let words = name.split(|sign: char| !sign.is_alphanumeric() && !is_combining(sign));
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

fn sorted_words(name: &str) -> Vec<String> {
    let mut words = split_words(name);
    words.order();
    words
}

/// Normalises a name into its full words and its initials, each sorted and without accents.
fn words(name: &str) -> [String; 2] {
    let spellings = [("ae", "a"), ("oe", "o"), ("ue", "u"), ("'", ""), ("’", "")];
    let name = without_accents(&name.to_lowercase());
    let words = sorted_words(&spellings.iter().fold(name, |name, (from, to)| name.replace(from, to)));
    let of_length = |is_wanted: fn(usize) -> bool| {
        Vec::from_iter(words.iter().map(String::as_str).filter(|word| is_wanted(word.len()))).join(" ")
    };
    [of_length(|bytes| bytes > 1), of_length(|bytes| bytes == 1)]
}
