//! A text that was read, ready to be called.

use std::cell::RefCell;
use std::collections::BTreeSet;

use crate::builtin::{CHAR, DURATION, STRING};
use crate::coverage::Region;
use crate::declarations::Declarations;
use crate::diagnostic::{Diagnostic, Spot};
use crate::ir::{Function, Lambda, Piece};
use crate::ledger::{Answer, Ledger};
use crate::library::Signature;
use crate::machine::{Machine, Out, PARTS, STEPS, Stop};
use crate::shape::Shape;
use crate::types::Ty;
use crate::value::{Place, Value};

/// The learner's program.
///
/// ```
/// use lightcone_interpreter::{Program, Value};
///
/// let text = "struct Clock { time: u64 }
///     impl Clock { fn tick(&mut self) -> u64 { self.time += 1; self.time } }";
/// let program = Program::read(text).unwrap();
/// let mut clock = Value::List(vec![Value::Int(6)]);
/// assert_eq!(program.call("Clock::tick", Some(&mut clock), &mut []), Ok(Value::Int(7)));
/// assert_eq!(program.call("Clock::tick", Some(&mut clock), &mut []), Ok(Value::Int(8)));
///
/// let fault = Program::read("fn f(a: u64) -> usize { a }").unwrap_err();
/// assert_eq!(fault.to_string(), "line 1: mismatched types: expected `usize`, found `u64`");
/// ```
#[derive(Debug)]
pub struct Program {
    pub(crate) functions: Vec<Function>,
    pub(crate) lambdas: Vec<Lambda>,
    /// The types that the code names by number.
    pub(crate) types: Vec<Ty>,
    /// Constants that are borrowed. The first is the empty slice.
    pub(crate) statics: Vec<Value>,
    /// Texts with values in them, which the code names by number.
    pub(crate) templates: Vec<Vec<Piece>>,
    /// All that are marked.
    pub(crate) regions: BTreeSet<Region>,
    pub(crate) world: Declarations,
    pub(crate) ledger: RefCell<Ledger>,
    /// The output of the last call.
    pub(crate) printed: RefCell<String>,
}

/// The result of [`Program::call_traced`].
#[derive(Debug)]
pub struct Traced<'p> {
    /// What the function returned, or why it stopped.
    pub done: Result<Value, Diagnostic>,
    /// How many steps it took.
    pub steps: u32,
    /// The lines that it printed.
    pub printed: Vec<String>,
    /// The name and the place of each recorded call.
    pub calls: Vec<(&'p str, Spot)>,
    /// The regions that it entered, if the program is that of a [`crate::Recorder`].
    pub entered: Vec<Region>,
}

impl Program {
    /// Reads a text.
    ///
    /// # Errors
    /// The first mistake: what `rustc` refuses as well, or what is not known here. Its help also names all else that the text
    /// uses and that is not known here.
    pub fn read(text: &str) -> Result<Self, Diagnostic> {
        crate::check::read(text, false)
    }

    /// Calls a function by its name, as `Lamport::tick`; `on` is what stands before the point.
    ///
    /// An argument for a parameter that is a reference is given as a plain value, and has afterwards what the function
    /// made of it.
    ///
    /// # Errors
    /// Where the compiled program would panic, or when a limit is reached. `on` is then as it was left.
    ///
    /// # Panics
    /// If there is no such function, or `on` or `args` do not fit it: see [`Program::demand`].
    pub fn call(&self, name: &str, on: Option<&mut Value>, args: &mut [Value]) -> Result<Value, Diagnostic> {
        let signature = self.world.function(name).unwrap_or_else(|| panic!("{name} was not demanded"));
        let id = self.world.id(signature);
        let mut given: Vec<&mut Value> = on.into_iter().chain(args).collect();
        let key = self.ledger.borrow().key(id, &given);
        let known = key.as_ref().and_then(|key| self.ledger.borrow().again(key, &mut given));
        let (done, printed) = known.unwrap_or_else(|| {
            let (answer, steps) =
                Self::call_now(&mut Machine::new(self, STEPS), id, &signature.params, &mut given);
            self.ledger.borrow_mut().note((name, signature.at, steps), key, &answer, &given);
            answer
        });
        self.printed.replace(printed);
        done
    }

