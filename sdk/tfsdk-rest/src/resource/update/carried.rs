//! Determines which attributes an update has sent (*carried*), and whether an object that was read afterwards shows
//! those changes. The provider learns how the server rewrites values only from those that were sent.

use crate::convergence::Carried;
use crate::declaration::{Attribute, Body};
use crate::resource::RestResource;
use crate::resource::settle::{Observed, Written};
use crate::value::{changed, declared, member};
use crate::wire::request::{Content, Phase, is_merge_patch, kind};
use std::collections::BTreeSet;
use tfsdk::Value;

impl RestResource {
    /// The attributes that the requests of this write have sent so far.
    pub(in crate::resource) fn carried_by(&self, written: Written<'_>) -> Carried {
        if written.content.phase == Phase::Create {
            return Carried::Everything;
        }
        let writes = written.exchange.writes();
        let contested = writes.contested.clone();
        let accepted = writes.accepted.iter().filter(|_| !writes.is_stale);
        let mut names = BTreeSet::from_iter(accepted.flat_map(|(.., names)| names).copied());
        names.extend(self.planned_changes(written.content));
        // The server derives these attributes from the sent ones, as a slug from a name.
        names.extend(self.followers(&self.memory(), written.content).names());
        // A set that is edited one member at a time keeps what someone else added, so it was not sent in full.
        let has_members = |name| {
            declared(self.declaration.attributes, name).is_some_and(|one| self.has_members(one))
        };
        names.retain(|name| !contested.contains(name) || !has_members(*name));
        let update = self.declaration.binding.update.as_ref();
        let body = update.map_or(Body::Changed, kind);
        Carried::Update {
            names,
            contested,
            is_partial: matches!(body, Body::Changed | Body::JsonPatch),
            has_only_changes: body == Body::Echo || update.is_some_and(is_merge_patch),
        }
    }

    /// Whether the object lacks a change of the update. The read may then be stale, and so proves nothing about the
    /// unchanged values that the request also had.
    pub(in crate::resource) fn may_be_stale(
        &self,
        written: Written<'_>,
        observed: &Observed,
    ) -> bool {
        let differences = &observed.compared.differences;
        written.content.phase == Phase::Update
            && !differences.is_empty()
            && self
                .planned_changes(written.content)
                .any(|name| differences.iter().any(|one| one.is_in(name)))
    }

    /// Whether `stored`, from a read after an update, has none of its changes.
    pub(in crate::resource) fn lacks_update(&self, content: Content<'_>, stored: &Value) -> bool {
        let is_returned = |name: &&str| {
            declared(self.declaration.attributes, name)
                .is_some_and(|one| one.returned && !one.sensitive)
        };
        let mut changes = self.planned_changes(content).filter(is_returned).peekable();
        changes.peek().is_some() && {
            let state = self.refreshed(content.prior, stored.clone());
            let read = self.refreshed(content.plan, stored.clone());
            let changes = Vec::from_iter(changes);
            let agree = |left, right| {
                (changes.iter()).all(|name| member(left, name) == member(right, name))
            };
            agree(&state, content.prior) && !agree(&read, content.plan)
        }
    }

    /// Whether `stored` differs from the prior state in an attribute that the update changes.
    pub(in crate::resource) fn shows_update(&self, content: Content<'_>, stored: &Value) -> bool {
        let state = self.refreshed(content.prior, stored.clone());
        let mut changes = self.planned_changes(content);
        changes.any(|name| member(&state, name) != member(content.prior, name))
    }

    /// The attributes that the update changes, and that `stored` has as they were.
    pub(super) fn ignored_changes(
        &self,
        content: Content<'_>,
        stored: &Value,
    ) -> Vec<&'static Attribute> {
        let [state, read] =
            [content.prior, content.plan].map(|object| self.refreshed(object, stored.clone()));
        let changes = self
            .planned_changes(content)
            .filter_map(|name| declared(self.declaration.attributes, name));
        let ignored = changes.filter(|one| {
            one.returned
                && member(&state, one.name) == member(content.prior, one.name)
                && member(&read, one.name) != member(content.plan, one.name)
        });
        ignored.collect()
    }

    fn planned_changes(&self, content: Content<'_>) -> impl Iterator<Item = &'static str> {
        let plan = self.with_removals(content);
        let attributes = self.declaration.attributes.iter();
        let changing = attributes.filter(move |one| {
            let prior = member(content.prior, one.name);
            changed(one, member(&plan, one.name), prior)
        });
        changing.map(|one| one.name)
    }
}
