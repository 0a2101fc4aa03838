//! Translates Mermaid and PlantUML sequence diagrams into the figure notation.
//!
//! | Module | Purpose |
//! |---|---|
//! | `find` | locates the diagrams in a text |
//! | `mermaid`, `plantuml` | parse lines into statements |
//! | `scan` | divides Mermaid's lines into statements, and skips its comments and directives |
//! | `preprocess`, `calls`, `expression` | expand PlantUML's variables, macros, conditions and loops |
//! | `readings` | chooses the reading of a text that is also valid figure notation |
//! | `label`, `entities` | strip markup from labels |
//! | `notes` | recognises notes that only give a timestamp |
//! | `blocks` | finds blocks such as `alt`, and their default branches |
//! | `choose` | resolves the branches that the user names |
//! | `run` | turns statements into the source of one run, with notes on what it omits |
//!
//! [`super::read`] does not call this module, so the page loads it only with Draw.

mod blocks;
mod calls;
mod choose;
mod creole;
mod entities;
mod expression;
mod find;
mod label;
mod mermaid;
mod notes;
mod plantuml;
mod preprocess;
mod readings;
mod run;
mod scan;

use std::collections::BTreeMap;

use lightcone_analysis::outline::{Choice, Line, Outline};
use lightcone_engine::base::{EventId, map_of};
use lightcone_engine::sim::Trace;

use self::choose::Offer;
pub use self::choose::parse_branches;
use self::find::{Lines, LocatedDiagram};
use self::readings::{as_figure, described};
use super::accents::Spellings;
use super::source::Document;
use super::{Figure, MAX_LINES, MAX_MISTAKES, Mistake, lay};

/// The branches to draw. Maps the line that opens a block to the index of a branch, as in [`Choice::taken`].
/// Other blocks take their default branch.
pub type Branches = BTreeMap<u32, usize>;

/// The number of bytes at the start of a text that are searched for diagrams.
pub const MAX_BYTES: usize = 1 << 20;

/// The maximum number of statements in one diagram. A message yields several, including one per participant.
const MAX_STATEMENTS: usize = 8 * MAX_LINES;

/// The maximum length of a participant's id, in bytes.
const MAX_ID_BYTES: usize = 2_000;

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
    /// The outline without its event ids, or `None` if the diagram has errors or is only figure notation.
    outline: Option<Outline>,
    /// For each line of `outline`, the number of the line in `source` that draws it.
    places: Vec<u32>,
    offers: Vec<Offer>,
}

impl Diagram {
    /// Returns the structure of the drawn path, whose event ids refer to [`Self::figure`]. Returns `None` if
    /// the diagram has errors or is only figure notation.
    pub fn outline(&self) -> Option<Outline> {
        let (mut outline, trace) = self.located_outline()?;
        let shift = outline.first_line - 1;
        let branches = map_of(outline.choices.iter().map(|it| (it.line - shift, it.taken)));
        let alone = read_with(&outline.text, &branches).first().and_then(|it| it.figure().ok());
        if alone.is_none_or(|alone| !described(&alone.trace).eq(described(&trace))) {
            // Without its surroundings, the text is read as figure notation. A comment prevents that.
            let sign = if self.language == Language::Mermaid { "%%" } else { "'" };
            outline.text = format!("{}\n{sign} {}\n", outline.text.trim_end(), self.language.name());
        }
        Some(outline)
    }

    /// Returns the lines of the [`Self::outline`]. Unlike that, it does not refer to the parsers, so the screens
    /// that only show a figure need not load them.
    pub fn written_lines(&self) -> Vec<Line> {
        self.located_outline().map(|(outline, _)| outline.lines).unwrap_or_default()
    }

