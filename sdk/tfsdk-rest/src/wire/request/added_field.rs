//! Adds a field to a finished form body. The client does that with a credential, which no hook or log has seen by then.
//!
//! ```text
//! name=a    ->    access_token=…&name=a
//! ```

use super::{Request, multipart, path};
use crate::declaration::Method;
use http::HeaderValue;

const URL_ENCODED: &str = "application/x-www-form-urlencoded";

impl Request {
    /// The request with a further field. A write without a body gets a form. `None` if the body is of another type.
    pub(crate) fn with_field(mut self, name: &str, value: &str) -> Option<Self> {
        if self.body.is_none() && matches!(self.method, Method::Post | Method::Put | Method::Patch)
        {
            self.media_type = HeaderValue::from_static(URL_ENCODED);
        }
        let media_type = self.media_type.to_str().ok()?;
        let body = self.body.as_deref().unwrap_or_default();
        let start = if let Some(boundary) = media_type.strip_prefix(multipart::BEFORE_BOUNDARY) {
            multipart::text_part(boundary, name, value)
        } else if media_type.to_ascii_lowercase().starts_with(URL_ENCODED) {
            let separator = if body.is_empty() { "" } else { "&" };
            format!("{}={}{separator}", path::encode(name), path::encode(value))
        } else {
            return None;
        };
        self.body = Some([start.as_bytes(), body].concat().into());
        Some(self)
    }
}
