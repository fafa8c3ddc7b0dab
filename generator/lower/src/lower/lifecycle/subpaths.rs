//! Infers in-place updates for properties that have their own operations below the object: `PUT /pets/{id}/name` sets
//! one, and `POST` and `DELETE /pets/{id}/tags` add and remove the elements of another.

use super::stated_update;
use super::then::{FollowUps, make_configurable};
use crate::infer::{self, evidence::sets_property};
use crate::lexicon::states;
use crate::lower::decided::{self, EntryKey};
use crate::lower::operation::request;
use crate::lower::reference::lookup;
use crate::model::{
    Argument, Attribute, AttributeMap, Body, Kind, Operations, PlanRule, Presence, Returned, Sent,
    Then, Topic, When,
};
use crate::naming;
use crate::openapi::{Location, Method, Operation, Parameter, Property, Shape};
use serde_json::{Value as Json, json};
use tfsdk_conventions::is_listed;

impl<'a> FollowUps<'a> {
    /// Adds follow-up requests for the attributes that the update cannot change.
    pub(super) fn infer_subpaths(
        &self,
        operations: &mut Operations,
        attributes: &mut AttributeMap,
    ) {
        if decided::in_entry(self.subject.entry, &[EntryKey::SkippedUpdate]) {
            return;
        }
        let lacks_update = |(name, one): &(&String, &Attribute)| {
            let is_fixed = one.replaces && matches!(one.sent, Sent::Always | Sent::OnCreate);
            let is_list = one.presence == Presence::Computed && is_collection(&one.kind);
            (is_fixed || is_list) && !one.inline && !self.bound.values().any(|other| other == *name)
        };
        let open = Vec::from_iter(
            attributes
                .iter()
                .filter(lacks_update)
                .map(|(name, _)| name.clone()),
        );
        for name in open {
            match self.member_operations(&attributes[name.as_str()]) {
                Some(edits) => {
                    let requests = self.inferred_members(&name, edits, attributes);
                    operations.then.extend(requests.unwrap_or_default());
                }
                None => operations.then.extend(self.setter(&name, attributes)),
            }
        }
        self.infer_late_setters(operations, attributes);
        // Last, because the other requests use the old name.
        self.infer_rename(operations, attributes);
    }

    /// Makes an argument of each computed scalar that an operation at its subpath sets. That follows the create too.
    fn infer_late_setters(&self, operations: &mut Operations, attributes: &mut AttributeMap) {
        let is_open = |name: &String, attribute: &Attribute| {
            attribute.presence == Presence::Computed
                && attribute.returned == Returned::Always
                && attribute.kind.is_primitive()
                // The provider may wait for a status.
                && !is_listed(name, states::SERVER_STATUS_NAMES)
                && !self.bound.values().any(|key| key == name)
        };
        let open = attributes.iter().filter(|(name, one)| is_open(name, one));
        for name in Vec::from_iter(open.map(|(name, _)| name.clone())) {
            operations.then.extend(self.late_setter(&name, attributes));
        }
    }

    fn late_setter(&self, name: &str, attributes: &mut AttributeMap) -> Option<Then> {
        let (api, attribute) = (self.subject.context.api, attributes.get(name)?);
        let operation = self.at_subpath(attribute, &[Method::Put, Method::Patch], "")?;
        let body = infer::flat(api, operation.body()?.schema.as_ref()?);
        if !sets_property(operation) || body.properties().len() != 1 {
            return None;
        }
        let accepted = self.accepted(Some(body));
        let argument = accepted
            .get(name)
            .filter(|one| one.kind == attribute.kind)?;
        let template = json!({&argument.wire: format!("{{{name}}}")});
        let then = self.on_update(operation, &template, attributes)?;
        let attribute = make_configurable(name, &accepted, attributes)?;
        // The operation may not take null, so a removal leaves the value as it is.
        (attribute.presence, attribute.plan) =
            (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
        attribute.keep_when_removed();
        update_in_place(attribute, format!("`{}` sets it", operation.call()));
        Some(Then {
            when: When::Either,
            ..then
        })
    }

    /// The operation at `segment` below the object, if it needs no further parameter.
    pub(super) fn below(&self, method: Method, segment: &str) -> Option<&'a Operation> {
        let context = self.subject.context;
        let item = infer::key(infer::path(context.api, self.subject.proposal));
        let index = context.calls.at(method, &format!("{item}/{segment}"));
        let operation = context.operation(index)?;
        let is_known = |name: &str| {
            self.read
                .parameters
                .iter()
                .any(|own| own.name == name && own.required)
        };
        let mut required = operation.parameters.iter().filter(|one| one.required);
        let mut ignored = context.mapping.ignore.iter();
        let value = query_value(operation);
        let is_value = |name: &str| value.is_some_and(|value| value.name == name);
        (required.all(|one| {
            one.location == Location::Path || is_known(&one.name) || is_value(&one.name)
        }) && !ignored.any(|entry| lookup::means(&entry.value, operation)))
        .then_some(operation)
    }

