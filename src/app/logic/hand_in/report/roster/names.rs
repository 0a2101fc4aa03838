//! Compares the name on a hand-in with a name on a roster.

use crate::logic::hand_in::format::identity::Spelling;

/// Particles and suffixes that unrelated people have in common.
const PARTICLES: [&str; 20] = [
    "al", "bin", "binti", "da", "das", "de", "del", "della", "den", "der", "di", "dos", "du", "el", "jr",
    "la", "ter", "van", "von", "zu",
];

/// The first code point of the Chinese, Japanese and Korean scripts, in which one character can be a whole name.
const FIRST_CJK: char = '\u{2e80}';

/// Returns whether one name is the other, apart from spelling, spacing and omitted words.
pub(super) fn fit(one: &Spelling, other: &Spelling) -> bool {
    one.may_have_name_of(other) || joins(one, other) || joins(other, one)
}

/// Returns whether the names use one script and share no word. Names in different scripts cannot be compared.
pub(super) fn contradict(one: &Spelling, other: &Spelling) -> bool {
    let other_scripts = Vec::from_iter(other.letters().map(script));
    let is_comparable = one.letters().any(|letter| other_scripts.contains(&script(letter)));
    is_comparable && shared_words(one, other) == 0 && !fit(one, other)
}

/// Counts the words that both names have, without initials and particles.
pub(super) fn shared_words(one: &Spelling, other: &Spelling) -> usize {
    let is_initial = |word: &str| word.chars().count() == 1 && word.chars().all(|letter| letter < FIRST_CJK);
    let shared = one.words().filter(|word| other.words().any(|it| it == *word));
    shared.filter(|word| !is_initial(word) && !PARTICLES.contains(word)).count()
}

/// Returns whether `joined` is `spaced` with fewer spaces, as Chinese and Korean names usually are.
fn joins(joined: &Spelling, spaced: &Spelling) -> bool {
    let length = |name: &Spelling| name.words().map(str::len).sum::<usize>();
    length(joined) > 0
        && length(joined) == length(spaced)
        && spaced.words().all(|part| joined.words().any(|word| word.contains(part)))
}

/// Returns the first code point of the script of `letter`, which identifies that script.
fn script(letter: char) -> u32 {
    let code = u32::from(letter);
    match code {
        0..0x370 | 0x1e00..0x1f00 => 0,              // Latin
        0x370..0x400 | 0x1f00..0x2000 => 0x370,      // Greek
        0x400..0x530 => 0x400,                       // Cyrillic
        0x530..0x590 => 0x530,                       // Armenian
        0x590..0x600 => 0x590,                       // Hebrew
        0x600..0x900 => 0x600,                       // Arabic
        0x1200..0x13a0 => 0x1200,                    // Ethiopic
        0x3040..0x30a0 => 0x3040,                    // Hiragana
        0x30a0..0x3100 => 0x30a0,                    // Katakana
        0x3400..0xa000 | 0x20000..0x40000 => 0x3400, // Han
        0xac00..0xd7b0 => 0xac00,                    // Hangul
        // Most other scripts, such as those of India, have one block of 128 code points.
        _ => code & !0x7f,
    }
}
