//! The commands `test`, which runs the checks in one of two sizes, and `check`, which runs those that an edit touches.
//!
//! All parts run even after one has failed. A part fails if a tool that it needs cannot be installed: nothing is skipped.
//! Both commands select the same packages and profiles, so each reuses the other's builds.

mod browser;
mod changes;
mod facade;
mod install;
mod job;
mod lints;
mod native;
mod npm;
mod outside;
mod parts;
mod plan;
mod report;
mod wasm;
mod workspace;

use crate::counts::Counts;
use crate::{Done, say, tools};
use browser::Page;
use job::Job;
use parts::{After, Selection, Size};
use plan::{Plan, Step};
use report::Report;
use workspace::Workspace;

/// Runs the parts that `options` select: see [`Selection`].
///
/// # Errors
/// When a part fails, runs nothing or skips a test, or an option is unknown.
pub fn test(options: &[&str]) -> Done {
    let selection = Selection::parse(options)?;
    let mut report = Report::start();
    let needs_page = selection.parts().any(|part| part.after == After::ReleasePage);
    let mut page = needs_page.then(|| Page::Release.start_build());
    let mut tools = selection.only.is_none().then(|| Job::start("tools"));
    let mut built = Ok(());
    for part in selection.parts() {
        if let Some(Err(why)) = tools.take_if(|_| part.after != After::Nothing).map(|job| report.join(job)) {
            // The part that needs the tool tries again, and fails.
            say::warning(&why);
        }
        if let Some(job) = page.take_if(|_| part.after == After::ReleasePage) {
            built = report.join(job);
        }
        report.part(part.name, part.title, || {
            if part.after == After::ReleasePage {
                built.clone()?;
            }
            (part.run)(selection.size)
        });
    }
    match (selection.only, selection.size) {
        (Some(name), _) => say::line(&format!("This was a partial run: only {name}.")),
        (None, Size::Small) => {
            say::line(&format!("Left to `--all`: {}, and more browser tests.", parts::only_with_all()));
        }
        (None, Size::All) => {}
    }
    report.finish()
}

/// Runs the checks that the changed files touch: see [`changes::since`] and [`Plan`].
///
/// # Errors
/// When a part fails, or git cannot list the changes.
pub fn check(since: Option<&str>) -> Done {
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
            let native = has(Step::NativeClippy).then(lints::clippy_native).transpose()?;
            let wasm = has(Step::WasmClippy).then(|| lints::clippy_wasm(Size::All)).transpose()?;
            Ok(native.unwrap_or_default() + wasm.unwrap_or_default())
        });
    }
    if has(Step::Benches) {
        report.part("benches", "Formatting and Clippy of the benchmarks", lints::benches);
    }
    if has(Step::Docs) {
        report.part("docs", "Documentation", lints::docs);
    }
    report.part("native", "Native tests", || {
        let xtask = if has(Step::XtaskTests) { native::xtask()? } else { Counts::default() };
        Ok(xtask + native::some(&plan.units, &plan.binaries)?)
    });
    let page = page.map(|(page, job)| (page, report.join(job)));
    if has(Step::WasmTests) {
        report.part("wasm", "WebAssembly tests in headless Chromium", wasm::tests);
    }
    if has(Step::Trunk) {
        report.part("trunk", "The page built by trunk", wasm::trunk);
    }
    if has(Step::Outside) {
        report.part("outside", "The manual's recipes outside the workspace", outside::tests);
    }
    if let Some((page, built)) = page {
        if plan.has_browser_tests() {
            let [files, lessons] = [&plan.browser, &plan.lessons].map(|it| Vec::from_iter(it.clone()));
            // In the full size, or an edited test might not run.
            report.part("browser", "Browser tests", || {
                built.clone()?;
                browser::run(page, Size::All, &files, &lessons)
            });
        }
        if has(Step::Archive) {
            report.part("archive", "The program's archive", || built.and_then(|()| parts::archive()));
        }
    }
    say::line(&format!("Left to `cargo xtask test --all`: {}.", plan.left_out().join(", ")));
    report.finish()
}

/// The work of a background [`Job`], which runs as `xtask job NAME`.
///
/// # Errors
/// When the work fails.
pub fn job(name: &str) -> Done {
    if name == "tools" {
        // All are tried, since different parts need them.
        let browser = tools::browser::install().map(drop);
        let firefox = tools::browser::install_firefox().map(drop);
        let runner = tools::cargo_tools::install_wasm_bindgen().map(drop);
        let trunk = tools::cargo_tools::install_trunk().map(drop);
        return browser.and(firefox).and(runner).and(trunk);
    }
    let page = [Page::Development, Page::Release].into_iter().find(|page| page.name() == name);
    page.ok_or_else(|| format!("there is no job `{name}`"))?.build()
}
