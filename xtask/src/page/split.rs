//! Splits the release page's WebAssembly into a main module and lazily loaded chunks. See
//! `src/web/kit/split.rs`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use super::BuildMode;
use super::module::Module;
use crate::shell::Scratch;
use crate::{TaskResult, say, shell};

/// Name of the lazily loaded part of the code (split point) for the lessons. It also contains the JavaScript API.
pub const LESSONS: &str = "lessons";

/// The split points that load others with them. `SplitPoint::included` has the same list.
const INCLUDED: [(&str, &[&str]); 3] =
    [("panels", &["lab"]), ("language", &["lab"]), ("extras", &["lab", "panels", "language", LESSONS])];

/// Prefix of chunk file names. It is followed by the split points that need the chunk, and a content hash.
const STEM: &str = "chunk";

/// The quoted module specifier from which the splitter's output imports its chunk loaders.
const LOADERS: &str = "\"./__wasm_split.js\"";

/// A lazily loaded WebAssembly module. It holds the code that is shared by one particular set of split
/// points, the places at which the app loads code on demand.
pub struct Chunk {
    /// The split points that need this chunk, in alphabetical order.
    pub points: Vec<String>,
    /// The chunk's WebAssembly bytes.
    pub wasm: Vec<u8>,
}

impl Chunk {
    /// Returns the chunk's file name without its hash and extension.
    pub fn stem(&self) -> String {
        format!("{STEM}-{}", self.points.join("-"))
    }
}

/// Returns whether `file` is a WebAssembly chunk that the split point `point` needs.
pub fn is_needed_by(point: &str, file: &str) -> bool {
    file.starts_with(STEM) && file.ends_with(".wasm") && file.split('-').any(|word| word == point)
}

/// Tries to build the page as lazily loaded chunks by calling `split`. Returns `None` if the page should be a
/// single module instead. That is so in development builds, and if splitting fails, which can happen when a
/// newer compiler breaks the splitter or its macros.
///
/// # Errors
/// Returns the error from `split` only for the builds of the checks. Other builds warn instead.
pub fn attempt<T>(
    form: BuildMode,
    warn: impl FnOnce(&str),
    split: impl FnOnce() -> TaskResult<T>,
) -> TaskResult<Option<T>> {
    match (form != BuildMode::Development).then(split).transpose() {
        Err(why) if !form.is_strict() => {
            warn(&format!(
                "cannot build the split page: {why}\nTrying it as one module, whose first screen loads more slowly. \
                 The splitter is tested with Rust {}.",
                env!("CARGO_PKG_RUST_VERSION")
            ));
            Ok(None)
        }
        outcome => outcome,
    }
}

/// Splits the WebAssembly binary at `path` into a main module and chunks. Compiles the splitter on first use.
///
/// # Errors
/// Fails if the splitter or wasm-bindgen rejects the binary.
pub fn split(name: &'static str, path: &Path, is_bare: bool) -> TaskResult<(Module, Vec<Chunk>)> {
    say::step("Splitting the page's module");
    let folder = Scratch::new("split")?;
    shell::run(shell::cargo().args(["run", "--locked", "--package", "splitter"]).arg(path).arg(&folder.0))?;
    let read = |file: &str| {
        fs::read(folder.0.join(file)).map_err(|why| format!("the splitter did not write {file}: {why}"))
    };
    let list = read("chunks.txt")?;
    let list = String::from_utf8_lossy(&list);
    let chunk = |(file, points): (&str, BTreeSet<&str>)| {
        Ok(Chunk { points: points.into_iter().map(str::to_owned).collect(), wasm: read(file)? })
    };
    let chunks = points_by_file(&list).into_iter().map(chunk);
    Ok((Module::of(name, &folder.0.join("main.wasm"), is_bare, true)?, chunks.collect::<TaskResult<_>>()?))
}

/// Reads the splitter's `chunks.txt`, and returns the split points that need each file.
fn points_by_file(list: &str) -> BTreeMap<&str, BTreeSet<&str>> {
    let mut all = BTreeMap::<_, BTreeSet<_>>::new();
    for (point, file) in list.lines().filter_map(|line| line.split_once(' ')) {
        let including = INCLUDED.iter().filter(|(_, included)| included.contains(&point));
        all.entry(file).or_default().extend(including.map(|(outer, _)| *outer).chain([point]));
    }
    all
}

/// Makes wasm-bindgen's script load WebAssembly chunks through `www/linker.js`, which is prepended to it.
///
/// The loaders that the splitting tool generates cannot be used. They expect chunk names without hashes. They
/// also import the script by a fixed name, but the *Try again* button reloads it under another.
pub fn with_linker(linker: &str, script: &str) -> String {
    // wasm-bindgen repeats the import and its entry for each split point.
    let mut entry = Some(format!("{LOADERS}: __loaders,\n"));
    let line = |line: &str| match line.trim() {
        it if it.starts_with("import ") && it.contains(LOADERS) => None,
        it if it.starts_with(LOADERS) => entry.take(),
        _ => Some(format!("{line}\n")),
    };
    linker.to_owned() + &String::from_iter(script.lines().filter_map(line))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failure_to_split_the_wasm_module_is_fatal_only_in_the_checked_build_mode() {
        let broken = || TaskResult::<()>::Err("unknown relocation".to_owned());
        let silent = |warning: &str| panic!("{warning}");
        for form in [BuildMode::Release, BuildMode::Optimised] {
            let mut said = String::new();
            assert_eq!(attempt(form, |warning| said = warning.to_owned(), broken), Ok(None));
            assert!(said.contains("unknown relocation"), "{said}");
            assert_eq!(attempt(form, silent, || Ok(1)), Ok(Some(1)));
        }
        assert!(attempt(BuildMode::Checked, silent, broken).is_err());
        assert!(attempt(BuildMode::Ci, silent, broken).is_err());
        assert_eq!(attempt(BuildMode::Development, silent, broken), Ok(None));
    }

    #[test]
    fn file_name_of_a_wasm_chunk_identifies_the_screens_that_need_it() {
        let chunk = Chunk { points: vec!["play".into(), LESSONS.into()], wasm: Vec::new() };
        let file = chunk.stem() + "-0f.wasm";
        assert_eq!(["play", "step", LESSONS].map(|point| is_needed_by(point, &file)), [true, false, true]);
        assert!(!is_needed_by("play", &(file + ".br")) && !is_needed_by("play", "lessons/a-play-1.wasm"));
    }

    #[test]
    fn split_point_needs_the_chunks_of_those_that_it_includes() {
        let all = points_by_file("lab a.wasm\nlessons b.wasm\nplay b.wasm\n");
        assert_eq!(all["a.wasm"], ["extras", "lab", "language", "panels"].into());
        assert_eq!(all["b.wasm"], ["extras", "lessons", "play"].into());
    }

    #[test]
    fn replacing_chunk_loader_imports_leaves_other_imports_unchanged() {
        let other = "import * as other from \"./a.js\"\n";
        let script =
            format!("import * as a from {LOADERS}\n{other}{{\n  {LOADERS}: a,\n  {LOADERS}: b,\n}}\n");
        assert_eq!(with_linker("L\n", &script), format!("L\n{other}{{\n{LOADERS}: __loaders,\n}}\n"));
    }
}
