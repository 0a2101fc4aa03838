//! The tree of a text. The parser builds it with names, and `check` replaces those with slots.

use std::ops::Range;

use crate::value::Value;

/// A range of bytes in the source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Span {
    pub start: u32,
    pub end: u32,
}

impl Span {
    pub(crate) const fn to(self, last: Self) -> Self {
        Self { start: self.start, end: last.end }
    }

    pub(crate) const fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }
}

/// An index into the text's table of names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Name(pub u16);

impl Name {
    /// The fields that every announcement has. They begin the table.
    pub(crate) const BUILT_IN: [&'static str; 3] = ["node", "time", "step"];
    pub(crate) const NODE: Self = Self(0);
    pub(crate) const TIME: Self = Self(1);
    pub(crate) const STEP: Self = Self(2);

    pub(crate) const fn index(self) -> usize {
        self.0 as usize
    }

    /// Returns the name's bit in a mask of what a step has changed or a property reads. Names may share one.
    pub(crate) const fn bit(self) -> u64 {
        1 << (self.0 % 63)
    }

    pub(crate) fn key(self) -> Value {
        Value::Number(self.0.into())
    }
}

/// The bit of the set `up` in such a mask.
pub(crate) const UP_BIT: u64 = 1 << 63;

/// A name at its place in the text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ident {
    pub name: Name,
    pub span: Span,
}

/// An index into the text's strikes.
pub(crate) type StrikeIndex = Option<u16>;

#[derive(Debug)]
pub(crate) struct Expr {
    pub kind: ExprKind,
    pub span: Span,
}

