//! Tests the output of `println!` and `dbg!`, and its size limits.

use lightcone_interpreter::{Program, Value};

fn printed(body: &str) -> Vec<String> {
    let text = format!("#[derive(Debug)] struct C {{ at: Vec<u64> }} fn f(a: u64) {{\n{body} }}");
    let program = Program::read(&text).unwrap_or_else(|fault| panic!("{}", fault.show(&text)));
    // Call three times, because the third call of a slow function is answered from the cache.
    let all = [(); 3].map(|()| {
        drop(program.call("f", None, &mut [Value::Int(7)]));
        program.take_printed()
    });
    assert!(all.iter().all(|lines| *lines == all[0]), "{all:?}");
    all[0].clone()
}

#[test]
fn print_macros_produce_the_same_output_as_in_compiled_rust() {
    let (a, list) = (7, vec![Some(1), None]);
    let lines = printed(
        r#"let list = vec![Some(1), None];
        print!("{a} {{"); eprint!("{}", a > 1); println!(" {list:?} {:?}", &list[1..]); println!();
        for _ in 0..2_000 {}
        eprintln!("{n} {0:?}", "é", n = list.len());"#,
    );
    let first = format!("{a} {{{} {list:?} {:?}", a > 1, &list[1..]);
    assert_eq!(lines, [first.as_str(), "", "2 \"é\""]);
}

#[test]
fn dbg_macro_prints_the_line_number_and_value_of_an_expression() {
    let lines = printed(
        "let mut c = dbg!(C { at: vec![a] }); dbg!(&mut c.at).push(dbg!(a.max(9) + 1));
        let (x, y): (u8, bool) = dbg!(255, c.at.is_empty(),); dbg!(); dbg!(&c);
        c.at.iter().for_each(|it| { dbg!(it); }); let z: u8 = dbg!(x) + 1; dbg!(y, z);",
    );
    assert_eq!(
        lines,
        [
            "[line 2] C { at: vec![a] } = C { at: [7] }",
            "[line 2] &mut c.at = [7]",
            "[line 2] a.max(9) + 1 = 10",
            "[line 3] 255 = 255",
            "[line 3] c.at.is_empty() = false",
            "[line 3]",
            "[line 3] &c = C { at: [7, 10] }",
            "[line 4] it = 7",
            "[line 4] it = 10",
            // This is the last line, because the addition then overflows.
            "[line 4] x = 255",
        ]
    );
}

#[test]
fn endless_output_is_truncated() {
    let lines = printed(r#"loop { println!("{a}"); }"#);
    assert_eq!((lines.len(), lines[11].as_str(), lines[12].as_str()), (13, "7", "…"));
    for body in [r#"loop { print!("{a}"); }"#, r#"let v = vec![a; 9_000]; loop { println!("{v:?}"); }"#] {
        let lines = printed(body);
        assert!(lines.concat().len() < 1_400 && lines.iter().all(|line| line.ends_with('…')), "{lines:?}");
    }
}
