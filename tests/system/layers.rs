//! Checks the architecture rules that Cargo cannot enforce: the allowed dependencies between packages, and
//! the layering of modules within a package.

mod app_floors;
mod app_imports;
mod protocol_names;

use std::collections::{BTreeMap, BTreeSet};

use self::app_imports::Imports;
use crate::source::{File, code_of, comments_of, files, lines_like};

/// The allowed dependencies, as `(package, packages it may depend on)`. Transitive dependencies are allowed
/// too.
const PACKAGES: &[(&str, &[&str])] = &[
    ("words", &[]),
    ("engine", &["words"]),
    ("analysis", &["engine"]),
    ("formats", &["analysis"]),
    ("import", &["formats"]),
    ("faults", &["engine"]),
    ("programs", &["engine"]),
    ("exercises", &["words"]),
    ("pseudocode", &["engine"]),
    ("course", &["analysis", "exercises", "faults", "programs", "pseudocode"]),
    ("diagram", &["analysis"]),
    ("app", &["course", "diagram", "formats"]),
    ("web", &["app"]),
    ("interpreter", &[]),
    ("judge", &["exercises", "interpreter"]),
    ("server", &[]),
    ("www", &[]),
    ("pack", &["words"]),
    ("cli", &["app", "import", "judge", "pack", "server", "www"]),
    ("workers", &["import", "judge", "pack"]),
];

/// Third-party crates that are only for use in the browser.
const BROWSER_CRATES: &[&str] = &[
    "any_spawner",
    "console_error_panic_hook",
    "js-sys",
    "reactive_graph",
    "serde-wasm-bindgen",
    "wasm-bindgen",
    "wasm-bindgen-futures",
    "web-sys",
];

/// The packages that may depend on the browser-only crates in `BROWSER_CRATES`.
const BROWSER_PACKAGES: [&str; 2] = ["web", "workers"];

/// Layering rules, as `(package, modules from lowest to highest)`. A module must not refer to a higher one in
/// code or documentation.
const MODULE_LAYERS: &[(&str, &[&str])] = &[
    ("engine", &["base", "clocks", "sim"]),
    ("course", &["scenes", "explore"]),
    ("course", &["lesson", "explore"]),
    ("diagram", &["event_diagram", "instruments"]),
    ("diagram", &["network", "instruments"]),
    ("diagram", &["overlays", "instruments"]),
    ("diagram", &["board", "instruments"]),
];

/// The layers of the `web` package, from lowest to highest. A layer must not refer to a higher one, and only
/// the top layer may use `Model`.
const FLOORS: [&str; 4] = ["kit", "shell", "screens", "session"];

/// The lower layers of the `diagram` package, from lowest to highest. All other modules are above them.
const DIAGRAM_LAYERS: [&[&str]; 3] = [&["theme"], &["shape"], &["kit", "svg", "canvas", "parts"]];

fn file(path: &str, text: &str) -> File {
    File { path: path.into(), text: text.into() }
}

#[test]
fn packages_have_only_allowed_dependencies() {
    let manifests: Vec<&File> =
        files(&["toml"]).into_iter().filter(|it| !package_of(&it.path).is_empty()).collect();
    let found: BTreeSet<&str> = manifests.iter().map(|it| package_of(&it.path)).collect();
    assert_eq!(found, PACKAGES.iter().map(|(name, _)| *name).collect());
    let forbidden: Vec<String> = manifests.into_iter().flat_map(forbidden_dependencies).collect();
    assert!(forbidden.is_empty(), "\n{}\n", forbidden.join("\n"));
}

#[test]
fn a_forbidden_dependency_is_found() {
    let found =
        |package: &str, text| forbidden_dependencies(&file(&format!("src/{package}/Cargo.toml"), text));
    assert_eq!(found("web", "lightcone-import.workspace = true"), ["`web` depends on `lightcone-import`"]);
    assert_eq!(found("faults", "[dependencies.lightcone-programs]").len(), 1);
    assert_eq!(found("app", "web-sys = \"0.3\""), ["`app` depends on `web-sys`"]);
    assert!(
        found("web", "name = \"lightcone-web\"\nweb-sys = \"0.3\"\nlightcone-words.workspace = true")
            .is_empty()
    );
}

