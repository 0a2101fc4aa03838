//! Labels message arrows with the messages' contents.
//!
//! # What it does
//!
//! Puts a chip (a small label) on each arrow: filled for a request, outlined for a reply. A broadcast gets
//! one chip. Lies, replays and duplicates are marked as such. In a lesson, a series of identical messages on
//! one link shares a chip.
//!
//! # The assumption it breaks
//!
//! What is sent is what is received. The label belongs to the arrow, so lost messages have labels too.
//!
//! # What to look for
//!
//! Two arrows that cross. A reply may belong to an earlier request than it seems to.
//!
//! # Sources
//!
//! Lamport 1978, whose figures name the messages.

use std::collections::BTreeSet;

use lightcone_engine::base::{MessageId, NodeId, Sort};
use lightcone_engine::sim::MessageState;
use lightcone_words::{english, say};

use super::Overlay;
use crate::defended;
use crate::kit::label_placement::{BADGE, beside_arrow};
use crate::layout::{LabelAttachment, LabelPriority, PictureBuilder, Text};
use crate::picture::{Arrow, ArrowKind, Emphasis};
use crate::shape::{Font, Hit, Point};
use crate::words;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "letters",
    title: english!("overlay.letters"),
    effect: english!("overlay.letters-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("letters.rs"),
    draw,
};

/// Maximum number of messages from hidden lanes that get labels. With more, none is labelled, because they
/// would distract from the visible lanes.
const MAX_LABELLED_STUBS: usize = 12;
/// Maximum width of a message label, in pixels.
const MAX_CHIP_WIDTH: f64 = 170.0;
/// Maximum width of a message label in a lesson, in pixels. Wider content is replaced by the message's name
/// instead of being truncated.
const MAX_WHOLE_CHIP: f64 = 220.0;
/// Minimum number of identical labels on a link that are merged into one.
const MIN_SERIES: usize = 5;
/// Minimum lane spacing at which a message label fits between two lanes, in pixels.
const MIN_GAP: f64 = 30.0;
/// Distance in pixels by which a badge sticks out from its message's label. The badge shows what tapping the
/// message does.
const BADGE_OVERHANG: f64 = 14.0;

/// Maximum fraction of the diagram's area that full message labels may cover before short labels are used
/// instead. Applies when every highlighted message must be labelled.
const MAX_COVERED: f64 = 0.2;

/// Length of the time axis per arrow below which a compact diagram counts as crowded, in pixels.
const CROWDED_PITCH: f64 = 42.0;
/// Minimum distance along the time axis between identical labels in a crowded diagram, in pixels.
const MIN_REPEAT_DISTANCE: f64 = 170.0;

/// Minimum length of an arrow that its label leaves uncovered in a diagram with rows, in pixels.
const MIN_UNCOVERED: f64 = 44.0;

/// A message arrow that is eligible for a label.
struct Candidate {
    /// The arrow's index in the picture.
    index: usize,
    text: String,
    /// The simulation step (turn) in which the message was sent, and its sender. All messages of one
    /// broadcast have the same origin.
    origin: Option<(u64, NodeId)>,
    is_named: bool,
}

/// Labels the most important messages: those that the lesson text mentions or, outside lessons, those in
/// flight.
pub(crate) fn draw_first(sheet: &mut PictureBuilder<'_>) {
    match sheet.is_sparse() {
        true => write(sheet, &|_, it| it.is_named),
        false => write(sheet, &|sheet, it| sheet.picture.arrows[it.index].kind == ArrowKind::InFlight),
    }
    // The message that a compact diagram highlights needs its label even if no position is clear.
    let named = sheet.picture.arrows.iter().position(|arrow| arrow.emphasis == Emphasis::Named);
    let named = named.filter(|index| !chip_text(sheet, &sheet.picture.arrows[*index]).is_empty());
    if let Some(index) = named.filter(|index| !sheet.chipped.contains(index) && has_chips(sheet)) {
        let arrow = sheet.picture.arrows[index].clone();
        let text = Text(&chip_text(sheet, &arrow), font(sheet, &arrow), arrow.tone);
        sheet.put_required(&[text], &[], LabelAttachment::default(), arrow.from.toward(arrow.to, 0.5));
        if let Some(label) = sheet.picture.labels.last_mut() {
            label.hit = Some(Hit::Message(arrow.message, arrow.copy));
        }
        sheet.chipped.insert(index);
    }
}

