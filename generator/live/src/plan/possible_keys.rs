//! Finds the made-up values by which a create may reach somebody else's object, although it has a unique name.
//!
//! ```text
//! POST /channels {"name": "tf-acc-xqzaaa", "type": "email"}   overwrites a channel if the server keeps one of each type
//! ```
//!
//! They are compared with the listed objects before each create. Without a list, only the user can choose them,
//! unless an update has stored them first.

use super::element_keywords::{collection_of, element_keywords, keyword_at, may_select};
use super::{Adjustments, Class, DEEPEST, Sampler, TestPlan, arguments, choices};
use crate::body;
use gen_model::model::{Attribute, Kind, Literal, Presence, Reset, Resource};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// As long as the marker of an object.
pub const SAMPLE_MARKER: &str = "qzxwvkaaa";

/// A value that is the same for both markers is the same in every run.
const MARKERS: [&str; 2] = [SAMPLE_MARKER, "kvwxzqaab"];

/// Why an argument needs a value, in the dry run.
pub const NEEDS_FREE_VALUE: &str = "no list shows whether an existing object has the test's value, and a create may overwrite that object; give a first value that no other object has, or `shared: true` if objects may share it";

impl TestPlan {
    /// Calls `work` with a sampler that gives the same values each time.
    pub fn with_sampler<T>(&self, work: impl FnOnce(&Sampler) -> T) -> T {
        self.with_marker(SAMPLE_MARKER, work)
    }

    fn with_marker<T>(&self, marker: &str, work: impl FnOnce(&Sampler) -> T) -> T {
        work(&Sampler {
            test_plan: self,
            adjustments: &Adjustments::default(),
            suspects: &BTreeSet::new(),
            marker,
            sink: &format!("https://{marker}.invalid"),
            parents: &BTreeMap::new(),
        })
    }

    /// Whether the overrides say that objects may share the argument's value.
    pub fn is_shared(&self, path: &str) -> bool {
        let mut paths = body::parents(path).chain([path]);
        paths.any(|own| self.rules.get(own).is_some_and(|rule| rule.shared))
    }

    /// Whether the overrides give the argument its value in the first create, alone or inside its object or collection.
    pub fn is_given_in_create(&self, path: &str) -> bool {
        let given = &self.overrides["create"];
        let path = collection_of(&self.resource.attributes, path).unwrap_or(path);
        !given[path].is_null() || !body::get(given, path).is_null()
    }

    /// The arguments whose made-up values no create may send without a list: the numbers and keywords that are the same in
    /// every run, such as a member of an enumeration or the document's example `github`. In a documented upsert, all numbers.
    pub fn keys_that_need_list(&self) -> &BTreeSet<String> {
        (self.keys_that_need_list).get_or_init(|| self.fixed_values())
    }

    fn fixed_values(&self) -> BTreeSet<String> {
        // No earlier object can refer to one of the run's.
        let refers_to_own = self.references.values().any(|one| one.is_needed);
        if refers_to_own && !self.may_upsert {
            return BTreeSet::new();
        }
        let mut names = self.made_up();
        let [first, second] =
            MARKERS.map(|marker| self.with_marker(marker, |sampler| first_values(sampler, &names)));
        let keyword =
            |config: &Json, name: &str| keyword_at(&self.resource.attributes, config, name);
        names.retain(|name| match keyword(&first, name) {
            Json::Number(_) if self.may_upsert => true,
            Json::String(text) if text.contains(char::is_whitespace) => false,
            Json::Null => false,
            value => value == keyword(&second, name),
        });
        names
    }

    /// Those of [`Self::keys_that_need_list`] for which the run will ask, as far as the document shows.
    pub fn unverifiable_keys(&self) -> BTreeSet<String> {
        if self.has_list() || !self.may_reach_others() {
            return BTreeSet::new();
        }
        let is_required = |one: &Attribute| one.presence == Presence::Required;
        let mut names = self.keys_that_need_list().clone();
        names.retain(|name| self.attribute(name).is_some_and(is_required) || self.replaces(name));
        names
    }

    /// The keywords that every create has, and for which the test has no second value. It holds a create back if a single
    /// listed object has one of them.
    pub fn fixed_keywords(&self) -> Vec<String> {
        if !self.has_list() || !self.may_reach_others() {
            return Vec::new();
        }
        let [first, second] = MARKERS.map(|marker| {
            self.with_marker(marker, |sampler| {
                sampler.configuration().unwrap_or_default()
            })
        });
        let mut all = arguments(&self.resource.attributes, 0);
        all.retain(|(path, _)| collection_of(&self.resource.attributes, path).is_none());
        all.extend(nested_keywords(&self.resource));
        all.extend(element_keywords(&self.resource));
        all.retain(|(path, attribute)| {
            let value = keyword_at(&self.resource.attributes, &first, path);
            is_keyword(&value)
                && value == keyword_at(&self.resource.attributes, &second, path)
                && known_default(attribute).as_ref() != Some(&value)
                && self.is_free_choice(path, attribute)
                && self.lacks_second_value(path, attribute)
        });
        all.into_iter().map(|(path, _)| path).collect()
    }

