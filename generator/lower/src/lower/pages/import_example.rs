//! Builds an import ID from the document's examples of a resource's keys: `10` for an `id` with `example: 10`.

use crate::lower::locked::{Index, Place};
use crate::model::data::ImportExample;
use crate::model::{Provider, Reason, Resource};
use crate::openapi::Api;
use crate::source::Tree;
use serde_json::Value as Json;

pub fn add(api: &Api, index: &Index, provider: &mut Provider) {
    for resource in provider.resources.values_mut() {
        if let Some(id) = import_id(api, index, resource) {
            resource.reasons.push(Reason::of(ImportExample(&id)));
        }
    }
}

/// `None` unless each part has an example.
fn import_id(api: &Api, index: &Index, resource: &Resource) -> Option<String> {
    let format = resource.import_formats().into_iter().next()?;
    let pieces = format.split(['{', '}']).enumerate();
    let filled = pieces.map(|(position, piece)| match position % 2 {
        0 => Some(piece.to_owned()),
        _ => of_key(api, index, resource, piece),
    });
    filled.collect()
}

/// The example of the key's property, or else of its path parameter.
fn of_key(api: &Api, index: &Index, resource: &Resource, name: &str) -> Option<String> {
    let attribute = resource.attributes.get(name)?;
    if attribute.sensitive || attribute.write_only {
        return None;
    }
    let place = Place::of_resource(api, index, resource).of(attribute);
    let mut schemas = place.read.schemas.iter().chain(&place.create.schemas);
    let of_property = schemas.find_map(|schema| word(schema.example.as_ref()?));
    of_property.or_else(|| {
        let read = resource.operations.read.as_ref()?;
        let mut parameters = index.operation(api, read)?.parameters.iter();
        let own = parameters.find(|one| {
            read.path_parameters
                .get(&one.name)
                .is_some_and(|own| own == name)
        })?;
        let file = api.sources.file(own.position.file);
        let beside_schema = file
            .at(&own.position.pointer)
            .and_then(|one| one.get("example"));
        match beside_schema {
            Some(example) => word(example),
            None => word(api.schema(own.schema.as_ref()?).example.as_ref()?),
        }
    })
}

/// The example as text that is safe in a shell's quotes, unless it is what generators write for any value.
fn word(example: &Tree) -> Option<String> {
    const LONGEST: usize = 80;
    let text = match serde_json::from_str(&example.to_json()).ok()? {
        Json::String(text) => text,
        Json::Number(number) => number.to_string(),
        _ => return None,
    };
    let is_safe = text
        .chars()
        .all(|one| one.is_ascii_alphanumeric() || "._-@".contains(one));
    let is_filler = ["", "0", "string"].contains(&text.as_str());
    (is_safe && !is_filler && !text.starts_with('-') && text.len() <= LONGEST).then_some(text)
}
