//! Checks the printed form of every lesson. The worksheet must be complete but contain no answers, and the
//! answer key must contain all of them.

use lightcone_app::Told;
use lightcone_app::paper::{self, Print, PrintedStep, Task};

use super::walk::{At, Walked};

pub fn answers_are_in_the_answer_key_and_not_on_the_worksheet(at: At<'_>) {
    let At { lesson, index, step, .. } = at;
    let ([sheet, key], steps) = (lesson.printed(index), lesson.parsed.steps.len());
    assert!(paper::step(&lesson.parsed, steps, Print::Key).is_none());
    assert_eq!(sheet.told, Told::default());
    assert!(sheet.choices.iter().all(|it| !it.is_marked && it.reply.is_empty()));
    assert!(!sheet.text.contains("<dl"));
    assert_eq!(sheet.choices.len(), step.text.choices.len() + at.offers().len());
    for (line, offer) in sheet.choices.iter().zip(at.offers()) {
        let code =
            line.text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&");
        assert_eq!((code, line.text.matches('<').count()), (format!("<code>{}</code>", offer.code), 2));
    }

    // Collapsible sections must be printed expanded.
    assert_eq!(key.text.contains("<details open"), step.text.body.contains("<details"));
    assert_eq!(key.task, None);
    // Printing omits only the sentences about gestures.
    let (given, kept) = (words(&step.text.body), words(&key.text));
    let has_gesture = ["Tap ", "Drag ", "Press "].iter().any(|it| step.text.body.contains(it));
    // A practice problem appends its instruction, and a puzzle appends its rules.
    let is_problem = step.task.problem().is_some() || step.task.puzzle().is_some();
    assert!(has_gesture || given == kept || is_problem && kept.starts_with(&given));
    assert_eq!([gestures(sheet), gestures(key)].concat(), [""; 0]);
    // Only the blank lines for writing a summary share a page with the previous step.
    let is_blank = sheet.text.is_empty() && sheet.picture.is_empty() && sheet.heading == "Summary";
    assert_eq!(sheet.starts_page, index > 0 && !is_blank);
    let marks: Vec<_> = key.choices.iter().map(|it| (it.is_marked, it.reply.is_empty())).collect();
    let lines = at.offers().iter().map(|it| (it.is_right, true));
    let wanted: Vec<_> =
        step.text.choices.iter().map(|it| (it.is_right, it.reply.is_empty())).chain(lines).collect();
    assert_eq!(marks, step.text.in_display_order(wanted));
    if step.run.is_none() {
        return;
    }
    assert_eq!(key.told.result.is_empty(), step.text.result.is_empty());
    assert_eq!(key.told.answer.is_empty(), step.text.answer.is_empty());
    assert!(sheet.picture.starts_with("<svg") && key.picture.starts_with("<svg"));
    assert_eq!(sheet.task == Some(Task::Goal), step.task.solution().is_some());
    if step.task.solution().is_some() {
        assert!(!key.changes.is_empty() && key.picture != sheet.picture);
        assert!(!sheet.instruction.is_empty());
        let verbs = ["Lose the ", "Delay the ", "Set ", "For ", "At ", "Change the program", "Turn off the "];
        assert!(key.changes.iter().all(|it| verbs.iter().any(|verb| it.starts_with(verb))));
    }
}

/// Returns the words in the text content of HTML or SVG, in lower case.
fn words(html: &str) -> Vec<String> {
    let texts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    texts.flat_map(|text| text.split(|it: char| !it.is_alphabetic())).map(str::to_lowercase).collect()
}

/// Returns the texts of a printed step that mention a gesture or control which needs a screen, such as "tap"
/// or "slider".
fn gestures(step: &PrintedStep) -> Vec<String> {
    const GESTURES: &str =
        "tap taps tapping drag dragging press pressing click clicking hover scroll button slider menu editor";
    let choices = step.choices.iter().flat_map(|it| [&it.text, &it.reply]);
    let texts = [&step.heading, &step.text, &step.caption, &step.told.result, &step.told.answer];
    let has_one = |text: &&String| words(text).iter().any(|word| GESTURES.split(' ').any(|it| it == word));
    texts.into_iter().chain(choices).chain(&step.changes).filter(has_one).cloned().collect()
}

pub fn worksheets_print_every_program_line(lesson: &Walked) {
    let file = std::fs::read_to_string(crate::course::lesson_path(lesson.topic.id)).expect("a lesson");
    // A puzzle's worksheet prints the rules instead of the program.
    let steps = file.split("\n## ").filter(|step| !step.contains("```puzzle\n"));
    let blocks =
        steps.flat_map(|it| it.split("```program\n").skip(1)).filter_map(|it| it.split("```").next());
    let wanted: Vec<&str> = blocks.flat_map(str::lines).collect();
    if wanted.is_empty() {
        return;
    }
    // Each step's whole program must be printed on or before that step, without revealing a later solution. A program
    // that the screen hides must not be on the worksheet.
    let (parsed, mut seen, mut hidden) = (&lesson.parsed, Vec::new(), Vec::new());
    for (index, (step, id)) in parsed.steps.iter().zip(parsed.ids.all()).enumerate() {
        let [sheet, _] = lesson.printed(index);
        let text = step.run.as_ref().and_then(|it| it.spec.program()).unwrap_or_default();
        let picture = step.run.as_ref().map(|it| it.picture.clone()).unwrap_or_default();
        let only_drives_picture = picture.absent.iter().any(|part| part == "program")
            || picture.instrument.as_ref().is_some_and(|it| it.option("seats").is_some());
        if only_drives_picture && picture.first_line.is_none() && step.task.mend().is_none() {
            assert!(sheet.program.is_empty() && sheet.excerpt.is_empty(), "{id}");
            hidden.extend(text.lines());
            continue;
        }
        for line in sheet.program.iter().chain(&sheet.excerpt) {
            assert_eq!(text.lines().nth(line.number - 1), Some(line.text.as_str()), "{id}");
            seen.push(line.text.as_str());
        }
        assert_eq!(text.lines().find(|line| !seen.contains(line)), None, "{id}");
    }
    assert_eq!(wanted.iter().find(|line| !seen.contains(line) && !hidden.contains(line)), None);
}
