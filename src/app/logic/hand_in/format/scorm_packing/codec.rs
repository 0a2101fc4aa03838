//! Encodes the text of a hand-in as ASCII for a learning platform, and decodes every version of that encoding.
//!
//! | Version | Form |
//! |---|---|
//! | 1 | `DATA`, the deflated text in Base64 |
//! | 2 | `v2~DATA`, or `v2-partial~DATA` if work was left out. The text is deflated with a preset dictionary. |

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::core::{
    CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params,
};
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use crate::logic::hand_in::{MAX_BYTES, MAX_ITEMS, evidence};

/// The dictionary of version 2: copies of the code that the module's tasks start from, so that only a learner's
/// changes take space. Stored records refer to its bytes, so **never edit it**. New starters need a new version.
const STARTERS: &[u8] = include_bytes!("starters-v2.txt");

const WHOLE: &str = "v2~";
const PARTIAL: &str = "v2-partial~";

/// The byte on both sides of a program from a step's evidence. It never occurs in UTF-8.
const QUOTE: u8 = 0xff;

/// Encodes `text` in the current version. `is_partial` is whether work was left out of it.
pub(super) fn encode(text: &str, is_partial: bool) -> String {
    let mut compressor = CompressorOxide::new(create_comp_flags_from_zip_params(9, 0, 0));
    // The library has no preset dictionaries. Compressing the dictionary first has the same effect.
    compress_to_output(&mut compressor, STARTERS, TDEFLFlush::Sync, |_| true);
    let mut deflated = Vec::new();
    compress_to_output(&mut compressor, &expand_programs(text), TDEFLFlush::Finish, |bytes| {
        deflated.extend_from_slice(bytes);
        true
    });
    [if is_partial { PARTIAL } else { WHOLE }, &URL_SAFE_NO_PAD.encode(deflated)].concat()
}

/// Returns whether `packed` says that work was left out. Version 1 does not record this.
pub(super) fn is_partial(packed: &str) -> bool {
    packed.starts_with(PARTIAL)
}

/// Decodes `packed`, or returns `None` if it is damaged or has an unknown version.
pub(super) fn decode(packed: &str) -> Option<String> {
    let Some(data) = packed.strip_prefix(WHOLE).or_else(|| packed.strip_prefix(PARTIAL)) else {
        let bytes = decompress_to_vec_with_limit(&URL_SAFE_NO_PAD.decode(packed).ok()?, MAX_BYTES).ok()?;
        return String::from_utf8(bytes).ok();
    };
    // Put the dictionary in front as an uncompressed block, which starts with its length and that length's complement.
    let length = u16::try_from(STARTERS.len()).ok()?;
    let header = [&[0][..], &length.to_le_bytes(), &(!length).to_le_bytes()].concat();
    let stream = [&header, STARTERS, &URL_SAFE_NO_PAD.decode(data).ok()?].concat();
    let bytes = decompress_to_vec_with_limit(&stream, MAX_BYTES).ok()?;
    compress_programs(bytes.get(STARTERS.len()..)?)
}

/// Replaces each compressed program in a step's evidence with its source code, which the dictionary can shorten.
fn expand_programs(text: &str) -> Vec<u8> {
    let mut bytes = Vec::new();
    for line in text.split_inclusive('\n') {
        let last = line.trim_end().rsplit_once(' ').filter(|_| line.starts_with("- "));
        match last.and_then(|(start, word)| Some((start, evidence::program(word)?))) {
            Some((start, code)) => {
                bytes.extend([start.as_bytes(), &[b' ', QUOTE], code.as_bytes(), &[QUOTE, b'\n']].concat());
            }
            None => bytes.extend(line.as_bytes()),
        }
    }
    bytes
}

/// Reverses [`expand_programs`].
fn compress_programs(bytes: &[u8]) -> Option<String> {
    let mut text = String::new();
    for (index, part) in bytes.split(|byte| *byte == QUOTE).enumerate() {
        let part = std::str::from_utf8(part).ok().filter(|_| index <= 2 * MAX_ITEMS)?;
        match index % 2 {
            0 => text += part,
            _ => text += &evidence::of_text(part),
        }
    }
    Some(text)
}
