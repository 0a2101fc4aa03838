//! Tests what a SCORM package keeps of a finished module, and the weighted grade that it reports.

use lightcone_app::hand_in::module;
use lightcone_app::hand_in::weights::Weights;
use lightcone_app::next::path;

use super::*;

/// The size of SCORM's `suspend_data`, less what the launch page reserves.
const ROOM: usize = 4096 - 14;

/// Returns a finished module as a package collects it, without the course's editions and the backup.
fn finished() -> HandIn {
    let (text, _backup) = include_str!("../cli/grade/class/student-A.hand-in.txt")
        .split_once("lightcone-backup")
        .expect("a backup");
    let mut work = HandIn::read(text).expect("a hand-in");
    work.course = None;
    work
}

/// Returns a comment of about `length` characters that cannot be compressed much.
fn noise(length: u64) -> String {
    let hex = |nth: u64| format!("{:x}", (nth + 1).pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15));
    "\n// ".to_owned() + &(0..length / 16).map(hex).collect::<String>()
}

#[test]
fn finished_module_with_a_comment_in_each_function_resumes_whole() {
    let mut comments = [
        "Every local event or send advances my own counter by exactly one, so later events get larger numbers.",
        "Jump ahead of whatever the sender had seen; otherwise a reply could look older than its question.",
        "Nobody has done anything yet, which is why all satellites begin with zeros everywhere (Größe = nodes).",
        "Only my own slot may grow here. The others are merely what I have heard through the grapevine.",
        "Take the element-wise maximum first, and afterwards count this receive as an event of its own.",
        "If each side is ahead somewhere, neither write knew about the other one, and we call them concurrent.",
        "Ignore stale or duplicated updates, throw away anything that the newcomer supersedes, keep siblings.",
    ]
    .into_iter();
    let mut work = finished();
    for program in &mut work.programs {
        let mut comment = |line: &str| match line.trim_start().starts_with("fn ") {
            true => format!("{line}        // {}\n", comments.next().expect("a comment")),
            false => line.to_owned(),
        };
        program.passed = program.passed.split_inclusive('\n').map(&mut comment).collect();
    }
    assert_eq!(comments.next(), None);
    // The learner has also begun to edit each program again.
    work.programs.iter_mut().for_each(|it| it.draft = it.passed.replace("self", "self "));
    let packed = work.clone().pack(ROOM).expect("it fits");
    assert!(packed.len() <= ROOM && !HandIn::is_partly_packed(&packed), "{}", packed.len());
    assert!(!work.lacks_solutions());
    assert_eq!(HandIn::unpack(&packed), Some(work));
}

/// The record was made with zlib, and fails to decode if the dictionary changes.
#[test]
fn stored_record_of_version_2_is_read_and_other_versions_are_refused() {
    let record = include_str!("scorm/student-A.suspend-data.txt");
    assert_eq!(HandIn::unpack(&format!("0a1b2c3d4e5f.{record}")), Some(finished()));
    for damaged in [&record.replace("v2~", "v3~"), &record[3..], &record[..2_000], "v2~"] {
        assert_eq!(HandIn::unpack(damaged), None);
    }
    let dictionary = include_bytes!("../../../src/app/logic/hand_in/format/scorm_packing/starters-v2.txt");
    assert_eq!(crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(dictionary), 0x7fd2_26ae);
}

#[test]
fn only_the_code_that_is_too_long_is_left_out_and_its_absence_is_noticed() {
    for is_draft in [false, true] {
        let mut work = finished();
        let vector = &mut work.programs[1];
        *(if is_draft { &mut vector.draft } else { &mut vector.passed }) =
            vector.passed.clone() + &noise(4_000);
        let packed = work.clone().pack(ROOM).expect("it fits");
        let mut resumed = HandIn::unpack(&packed).expect("a record");
        assert!(HandIn::is_partly_packed(&packed));
        assert_eq!(resumed.lacks_solutions(), !is_draft);
        assert_eq!(
            Vec::from_iter(resumed.programs.iter().map(|it| it.passed.is_empty())),
            [false, !is_draft, false]
        );
        resumed.complete_from(&work);
        assert!(!resumed.lacks_solutions() && resumed.programs == work.programs);
    }
}

#[test]
fn weighted_grade_counts_first_answers_out_of_all_questions() {
    let parts = path::module();
    let parsed = parts.iter().flat_map(path::PathPart::lessons).map(lesson);
    let lessons = Vec::from_iter(parsed.map(|it| Tasks::new(&it)));
    let items = Vec::from_iter(parts.into_iter().flat_map(|part| part.items));
    let grade = |work: &HandIn| {
        Weights::default()
            .grade(module::scorm_components(&items, &[], work, &lessons))
            .expect("a grade")
            .to_string()
    };
    // All tasks and exercises, and 46 of 53 first answers: 50 + 10 × 46 / 53 + 40.
    assert_eq!(grade(&finished()), "98.68");
    // One of 97 tasks, and one of 53 first answers.
    let one = HandIn::read(&file("lesson five-outcomes\n- fallacy+ answer 3 first 3\n- clock first shown"));
    let one = one.expect("a hand-in");
    assert_eq!(grade(&one), "0.70");

    let added = [lightcone_app::next::PathItem::Lesson("five-outcomes")];
    let of_added = module::scorm_components(&[], &added, &one, &lessons);
    assert_eq!((of_added.tasks.to_string().as_str(), of_added.first_answers.of), ("1 of 5", 0));
}
