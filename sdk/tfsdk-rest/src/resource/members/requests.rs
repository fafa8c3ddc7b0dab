//! Builds the requests that add, update and remove one object of a list. Like a resource, the object gets a [`Decision`],
//! which says for each of its members whether the request sets, removes or keeps it. No IO.
//!
//! If `size` changes from 1 to 2, and the server has a `zone` for which there is no attribute:
//!
//! | Placeholder | Body |
//! | --- | --- |
//! | `{pools.to-patch}` | `{"size": 2}` |
//! | `{pools.to-put}` | `{"name": "web", "size": 2, "zone": "x"}` |

use super::list::{ElementRequest, List};
use super::snapshot::StoredElement;
use crate::convergence::removal::Removal;
use crate::convergence::{Memory, Theirs};
use crate::declaration::{Body, Operation};
use crate::exchange::PreRead;
use crate::value::{member, put};
use crate::wire::request::{Content, Decision, Element, is_json_patch, kept};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::ElementEdit;

/// The alternative bodies of the request for an element.
pub(crate) struct Bodies {
    /// In the order in which they are tried. They differ in how they clear a removed value, as by null or by `""`.
    pub ways: Vec<Element>,
    /// The element's properties without an attribute, which are sent back.
    pub unmanaged: PreRead,
}

/// What the update of one element is built from.
#[derive(Clone, Copy)]
pub(crate) struct ElementUpdate<'a> {
    /// The element's configuration, plan and state.
    pub content: Content<'a>,
    /// The element in a fresh read.
    pub stored: &'a StoredElement,
    /// The unconfigured values that others have changed since the plan. The update keeps them.
    pub changes_of_others: Option<&'a Theirs>,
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
    /// The operation with the kind of body in which the element is encoded: a JSON Patch or the changed members for
    /// `to-patch`, and otherwise all members. The declared body is only a template with the placeholder.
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

    /// The element for the placeholder of this request, as `decision` has it.
    pub(crate) fn element(&self, decision: Decision) -> Element {
        Element {
            decision,
            style: self.style(),
            named: self.named.clone(),
            // Each attempt fills in the unmanaged properties that it sends back.
            kept: Vec::new(),
        }
    }
}

impl List {
    /// The write that has all of `planned`, and the write-only values of `config`.
    pub(crate) fn full_write(&self, config: &Value, planned: &Value) -> Decision {
        Decision::of(self.members(), Content::create(config, planned))
    }

    /// The removal of `stored`. The values that no read returns come from its `state`.
    pub(crate) fn removal(&self, state: &Value, stored: &Value) -> Element {
        let mut element = stored.clone();
        for hidden in self
            .members()
            .iter()
            .filter(|attribute| !attribute.returned)
        {
            put(
                &mut element,
                hidden.name,
                member(state, hidden.name).clone(),
            );
        }
        self.remove.element(self.full_write(&element, &element))
    }

    /// The planned body, followed by those to try if the server rejects how that clears the removed values.
    pub(crate) fn update_bodies(
        &self,
        request: &ElementRequest,
        update: ElementUpdate<'_>,
    ) -> Bodies {
        let (members, style) = (self.members(), request.style());
        let decision = self.decide_update(update);
        let content = decision.content();
        let unmanaged = self.unmanaged_properties(request, content, &update.stored.json);
        let removal = Removal {
            attributes: members,
            update: &style,
            memory: &Memory::default(),
            prior: content.prior,
        };
        let mut plans = vec![removal.first(content.plan)];
        plans.extend(removal.after_rejection(content.plan));
        let ways = plans
            .into_iter()
            .map(|plan| request.element(decision.clearing(plan)));
        Bodies {
            ways: ways.collect(),
            unmanaged,
        }
    }

    fn decide_update(&self, update: ElementUpdate<'_>) -> Decision {
        let stored = &update.stored.value;
        let mut decision = Decision::of(self.members(), update.content);
        if let Some(theirs) = update.changes_of_others {
            decision.keep_theirs(theirs);
        }
        // Ids and versions come from the fresh read, because each request for an element may renew them.
        decision.take_assigned(stored);
        // The key is sent in the server's spelling, so that the update does not rename the element.
        decision.hold(self.key.name, member(stored, self.key.name));
        // A `****` that the state has from a read must not overwrite the secret.
        decision.omit_masks(update.content.config);
        decision
    }

    /// A full body sends back all unmanaged properties of `stored`, and a patch those inside a property that it replaces.
    fn unmanaged_properties(
        &self,
        request: &ElementRequest,
        content: Content<'_>,
        stored: &Json,
    ) -> PreRead {
        let mut unmanaged = PreRead::default();
        for property in kept::of(self.members(), content, stored) {
            let is_replaced = request.edit == ElementEdit::Put || property.is_inside_property();
            if is_replaced && property.can_be_sent(self.members(), content) {
                unmanaged.keep([property]);
            }
        }
        unmanaged
    }

    /// The values for the path, query and headers of `request`: `parent`, in which the placeholder stands for `element`.
    pub(crate) fn arguments(
        &self,
        parent: &Value,
        request: &ElementRequest,
        element: &Element,
    ) -> Value {
        let content = element.decision.content();
        let mut values = content.plan.clone();
        // A plan has no write-only values.
        for secret in request
            .named
            .iter()
            .filter(|attribute| attribute.write_only)
        {
            put(
                &mut values,
                secret.name,
                member(content.config, secret.name).clone(),
            );
        }
        let mut arguments = parent.clone();
        // `{pools.to-put.name}` is looked up as an address, so the list becomes `{to-put = {name = …}}`.
        let edited = Value::object([(request.edit.step(), values)]);
        put(&mut arguments, self.attribute.name, edited);
        arguments
    }
}
