//! Additional copies of a built-in problem set, such as `practice-vector-set-2`, which have the same source
//! under a different ID.
//!
//! Problems and progress are derived from a lesson's ID, so each copy has its own. `www/maker.js` generates
//! these IDs.

use lightcone_course::lesson::syllabus::{Topic, problem_sets};
use lightcone_words::say;

/// Parses an ID such as `practice-vector-set-2` into the original problem set and the copy's number, from 2
/// to 99.
pub fn origin(id: &str) -> Option<(&'static Topic, u8)> {
    let (first, number) = id.rsplit_once("-set-")?;
    let n = (2..100).find(|n: &u8| n.to_string() == number)?;
    Some((problem_sets::all().find(|topic| topic.id == first)?, n))
}

/// Generates copy number `n` of a problem set from the original's source, by changing its title.
pub fn text(first: &str, n: u8) -> String {
    let (title, steps) = first.trim_start().split_once('\n').unwrap_or((first, ""));
    [&say!("set.title", title = title.trim_end(), n), "\n", steps].concat()
}
