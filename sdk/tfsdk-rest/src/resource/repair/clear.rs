//! Begins a repair with another way to clear each removed value that the server has kept.
//!
//! | The update has sent | The server still has | The repair sends |
//! | --- | --- | --- |
//! | `"note": null` | `"note": "shy"` | `"note": ""` |
//! | `"tags": {"a": 1}` | `"tags": {"a": 1, "b": 2}` | `"tags": {"a": 1, "b": null}` |
//! | `"tags": null` | `"tags": {"b": 2}` | `"tags": {}`, and in a second round `"tags": {"b": null}` |
//!
//! `observed.stored` is the object as the server has returned it, `goal.refreshed` the state that a refresh would make
//! of it, and `goal.restored` what the object should have.

use super::goal::Goal;
use super::{Repair, Round};
use crate::client::observe::Adaptation;
use crate::convergence::reduce_to_managed_part;
use crate::declaration::{Attribute, Operation};
use crate::resource::ownership::shared_collections;
use crate::resource::state::settle::{Observed, Written};
use crate::resource::update::decide;
use crate::resource::write;
use crate::value::{at, member, put_into};
use crate::wire::request::kept::is_subset;
use crate::wire::request::{View, with_nulls};
use tfsdk::Value;

/// The values of one attribute.
struct Values<'a> {
    /// What the last request had.
    tried: &'a Value,
    prior: &'a Value,
    /// What the server has now.
    stored: &'a Value,
}

/// A repair that clears the kept values. Its `kept` list is empty if there are none, or no other way to clear them is
/// left.
pub(super) fn clear_kept(
    written: Written<'_>,
    observed: &Observed,
    goal: &Goal,
    operation: &'static Operation,
    round: Round,
) -> Repair {
    let declaration = written.resource.declaration;
    let (content, memory) = (written.content, written.resource.memory());
    let removal = decide::removal_by(declaration, operation, &memory, content.prior);
    let wanted = with_emptied_shared_maps(written, goal, operation);
    // Each removed argument has a first choice of a value that clears it, such as null, and a second, such as `""`. The
    // update has tried the first, and the first round of repairs the second. For an argument that the server has
    // cleared, `second` repeats the first choice, so only a kept one can differ from `tried`.
    let second_choice = removal.second(&wanted, &goal.refreshed);
    let tried = match round {
        Round::First => removal.first(&wanted),
        Round::Second => second_choice.clone(),
    };
    // The keys that the server or others have added are not Terraform's to remove.
    let mut prior = content.prior.clone();
    reduce_to_managed_part(declaration.attributes, &memory, content.plan, &mut prior);

    // This has the second choices as both its prior state and its plan. `clear_again` adds the changes.
    let without_changes = written.decision.keeping(second_choice);
    let mut repair = Repair::new(operation, without_changes);
    for attribute in write::in_body(declaration, operation).filter(|attribute| !attribute.replaces)
    {
        // With `equal: subset`, a refresh hides the keys that the plan lacks, so only the raw object shows that one was
        // kept.
        let has_subset = is_subset(attribute) || attribute.kind.has(is_subset);
        let stored = if has_subset {
            &observed.stored
        } else {
            &goal.refreshed
        };
        let values = Values {
            tried: member(&tried, attribute.name),
            prior: member(&prior, attribute.name),
            stored: member(stored, attribute.name),
        };
        clear_again(&mut repair, attribute, values);
    }
    repair
}

/// Adds `attribute` to the repair if a way to clear it is left that differs from the one that was tried.
fn clear_again(repair: &mut Repair, attribute: &Attribute, values: Values<'_>) {
    let second_choice = member(repair.decision.content().plan, attribute.name).clone();
    // The third choice has null for each removed key of a map, as in `{"b": null}`.
    let with_null_keys = with_nulls(
        &attribute.kind,
        [&second_choice, values.prior, values.stored],
    );
    // A merge patch has sent such nulls already.
    let can_null_keys =
        View::of(repair.operation) != View::Merge && with_null_keys != second_choice;
    let (value, adaptation) = if second_choice != *values.tried {
        // A server that replaces maps would store the nulls as values. So they wait for the second round, when the
        // server has shown that it keeps the keys.
        repair.may_need_nulls |= can_null_keys;
        (second_choice, Adaptation::ClearKept)
    } else if can_null_keys {
        (with_null_keys, Adaptation::NullKeys)
    } else {
        return;
    };
    repair.decision.clear(attribute.name, value);
    // Against the prior value, the new one is a change, so a partial body has it.
    repair.decision.assume(attribute.name, values.prior.clone());
    repair.kept.push(attribute.name);
    repair.adaptations.insert(adaptation);
}

/// The goal with an empty map for each removed map under `own: listed`. Null would also remove the keys of others.
fn with_emptied_shared_maps(written: Written<'_>, goal: &Goal, operation: &Operation) -> Value {
    let declaration = written.resource.declaration;
    let mut wanted = goal.restored.clone();
    for (name, _) in shared_collections::shared_in(declaration, operation, written.decision) {
        let is_listed = declaration.binding.owns_listed.contains(&name);
        let is_removed = at(&wanted, name).is_null() && !at(written.content.prior, name).is_null();
        if is_listed && is_removed && at(&goal.refreshed, name).as_map().is_some() {
            let empty = Value::Map(Default::default());
            put_into(declaration.attributes, &mut wanted, name, empty);
        }
    }
    wanted
}
