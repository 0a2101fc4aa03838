//! Fuzzes the parser and the interpreter of pseudocode. Any input must give a run, or an error with a place and a remedy.

#![no_main]

use libfuzzer_sys::fuzz_target;
use lightcone_course::protocols::algorithm;

fuzz_target!(|data: &[u8]| {
    match algorithm::read(&String::from_utf8_lossy(data)) {
        Ok(protocol) => drop(protocol.outcome(&protocol.run.spec)),
        Err(error) => assert!(error.line > 0 && error.column > 0 && !error.remedy.is_empty(), "{error}"),
    }
});
