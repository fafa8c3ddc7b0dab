//! Completes the state after an update that failed although a request may have been applied. The server then has the
//! planned or the prior value, and where no refresh can tell, the state must lead the next apply to the configured one.

use crate::convergence::{forget_unread, unite_subsets};
use crate::exchange::Exchange;
use crate::exchange::ledger::Entry;
use crate::resource::RestResource;
use crate::resource::settle::plan_or_prior;
use crate::value::at;
use crate::wire::request::Content;
use tfsdk::Value;

impl RestResource {
    pub(super) fn record_doubts(
        &self,
        exchange: &Exchange<'_>,
        planned: Content<'_>,
        state: &mut Value,
    ) {
        let (attributes, plan, prior) = (self.declaration.attributes, planned.plan, planned.prior);
        let ledger = exchange.writes().ledger.clone();
        let mut sent = Vec::from_iter(ledger.entries().iter().flat_map(Entry::names));
        if sent.is_empty() {
            return;
        }
        // A read takes whatever the state lacks for others'.
        let planned = plan_or_prior(attributes, plan, prior);
        let planned = Value::object(sent.iter().map(|name| (*name, at(&planned, name).clone())));
        for other in [prior, &planned] {
            unite_subsets(attributes, other, state);
            self.unite_shared(other, state);
        }
        for (secret, version) in self.declaration.binding.versions {
            if at(prior, version) != at(plan, version) {
                self.private.get().write_only.remove(*secret);
                sent.extend(sent.contains(secret).then_some(version));
            }
        }
        sent.retain(|name| !self.identity().contains(name));
        forget_unread(attributes, &sent, plan, state);
    }
}
