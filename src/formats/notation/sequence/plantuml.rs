//! Parses the lines of a PlantUML sequence diagram into statements.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::creole::text;
use super::label::{has_plantuml_tag, quoted};
use super::preprocess::Expansion;
use super::{
    ACTIVATION, Arrow, Block, Branches, DESTROYING, LIFE, NUMBERS, Parsed, STYLE, Statement, declaration,
    first_word, is_among, preprocess,
};

const PARTICIPANTS: &str = "participant actor boundary control entity database collections queue";

const BLOCKS: [(&str, Block); 8] = [
    ("alt", Block::Alt),
    ("opt", Block::Opt),
    ("!if !ifdef !ifndef", Block::Condition),
    ("loop", Block::Loop),
    ("par", Block::Parallel),
    ("par2", Block::Row),
    ("break", Block::Break),
    ("group critical partition", Block::Frame),
];

const CAPTIONS: Statement = Statement::LeftOut("legends and captions");
const DIVIDERS: Statement = Statement::LeftOut("dividers and delays");
const PREPROCESSOR: Statement = Statement::LeftOut("preprocessor lines");
const REFERENCES: Statement = Statement::LeftOut("references");

const SKIPPED: [(&str, Statement); 4] = [
    (
        "skinparam skinparamlocked skin hide show scale rotate minwidth box endbox sprite url footbox ignore autonewpage",
        STYLE,
    ),
    ("header footer caption legend mainframe", CAPTIONS),
    ("newpage", DIVIDERS),
    ("autonumber", NUMBERS),
];

/// The keywords that position a legend, header or footer.
const POSITIONS: &str = "left right center top bottom";

/// Keywords that start a line only in diagrams other than sequence diagrams.
const OTHER_KINDS: &str = "class abstract interface enum object package namespace state usecase component node rectangle cloud \
                           folder artifact start stop if fork robust concise nwdiag";

const HEADS: &str = r"/\_";

/// Returns whether a line that failed to parse suggests another kind of diagram, such as a class, state or
/// activity diagram.
pub(super) fn is_of_other_kind(line: &str) -> bool {
    is_among(first_word(line).0, OTHER_KINDS)
        || line.starts_with([':', '('])
        || line.ends_with('{')
        || ["[*]", " direction", "<|", "|>", "*--", "--*", "..>", "> (", "] -"]
            .iter()
            .any(|sign| line.contains(sign))
}

/// Parses a diagram. `branches` holds the user's choices, which may override a condition of the preprocessor.
pub(super) fn parse(lines: &[(u32, &str)], branches: &Branches) -> Parsed {
    let Expansion { lines, unsupported } = match preprocess::expand(&uncommented(lines), branches) {
        Ok(expansion) => expansion,
        Err(mistake) => return Parsed { mistakes: vec![mistake], ..Parsed::default() },
    };
    let mut reader = Reader::default();
    let mut lines = lines.iter().map(|(number, line)| (*number, line.as_str())).filter(|it| !it.1.is_empty());
    while let Some((number, line)) = lines.next().filter(|_| !reader.parsed.is_oversized) {
        let bare = line.trim_start_matches(['&', '/']).trim_start();
        let statements = reader.message(bare, line.starts_with('&')).or_else(|| reader.activation(bare));
        match statements.or_else(|| reader.keyword((number, bare), &mut lines)) {
            Some(mut statements) => {
                reader.mention(&mut statements);
                let is_drawn = statements.iter().any(|it| !matches!(it, Statement::LeftOut(_)));
                statements.extend((is_drawn && has_styles(bare)).then_some(STYLE));
                reader.parsed.add(number, statements);
            }
            None => reader.parsed.refuse(number, refusal(line)),
        }
    }
    if reader.hides_unlinked {
        let is_unlinked = |id: &str| reader.is_linked.get(id) == Some(&false);
        reader.parsed.statements.retain(|(_, statement)| !statement.declared().is_some_and(is_unlinked));
    }
    for (line, what) in unsupported {
        if reader.is_linked.is_empty() {
            reader
                .parsed
                .refuse(line, format!("{what} are not supported; write out what this line stands for"));
        }
        reader.parsed.add(line, vec![Statement::LeftOut(what)]);
    }
    reader.parsed
}

