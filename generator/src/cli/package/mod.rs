//! `gen package`: writes a release of the provider for registries and mirrors, without a compiler.
//!
//! A zip has the runtime with the model beside it or, under `--crate`, a crate's own executable. The *record* is the
//! model of the last release, which the project keeps beside its lock.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where do the runtimes come from? | `runtimes`, `download` |
//! | What is in a zip? | `contents`, `old_provider`, `archive` |
//! | May the provider be released, and with this version? | `approval`, `versioning`, `packaged` |
//! | Would a registry and Terraform take it? | `executable`, `signature`, `openpgp` |
//! | Which files are written into `dist`? | `output`, `mirror` |
//! | Which explain the release? | `notes`, `pages` |
//! | What is printed? | `announcement` |

mod announcement;
mod approval;
mod archive;
mod contents;
mod download;
mod executable;
mod mirror;
mod notes;
mod old_provider;
mod openpgp;
mod output;
mod packaged;
mod pages;
mod runtimes;
mod signature;
mod versioning;

pub(super) use executable::is_truncated;
pub(super) use packaged::read_packaged;

use super::arguments::{InputArguments, OF_DOCUMENTS};
use super::install::{Address, History, Purpose, Request, Stop};
use super::released::{Record, Released};
use super::status::{Inspection, Status};
use super::{DONE, project, regenerate};
use crate::evolve::{Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use announcement::Announcement;
use clap::builder::PossibleValuesParser;
use contents::Contents;
use gen_runtime::PREFIX;
use notes::Notes;
use output::Staged;
use pages::{PageFolder, Pages};
use runtimes::Runtimes;
use semver::Version;
use signature::Signer;
use std::io;
use std::path::{Path, PathBuf};
use versioning::Previous;

/// Those for which a release of `gen` has a runtime.
const PLATFORMS: [&str; 6] = [
    "darwin_amd64",
    "darwin_arm64",
    "linux_amd64",
    "linux_arm64",
    "windows_amd64",
    "windows_arm64",
];

const DIST: &str = "dist";

const EXAMPLES: &str = "\
It prints the status of each type, and writes the files for a registry into dist/VERSION/release,
and a mirror into dist/mirror. Commit what it writes into the project: the lock, the changelog,
the pages in docs, and NAMESPACE_NAME.released.yaml, by which it finds breaking changes.

Examples:
  gen package --version 1.2.0 --sign FINGERPRINT
  gen package --version 1.2.0 --platform linux_amd64,darwin_arm64 --runtimes runtimes
  gen package --version 1.2.0 --sign FINGERPRINT --locked    # in CI

Exit codes: 0 done, 1 errors, a failed type or a version that is too low, 2 usage, 3 `--locked` found differences";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, disable_version_flag = true)]
#[command(mut_arg("strict", |strict| strict.help("Exit with 1 if a type is unreviewed or unproven, if there are warnings, or if anything of the document is left out")))]
pub struct Arguments {
    /// The provider's version, such as 1.2.0 or 2.0.0-rc1
    #[arg(long = "version", value_name = "VERSION", value_parser = version)]
    number: Version,

    /// Package only these platforms; may be repeated [default: all]
    #[arg(long, value_name = "OS_ARCH", value_delimiter = ',', value_parser = PossibleValuesParser::new(PLATFORMS))]
    platform: Vec<String>,

    /// The folder or URL that has the runtimes, as gen-runtime-OS_ARCH [default: the release of this `gen`, or else the runtime beside it]
    #[arg(long, value_name = "FOLDER")]
    runtimes: Option<String>,

    /// Sign the checksums with this key of gpg; GPG_PASSPHRASE may have its passphrase
    #[arg(long, value_name = "KEY")]
    sign: Option<String>,

    /// Sign them with a bash script, which gets the file to sign and the signature file to write
    #[arg(long, value_name = "FILE", conflicts_with = "sign")]
    sign_script: Option<PathBuf>,

    /// The folder to write into [default: dist in the project or the crate]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,

    /// Package the executables that this crate's scripts/release.sh has built, in place of the runtime
    #[arg(long = "crate", value_name = "FOLDER", conflicts_with_all = OF_DOCUMENTS, conflicts_with_all = ["runtimes", "locked", "lock", "no_lock"])]
    pub(super) crate_folder: Option<PathBuf>,

    /// The last release and its model.yaml, to find breaking changes [default: NAMESPACE_NAME.released.yaml]
    #[arg(long, value_name = "VERSION=FILE", value_parser = Previous::parse)]
    previous: Option<Previous>,

    /// Change or remove files of a version that is packaged already, and that nobody has received
    #[arg(long)]
    replace: bool,

    /// Fail if the lock, the record of the last release or the pages would change
    #[arg(long, conflicts_with_all = ["lock", "no_lock", "update"])]
    locked: bool,

    /// Do not compress the zips, which is slow in an unoptimised `gen`
    #[arg(long)]
    uncompressed: bool,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

/// A tag's `v` is accepted. Terraform ignores build metadata, so two such versions would be one.
pub(super) fn version(text: &str) -> Result<Version, String> {
    let parsed = Version::parse(text.strip_prefix('v').unwrap_or(text)).ok();
    let plain = parsed.filter(|version| version.build.is_empty());
    plain.ok_or_else(|| "expected a version such as 1.2.0 or 2.0.0-rc1".to_owned())
}

/// A provider in one version, which gives the files their names.
#[derive(Clone, Copy)]
struct Release<'a> {
    address: &'a Address,
    version: &'a Version,
}

impl Release<'_> {
    fn executable(self, platform: &str) -> String {
        let suffix = executable_suffix(platform);
        format!("{PREFIX}{}_v{}{suffix}", self.address.name, self.version)
    }

    /// `terraform-provider-acme_1.2.0_SHA256SUMS` for the `ending` `SHA256SUMS`.
    fn file(self, ending: &str) -> String {
        format!("{PREFIX}{}_{}_{ending}", self.address.name, self.version)
    }

    fn zip(self, platform: &str) -> String {
        self.file(&format!("{platform}.zip"))
    }

    fn is_zip(self, name: &str) -> bool {
        let ending = name.strip_prefix(&self.file(""));
        let platform = ending.and_then(|ending| ending.strip_suffix(".zip"));
        platform.is_some_and(|platform| !platform.contains('/'))
    }

    /// The `names` for a message, without the start that they share.
    fn endings(self, names: &[&str]) -> String {
        let start = self.file("");
        let endings: Vec<&str> = names
            .iter()
            .map(|name| name.strip_prefix(&start).unwrap_or(name))
            .collect();
        endings.join(", ")
    }
}

