//! Parses the lines of a Mermaid sequence diagram into statements.

use super::label::{plain, quoted, unquoted};
use super::scan::{Piece, Scanner, setting};
use super::{
    ACTIVATION, Arrow, Block, DESTROYING, LIFE, NUMBERS, Parsed, STYLE, Statement, declaration, first_word,
    is_among,
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum ArrowDirection {
    Forward,
    Backward,
    Both,
    Lost,
}

/// Mermaid's arrow tokens, grouped by direction. Dotted variants such as `-->>` are matched through their
/// solid form. `-x` is tried last, because a participant's name may contain it.
const ARROWS: [(&str, ArrowDirection); 4] = [
    ("<<->> <<-->>", ArrowDirection::Both),
    (r"->> -> -) -|\ -|/ -\\ -//", ArrowDirection::Forward),
    (r"/|- \|- //- \\-", ArrowDirection::Backward),
    ("-x -X", ArrowDirection::Lost),
];

const BLOCKS: [(&str, Block); 7] = [
    ("alt", Block::Alt),
    ("opt", Block::Opt),
    ("loop", Block::Loop),
    ("par par_over", Block::Parallel),
    ("break", Block::Break),
    ("critical", Block::Critical),
    ("rect box", Block::Highlight),
];

pub(super) const DESCRIPTIONS: Statement = Statement::LeftOut("links and descriptions");

const SKIPPED: [(&str, Statement); 5] = [
    ("style classDef class", STYLE),
    ("activate deactivate", ACTIVATION),
    ("destroy", LIFE),
    ("autonumber", NUMBERS),
    ("link links properties details accTitle accDescr", DESCRIPTIONS),
];

/// The meaning of a line such as `loop ->> B: text`, which starts with a keyword and looks like a message.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Keywords {
    /// The keyword counts, as in Mermaid.
    Reserved,
    /// The keyword names a participant.
    MayBeNames,
}

pub(super) fn parse(lines: &[(u32, &str)]) -> Parsed {
    let parsed = parse_with(lines, Keywords::Reserved);
    // Mermaid refuses a participant that is called `loop`, but the author's meaning is clear.
    if parsed.mistakes.is_empty() && is_nested(&parsed) {
        parsed
    } else {
        parse_with(lines, Keywords::MayBeNames)
    }
}

/// Returns whether every block is closed, and has only the kind of branch that belongs to it.
fn is_nested(parsed: &Parsed) -> bool {
    let mut open = Vec::new();
    let fits = parsed.statements.iter().all(|(_, statement)| match statement {
        Statement::Open(block, _) => {
            open.push(*block);
            true
        }
        Statement::End => open.pop().is_some(),
        Statement::Branch(line) => match open.last() {
            Some(Block::Alt | Block::Opt) => is_among(first_word(line).0, "else"),
            Some(Block::Parallel) => is_among(first_word(line).0, "and"),
            Some(Block::Critical) => is_among(first_word(line).0, "option"),
            _ => false,
        },
        _ => true,
    });
    fits && open.is_empty()
}

fn parse_with(lines: &[(u32, &str)], keywords: Keywords) -> Parsed {
    let (mut parsed, mut destroyed) = (Parsed::default(), None);
    let is_statement = |text: &str| statements(text, keywords).is_some();
    let mut scanner = Scanner::new(lines, &is_statement);
    while !parsed.is_oversized
        && let Some((number, piece)) = scanner.next()
    {
        let (text, settings) = match piece {
            Piece::Statement { text, settings } => (text, settings),
            Piece::Skipped(statement) => {
                parsed.add(number, vec![statement]);
                continue;
            }
            Piece::Unclosed(mistake) => {
                parsed.mistakes.push(mistake);
                break;
            }
        };
        // Mermaid needs no separator after `end`.
        let mut rest = text.as_str();
        while let (word, behind) = first_word(rest)
            && keywords == Keywords::Reserved
            && is_among(word, "end")
            && behind.starts_with([' ', '\t'])
        {
            parsed.add(number, vec![Statement::End]);
            rest = behind.trim_start();
        }
        match statements(rest, keywords) {
            Some(mut statements) => {
                configure(&mut statements, &settings);
                follow_destruction(rest, &mut statements, &mut destroyed);
                parsed.add(number, statements);
            }
            None => parsed.refuse(number, refusal(&text)),
        }
    }
    parsed
}

