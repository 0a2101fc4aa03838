//! Translates Mermaid and PlantUML sequence diagrams into the figure notation.
//!
//! | Module | Purpose |
//! |---|---|
//! | `find` | locates the diagrams in a text |
//! | `mermaid`, `plantuml` | parse lines into statements |
//! | `label` | strips markup from labels |
//! | `run` | turns statements into the source of one run, with notes on what it omits |
//!
//! [`super::read`] does not call this module, so the page loads it only with Draw.

mod find;
mod label;
mod mermaid;
mod plantuml;
mod run;

use self::find::{Lines, LocatedDiagram};
use super::source::Document;
use super::{Figure, MAX_LINES, MAX_MISTAKES, Mistake, lay};

/// The number of bytes at the start of a text that are searched for diagrams.
pub const MAX_BYTES: usize = 1 << 20;

/// Keywords that, at the start of a line, suggest a sequence diagram in a text that has no diagram header.
const KEYWORDS: &str = "participant actor database note activate autonumber skinparam loop alt opt par";

/// The language in which a sequence diagram is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    /// Mermaid.
    Mermaid,
    /// PlantUML.
    PlantUml,
}

impl Language {
    /// Returns the language's display name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Mermaid => "Mermaid",
            Self::PlantUml => "PlantUML",
        }
    }
}

/// A sequence diagram that was found in a text, with its translation into the figure notation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagram {
    /// The language in which the diagram is written.
    pub language: Language,
    /// The number of the line on which the diagram begins.
    pub line: u32,
    /// The diagram's title, or else the heading above it. May be empty.
    pub name: String,
    /// Notes for the user on what the translation omits and how it interprets the rest.
    pub remarks: Vec<String>,
    /// The lines of the translated source, each with its line number in the original text, or the translation
    /// errors.
    source: Result<Vec<(u32, String)>, Vec<Mistake>>,
}

impl Diagram {
    /// Returns the translated figure as an editable document.
    ///
    /// # Errors
    /// Returns the errors, with line numbers that refer to the original text.
    pub fn document(&self) -> Result<Document, Vec<Mistake>> {
        self.read_with(Document::read)
    }

    /// Returns the translated figure. Its events carry the line numbers of the original text.
    ///
    /// # Errors
    /// Returns the errors, with line numbers that refer to the original text.
    pub fn figure(&self) -> Result<Figure, Vec<Mistake>> {
        let mut script = self.read_with(super::parse)?;
        script.actions.iter_mut().for_each(|action| action.line = self.line_in_text(action.line));
        Ok(lay::lay(&script).map_err(|mistake| vec![mistake])?.0)
    }

    fn read_with<T>(&self, read: fn(&str) -> Result<T, Vec<Mistake>>) -> Result<T, Vec<Mistake>> {
        let lines = self.source.as_ref().map_err(Vec::clone)?;
        let source: String = lines.iter().flat_map(|(_, line)| [line.as_str(), "\n"]).collect();
        let placed = |it: Mistake| Mistake { line: self.line_in_text(it.line), column: 1, ..it };
        read(&source).map_err(|mistakes| mistakes.into_iter().map(placed).collect())
    }

    /// Maps a line number of the translated source to the corresponding line of the original text.
    pub fn line_in_text(&self, line: u32) -> u32 {
        let lines = self.source.as_deref().unwrap_or_default();
        lines.get((line as usize).wrapping_sub(1)).map_or(self.line, |(line, _)| *line)
    }

    fn new(found: &LocatedDiagram<'_>, source: Result<Vec<(u32, String)>, Vec<Mistake>>) -> Self {
        let LocatedDiagram { language, line, heading, .. } = *found;
        Self { language, line, name: label::plain(heading), remarks: Vec::new(), source }
    }
}

