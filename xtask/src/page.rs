//! Builds the web page with Cargo and wasm-bindgen's library. A release also uses `wasm-opt` and a minifier.
//!
//! | Output | Contents |
//! |---|---|
//! | `index.html` | `www/index.html` with the final file names; in a release, also hashes and the CSP |
//! | `lightcone-HASH.js`, `lightcone-HASH.wasm` | the application; in a release, only its main module |
//! | `chunk-POINTS-HASH.wasm` | release only: the code needed by the named split points |
//! | `style-HASH.css` | all style sheets, concatenated in the order of `www/index.html` |
//! | `lessons/`, `chapters/`, `recaps/`, `faults/`, `course.txt`, `glossary.md` | course content |
//! | `notation.md`, `matrix.txt`, `teach.md`, `topics.txt` | other content, fetched on demand |
//! | `words/en.txt` | the page's UI strings, without comments |
//! | `reference.md` | the sandbox reference, extracted from the manual |
//! | `editor.js`, `search.js` | the code editor and the course search, loaded on first use |
//! | `crew.js` | starts the application's own module as a worker |
//! | `reader.js` | starts the log parsing worker, a separate module loaded on first use |
//! | `judge.js` | starts the worker that checks learners' code, loaded on first use |
//! | `maker.js`, `packer.js` | *Make a course* and its packaging worker, loaded on first use |
//! | `pack.json` | the file list, the SCORM launch page and the scripts of the single HTML file |
//! | `learn/` | release only: notes and a picture for each lesson, the glossary, and an index |
//! | `LICENSE-*`, `THIRD-PARTY-NOTICES.txt` | the licences, included in every download |
//! | `lightcone.js`, `lightcone.d.ts` | the JavaScript API for other pages, under stable names |
//! | `*.br`, `*.gz` | release only: compressed copies of each file outside `learn/` |
//!
//! `HASH` is a content hash, so that a browser's cache never serves a stale file.

pub mod bundle;
mod catalogue;
pub mod early;
mod guides;
pub mod html;
mod kit;
pub mod learn;
mod loader;
pub mod local_paths;
pub mod module;
mod module_cache;
pub mod optimise;
mod protocols;
mod reference;
pub mod split;
pub mod texts;
mod weight;

use std::collections::BTreeSet;
use std::fs;
use std::mem::replace;
use std::path::Path;

pub use lightcone_pack::files;
use lightcone_pack::previews::{self, BaseUrl};

use crate::{TaskResult, say};
use files::Files;
use local_paths::LocalPaths;
use module::{Module, Program};
use optimise::{Minifier, Optimiser};
use split::Chunk;
use texts::WORDS;

/// Identifies trunk's reload script, by a placeholder that trunk fills in when it serves the page.
pub const TRUNK_MARK: &str = "{{__TRUNK";

/// File names of the scripts that start [`module::WORKERS`], in the same order.
const WORKER_SCRIPTS: [&str; 3] = ["reader.js", "judge.js", "packer.js"];

/// The build mode of the web page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BuildMode {
    /// A fast build without a Content Security Policy.
    Development,
    /// A release build, as small as the installed tools allow. Missing tools only make it larger.
    Release,
    /// A release build for distribution, which fails if the optimiser or another tool is missing.
    Optimised,
    /// The release build that the extended checks test. Unlike `Optimised`, it also fails if code splitting
    /// fails or a size limit is exceeded, and it spends less time on compression.
    Checked,
    /// The build that CI tests. It is like `Checked`, but skips `wasm-opt` and the best compression, and so has
    /// size limits of its own. It keeps link-time optimisation, without which it compiles hardly faster, and its
    /// modules are so large that the browser tests lose more time than the build saves.
    Ci,
}

impl BuildMode {
    /// Returns whether a missing build tool is an error in this mode.
    fn needs_tools(self) -> bool {
        self == Self::Optimised || self.is_strict()
    }

    /// Returns whether it is an error if code splitting fails or a size limit is exceeded.
    fn is_strict(self) -> bool {
        matches!(self, Self::Checked | Self::Ci)
    }

