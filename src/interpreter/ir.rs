//! What the text becomes once its names and types are known, and what the machine runs.

use std::ops::Range;

use crate::coverage::Region;
use crate::diagnostic::{Diagnostic, Spot};
use crate::flow::Holds;
use crate::machine::Native;
use crate::types::{Name, Ty};
use crate::value::Value;

/// A type in the program's table, known when all has been read.
pub(crate) type TyId = u32;

/// A loop or block that can be left, by number.
pub(crate) type Label = u16;

/// An expression.
#[derive(Clone, Debug)]
pub(crate) enum Ir {
    Const(Value),
    Copy(At, Spot),
    Move(At, Spot),
    Borrow(At, Lent, Spot),
    Set(At, Box<Ir>, Spot),
    Math(Math, TyId, Box<Ir>, Box<Ir>, Spot),
    SetMath(Math, TyId, At, Box<Ir>, Spot),
    /// Follows references on both sides, as comparing does.
    Compare(Relation, TyId, Box<Ir>, Box<Ir>),
    Not(TyId, Box<Ir>),
    Negate(TyId, Box<Ir>, Spot),
    And(Box<Ir>, Box<Ir>),
    Or(Box<Ir>, Box<Ir>),
    If(Box<Ir>, Box<Ir>, Box<Ir>),
    /// Whether the pattern fits; if so, its names are bound.
    Is(At, Box<Pat>, Spot),
    /// `matches!` with a guard: an [`Ir::Is`], and the guard.
    Guarded(Box<Ir>, Box<Ir>),
    Match(At, Vec<Arm>, Spot),
    Loop(Label, Box<Ir>, Spot),
    /// The slot holds the item that is matched.
    For(Label, Box<Pat>, u16, Box<Ir>, Box<Ir>, Spot),
    /// A block with a name, which `break` leaves.
    Named(Label, Box<Ir>),
    Break(Label, Box<Ir>),
    Continue(Label),
    Return(Box<Ir>),
    /// The value is that of the last one. What was made in some slots ends on the way.
    Block(Vec<Ir>, Vec<End>),
    List(Vec<Ir>),
    Repeat(Box<Ir>, Box<Ir>, Spot),
    Variant(u16, Vec<Ir>),
    /// The function, its arguments, and what its type parameters stand for.
    Call(u32, Vec<Ir>, Box<[(Name, TyId)]>, Holds, Spot),
    Native(Native, Vec<Ir>, Box<Site>),
    CallValue(At, Vec<Ir>, Spot),
    Closure(u32, Spot),
    Cast(TyId, Box<Ir>),
    Default(TyId, Spot),
    Stop(Box<Diagnostic>),
    /// Code with its region, only in the program of a [`crate::Recorder`]. The mark takes no step of its own.
    Mark(Region, Box<Ir>),
}

/// After the part of a block with this number the values in these slots are gone.
#[derive(Clone, Debug)]
pub(crate) struct End {
    pub(crate) after: usize,
    pub(crate) slots: Range<u16>,
}

/// How a place is lent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lent {
    /// `&place`
    Shared,
    /// `&mut place`
    Mutable,
    /// For a method that changes it: the other arguments may still look at it.
    Receiver,
    /// As a `&str`, whose value is the text itself.
    Text,
}

impl Lent {
    pub(crate) fn of(is_mutable: bool) -> Self {
        if is_mutable { Self::Mutable } else { Self::Shared }
    }
}

/// A place: where a value is, not the value.
#[derive(Clone, Debug)]
pub(crate) enum At {
    Slot(u16),
    /// A constant that is borrowed: it lives as long as the program.
    Static(u16),
    /// The same for a constant expression, which is evaluated into that slot.
    Promoted(u16, Box<Ir>),
    Part(Box<At>, u16),
    Index(Box<At>, Box<Ir>, Spot),
    /// A stretch of a list, from the first to before the second.
    Stretch(Box<At>, Box<Ir>, Spot),
    /// What the reference that stands there points to.
    Deref(Box<At>),
    /// A value that has no name, kept in this slot.
    Temp(u16, Box<Ir>),
}

/// `PATTERN if GUARD => BODY`.
#[derive(Clone, Debug)]
pub(crate) struct Arm {
    pub(crate) pat: Pat,
    pub(crate) guard: Option<Ir>,
    pub(crate) body: Ir,
}

