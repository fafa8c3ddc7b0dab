//! The last step of a create: compares the stored object with the plan, and saves the resulting state.

use super::Creation;
use crate::resource::RestResource;
use crate::resource::settle::{Enforced, Written};
use crate::wire::request::{Content, Phase, Sending};
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

impl RestResource {
    /// Compares `last`, the object as the API has it now, with the plan, and sets the state in `response`. `first` is
    /// the state after the create's response, and `followed` is whether other writes came in between.
    pub(super) async fn store_created(
        &self,
        creation: &Creation<'_>,
        first: &Value,
        last: Value,
        followed: bool,
        response: &mut CreateResponse,
    ) -> Vec<Enforced> {
        let (binding, content) = (self.declaration.binding, creation.content);
        let plan = self.with_known_unreturned(content.plan, first);
        let attributes = self.declaration.attributes;
        let sending = |operation, phase| Sending {
            operation,
            attributes,
            content: Content { phase, ..content },
        };
        let update = binding.update.as_ref().filter(|_| followed);
        let then = binding.then.iter().map(|then| Some(&then.operation));
        let mut sent = vec![
            sending(Some(creation.operation), Phase::Create),
            sending(update, Phase::Update),
        ];
        sent.extend(then.map(|operation| sending(operation, Phase::Update)));
        let written = Written {
            exchange: creation.exchange,
            content: Content {
                plan: &plan,
                ..content
            },
            known: first,
            requests: &sent,
        };
        let (state, enforced) = self.settle(written, last, &mut response.diagnostics).await;
        response.created(state);
        enforced
    }
}
