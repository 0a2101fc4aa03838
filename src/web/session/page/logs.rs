//! The state of opening a log. `lab::logs` reads the files, and `dialogs::log` shows how far that is.

use web_sys::File;

use crate::kit::prelude::*;

/// What is being read, or why reading has failed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Reading {
    /// Nothing.
    #[default]
    Nothing,
    /// The file of this name.
    Under(String),
    /// A file was refused: its name, and the reason without a full stop.
    Refused(String, String),
}

/// The log that is being opened. Copies share their state.
#[derive(Clone, Copy)]
pub struct Logs {
    /// What is being read.
    pub reading: RwSignal<Reading>,
    /// The files that were dropped or chosen last.
    pub files: StoredValue<Vec<File>, LocalStorage>,
    /// The text that was pasted as a log: it outlives its dialog.
    pub pasted: StoredValue<String>,
    /// The number of the latest request. Answers to earlier ones are ignored.
    request: StoredValue<u32>,
}

impl Logs {
    /// With nothing to read.
    pub fn new() -> Self {
        Self {
            reading: RwSignal::new(Reading::Nothing),
            files: StoredValue::new_local(Vec::new()),
            pasted: StoredValue::new(String::new()),
            request: StoredValue::new(0),
        }
    }

    /// Cancels the request that is under way.
    pub fn stop(self) {
        self.request.update_value(|request| *request = request.wrapping_add(1));
        self.reading.set(Reading::Nothing);
    }

    /// Replaces it by a request for the file of this name, and returns the new number.
    pub(crate) fn begin(self, name: &str) -> u32 {
        self.stop();
        self.reading.set(Reading::Under(name.to_owned()));
        self.request.get_value()
    }

    /// Whether the answer to a request is still wanted.
    pub(crate) fn awaits(self, request: u32) -> bool {
        self.request.get_value() == request
    }
}
