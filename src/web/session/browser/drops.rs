//! Handles files that are dropped on the page or picked in a file dialog, passing each to the reader for its
//! type.

use lightcone_app::shell::Screen;
use lightcone_course::lesson;
use lightcone_formats::Options;
use lightcone_formats::notation::sequence;
use lightcone_formats::text::Decoded;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::File;

use crate::kit::decoding;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lab::logs;
use crate::session::on_demand;
use crate::session::page::Page;
use crate::session::teach::{exam, hand_in, own_lessons};
use crate::shell::library::{self, lent};

/// Maximum size of a file that is read on the main thread, in bytes. Logs are read by a worker instead.
const MAX_TEXT: f64 = 16e6;

/// File extensions of Mermaid and PlantUML. Such files are recognised even without a diagram header.
const DIAGRAM_ENDINGS: [&str; 6] = [".mmd", ".mermaid", ".puml", ".plantuml", ".pu", ".iuml"];

/// The code fence tags that are specific to lesson files. A Markdown file counts as a lesson if it has such a
/// fence or a `scene:` line. Other Markdown is treated as notes.
const LESSON_BLOCKS: [&str; 7] = ["run", "figure", "problem", "program", "write", "puzzle", "challenge"];

/// Opens files that the user dropped or picked. Lessons, exams, algorithms and diagrams are displayed, and student
/// submissions (hand-ins) are graded. Any other file is opened as a log.
pub(crate) fn open(page: Page, files: Vec<File>) {
    open_with(page, files, Vec::new());
}

/// Opens dropped files according to their type. Also searches the dropped `folders` for student submissions
/// (hand-ins) to grade.
pub(crate) fn open_with(page: Page, files: Vec<File>, folders: Vec<JsValue>) {
    spawn_local(async move { (on_demand::EXTRAS.load().await.open_files)(page, files, folders) });
}

/// Implements [`open_with`] once the code of the linter and the grader has loaded.
pub(crate) fn open_loaded(page: Page, files: Vec<File>, folders: Vec<JsValue>) {
    let is_lesson =
        |file: &File| lesson::is_file_name(&file.name()) || library::made::is_file_name(&file.name());
    let (own, files): (Vec<File>, Vec<File>) = files.into_iter().partition(is_lesson);
    // The dialog for opening a log may be over Draw.
    let is_on_draw = matches!(untrack(|| page.host.screen()), Screen::Draw { .. })
        && matches!(document().query_selector("dialog[open]"), Ok(None));
    spawn_local(async move {
        if own.is_empty() && open_algorithm(page, &files).await {
            return;
        }
        if own.is_empty() && folders.is_empty() && hand_in::take_roster(page, &files).await {
            return;
        }
        if files.is_empty() && open_diagram(page, &own, false).await {
            return;
        }
        if own.is_empty() && folders.is_empty() && hand_in::restoring::offer_if_own(page, &files).await {
            return;
        }
        let own = own_lessons::read(&own).await;
        let files = exam::take(files).await;
        let earlier = lent::replace(own_lessons::for_report(&own));
        if hand_in::grade_if_any(page, &files, &folders).await {
            return own_lessons::show_unusable(page, own);
        }
        // An open report may be graded again.
        lent::replace(earlier);
        if !own.is_empty() {
            own_lessons::take(page, own).await;
        }
        if !files.is_empty() && !open_diagram(page, &files, is_on_draw).await {
            logs::open_files(page, files, Options::default());
        }
    });
}

/// Opens `files` in the Lab's editor if it is a single `.algo` file. Returns whether it is, even if it had to be refused.
async fn open_algorithm(page: Page, files: &[File]) -> bool {
    let [file] = files else { return false };
    if !file.name().to_ascii_lowercase().ends_with(".algo") {
        return false;
    }
    let Some(decoded) = decoded(file).await else { return false };
    let opened = match decoded.problem() {
        Some(why) => Err(why.to_string()),
        None => lightcone_app::lab::algorithm::address(&decoded.text).map_err(|why| why.to_string()),
    };
    match opened {
        Ok(fragment) => crate::shell::address::go(&fragment),
        Err(why) => logs::refuse_file(page, &file.name(), why),
    }
    true
}

/// Opens `files` in Draw if it is a single file that contains Mermaid or PlantUML and is not a lesson, or any
/// other text if `accepts_logs`. Returns whether it is such a file, even if it had to be refused.
async fn open_diagram(page: Page, files: &[File], accepts_logs: bool) -> bool {
    let [file] = files else { return false };
    let has_ending = DIAGRAM_ENDINGS.iter().any(|ending| file.name().to_ascii_lowercase().ends_with(ending));
    // Draw explains its size limit, but other large files are probably logs.
    if !has_ending && file.size() > sequence::MAX_BYTES as f64 {
        return false;
    }
    let Some(decoded) = decoded(file).await else { return false };
    let text = lightcone_formats::text::normalised(&decoded.text);
    let is_of_lesson = |line: &str| {
        let block = line.trim().trim_start_matches(['`', '~']);
        line.starts_with("scene:") || block.len() < line.trim().len() && LESSON_BLOCKS.contains(&block.trim())
    };
    let is_diagram = has_ending || sequence::has_head(&text) && !text.lines().any(is_of_lesson);
    // The Lab can also read a compressed log, or one with stray bytes.
    let is_log = accepts_logs && decoded.problem().is_none() && !text.trim().is_empty();
    if !is_diagram && !is_log {
        return false;
    }
    match decoded.problem() {
        None => page.host.draw_text(text),
        Some(why) => logs::refuse_file(page, &file.name(), why.to_string()),
    }
    true
}

/// Reads and decodes a file. Returns `None` if it is unreadable or too large.
pub(crate) async fn decoded(file: &File) -> Option<Decoded<'static>> {
    if file.size() > MAX_TEXT {
        return None;
    }
    Some(decoding::decode_buffer(&JsFuture::from(file.array_buffer()).await.ok()?))
}

/// Reads a file as text.
///
/// # Errors
/// Returns the reason, without a full stop, if the file is unreadable, too large or not text.
pub(crate) async fn text(file: &File) -> Result<String, String> {
    let decoded = decoded(file).await.ok_or(say!("own.unreadable"))?;
    decoded.checked().map_err(|why| why.to_string())
}
