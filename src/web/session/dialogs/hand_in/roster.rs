//! The controls in the grading report that add the grades to a roster from Canvas or Moodle.

use std::rc::Rc;
use std::sync::Arc;

use js_sys::{Array, Function, Object, Reflect, Uint8Array};
use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::roster::{self, CODE_PAGES, FilledRoster, Roster, Target};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Event, File, HtmlSelectElement};

use super::gradebook::{CSV, text_input};
use super::{field, file_input};
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::grading::Settings;

/// A chosen roster's file name and bytes, or the reason why it cannot be read.
type Chosen = Result<(String, Vec<u8>), String>;

/// What the controls need besides the roster.
#[derive(Clone)]
struct Context {
    book: Arc<Gradebook>,
    settings: RwSignal<Settings>,
    /// The name under which the filled roster is saved.
    file_name: String,
}

/// Builds the file picker, followed by the options and the result for the chosen roster.
pub fn section(book: &Arc<Gradebook>, settings: RwSignal<Settings>) -> El {
    let chosen = RwSignal::new(None);
    let chooser = file_input(move |files| spawn_local(read(files, chosen))).attr("accept", ".csv,.tsv,.txt");
    let book = Arc::clone(book);
    let of_file = move || match chosen.get() {
        None => Vec::new(),
        Some(Err(why)) => vec![refusal(&why)],
        Some(Ok((name, bytes))) => {
            let file_name =
                [name.rsplit_once('.').map_or(name.as_str(), |(stem, _)| stem), "-graded.csv"].concat();
            untrack(|| decoded(Context { book: Arc::clone(&book), settings, file_name }, bytes))
        }
    };
    el("div").class("roster").child(field(say!("gradebook.roster"), chooser)).shows(of_file)
}

async fn read(files: Vec<File>, chosen: RwSignal<Option<Chosen>>) {
    let Some(file) = files.first() else { return };
    let is_small = file.size() <= roster::MAX_BYTES as f64;
    let buffer = if is_small { JsFuture::from(file.array_buffer()).await.ok() } else { None };
    let contents = buffer.map(|buffer| (file.name(), Uint8Array::new(&buffer).to_vec()));
    // The dialog may be closed by now.
    let _ = chosen.try_set(Some(contents.ok_or_else(|| say!("gradebook.unread").to_owned())));
}

/// Decodes `bytes` with the browser's `TextDecoder`.
fn decode(encoding: &str, bytes: &[u8]) -> Option<String> {
    let function =
        |of: &JsValue, name: &str| Reflect::get(of, &name.into()).ok()?.dyn_into::<Function>().ok();
    let options = Object::new();
    Reflect::set(&options, &"fatal".into(), &JsValue::TRUE).ok()?;
    let arguments = Array::of2(&encoding.into(), &options);
    let decoder: JsValue =
        Reflect::construct(&function(&js_sys::global(), "TextDecoder")?, &arguments).ok()?;
    function(&decoder, "decode")?.call1(&decoder, &Uint8Array::from(bytes)).ok()?.as_string()
}

/// Builds the options for the roster in `bytes`, after a menu of code pages if the file is not in Unicode.
fn decoded(context: Context, bytes: Vec<u8>) -> Vec<El> {
    let code_page = RwSignal::new(None::<String>);
    let menu = roster::needs_code_page(&bytes).then(|| {
        // Each choice shows a name as it reads in that code page, which few teachers could name.
        let choices = CODE_PAGES.into_iter().filter_map(|name| {
            let sample = Roster::open(&bytes, Some(name), decode).ok()?.non_ascii_sample();
            Some((name.to_owned(), [name, ": ", &sample].concat()))
        });
        field(
            say!("gradebook.code-page"),
            select(say!("gradebook.code-page-unknown"), choices.collect(), code_page),
        )
    });
    let of_roster = move || match Roster::open(&bytes, code_page.get().as_deref(), decode) {
        Ok(roster) => untrack(|| options(context.clone(), roster)),
        Err(why) => vec![refusal(&why)],
    };
    menu.into_iter().chain([el("div").class("roster").shows(of_roster)]).collect()
}

/// Builds the menus for the columns of grades and of student numbers, followed by the result.
fn options(context: Context, roster: Roster) -> Vec<El> {
    let (existing, numbers) = (RwSignal::new(None::<String>), RwSignal::new(None::<String>));
    let choice = |heading: &str| (heading.to_owned(), heading.to_owned());
    let assignments = Vec::from_iter(roster.assignments().into_iter().map(choice));
    let target = (!assignments.is_empty()).then(|| {
        field(say!("gradebook.target"), select(say!("gradebook.new-column"), assignments, existing))
    });
    let settings = context.settings;
    let name = move || {
        let input = text_input(settings, |settings| &mut settings.column).attr("type", "text");
        vec![field(say!("gradebook.column"), input)]
    };
    let number_menu =
        select(say!("gradebook.usual-columns"), roster.headings().map(choice).collect(), numbers);
    let menus = el("div")
        .class("row")
        .maybe(target)
        .shows_if(move || existing.with(Option::is_none), name)
        .child(field(say!("gradebook.number-column"), number_menu));
    let warning = roster.encoding_warning().map(|warning| {
        el("p").class("small grade-warning").attr("role", "alert").text(&say!("gradebook.guessed", warning))
    });
    let fill = move || {
        let (mut roster, settings, existing) = (roster.clone(), settings.get(), existing.get());
        if let Some(heading) = numbers.get() {
            roster.set_number_column(&heading)?;
        }
        let target = existing.as_deref().map_or(Target::New(&settings.column), Target::Existing);
        roster.fill(&context.book, settings.weights()?, target)
    };
    let file_name: Rc<str> = context.file_name.into();
    let result = move || match fill() {
        Ok(filled) => filled_roster(Rc::clone(&file_name), filled),
        Err(why) => vec![refusal(&why)],
    };
    warning.into_iter().chain([menus, el("div").attr("role", "status").shows(result)]).collect()
}

/// Builds a menu of `(value, label)` choices that sets `chosen`. Its first item, `default`, stands for `None`.
fn select(default: &str, choices: Vec<(String, String)>, chosen: RwSignal<Option<String>>) -> El {
    let labels = [default].into_iter().chain(choices.iter().map(|(_, label)| label.as_str()));
    let menu = el("select").children(labels.map(|label| el("option").text(label)));
    let raw = menu.cast::<HtmlSelectElement>();
    menu.on("change", move |_: Event| {
        let index = raw.as_ref().and_then(|menu| usize::try_from(menu.selected_index() - 1).ok());
        chosen.set(index.and_then(|index| choices.get(index)).map(|(value, _)| value.clone()));
    })
}

fn refusal(why: &str) -> El {
    el("p").class("field-error").attr("role", "alert").text(&say!("gradebook.bad-roster", why))
}

fn filled_roster(name: Rc<str>, FilledRoster { csv, summary, notes }: FilledRoster) -> Vec<El> {
    let save = button("primary", move || dom::download(&name, CSV, &csv)).text(say!("gradebook.save-roster"));
    let notes = el("ul").class("small").children(notes.iter().map(|note| el("li").text(note)));
    vec![el("div").class("row").child(save).child(el("b").text(&summary)), notes]
}