#[test]
fn modules_respect_the_layering_rules() {
    let sources = files(&["rs"]);
    for (package, modules) in MODULE_LAYERS {
        for module in *modules {
            let start = format!("src/{package}/{module}/");
            assert!(sources.iter().any(|it| it.path.starts_with(&start)), "{start} does not exist");
        }
    }
    assert_eq!(faults(&sources).len(), lightcone_faults::ALL.len());
    let offences = offences(&sources);
    assert!(offences.is_empty(), "\n{}\n", offences.join("\n"));
}

/// Returns an error message for each reference from a lower layer of `diagram` to anything above that layer.
fn diagram_offences(file: &File) -> Vec<String> {
    let layer = |path: &[String]| {
        DIAGRAM_LAYERS.iter().position(|it| path.first().is_some_and(|name| it.contains(&name.as_str())))
    };
    let module = module_of(&file.path);
    let Some(own) = layer(&module) else { return Vec::new() };
    let all = names(&tokens(&code_of(&file.text)), "diagram", &module);
    let above = all.iter().filter(|name| layer(&name.path).is_none_or(|other| other > own));
    above
        .map(|name| format!("{}:{}: `{}` is in a higher layer", file.path, name.line, name.path.join("::")))
        .collect()
}

#[test]
fn shapes_and_the_diagram_kit_depend_only_on_lower_layers() {
    let sources = Vec::from_iter(files(&["rs"]).into_iter().filter(|it| package_of(&it.path) == "diagram"));
    for module in DIAGRAM_LAYERS.concat() {
        assert!(sources.iter().any(|it| module_of(&it.path) == [module]), "{module} does not exist");
    }
    let offences = Vec::from_iter(sources.into_iter().flat_map(diagram_offences));
    assert!(offences.is_empty(), "\n{}\n", offences.join("\n"));
    let text = "use crate::{View, kit::arrow, shape::Point, stage::Stage};";
    let count = |module| diagram_offences(&file(&format!("src/diagram/{module}/a.rs"), text)).len();
    assert_eq!(["shape", "kit", "board"].map(count), [3, 2, 0]);
}

#[test]
fn web_layers_depend_only_on_lower_layers() {
    let sources: Vec<&File> = files(&["rs"]).into_iter().filter(|it| package_of(&it.path) == "web").collect();
    let found: BTreeSet<String> =
        sources.iter().filter_map(|it| module_of(&it.path).into_iter().next()).collect();
    // `start.rs` connects the layers.
    assert_eq!(found, FLOORS.into_iter().chain(["start"]).map(str::to_owned).collect());
    let offences: Vec<String> = sources.into_iter().flat_map(floor_offences).collect();
    assert!(offences.is_empty(), "\n{}\n", offences.join("\n"));
}

#[test]
fn reference_to_a_higher_web_layer_is_detected() {
    let found = |path: &str, text| floor_offences(&file(&format!("src/web/{path}.rs"), text));
    assert_eq!(
        found("kit/a", "\nuse crate::{kit::el, shell::address};"),
        ["src/web/kit/a.rs:2: `kit` names `shell`, which is no floor below it"]
    );
    assert_eq!(found("shell", "fn f() { super::screens::view() }").len(), 1);
    assert_eq!(found("screens/a/b", "use crate::session::page::Page;").len(), 1);
    // The crate root re-exports released paths, which must not be used to bypass the layering.
    assert_eq!(found("screens/a", "use crate::page::Page;").len(), 1);
    assert_eq!(found("screens/a", "use lightcone_app::{Model, Msg};").len(), 1);
    assert!(found("screens/a", "use super::b;\nuse crate::shell::host::Host; // No Model.").is_empty());
    assert!(found("session/a", "use crate::screens::puzzle;\nuse lightcone_app::Model;").is_empty());
}

