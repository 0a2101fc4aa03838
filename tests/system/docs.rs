//! Checks the manual's commands, sample output, links and file paths against the binary and the repository.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use expect_test::expect_file;
use lightcone_app::next::path::{self, OUTCOMES, PathPart};
use lightcone_course::lesson::Lesson;

use crate::source::{File, files};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// The command prefixes that invoke the binary in the manual.
const PROGRAM: [&str; 2] = ["lightcone ", "cargo run -- "];

/// A wildcard line that matches any number of lines of command output.
const OMITTED: &str = "…";

fn pages() -> Vec<&'static File> {
    let is_manual = |file: &&File| {
        ["README.md", "CHANGELOG.md"].contains(&file.path.as_str()) || file.path.starts_with("docs/")
    };
    files(&["md"]).into_iter().filter(is_manual).collect()
}

fn page(path: &str) -> String {
    fs::read_to_string(Path::new(ROOT).join(path)).expect("a page of the manual")
}

#[test]
#[ignore = "slow"]
fn example_commands_in_the_manual_produce_the_documented_output() {
    let mut count = 0;
    for page in pages() {
        // One folder for each page, so that a command can read what an earlier one wrote.
        let folder = folder_with_examples(&page.path.replace('/', "-"));
        for example in examples(&page.text) {
            assert_eq!(example.run(&folder), Ok(()), "{}: {}", page.path, example.line);
            count += 1;
        }
        fs::remove_dir_all(folder).expect("the folder can be removed");
    }
    assert!(count > 20, "only {count} commands were found");
}

/// Runs the README's `--svg` command, and compares its output with the image that the README displays.
/// `UPDATE_EXPECT=1` rewrites the image.
#[test]
fn readme_image_matches_the_output_of_the_documented_command() {
    let readme = page("README.md");
    let image =
        readme.lines().find(|line| line.starts_with("![") && line.ends_with(".svg)")).expect("a picture");
    let shown = image.split_once("](").expect("its path").1.trim_end_matches(')');
    let command = examples(&readme).into_iter().find(|it| it.line.contains("--svg ")).expect("a command");
    let written = command.line.split_whitespace().skip_while(|word| *word != "--svg").nth(1);
    let folder = folder_with_examples("picture");
    assert_eq!(command.run(&folder), Ok(()));
    let drawn = fs::read_to_string(folder.join(written.expect("a file name"))).expect("the picture");
    fs::remove_dir_all(folder).expect("the folder can be removed");
    expect_file![Path::new(ROOT).join(shown)].assert_eq(&drawn);
}

#[test]
fn documented_minimum_rust_version_matches_the_manifest() {
    let min = concat!("Rust ", env!("CARGO_PKG_RUST_VERSION"), " or newer");
    for path in ["README.md", "docs/reference/install.md"] {
        let text = page(path);
        assert!(text.contains(min), "{path} does not say `{min}`");
        assert_eq!(text.matches("Rust 1.").count(), text.matches(min).count(), "{path} names another");
    }
}

#[test]
fn performance_page_lists_exactly_the_benchmarks_in_the_manifest() {
    let (manifest, text) = (page("benches/Cargo.toml"), page("docs/development/performance.md"));
    let declared = manifest.split("[[bench]]").skip(1).filter_map(|table| table.split('"').nth(1));
    let named = text.split("cargo bench --bench ").skip(1).filter_map(|rest| rest.split('`').next());
    assert_eq!(named.collect::<BTreeSet<_>>(), declared.collect());
}

#[test]
fn teaching_page_lists_the_durations_and_outcomes_of_the_module() {
    let text = page("docs/reference/teaching.md");
    let module = path::module();
    let total: usize = module.iter().map(PathPart::minutes).sum();
    let mut expected = vec![format!("about {total} minutes")];
    expected.extend(module.iter().map(|part| format!("{} | {} |", part.title(), part.minutes())));
    expected.extend(OUTCOMES.iter().map(|it| format!("| `{}` | {} |", it.question, it.says)));
    expected.retain(|row| !text.contains(row.as_str()));
    assert!(expected.is_empty(), "docs/reference/teaching.md lacks {expected:#?}");
}

