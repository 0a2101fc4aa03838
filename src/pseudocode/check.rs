//! Finds the mistakes that span a text, such as a message that nothing handles, and derives what the Lab asks about it.

mod names;

use lightcone_engine::base::Duration;

use lightcone_engine::sim::Word;

use crate::error::{Result, counted, mistake, suggest};
use crate::limits::{MAX_CHOICES, MAX_MILLIS};
use crate::machine::Machine;
use crate::syntax::{
    Comparison, Expr, ExprKind, Handler, Ident, Name, Operator, Span, StatementKind, Trigger, UP_BIT,
};
use crate::value::{Text, Value};
use crate::{Algorithm, Command, PropertyKind, Role, habits};

/// Resolves the names of `algorithm`, checks it, and completes it.
pub(crate) fn check(algorithm: &mut Algorithm) -> Result<()> {
    check_declarations(algorithm)?;
    algorithm.messages = messages(algorithm)?;
    names::resolve(algorithm)?;
    for role in &algorithm.roles {
        for statement in role.handlers.iter().flat_map(Handler::statements) {
            match &statement.kind {
                StatementKind::Send(name, fields, to) => {
                    check_send(algorithm, role, *name, fields, to.as_ref())?;
                }
                StatementKind::Timer(name, argument, _) => {
                    check_timer(algorithm, role, *name, argument.is_some())?;
                }
                _ => {}
            }
        }
    }
    check_fields(algorithm)?;
    algorithm.commands = commands(algorithm)?;
    algorithm.header.longest_timer = longest_timer(algorithm);
    summarise(algorithm);
    Ok(())
}

/// Checks that no name has two meanings, and that every handler can run.
fn check_declarations(algorithm: &Algorithm) -> Result<()> {
    for (index, role) in algorithm.roles.iter().enumerate() {
        let defines =
            algorithm.defines.iter().filter(|it| it.role.is_none_or(|own| usize::from(own) == index));
        let own = role.variables.iter().map(|it| it.ident).chain(defines.map(|it| it.ident));
        let mut taken = Vec::from_iter(algorithm.nodes.iter().map(Word::as_str).chain(names::BUILT_IN));
        let roles = algorithm.roles.iter().map(|it| (it.name.as_str(), it.span));
        for (name, span) in roles.chain(own.map(|it| (algorithm.name(it.name).as_str(), it.span))) {
            if taken.contains(&name) {
                return Err(mistake(span, format!("the name `{name}` is already in use"), "choose another"));
            }
            taken.push(name);
        }
        for (nth, handler) in role.handlers.iter().enumerate() {
            let (name, arity) = (algorithm.text(handler.span), handler.parameters.len());
            let example = match handler.trigger {
                Trigger::Start if arity > 0 => Some("write `on start:`"),
                Trigger::Crash if arity != 1 => Some("write `on crash(p):`"),
                Trigger::Timer(_) if arity > 1 => Some("give a timer at most one, which may be a tuple"),
                _ => None,
            };
            if let Some(example) = example {
                return Err(mistake(
                    handler.span,
                    format!("`{name}` cannot have {}", counted(arity, "field")),
                    example,
                ));
            }
            for earlier in role.handlers[..nth].iter().filter(|it| it.trigger == handler.trigger) {
                if earlier.guard.is_none() {
                    let remedy = "join the two, or give the earlier one a condition with `if`";
                    return Err(mistake(
                        handler.span,
                        format!("the earlier `{name}` always runs instead"),
                        remedy,
                    ));
                }
                check_arity(algorithm, handler.span, arity, earlier.parameters.len())?;
            }
        }
    }
    Ok(())
}

fn check_arity(algorithm: &Algorithm, name: Span, own: usize, other: usize) -> Result<()> {
    if own == other {
        return Ok(());
    }
    let message =
        format!("`{}` has {} here, but {other} in its handler", algorithm.text(name), counted(own, "field"));
    Err(mistake(name, message, "list the same fields in both places"))
}

fn handlers(algorithm: &Algorithm) -> impl Iterator<Item = &Handler> {
    algorithm.roles.iter().flat_map(|role| &role.handlers)
}

fn messages(algorithm: &Algorithm) -> Result<Vec<(Name, usize)>> {
    let mut messages = Vec::<(Name, usize)>::new();
    for handler in handlers(algorithm) {
        let Trigger::Message(name) = handler.trigger else { continue };
        match messages.iter().find(|it| it.0 == name) {
            Some(&(_, arity)) => check_arity(algorithm, handler.span, handler.parameters.len(), arity)?,
            None => messages.push((name, handler.parameters.len())),
        }
    }
    Ok(messages)
}

