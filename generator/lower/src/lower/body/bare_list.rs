//! Handles a resource whose read returns a bare JSON array, and whose request is that array or has exactly one array
//! property. The array is wrapped in an object, so that it becomes one attribute.

use crate::infer::{self, json_pointer};
use crate::lower::field::compatibility;
use crate::lower::field::per_body::Shapes;
use crate::model::{AttributeMap, Presence};
use crate::naming;
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::Position;
use std::rc::Rc;

/// The pointer to all elements of a body.
const WHOLE: &str = "/*";

pub struct BareList {
    /// The property that stands for the list in the schemas.
    property: String,
    /// Whether requests are the bare list too.
    is_sent_bare: bool,
}

impl BareList {
    /// Puts an object around the list in each schema that lacks one. `response` is the position of the read's.
    pub fn wrap(api: &Api, shapes: &mut Shapes, response: &Position, noun: &str) -> Option<Self> {
        let is_list = |schema: &Schema| matches!(schema.shape, Shape::Array(Some(_)));
        let read = shapes.read.clone().filter(|one| is_list(one))?;
        let request = shapes.request()?;
        let is_sent_bare = is_list(request);
        let property = match is_sent_bare {
            true => naming::plural(noun),
            false => {
                let mut lists = request
                    .properties()
                    .iter()
                    .filter(|one| is_list(&api.schema(&one.schema)));
                lists
                    .next()
                    .filter(|_| lists.next().is_none())?
                    .name
                    .clone()
            }
        };
        let mut requests = shapes.create.iter().chain(&shapes.update);
        if requests.any(|one| is_list(one) != is_sent_bare)
            || is_sent_bare && !compatibility::agree(api, request, &read)
        {
            return None;
        }
        let around = |schema: &Position| {
            let list = Property {
                name: property.clone(),
                required: true,
                schema: schema.clone(),
            };
            Rc::new(Schema::around(list, &schema.child("body")))
        };
        let sent = shapes.map(|one| {
            Some(if is_sent_bare {
                around(&one.position)
            } else {
                Rc::clone(one)
            })
        });
        *shapes = Shapes {
            read: Some(around(response)),
            ..sent
        };
        Some(Self {
            property,
            is_sent_bare,
        })
    }

    /// Points the list's attribute at the whole body.
    pub fn place(&self, attributes: &mut AttributeMap) {
        let own = json_pointer::of(&[&self.property]);
        for attribute in attributes.values_mut() {
            let read = json_pointer::normalize(&attribute.wire);
            if attribute.request_property() != self.property
                && !read.starts_with(&format!("{own}/"))
            {
                continue;
            }
            let sent = match attribute.sent_at.as_str() {
                "" => read.clone(),
                other => other.to_owned(),
            };
            let bare = |pointer: &str| match pointer.strip_prefix(&own) {
                Some("") | None => WHOLE.to_owned(),
                Some(steps) => steps.to_owned(),
            };
            attribute.wire = bare(&read);
            if attribute.presence != Presence::Computed {
                attribute.sent_at = if self.is_sent_bare { bare(&sent) } else { sent };
            }
            attribute.reasons.push(infer::reason(
                "field.bare_list",
                "the whole response is this list",
            ));
        }
    }
}