/// A pattern, its references followed where the text leaves that out.
#[derive(Clone, Debug)]
pub(crate) enum Pat {
    Any,
    /// Binds a name to the value, or to a reference to it.
    Bind(u16, Binding, Option<Box<Pat>>),
    Value(Value),
    Range(Option<i128>, Option<i128>),
    Parts(Vec<(u16, Pat)>),
    Variant(u16, Vec<(u16, Pat)>),
    Deref(Box<Pat>),
    Either(Vec<Pat>),
    /// So many items at the front, perhaps a name for those between, and so many at the end.
    List(Vec<Pat>, Option<Box<Pat>>, Vec<Pat>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Binding {
    Copy,
    Move,
    /// Mutable if the flag is set.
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

/// Where a function of the standard library is called, and with which types.
#[derive(Clone, Debug)]
pub(crate) struct Site {
    pub(crate) at: Spot,
    /// What it is called on, without references.
    pub(crate) on: TyId,
    pub(crate) gives: TyId,
    /// The type whose values it compares or converts, if it does.
    pub(crate) key: Option<TyId>,
    /// As `Vec::push`.
    pub(crate) name: &'static str,
    /// What the value may refer to.
    pub(crate) holds: Holds,
    /// Whether that is only an upper bound.
    pub(crate) may_hold_less: bool,
    /// A slot for a value that the result refers to and that stands nowhere else.
    pub(crate) spare: u16,
}

/// A function of the learner's, ready to run.
#[derive(Clone, Debug)]
pub(crate) struct Function {
    pub(crate) name: String,
    /// The line of its name.
    pub(crate) line: u32,
    /// The first slots are the parameters; each slot's name and type, for messages.
    pub(crate) slots: Vec<Slot>,
    /// The patterns of parameters that are more than a name, by slot.
    pub(crate) params: Vec<Pat>,
    /// One bit for each parameter that the value may refer to.
    pub(crate) lenders: u32,
    /// For each parameter, one bit for each whose references may be put into it.
    pub(crate) takers: Vec<u32>,
    pub(crate) body: Ir,
    pub(crate) uses: Uses,
}

/// What a function's body uses, its closures included.
#[derive(Clone, Debug, Default)]
pub(crate) struct Uses {
    /// The learner's functions that it names.
    pub(crate) calls: Vec<u32>,
    /// Whether it has an assertion or a `panic!`.
    pub(crate) asserts: bool,
    /// The fields that it names, each as its type and its place there.
    pub(crate) fields: Vec<(Name, u16)>,
}

/// A variable, or a place for something without a name.
#[derive(Clone, Debug)]
pub(crate) struct Slot {
    /// Empty for what has no name.
    pub(crate) name: String,
    pub(crate) ty: Ty,
    pub(crate) at: Spot,
    pub(crate) is_mutable: bool,
    /// It gets its value after its declaration.
    pub(crate) is_late: bool,
    /// It holds a closure that changes something around it.
    pub(crate) changes: bool,
}

/// A variable that a closure takes along, and the slot that its body knows it by.
#[derive(Clone, Debug)]
pub(crate) struct Taken {
    pub(crate) outer: u16,
    pub(crate) inner: u16,
    pub(crate) how: Taking,
    /// If a `move` closure names only some fields: the way to each, and how it is taken.
    pub(crate) fields: Vec<(Vec<u16>, Taking)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Taking {
    Copy,
    Move,
    /// A reference, for a closure without `move`: what it refers to is lent to the closure, which may outlive the variable.
    Lend,
}

/// A closure's code. It runs in the frame of the function around it, and in one of its own when that has ended.
#[derive(Clone, Debug)]
pub(crate) struct Lambda {
    /// The slot of each parameter, and what it is matched with.
    pub(crate) params: Vec<(u16, Pat)>,
    pub(crate) body: Ir,
    /// The variables that it takes along.
    pub(crate) taken: Vec<Taken>,
    /// The slots that are its own.
    pub(crate) own: Range<u16>,
    pub(crate) gives: Ty,
}

/// A part of a text with values in it.
#[derive(Clone, Debug)]
pub(crate) enum Piece {
    Text(String),
    /// The value at this place of the list.
    Value(usize, Style<Count>),
    /// The same as a field of `debug_struct` or `debug_tuple`, in the style that its owner is written in.
    Field(usize),
}

/// What stands behind the colon in `{:>8.2}`.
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
    /// `{:?}`
    pub(crate) fn debug() -> Self {
        Style::<usize> { is_debug: true, ..Style::default() }.with(None, None)
    }

    /// The same with another width and precision.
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

/// A width or a precision.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Count {
    Is(u16),
    /// The value at this place of the list.
    Argument(usize),
}
