//! Makes the page's files: the compiler, wasm-bindgen's own library, and for a release `wasm-opt` and a minifier.
//!
//! | file | what it is |
//! |---|---|
//! | `index.html` | `www/index.html` with the names of the others, and in a release with hashes and the content policy |
//! | `lightcone-HASH.js`, `lightcone-HASH_bg.wasm` | the program |
//! | `style-HASH.css` | the style sheets in the order of `www/index.html` |
//! | `lessons/`, `faults/`, `notation.md`, `matrix.txt` | texts as they are written, which the page asks for when it shows them |
//! | `crew.js` | starts the page's own module as a worker |
//! | `reader.js` | starts the worker that reads logs, a module of its own that is loaded at first use |
//! | `judge.js` | starts the worker that judges learners' code, likewise |
//! | `lightcone.js`, `lightcone.d.ts` | the class for other pages' scripts, under names that stay |
//!
//! The hashes are of the content, so that a browser's cache never holds an old file under a new name.

mod html;
pub mod module;
pub mod optimise;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use miniz_oxide::deflate::compress_to_vec;
use sha2::{Digest as _, Sha256};

use crate::{Done, say, shell};
use module::{Module, Program};
use optimise::{Minifier, Optimiser};

/// What every visitor loads is at most so large, in bytes after gzip. What is loaded at first use is not counted.
///
/// The aim is 1,100 KB. With the guided form it was 1,245 KB, and with lessons 2 and 3, their boards, quizzes and drawing by hand
/// 1,462 KB. The simulator built for speed and the search through all orders made it 1,583 KB. More lessons, claims and searches
/// brought it to 1,619 KB. Without the names of texts it is 1,601 KB; the bar is 1 % above that.
const LOADED_MOST: usize = 1_617_000;

/// What stands in trunk's own script until the page is served.
const TRUNKS: &str = "{{__TRUNK";

/// The lesson that a new visitor sees, and loads.
const OPENING_LESSON: &str = "lessons/crossed-letters.md";

/// What kind of page is wanted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// Quick to make, without a content policy.
    Development,
    /// As small as the tools that are there can make it. If none is there, it is larger and works.
    Release,
    /// A release for tests: without the optimiser, which could break it, they would prove little.
    Optimised,
}

/// The page's files by their names, and whether what every visitor loads keeps its bar.
pub struct Files(BTreeMap<String, Vec<u8>>, Done);

impl Default for Files {
    fn default() -> Self {
        Self(BTreeMap::new(), Ok(()))
    }
}

/// Makes the page in `folder`, whose files are replaced.
///
/// # Errors
/// When the program does not compile, a file cannot be read or written, an optimiser fails on its input, or what every
/// visitor loads has grown beyond its bar.
pub fn make(form: Form, folder: &Path) -> Done {
    let files = files(form)?;
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(|why| format!("cannot empty {}: {why}", folder.display()))?;
    }
    files.write(folder)?;
    // It is there all the same, so that one can look at it.
    files.1
}

/// Makes the page where trunk is about to take it from, called by trunk: see `Trunk.toml`. Only the script by which
/// trunk reloads the page is kept of what trunk made.
///
/// # Errors
/// As [`make`].
pub fn make_for_trunk() -> Done {
    let folder = std::env::var_os("TRUNK_STAGING_DIR")
        .ok_or("trunk calls this and names its folder in TRUNK_STAGING_DIR. Run `cargo xtask build`.")?;
    let folder = Path::new(&folder);
    let is_release = std::env::var("TRUNK_PROFILE").as_deref() == Ok("release");
    let mut files = files(if is_release { Form::Release } else { Form::Development })?;
    let made = fs::read_to_string(folder.join("index.html"))
        .map_err(|why| format!("cannot read what trunk made: {why}"))?;
    if let Some(script) = html::inline_scripts(&made).find(|script| script.contains(TRUNKS)) {
        let page = files.text("index.html")?.replace("</body>", &format!("<script>{script}</script></body>"));
        files.put("index.html", page);
    }
    files.write(folder)
}

