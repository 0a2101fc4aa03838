//! Tests offline use: after one build, `trunk serve` must serve the same page as xtask without network
//! access.

use std::ffi::OsStr;
use std::fs;
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use super::browser::Page;
use super::report::run_and_count;
use super::times;
use crate::counts::Counts;
use crate::page::{self, module};
use crate::shell::{Background, Scratch};
use crate::{TaskResult, say, shell, tools};

/// Trunk's output folder, as set in `Trunk.toml`.
const DIST: &str = "target/dist-trunk";

/// Timeout in seconds for trunk's build, which should not need to compile anything.
const MAX_SECONDS: u32 = 10 * 60;

/// The environment variables from which cargo, npm, rustup and trunk read a proxy. npm prefers the lower-case
/// names.
const PROXIES: [&str; 6] =
    ["http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY", "CARGO_HTTP_PROXY", "npm_config_https_proxy"];

/// The arguments of `cargo` with which `Trunk.toml` calls the hook.
const HOOK: [&str; 2] = ["xtask", "page-for-trunk"];

/// Runs `trunk serve` offline, and checks the page that it serves.
pub fn serve() -> TaskResult<Counts> {
    let trunk = tools::cargo_tools::install_trunk()?.join("trunk");
    build_with_xtask(None)?;
    let served = shell::root().join(DIST);
    let _absent = fs::remove_dir_all(&served);
    let address = bind()?.1;
    let mut serve = shell::command(trunk);
    cut_network(serve.args(["serve", "--port", &address.port().to_string()]))?;
    let mut server = Background::start(&mut serve)?;
    wait_for(&mut server, address)?;
    check_page(&served, ("LIGHTCONE_ORIGIN", format!("http://{address}").as_ref()))
}

/// Calls the hook offline as trunk does, and checks its page. This spares CI the compilation of trunk, and
/// reuses the build of the WebAssembly tests.
pub fn hook() -> TaskResult<Counts> {
    let shared = (module::AS_TESTS, "1");
    build_with_xtask(Some(shared))?;
    let staging = Scratch::new("hook")?;
    let from_trunk = format!("<body><script>{}_ADDRESS__}}}}</script></body>", page::TRUNK_MARK);
    fs::write(staging.0.join("index.html"), from_trunk)
        .map_err(|why| format!("cannot write into {}: {why}", staging.0.display()))?;
    let mut hook = shell::cargo();
    cut_network(hook.args(HOOK).env("TRUNK_STAGING_DIR", &staging.0).envs([shared]))?;
    shell::run(&mut hook)?;
    // The pages differ only in the reload script, which needs trunk's server.
    check_page(&staging.0, ("LIGHTCONE_DIST", Page::Development.folder().as_os_str()))
}

/// Builds the development page while the network can still be used.
fn build_with_xtask(variable: Option<(&str, &str)>) -> TaskResult {
    tools::rust::wasm_target()?;
    tools::node::install()?;
    let mut build = shell::cargo();
    // Its time belongs to this part.
    shell::run(build.args(["xtask", "job", Page::Development.name()]).envs(variable).env_remove(times::LOG))
}

/// Compares the page in `folder` with xtask's, and opens a lesson and a challenge. The environment variable
/// `location` tells the browser tests where the page is.
fn check_page(folder: &Path, location: (&str, &OsStr)) -> TaskResult<Counts> {
    let differences = page::differences(&Page::Development.folder(), folder)?;
    differences.iter().for_each(|what| say::problem(what));

    let mut node = shell::command("node");
    node.args(["--test", "--test-reporter=spec", "tests/browser/install/trunk.test.mjs"]);
    node.envs([location]).env("CHROMIUM", tools::browser::install()?.headless);
    Ok(Counts::check(differences.is_empty()) + run_and_count(&mut node, Counts::read_node)?)
}

/// Simulates being offline by routing the command's requests to a local proxy that closes every connection.
fn cut_network(command: &mut Command) -> TaskResult {
    let (proxy, address) = bind()?;
    std::thread::spawn(move || proxy.incoming().for_each(drop));
    command.envs(PROXIES.map(|name| (name, format!("http://{address}"))));
    command.env_remove("no_proxy").env_remove("NO_PROXY");
    Ok(())
}

/// Listens on a free loopback port.
fn bind() -> TaskResult<(TcpListener, SocketAddr)> {
    let bound = TcpListener::bind("127.0.0.1:0").and_then(|it| it.local_addr().map(|address| (it, address)));
    bound.map_err(|why| format!("cannot listen on this machine: {why}"))
}

/// Waits until trunk accepts connections, which it does after its first build, even a failed one.
fn wait_for(trunk: &mut Background, address: SocketAddr) -> TaskResult {
    for _ in 0..MAX_SECONDS {
        if TcpStream::connect(address).is_ok() {
            return Ok(());
        }
        if let Ok(Some(status)) = trunk.0.try_wait() {
            return Err(format!("`trunk serve` ended without a network ({status})"));
        }
        std::thread::sleep(Duration::from_secs(1));
    }
    Err(format!("`trunk serve` did not listen within {MAX_SECONDS} s without a network"))
}

#[cfg(test)]
mod tests {
    use super::HOOK;

    #[test]
    fn ci_calls_the_hook_that_trunk_does() {
        let hook = format!("command = \"cargo\"\ncommand_arguments = {HOOK:?}\n");
        assert!(include_str!("../../../Trunk.toml").contains(&hook), "{hook}");
    }
}
