//! The instrument `roles`: who holds a role that only one node should hold, on true time, and for how long two do.

mod lanes;
mod read;
mod rows;

use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{NodeCard, Trace};
use lightcone_words::say;

use self::read::{Roles, Tenure};
use super::pen::Pen;
use super::timeline::Timeline;
use super::{Input, Instrument, Twin};
use crate::words::rough;

/// The width of a card, in pixels.
const CARD: f64 = 168.0;
/// Only the first so many nodes get a lane.
const MAX_LANES: usize = 6;

/// No run says by itself which of its states are exclusive.
pub(super) fn fits(_: &Trace, _: &[NodeCard]) -> bool {
    false
}

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    let roles = Roles::read(input)?;
    let (width, height, is_narrow) = (input.view.width, input.view.height, input.is_narrow());
    let nodes: Vec<NodeId> = input.nodes().into_iter().take(MAX_LANES).collect();
    let gaps = nodes.len().saturating_sub(1) as f64;
    let pitch = (0.3 * height / gaps.max(1.0)).min(68.0);
    let bottom = height - if is_narrow { 38.0 } else { 52.0 };
    let top = bottom - pitch * gaps;
    let lanes = nodes.into_iter().zip(0..).map(|(node, nth)| (node, top + pitch * f64::from(nth)));
    let margins = if is_narrow { (72.0, width - 28.0) } else { (96.0, width - CARD - 30.0) };
    let time = Timeline::new(input, margins, lanes.collect());
    let rows = rows::Rows::new(input, &roles, &time, (42.0, top - if is_narrow { 24.0 } else { 44.0 }));
    let (mut pen, mut instrument) = (Pen::new(input.view), Instrument::default());
    time.ruler(&mut pen, 18.0, bottom + 12.0);
    if !input.is_asking && !roles.is_shared {
        rows.overlaps(&mut pen, bottom + 12.0);
    }
    rows.draw(&mut pen, &mut instrument);
    lanes::draw(&mut pen, &rows, &mut instrument);
    let drawing = pen.finish(say!("instrument.roles"), description(input, &roles));
    Ok(Instrument { drawing, twin: twin(input, &roles), ..instrument })
}

fn description(input: &Input<'_>, roles: &Roles<'_>) -> String {
    match roles.overlaps.is_empty() {
        _ if input.is_asking || roles.is_shared => say!("roles.says").to_owned(),
        true => say!("roles.says-one").to_owned(),
        false => say!("roles.says-two", time = rough(roles.overlap())),
    }
}

fn twin(input: &Input<'_>, roles: &Roles<'_>) -> Twin {
    let row = |name: &str, from: TrueTime, to: TrueTime| {
        vec![
            name.to_owned(),
            from.since_epoch().to_string(),
            to.since_epoch().to_string(),
            to.since(from).to_string(),
        ]
    };
    let tenure = |it: &Tenure| row(&it.sentence(input.trace()), it.from, it.to);
    let overlaps = roles.overlaps.iter().filter(|_| !input.is_asking);
    let overlaps = overlaps.map(|&(from, to)| row(say!("roles.at-once"), from, to));
    let head = [say!("roles.who"), say!("roles.from"), say!("roles.to"), say!("roles.length")];
    Twin {
        head: head.map(str::to_owned).into(),
        rows: roles.tenures.iter().map(tenure).chain(overlaps).collect(),
    }
}
