//! The jq expressions of a type, which its reasons and those of its attributes store.
//!
//! The keys are those of the SDK's `Expressions`: `from`, `update.to`, `attributes.size.from`, `then.0.to`.

use super::data::{Converts, Direction, Expression, ExpressionKey};
use super::{
    Action, Attribute, AttributeMap, DataSource, Ephemeral, Fact, Provider, Reason, Resource,
};
use std::collections::{BTreeMap, HashMap};

/// Sources by their keys, which [`ExpressionKey::parse`] reads.
#[doc(hidden)]
pub type Expressions = BTreeMap<String, String>;

impl Expression<'_> {
    /// Adds it to `reasons`, in place of any with the same key.
    pub fn replace_in(self, reasons: &mut Vec<Reason>) {
        reasons.retain(|one| {
            one.get()
                .is_none_or(|other: Expression<'_>| other.key != self.key)
        });
        reasons.push(Reason::of(self));
    }
}

#[doc(hidden)]
impl Attribute {
    /// The source of its expression `from` or `to`.
    pub fn expression(&self, direction: Direction) -> Option<&str> {
        let key = Converts::Itself.key(direction);
        let mut all = Reason::all::<Expression<'_>>(&self.reasons);
        Some(all.rfind(|one| one.key == key)?.source)
    }
}

#[doc(hidden)]
impl Resource {
    pub fn expressions(&self) -> Expressions {
        Finder::default().of_type(&self.reasons, &self.attributes)
    }
}

#[doc(hidden)]
impl DataSource {
    pub fn expressions(&self) -> Expressions {
        Finder::default().of_data_source(self)
    }
}

#[doc(hidden)]
impl Action {
    pub fn expressions(&self) -> Expressions {
        stored(&self.reasons, "").collect()
    }
}

#[doc(hidden)]
impl Ephemeral {
    pub fn expressions(&self) -> Expressions {
        stored(&self.reasons, "").collect()
    }
}

#[doc(hidden)]
impl Provider {
    /// Those of each type that has any, by its address, such as `data.TYPE`.
    pub fn expressions(&self) -> BTreeMap<String, Expressions> {
        let (mut finder, mut all) = (Finder::default(), BTreeMap::new());
        for (name, resource) in &self.resources {
            all.insert(
                name.clone(),
                finder.of_type(&resource.reasons, &resource.attributes),
            );
        }
        for (name, source) in &self.data_sources {
            all.insert(format!("data.{name}"), finder.of_data_source(source));
        }
        for (name, action) in &self.actions {
            all.insert(format!("action.{name}"), action.expressions());
        }
        for (name, ephemeral) in &self.ephemeral {
            all.insert(format!("ephemeral.{name}"), ephemeral.expressions());
        }
        all.retain(|_, expressions| !expressions.is_empty());
        all
    }

    /// The Cargo features of `tfsdk-rest` that the crate needs.
    pub fn features(&self) -> impl Iterator<Item = &'static str> {
        let mut resources = self.resources.values();
        let has_constraints = resources.any(|resource| !resource.constraints.is_empty());
        let jq = (has_constraints || !self.expressions().is_empty()).then_some("jq");
        self.extensions.features().chain(jq)
    }
}

/// Remembers the result for each nested object, which many attributes may share.
#[derive(Default)]
struct Finder(HashMap<*const AttributeMap, Expressions>);

impl Finder {
    fn of_type(&mut self, reasons: &[Reason], attributes: &AttributeMap) -> Expressions {
        let nested = self.of_object(attributes).into_iter();
        let nested = nested.map(|(key, source)| (format!("attributes.{key}"), source));
        stored(reasons, "").chain(nested).collect()
    }

    /// A data source may share the attributes of a resource, but sends none of them.
    fn of_data_source(&mut self, source: &DataSource) -> Expressions {
        let mut all = self.of_type(&source.reasons, &source.attributes);
        all.retain(|key, _| !ExpressionKey::parse(key).is_some_and(converts_argument));
        all
    }

    fn of_object(&mut self, attributes: &AttributeMap) -> Expressions {
        let identity = std::ptr::from_ref(attributes);
        if let Some(known) = self.0.get(&identity) {
            return known.clone();
        }
        let mut all = Expressions::new();
        for (name, attribute) in attributes.iter() {
            if attribute.is(Fact::Expression) {
                all.extend(stored(&attribute.reasons, &format!("{name}.")));
            }
            if let Some(members) = attribute.kind.object() {
                let inner = self.of_object(members).into_iter();
                all.extend(inner.map(|(key, source)| (format!("{name}.{key}"), source)));
            }
        }
        self.0.insert(identity, all.clone());
        all
    }
}

fn converts_argument(key: ExpressionKey<'_>) -> bool {
    key.attribute().is_some() && key.direction == Direction::ToRequest
}

fn stored(reasons: &[Reason], prefix: &str) -> impl Iterator<Item = (String, String)> {
    let all = Reason::all(reasons);
    all.map(move |Expression { key, source }| (format!("{prefix}{key}"), source.to_owned()))
}
