//! Finds the external tools that the commands need, and installs any that are missing.
//!
//! Versions are checked where they matter. A tool that the user has installed for other projects is never
//! replaced.

pub mod actionlint;
pub mod browser;
pub mod cargo_tools;
mod conda;
pub mod node;
pub mod rust;
mod system;
