//! Marks computed values unknown when `modify_plan` turns a plan without changes into an update.
//!
//! Merges three plans: `modified` is the result of `modify_plan`, `unmarked` is its input, with all prior computed
//! values, and `marked` is the same input with the computed values unknown that an update may change.

use super::{pairing, tree};
use crate::Value;
use crate::schema::members::{Member, Members, Nesting};
use std::collections::BTreeMap;

/// Takes the marked value wherever `modify_plan` left the unmarked one unchanged. `plans` are modified, unmarked and
/// marked.
pub(super) fn marked(members: Members<'_>, config: &Value, plans: [&Value; 3]) -> Value {
    let [modified, unmarked, marked] = plans;
    if modified == unmarked {
        return marked.clone();
    }
    let Value::Object(object) = modified else {
        return modified.clone();
    };
    let mut merged = object.clone();
    for (name, member) in members.iter() {
        if let Some(value) = merged.get_mut(name) {
            let [_, unmarked, marked] = plans.map(|plan| tree::member(plan, name));
            let plans = [&*value, unmarked, marked];
            *value = self::member(member, tree::member(config, name), plans);
        }
    }
    Value::Object(merged)
}

fn member(member: Member<'_>, config: &Value, plans: [&Value; 3]) -> Value {
    let [modified, unmarked, marked_plan] = plans;
    if modified == unmarked {
        return marked_plan.clone();
    }
    let Some((nesting, inside)) = member.nested() else {
        return modified.clone();
    };
    match (nesting, plans) {
        (Nesting::Single | Nesting::Group, _) => marked(inside, config, plans),
        (
            Nesting::Map,
            [
                Value::Map(modified),
                Value::Map(unmarked),
                Value::Map(marked),
            ],
        ) => Value::Map(entries(inside, config, [modified, unmarked, marked])),
        (Nesting::List, [Value::List(a), Value::List(u), Value::List(m)])
            if a.len() == u.len() && a.len() == m.len() =>
        {
            let config = tree::elements(config);
            let elements = a.iter().zip(u).zip(m).enumerate();
            let merged = elements.map(|(position, ((a, u), m))| {
                let config = config.get(position).unwrap_or(&tree::NULL);
                marked(inside, config, [a, u, m])
            });
            Value::List(merged.collect())
        }
        (Nesting::Set, [Value::Set(a), Value::Set(u), Value::Set(m)]) => {
            set(member, inside, tree::elements(config), [a, u, m])
        }
        _ => modified.clone(),
    }
}

fn entries(
    inside: Members<'_>,
    config: &Value,
    [modified, unmarked, marked_plan]: [&BTreeMap<String, Value>; 3],
) -> BTreeMap<String, Value> {
    let mut merged = modified.clone();
    for (key, value) in &mut merged {
        if let (Some(u), Some(m)) = (unmarked.get(key), marked_plan.get(key)) {
            let config = tree::entries(config).and_then(|entries| entries.get(key));
            *value = marked(inside, config.unwrap_or(&tree::NULL), [&*value, u, m]);
        }
    }
    merged
}

/// Set elements have no position, so each plan's elements are matched through the configured ones.
fn set(
    member: Member<'_>,
    inside: Members<'_>,
    config: &[Value],
    plans: [&Vec<Value>; 3],
) -> Value {
    let [of_modified, of_unmarked, of_marked] =
        plans.map(|plan| pairing::of_planned(inside, member.keys(), config, plan));
    let [modified, unmarked, marked_plan] = plans;
    let mut merged = modified.clone();
    for (place, config) in config.iter().enumerate() {
        if let (Some(a), Some(u), Some(m)) =
            (of_modified[place], of_unmarked[place], of_marked[place])
        {
            merged[a] = marked(
                inside,
                config,
                [&modified[a], &unmarked[u], &marked_plan[m]],
            );
        }
    }
    Value::set(merged)
}
