//! Compiles the page and its workers to WebAssembly, and generates their JavaScript glue with wasm-bindgen's
//! library.

use std::path::{Path, PathBuf};
use std::process::Command;

use wasm_bindgen_cli_support::Bindgen;

use super::BuildMode;
use super::local_paths::LocalPaths;
use crate::tools::rust::WASM;
use crate::{TaskResult, say, shell};

/// The output of wasm-bindgen for one binary.
pub struct Module {
    /// The binary's name in `Cargo.toml`.
    pub name: &'static str,
    /// The bytes of the WebAssembly module.
    pub wasm: Vec<u8>,
    /// The JavaScript glue that loads the module.
    pub script: String,
    /// TypeScript declarations for the module's exports.
    pub types: String,
    /// The module and its script as they were before optimisation, which removes [`super::learn::EXPORTS`].
    /// `None` if the optimiser has not run.
    pub unoptimised: Option<(Vec<u8>, String)>,
}

/// The file names of one WebAssembly binary in the built site.
pub struct Program {
    /// File name of the JavaScript glue.
    pub script: String,
    /// File name of the WebAssembly module.
    pub wasm: String,
}

/// Cargo arguments that select the packages of the page and its workers. Building both together resolves a
/// single feature set.
pub const PACKAGES: [&str; 4] = ["--package", "lightcone", "--package", "lightcone-workers"];

/// Name of the page's own WebAssembly binary.
pub const APPLICATION: &str = "lightcone";

/// Names of the workers' binaries, which parse logs, check learners' code and package courses.
pub const WORKERS: [&str; 3] = ["reader", "judge", "packer"];

/// Environment variable that makes the development page compile in the test profile, with [`SHARED_BUILD`].
pub const AS_TESTS: &str = "LIGHTCONE_PAGE_AS_TESTS";

/// Environment variables that let Clippy, the WebAssembly tests and trunk's hook share one WebAssembly
/// build. They are not used with `--all`.
pub const SHARED_BUILD: [(&str, &str); 4] = [
    // The profile optimises the dependencies, which takes longer than the WebAssembly tests gain by it.
    ("CARGO_PROFILE_TEST_OPT_LEVEL", "0"),
    // Compile through Clippy, so that linting needs no separate build.
    ("RUSTC_WORKSPACE_WRAPPER", "clippy-driver"),
    // `.cargo/optimised.toml` has the same two settings, with their reasons.
    ("CLIPPY_ARGS", "--cap-lints=warn"),
    (
        "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS",
        "-Cdebug-assertions=off -Coverflow-checks=on --cfg=debug_assertions -Aexplicit_builtin_cfgs_in_flags",
    ),
];

/// The development page's profile in `Cargo.toml`.
pub const DEVELOPMENT: &str = "page-dev";

/// A JavaScript callback that rethrows a worker's error outside its promise, so that the page receives an
/// `error` event.
const RETHROW: &str = "(why) => setTimeout(() => { throw why; })";

/// Compiles the page and its workers to WebAssembly. `is_for_splitter` enables code splitting, in which case
/// the main binary cannot run until it has been split into chunks.
///
/// # Errors
/// Fails if compilation fails.
pub fn build(form: BuildMode, is_for_splitter: bool) -> TaskResult {
    say::step("Compiling the page and its workers to WebAssembly");
    let mut cargo = cargo_build(form)?;
    if is_for_splitter {
        cargo.args(["--features", "lightcone/split"]);
    }
    shell::run(cargo.arg("--bins"))
}

/// Compiles the development page without its workers. A later [`build`] reuses the result.
///
/// # Errors
/// Fails if compilation fails.
pub fn build_application() -> TaskResult {
    say::step("Compiling the page to WebAssembly");
    shell::run(cargo_build(BuildMode::Development)?.args(["--bin", APPLICATION]))
}

/// Creates the `cargo build` command for a build mode, without naming a binary.
fn cargo_build(form: BuildMode) -> TaskResult<Command> {
    let mut cargo = shell::cargo();
    cargo.arg("build").args(PACKAGES).args(["--locked", "--target", WASM, "--profile", profile(form).0]);
    if form != BuildMode::Development {
        LocalPaths::find()?.remap(&mut cargo, "target_arch = \"wasm32\"", &[]);
    } else if std::env::var_os(AS_TESTS).is_some() {
        cargo.envs(SHARED_BUILD);
    }
    Ok(cargo)
}

/// Returns the path of the compiled `.wasm` file for the binary `name`.
pub fn path(name: &str, form: BuildMode) -> PathBuf {
    shell::target_dir().join(WASM).join(profile(form).1).join(format!("{name}.wasm"))
}

/// Returns the Cargo profile for a build mode, and the name of its output folder.
fn profile(form: BuildMode) -> (&'static str, &'static str) {
    match form {
        BuildMode::Development if std::env::var_os(AS_TESTS).is_some() => ("test", "debug"),
        BuildMode::Development => (DEVELOPMENT, DEVELOPMENT),
        BuildMode::Release | BuildMode::Optimised | BuildMode::Checked | BuildMode::Ci => ("web", "web"),
    }
}

