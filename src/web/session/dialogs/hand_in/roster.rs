//! The controls in the grading report that turn a roster from Canvas or Moodle into a file of new grades.

use std::sync::Arc;

use js_sys::{Array, Function, Object, Reflect, Uint8Array};
use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::roster::{
    self, CODE_PAGES, Decision, Decisions, DoubtfulMatch, ImportFile, Roster, Target,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Event, HtmlElement, HtmlSelectElement};

use super::gradebook::{self, CSV, collapsed, error, text_input, warnings};
use super::{field, file_input};
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::grading::{ImportChoices, RosterFile, Settings};
use crate::session::teach::hand_in::read_roster;

/// What the controls need besides the roster.
#[derive(Clone)]
struct Context {
    book: Arc<Gradebook>,
    settings: RwSignal<Settings>,
    file: Arc<RosterFile>,
}

/// Builds the file picker, followed by the options and the result for the chosen roster.
pub(super) fn section(book: &Arc<Gradebook>, settings: RwSignal<Settings>) -> El {
    let chosen = Memo::new(move || settings.with(|settings| settings.roster.clone()));
    // A visible file input would say that no file is chosen, even after one was read or dropped.
    let input = file_input(move |files| {
        spawn_local(async move {
            let Some(file) = files.first() else { return };
            let roster = read_roster(file).await;
            settings.update(|settings| settings.set_roster(Some(roster)));
        });
    });
    let input = input.attrs(&[
        ("accept", ".csv,.tsv,.txt"),
        ("hidden", ""),
        ("aria-label", say!("gradebook.roster")),
    ]);
    let raw = input.cast::<HtmlElement>();
    let choose =
        button("", move || raw.iter().for_each(HtmlElement::click)).text(say!("gradebook.choose-roster"));
    let name = move || chosen.get().map(|file| file.name.clone()).unwrap_or_default();
    let book = Arc::clone(book);
    let of_file = move || match chosen.get() {
        None => Vec::new(),
        Some(file) => untrack(|| decoded(Context { book: Arc::clone(&book), settings, file })),
    };
    el("div")
        .class("roster")
        .child(el("p").class("muted small").text(say!("gradebook.roster")))
        .child(el("div").class("row").children([input, choose, el("b").text_by(name)]))
        .shows(of_file)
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

/// Builds the options for the roster, after a menu of code pages if the file is not in Unicode.
fn decoded(context: Context) -> Vec<El> {
    let (settings, file) = (context.settings, Arc::clone(&context.file));
    let Some(bytes) = &file.bytes else { return vec![refusal(say!("gradebook.unread"))] };
    let menu = roster::needs_code_page(bytes, decode).then(|| {
        // Each choice shows a name as it reads in that code page, which few teachers could name.
        let choices = CODE_PAGES.into_iter().filter_map(|name| {
            let sample = Roster::open(bytes, Some(name), decode).ok()?.non_ascii_sample();
            Some((name.to_owned(), [name, ": ", &sample].concat()))
        });
        let menu = select(say!("gradebook.code-page-unknown"), choices.collect(), settings, |import| {
            &mut import.code_page
        });
        field(say!("gradebook.code-page"), menu)
    });
    let code_page = Memo::new(move || settings.with(|settings| settings.import.code_page.clone()));
    let of_roster = move || {
        let bytes = context.file.bytes.as_deref().unwrap_or_default();
        match Roster::open(bytes, code_page.get().as_deref(), decode) {
            Ok(roster) => untrack(|| options(context.clone(), roster)),
            Err(why) => vec![refusal(&why)],
        }
    };
    menu.into_iter().chain([el("div").class("roster").shows(of_roster)]).collect()
}

/// Builds the fields for the columns of grades and of student numbers, followed by the result.
fn options(context: Context, roster: Roster) -> Vec<El> {
    let settings = context.settings;
    let choice = |heading: &str| (heading.to_owned(), heading.to_owned());
    let (has_columns, lacks_maximum) = (roster.only_assignment().is_none(), roster.lacks_maximum());
    let assignments = Vec::from_iter(roster.assignments().into_iter().map(choice));
    let target = (has_columns && !assignments.is_empty()).then(|| {
        let menu =
            select(say!("gradebook.new-column"), assignments, settings, |import| &mut import.assignment);
        field(say!("gradebook.target"), menu)
    });
    let assignment = Memo::new(move || settings.with(|settings| settings.import.assignment.clone()));
    let detail = move || match assignment.get() {
        None if has_columns => {
            let input = text_input(settings, |settings| &mut settings.column).attr("type", "text");
            vec![field(say!("gradebook.column"), input)]
        }
        Some(_) if lacks_maximum => {
            let input = text_input(settings, |settings| &mut settings.import.maximum);
            vec![field(say!("gradebook.maximum"), input.attrs(&[("type", "text"), ("inputmode", "decimal")]))]
        }
        _ => Vec::new(),
    };
    let headings = roster.headings().map(choice).collect();
    let numbers = select(say!("gradebook.usual-columns"), headings, settings, |import| &mut import.numbers);
    let fields = el("div")
        .class("row")
        .maybe(target)
        .shows(detail)
        .child(field(say!("gradebook.number-column"), numbers));

    let book = Arc::clone(&context.book);
    let outcome = Memo::new(move || settings.with(|settings| import_file(roster.clone(), &book, settings)));
    let doubtful = Memo::new(move || {
        outcome.with(|it| it.as_ref().map(|file| file.doubtful.clone()).unwrap_or_default())
    });
    let notes = move || outcome.with(|it| it.as_ref().map(notes).unwrap_or_default());
    let awaits_maximum = move || {
        lacks_maximum
            && settings.with(|it| it.import.assignment.is_some() && it.import.maximum.trim().is_empty())
    };
    let save = move || match outcome.get() {
        Ok(file) => vec![save_row(&context.file.name, file)],
        Err(_) if awaits_maximum() => vec![el("p").class("small").text(say!("gradebook.give-maximum"))],
        Err(why) => vec![refusal(&why)],
    };
    vec![
        fields,
        el("div").attr("role", "status").shows(save),
        // These are rebuilt apart from the rest, so that a chosen button keeps the focus.
        el("div").shows(move || confirmations(doubtful.get(), settings)),
        el("div").shows(notes),
    ]
}

fn import_file(mut roster: Roster, book: &Gradebook, settings: &Settings) -> Result<ImportFile, String> {
    let ImportChoices { assignment, maximum, numbers, decisions, .. } = &settings.import;
    if let Some(heading) = numbers {
        roster.set_number_column(heading)?;
    }
    let target = match assignment.as_deref().or(roster.only_assignment()) {
        Some(name) => Target::Existing { name, maximum: Some(maximum) },
        None => Target::New(&settings.column),
    };
    roster.import_file(book, &settings.policy(book)?, target, decisions)
}

/// Builds a menu of `(value, label)` choices that edits `choice`. Its first item, `default`, stands for `None`.
fn select(
    default: &str,
    choices: Vec<(String, String)>,
    settings: RwSignal<Settings>,
    choice: fn(&mut ImportChoices) -> &mut Option<String>,
) -> El {
    let chosen = settings.try_update_untracked(|settings| choice(&mut settings.import).clone()).flatten();
    let option = |(value, label): &(String, String)| match chosen.as_ref() == Some(value) {
        true => el("option").attr("selected", "").text(label),
        false => el("option").text(label),
    };
    let menu = el("select").child(el("option").text(default)).children(choices.iter().map(option));
    let raw = menu.cast::<HtmlSelectElement>();
    menu.on("change", move |_: Event| {
        let index = raw.as_ref().and_then(|menu| usize::try_from(menu.selected_index() - 1).ok());
        let value = index.and_then(|index| choices.get(index)).map(|(value, _)| value.clone());
        settings.update(|Settings { import, .. }| {
            let (assignment, numbers) = (import.assignment.clone(), import.numbers.clone());
            *choice(import) = value;
            if import.assignment != assignment {
                import.maximum.clear();
            }
            // Another column can lead to other students than those who were decided on.
            if import.numbers != numbers {
                import.decisions = Decisions::default();
            }
        });
    })
}

fn refusal(why: &str) -> El {
    error(&say!("gradebook.bad-roster", why))
}

fn save_row(roster_name: &str, ImportFile { csv, count, summary, .. }: ImportFile) -> El {
    let name = [roster_name.rsplit_once('.').map_or(roster_name, |(stem, _)| stem), "-graded.csv"].concat();
    let save =
        once(button("primary", move || dom::download(&name, CSV, &csv))).text(say!("gradebook.save-roster"));
    let save = if count == 0 { save.attr("disabled", "") } else { save };
    el("div").class("row").child(save).child(el("b").text(&summary))
}

/// Builds a pair of radio buttons for each doubtful match.
fn confirmations(matches: Vec<DoubtfulMatch>, settings: RwSignal<Settings>) -> Vec<El> {
    let title = (!matches.is_empty()).then(|| el("p").class("small").text(say!("gradebook.doubtful")));
    let pair = |(index, DoubtfulMatch { files, claim, denial }): (usize, DoubtfulMatch)| {
        let made = settings.with_untracked(|settings| settings.import.decisions.on(&files));
        let one = |(decision, label): (Decision, String)| {
            let files = files.clone();
            gradebook::choice(Some(&format!("match-{index}")), &label, made == Some(decision), move |_| {
                settings.update(|settings| settings.import.decisions.decide(&files, decision));
            })
        };
        [(Decision::Confirmed, say!("gradebook.confirm", claim)), (Decision::Rejected, denial)].map(one)
    };
    title.into_iter().chain(matches.into_iter().enumerate().flat_map(pair)).collect()
}

fn notes(ImportFile { notes, warnings: others, missing, .. }: &ImportFile) -> Vec<El> {
    let missing = collapsed(&say!("gradebook.missing", n = missing.len()), missing, "");
    warnings(&[notes.as_slice(), others].concat()).into_iter().chain(missing).collect()
}
