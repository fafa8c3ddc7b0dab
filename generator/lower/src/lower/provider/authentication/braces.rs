//! Decides whether the braces in a scope or a field of a token request are a placeholder.
//!
//! | `tenants/{tenant}/write`, beside a server variable `tenant` | The provider sends |
//! | --- | --- |
//! | Is in the lock | What it sent before. Up to 0.1.6, that was this very text |
//! | Is written in the mapping | The variable's value in place of `{tenant}` |
//! | Is the document's name of a scope | This very text |

use crate::mapping::Mapping;
use crate::model::Provider;
use std::collections::BTreeSet;

/// Must run once the provider has its scopes and variables.
pub fn decide(provider: &mut Provider, mapping: &Mapping, locked: Option<&Provider>) {
    let is_literal = |text: &&String| match locked {
        Some(locked) if locked.token_templates().any(|other| other == *text) => {
            locked.extensions.literal_braces.contains(*text)
        }
        _ => !is_written(mapping, text),
    };
    let literal = BTreeSet::from_iter(provider.token_templates().filter(is_literal).cloned());
    provider.extensions.literal_braces = literal;
}

fn is_written(mapping: &Mapping, text: &String) -> bool {
    mapping.provider.auth.values().any(|entry| {
        let scopes = entry.scopes.iter().flatten();
        scopes
            .chain(entry.fields.values())
            .any(|written| written == text)
    })
}
