//! `splitter MODULE FOLDER` splits the page's WebAssembly module into chunks at its split points. It is a
//! separate package so that `serve` need not compile it.
//!
//! It writes `main.wasm`, the chunks and `chunks.txt` to `FOLDER`. Each line of `chunks.txt` names a split
//! point and one of its chunks.

use std::collections::BTreeMap;
use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

use wasm_split_cli_support::{Options, transform};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments = Vec::from_iter(env::args_os().skip(1).map(PathBuf::from));
    let [module, folder] = &arguments[..] else { return Err("usage: splitter MODULE FOLDER".into()) };
    let (input, main) = (fs::read(module)?, folder.join("main.wasm"));
    let mut options = Options::new(&input);
    (options.output_dir, options.main_out_path) = (folder, &main);
    let mut list = String::new();
    for (point, chunks) in BTreeMap::from_iter(transform(options)?.prefetch_map) {
        list.extend(chunks.iter().map(|chunk| format!("{point} {chunk}.wasm\n")));
    }
    Ok(fs::write(folder.join("chunks.txt"), list)?)
}
