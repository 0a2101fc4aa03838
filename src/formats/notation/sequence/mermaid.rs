//! Parses the lines of a Mermaid sequence diagram into statements.

use super::label::{plain, quoted, unquoted};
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
    ("critical", Block::Frame),
    ("rect box", Block::Highlight),
];

const SKIPPED: [(&str, Statement); 5] = [
    ("style classDef class", STYLE),
    ("activate deactivate", ACTIVATION),
    ("destroy", LIFE),
    ("autonumber", NUMBERS),
    ("link links properties details accTitle accDescr", Statement::LeftOut("links and descriptions")),
];

pub(super) fn parse(lines: &[(u32, &str)]) -> Parsed {
    let (mut parsed, mut lines) = (Parsed::default(), lines.iter().copied());
    let mut destroyed = None;
    while let Some((number, line)) = lines.next() {
        if line.starts_with("%% Made by Lightcone.") {
            parsed.add(
                number,
                vec![Statement::LeftOut(
                    "the delays and crossings of the exported run, which Mermaid cannot express",
                )],
            );
        }
        let closing = match line {
            _ if line.starts_with("%%{") => Some("}%%"),
            _ if line.starts_with("accDescr") && line.contains('{') && !line.contains(':') => Some("}"),
            _ => None,
        };
        if let Some(closing) = closing {
            if !line.contains(closing) {
                parsed.enclosed((number, line), &mut lines, (closing, &mut |it| it.contains(closing)));
            }
            parsed.add(number, vec![STYLE]);
        } else if !line.starts_with("%%") && !line.starts_with('#') {
            for text in split(line.split(" %%").next().unwrap_or(line)) {
                match statements(text) {
                    Some(mut statements) => {
                        follow_destruction(text, &mut statements, &mut destroyed);
                        parsed.add(number, statements);
                    }
                    None => parsed.refuse(number, refusal(text)),
                }
            }
        }
    }
    parsed
}

/// Tracks the participant that a `destroy` statement names, which the next message ends. On that message, a
/// cross marks the end of the participant and not a loss.
fn follow_destruction<'t>(text: &'t str, statements: &mut Vec<Statement>, destroyed: &mut Option<&'t str>) {
    let (word, rest) = first_word(text);
    let Some(Statement::Arrow(arrow)) = statements.last_mut() else {
        if is_among(word, "destroy") {
            *destroyed = Some(rest.trim());
        }
        return;
    };
    let is_involved = |id: &str| arrow.from.iter().chain(&arrow.to).any(|it| it == id);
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

/// Splits `line` into statements at semicolons. A semicolon is kept as text if it ends a character entity
/// such as `&amp;`, or if the text after it is neither blank nor a statement.
fn split(line: &str) -> Vec<&str> {
    let (mut parts, mut start, mut at, mut is_in_entity) = (Vec::new(), 0, 0, false);
    for piece in line.split(';') {
        if at > 0 && !is_in_entity && (piece.trim().is_empty() || statements(piece.trim()).is_some()) {
            parts.push(line[start..at - 1].trim());
            start = at;
        }
        let stem = piece.trim_end_matches(char::is_alphanumeric);
        is_in_entity = stem.len() < piece.len() && stem.ends_with(['#', '&']);
        at += piece.len() + 1;
    }
    parts.push(line[start..].trim());
    parts.retain(|part| !part.is_empty());
    parts
}

fn statements(line: &str) -> Option<Vec<Statement>> {
    let (word, rest) = first_word(line);
    // A participant may have the same name as a keyword.
    let is_sender = rest.starts_with('-')
        || ["->", "--", "-)", "-x ", "<<-"].iter().any(|it| rest.trim_start().starts_with(it));
    let of_keyword = if is_sender { None } else { keyword(line, word, rest.trim()) };
    of_keyword.or_else(|| message(line))
}

fn keyword(line: &str, word: &str, rest: &str) -> Option<Vec<Statement>> {
    let block = BLOCKS.iter().find(|(words, _)| is_among(word, words));
    let statement = match word.to_ascii_lowercase().as_str() {
        "participant" | "actor" => return Some(declaration(word, participant(rest)?)),
        "create" => {
            let (kind, rest) =
                Some(first_word(rest)).filter(|(kind, _)| is_among(kind, "participant actor"))?;
            return Some(declaration(kind, participant(rest.trim())?).into_iter().chain([LIFE]).collect());
        }
        "title" => Statement::Title(text(rest.trim_start_matches(':'))),
        "note" => note(rest)?,
        "else" | "and" | "option" => Statement::Branch(line.to_owned()),
        "end" if rest.is_empty() || rest.starts_with(['#', '%']) => Statement::End,
        _ if let Some((_, block)) = block => Statement::Open(*block, line.to_owned()),
        _ if is_message_from_keyword(line, word) => return None,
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
    let label =
        plain(["wrap:", "nowrap:"].iter().find_map(|prefix| label.strip_prefix(prefix)).unwrap_or(label));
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

/// Parses a participant declaration: `A`, `A as Alice`, `A@{ "alias": "Alice" }`, or PlantUML's order
/// `"Alice" as A`.
fn participant(rest: &str) -> Option<Statement> {
    let (before, config, behind) = match rest.split_once("@{") {
        Some((before, inside)) => inside.split_once('}').map(|(config, behind)| (before, config, behind))?,
        None => (rest, "", ""),
    };
    let whole = [before, behind].concat().replace('\t', " ");
    let (mut key, mut name) = match whole.to_ascii_lowercase().find(" as ") {
        Some(at) => (whole[..at].trim(), whole[at + " as ".len()..].trim()),
        None => (whole.as_str(), ""),
    };
    if unquoted(key).is_some() && !name.is_empty() && !name.contains(['"', ' ']) {
        (key, name) = (name, key);
    }
    let alias =
        config.split(',').find_map(|entry| entry.split_once(':').filter(|(it, _)| it.contains("alias")));
    let name = alias.filter(|_| name.is_empty()).map_or(name, |(_, alias)| alias.trim().trim_matches('\''));
    let name = (!name.is_empty()).then(|| text(unquoted(name).unwrap_or(name)));
    Some(Statement::Participant(id(key)?, name, 0))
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
    let right =
        if way == ArrowDirection::Backward { right.strip_prefix('-').unwrap_or(right) } else { right }
            .trim_start();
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