/// Labels the highlighted messages before less important labels take the space.
pub(crate) fn draw_lit(sheet: &mut PictureBuilder<'_>) {
    if sheet.labels_all() && has_chips(sheet) {
        write_all_lit(sheet);
    } else if sheet.is_sparse() {
        write(sheet, &|sheet, chip| sheet.ranks.contains_key(&sheet.picture.arrows[chip.index].message));
    }
}

/// Prepares a hint for each message that has no label, in a picture that highlights only some elements.
pub(crate) fn add_hints(sheet: &mut PictureBuilder<'_>) {
    if sheet.staging.spotlight.is_none() {
        return;
    }
    let trace = sheet.source.trace;
    sheet.hints.focused =
        sheet.view.focus.filter(|event| event.index() < trace.len()).and_then(|event| trace.message(event));
    let mut labelled = BTreeSet::new();
    for label in &sheet.picture.labels {
        if let Some(Hit::Message(message, _)) = label.hit {
            labelled.insert(message);
        }
    }
    for index in 0..sheet.picture.arrows.len() {
        let arrow = &sheet.picture.arrows[index];
        if !labelled.insert(arrow.message) {
            continue;
        }
        let text = Text(&chip_text(sheet, arrow), font(sheet, arrow), arrow.tone);
        if !text.0.is_empty() {
            let middles = positions(sheet, index, text.1.extent(text.0));
            sheet.add_hint(Hit::Message(arrow.message, arrow.copy), text, &middles);
        }
    }
}

fn draw(sheet: &mut PictureBuilder<'_>) {
    write(sheet, &|_, _| true);
    let is_unsaid = |it: &&Candidate| {
        !sheet.chipped.contains(&it.index) && sheet.picture.arrows[it.index].kind != ArrowKind::Stub
    };
    let all = candidates(sheet);
    let mut unsaid = BTreeSet::new();
    unsaid.extend(all.iter().filter(is_unsaid).map(|it| (it.origin, &it.text)));
    sheet.picture.counts.unsaid += unsaid.len();
}

/// Returns the unlabelled arrows that are eligible for a label, most important first.
fn candidates(sheet: &PictureBuilder<'_>) -> Vec<Candidate> {
    let (trace, arrows) = (sheet.source.trace, &sheet.picture.arrows);
    let is_heard = |arrow: &&Arrow| arrow.kind == ArrowKind::Stub && arrow.received.is_some();
    let are_all_stubs = arrows.iter().all(|arrow| arrow.kind == ArrowKind::Stub);
    let names_heard =
        arrows.iter().filter(is_heard).count() <= MAX_LABELLED_STUBS && !sheet.view.shows("stamps");
    let named = sheet.staging.spotlight.as_ref().map_or(&[][..], |light| &light.named_messages);
    let is_routine = |arrow: &Arrow| {
        let light = sheet.staging.spotlight.as_ref();
        arrow.copy == 0
            && !arrow.is_selected
            && light.is_some_and(|it| it.unlabelled.contains(&arrow.message))
    };
    let rank = |(index, arrow): (usize, &Arrow)| {
        let name = named.iter().position(|message| *message == arrow.message);
        let kind = match arrow.kind {
            _ if sheet.chipped.contains(&index) || arrow.is_hairline() => {
                return None;
            }
            ArrowKind::InFlight if arrow.has_tip => 0,
            ArrowKind::Lost | ArrowKind::Corrupted | ArrowKind::Injected => 0,
            ArrowKind::Arrived if resend_remark(sheet, arrow).is_some() => 0,
            ArrowKind::Arrived if name.is_none() && (sheet.is_crowded() || is_routine(arrow)) => return None,
            ArrowKind::Arrived | ArrowKind::Waiting => 1,
            ArrowKind::Stub
                if !sheet.is_outside()
                    || are_all_stubs
                    || name.is_some()
                    || (names_heard && is_heard(&arrow)) =>
            {
                2
            }
            _ => return None,
        };
        let lit = sheet.ranks.get(&arrow.message).copied().unwrap_or(usize::MAX);
        Some([name.unwrap_or(usize::MAX), usize::from(kind == 2 || arrow.via.is_some()), lit, kind, index])
    };
    let mut ranked: Vec<[usize; 5]> = arrows.iter().enumerate().filter_map(rank).collect();
    ranked.order();
    let candidate = |[name, .., index]: [usize; 5]| {
        let arrow = &arrows[index];
        let origin = arrow.sent.or(arrow.received).map(|end| (trace.turn_of(end), trace.node(end)));
        Candidate { index, text: chip_text(sheet, arrow), origin, is_named: name != usize::MAX }
    };
    ranked.into_iter().map(candidate).filter(|it| !it.text.is_empty()).collect()
}

