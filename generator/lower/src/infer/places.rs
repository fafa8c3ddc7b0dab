//! Finds the resource's object in a response, by ranking nested objects by how many of the request's fields they have.

use super::{flat, json_pointer, keywords};
use crate::naming::fold;
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::Position;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::id;

/// Levels of envelopes around an object.
const MAX_DEPTH: usize = 3;
/// An inner object with more properties is data, and no further envelope.
const MAX_ENVELOPE_PROPERTIES: usize = 8;

/// An object in a response.
#[derive(Clone, Debug)]
pub struct Place {
    /// The properties that lead to it; `0` is the element of an array of one.
    pub steps: Vec<String>,
    pub schema: Position,
    /// The request's fields that it has.
    pub fields: BTreeSet<String>,
    pub has_id: bool,
}

impl Place {
    pub fn of(api: &Api, steps: Vec<String>, schema: &Position, sent: &BTreeSet<String>) -> Self {
        let object = flat(api, schema);
        let names = || properties(&object).map(|one| one.name.as_str());
        Self {
            fields: names()
                .map(fold)
                .filter(|name| sent.contains(name))
                .collect(),
            has_id: names().any(|name| id::OF_REFERENCES.contains(&name)),
            schema: schema.clone(),
            steps,
        }
    }

    pub fn pointer(&self) -> String {
        json_pointer::of(&self.steps)
    }

    /// The last property on the way; empty for the root and its element.
    pub fn name(&self) -> &str {
        let mut names = self.steps.iter().rev();
        names.find(|step| *step != "0").map_or("", String::as_str)
    }

    pub fn is_element(&self) -> bool {
        self.steps.iter().any(|step| step == "0")
    }
}

/// The folded names of the fields that `request` can set, in any variant.
pub fn fields(api: &Api, request: &Position) -> BTreeSet<String> {
    let request = flat(api, request);
    let writable = properties(&request).filter(|one| !api.schema(&one.schema).read_only);
    let others = writable.filter(|one| !id::OF_REFERENCES.contains(&one.name.as_str()));
    others.map(|one| fold(&one.name)).collect()
}

/// The objects below `root` that have some of the request's fields (`sent`): most fields first, then the outermost.
pub fn below(api: &Api, root: &Place, sent: &BTreeSet<String>) -> Vec<Place> {
    let mut found = Vec::new();
    collect(api, root, sent, &mut found);
    found.order_by_key(|one| (Reverse(one.fields.len()), one.steps.len()));
    found
}

fn collect(api: &Api, outer: &Place, sent: &BTreeSet<String>, found: &mut Vec<Place>) {
    let schema = flat(api, &outer.schema);
    let is_wide = !outer.steps.is_empty() && schema.properties().len() > MAX_ENVELOPE_PROPERTIES;
    if outer.steps.len() == MAX_DEPTH || is_wide {
        return;
    }
    let inner: Vec<(&str, &Position)> = match &schema.shape {
        Shape::Array(Some(element)) if !outer.is_element() => vec![("0", element)],
        // Do not look inside a property that the request sends.
        _ => (schema.properties().iter())
            .filter(|one| !sent.contains(&fold(&one.name)))
            .map(|one| (one.name.as_str(), &one.schema))
            .collect(),
    };
    for (step, schema) in inner {
        let steps = [&outer.steps[..], &[step.to_owned()]].concat();
        let place = Place::of(api, steps, schema, sent);
        collect(api, &place, sent, found);
        if !place.fields.is_empty() {
            found.push(place);
        }
    }
}

/// The properties of `object`, and then those of its variants.
pub(super) fn properties(object: &Schema) -> impl Iterator<Item = &Property> {
    let choice = keywords::choice(object).into_iter();
    let of_variants = choice.flat_map(|choice| &choice.properties);
    object.properties().iter().chain(of_variants)
}
