//! Sends the requests of one RPC for one object: [`Exchange`] builds each request, runs its hooks, sends it through the
//! client, and classifies and decodes the response.
//!
//! The writes of an RPC share the `ledger` of what was sent, and the `pre_read` of what belongs to others. The facts
//! about one response come with its `reply`. A read returns the JSON of its object through a `capture`.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What happens to a request before it is sent? | `transforms` runs hooks and expressions; `gate` sees every body last; `conversion_losses` stops one in which an expression loses a value; `scopes`; `conditional` and `etag` for the If-Match header |
//! | What does a write keep of the object as it was? | `pre_read`; `recent_edits` for earlier writes of this run; `echoed_secrets` |
//! | What does a response mean? | `reply` classifies it; `parse` finds the object; `misfits` reports values of the wrong type; `capture` keeps the JSON |
//! | Is the object gone, and does the mapping need a `gone` entry? | `not_found`; `origin` checks that a 404 is the API's; `absence` suggests the entry; `blank_lists` checks that an empty object is an empty list |
//! | Why was a request refused? | `rejection` for the server's words; `rejected` for errors about single arguments; `in_use` for dependent objects |
//! | When is a request repeated? | `retries` for lagging replicas; `patience` for a new parent; `siblings` for concurrent writes; `checked_retries` for a write that may have been applied |
//! | Which further requests does one result need? | `elements` for pages; `lookup` and `shared_list` for one object of a list; `further_reads`; `poll` |
//! | Which guesses may a request make? | `safeguards` |
//! | What has this RPC done? | `ledger`; `confirming` after Ctrl-C; `shared` holds the state that all copies of an exchange have |

mod absence;
mod blank_lists;
pub(crate) mod capture;
mod checked_retries;
mod conditional;
mod confirming;
mod conversion_losses;
mod echoed_secrets;
pub(crate) mod elements;
pub(crate) mod etag;
pub(crate) mod further_reads;
mod gate;
mod in_use;
pub(crate) mod ledger;
pub(crate) mod lookup;
mod misfits;
mod not_found;
pub(crate) mod origin;
mod parse;
mod patience;
pub(crate) mod poll;
mod pre_read;
mod recent_edits;
mod rejected;
mod rejection;
mod reply;
mod retries;
mod safeguards;
mod scopes;
mod shared;
pub(crate) mod shared_list;
pub(crate) mod siblings;
mod transforms;

pub(crate) use absence::{gone_with, gone_with_status};
pub(crate) use misfits::{check_types, warn_of_misfits};
pub(crate) use pre_read::{Guarded, Omission, PreRead};
pub(crate) use reply::{Accepted, Refusal, Reply};
pub(crate) use retries::Retries;
pub(crate) use shared::Shared;

use crate::client::Client;
use crate::declaration::{Attribute, Binding, Kind, Method, Operation, Resource};
use crate::failure::{Failure, UNUSABLE_RESPONSE};
use crate::hooks::{Draft, ErrorChecks, Transforms};
use crate::private_state::Private;
use crate::value::secrets::{Configured, Learned, Secrets, Shown, is_sensitive, may_be_secret};
use crate::wire::request::{Content, Decision, Others, Request, Source, parameter_attribute, path};
use crate::wire::response::{self, Decoded, Response};
use conditional::explain_failed_precondition;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tfsdk::value::json::Json;
use tfsdk::{Context, Value};

/// What all requests for one object share.
#[derive(Clone, Debug)]
pub(crate) struct Exchange<'a> {
    pub client: &'a Client,
    pub context: &'a Context,
    pub attributes: &'static [Attribute],
    pub path_parameters: &'static [(&'static str, &'static str)],
    secrets: Secrets,
    /// The secrets of others that a write sends back, and the converted forms of secrets.
    foreign: Learned,
    /// The hooks and expressions of the resource or data source, and the values that they can see.
    pub transforms: Option<Transforms<'a>>,
    /// The state before this RPC, or null.
    pub prior: &'a Value,
    /// The configuration of this RPC, or null.
    pub config: &'a Value,
    /// The values at which errors point: the plan, or else the configuration or the state.
    arguments: &'a Value,
    error_checks: Option<ErrorChecks>,
    /// Set by `adding`.
    is_adding: bool,
    ledger: Shared<ledger::Ledger>,
    pre_read: Shared<pre_read::PreRead>,
    concurrent_changes: Shared<pre_read::ConcurrentChanges>,
    /// For how long a write is repeated after a 404, because its object or parent is new.
    patience: Shared<Option<Duration>>,
    /// Set by `capturing` and `keeping_originals`.
    capture: Option<Shared<capture::Capture>>,
    writing: Option<Arc<siblings::Writing>>,
    /// The context of reads, once a write was accepted.
    after_write: Arc<OnceLock<Context>>,
    /// The resource's binding and private state, which has the `ETag`; `None` for anything but a managed resource.
    object: Option<(&'static Binding, Private)>,
    resource: Option<&'static Resource>,
}