/// In what two pages differ, in a sentence each. The script by which trunk loads a page again does not count.
///
/// # Errors
/// When a file cannot be read.
pub fn differences(ours: &Path, theirs: &Path) -> Done<Vec<String>> {
    let [ours, mut theirs] = [Files::read(ours)?, Files::read(theirs)?];
    let page = theirs.text("index.html")?;
    let reload = html::inline_scripts(&page).find(|script| script.contains(TRUNKS));
    if let Some(script) = reload {
        theirs.put("index.html", page.replace(&format!("<script>{script}</script>"), ""));
    }
    let names: BTreeSet<_> = ours.0.keys().chain(theirs.0.keys()).collect();
    let differs = names.into_iter().filter(|name| ours.0.get(*name) != theirs.0.get(*name));
    let differs = differs.map(|name| format!("{name} is not the same in both pages"));
    let none = reload.is_none().then(|| "trunk's page has no script that loads it again".to_owned());
    Ok(differs.chain(none).collect())
}

fn files(form: Form) -> Done<Files> {
    let is_release = form != Form::Development;
    module::build(form)?;
    let (optimiser, minifier) = match form {
        Form::Development => (None, None),
        Form::Release | Form::Optimised => (Optimiser::find(), Minifier::find()),
    };
    if form == Form::Optimised && (optimiser.is_none() || minifier.is_none()) {
        return Err("the tests are about the optimised page, and there is no wasm-opt of version 132 or newer, or no esbuild.".to_owned());
    }
    if is_release && optimiser.is_none() {
        say::warning(
            "no wasm-opt of version 132 or newer: the page works, but its module is larger than it need be. \
             `cargo xtask build` installs one where Node is there.",
        );
    }
    let is_bare = is_release && optimiser.is_none();
    let small = |name: &str, content: String| match &minifier {
        Some(minifier) => minifier.minify(name, &content),
        None => Ok(content),
    };

    let mut files = Files::default();
    let source = source("index.html")?;
    let mut style = String::new();
    for sheet in html::style_sheets(&source) {
        style.push_str(&self::source(sheet)?);
    }
    let style = files.put_by_content("style", "css", small("style.css", style)?.into_bytes());

    let mut put = |module: Module| -> Done<Program> {
        let stem = module.name;
        let wasm = files.put_by_content(stem, "wasm", module.wasm);
        let script = module.script.replace(&format!("{stem}_bg.wasm"), &wasm);
        let script = files.put_by_content(stem, "js", small("script.js", script)?.into_bytes());
        Ok(Program { script, wasm })
    };
    let [main, reader, judge] = modules(form, is_bare, optimiser.as_ref());
    let main = main?;
    let types = main.types.clone();
    let (main, reader, judge) = (put(main)?, put(reader?)?, put(judge?)?);
    files.put("lightcone.js", main.entry());
    files.put("lightcone.d.ts", types);
    files.put("crew.js", main.crew());
    files.put("reader.js", reader.worker());
    files.put("judge.js", judge.worker());

    for lesson in names("lessons")? {
        files.put(&lesson, self::source(&lesson)?);
    }
    for (id, text) in about_faults()? {
        files.put(&format!("faults/{id}.md"), text);
    }
    for text in ["notation.md", "matrix.txt", "icon.svg"] {
        files.put(text, self::source(text)?);
    }

    let start = self::source("start.js")?.replace("$SCRIPT", &main.script).replace("$MODULE", &main.wasm);
    let mut page = html::with_style(&with_opening(&source)?, &style);
    page = html::with_start(&page, &small("start.js", start)?);
    let build = files.hash();
    let mut head = format!("<meta name=\"lightcone-build\" content=\"{build}\">");
    let integrity = |name: &str| match is_release {
        true => format!(" integrity=\"{}\"", html::integrity(&files.0[name])),
        false => String::new(),
    };
    head += &format!(
        "\n<link rel=\"modulepreload\" href=\"./{}\" crossorigin{}>\
         \n<link rel=\"preload\" href=\"./{}\" as=\"fetch\" type=\"application/wasm\" crossorigin>\
         \n<link rel=\"preload\" href=\"{OPENING_LESSON}?{build}\" as=\"fetch\" crossorigin>",
        main.script,
        integrity(&main.script),
        main.wasm
    );
    if is_release {
        head = format!("{}\n{head}", html::policy(&page));
    }
    let page = html::put_into_head(&page, &head).ok_or("www/index.html has no `<head>`.")?;
    files.put("index.html", page);
    if is_release {
        let loaded = ["index.html", &style, &main.script, &main.wasm, OPENING_LESSON, "icon.svg"];
        files.1 = files.weigh(&loaded, optimiser.is_some());
    }
    Ok(files)
}

