//! The `runtime.json` of a package: a checksum, and the part of the model that a running provider needs.
//!
//! Terraform starts a provider several times in a run. So the runtime leaves the whole model, the `model.yaml` beside
//! this file, to `gen`.

use gen_model::model::{Attributes, Fact, Provider};
use std::path::Path;
use tfsdk::Diagnostics;

pub const NAME: &str = "runtime.json";

/// The facts of attributes that the declaration depends on, through the key of a resource.
const NEEDED: [Fact; 2] = [Fact::FillsId, Fact::FillsParent];

const BEFORE_MODEL: &str = "\"model\":";
const AFTER_MODEL: &str = "}\n";

const REINSTALL: &str = "Restore the package from a copy, or delete the folder `.terraform` and run `terraform init`. If \
    `gen install` wrote it, run that again, follow its advice, and run `terraform init -upgrade`.";

/// The file's text.
///
/// # Errors
/// The model has no JSON form, which is a bug.
pub fn text(model: &Provider) -> serde_json::Result<String> {
    let json = serde_json::to_string(&without_documentation(model.clone()))?;
    Ok(format!(
        "{}{BEFORE_MODEL}{json}{AFTER_MODEL}",
        header(&json)
    ))
}

fn header(json: &str) -> String {
    format!("{{\"crc32\":\"{:08x}\",", crc32fast::hash(json.as_bytes()))
}

fn without_documentation(mut model: Provider) -> Provider {
    model.references.clear();
    model.pages.clear();
    model.candidates.clear();
    for skipped in &mut model.skipped {
        skipped.reason.clear();
    }
    for resource in model.resources.values_mut() {
        resource.reasons.clear();
        resource.doubts.retain(|doubt| doubt.is(Fact::UpdateUnused));
        strip(&mut resource.attributes);
    }
    for source in model.data_sources.values_mut() {
        source.reasons.clear();
        strip(&mut source.attributes);
    }
    for action in model.actions.values_mut() {
        action.reasons.clear();
        strip(&mut action.arguments);
    }
    for ephemeral in model.ephemeral.values_mut() {
        ephemeral.reasons.clear();
        strip(&mut ephemeral.attributes);
    }
    model.objects.values_mut().for_each(strip);
    model
}

fn strip(attributes: &mut Attributes) {
    // Only the name of a shared object is written here.
    if attributes.shared().is_some() {
        return;
    }
    for attribute in attributes.values_mut() {
        attribute.example = None;
        let reasons = attribute.reasons.iter();
        let needed = reasons.filter(|reason| NEEDED.iter().any(|fact| reason.is(*fact)));
        attribute.reasons = needed.cloned().collect();
        if let Some(object) = attribute.kind.object_mut() {
            strip(object);
        }
    }
}

/// Reads the model in `folder` without checks, which ran when it was packaged.
///
/// # Errors
/// The file is missing, has changed, or is from another version of `gen`.
pub fn load(folder: &Path) -> Result<Provider, Diagnostics> {
    let path = folder.join(NAME);
    let failed = |summary: &str, what: &str| {
        Diagnostics::from_error(summary, format!("{} {what}. {REINSTALL}", path.display()))
    };
    let damaged = |what: &str| failed("The installed provider is damaged", what);
    let text = std::fs::read_to_string(&path)
        .map_err(|error| damaged(&format!("cannot be read: {error}")))?;
    let json = intact_model(&text).ok_or_else(|| damaged("has changed since it was installed"))?;
    linked(json).ok_or_else(|| {
        failed(
            "The provider's model is too new",
            "was written by another version of gen than the executable beside it",
        )
    })
}

fn intact_model(text: &str) -> Option<&str> {
    let (start, rest) = text.split_once(BEFORE_MODEL)?;
    let json = rest.strip_suffix(AFTER_MODEL)?;
    (start == header(json)).then_some(json)
}

fn linked(json: &str) -> Option<Provider> {
    let mut model: Provider = serde_json::from_str(json).ok()?;
    model.link().ok()?;
    Some(model)
}
