//! Infers the role of each field in an event object from its name and nesting.

use lightcone_formats::Fields;

use super::MAX_DEPTH;
use super::names::{
    DEFAULT_NAMES, DEPTH_RANK, MESSAGE_OBJECTS, OWN_NAMES, OWNERS, Role, SPAN, SPAN_NAMES, WRAPPERS, plain,
};
use crate::text::time_column::Style;

/// The possible interpretations of a field in an event object.
#[derive(Clone, Debug, Default)]
pub(super) struct Meaning {
    /// What the JSON field might hold, such as the host or the clock. Each guess has a rank, and a lower rank
    /// is more likely.
    pub(super) roles: Vec<(Role, usize)>,
    /// The prefix to add to the names of this field's nested fields before matching them, so that `host.name`
    /// can match `hostname`. `None` if the nested fields are not searched.
    pub(super) inside: Option<String>,
}

/// Maps field names to roles such as host or clock, and caches the results.
#[derive(Clone, Debug)]
pub(crate) struct FieldRoles<'a> {
    given: [(Role, Option<&'a str>); 7],
    /// A cache of what each JSON field path means. It is kept in order of first appearance, which speeds up
    /// lookups because objects usually list their fields in the same order.
    pub(super) known: Vec<(String, Meaning)>,
    next: usize,
    /// For each user-specified field, whether any object has contained it.
    is_seen: [bool; 7],
    /// The timestamp format used in the log.
    pub(super) style: Style,
}

impl<'a> FieldRoles<'a> {
    /// Creates the mapping from JSON field names to parts of an event, such as its host. Uses the user's
    /// names from `fields` where given, and conventional names otherwise.
    pub(crate) fn of(fields: &'a Fields) -> Self {
        let given = [
            (Role::Host, fields.host.as_deref()),
            (Role::Clock, fields.clock.as_deref()),
            (Role::Event, fields.event.as_deref()),
            (Role::Time, fields.time.as_deref()),
            (Role::Execution, fields.execution.as_deref()),
            (Role::Message, fields.message.as_deref()),
            (Role::Causes, fields.cause.as_deref()),
        ];
        Self { given, known: Vec::new(), next: 0, is_seen: [false; 7], style: Style::default() }
    }

    pub(super) fn is_host_given(&self) -> bool {
        self.given.iter().any(|(role, given)| *role == Role::Host && given.is_some())
    }

    /// Returns the user-specified field names that no object has contained.
    pub(super) fn unseen(&self) -> impl Iterator<Item = &'a str> {
        self.given
            .into_iter()
            .zip(self.is_seen)
            .filter_map(|((_, given), is_seen)| given.filter(|_| !is_seen))
    }

    /// Determines which part of an event the JSON field at `path` holds, and returns the index of the result
    /// in the cache `known`. `before` is a prefix for `name` that comes from the enclosing object, such as
    /// `host` for `host.name`.
    pub(super) fn meaning(&mut self, path: &str, name: &str, before: &str) -> usize {
        let is_it = |index: usize| self.known.get(index).is_some_and(|(known, _)| known == path);
        let index = match is_it(self.next) {
            true => Some(self.next),
            false => self.known.iter().position(|(known, _)| known == path),
        };
        let index = index.unwrap_or_else(|| {
            let meaning = self.find(path, name, before);
            for ((_, given), is_seen) in self.given.iter().zip(&mut self.is_seen) {
                *is_seen |= *given == Some(path);
            }
            // Bound the cache, since keys may be arbitrary data, as in a map.
            self.known.truncate(MAX_KNOWN);
            self.known.push((path.to_owned(), meaning));
            self.known.len() - 1
        });
        self.next = index + 1;
        index
    }

    fn find(&self, path: &str, name: &str, before: &str) -> Meaning {
        let own = plain(name);
        let short = format!("{before}{own}");
        // The name itself may contain dots.
        let depth = path.strip_suffix(name).unwrap_or_default().matches('.').count();
        let mut roles = Vec::new();
        for (role, usual) in DEFAULT_NAMES {
            let given = self.given.iter().find(|(it, given)| *it == role && given.is_some());
            let of_span = role == Role::Host && before == SPAN;
            let of_letter = |known: &str| match role {
                Role::From | Role::To => known == own,
                Role::Message => own == "id" && known == "messageid",
                _ => false,
            };
            let is_it = |known: &&str| {
                *known == short
                    || of_span && *known == own
                    || MESSAGE_OBJECTS.contains(&before) && of_letter(known)
            };
            // A dedicated message ID field at any depth outranks a top-level field that may hold text.
            let rank_of = |rank: usize| match role {
                Role::Message if rank >= OWN_NAMES => rank + DEPTH_RANK * (depth + MAX_DEPTH),
                // A nested span ID outranks the `id` of the enclosing record.
                Role::Id if rank < SPAN_NAMES => rank,
                _ => rank + DEPTH_RANK * depth,
            };
            let rank = match given {
                Some((_, given)) => given.filter(|given| *given == path).map(|_| 0),
                None => usual.iter().position(is_it).map(rank_of),
            };
            roles.extend(rank.map(|rank| (role, rank)));
        }
        let lies_inside = |given: &str| given.strip_prefix(path).is_some_and(|rest| rest.starts_with('.'));
        let inside = if WRAPPERS.contains(&&*own) {
            Some(String::new())
        } else if OWNERS.contains(&&*short)
            || self.given.iter().any(|(_, given)| given.is_some_and(lies_inside))
        {
            Some(short)
        } else {
            None
        };
        Meaning { roles, inside }
    }
}

/// Maximum number of field paths whose meaning is cached.
const MAX_KNOWN: usize = 200;
