//! The attributes of a page of the registry: groups by who sets them, nested objects after them.

use super::prose::{code, line};
use crate::model::{
    Attribute, AttributeMap, Change, Kind, Literal, Nesting, Presence, Returned, Scalar, Validator,
};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Whose page it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shown {
    /// As a resource takes and has it.
    Configured,
    /// The same, with the provider's value where it is left out.
    Provided,
    /// As a data source answers it.
    Answered,
}

/// The attributes of one object by name.
type Shelf<'a> = BTreeMap<&'a str, (&'a Attribute, Shown)>;

/// Nesting modes by address.
type Blocks = BTreeMap<String, Nesting>;

/// All of `attributes`, shown in one way.
pub fn shelf(attributes: &AttributeMap, shown: Shown) -> Shelf<'_> {
    let all = attributes
        .iter()
        .filter(|(_, one)| one.presence != Presence::Constant)
        // A data source has what answers tell and nothing else.
        .filter(|(_, one)| {
            shown != Shown::Answered || one.returned == Returned::Always && !one.write_only
        });
    all.map(|(name, one)| (name.as_str(), (one, shown)))
        .collect()
}

/// The same, where the provider block has values for some.
pub fn provided<'a>(mut shelf: Shelf<'a>, from: &BTreeMap<String, String>) -> Shelf<'a> {
    for name in from.keys() {
        if let Some((_, shown)) = shelf.get_mut(name.as_str()) {
            *shown = Shown::Provided;
        }
    }
    shelf
}

/// The Markdown below `## Schema`.
pub fn text(attributes: &Shelf) -> String {
    with_blocks(attributes, &Blocks::new())
}

/// The same for a resource, some of whose attributes are blocks.
pub fn with_blocks(attributes: &Shelf, blocks: &Blocks) -> String {
    let mut text = String::new();
    groups(&mut text, "", attributes, blocks, Level::Root);
    nested(&mut text, "", attributes, blocks);
    text.truncate(text.trim_end().len());
    text
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Level {
    Root,
    Nested,
}

fn groups(text: &mut String, path: &str, attributes: &Shelf, blocks: &Blocks, level: Level) {
    for title in ["Required", "Optional", "Read-Only"] {
        let mut first = true;
        for (name, (attribute, shown)) in attributes {
            if group(attribute, *shown) != title {
                continue;
            }
            if first {
                text.push_str(match level {
                    Level::Root => "### ",
                    Level::Nested => "",
                });
                text.push_str(title);
                text.push_str(match level {
                    Level::Root => "\n\n",
                    Level::Nested => ":\n\n",
                });
                first = false;
            }
            let nesting = blocks.get([path, ".", name].concat().trim_start_matches('.'));
            item(text, path, name, (attribute, nesting.copied()), *shown);
        }
        if !first {
            text.push('\n');
        }
    }
}

fn group(attribute: &Attribute, shown: Shown) -> &'static str {
    match (shown, attribute.presence) {
        (Shown::Answered, _) | (_, Presence::Computed) => "Read-Only",
        (_, Presence::Required) => "Required",
        (_, Presence::Optional | Presence::OptionalComputed | Presence::Constant) => "Optional",
    }
}

fn item(
    text: &mut String,
    path: &str,
    name: &str,
    (attribute, nesting): (&Attribute, Option<Nesting>),
    shown: Shown,
) {
    text.push_str("- ");
    text.push_str(&code(name));
    text.push_str(" (");
    match nesting {
        Some(nesting) => block_kind(text, attribute, nesting),
        None => kind(text, &attribute.kind),
    }
    let configured = shown != Shown::Answered;
    for (holds, word) in [
        (attribute.sensitive, ", Sensitive"),
        (configured && attribute.write_only, ", Write-only"),
        (!attribute.deprecated.is_empty(), ", Deprecated"),
    ] {
        if holds {
            text.push_str(word);
        }
    }
    text.push(')');
    let mut before = false;
    let mut sentence = |words: &str| {
        if !words.is_empty() {
            // Descriptions often end without a full stop.
            let open = |last: char| last.is_alphanumeric() || matches!(last, ')' | ']' | '`');
            if before && text.ends_with(open) {
                text.push('.');
            }
            text.push(' ');
            text.push_str(words);
            before = true;
        }
    };
    sentence(&line(&attribute.description));
    sentence(&line(&attribute.deprecated));
    if configured {
        let form = attribute.is_form();
        if form && attribute.presence != Presence::Computed {
            sentence("This is a variant: set exactly one variant of this object.");
        }
        for validator in &attribute.validators {
            if let Some(words) = told(name, validator) {
                sentence(&words);
            }
        }
        if let Some(example) = &attribute.example {
            let code = match example {
                Literal::String(value) | Literal::Number(value) | Literal::Json(value) => {
                    code(value)
                }
                Literal::Boolean(value) => format!("`{value}`"),
            };
            sentence(&format!("Example: {code}."));
        }
        match &attribute.default {
            Some(_) if attribute.sensitive => sentence("It has a default, which is not shown."),
            Some(Literal::String(value)) if value.is_empty() => {
                sentence("Defaults to an empty string.")
            }
            Some(Literal::String(value) | Literal::Number(value) | Literal::Json(value)) => {
                sentence(&format!("Defaults to {}.", code(value)));
            }
            Some(Literal::Boolean(value)) => sentence(&format!("Defaults to `{value}`.")),
            None => {}
        }
        let kept = shown == Shown::Configured && attribute.default.is_none();
        if kept && attribute.presence == Presence::OptionalComputed {
            sentence(when_omitted(attribute));
        }
        for change in &attribute.replaces_when {
            sentence(&format!(
                "{} forces a new resource to be created.",
                changing(change, &attribute.kind)
            ));
        }
        if attribute.replaces {
            sentence("Changing this forces a new resource to be created.");
        }
    }
    if attribute.kind.object().is_some() {
        text.push_str(" (see [below for nested schema](#");
        anchor(text, &[path, name]);
        text.push_str("))");
    }
    text.push('\n');
}

