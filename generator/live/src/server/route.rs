//! Represents an API operation as a template, such as `GET /pets/{id}`. The live test uses it to extract the id from
//! the provider's requests, and to build raw requests of its own.

use super::exchange::decoded;
use super::form;
use super::keys::{self, BodyKey};
use super::scope::{Scope, Takes};
use crate::body::{is_name_step, is_opaque};
use crate::plan::is_optional_scope;
use gen_model::model::{self, Argument, Operation, Presence, Resource};
use gen_search::{BODY, Call, PATH, QUERY, tree};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::placeholder::Side;
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::HttpRequest;

const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// Decoded parameter values by attribute.
pub type Parameters = BTreeMap<String, String>;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Route {
    pub method: model::Method,
    /// With attributes in braces; `{name+}` may span segments.
    pub path: String,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    query: BTreeMap<String, Argument>,
    /// The operation's fixed body.
    #[serde(default, skip_serializing_if = "Json::is_null")]
    template: Json,
    /// By JSON pointer.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    body_keys: BTreeMap<String, BodyKey>,
    /// The attributes of the query and the body that an object may lack.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    optional: BTreeSet<String>,
    #[serde(default, skip_serializing_if = "Takes::is_empty")]
    pub takes: Takes,
    /// Not journaled, because a mapping may put a credential there.
    #[serde(skip)]
    headers: Vec<(String, String)>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    server: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    signing: Vec<Vec<String>>,
    /// The JSON pointer of the object in a response, if it lies in a list or below its own name; or that of a list.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub envelope: String,
}

