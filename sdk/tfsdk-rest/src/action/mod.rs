//! Implements Terraform actions: API operations without state, such as `POST /lamps/{id}/restart`.

mod progress;
#[cfg(test)]
mod tests;

use crate::client::{Client, parameters};
use crate::declaration::{self, Attribute};
use crate::exchange::poll::find::Finder;
use crate::exchange::poll::{Tracker, WaitFailure, unfollowed, without_task};
use crate::exchange::{Accepted, Exchange, Reply};
use crate::failure::{Failure, Warning};
use crate::hooks::Checked;
use crate::schema;
use crate::schema::timeouts::LIMIT;
use crate::value::{member, with_defaults};
use crate::wire::request::{Content, Scopes, check_filters};
use async_trait::async_trait;
use std::borrow::Cow;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::Value;
use tfsdk::action::{Action, ActionType, InvokeRequest, InvokeResponse, Progress};
use tfsdk::schema::{AttributeKind, Presence, Schema};
use tfsdk::timeouts::{self, Operation};

/// An action type backed by a declaration.
#[derive(Clone, Copy, Debug)]
pub struct RestActionType {
    declaration: &'static declaration::Action,
}

impl RestActionType {
    /// Creates the type that `declaration` describes.
    pub fn new(declaration: &'static declaration::Action) -> Self {
        Self { declaration }
    }
}

impl ActionType<Client> for RestActionType {
    fn type_name(&self) -> &str {
        self.declaration.type_name
    }

    fn schema(&self) -> Schema {
        let declaration = self.declaration;
        let mut attributes = schema::attributes(declaration.arguments, schema::Sets::AsDeclared);
        attributes.values_mut().for_each(remove_computed);
        if declaration.limit.is_some() {
            let mut limit = timeouts::attribute([Operation::Invoke]);
            limit.presence = Presence::Optional;
            attributes
                .entry(Cow::Borrowed(timeouts::NAME))
                .or_insert(limit);
        }
        let block = schema::block(attributes, declaration.doc, declaration.deprecated);
        Schema::new(block)
    }

    fn action(&self, data: Option<Arc<Client>>) -> Box<dyn Action> {
        Box::new(RestAction {
            declaration: self.declaration,
            client: data,
        })
    }
}

/// Removes defaults and computed members: an action returns no values to Terraform.
fn remove_computed(attribute: &mut tfsdk::schema::Attribute) {
    attribute.plan_rules.clear();
    attribute.default = None;
    if attribute.presence == Presence::OptionalComputed {
        attribute.presence = Presence::Optional;
    }
    if let AttributeKind::Nested(_, members) = &mut attribute.kind {
        members.retain(|_, member| member.presence != Presence::Computed);
        members.values_mut().for_each(remove_computed);
    }
}

/// Invokes a declared action.
#[derive(Clone, Debug)]
pub struct RestAction {
    declaration: &'static declaration::Action,
    client: Option<Arc<Client>>,
}

#[async_trait]
impl Action for RestAction {
    fn time_limit(&self) -> Option<Duration> {
        let waits = !self.declaration.waits.is_empty();
        self.declaration.limit.or(waits.then_some(LIMIT))
    }

    async fn invoke(&self, request: InvokeRequest<'_>, response: &mut InvokeResponse) {
        let (name, diagnostics) = (self.declaration.type_name, &mut response.diagnostics);
        match self.act(request).await {
            Ok(None) => {}
            Ok(Some(unknown)) => Warning::Waived.report(
                format!("Action {name} may not have succeeded"),
                unknown.to_string(),
                diagnostics,
            ),
            Err(failure) => failure.report(format!("Action {name} failed"), diagnostics),
        }
    }
}

