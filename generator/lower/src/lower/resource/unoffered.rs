//! Compares the finished attributes with the schemas, to decide what an update does with the properties that have none.
//!
//! The runtime sends back each such property, so it must be told the read-only ones. It sends only the key of a
//! reference, so it must be told the references that have writable properties beside it. It leaves computed attributes
//! and those of follow-up requests out of an update, so it must be told the ones that the update takes.

use crate::fit::body::{Body, is_sent, request_pointer};
use crate::infer::{json_pointer, server_words};
use crate::lexicon::values;
use crate::lower::context::Context;
use crate::lower::decided::{self, Aspect};
use crate::lower::field::conventions::only_describes;
use crate::model::{self, Attribute, AttributeMap, Fact, Kind, Presence, Resource, Returned, Sent};
use crate::naming;
use crate::openapi::{Additional, Api, Schema, Shape};
use crate::source::Pointer;
use std::collections::BTreeMap;
use std::rc::Rc;
use tfsdk_conventions::property_path::is_projection_step;
use tfsdk_conventions::{id, is_listed};

/// How many levels of a property without an attribute are searched. Schemas may be recursive.
const DEEPEST: usize = 4;
/// No search goes deeper once it has visited this many of their properties.
const MOST_VISITED: usize = 2000;

/// The schemas at one property path, and its JSON pointer with `*` for each element.
#[derive(Clone)]
struct Place {
    read: Body,
    request: Body,
    pointer: String,
}

/// An attribute of one object or of its variants, and the names that lead to it.
struct Member<'a> {
    attribute: &'a Attribute,
    address: Vec<&'a str>,
}

/// The members of an object by their JSON pointers in responses.
type Members<'a> = BTreeMap<String, Vec<Member<'a>>>;

struct Search<'a> {
    api: &'a Api,
    visited: usize,
    read_only: Vec<String>,
    /// The addresses of the references that have writable properties.
    references: Vec<Vec<String>>,
}

/// Runs on the final attributes, whether inference, the mapping or the lock has left properties out.
pub fn decide(context: Context<'_>, resource: &mut Resource) {
    resource.writes.read_only.clear();
    resource
        .reasons
        .retain(|reason| !reason.is(Fact::ReadOnlyProperties));
    let operations = &resource.operations;
    let (Some(read), Some(update)) = (&operations.read, &operations.update) else {
        return;
    };
    let (api, calls) = (context.api, context.calls);
    let read = Body::response(api, calls.of(api, read), &read.unwraps);
    let requests = [update, &operations.create].into_iter();
    let mut requests = requests.map(|call| Body::request(api, calls.of(api, call), &call.wraps));
    let is_object = |body: &Body| !body.names(api).is_empty() && resource.element.is_none();
    let root = Place {
        request: requests.find(is_object).unwrap_or_else(|| read.clone()),
        read,
        pointer: String::new(),
    };
    let update_request = Body::request(api, calls.of(api, update), &update.wraps);
    let is_full = update.sends_full_object();
    let is_echo = update.body == model::Body::Echo || resource.element.is_some();
    if !is_echo {
        let place = Place {
            request: update_request,
            ..root.clone()
        };
        mark_taken(api, &mut resource.attributes, &place, is_full);
    }
    let mut search = Search {
        api,
        visited: 0,
        read_only: Vec::new(),
        references: Vec::new(),
    };
    search.object(&resource.attributes, &[], &root, is_full);
    if !search.read_only.is_empty() && !is_echo {
        search.read_only.dedup();
        let pointers = search.read_only.join("`, `");
        let because = format!("updates do not send back the read-only `{pointers}`");
        resource
            .reasons
            .push(Fact::ReadOnlyProperties.because(because));
        resource.writes.read_only = search.read_only;
    }
    for address in search.references {
        mark(&mut resource.attributes, &address);
    }
}

/// Marks the `attributes` of the object at `place` that an update would erase: it takes them, and has no value for them.
fn mark_taken(api: &Api, attributes: &mut AttributeMap, place: &Place, is_replaced: bool) {
    let in_body = |one: &Attribute| is_sent(one) && one.sent != Sent::OnCreate;
    let sent = Vec::from_iter(
        attributes
            .values()
            .filter(|one| in_body(one) && !one.inline)
            .map(request_pointer),
    );
    for attribute in attributes.values_mut().filter(|one| may_need_guard(one)) {
        let pointer = json_pointer::normalize(&attribute.wire);
        let steps = Vec::from_iter(Pointer::parse(&pointer).segments());
        let property = steps
            .iter()
            .fold(place.clone(), |outer, name| outer.property(api, name));
        if attribute.inline
            || steps.is_empty()
            || !property.request.exists()
            || property.is_read_only()
        {
            continue;
        }
        if in_body(attribute) {
            if let Some(members) = attribute.kind.object_mut() {
                mark_taken(api, members, &property.inside(api), true);
            }
            continue;
        }
        let is_within =
            |inner: &str, outer: &str| format!("{inner}/").starts_with(&format!("{outer}/"));
        let is_sent_by_other = sent
            .iter()
            .any(|other| is_within(other, &pointer) || is_within(&pointer, other));
        // A partial body replaces only nested objects.
        let may_be_erased = is_replaced || steps.len() > 1;
        let is_key = steps.last().is_some_and(|name| may_be_needed(name));
        if may_be_erased
            && !is_sent_by_other
            && !is_key
            && let Some(because) = why_guarded(attribute)
        {
            attribute.send_back(because);
        }
    }
}

