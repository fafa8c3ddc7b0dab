//! Adds advice to the error for two refused requests that no corrected value would mend. They are recognised by the
//! status and by the words of the server's message. A *variant* is one alternative of a `oneOf`.
//!
//! | Request | Response | Advice |
//! | --- | --- | --- |
//! | An update from the variant `card` to `iban`, or of a discriminator such as `type` | 400, 409 or 422 | Restore the variant, or replace the object |
//! | A delete | 409 "Cannot delete an active rule" | Deactivate it first |
//!
//! With the advice goes an [`Observation`], from which the error suggests a line for the mapping.

use super::{DESCEND, SKIP_MEMBERS, Write, check};
use crate::declaration::{Attribute, Method, Resource, Validator};
use crate::failure::{Failure, Observation, Trait};
use crate::resource::RestResource;
use crate::value::{member, plain_text, pointer};
use crate::wire::request::address;
use tfsdk::Value;

const ACTIVITY_WORDS: &str = "active inactive deactivate deactivated enabled disable disabled running stop stopped archive \
    archived suspend suspended published";

/// Adds advice to a refused update that changes a variant, unless the API blames another changed value.
pub(crate) fn with_variant_advice(write: Write<'_>, failure: Failure) -> Failure {
    let declaration = write.resource.declaration;
    // These are the statuses with which APIs reject a value.
    if !matches!(failure.status(), Some(400 | 409 | 422)) {
        return failure;
    }
    let rejection = failure.rejection();
    let mut variant_change = None;
    let mut blames_other_value = false;
    write.decision.walk(&mut |attribute, chain, step| {
        let parents = &chain[..chain.len() - 1];
        let siblings = parents
            .last()
            .map_or(declaration.attributes, |parent| parent.kind.members());
        let is_change = step.effect(attribute).is_change();
        let had_value = !step.prior.is_null();
        let is_variant_removed = attribute.is_form() && had_value && step.wanted.is_null();
        if is_variant_removed {
            let variants = siblings.iter().filter(|sibling| sibling.is_form());
            let addresses = variants.map(|variant| address(&[parents, &[variant]].concat()));
            variant_change = Some(Observation::FixedVariant(addresses.collect()));
        } else if is_change && had_value && is_discriminator(attribute, siblings) {
            variant_change = Some(Observation::Attribute(
                address(chain),
                Trait::FixedDiscriminator,
            ));
        } else if is_change && attribute.is_shown() && attribute.kind.members().is_empty() {
            // Any other changed value that the message names is the likelier cause.
            blames_other_value |= rejection.mentions(attribute.name);
        }
        if is_change { DESCEND } else { SKIP_MEMBERS }
    });
    if variant_change.is_none() || blames_other_value {
        return failure;
    }
    let advice = "The update changes the object's variant, which the API may not allow. Restore the variant, or \
        destroy the object and create it again with `terraform apply -replace=ADDRESS`.";
    failure
        .advise(advice)
        .suggest(declaration.type_name, variant_change)
}

/// Whether a sibling is valid only with certain values of `attribute`, as `iban` is with `type = "sepa"`.
fn is_discriminator(attribute: &Attribute, siblings: &[Attribute]) -> bool {
    let mut validators = siblings.iter().flat_map(|sibling| sibling.validators);
    validators.any(
        |validator| matches!(validator, Validator::OnlyWith(name, _) if *name == attribute.name),
    )
}

/// Adds advice to a refused delete if the API asks for a deactivation first.
pub(crate) fn with_deactivation_advice(
    resource: &RestResource,
    prior: &Value,
    failure: Failure,
) -> Failure {
    if !asks_for_deactivation(resource, &failure) {
        return failure;
    }
    let Deactivation {
        instruction,
        mut observation,
    } = way_to_deactivate(resource, prior);
    // The suggested line would replace the follow-ups that the mapping has.
    if !resource.declaration.binding.then.is_empty() {
        observation = None;
    }
    let advice =
        format!("The API may delete only inactive objects. {instruction}, then destroy it again.");
    let for_maintainer = "name the request that deactivates it under `then` in the mapping, for the step `before_delete`.";
    failure
        .advise(&advice)
        .for_maintainer(for_maintainer)
        .suggest(resource.declaration.type_name, observation)
}

fn asks_for_deactivation(resource: &RestResource, failure: &Failure) -> bool {
    let mentions_any = |words: &str| {
        words
            .split(' ')
            .any(|word| failure.rejection().mentions(word))
    };
    let is_refusal = matches!(
        failure.status(),
        Some(400 | 403 | 405 | 409 | 412 | 422 | 423)
    );
    // Deactivating does not help an object that others still use.
    if !is_refusal || failure.is_in_use() {
        return false;
    }
    // "403 account is inactive" is about the credentials, so a denial counts only if it speaks of deleting.
    if failure.is_forbidden() && !mentions_any("delete deleted deleting deletion") {
        return false;
    }
    if mentions_any(ACTIVITY_WORDS) {
        return true;
    }
    // "Invalid state" counts only if the API has an operation that deactivates.
    resource.declaration.binding.deactivation.is_some() && mentions_any("state status")
}

struct Deactivation {
    /// For the user, such as "Apply `active = false` to this one".
    instruction: String,
    observation: Option<Observation>,
}

/// The most specific instruction: the API's own operation, else an argument such as `enabled`, else a general one.
fn way_to_deactivate(resource: &RestResource, prior: &Value) -> Deactivation {
    if let Some(operation) = resource.declaration.binding.deactivation {
        const MAX_LENGTH: usize = 300;
        let operation = plain_text::one_line(operation, MAX_LENGTH);
        return Deactivation {
            instruction: format!("Deactivate this one with {operation}"),
            observation: Some(Observation::DeletedOnlyInactive(operation, None)),
        };
    }
    let can_deactivate = |flag: &&Attribute| {
        matches!(flag.name.trim_start_matches("is_"), "active" | "enabled")
            && *member(prior, flag.name) == Value::Bool(true)
            && check::can_update(resource, &[flag])
    };
    match resource.declaration.attributes.iter().find(can_deactivate) {
        Some(flag) => Deactivation {
            instruction: format!("Apply `{} = false` to this one", flag.name),
            observation: deactivation_by_patch(resource.declaration, flag),
        },
        None => Deactivation {
            instruction: "Deactivate this one, by an argument or outside Terraform".to_owned(),
            observation: None,
        },
    }
}

/// The evidence for a suggested follow-up such as `PATCH /rules/{id}` with `{"active": false}`. `None` unless the
/// update is a `PATCH` without an envelope, and has `flag` as a top-level property.
fn deactivation_by_patch(declaration: &'static Resource, flag: &Attribute) -> Option<Observation> {
    let update = declaration.binding.update?;
    let place = pointer::in_request(flag);
    let property = place.strip_prefix('/')?;
    if update.method != Method::Patch || !update.wraps.is_empty() || property.contains('/') {
        return None;
    }
    let operation = format!("PATCH {}", update.path);
    Some(Observation::DeletedOnlyInactive(
        operation,
        Some(property.to_owned()),
    ))
}
