//! Plans the lists whose objects have requests of their own. It checks that each element has a unique key, and shows an
//! element as new if the apply will remove it and add it again.
//!
//! ```text
//! ~ pools = [{ name = "web", zone = "x" -> "y", id = 12 -> (known after apply) }]
//!
//! Warning: The plan replaces an element
//! ```
//!
//! Here `zone` is *fixed*: no request can change it (see `list`). After an import, a list that differs from the
//! configuration only in its order gets no update.

use super::list::{self, List};
use crate::convergence::plan::changes_only_computed;
use crate::convergence::removal;
use crate::declaration::{Attribute, Kind, Resource};
use crate::failure::Warning;
use crate::private_state::Record;
use crate::value::{collection, elements, member, put};
use std::collections::BTreeMap;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Diagnostics, Step, Value};

/// Adjusts `response.plan` for each list. `record` is the private state.
pub(crate) fn plan_members(
    declaration: &'static Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    keep_imported_order(declaration, record, request, response);
    for list in list::object_lists(declaration) {
        let name = list.attribute.name;
        let [config, prior] = [request.config, request.prior].map(|object| member(object, name));
        list.check_keys(elements(config), &mut response.diagnostics);
        let plan = member(&response.plan, name);
        let is_changed = plan != prior && !elements(config).is_empty();
        let is_updated_in_place = !prior.is_null() && response.requires_replace.is_empty();
        if !is_changed || !is_updated_in_place {
            continue;
        }
        // The plan has a removed computed argument as unknown, but the apply will send null for it.
        let mut decided = response.plan.clone();
        removal::mark(
            declaration.attributes,
            &record.memory,
            request.prior,
            &mut decided,
        );
        let update = ListUpdate {
            config: elements(config),
            prior: elements(prior),
            plan: elements(plan),
            decided: elements(member(&decided, name)),
            is_imported: record.memory.is_imported(),
        };
        let planned = list.with_replacements(&update, &mut response.diagnostics);
        put(&mut response.plan, name, planned);
    }
}

/// The planned update of one list.
struct ListUpdate<'a> {
    config: &'a [Value],
    prior: &'a [Value],
    plan: &'a [Value],
    /// The plan as the apply will send it, with null for each removed argument.
    decided: &'a [Value],
    /// Whether `prior` comes from an import.
    is_imported: bool,
}

/// An import has the server's order. If the configuration differs in nothing else, there is no update to plan.
fn keep_imported_order(
    declaration: &'static Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    if !record.memory.is_imported() || !request.config.is_wholly_known() {
        return;
    }
    let (mut in_prior_order, mut is_reordered) = (response.plan.clone(), false);
    for list in list::object_lists(declaration) {
        let name = list.attribute.name;
        let [plan, prior] = [&response.plan, request.prior].map(|object| member(object, name));
        if plan != prior && list.is_reordering(elements(plan), elements(prior)) {
            put(&mut in_prior_order, name, prior.clone());
            is_reordered = true;
        }
    }
    let attributes = declaration.attributes;
    if is_reordered
        && changes_only_computed(attributes, &record.memory, request.prior, &in_prior_order)
    {
        response.plan.clone_from(request.prior);
    }
}

impl List {
    /// The path of an element for diagnostics. That of a set ends at the set, whose elements have no index.
    fn path(&self, index: usize) -> AttributePath {
        let list = AttributePath::root().attribute(self.attribute.name);
        match self.attribute.kind {
            Kind::List(_) => list.with(Step::Index(i64::try_from(index).unwrap_or(i64::MAX))),
            _ => list,
        }
    }

