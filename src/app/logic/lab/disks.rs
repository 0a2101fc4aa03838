//! *Edit disk…*: the form in which the user writes what the nodes' disks hold at the start of a protocol's run.

use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::given_disks::{self, ACCEPTED, CITY, Disks, LOG, PROMISED, TERM, VOTE};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Dial, Position};
use lightcone_words::{say, translate};

use super::pin;
use super::protocol::{self, empty};
use crate::state::session::Change;
use crate::state::titles;
use crate::{Model, Pace};

/// The disks as a table, with a row for each node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    /// The fields of a disk.
    pub columns: Vec<Column>,
    /// The nodes that have an editable disk.
    pub rows: Vec<Row>,
    /// The sentences that say how to fill in the form.
    pub hint: String,
}

/// A field of every disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The field's ID, such as `log`.
    pub id: &'static str,
    /// The translated heading.
    pub title: &'static str,
    /// The meaning of an empty cell.
    pub placeholder: &'static str,
    /// The values to choose from, each with its label. Empty if the value is typed.
    pub options: Vec<(&'static str, &'static str)>,
}

/// One node's disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The node.
    pub node: NodeId,
    /// The node's display name.
    pub name: String,
    /// The text in each column.
    pub cells: Vec<String>,
}

/// A cell whose text is malformed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadCell {
    /// The index of the cell's row.
    pub row: usize,
    /// The index of the cell's column.
    pub column: usize,
    /// The sentence that names the cell, and says what to write.
    pub why: String,
}

fn editable(model: &Model) -> Option<&'static Disks> {
    if protocol::current(model).is_none() || model.features().is_task {
        return None;
    }
    given_disks::of_scene(model.scene().id)
}

/// Returns whether the menu of `node` offers *Edit disk…*. In the middle of a run, the entry would seem to change the
/// disk at that moment, so it appears there only for a user who has already edited the start.
pub fn is_editable(model: &Model, node: NodeId) -> bool {
    editable(model).is_some_and(|disks| disks.nodes.contains(&model.name(node)))
        && (model.shown_now().0 == 0
            || protocol::is_at_verdict(model)
            || model.session.spec().dials().has_given_disks())
}

/// Returns the form with the open run's disks, or `None` if they cannot be edited.
pub fn form(model: &Model) -> Option<Form> {
    let (disks, settings) = (editable(model)?, model.session.spec().settings());
    let stored = |node: &str, field: &Dial| {
        settings.dials.get(&given_disks::dial_name(node, field.id)).copied().unwrap_or(0)
    };
    let automatic = highest_term(disks.nodes.iter().map(|node| stored(node, &LOG)));
    let mut rows = Vec::new();
    for node in NodeId::first(model.engine().setup().nodes.len()) {
        if !disks.nodes.contains(&model.name(node)) {
            continue;
        }
        let accepted = stored(model.name(node), &ACCEPTED);
        let cell = |field: &&Dial| match stored(model.name(node), field) {
            value if field.choices.is_empty() && value == empty_value(field, automatic, accepted) => {
                String::new()
            }
            value => given_disks::write(field, value),
        };
        let cells = disks.fields.iter().map(cell).collect();
        rows.push(Row { node, name: model.shown_name(node).to_owned(), cells });
    }
    let columns = disks.fields.iter().map(|field| column(model, field)).collect();
    Some(Form { columns, hint: hint(model, disks, rows.len()), rows })
}

fn hint(model: &Model, disks: &Disks, nodes: usize) -> String {
    let fields = match disks.fields {
        fields if fields.contains(&&LOG) => say!("disks.hint-logs"),
        fields if fields.contains(&&PROMISED) => say!("disks.hint-ballots"),
        _ => say!("disks.hint"),
    };
    let count = protocol::current(model).and_then(|it| it.settings.iter().find(|it| it.name == disks.count));
    match count.filter(|_| nodes < disks.nodes.len()) {
        Some(count) => say!("disks.hint-more", fields, setting = translate(count.title)),
        None => fields.to_owned(),
    }
}

fn column(model: &Model, field: &Dial) -> Column {
    let mut options = Vec::new();
    for (value, choice) in (0..).zip(field.choices) {
        if *field != VOTE || value == VOTE.default || model.trace().names().iter().any(|id| id == choice.id) {
            options.push((choice.id, translate(choice.title)));
        }
    }
    let placeholder = match field {
        _ if *field == LOG => say!("disks.empty-log"),
        _ if *field == TERM || *field == PROMISED => say!("disks.automatic"),
        _ => "0",
    };
    Column { id: field.id, title: translate(field.title), placeholder, options }
}

/// Returns the highest term of any entry in `logs`.
fn highest_term(logs: impl Iterator<Item = i64>) -> i64 {
    let mut highest = 0;
    for mut log in logs {
        while log > 0 {
            (highest, log) = (highest.max(log % 10), log / 10);
        }
    }
    highest
}

/// Returns the value of an empty cell. A term follows the logs of all servers and not only its own, because an entry
/// can exist only if a majority has reached its term. A promise is the ballot that the same disk has `accepted`.
fn empty_value(field: &Dial, highest_term: i64, accepted: i64) -> i64 {
    match field {
        _ if *field == TERM => highest_term,
        _ if *field == PROMISED => accepted,
        _ => field.default,
    }
}

