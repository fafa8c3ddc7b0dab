//! Keeps a required argument apart from a property of the response that only has its name: a request's `type` may
//! choose a kind, while that of the response names the resource. Their enums then have no value in common.

use crate::fit::body::Body;
use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, Kind, Presence, Resource, Returned, Validator};
use crate::source::Tree;
use tfsdk_conventions::PropertyPath;

pub fn separate(subject: Subject<'_>, shapes: &Shapes, resource: &mut Resource) {
    let api = subject.context.api;
    let read = Body::of(shapes.read.clone());
    for (name, attribute) in resource.attributes.iter_mut() {
        if decided::reading_of(subject.entry, name)
            || !is_compared(attribute)
            || !is_other_constant(attribute, &read.at(api, &attribute.wire))
        {
            continue;
        }
        let inner = json_pointer::of(&["attributes", &attribute.wire]);
        if read.at(api, &inner).exists() {
            attribute.sent_at = json_pointer::of(&[&attribute.request_property()]);
            attribute.wire = inner;
        } else {
            attribute.returned = Returned::Never;
        }
        let because =
            "responses have a constant of the same name; `read: always` compares it with that";
        attribute
            .reasons
            .push(infer::reason("returned.namesake", because));
    }
}

fn is_compared(attribute: &Attribute) -> bool {
    attribute.presence == Presence::Required
        && attribute.kind == Kind::String
        && attribute.is_readable()
        && attribute.sent_at.is_empty()
        && !PropertyPath::new(&attribute.wire).is_pointer()
}

fn is_other_constant(attribute: &Attribute, returned: &Body) -> bool {
    let values = returned.schemas.iter().flat_map(|one| &one.values);
    let [constant] = Vec::from_iter(values.filter_map(Tree::as_str))[..] else {
        return false;
    };
    attribute
        .validators
        .iter()
        .any(|validator| match validator {
            Validator::OneOf(sent) => !sent.iter().any(|one| one.eq_ignore_ascii_case(constant)),
            _ => false,
        })
}
