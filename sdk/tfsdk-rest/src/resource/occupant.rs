//! Checks whether an id is in use. A successful read is not enough: some APIs return a placeholder for any id.

use super::RestResource;
use super::in_list::in_path;
use crate::declaration::{Attribute, Validator};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::{declared, look_up, put};
use crate::wire::response::Decoded;
use tfsdk::Value;

impl RestResource {
    /// Whether objects have a key of their own, unlike singletons and a fixed set of settings.
    ///
    /// | Requests | Keyed |
    /// | --- | --- |
    /// | The object is found in `GET /users` | Yes |
    /// | `POST /users`, then `GET /user?id=7` | Yes: the path of the create lacks the key |
    /// | `PUT` and `GET /users/{name}` | Yes |
    /// | `PUT` and `GET /settings/{section}`, with an enum of sections | No |
    /// | `PUT` and `GET /users/{name}/profile` | No: the key is the parent's |
    pub(super) fn is_keyed(&self) -> bool {
        let Some(read) = &self.declaration.binding.read else {
            return false;
        };
        let key = self
            .identity()
            .pop()
            .and_then(|name| declared(self.declaration.attributes, name));
        let is_found_in_list = !read.among.is_empty();
        let has_key_outside_create_path = key.is_some() && !self.is_created_in_place();
        let path_ends_in_free_key =
            has_parameter_in_last_segment(read.path) && !key.is_some_and(is_enum);
        is_found_in_list || has_key_outside_create_path || path_ends_in_free_key
    }

    /// Whether the path of the create has the whole identity, or an id that was read by it.
    pub(super) fn is_created_in_place(&self) -> bool {
        let create = self.declaration.binding.create.as_ref();
        let named = create.map_or_else(Vec::new, |create| in_path(self.declaration, create));
        self.identity().iter().all(|name| named.contains(name)) || !self.ids_from_read().is_empty()
    }

    /// The object with the id in `known`, unless it is a placeholder or was deleted a moment ago.
    pub(super) async fn occupant(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> Result<Option<Decoded>, Failure> {
        let Some(found) = self.fetch(exchange, known).await? else {
            return Ok(None);
        };
        if self.is_blank(&found) || self.finds_any_id(exchange, known).await {
            return Ok(None);
        }
        Ok((!self.vanishes(exchange, known).await).then_some(found))
    }

    /// Whether the object is only a key with an empty list of values.
    pub(super) fn is_blank(&self, found: &Decoded) -> bool {
        let identity = self.identity();
        let attributes = self.declaration.attributes.iter();
        let content = attributes.filter(|one| one.returned && !identity.contains(&one.name));
        let values: Vec<_> = content
            .filter_map(|one| found.value.attribute(one.name))
            .collect();
        matches!(values[..], [Value::List(all) | Value::Set(all)] if all.is_empty())
    }

    /// Whether the API also returns an object for a made-up id.
    pub(super) async fn finds_any_id(&self, exchange: &Exchange<'_>, known: &Value) -> bool {
        let Some(name) = self.identity().pop() else {
            return false;
        };
        let unused = match look_up(known, name) {
            Some(Value::Number(_)) => Value::from(2_147_483_629_i64),
            _ => Value::string("terraform-probe-7c1e94"),
        };
        let mut other = known.clone();
        put(&mut other, name, unused);
        matches!(self.fetch(exchange, &other).await, Ok(Some(_)))
    }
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
