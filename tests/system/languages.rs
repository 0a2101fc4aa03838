//! Tests of translation. Pseudo-localisation finds untranslated English in scenes and diagrams, and
//! simulation results must not depend on the language.

use std::collections::BTreeSet;

use lightcone_app::{CompareTarget, Comparing, LessonMsg, Model, Msg, export, figure, screen};
use lightcone_course::lesson::syllabus;
use lightcone_course::protocols::{self, rules};
use lightcone_course::scenes;
use lightcone_diagram::{Theme, svg};
use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Engine, Widget};
use lightcone_words::{
    entries, in_english, install_translation, loaded, numbers_as_placeholders, translate, translate_formatted,
};

use crate::cards::variants;
use crate::source::files;

/// Words that are never translated: unit symbols and the ID of the attacker node.
const SYMBOLS: &[&str] = &["ms", "ns", "kB", "kbit", "MB", "GB", "ppm", "lbf", "kg", "attacker"];

/// IDs of the scenes whose lessons draw a history of operations. In these scenes, the operation names `read`
/// and `write` are identifiers, so they are not translated.
const WITH_HISTORY: [&str; 5] = ["deposed", "promises", "raft", "two-questions", "vendor"];

/// Maximum number of simulation turns to inspect in each variant of a scene.
const TURNS: usize = 400;

/// Assembles the English string catalogue from the source files, including every entry of the catalogue that
/// the build produces.
pub fn catalogue() -> String {
    let mut all = String::new();
    for file in files(&["txt"]) {
        let prefix = if file.path == "src/engine/labels.txt" { "label." } else { "" };
        let is_package = file.path.starts_with("src/") && file.path.ends_with("words.txt");
        if is_package || !prefix.is_empty() || file.path.starts_with("www/words/") {
            all.extend(entries(&file.text).map(|(name, text)| format!("{prefix}{name}: {text}\n")));
        }
    }
    all.extend(protocols::texts::all().iter().map(|(name, text)| format!("{name}: {text}\n")));
    all
}

/// Pseudo-translates a string catalogue by replacing each Latin letter outside placeholders with a Cyrillic
/// one.
pub fn pseudo(catalogue: &str) -> String {
    let text = |english: &str| {
        let mut is_placeholder = false;
        let letter = |letter: char| {
            is_placeholder = letter == '{' || (is_placeholder && letter != '}');
            let shifted = char::from_u32(u32::from(letter) + 0x3cf).expect("a character");
            if letter.is_ascii_alphabetic() && !is_placeholder { shifted } else { letter }
        };
        english.chars().map(letter).collect::<String>()
    };
    entries(catalogue).fold(String::new(), |all, (name, english)| all + name + ": " + &text(english) + "\n")
}

/// Runs `test` with a translation installed. Uses a new thread, because the installed translation is
/// thread-local.
fn with_translation<T: Send>(english: &str, translated: &str, test: impl FnOnce() -> T + Send) -> T {
    std::thread::scope(|scope| {
        let thread = scope.spawn(|| {
            install_translation(english, translated);
            test()
        });
        thread.join().expect("the test passes")
    })
}

fn in_pseudo<T: Send>(test: impl FnOnce() -> T + Send) -> T {
    let english = catalogue();
    with_translation(&english, &pseudo(&english), test)
}

/// Returns the words in `text` that consist of at least two Latin letters and are not in `SYMBOLS`.
fn english_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_ascii_alphabetic()).filter(|word| word.len() > 1 && !SYMBOLS.contains(word))
}

#[test]
fn missing_or_invalid_translations_fall_back_to_english() {
    let english = "a: One\nb: Two\nc: {n} of {all}\nd: {n} left\ne: Five\nf: part {1} of {2}";
    let german =
        "\u{feff}a: Eins\r\nc: {all}, davon {n}\r\nd: {nr} übrig\r\ne:  \r\nf: von {2} Teil {1}\r\nz: Zett";
    with_translation(english, german, || {
        let shown = ["One", "Two", "{n} of {all}", "{n} left", "Five"].map(translate);
        assert_eq!(shown, ["Eins", "Two", "{all}, davon {n}", "{n} left", "Five"]);
        assert_eq!((loaded("a"), loaded("z")), (Some("Eins"), None));
        assert_eq!(translate_formatted("part 2 of 13"), "von 13 Teil 2");
        assert_eq!([in_english(|| translate("One")), translate("One")], ["One", "Eins"]);
    });
}

#[test]
fn translations_cannot_inject_html_tags() {
    with_translation("a: One", "a: 1 < 2 <img src=x> </b>", || {
        assert_eq!(translate("One"), "1 < 2 ＜img src=x> ＜/b>");
    });
}

#[test]
fn keys_with_identical_english_text_keep_separate_translations() {
    let english = "other: Nothing is selected.\nsaid.nothing-is-selected: Nothing is selected.";
    with_translation(english, "other: Anderes\nsaid.nothing-is-selected: Nichts gewählt.", || {
        assert_eq!(screen::selected(&Model::new(scenes::OPENING)), "Nichts gewählt.");
    });
}

