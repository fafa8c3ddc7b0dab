//! Sends the follow-up requests that the mapping declares under `then`, around a create, update or delete. They set
//! attributes that have an endpoint of their own, or complete a step, as `POST /pets/{id}/activate` does.

use super::settle::plan_or_prior;
use super::{RestResource, members};
use crate::declaration::{Attribute, Step, Then, When};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Reply, further_reads};
use crate::failure::Failure;
use crate::value::{changed, configured, member, put};
use crate::wire::request::{Content, Phase, carries, is_silent};
use tfsdk::Value;

/// Whether the main update request was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Main {
    Called,
    NotNeeded,
}

impl RestResource {
    /// The follow-up requests for `when`, except further reads and requests for single members of a set.
    pub(super) fn follow_ups(&self, when: When) -> impl Iterator<Item = &'static Then> {
        let resource = self.declaration;
        let all = resource.binding.then.iter();
        let due = all.filter(move |then| match then.when {
            When::Either => matches!(when, When::Create | When::Update),
            own => own == when,
        });
        due.filter(move |Then { operation, .. }| {
            let edits = |attribute| members::edits(resource, operation, attribute);
            further_reads::supplied(operation).is_empty() && !resource.attributes.iter().any(edits)
        })
    }

    /// The attributes in the body of `then`.
    pub(super) fn sent_by(&self, then: &'static Then) -> impl Iterator<Item = &'static Attribute> {
        let all = self.declaration.attributes.iter();
        all.filter(|attribute| carries(&then.operation, attribute, Phase::Update))
    }

    /// Whether a follow-up or member request sends `attribute`.
    pub(super) fn is_sent_by_follow_up(&self, when: When, attribute: &Attribute) -> bool {
        let mut calls = self.follow_ups(when);
        calls.any(|then| carries(&then.operation, attribute, Phase::Update))
            || self.has_members(attribute)
    }

    /// Waits for the asynchronous operations that a follow-up request has started.
    async fn await_follow_up(
        &self,
        step: Step,
        exchange: &Exchange<'_>,
        reply: Reply,
        known: &Value,
    ) -> Result<(), Failure> {
        let underway = self.underway(step, exchange, &reply.accepted()?, known);
        let waited = self
            .wait_for_operations(&exchange.confirming(), &underway)
            .await;
        waited.map(|_| ()).map_err(WaitFailure::failure)
    }

    /// Sends the requests that follow a create. Returns whether any was sent.
    pub(super) async fn then_after_create(
        &self,
        exchange: &Exchange<'_>,
        content: Content<'_>,
        created: &Value,
    ) -> Result<bool, Failure> {
        let mut followed = false;
        for then in self.follow_ups(When::Create) {
            let mut sent = self.sent_by(then).peekable();
            let always = sent.peek().is_none();
            let mut prior = created.clone();
            let mut configured_names = Vec::new();
            for attribute in sent {
                put(&mut prior, attribute.name, Value::Null);
                if !configured(attribute, content.config).is_null() {
                    configured_names.push(attribute.name);
                }
            }
            if configured_names.is_empty() && !always {
                continue;
            }
            let content = Content {
                phase: Phase::Update,
                prior: &prior,
                ..content
            };
            let reply = exchange
                .call(&then.operation, created, Some(content))
                .await?;
            let done = self
                .await_follow_up(Step::Create, exchange, reply, created)
                .await;
            done.map_err(|failure| {
                failure.and(&match configured_names.as_slice() {
                    [] => "The object was created, but this follow-up request did not complete."
                        .to_owned(),
                    names => format!(
                        "The object was created, but {} not set yet.",
                        names_with_verb(names)
                    ),
                })
            })?;
            followed = true;
        }
        Ok(followed)
    }

    /// Sends the requests that follow an update, and returns whether any was sent. After each, `state` has the planned
    /// values that were sent so far, and the prior values of the rest.
    pub(super) async fn then_after_update(
        &self,
        exchange: &Exchange<'_>,
        content: Content<'_>,
        arguments: &Value,
        main: Main,
        state: &mut Value,
    ) -> Result<bool, Failure> {
        let due: Vec<_> = self
            .follow_ups(When::Update)
            .map(|then| (then, self.changes_sent_by(then, content)))
            .filter(|(then, changed_names)| {
                let always = self.sent_by(then).next().is_none();
                !changed_names.is_empty() || always && main == Main::Called
            })
            .collect();
        // The main request may have changed the object's id.
        let accepted = state.clone();
        let state_after = |done: usize| {
            let mut state = plan_or_prior(self.declaration.attributes, content.plan, &accepted);
            for (_, names) in &due[done..] {
                for name in names {
                    let prior = content.prior.attribute(name).cloned();
                    put(&mut state, name, prior.unwrap_or_default());
                }
            }
            state
        };
        if main == Main::Called && !due.is_empty() {
            *state = state_after(0);
        }
        for (done, (then, names)) in due.iter().enumerate() {
            let reply = self
                .send_update(exchange, &then.operation, arguments, content)
                .await?;
            let undone = |failure: Failure| match names.as_slice() {
                [] => failure,
                names => failure.and(&format!(
                    "Any earlier requests of this update succeeded, but {} not updated until a \
                 later apply succeeds.",
                    names_with_verb(names)
                )),
            };
            let accepted = reply.accepted().map_err(undone)?;
            let underway = self.underway(Step::Update, exchange, &accepted, arguments);
            match self.wait_for_operations(exchange, &underway).await {
                Ok(_) => *state = state_after(done + 1),
                Err(WaitFailure::Failed(failure, _)) => return Err(undone(failure)),
                // The operation continues in the API. If it renames the object, the old name would lose it.
                Err(error) => {
                    *state = state_after(done + 1);
                    self.private.get().underway = Some(underway.clone());
                    let failure = error.failure();
                    return Err(failure.and(
                        "The update was accepted and may still complete. The \
                        next plan shows any remaining changes.",
                    ));
                }
            }
        }
        Ok(!due.is_empty())
    }

    /// Sends the requests that precede a delete. A 404 counts as success.
    pub(super) async fn before_delete(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        content: Content<'_>,
    ) -> Result<(), Failure> {
        for then in self.follow_ups(When::BeforeDelete) {
            let call = exchange.call(&then.operation, known, Some(content));
            match call.await? {
                Reply::Gone(_) => {}
                reply => {
                    let done = self
                        .await_follow_up(Step::Delete, exchange, reply, known)
                        .await;
                    done.map_err(|failure| {
                        failure.and(
                            "This request must succeed before the deletion, so the \
                            object was not deleted.",
                        )
                    })?;
                }
            }
        }
        Ok(())
    }

    /// Sends the requests that follow a delete. All are tried even if one fails, because no later run retries them.
    pub(super) async fn after_delete(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        content: Content<'_>,
    ) -> Result<(), Failure> {
        let mut failed = None;
        for then in self.follow_ups(When::Delete) {
            let call = exchange.call(&then.operation, known, Some(content)).await;
            let done = match call {
                Ok(Reply::Gone(_)) => Ok(()),
                Ok(reply) => {
                    self.await_follow_up(Step::Delete, exchange, reply, known)
                        .await
                }
                Err(failure) => Err(failure),
            };
            failed = failed.or(done.err());
        }
        failed.map_or(Ok(()), |failure| {
            Err(failure.and(
                "The object was deleted, but this follow-up request failed. The next plan \
                 removes the resource from the state and does not retry the request, so complete \
                 that step in the API yourself.",
            ))
        })
    }

    /// The changed attributes that `then` sends.
    pub(super) fn changes_sent_by(
        &self,
        then: &'static Then,
        content: Content<'_>,
    ) -> Vec<&'static str> {
        let changed_names = self.sent_by(then).filter(|attribute| {
            let plan = content.plan.attribute(attribute.name);
            let plan = plan.unwrap_or(&Value::Null);
            let prior = content.prior.attribute(attribute.name);
            let secret = attribute.write_only && !configured(attribute, content.config).is_null();
            secret
                || changed(attribute, plan, prior.unwrap_or(&Value::Null))
                    && !is_silent(attribute, member(content.plan, attribute.name))
        });
        changed_names.map(|attribute| attribute.name).collect()
    }
}

/// Joins `names` and adds "is" or "are".
fn names_with_verb(names: &[&str]) -> String {
    let named: Vec<_> = names.iter().map(|name| format!("`{name}`")).collect();
    let verb = if names.len() == 1 { "is" } else { "are" };
    format!("{} {verb}", named.join(" and "))
}
