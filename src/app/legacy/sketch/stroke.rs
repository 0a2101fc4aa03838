//! Converts strokes drawn by the user into lines of the figure notation.

use lightcone_diagram::Picture;
use lightcone_engine::sim::Trace;
use lightcone_formats::notation::{self, INSTANT};
use lightcone_words::say;

use super::{Spot, at, quoted};

/// Distance from the nearest lane, as a fraction of the lane spacing, beyond which a drag ends between lanes.
const MIN_BETWEEN: f64 = 0.25;

/// Minimum time between a new event and the other events on its lane.
const MIN_APART: u64 = INSTANT / 3;

/// An element that the user draws on a figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[deprecated]
pub enum Stroke {
    /// A local event at this position.
    Event(Spot),
    /// A message, with its send and receive positions.
    Message(Spot, Spot),
    /// A lost message, with its send position and the index of its destination lane.
    Lost(Spot, usize),
    /// A lost message sent from the first spot. The second spot gives its destination lane and time of loss.
    LostAt(Spot, Spot),
}

impl Stroke {
    /// Returns the stroke for a drag from `from` to the point (`x`, `y`). A drag that ends between two lanes
    /// gives a lost message, addressed to the next lane in the drag's direction.
    pub fn dragged(picture: &Picture, from: Spot, x: f64, y: f64) -> Option<Self> {
        let (to, off, _) = at(picture, x, y)?;
        let start = picture.lanes.iter().find(|lane| lane.node.index() == from.lane)?.y;
        let beyond = picture.lanes.iter().filter(|lane| (lane.y - y) * (y - start) > 0.0);
        let next = beyond.min_by(|one, other| (one.y - y).abs().total_cmp(&(other.y - y).abs()));
        Some(match next.filter(|_| off > MIN_BETWEEN) {
            Some(next) => Self::LostAt(from, Spot { lane: next.node.index(), ..to }),
            None => Self::Message(from, to),
        })
    }

    /// Adds the stroke to the figure source `text`, whose trace is `trace`. The new events are placed exactly
    /// where they were drawn, and no other event moves.
    ///
    /// If a message starts or ends at an occupied position, that end moves to the next free one. This is how
    /// a reply is drawn.
    ///
    /// # Errors
    /// Returns a user-facing message if the stroke cannot be drawn.
    ///
    /// # Example
    /// ```
    /// # mod lightcone { pub use lightcone_app as app; pub use lightcone_formats as formats; }
    /// use lightcone::app::sketch::{Spot, Stroke};
    /// use lightcone::formats::notation;
    ///
    /// let text = "lanes ann, ben\n";
    /// let trace = notation::read(text).expect("two lanes").trace;
    /// let stroke = Stroke::Message(Spot { lane: 0, instant: 0 }, Spot { lane: 1, instant: 3 });
    /// let drawn = stroke.pin(text, &trace).expect("it goes forwards");
    /// assert_eq!(drawn, "lanes ann, ben\npinned\nann -> ben as m1\nwait 2\nben receives m1\n");
    /// ```
    pub fn pin(self, text: &str, trace: &Trace) -> Result<String, &'static str> {
        let (text, lanes) = (pinned(text), trace.names());
        let (from, to) = match self {
            Self::Event(spot) if next_free_spot(trace, spot) != spot => return Err(say!("sketch.taken")),
            Self::Event(_) => return Ok(self.write(&text, lanes)),
            Self::Lost(from, lane) => (from, Spot { lane, ..from }),
            Self::Message(from, to) | Self::LostAt(from, to) => (from, to),
        };
        if from.lane == to.lane {
            return Err(say!("sketch.two-lanes"));
        }
        let is_lost = !matches!(self, Self::Message(..));
        if to.instant < from.instant && !is_lost {
            return Err(say!("sketch.not-back"));
        }
        let (from, id) = (next_free_spot(trace, from), unused_name(&text, trace));
        if is_lost {
            return Ok(insert(&text, from.instant, &format!("{}: {id}", loss(lanes, from, to))));
        }
        let to = next_free_spot(trace, Spot { instant: to.instant.max(from.instant), ..to });
        let send = format!("{} -> {} as {id}", name(lanes, from.lane), name(lanes, to.lane));
        let receive = format!("{} receives {id}", name(lanes, to.lane));
        Ok(insert(&insert(&text, from.instant, &send), to.instant, &receive))
    }

    /// Adds the drawn event or message to a figure's source text, using the shortest notation.
    ///
    /// A message takes at least one time step, and arrives shortly before the step to which it was drawn.
    /// Unlike [`Self::pin`], this may move other events to make room.
    ///
    /// ```
    /// # mod lightcone { pub use lightcone_app as app; }
    /// use lightcone::app::sketch::{Spot, Stroke};
    ///
    /// let lanes = ["ann".to_owned(), "ben".to_owned()];
    /// let at = |lane, instant| Spot { lane, instant };
    /// let text = Stroke::Event(at(1, 2)).write("lanes ann, ben\n", &lanes);
    /// let text = Stroke::Message(at(0, 0), at(1, 3)).write(&text, &lanes);
    /// assert_eq!(text, "lanes ann, ben\nann -> ben +3\nwait\nben does\n");
    /// ```
    pub fn write(self, text: &str, lanes: &[String]) -> String {
        let (from, action) = match self {
            Self::Event(at) => (at, format!("{} does", name(lanes, at.lane))),
            Self::Message(from, to) => {
                let takes = to.instant.saturating_sub(from.instant);
                let late = if takes > 1 { format!(" +{takes}") } else { String::new() };
                (from, format!("{} -> {}{late}", name(lanes, from.lane), name(lanes, to.lane)))
            }
            Self::Lost(from, lane) => (from, loss(lanes, from, Spot { lane, ..from })),
            Self::LostAt(from, to) => (from, loss(lanes, from, to)),
        };
        insert(text, from.instant, &action)
    }
}