/// Returns whether a statement has a colour, stereotype, link, icon or formatting tag.
fn has_styles(line: &str) -> bool {
    let before_label = line.split(':').next().unwrap_or(line);
    let is_styled = |part: &str| {
        part.contains('#')
            || part.contains("[[")
            || part.contains("<<") && part.contains(">>") && !part.contains("<<-")
    };
    before_label.split('"').step_by(2).any(is_styled) || has_plantuml_tag(line)
}

fn refusal(line: &str) -> String {
    let advice = match first_word(line.trim_start_matches('$')) {
        ("return", _) => "there is no message above it",
        (_, rest) if rest.starts_with('(') => {
            "macros of included files are unknown, so write out what it stands for"
        }
        _ => "a message is written `A -> B: text`",
    };
    format!("{} is not a statement of a PlantUML sequence diagram; {advice}", quoted(line))
}

/// Removes comments, empty lines and the lines after `@pause`, and joins each line that ends in a backslash with
/// the next.
fn uncommented(lines: &[(u32, &str)]) -> Vec<(u32, String)> {
    let (mut all, mut is_in_comment) = (Vec::<(u32, String)>::new(), false);
    let (mut is_paused, mut continues_comment) = (false, false);
    for &(number, mut line) in lines {
        let is_continued = line.ends_with('\\') && !line.ends_with(r"\\");
        is_paused |= line.starts_with("@pause");
        if is_paused || continues_comment || line.starts_with('\'') && !is_in_comment {
            is_paused &= !line.starts_with("@unpause");
            continues_comment = is_continued;
            continue;
        }
        if is_in_comment || line.starts_with("/'") {
            let behind = line.split_once("'/");
            (is_in_comment, line) = (behind.is_none(), behind.map_or("", |(_, rest)| rest.trim()));
        }
        if let Some((before, _)) = line.strip_suffix("'/").and_then(|it| it.rsplit_once("/'")) {
            line = before.trim_end();
        }
        match all.last_mut() {
            _ if line.is_empty() || line.starts_with('\'') => {}
            Some((_, last)) if last.ends_with('\\') && !last.ends_with(r"\\") => {
                last.pop();
                last.push_str(line);
            }
            _ => all.push((number, line.to_owned())),
        }
    }
    all
}

/// Converts the text after a keyword such as `alt` to plain text, without the block's colours.
pub(super) fn branch_text(mut rest: &str) -> String {
    while let Some(colour) = rest.trim_start().strip_prefix('#') {
        rest = colour.trim_start_matches(|it: char| !it.is_whitespace());
    }
    text(rest)
}

/// Consumes and returns the longest prefix of `rest` whose characters satisfy `is_wanted`.
fn take<'t>(rest: &mut &'t str, is_wanted: impl Fn(char) -> bool) -> &'t str {
    let (taken, behind) = rest.split_at(rest.find(|it| !is_wanted(it)).unwrap_or(rest.len()));
    *rest = behind;
    taken
}

/// If `rest` starts with `open`, consumes it through `close` and returns the text in between.
fn take_between<'t>(rest: &mut &'t str, open: &str, close: &str) -> Option<&'t str> {
    let (inside, behind) = rest.trim_start().strip_prefix(open)?.split_once(close)?;
    *rest = behind;
    Some(inside)
}

/// Consumes a name, and also returns whether it was quoted.
fn take_name<'t>(rest: &mut &'t str) -> Option<(&'t str, bool)> {
    if let Some(name) = take_between(rest, "\"", "\"").or_else(|| take_between(rest, "“", "”")) {
        return Some((name, true));
    }
    let mut behind = rest.trim_start();
    let name = take(&mut behind, |it| {
        it.is_alphanumeric() || "_.@$".contains(it) || !it.is_ascii() && !it.is_whitespace()
    });
    *rest = if name.is_empty() { rest } else { behind };
    (!name.is_empty()).then_some((name, false))
}

/// Consumes a list of names that are separated by commas.
fn take_ids(rest: &mut &str) -> Vec<String> {
    let mut ids = Vec::new();
    while let Some((id, _)) = take_name(rest) {
        ids.push(id.to_owned());
        let Some(behind) = rest.trim_start().strip_prefix(',') else { break };
        *rest = behind;
    }
    ids
}