/// Applies the `settings` between `@{` and `}` to the declaration of a participant.
fn configure(statements: &mut Vec<Statement>, settings: &str) {
    let Some(Statement::Participant(id, name, _)) = statements.first_mut() else { return };
    if name.is_none() {
        *name = setting(settings, "alias").map(|alias| text(&alias));
    }
    let actor = setting(settings, "type").filter(|it| it == "actor").map(|_| Statement::Actor(id.clone()));
    statements.extend(actor);
}

/// Tracks the participant that a `destroy` statement names, which the next message ends. On that message, a
/// cross marks the end of the participant and not a loss.
fn follow_destruction(text: &str, statements: &mut Vec<Statement>, destroyed: &mut Option<String>) {
    let (word, rest) = first_word(text);
    let Some(Statement::Arrow(arrow)) = statements.last_mut() else {
        if is_among(word, "destroy") {
            *destroyed = Some(rest.trim().to_owned());
        }
        return;
    };
    let is_involved = |id: String| arrow.from.iter().chain(&arrow.to).any(|it| *it == id);
    if destroyed.take().is_some_and(is_involved) && arrow.is_lost {
        arrow.is_lost = false;
        statements.push(DESTROYING);
    }
}

fn refusal(text: &str) -> String {
    format!(
        "{} is not a statement of a Mermaid sequence diagram; a message is written `A->>B: text`",
        quoted(text)
    )
}

fn statements(line: &str, keywords: Keywords) -> Option<Vec<Statement>> {
    let (word, rest) = first_word(line);
    let is_reserved = keywords == Keywords::Reserved
        && (is_among(word, "else and option")
            || BLOCKS.iter().any(|(words, _)| is_among(word, words))
            || is_among(word, "title") && rest.starts_with([' ', '\t']));
    let may_be_sender = rest.starts_with('-')
        || ["->", "--", "-)", "-x ", "<<-"].iter().any(|it| rest.trim_start().starts_with(it));
    if may_be_sender
        && !is_reserved
        && let Some(message) = message(line)
    {
        return Some(message);
    }
    keyword(line, word, rest.trim()).or_else(|| message(line))
}

fn keyword(line: &str, word: &str, rest: &str) -> Option<Vec<Statement>> {
    let block = BLOCKS.iter().find(|(words, _)| is_among(word, words));
    let statement = match word.to_ascii_lowercase().as_str() {
        "participant" | "actor" => return Some(declaration(word, participant(rest)?)),
        "create" => {
            let (kind, rest) =
                Some(first_word(rest)).filter(|(kind, _)| is_among(kind, "participant actor"))?;
            return Some(
                declaration(kind, participant(rest.trim())?)
                    .into_iter()
                    .chain([LIFE, Statement::Creation])
                    .collect(),
            );
        }
        "title" => Statement::Title(text(rest.trim_start_matches(':'))),
        "note" => note(rest)?,
        "else" | "and" | "option" => Statement::Branch(line.to_owned()),
        "end" if rest.is_empty() || rest.starts_with(['#', '%']) => Statement::End,
        _ if let Some((_, block)) = block => Statement::Open(*block, line.to_owned()),
        _ if is_message_from_keyword(line, word) => return None,
        "link" | "links" | "properties" | "details" if let Some((owner, _)) = rest.split_once(':') => {
            let owner = id(owner).map(|id| Statement::Participant(id, None, 0));
            return Some(owner.into_iter().chain([DESCRIPTIONS]).collect());
        }
        _ => SKIPPED.into_iter().find(|(words, _)| is_among(word, words))?.1,
    };
    Some(vec![statement])
}

/// Returns whether a line that starts with the ignored keyword `word` is really a message, such as
/// `Style Engine->>B: hi`.
fn is_message_from_keyword(line: &str, word: &str) -> bool {
    let ends = line.split(':').next().unwrap_or(line);
    // In `link node-x1: …` and `style node-x1 fill:red`, the `-x` is part of a name.
    let has_property = [" fill", " stroke", " color"].iter().any(|property| ends.contains(property));
    let may_be_lost = is_among(word, "style classDef class") && !has_property;
    (may_be_lost || ends.contains("->") || ends.contains("-)")) && message(line).is_some()
}

