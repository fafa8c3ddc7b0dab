//! Indexes the OpenAPI document by route for the mock, and finds related routes, such as the item of a collection. A
//! route's *shape* is its path without parameter names: `/pets/{}`.

use crate::description::{self, Departure, Resource};
use crate::locate::Wanted;
use crate::route::{Route, Verb, split};
use crate::routes::Routes;
use crate::schema::{ELEMENT, Schema, members};
use crate::statement::{self, Statement};
use crate::validate::Validators;
use crate::{Error, envelope, words};
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

/// A bundled OpenAPI 3 document: only schemas are referenced, and only locally. Cheap to clone.
#[derive(Clone)]
pub struct Document(pub(crate) Arc<Index>, Followed);

/// The types whose description the mock follows.
#[derive(Clone)]
enum Followed {
    /// All of which the mapping states something.
    Stated,
    /// Only these of them.
    Listed(Arc<[String]>),
    /// One of which it states nothing.
    Guessed(String),
}

impl Document {
    /// Indexes the routes. Validators are compiled when a request first needs them.
    pub fn new(mut root: Value) -> Result<Self, Error> {
        crate::waivers::apply(&mut root);
        let Some(Value::Object(paths)) = root.get_mut("paths").map(Value::take) else {
            return Err(Error::NoPaths);
        };
        let mut routes = Vec::new();
        for (template, mut item) in paths {
            let operations = item.as_object_mut().into_iter().flatten();
            routes.extend(
                operations.filter_map(|(method, operation)| {
                    Route::new(method, &template, operation.take())
                }),
            );
        }
        // A description that this version cannot read leaves the mock to the document.
        let described = root.get_mut(description::KEY).map(Value::take);
        let described = described.and_then(|all| serde_json::from_value(all).ok());
        let index = Index {
            root,
            described: described.unwrap_or_default(),
            routes: Routes::new(routes),
            has_preconditions: OnceLock::new(),
            polled: OnceLock::new(),
            validators: Validators::default(),
        };
        Ok(Self(Arc::new(index), Followed::Stated))
    }

    /// What the mapping states about a resource type, if `gen` has added that to the document.
    pub fn statements(&self, type_name: &str) -> Vec<Statement> {
        let resource = self.0.described.get(type_name);
        let resource = resource.filter(|resource| self.follows(type_name, resource));
        resource.map_or_else(Vec::new, |resource| statement::of(&self.0, resource))
    }

    /// The document for a mock that follows the mapping only for these resource types, and not for all.
    #[must_use]
    pub fn following(&self, type_names: &[&str]) -> Self {
        let names = type_names.iter().map(|name| (*name).to_owned());
        Self(self.0.clone(), Followed::Listed(names.collect()))
    }

    /// The document for a mock that shares `gen`'s guess at the operations of a type, if that may explain a failure.
    #[doc(hidden)]
    pub fn with_guess(&self, type_name: &str, has_created: bool) -> Option<Self> {
        let resource = self.0.described.get(type_name)?;
        if resource.has_doubtful_create && !has_created {
            return None;
        }
        let is_guess = resource.claims.is_empty() && !resource.steps.is_empty();
        is_guess.then(|| Self(self.0.clone(), Followed::Guessed(type_name.to_owned())))
    }

    /// Where the mapping of a type overrules the document.
    #[doc(hidden)]
    pub fn departures(&self, type_name: &str) -> &[Departure] {
        let resource = self.0.described.get(type_name);
        resource.map_or(&[], |resource| &resource.departures)
    }

    fn follows(&self, type_name: &str, resource: &Resource) -> bool {
        match &self.1 {
            Followed::Guessed(name) => name == type_name,
            _ if resource.claims.is_empty() => false,
            Followed::Stated => true,
            Followed::Listed(names) => names.iter().any(|name| name == type_name),
        }
    }

    pub(crate) fn followed(&self) -> impl Iterator<Item = &Resource> {
        let all = self.0.described.iter();
        all.filter_map(|(name, resource)| self.follows(name, resource).then_some(resource))
    }
}

