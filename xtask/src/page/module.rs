//! Compiles the page's programs to WebAssembly, and generates their loader scripts with wasm-bindgen's library.

use std::path::{Path, PathBuf};

use wasm_bindgen_cli_support::Bindgen;

use super::Form;
use super::local_paths::LocalPaths;
use crate::tools::rust::WASM;
use crate::{Done, say, shell};

/// A program as wasm-bindgen made it.
pub struct Module {
    /// The binary's name in `Cargo.toml`.
    pub name: &'static str,
    /// The module.
    pub wasm: Vec<u8>,
    /// The script that loads it.
    pub script: String,
    /// The types of what it exports.
    pub types: String,
    /// The module and the script before the optimiser, which removes [`super::learn::EXPORTS`].
    pub unoptimised: Option<(Vec<u8>, String)>,
}

/// The names of a program's files in the page.
pub struct Program {
    /// The script.
    pub script: String,
    /// The module that the script loads.
    pub wasm: String,
}

/// The packages of the page's programs. A build selects both, so that cargo resolves one feature set.
pub const PACKAGES: [&str; 4] = ["--package", "lightcone", "--package", "lightcone-workers"];

/// The page's programs: the page itself, the log reader, the judge of learners' code, and the packer of courses.
pub const PROGRAMS: [&str; 4] = ["lightcone", "reader", "judge", "packer"];

/// With this variable set, the development page is compiled in the profile of the tests, with [`SHARED_BUILD`].
pub const AS_TESTS: &str = "LIGHTCONE_PAGE_AS_TESTS";

/// The variables of the one WebAssembly build that Clippy, the tests and trunk's check share in the small size.
pub const SHARED_BUILD: [(&str, &str); 2] = [
    // The profile's level is chosen for the native tests. These run for seconds, and would compile for minutes more.
    ("CARGO_PROFILE_TEST_OPT_LEVEL", "0"),
    // Clippy compiles the packages, so that it need not analyse them in a build of its own.
    ("RUSTC_WORKSPACE_WRAPPER", "clippy-driver"),
];

/// The development page's profile in `Cargo.toml`.
pub const DEVELOPMENT: &str = "page-dev";

/// Throws a worker's failure again outside the promise, so that the page gets the `error` event.
const RETHROW: &str = "(why) => setTimeout(() => { throw why; })";

/// Compiles the page's programs. With `is_for_splitter` the main one runs only once it is split.
///
/// # Errors
/// When they do not compile.
pub fn build(form: Form, is_for_splitter: bool) -> Done {
    say::step("Compiling the page and its workers to WebAssembly");
    let mut cargo = shell::cargo();
    cargo.arg("build").args(PACKAGES).args([
        "--bins",
        "--locked",
        "--target",
        WASM,
        "--profile",
        profile(form).0,
    ]);
    if is_for_splitter {
        cargo.args(["--features", "lightcone/split"]);
    }
    if form != Form::Development {
        LocalPaths::find()?.remap(&mut cargo, "target_arch = \"wasm32\"", &[]);
    } else if std::env::var_os(AS_TESTS).is_some() {
        cargo.envs(SHARED_BUILD);
    }
    shell::run(&mut cargo)
}

/// Where the compiler puts a program.
pub fn path(name: &str, form: Form) -> PathBuf {
    shell::target_dir().join(WASM).join(profile(form).1).join(format!("{name}.wasm"))
}

/// The cargo profile, and the folder of its results.
fn profile(form: Form) -> (&'static str, &'static str) {
    match form {
        Form::Development if std::env::var_os(AS_TESTS).is_some() => ("test", "debug"),
        Form::Development => (DEVELOPMENT, DEVELOPMENT),
        Form::Release | Form::Optimised | Form::Checked => ("web", "web"),
    }
}

impl Module {
    /// Runs wasm-bindgen on a compiled program. `is_bare` drops the function names, which only the optimiser needs.
    /// `has_chunks` keeps the exports that those import.
    ///
    /// # Errors
    /// When wasm-bindgen refuses it.
    pub fn of(name: &'static str, path: &Path, is_bare: bool, has_chunks: bool) -> Done<Self> {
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

/// The types with the `start` of `lightcone.js` in place of wasm-bindgen's initialisers.
fn types_of_class(types: &str) -> String {
    let class = types.split("\nexport type InitInput").next().unwrap_or_default();
    format!(
        "{class}\n/** Loads the module. To be awaited before anything else is used. */\n\
         export default function start(): Promise<unknown>;\n"
    )
}

impl Program {
    /// What a course page's own script imports. `chunks` are the files of the session's chunks.
    pub fn entry(&self, chunks: &[String]) -> String {
        let Self { script, wasm } = self;
        let read = |file: &String| format!("read(new URL(\"{file}\", import.meta.url))");
        let files = Vec::from_iter([wasm].into_iter().chain(chunks).map(read)).join(", ");
        format!(
            "import load, {{ Lightcone, __startClass }} from \"./{script}\";\nexport * from \"./{script}\";\n\
             const {{ free }} = Lightcone.prototype;\n\
             const freed = new Proxy({{}}, {{ get() {{ throw new Error(\"this run was freed; open a new one\"); }} }});\n\
             Lightcone.prototype.free = function () {{ free.call(this); Object.setPrototypeOf(this, freed); }};\n\
             async function read(address) {{\n    const answer = await fetch(address);\n    \
             if (!answer.ok) throw new Error(`the server answers ${{answer.status}} for ${{address}}`);\n    \
             return answer.arrayBuffer();\n}}\n\
             export default () => __startClass(load, () => [{files}]);\n"
        )
    }

    /// Starts the program in a worker. One that has a name receives the compiled module from the page.
    pub fn worker(&self) -> String {
        let Self { script, wasm } = self;
        format!(
            "import load from \"./{script}\";\n\
             const start = (module) => load({{ module_or_path: module }}).catch({RETHROW});\n\
             if (!self.name) start(new URL(\"{wasm}\", import.meta.url));\n\
             else onmessage = ({{ data }}) => {{ onmessage = null; start(data); }};\n"
        )
    }

    /// Starts the program in a worker that receives the compiled module and the session's chunks from the page.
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
    fn the_entry_leads_to_what_the_page_loads() {
        let program = Program { script: "lightcone-1.js".to_owned(), wasm: "lightcone-2.wasm".to_owned() };
        let entry = program.entry(&["chunk-3.wasm".to_owned()]);
        assert_eq!(entry.matches("./lightcone-1.js").count(), 2, "{entry}");
        for file in ["lightcone-2.wasm", "chunk-3.wasm"] {
            assert!(entry.contains(&format!("new URL(\"{file}\", import.meta.url)")), "{entry}");
        }
    }

    #[test]
    fn the_types_have_one_start() {
        let types = types_of_class(
            "export class Lightcone {}\nexport type InitInput = 1;\nexport default function x();",
        );
        assert_eq!(types.matches("export default").count(), 1, "{types}");
        assert!(types.starts_with("export class Lightcone {}"), "{types}");
    }
}
