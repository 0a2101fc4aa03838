//! Every kind of branch, for the recorder. A line with `ran!()` reports its number when it runs.

enum Message {
    Ping,
    Vote { term: u64, granted: bool },
    Data(u64),
}

fn half(number: u64) -> Option<u64> {
    ran!();
    let even = (number % 2 == 0).then_some(number)?;
    ran!();
    Some(even / 2)
}

fn is_small(number: u64) -> bool {
    ran!() && number < 2
}

pub fn conditions(a: u64, b: u64) {
    if ran!() && a < b {
        ran!();
    } else if ran!() && a == b {
        ran!();
        return;
    } else {
        ran!();
    }
    let _value = if a == 0 {
        // A block of one expression.
        ran!()
    } else {
        // And another.
        !ran!()
    };
    let _either = a == 1 // The rest may be skipped.
        || ran!() && is_small(b) // So may this.
        || ran!();
    if let Some(half) = half(a)
        && ran!()
        && half == b
    {
        ran!();
    }
    let Some(_) = half(b) else {
        ran!();
        return;
    };
    ran!();
}

pub fn arms(a: u64, b: u64) {
    let message = match a {
        0 => Message::Ping,
        1 | 2 => Message::Vote { term: b, granted: a == 1 },
        _ => Message::Data(b),
    };
    let _answer = match message {
        Message::Ping => ran!(),
        Message::Vote { term, granted: true } if ran!() && term > 2 => {
            ran!();
            return;
        }
        Message::Vote { term: 0, .. } => ran!(),
        Message::Data(number) if ran!() && number < 4 => match number {
            ..=1 => ran!(),
            2 => !ran!(),
            _ => ran!(),
        },
        _ => ran!(),
    };
    ran!();
}

pub fn loops(a: u64, b: u64) {
    if a == 5 {
        return;
    }
    'outer: for round in 0..a * u64::from(ran!()) {
        let mut left = b;
        while ran!() && left > 0 {
            left -= 1;
            if round == 0 {
                ran!();
                continue 'outer;
            }
            if ran!() && left == 3 {
                break 'outer;
            }
            ran!();
        }
        ran!();
    }
    let mut count = 0;
    loop {
        if count == b {
            break;
        }
        count += u64::from(ran!());
    }
}

pub fn closures(a: u64, b: u64) {
    let is_large = move |number: &u64| {
        if ran!() && *number < b {
            return !ran!();
        }
        ran!()
    };
    let found = (0..a).find(is_large).map(|_| {
        // Only if one was found.
        ran!()
    });
    assert!(found.is_some() || b != 3);
    ran!();
}
