//! Tests the backup of ungraded work in a hand-in: what it includes, how it merges, and how damaged or
//! oversized backups are handled.

use std::collections::BTreeMap;

use lightcone_app::hand_in::MAX_BYTES;
use lightcone_app::hand_in::backup::{Backup, Store};
use lightcone_app::play::{Dares, Playground};
use lightcone_app::storage_keys::Key;

use super::*;

const NOW: u64 = 9_000;
const ANSWERED: &str = "lesson thruster\n- >silence+ answer 3";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Browser {
    items: BTreeMap<String, String>,
    attempt: &'static str,
}

impl Store for Browser {
    fn names(&self, prefix: &str) -> Vec<String> {
        self.items.keys().filter_map(|key| Some(key.strip_prefix(prefix)?.to_owned())).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.items.get(key).cloned()
    }

    fn set(&mut self, key: &str, value: &str) {
        self.items.insert(key.to_owned(), value.to_owned());
    }

    fn attempt(&self) -> String {
        self.attempt.to_owned()
    }
}

fn browser(items: &[(&str, &str)]) -> Browser {
    Browser { items: items.iter().map(|&(key, value)| (key.into(), value.into())).collect(), attempt: "" }
}

fn hand_in(browser: &Browser) -> HandIn {
    let mut work = HandIn::read(&file(ANSWERED)).expect("a hand-in");
    work.backup = Backup::collect(browser);
    work
}

fn saved(browser: &Browser) -> String {
    let mut work = hand_in(browser);
    assert_eq!(work.fit_backup(), 0);
    work.write()
}

/// Restores the backup in `text` into the storage `own` and returns the result. Asserts that restoring twice
/// changes nothing more.
fn restored(mut own: Browser, text: &str) -> Browser {
    let backup = HandIn::read(text).expect("a hand-in").backup;
    backup.restore(&mut own, NOW);
    let once = own.clone();
    backup.restore(&mut own, NOW);
    assert_eq!(own, once);
    own
}

const WORK: [(&str, &str); 16] = [
    ("puzzle-oven", "2"),
    ("puzzle-oven/moves", "d0.1.1-d0.1.0"),
    ("puzzle-oven/cured", "1"),
    ("puzzle-oven/patch", "1"),
    ("program-150", "150\nstep/commit\nfn cure() {}"),
    ("dares", "pay-for-nothing day:-4"),
    ("practised-lamport", "7/small"),
    ("tried-lamport", "+7/small -8/small"),
    ("unfinished-lamport/8/small", "9,_,_"),
    ("unfinished-übung-1/oven", "d0.1.1"),
    ("exam", "7/lamport,cut"),
    ("exam-7/lamport,cut", "open 1,_ ?"),
    ("figure-100", "100\ndraw\nlanes P, Q\n\n  P [a] -> Q\nend\n| item name\nbackup-end\n"),
    ("program-200", "200\nsandbox\nlightcone-hand-in 1"),
    ("program-300", "300\nchain/confirm\nfn f() {}"),
    ("write-lamport-before", "// mine"),
];

#[test]
fn backup_restores_only_student_work() {
    let left_out = [("theme", "dark"), ("own-lesson-a", "# A"), ("made-course", "a"), ("session-1", "1")];
    let text = saved(&browser(&[&WORK[..], &left_out].concat()));
    assert_eq!(restored(Browser::default(), &text), browser(&WORK));
    let as_mail = text.replace('\n', " \r\n") + "-- \nAda\n| Dept. of CS |";
    assert_eq!(restored(Browser::default(), &as_mail), browser(&WORK));
}

#[test]
fn restore_resumes_the_last_lesson_unless_the_browser_has_its_own() {
    let last = |id| browser(&[("last-lesson", id)]);
    let text = saved(&last("thruster"));
    assert_eq!(restored(Browser::default(), &text), last("thruster"));
    assert_eq!(restored(last(""), &text), last("thruster"));
    assert_eq!(restored(last("ghost"), &text), last("ghost"));
}

#[test]
fn refusals_suit_a_backup_of_any_version() {
    let text = saved(&browser(&WORK));
    let unknown = "the file is not a hand-in or a backup, because it does not start with “lightcone-hand-in”";
    for other in ["", "Dear Ada"] {
        assert!(HandIn::read(other).unwrap_err().starts_with(unknown));
    }
    for damaged in [&text[..text.find("\nend").unwrap()], &text.replacen("lesson", "?", 1)] {
        assert!(HandIn::read(damaged).unwrap_err().ends_with("; save the file again"));
    }
}

