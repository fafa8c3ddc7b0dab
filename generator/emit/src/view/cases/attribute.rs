//! Derives one more lifecycle test for each attribute, which sets it and, if it can change in place, changes it.

use super::{case, elements};
use crate::model::{AttributeMap, Kind, Literal, Presence, Resource, Sent, Validator};
use tfsdk_cases::Case;

/// The tests of attributes down to `depth` levels, and of all write-only twins, by path. They inherit the user's overrides in the case `base`.
pub fn attribute_cases(resource: &Resource, base: &Case, depth: usize) -> Vec<(String, Case)> {
    let generated = case(resource);
    let paths = paths(&resource.attributes, depth).into_iter();
    let cases = paths.filter_map(|path| {
        let own = focused_case(resource.clone(), &path, &generated, base)?;
        Some((path, own))
    });
    let twins = resource.twins.iter().filter_map(|secret| {
        let own = focused_case(resource.clone(), secret, &generated, base);
        let case = super::twins::case(secret, own.as_ref().unwrap_or(base))?;
        Some((tfsdk_conventions::twin::name(secret), case))
    });
    cases.chain(twins).collect()
}

/// The test of the argument at `path`, which also changes it if only a follow-up request can; `None` if it is no argument,
/// or if `base` tests it.
pub fn attribute_case(resource: &Resource, base: &Case, path: &str) -> Option<Case> {
    let root = path.split('.').next()?;
    let is_argument = |address| {
        let attribute = resource.attributes.find(address);
        attribute.is_some_and(|one| one.presence.is_argument())
    };
    if !is_argument(root) || !is_argument(path) {
        return None;
    }
    let mut focused = resource.clone().limited_to_switched_values();
    let follow_up = resource.operations.then.iter().find(|then| {
        let mut inputs = then.call.inputs();
        let is_sent = inputs.any(|input| input.split('.').next() == Some(root));
        then.when.is_after_update() && !then.is_read() && is_sent
    });
    let mut switches = resource.switches_at(path).into_iter().map(|(then, _)| then);
    let follow_up = follow_up.or_else(|| switches.find(|then| then.when.is_after_update()));
    if let Some(then) = follow_up.filter(|_| !resource.import.iter().any(|key| key == root)) {
        focused
            .operations
            .update
            .get_or_insert_with(|| then.call.clone());
        focused.attributes.get_mut(root)?.sent = Sent::Always;
        if resource.is_switched(path) {
            focused.attributes.find_mut(path)?.sent = Sent::Always;
        }
    }
    let mut own = focused_case(focused, path, &case(resource), base)?;
    if path == root && !resource.state.blocks.contains_key(root) {
        elements::edit(root, resource.attributes.get(root)?, &mut own);
    }
    Some(own)
}

/// `None` if it adds nothing to the case that is `generated` for the whole resource.
fn focused_case(mut resource: Resource, path: &str, generated: &Case, base: &Case) -> Option<Case> {
    focus(&mut resource.attributes, path);
    let mut own = case(&resource);
    let adds_nothing = own
        .create
        .iter()
        .all(|(name, value)| generated.create.get(name) == Some(value))
        && (own.update.is_empty() || own.update == generated.update);
    if adds_nothing && own.skip.is_none() {
        return None;
    }
    inherit(&mut own, generated, base);
    Some(own)
}

fn paths(attributes: &AttributeMap, depth: usize) -> Vec<String> {
    let mut all = Vec::new();
    for (name, attribute) in attributes {
        if depth == 0 || !attribute.presence.is_argument() {
            continue;
        }
        let inner = attribute
            .kind
            .object()
            .map(|members| paths(members, depth - 1))
            .unwrap_or_default();
        if inner.is_empty() {
            all.push(name.clone());
        }
        all.extend(inner.iter().map(|rest| format!("{name}.{rest}")));
    }
    all
}

/// Makes the attribute at `path` required, and the only one that samples may change.
fn focus(attributes: &mut AttributeMap, path: &str) {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let Some(checks) = attributes.get(name).map(|one| one.validators.clone()) else {
        return;
    };
    for (other, attribute) in &mut *attributes {
        if other != name {
            attribute.replaces = true;
            continue;
        }
        attribute.presence = Presence::Required;
        if let Some(members) = attribute.kind.object_mut() {
            focus(members, rest);
        }
    }
    for check in checks {
        if let Validator::OnlyWith { attribute, values } = check
            && let Some(selector) = attributes
                .get_mut(&attribute)
                .filter(|one| one.kind == Kind::String)
        {
            selector.presence = Presence::Required;
            selector.example = values.into_iter().next().map(Literal::String);
        }
    }
}

/// Applies to `own` the user's overrides: the changes from `generated` to `base`.
fn inherit(own: &mut Case, generated: &Case, base: &Case) {
    for name in generated.create.keys().chain(base.create.keys()) {
        if own.create.get(name) == generated.create.get(name) {
            match base.create.get(name) {
                Some(value) => own.create.insert(name.clone(), value.clone()),
                None => own.create.remove(name),
            };
        }
    }
    own.update
        .retain(|name, value| own.create.get(name) != Some(value));
    own.provider.clone_from(&base.provider);
    own.import.clone_from(&base.import);
    own.given.extend(base.given.clone());
    own.not_imported.extend(base.not_imported.clone());
    let mut excused = base.not_applicable.clone();
    excused.retain(|step, _| !generated.not_applicable.contains_key(step));
    own.not_applicable.extend(excused);
}
