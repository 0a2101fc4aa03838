//! Parses the command-line arguments into a command, or rejects them with a one-line error.
//!
//! Must not depend on the commands' output formats.

mod search_args;

use std::ffi::OsString;
use std::io::Write;
use std::path::PathBuf;

use clap::error::{ContextKind, ErrorKind};
use clap::{ArgGroup, Args, CommandFactory, Parser, Subcommand};
use lightcone_app::figure;
use lightcone_diagram::Theme;

use self::search_args::SearchArgs;
use crate::batch::Batch;
use crate::run::{Output, RunCommand, Shared, Until};
use crate::settings::SettingArgs;
use crate::{
    CliError, Status, check, claims, draw, grade, help_examples, import, judge, lint, list, matrix, names,
    pack, practice, project, review, search, serve, sweep, values, words,
};

/// The text of `--version`. Cargo version 0.1.N is release 0.N, so that every release satisfies a dependent
/// crate's requirement of "0.1".
const VERSION: &str =
    concat!(env!("CARGO_PKG_VERSION"), " (release 0.", env!("CARGO_PKG_VERSION_PATCH"), ")");

/// A parsed command, ready to run.
#[derive(Debug)]
pub(crate) enum Command {
    /// Prints the given help or version text.
    Tell(String),
    /// Prints warnings about the arguments, and then runs the command.
    Warn(Vec<String>, Box<Self>),
    Serve(serve::ServeCommand),
    List {
        scene: Option<String>,
        json: bool,
    },
    Run(Box<RunCommand>),
    Claims(Box<Batch>),
    Sweep {
        batch: Box<Batch>,
        json: bool,
        file: Option<PathBuf>,
    },
    Search(Box<search::SearchCommand>),
    SearchProtocol(Box<search::protocol::ProtocolSearch>),
    Matrix(Box<matrix::MatrixCommand>),
    Import(import::ImportCommand),
    Draw(draw::DrawCommand),
    Review(review::ReviewCommand),
    Practice(practice::PracticeCommand),
    Check(check::CheckCommand),
    Exercise(judge::Ask),
    Judge(judge::JudgeCommand),
    Project(project::ProjectCommand),
    Grade(grade::GradeCommand),
    Lint(lint::LintCommand),
    Pack(pack::PackCommand),
    Words(words::WordsCommand),
}

