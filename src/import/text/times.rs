//! Parses log timestamps: integers, fractional seconds, times of day, and dates (ISO 8601, RFC 3339, and the
//! month-name formats of syslog and web servers).
//!
//! Must not depend on which host a timestamp belongs to.

/// The latest year accepted in a date.
pub(super) const YEAR_LAST: i64 = 2_200;

/// The year in which a date without one is placed at first.
pub(super) const DEFAULT_YEAR: u16 = 1970;

/// Nanoseconds in a day.
pub(crate) const DAY: i64 = 86_400_000_000_000;

/// A timestamp found in a line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timestamp<'a> {
    pub(crate) text: &'a str,
    /// The value that [`parse_timestamp`] gives for `text`.
    pub(crate) reading: i64,
}

/// Parses a timestamp. An integer is returned unchanged, in its unknown unit; other formats become
/// nanoseconds since 1970.
pub(crate) fn parse_timestamp(text: &str) -> Option<i64> {
    let text = text.trim();
    if let Ok(number) = text.parse() {
        return Some(number);
    }
    let found = seconds(text).or_else(|| date(text)).or_else(|| time_of_day(text));
    found.or_else(|| with_month(text)).or_else(|| half_day(text))
}

/// Parses the timestamp at the start of a line, and returns it with the rest of the line. A bare integer is
/// too ambiguous to count.
pub(crate) fn leading(line: &str) -> Option<(Timestamp<'_>, &str)> {
    /// Maximum number of words in a timestamp, as in `Mon Mar 4 10:00:01 UTC 2024`.
    const MAX_WORDS: usize = 6;
    /// Minimum length of a timestamp, in bytes.
    const SHORTEST: usize = "1:02:03".len();
    let is_around = |it: char| it.is_whitespace() || "[](),:;|".contains(it);
    let begin = without_mark(line.trim_start_matches(is_around));
    // `Mon`, `Mar`, `UTC` and `PM` have no digit.
    let may_be_part =
        |word: &str| word.trim_end_matches(',').len() <= 3 || word.contains(|it: char| it.is_ascii_digit());
    let mut ends: Vec<usize> = Vec::new();
    let mut end = 0;
    for word in begin.split_inclusive(char::is_whitespace).take(2 * MAX_WORDS) {
        if ends.len() == MAX_WORDS || !may_be_part(word.trim_end()) {
            break;
        }
        end += word.len();
        if !word.trim().is_empty() {
            ends.push(end);
        }
    }
    let found = ends.into_iter().rev().find_map(|end| {
        let text = begin[..end].trim_end_matches(is_around);
        let may_be = text.len() >= SHORTEST && text.contains([':', '.']);
        Some((Timestamp { text, reading: parse_timestamp(text).filter(|_| may_be)? }, &begin[end..]))
    });
    let (timestamp, rest) = found?;
    let rest = rest.trim_start_matches(|it: char| it.is_whitespace() || "]),:;|".contains(it));
    Some((timestamp, rest.trim_prefix("- ")))
}

/// Strips a prefix before the timestamp: a syslog priority such as `<14>1 ` (RFC 5424), a level letter as in
/// `I 2024-…`, or glog's level and date, as in `I0304 `.
fn without_mark(line: &str) -> &str {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let behind = line.strip_prefix('<').and_then(|rest| rest.split_once('>'));
    if let Some((_, rest)) = behind.filter(|(priority, _)| is_number(priority)) {
        return rest.trim_prefix("1 ");
    }
    match line.split_once(' ') {
        Some((word, rest))
            if word.starts_with(['D', 'I', 'W', 'E', 'F'])
                && (word.len() == 1 || word.len() == 5 && is_number(&word[1..])) =>
        {
            rest
        }
        _ => line,
    }
}

/// Abbreviated month names.
const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Weekday and time zone names that are ignored in a date.
const DAYS: [&str; 9] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun", "UTC", "GMT"];

/// Parses a date with a month name, such as `Mar  4 10:00:01`, `04/Mar/2024:10:00:01 +0000` or
/// `Mon, 04 Mar 2024 10:00:01 GMT`. Syslog omits the year.
fn with_month(text: &str) -> Option<i64> {
    let NamedDate { year, month, day, time, zone } = named_date(text)?;
    date(&format!("{}-{month}-{day}T{time}{zone}", year.unwrap_or(DEFAULT_YEAR)))
}

/// Returns the month and day of a timestamp that has no year, such as `Mar  4 10:00:01`.
pub(super) fn without_year(text: &str) -> Option<(u8, u8)> {
    named_date(text).filter(|date| date.year.is_none()).map(|date| (date.month, date.day))
}

