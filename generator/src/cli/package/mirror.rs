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
use tfsdk_conventions::collections::IntoMap;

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
        let mut archives = Map::new();
        for (platform, hashes) in hashes {
            let name = release.zip(platform);
            let (original, copy) = (zips.join(&name), folder.join(&name));
            if copy.symlink_metadata().is_ok() {
                fs::remove_file(&copy)?;
            }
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

/// The names and checksums of the zips that `folder`, that of the provider, lists for the release's version.
pub fn checksums(folder: &Path, release: Release<'_>) -> Vec<(String, String)> {
    let listing = fs::read(folder.join(format!("{}.json", release.version))).unwrap_or_default();
    let listing: Json = serde_json::from_slice(&listing).unwrap_or_default();
    let archives = listing["archives"].as_object().into_iter().flatten();
    archives
        .map(|(platform, archive)| {
            let hashes = archive["hashes"].as_array().into_iter().flatten();
            let mut zip_hashes = hashes.filter_map(|hash| hash.as_str()?.strip_prefix("zh:"));
            let checksum = zip_hashes.next().unwrap_or_default();
            (release.zip(platform), checksum.to_owned())
        })
        .collect()
}

fn versions(folder: &Path) -> Map<String, Json> {
    let names = sorted_entries(folder)
        .into_iter()
        .map(|path| file_name(&path));
    let versions = names.filter_map(|name| Version::parse(name.strip_suffix(".json")?).ok());
    versions
        .map(|version| (version.to_string(), json!({})))
        .into_map()
}

fn write(path: &Path, content: &Json) -> io::Result<()> {
    whole_file::write(path, format!("{content:#}\n")).map_err(io::Error::other)
}
