//! Serialises and deserialises interpreter values. Decoding validates everything against the type, because a
//! fault may have corrupted the bytes.

use std::cmp::Ordering;

use lightcone_interpreter::{Fields, Shape, Value, duration};

/// Maximum serialised size of a node's state or a message, in bytes.
pub(super) const MAX_BYTES: usize = 8_000;

/// Appends the encoding of `value` to `into`. Returns `None` if the output exceeds [`MAX_BYTES`].
pub(super) fn encode(value: &Value, shape: &Shape, into: &mut Vec<u8>) -> Option<()> {
    match (value, shape) {
        (Value::Int(number), Shape::Int(0, _)) => write_varint(*number as u64, into),
        (Value::Int(code), Shape::Char) => write_varint(*code as u64, into),
        (Value::Int(nanos), Shape::Duration) => {
            write_varint(duration(*nanos).as_secs(), into);
            write_varint(duration(*nanos).subsec_nanos().into(), into);
        }
        (Value::Float(number), _) => into.extend(number.to_le_bytes()),
        (Value::List(parts), Shape::Reverse(of)) => encode(parts.first()?, of, into)?,
        // Zigzag, so that small negative numbers are short.
        (Value::Int(number), _) => write_varint(((number << 1) ^ (number >> 127)) as u64, into),
        (Value::Bool(truth), _) => into.push((*truth).into()),
        (Value::Str(text), _) => {
            write_varint(text.len() as u64, into);
            into.extend_from_slice(text.as_bytes());
        }
        (Value::Variant(tag, parts), Shape::Option(of)) => {
            write_varint((*tag).into(), into);
            parts.iter().try_for_each(|part| encode(part, of, into))?;
        }
        (Value::Variant(tag, parts), Shape::Enum(variants)) => {
            write_varint((*tag).into(), into);
            encode_fields(parts, &variants.get(usize::from(*tag))?.1, into)?;
        }
        // Every value takes at least one byte, so that the remaining input bounds a list's length.
        (Value::List(parts), Shape::Fields(_)) if parts.is_empty() => into.push(0),
        (Value::List(parts), Shape::Fields(fields)) => encode_fields(parts, fields, into)?,
        (Value::List(items), Shape::List(of, _) | Shape::Set(of, _)) => {
            write_varint(items.len() as u64, into);
            items.iter().try_for_each(|item| encode(item, of, into))?;
        }
        (Value::List(pairs), Shape::Map(of, _)) => {
            write_varint(pairs.len() as u64, into);
            let mut parts = pairs.iter().flat_map(|pair| pair.parts().iter().zip(&**of));
            parts.try_for_each(|(part, shape)| encode(part, shape, into))?;
        }
        _ => return None,
    }
    (into.len() <= MAX_BYTES).then_some(())
}

fn encode_fields(parts: &[Value], fields: &Fields, into: &mut Vec<u8>) -> Option<()> {
    parts.iter().zip(fields).try_for_each(|(part, (_, shape))| encode(part, shape, into))
}

fn write_varint(mut number: u64, into: &mut Vec<u8>) {
    while number >= 0x80 {
        into.push(number as u8 | 0x80);
        number >>= 7;
    }
    into.push(number as u8);
}

/// Decodes a value of type `shape`. Returns `None` if `bytes` is invalid or has trailing data.
pub(super) fn decode(mut bytes: &[u8], shape: &Shape) -> Option<Value> {
    take(&mut bytes, shape).filter(|_| bytes.is_empty())
}

