//! Lists the secrets that a body has, and those that a write does not change.

use super::decision::{Decision, Effect, Transition};
use super::view::{View, address, carries_nested};
use crate::declaration::{Attribute, Kind, Operation};
use crate::value::is_empty;
use crate::value::secrets::may_be_secret;
use std::collections::BTreeSet;
use tfsdk::Value;

/// Secrets with their addresses. The elements of a collection share an address.
pub(crate) type SecretValues = BTreeSet<(String, Value)>;

/// The addresses of the secrets in which hooks and expressions make a request depart from its decision.
#[derive(Clone, Debug, Default)]
pub(crate) struct RewrittenSecrets {
    /// The new ones that it lacks, and other new values that no read shows.
    pub dropped: BTreeSet<String>,
    /// The unchanged ones that it lacks.
    pub omitted: BTreeSet<String>,
    /// The unchanged ones that it has.
    pub added: BTreeSet<String>,
}

/// A string that no read returns counts as a secret too, since others may have changed it just as unseen.
pub(crate) fn is_secret(attribute: &Attribute) -> bool {
    may_be_secret(attribute) || !attribute.returned && matches!(attribute.kind, Kind::String)
}

impl Decision {
    /// The secrets that keep their value.
    pub(crate) fn unchanged_secrets(&self) -> SecretValues {
        self.secrets(|attribute, _, step| {
            !attribute.kind.members().is_empty() || step.effect(attribute) == Effect::Keep
        })
    }

    /// The secrets in the body of `operation`.
    pub(crate) fn secrets_sent_by(&self, operation: &Operation) -> SecretValues {
        let (sent, repeated) = (self.sent_by(operation), self.repeated_by(operation));
        let is_list = |one: &&Attribute| matches!(one.kind, Kind::List(_) | Kind::Set(_));
        self.without_unchanged_secrets()
            .secrets(|attribute, chain, step| {
                let is_whole = View::of(operation) != View::Merge
                    || repeated.contains(&chain[0].name)
                    || chain[..chain.len() - 1].iter().any(is_list);
                sent.contains(&chain[0].name)
                    && carries_nested(operation, chain, step.phase)
                    && (is_whole || step.effect(attribute).is_change())
            })
    }

    /// The wanted secrets for which `includes` holds, as it does for each attribute around them.
    fn secrets(
        &self,
        includes: impl Fn(&Attribute, &[&Attribute], Transition<'_>) -> bool,
    ) -> SecretValues {
        let mut found = SecretValues::new();
        self.walk(&mut |attribute, chain, step| {
            if is_empty(step.wanted) || !includes(attribute, chain, step) {
                return false;
            }
            if attribute.kind.members().is_empty() && chain.iter().any(|one| is_secret(one)) {
                found.insert((address(chain), step.wanted.clone()));
            }
            true
        });
        found
    }
}
