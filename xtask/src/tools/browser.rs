//! Finds or installs the browsers for the tests, and the WebDriver for wasm-bindgen's test runner.

use std::ffi::OsString;
use std::path::PathBuf;

use crate::{TaskResult, shell, tools::system};

const ADVICE: &str = "The tests need Chromium (or Chrome) and its driver: install both, and name them in the variables CHROMIUM and CHROMEDRIVER if they are not on the search path.";

const FIREFOX_ADVICE: &str = "The smoke test needs Firefox: install it, and name it in the variable FIREFOX if it is not on the search path.";

const FONT_ADVICE: &str =
    "The browser tests need Arial or a font of the same widths: install Liberation Sans, and fontconfig.";

/// Name of the Chromium executable that has no UI. Tests prefer it, because the full browser spends time
/// rendering its UI for each test's new profile.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// Name of the ChromeDriver executable. `.cargo/config.toml` makes this the default value of `CHROMEDRIVER`,
/// so xtask treats that value as if the variable were unset.
const DRIVER: &str = "chromedriver";

/// The paths of Chromium and ChromeDriver.
pub struct Browser {
    /// Path of the full Chromium or Chrome executable.
    pub chromium: PathBuf,
    /// Path of the browser that runs `tests/browser`. Those tests create many profiles, so Chromium's lighter
    /// headless shell is used, unless it is missing or `CHROMIUM` is set.
    pub headless: PathBuf,
    /// Path of the ChromeDriver executable.
    pub driver: PathBuf,
}

/// Finds Chromium and ChromeDriver, installing them on Debian if either is missing.
///
/// # Errors
/// Returns installation advice if they cannot be installed.
pub fn install() -> TaskResult<Browser> {
    if let Some(browser) = find()? {
        return Ok(browser);
    }
    system::install(
        &["chromium", "chromium-driver", HEADLESS_SHELL],
        "Installing Chromium and its driver (once; about a minute)",
        ADVICE,
    )?;
    find()?.ok_or_else(|| ADVICE.to_owned())
}

/// Finds an installed Chromium and ChromeDriver. Returns `None` if either is missing.
///
/// # Errors
/// Fails if `CHROMIUM` or `CHROMEDRIVER` names a file that does not exist.
pub fn find() -> TaskResult<Option<Browser>> {
    let named = program_from_env("CHROMIUM")?;
    let headless = named.clone().or_else(|| shell::find(HEADLESS_SHELL));
    let chromium = named.or_else(|| {
        ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"]
            .into_iter()
            .find_map(shell::find)
            .or_else(|| {
                Some(PathBuf::from("/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"))
                    .filter(|path| path.is_file())
            })
    });
    let driver = program_from_env("CHROMEDRIVER")?.or_else(|| shell::find(DRIVER));
    Ok(chromium.zip(driver).map(|(chromium, driver)| Browser {
        headless: headless.unwrap_or_else(|| chromium.clone()),
        chromium,
        driver,
    }))
}

/// Installs a font with Arial's metrics on Debian, if there is none. The tests measure rendered labels, and
/// the usual Linux fallback, DejaVu Sans, is wider than the layout expects.
///
/// # Errors
/// Returns installation advice if the font cannot be installed.
pub fn install_font() -> TaskResult {
    if !cfg!(target_os = "linux") {
        return Ok(());
    }
    let family = shell::capture(shell::command("fc-match").args(["--format=%{family[0]}", "Arial"]));
    if family.is_some_and(|family| ["Arial", "Arimo", "Liberation Sans"].contains(&family.as_str())) {
        return Ok(());
    }
    system::install(&["fontconfig", "fonts-liberation"], "Installing Liberation Sans (once)", FONT_ADVICE)
}

/// Finds Firefox, installing it on Debian if it is missing. It needs no separate driver.
///
/// # Errors
/// Returns installation advice if it cannot be installed.
pub fn install_firefox() -> TaskResult<PathBuf> {
    if let Some(firefox) = find_firefox()? {
        return Ok(firefox);
    }
    system::install(&["firefox-esr"], "Installing Firefox (once; about a minute)", FIREFOX_ADVICE)?;
    find_firefox()?.ok_or_else(|| FIREFOX_ADVICE.to_owned())
}

fn find_firefox() -> TaskResult<Option<PathBuf>> {
    let on_path = || ["firefox-esr", "firefox"].into_iter().find_map(shell::find);
    let on_macos =
        || Some(PathBuf::from("/Applications/Firefox.app/Contents/MacOS/firefox")).filter(|it| it.is_file());
    Ok(program_from_env("FIREFOX")?.or_else(on_path).or_else(on_macos))
}

/// Installs WebKitGTK's driver and Xvfb on Debian, if either is missing.
///
/// # Errors
/// Returns installation advice if they cannot be installed.
pub fn install_webkit() -> TaskResult {
    if ["WebKitWebDriver", "xvfb-run", "xauth"].into_iter().all(|name| shell::find(name).is_some()) {
        return Ok(());
    }
    system::install(
        &["webkit2gtk-driver", "xvfb", "xauth"],
        "Installing WebKit and Xvfb (once; about a minute)",
        "The smoke test in WebKit needs Linux with WebKitWebDriver, xvfb-run and xauth on the search path.",
    )
}

/// Returns the executable named by an environment variable, if set. A nonexistent path is an error, because a
/// silent fallback would test the wrong browser.
fn program_from_env(variable: &str) -> TaskResult<Option<PathBuf>> {
    program_in(variable, std::env::var_os(variable))
}

fn program_in(variable: &str, value: Option<OsString>) -> TaskResult<Option<PathBuf>> {
    let Some(path) = value.filter(|value| value != DRIVER).map(PathBuf::from) else {
        return Ok(None);
    };
    if path.is_file() {
        Ok(Some(path))
    } else {
        Err(format!("{variable} names {}, which does not exist. Correct it or unset it.", path.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chromedriver_setting_is_rejected_if_it_points_to_a_missing_file() {
        let settings = include_str!("../../../.cargo/config.toml");
        let default = settings.lines().find_map(|line| line.strip_prefix("CHROMEDRIVER = ")).unwrap();
        let chosen = |value: &str| program_in("CHROMEDRIVER", Some(value.into()));
        assert_eq!(chosen(default.trim_matches('"')), Ok(None));
        assert!(chosen("nowhere/chromedriver").is_err_and(|why| why.contains("does not exist")));
    }
}
