//! What messages say, along their arrows.
//!
//! # What it does
//! Puts a chip on each arrow that says what the message carries: filled for a request, hollow for a reply. A broadcast has
//! one chip. A lie, a replay and a copy say so. In a lesson, a series of equal texts on one link has one chip.
//!
//! # The assumption it breaks
//! That what is said is what is heard: the words stand with the arrow, and lost ones have words too.
//!
//! # What to look for
//! Two arrows that cross: each reply may answer the question before.
//!
//! # Sources
//! Lamport 1978, whose figures name the messages.

use std::collections::BTreeSet;

use lightcone_engine::base::{MessageId, NodeId, Sort};
use lightcone_words::{english, say};

use super::Overlay;
use crate::hit::Hit;
use crate::layout::{Need, Sheet, Text, Tie};
use crate::picture::{Arrow, ArrowKind};
use crate::place::{BADGE, beside_arrow};
use crate::shape::{Font, Point};
use crate::words;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "letters",
    title: english!("overlay.letters"),
    effect: english!("overlay.letters-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("letters.rs"),
    draw,
};

/// With more arrivals from hidden lanes than this, none of them is named: the picture is about something else.
const MAX_HEARD: usize = 12;
/// The longest chip, in pixels.
const MAX_CHIP: f64 = 170.0;
/// The same in a lesson, where a longer one is not cut but replaced by the message's label.
const MAX_WHOLE_CHIP: f64 = 220.0;
/// So many equal texts on one link share a chip.
const MIN_SERIES: usize = 5;
/// Lanes closer than this, in pixels, have no room for a chip between them.
const MIN_GAP: f64 = 30.0;
/// How far a badge reaches beyond its chip, in pixels.
const BESIDE: f64 = 14.0;

/// A story's chips are short if in full they would cover more than this share of the lanes.
const MAX_COVERED: f64 = 0.2;

/// An arrow that may get a chip.
struct Candidate {
    /// Its index.
    place: usize,
    text: String,
    /// The turn and the node that sent it, which the copies of a broadcast share.
    origin: Option<(u64, NodeId)>,
    is_named: bool,
}

/// Puts chips on the messages that the text names; outside lessons, on those under way.
pub(crate) fn draw_first(sheet: &mut Sheet<'_>) {
    match sheet.is_sparse() {
        true => write(sheet, &|_, it| it.is_named),
        false => write(sheet, &|sheet, it| sheet.picture.arrows[it.place].kind == ArrowKind::InFlight),
    }
}

/// Puts chips on the lit messages, before lesser labels take their room.
pub(crate) fn draw_lit(sheet: &mut Sheet<'_>) {
    if sheet.labels_all() && has_chips(sheet) {
        write_all_lit(sheet);
    } else if sheet.is_sparse() {
        write(sheet, &|sheet, chip| sheet.ranks.contains_key(&sheet.picture.arrows[chip.place].message));
    }
}

/// Puts a chip on the message that is pointed at or in focus, if the spotlight has left it without.
pub(crate) fn draw_pointed(sheet: &mut Sheet<'_>) {
    let (trace, staging) = (sheet.source.trace, sheet.staging);
    let focused =
        sheet.view.focus.filter(|event| event.index() < trace.len()).and_then(|event| trace.message(event));
    let Some(message) = staging.pointed_message.or(focused).filter(|_| staging.spotlight.is_some()) else {
        return;
    };
    let has_chip =
        sheet.picture.labels.iter().any(|it| matches!(it.hit, Some(Hit::Message(own, _)) if own == message));
    if let Some(place) =
        sheet.picture.arrows.iter().position(|it| it.message == message).filter(|_| !has_chip)
    {
        let arrow = &sheet.picture.arrows[place];
        let text = Text(&says(sheet, arrow), font(sheet, arrow), arrow.tone);
        sheet.put_pointed(text, &places(sheet, place, text.1.extent(text.0)));
    }
}

