//! The example of each object, with the resources that it depends on, and the files of `examples/`.

use super::example::{self, Argument};
use super::parents::{Parents, Subject};
use super::prose::hcl;
use super::{ExampleView, import, listed, name};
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
            self.declare(
                type_name,
                example::arguments(&optional, 1),
                &mut configuration,
            );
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
        let mut arguments = source.arguments.clone();
        let by = source.search.as_ref().and_then(|search| search.by.first());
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
        self.flat("data", &subject)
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
        self.flat("ephemeral", &subject)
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
        let mut lines = self.body(&subject, Vec::new(), 2, &mut configuration);
        if !lines.is_empty() {
            lines = vec![format!("  config {{\n{}\n  }}", lines.join("\n"))];
        }
        configuration.ending_with(block("action", type_name, &lines))
    }

    /// The mapping's `examples`.
    fn handwritten(&self, type_name: &str) -> Option<String> {
        let examples = &self.provider.pages.get(type_name)?.examples;
        let all: Vec<_> = examples.iter().map(|text| text.trim_end()).collect();
        (!all.is_empty()).then(|| all.join("\n\n").replace("\r\n", "\n"))
    }

    fn flat(&self, keyword: &str, subject: &Subject) -> String {
        let mut configuration = Configuration::default();
        let lines = self.body(subject, Vec::new(), 1, &mut configuration);
        configuration.ending_with(block(keyword, subject.type_name, &lines))
    }

    /// Adds a resource, after its parents.
    fn declare(&self, type_name: &str, optional: Vec<Argument>, to: &mut Configuration) {
        let resource = &self.provider.resources[type_name];
        let subject = Subject {
            type_name,
            attributes: &resource.attributes,
            operation: &resource.operations.create,
            from_provider: &resource.from_provider,
            owns_path: resource.element.is_none(),
        };
        to.finished.insert(type_name.to_owned(), false);
        let lines = self.body(&subject, optional, 1, to);
        to.blocks.push(block("resource", type_name, &lines));
        to.finished.insert(type_name.to_owned(), true);
    }

    /// The lines of the subject's arguments. Declares the parents that they refer to.
    fn body(
        &self,
        subject: &Subject,
        optional: Vec<Argument>,
        depth: usize,
        to: &mut Configuration,
    ) -> Vec<String> {
        let mut arguments = BTreeMap::from_iter(optional);
        arguments.extend(example::arguments(subject.attributes, depth));
        for (name, (parent, key)) in self.parents.of(subject) {
            if !to.finished.contains_key(parent) && to.finished.len() < MOST_PARENTS {
                self.declare(parent, Vec::new(), to);
            }
            if to.finished.get(parent) == Some(&true) {
                arguments.insert(
                    name.to_owned(),
                    Some(vec![format!("{parent}.example.{key}")]),
                );
            }
        }
        example::align(&Vec::from_iter(arguments), depth)
    }

    /// All of `examples/`, under the names that `tfplugindocs` uses.
    pub fn files(&self) -> Vec<ExampleView> {
        let provider = self.provider;
        let mut files = Vec::new();
        let mut add = |path: String, text| {
            files.push(ExampleView {
                path: format!("examples/{path}"),
                text,
            })
        };
        add(
            "provider/provider.tf".to_owned(),
            example::provider(provider),
        );
        for (name, folder) in folders(&provider.resources) {
            let resource = &provider.resources[name];
            add(
                format!("resources/{folder}/resource.tf"),
                self.resource(name),
            );
            if let Some(import) = import::import(name, resource) {
                add(
                    format!("resources/{folder}/import.sh"),
                    import.commands.join("\n"),
                );
                add(
                    format!("resources/{folder}/import-by-string-id.tf"),
                    import.by_id,
                );
                for identity in import.identities {
                    add(
                        format!("resources/{folder}/import-by-identity.tf"),
                        identity.example,
                    );
                }
            }
            if let Some(page) = listed::listed(provider, name, &folder, resource) {
                add(
                    format!("list-resources/{folder}/list-resource.tfquery.hcl"),
                    page.example,
                );
            }
        }
        for (name, folder) in folders(&provider.data_sources) {
            add(
                format!("data-sources/{folder}/data-source.tf"),
                self.data_source(name),
            );
        }
        for (name, folder) in folders(&provider.actions) {
            add(format!("actions/{folder}/action.tf"), self.action(name));
        }
        for (name, folder) in folders(&provider.ephemeral) {
            add(
                format!("ephemeral-resources/{folder}/ephemeral-resource.tf"),
                self.ephemeral(name),
            );
        }
        files
    }
}

fn folders<T>(objects: &BTreeMap<String, T>) -> BTreeMap<&str, String> {
    name::files(objects.keys().map(String::as_str))
}

fn block(keyword: &str, type_name: &str, lines: &[String]) -> String {
    example::block(&format!("{keyword} {} \"example\"", hcl(type_name)), lines)
}

/// The optional attributes that the document has examples for, as required ones. There are none if
/// attributes depend on each other, since one more could then invalidate the example.
fn illustrated(resource: &model::Resource) -> AttributeMap {
    let mut validators = resource
        .attributes
        .iter()
        .flat_map(|(_, one)| &one.validators);
    if validators.any(is_relation) {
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

fn is_relation(validator: &Validator) -> bool {
    matches!(
        validator,
        Validator::OnlyWith { .. }
            | Validator::NeededWith { .. }
            | Validator::Requires(_)
            | Validator::ConflictsWith(_)
            | Validator::AtLeastOneOf(_)
            | Validator::ExactlyOneOf(_)
    )
}
