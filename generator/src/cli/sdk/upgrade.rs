//! Moves a crate that another release of `gen` wrote to the SDK of this one, because generated code fits no other.
//!
//! | The crate takes the SDK from | A regeneration |
//! | --- | --- |
//! | Its vendored copy, or a checkout | Replaces the copy; checks the checkout's API level |
//! | A registry | Requires this release's version |
//! | Git, at a revision that `origin` has not moved | Stops |
//! | A workspace that has another version or revision | Stops |
//!
//! With `--sdk`, the author has decided, and gets at most a warning.

use super::{Origin, workspace_around};
use crate::files::Problem;
use crate::source::top_level_value;
use crate::view::Sdk;
use std::path::Path;

const RELEASE: &str = env!("CARGO_PKG_VERSION");

/// Whether `folder` has a crate, and this release has not written it.
pub fn is_from_other_release(folder: &Path) -> bool {
    let model = folder.join("model.yaml");
    model.is_file() && top_level_value(&model, "gen_version").as_deref() != Some(RELEASE)
}

/// Returns a message with its level, if there is something to report.
pub fn follow(
    sdk: &mut Sdk,
    is_chosen: bool,
    folder: &Path,
    origin: Origin<'_>,
) -> Result<Option<(&'static str, Problem)>, Problem> {
    let source = match sdk {
        Sdk::Workspace(_) => workspace_around(folder).and_then(|around| around.sdk),
        _ => Some(sdk.clone()),
    };
    let Some(other) = source.and_then(|source| other_release(&source, origin)) else {
        return Ok(None);
    };
    let sentence =
        format!("the crate's SDK is {other}, but its new code needs that of gen {RELEASE}");
    let problem = |help: &str| Problem {
        sentence,
        help: help.to_owned(),
    };
    match sdk {
        // `Origin::note` reports such a revision.
        Sdk::Git { .. } if is_chosen => Ok(None),
        _ if is_chosen => Ok(Some((
            "warning",
            problem("if it does not compile, pass `--sdk vendored`"),
        ))),
        Sdk::Version(requirement) => {
            RELEASE.clone_into(requirement);
            let help =
                "`Cargo.toml` moves to that version; run `cargo fetch`, and commit `Cargo.lock`";
            Ok(Some(("note", problem(help))))
        }
        Sdk::Workspace(_) => Err(problem(
            "update `tfsdk-rest` and `tfsdk-acceptance` under `[workspace.dependencies]`, and run once with `--sdk workspace`; nothing was written",
        )),
        _ => Err(problem(
            "run once with `--sdk URL#COMMIT`, for the commit that `gen --version` prints, or with `--sdk vendored`; nothing was written",
        )),
    }
}

/// Such as ``version `0.1` ``, unless `source` is known to be this release.
fn other_release(source: &Sdk, origin: Origin<'_>) -> Option<String> {
    match source {
        Sdk::Version(requirement) if !admits(requirement, RELEASE) => {
            Some(format!("version `{requirement}`"))
        }
        Sdk::Git { revision, .. } if origin.resolve(revision).is_none() => {
            Some(format!("at revision `{revision}`"))
        }
        _ => None,
    }
}

/// Whether the requirement names the release or its series, as `=0.2.1` and `0.2` do for 0.2.1.
fn admits(requirement: &str, release: &str) -> bool {
    let version = requirement.trim_start_matches(['=', '^', '~', ' ']);
    let series = release.rsplit_once('.').map(|(series, _)| series);
    version == release || series == Some(version)
}
