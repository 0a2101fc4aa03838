//! Tests that the sample solutions behave the same when interpreted as when compiled by `rustc`, including
//! panics and their messages.

use std::fmt::Write as _;
use std::process::Command;

use lightcone_interpreter::{Diagnostic, Program, Value};

use super::{load_solutions, sample};
use crate::ALL;
use crate::chance::Chance;

/// Number of calls per round.
const CALLS: usize = 40;
/// Number of rounds that each solution runs, each from a fresh state.
const ROUNDS: usize = 25;

/// A test call: a number that selects the function, and the arguments.
type Call = (usize, [u64; 4]);

/// The test harness of one exercise in two equivalent forms: Rust source to append to the solution, and a
/// function that drives the interpreter.
struct Driver {
    exercise: &'static str,
    rust: &'static str,
    run: fn(&Program, &[Call]) -> String,
}

const DRIVERS: [Driver; 6] = [
    Driver {
        exercise: "lamport",
        rust: "pub fn drive(calls: &[(usize, [u64; 4])]) -> String {
            let mut clock = Lamport::default();
            super::each(calls, |which, x| {
                let stamp = if which % 2 == 0 { clock.tick() } else { clock.merge(x[0]) };
                stamp.to_string()
            })
        }",
        run: |program, calls| {
            let mut clock = program.make_default("Lamport").expect("it has a default");
            each(calls, |which, x| {
                let (name, mut args) =
                    if which % 2 == 0 { ("tick", vec![]) } else { ("merge", vec![number(x[0])]) };
                let stamp = program.call(&format!("Lamport::{name}"), Some(&mut clock), &mut args)?;
                Ok(stamp.to_string())
            })
        },
    },
    Driver {
        exercise: "vector",
        rust: "pub fn drive(calls: &[(usize, [u64; 4])]) -> String {
            let mut clock = Vector::new(1, 3);
            super::each(calls, |which, x| {
                let stamp = if which % 2 == 0 { clock.tick() } else { clock.merge(&x[..3]) };
                super::list(&stamp)
            })
        }",
        run: |program, calls| {
            let mut clock =
                program.call("Vector::new", None, &mut [number(1), number(3)]).expect("it is made");
            each(calls, |which, x| {
                let (name, mut args) =
                    if which % 2 == 0 { ("tick", vec![]) } else { ("merge", vec![Value::numbers(&x[..3])]) };
                let stamp = program.call(&format!("Vector::{name}"), Some(&mut clock), &mut args)?;
                Ok(stamp.to_string())
            })
        },
    },
    Driver {
        exercise: "causal",
        rust: "pub fn drive(calls: &[(usize, [u64; 4])]) -> String {
            let mut inbox = Inbox::new(0, 3);
            super::each(calls, |which, x| {
                inbox.delivered = x[1..].iter().map(|x| x % 4).collect();
                let seen: Vec<u64> = x[..3].iter().map(|x| x % 5).collect();
                let rule = match inbox.rule(which % 3, &seen) {
                    Rule::Deliver => 0,
                    Rule::Wait => 1,
                    Rule::Discard => 2,
                };
                rule.to_string()
            })
        }",
        run: |program, calls| {
            let mut inbox =
                program.call("Inbox::new", None, &mut [number(0), number(3)]).expect("it is made");
            let place = program.fields("Inbox").iter().position(|it| it == "delivered").expect("it is there");
            each(calls, |which, x| {
                let few = |list: &[u64], end: u64| {
                    Value::numbers(&list.iter().map(|x| x % end).collect::<Vec<_>>())
                };
                if let Value::List(fields) = &mut inbox {
                    fields[place] = few(&x[1..], 4);
                }
                let mut args = [number((which % 3) as u64), few(&x[..3], 5)];
                let rule = program.call("Inbox::rule", Some(&mut inbox), &mut args)?;
                Ok(rule.to_string())
            })
        },
    },
    Driver {
        exercise: "lease",
        rust: "pub fn drive(calls: &[(usize, [u64; 4])]) -> String {
            let mut storage = Storage::default();
            super::each(calls, |which, x| {
                let mut client = Client { asked: x[0], granted: x[1], lease: x[2], ..Default::default() };
                let is_right = if which % 2 == 0 { client.may_write(x[3]) } else { storage.accepts(x[0]) };
                is_right.to_string()
            })
        }",
        run: |program, calls| {
            let mut storage = program.make_default("Storage").expect("it has a default");
            each(calls, |which, x| {
                let mut client = program.make_default("Client").expect("it has a default");
                let fields = program.fields("Client");
                if let Value::List(parts) = &mut client {
                    for (name, value) in ["asked", "granted", "lease"].iter().zip(x) {
                        parts[fields.iter().position(|it| it == name).expect("it is there")] = number(*value);
                    }
                }
                let answer = if which % 2 == 0 {
                    program.call("Client::may_write", Some(&mut client), &mut [number(x[3])])
                } else {
                    program.call("Storage::accepts", Some(&mut storage), &mut [number(x[0])])
                };
                Ok(answer?.to_string())
            })
        },
    },
    Driver {
        exercise: "elector",
        rust: "pub fn drive(calls: &[(usize, [u64; 4])]) -> String {
            let mut elector = Elector::new(1, 4);
            super::each(calls, |which, x| {
                let mut net = Net::default();
                match which % 3 {
                    0 => elector.wake(&mut net),
                    1 => elector.message(x[1] as usize % 4, Message::Ask(x[0] % 9), &mut net),
                    _ => elector.message(x[1] as usize % 4, Message::Yes(x[0] % 9), &mut net),
                }
                let sent = net.sent.iter().map(|(to, message)| match message {
                    Message::Ask(term) => format!(\"[{to} 0 {term}]\"),
                    Message::Yes(term) => format!(\"[{to} 1 {term}]\"),
                });
                format!(\"[[{}] {}]\", sent.collect::<Vec<_>>().join(\" \"), super::list(&net.leads))
            })
        }",
        run: |program, calls| {
            let mut elector =
                program.call("Elector::new", None, &mut [number(1), number(4)]).expect("it is made");
            each(calls, |which, x| {
                let net = program.make_default("Net")?;
                let mut args = vec![net];
                let name = if which % 3 == 0 {
                    "wake"
                } else {
                    let message = Value::Variant((which % 3 - 1) as u16, vec![number(x[0] % 9)]);
                    args = vec![number(x[1] % 4), message, args.remove(0)];
                    "message"
                };
                program.call(&format!("Elector::{name}"), Some(&mut elector), &mut args)?;
                Ok(args.last().map(ToString::to_string).unwrap_or_default())
            })
        },
    },
    Driver {
        exercise: "replica",
        rust: "pub fn drive(calls: &[(usize, [u64; 4])]) -> String {
            let mut replica = Replica::default();
            super::each(calls, |which, x| {
                if which % 2 == 0 {
                    return (compare(&x[..2], &x[2..]) as u8).to_string();
                }
                replica.receive(Version { value: x[0], stamp: x[1..].to_vec() });
                replica.versions.iter().map(|it| it.value.to_string() + &super::list(&it.stamp)).collect()
            })
        }",
        run: |program, calls| {
            let mut replica = program.make_default("Replica").expect("it has a default");
            let [value, versions] = [("Version", "value"), ("Replica", "versions")].map(|(owner, field)| {
                program.fields(owner).iter().position(|it| it == field).expect("it is there")
            });
            each(calls, |which, x| {
                if which % 2 == 0 {
                    let mut args = [Value::numbers(&x[..2]), Value::numbers(&x[2..])];
                    return Ok(program.call("compare", None, &mut args)?.to_string());
                }
                let mut fields = vec![Value::numbers(&x[1..])];
                fields.insert(value, number(x[0]));
                program.call("Replica::receive", Some(&mut replica), &mut [Value::List(fields)])?;
                let held = replica.parts()[versions].parts().iter().map(Value::parts);
                Ok(held.flat_map(|it| [it[value].to_string(), it[1 - value].to_string()]).collect())
            })
        },
    },
];

