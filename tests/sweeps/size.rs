//! Which of their two sizes the tests have. No other Rust file reads the variable, so that all agree on what it means.

/// Whether `LIGHTCONE_ALL=1` asks for the full size: every seed, the long searches and the mutants.
pub fn is_all() -> bool {
    std::env::var("LIGHTCONE_ALL").is_ok_and(|all| all == "1")
}
