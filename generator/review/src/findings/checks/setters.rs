//! Finds a write below an object that takes an argument whose change replaces the object, such as `size` in
//! `POST /disks/{id}/resize`, and decides whether that write plainly sets the value.

use super::words;
use crate::audit::Repair;
use crate::audit::subject::{Member, Subject, pointer};
use crate::fit::Role;
use crate::fit::body::Body;
use crate::lexicon::split;
use crate::model::{self, Resource};
use crate::naming::{fold, singular};
use crate::openapi::{Location, Method, Operation};
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::suggestion::Value;
use tfsdk_conventions::{Template, envelope};

/// Further down, a write is about another object.
const MOST_SEGMENTS: usize = 2;

/// A write below the object that the resource does not use.
pub struct Write<'a> {
    pub operation: &'a Operation,
    /// The segments after the object's path, including a custom method such as `:scale`.
    rest: Vec<&'a str>,
    /// The body's envelope, if it has one, and what is inside.
    envelope: Option<String>,
    body: Body,
    /// Whether it belongs to a collection of other objects, whose properties only happen to have the same names.
    is_of_child: bool,
    is_used_elsewhere: bool,
    /// Whether its path is the object's, to the names of the parameters, and goes on with plain segments.
    is_plainly_below: bool,
}

pub fn writes_below<'a>(subject: &Subject<'a>) -> Vec<Write<'a>> {
    let read = subject
        .step(Role::Read)
        .filter(|read| read.call.among.is_empty());
    let Some(item) = subject.step(Role::Delete).or(read) else {
        return Vec::new();
    };
    let item = item.documented.path.as_str();
    let (start, above) = (Template::new(item).prefix(), Vec::from_iter(segments(item)));
    let noun = above.iter().rfind(|segment| !segment.starts_with('{'));
    // Splitting a path is the slowest of these tests.
    let is_near = |one: &&Operation| {
        one.path.starts_with(start)
            && noun.is_none_or(|noun| one.path.contains(noun))
            && below(&above, &one.path).is_some()
    };
    let near = Vec::from_iter(subject.api.operations.iter().filter(is_near));
    let writes = near
        .iter()
        .filter(|one| matches!(one.method, Method::Post | Method::Put | Method::Patch));
    let mut all = Vec::new();
    for operation in writes.filter(|one| !uses(subject.resource, one)) {
        let Some(rest) = below(&above, &operation.path).filter(|rest| !rest.is_empty()) else {
            continue;
        };
        let fixed = rest.iter().filter(|segment| !segment.starts_with('{'));
        if rest == ["reset"]
            || fixed.count() > MOST_SEGMENTS
            || rest.iter().any(|segment| words::copies_or_wipes(segment))
        {
            continue;
        }
        let (envelope, body) = unwrapped(subject, operation);
        let mut resources = subject.audit.provider.resources.values();
        all.push(Write {
            operation,
            is_plainly_below: operation
                .path
                .strip_prefix(item.trim_end_matches('/'))
                .is_some_and(|rest| rest.starts_with('/') && !rest.contains([':', '#'])),
            is_of_child: is_of_child(&near, operation, &rest),
            is_used_elsewhere: resources.any(|other| uses(other, operation)),
            rest,
            envelope,
            body,
        });
    }
    all
}

fn segments(path: &str) -> impl Iterator<Item = &str> {
    path.split(['/', ':', '#'])
        .filter(|segment| !segment.is_empty())
}

/// The segments of `path` after those `above`, whatever their parameters are called.
fn below<'a>(above: &[&str], path: &'a str) -> Option<Vec<&'a str>> {
    let mut own = segments(path);
    let is_next = |one: &&str| {
        own.next()
            .is_some_and(|other| *one == other || one.starts_with('{') && other.starts_with('{'))
    };
    above.iter().all(is_next).then(|| own.collect())
}