impl Module {
    /// Runs wasm-bindgen on a compiled binary. `is_bare` strips function names, which only the optimiser
    /// needs. Set `has_chunks` if the binary has been split, to keep the exports that its lazily loaded
    /// chunks use.
    ///
    /// # Errors
    /// Fails if wasm-bindgen rejects the module.
    pub fn of(name: &'static str, path: &Path, is_bare: bool, has_chunks: bool) -> TaskResult<Self> {
        let refused = |why| format!("wasm-bindgen refuses {}: {why:#}", path.display());
        let mut bindgen = Bindgen::new();
        bindgen.input_path(path).out_name(name).typescript(true).keep_lld_exports(has_chunks);
        bindgen.remove_name_section(is_bare).remove_producers_section(is_bare);
        let mut output = bindgen.web(true).and_then(Bindgen::generate_output).map_err(refused)?;
        let script = output.js().to_owned();
        let wasm = output.wasm_mut().emit_wasm();
        let types = output.ts().unwrap_or_default();
        Ok(Self { name, wasm, script, types: types_of_class(types), unoptimised: None })
    }
}

/// In the TypeScript declarations, replaces wasm-bindgen's initialisers with the `start` function of
/// `lightcone.js`.
fn types_of_class(types: &str) -> String {
    let class = types.split("\nexport type InitInput").next().unwrap_or_default();
    format!(
        "{class}\n/** Loads the module. To be awaited before anything else is used. */\n\
         export default function start(): Promise<unknown>;\n"
    )
}

impl Program {
    /// Generates `lightcone.js`, the entry point of the JavaScript API. `chunks` lists the WebAssembly chunk
    /// files that the API needs.
    pub fn entry(&self, chunks: &[String]) -> String {
        let Self { script, wasm } = self;
        let read = |file: &String| format!("read(new URL(\"{file}\", import.meta.url))");
        let files = Vec::from_iter([wasm].into_iter().chain(chunks).map(read)).join(", ");
        let names = serde_json::json!(chunks);
        format!(
            "import load, {{ Lightcone, __startClass }} from \"./{script}\";\nexport * from \"./{script}\";\n\
             const {{ free }} = Lightcone.prototype;\n\
             const freed = new Proxy({{}}, {{ get() {{ throw new Error(\"this run was freed; open a new one\"); }} }});\n\
             Lightcone.prototype.free = function () {{ free.call(this); Object.setPrototypeOf(this, freed); }};\n\
             async function read(address) {{\n    const answer = await fetch(address);\n    \
             if (!answer.ok) throw new Error(`the server answers ${{answer.status}} for ${{address}}`);\n    \
             return answer.arrayBuffer();\n}}\n\
             export default () => __startClass(load, () => [{files}], {names});\n"
        )
    }

    /// Generates a script that starts this binary in a web worker. By default, the script fetches the
    /// WebAssembly module. If the worker was created with a `name`, it waits for the page to send the
    /// compiled module instead.
    ///
    /// With an `integrity` hash, the browser checks the download, and a failed one is repeated without the cache.
    pub fn worker(&self, integrity: Option<&str>) -> String {
        let Self { script, wasm } = self;
        let mut source = format!("new URL(\"{wasm}\", import.meta.url)");
        if let Some(hash) = integrity {
            let fetch = |cache| format!("fetch({source}, {{ integrity: \"{hash}\", cache: \"{cache}\" }})");
            source = format!("{}.catch(() => {})", fetch("default"), fetch("reload"));
        }
        format!(
            "import load from \"./{script}\";\n\
             const start = (module) => load({{ module_or_path: module }}).catch({RETHROW});\n\
             if (!self.name) start({source});\n\
             else onmessage = ({{ data }}) => {{ onmessage = null; start(data); }};\n"
        )
    }

    /// Generates the start-up script for pool workers, which run the same code as the page. The script waits
    /// for the page to send its compiled main module and the lessons' WebAssembly chunks, and then starts
    /// them.
    pub fn crew(&self) -> String {
        let Self { script, .. } = self;
        format!(
            "import load, {{ __link, initSync }} from \"./{script}\";\n\
             onmessage = ({{ data: [module, chunks] }}) => {{\n    onmessage = null;\n    \
             const link = (point) => new Promise((done) => __link(point, chunks, initSync()).then(done, {RETHROW}));\n    \
             globalThis.lightconeLoader = {{ load: link }};\n    \
             load({{ module_or_path: module }}).catch({RETHROW});\n}};\n"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn javascript_entry_point_references_the_glue_script_and_every_wasm_file() {
        let program = Program { script: "lightcone-1.js".to_owned(), wasm: "lightcone-2.wasm".to_owned() };
        let entry = program.entry(&["chunk-3.wasm".to_owned()]);
        assert_eq!(entry.matches("./lightcone-1.js").count(), 2, "{entry}");
        for file in ["lightcone-2.wasm", "chunk-3.wasm"] {
            assert!(entry.contains(&format!("new URL(\"{file}\", import.meta.url)")), "{entry}");
        }
    }

    #[test]
    fn shared_build_has_the_compiler_flags_of_the_native_tests() {
        let settings = include_str!("../../../.cargo/optimised.toml");
        let list = settings.split_once("rustflags = [").and_then(|(_, rest)| rest.split(']').next());
        let flags = list.expect("the flags").split('"').skip(1).step_by(2);
        // Only the native tests have a budget of steps.
        let native = Vec::from_iter(flags.filter(|flag| *flag != "--cfg=count_steps")).join(" ");
        let shared = SHARED_BUILD.iter().find(|(name, _)| name.ends_with("_RUSTFLAGS"));
        assert_eq!(shared.map(|(_, flags)| *flags), Some(native.as_str()));
    }

    #[test]
    fn type_declarations_have_one_default_export() {
        let types = types_of_class(
            "export class Lightcone {}\nexport type InitInput = 1;\nexport default function x();",
        );
        assert_eq!(types.matches("export default").count(), 1, "{types}");
        assert!(types.starts_with("export class Lightcone {}"), "{types}");
    }
}
