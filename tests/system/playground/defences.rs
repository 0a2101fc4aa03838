//! Tests of the defences under the Lab's switches.

pub(super) mod choosing;
mod diagram;
mod properties;
mod sentences;
