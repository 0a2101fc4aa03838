//! Loads lessons by id, from files dropped on the page or from the site's `lessons/` folder. The site's
//! `course.txt` lists them.

pub(crate) mod dropped;
pub(crate) mod lent;
pub(crate) mod made;
pub(crate) mod task_texts;

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Uint8Array;
use lightcone_app::hand_in::derived_lessons;
use lightcone_app::{CLUSTER, CLUSTER_LESSON, lesson_file, task_link};
use lightcone_course::lesson::syllabus::{self, Course, List};
use lightcone_course::lesson::{KeyOverrides, Lesson, Outline, has_protocol_task, id_of};
use lightcone_engine::sim::Trace;
use lightcone_formats::worker_protocol::{Answer, Ask};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise};

use crate::kit::interpreter::admitting;
use crate::kit::split::{BoxedFuture, SplitPoint, split};
use crate::kit::{parser_client, texts};

thread_local! {
    static LIST: RefCell<Option<Rc<List>>> = const { RefCell::new(None) };
    /// The ids of the custom lessons hosted on the site that a course list or a URL has named so far.
    static BESIDE: RefCell<Vec<&'static str>> = RefCell::default();
}

/// Returns `id` as a static string if it names a custom lesson that is known to exist.
pub(crate) fn known(id: &str) -> Option<&'static str> {
    BESIDE
        .with_borrow(|all| all.iter().copied().find(|known| *known == id))
        .or_else(|| dropped::ids().into_iter().find(|it| *it == id))
}

/// Checks whether the site hosts a lesson with this `id`. If so, [`known`] finds it afterwards.
pub(crate) async fn look_for(id: &'static str) {
    list().await;
    if known(id).is_none() && fetch_custom(id).await.is_ok() {
        BESIDE.with_borrow_mut(|all| all.push(id));
    }
}

/// Returns the Markdown source of a lesson.
///
/// # Errors
/// Returns the reason why it failed to load, as a sentence without a full stop.
pub(crate) async fn text(id: &str) -> Result<String, String> {
    if let Some(text) = dropped::text(id) {
        return Ok(text);
    }
    if id == CLUSTER && !BESIDE.with_borrow(|all| all.contains(&id)) {
        return Ok(CLUSTER_LESSON.to_owned());
    }
    if syllabus::find(id).is_some() {
        return texts::fetch(&format!("lessons/{id}.md")).await;
    }
    match fetch_custom(id).await {
        Ok(text) => text,
        Err(place) => texts::fetch(&place).await,
    }
}

/// Fetches the source of a custom lesson from the site. If there is none, returns the path at which it was
/// expected. The inner error says why an existing file is not text.
async fn fetch_custom(id: &str) -> Result<Result<String, String>, String> {
    if task_link::is_task(id)
        && let Some(text) = task(id).await
    {
        return Ok(text);
    }
    if let Some(source) = derived_lessons::source(id) {
        let place = format!("lessons/{source}.md");
        return texts::fetch(&place)
            .await
            .ok()
            .and_then(|text| derived_lessons::text(id, &text))
            .map(Ok)
            .ok_or_else(|| format!("lessons/{id}.md"));
    }
    let listed = list().await.entries.iter().find(|entry| entry.id == id).map(|entry| entry.file.clone());
    let place = |file: &str| format!("lessons/{}", String::from(js_sys::encode_uri_component(file)));
    let own = place(&listed.unwrap_or_else(|| format!("{id}.md")));
    // Reserved names get a suffix: the id of `sandbox.md` is `sandbox-lesson`.
    let reserved = id.rsplit_once('-').map(|(name, _)| name).filter(|name| id_of(name) == id);
    let reserved = reserved.map(|name| place(&format!("{name}.md")));
    // Notepad appends `.txt`, which Windows hides.
    for place in [own.clone(), format!("{own}.txt")].into_iter().chain(reserved) {
        if let Some(text) = texts::fetch_optional(&place).await {
            return Ok(text);
        }
    }
    // A teacher's file may also have such a name, so a damaged task is reported only now.
    if id.starts_with(task_link::PREFIX) { task(id).await.ok_or(own) } else { Err(own) }
}

/// Returns the text of the task `id`, or the reason why it has none. Returns `None` if `id` does not resemble a task's.
async fn task(id: &str) -> Option<Result<String, String>> {
    SplitPoint::Extras.load().await;
    generate_task(id.to_owned()).await
}

split! { extras:
    fn generate_task(id: String) -> BoxedFuture<Option<Result<String, String>>> {
        Box::pin(async move {
            if !task_link::is_task(&id) && !task_link::is_damaged(&id) {
                return None;
            }
            let packed = task_texts::find(&id).await;
            Some(admitting(|| task_link::text(&id, packed.as_slice())).await.flatten())
        })
    }
}

/// Loads and parses a lesson.
///
/// # Errors
/// Returns the reason why it failed to load or parse, as a sentence without a full stop.
pub(crate) async fn load(id: &str) -> Result<Lesson, String> {
    read(&format!("{id}.md"), &text(id).await?).await
}