/// The page's programs, made side by side, since the optimiser uses one core.
fn modules(form: Form, is_bare: bool, optimiser: Option<&Optimiser>) -> [Done<Module>; 3] {
    std::thread::scope(|scope| {
        let make = |name| {
            scope.spawn(move || {
                let mut module = Module::of(name, &module::path(name, form), is_bare)?;
                if let Some(optimiser) = optimiser {
                    module.wasm = optimiser.optimise(name, &module.wasm)?;
                }
                Ok(module)
            })
        };
        module::PROGRAMS.map(make).map(|made| made.join().expect("making a module does not panic"))
    })
}

impl Files {
    fn put(&mut self, name: &str, text: String) {
        self.0.insert(name.to_owned(), text.into_bytes());
    }

    /// Names a file after its content, and returns the name.
    fn put_by_content(&mut self, stem: &str, extension: &str, content: Vec<u8>) -> String {
        let name = format!("{stem}-{}.{extension}", short_hash(&content));
        self.0.insert(name.clone(), content);
        name
    }

    fn text(&self, name: &str) -> Done<String> {
        let content = self.0.get(name).ok_or_else(|| format!("the page has no {name}"))?;
        String::from_utf8(content.clone()).map_err(|why| format!("{name} is not UTF-8: {why}"))
    }

    /// A name for the whole, to be put behind the `?` of files whose names never change.
    fn hash(&self) -> String {
        let all: Vec<_> = self.0.iter().map(|(name, content)| (name, short_hash(content))).collect();
        short_hash(format!("{all:?}").as_bytes())
    }

    /// Says what every visitor loads, and holds it to its bar.
    fn weigh(&self, loaded: &[&str], is_optimised: bool) -> Done {
        let sizes: Vec<_> = loaded.iter().map(|name| (name, gzip(&self.0[*name]))).collect();
        let sum: usize = sizes.iter().map(|(_, size)| size).sum();
        say::line(&format!("    every visitor loads {sum} bytes after gzip, of at most {LOADED_MOST}:"));
        for (name, size) in sizes {
            say::line(&format!("    {size:>9} {name}"));
        }
        if sum <= LOADED_MOST {
            return Ok(());
        }
        let sentence = format!("what every visitor loads is {} bytes over its bar", sum - LOADED_MOST);
        if is_optimised {
            return Err(format!(
                "{sentence}. Look for a new dependency, or for generic code that is instantiated often; what few visitors \
                 use can be a module of its own."
            ));
        }
        say::warning(&format!("{sentence}: it is not optimised."));
        Ok(())
    }

    fn read(folder: &Path) -> Done<Self> {
        let mut files = Self::default();
        let mut left = vec![folder.to_owned()];
        while let Some(path) = left.pop() {
            let failed = |why| format!("cannot read {}: {why}", path.display());
            if path.is_dir() {
                left.extend(fs::read_dir(&path).map_err(failed)?.flatten().map(|entry| entry.path()));
            } else {
                let name = path.strip_prefix(folder).unwrap_or(&path).to_string_lossy().into_owned();
                files.0.insert(name, fs::read(&path).map_err(failed)?);
            }
        }
        Ok(files)
    }

    fn write(&self, folder: &Path) -> Done {
        for (name, content) in &self.0 {
            let path = folder.join(name);
            let written =
                fs::create_dir_all(path.parent().unwrap_or(folder)).and_then(|()| fs::write(&path, content));
            written.map_err(|why| format!("cannot write {}: {why}", path.display()))?;
        }
        Ok(())
    }
}

