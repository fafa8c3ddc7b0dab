//! Plans the outputs that change only with some arguments (`Binding::changes_with`). The framework has kept their prior
//! values, and they become unknown here.
//!
//! ```text
//! output        changes with    the update changes    unknown
//! slug          name            note                  nothing
//! slug          name            name                  slug
//! rules.id      rules           the port of a rule    the id of every rule
//! rules.slug    rules.name      the name of a rule    the slug of that rule
//! ```
//!
//! An output's *parent* is the object that has it: the resource, a nested object, or each element of a collection.
//!
//! Everywhere but in the plan, such an output is volatile. `resource/state/outdated_outputs.rs` fails an update that has
//! changed it against the plan.

use crate::declaration::{Attribute, Kind, Resource};
use crate::value::{collection, elements, member, put};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Makes each such output unknown in `plan` if one of its arguments changes, or is not known yet.
pub(crate) fn expect_dependent_outputs(
    resource: &Resource,
    config: &Value,
    prior: &Value,
    plan: &mut Value,
) {
    let root = Kind::Object(resource.attributes);
    for (address, arguments) in resource.binding.changes_with {
        let steps: Vec<&str> = address.split('.').collect();
        let Some((name, parent_steps)) = steps.split_last() else {
            continue;
        };
        let arguments: Vec<Vec<&str>> = arguments
            .iter()
            .map(|argument| planned_address(resource, argument).split('.').collect())
            .collect();
        let (inside, outside): (Vec<&[&str]>, Vec<&[&str]>) = arguments
            .iter()
            .map(Vec::as_slice)
            .partition(|argument| is_below(argument, parent_steps));
        let output = Output {
            name,
            siblings: inside
                .iter()
                .map(|argument| &argument[parent_steps.len()..])
                .collect(),
        };
        let changes_everywhere = outside.iter().any(|argument| {
            configurable_part(&root, plan, argument) != configurable_part(&root, prior, argument)
        });
        let lasting = if changes_everywhere {
            BTreeSet::new()
        } else {
            output.in_all_parents(&root, parent_steps, prior)
        };
        let mut expect = |kind: &Kind, parent: &mut Value, configured: &Value| {
            let is_left_to_server = member(configured, name).is_null();
            if is_left_to_server && !lasting.contains(&output.with_siblings(kind, parent)) {
                put(parent, name, Value::unknown());
            }
        };
        visit_parents(&root, parent_steps, plan, config, &mut expect);
    }
}

/// No plan has a write-only value, so its version attribute stands for it.
fn planned_address(resource: &Resource, argument: &'static str) -> &'static str {
    let mut versions = resource.binding.versions.iter();
    let tracked = versions.find(|(secret, _)| *secret == argument);
    tracked.map_or(argument, |(_, version)| *version)
}

fn is_below(steps: &[&str], outer: &[&str]) -> bool {
    steps.len() > outer.len() && steps.starts_with(outer)
}

struct Output<'a> {
    name: &'a str,
    /// Its arguments within the parent, each as the steps from there.
    siblings: Vec<&'a [&'a str]>,
}

impl Output<'_> {
    /// The values of its siblings in `parent`, and then its own. A planned output stays if any prior parent has the same
    /// values. No elements are paired for that, since a pairing may differ between the first plan and the final one.
    fn with_siblings(&self, kind: &Kind, parent: &Value) -> Vec<Value> {
        let siblings = self.siblings.iter();
        let values = siblings.map(|steps| configurable_part(kind, parent, steps));
        values.chain([member(parent, self.name).clone()]).collect()
    }

    fn in_all_parents(&self, root: &Kind, steps: &[&str], object: &Value) -> BTreeSet<Vec<Value>> {
        let mut found = BTreeSet::new();
        let mut note = |kind: &Kind, parent: &mut Value, _: &Value| {
            found.insert(self.with_siblings(kind, parent));
        };
        visit_parents(root, steps, &mut object.clone(), &Value::Null, &mut note);
        found
    }
}

/// `value` with only the argument that `steps` lead to, and without the computed members in that.
fn configurable_part(kind: &Kind, value: &Value, steps: &[&str]) -> Value {
    match (kind, value) {
        (Kind::Object(members), Value::Object(_)) => {
            let is_wanted = |attribute: &&Attribute| match steps.first() {
                Some(name) => attribute.name == *name,
                None => attribute.is_argument(),
            };
            let rest = steps.get(1..).unwrap_or_default();
            Value::object(members.iter().filter(is_wanted).map(|attribute| {
                let part = configurable_part(&attribute.kind, member(value, attribute.name), rest);
                (attribute.name, part)
            }))
        }
        (Kind::List(inner) | Kind::Set(inner), Value::List(all) | Value::Set(all)) => {
            let parts = all
                .iter()
                .map(|element| configurable_part(inner, element, steps));
            collection(kind, parts.collect())
        }
        (Kind::Map(inner), Value::Map(entries)) => Value::map(
            entries
                .iter()
                .map(|(key, entry)| (key.clone(), configurable_part(inner, entry, steps))),
        ),
        _ => value.clone(),
    }
}

/// Calls `visitor` with each object that `steps` lead to in `value`, and with its configuration. A set with computed
/// members is computed as a whole, and so has none.
fn visit_parents(
    kind: &Kind,
    steps: &[&str],
    value: &mut Value,
    config: &Value,
    visitor: &mut dyn FnMut(&Kind, &mut Value, &Value),
) {
    if let Kind::Object(members) = kind {
        let Some((name, rest)) = steps.split_first() else {
            if value.as_object().is_some() {
                visitor(kind, value, config);
            }
            return;
        };
        let attribute = members.iter().find(|attribute| attribute.name == *name);
        let inner = value.as_object_mut().and_then(|all| all.get_mut(*name));
        if let Some((attribute, inner)) = attribute.zip(inner) {
            visit_parents(&attribute.kind, rest, inner, member(config, name), visitor);
        }
        return;
    }
    match (kind, &mut *value) {
        (Kind::List(inner), Value::List(all)) => {
            for (position, element) in all.iter_mut().enumerate() {
                let configured = elements(config).get(position).unwrap_or(&Value::Null);
                visit_parents(inner, steps, element, configured, visitor);
            }
        }
        (Kind::Set(inner), Value::Set(all)) => {
            for element in all.iter_mut() {
                visit_parents(inner, steps, element, &Value::Null, visitor);
            }
            // A changed set must be sorted again.
            *value = collection(kind, std::mem::take(all));
        }
        (Kind::Map(inner), Value::Map(entries)) => {
            for (key, entry) in entries {
                visit_parents(inner, steps, entry, member(config, key), visitor);
            }
        }
        _ => {}
    }
}
