//! Tells the elements of a plural data source what the mapping's lines mean for its resource. A list has no requests,
//! so it cannot work that out from its own schema.

use crate::infer::json_pointer;
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::tree_overrides::Listed;
use crate::lower::context::Subject;
use crate::lower::field;
use crate::lower::overrides::renaming;
use crate::lower::reference::response_property::{self, Found};
use crate::model::{Fact, Kind, Presence, Resource};
use crate::source::Position;
use std::rc::Rc;

/// Records in `scope` each attribute of `resource` that has `from`, `to` or `undocumented`.
pub fn follow(subject: Subject<'_>, resource: &Resource, scope: &mut Scope) {
    for address in Vec::from_iter(scope.overrides.placed().cloned()) {
        let renamed = match subject.entry {
            Some(entry) => renaming::followed(&address, entry),
            None => address.clone(),
        };
        let Some(attribute) = resource.attributes.find(&renamed) else {
            continue;
        };
        let listed = Listed {
            read: field::steps_of(&attribute.wire),
            is_argument: attribute.presence != Presence::Computed,
            corrects_document: attribute.is(Fact::MappedFrom)
                && documented(subject, resource, &renamed).is_none(),
        };
        Rc::make_mut(&mut scope.overrides)
            .listed
            .insert(address, listed);
    }
}

/// The schema that the resource's read has at the place of the attribute `address`.
fn documented(subject: Subject<'_>, resource: &Resource, address: &str) -> Option<Position> {
    let (context, read) = (subject.context, resource.operations.read.as_ref()?);
    let response = context.operation(subject.proposal.read)?.success()?;
    let mut pointer = json_pointer::normalize(&read.unwraps);
    for (end, _) in address.match_indices('.') {
        let outer = resource.attributes.find(&address[..end])?;
        if !outer.inline {
            pointer += &json_pointer::normalize(&outer.wire);
        }
        if !matches!(outer.kind, Kind::Object(_)) {
            pointer += "/*";
        }
    }
    pointer += &json_pointer::normalize(&resource.attributes.find(address)?.wire);
    match response_property::find(context.api, response, &pointer) {
        Found::At(schema) => Some(schema),
        Found::Open | Found::Missing => None,
    }
}
