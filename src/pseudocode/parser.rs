//! Reads the declarations of a text: its roles, handlers, definitions and properties.

mod expressions;
mod statements;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Word;

use crate::error::{Mistake, Result, mistake, nearest};
use crate::header::{Entry, KEYS};
use crate::lexer::{self, Kind, LogicalLine, PROPERTY_KEYWORDS, RESERVED, Token};
use crate::limits::{MAX_NESTING, MAX_NODES, MAX_PROPERTIES};
use crate::syntax::{Define, Expr, ExprKind, Formula, Handler, Ident, Name, Span, Trigger, Variable};
use crate::value::Value;
use crate::{Algorithm, Line, LineKind, Property, PropertyKind, Role, habits};

const IN_ROLE: [&str; 6] = ["on", "when", "procedure", "var", "disk", "define"];
const ROLE_EXAMPLE: &str = "write `role Node: A, B, C`";

pub(crate) struct Parser<'s> {
    lines: Vec<LogicalLine<'s>>,
    /// The indices of the current line and token.
    line: usize,
    at: usize,
    nesting: usize,
    algorithm: Algorithm,
}

/// Parses `source`, and returns its header unread.
pub(crate) fn parse(source: &str) -> Result<(Algorithm, Vec<Entry<'_>>)> {
    let (lines, summary) = lexer::lines(source)?;
    let mut parser = Parser { lines, line: 0, at: 0, nesting: 0, algorithm: Algorithm::default() };
    parser.algorithm.header.summary = summary;
    parser.algorithm.names = Name::BUILT_IN.map(Word::new).to_vec();
    let (mut entries, margin) = (Vec::new(), parser.indent().unwrap_or(0));
    while let Some(indent) = parser.indent() {
        let first = parser.peek();
        if indent != margin {
            return Err(mistake(
                first.span,
                "this line is indented, but belongs to nothing",
                "remove its indentation",
            ));
        }
        match (first.text, parser.lines[parser.line].tokens.get(2).copied()) {
            (_, Some(value)) if value.kind == Kind::Raw && KEYS.contains(&first.text) => {
                entries.push((parser.lines[parser.line].number, first, value));
                parser.line += 1;
            }
            ("role", _) => parser.role(margin)?,
            ("define", _) => parser.define(None)?,
            (keyword, _) if PROPERTY_KEYWORDS.contains(&keyword) => parser.property()?,
            (keyword, _) if IN_ROLE.contains(&keyword) => {
                let remedy = "indent it below a line such as `role Node: A, B, C`";
                return Err(mistake(first.span, format!("`{keyword}` belongs to a role"), remedy));
            }
            _ => {
                let known = [&KEYS[..], &PROPERTY_KEYWORDS, &["role", "define"]].concat();
                return Err(
                    parser.unknown_start(&known, "begin it with `role`, `define`, `always` or `title:`")
                );
            }
        }
    }
    if parser.algorithm.roles.is_empty() {
        return Err(mistake(Span::default(), "the text has no role", ROLE_EXAMPLE));
    }
    Ok((parser.algorithm, entries))
}

impl<'s> Parser<'s> {
    fn indent(&self) -> Option<usize> {
        self.lines.get(self.line).map(|it| it.indent)
    }

