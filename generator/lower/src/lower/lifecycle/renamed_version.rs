//! Finds an input of the update that takes the object's version under another name, and has the provider fill it.
//!
//! ```text
//! GET    {"name": "a", "revision": 7}
//! PATCH  {"name": "b", "ifRevision": 7}      or      PATCH ?expected_revision=7
//! ```

use crate::infer::{self, json_pointer, server_words};
use crate::lexicon::server_values::PRECONDITION_WORDS;
use crate::lower::decided;
use crate::lower::field::per_body::Shapes;
use crate::mapping::ResourceMapping;
use crate::model::{Argument, Attribute, AttributeMap, Operations};
use crate::naming;
use crate::openapi::{Api, Operation, Schema};
use std::rc::Rc;
use tfsdk_conventions::placeholder::Side;

pub struct Inputs<'a> {
    pub api: &'a Api,
    pub entry: Option<&'a ResourceMapping>,
    pub shapes: &'a Shapes,
    pub update: &'a Operation,
}

impl Inputs<'_> {
    /// Sends a version in place of the argument for a required property. Returns the version's attribute.
    pub fn fill_property(&self, attributes: &mut AttributeMap) -> Option<String> {
        let properties = self.shapes.update.as_ref()?.properties().iter();
        let mut required = properties.filter(|property| property.required);
        let (property, argument, version) = required.find_map(|property| {
            let description = self.api.schema(&property.schema).description.clone();
            let version = self.version(attributes, &property.name, &description)?;
            let mut all = attributes.iter();
            let (argument, _) =
                all.find(|(_, attribute)| attribute.request_property() == property.name)?;
            self.is_undecided(argument)
                .then(|| (property, argument.clone(), version))
        })?;
        attributes.retain(|name, _| *name != argument);
        attributes.get_mut(&version)?.sent_at = json_pointer::of(&[&property.name]);
        Some(version)
    }

    /// Like [`Self::fill_property`], for a required query parameter or header.
    pub fn fill_parameter(
        &self,
        attributes: &mut AttributeMap,
        operations: &mut Operations,
    ) -> Option<String> {
        let call = operations.update.as_ref()?;
        let mut required = self
            .update
            .parameters
            .iter()
            .filter(|parameter| parameter.required);
        let (argument, version) = required.find_map(|parameter| {
            let version = self.version(attributes, &parameter.name, &parameter.description)?;
            let bound = call
                .query
                .get(&parameter.name)
                .or(call.headers.get(&parameter.name))?;
            let argument = bound.attribute()?.to_owned();
            let is_own = argument != version && attributes.contains_key(&argument);
            (is_own && self.is_undecided(&argument)).then_some((argument, version))
        })?;
        let mut of_others = operations
            .create
            .arguments()
            .chain(operations.read.iter().flat_map(|read| read.arguments()));
        if of_others.any(|bound| bound.attribute() == Some(&argument)) {
            return None;
        }
        let writes = [
            (&mut operations.update, Side::Old.address(&version)),
            (&mut operations.delete, version.clone()),
        ];
        for (call, address) in writes {
            for bound in call.iter_mut().flat_map(|call| call.arguments_mut()) {
                if bound.attribute() == Some(&argument) {
                    *bound = Argument::Attribute(address.clone());
                }
            }
        }
        attributes.retain(|name, _| *name != argument);
        Some(version)
    }

    fn is_undecided(&self, argument: &str) -> bool {
        !decided::has_attribute_entry(self.entry, argument)
    }

    /// The attribute of the version that the `input` with this `description` takes.
    fn version(&self, attributes: &AttributeMap, input: &str, description: &str) -> Option<String> {
        let has = |body: &Option<Rc<Schema>>, name: &str| {
            body.as_ref()
                .is_some_and(|body| body.property(name).is_some())
        };
        if has(&self.shapes.create, input) || has(&self.shapes.read, input) {
            return None;
        }
        let name = naming::attribute(input).ok()?;
        let words: Vec<&str> = name
            .split('_')
            .filter(|word| !PRECONDITION_WORDS.contains(word))
            .collect();
        let noun = words.join("_");
        if !is_version(&noun) {
            return None;
        }
        let versions: Vec<(&String, &Attribute)> = attributes
            .iter()
            .filter(|(_, attribute)| {
                has(&self.shapes.read, &attribute.wire) && !attribute.presence.is_argument()
            })
            .filter(|(_, attribute)| {
                naming::attribute(&attribute.wire).is_ok_and(|name| is_version(&name))
            })
            .collect();
        let mut all = versions.iter();
        let namesake = all.find(|(_, version)| naming::fold(&version.wire) == naming::fold(&noun));
        if noun != name
            && let Some((version, _)) = namesake
        {
            return Some(String::clone(version));
        }
        // `targetVersion` or a bare `version` may be that of the software to install.
        let [(version, attribute)] = versions[..] else {
            return None;
        };
        let is_precondition = name.starts_with("if_") || name.starts_with("expected_");
        let is_described = description.contains(&format!("`{}`", attribute.wire));
        (is_precondition || is_described).then(|| version.clone())
    }
}

fn is_version(name: &str) -> bool {
    server_words::is_version(name) || infer::server_fields::is_version(name)
}