    /// Returns a message that tells the user how long the first build takes.
    pub fn duration_notice(self) -> &'static str {
        if self == Self::Development {
            "The first build takes about 6 minutes on two slow cores; later ones are much quicker."
        } else {
            "The first build takes about 15 minutes on two slow cores."
        }
    }
}

/// A built page in memory, not yet written to disk.
struct Page {
    form: BuildMode,
    files: Files,
    loaded: weight::Loaded,
}

impl Page {
    /// Writes the files to `folder`, then compresses and checks a release. If a check fails, the files are
    /// left for inspection.
    fn write(&self, folder: &Path) -> TaskResult {
        self.files.write(folder)?;
        if self.form == BuildMode::Development {
            return Ok(());
        }
        weight::compress_and_check(folder, &self.files, &self.loaded, self.form)?;
        LocalPaths::find()?.check(&self.files)
    }
}

/// Builds the page into `folder`, replacing its contents.
///
/// # Errors
/// Fails if compilation, file access or optimisation fails, if a release contains a local path, or if a
/// `Checked` build exceeds its size limits.
pub fn make(form: BuildMode, folder: &Path) -> TaskResult {
    make_for(None, form, folder)
}

/// Builds the page into `folder` like [`make`], for hosting at the URL `base`.
///
/// # Errors
/// Fails under the same conditions as [`make`].
pub fn make_for(base: Option<&BaseUrl>, form: BuildMode, folder: &Path) -> TaskResult {
    let page = build(form, base)?;
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(|why| format!("cannot empty {}: {why}", folder.display()))?;
    }
    page.write(folder)
}

/// Implements trunk's `post_build` hook. Builds the page in trunk's staging folder, keeping only the reload
/// script from trunk's own output.
///
/// # Errors
/// Fails under the same conditions as [`make`].
pub fn make_for_trunk() -> TaskResult {
    let folder = std::env::var_os("TRUNK_STAGING_DIR")
        .ok_or("this command is only for trunk, which sets TRUNK_STAGING_DIR. Run `cargo xtask build`.")?;
    let folder = Path::new(&folder);
    let is_release = std::env::var("TRUNK_PROFILE").as_deref() == Ok("release");
    let form = if is_release { BuildMode::Release } else { BuildMode::Development };
    crate::site::prepare(form)?;
    let mut page = build(form, None)?;
    let made = fs::read_to_string(folder.join("index.html"))
        .map_err(|why| format!("cannot read what trunk made: {why}"))?;
    if let Some(script) = html::inline_scripts(&made).find(|script| script.contains(TRUNK_MARK)) {
        // Trunk modifies the script when serving it, so no hash in a Content Security Policy can match it.
        let html = html::without_policy(&page.files.text("index.html")?);
        page.files.put("index.html", html.replace("</body>", &format!("<script>{script}</script></body>")));
    }
    page.write(folder)
}

/// Compares the page built by xtask (`ours`) with trunk's (`theirs`), ignoring trunk's reload script. Returns
/// one message per difference.
///
/// # Errors
/// Fails if a file cannot be read.
pub fn differences(ours: &Path, theirs: &Path) -> TaskResult<Vec<String>> {
    let [ours, mut theirs] = [Files::read(ours)?, Files::read(theirs)?];
    let page = theirs.text("index.html")?;
    let reload = html::inline_scripts(&page).find(|script| script.contains(TRUNK_MARK));
    if let Some(script) = reload {
        theirs.put("index.html", page.replace(&format!("<script>{script}</script>"), ""));
    }
    let names: BTreeSet<_> = ours.0.keys().chain(theirs.0.keys()).collect();
    let differs = names.into_iter().filter(|name| ours.0.get(*name) != theirs.0.get(*name));
    let differs = differs.map(|name| format!("{name} is not the same in both pages"));
    let none = reload.is_none().then(|| "trunk's page has no reload script".to_owned());
    Ok(differs.chain(none).collect())
}

