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
use crate::lower::previous::Pinned;
use crate::mapping::ResourceMapping;
use crate::model::{Argument, Attribute, AttributeMap, Operations, Presence};
use crate::naming;
use crate::openapi::{Api, Operation, Schema};
use std::rc::Rc;
use tfsdk_conventions::placeholder::Side;

pub struct Inputs<'a> {
    pub api: &'a Api,
    pub entry: Option<&'a ResourceMapping>,
    pub shapes: &'a Shapes,
    pub update: &'a Operation,
    pub pinned: &'a Pinned,
}

impl Inputs<'_> {
    /// Sends a version in place of the argument for a required property. Returns the version's attribute, which must be
    /// the `stated` one, if any.
    pub fn fill_property(
        &self,
        stated: Option<&String>,
        attributes: &mut AttributeMap,
        operations: &mut Operations,
    ) -> Option<String> {
        let properties = self.shapes.update.as_ref()?.properties().iter();
        let mut required = properties.filter(|property| property.required);
        let (property, argument, version) = required.find_map(|property| {
            let description = self.api.schema(&property.schema).description.clone();
            let version = self.version(attributes, &property.name, &description)?;
            let mut all = attributes.iter();
            let (argument, _) =
                all.find(|(_, attribute)| attribute.request_property() == property.name)?;
            let fits = stated.is_none_or(|stated| *stated == version)
                && self.is_free(argument, operations);
            fits.then(|| (property, argument.clone(), version))
        })?;
        replace(&argument, &version, attributes, operations);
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
        // A released argument stays.
        let mut required = (self.update.parameters.iter())
            .filter(|parameter| parameter.required && !self.pinned.had("", &parameter.name));
        let (argument, version) = required.find_map(|parameter| {
            let version = self.version(attributes, &parameter.name, &parameter.description)?;
            let bound = call
                .query
                .get(&parameter.name)
                .or(call.headers.get(&parameter.name))?;
            let argument = bound.attribute()?.clone();
            let is_own = argument != version && attributes.contains_key(&argument);
            (is_own && self.is_free(&argument, operations)).then_some((argument, version))
        })?;
        replace(&argument, &version, attributes, operations);
        Some(version)
    }

    /// Whether neither the mapping nor a request before the first read needs the argument.
    fn is_free(&self, argument: &str, operations: &Operations) -> bool {
        let others = [&operations.create].into_iter().chain(&operations.read);
        let mut bound = others
            .flat_map(|call| call.arguments())
            .filter_map(Argument::attribute);
        !decided::has_attribute_entry(self.entry, argument) && !bound.any(|name| name == argument)
    }

    /// The attribute of the version that the `input` with this `description` takes.
    fn version(&self, attributes: &AttributeMap, input: &str, description: &str) -> Option<String> {
        if has(&self.shapes.create, input) || has(&self.shapes.read, input) {
            return None;
        }
        let name = naming::attribute(input).ok()?;
        let name = name.strip_prefix("x_").unwrap_or(&name);
        let words: Vec<&str> = name
            .split('_')
            .filter(|word| !PRECONDITION_WORDS.contains(word))
            .collect();
        let noun = words.join("_");
        if !is_version(&noun) {
            return None;
        }
        let is_precondition = name.starts_with("if_") || name.starts_with("expected_");
        let versions: Vec<(&String, &Attribute)> = attributes
            .iter()
            .filter(|(_, attribute)| self.may_be_version(attribute, is_precondition))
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
        let is_described = description.contains(&format!("`{}`", attribute.wire));
        let is_named = is_precondition || is_described;
        (is_named && !attribute.presence.is_argument()).then(|| version.clone())
    }

    /// A create that shares the schema of responses seems to take the version, so a clear name overrules that.
    fn may_be_version(&self, attribute: &Attribute, is_precondition: bool) -> bool {
        let is_named = naming::attribute(&attribute.wire).is_ok_and(|name| is_version(&name));
        if !is_named || !has(&self.shapes.read, &attribute.wire) {
            return false;
        }
        match attribute.presence {
            Presence::Computed => true,
            Presence::Required => false,
            _ => is_precondition && !has(&self.shapes.update, &attribute.wire),
        }
    }
}

/// Removes `argument`, and gives its parameters the `version` of the state.
fn replace(
    argument: &str,
    version: &str,
    attributes: &mut AttributeMap,
    operations: &mut Operations,
) {
    let writes = [
        (&mut operations.update, Side::Old.address(version)),
        (&mut operations.delete, version.to_owned()),
    ];
    for (call, address) in writes {
        for bound in call.iter_mut().flat_map(|call| call.arguments_mut()) {
            if bound.attribute().is_some_and(|name| name == argument) {
                *bound = Argument::Attribute(address.clone());
            }
        }
    }
    attributes.retain(|name, _| name != argument);
}

fn has(body: &Option<Rc<Schema>>, name: &str) -> bool {
    body.as_ref()
        .is_some_and(|body| body.property(name).is_some())
}

fn is_version(name: &str) -> bool {
    server_words::is_version(name) || infer::server_fields::is_version(name)
}