/// Whether the attribute or a member has a reason for a guard. Looking into the others would copy every shared object.
fn may_need_guard(attribute: &Attribute) -> bool {
    let has_reason = |one: &Attribute| why_guarded(one).is_some();
    has_reason(attribute) || attribute.kind.contains(has_reason)
}

/// What the runtime does for an attribute that the update takes and omits. `None` if the mapping has not caused that, since
/// inference decides it for the values that it leaves to the server.
fn why_guarded(attribute: &Attribute) -> Option<&'static str> {
    let is_guarded = attribute.handling.sent_back || attribute.is(Fact::Echoed);
    if is_guarded || !decided::on_attribute(attribute, Aspect::Any) {
        return None;
    }
    if attribute.presence == Presence::Computed {
        // The result of an expression is not what the server has.
        let is_as_stored = attribute.returned == Returned::Always && !attribute.has_expression();
        return is_as_stored.then_some("the update takes it, and so sends it as the server has it");
    }
    let is_secret = attribute.sensitive && attribute.kind == Kind::String;
    (is_secret && !attribute.replaces)
        .then_some("the update takes this secret too, and stops before it may erase it")
}

fn mark(attributes: &mut AttributeMap, address: &[String]) {
    let Some((name, rest)) = address.split_first() else {
        return;
    };
    let Some(attribute) = attributes.get_mut(name) else {
        return;
    };
    if let Some(members) = attribute.kind.object_mut() {
        mark(members, rest);
    } else if !attribute.handling.sent_back {
        let because =
            "an update sends the other properties of each reference as the server has them";
        attribute.send_back(because);
    }
}

fn add_members<'a>(attributes: &'a AttributeMap, outer: &[&'a str], members: &mut Members<'a>) {
    for (name, attribute) in attributes {
        let address = [outer, &[name.as_str()]].concat();
        match &attribute.kind {
            Kind::Object(inner) if attribute.inline => add_members(inner, &address, members),
            _ if attribute.inline => {}
            _ => {
                let place = members.entry(json_pointer::normalize(&attribute.wire));
                place.or_default().push(Member { attribute, address });
            }
        }
    }
}

/// Whether updates have a value for it.
fn is_in_updates(attribute: &Attribute) -> bool {
    is_sent(attribute) || attribute.handling.sent_back || attribute.is(Fact::Echoed)
}

/// The properties from the reference at the pointer `place` to its key, if `attribute` has only that key.
fn key_of_reference(attribute: &Attribute, place: &str) -> Option<Vec<String>> {
    let sent = request_pointer(attribute);
    let steps = Vec::from_iter(Pointer::parse(sent.strip_prefix(place)?).segments());
    let is_projection = |step: &String| is_projection_step(step);
    let is_reference = is_sent(attribute) && steps.first().is_some_and(is_projection);
    let properties = Vec::from_iter(steps.into_iter().filter(|step| !is_projection(step)));
    (is_reference && !properties.is_empty()).then_some(properties)
}

impl Place {
    fn property(&self, api: &Api, name: &str) -> Self {
        let step = json_pointer::of(&[name]);
        Self {
            read: self.read.at(api, &step),
            request: self.request.at(api, &step),
            pointer: format!("{}{step}", self.pointer),
        }
    }

    /// The place itself, or that of the elements if it is an array or a map.
    fn inside(mut self, api: &Api) -> Self {
        let is_collection = |schema: &Rc<Schema>| match &schema.shape {
            Shape::Object(map) => {
                map.properties.is_empty() && matches!(map.additional, Additional::Schema(_))
            }
            shape => matches!(shape, Shape::Array(Some(_))),
        };
        for _ in 0..DEEPEST {
            if self.read.schemas.iter().any(is_collection) {
                self.read = self.read.elements(api);
                self.request = self.request.elements(api);
                self.pointer.push_str("/*");
            }
        }
        self
    }

    /// Whether the document calls it read-only. An update that has it as a writable property overrules the read.
    fn is_read_only(&self) -> bool {
        let says_so = |schema: &Rc<Schema>| {
            schema.read_only || server_words::is_called_read_only(&schema.description)
        };
        let deciding = if self.request.exists() {
            &self.request
        } else {
            &self.read
        };
        deciding.exists() && deciding.schemas.iter().all(says_so)
    }

    /// Whether requests take no other properties than the documented ones.
    fn is_closed(&self) -> bool {
        let is_closed = |schema: &Rc<Schema>| matches!(&schema.shape, Shape::Object(object) if object.additional == Additional::Forbidden);
        self.request.exists() && self.request.schemas.iter().all(is_closed)
    }
}

