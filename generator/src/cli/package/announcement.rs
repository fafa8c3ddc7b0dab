//! Prints the result of `gen package`: warnings, the folders, and the files to commit.

use super::Release;
use super::output::Written;
use crate::cli::arguments::Format;
use crate::cli::report;
use crate::diagnostic::harmless;
use crate::files::Problem;
use std::path::Path;

pub struct Announcement<'a> {
    pub release: Release<'a>,
    pub written: &'a Written,
    pub warnings: &'a [Problem],
    /// The project's files that have changed.
    pub to_commit: &'a [&'a Path],
}

impl Announcement<'_> {
    pub fn print(&self, format: Format) {
        for warning in self.warnings {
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
            "changed": Vec::from_iter(self.to_commit.iter().map(|path| path.to_string_lossy())),
        }));
    }

    fn text(&self) -> String {
        let (Release { address, version }, written) = (self.release, self.written);
        let mut text = format!(
            "Packaged {address} {version} for {}\n",
            written.platforms.join(", ")
        );
        let signature = match written.is_signed {
            true => "signed",
            false => "unsigned; a registry needs `--sign KEY`",
        };
        text += &format!("  Release: {} ({signature})\n", written.release.display());
        if let Some(pages) = &written.pages {
            text += &format!(
                "  Pages:   {} (registries read them from `docs` in the tagged commit)\n",
                pages.display()
            );
        }
        let mirror =
            std::path::absolute(&written.mirror).unwrap_or_else(|_| written.mirror.clone());
        text += &format!("  Mirror:  {}\n", written.mirror.display());
        text += &format!(
            "To try it, run `terraform init -plugin-dir={}`.\n",
            report::shell_word(&mirror)
        );
        if !self.to_commit.is_empty() {
            let names = Vec::from_iter(
                self.to_commit
                    .iter()
                    .map(|path| format!("`{}`", path.display())),
            );
            text += &format!("Commit {} with the release.\n", names.join(" and "));
        }
        text
    }
}
