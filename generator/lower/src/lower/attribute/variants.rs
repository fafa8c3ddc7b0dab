//! Lowers an object with `oneOf` variants: an optional attribute for each variant, of which exactly one must be set.
//! The runtime sends and reads the discriminator.

use super::presence::{self, Facts};
use super::scope::Scope;
use super::{construct, kind, object, only_values};
use crate::infer::reason;
use crate::lower::field::per_body::Shapes;
use crate::lower::schema::{description, validators};
use crate::lower::union::layout::PairedVariants;
use crate::lower::union::variant::{Tag, Variant};
use crate::model::{Attribute, AttributeMap, Attributes, Equality, Fact, Kind, Reason};
use crate::naming;
use crate::openapi::{Api, Schema};
use std::rc::Rc;

/// Adds an attribute for each variant.
pub fn add(
    api: &Api,
    variants: &PairedVariants,
    schema: &Schema,
    scope: &Scope,
    attributes: &mut AttributeMap,
) {
    let Some(first) = variants.first() else {
        return;
    };
    for variant in first {
        let of = |side: &Option<Vec<Variant>>| {
            let same = side
                .as_ref()?
                .iter()
                .find(|other| other.name == variant.name);
            same.map(|variant| Rc::clone(&variant.schema))
        };
        let shapes = Shapes {
            create: of(&variants.create),
            update: of(&variants.update),
            read: of(&variants.read),
            created: None,
        };
        let name = variant_name(&variant.name, scope, attributes);
        let (kind, why_json) = match variant.whole {
            true => {
                let mut inside = scope.clone();
                inside.union_depth += 1;
                kind::lower(api, &shapes, &inside, &name)
            }
            false => {
                let inside = scope.in_variant(&schema.position, &variant.schema, &name);
                let mut members = object::lower(api, &shapes, &inside);
                if has_own_tag(variant, first) {
                    only_values::show(api, &shapes, &inside, &mut members);
                }
                if let Some(tag) = &variant.tag {
                    add_tag(tag, &mut members);
                }
                let called = variant.schema.name();
                let members = Attributes::from(members).called(called.as_deref());
                (Kind::Object(members), None)
            }
        };
        let configured = shapes.request().is_some();
        let decided = presence::decide(&Facts {
            is_variant: true,
            ..Facts::of(api, &shapes, &variant.schema, &kind, scope)
        });
        let mut attribute = Attribute {
            equality: match kind {
                Kind::Json => Equality::Json,
                _ => Equality::Exact,
            },
            validators: match variant.whole && configured {
                true => validators::lower(api, &variant.schema, &kind),
                false => Vec::new(),
            },
            whole: variant.whole,
            inline: true,
            description: description::clean(&variant.schema.description),
            ..decided.attribute(&name, kind, reasons(variant, why_json))
        };
        if let Some(former) = variants.former_names.get(&variant.name) {
            let because = format!(
                "it is named after its constant; `rename: {former}` gives it the name of its schema or members"
            );
            attribute.reasons.push(reason("name.constant", because));
        }
        attributes.insert(name, attribute);
    }
}

/// Whether its discriminator alone distinguishes `variant` from the others among `all`.
fn has_own_tag(variant: &Variant, all: &[Variant]) -> bool {
    variant.tag.is_some() && all.iter().filter(|one| one.tag == variant.tag).count() == 1
}

fn reasons(variant: &Variant, why_json: Option<kind::WhyJson>) -> Vec<Reason> {
    let because = match variant.whole {
        true => "it is one of the value's variants",
        false => "it is one of the object's variants",
    };
    let json = why_json.map(|because| Fact::Json.because(because.text()));
    [reason("kind.variant", because)]
        .into_iter()
        .chain(json)
        .collect()
}

/// Adds the variant's discriminator as a constant, so that users need not configure it.
pub fn add_tag(tag: &Tag, members: &mut AttributeMap) {
    let reason = reason(
        "presence.tells_apart",
        "its value selects the object's variant",
    );
    let constant = construct::constant(&tag.property, tag.value.clone(), reason);
    let name = constant_name(&tag.property, members);
    members.insert(name, constant);
}

/// The attribute name of a variant, with a suffix if the name is taken.
fn variant_name(name: &str, scope: &Scope, attributes: &AttributeMap) -> String {
    let name = match scope.open.len() <= 1 {
        true => naming::root_attribute(name, &scope.noun).map_or(name.to_owned(), |root| root.name),
        false => name.to_owned(),
    };
    match attributes.contains_key(&name) {
        true => format!("{name}_form"),
        false => name,
    }
}

/// The name of a discriminator constant, with a suffix if the name is taken.
fn constant_name(property: &str, members: &AttributeMap) -> String {
    let name = naming::attribute(property).unwrap_or_else(|_| "kind".to_owned());
    match members.contains_key(&name) {
        true => format!("{name}_constant"),
        false => name,
    }
}