impl Route {
    /// Builds the route of `operation`. Of the query's attributes, only those in `identity` are kept.
    pub fn of(operation: &Operation, identity: &[String]) -> Self {
        let (path, fixed) = operation
            .path
            .split_once('?')
            .unwrap_or((&operation.path, ""));
        let path = Template::new(path).fill(|piece| {
            let name = piece.trim_end_matches('+');
            let attribute = operation
                .path_parameters
                .get(name)
                .map_or(name, String::as_str);
            format!("{{{attribute}{}}}", &piece[name.len()..])
        });
        let mut query = operation.query.clone();
        query.retain(|_, one| one.attribute().is_none_or(|name| identity.contains(name)));
        for pair in fixed.split('&').filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            query.insert(name.to_owned(), Argument::Constant(decoded(value)));
        }
        let headers = operation
            .headers
            .iter()
            .filter_map(|(name, one)| match one {
                Argument::Constant(value) => Some((name.clone(), value.clone())),
                _ => None,
            });
        Self {
            method: operation.method,
            path,
            query,
            template: keys::template(operation),
            body_keys: BTreeMap::new(),
            optional: BTreeSet::new(),
            takes: Takes::of(operation),
            headers: headers.collect(),
            server: operation.server.clone(),
            signing: operation.signing.clone(),
            envelope: String::new(),
        }
    }

    /// An operation on one object of `resource`, with its keys wherever the model has them.
    pub fn to_object(operation: &Operation, resource: &Resource) -> Self {
        let identity = keys::identity(resource);
        let operation = &with_old_keys(operation);
        let mut route = Self::with_keys(operation, resource, &identity, &identity);
        if is_opaque(&operation.unwraps) {
            route.envelope.clone_from(&operation.unwraps);
        }
        route
    }

    /// The create of `resource`, whose keys are those that it has in common with the read's address.
    pub fn to_create(resource: &Resource) -> Self {
        let (identity, operations) = (keys::identity(resource), &resource.operations);
        let mut in_body = parents(resource);
        in_body.retain(|name| {
            let mut in_path = operations
                .read
                .iter()
                .flat_map(|read| read.path_parameters.values());
            in_path.all(|other| other != name)
        });
        let mut route = Self::with_keys(&operations.create, resource, &identity, &in_body);
        route.optional.extend(identity);
        route
    }

    /// A list of the objects of `resource` that have the same parents.
    pub fn to_list(operation: &Operation, resource: &Resource) -> Self {
        let parents = parents(resource);
        let mut route = Self::with_keys(operation, resource, &parents, &parents);
        route.optional.extend(parents);
        route.takes = Takes::of_list(operation, resource);
        if operation.unwraps.split('/').any(|step| step == "*") {
            route.envelope.clone_from(&operation.unwraps);
        }
        route
    }

    fn with_keys(
        operation: &Operation,
        resource: &Resource,
        in_query: &[String],
        in_body: &[String],
    ) -> Self {
        let mut route = Self::of(operation, in_query);
        let mut in_body = in_body.to_vec();
        in_body.retain(|name| !route.attributes().contains(&name.as_str()));
        let is_in_template = |pointer: &String| route.template.pointer(pointer).is_some();
        let mut body_keys = keys::in_body(operation, resource, &in_body);
        // Beside an id in the URL, a name in the body is a value that the request may change.
        let has_id = in_query
            .last()
            .is_some_and(|id| route.attributes().contains(&id.as_str()));
        body_keys.retain(|pointer, _| !has_id || is_in_template(pointer));
        route.body_keys = body_keys;
        let is_optional = |name: &&String| {
            let attribute = resource.attributes.find(name);
            is_optional_scope(resource, name)
                || Some(*name) != in_query.last()
                    && attribute.is_some_and(|one| one.presence == Presence::Optional)
        };
        route.optional = in_query.iter().filter(is_optional).cloned().collect();
        route
    }

    /// A `GET` of `path` at the same server.
    pub fn get(&self, path: &str) -> Self {
        Self {
            method: model::Method::Get,
            path: path.to_owned(),
            query: BTreeMap::new(),
            template: Json::Null,
            body_keys: BTreeMap::new(),
            envelope: String::new(),
            ..self.clone()
        }
    }

    /// The route of one request of a search, at the same server. Its key is the attribute `key`.
    pub fn to_call(&self, call: &Call, key: &str) -> Self {
        let (operation, request) = (&call.operation, &call.request);
        let place = call.key.as_ref().map_or(&[][..], |(steps, _)| steps);
        let is_key = |part: &str, name: &str| place.starts_with(&tree::steps(&[part, name]));
        let text = |value: &Json| {
            let value = value.get(0).unwrap_or(value);
            tree::text(value).unwrap_or_else(|| value.to_string())
        };
        let path = Template::new(&operation.path).fill(|name| {
            if is_key(PATH, name) {
                return format!("{{{key}}}");
            }
            encoded(&text(&request[PATH][name]))
        });
        let query = request[QUERY].as_object().into_iter().flatten();
        let query = query.map(|(name, value)| match is_key(QUERY, name) {
            true => (name.clone(), Argument::Attribute(key.to_owned())),
            false => (name.clone(), Argument::Constant(text(value))),
        });
        let in_body = place.split_first().filter(|(part, _)| *part == BODY);
        let in_body = in_body.map(|(_, steps)| {
            let key = BodyKey {
                attribute: key.to_owned(),
                is_number: tree::get(request, place).is_number(),
            };
            (tree::pointer(steps), key)
        });
        let media_type = operation.media_type.clone();
        let media_type = media_type.map(|name| ("content-type".to_owned(), name));
        Self {
            method: gen_lower::lower::method(operation.method),
            path,
            query: query.into_map(),
            template: request[BODY].clone(),
            body_keys: in_body.into_iter().collect(),
            optional: BTreeSet::new(),
            headers: self.headers.iter().cloned().chain(media_type).collect(),
            envelope: String::new(),
            ..self.clone()
        }
    }

    /// Takes the constant headers of `model`, the same operation, which a journal lacks.
    pub(super) fn restore_headers(&mut self, model: &Self) {
        if self.headers.is_empty() {
            self.headers.clone_from(&model.headers);
        }
    }

    /// The part of a response at its envelope, if there is one.
    pub fn unwrapped<'a>(&self, body: &'a Json) -> Option<&'a Json> {
        let mut steps = self.envelope.split('/').skip(1);
        steps.try_fold(body, |value, step| match value.as_object() {
            Some(all) if is_name_step(step) => all.values().find(|one| one.is_object()),
            _ => value.pointer(&format!("/{step}")),
        })
    }

    /// The route with a further query parameter; `None` if it always sends that one.
    pub(super) fn with_query(&self, name: &str, value: &str) -> Option<Self> {
        let mut route = self.clone();
        let earlier = route
            .query
            .insert(name.to_owned(), Argument::Constant(value.to_owned()));
        earlier
            .is_none_or(|one| {
                one.attribute()
                    .is_some_and(|name| self.optional.contains(name))
            })
            .then_some(route)
    }

    /// The attributes that it needs.
    pub fn attributes(&self) -> Vec<&str> {
        let in_path = Template::new(&self.path).parameters();
        let in_query = self.query.values().filter_map(Argument::attribute);
        let in_body = self.body_keys.values().map(|key| &key.attribute);
        let others = in_query
            .chain(in_body)
            .filter(|name| !self.optional.contains(*name));
        in_path
            .map(|name| name.trim_end_matches('+'))
            .chain(others.map(String::as_str))
            .collect()
    }

    /// The parameters of `request`, if it is this operation and has all that it needs.
    pub fn matches(&self, request: &HttpRequest) -> Option<Parameters> {
        if method(self.method) != request.method || request.is_from_host {
            return None;
        }
        let mut found = self.matches_path(&request.path)?;
        for (name, value) in &request.query {
            let value = decoded(value);
            match self.query.get(&decoded(name)) {
                Some(Argument::Constant(own)) if constant_differs(own, &value) => return None,
                Some(argument) => {
                    if let Some(attribute) = argument.attribute()
                        && found
                            .insert(attribute.clone(), value.clone())
                            .is_some_and(|other| other != value)
                    {
                        return None;
                    }
                }
                None => {}
            }
        }
        if !self.body_keys.is_empty() || !self.template.is_null() {
            found.extend(self.matches_body(&form::fields(&request.body))?);
        }
        let is_complete = self
            .attributes()
            .iter()
            .all(|name| found.contains_key(*name));
        is_complete.then_some(found)
    }

    fn matches_body(&self, sent: &Json) -> Option<Parameters> {
        let mut constants = self.template.as_object().into_iter().flatten();
        let is_other = constants.any(|(name, own)| {
            let texts = own.as_str().zip(sent[name].as_str());
            keys::placeholder(own).is_none()
                && texts.is_some_and(|(own, sent)| constant_differs(own, sent))
        });
        let found = self.body_keys.iter().filter_map(|(pointer, key)| {
            Some((key.attribute.clone(), BodyKey::read(sent, pointer)?))
        });
        (!is_other).then(|| found.into_map())
    }

    pub fn matches_path(&self, path: &str) -> Option<Parameters> {
        self.may_lead_to(path)
            .then(|| bind(self.path.trim_matches('/'), path.trim_matches('/')))?
    }

    pub(super) fn may_lead_to(&self, path: &str) -> bool {
        may_start_with(path, &self.path)
    }

    /// `None` if a parameter is missing, or would lead to another path.
    pub fn request(&self, parameters: &Parameters, scope: &Scope) -> Option<HttpRequest> {
        self.request_like(parameters, scope, &Json::Null)
    }

    /// The path of [`Self::request`].
    pub fn path_of(&self, parameters: &Parameters) -> Option<String> {
        Some(self.request(parameters, &Scope::default())?.path)
    }

    /// Like [`Self::request`]. The other attributes of a fixed body take their values from the body `example`.
    pub fn request_like(
        &self,
        parameters: &Parameters,
        scope: &Scope,
        example: &Json,
    ) -> Option<HttpRequest> {
        if !self
            .attributes()
            .iter()
            .all(|name| parameters.contains_key(*name))
        {
            return None;
        }
        let path = Template::new(&self.path).try_fill(|piece| {
            let value = parameters.get(piece.trim_end_matches('+'))?;
            let segments: Vec<_> = match piece.ends_with('+') {
                true => value.trim_matches('/').split('/').map(encoded).collect(),
                false => vec![encoded(value)],
            };
            let is_safe = segments
                .iter()
                .all(|one| !matches!(one.as_str(), "" | "." | ".."));
            is_safe.then(|| segments.join("/"))
        });
        let query = self.query.iter().filter_map(|(name, argument)| {
            let value = match argument {
                Argument::Constant(value) => value,
                other => parameters.get(other.attribute()?)?,
            };
            Some((encoded(name), encoded(value)))
        });
        // The runtime takes static data. Few operations have any, and requests are bounded.
        let leak = |names: &Vec<String>| {
            &*Vec::from_iter(names.iter().map(|one| &*one.clone().leak())).leak()
        };
        let mut request = HttpRequest {
            method: method(self.method),
            path: path?,
            is_from_host: false,
            query: query.collect(),
            headers: self.headers.clone(),
            body: self.body(parameters, example),
            server: self.server.clone(),
            signing: Vec::from_iter(self.signing.iter().map(leak)).leak(),
        };
        self.takes.add_to(&mut request, scope)?;
        Some(request)
    }

    fn body(&self, parameters: &Parameters, example: &Json) -> Vec<u8> {
        let mut body = self.template.clone();
        for pointer in keys::placeholders(&self.template).keys() {
            let value = example.pointer(pointer).cloned();
            keys::put(&mut body, pointer, value.unwrap_or_default());
        }
        for (pointer, key) in &self.body_keys {
            if let Some(text) = parameters.get(&key.attribute) {
                keys::put(&mut body, pointer, key.value(text));
            }
        }
        match body {
            Json::Null => Vec::new(),
            body => body.to_string().into(),
        }
    }
}

