//! Creates an object, in steps: check that its id is free (`conflict`), `send` the request, `identify` the new object,
//! check that it is really new (`origin`), `complete` it with waits and further writes, and settle the state.

mod complete;
mod confirm;
mod conflict;
mod find;
mod identify;
mod observations;
mod origin;
mod orphans;
mod other_type;
mod response;
mod send;
mod singleton;
mod unread_secrets;

use super::RestResource;
use super::settle::{Enforced, Written};
use crate::client::Client;
use crate::declaration::{OnConflict, Operation};
use crate::exchange::check_types;
use crate::exchange::ledger::{Entry, Outcome};
use crate::exchange::{Accepted, Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::hooks::{Known, Owner};
use crate::resource::write::Write;
use crate::wire::request::{Content, Decision};
use conflict::{Adoption, Before};
use identify::NewObject;
use std::time::Instant;
use tfsdk::Context;
use tfsdk::resource::{CreateRequest, CreateResponse};

/// Advice for an object that may exist without being in the state.
pub(super) const ORPHAN_ADVICE: &str = "look it up in the API, and delete it there or import it";

/// A create that the API has accepted.
struct Creation<'a> {
    exchange: &'a Exchange<'a>,
    request: &'a CreateRequest<'a>,
    operation: &'static Operation,
    content: Content<'a>,
    decision: &'a Decision,
    before: Before,
    sent: Instant,
    accepted: Accepted,
}

impl RestResource {
    pub(super) fn exchange<'a>(
        &self,
        client: &'a Client,
        context: &'a Context,
        known: Known<'a>,
    ) -> Exchange<'a> {
        let (attributes, binding) = (self.declaration.attributes, self.declaration.binding);
        let (parameters, values) = (binding.path_parameters, known.values());
        Exchange::new(client, context, attributes, parameters, &values)
            .for_resource(self.declaration, self.private.clone())
            .among_siblings(self.writing().filter(|_| binding.element.is_none()))
            .with_hooks(Owner::Resource(self.declaration), known)
    }

    /// Runs the steps of a create. Sets the state in `response` once the id is known, so a later error only taints it.
    pub(super) async fn create_object(
        &self,
        request: CreateRequest<'_>,
        response: &mut CreateResponse,
    ) -> Result<(), Failure> {
        let binding = self.declaration.binding;
        let Some(create) = &binding.create else {
            return Err(Failure::new(
                "The API cannot create objects of this resource type. Import an existing object \
                 instead.",
            ));
        };
        let known = Known::nothing().config(request.config).plan(request.plan);
        let exchange = self
            .exchange(self.client()?, request.context, known)
            .keeping_originals();
        let _locks = self.lock(request.context, &[request.plan]).await?;
        let completed = Box::pin(self.with_ids_from_read(&exchange, request.plan)).await?;
        let request = CreateRequest {
            plan: completed.as_ref().unwrap_or(request.plan),
            ..request
        };
        let content = Content::create(request.config, request.plan);
        let decision = &self.decision(content);
        self.remember_endpoint();
        let before = self
            .check_for_existing(&exchange, &request, response)
            .await?;
        if before == Before::Adopted {
            return Ok(());
        }
        let sent = Instant::now();
        let reply = self
            .request_create(&exchange, create, decision, &before)
            .await?;
        let Some(accepted) = self
            .accepted_or_adopted(&exchange, &request, reply, response)
            .await?
        else {
            return Ok(());
        };
        let write = Write::new(&exchange, create, request.plan, decision);
        self.warn_of_unread_secrets(write, &mut response.diagnostics);
        let adaptations = exchange.take_adaptations();
        exchange.ledger().add(Entry {
            operation: create,
            decision: decision.clone(),
            outcome: Outcome::Accepted,
            adaptations,
            has_more: false,
        });
        let creation = Creation {
            exchange: &exchange,
            request: &request,
            operation: create,
            content,
            decision,
            before,
            sent,
            accepted,
        };
        let object = self.identify_created(&creation, response).await?;
        let origin_warning = self.check_origin(&creation, &object, response)?;
        response.created(object.state.clone());
        let known = object.state.clone();
        let completed = self.complete_created(&creation, object, response).await;
        if completed.is_err() {
            Box::pin(self.warn_of_erased(&exchange, &known, decision, &mut response.diagnostics))
                .await;
        }
        if let Some(origin_warning) = origin_warning {
            let enforced = completed.as_deref().unwrap_or_default();
            origin_warning.report(enforced, &mut response.diagnostics);
        }
        completed.map(drop)
    }

    /// Waits, sends follow-ups, reads back and stores. Returns the values that the server kept even after a second
    /// write.
    async fn complete_created(
        &self,
        creation: &Creation<'_>,
        mut object: NewObject,
        response: &mut CreateResponse,
    ) -> Result<Vec<Enforced>, Failure> {
        let (exchange, request, content) = (creation.exchange, creation.request, creation.content);
        if let Some(returned) = &object.returned
            && !object.underway.has_operations()
        {
            check_types(exchange, returned)?;
        }
        let Some(waited) = self.await_created(creation, &object, response).await? else {
            self.learn_unconfirmed(content, &object.state, object.last_seen());
            return self
                .stopped_create(request.config, object.state, response)
                .map(|()| Vec::new());
        };
        object.read = waited.object.or(object.read);
        if object.underway.has_operations()
            && object.read.is_none()
            && Box::pin(self.confirm_or_find(creation, &mut object)).await
        {
            response.created(object.state.clone());
        }
        let followed = self.follow_up(creation, &mut object, response).await?
            | self
                .add_members(creation, &mut object.state, response)
                .await?;
        let mut enforced = Vec::new();
        match self
            .read_back(creation, &mut object, followed, &mut response.diagnostics)
            .await
        {
            Ok(Some(last)) => {
                let plan = self.with_known_unreturned(content.plan, &object.state);
                let written = Written {
                    exchange,
                    content: Content::create(content.config, &plan),
                    decision: creation.decision,
                    known: &object.state,
                    may_be_stale: false,
                };
                let mut settled = self.settle(written, last, &mut response.diagnostics).await;
                enforced = settled.enforced;
                self.take_renewed_secrets(exchange, content.config, &mut settled.state);
                response.created(settled.state);
                exchange.ledger().check_waits()?;
            }
            Ok(None) => {}
            Err(_) if exchange.is_cut_short() => {
                self.learn_unconfirmed(content, &object.state, object.last_seen());
                self.warn_of_unconfirmed("created", &mut response.diagnostics);
            }
            Err(failure) => return Err(failure),
        }
        self.warn_of_uncarried(exchange, creation.decision, &mut response.diagnostics);
        self.warn_of_erased(
            exchange,
            &object.state,
            creation.decision,
            &mut response.diagnostics,
        )
        .await;
        Ok(enforced)
    }

    /// The response to the create; `None` if a conflict was resolved by adopting the other object.
    async fn accepted_or_adopted(
        &self,
        exchange: &Exchange<'_>,
        request: &CreateRequest<'_>,
        reply: Reply,
        response: &mut CreateResponse,
    ) -> Result<Option<Accepted>, Failure> {
        match reply {
            Reply::Refused(failure, Refusal::Conflict) => {
                if self.declaration.binding.on_conflict == OnConflict::Adopt
                    && self.adopt_existing(exchange, request, response).await? == Adoption::Done
                {
                    return Ok(None);
                }
                Err(failure.or_advise(
                    "If the object already exists, import it instead of creating it. Otherwise \
                     resolve the conflict that the API reports, then apply again.",
                ))
            }
            reply => reply.accepted().map(Some),
        }
    }
}
