//! Replaces each name with what it stands for, and lists what can be struck out.

use lightcone_engine::sim::Word;

use std::mem::take;

use crate::error::{Mistake, Result, counted, mistake, nearest, suggest};
use crate::strike::new_id;
use crate::syntax::{
    Binder, Block, Expr, ExprKind, FUNCTIONS, Function, Handler, Ident, Name, Span, Statement, StatementKind,
    StrikeIndex, Test, Trigger,
};
use crate::value::Value;
use crate::{Algorithm, Strike, StrikeKind, habits};

/// The names that every text has.
pub(super) const BUILT_IN: [&str; 4] = ["self", "others", "now", "up"];

/// The declarations of a role, apart from the trees that are being changed.
struct Declared {
    variables: Vec<Name>,
    /// Each procedure's name, index among the handlers, and number of parameters.
    procedures: Vec<(Name, u16, usize)>,
}

struct Local {
    ident: Ident,
    slot: u16,
    is_read: bool,
}

struct Resolver<'a> {
    algorithm: &'a mut Algorithm,
    roles: Vec<Declared>,
    /// Each definition's name, role and number of parameters.
    defines: Vec<(Name, Option<u16>, usize)>,
    /// The role whose code is being resolved, if any.
    role: Option<usize>,
    /// The role and the handler, on which the IDs of strikes depend.
    owner: String,
    line: u16,
    /// The number of the role's variables that have a value here.
    initialised: usize,
    /// Whether `reply` has somebody to answer.
    has_sender: bool,
    locals: Vec<Local>,
    slots: u16,
}

pub(super) fn resolve(algorithm: &mut Algorithm) -> Result<()> {
    algorithm.announcements = announcements(algorithm)?;
    let declared = |role: &crate::Role| {
        let procedure = |(index, handler): (u16, &Handler)| match handler.trigger {
            Trigger::Procedure(name) => Some((name, index, handler.parameters.len())),
            _ => None,
        };
        Declared {
            variables: role.variables.iter().map(|it| it.ident.name).collect(),
            procedures: (0..).zip(&role.handlers).filter_map(procedure).collect(),
        }
    };
    let mut resolver = Resolver {
        roles: algorithm.roles.iter().map(declared).collect(),
        defines: algorithm.defines.iter().map(|it| (it.ident.name, it.role, it.parameters.len())).collect(),
        algorithm,
        role: None,
        owner: String::new(),
        line: 0,
        initialised: usize::MAX,
        has_sender: false,
        locals: Vec::new(),
        slots: 0,
    };
    let (mut defines, mut properties) =
        (take(&mut resolver.algorithm.defines), take(&mut resolver.algorithm.properties));
    for role in (0..resolver.roles.len()).map(Some).chain([None]) {
        resolver.role = role;
        for define in defines.iter_mut().filter(|it| it.role.map(usize::from) == role) {
            resolver.begin(define.ident.span, define.line, &define.parameters)?;
            resolver.expr(&mut define.body)?;
            define.slots = resolver.slots;
        }
        if let Some(role) = role {
            resolver.role_code(role)?;
        }
    }
    for property in &mut properties {
        resolver.begin(Span::default(), 0, &[])?;
        resolver.expr(&mut property.formula.expr)?;
        property.formula.slots = resolver.slots;
    }
    (resolver.algorithm.defines, resolver.algorithm.properties) = (defines, properties);
    Ok(())
}