/// Consumes `A`, `"Alice" as A` or `A as "Alice"`, and returns the participant's id and display name.
fn take_participant(rest: &mut &str) -> Option<(String, Option<String>)> {
    let (first, is_quoted) = take_name(rest)?;
    let (word, mut behind) = first_word(rest.trim_start());
    let Some((second, is_second_quoted)) = take_name(&mut behind).filter(|_| is_among(word, "as")) else {
        return Some((first.to_owned(), is_quoted.then(|| text(first))));
    };
    *rest = behind;
    let (id, name) = if is_second_quoted && !is_quoted { (first, second) } else { (second, first) };
    Some((id.to_owned(), Some(text(name))))
}

/// Skips colours, stereotypes and links. A variable from an included file, such as `$busy` or `AWS_COLOR`,
/// can only be a colour here.
fn skip_styles(rest: &mut &str) {
    loop {
        *rest = rest.trim_start();
        if rest.starts_with(['#', '$']) || first_word(rest).0.contains("COLOR") {
            take(rest, |it| !it.is_whitespace() && it != ':');
        } else if take_between(rest, "<<", ">>").or_else(|| take_between(rest, "[[", "]]")).is_none() {
            return;
        }
    }
}

/// The appearance of a PlantUML arrow, such as `<-->`. The array fields hold `[left end, right end]`.
struct Shape {
    has_head: [bool; 2],
    has_cross: [bool; 2],
    is_dotted: bool,
    /// Whether a solid arrow has a thin head, as in `->>`. On a dotted arrow, that head marks a reply.
    is_async: bool,
    is_hidden: bool,
    is_slanted: bool,
}

/// Consumes an arrow such as `->`, `o<<--`, `-[#red]>x` or `->(10)`.
fn take_arrow(rest: &mut &str) -> Option<Shape> {
    *rest = rest.trim_start();
    let left_mark = take(rest, |it| "oxOX".contains(it));
    let mut is_slanted = take_between(rest, "(", ")").is_some();
    let left = take(rest, |it| it == '<' || HEADS.contains(it));
    let mut dashes = take(rest, |it| it == '-').len();
    let style = if rest.starts_with('[') { take_between(rest, "[", "]") } else { None };
    dashes += take(rest, |it| it == '-').len();
    let right = take(rest, |it| it == '>' || HEADS.contains(it));
    // In `A ->x: text`, the `x` is a participant.
    let is_mark = |behind: &&str| {
        behind.starts_with([' ', '\t', ']', '[', '?'])
            && !behind.trim_start().starts_with([':', '+', '-', '*', '!', '#', '&'])
    };
    let behind_mark = rest.strip_prefix(['o', 'x', 'O', 'X']).filter(is_mark);
    let has_cross = [is_among(left_mark, "x"), behind_mark.is_some() && rest.starts_with(['x', 'X'])];
    *rest = behind_mark.unwrap_or(rest);
    is_slanted |= rest.starts_with('(') && take_between(rest, "(", ")").is_some();
    let has_head = [!left.is_empty(), !right.is_empty() || left.is_empty() && has_cross[1]];
    let is_hidden = style.is_some_and(|style| style.contains("hidden"));
    let is_dotted = dashes > 1;
    let is_async = !is_dotted && (left.len() > 1 || right.len() > 1);
    let shape = Shape { has_head, has_cross, is_dotted, is_async, is_hidden, is_slanted };
    (dashes > 0 && has_head.contains(&true)).then_some(shape)
}

/// The PlantUML parser's state. It tracks the calls in progress (activations), so that a `return` statement
/// can answer the latest one, as in PlantUML.
#[derive(Default)]
struct Reader {
    parsed: Parsed,
    last: Option<Rc<Arrow>>,
    /// The stack of calls in progress, which `return` statements answer. Each is the last message before a
    /// participant was activated.
    calls: Vec<Rc<Arrow>>,
    activates_itself: bool,
    /// For each participant so far, whether anything other than its declaration refers to it.
    is_linked: BTreeMap<String, bool>,
    hides_unlinked: bool,
}

