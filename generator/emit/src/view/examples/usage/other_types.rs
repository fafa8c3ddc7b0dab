//! Writes the examples of data sources, ephemeral resources and actions.

use super::{Configuration, Usage};
use crate::model::reference::Subject;
use crate::model::{Kind, Presence};
use crate::view::examples::example::{self, named};
use crate::view::examples::sample::{self, Sample};
use crate::view::examples::{hcl, literals};
use crate::view::name::without_prefix;
use serde_json::Value as Json;

impl Usage<'_> {
    pub fn data_source(&self, type_name: &str) -> String {
        if !self.provider.resources.contains_key(type_name)
            && let Some(text) = self.handwritten(type_name)
        {
            return text;
        }
        let source = &self.provider.data_sources[type_name];
        let mut arguments = source.arguments.clone();
        let by = source.search.iter().flat_map(|search| &search.by);
        let by = by.min_by_key(|name| !tfsdk_conventions::id::is_name(name));
        if let Some(argument) = by.and_then(|name| arguments.get_mut(name)) {
            argument.presence = Presence::Required;
        }
        // The object exists already, so only the reader knows what selects it.
        let mut configuration = self.start(type_name);
        let parents = self.parents.of(&Subject::of_data_source(type_name, source));
        let mut members = sample::members(&arguments, 0);
        for member in &mut members {
            let owner = parents
                .get(member.name.as_str())
                .map_or(type_name, |(parent, _)| parent);
            let noun = without_prefix(&self.provider.name, owner);
            let attribute = &arguments[member.name.as_str()];
            let listed = member.value.as_ref().filter(|_| {
                sample::allowed(attribute).is_some() || attribute.kind == Kind::Boolean
            });
            let literal = listed
                .and_then(|sample| literals::realistic(&member.name, noun, attribute, sample));
            member.value = literals::stated(attribute).or(literal).or_else(|| {
                Some(Sample::Expression(configuration.variables.refer(
                    &member.name,
                    noun,
                    attribute,
                )))
            });
        }
        configuration.ending_with(named("data", type_name, &example::body(&members)))
    }

    pub fn ephemeral(&self, type_name: &str) -> String {
        let one = &self.provider.ephemeral[type_name];
        let (configuration, body) = self.call(Subject::of_ephemeral(type_name, one));
        configuration.ending_with(named("ephemeral", type_name, &body))
    }

    pub fn action(&self, type_name: &str) -> String {
        let action = &self.provider.actions[type_name];
        let (configuration, mut body) = self.call(Subject::of_action(type_name, action));
        if !body.is_empty() {
            body = hcl::block("config", &body);
        }
        configuration.ending_with(named("action", type_name, &body))
    }

    fn call<'s>(&'s self, subject: Subject<'s>) -> (Configuration<'s>, String) {
        let mut configuration = self.start(subject.type_name);
        let members = sample::members(subject.attributes, 0);
        let members = configuration.arguments(&subject, members, None, &Json::Null, &Json::Null);
        (configuration, example::body(&members))
    }
}

impl Configuration<'_> {
    fn ending_with(mut self, block: String) -> String {
        self.blocks.push(block);
        self.text()
    }
}
