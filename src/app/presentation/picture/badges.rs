//! Chooses the messages that get a drop or restore badge in a model's picture.

use std::collections::BTreeMap;

use lightcone_diagram::instruments::{Action, Instrument};
use lightcone_diagram::shape::Point;
use lightcone_diagram::{Hit, label_placement};
use lightcone_engine::base::MessageId;

use crate::logic::queries::badge::Badge;
use crate::{Model, Phase, badge_of, message_named, tap_loses};

/// Returns the icon for each message that a tap would drop or restore. Once the lesson's task is solved, only
/// the restore icons remain, since the dimmed arrows would be hard to tell apart.
pub(super) fn signs(model: &Model) -> BTreeMap<MessageId, &'static str> {
    let (trace, mut signs) = (model.trace(), BTreeMap::new());
    if tap_loses(model) {
        for message in trace.message_ids() {
            let is_offered = |badge: &Badge| *badge != Badge::Lose || model.guide().phase != Phase::Answered;
            if let Some(badge) = badge_of(model, trace.message_ref(message, 0)).filter(is_offered) {
                signs.insert(message, badge.sign());
            }
        }
    }
    signs
}

/// Adds icons to a specialised view (instrument) that show which messages a tap would drop or restore.
/// Returns their centres. They keep the positions in `previous` where they can.
pub(super) fn add(
    model: &Model,
    Instrument { drawing, targets, .. }: &mut Instrument,
    previous: &[Point],
) -> Vec<Point> {
    let (signs, mut all) = (signs(model), Vec::new());
    for target in targets.iter_mut().filter(|_| !signs.is_empty()) {
        let Action::Lose(name) = target.action else { continue };
        if let Some((&message, sign)) =
            message_named(model.trace(), name).and_then(|it| signs.get_key_value(&it))
        {
            all.push((Hit::Message(message, name.copy), *sign, &mut target.area));
        }
    }
    label_placement::add_badges_at(drawing, all, previous)
}
