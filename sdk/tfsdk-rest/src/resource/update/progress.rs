//! Follows an accepted update: takes the object and its id from the response, and waits for it.

use crate::convergence::{keep_secrets, renew_secrets};
use crate::declaration::{Operation, Step};
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::settle::fill_unknown;
use crate::value::{at, fill, look_up, put};
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

pub(super) struct Progress {
    /// The main request, if one was needed.
    pub main: Option<&'static Operation>,
    /// Whether follow-up requests were sent.
    pub has_followed: bool,
    /// The values for paths, queries and headers.
    pub arguments: Value,
    /// The object in the latest response, while that is current.
    pub returned: Option<Decoded>,
    /// The id that the update gave the object.
    pub new_id: Option<Value>,
}

impl RestResource {
    /// Takes the object and its id from the response into `progress` and `state`, since an update may change the id.
    pub(super) async fn locate_updated(
        &self,
        exchange: &Exchange<'_>,
        (update, accepted): (&'static Operation, &Accepted),
        [plan, prior]: [&Value; 2],
        progress: &mut Progress,
        state: &mut Value,
    ) -> Result<(), Failure> {
        let identity = self.identity();
        if update.told.is_some() {
            let id = self.returned_ids(exchange, update, accepted, plan);
            fill_unknown_of(&mut progress.arguments, plan, &id, &identity);
            fill_unknown_of(state, plan, &id, &identity);
            progress.new_id = Some(id);
        // The update of an element returns its parent.
        } else if self.declaration.binding.element.is_none()
            && let Ok(Some(returned)) = exchange.object(update, accepted)
        {
            fill_unknown_of(&mut progress.arguments, plan, &returned.value, &identity);
            // A response with the old name is judged after the wait, by `confirm_rename`.
            if self
                .differing_ids(&progress.arguments, &returned.value)
                .is_empty()
                && !self.differing_ids(plan, &returned.value).is_empty()
            {
                return Ok(());
            }
            self.check_changed_ids(exchange, plan, &returned.value, state)
                .await?;
            progress.returned = Some(returned);
        }
        let shows_id = |returned: &Decoded| {
            identity
                .last()
                .is_some_and(|id| !at(&returned.value, id).is_null())
        };
        if progress.new_id.is_none()
            && !progress.returned.as_ref().is_some_and(shows_id)
            && let Some(moved) = Box::pin(self.locate_renamed(exchange, plan, prior)).await?
        {
            fill_unknown_of(&mut progress.arguments, plan, &moved, &identity);
            fill_unknown_of(state, plan, &moved, &identity);
            progress.new_id = Some(moved);
        }
        Ok(())
    }

    /// Runs the declared waits, and keeps the object that they read in `progress`. Returns false after Ctrl-C.
    pub(super) async fn await_update(
        &self,
        exchange: &Exchange<'_>,
        accepted: &Accepted,
        request: &UpdateRequest<'_>,
        progress: &mut Progress,
        response: &mut UpdateResponse,
    ) -> Result<bool, Failure> {
        let underway = self.underway(Step::Update, exchange, accepted, &progress.arguments);
        let returned = progress
            .returned
            .take()
            .filter(|_| !underway.has_operations());
        if let Some(returned) = &returned {
            let open = [self.returned_attributes(), self.identity()].concat();
            fill_unknown_of(&mut response.state, request.plan, &returned.value, &open);
            let attributes = self.declaration.attributes;
            keep_secrets(attributes, request.prior, &mut response.state);
        }
        let waited = self.wait_changed(exchange, &underway, request, &progress.arguments, response);
        let Some(waited) = waited.await? else {
            return Ok(false);
        };
        progress.returned = waited
            .object
            .or(returned.filter(|_| !self.reads_must_agree()));
        Ok(true)
    }

    /// The plan, with the latest known value wherever it has an unknown one.
    pub(super) fn known_after(
        &self,
        request: &UpdateRequest<'_>,
        progress: &Progress,
        state: &Value,
    ) -> Value {
        let mut known = request.plan.clone();
        let returned = progress.returned.iter().map(|returned| &returned.value);
        for value in returned
            .chain(&progress.new_id)
            .chain([state, request.prior])
        {
            fill_unknown(&mut known, value);
        }
        fill(&mut known, &self.identity(), request.prior);
        if progress.has_followed {
            renew_secrets(self.declaration, [request.config, state], &mut known);
        }
        keep_secrets(self.declaration.attributes, state, &mut known);
        known
    }

    /// The attributes that responses contain, except the identity.
    fn returned_attributes(&self) -> Vec<&'static str> {
        let identity = self.identity();
        let attributes = self.declaration.attributes.iter();
        let returned = attributes.filter(|one| one.returned && !identity.contains(&one.name));
        returned.map(|one| one.name).collect()
    }
}

/// Copies `names` from `known` to `arguments` where `plan` has them unknown.
fn fill_unknown_of(arguments: &mut Value, plan: &Value, known: &Value, names: &[&'static str]) {
    for name in names {
        let open = look_up(plan, name).is_some_and(Value::is_unknown);
        let known = look_up(known, name).filter(|known| !known.is_null());
        if let Some(known) = known.filter(|_| open) {
            put(arguments, name, known.clone());
        }
    }
}