fn executable_suffix(platform: &str) -> &'static str {
    if platform.starts_with("windows_") {
        ".exe"
    } else {
        ""
    }
}

/// `release` is the version and the commit of this program, and `repository` has its runtimes if it is a release.
pub fn run(arguments: &Arguments, release: &str, repository: Option<&str>) -> u8 {
    let outcome = match &arguments.crate_folder {
        Some(folder) => package_crate(arguments, folder),
        None => package_model(arguments, release, repository),
    };
    outcome.map_or_else(|stop| stop.report(&arguments.input), |()| DONE)
}

fn package_model(
    arguments: &Arguments,
    gen_release: &str,
    repository: Option<&str>,
) -> Result<(), Stop> {
    let input = &arguments.input;
    project::keep_turn(input);
    let root = project::root(input);
    let out = arguments.out_in(root);
    let request = Request {
        input,
        history: &History::of(input, None, Some(&out.join(mirror::FOLDER)))?,
        purpose: Purpose::Package,
        is_locked: arguments.locked,
        release: gen_release,
    };
    let mut inspection = Inspection::open(input, Path::new(""))?;
    let next = request.successor(Some(&mut inspection))?;
    let (model, release) = (&next.model, arguments.release(&next.address));

    let record = Record::find(&project::lock_folders(input), &next.address);
    let previous = arguments.previous(&record)?;
    let previous = previous.as_ref();
    if let Some(previous) = previous
        && next.is_fresh()
    {
        return Err(versioning::lost_lock(previous, "no lock is used").into());
    }
    let changes = arguments.admit(previous, model)?;
    let status = Status::new(
        input,
        model,
        &project::crate_folder(input, model),
        inspection,
    )?;
    approval::check(&status, input)?;
    next.enforce_strict(input)?;

    let crates = project::Crates::of(input).find(&model.name);
    let crate_folder = crates.first().map(PathBuf::as_path);
    let changelog = notes::of_project(root, release.version, previous)?;
    let notes = Notes::of(changelog, crate_folder, release.version, previous, &changes)?;
    let docs = PageFolder::of_project(root);
    let mut pages = pages::render(model, root, input)?;
    if model.docs {
        pages.extend(pages::without_own(notes.guides()?, &docs.path));
    }
    let mut warnings: Vec<Problem> = notes.warning(release.version).into_iter().collect();
    let has_new_pages = arguments.has_new_pages(&docs, &pages, &mut warnings);

    let edits = request.edits(&next)?;
    let has_new_record = record.lacks(release.version, next.package.yaml());
    let mut to_commit = changed([
        (edits.lock.is_some(), edits.lock_path.as_path()),
        (has_new_record, record.path()),
        (notes.is_changed, notes.path.as_path()),
        (has_new_pages, docs.path.as_path()),
    ]);
    if arguments.locked
        && let Some(path) = to_commit.first()
    {
        return Err(Stop::Differs(out_of_date(path)));
    }

    let runtimes = Runtimes::open(arguments.runtimes.as_deref(), repository, input.format)?;
    let mut contents = Contents::of_model(&next, release, &runtimes, &arguments.platforms())?;
    contents.add_licences(root, release)?;
    let mut staged = Staged::write(&out, release, &contents, output::MANIFEST, arguments)?;
    staged.add_pages(&pages)?;

    // The project comes first: a release without its lock could not be continued. The record is its last file, because
    // a recorded version adds nothing to the changelog.
    request.preserve(request.broken_lock(&next))?;
    request.write(&next, &edits)?;
    notes.write()?;
    if has_new_pages {
        docs.write(&pages)?;
    }
    if has_new_record {
        record.write(release.address, release.version, next.package.yaml())?;
    }
    if !to_commit.is_empty() {
        to_commit.extend(fold_generated(root, &docs, &pages, &mut warnings));
    }
    warnings.append(&mut contents.warnings);
    let announcement = Announcement {
        release,
        status: &status,
        previous,
        changes: &changes,
        written: &staged.finish()?,
        warnings: &warnings,
        to_commit: &to_commit,
    };
    announcement.print(input.format);
    Ok(())
}

