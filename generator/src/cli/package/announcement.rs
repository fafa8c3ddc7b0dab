//! Prints the result of `gen package`: warnings, the folders, and the files to commit.

use super::output::Written;
use super::{PLATFORMS, Release, approval};
use crate::cli::arguments::Format;
use crate::cli::released::Released;
use crate::cli::status::Status;
use crate::cli::{regenerate, report};
use crate::diagnostic::harmless;
use crate::evolve::Change;
use crate::files::Problem;
use std::path::{Path, PathBuf};

pub struct Announcement<'a> {
    pub release: Release<'a>,
    pub status: &'a Status,
    pub previous: Option<&'a Released>,
    /// Since `previous`.
    pub changes: &'a [Change],
    pub written: &'a Written,
    pub warnings: &'a [Problem],
    /// The project's files that have changed.
    pub to_commit: &'a [PathBuf],
}

impl Announcement<'_> {
    pub fn print(&self, format: Format) {
        for warning in self.warnings.iter().chain(&self.written.warnings) {
            report::message("warning", warning, format);
        }
        if format != Format::Json {
            return report::out(&harmless(&self.text()));
        }
        let written = self.written;
        report::json(&serde_json::json!({
            "source": self.release.address.to_string(),
            "version": self.release.version.to_string(),
            "platforms": written.platforms,
            "signed": written.is_signed,
            "release": written.release.to_string_lossy(),
            "pages": written.pages.as_deref().map(Path::to_string_lossy),
            "mirror": written.mirror.to_string_lossy(),
            "changed": self.names_to_commit(),
            "changes": self.changes,
            "status": approval::json(self.status),
        }));
    }

    fn text(&self) -> String {
        let (Release { address, version }, written) = (self.release, self.written);
        let platforms = if written.platforms == PLATFORMS {
            "all platforms".to_owned()
        } else {
            written.platforms.join(", ")
        };
        let signature = if written.is_signed {
            "signed"
        } else {
            "unsigned"
        };
        let mut text = format!(
            "Packaged {address} {version} for {platforms}, {signature}, in {}\n",
            written.release.display()
        );
        if let Some(previous) = self.previous.filter(|last| last.version != *version) {
            let tally = regenerate::tally(self.changes);
            text += &format!("Since {}: {tally}\n", previous.version);
        }
        let mirror =
            std::path::absolute(&written.mirror).unwrap_or_else(|_| written.mirror.clone());
        text += &format!(
            "Try: terraform init -plugin-dir={}\n",
            report::shell_word(&mirror)
        );
        if !self.to_commit.is_empty() {
            text += &format!("Commit: {}\n", self.names_to_commit().join(" "));
        }
        text
    }

    fn names_to_commit(&self) -> Vec<String> {
        let paths = self.to_commit.iter();
        paths.map(|path| path.display().to_string()).collect()
    }
}
