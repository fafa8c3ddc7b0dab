//! Merges a locked resource with the inferred one for the same operations. Each part keeps its locked decisions unless a
//! mapping key that governs it has changed:
//!
//! | Part | Keys |
//! | --- | --- |
//! | The key | `id` |
//! | Parameters, body styles and envelopes | `create`, `read`, `update`, `delete` |
//! | Follow-up requests | `then`, `members` |
//! | Attributes | Their own, and those of the parts that use them |
//! | The mark of a deleted object | `soft_delete` |
//! | Waits | `wait` |
//! | Timeouts | `timeouts`, `wait` |

use super::attempt::Attempt;
use super::key::{self, Key};
use super::{follow_ups, paths, references, requests, soft_delete, waits};
use crate::lower::locked::attribute::{
    MappingControl, Merge, TypeMapping, Usage, moved_properties,
};
use crate::lower::locked::entry::Changed;
use crate::lower::locked::entry::Line;
use crate::lower::locked::fit::Concessions;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::place::Place;
use crate::lower::locked::role;
use crate::mapping::ResourceMapping;
use crate::mapping::keys::ResourceKey;
use crate::model::{Presence, Resource, Sent};
use std::collections::BTreeSet;

/// Returns the inferred `resource` with the decisions of the locked one. `deferred` has the attribute entries that are
/// applied afterwards, and `concessions` what is left to inference because an earlier merge did not fit the document.
/// `None` if a new operation needs an argument that existing configurations lack.
pub fn merged(
    attempt: Attempt<'_>,
    mut resource: Resource,
    changed: &Changed,
    concessions: &Concessions,
    deferred: &ResourceMapping,
) -> Option<Resource> {
    let Attempt {
        subject, locked, ..
    } = attempt;
    let name = &subject.proposal.name;
    let of_type = TypeMapping {
        mapping: subject.context.mapping,
        entry: subject.entry,
        name,
    };
    let place = Place::of_resource(subject.context.api, &attempt.lock.index, &resource);

    // The requests are chosen first, because the attributes must serve them.
    let key = if concessions.key {
        Key::Conceded
    } else if paths::writes_other_key(attempt, &resource) {
        Key::Mapped
    } else {
        Key::choose(locked, &resource, changed, &place)
    };
    let mut needs = requests::needs(attempt, &resource, changed, key);
    // States hold the locked key, so the attribute merge must not change the parts for which inference differs.
    if key == Key::Locked {
        needs
            .unchanged
            .extend(key::unchanged_parts(locked, &resource).cloned());
    }
    // The inferred follow-up requests stay as they are after an edit of `then` or `members`, or of a key that may
    // reshape any attribute, such as `variants`.
    let mut follow_ups = None;
    if !changed.reshapes() && !changed.affects_follow_ups() {
        follow_ups = Some(follow_ups::choose(attempt, &resource, of_type, &mut needs));
    }

    let merge = Merge {
        usage: Usage::Configured,
        mapping: MappingControl {
            of_type,
            edited_keys: changed,
            redefined: redefined_addresses([locked, &resource], changed, key),
            moved_properties: moved_properties(&locked.attributes, &resource.attributes),
            pending_entries: deferred.attributes.keys().cloned().collect(),
        },
        requests: needs,
        misfits: &concessions.attributes,
        had_update: locked.operations.update.is_some(),
        has_update: resource.operations.update.is_some(),
    };
    let (attributes, renames) = merge.attributes(&locked.attributes, &resource.attributes, &place);
    resource.attributes = attributes;
    references::rename(&mut resource, &renames);

    requests::restore(attempt, &mut resource, changed, key);
    if let Some(follow_ups) = follow_ups {
        follow_ups.apply(&mut resource);
    }
    if !changed.has(ResourceKey::SoftDelete) {
        soft_delete::keep(locked, name, &mut resource, &place);
    }
    if !changed.has(ResourceKey::Wait) {
        waits::keep(attempt, &mut resource);
    }
    if !changed.has_any(&[
        ResourceKey::Timeouts.into(),
        ResourceKey::Wait.into(),
        Line::DefaultTimeouts,
    ]) {
        for (step, seconds) in &locked.waiting.timeouts {
            resource.waiting.timeouts.entry(*step).or_insert(*seconds);
        }
    }
    references::drop_dangling(&mut resource);
    if resource.operations.update.is_none() {
        force_replacement(&mut resource);
    }
    // The caller then tries again without the new operations. An overruled key may ask for new arguments.
    if !key.is_overruled() && needs_new_argument(locked, &resource) {
        return None;
    }
    Some(resource)
}

/// The addresses that the changed keys redefine, in the locked and in the inferred resource.
fn redefined_addresses(resources: [&Resource; 2], changed: &Changed, key: Key) -> BTreeSet<String> {
    let mut redefined = BTreeSet::new();
    for resource in resources {
        if key.is_overruled() {
            redefined.extend(resource.import.iter().cloned());
        }
        if changed.has(Line::ProviderParameters) {
            redefined.extend(resource.from_provider.keys().cloned());
        }
        if changed.affects_follow_ups() {
            redefined.extend(follow_ups::switched(resource));
            let carried = resource
                .operations
                .then
                .iter()
                .flat_map(follow_ups::attributes);
            redefined.extend(carried.map(str::to_owned));
        }
    }
    redefined
}

/// Without an update, a body argument can only change by replacement, unless a follow-up request sends it. A write-only
/// argument is in no state, so no plan sees it change.
fn force_replacement(resource: &mut Resource) {
    let mut updatable = follow_ups::updated(resource);
    updatable.extend(follow_ups::switched(resource));
    for (name, attribute) in resource.attributes.clone().iter() {
        let is_stored_body_argument = attribute.presence.is_argument()
            && attribute.sent != Sent::Never
            && !attribute.write_only;
        // An attribute about which the mapping has decided anything is left as it is.
        let needs_no_change =
            attribute.replaces || attribute.is_mapped() || updatable.contains(name);
        if is_stored_body_argument
            && !needs_no_change
            && let Some(attribute) = resource.attributes.find_mut(name)
        {
            attribute.replaces = true;
        }
    }
}

/// Whether an operation that the lock lacks has a required parameter that only a new argument can fill, as
/// `PUT /orgs/{org}/teams/{id}` has for a team without `org`. An update that repeats the create needs nothing new.
fn needs_new_argument(locked: &Resource, merged: &Resource) -> bool {
    // `import` has the parts of the key, which do not count as new arguments.
    let is_new_argument = |name: &str| {
        locked.attributes.find(name).is_none() && !merged.import.iter().any(|part| part == name)
    };
    let is_required = |name: &&str| {
        let attribute = merged.attributes.find(name);
        attribute.is_some_and(|one| one.presence == Presence::Required)
    };
    role::calls(&merged.operations)
        .filter(|(role, _)| role::call(&locked.operations, *role).is_none())
        .filter(|(_, call)| !is_same_call(call, &merged.operations.create))
        .any(|(_, call)| {
            let in_path = call.path_parameters.values().map(String::as_str);
            let required = call.parameters().filter(is_required);
            in_path.chain(required).any(is_new_argument)
        })
}
