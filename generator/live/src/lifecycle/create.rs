//! The create step, and replacing the object after a failure.

use super::Lifecycle;
use crate::body::{self, Stored};
use crate::outcome::{Cause, Checked, Failure};
use serde_json::Value as Json;

impl Lifecycle<'_> {
    /// The inner result is a failure after which the object can still be tested.
    pub(super) async fn create_subject(&mut self) -> Checked<Checked> {
        let mut subject = self.bench.instance(self.recipe);
        if self.recipe.is_singleton() {
            self.bench
                .configure(self.recipe, &mut subject, false)
                .await?;
            self.remember_original(&subject).await;
        }
        let result = self.bench.create(self.recipe, &mut subject).await;
        self.subject = subject;
        let warning = result?;
        let awaited = self.expect_awaited().await;
        self.bench
            .expect_identified(self.recipe, &self.subject)
            .await?;
        let object = self.look().await.found();
        let stored = object.map_or(Ok(()), |one| self.expect_created_as_configured(&one));
        Ok(awaited.and(stored).and(warning))
    }

    fn expect_created_as_configured(&self, object: &Json) -> Checked {
        for (name, value) in self.subject.config.as_object().into_iter().flatten() {
            let Stored::Named(stored) = self.stored(object, name, value) else {
                continue;
            };
            let is_exact = value.is_boolean() && stored.is_boolean() || body::is_empty(&stored);
            let is_hidden = self
                .recipe
                .attribute(name)
                .is_some_and(|one| one.sensitive || !one.is_readable());
            if is_exact && !is_hidden && !body::covers(&stored, value) {
                let message = format!(
                    "`{name}` was created as {}, but the server has {}",
                    self.show(name, value),
                    self.show(name, &stored)
                );
                return Err(Failure::new(Cause::NotStored, message).of(name));
            }
        }
        Ok(())
    }

    pub(super) fn can_renew(&self) -> bool {
        self.original.is_none()
            && self.recipe.can_delete()
            && self.context.may_create(&self.recipe.type_name)
    }

    /// Replaces the subject after a failure, whose traces would make later steps fail too.
    pub(super) async fn renew(&mut self) -> bool {
        if self.is_over() || !self.can_renew() {
            return false;
        }
        self.bench.discard(&self.subject.clone()).await;
        if self.recipe.is_singleton() {
            self.bench.parents.clear();
        }
        let is_renewed = self.create_subject().await.is_ok();
        self.context.server.take_traffic();
        is_renewed
    }
}
