//! Checks the examples of the registry pages for `gen test`: generated ones run on the mock, and handwritten ones are
//! validated. `configuration` reads the text that is published, and `run` gives its blocks to the provider.

mod configuration;
mod nesting;
mod ownership;
mod run;

pub use run::{Examples, Verdict};

use crate::files::{HANDWRITTEN, Handwritten, Problem};
use crate::model::Provider;
use crate::view::{Crate, Sdk};
use std::collections::BTreeSet;
use std::path::Path;

pub struct Example {
    /// In the crate.
    pub path: String,
    text: String,
    /// Where its author wrote it; `None` if it is generated.
    pub source: Option<String>,
}

impl Example {
    /// The name of its folder.
    pub fn type_name(&self) -> &str {
        self.path.rsplit('/').nth(1).unwrap_or_default()
    }

    pub fn mentions(&self, type_name: &str) -> bool {
        self.text.contains(&format!("\"{type_name}\""))
    }

    pub fn is_of_resource(&self) -> bool {
        self.path.ends_with("/resource.tf")
    }
}

/// The type names of the resources whose example is in the mapping, or handwritten in the crate in `folder`.
pub fn resources_with_own(model: &Provider, folder: &Path) -> Result<BTreeSet<String>, Problem> {
    let handwritten = Handwritten::read(folder)?.documentation;
    let has_own = |name: &&String| {
        let page = model.pages.get(*name);
        page.is_some_and(|page| !page.examples.is_empty())
            || handwritten.contains_key(&format!(
                "{HANDWRITTEN}/examples/resources/{name}/resource.tf"
            ))
    };
    Ok(model.resources.keys().filter(has_own).cloned().collect())
}

/// The example of each type, and the other Terraform files that the crate in `folder` has by hand.
pub fn all(model: &Provider, folder: &Path) -> Result<Vec<Example>, Problem> {
    let handwritten = Handwritten::read(folder)?.documentation;
    let sdk = Sdk::vendored();
    let views = Crate::new(model, &sdk);
    let mut all = Vec::new();
    for view in views.examples().filter(|_| model.docs) {
        let mut example = Example {
            path: view.path,
            text: view.text,
            source: None,
        };
        let name = example.type_name();
        let is_usage = ["resource.tf", "data-source.tf", "action.tf"]
            .iter()
            .any(|one| example.path.ends_with(one));
        let is_mapped = model
            .pages
            .get(name)
            .is_some_and(|one| !one.examples.is_empty())
            && (example.is_of_resource() || !model.resources.contains_key(name));
        if !is_usage || handwritten.contains_key(&format!("{HANDWRITTEN}/{}", example.path)) {
            continue;
        } else if is_mapped {
            example.source = Some(format!(
                "the mapping's `examples` of `{}`",
                model.entry_of(name)
            ));
        }
        all.push(example);
    }
    let own = handwritten
        .into_iter()
        .filter(|(path, _)| path.ends_with(".tf") || path.ends_with(".hcl"));
    all.extend(own.map(|(path, text)| Example {
        path: path[HANDWRITTEN.len() + 1..].to_owned(),
        text,
        source: Some(folder.join(path).display().to_string()),
    }));
    Ok(all)
}
