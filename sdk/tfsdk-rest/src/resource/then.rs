//! Calls that go with the making, changing or deleting of an object: fields with an endpoint of their
//! own, steps that complete it.

use super::update::settled;
use super::{RestResource, members};
use crate::declaration::{Attribute, Step, Then, When};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Reply, further_reads};
use crate::failure::Failure;
use crate::value::{changed, configured, member, put};
use crate::wire::request::{Content, Phase, carries, is_silent};
use tfsdk::Value;

/// Whether the main call was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Main {
    Called,
    NotNeeded,
}

impl RestResource {
    pub(super) fn after(&self, when: When) -> impl Iterator<Item = &'static Then> {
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

    pub(super) fn carried(&self, then: &'static Then) -> impl Iterator<Item = &'static Attribute> {
        let all = self.declaration.attributes.iter();
        all.filter(|attribute| carries(&then.operation, attribute, Phase::Update))
    }

    /// Whether another call than the main one tells the API of the attribute.
    pub(super) fn follows(&self, when: When, attribute: &Attribute) -> bool {
        let mut calls = self.after(when);
        calls.any(|then| carries(&then.operation, attribute, Phase::Update))
            || self.has_members(attribute)
    }

    /// Waits for the operations that a call has begun, as for those of the main call of `step`.
    async fn finished(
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

    /// What follows a create. Whether anything did.
    pub(super) async fn then_after_create(
        &self,
        exchange: &Exchange<'_>,
        content: Content<'_>,
        created: &Value,
    ) -> Result<bool, Failure> {
        let mut followed = false;
        for then in self.after(When::Create) {
            let mut carried = self.carried(then).peekable();
            let always = carried.peek().is_none();
            let mut prior = created.clone();
            let mut given = Vec::new();
            for attribute in carried {
                put(&mut prior, attribute.name, Value::Null);
                if !configured(attribute, content.config).is_null() {
                    given.push(attribute.name);
                }
            }
            if given.is_empty() && !always {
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
            let done = self.finished(Step::Create, exchange, reply, created).await;
            done.map_err(|failure| {
                failure.and(&match given.as_slice() {
                    [] => "The object was created, but this follow-up request did not complete."
                        .to_owned(),
                    names => format!("The object was created, but {} not set yet.", are(names)),
                })
            })?;
            followed = true;
        }
        Ok(followed)
    }

    /// What follows an update. The state says the truth after each call: what is still to be told is as
    /// it was. Whether anything followed.
    pub(super) async fn then_after_update(
        &self,
        exchange: &Exchange<'_>,
        content: Content<'_>,
        arguments: &Value,
        main: Main,
        state: &mut Value,
    ) -> Result<bool, Failure> {
        let due: Vec<_> = self
            .after(When::Update)
            .map(|then| (then, self.changing(then, content)))
            .filter(|(then, changing)| {
                let always = self.carried(then).next().is_none();
                !changing.is_empty() || always && main == Main::Called
            })
            .collect();
        // The main call may have given the object another id.
        let accepted = state.clone();
        let truth = |done: usize| {
            let mut state = settled(self.declaration.attributes, content.plan, &accepted);
            for (_, names) in &due[done..] {
                for name in names {
                    let prior = content.prior.attribute(name).cloned();
                    put(&mut state, name, prior.unwrap_or_default());
                }
            }
            state
        };
        if main == Main::Called && !due.is_empty() {
            *state = truth(0);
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
                    are(names)
                )),
            };
            let accepted = reply.accepted().map_err(undone)?;
            let underway = self.underway(Step::Update, exchange, &accepted, arguments);
            match self.wait_for_operations(exchange, &underway).await {
                Ok(_) => *state = truth(done + 1),
                Err(WaitFailure::Failed(failure, _)) => return Err(undone(failure)),
                // The API goes on with it: an object that it renames would be lost under its old name.
                Err(error) => {
                    *state = truth(done + 1);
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

    /// What goes before a deletion. What is not there need not be done.
    pub(super) async fn before_delete(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        content: Content<'_>,
    ) -> Result<(), Failure> {
        for then in self.after(When::BeforeDelete) {
            let call = exchange.call(&then.operation, known, Some(content));
            match call.await? {
                Reply::Gone(_) => {}
                reply => {
                    let done = self.finished(Step::Delete, exchange, reply, known).await;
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

    /// What follows a deletion. All of it is tried: no later run knows of it.
    pub(super) async fn after_delete(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        content: Content<'_>,
    ) -> Result<(), Failure> {
        let mut failed = None;
        for then in self.after(When::Delete) {
            let call = exchange.call(&then.operation, known, Some(content)).await;
            let done = match call {
                Ok(Reply::Gone(_)) => Ok(()),
                Ok(reply) => self.finished(Step::Delete, exchange, reply, known).await,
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

    /// The attributes whose change a call tells the API of.
    pub(super) fn changing(&self, then: &'static Then, content: Content<'_>) -> Vec<&'static str> {
        let changing = self.carried(then).filter(|attribute| {
            let plan = content.plan.attribute(attribute.name);
            let plan = plan.unwrap_or(&Value::Null);
            let prior = content.prior.attribute(attribute.name);
            let secret = attribute.write_only && !configured(attribute, content.config).is_null();
            secret
                || changed(attribute, plan, prior.unwrap_or(&Value::Null))
                    && !is_silent(attribute, member(content.plan, attribute.name))
        });
        changing.map(|attribute| attribute.name).collect()
    }
}

/// `` `price` is``, `` `price` and `size` are``
fn are(names: &[&str]) -> String {
    let named: Vec<_> = names.iter().map(|name| format!("`{name}`")).collect();
    let verb = if names.len() == 1 { "is" } else { "are" };
    format!("{} {verb}", named.join(" and "))
}
