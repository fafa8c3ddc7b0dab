//! Which fields a request takes: what an update has in common with a create.

use crate::openapi::{Api, Shape};
use std::collections::BTreeSet;

/// The names of what a body has.
#[derive(Debug, Default)]
pub struct Taken {
    whole: BTreeSet<String>,
    /// What is in the only property, where that is an object which may be an envelope.
    inside: Option<BTreeSet<String>>,
    /// The fields of the elements, where the body is a batch: `{items: [{…}]}`.
    batched: BTreeSet<String>,
}

impl Taken {
    pub fn of(api: &Api, index: usize) -> Self {
        let body = api.operations[index].body();
        let Some(schema) = body.and_then(|body| body.schema.as_ref()) else {
            return Self::default();
        };
        let schema = super::flat(api, schema);
        let main = schema.properties().iter();
        let main: Vec<_> = main.filter(|one| !super::is_mask(&one.name)).collect();
        let inside = match main.as_slice() {
            [only] => match &api.schema(&only.schema).shape {
                // A map has keys of its own, and is no envelope.
                Shape::Object(object) if !object.properties.is_empty() => {
                    let inside = object.properties.iter();
                    Some(inside.map(|property| property.name.clone()).collect())
                }
                _ => None,
            },
            _ => None,
        };
        let mut batched = BTreeSet::new();
        if let [only] = &main[..]
            && only.name == "items"
            && let Shape::Array(Some(element)) = &api.schema(&only.schema).shape
        {
            batched.extend(
                api.schema(element)
                    .properties()
                    .iter()
                    .map(|one| one.name.clone()),
            );
        }
        Self {
            batched,
            whole: main.into_iter().map(|one| one.name.clone()).collect(),
            inside,
        }
    }

    /// Whether its only property may be an envelope.
    pub fn may_be_wrapped(&self) -> bool {
        self.inside.is_some()
    }

    /// The fields of the object, without an envelope.
    pub fn fields(&self) -> &BTreeSet<String> {
        self.inside.as_ref().unwrap_or(&self.whole)
    }

    /// How many fields of a create this update takes. A lone object that is one of several fields of the
    /// create is that field, and no envelope.
    pub fn shares(&self, create: &Self) -> usize {
        let both = |a: &BTreeSet<String>, b: &BTreeSet<String>| a.intersection(b).count();
        match create.inside {
            Some(_) => both(self.fields(), create.fields()),
            None => match both(&self.whole, &create.whole) {
                0 => both(self.fields(), create.fields()).max(both(self.fields(), &create.batched)),
                shared => shared,
            },
        }
    }
}
