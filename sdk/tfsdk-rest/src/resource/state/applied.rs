//! Saves in the private state which arguments the last successful write had configured (its *outline*: names, no values),
//! and interprets that record under the current schema. A later release of the provider may treat an argument differently.
//!
//! | The last apply had | The current release | So |
//! | --- | --- | --- |
//! | `ttl`, a plain optional argument | resets `ttl` when it is removed | `ttl` is marked as configured, and its removal is noticed |
//! | `seed`, write-only | keeps `seed` in the state, where it is null | that null does not prove that the object has no seed |

use crate::convergence::{create_only, ignored, mark_configured, without_write_only};
use crate::declaration::{Attribute, Equality, Kind, Presence, Resource};
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::plan::write_only_versions;
use crate::value::withheld::is_unavailable;
use crate::value::{elements, member};
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Saves the outline of `config` after a successful create or update.
pub(crate) fn note_applied(resource: &RestResource, config: &Value) {
    let declaration = resource.declaration;
    let mut record = resource.private.get();
    // The record gets a digest of each sent write-only value, so none is *untracked* (sent without a digest) any more.
    write_only_versions::remember(declaration, config, &mut record.write_only);
    record.untracked.clear();
    // A secret that has moved to its twin was stored until this write.
    if let Some(memory) = without_write_only(declaration.attributes, &record.memory, config) {
        record.memory = memory.into();
    }
    record.resend = None;
    record.create_only = create_only::configured(declaration, config);
    record.configured = Some(ignored::outline(declaration.attributes, config));
}

/// Completes `record`, the private state, with the entries that this release would have saved for the last applied
/// configuration. It runs before the plan and before the apply of an update.
pub(crate) fn recall_applied(
    declaration: &'static Resource,
    record: &mut Record,
    config: &Value,
    prior: &Value,
) {
    let attributes = declaration.attributes;
    // The first version of a value that differs from the one in the former state is a change.
    let digests = &record.write_only;
    record
        .untracked
        .retain(|secret| !write_only_versions::differs_from_sent(digests, secret, config));
    let Some(outline) = &record.configured else {
        return;
    };
    // A write-only argument that the last apply did not have is new to the object, with or without a version.
    record
        .untracked
        .retain(|secret| has_address(outline, secret));
    // While `created` is true, a null in the state proves that a create-only argument was never sent, so configuring it
    // replaces the object. That would be wrong for `seed` in the table above.
    if had_write_only_value(attributes, outline, prior) {
        record.created = false;
    }
    // Only optional and computed arguments need the outline: the prior state shows whether any other was configured.
    // If the same arguments are still configured, none has been removed, except for the members of a subset.
    let object = Kind::Object(attributes);
    if !object.has(is_optional_computed) {
        return;
    }
    let is_subset = |attribute: &Attribute| attribute.sameness() == Equality::Subset;
    if !object.has(is_subset) && *outline == ignored::outline(attributes, config) {
        return;
    }
    // The last applied configuration, rebuilt from the outline and the values of the state.
    let applied = ignored::configured_part(attributes, outline, prior);
    // Plans warn if one of these create-only arguments is removed, since its value stays on the server.
    record
        .create_only
        .extend(create_only::configured(declaration, &applied));
    // Plans return these arguments to their default if they are removed, as `ttl` in the table above. They go
    // by a mark for each argument in the memory, and not by the outline.
    let resets_on_removal =
        |attribute: &Attribute| is_optional_computed(attribute) && attribute.is_removable();
    if object.has(resets_on_removal) {
        mark_configured(
            attributes,
            &applied,
            prior,
            Arc::make_mut(&mut record.memory),
        );
    }
}

/// Records the write-only arguments that have just gained a version attribute, such as `password_version`, among the
/// attributes `added` to the schema. A plan does not take the first version for a change, unless the `former` state had
/// another value.
pub(crate) fn note_untracked(resource: &RestResource, added: &[String], former: &Value) {
    let declaration = resource.declaration;
    let is_added = |name: &str| added.iter().any(|added| added == name);
    let mut record = resource.private.get();
    for (secret, version) in declaration.binding.versions {
        // If the argument is new too, no earlier release can have sent it.
        if !is_added(version) || is_added(secret) {
            continue;
        }
        record.untracked.insert((*secret).to_owned());
        // An import or another provider may have stored a hash.
        if record.created
            && let Some(digest) = write_only_versions::digest_of_former(declaration, secret, former)
        {
            record.write_only.insert((*secret).to_owned(), digest);
        }
    }
}

/// Whether `outline` has the argument at the dotted `address`, which is outside of collections.
fn has_address(outline: &Json, address: &str) -> bool {
    let mut names = address.split('.');
    names
        .try_fold(outline, |object, name| object.get(name))
        .is_some()
}

fn is_optional_computed(attribute: &Attribute) -> bool {
    attribute.presence == Presence::OptionalComputed
}

/// Whether `outline` has a create-only argument that no read returns and `state` lacks, because it was write-only then.
fn had_write_only_value(attributes: &[Attribute], outline: &Json, state: &Value) -> bool {
    attributes.iter().any(|attribute| {
        let Some(configured) = outline.get(attribute.name) else {
            return false;
        };
        let members = attribute.kind.members();
        match (configured, member(state, attribute.name)) {
            // An argument that is still write-only is always null in the state, so its null shows no change of release.
            (_, Value::Null) if attribute.write_only || is_unavailable(attribute, state) => false,
            (_, Value::Null) => attribute.replaces && !attribute.returned,
            (Json::Array(outlines), collection) => {
                let mut pairs = outlines.iter().zip(elements(collection));
                pairs.any(|(outline, element)| had_write_only_value(members, outline, element))
            }
            (outline, object) => had_write_only_value(members, outline, object),
        }
    })
}
