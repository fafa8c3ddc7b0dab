//! Removes entries from a plan's `requires_replace` where the object does not really change. The framework lists every
//! create-only attribute whose planned value differs from the state. But the state may have *gaps*: values that the
//! object has, and that no read or import could put there. The private state (`record`) says which gaps are possible.
//!
//! | Prior state | Plan | Why nothing changes |
//! | --- | --- | --- |
//! | `disk = { size = 1, id = 7 }` | `{ size = 1, id = (unknown) }` | `id` is computed |
//! | `password = null`, after an import | `"secret"` | No read returns it |
//! | `zones = ["b", "a"]`, just imported | `["a", "b"]` | The list is unordered |
//! | `size = 10`, for which the server has stored 16 | `16` | The object has that value |

use super::imported;
use crate::convergence::{Memory, differs_only_by_import, is_unread, substitutes};
use crate::declaration::{Attribute, Equality, Kind, Resource};
use crate::private_state::Record;
use crate::value::{elements, member, pair};
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{Step, Value};

pub(super) fn drop_needless(
    resource: &Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let values = Values {
        config: request.config,
        prior: request.prior,
        plan: &response.plan,
    };
    let gaps = StateGaps::of(record);
    response.requires_replace.retain(|path| {
        let address = path.to_string();
        changes_at(resource.attributes, path.steps(), values, gaps)
            && !is_already_stored(
                resource,
                &record.memory,
                &address,
                [values.plan, values.prior],
            )
            && !is_first_version(resource, record, &address)
    });
}

/// Whether the object already has the create-only value that is planned at `address`, although the state differs.
pub(crate) fn is_already_stored(
    resource: &Resource,
    memory: &Memory,
    address: &str,
    [plan, prior]: [&Value; 2],
) -> bool {
    // The memory knows the value that the server has stored in place of the configured one, such as 16 for 10.
    if substitutes::is_planned(resource.attributes, memory, address, [plan, prior]) {
        return true;
    }
    memory.is_imported() && imported::has_planned_value(resource, address, plan, prior)
}

/// Whether `address` is a version attribute such as `password_wo_version` that a later release of the provider has
/// added. Its first value is no change, because the earlier release has sent the write-only value already.
fn is_first_version(resource: &Resource, record: &Record, address: &str) -> bool {
    let mut versions = resource.binding.versions.iter();
    versions.any(|(secret, version)| *version == address && record.untracked.contains(*secret))
}

/// The values at one place of an object.
#[derive(Clone, Copy)]
struct Values<'a> {
    config: &'a Value,
    prior: &'a Value,
    plan: &'a Value,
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

/// Which values the state may lack although the object has them.
#[derive(Clone, Copy)]
struct StateGaps {
    /// Terraform has not created the object, so null in an attribute that no read returns does not mean "unset".
    may_lack_unreturned: bool,
    /// The object was imported at some time, so a secret in the state may be a mask or a hash.
    may_lack_secrets: bool,
    /// No update has followed the import. Lists are still in the server's order, and values include its defaults.
    is_just_imported: bool,
}

impl StateGaps {
    fn of(record: &Record) -> Self {
        Self {
            may_lack_unreturned: !record.created,
            may_lack_secrets: record.was_imported(),
            is_just_imported: record.memory.is_imported(),
        }
    }

    /// Whether the difference between the prior and the planned value may be only such a gap.
    fn explain(self, attribute: &Attribute, Values { prior, plan, .. }: Values<'_>) -> bool {
        if self.may_lack_unreturned && prior.is_null() && is_unreadable(attribute) {
            return true;
        }
        // The import has read a mask or a hash.
        if self.may_lack_secrets && is_unread(attribute, prior, plan) {
            return true;
        }
        if !self.is_just_imported {
            return false;
        }
        let is_unconfigured_default =
            plan.is_null() && attribute.server_default().as_ref() == Some(prior);
        is_unconfigured_default || differs_only_by_import(attribute, plan, prior)
    }
}

/// Whether the value at `path`, such as `disks[0].size`, really changes, and so does each attribute around it. A path
/// that cannot be followed counts as a change. Except after an import, collections are compared whole, since elements
/// may have moved.
fn changes_at(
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
    if !changes(attribute, values, gaps) {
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
    true
}

/// Whether `attribute` changes, apart from computed values and gaps in the state.
fn changes(attribute: &Attribute, values: Values<'_>, gaps: StateGaps) -> bool {
    let is_computed = values.config.is_null() && values.plan.is_unknown();
    if is_computed || gaps.explain(attribute, values) {
        return false;
    }
    if gaps.is_just_imported
        && let Some(prior) = &in_planned_order(attribute, values)
    {
        return differs(&attribute.kind, Values { prior, ..values }, gaps);
    }
    differs(&attribute.kind, values, gaps)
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

/// Compares objects by their members, and collections of the same shape by their elements, so that `changes` sees each
/// nested attribute.
fn differs(kind: &Kind, values: Values<'_>, gaps: StateGaps) -> bool {
    match (kind, values.config, values.prior, values.plan) {
        (Kind::Object(members), ..) if values.are_objects() => members
            .iter()
            .any(|member| changes(member, values.attribute(member.name), gaps)),
        (Kind::List(element), Value::List(config), Value::List(prior), Value::List(plan))
            if config.len() == plan.len() && prior.len() == plan.len() =>
        {
            let mut all = config.iter().zip(prior).zip(plan);
            all.any(|((config, prior), plan)| {
                differs(
                    element,
                    Values {
                        config,
                        prior,
                        plan,
                    },
                    gaps,
                )
            })
        }
        (Kind::Map(element), Value::Map(config), Value::Map(prior), Value::Map(plan))
            if config.keys().eq(plan.keys()) && prior.keys().eq(plan.keys()) =>
        {
            let mut all = config.values().zip(prior.values()).zip(plan.values());
            all.any(|((config, prior), plan)| {
                differs(
                    element,
                    Values {
                        config,
                        prior,
                        plan,
                    },
                    gaps,
                )
            })
        }
        _ => values.prior != values.plan,
    }
}

/// Whether no read returns `attribute`, or any of its members.
fn is_unreadable(attribute: &Attribute) -> bool {
    match attribute.kind {
        _ if !attribute.returned => true,
        Kind::Object(members) => !members.is_empty() && members.iter().all(is_unreadable),
        _ => false,
    }
}