impl<'a> Exchange<'a> {
    /// Starts an exchange. The secrets in `known` are masked in all its messages and logs.
    pub(crate) fn new(
        client: &'a Client,
        context: &'a Context,
        attributes: &'static [Attribute],
        path_parameters: &'static [(&'static str, &'static str)],
        known: &[&Value],
    ) -> Self {
        let mut secrets = Secrets::of(attributes);
        // Plans show unmarked secrets anyway. Logs get shared, so with logging on, likely secrets are masked too.
        let is_secret = match context.logger().is_silent() {
            true => is_sensitive,
            false => may_be_secret,
        };
        for value in known {
            secrets.add_inside(&Kind::Object(attributes), value, is_secret);
        }
        let foreign = Learned::default();
        secrets.learn(&foreign);
        Self {
            foreign,
            client,
            context,
            attributes,
            path_parameters,
            secrets: client.secrets(&secrets),
            transforms: None,
            prior: &Value::Null,
            config: &Value::Null,
            arguments: &Value::Null,
            error_checks: None,
            is_adding: false,
            ledger: Shared::default(),
            pre_read: Shared::default(),
            concurrent_changes: Shared::default(),
            patience: Shared::default(),
            capture: None,
            writing: None,
            after_write: Arc::default(),
            object: None,
            resource: None,
        }
    }

    /// Decodes `object`, which is at the pointer `base` in a response.
    ///
    /// # Errors
    /// A hook or an expression fails.
    pub(crate) fn decoded(
        &self,
        attributes: &'static [Attribute],
        object: &Json,
        base: &str,
    ) -> Result<Decoded, Failure> {
        let caught_up = self.caught_up(object);
        let object = caught_up.as_ref().unwrap_or(object);
        let changed = self.after_hooks(object)?;
        let object = changed.as_ref().unwrap_or(object);
        let decoded = response::decode(attributes, object, base);
        self.capture_object(object);
        if self.after_write.get().is_some() {
            self.ledger().set_object(object, base);
        }
        Ok(decoded)
    }

    /// The failure for a 2xx response that has an error instead of the `wanted` content.
    pub(crate) fn error_in_success(&self, accepted: &Accepted, wanted: &str) -> Failure {
        let said = self
            .explanation(&accepted.response)
            .map_or_else(|| ".".to_owned(), |said| format!(": {said}"));
        let failure = Failure::new(format!(
            "{} returned {}, but not {wanted}{said}",
            accepted.call,
            accepted.response.status_text()
        ))
        .introduced_by(UNUSABLE_RESPONSE)
        .or_advise(
            "Check the provider's `endpoint` and credentials. If they are correct, contact the \
             API's operator.",
        );
        accepted.response.classified(failure)
    }

    /// The server's own message in a response.
    pub(crate) fn message(&self, response: &Response) -> Option<Shown> {
        response.message(&self.secrets)
    }

    /// Like `message`, with the details that the server adds.
    pub(crate) fn explanation(&self, response: &Response) -> Option<Shown> {
        response.explanation(&self.secrets)
    }

    /// `text` without secrets and configured values, shortened for messages.
    pub(crate) fn shown_text(&self, text: &str) -> Shown {
        (self.secrets).without_configured(self.secrets.shown(text, 200))
    }

    /// An id with secrets masked, shortened for messages. Messages show no other value.
    pub(crate) fn shown(&self, value: &Value) -> Shown {
        self.secrets.shown_value(value, 200)
    }

    /// Like `shown`, for the key of an element.
    pub(crate) fn shown_key(&self, key: &Value) -> String {
        (self.secrets).without_configured_tokens(self.shown(key).as_str())
    }

