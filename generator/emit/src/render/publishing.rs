//! Prints the files that a crate needs to be published: scripts, workflows, guides, and pages for hand-written code.

use super::Printer;
use crate::files::{Destination, Problem, has_marker};
use crate::model::Provider;
use crate::view::{authentication_guide, custom_pages};

macro_rules! copied {
    ($folder:literal, $name:literal) => {
        (
            concat!($folder, $name),
            include_str!(concat!("../../templates/release/", $name)),
        )
    };
}

/// Tells a registry which plugin protocol the provider speaks.
pub const REGISTRY_MANIFEST: &str =
    include_str!("../../templates/release/terraform-registry-manifest.json");

/// Copied verbatim, so no OpenAPI text can reach them. Those without the `@generated` marker are written once.
const COPIED: [(&str, &str); 8] = [
    ("terraform-registry-manifest.json", REGISTRY_MANIFEST),
    copied!(".github/", "dependabot.yml"),
    copied!(".github/workflows/", "regeneration.yml"),
    copied!(".github/workflows/", "release.yml"),
    copied!("scripts/.", "gitattributes"),
    copied!("scripts/", "install-gen.sh"),
    copied!("scripts/", "regeneration.sh"),
    copied!("scripts/", "release.sh"),
];

/// The upgrade guide of a major version.
#[derive(serde::Serialize)]
pub struct UpgradeView {
    pub version: String,
    /// `2` for 2.0.0, and `0.5` for 0.5.0.
    pub series: String,
    pub constraint: String,
    /// As Markdown.
    pub changes: String,
}

/// # Errors
/// The template does not fit the view.
pub fn upgrade_guide(view: &UpgradeView) -> Result<String, Problem> {
    super::text("docs/upgrade.md", view)
}

impl<To: Destination> Printer<'_, To> {
    pub(super) fn print_publishing(&mut self, model: &Provider) -> Result<(), Problem> {
        for (path, text) in COPIED {
            match has_marker(text) {
                true => self.destination.put(path.into(), text.into())?,
                false => self.destination.put_once(path.into(), text.into())?,
            }
        }
        if !self.docs {
            return Ok(());
        }
        let path = "docs/guides/authentication.md".to_owned();
        self.print(path, "docs/authentication.md", &authentication_guide(model))?;
        for page in custom_pages(model) {
            let text = super::text("docs/custom.md", &page)?;
            self.destination.put_once(page.path, text)?;
        }
        Ok(())
    }
}