    /// [`Program::call`] without its cache, so that the steps depend on the arguments alone. It records the calls from the first
    /// `lines` of the text to functions below them. What stands before the point is the first of `args`.
    ///
    /// # Panics
    /// As [`Program::call`].
    pub fn call_traced(&self, name: &str, args: &mut [Value], lines: u32) -> Traced<'_> {
        let signature = self.world.function(name).unwrap_or_else(|| panic!("{name} was not demanded"));
        let (mut machine, mut given) = (Machine::new(self, STEPS), args.iter_mut().collect::<Vec<_>>());
        machine.traced_up_to = lines;
        let ((done, printed), steps) =
            Self::call_now(&mut machine, self.world.id(signature), &signature.params, &mut given);
        let printed = crate::machine::words::lines(&printed);
        Traced { done, steps, printed, calls: machine.traced, entered: machine.entered }
    }

    /// Calls a function whose first parameter is a slice. If it fails: the line, and the last two different items of the slice
    /// that it read since an assertion passed, the latest first.
    ///
    /// # Panics
    /// As [`Program::call`].
    pub fn reads_before_failure(&self, name: &str, args: &mut [Value]) -> Option<(u32, [Option<u16>; 2])> {
        let signature = self.world.function(name).unwrap_or_else(|| panic!("{name} was not demanded"));
        let (mut machine, mut given) = (Machine::new(self, STEPS), args.iter_mut().collect::<Vec<_>>());
        machine.watched = u16::try_from(machine.stack.len()).ok();
        let ((done, _), _) =
            Self::call_now(&mut machine, self.world.id(signature), &signature.params, &mut given);
        Some((done.err()?.at.line, machine.last_read.get()))
    }

    /// Calls a function whose first parameter is a slice of structs, and gives its reads of their fields, the latest first:
    /// each as the field's place, and that of its part if only one was read.
    ///
    /// # Panics
    /// As [`Program::call`].
    #[doc(hidden)]
    pub fn fields_read(&self, name: &str, args: &mut [Value]) -> Vec<(u16, Option<u16>)> {
        let signature = self.world.function(name).unwrap_or_else(|| panic!("{name} was not demanded"));
        let (mut machine, mut given) = (Machine::new(self, STEPS), args.iter_mut().collect::<Vec<_>>());
        machine.watched = u16::try_from(machine.stack.len()).ok();
        machine.field_reads = Some(Vec::new().into());
        let _ = Self::call_now(&mut machine, self.world.id(signature), &signature.params, &mut given);
        machine.field_reads.take().unwrap_or_default().take().into_iter().rev().collect()
    }

    /// Takes the lines that the last call printed, also if it panicked. Long output is cut.
    ///
    /// ```
    /// let program = lightcone_interpreter::Program::read(r#"fn f() { println!("{}", 1 + 1); }"#).unwrap();
    /// program.call("f", None, &mut []).unwrap();
    /// assert_eq!(program.take_printed(), ["2"]);
    /// ```
    #[must_use]
    pub fn take_printed(&self) -> Vec<String> {
        crate::machine::words::lines(&self.printed.take())
    }

    /// Also gives how many steps it took.
    fn call_now(
        machine: &mut Machine<'_>,
        id: u32,
        params: &[Ty],
        given: &mut [&mut Value],
    ) -> (Answer, u32) {
        // A `&str` is a value of its own.
        let is_lent = |ty: &Ty| matches!(ty, Ty::Ref(_, to) if **to != Ty::Str);
        let first = machine.stack.len();
        // What is borrowed stands below the frame of the call, and is given back afterwards.
        for (value, ty) in given.iter_mut().zip(params) {
            if is_lent(ty) {
                machine.stack.push(std::mem::take(&mut **value));
            }
        }
        let (start, mut slot) = (machine.stack.len(), first);
        for (value, ty) in given.iter().zip(params) {
            if is_lent(ty) {
                machine.stack.push(Value::Ref(Place::slot(slot)));
                slot += 1;
            } else {
                machine.stack.push((**value).clone());
            }
        }
        let done = machine
            .call(id, start, Spot::default())
            .and_then(|mut value| machine.own(&mut value).map(|()| value));
        let steps = STEPS - machine.steps;
        let borrowed = given.iter_mut().zip(params).filter(|(_, ty)| is_lent(ty));
        let mut weight = 0;
        for ((value, _), kept) in borrowed.zip(&mut machine.stack[first..]) {
            weight += kept.weight();
            std::mem::swap(*value, kept);
        }
        let printed = std::mem::take(&mut machine.printed);
        if done.is_ok() && weight > PARTS {
            let fault = Diagnostic::full(Spot::default(), format!("more than {PARTS} values are stored"));
            return ((Err(fault.help("does something grow with every call?")), printed), steps);
        }
        ((done.map_err(Stop::into_fault), printed), steps)
    }

    /// How many steps all calls so far have taken. A long call that is repeated takes none.
    #[must_use]
    pub fn spent(&self) -> u64 {
        self.ledger.borrow().spent
    }

    /// Makes sure that all calls so far have taken no more than so many steps.
    ///
    /// # Errors
    /// The call that took most of them.
    pub fn within(&self, steps: u64) -> Result<(), Diagnostic> {
        self.ledger.borrow().within(steps)
    }

    /// The value that `Default` gives for a type of the text.
    ///
    /// # Errors
    /// As [`Program::call`].
    pub fn make_default(&self, name: &str) -> Result<Value, Diagnostic> {
        let mut machine = Machine::new(self, STEPS);
        let made = machine.default(&Ty::named(name, []), Spot::default());
        self.printed.replace(machine.printed);
        made.map_err(Stop::into_fault)
    }

    /// Makes sure that what will be called is there and takes and gives what is expected, such as
    /// `impl Lamport { fn tick(&mut self) -> u64; }` (several, one after the other).
    ///
    /// # Errors
    /// What is missing or different, in words for the one who wrote the text.
    ///
    /// # Panics
    /// If `expected` cannot be read.
    pub fn demand(&self, expected: &str) -> Result<(), Diagnostic> {
        crate::demand::demand(&self.world, expected)
    }

    /// Where the function of this path stands, and how many parameters it has, `self` included.
    #[must_use]
    pub fn function(&self, name: &str) -> Option<(Spot, usize)> {
        self.world.function(name).map(|found| (found.at, found.params.len()))
    }

    /// The shape of a declared type.
    ///
    /// # Errors
    /// When its values are no plain data, or it is too large.
    pub fn shape(&self, name: &str) -> Result<Shape, Diagnostic> {
        crate::shape::of(&self.world, name)
    }

    /// Whether a function takes `&mut self`. If not, it can remember nothing from one call to the next.
    #[must_use]
    pub fn changes_self(&self, name: &str) -> bool {
        self.world.function(name).is_some_and(|it| it.has_self && matches!(it.params[0], Ty::Ref(true, _)))
    }

    /// The names of a struct's fields, in the order in which a value has them; empty for anything else.
    #[must_use]
    pub fn fields(&self, name: &str) -> Vec<String> {
        self.world.types.get(name).map_or_else(Vec::new, |ty| {
            let fields = ty.variants.first().filter(|_| !ty.is_enum).map(|it| it.fields.as_slice());
            fields.unwrap_or_default().iter().map(|(name, _)| name.to_string()).collect()
        })
    }

    /// The place of an enum's variant, as in [`Value::Variant`].
    #[must_use]
    pub fn variant(&self, of: &str, name: &str) -> Option<u16> {
        let place = self.world.types.get(of)?.variants.iter().position(|it| &*it.name == name)?;
        u16::try_from(place).ok()
    }
}

