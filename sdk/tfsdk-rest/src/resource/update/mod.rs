//! Updates an object, in steps: sends the main `request`, waits for it, sends the follow-up and member requests, reads
//! the object back, and stores the state.

mod aliases;
mod batches;
mod carried;
mod dialect;
mod failed;
mod read_first;
mod rename;
mod repair;
mod request;
mod unsent;

use super::members::Applied;
use super::settle::{Written, fill_unknown, plan_or_prior};
use super::{RestResource, versions, write::Write};
use crate::convergence::{keep_secrets, renew_secrets};
use crate::declaration::{Operation, Presence, Sent, Step};
use crate::exchange::{Accepted, Exchange, check_types, warn_of_misfits};
use crate::failure::{Failure, Observation, Trait};
use crate::hooks::Known;
use crate::value::{at, fill, look_up, member, put};
use crate::wire::request::Content;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

struct Progress {
    /// The main request, if one was needed.
    main: Option<&'static Operation>,
    /// Whether follow-up requests were sent.
    has_followed: bool,
    /// The values for paths, queries and headers.
    arguments: Value,
    /// The object in the latest response, while that is current.
    returned: Option<Decoded>,
    /// The id that the update gave the object.
    new_id: Option<Value>,
}

impl RestResource {
    /// Takes the resource's lock, updates the object, and sets the new state in `response`.
    pub(super) async fn update_object(
        &self,
        request: UpdateRequest<'_>,
        response: &mut UpdateResponse,
    ) -> Result<(), Failure> {
        let objects = [request.prior, request.plan];
        let _locks = self.lock(request.context, &objects).await?;
        self.update_locked(request, response).await?;
        self.note_found(self.client()?, &response.state);
        Ok(())
    }

    /// The update, for a caller that holds the lock.
    pub(super) async fn update_locked(
        &self,
        request: UpdateRequest<'_>,
        response: &mut UpdateResponse,
    ) -> Result<(), Failure> {
        let mut members = self.changed_members(request.plan, request.prior);
        let (plan, prior) = (request.plan, request.prior);
        let known = Known::nothing()
            .config(request.config)
            .plan(plan)
            .prior(prior);
        let exchange = self.exchange(self.client()?, request.context, known);
        exchange.writes().patience = self.lag_left(&exchange);
        let updated = self
            .update_in_steps(&exchange, request, &mut members, response)
            .await;
        if updated.is_err() {
            members.keep_in(&mut response.state);
            self.record_doubts(&exchange, [plan, prior], &mut response.state);
        }
        updated
    }

    /// Runs the steps. `response.state` is kept current after each, so that a failure saves what has been done.
    async fn update_in_steps(
        &self,
        exchange: &Exchange<'_>,
        request: UpdateRequest<'_>,
        members: &mut Applied,
        response: &mut UpdateResponse,
    ) -> Result<(), Failure> {
        let unchanged = versions::unchanged(self.declaration, request.plan, request.prior);
        let planned = Content {
            unchanged: &unchanged,
            ..Content::update(request.config, request.plan, request.prior)
        };
        let [plan, prior] = self.decide(planned);
        let content = planned.changing(&plan, &prior);
        self.check_updatable_at_all(content)?;
        let left_out = self.secrets_at_risk(content);

        let Some(mut progress) = self
            .send_requests(exchange, &request, content, members, response)
            .await?
        else {
            return Ok(());
        };
        self.note_left_out(request.config, left_out);
        self.confirm_rename(exchange, &request, &mut response.state)
            .await?;
        let known = self.known_after(&request, &progress, &response.state);
        let has_members = Box::pin(self.write_members(exchange, planned, &known, members)).await?;
        progress
            .returned
            .take_if(|_| has_members || self.has_further_reads());
        if has_members {
            // A repair must not send the former members back.
            exchange.writes().has_read = false;
        }
        let written = Written {
            exchange,
            content: planned,
            known: &known,
        };
        let memory = self.memory();
        let issued = self
            .confirm_update(written, content, progress, response)
            .await?;
        if exchange.writes().has_leftovers {
            self.private.get().memory = memory;
            return Err(Failure::new(
                "The update was accepted, but removed values may remain. The state keeps them, so plan and apply again.",
            ));
        }
        self.warn_of_uncarried(exchange, content, &mut response.diagnostics);
        let Some(first) = issued.first() else {
            return Ok(());
        };
        let names = issued.join("`, `");
        let failure = Failure::new(format!(
            "The update was accepted and renewed `{names}`, which the plan showed as unchanged. The \
             state has the new value. Apply again to update the resources that refer to it."
        ));
        let observed = Observation::Attribute(first.to_string(), Trait::ComputedChanged);
        Err(failure.suggest(self.declaration.type_name, Some(observed)))
    }

