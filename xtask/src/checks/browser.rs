//! Selects the browser test files, and runs them in parallel Node processes.

use std::cmp::Reverse;
use std::fs;
use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::batch::{self, File};
use super::budget::{Tally, Unit};
use super::job::Job;
use super::native;
use super::parts::{Size, TestScope};
use super::passed::Passed;
use crate::counts::Counts;
use crate::dist::Part;
use crate::page::{self, BuildMode};
use crate::{TaskResult, say, shell, site, tools};

/// The browser test file that plays through every lesson. Its tests are named `LESSON is played …`.
pub const ALL_LESSONS: &str = "all-lessons";

/// The browser test files that `cargo xtask test` runs on the development page: a few tests for each screen.
const QUICK: [&str; 11] = [
    "address",
    "cluster",
    "draw",
    "front",
    "guides",
    "header",
    "instruments",
    "lab",
    "play",
    "submit",
    "world",
];

/// The viewport width, in pixels, at which the reduced version of the [`ALL_LESSONS`] test plays the core
/// lessons (the learning path). `cargo xtask test` uses only this width for lessons.
const CORE_WIDTH: u32 = 1366;

/// The viewport width, in pixels, at which [`ALL_LESSONS`] plays the learning path on a phone.
const PHONE_WIDTH: u32 = 390;

/// The browser test file that runs in Firefox.
const FIREFOX: &str = "firefox";

/// The browser test files that need release downloads, each with the downloads to build for it.
const DOWNLOADS: [(&str, &[Part]); 3] =
    [("single", &[Part::Html]), (FIREFOX, &[Part::Html]), ("zips", &[Part::Site, Part::Scorm])];

/// The build of the web page on which the browser tests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Page {
    /// The development build, as made by `cargo xtask serve`.
    Development,
    /// The release build without its costly optimisations: see [`BuildMode::Ci`].
    Ci,
    /// The optimised release build.
    Release,
}

impl Page {
    /// Returns the name of the background job that builds this page.
    pub fn name(self) -> &'static str {
        match self {
            Self::Development => "development-page",
            Self::Ci => "ci-page",
            Self::Release => "release-page",
        }
    }

    /// Starts building the page in a background job.
    pub fn start_build(self) -> Job {
        // Install the tools first, so that the job and a check do not install them concurrently.
        if let Err(why) = tools::rust::wasm_target().and(tools::node::install()) {
            say::warning(&why);
        }
        Job::start(self.name())
    }

    /// Builds the page.
    pub fn build(self) -> TaskResult {
        let passed = Passed::open();
        let built = match self {
            Self::Development => return page::make(BuildMode::Development, &self.folder()),
            Self::Ci => site::prepare(BuildMode::Ci).and_then(|()| page::make(BuildMode::Ci, &self.folder())),
            Self::Release => site::build(BuildMode::Checked),
        };
        passed.record(self.name(), Some(&self.folder()), built.is_ok());
        built
    }

    /// Returns the page's output folder.
    pub fn folder(self) -> PathBuf {
        match self {
            Self::Development => shell::target_dir().join("dist-check"),
            // The harness recognises this build by the folder's name.
            Self::Ci => shell::target_dir().join("dist-ci"),
            Self::Release => shell::root().join(site::DIST),
        }
    }
}

/// Returns the names of all browser test files, without the `.test.mjs` suffix.
pub fn names() -> TaskResult<Vec<String>> {
    let folder = tools::node::folder();
    let entries = lightcone_pack::files::list_folder(&folder)
        .map_err(|why| format!("cannot read {}: {why}", folder.display()))?;
    let name = |entry: fs::DirEntry| Some(entry.file_name().to_str()?.strip_suffix(".test.mjs")?.to_owned());
    Ok(entries.flatten().filter_map(name).collect())
}

/// A group of browser test files that runs as one check.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TestGroup {
    /// The test file that plays every lesson, [`ALL_LESSONS`].
    Lessons,
    /// All other browser test files. They share one queue, because a core idles at the end of each queue.
    Screens,
}

