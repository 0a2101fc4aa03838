//! Tests restoring the backup that follows the `end` line of a released hand-in file.

use std::collections::BTreeMap;

use lightcone_app::hand_in::HandIn;
use lightcone_app::hand_in::backup::Store;

use crate::fixture::{files_since, text};

#[derive(Default)]
struct Browser(BTreeMap<String, String>);

impl Store for Browser {
    fn names(&self, prefix: &str) -> Vec<String> {
        self.0.keys().filter_map(|key| Some(key.strip_prefix(prefix)?.to_owned())).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.0.get(key).cloned()
    }

    fn set(&mut self, key: &str, value: &str) {
        self.0.insert(key.to_owned(), value.to_owned());
    }

    fn attempt(&self) -> String {
        String::new()
    }
}

#[test]
fn backup_restores_each_local_storage_item() {
    // Earlier releases put the backup into every hand-in.
    let files = [files_since("2acc4a78", "page.hand-in.txt"), files_since("9e2dfefd", "backup.txt")].concat();
    for name in files {
        let (file, (release, _)) = (text(&name), name.split_once('/').expect("a release's folder"));
        let stored: BTreeMap<String, String> =
            serde_json::from_str(&text(&format!("{release}/local-storage.txt"))).expect("JSON");
        let (backup, mut browser) = (HandIn::read(&file).expect("a hand-in").backup, Browser::default());
        backup.restore(&mut browser, u64::MAX);
        let keys = Vec::from_iter(file.lines().filter_map(|line| line.strip_prefix("item ")));
        assert!(!backup.is_partial && !keys.is_empty(), "{release}");
        for key in keys {
            assert_eq!(browser.0.get(key), Some(&stored[&format!("lightcone-{key}")]), "{key}");
        }
    }
}
