//! The jq expressions of a type and of its attributes.
//!
//! The keys are those of the SDK's `Expressions`: `from`, `update.to`, `attributes.size.from`, `then.0.to`.

use super::{
    Action, AttributeMap, DataSource, Direction, Ephemeral, Expression, ExpressionKey, Fact,
    Provider, Reason, Resource,
};
use std::collections::{BTreeMap, HashMap};
use tfsdk_conventions::collections::IntoMap;

/// Sources by their keys, which [`ExpressionKey::parse`] reads.
pub type Expressions = BTreeMap<String, String>;

impl<'a> Expression<'a> {
    /// Those of `expressions` whose keys are valid.
    pub fn all(expressions: &'a Expressions) -> impl Iterator<Item = Self> {
        expressions.iter().filter_map(|(key, source)| {
            let key = ExpressionKey::parse(key)?;
            Some(Self { key, source })
        })
    }

    /// Adds it to a type, in place of any with the same key.
    pub fn add_to(self, expressions: &mut Expressions, reasons: &mut Vec<Reason>) {
        if let Some(source) = expressions.insert(self.key.to_string(), self.source.to_owned()) {
            let replaced = Expression {
                key: self.key,
                source: &source,
            }
            .reason();
            reasons.retain(|one| *one != replaced);
        }
        reasons.push(self.reason());
    }

    pub fn reason(self) -> Reason {
        Fact::Expression.because(format!("{}: {}", self.key, self.source))
    }
}

impl Resource {
    pub fn expressions(&self) -> Expressions {
        Finder::default().of_type(&self.jq, &self.attributes)
    }
}

impl DataSource {
    pub fn expressions(&self) -> Expressions {
        Finder::default().of_data_source(self)
    }
}

impl Action {
    pub fn expressions(&self) -> Expressions {
        self.jq.clone()
    }
}

impl Ephemeral {
    pub fn expressions(&self) -> Expressions {
        self.jq.clone()
    }
}

impl Provider {
    /// Those of each type that has any, by its address, such as `data.TYPE`.
    pub fn expressions(&self) -> BTreeMap<String, Expressions> {
        let (mut finder, mut all) = (Finder::default(), BTreeMap::new());
        for (name, resource) in &self.resources {
            all.insert(
                name.clone(),
                finder.of_type(&resource.jq, &resource.attributes),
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
        let has_others = self.has_canonical_forms() || !self.expressions().is_empty();
        let jq = (has_constraints || has_others).then_some("jq");
        self.extensions.features().chain(jq)
    }
}

/// Remembers the result for each nested object, which many attributes may share.
#[derive(Default)]
struct Finder(HashMap<*const AttributeMap, Expressions>);

impl Finder {
    fn of_type(&mut self, own: &Expressions, attributes: &AttributeMap) -> Expressions {
        let nested = self.of_object(attributes).into_iter();
        let nested = nested.map(|(key, source)| (format!("attributes.{key}"), source));
        own.clone().into_iter().chain(nested).into_map()
    }

    /// A data source may share the attributes of a resource, but sends none of them.
    fn of_data_source(&mut self, source: &DataSource) -> Expressions {
        let mut all = self.of_type(&source.jq, &source.attributes);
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
            for direction in Direction::BOTH {
                if let Some(source) = attribute.expression(direction) {
                    all.insert(format!("{name}.{}", direction.key()), source.to_owned());
                }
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
