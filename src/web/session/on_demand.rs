//! The entry points of the session's code, by split point.
//!
//! The rest of the session reaches that code only through a table of functions, which an [`OnDemand`] hands out once
//! it has loaded. Calling one of the functions directly is safe, but adds its code to the caller's download.
//!
//! The splitter makes a chunk for each set of split points that share code. A table therefore also refers to the
//! split points that it includes. Otherwise their chunks would be cut in two, and become larger and slower.

use std::hint::black_box;

use lightcone_analysis::outline::Outline;
use lightcone_app::editor::Stamps;
use lightcone_app::lab::algorithm;
use lightcone_app::lab::search::Request;
use lightcone_app::route::{ChapterRoute, Route, TeachRoute};
use lightcone_app::{Model, export, split_points};
use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::syllabus::Recap;
use lightcone_course::scenes::{CATALOGUE, loaded};
use lightcone_diagram::Drawing;
use lightcone_formats::notation::Figure;
use wasm_bindgen::JsValue;
use web_sys::File;

use crate::kit::el::El;
use crate::kit::prelude::*;
use crate::kit::split::{SplitPoint, split};
use crate::session::browser::drops;
use crate::session::code::{exercise, sandbox};
use crate::session::lab::matrix::MatrixDialog;
use crate::session::lesson::lab::trial;
use crate::session::lesson::{self, chapter, guided};
use crate::session::page::Page;
use crate::session::pictures::diagram::{self, Diagram};
use crate::session::pictures::menus::Menus;
use crate::session::{dialogs, lab, root, teach};

/// Access to the table `T` of a split point.
#[derive(Clone, Copy)]
pub(super) struct OnDemand<T> {
    point: SplitPoint,
    table: fn() -> T,
}

pub(super) const LAB: OnDemand<Lab> = OnDemand { point: SplitPoint::Lab, table: lab_table };
pub(super) const PANELS: OnDemand<Panels> = OnDemand { point: SplitPoint::Panels, table: panels_table };
pub(super) const LANGUAGE: OnDemand<Language> =
    OnDemand { point: SplitPoint::Language, table: language_table };
pub(super) const LESSONS: OnDemand<Lessons> = OnDemand { point: SplitPoint::Lessons, table: lessons_table };
pub(super) const EXTRAS: OnDemand<Extras> = OnDemand { point: SplitPoint::Extras, table: extras_table };

impl<T> OnDemand<T> {
    /// Loads the code if necessary, and returns its entry points.
    pub(super) async fn load(self) -> T {
        self.point.load().await;
        (self.table)()
    }

    /// Returns the entry points if the code has loaded, and does not start loading it.
    pub(super) fn if_loaded(self) -> Option<T> {
        self.point.is_loaded().then(self.table)
    }

    /// Returns the entry points if the code has loaded. Otherwise starts loading it, and reruns the calling
    /// effect when it has arrived.
    pub(super) fn get(self) -> Option<T> {
        self.point.request().then(self.table)
    }

    /// Builds elements with `build`, without tracking the signals that it reads. Returns no elements while the
    /// code is loading, and reruns the calling effect afterwards.
    pub(super) fn view(self, build: impl FnOnce(T) -> Vec<El>) -> Vec<El> {
        self.get().map(|table| untrack(|| build(table))).unwrap_or_default()
    }
}

/// Builds the picture's caption.
type Caption = Box<dyn Fn() -> El>;

/// The entry points of the Lab.
#[derive(Clone, Copy)]
pub(super) struct Lab {
    /// Builds the Lab inside the element that holds the page header.
    pub screen: fn(Page, Menus, El) -> El,
    /// Adds the headline around a caption, and the rule panel, to the element that holds the picture.
    pub headline: fn(Page, El, Caption) -> El,
    /// Opens a figure from Draw, given its source and whether time runs downwards.
    pub open_drawing: fn(Page, &Figure, &str, Stamps, bool),
    /// Opens an imported sequence diagram from Draw.
    pub open_imported: fn(Page, &Figure, &Outline, Stamps),
}

