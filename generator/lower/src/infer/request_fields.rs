//! Collects the field names of a request body, to compare an update with a create.

use crate::openapi::{Api, Schema, Shape};
use std::collections::BTreeSet;

/// The property names of a request body.
#[derive(Debug)]
pub struct RequestFields {
    top_level: BTreeSet<String>,
    /// The properties of the body's only property, if that is an object and so may be an envelope.
    inside: Option<BTreeSet<String>>,
    /// The fields of the elements, where the body is a batch: `{items: [{…}]}`.
    batched: BTreeSet<String>,
}

impl RequestFields {
    pub fn of(api: &Api, index: usize) -> Self {
        let mut fields = super::body_fields(api, &api.operations[index]);
        fields.retain(|one| !super::is_mask(one.name()));
        let names = |object: &Schema| {
            BTreeSet::from_iter(object.properties().iter().map(|one| one.name.clone()))
        };
        let (mut inside, mut batched) = (None, BTreeSet::new());
        if let [only] = &fields[..] {
            let schema = only.schema(api);
            // A map has no declared properties, and is not an envelope.
            inside = Some(names(&schema)).filter(|names| !names.is_empty());
            if let ("items", Shape::Array(Some(element))) = (only.name(), &schema.shape) {
                batched = names(&api.schema(element));
            }
        }
        Self {
            top_level: fields.iter().map(|one| one.name().to_owned()).collect(),
            inside,
            batched,
        }
    }

    /// Whether its only property may be an envelope.
    pub fn may_be_wrapped(&self) -> bool {
        self.inside.is_some()
    }

    /// The fields of the object, without an envelope.
    pub fn fields(&self) -> &BTreeSet<String> {
        self.inside.as_ref().unwrap_or(&self.top_level)
    }

    /// Counts the fields of `create` that this update takes. If the update's only property is one of several fields of
    /// the create, it counts as that field and not as an envelope.
    pub fn shares(&self, create: &Self) -> usize {
        let both = |a: &BTreeSet<String>, b: &BTreeSet<String>| a.intersection(b).count();
        match create.inside {
            Some(_) => both(self.fields(), create.fields()),
            None => match both(&self.top_level, &create.top_level) {
                0 => both(self.fields(), create.fields()).max(both(self.fields(), &create.batched)),
                shared => shared,
            },
        }
    }
}

/// Whether the request body is an object.
pub fn takes_object(api: &Api, index: usize) -> bool {
    super::flat_request(api, &api.operations[index])
        .is_some_and(|body| matches!(body.shape, Shape::Object(_)))
}

pub fn takes_list(api: &Api, index: usize) -> bool {
    gen_search::field::request(&api.operations[index])
        .is_some_and(|schema| matches!(api.schema(schema).shape, Shape::Array(_)))
}
