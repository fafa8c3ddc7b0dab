//! Marks a computed attribute unknown in the plan when an attribute in its `depends_on` changes: `url` becomes unknown
//! when `name` does. A dependency is a path from the resource's root, or relative to the object that contains the
//! attribute.

use super::{pairing, tree};
use crate::path::ExpressionStep;
use crate::schema::Attribute;
use crate::schema::check::planning::sibling_steps;
use crate::schema::members::{Member, Members, Nesting};
use crate::{PathExpression, Value};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// The root-based dependency paths whose values change in the plan.
pub(super) type Changed = BTreeSet<PathExpression>;

pub(super) fn has_dependencies(members: Members<'_>) -> bool {
    members.iter().any(|(_, member)| {
        member
            .attribute()
            .is_some_and(|attribute| !attribute.dependencies().is_empty())
            || member
                .nested()
                .is_some_and(|(_, inside)| has_dependencies(inside))
    })
}

/// Adds to `changed` the root-based dependencies that differ between the whole resources `prior` and `planned`. Returns
/// whether any was new.
pub(super) fn collect_changed(
    members: Members<'_>,
    prior: &Value,
    planned: &Value,
    changed: &mut Changed,
) -> bool {
    let mut more = false;
    for (_, member) in members.iter() {
        let dependencies = member.attribute().map_or(&[][..], Attribute::dependencies);
        for dependency in dependencies.iter().filter(|d| !d.is_relative()) {
            if dependency.find(prior) != dependency.find(planned) {
                more |= changed.insert(dependency.clone());
            }
        }
        if let Some((_, inside)) = member.nested() {
            more |= collect_changed(inside, prior, planned, changed);
        }
    }
    more
}

/// In one planned object, marks the unconfigured attributes whose dependencies change, transitively. `prior` is not
/// null.
pub(super) fn mark_unknown(
    members: Members<'_>,
    config: &Value,
    prior: &Value,
    planned: &mut Value,
    changed: &Changed,
) {
    let mut pending: Vec<_> = members
        .iter()
        .filter_map(|(name, member)| {
            let attribute = member.attribute()?;
            let dependent = !attribute.dependencies().is_empty()
                && tree::member(config, name).is_null()
                && tree::member(planned, name) == tree::member(prior, name);
            dependent.then_some((name, attribute))
        })
        .collect();
    loop {
        let (marked, rest): (Vec<_>, Vec<_>) = pending.into_iter().partition(|(_, attribute)| {
            let mut dependencies = attribute.dependencies().iter();
            dependencies.any(|dependency| match sibling_steps(dependency) {
                Some(steps) => differs(steps, prior, planned),
                None => changed.contains(dependency),
            })
        });
        if marked.is_empty() {
            return;
        }
        if let Some(planned) = planned.as_object_mut() {
            for (name, attribute) in marked {
                planned.insert(name.to_owned(), tree::unknown_for(attribute));
            }
        }
        pending = rest;
    }
}

fn differs(steps: &[ExpressionStep], prior: &Value, planned: &Value) -> bool {
    let expression = steps
        .iter()
        .cloned()
        .fold(PathExpression::root(), PathExpression::with);
    expression.find(prior) != expression.find(planned)
}

/// Marks what depends on the changes made by `modify_plan`, repeating until nothing more changes.
pub(super) fn mark_after_modify(
    members: Members<'_>,
    config: &Value,
    prior: &Value,
    plan: Value,
) -> Value {
    if prior.is_null() || !has_dependencies(members) {
        return plan;
    }
    let mut changed = Changed::new();
    let mut plan = plan;
    loop {
        collect_changed(members, prior, &plan, &mut changed);
        let next = mark_object(members, config, prior, plan.clone(), &changed);
        if next == plan {
            return plan;
        }
        plan = next;
    }
}

/// Marks one object and the objects nested in it.
fn mark_object(
    members: Members<'_>,
    config: &Value,
    prior: &Value,
    plan: Value,
    changed: &Changed,
) -> Value {
    let Value::Object(mut inner) = plan else {
        return plan;
    };
    if !tree::is_given(prior) {
        return Value::Object(inner);
    }
    for (name, member) in members.iter() {
        if let (Some(value), Some((nesting, inside))) = (inner.get_mut(name), member.nested()) {
            let values = [tree::member(config, name), tree::member(prior, name)];
            let plan = std::mem::take(value);
            *value = mark_nested(member, nesting, inside, values, plan, changed);
        }
    }
    let mut plan = Value::Object(inner);
    mark_unknown(members, config, prior, &mut plan, changed);
    plan
}

/// Marks the objects of a nested attribute or block, each compared with its matching prior element.
fn mark_nested(
    member: Member<'_>,
    nesting: Nesting,
    inside: Members<'_>,
    [config, prior]: [&Value; 2],
    plan: Value,
    changed: &Changed,
) -> Value {
    match (nesting, plan) {
        (Nesting::Single | Nesting::Group, plan) => {
            mark_object(inside, config, prior, plan, changed)
        }
        (Nesting::Map, Value::Map(entries)) => {
            let of = |value, key: &str| {
                let entry = tree::entries(value).and_then(|entries| entries.get(key));
                entry.unwrap_or(&tree::NULL)
            };
            let marked_entries: BTreeMap<_, _> = entries
                .into_iter()
                .map(|(key, plan)| {
                    let plan =
                        mark_object(inside, of(config, &key), of(prior, &key), plan, changed);
                    (key, plan)
                })
                .into_map();
            Value::Map(marked_entries)
        }
        (Nesting::List, Value::List(elements)) => {
            let (config, prior) = (tree::elements(config), tree::elements(prior));
            if config.len() != elements.len() {
                return Value::List(elements);
            }
            let pairs = pairing::of_list(inside, member.keys(), config, prior);
            let marked_entries = elements.into_iter().zip(config).zip(pairs);
            Value::list(marked_entries.map(|((plan, config), pair)| {
                let prior = pair.map_or(&tree::NULL, |place| &prior[place]);
                mark_object(inside, config, prior, plan, changed)
            }))
        }
        (Nesting::Set, Value::Set(mut elements)) if has_dependencies(inside) => {
            let (config, prior) = (tree::elements(config), tree::elements(prior));
            let places = pairing::of_planned(inside, member.keys(), config, &elements);
            let pairs = pairing::of_set(inside, member.keys(), config, prior);
            for ((config, place), pair) in config.iter().zip(places).zip(pairs) {
                if let (Some(place), Some(pair)) = (place, pair) {
                    let plan = std::mem::take(&mut elements[place]);
                    elements[place] = mark_object(inside, config, &prior[pair], plan, changed);
                }
            }
            Value::set(elements)
        }
        (_, plan) => plan,
    }
}
