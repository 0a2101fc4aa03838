//! `String`, `&str`, `char` and formatting.

use std::collections::{BTreeMap, HashMap};
use std::fmt::{self, Debug, Display, Write};

fn codes(text: &str) -> Vec<u64> {
    text.chars().map(|c| c as u64).collect()
}

struct Named {
    name: String,
}

impl Named {
    fn name(&self) -> &str {
        &self.name
    }
}

fn last<'a>(names: &[&'a str]) -> &'a str {
    let mut found = "";
    for name in names {
        found = name;
    }
    found
}

pub fn built(a: u64, b: u64) -> Vec<u64> {
    let mut text = String::new();
    let was_empty = text.is_empty();
    text.push((b'a' + (a % 26) as u8) as char);
    text.push_str(&b.to_string());
    let other: String = "é-".into();
    text += &other;
    let named = Named { name: String::from("n") + &text + other.as_str() + &'c'.to_string() };
    let mut kept = Vec::new();
    kept.push(named.name().to_owned());
    kept.push(last(&["x", &text[..], &*other]).to_string());
    let backwards: String = text.chars().rev().collect();
    let taken = std::mem::take(&mut text);
    write!(text, "{was_empty} {}", taken.len()).unwrap();
    codes(&[kept.join(", "), backwards, text, ["p", "q"].join("")].join("|"))
}

pub fn searched(a: u64, b: u64) -> Vec<u64> {
    let line = format!("  retry:{a}:{b} ");
    let name = line.trim();
    let mut all = vec![
        name.starts_with("retry") as u64,
        name.ends_with('5') as u64,
        line.contains(&a.to_string()) as u64,
    ];
    if let Some(rest) = name.strip_prefix("retry:") {
        all.extend(rest.split(':').map(|part| part.parse::<u8>().unwrap_or(7) as u64));
        let (first, _) = rest.split_once(":").unwrap();
        let first: u64 = first.parse().unwrap();
        all.push(first);
    }
    all.push(name.strip_suffix('0').map_or(0, str::len) as u64);
    all.push(match name.split_once(':') {
        Some(("retry", "1:2")) => 1,
        Some((_, rest)) if rest < "3" => 2,
        _ => 3,
    });
    for c in name.chars() {
        all.push(match c {
            '0'..='4' => c as u64 - '0' as u64,
            'r' | 'y' => 10,
            _ => 11,
        });
    }
    let small: Result<i8, _> = b.to_string().parse();
    all.extend(codes(&small.map(|it| it.to_string()).unwrap_or_else(|bad| format!("{bad} {bad:?}"))));
    all.push(a.to_string().parse::<u32>().expect("too large").into());
    all
}

pub fn keyed(a: u64, b: u64) -> Vec<u64> {
    let mut counts = HashMap::new();
    let mut sorted: BTreeMap<String, u64> = BTreeMap::new();
    let mut lent: HashMap<&str, u64> = HashMap::new();
    let line = format!("{} {} 1 x", a % 3, b % 12);
    for word in line.split(' ') {
        if !counts.contains_key(word) {
            counts.insert(word.to_string(), 0_u64);
        }
        *counts.get_mut(word).unwrap() += 1;
        sorted.insert(word.into(), a);
        *lent.entry(word).or_default() += 1;
    }
    let (one, names) = (String::from("1"), sorted.keys().cloned().collect::<Vec<_>>());
    let mut all = vec![counts["1"], counts[&one], lent["x"], lent[&"1"], sorted.remove("2").is_some() as u64];
    all.extend(
        [names[0] == "1", "0" == names[0], &one == "1", names[1] > one, names == vec!["1", "x"]]
            .into_iter()
            .map(u64::from),
    );
    all.extend(codes(&format!("{sorted:?}")));
    all
}

#[derive(Debug, Clone, Copy)]
struct Stamp {
    time: u64,
    node: char,
}

impl Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.time == 0 {
            return f.write_str("never");
        }
        write!(f, "{:03}", self.time)?;
        write!(f, "@{}", self.node)
    }
}

struct Both<T>(T, T);

impl<U: Display> Display for Both<U> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        writeln!(f, "{}/{:>3}", self.0, self.1)
    }
}

fn told<T: Display + Debug>(items: &[T]) -> impl Iterator<Item = String> {
    items.iter().map(|item| format!("{item} {item:?}"))
}

pub fn formatted(a: u64, b: u64) -> Vec<u64> {
    let (stamp, width, signed) = (Stamp { time: a, node: '\'' }, (b % 9) as usize, a as i8);
    let all = [
        format!("{a:>4}|{a:<4}|{a:*^7}|{signed:+05}|{signed:4}|{:6}|{:>6.2}|{{{}}}", a > b, "héllo", 'x'),
        format!("{a:width$}|{:->1$}|{n:.width$}|\u{e000}", b, width, n = "abcdef"),
        format!("{:3?}|{:?}|{:5?}|{:4?}|{:?}", [Some(a), None], "a\"\n", "s", (), 'a'..='c'),
        format!("{stamp:>20}|{:4?}|{}|{}", &stamp, Both(a, b), Box::new(Both(stamp, stamp))),
        told(&[stamp]).chain(told(&['c'])).collect(),
        stamp.to_string(),
    ];
    assert!(a != 7, "{stamp} and {:>5}", all[5].len());
    codes(&all.join("\n"))
}

fn labelled(key: impl Into<String>, value: impl Into<String>) -> String {
    let mut key = key.into();
    key.push('=');
    key + &value.into()
}

fn shown<T: Into<String>>(name: T, one: impl Display, other: impl Display) -> String {
    format!("{} {one} {other}", labelled(name, 'c'))
}

fn pairs(line: &str) -> Result<Vec<(String, u8)>, String> {
    line.strip_prefix("set ")
        .ok_or("no command")?
        .split(',')
        .map(|part| {
            let (key, value) = part.split_once('=').ok_or("no value")?;
            let key = key.strip_prefix('k').ok_or("no key")?;
            Ok((key.to_string(), value.parse::<u8>().map_err(|bad| bad.to_string())?))
        })
        .collect()
}

pub fn converted(a: u64, b: u64) -> Vec<u64> {
    let (name, known) = (format!("k{a}"), (b > 2).then(|| b.to_string()));
    let key = if a < 100 { &name } else { "other" };
    let value = match &known {
        Some(text) if text.len() > 19 => return Vec::new(),
        Some(text) => text,
        None if a == 3 => panic!("three"),
        None => "none",
    };
    let command = if a == b { "get" } else { "set" };
    let line = format!("{command} {},k=1", labelled(key, value.to_string()));
    codes(&format!("{:?} {}", pairs(&line), shown(&name, char::from(b as u8), 0.5)))
}

pub fn sliced(a: u64, b: u64) -> Vec<u64> {
    "né→ode 12"[a as usize..b as usize].chars().map(|c| c as u64).collect()
}
