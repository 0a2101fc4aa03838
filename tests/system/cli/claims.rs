//! Tests the exit status of the `claims` command. Its counts are checked in
//! `tests/sweeps/commands/claims.rs`.

use super::lightcone;

#[test]
fn claims_command_fails_only_when_a_checked_property_is_violated() {
    assert_eq!(lightcone(&["claims", "crossed-letters"]).status, 0);
    let answer = lightcone(&["claims", "last-write-wins"]);
    assert_eq!(answer.status, 1, "by wall clocks the later write loses, which is what the scene shows");
    assert!(answer.err.contains("lightcone run last-write-wins --seed 17"), "{}", answer.err);
}