fn take(bytes: &mut &[u8], shape: &Shape) -> Option<Value> {
    Some(match shape {
        Shape::Int(min, max) => {
            let bits = i128::from(read_varint(bytes)?);
            let value = if *min == 0 { bits } else { (bits >> 1) ^ -(bits & 1) };
            (min..=max).contains(&&value).then_some(Value::Int(value))?
        }
        Shape::Bool => Value::Bool(below(2, bytes)? == 1),
        Shape::Float => Value::float(f64::from_le_bytes(bytes.split_off(..8)?.try_into().ok()?)),
        Shape::Char => Value::letter(char::from_u32(read_varint(bytes)?.try_into().ok()?)?),
        Shape::Duration => Value::duration(std::time::Duration::new(
            read_varint(bytes)?,
            below(1_000_000_000, bytes)? as u32,
        )),
        Shape::Reverse(of) => Value::List(vec![take(bytes, of)?]),
        Shape::Str => {
            let length = length(bytes)?;
            Value::Str(std::str::from_utf8(bytes.split_off(..length)?).ok()?.into())
        }
        Shape::Option(of) => Value::option(if below(2, bytes)? == 1 { Some(take(bytes, of)?) } else { None }),
        Shape::Enum(variants) => {
            let tag = below(variants.len(), bytes)?;
            Value::Variant(tag as u16, take_fields(bytes, &variants[tag].1)?)
        }
        Shape::Fields(fields) if fields.is_empty() => below(1, bytes).map(|_| Value::unit())?,
        Shape::Fields(fields) => Value::List(take_fields(bytes, fields)?),
        Shape::List(of, fixed) => {
            let length = length(bytes).filter(|length| fixed.is_none_or(|fixed| fixed == *length))?;
            Value::List((0..length).map(|_| take(bytes, of)).collect::<Option<_>>()?)
        }
        // A custom ordering cannot be validated without the learner's code. The interpreter's binary searches
        // terminate even on unsorted data.
        Shape::Set(of, is_derived) => {
            let items: Vec<Value> = (0..length(bytes)?).map(|_| take(bytes, of)).collect::<Option<_>>()?;
            (!is_derived || items.is_sorted_by(|a, b| order(a, b).is_lt())).then_some(Value::List(items))?
        }
        Shape::Map(of, is_derived) => {
            let count = length(bytes)?;
            let pair = |_| Some(Value::List(vec![take(bytes, &of[0])?, take(bytes, &of[1])?]));
            let pairs: Vec<Value> = (0..count).map(pair).collect::<Option<_>>()?;
            (!is_derived || pairs.is_sorted_by(|a, b| order(&a.parts()[0], &b.parts()[0]).is_lt()))
                .then_some(Value::List(pairs))?
        }
    })
}

fn take_fields(bytes: &mut &[u8], fields: &Fields) -> Option<Vec<Value>> {
    fields.iter().map(|(_, shape)| take(bytes, shape)).collect()
}

fn read_varint(bytes: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for shift in (0..64).step_by(7) {
        let byte = *bytes.split_off_first()?;
        number |= u64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Some(number);
        }
    }
    None
}

fn below(end: usize, bytes: &mut &[u8]) -> Option<usize> {
    usize::try_from(read_varint(bytes)?).ok().filter(|number| *number < end)
}

fn length(bytes: &mut &[u8]) -> Option<usize> {
    below(bytes.len(), bytes)
}

/// Compares two values as a derived `Ord` would. The interpreter stores sets and maps in this order.
fn order(a: &Value, b: &Value) -> Ordering {
    match (a, b) {
        (Value::Int(a), Value::Int(b)) => a.cmp(b),
        (Value::Bool(a), Value::Bool(b)) => a.cmp(b),
        (Value::Str(a), Value::Str(b)) => a.cmp(b),
        (Value::Variant(a, _), Value::Variant(b, _)) if a != b => a.cmp(b),
        _ => {
            let (a, b) = (a.parts(), b.parts());
            let mut orders = a.iter().zip(b).map(|(a, b)| order(a, b));
            orders.find(|order| order.is_ne()).unwrap_or_else(|| a.len().cmp(&b.len()))
        }
    }
}

/// Simulates a forgery by adding 1 to one of the integers inside `value`. `rank` is the index of that
/// integer, and wraps around. Returns `false` if no integer can be incremented.
pub(super) fn forge(value: &mut Value, shape: &Shape, rank: usize) -> bool {
    let mut numbers = Vec::new();
    collect_numbers(value, shape, &mut numbers);
    let chosen = rank.checked_rem(numbers.len());
    chosen.map(|index| *numbers[index] += 1).is_some()
}

/// Collects the integers in `value` that can be incremented. Skips sets and maps, whose ordering a change
/// could break.
fn collect_numbers<'v>(value: &'v mut Value, shape: &Shape, into: &mut Vec<&'v mut i128>) {
    let (parts, fields) = match (value, shape) {
        (Value::Int(number), Shape::Int(_, max)) if *number < *max => return into.push(number),
        (Value::List(parts), Shape::List(of, _) | Shape::Reverse(of))
        | (Value::Variant(_, parts), Shape::Option(of)) => {
            return parts.iter_mut().for_each(|part| collect_numbers(part, of, into));
        }
        (Value::List(parts), Shape::Fields(fields)) => (parts, fields),
        (Value::Variant(tag, parts), Shape::Enum(variants)) => (parts, &variants[usize::from(*tag)].1),
        _ => return,
    };
    parts.iter_mut().zip(fields).for_each(|(part, (_, shape))| collect_numbers(part, shape, into));
}