    /// Returns the outline with its event ids, and the events to which they refer.
    fn located_outline(&self) -> Option<(Outline, Trace)> {
        let mut outline = self.outline.clone()?;
        let trace = self.read_with(super::read).ok()?.trace;
        let mut events = BTreeMap::<u32, Vec<EventId>>::new();
        for event in trace.events() {
            events.entry(trace.line(event)?).or_default().push(event);
        }
        for (line, place) in std::mem::take(&mut outline.lines).into_iter().zip(&self.places) {
            let (&event, arrivals) = events.get(place)?.split_first()?;
            // The figure notation gives a message to its own sender a receive event, which does no work.
            let own =
                arrivals.first().filter(|it| arrivals.len() == 1 && trace.node(**it) == trace.node(event));
            let own = own.map(|&event| Line { event, is_note: true, ..line.clone() });
            outline.lines.push(Line { event, ..line });
            outline.lines.extend(own);
        }
        Some((outline, trace))
    }

    /// Returns whether the diagram is read as Mermaid or PlantUML, and so has an outline unless its figure
    /// has errors.
    pub fn is_imported(&self) -> bool {
        self.outline.is_some()
    }

    /// Returns the blocks on the drawn path that offer a choice of branch.
    pub fn choices(&self) -> &[Choice] {
        self.outline.as_ref().map_or(&[], |outline| &outline.choices)
    }

    fn set_text(&mut self, first_line: u32, text: String) {
        if let Some(outline) = &mut self.outline {
            (outline.first_line, outline.text) = (first_line, text);
        }
    }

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
        let (name, remarks) = (label::plain(heading), Vec::new());
        Self { language, line, name, remarks, source, outline: None, places: Vec::new(), offers: Vec::new() }
    }
}

/// A statement of a Mermaid or PlantUML diagram. Participants are identified by their ids.
enum Statement {
    Title(String),
    /// A participant's id, its display name if that differs, and its sort order among the lanes.
    Participant(String, Option<String>, i32),
    /// The id of a participant that is a person.
    Actor(String),
    /// The id of a known participant that is declared again, which moves its lane behind the others.
    Redeclared(String),
    /// Says that the next message creates its receiver.
    Creation,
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
    /// A sentence that tells the user how the line is interpreted.
    Read(&'static str),
}

impl Statement {
    /// Returns the id of the participant that the statement declares, if it is a declaration.
    fn declared(&self) -> Option<&str> {
        match self {
            Self::Participant(id, ..) | Self::Actor(id) | Self::Redeclared(id) => Some(id),
            _ => None,
        }
    }

