//! The `pack` command, which packages the site and a folder of lessons as one HTML file, a SCORM package or a
//! zip.

use std::io::Write;
use std::path::{Path, PathBuf};

use lightcone_app::hand_in::derived_lessons;
use lightcone_app::hand_in::weights::Weights;
use lightcone_app::lesson_file;
use lightcone_course::lesson::syllabus::{self, List};
use lightcone_course::lesson::{Problem, Report, id_of};
use lightcone_pack::files::Files;
use lightcone_pack::previews::BaseUrl;
use lightcone_pack::{Course, Format, archive, pack};
use lightcone_words::controls::Escaping;

use crate::files::stream_file;
use crate::serve::{Base, Page};
use crate::{CliError, Status, lint, say};

/// Default title for a course whose `course.txt` has none.
const UNTITLED: &str = "Lightcone";

/// The arguments of `pack`.
#[derive(Debug, clap::Args)]
#[command(group(clap::ArgGroup::new("files").required(true).multiple(true)))]
pub(crate) struct PackCommand {
    /// Package the lessons listed in this folder's course.txt, which may include built-in ones, or all its
    /// lessons (*.md) if that file is missing (default: the site's existing course)
    #[arg(long, value_name = "DIR")]
    lessons: Option<PathBuf>,
    /// Use the built site in this folder instead of the one embedded in the program
    #[arg(long, value_name = "DIR")]
    site: Option<PathBuf>,
    /// Write one HTML file that opens without a server
    #[arg(long, group = "files", value_name = "FILE")]
    html: Option<PathBuf>,
    /// Write a SCORM 1.2 package for a learning platform
    #[arg(long, group = "files", value_name = "FILE")]
    scorm: Option<PathBuf>,
    /// Write a zip of the site for a web server
    #[arg(long, group = "files", value_name = "FILE")]
    zip: Option<PathBuf>,
    /// URL at which the zip's contents will be hosted, used for link previews and a sitemap
    #[arg(long, value_name = "URL")]
    base_url: Option<String>,
    /// Make the SCORM package report the module's grade, with these weights of tasks, first answers and
    /// exercises, such as 50,10,40 (default: the percentage of completed tasks)
    #[arg(long, value_name = "WEIGHTS")]
    weights: Option<String>,
}

