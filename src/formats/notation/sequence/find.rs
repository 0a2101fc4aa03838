//! Locates the diagrams in a text, whether they stand alone or are embedded in Markdown, AsciiDoc or HTML.

use std::borrow::Cow;

use super::{Language, MAX_BYTES, first_word, is_among};

/// The headers of diagrams other than sequence diagrams. Some are ordinary words, so they count only on a
/// first line.
const OTHER_MERMAID: &str = "flowchart graph classDiagram stateDiagram stateDiagram-v2 erDiagram gantt pie journey gitGraph \
                             mindmap timeline quadrantChart requirementDiagram zenuml kanban C4Context C4Container C4Component \
                             C4Dynamic C4Deployment sankey-beta xychart-beta block-beta packet-beta architecture-beta";
const OTHER_PLANTUML: &str = "mindmap gantt wbs json yaml salt ditaa dot ebnf regex chen";

/// The words that may follow the diagram type in a Mermaid header, such as `LR` in `flowchart LR`. The types
/// are listed in `OTHER_MERMAID`.
const BEHIND_HEAD: &str = "TB TD BT LR RL title showData";

/// The keywords of the statements that have no colon and may follow `sequenceDiagram` on its line.
const BEHIND_SEQUENCE: &str = "autonumber participant actor create activate title accDescr box rect loop alt opt par par_over critical break";

/// Trimmed source lines, each with its line number.
pub(super) type Lines<'t> = Vec<(u32, &'t str)>;

/// A diagram that has been located but not parsed yet.
pub(super) struct LocatedDiagram<'t> {
    pub(super) language: Language,
    pub(super) line: u32,
    /// The first line that is needed to read the diagram on its own, such as that of its front matter.
    pub(super) start: u32,
    /// The last line of the diagram, including `@enduml`.
    pub(super) end: u32,
    /// The diagram's header line, if it is not a sequence diagram.
    pub(super) other_kind: Option<&'t str>,
    /// The last heading above the diagram.
    pub(super) heading: &'t str,
    /// The title from the diagram's front matter.
    pub(super) title: &'t str,
    /// The diagram's lines after its header.
    pub(super) lines: Lines<'t>,
    /// Whether the diagram is at the start of the text, or of a code fence that names its language.
    pub(super) is_first: bool,
    /// Whether the diagram began with `@start…`, and so is expected to end with `@end…`.
    pub(super) is_framed: bool,
}

impl<'t> LocatedDiagram<'t> {
    pub(super) fn new(language: Language, line: u32) -> Self {
        Self {
            language,
            line,
            start: line,
            end: line,
            other_kind: None,
            heading: "",
            title: "",
            lines: Vec::new(),
            is_first: false,
            is_framed: false,
        }
    }

    /// Returns the number of the diagram's first line, and its text, given the [`raw_lines`] of the input. If
    /// `needs_head`, a header takes the place of the line above it.
    pub(super) fn excerpt(&self, raw_lines: &[&str], needs_head: bool) -> (u32, String) {
        let lines = raw_lines.iter().take(self.end as usize).skip(self.start as usize - 1);
        // The excerpt is later divided by `str::lines`, which does not know a lone carriage return.
        let text: String =
            lines.flat_map(|line| line.strip_suffix('\r').map_or([line, ""], |it| [it, "\n"])).collect();
        match self.language {
            _ if !needs_head || self.start == 1 => (self.start, text),
            Language::Mermaid => (self.start - 1, format!("sequenceDiagram\n{text}")),
            Language::PlantUml => (self.start - 1, format!("@startuml\n{text}")),
        }
    }

    /// Starts a diagram if `line` is an explicit header, which may appear anywhere in the text.
    fn of_head(number: u32, line: &'t str) -> Option<Self> {
        let mut bare = line;
        while let Some((_, behind)) = bare.strip_prefix("%%{").and_then(|it| it.split_once("}%%")) {
            bare = behind.trim_start();
        }
        let (word, rest) = first_word(bare);
        if word.eq_ignore_ascii_case("sequenceDiagram") {
            // Prose and logs may start a line with the same word.
            let statement = rest.trim_start();
            let is_head = statement.is_empty()
                || statement.starts_with([';', '%', '#'])
                || statement.len() < rest.len()
                    && (statement.contains(':') || is_among(first_word(statement).0, BEHIND_SEQUENCE));
            return is_head
                .then(|| Self { lines: vec![(number, statement)], ..Self::new(Language::Mermaid, number) });
        }
        let word = line.split([' ', '\t', ';', '(', '{']).next()?;
        let kind = word.strip_prefix("@start").filter(|it| *it == "uml" || is_among(it, OTHER_PLANTUML))?;
        let other_kind = (kind != "uml").then_some(line);
        Some(Self { other_kind, is_framed: true, ..Self::new(Language::PlantUml, number) })
    }

