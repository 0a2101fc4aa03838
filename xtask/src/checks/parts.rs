//! The table of named checks (*parts*) that `test` and `ci` run, and the parsing of those commands' options.

use std::path::PathBuf;

use super::browser::{self, Page, TestGroup};
use super::{install, lints, native, npm, outside, readme, sweeps, trunk, wasm, webkit};
use crate::TaskResult;
use crate::counts::Counts;
use crate::dist::program::Build;

/// Whether tests run a reduced or the full set of cases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// Runs every kind of product test, with a reduced set of cases.
    Small,
    /// Everything in `Small`, plus more seeds, themes and window sizes, and a browser playthrough of every
    /// lesson.
    Extended,
    /// Tests every case, package and download.
    All,
}

impl Size {
    /// Returns the environment variables that pass this size to the tests.
    pub fn variables(self) -> [(&'static str, &'static str); 2] {
        let flag = |size| if self == size { "1" } else { "0" };
        [("LIGHTCONE_EXTENDED", flag(Self::Extended)), ("LIGHTCONE_ALL", flag(Self::All))]
    }
}

/// Selects how many of a check's tests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TestScope {
    /// The subset for a plain `cargo xtask test`, which includes only some browser tests.
    Quick,
    /// All tests, with either the reduced or the full set of cases.
    Whole(Size),
}

impl TestScope {
    /// Returns whether tests run the reduced or the full set of cases.
    pub fn size(self) -> Size {
        match self {
            Self::Quick => Size::Small,
            Self::Whole(size) => size,
        }
    }

    /// Returns the build of the page that the browser tests use.
    pub fn page(self) -> Page {
        match self {
            Self::Quick => Page::Development,
            Self::Whole(Size::Small) => Page::Ci,
            Self::Whole(Size::Extended | Size::All) => Page::Release,
        }
    }
}

/// Which xtask commands include a check by default: `test`, `ci`, both, the extended group, or only
/// `test --all`, which runs every check.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Tier {
    Test,
    Ci,
    Both,
    Extended,
    All,
}

/// The background jobs that must finish before a check starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Prerequisite {
    Nothing,
    Tools,
    ToolsAndPage,
}

/// A named check, such as `clippy` or `wasm`, that `test` or `ci` can run.
pub struct Part {
    pub name: &'static str,
    tier: Tier,
    pub after: Prerequisite,
    pub title: &'static str,
    pub run: fn(TestScope) -> TaskResult<Counts>,
}

const fn part(
    name: &'static str,
    tier: Tier,
    after: Prerequisite,
    title: &'static str,
    run: fn(TestScope) -> TaskResult<Counts>,
) -> Part {
    Part { name, tier, after, title, run }
}

/// All checks, in execution order, except that the sweeps may run in the background.
/// `docs/development/contributing.md` describes each.
#[rustfmt::skip]
const PARTS: &[Part] = {
    use Prerequisite::{Nothing, Tools, ToolsAndPage as Built};
    use Tier::{All, Both, Ci, Extended, Test};
    &[
        part("format", Ci, Nothing, "Formatting", |_| lints::format()),
        part("javascript", Ci, Nothing, "ESLint and tsc", |_| lints::javascript()),
        part("xtask", Both, Nothing, "xtask's tests", |_| native::xtask()),
        part("workflows", All, Nothing, "actionlint", |_| lints::workflows()),
        part("clippy", Ci, Nothing, "Clippy, native and WebAssembly", |it| lints::clippy(it.size())),
        part("benches", All, Nothing, "Formatting and Clippy of the benchmarks", |_| lints::benches()),
        part("peers", Extended, Nothing, "Clippy of the comparisons with other simulators", |_| lints::peers()),
        part("docs", All, Nothing, "Documentation", |_| lints::docs()),
        part("cargo-test", Test, Nothing, "Quick native tests", |it| native::tests(it.size())),
        part("slow-tests", Both, Nothing, "Slow native tests", native::slow_tests),
        part("units", Test, Nothing, "Unit tests of the large packages", |it| large_units(it.size())),
        part("doc-tests", Ci, Nothing, "The remaining doc tests", |_| native::doc_tests()),
        part("sweeps", Ci, Nothing, "Sweeps", |it| sweeps::common(it.size())),
        part("challenges", All, Nothing, "Sweeps of the challenges", |it| sweeps::challenges(it.size())),
        part("wasm", Both, Tools, "WebAssembly tests in headless Chromium", |it| wasm::tests(it.size())),
        part("wasm-pack", All, Tools, "WebAssembly tests through wasm-pack", |_| wasm::wasm_pack()),
        part("hook", Ci, Tools, "Trunk's hook without a network", |_| trunk::hook()),
        part("trunk", Extended, Tools, "`trunk serve` without a network", |_| trunk::serve()),
        part("outside", All, Tools, "The manual's recipes outside the workspace", |_| outside::tests()),
        part("readme-test", All, Nothing, "The README's `cargo test`", |_| readme::test()),
        part("readme-serve", All, Tools, "The README's `cargo xtask serve`", |_| readme::serve()),
        part("downloads", Extended, Built, "The release page's download limits", |_| browser::downloads()),
        part("screens", Both, Built, "Browser tests of the screens", |it| browser::run_share(TestGroup::Screens, it)),
        part("lessons", Both, Built, "The lessons in the browser", |it| browser::run_share(TestGroup::Lessons, it)),
        part("webkit", All, Built, "The smoke test in WebKit", |_| webkit::tests(&site())),
        part("archive", All, Built, "The program's archive, with the tests' build", |_| archive()),
        part("program", All, Built, "The program's optimised archive", |_| install::archive(&site(), Build::Release)),
        part("npm", All, Built, "The npm tarball", |_| npm::tests(&site())),
        part("cargo-install", All, Tools, "cargo install --git, with the feature page", |_| install::from_git()),
        part("cargo-package", All, Nothing, "cargo package", |_| install::packages()),
    ]
};