impl Command {
    pub(crate) fn execute(
        self,
        page: serve::Page,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<Status, CliError> {
        match self {
            Self::Tell(text) => {
                out.write_all(text.as_bytes())?;
                Ok(Status::Done)
            }
            Self::Warn(warnings, command) => {
                for warning in warnings {
                    crate::say(err, &format!("warning: {warning}"));
                }
                command.execute(page, out, err)
            }
            Self::Serve(order) => order.execute(page, out, err),
            Self::List { scene: None, json } => list::print(json, out),
            Self::List { scene: Some(scene), json } => list::print_names(&scene, json, out),
            // A protocol's program needs no assertions, because its properties are checked instead.
            Self::Run(order) if order.is_of_protocol() => order.execute(out, err),
            Self::Run(order) => {
                let (file, spec) = (order.program.clone(), order.spec.clone());
                crate::program::reviewed(file.as_deref(), &spec, err, |err| order.execute(out, err))
            }
            Self::Claims(batch) => claims::execute(&batch, out, err),
            Self::Sweep { batch, json, .. } if batch.protocol.is_some() => {
                sweep::execute(&batch, json, out, err)
            }
            Self::Sweep { batch, json, file } => {
                crate::program::reviewed(file.as_deref(), &batch.spec, err, |err| {
                    sweep::execute(&batch, json, out, err)
                })
            }
            Self::Search(order) => {
                crate::program::reviewed(order.program.as_deref(), &order.spec, err, |err| {
                    order.execute(out, err)
                })
            }
            Self::SearchProtocol(order) => order.execute(out, err),
            Self::Matrix(order) => order.execute(out, err),
            Self::Import(order) => order.execute(out, err),
            Self::Draw(order) => order.execute(out, err),
            Self::Review(order) => order.execute(out, err),
            Self::Practice(order) => order.execute(out),
            Self::Check(order) => order.execute(out, err),
            Self::Exercise(ask) => ask.execute(out),
            Self::Judge(order) => order.execute(out, err),
            Self::Project(order) => order.execute(out),
            Self::Grade(order) => order.execute(out, err),
            Self::Lint(order) => order.execute(out),
            Self::Pack(order) => order.execute(page, out, err),
            Self::Words(order) => order.execute(out),
        }
    }
}

/// Parses the command line. The first argument is the program's name.
pub(crate) fn parse<A: Into<OsString> + Clone>(
    args: impl IntoIterator<Item = A>,
) -> Result<Command, CliError> {
    let args: Vec<OsString> = args.into_iter().map(Into::into).collect();
    match Cli::try_parse_from(&args) {
        Ok(cli) => cli.command.check(),
        Err(error) => match error.kind() {
            ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => Ok(Command::Tell(error.to_string())),
            ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => Err(CliError::Refused(
                "no command was given; choose serve, list, run, claims, sweep, search, matrix, import, draw, review, practice, check, lint, pack, exercise, judge, project, grade or words, or see `lightcone --help`"
                    .to_owned(),
            )),
            _ => Err(CliError::Refused(in_one_sentence(&error, args.get(1)))),
        },
    }
}

/// Condenses a clap error into one line with advice. `first` is the argument that should name the command.
fn in_one_sentence(error: &clap::Error, first: Option<&OsString>) -> String {
    let text = error.render().to_string();
    let mut paragraphs =
        text.split("\n\n").map(|paragraph| paragraph.split_whitespace().collect::<Vec<_>>().join(" "));
    let what = paragraphs.next().unwrap_or_default();
    let what = what.trim_start_matches("error: ");
    let cli = Cli::command();
    let help = match first.and_then(|name| cli.find_subcommand(name)) {
        Some(command) => format!("see `lightcone {} --help`", command.get_name()),
        None => "see `lightcone --help`".to_owned(),
    };
    // clap's tip to escape an unknown option with `--` would only turn it into an unknown name.
    let tips = text.lines().filter_map(|line| line.trim().strip_prefix("tip: "));
    let tips = tips.filter(|tip| !tip.starts_with("to pass ")).map(str::to_owned);
    let advice = match own_word(&cli, error, first) {
        Some(word) => vec![format!("write {word}")],
        None => commands_with_option(&cli, error).into_iter().chain(tips).collect(),
    };
    [vec![what.to_owned()], advice, vec![help]].concat().join("; ")
}

/// Returns the command or the option of the command `first` that stands for the manual's word which `error` rejects.
fn own_word(cli: &clap::Command, error: &clap::Error, first: Option<&OsString>) -> Option<&'static str> {
    const WORDS: [(&str, &[&str]); 5] = [
        ("claims", &["properties"]),
        ("--dial", &["--set", "--setting", "--settings", "--strike", "--without"]),
        ("--turns", &["--step", "--steps"]),
        ("--assume", &["--switch", "--assumption", "--fault", "--fallacy"]),
        ("--property", &["--claim"]),
    ];
    let wrong = error.get(ContextKind::InvalidArg).or(error.get(ContextKind::InvalidSubcommand))?.to_string();
    let (word, _) = WORDS.iter().find(|(_, guesses)| guesses.contains(&wrong.as_str()))?;
    let Some(long) = word.strip_prefix("--") else { return Some(word) };
    cli.find_subcommand(first?)?.get_arguments().any(|it| it.get_long() == Some(long)).then_some(word)
}

/// Names the commands that accept the option which `error` rejects as unknown, if there are any.
fn commands_with_option(cli: &clap::Command, error: &clap::Error) -> Option<String> {
    let option = error
        .get(ContextKind::InvalidArg)
        .filter(|_| error.kind() == ErrorKind::UnknownArgument)?
        .to_string();
    let long = option.strip_prefix("--")?;
    let accepts = |command: &&clap::Command| command.get_arguments().any(|arg| arg.get_long() == Some(long));
    let names = Vec::from_iter(cli.get_subcommands().filter(accepts).map(clap::Command::get_name));
    (!names.is_empty()).then(|| format!("{option} works only with {}", names.join(", ")))
}

/// Simulate, draw and check distributed systems on an unreliable network.
///
/// A simulation (SCENE) is a system that you can run. You can change its settings with `--dial`, and its
/// properties are statements that are checked against each run. The network and the nodes follow assumptions,
/// such as "the network is reliable"; turning an assumption off injects its fault. The same seed and settings
/// always produce the same run.
///
/// The exit status is 0 on success, 1 if a check failed, and 2 for invalid input. Ctrl-C stops `claims`,
/// `sweep`, `search`, `matrix` and the judging of a challenge, reports the progress so far, and exits with
/// status 130.
#[derive(Debug, Parser)]
#[command(name = "lightcone", version = VERSION)]
struct Cli {
    #[command(subcommand)]
    command: CliCommand,
}