    /// The first of `methods` at the subpath that is named like the attribute, followed by `suffix`.
    fn at_subpath(
        &self,
        attribute: &Attribute,
        methods: &[Method],
        suffix: &str,
    ) -> Option<&'a Operation> {
        let snake = naming::attribute(&attribute.wire).ok()?;
        let mut spellings = vec![
            attribute.wire.clone(),
            snake.replace('_', "-"),
            snake.replace('_', ""),
            snake,
        ];
        spellings.dedup();
        methods.iter().find_map(|method| {
            let mut spellings = spellings.iter();
            spellings.find_map(|segment| self.below(*method, &format!("{segment}{suffix}")))
        })
    }

    /// The operations that add and remove an element. Without a body, a `DELETE` would remove all.
    fn member_operations(&self, attribute: &Attribute) -> Option<[&'a Operation; 2]> {
        if !is_collection(&attribute.kind) {
            return None;
        }
        let by_body = self.at_subpath(attribute, &[Method::Delete], "");
        let remove = by_body
            .filter(|one| one.body().is_some())
            .or_else(|| self.at_subpath(attribute, &[Method::Delete], "/{}"))?;
        // A `PUT` may replace the list, unless it is the counterpart of a `DELETE` that takes elements.
        let methods = match remove.body() {
            Some(_) => &[Method::Post, Method::Put][..],
            None => &[Method::Post],
        };
        Some([self.at_subpath(attribute, methods, "")?, remove])
    }

    /// The request that sets a property which only the create takes otherwise.
    fn setter(&self, name: &str, attributes: &mut AttributeMap) -> Option<Then> {
        let attribute = attributes.get(name).filter(|one| one.replaces)?;
        // A `POST` adds to a collection, and a `PATCH` keeps the members that it lacks.
        let methods = match attribute.kind {
            Kind::List(_)
            | Kind::Set(_)
            | Kind::Map(_)
            | Kind::Object(_)
            | Kind::Json
            | Kind::Dynamic => &[Method::Put][..],
            _ => &[Method::Put, Method::Patch, Method::Post],
        };
        let at_name = methods
            .iter()
            .filter_map(|method| self.at_subpath(attribute, &[*method], ""));
        let renames = methods.iter().filter(|_| name == "name");
        let renames = renames.filter_map(|method| self.below(*method, "rename"));
        let found = Vec::from_iter(at_name.filter(|one| sets_property(one)).chain(renames));
        let mut bodies = found
            .iter()
            .map(|one| (*one, self.body_with(one, name, attribute)));
        let (operation, then) = match bodies.find_map(|(one, body)| Some((one, body?))) {
            Some((operation, body)) => (operation, self.on_update(operation, &body, attributes)?),
            None => (found.into_iter())
                .find_map(|one| Some((one, self.in_query(one, name, attribute)?)))?,
        };
        stated_update::update_in_place(attributes, name);
        let attribute = attributes.get_mut(name)?;
        attribute.sent = Sent::OnCreate;
        update_in_place(attribute, format!("`{}` changes it", operation.call()));
        Some(then)
    }

    /// The request that has the attribute as its only query parameter: `PUT /orders/{id}/status?status=…`.
    fn in_query(&self, operation: &Operation, name: &str, attribute: &Attribute) -> Option<Then> {
        let context = self.subject.context;
        let parameter = query_value(operation)?;
        if !attribute.kind.is_primitive() {
            return None;
        }
        let bound = self.origins.keys(operation);
        let mut call = request::lower(context.api, context.servers, operation, &bound, None);
        if call.path_parameters.len() < infer::parameters(&operation.path).len() {
            return None;
        }
        call.body = Body::None;
        (call.query).insert(parameter.name.clone(), Argument::Attribute(name.to_owned()));
        Some(Then::follow_up(When::Update, call))
    }

    /// The body that has the attribute and needs nothing else: a property for it, or the value itself.
    fn body_with(&self, operation: &Operation, name: &str, attribute: &Attribute) -> Option<Json> {
        let api = self.subject.context.api;
        let body = infer::flat(api, operation.body()?.schema.as_ref()?);
        let created = self
            .shapes
            .create
            .as_ref()?
            .property(&attribute.request_property())?;
        let own = infer::flat(api, &created.schema);
        let fits = |shape: &Shape| match (shape, &own.shape) {
            (Shape::Array(Some(one)), Shape::Array(Some(other))) => {
                is_same_type(&infer::flat(api, one).shape, &infer::flat(api, other).shape)
            }
            (one, other) => is_same_type(one, other),
        };
        let (value, properties) = (json!(format!("{{{name}}}")), body.properties());
        let is_named = |one: &&Property| naming::fold(&one.name) == naming::fold(&attribute.wire);
        let property = match properties {
            _ if own.create_only || own.format == "binary" => return None,
            _ if fits(&body.shape) => return Some(value),
            [only] => only,
            _ => properties.iter().find(is_named)?,
        };
        let needs_more = properties
            .iter()
            .any(|one| one.required && one.name != property.name);
        (!needs_more && fits(&infer::flat(api, &property.schema).shape))
            .then(|| json!({&property.name: value}))
    }

    /// Builds a follow-up request that is sent when an attribute in `body` changes. `None` for an upload, or if a path
    /// parameter has no attribute.
    pub(super) fn on_update(
        &self,
        operation: &Operation,
        body: &Json,
        attributes: &mut AttributeMap,
    ) -> Option<Then> {
        let context = self.subject.context;
        let bound = self.origins.keys(operation);
        let is_bound = infer::parameters(&operation.path)
            .iter()
            .all(|one| bound.contains_key(one));
        let is_upload = operation
            .body()
            .is_some_and(|body| body.essence().starts_with("multipart/"));
        if !is_bound || operation.unsupported().is_some() || is_upload {
            return None;
        }
        let mut call = request::lower(context.api, context.servers, operation, &bound, None);
        call.body = Body::Fixed(body.to_string());
        self.parameters
            .bind(operation, &mut call, attributes, self.names);
        Some(Then::follow_up(When::Update, call))
    }
}