    /// Hides the arguments of the `known` objects in messages, except the ids: those in the path of `operation`, and
    /// the keys by which it searches a list. Messages name places in the first object that is not null.
    pub(crate) fn hiding_arguments(mut self, operation: &Operation, known: &[&'a Value]) -> Self {
        let first = known.iter().copied().find(|object| !object.is_null());
        self.arguments = first.unwrap_or(&Value::Null);
        let attribute = |name| parameter_attribute(name, self.attributes, self.path_parameters);
        let mut ids = Vec::from_iter(path::parameters(operation.path).filter_map(attribute));
        ids.extend(operation.among.iter().map(|(_, name)| *name));
        // The live test has no sensitive variables, so only the schema can make one of its values a secret.
        if self.client.is_inspected() {
            let is_plain = |attribute: &&Attribute| {
                !may_be_secret(attribute) && !attribute.kind.has(may_be_secret)
            };
            let plain = self.attributes.iter().filter(is_plain);
            ids.extend(plain.map(|attribute| attribute.name));
        }
        (self.secrets).set_configured(Configured::of(self.attributes, known, &ids));
        self
    }

    /// Also masks the secrets among `attributes`, for responses that have other attributes than the arguments.
    pub(crate) fn returning(mut self, attributes: &'static [Attribute]) -> Self {
        self.secrets.add_attributes(attributes);
        self
    }

    /// Masks the secrets in `object`, which a write is about to send back, in all further messages and logs.
    pub(crate) fn mask_secrets_of(&self, object: &Value) {
        let mut secrets = Secrets::default();
        secrets.add_inside(&Kind::Object(self.attributes), object, may_be_secret);
        secrets.teach(&self.foreign);
    }

    /// Whether `operation` is the create or the main update, and not a follow-up request.
    pub(crate) fn is_main(&self, operation: &Operation) -> bool {
        let bindings = self.object.iter().map(|(binding, _)| binding);
        let mut main = bindings.flat_map(|binding| binding.create.iter().chain(&binding.update));
        main.any(|main| std::ptr::eq(main, operation))
    }

    /// Builds and sends the request of `operation`.
    pub(crate) async fn call(
        &self,
        operation: &'static Operation,
        arguments: &Value,
        content: Option<Content<'_>>,
    ) -> Result<Reply, Failure> {
        let decision = content.map(|content| Decision::of(self.attributes, content));
        let request = self.build_onto(operation, arguments, decision.as_ref(), None, None)?;
        self.send_built(operation, request).await
    }

    /// Builds the request of a decided write. An echo is built on top of `object`, as the API returns it. `current` is the
    /// value of `$current`.
    pub(crate) fn build_onto(
        &self,
        operation: &'static Operation,
        arguments: &Value,
        decision: Option<&Decision>,
        object: Option<&Json>,
        current: Option<&Json>,
    ) -> Result<Request, Failure> {
        let sources = [object, current];
        let mut request = self.with_draft(operation, arguments, decision, sources, |draft| {
            self.build_to_send(draft)
        })?;
        if decision.is_some() {
            self.check_retries_of(operation, &mut request);
        }
        Ok(request)
    }

    /// Calls `build` with what [`Self::build_onto`] builds its request from.
    fn with_draft<T>(
        &self,
        operation: &'static Operation,
        arguments: &Value,
        decision: Option<&Decision>,
        [object, current]: [Option<&Json>; 2],
        build: impl FnOnce(Draft<'_>) -> T,
    ) -> T {
        let sent = self.without_unset_scopes(arguments);
        let is_main = self.is_main(operation);
        let kept = self.pre_read().kept_by_request(is_main);
        let orders = self.pre_read().orders().to_vec();
        let others = Others {
            current: object,
            kept: &kept,
            orders: &orders,
            blanks_omitted: is_main && self.pre_read().blanks_omitted(),
            ..Others::default()
        };
        build(Draft {
            operation,
            source: self.source(&sent),
            decision,
            others,
            current,
            evidence: None,
        })
    }

    pub(crate) async fn send_built(
        &self,
        operation: &Operation,
        request: Request,
    ) -> Result<Reply, Failure> {
        match operation.method {
            Method::Get => self.send_conditional(operation, request).await,
            _ => Box::pin(self.send_in_turn(operation, request)).await,
        }
    }

    /// Ties the exchange to a managed object, whose `ETag` is in `private`.
    pub(crate) fn for_resource(mut self, resource: &'static Resource, private: Private) -> Self {
        self.object = Some((resource.binding, private));
        self.resource = Some(resource);
        self
    }

    pub(crate) fn source<'v>(&self, arguments: &'v Value) -> Source<'v> {
        Source {
            attributes: self.attributes,
            path_parameters: self.path_parameters,
            arguments,
        }
    }

