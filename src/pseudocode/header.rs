//! The lines of the form `key: value`, which describe the network, the faults and the prepared runs.

use lightcone_engine::base::{Duration, NodeId};

use lightcone_engine::sim::Word;

use crate::error::{Result, mistake, suggest};
use crate::lexer::Token;
use crate::limits::MAX_MILLIS;
use crate::syntax::Span;
use crate::{Algorithm, VERSION};

pub(crate) const KEYS: [&str; 11] =
    ["title", "version", "faults", "links", "delay", "deadline", "run", "scenario", "do", "step", "expect"];

const FAULTS: [&str; 7] = ["lose", "duplicate", "late", "pause", "skew", "crash", "restart"];

/// The faults that an algorithm claims to tolerate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Faults {
    /// The text that lists them, which is empty if there are none.
    pub text: String,
    /// Whether messages may be lost, and the network partitioned for a while.
    pub loses: bool,
    /// Whether messages may be duplicated.
    pub duplicates: bool,
    /// Whether messages may take longer than [`Header::max_delay`].
    pub is_late: bool,
    /// Whether nodes may pause for a while.
    pub pauses: bool,
    /// The most by which a clock may differ from true time.
    pub skew: Duration,
    /// The groups of nodes, each with the number that may crash for good.
    pub crashes: Vec<(usize, Vec<NodeId>)>,
    /// The nodes that may crash and restart.
    pub restarts: Vec<NodeId>,
}

/// A command of the prepared run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreparedCommand {
    /// The time at which it is given.
    pub at: Duration,
    /// The node that gets it.
    pub node: NodeId,
    /// The name and number of its `Order`.
    pub order: (String, u64),
}

/// What a text says about its runs.
#[derive(Clone, Debug, Default)]
pub struct Header {
    /// The title, which is empty if the text has none.
    pub title: String,
    /// The comment that begins the text.
    pub summary: String,
    /// The faults that the algorithm tolerates.
    pub faults: Faults,
    /// Whether each link delivers its messages in order.
    pub is_fifo: bool,
    /// The time that a message usually takes.
    pub delay: Duration,
    /// The time that a message may take without being late.
    pub max_delay: Duration,
    /// The time after the last fault or command within which each `eventually` must hold.
    pub deadline: Duration,
    /// The longest duration that a timer is set to, as far as the text's numbers tell.
    pub longest_timer: Duration,
    /// The commands of the prepared run.
    pub prepared: Vec<PreparedCommand>,
    /// The lines of the scenarios, each as its number, key and value.
    pub scenario_lines: Vec<(usize, String, String)>,
}

/// A line of the header: its number, its key and its value.
pub(crate) type Entry<'s> = (u32, Token<'s>, Token<'s>);