    /// Sends the main request and the follow-up ones, and waits for each. `None` if Ctrl-C ends the last wait.
    async fn send_requests(
        &self,
        exchange: &Exchange<'_>,
        request: &UpdateRequest<'_>,
        content: Content<'_>,
        members: &Applied,
        response: &mut UpdateResponse,
    ) -> Result<Option<Progress>, Failure> {
        let (attributes, requests) = (self.declaration.attributes, self.update_requests(content));
        let due = &requests.follow_ups;
        let mut progress = Progress {
            main: requests.main,
            arguments: self.update_arguments(content),
            returned: None,
            new_id: None,
            has_followed: !due.is_empty(),
        };
        self.finish_saved_wait(exchange, request.prior).await?;
        self.renew_tag(exchange, &progress.arguments, content)
            .await?;
        self.check_new_name(exchange, request).await?;
        if let Some(update) = requests.main {
            let write = Write::new(exchange, update, &progress.arguments, content);
            let accepted = self.request_update(write).await?;
            // The update has been accepted, so the state must show it even if a later step fails.
            response.state = plan_or_prior(attributes, request.plan, request.prior);
            self.undo(due, request.prior, &mut response.state);
            let (sent, objects) = ((update, &accepted), [request.plan, request.prior]);
            self.locate_updated(exchange, sent, objects, &mut progress, &mut response.state)
                .await?;
            if !self
                .await_update(exchange, &accepted, request, &mut progress, response)
                .await?
            {
                return self.stopped_update(due, members).map(|()| None);
            }
        }
        if progress.has_followed {
            // The main request may have changed the object's id.
            response.state = plan_or_prior(attributes, content.plan, &response.state);
            let values = (content, &progress.arguments);
            Box::pin(self.send_follow_ups(exchange, values, due, &mut response.state)).await?;
            progress.returned = None;
        }
        Ok(Some(progress))
    }