impl Reader {
    /// Records the participants of a line's statements. As in PlantUML, only the first mention can give a name.
    fn mention(&mut self, statements: &mut [Statement]) {
        let is_declaration = statements.iter().all(|it| it.declared().is_some());
        for statement in statements {
            if let Statement::Participant(id, name, _) = statement
                && self.is_linked.contains_key(id)
            {
                *name = None;
            }
            statement.change_ids(&mut |id| *self.is_linked.entry(id.clone()).or_default() |= !is_declaration);
        }
    }

    fn message(&mut self, mut rest: &str, is_parallel: bool) -> Option<Vec<Statement>> {
        let rest = &mut rest;
        // Skip an anchor and the markers for the diagram's edge.
        take_between(rest, "{", "}");
        let left = take_participant(rest);
        *rest = rest.trim_start().strip_prefix(['[', ']', '?']).filter(|_| left.is_none()).unwrap_or(rest);
        let mut shape = take_arrow(rest)?;
        let mut right = Vec::from_iter(take_participant(rest));
        *rest = rest.trim_start().strip_prefix(['[', ']', '?']).filter(|_| right.is_empty()).unwrap_or(rest);
        while let Some(behind) = rest.trim_start().strip_prefix('&') {
            *rest = behind;
            right.push(take_participant(rest)?);
        }
        let has_anchor = take_between(rest, "{", "}").is_some();
        *rest = rest.trim_start();
        let marks = take(rest, |it| "+-*!".contains(it));
        skip_styles(rest);
        let label = text(if rest.is_empty() { "" } else { rest.strip_prefix(':')? });
        if left.is_none() && right.is_empty() {
            return has_anchor.then(|| vec![Statement::LeftOut("durations")]);
        }
        let is_destroying = marks.contains('!') && shape.has_cross.contains(&true);
        if is_destroying {
            shape.has_cross = [false; 2];
        }
        let (from, to) =
            (left.as_ref().map(|it| it.0.clone()), right.iter().map(|it| it.0.clone()).collect());
        let (is_dashed, is_async) = (shape.is_dotted, shape.is_async);
        let forth = Arrow { from, to, label, is_lost: shape.has_cross[1], is_dashed, is_async, is_parallel };
        let is_parallel = is_parallel || shape.has_head[1];
        let mut back = Arrow { is_lost: shape.has_cross[0], is_parallel, ..forth.reversed() };
        // The participants after `&` receive the message, whichever way the arrow points.
        back.to.extend(forth.to.iter().skip(1).filter(|_| !shape.has_head[1]).cloned());
        self.last = Some(Rc::new(if shape.has_head[1] { forth.clone() } else { back.clone() }));
        let implied = if shape.is_dotted { "--" } else { "++" };
        self.activate(if marks.is_empty() && self.activates_itself && !shape.has_cross.contains(&true) {
            implied
        } else {
            marks
        });
        let mut all = Vec::from_iter(
            left.into_iter().chain(right).map(|(id, name)| Statement::Participant(id, name, 0)),
        );
        all.extend(marks.contains(['+', '-']).then_some(ACTIVATION));
        all.extend(marks.contains(['*', '!']).then_some(LIFE));
        all.extend((marks.contains('*') && !shape.is_hidden).then_some(Statement::Creation));
        all.extend(is_destroying.then_some(DESTROYING));
        all.extend(shape.is_slanted.then_some(Statement::LeftOut("slants")));
        all.extend(shape.is_hidden.then_some(Statement::LeftOut("hidden arrows")));
        all.extend((shape.has_head[1] && !shape.is_hidden).then_some(Statement::Arrow(forth)));
        all.extend((shape.has_head[0] && !shape.is_hidden).then_some(Statement::Arrow(back)));
        Some(all)
    }

    /// Parses `B ++` and `B --`, the short forms of `activate B` and `deactivate B`.
    fn activation(&mut self, mut rest: &str) -> Option<Vec<Statement>> {
        let (id, name) = take_participant(&mut rest)
            .filter(|(id, _)| !is_among(id, "return title else group alt opt loop par break critical"))?;
        let (marks, mut rest) = rest.trim_start().split_at_checked(2)?;
        skip_styles(&mut rest);
        (rest.is_empty() && ["++", "--"].contains(&marks)).then(|| {
            self.activate(marks);
            vec![Statement::Participant(id, name, 0), ACTIVATION]
        })
    }

