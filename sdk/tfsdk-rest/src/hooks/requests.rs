//! Builds a request with the hooks and expressions of its type. No IO.

use super::apply::run;
use super::expression::{CURRENT, Expression, Variables};
use super::transforms::{Direction, Role, Transforms};
use super::{Json, Known, Outgoing};
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::failure::Failure;
use crate::value::{places, put};
use crate::wire::request::rewrite::{self, Rewrite};
use crate::wire::request::{
    Decision, Effect, Others, Request, Source, address, carries_nested, kind,
};
use std::collections::BTreeSet;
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
}

impl Draft<'_> {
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
        let mut request = hooks.build_at_points(self.operation, |limited| {
            let transforms = limited.knowing(transforms.known);
            let rewriter = transforms.rewriter(role, self.source.arguments, self.current);
            let others = Others {
                rewrite: Some(&rewriter),
                ..self.others
            };
            Request::build_onto(self.operation, self.source, self.decision, others)
        })?;
        hooks.run_before(self.operation, &mut request)?;
        Ok(request)
    }

    /// The addresses of the new values that no read returns, and without which the transforms give the same `request`.
    pub(crate) fn dropped(self, transforms: Transforms<'_>, request: &Request) -> BTreeSet<String> {
        let mut dropped = BTreeSet::new();
        let Some(decision) = self.decision else {
            return dropped;
        };
        decision.walk(&mut |attribute, chain, step| {
            let is_sent = step.effect(attribute) == Effect::Set
                && carries_nested(self.operation, chain, step.phase);
            let is_unread = !attribute.returned || attribute.write_only;
            if is_sent && is_unread && self.is_same_without(&address(chain), transforms, request) {
                dropped.insert(address(chain));
            }
            is_sent && matches!(attribute.kind, Kind::Object(_))
        });
        dropped
    }

    fn is_same_without(self, address: &str, transforms: Transforms<'_>, request: &Request) -> bool {
        let [config, plan, prior] = transforms.known.values().map(|object| {
            let mut object = object.clone();
            put(&mut object, address, Value::Null);
            object
        });
        let known = Known::nothing().config(&config).plan(&plan).prior(&prior);
        let decision = self.decision.map(|decision| decision.without(address));
        let draft = Draft {
            decision: decision.as_ref(),
            ..self
        };
        let key = self.operation.idempotency_key;
        let content = |request: &Request| {
            let mut headers = request.headers.clone();
            headers.retain(|(name, _)| !name.as_str().eq_ignore_ascii_case(key));
            (request.body.clone(), request.query.clone(), headers)
        };
        let other = draft.build(Some(transforms.knowing(known)));
        other.is_ok_and(|other| content(&other) == content(request))
    }
}

impl<'a> Transforms<'a> {
    fn rewriter(self, role: Role, arguments: &'a Value, current: Option<&'a Json>) -> Rewriter<'a> {
        Rewriter {
            transforms: self,
            role,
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
        current: &Json,
    ) -> Result<Json, Failure> {
        let rewriter = self.rewriter(Role::Update, &Value::Null, Some(current));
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
    variables: Variables<'a>,
}

impl Rewriter<'_> {
    fn of_object(&self) -> Option<Expression> {
        let expression = self.transforms.of_object(Direction::To);
        expression.filter(|_| matches!(self.role, Role::Create | Role::Update))
    }

    fn of_body(&self) -> Option<Expression> {
        self.transforms.of_operation(self.role, Direction::To)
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
        self.transforms.encoded(address, value, self.variables)
    }

    fn is_beyond_attributes(&self) -> bool {
        self.of_object().or(self.of_body()).is_some()
    }

    fn object(&self, object: Json) -> Result<Json, Failure> {
        match self.of_object() {
            Some(expression) => expression.apply(&object, self.variables),
            None => Ok(object),
        }
    }

    fn body(&self, body: Json) -> Result<Json, Failure> {
        match self.of_body() {
            Some(expression) => expression.apply(&body, self.variables),
            None => Ok(body),
        }
    }
}