fn uses(resource: &Resource, operation: &Operation) -> bool {
    let operations = &resource.operations;
    let follow_ups = operations.then.iter().map(|then| &then.call);
    let mut calls = operations.steps().into_iter().flatten().chain(follow_ups);
    calls.any(|call| {
        call.path == operation.path && call.method.as_str() == operation.method.as_str()
    })
}

/// The request's object, less an envelope that is generic or named after the resource.
pub fn unwrapped(subject: &Subject<'_>, operation: &Operation) -> (Option<String>, Body) {
    let body = Body::request(subject.api, Some(operation), "");
    if let [name] = &body.names(subject.api)[..] {
        let folded = fold(name);
        let inner = body.at(subject.api, pointer("").child(name).as_str());
        let is_envelope = envelope::is_generic(&folded)
            || fold(subject.type_name).ends_with(&singular(&folded))
            || fold(&subject.create.call.wraps) == folded;
        if is_envelope && !inner.names(subject.api).is_empty() {
            return (Some(name.clone()), inner);
        }
    }
    (None, body)
}

/// Whether the write makes or edits another object: its collection can be read, or has items that can be deleted. The
/// `actions` of an object can be read too.
fn is_of_child(near: &[&Operation], write: &Operation, rest: &[&str]) -> bool {
    let last = rest.last().copied().unwrap_or_default();
    let is_plural = singular(last) != last && last != "actions";
    let above = Vec::from_iter(segments(&write.path));
    let shows_collection =
        |other: &&Operation| match (other.method, below(&above, &other.path).as_deref()) {
            (Method::Delete, Some([item])) => item.starts_with('{'),
            (Method::Get, Some([])) => is_plural && write.method == Method::Post,
            _ => false,
        };
    let creates = split(last).first().is_some_and(|verb| verb == "create");
    creates
        || rest.iter().any(|segment| segment.starts_with('{'))
        || near.iter().any(shows_collection)
}

fn is_collection(argument: &Member<'_>) -> bool {
    matches!(
        argument.attribute.kind,
        model::Kind::List(_) | model::Kind::Set(_) | model::Kind::Map(_)
    )
}

/// `vpc` for `vpc_ids`, `vpcId` and `new_vpc`.
fn stem(name: &str) -> String {
    let mut words = split(name);
    if words.len() > 1 {
        words.pop_if(|last| matches!(last.as_str(), "id" | "ids" | "uuid"));
    }
    if words.len() > 1 && words[0] == "new" {
        words.remove(0);
    }
    singular(&words.concat())
}

