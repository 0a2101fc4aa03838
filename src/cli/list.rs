//! The `list` command, which prints the catalogues of scenes, faults and other components. Must not depend on
//! any particular entry.

pub(crate) mod algorithm;

use std::collections::BTreeMap;
use std::io::{self, Write};

use lightcone_course::lesson::{Listing, Name};
use lightcone_course::protocols::rules::Safeguard;
use lightcone_course::protocols::{self, Heading};
use lightcone_course::scenes::sandbox::{self, node_count};
use lightcone_course::scenes::{self, Claim, RunSpec, Scene, Scope, protocol_dials, struck};
use lightcone_engine::clocks;
use lightcone_engine::sim::{Dial, FaultEntry, FaultKind};
use lightcone_faults as faults;
use lightcone_faults::presets::{self, Preset};
use lightcone_programs as programs;
use serde::Serialize;

use crate::{CliError, Status, names, run};

/// Prints all protocols, scenes, faults, presets, clocks, programs and exercises.
pub(crate) fn print(json: bool, out: &mut dyn Write) -> Result<Status, CliError> {
    let protocols = protocols::headings().iter().map(protocol_row).collect::<Result<Vec<_>, _>>()?;
    if json {
        serde_json::to_writer(&mut *out, &catalogue(protocols)).map_err(io::Error::from)?;
        out.write_all(b"\n")?;
    } else {
        print_text(&protocols, out)?;
    }
    Ok(Status::Done)
}

/// Prints the nodes, events, dials and other names that a lesson can refer to in a scene or in a protocol's run.
pub(crate) fn print_names(scene: &str, json: bool, out: &mut dyn Write) -> Result<Status, CliError> {
    let mut safeguards = Vec::new();
    let run = match crate::protocols::find(Some(scene))? {
        Some(protocol) => {
            if let Some(text) = protocol.run.spec.algorithm() {
                algorithm::print(&protocol, text, json, out)?;
                return Ok(Status::Done);
            }
            safeguards.extend(protocol.safeguards().iter().map(safeguard_name));
            protocol.run.spec.clone()
        }
        None => names::scene_run(scene)?,
    };
    let Listing { nodes, events, labels, cards, dials, assumptions, claims } = Listing::of(&run);
    let sections = [
        ("nodes", "Nodes, and their ids", nodes),
        ("events", "Events, and other ways to write their labels; a message arrives as `receive`", events),
        ("labels", "Labels of states, and of events under other settings", labels),
        ("cards", "Rows of cards, for `cards:`", cards),
        ("dials", "Settings, for `set:`, and their values", dials),
        ("safeguards", "Safeguards, and the settings that strike them out", safeguards),
        ("assumptions", "Assumptions, for `set:`; `lightcone list` shows their settings", assumptions),
        ("claims", "Properties, for `shows:` and `until:`, with `holds` or `breaks`", claims),
    ];
    if json {
        let row =
            |it: &Name| serde_json::json!({ "written": it.written, "also": it.also, "about": it.about });
        let mut all = serde_json::json!({ "scene": run.scene.id });
        for (key, _, rows) in &sections {
            all[key] = rows.iter().map(row).collect();
        }
        writeln!(out, "{all}")?;
        return Ok(Status::Done);
    }
    writeln!(out, "scene: {}", run.scene.id)?;
    for (_, heading, rows) in sections.iter().filter(|it| !it.2.is_empty()) {
        writeln!(out, "\n{heading}")?;
        let width = rows.iter().map(|it| it.written.chars().count()).max().unwrap_or(0);
        for Name { written, also, about } in rows {
            let rest = match (also.join(", "), about.as_str()) {
                (also, about) if also.is_empty() || about.is_empty() => also + about,
                (also, about) => format!("{also}  ({about})"),
            };
            writeln!(out, "  {}", format!("{written:<width$}  {rest}").trim_end())?;
        }
    }
    Ok(Status::Done)
}

fn safeguard_name(safeguard: &Safeguard) -> Name {
    let written = safeguard.setting().map_or_else(|| struck::dial_name(&safeguard.id), str::to_owned);
    Name { written, also: Vec::new(), about: safeguard.title.to_string() }
}

