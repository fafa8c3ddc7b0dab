//! Phase 5, overrides: applies the mapping's `attributes`, `rules` and `relations`, and hides the secrets that these
//! have copied or reshaped.
//!
//! It may change, rename or remove any attribute. Afterwards the names are final, and a rule of inference must ask
//! `decided` before it changes anything that the mapping can set.

use crate::diagnostic::Sink;
use crate::lower::context::Subject;
use crate::lower::overrides::attribute_paths;
use crate::lower::overrides::rules::Settings;
use crate::lower::resource::{apply_overrides, secrets};
use crate::mapping::ResourceMapping;
use crate::model::Resource;
use crate::openapi::Operation;

/// Returns the entry for the later phases: it includes the keys of matching rules, and its paths are resolved.
pub fn apply(
    subject: Subject<'_>,
    create: &Operation,
    settings: &Settings<'_>,
    resource: &mut Resource,
    sink: &mut Sink,
) -> Option<ResourceMapping> {
    let completed = settings.completed(&resource.attributes);
    let subject = subject.with_entry(completed.as_ref().or(subject.entry));
    apply_overrides(subject, settings, resource, sink);
    secrets::mark_copies(subject, &mut resource.attributes);
    secrets::mark_reshaped(subject, create, settings, resource);
    let mut entry = subject.entry?.clone();
    attribute_paths::resolve(&mut entry, &resource.attributes);
    Some(entry)
}