impl Write<'_> {
    /// The property of its body for `argument`.
    fn property(&self, subject: &Subject<'_>, argument: &Member<'_>) -> Option<String> {
        let wanted = stem(&argument.attribute.request_property());
        let mut names = self.body.names(subject.api).into_iter();
        names.find(|name| stem(name) == wanted || self.renames(argument) && stem(name) == "name")
    }

    /// Whether it is a `/rename`, and `argument` a name such as `silo_name`.
    fn renames(&self, argument: &Member<'_>) -> bool {
        let is_name = split(argument.name)
            .last()
            .is_some_and(|word| word == "name");
        is_name && argument.outer.is_empty() && !self.is_of_child && self.noun() == "rename"
    }

    /// Its fixed segments in one word, without verbs such as `set`: `password` for `actions/reset_password`.
    fn noun(&self) -> String {
        let fixed = self.rest.iter().filter(|segment| !segment.starts_with('{'));
        let mut words = Vec::from_iter(fixed.flat_map(|segment| split(segment)));
        words.retain(|word| !words::sets(word) && !matches!(word.as_str(), "actions" | "reset"));
        stem(&words.join("_"))
    }

    /// Whether its path has the name of `argument`. Other objects can only be the elements of a collection.
    pub fn is_named_after(&self, argument: &Member<'_>) -> bool {
        self.noun() == stem(argument.name) && (!self.is_of_child || is_collection(argument))
    }

    /// Whether the document says that it changes `argument`: by a `PUT` at its name, or by requests for its elements.
    pub fn is_own_operation(&self, argument: &Member<'_>) -> bool {
        if !self.is_plainly_below || !argument.outer.is_empty() || !argument.attribute.replaces {
            return false;
        }
        let name = argument
            .name
            .trim_end_matches("_ids")
            .trim_end_matches("_id");
        let noun = singular(&fold(name));
        match self.rest[..] {
            [own] | [own, _] if is_collection(argument) => singular(&fold(own)) == noun,
            [own] => fold(own) == noun && self.operation.method != Method::Post,
            _ => false,
        }
    }

    /// Whether it takes a value away, as `detach_from_network` does.
    pub fn removes(&self) -> bool {
        self.rest.iter().any(|segment| words::removes(segment))
    }

    /// How many properties its body has.
    pub fn size(&self, subject: &Subject<'_>) -> usize {
        self.body.names(subject.api).len()
    }

    pub fn takes(&self, subject: &Subject<'_>, argument: &Member<'_>) -> bool {
        if self.is_named_after(argument)
            || self.is_own_operation(argument)
            || self.renames(argument)
        {
            return true;
        }
        let attribute = argument.attribute;
        let is_option = attribute.kind == model::Kind::Boolean && !attribute.is_readable();
        // Nested names such as `type` recur in any large body.
        let is_chance = !argument.outer.is_empty() && self.size(subject) > 1;
        if self.is_of_child || self.is_used_elsewhere || is_option || is_chance {
            return false;
        }
        self.property(subject, argument).is_some()
    }

    /// Whether its name says that it sets `argument`: `change_type` for `disk_type`, `rename`, or `scale` for a number.
    /// A rebuild that takes only a label looks just like a setter otherwise.
    fn is_named_as_setter(&self, argument: &Member<'_>) -> bool {
        let (noun, name) = (self.noun(), stem(argument.name));
        let verb = self
            .rest
            .last()
            .and_then(|last| split(last).into_iter().next())
            .unwrap_or_default();
        let is_number = matches!(
            argument.attribute.kind,
            model::Kind::Integer | model::Kind::Number
        );
        noun == name
            || noun.strip_prefix("re") == Some(&name)
            || words::sets(&verb) && !noun.is_empty() && name.ends_with(&noun)
            || words::scales(&verb) && is_number
    }

    /// Whether a request needs nothing but the object's path and one value.
    fn needs_one_value(&self, subject: &Subject<'_>) -> bool {
        let mut parameters = self.operation.parameters.iter();
        let has_parameter = parameters.any(|one| one.required && one.location != Location::Path);
        self.size(subject) == 1 && !has_parameter && !self.is_of_child
    }

    /// A follow-up request, if the write plainly sets the scalar `argument`.
    pub fn follow_up(&self, subject: &Subject<'_>, argument: &Member<'_>) -> Option<Repair> {
        use model::Kind::{Boolean, Integer, Number, String};
        let (api, kind) = (subject.api, &argument.attribute.kind);
        let property = self.property(subject, argument)?;
        let value = self.body.at(api, pointer("").child(&property).as_str());
        let is_scalar =
            matches!(kind, Boolean | Integer | Number | String) && argument.outer.is_empty();
        if !is_scalar
            || !value.fits(api, kind, false)
            || self.is_used_elsewhere
            || self.operation.deprecated
        {
            return None;
        }
        if !self.is_named_as_setter(argument) || !self.needs_one_value(subject) {
            return None;
        }
        let mut body = Value::object([(property, format!("{{{}}}", argument.name).into())]);
        if let Some(envelope) = &self.envelope {
            body = Value::object([(envelope.as_str(), body)]);
        }
        let request = [
            ("when", "update".into()),
            ("call", self.operation.call().into()),
            ("body", body),
        ];
        Some(Repair::entry(
            ResourceKey::Then,
            Value::list([Value::object(request)]),
        ))
    }
}