/// Checks that older graders accept a hand-in file that includes a backup. They reject newer format versions,
/// so the backup goes after the `end` line. There, they ignore everything except a second `end` or another
/// hand-in header.
#[test]
fn file_with_a_backup_stays_readable_by_older_graders() {
    let text = saved(&browser(&WORK));
    let rest = text.strip_prefix(&file(ANSWERED)).expect("the same lines up to `end`");
    assert!(rest.lines().map(str::trim).all(|line| line != "end" && !line.starts_with("lightcone-hand-in")));
    assert_eq!(saved(&Browser::default()), file(ANSWERED));
}

#[test]
fn restoring_a_backup_merges_with_the_data_already_in_storage() {
    const EXAM: &str = "exam-7/lamport,cut,vector";
    for (key, own, theirs, merged) in [
        ("dares", "pay-twice day:12", "day:20 pay-twice end-storm", "pay-twice day:12 day:20 end-storm"),
        ("rescues", "latency", "secure latency", "latency secure"),
        ("practised-cut", "7/small 1/large", "2/small 7/small", "7/small 1/large 2/small"),
        ("tried-cut", "-7/small +1/large", "+7/small -1/large -2/small", "-7/small +1/large -2/small"),
        ("unfinished-cut/7", "1", "0", "1"),
        ("write-lamport-before", "", "// theirs", "// theirs"),
        ("exam", "7", "8", "7"),
        (EXAM, "open 1 ? ?", "open 2 3 ?", "open 1 3 ?"),
        (EXAM, "marked 1 ? ?", "marked 2 3 4", "marked 1 ? ?"),
        (EXAM, "open 1 ? ?", "marked 1 3 ?", "marked 1 3 ?"),
        (EXAM, "open 1 ? 5", "marked 1 3 ?", "open 1 3 5"),
    ] {
        let both = restored(browser(&[(key, own)]), &saved(&browser(&[(key, theirs)])));
        assert_eq!(both, browser(&[(key, merged)]), "{own} and {theirs}");
    }
}

#[test]
fn restoring_a_backup_keeps_the_better_of_two_puzzle_scores() {
    let with = |win, moves| browser(&[("puzzle-a", win), ("puzzle-a/moves", moves), ("puzzle-a/cured", "1")]);
    for (own, theirs, is_replaced) in [
        ("10", "9", true),
        ("9", "10", false),
        ("3", "3", false),
        ("2+hint", "5", true),
        ("5", "2+hint", false),
        ("5", "few", false),
    ] {
        let text = saved(&browser(&[("puzzle-a", theirs), ("puzzle-a/moves", "t1")]));
        let wanted = if is_replaced { with(theirs, "t1") } else { with(own, "t0") };
        assert_eq!(restored(with(own, "t0"), &text), wanted, "{own} and {theirs}");
    }
}

#[test]
fn restored_figures_and_programs_do_not_overwrite_existing_ones() {
    let own =
        [("figure-1", "5\ndraw\nP [own]"), ("figure-2", "2\ndraw\nP [both]  \n"), ("figure", "P [old]")];
    let theirs = [
        ("figure-1", "7\ndraw\nP [changed there]"),
        ("figure-3", "3\ndraw\nP [both]"),
        ("figure-4", "4\ndraw\nP [old]"),
        ("figure", "P [older]"),
        ("program-1", "99999\nsandbox\nP [both]"),
    ];
    let added = [
        ("figure-0", "0\ndraw\nP [older]"),
        ("figure-1-1", "7\ndraw\nP [changed there]"),
        ("program-1", "9000\nsandbox\nP [both]"),
    ];
    assert_eq!(restored(browser(&own), &saved(&browser(&theirs))), browser(&[own, added].concat()));
}

#[test]
fn lesson_program_is_restored_into_the_current_scorm_attempt() {
    let of = |attempt: &'static str| {
        let fix = format!("1\n{attempt}chain/confirm\nfn f() {{}}");
        Browser { attempt, ..browser(&[("program-1", &fix), ("program-2", "2\nsandbox\nfn g() {}")]) }
    };
    for attempt in ["", "0b/"] {
        assert_eq!(restored(Browser { attempt, ..Browser::default() }, &saved(&of("0a/"))), of(attempt));
    }
}