/// Checks that `session::page` imports none of its sibling modules. Nearly all of them import it, so such an
/// import would create a dependency cycle.
#[test]
fn page_module_does_not_depend_on_other_session_modules() {
    let others = |file: &File| {
        let named = names(&tokens(&code_of(&file.text)), "web", &module_of(&file.path));
        let is_other =
            |it: &Name| matches!(&it.path[..], [floor, part, ..] if floor == "session" && part != "page");
        Vec::from_iter(named.into_iter().filter(is_other).map(|it| format!("{}:{}", file.path, it.line)))
    };
    let sources = files(&["rs"]).into_iter().filter(|it| it.path.starts_with("src/web/session/page"));
    let found: Vec<Vec<String>> = sources.map(others).collect();
    assert!(found.len() > 5, "`page` has moved");
    assert_eq!(found.concat(), [""; 0]);
    let canary = "use crate::session::{lab::Lab, page::Page};\nuse super::super::teach;";
    assert_eq!(others(&file("src/web/session/page/a.rs", canary)).len(), 2);
}

/// The command line grades without a page, and `Model` uses the formats of hand-ins.
#[test]
#[ignore = "slow"]
fn grading_does_not_depend_on_the_model() {
    assert_eq!(Imports::of(&files(&["rs"])).chain("logic::hand_in", "state::model"), None);
}

#[test]
fn an_indirect_dependency_on_the_model_is_detected() {
    let chain = |grading: &str| {
        let sources = [
            ("lib", "pub use model::Model;\npub use lesson::{flow::go as start, plain};"),
            ("model", "pub struct Model;"),
            ("lesson", "pub use self::flow::go;\npub(crate) use html::plain;"),
            ("lesson/flow", "pub fn go(model: &crate::Model) {}"),
            ("lesson/html", "pub fn plain() {}\nmod tests { use crate::Model; }"),
            ("hand_in/grading", grading),
        ];
        let sources = sources.map(|(module, text)| file(&format!("src/app/{module}.rs"), text));
        Imports::of(&sources.each_ref()).chain("hand_in", "model")
    };
    for text in
        ["use crate::lesson::go;", "use crate::{lesson};\nfn f() { lesson::go() }", "use crate::start;"]
    {
        assert_eq!(chain(text).as_deref(), Some("hand_in::grading > lesson::flow > model"), "{text}");
    }
    assert_eq!(chain("use crate::{lesson, plain}; // crate::Model"), None);
}

#[test]
fn simulator_modules_have_no_dependency_cycles() {
    let sources: Vec<&File> =
        files(&["rs"]).into_iter().filter(|it| it.path.starts_with("src/engine/sim")).collect();
    assert!(sources.len() > 10, "the simulator has moved");
    let left = dependency_cycles(&sources);
    assert!(left.is_empty(), "these modules of `sim` are in a circle, or depend on one: {left:?}");
    let circle = [
        file("src/engine/sim.rs", "pub use a::{One, Two as Other};\npub use b::Three;"),
        file("src/engine/sim/a.rs", "use super::Three;"),
        file("src/engine/sim/b/c.rs", "use crate::sim::Other;"),
        file("src/engine/sim/d.rs", "use super::a::One;"),
        file("src/engine/sim/e.rs", "mod f;\n#[cfg(test)]\nuse super::d::X;"),
    ];
    let circle = circle.each_ref();
    assert_eq!(dependency_cycles(&circle).into_keys().collect::<Vec<_>>(), ["a", "b", "d"]);
    assert!(dependency_cycles(&circle[2..]).is_empty());
}