/// The crate's model is its lock, and its tags record the releases. So only its changelog and its guides change.
fn package_crate(arguments: &Arguments, folder: &Path) -> Result<(), Stop> {
    let input = &arguments.input;
    let understood = regenerate::replayed(&folder.join("model.yaml"), input, &Lock::default());
    let model = understood.ok_or(Stop::Reported)?.model;
    let address = Address::parse(&model.registry)?;
    let release = arguments.release(&address);
    let previous = arguments.previous(&Record::find(&[folder.to_owned()], &address))?;
    let previous = previous.as_ref();
    let changes = arguments.admit(previous, &model)?;
    let status = Status::new(input, &model, folder, Inspection::open(input, folder)?)?;
    approval::check(&status, input)?;

    let mut contents = Contents::of_crate(folder, &model, release, &arguments.platform)?;
    contents.add_licences(folder, release)?;
    let manifest = output::manifest_of_crate(folder)?;
    let out = arguments.out_in(folder);
    let staged = Staged::write(&out, release, &contents, &manifest, arguments)?;

    // Only now does this run have its turn.
    let changelog = folder.join(crate::evolve::changelog::FILE);
    let notes = Notes::of(changelog, None, release.version, previous, &changes)?;
    notes.write()?;
    contents.warnings.extend(notes.warning(release.version));
    let mut to_commit = changed([(notes.is_changed, notes.path.as_path())]);
    if model.docs {
        let docs = folder.join(pages::FOLDER);
        let guides = pages::without_own(notes.guides()?, &docs);
        to_commit.extend(pages::write_guides(&guides, &docs)?);
    }
    let announcement = Announcement {
        release,
        status: &status,
        previous,
        changes: &changes,
        written: &staged.finish()?,
        warnings: &contents.warnings,
        to_commit: &to_commit,
    };
    announcement.print(input.format);
    Ok(())
}