    /// Applies PlantUML's activation markers. `++` records the last message as a call in progress, and `--`
    /// ends the latest such call.
    fn activate(&mut self, marks: &str) {
        for mark in marks.chars().step_by(2) {
            match mark {
                '+' => self.calls.extend(self.last.clone()),
                '-' => drop(self.calls.pop()),
                _ => {}
            }
        }
    }

    /// Consumes the lines up to `end WORD`, and returns them joined into one.
    fn until_end(
        &mut self,
        opening: (u32, &str),
        word: &str,
        lines: &mut dyn Iterator<Item = (u32, &str)>,
    ) -> String {
        let mut is_closing = |line: &str| {
            let line = line.to_ascii_lowercase().replace(' ', "");
            line.strip_prefix("end").is_some_and(|it| {
                it.len() <= word.len() + 1 && it.ends_with(word) || it.is_empty() && word == "ref"
            })
        };
        self.parsed.enclosed(opening, lines, (&format!("end {word}"), &mut is_closing))
    }

    fn keyword(
        &mut self,
        opening @ (_, line): (u32, &str),
        lines: &mut dyn Iterator<Item = (u32, &str)>,
    ) -> Option<Vec<Statement>> {
        let line = line.strip_prefix('@').filter(|it| it.starts_with("newpage")).unwrap_or(line);
        let is_directive = line.starts_with('!');
        let (mut word, mut rest) = first_word(&line[usize::from(is_directive)..]);
        if is_among(word, POSITIONS) || word == "unquoted" {
            (word, rest) = first_word(rest.trim_start());
        }
        let word = format!("{}{}", if is_directive { "!" } else { "" }, word.to_ascii_lowercase());
        let (word, rest) = (word.as_str(), rest.trim());
        let block = BLOCKS.iter().find(|(words, _)| is_among(word, words));
        let statement = match word {
            _ if is_among(word, PARTICIPANTS) => {
                return Some(match self.participant(opening, rest, lines)? {
                    Statement::Participant(id, ..) if self.is_linked.contains_key(&id) => {
                        vec![Statement::Redeclared(id)]
                    }
                    participant => declaration(word, participant),
                });
            }
            "create" => {
                let (kind, behind) = first_word(rest);
                let has_kind = is_among(kind, PARTICIPANTS) && !behind.is_empty();
                let participant = self.participant(opening, if has_kind { behind } else { rest }, lines)?;
                let kind = if has_kind { kind } else { "" };
                return Some(
                    declaration(kind, participant).into_iter().chain([LIFE, Statement::Creation]).collect(),
                );
            }
            "activate" | "deactivate" => {
                self.activate(if word == "activate" { "++" } else { "--" });
                let named =
                    take_participant(&mut &*rest).map(|(id, name)| Statement::Participant(id, name, 0));
                return Some(named.into_iter().chain([ACTIVATION]).collect());
            }
            "destroy" => {
                let named =
                    take_name(&mut &*rest).map(|(id, _)| Statement::Participant(id.to_owned(), None, 0));
                return Some(named.into_iter().chain([LIFE]).collect());
            }
            "ref" => {
                let mut rest = rest;
                skip_styles(&mut rest);
                rest = first_word(rest).1;
                let ids = take_ids(&mut rest);
                skip_styles(&mut rest);
                if !rest.contains(':') {
                    self.until_end(opening, word, lines);
                }
                let named = ids.into_iter().map(|id| Statement::Participant(id, None, 0));
                return Some(named.chain([REFERENCES]).collect());
            }
            "hide" | "show" if is_among(rest, "unlinked @unlinked") => {
                self.hides_unlinked = word == "hide";
                STYLE
            }
            "autoactivate" => {
                self.activates_itself = !is_among(rest, "off");
                ACTIVATION
            }
            "return" => {
                let (call, mut label) = (self.calls.pop().or_else(|| self.last.clone())?, rest);
                // Skip a leading colour, but keep a label such as `#7`.
                if label.starts_with('#') && label.contains(' ') {
                    take(&mut label, |it| it != ' ');
                }
                let answer = Arrow {
                    label: text(label),
                    is_dashed: true,
                    is_async: false,
                    is_parallel: false,
                    ..call.reversed()
                };
                self.last = Some(Rc::new(answer.clone()));
                Statement::Arrow(answer)
            }
            "note" | "hnote" | "rnote" => self.note(opening, rest, lines)?,
            "title" if rest.is_empty() => Statement::Title(text(&self.until_end(opening, word, lines))),
            "title" => Statement::Title(text(rest.trim_start_matches(':'))),
            "end" if is_among(rest, "box") => STYLE,
            "end" | "!endif" => Statement::End,
            "else" | "also" | "!else" | "!elseif" => Statement::Branch(line.to_owned()),
            _ if let Some((_, block)) = block => Statement::Open(*block, line.to_owned()),
            _ if is_directive => PREPROCESSOR,
            _ if ["==", "...", "…", "||"].iter().any(|sign| line.starts_with(sign)) => DIVIDERS,
            _ if line.starts_with("<style>") => {
                if !line.contains("</style>") {
                    self.parsed.enclosed(opening, lines, ("</style>", &mut |it| it.contains("</style>")));
                }
                STYLE
            }
            _ => {
                let (_, skipped) = SKIPPED.into_iter().find(|(words, _)| is_among(word, words))?;
                self.skip_body(opening, (word, rest), lines);
                skipped
            }
        };
        Some(vec![statement])
    }

