//! Converts configurations and states between two views of a collection with provider defaults. In the
//! *presented* view, which Terraform sees, `labels` has the resource's own entries and `labels_all` has all. In the
//! *declared* view, which the wrapped resource sees, `labels` has all.
//!
//! With the default `env = "prod"`, and no `metadata` in the configuration:
//!
//! ```text
//! presented: metadata = null                          labels_all = {env = "prod"}
//! declared:  metadata = {labels = {env = "prod"}}
//! ```
//!
//! Such a *parent* exists only for the defaults, so it becomes null again on the way back.

use super::entries::{Entries, Previous};
use super::ignored::IgnoredKeys;
use crate::client::Client;
use crate::declaration::Attribute;
use crate::value::{at, declared, is_zero, member, planned_at, put, put_into};
use tfsdk::Value;
use tfsdk_conventions::default_values::all_name;

/// The converter for one attribute that takes defaults. If the attribute is inside an unconfigured object, the declared
/// view has that object with only the defaults.
#[derive(Debug)]
pub(crate) struct Split {
    attributes: &'static [Attribute],
    /// The dotted address of the resource's own entries.
    pub(super) address: &'static str,
    /// The name of the top-level attribute with all entries, such as `labels_all`.
    all_name: String,
    pub(super) entries: Entries,
    /// The provider's entries, in the type of the attribute.
    pub(super) defaults: Value,
    pub(super) ignored: IgnoredKeys,
}

impl Split {
    pub(crate) fn new(
        attributes: &'static [Attribute],
        address: &'static str,
        client: Option<&Client>,
    ) -> Self {
        let kind = declared(attributes, address).map(|attribute| attribute.kind);
        let entries = Entries::of(kind.unwrap_or(crate::declaration::STRING));
        let defaults = client.and_then(|client| client.default_values.get(address));
        let ignored = client.and_then(|client| client.ignored_entries.get(address));
        Self {
            ignored: ignored.map(IgnoredKeys::of).unwrap_or_default(),
            attributes,
            address,
            all_name: all_name(address),
            entries,
            defaults: defaults.map_or(Value::Null, |all| entries.converted(all)),
        }
    }

