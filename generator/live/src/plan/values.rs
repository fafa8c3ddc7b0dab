//! Builds the first configuration of a live test's object: the smallest valid one that cannot affect existing objects.
//! It contains a *marker*, the unique text by which the test recognises the object.

mod adjustments;
mod constraints;
mod example;
mod formats;
mod meaning;
mod overrides;
mod published;
mod samples;

pub use adjustments::{Adjustments, Demand};
pub use formats::Format;
pub use meaning::{
    is_command, is_id, is_numeric_key, is_object_number, is_setting, may_address, number_may_refer,
};
pub(super) use overrides::{encode_json, for_resource};

use super::references::Embedding;
use super::validators::{choices, conflicting_attributes, fits, has_form};
use super::{Reference, ids, names, referring};
use super::{TestPlan, candidates, is_argument};
use crate::body;
use gen_emit::view;
use gen_model::model::{Attribute, AttributeMap, Fact, Kind, Presence, Sent};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, SystemTime};
use tfsdk_conventions::collections::OrderBy;

/// In an override, stands for the object's unique name.
const UNIQUE: &str = "{unique}";

/// Makes the values of one object.
#[derive(Clone, Copy)]
pub struct Sampler<'a> {
    pub test_plan: &'a TestPlan,
    pub adjustments: &'a Adjustments,
    /// The arguments whose values may have made an object undeletable.
    pub suspects: &'a BTreeSet<String>,
    pub marker: &'a str,
    /// The URL that sample URLs point to, in case the server calls them.
    pub sink: &'a str,
    /// The states of the objects that it may refer to, by type name.
    pub parents: &'a BTreeMap<String, Json>,
}

