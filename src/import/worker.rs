//! The worker's side of the worker protocol: reads what the page sends, and packs the result.

use lightcone_engine::base::reserve_heap;
use lightcone_formats::worker_protocol::{Ask, Read, pack_figure, pack_log};
use lightcone_formats::{BadLog, Import, notation};

use crate::readers::packet_capture;
use crate::{ALL, LogFile, Text, finish, read_files};

/// Reads a file as it was asked to, and packs what came of it. This is the side of the worker.
///
/// # Example
/// ```
/// # mod lightcone { pub mod formats { pub use lightcone_formats::*; pub use lightcone_import::*; } }
/// use lightcone::formats::worker_protocol::{Answer, Ask, ask, unpack};
/// use lightcone::formats::worker::answer;
///
/// let bytes = answer(&ask(&Ask::Figure), b"alice -> bob: hello");
/// let Some(Answer::Figure(Ok(figure))) = unpack(&bytes) else { panic!("it is a figure") };
/// assert_eq!(figure.trace.len(), 2);
/// ```
pub fn answer(asked: &[u8], file: impl AsRef<[u8]>) -> Vec<u8> {
    reserve_heap(file.as_ref().len().saturating_mul(3));
    match postcard::from_bytes(asked) {
        Ok(Ask::Log(options, files)) => {
            let read = read_files(&apart(&files, file.as_ref()), &options);
            // What follows can have its memory, which is quicker than memory that was never used.
            drop(file);
            pack_log(finish(read, &options).map(titled))
        }
        Ok(Ask::Figure) => {
            let text = String::from_utf8_lossy(file.as_ref());
            // Mistakes are those of the text as it was typed, but for times, which are no lanes.
            let own = Text::new(&text);
            pack_figure(packet_capture::read(&own).or_else(|mistakes| match own.without_times() {
                Some(_) => Err(mistakes),
                None => notation::read(&text),
            }))
        }
        Err(_) => {
            pack_log(Err(BadLog("the log reader did not understand the request; reload the page".to_owned())))
        }
    }
}

/// The files that lie one behind the other.
fn apart<'a>(files: &'a [(String, usize)], mut bytes: &'a [u8]) -> Vec<LogFile<'a>> {
    let one = |(name, length): &'a (String, usize)| {
        let (own, rest) = bytes.split_at((*length).min(bytes.len()));
        bytes = rest;
        LogFile { name, bytes: own }
    };
    files.iter().map(one).collect()
}

/// Names the format by its title, since the page has no catalogue of formats.
fn titled(Import { format, executions }: Import) -> Read {
    let title = ALL.iter().find(|known| known.id == format).map_or(format, |known| known.title);
    Read { format: title.to_owned(), executions }
}
