//! Message serialisation with two real codecs, and the frame checksum.
//!
//! Must not depend on the meaning of any message.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The size of a frame's overhead in bytes: two 16-bit addresses, a 32-bit length and a 32-bit checksum.
pub const FRAME_BYTES: usize = 12;

/// A serialisation format for messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Codec {
    /// Postcard: variable-length integers, no field names.
    #[default]
    Compact,
    /// JSON, which is readable but several times larger than Postcard.
    Json,
}

impl Codec {
    /// Serialises `message` and appends it to `bytes`.
    ///
    /// # Panics
    /// Panics if this codec cannot represent the message, such as a map with non-string keys in JSON. That is
    /// a bug in the program's message type, and shows up at the first send.
    pub fn encode<M: Serialize>(self, message: &M, bytes: &mut Vec<u8>) {
        let written = match self {
            Self::Compact => postcard::serialize_with_flavor(message, std::mem::take(bytes))
                .map(|extended| *bytes = extended)
                .map_err(|e| e.to_string()),
            Self::Json => serde_json::to_writer(bytes, message).map_err(|e| e.to_string()),
        };
        if let Err(error) = written {
            panic!("a message type must be serialisable in every codec, and this one is not: {error}");
        }
    }

    /// Deserialises a message. Returns `None` if `bytes` is invalid or has trailing data.
    pub fn decode<M: DeserializeOwned>(self, bytes: &[u8]) -> Option<M> {
        match self {
            Self::Compact => postcard::from_bytes_exact(bytes).ok(),
            Self::Json => serde_json::from_slice(bytes).ok(),
        }
    }

    /// Returns the codec's name, as used in settings and the inspector.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Compact => "compact",
            Self::Json => "json",
        }
    }
}

/// The CRC-32 of IEEE 802.3. It uses no lookup table, to save space: checksums are computed only for the few
/// corrupted frames.
const CHECKSUM: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC);

/// Computes a frame's checksum over its payload.
pub(crate) fn checksum(payload: &[u8]) -> u32 {
    CHECKSUM.checksum(payload)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    enum Letter {
        Ping { nth: u32 },
        Text(String),
    }

    #[test]
    fn both_codecs_decode_only_well_formed_messages() {
        for codec in [Codec::Compact, Codec::Json] {
            let mut bytes = vec![9];
            codec.encode(&Letter::Ping { nth: 300 }, &mut bytes);
            assert_eq!(codec.decode(&bytes[1..]), Some(Letter::Ping { nth: 300 }));
            assert_eq!(codec.decode::<Letter>(&bytes[..1]), None);
            bytes.push(b'}');
            assert_eq!(codec.decode::<Letter>(&bytes[1..]), None, "trailing bytes in {codec:?}");
        }
    }

    #[test]
    fn checksum_matches_the_standard_crc32_check_value() {
        // The check value of CRC-32/ISO-HDLC in the catalogue of parametrised CRC algorithms.
        assert_eq!(checksum(b"123456789"), 0xcbf4_3926);
    }
}
