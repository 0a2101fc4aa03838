//! The parts of `test` and `ci`, and their command lines.

use std::path::PathBuf;

use super::browser::{self, Page};
use super::{facade, install, lints, native, outside, wasm, webkit};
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

/// The tests that run of a part that `test` and `ci` divide between them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Share {
    /// Those of `test`.
    Quick,
    /// The others, which `ci` runs.
    Rest,
    /// Both, for `--all` and `--only`.
    Whole(Size),
}

impl Share {
    /// How many cases each test has.
    pub fn size(self) -> Size {
        match self {
            Self::Quick | Self::Rest => Size::Small,
            Self::Whole(size) => size,
        }
    }

    /// The page that the browser tests open.
    pub fn page(self) -> Page {
        if self == Self::Quick { Page::Development } else { Page::Release }
    }
}

/// The command that runs a part. `test --all` runs every part.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Tier {
    Test,
    Ci,
    /// `test` and `ci` each run their [`Share`].
    Both,
    All,
}

/// The background jobs that must end before a part starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum After {
    Nothing,
    Tools,
    ToolsAndPage,
}

/// A part of the checks.
pub struct Part {
    pub name: &'static str,
    tier: Tier,
    pub after: After,
    pub title: &'static str,
    pub run: fn(Share) -> Done<Counts>,
}

const fn part(
    name: &'static str,
    tier: Tier,
    after: After,
    title: &'static str,
    run: fn(Share) -> Done<Counts>,
) -> Part {
    Part { name, tier, after, title, run }
}

/// All parts in the order in which they run. `docs/contributing.md` describes each.
const PARTS: &[Part] = {
    use After::{Nothing, Tools, ToolsAndPage};
    use Tier::{All, Both, Ci, Test};
    &[
        part("format", Ci, Nothing, "Formatting", |_| lints::format()),
        part("javascript", Ci, Nothing, "ESLint and tsc", |_| lints::javascript()),
        part("workflows", All, Nothing, "actionlint", |_| lints::workflows()),
        part("clippy", Ci, Nothing, "Clippy, native and WebAssembly", |share| lints::clippy(share.size())),
        part("benches", All, Nothing, "Formatting and Clippy of the benchmarks", |_| lints::benches()),
        part("docs", All, Nothing, "Documentation", |_| lints::docs()),
        part("native", Both, Nothing, "Native tests", native::run),
        part("facade", All, Nothing, "The facade's paths", |_| facade::check()),
        part("wasm", Test, Tools, "WebAssembly tests in headless Chromium", |_| wasm::tests()),
        part("trunk", Ci, Tools, "The page built by trunk", |_| wasm::trunk()),
        part("outside", All, Tools, "The manual's recipes outside the workspace", |_| outside::tests()),
        part("browser", Both, ToolsAndPage, "Browser tests", browser::run_share),
        part("panels", All, ToolsAndPage, "Browser tests of the Lab and of teaching", browser::run_panels),
        part("webkit", All, ToolsAndPage, "The smoke test in WebKit", |_| webkit::tests(&site())),
        part("archive", All, ToolsAndPage, "The program's archive, with the tests' build", |_| archive()),
        part("install", All, ToolsAndPage, "Every way to install", |_| Ok(install::every_way(&site()))),
    ]
};

/// The program's archive around the built release page.
pub fn archive() -> Done<Counts> {
    install::archive(&site(), Build::Checks)
}

fn site() -> PathBuf {
    Page::Release.folder()
}

/// What `test` or `ci` runs.
pub struct Selection<'a> {
    pub share: Share,
    pub only: Option<&'a str>,
}

impl<'a> Selection<'a> {
    /// The command `ci`.
    pub const CI: Self = Self { share: Share::Rest, only: None };

