//! Corrects the request schemas of references, where they demand more or less than the reference needs.
//!
//! | Requests have | Correction |
//! | --- | --- |
//! | A required `id` and `type`, which are read-only | Both are writable |
//! | An id or the whole object | Only the id |
//! | An integer, in an API whose ids are strings | An integer or a string |
//!
//! A reference may be inside lists and maps. The *leaf* is the schema inside all of those.

use crate::infer::keywords;
use crate::lower::field::Occurrence;
use crate::lower::field::conventions::{Row, Table, shape};
use crate::openapi::{Additional, Api, Property, Scalars, Schema, Shape};
use crate::source::Position;
use std::rc::Rc;

/// Levels of lists and maps around a reference.
const DEEPEST: usize = 3;

/// Applies one of the three corrections to each request field that has no entry in the mapping.
pub fn correct(table: &mut Table<'_>) {
    let api = table.api;
    let has_string_ids = table.own_id().is_some_and(|id| id.shape == Shape::String);
    for at in table.select(|row| !table.has_entry(row)) {
        let Some(sent) = table.rows[at].sent.as_ref().map(|sent| leaf(api, sent)) else {
            continue;
        };
        match sent.shape {
            Shape::Object(_) if needs_read_only_keys(table, &sent) => {
                make_keys_writable(api, &mut table.rows[at])
            }
            Shape::Union(_) => {
                if let Some(key) = preferred_key(table, &table.rows[at], &sent) {
                    narrow_to_key(api, &mut table.rows[at], &key);
                }
            }
            Shape::Integer if has_string_ids && is_string_id(table, &table.rows[at]) => {
                accept_strings(api, &mut table.rows[at]);
            }
            _ => {}
        }
    }
}

/// Whether the object requires `id` and `type`, and the target's schema marks all but the id as read-only.
fn needs_read_only_keys(table: &Table<'_>, object: &Schema) -> bool {
    let required = |name| object.property(name).filter(|property| property.required);
    // Nothing of such an object could be set but its id, although requests must have the `type` too.
    let (Some(_), Some(type_property)) = (required("id"), required("type")) else {
        return false;
    };
    let mut others = object
        .properties()
        .iter()
        .filter(|property| property.name != "id");
    let is_type_constant = table.api.schema(&type_property.schema).values.len() == 1;
    // A `type` with several values becomes a new argument, which only later mapping versions allow (`may_reshape`).
    others.all(|property| shape::is_read_only(table.api, property))
        && (is_type_constant || table.site.may_reshape)
}

fn make_keys_writable(api: &Api, row: &mut Row) {
    change_leaves(api, row, "typed reference", &|reference| {
        let Shape::Object(object) = &mut reference.shape else {
            return;
        };
        let properties = object.properties.iter_mut();
        for key in properties.filter(|property| matches!(property.name.as_str(), "id" | "type")) {
            let writable =
                Occurrence::from(&*key).changed(api, "key", |schema| schema.read_only = false);
            key.schema = writable.schema;
        }
    });
    row.note("field.reference", "requests require its `id` and `type`");
}

/// The schema of the id in "an id or an object", if only the id can be updated or read back.
fn preferred_key(table: &Table<'_>, row: &Row, sent: &Schema) -> Option<Rc<Schema>> {
    let (api, may_reshape) = (table.api, table.site.may_reshape);
    let choice = sent.choice()?;
    let key = api.schema(only_non_object(sent)?);
    // `branches` are the variants that are objects.
    if !shape::is_key(&key) || choice.branches.is_empty() {
        return None;
    }
    let update = row.field.bodies.update.as_ref();
    let update_takes_only_key =
        update.is_some_and(|update| leaf(api, &api.schema(&update.schema)).shape == key.shape);
    let is_preferred = match &row.read {
        // Responses must have the target as an object, from which the id can be read back.
        Some(read) => {
            let read = leaf(api, read);
            let is_expanded =
                keywords::choice(&read).is_none() && shape::path_to_ids(api, &read).is_some();
            let is_object_redundant = may_reshape && only_requires_id(&choice.properties);
            is_expanded && (update_takes_only_key || is_object_redundant)
        }
        None => {
            // Outside a collection, the id's variant is already a usable attribute.
            let is_in_collection = row
                .sent
                .as_ref()
                .is_some_and(|sent| inner(api, sent).is_some());
            let may_narrow = may_reshape || key.format == "uuid";
            update_takes_only_key && is_in_collection && may_narrow
        }
    };
    is_preferred.then_some(key)
}

/// Whether an object with these properties has an id and requires nothing else, so that the bare id says as much.
fn only_requires_id(properties: &[Property]) -> bool {
    let is_id = |property: &Property| property.name == "id";
    properties.iter().any(is_id)
        && properties
            .iter()
            .all(|property| is_id(property) || !property.required)
}

