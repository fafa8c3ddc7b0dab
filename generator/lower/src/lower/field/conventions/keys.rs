//! Corrects request schemas of references to other objects, where they demand more or less than the reference needs: a
//! read-only `id` and `type`, a choice of "id or object", or an integer where ids are strings.

use super::row::{self, Row};
use super::{Table, references};
use crate::infer::keywords;
use crate::lower::field::Occurrence;
use crate::openapi::{Additional, Api, Scalars, Schema, Shape};
use std::rc::Rc;

/// Levels of lists and maps around a reference.
const DEEPEST: usize = 3;

/// Applies one of the three corrections to each request field that the mapping does not name.
pub fn correct_references(table: &mut Table<'_>) {
    let (api, may_reshape) = (table.api, table.site.may_reshape);
    let has_text_ids = table.own_id().is_some_and(|id| id.shape == Shape::String);
    for at in table.select(|row| row.sent.is_some() && !table.is_named(row)) {
        let row = &mut table.rows[at];
        let Some(sent) = row.sent.as_ref().map(|sent| leaf(api, sent)) else {
            continue;
        };
        match sent.shape {
            Shape::Object(_) => require_type(api, row, &sent, may_reshape),
            Shape::Union(_) => narrow_to_key(api, row, &sent, may_reshape),
            Shape::Integer if has_text_ids => accept_text(api, row, may_reshape),
            _ => {}
        }
    }
}

/// Makes a reference's required `id` and `type` writable. The target's schema marks them read-only.
fn require_type(api: &Api, row: &mut Row, sent: &Schema, may_reshape: bool) {
    let required = |name| sent.property(name).filter(|one| one.required);
    let (Some(_), Some(kind)) = (required("id"), required("type")) else {
        return;
    };
    let kind = api.schema(&kind.schema);
    let mut others = sent.properties().iter().filter(|one| one.name != "id");
    if !others.all(|one| api.schema(&one.schema).read_only)
        || kind.values.len() != 1 && !may_reshape
    {
        return;
    }
    change_leaves(api, row, "typed reference", &|reference| {
        let Shape::Object(object) = &mut reference.shape else {
            return;
        };
        let keys = object.properties.iter_mut();
        for key in keys.filter(|one| matches!(one.name.as_str(), "id" | "type")) {
            let writable = Occurrence::from(&*key).changed(api, "key", |one| one.read_only = false);
            key.schema = writable.schema;
        }
    });
    row.note("field.reference", "requests require its `id` and `type`");
}

/// Narrows "an id or an object" to the id, if only the id can be updated or read back.
fn narrow_to_key(api: &Api, row: &mut Row, sent: &Schema, may_reshape: bool) {
    let Shape::Union(choice) = &sent.shape else {
        return;
    };
    let [only] = &choice.wholes[..] else { return };
    let key = api.schema(&only.position);
    let update = row.field.bodies.update.as_ref();
    let update_takes_only_key =
        update.is_some_and(|one| leaf(api, &api.schema(&one.schema)).shape == key.shape);
    let is_expanded = row.read.as_ref().is_some_and(|read| {
        let read = leaf(api, read);
        keywords::choice(&read).is_none() && references::id_steps(api, &read).is_some()
    });
    let is_only_reference = choice.properties.iter().any(|one| one.name == "id")
        && (choice.properties.iter()).all(|one| one.name == "id" || !one.required);
    // Outside a collection, the id's variant is already a usable attribute.
    let is_in_collection = row
        .sent
        .as_ref()
        .is_some_and(|one| inner(api, one).is_some());
    let applies = match update_takes_only_key {
        true => {
            is_expanded
                || is_in_collection && row.read.is_none() && (may_reshape || key.format == "uuid")
        }
        false => may_reshape && is_expanded && is_only_reference,
    };
    if applies && row::is_key(&key) && !choice.branches.is_empty() {
        change_leaves(api, row, "key", &|one| {
            (one.shape, one.format) = (key.shape.clone(), key.format.clone());
        });
        row.note(
            "field.reference",
            "every request accepts the id of another object",
        );
    }
}

/// Lets an id that requests declare as an integer be a string, if responses and the object's own id are strings.
fn accept_text(api: &Api, row: &mut Row, may_reshape: bool) {
    let (Some(sent), Some(read)) = (&row.sent, &row.read) else {
        return;
    };
    let read = leaf(api, read);
    let (returned, is_expandable) = match &read.shape {
        Shape::Union(choice) if let [only] = &choice.wholes[..] => {
            let has_id = choice.properties.iter().any(|one| one.name == "id");
            (api.schema(&only.position), has_id)
        }
        _ => (read, false),
    };
    let is_uuid = returned.format == "uuid";
    let mut words = (row.name.split('_')).chain(sent.description.split([' ', '.', ',']));
    let is_id = is_uuid
        || is_expandable
        || words.any(|word| ["id", "ids"].iter().any(|id| word.eq_ignore_ascii_case(id)));
    if returned.shape == Shape::String && is_id && (may_reshape || is_uuid) {
        change_leaves(api, row, "any id", &|one| {
            one.shape = Shape::Scalar(Scalars {
                text: true,
                integer: true,
                ..Scalars::default()
            });
            (one.minimum, one.maximum) = (None, None);
            one.format.clear();
        });
        let because = "requests call it an integer, but responses have strings as ids";
        row.note("field.reference", because);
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

/// The innermost schema inside lists and maps.
fn leaf(api: &Api, schema: &Rc<Schema>) -> Rc<Schema> {
    let levels = std::iter::successors(Some(Rc::clone(schema)), |one| inner(api, one));
    levels.take(DEEPEST + 1).last().unwrap_or_default()
}

fn change_leaves(api: &Api, row: &mut Row, label: &str, change: &dyn Fn(&mut Schema)) {
    row.change_requests(api, |one| {
        Some(with_leaf(api, one, (label, change), DEEPEST))
    });
}

fn with_leaf(
    api: &Api,
    whole: &Occurrence,
    (label, change): (&str, &dyn Fn(&mut Schema)),
    depth: usize,
) -> Occurrence {
    whole.changed(api, label, |schema| {
        let part = match &mut schema.shape {
            Shape::Array(Some(element)) => Some(element),
            Shape::Object(object) if object.properties.is_empty() => match &mut object.additional {
                Additional::Schema(value) => Some(value),
                _ => None,
            },
            _ => None,
        };
        let Some(part) = part.filter(|_| depth > 0) else {
            return change(schema);
        };
        let inner = Occurrence {
            required: true,
            schema: part.clone(),
        };
        *part = with_leaf(api, &inner, (label, change), depth - 1).schema;
    })
}
