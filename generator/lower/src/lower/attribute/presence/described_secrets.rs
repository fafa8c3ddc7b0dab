//! Hides the values that a name, a description or an example shows to be secrets.

use super::{Decided, Facts};
use crate::infer;
use crate::lexicon::secrets;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::secrets::{is_masked, is_partly_masked};
use crate::model::Kind;
use crate::openapi::Schema;
use crate::source::Tree;
use tfsdk_conventions::is_listed;

/// Comes after the decision about removal, so that removing such a value still clears it.
pub fn hide(facts: &Facts<'_>, decided: &mut Decided) {
    if decided.sensitive {
        return;
    }
    if facts.is_in_jwk && secrets::is_private_in_jwk(facts.name) || is_evident(facts) {
        decided.sensitive = true;
        let because =
            "its name, description or example is that of a secret; `sensitive: false` shows it";
        decided
            .reasons
            .push(infer::reason("sensitive.described", because));
    }
}

fn is_evident(facts: &Facts<'_>) -> bool {
    let schema = facts.schema;
    let description = &schema.description;
    if !schema.values.is_empty() || is_listed(&schema.format, "date date-time") {
        return false;
    }
    if *facts.kind == Kind::Integer {
        return facts.name.contains("cv") && secrets::is_named(facts.name, description);
    }
    let is_shown_elsewhere = || facts.shapes.all().any(|one| is_shown(facts.name, one));
    // The description of a masked argument may well say "masked" or "the last four".
    facts.kind.innermost().is_text()
        && (secrets::is_named(facts.name, description)
            || is_shown(facts.name, schema)
            || is_shown_elsewhere() && !secrets::is_denied(facts.name, description)
            || is_masked_argument(facts.shapes) && !secrets::is_denied(facts.name, ""))
}

/// Whether the description or the example in one body shows a secret.
fn is_shown(name: &str, schema: &Schema) -> bool {
    let example = schema.example.as_ref().and_then(Tree::as_str);
    secrets::is_described(name, &schema.description)
        || example.is_some_and(secrets::is_shown_by)
        || secrets::is_shown_by(&schema.description)
}

/// A mask that only responses have is no secret, but the value that a request sends in its place is one.
fn is_masked_argument(shapes: &Shapes) -> bool {
    shapes.request().is_some()
        && shapes
            .all()
            .any(|one| is_masked(one) || is_partly_masked(one))
}