/// Name of the group of CI checks that compile no product code. `.ci/run` runs it before `cargo test`.
const QUICK: &str = "quick";
/// Name of the group of the remaining CI checks. `.ci/run` runs it after `cargo test`.
pub const LONG: &str = "long";

/// Name of the group of checks that run with the larger case set of [`Size::Extended`].
/// `.github/workflows/extended.yml` runs this group on a schedule. `extended:PART` names one part at that size.
const EXTENDED: &str = "extended";

/// Named groups of checks that `--only` accepts.
const GROUPS: [(&str, &[&str]); 6] = [
    (QUICK, &["format", "javascript", "xtask"]),
    (LONG, &["clippy", "slow-tests", "doc-tests", "sweeps", "wasm", "hook", "screens", "lessons"]),
    (EXTENDED, &["peers", "slow-tests", "units", "sweeps", "trunk", "downloads", "screens", "lessons"]),
    ("native", &["xtask", "cargo-test", "slow-tests", "units", "doc-tests", "sweeps", "challenges"]),
    ("browser", &["screens", "lessons"]),
    ("install", &["program", "npm", "cargo-install", "cargo-package"]),
];

/// Builds and tests the binary's archive, embedding the already built release page.
pub fn archive() -> TaskResult<Counts> {
    install::archive(&site(), Build::Checks)
}

/// Lints and runs the unit tests that CI does not compile.
fn large_units(size: Size) -> TaskResult<Counts> {
    Ok(lints::clippy_tests(&native::SLOW_UNITS)? + native::large_units(size)?)
}

fn site() -> PathBuf {
    Page::Release.folder()
}

/// The set of checks selected on the command line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Chosen<'a> {
    /// The default checks of `cargo xtask test`.
    Test,
    /// The checks of `cargo xtask ci`.
    Ci,
    /// Every check.
    All,
    /// The single check or group named with `--only`.
    Only(&'a str),
}

/// The parsed options of `test` or `ci`: which checks to run, and how thoroughly.
pub struct Selection<'a> {
    pub share: TestScope,
    pub chosen: Chosen<'a>,
}

impl<'a> Selection<'a> {
    /// The selection for `cargo xtask ci` without options.
    pub const CI: Self = Self { share: TestScope::Whole(Size::Small), chosen: Chosen::Ci };

