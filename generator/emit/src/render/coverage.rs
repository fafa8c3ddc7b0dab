//! The result of a live test, with the coverage report, as one HTML page.

use super::templates::Templates;
use crate::files::Problem;
use crate::report::Coverage;
use crate::source::visible_json;

/// # Errors
/// Only a bug in `gen`.
pub fn coverage_page(coverage: &Coverage) -> Result<String, Problem> {
    let data = serde_json::to_string(coverage).map_err(|error| Problem::bug(&error.to_string()))?;
    let view = serde_json::json!({
        "provider": coverage.provider,
        // Inside a script element HTML knows no escapes, and `</script` or `<!--` would end it.
        // With escaped URLs, a search for `://` still shows that the page loads nothing.
        "data": visible_json(&data).replace('<', "\\u003c").replace("://", ":\\/\\/"),
        "style": include_str!("../../templates/coverage/page.css"),
        "script": include_str!("../../templates/coverage/page.js"),
    });
    let page = include_str!("../../templates/coverage/page.html.hbs");
    Templates::compile(&[("coverage", page)])?.fill("coverage", &view)
}
