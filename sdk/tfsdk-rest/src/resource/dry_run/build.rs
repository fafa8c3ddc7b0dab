//! Builds one request as the provider would, and describes it for printing. The idempotency key differs in each run, so it
//! is replaced.
//!
//! ```text
//! POST /drinks
//! idempotency-key: RANDOM_KEY
//! content-type: application/json
//!
//! {"name": "NAME"}
//! ```

use crate::client::observe::{HttpRequest, described};
use crate::declaration::Operation;
use crate::hooks::{Draft, Transforms};
use crate::wire::request::{Decision, Others, Source};
use tfsdk::value::json::Json;

/// `decision` gives the body, `transforms` the jq expressions, and `current` their `$current`.
pub(super) fn build(
    operation: &'static Operation,
    source: Source<'_>,
    decision: Option<&Decision>,
    transforms: Option<Transforms<'_>>,
    current: &Json,
) -> Result<HttpRequest, String> {
    // Some updates send back the object as it was read. Nothing is read here, so that is empty.
    let echoed = Json::object();
    let draft = Draft {
        operation,
        source,
        decision,
        others: Others::echoing(&echoed),
        current: Some(current),
        // Only a request that is really sent has evidence.
        evidence: None,
    };
    let request = draft
        .build(transforms)
        .map_err(|failure| failure.to_string())?;
    let mut description = described(&request, Some(&request.path));
    for (name, value) in &mut description.headers {
        if name.eq_ignore_ascii_case(operation.idempotency_key) {
            "RANDOM_KEY".clone_into(value);
        }
    }
    if request.body.is_some()
        && let Ok(media_type) = request.media_type.to_str()
    {
        let content_type = ("content-type".to_owned(), media_type.to_owned());
        description.headers.push(content_type);
    }
    Ok(description)
}
