//! Binds the path, query and body of a request for one object of a list to that object's members, with placeholders such as
//! `pools.to-remove.id`. What the mapping does not place is found by its name.

use super::super::then::{FollowUps, by_name};
use super::bodies::{ElementCall, Names, object_in, snake};
use super::list::{ObjectList, keep_prior, require};
use crate::diagnostic::Sink;
use crate::infer::{self, json_pointer};
use crate::lower::attribute::address;
use crate::lower::body::template;
use crate::lower::operation::further_reads::refuse;
use crate::lower::reference::lookup::unmatched;
use crate::model::{
    Argument, AttributeMap, Body, Mask, Operation, PlanRule, Presence, Sent, Slot, Then, Topic,
};
use crate::openapi::{Api, Location, Property, Shape};
use serde_json::{Map, Value as Json, json};
use std::collections::BTreeSet;
use tfsdk_conventions::collections::{IntoMap, OrderBy};
use tfsdk_conventions::id;
use tfsdk_conventions::placeholder::{self, ElementEdit, SPREAD};

struct Binder<'b, 'a> {
    api: &'a Api,
    request: &'b ElementCall<'a>,
    names: &'b Names<'b>,
    list: &'b mut ObjectList,
    call: Operation,
    /// The members that have a placeholder so far.
    named: BTreeSet<String>,
    /// Whether the body has the object.
    has_whole: bool,
    /// The placeholders of the mapping that name no member.
    unknown: Vec<String>,
}

impl<'a> FollowUps<'a> {
    /// The finished `request`. The members that its parameters take become arguments.
    pub(super) fn bind(
        &self,
        (request, add): (&ElementCall<'a>, &ElementCall<'a>),
        names: &Names<'_>,
        list: &mut ObjectList,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Option<Then> {
        let (operation, entry) = (request.operation, request.entry);
        let mut binder = Binder {
            api: self.subject.context.api,
            request,
            names,
            list,
            call: request.call.clone(),
            named: BTreeSet::new(),
            has_whole: false,
            unknown: Vec::new(),
        };
        let stated_body = binder.follow_mapping();
        if let Some(member) = binder.unknown.first() {
            let message = format!("the elements of `{}` have no member `{member}`", names.list);
            unmatched(
                sink,
                &entry.position,
                message,
                member,
                address::all(&binder.list.members),
            );
            return None;
        }
        let open = binder.bind_path(self, &add.operation.path, attributes);
        binder.bind_query();
        let body = stated_body.or_else(|| binder.inferred_body());
        if let Some(problem) = binder.problem(open) {
            let (list, key) = (names.list, &binder.list.key);
            let mut help = format!(
                "write a member such as `\"{{{list}.{key}}}\"` in its path, `query` or `body`"
            );
            if request.edit != ElementEdit::Add {
                help = format!("add `id` with the property that it takes, or {help}");
            }
            refuse(operation, entry, &problem, &help, sink);
            return None;
        }
        binder.settle_members();
        let mut call = binder.call;
        call.body = body.map_or(Body::None, |body| Body::Fixed(body.to_string()));
        call.wraps.clear();
        if let Some(response) = operation.success().filter(|_| entry.unwrap.is_none())
            && request.edit == ElementEdit::Add
        {
            call.unwraps += &object_in(self.subject.context.api, response, names.read).0;
        }
        self.bind_others(request, &mut call, attributes);
        Some(Then::member(call))
    }

    /// Gives the remaining parameters attributes of the parent. An update mask needs none.
    fn bind_others(
        &self,
        request: &ElementCall<'_>,
        call: &mut Operation,
        attributes: &mut AttributeMap,
    ) {
        let mask = match &call.mask {
            Some(Mask::Joined(name) | Mask::Repeated(name)) => Some(name.clone()),
            _ => None,
        };
        let taken = mask
            .iter()
            .map(|name| (name.clone(), Argument::Constant(String::new())));
        call.query.extend(taken);
        (self.parameters).bind(request.operation, call, attributes, self.names);
        call.query.retain(|name, _| Some(name) != mask.as_ref());
    }
}

impl Binder<'_, '_> {
    fn is_add(&self) -> bool {
        self.request.edit == ElementEdit::Add
    }

    /// The address for `member`, which is then named.
    fn address(&mut self, member: &str) -> String {
        self.named.insert(member.to_owned());
        self.request.edit.address(self.names.list, member)
    }

