//! Updates an object, in steps: sends the main `request`, waits for it, sends the follow-up and member requests, reads
//! the object back, and stores the state.

mod aliases;
mod carried;
mod dialect;
mod read_first;
mod rename;
mod repair;
mod request;
mod unsent;

use super::members::Applied;
use super::settle::{Written, fill_unknown, plan_or_prior};
use super::then::Main;
use super::{RestResource, versions};
use crate::convergence::{is_in_import, keep_secrets};
use crate::declaration::{Argument, Attribute, Operation, Presence, Sent, Step, When};
use crate::exchange::{Accepted, Exchange, check_types, warn_of_misfits};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::{at, changed, configured, fill, look_up, member, put};
use crate::wire::request::{Content, Phase, Sending, carries, is_silent};
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

struct Progress {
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
        let updated = self.update_in_steps(request, &mut members, response).await;
        if updated.is_err() {
            members.keep_in(&mut response.state);
        }
        updated
    }

    /// Runs the steps. `response.state` is kept current after each, so that a failure saves what has been done.
    async fn update_in_steps(
        &self,
        request: UpdateRequest<'_>,
        members: &mut Applied,
        response: &mut UpdateResponse,
    ) -> Result<(), Failure> {
        let attributes = self.declaration.attributes;
        let known = Known::nothing()
            .config(request.config)
            .plan(request.plan)
            .prior(request.prior);
        let exchange = self.exchange(self.client()?, request.context, known);

        exchange.writes().patience = self.lag_left(&exchange);

        let config = versions::without_unchanged(
            self.declaration,
            request.config,
            request.plan,
            request.prior,
        );
        let planned = Content {
            phase: Phase::Update,
            config: &config,
            plan: request.plan,
            prior: request.prior,
        };
        let plan = self.with_removals(planned);
        let content = Content {
            plan: &plan,
            ..planned
        };
        let sending = Sending {
            operation: self.update_to_send(content)?,
            attributes,
            content,
        };
        let mut progress = Progress {
            arguments: self.update_arguments(content),
            returned: None,
            new_id: None,
        };

        self.finish_saved_wait(&exchange, request.prior).await?;
        self.renew_tag(&exchange, &progress.arguments, content)
            .await?;
        self.check_new_name(&exchange, &request).await?;
        if let Some(update) = sending.operation {
            let accepted = self
                .request_update(&exchange, update, &progress.arguments, content)
                .await?;
            // The update has been accepted, so the state must show it even if a later step fails.
            response.state = plan_or_prior(attributes, request.plan, request.prior);
            self.locate_updated(
                &exchange,
                (update, &accepted),
                [request.plan, request.prior],
                &mut progress,
                &mut response.state,
            )
            .await?;
            if !self
                .await_update(&exchange, &accepted, &request, &mut progress, response)
                .await?
            {
                return self.stopped_update(content, &mut response.state);
            }
        }
        let main = sending.operation.map_or(Main::NotNeeded, |_| Main::Called);
        if self
            .then_after_update(
                &exchange,
                content,
                &progress.arguments,
                main,
                &mut response.state,
            )
            .await?
        {
            progress.returned = None;
        }
        self.confirm_rename(&exchange, &request, &mut response.state)
            .await?;
        let known = self.known_after(&request, &progress, &response.state);
        let has_members = Box::pin(self.write_members(&exchange, planned, &known, members)).await?;
        let is_stale = has_members || self.has_further_reads();
        let returned = progress.returned.filter(|_| !is_stale);
        let read = self
            .read_updated(
                &exchange,
                (planned, &known),
                returned,
                main,
                &mut response.state,
            )
            .await;
        if read.is_err() && exchange.is_cut_short() {
            response.state = plan_or_prior(attributes, &known, request.prior);
            self.warn_of_unconfirmed("updated", &mut response.diagnostics);
            return Ok(());
        }
        let Some(mut stored) = read? else {
            response.state = plan_or_prior(attributes, request.plan, request.prior);
            return Ok(());
        };
        if let Some(update) = sending.operation {
            stored =
                Box::pin(self.retry_without_aliases(&exchange, update, (content, &known), stored))
                    .await;
        }
        check_types(&exchange, &stored)?;
        warn_of_misfits(&exchange, &stored, &mut response.diagnostics);
        let written = Written {
            exchange: &exchange,
            content: Content {
                plan: &self.with_known_unreturned(request.plan, request.prior),
                ..planned
            },
            known: &known,
            requests: &self.update_requests(sending),
        };
        (response.state, _) = self
            .settle(written, stored.value, &mut response.diagnostics)
            .await;
        self.warn_of_unsent(written, &mut response.diagnostics)
            .await;
        self.warn_of_erased(&exchange, &known, content, &mut response.diagnostics)
            .await;
        Ok(())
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
            keep_secrets(
                self.declaration.attributes,
                request.prior,
                &mut response.state,
            );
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
        keep_secrets(self.declaration.attributes, state, &mut known);
        known
    }

    /// The object after the update. It is read unless the response had all of it.
    async fn read_updated(
        &self,
        exchange: &Exchange<'_>,
        (content, known): (Content<'_>, &Value),
        returned: Option<Decoded>,
        main: Main,
        state: &mut Value,
    ) -> Result<Option<Decoded>, Failure> {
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
        match (self.fetch(exchange, known).await?, main) {
            (Some(mut found), Main::Called) => {
                let mut retries = self.read_retries(exchange);
                while self.lacks_update(content, &found.value) && retries.pause().await {
                    found = self.fetch(exchange, known).await?.unwrap_or(found);
                }
                self.read_until_stable(exchange, known, found)
                    .await
                    .map(Some)
            }
            (Some(found), Main::NotNeeded) => Ok(Some(found)),
            (None, _) => {
                if let Some(moved) = Box::pin(self.find_moved(exchange, known, None)).await {
                    self.check_changed_ids(exchange, known, &moved, state)
                        .await?;
                }
                Err(Failure::new(
                    "The update was accepted, but the API now reports that the object does not \
                     exist. Plan and apply again to recreate it.",
                ))
            }
        }
    }

    fn update_requests<'a>(&self, main: Sending<'a>) -> Vec<Sending<'a>> {
        let follow_ups = self.follow_ups(When::Update).map(|then| Sending {
            operation: Some(&then.operation),
            ..main
        });
        follow_ups.chain([main]).collect()
    }

    /// The update operation, unless no changed attribute needs it. Fails if one does and the resource has none.
    pub(super) fn update_to_send(
        &self,
        content: Content<'_>,
    ) -> Result<Option<&'static Operation>, Failure> {
        let binding = self.declaration.binding;
        let differs = |attribute: &&Attribute| {
            let [plan, prior] =
                [content.plan, content.prior].map(|one| member(one, attribute.name));
            let is_adopted = attribute.replaces
                && super::replacement::is_already_stored(
                    self.declaration,
                    &self.memory(),
                    attribute.name,
                    [content.plan, content.prior],
                );
            let is_imported =
                || self.memory().is_imported() && is_in_import(attribute, plan, prior);
            !is_adopted && changed(attribute, plan, prior) && !is_imported()
        };
        let attributes = self.declaration.attributes;
        let Some(update) = &binding.update else {
            let fixed: Vec<_> = attributes
                .iter()
                .filter(|attribute| attribute.returned)
                .filter(|attribute| !self.is_sent_by_follow_up(When::Update, attribute))
                .filter(differs)
                .filter(|attribute| {
                    super::replacement::is_change(
                        attribute,
                        &self.private.get(),
                        [content.config, content.prior, content.plan],
                    )
                })
                .map(|attribute| format!("`{}`", attribute.name))
                .collect();
            return if fixed.is_empty() {
                Ok(None)
            } else {
                Err(Failure::new(format!(
                    "The API cannot update objects of this resource type, so {} cannot be \
                     changed in place. Replace the object with `terraform apply -replace`.",
                    fixed.join(" and ")
                )))
            };
        };
        let is_argument = |attribute: &Attribute| {
            let mut parameters = update.query.iter().chain(update.headers);
            let named = |(_, argument): &(_, Argument)| {
                argument
                    .source()
                    .and_then(|address| address.split('.').next())
                    == Some(attribute.name)
            };
            parameters.any(named) || update.cookies.iter().any(named)
        };
        let mut sent = attributes.iter().filter(|attribute| {
            let is_sendable = carries(update, attribute, Phase::Update) || is_argument(attribute);
            let secret = attribute.write_only && !configured(attribute, content.config).is_null();
            is_sendable
                && (secret
                    || differs(attribute)
                        && !is_silent(attribute, member(content.plan, attribute.name)))
        });
        Ok(sent.next().is_some().then_some(update))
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