fn check_send(
    algorithm: &Algorithm,
    own: &Role,
    ident: Ident,
    fields: &[Expr],
    to: Option<&Expr>,
) -> Result<()> {
    let name = algorithm.name(ident.name);
    let Some(&(_, arity)) = algorithm.messages.iter().find(|it| it.0 == ident.name) else {
        let known = Vec::from_iter(algorithm.messages.iter().map(|it| algorithm.name(it.0).as_str()));
        let remedy = suggest(name, &known, &format!("add `on {name}:` to the receiver's role"));
        return Err(mistake(ident.span, format!("nothing handles the message `{name}`"), remedy));
    };
    check_arity(algorithm, ident.span, fields.len(), arity)?;
    let receiver = match to.map(|it| &it.kind) {
        Some(ExprKind::SelfNode | ExprKind::Others) => own,
        Some(ExprKind::Constant(value)) => match value.items().and_then(|it| it.first()).unwrap_or(value) {
            Value::Node(node) => &algorithm.roles[algorithm.members[usize::from(*node)].0],
            _ => return Ok(()),
        },
        _ => return Ok(()),
    };
    if receiver.handlers.iter().any(|it| it.trigger == Trigger::Message(ident.name)) {
        return Ok(());
    }
    let message = format!("the role {} does not handle the message `{name}`", receiver.name);
    Err(mistake(ident.span, message, format!("send it to another role, or add `on {name}:` to that one")))
}

fn check_timer(algorithm: &Algorithm, role: &Role, ident: Ident, has_argument: bool) -> Result<()> {
    if let Some(handler) = role.handlers.iter().find(|it| it.trigger == Trigger::Timer(ident.name)) {
        return check_arity(algorithm, ident.span, usize::from(has_argument), handler.parameters.len());
    }
    let (name, known) =
        (algorithm.name(ident.name), Vec::from_iter(timers(algorithm, role).map(Word::as_str)));
    let remedy = suggest(name, &known, &format!("add `on timer {name}:` to this role"));
    Err(mistake(ident.span, format!("nothing handles the timer `{name}`"), remedy))
}

fn timers<'a>(algorithm: &'a Algorithm, role: &'a Role) -> impl Iterator<Item = &'a Word> {
    role.handlers.iter().filter_map(|handler| match handler.trigger {
        Trigger::Timer(name) => Some(algorithm.name(name)),
        _ => None,
    })
}

/// Returns every expression of the text, each before its parts.
fn expressions(algorithm: &Algorithm) -> Vec<&Expr> {
    let mut all = Vec::from_iter(algorithm.defines.iter().map(|it| &it.body));
    all.extend(algorithm.roles.iter().flat_map(|role| &role.variables).map(|it| &it.initial));
    for handler in handlers(algorithm) {
        all.extend(handler.choices.iter().flatten().chain(handler.guard.iter().map(|it| &it.expr)));
        all.extend(handler.statements().into_iter().flat_map(|it| it.expressions()));
    }
    all.extend(algorithm.properties.iter().map(|it| &it.formula.expr));
    let mut next = 0;
    while let Some(expr) = all.get(next) {
        all.extend(expr.parts());
        next += 1;
    }
    all
}

/// Checks that each name after a dot is that of a field or a variable.
fn check_fields(algorithm: &Algorithm) -> Result<()> {
    let (all, mut known) = (expressions(algorithm), vec![Name::NODE, Name::TIME, Name::STEP]);
    known.extend(algorithm.roles.iter().flat_map(|role| &role.variables).map(|it| it.ident.name));
    known.extend(algorithm.defines.iter().filter(|it| it.role.is_some()).map(|it| it.ident.name));
    for statement in handlers(algorithm).flat_map(Handler::statements) {
        if let StatementKind::Announce(_, _, fields) = &statement.kind {
            known.extend(fields.iter().map(|it| it.0.name));
        }
    }
    for expr in &all {
        let ExprKind::Collection(crate::syntax::Shape::Record, parts) = &expr.kind else { continue };
        for key in parts.iter().step_by(2) {
            if let ExprKind::Constant(Value::Number(name)) = key.kind {
                known.push(Name(name as u16));
            }
        }
    }
    for expr in all {
        if let ExprKind::Field(_, field) = &expr.kind
            && !known.contains(&field.name)
        {
            let (name, known) =
                (algorithm.name(field.name), known.iter().map(|it| algorithm.name(*it).as_str()));
            let other = habits::word(name).unwrap_or("give a record or an announcement that field");
            let remedy = suggest(name, &Vec::from_iter(known), other);
            return Err(mistake(field.span, format!("nothing has a field or variable `{name}`"), remedy));
        }
    }
    Ok(())
}

