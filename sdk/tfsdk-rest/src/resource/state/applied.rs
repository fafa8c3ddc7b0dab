//! Records what a successful write has applied, whatever the mapping makes of it. A later release of the provider may
//! need it: an argument that it resets on removal, say, was perhaps a plain one before.

use crate::convergence::{create_only, ignored, mark_configured};
use crate::declaration::{Attribute, Kind, Presence, Resource};
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::plan::write_only_versions;
use crate::value::{elements, member};
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(crate) fn note_applied(resource: &RestResource, config: &Value) {
    let declaration = resource.declaration;
    let mut record = resource.private.get();
    write_only_versions::remember(declaration, config, &mut record.write_only);
    record.untracked.clear();
    record.create_only = create_only::configured(declaration, config);
    record.configured = Some(ignored::outline(declaration.attributes, config));
}

/// Completes `record` with what the last applied configuration means under this mapping.
pub(crate) fn recall_applied(
    declaration: &'static Resource,
    record: &mut Record,
    config: &Value,
    prior: &Value,
) {
    let attributes = declaration.attributes;
    let Some(outline) = &record.configured else {
        return;
    };
    if lacks_sent_value(attributes, outline, prior) {
        record.created = false;
    }
    if Kind::Object(attributes).has(keeps_prior) && *outline != ignored::outline(attributes, config)
    {
        let applied = ignored::configured_part(attributes, outline, prior);
        let create_only = create_only::configured(declaration, &applied);
        record.create_only.extend(create_only);
        if Kind::Object(attributes).has(|one| keeps_prior(one) && one.is_reset()) {
            let memory = Arc::make_mut(&mut record.memory);
            mark_configured(attributes, [&applied, prior], memory);
        }
    }
}

/// Records the write-only values whose version is among the attributes that the schema has just gained.
pub(crate) fn note_untracked(resource: &RestResource, added: &[String]) {
    for (secret, version) in resource.declaration.binding.versions {
        if added.iter().any(|one| one == version) && !added.iter().any(|one| one == secret) {
            resource
                .private
                .get()
                .untracked
                .insert((*secret).to_owned());
        }
    }
}

fn keeps_prior(attribute: &Attribute) -> bool {
    attribute.presence == Presence::OptionalComputed
}

/// Whether `state` lacks a create-only value that was sent, as it does if that was write-only then. Null in the state
/// no longer proves that the object has none.
fn lacks_sent_value(attributes: &[Attribute], outline: &Json, state: &Value) -> bool {
    attributes.iter().any(
        |one| match (outline.get(one.name), member(state, one.name)) {
            (None, _) => false,
            (Some(_), Value::Null) => one.replaces && !one.returned && !one.write_only,
            (Some(Json::Array(outlines)), value) => {
                let mut all = outlines.iter().zip(elements(value));
                all.any(|(outline, element)| lacks_sent_value(one.kind.members(), outline, element))
            }
            (Some(outline), value) => lacks_sent_value(one.kind.members(), outline, value),
        },
    )
}
