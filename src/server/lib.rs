//! A static web server on loopback, with live reload. `lightcone serve` and `cargo xtask serve` share it.
//!
//! It has one small dependency, because xtask compiles it before the first page.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod request;
mod response;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use request::Request;
use response::Response;

/// How long a connection may be idle. Browsers open connections that they never use.
const IDLE_LIMIT: Duration = Duration::from_secs(60);

/// A file's bytes.
pub type Content = Cow<'static, [u8]>;

/// The files to serve.
pub trait Site: Send + Sync + 'static {
    /// The file at a relative path. No part of the path is empty or starts with a dot.
    fn file(&self, name: &str) -> Option<Content>;

    /// A number whose change reloads the open pages. With `None`, pages get no reload script.
    fn version(&self) -> Option<u64>;

    /// Whether the `.br` and `.gz` copies of files are up to date, and may be sent in their place.
    fn is_precompressed(&self) -> bool;

    /// An HTML page that is sent with status 503 in place of every file, while the site is not ready.
    #[doc(hidden)]
    fn placeholder(&self) -> Option<String> {
        None
    }
}

/// Reads a file below a folder, for [`Site::file`].
pub fn read(folder: &Path, name: &str) -> Option<Content> {
    std::fs::read(folder.join(name)).ok().map(Cow::Owned)
}

/// A server that listens, and answers once it is [run](Self::run).
pub struct Server {
    listener: TcpListener,
    address: SocketAddr,
}

impl Server {
    /// Listens on a port of 127.0.0.1. Port 0 is any free one.
    ///
    /// # Errors
    /// A sentence for the user, when the port is taken or forbidden.
    pub fn bind(port: u16) -> Result<Self, String> {
        let failed = |why| format!("cannot listen on port {port} ({why}); choose another with --port");
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(failed)?;
        Ok(Self { address: listener.local_addr().map_err(failed)?, listener })
    }

    /// The URL of the site's root.
    pub fn url(&self) -> String {
        format!("http://{}/", self.address)
    }

    /// Shows the site in the user's browser.
    ///
    /// # Errors
    /// When the system has no program that opens addresses.
    pub fn open_in_browser(&self) -> io::Result<()> {
        let program = match std::env::consts::OS {
            "macos" => "open",
            "windows" => "explorer",
            _ => "xdg-open",
        };
        Command::new(program).arg(self.url()).stdin(Stdio::null()).spawn().map(drop)
    }

    /// Answers requests until the process ends.
    pub fn run(self, site: impl Site) -> ! {
        let site = Arc::new(site);
        loop {
            let Ok((stream, _)) = self.listener.accept() else { continue };
            let site = site.clone();
            // A client that disconnects early is no error.
            std::thread::spawn(move || answer(&stream, &*site).ok());
        }
    }
}

fn answer(stream: &TcpStream, site: &dyn Site) -> io::Result<()> {
    stream.set_read_timeout(Some(IDLE_LIMIT))?;
    let request = Request::read(stream)?;
    Response::to(&request, site).write(stream, request.method != "HEAD")
}