fn changed<const N: usize>(files: [(bool, &Path); N]) -> Vec<PathBuf> {
    let changed = files.into_iter().filter(|(is_changed, _)| *is_changed);
    changed.map(|(_, path)| path.to_owned()).collect()
}

/// Returns `.gitattributes` if it has changed. The release does not depend on that file.
fn fold_generated(
    root: &Path,
    docs: &PageFolder,
    pages: &Pages,
    warnings: &mut Vec<Problem>,
) -> Option<PathBuf> {
    let mut patterns = Vec::new();
    if docs.has_record() {
        patterns = pages::patterns(pages);
    }
    project::fold_generated(root, &patterns).unwrap_or_else(|sentence| {
        let help = "make it a writable file in UTF-8, so that a review folds the generated files";
        warnings.push(Problem {
            sentence,
            help: help.to_owned(),
        });
        None
    })
}

impl Arguments {
    fn release<'a>(&'a self, address: &'a Address) -> Release<'a> {
        Release {
            address,
            version: &self.number,
        }
    }

    fn out_in(&self, root: &Path) -> PathBuf {
        self.out.clone().unwrap_or_else(|| root.join(DIST))
    }

    fn platforms(&self) -> Vec<&'static str> {
        let is_wanted =
            |name: &&str| self.platform.is_empty() || self.platform.iter().any(|one| one == name);
        Vec::from_iter(PLATFORMS.into_iter().filter(is_wanted))
    }

    fn previous(&self, record: &Record) -> Result<Option<Released>, Problem> {
        match &self.previous {
            Some(named) => Released::read(named.version.clone(), &named.path).map(Some),
            None => record.read(),
        }
    }

    /// The changes since `previous`, if the version allows them.
    fn admit(&self, previous: Option<&Released>, model: &Provider) -> Result<Vec<Change>, Problem> {
        match previous {
            Some(previous) => versioning::admit(previous, &self.number, model, &self.input),
            None => Ok(Vec::new()),
        }
    }

    /// A project whose `docs` has other content keeps it, and `--locked` does not ask for pages that it has never had.
    fn has_new_pages(&self, docs: &PageFolder, pages: &Pages, warnings: &mut Vec<Problem>) -> bool {
        if self.locked && !docs.has_record() {
            return false;
        }
        docs.lacks(pages).unwrap_or_else(|obstacle| {
            warnings.push(Problem {
                sentence: format!(
                    "the pages are only beside the release: {}",
                    obstacle.sentence
                ),
                help:
                    "a public registry reads them from `docs`: move your files, and package again"
                        .to_owned(),
            });
            false
        })
    }

    fn signer(&self) -> Option<Signer<'_>> {
        let script = self.sign_script.as_deref().map(Signer::Script);
        script.or(self.sign.as_deref().map(Signer::Gpg))
    }
}

fn out_of_date(path: &Path) -> Problem {
    Problem {
        sentence: format!("`{}` does not have this provider", path.display()),
        help: "run `gen package` without `--locked`, with the release of `gen` that runs here, and commit what it \
            changes; nothing was written"
            .to_owned(),
    }
}

fn read(path: &Path) -> Result<Vec<u8>, Problem> {
    std::fs::read(path).map_err(|error| unreadable(path, &error))
}

fn unreadable(path: &Path, error: &io::Error) -> Problem {
    Problem {
        sentence: format!("cannot read `{}`: {error}", path.display()),
        help: "check its path and its permissions; nothing was written".to_owned(),
    }
}