/// Lists the kinds of announcement, and checks that each always has the same fields.
fn announcements(algorithm: &Algorithm) -> Result<Vec<Name>> {
    let mut kinds = Vec::<(Name, Vec<Name>)>::new();
    for statement in algorithm.roles.iter().flat_map(|role| &role.handlers).flat_map(Handler::statements) {
        let StatementKind::Announce(ident, _, fields) = &statement.kind else { continue };
        let (name, own) = (algorithm.name(ident.name), Vec::from_iter(fields.iter().map(|it| it.0.name)));
        if let Some((field, _)) = fields.iter().find(|it| it.0.name.index() < Name::BUILT_IN.len()) {
            let message =
                format!("every announcement already has the field `{}`", algorithm.name(field.name));
            return Err(mistake(field.span, message, "give this one another name, as in `(stamp: time)`"));
        }
        if algorithm.node_named(name).is_some() || algorithm.roles.iter().any(|role| role.name == *name) {
            return Err(mistake(
                ident.span,
                format!("the name `{name}` is already in use"),
                "choose another",
            ));
        }
        match kinds.iter().find(|it| it.0 == ident.name) {
            None => kinds.push((ident.name, own)),
            Some((_, first)) if first.len() == own.len() && first.iter().all(|it| own.contains(it)) => {}
            Some((_, first)) => {
                let fields =
                    Vec::from_iter(first.iter().map(|it| format!("{}: …", algorithm.name(*it)))).join(", ");
                let message = format!("`{name}` was announced with other fields before");
                return Err(mistake(ident.span, message, format!("write `announce {name}({fields})`")));
            }
        }
    }
    Ok(kinds.into_iter().map(|it| it.0).collect())
}

