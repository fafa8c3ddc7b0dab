//! Finds the property of a request body that carries an attribute.

use super::Attribute;
use tfsdk_conventions::PropertyPath;

impl Attribute {
    /// The attribute's property path in requests, relative to its parent object.
    pub fn request_path(&self) -> Vec<String> {
        let place = if self.sent_at.is_empty() {
            &self.wire
        } else {
            &self.sent_at
        };
        if place.is_empty() {
            return vec![String::new()];
        }
        let (property, _) = PropertyPath::new(place).split_projection();
        PropertyPath::new(property).to_steps()
    }

    /// The first step of [`Self::request_path`].
    pub fn request_property(&self) -> String {
        self.request_path().into_iter().next().unwrap_or_default()
    }
}
