//! *Edit disk…*: the form in which the user writes what the nodes' disks hold at the start of a protocol's run.

use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::given_disks::{self, ACCEPTED, CITY, Disks, LOG, TERM, VOTE};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Dial;
use lightcone_words::{say, translate};

use super::protocol;
use crate::Model;
use crate::state::session::Change;
use crate::state::titles;

/// The disks as a table, with a row for each node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    /// The fields of a disk.
    pub columns: Vec<Column>,
    /// The nodes that have an editable disk.
    pub rows: Vec<Row>,
    /// The sentences that say how to fill in the form.
    pub hint: &'static str,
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
        let cell = |field: &&Dial| match stored(model.name(node), field) {
            value if field.choices.is_empty() && value == empty_value(field, automatic) => String::new(),
            value => given_disks::write(field, value),
        };
        let cells = disks.fields.iter().map(cell).collect();
        rows.push(Row { node, name: model.shown_name(node).to_owned(), cells });
    }
    let columns = disks.fields.iter().map(|field| column(model, field)).collect();
    let hint = if disks.fields.contains(&&LOG) { say!("disks.hint-logs") } else { say!("disks.hint") };
    Some(Form { columns, rows, hint })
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
        _ if *field == TERM => say!("disks.automatic"),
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
/// can exist only if a majority has reached its term.
fn empty_value(field: &Dial, highest_term: i64) -> i64 {
    if *field == TERM { highest_term } else { field.default }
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
    for (disk, field, value) in cells {
        let name = given_disks::dial_name(model.name(disk.node), field.id);
        let value = value.unwrap_or_else(|| empty_value(field, automatic));
        let before = match value {
            0 => settings.dials.remove(&name),
            _ => settings.dials.insert(name, value),
        };
        if before.unwrap_or(0) != value && !edited.contains(&disk.name.as_str()) {
            edited.push(disk.name.as_str());
        }
    }
    if !edited.is_empty() {
        let says = say!("disks.edited", nodes = titles::listed(&edited));
        model.undo.close_step();
        model.rerun(settings, Change { says, fault: None, dial: None });
        model.finish_rerun();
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

/// Says who has set the disks of `run`, and names the rule that they break, if any. Returns `None` if no disk is edited.
pub fn note_on(protocol: &Protocol, run: &RunSpec, is_task: bool) -> Option<String> {
    if !run.dials().has_given_disks() {
        return None;
    }
    let origin = if is_task { say!("disks.set-by-task") } else { say!("disks.set-by-you") };
    Some(match protocol.impossible_start(run) {
        Some(rule) => say!("disks.impossible", origin, rule),
        None => origin.to_owned(),
    })
}