#[derive(Serialize)]
struct Catalogue {
    scenes: Vec<SceneRow>,
    protocols: Vec<ProtocolRow>,
    /// The dials `protocol.*`, which every run accepts.
    protocol_dials: Vec<DialRow>,
    faults: Vec<FaultRow>,
    presets: Vec<PresetRow>,
    clocks: Vec<PlainRow>,
    programs: Vec<PlainRow>,
    exercises: Vec<PlainRow>,
}

#[derive(Serialize)]
struct ProtocolRow {
    /// The name that `run` and `sweep` accept.
    id: String,
    title: &'static str,
    effect: &'static str,
    /// The URL fragment that opens the protocol in the Lab.
    address: String,
    /// The scene that the protocol runs, whose dials it also accepts.
    scene: &'static str,
    /// The dials that the Lab offers or that the protocol sets, each with the protocol's value as its default.
    dials: Vec<DialRow>,
}

#[derive(Serialize)]
struct SceneRow {
    id: &'static str,
    number: &'static str,
    title: String,
    effect: &'static str,
    /// The scene's default seed. As in an exported run, it is a string because JavaScript would round large
    /// numbers.
    seed: String,
    nodes: Vec<String>,
    breaks: &'static [&'static str],
    clock: &'static str,
    dials: Vec<DialRow>,
    claims: Vec<ClaimRow>,
}

#[derive(Serialize)]
struct ClaimRow {
    id: &'static str,
    says: &'static str,
    scope: Scope,
    /// The fraction of runs in which the claim must hold, in parts per million. `null` if the claim does not
    /// state a success rate.
    least_ppm: Option<u32>,
}

#[derive(Serialize)]
struct FaultRow {
    id: &'static str,
    assumption: &'static str,
    kind: FaultKind,
    effect: &'static str,
    dials: Vec<DialRow>,
}

/// The JSON form of a fault preset, using the names that `--assume` and `--dial` accept.
#[derive(Serialize)]
struct PresetRow {
    id: &'static str,
    title: &'static str,
    story: &'static str,
    breaks: &'static [&'static str],
    dials: BTreeMap<&'static str, i64>,
}

/// The id, title and summary of a clock, program or exercise.
#[derive(Serialize)]
struct PlainRow {
    id: &'static str,
    title: &'static str,
    effect: &'static str,
}

/// The JSON form of a dial, with the full name that `--dial` accepts.
#[derive(Serialize)]
struct DialRow {
    name: String,
    #[serde(flatten)]
    dial: Dial,
}

fn catalogue(protocols: Vec<ProtocolRow>) -> Catalogue {
    Catalogue {
        scenes: scenes::ALL.iter().map(|scene| scene_row(scene)).collect(),
        protocols,
        protocol_dials: dial_rows(protocol_dials::OWNER, protocol_dials::ALL),
        faults: faults::ALL.iter().map(fault_row).collect(),
        presets: presets::ALL.iter().map(preset_row).collect(),
        clocks: clocks().collect(),
        programs: programs().collect(),
        exercises: exercises().collect(),
    }
}

fn protocol_row(heading: &Heading) -> Result<ProtocolRow, CliError> {
    let protocol = protocols::load(heading.id).map_err(CliError::Refused)?;
    let start = &protocol.run.spec;
    let offered = Vec::from_iter(protocol.settings.iter().map(|setting| setting.name));
    let others = start.settings().dials.keys().map(String::as_str).filter(|name| !offered.contains(name));
    let mut dials = Vec::new();
    for name in offered.iter().copied().chain(others) {
        let (owner, dial) = start.find_dial(name)?;
        let default = start.all_settings().dial(owner, dial);
        dials.push(DialRow { name: name.to_owned(), dial: Dial { default, ..*dial } });
    }
    Ok(ProtocolRow {
        id: crate::protocols::name(heading),
        title: heading.title,
        effect: heading.summary,
        address: format!("#home/{}", heading.id),
        scene: start.scene.id,
        dials,
    })
}

/// Returns the dials of `scene`, including the sandbox's number of nodes, which the page does not offer.
fn scene_dials(scene: &Scene) -> Vec<DialRow> {
    let mut rows = dial_rows(scene.id, scene.dials);
    if scene.id == sandbox::SCENE.id {
        rows.extend(dial_rows(scene.id, &[node_count::DIAL]));
    }
    rows
}