    fn placeholder(&mut self, member: &str) -> Json {
        json!(format!("{{{}}}", self.address(member)))
    }

    fn whole(&mut self) -> Json {
        self.has_whole = true;
        json!(format!(
            "{{{}}}",
            self.request.edit.address(self.names.list, "")
        ))
    }

    /// The member for a place whose name does not say what it takes. `None` if that may be the key or the server's id.
    fn identifier(&self) -> Option<String> {
        let (key, members) = (&self.list.key, &self.list.members);
        let has_id = id::OPAQUE
            .iter()
            .any(|name| name != key && members.contains_key(*name));
        match &self.list.id {
            Some(id) if !self.is_add() => Some(id.clone()),
            _ => (self.is_add() || !has_id).then(|| key.clone()),
        }
    }

    fn is_identifier(&self, member: &str) -> bool {
        let is_id = match &self.list.id {
            Some(id) => id == member,
            None => id::OPAQUE.contains(&member),
        };
        member == self.list.key || is_id && !self.is_add()
    }

    fn is_computed(&self, member: &str) -> bool {
        let found = self.list.members.find(member);
        found.is_some_and(|one| one.presence == Presence::Computed)
    }

    /// Whether a placeholder says which element the request is for.
    fn is_identified(&self) -> bool {
        let mut named = self.named.iter();
        named.any(|one| self.is_identifier(one) || !self.is_add() && self.is_computed(one))
    }

    /// The scalar member that a parameter or property is named after: `name`, or `id` for `pool_id`.
    fn member_named(&self, name: &str) -> Option<String> {
        let members = &self.list.members;
        let exact = [
            name.to_owned(),
            snake(name),
            crate::naming::singular(&snake(name)),
        ];
        let mut all = exact.into_iter().chain(self.names.without_noun(name));
        let found = all.find_map(|name| address::resolve(members, &name));
        found.filter(|member| address::has_scalar(members, member))
    }

    /// Rewrites the mapping's placeholders for the list. Returns its template, if it has one.
    fn follow_mapping(&mut self) -> Option<Json> {
        let mut call = self.call.clone();
        let mut in_path = std::mem::take(&mut call.path_parameters);
        let arguments = call.arguments_mut().filter_map(Argument::attribute_mut);
        for address in arguments.chain(in_path.values_mut()) {
            if let Some(own) = self.stated(address) {
                *address = own;
            }
        }
        call.path_parameters = in_path;
        self.call = call;
        let template = self.request.template.clone()?;
        Some(self.stated_json(template, &[]))
    }

    fn stated(&mut self, address: &str) -> Option<String> {
        let member = match self.names.member(address)? {
            "" => self.identifier().unwrap_or_else(|| self.list.key.clone()),
            path => address::resolve(&self.list.members, path).unwrap_or_else(|| {
                self.unknown.push(path.to_owned());
                path.to_owned()
            }),
        };
        Some(self.address(&member))
    }

    fn stated_text(&mut self, text: String) -> String {
        let own = placeholder::address(&text).and_then(|address| self.stated(address));
        own.map_or(text, |address| format!("{{{address}}}"))
    }

    fn stated_json(&mut self, json: Json, steps: &[String]) -> Json {
        let below = |step: &str| {
            let step = (step != SPREAD).then(|| step.to_owned());
            Vec::from_iter(steps.iter().cloned().chain(step))
        };
        match json {
            Json::String(text) if self.request.is_whole(self.api, self.names, steps, &text) => {
                self.whole()
            }
            Json::String(text) => Json::String(self.stated_text(text)),
            Json::Array(all) => {
                let all = all.into_iter().enumerate();
                all.map(|(at, one)| self.stated_json(one, &below(&at.to_string())))
                    .collect()
            }
            Json::Object(all) => {
                let all = all.into_iter().map(|(key, one)| {
                    let value = self.stated_json(one, &below(&key));
                    (self.stated_text(key), value)
                });
                Json::Object(all.into_map())
            }
            other => other,
        }
    }