    /// Builds the request of `operation` and runs its hooks, without sending it.
    pub(crate) fn request(
        &self,
        operation: &'static Operation,
        arguments: &Value,
        content: Option<Content<'_>>,
    ) -> Result<Request, Failure> {
        let sent = self.without_unset_scopes(arguments);
        let decision = content.map(|content| Decision::of(self.attributes, content));
        self.build_masked(Draft {
            decision: decision.as_ref(),
            ..Draft::of(operation, self.source(&sent))
        })
    }

    /// Builds the request that writes `parent` back with a changed element.
    pub(crate) fn request_for_parent(
        &self,
        operation: &'static Operation,
        arguments: &Value,
        parent: &Json,
    ) -> Result<Request, Failure> {
        let sent = self.without_unset_scopes(arguments);
        let mut draft = Draft::of(operation, self.source(&sent));
        draft.others.parent = Some(parent);

        draft.build(self.transforms)
    }

    /// The request for `address`, a link in the response to `request`.
    pub(crate) fn next(&self, request: &Request, address: &str) -> Result<Request, Failure> {
        self.client.next(request, address, &self.secrets)
    }

    /// `GET /pets`, for messages.
    pub(crate) fn describe(&self, request: &Request) -> String {
        request.describe(&self.secrets)
    }

    pub(crate) async fn send(&self, request: &Request) -> Result<Reply, Failure> {
        Ok(self.reply(request, self.response(request).await?))
    }

    /// Sends `request` and returns the response, whatever its status.
    pub(crate) async fn response(&self, request: &Request) -> Result<Response, Failure> {
        let context = match request.method {
            Method::Get => self.read_context(),
            _ => self.context,
        };
        let response = self.client.send(context, request, &self.secrets).await?;
        if self.object.is_some() && request.method != Method::Get && response.is_success() {
            self.note_accepted_write();
        }
        Ok(response)
    }

    /// Classifies the response to `request`.
    pub(crate) fn reply(&self, request: &Request, mut response: Response) -> Reply {
        let gone = response::says_gone(request.gone, &response)
            || request.method == Method::Get
                && response::is_empty_for_null(request.gone, &response)
            || self.names_missing_object(request, &response);
        if response.is_success() && !gone {
            if let Some(failure) = self.stated_error(request, &response) {
                return Reply::Refused(failure, Refusal::Other);
            }
            self.note_received(request, &response);
            self.transform_response(request, &mut response);
            if let Some(body) = request.keyed.resolved(&response.body) {
                response.body = body.into();
            }
            Reply::Accepted(Box::new(Accepted {
                response,
                call: self.describe(request),
                path: request.path.clone(),
            }))
        } else {
            let failure = self.refusal(request, &response);
            let failure = self.with_facts_of(&response, failure);
            let failure = failure.with_not_found(self.bare_404(request, &response));
            let failure =
                failure.in_use(request.method != Method::Get && self.says_in_use(&response));
            let failure = match response.status {
                412 => explain_failed_precondition(failure, request, &response),
                428 => self.explain_missing_precondition(failure, request),
                408 | 500..=599 if response.late.is_none() => failure.transient(),
                _ if response.is_rate_limited() && response.late.is_none() => failure.transient(),
                _ => failure,
            };
            let is_unexplained = response.status != 412 && !response.may_have_happened();
            let failure = match response.doubtful && is_unexplained {
                true => failure.after_doubtful_attempt(),
                false => failure,
            };
            match gone {
                true => Reply::Gone(failure),
                false if response.status == 409 => Reply::Refused(failure, Refusal::Conflict),
                false if response.status == 412 => Reply::Refused(failure, Refusal::Stale),
                false if response.may_have_happened() => Reply::Refused(failure, Refusal::Fault),
                false => Reply::Refused(failure, Refusal::Other),
            }
        }
    }
}
