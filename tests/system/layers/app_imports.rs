//! Finds the files of `app` on which each of its files depends, by following every path to its definition.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::{Token, module_of, parse_use_tree, tokens};
use crate::source::{File, code_of};

/// A path of modules, which may end with an item.
type Path = Vec<String>;

/// The paths in one file, as they are written.
#[derive(Default)]
struct Paths {
    /// The path for which each imported name stands.
    imports: BTreeMap<String, Path>,
    /// The paths that the file needs for itself. A re-export alone is not among them.
    used: BTreeSet<Path>,
}

impl Paths {
    fn of(file: &File) -> Self {
        let mut tokens = tokens(&code_of(&file.text));
        tokens.retain(|token| token.inline.iter().all(|module| module != "tests"));
        let (mut found, mut index) = (Self::default(), 0);
        while let Some(token) = tokens.get(index) {
            let previous = index.checked_sub(1).map_or("", |before| tokens[before].text.as_str());
            let mut paths = Vec::new();
            if token.text == "use" {
                let end = parse_use_tree(&tokens, index + 1, &[], &mut paths);
                for mut path in paths {
                    path.pop_if(|last| last == "self");
                    found.imports.insert(local_name(&path, &tokens[index..end]), path.clone());
                    if !["pub", ")"].contains(&previous) {
                        found.used.insert(path);
                    }
                }
                index = end;
            } else if previous != "." && token.text.starts_with(char::is_alphabetic) {
                while let [segment, rest @ ..] = &tokens[index..] {
                    paths.push(vec![segment.text.clone()]);
                    index += 1;
                    if rest.first().is_none_or(|next| next.text != "::") {
                        break;
                    }
                    index += 1;
                }
                found.used.insert(paths.concat());
            } else {
                index += 1;
            }
        }
        found
    }
}

/// Returns the name under which the `use` declaration `tokens` imports `path`.
fn local_name(path: &[String], tokens: &[Token]) -> String {
    let name = &path[path.len() - 1];
    let renaming = tokens.windows(3).find(|it| it[0].text == *name && it[1].text == "as");
    renaming.map_or(name, |it| &it[2].text).clone()
}

/// The files of the package, by their module paths.
pub struct Imports(BTreeMap<Path, Paths>);

impl Imports {
    pub fn of(sources: &[&File]) -> Self {
        let is_code = |it: &&&File| it.path.starts_with("src/app/") && !it.path.ends_with("/tests.rs");
        Self(sources.iter().filter(is_code).map(|it| (module_of(&it.path), Paths::of(it))).collect())
    }

    /// Returns the file that defines the item which `path` means in `module`, if it is in this package.
    fn definition(&self, module: &[String], path: &[String]) -> Option<Path> {
        let mut here = module.to_vec();
        for (index, segment) in path.iter().enumerate() {
            let child = [&here[..], std::slice::from_ref(segment)].concat();
            let import = self.0.get(&here)?.imports.get(segment);
            // A module may re-export a function with the name of one of its children.
            let is_last = index + 1 == path.len();
            match (segment.as_str(), import) {
                ("crate", _) => here.clear(),
                ("super", _) => here.truncate(here.len().saturating_sub(1)),
                ("self", _) => {}
                _ if self.0.contains_key(&child) && !(is_last && import.is_some()) => here = child,
                // `use name;` can only refer to another package.
                (_, Some(import)) if import[0] != *segment || self.0.contains_key(&child) => {
                    return self.definition(&here, &[import, &path[index + 1..]].concat());
                }
                _ if index == 0 => return None,
                _ => return Some(here),
            }
        }
        None
    }

    /// Returns, for each file, the files that define what it uses.
    pub fn graph(&self) -> BTreeMap<Path, BTreeSet<Path>> {
        let needed = |(module, paths): (&Path, &Paths)| {
            (module.clone(), paths.used.iter().filter_map(|path| self.definition(module, path)).collect())
        };
        self.0.iter().map(needed).collect()
    }

    /// Returns each file with a file that defines something which it imports or re-exports.
    pub fn imported(&self) -> impl Iterator<Item = (&Path, Path)> {
        self.0.iter().flat_map(move |(module, paths)| {
            let all = paths.used.iter().chain(paths.imports.values());
            all.filter_map(move |path| Some((module, self.definition(module, path)?)))
        })
    }

    /// Returns the shortest chain of dependencies from a file within the module `from` to the file of the module
    /// `to`, if there is one.
    pub fn chain(&self, from: &str, to: &str) -> Option<String> {
        let [from, to] = [from, to].map(|module| Path::from_iter(module.split("::").map(str::to_owned)));
        let starts = self.0.keys().filter(|module| module.starts_with(&from));
        let mut queue = VecDeque::from_iter(starts.map(|module| (module.clone(), module.join("::"))));
        assert!(!queue.is_empty() && self.0.contains_key(&to), "a module has moved");
        let mut seen = BTreeSet::new();
        while let Some((module, chain)) = queue.pop_front() {
            for next in self.0[&module].used.iter().filter_map(|path| self.definition(&module, path)) {
                let chain = format!("{chain} > {}", next.join("::"));
                if next == to {
                    return Some(chain);
                }
                if seen.insert(next.clone()) {
                    queue.push_back((next, chain));
                }
            }
        }
        None
    }
}
