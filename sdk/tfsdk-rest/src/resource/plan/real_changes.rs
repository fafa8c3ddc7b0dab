//! Decides whether a value that would replace the object really changes. Three kinds of difference do not count:
//!
//! | Prior state | Plan | Why |
//! | --- | --- | --- |
//! | `disk = { size = 1, id = 7 }` | `{ size = 1, id = (unknown) }` | `id` is computed |
//! | `password = null`, after an import | `"secret"` | That is a gap in the state (see `state_gaps`) |
//! | `zones = ["b", "a"]`, just imported | `["a", "b"]` | The list is unordered |
//!
//! `changes_at` follows a path down from the root. At each attribute on it, `attribute_changes` applies this table, and
//! `contents_change` applies it again to all nested attributes.

use super::state_gaps::StateGaps;
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{elements, member, pair};
use tfsdk::{Step, Value};

/// The values at one place of an object.
#[derive(Clone, Copy)]
pub(super) struct Values<'a> {
    pub config: &'a Value,
    pub prior: &'a Value,
    pub plan: &'a Value,
}

impl<'a> Values<'a> {
    fn map(self, step: impl Fn(&'a Value) -> &'a Value) -> Self {
        Self {
            config: step(self.config),
            prior: step(self.prior),
            plan: step(self.plan),
        }
    }

    fn attribute(self, name: &str) -> Self {
        self.map(|value| value.attribute(name).unwrap_or(&Value::Null))
    }

    fn are_objects(self) -> bool {
        matches!(
            (self.prior, self.plan),
            (Value::Object(_), Value::Object(_))
        )
    }

    /// The values of the element at `step`. In a list, the planned element is paired with the most similar prior one,
    /// because elements may have moved. `None` if the configuration, the state or the plan lacks it.
    fn element(self, step: &Step) -> Option<Self> {
        let (config, prior, plan) = (
            elements(self.config),
            elements(self.prior),
            elements(self.plan),
        );
        let element = match step {
            Step::Key(key) => self.map(|map| member(map, key)),
            Step::Index(index) if prior.len() == plan.len() => {
                let index = usize::try_from(*index).ok()?;
                let prior_index = (*pair(plan, prior).get(index)?)?;
                Self {
                    config: config.get(index)?,
                    prior: &prior[prior_index],
                    plan: &plan[index],
                }
            }
            _ => return None,
        };
        let is_missing =
            element.config.is_null() || element.prior.is_null() || element.plan.is_null();
        (!is_missing).then_some(element)
    }
}

/// Whether the value at `path`, such as `disks[0].size`, really changes, and so does each attribute around it. A path
/// that cannot be followed counts as a change, which keeps the replacement.
pub(super) fn changes_at(
    attributes: &[Attribute],
    path: &[Step],
    values: Values<'_>,
    gaps: StateGaps,
) -> bool {
    let [Step::Attribute(name), rest @ ..] = path else {
        return true;
    };
    let Some(attribute) = attributes.iter().find(|one| one.name == name.as_str()) else {
        return true;
    };
    let values = values.attribute(name);
    if !attribute_changes(attribute, values, gaps) {
        return false;
    }
    if let Kind::Object(members) = attribute.kind
        && values.are_objects()
    {
        return changes_at(members, rest, values, gaps);
    }
    // After an import, the element's create-only secret may only seem to change, while another member really changes
    // and is updated in place. So the path is followed into the element.
    if gaps.may_lack_secrets
        && let [step, rest @ ..] = rest
        && let Some(element) = values.element(step)
    {
        return changes_at(attribute.kind.members(), rest, element, gaps);
    }
    // The path ends here, or enters a collection. That is compared whole, because its elements may have moved.
    true
}

/// Whether `attribute` changes, apart from computed values and gaps in the state.
fn attribute_changes(attribute: &Attribute, values: Values<'_>, gaps: StateGaps) -> bool {
    let is_computed = values.config.is_null() && values.plan.is_unknown();
    if is_computed || gaps.may_explain(attribute, values.prior, values.plan) {
        return false;
    }
    if gaps.is_just_imported
        && let Some(prior) = &in_planned_order(attribute, values)
    {
        return contents_change(&attribute.kind, Values { prior, ..values }, gaps);
    }
    contents_change(&attribute.kind, values, gaps)
}

/// The prior value of an unordered list, sorted like the plan. An import has stored it in the server's order.
fn in_planned_order(attribute: &Attribute, values: Values<'_>) -> Option<Value> {
    let is_unordered = matches!(
        attribute.sameness(),
        Equality::Unordered | Equality::KeyedBy(_) | Equality::MatchedBy(_)
    );
    let (prior, plan) = (elements(values.prior), elements(values.plan));
    if !is_unordered || prior.len() != plan.len() || !matches!(values.prior, Value::List(_)) {
        return None;
    }
    let partners = pair(plan, prior);
    Some(Value::list(
        partners.iter().flatten().map(|index| prior[*index].clone()),
    ))
}

/// Compares objects by their members, and collections of the same shape by their elements, so that each nested
/// attribute gets its own check. All other values must be equal.
fn contents_change(kind: &Kind, values: Values<'_>, gaps: StateGaps) -> bool {
    let element_changes = |element: &Kind, ((config, prior), plan)| {
        let values = Values {
            config,
            prior,
            plan,
        };
        contents_change(element, values, gaps)
    };
    match (kind, values.config, values.prior, values.plan) {
        (Kind::Object(members), ..) if values.are_objects() => members
            .iter()
            .any(|member| attribute_changes(member, values.attribute(member.name), gaps)),
        (Kind::List(element), Value::List(config), Value::List(prior), Value::List(plan))
            if config.len() == plan.len() && prior.len() == plan.len() =>
        {
            let mut by_index = config.iter().zip(prior).zip(plan);
            by_index.any(|versions| element_changes(element, versions))
        }
        (Kind::Map(element), Value::Map(config), Value::Map(prior), Value::Map(plan))
            if config.keys().eq(plan.keys()) && prior.keys().eq(plan.keys()) =>
        {
            let mut by_key = config.values().zip(prior.values()).zip(plan.values());
            by_key.any(|versions| element_changes(element, versions))
        }
        _ => values.prior != values.plan,
    }
}
