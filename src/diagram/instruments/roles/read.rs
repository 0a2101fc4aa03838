//! Reads the instrument's settings, the spans of the role from the trace's notes, and their overlaps.

use lightcone_engine::base::{Duration, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{Note, Trace};
use lightcone_words::say;

use crate::instruments::{DialState, Input, timeline};

/// A span in which a node holds the role, up to the present at most.
pub(super) struct Tenure {
    pub(super) node: NodeId,
    pub(super) from: TrueTime,
    pub(super) to: TrueTime,
    /// Its term or token.
    pub(super) number: Option<u32>,
    /// The note's words: `leads term 2`.
    pub(super) says: String,
}

impl Tenure {
    pub(super) fn sentence(&self, trace: &Trace) -> String {
        format!("{} {}", trace.shown_name(self.node), self.says)
    }
}

/// The role up to the present.
pub(super) struct Roles<'a> {
    /// Whether it is a state that several nodes may be in at once, without harm.
    pub(super) is_shared: bool,
    /// The nodes that may hold it, each with a colour.
    pub(super) holders: Vec<NodeId>,
    /// The nodes whose rows show what they store.
    pub(super) stores: Vec<NodeId>,
    /// Whether the length of the overlaps is written large.
    pub(super) has_figure: bool,
    /// The dial whose last choice raises the fence at a holder's first access.
    pub(super) raise: Option<(&'a str, DialState)>,
    /// The node whose row shows a heartbeat thread and a worker.
    pub(super) threads: Option<NodeId>,
    pub(super) tenures: Vec<Tenure>,
    /// The spans in which two nodes or more hold it.
    pub(super) overlaps: Vec<(TrueTime, TrueTime)>,
    /// The dial that sets the length of a pause.
    pub(super) pause: Option<(&'a str, DialState)>,
    /// The dial that moves the end of a node's last span.
    pub(super) end: Option<(NodeId, &'a str, DialState)>,
    /// How far that end moves over the dial's whole range.
    pub(super) reach: Duration,
}

impl<'a> Roles<'a> {
    pub(super) fn read(input: &Input<'a>) -> Result<Self, String> {
        let (spec, trace) = (input.spec, input.trace());
        spec.check_options(&[
            "among", "role", "show", "delay", "pause", "down", "cards", "end", "reach", "shared", "stores",
            "kept", "blocks", "lost", "fence", "raise", "refused", "granted", "timeout", "answer", "probe",
            "threads", "queued", "lose",
        ])?;
        let stores = timeline::nodes(input, "stores")?;
        if spec.fields.is_empty() && stores.is_empty() {
            return Err(say!("roles.no-role").to_owned());
        }
        let dial = |name| (input.dial)(name).map(|it| (name, it)).ok_or_else(|| say!("roles.no-dial", name));
        let pause = spec.option("pause").map(dial).transpose()?;
        let raise = spec.option("raise").map(dial).transpose()?;
        let end = timeline::by_node(input, "end")?
            .first()
            .map(|&(node, name)| dial(name).map(|it| (node, name, it.1)));
        let (end, reach) = (end.transpose()?, timeline::duration(spec.option("reach").unwrap_or("1 s"))?);
        let (own, mut among) = (timeline::by_node(input, "role")?, timeline::nodes(input, "among")?);
        if among.is_empty() && !spec.fields.is_empty() {
            among = input.seated();
        }
        let is_role = |note: &Note<'_>| match own.iter().find(|(node, _)| *node == note.node) {
            Some((_, words)) => note.words == *words,
            None => spec.fields.iter().any(|words| words == note.words),
        };
        let tenure = |note: Note<'_>| Tenure {
            node: note.node,
            from: note.from,
            to: note.to.unwrap_or(input.now()),
            number: note.number,
            says: note.spoken(trace),
        };
        let notes = trace.notes().filter(|note| among.contains(&note.node) && is_role(note));
        let tenures: Vec<Tenure> = notes.map(tenure).collect();
        let is_shared = spec.option("shared") == Some("yes");
        let overlaps = overlaps(&tenures, &|one, other| one != other && !is_shared);
        let has_figure = stores.is_empty() && !is_shared && !input.absent.iter().any(|word| word == "figure");
        Ok(Self {
            has_figure,
            threads: timeline::nodes(input, "threads")?.first().copied(),
            is_shared,
            holders: among,
            stores,
            raise,
            overlaps,
            tenures,
            pause,
            end,
            reach,
        })
    }

    /// The length of all overlaps.
    pub(super) fn overlap(&self) -> Duration {
        Duration(self.overlaps.iter().map(|&(from, to)| to.since(from).0).sum())
    }
}

/// The spans in which two nodes that are `rivals` hold the role.
pub(super) fn overlaps(
    tenures: &[Tenure],
    rivals: &dyn Fn(NodeId, NodeId) -> bool,
) -> Vec<(TrueTime, TrueTime)> {
    let mut shared = Vec::new();
    for (place, one) in tenures.iter().enumerate() {
        // Notes are in the order in which they began.
        let later = tenures[place + 1..].iter().take_while(|other| other.from < one.to);
        shared.extend(
            later.filter(|other| rivals(one.node, other.node)).map(|it| (it.from, it.to.min(one.to))),
        );
    }
    shared.retain(|(from, to)| from < to);
    shared.order_by_key(|span| *span);
    shared.dedup_by(|later, earlier| {
        let is_joined = later.0 <= earlier.1;
        if is_joined {
            earlier.1 = earlier.1.max(later.1);
        }
        is_joined
    });
    shared
}
