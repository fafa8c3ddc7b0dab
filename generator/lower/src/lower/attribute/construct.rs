//! Constructs the attributes that have no body property: constants, path parameters and lookup arguments.

use crate::lower::schema::description;
use crate::model::{
    Attribute, Equality, Fact, Handling, Kind, Literal, PlanRule, Presence, Reason, Returned, Sent,
};
use crate::{naming, openapi};

/// A constant: an attribute with one value, which is not in the Terraform schema.
pub fn constant(wire: &str, value: Literal, reason: Reason) -> Attribute {
    Attribute {
        wire: wire.to_owned(),
        kind: match &value {
            Literal::Number(_) => Kind::Number,
            Literal::Boolean(_) => Kind::Boolean,
            Literal::Json(_) => Kind::Json,
            Literal::String(_) => Kind::String,
        },
        equality: match &value {
            Literal::Json(_) => Equality::Json,
            _ => Equality::Exact,
        },
        presence: Presence::Constant,
        default: Some(value),
        reasons: vec![reason].into(),
        ..Attribute::default()
    }
}

/// The name and the attribute of a path parameter. `None` if no Terraform name can be derived.
pub fn path_argument(
    operation: &openapi::Operation,
    parameter: &str,
    noun: &str,
) -> Option<(String, Attribute)> {
    let name = naming::root_attribute(parameter, noun).ok()?.name;
    Some((name, path_parameter(operation, parameter)))
}

/// A required string for a path parameter.
pub fn path_parameter(operation: &openapi::Operation, parameter: &str) -> Attribute {
    let declared = operation.parameter(parameter);
    Attribute {
        wire: parameter.to_owned(),
        presence: Presence::Required,
        sent: Sent::Never,
        returned: Returned::Never,
        description: description::clean(declared.map_or("", |one| &one.description)),
        ..Attribute::default()
    }
}

/// The reason for skipping a data source whose path parameter has no Terraform name.
pub fn unnamed(parameter: &str) -> String {
    format!("no Terraform name can be derived from `{{{parameter}}}`")
}

/// Turns a resource's attribute into a required argument of its data source.
pub fn argument(attribute: &Attribute) -> Attribute {
    let suspicions = attribute
        .reasons
        .iter()
        .filter(|one| one.is(Fact::SuspectedSecret));
    let mut argument = Attribute {
        presence: Presence::Required,
        plan: PlanRule::AsConfigured,
        replaces: false,
        sent: Sent::Never,
        returned: attribute.returned,
        replaces_when: Vec::new(),
        changes_with: Vec::new(),
        default: None,
        validators: Vec::new(),
        example: None,
        alias_of: String::new(),
        handling: Handling::default(),
        conversions: None,
        reasons: suspicions.cloned().collect(),
        ..attribute.clone()
    };
    argument.set_encodings(attribute.encodings());
    argument
}
