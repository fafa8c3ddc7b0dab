//! Where this `gen` was built from, and what that means for a crate that takes the SDK from git.
//!
//! | `gen` | A new crate | A crate on `gen`'s repository | A crate on another repository |
//! | --- | --- | --- | --- |
//! | A release | Depends on its repository and commit | Moves to its commit | Keeps its revision |
//! | Any other build | Gets a copy of the SDK | Keeps its revision | Keeps its revision |
//!
//! Only a release moves a crate, because only its commit is known to be in the repository.

use crate::files::Problem;
use crate::view::Sdk;
use reqwest::Url;
use std::path::Path;

/// Git abbreviates a commit to at least this length. A shorter revision is rather the name of a branch.
const SHORTEST_HASH: usize = 7;

#[derive(Clone, Copy)]
pub struct Origin<'a> {
    /// Only a release knows its repository.
    pub repository: Option<&'a str>,
    /// Unknown in a build from sources outside git.
    pub commit: Option<&'a str>,
}

impl<'a> Origin<'a> {
    /// The SDK of a new crate.
    pub(super) fn default_sdk(self) -> Sdk {
        match (self.repository, self.commit) {
            (Some(repository), Some(commit)) => Sdk::Git {
                url: repository.to_owned(),
                revision: commit.to_owned(),
            },
            _ => Sdk::vendored(),
        }
    }

    /// Moves a dependency on the repository of a release to the commit of that release, and keeps any other.
    pub(super) fn update(self, sdk: Sdk) -> Sdk {
        let (Some(repository), Some(commit)) = (self.repository, self.commit) else {
            return sdk;
        };
        match sdk {
            Sdk::Git { url, revision }
                if is_same_repository(&url, repository) && !names(&revision, commit) =>
            {
                let revision = commit.to_owned();
                Sdk::Git { url, revision }
            }
            other => other,
        }
    }

    /// The full hash of `revision`, if it is the commit of this `gen`.
    pub(super) fn resolve(self, revision: &str) -> Option<&'a str> {
        self.commit.filter(|commit| names(revision, commit))
    }

    /// A note if the crate in `folder` may not build with the SDK at `revision`. It fetches no SDK, so it cannot check more.
    pub(super) fn note(self, revision: &str, folder: &Path) -> Option<Problem> {
        let commit = self.commit?;
        if !names(revision, commit) {
            return Some(Problem {
                sentence: format!(
                    "the SDK at revision `{revision}` may be too old: this `gen` was built from {commit:.12}"
                ),
                help: format!(
                    "if the crate does not compile, pass `--sdk URL#{commit:.12}` or `--sdk vendored`"
                ),
            });
        }
        // An existing lock file is the user's: it may have their own dependencies and updates.
        let lock = std::fs::read_to_string(folder.join("Cargo.lock")).ok()?;
        (!lock.contains(&format!("?rev={revision}#"))).then(|| Problem {
            sentence: format!(
                "`Cargo.lock` does not have the SDK of this `gen`, which is commit {commit:.12}"
            ),
            help: "once the crate is regenerated, run `cargo fetch` in it, and commit `Cargo.lock`"
                .to_owned(),
        })
    }
}

/// A warning if `url` has a password, or a user name that may be a token. It does not repeat the URL.
pub(super) fn credentials(url: &str) -> Option<Problem> {
    let url = Url::parse(url).ok()?;
    let may_have_token = url.scheme() != "ssh" && !url.username().is_empty();
    (url.password().is_some() || may_have_token).then(|| Problem {
        sentence: "the git URL of the SDK has credentials, which the crate's files then contain"
            .to_owned(),
        help: "pass `--sdk` the URL without them, and give them to a credential helper of git"
            .to_owned(),
    })
}

fn names(revision: &str, commit: &str) -> bool {
    revision.len() >= SHORTEST_HASH && commit.starts_with(revision)
}

/// `https://git.example/acme/gen` and `ssh://git@git.example/Acme/gen.git` are one repository.
fn is_same_repository(left: &str, right: &str) -> bool {
    let host_and_path = |text: &str| {
        let url = Url::parse(text).ok()?;
        let path = url.path().trim_end_matches('/').trim_end_matches(".git");
        Some(format!("{}{path}", url.host_str().unwrap_or_default()).to_lowercase())
    };
    host_and_path(left).is_some_and(|left| Some(left) == host_and_path(right))
}