    fn peek(&self) -> Token<'s> {
        self.ahead(0)
    }

    fn ahead(&self, count: usize) -> Token<'s> {
        let tokens = &self.lines[self.line].tokens;
        tokens[(self.at + count).min(tokens.len() - 1)]
    }

    fn next(&mut self) -> Token<'s> {
        let token = self.peek();
        self.at += usize::from(token.kind != Kind::End);
        token
    }

    /// Returns the span from `first` to the last token that was read.
    fn since(&self, first: Span) -> Span {
        first.to(self.lines[self.line].tokens[self.at.max(1) - 1].span)
    }

    fn is_at(&self, text: &str) -> bool {
        let token = self.peek();
        token.text == text && matches!(token.kind, Kind::Name | Kind::Symbol)
    }

    fn eat(&mut self, text: &str) -> bool {
        let is_there = self.is_at(text);
        self.at += usize::from(is_there);
        is_there
    }

    fn expect(&mut self, text: &str, remedy: &str) -> Result<()> {
        if self.eat(text) { Ok(()) } else { Err(self.unexpected(&format!("`{text}`"), remedy)) }
    }

    /// Reports that the next token is not the `wanted` one. A habit's own remedy takes precedence.
    fn unexpected(&self, wanted: &str, remedy: &str) -> Mistake {
        let token = self.peek();
        let message = match token.kind {
            Kind::End => format!("{wanted} is missing at the end of the line"),
            _ => format!("{wanted} should be here, not `{}`", token.text),
        };
        let habit = match token.kind {
            Kind::Name => habits::word(token.text),
            Kind::Symbol if token.text == "←" => Some("compare with `=`, and write `< -1` with a space"),
            _ => None,
        };
        mistake(token.span, message, habit.unwrap_or(remedy))
    }

    fn unknown_start(&self, known: &[&str], remedy: &str) -> Mistake {
        let token = self.peek();
        let lower = token.text.to_lowercase();
        let near = nearest(token.text, known).map(|near| format!("did you mean `{near}`?"));
        let habit = habits::word(&lower).filter(|_| !known.contains(&lower.as_str())).map(str::to_owned);
        let remedy = habit.or(near).unwrap_or_else(|| remedy.to_owned());
        mistake(token.span, format!("this line cannot begin with `{}`", token.text), remedy)
    }

    fn intern(&mut self, token: Token<'_>) -> Ident {
        let names = &mut self.algorithm.names;
        let index = names.iter().position(|it| *it == token.text).unwrap_or_else(|| {
            names.push(token.text.to_owned().into());
            names.len() - 1
        });
        Ident { name: Name(index as u16), span: token.span }
    }

    fn ident(&mut self, wanted: &str, remedy: &str) -> Result<Ident> {
        let token = self.peek();
        if token.kind == Kind::Name {
            self.at += 1;
            return Ok(self.intern(token));
        }
        let is_reserved = token.kind == Kind::Symbol && RESERVED.contains(&token.text);
        Err(self.unexpected(
            wanted,
            if is_reserved { "that word is reserved, so choose another" } else { remedy },
        ))
    }

    /// Calls `parse` one level deeper.
    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let before = self.nesting;
        self.deepen()?;
        let result = parse(self);
        self.nesting = before;
        result
    }

    fn deepen(&mut self) -> Result<()> {
        self.nesting += 1;
        if self.nesting <= MAX_NESTING {
            return Ok(());
        }
        let message = format!("this is nested more than {MAX_NESTING} levels deep");
        Err(mistake(self.peek().span, message, "move a part of it into a `define` or a `procedure`"))
    }

    /// Adds the current line to the algorithm's lines.
    fn begin_line(&mut self, depth: usize, kind: LineKind) -> u16 {
        let LogicalLine { number, tokens, comment, .. } = &self.lines[self.line];
        let range = tokens[0].span.to(tokens[tokens.len() - 1].span).range();
        self.algorithm.lines.push(Line {
            number: *number,
            range,
            depth,
            kind,
            test: None,
            comment: comment.clone(),
        });
        self.current_line()
    }

    fn current_line(&self) -> u16 {
        self.algorithm.lines.len() as u16 - 1
    }

    fn end_line(&mut self, remedy: &str) -> Result<()> {
        if self.peek().kind != Kind::End {
            return Err(self.unexpected("the end of the line", remedy));
        }
        (self.line, self.at) = (self.line + 1, 0);
        Ok(())
    }

    fn role(&mut self, margin: usize) -> Result<()> {
        self.next();
        let ident = self.ident("the role's name", ROLE_EXAMPLE)?;
        self.expect(":", ROLE_EXAMPLE)?;
        let mut nodes = Vec::new();
        while nodes.is_empty() || self.eat(",") {
            let node = self.ident("a node's name", "name each node, as in `role Node: A, B, C`")?;
            let name = self.algorithm.name(node.name).clone();
            if self.algorithm.nodes.contains(&name) {
                return Err(mistake(
                    node.span,
                    format!("there is already a node `{name}`"),
                    "give each node one role",
                ));
            }
            if self.algorithm.nodes.len() == MAX_NODES {
                return Err(mistake(
                    node.span,
                    format!("a text has at most {MAX_NODES} nodes"),
                    "remove some",
                ));
            }
            nodes.push(NodeId(self.algorithm.nodes.len() as u16));
            self.algorithm.nodes.push(name);
        }
        self.end_line("separate the nodes with commas")?;
        let (index, first) = (self.algorithm.roles.len(), self.algorithm.lines.len());
        for node in &nodes {
            let others = Value::nodes(nodes.iter().filter(|it| *it != node).map(|it| it.0));
            self.algorithm.members.push((index, others));
        }
        let (mut variables, mut handlers) = (Vec::new(), Vec::new());
        let own = self.indent().filter(|it| *it > margin);
        while let Some(indent) = self.indent().filter(|it| *it > margin) {
            match self.peek().text {
                _ if Some(indent) != own => return Err(self.misaligned()),
                "var" | "disk" => self.variables(&mut variables)?,
                "define" => self.define(Some(index as u16))?,
                "on" | "when" | "procedure" => handlers.push(self.handler()?),
                keyword if keyword == "role" || PROPERTY_KEYWORDS.contains(&keyword) => {
                    let message = format!("`{keyword}` cannot be inside a role");
                    return Err(mistake(self.peek().span, message, "remove its indentation"));
                }
                _ if matches!(self.ahead(1).text, "←" | "=") => {
                    let remedy = format!(
                        "declare it with `var {} = …`, or indent it below a handler",
                        self.peek().text
                    );
                    return Err(mistake(self.peek().span, "this assignment is outside any handler", remedy));
                }
                _ => {
                    return Err(
                        self.unknown_start(&IN_ROLE, "indent it below a handler, such as `on start:`")
                    );
                }
            }
        }
        self.algorithm.roles.push(Role {
            name: self.algorithm.name(ident.name).clone(),
            nodes,
            shown: Vec::new(),
            timers: Vec::new(),
            has_disk: variables.iter().any(|it| it.is_on_disk),
            lines: first..self.algorithm.lines.len(),
            span: ident.span,
            variables,
            handlers,
        });
        Ok(())
    }

    fn misaligned(&self) -> Mistake {
        let remedy =
            "align it with the lines that it belongs to; only a line that ends in `:` opens a deeper block";
        mistake(self.peek().span, "this line's indentation matches no block", remedy)
    }

    fn variables(&mut self, variables: &mut Vec<Variable>) -> Result<()> {
        const EXAMPLE: &str = "give each variable its first value, as in `var term = 0, votedFor = none`";
        let (line, is_on_disk) = (self.begin_line(0, LineKind::Head), self.next().text == "disk");
        loop {
            let ident = self.ident("a variable's name", EXAMPLE)?;
            if !self.eat("←") {
                self.expect("=", EXAMPLE)?;
            }
            variables.push(Variable {
                ident,
                initial: self.expression()?,
                slots: 0,
                is_on_disk,
                strike: None,
                line,
            });
            if !self.eat(",") {
                return self.end_line("separate variables with commas");
            }
        }
    }

    fn define(&mut self, role: Option<u16>) -> Result<()> {
        const EXAMPLE: &str = "write `define majority = size(Node) / 2 + 1`";
        let line = self.begin_line(0, LineKind::Head);
        self.next();
        let ident = self.ident("a name", EXAMPLE)?;
        let parameters = self.parameters(false)?.0;
        self.expect("=", EXAMPLE)?;
        let body = self.expression()?;
        self.algorithm.defines.push(Define { ident, role, parameters, body, slots: 0, line });
        self.end_line("a definition is one expression")
    }

    /// Reads names in brackets, if there are any. A command's may have choices.
    fn parameters(&mut self, has_choices: bool) -> Result<(Vec<Ident>, Vec<Option<Expr>>)> {
        let (mut names, mut choices) = (Vec::new(), Vec::new());
        if self.eat("(") && !self.eat(")") {
            while names.is_empty() || self.eat(",") {
                names.push(self.ident("a name", "name each field, and test its value with `if`")?);
                choices.push(if has_choices && self.eat("in") { Some(self.expression()?) } else { None });
            }
            self.expect(")", "list only names, separated by commas")?;
        }
        Ok((names, choices))
    }

    fn handler(&mut self) -> Result<Handler> {
        const EXAMPLE: &str =
            "write `on Vote(term) from p if condition:`, of which only the name and `:` are needed";
        let first = self.begin_line(0, LineKind::Head);
        let keyword = self.next();
        let (mut trigger, mut span) = (Trigger::When, keyword.span);
        if keyword.text != "when" {
            let (word, is_pair) =
                (self.peek(), self.ahead(1).kind == Kind::Name && self.ahead(1).text != "from");
            let is_keyword = keyword.text == "on" && is_pair && matches!(word.text, "timer" | "command");
            if is_pair && !is_keyword {
                let message = format!("`{}` has no meaning in a handler's first line", word.text);
                return Err(mistake(word.span, message, habits::word(word.text).unwrap_or(EXAMPLE)));
            }
            self.at += usize::from(is_keyword);
            let ident = self.ident("a name", EXAMPLE)?;
            span = ident.span;
            trigger = match word.text {
                _ if keyword.text == "procedure" => Trigger::Procedure(ident.name),
                "timer" if is_keyword => Trigger::Timer(ident.name),
                "command" if is_keyword => Trigger::Command(ident.name),
                "start" => Trigger::Start,
                "crash" => Trigger::Crash,
                "timer" | "timeout" | "command" | "init" | "restart" | "recovery" | "receive" => {
                    let remedy =
                        "write `on start:`, `on timer name:`, `on command name:` or `on Message(fields):`";
                    return Err(mistake(span, format!("there is no event `{}`", word.text), remedy));
                }
                _ => Trigger::Message(ident.name),
            };
        }
        let (mut parameters, mut choices, mut sender) = (Vec::new(), Vec::new(), None);
        if trigger != Trigger::When {
            (parameters, choices) = self.parameters(matches!(trigger, Trigger::Command(_)))?;
        }
        if matches!(trigger, Trigger::Message(_)) && self.eat("from") {
            sender = Some(self.ident("a name for the sender", EXAMPLE)?);
        }
        let guard = match trigger {
            Trigger::When => Some(self.line_test(keyword.span)?),
            Trigger::Procedure(_) => None,
            _ => self.filter()?,
        };
        let body = self.block(1)?;
        let lines = first..self.algorithm.lines.len() as u16;
        Ok(Handler { trigger, span, parameters, choices, sender, guard, body, slots: 0, lines })
    }

    fn property(&mut self) -> Result<()> {
        let line = self.begin_line(0, LineKind::Head);
        let (keyword, name) = (self.next(), self.next());
        let example = format!("write `{} some name: condition`", keyword.text);
        let words = Vec::from_iter(name.text.split_whitespace()).join(" ");
        let is_linearizable =
            keyword.text == "always" && words == "linearizable" && self.peek().kind == Kind::End;
        let (kind, expr) = if is_linearizable {
            (
                PropertyKind::Linearizable,
                Expr { kind: ExprKind::Constant(Value::Bool(true)), span: name.span },
            )
        } else {
            if words.is_empty() || words.contains(['(', '=', '<', '>', '≤', '≥', '{']) || !self.eat(":") {
                return Err(mistake(name.span, "a property needs a name and a colon", example));
            }
            let kind = match keyword.text {
                "always" => PropertyKind::Always,
                "eventually" => PropertyKind::Eventually,
                _ => PropertyKind::Sometimes,
            };
            (kind, self.expression()?)
        };
        let words = if is_linearizable { "linearizability".to_owned() } else { words };
        let lower = words.to_lowercase();
        let id = Vec::from_iter(lower.split(|it: char| " ,;|'’\"".contains(it)).filter(|it| !it.is_empty()))
            .join("-");
        let properties = &mut self.algorithm.properties;
        if properties.iter().any(|it| it.id == id.as_str()) {
            return Err(mistake(name.span, format!("there is already a property `{words}`"), "rename one"));
        }
        if properties.len() == MAX_PROPERTIES {
            let message = format!("a text has at most {MAX_PROPERTIES} properties");
            return Err(mistake(name.span, message, "join two with `and`"));
        }
        let mut letters = words.chars();
        let name = String::from_iter(letters.next().into_iter().flat_map(char::to_uppercase).chain(letters));
        let says = self.algorithm.lines[usize::from(line)].comment.clone().into();
        let formula = Formula { expr, slots: 0, reads: 0 };
        properties.push(Property { id: id.into(), name: name.into(), says, kind, formula });
        self.end_line("join two conditions with `and`")
    }
}