#[derive(Debug, Subcommand)]
enum CliCommand {
    /// Serve the playground to a browser on this machine
    #[command(after_help = help_examples::SERVE)]
    Serve(serve::ServeCommand),
    /// List the protocols, simulations, faults, settings, presets, clocks, programs and exercises
    #[command(after_help = help_examples::LIST)]
    List {
        /// List only the nodes, labels, settings and properties of this simulation or protocol, in the syntax
        /// of lesson files
        scene: Option<String>,
        /// Print one JSON object
        #[arg(long)]
        json: bool,
    },
    /// Run a protocol or a simulation, or replay a shared link
    #[command(after_help = help_examples::RUN)]
    Run(RunArgs),
    /// Check a simulation's properties (claims) and print the results as JSON; exit with 1 if one does not
    /// hold
    #[command(after_help = help_examples::CLAIMS)]
    Claims {
        /// Simulation id, as shown by `lightcone list`
        scene: String,
        /// Run once for each seed from A up to but excluding B (default: only the simulation's own seed)
        #[arg(long, value_name = "A..B", allow_hyphen_values = true)]
        seeds: Option<String>,
    },
    /// Run a protocol or a simulation with many seeds and report how often each property holds
    #[command(after_help = help_examples::SWEEP)]
    Sweep(SweepArgs),
    /// Search for a run that violates a property; exit with 1 if one is found
    #[command(after_help = help_examples::SEARCH)]
    Search(SearchArgs),
    /// Measure how often each client and protocol stays correct under each fault
    #[command(after_help = help_examples::MATRIX)]
    Matrix(matrix::Args),
    /// Read a log, reconstruct its causal order and check its clocks; exit with 1 if it has errors
    #[command(after_help = help_examples::IMPORT)]
    Import(import::ImportCommand),
    /// Draw a space-time diagram from a text description or a log
    #[command(after_help = help_examples::DRAW)]
    Draw(draw::DrawCommand),
    /// Ask what can go wrong in a Mermaid or PlantUML sequence diagram
    #[command(after_help = help_examples::REVIEW)]
    Review(review::ReviewCommand),
    /// Generate a practice problem on clocks, cuts, snapshots, delivery order, histories or Raft logs
    #[command(after_help = help_examples::PRACTICE)]
    Practice(practice::PracticeCommand),
    /// Check a history of operations against consistency or isolation levels; exit with 1 if the requested
    /// level is violated or undecided
    #[command(after_help = help_examples::CHECK)]
    Check(check::CheckCommand),
    /// Print the starter code of an exercise or a puzzle
    #[command(after_help = help_examples::EXERCISE)]
    Exercise(judge::Ask),
    /// Test your solution to an exercise, a challenge or a puzzle; exit with 1 if it fails
    #[command(after_help = help_examples::JUDGE)]
    Judge(judge::JudgeCommand),
    /// Write the module's project as a Cargo crate, with your code, a simulated cluster and tests
    #[command(after_help = help_examples::PROJECT)]
    Project(project::ProjectCommand),
    /// Grade learners' hand-in files by checking their answers, replaying their goals and testing their
    /// programs
    #[command(after_help = help_examples::GRADE)]
    Grade(grade::GradeCommand),
    /// Check lessons, course lists or translations and report problems by line; exit with 1 on errors
    #[command(after_help = help_examples::LINT)]
    Lint(lint::LintCommand),
    /// Package a course as one HTML file, a SCORM package or a website; exit with 1 if a lesson has errors
    #[command(after_help = help_examples::PACK)]
    Pack(pack::PackCommand),
    /// Print the English strings that need translating for the given lessons
    #[command(after_help = help_examples::WORDS)]
    Words(words::WordsCommand),
}

#[derive(Debug, Args)]
struct SweepArgs {
    /// Protocol or simulation id, as shown by `lightcone list`
    #[arg(required_unless_present = "program")]
    scene: Option<String>,
    /// Run once for each seed from A up to but excluding B
    #[arg(long, value_name = "A..B", default_value = "0..1000", allow_hyphen_values = true)]
    seeds: String,
    #[command(flatten)]
    settings: SettingArgs,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("what").required(true).args(["scene", "link", "program"])))]
#[command(group(ArgGroup::new("output")))]
struct RunArgs {
    /// Protocol or simulation id, as shown by `lightcone list`
    scene: Option<String>,
    /// Replay a shared link or a protocol's address, which includes the seed, the settings and the user's actions
    #[arg(long, value_name = "LINK", conflicts_with_all = ["seed", "preset", "assume", "dial"])]
    link: Option<String>,
    /// Random seed (default: the simulation's own seed)
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    seed: Option<String>,
    /// Stop after this many steps (turns) instead of at the end of the simulation
    #[arg(long, value_name = "K", allow_negative_numbers = true, conflicts_with = "until_idle")]
    turns: Option<String>,
    /// Run until no events are pending; exit with 1 if the simulation ends or a limit is reached first
    #[arg(long)]
    until_idle: bool,
    #[command(flatten)]
    settings: SettingArgs,
    /// Print the whole run as one JSON object
    #[arg(long, group = "output")]
    json: bool,
    /// Print the run as a text diagram, one event per line
    #[arg(long, group = "output")]
    text: bool,
    /// Write the run's space-time diagram to this file
    #[arg(long, group = "output", value_name = "FILE")]
    svg: Option<PathBuf>,
    /// Write the events and their vector clocks to this file, in ShiViz format
    #[arg(long, group = "output", value_name = "FILE")]
    shiviz: Option<PathBuf>,
    /// Write a Mermaid sequence diagram to this file; it does not show times or messages that cross
    #[arg(long, group = "output", value_name = "FILE")]
    mermaid: Option<PathBuf>,
    /// Width of the SVG diagram in pixels
    #[arg(long, value_name = "PIXELS", allow_negative_numbers = true)]
    width: Option<String>,
    /// Colour theme of the SVG diagram (default: light)
    #[arg(long, value_name = "light|dark")]
    theme: Option<String>,
}

