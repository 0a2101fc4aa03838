//! Reads and writes the cells of a CSV file.

use csv::{QuoteStyle, ReaderBuilder, WriterBuilder};

/// A line that is appended to the input. It ends up inside a cell if a quote is not closed, which the CSV
/// reader would otherwise accept.
const SENTINEL: &str = "\u{4}";

/// A row of a CSV file.
#[derive(Clone, Debug)]
pub(super) struct Record {
    /// The line on which the row starts, counting from 1.
    pub(super) line: usize,
    pub(super) cells: Vec<String>,
}

/// Splits `text` into rows, and omits the blank ones. If a quote is not closed, also returns the line of its row.
pub(super) fn read(text: &str, separator: u8) -> (Vec<Record>, Option<usize>) {
    let text = [&text.replace("\r\n", "\n").replace('\r', "\n"), "\n", SENTINEL].concat();
    let mut reader = ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(separator)
        .from_reader(text.as_bytes());
    let mut records = Vec::new();
    // Reading rows of any length from a string cannot fail.
    for record in reader.records().flatten() {
        // The reader reports the position before the empty lines that it skips.
        let line = record.position().map_or(0, |start| {
            let skipped = text.bytes().skip(start.byte() as usize).take_while(|byte| *byte == b'\n');
            start.line() as usize + skipped.count()
        });
        if record.iter().any(|cell| !cell.trim().is_empty()) {
            records.push(Record { line, cells: record.iter().map(str::to_owned).collect() });
        }
    }
    let unclosed = records.pop().filter(|last| last.cells != [SENTINEL]).map(|last| last.line);
    (records, unclosed)
}

/// Formats a comma-separated line, without its line break.
pub(super) fn write(cells: &[&str], quotes: QuoteStyle) -> String {
    let mut writer = WriterBuilder::new().quote_style(quotes).buffer_capacity(256).from_writer(Vec::new());
    // Writing text to memory cannot fail.
    let _ = writer.write_record(cells);
    let mut line = String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default();
    line.pop();
    line
}
