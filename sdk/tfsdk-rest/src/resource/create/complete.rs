//! Completes a new object: waits until it is ready, sets the arguments that only an update can set, and reads it back.

use super::Creation;
use super::conflict::Before;
use super::identify::NewObject;
use super::response::is_unknown_in;
use crate::declaration::{Sent, Step, When};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, check_types, warn_of_misfits};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::waiting::Done;
use crate::value::{configured, fill, look_up, put};
use crate::wire::request::{Content, Phase};
use tfsdk::Value;
use tfsdk::resource::{CreateRequest, CreateResponse};

impl RestResource {
    /// Waits until the object is ready; `None` when Terraform asked to stop.
    pub(super) async fn await_created(
        &self,
        creation: &Creation<'_>,
        object: &NewObject,
        response: &mut CreateResponse,
    ) -> Result<Option<Done>, Failure> {
        let (underway, state) = (&object.underway, &object.state);
        let error = match self
            .wait(creation.exchange, underway, state, &Value::Null)
            .await
        {
            Ok(done) => return Ok(Some(done)),
            Err(error) => error,
        };
        // After a failed job, an object with the configured id is this create's only if the id was free before.
        let may_be_foreign = matches!(error, WaitFailure::Failed(_, None))
            && self.missing_identity(creation.request.plan).is_empty()
            && (creation.before != Before::Vacant || error.is_conflict());
        if may_be_foreign {
            response.created(Value::Null);
            return Err(error.failure().and(&format!(
                "The resource was not saved in the state, because an object with this ID{} may \
                 belong to someone else. If that object exists, import it to manage it.",
                self.shown_ids(creation.exchange, state)
            )));
        }
        self.keep_unfinished(error, underway, state, response)?;
        Ok(None)
    }

    /// Sends an update with the arguments that the create request does not accept. Returns whether there were any.
    pub(super) async fn follow_up(
        &self,
        exchange: &Exchange<'_>,
        request: &CreateRequest<'_>,
        created: &Value,
    ) -> Result<bool, Failure> {
        let Some(update) = &self.declaration.binding.update else {
            return Ok(false);
        };
        let create = self.declaration.binding.create.as_ref();
        let path = create.map_or("", |create| create.path);
        let update_only: Vec<_> = self
            .declaration
            .attributes
            .iter()
            .filter(|attribute| attribute.sent == Sent::OnUpdate && attribute.is_shown())
            .filter(|attribute| !self.is_sent_by_follow_up(When::Create, attribute))
            // The create has set the name in its path, and an update would rename the object to it.
            .filter(|attribute| !path.contains(&format!("{{{}}}", attribute.name)))
            .filter(|attribute| !configured(attribute, request.config).is_null())
            .collect();
        if update_only.is_empty() {
            return Ok(false);
        }
        let mut prior = created.clone();
        for attribute in update_only {
            put(&mut prior, attribute.name, Value::Null);
        }
        let content = Content {
            phase: Phase::Update,
            config: request.config,
            plan: request.plan,
            prior: &prior,
        };
        let mut reply = self.send_update(exchange, update, created, content).await?;
        while self.simplify_body(exchange, update, content, &reply) {
            reply = self.send_update(exchange, update, created, content).await?;
        }
        let unset = |failure: Failure| {
            failure.and(
                "The object was created, but the arguments that require a follow-up \
                update are not set yet.",
            )
        };
        let accepted = reply.accepted().map_err(unset)?;
        let underway = self.underway(Step::Update, exchange, &accepted, created);
        let waited = self
            .wait(&exchange.confirming(), &underway, created, &Value::Null)
            .await;
        waited.map_err(|error| unset(error.failure()))?;
        Ok(true)
    }

    /// Fills the sets that have their own add and remove requests. Returns whether there is such a set.
    pub(super) async fn add_members(
        &self,
        creation: &Creation<'_>,
        created: &Value,
        response: &mut CreateResponse,
    ) -> Result<bool, Failure> {
        let (exchange, content) = (creation.exchange, creation.content);
        let mut applied = self.changed_members(content.plan, &Value::Null);
        let written = Box::pin(self.write_members(exchange, content, created, &mut applied)).await;
        if written.is_err() {
            let mut state = created.clone();
            applied.keep_in(&mut state);
            response.created(state);
        }
        written
    }

    /// Reads the new object, unless an earlier response had all of it and nothing was written since (`followed`).
    pub(super) async fn read_back(
        &self,
        creation: &Creation<'_>,
        object: &mut NewObject,
        followed: bool,
        diagnostics: &mut tfsdk::Diagnostics,
    ) -> Result<Option<Value>, Failure> {
        let (exchange, state) = (creation.exchange, &object.state);
        let is_complete = object
            .returned
            .as_ref()
            .is_some_and(|one| one.lacks.is_empty())
            && !object.underway.has_operations()
            && self.findable(creation.request.plan).is_none()
            && !self.reads_must_agree();
        let returned = object.returned.clone();
        let is_stale = followed || self.has_further_reads();
        let read = object.read.take().filter(|_| !is_stale);
        let last = if self.declaration.binding.read.is_none()
            || is_complete && !is_stale && read.is_none()
        {
            returned
        } else {
            let found = match read {
                Some(decoded) => Some(decoded),
                None => self.fetch_new(exchange, state).await?,
            };
            let found = found.ok_or_else(|| self.not_found_failure(creation, state))?;
            let found = self.read_until_stable(exchange, state, found).await?;
            check_types(exchange, &found)?;
            Some(found)
        };
        if let Some(last) = &last {
            warn_of_misfits(exchange, last, diagnostics);
        }
        Ok(last.map(|last| self.with_identity(last.value, state, creation.request.plan)))
    }

    /// Puts the confirmed id into `object`. A server-assigned id overrides whatever the body calls `id`.
    fn with_identity(&self, mut object: Value, confirmed: &Value, plan: &Value) -> Value {
        self.take_unusable_ids(&mut object);
        let identity = self.identity();
        for name in identity.iter().filter(|name| is_unknown_in(plan, name)) {
            put(
                &mut object,
                name,
                look_up(confirmed, name).cloned().unwrap_or_default(),
            );
        }
        fill(&mut object, &identity, confirmed);
        object
    }
}