impl Sampler<'_> {
    /// Builds the configuration, without its references, from samples, the overrides and the marker.
    ///
    /// # Errors
    /// No valid value was found.
    pub fn configuration(&self) -> Result<Json, String> {
        let (test_plan, resource) = (self.test_plan, &self.test_plan.resource);
        let given = self.given();
        let mut config = self.required_values(&given)?;
        let name = test_plan
            .name
            .as_ref()
            .filter(|path| !overrides::decides(&given, path));
        if let Some(path) = name {
            let name = self.name(path, body::get(&config, path).as_str().unwrap_or_default());
            body::set(&mut config, path, name.into());
        }
        if given.is_object() {
            overrides::merge(&mut config, &given);
        }
        let has_literal_name = test_plan.name.is_some() && !body::mentions(&config, self.marker);
        if !self.adjustments.is_bare || has_literal_name {
            self.add_texts(&mut config, &given);
        }
        // An object below another object of the run needs no marker.
        let is_inside = test_plan.references.values().any(|one| one.is_needed);
        let needs_marker = !is_inside && !test_plan.is_singleton() && !self.adjustments.is_unmarked;
        if needs_marker && !body::mentions(&config, self.marker) {
            self.add_marker(&mut config, &given);
        }
        if !resource.protected_by.is_empty() {
            config[&resource.protected_by] = false.into();
        }
        Ok(self.within_rules(config, &given))
    }

    /// The overrides' values for a create. An argument that the server has asked for takes that of the update.
    fn given(&self) -> Json {
        let overrides = &self.test_plan.overrides;
        let mut given = overrides["create"].clone();
        for path in &self.adjustments.added {
            if let Some(value) = overrides["update"].get(path) {
                given[path] = value.clone();
            }
        }
        overrides::nested(&self.expand(&given))
    }

    /// Sample values for the required arguments that neither `given` nor a reference supplies.
    fn required_values(&self, given: &Json) -> Result<Json, String> {
        let (test_plan, resource) = (self.test_plan, &self.test_plan.resource);
        let mut attributes = AttributeMap::clone(&resource.attributes);
        attributes.retain(|name, one| {
            let is_defaulted = one.default.is_some()
                && one.is(Fact::Needed)
                && !self.adjustments.added.iter().any(|own| own == name);
            !test_plan.references.contains_key(name)
                && !test_plan.provided.contains(name)
                && !test_plan.is_optional_scope(name)
                && !is_defaulted
        });
        for path in test_plan
            .references
            .keys()
            .filter(|path| test_plan.always_refers(path))
        {
            let rivals = conflicting_attributes(&resource.attributes, path);
            attributes.retain(|name, _| !rivals.contains(name));
        }
        overrides::remove_given(&mut attributes, given);
        let in_path = resource.operations.create.path_parameters.values();
        for path in in_path
            .chain(&test_plan.name)
            .chain(&self.adjustments.added)
            .chain(
                test_plan
                    .rules
                    .iter()
                    .filter(|(_, one)| one.always)
                    .map(|(path, _)| path),
            )
        {
            require(&mut attributes, path);
        }
        let lacking = self.lacking_references();
        attributes.retain(|name, _| !lacking.contains(name));
        let mut config =
            view::configuration(&attributes).ok_or_else(|| why_no_sample(&attributes))?;
        self.make_unique(&attributes, &mut config, given);
        // The fixture fills in the references that are members of an object.
        for path in test_plan
            .references
            .keys()
            .filter(|path| test_plan.references[*path].is_needed)
        {
            body::set(&mut config, path, Json::Null);
        }
        for (name, attribute) in &attributes {
            self.check_sample(name, attribute, &config[name])?;
        }
        Ok(config)
    }

    /// Refuses a made-up value that has a command, or may have another object's id.
    pub(super) fn check_sample(
        &self,
        path: &str,
        attribute: &Attribute,
        value: &Json,
    ) -> Result<(), String> {
        if let Some(path) = command_in(path, attribute, value) {
            return Err(format!(
                "the server may run `{path}`, so the test makes up no value for it"
            ));
        }
        match self.test_plan.invented_id(path, attribute, value) {
            Some(path) => Err(ids::advice(&path)),
            None => Ok(()),
        }
    }

    /// The value by which the argument at `path` refers to the object with this `state`.
    ///
    /// # Errors
    /// The value needs other members, for which there is no safe sample.
    pub fn referring(
        &self,
        path: &str,
        reference: &Reference,
        state: &Json,
    ) -> Result<Json, String> {
        let missing = || format!("no valid value was found for `{path}`");
        let argument = self.test_plan.attribute(path).ok_or_else(missing)?;
        match &reference.embedding {
            Embedding::Direct => Ok(referring(argument, state, &reference.attribute)),
            Embedding::Template(value) => {
                let parents = &BTreeMap::from([(reference.type_name.clone(), state.clone())]);
                Ok(Sampler { parents, ..*self }.expand(value))
            }
            Embedding::Member(member) => {
                let key = self
                    .test_plan
                    .attribute(&format!("{path}.{member}"))
                    .ok_or_else(missing)?;
                let mut entry = self
                    .sample("entries", argument)
                    .and_then(|list| list.get(0).cloned())
                    .ok_or_else(missing)?;
                body::set(&mut entry, member, Json::Null);
                self.check_sample(path, argument, &serde_json::json!([entry]))?;
                body::set(
                    &mut entry,
                    member,
                    referring(key, state, &reference.attribute),
                );
                Ok(serde_json::json!([entry]))
            }
        }
    }

    /// The references that a create needs, and that have neither a target nor a value. No id is made up for them.
    pub fn lacking_references(&self) -> Vec<String> {
        let (test_plan, given) = (self.test_plan, self.given());
        let lacking = test_plan.resource.attributes.iter().filter(|(name, one)| {
            let is_needed = one.presence == Presence::Required
                || self.adjustments.added.contains(name)
                || test_plan.rules.get(*name).is_some_and(|rule| rule.always);
            is_needed
                && given.get(name).is_none()
                && !test_plan.provided.contains(*name)
                && test_plan.untried.contains_key(*name)
                && (test_plan.is_surely_reference(name, one) || test_plan.is_optional_scope(name))
        });
        lacking.map(|(name, _)| name.clone()).collect()
    }

    /// All arguments that a create needs, and for which the test has no value that it may send.
    pub fn lacking_in_create(&self) -> Vec<String> {
        let mut lacking = self.lacking_references();
        if self.configuration().is_ok() {
            return lacking;
        }
        for (name, attribute) in self.test_plan.resource.attributes.iter() {
            let is_supplied =
                self.test_plan.is_reference(name) || self.test_plan.is_overridden(name);
            if attribute.presence == Presence::Required && !is_supplied {
                let sample = self.sample(name, attribute);
                if sample.is_none_or(|value| self.check_sample(name, attribute, &value).is_err()) {
                    lacking.push(name.clone());
                }
            }
        }
        lacking
    }

    /// Puts the marker into the first optional texts.
    fn add_texts(&self, config: &mut Json, given: &Json) {
        let probes = candidates(self.test_plan)
            .into_iter()
            .filter_map(|path| self.probe(&path));
        for probe in probes.take_while(super::Probe::is_text).take(2) {
            let path = &probe.path;
            if body::get(config, path).is_null()
                && probe.in_create
                && !overrides::decides(given, path)
            {
                body::set(config, path, self.text(path, "first").unwrap_or_default());
            }
        }
    }

    /// For an object without a name or a text, puts the marker into any optional argument that accepts it.
    fn add_marker(&self, config: &mut Json, given: &Json) {
        let is_settable = |path: &String| {
            let in_create = |one: &Attribute| {
                matches!(one.sent, Sent::Always | Sent::OnCreate) && !one.sensitive
            };
            self.test_plan.attribute(path).is_some_and(in_create)
                && !overrides::decides(given, path)
        };
        let mut settable = candidates(self.test_plan);
        settable.retain(is_settable);
        // A map's own key has no meaning to the server, unlike an element of a list.
        let is_map = |one: &Attribute| matches!(one.kind, Kind::Map(_));
        settable.order_by_key(|path| !self.test_plan.attribute(path).is_some_and(is_map));
        let alias = settable.iter().find_map(|path| {
            let attribute = self.test_plan.resource.attributes.get(path)?;
            let is_alias = attribute.kind == Kind::String && path.ends_with("alias");
            let name = names::unique(attribute, self.marker, self.adjustments.style, "");
            Some((path, name.filter(|_| is_alias)?.into()))
        });
        let probed = || {
            settable.iter().find_map(|path| {
                let value = self.probe(path)?.values.pop()?;
                body::mentions(&value, self.marker).then_some((path, value))
            })
        };
        if let Some((path, value)) = alias.or_else(probed) {
            body::set(config, path, value);
        }
    }

    fn name(&self, path: &str, sample: &str) -> String {
        let is_shaped = sample.contains('@') || sample.contains("://");
        let attribute = self.test_plan.attribute(path);
        match attribute.filter(|_| !is_shaped || !sample.to_lowercase().contains(self.marker)) {
            Some(attribute) => {
                names::unique(attribute, self.marker, self.adjustments.style, sample)
                    .unwrap_or_else(|| names::scrambled(attribute, sample, self.marker))
            }
            None => sample.to_owned(),
        }
    }

    /// A value of the overrides with its placeholders filled in.
    pub fn expand(&self, value: &Json) -> Json {
        match value {
            Json::String(text) => {
                let referenced = placeholders(text).filter_map(|one| {
                    let (type_name, attribute) = one.split_once('.')?;
                    Some((
                        format!("{{{one}}}"),
                        body::text(body::get(self.parents.get(type_name)?, attribute))?,
                    ))
                });
                let own = text
                    .replace(UNIQUE, self.marker)
                    .replace("{sink}", self.sink)
                    .replace("{unique_number}", &names::number(self.marker).to_string());
                referenced
                    .fold(own, |text, (placeholder, value)| {
                        text.replace(&placeholder, &value)
                    })
                    .into()
            }
            Json::Array(all) => all.iter().map(|one| self.expand(one)).collect(),
            Json::Object(all) => all
                .iter()
                .map(|(name, one)| (name.clone(), self.expand(one)))
                .collect(),
            other => other.clone(),
        }
    }

    /// A unique text for the attribute, with `word` and the marker.
    pub fn text(&self, path: &str, word: &str) -> Option<Json> {
        let attribute = self.test_plan.attribute(path)?;
        let own = body::normalised(path);
        let texts = [
            format!("{word} {own} {}", self.marker),
            format!("{}{}{own}", self.marker, &word[..1]),
            format!("{}{}", self.marker, &word[..1]),
        ];
        texts
            .into_iter()
            .find(|text| fits(attribute, text))
            .map(Json::from)
    }

    /// The document's sample of one attribute.
    pub fn sample(&self, name: &str, attribute: &Attribute) -> Option<Json> {
        let mut value = documented(name, attribute)?;
        self.make_value_unique(name, attribute, &attribute.kind, &mut value);
        Some(value)
    }
}

