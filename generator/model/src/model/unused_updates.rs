//! Finds skipped operations that might update or deactivate an object. The provider names them when a plan replaces the
//! object, or a delete is refused.

use super::{Fact, Method, Provider, Resource, Skipped};
use crate::naming::fold;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// In order of preference.
const DEACTIVATING: [&str; 6] = [
    "deactivate",
    "disable",
    "stop",
    "suspend",
    "archive",
    "unpublish",
];

impl Provider {
    /// What is skipped although nobody has asked for that. A `PUT` beside the `PATCH` that updates a resource is no loss.
    pub fn losses(&self) -> Vec<&Skipped> {
        let resources = self.resources.values();
        let updates = resources.filter_map(|one| one.operations.update.as_ref());
        let patches = updates.filter(|one| one.method == Method::Patch);
        let patched = BTreeSet::from_iter(patches.map(|one| shape(&one.path)));
        let is_spare = |skipped: &Skipped| match skipped.subject.split_once(' ') {
            Some(("PUT", path)) => patched.contains(&shape(path)),
            _ => false,
        };
        let all = self.skipped.iter();
        all.filter(|one| !one.deliberate && !is_spare(one))
            .collect()
    }

    /// By resource type, an operation such as `POST /pets/{id}/deactivate`.
    pub fn deactivations(&self) -> BTreeMap<&str, String> {
        let actions = self
            .actions
            .values()
            .map(|one| (one.call.method.as_str(), one.call.path.as_str()));
        let skipped = self
            .skipped
            .iter()
            .filter_map(|one| one.subject.split_once(' '));
        let mut by_item = BTreeMap::<_, Vec<_>>::new();
        for (method, path) in skipped
            .chain(actions)
            .filter(|one| matches!(one.0, "POST" | "PUT" | "PATCH"))
        {
            if let Some((item, rest)) = path.trim_end_matches('/').rsplit_once('}')
                && let Some(rank) = DEACTIVATING
                    .iter()
                    .position(|verb| rest.rsplit(['/', ':']).next() == Some(verb))
            {
                by_item.entry(shape(item)).or_default().push((
                    rest.matches('/').count(),
                    rank,
                    format!("{method} {path}"),
                ));
            }
        }
        let found = self.resources.iter().filter_map(|(name, resource)| {
            let delete = resource
                .operations
                .delete
                .as_ref()
                .filter(|_| resource.element.is_none())?;
            let (.., call) = by_item.get(&shape(&delete.path))?.iter().min()?;
            Some((name.as_str(), call.clone()))
        });
        found.into_map()
    }

    /// By resource type, operations such as `PUT /pets/{id}`, separated by commas.
    pub fn unused_updates(&self) -> BTreeMap<&str, String> {
        let mut writes: BTreeMap<String, Vec<&Skipped>> = BTreeMap::new();
        for skipped in &self.skipped {
            if let Some(("PUT" | "PATCH" | "POST", path)) = skipped.subject.split_once(' ') {
                writes.entry(shape(path)).or_default().push(skipped);
            }
        }
        let found = self.resources.iter().filter_map(|(name, resource)| {
            let unused = unused(resource, &writes)?;
            (!unused.is_empty()).then(|| (name.as_str(), unused.join(", ")))
        });
        found.into_map()
    }
}

/// The writes to the item or its collection, and those to a subpath that is named like an update or a create-only attribute.
fn unused<'a>(
    resource: &Resource,
    writes: &BTreeMap<String, Vec<&'a Skipped>>,
) -> Option<Vec<&'a str>> {
    let operations = &resource.operations;
    let read = operations.direct_read();
    let item = read
        .or(operations.delete.as_ref())
        .filter(|_| resource.element.is_none())?;
    let (item, collection) = (shape(&item.path), shape(&operations.create.path));
    let at = |path: &String| writes.get(path).into_iter().flatten();
    let on_collection =
        at(&collection).filter(|one| collection != item && !one.subject.starts_with("POST"));
    let whole = at(&item)
        .chain(on_collection)
        .filter(|_| operations.update.is_none());

    let below = |path: &str| {
        let prefix = format!("{path}/");
        let all = writes.range(prefix.clone()..);
        all.map_while(move |(path, all)| Some((path.strip_prefix(&prefix)?, all)))
    };
    let is_verb = |rest: &str| {
        matches!(
            rest.trim_end_matches("/{}"),
            "update" | "edit" | "modify" | "rename"
        )
    };
    let sets_attribute = |rest: &str| {
        let mut replacing = resource.attributes.iter().filter(|(_, one)| one.replaces);
        !rest.contains('/') && replacing.any(|(name, _)| fold(rest).ends_with(&fold(name)))
    };
    let of_item = below(&item).filter(|(rest, _)| is_verb(rest) || sets_attribute(rest));
    let of_collection = below(&collection).filter(|(rest, _)| collection != item && is_verb(rest));
    let parts = of_item.chain(of_collection).flat_map(|(_, all)| all);

    // A mapping that lists its resources leaves out every other operation on purpose.
    let is_doubted = resource.doubts.iter().any(|one| one.is(Fact::UpdateUnused));
    let all = whole
        .chain(parts)
        .filter(|one| is_doubted || !one.deliberate);
    Some(all.map(|one| one.subject.as_str()).collect())
}

/// The path without the names of its parameters.
fn shape(path: &str) -> String {
    let segments = path.trim_end_matches('/').split('/');
    let blanked = segments.map(|one| if one.starts_with('{') { "{}" } else { one });
    blanked.collect::<Vec<_>>().join("/")
}