fn narrow_to_key(api: &Api, row: &mut Row, key: &Schema) {
    change_leaves(api, row, "key", &|schema| {
        (schema.shape, schema.format) = (key.shape.clone(), key.format.clone());
    });
    row.note(
        "field.reference",
        "every request accepts the id of another object",
    );
}

/// Whether an integer of requests is an id that responses have as a string, or as "a string or the object".
fn is_string_id(table: &Table<'_>, row: &Row) -> bool {
    let (Some(sent), Some(read)) = (&row.sent, &row.read) else {
        return false;
    };
    let mut returned = leaf(table.api, read);
    let mut is_expandable = false;
    if let Some(scalar) = only_non_object(&returned) {
        let mut properties = returned
            .choice()
            .into_iter()
            .flat_map(|choice| &choice.properties);
        is_expandable = properties.any(|property| property.name == "id");
        returned = table.api.schema(scalar);
    }
    if returned.shape != Shape::String {
        return false;
    }
    // No integer is a UUID, so the request's schema is wrong. Weaker evidence counts only in later mapping versions.
    if returned.format == "uuid" {
        return true;
    }
    let mut words = row
        .name
        .split('_')
        .chain(sent.description.split([' ', '.', ',']));
    let is_called_id =
        words.any(|word| word.eq_ignore_ascii_case("id") || word.eq_ignore_ascii_case("ids"));
    table.site.may_reshape && (is_expandable || is_called_id)
}

fn accept_strings(api: &Api, row: &mut Row) {
    change_leaves(api, row, "any id", &|schema| {
        schema.shape = Shape::Scalar(Scalars {
            text: true,
            integer: true,
            ..Scalars::default()
        });
        (schema.minimum, schema.maximum) = (None, None);
        schema.format.clear();
    });
    row.note(
        "field.reference",
        "requests call it an integer, but responses have strings as ids",
    );
}

/// Makes requests send only the id, if each of them takes "an id or one kind of object" and responses have an object
/// with an id of that type. `references::collapse` calls this.
pub fn prefer_bare_ids(api: &Api, row: &mut Row) {
    let Some(read) = &row.read else { return };
    let (target, is_list) = (shape::element(api, read), shape::is_list(read));
    let Some(id) = shape::id_property(api, &target).map(|id| api.schema(&id.schema)) else {
        return;
    };
    let as_bare_ids = |request: &Occurrence| {
        let sent = api.schema(&request.schema);
        let value = shape::element(api, &sent);
        let scalar = only_non_object(&value)?;
        let has_one_object = value.choice()?.branches.len() == 1;
        if shape::is_list(&sent) != is_list
            || !has_one_object
            || api.schema(scalar).shape != id.shape
        {
            return None;
        }
        let bare = if is_list {
            Shape::Array(Some(scalar.clone()))
        } else {
            id.shape.clone()
        };
        Some(request.changed(api, "bare", |schema| schema.shape = bare))
    };
    if row
        .field
        .bodies
        .requests()
        .all(|request| as_bare_ids(request).is_some())
    {
        row.change_requests(api, as_bare_ids);
    }
}

/// The variant of a union that is no object, if it has exactly one.
fn only_non_object(schema: &Schema) -> Option<&Position> {
    match &schema.shape {
        Shape::Union(choice) if let [only] = &choice.wholes[..] => Some(&only.position),
        _ => None,
    }
}

/// The elements of an array or the values of a map.
fn inner(api: &Api, schema: &Rc<Schema>) -> Option<Rc<Schema>> {
    match &schema.shape {
        Shape::Array(element) => Some(api.schema(element.as_ref()?)),
        _ if schema.properties().is_empty() => keywords::map_value(api, schema),
        _ => None,
    }
}

fn leaf(api: &Api, schema: &Rc<Schema>) -> Rc<Schema> {
    let levels = std::iter::successors(Some(Rc::clone(schema)), |outer| inner(api, outer));
    levels.take(DEEPEST + 1).last().unwrap_or_default()
}

/// Changes the leaf in each request. `label` identifies the change.
fn change_leaves(api: &Api, row: &mut Row, label: &str, change: &dyn Fn(&mut Schema)) {
    row.change_requests(api, |request| {
        Some(with_changed_leaf(api, request, label, change, DEEPEST))
    });
}

fn with_changed_leaf(
    api: &Api,
    value: &Occurrence,
    label: &str,
    change: &dyn Fn(&mut Schema),
    depth: usize,
) -> Occurrence {
    value.changed(api, label, |schema| {
        let inner = match &mut schema.shape {
            Shape::Array(element) => element.as_mut(),
            Shape::Object(object) if object.properties.is_empty() => match &mut object.additional {
                Additional::Schema(value) => Some(value),
                _ => None,
            },
            _ => None,
        };
        match inner {
            Some(inner) if depth > 0 => {
                *inner =
                    with_changed_leaf(api, &Occurrence::element(inner), label, change, depth - 1)
                        .schema;
            }
            _ => change(schema),
        }
    })
}
