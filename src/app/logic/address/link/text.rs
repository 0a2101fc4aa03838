//! Compresses the source code or diagram that a link carries.

/// Maximum size of the source code in a link, in bytes.
const MAX_TEXT: usize = 1 << 16;

/// Compresses text for use in a link.
pub(crate) fn packed(text: &str) -> Vec<u8> {
    miniz_oxide::deflate::compress_to_vec(text.as_bytes(), 9)
}

/// Decompresses text from a link. Returns `None` if it is invalid or too long.
pub(crate) fn unpacked(packed: &[u8]) -> Option<String> {
    String::from_utf8(miniz_oxide::inflate::decompress_to_vec_with_limit(packed, MAX_TEXT).ok()?).ok()
}
