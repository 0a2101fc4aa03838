//! Turns the catalogue into a sorted table of names and texts. Must not know what any of them is for.

use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    // Cargo runs this again when it is compiled anew, which is when the included file has changed.
    let lines = include_str!("../../www/words/en.txt").lines().filter(|line| !line.starts_with('#'));
    let mut texts = BTreeMap::new();
    for (name, text) in lines.filter_map(|line| line.split_once(": ")) {
        assert!(texts.insert(name, text).is_none(), "`{name}` stands twice in www/words/en.txt");
    }
    let folder = env::var_os("OUT_DIR").expect("cargo names the folder");
    // Labels are looked up at run time, so those that are shown as they are stay out of the program.
    let labels =
        texts.iter().filter_map(|(name, text)| Some((name.strip_prefix("label.")?.replace(';', ":"), *text)));
    let labels: BTreeMap<_, _> = labels.filter(|(word, text)| word != text).collect();
    fs::write(Path::new(&folder).join("labels.rs"), format!("{:#?}", Vec::from_iter(labels)))?;
    fs::write(Path::new(&folder).join("texts.rs"), format!("{:#?}", Vec::from_iter(texts)))
}
