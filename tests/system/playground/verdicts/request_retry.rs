//! Tests the headlines of retries that a user forces, or that reach a server without its disk.

use super::headlines::Ended;

fn headline(set: &str) -> String {
    Ended::try_new("request-retry", set).unwrap().text()
}

#[test]
fn wiped_server_executes_a_retry_again() {
    let crash = "drop send \"done\" at S; at 1.2 s crash S";
    let with_keys =
        |repair| headline(&format!("thruster.remedy = keys-in-one-step; {crash}; at 1.4 s {repair} S"));
    assert_eq!(
        with_keys("restart"),
        "Vega recognised a repeated request by its key, and replied without executing it again."
    );
    assert_eq!(
        with_keys("wipe"),
        "Vega executed a request more than once, because it had lost its record of request 1 when it restarted without its disk"
    );
    // Without keys, the disk makes no difference.
    assert!(
        headline(&format!("{crash}; at 1.4 s wipe S")).ends_with("was lost, so Kourou timed out and retried")
    );
}

#[test]
fn forced_timeout_is_not_blamed_on_the_network() {
    let early = "Vega executed a request more than once, because Kourou timed out early and retried";
    assert_eq!(headline("at 1.01 s timeout G; at 1.02 s timeout G"), early);
    // Only the first retry is due to the loss, and that retry is the first execution.
    let lost = "drop send \"burn\" at G; at 1.01 s timeout G; at 1.02 s timeout G";
    assert_eq!(headline(&format!("{lost}; at 1.03 s timeout G; at 1.04 s timeout G")), early);
}
