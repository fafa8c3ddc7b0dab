//! Validates the mapping's `hooks`: the points at which a resource calls hand-written Rust code.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::Proposal;
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::Placed;
use crate::model::{NESTED_HOOKS, Presence, Resource};
use std::collections::BTreeSet;

const ATTRIBUTE_HOOKS: [&str; 2] = ["encode", "decode"];

/// The object-level hook points that exist for this resource: `before_update` needs an update, and so on.
fn points(proposal: &Proposal, resource: &Resource) -> impl Iterator<Item = &'static str> {
    let calls = &resource.operations;
    let listed = proposal.list.is_some() || resource.find.is_some();
    let all = [
        ("plan", true),
        ("before_create", true),
        ("before_update", calls.update.is_some()),
        ("before_delete", calls.delete.is_some()),
        ("before_read", calls.read.is_some()),
        ("before_list", listed),
        ("before_then", !calls.then.is_empty()),
        ("after_read", calls.read.is_some()),
        ("after_delete", true),
    ];
    let existing = all.into_iter().filter(|(_, exists)| *exists);
    existing.map(|(place, _)| place)
}

/// The resource's valid hook points, sorted. Reports the others.
pub fn decide(subject: Subject<'_>, resource: &Resource, sink: &mut Sink) -> Vec<String> {
    let mut places = BTreeSet::new();
    for place in subject.entry.into_iter().flat_map(|entry| &entry.hooks) {
        let value = place.value.as_str();
        let known = match value.split_once('.') {
            None => points(subject.proposal, resource).any(|known| known == value),
            Some((of, attribute)) if NESTED_HOOKS.contains(&of) => resource
                .attributes
                .find(attribute)
                .is_some_and(|one| one.presence != Presence::Constant),
            Some((of, attribute)) => {
                ATTRIBUTE_HOOKS.contains(&of) && resource.attributes.contains_key(attribute)
            }
        };
        if known {
            report_same_function(&places, place, sink);
            places.insert(value.to_owned());
            continue;
        }
        let name = &subject.proposal.name;
        let message = format!("`{name}` has no hook point `{value}`");
        let of_attributes = resource.attributes.keys().flat_map(|attribute| {
            ATTRIBUTE_HOOKS
                .iter()
                .map(move |of| format!("{of}.{attribute}"))
        });
        let all = points(subject.proposal, resource)
            .map(str::to_owned)
            .chain(of_attributes)
            .chain(
                address::all(&resource.attributes)
                    .into_iter()
                    .flat_map(|address| NESTED_HOOKS.map(|of| format!("{of}.{address}"))),
            );
        // The hooks of all attributes are too many to list.
        let near = crate::diagnostic::nearest(all, value);
        let known = points(subject.proposal, resource).map(str::to_owned);
        unmatched(
            sink,
            &place.position,
            message,
            value,
            known.chain(near).collect(),
        );
    }
    places.into_iter().collect()
}

/// Reports two hooks that need the same function, whose name is the hook point with underscores for dots.
fn report_same_function(earlier: &BTreeSet<String>, hook: &Placed<String>, sink: &mut Sink) {
    let function = hook.value.replace('.', "_");
    let is_rival = |other: &&String| **other != hook.value && other.replace('.', "_") == function;
    if let Some(other) = earlier.iter().find(is_rival) {
        let message = format!(
            "the hooks `{other}` and `{}` both need a function `{function}`",
            hook.value
        );
        sink.push(
            Diagnostic::error(Code::NameCollision, message)
                .at(&hook.position, "")
                .help("rename one of the attributes"),
        );
    }
}

/// `type_name` if `resource` has read hooks, which its data sources must run too; otherwise empty.
pub fn of_data_source(type_name: &str, resource: Option<&Resource>) -> String {
    let places = resource.into_iter().flat_map(|resource| &resource.hooks);
    let mut places = places.map(String::as_str);
    let reads = |place: &str| {
        matches!(place, "before_read" | "before_list" | "after_read")
            || place.starts_with("decode.")
    };
    match places.any(reads) {
        true => type_name.to_owned(),
        false => String::new(),
    }
}