fn build(form: BuildMode, base: Option<&BaseUrl>) -> TaskResult<Page> {
    let is_release = form != BuildMode::Development;
    let wants_optimiser = is_release && form != BuildMode::Ci;
    let optimiser = wants_optimiser.then(Optimiser::find).flatten();
    let minifier = is_release.then(Minifier::find).flatten();
    let lacks_optimiser = wants_optimiser && optimiser.is_none();
    if form.needs_tools() && (lacks_optimiser || minifier.is_none()) {
        return Err("the downloads and the checks need the optimised page, and there is no wasm-opt of version 132 or newer, or no esbuild.".to_owned());
    }
    if lacks_optimiser {
        say::warning(
            "no wasm-opt of version 132 or newer: the page works, but its WebAssembly is larger than necessary. \
             `cargo xtask build` installs one if Node is available.",
        );
    }
    let is_bare = is_release && optimiser.is_none();
    let minifier = minifier.as_ref();
    let ([mut main, reader, judge, packer], chunks) = modules(form, is_bare, optimiser.as_ref())?;
    let unoptimised = main.unoptimised.take();

    let mut files = Files::default();
    let mut workers = Vec::new();
    for (name, module) in WORKER_SCRIPTS.into_iter().zip([reader, judge, packer]) {
        let program = put_module(&mut files, minifier, module)?;
        // The judge gets its module from the page's loader, which has checked it.
        let integrity = (name != "judge.js").then(|| html::integrity(&files.0[&program.wasm]));
        files.put(name, program.worker(integrity.as_deref()));
        workers.push((name, program));
    }
    let (_, judge) = &workers[1];
    for chunk in chunks {
        files.put_by_content(&chunk.stem(), "wasm", chunk.wasm);
    }
    let (main, style) = put_application(&mut files, form, minifier, main, judge)?;
    if is_release {
        say::step("Making the lessons' pages");
        let mut site = files.clone();
        if let Some((wasm, script)) = unoptimised {
            site.0.insert(main.wasm.clone(), wasm);
            site.put(&main.script, script);
        }
        files.0.extend(learn::pages(&site, form)?.0);
    }
    kit::put(&mut files, &main, &workers)?;
    // Do this after writing `pack.json`, whose copy of the page must suit every download format.
    previews::update(&mut files, base)?;
    let by_all =
        ["index.html", &style, &main.script, &main.wasm, WORDS, "icon.svg", "course.txt"].map(str::to_owned);
    let loaded = Vec::from_iter(
        weight::limits()
            .iter()
            .map(|limit| [by_all.to_vec(), loader::files_of(&files, &limit.address, judge)].concat()),
    );
    Ok(Page { form, files, loaded })
}

/// Adds the `main` module, the scripts, styles and texts, and `index.html`. Any chunks and workers must be in
/// `files` already. Returns the file names of the module and of the style sheet.
fn put_application(
    files: &mut Files,
    form: BuildMode,
    minifier: Option<&Minifier>,
    main: Module,
    judge: &Program,
) -> TaskResult<(Program, String)> {
    let is_release = form != BuildMode::Development;
    let source = texts::source("index.html")?;
    let mut style = String::new();
    for sheet in html::style_sheets(&source) {
        style.push_str(&texts::source(sheet)?);
    }
    let style = files.put_by_content("style", "css", minify(minifier, "style.css", style)?.into_bytes());

    files.put("lightcone.d.ts", main.types.clone());
    let main = put_module(files, minifier, main)?;
    files.put("lightcone.js", main.entry(&loader::chunks(files, split::LESSONS)));
    files.put("crew.js", main.crew());
    files.put(kit::MAKER, minify(minifier, kit::MAKER, texts::source(kit::MAKER)?)?);
    files.0.extend(crate::dist::licences()?.0);
    for bundle in &bundle::ALL {
        files.put(&bundle.file(), bundle.script(form)?);
    }
    texts::put_all(files)?;

    let start = loader::script(files, &main, judge, is_release)?;
    let mut page = html::with_style(&texts::with_opening(&source)?, &style);
    page = html::with_start(&page, &minify(minifier, "start.js", start)?);
    let build = files.hash();
    let mut head = format!("<meta name=\"lightcone-build\" content=\"{build}\">");
    let integrity = |name: &str| match is_release {
        true => format!(" integrity=\"{}\"", html::integrity(&files.0[name])),
        false => String::new(),
    };
    // Do not preload files that the loader fetches, because WebKit would download them twice.
    head += &format!(
        "\n<link rel=\"modulepreload\" href=\"./{}\" crossorigin{}>",
        main.script,
        integrity(&main.script)
    );
    if is_release {
        head = format!("{}\n{head}", html::policy(&page));
    }
    let page = html::put_into_head(&page, &head).ok_or("www/index.html has no `<head>`.")?;
    files.put("index.html", page);
    Ok((main, style))
}

