//! Writes the files of a release into a temporary folder, and moves them into place once all are there. It deletes
//! only what an earlier run has listed, so the folder may have the author's files too.
//!
//! ```text
//! dist/1.2.0/release/   the zips, the manifest, the checksums and their signature
//! dist/1.2.0/docs/      the pages
//! dist/mirror/          every version that has been packaged here
//! ```

use super::archive::{self, Hashes, checksum_line, parse_checksums, sha256};
use super::contents::{Contents, file_name};
use super::packaged::Packaged;
use super::pages::{self, PageFolder, Pages};
use super::{Arguments, Release, mirror, signature};
use crate::cli::install::sorted_entries;
use crate::cli::whole_file;
use crate::files::Problem;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io, panic, thread};
use tempfile::TempDir;

pub use crate::render::REGISTRY_MANIFEST as MANIFEST;

pub const RELEASE: &str = "release";
pub const CHECKSUMS: &str = "SHA256SUMS";
const SIGNATURE: &str = "SHA256SUMS.sig";

pub struct Staged<'a> {
    out: PathBuf,
    release: Release<'a>,
    folder: TempDir,
    /// By platform.
    hashes: BTreeMap<String, Hashes>,
    /// The files of an earlier run that `--replace` deletes.
    obsolete: Vec<PathBuf>,
    /// `None` if the folder of the release has them already.
    pages: Option<&'a Pages>,
    is_signed: bool,
    warnings: Vec<Problem>,
    /// Other projects may share the mirror.
    _turn: Option<fs::File>,
}

pub struct Written {
    pub release: PathBuf,
    pub pages: Option<PathBuf>,
    pub mirror: PathBuf,
    pub platforms: Vec<String>,
    pub is_signed: bool,
    pub warnings: Vec<Problem>,
}

impl<'a> Staged<'a> {
    pub fn write(
        out: &Path,
        release: Release<'a>,
        contents: &Contents,
        manifest: &str,
        arguments: &Arguments,
    ) -> Result<Self, Problem> {
        contents.check_executables()?;
        let failed = unwritable(out);
        let is_new_default = arguments.out.is_none() && !out.exists();
        fs::create_dir_all(out).map_err(failed)?;
        if is_new_default {
            fs::write(out.join(".gitignore"), "*\n").map_err(failed)?;
        }
        let folder = tempfile::Builder::new().prefix(".gen-").tempdir_in(out);
        let folder = folder.map_err(failed)?;
        let mut staged = Self {
            out: out.to_owned(),
            release,
            _turn: whole_file::take_turn(folder.path()),
            folder,
            hashes: BTreeMap::new(),
            obsolete: Vec::new(),
            pages: None,
            is_signed: false,
            warnings: Vec::new(),
        };
        staged.hashes = staged
            .write_zips(contents, !arguments.uncompressed)
            .map_err(failed)?;
        let checksums = staged.write_checksums(manifest).map_err(failed)?;
        if arguments.signer().is_none() {
            staged.keep_signature().map_err(failed)?;
        }
        staged.compare_with_packaged(&parse_checksums(&checksums), arguments)?;
        staged.sign(arguments)?;
        Ok(staged)
    }

    /// Fails if the author's file is in the way of a page.
    pub fn add_pages(&mut self, pages: &'a Pages) -> Result<(), Problem> {
        self.pages = self.page_folder().lacks(pages)?.then_some(pages);
        Ok(())
    }

    pub fn finish(self) -> Result<Written, Problem> {
        let failed = unwritable(&self.out);
        let (release, mirror) = (self.target(RELEASE), self.out.join(mirror::FOLDER));
        self.move_into_place().map_err(failed)?;
        mirror::add(&mirror, self.release, &release, &self.hashes).map_err(failed)?;
        if let Some(pages) = self.pages {
            self.page_folder().write(pages)?;
        }
        Ok(Written {
            release,
            pages: Some(self.target(pages::FOLDER)).filter(|folder| folder.is_dir()),
            mirror,
            platforms: self.hashes.keys().cloned().collect(),
            is_signed: self.is_signed,
            warnings: self.warnings,
        })
    }

    /// A packaged version may gain platforms and a signature. Anything else needs `--replace`.
    fn compare_with_packaged(
        &mut self,
        checksums: &BTreeMap<String, String>,
        arguments: &Arguments,
    ) -> Result<(), Problem> {
        let packaged = Packaged::find(&self.out, self.release);
        self.obsolete = packaged.obsolete(checksums, self.release);
        let mut lost = packaged.lost(checksums);
        let earlier_signature = self.target(RELEASE).join(self.release.file(SIGNATURE));
        let will_be_signed = arguments.signer().is_some() || self.file(SIGNATURE).exists();
        if earlier_signature.exists() && !will_be_signed {
            lost.push(SIGNATURE);
            self.obsolete.push(earlier_signature);
        }
        let effects: Vec<String> = [("changes", packaged.changed(checksums)), ("loses", lost)]
            .into_iter()
            .filter(|(_, names)| !names.is_empty())
            .map(|(verb, names)| format!("{verb} {}", self.release.endings(&names)))
            .collect();
        if effects.is_empty() {
            return Ok(());
        }
        let sentence = format!(
            "version {} is already packaged in `{}`, and {}",
            self.release.version,
            self.out.display(),
            effects.join(", and ")
        );
        if !arguments.replace {
            let help = "pass a new version, or the earlier run's options; if nobody has received it, pass \
                `--replace`; nothing was written"
                .to_owned();
            return Err(Problem { sentence, help });
        }
        let help = "whoever has installed it must remove it from `.terraform.lock.hcl`".to_owned();
        self.warnings.push(Problem { sentence, help });
        Ok(())
    }