impl TestGroup {
    fn of(name: &str) -> Self {
        if name == ALL_LESSONS { Self::Lessons } else { Self::Screens }
    }
}

/// Runs the browser tests of the group `part` that `share` selects. The page must already be built.
pub fn run_share(part: TestGroup, share: TestScope) -> TaskResult<Counts> {
    match tools::browser::install_font() {
        // `test` requires only the browser. The warning explains any failures about labels that are too wide.
        Err(why) if share == TestScope::Quick => say::warning(&why),
        outcome => outcome?,
    }
    let loads =
        Tally::start(if part == TestGroup::Lessons { "lessons" } else { "screens" }, Unit::PageLoads)?;
    let counts = run(share.page(), share.size(), files_of(part, share, &names()?), &loads)?;
    Ok(counts + loads.check(share)?)
}

/// Checks the browser's requests against the download limits of the release page, which must already be built.
pub fn downloads() -> TaskResult<Counts> {
    let file = ("chunks", Some("download size limit".to_owned()));
    run(Page::Release, Size::Extended, vec![file], &Tally::start("downloads", Unit::PageLoads)?)
}

/// Runs all cases of the browser test files in `names`. Also plays `lessons`, unless one of those files
/// already plays every lesson.
pub fn run_chosen(page: Page, names: &[String], lessons: &[String]) -> TaskResult<Counts> {
    tools::browser::install_font()?;
    run(page, Size::All, with_lessons(names, lessons), &Tally::start("chosen", Unit::PageLoads)?)
}

fn run(page: Page, size: Size, mut queue: Vec<File>, loads: &Tally) -> TaskResult<Counts> {
    let names = Vec::from_iter(queue.iter().map(|(name, _)| *name));
    let browser = tools::browser::install()?;
    let firefox = names.contains(&FIREFOX).then(tools::browser::install_firefox).transpose()?;
    tools::node::install()?;
    // Some tests compare the page's results with those of the native binary.
    let program = native::program()?;
    let downloads = make_downloads(page, &names)?;

    // Use a custom queue, because Node's runner orders files by name.
    longest_first(&mut queue, |name| fs::metadata(batch::path(name)).map_or(0, |file| file.len()));
    // Use one more worker than there are cores, because tests also wait for frames and timers.
    let workers = std::thread::available_parallelism().map_or(1, usize::from) + 1;
    let batches = batch::divide(&queue, workers);
    let (next, total) = (AtomicUsize::new(0), Mutex::new(Counts::default()));
    let finished = AtomicUsize::new(0);
    let work = || {
        while let Some(files) = batches.get(next.fetch_add(1, Ordering::Relaxed)) {
            let mut node = batch::command(files);
            node.envs(size.variables())
                .env("LIGHTCONE_DIST", page.folder())
                .env("LIGHTCONE_DOWNLOADS", &downloads)
                .env("LIGHTCONE_CLI", &program)
                .envs([loads.variable()])
                .env("CHROMIUM", &browser.headless)
                .envs(firefox.iter().map(|firefox| ("FIREFOX", firefox)));
            let counts = batch::run(files, &mut node);
            *total.lock().expect("adding does not panic") += counts;
            let nth = finished.fetch_add(files.len(), Ordering::Relaxed) + files.len();
            say::step(&format!("Browser tests: {nth} of {} files are done", queue.len()));
        }
    };
    std::thread::scope(|scope| (0..workers).for_each(|_| drop(scope.spawn(work))));

    // Node counts a file without tests as a passed test.
    if loads.total()? > 0 {
        Ok(total.into_inner().expect("adding does not panic"))
    } else {
        Err("the browser tests opened no page".to_owned())
    }
}

/// Builds the release downloads needed by the test files in `names`, and returns their folder.
fn make_downloads(page: Page, names: &[&str]) -> TaskResult<PathBuf> {
    let folder = shell::target_dir().join("downloads-check");
    let wanted = DOWNLOADS.iter().filter(|(file, _)| names.contains(file));
    let mut parts = Vec::from_iter(wanted.flat_map(|(_, parts)| *parts));
    parts.dedup();
    parts.iter().try_for_each(|part| part.make(&page.folder(), &folder).map(drop))?;
    Ok(folder)
}