impl Lab {
    fn new() -> Self {
        black_box((root::start as fn(_, _) -> _, split_points::lab as fn()));
        Self {
            screen: lab::lab,
            headline: |page, sky, caption| {
                lab::rule::extend(page, sky.shows(lab::headline::headline(page, caption)))
            },
            open_drawing: lab::drawing::open,
            open_imported: lab::drawing::open_imported,
        }
    }
}

split! { lab:
    fn lab_table() -> Lab {
        Lab::new()
    }
}

/// The entry points of the Lab's optional panels. The instruments are [registered](split_points::panels) instead.
#[derive(Clone, Copy)]
pub(super) struct Panels {
    /// Builds the inspector's details tab.
    pub inspector: fn(Page, Menus) -> El,
    /// Builds the content of the rule panel.
    pub rule: fn(Page) -> Vec<El>,
    /// Builds the items of the *What if…* menu.
    pub what_if: fn(Page, &El) -> Vec<El>,
    /// Builds the notice about the struck safeguards.
    pub struck: fn(Page) -> Vec<El>,
    /// Builds the picture of a pinned run, and the headings of both runs.
    pub pinned: fn(Diagram) -> Vec<El>,
}

impl Panels {
    fn new() -> Self {
        black_box((Lab::new(), split_points::panels as fn()));
        Self {
            inspector: lab::inspector::inspector,
            rule: lab::rule::content::content,
            what_if: lab::safeguards::content::what_if,
            struck: lab::safeguards::content::struck,
            pinned: diagram::pinned::pinned,
        }
    }
}

split! { panels:
    fn panels_table() -> Panels {
        Panels::new()
    }
}

/// The entry points of the editor of algorithms.
#[derive(Clone, Copy)]
pub(super) struct Language {
    /// Builds the rule panel's title and body as the editor.
    pub editor: fn(Page) -> Vec<El>,
    /// Returns the URL fragment that opens a text in the editor, unless the text is invalid.
    pub address: fn(&str) -> Option<String>,
}

impl Language {
    fn new() -> Self {
        black_box((Lab::new(), split_points::language as fn()));
        Self { editor: lab::rule::editor::view, address: |text| algorithm::address(text).ok() }
    }
}

split! { language:
    fn language_table() -> Language {
        Language::new()
    }
}

