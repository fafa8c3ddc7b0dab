//! The result of a live test, with the coverage report, as one HTML page.

use crate::files::Problem;
use crate::report::Coverage;
use crate::source::visible_json;
use handlebars::{Handlebars, no_escape};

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
    let mut templates = Handlebars::new();
    templates.set_strict_mode(true);
    templates.register_escape_fn(no_escape);
    let page = include_str!("../../templates/coverage/page.html.hbs");
    templates
        .render_template(page, &view)
        .map_err(|error| Problem::bug(&error.to_string()))
}
