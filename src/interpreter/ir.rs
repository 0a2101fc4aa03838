//! The intermediate representation (IR) that the type checker produces and the machine executes.

use std::ops::Range;

use crate::coverage::Region;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::flow::ReturnBorrows;
use crate::machine::Native;
use crate::types::{Name, Ty};
use crate::value::Value;

/// An index into the program's type table. The types are final once checking is complete.
pub(crate) type TyId = u32;

/// The ID of a loop or labelled block, used as a `break` or `continue` target.
pub(crate) type Label = u16;

/// A type-checked expression.
#[derive(Clone, Debug)]
pub(crate) enum Ir {
    Const(Value),
    Copy(PlaceExpr, SourcePos),
    Move(PlaceExpr, SourcePos),
    Borrow(PlaceExpr, BorrowKind, SourcePos),
    Set(PlaceExpr, Box<Ir>, SourcePos),
    Math(Math, TyId, Box<Ir>, Box<Ir>, SourcePos),
    SetMath(Math, TyId, PlaceExpr, Box<Ir>, SourcePos),
    /// A comparison, which dereferences both operands.
    Compare(Relation, TyId, Box<Ir>, Box<Ir>),
    Not(TyId, Box<Ir>),
    Negate(TyId, Box<Ir>, SourcePos),
    And(Box<Ir>, Box<Ir>),
    Or(Box<Ir>, Box<Ir>),
    If(Box<Ir>, Box<Ir>, Box<Ir>),
    /// Tests whether a place matches a pattern, and binds the pattern's variables if it does.
    Is(PlaceExpr, Box<Pat>, SourcePos),
    /// `matches!(value, pattern if guard)`. Holds the pattern test, which is an [`Ir::Is`], and then the
    /// guard.
    Guarded(Box<Ir>, Box<Ir>),
    Match(PlaceExpr, Vec<Arm>, SourcePos),
    Loop(Label, Box<Ir>, SourcePos),
    /// A `for` loop: its label, pattern, slot for the current item, iterator and body.
    For(Label, Box<Pat>, u16, Box<Ir>, Box<Ir>, SourcePos),
    /// A labelled block, which `break` can exit.
    Named(Label, Box<Ir>),
    Break(Label, Box<Ir>),
    Continue(Label),
    Return(Box<Ir>),
    /// A sequence of expressions that evaluates to the last one, with the points at which its variables go
    /// out of scope.
    Block(Vec<Ir>, Vec<ScopeEnd>),
    List(Vec<Ir>),
    Repeat(Box<Ir>, Box<Ir>, SourcePos),
    Variant(u16, Vec<Ir>),
    /// A call of a user-defined function: its ID, arguments, type arguments, and what the result may borrow.
    Call(u32, Vec<Ir>, Box<[(Name, TyId)]>, ReturnBorrows, SourcePos),
    Native(Native, Vec<Ir>, Box<CallSite>),
    CallValue(PlaceExpr, Vec<Ir>, SourcePos),
    Closure(u32, SourcePos),
    Cast(TyId, Box<Ir>),
    Default(TyId, SourcePos),
    Stop(Box<Diagnostic>),
    /// A coverage marker around an expression, used only by [`crate::Recorder`]. It costs no execution step.
    Mark(Region, Box<Ir>),
}

/// The end of a scope within a block: `slots` are dropped after the statement at index `after`.
#[derive(Clone, Debug)]
pub(crate) struct ScopeEnd {
    pub(crate) after: usize,
    pub(crate) slots: Range<u16>,
}

/// The kind of a borrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BorrowKind {
    /// A shared borrow: `&place`.
    Shared,
    /// A mutable borrow: `&mut place`.
    Mutable,
    /// A two-phase mutable borrow of a method's receiver, which the other arguments may still read.
    Receiver,
    /// A borrow that produces a `&str`. The interpreter represents a `&str` as the string value itself rather
    /// than as a reference.
    Text,
}

