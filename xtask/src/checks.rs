//! The `test`, `ci` and `check` commands. The checks are divided into named *parts*: `test` runs selected
//! parts, `ci` runs those that `cargo test` omits, and `check` runs those affected by an edit.
//!
//! All parts run even if one fails. A part whose tools cannot be installed fails rather than being skipped.
//! The commands use the same packages and profiles, so they share build artefacts.

mod batch;
mod browser;
mod budget;
mod changes;
mod install;
mod job;
mod lints;
mod native;
mod npm;
mod outside;
mod parts;
mod passed;
mod plan;
mod readme;
mod report;
mod slowest;
mod sweeps;
pub mod times;
mod trunk;
mod wasm;
mod webkit;
mod workspace;

use crate::page::{BuildMode, module};
use crate::{TaskResult, say, tools};
use browser::Page;
use job::Job;
use parts::{Chosen, LONG, Part, Prerequisite, Selection, Size, TestScope};
use passed::Passed;
use plan::{Plan, Step};
use report::Report;
use workspace::Workspace;

pub use native::OPTIMISED;

/// Name of the background job that installs the tools for `cargo xtask test`.
const TEST_TOOLS: &str = "test-tools";
/// Name of the background job that installs the tools for `cargo xtask ci`.
const CI_TOOLS: &str = "tools";

/// The job that compiles the WebAssembly of CI's page, without splitting it.
const COMPILE_PAGE: &str = "compile-page";

/// Starts compiling CI's page in the background, and returns at once.
///
/// Much of that build uses one core, so starting it before `cargo test` fills idle time. The later build of
/// the page waits for cargo's lock, reuses the result, and reports any compile error.
///
/// # Errors
/// When the WebAssembly target cannot be installed, or the job cannot start.
pub fn precompile_page() -> TaskResult {
    tools::rust::wasm_target()?;
    job::detach(COMPILE_PAGE)
}

/// Runs `cargo xtask test` with the checks that `options` select. See [`Selection`].
///
/// # Errors
/// Fails if a check fails, runs no tests or skips one, or if an option is unknown.
pub fn test(options: &[&str]) -> TaskResult {
    run(&Selection::parse(options)?, false)
}

/// Runs the checks that continuous integration adds to `cargo test`.
///
/// # Errors
/// Fails if a check fails, runs no tests or skips one, or if an option is unknown.
pub fn ci(options: &[&str]) -> TaskResult {
    let (resume, options): (Vec<&str>, Vec<&str>) = options.iter().partition(|option| **option == "--resume");
    let selection = Selection::parse_ci(&options)?;
    run(&selection, !resume.is_empty())
}

fn run(selection: &Selection, is_resumed: bool) -> TaskResult {
    let (mut report, passed) = (Report::start(), Passed::open());
    // A pass at one size says nothing about another.
    let key = |part: &Part| format!("{}-{:?}", part.name, selection.share.size());
    let mut must_run = |name, key: &str, output| {
        let is_skipped = is_resumed && passed.has(key, output);
        if is_skipped {
            report.resumed(name);
        }
        !is_skipped
    };
    let mut parts = Vec::from_iter(selection.parts().filter(|part| must_run(part.name, &key(part), None)));
    let needs_page = parts.iter().any(|part| part.after == Prerequisite::ToolsAndPage);
    // Beside the longer parts, the sweeps fill the time in which a core would be idle, and report last.
    let has_sweeps = needs_page && parts.iter().any(|part| part.name == native::SWEEPS);
    let mut sweeps = has_sweeps.then(|| sweeps::start(selection.share.size())).flatten();
    parts.sort_by_key(|part| sweeps.is_some() && part.name == native::SWEEPS);
    let count = parts.len();
    if count > 0 {
        say::step(&format!(
            "Parts to run: {}. A first run spends most of its time compiling.",
            parts::names(parts.iter().copied())
        ));
    }
    let page = selection.page();
    let is_page_built = needs_page && must_run(page.name(), page.name(), Some(&page.folder()));
    let mut page = is_page_built.then(|| page.start_build());
    let mut tools = match selection.chosen {
        _ if parts.iter().all(|part| part.after == Prerequisite::Nothing) => None,
        Chosen::Test => Some(Job::start(TEST_TOOLS)),
        Chosen::Ci | Chosen::All | Chosen::Only(LONG) => Some(Job::start(CI_TOOLS)),
        Chosen::Only(_) => None,
    };
    let mut built = Ok(());
    for (nth, part) in (1..).zip(parts) {
        if let Some(Err(why)) =
            tools.take_if(|_| part.after != Prerequisite::Nothing).map(|job| report.join(job))
        {
            // Only warn here. The part that needs the tool retries and reports the failure.
            say::warning(&why);
        }
        if let Some(job) = page.take_if(|_| part.after == Prerequisite::ToolsAndPage) {
            built = report.join(job);
        }
        let swept = sweeps.take_if(|_| part.name == native::SWEEPS).map(|job| (job.name, report.join(job)));
        let title = format!("Part {nth} of {count}, after {} min: {}", report.seconds() / 60, part.title);
        report.part(part.name, &title, || {
            if part.after == Prerequisite::ToolsAndPage {
                built.clone()?;
            }
            match &swept {
                Some((job, outcome)) => Ok(sweeps::counts_of_job(job, outcome)),
                None => (part.run)(selection.share),
            }
        });
        if selection.share != TestScope::Quick {
            passed.record(&key(part), None, !report.has_failed(part.name));
        }
    }
    if let Some(sentence) = selection.left_out() {
        say::line(&sentence);
    }
    report.finish()
}

