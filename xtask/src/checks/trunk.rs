//! Tests offline use: after one build, `trunk serve` must serve the same page as xtask without network
//! access.

use std::net::{SocketAddr, TcpListener, TcpStream};
use std::process::Command;
use std::time::Duration;

use super::browser::Page;
use super::parts::Size;
use super::report::run_and_count;
use crate::counts::Counts;
use crate::page::{self, module};
use crate::shell::Background;
use crate::{TaskResult, say, shell, tools};

/// Trunk's output folder, as set in `Trunk.toml`.
const DIST: &str = "target/dist-trunk";

/// Timeout in seconds for trunk's build, which should not need to compile anything.
const MAX_SECONDS: u32 = 10 * 60;

/// The environment variables from which cargo, npm, rustup and trunk read a proxy. npm prefers the lower-case
/// names.
const PROXIES: [&str; 6] =
    ["http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY", "CARGO_HTTP_PROXY", "npm_config_https_proxy"];

/// Builds the page with xtask, runs `trunk serve` offline, compares the two outputs, and opens a lesson and a
/// challenge.
pub fn tests(size: Size) -> TaskResult<Counts> {
    let trunk = tools::cargo_tools::install_trunk()?.join("trunk");
    let browser = tools::browser::install()?;
    tools::rust::wasm_target()?;
    tools::node::install()?;
    // A reduced run reuses the build of the WebAssembly tests.
    let shared = (size == Size::Small).then_some((module::AS_TESTS, "1"));
    tools::rust::components()?;
    shell::run(shell::cargo().args(["xtask", "job", Page::Development.name()]).envs(shared))?;

    let served = shell::root().join(DIST);
    let _absent = std::fs::remove_dir_all(&served);
    let address = bind()?.1;
    let mut serve = shell::command(trunk);
    serve.args(["serve", "--port", &address.port().to_string()]).envs(shared);
    cut_network(&mut serve)?;
    let mut server = Background::start(&mut serve)?;
    wait_for(&mut server, address)?;

    let differences = page::differences(&Page::Development.folder(), &served)?;
    differences.iter().for_each(|what| say::problem(what));

    let mut node = shell::command("node");
    node.args(["--test", "--test-reporter=spec", "tests/browser/install/trunk.test.mjs"]);
    node.env("LIGHTCONE_ORIGIN", format!("http://{address}")).env("CHROMIUM", browser.headless);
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
