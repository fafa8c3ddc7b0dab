//! Stops a write that would undo what someone else has changed since the plan. Unconfigured values go back as they were
//! read, so this concerns the configured ones.
//!
//! | Prior state | Plan | Read | A request that replaces the value |
//! | --- | --- | --- | --- |
//! | `[a]` | `[a]` | `[a, b]` | Is not sent |
//! | `[a]` | `[a, c]` | `[a, b]` | Is not sent |
//! | `"a"` | `"c"` | `"b"` | Is sent, since the plan showed its result |

use crate::convergence::unplanned::{self, Sides};
use crate::declaration::{Attribute, Kind};
use crate::failure::{Failure, Stop};
use crate::resource::members::{self, in_parent};
use crate::resource::preserve::before;
use crate::resource::write::Write;
use crate::value::{member, pointer};
use crate::wire::request::{Content, Payload, Request, View};
use tfsdk::Value;

pub(crate) fn check_changes_of_others(write: Write<'_>) -> Result<(), Failure> {
    let (exchange, declaration) = (write.exchange, write.resource.declaration);
    let Some([config, plan]) = exchange.concurrent_changes().planned().cloned() else {
        return Ok(());
    };
    // A repair follows a request that has replaced the same values.
    let is_repair =
        (exchange.ledger().accepted()).any(|entry| entry.is_of(write.operation) && !entry.has_more);
    if is_repair {
        return Ok(());
    }
    let prior = &exchange.concurrent_changes().prior().clone();
    let before = before::before_writes(write.resource, exchange);
    let is_merged = View::of(write.operation) == View::Merge || write.decision.stored.is_some();
    let mut replaced = match declaration.binding.element {
        Some(_) => Vec::from_iter(declaration.attributes),
        None => write.decision.replaced_by(write.operation),
    };
    replaced.retain(|one| before.has_drifted(one.name) && !members::has_members(declaration, one));
    let mut expected = plan.clone();
    if is_merged {
        replaced.retain(|one| !is_document(one) && !one.kind.has(is_document));
        expected = merged(&before.state, prior, &plan);
    }
    if let Some(unconfigured) = exchange.concurrent_changes().unconfigured() {
        unconfigured.put_into(&mut expected);
    }
    let sides = Sides {
        plan: &plan,
        prior,
        refreshed: &before.state,
        before: &before.state,
        after: &expected,
    };
    let content = Content::update(&config, &plan, prior);
    let mut undone = unplanned::find(declaration.attributes, &replaced, content, sides);
    // A list under `members` goes back as it was read, except for its configured values.
    for list in in_parent::lists_in_update(declaration) {
        let name = list.attribute.name;
        if before.has_drifted(name) && in_parent::undoes_change(write, &list, &before.state) {
            undone.insert(name.to_owned());
        }
    }
    match undone.is_empty() {
        true => Ok(()),
        false => Err(changed_outside(write, undone)),
    }
}

/// Stops a partial `request` into which an expression has moved a configured value that someone has changed since the plan,
/// as `{changes: .}` does. The decision has no such value, so [`check_changes_of_others`] does not see it.
pub(crate) fn check_moved_values(write: Write<'_>, request: &Request) -> Result<(), Failure> {
    let (exchange, decision) = (write.exchange, write.decision);
    let sees_unchanged =
        (exchange.transforms).is_some_and(|all| all.sees_unchanged(write.operation));
    let was_planned = exchange.concurrent_changes().planned().is_some();
    if !sees_unchanged || !was_planned || exchange.ledger().has_written() {
        return Ok(());
    }
    let (before, content) = (
        before::before_writes(write.resource, exchange),
        decision.content(),
    );
    let body = Payload::of(request).json();
    let decided = decision.replaced_by(write.operation);
    let is_undone = |one: &&Attribute| {
        let is_configured =
            !member(content.config, one.name).is_null() && !decision.is_ignored(one.name);
        let is_decided = decided.iter().any(|other| other.name == one.name);
        let mut envelopes = body.as_object().into_iter().flatten();
        let is_moved =
            envelopes.any(|(_, inner)| inner.pointer(&pointer::in_request(one)).is_some());
        is_configured && !is_decided && is_moved && before.has_drifted(one.name)
    };
    let undone = Vec::from_iter(
        decision
            .attributes
            .iter()
            .filter(is_undone)
            .map(|one| one.name),
    );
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
            Value::Object(members.keys().map(member).collect())
        }
        (Value::Map(theirs), Value::Map(ours)) => {
            let entries = theirs.keys().chain(ours.keys()).map(member);
            Value::Map(entries.filter(|(_, value)| !value.is_null()).collect())
        }
        _ => plan.clone(),
    }
}