    /// Parses the options of `cargo xtask test`.
    ///
    /// # Errors
    /// Fails if an option or the name of a check is unknown.
    pub fn parse(options: &[&'a str]) -> TaskResult<Self> {
        let (share, chosen) = match *options {
            [] => (TestScope::Quick, Chosen::Test),
            ["--all"] => (TestScope::Whole(Size::All), Chosen::All),
            ["--only", EXTENDED] => (TestScope::Whole(Size::Extended), Chosen::Only(EXTENDED)),
            ["--only", name] if let Some((EXTENDED, part)) = name.split_once(':') => {
                (TestScope::Whole(Size::Extended), Chosen::Only(part))
            }
            ["--only", name] => (TestScope::Whole(Size::Small), Chosen::Only(name)),
            ["--all", "--only", name] | ["--only", name, "--all"] => {
                (TestScope::Whole(Size::All), Chosen::Only(name))
            }
            _ => return Err(format!("`test` takes --all and --only PART, not `{}`.", options.join(" "))),
        };
        let selection = Self { share, chosen };
        if let (Chosen::Only(name), None) = (chosen, selection.parts().next()) {
            let (parts, groups) = (names(PARTS.iter()), GROUPS.map(|(group, _)| group).join(", "));
            return Err(format!(
                "there is no part `{name}`. The parts are: {parts}. The groups are: {groups}."
            ));
        }
        Ok(selection)
    }

    /// Parses the options of `cargo xtask ci`, other than `--resume`.
    ///
    /// # Errors
    /// Fails if an option or the name of a check is unknown.
    pub fn parse_ci(options: &[&'a str]) -> TaskResult<Self> {
        match options {
            [] => Ok(Self::CI),
            ["--only", _] => Self::parse(options),
            _ => Err(format!("`ci` takes --resume and --only PART, not `{}`.", options.join(" "))),
        }
    }

    /// Returns the selected checks in execution order.
    pub fn parts(&self) -> impl Iterator<Item = &'static Part> {
        PARTS.iter().filter(|part| match self.chosen {
            Chosen::Test => matches!(part.tier, Tier::Test | Tier::Both),
            Chosen::Ci => matches!(part.tier, Tier::Ci | Tier::Both),
            Chosen::All => true,
            Chosen::Only(name) => {
                part.name == name
                    || GROUPS.iter().any(|(group, parts)| *group == name && parts.contains(&part.name))
            }
        })
    }

    /// Returns the build of the page that the selected checks need.
    pub fn page(&self) -> Page {
        let needs_release = |part: &Part| {
            part.after == Prerequisite::ToolsAndPage && matches!(part.tier, Tier::Extended | Tier::All)
        };
        if self.parts().any(needs_release) { Page::Release } else { self.share.page() }
    }

    /// Returns a message that says which checks this selection omits, if any.
    pub fn left_out(&self) -> Option<String> {
        let of = |tier| names(PARTS.iter().filter(|part| part.tier == tier));
        match self.chosen {
            Chosen::Test => Some(format!(
                "Not run: {}, and most browser tests. `cargo xtask ci` runs them.",
                of(Tier::Ci)
            )),
            Chosen::Ci => Some(format!(
                "Not run: the quick native tests (`cargo test`); units, {}, and more seeds, window sizes and \
                 lessons (`cargo xtask ci --only {EXTENDED}`); {} (`cargo xtask test --all`).",
                of(Tier::Extended),
                of(Tier::All)
            )),
            Chosen::All => None,
            Chosen::Only(name @ (QUICK | LONG)) => {
                Some(format!("These were the {name} parts of `cargo xtask ci`."))
            }
            Chosen::Only(name) => Some(format!("This was a partial run: only {name}.")),
        }
    }
}

/// Joins the names of `parts` with commas.
pub fn names(parts: impl Iterator<Item = &'static Part>) -> String {
    Vec::from_iter(parts.map(|part| part.name)).join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(options: &[&str]) -> TaskResult<(TestScope, String)> {
        Selection::parse(options).map(|selection| (selection.share, names(selection.parts())))
    }

    #[test]
    fn test_and_ci_commands_select_different_sets_of_checks() {
        assert_eq!(
            chosen(&[]),
            Ok((TestScope::Quick, "xtask, cargo-test, slow-tests, units, wasm, screens, lessons".to_owned()))
        );
        assert_eq!(
            names(Selection::CI.parts()),
            "format, javascript, xtask, clippy, slow-tests, doc-tests, sweeps, wasm, hook, screens, lessons"
        );
        assert_eq!(chosen(&["--all"]), Ok((TestScope::Whole(Size::All), names(PARTS.iter()))));
    }

    #[test]
    fn ci_script_runs_each_ci_check_exactly_once() {
        let script = std::fs::read_to_string(crate::shell::root().join(".ci/run")).expect("the script");
        let calls = script.lines().filter_map(|line| line.strip_prefix("step cargo xtask ci"));
        let parts = calls.flat_map(|options| {
            let selection =
                Selection::parse_ci(&Vec::from_iter(options.split_whitespace())).expect("no --resume");
            assert_eq!(selection.share, Selection::CI.share);
            Vec::from_iter(selection.parts())
        });
        assert_eq!(names(parts), names(Selection::CI.parts()));
        assert!(
            script.contains(&format!("timed cargo-test cargo test {} ", native::OPTIMISED.join(" "))),
            "{script}"
        );
    }

    #[test]
    fn scheduled_ci_workflow_runs_the_extended_test_suite() {
        let path = crate::shell::root().join(".github/workflows/extended.yml");
        let workflow = std::fs::read_to_string(path).expect("the workflow");
        assert!(workflow.contains("- cron: "));
        let (_, options) = workflow.split_once("run: cargo xtask ci").expect("the last step");
        let selection = Selection::parse_ci(&Vec::from_iter(options.split_whitespace())).expect("options");
        assert_eq!(selection.share.size().variables(), [("LIGHTCONE_EXTENDED", "1"), ("LIGHTCONE_ALL", "0")]);
        for part in ["docs", "readme-test", "readme-serve"] {
            assert!(workflow.contains(&format!("run: cargo xtask test --only {part}\n")), "{part}");
        }
    }

    #[test]
    fn scheduled_jobs_do_not_run_in_copies_of_the_repository() {
        let condition = "\n    if: github.event_name != 'schedule' || vars.SCHEDULED_CHECKS == 'true'\n";
        let folder = crate::shell::root().join(".github/workflows");
        let files = lightcone_pack::files::list_folder(folder).expect("the workflows").flatten();
        let workflows = files.map(|file| std::fs::read_to_string(file.path()).expect("a workflow"));
        let scheduled = Vec::from_iter(workflows.filter(|text| text.contains("- cron: ")));
        assert!(!scheduled.is_empty());
        for text in scheduled {
            assert_eq!(text.matches(condition).count(), text.matches("runs-on:").count(), "{text}");
        }
    }

    #[test]
    fn any_check_or_group_of_checks_can_be_selected_by_name() {
        let parts = PARTS.iter().map(|part| (part.name, part.name.to_owned()));
        for (name, parts) in parts.chain(GROUPS.map(|(name, parts)| (name, parts.join(", ")))) {
            let size = if name == EXTENDED { Size::Extended } else { Size::Small };
            assert_eq!(chosen(&["--only", name]), Ok((TestScope::Whole(size), parts.clone())));
            assert_eq!(chosen(&["--all", "--only", name]), Ok((TestScope::Whole(Size::All), parts.clone())));
            assert_eq!(chosen(&["--only", name, "--all"]), Ok((TestScope::Whole(Size::All), parts)));
        }
    }

    #[test]
    fn extended_group_has_every_part_that_ci_leaves_to_it_and_runs_in_parts() {
        let (_, extended) = chosen(&["--only", EXTENDED]).unwrap();
        for part in PARTS.iter().filter(|part| part.tier == Tier::Extended) {
            assert!(extended.split(", ").any(|name| name == part.name), "{}", part.name);
        }
        let one = chosen(&["--only", "extended:sweeps"]);
        assert_eq!(one, Ok((TestScope::Whole(Size::Extended), "sweeps".to_owned())));
    }

    #[test]
    fn only_ci_tests_the_cheaper_page() {
        let page = |name| Selection::parse(&["--only", name]).unwrap().page();
        assert_eq!([Selection::CI.page(), page("screens")], [Page::Ci; 2]);
        assert_eq!([EXTENDED, "extended:screens", "downloads", "npm"].map(page), [Page::Release; 4]);
    }

    #[test]
    fn unknown_options_and_check_names_are_rejected() {
        assert!(chosen(&["--only", "brwoser"]).is_err_and(|why| why.contains("native, browser")));
        for options in [&["--al"][..], &["--only"], &["browser"], &["--only", "docs", "--only", "wasm"]] {
            assert!(chosen(options).is_err_and(|why| why.contains("--all and --only PART")), "{options:?}");
        }
    }

    #[test]
    fn contributing_guide_lists_the_command_that_runs_each_check() {
        let manual = std::fs::read_to_string(crate::shell::root().join("docs/development/contributing.md"));
        let manual = manual.expect("the manual");
        for Part { name, tier, .. } in PARTS {
            let command = match tier {
                Tier::Test => "`test`",
                Tier::Ci => "`ci`",
                Tier::Both => "both",
                Tier::Extended => "`extended`",
                Tier::All => "`--all`",
            };
            let is_its_row = |line: &str| {
                let cells = Vec::from_iter(line.split(" | "));
                cells[0].contains(&format!("`{name}`")) && cells.get(1) == Some(&command)
            };
            assert!(
                manual.lines().any(is_its_row),
                "docs/development/contributing.md lacks a row for `{name}` in {command}"
            );
        }
    }
}