pub(crate) struct Index {
    pub root: Value,
    pub routes: Routes,
    described: BTreeMap<String, Resource>,
    has_preconditions: OnceLock<bool>,
    /// The positions of the routes that read operation objects.
    polled: OnceLock<Vec<usize>>,
    pub validators: Validators,
}

/// The preferred media type of a request body or response, and its schema.
pub fn media(body: &Value) -> Option<(&str, &Value)> {
    let rank = |name: &str| (name != "application/json", !name.contains("json"));
    members(&body["content"])
        .min_by_key(|(name, _)| rank(name))
        .map(|(name, media)| (name.as_str(), &media["schema"]))
}

impl Index {
    pub fn schema<'a>(&'a self, node: &'a Value) -> Schema<'a> {
        Schema::new(&self.root, vec![node])
    }

    pub fn body<'a>(&'a self, body: &'a Value) -> Schema<'a> {
        self.schema(media(body).map_or(&Value::Null, |(_, schema)| schema))
    }

    pub fn route(&self, verb: Verb, shape: &str) -> Option<&Route> {
        self.routes
            .with_shape(shape)
            .find(|route| route.verb == verb)
    }

    /// The route of an operation such as `GET /pets/{name}`, whose parameters may have other names, or be constants.
    pub fn operation(&self, name: &str) -> Option<&Route> {
        let all = self.operations(name);
        let named = all.iter().find(|route| route.name() == name);
        named.or(all.first()).copied()
    }

    /// Whether a request for the operation `name` may match `route`.
    pub fn is_operation(&self, name: &str, route: &Route) -> bool {
        let mut all = self.operations(name).into_iter();
        all.any(|own| std::ptr::eq(own, route))
    }

    fn operations(&self, name: &str) -> Vec<&Route> {
        let (method, template) = name.split_once(' ').unwrap_or_default();
        let path = template.split(['?', '#']).next().unwrap_or_default();
        let found = self.routes.find(method, path).unwrap_or_default();
        Vec::from_iter(found.into_iter().map(|(route, _)| route))
    }

    /// Under `x-mock-strict`, a response has only the headers that the document gives it.
    pub fn may_send(&self, route: &Route, header: &str, created: bool) -> bool {
        let mut documented = members(&route.success(created).1["headers"]);
        self.root[crate::STRICT] != true
            || documented.any(|(own, _)| own.eq_ignore_ascii_case(header))
    }

