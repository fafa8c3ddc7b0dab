//! Destroys a resource as `on_destroy` says: deletes the object, resets its values, forgets it, or refuses.

use super::{RestResource, write::Write};
use crate::declaration::{Literal, OnDestroy, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::{at, literal_value, put};
use crate::wire::request::{Content, Decision};
use tfsdk::resource::{DeleteRequest, DeleteResponse};
use tfsdk::{Diagnostics, Value};

/// Advice for an object in use. Terraform destroys a resource before it updates those that referred to it.
const IN_USE_ADVICE: &str = "If another resource refers to it, remove that reference in a separate apply first, for example \
    with `-target`. To do both in one apply, or to replace the object, first apply `lifecycle { create_before_destroy \
    = true }` to this resource. If an object outside Terraform uses it, detach or delete that one. To keep the \
    object, run `terraform state rm`.";

/// Adds advice to a refused delete if the object may be in use.
fn with_in_use_advice(failure: Failure) -> Failure {
    match failure.status() {
        _ if failure.is_in_use() => {
            failure.or_advise(&format!("The object seems to be in use. {IN_USE_ADVICE}"))
        }
        Some(400 | 409 | 422 | 423 | 424) => failure.or_advise(&format!(
            "Check whether the object is in use, protected or busy. {IN_USE_ADVICE}"
        )),
        _ => failure,
    }
}

/// Names the requests that a failed destroy has sent, such as one that switches the object off.
fn with_earlier_requests(exchange: &Exchange<'_>, failure: Failure) -> Failure {
    let ledger = exchange.ledger();
    let operations = ledger.accepted().map(|entry| entry.operation);
    let calls =
        Vec::from_iter(operations.map(|call| format!("{} {}", call.method.http(), call.path)));
    if calls.is_empty() {
        return failure;
    }
    failure.and(&format!(
        "The API has already accepted {} for this destroy, and the provider does not undo that. The next plan shows \
         what has changed.",
        calls.join(" and ")
    ))
}

impl RestResource {
    /// Carries out `on_destroy`. After a delete request, waits until the object is gone.
    pub(super) async fn delete_object(
        &self,
        request: DeleteRequest<'_>,
        response: &mut DeleteResponse,
    ) -> Result<(), Failure> {
        self.check_destroy_allowed(request.prior)?;
        let _locks = self.lock(request.context, &[request.prior]).await?;
        let binding = self.declaration.binding;
        let successor = match binding.on_destroy {
            OnDestroy::Forget => None,
            _ => self.taken_over(request.prior),
        };
        let rest = (successor.as_ref()).and_then(|one| self.left_behind(request.prior, one));
        if successor.is_some() && rest.is_none() {
            self.warn_of_takeover(&mut response.diagnostics);
            return Ok(());
        }
        let prior = rest.as_ref().unwrap_or(request.prior);
        let request = DeleteRequest { prior, ..request };
        let known = Known::nothing().prior(prior);
        match (binding.on_destroy, &binding.delete) {
            (OnDestroy::Forget, _) => {
                let type_name = self.declaration.type_name;
                response.diagnostics.warning(
                    format!("{type_name} was removed from the state, not deleted"),
                    "The provider does not delete objects of this resource type. The object \
                     still exists in the API, and Terraform no longer manages it. If you no \
                     longer need it, remove it outside Terraform.",
                );
                Ok(())
            }
            (OnDestroy::Reset(values), _) => {
                let mut values = values.to_vec();
                if successor.is_some() {
                    values.retain(|(name, _)| binding.owns_listed.contains(name));
                }
                let plan = self.with_values(prior, &values);
                let known = known.config(&plan).plan(&plan);
                let exchange = self
                    .exchange(self.client()?, request.context, known)
                    .keeping_originals();
                let _turn = self.take_turn_for_update(&exchange, prior).await?;
                self.reset(&exchange, &request, &values, &mut response.diagnostics)
                    .await
            }
            (OnDestroy::Delete | OnDestroy::Error, None) | (OnDestroy::Error, Some(_)) => {
                Err(Failure::new(
                    "The API cannot delete objects of this resource type. To stop managing the \
                     object, remove it from the state with `terraform state rm`.",
                ))
            }
            (OnDestroy::Delete, Some(delete)) => {
                let exchange = self.exchange(self.client()?, request.context, known);
                let content = Content::unchanged(request.prior);
                let Some(known) = self.known_to_delete(&exchange, &request).await? else {
                    return Ok(());
                };
                self.renew_tag(&exchange, &known, content).await?;
                let prepared = Box::pin(self.before_delete(&exchange, &known, content)).await;
                let prepared =
                    prepared.map_err(|failure| with_earlier_requests(&exchange, failure))?;
                let decision = self.decision(Content::unchanged(&prepared));
                let write = Write::new(&exchange, delete, &known, &decision);
                let diagnostics = &mut response.diagnostics;
                let sent = Box::pin(self.send_delete(write, &request, diagnostics)).await;
                let may_linger =
                    sent.map_err(|failure| with_earlier_requests(&exchange, failure))?;
                // A request after the delete may be what removes the object.
                self.after_delete(&exchange, &known, decision.content())
                    .await?;
                if may_linger {
                    self.await_lingering(&exchange, &known, diagnostics).await?;
                }
                Ok(())
            }
        }
    }

    /// Sends the delete, and runs its waits. Returns whether nothing has shown yet that the object is gone.
    async fn send_delete(
        &self,
        write: Write<'_>,
        request: &DeleteRequest<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Result<bool, Failure> {
        let (exchange, known) = (write.exchange, write.arguments);
        let explain = |failure| {
            self.with_deactivation_advice(exchange, request.prior, with_in_use_advice(failure))
        };
        let mut reply = self.send_write(write).await?;
        if let Reply::Refused(failure, Refusal::Conflict) = reply {
            if self
                .await_blocking_operation(exchange, request, explain(failure))
                .await?
            {
                return Ok(false);
            }
            reply = self.send_write(write).await?;
        }
        let mut may_linger = false;
        match reply {
            Reply::Gone(failure) => self.confirm_deleted(write, failure, diagnostics).await?,
            Reply::Refused(failure, _)
                if Box::pin(self.means_gone(exchange, &failure, known)).await => {}
            reply => {
                let accepted = reply.accepted_write().map_err(explain)?;
                self.check_reported_error(exchange, &accepted, known)
                    .await
                    .map_err(with_in_use_advice)?;
                let underway = self.underway(Step::Delete, exchange, &accepted, known);
                self.wait_gone(exchange, &underway, known).await?;
                may_linger =
                    !self.is_waited_for(&underway) && !self.shows_removal(write, &accepted);
            }
        }
        self.warn_of_erased(exchange, known, write.decision, diagnostics)
            .await;
        Ok(may_linger)
    }

    /// Completes the sentence "Terraform now manages it, and …".
    pub(super) fn describe_destroy(&self) -> &'static str {
        let binding = self.declaration.binding;
        match (binding.on_destroy, &binding.delete) {
            (OnDestroy::Delete, Some(_)) => "destroying the resource deletes the object",
            (OnDestroy::Forget, _) => "destroying the resource only removes it from the state",
            (OnDestroy::Reset(_), _) => "destroying the resource resets some of its values",
            (OnDestroy::Delete | OnDestroy::Error, _) => "the provider refuses to destroy it",
        }
    }

    /// Fails if `on_destroy` or the deletion protection attribute forbids the destroy.
    pub(super) fn check_destroy_allowed(&self, prior: &Value) -> Result<(), Failure> {
        let binding = self.declaration.binding;
        if binding.on_destroy == OnDestroy::Error {
            return Err(Failure::new(
                "The provider does not destroy objects of this resource type. To stop managing \
                 the object and leave it in the API, use a `removed` block with `lifecycle { \
                 destroy = false }`, or run `terraform state rm`.",
            ));
        }
        let name = binding.protected_by;
        // Only an explicit false ends the protection: after an import, the value may be null.
        if name.is_empty() || prior.attribute(name) == Some(&Value::Bool(false)) {
            return Ok(());
        }
        Err(Failure::of_attribute(
            name,
            format!(
                "The object is protected from deletion. Set `{name} = false` and apply that \
                 change before you destroy or replace it."
            ),
        ))
    }

    /// Turns deletion protection on for an imported object, as it is for a created one.
    pub(super) fn protect(&self, state: &mut Value) {
        let name = self.declaration.binding.protected_by;
        if !name.is_empty() && state.as_object().is_some() {
            put(state, name, Value::Bool(true));
        }
    }

    pub(super) fn with_values(&self, prior: &Value, values: &[(&'static str, Literal)]) -> Value {
        let mut plan = prior.clone();
        for (name, literal) in values {
            let mut attributes = self.declaration.attributes.iter();
            if let Some(attribute) = attributes.find(|attribute| attribute.name == *name) {
                let value = literal_value(&attribute.kind, literal).unwrap_or_default();
                put(&mut plan, name, value);
            }
        }
        plan
    }

    /// The state for the object as it was `found`. `state` may be stale, as under `-refresh=false` or in a saved plan.
    fn before_reset(
        &self,
        state: &Value,
        mut found: Value,
        values: &[(&'static str, Literal)],
    ) -> Value {
        if found.is_null() {
            return state.clone();
        }
        self.keep_identity(&mut found, state);
        let wanted = self.with_values(state, values);
        let mut current = self.refreshed(state, found.clone());
        let stored = self.managed_part(state, found);
        for (name, _) in values {
            // A read may lag, so a value counts as reset only if the state agrees.
            let seen = [at(state, name), at(&stored, name)];
            let other = seen.into_iter().find(|one| *one != at(&wanted, name));
            if let Some(other) = other {
                put(&mut current, name, other.clone());
            }
        }
        current
    }

    /// Reads the object after a reset, and warns of the values that it has kept. `None` if it is not read.
    async fn read_reset(
        &self,
        exchange: &Exchange<'_>,
        decision: &Decision,
        diagnostics: &mut Diagnostics,
    ) -> Result<Option<Value>, Failure> {
        let content = decision.content();
        if !exchange.ledger().has_written() {
            return Ok(None);
        }
        let Ok(Some(found)) = self.fetch(exchange, content.prior).await else {
            return Ok(None);
        };
        let kept = |stored: &Value| {
            let mut kept = self.ignored_changes(decision, stored);
            // The server may choose the same value again, and a mask is the same for any secret.
            kept.retain(|attribute| {
                !attribute.may_be_computed() || !at(content.plan, attribute.name).is_null()
            });
            kept.retain(|attribute| !attribute.sensitive);
            kept
        };
        let shown = self.read_until_shown(exchange, content.prior, found, |stored| {
            !kept(stored).is_empty()
        });
        let after = match shown.await {
            Ok(found) => found.value,
            Err(WaitFailure::Failed(failure, _)) => return Err(failure),
            Err(_) => return Ok(None),
        };
        for name in kept(&after).iter().map(|attribute| attribute.name) {
            diagnostics.warning(
                format!("The destroy has not reset `{name}`"),
                format!(
                    "The API accepted the request, but still returns the old value of `{name}`. Reset it outside \
                     Terraform."
                ),
            );
        }
        Ok(Some(after))
    }

    /// Updates the object to `values`. Sends nothing if a read shows that it has them already.
    async fn reset(
        &self,
        exchange: &Exchange<'_>,
        request: &DeleteRequest<'_>,
        values: &[(&'static str, Literal)],
        diagnostics: &mut Diagnostics,
    ) -> Result<(), Failure> {
        let found = Box::pin(self.fetch(exchange, request.prior)).await?;
        let found = found.map(|found| found.value).unwrap_or_default();
        let prior = &self.before_reset(request.prior, found.clone(), values);
        let plan = self.with_values(prior, values);
        let content = Content::update(&plan, &plan, prior);
        self.renew_tag(exchange, prior, content).await?;
        // The other values come from the read, like those under `ignore_changes`.
        let attributes = self.declaration.attributes;
        let names = attributes.iter().map(|attribute| attribute.name);
        let others = names.filter(|name| values.iter().all(|(reset, _)| reset != name));
        let others = others.map(str::to_owned).collect();
        let decision = &Decision::between(attributes, content, plan.clone(), prior.clone(), others);
        self.check_updatable_at_all(decision)?;
        let requests = self.update_requests(decision);
        if let Some(update) = requests.main {
            let write = Write::new(exchange, update, prior, decision);
            Box::pin(self.read_before_write(write)).await?;
            match self.send_reset(write).await? {
                Reply::Gone(failure) => {
                    return self.confirm_deleted(write, failure, diagnostics).await;
                }
                reply => {
                    let accepted = reply.accepted_write()?;
                    let underway = self.underway(Step::Update, exchange, &accepted, prior);
                    let waited = self.wait(exchange, &underway, prior, prior).await;
                    waited.map(|_| ()).map_err(WaitFailure::failure)?;
                }
            }
        }
        let (due, mut state) = (&requests.follow_ups, prior.clone());
        self.send_follow_ups(exchange, (decision, prior), due, &mut state)
            .await?;
        let wanted = self.with_values(&Value::Object(Default::default()), values);
        if let Some(after) = Box::pin(self.read_reset(exchange, decision, diagnostics)).await? {
            self.warn_of_reset_on_destroy(exchange, [&wanted, &found, &after], diagnostics);
        }
        self.warn_of_resent_secrets(exchange, decision, diagnostics);
        self.warn_of_erased(exchange, prior, decision, diagnostics)
            .await;
        Ok(())
    }
}
