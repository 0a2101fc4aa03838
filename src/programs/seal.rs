//! Message authentication and replay protection.
//!
//! There are three levels of protection, each of which adds to the previous one. An authentication *tag*,
//! made with a shared key, detects forged or altered messages. A replay *window* over each message's counter
//! rejects duplicates. *Encryption* prevents eavesdropping. A *checksum* does none of this, because anyone
//! can compute it.
//!
//! No level stops an attacker from dropping or delaying messages. The counter must survive a crash, because
//! reusing a nonce breaks the cipher's security. This module must not depend on the content of messages.
//!
//! # Sources
//! RFC 2104 and FIPS 198-1 for HMAC, with SHA-256; RFC 8439 for ChaCha20-Poly1305. RFC 4303, section 3.4.3,
//! and RFC 6479 for the window. Each direction has its own key, so that a message cannot be reflected to its
//! sender.

use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};
use hmac::{Hmac, Mac};
use lightcone_engine::base::NodeId;
use serde::{Deserialize, Serialize};
use sha2::Sha256;

/// The cryptographic protection applied to messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Guard {
    /// Messages are not protected.
    None,
    /// An authentication tag made with a shared key.
    Tag,
    /// An authentication tag, plus a counter that prevents replay.
    Window,
    /// Authenticated encryption, plus a counter that prevents replay.
    Encryption,
}

/// A message together with its cryptographic protection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Frame {
    /// An unprotected message.
    Plain(Vec<u8>),
    /// A plaintext message with an authentication tag over its counter and body.
    Tagged {
        /// The message's sequence number in this direction, starting at 1.
        counter: u64,
        /// The plaintext of the message.
        body: Vec<u8>,
        /// The HMAC-SHA-256 tag, truncated to 128 bits.
        tag: [u8; 16],
    },
    /// An encrypted and authenticated message.
    Sealed {
        /// The message's sequence number in this direction, starting at 1.
        counter: u64,
        /// The ciphertext, followed by a 16-byte authentication tag.
        body: Vec<u8>,
    },
}

/// The reason why a message was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Refused {
    /// The message has no valid authentication tag.
    Forged,
    /// The message's counter was seen before, or is older than the replay window.
    Replayed,
}

/// One end of a protected channel between two nodes, with its keys, send counter and replay window.
///
/// ```
/// # mod lightcone { pub use lightcone_engine::base; pub use lightcone_programs as programs; }
/// use lightcone::base::NodeId;
/// use lightcone::programs::seal::{Channel, Guard, Refused};
///
/// let secret = *b"thirty-two bytes that both have.";
/// let mut ground = Channel::new(Guard::Encryption, &secret, NodeId(0), NodeId(1));
/// let mut satellite = Channel::new(Guard::Encryption, &secret, NodeId(1), NodeId(0));
/// let frame = ground.wrap(b"fire");
/// assert_eq!(satellite.open(&frame), Ok(b"fire".to_vec()));
/// assert_eq!(satellite.open(&frame), Err(Refused::Replayed));
/// ```
#[derive(Clone, Debug, Serialize)]
pub struct Channel {
    guard: Guard,
    /// The keys for sending and for receiving. They are not serialised, so inspecting the node's state does
    /// not reveal them.
    #[serde(skip)]
    keys: [[u8; 32]; 2],
    /// The send counter and replay window, which the caller must persist.
    pub state: Counters,
}

/// A channel's send counter and replay window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counters {
    /// The number of messages sent.
    pub sent: u64,
    /// The counters of recently received messages.
    pub window: Window,
}

impl Channel {
    /// Creates the node `own`'s end of a channel to `other`. Both ends must use the same `secret`.
    pub fn new(guard: Guard, secret: &[u8; 32], own: NodeId, other: NodeId) -> Self {
        let keys = [(own, other), (other, own)].map(|(from, to)| derive_key(secret, from, to));
        Self { guard, keys, state: Counters::default() }
    }

    /// Protects `body` and increments the send counter. The caller must persist the counter before sending
    /// the frame.
    pub fn wrap(&mut self, body: &[u8]) -> Frame {
        self.state.sent += 1;
        let counter = self.state.sent;
        match self.guard {
            Guard::None => Frame::Plain(body.to_vec()),
            Guard::Tag | Guard::Window => {
                Frame::Tagged { counter, body: body.to_vec(), tag: tag(&self.keys[0], counter, body) }
            }
            Guard::Encryption => Frame::Sealed { counter, body: seal(&self.keys[0], counter, body) },
        }
    }

