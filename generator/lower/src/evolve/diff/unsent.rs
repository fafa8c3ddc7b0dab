//! Finds the arguments that users can still set, and whose value or whose change no longer reaches the API.
//!
//! It looks at all writes of a resource together, so a value that moves to another request is still sent.

use super::{ChangeLog, Rule};
use crate::compare::equivalence;
use crate::evolve::pairs;
use crate::model::{Attribute, AttributeMap, Operation, Resource, Sent, When};
use std::collections::BTreeSet;

pub(super) fn compare(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let roots = [old, new].map(Delivery::root);
    members([&old.attributes, &new.attributes], &roots, log);
}

fn members([old, new]: [&AttributeMap; 2], outer: &[Delivery<'_>; 2], log: &mut ChangeLog) {
    if outer[0] == outer[1] && equivalence::attributes(old, new) {
        return;
    }
    for ((old_name, old), (new_name, new)) in pairs::attributes(old, new).kept {
        if !old.presence.is_argument() || !new.presence.is_argument() {
            continue;
        }
        let (before, after) = (
            outer[0].member(old_name, old),
            outer[1].member(new_name, new),
        );
        if before.is_sent() && !after.is_sent() {
            let advice = "Set the value outside Terraform.";
            report(&after.address, "is no longer sent", advice, log);
        } else if before.sends_changes() && !after.sends_changes() {
            let advice = "To apply a change of it, replace the object with `-replace`.";
            report(
                &after.address,
                "is no longer sent when it changes",
                advice,
                log,
            );
        } else if let (Some(old), Some(new)) = (old.kind.object(), new.kind.object()) {
            members([old, new], &[before, after], log);
        }
    }
}

/// Records the loss in place of the entries that describe its causes as compatible.
fn report(address: &str, what: &str, advice: &str, log: &mut ChangeLog) {
    log.changes.retain(|change| {
        let is_same_attribute =
            change.kind == log.kind && change.name == log.name && change.attribute == address;
        let is_cause = !change.breaking && matches!(change.rule, Rule::Request | Rule::Replace);
        !(is_same_attribute && is_cause)
    });
    log.breaking(address, Rule::Request, what, advice);
}

/// The addresses that parameters, templates and lists of names put into the requests of a create and of an update.
#[derive(PartialEq)]
struct Names<'a> {
    create: BTreeSet<&'a str>,
    update: BTreeSet<&'a str>,
}

impl<'a> Names<'a> {
    fn of(resource: &'a Resource) -> Self {
        let operations = &resource.operations;
        let mut create = BTreeSet::from_iter(operations.create.inputs());
        let mut update = BTreeSet::from_iter(operations.update.iter().flat_map(Operation::inputs));
        for then in operations.then.iter().filter(|then| !then.is_read()) {
            let named = || then.call.inputs().chain(then.edited());
            if matches!(then.when, When::Create | When::Either) {
                create.extend(named());
            }
            if then.when.is_after_update() {
                update.extend(named());
            }
        }
        Self { create, update }
    }
}

/// How the value at an address reaches the API.
#[derive(PartialEq)]
struct Delivery<'a> {
    address: String,
    in_create: bool,
    in_update: bool,
    replaces: bool,
    has_replacing_member: bool,
    /// The names of values below the address.
    inner: Names<'a>,
}

impl<'a> Delivery<'a> {
    fn root(resource: &'a Resource) -> Self {
        let operations = &resource.operations;
        Self {
            address: String::new(),
            in_create: operations.create.sends_object(),
            in_update: operations.update.iter().any(Operation::sends_object),
            replaces: false,
            has_replacing_member: false,
            inner: Names::of(resource),
        }
    }

    fn member(&self, name: &str, attribute: &Attribute) -> Self {
        let address = match self.address.as_str() {
            "" => name.to_owned(),
            outer => format!("{outer}.{name}"),
        };
        let is_in_body = |phase| attribute.sent == Sent::Always || attribute.sent == phase;
        let Names { create, update } = &self.inner;
        Self {
            in_create: self.in_create && is_in_body(Sent::OnCreate) || create.contains(&*address),
            in_update: self.in_update && is_in_body(Sent::OnUpdate) || update.contains(&*address),
            replaces: self.replaces || attribute.replaces,
            has_replacing_member: attribute.kind.contains(|member| member.replaces),
            inner: Names {
                create: below(create, &address),
                update: below(update, &address),
            },
            address,
        }
    }

    /// Whether a request has the value or a part of it.
    fn is_sent(&self) -> bool {
        self.in_create || !self.inner.create.is_empty() || self.is_updated()
    }

    fn is_updated(&self) -> bool {
        self.in_update || !self.inner.update.is_empty()
    }

    fn sends_changes(&self) -> bool {
        self.is_updated() || self.is_sent() && (self.replaces || self.has_replacing_member)
    }
}

fn below<'a>(names: &BTreeSet<&'a str>, address: &str) -> BTreeSet<&'a str> {
    let prefix = format!("{address}.");
    let names = names.iter().copied();
    names.filter(|name| name.starts_with(&prefix)).collect()
}
