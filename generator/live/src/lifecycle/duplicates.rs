//! Fails a resource whose users would have to write each value twice: inside the create's envelope, and beside it for
//! updates.
//!
//! If the create takes `{"pets": [{"name": …}]}` and the update `{"name": …}`, a mapping without the create's `wrap` has
//! the arguments `pets[*].name` and `name`. Every request works, so no other check shows it.

use super::Lifecycle;
use crate::outcome::{Cause, Cell, Failure, Step};
use crate::plan::{arguments, is_in_create_path};
use gen_model::model::{Kind, Presence, Resource, Sent};
use gen_search::tree;
use serde_json::json;

impl Lifecycle<'_> {
    pub(super) fn check_duplicate_arguments(&mut self) {
        let resource = &self.test_plan.resource;
        let Some(name) = envelope_argument(resource) else {
            return;
        };
        let envelope = &resource.attributes[name.as_str()];
        let mut path = envelope.request_path();
        if matches!(envelope.kind, Kind::List(_) | Kind::Set(_)) {
            path.push(tree::FIRST.to_owned());
        }
        let message = format!(
            "each value is two arguments: one inside `{name}`, which only the create sends and import does not set, and one for updates"
        );
        let mut failure = Failure::new(Cause::NotRead, message);
        failure.advice = vec![json!({"create": {"wrap": tree::spelled(&path)}})];
        self.outcome.record(Step::Import, "", Cell::Failed(failure));
    }
}

/// The create-only argument that no read fills, and most of whose members are update-only arguments too.
fn envelope_argument(resource: &Resource) -> Option<String> {
    let roots = arguments(&resource.attributes, 0);
    let mut updated = Vec::new();
    for (_, root) in roots.iter().filter(|(_, one)| one.sent == Sent::OnUpdate) {
        updated.push(root.request_property());
        updated.extend(root.kind.members().map(|one| one.request_property()));
    }
    let mut created = roots.iter().filter(|(name, one)| {
        matches!(one.sent, Sent::Always | Sent::OnCreate) && !is_in_create_path(resource, name)
    });
    let is_only_one = created.clone().count() == 1;
    let (name, _) = created.find(|(_, outer)| {
        let members = Vec::from_iter(outer.kind.members().map(|one| one.request_property()));
        let repeated = members.iter().filter(|member| updated.contains(member));
        outer.sent == Sent::OnCreate
            && !outer.is_readable()
            && (is_only_one || outer.presence == Presence::Required)
            && 2 * repeated.count() > members.len()
    })?;
    Some(name.clone())
}
