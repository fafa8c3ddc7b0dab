//! Reduces a reference to the key of its target, where requests describe more of the target than its id. `references`
//! handles the objects that have only an id.
//!
//! ```text
//! request                                        field
//! "project": {"projectId": 4}                    project_id
//! "site": {"id": 4, "city": …}                   site_id, if the API has sites with that schema
//! "tags": [{"name": "a", "slug": "a"}]           tags, a list of names
//! "owner": {"id": 4, "type": "user", "mail": …}  owner {id, type}
//! "group": 4 or [4, 5], returned as an object    group, which is not read back
//! ```
//!
//! `key` decides whether a row is such a reference, and by which property, `target` what it refers to, and `namesake`
//! whether it may take a name that another field has. This file rewrites the row.

mod key;
mod namesake;
mod target;

use self::key::Key;
use self::namesake::claim_name;
use super::references::{self, Reference};
use super::{Row, Table, shape};
use crate::lower::field::Occurrence;
use crate::model::Fact;
use crate::naming;
use crate::openapi::{Api, Shape};

const RULE: &str = Fact::KeyReference.rule();

pub fn reduce(table: &mut Table<'_>) {
    let api = table.api;
    // A row stays an object if the mapping mentions one of its members.
    for at in table.select(|row| !table.site.structured.contains(&row.name.as_str())) {
        ignore_incomparable_response(api, &mut table.rows[at]);
        let row = &table.rows[at];
        let Some(key) = Key::of(table, row) else {
            continue;
        };
        let would_rename_mapped_attribute = key.name != row.name && table.is_mentioned(row);
        // With a `type` beside the key, the reference stays an object and keeps its name.
        if key.type_property.is_some() {
            keep_key_and_type(api, &mut table.rows[at], &key);
        } else if !would_rename_mapped_attribute && claim_name(table, at, &key.name) {
            send_key(api, &mut table.rows[at], &key);
        }
    }
    table.remove_merged();
}

/// Makes the row a scalar, or a list of scalars, that is sent and read at the `key` inside the object.
fn send_key(api: &Api, row: &mut Row, key: &Key) {
    let Some(sent) = &row.sent else { return };
    let (object, is_list) = (shape::element(api, sent), shape::is_list(sent));
    let reference = Reference {
        is_list,
        key: key.property.clone(),
        constant: String::new(),
    };
    references::send_ids(api, row, &reference);
    row.read_from(
        api,
        &row.clone(),
        &shape::path_in_each(is_list, &[&key.property]),
    );
    explain(row, key);
    row.name.clone_from(&key.name);
    // `Waived` records that required members are left out on purpose.
    let mut others = object
        .properties()
        .iter()
        .filter(|other| other.name != key.property);
    if others.any(|other| other.required && !shape::is_read_only(api, other)) {
        let because = "one key selects the target, although the schema requires all";
        row.note(Fact::Waived.rule(), because);
    }
}

/// Removes all properties but the key and the `type` from the object, in every body.
fn keep_key_and_type(api: &Api, row: &mut Row, key: &Key) {
    row.field.bodies = row
        .field
        .bodies
        .map(|body| Some(with_key_and_type(api, body, key)));
    row.refresh(api);
    explain(row, key);
}

fn with_key_and_type(api: &Api, body: &Occurrence, key: &Key) -> Occurrence {
    let is_kept = |name: &String| *name == key.property || Some(name) == key.type_property.as_ref();
    body.changed(api, "key and type", |schema| match &mut schema.shape {
        Shape::Array(Some(element)) => {
            *element = with_key_and_type(api, &Occurrence::element(element), key).schema
        }
        Shape::Object(object) => {
            object.properties.retain(|property| is_kept(&property.name));
            object.required.retain(is_kept);
            schema.relations.clear();
            // A new position keeps lowering from taking it for a recursion, as with the `parent` of a `Team` that is a
            // `Team`.
            schema.position = schema.position.child("as reference");
        }
        _ => {}
    })
}

fn explain(row: &mut Row, key: &Key) {
    let member = naming::property(&key.property).unwrap_or_default();
    let undo = format!("`{}.{member}: {{ignore: false}}`", row.name);
    row.note(
        RULE,
        format!("{}; {undo} keeps the whole object", key.evidence),
    );
}

/// Stops reading a row for which requests take "a key or a list of keys", and responses have an object. Its members would
/// displace the request's variants.
fn ignore_incomparable_response(api: &Api, row: &mut Row) {
    let (Some(sent), Some(read)) = (&row.sent, &row.read) else {
        return;
    };
    let Shape::Union(choice) = &sent.shape else {
        return;
    };
    let mut variants = choice
        .wholes
        .iter()
        .map(|variant| api.schema(&variant.position));
    // No variant is an object (`branches`), and each has a type of its own (`can_be_told`).
    let takes_only_keys = choice.branches.is_empty()
        && choice.can_be_told
        && variants.all(|variant| shape::is_key(&shape::element(api, &variant)));
    if takes_only_keys && shape::is_plain_object(read) {
        row.field.bodies.read = None;
        row.field.bodies.created = None;
        row.refresh(api);
        let because =
            "requests take keys, and the object in responses cannot be compared with them";
        row.note(RULE, because);
    }
}
