//! Merges the values that a JSON:API object has twice: its `id` again under `attributes`, and the id of another object
//! as both an attribute and a relationship.

use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;

use crate::model::{Attribute, AttributeMap, Presence, Returned};
use tfsdk_conventions::suggestion::Suggestion;

pub fn merge(subject: Subject<'_>, shapes: &Shapes, attributes: &mut AttributeMap) {
    for copy_name in Vec::from_iter(attributes.keys().cloned()) {
        let Some((section, name)) = copy_name.split_once('_') else {
            continue;
        };
        let (Some(own), Some(copy)) = (attributes.get(name), attributes.get(&copy_name)) else {
            continue;
        };
        if !copy.wire.starts_with(&format!("/{section}/"))
            || decided::refers_to(subject.entry, &copy_name)
        {
            continue;
        }
        let merged = match section {
            "attributes" if name == "id" && !takes_inner_id(subject, shapes) => Some(own.clone()),
            "relationships" if name.ends_with("_id") || name.ends_with("_ids") => {
                with_relationship(own, copy)
            }
            _ => None,
        };
        if let Some(mut merged) = merged {
            let undo = Suggestion::at(["attributes", &copy_name]).set("ignore", false);
            let because = format!(
                "`{}` and `{}` have the same value; {undo} keeps both",
                own.wire, copy.wire
            );
            merged
                .reasons
                .push(infer::reason("field.json_api_copy", because));
            attributes.insert(name.to_owned(), merged);
            attributes.remove(&copy_name);
        }
    }
}

/// Whether a request requires `attributes.id`, or the create declares it apart from responses.
fn takes_inner_id(subject: Subject<'_>, shapes: &Shapes) -> bool {
    let api = subject.context.api;
    let outer = Field::named(shapes, "attributes").bodies;
    let ids = outer.map(|one| Some(api.schema(&one.schema).property("id")?.into()));
    let mut requests = ids.create.iter().chain(&ids.update);
    let is_required = requests.any(|one| one.required && !api.schema(&one.schema).read_only);
    let is_declared = ids.create.as_ref().is_some_and(|sent| {
        ids.read
            .as_ref()
            .is_none_or(|read| read.schema != sent.schema)
    });
    is_required || is_declared
}

/// The one of them that requests take. `None` if they take both.
fn with_relationship(attribute: &Attribute, relationship: &Attribute) -> Option<Attribute> {
    let (kept, other) = match (attribute.presence, relationship.presence) {
        (_, Presence::Computed) => (attribute, relationship),
        (Presence::Computed, _) => (relationship, attribute),
        _ => return None,
    };
    let mut kept = kept.clone();
    if kept.returned == Returned::Never {
        // The server may choose a value for an optional one.
        if kept.kind != other.kind || kept.presence != Presence::Required {
            return None;
        }
        if kept.sent_at.is_empty() {
            kept.sent_at = json_pointer::normalize(&kept.wire);
        }
        kept.wire.clone_from(&other.wire);
        kept.returned = other.returned;
    }
    Some(kept)
}
