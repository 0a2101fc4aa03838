//! The site's `pack.json`, which holds the build outputs needed to package the site without external tools,
//! even from within the browser.
//!
//! `www/maker.js` also reads its `files`, `page` and `single` entries.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::PackResult;
use crate::files::Files;

/// Name of the packaging manifest in a built site.
pub const FILE: &str = "pack.json";

/// The contents of `pack.json`: the build outputs needed to package a site.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Kit {
    /// The names of the site's files, excluding precompressed copies. Needed because a browser cannot list a
    /// server's folders.
    pub files: Vec<String>,
    /// The original `index.html`. Stored here because servers may inject their own scripts into the copy that
    /// they send.
    pub page: String,
    /// The contents of the SCORM launch page and manifest, keyed by file name.
    pub scorm: BTreeMap<String, String>,
    /// The script bundles for the single-file HTML format, or `None` if the site was built without Node.
    pub single: Option<Bundles>,
}

/// The page's JavaScript modules bundled as classic scripts, because browsers do not load modules from
/// `file:` URLs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bundles {
    /// The start-up bundle, which runs before the page's own script.
    pub start: String,
    /// Names of the site's script files to inline after the start-up bundle.
    pub inline: Vec<String>,
    /// The web workers. Maps each script name to (bundled source, names of the files that the worker
    /// fetches).
    pub workers: BTreeMap<String, (String, Vec<String>)>,
}

impl Kit {
    /// Serialises the contents of `pack.json`.
    pub fn write(&self) -> String {
        let single = (self.single.as_ref())
            .map(|it| json!({ "start": it.start, "inline": it.inline, "workers": it.workers }));
        json!({ "files": self.files, "page": self.page, "scorm": self.scorm, "single": single }).to_string()
    }

    /// Parses a site's `pack.json`.
    ///
    /// # Errors
    /// Fails if the file is missing or malformed.
    pub fn read(site: &Files) -> PackResult<Self> {
        let json = site.0.get(FILE).and_then(|bytes| serde_json::from_slice(bytes).ok());
        json.as_ref().and_then(Self::of).ok_or_else(|| {
            format!("the site has no readable {FILE}; use a site of this version, such as an unpacked lightcone-site.zip")
        })
    }

    fn of(json: &Value) -> Option<Self> {
        let text = |value: &Value| value.as_str().map(str::to_owned);
        let texts = |value: &Value| value.as_array()?.iter().map(text).collect::<Option<Vec<_>>>();
        let launch = |(name, content): (&String, &Value)| Some((name.clone(), text(content)?));
        let worker = |(name, it): (&String, &Value)| Some((name.clone(), (text(&it[0])?, texts(&it[1])?)));
        let single = match &json["single"] {
            Value::Null => None,
            single => Some(Bundles {
                start: text(&single["start"])?,
                inline: texts(&single["inline"])?,
                workers: single["workers"].as_object()?.iter().map(worker).collect::<Option<_>>()?,
            }),
        };
        let scorm = json["scorm"].as_object()?.iter().map(launch).collect::<Option<_>>()?;
        Some(Self { files: texts(&json["files"])?, page: text(&json["page"])?, scorm, single })
    }
}
