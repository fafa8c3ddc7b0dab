//! Generates the sentences that follow an argument's description on a registry page: its variant, relations to other
//! arguments, limits, the default, the changes that force replacement, and the allowed values. Rules for all arguments
//! are in the guide to resource behavior instead.

use super::limits;
use crate::model::data::InVariants;
use crate::model::{Attribute, Change, Fact, Kind, Literal, Presence, Reason, Validator};
use crate::naming::fold;
use crate::view::docs::prose::{code, series};
use crate::view::examples::sample;
use std::collections::BTreeSet;

/// With `is_secret`, no sentence has the default or the only allowed value.
pub fn sentences(
    name: &str,
    attribute: &Attribute,
    is_secret: bool,
) -> impl Iterator<Item = String> {
    let relations = attribute
        .validators
        .iter()
        .filter_map(move |one| relation(name, one));
    let replacements = attribute.replaces_when.iter();
    let replacements = replacements.map(|change| {
        format!(
            "{} forces a new resource.",
            describe_change(change, &attribute.kind)
        )
    });
    variant(name, attribute)
        .into_iter()
        .chain(relations)
        .chain(limits::sentences(attribute))
        .chain(default(attribute, is_secret))
        .chain(replacements)
        .chain(effect_on_element(attribute))
        .chain(allowed_values(attribute, is_secret))
}

/// The names of a result's values, which the document has only as numbers.
pub fn possible_values(attribute: &Attribute) -> Option<String> {
    let names = attribute.value_names()?;
    let names: Vec<_> = names.rows().iter().map(|(name, _)| code(name)).collect();
    let is_described = names
        .iter()
        .all(|name| attribute.description.contains(name));
    (!is_described).then(|| format!("Possible values: {}.", names.join(", ")))
}

/// The arguments whose updates make a computed value unknown, if not all do.
pub fn changes_with(attribute: &Attribute) -> Option<String> {
    if attribute.changes_with.is_empty() {
        return None;
    }
    let arguments = code_series(&attribute.changes_with, "or");
    Some(format!("An update changes it only with {arguments}."))
}

/// What a change does to the object of a list that has requests of its own, if it does not update that.
fn effect_on_element(attribute: &Attribute) -> Option<String> {
    let text = if attribute.is(Fact::ElementKey) {
        "Identifies the element, and must be unique in the list. Changing it adds a new element and removes the old one."
    } else if attribute.is(Fact::ReplacesElement) {
        "Changing it removes the element and adds it again."
    } else {
        return None;
    };
    Some(text.to_owned())
}

/// The values of an enum, unless the description quotes those and no others.
fn allowed_values(attribute: &Attribute, is_secret: bool) -> Option<String> {
    let all = sample::allowed(attribute)?;
    // The only allowed value of a secret is the secret.
    if is_secret && all.len() == 1 {
        return None;
    }
    // The empty string stands for no value, which a configuration says by omitting the argument.
    let values = all
        .iter()
        .filter(|one| !one.is_empty() || all.len() == 1)
        .map(String::as_str);
    let quoted = attribute
        .description_and_default()
        .0
        .split('`')
        .skip(1)
        .step_by(2);
    let is_described = all.len() > 1 && BTreeSet::from_iter(quoted) == values.clone().collect();
    (!is_described).then(|| {
        format!(
            "Allowed values: {}.",
            Vec::from_iter(values.map(code)).join(", ")
        )
    })
}

fn code_series(names: &[String], conjunction: &str) -> String {
    series(
        &Vec::from_iter(names.iter().map(|name| code(name))),
        conjunction,
    )
}

fn relation(name: &str, validator: &Validator) -> Option<String> {
    let with_own = |others: &[String]| code_series(&[&[name.to_owned()], others].concat(), "and");
    Some(match validator {
        Validator::OnlyWith { attribute, values } => format!(
            "Only allowed when {} is {}.",
            code(attribute),
            code_series(values, "or")
        ),
        Validator::NeededWith { attribute, values } => format!(
            "Required when {} is {}.",
            code(attribute),
            code_series(values, "or")
        ),
        Validator::Requires(others) => format!("Requires {}.", code_series(others, "and")),
        Validator::ConflictsWith(others) => {
            format!("Conflicts with {}.", code_series(others, "and"))
        }
        Validator::AtLeastOneOf(others) => {
            format!("At least one of {} must be set.", with_own(others))
        }
        Validator::ExactlyOneOf(others) => {
            format!("Exactly one of {} must be set.", with_own(others))
        }
        _ => return None,
    })
}

/// The variants of a merged union that have the argument, or the discriminator's value that a variant stands for.
fn variant(name: &str, attribute: &Attribute) -> Option<String> {
    if let Some(InVariants(labels)) = Reason::find(&attribute.reasons) {
        let labels: Vec<String> = labels.into_iter().map(code).collect();
        return Some(format!("Only for the variant {}.", series(&labels, "or")));
    }
    if !attribute.is_form() {
        return None;
    }
    let mut constants = attribute
        .kind
        .members()
        .filter(|member| member.presence == Presence::Constant);
    match (constants.next()?, constants.next()) {
        (
            Attribute {
                wire,
                default: Some(Literal::String(value)),
                ..
            },
            None,
        ) if fold(value) != fold(name) => Some(format!(
            "The variant whose {} is {} in the API.",
            code(wire),
            code(value)
        )),
        _ => None,
    }
}

fn default(attribute: &Attribute, is_secret: bool) -> Option<String> {
    let (description, server_default) = attribute.description_and_default();
    let value = match &attribute.default {
        Some(_) if is_secret => {
            return Some("It has a default, which is not shown.".to_owned());
        }
        Some(Literal::String(value)) if value.is_empty() => {
            return Some("Defaults to an empty string.".to_owned());
        }
        Some(Literal::String(value) | Literal::Number(value) | Literal::Json(value)) => {
            value.clone()
        }
        Some(Literal::Boolean(value)) => value.to_string(),
        None => server_default?.to_owned(),
    };
    (!states_default(description, &value)).then(|| format!("Defaults to {}.", code(&value)))
}

/// Whether `value` is one of the words next to "default".
fn states_default(description: &str, value: &str) -> bool {
    let Some((_, after)) = description.split_once("efault") else {
        return false;
    };
    let mut words = after.split_whitespace().take(4);
    words.any(|word| word.trim_matches(|one: char| "`'\".,;:()*".contains(one)) == value)
}

fn describe_change(change: &Change, kind: &Kind) -> String {
    let is_number = matches!(kind, Kind::Integer | Kind::Number);
    let values = |values: &[String]| match values {
        [] => "any value".to_owned(),
        _ => code_series(values, "or"),
    };
    let words = match change {
        Change::Shrinks if is_number => "A decrease",
        Change::Grows if is_number => "An increase",
        Change::Shrinks => "Removing an element",
        Change::Grows => "Adding an element",
        Change::Set => "Adding this argument",
        Change::Unset => "Removing this argument",
        Change::Between { from, to } => {
            &format!("A change from {} to {}", values(from), values(to))
        }
    };
    words.to_owned()
}