/// Checks that each quoted word that is tested can also occur, which a misspelt one cannot.
pub(crate) fn check_words(algorithm: &Algorithm) -> Result<()> {
    fn word(expr: &Expr) -> Option<(&str, Span)> {
        let ExprKind::Constant(Value::Word(Text(text))) = &expr.kind else { return None };
        Some((text, expr.span))
    }
    let (all, mut tested) = (expressions(algorithm), Vec::new());
    for expr in &all {
        match &expr.kind {
            ExprKind::Compare(Comparison::In | Comparison::NotIn, sides) => {
                tested.extend(word(&sides[0]));
                if matches!(sides[1].kind, ExprKind::Collection(..)) {
                    tested.extend(sides[1].parts().into_iter().filter_map(word));
                }
            }
            ExprKind::Compare(Comparison::Equal | Comparison::Unequal, sides) => {
                tested.extend(sides.iter().filter_map(word));
            }
            _ => {}
        }
    }
    let mut given =
        Vec::from_iter(all.into_iter().filter_map(word).filter(|it| !tested.contains(it)).map(|it| it.0));
    given.extend(algorithm.header.prepared.iter().flat_map(|it| it.order.0.split(' ')));
    given.extend(
        algorithm.header.scenario_lines.iter().filter(|it| it.1 == "do").flat_map(|it| it.2.split(' ')),
    );
    let Some((text, span)) =
        tested.into_iter().filter(|it| !given.contains(&it.0)).min_by_key(|it| it.1.start)
    else {
        return Ok(());
    };
    let remedy = match algorithm.node_named(text) {
        Some(_) => format!("write the node {text} without quotes"),
        None => suggest(text, &given, "assign or send it somewhere, or remove the test"),
    };
    Err(mistake(span, format!("the word \"{text}\" is tested, but never assigned"), remedy))
}

fn commands(algorithm: &Algorithm) -> Result<Vec<Command>> {
    let mut commands = Vec::new();
    for role in &algorithm.roles {
        for (index, handler) in role.handlers.iter().enumerate() {
            let Trigger::Command(name) = handler.trigger else { continue };
            if role.handlers[..index].iter().all(|it| it.trigger != handler.trigger) {
                let (name, nodes) = (algorithm.name(name).clone(), role.nodes.clone());
                let mut command =
                    Command { name, nodes, arity: handler.parameters.len(), offers: Vec::new() };
                command.offers = offers(algorithm, &command, handler)?;
                commands.push(command);
            }
        }
    }
    Ok(commands)
}

/// Lists the orders for every combination of a command's choices.
fn offers(algorithm: &Algorithm, command: &Command, handler: &Handler) -> Result<Vec<(String, Option<u64>)>> {
    const EXAMPLE: &str =
        "list words without spaces, numbers or nodes, as in `put(key in [\"x\", \"y\"], value)`";
    let (mut combinations, mut is_open) = (vec![Vec::<String>::new()], false);
    for (parameter, choices) in handler.parameters.iter().zip(&handler.choices) {
        if is_open {
            return Err(mistake(
                parameter.span,
                "only a command's last argument can be without choices",
                EXAMPLE,
            ));
        }
        let mut texts = vec!["1".to_owned()];
        is_open = choices.is_none();
        if let Some(choices) = choices {
            let mut machine = Machine::new(algorithm, command.nodes[0].0);
            let value = machine.framed(handler.slots, 0, |machine| machine.eval(choices))?;
            let items = value.items().filter(|it| !it.is_empty() && it.iter().all(|it| it.items().is_none()));
            texts = items.iter().flat_map(|it| it.iter()).map(|it| algorithm.show(it)).collect();
            if texts.is_empty() || texts.iter().any(|it| it.is_empty() || it.contains(char::is_whitespace)) {
                return Err(mistake(choices.span, "these cannot be a command's choices", EXAMPLE));
            }
        }
        if combinations.len() * texts.len() > MAX_CHOICES {
            let message = format!("a command has at most {MAX_CHOICES} combinations of choices");
            return Err(mistake(parameter.span, message, "offer fewer"));
        }
        let longer = |start: &Vec<String>| {
            Vec::from_iter(texts.iter().map(|it| [&start[..], std::slice::from_ref(it)].concat()))
        };
        combinations = combinations.iter().flat_map(longer).collect();
    }
    let mut offers = Vec::new();
    for arguments in combinations {
        let order = command.order(&Vec::from_iter(arguments.iter().map(String::as_str)));
        let (what, number) =
            order.map_err(|why| mistake(handler.span, why, "shorten the name or the choices"))?;
        offers.push((what, (!is_open).then_some(number)));
    }
    Ok(offers)
}