#[test]
fn restore_ignores_disallowed_storage_keys() {
    for key in ["own-lesson-a", "theme", "name", "write-lamport", "figure", "lms/ada/dares", "puzzle-<b>", ""]
    {
        let text = file("") + &format!("lightcone-backup 1\nitem {key}\n| a\nitem dares\n| b\nbackup-end");
        assert!(HandIn::read(&text).expect("a hand-in").backup.is_partial, "{key}");
        assert_eq!(restored(Browser::default(), &text), browser(&[("dares", "b")]), "{key}");
    }
}

#[test]
fn damaged_backup_still_restores_the_intact_items() {
    let text = saved(&browser(&WORK));
    let start = text.find("item ").expect("an item");
    let cuts = (start..text.trim_end().len()).filter_map(|length| text.get(..length));
    for damaged in cuts.chain([text.replace("backup 1", "backup 2").as_str()]) {
        let work = HandIn::read(damaged).expect("a hand-in");
        assert!(work.backup.is_partial && work.progress.has_point("thruster", "silence"), "{damaged}");
        let found = restored(Browser::default(), damaged).items;
        assert!(found.iter().all(|(key, value)| WORK.contains(&(key, value))), "{damaged}");
    }
    let (wrapped, mut others) = (text.replace("[a] -> Q", "[a]\n-> Q"), browser(&WORK));
    others.items.remove("figure-100");
    assert!(HandIn::read(&wrapped).expect("a hand-in").backup.is_partial);
    assert_eq!(restored(Browser::default(), &wrapped), others);
}

#[test]
fn oldest_programs_are_dropped_to_fit_the_size_limit() {
    let mut own = browser(&WORK);
    for (at, parts) in [(1_000, 2), (2_000, 2), (3_000, 2), (4_000, 6)] {
        let text = at.to_string().repeat(parts * MAX_BYTES / 20);
        own.set(&format!("program-{at}"), &format!("{at}\nsandbox\n{text}"));
    }
    let mut work = hand_in(&own);
    assert_eq!(work.fit_backup(), 2);
    let text = work.write();
    assert!(text.len() <= MAX_BYTES);
    assert_eq!(graded(text.clone(), &[released("thruster")]).points(), 1);
    own.items.retain(|key, _| key != "program-1000" && key != "program-4000");
    assert!(restored(Browser::default(), &text) == own);
}

#[test]
fn backup_is_excluded_from_scorm_suspend_data() {
    let golden = std::fs::read_to_string("tests/golden/whole-course.hand-in.txt").expect("a golden file");
    let plain = HandIn::read(&golden).expect("a hand-in");
    let mut work = plain.clone();
    work.backup = Backup::collect(&browser(&WORK));
    assert_eq!(work.pack(4_096 - 13).expect("it fits"), plain.pack(4_096 - 13).expect("it fits"));
}

/// Returns the part of `browser` that a hand-in holds.
fn results(browser: &Browser) -> Backup {
    Backup::of_results(&|key| browser.get(&key.name()))
}

#[test]
fn hand_in_has_results_but_no_diagrams_programs_or_exams() {
    let mut work = hand_in(&Browser::default());
    work.backup = results(&browser(&[&WORK[..], &[("rescues", "")]].concat()));
    assert!(!HandIn::read(&work.write()).expect("a hand-in").backup.is_partial);
    let found = restored(Browser::default(), &work.write()).items;
    assert_eq!(Vec::from_iter(found.keys()), ["practised-lamport", "puzzle-oven", "puzzle-oven/moves"]);
}

#[test]
fn hand_in_keeps_each_result_that_a_released_backup_gave() {
    use lightcone_app::hand_in::module::{TaskState, tasks};
    use lightcone_app::next::path;

    let states = |work: &HandIn| {
        let items = path::parts().into_iter().flat_map(|part| part.items);
        Vec::from_iter(items.flat_map(|item| tasks(item, work, &[], false)).map(|task| task.state))
    };
    for release in ["2acc4a78", "60d23731", "e12f675f"] {
        let text = std::fs::read_to_string(format!("tests/released/data/{release}/page.hand-in.txt"));
        let (text, mut work) = (text.expect("a fixture"), HandIn::default());
        work.backup = HandIn::read(&text).expect("a hand-in").backup;
        let before = states(&work);
        work.backup = results(&restored(Browser::default(), &text));
        assert!(before.iter().any(|state| *state != TaskState::Open), "{release}");
        assert_eq!(states(&work), before, "{release}");
    }
}

