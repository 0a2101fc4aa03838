//! Packing a made-up site. `tests/browser` opens the real downloads.

use std::io::Read as _;

use super::*;
use crate::archive::MODIFIED;
use crate::kit::Bundles;

const PAGE: &str = "<head><meta charset=\"utf-8\"><title>Lightcone</title><link rel=\"stylesheet\" href=\"./a.css\">\
    </head><body><svg><title>Letters</title></svg><script>start()</script></body>";
const TITLE: &str = "Q&A </title><script>x()</script> <!-- files --> \u{ffff}";
const ESCAPED: &str =
    "<title>Q&amp;A &lt;/title&gt;&lt;script&gt;x()&lt;/script&gt; &lt;!-- files --&gt; \u{fffd}</title>";

/// A built site, to which a teacher has added a translation and a lesson.
fn site(single: Option<Bundles>) -> Files {
    let built = ["a.css", "a.wasm", "course.txt", "icon.svg", "index.html", "lessons/ghost.md", kit::FILE];
    let added = [
        "a.wasm.br",
        "course.txt.gz",
        "languages/de/course.txt",
        "languages/de/words.txt",
        "lessons/Exam ü.md",
    ];
    let mut site = Files::default();
    built.iter().chain(&added).for_each(|name| site.put(name, (*name).to_owned()));
    site.put(INDEX, PAGE.to_owned());
    let scorm = [("imsmanifest.xml", "<title>a</title><title>b</title><!-- files -->"), ("scorm.html", PAGE)];
    let scorm = scorm.map(|(name, text)| (name.to_owned(), text.to_owned())).into();
    site.put(
        kit::FILE,
        Kit { files: built.map(str::to_owned).into(), page: PAGE.to_owned(), scorm, single }.write(),
    );
    site
}

fn course(id: &str) -> Course {
    Course {
        title: TITLE.to_owned(),
        list: id.to_owned(),
        lessons: vec![(id.to_owned(), "</script>".to_owned())],
    }
}

fn unzip(zip: Done<Vec<u8>>) -> Files {
    let archive = rawzip::ZipArchive::from_slice(zip.unwrap()).unwrap();
    let (mut entries, mut files) = (archive.entries(), Files::default());
    while let Some(entry) = entries.next_entry().unwrap() {
        let mut text = String::new();
        let local = archive.get_entry(entry.wayfinder()).unwrap();
        flate2::read::DeflateDecoder::new(local.data()).read_to_string(&mut text).unwrap();
        files.put(entry.file_path().try_normalize().unwrap().as_ref(), text);
    }
    files
}

fn names(files: &Files) -> String {
    Vec::from_iter(files.0.keys().map(String::as_str)).join(" ")
}

#[test]
fn without_a_course_added_files_are_packed_and_only_code_keeps_its_compressed_copies() {
    let zip = unzip(pack(site(None), None, Format::Zip, MODIFIED));
    let all = "a.css a.wasm a.wasm.br course.txt icon.svg index.html languages/de/course.txt languages/de/words.txt \
               lessons/Exam ü.md lessons/ghost.md pack.json";
    assert_eq!((names(&zip).as_str(), zip.text(INDEX).unwrap().as_str()), (all, PAGE));
    let scorm = unzip(pack(site(None), None, Format::Scorm, MODIFIED));
    assert!(!scorm.0.contains_key("a.wasm.br"));
    assert!(scorm.text("imsmanifest.xml").unwrap().contains("<file href=\"lessons/Exam%20%C3%BC.md\"/>"));
}

#[test]
fn a_course_replaces_the_list_and_the_own_lessons_of_the_one_before() {
    let first = unzip(pack(site(None), Some(&course("week-1")), Format::Zip, MODIFIED));
    let second = unzip(pack(first, Some(&course("week-2")), Format::Zip, MODIFIED));
    let all = "a.css a.wasm a.wasm.br course.txt icon.svg index.html languages/de/words.txt lessons/ghost.md \
               lessons/week-2.md pack.json";
    assert_eq!((names(&second).as_str(), second.text(LIST).unwrap().as_str()), (all, "week-2"));
    assert_eq!(second.text(INDEX).unwrap().matches(OPENS_ON_MAP).count(), 1);
    assert!(Kit::read(&second).unwrap().files.contains(&"languages/de/words.txt".to_owned()));
}

#[test]
fn a_teachers_text_stays_text() {
    let scorm = unzip(pack(site(None), Some(&course("a")), Format::Scorm, MODIFIED));
    let html = pack(site(Some(Bundles::default())), Some(&course("a")), Format::Html, MODIFIED).unwrap();
    let html = String::from_utf8(html).unwrap();
    for page in [&html, &scorm.text(INDEX).unwrap(), &scorm.text("scorm.html").unwrap()] {
        assert!(page.contains(ESCAPED) && page.contains("<title>Letters</title>"), "{page}");
    }
    assert_eq!(html.matches("</script>").count(), 3, "the files, the bundle and the start");
    assert!(scorm.text("imsmanifest.xml").unwrap().starts_with(&format!("{ESCAPED}{ESCAPED}<file ")));
    for id in ["../index", "a\\b", ""] {
        assert!(
            pack(site(None), Some(&course(id)), Format::Zip, MODIFIED).unwrap_err().contains("is no id"),
            "{id}"
        );
    }
}

#[test]
fn a_site_says_what_it_cannot_make() {
    assert!(pack(site(None), None, Format::Html, MODIFIED).unwrap_err().contains("built without Node"));
    let mut old = site(None);
    old.0.remove(kit::FILE);
    assert!(pack(old, None, Format::Zip, MODIFIED).unwrap_err().contains("no readable pack.json"));
}
