//! Decides which secrets an update leaves on the server: a removed one if the mapping leaves it to the server, and an
//! omitted one (`kept_by: omission`) if the document says so.
//!
//! ```text
//! password: {description: Omit it to keep the current password.}
//! put: {description: If `password` is not provided, it remains unchanged.}
//! ```

use crate::fit::body::{Body, is_sent, request_pointer};
use crate::infer::{self, prose};
use crate::lexicon;
use crate::lower::context::Context;
use crate::lower::decided::{self, Aspect};
use crate::model::{Attribute, AttributeMap, KeptBy, Resource, Returned};
use crate::openapi::Api;

/// Runs on the final attributes. The mapping's own `kept_by` stays.
pub fn decide(context: Context<'_>, resource: &mut Resource) {
    keep_removed(&mut resource.attributes);
    let Some(update) = &resource.operations.update else {
        return;
    };
    let (api, operation) = (context.api, context.calls.of(context.api, update));
    let request = Body::request(api, operation, &update.wraps);
    let description = operation.map_or("", |operation| &*operation.description);
    mark(api, &mut resource.attributes, &request, description);
}

fn keep_removed(attributes: &mut AttributeMap) {
    for attribute in attributes.values_mut() {
        if is_left_to_server(attribute) {
            attribute.handling.stays_when_removed = true;
        }
        // Checked first, because changing a shared nested object copies it.
        if attribute.kind.contains(is_left_to_server)
            && let Some(members) = attribute.kind.object_mut()
        {
            keep_removed(members);
        }
    }
}

/// Whether it is a secret with `default: server`, or with `computed` and `optional`.
fn is_left_to_server(attribute: &Attribute) -> bool {
    attribute.is_cleared_secret() && decided::on_attribute(attribute, Aspect::Default)
}

/// `request` is the object of `attributes` in the update, and `of_update` the description of that operation.
fn mark(api: &Api, attributes: &mut AttributeMap, request: &Body, of_update: &str) {
    for attribute in attributes.values_mut() {
        if !is_undecided(attribute) && !attribute.kind.contains(is_undecided) {
            continue;
        }
        let property = request.at(api, &request_pointer(attribute));
        if is_undecided(attribute) && is_described_as_kept(attribute, &property, of_update) {
            attribute.handling.kept_by = Some(KeptBy::Omission);
            let because = "the document says that an update keeps it if it is omitted";
            attribute
                .reasons
                .push(infer::reason("sent.kept_as_described", because));
        } else if attribute.handling.kept_by.is_none() && attribute.kind.contains(is_undecided) {
            let inside = property.inside(api, &attribute.kind);
            if let Some(members) = attribute.kind.object_mut() {
                mark(api, members, &inside, "");
            }
        }
    }
}

/// Whether an update may have to omit it, because Terraform may not know its value.
fn is_undecided(attribute: &Attribute) -> bool {
    let may_be_unknown = attribute.sensitive || attribute.returned == Returned::Never;
    may_be_unknown
        && is_sent(attribute)
        && !attribute.inline
        && attribute.handling.kept_by.is_none()
}

fn is_described_as_kept(attribute: &Attribute, property: &Body, of_update: &str) -> bool {
    let own = property.schemas.iter();
    let own = own.flat_map(|schema| lexicon::sentences(&schema.description));
    let about_it = lexicon::sentences(of_update).filter(|sentence| {
        let mut words = sentence.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
        words.any(|word| !word.is_empty() && word.eq_ignore_ascii_case(&attribute.wire))
    });
    property.exists() && own.chain(about_it).any(prose::says_omission_keeps)
}