    /// Reads the object, compares it with the plan, and sets the state. `decided` is the content of the requests.
    /// Returns the attributes with a new secret that the plan did not expect.
    async fn confirm_update(
        &self,
        written: Written<'_>,
        decided: Content<'_>,
        progress: Progress,
        response: &mut UpdateResponse,
    ) -> Result<Vec<&'static str>, Failure> {
        let (exchange, planned, known) = (written.exchange, written.content, written.known);
        let (attributes, main) = (self.declaration.attributes, progress.main);
        let has_written = main.is_some() || progress.has_followed;
        let state = &mut response.state;
        let read = self
            .read_updated(written, progress.returned, has_written, state)
            .await;
        if read.is_err() && exchange.is_cut_short() {
            response.state = plan_or_prior(attributes, known, planned.prior);
            self.warn_of_unconfirmed("updated", &mut response.diagnostics);
            return Ok(Vec::new());
        }
        let before = if progress.has_followed {
            known
        } else {
            planned.prior
        };
        let Some(mut stored) = read? else {
            response.state = plan_or_prior(attributes, planned.plan, before);
            return Ok(Vec::new());
        };
        if let Some(update) = main {
            let write = Write::new(exchange, update, known, decided);
            stored = Box::pin(self.retry_without_aliases(write, stored)).await;
        }
        check_types(exchange, &stored)?;
        warn_of_misfits(exchange, &stored, &mut response.diagnostics);
        let mut plan = self.with_known_unreturned(planned.plan, before);
        let unread = attributes.iter().filter(|one| !one.returned);
        for removed in unread.filter(|one| member(decided.plan, one.name).is_null()) {
            put(&mut plan, removed.name, Value::Null);
        }
        // Only the state can keep a secret that no read shows, also against the plan.
        let names = attributes
            .iter()
            .map(|one| one.name)
            .filter(|_| progress.has_followed);
        let issued = Vec::from_iter(names.filter(|name| {
            let [planned, known, read] = [&plan, known, &stored.value].map(|one| member(one, name));
            planned != known && planned.is_wholly_known() && ![planned, known].contains(&read)
        }));
        issued
            .iter()
            .for_each(|name| put(&mut plan, name, member(known, name).clone()));
        let written = Written {
            content: planned.changing(&plan, planned.prior),
            ..written
        };
        let diagnostics = &mut response.diagnostics;
        (response.state, _) = self.settle(written, stored.value, diagnostics).await;
        self.warn_of_unsent(written, diagnostics).await;
        self.warn_of_erased(exchange, known, decided, diagnostics)
            .await;
        Ok(issued)
    }

    /// Takes the object and its id from the response into `progress` and `state`, since an update may change the id.
    async fn locate_updated(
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
    async fn await_update(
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
    fn known_after(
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

    /// The object after the update. It is read unless the response had all of it.
    async fn read_updated(
        &self,
        written: Written<'_>,
        returned: Option<Decoded>,
        has_written: bool,
        state: &mut Value,
    ) -> Result<Option<Decoded>, Failure> {
        let (exchange, content, known) = (written.exchange, written.content, written.known);
        // The response to an update may leave out the parents that a read expands.
        let blanks_parent = |returned: &Decoded| {
            self.declaration.attributes.iter().any(|one| {
                one.returned
                    && one.presence == Presence::Required
                    && one.sent == Sent::Never
                    && !self.identity().contains(&one.name)
                    && member(&returned.value, one.name).is_null()
            })
        };
        if returned
            .as_ref()
            .is_some_and(|one| one.lacks.is_empty() && !blanks_parent(one))
            || self.declaration.binding.read.is_none()
        {
            return Ok(returned);
        }
        match (self.fetch(exchange, known).await?, has_written) {
            (Some(mut found), true) => {
                let mut retries = self.read_retries(exchange);
                while self.lacks_update(content, &found.value) && retries.pause().await {
                    found = self.fetch(exchange, known).await?.unwrap_or(found);
                }
                self.read_until_stable(exchange, known, found)
                    .await
                    .map(Some)
            }
            (Some(found), false) => Ok(Some(found)),
            (None, _) => {
                if let Some(moved) = Box::pin(self.find_moved(exchange, known, None)).await {
                    self.check_changed_ids(exchange, known, &moved, state)
                        .await?;
                }
                Err(Failure::new(
                    "The update was accepted, but the API now reports that the object does not exist. Plan and apply again to \
                     recreate it. If the update has given it a new ID, run `terraform state rm` and import that ID instead.",
                ))
            }
        }
    }

    /// The values for path, query and header parameters: the prior identity, and otherwise the plan.
    pub(super) fn update_arguments(&self, content: Content<'_>) -> Value {
        let mut arguments = content.prior.clone();
        let identity = self.identity();
        for attribute in self.declaration.attributes {
            let planned = content.plan.attribute(attribute.name);
            let planned = planned.filter(|value| !value.is_unknown());
            if let Some(planned) = planned.filter(|_| !identity.contains(&attribute.name)) {
                put(&mut arguments, attribute.name, planned.clone());
            }
        }
        arguments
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