#[test]
fn doc_example_checker_detects_a_wrong_exit_status_or_output() {
    let folder = folder_with_examples("canaries");
    let run = |block: &str| examples(&format!("```console\n{block}\n```"))[0].run(&folder).is_ok();
    assert!(
        run("$ lightcone run nowhere  # status 2")
            && run("$ lightcone list\nProtocols, for run, sweep and search\n…")
    );
    assert!(!run("$ lightcone run nowhere") && !run("$ lightcone list  # status 1"));
    assert!(
        !run("$ lightcone list\nProtocols, for run, sweep and search")
            && !run("$ lightcone list\n…\nClocks\n…\nSimulations\n…")
    );
    fs::remove_dir_all(folder).expect("the folder can be removed");
}

#[test]
fn every_example_file_is_mentioned_in_the_manual() {
    let manual: String = pages().into_iter().map(|page| page.text.as_str()).collect();
    for sample in samples() {
        assert!(manual.contains(&format!("examples/{sample}")), "no page uses examples/{sample}");
    }
}

#[test]
fn every_xtask_command_mentioned_in_the_manual_exists() {
    let source = page("xtask/src/main.rs");
    let help = source.split("Usage: cargo xtask").nth(1).and_then(|rest| rest.split("\";").next());
    let commands =
        help.expect("xtask's help").lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let commands: Vec<&str> = commands.filter(|command| !command.is_empty()).collect();
    for page in pages() {
        for rest in page.text.split("cargo xtask ").skip(1) {
            let command = rest.split([' ', '`', '\n']).next().unwrap_or_default();
            assert!(commands.contains(&command), "{}: `{command}` is none of {commands:?}", page.path);
        }
    }
}

#[test]
fn relative_links_resolve() {
    for page in pages() {
        let own = Path::new(ROOT).join(&page.path);
        for rest in prose(&page.text).split("](").skip(1).filter(|rest| !rest.starts_with("http")) {
            let link = rest.split(')').next().unwrap_or_default();
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { own.clone() } else { own.with_file_name(file) };
            let bytes = fs::read(target).unwrap_or_else(|why| panic!("{}: {link}: {why}", page.path));
            let text = String::from_utf8_lossy(&bytes);
            // GitHub omits apostrophes from heading anchors.
            let slug = |line: &str| {
                line.trim_start_matches(['#', ' ']).to_lowercase().replace(' ', "-").replace(['\'', '`'], "")
            };
            let is_target = |line: &str| line.starts_with('#') && slug(line) == anchor;
            assert!(
                anchor.is_empty() || text.lines().any(is_target),
                "{}: {link}: no such heading",
                page.path
            );
        }
    }
}

#[test]
fn every_file_path_mentioned_in_the_manual_exists() {
    const FOLDERS: [&str; 9] =
        [".cargo", "benches", "docs", "examples", "fuzz", "src", "tests", "www", "xtask"];
    for page in pages() {
        for path in page.text.split(['`', ' ', ':', '\n']) {
            if !path.split_once('/').is_some_and(|(top, _)| FOLDERS.contains(&top)) {
                continue;
            }
            // If a path contains a placeholder such as NAME, check only the folders before it.
            let fixed =
                path.split('/').take_while(|part| !part.contains(|c: char| c.is_uppercase() || c == '*'));
            let fixed: PathBuf = fixed.collect();
            assert!(Path::new(ROOT).join(fixed).exists(), "{}: there is no {path}", page.path);
        }
    }
}

#[test]
fn reference_page_documents_every_configuration_key_of_a_lesson() {
    let text = page("docs/reference/lesson-runs.md");
    let scene = lightcone_course::scenes::find("thruster").expect("a scene");
    let refusal = Lesson::parse("keys", "# T\n\n## S\n\n```run\nweather: 1\n```", scene).expect_err("no key");
    let refusal = refusal.to_string();
    let mut known: Vec<&str> =
        refusal.split_once("choose one of ").expect("the keys").1.split(", ").collect();
    let tables = text.split("\n## ").find(|section| section.starts_with("Keys")).expect("a section on keys");
    let keys = tables.lines().filter_map(|line| line.strip_prefix("| `")?.split('`').next());
    let mut keys: Vec<&str> = keys.map(|key| key.trim_end_matches(" 2")).collect();
    known.sort_unstable();
    keys.sort_unstable();
    keys.dedup();
    assert_eq!(keys, known);
}

