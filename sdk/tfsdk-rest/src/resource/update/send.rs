//! The second step of an update: sends the main request, the follow-up requests and those for members.
//!
//! One loop, [`RestResource::send_attempts`], sends each of them. A `rejection` gives the next attempt, and each attempt
//! that the server has accepted or may have applied goes into the ledger.

use super::decide::Way;
use super::members::{Applied, MemberWrite};
use super::parents::Parents;
use super::progress::Progress;
use super::rejection::Fallbacks;
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Body, Step};
use crate::exchange::ledger::Outcome;
use crate::exchange::{Accepted, Exchange, PreRead, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::settle::plan_or_prior;
use crate::resource::write::Write;
use crate::wire::request::{Content, Decision, Phase, carries, kind};
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::resource::{UpdateRequest, UpdateResponse};
use tfsdk_conventions::id;

/// The next request for one write.
#[derive(Default)]
struct Attempt<'a> {
    /// The index of the way in which it is sent.
    way: usize,
    /// The rejection of the first way, which is reported if all fail.
    first_rejection: Option<Reply>,
    fallbacks: Fallbacks,
    /// The changes that earlier requests have made, if the document limits the properties of one (`maxProperties`).
    sent: Vec<&'static Attribute>,
    /// What a JSON Patch needs around its values.
    parents: Parents,
    /// The other settings of the sub-object that it replaces.
    beside: PreRead,
    /// The pauses for a new object that the write refers to.
    pauses: Option<Retries<'a>>,
}

impl Attempt<'_> {
    fn choose(&mut self, way: usize) {
        self.way = way;
        self.pauses = None;
    }
}

/// What a write is for. That decides how one attempt is sent, and what happens when the server has rejected every way.
pub(super) enum Target<'t, 'm> {
    /// A planned request. At last, all ways are tried again with the plainest body, which may lose the values of others.
    Planned,
    /// A repair or a reset, which is not worth such a loss.
    Correction,
    Member(&'t mut MemberWrite<'m>),
}

