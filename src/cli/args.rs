//! The arguments: read into a command that can be carried out, or refused in one sentence.
//!
//! Must not know what a command prints.

use std::ffi::OsString;
use std::io::Write;
use std::path::PathBuf;
use std::sync::LazyLock;

use clap::error::ErrorKind;
use clap::{ArgGroup, Args, Parser, Subcommand};
use lightcone_app::hand_in::editions::VERSIONS;
use lightcone_app::{Link, figure};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_diagram::Theme;

use crate::batch::Batch;
use crate::run::{Order, Output, Shared, Until};
use crate::{
    Status, Stop, check, claims, draw, grade, import, judge, lint, list, matrix, pack, practice, search,
    serve, sweep, values, words,
};

/// The packages' version stays the same in all releases, since dependents may require it.
static VERSION: LazyLock<String> =
    LazyLock::new(|| format!("{} (release {})", env!("CARGO_PKG_VERSION"), VERSIONS[VERSIONS.len() - 1]));

/// What was asked for, valid in every part.
#[derive(Debug)]
pub(crate) enum Command {
    /// Help or the version: a text that is ready.
    Tell(String),
    Serve(serve::Order),
    List {
        scene: Option<String>,
        json: bool,
    },
    Run(Box<Order>),
    Claims(Box<Batch>),
    Sweep {
        batch: Box<Batch>,
        json: bool,
        file: Option<PathBuf>,
    },
    Search(Box<search::Order>),
    Matrix(Box<matrix::Order>),
    Import(import::Order),
    Draw(draw::Order),
    Practice(practice::Order),
    Check(check::Order),
    Exercise(judge::Ask),
    Judge(judge::Order),
    Grade(grade::Order),
    Lint(lint::Order),
    Pack(pack::Order),
    Words(words::Order),
}