    /// Skips the body of an unsupported construct, if it spans several lines.
    fn skip_body(
        &mut self,
        opening: (u32, &str),
        (word, rest): (&str, &str),
        lines: &mut dyn Iterator<Item = (u32, &str)>,
    ) {
        let has_no_text = rest.split_whitespace().all(|it| is_among(it, POSITIONS));
        if is_among(word, "legend header footer caption") && has_no_text {
            self.until_end(opening, word, lines);
        } else if word == "sprite" && rest.contains("<svg") && !rest.contains("</svg>") {
            self.parsed.enclosed(opening, lines, ("</svg>", &mut |it| it.contains("</svg>")));
        } else if rest.ends_with('{') {
            let mut depth = 1;
            let mut is_closing = |line: &str| {
                depth += i32::from(line.ends_with('{')) - i32::from(line == "}");
                depth == 0
            };
            self.parsed.enclosed(opening, lines, ("}", &mut is_closing));
        }
    }

    fn participant(
        &mut self,
        opening: (u32, &str),
        mut rest: &str,
        lines: &mut dyn Iterator<Item = (u32, &str)>,
    ) -> Option<Statement> {
        let (id, mut name) = take_participant(&mut rest)?;
        skip_styles(&mut rest);
        let mut order = 0;
        if let (word, behind) = first_word(rest)
            && is_among(word, "order")
        {
            rest = behind.trim_start();
            order = take(&mut rest, |it| it.is_ascii_digit() || it == '-').parse().ok()?;
            skip_styles(&mut rest);
        }
        if rest == "[" {
            let inside = self.parsed.enclosed(opening, lines, ("]", &mut |it| it == "]"));
            name = Some(text(inside.replace("----", "").trim_start_matches('=')));
        } else if !rest.is_empty() {
            return None;
        }
        Some(Statement::Participant(id, name, order))
    }

    fn note(
        &mut self,
        opening: (u32, &str),
        mut rest: &str,
        lines: &mut dyn Iterator<Item = (u32, &str)>,
    ) -> Option<Statement> {
        skip_styles(&mut rest);
        let (side, behind) = first_word(rest);
        if !is_among(side, "left right over across top bottom") {
            return None;
        }
        let (word, behind_word) = first_word(behind.trim_start());
        rest = if is_among(word, "of") { behind_word } else { behind };
        let ids = take_ids(&mut rest);
        skip_styles(&mut rest);
        let label = match rest.split_once(':') {
            Some((_, label)) => label.to_owned(),
            None => self.until_end(opening, "note", lines),
        };
        Some(Statement::Note(ids, text(&label)))
    }
}
