//! Removes noise from a resource: computed attributes of no use in Terraform, such as links within the API.
//! `field::conventions::noise` and this module mark them with `Fact::Noise`.

use super::scope::Scope;

use crate::lexicon::references;
use crate::lower::field::conventions::noise::names_other_object;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Literal, Presence, Reason};
use crate::naming;
use crate::openapi::{Api, Property, Schema};
use tfsdk_conventions::id;

/// Removes the marked attributes, except those whose address `is_named` in the mapping. Returns a reason for each.
pub fn leave_out(attributes: &mut AttributeMap, is_named: &dyn Fn(&str) -> bool) -> Vec<Reason> {
    let mut removed = Vec::new();
    remove(attributes, "", is_named, &mut removed);
    let reasons = removed.iter().map(|(address, because)| {
        let fix = format!("`{address}: {{ignore: false}}` keeps it");
        Fact::Omitted.because(format!("`{address}` is left out: {because}; {fix}"))
    });
    reasons.collect()
}

/// Marks the computed attributes that are only navigation links. An object without an id keeps its own URL.
pub fn mark_links(
    api: &Api,
    response: Option<&Schema>,
    scope: &Scope,
    attributes: &mut AttributeMap,
) {
    let has = |names: &[&str]| names.iter().any(|name| attributes.contains_key(*name));
    let has_id = has(id::OPAQUE);
    let has_page = has(&references::PAGE_LINKS);
    let is_linked = |one: &Property| {
        let target = api.schema(&one.schema);
        target.property("id").is_some() && target.property("url").is_some()
    };
    // If related objects have both `id` and `url`, then `url` is a link within the API.
    let refers_by_url =
        has(&["url"]) && response.is_some_and(|object| object.properties().iter().any(is_linked));
    let is_collection = |noun: &str| names_other_object(scope.collections_of_api(api), noun);
    for (name, attribute) in attributes.iter_mut() {
        let is_string = attribute.kind == Kind::String;
        let is_template =
            matches!(&attribute.example, Some(Literal::String(url)) if url.contains('{'));
        let is_link = match (name.as_str(), name.strip_suffix("_url")) {
            ("self" | "href", _) => has_id,
            ("url", _) => has_id && is_string && (has_page || refers_by_url),
            ("links" | "odata_context", _) => true,
            (_, Some(stem)) => {
                let one = naming::singular(stem);
                is_string && (is_template || one != stem && is_collection(&one))
            }
            _ => false,
        };
        if is_link && attribute.presence == Presence::Computed && !is_marked(attribute) {
            attribute
                .reasons
                .push(Fact::Noise.because("it is a link within the API"));
        }
    }
}

pub fn is_marked(attribute: &Attribute) -> bool {
    noise_reason(attribute).is_some()
}

fn noise_reason(attribute: &Attribute) -> Option<&Reason> {
    attribute
        .reasons
        .iter()
        .find(|reason| reason.is(Fact::Noise))
}

fn remove(
    attributes: &mut AttributeMap,
    prefix: &str,
    is_named: &dyn Fn(&str) -> bool,
    removed: &mut Vec<(String, String)>,
) {
    // An object needs at least one attribute.
    if !attributes.values().all(is_marked) {
        attributes.retain(|name, attribute| {
            let Some(noise_reason) = noise_reason(attribute) else {
                return true;
            };
            let address = format!("{prefix}{name}");
            let stays = is_named(&address);
            removed.extend((!stays).then(|| (address, noise_reason.because.clone())));
            stays
        });
    }
    for (name, attribute) in attributes {
        // Checked before removing, because changing a shared nested object copies it.
        if attribute.kind.contains(is_marked)
            && let Some(members) = attribute.kind.object_mut()
        {
            remove(members, &format!("{prefix}{name}."), is_named, removed);
        }
    }
}