impl RestResource {
    /// Sends all requests of an update, and waits for each. Returns the object as far as it is known then, or `None` if
    /// Ctrl-C ends the last wait.
    pub(super) async fn send_requests(
        &self,
        exchange: &Exchange<'_>,
        request: &UpdateRequest<'_>,
        decision: &Decision,
        members: &mut Applied,
        response: &mut UpdateResponse,
    ) -> Result<Option<(Value, Progress)>, Failure> {
        self.check_updatable_at_all(decision)?;
        let mut left_out = self.secrets_at_risk(decision);
        let diagnostics = &mut response.diagnostics;
        left_out.extend(self.warn_of_ignored_secrets(decision, &left_out, diagnostics));
        let (attributes, content) = (self.declaration.attributes, decision.content());
        let requests = self.update_requests(decision);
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
        for follow_up in due {
            self.require_parts_for(exchange, follow_up.operation, decision);
        }

        if let Some(update) = requests.main {
            let write = Write::new(exchange, update, &progress.arguments, decision);
            let accepted = self.send_main(write).await?;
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

        if let (None, Some(first)) = (requests.main, due.first()) {
            let write = Write::new(exchange, first.operation, &progress.arguments, decision);
            Box::pin(self.read_first(write)).await?;
        }
        if progress.has_followed {
            // The main request may have changed the object's id.
            response.state = plan_or_prior(attributes, content.plan, &response.state);
            let values = (decision, &progress.arguments);
            Box::pin(self.send_follow_ups(exchange, values, due, &mut response.state)).await?;
            progress.returned = None;
        }
        self.note_left_out(request.config, left_out);
        self.confirm_rename(exchange, request, &mut response.state)
            .await?;

        let mut known = self.known_after(request, &progress, &response.state);
        let planned = Content::update(request.config, request.plan, request.prior);
        let has_members =
            Box::pin(self.write_members(exchange, planned, decision, &known, members)).await?;
        if has_members {
            members.keep_in(&mut known);
            // A repair must not send the former members back.
            exchange.pre_read().expire();
        }
        if has_members || self.has_further_reads() {
            progress.returned = None;
        }
        Ok(Some((known, progress)))
    }

    /// Sends the main request, after reading the object.
    async fn send_main(&self, write: Write<'_>) -> Result<Accepted, Failure> {
        if let Some(memory) = self
            .followers(&self.memory(), write.decision.content())
            .without_outdated_defaults()
        {
            self.private.get().memory = memory.into();
        }
        Box::pin(self.read_first(write)).await?;
        match self.send_planned(write).await? {
            Reply::Gone(failure) => {
                Err(failure
                    .advise("The object no longer exists. Plan and apply again to recreate it."))
            }
            reply => reply
                .accepted_write()
                .map_err(|failure| self.with_variant_advice(write, failure)),
        }
    }

    /// Sends the main request or a follow-up one, in any way that the server accepts.
    pub(in crate::resource) async fn send_planned(
        &self,
        write: Write<'_>,
    ) -> Result<Reply, Failure> {
        let ways = self.ways_to_send(write);
        let reply = self.send_attempts(write, &ways, Target::Planned).await;
        if Outcome::of(write.exchange, &reply) == Some(Outcome::Doubtful) {
            Arc::make_mut(&mut self.private.get().memory).mark_missed_write();
        }
        reply
    }

    /// Sends the update by which a destroy resets values, with all others if the server would reset those too.
    pub(in crate::resource) async fn send_reset(&self, write: Write<'_>) -> Result<Reply, Failure> {
        let (content, mut way) = (
            write.decision.content(),
            Way::new(write.decision.clone(), []),
        );
        if self.memory().blanks_omitted() && kind(write.operation) == Body::Changed {
            for name in self.attributes_to_resend(content, true) {
                if write.decision.is_ignored(name) {
                    way.decision.resend(name);
                }
            }
            way.adaptations.push(Adaptation::RepeatUnchanged);
        }
        let ways = [way];
        self.send_attempts(write, &ways, Target::Correction).await
    }

    /// Tries the `ways` to send `write` in turn. Returns the first response that is no rejection, or else the rejection
    /// of the first way.
    pub(super) async fn send_attempts<'a>(
        &self,
        write: Write<'a>,
        ways: &'a [Way],
        mut target: Target<'_, '_>,
    ) -> Result<Reply, Failure> {
        let mut attempt = Attempt::default();
        if !matches!(target, Target::Member(_)) {
            attempt.fallbacks = Fallbacks::as_accepted(write);
            attempt.beside = Box::pin(self.settings_beside(write)).await?;
            attempt.parents = Box::pin(self.find_parents(write.with(&ways[0].decision))).await?;
        }
        loop {
            for adaptation in &ways[attempt.way].adaptations {
                write.exchange.adapt(*adaptation);
            }
            let way = write.with(&ways[attempt.way].decision);
            let reply = match &mut target {
                Target::Member(member) => Box::pin(self.attempt_member(way, member)).await?,
                _ => self.attempt_object(way, &mut attempt).await?,
            };
            let Some(reply) = reply else {
                continue;
            };
            let last = match reply {
                _ if attempt.way + 1 == ways.len() && attempt.parents.assume_missing(&reply) => {
                    write.exchange.adapt(Adaptation::AddParent);
                    attempt.choose(0);
                    continue;
                }
                Reply::Refused(_, Refusal::Other) if attempt.way + 1 < ways.len() => {
                    attempt.first_rejection.get_or_insert(reply);
                    attempt.choose(attempt.way + 1);
                    continue;
                }
                Reply::Refused(_, Refusal::Other) => {
                    attempt.first_rejection.take().unwrap_or(reply)
                }
                reply => reply,
            };
            let first = write.with(&ways[0].decision);
            let rejection = write.exchange.last_rejection();
            let is_invalid =
                matches!(&last, Reply::Refused(failure, _) if failure.is_invalid_request());
            let is_simplified = match &mut target {
                _ if is_invalid && attempt.beside.withhold_all() => {
                    write.exchange.adapt(Adaptation::DropUnmanaged);
                    true
                }
                Target::Planned => {
                    self.simplify_body(first, (&last, &rejection), &mut attempt.fallbacks)
                }
                Target::Correction => false,
                Target::Member(member) => member.simplify_body(write.exchange, &last),
            };
            if !is_simplified {
                return Ok(last);
            }
            attempt.first_rejection = None;
            attempt.choose(0);
        }
    }

