//! Finds the property of a request body that carries an attribute.

use super::Attribute;
use crate::source::Pointer;

impl Attribute {
    /// The attribute's property path in requests, relative to its parent object.
    pub fn request_path(&self) -> Vec<String> {
        let place = if self.sent_at.is_empty() {
            &self.wire
        } else {
            &self.sent_at
        };
        match place.starts_with('/') {
            true => Pointer::parse(place)
                .segments()
                .take_while(|step| !converts(step))
                .collect(),
            false => vec![place.clone()],
        }
    }

    /// The first step of [`Self::request_path`].
    pub fn request_property(&self) -> String {
        self.request_path().into_iter().next().unwrap_or_default()
    }
}

/// Whether the step describes the shape of the value: `*`, `{}` or `{name=value}`.
fn converts(step: &str) -> bool {
    let members = step
        .strip_prefix('{')
        .and_then(|rest| rest.strip_suffix('}'));
    step == "*" || members.is_some_and(|inner| inner.is_empty() || inner.contains('='))
}
