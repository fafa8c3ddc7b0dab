//! Records what a registry page says of an attribute beside its description. None of it changes the schema.
//!
//! `opens: {type: string, format: time, title: Opening time}` gives the page "Opening time. In the format `time`, such as
//! `12:00:00Z`."

use super::scope::Scope;
use crate::infer::keywords::choice;
use crate::lower::field::per_body::Shapes;
use crate::lower::schema::validators::scalar;
use crate::lower::schema::{description, shared_descriptions, suggested};
use crate::lower::union::variant::{Variant, variants};
use crate::model::data::{InVariants, OtherFormat, Title};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Literal, Reason};
use crate::naming::fold;
use crate::openapi::{Api, Schema, Shape};
use std::collections::BTreeMap;
use std::rc::Rc;

/// `schema` is the one of `shapes` that configured values are validated against.
pub fn add(
    api: &Api,
    scope: &Scope,
    shapes: &Shapes,
    schema: &Rc<Schema>,
    attribute: &mut Attribute,
) {
    let (text, _) = attribute.description_and_default();
    let (has_text, is_shared) = (!text.is_empty(), is_shared(api, scope, text));
    if is_shared {
        attribute.reasons.push(shared_descriptions::reason());
    }
    if (!has_text || is_shared)
        && let Some(title) = shapes.all().find_map(|side| title(side, &attribute.wire))
    {
        attribute.reasons.push(Reason::of(Title(&title)));
    }
    if !attribute.presence.is_argument() {
        return;
    }
    if let Some(reason) = other_format(api, schema, attribute) {
        attribute.reasons.push(reason);
    }
    if attribute.kind == Kind::Json && matches!(schema.shape, Shape::Array(_)) {
        let reason = Fact::JsonArray.because("its JSON is an array");
        attribute.reasons.push(reason);
    }
}

fn is_shared(api: &Api, scope: &Scope, text: &str) -> bool {
    let cache = &scope.objects.shared_descriptions;
    !text.is_empty()
        && cache
            .get_or_init(|| shared_descriptions::of(api))
            .contains(text)
}

/// The schema's title, unless a framework has made it from the name of the property or of a class.
fn title(schema: &Schema, wire: &str) -> Option<String> {
    let title = description::clean(&schema.title);
    let words = fold(&title);
    let property = wire.rsplit('/').next().unwrap_or(wire);
    let repeats_name = title.is_ascii() && words == fold(property);
    let names_schema = schema.name().is_some_and(|name| fold(&name) == words);
    let is_identifier = !title.contains(' ')
        && (title.contains(['_', '.', '['])
            || title.chars().skip(1).any(char::is_uppercase) && title.contains(char::is_lowercase));
    (!title.is_empty() && !repeats_name && !names_schema && !is_identifier).then_some(title)
}

fn other_format(api: &Api, schema: &Rc<Schema>, attribute: &Attribute) -> Option<Reason> {
    let (element, kind) = scalar(api, schema, &attribute.kind);
    if *kind != Kind::String || !element.values.is_empty() {
        return None;
    }
    let format = element.format.as_str();
    let example = suggested::of_other_format(format)?;
    Some(Reason::of(OtherFormat { format, example }))
}

/// Names the variants of each argument, where the properties of all variants of `request` are merged into one object.
pub fn add_variants(api: &Api, request: &Rc<Schema>, attributes: &mut AttributeMap) {
    let Some(choice) = choice(request) else {
        return;
    };
    let variants = variants(api, request, choice);
    let mut by_property: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for variant in &variants {
        for property in variant.schema.properties() {
            let labels = by_property.entry(&property.name).or_default();
            labels.push(label(variant));
        }
    }
    for attribute in attributes.values_mut() {
        let property = attribute.request_property();
        if let Some(labels) = by_property.get(property.as_str())
            && labels.len() < variants.len()
            && attribute.presence.is_argument()
            && request.property(&property).is_none()
        {
            let reason = Reason::of(InVariants(labels.clone()));
            attribute.reasons.push(reason);
        }
    }
}

/// The value of the discriminator, which users write, or else the variant's name.
fn label(variant: &Variant) -> &str {
    match variant.tag.as_ref().map(|tag| &tag.value) {
        Some(Literal::String(value)) if !value.contains('`') => value,
        _ => &variant.name,
    }
}
