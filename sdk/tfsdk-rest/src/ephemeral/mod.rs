//! Implements ephemeral resources: sessions and tokens that are opened for one run, renewed, and closed.

pub(crate) mod expiry;
mod private;
#[cfg(test)]
mod tests;

use crate::client::{Client, parameters};
use crate::declaration::{self, Operation};
use crate::exchange::{Accepted, Exchange, Reply, check_types};
use crate::failure::{Failure, UNUSABLE_RESPONSE, Warning};
use crate::hooks::Checked;
use crate::private_state::Record;
use crate::schema;
use crate::value::{computed_object, member, pointer, with_defaults};
use crate::wire::request::Content;
use crate::wire::response::{decode, unwrap};
use async_trait::async_trait;
use std::sync::Arc;
use std::time::SystemTime;
use tfsdk::ephemeral_resource::{
    CloseRequest, CloseResponse, EphemeralResource, EphemeralResourceType, OpenRequest,
    OpenResponse, RenewRequest, RenewResponse,
};
use tfsdk::schema::{AttributeKind, Schema};
use tfsdk::value::json::Json;
use tfsdk::{Context, Diagnostics, Value};

/// An ephemeral resource type backed by a declaration.
#[derive(Clone, Copy, Debug)]
pub struct RestEphemeralType {
    declaration: &'static declaration::Ephemeral,
}

impl RestEphemeralType {
    /// Creates the type that `declaration` describes.
    pub fn new(declaration: &'static declaration::Ephemeral) -> Self {
        Self { declaration }
    }
}

impl EphemeralResourceType<Client> for RestEphemeralType {
    fn type_name(&self) -> &str {
        self.declaration.type_name
    }

    fn schema(&self) -> Schema {
        let declaration = self.declaration;
        let mut attributes = schema::attributes(declaration.attributes, schema::Sets::AsDeclared);
        attributes.values_mut().for_each(remove_plan_rules);
        let block = schema::block(attributes, declaration.doc, declaration.deprecated);
        Schema::new(block)
    }

    fn ephemeral_resource(&self, data: Option<Arc<Client>>) -> Box<dyn EphemeralResource> {
        Box::new(RestEphemeral {
            declaration: self.declaration,
            client: data,
        })
    }
}

/// Removes the plan rules, since an ephemeral resource has no plan.
fn remove_plan_rules(attribute: &mut tfsdk::schema::Attribute) {
    attribute.plan_rules.clear();
    if let AttributeKind::Nested(_, members) = &mut attribute.kind {
        members.values_mut().for_each(remove_plan_rules);
    }
}

/// Opens, renews and closes a declared ephemeral resource.
#[derive(Clone, Debug)]
pub struct RestEphemeral {
    declaration: &'static declaration::Ephemeral,
    client: Option<Arc<Client>>,
}

#[async_trait]
impl EphemeralResource for RestEphemeral {
    async fn open(&self, request: OpenRequest<'_>, response: &mut OpenResponse) {
        if let Err(failure) = self.send_open(request, response).await {
            self.report("Cannot open", failure, &mut response.diagnostics);
        }
    }

    async fn renew(&self, request: RenewRequest<'_>, response: &mut RenewResponse) {
        if let Err(failure) = self.send_renew(request, response).await {
            self.report("Cannot renew", failure, &mut response.diagnostics);
        }
    }

    async fn close(&self, request: CloseRequest<'_>, response: &mut CloseResponse) {
        let known = private::decode(self.declaration, &Record::load(request.private));
        if let Err(failure) = self.send_close(request.context, &known).await {
            let failure = failure.and(MAY_BE_OPEN);
            self.report("Cannot close", failure, &mut response.diagnostics);
        }
    }
}

const MAY_BE_OPEN: &str = "The ephemeral resource may still be open. Close it through the API unless it \
                    expires automatically.";

impl RestEphemeral {
    fn report(&self, what: &str, failure: Failure, diagnostics: &mut Diagnostics) {
        let summary = format!("{what} {}", self.declaration.type_name);
        failure.report(summary, diagnostics);
    }

