//! Reads and writes the cells of a CSV file.

/// A row of a CSV file.
#[derive(Clone, Debug)]
pub(super) struct Record {
    /// The line on which the row starts, counting from 1.
    pub(super) line: usize,
    pub(super) cells: Vec<String>,
}

/// Splits `text` into rows, and omits the blank ones. If a quote is not closed, also returns the line of its row.
pub(super) fn read(text: &str, separator: char) -> (Vec<Record>, Option<usize>) {
    let mut records = Vec::new();
    let mut record = Record { line: 1, cells: Vec::new() };
    let mut cell = String::new();
    let mut line = 1;
    let mut is_quoted = false;
    let mut signs = text.chars().chain(['\n']).peekable();
    while let Some(sign) = signs.next() {
        line += usize::from(sign == '\n');
        match sign {
            '"' if is_quoted && signs.next_if_eq(&'"').is_some() => cell.push('"'),
            '"' if is_quoted => is_quoted = false,
            '"' if cell.trim().is_empty() => {
                cell.clear();
                is_quoted = true;
            }
            _ if is_quoted || sign != separator && sign != '\n' => cell.push(sign),
            _ => record.cells.push(std::mem::take(&mut cell)),
        }
        if sign == '\n' && !is_quoted {
            let finished = std::mem::replace(&mut record, Record { line, cells: Vec::new() });
            records.extend(finished.cells.iter().any(|cell| !cell.trim().is_empty()).then_some(finished));
        }
    }
    (records, is_quoted.then_some(record.line))
}

/// Formats a comma-separated line. Unlike in Lightcone's own CSV files, the text of a cell never changes.
pub(super) fn write(cells: &[String]) -> String {
    let quoted = |cell: &str| match cell.contains([',', ';', '"', '\n']) {
        true => ["\"", &cell.replace('"', "\"\""), "\""].concat(),
        false => cell.to_owned(),
    };
    Vec::from_iter(cells.iter().map(String::as_str).map(quoted)).join(",") + "\n"
}
