//! Checks whether an id is in use, and by which object (its *occupant*). A create asks this before it sends a
//! configured id, and a destroy after a doubtful response. A successful read is not enough:
//!
//! | `GET /tags/tea` succeeds, but | So |
//! | --- | --- |
//! | It has only `{"name": "tea", "values": []}` | The id is free |
//! | `GET /tags/terraform-probe-7c1e94` succeeds too | The API returns a placeholder for any id |
//! | A moment later it returns 404 | The read lagged behind a delete |
//!
//! `is_keyed` and `is_created_in_place` say, from the declaration alone, whether the question makes sense for a
//! resource type, and whether its create could overwrite an occupant.

use super::in_list::in_path;
use crate::declaration::{Attribute, Resource, Validator};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::create::singleton;
use crate::resource::waiting::consistency;
use crate::resource::{identity, read};
use crate::value::{look_up, put};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;

/// The object with the id in `known`, unless it is a placeholder or was deleted a moment ago.
pub(crate) async fn occupant(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    let found = read::fetch(declaration, exchange, known).await?;
    Ok(unless_placeholder(declaration, exchange, known, found).await)
}

/// Like [`occupant`], for what a read has `found`.
pub(crate) async fn unless_placeholder(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    found: Option<Decoded>,
) -> Option<Decoded> {
    let found = found?;
    let is_free = is_blank(declaration, &found)
        || finds_any_id(declaration, exchange, known).await
        || consistency::vanishes(declaration, exchange, known).await;
    (!is_free).then_some(found)
}

/// Whether the object has only its ids and one empty list, as in `{"name": "tea", "values": []}`. An API that stores
/// lists by key may return that for a key that was never written.
pub(crate) fn is_blank(declaration: &'static Resource, found: &Decoded) -> bool {
    let identity = wire::identity(declaration);
    let attributes = declaration.attributes.iter();
    let content =
        attributes.filter(|attribute| attribute.returned && !identity.contains(&attribute.name));
    let values: Vec<_> = content
        .filter_map(|attribute| found.value.attribute(attribute.name))
        .collect();
    matches!(values[..], [Value::List(all) | Value::Set(all)] if all.is_empty())
}

/// Whether the API also returns an object for a made-up id.
pub(crate) async fn finds_any_id(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> bool {
    let found = read_made_up_id(declaration, exchange, known).await;
    matches!(found, Ok(Some(_)))
}

/// Reads a sibling of `known` that cannot exist.
pub(crate) async fn read_made_up_id(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    let Some(name) = identity::own_id(declaration) else {
        return Ok(None);
    };
    let made_up_id = match look_up(known, name) {
        Some(Value::Number(_)) => Value::from(2_147_483_629_i64),
        _ => Value::string("terraform-probe-7c1e94"),
    };
    let mut probe = known.clone();
    put(&mut probe, name, made_up_id);
    read::fetch(declaration, exchange, &probe).await
}

/// Whether objects have a key of their own, unlike singletons and a fixed set of settings.
///
/// | Requests | Keyed |
/// | --- | --- |
/// | The object is found in `GET /users` | Yes |
/// | `POST /users`, then `GET /user?id=7` | Yes: the path of the create lacks the key |
/// | `PUT` and `GET /users/{name}` | Yes |
/// | `PUT` and `GET /settings/{section}`, with an enum of sections | No |
/// | `PUT` and `GET /users/{name}/profile` | No: the key is the parent's |
pub(crate) fn is_keyed(declaration: &'static Resource) -> bool {
    let Some(read) = &declaration.binding.read else {
        return false;
    };
    let key = identity::own_id_attribute(declaration);
    let is_found_in_list = !read.among.is_empty();
    let has_key_outside_create_path = key.is_some() && !is_created_in_place(declaration);
    let path_ends_in_free_key =
        has_parameter_in_last_segment(read.path) && !key.is_some_and(is_enum);
    is_found_in_list || has_key_outside_create_path || path_ends_in_free_key
}

/// Whether the create writes to the object's own path, as `PUT /users/{name}` does and `POST /users` does not. That
/// includes a singleton whose id is first read, and then put into the path.
pub(crate) fn is_created_in_place(declaration: &'static Resource) -> bool {
    let create = declaration.binding.create.as_ref();
    let in_create_path = create.map_or_else(Vec::new, |create| in_path(declaration, create));
    wire::identity(declaration)
        .iter()
        .all(|name| in_create_path.contains(name))
        || !singleton::ids_from_read(declaration).is_empty()
}

/// True for `/users/{name}/` and `/users/{name}.json`, and false for `/user?name={name}`.
fn has_parameter_in_last_segment(template: &str) -> bool {
    let path = template.split('?').next().unwrap_or_default();
    let last = path.trim_end_matches('/').rsplit('/').next();
    last.is_some_and(|segment| segment.contains('{'))
}

fn is_enum(attribute: &Attribute) -> bool {
    attribute
        .validators
        .iter()
        .any(|validator| matches!(validator, Validator::OneOf(_)))
}