impl BorrowKind {
    pub(crate) fn of(is_mutable: bool) -> Self {
        if is_mutable { Self::Mutable } else { Self::Shared }
    }
}

/// A place expression, which denotes a memory location rather than a value.
#[derive(Clone, Debug)]
pub(crate) enum PlaceExpr {
    Slot(u16),
    /// A constant that is borrowed, such as the `5` in `&5`. Holds the index of its storage slot, which lives
    /// as long as the program.
    Static(u16),
    /// A borrowed constant expression, which is evaluated into the given static slot.
    Promoted(u16, Box<Ir>),
    Part(Box<PlaceExpr>, u16),
    Index(Box<PlaceExpr>, Box<Ir>, SourcePos),
    /// A subslice, `list[a..b]`. Holds the list, and an expression that evaluates to `[start]` or
    /// `[start, exclusive end]`.
    Stretch(Box<PlaceExpr>, Box<Ir>, SourcePos),
    /// The target of the reference stored at the inner place.
    Deref(Box<PlaceExpr>),
    /// A temporary: the expression is evaluated and stored in the given slot.
    Temp(u16, Box<Ir>),
}

/// A match arm: `PATTERN if GUARD => BODY`.
#[derive(Clone, Debug)]
pub(crate) struct Arm {
    pub(crate) pat: Pat,
    pub(crate) guard: Option<Ir>,
    pub(crate) body: Ir,
}

