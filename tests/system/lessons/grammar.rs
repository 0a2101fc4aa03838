//! The rules of play that are the same in every lesson.

use super::walk::At;

/// The linter checks their marks.
pub fn a_fix_offers_three_or_four_lines(at: At<'_>) -> Option<String> {
    let own = at.moment().own_mend()?.program();
    at.lesson.count();
    let offers = &at.staging.offers;
    let has_own = offers.iter().any(|offer| offer.is_right && Some(offer.program.as_str()) == own);
    (!(3..=4).contains(&offers.len()) || !has_own)
        .then(|| "offer three or four lines in `mend choices`, with that of the `mend` block".to_owned())
}