impl Resolver<'_> {
    fn role_code(&mut self, role: usize) -> Result<()> {
        let mut variables = take(&mut self.algorithm.roles[role].variables);
        for (index, variable) in variables.iter_mut().enumerate() {
            self.begin(variable.ident.span, variable.line, &[])?;
            self.initialised = index;
            self.expr(&mut variable.initial)?;
            variable.slots = self.slots;
            if variable.is_on_disk {
                variable.strike = self.strike(StrikeKind::Volatile, variable.ident.span, variable.ident.span);
            }
        }
        let mut handlers = take(&mut self.algorithm.roles[role].handlers);
        for handler in &mut handlers {
            self.handler(handler)?;
        }
        (self.algorithm.roles[role].variables, self.algorithm.roles[role].handlers) = (variables, handlers);
        Ok(())
    }

    /// Begins the code that belongs to the name at `owner`.
    fn begin(&mut self, owner: Span, line: u16, parameters: &[Ident]) -> Result<()> {
        let role = self.role.map_or("", |role| &self.algorithm.roles[role].name);
        self.owner = format!("{role} {}", self.algorithm.text(owner));
        (self.line, self.slots, self.initialised) = (line, 0, usize::MAX);
        self.locals.clear();
        for (index, parameter) in parameters.iter().enumerate() {
            if parameters[..index].iter().any(|it| it.name == parameter.name) {
                return Err(mistake(parameter.span, "two fields have the same name", "rename one"));
            }
            self.declare(*parameter)?;
        }
        Ok(())
    }

    fn handler(&mut self, handler: &mut Handler) -> Result<()> {
        let given = Vec::from_iter(handler.parameters.iter().copied().chain(handler.sender));
        self.begin(handler.span, handler.lines.start, &given)?;
        self.has_sender = matches!(handler.trigger, Trigger::Message(_) | Trigger::Procedure(_));
        // The choices are known before any node has started.
        let locals = take(&mut self.locals);
        self.initialised = 0;
        handler.choices.iter_mut().flatten().try_for_each(|it| self.expr(it))?;
        (self.locals, self.initialised) = (locals, usize::MAX);
        if let Some(guard) = &mut handler.guard {
            let kinds: &[_] = if handler.trigger == Trigger::When { &[false] } else { &[true, false] };
            self.test(guard, kinds)?;
        }
        self.block(&mut handler.body)?;
        handler.slots = self.slots;
        // An assignment to a misspelt variable would silently make a local.
        let variables = Vec::from_iter(self.variables().iter().map(|it| self.algorithm.name(*it).as_str()));
        for local in self.locals[given.len()..].iter().filter(|it| !it.is_read) {
            let name = self.algorithm.name(local.ident.name);
            if let Some(near) = nearest(name, &variables) {
                let message = format!("`{name}` is assigned, but never read");
                return Err(mistake(local.ident.span, message, format!("did you mean `{near}`?")));
            }
        }
        Ok(())
    }

    fn variables(&self) -> &[Name] {
        self.role.map_or(&[], |role| &self.roles[role].variables)
    }

    fn declare(&mut self, ident: Ident) -> Result<u16> {
        let name = self.algorithm.name(ident.name);
        if self.variables().contains(&ident.name) {
            let remedy = format!("give it a name of its own, such as `{name}'`");
            return Err(mistake(
                ident.span,
                format!("`{name}` would hide the variable of that name"),
                remedy,
            ));
        }
        if BUILT_IN.contains(&name.as_str()) || self.group(name).is_some() {
            let remedy = "choose a new name, and test it with `if`";
            return Err(mistake(ident.span, format!("the name `{name}` is already in use"), remedy));
        }
        self.locals.push(Local { ident, slot: self.slots, is_read: false });
        self.slots += 1;
        Ok(self.slots - 1)
    }

    /// Adds a strike of `words`, which the text at `place` stands for. Only a role's code has strikes.
    fn strike(&mut self, kind: StrikeKind, words: Span, place: Span) -> StrikeIndex {
        let (role, words) = (self.role?, self.algorithm.text(words));
        let strikes = &mut self.algorithm.strikes;
        let id = new_id(strikes, &self.owner, &words, kind);
        strikes.push(Strike {
            id,
            kind,
            words,
            range: place.range(),
            line: self.line.into(),
            role,
            is_report: false,
        });
        Some(strikes.len() as u16 - 1)
    }

    /// Resolves a test that can be forced to each of `results`. The first is the one that its own words stand for.
    fn test(&mut self, test: &mut Test, results: &[bool]) -> Result<()> {
        self.line = test.line;
        for (&result, place) in results.iter().zip([test.expr.span, test.keyword]) {
            let kind = if result { StrikeKind::True } else { StrikeKind::False };
            test.strikes[usize::from(result)] = self.strike(kind, test.expr.span, place);
        }
        self.expr(&mut test.expr)
    }

    fn block(&mut self, block: &mut Block) -> Result<()> {
        block.iter_mut().try_for_each(|statement| self.statement(statement))
    }

    fn statement(&mut self, statement: &mut Statement) -> Result<()> {
        self.line = statement.line;
        match &mut statement.kind {
            StatementKind::If(arms) => {
                for arm in arms {
                    arm.test.iter_mut().try_for_each(|test| self.test(test, &[false, true]))?;
                    self.block(&mut arm.body)?;
                }
                return Ok(());
            }
            StatementKind::For(binder, filter, body) => {
                let first = self.locals.len();
                self.binder(binder)?;
                filter.iter_mut().try_for_each(|test| self.test(test, &[true, false]))?;
                self.block(body)?;
                self.locals.drain(first..first + binder.names.len());
                return Ok(());
            }
            StatementKind::While(test, body) => {
                return self.test(test, &[false]).and_then(|()| self.block(body));
            }
            StatementKind::Skip => return Ok(()),
            _ => {}
        }
        statement.strike = self.strike(StrikeKind::Skip, statement.span, statement.span);
        self.simple_statement(statement)?;
        let is_operation = |expr: &&Expr| {
            matches!(
                expr.kind,
                ExprKind::Function(Function::BeginRead | Function::BeginWrite | Function::Finish, _)
            )
        };
        if let Some(strike) = statement.strike {
            self.algorithm.strikes[usize::from(strike)].is_report =
                matches!(statement.kind, StatementKind::Announce(..))
                    || statement.expressions().iter().any(is_operation);
        }
        Ok(())
    }

    fn simple_statement(&mut self, statement: &mut Statement) -> Result<()> {
        match &mut statement.kind {
            StatementKind::Assign(places, value) => {
                self.expr(value)?;
                places.iter_mut().try_for_each(|place| self.place(place, true))
            }
            StatementKind::Add { item, place } | StatementKind::Remove { item, place } => {
                self.expr(item).and_then(|()| self.place(place, false))
            }
            StatementKind::Call(ident, index, arguments) => {
                let procedures = self.role.map_or(&[][..], |role| &self.roles[role].procedures);
                if let Some(&(_, own, arity)) = procedures.iter().find(|it| it.0 == ident.name) {
                    *index = own;
                    self.check_count(*ident, arguments.len(), arity)?;
                    return self.all(arguments);
                }
                let name = self.algorithm.name(ident.name);
                if !FUNCTIONS.iter().any(|it| *name == it.0 && it.1 == Function::Finish) {
                    let known =
                        Vec::from_iter(procedures.iter().map(|it| self.algorithm.name(it.0).as_str()));
                    let other = format!("add `procedure {name}():` to this role");
                    let remedy = suggest(name, &known, habits::word(name).unwrap_or(&other));
                    return Err(mistake(ident.span, format!("there is no procedure `{name}`"), remedy));
                }
                let mut call =
                    Expr { kind: ExprKind::Call(ident.name, take(arguments)), span: statement.span };
                self.expr(&mut call)?;
                statement.kind = StatementKind::Evaluate(call);
                Ok(())
            }
            StatementKind::Send(ident, _, None) if !self.has_sender => Err(mistake(
                ident.span,
                "this handler has no message to reply to",
                "write `send Name to node`",
            )),
            StatementKind::Send(_, fields, to) => {
                fields.iter_mut().chain(to).try_for_each(|it| self.expr(it))
            }
            StatementKind::Timer(_, argument, time) => {
                argument.iter_mut().chain(time).try_for_each(|it| self.expr(it))
            }
            StatementKind::Announce(ident, kind, fields) => {
                *kind =
                    self.algorithm.announcements.iter().position(|it| *it == ident.name).unwrap_or(0) as u16;
                fields.iter_mut().try_for_each(|it| self.expr(&mut it.1))
            }
            _ => Ok(()),
        }
    }

    /// Resolves what a statement changes. Assigning to a whole new name makes it a local.
    fn place(&mut self, place: &mut Expr, may_declare: bool) -> Result<()> {
        if let ExprKind::Name(name) = place.kind
            && may_declare
            && !self.variables().contains(&name)
            && self.define(name).is_none()
        {
            let known = self.locals.iter().rfind(|it| it.ident.name == name).map(|it| it.slot);
            let slot = known.map_or_else(|| self.declare(Ident { name, span: place.span }), Ok)?;
            place.kind = ExprKind::Local(slot);
            return Ok(());
        }
        self.expr(place)?;
        let mut root = &*place;
        while matches!(root.kind, ExprKind::Field(..) | ExprKind::Binary(..)) {
            root = root.parts()[0];
        }
        if matches!(root.kind, ExprKind::Variable(..) | ExprKind::Local(_)) {
            return Ok(());
        }
        let message = format!("`{}` cannot be changed", self.algorithm.text(root.span));
        Err(mistake(root.span, message, "change a `var` or `disk` variable of this node, by its name alone"))
    }

    fn binder(&mut self, binder: &mut Binder) -> Result<()> {
        self.expr(&mut binder.items)?;
        binder.slot = self.slots;
        binder.names.iter().try_for_each(|name| self.declare(*name).map(drop))
    }

    fn all(&mut self, parts: &mut [Expr]) -> Result<()> {
        parts.iter_mut().try_for_each(|part| self.expr(part))
    }

    fn expr(&mut self, expr: &mut Expr) -> Result<()> {
        match &mut expr.kind {
            ExprKind::Name(name) => expr.kind = self.name(Ident { name: *name, span: expr.span })?,
            ExprKind::Call(name, arguments) => {
                self.all(arguments)?;
                let length = self.algorithm.name(*name).len() as u32;
                let span = Span { start: expr.span.start, end: expr.span.start + length };
                expr.kind = self.call(Ident { name: *name, span }, take(arguments))?;
            }
            ExprKind::Field(part, _) | ExprKind::Not(part) | ExprKind::Negate(part) => self.expr(part)?,
            ExprKind::Logic(_, operands) => {
                for (operand, strike) in operands {
                    *strike = self.strike(StrikeKind::Drop, operand.span, operand.span);
                    self.expr(operand)?;
                }
            }
            ExprKind::Compare(_, parts) | ExprKind::Binary(_, parts) => self.all(&mut parts[..])?,
            ExprKind::Conditional(test, parts) => {
                self.test(test, &[false, true])?;
                self.all(&mut parts[..])?;
            }
            ExprKind::Collection(_, parts) => self.all(parts)?,
            ExprKind::Over(over) => {
                let outer = self.locals.len();
                over.binders.iter_mut().try_for_each(|binder| self.binder(binder))?;
                over.filter.iter_mut().try_for_each(|test| self.test(test, &[true, false]))?;
                self.all(&mut over.body)?;
                self.locals.truncate(outer);
            }
            _ => {}
        }
        Ok(())
    }

    /// Returns the index of the definition `name`, and its number of parameters.
    fn define(&self, name: Name) -> Option<(u16, usize)> {
        let is_visible = |role: Option<u16>| role.is_none_or(|role| Some(usize::from(role)) == self.role);
        (0..)
            .zip(&self.defines)
            .find(|(_, it)| it.0 == name && is_visible(it.1))
            .map(|(index, it)| (index, it.2))
    }

    /// Returns the node or the role with this name.
    fn group(&self, name: &str) -> Option<Value> {
        let role = self.algorithm.roles.iter().find(|role| role.name == name);
        let node = self.algorithm.node_named(name).map(|node| Value::Node(node.0));
        node.or(role.map(|role| Value::nodes(role.nodes.iter().map(|it| it.0))))
    }

    fn check_count(&self, ident: Ident, given: usize, wanted: usize) -> Result<()> {
        if given == wanted {
            return Ok(());
        }
        let name = self.algorithm.name(ident.name);
        let message = format!("`{name}` takes {}, but has {given} here", counted(wanted, "argument"));
        Err(mistake(ident.span, message, "give one value for each name in its first line"))
    }

    fn name(&mut self, ident: Ident) -> Result<ExprKind> {
        if let Some(local) = self.locals.iter_mut().rfind(|it| it.ident.name == ident.name) {
            local.is_read = true;
            return Ok(ExprKind::Local(local.slot));
        }
        let name = self.algorithm.name(ident.name);
        let refuse =
            |message: &str, remedy: &str| Err(mistake(ident.span, format!("`{name}` {message}"), remedy));
        if let Some(slot) = self.variables().iter().position(|it| *it == ident.name) {
            if slot >= self.initialised {
                return refuse("has no value yet", "declare it earlier, or use a `define`");
            }
            return Ok(ExprKind::Variable(slot as u16, ident.name));
        }
        if let Some((index, arity)) = self.define(ident.name) {
            return self.check_count(ident, 0, arity).map(|()| ExprKind::Define(index, Vec::new()));
        }
        if let Some(value) = self.group(name) {
            return Ok(ExprKind::Constant(value));
        }
        let announced = self.algorithm.announcements.iter().position(|it| *it == ident.name);
        match (name.as_str(), self.role.map(|role| self.algorithm.roles[role].nodes.len()), announced) {
            ("now", ..) => Ok(ExprKind::Now),
            ("self", Some(_), _) => Ok(ExprKind::SelfNode),
            ("others", Some(1), _) => {
                refuse("is empty, because this role has one node", "name another role instead")
            }
            ("others", Some(_), _) => Ok(ExprKind::Others),
            ("self" | "others", None, _) => {
                refuse("has no meaning outside a role", "write `all p in Role: …`")
            }
            ("up", None, _) => Ok(ExprKind::Up),
            (_, None, Some(kind)) => Ok(ExprKind::Announced(kind as u16)),
            ("up", ..) => refuse("is known only to properties", "use a timer, or `on crash(p):`"),
            (.., Some(_)) => refuse("is known only to properties", "keep what the node needs in a variable"),
            _ => Err(self.unknown(ident)),
        }
    }

    fn unknown(&self, ident: Ident) -> Mistake {
        let algorithm = &*self.algorithm;
        let name = algorithm.name(ident.name);
        let visible = self.defines.iter().map(|it| it.0).filter(|it| self.define(*it).is_some());
        let own =
            self.locals.iter().map(|it| it.ident.name).chain(self.variables().iter().copied()).chain(visible);
        let mut known =
            Vec::from_iter(own.chain(algorithm.announcements.clone()).map(|it| algorithm.name(it).as_str()));
        known.extend(
            algorithm.nodes.iter().chain(algorithm.roles.iter().map(|it| &it.name)).map(Word::as_str),
        );
        known.extend(BUILT_IN);
        let is_elsewhere = self.roles.iter().any(|it| it.variables.contains(&ident.name))
            || self.defines.iter().any(|it| it.0 == ident.name);
        let remedy = match (self.role, habits::word(name)) {
            (None, _) if is_elsewhere => {
                format!("each node has its own, so write `all p in Role: p.{name} …`")
            }
            (Some(_), _) if is_elsewhere => "it belongs to another role, so send it in a message".to_owned(),
            _ if algorithm.words.iter().any(|it| *name == it.0.as_str()) => {
                format!("write \"{name}\" in quotes")
            }
            (_, Some(habit))
                if !["log", "state", "count", "timeout", "node", "nodes"].contains(&name.as_str()) =>
            {
                habit.to_owned()
            }
            (Some(_), _) => suggest(
                name,
                &known,
                &format!("declare it with `var {name} = …`, or quote it if it is a word"),
            ),
            (None, _) => suggest(name, &known, &format!("define it, or add `announce {name}` to a handler")),
        };
        mistake(ident.span, format!("the name `{name}` is unknown"), remedy)
    }

    fn call(&self, ident: Ident, arguments: Vec<Expr>) -> Result<ExprKind> {
        if let Some((index, arity)) = self.define(ident.name) {
            return self
                .check_count(ident, arguments.len(), arity)
                .map(|()| ExprKind::Define(index, arguments));
        }
        let name = self.algorithm.name(ident.name);
        if let Some(&(_, function, least, most, example)) = FUNCTIONS.iter().find(|it| *name == it.0) {
            if !(least..=most).contains(&arguments.len()) {
                let message = format!("`{name}` cannot have {}", counted(arguments.len(), "argument"));
                return Err(mistake(ident.span, message, format!("write `{example}`")));
            }
            return Ok(ExprKind::Function(function, arguments));
        }
        let defines = self.defines.iter().map(|it| self.algorithm.name(it.0).as_str());
        let known = Vec::from_iter(FUNCTIONS.iter().map(|it| it.0).chain(defines));
        let remedy = match habits::word(name) {
            _ if self.variables().contains(&ident.name) => format!("write `{name}[…]` for one of its items"),
            _ if self.roles.iter().flat_map(|it| &it.procedures).any(|it| it.0 == ident.name) => {
                "a procedure has no value, so use `define` instead".to_owned()
            }
            Some(habit) => habit.to_owned(),
            None => suggest(name, &known, &format!("write `define {name}(x) = …`")),
        };
        Err(mistake(ident.span, format!("there is no function `{name}`"), remedy))
    }
}