    fn has_list(&self) -> bool {
        let resource = &self.resource;
        let mut reads = resource.operations.read.iter();
        resource.operations.list.is_some()
            || resource.find.is_some()
            || reads.any(|read| !read.among.is_empty())
    }

    /// Whether a create goes to a collection with other people's objects, and leaves the id to the server.
    fn may_reach_others(&self) -> bool {
        let id = self.resource.key().and_then(|key| self.attribute(key));
        let has_assigned_id = id.is_some_and(|id| id.presence == Presence::Computed);
        let is_below_own = self.references.values().any(|target| target.is_parent);
        has_assigned_id && !is_below_own
    }

    /// Whether the argument could have another value, and nothing says that objects may share it.
    fn is_free_choice(&self, path: &str, attribute: &Attribute) -> bool {
        choices(attribute).is_none_or(|all| all.len() > 1)
            && !self.is_shared(path)
            && !self.is_key(path)
            && !self.is_reference(path)
            && !self.is_inside_reference(path)
            && !self.provided.contains(path)
    }

    fn lacks_second_value(&self, path: &str, attribute: &Attribute) -> bool {
        if attribute.presence == Presence::Constant || attribute.sensitive {
            return false;
        }
        if self.is_given_in_create(path) {
            let given = collection_of(&self.resource.attributes, path).unwrap_or(path);
            return !self.rejects_duplicates && self.given_value_count(given) < 2;
        }
        *attribute.kind.innermost() == Kind::String && choices(attribute).is_none()
    }

    /// The numbers and keywords whose values the test chooses among several.
    fn made_up(&self) -> BTreeSet<String> {
        let is_made_up = |(name, attribute): &(String, &Attribute)| {
            let is_given = match attribute.presence {
                Presence::Required => self.is_given_in_create(name),
                _ => self.is_overridden(name),
            };
            let is_plain = matches!(
                Class::of(name, attribute),
                Class::Choice | Class::Word | Class::Number
            );
            let is_required_choice = attribute.presence == Presence::Required
                && choices(attribute).is_some()
                && collection_of(&self.resource.attributes, name).is_some();
            (is_plain || is_required_choice) && !is_given && self.is_free_choice(name, attribute)
        };
        let is_required = |path: &str| {
            let attribute = self.attribute(path);
            attribute.is_some_and(|attribute| attribute.presence == Presence::Required)
        };
        let mut nested = nested_keywords(&self.resource);
        nested.extend(element_keywords(&self.resource));
        nested.retain(|(path, attribute)| {
            let mut chain = body::parents(path).chain([path.as_str()]);
            choices(attribute).is_some() && chain.all(is_required)
        });
        let top_level = arguments(&self.resource.attributes, 0).into_iter();
        let all = top_level.chain(nested);
        all.filter(is_made_up).map(|(name, _)| name).collect()
    }
}

/// The members of objects by which a server may go: enums, and required strings and numbers.
pub fn nested_keywords(resource: &Resource) -> Vec<(String, &Attribute)> {
    let mut all = arguments(&resource.attributes, DEEPEST);
    all.retain(|(path, attribute)| {
        let is_single = collection_of(&resource.attributes, path).is_none();
        path.contains('.') && is_single && may_select(attribute)
    });
    all
}

/// Whether it is a number or a single word, and not empty.
fn is_keyword(value: &Json) -> bool {
    let is_word = value
        .as_str()
        .is_some_and(|text| !text.contains(char::is_whitespace));
    !body::is_empty(value) && (is_word || value.is_number())
}

/// The value of each argument in the smallest configuration, or else the first that the test would set.
fn first_values(sampler: &Sampler, names: &BTreeSet<String>) -> Json {
    if names.is_empty() {
        return Json::Null;
    }
    let mut values = sampler.configuration().unwrap_or_default();
    for name in names {
        if body::get(&values, name).is_null()
            && let Some(probe) = sampler.probe(name).filter(|probe| probe.in_create)
        {
            body::set(&mut values, name, probe.values[0].clone());
        }
    }
    values
}

/// The default that the provider sends, or that the document says the server fills in. A constant has none: a server may
/// keep one object for each `type`.
pub fn known_default(attribute: &Attribute) -> Option<Json> {
    let default = match &attribute.reset {
        Some(Reset::To(documented)) => documented.as_ref(),
        _ => attribute.default.as_ref()?,
    };
    match default {
        _ if attribute.presence == Presence::Constant => None,
        Literal::String(text) => Some(text.as_str().into()),
        Literal::Number(digits) => digits.parse().ok(),
        _ => None,
    }
}