/// Runs the checks affected by the changed files. See [`changes::since`] and [`Plan`].
///
/// # Errors
/// Fails if a check fails or git cannot list the changes.
pub fn check(since: Option<&str>) -> TaskResult {
    let (described, files) = changes::since(since)?;
    if files.is_empty() {
        say::line(&format!("No file has changed {described}. Nothing was checked."));
        return Ok(());
    }
    let workspace = Workspace::read()?;
    let plan = Plan::new(&workspace, &files);
    say::step(&format!("Changed {described}"));
    say::line(&format!("    {}", changes::listed(&files)));
    say::line(&plan.to_string());

    let mut report = Report::start();
    let has = |step| plan.steps.contains(&step);
    let page = plan.page().map(|page| (page, page.start_build()));
    if has(Step::Format) {
        report.part("format", "Formatting", lints::format);
    }
    if has(Step::Javascript) {
        report.part("javascript", "ESLint and tsc", lints::javascript);
    }
    if has(Step::Workflows) {
        report.part("workflows", "actionlint", lints::workflows);
    }
    if has(Step::NativeClippy) || has(Step::WasmClippy) {
        report.part("clippy", "Clippy", || {
            let native = has(Step::NativeClippy).then(|| lints::clippy_native("*")).transpose()?;
            let wasm = has(Step::WasmClippy).then(|| lints::clippy_wasm(Size::All)).transpose()?;
            Ok(native.unwrap_or_default() + wasm.unwrap_or_default())
        });
    }
    if has(Step::Benches) {
        report.part("benches", "Formatting and Clippy of the benchmarks", lints::benches);
        report.part("peers", "Clippy of the comparisons with other simulators", lints::peers);
    }
    if has(Step::Docs) {
        report.part("docs", "Documentation", lints::docs);
    }
    report.part("native", "Native tests", || {
        let xtask = has(Step::XtaskTests).then(native::xtask).transpose()?.unwrap_or_default();
        Ok(xtask + native::run_selected(&plan.units, &plan.binaries)?)
    });
    let page = page.map(|(page, job)| (page, report.join(job)));
    if has(Step::WasmTests) {
        report.part("wasm", "WebAssembly tests in headless Chromium", || wasm::tests(Size::Small));
    }
    if has(Step::Trunk) {
        report.part("trunk", "`trunk serve` without a network", trunk::serve);
    }
    if has(Step::Outside) {
        report.part("outside", "The manual's recipes outside the workspace", outside::tests);
    }
    if let Some((page, built)) = page {
        if plan.has_browser_tests() {
            let [files, lessons] = [&plan.browser, &plan.lessons].map(|it| Vec::from_iter(it.clone()));
            // Run all cases, because the reduced set might omit an edited test.
            report.part("browser", "Browser tests", || {
                built.clone()?;
                browser::run_chosen(page, &files, &lessons)
            });
        }
        if has(Step::Archive) {
            report.part("archive", "The program's archive", || built.and_then(|()| parts::archive()));
        }
    }
    say::line(&format!("Not run: {}. `cargo xtask test --all` runs everything.", plan.left_out().join(", ")));
    report.finish()
}

/// Runs the background [`Job`] called `name`. This is the entry point of `xtask job NAME`.
///
/// # Errors
/// Fails if the job fails or does not exist.
pub fn job(name: &str) -> TaskResult {
    job::measured(name, || work(name))
}

fn work(name: &str) -> TaskResult {
    use tools::{browser, cargo_tools};
    // `and` is eager, so every tool is tried even after a failure. Different parts need different tools.
    match name {
        COMPILE_PAGE => module::build(BuildMode::Ci, true),
        TEST_TOOLS => browser::install().and(cargo_tools::install_wasm_bindgen()).map(drop),
        CI_TOOLS => work(TEST_TOOLS).and(browser::install_firefox()).map(drop),
        _ if let Some(outcome) = sweeps::run_job(name) => outcome,
        _ => {
            let page =
                [Page::Development, Page::Ci, Page::Release].into_iter().find(|page| page.name() == name);
            page.ok_or_else(|| format!("there is no job `{name}`"))?.build()
        }
    }
}
