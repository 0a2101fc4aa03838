//! Tests the `audit` scene, which sums the stock of three stations from a snapshot triggered by clocks or by
//! markers.

use super::*;

#[test]
fn clock_snapshot_miscounts_and_marker_snapshot_is_consistent_but_never_occurred() {
    let with = |markers| verdicts(&run("audit", None, &[("audit.writes-down", markers)]));
    assert_eq!([with(0), with(1)], ["-++", "++-"]);
}