#[derive(Debug)]
pub(crate) enum ExprKind {
    Constant(Value),
    /// A name that has not been resolved.
    Name(Name),
    /// A call that has not been resolved.
    Call(Name, Vec<Expr>),
    Variable(u16, Name),
    Local(u16),
    Define(u16, Vec<Expr>),
    Function(Function, Vec<Expr>),
    SelfNode,
    Others,
    Now,
    Up,
    /// The list of the announcements of one kind.
    Announced(u16),
    Field(Box<Expr>, Ident),
    Not(Box<Expr>),
    Negate(Box<Expr>),
    /// `or` if the flag is set, and otherwise `and`. An operand with this value decides the result.
    Logic(bool, Vec<(Expr, StrikeIndex)>),
    Compare(Comparison, Box<[Expr; 2]>),
    Binary(Operator, Box<[Expr; 2]>),
    Conditional(Box<Test>, Box<[Expr; 2]>),
    /// The keys of a map or a record alternate with its values.
    Collection(Shape, Vec<Expr>),
    Over(Box<Comprehension>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    Equal,
    Unequal,
    Less,
    AtMost,
    Greater,
    AtLeast,
    In,
    NotIn,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Modulo,
    Range,
    Index,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    Tuple,
    List,
    Set,
    Map,
    Record,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Function {
    Size,
    Sum,
    Min,
    Max,
    Last,
    Values,
    Number,
    Random,
    Pick,
    BeginRead,
    BeginWrite,
    Finish,
}

/// Each function's name, its least and greatest number of arguments, and an example.
pub(crate) const FUNCTIONS: [(&str, Function, usize, usize, &str); 12] = [
    ("size", Function::Size, 1, 1, "size(votes)"),
    ("sum", Function::Sum, 1, 1, "sum(amounts)"),
    ("min", Function::Min, 1, usize::MAX, "min(a, b)"),
    ("max", Function::Max, 1, usize::MAX, "max(a, b)"),
    ("last", Function::Last, 1, 1, "last(log)"),
    ("values", Function::Values, 1, 1, "values(map)"),
    ("number", Function::Number, 1, 1, "number(self)"),
    ("random", Function::Random, 2, 2, "random(150, 300)"),
    ("pick", Function::Pick, 1, 1, "pick(others)"),
    ("beginRead", Function::BeginRead, 1, 1, "operation ← beginRead(\"x\")"),
    ("beginWrite", Function::BeginWrite, 2, 2, "operation ← beginWrite(\"x\", value)"),
    ("endOperation", Function::Finish, 1, 2, "endOperation(operation, value)"),
];

/// A condition that decides what runs.
#[derive(Debug)]
pub(crate) struct Test {
    pub expr: Expr,
    /// The keyword before the condition.
    pub keyword: Span,
    pub line: u16,
    /// The strikes that make it false, and true.
    pub strikes: [StrikeIndex; 2],
}

/// `all`, `any`, or a collection that is built with `for`.
#[derive(Debug)]
pub(crate) struct Comprehension {
    pub kind: Quantifier,
    pub binders: Vec<Binder>,
    pub filter: Option<Test>,
    /// One expression, or a map's key and value.
    pub body: Vec<Expr>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Quantifier {
    All,
    Any,
    Collect(Shape),
}

/// `x in items`, or `(x, y) in pairs`.
#[derive(Debug)]
pub(crate) struct Binder {
    pub names: Vec<Ident>,
    /// The slot of the first name. The others follow it.
    pub slot: u16,
    pub items: Expr,
}

#[derive(Debug)]
pub(crate) struct Statement {
    pub kind: StatementKind,
    pub span: Span,
    pub line: u16,
    /// The strike that skips it. Its index also records that the statement has run.
    pub strike: StrikeIndex,
}

pub(crate) type Block = Vec<Statement>;

#[derive(Debug)]
pub(crate) enum StatementKind {
    Skip,
    Return,
    Assign(Vec<Expr>, Expr),
    Add {
        item: Expr,
        place: Expr,
    },
    Remove {
        item: Expr,
        place: Expr,
    },
    /// A call of a procedure, with its index once that is known.
    Call(Ident, u16, Vec<Expr>),
    /// A call of a function for its effect.
    Evaluate(Expr),
    /// A message, its fields and its receivers. Without those, it is a reply.
    Send(Ident, Vec<Expr>, Option<Expr>),
    /// A timer, its argument, and its duration. Without that, the timer is stopped.
    Timer(Ident, Option<Expr>, Option<Expr>),
    /// An announcement, the index of its kind once that is known, and its fields.
    Announce(Ident, u16, Vec<(Ident, Expr)>),
    If(Vec<Arm>),
    For(Binder, Option<Test>, Block),
    While(Test, Block),
}

/// A branch of an `if`. That of `else` has no test.
#[derive(Debug)]
pub(crate) struct Arm {
    pub test: Option<Test>,
    pub line: u16,
    pub body: Block,
}

/// What a handler reacts to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Trigger {
    Start,
    Message(Name),
    Timer(Name),
    Command(Name),
    Crash,
    When,
    Procedure(Name),
}

#[derive(Debug)]
pub(crate) struct Handler {
    pub trigger: Trigger,
    /// The place of the name of its message, timer, command or procedure.
    pub span: Span,
    pub parameters: Vec<Ident>,
    /// For each parameter of a command, the values that are offered.
    pub choices: Vec<Option<Expr>>,
    /// The name of the message's sender. Its slot follows those of the parameters.
    pub sender: Option<Ident>,
    pub guard: Option<Test>,
    pub body: Block,
    /// The number of slots for its parameters and locals.
    pub slots: u16,
    pub lines: Range<u16>,
}

#[derive(Debug)]
pub(crate) struct Variable {
    pub ident: Ident,
    pub initial: Expr,
    pub slots: u16,
    pub is_on_disk: bool,
    /// The strike that makes it volatile.
    pub strike: StrikeIndex,
    pub line: u16,
}

#[derive(Debug)]
pub(crate) struct Define {
    pub ident: Ident,
    /// The index of its role, if it is in one.
    pub role: Option<u16>,
    pub parameters: Vec<Ident>,
    pub body: Expr,
    pub slots: u16,
    pub line: u16,
}

/// The expression of a property.
#[derive(Debug)]
pub(crate) struct Formula {
    pub expr: Expr,
    pub slots: u16,
    /// The mask of what it reads.
    pub reads: u64,
}

impl Statement {
    /// Returns the statement's own expressions, and the blocks in it.
    fn parts(&self) -> (Vec<&Expr>, Vec<&Block>) {
        let expressions = match &self.kind {
            StatementKind::Skip | StatementKind::Return => Vec::new(),
            StatementKind::Assign(places, value) => places.iter().chain([value]).collect(),
            StatementKind::Add { item, place } | StatementKind::Remove { item, place } => vec![item, place],
            StatementKind::Call(_, _, arguments) => arguments.iter().collect(),
            StatementKind::Evaluate(call) => vec![call],
            StatementKind::Send(_, fields, to) => fields.iter().chain(to).collect(),
            StatementKind::Timer(_, argument, duration) => argument.iter().chain(duration).collect(),
            StatementKind::Announce(_, _, fields) => fields.iter().map(|it| &it.1).collect(),
            StatementKind::If(arms) => {
                let tests = arms.iter().flat_map(|arm| &arm.test).map(|test| &test.expr);
                return (tests.collect(), arms.iter().map(|arm| &arm.body).collect());
            }
            StatementKind::For(binder, filter, body) => {
                return (filter.iter().map(|it| &it.expr).chain([&binder.items]).collect(), vec![body]);
            }
            StatementKind::While(test, body) => return (vec![&test.expr], vec![body]),
        };
        (expressions, Vec::new())
    }

    pub(crate) fn expressions(&self) -> Vec<&Expr> {
        self.parts().0
    }
}

impl Handler {
    /// Returns all the handler's statements in the text's order, including the nested ones.
    pub(crate) fn statements(&self) -> Vec<&Statement> {
        let (mut all, mut waiting) = (Vec::new(), Vec::from_iter(self.body.iter().rev()));
        while let Some(statement) = waiting.pop() {
            all.push(statement);
            waiting.extend(statement.parts().1.into_iter().flatten().rev());
        }
        all
    }
}

impl Expr {
    /// Returns the expressions that this one directly consists of.
    pub(crate) fn parts(&self) -> Vec<&Self> {
        match &self.kind {
            ExprKind::Call(_, parts)
            | ExprKind::Define(_, parts)
            | ExprKind::Function(_, parts)
            | ExprKind::Collection(_, parts) => parts.iter().collect(),
            ExprKind::Field(part, _) | ExprKind::Not(part) | ExprKind::Negate(part) => vec![part],
            ExprKind::Logic(_, parts) => parts.iter().map(|it| &it.0).collect(),
            ExprKind::Compare(_, parts) | ExprKind::Binary(_, parts) => parts.iter().collect(),
            ExprKind::Conditional(test, parts) => vec![&test.expr, &parts[0], &parts[1]],
            ExprKind::Over(over) => {
                let items = over.binders.iter().map(|it| &it.items);
                items.chain(over.filter.iter().map(|it| &it.expr)).chain(&over.body).collect()
            }
            _ => Vec::new(),
        }
    }
}
