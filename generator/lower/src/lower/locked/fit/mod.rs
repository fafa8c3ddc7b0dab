//! Checks a merged type against the current document. A [`Misfit`] is something that the type sends or expects and the
//! document does not allow. Only one that the inferred type lacks is the lock's fault, so the mapping still outranks the
//! document.
//!
//! ```text
//! merged      POST /teams    size: optional
//! document    POST /teams    requires `size`
//! misfit      Role::Create, Fault::Optional, at `size`
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Do the parameters and envelopes of a request fit? | `calls` |
//! | Do the attributes fit its body? | [`crate::fit`] |
//! | Does the key still identify the object? | `key` |
//! | Can a misfit be repaired in place? | `mend` |
//! | If not, which decision goes back to inference for another merge? | `concessions` |

mod calls;
mod concessions;
mod key;
mod mend;

pub use concessions::{Concessions, Verdict};

use super::place::Place;
use super::{Lock, role};
use crate::fit::{Check, Fault, Misfit, Role};
use crate::model::{AttributeMap, Attributes, DataSource, Operation, Resource};
use crate::openapi::Api;

/// Checks the merged versions of one locked type.
#[derive(Clone, Copy)]
pub struct Fit<'a> {
    pub api: &'a Api,
    pub lock: &'a Lock<'a>,
    pub locked_attributes: &'a AttributeMap,
}

/// The inferred versions of a resource. Their misfits are not the lock's fault.
pub struct Baseline {
    pub as_inferred: Resource,
    /// Lowered again with the envelopes of the lock; see `resource::attempt`.
    pub with_locked_envelopes: Resource,
}

/// An action or an ephemeral resource.
#[derive(Clone, Copy)]
pub struct Invocation<'a> {
    pub call: &'a Operation,
    pub attributes: &'a Attributes,
}

impl<'a> Invocation<'a> {
    pub fn new(call: &'a Operation, attributes: &'a Attributes) -> Self {
        Self { call, attributes }
    }
}

impl<'a> Fit<'a> {
    /// The misfits that the lock has caused in a resource.
    pub fn of_resource(self, merged: &'a Resource, baseline: &'a Baseline) -> Vec<Misfit> {
        let mut misfits =
            self.all_of_resource(merged, Some(&baseline.with_locked_envelopes.attributes));
        if misfits.is_empty() {
            return misfits;
        }
        let mut excused = self.all_of_resource(&baseline.with_locked_envelopes, None);
        // A request of that baseline may misfit because of a locked envelope, which is the lock's fault after all.
        excused.retain(|misfit| misfit.fault != Fault::Call);
        excused.extend(self.all_of_resource(&baseline.as_inferred, None));
        misfits.retain(|misfit| !misfit.is_among(&excused));
        misfits
    }

    /// The misfits that the lock has caused in an action or an ephemeral resource.
    pub fn of_invocation(self, merged: Invocation<'a>, inferred: Invocation<'a>) -> Vec<Misfit> {
        let all_of = |invocation: Invocation<'a>, trusted| {
            let mut check = self.check(invocation.attributes, trusted);
            calls::check(&mut check, self.lock, Role::Create, invocation.call);
            check.found
        };
        let mut misfits = all_of(merged, Some(inferred.attributes));
        let excused = all_of(inferred, None);
        misfits.retain(|misfit| !misfit.is_among(&excused));
        misfits
    }

    /// Whether the requests of a locked data source work as they are. The merge drops the attributes that responses lack.
    pub fn allows_data_source(
        self,
        locked: &'a DataSource,
        inferred: Option<&'a DataSource>,
    ) -> bool {
        let excused = inferred
            .map(|source| self.all_of_data_source(source))
            .unwrap_or_default();
        self.all_of_data_source(locked)
            .iter()
            .all(|misfit| misfit.is_among(&excused))
    }

    /// Every misfit of the resource, whatever its cause. An attribute that equals one in `trusted` is not checked.
    fn all_of_resource(
        self,
        resource: &'a Resource,
        trusted: Option<&'a AttributeMap>,
    ) -> Vec<Misfit> {
        // A resource that is a list element of its parent has the parent's requests, and no bodies of its own.
        if resource.element.is_some() {
            return Vec::new();
        }
        let mut check = self.check(&resource.attributes, trusted);
        let find = resource.find.iter().map(|call| (Role::Find, call));
        let follow_ups = resource
            .operations
            .then
            .iter()
            .map(|follow_up| (Role::Then, &follow_up.call));
        for (role, call) in role::calls(&resource.operations)
            .chain(find)
            .chain(follow_ups)
        {
            calls::check(&mut check, self.lock, role, call);
        }
        let root = Place::of_resource(self.api, &self.lock.index, resource);
        check.role = Role::Read;
        check.response(&root.read);
        key::check(&mut check, resource, &root);
        check.found
    }

    fn all_of_data_source(self, source: &'a DataSource) -> Vec<Misfit> {
        let mut check = self.check(&source.arguments, None);
        calls::check(&mut check, self.lock, Role::Read, &source.read);
        if let Some(search) = &source.search {
            calls::check(&mut check, self.lock, Role::Find, &search.list);
        }
        // An argument that the request requires may be optional if a search or the provider block supplies it.
        let is_supplied = |address: &String| {
            source.search.is_some() || source.from_provider.contains_key(address)
        };
        check
            .found
            .retain(|misfit| misfit.fault != Fault::Optional || !is_supplied(&misfit.address));
        check.found
    }

    /// An empty check of `attributes`, which passes over those that equal one in `trusted`.
    fn check(self, attributes: &'a AttributeMap, trusted: Option<&'a AttributeMap>) -> Check<'a> {
        Check {
            api: self.api,
            former: self.locked_attributes,
            attributes,
            inferred: trusted,
            role: Role::Create,
            found: Vec::new(),
        }
    }
}