fn draw(sheet: &mut Sheet<'_>) {
    write(sheet, &|_, _| true);
    let is_unsaid = |it: &&Candidate| {
        !sheet.chipped.contains(&it.place) && sheet.picture.arrows[it.place].kind != ArrowKind::Stub
    };
    let all = candidates(sheet);
    let mut unsaid = BTreeSet::new();
    unsaid.extend(all.iter().filter(is_unsaid).map(|it| (it.origin, &it.text)));
    sheet.picture.counts.unsaid += unsaid.len();
}

/// The arrows that have no chip yet and may get one, the most important first.
fn candidates(sheet: &Sheet<'_>) -> Vec<Candidate> {
    let (trace, arrows) = (sheet.source.trace, &sheet.picture.arrows);
    let is_heard = |arrow: &&Arrow| arrow.kind == ArrowKind::Stub && arrow.received.is_some();
    let are_all_stubs = arrows.iter().all(|arrow| arrow.kind == ArrowKind::Stub);
    let names_heard = arrows.iter().filter(is_heard).count() <= MAX_HEARD && !sheet.view.shows("stamps");
    let named = sheet.staging.spotlight.as_ref().map_or(&[][..], |light| &light.named_messages);
    let rank = |(place, arrow): (usize, &Arrow)| {
        let name = named.iter().position(|message| *message == arrow.message);
        let kind = match arrow.kind {
            _ if sheet.chipped.contains(&place) || sheet.details.hairlines.contains(&arrow.message) => {
                return None;
            }
            ArrowKind::InFlight if arrow.has_tip => 0,
            ArrowKind::Lost | ArrowKind::Corrupted | ArrowKind::Injected => 0,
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
        Some([name.unwrap_or(usize::MAX), usize::from(kind == 2 || arrow.via.is_some()), lit, kind, place])
    };
    let mut ranked: Vec<[usize; 5]> = arrows.iter().enumerate().filter_map(rank).collect();
    ranked.order();
    let candidate = |[name, .., place]: [usize; 5]| {
        let arrow = &arrows[place];
        let origin = arrow.sent.or(arrow.received).map(|end| (trace.turn_of(end), trace.node(end)));
        Candidate { place, text: says(sheet, arrow), origin, is_named: name != usize::MAX }
    };
    ranked.into_iter().map(candidate).filter(|it| !it.text.is_empty()).collect()
}

fn has_chips(sheet: &Sheet<'_>) -> bool {
    // A cut is judged by the arrows alone, and chips would hide where it crosses them.
    let is_cut_judged = sheet.view.is_cut_asked && sheet.view.cut.is_some();
    sheet.view.shows(OVERLAY.id) && !is_cut_judged && !(sheet.staging.is_strip && sheet.frame.gap < MIN_GAP)
}

/// Gives every lit arrow a chip: on it, whole or else short; and then, for those that are left, with a leader.
fn write_all_lit(sheet: &mut Sheet<'_>) {
    let mut all = candidates(sheet);
    all.retain(|chip| sheet.ranks.contains_key(&sheet.picture.arrows[chip.place].message));
    let covered: f64 =
        all.iter().map(|chip| Font::Chip.extent(&chip.text)).map(|(width, height)| width * height).sum();
    let is_roomy = covered <= MAX_COVERED * (sheet.frame.right - sheet.frame.left) * sheet.frame.height;
    for has_leader in [false, true] {
        for chip in &all {
            if sheet.chipped.contains(&chip.place) {
                continue;
            }
            let arrow = &sheet.picture.arrows[chip.place];
            let short = font(sheet, arrow).cut(&label(sheet, arrow.message), MAX_CHIP);
            let mut texts = is_roomy.then_some(&chip.text).into_iter().chain([&short]);
            let need = has_leader.then_some(Need::Named);
            _ = texts.any(|text| put_chip(sheet, &[chip.place], text, need));
        }
    }
}

/// Puts one chip, with its badge, on the arrows at these places; says whether there was room. It is that of the first,
/// and without a `need` it gets no leader.
fn put_chip(sheet: &mut Sheet<'_>, group: &[usize], words: &str, need: Option<Need>) -> bool {
    let (arrows, place) = (&sheet.picture.arrows, group[0]);
    let (arrow, sign) = (&arrows[place], sheet.sign_of(&arrows[place]));
    let text = Text(words, font(sheet, arrow), arrow.tone);
    // A badge must tell which one a tap loses.
    let group = if sign.is_some() { &group[..1] } else { group };
    let hits = Vec::from_iter(group.iter().map(|&it| Hit::Message(arrows[it].message, arrows[it].copy)));
    let ((width, height), beside) = (text.1.extent(words), sign.map_or(0.0, |_| BESIDE));
    let (size, feet) = (
        (width + beside, height),
        need.filter(|_| sheet.draws_leaders() || sheet.rescues_chips())
            .map(|_| sheet.feet_on(place))
            .unwrap_or_default(),
    );
    let need = if arrow.kind == ArrowKind::InFlight && sheet.is_moving { Some(Need::Passing) } else { need };
    let tie = Tie { owner: Some(hits[0]), arrows: &hits, feet: &feet, need: need.unwrap_or_default() };
    let Some(middle) = sheet.seat(text, size, &places(sheet, place, size), tie) else { return false };
    sheet.set(text, middle.moved(beside / 2.0, 0.0)).hit = Some(hits[0]);
    if let Some(sign) = sign {
        sheet.set_badge(hits[0], sign, middle.moved((BADGE - size.0) / 2.0, 0.0));
    }
    sheet.chipped.insert(place);
    true
}

/// Puts chips on the candidates that are wanted when their turn comes.
fn write(sheet: &mut Sheet<'_>, is_wanted: &dyn Fn(&Sheet<'_>, &Candidate) -> bool) {
    if !has_chips(sheet) {
        return;
    }
    let (trace, all) = (sheet.source.trace, candidates(sheet));
    for it in &all {
        if sheet.chipped.contains(&it.place) || !is_wanted(sheet, it) {
            continue;
        }
        let arrow = &sheet.picture.arrows[it.place];
        let link = |place: usize| {
            let message = sheet.picture.arrows[place].message;
            (trace.sender(message), trace.receiver(message))
        };
        let is_equal = |other: &&Candidate| {
            other.text == it.text
                && link(other.place) == link(it.place)
                && !sheet.chipped.contains(&other.place)
        };
        let series = sheet.is_sparse().then(|| all.iter().filter(is_equal).collect::<Vec<_>>());
        let equal = series.filter(|series| series.len() >= MIN_SERIES).unwrap_or_else(|| vec![it]);
        // Outside lessons, each message under way has its own chip, and so has each message of a log or a story.
        let is_flying = arrow.kind == ArrowKind::InFlight;
        let is_single = trace.is_of_log() || sheet.labels_all() || is_flying && !sheet.is_sparse();
        let is_alike = |other: &&Candidate| !is_single && other.text == it.text && other.place != it.place;
        let broadcast = all.iter().filter(|other| other.origin == it.origin).filter(is_alike);
        let group = Vec::from_iter([it].into_iter().chain(broadcast).map(|own| own.place));
        let need = Some(if it.is_named { Need::Named } else { Need::Wanted });
        let short = it.text.strip_suffix(say!("arrow.again-label")).and_then(|it| it.strip_suffix(", "));
        if [it.text.as_str()].into_iter().chain(short).any(|text| put_chip(sheet, &group, text, need)) {
            let is_covered = |other: &&Candidate| equal.iter().any(|own| own.origin == other.origin);
            sheet.chipped.extend(all.iter().filter(is_covered).filter(is_alike).map(|other| other.place));
        }
    }
}

