//! Builds a request with the hooks and expressions of its type. No IO.

use super::apply::run;
use super::expression::{CURRENT, Expression, Variables};
use super::restore::{BodyConversion, configured_by_create};
use super::transforms::{Direction, Role, Transforms};
use super::{Evidence, Json, Outgoing};
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::failure::Failure;
use crate::value::{places, pointer};
use crate::wire::request::rewrite::{self, Rewrite, StoredValues};
use crate::wire::request::{Decision, Others, Payload, Request, Source, carries_nested, kind};
use tfsdk::Value;

/// What a request is built from.
#[derive(Clone, Copy)]
pub(crate) struct Draft<'a> {
    pub operation: &'static Operation,
    pub source: Source<'a>,
    pub decision: Option<&'a Decision>,
    pub others: Others<'a>,
    /// The value of `$current`; `None` if the object was not read.
    pub current: Option<&'a Json>,
    /// `None` unless the request is about to be sent.
    pub evidence: Option<&'a Evidence>,
}

impl<'a> Draft<'a> {
    /// That of a request without a decision or a read.
    pub(crate) fn of(operation: &'static Operation, source: Source<'a>) -> Self {
        Self {
            operation,
            source,
            decision: None,
            others: Others::default(),
            current: Some(&Json::Null),
            evidence: None,
        }
    }

    pub(crate) fn build(self, transforms: Option<Transforms<'_>>) -> Result<Request, Failure> {
        let role = transforms.and_then(|transforms| transforms.owner.role(self.operation));
        let (Some(transforms), Some(role)) = (transforms, role) else {
            return Request::build_onto(self.operation, self.source, self.decision, self.others);
        };
        let (known, is_planned) = (transforms.known, !transforms.known.plan.is_null());
        let known = match self.decision.map(Decision::content) {
            Some(of) if is_planned => known.config(of.config).plan(of.plan).prior(of.prior),
            None if is_planned || !known.prior.is_null() => known.prior(self.source.arguments),
            _ => known,
        };
        let hooks = transforms.knowing(known);
        let rewriter = Rewriter {
            decision: self.decision,
            evidence: self.evidence,
            ..transforms.rewriter(role, self.source.arguments, self.current)
        };
        let others = Others {
            rewrite: Some(&rewriter),
            ..self.others
        };
        let mut request = Request::build_onto(self.operation, self.source, self.decision, others)?;
        hooks.run_before(self.operation, &mut request)?;
        Ok(request)
    }

    /// What the request would have with another decision.
    pub(crate) fn payload(
        self,
        decision: Option<&Decision>,
        transforms: Option<Transforms<'_>>,
    ) -> Result<Payload, Failure> {
        let request = Draft { decision, ..self }.build(transforms)?;
        Ok(Payload::of(&request))
    }
}

impl<'a> Transforms<'a> {
    fn rewriter(self, role: Role, arguments: &'a Value, current: Option<&'a Json>) -> Rewriter<'a> {
        Rewriter {
            transforms: self,
            role,
            decision: None,
            evidence: None,
            variables: Variables {
                arguments,
                current,
                ..self.variables()
            },
        }
    }

    /// Whether a hook or an expression may change the request of `operation`.
    pub(crate) fn rewrites(self, operation: &Operation) -> bool {
        self.owner.role(operation).is_some_and(|role| {
            let rewriter = self.rewriter(role, &Value::Null, None);
            self.before(role).is_some()
                || rewriter.is_beyond_attributes()
                || !rewriter.addresses().is_empty()
        })
    }

    /// Whether one of them gets more of the request of `operation` than single values.
    pub(crate) fn rewrites_whole(self, operation: &Operation) -> bool {
        self.owner.role(operation).is_some_and(|role| {
            self.before(role).is_some()
                || self
                    .rewriter(role, &Value::Null, None)
                    .is_beyond_attributes()
        })
    }

    /// Whether an expression gets the unchanged arguments in a partial body of `operation`, and so may send them.
    pub(crate) fn sees_unchanged(self, operation: &Operation) -> bool {
        let takes_object = |role| {
            self.rewriter(role, &Value::Null, None)
                .is_beyond_attributes()
        };
        kind(operation) == Body::Changed && self.owner.role(operation).is_some_and(takes_object)
    }

    /// Whether an expression for the request of `operation` names `$current`.
    pub(crate) fn needs_current(self, operation: &Operation, decision: &Decision) -> bool {
        self.owner.role(operation).is_some_and(|role| {
            let rewriter = self.rewriter(role, &Value::Null, None);
            let of_attributes = rewriter.addresses().into_iter().filter_map(|address| {
                let chain = places::chain(self.attributes(), address);
                let is_sent = kind(operation) != Body::None
                    && !chain.is_empty()
                    && (carries_nested(operation, &chain, decision.phase)
                        || chain.len() > 1 && decision.element.is_some());
                self.of_attribute(address, Direction::To)
                    .filter(|_| is_sent)
            });
            let mut all = of_attributes
                .chain(rewriter.of_object())
                .chain(rewriter.of_body());
            all.any(|expression| expression.names(CURRENT))
        })
    }

    /// Rewrites `json`, the object of an element. `current` is the element as its parent has it.
    pub(crate) fn element(
        self,
        decision: &Decision,
        json: Json,
        current: Option<&Json>,
        evidence: Option<&Evidence>,
    ) -> Result<Json, Failure> {
        let rewriter = Rewriter {
            decision: Some(decision),
            evidence,
            ..self.rewriter(Role::Update, &Value::Null, current.or(Some(&Json::Null)))
        };
        rewrite::element(&rewriter, decision, json)
    }

    /// Runs the `before_*` hook of `operation`.
    pub(crate) fn run_before(
        self,
        operation: &Operation,
        request: &mut Request,
    ) -> Result<(), Failure> {
        let Some((name, hook)) = self
            .owner
            .role(operation)
            .and_then(|role| self.before(role))
        else {
            return Ok(());
        };
        let body = request.body.as_ref();
        let body = body.and_then(|bytes| Json::parse_bytes(bytes).ok());
        let mut outgoing = Outgoing::new(operation, body);
        run(self.owner.site(name), || hook(&mut outgoing, self.known))?;
        outgoing.apply(request)
    }

    /// An attribute's value as requests have it.
    pub(super) fn encoded(
        self,
        address: &'static str,
        mut value: Option<Json>,
        variables: Variables<'_>,
    ) -> Result<Option<Json>, Failure> {
        if let Some(expression) = self.of_attribute(address, Direction::To) {
            value = expression.convert(value, variables)?;
        }
        if let (Some(hook), Some(value)) = (self.converter(address, Direction::To), &mut value) {
            run(self.owner.site("encode").at(address), || hook(value))?;
        }
        Ok(value)
    }
}