impl RestAction {
    async fn act(&self, request: InvokeRequest<'_>) -> Result<Option<Failure>, Failure> {
        let declaration = self.declaration;
        let client = Client::required(self.client.as_deref())?;
        check_filters(&declaration.call, request.config)?;
        let mut arguments = declared_arguments(declaration.arguments, request.config);
        let (declared, from) = (declaration.arguments, declaration.from_provider);
        parameters::fill(client, declared, from, &mut arguments)?;
        let parameters = declaration.path_parameters;
        let exchange = Exchange::new(client, request.context, declared, parameters, &[&arguments])
            .hiding_arguments(&declaration.call, &[&arguments])
            .with_error_checks(Checked::Action(declaration));
        let content = Content::of_arguments(&arguments);
        let call = exchange.request(&declaration.call, &arguments, Some(content))?;
        let name = exchange.describe(&call);
        request.progress.send(format!("Calling {name}")).await;
        let accepted = match exchange.send(&call).await? {
            Reply::Gone(failure) => {
                let advice = "The object was not found. Check the action's arguments.";
                return Err(failure.advise(advice));
            }
            reply => reply.accepted_action()?,
        };
        let unknown = self
            .wait(&exchange, &accepted, &arguments, request.progress)
            .await
            .map_err(|failure| failure.and(ACCEPTED))?;
        let said = progress::result_message(declaration.tells, &exchange, &accepted);
        request.progress.send(said).await;
        Ok(unknown)
    }

    /// Waits for the tasks that the request has started. Returns why the outcome of one is unknown, if that is no error.
    async fn wait(
        &self,
        exchange: &Exchange<'_>,
        accepted: &Accepted,
        arguments: &Value,
        progress: &Progress,
    ) -> Result<Option<Failure>, Failure> {
        let (declaration, is_strict) = (self.declaration, exchange.is_strict());
        let finder = Finder::new(declaration.waits, accepted, is_strict);
        let mut tasks = finder.declared((declaration.call.path, arguments), |_| true);
        if tasks.is_empty() {
            tasks.extend(finder.announced().or_else(|| finder.nameless()));
        }
        if tasks.is_empty() && is_strict && declaration.waits.is_empty() {
            tasks.extend(finder.unannounced(declaration.call.path, |_, _| false));
        }
        let entry = ("actions", declaration.type_name);
        if tasks.is_empty() {
            let is_expected = accepted.response.status == 202 && !declaration.waits.is_empty();
            if is_expected || finder.has_lost_task(|_| true) {
                let unknown = without_task(
                    entry,
                    &format!("the response to {} has no task.", accepted.call),
                );
                return if is_strict {
                    Err(unknown)
                } else {
                    Ok(Some(unknown))
                };
            }
            let place = finder.named_task(|_| false).filter(|_| is_strict);
            return match place {
                Some(place) => Err(unfollowed(
                    &accepted.call,
                    exchange.shown_text(&place).as_str(),
                )),
                None => Ok(None),
            };
        }
        tasks.iter_mut().for_each(|task| finder.describe(task, ""));
        let tracker = Tracker {
            exchange,
            entry,
            declared: declaration.waits,
            call: &declaration.call,
            item: "",
            scopes: Scopes {
                from_provider: declaration.from_provider,
                create_and_read: None,
                polls: self.declaration.polls,
            },
            arguments,
            needs_result: false,
            progress: Some(progress),
        };
        let tracked = tracker
            .track(&mut tasks, accepted.response.asked_pause())
            .await;
        match tracked.map(|finished| finished.unknown) {
            Ok(Some(unknown)) if is_strict => Err(unknown),
            Ok(unknown) => Ok(unknown),
            Err(WaitFailure::Stopped) => Err(Failure::new(
                "Terraform was interrupted, so the provider stopped waiting. The operation \
                 continues in the API.",
            )),
            Err(error) => Err(error.failure()),
        }
    }
}

const ACCEPTED: &str = "The API accepted the action, so it may have had an effect. Check that before \
                 you invoke it again.";

/// The declared arguments from `config`, with their defaults.
fn declared_arguments(arguments: &'static [Attribute], config: &Value) -> Value {
    let given = |one: &Attribute| (one.name, member(config, one.name).clone());
    with_defaults(arguments, &Value::object(arguments.iter().map(given)))
}
