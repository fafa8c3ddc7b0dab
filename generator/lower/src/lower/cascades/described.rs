//! Finds the children that a delete takes according to its description.
//!
//! | The description of the hive's delete names | Children |
//! | --- | --- |
//! | its frames | The frames below the hive's path, or with a reference to it |
//! | its descendants | The objects below its path, and the hives whose parent it is |
//! | everything in it | Those, and the objects with a required reference to it |

use super::link::{Parent, Referrer};
use crate::lexicon::cascades::Taken;
use crate::lexicon::{last_word, split};
use crate::lower::reference::operation_index::Calls;
use crate::model::{Argument, Cascade, Presence, Resource, Sent};
use crate::naming;
use crate::openapi::{Api, Location, Shape};

/// What the description of the resource's delete, and of the options that it always sends, says.
pub fn taken(api: &Api, calls: &Calls, type_name: &str, resource: &Resource) -> Taken {
    if !super::is_deleted(resource) {
        return Taken::default();
    }
    let call = resource.operations.delete.as_ref();
    let Some((call, delete)) = call.and_then(|call| Some((call, calls.of(api, call)?))) else {
        return Taken::default();
    };
    let mut text = format!("{}\n{}", delete.summary, delete.description);
    let (mut sent, mut unsent) = (Vec::new(), Vec::new());
    for parameter in delete
        .parameters
        .iter()
        .filter(|parameter| parameter.location == Location::Query)
    {
        let is_on = matches!(call.query.get(&parameter.name), Some(Argument::Constant(value)) if value == "true");
        let name = naming::fold(&parameter.name);
        if is_on {
            text = format!("{text}\n{name} {}", parameter.description);
            sent.push(name);
        } else if parameter
            .schema
            .as_ref()
            .is_some_and(|schema| api.schema(schema).shape == Shape::Boolean)
        {
            unsent.push(name);
        }
    }
    Taken::of(&text, &last_word(type_name), &sent, &unsent)
}

pub fn children(api: &Api, calls: &Calls, parent: Parent<'_>) -> Vec<Cascade> {
    if parent.referrers.is_empty() {
        return Vec::new();
    }
    let taken = taken(api, calls, parent.type_name, parent.resource);
    (parent.referrers.iter())
        .filter(|child| child.is_single() && is_taken(&taken, parent, child))
        .filter(|child| !is_managed_by_parent(parent.resource, child))
        .filter_map(|child| {
            parent
                .link(child.type_name, child.address, &child.reference.attribute)
                .ok()
        })
        .collect()
}

fn is_taken(taken: &Taken, parent: Parent<'_>, child: &Referrer<'_>) -> bool {
    // In these two cases, the description also confirms a tentative reference.
    if taken.nouns.contains(&last_word(child.type_name)) && is_main_link(parent, child) {
        return true;
    }
    if is_in_path(child) || is_tree_link(parent, child) {
        return taken.descendants || taken.everything;
    }
    taken.everything && is_required(child) && !child.reference.tentative
}

fn is_in_path(child: &Referrer<'_>) -> bool {
    let create = &child.resource.operations.create;
    create
        .path_parameters
        .values()
        .any(|name| name == child.address)
}

/// Whether it is the `parent_id` of the parent's own type, and not a link such as `replaced_by`.
fn is_tree_link(parent: Parent<'_>, child: &Referrer<'_>) -> bool {
    child.type_name == parent.type_name && split(child.address).iter().any(|word| word == "parent")
}

/// Of a task's `project_id` and its optional `source_project_id`, only the first makes it the project's.
fn is_main_link(parent: Parent<'_>, child: &Referrer<'_>) -> bool {
    let mut of_same_type = parent
        .referrers
        .iter()
        .filter(|other| other.type_name == child.type_name);
    is_required(child) || !of_same_type.any(is_required)
}

fn is_required(child: &Referrer<'_>) -> bool {
    let chain = child
        .resource
        .attributes
        .chain_to(child.address)
        .unwrap_or_default();
    is_in_path(child)
        || chain
            .iter()
            .all(|attribute| attribute.presence == Presence::Required)
}

/// Whether the parent's updates create such children, as `members` or a list in its body do. Terraform then manages them,
/// but does not destroy them first. The runtime itself recognises those that only the create has made.
fn is_managed_by_parent(parent: &Resource, child: &Referrer<'_>) -> bool {
    let collection = naming::plural(&last_word(child.type_name));
    let has_argument = (parent.attributes.get(&collection)).is_some_and(|list| {
        list.presence.is_argument() && !list.replaces && list.sent != Sent::OnCreate
    });
    let create = &child.resource.operations.create;
    let mut requests = parent.operations.then.iter();
    has_argument
        || requests.any(|then| (then.call.method, &then.call.path) == (create.method, &create.path))
}
