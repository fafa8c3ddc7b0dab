//! Derives one more lifecycle test for each argument. The *base* case of a resource sets the required arguments and
//! changes one, so most optional ones would never reach the mock:
//!
//! ```text
//! base case        create {name: a}                   update {name: b}
//! for `disk.size`  create {name: a, disk: {size: 1}}  update {disk: {size: 2}}
//! ```
//!
//! Such a case is the ordinary one of an edited copy of the resource, in which that argument is required and all others
//! force replacement. It then gets the user's overrides of the base case.

use super::{case, elements, twins};
use crate::model::{AttributeMap, Kind, Literal, Presence, Resource, Sent, Then, Validator};
use tfsdk_cases::Case;

/// The cases of the arguments down to `depth` levels, and of all write-only twins, by path.
pub fn attribute_cases(resource: &Resource, base: &Case, depth: usize) -> Vec<(String, Case)> {
    let base = Base::new(resource, base);
    let mut cases = Vec::new();
    for path in leaf_paths(&resource.attributes, depth) {
        if let Some(case) = base.case_for(resource.clone(), &path) {
            cases.push((path, case));
        }
    }
    for secret in &resource.twins {
        let of_secret = base.case_for(resource.clone(), secret);
        if let Some(case) = twins::case(secret, of_secret.as_ref().unwrap_or(base.overridden)) {
            cases.push((tfsdk_conventions::twin::name(secret), case));
        }
    }
    cases
}

/// The case of the argument at `path`, which also changes it if only a follow-up request can; `None` if it is no argument,
/// or if `base` tests it.
pub fn attribute_case(resource: &Resource, base: &Case, path: &str) -> Option<Case> {
    let root = root_of(path);
    let is_argument = |address| {
        let attribute = resource.attributes.find(address);
        attribute.is_some_and(|attribute| attribute.presence.is_argument())
    };
    if !is_argument(root) || !is_argument(path) {
        return None;
    }
    let updatable = with_follow_up_as_update(resource, path)?;
    let mut case = Base::new(resource, base).case_for(updatable, path)?;
    if path == root && !resource.state.blocks.contains_key(root) {
        elements::edit(root, resource.attributes.get(root)?, &mut case);
    }
    Some(case)
}

/// The base case as it is generated, and with the user's overrides.
struct Base<'a> {
    generated: Case,
    overridden: &'a Case,
}

impl<'a> Base<'a> {
    fn new(resource: &Resource, overridden: &'a Case) -> Self {
        Self {
            generated: case(resource),
            overridden,
        }
    }

    /// `None` if the base case already sets and changes the argument at `path`.
    fn case_for(&self, mut resource: Resource, path: &str) -> Option<Case> {
        single_out(&mut resource.attributes, path);
        let mut case = case(&resource);
        if case.skip.is_none() && self.covers(&case) {
            return None;
        }
        self.override_values(&mut case);
        self.override_settings(&mut case);
        Some(case)
    }

    fn covers(&self, case: &Case) -> bool {
        let mut created = case.create.iter();
        let has_create =
            created.all(|(name, value)| self.generated.create.get(name) == Some(value));
        let has_update = case.update.is_empty() || case.update == self.generated.update;
        has_create && has_update
    }

    /// Where `case` has the generated value, it takes the user's.
    fn override_values(&self, case: &mut Case) {
        let (generated, overridden) = (&self.generated.create, &self.overridden.create);
        for name in generated.keys().chain(overridden.keys()) {
            if case.create.get(name) != generated.get(name) {
                continue;
            }
            match overridden.get(name) {
                Some(value) => case.create.insert(name.clone(), value.clone()),
                None => case.create.remove(name),
            };
        }
        // An update to the created value would change nothing.
        case.update
            .retain(|name, value| case.create.get(name) != Some(value));
    }

    fn override_settings(&self, case: &mut Case) {
        let overridden = self.overridden;
        case.provider.clone_from(&overridden.provider);
        case.import.clone_from(&overridden.import);
        case.given.extend(overridden.given.clone());
        case.not_imported.extend(overridden.not_imported.clone());
        let mut skipped_by_user = overridden.not_applicable.clone();
        skipped_by_user.retain(|step, _| !self.generated.not_applicable.contains_key(step));
        case.not_applicable.extend(skipped_by_user);
    }
}

/// `disk` for `disk.size`.
fn root_of(path: &str) -> &str {
    path.split_once('.').map_or(path, |(root, _)| root)
}

/// The arguments that have no nested arguments within `depth` levels: `disk` for 1, and `disk.size` for 2.
fn leaf_paths(attributes: &AttributeMap, depth: usize) -> Vec<String> {
    let mut paths = Vec::new();
    for (name, attribute) in attributes {
        if depth == 0 || !attribute.presence.is_argument() {
            continue;
        }
        let nested = match attribute.kind.object() {
            Some(members) => leaf_paths(members, depth - 1),
            None => Vec::new(),
        };
        if nested.is_empty() {
            paths.push(name.clone());
        }
        paths.extend(nested.iter().map(|rest| format!("{name}.{rest}")));
    }
    paths
}

/// A case changes only what the update sends. In this copy, that includes `path` if a follow-up request sends it.
fn with_follow_up_as_update(resource: &Resource, path: &str) -> Option<Resource> {
    let root = root_of(path);
    let mut copy = resource.clone().limited_to_switched_values();
    let is_key = resource.import.iter().any(|key| key == root);
    if !is_key && let Some(follow_up) = follow_up_for(resource, path) {
        let update = &mut copy.operations.update;
        update.get_or_insert_with(|| follow_up.call.clone());
        copy.attributes.get_mut(root)?.sent = Sent::Always;
        if resource.is_switched(path) {
            copy.attributes.find_mut(path)?.sent = Sent::Always;
        }
    }
    Some(copy)
}

/// The request after an update that sends the argument at `path`, or else one that `sets` it.
fn follow_up_for<'r>(resource: &'r Resource, path: &str) -> Option<&'r Then> {
    let sends_it = |then: &&Then| {
        let mut inputs = then.call.inputs();
        !then.is_read() && inputs.any(|input| root_of(input) == root_of(path))
    };
    let sending = resource.operations.then.iter().filter(sends_it);
    let setting = resource.switches_at(path).into_iter().map(|(then, _)| then);
    sending
        .chain(setting)
        .find(|then| then.when.is_after_update())
}

/// Makes the argument at `path` required, and the only one that an update can change.
fn single_out(attributes: &mut AttributeMap, path: &str) {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let Some(validators) = attributes.get(name).map(|own| own.validators.clone()) else {
        return;
    };
    for (other, attribute) in &mut *attributes {
        if other != name {
            attribute.replaces = true;
            continue;
        }
        attribute.presence = Presence::Required;
        if let Some(members) = attribute.kind.object_mut() {
            single_out(members, rest);
        }
    }
    select_variant(attributes, validators);
}

/// An argument that is only allowed with `type = "ssd"` needs that sibling, with that value.
fn select_variant(siblings: &mut AttributeMap, validators: Vec<Validator>) {
    for validator in validators {
        if let Validator::OnlyWith { attribute, values } = validator
            && let Some(discriminator) = siblings.get_mut(&attribute)
            && discriminator.kind == Kind::String
        {
            discriminator.presence = Presence::Required;
            discriminator.example = values.into_iter().next().map(Literal::String);
        }
    }
}
