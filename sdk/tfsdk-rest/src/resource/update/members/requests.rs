//! Builds the requests for one object of a list. The object is decided like one of its own, with its members as the
//! attributes. No IO.

use super::list::{ElementRequest, List};
use crate::convergence::removal::Removal;
use crate::convergence::{Memory, drop_masks};
use crate::declaration::{Attribute, Body, Kind, Operation, Presence};
use crate::value::{member, put};
use crate::wire::request::kept::{self, Kept};
use crate::wire::request::{Content, Decision, Element, is_json_patch};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::ElementEdit;

/// The ways to send an update of an element.
pub(super) struct Update {
    /// In the order in which they are tried. They differ in how they clear removed values.
    pub ways: Vec<Element>,
    /// The unmanaged properties that cannot be sent back, such as masks.
    pub withheld: Vec<Kept>,
}

impl ElementRequest {
    fn style(&self) -> Operation {
        let body = match self.edit {
            ElementEdit::Patch if is_json_patch(&self.operation.body(Body::Changed)) => {
                Body::JsonPatch
            }
            ElementEdit::Patch => Body::Changed,
            _ => Body::Full,
        };
        self.operation.body(body)
    }

    pub(in crate::resource) fn element(&self, decision: Decision) -> Element {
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
    pub(in crate::resource) fn whole(&self, config: &Value, planned: &Value) -> Decision {
        Decision::of(self.members(), Content::create(config, planned))
    }

    /// The removal of `stored`, whose state also has the values that no read shows.
    pub(super) fn removal(&self, state: &Value, stored: &Value) -> Element {
        let mut element = stored.clone();
        for one in self.members().iter().filter(|one| !one.returned) {
            put(&mut element, one.name, member(state, one.name).clone());
        }
        self.remove.element(self.whole(&element, &element))
    }

    /// The update from `state` to `planned`. `stored` and its `json` come from a fresh read.
    pub(super) fn update(
        &self,
        request: &ElementRequest,
        [config, planned, state]: [&Value; 3],
        (stored, json): (&Value, &Json),
    ) -> Update {
        let (members, style) = (self.members(), request.style());
        let mut objects = [planned.clone(), state.clone()];
        follow_server(members, [config, stored], &mut objects);
        for object in &mut objects {
            put(object, self.key.name, member(stored, self.key.name).clone());
            drop_masks(members, config, object);
        }
        let [planned, state] = &objects;
        let content = Content::update(config, planned, state);
        let unmanaged = kept::of(members, content, json).into_iter();
        let (kept, withheld): (Vec<_>, _) =
            unmanaged.partition(|one| one.can_be_sent(members, content));
        let removal = Removal {
            attributes: members,
            update: &style,
            memory: &Memory::default(),
            prior: state,
        };
        let decision = Decision::of(members, content);
        let plans = [removal.first(planned)].into_iter();
        let ways = plans.chain(removal.after_rejection(planned));
        let ways = ways.map(|plan| Element {
            kept: kept.clone(),
            ..request.element(decision.clearing(plan))
        });
        Update {
            ways: ways.collect(),
            withheld,
        }
    }

    /// The values for the path, query and headers of `request`, for an element of the object `known`.
    pub(in crate::resource) fn arguments(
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

/// Gives the planned and the prior object the values that the server has now, where the plan leaves them to it. So a
/// request never has an id from the state.
fn follow_server(members: &[Attribute], [config, stored]: [&Value; 2], objects: &mut [Value; 2]) {
    for one in members.iter().filter(|one| one.is_shown() && one.returned) {
        let fresh @ [config, stored] = [config, stored].map(|object| member(object, one.name));
        let mut values = objects
            .each_ref()
            .map(|object| member(object, one.name).clone());
        let is_left_to_server = one.presence == Presence::OptionalComputed
            && config.is_null()
            && one.provider_default().is_none()
            && (values[0] == values[1] || values[0].is_unknown());
        match one.kind {
            _ if one.sensitive && one.is_argument() => {}
            _ if one.presence == Presence::Computed || is_left_to_server => {
                values = [stored.clone(), stored.clone()];
            }
            Kind::Object(inner) => follow_server(inner, fresh, &mut values),
            _ => {}
        }
        for (object, value) in objects.iter_mut().zip(values) {
            put(object, one.name, value);
        }
    }
}
