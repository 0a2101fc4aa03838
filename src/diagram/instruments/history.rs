//! The `history` instrument. It draws each operation as a bar from call to reply, with a linearization point
//! at which it takes effect.
//!
//! The registers are replayed in the order of these points. Linearizability depends only on the order of
//! calls and replies, so the axis shows that order and is not to scale. A read that begins at the instant of
//! a reply is therefore still drawn apart from it.

pub mod calls;
mod excerpt;
pub(super) mod given;
mod paint;
mod points;

use lightcone_analysis::history::{Action, History};
use lightcone_engine::sim::{NodeCard, Trace};
use lightcone_words::say;

use self::excerpt::{Bar, Excerpt};
use self::points::Replay;
use super::{Input, Instrument, TextTable};

/// The fraction of the drawing area's height given to the small space-time diagram below the history.
const STRIP: f64 = 0.24;

pub(super) fn fits(trace: &Trace, _: &[NodeCard]) -> bool {
    trace.notes().any(|note| note.kind.is_operation())
}

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    input.spec.check_options(&[])?;
    if let Some(field) = input.spec.fields.first() {
        return Err(say!("register.no-field", field));
    }
    let trace = input.trace();
    let mut excerpt = Excerpt::of(input);
    points::place(&mut excerpt, input);
    let replay = Replay::of(&excerpt);
    let (pen, handles) = paint::paint(input, &excerpt, &replay);
    Ok(Instrument {
        drawing: pen.finish(say!("instrument.history"), description(input, &excerpt, &replay)),
        handles,
        targets: Vec::new(),
        text_table: text_table(trace, &excerpt, &replay),
        strip: if trace.is_of_log() && trace.messages() == 0 { 0.0 } else { STRIP },
    })
}

fn description(input: &Input<'_>, excerpt: &Excerpt<'_>, replay: &Replay) -> String {
    let wrong = (0..excerpt.bars.len()).filter(|&nth| replay.is_wrong[nth]).count();
    let says = say!("register.description", count = excerpt.bars.len(), wrong);
    match excerpt.is_refuted && !input.is_asking {
        true => format!("{says} {}", say!("register.refuted")),
        false => says,
    }
}

/// Builds the text alternative, which lists the operations in the order of their linearization points.
fn text_table(trace: &Trace, excerpt: &Excerpt<'_>, replay: &Replay) -> TextTable {
    let head = [
        say!("register.client"),
        say!("register.operation"),
        say!("register.found"),
        say!("register.result"),
    ];
    let row = |&nth: &usize| {
        let bar = &excerpt.bars[nth];
        let result = match bar.action {
            _ if replay.is_wrong[nth] => say!("register.wrong"),
            Some(action) if action.looks() && bar.to.is_some() => say!("register.right"),
            _ => "",
        };
        let name = History::client_name(trace, bar.client);
        vec![name, label(excerpt, bar, true), format_value(replay.found[nth].as_deref()), result.to_owned()]
    };
    TextTable { head: head.map(str::to_owned).to_vec(), rows: replay.order.iter().map(row).collect() }
}

/// Formats a register's value. `None` means an unknown value left by operations outside the displayed
/// excerpt.
fn format_value(value: Option<&str>) -> String {
    match value.map(|text| text.trim_end_matches(',')) {
        None => "…",
        Some("") => say!("register.nothing"),
        Some(text) => text,
    }
    .to_owned()
}

/// Returns an operation's label, such as `writes 1`, including the key if there are several. With `is_full`,
/// it also mentions a missing reply.
fn label(excerpt: &Excerpt<'_>, bar: &Bar, is_full: bool) -> String {
    let history = excerpt.history;
    let key = if excerpt.keys.len() > 1 { format!("{} = ", excerpt.keys[bar.key]) } else { String::new() };
    let text = |value| format!("{key}{}", format_value(Some(history.text(value))));
    let does = match bar.action {
        None => say!("register.reads", value = format!("{key}?")),
        Some(Action::Read(value)) => say!("register.reads", value = text(value)),
        Some(Action::Write(value)) => say!("register.writes", value = text(value)),
        Some(Action::Append(value)) => say!("register.appends", value = text(value)),
        Some(Action::Swap(old, new)) => {
            say!("register.swaps", old = text(old), new = format_value(Some(history.text(new))))
        }
        Some(Action::Refused(old)) => say!("register.refused", old = text(old)),
    };
    if is_full && bar.to.is_none() { does + say!("operation.unanswered") } else { does }
}
