//! The example of each object, with the resources that it depends on.

use super::example::{self, Arguments, named};
use super::hcl;
use super::parents::{Parents, Subject};
use crate::model::{self, AttributeMap, Presence, Validator};
use std::collections::BTreeMap;

/// An example declares at most so many parents.
const MOST_PARENTS: usize = 8;
/// An example sets at most so many optional attributes.
const MOST_OPTIONAL: usize = 6;

/// The examples of a provider.
pub struct Usage<'a> {
    provider: &'a model::Provider,
    parents: Parents<'a>,
}

/// One example while it is written.
#[derive(Default)]
struct Configuration {
    blocks: Vec<String>,
    /// Whether each resource is finished. A reference to an unfinished one would be a cycle.
    finished: BTreeMap<String, bool>,
}

impl Configuration {
    fn ending_with(mut self, block: String) -> String {
        self.blocks.push(block);
        self.blocks.join("\n\n")
    }
}

impl<'a> Usage<'a> {
    pub fn new(provider: &'a model::Provider) -> Self {
        Self {
            provider,
            parents: Parents::new(provider),
        }
    }

    pub fn resource(&self, type_name: &str) -> String {
        self.handwritten(type_name).unwrap_or_else(|| {
            let mut configuration = Configuration::default();
            let optional = illustrated(&self.provider.resources[type_name]);
            self.declare(type_name, example::arguments(&optional), &mut configuration);
            configuration.blocks.join("\n\n")
        })
    }

    pub fn data_source(&self, type_name: &str) -> String {
        if !self.provider.resources.contains_key(type_name)
            && let Some(text) = self.handwritten(type_name)
        {
            return text;
        }
        let source = &self.provider.data_sources[type_name];
        let mut configuration = Configuration::default();
        let created = self.declare_sought(type_name, &mut configuration);
        let mut arguments = source.arguments.clone();
        let mut by = source.search.iter().flat_map(|search| &search.by);
        let by = by.find(|name| created.is_empty() || created.contains_key(*name));
        if let Some(argument) = by.and_then(|name| arguments.get_mut(name)) {
            argument.presence = Presence::Required;
        }
        let subject = Subject {
            type_name,
            attributes: &arguments,
            operation: &source.read,
            from_provider: &source.from_provider,
            owns_path: true,
        };
        let mut values = self.arguments(&subject, &mut configuration);
        for (name, reference) in created {
            values.entry(name).and_modify(|value| *value = reference);
        }
        let body = example::body(values);
        configuration.ending_with(named("data", type_name, &body))
    }

    /// Declares the resource that a data source looks up, and returns references to those of its
    /// attributes that have a value and are arguments of the data source.
    fn declare_sought(&self, type_name: &str, to: &mut Configuration) -> Arguments {
        let source = &self.provider.data_sources[type_name];
        let (Some(resource), model::Lookup::One) =
            (self.provider.resources.get(type_name), &source.lookup)
        else {
            return Arguments::new();
        };
        let mut set = example::arguments(&illustrated(resource));
        set.extend(example::arguments(&resource.attributes));
        let shared = source.arguments.iter().filter(|(name, argument)| {
            resource.attributes.get(name.as_str()).is_some_and(|own| {
                let has_value = set.contains_key(*name)
                    || own.presence == Presence::Computed
                    || resource.import.contains(name);
                has_value && own.kind == argument.kind && !own.write_only
            })
        });
        let references: Arguments = shared
            .map(|(name, _)| (name.clone(), Some(format!("{type_name}.example.{name}"))))
            .collect();
        if !references.is_empty() {
            self.declare(type_name, set, to);
        }
        references
    }

    pub fn ephemeral(&self, type_name: &str) -> String {
        let one = &self.provider.ephemeral[type_name];
        let subject = Subject {
            type_name,
            attributes: &one.attributes,
            operation: &one.open,
            from_provider: &one.from_provider,
            owns_path: false,
        };
        let mut configuration = Configuration::default();
        let body = example::body(self.arguments(&subject, &mut configuration));
        configuration.ending_with(named("ephemeral", type_name, &body))
    }

    pub fn action(&self, type_name: &str) -> String {
        let action = &self.provider.actions[type_name];
        let subject = Subject {
            type_name,
            attributes: &action.arguments,
            operation: &action.call,
            from_provider: &action.from_provider,
            owns_path: false,
        };
        let mut configuration = Configuration::default();
        let mut body = example::body(self.arguments(&subject, &mut configuration));
        if !body.is_empty() {
            body = hcl::block("config", &body);
        }
        configuration.ending_with(named("action", type_name, &body))
    }

    /// The mapping's `examples`.
    fn handwritten(&self, type_name: &str) -> Option<String> {
        let examples = &self.provider.pages.get(type_name)?.examples;
        let all: Vec<_> = examples.iter().map(|text| text.trim_end()).collect();
        (!all.is_empty()).then(|| all.join("\n\n").replace("\r\n", "\n"))
    }

    /// Adds a resource, after its parents.
    fn declare(&self, type_name: &str, mut given: Arguments, to: &mut Configuration) {
        let resource = &self.provider.resources[type_name];
        let subject = Subject {
            type_name,
            attributes: &resource.attributes,
            operation: &resource.operations.create,
            from_provider: &resource.from_provider,
            owns_path: resource.element.is_none(),
        };
        to.finished.insert(type_name.to_owned(), false);
        given.extend(self.arguments(&subject, to));
        let body = example::resource_body(resource, given);
        to.blocks.push(named("resource", type_name, &body));
        to.finished.insert(type_name.to_owned(), true);
    }

    /// The subject's required arguments. Declares the parents that they refer to.
    fn arguments(&self, subject: &Subject, to: &mut Configuration) -> Arguments {
        let mut arguments = example::arguments(subject.attributes);
        for (name, (parent, key)) in self.parents.of(subject) {
            if !to.finished.contains_key(parent) && to.finished.len() < MOST_PARENTS {
                self.declare(parent, Arguments::new(), to);
            }
            if to.finished.get(parent) == Some(&true) {
                arguments.insert(name.to_owned(), Some(format!("{parent}.example.{key}")));
            }
        }
        arguments
    }
}

/// The optional attributes that the document has examples for, as required ones. There are none if
/// attributes depend on each other, since one more could then invalidate the example.
fn illustrated(resource: &model::Resource) -> AttributeMap {
    let mut validators = resource
        .attributes
        .iter()
        .flat_map(|(_, one)| &one.validators);
    if validators.any(Validator::is_relation) {
        return AttributeMap::default();
    }
    let shown = resource.attributes.iter().filter(|(name, one)| {
        matches!(
            one.presence,
            Presence::Optional | Presence::OptionalComputed
        ) && one.example.is_some()
            && one.deprecated.is_empty()
            && !(one.sensitive || one.write_only || one.is_form() || resource.import.contains(name))
    });
    let required = shown.take(MOST_OPTIONAL).map(|(name, one)| {
        let mut one = one.clone();
        one.presence = Presence::Required;
        (name.clone(), one)
    });
    required.collect()
}