/// Names the required arguments whose validators no made-up value passes.
fn why_no_sample(attributes: &AttributeMap) -> String {
    let mut names = Vec::new();
    for (name, attribute) in attributes {
        if attribute.presence == Presence::Required && documented(name, attribute).is_none() {
            names.push(format!("`{name}`"));
        }
    }
    if names.is_empty() {
        return "no valid value was found for the arguments that exclude or need each other"
            .to_owned();
    }
    format!(
        "no valid value was found for the required {}",
        names.join(", ")
    )
}

/// The attribute's example, or else any valid value.
pub fn documented(name: &str, attribute: &Attribute) -> Option<Json> {
    let mut required = Attribute {
        presence: Presence::Required,
        ..attribute.clone()
    };
    required.validators.retain(|check| !check.is_relation());
    let alone = AttributeMap::from_iter([(name.to_owned(), required)]);
    view::configuration(&alone)?.get(name).cloned()
}

/// The path of a free string in the argument's `value` that a server may run.
fn command_in(path: &str, attribute: &Attribute, value: &Json) -> Option<String> {
    let Some(members) = attribute.kind.object() else {
        let is_free = choices(attribute).is_none() && !body::texts(value).is_empty();
        return (is_free && is_command(path)).then(|| path.to_owned());
    };
    let object = match attribute.kind {
        Kind::Object(_) => value,
        Kind::Map(_) => value.as_object()?.values().next()?,
        _ => value.get(0)?,
    };
    members
        .iter()
        .find_map(|(name, one)| command_in(&format!("{path}.{name}"), one, object.get(name)?))
}