/// Returns the test files in `names` that belong to the group `part` and are selected by `share`.
fn files_of(part: TestGroup, share: TestScope, names: &[String]) -> Vec<File<'_>> {
    let core = (ALL_LESSONS, Some(format!(" at {CORE_WIDTH} px")));
    let files = |name| match (share, name) {
        (TestScope::Quick, ALL_LESSONS) => vec![core.clone()],
        (TestScope::Whole(Size::Small), ALL_LESSONS) => {
            vec![(name, Some(format!(" at {PHONE_WIDTH} px"))), core.clone()]
        }
        // Split this file across three processes, so that it keeps two cores busy.
        (TestScope::Whole(_), ALL_LESSONS) => vec![
            (name, Some(format!(" at {PHONE_WIDTH} px"))),
            core.clone(),
            (name, Some(format!(" at (?!({CORE_WIDTH}|{PHONE_WIDTH}) px)"))),
        ],
        (TestScope::Quick, _) if !QUICK.contains(&name) => Vec::new(),
        _ => vec![(name, None)],
    };
    names.iter().map(String::as_str).filter(|name| TestGroup::of(name) == part).flat_map(files).collect()
}

/// Returns the browser test files to run: those in `names`, plus whatever is needed to play through
/// `lessons`. Unless `names` already includes `ALL_LESSONS`, that file is added with a filter for those
/// lessons.
fn with_lessons<'a>(names: &'a [String], lessons: &[String]) -> Vec<File<'a>> {
    let mut files: Vec<_> = names.iter().map(|name| (name.as_str(), None)).collect();
    if !lessons.is_empty() && !names.iter().any(|name| name == ALL_LESSONS) {
        files.push((ALL_LESSONS, Some(format!("(^|: )({}) is played", lessons.join("|")))));
    }
    files
}

/// Sorts test files so that no slow one runs alone at the end: first the file that plays all lessons, then by
/// decreasing size.
fn longest_first(files: &mut [File], size: impl Fn(&str) -> u64) {
    files.sort_by_key(|(name, _)| (*name != ALL_LESSONS, Reverse(size(name))));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_browser_suite_schedules_every_test_file() {
        let names = names().expect("the test files");
        let all = |share| [TestGroup::Screens, TestGroup::Lessons].map(|it| files_of(it, share, &names));
        let counts = all(TestScope::Quick).map(|files| files.len());
        assert_eq!(counts, [QUICK.len(), 1], "QUICK names a file that does not exist");
        let whole = all(TestScope::Whole(Size::Small));
        for name in &names {
            let runs = whole.iter().flatten().filter(|(file, _)| file == name);
            let filtered = Vec::from_iter(runs.map(|(_, pattern)| pattern.is_some()));
            assert_eq!(filtered, if name == ALL_LESSONS { &[true; 2][..] } else { &[false] }, "{name}");
        }
        assert!(
            DOWNLOADS.iter().all(|(name, _)| !QUICK.contains(name)),
            "`test` has no Firefox and no release page"
        );
    }

    #[test]
    fn slowest_test_files_are_scheduled_first() {
        let queue = |names, lessons| {
            let mut files = with_lessons(names, lessons);
            longest_first(&mut files, |name| name.len() as u64);
            files
        };
        let names = ["a", "a-very-long-file", ALL_LESSONS].map(str::to_owned);
        let lessons = ["ghost", "herd"].map(str::to_owned);
        assert_eq!(queue(&names, &lessons), [(ALL_LESSONS, None), ("a-very-long-file", None), ("a", None)]);
        let pattern = Some("(^|: )(ghost|herd) is played".to_owned());
        assert_eq!(queue(&names[..1], &lessons), [(ALL_LESSONS, pattern), ("a", None)]);
        assert_eq!(queue(&names[..1], &[]), [("a", None)]);
    }
}
