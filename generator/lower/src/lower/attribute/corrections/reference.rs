//! Applies the mapping's `type: reference`: the document describes a nested object, but requests take only its id, and
//! responses return the whole object. The object `site` becomes the argument `site_id`.

use crate::infer::{self, json_pointer};
use crate::lower::attribute::scope::Scope;
use crate::lower::field::projection::{self, EACH};
use crate::lower::field::{Field, Occurrence, conventions};
use crate::model::data::MappedReference;
use crate::model::{Fact, Reason};
use crate::naming;
use crate::openapi::{Api, Schema, Shape};
use std::borrow::Cow;
use tfsdk_conventions::id;

#[derive(Clone, Debug, PartialEq)]
pub struct Reference {
    /// The object's property path in responses.
    pub wire: String,
    /// The property that identifies the object; empty for its id.
    pub key: String,
    /// The name that the attribute's own entry gives it.
    pub name: Option<String>,
    /// Whether the key may have several types, such as a UUID or an integer.
    pub takes_mixed_key: bool,
}

/// `site_id` for `site`, and `tag_slugs` for the list `tags` with the key `slug`.
pub fn name(object: &str, key: &str, is_list: bool) -> String {
    match naming::property(key) {
        Ok(key) if is_list => format!("{}_{}", naming::singular(object), naming::plural(&key)),
        Ok(key) => format!("{object}_{key}"),
        Err(_) => conventions::id_name(object, is_list),
    }
}

/// The fields, with each referenced object replaced by its key. A response-only field of that name is dropped.
pub fn apply<'f>(
    api: &Api,
    fields: impl Iterator<Item = &'f Field>,
    scope: &Scope,
) -> Vec<Cow<'f, Field>> {
    let mut fields = Vec::from_iter(fields.map(Cow::Borrowed));
    for (object, reference) in
        super::members(&scope.overrides.corrections.references, &scope.address)
    {
        let found = fields.iter().position(|one| one.wire == reference.wire);
        let Some((at, key)) =
            found.and_then(|at| Some((at, reference.field(api, &fields[at], object)?)))
        else {
            continue;
        };
        let has_key_name = |one: &Field| {
            let name = one
                .name
                .clone()
                .or_else(|| naming::property(&one.wire).ok());
            one.wire != reference.wire && name == key.name
        };
        let is_argument = |one: &Field| {
            let request = one.bodies.request();
            request.is_some_and(|one| !api.schema(&one.schema).read_only)
        };
        if !fields
            .iter()
            .any(|one| has_key_name(one) && is_argument(one))
        {
            fields.remove(at);
            fields.retain(|one| !has_key_name(one));
            fields.push(Cow::Owned(key));
        }
    }
    fields
}

impl Reference {
    /// Builds the field that replaces `whole`: requests send only the key, and it is read from inside the returned
    /// object. `None` if no body has an object with that key.
    fn field(&self, api: &Api, whole: &Field, object: &str) -> Option<Field> {
        let is_list = matches!(
            api.schema(&whole.bodies.request()?.schema).shape,
            Shape::Array(_)
        );
        let keys = match self.key.as_str() {
            "" => id::OF_REFERENCES,
            key => &[key],
        };
        let key_in = |body: &Occurrence| {
            keys.iter().find_map(|key| {
                let steps = Vec::from_iter(
                    is_list
                        .then_some(EACH)
                        .into_iter()
                        .chain([*key])
                        .map(str::to_owned),
                );
                let found = projection::follow(api, body, &steps)?;
                self.is_key(api, &found).then_some((steps, found))
            })
        };
        let bodies = &whole.bodies;
        let (steps, key) = bodies
            .read
            .iter()
            .chain(bodies.request())
            .find_map(key_in)?;
        let key = api.schema(&key.schema);
        let sent = |one: &Occurrence| {
            Some(one.changed(api, &json_pointer::of(&steps), |outer| {
                *outer = Schema {
                    position: key.position.clone(),
                    shape: key.shape.clone(),
                    format: key.format.clone(),
                    nullable: outer.nullable,
                    read_only: outer.read_only,
                    create_only: outer.create_only,
                    deprecated: outer.deprecated,
                    ..Schema::default()
                }
            }))
        };
        // The key is read-only in its own object, but not as a reference.
        let read = |one: &Occurrence| {
            let key = projection::follow(api, one, &steps)?;
            Some(key.changed(api, "reference", |key| key.read_only = false))
        };
        let place = json_pointer::normalize(&whole.wire);
        let mut field = Field {
            wire: place.clone() + &json_pointer::of(&steps),
            sent_at: Some(whole.sent_at.clone().unwrap_or(place)),
            bodies: bodies.by_direction(sent, read),
            name: Some(
                self.name
                    .clone()
                    .unwrap_or_else(|| name(object, &self.key, is_list)),
            ),
            reasons: whole.reasons.clone(),
        };
        field.reasons.retain(|one| !one.is(Fact::Noise));
        field.reasons.push(Reason::of(MappedReference {
            object,
            wire: &whole.wire,
        }));
        Some(field)
    }

    fn is_key(&self, api: &Api, found: &Occurrence) -> bool {
        let fits = |shape: &Shape| {
            infer::is_single(shape) || self.takes_mixed_key && matches!(shape, Shape::Scalar(_))
        };
        match &api.schema(&found.schema).shape {
            Shape::Array(Some(element)) => fits(&api.schema(element).shape),
            shape => fits(shape),
        }
    }
}