impl CliCommand {
    fn check(self) -> Result<Command, CliError> {
        match self {
            Self::Serve(order) => Ok(Command::Serve(order)),
            Self::Pack(order) => Ok(Command::Pack(order)),
            Self::List { scene, json } => Ok(Command::List { scene, json }),
            Self::Run(args) => args.check(),
            Self::Claims { scene, seeds } => {
                let spec = names::scene_run(&scene)?;
                let own = || spec.seed.0..spec.seed.0.saturating_add(1);
                let seeds = seeds.as_deref().map(values::seeds).transpose()?.unwrap_or_else(own);
                Ok(Command::Claims(Box::new(Batch { spec, protocol: None, seeds })))
            }
            Self::Sweep(SweepArgs { scene, seeds, settings, json }) => {
                let (spec, protocol) = settings.protocol_or_scene(scene.as_deref(), None)?;
                let warnings = settings.run_warnings(&spec);
                let batch = Box::new(Batch { spec, protocol, seeds: values::seeds(&seeds)? });
                Ok(Command::Warn(warnings, Box::new(Command::Sweep { batch, json, file: settings.program })))
            }
            Self::Search(args) => args.check(),
            Self::Matrix(args) => args.check().map(|order| Command::Matrix(Box::new(order))),
            Self::Import(order) => Ok(Command::Import(order)),
            Self::Draw(order) => Ok(Command::Draw(order)),
            Self::Review(order) => Ok(Command::Review(order)),
            Self::Practice(order) => Ok(Command::Practice(order)),
            Self::Check(order) => Ok(Command::Check(order)),
            Self::Exercise(ask) => Ok(Command::Exercise(ask)),
            Self::Judge(order) => Ok(Command::Judge(order)),
            Self::Project(order) => Ok(Command::Project(order)),
            Self::Grade(order) => Ok(Command::Grade(order)),
            Self::Lint(order) => Ok(Command::Lint(order)),
            Self::Words(order) => Ok(Command::Words(order)),
        }
    }
}

impl RunArgs {
    fn check(self) -> Result<Command, CliError> {
        let until = match (&self.turns, self.until_idle) {
            (Some(text), _) => Until::Turns(values::whole("--turns", text)?),
            (None, true) => Until::Idle,
            (None, false) => Until::End,
        };
        let form = [("--width", self.width.is_some()), ("--theme", self.theme.is_some())];
        if let Some((option, _)) = form.into_iter().find(|(_, is_given)| *is_given && self.svg.is_none()) {
            return Err(CliError::Refused(format!(
                "{option} applies only to SVG output; add --svg FILE, or leave it out"
            )));
        }
        let output = match (self.json, self.text, self.svg) {
            (true, _, _) => Output::Json,
            (_, true, _) => Output::Text,
            (_, _, Some(file)) => {
                let width = self.width.as_deref().map_or(Ok(figure::WIDTH), values::width)?;
                let theme = self.theme.as_deref().map_or(Ok(Theme::Light), values::theme)?;
                Output::Svg(file, width, theme)
            }
            (false, false, None) => match (self.shiviz, self.mermaid) {
                (Some(file), _) => Output::Shiviz(file),
                (_, Some(file)) => Output::Mermaid(file),
                (None, None) => Output::Summary,
            },
        };
        let (spec, shared) = match &self.link {
            Some(text) => {
                let (spec, shared) =
                    Shared::read(text).map_err(|why| CliError::Refused(format!("--link: {why}")))?;
                (spec, Some(shared))
            }
            None => {
                let (spec, protocol) =
                    self.settings.protocol_or_scene(self.scene.as_deref(), self.seed.as_deref())?;
                let shared = protocol.map(|protocol| Shared::of_protocol(protocol, &spec));
                (spec, shared)
            }
        };
        let warnings = self.settings.run_warnings(&spec);
        let run = RunCommand { spec, shared, until, output, program: self.settings.program };
        Ok(Command::Warn(warnings, Box::new(Command::Run(Box::new(run)))))
    }
}