/// The only input of a write without a body, if it is a query parameter that is named like the last path segment.
fn query_value(operation: &Operation) -> Option<&Parameter> {
    let mut inputs = (operation.parameters.iter()).filter(|one| one.location != Location::Path);
    let (only, segment) = (
        inputs.next()?,
        infer::fixed_segments(&operation.path).pop()?,
    );
    let is_value = operation.request.is_none()
        && inputs.next().is_none()
        && only.location == Location::Query
        && naming::fold(&only.name) == naming::fold(segment);
    is_value.then_some(only)
}

pub(super) fn update_in_place(attribute: &mut Attribute, because: String) {
    attribute.replaces = false;
    Topic::retract(&[Topic::REPLACE], &mut attribute.reasons);
    attribute
        .reasons
        .push(infer::reason("replace.in_place", because));
}

fn is_collection(kind: &Kind) -> bool {
    matches!(kind, Kind::List(element) | Kind::Set(element) if matches!(**element, Kind::String | Kind::Integer))
}

/// Objects have the same type if they have the same properties.
fn is_same_type(one: &Shape, other: &Shape) -> bool {
    match (one, other) {
        (Shape::Object(one), Shape::Object(other)) => {
            let [one, other] =
                [one, other].map(|object| object.properties.iter().map(|own| &own.name));
            one.eq(other)
        }
        _ => infer::is_single(one) && one == other,
    }
}