/// Parses a cell. Returns `None` if it is empty.
fn parse(field: &Dial, text: &str) -> Result<Option<i64>, String> {
    let value = match text.trim() {
        "" => return Ok(None),
        text if *field == LOG => given_disks::parse_log(text),
        text => field.parse("", text).map_err(|_| say!("disks.not-a-number", text, most = field.most)),
    };
    value.map(Some)
}

/// Starts the run from the disks in `rows`, as one undo step. The user's actions are repeated.
///
/// A prepared workload would overwrite the disks before the user could act on them. The first edit of a run without
/// actions therefore empties it, and any other prepared run is shown at its start. A pinned run stays comparable instead.
///
/// # Errors
/// Fails, and changes nothing, if a cell is malformed.
pub fn apply(model: &mut Model, rows: &[Row]) -> Result<(), BadCell> {
    let Some(disks) = editable(model) else { return Ok(()) };
    let mut cells = Vec::new();
    for (row, disk) in rows.iter().enumerate() {
        let mut has_ballot = false;
        for (column, (field, text)) in disks.fields.iter().zip(&disk.cells).enumerate() {
            let bad = |why: &str| BadCell {
                row,
                column,
                why: say!("disks.bad-cell", field = title(&disk.name, field), why),
            };
            let value = parse(field, text).map_err(|why| bad(&why))?;
            if **field == ACCEPTED {
                has_ballot = value > Some(0);
            } else if **field == CITY && has_ballot != (value > Some(0)) {
                return Err(bad(say!("disks.ballot-and-value")));
            }
            cells.push((disk, *field, value));
        }
    }
    let automatic = highest_term(cells.iter().filter(|it| *it.1 == LOG).filter_map(|it| it.2));
    let (mut settings, mut edited) = (model.session.wanted_settings().clone(), Vec::new());
    for &(disk, field, value) in &cells {
        let ballot = cells.iter().find(|it| it.0.node == disk.node && *it.1 == ACCEPTED).and_then(|it| it.2);
        let name = given_disks::dial_name(model.name(disk.node), field.id);
        let value = value.unwrap_or_else(|| empty_value(field, automatic, ballot.unwrap_or(0)));
        let before = match value {
            0 => settings.dials.remove(&name),
            _ => settings.dials.insert(name, value),
        };
        if before.unwrap_or(0) != value && !edited.contains(&disk.name.as_str()) {
            edited.push(disk.name.as_str());
        }
    }
    if edited.is_empty() {
        return Ok(());
    }
    let mut says = say!("disks.edited", nodes = titles::listed(&edited));
    let is_prepared = |model: &Model| !empty::is_users(model) && !pin::is_on(model);
    let is_first = !model.spec().dials().has_given_disks() && model.spec().tape.actions().is_empty();
    let emptying = protocol::current(model).and_then(|open| open.empty_settings());
    if let Some(emptying) = emptying.filter(|_| is_first && is_prepared(model) && empty::is_offered(model)) {
        settings = settings.overlaid(emptying);
        says = say!("disks.emptied", edit = says);
    }
    model.undo.close_step();
    model.rerun(settings, Change { says, fault: None, dial: None });
    model.finish_rerun();
    if is_prepared(model) {
        model.pace = Pace::Still;
        model.seek(Position::default());
        model.session.rest_at(TrueTime::ZERO);
    }
    Ok(())
}

/// Names `field` on the disk of the node with the display name `node`.
fn title(node: &str, field: &Dial) -> String {
    say!("disks.field", node, field = translate(field.title))
}

/// Names the `field` of the disk `owner` together with its `value`. Returns `None` if the run lacks that node.
pub(crate) fn describe(model: &Model, owner: &str, field: &Dial, value: i64) -> Option<String> {
    let id = given_disks::node_of(owner)?;
    let node = NodeId::first(model.trace().nodes()).find(|node| model.name(*node) == id)?;
    let value = match value {
        0 if *field == LOG => say!("disks.empty-log").to_owned(),
        _ if *field == LOG => given_disks::write(field, value),
        _ => titles::dial_value(owner, field, value),
    };
    Some(say!("pin.setting", title = title(model.shown_name(node), field), value))
}

/// Returns the sentences that qualify the verdicts of the open protocol's run, if it has edited disks.
pub fn note(model: &Model) -> Option<String> {
    note_on(protocol::current(model)?, model.session.spec(), model.features().is_task)
}

/// Says who has set the disks of `run`, and names the rule that they break, or else warns that they may be unreachable.
/// Returns `None` if no disk is edited.
pub fn note_on(protocol: &Protocol, run: &RunSpec, is_task: bool) -> Option<String> {
    if !run.dials().has_given_disks() {
        return None;
    }
    let origin = if is_task { say!("disks.set-by-task") } else { say!("disks.set-by-you") };
    Some(match protocol.impossible_start(run) {
        Some(rule) => say!("disks.impossible", origin, rule),
        None => say!("disks.unproven", origin),
    })
}
