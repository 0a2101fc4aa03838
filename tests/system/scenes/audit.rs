//! Tests the `audit` scene, which sums the stock of three stations from a snapshot triggered by clocks or by
//! markers.

use super::*;

#[test]
fn snapshot_total_is_correct_with_markers_but_wrong_with_wall_clocks() {
    let with = |markers| verdicts(&run("audit", None, &[("audit.writes-down", markers)]));
    assert_eq!([with(0), with(1)], ["-++", "++-"]);
}