/// Adds a module and its script under hashed names, and returns the names.
fn put_module(files: &mut Files, minifier: Option<&Minifier>, module: Module) -> TaskResult<Program> {
    let stem = module.name;
    let wasm = files.put_by_content(stem, "wasm", module.wasm);
    let script = module.script.replace(&format!("{stem}_bg.wasm"), &wasm);
    let script = files.put_by_content(stem, "js", minify(minifier, "script.js", script)?.into_bytes());
    Ok(Program { script, wasm })
}

fn minify(minifier: Option<&Minifier>, name: &str, content: String) -> TaskResult<String> {
    match minifier {
        Some(minifier) => minifier.minify(name, &content),
        None => Ok(content),
    }
}

/// Runs wasm-bindgen on the compiled binary `name`, which has no chunks. Development builds are cached.
fn bind(name: &'static str, form: BuildMode, is_bare: bool) -> TaskResult<Module> {
    let path = module::path(name, form);
    let generate = || Module::of(name, &path, is_bare, false);
    if form == BuildMode::Development { module_cache::module(name, &path, generate) } else { generate() }
}

/// Compiles the page's WebAssembly modules and chunks. They are post-processed in parallel, because the
/// optimiser uses only one core.
fn modules(
    form: BuildMode,
    is_bare: bool,
    optimiser: Option<&Optimiser>,
) -> TaskResult<([Module; 4], Vec<Chunk>)> {
    let optimise = |mut module: Module| {
        if let Some(optimiser) = optimiser {
            let (wasm, script) =
                (optimiser.optimise(module.name, &module.wasm)?, learn::without_exports(&module.script));
            module.unoptimised = Some((replace(&mut module.wasm, wasm), replace(&mut module.script, script)));
        }
        TaskResult::Ok(module)
    };
    let optimise_chunks = |chunks: &mut [Chunk]| {
        let Some(optimiser) = optimiser else { return Ok(()) };
        chunks.iter_mut().try_for_each(|chunk| {
            chunk.wasm = optimiser.optimise(&chunk.stem(), &chunk.wasm)?;
            TaskResult::Ok(())
        })
    };
    let name = module::APPLICATION;
    let split = split::attempt(form, say::warning, || {
        module::build(form, true)?;
        split::split(name, &module::path(name, form), is_bare)
    })?;
    if split.is_none() {
        module::build(form, false)?;
    }
    say::step(if optimiser.is_some() { "Optimising the modules" } else { "Generating the modules' scripts" });
    let mut chunks = Vec::new();
    let modules = std::thread::scope(|scope| {
        let workers = module::WORKERS.map(|name| scope.spawn(move || optimise(bind(name, form, is_bare)?)));
        let mut main;
        (main, chunks) = match split {
            Some(parts) => parts,
            None => (bind(name, form, is_bare)?, Vec::new()),
        };
        main.script = split::with_linker(&texts::source("linker.js")?, &main.script);
        // Give the largest chunk its own thread, since it takes as long as all the rest.
        chunks.sort_by_key(|chunk| chunk.wasm.len());
        let largest = chunks.len().saturating_sub(1);
        let (rest, largest) = chunks.split_at_mut(largest);
        let largest = scope.spawn(move || optimise_chunks(largest));
        let main = optimise(main)?;
        optimise_chunks(rest)?;
        let no_panic = "making a module does not panic";
        largest.join().expect(no_panic)?;
        let [reader, judge, packer] = workers.map(|made| made.join().expect(no_panic));
        TaskResult::Ok([main, reader?, judge?, packer?])
    })?;
    Ok((modules, chunks))
}