impl Algorithm {
    /// Reads the header, once the roles and commands are known.
    pub(crate) fn read_header(&mut self, entries: &[Entry<'_>]) -> Result<()> {
        (self.header.delay, self.header.max_delay) = (Duration::millis(10), Duration::millis(40));
        let has = |key: &str| entries.iter().any(|it| it.1.text == key);
        for (index, &(number, key, value)) in entries.iter().enumerate() {
            let is_of_scenario = KEYS[7..].contains(&key.text);
            if !is_of_scenario && key.text != "run" && entries[..index].iter().any(|it| it.1.text == key.text)
            {
                return Err(mistake(
                    key.span,
                    format!("the text already has `{}:`", key.text),
                    "join the two lines",
                ));
            }
            let text = Vec::from_iter(value.text.split_whitespace()).join(" ");
            match key.text {
                "title" => self.header.title = text,
                "version" if text == VERSION.to_string() => {}
                "version" => {
                    let message = format!("this release knows only version {VERSION} of the language");
                    return Err(mistake(value.span, message, "check the number, or upgrade Lightcone"));
                }
                "faults" => self.header.faults = self.read_faults(&text, value.span)?,
                "links" if text.eq_ignore_ascii_case("fifo") => self.header.is_fifo = true,
                "links" => {
                    return Err(mistake(value.span, "links can only be `fifo`", "write `links: fifo`"));
                }
                "delay" => {
                    let example = "write the usual and the longest time, as in `delay: 10..40`";
                    let (usual, most) = text.split_once("..").unwrap_or((&text, &text));
                    let (usual, most) =
                        (millis(usual, value.span, example)?, millis(most, value.span, example)?);
                    if usual == Duration::ZERO || most < usual {
                        return Err(mistake(
                            value.span,
                            "a message takes at least 1 ms, and no less than usual",
                            example,
                        ));
                    }
                    (self.header.delay, self.header.max_delay) = (usual, most);
                }
                "deadline" => {
                    self.header.deadline =
                        millis(&text, value.span, "write `deadline: 2000`")?.max(Duration::millis(1));
                }
                "run" => {
                    for command in text.split(';').map(str::trim).filter(|it| !it.is_empty()) {
                        let command = self.read_command(command, value.span)?;
                        self.header.prepared.push(command);
                    }
                }
                _ if key.text != "scenario" && self.header.scenario_lines.is_empty() => {
                    let remedy = "move it below a line such as `scenario: crash | The leader crashes`";
                    return Err(mistake(key.span, format!("`{}:` describes a scenario", key.text), remedy));
                }
                _ => {
                    let text = text.replace(['“', '”', '„'], "\"");
                    self.header.scenario_lines.push((number as usize, key.text.to_owned(), text));
                }
            }
        }
        if !has("deadline") {
            let longest = self.header.longest_timer.max(self.header.max_delay);
            self.header.deadline = Duration(longest.0 * 25).min(Duration::millis(MAX_MILLIS));
        }
        if !has("run") {
            self.prepare_each_command();
        }
        Ok(())
    }

    fn read_faults(&self, text: &str, at: Span) -> Result<Faults> {
        let mut faults = Faults { text: text.to_owned(), ..Faults::default() };
        for fault in text.split(',').map(str::trim).filter(|it| !it.is_empty()) {
            let (fault, nodes) = match fault.split_once(" of ") {
                Some((fault, group)) => (fault, Some(self.group(group, at)?)),
                None => (fault, None),
            };
            let everyone = || NodeId::first(self.nodes.len()).collect();
            match (fault.split_once(' ').unwrap_or((fault, "")), nodes) {
                (("lose", ""), None) => faults.loses = true,
                (("duplicate", ""), None) => faults.duplicates = true,
                (("late", ""), None) => faults.is_late = true,
                (("pause", ""), None) => faults.pauses = true,
                (("skew", time), None) => faults.skew = millis(time, at, "write `skew 20`")?,
                (("restart", ""), nodes) => faults.restarts.extend(nodes.unwrap_or_else(everyone)),
                (("crash", count), nodes) => {
                    let remedy = "write `crash 1` or `crash 2 of Server`, or `restart` if they come back";
                    let count = count
                        .parse()
                        .map_err(|_| mistake(at, "`crash` needs the number of nodes", remedy))?;
                    faults.crashes.push((count, nodes.unwrap_or_else(everyone)));
                }
                ((word, _), _) => {
                    let all = "choose from lose, duplicate, late, pause, skew 20, crash 1 and restart";
                    return Err(mistake(
                        at,
                        format!("there is no fault `{fault}`"),
                        suggest(word, &FAULTS, all),
                    ));
                }
            }
        }
        Ok(faults)
    }

    /// Returns the nodes of a role, or the one node with this name.
    fn group(&self, name: &str, at: Span) -> Result<Vec<NodeId>> {
        match self.roles.iter().find(|role| role.name == name) {
            Some(role) => Ok(role.nodes.clone()),
            None => self.node_at(name, at).map(|node| vec![node]),
        }
    }

    fn node_at(&self, name: &str, at: Span) -> Result<NodeId> {
        self.node_named(name).ok_or_else(|| {
            let roles = self.roles.iter().map(|role| role.name.as_str());
            let known = Vec::from_iter(self.nodes.iter().map(Word::as_str).chain(roles));
            let remedy =
                suggest(name, &known, &format!("choose one of {}", known[..self.nodes.len()].join(", ")));
            mistake(at, format!("there is no node `{name}`"), remedy)
        })
    }

    /// Reads `at 100 ms propose Rome at Ann`, whose time may be left out.
    fn read_command(&self, text: &str, at: Span) -> Result<PreparedCommand> {
        const FORM: &str = "write commands as in `run: write 1 at Ann; at 200 ms read at Bo`";
        let text = text.replace(['(', ')', ',', '"', '“', '”'], " ");
        let mut words = &Vec::from_iter(text.split_whitespace())[..];
        let mut time = Duration::ZERO;
        if let ["at", number, rest @ ..] = words {
            let unit = rest.first().copied().filter(|it| matches!(*it, "ms" | "s"));
            time = millis(&[number, unit.unwrap_or_default()].concat(), at, FORM)?;
            words = &rest[usize::from(unit.is_some())..];
        }
        let [name, arguments @ .., "at", node] = words else {
            return Err(mistake(at, "a command of the run does not say which node gets it", FORM));
        };
        let node = self.node_at(node, at)?;
        let own = Vec::from_iter(self.commands.iter().filter(|it| it.nodes.contains(&node)));
        let Some(command) = own.iter().find(|it| it.name == *name) else {
            let known = Vec::from_iter(own.iter().map(|it| it.name.as_str()));
            let remedy = suggest(name, &known, &format!("add `on command {name}:` to its role"));
            return Err(mistake(at, format!("{} has no command `{name}`", self.nodes[node.index()]), remedy));
        };
        let order = command.order(arguments).map_err(|why| mistake(at, why, FORM))?;
        Ok(PreparedCommand { at: time, node, order })
    }

    /// Gives each command once, and the first also to a second node, so that there is something to compete.
    fn prepare_each_command(&mut self) {
        let mut prepared = Vec::new();
        for (index, command) in self.commands.iter().enumerate() {
            for nth in 0..command.nodes.len().min(if index == 0 { 2 } else { 1 }) {
                let count = prepared.len() as u64;
                let (what, number) = command.offers[nth % command.offers.len()].clone();
                prepared.push(PreparedCommand {
                    at: Duration(self.header.delay.0 * 5 * count),
                    node: command.nodes[nth],
                    order: (what, number.unwrap_or(count + 1)),
                });
            }
        }
        self.header.prepared = prepared;
    }
}

/// Reads a time in milliseconds, or in the unit `ms` or `s` that follows it.
fn millis(text: &str, at: Span, example: &str) -> Result<Duration> {
    let text = text.trim();
    let (number, factor) = match text.strip_suffix("ms") {
        Some(number) => (number, 1),
        None => text.strip_suffix('s').map_or((text, 1), |number| (number, 1_000)),
    };
    match number.trim().parse::<u64>().map(|it| it.saturating_mul(factor)) {
        Ok(millis) if millis <= MAX_MILLIS => Ok(Duration::millis(millis)),
        Ok(_) => Err(mistake(at, "a time is at most one hour", example)),
        Err(_) => Err(mistake(at, format!("`{text}` is not a whole number of milliseconds"), example)),
    }
}