    /// Verifies a frame and returns its plaintext.
    ///
    /// # Errors
    /// Fails if the frame is forged or, with a replay window, was accepted before. A frame with less
    /// protection than the channel requires counts as forged.
    pub fn open(&mut self, frame: &Frame) -> Result<Vec<u8>, Refused> {
        let key = &self.keys[1];
        let (counter, body) = match (self.guard, frame) {
            (Guard::None, Frame::Plain(body)) => return Ok(body.clone()),
            (Guard::Tag | Guard::Window, Frame::Tagged { counter, body, tag }) => {
                let is_right = mac(key, *counter, body).verify_truncated_left(tag).is_ok();
                (*counter, Some(body.clone()).filter(|_| is_right))
            }
            (Guard::Encryption, Frame::Sealed { counter, body }) => (*counter, unseal(key, *counter, body)),
            _ => (0, None),
        };
        let body = body.ok_or(Refused::Forged)?;
        let is_new = self.guard == Guard::Tag || self.state.window.accept(counter);
        if is_new { Ok(body) } else { Err(Refused::Replayed) }
    }
}

/// A replay window that tracks which of the latest 64 message counters have been seen.
///
/// Authenticate a message before passing in its counter. Otherwise a forged high counter would block all
/// later messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Window {
    highest: u64,
    /// A bitmap in which bit n is set if the counter `highest - n` has been seen.
    seen: u64,
}

impl Window {
    /// The number of counters that the replay window tracks.
    pub const SIZE: u64 = 64;

    /// Records `counter` and returns whether it is new. Counters start at 1, and those older than the window
    /// count as seen.
    pub fn accept(&mut self, counter: u64) -> bool {
        if counter > self.highest {
            let by = counter - self.highest;
            self.seen = if by < Self::SIZE { self.seen << by } else { 0 };
            self.highest = counter;
        }
        let back = self.highest - counter;
        let bit = if counter > 0 && back < Self::SIZE { 1 << back } else { return false };
        let is_new = self.seen & bit == 0;
        self.seen |= bit;
        is_new
    }
}

/// Derives the key for messages from `from` to `to`.
fn derive_key(secret: &[u8; 32], from: NodeId, to: NodeId) -> [u8; 32] {
    let mut mac = hmac(secret);
    mac.update(b"lightcone channel");
    mac.update(&from.0.to_be_bytes());
    mac.update(&to.0.to_be_bytes());
    mac.finalize().into_bytes().into()
}

fn tag(key: &[u8; 32], counter: u64, body: &[u8]) -> [u8; 16] {
    let whole: [u8; 32] = mac(key, counter, body).finalize().into_bytes().into();
    let mut tag = [0; 16];
    tag.copy_from_slice(&whole[..16]);
    tag
}

fn mac(key: &[u8; 32], counter: u64, body: &[u8]) -> Hmac<Sha256> {
    let mut mac = hmac(key);
    mac.update(&counter.to_be_bytes());
    mac.update(body);
    mac
}

fn hmac(key: &[u8; 32]) -> Hmac<Sha256> {
    match <Hmac<Sha256> as KeyInit>::new_from_slice(key) {
        Ok(mac) => mac,
        Err(_) => unreachable!("HMAC takes keys of any length"),
    }
}

fn seal(key: &[u8; 32], counter: u64, body: &[u8]) -> Vec<u8> {
    match cipher(key).encrypt(&nonce(counter).into(), Payload { msg: body, aad: &counter.to_be_bytes() }) {
        Ok(sealed) => sealed,
        Err(_) => unreachable!("a message is shorter than 256 GB"),
    }
}

fn unseal(key: &[u8; 32], counter: u64, body: &[u8]) -> Option<Vec<u8>> {
    cipher(key).decrypt(&nonce(counter).into(), Payload { msg: body, aad: &counter.to_be_bytes() }).ok()
}

fn cipher(key: &[u8; 32]) -> ChaCha20Poly1305 {
    ChaCha20Poly1305::new(key.into())
}