    fn sign(&mut self, arguments: &Arguments) -> Result<(), Problem> {
        let path = self.file(SIGNATURE);
        if let Some(signer) = arguments.signer() {
            signer.sign(&self.file(CHECKSUMS), &path)?;
        }
        if path.exists() {
            let verdict = signature::judge(&super::read(&path)?, self.release.address)?;
            self.is_signed = verdict.is_signed;
            self.warnings.extend(verdict.warning);
        }
        Ok(())
    }

    /// Each on a thread of its own.
    fn write_zips(
        &self,
        contents: &Contents,
        is_compressed: bool,
    ) -> io::Result<BTreeMap<String, Hashes>> {
        let folder = self.folder.path().join(RELEASE);
        fs::create_dir(&folder)?;
        thread::scope(|scope| {
            let workers = Vec::from_iter(contents.platforms.iter().map(|(platform, files)| {
                let path = folder.join(self.release.zip(platform));
                scope.spawn(move || -> io::Result<(String, Hashes)> {
                    let zip = archive::zip(files, is_compressed)?;
                    fs::write(path, &zip)?;
                    Ok((platform.clone(), Hashes::of(&zip, files)))
                })
            }));
            let results = workers.into_iter().map(|worker| worker.join());
            results
                .map(|result| result.unwrap_or_else(|cause| panic::resume_unwind(cause)))
                .collect()
        })
    }

    fn write_checksums(&self, manifest: &str) -> io::Result<String> {
        let zips = self.hashes.iter();
        let mut list = String::from_iter(
            zips.map(|(platform, hashes)| checksum_line(&hashes.zip, &self.release.zip(platform))),
        );
        list += &checksum_line(
            &sha256(manifest.as_bytes()),
            &self.release.file("manifest.json"),
        );
        fs::write(self.file("manifest.json"), manifest)?;
        fs::write(self.file(CHECKSUMS), &list)?;
        Ok(list)
    }

    /// The signature of an earlier run still holds if the checksums are the same.
    fn keep_signature(&self) -> io::Result<()> {
        let earlier = |ending| fs::read(self.target(RELEASE).join(self.release.file(ending)));
        match (earlier(CHECKSUMS), earlier(SIGNATURE)) {
            (Ok(list), Ok(signature)) if list == fs::read(self.file(CHECKSUMS))? => {
                fs::write(self.file(SIGNATURE), signature)
            }
            _ => Ok(()),
        }
    }

    fn move_into_place(&self) -> io::Result<()> {
        for path in &self.obsolete {
            fs::remove_file(path)?;
        }
        let target = self.target(RELEASE);
        fs::create_dir_all(&target)?;
        for path in sorted_entries(&self.folder.path().join(RELEASE)) {
            fs::rename(&path, target.join(file_name(&path)))?;
        }
        Ok(())
    }

    fn page_folder(&self) -> PageFolder {
        PageFolder::of_release(self.out.join(self.release.version.to_string()))
    }

    fn file(&self, ending: &str) -> PathBuf {
        self.folder
            .path()
            .join(RELEASE)
            .join(self.release.file(ending))
    }

    fn target(&self, part: &str) -> PathBuf {
        self.out.join(self.release.version.to_string()).join(part)
    }
}

/// The crate's own manifest, which must name the protocol that the provider speaks.
pub fn manifest_of_crate(folder: &Path) -> Result<String, Problem> {
    let path = folder.join("terraform-registry-manifest.json");
    let Ok(text) = fs::read_to_string(&path) else {
        return Ok(MANIFEST.to_owned());
    };
    let manifest: serde_json::Value = serde_json::from_str(&text).unwrap_or_default();
    let protocols = manifest["metadata"]["protocol_versions"].as_array();
    let mut protocols = protocols.into_iter().flatten();
    if protocols.any(|protocol| protocol.as_str().is_some_and(|text| text.starts_with("6."))) {
        return Ok(text);
    }
    Err(Problem {
        sentence: format!("`{}` is not JSON that names protocol 6", path.display()),
        help: "set `metadata.protocol_versions` to `[\"6.0\"]`, or delete the file; nothing was written".to_owned(),
    })
}

fn unwritable(out: &Path) -> impl Fn(io::Error) -> Problem + Copy {
    move |error| Problem {
        sentence: format!("cannot write into `{}`: {error}", out.display()),
        help: "check that it is a writable folder with free space, or name another with `--out`"
            .to_owned(),
    }
}
