//! Finds the rows of a card whose fields a check reads.

use lightcone_exercises::sandbox::{Call, Entry};
use lightcone_interpreter::Shape;

use super::protocol::Protocol;
use super::show::are_named;

impl Protocol {
    /// The labels of the rows that a call of a check reads at any node, the latest read first.
    pub(super) fn rows_read(&self, call: &Call) -> Option<Vec<String>> {
        let (check, views) = match call {
            Call::Always(views) => (self.function(Entry::Always)?, views),
            Call::AtEnd(views) => (self.function(Entry::AtEnd)?, views),
            Call::Handler(_) => return None,
        };
        let mut labels = Vec::new();
        for (field, part) in self.program.fields_read(check.path, &mut self.observed(check, views)) {
            let own = self.fields().get(usize::from(field))?;
            let rows = match own {
                (name, Shape::Fields(parts)) if name == "disk" && are_named(parts) => match part {
                    Some(part) => std::slice::from_ref(parts.get(usize::from(part))?),
                    None => &parts[..],
                },
                _ => std::slice::from_ref(own),
            };
            for (label, _) in rows {
                if !labels.contains(label) {
                    labels.push(label.clone());
                }
            }
        }
        Some(labels)
    }
}
