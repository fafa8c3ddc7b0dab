//! Stops a write that would undo what someone else has changed since the plan. Unconfigured values go back as they were
//! read, so this concerns the configured ones.
//!
//! | Prior state | Plan | Read | A request that replaces the value |
//! | --- | --- | --- | --- |
//! | `[a]` | `[a]` | `[a, b]` | Is not sent |
//! | `[a]` | `[a, c]` | `[a, b]` | Is not sent |
//! | `"a"` | `"c"` | `"b"` | Is sent, since the plan showed its result |
//! | `""` | Null | `"b"` | Is not sent, since the plan showed no loss |

use crate::convergence::unplanned::{self, Sides, Unplanned};
use crate::declaration::{Attribute, Kind};
use crate::failure::{Failure, Stop};
use crate::resource::members::list::List;
use crate::resource::members::{self, in_parent};
use crate::resource::preserve::before::{self, Before};
use crate::resource::write::{Write, in_body};
use crate::value::{embedded, member, pointer};
use crate::wire::request::{Content, Payload, Request, View};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::IntoMap;

/// Checks the values that the decision of `write` replaces.
pub(crate) fn check_changes_of_others(write: Write<'_>) -> Result<(), Failure> {
    let Some(race) = Race::of(write) else {
        return Ok(());
    };
    let declaration = write.resource.declaration;
    let replaced = match declaration.binding.element {
        Some(_) => Vec::from_iter(declaration.attributes),
        None => write.decision.replaced_by(write.operation),
    };
    let is_merged = View::of(write.operation) == View::Merge || write.decision.stored.is_some();
    let mut undone = race.undone_in(replaced, is_merged);
    undone.extend(race.undone_lists(|list| in_parent::is_sent_back(write, list)));
    require_none(write, undone)
}

/// Checks the unchanged values that an expression has put into a partial `request`, as `{changes: .}` and
/// `.ttl |= . * 60` do. `depends_on` says whether the request would be another one without the value at an address.
pub(crate) fn check_added_values(
    write: Write<'_>,
    request: &Request,
    depends_on: impl Fn(&str) -> bool,
) -> Result<(), Failure> {
    let transforms = write.exchange.transforms;
    if !transforms.is_some_and(|all| all.sees_unchanged(write.operation)) {
        return Ok(());
    }
    let Some(race) = Race::of(write) else {
        return Ok(());
    };
    let offered = in_body(write.resource.declaration, write.operation).collect();
    let is_merged = false;
    let mut undone = race.undone_in(offered, is_merged);
    undone.retain(|address| depends_on(address));
    let body = Payload::of(request).json();
    undone.extend(race.undone_lists(|list| has_at_any_depth(&body, list.attribute)));
    require_none(write, undone)
}

/// A planned update, and the object as others have left it since the plan.
struct Race<'a> {
    write: Write<'a>,
    config: Value,
    plan: Value,
    prior: Value,
    before: Before,
}

impl<'a> Race<'a> {
    /// `None` if no plan has shown the write, or if it is a repair, which follows a request that has replaced the same values.
    fn of(write: Write<'a>) -> Option<Self> {
        let exchange = write.exchange;
        let [config, plan] = exchange.concurrent_changes().planned().cloned()?;
        let is_repair = (exchange.ledger().accepted())
            .any(|entry| entry.is_of(write.operation) && !entry.has_more);
        if is_repair {
            return None;
        }
        let prior = exchange.concurrent_changes().prior().clone();
        let before = before::before_writes(write.resource, exchange);
        Some(Self {
            write,
            config,
            plan,
            prior,
            before,
        })
    }

    /// The addresses of their changes that a request with the top-level attributes `replaced` undoes.
    fn undone_in(&self, mut replaced: Vec<&'static Attribute>, is_merged: bool) -> Unplanned {
        let (declaration, current) = (self.write.resource.declaration, &self.before.state);
        let (plan, prior) = (&self.plan, &self.prior);
        replaced.retain(|one| {
            self.before.has_drifted(one.name) && !members::has_members(declaration, one)
        });
        if replaced.is_empty() {
            return Unplanned::new();
        }
        let mut expected = plan.clone();
        if is_merged {
            replaced.retain(|one| !is_document(one) && !one.kind.has(is_document));
            expected = merged(current, prior, plan);
        }
        if let Some(unconfigured) = self.write.exchange.concurrent_changes().unconfigured() {
            unconfigured.put_into(&mut expected);
        }
        let sides = Sides {
            plan,
            prior,
            refreshed: current,
            before: current,
            after: &expected,
        };
        let content = Content::update(&self.config, plan, prior);
        unplanned::find(declaration.attributes, &replaced, content, sides)
    }

    /// The same for the lists under `members`, which go back as they were read, except for their configured values.
    fn undone_lists(&self, is_sent: impl Fn(&List) -> bool) -> Unplanned {
        let mut lists = in_parent::lists_in_update(self.write.resource.declaration);
        lists.retain(|list| {
            self.before.has_drifted(list.attribute.name)
                && is_sent(list)
                && in_parent::undoes_change(self.write.decision, list, &self.before.state)
        });
        lists
            .iter()
            .map(|list| list.attribute.name.to_owned())
            .collect()
    }
}

fn has_at_any_depth(body: &Json, attribute: &Attribute) -> bool {
    let (place, mut is_found) = (pointer::in_request(attribute), false);
    embedded::walk("", body, &mut |_, object| {
        is_found |= object.pointer(&place).is_some()
    });
    is_found
}

fn require_none(write: Write<'_>, undone: Unplanned) -> Result<(), Failure> {
    match undone.is_empty() {
        true => Ok(()),
        false => Err(changed_outside(write, undone)),
    }
}

/// The error for a request that would undo the changes of the attributes `names`.
pub(crate) fn changed_outside(
    write: Write<'_>,
    names: impl IntoIterator<Item = impl AsRef<str>>,
) -> Failure {
    let names = Vec::from_iter(names.into_iter().map(|name| name.as_ref().to_owned())).join("`, `");
    let reason = format!(
        "it would undo a change that the plan did not show. Changed outside Terraform: `{names}`"
    );
    super::unsent(write, &reason)
        .or_advise("Run `terraform plan` to review the changes, then apply again.")
        .for_maintainer("if reads return old values for a while, give them more time with `consistency.read_retry` in the mapping.")
        .stopping(Stop::Outdated)
}

fn is_document(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::Json | Kind::Dynamic)
}

/// `current` after a merge patch from `prior` to `plan`.
fn merged(current: &Value, prior: &Value, plan: &Value) -> Value {
    let member = |name: &String| {
        let [current, prior, plan] = [current, prior, plan].map(|object| member(object, name));
        (name.clone(), merged(current, prior, plan))
    };
    match (current, plan) {
        _ if plan == prior => current.clone(),
        (Value::Object(_), Value::Object(members)) => {
            Value::Object(members.keys().map(member).into_map())
        }
        (Value::Map(theirs), Value::Map(ours)) => {
            let entries = theirs.keys().chain(ours.keys()).map(member);
            Value::Map(entries.filter(|(_, value)| !value.is_null()).into_map())
        }
        _ => plan.clone(),
    }
}