/// Runs the layering check on synthetic source files. Each file except the last violates exactly one rule.
#[test]
fn deliberate_layering_violations_are_detected() {
    let cases: &[(&str, &str, &[&str])] = &[
        ("src/engine/base/a.rs", "use crate::sim::Event;", &["src/engine/base/a.rs:1: `base` names `sim`"]),
        (
            "src/engine/clocks.rs",
            "\nuse crate::{base::Seed, sim::{Act}};",
            &["clocks.rs:2: `clocks` names `sim`"],
        ),
        (
            "src/course/scenes/a.rs",
            "mod tests { use super::super::super::explore; }",
            &["`scenes` names `explore`"],
        ),
        ("src/engine/base/a.rs", "/// See [`crate::clocks::ALL`].\nfn f() {}", &["`base` names `clocks`"]),
        (
            "src/engine/base/a.rs",
            "/// ```\n/// use lightcone_engine::sim::Act;\n/// ```",
            &["`base` names `sim`"],
        ),
        ("src/faults/b.rs", "use crate::reliable::Loss;", &["`b` names the fault `reliable`"]),
        ("src/faults/b.rs", "use super::{Entry, reliable};", &["`b` names the fault `reliable`"]),
        ("src/faults/dials.rs", "use super::reliable::X;", &["`dials` names the fault `reliable`"]),
        ("src/faults/b.rs", "use super::*;", &["`b` names all faults"]),
        ("src/programs/a.rs", "fn f(now: TrueTime) {}", &["program `a` names `TrueTime`"]),
        (
            "src/faults/b.rs",
            "use super::{Entry, dials};\nuse lightcone_engine::reliable;\n// crate::reliable\n\
             const S: &str = \"crate::reliable\";\nmod tests { use super::*; }",
            &[],
        ),
    ];
    for (path, text, expected) in cases {
        let fault = file("src/faults/reliable.rs", "pub const ENTRY: FaultEntry = FaultEntry {};");
        let found = offences(&[&fault, &file("src/faults/dials.rs", "pub fn share() {}"), &file(path, text)]);
        assert_eq!(found.len(), expected.len(), "{path}: {text}: {found:?}");
        for (found, expected) in found.iter().zip(*expected) {
            assert!(found.contains(expected), "{text}: {found}");
        }
    }
}

fn may_depend(package: &str, on: &str) -> bool {
    let mut direct = PACKAGES.iter().filter(|(name, _)| *name == package).flat_map(|(_, direct)| *direct);
    direct.any(|it| *it == on || may_depend(it, on))
}

/// Returns an error message for each dependency in a Cargo manifest that the architecture rules forbid,
/// including dev-dependencies.
fn forbidden_dependencies(manifest: &File) -> Vec<String> {
    let package = package_of(&manifest.path);
    let is_forbidden = |name: &&str| match name.strip_prefix("lightcone-") {
        Some(other) => !may_depend(package, other),
        None => BROWSER_CRATES.contains(name) && !BROWSER_PACKAGES.contains(&package),
    };
    // `course` may depend on `judge` for its interpreter on native targets only. The page's main WebAssembly
    // module must not link it.
    let native =
        "[target.'cfg(not(target_arch = \"wasm32\"))'.dependencies]\nlightcone-judge.workspace = true";
    let text = if package == "course" { manifest.text.replace(native, "") } else { manifest.text.clone() };
    let keys = text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split('=').next());
    let names = keys.flat_map(|key| key.split(['[', '.', ']', ' ']));
    names.filter(is_forbidden).map(|name| format!("`{package}` depends on `{name}`")).collect()
}

/// Returns an error message for each forbidden reference in `sources`: to a higher module, to another fault,
/// or to `TrueTime` from a node program.
fn offences(sources: &[&File]) -> Vec<String> {
    let faults = faults(sources);
    let mut found = Vec::new();
    for file in sources {
        let (package, module) = (package_of(&file.path), module_of(&file.path));
        let Some(own) = module.first() else { continue };
        let orders = || MODULE_LAYERS.iter().filter(|(it, _)| *it == package).map(|(_, order)| order.iter());
        let above: Vec<&str> =
            orders().flat_map(|it| it.skip_while(|it| *it != own).skip(1)).copied().collect();
        // Tokenising is slow, so skip the many files that contain no banned word.
        let banned = if package == "programs" { &["TrueTime"][..] } else { &above };
        if package != "faults" && (banned.is_empty() || lines_like(&file.text, banned).is_empty()) {
            continue;
        }
        let mut offence = |line: usize, what: String| found.push(format!("{}:{line}: {what}", file.path));
        let in_code = tokens(&code_of(&file.text));
        let in_docs = tokens(&doc_comments(&file.text));
        // `super` is not resolved in doc comments, because their text does not identify the enclosing module.
        for Name { line, path } in
            names(&in_code, package, &module).into_iter().chain(names(&in_docs, package, &[]))
        {
            let Some(named) = path.first() else { continue };
            if above.contains(&named.as_str()) {
                offence(line, format!("`{own}` names `{named}`, which is above it"));
            } else if package == "faults" && named == "*" {
                offence(line, format!("`{own}` names all faults"));
            } else if package == "faults" && named != own && faults.contains(named) {
                offence(line, format!("`{own}` names the fault `{named}`"));
            }
        }
        for token in in_code.iter().filter(|it| package == "programs" && it.text == "TrueTime") {
            if !token.inline.iter().any(|it| it == "tests") {
                offence(token.line, format!("program `{own}` names `TrueTime`, which no node can read"));
            }
        }
    }
    found
}

