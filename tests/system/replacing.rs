//! Checks that the page replaces a user's work only through `src/web/kit/replacing.rs`.

use crate::source::{File, code_of, files};

const LIST: &str = "src/web/kit/replacing.rs";

/// The keys of users' work, each with the start of the paths that may write it directly. Other code has to use
/// `SavedText` or `drafts`, which keep what they would overwrite.
const WRITERS: [(&str, &[&str]); 10] = [
    ("ALGORITHM", &[]),
    ("CODE", &["src/web/session/teach/hand_in"]),
    ("CODE_BEFORE", &[]),
    ("EXAM_ANSWERS", &["src/web/screens/practice/exam.rs"]),
    ("FIGURE", &[]),
    ("MADE_COURSE", &["src/web/shell/library/made.rs"]),
    ("OWN_LESSON", &["src/web/shell/library/dropped.rs"]),
    ("OWN_TASK", &["src/web/shell/library/made.rs"]),
    ("PROGRAM", &[]),
    ("ROOM_EXAM", &["src/web/session/teach/exam.rs"]),
];

fn bypasses(File { path, text }: &File) -> Vec<String> {
    let code = if path.ends_with(".rs") { code_of(text) } else { text.clone() };
    let mut found = Vec::new();
    if path != LIST && (code.contains("confirm_with_message(") || code.contains("confirm(this")) {
        found.push(format!("{path} asks without a `Replacement`"));
    }
    for written in code.split("et_setting(&").skip(1) {
        let key = written.split(['.', ',', ')']).next().unwrap_or_default();
        let is_allowed = |starts: &[&str]| starts.iter().any(|start| path.starts_with(start));
        if WRITERS.iter().any(|(name, starts)| *name == key && !is_allowed(starts)) {
            found.push(format!("{path} overwrites {key}"));
        }
    }
    found
}

#[test]
fn nothing_bypasses_the_list_of_replacements() {
    let is_of_page = |file: &&File| file.path.starts_with("src/web/") || file.path == "www/maker.js";
    let found = Vec::from_iter(files(&["rs", "js"]).into_iter().filter(is_of_page).flat_map(bypasses));
    assert_eq!(found, [""; 0]);
    let text = "forget_setting(&CODE.of(id)); set_setting(&THEME, a); window().confirm_with_message(b);";
    assert_eq!(
        bypasses(&File { path: "src/web/a.rs".to_owned(), text: text.to_owned() }),
        ["src/web/a.rs asks without a `Replacement`", "src/web/a.rs overwrites CODE"]
    );
}
