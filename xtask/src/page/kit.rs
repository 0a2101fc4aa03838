//! Generates the site's `pack.json`, from which `lightcone-pack` creates the downloads. Most of the work is
//! bundling scripts for the single HTML file.

use std::process::Command;

use lightcone_pack::kit::{Bundles, FILE, Kit};

use super::files::Files;
use super::module::Program;
use super::{bundle, texts};
use crate::shell::Scratch;
use crate::{TaskResult, say, shell};

/// File name of the script for the *Make a course* tool, both in `www` and in the built site.
pub const MAKER: &str = "maker.js";

/// File name of the worker script that receives and runs the page's own WebAssembly module.
const CREW: &str = "crew.js";

/// File name of the esbuild entry point that combines the start-up scripts for the single-file HTML version
/// of the app.
const START: &str = "single.js";

/// Adds `pack.json`, the data from which downloads are packaged, to an otherwise complete site. Without Node,
/// prints a warning and omits the script bundles for the single-file HTML version.
///
/// # Errors
/// Fails if a source cannot be read or bundling fails.
pub fn put(files: &mut Files, main: &Program, workers: &[(&str, Program)]) -> TaskResult {
    let single = bundle::esbuild().map(|esbuild| bundles(esbuild, files, main, workers)).transpose()?;
    if single.is_none() {
        say::warning(
            "no Node 26 or newer: the page can pack a course for SCORM or as a zip, but not as a single HTML file.",
        );
    }
    let launch = Files::read(&shell::root().join("www/scorm"))?;
    let scorm =
        launch.0.keys().map(|name| Ok((name.clone(), launch.text(name)?))).collect::<TaskResult<_>>()?;
    let names = files.0.keys().cloned().chain([FILE.to_owned()]).collect();
    files.put(FILE, Kit { files: names, page: files.text("index.html")?, scorm, single }.write());
    Ok(())
}

fn bundles(
    mut esbuild: Command,
    page: &Files,
    main: &Program,
    workers: &[(&str, Program)],
) -> TaskResult<Bundles> {
    let mut scripts = Files::default();
    for name in page.0.keys().filter(|name| name.ends_with(".js")) {
        scripts.put(name, page.text(name)?);
    }
    let mut start = String::new();
    for name in ["single/files.js", "single/paste.js"] {
        scripts.put(name, texts::source(name)?);
        start += &format!("import \"./{name}\";\n");
    }
    let program = format!("import * as program from \"./{}\";\n", main.script);
    scripts.put(START, start + &program + "globalThis.lightconeProgram = program;\n");

    let fetched = workers.iter().map(|(name, program)| (*name, vec![program.wasm.clone()]));
    let fetched = Vec::from_iter(fetched.chain([(CREW, Vec::new())]));
    let folder = Scratch::new("bundles")?;
    scripts.write(&folder.0)?;
    esbuild.current_dir(&folder.0).arg(START).args(fetched.iter().map(|(name, _)| name));
    esbuild.args(["--bundle", "--format=iife", "--minify", "--log-level=warning", "--outdir=out"]);
    shell::run(esbuild.arg("--define:import.meta.url=\"file:///\""))?;

    let out = Files::read(&folder.0.join("out"))?;
    let workers = fetched.into_iter().map(|(name, files)| Ok((name.to_owned(), (out.text(name)?, files))));
    Ok(Bundles {
        start: out.text(START)?,
        inline: bundle::ALL.iter().map(bundle::Bundle::file).chain([MAKER.to_owned()]).collect(),
        workers: workers.collect::<TaskResult<_>>()?,
    })
}