/// A command from a `console` block in the manual, with its expected output.
struct Example<'t> {
    line: &'t str,
    shown: Vec<&'t str>,
}

fn examples(text: &str) -> Vec<Example<'_>> {
    let mut all: Vec<Example<'_>> = Vec::new();
    for (language, lines) in blocks(text) {
        for line in lines {
            if language != "console" {
                let command = line.trim_start_matches(['$', ' ']);
                let is_command = PROGRAM.iter().any(|program| command.starts_with(program));
                assert!(!is_command, "`{line}` is not run; put it into a `console` block, after `$ `");
            } else if let Some(line) = line.strip_prefix("$ ") {
                all.push(Example { line, shown: Vec::new() });
            } else {
                all.last_mut().expect("a command before its output").shown.push(line);
            }
        }
    }
    all
}

impl Example<'_> {
    fn run(&self, folder: &Path) -> Result<(), String> {
        let (command, status) = self.line.split_once("# status ").unwrap_or((self.line, "0"));
        let (command, file) = command.split_once(" > ").unwrap_or((command, ""));
        let arguments = PROGRAM.iter().find_map(|program| command.strip_prefix(program));
        // Single quotes are the only shell quoting supported.
        let pieces = arguments.ok_or("it does not start the program")?.split('\'').enumerate();
        let arguments =
            pieces.flat_map(
                |(place, piece)| {
                    if place % 2 == 1 { vec![piece] } else { piece.split_whitespace().collect() }
                },
            );
        let mut program = Command::new(env!("CARGO_BIN_EXE_lightcone"));
        let mut output = program.args(arguments).current_dir(folder).output().expect("the program starts");
        if !file.is_empty() {
            fs::write(folder.join(file.trim()), std::mem::take(&mut output.stdout)).expect("a file");
        }
        let printed = String::from_utf8([output.stderr, output.stdout].concat()).expect("UTF-8");
        let is_as_shown = self.shown.is_empty() || fits(&self.shown, &printed.lines().collect::<Vec<_>>());
        if is_as_shown && output.status.code() == Some(status.parse().expect("a status is a number")) {
            return Ok(());
        }
        Err(format!("{}, after printing: {printed}", output.status))
    }
}

fn fits(shown: &[&str], printed: &[&str]) -> bool {
    match shown {
        [] => printed.is_empty(),
        [OMITTED, rest @ ..] => (0..=printed.len()).any(|skipped| fits(rest, &printed[skipped..])),
        [line, rest @ ..] => printed.first() == Some(line) && fits(rest, &printed[1..]),
    }
}

/// Returns the language and lines of each fenced code block in a Markdown page.
fn blocks(text: &str) -> Vec<(&str, Vec<&str>)> {
    let (mut all, mut lines) = (Vec::new(), text.lines());
    while let Some(opening) = lines.find(|line| line.starts_with("```")) {
        let language = opening.trim_start_matches('`');
        let fence = &opening[..opening.len() - language.len()];
        all.push((language, lines.by_ref().take_while(|line| *line != fence).collect()));
    }
    all
}

/// Strips code spans and blocks from Markdown, so that their contents are not mistaken for links.
fn prose(text: &str) -> String {
    text.replace("````", "`").replace("```", "`").split('`').step_by(2).collect()
}

fn samples() -> Vec<String> {
    let entries = lightcone_pack::files::list_folder(Path::new(ROOT).join("examples")).expect("the samples");
    entries.map(|entry| entry.expect("a sample").file_name().to_string_lossy().into_owned()).collect()
}

/// Creates a temporary folder with a copy of the files in `examples/`, and of each subfolder's `course.txt`.
fn folder_with_examples(name: &str) -> PathBuf {
    let folder = std::env::temp_dir().join(format!("lightcone-docs-{}-{name}", std::process::id()));
    for sample in samples() {
        let sample = Path::new("examples").join(sample);
        for path in [sample.join("course.txt"), sample] {
            let (source, copy) = (Path::new(ROOT).join(&path), folder.join(&path));
            if source.is_file() {
                fs::create_dir_all(copy.parent().expect("a folder")).expect("a temporary folder");
                fs::copy(source, copy).expect("a copy");
            }
        }
    }
    folder
}
