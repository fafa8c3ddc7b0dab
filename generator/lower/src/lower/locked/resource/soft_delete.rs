//! Decides which value marks a merged resource's object as deleted although a read still returns it.
//!
//! A wrong mark takes a living object for gone: an apply would create it again, and a destroy would leave it behind.
//!
//! ```text
//! locked                  inferred      merged
//! (none)                  deleted_at    (none)
//! status is "deleted"     (none)        status is "deleted"
//! status is "archived"    (none)        (none)
//! ```

use crate::infer::json_pointer;
use crate::lexicon::{split, states};
use crate::lower::locked::place::Place;
use crate::model::{Resource, SoftDelete};
use crate::openapi::Api;

/// `merged` has the inferred mark. A resource without a locked mark gets none. Otherwise the inferred mark stays if it
/// is at the same property, and the locked one is restored if responses still have it and it is certain. `name` is that
/// of the resource, and `root` is its object in the document.
pub fn keep(locked: &Resource, name: &str, merged: &mut Resource, root: &Place<'_>) {
    let Some(mark) = &locked.soft_delete else {
        merged.soft_delete = None;
        return;
    };
    let has_same_property = merged
        .soft_delete
        .as_ref()
        .is_some_and(|inferred| inferred.field == mark.field);
    let is_returned = root.read.at(root.api, &mark.field).exists();
    if !has_same_property && is_returned && is_certain(root.api, name, mark) {
        merged.soft_delete = Some(mark.clone());
    }
}

/// Whether the mark is a flag or a timestamp, or the object's own status with values that all mean "deleted".
fn is_certain(api: &Api, resource_name: &str, mark: &SoftDelete) -> bool {
    if mark.values.is_empty() {
        return true;
    }
    // `is_own` takes an attribute's address: `/billing/planStatus` becomes `billing.plan_status`.
    let steps = json_pointer::steps(&mark.field);
    let address = Vec::from_iter(steps.iter().map(|step| split(step).join("_"))).join(".");
    mark.values.iter().all(|value| states::means_deleted(value))
        && states::is_own(api, resource_name, &address)
}