impl Machine<'_> {
    /// Replaces the references in a value by copies, for whoever called.
    fn own(&mut self, value: &mut Value) -> Out<()> {
        while let Value::Ref(place) = value {
            *value = self.copy(*place)?;
        }
        value.parts_mut().map_or(Ok(()), |parts| parts.iter_mut().try_for_each(|part| self.own(part)))
    }

    /// The value that `Default` gives.
    pub(crate) fn default(&mut self, ty: &Ty, at: Spot) -> Out {
        self.pay(1, at)?;
        let program = self.program;
        Ok(match ty {
            Ty::Int(_) => Value::Int(0),
            _ if ty.is_opaque() && !self.resolved(ty).any(&mut Ty::is_opaque) => {
                self.default(&self.resolved(ty), at)?
            }
            // The first of the constants is an empty list.
            Ty::Ref(_, to) if matches!(**to, Ty::Slice(_)) => Value::Ref(Place::slot(0)),
            _ if ty.is(CHAR) || ty.is(DURATION) => Value::Int(0),
            _ if ty.is_float() => Value::Float(0.0),
            _ if ty.is(STRING) => Value::Str("".into()),
            Ty::Bool => Value::Bool(false),
            Ty::Tuple(parts) => {
                Value::List(parts.iter().map(|part| self.default(part, at)).collect::<Out<_>>()?)
            }
            Ty::Array(of, length) => {
                self.pay(*length, at)?;
                Value::List((0..*length).map(|_| self.default(of, at)).collect::<Out<_>>()?)
            }
            Ty::Ref(_, to) if matches!(**to, Ty::Str) => Value::Str("".into()),
            Ty::Named(name, args) => match program.world.default_of(name) {
                _ if &**name == "Option" => Value::option(None),
                _ if &**name == "Box" => self.default(&args[0], at)?,
                _ if &**name == "Range" => Value::List(vec![self.default(&args[0], at)?; 2]),
                Some(own @ Signature { on: Some(Ty::Named(_, params)), .. }) if !args.is_empty() => {
                    let arguments = params
                        .iter()
                        .zip(args)
                        .map(|(param, arg)| (param.to_string().into(), self.resolved(arg).into_owned()));
                    self.call_with(program.world.id(own), arguments.collect(), self.stack.len(), at)?
                }
                Some(Signature { code: crate::library::Code::Own(id), .. }) => {
                    self.call(*id, self.stack.len(), at)?
                }
                _ => match program.world.types.get(&**name) {
                    Some(own) => {
                        let variant = &own.variants[own.default];
                        let fields = variant
                            .fields
                            .iter()
                            .map(|(_, ty)| self.default(&program.world.normalised(own.with(ty, args)), at));
                        let fields = fields.collect::<Out<Vec<_>>>()?;
                        if own.is_enum {
                            Value::Variant(own.default as u16, fields)
                        } else {
                            Value::List(fields)
                        }
                    }
                    None => Value::List(Vec::new()),
                },
            },
            _ => return self.fail(at, format!("`{ty}` has no default value")),
        })
    }

    /// Keeps a value in the slot that a call has for it, and gives a reference.
    pub(crate) fn keep(&mut self, value: Value, site: &crate::ir::Site) -> Out {
        let place = self.find(&crate::ir::At::Slot(site.spare))?;
        *self.look_mut(place) = value;
        Ok(Value::Ref(place))
    }
}