    /// Binds the parent's parameters, then the element's. Returns the first for which no value is certain.
    fn bind_path(
        &mut self,
        parent: &FollowUps<'_>,
        add: &str,
        attributes: &AttributeMap,
    ) -> Option<String> {
        let operation = self.request.operation;
        let mut bound = parent.origins.keys(operation);
        let slots = Slot::all(&operation.path);
        // `{id}` in `/pools/{id}` is the element's, although the parent's read has a parameter of that name.
        if let Some(last) = slots.last().filter(|_| !self.is_add()) {
            let mut others = [parent.read.path.as_str(), add]
                .into_iter()
                .flat_map(Slot::all);
            let is_generic = id::IN_PATHS.contains(&snake(&last.name).as_str());
            if is_generic && !others.any(|other| other.noun == last.noun) {
                bound.remove(&last.name);
            }
        }
        bound.append(&mut self.call.path_parameters);
        let mut free = Vec::from_iter(slots.into_iter().map(|slot| slot.name));
        free.retain(|name| !bound.contains_key(name));
        let mut open = None;
        for (index, name) in free.iter().enumerate() {
            let is_elements = index + 1 == free.len()
                && !self.is_identified()
                && super::may_be_element(operation, name, self.names.list, &bound);
            let of_parent = self.names.parent(name).cloned();
            let member = self
                .path_member(name, is_elements)
                .filter(|_| of_parent.is_none());
            let attribute = match member {
                Some(member) => Some(self.address(&member)),
                None => of_parent.or_else(|| by_name(name, attributes).filter(|_| !is_elements)),
            };
            match attribute {
                Some(attribute) => drop(bound.insert(name.clone(), attribute)),
                None => open = open.or(Some(name.clone())),
            }
        }
        self.call.path_parameters = bound;
        open
    }

    /// The member for a path parameter. The one that `is_elements` says which element is meant.
    fn path_member(&self, name: &str, is_elements: bool) -> Option<String> {
        if !is_elements {
            return self.member_named(name);
        }
        let suffix = snake(name).rsplit('_').next().map(str::to_owned);
        let suffix =
            suffix.filter(|one| self.list.members.contains_key(one) && self.is_identifier(one));
        let named = self.member_named(name);
        let named = named.filter(|one| !self.is_add() || !id::OPAQUE.contains(&one.as_str()));
        let stated = self.list.id.clone().filter(|_| !self.is_add());
        stated.or(named).or(suffix).or_else(|| self.identifier())
    }

    /// Binds the query parameters that are named after a member, and that the request needs.
    fn bind_query(&mut self) {
        let operation = self.request.operation;
        let has_no_object = self.request.place.is_none() && self.request.template.is_none();
        let sets_values = has_no_object && self.request.edit != ElementEdit::Remove;
        for parameter in operation.parameters_in(Location::Query) {
            let name = &parameter.name;
            if self.call.query.contains_key(name) {
                continue;
            }
            let member =
                self.member_named(name)
                    .filter(|member| match self.is_identifier(member) {
                        true => parameter.required || !self.is_identified() && has_no_object,
                        false => parameter.required || sets_values,
                    });
            let attribute = match (self.names.parent(name), member) {
                (Some(parent), _) if parameter.required => parent.clone(),
                (None, Some(member)) => self.address(&member),
                _ => continue,
            };
            self.call
                .query
                .insert(name.clone(), Argument::Attribute(attribute));
        }
        let only = super::only_required_query(operation)
            .filter(|name| !self.call.query.contains_key(name));
        if let Some((name, member)) = only.zip(self.identifier())
            && !self.is_identified()
            && operation.body().is_none()
        {
            let argument = Argument::Attribute(self.address(&member));
            self.call.query.insert(name, argument);
        }
    }

    /// The body of a request for which the mapping has no template.
    fn inferred_body(&mut self) -> Option<Json> {
        let request = self.request;
        if request.is_json_patch {
            return Some(self.whole());
        }
        let body = request.operation.body()?.schema.as_ref()?;
        let object = request.place.as_ref().and_then(|(pointer, schema)| {
            let mut object = self.stated_properties(infer::flat(self.api, schema).properties());
            if request.edit != ElementEdit::Remove {
                let whole = self.whole();
                if object.is_empty() {
                    return Some((pointer, whole));
                }
                object.insert(SPREAD.to_owned(), whole);
            }
            (!object.is_empty()).then_some((pointer, Json::Object(object)))
        });
        let Some((pointer, object)) = object else {
            let member = self
                .identifier()
                .filter(|_| !self.is_identified() && request.entry.body.is_none())?;
            let address = request.edit.address(self.names.list, &member);
            let body = super::body_for(self.api, request.operation, &address)?;
            self.named.insert(member);
            return Some(body);
        };
        let mut json = template::wrapped(pointer, object);
        if let (Some(envelope), Some(outer)) =
            (json_pointer::steps(pointer).first(), json.as_object_mut())
            && !pointer.is_empty()
        {
            let mut beside = infer::flat(self.api, body).properties().to_vec();
            beside.retain(|one| one.name != *envelope);
            outer.extend(self.stated_properties(&beside));
        }
        Some(json)
    }

