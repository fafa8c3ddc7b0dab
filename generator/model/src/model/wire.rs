//! Where the API has an attribute.

use super::Attribute;

impl Attribute {
    /// The properties that lead to it in requests, from the object that has it.
    pub fn request_path(&self) -> Vec<String> {
        let place = if self.sent_at.is_empty() {
            &self.wire
        } else {
            &self.sent_at
        };
        let name = |step: &str| step.replace("~1", "/").replace("~0", "~");
        match place.strip_prefix('/') {
            Some(steps) => steps.split('/').map(name).collect(),
            None => vec![place.clone()],
        }
    }

    /// The property of requests that is or contains it.
    pub fn request_property(&self) -> String {
        self.request_path().into_iter().next().unwrap_or_default()
    }
}