/// Loads an earlier edition of a lesson, given its path relative to the page.
///
/// # Errors
/// The same as for [`load`].
pub(crate) async fn load_edition(path: &str) -> Result<Lesson, String> {
    read(path, &texts::fetch(path).await?).await
}

/// Parses the Markdown source of a lesson. `name` is its file's name.
///
/// # Errors
/// Returns the reason why it failed to parse, as a sentence without a full stop.
pub(crate) async fn read(name: &str, text: &str) -> Result<Lesson, String> {
    read_with(name, text, None).await
}

/// Parses a lesson like [`read`], and changes one step's keys if there are `overrides`.
pub(crate) async fn read_with(
    name: &str,
    text: &str,
    overrides: Option<KeyOverrides<'_>>,
) -> Result<Lesson, String> {
    if has_protocol_task(text) {
        SplitPoint::Extras.load().await;
    }
    let figures = figures(text).await;
    loop {
        match admitting(|| Lesson::read_with(name, text, &figures, overrides)).await? {
            // A teacher's puzzles may use a scene that is only in the lessons' WebAssembly chunks.
            Err(_) if !SplitPoint::Lessons.is_loaded() => SplitPoint::Lessons.load().await,
            read => return read.map_err(|bad| bad.to_string()),
        }
    }
}

/// Parses a lesson's figures in the worker, and returns a function that looks up a figure's trace by its
/// source.
pub(crate) async fn figures(lesson: &str) -> impl Fn(&str) -> Result<Trace, (usize, String)> + use<> {
    let mut all = Vec::new();
    for text in Outline::of(lesson).figures {
        let trace = figure(&text).await;
        all.push((text, trace));
    }
    move |text| all.iter().find(|(known, _)| known == text).map_or(Err(Default::default()), |it| it.1.clone())
}

/// Parses a diagram's notation in the worker.
///
/// # Errors
/// Returns the line of the first error, and a message.
pub(crate) async fn figure(text: &str) -> Result<Trace, (usize, String)> {
    match parser_client::read(&Ask::Figure, Uint8Array::from(text.as_bytes())).await {
        Ok(Answer::Figure(read)) => lesson_file::trace_of(read.map(|figure| *figure)),
        Ok(Answer::Log(_)) => Err(Default::default()),
        Err(why) => Err((0, why)),
    }
}

/// Returns the result of [`list`], if it has already loaded.
pub(crate) fn loaded_list() -> Option<Rc<List>> {
    LIST.with_borrow(Clone::clone)
}

/// Returns the lesson list from the URL's query, or else the site's. The list is empty if there is neither.
pub(crate) async fn list() -> Rc<List> {
    if let Some(list) = loaded_list() {
        return list;
    }
    let list = Rc::new(match made::of_link() {
        Some(list) => list,
        None => site_list().await,
    });
    let own = list.entries.iter().map(|entry| entry.id).filter(|id| syllabus::find(id).is_none());
    BESIDE.with_borrow_mut(|all| all.extend(own));
    LIST.set(Some(Rc::clone(&list)));
    list
}

/// Returns the site's `course.txt`, even if the URL's query lists another course.
pub(crate) async fn site_list() -> List {
    match texts::fetch_optional_with_retries(List::FILE).await.transpose() {
        Ok(text) => List::parse(&text.unwrap_or_default()),
        Err(why) => {
            let mut list = List::parse("");
            list.problems.push(lightcone_course::lesson::Problem::error(0, why));
            list
        }
    }
}

/// Builds the course from the site's lesson list and the lessons dropped on the page.
pub(crate) async fn course() -> Course {
    course_of(&*list().await, &dropped::ids(), |_| None).await
}

/// Builds a course from `list` and the `dropped` lessons. `given` returns the sources that take precedence over
/// the library's.
pub(crate) async fn course_of(
    list: &List,
    dropped: &[&'static str],
    given: fn(&str) -> Option<String>,
) -> Course {
    let ask = |id: &'static str| {
        (
            id,
            JsFuture::from(future_to_promise(async move {
                match given(id) {
                    Some(text) => Ok(text.into()),
                    None => text(id).await.map(JsValue::from).map_err(JsValue::from),
                }
            })),
        )
    };
    // Start all fetches before awaiting any, so that they run concurrently.
    let asked: Vec<_> =
        list.entries.iter().map(|entry| entry.id).chain(dropped.iter().copied()).map(ask).collect();
    if asked.is_empty() {
        return Course::default();
    }
    texts::load_parser().await;
    let mut texts = Vec::new();
    for (id, text) in asked {
        texts.extend(text.await.ok().and_then(|text| Some((id, text.as_string()?))));
    }
    let outline = |id: &str| texts.iter().find(|(known, _)| *known == id).map(|(_, text)| Outline::of(text));
    Course::new(list, dropped, &outline)
}
