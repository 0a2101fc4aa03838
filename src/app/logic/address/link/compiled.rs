//! Converts the stored runs of protocols that were sandbox programs, so that they open without the interpreter.
//!
//! Only a protocol's address or session is converted. Elsewhere, the same program runs in the sandbox.

use lightcone_course::protocols;
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Recording;

use super::{BadLink, Fields, Link, NO_HASH};

impl Link {
    /// Parses the link in a protocol's address. A run that the compiled protocol does not reproduce keeps its program.
    ///
    /// # Errors
    /// Fails like [`Link::parse`].
    pub fn parse_of_protocol(text: &str) -> Result<Self, BadLink> {
        let mut link = Self::parse(text)?;
        if let Some(spec) = link.compiled_run() {
            link.spec = spec;
        }
        Ok(link)
    }

    /// Returns the link's run on its protocol's compiled scene, if that reaches the link's position with the same hash.
    fn compiled_run(&self) -> Option<RunSpec> {
        if !protocols::is_compiled(self.spec.program()?) {
            return None;
        }
        let run = protocols::on_compiled_scene(&self.spec)?;
        let mut replay = Recording::with_tape(run.setup().into(), run.tape.clone());
        replay.seek(self.position).ok()?;
        let (trace, limits) = (replay.engine().trace(), &replay.engine().setup().limits);
        // The interpreter ends a flood with an event of its own. A session has no hash that would reveal this.
        let is_same =
            trace.len() < limits.events && (self.hash == NO_HASH || self.hash == trace.hash().short());
        is_same.then_some(run)
    }
}

/// Converts the branches of a protocol's session, unless any of them must keep its program. The first branch names the
/// scene of them all.
pub(crate) fn convert_branches(mut branches: Vec<&mut Fields>) {
    let Some(source) = branches.first().map(|first| first.scene.clone()) else { return };
    let mut scene = "";
    for fields in &branches {
        let link = Fields { scene: source.clone(), ..Fields::clone(fields) }.check();
        let Some(run) = link.ok().and_then(|link| link.compiled_run()) else { return };
        scene = run.scene.id;
    }
    for fields in &mut branches {
        scene.clone_into(&mut fields.scene);
    }
}