/// Where a chip of this size may stand, the best place first.
fn places(sheet: &Sheet<'_>, place: usize, size: (f64, f64)) -> Vec<Point> {
    let Arrow { kind, from, to, received, .. } = sheet.picture.arrows[place];
    let mut places = match kind {
        ArrowKind::InFlight => vec![to, to.moved(0.0, 20.0_f64.copysign(to.y - from.y))],
        ArrowKind::Stub => vec![if received.is_some() { from } else { to }],
        _ => Vec::new(),
    };
    places.extend(along(sheet, place, size));
    places
}

/// Places on an arrow for a label of this size, and then beside it.
pub(crate) fn along(sheet: &Sheet<'_>, place: usize, size: (f64, f64)) -> Vec<Point> {
    let (Arrow { from, via, to, .. }, frame) = (&sheet.picture.arrows[place], &sheet.frame);
    let mut places = sheet.on_arrow(place);
    if via.is_none() && sheet.minds_arrows() {
        let beside = beside_arrow(frame.turned(*from), frame.turned(*to), size);
        places.extend(beside.into_iter().map(|at| frame.turned(at)));
    }
    places
}

fn font(sheet: &Sheet<'_>, arrow: &Arrow) -> Font {
    if sheet.source.trace.is_reply(arrow.message) { Font::Reply } else { Font::Chip }
}

