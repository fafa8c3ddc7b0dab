//! Drives a real `terraform` binary in folders of its own, without a network.

#[cfg(unix)]
mod attached;
mod mirror;
mod output;
mod workspace;

#[cfg(unix)]
pub use attached::Attached;
pub use mirror::{HOST, Mirror, platform};
pub use output::Output;
pub use workspace::Workspace;

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

/// The `terraform` (else `tofu`) on the path. `TERRAFORM_BINARY` names another one.
pub fn terraform_binary() -> Option<&'static PathBuf> {
    static BINARY: OnceLock<Option<PathBuf>> = OnceLock::new();
    BINARY
        .get_or_init(|| {
            if let Some(named) = std::env::var_os("TERRAFORM_BINARY") {
                return Some(PathBuf::from(named));
            }
            let path = std::env::var_os("PATH")?;
            ["terraform", "tofu"].iter().find_map(|name| {
                std::env::split_paths(&path)
                    .map(|folder| folder.join(format!("{name}{}", std::env::consts::EXE_SUFFIX)))
                    .find(|file| file.is_file())
            })
        })
        .as_ref()
}

/// [`terraform_binary`], for a test that is marked `#[ignore = "needs Terraform"]`.
///
/// # Panics
/// When there is none.
#[track_caller]
pub fn require_terraform() -> &'static Path {
    terraform_binary().expect(
        "this test needs Terraform: put `terraform` or `tofu` on the PATH, or set TERRAFORM_BINARY",
    )
}

/// Whether tests can run the real binary; if not, prints that `what` is skipped.
///
/// A test that returns early counts as passed, so prefer `#[ignore]` and [`require_terraform`].
pub fn terraform_available(what: &str) -> bool {
    let available = terraform_binary().is_some();
    if !available {
        eprintln!("skipped: {what} (no terraform on PATH)");
    }
    available
}