    /// Recognises the start of a diagram that has no sequence diagram header. `line` is the first line of the
    /// text or of a code fence, and `fenced` is the language that the fence names. Without such a language,
    /// `line` must be another Mermaid header, such as `flowchart`.
    fn of_first(number: u32, line: &'t str, fenced: Option<Language>) -> Option<Self> {
        let mut words = line.split([' ', '\t', ';', ':']).filter(|word| !word.is_empty());
        let is_head = words.next().is_some_and(|word| OTHER_MERMAID.split(' ').any(|head| head == word))
            && words.next().is_none_or(|word| is_among(word, BEHIND_HEAD));
        let language = fenced.or(is_head.then_some(Language::Mermaid))?;
        let is_other =
            language == Language::Mermaid && !line.starts_with("participant ") && !line.contains("->>");
        let other_kind = is_other.then_some(line);
        Some(Self { other_kind, lines: vec![(number, line)], ..Self::new(language, number) })
    }

    /// Returns whether `line` is the first line after this diagram.
    fn ends_at(&self, line: &str) -> bool {
        let is_delimiter = ["....", "----"].contains(&line) && !self.is_framed;
        let is_tag = ["</div", "</pre", "{{<", "{%"].iter().any(|tag| line.starts_with(tag));
        line.starts_with("@end") && !line.contains("->") || is_delimiter || is_tag
    }
}

/// Returns the start of `text` that is searched for diagrams. It ends with a complete line, if it has one.
fn searched(text: &str) -> &str {
    let start = &text[..text.floor_char_boundary(MAX_BYTES)];
    &start[..start.rfind(['\n', '\r']).filter(|_| start.len() < text.len()).unwrap_or(start.len())]
}

/// Returns whether the PlantUML line after `line` is inside a multi-line note or legend, given whether `line` is.
fn continues_in_note(line: &str, is_in_note: bool) -> bool {
    let (word, rest) = first_word(line);
    if is_in_note {
        !is_among(&line.replace(' ', ""), "endnote endhnote endrnote endlegend")
    } else {
        let is_legend = is_among(word, "legend")
            && rest.split_whitespace().all(|it| is_among(it, "left right center top bottom"));
        let is_message = rest.trim_start().starts_with('-') || rest.contains("<-");
        is_legend || is_among(word, "note hnote rnote") && !rest.contains(':') && !is_message
    }
}

/// Returns the numbered lines of `text`, with whitespace and leading `>` quotation markers removed.
pub(super) fn lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    (1..).zip(raw_lines(searched(text)).map(|line| unindented(line).trim_end()))
}

/// Returns the unchanged lines of `text` with their terminators, which are LF, CR LF or CR.
pub(super) fn raw_lines(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let end = match text.find(['\n', '\r']) {
            Some(at) if text[at..].starts_with("\r\n") => at + 2,
            Some(at) => at + 1,
            None => text.len(),
        };
        let line;
        (line, text) = text.split_at(end);
        (!line.is_empty()).then_some(line)
    })
}

fn unindented(line: &str) -> &str {
    line.trim_start_matches(|it: char| it.is_whitespace() || it == '>' || it == '\u{feff}')
}

/// Replaces no-break and other Unicode spaces with plain ones, and removes spaces without width. Text that is
/// copied from a web page or a word processor often has them.
pub(super) fn with_plain_spaces(text: &str) -> Cow<'_, str> {
    let is_invisible = |it: char| matches!(it, '\u{200b}' | '\u{2060}' | '\u{feff}');
    let is_space = |it: char| !it.is_ascii() && it.is_whitespace();
    if !searched(text).contains(|it| is_invisible(it) || is_space(it)) {
        return Cow::Borrowed(text);
    }
    text.chars().filter(|it| !is_invisible(*it)).map(|it| if is_space(it) { ' ' } else { it }).collect()
}

/// Recognises a code fence and its diagram language. Returns `None` if `line` is not a fence, and
/// `Some(None)` if the fence names neither Mermaid nor PlantUML.
fn fence(line: &str) -> Option<Option<Language>> {
    let signs = ["```", "~~~", ":::", "[plantuml", "[mermaid", "<div class", "<pre class"];
    let names = [("mermaid", Language::Mermaid), ("Mermaid", Language::Mermaid), ("uml", Language::PlantUml)];
    let named = || names.iter().find(|(name, _)| line.contains(name)).map(|(_, language)| *language);
    signs.iter().any(|sign| line.starts_with(sign)).then(named)
}

