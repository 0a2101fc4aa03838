//! The code that lays out a protocol or a drawing. A direct call would add it to a lesson's download.

use lightcone_diagram::{Broken, Rows, Staging, View};
use lightcone_engine::late;

use super::protocol::{Preview, Shot, violations};
use crate::Model;

/// The functions about a protocol's run that every screen's picture can reach.
#[derive(Clone, Copy)]
pub(super) struct Previewer {
    pub of: fn(&Model, Option<Preview>) -> Option<Preview>,
    pub framed: fn(&Preview, &Model, &View) -> View,
    pub stage: fn(&mut Preview, &Model, &View, Option<&Rows>, &mut Staging<'_>) -> Option<Shot>,
    pub violations: fn(&Model) -> Vec<Broken>,
}

late! {
    pub(super) const PREVIEWER: Late<Previewer> =
        Previewer { of: Preview::of, framed: Preview::framed, stage: Preview::stage, violations };
    pub fn provide;
}