fn text(label: &str) -> String {
    let label = label.trim();
    let label = plain(
        ["wrap:", "nowrap:", ":wrap:", ":nowrap:"]
            .iter()
            .find_map(|prefix| label.strip_prefix(prefix))
            .unwrap_or(label),
    );
    // A word such as `fa:fa-user` is an icon of Font Awesome.
    let is_icon =
        |word: &str| word.split_once(":fa-").is_some_and(|(set, _)| is_among(set, "fa fab fas far fal"));
    Vec::from_iter(label.split(' ').filter(|word| !is_icon(word))).join(" ")
}

fn id(text: &str) -> Option<String> {
    let text = text.trim();
    (!text.is_empty() && !text.starts_with('(') && !text.contains(['<', '>', ',', '+', ':']))
        .then(|| text.to_owned())
}

/// Parses a participant declaration: `A`, `A as Alice`, or PlantUML's order `"Alice" as A`.
fn participant(rest: &str) -> Option<Statement> {
    let whole = rest.replace('\t', " ");
    let (mut key, mut name) = match whole.to_ascii_lowercase().find(" as ") {
        Some(at) => (whole[..at].trim(), whole[at + " as ".len()..].trim()),
        None => (whole.trim(), ""),
    };
    if unquoted(key).is_some() && !name.is_empty() && !name.contains(['"', ' ']) {
        (key, name) = (name, key);
    }
    let name = (!name.is_empty()).then(|| text(unquoted(name).unwrap_or(name)));
    (!key.is_empty() && !key.contains(['<', '>', ',', ':']))
        .then(|| Statement::Participant(key.to_owned(), name, 0))
}

fn note(rest: &str) -> Option<Statement> {
    let (place, label) = rest.split_once(':')?;
    let ids = match first_word(place) {
        (side, ids) if is_among(side, "over") => ids,
        (side, rest) if is_among(side, "left right") => {
            Some(first_word(rest.trim_start())).filter(|(word, _)| is_among(word, "of"))?.1
        }
        _ => return None,
    };
    Some(Statement::Note(ids.split(',').map(id).collect::<Option<_>>()?, text(label)))
}

fn message(line: &str) -> Option<Vec<Statement>> {
    let (ends, label) = line.split_once(':')?;
    let mut arrows = ARROWS.iter().flat_map(|(signs, way)| signs.split(' ').map(move |sign| (sign, *way)));
    let ((left, right), sign, way) =
        arrows.find_map(|(sign, way)| Some((ends.split_once(sign)?, sign, way)))?;
    let is_dashed = match way {
        ArrowDirection::Backward => right.starts_with('-'),
        _ => left.ends_with('-') || sign.contains("--"),
    };
    let right = if way == ArrowDirection::Backward { right.trim_prefix('-') } else { right }.trim_start();
    let bare = right.trim_start_matches(['+', '-']);
    // `()` joins an arrow to the middle of a lifeline.
    let left = id(left.trim_end_matches(['-', ' ']).trim_end_matches("()"))?;
    let receiver = id(bare.trim_start_matches("()"))?;
    let mut all = Vec::from([&left, &receiver].map(|id| Statement::Participant(id.clone(), None, 0)));
    all.extend((bare.len() < right.len()).then_some(ACTIVATION));
    let (label, is_lost) = (text(label), way == ArrowDirection::Lost);
    let (from, to, is_async) = (Some(left), vec![receiver], sign == "-)");
    let arrow = Arrow { from, to, label, is_lost, is_dashed, is_async, is_parallel: false };
    let back = Arrow { is_parallel: way == ArrowDirection::Both, ..arrow.reversed() };
    all.extend((way != ArrowDirection::Backward).then_some(Statement::Arrow(arrow)));
    all.extend(
        matches!(way, ArrowDirection::Backward | ArrowDirection::Both).then_some(Statement::Arrow(back)),
    );
    Some(all)
}
