//! Opening logs: files that are dropped anywhere on the page, chosen in the dialog or pasted into it.
//!
//! Reading is left to the worker; while it lasts the page goes on. What was dropped last is remembered, so that it can be
//! read again with an expression. Must not know any format, nor how a log is shown.

use js_sys::{Array, Uint8Array};
use lightcone_app::{Dialog, LogFile, Msg, PageMsg, Panel};
use lightcone_formats::Options;
use lightcone_formats::worker_protocol::{Answer, Ask};
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

use crate::kit::dom;
use crate::kit::prelude::*;
use crate::kit::reading::{self, Failure};
use crate::kit::words::say;
use crate::session::page::{Page, Tab};

/// What is being read, and what came of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Reading {
    /// Nothing.
    #[default]
    Nothing,
    /// The file of this name.
    Under(String),
    /// A file was refused: its name, and why in a sentence without its end.
    Refused(String, String),
}

/// The state of reading. Copies are the same.
#[derive(Clone, Copy)]
pub struct Logs {
    /// What is being read.
    pub reading: RwSignal<Reading>,
    /// The files that were dropped or chosen last.
    pub files: StoredValue<Vec<File>, LocalStorage>,
    /// The text that was pasted as a log: it outlives its dialog.
    pub pasted: StoredValue<String>,
    /// Counts what was asked for, so that an answer which nobody waits for any more is known.
    asked: StoredValue<u32>,
}

impl Logs {
    /// Nothing is read.
    pub fn new() -> Self {
        Self {
            reading: RwSignal::new(Reading::Nothing),
            files: StoredValue::new_local(Vec::new()),
            pasted: StoredValue::new(String::new()),
            asked: StoredValue::new(0),
        }
    }

    /// What is being read is not wanted any more.
    pub fn stop(self) {
        self.asked.update_value(|asked| *asked = asked.wrapping_add(1));
        self.reading.set(Reading::Nothing);
    }
}

/// Opens the files of one run.
pub fn open_files(page: Page, files: Vec<File>, options: Options) {
    let names: Vec<String> = files.iter().map(File::name).collect();
    let name = names.join(", ");
    let begun = begin(page, &name);
    page.logs.pasted.set_value(String::new());
    let sizes = files.iter().map(|file| (file.name(), file.size() as usize)).collect();
    spawn_local(read(page, begun, name, Ask::Log(Box::new(options), sizes), files.iter().collect()));
    page.logs.files.set_value(files);
}

/// Opens a text that was pasted.
pub fn open_text(page: Page, text: &str, options: Options) {
    let name = say!("log.pasted").to_owned();
    let begun = begin(page, &name);
    let bytes = Uint8Array::from(text.as_bytes());
    let asked = Ask::Log(Box::new(options), vec![(name.clone(), text.len())]);
    spawn_local(read(page, begun, name, asked, Array::of1(&bytes)));
}

fn begin(page: Page, name: &str) -> u32 {
    page.logs.stop();
    page.logs.reading.set(Reading::Under(name.to_owned()));
    page.logs.asked.get_value()
}

async fn read(page: Page, begun: u32, name: String, asked: Ask, files: Array) {
    match reading::read_all(&asked, files).await {
        Ok(Answer::Log(Ok(read))) if page.logs.asked.get_value() == begun => {
            page.logs.reading.set(Reading::Nothing);
            page.logs.files.set_value(Vec::new());
            page.logs.pasted.set_value(String::new());
            show(page, LogFile { title: name, format: read.format, executions: read.executions }, Vec::new());
        }
        Ok(Answer::Log(Ok(_)) | Answer::Figure(_)) => {}
        Ok(Answer::Log(Err(why))) => refuse(page, begun, &name, why),
        Err(Failure { file, why }) => refuse(page, begun, &file.unwrap_or(name), why),
    }
}

/// Shows a log in place of the run, and then sends the messages that arrange its view.
pub fn show(page: Page, file: LogFile, view: Vec<Msg>) {
    // The guided form shows lessons alone: the log comes when the Lab is there.
    if page.is_guided.get_untracked() {
        crate::session::lesson::guided::show(page, false);
        return dom::when_settled(move || show(page, file, view));
    }
    page.change(|model| model.open_log(file));
    page.show_session();
    for msg in view {
        page.send(msg);
    }
    page.arrange(PageMsg::Close(Panel::Inspector));
    page.arrange(PageMsg::Tab(Tab::Lesson));
    page.arrange(PageMsg::Open(Panel::Tools));
}

fn refuse(page: Page, begun: u32, name: &str, why: String) {
    if page.logs.asked.get_value() == begun {
        page.logs.reading.set(Reading::Refused(name.to_owned(), why));
        page.open(Dialog::Log);
    }
}