    /// Reports each element that lacks a key of its own. A key may be a secret, so none is shown.
    fn check_keys(&self, config: &[Value], diagnostics: &mut Diagnostics) {
        let (key_name, mut first_index_by_key) = (self.key.name, BTreeMap::new());
        for (index, element) in config.iter().enumerate() {
            let (key, path) = (self.key_of(element), self.path(index));
            if element.is_unknown() || !key.is_wholly_known() {
                continue;
            }
            let first = *first_index_by_key.entry(key.clone()).or_insert(index);
            if key.is_null() {
                let detail = format!("`{path}` needs a `{key_name}`, which identifies it.");
                diagnostics.attribute_error(path, "Element without a key", detail);
            } else if first != index {
                let detail = format!(
                    "`{path}` has the same `{key_name}` as `{}`. That value identifies an element, so give each its own.",
                    self.path(first)
                );
                diagnostics.attribute_error(path, "Duplicate key", detail);
            }
        }
    }

    /// The planned list, in which the elements that are removed and added again have lost their computed values.
    fn with_replacements(&self, update: &ListUpdate<'_>, diagnostics: &mut Diagnostics) -> Value {
        let ListUpdate {
            config,
            prior,
            plan,
            decided,
            is_imported,
        } = *update;
        let (mut planned, configs) = (plan.to_vec(), self.configs_of(plan, config));
        for (index, in_prior) in self.match_by_key(plan, prior).into_iter().enumerate() {
            let Some(before) = in_prior.map(|at| &prior[at]) else {
                continue;
            };
            let (element, config) = (&mut planned[index], configs[index]);
            // A fixed member that is still unknown may turn out to change, so the plan must allow for a replacement.
            let changed_member = self.fixed_change(&decided[index], before, is_imported);
            let (address, condition) = match (changed_member, self.unknown_fixed_member(config)) {
                (Some(address), _) => (address, ""),
                (None, Some(name)) => (name.to_owned(), " if that value changes"),
                (None, None) => continue,
            };
            forget_computed(self.members(), config, element);
            let path = self.path(index);
            let detail = format!(
                "No request can change `{address}` of `{path}`, so the apply removes the element and adds it \
                 again{condition}. The API may delete what it holds."
            );
            Warning::PlannedLoss.report_at(
                path,
                "The plan replaces an element",
                detail,
                diagnostics,
            );
        }
        collection(&self.attribute.kind, planned)
    }

    /// The configuration of each planned element; null if it has none.
    pub(crate) fn configs_of<'a>(&self, plan: &[Value], config: &'a [Value]) -> Vec<&'a Value> {
        let by_key =
            BTreeMap::from_iter(config.iter().map(|element| (self.key_of(element), element)));
        let config_of = |planned| {
            by_key
                .get(&self.key_of(planned))
                .copied()
                .unwrap_or(&Value::Null)
        };
        plan.iter().map(config_of).collect()
    }
}

/// Sets to unknown each member of `object` that the server chooses for a new element: one that is computed, is not
/// configured, and has no default in the provider.
pub(super) fn forget_computed(members: &[Attribute], config: &Value, object: &mut Value) {
    let Some(values) = object.as_object_mut() else {
        return;
    };
    for attribute in members {
        let Some(value) = values.get_mut(attribute.name) else {
            continue;
        };
        let configured = member(config, attribute.name);
        if !configured.is_null() {
            forget_inside(&attribute.kind, configured, value);
        } else if attribute.may_be_computed() && attribute.provider_default().is_none() {
            *value = Value::unknown();
        }
    }
}

/// Applies `forget_computed` to the objects in a configured value. The elements of a set have no position or key by
/// which to find their configuration, so they stay.
fn forget_inside(kind: &Kind, config: &Value, value: &mut Value) {
    match (kind, value) {
        (Kind::Object(members), object) => forget_computed(members, config, object),
        (Kind::List(element), Value::List(all)) => {
            for (nested, config) in all.iter_mut().zip(elements(config)) {
                forget_inside(element, config, nested);
            }
        }
        (Kind::Map(element), Value::Map(all)) => {
            for (key, nested) in all {
                forget_inside(element, member(config, key), nested);
            }
        }
        _ => {}
    }
}
