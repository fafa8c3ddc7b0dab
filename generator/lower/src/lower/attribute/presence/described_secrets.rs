//! Hides the values that a name, a description or an example shows to be secrets, in mapping version 5.

use super::Facts;
use crate::lexicon::secrets;
use crate::mapping::version::Rule;
use crate::model::{Kind, Presence};
use crate::source::Tree;
use tfsdk_conventions::is_listed;

/// A row of the table that decides sensitivity.
pub fn hides(facts: &Facts<'_>, _: Presence) -> Option<bool> {
    if !facts.follows(Rule::DescribedSecrets) {
        return None;
    }
    let is_secret = facts.is_in_jwk && secrets::is_private_in_jwk(facts.name) || is_evident(facts);
    is_secret.then_some(true)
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
    let example = schema.example.as_ref().and_then(Tree::as_str);
    facts.kind.innermost().is_text()
        && (secrets::is_named(facts.name, description)
            || secrets::is_described(facts.name, description)
            || example.is_some_and(secrets::is_shown_by)
            || secrets::is_shown_by(description))
}