/// Returns an error message for each reference from a file in the `web` package to a higher layer, or to
/// `Model` outside the top layer.
fn floor_offences(file: &File) -> Vec<String> {
    let module = module_of(&file.path);
    let below_top = &FLOORS[..FLOORS.len() - 1];
    let Some(floor) = below_top.iter().position(|it| module.first().is_some_and(|own| own == it)) else {
        return Vec::new();
    };
    let (own, tokens) = (FLOORS[floor], tokens(&code_of(&file.text)));
    let above = names(&tokens, "web", &module).into_iter().filter_map(|Name { line, path }| {
        let named = path.into_iter().next().filter(|named| !FLOORS[..=floor].contains(&named.as_str()))?;
        Some((line, format!("`{named}`, which is no floor below it")))
    });
    let models = tokens.iter().filter(|it| it.text == "Model").map(|it| (it.line, "`Model`".to_owned()));
    above.chain(models).map(|(line, what)| format!("{}:{line}: `{own}` names {what}", file.path)).collect()
}

/// Returns the simulator modules that are part of a dependency cycle or depend on one, each mapped to its
/// dependencies. Test-only code is ignored.
fn dependency_cycles(sources: &[&File]) -> BTreeMap<String, BTreeSet<String>> {
    // Maps each name that `sim` re-exports to the module that defines it.
    let mut lent = BTreeMap::new();
    for file in sources.iter().filter(|it| it.path == "src/engine/sim.rs") {
        for item in code_of(&file.text).split("pub use ").skip(1) {
            let Some((module, names)) = item.split(';').next().and_then(|item| item.split_once("::")) else {
                continue;
            };
            for name in names.split(['{', '}', ',']).filter_map(|name| name.split_whitespace().last()) {
                lent.insert(name.to_owned(), module.to_owned());
            }
        }
    }
    let mut all: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for file in sources.iter().filter(|it| !it.path.ends_with("/tests.rs")) {
        let module = module_of(&file.path);
        let Some(own) = module.get(1) else { continue };
        let code = code_of(&file.text);
        let named = names(&tokens(code.split("#[cfg(test)]").next().unwrap_or_default()), "engine", &module);
        let others = named.iter().filter(|it| it.path[0] == "sim").filter_map(|it| it.path.get(1));
        let others = others.map(|name| lent.get(name).unwrap_or(name).clone()).filter(|other| other != own);
        all.entry(own.clone()).or_default().extend(others);
    }
    // Remove modules that depend on none of the remaining ones.
    while let Some(ground) = all.iter().find(|(_, names)| !names.iter().any(|it| all.contains_key(it))) {
        let ground = ground.0.clone();
        all.remove(&ground);
    }
    all
}

/// Returns the modules of the `faults` package that define a fault's `ENTRY` constant. The other modules are
/// shared utilities.
fn faults(sources: &[&File]) -> BTreeSet<String> {
    let is_fault = |it: &&File| package_of(&it.path) == "faults" && code_of(&it.text).contains("const ENTRY");
    sources.iter().copied().filter(is_fault).filter_map(|it| module_of(&it.path).into_iter().next()).collect()
}

/// Returns the package that contains `path`, such as `engine` for `src/engine/sim/tape.rs`. Returns an empty
/// string for paths outside `src` and `www`.
fn package_of(path: &str) -> &str {
    if path.starts_with("www/") {
        return "www";
    }
    path.strip_prefix("src/").and_then(|inside| inside.split_once('/')).map_or("", |(package, _)| package)
}

/// Returns a file's module path, such as `["sim", "tape"]` for `src/engine/sim/tape.rs`. The path of a crate
/// root is empty.
fn module_of(path: &str) -> Vec<String> {
    let parts = path.trim_end_matches(".rs").split('/').skip(2);
    parts.filter(|part| !["lib", "mod"].contains(part)).map(str::to_owned).collect()
}

