//! Reads blocks and statements.

use super::Parser;
use crate::error::{Result, mistake};
use crate::lexer::Kind;
use crate::syntax::{Arm, Block, Expr, ExprKind, Ident, Operator, Span, Statement, StatementKind, Test};
use crate::{LineKind, habits};

const KEYWORDS: [&str; 12] =
    ["if", "for", "while", "return", "skip", "add", "remove", "send", "reply", "set", "stop", "announce"];

const SEND: &str = "write `send Name(fields) to node`";
const SET_TIMER: &str = "write `set timer name to 100`, or assign with `name ← value`";

impl Parser<'_> {
    /// Reads a colon, and the statements after it or below it, whose lines have this `depth`.
    pub(super) fn block(&mut self, depth: usize) -> Result<Block> {
        let (colon, outer) = (self.peek().span, self.indent());
        self.expect(":", "end the line with `:`, and indent what belongs to it")?;
        let mut block = Vec::new();
        if self.peek().kind != Kind::End {
            self.simple_statements(&mut block)?;
            return Ok(block);
        }
        self.end_line("")?;
        let own = self.indent();
        if own <= outer {
            return Err(mistake(
                colon,
                "nothing is indented below this line",
                "indent its statements, or write `skip`",
            ));
        }
        while self.indent() > outer {
            if self.indent() != own {
                return Err(self.misaligned());
            }
            self.nested(|parser| parser.line_of_block(depth, &mut block))?;
        }
        Ok(block)
    }

    fn line_of_block(&mut self, depth: usize, block: &mut Block) -> Result<()> {
        let first = self.peek();
        if first.kind != Kind::Symbol || !matches!(first.text, "if" | "for" | "while") {
            self.begin_line(depth, LineKind::Simple);
            return self.simple_statements(block);
        }
        let (line, indent) = (self.begin_line(depth, LineKind::If), self.indent());
        self.next();
        let kind = match first.text {
            "for" => {
                if self.is_at("all") || self.is_at("each") && self.ahead(1).text != "in" {
                    let message = format!("a loop needs no `{}`", self.peek().text);
                    return Err(mistake(self.peek().span, message, "write `for x in items:`"));
                }
                StatementKind::For(self.binder()?, self.filter()?, self.block(depth + 1)?)
            }
            "while" => StatementKind::While(self.line_test(first.span)?, self.block(depth + 1)?),
            _ => {
                let mut arms =
                    vec![Arm { test: Some(self.line_test(first.span)?), line, body: self.block(depth + 1)? }];
                while arms[arms.len() - 1].test.is_some() && self.indent() == indent {
                    let Some(arm) = self.further_arm(depth)? else { break };
                    arms.push(arm);
                }
                StatementKind::If(arms)
            }
        };
        block.push(Statement { kind, span: first.span, line, strike: None });
        Ok(())
    }

    fn further_arm(&mut self, depth: usize) -> Result<Option<Arm>> {
        let keyword = self.peek();
        let (line, test) = if self.eat("elif") {
            (self.begin_line(depth, LineKind::Elif), Some(self.line_test(keyword.span)?))
        } else if self.eat("else") {
            if self.is_at("if") {
                return Err(mistake(keyword.span, "the language has no `else if`", "write `elif`"));
            }
            (self.begin_line(depth, LineKind::Else), None)
        } else {
            return Ok(None);
        };
        Ok(Some(Arm { test, line, body: self.block(depth + 1)? }))
    }

    /// Reads the test of the current line, which follows `keyword`.
    pub(super) fn line_test(&mut self, keyword: Span) -> Result<Test> {
        let (test, line) = (self.test(keyword)?, usize::from(self.current_line()));
        self.algorithm.lines[line].test = Some(test.expr.span.range());
        Ok(test)
    }

    /// Reads `if` and the test of the current line, if they are next.
    pub(super) fn filter(&mut self) -> Result<Option<Test>> {
        let keyword = self.peek().span;
        if self.eat("if") { self.line_test(keyword).map(Some) } else { Ok(None) }
    }

    fn simple_statements(&mut self, block: &mut Block) -> Result<()> {
        loop {
            let first = self.peek().span;
            let kind = self.simple_statement()?;
            block.push(Statement { kind, span: self.since(first), line: self.current_line(), strike: None });
            if !self.eat(";") || self.peek().kind == Kind::End {
                let is_else = self.is_at("else");
                return self.end_line(if is_else {
                    "put `else:` on its own line"
                } else {
                    "separate statements with `;`"
                });
            }
        }
    }

    fn simple_statement(&mut self) -> Result<StatementKind> {
        let (first, second) = (self.peek(), self.ahead(1));
        let is_symbol = |text: &str| second.kind == Kind::Symbol && second.text == text;
        let is_last = second.kind == Kind::End || is_symbol(";");
        // A keyword that is not reserved may also name a variable.
        let is_place = ["←", "=", ",", "."].into_iter().any(is_symbol)
            || is_symbol("[") && first.span.end == second.span.start;
        match first.text {
            _ if !matches!(first.kind, Kind::Name | Kind::Symbol) => {}
            "return" if !is_last => {
                let remedy = "assign the result to a variable, or write `define name(x) = value`";
                return Err(mistake(second.span, "`return` takes no value", remedy));
            }
            "if" | "for" | "while" => {
                let message = format!("`{}` must begin its line", first.text);
                return Err(mistake(first.span, message, "move it to a line of its own"));
            }
            "elif" | "else" => {
                let message = format!("this `{}` continues no `if`", first.text);
                return Err(mistake(first.span, message, "align it with its `if`, on a line of its own"));
            }
            "on" | "when" | "procedure" | "var" | "disk" | "define" if second.kind == Kind::Name => {
                let message = format!("`{}` cannot be inside a handler", first.text);
                return Err(mistake(
                    first.span,
                    message,
                    "align it with the role's other lines; a local needs no `var`",
                ));
            }
            _ if first.kind == Kind::Name && is_place => return self.assignment(),
            keyword if KEYWORDS.contains(&keyword) => {
                self.next();
                return self.keyword_statement(keyword);
            }
            _ if first.kind == Kind::Name && is_symbol("(") => {
                let name = self.ident("", "")?;
                return Ok(StatementKind::Call(name, 0, self.arguments()?));
            }
            name if first.kind == Kind::Name && is_last && habits::word(name).is_none() => {
                return Err(self.unknown_start(&KEYWORDS, &format!("to call a procedure, write `{name}()`")));
            }
            "(" => {
                return Err(self.unknown_start(&[], "assign several names without brackets: `a, b ← pair`"));
            }
            _ => {}
        }
        Err(self.unknown_start(&KEYWORDS, "write a statement, such as `name ← value` or `send Name to node`"))
    }

    fn keyword_statement(&mut self, keyword: &str) -> Result<StatementKind> {
        Ok(match keyword {
            "return" => StatementKind::Return,
            "skip" => StatementKind::Skip,
            "add" => {
                let item = self.expression()?;
                self.expect("to", "write `add item to collection`")?;
                StatementKind::Add { item, place: self.place()? }
            }
            "remove" => {
                let item = self.expression()?;
                self.expect("from", "write `remove item from collection`")?;
                StatementKind::Remove { item, place: self.place()? }
            }
            "send" | "reply" => {
                let (name, fields) = (self.ident("the message's name", SEND)?, self.arguments()?);
                if keyword == "reply" {
                    if self.is_at("to") {
                        return Err(mistake(self.peek().span, "`reply` always goes to the sender", SEND));
                    }
                    return Ok(StatementKind::Send(name, fields, None));
                }
                self.expect("to", SEND)?;
                if self.is_at("all") {
                    let remedy =
                        "write the name of a role for all its nodes, or `others` for the rest of this role";
                    return Err(mistake(self.peek().span, "`all` does not say which nodes", remedy));
                }
                StatementKind::Send(name, fields, Some(self.expression()?))
            }
            "set" | "stop" => {
                let example = if keyword == "set" { SET_TIMER } else { "write `stop timer name`" };
                if !self.eat("timer") || self.is_at("to") {
                    return Err(mistake(
                        self.peek().span,
                        "`timer` and the timer's name should be here",
                        example,
                    ));
                }
                let (name, mut arguments) = (self.ident("the timer's name", example)?, self.arguments()?);
                if arguments.len() > 1 {
                    return Err(mistake(
                        name.span,
                        "a timer has at most one argument",
                        "put them into one tuple",
                    ));
                }
                if keyword == "stop" {
                    return Ok(StatementKind::Timer(name, arguments.pop(), None));
                }
                self.expect("to", SET_TIMER)?;
                StatementKind::Timer(name, arguments.pop(), Some(self.expression()?))
            }
            _ => {
                let name = self.ident("the announcement's name", "write `announce Decided(value)`")?;
                StatementKind::Announce(name, 0, self.announced_fields()?)
            }
        })
    }

    /// Reads fields such as `(term, value: log[i])`. A name alone stands for itself.
    fn announced_fields(&mut self) -> Result<Vec<(Ident, Expr)>> {
        let mut fields = Vec::new();
        if self.eat("(") && !self.eat(")") {
            while fields.is_empty() || self.eat(",") {
                if self.peek().kind == Kind::Name && self.ahead(1).text == ":" {
                    let name = self.ident("", "")?;
                    self.next();
                    fields.push((name, self.expression()?));
                    continue;
                }
                let value = self.expression()?;
                let ExprKind::Name(name) = value.kind else {
                    let remedy = "put one before it, as in `announce Decided(value: x + 1)`";
                    return Err(mistake(value.span, "a property needs a name for this field", remedy));
                };
                fields.push((Ident { name, span: value.span }, value));
            }
            self.expect(")", "separate the fields with commas")?;
        }
        Ok(fields)
    }

    fn assignment(&mut self) -> Result<StatementKind> {
        let mut places = vec![self.place()?];
        while self.eat(",") {
            places.push(self.place()?);
        }
        if !self.eat("=") {
            self.expect("←", "write `name ← value`, or `<-`")?;
        }
        Ok(StatementKind::Assign(places, self.expression_or_tuple()?))
    }

    /// Reads a name, or a part of one such as `log[i].term`.
    fn place(&mut self) -> Result<Expr> {
        let place = self.postfix()?;
        let mut root = &place;
        loop {
            root = match &root.kind {
                ExprKind::Name(_) => return Ok(place),
                ExprKind::Field(whole, _) => whole,
                ExprKind::Binary(Operator::Index, parts) => &parts[0],
                _ => {
                    return Err(mistake(
                        place.span,
                        "this cannot be changed",
                        "name a variable, or a part of one",
                    ));
                }
            };
        }
    }
}