/// Locates all diagrams in `text`, including those that are not sequence diagrams.
pub(super) fn all(text: &str) -> Vec<LocatedDiagram<'_>> {
    let (mut all, mut is_open) = (Vec::<LocatedDiagram<'_>>::new(), false);
    let (mut fenced, mut is_first, mut heading, mut title) = (None, true, "", "");
    // The terminator of the front matter or directive that is being skipped.
    let mut until = None;
    // The indentation of the front matter's keys. Deeper ones, such as those under `config`, are not its own.
    let mut key_margin = None;
    let (mut is_in_note, mut last_fence) = (false, 0);
    for ((number, line), raw) in lines(text).zip(raw_lines(text)).filter(|((_, line), _)| !line.is_empty()) {
        // The text of a note may contain a code fence or another diagram's header.
        let framed = all.last_mut().filter(|it| is_open && it.is_framed && !line.starts_with("@end"));
        is_in_note = framed.is_some() && continues_in_note(line, is_in_note);
        if let Some(open) = framed.filter(|_| is_in_note) {
            open.lines.push((number, line));
            open.end = number;
            continue;
        }
        let mut found = LocatedDiagram::of_head(number, line);
        let has_head = found.is_some();
        if let Some(language) = fence(line) {
            is_first = language.is_some() || is_first && all.is_empty();
            (fenced, is_open, title, until) = (language, false, "", None);
            last_fence = number;
        } else if found.is_some() {
            until = None;
            // A comment or directive above `@startuml` is not a separate diagram.
            let is_above =
                |it: &mut LocatedDiagram<'_>| is_open && it.language == Language::PlantUml && !it.is_framed;
            is_first |= all.pop_if(is_above).is_some();
        } else if let Some(open) = all.last_mut().filter(|_| is_open) {
            is_open = !open.ends_at(line);
            open.lines.extend(is_open.then_some((number, line)));
            if is_open || line.starts_with("@end") {
                open.end = number;
            }
        } else if let Some(end) = until {
            let margin = raw.len() - unindented(raw).len();
            if !line.starts_with('#') && margin <= *key_margin.get_or_insert(margin) {
                title = line.strip_prefix("title:").unwrap_or(title);
            }
            until = until.filter(|_| !line.ends_with(end));
        } else if line == "---" && is_first {
            (until, key_margin) = (Some("---"), None);
        } else if line.starts_with("%%{") && !line.ends_with("}%%") {
            until = Some("}%%");
        } else if line.starts_with('#') {
            heading = if line.starts_with("# view:") { heading } else { line.trim_matches(['#', ' ']) };
        } else if is_first && !line.starts_with(['%', '\'']) && !["....", "----"].contains(&line) {
            found = LocatedDiagram::of_first(number, line, fenced);
            is_first = found.is_some();
        }
        if let Some(found) = found {
            // Without a header, only the code fence says that this is a diagram.
            let start = if is_first { last_fence + u32::from(has_head || last_fence == 0) } else { number };
            all.push(LocatedDiagram { start, heading, title, is_first, ..found });
            (is_open, is_first, title) = (true, false, "");
        }
    }
    // A log may merely mention a diagram header.
    all.retain(|found| found.is_first || found.lines.iter().any(|(_, line)| has_arrow(line)));
    all
}

fn has_arrow(line: &str) -> bool {
    ["->", "<-", "-)", "-x"].iter().any(|sign| line.contains(sign))
}

/// Locates the first sequence diagram in a text that is longer than the part that [`all`] searches.
pub(super) fn unread(text: &str) -> Option<LocatedDiagram<'_>> {
    /// The number of lines after a header in which a message is expected.
    const MAX_PREAMBLE: u32 = 200;
    if text.len() <= MAX_BYTES {
        return None;
    }
    let mut head = None;
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        let is_plantuml = fence(line) == Some(Some(Language::PlantUml));
        let fenced = is_plantuml.then(|| LocatedDiagram::new(Language::PlantUml, number));
        head = LocatedDiagram::of_head(number, line).or(fenced).or(head);
        head = head.filter(|it| it.other_kind.is_none() && number - it.line <= MAX_PREAMBLE);
        if head.is_some() && has_arrow(line) {
            return head;
        }
    }
    None
}
