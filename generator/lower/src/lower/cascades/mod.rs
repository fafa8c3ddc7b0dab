//! Decides to which resource types each delete cascades. It runs on the finished types and their references, and changes
//! none of them: the runtime adds `force_destroy`. So an existing provider gets a new cascade, whatever its lock has.
//!
//! | Source | Module |
//! | --- | --- |
//! | `on_destroy: {cascades_to: frame}`, less `no_cascade_to` | `stated` |
//! | The description of the delete | `described` |
//! | The lock, so that users keep `force_destroy` if the description changes | here |
//!
//! `link` works out how the provider finds the children.

mod described;
mod link;
mod stated;

use super::reference::operation_index::Calls;
use crate::diagnostic::Sink;
use crate::infer;
use crate::mapping::Mapping;
use crate::model::{
    Attribute, Cascade, Cascades, Kind, Literal, OnDestroy, Presence, Provider, Reason, Resource,
    Returned, Sent, Topic,
};
use crate::openapi::Api;
use link::Parent;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::force_destroy;

/// The previous model, and the types of `--update`.
type Lock<'a> = (Option<&'a Provider>, &'a [String]);

pub(crate) fn add(
    api: &Api,
    mapping: &Mapping,
    lock: Lock<'_>,
    provider: &mut Provider,
    sink: &mut Sink,
) {
    let calls = Calls::new(api);
    let referrers = link::referrers(provider);
    let mut all = BTreeMap::new();
    let mut reasons = BTreeMap::new();
    for (type_name, resource) in &provider.resources {
        let parent = Parent {
            provider,
            type_name,
            resource,
            referrers: referrers
                .get(type_name.as_str())
                .map_or(&[][..], Vec::as_slice),
        };
        let (mut children, declined) = stated::read(parent, mapping, sink);
        let mut inferred = described::children(api, &calls, parent);
        inferred.extend(kept(parent, lock));
        inferred.retain(|child| !declined.contains(&child.resource));
        // A line that names the argument overrules the other arguments of that type.
        inferred.retain(|child| {
            children
                .iter()
                .all(|stated| stated.resource != child.resource)
        });
        children.extend(inferred);
        if !children.is_empty() || !declined.is_empty() {
            let cascades = with_switch(resource, children, declined);
            reasons.insert(type_name.clone(), explain(&cascades));
            all.insert(type_name.clone(), cascades);
        }
    }
    for (type_name, resource) in &mut provider.resources {
        Topic::retract(&[Topic::CASCADE], &mut resource.reasons);
        resource
            .reasons
            .extend(reasons.remove(type_name).into_iter().flatten());
    }
    provider.extensions.cascades = all;
}

/// Whether a delete of `provider`, which has only some types, may cascade to one of the others.
pub(crate) fn may_reach_other_types(
    api: &Api,
    provider: &Provider,
    lock: Option<&Provider>,
) -> bool {
    let calls = Calls::new(api);
    provider.resources.iter().any(|(type_name, resource)| {
        lock.is_some_and(|lock| lock.cascades(type_name).is_some())
            || !described::taken(api, &calls, type_name, resource).is_nothing()
    })
}

fn is_deleted(resource: &Resource) -> bool {
    resource.on_destroy == OnDestroy::Delete && resource.operations.delete.is_some()
}

/// The inferred cascades of the lock that still work, unless `--update` names the type.
fn kept(parent: Parent<'_>, (previous, updates): Lock<'_>) -> Vec<Cascade> {
    if !is_deleted(parent.resource) {
        return Vec::new();
    }
    let Some(previous) = previous else {
        return Vec::new();
    };
    let names = [
        "",
        parent.type_name,
        parent.provider.without_prefix(parent.type_name),
    ];
    if updates
        .iter()
        .any(|update| names.contains(&update.as_str()))
    {
        return Vec::new();
    }
    let locked = previous.cascades(parent.type_name).into_iter();
    locked
        .flat_map(|cascades| &cascades.children)
        .filter(|child| !child.stated)
        .filter_map(|child| {
            parent
                .link(&child.resource, &child.attribute, &child.parent_attribute)
                .ok()
        })
        .collect()
}

fn with_switch(
    resource: &Resource,
    mut children: Vec<Cascade>,
    declined: BTreeSet<String>,
) -> Cascades {
    children.sort();
    children.dedup();
    let namesake = resource.attributes.get(force_destroy::NAME);
    let forced_by = if children.is_empty() {
        ""
    } else if namesake.is_none_or(can_force) {
        force_destroy::NAME
    } else {
        force_destroy::OTHER_NAME
    };
    Cascades {
        forced_by: forced_by.to_owned(),
        children,
        declined,
    }
}

/// Whether the resource's own `force_destroy` means the same: it is `extra`, or a parameter of the delete.
fn can_force(attribute: &Attribute) -> bool {
    attribute.kind == Kind::Boolean
        && matches!(
            attribute.presence,
            Presence::Optional | Presence::OptionalComputed
        )
        && (attribute.sent, attribute.returned) == (Sent::Never, Returned::Never)
        && attribute.default != Some(Literal::Boolean(true))
        && !attribute.replaces
        && !attribute.write_only
}

fn explain(cascades: &Cascades) -> Vec<Reason> {
    let reason = |child: &Cascade| {
        let children = format!(
            "the `{}` objects whose `{}` refers to it",
            child.resource, child.attribute
        );
        if child.stated {
            infer::reason(
                "cascade.stated",
                format!("the mapping says that its delete takes {children}"),
            )
        } else {
            infer::reason(
                "cascade.described",
                format!("the document says that its delete takes {children}"),
            )
        }
    };
    cascades.children.iter().map(reason).collect()
}
