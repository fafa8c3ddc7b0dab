//! Builds the requests for one object of a list. The object is decided like one of its own, with its members as the
//! attributes. No IO.

use super::list::{ElementRequest, List};
use crate::convergence::removal::Removal;
use crate::convergence::{Memory, Theirs};
use crate::declaration::{Body, Operation};
use crate::exchange::PreRead;
use crate::value::{member, put};
use crate::wire::request::kept;
use crate::wire::request::{Content, Decision, Element, is_json_patch};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::ElementEdit;

/// The ways to send the request for an element.
pub(crate) struct Bodies {
    /// In the order in which they are tried. They differ in how they clear removed values.
    pub ways: Vec<Element>,
    pub unmanaged: PreRead,
}

impl Bodies {
    pub(crate) fn only(element: Element) -> Self {
        Self {
            ways: vec![element],
            unmanaged: PreRead::default(),
        }
    }
}

impl ElementRequest {
    pub(crate) fn style(&self) -> Operation {
        let body = match self.edit {
            ElementEdit::Patch if is_json_patch(&self.operation.body(Body::Changed)) => {
                Body::JsonPatch
            }
            ElementEdit::Patch => Body::Changed,
            _ => Body::Full,
        };
        self.operation.body(body)
    }

    pub(crate) fn element(&self, decision: Decision) -> Element {
        Element {
            decision,
            style: self.style(),
            named: self.named.clone(),
            kept: Vec::new(),
        }
    }
}

impl List {
    /// The write that has all of `planned`, and the write-only values of `config`.
    pub(crate) fn whole(&self, config: &Value, planned: &Value) -> Decision {
        Decision::of(self.members(), Content::create(config, planned))
    }

    /// The removal of `stored`, whose state also has the values that no read shows.
    pub(crate) fn removal(&self, state: &Value, stored: &Value) -> Element {
        let mut element = stored.clone();
        for one in self.members().iter().filter(|one| !one.returned) {
            put(&mut element, one.name, member(state, one.name).clone());
        }
        self.remove.element(self.whole(&element, &element))
    }

    /// The update from `state` to `planned`. `stored` and its `json` come from a fresh read, which has shown `theirs`.
    pub(crate) fn update(
        &self,
        request: &ElementRequest,
        [config, planned, state]: [&Value; 3],
        (stored, json): (&Value, &Json),
        theirs: Option<&Theirs>,
    ) -> Bodies {
        let (members, style) = (self.members(), request.style());
        let mut decision = Decision::of(members, Content::update(config, planned, state));
        if let Some(theirs) = theirs {
            decision.keep_theirs(theirs);
        }
        decision.take_assigned(stored);
        decision.hold(self.key.name, member(stored, self.key.name));
        decision.omit_masks(config);
        let content = decision.content();
        let mut unmanaged = PreRead::default();
        for property in kept::of(members, content, json) {
            if !property.can_be_sent(members, content) {
                unmanaged.withhold([property]);
            } else if request.edit == ElementEdit::Put || property.is_inside_property() {
                unmanaged.keep([property]);
            }
        }
        let removal = Removal {
            attributes: members,
            update: &style,
            memory: &Memory::default(),
            prior: content.prior,
        };
        let plans = [removal.first(content.plan)].into_iter();
        let plans = plans.chain(removal.after_rejection(content.plan));
        let ways = plans.map(|plan| request.element(decision.clearing(plan)));
        Bodies {
            ways: ways.collect(),
            unmanaged,
        }
    }

    /// The values for the path, query and headers of `request`, for an element of the object `known`.
    pub(crate) fn arguments(
        &self,
        known: &Value,
        request: &ElementRequest,
        element: &Element,
    ) -> Value {
        let content = element.decision.content();
        let mut own = content.plan.clone();
        for secret in request.named.iter().filter(|one| one.write_only) {
            put(
                &mut own,
                secret.name,
                member(content.config, secret.name).clone(),
            );
        }
        let mut arguments = known.clone();
        let edited = Value::object([(request.edit.step(), own)]);
        put(&mut arguments, self.attribute.name, edited);
        arguments
    }
}
