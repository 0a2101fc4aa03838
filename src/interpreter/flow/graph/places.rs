//! Lowers place expressions and pattern bindings to the borrow checker's paths and steps.

use super::{Graph, Path, Projection, Step};
use crate::diagnostic::SourcePos;
use crate::ir::{Binding, Pat, PlaceExpr};

impl Graph<'_> {
    pub(super) fn path(&mut self, at: &PlaceExpr) -> Path {
        match at {
            PlaceExpr::Slot(slot) => Path { root: usize::from(*slot), way: Vec::new() },
            // A static is immutable, so it needs no tracking.
            PlaceExpr::Static(_) | PlaceExpr::Promoted(..) => {
                let root = self.nothing();
                Path { root, way: Vec::new() }
            }
            PlaceExpr::Part(of, part) => self.path(of).then(Projection::Part(*part)),
            PlaceExpr::Index(of, index, _) | PlaceExpr::Stretch(of, index, _) => {
                let path = self.path(of);
                let index = self.value(index);
                self.add(Step::Use(index));
                path.then(Projection::Item)
            }
            PlaceExpr::Deref(of) => self.path(of).then(Projection::Deref),
            PlaceExpr::Temp(slot, value) => {
                let value = self.value(value);
                let path = Path { root: usize::from(*slot), way: Vec::new() };
                self.add(Step::Set(path.clone(), value, SourcePos::default()));
                path
            }
        }
    }

    pub(in crate::flow) fn pattern(&mut self, pat: &Pat, path: &Path, spot: SourcePos) {
        match pat {
            Pat::Any => {}
            Pat::Value(_) | Pat::Range(..) => {
                let into = self.var();
                self.add(Step::Copy(path.clone(), into, spot));
            }
            Pat::Bind(slot, binding, inner) => {
                if let Some(inner) = inner {
                    self.pattern(inner, path, spot);
                }
                let value = match binding {
                    Binding::Move | Binding::Copy if self.is_guard || *binding == Binding::Copy => {
                        let into = self.var();
                        self.add(Step::Copy(path.clone(), into, spot));
                        into
                    }
                    Binding::Move | Binding::Copy => {
                        let into = self.var();
                        self.add(Step::Move(path.clone(), into, spot));
                        into
                    }
                    Binding::Ref(is_mutable) => self.lend(path.clone(), *is_mutable, false, spot),
                };
                self.add(Step::Set(Path { root: usize::from(*slot), way: Vec::new() }, value, spot));
            }
            Pat::Parts(parts) | Pat::Variant(_, parts) => {
                for (part, pat) in parts {
                    self.pattern(pat, &path.clone().then(Projection::Part(*part)), spot);
                }
            }
            Pat::Deref(inner) => self.pattern(inner, &path.clone().then(Projection::Deref), spot),
            Pat::Either(cases) => {
                let end = self.block();
                for case in cases {
                    let (next, this) = (self.block(), self.block());
                    self.add_edge(next);
                    self.add_edge(this);
                    self.here = this;
                    self.pattern(case, path, spot);
                    self.add_edge(end);
                    self.here = next;
                }
                self.here = end;
            }
            Pat::List(front, between, back) => {
                // Treat each position in the slice pattern as a separate field.
                let end = u16::MAX - back.len() as u16..u16::MAX;
                for (part, pat) in (0..).zip(front).chain(end.zip(back)) {
                    self.pattern(pat, &path.clone().then(Projection::Part(part)), spot);
                }
                if let Some(pat) = between {
                    self.pattern(pat, &path.clone().then(Projection::Part(u16::MAX / 2)), spot);
                }
            }
        }
    }
}
