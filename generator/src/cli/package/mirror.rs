//! Adds a release to a mirror. The folder is a filesystem mirror, and behind HTTPS also a network mirror:
//! `HOST/NAMESPACE/NAME/` has the zips, a `VERSION.json` for each version, and `index.json`.

use super::Release;
use super::archive::Hashes;
use super::contents::file_name;
use crate::cli::install::sorted_entries;
use crate::cli::whole_file;
use semver::Version;
use serde_json::{Map, Value as Json, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

pub const FOLDER: &str = "mirror";

/// `zips` is the folder of the release, and `hashes` has its platforms.
pub fn add(
    mirror: &Path,
    release: Release<'_>,
    zips: &Path,
    hashes: &BTreeMap<String, Hashes>,
) -> io::Result<()> {
    for folder in release.address.folders(mirror) {
        fs::create_dir_all(&folder)?;
        // An earlier run may have had other platforms.
        for path in sorted_entries(&folder) {
            if file_name(&path).starts_with(&release.file("")) {
                fs::remove_file(path)?;
            }
        }
        let mut archives = Map::new();
        for (platform, hashes) in hashes {
            let name = release.zip(platform);
            let (original, copy) = (zips.join(&name), folder.join(&name));
            fs::hard_link(&original, &copy).or_else(|_| fs::copy(&original, &copy).map(drop))?;
            let both = [
                format!("h1:{}", hashes.contents),
                format!("zh:{}", hashes.zip),
            ];
            archives.insert(platform.clone(), json!({"hashes": both, "url": name}));
        }
        write(
            &folder.join(format!("{}.json", release.version)),
            &json!({"archives": archives}),
        )?;
        write(
            &folder.join("index.json"),
            &json!({"versions": versions(&folder)}),
        )?;
    }
    Ok(())
}

fn versions(folder: &Path) -> Map<String, Json> {
    let names = sorted_entries(folder)
        .into_iter()
        .map(|path| file_name(&path));
    let versions = names.filter_map(|name| Version::parse(name.strip_suffix(".json")?).ok());
    versions
        .map(|version| (version.to_string(), json!({})))
        .collect()
}

fn write(path: &Path, content: &Json) -> io::Result<()> {
    whole_file::write(path, format!("{content:#}\n")).map_err(io::Error::other)
}
