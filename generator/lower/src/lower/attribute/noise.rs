//! Leaves the attributes out of a resource that the field conventions marked as noise.

use super::scope::Scope;

use crate::model::{Attribute, AttributeMap, Fact, Reason};

/// Removes the marked attributes, except those whose address `is_named`. Returns why.
pub fn leave_out(
    attributes: &mut AttributeMap,
    scope: &Scope,
    is_named: &dyn Fn(&str) -> bool,
) -> Vec<Reason> {
    let mut removed = Vec::new();
    remove(attributes, "", is_named, &mut removed);
    scope.likely.borrow_mut().retain(|(secret, _)| {
        let mut inside = removed
            .iter()
            .filter_map(|(outer, _)| secret.strip_prefix(outer.as_str()));
        !inside.any(|rest| rest.is_empty() || rest.starts_with('.'))
    });
    let reasons = removed.iter().map(|(address, because)| {
        let fix = format!("`{address}: {{ignore: false}}` keeps it");
        Fact::Omitted.because(format!("`{address}` is left out: {because}; {fix}"))
    });
    reasons.collect()
}

pub fn is_marked(attribute: &Attribute) -> bool {
    mark(attribute).is_some()
}

fn mark(attribute: &Attribute) -> Option<&Reason> {
    attribute
        .reasons
        .iter()
        .find(|reason| reason.is(Fact::Noise))
}

/// Asked first, because changing a nested object copies it.
fn contains_marked(attribute: &Attribute) -> bool {
    let mut members = attribute
        .kind
        .object()
        .into_iter()
        .flat_map(|all| all.values());
    members.any(|one| is_marked(one) || contains_marked(one))
}

fn remove(
    attributes: &mut AttributeMap,
    prefix: &str,
    is_named: &dyn Fn(&str) -> bool,
    removed: &mut Vec<(String, String)>,
) {
    // An object needs at least one attribute.
    if !attributes.values().all(is_marked) {
        attributes.retain(|name, attribute| {
            let Some(mark) = mark(attribute) else {
                return true;
            };
            let address = format!("{prefix}{name}");
            let stays = is_named(&address);
            removed.extend((!stays).then(|| (address, mark.because.clone())));
            stays
        });
    }
    for (name, attribute) in attributes {
        if contains_marked(attribute)
            && let Some(members) = attribute.kind.object_mut()
        {
            remove(members, &format!("{prefix}{name}."), is_named, removed);
        }
    }
}