/// What the chip of an arrow says.
fn says(sheet: &Sheet<'_>, arrow: &Arrow) -> String {
    let (trace, engine, message) = (sheet.source.trace, sheet.staging.engine, arrow.message);
    let changed = arrow
        .received
        .filter(|_| arrow.kind == ArrowKind::Corrupted)
        .and_then(|event| trace.received_payload(event));
    let forged = engine.zip(changed).and_then(|(engine, payload)| engine.chip(message, payload));
    let what = forged
        .as_ref()
        .or(sheet.items.get(&message))
        .filter(|_| !sheet.staging.has_plain_chips)
        .map_or_else(|| label(sheet, message), |item| item.text.clone());
    let what = match sheet.is_sparse() {
        true if Font::Chip.width(&what) > MAX_WHOLE_CHIP => {
            Font::Chip.cut(&label(sheet, message), sheet.view.width - 100.0)
        }
        true => what,
        false => Font::Chip.cut(&what, MAX_CHIP),
    };
    let remark = match arrow.kind {
        // A liar sends other words than its program said; no bit was flipped.
        ArrowKind::Corrupted if trace.fate(message).iter().any(|entry| entry.effect == "lie") => {
            say!("arrow.lie-label")
        }
        ArrowKind::Corrupted => say!("arrow.corrupted-label"),
        ArrowKind::Injected => say!("arrow.injected-label"),
        // A node cannot know any of the rest.
        _ if !sheet.is_outside() => "",
        ArrowKind::Waiting => say!("arrow.waiting-label"),
        _ if arrow.received.is_some_and(|event| sheet.details.overheard.contains(&event)) => {
            say!("arrow.overheard-label")
        }
        _ if engine.is_some_and(|engine| words::is_of_attacker(engine, message)) => {
            if words::is_replayed(trace, message) {
                say!("arrow.replayed-label")
            } else {
                say!("arrow.forged-label")
            }
        }
        _ if arrow.copy > 0 => say!("arrow.copy-label"),
        _ if trace.is_retry(message) => say!("arrow.again-label"),
        _ => "",
    };
    [what.as_str(), remark].into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
}

/// A message's label. In a log its two ends may have words of their own, which stand there.
fn label(sheet: &Sheet<'_>, message: MessageId) -> String {
    let trace = sheet.source.trace;
    match (trace.sent(message), trace.first_arrival(message)) {
        (Some(sent), Some(received)) if trace.label_word(sent) != trace.label_word(received) => String::new(),
        (Some(end), _) | (None, Some(end)) => trace.spoken_label(end),
        (None, None) => String::new(),
    }
}