/// A statement of a Mermaid or PlantUML diagram. Participants are identified by their ids.
enum Statement {
    Title(String),
    /// A participant's id, its display name if that differs, and its sort order among the lanes.
    Participant(String, Option<String>, i32),
    Arrow(Arrow),
    Note(Vec<String>, String),
    /// The opening line of a block, such as `alt` or `loop`.
    Open(Block, String),
    /// The line that starts the current block's next branch, such as `else`.
    Branch(String),
    End,
    /// A feature that figures cannot show. Holds its name, such as `numbering`, for telling the user what was
    /// omitted.
    LeftOut(&'static str),
}

/// A message in a sequence diagram. It has no sender if it comes from outside, and no receiver if it leaves
/// the diagram.
#[derive(Clone, Default)]
struct Arrow {
    from: Option<String>,
    to: Vec<String>,
    label: String,
    is_lost: bool,
    /// Whether the message is simultaneous with the previous statement.
    is_parallel: bool,
}

impl Arrow {
    /// Returns this arrow with its sender and receiver swapped.
    fn reversed(&self) -> Self {
        Self { from: self.to.first().cloned(), to: Vec::from_iter(self.from.clone()), ..self.clone() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Block {
    /// An `alt` or `opt` block.
    Choice,
    Loop,
    Parallel,
    Break,
    /// A block, such as `group` or `critical`, that does not affect the order of its messages.
    Frame,
}

const ACTIVATION: Statement = Statement::LeftOut("activation");
const LIFE: Statement = Statement::LeftOut("creation and destruction");
const NUMBERS: Statement = Statement::LeftOut("numbering");
const STYLE: Statement = Statement::LeftOut("styling");

/// A diagram's statements with their line numbers, and the errors for lines that did not parse.
#[derive(Default)]
struct Parsed {
    statements: Vec<(u32, Statement)>,
    mistakes: Vec<Mistake>,
}

impl Parsed {
    fn add(&mut self, line: u32, statements: Vec<Statement>) {
        self.statements.extend(statements.into_iter().map(|statement| (line, statement)));
    }

    fn refuse(&mut self, line: u32, says: String) {
        if self.mistakes.len() < MAX_MISTAKES {
            self.mistakes.push(mistake(line, says));
        }
    }

    /// Consumes lines up to the one that closes a multi-line construct, and returns the enclosed lines joined
    /// by spaces. Records an error if it is never closed.
    fn enclosed<'t>(
        &mut self,
        (line, opening): (u32, &str),
        lines: &mut dyn Iterator<Item = (u32, &'t str)>,
        (closing, is_closing): (&str, &mut dyn FnMut(&str) -> bool),
    ) -> String {
        let mut inside = Vec::<&'t str>::new();
        for (_, text) in lines {
            if is_closing(text) {
                return inside.join(" ");
            }
            inside.push(text);
        }
        self.mistakes.push(unclosed(line, opening, closing));
        String::new()
    }
}

fn mistake(line: u32, says: String) -> Mistake {
    Mistake { line, column: 1, says }
}

fn unclosed(line: u32, opening: &str, closing: &str) -> Mistake {
    mistake(line, format!("{} is not closed; add `{closing}` below it", label::quoted(opening)))
}

/// Returns whether `word` is in the space-separated `list`, ignoring case.
fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

/// Splits `line` after its first word.
fn first_word(line: &str) -> (&str, &str) {
    line.split_at(line.find(|it: char| !it.is_alphanumeric() && it != '_').unwrap_or(line.len()))
}

/// Returns whether `text` contains a diagram of any kind with a header, such as `sequenceDiagram`. This uses
/// neither language's parser.
pub fn has_head(text: &str) -> bool {
    !find::all(text).is_empty()
}

/// Returns the language of the first diagram in `text`, for use by the log importers. Mermaid's arrows are
/// recognised even without a header.
pub fn language(text: &str) -> Option<Language> {
    let found = find::all(text).into_iter().next().or_else(|| headless(text, "->>"))?;
    Some(found.language)
}

/// Finds and translates the sequence diagrams in `text`, which may be Markdown.
///
/// Returns nothing if `text` is already a valid figure. If it contains only other kinds of diagram, returns
/// the first of them with an error.
pub fn read(text: &str) -> Vec<Diagram> {
    let mut all = find::all(text);
    if all.is_empty() {
        all.extend(headless(text, " ++"));
    }
    let Some(first) = all.first() else { return Vec::new() };
    // The notation ignores `@startuml`, so the text may be a valid figure, unless PlantUML's `b--` has become
    // a lane.
    let unfenced = Vec::from_iter(text.lines().map(|line| if line.starts_with("```") { "" } else { line }));
    let figure = super::read(&unfenced.join("\n"));
    if figure.is_ok_and(|figure| !figure.trace.names().iter().any(|name| name.ends_with("--"))) {
        let source = (1..).zip(unfenced.iter().map(|line| (*line).to_owned())).collect();
        let is_fenced = !text.lines().eq(unfenced);
        return Vec::from_iter(is_fenced.then(|| Diagram::new(first, Ok(source))));
    }
    let (mut diagrams, mut refusal) = (Vec::new(), None);
    for found in &all {
        match translated(found) {
            Ok(diagram) => diagrams.push(diagram),
            Err(other) => refusal = refusal.or(Some(Diagram::new(found, Err(vec![other])))),
        }
    }
    if diagrams.is_empty() { Vec::from_iter(refusal) } else { diagrams }
}

/// Tries to read all of `text` as a sequence diagram that lacks a header. Some line must start with a diagram
/// keyword or contain the string `sign`. The lines must then all parse as Mermaid, or all as PlantUML.
fn headless<'t>(text: &'t str, sign: &str) -> Option<LocatedDiagram<'t>> {
    let lines = find::lines(text).filter(|(_, line)| !line.starts_with(['#', '`']));
    let lines: Lines<'t> = lines.take(MAX_LINES + 1).collect();
    let has_sign = |(_, line): &(u32, &str)| {
        line.contains(sign) || line.split_once(' ').is_some_and(|(word, _)| is_among(word, KEYWORDS))
    };
    if lines.len() > MAX_LINES || !lines.iter().any(has_sign) {
        return None;
    }
    let is_whole = |language: &Language| {
        let Parsed { statements, mistakes } = parse(*language, &lines);
        mistakes.is_empty() && statements.iter().any(|(_, it)| matches!(it, Statement::Arrow(_)))
    };
    let mut languages = [Language::PlantUml, Language::Mermaid];
    languages.rotate_left(usize::from(lines.iter().any(|(_, line)| line.contains("->>"))));
    let language = languages.into_iter().find(is_whole)?;
    Some(LocatedDiagram { lines, ..LocatedDiagram::new(language, 1) })
}

fn parse(language: Language, lines: &[(u32, &str)]) -> Parsed {
    match language {
        Language::Mermaid => mermaid::parse(lines),
        Language::PlantUml => plantuml::parse(lines),
    }
}

/// Translates a sequence diagram, or returns an error if `found` is another kind of diagram.
fn translated(found: &LocatedDiagram<'_>) -> Result<Diagram, Mistake> {
    let language = found.language;
    let refusal = |(line, text): (u32, &str)| {
        let (text, language) = (label::quoted(text), language.name());
        let says = "only sequence diagrams are drawn, since only they give the order of messages";
        mistake(line, format!("{text} belongs to another kind of {language} diagram; {says}"))
    };
    if let Some(head) = found.other_kind {
        return Err(refusal((found.line, head)));
    }
    if let Some((line, _)) = found.lines.get(MAX_LINES) {
        let says = format!("there are more than {MAX_LINES} lines; split it into two diagrams");
        return Ok(Diagram::new(found, Err(vec![mistake(*line, says)])));
    }
    let Parsed { statements, mistakes } = parse(language, &found.lines);
    let is_refused = |line: u32| mistakes.iter().any(|it| it.line == line);
    let is_other = |(line, text): &&(u32, &str)| is_refused(*line) && plantuml::is_of_other_kind(text);
    if let Some(other) = found.lines.iter().find(is_other).filter(|_| language == Language::PlantUml) {
        return Err(refusal(*other));
    }
    let diagram = Diagram::new(found, Err(mistakes.clone()));
    Ok(if mistakes.is_empty() { run::translate(diagram, found.title, statements) } else { diagram })
}