impl Command {
    pub(crate) fn carry_out(
        self,
        page: serve::Page,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<Status, Stop> {
        match self {
            Self::Tell(text) => {
                out.write_all(text.as_bytes())?;
                Ok(Status::Done)
            }
            Self::Serve(order) => order.carry_out(page, out, err),
            Self::List { scene: None, json } => list::print(json, out),
            Self::List { scene: Some(scene), json } => list::print_names(&scene, json, out),
            Self::Run(order) => {
                let (file, spec) = (order.program.clone(), order.spec.clone());
                crate::program::reviewed(file.as_deref(), &spec, err, |err| order.carry_out(out, err))
            }
            Self::Claims(batch) => claims::carry_out(&batch, out, err),
            Self::Sweep { batch, json, file } => {
                crate::program::reviewed(file.as_deref(), &batch.spec, err, |err| {
                    sweep::carry_out(&batch, json, out, err)
                })
            }
            Self::Search(order) => {
                crate::program::reviewed(order.program.as_deref(), &order.spec, err, |err| {
                    order.carry_out(out, err)
                })
            }
            Self::Matrix(order) => order.carry_out(out, err),
            Self::Import(order) => order.carry_out(out, err),
            Self::Draw(order) => order.carry_out(out, err),
            Self::Practice(order) => order.carry_out(out),
            Self::Check(order) => order.carry_out(out, err),
            Self::Exercise(ask) => ask.carry_out(out),
            Self::Judge(order) => order.carry_out(out, err),
            Self::Grade(order) => order.carry_out(out, err),
            Self::Lint(order) => order.carry_out(out),
            Self::Pack(order) => order.carry_out(page, out, err),
            Self::Words(order) => order.carry_out(out),
        }
    }
}

/// Reads arguments, the program's name first.
pub(crate) fn parse<A: Into<OsString> + Clone>(args: impl IntoIterator<Item = A>) -> Result<Command, Stop> {
    match Cli::try_parse_from(args) {
        Ok(cli) => cli.command.check(),
        Err(error) => match error.kind() {
            ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => Ok(Command::Tell(error.to_string())),
            ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => Err(Stop::Refused(
                "no command was given; choose serve, list, run, claims, sweep, search, matrix, import, draw, practice, check, lint, pack, exercise, judge, grade or words, or see `lightcone --help`"
                    .to_owned(),
            )),
            _ => Err(Stop::Refused(in_one_sentence(&error.render().to_string()))),
        },
    }
}

/// What clap has to say, with its tip and without the usage that it adds below.
fn in_one_sentence(text: &str) -> String {
    let mut paragraphs =
        text.split("\n\n").map(|paragraph| paragraph.split_whitespace().collect::<Vec<_>>().join(" "));
    let what = paragraphs.next().unwrap_or_default();
    let what = what.trim_start_matches("error: ");
    match paragraphs.find_map(|paragraph| paragraph.strip_prefix("tip: ").map(str::to_owned)) {
        Some(tip) => format!("{what}; {tip}, or see `lightcone --help`"),
        None => format!("{what}; see `lightcone --help`"),
    }
}

/// A seeded, unreliable network that can be stepped, drawn and checked.
///
/// The exit status is 0 if it did what was asked, 1 where a check failed, and 2 for bad input. Ctrl-C ends claims, sweep,
/// search, matrix and the judge of a challenge with what was counted until then, and status 130.
#[derive(Debug, Parser)]
#[command(name = "lightcone", version = VERSION.as_str(), disable_help_subcommand = true)]
struct Cli {
    #[command(subcommand)]
    command: Asked,
}

#[derive(Debug, Subcommand)]
enum Asked {
    /// Show the playground in a browser on this machine
    Serve(serve::Order),
    /// List the scenes and faults with their dials, the incidents, clocks, programs and exercises
    List {
        /// List only this scene's nodes, labels, dials and claims, as a lesson writes them
        scene: Option<String>,
        /// Print one JSON object
        #[arg(long)]
        json: bool,
    },
    /// Run a scene, or replay a shared link
    Run(RunArgs),
    /// Check a scene's claims, over a range of seeds if one is given, and print the counts as JSON
    Claims {
        /// The scene's id, as in `lightcone list`
        scene: String,
        /// The seeds from A on and below B; without it, the scene's own seed
        #[arg(long, value_name = "A..B", allow_hyphen_values = true)]
        seeds: Option<String>,
    },
    /// Count in which share of many runs each claim was kept
    Sweep(SweepArgs),
    /// Search a scene for a run that breaks a claim; status 1 if it finds one
    Search(SearchArgs),
    /// Count how many runs of each client and protocol stay right while each assumption is broken
    Matrix(matrix::Args),
    /// Read a log from elsewhere, rebuild its causality and check its clocks; status 1 if something is wrong
    Import(import::Order),
    /// Draw a figure from a few lines of text, or from a log
    Draw(draw::Order),
    /// Generate a problem on clocks, cuts, snapshots, delivery order, histories or Raft logs, with its key
    Practice(practice::Order),
    /// Judge which consistency levels a history of operations keeps, from linearizable to read your writes and from
    /// serializable to read committed; status 1 if the level asked for is broken or not decided
    Check(check::Order),
    /// Print the starting program of an exercise or a puzzle, to be edited and judged
    Exercise(judge::Ask),
    /// Judge your solution of an exercise or a challenge, or your fix for a puzzle; status 1 if a promise is broken
    Judge(judge::Order),
    /// Grade hand-ins: check each answer, replay each goal and judge each program
    Grade(grade::Order),
    /// Run each step of a lesson and say by line what is wrong; status 1 if there is an error
    Lint(lint::Order),
    /// Pack a folder of lessons as one HTML file, a SCORM package or a site; status 1 if a lesson has an error
    Pack(pack::Order),
    /// Print the lines of the English catalogue that chosen lessons need, for a translator
    Words(words::Order),
}

#[derive(Debug, Args)]
struct SweepArgs {
    /// The scene's id, as in `lightcone list`
    #[arg(required_unless_present = "program")]
    scene: Option<String>,
    /// The seeds from A on and below B
    #[arg(long, value_name = "A..B", default_value = "0..1000", allow_hyphen_values = true)]
    seeds: String,
    #[command(flatten)]
    settings: SettingArgs,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
struct SearchArgs {
    /// The id of a scene that can be searched, such as ghost
    #[arg(required_unless_present = "program")]
    scene: Option<String>,
    #[command(flatten)]
    settings: SettingArgs,
    /// What the random faults of a program's search grow from; without it, 1
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    seed: Option<String>,
    /// Give up a program's search after this many turns of all its runs; without it, 300000
    #[arg(long, value_name = "K", allow_negative_numbers = true)]
    turns: Option<String>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
    /// Draw the space-time diagram of the counterexample into this file
    #[arg(long, value_name = "FILE")]
    svg: Option<PathBuf>,
    /// Tell every handler on the way to a program's failure, with the lines that it ran and what it printed
    #[arg(long)]
    all_steps: bool,
    /// Try every order of a program's messages and timers, in place of random faults
    #[arg(long, requires = "program", conflicts_with_all = ["scene", "seed", "turns", "preset", "assume", "dial"])]
    orders: bool,
    /// What else those orders may hold, such as "lose 1, copy 1, restart 1, ring 3"
    #[arg(long, value_name = "BUDGET", requires = "orders")]
    moves: Option<String>,
    /// End with status 1 also if the search is undecided
    #[arg(long)]
    prove: bool,
}

/// What is let in, and how much of it.
#[derive(Debug, Args)]
struct SettingArgs {
    /// Set the faults as they were somewhere, such as github-2012; --assume and --dial go on top of it
    #[arg(long, value_name = "ID")]
    preset: Option<String>,
    /// Hold an assumption or break it, such as reliable=false
    #[arg(long, value_name = "ID=true|false")]
    assume: Vec<String>,
    /// Turn a dial, such as reliable.loss=7% or latency.jitter=40ms
    #[arg(long, value_name = "ID.DIAL=VALUE")]
    dial: Vec<String>,
    /// Instead of a scene, run the protocol in this Rust file in the sandbox
    #[arg(long, value_name = "FILE", conflicts_with = "scene")]
    program: Option<PathBuf>,
}

impl SettingArgs {
    fn spec(&self, scene: Option<&str>, seed: Option<&str>) -> Result<RunSpec, Stop> {
        let scene = scene.unwrap_or(sandbox::SCENE.id);
        let spec = values::spec(scene, seed, self.preset.as_deref(), &self.assume, &self.dial)?;
        crate::program::apply(self.program.as_deref(), spec)
    }
}

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("what").required(true).args(["scene", "link", "program"])))]
#[command(group(ArgGroup::new("output")))]
struct RunArgs {
    /// The scene's id, as in `lightcone list`
    scene: Option<String>,
    /// A shared link, which brings seed, settings and tape of its own
    #[arg(long, value_name = "LINK", conflicts_with_all = ["seed", "preset", "assume", "dial"])]
    link: Option<String>,
    /// What chance grows from; without it, the scene's own seed
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    seed: Option<String>,
    /// Take this many turns; without it, run to the scene's own end
    #[arg(long, value_name = "K", allow_negative_numbers = true, conflicts_with = "until_idle")]
    turns: Option<String>,
    /// Run until nothing is left to happen; status 1 if the scene or a limit ends it before
    #[arg(long)]
    until_idle: bool,
    #[command(flatten)]
    settings: SettingArgs,
    /// Print the whole run as one JSON object
    #[arg(long, group = "output")]
    json: bool,
    /// Print the run as a drawing for the terminal, one event a line
    #[arg(long, group = "output")]
    text: bool,
    /// Draw the space-time diagram of the run into this file
    #[arg(long, group = "output", value_name = "FILE")]
    svg: Option<PathBuf>,
    /// Write the events with their vector clocks into this file, for ShiViz
    #[arg(long, group = "output", value_name = "FILE")]
    shiviz: Option<PathBuf>,
    /// Write the messages as a sequence diagram for Mermaid into this file, without times and crossings
    #[arg(long, group = "output", value_name = "FILE")]
    mermaid: Option<PathBuf>,
    /// How wide the diagram is, in pixels
    #[arg(long, value_name = "PIXELS", allow_negative_numbers = true)]
    width: Option<String>,
    /// The diagram's colours: light for paper, dark for a dark slide
    #[arg(long, value_name = "light|dark")]
    theme: Option<String>,
}

