//! The page's own texts, which `www/start.js` fetches from `words/en.txt` before the program starts.

/// The text of this name, or the name if the loaded file lacks it.
pub fn text(name: &'static str) -> &'static str {
    lightcone_words::loaded(name).unwrap_or(name)
}

/// [`lightcone_words::say!`] for texts that are loaded at run time. A test holds the names against the file.
macro_rules! say {
    ($name:literal) => {
        $crate::kit::words::text($name)
    };
    ($name:literal, $($parts:tt)+) => {
        lightcone_words::fill_parts!($crate::kit::words::text($name), $($parts)+)
    };
}

pub(crate) use say;
