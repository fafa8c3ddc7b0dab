//! What each variant of a request's object requires.

use super::body::{Body, DEEPEST, scalar_literal};
use crate::model::{Attribute, Literal, Presence};
use crate::openapi::{Api, Schema};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// No more variants are listed, since unions within unions multiply.
const MOST: usize = 512;

/// One variant, with all that the objects around it declare.
#[derive(Clone, Default)]
pub struct Requirements {
    properties: BTreeMap<String, Rc<Schema>>,
    required: BTreeSet<String>,
    /// The properties that have only one value.
    tags: BTreeMap<String, Literal>,
}

pub fn of(api: &Api, body: &Body) -> Vec<Requirements> {
    let mut all = Vec::new();
    for schema in &body.schemas {
        Requirements::default().collect(api, schema, 0, &mut all);
    }
    all
}

/// Puts the variant first that configurations of the `locked` attributes mean. Returns whether no other is as likely.
pub fn sort<'a>(
    all: &mut [Requirements],
    locked: impl Iterator<Item = &'a Attribute> + Clone,
) -> bool {
    let distance = |one: &Requirements| one.distance(locked.clone());
    all.sort_by_cached_key(distance);
    all.get(1)
        .is_none_or(|next| distance(next) > distance(&all[0]))
}

impl Requirements {
    pub fn has(&self, property: &str) -> bool {
        self.properties.contains_key(property)
    }

    pub fn has_tag(&self, property: &str) -> bool {
        self.tags.contains_key(property) && self.required.contains(property)
    }

    fn collect(mut self, api: &Api, schema: &Schema, depth: usize, all: &mut Vec<Self>) {
        let choice = schema.choice().filter(|one| !one.branches.is_empty());
        for property in schema.properties() {
            let (name, own) = (&property.name, api.schema(&property.schema));
            self.required
                .extend((property.required && !own.read_only).then(|| name.clone()));
            if let [only] = &own.values[..] {
                self.tags
                    .extend(scalar_literal(only).map(|value| (name.clone(), value)));
            }
            self.properties.insert(name.clone(), own);
        }
        let Some(choice) = choice.filter(|_| depth < DEEPEST && all.len() < MOST) else {
            return all.push(self);
        };
        for branch in &choice.branches {
            let mut variant = self.clone();
            if branch.mapped {
                variant.required.insert(choice.discriminator.clone());
                variant.tags.insert(
                    choice.discriminator.clone(),
                    Literal::String(branch.name.clone()),
                );
            }
            variant.collect(api, &api.schema(&branch.position), depth + 1, all);
        }
    }

    /// False for a constant that selects another variant.
    pub fn admits(&self, attribute: &Attribute) -> bool {
        attribute.presence != Presence::Constant
            || (self.tags.get(&attribute.request_property()))
                .is_none_or(|tag| attribute.default.as_ref() == Some(tag))
    }

    /// Whether a request is invalid without a value for `property`.
    pub fn needs_value(&self, property: &str) -> bool {
        let schema = self.properties.get(property);
        self.required.contains(property)
            && schema.is_none_or(|one| !one.nullable && one.default.is_none())
    }

    /// The required properties that none of `senders` has, each with its only value.
    pub fn lacking<'a>(
        &self,
        senders: impl Iterator<Item = &'a Attribute>,
    ) -> Vec<(String, Option<Literal>)> {
        let sent = BTreeSet::from_iter(senders.map(Attribute::request_property));
        let lacking = self.required.difference(&sent);
        lacking
            .map(|name| (name.clone(), self.tags.get(name).cloned()))
            .collect()
    }

    /// How many of `senders` it has no place for, and how many more it requires.
    fn distance<'a>(&self, senders: impl Iterator<Item = &'a Attribute> + Clone) -> usize {
        let unknown = senders
            .clone()
            .filter(|one| !self.properties.contains_key(&one.request_property()));
        unknown.count() + self.lacking(senders).len()
    }
}
