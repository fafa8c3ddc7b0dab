//! Explains two refusals that no corrected value would mend: of a change of the variant, and of the delete of an active object.

use super::{Write, check};
use crate::declaration::{Attribute, Method, Validator};
use crate::exchange::Exchange;
use crate::failure::{Failure, Observation, Trait};
use crate::resource::RestResource;
use crate::value::{member, pointer};
use crate::wire::request::address;
use tfsdk::Value;

const OF_ACTIVITY: &str = "active inactive deactivate deactivated enabled disable disabled running stop stopped archive \
    archived suspend suspended published";

/// Adds advice to a refused update that changes a variant, unless the API blames another changed value.
pub(crate) fn with_variant_advice(write: Write<'_>, failure: Failure) -> Failure {
    let declaration = write.resource.declaration;
    if !matches!(failure.status(), Some(400 | 409 | 422)) {
        return failure;
    }
    let rejection = write.exchange.last_rejection();
    let (mut observed, mut blames_value) = (None, false);
    write.decision.walk(&mut |attribute, chain, step| {
        let outer = &chain[..chain.len() - 1];
        let siblings = outer
            .last()
            .map_or(declaration.attributes, |parent| parent.kind.members());
        let is_change = step.effect(attribute).is_change();
        if attribute.is_form() && step.wanted.is_null() && !step.prior.is_null() {
            let variants = siblings.iter().filter(|sibling| sibling.is_form());
            observed = Some(Observation::FixedVariant(
                variants
                    .map(|variant| address(&[outer, &[variant]].concat()))
                    .collect(),
            ));
        } else if is_change && !step.prior.is_null() && is_discriminator(attribute, siblings) {
            observed = Some(Observation::Attribute(
                address(chain),
                Trait::FixedDiscriminator,
            ));
        } else if is_change && attribute.is_shown() && attribute.kind.members().is_empty() {
            blames_value |= rejection.mentions(attribute.name);
        }
        is_change
    });
    if observed.is_none() || blames_value {
        return failure;
    }
    let advice = "The update changes the object's variant, which the API may not allow. Restore the variant, or \
        destroy the object and create it again with `terraform apply -replace=ADDRESS`.";
    failure
        .advise(advice)
        .suggest(declaration.type_name, observed)
}

/// Adds advice to a refused delete if the API asks for a deactivation first.
pub(crate) fn with_deactivation_advice(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
    failure: Failure,
) -> Failure {
    let rejection = exchange.last_rejection();
    let says = |words: &str| words.split(' ').any(|word| rejection.mentions(word));
    let is_possible = matches!(
        failure.status(),
        Some(400 | 403 | 405 | 409 | 412 | 422 | 423)
    ) && !failure.is_in_use();
    // A denial may be about an inactive account or token.
    let is_about_object = !failure.is_forbidden() || says("delete deleted deleting deletion");
    if !is_possible
        || !is_about_object
        || !(says(OF_ACTIVITY) || resource.options.deactivation.is_some() && says("state status"))
    {
        return failure;
    }
    let (how, mut observed) = way_to_deactivate(resource, prior);
    let advice = format!("The API may delete only inactive objects. {how}, then destroy it again.");
    // A line would replace the follow-up requests that the mapping has.
    if !resource.declaration.binding.then.is_empty() {
        observed = None;
    }
    failure.advise(&advice)
        .for_maintainer("name the request that deactivates it under `then` in the mapping, for the step `before_delete`.")
        .suggest(resource.declaration.type_name, observed)
}

fn way_to_deactivate(resource: &RestResource, prior: &Value) -> (String, Option<Observation>) {
    if let Some(call) = resource.options.deactivation {
        let call = crate::value::plain_text::one_line(call, 300);
        return (
            format!("Deactivate this one with {call}"),
            Some(Observation::DeletedOnlyInactive(call, None)),
        );
    }
    let mut flags = resource
        .declaration
        .attributes
        .iter()
        .filter(|one| matches!(one.name.trim_start_matches("is_"), "active" | "enabled"));
    let Some(flag) = flags.find(|one| {
        *member(prior, one.name) == Value::Bool(true) && check::can_update(resource, &[one])
    }) else {
        return (
            "Deactivate this one, by an argument or outside Terraform".to_owned(),
            None,
        );
    };
    let place = pointer::in_request(flag);
    let property = place.strip_prefix('/').filter(|rest| !rest.contains('/'));
    let patch = resource
        .declaration
        .binding
        .update
        .filter(|one| one.method == Method::Patch && one.wraps.is_empty());
    let observed = patch.zip(property).map(|(patch, property)| {
        Observation::DeletedOnlyInactive(format!("PATCH {}", patch.path), Some(property.to_owned()))
    });
    (
        format!("Apply `{} = false` to this one", flag.name),
        observed,
    )
}

fn is_discriminator(attribute: &Attribute, siblings: &[Attribute]) -> bool {
    let mut rules = siblings.iter().flat_map(|one| one.validators);
    rules.any(|rule| matches!(rule, Validator::OnlyWith(name, _) if *name == attribute.name))
}
