//! The state of a log import. `lab::logs` reads the files, and `dialogs::log` shows the progress.

use web_sys::File;

use crate::kit::prelude::*;

/// The status of a log import.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ImportStatus {
    /// No log is being read.
    #[default]
    Nothing,
    /// The file with this name is being read.
    Under(String),
    /// A file was rejected. Holds its name and the reason, without a full stop.
    Refused(String, String),
}

/// A handle to the state of the log import. Copies of this handle share state.
#[derive(Clone, Copy)]
pub struct Logs {
    /// The status of the current import.
    pub reading: RwSignal<ImportStatus>,
    /// The log files that were last dropped on the page or selected.
    pub files: StoredValue<Vec<File>, LocalStorage>,
    /// The pasted log text, which is kept after its dialog closes.
    pub pasted: StoredValue<String>,
    /// The sequence number of the latest request. Replies to earlier requests are ignored.
    request: StoredValue<u32>,
}

impl Logs {
    /// Creates the state with no import in progress.
    pub fn new() -> Self {
        Self {
            reading: RwSignal::new(ImportStatus::Nothing),
            files: StoredValue::new_local(Vec::new()),
            pasted: StoredValue::new(String::new()),
            request: StoredValue::new(0),
        }
    }

    /// Cancels the import in progress.
    pub fn stop(self) {
        self.request.update_value(|request| *request = request.wrapping_add(1));
        self.reading.set(ImportStatus::Nothing);
    }

    /// Cancels any import in progress, starts a request for the file `name`, and returns its sequence number.
    pub(crate) fn begin(self, name: &str) -> u32 {
        self.stop();
        self.reading.set(ImportStatus::Under(name.to_owned()));
        self.request.get_value()
    }

    /// Returns whether the reply to `request` is still wanted.
    pub(crate) fn awaits(self, request: u32) -> bool {
        self.request.get_value() == request
    }
}
