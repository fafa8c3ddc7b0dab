//! Handles required properties and parameters that get no attribute, because the document does not describe them or no
//! Terraform name can be derived. The API would reject requests without them.

use crate::diagnostic::{Code, Diagnostic};
use crate::infer::keywords::choice;
use crate::lower::field::secrets;
use crate::model::{Attribute, AttributeMap, Equality, Fact, Kind, Page, Returned, Sent};
use crate::naming;
use crate::openapi::{Additional, Api, Location, Parameter, Schema, Shape};
use std::collections::{BTreeMap, HashSet};

/// Warns of the create body's required properties that get no attribute. `is_named` says whether the mapping or an
/// extension names a property, and `is_added` whether the mapping supplies it.
pub fn properties(
    api: &Api,
    schema: &Schema,
    is_named: impl Fn(&str) -> bool,
    is_added: impl Fn(&str) -> bool,
) -> Vec<Diagnostic> {
    let Shape::Object(object) = &schema.shape else {
        return Vec::new();
    };
    // A variant or `additionalProperties` may describe the property.
    let closed = choice(schema).is_none()
        && !object.properties.is_empty()
        && matches!(
            object.additional,
            Additional::Unstated | Additional::Forbidden
        );
    let warn = |wire: &String| {
        match schema.property(wire) {
        None if closed && !is_added(wire) => Some(
            Diagnostic::warning(Code::Malformed, format!("`{wire}` is required but not listed in `properties`, so requests may lack it"))
                .at(&schema.position, "this schema")
                .help("describe it under `properties`, or set `undocumented` in an entry for it under `attributes` in the mapping"),
        ),
        Some(own) if naming::property(wire).is_err() && !is_named(wire) && !api.schema(&own.schema).read_only => Some(
            unnamed(wire)
                .at(&own.schema, "this property")
                .help(format!("write `NAME: {{from: {wire}}}` among the `attributes` of the resource in the mapping")),
        ),
        _ => None,
    }
    };
    object.required.iter().filter_map(warn).collect()
}

/// The names that a body requires and allows, but does not describe.
pub fn undescribed(schema: &Schema) -> Vec<String> {
    match &schema.shape {
        Shape::Object(object)
            if object.additional == Additional::Unstated
                && object.choice.is_none()
                && !object.properties.is_empty() =>
        {
            let names = object.required.iter();
            names
                .filter(|name| schema.property(name).is_none())
                .cloned()
                .collect()
        }
        _ => Vec::new(),
    }
}

/// Adds a JSON attribute for each [`undescribed`] property. It is optional, because the name may be a leftover.
pub fn add_undescribed(create: Option<&Schema>, noun: &str, attributes: &mut AttributeMap) {
    let wires = create.map(undescribed).unwrap_or_default();
    if wires.is_empty() {
        return;
    }
    let known: HashSet<&String> = attributes.values().map(|one| &one.wire).collect();
    let mut added = BTreeMap::new();
    for wire in wires {
        if let Ok(root) = naming::root_property(&wire, noun)
            && !attributes.contains_key(&root.name)
            && !known.contains(&wire)
        {
            let attribute = Attribute {
                sensitive: secrets::is_secret_key(&wire),
                wire,
                kind: Kind::Json,
                equality: Equality::Json,
                replaces: true,
                sent: Sent::OnCreate,
                returned: Returned::Never,
                description: Page::UNDESCRIBED.to_owned(),
                reasons: vec![
                    Fact::Needed.because("the create request requires it without describing it"),
                ]
                .into(),
                ..Attribute::default()
            };
            added.entry(root.name).or_insert(attribute);
        }
    }
    attributes.extend(added);
}

/// The warning about a required parameter from which no Terraform name can be derived.
pub fn parameter(parameter: &Parameter) -> Option<Diagnostic> {
    (parameter.required && parameter.location != Location::Path).then(|| {
        unnamed(&parameter.name)
            .at(&parameter.position, "this parameter")
            .help(
                "give it a fixed value in the mapping, under `query`, `headers` or `cookies` of \
                 the operation",
            )
    })
}

fn unnamed(wire: &str) -> Diagnostic {
    let message = format!("`{wire}` is required, but no Terraform name can be derived from it");
    Diagnostic::warning(Code::Unnamed, message)
}
