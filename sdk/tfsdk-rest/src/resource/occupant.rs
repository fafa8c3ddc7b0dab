//! Checks whether an id is in use. A successful read is not enough: some APIs return a placeholder for any id.

use super::RestResource;
use super::in_list::in_path;
use crate::declaration::Validator;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::{declared, look_up, put};
use crate::wire::response::Decoded;
use tfsdk::Value;

impl RestResource {
    /// Whether objects have a key of their own, unlike singletons and a fixed set of settings.
    pub(super) fn is_keyed(&self) -> bool {
        let binding = self.declaration.binding;
        let Some(read) = &binding.read else {
            return false;
        };
        let path = read.path.split('?').next().unwrap_or_default();
        let last = path.trim_end_matches('/').rsplit('/').next();
        let key = self
            .identity()
            .pop()
            .and_then(|name| declared(self.declaration.attributes, name));
        let is_setting = key.is_some_and(|key| {
            key.validators
                .iter()
                .any(|one| matches!(one, Validator::OneOf(_)))
        });
        !read.among.is_empty()
            || key.is_some() && !self.is_created_in_place()
            || last.is_some_and(|last| last.contains('{')) && !is_setting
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