/// `operation` with the plain name of a key where a rename has its old value, since that addresses the object.
fn with_old_keys(operation: &Operation) -> Operation {
    let renamed = Vec::from_iter(
        operation
            .placeholders()
            .filter_map(|address| Side::Old.of(address)),
    );
    let is_in_path = |address: &str| operation.path_parameters.values().any(|own| own == address);
    let mut plain = operation.clone();
    plain.rename_attributes(&|address| match Side::Old.of(address) {
        Some(key) => key.to_owned(),
        None if renamed.contains(&address) && !is_in_path(address) => Side::New.address(address),
        None => address.to_owned(),
    });
    plain
}

fn parents(resource: &Resource) -> Vec<String> {
    let mut identity = keys::identity(resource);
    let own = identity.pop();
    identity.retain(|name| Some(name) != own.as_ref());
    identity
}

/// Whether a constant such as `action=get` has another value. Pagination may change a number.
fn constant_differs(own: &str, sent: &str) -> bool {
    own != sent && !own.is_empty() && own.parse::<f64>().is_err()
}

/// Matches `path` against `template`, and returns the values of its parameters.
pub(super) fn bind(template: &str, path: &str) -> Option<Parameters> {
    let Some((literal, name, rest)) = Template::new(template).split_first() else {
        return (decoded(template) == decoded(path)).then(Parameters::new);
    };
    let path = path.strip_prefix(literal)?;
    let slash = path.find('/').filter(|_| !name.ends_with('+'));
    (1..=slash.unwrap_or(path.len())).find_map(|end| {
        let (value, tail) = path.split_at_checked(end)?;
        let mut found = bind(rest, tail)?;
        found.insert(name.trim_end_matches('+').to_owned(), decoded(value));
        Some(found)
    })
}