fn scene_row(scene: &'static Scene) -> SceneRow {
    let stage = scene.first_stage();
    SceneRow {
        id: scene.id,
        number: scene.number,
        title: run::title(&RunSpec::of(scene)),
        effect: scene.effect,
        seed: scene.seed.0.to_string(),
        nodes: stage.nodes.into_iter().map(|node| node.name).collect(),
        breaks: scene.breaks,
        clock: scene.clock,
        dials: scene_dials(scene),
        claims: scene.claims.iter().map(claim_row).collect(),
    }
}

fn claim_row(claim: &'static Claim) -> ClaimRow {
    let Claim { id, says, scope, .. } = *claim;
    ClaimRow { id, says, scope, least_ppm: scope.least_ppm() }
}

fn fault_row(entry: &FaultEntry) -> FaultRow {
    FaultRow {
        id: entry.id,
        assumption: entry.assumption,
        kind: entry.kind,
        effect: entry.effect,
        dials: dial_rows(entry.id, entry.dials),
    }
}

fn preset_row(preset: &Preset) -> PresetRow {
    let Preset { id, title, story, breaks, dials } = *preset;
    PresetRow { id, title, story, breaks, dials: dials.iter().copied().collect() }
}

fn clocks() -> impl Iterator<Item = PlainRow> {
    clocks::ALL.iter().map(|entry| PlainRow { id: entry.id, title: entry.title, effect: entry.line })
}

fn exercises() -> impl Iterator<Item = PlainRow> {
    let row = |it: &lightcone_judge::Exercise| PlainRow { id: it.id, title: it.title, effect: it.task };
    lightcone_judge::ALL.into_iter().map(row)
}

fn programs() -> impl Iterator<Item = PlainRow> {
    programs::ALL.iter().map(|entry| PlainRow { id: entry.id, title: entry.title, effect: entry.effect })
}

fn dial_rows(owner: &str, dials: &[Dial]) -> Vec<DialRow> {
    dials.iter().map(|dial| DialRow { name: format!("{owner}.{}", dial.id), dial: *dial }).collect()
}

fn print_text(protocols: &[ProtocolRow], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "Protocols, for run, sweep and search")?;
    for ProtocolRow { id, title, effect, dials, .. } in protocols {
        writeln!(out, "  {id:<18} {title}: {effect}")?;
        print_dials(dials, out)?;
    }
    writeln!(out, "\nSettings that adapt a simulation to a protocol")?;
    print_dials(&dial_rows(protocol_dials::OWNER, protocol_dials::ALL), out)?;
    writeln!(out, "\nSimulations")?;
    for scene in scenes::ALL {
        writeln!(out, "  {:<18} {}: {}", scene.id, run::title(&RunSpec::of(scene)), scene.effect)?;
        print_dials(&scene_dials(scene), out)?;
    }
    writeln!(out, "\nAssumptions (turning an assumption off injects its fault)")?;
    for entry in faults::ALL {
        writeln!(out, "  {:<18} {}. If off: {}", entry.id, entry.assumption, entry.effect)?;
        print_dials(&dial_rows(entry.id, entry.dials), out)?;
    }
    writeln!(out, "\nFault presets, for --preset")?;
    for preset in presets::ALL {
        writeln!(out, "  {:<18} {}: {}", preset.id, preset.title, preset.story)?;
    }
    print_plain("Clocks", clocks(), out)?;
    print_plain("Programs", programs(), out)?;
    print_plain("Exercises", exercises(), out)
}

fn print_plain(heading: &str, rows: impl Iterator<Item = PlainRow>, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\n{heading}")?;
    for PlainRow { id, title, effect } in rows {
        writeln!(out, "  {id:<18} {title}: {effect}")?;
    }
    Ok(())
}

fn print_dials(dials: &[DialRow], out: &mut dyn Write) -> io::Result<()> {
    for DialRow { name, dial } in dials {
        let ids: Vec<&str> = dial.choices.iter().map(|choice| choice.id).collect();
        let may_be = if ids.is_empty() { dial.range() } else { ids.join(", ") };
        let first = if ids.is_empty() { dial.show(dial.default) } else { dial.write(dial.default) };
        writeln!(out, "    {name:<26} {} ({may_be}; default {})", dial.effect, first)?;
    }
    Ok(())
}
