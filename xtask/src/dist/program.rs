//! The archive of the native program for this machine's platform, stripped and with the page inside.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::{Path, PathBuf};

use super::{archive, licences};
use crate::page::local_paths::LocalPaths;
use crate::{Done, say, shell, tools};

/// How the program is compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Build {
    /// Optimised, for download.
    Release,
    /// From the packages that the native tests have compiled, which takes seconds.
    Checks,
}

/// The archive's name and content, with the built page in `site` inside the program.
///
/// # Errors
/// When the program does not compile, or a file cannot be read.
pub fn package(site: &Path, build: Build) -> Done<(String, Vec<u8>)> {
    let name = format!("lightcone{EXE_SUFFIX}");
    let path = compile(site, build)?.join(&name);
    let program = fs::read(&path).map_err(|why| format!("cannot read {}: {why}", path.display()))?;
    let mut files = licences()?;
    files.0.insert(name.clone(), program);
    if build == Build::Release {
        LocalPaths::find()?.check(&files)?;
    }
    let (extension, content) = match OS {
        "windows" => ("zip", lightcone_pack::archive::zip(&files, &[&name])?),
        _ => ("tar.gz", archive::tar_gz(&files, &[&name])?),
    };
    Ok((format!("lightcone-{ARCH}-{OS}.{extension}"), content))
}

/// Returns the folder of the result.
fn compile(site: &Path, build: Build) -> Done<PathBuf> {
    let mut cargo = shell::cargo();
    cargo.args(["build", "--locked", "--bin", "lightcone", "--features", "lightcone/page"]);
    let mut folder = shell::target_dir();
    let profile = match build {
        Build::Release => {
            say::step("Building the program (some minutes on two cores)");
            // Linked statically, or it would need the builder's version of glibc, or VCRUNTIME140.dll.
            if OS == "linux" {
                let target = tools::rust::musl_target()?;
                cargo.args(["--target", &target]);
                folder.push(target);
            }
            let flags: &[&str] = if OS == "windows" { &["-Ctarget-feature=+crt-static"] } else { &[] };
            LocalPaths::find()?.remap(&mut cargo, "not(target_arch = \"wasm32\")", flags);
            folder.push("program");
            "program"
        }
        Build::Checks => {
            // An example makes cargo resolve the features of the tests, whose builds it then reuses.
            cargo.args(["--example", "own_protocol"]);
            folder.push("debug");
            "test"
        }
    };
    cargo.args([
        "--profile",
        profile,
        "--config",
        &format!("profile.{profile}.package.lightcone.strip=true"),
    ]);
    shell::run(cargo.env("LIGHTCONE_PAGE", site)).map(|()| folder)
}