fn name(lanes: &[String], lane: usize) -> String {
    lanes.get(lane).map_or_else(String::new, |name| quoted(name))
}

fn loss(lanes: &[String], from: Spot, to: Spot) -> String {
    let takes = to.instant.saturating_sub(from.instant);
    let after = if takes > 0 { format!(" after {takes}") } else { String::new() };
    format!("{} -x {}{after}", name(lanes, from.lane), name(lanes, to.lane))
}

/// Returns the first position at or after `spot` on its lane that is not close to an event.
fn next_free_spot(trace: &Trace, mut spot: Spot) -> Spot {
    // One pass is enough, because a lane's events are sorted by time.
    for event in trace.events() {
        let apart = trace.at(event).0.abs_diff(u64::from(spot.instant) * INSTANT);
        spot.instant += u32::from(trace.node(event).index() == spot.lane && apart < MIN_APART);
    }
    spot
}

/// Returns an unused name for the next message, such as `m3`.
fn unused_name(text: &str, trace: &Trace) -> String {
    let is_unused = |name: &String| text.split(|it: char| !it.is_alphanumeric()).all(|word| word != name);
    (trace.messages() + 1..).map(|nth| format!("m{nth}")).find(is_unused).unwrap_or_default()
}

/// Inserts the `pinned` directive after the source's title and lanes, unless it is already present.
fn pinned(text: &str) -> String {
    let parts = notation::outline(text);
    let mut lines: Vec<&str> = text.lines().collect();
    if !parts.iter().any(|part| part.is_pinned) {
        let head = &lines[..parts.iter().take_while(|part| part.instants == 0).count()];
        lines.insert(
            head.iter().rposition(|line| !line.trim().is_empty()).map_or(0, |last| last + 1),
            "pinned",
        );
    }
    lines.join("\n")
}

/// Inserts an action into the source at `instant`. The action joins an existing line, splits a `wait`, or is
/// appended at the end.
fn insert(text: &str, instant: u32, action: &str) -> String {
    let mut out = String::new();
    let mut now = 0;
    for part in notation::outline(text) {
        let end = now + part.instants;
        if !(now..end).contains(&instant) {
            out.extend([part.words, part.comment, "\n"]);
        } else if part.has_deeds {
            out.extend([part.words, " & ", action, part.comment, "\n"]);
        } else {
            out.extend([&wait(instant - now), action, part.comment, "\n", &wait(end - instant - 1)]);
        }
        now = end;
    }
    if now <= instant {
        out.extend([&wait(instant - now), action, "\n"]);
    }
    out
}

fn wait(instants: u32) -> String {
    match instants {
        0 => String::new(),
        1 => "wait\n".to_owned(),
        more => format!("wait {more}\n"),
    }
}