fn number(value: u64) -> Value {
    Value::Int(value.into())
}

/// Performs `calls` up to the first panic and returns a transcript of the results.
fn each(calls: &[Call], mut call: impl FnMut(usize, &[u64; 4]) -> Result<String, Diagnostic>) -> String {
    let mut told = String::new();
    for (which, x) in calls {
        match call(*which, x) {
            Ok(answer) => _ = write!(told, "{answer};"),
            Err(fault) => return told + "!" + &fault.what,
        }
    }
    told
}

/// Source of the helper functions for the compiled program, including its equivalent of `each`.
const SHARED: &str = "
    fn list(list: &[u64]) -> String {
        format!(\"[{}]\", list.iter().map(u64::to_string).collect::<Vec<_>>().join(\" \"))
    }
    fn each(calls: &[(usize, [u64; 4])], mut call: impl FnMut(usize, &[u64; 4]) -> String) -> String {
        let mut told = String::new();
        for (which, x) in calls {
            let done = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| call(*which, x)));
            match done {
                Ok(answer) => told += &format!(\"{answer};\"),
                Err(panic) => {
                    let words = panic.downcast_ref::<String>().cloned();
                    let words = words.or_else(|| panic.downcast_ref::<&str>().map(|it| it.to_string()));
                    return told + \"!\" + &words.unwrap_or_default();
                }
            }
        }
        told
    }