pub(super) fn method(method: model::Method) -> Method {
    match method {
        model::Method::Get => Method::Get,
        model::Method::Post => Method::Post,
        model::Method::Put => Method::Put,
        model::Method::Patch => Method::Patch,
        model::Method::Delete => Method::Delete,
    }
}

pub(super) fn encoded(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}

/// The path and the query of a URL or an absolute path. Its host is never used.
pub fn split_link(link: &str) -> Option<(&str, &str)> {
    let rest = match link.split_once("://") {
        Some((_, rest)) => &rest[rest.find('/')?..],
        None => Some(link).filter(|path| path.starts_with('/'))?,
    };
    Some(rest.split_once('?').unwrap_or((rest, "")))
}

/// Whether `path` starts as `template` does, up to its first parameter. That is quicker to see than a match.
pub(super) fn may_start_with(path: &str, template: &str) -> bool {
    let [own, other] = [template, path].map(|one| one.strip_prefix('/').unwrap_or(one).as_bytes());
    let is_plain = |byte: &u8| !matches!(byte, b'{' | b'%' | b'?');
    let pairs = own.iter().zip(other);
    let shared = pairs.take_while(|(a, b)| a == b && is_plain(a)).count();
    // An escape or a further slash may spell the same path.
    let differs = |byte: &u8| is_plain(byte) && *byte != b'/';
    !(own.get(shared).is_some_and(differs) && other.get(shared).is_none_or(differs))
}

pub(super) fn is_below(path: &str, parent: &str) -> bool {
    let rest = path.strip_prefix(parent.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