/// Whether a request may need the property although it is read-only: an id, a version, or the tag of a variant.
fn may_be_needed(property: &str) -> bool {
    let name = naming::property(property).unwrap_or_default();
    id::OPAQUE.contains(&name.as_str())
        || server_words::is_version(&name)
        || is_listed(&name, values::TYPE_TAGS)
}

impl Search<'_> {
    /// `is_replaced` says that an update may replace the object as a whole.
    fn object(
        &mut self,
        attributes: &AttributeMap,
        address: &[&str],
        place: &Place,
        is_replaced: bool,
    ) {
        let mut members = Members::new();
        add_members(attributes, address, &mut members);
        self.properties(&members, "", place, is_replaced);
    }

    /// Searches the properties at `place`, which is at the pointer `path` in the object of `members`.
    fn properties(&mut self, members: &Members<'_>, path: &str, place: &Place, is_replaced: bool) {
        let is_closed = place.is_closed();
        for name in place.read.names(self.api) {
            let path = format!("{path}{}", json_pointer::of(&[&name]));
            let property = place.property(self.api, &name);
            let inner = members.range(format!("{path}/")..format!("{path}0"));
            let inner = Vec::from_iter(inner.flat_map(|(_, members)| members));
            let reference = inner
                .iter()
                .find_map(|member| Some((*member, key_of_reference(member.attribute, &path)?)));
            if let Some(own) = members.get(&path) {
                own.iter().for_each(|member| self.member(member, &property));
            } else if let Some((member, key)) = reference {
                self.reference(member, &key[0], property);
            } else if inner.iter().any(|member| is_in_updates(member.attribute)) {
                self.properties(members, &path, &property, true);
            } else if is_replaced {
                // Without its computed members, an object would be sent back in part.
                let is_refused =
                    is_closed || !inner.is_empty() || self.is_only_in_responses(place, &property);
                self.unoffered(&name, property, is_refused, 0);
            }
        }
    }

    fn member(&mut self, Member { attribute, address }: &Member<'_>, place: &Place) {
        if !is_sent(attribute) {
            if attribute.handling.sent_back {
                self.inside_unoffered(place.clone(), 0);
            }
        } else if let Some(members) = attribute.kind.object() {
            self.object(members, address, &place.clone().inside(self.api), true);
        }
    }

    fn reference(&mut self, member: &Member<'_>, key: &str, place: Place) {
        let (api, place) = (self.api, place.inside(self.api));
        let mut others = place.read.names(api);
        others.retain(|name| name != key);
        let is_own_value = |name: &String| {
            let property = place.property(api, name);
            let describes = |object: &Rc<Schema>| only_describes(name, object, key);
            let is_constant = property
                .request
                .values(api)
                .is_some_and(|values| values.len() == 1);
            property.request.exists()
                && !property.is_read_only()
                && !is_constant
                && !member.attribute.sent_at.contains(&format!("{{{name}="))
                && !place.request.schemas.iter().any(describes)
        };
        if others.iter().any(is_own_value) {
            self.references
                .push(member.address.iter().map(|&name| name.to_owned()).collect());
            for name in others {
                self.unoffered(&name, place.property(api, &name), true, 0);
            }
        }
    }

    /// Searches a property without an attribute. With `is_refused`, a request must not have it unless it is documented there.
    fn unoffered(&mut self, name: &str, place: Place, is_refused: bool, depth: usize) {
        // The stored list can have neither.
        if name == "*" || place.pointer.contains('`') {
            return;
        }
        let is_untaken = is_refused && !place.request.exists();
        if !(place.is_read_only() || is_untaken || self.is_incomplete(&place)) {
            self.inside_unoffered(place, depth);
        } else if !may_be_needed(name) {
            self.read_only.push(place.pointer);
        }
    }

    /// Whether the request lists the properties of `object`, and `property` is none of them.
    fn is_only_in_responses(&self, object: &Place, property: &Place) -> bool {
        let is_open = |schema: &Rc<Schema>| matches!(&schema.shape, Shape::Object(own) if matches!(own.additional, Additional::Any | Additional::Schema(_)));
        !object.request.names(self.api).is_empty()
            && !object.request.schemas.iter().any(is_open)
            && !property.request.exists()
    }

    /// Whether requests require a property of the value, or of its elements, that the documented read lacks.
    fn is_incomplete(&self, place: &Place) -> bool {
        let Place { read, request, .. } = place.clone().inside(self.api);
        let shown = read.names(self.api);
        !shown.is_empty()
            && request.requires_other(self.api, |name| shown.iter().any(|own| own == name))
    }

    fn inside_unoffered(&mut self, place: Place, depth: usize) {
        if depth == DEEPEST || self.visited > MOST_VISITED {
            return;
        }
        let place = place.inside(self.api);
        for name in place.read.names(self.api) {
            self.visited += 1;
            let property = place.property(self.api, &name);
            self.unoffered(&name, property, place.is_closed(), depth + 1);
        }
    }
}