#[derive(Debug)]
struct Rewriter<'a> {
    transforms: Transforms<'a>,
    role: Role,
    decision: Option<&'a Decision>,
    evidence: Option<&'a Evidence>,
    variables: Variables<'a>,
}

impl Rewriter<'_> {
    fn of_object(&self) -> Option<Expression> {
        let expression = self.transforms.of_object(Direction::To);
        expression.filter(|_| matches!(self.role, Role::Create | Role::Update))
    }

    /// `object` after the resource's `to`. With an `envelope`, it is then wrapped, and passes the operation's `to`.
    fn converted(
        &self,
        object: &Json,
        envelope: Option<&str>,
        variables: Variables<'_>,
    ) -> Option<Json> {
        let apply = |expression: Option<Expression>, input: Json| match expression {
            Some(expression) => expression.apply(&input, variables).ok(),
            None => Some(input),
        };
        let object = apply(self.of_object(), object.clone())?;
        let wrapped = pointer::wrap(envelope.unwrap_or_default(), object);
        apply(envelope.and(self.of_body()), wrapped)
    }

    /// If the request is a create: its configuration, and the body that this gives by itself.
    fn configured(&self, envelope: Option<&str>) -> Option<[Json; 2]> {
        let decision = self.decision?;
        let kind = Kind::Object(decision.attributes);
        let object = configured_by_create(decision.phase, &kind, decision.content().config)?;
        // With the real `$current`, `$current + .` would make the server's own values look configured.
        let variables = Variables {
            current: Some(&object),
            ..self.variables
        };
        let body = self.converted(&object, envelope, variables);
        Some([object, body.unwrap_or_default()])
    }

    fn of_body(&self) -> Option<Expression> {
        self.transforms.of_operation(self.role, Direction::To)
    }

    fn trace_masks(&self, expression: Expression, input: &Json) {
        if let Some(evidence) = self.evidence {
            evidence.trace_masks(expression, input, self.variables);
        }
    }

    fn apply(&self, expression: Option<Expression>, input: Json) -> Result<Json, Failure> {
        let Some(expression) = expression else {
            return Ok(input);
        };
        self.trace_masks(expression, &input);
        expression.apply(&input, self.variables)
    }
}

impl Rewrite for Rewriter<'_> {
    fn attributes(&self) -> &'static [Attribute] {
        self.transforms.attributes()
    }

    fn addresses(&self) -> Vec<&'static str> {
        let mut addresses = match self.role {
            Role::Read | Role::List | Role::Find => Vec::new(),
            _ => self.transforms.addresses(Direction::To),
        };
        addresses.reverse();
        addresses
    }

    fn attribute(
        &self,
        address: &'static str,
        value: Option<Json>,
    ) -> Result<Option<Json>, Failure> {
        let expression = self.transforms.of_attribute(address, Direction::To);
        if let Some((expression, value)) = expression.zip(value.as_ref()) {
            self.trace_masks(expression, value);
        }
        self.transforms.encoded(address, value, self.variables)
    }

    fn stored(&self, object: &Json) -> StoredValues {
        let unread = Evidence::default();
        let evidence = self.evidence.unwrap_or(&unread);
        match self.decision {
            Some(decision) => self.transforms.stored_values(decision, evidence, object),
            None => StoredValues::new(),
        }
    }

    fn is_beyond_attributes(&self) -> bool {
        self.of_object().or(self.of_body()).is_some()
    }

    fn object(&self, object: Json) -> Result<Json, Failure> {
        self.apply(self.of_object(), object)
    }

    fn body(&self, body: Json) -> Result<Json, Failure> {
        self.apply(self.of_body(), body)
    }

    fn mentions(&self, property: &str) -> bool {
        let mut expressions = self.of_object().into_iter().chain(self.of_body());
        expressions.any(|expression| expression.mentions(property))
    }

    fn may_be_stored(&self, name: &str) -> bool {
        let original = self
            .evidence
            .and_then(|evidence| evidence.original.as_ref());
        original.is_none_or(|original| original.json.get(name).is_some())
    }

    fn restored(&self, body: &Json, envelope: Option<&str>) -> Option<Json> {
        let (decision, evidence) = self.decision.zip(self.evidence)?;
        let writes_object = matches!(self.role, Role::Create | Role::Update | Role::Then(_));
        if !writes_object || evidence.is_incremental || decision.element.is_some() {
            return None;
        }
        let of_body = envelope.and(self.of_body());
        let convert = |object: &Json| self.converted(object, envelope, self.variables);
        let to = BodyConversion {
            decision,
            expressions: self.of_object().into_iter().chain(of_body).collect(),
            convert: &convert,
            configured: &|| self.configured(envelope),
        };
        self.transforms.restored_body(evidence, to, body)
    }
}
