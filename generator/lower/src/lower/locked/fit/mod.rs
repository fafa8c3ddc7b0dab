//! Checks a type that has decisions of the lock against the current document, after the merge.
//!
//! `calls` checks each operation's parameters and envelopes, and [`crate::fit`] what requests can send and what responses
//! must have. Only a [`Misfit`] that the inferred type lacks is the lock's fault, so the mapping still outranks the document.
//! `follow` mends it in place, or gives the decision back to inference for another merge.

mod calls;
mod follow;

pub use crate::fit::Role;
pub use follow::{Followed, Verdict};

use super::Locked;
use super::place::Place;
use crate::fit::{Check, Fault, Misfit, is_described};
use crate::model::{AttributeMap, DataSource, Operation, Presence, Resource, Sent};
use crate::openapi::Api;

/// The document and the lock.
#[derive(Clone, Copy)]
pub struct Fit<'a> {
    pub api: &'a Api,
    pub locked: &'a Locked<'a>,
    /// The type's attributes in the lock.
    pub former: &'a AttributeMap,
}

impl<'a> Fit<'a> {
    /// The misfits of `kept`, beside the resource as it is inferred without and with the locked envelopes.
    pub fn resource(
        self,
        kept: &'a Resource,
        [plain, enveloped]: [&'a Resource; 2],
    ) -> Vec<Misfit> {
        let mut found = self.of_resource(kept, Some(&enveloped.attributes));
        if !found.is_empty() {
            let mut known = self.of_resource(enveloped, None);
            known.retain(|one| one.fault != Fault::Call);
            known.extend(self.of_resource(plain, None));
            found.retain(|one| !one.is_among(&known));
        }
        found
    }

    /// Those of an action or an ephemeral resource, each given as its call and its attributes.
    pub fn invocation(
        self,
        kept: (&Operation, &'a AttributeMap),
        inferred: (&Operation, &'a AttributeMap),
    ) -> Vec<Misfit> {
        let misfits = |(call, attributes), inferred| {
            let mut check = self.check(attributes, inferred);
            check.operation(self.locked, Role::Create, call);
            check.found
        };
        let (mut found, known) = (misfits(kept, Some(inferred.1)), misfits(inferred, None));
        found.retain(|one| !one.is_among(&known));
        found
    }

    /// Whether the requests of a data source work as they are. The merge drops the attributes that responses lack.
    pub fn allows(self, kept: &'a DataSource, inferred: Option<&'a DataSource>) -> bool {
        let misfits = |source: &'a DataSource| {
            let mut check = self.check(&source.arguments, None);
            check.operation(self.locked, Role::Read, &source.read);
            source
                .search
                .iter()
                .for_each(|one| check.operation(self.locked, Role::Find, &one.list));
            // A search or the provider block supplies such an argument.
            let is_supplied = |one: &Misfit| {
                source.search.is_some() || source.from_provider.contains_key(&one.address)
            };
            check
                .found
                .retain(|one| one.fault != Fault::Optional || !is_supplied(one));
            check.found
        };
        let known = inferred.map(misfits).unwrap_or_default();
        misfits(kept).iter().all(|one| one.is_among(&known))
    }

    fn check(self, attributes: &'a AttributeMap, inferred: Option<&'a AttributeMap>) -> Check<'a> {
        Check {
            api: self.api,
            former: self.former,
            attributes,
            inferred,
            role: Role::Create,
            found: Vec::new(),
        }
    }

    fn of_resource(
        self,
        resource: &'a Resource,
        inferred: Option<&'a AttributeMap>,
    ) -> Vec<Misfit> {
        let (mut check, all) = (
            self.check(&resource.attributes, inferred),
            &resource.operations,
        );
        // The bodies of an element are those of its parent.
        if resource.element.is_some() {
            return Vec::new();
        }
        let others = [
            (Role::Read, &all.read),
            (Role::Update, &all.update),
            (Role::Delete, &all.delete),
            (Role::Find, &resource.find),
        ];
        let others = others
            .into_iter()
            .filter_map(|(role, call)| Some((role, call.as_ref()?)));
        let then = all.then.iter().map(|one| (Role::Then, &one.call));
        for (role, call) in [(Role::Create, &all.create)]
            .into_iter()
            .chain(others)
            .chain(then)
        {
            check.operation(self.locked, role, call);
        }
        let place = Place::of_resource(self.api, &self.locked.index, resource);
        check.role = Role::Read;
        check.response(&place.read);
        check.key(resource, &place);
        check.found
    }
}

impl Check<'_> {
    /// Checks that a new object's key can be learnt, that it has what requests need and no more, and that the object can be found in a list.
    fn key(&mut self, resource: &Resource, place: &Place<'_>) {
        let is_told = resource.operations.create.told.is_some() || resource.find.is_some();
        for name in resource
            .import
            .iter()
            .filter(|_| !is_told && is_described(&place.created))
        {
            if let Some((key, own)) = place.find(&resource.attributes, name)
                && key.presence == Presence::Computed
                && key.is_readable()
                && !own.created.exists()
            {
                self.add(Fault::Key, name, "");
            }
        }
        let (all, attributes) = (&resource.operations, &resource.attributes);
        let calls = || {
            [&all.create]
                .into_iter()
                .chain(&all.read)
                .chain(&all.update)
                .chain(&all.delete)
        };
        for name in &resource.import {
            let is_parameter = attributes
                .find(name)
                .is_some_and(|one| one.sent == Sent::Never && one.presence == Presence::Required);
            if is_parameter
                && calls().all(|call| {
                    call.inputs().all(|one| one != name)
                        && call.among.values().all(|one| one != name)
                })
            {
                self.add(Fault::Key, name, name);
            }
        }
        let inputs = all.read.iter().flat_map(Operation::inputs);
        for name in inputs.filter(|name| {
            resource.import.iter().all(|key| key != name) && self.former.find(name).is_none()
        }) {
            if attributes
                .find(name)
                .is_some_and(|one| one.presence == Presence::Required)
            {
                self.add(Fault::Key, name, name);
            }
        }
        let matched = resource.operations.read.iter().flat_map(|read| &read.among);
        for (property, name) in matched.filter(|_| is_described(&place.read)) {
            if !place.read.at(self.api, property).exists() {
                self.add(Fault::Key, name, property);
            }
        }
    }
}
