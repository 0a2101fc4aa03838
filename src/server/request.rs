//! Reads an HTTP request.

use std::io::{self, BufRead as _, BufReader, Read};
use std::net::IpAddr;

/// Maximum size of a request's headers in bytes, including any cookies set by other programs on the same
/// host.
const MAX_BYTES: u64 = 1 << 18;

/// The parts of an HTTP request that the server uses.
pub(crate) struct Request {
    pub(crate) method: String,
    /// The requested file's path relative to the site's root, or `None` if it is invalid, hidden or outside
    /// the site.
    pub(crate) name: Option<String>,
    /// Whether the `Host` header names a non-loopback host, as in a DNS rebinding attack. Browsers always
    /// send that header.
    pub(crate) is_foreign: bool,
    accept_encoding: String,
}

impl Request {
    pub(crate) fn read(stream: impl Read) -> io::Result<Self> {
        let mut lines = BufReader::new(stream.take(MAX_BYTES)).split(b'\n');
        let mut next = || -> io::Result<String> {
            let line = lines.next().ok_or(io::ErrorKind::UnexpectedEof)??;
            Ok(String::from_utf8_lossy(&line).trim_end().to_owned())
        };
        let first = next()?;
        let (mut accept_encoding, mut is_foreign) = (String::new(), false);
        // Read all headers, because browsers report an error if the connection closes earlier.
        loop {
            let line = next()?.to_ascii_lowercase();
            if line.is_empty() {
                break;
            }
            if let Some(value) = line.strip_prefix("accept-encoding:") {
                accept_encoding = format!("{accept_encoding},{value}");
            } else if let Some(value) = line.strip_prefix("host:") {
                is_foreign |= !is_loopback(value.trim());
            }
        }
        let mut words = first.split(' ');
        let method = words.next().unwrap_or_default().to_owned();
        Ok(Self { method, name: words.next().and_then(file_name), is_foreign, accept_encoding })
    }

    /// Returns whether `Accept-Encoding` lists `encoding` without disabling it with `q=0`.
    pub(crate) fn accepts(&self, encoding: &str) -> bool {
        self.accept_encoding.split(',').any(|item| {
            let (name, weight) = item.split_once(';').unwrap_or((item, ""));
            let weight = weight.trim().strip_prefix("q=").and_then(|weight| weight.parse::<f32>().ok());
            name.trim() == encoding && weight.is_none_or(|weight| weight > 0.0)
        })
    }
}

/// Returns whether a lower-case `Host` value is a loopback name or address, without consulting DNS. Any port
/// is accepted, to support SSH tunnels.
fn is_loopback(host: &str) -> bool {
    let is_port = |(_, port): &(&str, &str)| port.bytes().all(|it| it.is_ascii_digit());
    let name = host.rsplit_once(':').filter(is_port).map_or(host, |(name, _)| name);
    let name = name.trim_suffix('.');
    let address = name.strip_circumfix('[', ']').unwrap_or(name);
    name.rsplit('.').next() == Some("localhost") || address.parse::<IpAddr>().is_ok_and(|it| it.is_loopback())
}

fn file_name(target: &str) -> Option<String> {
    let path = target.split('?').next()?.strip_prefix('/')?;
    let mut name = percent_encoding::percent_decode_str(path).decode_utf8().ok()?.into_owned();
    if name.is_empty() || name.ends_with('/') {
        name.push_str("index.html");
    }
    // On Windows a backslash separates folders, and a colon names a drive.
    let is_plain = |part: &str| !part.is_empty() && !part.starts_with('.') && !part.contains(['\\', ':']);
    name.split('/').all(is_plain).then_some(name)
}
