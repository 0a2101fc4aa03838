//! Parses the lines of a history in textbook notation, such as `P1: W(x)1 R(y)0`. A line is either a process
//! with its operations or a caption. Shared by the importer and the practice problems.

/// The name of the format in menus.
pub const TITLE: &str = "History from a textbook";

/// Characters ignored between operations: punctuation, table borders, and timelines with their arrows.
const FILLERS: &str = ",;.|-_–—─…·=>→⟶*`";

/// Separators accepted between the closing parenthesis and the value, as in `R(x) -> 1`.
const BEFORE_VALUE: [&str; 9] = ["-->", "->", "=>", "→", "<-", "←", ":=", "=", ":"];

/// Separators accepted between a key and its value inside the parentheses, as in `W(x, 1)`.
const AFTER_KEY: [char; 3] = [',', '=', '←'];

/// Words that mark a line as a title or caption when they start it, even if the line has a colon.
const HEADINGS: [&str; 9] =
    ["title", "caption", "figure", "fig", "exercise", "example", "history", "question", "problem"];

/// A read or write operation in a history.
#[derive(Clone, Copy)]
pub struct Operation<'t> {
    /// Whether the operation is a write.
    pub is_write: bool,
    /// The subscript of the operation, such as the 2 in `W2(x)1`. May be empty.
    pub index: &'t str,
    /// The name of the register that is read or written.
    pub key: &'t str,
    /// The value written or read.
    pub value: &'t str,
    /// Whether the value is inside the parentheses, as in `W(x, 1)` rather than `W(x)1`. An enclosed value
    /// cannot be confused with the dashes of a timeline drawn around the operation.
    pub is_enclosed: bool,
}

/// Returns whether a value, such as `nil` or `⊥`, denotes a key that has never been written.
pub fn is_nothing(value: &str) -> bool {
    ["nil", "null", "none", "⊥", "∅"].iter().any(|word| word.eq_ignore_ascii_case(value))
}

/// Returns whether a character is ignored between operations.
pub fn is_filler(sign: char) -> bool {
    sign.is_whitespace() || FILLERS.contains(sign)
}

fn is_letter(sign: char) -> bool {
    sign.is_alphanumeric() || "'⊥∅".contains(sign)
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|sign| is_letter(sign) || "_-.".contains(sign))
}

/// Splits a leading value or name from `text`. A dash, dot or underscore is included only if a letter or
/// digit follows, as in `-1` and `1.5`.
fn split_word(text: &str) -> (&str, &str) {
    let is_inside = |&(at, sign): &(usize, char)| {
        let behind = &text[at + sign.len_utf8()..];
        let is_joint = || match (at, sign) {
            (0, '-') => behind.starts_with(|it: char| it.is_ascii_digit() || it == '.'),
            _ => behind.starts_with(is_letter) && operation_start(behind).is_none(),
        };
        is_letter(sign) || "_-.".contains(sign) && is_joint()
    };
    text.split_at(text.char_indices().find(|it| !is_inside(it)).map_or(text.len(), |(at, _)| at))
}

/// Splits a line into the process name and the text of its operations. Returns `None` for other lines.
pub fn process(line: &str) -> Option<(&str, &str)> {
    // The lines may be numbered.
    let numbered = line
        .split_once(['.', ')'])
        .filter(|(number, rest)| number.parse::<u32>().is_ok() && rest.starts_with(char::is_whitespace));
    let line = numbered.map_or(line, |(_, rest)| rest);
    let with_colon = line.split_once(':').and_then(|(name, rest)| {
        let (name, rest) = (name.trim_matches(is_filler), rest.trim_start_matches(is_filler));
        let is_name = !name.is_empty() && name.split_whitespace().all(is_word);
        (is_name && (rest.is_empty() || operation_start(rest).is_some())).then_some((name, rest))
    });
    with_colon.or_else(|| {
        let (name, rest) = split_word(line.trim_start_matches(is_filler));
        let rest = rest.trim_start_matches(is_filler);
        // Without a colon, only names such as `A` and `P1` are certain. `t1` and `1` number the rows of a
        // table.
        let stem = name.trim_end_matches(char::is_numeric);
        let is_name = stem.starts_with(char::is_alphabetic)
            && !["t", "time", "step"].contains(&stem)
            && (stem.len() < name.len() || name.chars().count() == 1 || line.contains('|'));
        (is_name && operation_start(rest).is_some()).then_some((name, rest))
    })
}

fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase)
}

/// Returns whether `text` starts like a heading, such as `Exercise 4`.
pub fn is_heading(text: &str) -> bool {
    words(text).next().is_some_and(|word| HEADINGS.contains(&word.as_str()))
}