impl PackCommand {
    pub(crate) fn execute(
        self,
        page: Page,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<Status, CliError> {
        let (wanted, base) = (self.wanted()?, self.base()?);
        let site = match Base::choose(self.site.clone(), page)? {
            Base::Inside(page) => {
                Files(page.iter().map(|(name, bytes)| ((*name).to_owned(), bytes.to_vec())).collect())
            }
            Base::Folder(folder) => {
                Files::read(&folder).map_err(|why| CliError::Refused(format!("--site: {why}")))?
            }
        };
        let (course, count, reports) =
            match self.lessons.as_deref().map(|it| course(it, &site)).transpose()? {
                Some((course, count, reports)) => (Some(course), count, reports),
                None => Default::default(),
            };
        for report in reports.iter().filter(|report| !report.problems.is_empty()) {
            let _nobody_listens = write!(Escaping(&mut *err), "{report}");
        }
        if reports.iter().any(Report::has_errors) {
            say(err, "nothing was written; fix the errors above");
            return Ok(Status::Failed);
        }
        let list =
            course.as_ref().map_or_else(|| site.text(List::FILE).unwrap_or_default(), |it| it.list.clone());
        let weights = self.weights(&list).map_err(|why| CliError::Refused(format!("--weights: {why}")))?;
        let modified = archive::now().map_err(CliError::Refused)?;
        // Build every format before writing, so that an unsupported format leaves no partial output.
        let make = |(option, format, _): &(&str, Format, &Path)| {
            pack(site.clone(), course.as_ref(), *format, modified, base.as_ref(), weights)
                .map_err(|why| CliError::Refused(format!("{option}: {why}")))
        };
        let made = wanted.iter().map(make).collect::<Result<Vec<_>, _>>()?;
        for ((option, _, file), content) in wanted.iter().zip(&made) {
            stream_file(option, file, |to| to.write_all(content))?;
        }
        if let Some(Course { title, list, .. }) = course {
            let module = List::parse(&list)
                .module
                .map(|marker| format!(", with the module's other activities (module: {marker})"))
                .unwrap_or_default();
            writeln!(out, "{title}: {count} lesson{}{module}", if count == 1 { "" } else { "s" })?;
        }
        for ((.., file), content) in wanted.iter().zip(&made) {
            writeln!(out, "  {} ({} KB)", file.display(), content.len() / 1000)?;
        }
        Ok(Status::Done)
    }

    fn base(&self) -> Result<Option<BaseUrl>, CliError> {
        let parse = |address: &String| match self.zip {
            Some(_) => address.parse(),
            None => Err("this option applies only to a zip; add --zip FILE".to_owned()),
        };
        self.base_url
            .as_ref()
            .map(parse)
            .transpose()
            .map_err(|why| CliError::Refused(format!("--base-url: {why}")))
    }

    /// Returns the weights for a SCORM package of the course whose `course.txt` is `list`.
    fn weights(&self, list: &str) -> Result<Option<[u16; 3]>, String> {
        let Some(weights) = self.weights.as_deref().map(Weights::parse).transpose()? else { return Ok(None) };
        if self.scorm.is_none() {
            return Err("this option applies only to a SCORM package; add --scorm FILE".to_owned());
        }
        if List::parse(list).module.is_none() {
            return Err(
                "only the module has a weighted grade; pack a course.txt with a `module:` line".to_owned()
            );
        }
        Ok(Some(weights.values()))
    }

    /// Returns the option name, format and path of each requested output. Fails if two share a path.
    fn wanted(&self) -> Result<Vec<(&'static str, Format, &Path)>, CliError> {
        let all = [
            ("--html", Format::Html, &self.html),
            ("--scorm", Format::Scorm, &self.scorm),
            ("--zip", Format::Zip, &self.zip),
        ];
        let mut wanted: Vec<(&str, Format, &Path)> = Vec::new();
        for (option, format, file) in all {
            let Some(file) = file.as_deref() else { continue };
            if let Some((other, ..)) = wanted.iter().find(|(.., taken)| *taken == file) {
                return Err(CliError::Refused(format!(
                    "{other} and {option} both name {file:?}; give each its own file"
                )));
            }
            wanted.push((option, format, file));
        }
        Ok(wanted)
    }
}

/// Loads the course in `folder`. Returns the course, its number of lessons, and lint reports for its list and
/// custom lessons.
fn course(folder: &Path, site: &Files) -> Result<(Course, usize, Vec<Report>), CliError> {
    let own = lint::listable_in(folder)?;
    let id = |file: &Path| id_of(&file.to_string_lossy());
    let path = folder.join(List::FILE);
    let mut list = if path.is_file() {
        List::parse(&lint::text(&path)?)
    } else if let Some(stray) = lint::stray_lists(folder).first() {
        return Err(CliError::Refused(format!(
            "--lessons: {} has the wrong name or location; save it as {}",
            stray.name,
            path.display()
        )));
    } else {
        let mut seen = std::collections::BTreeSet::new();
        List::parse(&Vec::from_iter(own.iter().map(|file| id(file)).filter(|id| seen.insert(*id))).join("\n"))
    };
    if list.entries.is_empty() && list.problems.is_empty() {
        return Err(CliError::Refused(format!(
            "--lessons: {folder:?} has no course; list lessons in its {}, or omit that file and add lessons \
             as NAME.md",
            List::FILE
        )));
    }
    let (mut of_list, mut reports, mut lessons) =
        (Report::new(&path.display().to_string()), Vec::new(), Vec::new());
    lint::list_problems(&list).into_iter().for_each(|problem| of_list.add(problem));
    for entry in &list.entries {
        let files = Vec::from_iter(own.iter().filter(|file| id(file) == entry.id));
        let in_site = |name: &str| site.0.get(&format!("lessons/{name}"));
        let (name, text) = match files[..] {
            [file] => (file.display().to_string(), lint::text(file)?),
            [one, other, ..] => {
                let (one, other) = (one.display(), other.display());
                return Err(CliError::Refused(format!(
                    "{one} and {other} have the same id, {}; rename one",
                    entry.id
                )));
            }
            [] if syllabus::find(entry.id).is_some() && in_site(&format!("{}.md", entry.id)).is_some() => {
                continue;
            }
            [] if derived_lessons::is_generated(entry.id) => continue,
            [] if let Some(bytes) = in_site(&entry.file) => {
                (entry.file.clone(), crate::import::text_of(&entry.file, bytes)?)
            }
            [] => {
                let way_out = lint::missing_advice(entry.id);
                of_list.add(Problem::error(entry.line, format!("there is no {}; {way_out}", entry.file)));
                continue;
            }
        };
        // Skip linting unchanged built-in lessons, which an unpacked site also contains.
        if !lightcone_www::LESSONS.contains(&(entry.id, &text)) {
            reports.push(lesson_file::lint(&name, &text));
        }
        lessons.push((entry.id.to_owned(), text));
    }
    reports.push(of_list);
    if list.title.is_empty() {
        UNTITLED.clone_into(&mut list.title);
    }
    Ok((Course { list: list.write(), title: list.title, lessons }, list.entries.len(), reports))
}
