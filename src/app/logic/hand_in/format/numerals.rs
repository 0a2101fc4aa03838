//! Reads numbers as keyboards and spreadsheets write them: in the digits of any script, with any number of
//! decimals, or in scientific notation.

/// The zero of each run of ten decimal digits in Unicode 17, apart from ASCII's.
const ZEROS: [u32; 76] = [
    0x660, 0x6f0, 0x7c0, 0x966, 0x9e6, 0xa66, 0xae6, 0xb66, 0xbe6, 0xc66, 0xce6, 0xd66, 0xde6, 0xe50, 0xed0,
    0xf20, 0x1040, 0x1090, 0x17e0, 0x1810, 0x1946, 0x19d0, 0x1a80, 0x1a90, 0x1b50, 0x1bb0, 0x1c40, 0x1c50,
    0xa620, 0xa8d0, 0xa900, 0xa9d0, 0xa9f0, 0xaa50, 0xabf0, 0xff10, 0x104a0, 0x10d30, 0x10d40, 0x11066,
    0x110f0, 0x11136, 0x111d0, 0x112f0, 0x11450, 0x114d0, 0x11650, 0x116c0, 0x116d0, 0x116da, 0x11730,
    0x118e0, 0x11950, 0x11bf0, 0x11c50, 0x11d50, 0x11da0, 0x11de0, 0x11f50, 0x16130, 0x16a60, 0x16ac0,
    0x16b50, 0x16d70, 0x1ccf0, 0x1d7ce, 0x1d7d8, 0x1d7e2, 0x1d7ec, 0x1d7f6, 0x1e140, 0x1e2f0, 0x1e4f0,
    0x1e5f1, 0x1e950, 0x1fbf0,
];

/// The Chinese digits, which are not consecutive in Unicode.
const HAN_DIGITS: &str = "〇一二三四五六七八九";

/// The distance from a full-width letter or sign to its ASCII form.
const FULL_WIDTH_OFFSET: u32 = 0xfee0;

/// Converts `text` to lower case, with its digits, decimal separators and full-width characters in ASCII.
pub(crate) fn to_ascii(text: &str) -> String {
    text.chars().map(ascii_form).flat_map(char::to_lowercase).collect()
}

fn ascii_form(sign: char) -> char {
    let code = u32::from(sign);
    let converted = match sign {
        '\0'..='\x7f' => None,
        '\u{66b}' => Some('.'),
        '！'..='～' => char::from_u32(code - FULL_WIDTH_OFFSET),
        _ => match HAN_DIGITS.chars().position(|digit| digit == sign) {
            Some(value) => char::from_digit(value as u32, 10),
            None => ZEROS.iter().find_map(|zero| char::from_digit(code.checked_sub(*zero)?, 10)),
        },
    };
    converted.unwrap_or(sign)
}

/// An exact number that is not negative.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Decimal {
    /// The digits before the decimal separator, without leading zeros.
    pub(crate) whole: String,
    /// The digits after it, without trailing zeros.
    pub(crate) fraction: String,
}

impl Decimal {
    /// Parses a number whose last comma or full stop is the decimal separator. An exponent needs its sign, as in
    /// `1.001E+03`, because `21E45` may be a student number.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let text = to_ascii(text).replace(char::is_whitespace, "");
        let (mantissa, exponent) = match text.split_once('e') {
            Some((mantissa, exponent)) if exponent.starts_with(['+', '-']) => {
                (mantissa, exponent.parse().ok()?)
            }
            _ => (text.as_str(), 0_i8),
        };
        let (separator, grouping) =
            if mantissa.rfind(',') > mantissa.rfind('.') { (',', '.') } else { ('.', ',') };
        let (whole, fraction) = mantissa.split_once(separator).unwrap_or((mantissa, ""));
        let digits = whole.replace(grouping, "") + fraction;
        if digits.is_empty() || !digits.bytes().all(|sign| sign.is_ascii_digit()) {
            return None;
        }
        let padding = "0".repeat(exponent.unsigned_abs().into());
        let padded = [&padding, &digits, &padding].map(String::as_str).concat();
        let point = (padding.len() + digits.len() - fraction.len()).checked_add_signed(exponent.into())?;
        let (whole, fraction) = padded.split_at(point);
        Some(Self {
            whole: whole.trim_start_matches('0').to_owned(),
            fraction: fraction.trim_end_matches('0').to_owned(),
        })
    }
}

/// Returns a student number in the form of [`to_ascii`], without the decimals or the exponent that a spreadsheet
/// adds to a whole number.
pub(crate) fn student_number(text: &str) -> String {
    let text = to_ascii(text.trim());
    match Decimal::parse(&text) {
        Some(Decimal { whole, fraction })
            if text.contains(['.', ',', '+']) && fraction.is_empty() && !whole.is_empty() =>
        {
            whole
        }
        _ => text,
    }
}
