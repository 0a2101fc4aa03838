//! Finds the rows of a node's state card whose fields an `always` or `at_end` check reads.

use lightcone_exercises::sandbox::{Call, Entry};
use lightcone_interpreter::Shape;

use super::protocol::Protocol;
use super::show::are_named;

impl Protocol {
    /// Runs an `always` or `at_end` check and returns the node fields that it reads, most recently read
    /// first. Each field is named by its row label in a node's state panel (card). Returns `None` if `call`
    /// is a handler call.
    pub(super) fn rows_read(&self, call: &Call) -> Option<Vec<String>> {
        let (check, views) = match call {
            Call::Always(views) => (self.function(Entry::Always)?, views),
            Call::AtEnd(views) => (self.function(Entry::AtEnd)?, views),
            Call::Handler(_) => return None,
        };
        let mut labels = Vec::new();
        for (field, part) in self.program.fields_read(check.path, &mut self.check_arguments(check, views)) {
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