#[test]
fn rules_are_translated_except_for_their_pseudocode() {
    let texts = protocols::texts::all();
    in_pseudo(|| {
        for heading in protocols::headings() {
            for role in &rules::of(heading.id).expect(heading.id).roles {
                let lines = role.handlers.iter().flat_map(|handler| &handler.lines);
                let lines = lines.flat_map(|line| std::iter::once(line).chain(&line.variants));
                let of_lines = lines.clone().flat_map(|line| [line.sentence, line.choice]);
                let titles = role.handlers.iter().map(|handler| handler.title);
                for text in of_lines.chain(titles).flatten().chain([role.title]) {
                    assert_ne!(translate(text), text, "{}", heading.id);
                }
                for line in lines.filter(|line| line.id.is_some()) {
                    assert!(texts.iter().all(|(_, text)| *text != line.text), "{}", line.text);
                }
            }
        }
    });
}

/// Collects the strings on the nodes' state panels. Displayed names and values are added to `texts`, and row
/// labels, which are not yet translated, to `labels`.
fn card_texts(engine: &Engine, texts: &mut BTreeSet<String>, labels: &mut BTreeSet<String>) {
    for card in engine.cards(engine.now()) {
        texts.insert(card.name);
        texts.extend(card.job.map(str::to_owned));
        for row in card.rows {
            labels.insert(row.label.to_string());
            match row.widget {
                Widget::Value(item) => texts.extend([item.text]),
                Widget::Keys(slots) => texts.extend(slots.into_iter().flatten().map(|item| item.text)),
                Widget::Queue(items) => texts.extend(items.into_iter().map(|item| item.text)),
                Widget::Log(log) => texts.extend(log.into_iter().map(|entry| entry.command)),
                _ => {}
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn all_strings_displayed_by_scenes_are_in_the_catalogue() {
    let lacking = in_pseudo(|| {
        let (mut formatted, mut exact, mut of_rows) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        // Strings in a learner's program are displayed untranslated.
        for spec in scenes::ALL.iter().flat_map(|scene| variants(scene)).filter(|it| it.program().is_none()) {
            let mut engine = spec.start();
            for turn in 0..TURNS {
                if turn < 40 || turn % 20 == 0 {
                    card_texts(&engine, &mut formatted, &mut of_rows);
                }
                if engine.step().is_err() {
                    break;
                }
            }
            let trace = engine.trace();
            let chips =
                trace.message_ids().filter_map(|message| engine.chip(message, trace.payload(message)));
            formatted.extend(chips.map(|item| item.text));
            exact.extend(engine.cards(engine.now()).into_iter().map(|card| card.name));
            let labels = trace.events().map(|event| trace.label_word(event));
            let words = labels.chain(trace.notes().map(|note| note.words));
            exact.extend(words.map(|word| trace.spoken(word).to_owned()));
        }
        formatted
            .extend(of_rows.iter().map(|it| translate_formatted(lightcone_engine::label(it)).into_owned()));
        assert!(formatted.len() > 300 && exact.len() > 200, "the scenes have few texts");
        let patterns: Vec<_> = formatted.difference(&exact).map(|it| numbers_as_placeholders(it).0).collect();
        exact.extend(patterns);
        exact.retain(|text| english_words(&text.replace("{nth}", "")).next().is_some());
        exact
    });
    let line = |text: &String| format!("stage.{}: {text}\n", text.replace(':', ";"));
    assert!(
        lacking.is_empty(),
        "www/words/stage.txt lacks:\n{}",
        lacking.iter().map(line).collect::<String>()
    );
}

fn watch(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::millis(500), turns_most: 10_000 });
    }
}

/// Returns the text content and the `aria-label` values of an SVG document.
fn svg_texts(svg: &str) -> impl Iterator<Item = &str> {
    let spoken = svg.split("aria-label=\"").skip(1).filter_map(|rest| Some(rest.split_once('"')?.0));
    let tags = svg.split('<').filter(|tag| !tag.starts_with("style"));
    tags.filter_map(|tag| Some(tag.split_once('>')?.1)).chain(spoken)
}

/// Extracts the user-visible text from a lesson file's line with the key `twin`, `outcome` or `harm`. Keys,
/// settings and `{placeholders}` are left out.
fn shown_parts(line: &str) -> Vec<&str> {
    let mut parts = line.split_once(": ").map_or("", |(_, value)| value).split(';');
    let title = parts.next().and_then(|first| first.split(" = ").next());
    let remarks = parts
        .filter_map(|part| part.split_once('='))
        .filter(|(key, _)| ["good", "bad", "too few"].contains(&key.trim()));
    let texts = title.into_iter().chain(remarks.map(|(_, text)| text));
    texts.flat_map(|text| text.split(['{', '}']).step_by(2)).collect()
}

#[test]
#[ignore = "slow"]
fn lesson_diagrams_contain_no_untranslated_text() {
    let escaped = in_pseudo(|| {
        let (mut escaped, mut seen) = (BTreeSet::new(), 0);
        for topic in syllabus::topics() {
            let parsed = crate::players::learner::read_lesson(topic.id);
            let (scene, lesson) = (parsed.scene, &parsed);
            // The lesson file is not translated in this test, so its own strings may be English.
            let looks = lesson.steps.iter().filter_map(|step| Some(&step.run.as_ref()?.picture));
            let own: Vec<String> = looks.flat_map(|look| &look.rings).map(|ring| ring.1.clone()).collect();
            let options = parsed
                .steps
                .iter()
                .flat_map(|step| &step.run)
                .flat_map(|it| &it.picture.instrument)
                .flat_map(|spec| &spec.options);
            let named = options.filter(|(name, _)| {
                ["names", "carried", "keys", "values", "title", "titles", "note", "spread"]
                    .contains(&name.as_str())
            });
            let named: Vec<String> =
                named.flat_map(|(_, text)| english_words(text)).map(str::to_owned).collect();
            let file = std::fs::read_to_string(crate::course::lesson_path(topic.id)).expect("a lesson");
            // Titles and outcomes are wrapped when drawn, so match them word by word.
            let of_aids = file
                .lines()
                .filter(|line| ["twin", "outcome", "harm"].iter().any(|key| line.starts_with(key)));
            let of_aids: BTreeSet<&str> = of_aids.flat_map(shown_parts).flat_map(english_words).collect();
            let (steps, mut model) = (lesson.steps.len(), crate::course::opening(&parsed));
            model.dispatch(Msg::Guide(LessonMsg::Show(true)));
            model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
            model.begin_lesson(parsed, None);
            for step in 0..steps {
                for message in [LessonMsg::Step(step), LessonMsg::Choose(0), LessonMsg::Commit] {
                    model.dispatch(Msg::Guide(message));
                    watch(&mut model);
                }
                let size = (1_400.0, 700.0);
                let mut pictures = vec![figure::of_lesson(&model, size, false)];
                pictures.push(svg::write(&model.world(&model.world_view(size)).draw(), Theme::Page));
                let chart = screen::charted(&model).map(|it| it.chart(size.0, size.1).draw());
                pictures.extend(chart.map(|chart| svg::write(&chart, Theme::Page)));
                let (spec, mut caption) = (model.spec(), screen::caption(&model).text);
                let run = scenes::Evidence::new(model.engine(), &spec, model.engine().ended().is_some());
                let mut written = model.guide().picture().into_iter().flat_map(|it| &it.captions);
                if written.any(|it| it.text(&run).as_ref() == Some(&caption)) {
                    caption.clear();
                }
                // A program's identifiers, strings, values and failure location are not translated.
                let program = model.spec().program().map(|text| format!("{text} line true false"));
                for text in pictures.iter().flat_map(|svg| svg_texts(svg)).chain([caption.as_str()]) {
                    seen += usize::from(text.contains(|it| ('а'..='я').contains(&it)));
                    let rest = own.iter().fold(text.to_owned(), |rest, own| rest.replace(own, ""));
                    let is_entity = |word: &&str| ["amp", "lt", "gt", "quot", "apos"].contains(word);
                    let is_operation =
                        |word: &&str| WITH_HISTORY.contains(&scene.id) && ["read", "write"].contains(word);
                    let is_own = |word: &&str| {
                        of_aids.contains(*word) || program.as_ref().is_some_and(|text| text.contains(word))
                    };
                    let words: Vec<&str> = english_words(&rest)
                        .filter(|word| !named.iter().any(|own| own == word))
                        .filter(|it| !is_entity(it) && !is_operation(it) && !is_own(it))
                        .collect();
                    escaped.extend((!words.is_empty()).then(|| format!("{}: {}", topic.id, words.join(" "))));
                }
            }
        }
        assert!(seen > 1_000, "only {seen} translated texts were drawn");
        escaped
    });
    assert!(escaped.is_empty(), "English in pictures: {escaped:#?}");
}

#[test]
#[ignore = "slow"]
fn links_hashes_and_exports_are_the_same_in_every_language() {
    let outputs = || {
        let of = |scene: &&'static scenes::Scene| {
            let mut model = Model::new(scene);
            model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Written("7".to_owned()))));
            (0..60).for_each(|_| model.dispatch(Msg::Step));
            let share = screen::share(&model);
            let files = (export::json(&model), export::shiviz(&model), export::mermaid(&model));
            ((scene.id, share.fragment, share.hash, files), screen::last_turn(&model))
        };
        scenes::ALL.iter().map(of).collect::<Vec<_>>()
    };
    for ((english, sentence), (other, translated)) in outputs().into_iter().zip(in_pseudo(outputs)) {
        assert_eq!(english, other);
        assert_ne!(sentence, translated);
    }
}
