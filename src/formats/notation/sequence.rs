//! Translates sequence diagrams of Mermaid and PlantUML into the figure notation.
//!
//! | module | job |
//! |---|---|
//! | `find` | where a text has diagrams |
//! | `mermaid`, `plantuml` | from lines to statements |
//! | `label` | text without markup |
//! | `run` | from statements to one run, its source, and remarks on what it omits |
//!
//! [`super::read`] does not call this module, so that a page loads it only with Draw.

mod find;
mod label;
mod mermaid;
mod plantuml;
mod run;

use self::find::{Found, Lines};
use super::source::Document;
use super::{Figure, MAX_LINES, MAX_MISTAKES, Mistake, lay};

/// Diagrams are looked for in this many bytes at the start of a text.
pub const MAX_BYTES: usize = 1 << 20;

/// A text without a head is a diagram only if a line begins with one of these.
const KEYWORDS: &str = "participant actor database note activate autonumber skinparam loop alt opt par";

/// The language of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    /// Mermaid.
    Mermaid,
    /// PlantUML.
    PlantUml,
}

impl Language {
    /// Its name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Mermaid => "Mermaid",
            Self::PlantUml => "PlantUML",
        }
    }
}

/// A diagram of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagram {
    /// Its language.
    pub language: Language,
    /// The line on which it begins.
    pub line: u32,
    /// Its title, or else the heading above it; may be empty.
    pub name: String,
    /// Sentences on what is left out, and on how the rest is read.
    pub remarks: Vec<String>,
    /// The lines of the figure's source, each with the line of the text that it comes from.
    source: Result<Vec<(u32, String)>, Vec<Mistake>>,
}

impl Diagram {
    /// The figure's source, to be edited.
    ///
    /// # Errors
    /// The mistakes, by the lines of the text.
    pub fn document(&self) -> Result<Document, Vec<Mistake>> {
        self.read_with(Document::read)
    }

    /// The figure, whose events have the lines of the text.
    ///
    /// # Errors
    /// The same mistakes.
    pub fn figure(&self) -> Result<Figure, Vec<Mistake>> {
        let mut script = self.read_with(super::parse)?;
        script.deeds.iter_mut().for_each(|deed| deed.line = self.line_in_text(deed.line));
        Ok(lay::lay(&script).map_err(|mistake| vec![mistake])?.0)
    }

    fn read_with<T>(&self, read: fn(&str) -> Result<T, Vec<Mistake>>) -> Result<T, Vec<Mistake>> {
        let lines = self.source.as_ref().map_err(Vec::clone)?;
        let source: String = lines.iter().flat_map(|(_, line)| [line.as_str(), "\n"]).collect();
        let placed = |it: Mistake| Mistake { line: self.line_in_text(it.line), column: 1, ..it };
        read(&source).map_err(|mistakes| mistakes.into_iter().map(placed).collect())
    }

    /// The line of the text from which a line of the figure's source comes.
    pub fn line_in_text(&self, line: u32) -> u32 {
        let lines = self.source.as_deref().unwrap_or_default();
        lines.get((line as usize).wrapping_sub(1)).map_or(self.line, |(line, _)| *line)
    }

    fn new(found: &Found<'_>, source: Result<Vec<(u32, String)>, Vec<Mistake>>) -> Self {
        let Found { language, line, heading, .. } = *found;
        Self { language, line, name: label::plain(heading), remarks: Vec::new(), source }
    }
}

/// What a line says in either language. Participants are given by their ids.
enum Statement {
    Title(String),
    /// An id, the name that is shown if it is another, and the place among the lanes.
    Participant(String, Option<String>, i32),
    Arrow(Arrow),
    Note(Vec<String>, String),
    /// The first line of a block.
    Open(Block, String),
    /// The first line of its next branch.
    Branch(String),
    End,
    /// Something that a figure does not show, in the plural.
    LeftOut(&'static str),
}

/// A message. One from outside has no sender, and one that leaves no receiver.
#[derive(Clone, Default)]
struct Arrow {
    from: Option<String>,
    to: Vec<String>,
    label: String,
    is_lost: bool,
    /// Whether it is at the height of the statement before it.
    is_parallel: bool,
}

impl Arrow {
    /// The same between the same ends, the other way.
    fn reversed(&self) -> Self {
        Self { from: self.to.first().cloned(), to: Vec::from_iter(self.from.clone()), ..self.clone() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Block {
    /// `alt` and `opt`.
    Choice,
    Loop,
    Parallel,
    Break,
    /// A block that changes no order.
    Frame,
}

const ACTIVATION: Statement = Statement::LeftOut("activation");
const LIFE: Statement = Statement::LeftOut("creation and destruction");
const NUMBERS: Statement = Statement::LeftOut("numbering");
const STYLE: Statement = Statement::LeftOut("styling");

/// The statements of a diagram with their lines, and the lines that are none.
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

    /// Takes the lines up to the one that closes what `line` opens, and returns those between.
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

/// Whether a word is one of a list with blanks between, in any case.
fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

/// Splits a line behind its first word.
fn first_word(line: &str) -> (&str, &str) {
    line.split_at(line.find(|it: char| !it.is_alphanumeric() && it != '_').unwrap_or(line.len()))
}

/// Whether a text has a diagram of any kind that begins with its head, such as `sequenceDiagram`. This needs none of the readers.
pub fn has_head(text: &str) -> bool {
    !find::all(text).is_empty()
}

/// The language of a text's first diagram, for the readers of logs. Mermaid's arrows alone are enough.
pub fn language(text: &str) -> Option<Language> {
    let found = find::all(text).into_iter().next().or_else(|| headless(text, "->>"))?;
    Some(found.language)
}

/// The sequence diagrams of a text, which may be Markdown; none if it is a figure as it stands. If it has only other kinds of
/// diagrams, the first is returned with its refusal.
pub fn read(text: &str) -> Vec<Diagram> {
    let mut all = find::all(text);
    if all.is_empty() {
        all.extend(headless(text, " ++"));
    }
    let Some(first) = all.first() else { return Vec::new() };
    // The notation skips `@startuml`, so such a text has a meaning already. Its `b--` would be a lane, though.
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

/// The whole text as a diagram, if it has a keyword or `sign`, and every line is a statement of one language.
fn headless<'t>(text: &'t str, sign: &str) -> Option<Found<'t>> {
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
    Some(Found { lines, ..Found::new(language, 1) })
}

fn parse(language: Language, lines: &[(u32, &str)]) -> Parsed {
    match language {
        Language::Mermaid => mermaid::parse(lines),
        Language::PlantUml => plantuml::parse(lines),
    }
}

/// A sequence diagram, or the refusal of another kind.
fn translated(found: &Found<'_>) -> Result<Diagram, Mistake> {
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