fn has_chips(sheet: &PictureBuilder<'_>) -> bool {
    // The learner judges a cut by the arrows alone, and chips would hide where it crosses them.
    let is_cut_judged = sheet.view.is_cut_asked && sheet.view.cut.is_some();
    sheet.view.shows(OVERLAY.id) && !is_cut_judged && !(sheet.view.is_strip && sheet.frame.gap < MIN_GAP)
}

/// Labels every highlighted arrow, in two passes. The first pass tries the full text and then the short text
/// at the arrow itself. The second may place the label further away, with a callout line.
fn write_all_lit(sheet: &mut PictureBuilder<'_>) {
    let mut all = candidates(sheet);
    all.retain(|chip| sheet.ranks.contains_key(&sheet.picture.arrows[chip.index].message));
    let covered: f64 =
        all.iter().map(|chip| Font::Chip.extent(&chip.text)).map(|(width, height)| width * height).sum();
    let is_roomy = covered <= MAX_COVERED * (sheet.frame.right - sheet.frame.left) * sheet.frame.height;
    for has_leader in [false, true] {
        for chip in &all {
            if sheet.chipped.contains(&chip.index) {
                continue;
            }
            let arrow = &sheet.picture.arrows[chip.index];
            let short = match sheet.view.is_export {
                true => chip.text.clone(),
                false => font(sheet, arrow).truncate(&label(sheet, arrow.message), MAX_CHIP_WIDTH),
            };
            let mut texts = is_roomy.then_some(&chip.text).into_iter().chain([&short]);
            let need = has_leader.then_some(LabelPriority::Named);
            _ = texts.any(|text| put_chip(sheet, &[chip.index], text, need));
        }
    }
}

/// Places one shared label for the arrows whose indices are in `group`. Returns whether there was space.
///
/// The label is attached to the first arrow, and carries that arrow's tap badge if it has one. If `need` is
/// `None`, the label may not be moved away with a callout line.
fn put_chip(
    sheet: &mut PictureBuilder<'_>,
    group: &[usize],
    words: &str,
    need: Option<LabelPriority>,
) -> bool {
    let (arrows, index) = (&sheet.picture.arrows, group[0]);
    let (arrow, sign) = (&arrows[index], sheet.sign_of(&arrows[index]));
    let text = Text(words, font(sheet, arrow), arrow.tone);
    // A badge must show unambiguously which message a tap will drop.
    let group = if sign.is_some() { &group[..1] } else { group };
    let hits = Vec::from_iter(group.iter().map(|&it| Hit::Message(arrows[it].message, arrows[it].copy)));
    let ((width, height), beside) = (text.1.extent(words), sign.map_or(0.0, |_| BADGE_OVERHANG));
    let (size, feet) = (
        (width + beside, height),
        need.filter(|_| sheet.draws_leaders() || sheet.gives_chips_leaders())
            .map(|_| sheet.leader_targets_on(index))
            .unwrap_or_default(),
    );
    let need = if arrow.kind == ArrowKind::InFlight && sheet.is_moving {
        Some(LabelPriority::Passing)
    } else {
        need
    };
    let tie = LabelAttachment {
        owner: Some(hits[0]),
        arrows: &hits,
        leader_targets: &feet,
        need: need.unwrap_or_default(),
    };
    let Some(middle) = sheet.choose_label_position(text, size, &positions(sheet, index, size), tie) else {
        return false;
    };
    sheet.set(text, middle.moved(beside / 2.0, 0.0)).hit = Some(hits[0]);
    if let Some(sign) = sign {
        sheet.set_badge(hits[0], sign, middle.moved((BADGE - size.0) / 2.0, 0.0));
    }
    sheet.chipped.insert(index);
    true
}

