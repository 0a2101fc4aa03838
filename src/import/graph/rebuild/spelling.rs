//! Detects whether one name is a misspelling of another.
//!
//! Names in a series differ by design, such as `node-1` and `node-2`, or `worker-a` and `worker-b`. A
//! difference in a digit or in the last letter therefore means a different name. An earlier inserted, deleted
//! or replaced letter is a typo, as are two transposed letters. Must not depend on what the names refer to.

/// Minimum length of a name that is checked for typos.
const MIN_LENGTH: usize = 4;

/// Returns whether `name` is `right` with at most one typo, ignoring case and punctuation.
pub(super) fn is_misspelt(name: &str, right: &str) -> bool {
    let plain = |name: &str| -> Vec<char> {
        name.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect()
    };
    let (name, right) = (plain(name), plain(right));
    if name == right {
        return true;
    }
    if name.len().min(right.len()) < MIN_LENGTH {
        return false;
    }
    let same =
        |one: &[char], other: &[char]| one.iter().zip(other).take_while(|(one, other)| one == other).count();
    let from = same(&name, &right);
    let (name, right) = (&name[from..], &right[from..]);
    let is_slip =
        |letters: &[char], rest: &[char]| !rest.is_empty() && !letters.iter().any(char::is_ascii_digit);
    match (name, right) {
        ([a, b, rest @ ..], [c, d, other @ ..]) if a == d && b == c && rest == other => {
            is_slip(&[*a, *b], &['-'])
        }
        ([a, rest @ ..], [b, other @ ..]) if rest == other => is_slip(&[*a, *b], rest),
        ([a, rest @ ..], right) if rest == right => is_slip(&[*a], rest),
        (name, [a, rest @ ..]) if name == rest => is_slip(&[*a], rest),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typo_detection_distinguishes_misspellings_from_deliberately_similar_names() {
        for (name, right) in [
            ("gaet", "gate"),
            ("Gate", "gate"),
            ("gte_way", "gateway"),
            ("serverr-1", "server-1"),
            ("sarver", "server"),
        ] {
            assert!(is_misspelt(name, right), "{name} {right}");
        }
        for (name, right) in [
            ("ben", "ann"),
            ("b", "a"),
            ("node-1", "node-2"),
            ("worker-a", "worker-b"),
            ("node1", "node12"),
            ("web", "gate"),
        ] {
            assert!(!is_misspelt(name, right), "{name} {right}");
        }
    }
}
