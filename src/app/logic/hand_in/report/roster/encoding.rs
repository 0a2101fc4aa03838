//! Turns the bytes of a roster into text.

use lightcone_formats::text::label;
use lightcone_words::controls::printable;
use lightcone_words::say;

/// The code pages in which spreadsheets save CSV files, named as in the WHATWG Encoding Standard.
pub const CODE_PAGES: [&str; 15] = [
    "windows-1252",
    "windows-1250",
    "windows-1251",
    "windows-1253",
    "windows-1254",
    "windows-1255",
    "windows-1256",
    "windows-1257",
    "windows-1258",
    "windows-874",
    "shift_jis",
    "gbk",
    "big5",
    "euc-kr",
    "macintosh",
];

/// Decodes bytes in the named encoding. Returns `None` if the name is unknown or the bytes are invalid.
pub type Decoder = fn(&str, &[u8]) -> Option<String>;

const ZIP: &[u8] = b"PK\x03\x04";
/// The signature of a compound file, such as an `.xls` workbook or an encrypted `.xlsx` workbook.
const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";
/// Text that identifies a zip as a workbook of Excel, LibreOffice or Numbers.
const WORKBOOK_MARKS: [&[u8]; 3] = [b"xl/workbook", b"opendocument.spreadsheet", b"Index/Document"];

/// Refuses workbooks and archives.
fn check_is_text(bytes: &[u8]) -> Result<(), String> {
    let has = |mark: &[u8]| bytes.windows(mark.len()).any(|window| window == mark);
    if bytes.starts_with(COMPOUND_FILE) || bytes.starts_with(ZIP) && WORKBOOK_MARKS.into_iter().any(has) {
        Err(say!("roster.workbook").to_owned())
    } else if bytes.starts_with(ZIP) {
        Err(say!("roster.archive").to_owned())
    } else {
        Ok(())
    }
}

/// Decodes UTF-8, or UTF-16 with a byte order mark.
fn decode_unicode(bytes: &[u8], decoder: Decoder) -> Option<String> {
    // UTF-16 without its mark can be valid UTF-8, but is full of zeros.
    decoder(label(bytes), bytes).filter(|text| !text.trim_end_matches('\0').contains('\0'))
}

/// Returns whether `bytes` can be read only if their code page is named.
pub fn needs_code_page(bytes: &[u8], decoder: Decoder) -> bool {
    check_is_text(bytes).is_ok() && decode_unicode(bytes, decoder).is_none()
}

/// Decodes a roster. `code_page` applies only if the bytes are not Unicode.
pub(super) fn decode(bytes: &[u8], code_page: Option<&str>, decoder: Decoder) -> Result<String, String> {
    check_is_text(bytes)?;
    let text = match (decode_unicode(bytes, decoder), code_page) {
        (Some(text), _) => text,
        (None, Some(name)) => decode_as(bytes, name, decoder)?,
        (None, None) => return Err(say!("roster.not-unicode").to_owned()),
    };
    Ok(text.trim_start_matches('\u{feff}').trim_end_matches(['\0', '\u{1a}']).to_owned())
}

/// Decodes `bytes` in `code_page`, which is the name of an encoding or its number in Windows.
fn decode_as(bytes: &[u8], code_page: &str, decoder: Decoder) -> Result<String, String> {
    let lower = code_page.trim().to_ascii_lowercase();
    let name = match lower.trim_start_matches("cp") {
        "932" => "shift_jis".to_owned(),
        "936" => "gbk".to_owned(),
        "949" => "euc-kr".to_owned(),
        "950" => "big5".to_owned(),
        "866" => "ibm866".to_owned(),
        number if number.parse::<u16>().is_ok() => ["windows-", number].concat(),
        _ => lower.clone(),
    };
    let name_shown = printable(code_page).into_owned();
    if decoder(&name, &[]).is_none() {
        return Err(say!("roster.unknown-code-page", name = name_shown, known = CODE_PAGES.join(", ")));
    }
    decoder(&name, bytes).ok_or_else(|| say!("roster.wrong-code-page", name = name_shown))
}