/// Pads `counter` to a 96-bit nonce as required by RFC 8439.
fn nonce(counter: u64) -> [u8; 12] {
    let mut nonce = [0; 12];
    nonce[4..].copy_from_slice(&counter.to_be_bytes());
    nonce
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use lightcone_engine::base::{Cause, Chance, Seed};

    const SECRET: [u8; 32] = [7; 32];

    fn ends(guard: Guard) -> (Channel, Channel) {
        let (a, b) = (NodeId(3), NodeId(9));
        (Channel::new(guard, &SECRET, a, b), Channel::new(guard, &SECRET, b, a))
    }

    #[test]
    fn hmac_and_cipher_match_the_rfc_test_vectors() {
        // RFC 4231, test case 2: HMAC-SHA-256 of a short key.
        let mut mac = <Hmac<Sha256> as KeyInit>::new_from_slice(b"Jefe").expect("a key");
        mac.update(b"what do ya want for nothing?");
        let whole: [u8; 32] = mac.finalize().into_bytes().into();
        assert_eq!(whole[..4], [0x5b, 0xdc, 0xc1, 0x46]);
        assert_eq!(whole[28..], [0x64, 0xec, 0x38, 0x43]);
        // RFC 8439, section 2.8.2: the tag of the example.
        let key: [u8; 32] = std::array::from_fn(|place| 0x80 + place as u8);
        let nonce = [0x07, 0, 0, 0, 0x40, 0x41, 0x42, 0x43, 0x44, 0x45, 0x46, 0x47];
        let aad = [0x50, 0x51, 0x52, 0x53, 0xc0, 0xc1, 0xc2, 0xc3, 0xc4, 0xc5, 0xc6, 0xc7];
        let msg =
            b"Ladies and Gentlemen of the class of '99: If I could offer you only one tip for the future, \
                    sunscreen would be it.";
        let sealed = cipher(&key).encrypt(&nonce.into(), Payload { msg, aad: &aad }).expect("short");
        assert_eq!(sealed[..4], [0xd3, 0x1a, 0x8d, 0x34]);
        assert_eq!(sealed[msg.len()..][..4], [0x1a, 0xe1, 0x0b, 0x59]);
    }

    #[test]
    fn authenticated_channel_rejects_forged_frames() {
        for guard in [Guard::Tag, Guard::Window, Guard::Encryption] {
            let (mut from, mut to) = ends(guard);
            let frame = from.wrap(b"fire for three seconds");
            assert_eq!(to.open(&frame), Ok(b"fire for three seconds".to_vec()));
            let again = to.open(&frame);
            assert_eq!(again.is_ok(), guard == Guard::Tag, "a tag alone does not tell {again:?}");
            assert_eq!(from.open(&frame), Err(Refused::Forged), "no answer to itself");
            assert_eq!(to.open(&Frame::Plain(b"fire".to_vec())), Err(Refused::Forged), "nor without a guard");
            let mut stranger = Channel::new(guard, &[8; 32], NodeId(3), NodeId(9));
            assert_eq!(to.open(&stranger.wrap(b"fire")), Err(Refused::Forged));
        }
    }

    #[test]
    fn frame_with_any_single_bit_flipped_is_rejected() {
        for guard in [Guard::Tag, Guard::Window, Guard::Encryption] {
            let (mut from, to) = ends(guard);
            let frame = from.wrap(b"fire");
            let whole = postcard::to_allocvec(&frame).expect("a frame is writable");
            for bit in 0..whole.len() * 8 {
                let mut bytes = whole.clone();
                bytes[bit / 8] ^= 1 << (bit % 8);
                if let Ok(changed) = postcard::from_bytes::<Frame>(&bytes) {
                    assert_eq!(to.clone().open(&changed), Err(Refused::Forged), "{guard:?}, bit {bit}");
                }
            }
        }
    }

    #[test]
    fn encryption_hides_the_message_content_but_not_the_length() {
        let (mut from, _) = ends(Guard::Encryption);
        let (one, other) = (from.wrap(b"fire"), from.wrap(b"fire"));
        assert_ne!(one, other, "the same message twice looks like two");
        let Frame::Sealed { body, .. } = one else { panic!("it is sealed") };
        assert!(body.len() == 4 + 16 && !body.windows(4).any(|part| part == b"fire"));
        let (mut plain, _) = ends(Guard::Tag);
        let Frame::Tagged { body, .. } = plain.wrap(b"fire") else { panic!("it is tagged") };
        assert_eq!(body, b"fire", "a tag hides nothing");
    }

    #[test]
    fn replay_window_accepts_only_recent_counters_that_were_not_seen_before() {
        let mut draw = Chance::new(Seed(1), "window")
            .draw("counters", Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 });
        let (mut fresh, mut again, mut old) = (0, 0, 0);
        for _ in 0..300 {
            let (mut window, mut seen, mut near) = (Window::default(), BTreeSet::new(), 1_u64);
            for _ in 0..300 {
                // Most counters are close to the highest so far. Some are far ahead or far behind.
                let counter = match draw.below(10) {
                    0 => near + draw.below(200),
                    1 => draw.below(near + 1),
                    _ => near.saturating_sub(draw.below(80)) + draw.below(20),
                };
                near = near.max(counter);
                let highest = seen.last().copied().unwrap_or(0).max(counter);
                let is_old = counter == 0 || highest - counter >= Window::SIZE;
                let expected = !is_old && !seen.contains(&counter);
                assert_eq!(window.accept(counter), expected, "{counter} with {highest} the highest");
                match (is_old, expected) {
                    (true, _) => old += 1,
                    (_, true) => fresh += 1,
                    (_, false) => again += 1,
                }
                seen.insert(counter);
            }
        }
        assert!(fresh > 10_000 && again > 5_000 && old > 5_000, "{fresh} new, {again} again, {old} old");
        let mut window = Window::default();
        assert!(window.accept(u64::MAX) && !window.accept(u64::MAX) && window.accept(u64::MAX - 63));
        assert!(!window.accept(u64::MAX - 64));
    }
}
