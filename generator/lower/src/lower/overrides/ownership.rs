//! Applies the mapping's `own` key: Terraform manages only the configured elements of a list, set or map, and leaves
//! the others alone.

use super::renaming::followed;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::ResourceMapping;
use crate::model::{Attribute, AttributeMap, Equality, Kind, Operations, PlanRule, Presence};

/// Returns the addresses, after renames, of the attributes with that key, and makes those that are not required plain
/// optional. Reports the ones that cannot be partially managed.
pub fn listed(
    attributes: &mut AttributeMap,
    operations: &Operations,
    mapping: Option<&ResourceMapping>,
    sink: &mut Sink,
) -> Vec<String> {
    let mut listed = Vec::new();
    let Some(mapping) = mapping else {
        return listed;
    };
    for (address, entry) in mapping
        .attributes
        .iter()
        .filter(|(_, entry)| entry.own_listed)
    {
        let name = followed(address, mapping);
        let found = match find(attributes, &name) {
            Found::Attribute(found) => Some(found),
            Found::InCollection => None,
            // An unknown address is reported elsewhere.
            Found::Nothing => continue,
        };
        match obstacle(found.as_deref(), operations) {
            Some((why, help)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!("`{address}` cannot be partially managed: {why}"),
                )
                .at(&entry.position.child("own"), "requested here")
                .help(help),
            ),
            None => {
                listed.push(name);
                if let Some(attribute) = found.filter(|one| one.presence != Presence::Required) {
                    // An omitted attribute manages no elements, so it is not computed.
                    attribute.presence = Presence::Optional;
                    attribute.plan = PlanRule::AsConfigured;
                    attribute.default = None;
                }
            }
        }
    }
    listed.sort();
    listed
}

enum Found<'a> {
    Attribute(&'a mut Attribute),
    InCollection,
    Nothing,
}

fn find<'a>(attributes: &'a mut AttributeMap, address: &str) -> Found<'a> {
    let Some((name, rest)) = address.split_once('.') else {
        return attributes
            .get_mut(address)
            .map_or(Found::Nothing, Found::Attribute);
    };
    match attributes.get_mut(name).map(|outer| &mut outer.kind) {
        Some(Kind::Object(inner)) => find(inner, rest),
        Some(Kind::List(_) | Kind::Set(_) | Kind::Map(_)) => Found::InCollection,
        _ => Found::Nothing,
    }
}

fn obstacle(
    attribute: Option<&Attribute>,
    operations: &Operations,
) -> Option<(&'static str, &'static str)> {
    let Some(attribute) = attribute else {
        return Some((
            "it is inside an element of a list, set or map",
            "remove `own`, or move it to an attribute outside any collection",
        ));
    };
    let keyed = matches!(
        attribute.equality,
        Equality::KeyedBy(_) | Equality::MatchedBy(_)
    );
    match &attribute.kind {
        _ if attribute.presence == Presence::Computed => Some((
            "it is read-only",
            "remove `own`, or leave the attribute out with `ignore`",
        )),
        Kind::List(element) | Kind::Set(element) if element.object().is_some() && !keyed => Some((
            "its elements have no key that identifies the ones Terraform manages",
            "under `order`, set `key` to the attribute that identifies an element",
        )),
        Kind::List(_) | Kind::Set(_) | Kind::Map(_) if operations.read.is_some() => None,
        Kind::List(_) | Kind::Set(_) | Kind::Map(_) => Some((
            "no operation reads the object, so unmanaged elements would be lost",
            "remove `own`",
        )),
        _ => Some(("it is not a list, set or map", "remove `own`")),
    }
}
