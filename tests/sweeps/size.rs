//! Selects between quick and full tests. No other Rust file reads `LIGHTCONE_ALL`, so that it is interpreted
//! consistently.

/// Returns whether `LIGHTCONE_ALL=1` is set, which enables all seeds, the long searches and mutation testing.
pub fn is_all() -> bool {
    std::env::var("LIGHTCONE_ALL").is_ok_and(|all| all == "1")
}