/// Labels each candidate arrow that `is_wanted` accepts, in order of importance.
fn write(sheet: &mut PictureBuilder<'_>, is_wanted: &dyn Fn(&PictureBuilder<'_>, &Candidate) -> bool) {
    if !has_chips(sheet) {
        return;
    }
    let (trace, all) = (sheet.source.trace, candidates(sheet));
    for it in &all {
        if sheet.chipped.contains(&it.index) || !is_wanted(sheet, it) {
            continue;
        }
        let arrow = &sheet.picture.arrows[it.index];
        if !it.is_named && is_needless_repeat(sheet, arrow, &it.text) {
            continue;
        }
        let link = |index: usize| {
            let message = sheet.picture.arrows[index].message;
            (trace.sender(message), trace.receiver(message))
        };
        let is_equal = |other: &&Candidate| {
            other.text == it.text
                && link(other.index) == link(it.index)
                && !sheet.chipped.contains(&other.index)
        };
        let shares_labels = sheet.is_sparse() && !sheet.view.has_rows && !sheet.view.is_export;
        let series = shares_labels.then(|| all.iter().filter(is_equal).collect::<Vec<_>>());
        let equal = series.filter(|series| series.len() >= MIN_SERIES).unwrap_or_else(|| vec![it]);
        // Chips are not shared in a log or a story, nor by in-flight messages outside lessons.
        let is_flying = arrow.kind == ArrowKind::InFlight;
        let is_single = trace.is_of_log() || sheet.labels_all() || is_flying && !sheet.is_sparse();
        let is_alike = |other: &&Candidate| !is_single && other.text == it.text && other.index != it.index;
        let broadcast = all.iter().filter(|other| other.origin == it.origin).filter(is_alike);
        let group = Vec::from_iter([it].into_iter().chain(broadcast).map(|own| own.index));
        let is_needed = it.is_named || sheet.view.has_rows || sheet.view.is_export && !sheet.view.is_brief;
        let need = Some(if is_needed { LabelPriority::Named } else { LabelPriority::Wanted });
        let short = it.text.strip_suffix(say!("arrow.again-label")).and_then(|it| it.strip_suffix(", "));
        // A compact diagram may drop the contents after a message's type, but no remark such as "forged".
        let has_type = it.text.starts_with(char::is_uppercase) && !it.text.contains(',');
        let drops_contents = sheet.view.is_compact && has_type && !sheet.view.has_written_labels;
        let short = short.or(it.text.split(' ').next().filter(|_| drops_contents));
        let abbreviations = sheet.abbreviations(short.unwrap_or(&it.text), font(sheet, arrow));
        // Without its remark, a resend would pass for a slow message. The lost copy beside it gives the name.
        let resent = resend_remark(sheet, arrow).filter(|_| arrow.kind != ArrowKind::Lost);
        let shorter = if resent.is_some() { resent.as_slice() } else { &abbreviations };
        let texts = [it.text.as_str()].into_iter().chain(short).chain(shorter.iter().map(String::as_str));
        let attempts = if sheet.view.is_export { 1 } else { usize::MAX };
        if texts.take(attempts).any(|text| put_chip(sheet, &group, text, need)) {
            let is_covered = |other: &&Candidate| equal.iter().any(|own| own.origin == other.origin);
            sheet.chipped.extend(all.iter().filter(is_covered).filter(is_alike).map(|other| other.index));
        }
    }
}

