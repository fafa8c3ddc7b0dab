//! Literals that a reader could use as they are: the document's examples, or values that suit an attribute's name.

use super::hcl;
use super::sample::{self, Sample};
use crate::model::{Attribute, Kind, Literal, Validator};
use crate::naming;
use serde_json::Value as Json;
use tfsdk_conventions::id;

/// A scalar, JSON or a collection of those in place of the smallest valid `sample`. `None` if only the user can know the
/// value. `noun` is that of the object.
pub fn shown(name: &str, noun: &str, attribute: &Attribute, sample: &Sample) -> Option<Sample> {
    let passes = |one: &Sample| sample::passes(one, &attribute.kind, &attribute.validators);
    let in_kind = |kind: &Kind, one: &Sample| leaf(name, noun, attribute, kind, one);
    let better = match (&attribute.kind, sample) {
        (Kind::List(kind) | Kind::Set(kind), Sample::List(all)) if !all.is_empty() => Sample::List(
            all.iter()
                .map(|one| in_kind(kind, one))
                .collect::<Option<_>>()?,
        ),
        (Kind::Map(kind), Sample::Map(all)) => match &all[..] {
            [(_, Sample::Text(value))] if is_placeholder(name, value) => {
                let is_tags = ["labels", "tags", "annotations", "metadata"]
                    .iter()
                    .any(|one| name.ends_with(one));
                let tags = Sample::Map(vec![("environment".to_owned(), text("production"))]);
                Some(tags).filter(|_| is_tags)?
            }
            _ => {
                let entries = all
                    .iter()
                    .map(|(key, one)| Some((key.clone(), in_kind(kind, one)?)));
                Sample::Map(entries.collect::<Option<_>>()?)
            }
        },
        (kind, one) => in_kind(kind, one)?,
    };
    Some(better).filter(passes)
}

fn leaf(
    name: &str,
    noun: &str,
    attribute: &Attribute,
    kind: &Kind,
    sample: &Sample,
) -> Option<Sample> {
    let listed = allowed(attribute);
    let fits = |one: &Sample| sample::fits(one, &attribute.validators);
    match sample {
        Sample::Json | Sample::Dynamic => None,
        Sample::Text(json) if *kind == Kind::Json => {
            let json = serde_json::from_str(json).ok().filter(has_content)?;
            Some(Sample::Expression(format!(
                "jsonencode({})",
                expression(&json)
            )))
        }
        // The zero value of an enum of Protocol Buffers.
        Sample::Text(own) if own.ends_with("_UNSPECIFIED") || own.ends_with("_UNKNOWN") => {
            let mut others = listed.into_iter().flatten().filter(|one| *one != own);
            Some(text(others.next().unwrap_or(own)))
        }
        _ if listed.is_some() => Some(sample.clone()),
        Sample::Text(own) => {
            // Some documents give the JSON of their examples.
            let own = serde_json::from_str(own).unwrap_or(own.clone());
            let own = Some(own)
                .filter(|own| !is_placeholder(name, own) && !is_placeholder(&attribute.wire, own));
            let default = match &attribute.default {
                Some(Literal::String(default)) if !default.is_empty() => Some(default.clone()),
                _ => None,
            };
            let made = by_name(name, noun)
                .into_iter()
                .flat_map(|one| [one.clone(), one.replace('-', "_"), one.replace('-', "")]);
            own.into_iter()
                .chain(default)
                .chain(made)
                .map(Sample::Text)
                .find(fits)
        }
        Sample::Number(digits) if digits.starts_with('-') && attribute.example.is_none() => {
            [Sample::Number("1".to_owned()), sample.clone()]
                .into_iter()
                .find(fits)
        }
        Sample::List(_) | Sample::Map(_) => None,
        other => Some(other.clone()),
    }
}

/// The values of its enum.
pub fn allowed(attribute: &Attribute) -> Option<&Vec<String>> {
    attribute.validators.iter().find_map(|one| match one {
        Validator::OneOf(values) => Some(values),
        _ => None,
    })
}

fn text(text: &str) -> Sample {
    Sample::Text(text.to_owned())
}

/// Whether the string says no more than that it is one.
fn is_placeholder(name: &str, text: &str) -> bool {
    let folded = naming::fold(text);
    let word = folded.trim_end_matches(|one: char| one.is_ascii_digit());
    let is_cut = word.len() > 2 && "example".repeat(word.len() / 7 + 1).starts_with(word);
    let rest = word.strip_prefix("example").unwrap_or(word);
    text.is_empty() || is_cut || rest == "string" || !rest.is_empty() && rest == naming::fold(name)
}

/// The name to choose a value by, for the argument that names a new object.
pub fn as_key(name: &str) -> &str {
    by_name(name, "").map_or("name", |_| name)
}

fn by_name(name: &str, noun: &str) -> Option<String> {
    let name = naming::singular(name);
    let (stem, last) = name.rsplit_once('_').unwrap_or((noun, &name));
    let stem = if ["display", "full", "friendly"].contains(&stem) {
        noun
    } else {
        stem
    };
    let is_name =
        id::DISPLAYED.contains(&last) || id::UNIQUE.contains(&last) || last == "id" || name == noun;
    Some(match last {
        "description" | "comment" | "note" | "summary" => "Managed by Terraform".to_owned(),
        "url" | "uri" | "website" => "https://www.example.com/".to_owned(),
        "email" => "someone@example.com".to_owned(),
        "domain" | "host" | "hostname" => "www.example.com".to_owned(),
        "username" | "login" => "someone".to_owned(),
        "tag" => "production".to_owned(),
        "key" if name != last && stem != noun => return None,
        _ if is_name => format!("my-{}", stem.replace('_', "-")),
        _ => return None,
    })
}

fn has_content(json: &Json) -> bool {
    match json {
        Json::Object(members) => !members.is_empty(),
        Json::Array(elements) => elements.iter().any(has_content),
        Json::String(text) => !is_placeholder("", text),
        other => !other.is_null(),
    }
}

fn expression(json: &Json) -> String {
    match json {
        Json::String(text) => hcl::quoted(text),
        Json::Array(elements) => hcl::list(elements.iter().map(expression)),
        Json::Object(members) => {
            hcl::object(members.iter().map(|(key, one)| (key, expression(one))))
        }
        other => other.to_string(),
    }
}