/// The entry points of the lessons, and of the Lab's tools that need every scene.
#[derive(Clone, Copy)]
pub(super) struct Lessons {
    /// Builds the guided form inside the element that holds the page header.
    pub guided: fn(Page, Menus, El) -> Vec<El>,
    /// Builds the course map.
    pub course: fn(Page) -> El,
    /// Builds the recap of a part of the course.
    pub recap: fn(Page, Recap) -> El,
    /// Builds the list of challenges.
    pub ladder: fn(Page) -> El,
    /// Loads a lesson's file, and then starts the lesson.
    pub fetch: fn(Page, &'static str),
    /// Builds the content of the Lab's *Lesson* tab.
    pub lesson_tab: fn(Page) -> El,
    /// Builds the content of the command palette.
    pub palette: fn(Page) -> Vec<El>,
    /// Starts reporting to a SCORM platform, if there is one.
    pub watch_lms: fn(Page),
}

impl Lessons {
    fn new() -> Self {
        black_box((root::start as fn(_, _) -> _, loaded::OF_GALLERY, CATALOGUE));
        Self {
            guided: guided::guided,
            course: guided::course,
            recap: guided::recap,
            ladder: guided::ladder,
            fetch: guided::fetch_and_begin,
            lesson_tab: lesson::lab::lesson,
            palette: dialogs::palette::sheet,
            watch_lms: teach::lms::watch,
        }
    }
}

split! { lessons:
    fn lessons_table() -> Lessons {
        Lessons::new()
    }
}

/// The entry points of the parts that most lessons do not need.
#[derive(Clone, Copy)]
pub(super) struct Extras {
    /// Builds a page for teachers.
    pub teach: fn(Page, TeachRoute) -> El,
    /// Builds a chapter's page.
    pub chapter: fn(Page, &ChapterRoute) -> El,
    /// Opens, lints or grades dropped files and folders.
    pub open_files: fn(Page, Vec<File>, Vec<JsValue>),
    /// Builds the content of the hand-in dialog.
    pub hand_in: fn(Page) -> Vec<El>,
    /// Builds the content of the *Set as task* dialog.
    pub set_task: fn(Page) -> Vec<El>,
    /// Builds the content of the *Edit disk…* dialog.
    pub disks: fn(Page) -> Vec<El>,
    /// Builds the content of the dialog with the linter's reports.
    pub lint: fn(Page) -> Vec<El>,
    /// Builds the content of the exercise dialog.
    pub exercise: fn(Page) -> Vec<El>,
    /// Builds the sandbox's side panel.
    pub sandbox: fn(Page) -> El,
    /// Builds the editor of a lesson step's program, which is editable if the flag is set.
    pub step_program: fn(Page, bool) -> Vec<El>,
    /// Builds a lesson step that is a puzzle.
    pub puzzle: fn(Page) -> El,
    /// Builds the Lab's panels for a lesson step that runs a protocol.
    pub task: fn(Page) -> Vec<El>,
    /// Builds the Lab's panels for an imported diagram.
    pub review: fn(Page) -> Vec<El>,
    /// Runs the search that the user has asked for, and builds its progress.
    pub search: fn(Page, Request) -> Vec<El>,
    /// Tries the strikes of an algorithm, and builds the items of its *What if…* menu.
    pub trials: fn(Page, &El) -> Vec<El>,
    /// Builds the report of the last search.
    pub search_report: fn(Page) -> Vec<El>,
    /// Builds the Lab's *Metrics* view.
    pub measures: fn(Page) -> Vec<El>,
    /// Builds the inspector's list of the run's branches.
    pub history: fn(Page) -> El,
    /// Builds the card that compares the clocks on the current run.
    pub trial: fn(Page) -> El,
    /// Builds the content of the fault matrix's dialog.
    pub matrix: fn(MatrixDialog) -> Vec<El>,
    /// Returns the run as JSON.
    pub run_json: fn(&Model) -> String,
    /// Draws the current view for a file, given the network map if that is showing.
    pub picture: fn(&Model, Option<Drawing>) -> Drawing,
}

split! { extras:
    fn extras_table() -> Extras {
        black_box((Panels::new(), Language::new(), Lessons::new()));
        Extras {
            teach: teach::shown,
            chapter: chapter::view,
            open_files: drops::open_loaded,
            hand_in: dialogs::hand_in::sheet,
            set_task: dialogs::set_task::sheet,
            disks: dialogs::disks::sheet,
            lint: dialogs::lint::sheet,
            exercise: exercise::sheet,
            sandbox: sandbox::panel,
            step_program: sandbox::beside_step,
            puzzle: guided::puzzle_step_view,
            task: guided::task::panels,
            review: lab::review::panels,
            search: lab::search::content::progress,
            trials: lab::search::trials::items,
            search_report: lab::search::content::report,
            measures: lab::measures::measures,
            history: lab::history::history,
            trial: trial::trial,
            matrix: MatrixDialog::content,
            run_json: export::json,
            picture: export::picture,
        }
    }
}

/// Returns whether instruments can be drawn. If not, starts loading them, and reruns the calling effect when they
/// have arrived.
pub(super) fn request_instruments() -> bool {
    SplitPoint::Lessons.is_loaded() || SplitPoint::Panels.request()
}

/// Returns whether `route` always shows one of the [`Extras`]. Loading it first avoids an incomplete screen.
pub(super) fn is_used_by_route(route: &Route) -> bool {
    matches!(
        route,
        Route::Teach(_) | Route::Chapter(_) | Route::Exam(_) | Route::Sandbox(_) | Route::Exercise(..)
    )
}

/// Returns whether a step of `lesson` has a program, a puzzle or a protocol's task.
pub(super) fn is_used_by_lesson(lesson: &Lesson) -> bool {
    let mut runs = lesson.steps.iter().filter_map(|step| step.run.as_ref());
    runs.any(|shown| shown.spec.program().is_some())
        || lesson.steps.iter().any(|it| it.task.puzzle().is_some() || it.task.protocol().is_some())
}
