//! Reads expressions, from the weakest operator to the strongest.

use super::Parser;
use crate::error::{Result, mistake};
use crate::habits;
use crate::lexer::Kind;
use crate::syntax::{
    Binder, Comparison, Comprehension, Expr, ExprKind, Operator, Quantifier, Shape, Span, Test,
};
use crate::value::{Items, Value};

const COMPARISONS: [(&str, Comparison); 8] = [
    ("=", Comparison::Equal),
    ("≠", Comparison::Unequal),
    ("<", Comparison::Less),
    ("≤", Comparison::AtMost),
    (">", Comparison::Greater),
    ("≥", Comparison::AtLeast),
    ("in", Comparison::In),
    ("∉", Comparison::NotIn),
];

/// The arithmetic operators, by rising strength.
const LEVELS: [&[(&str, Operator)]; 3] = [
    &[("..", Operator::Range)],
    &[("+", Operator::Add), ("-", Operator::Subtract)],
    &[("*", Operator::Multiply), ("/", Operator::Divide), ("mod", Operator::Modulo)],
];

impl Parser<'_> {
    fn finish(&self, first: Span, kind: ExprKind) -> Expr {
        Expr { kind, span: self.since(first) }
    }

    pub(super) fn expression(&mut self) -> Result<Expr> {
        self.nested(|parser| {
            let (first, value) = (parser.peek().span, parser.logic(true)?);
            let keyword = parser.peek().span;
            if !parser.eat("if") {
                return Ok(value);
            }
            let test = parser.test(keyword)?;
            parser.expect(
                "else",
                "write `a if condition else b`, or put `if condition:` before the statement",
            )?;
            let other = parser.expression()?;
            Ok(parser.finish(first, ExprKind::Conditional(Box::new(test), Box::new([value, other]))))
        })
    }

    /// Reads `a`, or `a, b` as a tuple.
    pub(super) fn expression_or_tuple(&mut self) -> Result<Expr> {
        let (first, mut items) = (self.peek().span, vec![self.expression()?]);
        if !self.is_at(",") {
            return Ok(items.remove(0));
        }
        while self.eat(",") {
            items.push(self.expression()?);
        }
        Ok(self.finish(first, ExprKind::Collection(Shape::Tuple, items)))
    }

    /// Reads the condition that follows `keyword`.
    pub(super) fn test(&mut self, keyword: Span) -> Result<Test> {
        let expr = self.nested(|parser| parser.logic(true))?;
        Ok(Test { expr, keyword, line: self.current_line(), strikes: [None; 2] })
    }

    fn logic(&mut self, is_or: bool) -> Result<Expr> {
        let (first, mut operands) = (self.peek().span, Vec::new());
        while operands.is_empty() || self.eat(if is_or { "or" } else { "and" }) {
            operands.push((if is_or { self.logic(false)? } else { self.negation()? }, None));
        }
        if operands.len() == 1 {
            return Ok(operands.remove(0).0);
        }
        Ok(self.finish(first, ExprKind::Logic(is_or, operands)))
    }

    fn negation(&mut self) -> Result<Expr> {
        let first = self.peek();
        if self.eat("not") {
            let operand = self.nested(Self::negation)?;
            return Ok(self.finish(first.span, ExprKind::Not(Box::new(operand))));
        }
        if self.eat("all") || self.eat("any") {
            let example = format!("write `{} x in items: condition`", first.text);
            if self.is_at("(") && self.ahead(2).text != "," {
                return Err(mistake(first.span, format!("`{}` is not a function", first.text), example));
            }
            let (binders, filter) = self.nested(Self::binders)?;
            self.expect(":", &example)?;
            let kind = if first.text == "all" { Quantifier::All } else { Quantifier::Any };
            let body = vec![self.nested(|parser| parser.logic(true))?];
            return Ok(self.finish(
                first.span,
                ExprKind::Over(Box::new(Comprehension { kind, binders, filter, body })),
            ));
        }
        let left = self.arithmetic(0)?;
        let Some(comparison) = self.comparison() else { return Ok(left) };
        let (right, next) = (self.arithmetic(0)?, self.peek().span);
        if self.comparison().is_some() {
            return Err(mistake(next, "comparisons cannot be chained", "write `a < b and b < c`"));
        }
        Ok(self.finish(first.span, ExprKind::Compare(comparison, Box::new([left, right]))))
    }

    fn comparison(&mut self) -> Option<Comparison> {
        if self.is_at("not") && self.ahead(1).text == "in" {
            self.at += 2;
            return Some(Comparison::NotIn);
        }
        COMPARISONS.into_iter().find(|it| self.eat(it.0)).map(|it| it.1)
    }

    fn arithmetic(&mut self, level: usize) -> Result<Expr> {
        let first = self.peek().span;
        let Some(operators) = LEVELS.get(level) else {
            if !self.eat("-") {
                return self.postfix();
            }
            let operand = self.nested(|parser| parser.arithmetic(level))?;
            return Ok(self.finish(first, ExprKind::Negate(Box::new(operand))));
        };
        let (mut left, nesting) = (self.arithmetic(level + 1)?, self.nesting);
        while let Some(&(_, operator)) = operators.iter().find(|it| self.eat(it.0)) {
            // A chain of operators is a deep tree too.
            self.deepen()?;
            if operator == Operator::Range && self.is_at("]") {
                return Err(self.unexpected("the range's end", "write `list[2..size(list)]`"));
            }
            let right = self.arithmetic(level + 1)?;
            left = self.finish(first, ExprKind::Binary(operator, Box::new([left, right])));
        }
        self.nesting = nesting;
        Ok(left)
    }

    pub(super) fn postfix(&mut self) -> Result<Expr> {
        let (first, nesting) = (self.peek().span, self.nesting);
        let mut value = self.atom()?;
        loop {
            let kind = if self.eat("[") {
                let index = self.expression_or_tuple()?;
                self.expect("]", "write `list[1..n]` for a part of a list, whose first item is `list[1]`")?;
                ExprKind::Binary(Operator::Index, Box::new([value, index]))
            } else if self.eat(".") {
                let (method, field) = (self.peek().text, self.ident("a field's name", "write `entry.term`")?);
                if self.is_at("(") {
                    let remedy = match method {
                        "add" => "write `add item to collection`",
                        "remove" => "write `remove item from collection`",
                        "get" => "write `map[key]`, which is `none` for a missing key",
                        "contains" | "has" | "includes" => "write `item in collection`",
                        _ => habits::word(method)
                            .unwrap_or("put the value in the brackets, as in `size(votes)`"),
                    };
                    return Err(mistake(field.span, "values have no methods", remedy));
                }
                ExprKind::Field(Box::new(value), field)
            } else {
                self.nesting = nesting;
                return Ok(value);
            };
            self.deepen()?;
            value = self.finish(first, kind);
        }
    }

    /// Reads expressions in round brackets, if there are any.
    pub(super) fn arguments(&mut self) -> Result<Vec<Expr>> {
        let mut arguments = Vec::new();
        if self.eat("(") && !self.eat(")") {
            while arguments.is_empty() || self.eat(",") {
                arguments.push(self.expression()?);
            }
            let is_loop = self.is_at("for");
            self.expect(
                ")",
                if is_loop { "put `[x for …]` in brackets" } else { "list only values, with commas" },
            )?;
        }
        Ok(arguments)
    }

    fn atom(&mut self) -> Result<Expr> {
        let token = self.peek();
        if token.kind == Kind::Name {
            let name = self.ident("", "")?.name;
            let kind =
                if self.is_at("(") { ExprKind::Call(name, self.arguments()?) } else { ExprKind::Name(name) };
            return Ok(self.finish(token.span, kind));
        }
        let value = match (token.kind, token.text) {
            (Kind::Number, digits) => Value::Number(digits.parse().map_err(|_| {
                mistake(token.span, "this number is too large", "use one with at most 18 digits")
            })?),
            (Kind::Word, text) => self.word(text),
            (Kind::Symbol, "true" | "false") => Value::Bool(token.text == "true"),
            (Kind::Symbol, "none") => Value::None,
            (Kind::Symbol, "∅") => Value::Set(Items::default()),
            (Kind::Symbol, "(" | "[" | "{") => {
                self.next();
                let kind =
                    if token.text == "(" { self.round()? } else { self.collection(token.text == "{")? };
                return Ok(self.finish(token.span, kind));
            }
            _ if token.text == "if" => {
                let remedy = "write `a if condition else b`, or `not a or b` for “if a then b”";
                return Err(self.unexpected("a value", remedy));
            }
            _ => return Err(self.unexpected("a value", "write a name, a number, or a word in quotes")),
        };
        self.next();
        Ok(self.finish(token.span, ExprKind::Constant(value)))
    }

    /// Returns the word `text`. Equal words share their memory, which makes them quick to compare.
    fn word(&mut self, text: &str) -> Value {
        let words = &mut self.algorithm.words;
        if let Some(known) = words.iter().find(|it| *it.0 == text) {
            return Value::Word(known.clone());
        }
        let value = Value::word(text);
        if let Value::Word(word) = &value {
            words.push(word.clone());
        }
        value
    }

    /// Reads the rest of `(a)`, `(a, b)` or `(name: a)`.
    fn round(&mut self) -> Result<ExprKind> {
        const RECORD: &str = "name every field of a record, as in `(term: 1, value: v)`";
        if self.peek().kind != Kind::Name || self.ahead(1).text != ":" {
            let inside = self.expression_or_tuple()?;
            self.expect(")", "separate the parts of a tuple with commas")?;
            return Ok(inside.kind);
        }
        let mut parts = Vec::new();
        while parts.is_empty() || self.eat(",") {
            let field = self.ident("a field's name", RECORD)?;
            self.expect(":", RECORD)?;
            parts.extend([
                Expr { kind: ExprKind::Constant(field.name.key()), span: field.span },
                self.expression()?,
            ]);
        }
        self.expect(")", RECORD)?;
        Ok(ExprKind::Collection(Shape::Record, parts))
    }

    /// Reads the rest of a list, or else of a set or a map.
    fn collection(&mut self, has_braces: bool) -> Result<ExprKind> {
        let (close, mut shape) = if has_braces { ("}", Shape::Set) } else { ("]", Shape::List) };
        let mut parts = Vec::new();
        if has_braces && self.eat(":") {
            shape = Shape::Map;
        } else {
            while (parts.is_empty() || self.eat(",")) && !self.is_at(close) {
                parts.push(self.expression()?);
                if has_braces && parts.len() == 1 && self.is_at(":") {
                    shape = Shape::Map;
                }
                if shape == Shape::Map {
                    self.expect(":", "write a map as `{key: value, key: value}`")?;
                    parts.push(self.expression()?);
                }
            }
        }
        if parts.len() == 1 + usize::from(shape == Shape::Map) && self.eat("for") {
            let (binders, filter) = self.nested(Self::binders)?;
            self.expect(close, "write `x for x in a, y in b if condition`")?;
            let kind = Quantifier::Collect(shape);
            return Ok(ExprKind::Over(Box::new(Comprehension { kind, binders, filter, body: parts })));
        }
        self.expect(close, "separate the items with commas")?;
        Ok(ExprKind::Collection(shape, parts))
    }

    fn binders(&mut self) -> Result<(Vec<Binder>, Option<Test>)> {
        let mut binders = vec![self.binder()?];
        while self.eat(",") {
            self.deepen()?;
            binders.push(self.binder()?);
        }
        let keyword = self.peek().span;
        Ok((binders, if self.eat("if") { Some(self.test(keyword)?) } else { None }))
    }

    pub(super) fn binder(&mut self) -> Result<Binder> {
        const EXAMPLE: &str =
            "write `x in items`, `i in 1..n` or `(a, b) in pairs`, with an `in` for each name";
        let names =
            if self.is_at("(") { self.parameters(false)?.0 } else { vec![self.ident("a name", EXAMPLE)?] };
        if names.is_empty() {
            return Err(self.unexpected("a name", EXAMPLE));
        }
        self.expect("in", EXAMPLE)?;
        Ok(Binder { names, slot: 0, items: self.nested(|parser| parser.arithmetic(0))? })
    }
}