pub fn is_deadline(name: &str) -> bool {
    name.split(['_', '.'])
        .any(|word| word.starts_with("expir") || ["end", "ends", "until", "due"].contains(&word))
}

/// Midnight in UTC, `days` days from today.
pub fn in_days(days: u64) -> String {
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    timestamp(now.as_secs() / 86_400 + days)
}

fn timestamp(days_since_1970: u64) -> String {
    let time = time::UtcDateTime::UNIX_EPOCH + Duration::from_secs(days_since_1970 * 86_400);
    format!("{}T00:00:00Z", time.date())
}

fn require(attributes: &mut AttributeMap, path: &str) {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    if let Some(attribute) = attributes
        .get_mut(name)
        .filter(|one| is_argument(one) && one.default.is_none())
    {
        attribute.presence = Presence::Required;
        if let Kind::Object(members) = &mut attribute.kind {
            require(members, rest);
        }
    }
}

/// The texts between innermost braces.
pub fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    text.split('{')
        .skip(1)
        .filter_map(|rest| Some(rest.split_once('}')?.0))
}

#[cfg(test)]
mod tests {
    #[test]
    fn days_become_dates() {
        let dates = [0, 364, 365, 11_016, 47_541].map(super::timestamp);
        let expected = [
            "1970-01-01",
            "1970-12-31",
            "1971-01-01",
            "2000-02-29",
            "2100-03-01",
        ];
        assert_eq!(dates, expected.map(|date| format!("{date}T00:00:00Z")));
    }
}