/// Returns whether a crowded compact diagram already shows the label `text` near `arrow`.
fn is_needless_repeat(sheet: &PictureBuilder<'_>, arrow: &Arrow, text: &str) -> bool {
    let x = arrow.from.x.midpoint(arrow.to.x);
    sheet.view.is_compact
        && !(sheet.view.has_rows || sheet.view.is_export)
        && CROWDED_PITCH * sheet.prominent_arrows() as f64 > sheet.frame.right - sheet.frame.left
        && sheet.picture.labels.iter().any(|it| it.text == text && (it.at.x - x).abs() < MIN_REPEAT_DISTANCE)
}

/// Returns candidate positions for a label of the given size on the arrow at `index`, best first.
fn positions(sheet: &PictureBuilder<'_>, index: usize, size: (f64, f64)) -> Vec<Point> {
    let Arrow { kind, from, to, received, .. } = sheet.picture.arrows[index];
    let mut places = match kind {
        ArrowKind::InFlight => vec![to, to.moved(0.0, 20.0_f64.copysign(to.y - from.y))],
        ArrowKind::Stub => vec![if received.is_some() { from } else { to }],
        _ => Vec::new(),
    };
    let is_too_wide = kind != ArrowKind::InFlight && size.0 > (to.y - from.y).abs() - MIN_UNCOVERED;
    if !(sheet.view.has_rows && is_too_wide) {
        places.extend(along(sheet, index, size));
    }
    if sheet.view.has_rows {
        places.extend(above(from, to, size));
    }
    places
}

/// Returns candidate label positions above an arrow of a vertical diagram: beside its send event, or else over it.
fn above(from: Point, to: Point, (width, height): (f64, f64)) -> [Point; 3] {
    let (x, beside) = (from.x - height / 2.0, from.y + (width / 2.0 + 12.0).copysign(to.y - from.y));
    [Point::new(x - 2.0, beside), Point::new(x - 8.0, from.y.midpoint(to.y)), Point::new(x - 8.0, from.y)]
}

/// Returns candidate label positions along an arrow, followed by positions beside it.
pub(crate) fn along(sheet: &PictureBuilder<'_>, index: usize, size: (f64, f64)) -> Vec<Point> {
    let (Arrow { from, via, to, .. }, frame) = (&sheet.picture.arrows[index], &sheet.frame);
    let mut places = sheet.on_arrow(index);
    if via.is_none() && sheet.labels_avoid_arrows() {
        let beside = beside_arrow(frame.turned(*from), frame.turned(*to), size);
        places.extend(beside.into_iter().map(|at| frame.turned(at)));
    }
    places
}

fn font(sheet: &PictureBuilder<'_>, arrow: &Arrow) -> Font {
    if sheet.source.trace.is_reply(arrow.message) { Font::Reply } else { Font::Chip }
}

/// Removes a trailing vector such as `[1 0 0]` from a message's text, if the picture omits those.
fn without_vector<'a>(sheet: &PictureBuilder<'_>, text: &'a str) -> &'a str {
    let is_vector = |entries: &str| entries.chars().all(|it| it.is_ascii_digit() || it == ' ');
    match text.strip_suffix(']').and_then(|rest| rest.rsplit_once(" [")) {
        Some((name, entries)) if sheet.view.omits_vectors && is_vector(entries) => name,
        _ => text,
    }
}

