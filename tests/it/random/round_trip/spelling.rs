//! Writes a drawn value as a configuration. Uses only what a provider's pages show: names and types.

use super::values::{Members, OptionalTags, Value, Variant};
use generator::model::{AttributeMap, Kind};
use serde_json::{Value as Json, json};

/// Fails if the provider has no argument for a part of the value.
pub fn object(
    attributes: &AttributeMap,
    members: &Members,
    tags: OptionalTags,
) -> Result<Json, String> {
    let variants = std::iter::successors(members.variant.as_deref(), |variant| {
        variant.members.variant.as_deref()
    });
    let variants = Vec::from_iter(variants);
    let of_variants = variants
        .iter()
        .flat_map(|variant| &variant.members.properties);
    let properties = members.properties.iter().chain(of_variants).collect();
    level(attributes, properties, &variants, tags)
}

/// Sets each property at the outermost level of variants that has an argument for it.
fn level(
    attributes: &AttributeMap,
    properties: Vec<(&String, &Value)>,
    variants: &[&Variant],
    tags: OptionalTags,
) -> Result<Json, String> {
    let (mut config, mut left) = (json!({}), Vec::new());
    for (name, value) in properties {
        match argument(attributes, name) {
            Some(kind) => config[name] = spelled(kind, value, tags)?,
            None => left.push((name, value)),
        }
    }
    for variant in variants {
        if let Some(tag) = variant.tag
            && tag.is_in(tags)
            && argument(attributes, tag.property).is_some()
        {
            config[tag.property] = json!(variant.word);
        }
    }
    for variant in variants {
        if let Some(Kind::Object(members)) = argument(attributes, &variant.word) {
            config[&variant.word] = level(members, left, variants, tags)?;
            return Ok(config);
        }
    }
    match left.first() {
        Some((name, _)) => Err(format!("no argument takes `{name}`")),
        None => Ok(config),
    }
}

fn argument<'a>(attributes: &'a AttributeMap, name: &str) -> Option<&'a Kind> {
    let attribute = attributes.get(name)?;
    let is_argument = attribute.presence.is_argument();
    is_argument.then_some(&attribute.kind)
}

fn spelled(kind: &Kind, value: &Value, tags: OptionalTags) -> Result<Json, String> {
    let json = value.json(tags);
    match (kind, value) {
        (Kind::Json, _) => Ok(json!(json.to_string())),
        (Kind::Scalar(_), Value::Scalar(Json::Number(_) | Json::Bool(_))) => {
            Ok(json!(json.to_string()))
        }
        (Kind::String | Kind::Scalar(_), Value::Scalar(Json::String(_)))
        | (Kind::Integer, Value::Scalar(Json::Number(_)))
        | (Kind::Boolean, Value::Scalar(Json::Bool(_))) => Ok(json),
        (Kind::List(element) | Kind::Set(element), Value::List(all)) => all
            .iter()
            .map(|value| spelled(element, value, tags))
            .collect(),
        (Kind::Map(element), Value::Map(all)) => (all.iter())
            .map(|(key, value)| Ok((key.clone(), spelled(element, value, tags)?)))
            .collect(),
        (Kind::Object(attributes), Value::Object(members)) => object(attributes, members, tags),
        (Kind::Object(attributes), Value::Whole(whole)) => {
            let name = if json.is_array() { "list" } else { "text" };
            let kind = argument(attributes, name).ok_or(format!("no variant takes {json}"))?;
            Ok(json!({name: spelled(kind, whole, tags)?}))
        }
        _ => Err(format!("no argument takes {json}")),
    }
}