    /// Sends one request for the object itself. `None` if `way` needs another, which `attempt` then describes.
    async fn attempt_object<'a>(
        &self,
        way: Write<'a>,
        attempt: &mut Attempt<'a>,
    ) -> Result<Option<Reply>, Failure> {
        let (batch, later) = self.next_batch(way, &attempt.sent);
        let decision = self.decision_of(way, attempt, &later);
        let write = way.with(&decision);
        let reply = self
            .send_attempt(write, attempt.fallbacks, !later.is_empty())
            .await?;
        let rejection = way.exchange.last_rejection();
        let rejected = (&reply, &*rejection);
        if self
            .awaits_reference(way.exchange, &decision, rejected, &mut attempt.pauses)
            .await
        {
            return Ok(None);
        }
        match &reply {
            Reply::Accepted(_) => Box::pin(self.note_lost_beside(write, &mut attempt.beside)).await,
            Reply::Refused(failure, _)
                if failure.is_invalid_request()
                    && attempt.beside.withhold_mentioned(&rejection) =>
            {
                write.exchange.adapt(Adaptation::DropNamedProperty);
                return Ok(None);
            }
            _ => {}
        }
        if let Some(adaptation) = self
            .follow_rejection(write, rejected, &mut attempt.fallbacks)
            .await
        {
            write.exchange.adapt(adaptation);
            return Ok(None);
        }
        match reply {
            Reply::Accepted(accepted) if !later.is_empty() => {
                let (exchange, known) = (write.exchange, write.arguments);
                let waited = self.await_follow_up(exchange, Step::Update, &accepted, known);
                waited.await.map_err(|error| error.failure())?;
                attempt.sent.extend(batch);
                attempt.parents = Parents::default();
                attempt.pauses = None;
                Ok(None)
            }
            reply => Ok(Some(reply)),
        }
    }

    /// The decision for one request: without masks, and without the changes that are left for `later`.
    fn decision_of(&self, way: Write<'_>, attempt: &Attempt<'_>, later: &[&Attribute]) -> Decision {
        let config = way.decision.content().config;
        let mut decision = way.decision.only(&attempt.sent, later);
        decision.omit_masks(config);
        decision.add_parents(&attempt.parents.missing);
        decision.beside = attempt.beside.kept().to_vec();
        if attempt.fallbacks.sends_all {
            for attribute in self.left_unsent(way.with(&decision)) {
                decision.resend(attribute.name);
            }
        }
        decision
    }

    /// Sends one request, and adds it to the ledger unless it has certainly changed nothing.
    async fn send_attempt(
        &self,
        write: Write<'_>,
        fallbacks: Fallbacks,
        has_more: bool,
    ) -> Result<Reply, Failure> {
        let exchange = write.exchange;
        // A repeated request may replace more than the first.
        let is_repeated = exchange.ledger().has_accepted(write.operation);
        if (is_repeated || fallbacks.sends_all) && !exchange.pre_read().is_current() {
            Box::pin(self.read_before_write(write)).await?;
        }
        let reply = match self.send_write(write).await {
            Ok(reply) => Ok(Box::pin(self.unless_refused(write, reply)).await),
            failure => failure,
        };
        if matches!(reply, Ok(Reply::Accepted(_))) {
            self.record_update(write);
        }
        self.record_write(write, &reply, has_more);
        reply
    }

    /// Splits the changes that were not `sent` yet into those of the next request and the later ones, if the document
    /// limits the properties of a request. A new key comes last, since the path has the old one.
    fn next_batch(
        &self,
        write: Write<'_>,
        sent: &[&Attribute],
    ) -> (Vec<&'static Attribute>, Vec<&'static Attribute>) {
        let update = write.operation;
        let is_limited = kind(update) == Body::Changed && write.exchange.is_main(update);
        let (Some(limit), true) = (self.options.max_properties, is_limited) else {
            return Default::default();
        };
        let mut changes = Vec::from_iter(write.decision.changes().filter(|one| {
            carries(update, one, Phase::Update)
                && !update.always.contains(&one.name)
                && sent.iter().all(|other| other.name != one.name)
        }));
        let identity = self.identity();
        changes.sort_by_key(|one| {
            let is_key = identity.contains(&one.name);
            (!one.is_form(), is_key, id::is_name(one.name))
        });
        // One variant replaces another in a single request.
        let variants = changes.iter().take_while(|one| one.is_form()).count();
        let size = limit
            .saturating_sub(update.always.len())
            .max(variants)
            .max(1);
        let later = changes.split_off(size.min(changes.len()));
        (changes, later)
    }
}
