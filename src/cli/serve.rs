//! The `serve` command, which serves the embedded site or a site folder on loopback, optionally with a
//! teacher's lessons.

use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::Write;
use std::path::PathBuf;

use lightcone_server::{Content, Server, Site};

use crate::{CliError, Status, lint, say};

/// The site embedded in the program, as each file's path and contents. Empty without the `page` feature.
pub(crate) type Page = &'static [(&'static str, &'static [u8])];

/// Name of the file that lists a course's lessons in order.
const COURSE: &str = "course.txt";

const WAY_TO_A_SITE: &str =
    "unpack lightcone-site.zip, or run `cargo xtask build` in a checkout, which makes target/dist";

/// The arguments of `serve`.
#[derive(Debug, clap::Args)]
pub(crate) struct ServeCommand {
    /// Serve the built site in this folder instead of the one embedded in the program
    #[arg(long, value_name = "DIR")]
    site: Option<PathBuf>,
    /// Serve the lessons (*.md) and course.txt in this folder, and reload the page when they change
    #[arg(long, value_name = "DIR")]
    lessons: Option<PathBuf>,
    /// Port to listen on at 127.0.0.1; 0 picks a free port
    #[arg(long, value_name = "PORT", default_value_t = 8080)]
    port: u16,
    /// Open the page in the default browser
    #[arg(long)]
    open: bool,
}

impl ServeCommand {
    /// Runs the web server. Returns only if the server cannot start.
    pub(crate) fn execute(
        self,
        page: Page,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<Status, CliError> {
        let base = Base::choose(self.site, page)?;
        let lessons = self.lessons.map(Lessons::open).transpose()?;
        let server = Server::bind(self.port).map_err(CliError::Refused)?;
        if let Some(Lessons(folder)) = lessons.as_ref().filter(|it| it.names().is_empty()) {
            say(err, &format!("--lessons: {folder:?} has no lesson yet; save one there as NAME.md"));
        }
        writeln!(out, "The page is at {}", server.url())?;
        if let Some(Lessons(folder)) = &lessons {
            writeln!(out, "It reloads when a lesson in {} is saved.", folder.display())?;
        }
        writeln!(out, "Stop with Ctrl-C.")?;
        out.flush()?;
        if self.open
            && let Err(why) = server.open_in_browser()
        {
            say(err, &format!("--open: no browser could be started ({why}); open the address yourself"));
        }
        server.run(Served { base, lessons })
    }
}

/// The source of the site's files: embedded in the program, or a folder on disk.
pub(crate) enum Base {
    Inside(Page),
    Folder(PathBuf),
}

impl Base {
    pub(crate) fn choose(site: Option<PathBuf>, page: Page) -> Result<Self, CliError> {
        match site {
            Some(folder) if folder.join("index.html").is_file() => Ok(Self::Folder(folder)),
            Some(folder) => Err(CliError::Refused(format!(
                "--site: {folder:?} has no index.html; name the folder of a built page: {WAY_TO_A_SITE}"
            ))),
            None if page.is_empty() => Err(CliError::Refused(format!(
                "this program was built without the page; install it with `--features page`, or give --site DIR: {WAY_TO_A_SITE}"
            ))),
            None => Ok(Self::Inside(page)),
        }
    }

    fn file(&self, name: &str) -> Option<Content> {
        match self {
            Self::Inside(page) => {
                page.iter().find(|(path, _)| *path == name).map(|(_, bytes)| (*bytes).into())
            }
            Self::Folder(folder) => lightcone_server::read(folder, name),
        }
    }
}

/// A teacher's lesson folder. It is reread on every request, and only its lessons and course list are served.
struct Lessons(PathBuf);

impl Lessons {
    fn open(folder: PathBuf) -> Result<Self, CliError> {
        match fs::read_dir(&folder) {
            Ok(_) => Ok(Self(folder)),
            Err(why) => Err(CliError::Refused(format!(
                "--lessons: {folder:?} cannot be read ({why}); name the folder that holds the .md files"
            ))),
        }
    }

    /// Returns the sorted names of the lesson files.
    fn names(&self) -> Vec<String> {
        let files = lint::files_in(&self.0).unwrap_or_default();
        files.iter().filter_map(|file| Some(file.file_name()?.to_str()?.to_owned())).collect()
    }

    fn file(&self, name: &str) -> Option<Content> {
        if name == COURSE {
            return lightcone_server::read(&self.0, COURSE).or_else(|| self.list());
        }
        let (name, names) = (name.strip_prefix("lessons/")?, self.names());
        // A course list may refer to a file such as `Week 3.md` by its lesson id.
        let by_id = || {
            names.iter().find(|file| name.strip_suffix(".md") == Some(lightcone_course::lesson::id_of(file)))
        };
        lightcone_server::read(&self.0, names.iter().find(|file| *file == name).or_else(by_id)?)
    }

    /// Generates a course list of all lessons in the folder, or returns `None` if there are none.
    fn list(&self) -> Option<Content> {
        let list = self.names().iter().fold(String::new(), |list, name| list + name + "\n");
        (!list.is_empty()).then(|| list.into_bytes().into())
    }

    /// Hashes the lessons and course list to detect changes. Modification times are too coarse on the file
    /// systems of USB sticks.
    fn version(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        for name in self.names().iter().map(String::as_str).chain([COURSE]) {
            (name, lightcone_server::read(&self.0, name)).hash(&mut hasher);
        }
        hasher.finish()
    }
}

struct Served {
    base: Base,
    lessons: Option<Lessons>,
}

impl Site for Served {
    fn file(&self, name: &str) -> Option<Content> {
        self.lessons.as_ref().and_then(|lessons| lessons.file(name)).or_else(|| self.base.file(name))
    }

    fn version(&self) -> Option<u64> {
        self.lessons.as_ref().map(Lessons::version)
    }

    /// Disables the serving of precompressed files, which become stale when a teacher edits the site.
    fn is_precompressed(&self) -> bool {
        false
    }
}
