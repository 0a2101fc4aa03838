//! The binary requests and replies between the page and the worker that parses files.
//!
//! The worker has its own memory, so a file that is slow to parse or exhausts memory cannot harm the page.
//! The page needs no parsers; it only decodes the result. Must not depend on how the bytes are transported.

use lightcone_engine::base::reserve_heap;
use lightcone_engine::sim::Trace;
use serde::{Deserialize, Serialize};

use crate::notation::{Figure, Mistake};
use crate::{BadLog, Execution, Options, Remarks};

/// A request that tells the worker what to parse.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ask {
    /// Parse a log whose files are concatenated. Holds the options, and each file's name and length in bytes.
    Log(Box<Options>, Vec<(String, usize)>),
    /// Parse source text in the figure notation.
    Figure,
    /// Parse any text that Draw accepts, other than a sequence diagram. For a log, the first execution's events
    /// are placed on the columns of a figure.
    Drawing,
}

/// A successfully parsed log.
#[derive(Clone, Debug)]
pub struct Read {
    /// The display name of the log's format.
    pub format: String,
    /// The log's executions. There is at least one, and each has events.
    pub executions: Vec<Execution>,
}

/// The worker's reply: the parsed input, or an error.
#[derive(Clone, Debug)]
pub enum Answer {
    /// The parsed log, or an error message.
    Log(Result<Read, String>),
    /// The parsed figure, or the errors in its source.
    Figure(Result<Box<Figure>, Vec<Mistake>>),
}

#[derive(Serialize, Deserialize)]
enum Head {
    Log { format: String, executions: Vec<ExecutionHead> },
    BadLog(String),
    Figure { title: String },
    Mistakes(Vec<Mistake>),
}

/// The metadata of an execution. Its trace is encoded separately, after the header.
#[derive(Serialize, Deserialize)]
struct ExecutionHead {
    name: String,
    remarks: Remarks,
}

/// Encodes a request for the worker.
pub fn ask(ask: &Ask) -> Vec<u8> {
    // Writing to memory cannot fail.
    postcard::to_vec(ask).unwrap_or_default()
}

/// Decodes the worker's reply, or returns `None` if the bytes are invalid.
pub fn unpack(bytes: &[u8]) -> Option<Answer> {
    reserve_heap(bytes.len().saturating_mul(2));
    let (head, mut rest) = postcard::take_from_bytes(bytes).ok()?;
    let answer = match head {
        Head::BadLog(why) => Answer::Log(Err(why)),
        Head::Mistakes(mistakes) => Answer::Figure(Err(mistakes)),
        Head::Figure { title } => {
            Answer::Figure(Ok(Box::new(Figure { title, trace: Trace::unpack(&mut rest)? })))
        }
        Head::Log { format, executions } => {
            let whole = |head: ExecutionHead| {
                let ExecutionHead { name, remarks } = head;
                Some(Execution { name, trace: Trace::unpack(&mut rest)?, remarks })
            };
            let executions = executions.into_iter().map(whole).collect::<Option<Vec<_>>>()?;
            Answer::Log(Ok(Read { format, executions }))
        }
    };
    Some(answer)
}

/// Encodes the reply to [`Ask::Log`].
pub fn pack_log(read: Result<Read, BadLog>) -> Vec<u8> {
    let Read { format, executions } = match read {
        Ok(import) => import,
        Err(bad) => return pack(&Head::BadLog(bad.0), &[]),
    };
    let (mut heads, mut traces) = (Vec::new(), Vec::new());
    for execution in executions {
        let Execution { name, trace, remarks } = execution;
        heads.push(ExecutionHead { name, remarks });
        traces.push(trace);
    }
    pack(&Head::Log { format, executions: heads }, &traces)
}

/// Encodes the reply to [`Ask::Figure`].
pub fn pack_figure(read: Result<Figure, Vec<Mistake>>) -> Vec<u8> {
    match read {
        Ok(Figure { title, trace }) => pack(&Head::Figure { title }, &[trace]),
        Err(mistakes) => pack(&Head::Mistakes(mistakes), &[]),
    }
}

fn pack(head: &Head, traces: &[Trace]) -> Vec<u8> {
    let mut bytes = postcard::to_vec(head).unwrap_or_default();
    bytes.reserve(traces.iter().map(Trace::memory).sum());
    traces.iter().for_each(|trace| trace.pack(&mut bytes));
    bytes
}
