//! Gives the live test's samples the constraints that the document has and the model does not: a pattern or format beside
//! an empty variant, and the type of an argument that is held as JSON.

use super::is_argument;
use super::values::Format;
use crate::body;
use gen_input::openapi::{Api, Schema};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, AttributeMap, Form, Kind, Literal, Resource, Validator};
use gen_model::source::{Position, Tree};

/// One more than the deepest argument that is changed, for the entries of its list.
const DEEPEST: usize = super::DEEPEST + 1;

/// Adds them to a test plan's copy of the resource.
pub fn add(analysis: &Analysis, resource: &mut Resource) {
    let operations = &resource.operations;
    for operation in [&operations.create].into_iter().chain(&operations.update) {
        let object = || {
            let schema = analysis.documented(operation)?.body()?.schema.as_ref()?;
            descend(
                &analysis.api,
                schema,
                body::as_pointer(&operation.wraps).split('/').skip(1),
            )
        };
        if let Some(object) = object() {
            add_to_members(&analysis.api, &object, &mut resource.attributes, DEEPEST);
        }
    }
}

fn descend<'k>(
    api: &Api,
    start: &Position,
    mut keys: impl Iterator<Item = &'k str>,
) -> Option<Position> {
    keys.try_fold(start.clone(), |position, key| {
        Some(api.schema(&position).property(key)?.schema.clone())
    })
}

fn add_to_members(api: &Api, object: &Position, members: &mut AttributeMap, depth: usize) {
    for attribute in members.values_mut().filter(|member| is_argument(member)) {
        let Some(position) = descend(
            api,
            object,
            attribute.request_path().iter().map(String::as_str),
        ) else {
            continue;
        };
        if attribute.kind == Kind::Json {
            add_type(api, &position, attribute);
            continue;
        }
        let position = api.schema(&position).element().cloned().unwrap_or(position);
        if *attribute.kind.innermost() == Kind::String {
            add_variant(api, &position, attribute);
        } else if depth > 0
            && let Some(inner) = attribute.kind.object_mut()
        {
            add_to_members(api, &position, inner, depth - 1);
        }
    }
}

/// The strings that the schema or its variants have for a keyword.
fn texts(api: &Api, position: &Position, keyword: &str) -> Vec<String> {
    let values = api.keyword(position, keyword);
    let all = values
        .iter()
        .flat_map(|value| [value].into_iter().chain(value.elements()));
    all.filter_map(Tree::as_str).map(str::to_owned).collect()
}

/// The usual sample of JSON is an object, which the schema may not allow.
fn add_type(api: &Api, position: &Position, attribute: &mut Attribute) {
    let types = texts(api, position, "type");
    let has = |name: &str| types.iter().any(|own| own == name);
    if attribute.example.is_some() || has("object") {
        return;
    }
    let samples = [("string", r#""example""#), ("array", r#"["example"]"#)];
    let sample = samples.iter().find(|(name, _)| has(name));
    attribute.example = sample.map(|(_, text)| Literal::Json((*text).to_owned()));
}

/// A value that fits one variant of a union of strings is valid, so the first that is not empty decides.
fn add_variant(api: &Api, position: &Position, attribute: &mut Attribute) {
    let is_constrained = attribute.validators.iter().any(|check| {
        matches!(
            check,
            Validator::Pattern(_) | Validator::Form(_) | Validator::OneOf(_)
        )
    });
    if is_constrained {
        return;
    }
    let all = Vec::from_iter(
        variants(api, position)
            .iter()
            .map(|variant| api.schema(variant)),
    );
    if !all.iter().any(|variant| is_empty(variant)) {
        return;
    }
    let Some(variant) = all
        .iter()
        .find(|variant| !is_empty(variant) && !variant.only_null)
    else {
        return;
    };
    let patterns = variant
        .patterns
        .iter()
        .filter(|pattern| gen_lower::lower::is_safe_pattern(pattern));
    let mut checks = Vec::from_iter(patterns.cloned().map(Validator::Pattern));
    checks.extend(variant.min_length.map(Validator::LengthAtLeast));
    checks.extend(variant.max_length.map(Validator::LengthAtMost));
    checks.extend(form(&variant.format).map(Validator::Form));
    let choices = Vec::from_iter(
        variant
            .values
            .iter()
            .filter_map(Tree::as_str)
            .map(str::to_owned),
    );
    if choices.len() > 1 {
        checks.push(Validator::OneOf(choices));
    }
    checks.retain(|check| !attribute.validators.contains(check));
    attribute.validators.extend(checks);
    attribute
        .example
        .take_if(|example| *example == Literal::String(String::new()));
    if let Some(format) = Format::mentioned_in(&variant.format) {
        attribute
            .example
            .get_or_insert(Literal::String(format.sample("example", "")));
    }
}

fn is_empty(variant: &Schema) -> bool {
    variant.max_length == Some(0)
        || variant.patterns == ["^$"]
        || matches!(&variant.values[..], [only] if only.as_str() == Some(""))
}

/// The formats that [`Format`] lacks, because the model has samples for them.
fn form(format: &str) -> Option<Form> {
    match format {
        "date" => Some(Form::Date),
        "date-time" => Some(Form::Timestamp),
        "decimal" => Some(Form::Decimal),
        "duration" => Some(Form::Duration),
        "hostname" => Some(Form::DnsName),
        "uuid" => Some(Form::Uuid),
        _ => None,
    }
}

fn variants(api: &Api, position: &Position) -> Vec<Position> {
    let union = api.schema(position).position.clone();
    let file = api.sources.file(union.file);
    let mut all = Vec::new();
    for keyword in ["oneOf", "anyOf"] {
        let count = file
            .at(&union.pointer)
            .map_or(0, |node| node.list(keyword).len());
        all.extend((0..count).map(|index| union.child(keyword).child(&index.to_string())));
    }
    all
}