#[test]
fn restoring_never_mixes_the_names_and_numbers_of_two_people() {
    use lightcone_app::hand_in::identity::Identity;

    let identity = |(name, number): (&str, &str)| Identity { name: name.into(), number: number.into() };
    for (own, file, wanted) in [
        (("", " "), ("Yue Li", "007"), ("Yue Li", "007")),
        (("li, yue", ""), ("Yue Li", "007"), ("li, yue", "007")),
        (("", "００７"), ("Yue Li", "007"), ("Yue Li", "００７")),
        (("Other Person", ""), ("Yue Li", "007"), ("Other Person", "")),
        (("Yu Li", ""), ("Yue Li", "007"), ("Yu Li", "")),
        (("Yu Li", ""), ("", "007"), ("Yu Li", "")),
        (("", "8"), ("Yue Li", "007"), ("", "8")),
        (("", "8"), ("Yue Li", ""), ("", "8")),
        (("Yue Li", "8"), ("Yue Li", "007"), ("Yue Li", "8")),
    ] {
        assert_eq!(identity(own).completed_from(&identity(file)), identity(wanted), "{own:?} {file:?}");
    }
}

#[test]
fn restored_challenge_progress_is_merged_with_the_current_progress() {
    let mut playground = Playground::new(Dares::restore("day:12"), false);
    playground.merge_dares("pay-for-nothing day:12 day:20");
    assert_eq!(playground.dares().store(), "day:12 pay-for-nothing day:20");
    assert_eq!(playground.dares().card(playground.ledger()).number, 2);
}

#[test]
fn every_storage_key_from_past_releases_is_backed_up_or_explicitly_excluded() {
    for release in &lightcone_app::hand_in::editions::RELEASES[1..] {
        let text = std::fs::read_to_string(format!("tests/released/data/{release}/local-storage.txt"));
        let items: BTreeMap<String, String> = serde_json::from_str(&text.expect("a fixture")).expect("JSON");
        for key in items.keys() {
            assert!(Key::parse(key.trim_start_matches("lightcone-")).is_some(), "{release}: {key}");
        }
    }
}

#[test]
fn an_older_tab_does_not_erase_completed_steps() {
    let merged = Progress::keep_completed("a+ >b c d | e+", "a! b+ c! >d | e+");
    assert_eq!(merged, "a+ >b+ c! d | e+");
}

#[test]
fn versions_from_other_tabs_are_backed_up_only_for_the_learners_work() {
    let code = ("version-write-lamport/17", "fn main() {}");
    let own = browser(&[code, ("teacher-version-made-course/17", "ghost")]);
    assert_eq!(restored(Browser::default(), &saved(&own)), browser(&[code]));
}

#[test]
fn starter_code_neither_blocks_nor_replaces_restored_code() {
    use lightcone_app::hand_in::Program;
    use lightcone_app::hand_in::backup::RestoredCode::{Conflict, Taken, Unchanged};

    const STARTER: &str = "fn tick() {\n    todo!()\n}\n";
    let program = |(draft, passed): (&str, &str)| {
        let mut program = Program::default();
        (program.draft, program.passed) = (draft.to_owned(), passed.to_owned());
        program
    };
    // Each pair is the draft and the passing version.
    for (own, file, wanted) in [
        (("", ""), ("", "right"), Taken("right")),
        ((STARTER, ""), ("", "right"), Taken("right")),
        (("fn tick() { todo!() }", ""), ("begun", ""), Taken("begun")),
        ((" \n", ""), ("better", "right"), Taken("better")),
        (("", ""), (STARTER, "right"), Taken("right")),
        (("mine", ""), (STARTER, ""), Unchanged),
        (("", "right"), ("", "right\n"), Unchanged),
        (("mine", ""), (STARTER, "right"), Conflict("right")),
        (("", "mine"), ("", "right"), Conflict("right")),
    ] {
        assert_eq!(program(file).restored_over(&program(own), STARTER), wanted, "{file:?} over {own:?}");
    }
}
