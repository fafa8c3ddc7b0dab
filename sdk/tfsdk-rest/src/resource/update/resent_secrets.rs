//! Warns when a repair or a retry has sent a secret that the plan did not change. Unless reads show it, nothing proves
//! that the object still had that value: its owner may have rotated it.

use crate::convergence::findings::Mismatch;
use crate::convergence::{Difference, observations};
use crate::declaration::{Attribute, Kind};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::settle::Written;
use crate::value::{is_empty, member, nothing};
use crate::wire::request::{Content, Decision, Phase, SecretValues, is_secret};
use crate::wire::response;
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Step, Value};

impl RestResource {
    /// Compares the ledger with the requests that `decision` needs by itself.
    pub(in crate::resource) fn warn_of_resent_secrets(
        &self,
        exchange: &Exchange<'_>,
        decision: &Decision,
        diagnostics: &mut Diagnostics,
    ) {
        if !Kind::Object(self.declaration.attributes).has(is_secret) {
            return;
        }
        let ledger = exchange.ledger().clone();
        let entries = ledger.entries().iter();
        let sent = entries.flat_map(|one| one.decision.secrets_sent_by(one.operation));
        let mut resent = &SecretValues::from_iter(sent) & &decision.unchanged_secrets();
        for operation in self.update_requests(decision).operations() {
            resent = &resent - &decision.secrets_sent_by(operation);
        }
        if resent.is_empty() {
            return;
        }
        // A refresh would have noticed the rotation of a secret that responses have.
        let returned = self.last_returned(exchange);
        let shown = self.decision(Content::unchanged(&returned));
        let unseen = (&resent - &shown.unchanged_secrets()).into_iter();
        let addresses = BTreeSet::from_iter(unseen.map(|(address, _)| address));
        for address in addresses.difference(ledger.lost()) {
            diagnostics.warning(
                "The update sent an unchanged secret again",
                format!(
                    "The plan did not change `{address}`, but the API rejects a partial update or resets what it \
                     omits, so a request had the value that Terraform knows. If someone has rotated the secret outside \
                     Terraform, set it again there."
                ),
            );
        }
    }

    /// Whether a repair can leave out the secrets in `attribute`, because the update has done so without harm.
    /// `was_blanked`: the server has blanked other values that the update omitted.
    pub(super) fn needs_no_secret(
        &self,
        written: Written<'_>,
        attribute: &Attribute,
        was_blanked: bool,
    ) -> bool {
        if written.content.phase == Phase::Create
            || !is_secret(attribute) && !attribute.kind.has(is_secret)
            || self.carried_by(written).has(attribute.name)
        {
            return false;
        }
        let returned = self.last_returned(written.exchange);
        !was_blanked || is_secret(attribute) && !is_empty(member(&returned, attribute.name))
    }

    /// Records the values outside of collections that a read shows to be lost, so that a repair may send them silently.
    pub(super) fn note_lost(&self, exchange: &Exchange<'_>, differences: &[Difference]) {
        let lost = differences.iter().filter(|one| {
            let mut steps = one.path.steps().iter();
            one.mismatch == Mismatch::Missing && steps.all(|one| matches!(one, Step::Attribute(_)))
        });
        let addresses = lost.map(|one| observations::address(self.declaration, &one.path));
        exchange.ledger().add_lost(addresses);
    }

    /// The object as the last response has it, without the secrets that only the state has.
    fn last_returned(&self, exchange: &Exchange<'_>) -> Value {
        let attributes = self.declaration.attributes;
        match exchange.last_json() {
            Some(json) => response::decode(attributes, &json, "").value,
            None => nothing(attributes),
        }
    }
}
