//! Defines how a raw request differs from the one that the model would send, and applies that to a copy of the model.
//!
//! | Encoding of an update that removes `motto` | Body |
//! | --- | --- |
//! | `removal: Null` | `{"motto": null}` |
//! | `removal: Empty`, and a dialect with the full style | `{"name": "tf-abc", "motto": ""}` |

use crate::plan::DEEPEST;
use crate::table::{Dialect, Removal, Style, full_template};
use gen_model::model::{AttributeMap, Body, Clear, Kind, Mask, Method, Operation, Resource, Sent};
use serde_json::Value as Json;

/// How a request differs from the model's.
#[derive(Clone, Default, PartialEq)]
pub struct Encoding {
    /// A property around the create's body, such as `pet` in `{"pet": {…}}`.
    pub create_wrap: Option<String>,
    /// The update's body style, field mask, envelope and the like.
    pub dialect: Dialect,
    /// How an argument that is no longer configured is sent; `None` for the model's way.
    pub removal: Option<Removal>,
    /// Top-level attributes that are strings, although the document says that they are numbers.
    pub strings: Vec<String>,
    /// Another operation to send in place of the update.
    pub operation: Option<Operation>,
}

impl Encoding {
    /// Whether it is for the resource's own update, and not for another operation in its place.
    pub(super) fn uses_own_update(&self) -> bool {
        self.operation.is_none()
    }

    /// A copy of the resource whose requests have this encoding.
    pub(super) fn applied_to(&self, resource: &Resource) -> Resource {
        let mut resource = resource.clone();
        let template = full_template(&resource);
        let operations = &mut resource.operations;
        if let Some(wrap) = &self.create_wrap {
            operations.create.wraps.clone_from(wrap);
        }
        match (&self.operation, &mut operations.update) {
            (Some(other), update) => *update = Some(other.clone()),
            (None, Some(update)) => self.dialect.apply_to(update, template),
            (None, None) => {}
        }
        // The dialect may add a create-only argument to updates (`with`), or take one out of them (`without`).
        for (name, sent) in [
            (&self.dialect.with, Sent::Always),
            (&self.dialect.without, Sent::OnCreate),
        ] {
            if let Some(attribute) = name
                .as_ref()
                .and_then(|name| resource.attributes.get_mut(name))
            {
                attribute.sent = sent;
            }
        }
        for name in &self.strings {
            if let Some(attribute) = resource.attributes.get_mut(name) {
                (attribute.kind, attribute.validators) = (Kind::String, Vec::new());
            }
        }
        match self.removal {
            Some(Removal::Plain) => clear_all(&mut resource.attributes, Clear::ByBody, DEEPEST),
            Some(Removal::Null) => clear_all(&mut resource.attributes, Clear::Null, DEEPEST),
            Some(Removal::Empty) => clear_all(&mut resource.attributes, Clear::Empty, DEEPEST),
            // For `Initial`, the caller sends the initial value like any other.
            Some(Removal::Initial) | None => {}
        }
        resource
    }
}

impl Dialect {
    /// `full_template` is the mapping's body template, if any, with all arguments in place of the changed ones.
    fn apply_to(&self, update: &mut Operation, full_template: Option<Json>) {
        match self.style {
            Some(Style::Full) => {
                update.body =
                    full_template.map_or(Body::Full, |template| Body::Fixed(template.to_string()))
            }
            Some(Style::Changed) => update.body = Body::Changed,
            Some(Style::Echo) => update.body = Body::Echo,
            None => {}
        }
        if let Some(name) = &self.mask {
            update.mask = Some(Mask::Joined(name.clone()));
        }
        if let Some(wrap) = &self.wrap {
            update.wraps.clone_from(wrap);
        }
    }
}

/// Makes every attribute, down to `depth` levels of nested objects, be removed by `clear`.
fn clear_all(attributes: &mut AttributeMap, clear: Clear, depth: usize) {
    for attribute in attributes.values_mut() {
        // A reset, such as a documented default, would decide the request in place of `clear`.
        attribute.reset = None;
        // Such an attribute is null in every request that has no value for it, and not only in a removal.
        if attribute.clear != Clear::AlwaysNull {
            attribute.clear = clear;
        }
        if let (Kind::Object(members), Some(depth)) = (&mut attribute.kind, depth.checked_sub(1)) {
            clear_all(members, clear, depth);
        }
    }
}

impl Style {
    /// The style of the model's update. `None` for a JSON Patch, or a body that the mapping spells out.
    pub fn of(update: &Operation) -> Option<Self> {
        match (&update.body, update.method) {
            (Body::Changed, _) | (Body::ByMethod, Method::Patch)
                if !update.media_type.contains("json-patch") =>
            {
                Some(Self::Changed)
            }
            (Body::Full, _) | (Body::ByMethod, Method::Put | Method::Post) => Some(Self::Full),
            (Body::Echo, _) => Some(Self::Echo),
            _ => None,
        }
    }
}
