//! Removed keys that survive an update. A plain `PATCH` may merge nested objects or replace them, and a
//! server that replaces them would store or reject a null. So nulls are sent only once a key has survived.

use super::RestResource;
use super::identity::put;
use crate::declaration::{Operation, Step};
use crate::exchange::{Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::reconcile::{Against, reconcile};
use crate::request::{Content, Phase, carries, may_be_merged, with_nulls};
use crate::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

impl RestResource {
    /// Repeats the update with nulls for the removed keys that `stored` still has, and returns the object after that.
    pub(super) async fn remove_leftovers(
        &self,
        exchange: &Exchange<'_>,
        (update, arguments): (&'static Operation, &Value),
        stored: Decoded,
        request: &UpdateRequest<'_>,
        response: &mut UpdateResponse,
    ) -> Result<Decoded, Failure> {
        if !may_be_merged(update) || self.declaration.binding.element.is_some() {
            return Ok(stored);
        }
        let attributes = self.declaration.attributes;
        let state = reconcile(attributes, request.plan, &stored.value, Against::Plan).value;
        let (mut plan, mut prior) = (state.clone(), state.clone());
        let mut names = Vec::new();
        for attribute in attributes
            .iter()
            .filter(|one| carries(update, one, Phase::Update))
        {
            let values @ [planned, before, _] = [&state, request.prior, &stored.value]
                .map(|object| object.attribute(attribute.name).unwrap_or(&Value::Null));
            let value = with_nulls(attribute, values);
            if value != *planned {
                put(&mut plan, attribute.name, value);
                put(&mut prior, attribute.name, before.clone());
                names.push(attribute.name);
            }
        }
        if names.is_empty() {
            return Ok(stored);
        }
        let content = Content {
            phase: Phase::Update,
            config: &plan,
            plan: &plan,
            prior: &prior,
        };
        let reply = self
            .send_update(exchange, update, arguments, content)
            .await?;
        if let Reply::Refused(failure, Refusal::Other) = &reply {
            let detail = format!(
                "The API kept keys that were removed from `{}`, and setting them to null failed: {failure}\n\n\
                 Add them to the configuration, or remove them outside Terraform.",
                names.join("`, `")
            );
            response
                .diagnostics
                .warning("The API kept removed keys", detail);
            return Ok(stored);
        }
        let underway = self.underway(Step::Update, exchange, &reply.carried_out()?, arguments);
        let waited = self.wait_changed(exchange, &underway, request, arguments, response);
        if waited.await?.is_none() {
            return Ok(stored);
        }
        match self.fetch(exchange, arguments).await? {
            Some(found) => self.agreed(exchange, arguments, found).await,
            None => Ok(stored),
        }
    }
}