    /// The `properties` of a body that need a placeholder of their own: those that address the parent or the element, and
    /// those that the object would lack although the request requires them.
    fn stated_properties(&mut self, properties: &[Property]) -> Map<String, Json> {
        let mut object = Map::new();
        let mut properties = Vec::from_iter(properties);
        // A required property identifies the element before an optional one.
        properties.order_by_key(|one| !one.required);
        for property in properties {
            let (name, schema) = (&property.name, infer::flat(self.api, &property.schema));
            let mut members = self.list.members.iter();
            let sent = members.find(|(_, one)| !one.inline && one.request_path() == [name.clone()]);
            let member = sent
                .map(|(member, _)| member.clone())
                .or_else(|| self.member_named(name));
            let value = match (self.names.parent(name), member) {
                (Some(parent), _) if !schema.read_only => json!(format!("{{{parent}}}")),
                (None, Some(member))
                    if self.needs_placeholder(property, &member, schema.read_only) =>
                {
                    let is_scalar = address::has_scalar(&self.list.members, &member);
                    match (self.placeholder(&member), &schema.shape) {
                        (value, Shape::Array(_)) if is_scalar => json!([value]),
                        (value, _) => value,
                    }
                }
                _ => continue,
            };
            object.insert(name.clone(), value);
        }
        object
    }

    fn needs_placeholder(&self, property: &Property, member: &str, is_read_only: bool) -> bool {
        let edit = self.request.edit;
        let is_required = property.required && !is_read_only;
        if self.is_identifier(member) && !self.is_add() && !self.is_identified() {
            return true;
        }
        match edit {
            ElementEdit::Add => {
                let is_key = member == self.list.key && self.names.is_supplied(property, edit);
                is_key || self.named.contains(member) && !is_read_only
            }
            ElementEdit::Put => {
                let is_lacking = self.named.contains(member) || self.is_identifier(member);
                is_lacking && !is_read_only
            }
            _ => is_required,
        }
    }

    /// Why the request cannot be sent; `open` is a path parameter without a value.
    fn problem(&self, open: Option<String>) -> Option<String> {
        let key = self.list.members.get(&self.list.key);
        let has_key = self.has_whole
            && key.is_some_and(|key| match self.request.edit {
                ElementEdit::Add => matches!(key.sent, Sent::Always | Sent::OnCreate),
                ElementEdit::Put => key.sent == Sent::Always && !key.replaces,
                ElementEdit::Remove => key.sent != Sent::Never,
                _ => false,
            });
        let is_update = matches!(self.request.edit, ElementEdit::Patch | ElementEdit::Put);
        match open {
            Some(parameter) => Some(format!("has no obvious value for `{{{parameter}}}`")),
            None if !has_key && !self.is_identified() => {
                Some("has no obvious place for what identifies the element".to_owned())
            }
            None if is_update
                && !self.has_whole
                && self.named.iter().all(|one| self.is_identifier(one)) =>
            {
                Some("has no obvious place for the values that change".to_owned())
            }
            None => None,
        }
    }

    /// Makes the members configurable that only parameters have, and keeps the server's id in plans.
    fn settle_members(&mut self) {
        let parameters = Vec::from_iter(
            self.call
                .arguments()
                .filter_map(Argument::attribute)
                .cloned(),
        );
        for name in std::mem::take(&mut self.named) {
            let is_parameter =
                parameters.contains(&self.request.edit.address(self.names.list, &name));
            let is_value = is_parameter && !self.is_identifier(&name) && !self.has_whole;
            let Some(member) = self.list.members.get_mut(&name) else {
                continue;
            };
            let is_computed = member.presence == Presence::Computed;
            match self.request.edit {
                ElementEdit::Add if is_computed => require(member),
                ElementEdit::Patch | ElementEdit::Put if is_value => {
                    member.sent = if is_computed {
                        Sent::OnUpdate
                    } else {
                        Sent::Always
                    };
                    if is_computed {
                        (member.presence, member.plan) =
                            (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
                    }
                    member.replaces = false;
                    member.redecide(&[Topic::REPLACE, Topic::SENT]);
                }
                _ => keep_prior(member),
            }
        }
    }
}
