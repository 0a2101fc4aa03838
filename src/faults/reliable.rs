//! Loses, duplicates, reorders and corrupts packets, and makes links fail temporarily.
//!
//! # What it does
//! Each time a packet crosses a link, it may be:
//!
//! - **Lost**, either independently of other packets (`loss`) or during a burst of errors on the link
//!   (`burst`). You can set the mean length of the bursts and the mean gap between them.
//! - **Duplicated**, so that it arrives twice (`duplicate`).
//! - **Delayed**, so that later packets can overtake it (`reorder`).
//! - **Corrupted** by flipped bits (`corrupt`). If `checksum` is on, the receiver discards the packet.
//!   Otherwise the program receives the corrupted bytes.
//!
//! These errors can be limited to a fraction of the links (`links`). Links can also *flap*: they repeatedly
//! fail and recover, and no node is notified (`flap`).
//!
//! To lose one particular message, give its number (`nth`). Messages are counted as they cross their first
//! link.
//!
//! As a `defence`, senders can resend a message that is not acknowledged within `timeout`. A lost
//! acknowledgement then causes a duplicate, unless the receiver also discards duplicates, as TCP does.
//!
//! # The assumption it breaks
//! *The network is reliable.* Every message arrives exactly once, in order and unchanged, or else the sender
//! gets an error.
//!
//! # What to look for
//! The sender cannot tell whether its request or the reply was lost, because in both cases it hears nothing.
//! Retrying helps in both cases, but if the reply was lost, the receiver does the work twice.
//!
//! A burst can destroy a message and all its retries. With independent losses at the same average rate, one
//! of them would probably get through.
//!
//! # Sources
//! L. Peter Deutsch, *The Eight Fallacies of Distributed Computing*, first fallacy. Bursts: E. N. Gilbert,
//! *Capacity of a Burst-Noise Channel* (1960), and E. O. Elliott, *Estimates of Error Rates for Codes on
//! Burst-Noise Channels* (1963). Checksum: CRC-32 from IEEE 802.3, which detects every burst of up to 32
//! flipped bits.

mod bursts;
mod flapping;

use lightcone_engine::base::{Draw, Duration, Ratio, TrueTime};
use lightcone_engine::sim::{
    Defences, Dial, DialChoice, Effects, Fault, FaultEntry, FaultKind, Hop, Stage, Unit, World, WorldActs,
};
use lightcone_words::say;

use crate::dials::{each, nanos, share};
use crate::{defences, fates, ids};
use bursts::Bursts;
use flapping::Flapping;

/// The catalogue entry for the `reliable` fault.
pub(crate) const ENTRY: FaultEntry = FaultEntry {
    id: ids::RELIABLE,
    assumption: say!("fault.reliable"),
    kind: FaultKind::Fallacy,
    effect: say!("fault.reliable.effect"),
    doc: lightcone_engine::module_doc!("reliable.rs"),
    dials: &DIALS,
    make: |values| Box::new(Reliable::new(values)),
};

const MILLISECOND: i64 = 1_000_000;
const HOUR: i64 = 3_600_000 * MILLISECOND;

const DIALS: [Dial; 17] = [
    Dial::share("loss", say!("dial.reliable.loss"), say!("dial.reliable.loss.effect"), 50_000),
    Dial::share("burst", say!("dial.reliable.burst"), say!("dial.reliable.burst.effect"), 0),
    Dial::nanos(
        "burst-length",
        say!("dial.reliable.burst-length"),
        say!("dial.reliable.burst-length.effect"),
        (1_000, HOUR),
        200 * MILLISECOND,
    ),
    Dial::nanos(
        "burst-gap",
        say!("dial.reliable.burst-gap"),
        say!("dial.reliable.burst-gap.effect"),
        (1_000, HOUR),
        2_000 * MILLISECOND,
    ),
    Dial::share("duplicate", say!("dial.reliable.duplicate"), say!("dial.reliable.duplicate.effect"), 20_000),
    Dial::share("reorder", say!("dial.reliable.reorder"), say!("dial.reliable.reorder.effect"), 20_000),
    Dial::nanos(
        "lag",
        say!("dial.reliable.lag"),
        say!("dial.reliable.lag.effect"),
        (1_000, HOUR),
        20 * MILLISECOND,
    ),
    Dial::share("corrupt", say!("dial.reliable.corrupt"), say!("dial.reliable.corrupt.effect"), 10_000),
    Dial::number(
        "flips",
        say!("dial.reliable.flips"),
        say!("dial.reliable.flips.effect"),
        Unit::Count,
        (1, 32),
        1,
    ),
    Dial::choice(
        "checksum",
        say!("dial.reliable.checksum"),
        say!("dial.reliable.checksum.effect"),
        &[
            DialChoice { id: "on", title: say!("dial.reliable.checksum.on") },
            DialChoice { id: "off", title: say!("dial.reliable.checksum.off") },
        ],
        "on",
    ),
    Dial::share("flap", say!("dial.reliable.flap"), say!("dial.reliable.flap.effect"), 0),
    Dial::nanos(
        "flap-up",
        say!("dial.reliable.flap-up"),
        say!("dial.reliable.flap-up.effect"),
        (10 * MILLISECOND, HOUR),
        2_000 * MILLISECOND,
    ),
    Dial::nanos(
        "flap-down",
        say!("dial.reliable.flap-down"),
        say!("dial.reliable.flap-down.effect"),
        (10 * MILLISECOND, HOUR),
        500 * MILLISECOND,
    ),
    Dial::share("links", say!("dial.reliable.links"), say!("dial.reliable.links.effect"), 1_000_000),
    Dial::number(
        "nth",
        say!("dial.reliable.nth"),
        say!("dial.reliable.nth.effect"),
        Unit::Count,
        (0, 10_000),
        0,
    ),
    defences::RELIABLE_DIAL,
    defences::TIMEOUT,
];