";

/// Generates the random calls of one round. Arguments are mostly small, and occasionally near `u64::MAX`.
fn calls(seed: u64) -> Vec<Call> {
    let mut chance = Chance::new(seed);
    let largest = if seed.is_multiple_of(5) { 1_000 } else { 6 };
    let mut number = || match chance.below(60) {
        0 => u64::MAX - chance.below(3) as u64,
        _ => chance.below(largest) as u64,
    };
    (0..CALLS).map(|_| (number() as usize % 6, [number(), number(), number(), number()])).collect()
}

#[test]
#[ignore = "slow"]
fn interpreter_agrees_with_rustc_on_all_sample_solutions() {
    let rounds: Vec<Vec<Call>> = (0..ROUNDS as u64).map(calls).collect();
    let mut source = format!(
        "#![allow(warnings)]\n{SHARED}\nfn main() {{ std::panic::set_hook(Box::new(|_| {{}})); let rounds = {rounds:?};\n"
    );
    let mut modules = String::new();
    let mut expected = Vec::new();
    for exercise in ALL {
        let driver = DRIVERS.iter().find(|it| it.exercise == exercise.id).expect("each exercise has one");
        let mut texts = vec![("solution".to_owned(), exercise.solution.to_owned())];
        for file in ["right", "wrong"] {
            texts.extend(load_solutions(exercise, file).into_iter().map(|it| (it.title, it.text)));
        }
        for (title, text) in sample(texts) {
            let program = Program::read(&text)
                .unwrap_or_else(|fault| panic!("{}, {title}: {}", exercise.id, fault.show(&text)));
            let told: Vec<String> = rounds.iter().map(|calls| (driver.run)(&program, calls)).collect();
            // Skip infinite loops, which would hang the compiled program.
            if told.iter().any(|line| line.contains("!still running")) {
                continue;
            }
            let place = expected.len();
            let _ = writeln!(modules, "mod m{place} {{ {text}\n{} }}", driver.rust);
            let _ =
                writeln!(source, "for calls in &rounds {{ println!(\"{{}}\", m{place}::drive(calls)); }}");
            expected.push((format!("{}, {title}", exercise.id), told));
        }
    }
    let told = compile_and_run(&format!("{source}}}\n{modules}"));
    let mut lines = told.lines();
    let mut different = Vec::new();
    for (title, told) in expected {
        for (round, mine) in told.iter().enumerate() {
            let compiled = lines.next().expect("the compiled program has as many lines");
            if compiled != mine && different.len() < 20 {
                different
                    .push(format!("{title}, round {round}:\n  compiled    {compiled}\n  interpreted {mine}"));
            }
        }
    }
    assert!(different.is_empty(), "\n{}", different.join("\n"));
}

fn compile_and_run(source: &str) -> String {
    let folder = std::env::temp_dir().join(format!("lightcone-exercises-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a folder for the program");
    let (file, program) = (folder.join("all.rs"), folder.join("all"));
    std::fs::write(&file, source).expect("the program's text is written");
    let rustc = std::env::var("RUSTC").unwrap_or_else(|_| "rustc".to_owned());
    let made = Command::new(rustc)
        .args(["--edition", "2024", "-o"])
        .arg(&program)
        .arg(&file)
        .output()
        .expect("rustc runs");
    assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    let run = Command::new(&program).output().expect("the program runs");
    std::fs::remove_dir_all(&folder).expect("the folder is removed");
    String::from_utf8(run.stdout).expect("it prints text")
}