/// The page's HTML with what a new visitor sees first: the beginning of the opening lesson and its pictures.
fn with_opening(html: &str) -> Done<String> {
    let lesson = source(OPENING_LESSON)?;
    let (_, step) = lesson.split_once("\n## ").ok_or_else(|| format!("{OPENING_LESSON} has no step"))?;
    let (heading, rest) = step.split_once("\n\n").unwrap_or((step, ""));
    let text = rest.split("\n\n").next().unwrap_or_default();
    let mut html = html.replace("{heading}", &html::escape(heading)).replace("{text}", &html::escape(text));
    for picture in ["opening.svg", "opening-tall.svg"] {
        html = html.replace(&format!("{{{picture}}}"), &source(picture)?);
    }
    Ok(html)
}

/// A text below `www`.
fn source(name: &str) -> Done<String> {
    fs::read_to_string(shell::root().join("www").join(name))
        .map_err(|why| format!("cannot read www/{name}: {why}"))
}

/// The files of a folder below `www`.
fn names(folder: &str) -> Done<Vec<String>> {
    let entries = fs::read_dir(shell::root().join("www").join(folder))
        .map_err(|why| format!("cannot read www/{folder}: {why}"))?;
    Ok(entries.flatten().map(|entry| format!("{folder}/{}", entry.file_name().to_string_lossy())).collect())
}

/// What the opening comment of each fault's file says under its headings, by the fault's id.
fn about_faults() -> Done<Vec<(String, String)>> {
    let cannot = |why| format!("cannot read src/faults: {why}");
    let mut found = Vec::new();
    for entry in fs::read_dir(shell::root().join("src/faults")).map_err(cannot)? {
        let path = entry.map_err(cannot)?.path();
        if let Some(name) = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".rs")) {
            found.push((name.replace('_', "-"), headed(&fs::read_to_string(&path).map_err(cannot)?)));
        }
    }
    Ok(found)
}

/// The Markdown of a file's opening comment, from its first heading on.
fn headed(rust: &str) -> String {
    let comment = rust.lines().map_while(|line| line.strip_prefix("//!"));
    let lines = comment.map(|line| line.strip_prefix(' ').unwrap_or(line));
    lines.skip_while(|line| !line.starts_with("# ")).fold(String::new(), |text, line| text + line + "\n")
}

/// The size after gzip: deflate at its best level, and 18 bytes of header and trailer. This library's best level is 10,
/// and comes within a hundredth of what `gzip -9` makes.
fn gzip(content: &[u8]) -> usize {
    compress_to_vec(content, 10).len() + 18
}

/// 64 bits of SHA-256 in hex: enough to tell the versions of one file apart.
fn short_hash(content: &[u8]) -> String {
    Sha256::digest(content)[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_follow_content() {
        // The first bytes of SHA-256("abc"), from FIPS 180-4's example.
        assert_eq!(Files::default().put_by_content("a", "js", b"abc".to_vec()), "a-ba7816bf8f01cfea.js");
    }

    #[test]
    fn a_faults_comment_becomes_its_sections() {
        let rust =
            "//! Loses packets.\n//!\n//! # What it does\n//!\n//! It *loses*.\n\nuse x;\n//! # Not this\n";
        assert_eq!(headed(rust), "# What it does\n\nIt *loses*.\n");
    }

    #[test]
    fn what_visitors_load_is_held_to_its_bar() {
        let mut files = Files::default();
        files.0.insert("small".to_owned(), vec![0; LOADED_MOST]);
        // Noise does not become smaller.
        let noise = (0..LOADED_MOST as u32 / 32 + 1).flat_map(|n| Sha256::digest(n.to_le_bytes()));
        files.0.insert("large".to_owned(), noise.collect());
        assert_eq!(files.weigh(&["small"], true), Ok(()));
        assert!(files.weigh(&["small", "large"], true).is_err());
        assert_eq!(files.weigh(&["large"], false), Ok(()));
    }
}
