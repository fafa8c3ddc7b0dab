//! Lists where the mapping overrules the document on purpose. The mock keeps to the document's schemas, so only a live
//! test can judge a failure there.
//!
//! `rights: {type: map(string)}` excuses an invalid `/body/rights`, and no other property of the request.

use super::request::Layout;
use super::{places, steps};
use crate::mapping::keys::{AttributeKey, BlockKey, SettingsKey};
use crate::mapping::{Etag, Mapping, ResourceMapping};
use crate::model::{Attribute, Body, Fact, Operation, Resource, Told};
use openapi_mock::description::{Claim, Departure, Scope};

pub fn of(
    resource: &Resource,
    entry: Option<&ResourceMapping>,
    mapping: &Mapping,
    claims: &[Claim],
) -> Vec<Departure> {
    let attributes = resource.attributes.iter();
    let mut all =
        Vec::from_iter(attributes.flat_map(|(name, one)| of_attribute(resource, name, one)));
    all.extend(claims.iter().filter_map(|claim| of_claim(resource, claim)));
    if has_undocumented_envelope(entry, mapping) {
        all.push(departure("undocumented", Scope::Responses));
    }
    all.extend(
        entry
            .into_iter()
            .flat_map(|entry| of_update(resource, entry)),
    );
    all.dedup();
    all
}

fn departure(key: &str, scope: Scope) -> Departure {
    let key = key.to_owned();
    Departure { key, scope }
}

fn in_steps(steps: &[&str]) -> Scope {
    Scope::Steps(steps.iter().map(|step| (*step).to_owned()).collect())
}

fn of_attribute(resource: &Resource, name: &str, attribute: &Attribute) -> Vec<Departure> {
    let mut all = Vec::new();
    let places = || {
        steps::operations(resource).flat_map(|operation| {
            let pointers = pointers(operation, name, attribute).into_iter();
            pointers.map(|at| (operation.call(), at))
        })
    };
    if anywhere(attribute, &has_corrected_schema) {
        let key = format!("attributes.{name}");
        all.push(departure(&key, Scope::Responses));
        all.extend(places().map(|(operation, at)| departure(&key, Scope::Value { operation, at })));
    }
    for key in [
        SettingsKey::Optional,
        SettingsKey::Clear,
        SettingsKey::Default,
    ] {
        if !anywhere(attribute, &|one| one.has_mapped(key)) {
            continue;
        }
        all.extend(
            places().map(|(operation, at)| departure(key.name(), Scope::Absence { operation, at })),
        );
        if key != SettingsKey::Optional {
            all.push(departure(key.name(), in_steps(&["remove"])));
        }
    }
    all
}

fn anywhere(attribute: &Attribute, test: &impl Fn(&Attribute) -> bool) -> bool {
    test(attribute) || attribute.kind.members().any(|one| anywhere(one, test))
}

fn has_corrected_schema(attribute: &Attribute) -> bool {
    let facts = [Fact::MappedSchema, Fact::MappedReference, Fact::MappedNull];
    facts.into_iter().any(|fact| attribute.is(fact))
        || attribute.has_mapped(AttributeKey::Undocumented)
}

/// Where the request of `operation` may have an attribute.
fn pointers(operation: &Operation, name: &str, attribute: &Attribute) -> Vec<String> {
    if operation.body == Body::JsonPatch {
        return vec!["/body".to_owned()];
    }
    let layout = Layout::of(operation, &operation.wraps);
    let inputs = layout.inputs.into_iter();
    let own = inputs.filter(|input| input.address.split('.').next() == Some(name));
    let in_object = layout
        .object
        .map(|object| object + &places::sent(attribute));
    own.map(|input| input.at).chain(in_object).collect()
}

/// The mock makes up the responses for these claims.
fn of_claim(resource: &Resource, claim: &Claim) -> Option<Departure> {
    let scope = match claim.key.as_str() {
        "from" | "soft_delete" => Scope::Responses,
        "id" if matches!(resource.operations.create.told, Some(Told::Header(_))) => {
            Scope::Responses
        }
        "wait" => Scope::Writes,
        "gone" => in_steps(&["disappears", "destroy"]),
        _ => return None,
    };
    Some(departure(&claim.key, scope))
}

fn has_undocumented_envelope(entry: Option<&ResourceMapping>, mapping: &Mapping) -> bool {
    let own = entry.and_then(|entry| entry.envelope.as_ref());
    let mut envelopes = own.into_iter().chain(&mapping.defaults.envelope);
    let mut operations = entry.into_iter().flat_map(|entry| {
        let all = [&entry.create, &entry.read, &entry.update, &entry.delete];
        all.into_iter().chain([&entry.list]).flatten()
    });
    envelopes.any(|one| one.undocumented) || operations.any(|one| one.undocumented)
}

fn of_update(resource: &Resource, entry: &ResourceMapping) -> Vec<Departure> {
    let mut all = Vec::new();
    if (entry.etag.as_ref()).is_some_and(|etag| etag.value == Etag::Required) {
        all.push(departure("etag", Scope::Writes));
    }
    let body = entry.update.as_ref().and_then(|one| one.body.as_ref());
    if let (Some(Body::Changed | Body::Full), Some(update)) = (body, &resource.operations.update) {
        let (operation, at) = (update.call(), "/body".to_owned());
        all.push(departure("body", Scope::Value { operation, at }));
        all.push(departure("body", in_steps(&["update", "drift", "remove"])));
    }
    all
}
