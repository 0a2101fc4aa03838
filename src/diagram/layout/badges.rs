//! Places the badges that say what a tap on a message does: each on its chip, or else on its arrow.

use super::Sheet;
use crate::hit::Hit;
use crate::picture::{Arrow, ArrowKind};
use crate::place::{BADGE, Wish, beside_arrow};
use crate::shape::{Point, Rect};

impl Sheet<'_> {
    /// The sign of an arrow's badge, if it has one.
    pub(crate) fn sign_of(&self, arrow: &Arrow) -> Option<&'static str> {
        let is_lost_copy = arrow.copy > 0 && arrow.kind == ArrowKind::Lost;
        self.staging.badges.get(&arrow.message).copied().filter(|_| arrow.is_whole() && !is_lost_copy)
    }

    pub(crate) fn set_badge(&mut self, owner: Hit, sign: &'static str, at: Point) {
        self.field.block(at, BADGE / 2.0);
        self.details.badges.push((owner, sign, at));
    }

    /// The badges of the arrows without a chip.
    pub(crate) fn lay_bare_badges(&mut self) {
        for place in 0..self.picture.arrows.len() {
            let arrow = &self.picture.arrows[place];
            let owner = Hit::Message(arrow.message, arrow.copy);
            let has_none = |_: &&str| self.details.badges.iter().all(|badge| badge.0 != owner);
            let Some(sign) = self.sign_of(arrow).filter(has_none) else { continue };
            let [from, to] = [arrow.from, arrow.to].map(|at| self.frame.turned(at));
            let wish = Wish { size: (BADGE, BADGE), owner: Some(owner), arrows: &[owner], ..Wish::default() };
            let mut places = Vec::from_iter(self.on_arrow(place).into_iter().map(|at| self.frame.turned(at)));
            places.extend([0.15, 0.85].map(|share| from.toward(to, share)));
            places.extend(beside_arrow(from, to, wish.size));
            // A strip without a ruler is closed to labels.
            let cost = |at: &&Point| self.field.covered(Rect::around(**at, wish.size), &wish) as u32;
            let best = self.field.best(&wish, &places).map(|(at, _)| at);
            let at = best.or_else(|| places[..9.min(places.len())].iter().min_by_key(cost).copied());
            self.set_badge(owner, sign, at.unwrap_or(from));
        }
    }
}
