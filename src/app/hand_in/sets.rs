//! Further sets of a built-in problem set, such as `practice-vector-set-2`: the same text under another id.
//!
//! Problems and progress follow from a lesson's id, so each set has its own. `www/maker.js` writes these ids.

use lightcone_course::lesson::syllabus::{Topic, problem_sets};
use lightcone_words::say;

/// The problem set that an id repeats, and the number of the set, from 2 to 99.
pub fn origin(id: &str) -> Option<(&'static Topic, u8)> {
    let (first, number) = id.rsplit_once("-set-")?;
    let n = (2..100).find(|n: &u8| n.to_string() == number)?;
    Some((problem_sets::all().find(|topic| topic.id == first)?, n))
}

/// The text of a set, from that of the first one.
pub fn text(first: &str, n: u8) -> String {
    let (title, steps) = first.trim_start().split_once('\n').unwrap_or((first, ""));
    [&say!("set.title", title = title.trim_end(), n), "\n", steps].concat()
}