fn longest_timer(algorithm: &Algorithm) -> Duration {
    let mut longest = 0;
    for role in &algorithm.roles {
        for statement in role.handlers.iter().flat_map(Handler::statements) {
            if let StatementKind::Timer(_, _, Some(duration)) = &statement.kind {
                longest = longest.max(estimate(algorithm, role, duration, &mut 100));
            }
        }
    }
    Duration::millis(longest.min(MAX_MILLIS))
}

/// Estimates the greatest value of `expr` from the numbers in it, looking at no more than `budget` of its parts.
fn estimate(algorithm: &Algorithm, role: &Role, expr: &Expr, budget: &mut u32) -> u64 {
    if *budget == 0 {
        return 1;
    }
    *budget -= 1;
    let mut of = |part: &Expr| estimate(algorithm, role, part, budget);
    match &expr.kind {
        ExprKind::Constant(Value::Number(number)) => number.unsigned_abs(),
        ExprKind::Variable(slot, _) => of(&role.variables[usize::from(*slot)].initial).max(1),
        ExprKind::Define(index, _) => of(&algorithm.defines[usize::from(*index)].body),
        ExprKind::Binary(Operator::Add, parts) => of(&parts[0]).saturating_add(of(&parts[1])),
        ExprKind::Binary(Operator::Multiply, parts) => of(&parts[0]).saturating_mul(of(&parts[1])),
        _ => expr.parts().into_iter().map(of).max().unwrap_or(1),
    }
}

/// Finds what each property reads, and with that the variables to show first.
fn summarise(algorithm: &mut Algorithm) {
    let mut watched = Vec::new();
    for index in 0..algorithm.properties.len() {
        let property = &algorithm.properties[index];
        let (mut waiting, mut seen, mut reads) = (vec![&property.formula.expr], Vec::new(), 0);
        while let Some(expr) = waiting.pop() {
            waiting.extend(expr.parts());
            let mut defines = Vec::new();
            match &expr.kind {
                ExprKind::Variable(_, name) | ExprKind::Field(_, Ident { name, .. }) => {
                    reads |= name.bit();
                    watched.push(*name);
                    let is_read = |it: &usize| algorithm.defines[*it].ident.name == *name;
                    defines.extend((0..algorithm.defines.len()).filter(is_read));
                }
                ExprKind::Define(index, _) => defines.push(usize::from(*index)),
                ExprKind::Announced(kind) => reads |= algorithm.announcements[usize::from(*kind)].bit(),
                ExprKind::Up => reads |= UP_BIT,
                ExprKind::Now => reads = u64::MAX,
                _ => {}
            }
            for define in defines {
                if !seen.contains(&define) {
                    seen.push(define);
                    waiting.push(&algorithm.defines[define].body);
                }
            }
        }
        let says = match property.kind {
            _ if !property.says.is_empty() => property.says.clone(),
            PropertyKind::Linearizable => property.name.clone(),
            _ => algorithm.text(property.formula.expr.span).into(),
        };
        let property = &mut algorithm.properties[index];
        (property.formula.reads, property.says) = (reads, says);
    }
    for index in 0..algorithm.roles.len() {
        let role = &algorithm.roles[index];
        let (first, rest): (Vec<_>, Vec<_>) =
            role.variables.iter().partition(|it| watched.contains(&it.ident.name));
        let shown = first.into_iter().chain(rest).map(|it| algorithm.name(it.ident.name).clone()).collect();
        let timers = timers(algorithm, role).cloned().collect();
        (algorithm.roles[index].shown, algorithm.roles[index].timers) = (shown, timers);
    }
}
