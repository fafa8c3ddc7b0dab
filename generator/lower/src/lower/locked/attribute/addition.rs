//! Adds a newly inferred attribute to a type of the previous model, so that existing configurations stay valid.

use super::{Merge, Scope, Usage, decisions, limits};
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::lower::locked::requirements;
use crate::model::{Attribute, AttributeMap, Kind, Presence, Sent};
use std::collections::BTreeSet;

impl Merge<'_> {
    /// Adapts the new attribute so that it can join the `merged` ones. `None` if it would break existing
    /// configurations.
    pub(super) fn addition(
        &self,
        name: &str,
        inferred: &Attribute,
        [locked, merged]: [&AttributeMap; 2],
        scope: &Scope,
    ) -> Option<Attribute> {
        let is_open = self.usage == Usage::Read
            || self.is_open(&format!("{}{name}", scope.inferred_prefix))
            || self.followed.contains(&format!("{}{name}", scope.prefix))
            || inferred.is_mapped();
        if is_open {
            return Some(inferred.clone());
        }
        if self
            .withheld
            .contains(&format!("{}{name}", scope.inferred_prefix))
        {
            return None;
        }
        let mut added = inferred.clone();
        if added.is_form() {
            let members = added.kind.object_mut().filter(|_| !inferred.whole);
            let is_sent_by_sibling =
                |one: &Attribute| is_sent(one) && scope.outer.contains(&request_pointer(one));
            if let Some(members) = members.filter(|all| all.values().any(is_sent_by_sibling)) {
                members.retain(|_, one| !is_sent_by_sibling(one));
                limits::drop_dangling(members);
            }
            return Some(added);
        }
        if is_sent(inferred) && !inferred.inline && is_taken(inferred, merged, &scope.outer) {
            return None;
        }
        let place = scope.place.of(inferred, true);
        let is_in_update_only = !scope.place.create.exists() && scope.place.update.exists();
        if is_in_update_only
            && is_sent(inferred)
            && inferred.sent == Sent::OnCreate
            && !scope.prefix.is_empty()
        {
            return None;
        }
        let is_optional = place.is_writable() && !place.is_required() && !scope.stated.presence;
        match inferred.presence {
            Presence::Constant if is_optional => return None,
            Presence::Required if is_optional => decisions::leave_to_server(&mut added),
            // `fit` sends it as a constant, so that users need not set it.
            Presence::Required if is_evident_tag(inferred, locked, &scope.place) => return None,
            _ if added.sensitive && added.is_enforced() => added.reset = None,
            _ => {}
        }
        Some(added)
    }
}

/// Whether the attribute only chooses a variant, and the `locked` attributes have chosen one already.
fn is_evident_tag(attribute: &Attribute, locked: &AttributeMap, place: &Place<'_>) -> bool {
    let mut all = requirements::of(place.api, &place.create);
    all.len() > 1
        && all
            .iter()
            .all(|one| one.has_tag(&attribute.request_property()))
        && requirements::sort(
            &mut all,
            Vec::from_iter(locked.values().filter(|one| is_sent(one))).into_iter(),
        )
}

/// Whether another attribute is sent at, above or below its request path.
fn is_taken(attribute: &Attribute, object: &AttributeMap, outer: &BTreeSet<String>) -> bool {
    let path = attribute.request_path();
    let overlaps = |other: &Attribute| match &other.kind {
        Kind::Object(members) if other.inline && !other.whole => {
            is_taken(attribute, members, &BTreeSet::new())
        }
        _ if other.inline => false,
        _ => {
            let own = other.request_path();
            own.starts_with(&path) || path.starts_with(&own)
        }
    };
    outer.contains(&request_pointer(attribute))
        || object.values().filter(|one| is_sent(one)).any(overlaps)
}

/// `name`, or the first of `name_2` and so on if a locked attribute has that.
pub fn free_name(
    name: &str,
    merged: &AttributeMap,
    locked: &AttributeMap,
    inferred: &AttributeMap,
) -> String {
    if !merged.contains_key(name) {
        return name.to_owned();
    }
    let is_free = |other: &String| {
        [merged, locked, inferred]
            .iter()
            .all(|all| !all.contains_key(other))
    };
    let mut numbered = (2_usize..).map(|number| format!("{name}_{number}"));
    numbered.find(is_free).unwrap_or_default()
}