/// The parts of a timestamp with a month name.
struct NamedDate<'a> {
    year: Option<u16>,
    month: u8,
    day: u8,
    time: &'a str,
    zone: &'a str,
}

fn named_date(text: &str) -> Option<NamedDate<'_>> {
    let (mut year, mut month, mut day, mut time, mut zone) = (None, None, None, None, "");
    for word in text.split([' ', '/', ',']).filter(|word| !word.is_empty()) {
        let is_number = word.bytes().all(|it| it.is_ascii_digit());
        if let Some(at) = MONTHS.iter().position(|it| it.eq_ignore_ascii_case(word)) {
            month = Some(at as u8 + 1);
        } else if is_number && word.len() == 4 {
            year = word.parse().ok();
        } else if is_number && day.is_none() {
            day = Some(word);
        } else if let Some((own, rest)) = word.split_once(':') {
            (year, time) =
                if own.len() == 4 { (Some(own.parse().ok()?), Some(rest)) } else { (year, Some(word)) };
        } else if word.starts_with(['+', '-']) {
            zone = word;
        } else if !DAYS.contains(&word) {
            return None;
        }
    }
    Some(NamedDate { year, month: month?, day: day?.parse().ok()?, time: time?, zone })
}

/// Parses a 12-hour time such as `10:00:01 PM`, with an optional date.
fn half_day(text: &str) -> Option<i64> {
    const HOUR: i64 = 3_600_000_000_000;
    let (time, half) = text.rsplit_once(' ')?;
    let is_late = half.eq_ignore_ascii_case("pm");
    let reading =
        (is_late || half.eq_ignore_ascii_case("am")).then(|| date(time).or_else(|| time_of_day(time)))??;
    let is_twelve = reading / HOUR % 24 == 12;
    Some(match (is_late, is_twelve) {
        (true, false) => reading + 12 * HOUR,
        (false, true) => reading - 12 * HOUR,
        _ => reading,
    })
}

/// Parses a time such as `10:30:00.25` into nanoseconds since midnight.
fn time_of_day(text: &str) -> Option<i64> {
    const SHORTEST: usize = "1:02:03".len();
    date(&format!("1970-01-01T{text}")).filter(|_| text.len() >= SHORTEST)
}

/// Parses fractional seconds such as `1700000000.25` into nanoseconds.
fn seconds(text: &str) -> Option<i64> {
    let (whole, fraction) = text.split_once('.')?;
    let (whole, nanos) = (whole.parse::<i64>().ok()?, nanos(fraction)?);
    // Larger values are not seconds, but integers in a finer unit written with a decimal point.
    if whole > i64::from(u32::MAX) {
        Some(whole)
    } else {
        whole.checked_mul(1_000_000_000)?.checked_add(nanos)
    }
}

/// Converts the fractional digits of a second to nanoseconds.
fn nanos(fraction: &str) -> Option<i64> {
    let is_number = !fraction.is_empty() && fraction.bytes().all(|byte| byte.is_ascii_digit());
    let digits = fraction.bytes().chain(std::iter::repeat(b'0')).take(9);
    is_number.then(|| digits.fold(0, |sum, digit| sum * 10 + i64::from(digit - b'0')))
}

/// Parses a date such as `2026-03-01T12:30:00.25+01:00` into nanoseconds since 1970. A space may replace the
/// `T`, and the zone defaults to UTC.
fn date(text: &str) -> Option<i64> {
    let (day, time) = text.split_once(['T', 't', ' '])?;
    let is_dotted = day.contains('.');
    let [year, month, day] = match ['-', '/', '.']
        .into_iter()
        .find_map(|between| numbers::<3>(day, between))?
    {
        // `05/31/2024` has the month first, unlike `31/05/2024` and `03.05.2024`.
        [day, month, year @ 1_000..=YEAR_LAST] if day > 12 || is_dotted && month <= 12 => [year, month, day],
        [month, day, year @ 1_000..=YEAR_LAST] => [year, month, day],
        date => date,
    };
    let (time, zone) = match time.find(['Z', 'z', '+', '-']) {
        Some(at) => (time[..at].trim_end(), zone(&time[at..])?),
        None => (time, 0),
    };
    let (clock, fraction) = time.split_once(['.', ',']).unwrap_or((time, "0"));
    let [hour, minute, second] = numbers::<3>(clock, ':')?;
    let is_date = (1970..=YEAR_LAST).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day);
    // A date without a year is placed in 1970, but may still be a leap day.
    let leap = i64::from(year == 1970 && month == 2);
    let is_in_month = || days(year, month, day) < days(year + month / 12, month % 12 + 1, 1) + leap;
    if !is_date || !is_in_month() || hour > 23 || minute > 59 || second > 60 {
        return None;
    }
    let seconds = days(year, month, day) * 86_400 + hour * 3_600 + minute * 60 + second - zone;
    seconds.checked_mul(1_000_000_000)?.checked_add(nanos(fraction)?)
}

