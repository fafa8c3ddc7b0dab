//! Passes the requests and responses of an exchange through the hooks and expressions of its type.

use super::Exchange;
use crate::declaration::{Attribute, Operation, Resource};
use crate::failure::Failure;
use crate::hooks::{Checked, ErrorChecks, Known, Owner, Transforms};
use crate::value::{places, pointer};
use crate::wire::request::{Decision, Request, element_body};
use crate::wire::response::{self, Response};
use tfsdk::value::json::Json;

impl<'a> Exchange<'a> {
    /// Enables the hooks and expressions of a resource or data source.
    pub(crate) fn with_hooks(mut self, owner: Owner, known: Known<'a>) -> Self {
        let expressions = owner.expressions();
        self.transforms = Transforms::new(owner, expressions, known);
        self.prior = known.prior.value();
        self.config = known.config.value();
        self.mask_converted_secrets();
        self.with_error_checks(Checked::Owner(owner))
    }

    /// Enables the mapping's `error` of the requests of a type.
    pub(crate) fn with_error_checks(mut self, checked: Checked) -> Self {
        self.error_checks = ErrorChecks::new(checked);
        self
    }

    /// Enables those that apply to the further reads of `resource`, which follow the read of `main`.
    pub(super) fn with_hooks_of_parts(self, resource: &'static Resource, main: &Self) -> Self {
        let known = main
            .transforms_of_reads()
            .map_or_else(Known::nothing, Transforms::known);
        let mut exchange = self.with_hooks(Owner::Resource(resource), known);
        exchange.transforms = exchange.transforms.map(Transforms::for_parts);
        exchange
    }

    /// A copy that omits the attributes that it cannot convert, so that it still finds the id of a new object.
    pub(crate) fn lenient(&self) -> Box<Self> {
        Box::new(Self {
            transforms: self.transforms.map(Transforms::lenient),
            ..self.clone()
        })
    }

    /// The hooks and expressions for the object in a response that arrives now.
    pub(super) fn transforms_of_reads(&self) -> Option<Transforms<'a>> {
        let transforms = self.transforms?;
        if self.ledger().is_before_writes() {
            return Some(transforms.before_update());
        }
        Some(transforms)
    }

    /// Whether the request of `operation` needs the object as it is now.
    pub(crate) fn needs_current(&self, operation: &Operation, decision: &Decision) -> bool {
        (self.transforms).is_some_and(|transforms| transforms.needs_current(operation, decision))
    }

    /// Whether the partial body of `operation` could overwrite what a `from` hides, and only a read shows.
    pub(crate) fn may_lose_hidden_parts(&self, operation: &Operation, decision: &Decision) -> bool {
        let Some(transforms) = self.transforms else {
            return false;
        };
        let mut changes = decision.changes();
        transforms.sees_unchanged(operation)
            || changes.any(|attribute| transforms.may_hide_part_of(attribute))
    }

    /// The failure that the mapping's `error` finds in a successful `response`.
    pub(super) fn stated_error(&self, request: &Request, response: &Response) -> Option<Failure> {
        let (checks, operation) = self.error_checks.zip(request.operation)?;
        let json = response::parse_quietly(&response.body)?;
        let message = match checks.error_in(operation, &json).transpose()? {
            Ok(message) if message.is_empty() => String::new(),
            Ok(message) => format!(": {}", self.shown_text(&message)),
            Err(failure) => return Some(failure),
        };
        let failure = Failure::new(format!(
            "{} returned {} with an error{message}.",
            self.describe(request),
            response.status_text()
        ))
        .introduced_by("The API reported an error.");
        let failure = self.with_facts_of(response, failure);
        Some(failure.or_advise("Resolve the cause that the API reports, then apply again."))
    }

    /// Replaces the body of a successful `response` by the result of its expression. After a failure it has no body, so
    /// that nothing is concluded from it.
    pub(super) fn transform_response(&self, request: &Request, response: &mut Response) {
        let Some((transforms, operation)) = self.transforms.zip(request.operation) else {
            return;
        };
        let body = (transforms.takes_response(operation)).then_some(&response.body);
        let Some(json) = body.and_then(|body| response::parse_quietly(body)) else {
            return;
        };
        let transforms = match self.transforms_of_reads() {
            Some(of_reads) if transforms.is_read(operation) => of_reads,
            _ => transforms,
        };
        let has_error = response::reports_error(&json);
        response.unconverted = Some(std::mem::take(&mut response.body));
        match transforms.response(operation, json) {
            Ok(json) => response.body = json.to_string().into(),
            Err(failure) => {
                let mut note = format!("Its input was the response to {}", self.describe(request));
                if let Some(message) = self.explanation(response).filter(|_| has_error) {
                    note += &format!(", which reports: {message}");
                }
                response.unreadable = Some(response.classified(failure.and(&(note + "."))));
            }
        }
    }

    /// `object` after the hooks and expressions for responses; `None` if there are none.
    pub(crate) fn after_hooks(&self, object: &Json) -> Result<Option<Json>, Failure> {
        let Some(transforms) = self.transforms_of_reads() else {
            return Ok(None);
        };
        let transformed = transforms.object(object.clone())?;
        if let Some((_, private)) = &self.object
            && transforms.converts_attributes()
        {
            let known = private.get().read_as_sent.clone();
            let learned = transforms.read_as_sent(object, &known);
            private.get().read_as_sent.extend(learned);
        }
        self.capture_original(object, &transformed);
        Ok(Some(transformed))
    }

    /// One object of `list`, with its members converted; `None` if that fails.
    pub(crate) fn decoded_element(&self, list: &Attribute, element: &Json) -> Option<Json> {
        let Some(transforms) = self.transforms else {
            return Some(element.clone());
        };
        let place = places::in_response(list);
        let mut object = pointer::wrap(&place, Json::Array(vec![element.clone()]));
        transforms
            .decode(&mut object, &|name| name == list.name)
            .ok()?;
        object.pointer(&format!("{place}/0")).cloned()
    }

    /// The `object` of a response as a write starts from it, which the transforms for requests turn back.
    pub(crate) fn writable(&self, object: &Json) -> Result<Json, Failure> {
        Ok(match self.transforms_of_reads() {
            Some(transforms) => transforms.writable(object, transforms.object(object.clone())?),
            None => object.clone(),
        })
    }

    /// The converted JSON of an object or element that has only the values of `decision`.
    pub(crate) fn element_body(&self, decision: &Decision) -> Result<Json, Failure> {
        let json = element_body(decision, None)?;
        match self.transforms {
            Some(transforms) => transforms.element(decision, json, None, None),
            None => Ok(json),
        }
    }
}
