//! Installs operating system packages. Only Debian is supported; elsewhere the user is told what to install.

use crate::{TaskResult, say, shell};

/// Installs packages with apt, as root or through passwordless `sudo`. `saying` is printed as the progress
/// heading.
///
/// # Errors
/// Fails on systems other than Debian, without sufficient privileges, or if apt fails. The error includes
/// `otherwise`, which tells the user what to install manually.
pub fn install(packages: &[&str], saying: &str, otherwise: &str) -> TaskResult {
    if !is_debian() {
        return Err(otherwise.to_owned());
    }
    let sudo: &[&str] = match privilege() {
        Privilege::Root => &[],
        Privilege::Sudo => &["sudo", "-n"],
        Privilege::No => {
            return Err(format!("{otherwise} On this machine: sudo apt-get install {}", packages.join(" ")));
        }
    };
    say::step(saying);
    let apt = |arguments: &[&str]| {
        let words: Vec<&str> = sudo
            .iter()
            .chain(&[
                "env",
                "DEBIAN_FRONTEND=noninteractive",
                "apt-get",
                "-qq",
                "-y",
                "-o",
                "Dpkg::Use-Pty=0",
            ])
            .chain(arguments)
            .copied()
            .collect();
        shell::run(shell::command(words[0]).args(&words[1..]))
    };
    apt(&["update"])
        .and_then(|()| apt(&[&["install", "--no-install-recommends"], packages].concat()))
        .map_err(|why| format!("{why}. {otherwise}"))
}

enum Privilege {
    Root,
    Sudo,
    No,
}

fn privilege() -> Privilege {
    if shell::capture(shell::command("id").arg("-u")).as_deref() == Some("0") {
        Privilege::Root
    } else if shell::capture(shell::command("sudo").args(["-n", "true"])).is_some() {
        Privilege::Sudo
    } else {
        Privilege::No
    }
}

/// Returns whether the system is Debian itself. Derivatives do not count, because they package browsers
/// differently.
fn is_debian() -> bool {
    std::fs::read_to_string("/etc/os-release").is_ok_and(|text| text.lines().any(|line| line == "ID=debian"))
}