/// Parses a UTC offset such as `Z`, `+01:00` or `-0930` into seconds.
fn zone(text: &str) -> Option<i64> {
    let sign = match text.as_bytes().first()? {
        b'+' => 1,
        b'-' => -1,
        _ => return (text.len() == 1).then_some(0),
    };
    let digits: String = text[1..].chars().filter(|letter| *letter != ':').collect();
    let number: i64 = digits.parse().ok().filter(|_| digits.len() == 4)?;
    Some(sign * (number / 100 * 3_600 + number % 100 * 60))
}

fn numbers<const N: usize>(text: &str, between: char) -> Option<[i64; N]> {
    let parts: Option<Vec<i64>> =
        text.split(between).map(|part| part.parse::<u16>().ok().map(i64::from)).collect();
    parts?.try_into().ok()
}

/// Returns the number of days from 1970-01-01 to a Gregorian date. The calculation starts each year in March,
/// so that the leap day comes last.
pub(super) fn days(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let of_year = 365 * year + year / 4 - year / 100 + year / 400;
    // From March on, months of 31, 30, 31, 30, 31 days repeat.
    of_year + (153 * month + 2) / 5 + day - 1 - 719_468
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_are_parsed_in_all_supported_formats() {
        assert_eq!(parse_timestamp("256824314877178"), Some(256_824_314_877_178));
        assert_eq!(parse_timestamp(" 1700000000.25 "), Some(1_700_000_000_250_000_000));
        assert_eq!(parse_timestamp("1970-01-01T00:00:00Z"), Some(0));
        assert_eq!(parse_timestamp("01/02/1970 00:00:01"), Some(86_401_000_000_000));
        assert_eq!(parse_timestamp("13/01/1970 00:00:00"), Some(12 * 86_400_000_000_000));
        assert_eq!(parse_timestamp("01:00:00,5"), Some(3_600_500_000_000));
        assert_eq!(parse_timestamp("1970-01-02 00:00:01,5"), Some(86_401_500_000_000));
        assert_eq!(parse_timestamp("Jan  2 00:00:01"), Some(86_401_000_000_000));
        assert_eq!(parse_timestamp("02/Jan/1970:01:00:01 +0100"), Some(86_401_000_000_000));
        assert_eq!(parse_timestamp("Fri, 02 Jan 1970 00:00:01 GMT"), Some(86_401_000_000_000));
        assert_eq!(
            [parse_timestamp("12:00:01 AM"), parse_timestamp("01:00:00 pm")],
            [Some(1_000_000_000), Some(46_800_000_000_000)]
        );
        // The numbers of `date -u -d … +%s`.
        assert_eq!(parse_timestamp("2000-02-29T12:00:00Z"), Some(951_825_600_000_000_000));
        assert_eq!(parse_timestamp("2026-03-01T12:30:00.000000001+01:00"), Some(1_772_364_600_000_000_001));
        assert_eq!(parse_timestamp("2026-03-01T12:30:00-0930"), Some(1_772_402_400_000_000_000));
    }

    #[test]
    fn leading_timestamps_of_common_loggers_are_recognised() {
        for line in [
            "10:00:01 ann sends",
            "[10:00:01] ann sends",
            "[1970-01-01T10:00:01Z] ann sends",
            "1970-01-01 10:00:01,000 - ann sends",
            "<14>1 1970-01-01T10:00:01Z ann sends",
            "<34>Jan  1 10:00:01 ann sends",
            "I0101 10:00:01.000000 ann sends",
            "[01/Jan/1970:10:00:01 +0000] ann sends",
            "01/01/1970 10:00:01 AM ann sends",
        ] {
            let found = leading(line).map(|(timestamp, rest)| (timestamp.reading, rest));
            assert_eq!(found, Some((36_001_000_000_000, "ann sends")), "{line}");
        }
        for line in ["ann 10:00:01", "[1, 0, 0] ann", "10.0.0.1:80 sends", "1.5 ann", "a: 1", ""] {
            assert!(leading(line).is_none(), "{line}");
        }
    }

    #[test]
    fn invalid_timestamps_are_rejected() {
        for text in [
            "",
            "soon",
            "1.",
            "1.x",
            "12:00",
            "2026-13-01T00:00:00Z",
            "2026-03-01",
            "2026-03-01T24:00:00Z",
            "2026-03-01T12:30:00+1",
            "99999999999999999999",
            "9999-01-01T00:00:00Z",
            "2026-03-01T12:30:00Zulu",
        ] {
            assert_eq!(parse_timestamp(text), None, "{text}");
        }
    }
}
