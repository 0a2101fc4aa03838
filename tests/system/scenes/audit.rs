//! Tests the `audit` scene, which sums the stock of three stations from a snapshot triggered by clocks or by
//! markers.

use super::*;

#[test]
fn right_clocks_give_a_wrong_sum_and_markers_a_right_one_of_a_state_that_never_was() {
    let with = |markers| verdicts(&run("audit", None, &[("audit.writes-down", markers)]));
    assert_eq!([with(0), with(1)], ["-++", "++-"]);
}