    /// The addresses of the objects that contain the attribute, the outermost first.
    pub(super) fn parents(&self) -> impl DoubleEndedIterator<Item = &'static str> + use<> {
        let address = self.address;
        address.match_indices('.').map(|(dot, _)| &address[..dot])
    }

    pub(super) fn is_computed(&self, address: &str) -> bool {
        declared(self.attributes, address).is_some_and(is_computed)
    }

    /// The value of `labels_all`, or of `labels` in a state from before the provider had defaults.
    pub(super) fn all_entries<'a>(&self, object: &'a Value) -> &'a Value {
        match member(object, &self.all_name) {
            Value::Null => planned_at(object, self.address),
            all => all,
        }
    }

    /// Removes `labels_all` from `object`, and sets `labels` to `all`.
    pub(super) fn declared_with(&self, mut object: Value, all: Value) -> Value {
        if let Some(members) = object.as_object_mut() {
            members.remove(&self.all_name);
        }
        // Without defaults to add, no parent is created.
        if self.entries.is_empty(&all) || all == *planned_at(&object, self.address) {
            put(&mut object, self.address, all);
            return object;
        }
        // An unknown parent cannot hold entries, so only its computed members stay unknown.
        for parent in self.parents() {
            if at(&object, parent).is_unknown() {
                let members = self
                    .members(parent)
                    .map(|member| match is_computed(member) {
                        true => (member.name, Value::unknown()),
                        false => (member.name, Value::Null),
                    });
                put(&mut object, parent, Value::object(members));
            }
        }
        put_into(self.attributes, &mut object, self.address, all);
        object
    }

    /// The attributes of the object at the address `parent` that are in the schema.
    pub(super) fn members(&self, parent: &str) -> impl Iterator<Item = &'static Attribute> + use<> {
        let members =
            declared(self.attributes, parent).map_or(&[][..], |object| object.kind.members());
        members.iter().filter(|member| member.is_shown())
    }

    /// `object` with `labels` set to `own` and `labels_all` to `all`.
    pub(super) fn with_entries(&self, mut object: Value, own: Value, all: Value) -> Value {
        put(&mut object, self.address, own);
        put(&mut object, &self.all_name, all);
        object
    }

    /// The declared view of a configuration. `prior` is the presented state.
    pub(crate) fn declared_config(&self, config: &Value, prior: &Value) -> Value {
        let own = planned_at(config, self.address);
        let all = self
            .entries
            .merged_config(&self.defaults, own, self.all_entries(prior));
        self.declared_with(config.clone(), all)
    }

    pub(crate) fn declared_state(&self, state: &Value) -> Value {
        self.declared_with(state.clone(), self.all_entries(state).clone())
    }

    pub(crate) fn declared_plan(&self, plan: &Value) -> Value {
        self.declared_with(plan.clone(), member(plan, &self.all_name).clone())
    }

    /// The presented view of an object. `previous` is its last presented view, or null if it has none.
    pub(crate) fn presented(&self, declared: Value, previous: &Value) -> Value {
        // A state from before the provider ignored a key may have it.
        let before = Previous {
            own: &self.without_ignored(planned_at(previous, self.address), &Value::Null),
            all: &self.without_ignored(self.all_entries(previous), &Value::Null),
        };
        let stored = planned_at(&declared, self.address);
        let all = self.without_ignored(stored, before.all);
        let own = self.entries.own(&all, &self.defaults, before);
        let has_only_defaults = self.entries.is_empty(&own) && !self.entries.is_empty(stored);
        let mut object = self.with_entries(declared, own, all);
        if has_only_defaults {
            for parent in self.parents().rev() {
                if self.exists_only_for_defaults(parent, &object, previous) {
                    put(&mut object, parent, Value::Null);
                }
            }
        }
        object
    }

    /// Whether `parent` was null in `previous`, and has nothing of its own in `object`. If `previous` had entries, the
    /// defaults have created the parent, so whatever the server has computed in it since does not count.
    fn exists_only_for_defaults(&self, parent: &str, object: &Value, previous: &Value) -> bool {
        if !planned_at(previous, parent).is_null() {
            return false;
        }
        let is_empty = |attribute: &Attribute| is_zero(member(at(object, parent), attribute.name));
        let had_entries = !self.entries.is_empty(self.all_entries(previous));
        if had_entries {
            self.members(parent)
                .all(|attribute| is_computed(attribute) || is_empty(attribute))
        } else {
            // No earlier state shows who has created the parent, as in an import. So any other value keeps it, and a
            // computed parent may have a value without being configured.
            !self.is_computed(parent) && self.members(parent).all(is_empty)
        }
    }

    /// The presented view of the result of a write, which must match `plan`.
    pub(crate) fn as_planned(&self, declared: Value, plan: &Value) -> Value {
        let own = planned_at(plan, self.address);
        let all = self.without_ignored(at(&declared, self.address), member(plan, &self.all_name));
        // Entries that the plan has left to the server are separated from the defaults as in a read.
        let mut object = match own.is_wholly_known() {
            true => self.with_entries(declared, own.clone(), all),
            false => self.presented(declared, plan),
        };
        // Terraform rejects a parent that was planned as null, even if it holds only the defaults.
        if let Some(unconfigured) = self
            .parents()
            .find(|parent| planned_at(plan, parent).is_null())
        {
            put(&mut object, unconfigured, Value::Null);
        }
        object
    }
}

/// Whether the attribute can have a value without being configured: from the server, or as a default.
pub(super) fn is_computed(attribute: &Attribute) -> bool {
    attribute.may_be_computed() || attribute.provider_default().is_some()
}