    /// Calls `change` with the id of each participant that the statement names.
    fn change_ids(&mut self, change: &mut dyn FnMut(&mut String)) {
        match self {
            Self::Participant(id, ..) | Self::Actor(id) | Self::Redeclared(id) => change(id),
            Self::Arrow(arrow) => arrow.from.iter_mut().chain(&mut arrow.to).for_each(change),
            Self::Note(ids, _) => ids.iter_mut().for_each(change),
            _ => {}
        }
    }
}

/// Returns the statements for the declaration of `participant` with a keyword such as `actor`.
fn declaration(keyword: &str, participant: Statement) -> Vec<Statement> {
    let actor = match &participant {
        Statement::Participant(id, ..) if is_among(keyword, "actor") => Some(Statement::Actor(id.clone())),
        _ => None,
    };
    [participant].into_iter().chain(actor).collect()
}

/// A message in a sequence diagram. It has no sender if it comes from outside, and no receiver if it leaves
/// the diagram.
#[derive(Clone, Default)]
struct Arrow {
    from: Option<String>,
    to: Vec<String>,
    label: String,
    is_lost: bool,
    is_dashed: bool,
    is_async: bool,
    /// Whether the message is simultaneous with the previous statement.
    is_parallel: bool,
}

impl Arrow {
    /// Returns this arrow with its sender and receiver swapped.
    fn reversed(&self) -> Self {
        let (from, to) = (self.to.first().cloned(), Vec::from_iter(self.from.clone()));
        Self { from, to, label: self.label.clone(), ..*self }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Block {
    Alt,
    Opt,
    /// A conditional of PlantUML's preprocessor, such as `!if`.
    Condition,
    Loop,
    Parallel,
    /// PlantUML's `par2`, which draws its branches in one row.
    Row,
    Break,
    /// Mermaid's `critical`, whose first branch always runs. One of the others may follow it.
    Critical,
    /// A block, such as `group`, that does not affect the order of its messages.
    Frame,
    /// Mermaid's `rect` or `box`, which only colours the background.
    Highlight,
}

const ACTIVATION: Statement = Statement::LeftOut("activation");
const LIFE: Statement = Statement::LeftOut("creation and destruction");
const DESTROYING: Statement =
    Statement::Read("A message that destroys a participant arrives, despite its cross");
const NUMBERS: Statement = Statement::LeftOut("numbering");
const STYLE: Statement = Statement::LeftOut("styling");

/// A diagram's statements with their line numbers, and the errors for lines that did not parse.
#[derive(Default)]
struct Parsed {
    statements: Vec<(u32, Statement)>,
    mistakes: Vec<Mistake>,
    /// Whether a size limit was exceeded, after which statements are discarded.
    is_oversized: bool,
    spellings: Spellings,
}

impl Parsed {
    fn add(&mut self, line: u32, mut statements: Vec<Statement>) {
        let has_long_id =
            |it: &Statement| matches!(it, Statement::Participant(id, ..) if id.len() > MAX_ID_BYTES);
        let says = if self.is_oversized {
            return;
        } else if self.statements.len() + statements.len() > MAX_STATEMENTS {
            "there are too many statements; split it into two diagrams".to_owned()
        } else if statements.iter().any(has_long_id) {
            format!("a participant's name has more than {MAX_ID_BYTES} bytes; shorten it")
        } else {
            statements.iter_mut().for_each(|it| it.change_ids(&mut |id| self.spellings.unify(id)));
            return self.statements.extend(statements.into_iter().map(|statement| (line, statement)));
        };
        self.is_oversized = true;
        self.refuse(line, says);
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
/// Nothing is returned for a single diagram that means the same in the figure notation, or is valid only there,
/// unless it is in a code fence. If `text` contains only other kinds of diagram, returns the first of them with
/// an error.
pub fn read(text: &str) -> Vec<Diagram> {
    read_all(text, &Branches::new(), false)
}

/// Finds and translates the sequence diagrams in `text` as [`read`] does, taking the given branches. It also
/// returns a valid figure that has a diagram's header, if that has an [outline](Diagram::outline).
pub fn read_with(text: &str, branches: &Branches) -> Vec<Diagram> {
    read_all(text, branches, true)
}

fn read_all(original: &str, branches: &Branches, keeps_outlined_figure: bool) -> Vec<Diagram> {
    let text = &*find::with_plain_spaces(original);
    let mut all = find::all(text);
    let has_head = !all.is_empty();
    if !has_head {
        all = headless(text, " ++").map_or_else(Vec::new, |whole| split_at_fences(text, &whole));
    }
    let is_fence = |line: &str| line.starts_with("```");
    if let [only] = &all[..]
        && let Some(mut diagram) =
            as_figure(only, (1..).zip(original.lines().map(|it| if is_fence(it) { "" } else { it })))
        && (!has_head || readings::keeps_figure(&mut diagram, only, branches))
    {
        diagram.set_text(1, original.to_owned());
        let is_kept = !diagram.remarks.is_empty()
            || text.lines().any(is_fence)
            || keeps_outlined_figure && diagram.is_imported();
        return Vec::from_iter(is_kept.then_some(diagram));
    }
    let last_line = all.iter().map(|found| found.end).max().unwrap_or(0);
    let raw_lines = Vec::from_iter(find::raw_lines(original).take(last_line as usize));
    let (mut diagrams, mut others) = (Vec::new(), Vec::new());
    for found in &all {
        match translated(found, branches) {
            // One of several diagrams may use statements that only the figure notation has.
            Ok(diagram) if diagram.source.is_err() && found.is_framed && all.len() > 1 => {
                diagrams.push(as_figure(found, found.lines.iter().copied()).unwrap_or(diagram));
            }
            Ok(mut diagram) => {
                let (first_line, text) = found.excerpt(&raw_lines, !has_head && all.len() > 1);
                diagram.set_text(first_line, text);
                diagrams.push(diagram);
            }
            Err(other) => others.push(Diagram::new(found, Err(vec![other]))),
        }
    }
    let skipped = others
        .first()
        .map(|it| format!("Diagrams of other kinds are left out (the first is on line {}).", it.line));
    let unread = (text.len() > MAX_BYTES).then(|| {
        format!(
            "Only the first MiB of the text is read, so everything after line {} is left out.",
            find::lines(text).count()
        )
    });
    for diagram in &mut diagrams {
        diagram.remarks.extend(skipped.iter().chain(&unread).cloned());
    }
    if diagrams.is_empty()
        && let Some(unread) = find::unread(text)
    {
        let says = "only the first MiB of the text is read, and this diagram's messages come after it; copy the \
                    diagram into a file of its own";
        return vec![Diagram::new(&unread, Err(vec![mistake(unread.line, says.to_owned())]))];
    }
    others.truncate(1);
    if diagrams.is_empty() { others } else { diagrams }
}

/// Splits a diagram without a header into one diagram per code fence of `text`.
fn split_at_fences<'t>(text: &str, whole: &LocatedDiagram<'t>) -> Vec<LocatedDiagram<'t>> {
    let fences = Vec::from_iter(
        find::lines(text).filter(|(_, line)| line.starts_with("```")).map(|(number, _)| number),
    );
    let section = |(number, _): &(u32, &str)| fences.partition_point(|fence| fence < number);
    let sections = whole.lines.chunk_by(|one, next| section(one) == section(next));
    sections
        .filter(|lines| lines.iter().any(|(_, line)| !line.is_empty()))
        .map(|lines| LocatedDiagram {
            lines: lines.to_vec(),
            end: lines[lines.len() - 1].0,
            ..LocatedDiagram::new(whole.language, lines[0].0)
        })
        .collect()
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
        let Parsed { statements, mistakes, .. } = parse(*language, &lines, &Branches::new());
        mistakes.is_empty() && statements.iter().any(|(_, it)| matches!(it, Statement::Arrow(_)))
    };
    let mut languages = [Language::PlantUml, Language::Mermaid];
    languages.rotate_left(usize::from(lines.iter().any(|(_, line)| line.contains("->>"))));
    let language = languages.into_iter().find(is_whole)?;
    Some(LocatedDiagram { lines, ..LocatedDiagram::new(language, 1) })
}

fn parse(language: Language, lines: &[(u32, &str)], branches: &Branches) -> Parsed {
    match language {
        Language::Mermaid => mermaid::parse(lines),
        Language::PlantUml => plantuml::parse(lines, branches),
    }
}

/// Translates a sequence diagram, or returns an error if `found` is another kind of diagram.
fn translated(found: &LocatedDiagram<'_>, branches: &Branches) -> Result<Diagram, Mistake> {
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
    let Parsed { statements, mistakes, .. } = parse(language, &found.lines, branches);
    let is_refused = |line: u32| mistakes.iter().any(|it| it.line == line);
    let is_other = |(line, text): &&(u32, &str)| is_refused(*line) && plantuml::is_of_other_kind(text);
    if let Some(other) = found.lines.iter().find(is_other).filter(|_| language == Language::PlantUml) {
        return Err(refusal(*other));
    }
    let diagram = Diagram::new(found, Err(mistakes.clone()));
    if !mistakes.is_empty() {
        return Ok(diagram);
    }
    let translation = run::translate(&diagram, found.title, &statements, branches);
    Ok(translation.unwrap_or_else(|mistake| Diagram::new(found, Err(vec![mistake]))))
}