/// A type-checked pattern, with implicit dereferences made explicit.
#[derive(Clone, Debug)]
pub(crate) enum Pat {
    Any,
    /// Binds the value, or a reference to it, to a slot. May have an `@` subpattern.
    Bind(u16, Binding, Option<Box<Pat>>),
    Value(Value),
    Range(Option<i128>, Option<i128>),
    Parts(Vec<(u16, Pat)>),
    Variant(u16, Vec<(u16, Pat)>),
    Deref(Box<Pat>),
    Either(Vec<Pat>),
    /// A slice pattern: the leading elements, an optional `..` rest pattern, and the trailing elements.
    List(Vec<Pat>, Option<Box<Pat>>, Vec<Pat>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Binding {
    Copy,
    Move,
    /// Binds by reference, which is mutable if the flag is set.
    Ref(bool),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Math {
    Add,
    Sub,
    Mul,
    Div,
    Rem,
    And,
    Or,
    Xor,
    Left,
    Right,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Relation {
    Equal,
    Unequal,
    Less,
    AtMost,
    Greater,
    AtLeast,
}

/// The source position and type information of a call to a standard library function.
#[derive(Clone, Debug)]
pub(crate) struct CallSite {
    pub(crate) at: SourcePos,
    /// The receiver's type, without references.
    pub(crate) on: TyId,
    pub(crate) gives: TyId,
    /// The type whose values the function compares or converts, if any.
    pub(crate) key: Option<TyId>,
    /// The function's qualified name, such as `Vec::push`.
    pub(crate) name: &'static str,
    /// The arguments from which the result may borrow.
    pub(crate) holds: ReturnBorrows,
    /// Whether the call's result might borrow less than the `holds` field says, so that `holds` is only an
    /// upper bound.
    pub(crate) may_hold_less: bool,
    /// A stack slot in which the call can store a value in order to return a reference to it. `peek` uses
    /// this for the peeked item.
    pub(crate) spare: u16,
}

/// A compiled function of the learner's program.
#[derive(Clone, Debug)]
pub(crate) struct Function {
    pub(crate) name: String,
    /// The source line of the function's name.
    pub(crate) line: u32,
    /// The function's variable slots, starting with its parameters. Their names and types are used in
    /// diagnostics.
    pub(crate) slots: Vec<Slot>,
    /// The pattern of each parameter, indexed by slot. A plain identifier has `Pat::Any`.
    pub(crate) params: Vec<Pat>,
    /// A bit mask of the parameters from which the return value may borrow.
    pub(crate) borrowed_params: u32,
    /// Which references the signature allows to be stored in which parameters. Bit `j` of `takers[i]` is set
    /// if a reference from parameter `j` may be stored in parameter `i`, as in `list.push(item)`.
    pub(crate) takers: Vec<u32>,
    pub(crate) body: Ir,
    pub(crate) uses: Uses,
}

/// The calls, assertions and fields used by a function's body, including its closures.
#[derive(Clone, Debug, Default)]
pub(crate) struct Uses {
    /// The IDs of the user-defined functions that the body refers to.
    pub(crate) calls: Vec<u32>,
    /// Whether the body contains an assertion or a `panic!`.
    pub(crate) asserts: bool,
    /// The fields that the body accesses, as (type name, field index) pairs.
    pub(crate) fields: Vec<(Name, u16)>,
}

/// A local variable or temporary in a function's stack frame.
#[derive(Clone, Debug)]
pub(crate) struct Slot {
    /// The variable's name, or an empty string for a temporary.
    pub(crate) name: String,
    pub(crate) ty: Ty,
    pub(crate) at: SourcePos,
    pub(crate) is_mutable: bool,
    /// Whether the variable is declared without an initialiser and assigned later.
    pub(crate) has_deferred_init: bool,
    /// Whether the variable holds a closure that mutates its captures.
    pub(crate) mutates_captures: bool,
}

/// A variable captured by a closure, with its slots outside and inside the closure.
#[derive(Clone, Debug)]
pub(crate) struct Capture {
    pub(crate) outer: u16,
    pub(crate) inner: u16,
    pub(crate) how: CaptureMode,
    /// The path and capture mode of each field, if a `move` closure captures only some of the variable's
    /// fields.
    pub(crate) fields: Vec<(Vec<u16>, CaptureMode)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CaptureMode {
    Copy,
    Move,
    /// The captured variable holds a reference `r`, and a non-`move` closure captures `&*r` rather than `&r`.
    /// This lets the closure outlive the variable.
    Lend,
}

/// The compiled code of a closure. It runs in the enclosing function's frame, or in its own frame once that
/// function has returned.
#[derive(Clone, Debug)]
pub(crate) struct Lambda {
    /// The slot and pattern of each parameter.
    pub(crate) params: Vec<(u16, Pat)>,
    pub(crate) body: Ir,
    /// The captured variables of which the closure stores its own copy, instead of using them in the
    /// enclosing function's frame.
    pub(crate) taken: Vec<Capture>,
    /// The range of slots that are local to the closure.
    pub(crate) own: Range<u16>,
    pub(crate) gives: Ty,
}

/// A piece of a parsed format string.
#[derive(Clone, Debug)]
pub(crate) enum Piece {
    Text(String),
    /// A placeholder: the argument's index and its format specification.
    Value(usize, Style<Count>),
    /// A value passed to `.field(…)` of `debug_struct` or `debug_tuple`, as an index into the format
    /// arguments. It is formatted with the same options, such as precision, as the struct that contains it.
    Field(usize),
}

/// A format specification: the part after the colon in `{:>8.2}`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Style<N> {
    pub(crate) fill: Option<char>,
    pub(crate) align: Option<Align>,
    pub(crate) has_sign: bool,
    pub(crate) has_zeros: bool,
    pub(crate) width: Option<N>,
    pub(crate) precision: Option<N>,
    pub(crate) is_debug: bool,
}

impl<N> Style<N> {
    /// Returns the format specification of `{:?}`.
    pub(crate) fn debug() -> Self {
        Style::<usize> { is_debug: true, ..Style::default() }.with(None, None)
    }

    /// Returns a copy with the given width and precision.
    pub(crate) fn with<M>(&self, width: Option<M>, precision: Option<M>) -> Style<M> {
        let Self { fill, align, has_sign, has_zeros, is_debug, .. } = *self;
        Style { fill, align, has_sign, has_zeros, width, precision, is_debug }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Align {
    Left,
    Centre,
    Right,
}

/// A width or precision in a format specification.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Count {
    Is(u16),
    /// The width or precision is the format argument at this index.
    Argument(usize),
}
