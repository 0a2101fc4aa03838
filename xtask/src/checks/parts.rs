//! The parts of `test`, its two sizes, and its command line.

use std::path::PathBuf;

use super::browser::{self, Page};
use super::{facade, install, lints, native, outside, wasm};
use crate::Done;
use crate::counts::Counts;
use crate::dist::program::Build;

/// How much is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// Every kind of test of the product, with fewer cases.
    Small,
    /// Every case, package and download.
    All,
}

/// The background job that must end before a part starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum After {
    Nothing,
    Tools,
    ReleasePage,
}

/// A part of `test`.
pub struct Part {
    pub name: &'static str,
    /// The smallest size that includes it.
    size: Size,
    pub after: After,
    pub title: &'static str,
    /// Runs it in a size.
    pub run: fn(Size) -> Done<Counts>,
}

const fn part(
    name: &'static str,
    size: Size,
    after: After,
    title: &'static str,
    run: fn(Size) -> Done<Counts>,
) -> Part {
    Part { name, size, after, title, run }
}

/// All parts in the order in which they run. `docs/contributing.md` describes each.
const PARTS: &[Part] = {
    use After::{Nothing, ReleasePage, Tools};
    use Size::{All, Small};
    &[
        part("format", Small, Nothing, "Formatting", |_| lints::format()),
        part("javascript", Small, Nothing, "ESLint and tsc", |_| lints::javascript()),
        part("workflows", Small, Nothing, "actionlint", |_| lints::workflows()),
        part("clippy", Small, Nothing, "Clippy, native and WebAssembly", lints::clippy),
        part("benches", All, Nothing, "Formatting and Clippy of the benchmarks", |_| lints::benches()),
        part("docs", All, Nothing, "Documentation", |_| lints::docs()),
        part("native", Small, Nothing, "Native tests", |size| Ok(native::all(size)? + native::xtask()?)),
        part("facade", All, Nothing, "The facade's paths", |_| facade::check()),
        part("wasm", Small, Tools, "WebAssembly tests in headless Chromium", |_| wasm::tests()),
        part("trunk", Small, Tools, "The page built by trunk", |_| wasm::trunk()),
        part("outside", All, Tools, "The manual's recipes outside the workspace", |_| outside::tests()),
        part("browser", Small, ReleasePage, "Browser tests of the release page", browser::run_every_file),
        part("archive", All, ReleasePage, "The program's archive, with the tests' build", |_| archive()),
        part("install", All, ReleasePage, "Every way to install", |_| Ok(install::every_way(&site()))),
    ]
};

/// The program's archive around the built release page.
pub fn archive() -> Done<Counts> {
    install::archive(&site(), Build::Checks)
}

fn site() -> PathBuf {
    Page::Release.folder()
}

/// The command line of `test`.
pub struct Selection<'a> {
    pub size: Size,
    pub only: Option<&'a str>,
}

impl<'a> Selection<'a> {
    /// Reads the options.
    ///
    /// # Errors
    /// When an option or a part is unknown.
    pub fn parse(options: &[&'a str]) -> Done<Self> {
        let (size, only) = match *options {
            [] => (Size::Small, None),
            ["--all"] => (Size::All, None),
            ["--only", name] => (Size::Small, Some(name)),
            ["--all", "--only", name] | ["--only", name, "--all"] => (Size::All, Some(name)),
            _ => return Err(format!("`test` takes --all and --only PART, not `{}`.", options.join(" "))),
        };
        if let Some(name) = only.filter(|name| PARTS.iter().all(|part| part.name != *name)) {
            return Err(format!("there is no part `{name}`. The parts are: {}.", names(PARTS.iter())));
        }
        Ok(Self { size, only })
    }

    /// The parts to run. One that is named runs in either size.
    pub fn parts(&self) -> impl Iterator<Item = &'static Part> {
        PARTS.iter().filter(|part| match self.only {
            Some(name) => part.name == name,
            None => self.size == Size::All || part.size == Size::Small,
        })
    }
}

/// The names of the parts that the small size leaves out.
pub fn only_with_all() -> String {
    names(PARTS.iter().filter(|part| part.size == Size::All))
}

fn names(parts: impl Iterator<Item = &'static Part>) -> String {
    Vec::from_iter(parts.map(|part| part.name)).join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(options: &[&str]) -> Done<(Size, String)> {
        Selection::parse(options).map(|selection| (selection.size, names(selection.parts())))
    }

    #[test]
    fn the_small_size_has_every_kind_of_test_of_the_product() {
        let small = "format, javascript, workflows, clippy, native, wasm, trunk, browser";
        assert_eq!(chosen(&[]), Ok((Size::Small, small.to_owned())));
        assert_eq!(chosen(&["--all"]), Ok((Size::All, names(PARTS.iter()))));
    }

    #[test]
    fn every_part_runs_alone_in_both_sizes() {
        for &Part { name, .. } in PARTS {
            assert_eq!(chosen(&["--only", name]), Ok((Size::Small, name.to_owned())));
            assert_eq!(chosen(&["--all", "--only", name]), Ok((Size::All, name.to_owned())));
            assert_eq!(chosen(&["--only", name, "--all"]), Ok((Size::All, name.to_owned())));
        }
    }

    #[test]
    fn unknown_options_and_parts_are_refused() {
        assert!(chosen(&["--only", "brwoser"]).is_err_and(|why| why.contains("browser, archive")));
        for options in [&["--al"][..], &["--only"], &["browser"], &["--only", "docs", "--only", "wasm"]] {
            assert!(chosen(options).is_err_and(|why| why.contains("--all and --only PART")), "{options:?}");
        }
    }

    #[test]
    fn the_manual_gives_each_part_its_size() {
        let manual = std::fs::read_to_string(crate::shell::root().join("docs/contributing.md"));
        let manual = manual.expect("the manual");
        for Part { name, size, .. } in PARTS {
            let row = format!("| `{name}` | {} |", if *size == Size::All { "`--all`" } else { "both" });
            assert!(manual.contains(&row), "docs/contributing.md lacks a row `{row}`");
        }
    }
}
