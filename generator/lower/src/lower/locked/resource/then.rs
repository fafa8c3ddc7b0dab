//! Merges the follow-up requests (`then`) of a resource with those of the previous model (the lock). A newly inferred
//! one is adopted only if it cannot affect an unchanged configuration.

use super::Attempt;
use crate::lower::lifecycle::switches::with_outer;
use crate::lower::locked::attribute::{Hidden, Merge};
use crate::lower::locked::index::is_same_call;
use crate::model::{Resource, Then, When};
use std::collections::BTreeSet;

/// Which follow-up requests the merged resource gets.
pub struct Decided {
    /// Whether each inferred request is adopted.
    adopted: Vec<bool>,
    /// The locked ones that inference lacks.
    kept: Vec<Then>,
}

impl Decided {
    pub fn apply(self, resource: &mut Resource) {
        let (all, mut adopted) = (&mut resource.operations.then, self.adopted.into_iter());
        let has_attributes =
            |one: &Then| attributes(one).all(|name| resource.attributes.find(name).is_some());
        all.retain(|one| adopted.next().unwrap_or(true) && has_attributes(one));
        all.extend(self.kept.into_iter().filter(has_attributes));
    }
}

/// Chooses the requests, and records in `merge` which attributes must stay unchanged or be left out.
pub fn decide(attempt: Attempt<'_>, inferred: &Resource, merge: &mut Merge<'_>) -> Decided {
    let old = attempt.old;
    let is_in = |one: &Then, all: &[Then]| {
        let mut all = all.iter();
        all.any(|other| other.when == one.when && is_same_call(&other.call, &one.call))
    };
    let mut adopted = Vec::new();
    // A switch refers to its request by index, and all requests up to that are the mapping's.
    let last_switch = inferred.switches().pop().map(|switch| switch.then);
    for (index, one) in inferred.operations.then.iter().enumerate() {
        let (known, new): (Vec<_>, Vec<_>) =
            attributes(one).partition(|name| old.attributes.find(name).is_some());
        let is_adopted = is_in(one, &old.operations.then)
            || Some(index) <= last_switch
            || one.when == When::Update
            || known.is_empty() && !new.is_empty();
        if !is_adopted {
            merge.fixed.extend(known.into_iter().map(str::to_owned));
            merge.withheld.extend(new.into_iter().map(str::to_owned));
        }
        adopted.push(is_adopted);
    }
    let kept = old.operations.then.iter().filter(|one| {
        let is_needed = |name| {
            inferred
                .attributes
                .find(name)
                .is_none_or(|one| one.replaces)
        };
        !is_in(one, &inferred.operations.then)
            && old.switch_of(one).is_none()
            && !attempt.locked.index.all(&one.call).is_empty()
            && !attributes(one).any(|name| merge.hidden(name) == Hidden::Attribute)
            && (one.when != When::Update || attributes(one).any(is_needed))
    });
    let kept = Vec::from_iter(kept.cloned());
    merge
        .fixed
        .extend(kept.iter().flat_map(attributes).map(str::to_owned));
    Decided { adopted, kept }
}

/// The attributes that it sends or returns, apart from those that only address the object.
pub fn attributes(request: &Then) -> impl Iterator<Item = &str> {
    let supplied = request.supplied().iter().map(String::as_str);
    request
        .carried()
        .into_iter()
        .chain(request.edited())
        .chain(supplied)
}

/// The root attributes that these requests update.
pub fn updated(all: &[Then]) -> BTreeSet<String> {
    let updating = all.iter().filter(|one| one.when.is_after_update());
    let roots = updating
        .flat_map(attributes)
        .filter_map(|name| name.split('.').next());
    roots.map(str::to_owned).collect()
}

/// The attributes that the resource's requests switch, and the objects around them.
pub fn switched(resource: &Resource) -> BTreeSet<String> {
    let switches = resource.switches();
    let addresses = switches.iter().flat_map(|switch| switch.sets.keys());
    let all = addresses.flat_map(|address| with_outer(address));
    all.map(str::to_owned).collect()
}