/// Returns whether a line is only a caption, which the parser can skip. A caption mentions no read or write
/// (in any notation), initial value, message or process.
pub fn is_caption(line: &str) -> bool {
    let matters = |word: String| {
        let stem = word.trim_end_matches(char::is_numeric);
        let is_numbered = stem.len() < word.len() && (1..=2).contains(&stem.len());
        let verbs = ["init", "start", "read", "writ", "wrot", "send", "sent", "rec"];
        is_numbered || ["r", "w"].contains(&stem) || verbs.iter().any(|verb| word.starts_with(verb))
    };
    // The header of a table with one column per process.
    let is_timetable = words(line).next().is_some_and(|word| ["t", "time", "step"].contains(&word.as_str()))
        && words(line).nth(1).is_some();
    let has_label = line.trim_end_matches(':').contains(':');
    let has_call = line.split('(').rev().skip(1).any(|before| before.ends_with(char::is_alphabetic));
    let is_labelled = has_label && !is_heading(line);
    !(line.contains(['=', '{', '[']) || is_labelled || has_call || is_timetable || words(line).any(matters))
}

/// Returns whether a line contains a read or write operation.
pub fn has_operation(line: &str) -> bool {
    let starts =
        line.match_indices(|sign: char| is_filler(sign) || sign == ':').map(|(at, sign)| at + sign.len());
    std::iter::once(0)
        .chain(starts.filter(|&at| !line[..at].ends_with('.')))
        .any(|at| operation_start(&line[at..]).is_some() && !line.ends_with(';'))
}

/// Parses the start of an operation, such as `W(`, `r2(` or `write (`. Returns whether it is a write, its
/// subscript, and the remaining text.
fn operation_start(text: &str) -> Option<(bool, &str, &str)> {
    let rest = text.trim_start_matches(|sign: char| sign.is_ascii_alphabetic());
    let is_write = match text[..text.len() - rest.len()].to_ascii_lowercase().as_str() {
        "read" | "get" | "r" => false,
        "write" | "put" | "w" | "set" => true,
        _ => return None,
    };
    let behind = rest.trim_start_matches(|sign: char| sign.is_numeric() || sign == '_');
    let (index, inside) = (&rest[..rest.len() - behind.len()], behind.trim_start().strip_prefix('(')?);
    Some((is_write, index, inside))
}

/// Parses the operation at the start of `text` and advances past it.
pub fn operation<'t>(text: &mut &'t str) -> Option<Operation<'t>> {
    let (is_write, index, rest) = operation_start(text)?;
    let (inside, behind) = rest.split_once(')')?;
    let (key, value, rest) = match inside.split_once(AFTER_KEY) {
        Some((key, value)) => (key.trim_end_matches(':'), value.trim(), behind),
        None => {
            let behind = behind.trim_start();
            let behind = BEFORE_VALUE.iter().find_map(|sign| behind.strip_prefix(sign)).unwrap_or(behind);
            let (value, rest) = split_word(behind.trim_start());
            (inside, value, rest)
        }
    };
    let (key, rest) = (key.trim(), rest.trim_start_matches(is_filler));
    let is_value = value.contains(is_letter) && split_word(value).1.is_empty();
    // In `W(x) R(x)1`, the `R` is not a value.
    (is_word(key) && is_value && !rest.starts_with('(')).then(|| {
        *text = rest;
        Operation { is_write, index, key, value, is_enclosed: inside.contains(AFTER_KEY) }
    })
}

/// Parses and consumes the start and end times after an operation, as in `from 0 to 3`.
pub fn take_span(text: &mut &str) -> Option<(u32, u32)> {
    let (start, rest) = text.strip_prefix("from")?.split_once("to")?;
    let behind = rest.trim_start().trim_start_matches(|sign: char| sign.is_ascii_digit());
    let (start, end): (u32, u32) =
        (start.trim().parse().ok()?, rest.strip_suffix(behind)?.trim().parse().ok()?);
    *text = behind.trim_start_matches(is_filler);
    (start < end && !text.starts_with(char::is_numeric)).then_some((start, end))
}

/// Extracts a read/write history such as `P1: W(x)1` from text that was entered as a figure's source. Returns
/// `None` unless most lines are in that notation. Comments and directives such as `title` become empty lines.
pub fn in_source(source: &str) -> Option<String> {
    let is_of_figure = |line: &str| {
        let word = line.split_whitespace().next().unwrap_or_default();
        ["lanes", "pinned", "wait", "title"].contains(&word) || word.starts_with('#')
    };
    let lines = Vec::from_iter(source.lines().map(|line| if is_of_figure(line) { "" } else { line }));
    let is_process = |line: &&&str| process(line).is_some_and(|(_, mut rest)| operation(&mut rest).is_some());
    let others = lines.iter().filter(|line| !is_process(line) && !is_caption(line)).count();
    (lines.iter().filter(is_process).count() > others).then(|| lines.join("\n"))
}
