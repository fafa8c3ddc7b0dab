//! Reads an attribute's validators, so that the live test generates only values that pass them.

use gen_model::model::{Attribute, AttributeMap, Form, Literal, Validator};

pub fn choices(attribute: &Attribute) -> Option<&[String]> {
    attribute.validators.iter().find_map(|check| match check {
        Validator::OneOf(values) => Some(&values[..]),
        _ => None,
    })
}

/// The attributes that cannot be set together with `name`. Only one attribute of such a group has the validator.
pub fn conflicting_attributes(attributes: &AttributeMap, name: &str) -> Vec<String> {
    let mut all = Vec::new();
    for (owner, attribute) in attributes {
        for check in &attribute.validators {
            match check {
                Validator::ConflictsWith(others) | Validator::ExactlyOneOf(others)
                    if owner == name =>
                {
                    all.extend(others)
                }
                Validator::ConflictsWith(others) if others.iter().any(|one| one == name) => {
                    all.push(owner)
                }
                Validator::ExactlyOneOf(others) if others.iter().any(|one| one == name) => {
                    all.extend(others.iter().chain([owner]))
                }
                _ => {}
            }
        }
    }
    all.into_iter()
        .filter(|one| *one != name)
        .cloned()
        .collect()
}

/// Whether `text` passes the attribute's validators.
pub fn fits(attribute: &Attribute, text: &str) -> bool {
    let value = Literal::String(text.to_owned());
    let accepts = |check: &Validator| {
        !matches!(check, Validator::Form(form) if *form != Form::Url || !text.contains("://"))
            && check.refuses(&value).is_none()
    };
    attribute.validators.iter().all(accepts)
}

pub fn has_form(attribute: &Attribute, form: Form) -> bool {
    attribute.validators.contains(&Validator::Form(form))
        || attribute.equality == gen_model::model::Equality::Form(form)
}