    /// Reads the options of `test`.
    ///
    /// # Errors
    /// When an option or a part is unknown.
    pub fn parse(options: &[&'a str]) -> Done<Self> {
        let (share, only) = match *options {
            [] => (Share::Quick, None),
            ["--all"] => (Share::Whole(Size::All), None),
            ["--only", name] => (Share::Whole(Size::Small), Some(name)),
            ["--all", "--only", name] | ["--only", name, "--all"] => (Share::Whole(Size::All), Some(name)),
            _ => return Err(format!("`test` takes --all and --only PART, not `{}`.", options.join(" "))),
        };
        if let Some(name) = only.filter(|name| PARTS.iter().all(|part| part.name != *name)) {
            return Err(format!("there is no part `{name}`. The parts are: {}.", names(PARTS.iter())));
        }
        Ok(Self { share, only })
    }

    /// The parts to run.
    pub fn parts(&self) -> impl Iterator<Item = &'static Part> {
        PARTS.iter().filter(|part| match self.share {
            Share::Quick => matches!(part.tier, Tier::Test | Tier::Both),
            Share::Rest => matches!(part.tier, Tier::Ci | Tier::Both),
            Share::Whole(_) => self.only.is_none_or(|name| part.name == name),
        })
    }

    /// A sentence on what does not run, if anything.
    pub fn left_out(&self) -> Option<String> {
        let of = |tier| names(PARTS.iter().filter(|part| part.tier == tier));
        match self.share {
            Share::Quick => Some(format!(
                "Left to `cargo xtask ci`: {}, sweeps, doc tests and the release page.",
                of(Tier::Ci)
            )),
            Share::Rest => {
                Some(format!("Left to `cargo xtask test --all`: {}, and more cases.", of(Tier::All)))
            }
            Share::Whole(_) => self.only.map(|name| format!("This was a partial run: only {name}.")),
        }
    }
}

/// The names of these parts, as a list.
pub fn names(parts: impl Iterator<Item = &'static Part>) -> String {
    Vec::from_iter(parts.map(|part| part.name)).join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(options: &[&str]) -> Done<(Share, String)> {
        Selection::parse(options).map(|selection| (selection.share, names(selection.parts())))
    }

    #[test]
    fn test_and_ci_have_only_the_divided_parts_in_common() {
        assert_eq!(chosen(&[]), Ok((Share::Quick, "native, wasm, browser".to_owned())));
        assert_eq!(names(Selection::CI.parts()), "format, javascript, clippy, native, trunk, browser");
        assert_eq!(chosen(&["--all"]), Ok((Share::Whole(Size::All), names(PARTS.iter()))));
    }

    #[test]
    fn every_part_runs_alone_in_both_sizes() {
        for &Part { name, .. } in PARTS {
            assert_eq!(chosen(&["--only", name]), Ok((Share::Whole(Size::Small), name.to_owned())));
            assert_eq!(chosen(&["--all", "--only", name]), Ok((Share::Whole(Size::All), name.to_owned())));
            assert_eq!(chosen(&["--only", name, "--all"]), Ok((Share::Whole(Size::All), name.to_owned())));
        }
    }

    #[test]
    fn unknown_options_and_parts_are_refused() {
        assert!(chosen(&["--only", "brwoser"]).is_err_and(|why| why.contains("browser, panels")));
        for options in [&["--al"][..], &["--only"], &["browser"], &["--only", "docs", "--only", "wasm"]] {
            assert!(chosen(options).is_err_and(|why| why.contains("--all and --only PART")), "{options:?}");
        }
    }

    #[test]
    fn the_manual_gives_each_part_its_command() {
        let manual = std::fs::read_to_string(crate::shell::root().join("docs/contributing.md"));
        let manual = manual.expect("the manual");
        for Part { name, tier, .. } in PARTS {
            let command = match tier {
                Tier::Test => "`test`",
                Tier::Ci => "`ci`",
                Tier::Both => "both",
                Tier::All => "`--all`",
            };
            let row = format!("| `{name}` | {command} |");
            assert!(manual.contains(&row), "docs/contributing.md lacks a row `{row}`");
        }
    }
}
