//! Converts configurations, plans and states between two views of a collection with provider defaults. In the
//! *presented* view, which Terraform sees, `labels` has the resource's own entries and `labels_all` has all. In the
//! *declared* view, which the wrapped resource sees, `labels` has all.

use super::entries::Entries;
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
    own: &'static str,
    all: String,
    entries: Entries,
    defaults: Value,
}

impl Split {
    pub(crate) fn new(
        attributes: &'static [Attribute],
        address: &'static str,
        client: Option<&Client>,
    ) -> Self {
        let kind = declared(attributes, address).map(|one| one.kind);
        let entries = Entries::of(kind.unwrap_or(crate::declaration::STRING));
        let defaults = client.and_then(|client| client.default_values.get(address));
        Self {
            attributes,
            own: address,
            all: all_name(address),
            entries,
            defaults: defaults.map_or(Value::Null, |all| entries.converted(all)),
        }
    }

    /// The addresses of the objects that contain the attribute, the outermost first.
    fn parents(&self) -> impl DoubleEndedIterator<Item = &'static str> + use<> {
        let own = self.own;
        own.match_indices('.').map(|(dot, _)| &own[..dot])
    }

    fn is_computed(&self, address: &str) -> bool {
        declared(self.attributes, address).is_some_and(is_computed)
    }

    /// The value of `labels_all`, or of `labels` in a state from before the provider had defaults.
    fn all_of<'a>(&self, object: &'a Value) -> &'a Value {
        Some(member(object, &self.all))
            .filter(|all| !all.is_null())
            .unwrap_or(planned_at(object, self.own))
    }

    /// Removes `labels_all` from `object`, and sets `labels` to `all`.
    fn declared(&self, mut object: Value, all: Value) -> Value {
        if let Some(members) = object.as_object_mut() {
            members.remove(&self.all);
        }
        if self.entries.is_empty(&all) || all == *planned_at(&object, self.own) {
            put(&mut object, self.own, all);
            return object;
        }
        for parent in self.parents() {
            if at(&object, parent).is_unknown() {
                let open = self.members(parent).map(|one| match is_computed(one) {
                    true => (one.name, Value::unknown()),
                    false => (one.name, Value::Null),
                });
                put(&mut object, parent, Value::object(open));
            }
        }
        put_into(self.attributes, &mut object, self.own, all);
        object
    }

    fn members(&self, parent: &str) -> impl Iterator<Item = &'static Attribute> + use<> {
        let all = declared(self.attributes, parent).map_or(&[][..], |one| one.kind.members());
        all.iter().filter(|one| one.is_shown())
    }

    /// `object` with `labels` set to `own` and `labels_all` to `all`.
    fn with(&self, mut object: Value, own: Value, all: Value) -> Value {
        put(&mut object, self.own, own);
        put(&mut object, &self.all, all);
        object
    }

    /// The declared view of a configuration. `prior` is the presented state.
    pub(crate) fn declared_config(&self, config: &Value, prior: &Value) -> Value {
        let own = planned_at(config, self.own);
        let all = (self.entries).configured(&self.defaults, own, self.all_of(prior));
        self.declared(config.clone(), all)
    }

    pub(crate) fn declared_state(&self, state: &Value) -> Value {
        self.declared(state.clone(), self.all_of(state).clone())
    }

    pub(crate) fn declared_plan(&self, plan: &Value) -> Value {
        self.declared(plan.clone(), member(plan, &self.all).clone())
    }

    /// Whether the server chooses the resource's own entries, because they are computed and not configured.
    fn is_server_chosen(&self, config: &Value) -> bool {
        let mut addresses = self.parents().chain([self.own]);
        let unset = addresses.find(|one| planned_at(config, one).is_null());
        unset.is_some_and(|one| self.is_computed(one))
    }

    /// The declared view of the plan that the framework has `proposed`.
    pub(crate) fn declared_proposal(
        &self,
        proposed: &Value,
        [config, prior]: [&Value; 2],
    ) -> Value {
        let (own, before) = (planned_at(proposed, self.own), self.all_of(prior));
        let configured = planned_at(config, self.own);
        let all = match self.entries.configured(&self.defaults, configured, before) {
            all if all.is_unknown() => all,
            _ if !self.is_server_chosen(config) => self.entries.merged(&self.defaults, own, before),
            Value::Null if self.is_computed(self.own) && own == at(prior, self.own) => {
                before.clone()
            }
            Value::Null => own.clone(),
            defaults => defaults,
        };
        let mut plan = proposed.clone();
        // The framework has kept the prior value of a computed object, with the arguments that were configured then.
        let is_added = |parent: &&str| {
            planned_at(config, parent).is_null() && !self.entries.is_empty(&self.defaults)
        };
        for parent in self.parents().filter(is_added) {
            for one in self.members(parent).filter(|one| !is_computed(one)) {
                put(&mut plan, &format!("{parent}.{}", one.name), Value::Null);
            }
        }
        self.declared(plan, all)
    }

    /// The presented view of `plan`, which the wrapped resource has made from the framework's `proposed` plan.
    pub(crate) fn presented_plan(
        &self,
        plan: Value,
        proposed: &Value,
        [config, prior]: [&Value; 2],
    ) -> Value {
        let all = planned_at(&plan, self.own).clone();
        let own = match self.is_server_chosen(config)
            && (prior.is_null() || all != *self.all_of(prior))
        {
            true => (self.entries).own(&all, &self.defaults, (&Value::Null, &Value::Null)),
            false => planned_at(proposed, self.own).clone(),
        };
        let mut plan = self.with(plan, own, all);
        let mut parents = self.parents();
        if let Some(added) = parents.find(|one| at(proposed, one).as_object().is_none())
            && !self.entries.is_empty(&self.defaults)
        {
            put(&mut plan, added, at(proposed, added).clone());
        }
        plan
    }

    /// The presented view of an object. `known` is its previous presented view.
    pub(crate) fn presented(&self, declared: Value, known: &Value) -> Value {
        let all = planned_at(&declared, self.own).clone();
        let before = (planned_at(known, self.own), self.all_of(known));
        let own = self.entries.own(&all, &self.defaults, before);
        let has_only_defaults = self.entries.is_empty(&own) && !self.entries.is_empty(&all);
        let mut object = self.with(declared, own, all);
        // An object that only the defaults need stays null, whatever the server has computed in it since.
        let was_added = !self.entries.is_empty(before.1);
        for parent in self.parents().rev().filter(|_| has_only_defaults) {
            let is_blank = |one: &Attribute| {
                was_added && is_computed(one) || is_zero(member(at(&object, parent), one.name))
            };
            if planned_at(known, parent).is_null()
                && (was_added || !self.is_computed(parent))
                && self.members(parent).all(is_blank)
            {
                put(&mut object, parent, Value::Null);
            }
        }
        object
    }

    /// The presented view of the result of a write, which must match `plan`.
    pub(crate) fn as_planned(&self, declared: Value, plan: &Value) -> Value {
        let (own, all) = (planned_at(plan, self.own), at(&declared, self.own).clone());
        let mut object = match own.is_wholly_known() {
            true => self.with(declared, own.clone(), all),
            false => self.presented(declared, plan),
        };
        if let Some(added) = self.parents().find(|one| planned_at(plan, one).is_null()) {
            put(&mut object, added, Value::Null);
        }
        object
    }
}

fn is_computed(attribute: &Attribute) -> bool {
    attribute.may_be_computed() || attribute.provider_default().is_some()
}
