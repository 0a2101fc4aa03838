//! The definitions of the fault presets.

use lightcone_words::say;

/// A named combination of faults and dial values, modelled on a real incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Preset {
    /// The preset's id on the command line, such as `lossy-card`.
    pub id: &'static str,
    /// The preset's display name.
    pub title: &'static str,
    /// A description of the incident, and of what to look for in the simulation.
    pub story: &'static str,
    /// Ids of the faults that the preset injects.
    pub breaks: &'static [&'static str],
    /// Names and values of the dials that the preset sets, such as `("reliable.loss", 70_000)`.
    pub dials: &'static [(&'static str, i64)],
}

const MILLISECOND: i64 = 1_000_000;
const SECOND: i64 = 1_000 * MILLISECOND;

/// Builds a list of dial values that also disables duplication, reordering and corruption, to show one effect
/// in isolation.
macro_rules! reliable {
    ($($dial:expr),*) => {
        &[
            $($dial,)*
            ("reliable.duplicate", 0),
            ("reliable.reorder", 0),
            ("reliable.corrupt", 0),
        ]
    };
}

/// All presets.
pub static ALL: &[Preset] = &[
    Preset {
        id: "lossy-card",
        title: say!("preset.lossy-card"),
        story: say!("preset.lossy-card.story"),
        breaks: &["reliable"],
        dials: reliable!(("reliable.loss", 70_000), ("reliable.links", 250_000)),
    },
    Preset {
        id: "microbursts",
        title: say!("preset.microbursts"),
        story: say!("preset.microbursts.story"),
        breaks: &["reliable"],
        dials: reliable!(
            ("reliable.loss", 0),
            ("reliable.burst", 400_000),
            ("reliable.burst-length", 2 * MILLISECOND),
            ("reliable.burst-gap", 200 * MILLISECOND)
        ),
    },
    Preset {
        id: "small-buffers",
        title: say!("preset.small-buffers"),
        story: say!("preset.small-buffers.story"),
        breaks: &["bandwidth"],
        dials: &[("bandwidth.capacity", 256_000), ("bandwidth.queue", 1_500), ("bandwidth.discipline", 0)],
    },
    Preset {
        id: "bufferbloat",
        title: say!("preset.bufferbloat"),
        story: say!("preset.bufferbloat.story"),
        breaks: &["bandwidth"],
        dials: &[
            ("bandwidth.capacity", 256_000),
            ("bandwidth.queue", 1_000_000),
            ("bandwidth.discipline", 0),
        ],
    },
    Preset {
        id: "wrong-route",
        title: say!("preset.wrong-route"),
        story: say!("preset.wrong-route.story"),
        breaks: &["latency"],
        dials: &[
            ("latency.distance", 8_000),
            ("latency.extra", 150 * MILLISECOND),
            ("latency.load", 900_000),
            ("latency.load-frame", 5 * MILLISECOND),
        ],
    },
    Preset {
        id: "stale-names",
        title: say!("preset.stale-names"),
        story: say!("preset.stale-names.story"),
        breaks: &["topology"],
        dials: &[("topology.ttl", 30 * SECOND), ("topology.sticky", 200_000)],
    },
    Preset {
        id: "power-loss",
        title: say!("preset.power-loss"),
        story: say!("preset.power-loss.story"),
        breaks: &["crashes"],
        dials: &[("crashes.nodes", 330_000), ("crashes.every", 10 * SECOND), ("crashes.down", 30 * SECOND)],
    },
    Preset {
        id: "clocks-an-hour-off",
        title: say!("preset.clocks-an-hour-off"),
        story: say!("preset.clocks-an-hour-off.story"),
        breaks: &["clocks"],
        dials: &[("clocks.offset", 3_600 * SECOND), ("clocks.drift", 0), ("clocks.sync", 0)],
    },
    Preset {
        id: "github-2012",
        title: say!("preset.github-2012"),
        story: say!("preset.github-2012.story"),
        breaks: &["latency"],
        dials: &[("latency.extra", 90 * SECOND), ("latency.jitter", SECOND), ("latency.tail", 0)],
    },
    Preset {
        id: "hbase-pause",
        title: say!("preset.hbase-pause"),
        story: say!("preset.hbase-pause.story"),
        breaks: &["pauses"],
        dials: &[
            ("pauses.every", 30 * SECOND),
            ("pauses.length", 15 * SECOND),
            ("pauses.shape", 0),
            ("pauses.nodes", 300_000),
        ],
    },
    Preset {
        id: "flapping-lines",
        title: say!("preset.flapping-lines"),
        story: say!("preset.flapping-lines.story"),
        breaks: &["reliable"],
        dials: reliable!(
            ("reliable.loss", 0),
            ("reliable.flap", 330_000),
            ("reliable.flap-up", 2 * SECOND),
            ("reliable.flap-down", 500 * MILLISECOND)
        ),
    },
    Preset {
        id: "s-band",
        title: say!("preset.s-band"),
        story: say!("preset.s-band.story"),
        breaks: &["homogeneous"],
        dials: &[
            ("homogeneous.narrow", 1_000_000),
            ("homogeneous.narrow-delay", 250 * MILLISECOND),
            ("homogeneous.slow", 0),
            ("homogeneous.codecs", 0),
        ],
    },
    Preset {
        id: "recorded-commands",
        title: say!("preset.recorded-commands"),
        story: say!("preset.recorded-commands.story"),
        breaks: &["secure"],
        dials: &[
            ("secure.taps", 10_000),
            ("secure.replay", 300_000),
            ("secure.again", 2 * SECOND),
            ("secure.delay", 0),
            ("secure.tamper", 0),
            ("secure.inject", 0),
        ],
    },
    Preset {
        id: "tightened-firewall",
        title: say!("preset.tightened-firewall"),
        story: say!("preset.tightened-firewall.story"),
        breaks: &["administrator"],
        dials: &[
            ("administrator.filter", 300_000),
            ("administrator.rate", 1_000_000),
            ("administrator.burst", 1_000_000),
            ("administrator.maintenance", 0),
            ("administrator.gap", 0),
        ],
    },
    Preset {
        id: "gps-and-utc",
        title: say!("preset.gps-and-utc"),
        story: say!("preset.gps-and-utc.story"),
        breaks: &["administrator"],
        dials: &[
            ("administrator.gap", 18 * SECOND),
            ("administrator.filter", 0),
            ("administrator.rate", 1_000_000),
            ("administrator.burst", 1_000_000),
            ("administrator.maintenance", 0),
        ],
    },
    Preset {
        id: "short-bursts",
        title: say!("preset.short-bursts"),
        story: say!("preset.short-bursts.story"),
        breaks: &["transport-cost"],
        dials: &[
            ("transport-cost.price", 1_000_000),
            ("transport-cost.frame-price", 40_000),
            ("transport-cost.slowness", 100_000),
        ],
    },
    Preset {
        id: "s3-2008",
        title: say!("preset.s3-2008"),
        story: say!("preset.s3-2008.story"),
        breaks: &["liars"],
        dials: &[("liars.liars", 1), ("liars.lies", 1_000_000), ("liars.faces", 0)],
    },
];
