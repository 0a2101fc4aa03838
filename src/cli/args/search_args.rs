//! The arguments of `search`, which runs one of two searches.

use std::path::PathBuf;

use clap::Args;
use lightcone_course::protocols::search::Trial;

use super::Command;
use crate::settings::SettingArgs;
use crate::{CliError, protocols, search};

#[derive(Debug, Args)]
pub(super) struct SearchArgs {
    /// Id of a protocol or a searchable simulation, such as paxos or ghost, or an algorithm's .algo file
    #[arg(required_unless_present_any = ["program", "link"])]
    scene: Option<String>,
    /// Search from a protocol's address, which includes the settings, the start and the user's commands
    #[arg(long, value_name = "LINK", conflicts_with_all = ["scene", "program", "preset", "assume", "dial"])]
    link: Option<String>,
    /// Break only this property of a protocol, given by its name or id
    #[arg(long, value_name = "NAME")]
    property: Option<String>,
    /// Stop searching a protocol after this many runs (default: depends on the protocol and the run's length)
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    runs: Option<String>,
    /// Strike out each rule of a protocol in turn, and print what that breaks (default: a tenth of the runs for each)
    #[arg(long, conflicts_with_all = ["program", "svg"])]
    each_rule: bool,
    #[command(flatten)]
    settings: SettingArgs,
    /// Random seed for the faults injected into a program or a protocol (default: 1)
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    seed: Option<String>,
    /// Stop searching a program after this many steps (turns), summed over all runs (default: 300000)
    #[arg(long, value_name = "K", allow_negative_numbers = true)]
    turns: Option<String>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
    /// Write the counterexample's space-time diagram to this file
    #[arg(long, value_name = "FILE")]
    svg: Option<PathBuf>,
    /// Print every handler call that leads to a program's failure, with the lines it ran and its output
    #[arg(long)]
    all_steps: bool,
    /// Try every ordering of a program's messages and timers, instead of injecting random faults
    #[arg(long, requires = "program", conflicts_with_all = ["scene", "seed", "turns", "preset", "assume", "dial"])]
    orders: bool,
    /// Fault limit for --orders: the maximum numbers of losses, duplicates, restarts and timer firings, such
    /// as "lose 1, copy 1, restart 1, ring 3"
    #[arg(long, value_name = "BUDGET", requires = "orders")]
    moves: Option<String>,
    /// Exit with 1 unless the search proves that no counterexample exists
    #[arg(long)]
    prove: bool,
}

impl SearchArgs {
    pub(super) fn check(self) -> Result<Command, CliError> {
        let is_protocol = |name: &str| protocols::heading(name).is_some() || protocols::is_file(name);
        if self.link.is_some() || self.scene.as_deref().is_some_and(is_protocol) {
            return self.check_protocol();
        }
        if self.each_rule {
            return Err(CliError::Refused(
                "--each-rule applies only to a protocol or an .algo file; leave it out".to_owned(),
            ));
        }
        if self.property.is_some() || self.runs.is_some() {
            let namesake = self.scene.as_deref().and_then(lightcone_course::protocols::heading);
            let (example, remedy) = match namesake {
                Some(heading) => (protocols::name(heading), "search that instead, or leave them out"),
                None => ("paxos".to_owned(), "leave them out"),
            };
            let why = format!("--property and --runs apply only to a protocol, such as {example}; {remedy}");
            return Err(CliError::Refused(why));
        }
        let Self { scene, settings, seed, turns, json, svg, all_steps, orders, moves, prove, .. } = self;
        scene.as_deref().map_or(Ok(()), search::check_scene)?;
        let spec = settings.spec(scene.as_deref(), seed.as_deref())?;
        let warnings = settings.search_warnings(&spec);
        let search = Command::Search(Box::new(search::SearchCommand {
            turns: search::turns(&spec, seed.is_some(), turns.as_deref())?,
            spec,
            json,
            svg,
            all_steps,
            moves: orders.then(|| moves.unwrap_or_default()),
            prove,
            program: settings.program,
        }));
        Ok(Command::Warn(warnings, Box::new(search)))
    }

    fn check_protocol(self) -> Result<Command, CliError> {
        if self.prove || self.all_steps || self.turns.is_some() {
            let why = "--prove, --all-steps and --turns do not apply to a protocol's random search; limit it with --runs";
            return Err(CliError::Refused(why.to_owned()));
        }
        let (spec, protocol) = match &self.link {
            Some(text) => search::protocol::read_address(text)?,
            None => self.settings.protocol_or_scene(self.scene.as_deref(), None)?,
        };
        let warnings = self.settings.run_warnings(&spec);
        let rule_share = self.each_rule.then_some(if self.runs.is_some() { 1 } else { Trial::SHARE });
        let options = [self.property, self.seed, self.runs];
        let question = search::protocol::question(protocol, spec, options.each_ref().map(Option::as_deref))?;
        let search =
            search::protocol::ProtocolSearch { question, json: self.json, svg: self.svg, rule_share };
        Ok(Command::Warn(warnings, Box::new(Command::SearchProtocol(Box::new(search)))))
    }
}
