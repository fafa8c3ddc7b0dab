//! Decides how the properties of a form body are serialised: as files, with a content type, or in a style.

use crate::infer;
use crate::model::Part;
use crate::openapi::{Api, FieldStyle, MediaType, Property, Schema, Shape, field_style};
use crate::source::Tree;
use std::collections::BTreeMap;

/// Whether every nested field has `style: deepObject`. Then the fields that the document lacks get brackets too.
pub fn has_only_brackets(api: &Api, media: &MediaType) -> bool {
    let is_url_encoded = media.is_form() && !media.is_multipart();
    let has_other_style = |field: &Property| {
        is_nested(&api.schema(&field.schema))
            && field_style(api, media, field) != Some(FieldStyle::Brackets)
    };
    media.brackets && is_url_encoded && !fields(api, media).iter().any(has_other_style)
}

/// The fields that are not serialised in the default way.
pub fn parts(api: &Api, media: &MediaType) -> BTreeMap<String, Part> {
    let has_only_brackets = has_only_brackets(api, media);
    let mut parts = BTreeMap::new();
    for field in fields(api, media) {
        match part(api, media, &field) {
            Some(Part::Brackets) if has_only_brackets => {}
            part => parts.extend(part.map(|part| (field.name, part))),
        }
    }
    parts
}

fn fields(api: &Api, media: &MediaType) -> Vec<Property> {
    match &media.schema {
        Some(form) if media.is_form() => infer::flat(api, form).properties().to_vec(),
        _ => Vec::new(),
    }
}

fn part(api: &Api, media: &MediaType, field: &Property) -> Option<Part> {
    let schema = api.schema(&field.schema);
    let content_type = media.types.get(&field.name);
    if media.is_multipart() && is_file(api, &schema) {
        let content_type = content_type.map_or("application/octet-stream", String::as_str);
        return Some(Part::File(format!("{content_type}, */*")));
    }
    match (field_style(api, media, field), &schema.shape) {
        (Some(FieldStyle::Brackets), _) => Some(Part::Brackets),
        (Some(FieldStyle::Joined(separator)), _) if is_nested(&schema) => {
            Some(Part::Joined(separator.to_owned()))
        }
        (Some(FieldStyle::Exploded), Shape::Object(_) | Shape::Union(_)) => Some(Part::Exploded),
        (Some(_), _) => None,
        (None, _) => {
            let content_type = content_type?;
            let is_json = content_type.ends_with("json");
            // By default, each object of a list is a field with JSON.
            let is_default = is_json && is_list_of_objects(api, &schema) && types_each_element(api);
            let is_typed = media.is_multipart() || is_json;
            (is_typed && !is_default).then(|| Part::Typed(content_type.clone()))
        }
    }
}

/// Since OpenAPI 3.2, the content type of an array is that of each element. Earlier documents mean the whole array by JSON.
fn types_each_element(api: &Api) -> bool {
    let document = api.sources.file(api.file);
    let version = document.tree.get("openapi").and_then(Tree::scalar_text);
    version.is_some_and(|version| version.starts_with("3.2"))
}

fn is_nested(schema: &Schema) -> bool {
    matches!(
        schema.shape,
        Shape::Array(_) | Shape::Object(_) | Shape::Union(_)
    )
}

fn is_list_of_objects(api: &Api, schema: &Schema) -> bool {
    matches!(&schema.shape, Shape::Array(Some(element)) if is_nested(&api.schema(element)))
}

fn is_file(api: &Api, schema: &Schema) -> bool {
    match &schema.shape {
        Shape::String => schema.format == "binary",
        Shape::Array(Some(element)) => api.schema(element).format == "binary",
        _ => false,
    }
}