    fn exchange<'a>(
        &'a self,
        context: &'a Context,
        known: &'a Value,
    ) -> Result<Exchange<'a>, Failure> {
        let client = Client::required(self.client.as_deref())?;
        let (attributes, parameters) = (
            self.declaration.attributes,
            self.declaration.path_parameters,
        );
        let exchange = Exchange::new(client, context, attributes, parameters, &[known])
            .hiding_arguments(&self.declaration.open, &[known]);
        Ok(exchange.with_error_checks(Checked::Ephemeral(self.declaration)))
    }

    async fn send_open(
        &self,
        request: OpenRequest<'_>,
        response: &mut OpenResponse,
    ) -> Result<(), Failure> {
        let declaration = self.declaration;
        let mut config = request.config.clone();
        if let Some(client) = self.client.as_deref() {
            let from = declaration.from_provider;
            parameters::fill(client, declaration.attributes, from, &mut config)?;
        }
        let arguments = with_defaults(declaration.attributes, &config);
        let exchange = self.exchange(request.context, &arguments)?;
        let reply = call(&exchange, &declaration.open, &arguments).await?;
        let accepted = reply.accepted_action()?;
        let found = object(&exchange, &declaration.open, &accepted);
        let (answer, fault) = match found {
            Ok(Some(found)) => found,
            Ok(None) => (Value::Null, Some(empty(&accepted))),
            Err(failure) => (Value::Null, Some(failure)),
        };
        let known = filled(declaration, &config, &answer);
        if let Some(fault) = fault {
            return Err(self.close_unusable(request.context, &known, fault).await);
        }
        let now = SystemTime::now();
        if declaration.renew.is_some()
            && let Some(expires) = declaration.expires
        {
            response.renew_at = expiry::renew_at(expires, &known, now);
        }
        if let Some(expires) = declaration.expires
            && expiry::end(expires, &known, now).is_some_and(|end| end <= now)
        {
            let call = &accepted.call;
            Warning::Unusable.report(
                format!("{} has already expired", declaration.type_name),
                format!(
                    "{call} returned an expiry time in the past. Check this machine's clock and \
                     the lifetime that the API grants."
                ),
                &mut response.diagnostics,
            );
        }
        private::record(declaration, &known).save(&Record::default(), &mut response.private);
        response.result = known;
        Ok(())
    }

    /// Closes a resource that was opened but whose response is unusable, and adds the outcome to `fault`.
    async fn close_unusable(&self, context: &Context, known: &Value, fault: Failure) -> Failure {
        if self.declaration.close.is_none() {
            return fault;
        }
        match self.send_close(context, known).await {
            Ok(()) => fault.and("The provider closed the ephemeral resource again."),
            Err(_) => fault
                .and("The provider opened the ephemeral resource but could not close it.")
                .and(MAY_BE_OPEN),
        }
    }

    async fn send_renew(
        &self,
        request: RenewRequest<'_>,
        response: &mut RenewResponse,
    ) -> Result<(), Failure> {
        let declaration = self.declaration;
        let Some(renew) = &declaration.renew else {
            return Ok(());
        };
        let mut known = private::decode(declaration, &Record::load(request.private));
        let exchange = self.exchange(request.context, &known)?;
        let accepted = match call(&exchange, renew, &known).await? {
            Reply::Gone(failure) => {
                let advice = "The ephemeral resource has expired. Run Terraform again.";
                return Err(failure.advise(advice));
            }
            reply => reply.accepted()?,
        };
        if let Some((answer, fault)) = object(&exchange, renew, &accepted)? {
            if let Some(fault) = fault {
                return Err(fault);
            }
            for (name, value) in answer.as_object().into_iter().flatten() {
                if let (false, Some(members)) = (value.is_null(), known.as_object_mut()) {
                    members.insert(name.clone(), value.clone());
                }
            }
        }
        let expires = declaration.expires;
        response.renew_at =
            expires.and_then(|expires| expiry::renew_at(expires, &known, SystemTime::now()));
        private::record(declaration, &known).save(&Record::default(), &mut response.private);
        Ok(())
    }

    async fn send_close(&self, context: &Context, known: &Value) -> Result<(), Failure> {
        let Some(close) = &self.declaration.close else {
            return Ok(());
        };
        let exchange = self.exchange(context, known)?;
        match call(&exchange, close, known).await? {
            // It has expired or is closed already.
            Reply::Gone(_) => Ok(()),
            reply => reply.accepted().map(|_| ()),
        }
    }
}

async fn call(
    exchange: &Exchange<'_>,
    operation: &'static Operation,
    known: &Value,
) -> Result<Reply, Failure> {
    let content = Content::of_arguments(known);
    exchange.call(operation, known, Some(content)).await
}

/// The decoded object of a response, with the failure for its type mismatches; `None` if there is no object.
fn object(
    exchange: &Exchange<'_>,
    operation: &'static Operation,
    accepted: &Accepted,
) -> Result<Option<(Value, Option<Failure>)>, Failure> {
    let attributes = exchange.attributes;
    let json = exchange.json(operation, accepted, attributes)?;
    let object = json.as_ref().and_then(|it| unwrap(it, operation.unwraps));
    match object {
        Some(object @ Json::Object(_)) => {
            let decoded = decode(attributes, object, &pointer::of(operation.unwraps));
            let value = Value::Object(computed_object(attributes, &decoded.value));
            Ok(Some((value, check_types(exchange, &decoded).err())))
        }
        Some(other) => Err(Failure::new(format!(
            "The response to {} should contain an object, but has {}. Report this to the \
             provider's maintainer.",
            accepted.call,
            other.noun()
        ))),
        None => Ok(None),
    }
}

fn empty(accepted: &Accepted) -> Failure {
    Failure::new(format!(
        "{} returned no object. Report this to the provider's maintainer.",
        accepted.call
    ))
    .introduced_by(UNUSABLE_RESPONSE)
}

/// The configured values, and the returned ones for the rest.
fn filled(declaration: &declaration::Ephemeral, config: &Value, answer: &Value) -> Value {
    let attributes = declaration.attributes.iter().filter(|one| one.is_shown());
    Value::object(attributes.map(|one| match member(config, one.name) {
        given if given.is_null() => (one.name, member(answer, one.name).clone()),
        given => (one.name, given.clone()),
    }))
}