/// Extracts the doc comments from Rust source. Ordinary comments are left out because the layering rules do
/// not apply to them.
fn doc_comments(rust: &str) -> String {
    let blank = |line: &str| {
        let start = line.trim_start();
        if start.starts_with("///") || start.starts_with("//!") { line.to_owned() } else { String::new() }
    };
    comments_of(rust).lines().map(blank).collect::<Vec<_>>().join("\n")
}

/// A Rust source token (a word, `::` or any other single character), with its line number and enclosing
/// inline modules.
struct Token {
    text: String,
    line: usize,
    inline: Vec<String>,
}

fn tokens(code: &str) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut inline: Vec<(String, usize)> = Vec::new();
    let mut depth = 0;
    let mut line = 1;
    let mut rest = code;
    while let Some(first) = rest.chars().next() {
        let word = rest.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(rest.len());
        let length = if word > 0 {
            word
        } else if rest.starts_with("::") {
            2
        } else {
            first.len_utf8()
        };
        let (text, after) = rest.split_at(length);
        rest = after;
        match text {
            "\n" => line += 1,
            "{" => {
                depth += 1;
                if let [.., keyword, name] = &tokens[..]
                    && keyword.text == "mod"
                {
                    inline.push((name.text.clone(), depth));
                }
            }
            "}" => {
                inline.retain(|(_, opened)| *opened < depth);
                depth = depth.saturating_sub(1);
            }
            _ => {}
        }
        if !text.trim().is_empty() {
            let inline = inline.iter().map(|(name, _)| name.clone()).collect();
            tokens.push(Token { text: text.to_owned(), line, inline });
        }
    }
    tokens
}

/// A Rust path found in a source file, resolved relative to the crate root.
struct Name {
    line: usize,
    path: Vec<String>,
}

/// Finds all paths in `tokens` that start with `crate`, the crate's own name or `super`, and resolves them
/// relative to the crate root.
///
/// A `super` path is resolved even if it does not reach the root, so that references to sibling modules, such
/// as other faults, are found.
fn names(tokens: &[Token], package: &str, module: &[String]) -> Vec<Name> {
    let mut found = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        let after_colons = index > 0 && tokens[index - 1].text == "::";
        if after_colons || tokens.get(index + 1).is_none_or(|next| next.text != "::") {
            continue;
        }
        let mut start = index + 2;
        let prefix = match token.text.as_str() {
            root if root == "crate" || root.strip_prefix("lightcone_") == Some(package) => Vec::new(),
            "super" if !module.is_empty() => {
                let mut here: Vec<String> = module.iter().chain(&token.inline).cloned().collect();
                here.pop();
                while let [next, colons, ..] = &tokens[start..]
                    && next.text == "super"
                    && colons.text == "::"
                {
                    here.pop();
                    start += 2;
                }
                here
            }
            _ => continue,
        };
        let mut paths = Vec::new();
        parse_use_tree(tokens, start, &prefix, &mut paths);
        found.extend(paths.into_iter().map(|path| Name { line: token.line, path }));
    }
    found
}

/// Parses a use tree such as `a::b`, `a::{b, c::d}` or `*`, and appends each of its paths to `paths` with
/// `prefix` prepended. Returns the index of the next token.
fn parse_use_tree(
    tokens: &[Token],
    mut index: usize,
    prefix: &[String],
    paths: &mut Vec<Vec<String>>,
) -> usize {
    let mut path = prefix.to_vec();
    while let Some(token) = tokens.get(index) {
        match token.text.as_str() {
            "{" => {
                index += 1;
                while let Some(token) = tokens.get(index) {
                    match token.text.as_str() {
                        "}" => return index + 1,
                        "," => index += 1,
                        _ => index = parse_use_tree(tokens, index, &path, paths).max(index + 1),
                    }
                }
                return index;
            }
            text => path.push(text.to_owned()),
        }
        index += 1;
        if tokens.get(index).is_none_or(|next| next.text != "::") {
            break;
        }
        index += 1;
    }
    paths.push(path);
    // Skip a trailing `as alias`, which only renames the path just parsed.
    if tokens.get(index).is_some_and(|next| next.text == "as") { index + 2 } else { index }
}
