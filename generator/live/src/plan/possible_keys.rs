//! Finds the made-up values by which a create may reach somebody else's object, although it has a unique name.
//!
//! ```text
//! POST /channels {"name": "tf-acc-xqzaaa", "type": "email"}   overwrites a channel if the server keeps one of each type
//! ```
//!
//! They are compared with the listed objects before each create. Without a list, only the user can choose them.

use super::{Adjustments, Class, Sampler, TestPlan, arguments, choices};
use gen_model::model::{Attribute, Kind, Presence};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// As long as the marker of an object.
pub const SAMPLE_MARKER: &str = "qzxwvkaaa";

/// Why an argument needs a value, in the dry run.
pub const NEEDS_FREE_VALUE: &str = "no list shows whether an existing object has the test's value, and a create may overwrite that object; give a first value that no other object has";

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

    /// The required arguments for which the test makes up the same keyword in every run: a member of an enumeration, or
    /// a string such as the document's example `github`.
    pub fn fixed_keywords(&self) -> BTreeSet<String> {
        let mut names = self.made_up(may_be_keyword);
        if names.is_empty() {
            return names;
        }
        let [first, second] = [SAMPLE_MARKER, "kvwxzqaab"]
            .map(|marker| self.with_marker(marker, |sampler| sampler.configuration()))
            .map(Result::unwrap_or_default);
        let is_word = |value: &Json| match value {
            Json::String(text) => !text.contains(char::is_whitespace),
            other => other.is_number(),
        };
        names.retain(|name| first[name] == second[name] && is_word(&first[name]));
        names
    }

    /// The arguments whose made-up values no create may send without a list.
    pub fn keys_that_need_list(&self) -> BTreeSet<String> {
        if self.may_upsert {
            let is_number =
                |_: &str, one: &Attribute| matches!(one.kind, Kind::Integer | Kind::Number);
            return &self.fixed_keywords() | &self.made_up(is_number);
        }
        // No earlier object can refer to one of the run's.
        if self.references.values().any(|one| one.is_needed) {
            return BTreeSet::new();
        }
        self.fixed_keywords()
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
        self.keys_that_need_list()
    }

    /// The required arguments of this kind whose values the test chooses among several.
    fn made_up(&self, is_of_kind: impl Fn(&str, &Attribute) -> bool) -> BTreeSet<String> {
        let is_made_up = |(name, attribute): &(String, &Attribute)| {
            attribute.presence == Presence::Required
                && is_of_kind(name, attribute)
                && choices(attribute).is_none_or(|all| all.len() > 1)
                && self.overrides["create"][name].is_null()
                && !self.is_key(name)
                && !self.is_reference(name)
                && !self.provided.contains(name)
        };
        let all = arguments(&self.resource.attributes, 0).into_iter();
        all.filter(is_made_up).map(|(name, _)| name).collect()
    }
}

fn may_be_keyword(name: &str, attribute: &Attribute) -> bool {
    matches!(Class::of(name, attribute), Class::Choice | Class::Word)
}