/// What an optional and computed argument is while the configuration lacks it.
fn when_omitted(attribute: &Attribute) -> &'static str {
    match attribute.effective_reset() {
        None => "If omitted, it is computed on create and left unchanged afterwards.",
        Some(_) if attribute.replaces => {
            "If omitted, it has the API's default. Removing it can force a new resource."
        }
        Some(_) if attribute.is_enforced() => {
            "If omitted, it has the API's default, and is reset to that if it differs."
        }
        Some(_) => "If omitted, the API chooses the value. Removing it resets it.",
    }
}

/// Name, type and description, without the rules for configuring the attribute.
pub fn brief(name: &str, attribute: &Attribute) -> String {
    let mut text = String::new();
    item(&mut text, "", name, (attribute, None), Shown::Answered);
    text.trim_end().to_owned()
}

fn changing(change: &Change, kind: &Kind) -> String {
    let is_number = matches!(kind, Kind::Integer | Kind::Number);
    let values = |values: &[String]| match values {
        [] => "any value".to_owned(),
        _ => values
            .iter()
            .map(|value| code(value))
            .collect::<Vec<_>>()
            .join(" or "),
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

/// What a practitioner has to know of a check before writing a value.
fn told(name: &str, validator: &Validator) -> Option<String> {
    let joined = |names: &[String], separator| {
        let names: Vec<_> = names.iter().map(|name| code(name)).collect();
        names.join(separator)
    };
    let list = |names| joined(names, ", ");
    Some(match validator {
        Validator::OneOf(values) => format!("Allowed values: {}.", list(values)),
        Validator::OnlyWith { attribute, values } => {
            format!(
                "Only allowed when {} is {}.",
                code(attribute),
                joined(values, " or ")
            )
        }
        Validator::NeededWith { attribute, values } => {
            format!(
                "Required when {} is {}.",
                code(attribute),
                joined(values, " or ")
            )
        }
        Validator::Requires(others) => format!("Requires {}.", list(others)),
        Validator::ConflictsWith(others) => format!("Conflicts with {}.", list(others)),
        Validator::AtLeastOneOf(others) => {
            format!(
                "At least one of {}, {} must be set.",
                code(name),
                list(others)
            )
        }
        Validator::ExactlyOneOf(others) => {
            format!(
                "Exactly one of {}, {} must be set.",
                code(name),
                list(others)
            )
        }
        _ => return None,
    })
}

fn block_kind(text: &mut String, attribute: &Attribute, nesting: Nesting) {
    let is_computed = attribute.presence == Presence::Computed;
    text.push_str(match (nesting, is_computed) {
        (Nesting::List, false) => "Block List",
        (Nesting::Set, false) => "Block Set",
        (_, false) => "Block",
        (Nesting::List, true) => "List of Object",
        (Nesting::Set, true) => "Set of Object",
        (_, true) => "Object",
    });
    if nesting != Nesting::Single && matches!(attribute.kind, Kind::Object(_)) {
        text.push_str(", Max: 1");
    }
}

fn kind(text: &mut String, of: &Kind) {
    let (word, element) = match of {
        Kind::String => return text.push_str("String"),
        Kind::Integer | Kind::Number => return text.push_str("Number"),
        Kind::Boolean => return text.push_str("Boolean"),
        Kind::Scalar(of) => {
            return text.push_str(match of {
                Scalar::TextOrNumber => "String or Number",
                Scalar::TextOrBoolean => "String or Boolean",
                Scalar::NumberOrBoolean => "Number or Boolean",
                Scalar::Any => "String, Number or Boolean",
            });
        }
        Kind::Json => return text.push_str("String, JSON"),
        Kind::Dynamic => return text.push_str("Dynamic"),
        Kind::Object(_) => return text.push_str("Attributes"),
        Kind::List(element) => ("List", element),
        Kind::Set(element) => ("Set", element),
        Kind::Map(element) => ("Map", element),
    };
    if let Kind::Object(_) = **element {
        text.push_str("Attributes ");
        text.push_str(word);
    } else {
        text.push_str(word);
        text.push_str(" of ");
        kind(text, element);
    }
}

fn anchor(text: &mut String, names: &[&str]) {
    text.push_str("nestedatt--");
    let mut first = true;
    for name in names.iter().filter(|name| !name.is_empty()) {
        if !first {
            text.push_str("--");
        }
        first = false;
        for letter in name.chars() {
            match letter {
                '.' => text.push_str("--"),
                letter if letter.is_ascii_alphanumeric() || letter == '_' => text.push(letter),
                _ => text.push('-'),
            }
        }
    }
}

fn nested(text: &mut String, path: &str, attributes: &Shelf, blocks: &Blocks) {
    for (name, (attribute, shown)) in attributes {
        let Some(object) = attribute.kind.object() else {
            continue;
        };
        let path = match path {
            "" => (*name).to_owned(),
            path => format!("{path}.{name}"),
        };
        let object = shelf(object, *shown);
        text.push_str("<a id=\"");
        anchor(text, &[&path]);
        let _ = write!(text, "\"></a>\n### Nested Schema for {}\n\n", code(&path));
        groups(text, &path, &object, blocks, Level::Nested);
        nested(text, &path, &object, blocks);
    }
}
