//! Writes and reads zips, and computes their hashes. A zip's bytes depend only on its files' names, contents and modes.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ring::digest::{SHA256, digest};
use std::collections::BTreeMap;
use std::io::{self, Cursor, Read as _, Write as _};
use tfsdk_conventions::collections::IntoMap;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, ZipArchive, ZipWriter};

/// By path, with `/` between names.
pub type Files = BTreeMap<String, Entry>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub bytes: Vec<u8>,
    pub is_executable: bool,
}

impl Entry {
    pub fn plain(bytes: Vec<u8>) -> Self {
        Self {
            bytes,
            is_executable: false,
        }
    }

    pub fn executable(bytes: Vec<u8>) -> Self {
        Self {
            bytes,
            is_executable: true,
        }
    }
}

/// The hashes by which `.terraform.lock.hcl` knows a package.
pub struct Hashes {
    /// The SHA-256 checksum of the zip, which a lock file has after `zh:`.
    pub zip: String,
    /// What it has after `h1:`.
    pub contents: String,
}

impl Hashes {
    /// `h1` is the hash of the lines that `sha256sum` prints for the files, in the order of their paths.
    pub fn of(zip: &[u8], files: &Files) -> Self {
        let lines = files
            .iter()
            .map(|(path, entry)| checksum_line(&sha256(&entry.bytes), path));
        Self {
            zip: sha256(zip),
            contents: STANDARD.encode(digest(&SHA256, String::from_iter(lines).as_bytes())),
        }
    }
}

pub fn sha256(bytes: &[u8]) -> String {
    let checksum = digest(&SHA256, bytes);
    checksum
        .as_ref()
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

pub fn checksum_line(checksum: &str, name: &str) -> String {
    format!("{checksum}  {name}\n")
}

/// The output of `sha256sum`, which puts `*` before a file that it has read as binary. By file name.
pub fn parse_checksums(list: &str) -> BTreeMap<String, String> {
    let entries = list.lines().filter_map(|line| line.split_once(' '));
    let entry = |(checksum, name): (&str, &str)| {
        (
            name.trim_start_matches([' ', '*']).to_owned(),
            checksum.to_lowercase(),
        )
    };
    entries.map(entry).into_map()
}

/// It has no entries for folders, which would change the `h1` of the zip but not of the unpacked package.
pub fn zip(files: &Files, is_compressed: bool) -> io::Result<Vec<u8>> {
    let method = match is_compressed {
        true => CompressionMethod::Deflated,
        false => CompressionMethod::Stored,
    };
    let options = SimpleFileOptions::default()
        .compression_method(method)
        .last_modified_time(DateTime::default());
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, entry) in files {
        let mode = if entry.is_executable { 0o755 } else { 0o644 };
        writer.start_file(path, options.unix_permissions(mode))?;
        writer.write_all(&entry.bytes)?;
    }
    Ok(writer.finish()?.into_inner())
}

pub fn unzip_text(zip: &[u8], path: &str) -> io::Result<String> {
    let mut archive = ZipArchive::new(Cursor::new(zip))?;
    let file = archive.by_name(path)?;
    io::read_to_string(file)
}

/// The files of a zip by their last names, so that none leads out of a folder.
pub fn unzip_flat(zip: &[u8]) -> io::Result<Files> {
    let mut archive = ZipArchive::new(Cursor::new(zip))?;
    let mut files = Files::new();
    for index in 0..archive.len() {
        let mut file = archive.by_index(index)?;
        let name = file
            .name()?
            .rsplit(['/', '\\'])
            .next()
            .unwrap_or_default()
            .to_owned();
        if file.is_file() {
            let mut bytes = Vec::new();
            file.read_to_end(&mut bytes)?;
            files.insert(name, Entry::plain(bytes));
        }
    }
    Ok(files)
}