impl Asked {
    fn check(self) -> Result<Command, Stop> {
        match self {
            Self::Serve(order) => Ok(Command::Serve(order)),
            Self::Pack(order) => Ok(Command::Pack(order)),
            Self::List { scene, json } => Ok(Command::List { scene, json }),
            Self::Run(args) => args.check().map(|order| Command::Run(Box::new(order))),
            Self::Claims { scene, seeds } => {
                let spec = values::spec(&scene, None, None, &[], &[])?;
                let own = || spec.seed.0..spec.seed.0.saturating_add(1);
                let seeds = seeds.as_deref().map(values::seeds).transpose()?.unwrap_or_else(own);
                Ok(Command::Claims(Box::new(Batch { spec, seeds })))
            }
            Self::Sweep(SweepArgs { scene, seeds, settings, json }) => {
                let spec = settings.spec(scene.as_deref(), None)?;
                let batch = Box::new(Batch { spec, seeds: values::seeds(&seeds)? });
                Ok(Command::Sweep { batch, json, file: settings.program })
            }
            Self::Search(SearchArgs {
                scene,
                settings,
                seed,
                turns,
                json,
                svg,
                all_steps,
                orders,
                moves,
                prove,
            }) => {
                scene.as_deref().map_or(Ok(()), search::check_scene)?;
                let spec = settings.spec(scene.as_deref(), seed.as_deref())?;
                Ok(Command::Search(Box::new(search::Order {
                    turns: search::turns(&spec, seed.is_some(), turns.as_deref())?,
                    spec,
                    json,
                    svg,
                    all_steps,
                    moves: orders.then(|| moves.unwrap_or_default()),
                    prove,
                    program: settings.program,
                })))
            }
            Self::Matrix(args) => args.check().map(|order| Command::Matrix(Box::new(order))),
            Self::Import(order) => Ok(Command::Import(order)),
            Self::Draw(order) => Ok(Command::Draw(order)),
            Self::Practice(order) => Ok(Command::Practice(order)),
            Self::Check(order) => Ok(Command::Check(order)),
            Self::Exercise(ask) => Ok(Command::Exercise(ask)),
            Self::Judge(order) => Ok(Command::Judge(order)),
            Self::Grade(order) => Ok(Command::Grade(order)),
            Self::Lint(order) => Ok(Command::Lint(order)),
            Self::Words(order) => Ok(Command::Words(order)),
        }
    }
}

impl RunArgs {
    fn check(self) -> Result<Order, Stop> {
        let until = match (&self.turns, self.until_idle) {
            (Some(text), _) => Until::Turns(values::whole("--turns", text)?),
            (None, true) => Until::Idle,
            (None, false) => Until::End,
        };
        let form = [("--width", self.width.is_some()), ("--theme", self.theme.is_some())];
        if let Some((option, _)) = form.into_iter().find(|(_, is_given)| *is_given && self.svg.is_none()) {
            return Err(Stop::Refused(format!(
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
                let link = Link::parse(text).map_err(|bad| Stop::Refused(format!("--link: {bad}")))?;
                let shared = Shared::of(&link);
                (link.spec, Some(shared))
            }
            None => (self.settings.spec(self.scene.as_deref(), self.seed.as_deref())?, None),
        };
        Ok(Order { spec, shared, until, output, program: self.settings.program })
    }
}
