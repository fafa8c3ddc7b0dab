//! Writes the files of a release into a temporary folder, and moves them into place once all are there.
//!
//! ```text
//! dist/1.2.0/release/   the zips, the manifest, the checksums and their signature
//! dist/1.2.0/docs/      the pages
//! dist/mirror/          every version that has been packaged here
//! ```

use super::archive::{self, Hashes, checksum_line, sha256};
use super::contents::Contents;
use super::{Arguments, Release, mirror};
use crate::cli::whole_file;
use crate::files::Problem;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io, panic, thread};
use tempfile::TempDir;

pub use crate::render::REGISTRY_MANIFEST as MANIFEST;

const RELEASE: &str = "release";
const PAGES: &str = "docs";
const CHECKSUMS: &str = "SHA256SUMS";
const SIGNATURE: &str = "SHA256SUMS.sig";

pub struct Staged<'a> {
    out: PathBuf,
    release: Release<'a>,
    folder: TempDir,
    /// By platform.
    hashes: BTreeMap<String, Hashes>,
}

pub struct Written {
    pub release: PathBuf,
    pub pages: Option<PathBuf>,
    pub mirror: PathBuf,
    pub platforms: Vec<String>,
    pub is_signed: bool,
}

impl<'a> Staged<'a> {
    pub fn write(
        out: &Path,
        release: Release<'a>,
        contents: &Contents,
        manifest: &str,
        arguments: &Arguments,
    ) -> Result<Self, Problem> {
        let failed = unwritable(out);
        let is_new_default = arguments.out.is_none() && !out.exists();
        fs::create_dir_all(out).map_err(failed)?;
        if is_new_default {
            fs::write(out.join(".gitignore"), "*\n").map_err(failed)?;
        }
        let folder = tempfile::Builder::new().prefix(".gen-").tempdir_in(out);
        let mut staged = Self {
            out: out.to_owned(),
            release,
            folder: folder.map_err(failed)?,
            hashes: BTreeMap::new(),
        };
        staged.hashes = staged
            .write_zips(contents, !arguments.uncompressed)
            .map_err(failed)?;
        staged.write_checksums(manifest).map_err(failed)?;
        match arguments.signer() {
            Some(signer) => signer.sign(&staged.file(CHECKSUMS), &staged.file(SIGNATURE))?,
            None => staged.keep_signature().map_err(failed)?,
        }
        Ok(staged)
    }

    /// `pages` has paths such as `resources/pet.md`.
    pub fn add_pages(&self, pages: &BTreeMap<String, String>) -> Result<(), Problem> {
        for (path, text) in pages {
            let path = self.folder.path().join(PAGES).join(path);
            let written =
                fs::create_dir_all(path.with_file_name("")).and_then(|()| fs::write(&path, text));
            written.map_err(unwritable(&self.out))?;
        }
        Ok(())
    }

    pub fn finish(self) -> Result<Written, Problem> {
        let failed = unwritable(&self.out);
        let _turn = whole_file::take_turn(self.folder.path());
        let (release, mirror) = (self.target(RELEASE), self.out.join(mirror::FOLDER));
        let is_signed = self.file(SIGNATURE).exists();
        let has_pages = self.folder.path().join(PAGES).exists();
        self.replace(RELEASE)
            .and_then(|()| self.replace(PAGES))
            .map_err(failed)?;
        mirror::add(&mirror, self.release, &release, &self.hashes).map_err(failed)?;
        Ok(Written {
            release,
            pages: has_pages.then(|| self.target(PAGES)),
            mirror,
            platforms: self.hashes.keys().cloned().collect(),
            is_signed,
        })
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

    fn write_checksums(&self, manifest: &str) -> io::Result<()> {
        let zips = self.hashes.iter();
        let mut list = String::from_iter(
            zips.map(|(platform, hashes)| checksum_line(&hashes.zip, &self.release.zip(platform))),
        );
        list += &checksum_line(
            &sha256(manifest.as_bytes()),
            &self.release.file("manifest.json"),
        );
        fs::write(self.file("manifest.json"), manifest)?;
        fs::write(self.file(CHECKSUMS), list)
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

    /// An earlier run's folder moves into the temporary one, and is deleted with that.
    fn replace(&self, part: &str) -> io::Result<()> {
        let (new, target) = (self.folder.path().join(part), self.target(part));
        fs::create_dir_all(target.with_file_name(""))?;
        if target.exists() {
            fs::rename(&target, new.with_extension("old"))?;
        }
        if new.exists() {
            fs::rename(new, target)?;
        }
        Ok(())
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

fn unwritable(out: &Path) -> impl Fn(io::Error) -> Problem + Copy {
    move |error| Problem {
        sentence: format!("cannot write into `{}`: {error}", out.display()),
        help: "check that it is a writable folder with free space, or name another with `--out`"
            .to_owned(),
    }
}
