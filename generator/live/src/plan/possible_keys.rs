//! Finds the made-up values by which a create may reach somebody else's object, although it has a unique name.
//!
//! ```text
//! POST /channels {"name": "tf-acc-xqzaaa", "type": "email"}   overwrites a channel if the server keeps one of each type
//! ```
//!
//! They are compared with the listed objects before each create. Without a list, only the user can choose them,
//! unless an update has stored them first.

use super::{Adjustments, Class, Sampler, TestPlan, arguments, choices};
use gen_model::model::{Attribute, Literal, Presence, Reset};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// As long as the marker of an object.
pub const SAMPLE_MARKER: &str = "qzxwvkaaa";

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
        self.rules.get(path).is_some_and(|rule| rule.shared)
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
        let [first, second] = [SAMPLE_MARKER, "kvwxzqaab"]
            .map(|marker| self.with_marker(marker, |sampler| first_values(sampler, &names)));
        names.retain(|name| match &first[name] {
            Json::Number(_) if self.may_upsert => true,
            Json::String(text) if text.contains(char::is_whitespace) => false,
            Json::Null => false,
            value => *value == second[name],
        });
        names
    }

    /// Those of [`Self::keys_that_need_list`] for which the run will ask, as far as the document shows.
    pub fn unverifiable_keys(&self) -> BTreeSet<String> {
        let resource = &self.resource;
        let mut reads = resource.operations.read.iter();
        let has_list = resource.operations.list.is_some()
            || resource.find.is_some()
            || reads.any(|read| !read.among.is_empty());
        let id = resource.key().and_then(|key| self.attribute(key));
        let has_assigned_id = id.is_some_and(|id| id.presence == Presence::Computed);
        let is_below_own = self.references.values().any(|one| one.is_parent);
        if has_list || !has_assigned_id || is_below_own {
            return BTreeSet::new();
        }
        let is_required = |one: &Attribute| one.presence == Presence::Required;
        let mut names = self.keys_that_need_list().clone();
        names.retain(|name| self.attribute(name).is_some_and(is_required) || self.replaces(name));
        names
    }

    /// The numbers and keywords whose values the test chooses among several.
    fn made_up(&self) -> BTreeSet<String> {
        let is_made_up = |(name, attribute): &(String, &Attribute)| {
            let is_given = match attribute.presence {
                Presence::Required => !self.overrides["create"][name].is_null(),
                _ => self.is_overridden(name),
            };
            matches!(
                Class::of(name, attribute),
                Class::Choice | Class::Word | Class::Number
            ) && choices(attribute).is_none_or(|all| all.len() > 1)
                && !is_given
                && !self.is_shared(name)
                && !self.is_key(name)
                && !self.is_reference(name)
                && !self.provided.contains(name)
        };
        let all = arguments(&self.resource.attributes, 0).into_iter();
        all.filter(is_made_up).map(|(name, _)| name).collect()
    }
}

/// The value of each argument in the smallest configuration, or else the first that the test would set.
fn first_values(sampler: &Sampler, names: &BTreeSet<String>) -> Json {
    if names.is_empty() {
        return Json::Null;
    }
    let mut values = sampler.configuration().unwrap_or_default();
    for name in names {
        if values[name].is_null()
            && let Some(probe) = sampler.probe(name).filter(|probe| probe.in_create)
        {
            values[name] = probe.values[0].clone();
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
