//! `gen package`: writes a release of the provider for registries and mirrors, without a compiler.
//!
//! A zip has the runtime with the model beside it or, under `--crate`, a crate's own executable. The *record* is the
//! model of the last release, which the project keeps beside its lock.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where do the runtimes come from? | `runtimes`, `download` |
//! | What is in a zip? | `contents`, `old_provider`, `archive` |
//! | May the provider have this version? | `previous`, `record` |
//! | Which files are written? | `output`, `signature`, `mirror`, `pages` |
//! | What is printed? | `announcement` |

mod announcement;
mod archive;
mod contents;
mod download;
mod mirror;
mod old_provider;
mod output;
mod pages;
mod previous;
mod record;
mod runtimes;
mod signature;

use super::arguments::{InputArguments, OF_DOCUMENTS};
use super::install::{Address, History, Purpose, Request, Stop};
use super::{DONE, project, regenerate};
use crate::evolve::Lock;
use crate::files::Problem;
use announcement::Announcement;
use clap::builder::PossibleValuesParser;
use contents::Contents;
use gen_runtime::PREFIX;
use output::Staged;
use previous::Previous;
use record::Record;
use runtimes::Runtimes;
use semver::Version;
use signature::Signer;
use std::io;
use std::path::{Path, PathBuf};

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
It writes the files for a registry into dist/VERSION/release, the provider's pages into
dist/VERSION/docs, and a mirror into dist/mirror. Commit the two files that it writes into the
project: the lock, and NAMESPACE_NAME.released.yaml, by which it finds breaking changes.

Examples:
  gen package --version 1.2.0 --sign FINGERPRINT
  gen package --version 1.2.0 --platform linux_amd64,darwin_arm64 --runtimes runtimes
  gen package --version 1.2.0 --sign FINGERPRINT --locked    # in CI

Exit codes: 0 done, 1 errors or a version that is too low, 2 usage, 3 `--locked` found differences";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, disable_version_flag = true)]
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

    /// Fail if the lock or the record of the last release would change
    #[arg(long, conflicts_with_all = ["lock", "no_lock", "update"])]
    locked: bool,

    /// Do not compress the zips, which is slow in an unoptimised `gen`
    #[arg(long)]
    uncompressed: bool,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

/// A tag's `v` is accepted. Terraform ignores build metadata, so two such versions would be one.
fn version(text: &str) -> Result<Version, String> {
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
    let root = project::root(input);
    let out = arguments.out_in(root);
    let request = Request {
        input,
        history: &History::of(input, None, Some(&out.join(mirror::FOLDER)))?,
        purpose: Purpose::Package,
        is_locked: arguments.locked,
        release: gen_release,
    };
    let next = request.successor()?;
    let release = arguments.release(&next.address);
    let record = Record::find(&project::lock_folders(input), &next.address);
    if let Some(previous) = arguments.previous(&record)? {
        if next.is_fresh() {
            return Err(previous.lost_lock("no lock is used").into());
        }
        previous.admit(release.version, &next.model, input)?;
    }
    let edits = request.edits(&next)?;
    let new_record = record.updated(release.version, next.package.yaml());
    let changed_lock = edits.lock.is_some().then_some(edits.lock_path.as_path());
    let changed = Vec::from_iter(
        changed_lock
            .into_iter()
            .chain(new_record.as_ref().map(|_| record.path())),
    );
    if let (true, Some(path)) = (arguments.locked, changed.first()) {
        return Err(Stop::Differs(out_of_date(path)));
    }

    let runtimes = Runtimes::open(arguments.runtimes.as_deref(), repository, input.format)?;
    let mut contents = Contents::of_model(&next, release, &runtimes, &arguments.platforms())?;
    contents.add_licences(root, release)?;
    let pages = pages::render(&next.model, root, input)?;
    let staged = Staged::write(&out, release, &contents, output::MANIFEST, arguments)?;
    staged.add_pages(&pages)?;

    // The project comes first: a release without its lock could not be continued.
    request.preserve(request.broken_lock(&next))?;
    request.write(&next, &edits)?;
    if let Some(text) = &new_record {
        record.write(text)?;
    }
    let written = staged.finish()?;
    let announcement = Announcement {
        release,
        written: &written,
        warnings: &contents.warnings,
        to_commit: &changed,
    };
    announcement.print(input.format);
    Ok(())
}

/// Changes nothing in the project: the crate's model is its lock, and its tags record the releases.
fn package_crate(arguments: &Arguments, folder: &Path) -> Result<(), Stop> {
    let input = &arguments.input;
    let understood = regenerate::replayed(&folder.join("model.yaml"), input, &Lock::default());
    let model = understood.ok_or(Stop::Reported)?.model;
    let address = Address::parse(&model.registry)?;
    let release = arguments.release(&address);
    if let Some(previous) = arguments.previous(&Record::find(&[folder.to_owned()], &address))? {
        previous.admit(release.version, &model, input)?;
    }
    let mut contents = Contents::of_crate(folder, &model, release, &arguments.platform)?;
    contents.add_licences(folder, release)?;
    let own_manifest = std::fs::read_to_string(folder.join("terraform-registry-manifest.json"));
    let manifest = own_manifest.as_deref().unwrap_or(output::MANIFEST);
    let staged = Staged::write(
        &arguments.out_in(folder),
        release,
        &contents,
        manifest,
        arguments,
    )?;
    let announcement = Announcement {
        release,
        written: &staged.finish()?,
        warnings: &contents.warnings,
        to_commit: &[],
    };
    announcement.print(input.format);
    Ok(())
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

    fn previous(&self, record: &Record) -> Result<Option<Previous>, Problem> {
        match &self.previous {
            Some(named) => Ok(Some(named.clone())),
            None => record.previous(),
        }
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
