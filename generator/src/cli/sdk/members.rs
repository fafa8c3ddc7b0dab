//! Decides whether a crate's folder is a member of a Cargo workspace around it.

use super::{absolute, manifest, relative};
use crate::files::Problem;
use crate::view::Sdk;
use std::path::{Path, PathBuf};
use toml_edit::Item;

/// The root of the workspace whose `members` include `folder`.
pub fn workspace_of(folder: &Path) -> Option<PathBuf> {
    let folder = absolute(folder);
    let mut ancestors = folder.ancestors().skip(1);
    let (root, workspace) =
        ancestors.find_map(|root| Some((root, manifest(root)?.remove("workspace")?)))?;
    let paths = |key: &str| {
        let entries = workspace
            .get(key)
            .and_then(Item::as_array)
            .into_iter()
            .flatten();
        Vec::from_iter(entries.filter_map(|entry| Some(root.join(entry.as_str()?))))
    };
    let members = paths("members");
    let is_excluded = paths("exclude").iter().any(|path| folder.starts_with(path));
    let is_matched = members.iter().any(|pattern| matches_path(pattern, &folder));
    (members.contains(&folder) || is_matched && !is_excluded).then(|| root.to_owned())
}

/// A warning if the crate is a workspace of its own, which Cargo does not accept as a member of another.
pub fn nested_workspace(sdk: &Sdk, folder: &Path) -> Option<Problem> {
    let has_joined = manifest(folder).is_some_and(|own| !own.contains_key("workspace"));
    if matches!(sdk, Sdk::Workspace(_)) || has_joined {
        return None;
    }
    let root = workspace_of(folder)?;
    Some(Problem {
        sentence: format!(
            "the crate is a workspace of its own, and `members` in `{}` includes it",
            root.join("Cargo.toml").display()
        ),
        help: format!(
            "the crate builds; for that workspace to build too, list {:?} under its `exclude`, and not under `members`",
            relative(&root, folder)
        ),
    })
}

fn matches_path(pattern: &Path, path: &Path) -> bool {
    let [pattern, path] =
        [pattern, path].map(|path| PathBuf::from_iter(path.components()).into_os_string());
    matches(pattern.as_encoded_bytes(), path.as_encoded_bytes())
}

/// A glob with `*`, `**` and `?`.
fn matches(pattern: &[u8], text: &[u8]) -> bool {
    match (pattern, text) {
        ([b'*', b'*', b'/', rest @ ..] | [b'*', b'*', rest @ ..], _) => {
            (0..=text.len()).any(|start| matches(rest, &text[start..]))
        }
        ([b'*', rest @ ..], [] | [b'/', ..]) => matches(rest, text),
        ([b'*', rest @ ..], [_, later @ ..]) => matches(rest, text) || matches(pattern, later),
        ([wanted, rest @ ..], [found, later @ ..]) => {
            (wanted == found || *wanted == b'?') && matches(rest, later)
        }
        _ => pattern.is_empty() && text.is_empty(),
    }
}