/// Returns the text of an arrow's label.
fn chip_text(sheet: &PictureBuilder<'_>, arrow: &Arrow) -> String {
    let (trace, engine, message) = (sheet.source.trace, sheet.staging.engine, arrow.message);
    let changed = arrow
        .received
        .filter(|_| arrow.kind == ArrowKind::Corrupted)
        .and_then(|event| trace.received_payload(event));
    let forged = engine.zip(changed).and_then(|(engine, payload)| engine.chip(message, payload));
    // An attacker's program cannot describe what it replays, but the original sender's can.
    let original = engine
        .filter(|it| sheet.view.is_compact && words::is_from_attacker(it, message))
        .and_then(|engine| {
            let payload = trace.payload(message);
            engine.chip(trace.message_ids().find(|it| trace.payload(*it) == payload)?, payload)
        });
    let what = forged
        .as_ref()
        .or(original.as_ref())
        .or(sheet.items.get(&message))
        .filter(|_| !sheet.view.has_plain_chips)
        .map_or_else(|| label(sheet, message), |item| item.text.clone());
    let is_replay = |engine| words::is_from_attacker(engine, message) && words::is_replayed(trace, message);
    let what = match engine {
        Some(engine) if is_replay(engine) && sheet.named_message().is_some() => {
            words::carried(engine, words::original(trace, message))
        }
        _ if changed.is_some() && forged.is_none() && sheet.view.is_compact => {
            words::without_number(&what).to_owned()
        }
        _ => what,
    };
    let what = without_vector(sheet, &what).to_owned();
    let what = match sheet.is_sparse() {
        true if Font::Chip.width(&what) > MAX_WHOLE_CHIP && !sheet.view.is_export => {
            Font::Chip.truncate(&sheet.bounded(&label(sheet, message), Font::Chip), sheet.view.width - 100.0)
        }
        true => what,
        false => sheet.shortened(&what, Font::Chip, MAX_CHIP_WIDTH),
    };
    // The text names a message by what was sent, not by what arrived.
    let what = match sheet
        .items
        .get(&message)
        .filter(|_| forged.is_some() && sheet.named_message() == Some(message))
    {
        Some(sent) if without_vector(sheet, &sent.text) != what => {
            format!("{} → {what}", without_vector(sheet, &sent.text))
        }
        _ => what,
    };
    let resent = resend_remark(sheet, arrow);
    let remark = match arrow.kind {
        // A Byzantine node changed the content deliberately; no bit was flipped.
        ArrowKind::Corrupted if trace.fate(message).iter().any(|entry| entry.effect == "lie") => {
            say!("arrow.lie-label")
        }
        ArrowKind::Corrupted if sheet.view.is_compact => say!("arrow.altered-label"),
        ArrowKind::Corrupted => say!("arrow.corrupted-label"),
        ArrowKind::Injected => say!("arrow.injected-label"),
        // A node cannot observe any of the remaining cases.
        _ if !sheet.is_outside() => "",
        ArrowKind::Waiting if defended::waits_its_turn(trace, message) => say!("wait.turn"),
        ArrowKind::Waiting => say!("arrow.waiting-label"),
        _ if arrow.is_overheard => {
            say!("arrow.overheard-label")
        }
        _ if engine.is_some_and(|engine| words::is_from_attacker(engine, message)) => {
            if words::is_replayed(trace, message) {
                say!("arrow.replayed-label")
            } else {
                say!("arrow.forged-label")
            }
        }
        _ if arrow.copy > 0 && resent.is_none() => say!("arrow.copy-label"),
        _ if trace.is_retry(message) => say!("arrow.again-label"),
        _ => "",
    };
    let parts = [what.as_str(), remark, resent.as_deref().unwrap_or_default()];
    sheet.wrapped(
        &parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", "),
        Font::Chip,
    )
}

/// Returns the remark on a resent copy, or on a cross that also stands for lost resends.
fn resend_remark(sheet: &PictureBuilder<'_>, arrow: &Arrow) -> Option<String> {
    let (trace, message) = (sheet.source.trace, arrow.message);
    if !sheet.is_outside() {
        return None;
    }
    if arrow.kind != ArrowKind::Lost {
        return defended::resend_label(trace, message, arrow.copy);
    }
    let resends = defended::resends(trace, message);
    (resends > 0 && trace.state(message) == MessageState::Lost)
        .then(|| say!("arrow.lost-times", n = resends + 1))
}

/// Returns the text for a message's arrow. In an imported log, the send and receive events may have different
/// labels. The result is then empty, because each label is shown at its own event.
fn label(sheet: &PictureBuilder<'_>, message: MessageId) -> String {
    let trace = sheet.source.trace;
    match (trace.sent(message), trace.first_arrival(message)) {
        (Some(sent), Some(received)) if trace.label_word(sent) != trace.label_word(received) => String::new(),
        (Some(end), _) | (None, Some(end)) => trace.spoken_label(end),
        (None, None) => String::new(),
    }
}