const RETRANSMIT: i64 = defences::RELIABLE_DIAL.value_of("retransmit");
const TCP: i64 = defences::RELIABLE_DIAL.value_of("tcp");

/// The current settings of the `reliable` fault, converted from its dial values.
#[derive(Clone, Copy, Debug)]
struct Rates {
    loss: Ratio,
    burst: Ratio,
    bursts: Bursts,
    duplicate: Ratio,
    reorder: Ratio,
    lag: Duration,
    corrupt: Ratio,
    flips: u64,
    has_checksum: bool,
    links: Ratio,
    nth: i64,
    defence: i64,
    timeout: Duration,
}

#[derive(Clone, Debug)]
struct Reliable {
    rates: Rates,
    flapping: Flapping,
    /// Number of messages still to be counted, including the one that `nth` loses. 0 if none is to be lost.
    countdown: i64,
}

impl Reliable {
    fn new(values: &[i64]) -> Self {
        let [
            loss,
            burst,
            length,
            gap,
            duplicate,
            reorder,
            lag,
            corrupt,
            flips,
            checksum,
            flap,
            up,
            down,
            links,
            nth,
            defence,
            timeout,
        ] = each(values);
        let rates = Rates {
            loss: share(loss),
            burst: share(burst),
            bursts: Bursts::new(nanos(length), nanos(gap)),
            duplicate: share(duplicate),
            reorder: share(reorder),
            lag: nanos(lag),
            corrupt: share(corrupt),
            flips: flips.unsigned_abs(),
            has_checksum: checksum == 0,
            links: share(links),
            nth,
            defence,
            timeout: nanos(timeout),
        };
        Self { rates, flapping: Flapping::new(share(flap), nanos(up), nanos(down)), countdown: nth }
    }
}

impl Fault for Reliable {
    fn stage(&self) -> Stage {
        Stage::Harm
    }

    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs) {
        let next = Self::new(values);
        if next.rates.nth != self.rates.nth {
            self.countdown = next.countdown;
        }
        self.rates = next.rates;
        // Changing an unrelated dial must not restart the flapping.
        if !next.flapping.is_set_like(&self.flapping) {
            self.flapping.end(acts);
            self.flapping = next.flapping;
            self.flapping.begin(world, acts);
        }
    }

    fn defences(&self) -> Defences {
        let Rates { loss, links, defence, timeout, .. } = self.rates;
        let mean_loss = u64::from(loss.millionths()) * u64::from(links.millionths()) / 1_000_000;
        Defences {
            resend_after: matches!(defence, RETRANSMIT | TCP).then_some(timeout),
            is_ordered: defence == TCP,
            acknowledgement_loss: Ratio::per_million(mean_loss as u32),
            ..Defences::default()
        }
    }

    fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.flapping.begin(world, acts);
    }

    fn hop(&mut self, hop: &Hop<'_>, effects: &mut Effects) {
        if self.countdown > 0 && hop.hop == 0 && hop.copy == 0 && !hop.is_from_agent() {
            self.countdown -= 1;
            if self.countdown == 0 {
                return effects.lose(fates::LOSS);
            }
        }
        let rates = &self.rates;
        // Choose each direction separately: a faulty network card may lose incoming packets but no outgoing
        // ones.
        if rates.links != Ratio::ONE && !hop.draw_link("bad", 0).happens(rates.links) {
            return;
        }
        let mut draw = hop.draw("packet");
        // Always sample all five values in this order, so that changing one dial does not shift the others'
        // random numbers. The details of an error are sampled separately, only when it occurs.
        let [loss, burst, duplicate, reorder, corrupt] = std::array::from_fn(|_| draw.bits());
        if rates.loss.covers(loss) {
            return effects.lose(fates::LOSS);
        }
        if rates.burst.covers(burst) && rates.bursts.lasts(hop.at, |slot| hop.draw_link("burst", slot).bits())
        {
            return effects.lose("burst");
        }
        if rates.duplicate.covers(duplicate) {
            effects.copy(lag(&mut hop.draw("copy"), rates.lag));
        }
        if rates.reorder.covers(reorder) {
            effects.delay("held back", lag(&mut hop.draw("reorder"), rates.lag));
        }
        if rates.corrupt.covers(corrupt) {
            let bits = hop.payload.len() as u64 * 8;
            let first = hop.draw("flip").below(bits);
            for bit in first..first + rates.flips.min(bits) {
                effects.flip(fates::FLIP, bit, rates.has_checksum);
            }
        }
    }

    fn remembers(&self, _: TrueTime) -> Vec<i64> {
        if self.countdown > 0 { vec![self.countdown] } else { Vec::new() }
    }

    fn wake(&mut self, token: u32, world: &World<'_>, acts: &mut WorldActs) {
        self.flapping.wake(token, world, acts);
    }

    fn end(&mut self, _: &World<'_>, acts: &mut WorldActs) {
        self.flapping.end(acts);
    }
}

/// Samples a uniform delay of up to `max`. The minimum is one microsecond, because no scene can distinguish
/// packets that are closer together.
fn lag(draw: &mut Draw, max: Duration) -> Duration {
    Duration(draw.between(Duration::MICROSECOND.0, max.0.max(Duration::MICROSECOND.0)))
}