    /// A pointer into a whole response as one into its documented body.
    pub fn inside_envelope<'p>(&self, pointer: &'p str) -> &'p str {
        let rest = pointer.strip_prefix(self.undocumented_envelope());
        rest.filter(|rest| rest.is_empty() || rest.starts_with('/'))
            .unwrap_or(pointer)
    }

    /// Whether `value` is valid for the schema `node`.
    pub fn allows(&self, node: &Value, value: &Value) -> bool {
        let violations = self.validators.check(&self.root, node, value, false);
        violations.is_empty()
    }

    /// JSON Pointer to the documented body in a response, if the API wraps them all.
    pub fn undocumented_envelope(&self) -> &str {
        self.root["x-mock-envelope"].as_str().unwrap_or_default()
    }

    /// Whether any operation takes `If-Match` or `If-None-Match`, which implies an `ETag`.
    pub fn has_preconditions(&self) -> bool {
        let parameters = self
            .routes
            .iter()
            .filter_map(|route| route.operation["parameters"].as_array());
        let mut names = parameters.flatten().filter_map(|one| one["name"].as_str());
        let is_precondition =
            |name: &str| ["if-match", "if-none-match"].contains(&name.to_lowercase().as_str());
        *self
            .has_preconditions
            .get_or_init(|| names.any(is_precondition))
    }

    /// The schema of a route's response, without the envelope.
    pub fn payload<'a>(&'a self, route: &'a Route) -> Schema<'a> {
        let schema = self.body(route.success(false).1);
        let noun = route.noun();
        let guess = envelope::named(&schema, noun)
            .map_or_else(|| envelope::object(&schema), |name| vec![name]);
        let fields = &self.written_fields(route);
        if fields.is_empty() {
            return schema.at(&guess);
        }
        let takes_object =
            |write: &Route| self.body(&write.operation["requestBody"]).names().len() > 1;
        // Only for an item that is written alone is a list an envelope.
        let is_single = match route.is_item() {
            true => {
                self.create(split(&route.shape).0).is_some()
                    || self.route(Verb::Delete, &route.shape).is_some()
                        && self.create(&route.shape).is_some_and(takes_object)
            }
            false => route.verb != Verb::Get && self.child(route).is_some(),
        };
        match (Wanted { fields, noun }).object(&schema, &guess) {
            Some(path) if is_single || !path.contains(&ELEMENT) => schema.at(&path),
            _ => schema.at(&guess),
        }
    }

    /// Whether the read of an item returns it as a list of one.
    pub fn has_listed_item(&self, read: &Route) -> bool {
        let body = self.body(read.success(false).1);
        read.is_item()
            && self.child(read).is_none()
            && envelope::list(&body, read.noun()).is_some_and(|path| {
                let fields = body.at(&path).items().names();
                !fields.is_empty() && fields == self.payload(read).names()
            })
    }

    fn create(&self, collection: &str) -> Option<&Route> {
        let shapes = [collection.to_owned(), format!("{collection}.json")];
        let with_verb = |verb| shapes.iter().find_map(|shape| self.route(verb, shape));
        with_verb(Verb::Post).or_else(|| with_verb(Verb::Put))
    }

    /// The fields that the create of a route's object takes, without their envelope.
    fn written_fields(&self, route: &Route) -> Vec<&str> {
        let collection = route.is_item().then(|| split(&route.shape).0);
        let write = (collection.and_then(|shape| self.create(shape)))
            .or_else(|| self.create(&route.shape))
            .or_else(|| self.route(Verb::Patch, &route.shape));
        let Some(write) = write else {
            return Vec::new();
        };
        let mut body = self.body(&write.operation["requestBody"]);
        if let [name] = body.names()[..]
            && (name == "data" || words::stem(name) == words::stem(route.noun()))
        {
            body = body.property(name);
        }
        match body.kind() {
            "array" => body.items().names(),
            _ => body.names(),
        }
    }

    /// The property names that lead to the array, if `read` returns a list.
    pub fn list<'a>(&'a self, read: &'a Route) -> Option<Vec<&'a str>> {
        let schema = self.body(read.success(false).1);
        let noun = read.noun();
        let guess = envelope::list(&schema, noun);
        if guess.is_some() || read.is_item() {
            return guess;
        }
        let item = self.child(read)?;
        let mut fields = self.written_fields(item);
        fields.extend(self.payload(item).names());
        let fields = &fields;
        Wanted { fields, noun }.list(&schema)
    }

    /// The schema of the elements, if reading `shape` returns a list.
    pub fn element(&self, shape: &str) -> Option<Schema<'_>> {
        let mut reads = self
            .routes
            .with_shape(shape)
            .filter(|route| route.verb == Verb::Get);
        reads.find_map(|route| {
            let schema = self.body(route.success(false).1);
            Some(schema.at(&self.list(route)?).items())
        })
    }

    /// The schema of the object at the path of `route`.
    pub fn object<'a>(&'a self, route: &'a Route) -> Schema<'a> {
        let read = self
            .route(Verb::Get, &route.shape)
            .map(|read| self.payload(read));
        let listed = || {
            self.element(split(&route.shape).0)
                .filter(|_| route.is_item())
        };
        read.filter(Schema::exists)
            .or_else(listed)
            .unwrap_or_else(|| self.payload(route))
    }

    /// A route to the items directly below a collection.
    pub fn child(&self, collection: &Route) -> Option<&Route> {
        let shape = collection.shape.trim_end_matches(".json");
        let below = self.routes.below(shape).filter(|route| route.is_item());
        below.min_by_key(|route| route.verb != Verb::Get)
    }

    /// A route to items with a key of two properties: `/tags/{type}/{value}` for `/tags`.
    pub fn composite_item(&self, create: &Route) -> Option<&Route> {
        let item = self.route(Verb::Delete, &format!("{}/{{}}/{{}}", create.shape))?;
        let body = self.body(&create.operation["requestBody"]);
        let [.., first, second] = item.parameters.as_slice() else {
            return None;
        };
        let is_sent = (body.has(first) || body.has(words::without_id(first)))
            && words::field_for(second, &body.names()).is_some();
        // Source text names both, and only the response shows them.
        let returned = self.object(create);
        let is_in_text = body.names().is_empty() && returned.has(first) && returned.has(second);
        let is_known = is_sent || is_in_text;
        (is_known && self.route(Verb::Delete, split(&item.shape).0).is_none()).then_some(item)
    }

    /// Other routes to an item that has no create of its own: `/volumes/snapshots/{id}` for `/snapshots/{id}`,
    /// or `/admin/users/{name}`, which cannot be read, for `/users/{name}`.
    pub fn aliases<'a>(&'a self, item: &'a Route) -> impl Iterator<Item = &'a Route> {
        let has_create = |one: &Route| {
            self.route(Verb::Post, split(&one.shape).0).is_some()
                || self.route(Verb::Put, &one.shape).is_some()
                || self.route(Verb::Post, &one.shape).is_some()
        };
        let is_same = move |other: &Route| match other.verb {
            Verb::Get => {
                other.noun() == item.noun()
                    && !has_create(other)
                    && self.object(other).names() == self.object(item).names()
            }
            Verb::Delete => {
                words::stem(other.noun()) == words::stem(item.noun())
                    && self.route(Verb::Get, &other.shape).is_none()
                    && self.route(Verb::Delete, &item.shape).is_none()
            }
            _ => false,
        };
        let stem = words::stem(item.noun());
        self.routes.with_stems(&[&stem]).filter(move |other| {
            other.parameters == item.parameters
                && item.is_item()
                && other.is_item()
                && other.shape != item.shape
                && !has_create(item)
                && is_same(other)
        })
    }

    /// Whether the POST takes all the fields that the read returns, so it writes one object and no list element.
    pub fn is_posted_whole(&self, shape: &str) -> bool {
        let [Some(post), Some(read), Some(_)] =
            [Verb::Post, Verb::Get, Verb::Delete].map(|verb| self.route(verb, shape))
        else {
            return false;
        };
        let sent = self.body(&post.operation["requestBody"]).names();
        post.suffix.is_empty()
            && !sent.is_empty()
            && sent == self.body(read.success(false).1).names()
    }

    /// A route elsewhere that reads what `create` returns: `/repos/{owner}/{repo}` for `/orgs/{org}/repos`.
    pub fn distant_item(&self, create: &Route) -> Option<&Route> {
        let (noun, returned) = (create.noun(), self.payload(create));
        let sibling = format!("{}/{{}}", split(&create.shape).0);
        if words::among(noun, "upload import register")
            && let Some(item) = self.route(Verb::Get, &sibling)
        {
            return Some(item);
        }
        // `/servers/{id}/create_image` returns the image beside other things.
        let (noun, fields) = match noun.strip_prefix("create_").filter(|own| returned.has(own)) {
            Some(own) => (words::stem(own), returned.property(own).names()),
            None => (words::stem(noun), returned.names()),
        };
        let own = words::stem(create.noun());
        let reads = self.routes.with_stems(&[&own, &noun]).filter(|route| {
            route.verb == Verb::Get && route.is_item() && !create.shape.starts_with(&route.shape)
        });
        let sent = self.written_fields(create);
        let shows_request = |read: &Route| {
            let object = self.payload(read);
            sent.len() > 1
                && sent.iter().all(|name| object.has(name))
                && self.create(split(&read.shape).0).is_none()
        };
        let related = reads.filter(|route| {
            route.shape.starts_with(&format!("{}/", create.shape)) && route.noun() == create.noun()
                || words::stem(route.noun()) == noun
                    && (fields.len() < 3
                        || shows_request(route)
                        || !self.payload(route).exists()
                        || self.payload(route).names() == fields)
        });
        let nearest = related.min_by_key(|route| {
            let shared = route
                .shape
                .split('/')
                .zip(create.shape.split('/'))
                .take_while(|(a, b)| a == b)
                .count();
            (std::cmp::Reverse(shared), route.parameters.len())
        });
        nearest.or_else(|| self.item_by_key(create, &fields))
    }

    /// A route that reads an object with these fields by a named key: `/pets/by-id/{id}` for `/pets`.
    fn item_by_key(&self, create: &Route, fields: &[&str]) -> Option<&Route> {
        self.routes.iter().find(|read| {
            let lookup = split(&read.shape).0;
            read.verb == Verb::Get
                && split(lookup).0 == create.shape
                && !lookup.ends_with('}')
                && self.route(Verb::Delete, &read.shape).is_some()
                && read.is_item()
                && self.create(lookup).is_none()
                && !fields.is_empty()
                && self.payload(read).names() == fields
        })
    }

    /// The route of the object that `create` takes from a list of free ones, which have no id yet: `/addresses/{id}` for
    /// `/pools/{id}/available-addresses`.
    pub fn allocated_item(&self, create: &Route) -> Option<&Route> {
        let free = (create.verb == Verb::Post && self.child(create).is_none())
            .then(|| self.element(&create.shape))??;
        let returned = self.payload(create);
        let taken = if returned.kind() == "array" {
            returned.items()
        } else {
            returned
        };
        let mut reads = self
            .routes
            .iter()
            .filter(|route| route.verb == Verb::Get && route.is_item());
        let is_allocation = taken.has("id")
            && !free.has("id")
            && create
                .noun()
                .split(['-', '_'])
                .any(|word| words::among(word, "available free next unused"));
        is_allocation.then(|| reads.find(|route| self.payload(route).names() == taken.names()))?
    }

    /// The routes that [`Self::polls`] accepts.
    pub fn polled(&self) -> impl Iterator<Item = &Route> {
        let positions = self.polled.get_or_init(|| {
            let all = self.routes.iter().enumerate();
            let polled = all.filter(|(_, route)| self.polls(route));
            polled.map(|(position, _)| position).collect()
        });
        positions.iter().map(|position| self.routes.at(*position))
    }

    /// Whether a route reads operation objects, which clients poll but do not create.
    pub fn polls(&self, route: &Route) -> bool {
        route.verb == Verb::Get
            && route.is_item()
            && (words::among(route.noun(), "operations operation tasks task jobs actions")
                || crate::task::is_shared_result(self, route))
            && [Verb::Put, Verb::Patch]
                .iter()
                .all(|verb| self.route(*verb, &route.shape).is_none())
            && self.route(Verb::Post, split(&route.shape).0).is_none()
    }

    /// Whether a parameter is the key of a security scheme. The mock checks no credentials.
    pub fn is_credential(&self, name: &str, location: &str) -> bool {
        let mut schemes = members(&self.root["components"]["securitySchemes"]);
        schemes.any(|(_, scheme)| scheme["name"] == name && scheme["in"] == location)
    }

    pub fn is_token_path(&self, path: &str) -> bool {
        let flows = members(&self.root["components"]["securitySchemes"])
            .flat_map(|(_, scheme)| members(&scheme["flows"]));
        let mut urls = flows.filter_map(|(_, flow)| flow["tokenUrl"].as_str());
        path == "/_mock/token" || urls.any(|url| format!("/{url}").ends_with(path))
    }
}
